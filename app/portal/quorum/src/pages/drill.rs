//! `/quorum/drills/{id}`: custodians prove that they still have their shares. The share is never submitted:
//! `public/quorum/drill.js` reads it locally and sends only a signature.

use std::time::Duration;

use axum::extract::Path;
use http::StatusCode;
use postern_core::engine;
use postern_core::model::DrillId;
use postern_web::session::Creator;
use postern_web::ui::page_cookie::{page_cookie, public_flash};
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};

use super::components::{
    InviteLink, Missing, SCAN_SCRIPT, ScriptFailures, SiteInfo, account_name, custodian_name, emphasised,
};
use super::form::{FormError, client_network, parse_lines, parse_number, path_id};
use super::holder::{SEND_SCRIPT, SendLabels, ShareControls, ShareSwitches, VaultAccess};
use crate::drill::{Drill, DrillCustodian};
use crate::error::{QuorumRefusal, UseCaseError};
use crate::paths;
use crate::service::{DrillAnswer, DrillRequest, Quorum};
use crate::share::ShareError;

const SCRIPTS: &[&str] = &["copy.js", "countdown.js", "quorum/drill.js", SCAN_SCRIPT, SEND_SCRIPT];

/// Holds a custodian's answer for a few minutes, as the proof that they may delete the drill.
const SIGNATURE_COOKIE: &str = "postern-quorum-answer";
const SIGNATURE_LIFETIME: Duration = Duration::from_mins(10);

pub fn routes() -> Router<Quorum> {
    Router::new()
        .route(RestartDrill::PATH, get(load_page))
        .merge(sessionless_form::<CreateDrill>().below_page())
        .merge(sessionless_form::<RestartDrill>())
        .merge(sessionless_form::<AnswerDrill>().below_page())
        .merge(sessionless_form::<DeleteDrill>().below_page())
}

#[derive(Serialize, Deserialize)]
enum DrillOutcome {
    Answered,
    Deleted,
}

fn path(id: DrillId) -> String {
    action::<RestartDrill>(id)
}

fn last_signature() -> String {
    page_cookie(SIGNATURE_COOKIE, |signature| Some(signature.to_owned())).unwrap_or_default()
}

async fn load_page(State(quorum): State<Quorum>, Path(id): Path<String>) -> UiResult {
    let Ok(id) = id.parse() else { return Ok(Missing::UnknownDrill.reply()) };
    Ok(reply(&quorum, id, None).await?.clear_public_flash(&path(id)))
}

#[server(prefix = "/quorum", endpoint = "drills", protocol = HtmlForm<Quorum>)]
pub async fn create_drill(prefix: Text, purpose: Text, threshold: Text, custodians: Text) -> UiResult {
    let quorum = CreateDrill::state();
    let network = client_network().await?;
    // Check here whether the visitor needs an account, so that the response can explain a refusal. The configuration
    // may allow only signed-in users to create a drill, but custodians who are not signed in see the form too.
    match extract::<Creator>().await?.check(quorum.backend.settings.features.quorum).await {
        Err(engine::UseCaseError::Refused(Refusal::AccountRequired)) => {
            return Ok(refused(NoteView::refused(message!("refusal-account-required")), StatusCode::FORBIDDEN));
        }
        result => result?,
    }

    let request = DrillRequest {
        prefix: prefix.text().into(),
        purpose: purpose.text(),
        threshold: parse_number(&threshold),
        custodians: &parse_lines(&custodians),
    };
    match quorum.create_drill(network, request).await {
        Ok((id, _)) => Ok(Reply::redirect_to(&path(id))),
        Err(error) => {
            let FormError { note, status, .. } = FormError::from_use_case(error)?;
            Ok(refused(note, status))
        }
    }
}

fn refused(note: NoteView, status: StatusCode) -> Reply {
    Reply::page(t!("quorum-drill-title"), &["countdown.js"], view! { <DrillRefusedPage note /> }).status(status)
}

