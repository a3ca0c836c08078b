//! The authorization endpoint, and `/oidc/continue`, where a request goes on after a sign-in, step-up or enrolment.

use std::time::Duration;

use axum::body::Bytes;
use axum::response::{IntoResponse as _, Redirect};
use axum::routing::{MethodRouter, post};
use http::{HeaderMap, StatusCode, header};
use postern_applications::rules::Shortfall;
use postern_applications::{OpenIdApplication, Scope, Scopes};
use postern_core::model::Secret;
use postern_identity::i18n::{support_contact, time};
use postern_web::api::media_type;
use postern_web::ui::path::{self, MAX_URL_LEN};
use postern_web::ui::prelude::*;
use postern_web::ui::{
    Destination, Follow, Notice, PendingAuthorization, PendingId, ReturnAddress, pending_authorization, request_parts,
};
use url::form_urlencoded;

use super::authorization::Authorization;
use super::error::ErrorCode::{
    AccessDenied, ConsentRequired, InteractionRequired, LoginRequired, TemporarilyUnavailable,
};
use super::error::OAuthError;
use super::grant::{TOKEN_LIFETIME, max_lifetime};
use super::path::AUTHORIZE;
use super::provider::Provider;
use super::request::{AuthorizationRequest, Callback, Parameters, with_query};
use crate::forward_auth::{self, CookieState, ForwardAuthRefusal, RefusalPage, RefusedUser};

/// How long an application is expected to wait for the response to its request. After that, it has probably forgotten
/// the request's `state`.
const REQUEST_LIFETIME: Duration = Duration::from_hours(1);

const NEEDS_CONFIRMATION: &str = "the person must confirm each request of a native application";

pub fn routes() -> Router<Provider> {
    Router::new()
        .route(AUTHORIZE, get(begin).layer(Extension(StartSession::OrTransient)))
        .route(AUTHORIZE, redirect_post(AUTHORIZE))
        .route(Page::AUTHORIZATION.path(), get(load_page).layer(Extension(StartSession::OrTransient)))
        .merge(form::<Proceed>(Page::AUTHORIZATION).session(StartSession::Always))
        .merge(form::<SwitchAccount>(Page::AUTHORIZATION).session(StartSession::Always))
}

async fn load_page(visitor: Visitor, State(provider): State<Provider>) -> UiResult {
    resume(&visitor, &provider, None).await
}

/// Turns a `POST` into a `GET`, because browsers send no session cookie with a `POST` from another site.
pub(super) fn redirect_post(path: &'static str) -> MethodRouter<Provider> {
    post(async move |headers: HeaderMap, body: Bytes| {
        if !media_type::is(&headers, media_type::FORM) {
            return StatusCode::UNSUPPORTED_MEDIA_TYPE.into_response();
        }
        let query =
            form_urlencoded::Serializer::new(String::new()).extend_pairs(form_urlencoded::parse(&body)).finish();
        let location = format!("{path}?{query}");
        if location.len() > MAX_URL_LEN {
            return StatusCode::PAYLOAD_TOO_LARGE.into_response();
        }
        Redirect::to(&location).into_response()
    })
}

/// Returns the parameters in the URL of the current request.
pub(super) fn query_parameters() -> Parameters {
    Parameters::parse(request_parts().uri.query().unwrap_or_default().as_bytes())
}

async fn begin(visitor: Visitor, State(provider): State<Provider>) -> UiResult {
    handle(&visitor, &provider, &query_parameters(), None, None).await
}

/// Continues an authorization request after the person has confirmed it. `account` and `scopes` are the values that the
/// page showed. They are checked again, because another account may have signed in since, or an administrator may have
/// allowed more scopes.
#[server(prefix = "/forms", endpoint = "oidc/continue", protocol = HtmlForm<Provider>)]
async fn proceed(account: Text, scopes: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let provider = Proceed::state();
    let context = &visitor.context;
    let is_same_account = context.is_signed_in() && account.text().parse() == Ok(context.session.user);
    resume(&visitor, &provider, is_same_account.then(|| Scope::parse_list(scopes.text()))).await
}

