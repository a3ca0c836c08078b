//! App password creation and authentication.

use std::collections::BTreeMap;
use std::time::Duration;

use postern_applications::rules::{Candidate, HostPattern, Requirement, Rules};
use postern_applications::{Catalog, Groups, Principal};
use postern_core::assurance::OwnerAction;
use postern_core::engine::{InternalError, Result, UseCaseError};
use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::model::{
    AccountContext, AppPassword, AppPasswordValue, EmailAddress, GroupId, LastUse, Membership, Network, Refusal,
    RequestField, Secret, Session, SessionHandle, SessionKind, User, UserId,
};
use postern_core::port::{Count, Expect, Revision};
use postern_core::rules::level::{self, Level};
use postern_core::rules::limits;
use postern_identity::accounts::{AuthEvent, address_of, checked_name, log, tables};
use postern_identity::audit::{ActorKind, AuditValue, epoch_day};
use postern_identity::email::AccountChange;
use postern_identity::sessions::{ApplicationUse, SessionState};

use super::error::{AppPasswordRefusal, ForwardAuthRefusal};
use super::service::{
    ForwardAuth, Identity, ProxiedRequest, audited_application, check_each, check_session, identity, principal_of,
};

/// Maximum number of hosts per app password.
const MAX_HOSTS: usize = 10;

/// A host or wildcard pattern to which an app password can grant access.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfferedHost {
    /// `wiki.example.org` or `*.example.org`
    pub host: String,
    /// The lowest assurance level among this host's access rules that the session satisfies.
    pub lowest_level: u8,
    /// The highest assurance level among this host's access rules that the session satisfies.
    pub highest_level: u8,
}

/// The parameters of a new app password.
#[derive(Clone, Copy, Debug)]
pub struct AppPasswordRequest<'a> {
    pub name: &'a str,
    /// A subset of [`ForwardAuth::offered_hosts`].
    pub hosts: &'a [String],
    /// Whether to grant each host's highest available assurance level instead of its lowest.
    pub has_highest_level: bool,
    /// The password's lifetime, or `None` for no expiry.
    pub ttl: Option<Duration>,
}

impl ForwardAuth {
    /// Returns the hosts that the account can create an app password for. A host is offered if the current session
    /// meets one of its access rules, and an app password could meet that rule too.
    pub fn offered_hosts(&self, state: &SessionState) -> Vec<OfferedHost> {
        let mut offered: Vec<OfferedHost> = Vec::new();
        let catalog = self.registry.last_known();
        let Ok(principal) = principal_of(state, &catalog, &self.identity.backend.settings) else { return offered };

        for rule in catalog.all_rules().iter().flat_map(Rules::iter) {
            let first = rule.requirement();
            let Some(requirement) = first.and_then(|first| first.for_account(principal.candidate())) else {
                continue;
            };
            if requirement.max_age.is_some()
                || needs_passkey(requirement)
                || check_session(requirement, &principal, state, state.level, state.now).is_err()
            {
                continue;
            }

            let level = requirement.level;
            for host in rule.hosts.iter().map(HostPattern::to_string) {
                match offered.iter_mut().find(|existing| existing.host == host) {
                    Some(existing) => {
                        existing.lowest_level = existing.lowest_level.min(level);
                        existing.highest_level = existing.highest_level.max(level);
                    }
                    None => offered.push(OfferedHost { host, lowest_level: level, highest_level: level }),
                }
            }
        }
        offered
    }

    /// Creates an app password and returns its value, which is not stored.
    ///
    /// # Errors
    ///
    /// `BadSetting` for an invalid name or host list, `TooManyCredentials`, or `StepUp`.
    pub async fn create_app_password(
        &self,
        context: &AccountContext,
        state: &SessionState,
        access: AppPasswordRequest<'_>,
    ) -> Result<Secret<String>> {
        let mut hosts = self.offered_hosts(state);
        hosts.retain(|offered| access.hosts.contains(&offered.host));
        let level_at =
            |host: &OfferedHost| if access.has_highest_level { host.highest_level } else { host.lowest_level };
        let levels: BTreeMap<_, _> = hosts.iter().map(|offered| (offered.host.clone(), level_at(offered))).collect();
        if !(1..=MAX_HOSTS).contains(&levels.len()) || !access.hosts.iter().all(|host| levels.contains_key(host)) {
            return Err(Refusal::BadSetting(RequestField::Host).into());
        }
        let name = checked_name(access.name)?;

        let catalog = self.registry.last_known();
        let with_id = |host: &String| Some((host.clone(), catalog.application_mark(host)?));
        let applications: BTreeMap<_, _> = levels.keys().filter_map(with_id).collect();

        let entropy = &*self.identity.backend.entropy;
        let value = AppPasswordValue::new(context.session.user, entropy.id(), entropy.id());

        self.identity
            .editor
            .update(context, |user, effects| {
                let level = levels.values().copied().max().unwrap_or_default();
                self.identity.policy.authorize(OwnerAction::CreateAppPassword(level), context, user, effects.now)?;
                let address = address_of(user)?.ok_or(Refusal::NoSession)?;
                let account = user.account.as_mut().ok_or(Refusal::NoSession)?;

                let passwords = &mut account.organisation.app_passwords;
                if passwords.len() >= limits::MAX_APP_PASSWORDS {
                    let time = self.identity.backend.time_bounds();
                    passwords.retain(|password| password.is_live(time.earliest) || password.is_live(time.latest));
                }
                if passwords.len() >= limits::MAX_APP_PASSWORDS {
                    return Err(Refusal::TooManyCredentials.into());
                }

                let created_by = Membership { address, groups: account.organisation.groups.clone() };
                let mut password = AppPassword::new(&value, name.clone(), created_by, effects.now);
                password.levels.clone_from(&levels);
                password.applications.clone_from(&applications);
                password.expires_at = access.ttl.map(|ttl| effects.now + ttl);
                passwords.push(password);

                effects.record(user, context, &EMAIL, &AccountChange::AppPasswordCreated(name.clone()))?;
                effects.add_values(levels.keys().map(|host| AuditValue::new("hosts", host)));
                Ok(())
            })
            .await?;

        log(context, &EMAIL, AuthEvent::AppPasswordCreated);
        Ok(value.to_text())
    }

