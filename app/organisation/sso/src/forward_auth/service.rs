//! Evaluates forward auth access rules.

use std::sync::Arc;

use postern_applications::rules::{Method, Requirement, Unmatched};
use postern_applications::{Application, Catalog, Monitor, Principal, Registry, RemoteUser, Source};
use postern_core::engine::InternalError;
use postern_core::model::Target;
use postern_core::model::host::is_within;
use postern_core::model::{FactorLevel, Network, Timestamp, User};
use postern_core::rules::level::Level;
use postern_core::rules::limits::CLOCK_SKEW;
use postern_identity::audit::{ActorKind, AuditedApplication};
use postern_identity::sessions::{ApplicationUse, SessionState};
use postern_identity::{IdentityServices, Settings};

use super::error::{CookieState, ForwardAuthRefusal, Result, UseCaseError};
use super::token_service::Tokens;
use super::tokens::{CookieClaims, GateCookie, Scope};

/// The forward auth service.
#[derive(Clone)]
pub struct ForwardAuth {
    pub(super) identity: IdentityServices,
    pub(super) registry: Registry,
    pub(super) monitor: Monitor,
    pub(super) tokens: Arc<Tokens>,
}

/// The original request that a reverse proxy wants authorized.
#[derive(Clone, Copy, Debug)]
pub struct ProxiedRequest<'a> {
    pub target: &'a Target,
    pub method: &'a Method,
    /// The values of the request's gate cookie for this one host.
    pub host_cookies: &'a [&'a str],
    /// The values of the request's gate cookie that is shared by all hosts in a domain.
    pub shared_cookies: &'a [&'a str],
    /// The client's IP network.
    pub network: Network,
}

/// The authenticated user, as passed to the application. All strings are empty for public requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// The account id, email address or user name, depending on [`RemoteUser`].
    pub user: String,
    /// The normalised email address, unique among accounts.
    pub email: String,
    /// The display name in UTF-8, or else the email address in its original spelling.
    pub name: String,
    /// The names under which the application receives the account's groups.
    pub groups: Vec<String>,
    pub level: u8,
}

/// The signed-in user whose request was refused.
pub(crate) struct RefusedUser {
    pub address: String,
    /// The groups that would give the user access, taken from the first rule that refuses them. Email addresses in that
    /// rule are never disclosed.
    pub missing_groups: Vec<String>,
}

impl RefusedUser {
    /// Describes the session's user, or returns `None` if the session has no account. `excluding` is the requirement
    /// that does not admit the account, if there is one.
    pub fn new(state: &SessionState, excluding: Option<&Requirement>) -> Option<Self> {
        let groups = excluding.into_iter().flat_map(Requirement::groups).map(ToString::to_string);
        Some(Self { address: state.address().ok()??.to_string(), missing_groups: groups.collect() })
    }
}

/// Checks every requirement with `check`. If several fail, a refusal that a step-up cannot resolve takes priority. This
/// way nobody is asked to verify a factor only to be refused afterwards.
pub(super) fn check_each(requirements: &[&Requirement], check: impl Fn(&Requirement) -> Result<()>) -> Result<()> {
    let worst = requirements.iter().copied().map(check).min_by_key(|result| match result {
        Ok(()) => 2,
        Err(UseCaseError::Refused(refusal)) if refusal.is_resolvable() => 1,
        Err(_) => 0,
    });
    worst.ok_or(ForwardAuthRefusal::Unmatched(Unmatched::NoRule))?
}

impl ForwardAuth {
    pub fn new(identity: &IdentityServices, registry: Registry, monitor: Monitor) -> Self {
        let tokens = Arc::new(Tokens::new(identity.backend.clone()));
        Self { identity: identity.clone(), registry, monitor, tokens }
    }

