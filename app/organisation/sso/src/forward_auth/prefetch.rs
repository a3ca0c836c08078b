//! Gives a browser the gate cookies for all of an application's hosts in the background (a *prefetch*). This happens on
//! the portal's page that sends the browser back to the application.
//!
//! A plain redirect has two problems: it reaches only one of the application's hosts, and that host's service worker
//! may answer it from its cache. A service worker does not see the requests of the portal's page. That page therefore
//! loads one image for each host, which goes through these redirects:
//!
//! 1. At [`START_PATH`] on the host, forward auth sets the nonce cookie, and adds the nonce to the ticket.
//! 2. At [`CODE_PAGE`], the portal checks that the ticket is for the browser's session, and issues a one-time code.
//! 3. Back at the host, forward auth exchanges the code for the gate cookie, as it does after a plain redirect.
//! 4. The portal serves its icon. The image therefore loads only if the host has set the cookie.
//!
//! Browsers accept these cookies only if the host and the portal are on the same site (RFC 6265bis §5.2). If they are
//! not, or if JavaScript is off, the page falls back to the plain redirect.

use http::StatusCode;
use postern_applications::Source;
use postern_core::engine::InternalError;
use postern_core::model::SessionHandle;
use postern_core::model::Target;
use postern_web::ui::prelude::*;

use super::service::ForwardAuth;
use super::tokens::{Grant, PrefetchTicket, Scope};

/// The path on an application's host at which a prefetch starts, followed by the ticket. It lies under
/// [`CODE_PATH`](super::tokens::CODE_PATH), which proxies already send to forward auth.
pub(super) const START_PATH: &str = "/postern-gate/pass/start/";

const CODE_PAGE: Page = Page::FORWARD_AUTH_CODE;

pub(super) fn routes() -> Router<ForwardAuth> {
    CODE_PAGE.router(redirect_with_code).route_layer(Extension(StartSession::Never))
}

impl ForwardAuth {
    /// Returns one prefetch URL for each host of the application at `target`, starting with the host of `target`. If
    /// `domain` is given, that first host's cookie is shared across the domain. The other hosts are assumed to use the
    /// same port.
    ///
    /// A host from a rules file counts as an application of its own, so it gets only one URL.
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

    /// Handles a request under [`START_PATH`]: returns the path on the portal that issues a one-time code for `nonce`.
    /// Returns `None` unless the request has a valid ticket for its host.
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

/// Issues the one-time code of a prefetch, and redirects back to the application's host. No access rule is checked
/// here, because the page that issued the ticket has checked it, and forward auth checks it again for every request.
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
