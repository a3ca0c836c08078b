//! `/quorum/{id}`: works out who is viewing a request, and handles the forms of its page.

mod approval;
mod parts;
mod view;

use std::time::Duration;

use axum::extract::Path;
use postern_core::engine::none_if_refused;
use postern_core::model::{BrowserId, Network, QuorumId, Secret};
use postern_web::ui::page_cookie::{page_cookie, public_flash};
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};

pub use self::view::{SessionPage, Viewer};
use super::components::{Missing, SCAN_SCRIPT, SiteInfo};
use super::form::{FormError, client_network, path_id, signed_in_participant};
use super::holder::{Holder, SEND_SCRIPT, is_adding_share, share_to_redisplay};
use super::own_requests;
use super::shares::SharesView;
use super::trial::Trial;
use crate::error::{self, QuorumRefusal, UseCaseError};
use crate::participant::Respondent;
use crate::paths::session as path;
use crate::records::Redeal;
use crate::response::{Responder, ResponseKind};
use crate::service::{MAX_LIFETIME, NewQuorumSession, Progress, Quorum, SubmittedShare};

/// The cookie with the session's private key, which only the requester's browser has.
const PRIVATE_KEY_COOKIE: &str = "postern-quorum";
/// The cookie with a random value, by which a request recognises a browser that has answered it.
const BROWSER_COOKIE: &str = "postern-quorum-answer";

