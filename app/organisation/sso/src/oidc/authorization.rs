//! Decides authorization requests (OpenID Connect Core §3.1.2). Sessions are checked by the same function that checks
//! the rules of forward auth.

use std::sync::Arc;
use std::time::Duration;

use postern_applications::rules::Requirement;
use postern_applications::{OpenIdApplication, Principal, Scope};
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::model::{Network, Proof, Secret, SessionContext, Timestamp};
use postern_core::port::{Count, Expect, Window};
use postern_core::rules::step_up::MAX_PROOF_AGE;
use postern_identity::audit::Action;
use postern_identity::sessions::SessionState;
use postern_web::ui::PendingId;

use super::claims::Authentication;
use super::error::ErrorCode::{InvalidClient, InvalidRequest};
use super::error::Result;
use super::grant::{CODE_LIFETIME, Code, Grant};
use super::provider::Provider;
use super::repository::GrantRepository;
use super::request::{AuthorizationRequest, Callback, Confirmation, Parameters};
use super::tables;
use super::token::{Hash, Token, TokenKind};
use crate::forward_auth::{self, CookieState, ForwardAuthRefusal, check_session, principal_of};

/// The rate limit on authorization codes for one browser. Any website can make a browser request a code, and each code
/// costs a write to the store.
const CODES_PER_DEVICE: Window = Window::new(100, Duration::from_mins(5));
/// The rate limit on authorization codes for one account. It is higher than [`CODES_PER_DEVICE`], so that one browser
/// cannot block the account's other browsers.
const CODES_PER_ACCOUNT: Window = Window::new(200, Duration::from_mins(5));

/// The answer to an authorization request whose session meets all requirements.
#[derive(Debug)]
pub enum Authorization {
    Code(Secret<String>),
    /// The request comes from a native program, and is not [confirmed](AuthorizationRequest::confirm).
    NeedsConfirmation,
    RateLimited {
        until: Timestamp,
    },
}

impl Provider {
    /// Returns the application that an authorization request is for, and the callback to which the response is sent.
    ///
    /// # Errors
    /// Fails if the application is unknown or the redirect URI is not registered. In that case the caller must not
    /// redirect the browser.
    pub async fn find_callback(
        &self,
        parameters: &Parameters,
        network: Network,
    ) -> Result<(Arc<OpenIdApplication>, Callback)> {
        let application = self.registry.find_client(parameters.required("client_id")?).await?;
        let application = application.ok_or_else(|| InvalidClient.because("client_id is not registered"))?;
        self.monitor.note_request(&application.id);
        let callback = Callback::parse(parameters, &application).map_err(Into::into);
        Ok((application.clone(), self.record_if_refused(&application, network, callback).await?))
    }

    /// Validates the remaining parameters of an authorization request, after `find_callback` has checked the client and
    /// the redirect URI.
    ///
    /// # Errors
    /// Returns the error that should be sent to the `callback`.
    pub async fn read_request(
        &self,
        parameters: &Parameters,
        application: &OpenIdApplication,
        callback: &Callback,
    ) -> Result<AuthorizationRequest> {
        let mut request = AuthorizationRequest::parse(parameters, application, callback, self.issuer())?;
        if let Some(token) = parameters.optional("id_token_hint")? {
            let hint = self.read_hint(token).await?.filter(|hint| hint.aud == application.id);
            request.subject = Some(hint.ok_or_else(|| InvalidRequest.because("id_token_hint is invalid"))?.sub);
        }
        Ok(request)
    }

