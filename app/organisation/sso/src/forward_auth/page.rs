//! `/gate`: sends a browser back to the application that it came from, with a gate cookie. If the access rule requires
//! a sign-in or a step-up, that comes first.

use std::sync::Arc;
use std::time::Duration;

use http::{HeaderMap, StatusCode};
use postern_applications::Application;
use postern_applications::rules::{Method, Shortfall, Unmatched};
use postern_core::assurance;
use postern_core::factor::email_code;
use postern_core::model::Target;
use postern_core::model::{FactorLevel, SessionContext};
use postern_identity::i18n::support_contact;
use postern_web::session::{Notes, cookies};
use postern_web::ui::prelude::*;
use postern_web::ui::{
    ApplicationRequest, Destination, Follow, Notice, PendingStepUp, RefusedForm, ReturnAddress, SignedInAs,
    request_parts, return_application,
};

use super::error::{CookieState, ForwardAuthRefusal, UseCaseError};
use super::level_prompt::claim_level_prompt;
use super::service::{ForwardAuth, RefusedUser};
use super::tokens::{GateCookie, Grant, SHARED_COOKIE};

const PAGE: Page = Page::FORWARD_AUTH;

/// How many times a browser can be sent back to the same URL before this counts as a redirect loop. The limit is higher
/// than one because tabs that open together all arrive here before the first of them has the gate cookie.
const MAX_RETURNS: u8 = 5;

/// If more than this time passes between two redirects back to an application, they do not count as a redirect loop.
const REDIRECT_LOOP_WINDOW: Duration = Duration::from_secs(30);

pub fn routes() -> Router<ForwardAuth> {
    // If the session has expired, silently start a new one. No message is needed, because the sign-in page explains why
    // the person has to sign in.
    PAGE.router(load_page).route_layer(Extension(StartSession::OrTransient))
}