    /// Like [`check`](Self::check), but authenticates with an app password instead of cookies. Costs one store read,
    /// and at most one write a minute per password.
    ///
    /// # Errors
    ///
    /// [`AppPasswordRefusal`] if the password is invalid or does not satisfy the access rule.
    pub async fn check_app_password(
        &self,
        request: ProxiedRequest<'_>,
        password: &str,
    ) -> Result<Identity, UseCaseError<AppPasswordRefusal>> {
        let catalog = self.catalog_for(request.target).await?;
        let received = self.receive(&catalog, request).await.map_err(AppPasswordRefusal::ForwardAuth);
        let Some(requirements) = received.map_err(UseCaseError::Refused)? else {
            return Ok(Identity::default());
        };

        let network = request.network;
        let value = password.parse::<AppPasswordValue>().ok();

        if let Some(value) = &value
            && let Some(mut state) = self.authenticate_app_password(value, request, &requirements, &catalog).await?
        {
            let admitted = self.admit_app_password(&catalog, request, &requirements, &state).await;
            let principal = admitted.map_err(|error| error.map_refusal(AppPasswordRefusal::ForwardAuth))?;

            let at_host = catalog.application_at(request.target.host());
            let application = &audited_application(at_host, request.target);
            let access = ApplicationUse { application, by: ActorKind::AppPassword, level: state.level, network };

            // Accesses are normally audited once per session. An app password has no session, so audit its first access
            // to each application on each day.
            let name = format!("{} {}", epoch_day(state.now), application.name);
            let remember = |user: &mut User| {
                let mut passwords = user.account.iter_mut().flat_map(|account| &mut account.organisation.app_passwords);
                passwords.find(|password| password.id == value.id).is_some_and(|it| it.opened.insert(&name))
            };

            self.identity.sessions.record_access(&mut state, access, remember).await?;
            return Ok(identity(&catalog, at_host, &state, state.level, principal));
        }

        let id = value.map_or_default(|value| value.id.to_string());
        let count = self
            .identity
            .backend
            .count_auth_failure(network, "app-password-refusals", &id, self.identity.now())
            .await?;
        if let Count::Over(until) = count {
            return Err(UseCaseError::Refused(AppPasswordRefusal::TooMany { until }));
        }
        tracing::info!(target: "postern::auth", result = "refused", %network, "app password");
        Err(UseCaseError::Refused(AppPasswordRefusal::Wrong))
    }

    /// Checks that the account of a valid app password meets the access rules. A program cannot do a step-up, so every
    /// refusal is final and is recorded for admins.
    async fn admit_app_password(
        &self,
        catalog: &Catalog,
        request: ProxiedRequest<'_>,
        requirements: &[&Requirement],
        state: &SessionState,
    ) -> Result<Principal, UseCaseError<ForwardAuthRefusal>> {
        let principal = principal_of(state, catalog, &self.identity.backend.settings)?;
        let checked = check_each(requirements, |it| check_session(it, &principal, state, state.level, state.now));
        if let Err(UseCaseError::Refused(refusal)) = checked {
            self.record_refusal(catalog, request, refusal, Some(state)).await;
        }
        checked.map(|()| principal)
    }