/// Lets the person choose another account. This ends only the portal's session, so other applications stay signed in to
/// the previous account.
#[server(prefix = "/forms", endpoint = "oidc/switch-account", protocol = HtmlForm<Provider>)]
async fn switch_account() -> UiResult {
    let visitor: Visitor = extract().await?;
    visitor.switch_account().await?;

    // Drop `login_hint`, or the sign-in page would be prefilled with the address that the person has just declined.
    if let Some(pending) = pending_authorization() {
        ReturnAddress::new(&site(), Destination::Authorization(pending.without_login_hint()))?.set_current();
    }
    Ok(Reply::redirect(Page::AUTHORIZATION).forget_address())
}

/// Continues the authorization request that is stored in the return address. That address is encrypted, so the browser
/// cannot have changed the parameters.
///
/// The person's confirmation is never stored in the return address, because the program that sent the request could
/// then obtain a confirmed address for itself.
async fn resume(visitor: &Visitor, provider: &Provider, confirmed_scopes: Option<Scopes>) -> UiResult {
    let Some(pending) = pending_authorization() else { return Ok(forward_auth::expired_link(&site())) };
    handle(visitor, provider, &Parameters::parse(pending.query.as_bytes()), Some(pending), confirmed_scopes).await
}

async fn handle(
    visitor: &Visitor,
    provider: &Provider,
    parameters: &Parameters,
    resumed: Option<PendingAuthorization>,
    confirmed_scopes: Option<Scopes>,
) -> UiResult {
    let (application, callback) = match provider.find_callback(parameters, visitor.context.network).await {
        Ok(found) => found,
        Err(error) => return Ok(error_page(&visitor.site, &error.into_refusal()?)),
    };

    let now = visitor.site.now();
    let requested_at = resumed.as_ref().map_or(now, |pending| pending.requested_at);
    let is_account_selected = resumed.as_ref().is_some_and(|pending| pending.is_account_selected);
    let pending_id = resumed.map(|pending| pending.id);
    if let Some(id) = pending_id
        && visitor.context.is_signed_in()
        && provider.is_completed(&visitor.context, &application, id).await?
    {
        return Ok(completed_page(&visitor.site, &application));
    }

    // If the request is too old, go to the application's start page, which sends a new request. A native application
    // has no start page, so it gets its response anyway.
    if let Some(url) = application.start_url().filter(|_| now >= requested_at + REQUEST_LIFETIME) {
        return Ok(return_notice(&application.name, visitor.site.relocate(url)).reply(&visitor.site));
    }

    let flow = Flow { visitor, provider, application: &application, callback, requested_at, pending_id };
    let authorization = provider.read_request(parameters, &application, &flow.callback).await;
    match provider.record_if_refused(&application, visitor.context.network, authorization).await {
        Ok(mut authorization) => {
            authorization.pending_id = pending_id;
            authorization.selects_account &= !is_account_selected;
            // For a native program, the confirmation counts only if the page listed all the requested scopes. The page
            // for other applications lists no scopes.
            if confirmed_scopes
                .is_some_and(|shown| !authorization.is_native() || authorization.scopes.is_subset(&shown))
            {
                authorization.confirm();
            }
            flow.decide(parameters, &authorization).await
        }
        Err(error) => Ok(flow.respond(Err(error.into_refusal()?))),
    }
}

/// An authorization request that is being handled. Its redirect URI has been checked, so responses can be sent there.
struct Flow<'a> {
    visitor: &'a Visitor,
    provider: &'a Provider,
    application: &'a OpenIdApplication,
    callback: Callback,
    requested_at: Timestamp,
    /// Set if the request is being resumed after one of the portal's pages, such as the sign-in.
    pending_id: Option<PendingId>,
}

