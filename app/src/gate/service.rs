//! Evaluates forward auth access rules.

use std::cmp::Reverse;
use std::sync::{Arc, PoisonError, RwLock};

use postern_core::assurance;
use postern_core::factor::email_code;
use postern_core::model::{EmailAddress, GroupName, Network, Proof, Timestamp, User};
use postern_core::rules::gate::{
    Member, Method, Requirement, Rules, SessionProofs, Shortfall, Target, Unmatched, is_within,
};
use postern_core::rules::level::Level;
use postern_core::rules::limits::CLOCK_SKEW;

use super::error::{GateRefusal, PassState, Result, UseCaseError};
use super::token_service::Tokens;
use super::tokens::{Pass, PassCookie};
use crate::audit::ActorKind;
use crate::backend::Backend;
use crate::users::{ApplicationAccess, SessionState, UserRepository, Users, address_of};

#[derive(Clone, Debug, Default)]
pub struct GateSettings {
    pub rules: Rules,
    /// Lower-case domains for which the gate cookie is set.
    pub cookie_domains: Vec<String>,
    pub remote_user: RemoteUser,
}

/// The value of the `Remote-User` header.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RemoteUser {
    /// The immutable account ID.
    #[default]
    Id,
    /// The account's email address.
    Email,
}

/// The forward auth service.
#[derive(Clone)]
pub struct Gate {
    pub(super) backend: Arc<Backend>,
    pub(super) users: Arc<Users>,
    pub(super) repository: UserRepository,
    settings: Arc<RwLock<Arc<GateSettings>>>,
    portal_host: Arc<str>,
    pub(super) tokens: Arc<Tokens>,
}

/// The original request that a reverse proxy wants authorized.
#[derive(Clone, Copy, Debug)]
pub struct GateRequest<'a> {
    pub target: &'a Target,
    pub method: &'a Method,
    /// The values of all cookies with the name [`COOKIE`](super::COOKIE).
    pub passes: &'a [&'a str],
    /// The client's IP network.
    pub network: Network,
}

/// The authenticated user, as passed to the application. All strings are empty for public requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// The account id or email address, depending on [`RemoteUser`].
    pub user: String,
    /// The normalised email address, unique among accounts.
    pub email: String,
    /// The display name in UTF-8, or else the email address in its original spelling.
    pub name: String,
    pub groups: Vec<GroupName>,
    pub level: u8,
}

/// The signed-in user whose request was refused.
pub(crate) struct RefusedUser {
    pub address: String,
    /// The groups named by the first rule that excludes the user. The addresses in a rule are never disclosed.
    pub missing_groups: Vec<String>,
}

impl RefusedUser {
    /// Returns `None` unless the session has an account. `excluding` is the requirement that does not list it.
    pub fn new(state: &SessionState, excluding: Option<&Requirement>) -> Option<Self> {
        let members = excluding.into_iter().flat_map(Requirement::alternatives).flat_map(|it| &it.members);
        let groups = members.filter_map(Member::group).map(ToString::to_string);
        Some(Self { address: state.address().ok()??.to_string(), missing_groups: groups.collect() })
    }
}

/// Checks all access requirements. On failure, prefers an error that step-up cannot resolve.
pub(super) fn check_each<T>(requirements: &[&Requirement], check: impl Fn(&Requirement) -> Result<T>) -> Result<T> {
    let worst = requirements.iter().copied().map(check).min_by_key(|result| match result {
        Ok(_) => 2,
        Err(UseCaseError::Refused(refusal)) if refusal.is_resolvable() => 1,
        Err(_) => 0,
    });
    worst.ok_or(GateRefusal::Unmatched(Unmatched::NoRule))?
}