    /// Issues an authorization code if the session meets what the application and its request demand. `state` is that of
    /// the session, and `requested_at` is when the request first arrived.
    ///
    /// # Errors
    /// The [`ForwardAuthRefusal`] that says what the session lacks.
    pub async fn authorize(
        &self,
        context: &SessionContext,
        state: &SessionState,
        application: &OpenIdApplication,
        request: &AuthorizationRequest,
        requested_at: Timestamp,
    ) -> forward_auth::Result<Authorization> {
        let signed_out = |error: postern_core::engine::UseCaseError| {
            error.map_refusal(|_| ForwardAuthRefusal::SignIn(CookieState::Invalid))
        };
        let user = state.user();
        let session = &context.session;
        let (Some(account), Some(origin)) = (state.account(), user.session_origin(session.handle)) else {
            return Err(ForwardAuthRefusal::SignIn(CookieState::Invalid).into());
        };

        // Take the requirement and the account's groups from the same catalog. If a group were renamed between two
        // reads, its names would not match.
        let catalog = self.registry.current().await?;
        let current = catalog.client(&application.id)?;
        let mut requirement = current.map_or(Requirement::NOBODY, |it| it.requirement.clone());
        let principal = principal_of(state, &catalog, &self.identity.backend.settings)?;

        // Require a recently verified factor for a native program's refresh token. That token keeps working after the
        // browser signs out, so a stolen session must not be enough to get one.
        let is_program = request.is_native() && request.scopes.contains(&Scope::OfflineAccess);
        if is_program {
            requirement.max_age = Some(MAX_PROOF_AGE);
        }

        let authentication = authenticate(state, &principal, &requirement, request, requested_at);
        // Record a refusal for admins only if the account fails the application's configured requirement. An
        // authorization request can ask for more, such as a higher level, and failing only that does not mean that the
        // account lacks access.
        if authentication.is_err()
            && let Err(forward_auth::UseCaseError::Refused(refusal)) =
                check_session(&requirement, &principal, state, state.level, state.now)
            && refusal.is_final_for(&principal)
        {
            let refusal = refusal.to_record(Some(state), None, state.now);
            self.monitor.record_refusal(&application.id, refusal, context.network).await;
        }

        let mut authentication = authentication?;
        if is_program {
            let fresh = assurance::fresh_level(user, session.handle, state.now).unwrap_or_default();
            authentication.level = authentication.level.limited_to(fresh);
        }

        if request.confirmation == Confirmation::Needed {
            return Ok(Authorization::NeedsConfirmation);
        }

        // Check the device's limit first, so that requests which it refuses do not also count against the account's
        // limit.
        for (key, window) in [
            (tables::device_authorizations(session.user, origin.device), CODES_PER_DEVICE),
            (tables::authorizations(session.user), CODES_PER_ACCOUNT),
        ] {
            if let Count::Over(until) = self.identity.backend.count(&key, &window, state.now).await? {
                return Ok(Authorization::RateLimited { until });
            }
        }
        if !account.organisation.has_grants || !origin.opened.contains(&application.audit_name()) {
            self.record_first_access(context, application).await.map_err(signed_out)?;
        }

        let entropy = &*self.identity.backend.entropy;
        let secret = Secret::new(entropy.id::<[u8; 16]>());
        let code = Token { kind: TokenKind::Code, user: session.user, grant: entropy.id(), secret };
        let redirect_uri = Hash::of(&request.redirect_uri);

        let grant = Grant {
            id: code.grant,
            client_id: application.id.clone(),
            browser: origin.device,
            browser_name: origin.browser.clone(),
            network: context.network.to_string(),
            is_program,
            session: session.handle,
            session_started_at: origin.at,
            epoch: account.sign_in_epoch,
            // Take the epoch (the version of the application's settings) from `application`, because the redirect URI
            // was checked against that version. `current` may be newer.
            application_epoch: catalog.registration(&application.id).unwrap_or_else(|| application.epoch()),
            requested_uri: Some(request.redirect_uri.clone()),
            authentication,
            scopes: request.scopes.clone(),
            nonce: request.nonce.clone(),
            pending_id: request.pending_id,
            code: Code { hash: code.hash(), redirect_uri, challenge: request.challenge },
            last_exchange: None,
            access_tokens: Vec::new(),
            refresh_token: None,
            expires_at: state.now + CODE_LIFETIME,
            awaits_logout: false,
        };

        let mut tx = self.identity.backend.begin();
        GrantRepository::put(&mut tx, session.user, &grant, Expect::Anything)?;
        tx.commit_once().await?;
        Ok(Authorization::Code(code.to_text(&self.identity.backend.lookup)))
    }

    /// Returns whether the authorization request `id` has already been completed, meaning that the application has
    /// redeemed a code for it and for the signed-in account.
    pub(super) async fn is_completed(
        &self,
        context: &SessionContext,
        application: &OpenIdApplication,
        id: PendingId,
    ) -> Result<bool, InternalError> {
        let grants = self.grants.list(context.session.user, Some(&application.id)).await?;
        Ok(grants.iter().any(|grant| grant.pending_id == Some(id)))
    }

    /// Marks the account as having grants, and adds an audit event if this is the session's first access to the
    /// application.
    async fn record_first_access(
        &self,
        context: &SessionContext,
        application: &OpenIdApplication,
    ) -> postern_core::engine::Result<()> {
        let name = application.audit_name();
        let recorded = self.identity.editor.update(context, |user, effects| {
            if let Some(account) = &mut user.account {
                account.organisation.has_grants = true;
            }
            if user.opened_applications(context.session.handle).is_some_and(|opened| opened.insert(&name)) {
                let event = effects.session_event(Action::ApplicationOpened, user, context);
                effects.audit.push(event.application(application.audited()));
            }
            Ok(())
        });
        recorded.await
    }
}

/// Checks the session against the application's requirement, which the request can raise but never lower.
///
/// The result reports the first level in `acr_values` that the session meets, because clients compare `acr` with the
/// value that they asked for. Without `acr_values`, it reports the highest level that the session meets.
fn authenticate(
    state: &SessionState,
    principal: &Principal,
    minimum: &Requirement,
    request: &AuthorizationRequest,
    requested_at: Timestamp,
) -> forward_auth::Result<Authentication> {
    // Count `max_age` back from when the request arrived rather than from now, or `max_age=0` could never be met. The
    // time spent signing in extends the limit only up to `MAX_PROOF_AGE`, after which no verification counts as recent.
    let waited = requested_at.until(state.now);
    let max_age = request.max_age.map(|age| age.saturating_add(waited).min(age.max(MAX_PROOF_AGE)));
    // The request's `max_age` asks when the person really signed in, so a remembered proof counts with its age. For the
    // application's own `fresh`, it never does.
    let proofs = state.user().proofs(state.session.handle).iter();
    let dated: Vec<Proof> = proofs.map(|proof| Proof { is_remembered: false, ..proof.clone() }).collect();
    let check = |level: u8| -> forward_auth::Result<Authentication> {
        let requirement = Requirement { level: level.max(minimum.level), ..minimum.clone() };
        check_session(&requirement, principal, state, state.level, state.now)?;
        let requirement = Requirement { max_age, ..requirement };
        principal.check(&requirement, state.level, &dated, state.now).map_err(ForwardAuthRefusal::Session)?;
        Ok(Authentication::new(state, level, requirement.level)?)
    };
    let levels = if request.levels.is_empty() { &[3, 2, 1][..] } else { &request.levels };
    // If the session meets none of the levels, return the refusal for the lowest, which is the least that the person
    // has to do.
    let lowest = levels.iter().copied().min().unwrap_or(minimum.level);
    levels.iter().find_map(|level| check(*level).ok()).map_or_else(|| check(lowest), Ok)
}