impl Flow<'_> {
    async fn decide(&self, parameters: &Parameters, authorization: &AuthorizationRequest) -> UiResult {
        let context = &self.visitor.context;
        if context.is_signed_in() && authorization.selects_account {
            return self.ask(parameters, authorization).await;
        }
        if context.is_signed_in() && authorization.subject.is_some_and(|subject| subject != context.session.user) {
            return Ok(self.respond(Err(
                LoginRequired.because("the account that is signed in differs from the account in id_token_hint")
            )));
        }

        let authorized = if context.is_signed_in() {
            let state = self.visitor.state().await?;
            if !authorization.is_silent && self.claim_level_prompt(&state).await {
                self.set_return_address(parameters, true)?;
                return Ok(Reply::redirect(Page::UPCOMING_LEVEL));
            }
            self.provider.authorize(context, &state, self.application, authorization, self.requested_at).await
        } else {
            Err(ForwardAuthRefusal::SignIn(CookieState::Invalid).into())
        };

        let refusal = match authorized {
            Ok(Authorization::Code(code)) => return Ok(self.respond(Ok(code))),
            Ok(Authorization::NeedsConfirmation) => return self.ask(parameters, authorization).await,
            Ok(Authorization::RateLimited { until }) => return Ok(self.rate_limited(authorization, until)),
            Err(error) => error.into_refusal()?,
        };

        let error = match refusal {
            ForwardAuthRefusal::Session(Shortfall::Fresh(_)) if authorization.is_native() => {
                ConsentRequired.because(NEEDS_CONFIRMATION)
            }
            ForwardAuthRefusal::SignIn(_) => LoginRequired.because("nobody is signed in"),
            ForwardAuthRefusal::Session(Shortfall::Fresh(_)) => {
                LoginRequired.because("the last authentication is too old")
            }
            _ if refusal.is_resolvable() => InteractionRequired.because("the session needs another factor"),
            _ => AccessDenied.because("the account may not use this application"),
        };
        if authorization.is_silent { Ok(self.respond(Err(error))) } else { self.interact(parameters, refusal).await }
    }

    async fn claim_level_prompt(&self, state: &SessionState) -> bool {
        let catalog = self.provider.registry.last_known();
        self.application.upcoming_level.is_some()
            && forward_auth::claim_level_prompt(&self.provider.identity.backend, &catalog, state, |it| {
                it.id == self.application.id
            })
            .await
    }

    /// Stores this authorization request in the return address, so that the browser comes back to it after a sign-in or
    /// a step-up.
    fn set_return_address(&self, parameters: &Parameters, is_account_selected: bool) -> UiResult<ReturnAddress> {
        let pending = PendingAuthorization {
            id: self.pending_id.unwrap_or_else(|| self.provider.identity.backend.entropy.id()),
            application: self.application.name.clone(),
            query: parameters.authorization_query(),
            requested_at: self.requested_at,
            is_account_selected,
        };
        let address = ReturnAddress::new(&self.visitor.site, Destination::Authorization(pending))?;
        address.clone().set_current();
        Ok(address)
    }

    /// Asks the person to confirm the application and the account.
    async fn ask(&self, parameters: &Parameters, authorization: &AuthorizationRequest) -> UiResult {
        if authorization.is_silent {
            return Ok(self.respond(Err(ConsentRequired.because(NEEDS_CONFIRMATION))));
        }
        self.set_return_address(parameters, !authorization.selects_account)?;
        let state = self.visitor.state().await?;
        let name = self.application.name.clone();
        let title = t!("oidc-confirm", name = &name);
        let account = state.session.user.to_string();
        let address = state.account_address()?.to_string();
        let program = authorization.is_native().then(|| ProgramAccess::new(self.application, &authorization.scopes));
        // Do not offer to switch accounts if `id_token_hint` names this account, because no other account could
        // complete the request.
        let can_switch = authorization.subject != Some(state.session.user);
        Ok(Reply::page(title, &[], view! { <ConfirmationPage name account address program can_switch /> }))
    }

    fn rate_limited(&self, authorization: &AuthorizationRequest, until: Timestamp) -> Reply {
        if authorization.is_silent {
            return self.respond(Err(TemporarilyUnavailable.because("the account has sent too many requests")));
        }
        let site = &self.visitor.site;
        let wait_secs = site.now().secs_until(until);
        let text = t!("oidc-too-many", duration = time::duration(wait_secs));
        let target = path::target(&request_parts().uri).to_owned();
        let notice = Notice::new(t!("gate-too-many"), text, t!("gate-try-again"), target);
        notice.reply(site).status(StatusCode::TOO_MANY_REQUESTS).header(header::RETRY_AFTER, wait_secs)
    }

    /// Leads to the sign-in, a step-up or an enrolment, or says that the account has no access.
    async fn interact(&self, parameters: &Parameters, refusal: ForwardAuthRefusal) -> UiResult {
        let site = &self.visitor.site;
        // Mark the account as selected: either the person has already chosen it, or they are about to by signing in.
        let address = self.set_return_address(parameters, true)?;
        if let ForwardAuthRefusal::SignIn(_) = refusal {
            return Ok(Reply::redirect(Page::SIGN_IN));
        }
        let state = self.visitor.state().await?;
        let refused = RefusedUser::new(&state, Some(&self.application.requirement));
        let page = RefusalPage { site, host: &self.application.name, user: refused.as_ref(), address: &address };
        page.resolve(self.visitor, &state, refusal).await
    }

    /// Sends the browser back with a code or an error (RFC 6749 §4.1.2, RFC 9207 §2).
    fn respond(&self, result: Result<Secret<String>, OAuthError>) -> Reply {
        let Callback { redirect_uri, state, is_form_post } = &self.callback;
        let mut fields = match &result {
            Ok(code) => vec![("code", code.expose().as_str())],
            Err(error) => vec![("error", error.code.name()), ("error_description", &error.description)],
        };
        fields.extend(state.as_deref().map(|state| ("state", state)));
        fields.push(("iss", self.provider.issuer()));

        let site = &self.visitor.site;
        let name = &self.application.name;
        let redirect_uri = site.relocate(redirect_uri.clone());

        if *is_form_post {
            let fields = fields.into_iter().map(|(name, value)| (name, value.to_owned())).collect();
            return Notice { follow: Follow::ByPost(fields), ..return_notice(name, redirect_uri) }.reply(site);
        }

        let location = with_query(&redirect_uri, fields);
        if self.pending_id.is_some() {
            return_notice(name, location).reply(site)
        } else {
            Reply::redirect_to(&location)
        }
    }
}