async fn load_page(visitor: Visitor, State(forward_auth): State<ForwardAuth>) -> UiResult {
    let site = site();
    // A request from the proxy carries a ticket. A request from another page of the portal carries a return address
    // instead.
    let ticket = query("ticket").and_then(|text| forward_auth.tokens.read_ticket(&text));
    // If the browser had a valid gate cookie, it has come here for a step-up, so this cannot be a redirect loop.
    let failed_cookie = ticket.as_ref().map(|ticket| ticket.cookie_state).filter(|state| *state != CookieState::Valid);
    if let Some(ticket) = ticket {
        ReturnAddress::new(&site, Destination::Application(ticket.request))?.set_current();
    }

    let Some((address, Interrupted { return_to, target, method, nonce })) = ReturnAddress::current()
        .and_then(|address| Interrupted::parse(&address).map(|interrupted| (address, interrupted)))
    else {
        return Ok(expired_link(&site));
    };
    if !visitor.context.is_signed_in() {
        return Ok(Reply::redirect(Page::SIGN_IN));
    }

    let host = target.host();
    let name = return_application().map_or_else(|| host.to_owned(), |application| application.name);
    let state = visitor.state().await?;
    let cookie = match forward_auth.issue_cookie(&target, &method, &state, visitor.context.network).await {
        Ok(cookie) => cookie,
        Err(UseCaseError::InternalError(error)) => return Err(error.into()),
        Err(UseCaseError::Refused(ForwardAuthRefusal::SignIn(_))) => return Ok(Reply::redirect(Page::SIGN_IN)),
        Err(UseCaseError::Refused(ForwardAuthRefusal::Unmatched(unmatched))) => {
            return Ok(no_rule(&site, unmatched, host));
        }
        Err(UseCaseError::Refused(refusal)) => {
            let user = forward_auth.refused_user(&target, &method, &state);
            let page = RefusalPage { site: &site, host: &name, user: user.as_ref(), address: &address };
            return page.resolve(&visitor, &state, refusal).await;
        }
    };

    if let Some(failed_cookie) = failed_cookie
        && count_return(&forward_auth, &visitor.context, &return_to).await? > MAX_RETURNS
    {
        let is_shared = cookie.is_some_and(|cookie| cookie.domain.is_some());
        return Ok(redirect_loop(&return_to, failed_cookie, is_shared).reply(&site));
    }

    // The portal's pages cannot be shown in a frame, so a request from a frame gets a redirect instead of a page
    // wherever possible.
    let is_framed = is_same_site_frame(&request_parts().headers);

    // Consider the upcoming levels of all applications behind a proxy, not just this one. A shared cookie opens the
    // others without another visit here, so this may be the only chance to prompt for them.
    let is_behind_proxy = |application: &Application| application.proxy().is_some();
    if !is_framed
        && claim_level_prompt(
            &forward_auth.identity.backend,
            &forward_auth.registry.last_known(),
            &state,
            is_behind_proxy,
        )
        .await
    {
        return Ok(Reply::redirect(Page::UPCOMING_LEVEL));
    }

    // Return to the application with a page rather than a redirect, because the CSP directive `form-action` blocks
    // cross-origin redirects after a form submission.
    let text = t!("gate-opens", host = &name);
    let notice = Notice::new(t!("gate-opening"), text, t!("gate-open", host = &name), return_to.to_string());
    match cookie {
        Some(cookie) if !forward_auth.can_set_cookie(cookie.domain.as_deref()) => {
            let images = forward_auth.prefetch_urls(state.session.handle, &return_to, cookie.domain.clone())?;
            // Do not redirect a frame if the application has several hosts. Only this host would get a cookie, and the
            // others never would. The browser refuses to show the page in a frame, so issue no one-time code for it.
            if is_framed && images.len() > 1 {
                return Ok(notice.reply(&site));
            }
            let follow = Follow::AfterPrefetch { images, target: return_to.to_string() };

            let nonce = nonce.unwrap_or_default();
            let grant = Grant { nonce, cookie, return_to: return_to.to_string(), is_prefetch: false };
            Ok(match forward_auth.tokens.issue_code(state.session.user, &return_to, &grant).await? {
                Some(href) if is_framed => Reply::redirect_to(&href),
                Some(href) => Notice { href, follow, ..notice }.reply(&site),
                None => too_many_codes(&site, &return_to),
            })
        }
        cookie if is_framed => Ok(Reply::redirect_to(&notice.href).cookie(cookie.and_then(GateCookie::header))),
        cookie => {
            let cookie = cookie.and_then(GateCookie::header);
            Ok(Notice { follow: Follow::Automatically, ..notice }.reply(&site).cookie(cookie))
        }
    }
}

/// Returns whether a page on the portal's site is loading this request into a frame.
fn is_same_site_frame(headers: &HeaderMap) -> bool {
    headers.get("sec-fetch-dest").is_some_and(|destination| destination == "iframe" || destination == "frame")
        && headers.get("sec-fetch-site").is_some_and(|site| site == "same-site")
}

/// Renders the page for a return address that is missing or cannot be decrypted.
pub fn expired_link(site: &Site) -> Reply {
    let home = format!("{}{}", site.origin(), Page::OVERVIEW);
    Notice::new(t!("gate-expired"), t!("gate-expired-text"), t!("gate-home"), home).reply(site).status(StatusCode::GONE)
}

fn too_many_codes(site: &Site, url: &Target) -> Reply {
    let notice = Notice::new(t!("gate-too-many"), t!("gate-too-many", "text"), t!("gate-try-again"), url.to_string());
    notice.reply(site).status(StatusCode::TOO_MANY_REQUESTS)
}

/// The request to an application that forward auth interrupted, parsed from an [`ApplicationRequest`].
struct Interrupted {
    return_to: Target,
    /// The request whose access rule the session must meet.
    target: Target,
    method: Method,
    nonce: Option<String>,
}

