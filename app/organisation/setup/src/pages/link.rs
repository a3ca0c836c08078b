//! Handles the set-up link in the browser. Its ticket stays in the [cookie of the link](link::COOKIE) during all steps,
//! and so appears on no page.

use http::request::Parts;
use postern_core::engine::{InternalError, none_if_refused};
use postern_core::model::Secret;
use postern_web::ui::link::{self, PasteWithoutScript};
use postern_web::ui::prelude::*;

use crate::paths;
use crate::service::Setup;

/// Returns the ticket in the cookie of the current request.
pub fn ticket() -> Secret<String> {
    let site = site();
    with_context(|request: &Parts| link::last_ticket(request, &site)).unwrap_or_default()
}

pub fn remove_cookie(visitor: &Visitor) {
    visitor.control.set_cookie(link::COOKIE.removal(visitor.site.is_https()));
}

/// Returns when a link expires, or `None` if it is not valid.
pub async fn expiry(setup: &Setup, ticket: &str) -> Result<Option<Timestamp>, InternalError> {
    none_if_refused(setup.read_link(ticket).await)
}

/// Responds to a browser without a valid link. Strangers always get the same page, so they do not learn whether the
/// portal has an administrator.
pub async fn without_link(visitor: &Visitor) -> UiResult {
    let is_administrator = visitor.context.is_signed_in() && visitor.state().await?.user().is_administrator();
    Ok(if is_administrator {
        Reply::page(t!("setup-complete"), &[link::SCRIPT], view! { <CompletePage /> })
    } else {
        Reply::page(t!("setup-needs-link"), &[link::SCRIPT], view! { <NeedsLinkPage /> })
    })
}

#[component]
pub(super) fn NeedsLinkPage() -> impl IntoView {
    view! {
        <CardPage>
            <Emblem icon=IconName::Terminal />
            <Heading title=t!("setup-needs-link") lede=t!("setup-needs-link", "text") />
            <PasteWithoutScript page=paths::SETUP />
            <div class="panel">
                <p>{t!("setup-needs-link", "command")}</p>
                <p><code>"postern setup-link"</code></p>
                <p>{t!("setup-needs-link", "package")}</p>
                <p><code>"sudo postern-admin setup-link"</code></p>
            </div>
            <p class="footnote">{t!("setup-needs-link", "has-account")}</p>
            <div class="actions"><ButtonLink label=t!("layout-sign-in") href=Page::SIGN_IN.path() kind=Kind::Outlined /></div>
        </CardPage>
    }
}

#[component]
pub(super) fn CompletePage() -> impl IntoView {
    view! {
        <CardPage>
            <Emblem icon=IconName::Check />
            <Heading title=t!("setup-complete") lede=t!("setup-complete", "text") />
            <div class="actions">
                <ButtonLink label=t!("setup-complete", "console") href=Page::ADMIN.path() />
                <ButtonLink label=t!("setup-complete", "security") href=Page::SECURITY.path() kind=Kind::Outlined />
            </div>
        </CardPage>
    }
}