    /// Returns the account state for an app password, or `None` if the password is invalid, expired or not scoped to
    /// the request. Updates its last-used time at most once a minute.
    async fn authenticate_app_password(
        &self,
        value: &AppPasswordValue,
        request: ProxiedRequest<'_>,
        requirements: &[&Requirement],
        catalog: &Catalog,
    ) -> Result<Option<SessionState>, InternalError> {
        let groups = catalog.groups();
        let now = self.identity.now();
        let Some((user, revision)) = self.identity.repository.load(value.user, now).await? else {
            return Ok(None);
        };
        let Some(account) = user.account.as_ref().filter(|_| !user.has_ended(now)) else { return Ok(None) };
        let found =
            account.organisation.app_passwords.iter().find(|password| password.matches(value) && password.is_live(now));
        let Some(password) = found else { return Ok(None) };

        let Some((pattern, level)) = find_host(password, request.target.host()) else { return Ok(None) };
        if !catalog.has_same_application(password, &pattern.to_string(), request.target.host()) {
            return Ok(None);
        }

        // A wildcard password must not open hosts that the account could not reach when the password was created. The
        // owner never chose those hosts, even if a new group or address admits the account to them now.
        if matches!(pattern, HostPattern::Wildcard(_)) {
            let admits = |address: &EmailAddress, ids: &[GroupId]| {
                let candidate = Candidate { id: value.user, address, groups: &groups.names(ids) };
                let mut rules = requirements.iter().map(|requirement| requirement.for_account(candidate));
                rules.all(|rule| rule.is_some_and(|rule| rule.level <= level && rule.max_age.is_none()))
            };
            if !admits(&password.created_by.address, &password.created_by.groups)
                && address_of(&user)?.is_some_and(|address| admits(&address, &account.organisation.groups))
            {
                return Ok(None);
            }
        }

        let is_capped = level == level::PASSKEY && !self.allows_level_3(requirements, value.user, &user, groups)?;
        let level = Level::capped(if is_capped { level::SECOND_FACTOR } else { level });

        let last = password.last_use.as_ref().map(|last| last.at);
        if !last.is_some_and(|last| now.is_within(last, limits::LAST_SEEN_PRECISION)) {
            // It is fine if this write fails because of a conflict or a full disk. The next request with this password
            // records the time again.
            let written = Box::pin(self.record_last_use(value, user.clone(), revision, request.network)).await;
            self.identity.backend.check_last_use_write(written)?;
        }

        // Build a session just for this request. It has verified no factor, so it never satisfies a `max_age` rule.
        let session = Session {
            handle: SessionHandle::from(*value.id.as_bytes()),
            user: value.user,
            kind: SessionKind::Account,
            started_at: now,
            expires_at: now,
            pending: None,
            generation: Session::ANY_GENERATION,
            stays: false,
        };
        let must_enrol = self.identity.policy.lacks_second_factor(&user);
        let timeouts = self.identity.backend.settings.session_timeouts;
        Ok(Some(SessionState { session, now, level, must_enrol, timeouts, user }))
    }

    /// Returns whether an account's app password may count as level 3 (like a passkey) under these access rules.
    fn allows_level_3(
        &self,
        requirements: &[&Requirement],
        id: UserId,
        user: &User,
        groups: &Groups,
    ) -> Result<bool, InternalError> {
        let Some(principal) = Principal::of(id, user, groups, &self.identity.backend.settings)? else {
            return Ok(false);
        };
        let rules = || requirements.iter().filter_map(|it| it.for_account(principal.candidate()));
        Ok(rules().any(|rule| rule.allows_app_passwords) && !rules().any(needs_passkey))
    }

    /// Records the time at which an app password was last used. `user` is the account as already loaded at `revision`,
    /// which saves reading it again.
    async fn record_last_use(
        &self,
        value: &AppPasswordValue,
        user: User,
        revision: Revision,
        network: Network,
    ) -> Result<(), InternalError> {
        let mut tx = self.identity.backend.begin();
        let mut edit = self.identity.editor.edit_of(value.user, user, tx.now);
        let Some(account) = &mut edit.user.account else { return Ok(()) };
        if let Some(password) = account.organisation.app_passwords.iter_mut().find(|password| password.id == value.id) {
            password.last_use = Some(LastUse { at: tx.now, network: network.to_string() });
        }
        tx.expect(&tables::user(value.user), Expect::Revision(revision));
        self.identity.editor.save_without_refusal(&mut tx, edit).await?;

        // A conflict can be ignored, because a later request with this password will record the use.
        tx.commit().await?.ignore_conflict();
        Ok(())
    }
}

/// Returns whether a rule needs level 3 and does not accept app passwords.
const fn needs_passkey(rule: &Requirement) -> bool {
    rule.level == level::PASSKEY && !rule.allows_app_passwords
}

/// Returns the most specific of an app password's host patterns that covers `host`, and its assurance level.
fn find_host(password: &AppPassword, host: &str) -> Option<(HostPattern, u8)> {
    let patterns =
        password.levels.iter().filter_map(|(pattern, level)| Some((HostPattern::parse(pattern).ok()?, *level)));
    patterns.filter(|(pattern, _)| pattern.covers(host)).max_by_key(|(pattern, _)| pattern.name().len())
}
