//! The pages before and after a sign-out, whether the portal or an application has asked for it.

use leptos::prelude::*;

use super::FormField;
use super::components::{ButtonForm, ButtonLink, Card, CardPage, Heading};
use super::flash::Outcome;
use super::path::{Page, SIGN_OUT};
use super::reply::Reply;
use super::visitor::Visitor;

/// The page that asks whether to sign out, or confirms that nobody is signed in. `address` is the account's email
/// address, or `None` if nobody is signed in. The button normally posts to the portal's own sign-out form. To post
/// elsewhere, set the URL in `action` and any extra fields in `hidden`.
#[component]
pub fn SignOutPage(
    address: Option<String>,
    /// Whether the browser has no session, but may still be signed in to applications.
    #[prop(optional)]
    has_timed_out: bool,
    #[prop(default = SIGN_OUT)] action: &'static str,
    #[prop(optional)] hidden: Vec<(FormField, String)>,
) -> impl IntoView {
    let has_sign_out = address.is_some() || has_timed_out;
    let signed_in = address.map(|address| t!("gate-signed-in-as", address = address));
    let content = if let Some(lede) = signed_in.or_else(|| has_timed_out.then(|| t!("sign-out-timed-out"))) {
        view! {
            <Heading title=t!("layout-sign-out") lede />
            <Card>
                <p>{t!("sign-out-effect")}</p>
                <ButtonForm repeatable=true action label=t!("layout-sign-out") hidden />
            </Card>
        }
        .into_any()
    } else {
        view! {
            <Heading title=t!("error-signed-out") />
            <p><ButtonLink label=t!("layout-sign-in") href=Page::SIGN_IN.path() /></p>
        }
        .into_any()
    };
    view! { <CardPage has_sign_out>{content}</CardPage> }
}

/// Redirects to a page that confirms a sign-out. This is normally the sign-in page. That page needs a session, so if
/// the network's rate limit has denied the browser a new session, the sign-out page is used instead.
pub fn after_sign_out(visitor: &Visitor) -> Reply {
    if visitor.control.context().is_some() {
        Reply::done(Outcome::SignedOut, Page::SIGN_IN)
    } else {
        Reply::redirect(Page::SIGN_OUT)
    }
}