impl Interrupted {
    fn parse(address: &ReturnAddress) -> Option<Self> {
        let Destination::Application(ApplicationRequest { url, form_action, nonce, .. }) = &address.destination else {
            return None;
        };
        let (target, method) = form_action.as_ref().map_or((url, Method::get()), |action| (action, Method::post()));
        Some(Self { return_to: url.parse().ok()?, target: target.parse().ok()?, method, nonce: nonce.clone() })
    }
}

/// Counts that this session is being sent back to `url`, to detect redirect loops, and returns the count so far. The
/// count restarts after it has exceeded [`MAX_RETURNS`]. URLs are hashed into 256 counters, so that a session cannot
/// create an unlimited number of records.
async fn count_return(forward_auth: &ForwardAuth, context: &SessionContext, url: &Target) -> UiResult<u8> {
    let [bucket, ..] = forward_auth.identity.backend.lookup.hash("gate return", &[url.to_string().as_bytes()]);
    let notes = Notes::new(Arc::clone(&forward_auth.identity.backend));
    let key = format!("{PAGE}/returns/{bucket}");
    let count = notes.get::<u8>(context, &key).await?.filter(|count| *count <= MAX_RETURNS).unwrap_or(0) + 1;
    notes.put_with_ttl(context, &key, &count, REDIRECT_LOOP_WINDOW).await?;
    Ok(count)
}

/// Redirects to step-up authentication, or to the page that adds the missing factor.
async fn step_up(
    visitor: &Visitor,
    state: &SessionState,
    refusal: ForwardAuthRefusal,
    page: &RefusalPage<'_>,
) -> UiResult {
    let host = page.host;
    let required_level = required_level(refusal);
    let with = match refusal {
        ForwardAuthRefusal::Session(Shortfall::Mailbox) => vec![email_code::KIND],
        _ => assurance::kinds_with_level(state.user(), required_level),
    };

    if !with.is_empty() {
        let echoed = vec![("host".into(), host.to_owned())];
        let form = RefusedForm { echoed, ..RefusedForm::for_page(page.address.page(), "") };
        return Ok(PendingStepUp::begin(visitor, form, with).await?);
    }

    if required_level != FactorLevel::Passkey {
        return Ok(Reply::redirect(Page::ADD_FACTOR));
    }
    if !state.user().has_waiting_passkey() {
        return Ok(Reply::redirect(Page::ADD_PASSKEY));
    }

    let link = (t!("gate-show-key"), Page::SECURITY);
    let text = t!("gate-key-not-approved", "text", contact = support_contact(page.site.support.as_deref()));
    let notice = page.notice(t!("gate-key-not-approved", host = host), text, link);
    Ok(notice.reply(page.site).status(StatusCode::FORBIDDEN))
}

const fn required_level(refusal: ForwardAuthRefusal) -> FactorLevel {
    match refusal {
        ForwardAuthRefusal::Session(Shortfall::Level(3)) => FactorLevel::Passkey,
        ForwardAuthRefusal::Session(Shortfall::Fresh(level)) => level,
        _ => FactorLevel::Code,
    }
}

/// Renders the pages for a request that does not meet its access rule. Proxies also serve them on the application's
/// host.
pub struct RefusalPage<'a> {
    pub site: &'a Site,
    /// The host or the name of the application.
    pub host: &'a str,
    pub user: Option<&'a RefusedUser>,
    pub address: &'a ReturnAddress,
}