/// What a native program gets if the person confirms its request.
pub struct ProgramAccess {
    pub scopes: Scopes,
    /// How long the program's refresh token stays valid after its last use, if the program gets one.
    pub refresh_lifetime: Duration,
    /// How long the program can keep refreshing its tokens in total.
    pub max_lifetime: Duration,
}

impl ProgramAccess {
    fn new(application: &OpenIdApplication, granted: &Scopes) -> Self {
        let mut scopes = granted.clone();
        // List the `groups` scope even if it was not requested, because an application with an explicit list of groups
        // always receives them.
        scopes.extend((!application.sent_groups.is_all()).then_some(Scope::Groups));
        Self {
            scopes,
            refresh_lifetime: application.connection.refresh_lifetime,
            max_lifetime: max_lifetime(application.requirement.level),
        }
    }

    fn describe_duration(&self) -> String {
        if !self.scopes.contains(&Scope::OfflineAccess) {
            return t!("oidc-access", "short", lifetime = time::period(TOKEN_LIFETIME));
        }

        let lifetime = t!("oidc-access", "offline", lifetime = time::period(self.max_lifetime));
        if self.refresh_lifetime >= self.max_lifetime {
            return lifetime;
        }
        format!("{lifetime} {}", t!("oidc-access", "unused", period = time::period(self.refresh_lifetime)))
    }

