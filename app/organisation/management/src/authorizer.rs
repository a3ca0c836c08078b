//! Decides who an admin is and what they may do.

use std::sync::Arc;
use std::time::Duration;

use crate::error::{ManagementRefusal, Result};
use axum::extract::{FromRequestParts, RawPathParams};
use axum::response::{IntoResponse, Response};
use http::header;
use http::request::Parts;
use postern_core::engine::InternalError;
use postern_core::model::{AdminTokenValue, Network, Permission, SessionContext};
use postern_core::rules::step_up::MAX_PROOF_AGE;
use postern_core::{assurance, metrics};
use postern_identity::audit::{Actor, ActorKind, ActorToken};
use postern_identity::sessions::SessionState;
use postern_web::api::ToProblem;
use postern_web::api::header::bearer_token;
use postern_web::session::Notes;
use strum::VariantArray as _;

use crate::management::Management;
use postern_admin::AdminRefusal;
use postern_admin::admin::{Identity, step_up};
use postern_admin::has_console_passkey;

/// How precisely the last use of an admin token is recorded. The time is written to the store at most once in this
/// period.
const LAST_USE_PRECISION: Duration = Duration::from_hours(24);

/// Authenticates a request, and returns a [`Management`] that has the permissions of the request's admin. Routes have
/// no other way to get a `Management`, so they cannot forget to authenticate.
#[derive(Clone)]
pub struct Authorizer(Management);

impl Authorizer {
    pub fn new(admin: &Management) -> Self {
        Self(admin.clone())
    }

    /// Authorises a browser session. The account's role counts only if the session has used a console passkey.
    ///
    /// # Errors
    ///
    /// Fails with `Forbidden` if the account has no role, and with `KeyNotConfirmed` if it has no console passkey. If
    /// the session has not used the console passkey yet, asks for a step-up.
    pub fn for_session(&self, context: &SessionContext, state: &SessionState) -> Result<Management, ManagementRefusal> {
        let user = state.user();
        let grant = user.role().ok_or(AdminRefusal::Forbidden)?;
        let Some(proof) = assurance::role_proof(user, context.session.handle) else {
            return Err(if has_console_passkey(user) { step_up().into() } else { ManagementRefusal::KeyNotConfirmed });
        };
        Ok(self.acting_as(Identity {
            actor: Actor::account(ActorKind::Session, context.session.user, user),
            permissions: grant.role.permissions().to_vec(),
            network: Some(context.network),
            is_stale: state.now > proof.at + MAX_PROOF_AGE,
            key: Some(proof.factor),
            session: Some(context.clone()),
        }))
    }

    /// Authorises a request that carries an admin token. The request gets the token's scopes, except any that the
    /// owner's current role no longer allows.
    ///
    /// # Errors
    ///
    /// Fails with `InvalidToken`, or with `TooManyInvalidTokens` once the network has sent too many invalid tokens. A
    /// valid token is never rate limited.
    pub async fn for_token(&self, text: &str, network: Network) -> Result<Management> {
        let backend = &self.0.admin.backend;
        let value = text.parse::<AdminTokenValue>().ok();
        if let Some(value) = &value
            && let Some((user, _)) = self.0.admin.repository.load(value.user(), backend.now()).await?
            && let Some(grant) = user.role()
            && let Some(token) = assurance::valid_admin_tokens(&user, backend.now()).find(|token| token.matches(value))
        {
            if !token.last_used_at.is_some_and(|at| backend.time_bounds().latest.is_within(at, LAST_USE_PRECISION)) {
                metrics::best_effort("last use", Box::pin(self.record_use(value)).await);
            }

            let permissions = token.scopes.iter().copied().filter(|scope| grant.role.permissions().contains(scope));
            return Ok(self.acting_as(Identity {
                actor: Actor {
                    token: Some(ActorToken { id: token.id, name: token.name.clone() }),
                    ..Actor::account(ActorKind::AdminToken, value.user(), &user)
                },
                permissions: permissions.collect(),
                network: Some(network),
                is_stale: false,
                key: None,
                session: None,
            }));
        }

        let id = value.map_or_default(|value| value.id().to_string());
        let count = backend.count_auth_failure(network, "admin-token-refusals", &id, backend.now()).await?;
        count.or_refuse(|until| ManagementRefusal::TooManyInvalidTokens { until })?;
        tracing::info!(target: "postern::auth", result = "refused", %network, "admin token");
        Err(ManagementRefusal::InvalidToken.into())
    }

    fn acting_as(&self, identity: Identity) -> Management {
        self.0.for_admin(self.0.admin.acting_as(identity))
    }

    /// Records the time at which an admin token was last used. The owner of a token that is in use is warned before it
    /// expires.
    async fn record_use(&self, value: &AdminTokenValue) -> Result<(), InternalError> {
        let editor = &self.0.admin.editor;
        let mut tx = self.0.admin.backend.begin();
        let Some(mut edit) = editor.edit(&mut tx, value.user()).await? else { return Ok(()) };

        let grant = edit.user.account.as_mut().and_then(|account| account.organisation.role.as_mut());
        let token = grant.and_then(|grant| grant.tokens.iter_mut().find(|token| token.id == value.id()));
        let Some(token) = token else { return Ok(()) };
        token.last_used_at = Some(tx.time_bounds().latest);
        editor.save_without_refusal(&mut tx, edit).await?;

        // A conflict can be ignored, because a later request with this token will record the use.
        tx.commit().await?.ignore_conflict();
        Ok(())
    }

    /// Returns the permissions of the demo's administrator, if the portal is a demo and this session has been let into
    /// its console. The demo's administrator cannot manage roles, because that requires a console passkey.
    pub async fn for_demo(&self, context: &SessionContext) -> Result<Option<Management>, InternalError> {
        let notes = Notes::new(Arc::clone(&self.0.admin.backend));
        if !notes.is_demo_administrator(context).await? {
            return Ok(None);
        }
        let permissions = Permission::VARIANTS.iter().copied().filter(|it| *it != Permission::ManageRoles).collect();
        let network = Some(context.network);
        Ok(Some(self.acting_as(Identity { permissions, network, ..Identity::unrestricted(ActorKind::Demo, None) })))
    }
}

/// Authenticates a request by its bearer token (RFC 6750 §2.1). A refusal includes a `WWW-Authenticate` challenge (§3).
impl FromRequestParts<Authorizer> for Management {
    type Rejection = Response;

    async fn from_request_parts(request: &mut Parts, authorizer: &Authorizer) -> Result<Self, Response> {
        let network = request.extensions.get().copied().unwrap_or(Network::LOCAL);
        let admin = match bearer_token(&request.headers) {
            Some(token) => authorizer.for_token(token, network).await,
            None => Err(ManagementRefusal::InvalidToken.into()),
        };
        let mut admin =
            admin.map_err(|error| ([(header::WWW_AUTHENTICATE, "Bearer")], error.to_problem()).into_response())?;

        // Ignore a malformed path here, because the handler's own extractor reports it.
        let parameters = RawPathParams::from_request_parts(request, authorizer).await;
        admin.note_request(request);
        admin.note_parameters(parameters.iter().flatten());
        Ok(admin)
    }
}
