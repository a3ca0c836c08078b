//! The logout endpoint (OpenID Connect RP-Initiated Logout 1.0).

use std::sync::Arc;

use postern_applications::OpenIdApplication;
use postern_core::engine::InternalError;
use postern_core::model::Network;
use postern_web::ui::prelude::*;
use postern_web::ui::{SignOutPage, after_sign_out, request_parts};

use super::error::ErrorCode::InvalidRequest;
use super::grant::Grant;
use super::page::{query_parameters, redirect_post, return_notice};
use super::path::LOGOUT;
use super::provider::{IdTokenHint, Provider};
use super::request::{Parameters, with_query};

const PARAMETERS: [&str; 4] = ["id_token_hint", "client_id", "post_logout_redirect_uri", "state"];

pub fn routes() -> Router<Provider> {
    Router::new()
        .route(LOGOUT, get(load_page).layer(Extension(StartSession::OrTransient)))
        .route(LOGOUT, redirect_post(LOGOUT))
        .merge(form::<Confirm>(Page::SIGN_OUT).session(StartSession::OrTransient))
}

/// A validated logout request. `hint` is set if the request carries an ID token that was issued to the application.
/// Without that token, the request is trusted only to choose which of the application's registered pages to return to.
struct LogoutRequest {
    application: Arc<OpenIdApplication>,
    hint: Option<IdTokenHint>,
    /// The registered `post_logout_redirect_uri`, with `state`.
    location: Option<String>,
}

/// Handles a logout request. A signed-in browser is signed out without confirmation only if the request has an ID token
/// that was issued to this browser, because any website can link here.
async fn load_page(visitor: Visitor, State(provider): State<Provider>) -> UiResult {
    let parameters = query_parameters();
    let logout = provider.read_logout(&parameters, visitor.context.network).await?;
    // If the ID token belongs to a native program, sign out only that program. It is a separate device, and merely uses
    // the browser to send this request.
    if let Some(LogoutRequest { application, hint: Some(hint), location }) = &logout
        && provider.hinted_grants(hint).await?.iter().any(|grant| grant.is_program)
    {
        provider.end_hinted_sign_in(application, hint, visitor.context.network).await?;
        return Ok(location.as_deref().map_or_else(|| Reply::redirect(Page::SIGN_OUT), Reply::redirect_to));
    }

    let state = visitor.state().await?;
    let is_signed_in = visitor.context.is_signed_in();
    let has_timed_out = !is_signed_in && visitor.has_earlier_sign_ins().await?;
    let is_own = match logout.as_ref().and_then(|logout| logout.hint.as_ref()) {
        Some(hint) => provider.is_from_browser(hint, &visitor, &state).await?,
        None => false,
    };
    if is_own || !(is_signed_in || has_timed_out) {
        // In a tab, leave through a page rather than a redirect. Safari clears its storage, which locks the vault, only
        // when it displays a page of the portal. Other requests get the redirect, because a frame cannot display the
        // page and a script expects a redirect.
        let is_tab = request_parts().headers.get("sec-fetch-dest").is_some_and(|destination| destination == "document");
        let leave = if is_own && is_tab { leave_by_page } else { leave_by_redirect };
        return sign_out(&visitor, &provider, logout, leave).await;
    }

    let field = |name| Some((FormField::from(name), parameters.optional(name).ok()??.to_owned()));
    let hidden = PARAMETERS.into_iter().filter(|_| logout.is_some()).filter_map(field).collect();
    let address = state.address()?.map(|address| address.to_string());
    Ok(Reply::page(
        t!("layout-sign-out"),
        &[],
        view! { <SignOutPage address has_timed_out action=Confirm::PATH hidden /> },
    ))
}

#[server(prefix = "/forms", endpoint = "oidc/logout", protocol = HtmlForm<Provider>)]
async fn confirm(
    id_token_hint: SecretText,
    client_id: Text,
    post_logout_redirect_uri: Text,
    state: SecretText,
) -> UiResult {
    let visitor: Visitor = extract().await?;
    let provider = Confirm::state();
    let values = [id_token_hint.text(), client_id.text(), post_logout_redirect_uri.text(), state.text()];
    let logout = provider.read_logout(&PARAMETERS.into_iter().zip(values).collect(), visitor.context.network).await?;
    sign_out(&visitor, &provider, logout, leave_by_page).await
}