    fn view(&self, name: &str) -> AnyView {
        let details = self.scopes.iter().filter_map(|scope| match scope {
            Scope::OpenId => Some(t!("oidc-access", "id")),
            Scope::Profile => Some(t!("oidc-access", "profile")),
            Scope::Email => Some(t!("oidc-access", "email")),
            Scope::Groups => Some(t!("oidc-access", "groups")),
            Scope::OfflineAccess => None,
        });
        let details = details.map(|text| view! { <li>{text}</li> }).collect_view();

        view! {
            <p>{t!("oidc-confirm", "program", name = name)}</p>
            <p>{t!("oidc-access")}</p>
            <ul class="points">{details}</ul>
            <p>{self.describe_duration()}</p>
        }
        .into_any()
    }
}

/// Asks whether to sign in to the application `name` with the account that has this id and address.
#[component]
pub fn ConfirmationPage(
    name: String,
    account: String,
    address: String,
    program: Option<ProgramAccess>,
    can_switch: bool,
) -> impl IntoView {
    let scopes = program.as_ref().map(|program| program.scopes.iter().map(|scope| scope.name()).collect::<Vec<_>>());
    let mut hidden = vec![(field!(Proceed.account), account)];
    hidden.extend(scopes.map(|names| (field!(Proceed.scopes), names.join(" "))));
    let label = t!("oidc-confirm", "continue", address = &address);
    let access = program.map(|program| program.view(&name));
    let title = t!("oidc-confirm", name = &name);
    let lede = t!("gate-signed-in-as", address = &address);
    let switch = can_switch.then(|| {
        view! { <ButtonForm repeatable=true action=SwitchAccount::PATH label=t!("gate-switch-account") kind=Kind::Outlined /> }
    });

    view! {
        <CardPage>
            <ApplicationIcon name />
            <Heading title lede />
            <Card>
                {access}
                <div class="actions">
                    <ButtonForm repeatable=true action=Proceed::PATH label hidden />
                    {switch}
                </div>
            </Card>
        </CardPage>
    }
}

/// Returns a page that automatically continues to an application. It is used instead of a redirect, which the CSP
/// directive `form-action` would block after one of the portal's forms.
pub(super) fn return_notice(name: &str, href: String) -> Notice {
    let heading = t!("oidc-returning", name = name);
    let text = t!("oidc-returning", "text");
    Notice { follow: Follow::Automatically, ..Notice::new(heading, text, t!("gate-open", host = name), href) }
}

/// Renders the page that the browser's Back button leads to after a completed sign-in. No second response is sent,
/// because the application would refuse the same `state` twice. The page does not continue automatically, so that the
/// person can keep going back.
fn completed_page(site: &Site, application: &OpenIdApplication) -> Reply {
    let name = &application.name;
    let (link, href) = match application.start_url() {
        Some(url) => (t!("gate-open", host = name), site.relocate(url)),
        None => (t!("gate-account"), format!("{}{}", site.origin(), Page::ACCOUNT)),
    };
    Notice::new(t!("oidc-completed"), t!("oidc-completed", "text", name = name), link, href).reply(site)
}

/// Renders the page for a request that names no registered redirect URI.
fn error_page(site: &Site, OAuthError { code, description, .. }: &OAuthError) -> Reply {
    let contact = support_contact(site.support.as_deref());
    let error = format!("{}: {description}", code.name());
    let text = t!("oidc-bad-request", "text", contact = contact, error = error);
    let notice =
        Notice::new(t!("oidc-bad-request"), text, t!("gate-home"), format!("{}{}", site.origin(), Page::OVERVIEW));
    notice.reply(site).status(StatusCode::BAD_REQUEST)
}
