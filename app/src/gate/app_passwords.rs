//! Creates app passwords and authenticates the programs that send them.

use std::collections::BTreeMap;
use std::time::Duration;

use super::error::AppPasswordRefusal;
use super::service::{Gate, GateRequest, Identity, check_each, check_session};
use crate::email::AccountChange;
use crate::holders::{AuthEvent, VisitState, checked_name, keys, log};
use postern_core::assurance::AccountAction;
use postern_core::engine::{InternalError, Result, UseCaseError};
use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::model::{
    AppPassword, AppPasswordValue, LastUse, Network, Refusal, Secret, Session, SessionHandle, SessionKind, Timestamp,
    Visit,
};
use postern_core::port::{Count, Expect, SideEffects};
use postern_core::rules::gate::{Access, HostPattern};
use postern_core::rules::level::Level;
use postern_core::rules::limits;

/// The maximum number of hosts of one app password.
const MAX_HOSTS: usize = 10;

/// A host or wildcard pattern to which an app password can grant access.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfferedHost {
    /// `wiki.example.org` or `*.example.org`
    pub host: String,
    /// The lowest level among the host's rules that the session meets.
    pub lowest_level: u8,
    /// The highest level among the host's rules that the session meets.
    pub highest_level: u8,
}

/// The parameters of a new app password.
#[derive(Clone, Copy, Debug)]
pub struct AppPasswordRequest<'a> {
    pub name: &'a str,
    /// A subset of [`Gate::offered_hosts`].
    pub hosts: &'a [String],
    /// Whether it gets each host's highest level instead of the lowest.
    pub has_highest_level: bool,
    /// `None` means that it never expires.
    pub ttl: Option<Duration>,
}

impl Gate {
    /// Returns whether there are applications that need a sign-in.
    pub fn has_applications(&self) -> bool {
        self.settings().rules.iter().any(|rule| matches!(rule.access, Access::Restricted(_)))
    }