fn leave_by_page(application: &str, location: String) -> Reply {
    return_notice(application, location).reply(&site())
}

fn leave_by_redirect(_application: &str, location: String) -> Reply {
    Reply::redirect_to(&location)
}

/// Signs the browser out, and ends whatever remains of the sign-in that the request's ID token names. `leave` builds
/// the response that returns to the application, from the application's name and the URL.
async fn sign_out(
    visitor: &Visitor,
    provider: &Provider,
    logout: Option<LogoutRequest>,
    leave: fn(&str, String) -> Reply,
) -> UiResult {
    let was_signed_in = visitor.context.is_signed_in();
    let application = logout.as_ref().map(|logout| logout.application.audited());

    visitor.control.end_earlier_sign_ins(&visitor.context, application.as_ref()).await?;
    if was_signed_in {
        visitor.sign_out().await?;
    }
    if let Some(LogoutRequest { application, hint: Some(hint), .. }) = &logout {
        provider.end_hinted_sign_in(application, hint, visitor.context.network).await?;
    }

    Ok(match logout {
        Some(LogoutRequest { application, location: Some(location), .. }) => leave(&application.name, location),
        _ => after_sign_out(visitor),
    })
}

impl Provider {
    /// Validates a logout request. If any parameter is invalid, returns `None`, so that the whole request is ignored
    /// (§4).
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
        let Some(application) = self.registry.find_client(client_id.or(audience).unwrap_or_default()).await? else {
            return Ok(None);
        };

        let error = match uri {
            _ if token.is_some() && audience != Some(&application.id) => {
                InvalidRequest.because("id_token_hint is invalid")
            }
            Some(uri) if !application.connection.allows(&application.connection.post_logout_redirect_uris, uri) => {
                InvalidRequest
                    .because("post_logout_redirect_uri is not registered for this application")
                    .with_value(uri)
            }
            _ => {
                let location = uri.map(|uri| with_query(uri, state.map(|state| ("state", state))));
                let location = location.map(|location| self.identity.backend.relocate(location));
                return Ok(Some(LogoutRequest { application, hint, location }));
            }
        };

        error.record(&self.monitor, &application.id, network).await;
        Ok(None)
    }

    /// Returns the grants of the sign-in that an ID token names, leaving out those that the account has revoked.
    async fn hinted_grants(&self, hint: &IdTokenHint) -> Result<Vec<Grant>, InternalError> {
        let mut grants = self.grants.list(hint.sub, Some(&hint.aud)).await?;
        let user = self.identity.repository.load_or_default(hint.sub, self.identity.now()).await?;
        grants.retain(|grant| grant.sid() == hint.sid && grant.is_upheld(&user));
        Ok(grants)
    }

    /// Returns whether an ID token names the current session, or a grant that was authorised in this browser.
    async fn is_from_browser(
        &self,
        hint: &IdTokenHint,
        visitor: &Visitor,
        state: &SessionState,
    ) -> Result<bool, InternalError> {
        if hint.sub == state.session.user && Grant::session_of(&hint.sid, state.user()) == Some(state.session.handle) {
            return Ok(true);
        }
        let accounts = &visitor.context.browser.accounts;
        Ok(self.hinted_grants(hint).await?.iter().any(|grant| accounts.contains(&(hint.sub, grant.browser))))
    }

    /// Ends the sign-in that an ID token belongs to, in the cases that signing this browser out does not cover. Those
    /// are a sign-in by a native program, and a sign-in to the application from another browser.
    async fn end_hinted_sign_in(
        &self,
        application: &OpenIdApplication,
        hint: &IdTokenHint,
        network: Network,
    ) -> Result<(), InternalError> {
        let grants = self.hinted_grants(hint).await?;
        match grants.iter().find(|grant| grant.is_program) {
            Some(program) => {
                let application = application.audited();
                self.identity
                    .sessions
                    .sign_out_without_session(hint.sub, program.device(), network, Some(&application))
                    .await
            }
            None => self.grants.end(hint.sub, &grants).await,
        }
    }
}
