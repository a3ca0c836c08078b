//! The logout endpoint (OpenID Connect RP-Initiated Logout 1.0).

use std::sync::Arc;

use postern_core::engine::{InternalError, UseCaseError};
use postern_core::model::{Network, SessionContext};

use super::application::Application;
use super::error::ErrorCode::InvalidRequest;
use super::grant::Grant;
use super::page::{query_parameters, redirect_post, return_notice};
use super::path::LOGOUT;
use super::provider::{IdTokenHint, Provider};
use super::request::{Parameters, with_query};
use crate::audit::{Action, Actor, AuditEvent};
use crate::sign_in::SignOutPage;
use crate::ui::prelude::*;

const PARAMETERS: [&str; 4] = ["id_token_hint", "client_id", "post_logout_redirect_uri", "state"];

pub fn routes() -> Routes {
    Routes::new()
        .page_with(SessionPolicy::Start, LOGOUT, load_page)
        .route(LOGOUT, redirect_post(LOGOUT))
        .form::<Confirm>(Page::SignIn, &[])
        .without_expiry()
}

/// A logout request that an application has verifiably sent, or that leads only to one of its own pages.
struct LogoutRequest {
    application: Arc<Application>,
    hint: Option<IdTokenHint>,
    /// The registered `post_logout_redirect_uri`, with `state`.
    location: Option<String>,
}

/// Signs out without asking only if the request has an ID token of this very session, because any site can link here.
async fn load_page() -> UiResult {
    let (request, provider) = context::<Provider>()?;
    let parameters = query_parameters();
    let logout = provider.read_logout(&parameters, request.context.network).await?;
    let state = request.state().await?;
    let is_current = |hint: &IdTokenHint| {
        hint.sub == state.session.user && Grant::session_of(&hint.sid, state.user()) == Some(state.session.handle)
    };
    if !request.context.is_signed_in()
        || logout.as_ref().and_then(|logout| logout.hint.as_ref()).is_some_and(is_current)
    {
        return sign_out(&request, &provider, logout, |_, location| Reply::redirect_to(&location)).await;
    }
    let field = |name| Some((name, parameters.optional(name).ok()??.to_owned()));
    let hidden = PARAMETERS.into_iter().filter(|_| logout.is_some()).filter_map(field).collect();
    let address = state.address()?.map(|address| address.to_string());
    Ok(Reply::page(t!("layout-sign-out"), &[], view! { <SignOutPage address action=Confirm::PATH hidden /> }))
}

#[server(prefix = "/forms", endpoint = "oidc/logout", protocol = HtmlForm)]
async fn confirm(id_token_hint: Input, client_id: Input, post_logout_redirect_uri: Input, state: Input) -> UiResult {
    let (request, provider) = context::<Provider>()?;
    let values = [&id_token_hint, &client_id, &post_logout_redirect_uri, &state].map(Input::text);
    let logout = provider.read_logout(&PARAMETERS.into_iter().zip(values).collect(), request.context.network).await?;
    sign_out(&request, &provider, logout, |name, location| return_notice(name, location).reply(&site())).await
}

/// Ends the browser's session, and what is left of that of the request. `leave` leads to the application of that name.
async fn sign_out(
    request: &RequestContext,
    provider: &Provider,
    logout: Option<LogoutRequest>,
    leave: fn(&str, String) -> Reply,
) -> UiResult {
    let was_signed_in = request.context.is_signed_in();
    if was_signed_in {
        request.start_over().await?;
    }
    if let Some(LogoutRequest { application, hint: Some(hint), .. }) = &logout {
        provider.end_hinted_sign_in(application, hint, &request.context).await?;
    }
    let reply = match logout {
        Some(LogoutRequest { application, location: Some(location), .. }) => {
            leave(&application.settings.name, location)
        }
        _ => Reply::done(Outcome::SignedOut, Page::SignIn),
    };
    Ok(if was_signed_in { reply.signed_out() } else { reply })
}

impl Provider {
    /// Validates a logout request. If any part of it is invalid, all of it is ignored (§4).
    async fn read_logout(
        &self,
        parameters: &Parameters,
        network: Network,
    ) -> Result<Option<LogoutRequest>, InternalError> {
        let [Ok(token), Ok(client_id), Ok(uri), Ok(state)] = PARAMETERS.map(|name| parameters.optional(name)) else {
            return Ok(None);
        };
        let hint = match token {
            Some(token) => self.read_hint(token).await?,
            None => None,
        };
        let audience = hint.as_ref().map(|hint| hint.aud.as_str());
        let Some(application) = self.registry.find(client_id.or(audience).unwrap_or_default()).await? else {
            return Ok(None);
        };
        let error = match uri {
            _ if token.is_some() && audience != Some(&application.client_id) => {
                InvalidRequest.because("id_token_hint is invalid")
            }
            Some(uri) if !application.allows(&application.settings.post_logout_redirect_uris, uri) => InvalidRequest
                .because("post_logout_redirect_uri is not registered for this application")
                .with_value(uri),
            _ => {
                let location = uri.map(|uri| with_query(uri, state.map(|state| ("state", state))));
                return Ok(Some(LogoutRequest { application, hint, location }));
            }
        };
        self.registry.record_refusal(&application, &error, network).await;
        Ok(None)
    }

    /// Ends the sign-in that an ID token names. If that is an earlier session of this browser, its grants have outlived
    /// it, and all of them end. Anybody else who has the token can end only the tokens of its application.
    async fn end_hinted_sign_in(
        &self,
        application: &Application,
        hint: &IdTokenHint,
        context: &SessionContext,
    ) -> Result<(), InternalError> {
        let id = hint.sub;
        let user = self.repository.load_or_default(hint.sub, self.backend.now()).await?;
        let Some(handle) = Grant::session_of(&hint.sid, &user) else { return Ok(()) };
        let Some(origin) = user.session_origin(handle) else { return Ok(()) };
        if !origin.device.is_some_and(|device| context.browser.devices.contains(&device)) {
            let is_named = |grant: &&mut Grant| grant.session == handle && grant.client_id == application.client_id;
            return self
                .grants
                .update(id, |grants| grants.iter_mut().filter(is_named).for_each(Grant::revoke_tokens))
                .await;
        }
        let ended = self.users.update_account(id, |user, effects| {
            user.sessions.retain(|session| session.handle != handle);
            let event = self.audit.event(Action::SignedOut, Actor::ANONYMOUS, Some(context.network)).about(id, user);
            effects.audit.push(AuditEvent { application: Some(application.audit_name()), ..event });
            Ok(())
        });
        match ended.await {
            Err(UseCaseError::InternalError(error)) => Err(error),
            // The account was deleted meanwhile.
            Ok(()) | Err(UseCaseError::Refused(_)) => Ok(()),
        }
    }
}
