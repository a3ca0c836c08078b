//! `/quorum`: explains what a quorum is, and links to the pages for each task.

use http::StatusCode;
use postern_core::model::QuorumId;
use postern_web::ui::QuorumCreator;
use postern_web::ui::prelude::*;

use super::components::{TaskLink, Wedge};
use super::form::{FormError, client_network, current_participant};
use super::own_requests::{self, OwnRequests};
use super::session::redirect_to_new_session;
use super::trial::Trial;
use crate::paths;
use crate::service::{Progress, Quorum};

/// The people in the drawing, and whether each has approved.
const EXAMPLE_PEOPLE: [(&str, bool); 5] =
    [("Ada", true), ("Ben", true), ("Carmen", false), ("Dev", true), ("Elin", false)];

pub fn routes() -> Router<Quorum> {
    Page::QUORUM.router(load_page).merge(sessionless_form::<TrySample>().below_page())
}

async fn load_page(_: QuorumCreator, State(quorum): State<Quorum>) -> UiResult {
    reply(&quorum, None).await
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
    view! {
        <SingleColumn class="wide quorum">
            <div class="quorum-head">
                <Heading title=t!("quorum-heading") lede=t!("quorum-intro") />
                <div>
                    <ButtonLink label=t!("quorum-task-split") href=paths::SPLIT.path() />
                    <ButtonForm action=TrySample::PATH label=t!("quorum-sample") kind=Kind::Quiet />
                </div>
            </div>
            <Note note=error.map(|error| error.note) />
            <OwnRequests requests />
            <Drawing />
            <section class="tasks" aria-labelledby="tasks-title">
                <h2 id="tasks-title">{t!("quorum-tasks")}</h2>
                <TaskLink icon=IconName::Token words=message!("quorum-task-ask") href=Page::QUORUM_REQUEST.path() />
                <TaskLink icon=IconName::Check words=message!("quorum-task-approve") href=paths::APPROVE.path() />
                <TaskLink icon=IconName::Users words=message!("quorum-task-replace") href=paths::REDEAL.path() />
            </section>
        </SingleColumn>
    }
}

/// A drawing that explains a quorum in three steps: a secret is split among five people, three of them approve, and a
/// code appears.
#[component]
fn Drawing() -> impl IntoView {
    let people = (1..).zip(EXAMPLE_PEOPLE).map(|(index, (name, has_approved)): (u8, _)| {
        let approval = has_approved.then(|| view! { <span><Icon name=IconName::Check />{t!("quorum-idea-approved")}</span> });
        view! { <p class=has_approved.then_some("approved")><Wedge index=index.to_string() size="5" /><b>{name}</b>{approval}</p> }
    });

    view! {
        <ol class="card idea">
            <li>
                <div class="idea-secret" aria-hidden="true">
                    <svg viewBox="0 0 114 114"><circle cx="57" cy="57" r="42" pathLength="50" /></svg>
                    <Icon name=IconName::Key />
                </div>
                <p>{t!("quorum-idea-split")}</p>
            </li>
            <li>
                <div class="idea-people" aria-hidden="true">
                    <svg class="idea-split" viewBox="0 0 100 224" preserveAspectRatio="none">
                        <path d="M0 112C50 112 45 20 100 20M0 112C50 112 45 66 100 66M0 112H100M0 112C50 112 45 158 100 158M0 112C50 112 45 204 100 204" />
                    </svg>
                    {people.collect_view()}
                    <svg class="idea-join" viewBox="0 0 100 224" preserveAspectRatio="none">
                        <path d="M0 20C55 20 40 112 100 112M0 66C55 66 40 112 100 112M0 158C55 158 40 112 100 112M95 105l5 7-5 7" />
                    </svg>
                </div>
                <p>{t!("quorum-idea-approve")}</p>
            </li>
            <li>
                <div class="idea-code" aria-hidden="true">"146\u{a0}551"</div>
                <p>{t!("quorum-idea-code")}</p>
            </li>
        </ol>
    }
}