impl RefusalPage<'_> {
    /// Sends a signed-in user to the step-up or enrolment that their session needs. If neither can help, shows that the
    /// account has no access.
    pub async fn resolve(&self, visitor: &Visitor, state: &SessionState, refusal: ForwardAuthRefusal) -> UiResult {
        if refusal.is_resolvable() { step_up(visitor, state, refusal, self).await } else { Ok(self.not_allowed()) }
    }

    /// Renders the 403 page for an account that the rule excludes.
    pub fn not_allowed(&self) -> Reply {
        let host = self.host;
        let contact = support_contact(self.site.support.as_deref());
        let text = match self.user.map_or_default(|user| user.missing_groups.as_slice()) {
            [] => t!("gate-ask-for-access", host = host, contact = contact),
            [group] => t!("gate-ask-for-access", "group", group = group.as_str(), contact = contact),
            groups => t!("gate-ask-for-access", "groups", groups = groups.join(", "), contact = contact),
        };
        let notice = self.notice(t!("gate-not-allowed", host = host), text, (t!("gate-account"), Page::ACCOUNT));
        notice.reply(self.site).status(StatusCode::FORBIDDEN)
    }

    /// Renders the 401 page for a submitted form that needs a sign-in or step-up first. The browser still has the
    /// form's data, and sends it again on reload. The page suggests reloading only if the form came from the same
    /// origin, because that advice would otherwise help a CSRF attack.
    pub fn form_not_sent(&self, refusal: ForwardAuthRefusal, is_same_origin: bool) -> Reply {
        let host = self.host;
        let (reason, link) = match (refusal, required_level(refusal)) {
            (ForwardAuthRefusal::SignIn(_), _) => (t!("gate-form-needs", "sign-in", host = host), t!("layout-sign-in")),
            (_, FactorLevel::Passkey) => (t!("gate-form-needs", "key", host = host), t!("gate-verify")),
            _ => (t!("gate-form-needs", host = host), t!("gate-verify")),
        };
        let (advice, follow) = if is_same_origin {
            (t!("gate-form-resend"), Follow::NewTab)
        } else {
            (t!("gate-form-foreign"), Follow::SameTab)
        };
        let notice = self.notice(t!("gate-form-not-sent"), format!("{reason} {advice}"), (link, PAGE));
        Notice { follow, ..notice }.reply(self.site).status(StatusCode::UNAUTHORIZED)
    }

    fn notice(&self, heading: String, text: String, (link, page): (String, Page)) -> Notice {
        let url = |page: Page| format!("{}{}", self.site.origin(), self.address.append_to(page.path()));
        let account = self.user.map(|user| SignedInAs { address: user.address.clone(), sign_out: url(Page::SIGN_OUT) });
        Notice { account, ..Notice::new(heading, text, link, url(page)) }
    }
}

/// Renders the 403 page for a request that matches no rule. The page does not name the account, because it is served on
/// a host that could belong to anybody.
pub fn no_rule(site: &Site, unmatched: Unmatched, host: &str) -> Reply {
    let text = match (unmatched, site.support.as_deref()) {
        (Unmatched::AmbiguousPath, _) => t!("gate-ambiguous-path"),
        (Unmatched::NoRule, Some(contact)) => t!("gate-no-rule-text", host = host, contact = contact),
        (Unmatched::NoRule, None) => t!("gate-no-rule-text", "no-contact", host = host),
    };
    let notice =
        Notice::new(t!("gate-no-rule"), text, t!("gate-account"), format!("{}{}", site.origin(), Page::ACCOUNT));
    notice.reply(site).status(StatusCode::FORBIDDEN)
}

/// Builds the redirect loop error page, with the likely reason why the gate cookie is not arriving.
fn redirect_loop(target: &Target, state: CookieState, is_shared: bool) -> Notice {
    let has_cookie = cookies::contains(&request_parts().headers, SHARED_COOKIE);
    let host = target.host();
    let explanation = match state {
        _ if !target.is_https() => t!("gate-without-https", host = host),
        _ if !is_shared => t!("gate-host-cookie-lost", host = host),
        CookieState::Several | CookieState::Invalid => t!("gate-other-cookie"),
        _ if has_cookie => t!("gate-cookie-not-verified-on", host = host),
        _ => t!("gate-cookie-refused"),
    };
    let text = t!("gate-cookie-missing", "text", explanation = explanation, contact = contact());
    Notice::new(t!("gate-cookie-missing", host = host), text, t!("gate-try-again"), target.to_string())
}