    /// Returns the catalog of applications and rules to use for `target`. A host from the rules file uses the last
    /// known catalog, so that its rules keep working while the store is unavailable.
    pub(super) async fn catalog_for(&self, target: &Target) -> Result<Arc<Catalog>, InternalError> {
        let last_known = self.registry.last_known();
        if last_known.gate().rules.covers(target.host()) { Ok(last_known) } else { self.registry.current().await }
    }

    /// Returns the requirements that a proxy's request must meet, as [`Catalog::requirements`] does. Also records that
    /// the application has received a request, and records a refusal if no rule matches.
    pub(super) async fn receive<'c>(
        &self,
        catalog: &'c Catalog,
        request: ProxiedRequest<'_>,
    ) -> Result<Option<Vec<&'c Requirement>>, ForwardAuthRefusal> {
        let requirements = catalog.requirements(request.target, request.method).map_err(ForwardAuthRefusal::Unmatched);
        if let Some(application) = catalog.application_at(request.target.host()) {
            self.monitor.note_request(&application.id);
        }
        if let Err(refusal) = requirements {
            self.record_refusal(catalog, request, refusal, None).await;
        }
        requirements
    }

    /// Authorises a request by its gate cookie. This costs at most one store read, plus one write a minute per session
    /// to renew it.
    ///
    /// # Errors
    ///
    /// The [`ForwardAuthRefusal`] of the rule that the request does not meet.
    pub async fn check(&self, request: ProxiedRequest<'_>) -> Result<Identity> {
        let catalog = self.catalog_for(request.target).await?;
        let Some(requirements) = self.receive(&catalog, request).await? else {
            return Ok(Identity::default());
        };

        let domain = catalog.gate().shared_domain(request.target.host(), &requirements);
        let (claims, mut state) = self.load_session(domain, request).await?;
        // Use at most the level that the session had when the cookie was issued, so that a stolen gate cookie gains
        // nothing from a later step-up.
        let level = state.level.min(claims.level);
        // A cookie that has lapsed keeps an open tab working, but is as weak as a remembered session.
        let (level, until) = if state.has_lapsed(claims.issued_at) {
            (level.limited_to(FactorLevel::Code), Timestamp::from_secs(0))
        } else {
            (level, claims.issued_at)
        };
        let principal = self.admit(&catalog, request, &requirements, &state, level, until).await?;
        let at_host = catalog.application_at(request.target.host());
        let application = &audited_application(at_host, request.target);
        let handle = state.session.handle;
        let access = ApplicationUse { application, by: ActorKind::Session, level, network: request.network };
        let remember =
            |user: &mut User| user.opened_applications(handle).is_some_and(|it| it.insert(&application.name));
        self.identity.sessions.record_access(&mut state, access, remember).await?;
        Ok(identity(&catalog, at_host, &state, level, principal))
    }

    /// Checks a browser's session against the access requirements. The session is treated as having `level`, and
    /// factors that it verified after `until` are ignored. If none of the person's factors would let them in, the
    /// refusal is recorded for admins.
    async fn admit(
        &self,
        catalog: &Catalog,
        request: ProxiedRequest<'_>,
        requirements: &[&Requirement],
        state: &SessionState,
        level: Level,
        until: Timestamp,
    ) -> Result<Principal> {
        let principal = principal_of(state, catalog, &self.identity.backend.settings)?;
        let checked = check_each(requirements, |it| check_session(it, &principal, state, level, until));
        if let Err(UseCaseError::Refused(refusal)) = checked
            && refusal.is_final_for(&principal)
        {
            self.record_refusal(catalog, request, refusal, Some(state)).await;
        }
        checked.map(|()| principal)
    }

    /// Adds a refusal to the application's list of refusals in the console. Does nothing if the host belongs to no
    /// application.
    pub(super) async fn record_refusal(
        &self,
        catalog: &Catalog,
        request: ProxiedRequest<'_>,
        refusal: ForwardAuthRefusal,
        state: Option<&SessionState>,
    ) {
        let Some(application) = catalog.application_at(request.target.host()) else { return };
        let refusal = refusal.to_record(state, Some(request.target.path()), self.identity.now());
        Box::pin(self.monitor.record_refusal(&application.id, refusal, request.network)).await;
    }

    /// Chooses which gate cookie to use: the host's own cookie, or the cookie that is shared across `domain`. Also
    /// returns whether it is the shared one.
    fn choose_cookie(
        &self,
        domain: Option<&str>,
        request: ProxiedRequest<'_>,
    ) -> Result<(CookieClaims, bool), CookieState> {
        let own = self.tokens.read_cookie(Scope::Host(request.target.host()), request.host_cookies);
        let Some(domain) = domain else { return Ok((own?, false)) };

        // Limit a shared cookie to level 2. Every host in the domain receives it and could copy it, so it is not
        // phishing-resistant.
        let shared = self.tokens.read_cookie(Scope::Domain(domain), request.shared_cookies);
        let shared = shared.map(|claims| CookieClaims { level: claims.level.limited_to(FactorLevel::Code), ..claims });

        // Use the newer of the two cookies, because either may be left over from an earlier session. This also lets a
        // reissued shared cookie win, which matters because only the shared cookie is reissued after a refusal.
        let is_newer = |own: &CookieClaims, shared: &CookieClaims| {
            shared.issued_at < own.issued_at && own.issued_at <= self.identity.now() + CLOCK_SKEW
        };
        match (own, shared) {
            (Ok(own), Ok(shared)) if is_newer(&own, &shared) => Ok((own, false)),
            (Ok(own), Err(_)) => Ok((own, false)),
            (_, shared) => Ok((shared?, true)),
        }
    }

    async fn load_session(
        &self,
        domain: Option<&str>,
        request: ProxiedRequest<'_>,
    ) -> Result<(CookieClaims, SessionState)> {
        let (claims, is_shared) = self.choose_cookie(domain, request).map_err(ForwardAuthRefusal::SignIn)?;
        let session_ended = ForwardAuthRefusal::SignIn(CookieState::Invalid);
        let context = claims.context(request.network);
        let admitted = self.identity.sessions.touch_as_of(&context, claims.generation, claims.issued_at).await;
        let state = admitted.map_err(|error| error.map_refusal(|_| session_ended))?;
        let state = state.filter(|state| !(is_shared && state.has_lapsed(claims.issued_at))).ok_or(session_ended)?;
        Ok((claims, state))
    }

    /// Describes the user of a request that [`check`](Self::check) has refused. Returns `None` if nobody is signed in,
    /// no rule matches, or the account cannot be read.
    pub(super) async fn find_refused_user(&self, request: ProxiedRequest<'_>) -> Option<RefusedUser> {
        let catalog = self.registry.last_known();
        let requirements = catalog.requirements(request.target, request.method).ok()??;
        let domain = catalog.gate().shared_domain(request.target.host(), &requirements);
        let (_, state) = self.load_session(domain, request).await.ok()?;
        self.refused_user(request.target, request.method, &state)
    }

    /// Like [`find_refused_user`](Self::find_refused_user), for a session that is already loaded.
    pub(super) fn refused_user(&self, target: &Target, method: &Method, state: &SessionState) -> Option<RefusedUser> {
        let catalog = self.registry.last_known();
        let requirements = catalog.requirements(target, method).ok()??;
        let principal = principal_of(state, &catalog, &self.identity.backend.settings).ok()?;
        RefusedUser::new(state, requirements.into_iter().find(|it| it.for_account(principal.candidate()).is_none()))
    }

    /// Issues a gate cookie if the session may access `target`. Returns `None` if `target` is public.
    ///
    /// # Errors
    ///
    /// The [`ForwardAuthRefusal`] of the rule that the session does not meet.
    pub async fn issue_cookie(
        &self,
        target: &Target,
        method: &Method,
        state: &SessionState,
        network: Network,
    ) -> Result<Option<GateCookie>> {
        let catalog = self.catalog_for(target).await?;
        let Some(requirements) = catalog.requirements(target, method).map_err(ForwardAuthRefusal::Unmatched)? else {
            return Ok(None);
        };
        let request = ProxiedRequest { target, method, host_cookies: &[], shared_cookies: &[], network };
        self.admit(&catalog, request, &requirements, state, state.level, state.now).await?;

        let host = target.host();
        let scope = catalog.gate().shared_domain(host, &requirements).map_or(Scope::Host(host), Scope::Domain);
        Ok(Some(self.tokens.issue_cookie(scope, state)?))
    }

    /// Returns whether the browser has to get the gate cookie for this request through a one-time code, because the
    /// portal cannot set that cookie itself.
    pub(super) fn needs_code(&self, target: &Target, method: &Method) -> bool {
        let catalog = self.registry.last_known();
        let requirements = catalog.requirements(target, method).ok().flatten().unwrap_or_default();
        !self.can_set_cookie(catalog.gate().shared_domain(target.host(), &requirements))
    }

    /// Returns whether the portal itself can set a gate cookie with this [domain](GateCookie::domain).
    pub(super) fn can_set_cookie(&self, domain: Option<&str>) -> bool {
        domain.is_some_and(|domain| is_within(self.registry.last_known().portal_host(), domain))
    }

    /// Returns whether a `Host` header names the portal itself.
    pub(super) fn is_portal(&self, host: &str) -> bool {
        Target::new("https", host, "/").is_ok_and(|target| target.host() == self.registry.last_known().portal_host())
    }
}