pub fn routes() -> Router<Quorum> {
    Router::new()
        .route("/quorum/{id}", get(load_page))
        .merge(sessionless_form::<SubmitShare>().below_page())
        .merge(sessionless_form::<Decline>().below_page())
        .merge(sessionless_form::<ReplaceShares>().below_page())
        .merge(sessionless_form::<EndSession>().below_page())
        .merge(sessionless_form::<RemoveNewShare>().below_page())
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum SessionOutcome {
    Withdrawn,
    Ended,
    Removed,
}

/// Loads the browser session, if there is one. This renews the session, and gives the page the account's language and a
/// sign-out link.
async fn show_who_is_signed_in() -> UiResult<()> {
    extract::<Option<SignedIn>>().await.map(drop)
}

fn private_key() -> Option<Secret<String>> {
    page_cookie(PRIVATE_KEY_COOKIE, |key| key.starts_with("AGE-SECRET-KEY-1").then(|| key.to_owned().into()))
}

pub fn redirect_to_new_session(session: &NewQuorumSession) -> Reply {
    let path = path(session.id);
    let max_age = Duration::from_secs(site().now().secs_until(session.expires_at));
    let reply = Reply::redirect_to(&path).page_cookie(PRIVATE_KEY_COOKIE, session.private_key.expose(), &path, max_age);
    own_requests::remember(session.id, reply)
}

fn known_browser() -> Option<BrowserId> {
    page_cookie(BROWSER_COOKIE, |value| value.parse().ok())
}

fn remember_browser(reply: Reply, id: QuorumId, browser: BrowserId) -> Reply {
    reply.page_cookie(BROWSER_COOKIE, &browser.to_string(), &path(id), MAX_LIFETIME)
}

async fn load_page(State(quorum): State<Quorum>, Path(id): Path<String>) -> UiResult {
    let Ok(id) = id.parse() else { return Ok(Missing::UnknownSession.reply()) };
    let (requester, error) = identify_requester(&quorum, id).await?;
    // Do not load the browser session for the page that shows the code. That page reloads itself for each new code, and
    // would keep renewing the session of a user who has walked away.
    if !matches!(requester, Some(Viewer::RequesterWithCode(_))) {
        show_who_is_signed_in().await?;
    }

    let outcome = public_flash();
    let note = error.or(match outcome {
        Some(SessionOutcome::Withdrawn) => Some(NoteView::info(message!("quorum-withdrawn"))),
        Some(SessionOutcome::Removed) => Some(NoteView::done(Message::title_only(t!("quorum-remove", "done")))),
        Some(SessionOutcome::Ended) | None => None,
    });
    let reply = match quorum.progress(&id).await {
        Ok(progress) => reply(&quorum, id, progress, requester, note).await?,
        Err(error) => match (error.into_refusal()?, outcome) {
            (QuorumRefusal::SessionEnded, Some(SessionOutcome::Ended)) => Missing::Ended.reply(),
            (_, Some(SessionOutcome::Removed)) => Missing::Deleted.reply(),
            (refusal, _) => Missing::session(&refusal).reply(),
        },
    };
    Ok(reply.clear_public_flash(&path(id)))
}

/// Recognises the requester by the cookie that holds the session's private key, and tries to reconstruct the secret for
/// them. Returns what they can do now, or `None` for anybody else, and any error to display.
async fn identify_requester(quorum: &Quorum, id: QuorumId) -> UiResult<(Option<Viewer>, Option<NoteView>)> {
    let Some(key) = private_key() else { return Ok((None, None)) };
    let network = client_network().await?;

    let mut viewer = try_shares(quorum, id, network, key.expose()).await;
    if resume_after_sign_in(quorum, id, key.expose(), viewer.as_ref().err()).await? {
        viewer = try_shares(quorum, id, network, key.expose()).await;
    }
    let refusal = match viewer {
        Ok(viewer) => return Ok((Some(viewer), None)),
        Err(error) => error.into_refusal()?,
    };
    Ok(match refusal {
        QuorumRefusal::Forged | QuorumRefusal::TooManyRequests { .. } => {
            (Some(Viewer::RequesterWaiting), Some(FormError::new(&refusal, site().now()).note))
        }
        QuorumRefusal::Incomplete { .. } => (Some(Viewer::RequesterWaiting), None),
        QuorumRefusal::SignedOut if signed_in_participant().await?.is_none() => {
            (Some(Viewer::RequesterSignedOut), None)
        }
        // The cookie has the wrong private key, somebody else is signed in, or the session has ended.
        _ => (None, None),
    })
}

async fn try_shares(quorum: &Quorum, id: QuorumId, network: Network, key: &str) -> error::Result<Viewer> {
    match quorum.code(&id, network, key).await {
        Err(UseCaseError::Refused(QuorumRefusal::ReplacesShares)) => {
            quorum.check_redeal(&id, network, key).await.map(|()| Viewer::RequesterReadyToRedeal)
        }
        result => result.map(Viewer::RequesterWithCode),
    }
}

/// If `error` says that the requester has signed out, and they have since signed in again, lets them continue. Returns
/// whether it did.
async fn resume_after_sign_in(
    quorum: &Quorum,
    id: QuorumId,
    key: &str,
    error: Option<&UseCaseError>,
) -> UiResult<bool> {
    let Some(UseCaseError::Refused(QuorumRefusal::SignedOut)) = error else { return Ok(false) };
    let Some(account) = signed_in_participant().await? else { return Ok(false) };
    Ok(none_if_refused(quorum.resume(&id, client_network().await?, key, &account).await)?.is_some())
}

/// An encrypted share has a field of its own. In `share`, it is the file that its owner has forgotten to decrypt.
#[server(prefix = "/quorum", endpoint = "{id}/shares", protocol = HtmlForm<Quorum>)]
async fn submit_share(share: SecretText, encrypted_share: SecretText, from_vault: Option<String>) -> UiResult {
    let quorum = SubmitShare::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    let submitted = if from_vault.is_some() || encrypted_share.text().trim().is_empty() {
        SubmittedShare::Plain(share.text())
    } else {
        SubmittedShare::Encrypted(encrypted_share.text())
    };
    let account = signed_in_participant().await?;
    let browser = known_browser().unwrap_or_else(|| quorum.backend.entropy.id());
    let approver = Respondent { account: account.as_ref(), browser: Some(browser) };
    match quorum.submit_share_after_viewing(&id, network, approver, submitted).await {
        Ok(_) => Ok(remember_browser(Reply::redirect_to(&path(id)), id, browser)),
        Err(error) => {
            let viewer = Viewer::Custodian(share_to_redisplay(share, from_vault.as_deref()));
            refused(&quorum, id, Some(viewer), error).await
        }
    }
}

#[server(prefix = "/quorum", endpoint = "{id}/decline", protocol = HtmlForm<Quorum>)]
async fn decline() -> UiResult {
    let quorum = Decline::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    let account = signed_in_participant().await?;
    let browser = known_browser().unwrap_or_else(|| quorum.backend.entropy.id());
    let reply =
        match quorum.decline(&id, network, Respondent { account: account.as_ref(), browser: Some(browser) }).await {
            Ok(true) => Reply::public_flash(SessionOutcome::Withdrawn, &path(id)),
            Ok(false) => Reply::redirect_to(&path(id)),
            Err(error) => return refused(&quorum, id, None, error).await,
        };
    Ok(remember_browser(reply, id, browser))
}

#[server(prefix = "/quorum", endpoint = "{id}/redeal", protocol = HtmlForm<Quorum>)]
async fn replace_shares() -> UiResult {
    let quorum = ReplaceShares::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    let key = private_key().unwrap_or_default();

    let mut result = quorum.redeal(&id, network, key.expose()).await;
    if resume_after_sign_in(&quorum, id, key.expose(), result.as_ref().err()).await? {
        result = quorum.redeal(&id, network, key.expose()).await;
    }
    if let Err(error @ UseCaseError::Refused(QuorumRefusal::StorageFull)) = result {
        return refused(&quorum, id, Some(Viewer::RequesterReadyToRedeal), error).await;
    }
    // The request's page explains any other refusal by itself.
    none_if_refused(result)?;
    Ok(Reply::redirect_to(&path(id)))
}

#[server(prefix = "/quorum", endpoint = "{id}/end", protocol = HtmlForm<Quorum>)]
async fn end_session() -> UiResult {
    let quorum = EndSession::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    let path = path(id);
    if none_if_refused(quorum.end(&id, network, private_key().unwrap_or_default().expose()).await)?.is_none() {
        // The session could not be ended, for example because this user did not start it. Show its current state.
        return Ok(Reply::redirect_to(&path));
    }
    Ok(Reply::public_flash(SessionOutcome::Ended, &path).page_cookie(PRIVATE_KEY_COOKIE, "", &path, Duration::ZERO))
}

#[server(prefix = "/quorum", endpoint = "{id}/remove", protocol = HtmlForm<Quorum>)]
async fn remove_new_share(share: SecretText) -> UiResult {
    let quorum = RemoveNewShare::state();
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    match quorum.remove_new_share(&id, client_network().await?, share.text()).await {
        Ok(()) => Ok(Reply::public_flash(SessionOutcome::Removed, &path(id))),
        Err(error) => refused(&quorum, id, None, error).await,
    }
}

/// Renders the request's page again, with the reason why one of its forms was refused.
async fn refused(quorum: &Quorum, id: QuorumId, viewer: Option<Viewer>, error: UseCaseError) -> UiResult {
    let error = FormError::from_use_case(error)?;
    let (status, note) = (error.status, error.show());
    show_who_is_signed_in().await?;
    Ok(match quorum.progress(&id).await {
        Ok(progress) => reply(quorum, id, progress, viewer, Some(note)).await?.status(status),
        Err(error) => Missing::session(&error.into_refusal()?).reply(),
    })
}

/// Renders the request's page. Without a `viewer`, the page depends on how this person has answered so far.
async fn reply(
    quorum: &Quorum,
    id: QuorumId,
    progress: Progress,
    viewer: Option<Viewer>,
    note: Option<NoteView>,
) -> UiResult {
    // Anybody may see the new shares, because each is encrypted for its custodian.
    if let Some(Redeal { threshold, custodians, new_shares: Some(set) }) = progress.redeal {
        if quorum.are_retired(&set, threshold).await? {
            return Ok(Missing::ReplacedShares(id).reply());
        }
        let names = custodians.into_iter().map(|custodian| custodian.name).collect();
        return Ok(SharesView::new(set, threshold.into(), names, Some(id))
            .with_purpose(progress.purpose)
            .reply(None, note));
    }

    let trial = Trial::load(&progress);
    let is_trial = trial.is_some();
    let viewer = if is_adding_share() && !progress.is_reconstructed {
        Some(Viewer::Custodian(trial.and_then(|trial| trial.next_share(&progress)).unwrap_or_default()))
    } else {
        viewer
    };
    let reader = if matches!(viewer, None | Some(Viewer::Custodian(_))) {
        let account = signed_in_participant().await?;
        quorum.responder(&id, Respondent { account: account.as_ref(), browser: known_browser() })
    } else {
        Responder::default()
    };
    let (viewer, note) = match (viewer, progress.answer_of(&reader)) {
        (Some(viewer), _) => (viewer, note),
        (None, None) => (Viewer::Custodian(SecretText::default()), note),
        (None, Some(ResponseKind::Declined)) => (
            Viewer::Custodian(SecretText::default()),
            note.or_else(|| Some(NoteView::info(message!("quorum-declined")))),
        ),
        (None, Some(answer)) => (Viewer::Answered(answer), note),
    };
    // In "Try it with a sample", offer neither the vault nor a sign-in link, because the sample's shares are not in any
    // vault and its visitor needs no account.
    let needs_holder =
        matches!(viewer, Viewer::RequesterSignedOut) || (matches!(viewer, Viewer::Custodian(_)) && !is_trial);
    let holder = if needs_holder { Holder::for_request(id).await? } else { Holder::default() };

    let scripts = ["countdown.js", "copy.js", "quorum.js", SCAN_SCRIPT, SEND_SCRIPT];
    let page = view! { <SessionPage id progress viewer reader holder note is_trial site=SiteInfo::current() /> };
    Ok(Reply::page(t!("quorum-session-title"), &scripts, page))
}