    /// Returns the hosts available for a new app password: those with a rule that the session meets and that requires
    /// no recent verification.
    pub fn offered_hosts(&self, state: &VisitState) -> Vec<OfferedHost> {
        let mut offered: Vec<OfferedHost> = Vec::new();
        for rule in self.settings().rules.iter() {
            let Access::Restricted(requirement) = &rule.access else { continue };
            if requirement.max_age.is_some() || check_session(requirement, state, state.level, state.now).is_err() {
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
    /// `BadSetting` for an invalid name or not 1 to 10 offered hosts; `TooManyAppPasswords` after 20; `StepUp`.
    pub async fn create_app_password(
        &self,
        visit: &Visit,
        state: &VisitState,
        access: AppPasswordRequest<'_>,
    ) -> Result<Secret<String>> {
        let mut hosts = self.offered_hosts(state);
        hosts.retain(|offered| access.hosts.contains(&offered.host));
        let level_at =
            |host: &OfferedHost| if access.has_highest_level { host.highest_level } else { host.lowest_level };
        let levels: BTreeMap<_, _> = hosts.iter().map(|offered| (offered.host.clone(), level_at(offered))).collect();
        if !(1..=MAX_HOSTS).contains(&levels.len()) || !access.hosts.iter().all(|host| levels.contains_key(host)) {
            return Err(Refusal::BadSetting("host".to_owned()).into());
        }
        let name = checked_name(access.name)?;
        let entropy = &*self.backend.entropy;
        let value = AppPasswordValue::new(visit.session.holder, entropy.id(), entropy.id());
        self.holders
            .update(visit, |holder, tx| {
                let level = levels.values().copied().max().unwrap_or_default();
                self.holders.authorize(AccountAction::CreateAppPassword(level), visit, holder, tx.now)?;
                let account = holder.account.as_mut().ok_or(Refusal::NoSession)?;
                let passwords = &mut account.app_passwords;
                if passwords.len() >= limits::MAX_APP_PASSWORDS {
                    passwords.retain(|password| password.is_live(tx.now));
                }
                if passwords.len() >= limits::MAX_APP_PASSWORDS {
                    return Err(Refusal::TooManyAppPasswords.into());
                }
                let mut password = AppPassword::new(&value, name.clone(), tx.now);
                password.levels.clone_from(&levels);
                password.expires_at = access.ttl.map(|ttl| tx.now + ttl);
                passwords.push(password);
                tx.record(holder, visit, &EMAIL, &AccountChange::AppPasswordCreated(name.clone()))
            })
            .await?;
        log(visit, &EMAIL, AuthEvent::AppPasswordCreated);
        Ok(value.to_text())
    }

    /// As [`check`](Self::check), for a program that sends an app password. Cookies are ignored. Reads
    /// the store once, and writes at most once a minute for each app password.
    ///
    /// # Errors
    ///
    /// A [`AppPasswordRefusal`] if the password is wrong or does not meet the rule.
    pub async fn check_app_password(
        &self,
        request: GateRequest<'_>,
        password: &str,
    ) -> Result<Identity, UseCaseError<AppPasswordRefusal>> {
        let settings = self.settings();
        let checked = self.requirements(&settings, request.target, request.method);
        let Some((requirements, _)) = checked.map_err(|error| error.map_refusal(AppPasswordRefusal::Gate))? else {
            return Ok(Identity::default());
        };
        let (network, value) = (request.network, password.parse::<AppPasswordValue>().ok());
        if let Some(value) = &value
            && let Some(state) = self.authenticate_program(value, network, request.target.host()).await?
        {
            let checked =
                check_each(&requirements, |requirement| check_session(requirement, &state, state.level, state.now));
            let address = checked.map_err(|error| error.map_refusal(AppPasswordRefusal::Gate))?;
            return Ok(self.identity(&state, state.level, &address));
        }
        let id = value.map(|value| value.id.to_string()).unwrap_or_default();
        let count = self.backend.count_auth_failure(network, "app-password-refusals", &id, self.backend.now()).await?;
        if let Count::Over(until) = count {
            return Err(UseCaseError::Refused(AppPasswordRefusal::TooMany { until }));
        }
        tracing::info!(target: "postern::auth", result = "refused", %network, "app password");
        Err(UseCaseError::Refused(AppPasswordRefusal::Wrong))
    }

    /// Returns the state of the account whose app password a program sends; `None` if the password is wrong, has
    /// expired or was removed, or is not for `host`. Records at most once a minute that it is used.
    async fn authenticate_program(
        &self,
        value: &AppPasswordValue,
        network: Network,
        host: &str,
    ) -> Result<Option<VisitState>, InternalError> {
        let now = self.backend.now();
        let Some((mut holder, revision)) = self.holders.repository.load(value.holder, now).await? else {
            return Ok(None);
        };
        let mut passwords = holder.account.iter_mut().flat_map(|account| &mut account.app_passwords);
        let found = passwords.find(|password| password.matches(value) && password.is_live(now));
        let Some(password) = found else { return Ok(None) };
        let Some(level) = level_for_host(password, host).map(Level::for_app_password) else { return Ok(None) };
        let last = password.last_use.as_ref().map(|last| last.at);
        if !last.is_some_and(|last| last <= now + limits::CLOCK_SKEW && now < last + limits::LAST_SEEN_PRECISION) {
            password.last_use = Some(LastUse { at: now, network: network.to_string() });
            // This write extends the account's TTL, so its index entries must be renewed too.
            if self.holders.repository.account_expiry(now).is_some() && last.map(day) != Some(day(now)) {
                self.holders.index.renew_entries(value.holder, &holder, now).await?;
            }
            // On a conflict, the next request records it.
            let (key, expires_at) = (keys::holder(value.holder), self.holders.repository.account_expiry(now));
            let expect = Expect::Revision(revision);
            self.backend.records.write(&key, expect, &holder, expires_at, SideEffects::default(), now).await?;
        }
        // The account's record has no session with this handle, so it never has a recent verification.
        let session = Session {
            handle: SessionHandle::from(*value.id.as_bytes()),
            holder: value.holder,
            kind: SessionKind::Account,
            started_at: now,
            expires_at: now,
            pending: None,
        };
        Ok(Some(VisitState { session, now, level, must_enrol: self.holders.lacks_second_factor(&holder), holder }))
    }
}

/// Returns the number of the day, in UTC.
const fn day(at: Timestamp) -> i64 {
    at.as_millis().div_euclid(24 * 60 * 60 * 1000)
}

/// Returns the level of an app password at a host: that of the most specific pattern that covers it.
fn level_for_host(password: &AppPassword, host: &str) -> Option<u8> {
    let patterns =
        password.levels.iter().filter_map(|(pattern, level)| Some((HostPattern::parse(pattern).ok()?, *level)));
    patterns
        .filter(|(pattern, _)| pattern.covers(host))
        .max_by_key(|(pattern, _)| pattern.name().len())
        .map(|(_, level)| level)
}