impl Gate {
    pub fn new(backend: Arc<Backend>, users: Users, repository: UserRepository, settings: GateSettings) -> Self {
        let origin = format!("{}/", backend.settings.origin).parse::<Target>();
        let portal_host = origin.map_or_else(|_| Arc::from(""), |origin| origin.host().into());
        let settings = Arc::new(RwLock::new(Arc::new(settings)));
        Self {
            tokens: Arc::new(Tokens::new(Arc::clone(&backend))),
            backend,
            users: Arc::new(users),
            repository,
            settings,
            portal_host,
        }
    }

    /// Replaces the settings of this gate and its clones. Requests in progress keep the old rules.
    pub fn replace_settings(&self, settings: GateSettings) {
        *self.settings.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(settings);
    }

    pub(super) fn settings(&self) -> Arc<GateSettings> {
        Arc::clone(&self.settings.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Authorizes a request using its gate cookie. Costs at most one store read, and one write a minute per session.
    ///
    /// # Errors
    ///
    /// The [`GateRefusal`] of the rule that the request does not meet.
    pub async fn check(&self, request: GateRequest<'_>) -> Result<Identity> {
        let settings = self.settings();
        let Some((requirements, domain)) = self.requirements(&settings, request.target, request.method)? else {
            return Ok(Identity::default());
        };
        let (pass, mut state) = self.load_session(domain, request).await?;
        // A stolen gate cookie must not gain privileges from a later step-up.
        let level = state.level.min(pass.level);
        let address =
            check_each(&requirements, |requirement| check_session(requirement, &state, level, pass.issued_at))?;
        let application = request.target.host();
        let handle = state.session.handle;
        let access = ApplicationAccess { application, by: ActorKind::Session, level, network: request.network };
        let remember = |user: &mut User| user.opened_applications(handle).is_some_and(|it| it.insert(application));
        self.users.record_access(&mut state, access, remember).await?;
        Ok(self.identity(&state, level, &address))
    }

    async fn load_session(&self, domain: &str, request: GateRequest<'_>) -> Result<(Pass, SessionState)> {
        let pass = self.tokens.read_pass(domain, request.passes).map_err(GateRefusal::SignIn)?;
        let session_ended = GateRefusal::SignIn(PassState::Invalid);
        let admitted = self.users.touch_session(&pass.context(request.network)).await;
        let state = admitted.map_err(|error| error.map_refusal(|_| session_ended))?.ok_or(session_ended)?;
        Ok((pass, state))
    }

    /// Describes the user of a request that [`check`](Self::check) has refused. Returns `None` if nobody is signed in,
    /// no rule matches, or the account cannot be read.
    pub(super) async fn find_refused_user(&self, request: GateRequest<'_>) -> Option<RefusedUser> {
        let settings = self.settings();
        let (_, domain) = self.requirements(&settings, request.target, request.method).ok()??;
        let (_, state) = self.load_session(domain, request).await.ok()?;
        self.refused_user(request.target, request.method, &state)
    }

    /// Like [`find_refused_user`](Self::find_refused_user), for a session that is already loaded.
    pub(super) fn refused_user(&self, target: &Target, method: &Method, state: &SessionState) -> Option<RefusedUser> {
        let settings = self.settings();
        let (mut requirements, _) = self.requirements(&settings, target, method).ok()??;
        requirements.retain(|requirement| {
            let result = check_session(requirement, state, state.level, state.now);
            matches!(result, Err(UseCaseError::Refused(GateRefusal::Session(Shortfall::Account))))
        });
        RefusedUser::new(state, requirements.first().copied())
    }

    /// Issues a gate cookie if the session may access `target`. Returns `None` if `target` is public.
    ///
    /// # Errors
    ///
    /// The [`GateRefusal`] of the rule that the session does not meet.
    pub fn issue_pass(&self, target: &Target, method: &Method, state: &SessionState) -> Result<Option<PassCookie>> {
        let settings = self.settings();
        let Some((requirements, domain)) = self.requirements(&settings, target, method)? else {
            return Ok(None);
        };
        check_each(&requirements, |requirement| check_session(requirement, state, state.level, state.now))?;
        Ok(Some(self.tokens.issue_pass(domain, state)?))
    }

    /// Returns whether the portal can set cookies for a domain.
    pub(super) fn is_own_domain(&self, domain: &str) -> bool {
        is_within(&self.portal_host, domain)
    }

    /// Returns whether a `Host` header names the portal itself.
    pub(super) fn is_portal(&self, host: &str) -> bool {
        Target::new("https", host, "/").is_ok_and(|target| target.host() == &*self.portal_host)
    }

    /// Returns the access requirements and cookie domain for a request, or `None` if the target is public.
    pub(super) fn requirements<'s>(
        &self,
        settings: &'s GateSettings,
        target: &Target,
        method: &Method,
    ) -> Result<Option<(Vec<&'s Requirement>, &'s str)>> {
        let mut requirements = settings.rules.requirements(target, method).map_err(GateRefusal::Unmatched)?;
        if requirements.is_empty() {
            return Ok(None);
        }
        // Check the highest assurance level first, so that one step-up satisfies all requirements.
        requirements.sort_by_key(|requirement| Reverse(requirement.level));
        // If the portal were behind its own gate, nobody could sign in.
        let domain = settings.cookie_domain(target.host()).filter(|_| target.host() != &*self.portal_host);
        Ok(Some((requirements, domain.ok_or(GateRefusal::Unmatched(Unmatched::NoRule))?)))
    }

    pub(super) fn identity(&self, state: &SessionState, level: Level, address: &EmailAddress) -> Identity {
        let email = address.normalized();
        let remote_user = match self.settings().remote_user {
            RemoteUser::Id => state.session.user.to_string(),
            RemoteUser::Email => email.clone(),
        };
        let groups = state.account().map(|account| account.groups.clone()).unwrap_or_default();
        let name = state.account().and_then(|account| account.display_name.clone());
        Identity {
            user: remote_user,
            email,
            name: name.unwrap_or_else(|| address.to_punycode()),
            groups,
            level: level.number(),
        }
    }
}

impl GateSettings {
    /// Returns the most specific configured cookie domain that covers `host`.
    pub(super) fn cookie_domain(&self, host: &str) -> Option<&str> {
        let domains = self.cookie_domains.iter().map(String::as_str);
        domains.filter(|domain| is_within(host, domain)).max_by_key(|domain| domain.len())
    }
}

/// Checks a session against an access requirement and returns the account's email address. Verifications after `until`
/// are ignored.
pub(crate) fn check_session(
    requirement: &Requirement,
    state: &SessionState,
    level: Level,
    until: Timestamp,
) -> Result<EmailAddress> {
    let mut proofs = state.user().proofs(state.session.handle).to_vec();
    // Allow for clock skew between instances.
    proofs.retain(|proof| proof.at <= until + CLOCK_SKEW);
    let address = check_account(requirement, state.user(), level, &proofs, state.now)?;
    if state.must_enrol { Err(GateRefusal::SecondFactorNeeded.into()) } else { Ok(address) }
}

/// Checks an account that was authenticated with this level and these proofs, and returns its email address.
pub(crate) fn check_account(
    requirement: &Requirement,
    user: &User,
    level: Level,
    proofs: &[Proof],
    now: Timestamp,
) -> Result<EmailAddress> {
    let account = user.account.as_ref().ok_or(GateRefusal::SignIn(PassState::Invalid))?;
    let address = address_of(user)?.ok_or(GateRefusal::SignIn(PassState::Invalid))?;
    let email = user.find_by_kind(&email_code::KIND).filter(|_| user.has_proved_address());
    let session = SessionProofs {
        address: &address,
        groups: &account.groups,
        mailbox_verified_at: email.and_then(|email| email.last_used_at),
        has_second_factor: assurance::requires_second_factor(user),
        level,
        proofs,
    };
    requirement.check(&session, now).map_err(GateRefusal::Session)?;
    Ok(address)
}
