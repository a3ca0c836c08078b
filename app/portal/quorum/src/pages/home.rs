//! `/quorum`: the landing page, which offers to split a secret, to request a code or to approve a request.

use http::StatusCode;
use postern_core::model::QuorumId;
use postern_web::ui::QuorumCreator;
use postern_web::ui::prelude::*;
use url::Url;

use super::form::{Field, FormError, client_network, current_participant};
use super::own_requests::{self, OwnRequests};
use super::session::redirect_to_new_session;
use super::trial::Trial;
use crate::paths;
use crate::service::{Progress, Quorum};

pub fn routes() -> Router<Quorum> {
    Router::new()
        .route(Page::QUORUM.path(), get(load_page))
        .merge(sessionless_form::<OpenRequest>())
        .merge(sessionless_form::<TrySample>().below_page())
}

async fn load_page(_: QuorumCreator, State(quorum): State<Quorum>) -> UiResult {
    reply(&quorum, None).await
}

/// Redirects to the quorum session whose link the user has pasted. The form uses POST to keep the input out of URLs,
/// because the user may paste a share by mistake.
#[server(prefix = "", endpoint = "quorum", protocol = HtmlForm<Quorum>)]
async fn open_request(link: Text) -> UiResult {
    let QuorumCreator = extract().await?;
    let quorum = OpenRequest::state();

    match parse_link(link.text(), &site().origin()) {
        Some(id) => Ok(Reply::redirect_to(&paths::session(id))),
        None => reply(&quorum, Some(FormError::invalid_link())).await,
    }
}

/// Extracts the session ID from a link of the form `{origin}/quorum/{id}`. Returns `None` for any other link.
fn parse_link(link: &str, origin: &str) -> Option<QuorumId> {
    let url = Url::parse(link.trim()).ok().filter(|url| url.origin().ascii_serialization() == origin)?;
    url.path().strip_prefix(Page::QUORUM.path())?.strip_prefix('/')?.parse().ok()
}

#[server(prefix = "/quorum", endpoint = "sample", protocol = HtmlForm<Quorum>)]
async fn try_sample() -> UiResult {
    let QuorumCreator = extract().await?;
    let quorum = TrySample::state();

    let network = client_network().await?;
    let requester = current_participant().await?;

    let error = match Trial::begin(&quorum, network, requester.as_ref()).await {
        Ok((trial, session)) => return Ok(trial.save(session.id, redirect_to_new_session(&session))),
        Err(error) => FormError::from_use_case(error)?,
    };
    reply(&quorum, Some(error)).await
}

async fn reply(quorum: &Quorum, error: Option<FormError>) -> UiResult {
    let requests = own_requests::load(quorum).await?;
    let status = error.as_ref().map_or(StatusCode::OK, |error| error.status);
    Ok(Reply::page(t!("quorum-title"), &["countdown.js"], view! { <HomePage requests error /> }).status(status))
}

#[component]
pub fn HomePage(requests: Vec<(QuorumId, Progress)>, error: Option<FormError>) -> impl IntoView {
    let refused = error.as_ref().is_some_and(|error| error.field == Some(Field::Link));

    view! {
        <SingleColumn class="wide">
            <Heading title=t!("quorum-title") lede=t!("quorum-intro") />
            <Note note=error.map(|error| error.note) />
            <OwnRequests requests />
            <div class="tasks">
                <TaskCard icon=IconName::Users words=message!("quorum-task-split") needs=t!("quorum-needs-key")>
                    <ButtonLink label=t!("quorum-task-split") href=paths::SPLIT.path() kind=Kind::Outlined />
                    <ButtonForm once=true action=TrySample::PATH label=t!("quorum-sample") kind=Kind::Quiet />
                </TaskCard>
                <TaskCard icon=IconName::Token words=message!("quorum-task-ask") needs=t!("quorum-needs-share")>
                    <ButtonLink label=t!("quorum-task-ask") href=Page::QUORUM_REQUEST.path() />
                </TaskCard>
                <TaskCard icon=IconName::Check words=message!("quorum-task-approve") needs=t!("quorum-needs-link")>
                    <LinkForm refused />
                </TaskCard>
            </div>
            <div class="tasks-foot quiet small">
                <p><Icon name=IconName::Lock />{t!("quorum-no-list")}</p>
                <p>{t!("quorum-redeal-instead")}" "<a href=paths::REDEAL.path()>{t!("quorum-redeal-heading")}</a></p>
            </div>
        </SingleColumn>
    }
}

#[component]
fn LinkForm(refused: bool) -> impl IntoView {
    view! {
        <PostForm once=true action=OpenRequest::PATH class="field-row">
            <input
                class="input"
                type="url"
                name=field!(OpenRequest.link)
                autocomplete="off"
                required=true
                placeholder=t!("quorum-request-link")
                aria-label=t!("quorum-request-link")
                aria-invalid=refused.then_some("true")
                aria-describedby=refused.then_some(REFUSAL_ID)
            />
            <Submit label=t!("quorum-open") kind=Kind::Outlined />
        </PostForm>
    }
}
