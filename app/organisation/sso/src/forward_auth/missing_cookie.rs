//! Explains to admins why an application's scripts send requests without the gate cookie, in the cases that a
//! [prefetch](super::prefetch) cannot fix.

use http::{HeaderMap, header};
use postern_applications::{Catalog, RefusedRequest};
use postern_core::model::Target;
use postern_core::model::Timestamp;
use postern_web::session::cookies;

use super::error::CookieState;
use super::service::{ForwardAuth, ProxiedRequest};
use super::tokens::{CODE_PATH, NONCE_COOKIE};

impl ForwardAuth {
    /// Examines a script's request that was refused. If signing in may not fix the cause, adds the cause to the
    /// application's list of refusals.
    pub(super) async fn record_missing_cookie(
        &self,
        request: ProxiedRequest<'_>,
        state: CookieState,
        headers: &HeaderMap,
    ) {
        let catalog = self.registry.last_known();
        let Some(cause) = MissingCookie::diagnose(&catalog, request.target, state, headers) else { return };
        let Some(application) = catalog.application_at(request.target.host()) else { return };

        self.monitor.record_refusal(&application.id, cause.into_record(self.identity.now()), request.network).await;
    }
}

/// Why a script's request probably has no gate cookie, although its user has signed in.
enum MissingCookie {
    /// The browser was sent to sign in, but its one-time code has not reached forward auth.
    NotExchanged,
    /// The request comes from a page on this other protected host.
    OtherHost(String),
}

impl MissingCookie {
    fn diagnose(catalog: &Catalog, target: &Target, state: CookieState, headers: &HeaderMap) -> Option<Self> {
        if state == CookieState::Valid {
            return None;
        }

        let origin = headers.get(header::ORIGIN).and_then(|origin| origin.to_str().ok());
        let page = origin.and_then(|origin| format!("{origin}/").parse::<Target>().ok());
        let Some(page) = page.filter(|page| page.host() != target.host()) else {
            // If the nonce cookie is present, this browser was sent to sign in within the last hour, and should have a
            // gate cookie by now.
            return cookies::contains(headers, NONCE_COOKIE).then_some(Self::NotExchanged);
        };

        let is_protected = catalog.application_at(page.host()).is_some();
        (is_protected && state == CookieState::Missing).then(|| Self::OtherHost(page.host().to_owned()))
    }

    /// Converts the diagnosis into an entry for the application's list of refusals, which tells admins the cause and
    /// how to fix it.
    fn into_record(self, at: Timestamp) -> RefusedRequest {
        let (error, description, value) = match self {
            Self::NotExchanged => (
                "cookie_not_exchanged",
                "a script still sent no gate cookie after a sign-in began. If signing in does not help, the \
                 application's service worker may be intercepting this path. Change the service worker so that it \
                 passes the path on to the network",
                CODE_PATH.to_owned(),
            ),
            Self::OtherHost(host) => (
                "cookie_of_other_host",
                "a page of another host made a request without this host's gate cookie. If signing in does not help, \
                 put both hosts in one application on the same site as the portal, or add their common domain to \
                 gate.cookie_domains",
                host,
            ),
        };
        RefusedRequest {
            at,
            account: None,
            error: error.into(),
            description: description.into(),
            level: None,
            value: Some(value),
        }
    }
}