#[server(prefix = "/quorum", endpoint = "drills/{id}", protocol = HtmlForm<Quorum>)]
async fn restart_drill() -> UiResult {
    let quorum = RestartDrill::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownDrill.reply()) };
    match quorum.restart_drill(&id, network).await {
        Ok(_) => Ok(Reply::redirect_to(&path(id))),
        Err(error) => reply(&quorum, id, Some(error)).await,
    }
}

#[server(prefix = "/quorum", endpoint = "drills/{id}/answers", protocol = HtmlForm<Quorum>)]
async fn answer_drill(public_key: Text, signature: SecretText, share_set: Text) -> UiResult {
    let quorum = AnswerDrill::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownDrill.reply()) };
    let answer =
        DrillAnswer { public_key: public_key.text(), signature: signature.text(), set: share_set.text().parse().ok() };
    match quorum.answer_drill(&id, network, answer).await {
        Ok(_) => {
            let reply = Reply::public_flash(DrillOutcome::Answered, &path(id));
            Ok(reply.page_cookie(SIGNATURE_COOKIE, signature.text(), &path(id), SIGNATURE_LIFETIME))
        }
        Err(error) => reply(&quorum, id, Some(error)).await,
    }
}

#[server(prefix = "/quorum", endpoint = "drills/{id}/delete", protocol = HtmlForm<Quorum>)]
async fn delete_drill() -> UiResult {
    let quorum = DeleteDrill::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownDrill.reply()) };
    match quorum.delete_drill(&id, network, &last_signature()).await {
        Ok(()) => Ok(Reply::public_flash(DrillOutcome::Deleted, &path(id))),
        Err(error) => reply(&quorum, id, Some(error)).await,
    }
}

async fn reply(quorum: &Quorum, id: DrillId, error: Option<UseCaseError>) -> UiResult {
    let (note, status) =
        error.map(FormError::from_use_case).transpose()?.map(|error| (error.note, error.status)).unzip();
    let outcome = public_flash();
    let drill = match quorum.drill(&id).await {
        Ok(drill) => drill,
        Err(error) => {
            let missing = match (error.into_refusal()?, outcome) {
                (QuorumRefusal::Retired, _) => Missing::ReplacedDrill(id),
                (_, Some(DrillOutcome::Deleted)) => Missing::Deleted,
                _ => Missing::UnknownDrill,
            };
            return Ok(missing.reply());
        }
    };
    let note = note.or_else(|| outcome.map(|_| NoteView::done(Message::title_only(t!("quorum-drill-done")))));
    let vault = VaultAccess::load().await?;
    let may_delete = drill.is_signed_by_custodian(&id, &last_signature());
    let page = view! { <DrillPage id drill note vault may_delete site=SiteInfo::current() /> };
    Ok(Reply::page(t!("quorum-drill-title"), SCRIPTS, page).status(status.unwrap_or_default()))
}

