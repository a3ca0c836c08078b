//! `/quorum/approve`: a custodian pastes the link of a request here to open it. Links to other sites are refused,
//! because they could lead to a phishing page.

use http::StatusCode;
use postern_core::model::QuorumId;
use postern_web::ui::prelude::*;
use url::Url;

use super::components::HomeLink;
use super::form::FormError;
use crate::paths;
use crate::service::Quorum;

pub fn routes() -> Router<Quorum> {
    paths::APPROVE.router(load_page).merge(sessionless_form::<OpenRequest>())
}

async fn load_page() -> UiResult {
    let id = query("id").and_then(|id| id.parse().ok());
    Ok(id.map_or_else(|| reply(None), |id| Reply::redirect_to(&paths::session(id))))
}

/// Redirects to the quorum session whose link the user has pasted. The form uses POST to keep the input out of URLs,
/// because the user may paste a share by mistake.
#[server(prefix = "/quorum", endpoint = "approve", protocol = HtmlForm<Quorum>)]
#[allow(clippy::unused_async, reason = "a server function must be async")]
async fn open_request(link: Text) -> UiResult {
    Ok(match parse_link(link.text(), &site().origin()) {
        Some(id) => Reply::redirect_to(&paths::session(id)),
        None => reply(Some(FormError::invalid_link())),
    })
}

/// Extracts the session ID from a link of the form `{origin}/quorum/{id}`. Returns `None` for any other link.
fn parse_link(link: &str, origin: &str) -> Option<QuorumId> {
    let url = Url::parse(link.trim()).ok().filter(|url| url.origin().ascii_serialization() == origin)?;
    url.path().strip_prefix(Page::QUORUM.path())?.strip_prefix('/')?.parse().ok()
}

fn reply(error: Option<FormError>) -> Reply {
    let status = error.as_ref().map_or(StatusCode::OK, |error| error.status);
    Reply::page(t!("quorum-task-approve"), &[], view! { <LinkPage error /> }).status(status)
}

#[component]
pub fn LinkPage(error: Option<FormError>) -> impl IntoView {
    let note = error.map(FormError::show);
    view! {
        <CardPage class="quorum-card">
            <Heading title=t!("quorum-task-approve") lede=t!("quorum-link-intro") />
            <Note note />
            <PostForm action=OpenRequest::PATH class="stack">
                <TextField
                    label=t!("quorum-request-link")
                    field=field!(OpenRequest.link)
                    kind="url"
                    autocomplete="off"
                    maxlength=2048
                />
                <Submit label=t!("quorum-open") />
            </PostForm>
            <HomeLink />
        </CardPage>
    }
}