/// Returns the application to name in the audit log for a request. If the application does not come from the store, the
/// request's host is used as its name, because one wildcard in the rules file can cover many applications.
pub(super) fn audited_application(application: Option<&Application>, target: &Target) -> AuditedApplication {
    match application {
        Some(stored) if stored.source == Source::Store => stored.audited(),
        other => AuditedApplication { id: other.map(|it| it.id.clone()), name: target.host().to_owned() },
    }
}

pub(super) fn identity(
    catalog: &Catalog,
    application: Option<&Application>,
    state: &SessionState,
    level: Level,
    principal: Principal,
) -> Identity {
    let email = principal.address.normalized();
    let chosen = application.and_then(|it| it.proxy()?.remote_user);
    let user = match chosen.unwrap_or_else(|| catalog.gate().remote_user) {
        RemoteUser::Id => state.session.user.to_string(),
        RemoteUser::Email => email.clone(),
        RemoteUser::UserName => state.account().map_or_default(|account| account.user_name.to_string()),
    };
    let name = state.account().and_then(|account| account.display_name.clone());
    let name = name.unwrap_or_else(|| principal.address.to_punycode());
    let groups = application.map_or_default(|it| it.sent_names(principal.groups));
    Identity { user, email, name, groups, level: level.number() }
}

/// Returns the account of a session. Fails with [`ForwardAuthRefusal::SignIn`] for a visitor.
pub(crate) fn principal_of(state: &SessionState, catalog: &Catalog, settings: &Settings) -> Result<Principal> {
    Ok(Principal::of(state.session.user, state.user(), catalog.groups(), settings)?
        .ok_or(ForwardAuthRefusal::SignIn(CookieState::Invalid))?)
}

/// Checks a session of `principal` against an access requirement. Factors that were verified after `until` are ignored.
pub(crate) fn check_session(
    requirement: &Requirement,
    principal: &Principal,
    state: &SessionState,
    level: Level,
    until: Timestamp,
) -> Result<()> {
    let mut proofs = state.user().proofs(state.session.handle).to_vec();
    // Allow for clock skew between instances.
    proofs.retain(|proof| proof.at <= until + CLOCK_SKEW);
    principal.check(requirement, level, &proofs, state.now).map_err(ForwardAuthRefusal::Session)?;
    if state.must_enrol { Err(ForwardAuthRefusal::SecondFactorNeeded.into()) } else { Ok(()) }
}