#[component]
pub fn DrillPage(
    id: DrillId,
    drill: Drill,
    note: Option<NoteView>,
    vault: Option<VaultAccess>,
    /// Whether this browser has just answered the drill.
    #[prop(optional)]
    may_delete: bool,
    site: SiteInfo,
) -> impl IntoView {
    let Drill { prefix, purpose, threshold, custodians, challenge, started_at } = drill;
    let SiteInfo { origin, now } = site;
    let link = format!("{origin}{}", path(id));
    let command = format!("postern quorum drill answer {link} --share-file share.txt --portal {origin}");

    let lede = embed(&t!("quorum-drill-intro", purpose = SLOT), emphasised(account_name(&purpose, &prefix)));
    let shown_prefix = prefix.clone();
    let answered = custodians.iter().filter(|custodian| custodian.has_answered).count();
    let size = custodians.len();
    let rows = (1..).zip(custodians).map(|(index, custodian)| view! { <AnswerRow index custodian now /> });
    let rows = rows.collect_view();
    let delete = if may_delete {
        view! { <ButtonForm action=paths::delete_drill(id) label=t!("quorum-delete-drill", "confirm") kind=Kind::Danger /> }.into_any()
    } else {
        view! { <p class="quiet">{t!("quorum-delete-drill", "answer-first")}</p> }.into_any()
    };

    view! {
        <CardPage class="quorum-card">
            <Heading title=t!("quorum-drill-heading")>{lede}</Heading>
            <Note note />
            <Facts>
                <Fact name=t!("quorum-group")><code>{shown_prefix}</code></Fact>
                <Fact name=t!("quorum-needed")>{t!("quorum-needed-of", threshold = &threshold, size = &size)}</Fact>
                <Fact name=t!("quorum-drill-began")><RelativeTime at=started_at now=now /></Fact>
                <Fact name=t!("quorum-drill-answered")>{t!("quorum-drill-count", answered = answered, size = size)}</Fact>
            </Facts>
            <AnswerForm id prefix challenge vault now />
            <Disclosure summary=t!("quorum-drill-command") open=true>
                <p class="quiet">{t!("quorum-drill-command-text")}</p>
                <pre class="key one-piece"><code>{command}</code></pre>
            </Disclosure>
            <section class="stack" aria-labelledby="answers-title">
                <h2 id="answers-title">{t!("quorum-answers")}</h2>
                <Facts>{rows}</Facts>
            </section>
            <InviteLink link kind=Kind::Outlined />
            <div class="actions">
                <ButtonForm action=path(id) label=t!("quorum-restart-drill") kind=Kind::Outlined />
                <p class="footnote">{t!("quorum-restart-drill-text")}</p>
            </div>
            <Disclosure summary=t!("quorum-delete-drill")>
                <p class="quiet">{t!("quorum-delete-drill", "text")}</p>
                {delete}
            </Disclosure>
        </CardPage>
    }
}

/// Renders two forms. The first takes the share, and has the method `dialog`, with which a browser sends nothing. The
/// script fills in the second with the signature.
#[component]
fn AnswerForm(
    id: DrillId,
    prefix: String,
    challenge: String,
    vault: Option<VaultAccess>,
    now: Timestamp,
) -> impl IntoView {
    let labels = SendLabels {
        from_field: t!("quorum-answer-drill"),
        with_passkey: t!("quorum-answer-drill", "with-passkey"),
        with_secret: t!("quorum-answer-drill", "with-secret"),
    };
    let errors =
        [("empty", ShareError::Malformed), ("encrypted", ShareError::Encrypted), ("share", ShareError::Damaged)];
    let notes =
        errors.map(|(when, error)| view! { <NoteTemplate when note=FormError::new(&error.into(), now).note /> });

    view! {
        <div data-drill=id.to_string() data-challenge=challenge hidden=true>
            <form method="dialog" class="stack">
                <ShareControls labels share=SecretText::default() vault prefix />
            </form>
            <PostForm action={action::<AnswerDrill>(id)}>
                <input type="hidden" name=field!(AnswerDrill.public_key) />
                <input type="hidden" name=field!(AnswerDrill.signature) />
                <input type="hidden" name=field!(AnswerDrill.share_set) />
            </PostForm>
            {vault.map(|_| view! { <div class="remarks"><ShareSwitches /></div> })}
            {notes.collect_view()}
            {vault.is_none().then(|| view! { <ScriptFailures /> })}
        </div>
    }
}

#[component]
fn AnswerRow(index: usize, custodian: DrillCustodian, now: Timestamp) -> impl IntoView {
    let DrillCustodian { name, has_answered, answered_at, .. } = custodian;
    let answer = match answered_at {
        Some(at) if has_answered => view! { <RelativeTime at=at now=now /> }.into_any(),
        Some(at) => embed(&t!("quorum-last-answer", day = SLOT), view! { <Day at /> }),
        None => t!("quorum-waits-for-answer").into_any(),
    };
    view! { <Fact name=custodian_name(name, index)>{answer}</Fact> }
}

#[component]
pub fn DrillRefusedPage(note: NoteView) -> impl IntoView {
    view! {
        <CardPage class="quorum-card">
            <Heading title=t!("quorum-drill-title") />
            <Note note=note />
        </CardPage>
    }
}
