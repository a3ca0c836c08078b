//! Fetches gate cookies in the background, from the portal's page that returns a browser to an application.
//!
//! A redirect reaches only one host of the application, and that host's service worker may answer it from its cache.
//! A worker does not see the requests of the portal's page. So that page loads one image for each host, through these
//! redirects:
//!
//! 1. At [`START_PATH`] on the host, forward auth sets the nonce cookie, and adds the nonce to the ticket.
//! 2. At [`CODE_PAGE`], the portal checks that the ticket is for the browser's session, and issues a one-time code.
//! 3. At the host, forward auth exchanges the code for the cookie, as it does for a redirect.
//! 4. The portal serves its icon. So the image loads only if the host has set the cookie.
//!
//! Browsers allow these cookies only if the host and the portal are on the same site (RFC 6265bis §5.2). Otherwise, and
//! without JavaScript, the page follows the redirect.

use http::StatusCode;
use postern_applications::Source;
use postern_core::engine::InternalError;
use postern_core::model::SessionHandle;
use postern_core::model::Target;
use postern_web::ui::prelude::*;

use super::service::ForwardAuth;
use super::tokens::{Grant, PrefetchTicket, Scope};

/// Below [`CODE_PATH`](super::tokens::CODE_PATH), which proxies send to forward auth. The ticket follows it.
pub(super) const START_PATH: &str = "/postern-gate/pass/start/";

const CODE_PAGE: Page = Page::FORWARD_AUTH_CODE;

pub(super) fn routes() -> Router<ForwardAuth> {
    Router::new().route(CODE_PAGE.path(), get(redirect_with_code).layer(Extension(StartSession::Never)))
}

impl ForwardAuth {
    /// Returns the URL of an image for each host of the application at `target`, beginning with the host of `target`.
    /// `domain` shares the cookie of that host. The other hosts are expected on the same port. In a rules file, each
    /// host is an application of its own.
    pub(super) fn prefetch_urls(
        &self,
        session: SessionHandle,
        target: &Target,
        domain: Option<String>,
    ) -> Result<Vec<String>, InternalError> {
        let catalog = self.registry.last_known();
        let application = catalog.application_at(target.host()).filter(|it| it.source == Source::Store);
        let hosts = application.and_then(|it| it.proxy()).into_iter().flat_map(|proxy| &proxy.hosts);

        let start_url = |root: Target, domain: Option<String>| {
            let ticket = PrefetchTicket { session, url: root.to_string(), domain, nonce: None };
            let ticket = self.tokens.issue_prefetch_ticket(&ticket)?;
            Ok::<_, InternalError>(root.with_path(&format!("{START_PATH}{ticket}")).to_string())
        };
        let mut urls = vec![start_url(target.https_root(), domain)?];
        for host in hosts.filter(|host| host.name() != target.host()) {
            urls.push(start_url(target.https_root().with_host(host.name()), None)?);
        }
        Ok(urls)
    }

    /// Takes a request below [`START_PATH`], and returns the path on the portal that issues a code for `nonce`. Returns
    /// `None` unless the request has a ticket for its host.
    pub(super) fn prefetch_code_path(&self, target: &Target, nonce: &str) -> Result<Option<String>, InternalError> {
        let ticket = target.path().strip_prefix(START_PATH).and_then(|text| self.tokens.read_prefetch_ticket(text));
        let Some(ticket) =
            ticket.filter(|ticket| ticket.url.parse::<Target>().is_ok_and(|url| url.host() == target.host()))
        else {
            return Ok(None);
        };

        let ticket = self.tokens.issue_prefetch_ticket(&PrefetchTicket { nonce: Some(nonce.to_owned()), ..ticket })?;
        Ok(Some(format!("{CODE_PAGE}?ticket={ticket}")))
    }
}

/// No rule is checked here: the page that issued the ticket has done so, and forward auth does so for each request.
async fn redirect_with_code(visitor: Visitor, State(forward_auth): State<ForwardAuth>) -> UiResult {
    let refused = || Reply::html(String::new()).status(StatusCode::FORBIDDEN);

    let ticket = query("ticket").and_then(|text| forward_auth.tokens.read_prefetch_ticket(&text));
    let Some(PrefetchTicket { session, url, domain, nonce: Some(nonce) }) = ticket else { return Ok(refused()) };
    let Ok(target) = url.parse::<Target>() else { return Ok(refused()) };
    let state = visitor.state().await?;
    if !visitor.context.is_signed_in() || state.session.handle != session {
        return Ok(refused());
    }

    let scope = domain.as_deref().map_or(Scope::Host(target.host()), Scope::Domain);
    let grant =
        Grant { nonce, cookie: forward_auth.tokens.issue_cookie(scope, &state)?, return_to: url, is_prefetch: true };
    Ok(match forward_auth.tokens.issue_code(state.session.user, &target, &grant).await? {
        Some(url) => Reply::redirect_to(&url),
        None => Reply::html(String::new()).status(StatusCode::TOO_MANY_REQUESTS),
    })
}
