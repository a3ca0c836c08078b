//! Decides authorization requests, by the same check as the gate's rules.

use std::sync::Arc;

use postern_core::engine::InternalError;
use postern_core::model::{Network, Secret, SessionContext, Timestamp};
use postern_core::rules::gate::Requirement;
use postern_core::rules::step_up::MAX_PROOF_AGE;

use super::application::Application;
use super::claims::{Authentication, Scope};
use super::error::ErrorCode::{InvalidClient, InvalidRequest};
use super::error::Result;
use super::grant::{CODE_LIFETIME, Code, Grant};
use super::provider::Provider;
use super::request::{AuthorizationRequest, Callback, Parameters};
use super::token::{Token, TokenKind};
use crate::audit::{Action, AuditEvent};
use crate::gate::{self, GateRefusal, PassState, check_session};
use crate::ui::PendingId;
use crate::users::SessionState;

impl Provider {
    /// Returns the application of an authorization request, and where its response goes.
    ///
    /// # Errors
    /// Fails if the application is unknown or the redirect URI is not registered. Nothing may then be redirected.
    pub async fn find_callback(
        &self,
        parameters: &Parameters,
        network: Network,
    ) -> Result<(Arc<Application>, Callback)> {
        let application = self.registry.find(parameters.required("client_id")?).await?;
        let application = application.ok_or_else(|| InvalidClient.because("client_id is not registered"))?;
        let callback = Callback::parse(parameters, &application).map_err(Into::into);
        Ok((application.clone(), self.record_if_refused(&application, network, callback).await?))
    }

    /// Validates the other parameters of an authorization request.
    ///
    /// # Errors
    /// The error to send to the `callback`.
    pub async fn read_request(
        &self,
        parameters: &Parameters,
        application: &Application,
        callback: &Callback,
    ) -> Result<AuthorizationRequest> {
        let mut request = AuthorizationRequest::parse(parameters, application, callback)?;
        if let Some(token) = parameters.optional("id_token_hint")? {
            let hint = self.read_hint(token).await?.filter(|hint| hint.aud == application.client_id);
            request.subject = Some(hint.ok_or_else(|| InvalidRequest.because("id_token_hint is invalid"))?.sub);
        }
        Ok(request)
    }

    /// Issues an authorization code if the session meets what the application and its request demand. `state` is that of
    /// the session, and `requested_at` is when the request first arrived.
    ///
    /// # Errors
    /// The [`GateRefusal`] that says what the session lacks.
    pub async fn authorize(
        &self,
        context: &SessionContext,
        state: &SessionState,
        application: &Application,
        request: &AuthorizationRequest,
        requested_at: Timestamp,
    ) -> gate::Result<Secret<String>> {
        let signed_out =
            |error: postern_core::engine::UseCaseError| error.map_refusal(|_| GateRefusal::SignIn(PassState::Invalid));
        let authentication = authenticate(state, &application.settings.requirement, request, requested_at)?;
        let mut scopes = request.scopes.clone();
        // A refresh token would let the application go on without the fresh factor that it needs.
        scopes.retain(|scope| *scope != Scope::OfflineAccess || application.settings.requirement.max_age.is_none());
        let entropy = &*self.backend.entropy;
        let session = &context.session;
        let secret = Secret::new(entropy.id::<[u8; 16]>());
        let code = Token { kind: TokenKind::Code, user: session.user, grant: entropy.id(), secret };
        let redirect_uri = request.redirect_uri;
        let challenge = request.challenge;
        let grant = Grant {
            id: code.grant,
            client_id: application.client_id.clone(),
            session: session.handle,
            session_started_at: state.user().session_origin(session.handle).map_or(state.now, |origin| origin.at),
            epoch: state.user().sign_in_epoch().unwrap_or_default(),
            authentication,
            nonce: request.nonce.clone(),
            pending_id: request.pending_id,
            code: Code { hash: code.hash(), redirect_uri, challenge, expires_at: state.now + CODE_LIFETIME },
            last_exchange: None,
            access_tokens: Vec::new(),
            refresh_token: None,
            expires_at: state.now + Grant::lifetime(application, &scopes),
            scopes,
        };
        self.record_grant(context, application, grant.expires_at).await.map_err(signed_out)?;
        self.grants.update(session.user, |grants| grants.push(grant.clone())).await?;
        Ok(code.to_text(&self.backend.lookup))
    }

    /// Returns whether the application has redeemed a code for a pending request of the account that is signed in.
    pub(super) async fn is_completed(&self, context: &SessionContext, id: PendingId) -> Result<bool, InternalError> {
        let Some((_, grants)) = self.grants.load(context.session.user).await? else { return Ok(false) };
        Ok(grants.iter().any(|grant| grant.pending_id == Some(id) && grant.is_redeemed()))
    }

    /// Keeps the session listed until the grant expires, and audits its first access to the application.
    async fn record_grant(
        &self,
        context: &SessionContext,
        application: &Application,
        expires_at: Timestamp,
    ) -> postern_core::engine::Result<()> {
        let recorded = self.users.update(context, |user, effects| {
            let Some(origin) = user.session_origin_mut(context.session.handle) else { return Ok(()) };
            origin.grants_until = origin.grants_until.max(Some(expires_at));
            if origin.opened.insert(&application.audit_name()) {
                let event = self.users.session_event(Action::ApplicationOpened, user, context);
                effects.audit.push(AuditEvent { application: Some(application.audit_name()), ..event });
            }
            Ok(())
        });
        recorded.await
    }
}

/// Checks the session against the application's requirement, which the request can only raise. Reports the first level
/// in `acr_values` that the session meets, because clients compare `acr` with the value that they asked for. Without
/// `acr_values`, reports the highest.
fn authenticate(
    state: &SessionState,
    minimum: &Requirement,
    request: &AuthorizationRequest,
    requested_at: Timestamp,
) -> gate::Result<Authentication> {
    // `max_age` counts back from the request, or `max_age=0` could never be met. The time that the sign-in takes is
    // added only up to the age at which any proof stops being fresh.
    let waited = requested_at.until(state.now);
    let max_age = request.max_age.map(|age| age.saturating_add(waited).min(age.max(MAX_PROOF_AGE)));
    let max_age = [max_age, minimum.max_age].into_iter().flatten().min();
    let check = |level: u8| -> gate::Result<Authentication> {
        let requirement = Requirement { level: level.max(minimum.level), max_age, ..minimum.clone() };
        check_session(&requirement, state, state.level, state.now)?;
        Ok(Authentication::new(state, level, requirement.level)?)
    };
    let levels = if request.levels.is_empty() { &[3, 2, 1][..] } else { &request.levels };
    // If none is met, the lowest says what the session lacks.
    let lowest = levels.iter().copied().min().unwrap_or(minimum.level);
    levels.iter().find_map(|level| check(*level).ok()).map_or_else(|| check(lowest), Ok)
}
