//! The cookie that ties the demo authenticator's entries to a browser.

use leptos::prelude::use_context;
use postern_core::metrics;
use postern_core::model::{DeviceId, FactorId, SessionContext};
use postern_web::ui::Reply;
use postern_web::ui::page_cookie::page_cookie;

use super::service::{DemoAuthenticator, ENTRY_TTL};

/// Identifies the browser that owns the entries. Unlike the session cookie, it survives sign-out.
const BROWSER_COOKIE: &str = "postern-demo";

/// Returns the id of the requesting browser, if it has entries.
pub fn browser_id() -> Option<DeviceId> {
    page_cookie(BROWSER_COOKIE, |value| value.parse().ok())
}

/// Sets or renews the cookie that [`browser_id`] reads.
pub fn with_browser_id(reply: Reply, browser: DeviceId) -> Reply {
    reply.page_cookie(BROWSER_COOKIE, &browser.to_string(), "/", ENTRY_TTL)
}

/// In a demo, adds a factor that the session has just enrolled to the browser's authenticator.
pub async fn with_entry(reply: Reply, context: &SessionContext, factor: FactorId) -> Reply {
    let Some(demo) = use_context::<DemoAuthenticator>() else { return reply };

    // The enrolment is complete and the reply may contain recovery codes, so a failure is only logged.
    let added = demo.add(context, browser_id(), factor).await;
    match metrics::best_effort("demo authenticator", added) {
        Some(browser) => with_browser_id(reply, browser),
        None => reply,
    }
}
