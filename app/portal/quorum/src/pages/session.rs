//! `/quorum/{id}`: custodians approve a request, and the requester gets the code or creates the new shares.

use std::time::Duration;

use axum::extract::Path;
use postern_core::engine::none_if_refused;
use postern_core::model::{QuorumId, Secret};
use postern_identity::i18n::{CountdownMessage, time};
use postern_web::ui::page_cookie::{page_cookie, public_flash};
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};

use super::components::{InviteLink, Missing, QR_SCRIPT, QrButtons, RequestedBy, SiteInfo, custodian_name, group_name};
use super::form::{FormError, client_network, path_id};
use super::own_requests;
use super::shares::SharesView;
use super::trial::{Trial, trial_guide};
use crate::error::{QuorumRefusal, UseCaseError};
use crate::pasted::is_armored;
use crate::paths::session as path;
use crate::recipient::fingerprint;
use crate::records::Redeal;
use crate::service::{Code, NEW_SHARES_RETENTION, NewQuorumSession, Progress, Quorum, ShareStatus, SubmittedShare};

/// The cookie with the session's private key, which only the requester's browser has.
const PRIVATE_KEY_COOKIE: &str = "postern-quorum";

pub fn routes() -> Router<Quorum> {
    Router::new()
        .route("/quorum/{id}", get(load_page))
        .merge(sessionless_form::<SubmitShare>().below_page())
        .merge(sessionless_form::<ReplaceShares>().below_page())
        .merge(sessionless_form::<EndSession>().below_page())
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum SessionOutcome {
    ShareCounted,
    ShareWaiting,
    Ended,
}

/// The current user's role in the quorum session, which determines the available actions.
pub enum Viewer {
    /// A custodian who can approve the request. Holds the text that prefills the share field.
    Custodian(SecretText),
    RequesterWaiting,
    RequesterWithCode(Code),
    RequesterReadyToRedeal,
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

async fn load_page(State(quorum): State<Quorum>, Path(id): Path<String>) -> UiResult {
    let Ok(id) = id.parse() else { return Ok(Missing::UnknownSession.reply()) };
    let (viewer, error) = identify_viewer(&quorum, id).await?;
    // The page with the code reloads itself, which must not keep an idle person signed in.
    if !matches!(viewer, Viewer::RequesterWithCode(_)) {
        let _: Option<SignedIn> = extract().await?;
    }

    let outcome = public_flash();
    let is_custodian = matches!(viewer, Viewer::Custodian(_));
    let note = error.or(match outcome.filter(|_| is_custodian) {
        Some(SessionOutcome::ShareCounted) => Some(NoteView::done(message!("quorum-joined"))),
        Some(SessionOutcome::ShareWaiting) => Some(NoteView::done(message!("quorum-waits"))),
        Some(SessionOutcome::Ended) | None => None,
    });

    let reply = match quorum.progress(&id).await {
        // The session has created new shares. Anybody may see them, because each is encrypted for its custodian.
        Ok(Progress {
            redeal: Some(Redeal { threshold, custodians, new_shares: Some(share_set) }),
            expires_at,
            purpose,
            ..
        }) => {
            let names = custodians.into_iter().map(|custodian| custodian.name).collect();
            SharesView::new(share_set, threshold.into(), names, Some(expires_at)).with_purpose(purpose).reply()
        }
        Ok(progress) => reply(id, progress, viewer, note),
        Err(error) => match error.into_refusal()? {
            QuorumRefusal::SessionEnded if outcome == Some(SessionOutcome::Ended) => Missing::Ended.reply(),
            refusal => Missing::session(&refusal).reply(),
        },
    };
    Ok(reply.clear_public_flash(&path(id)))
}

/// Returns the user's role in the session, and any error to display. A user whose cookie holds the session's private
/// key is the requester. For the requester, this also tries to reconstruct the secret.
async fn identify_viewer(quorum: &Quorum, id: QuorumId) -> UiResult<(Viewer, Option<NoteView>)> {
    let Some(key) = private_key() else { return Ok((Viewer::Custodian(SecretText::default()), None)) };
    let network = client_network().await?;

    let mut viewer = quorum.code(&id, network, key.expose()).await.map(Viewer::RequesterWithCode);
    let is_redeal = matches!(viewer, Err(UseCaseError::Refused(QuorumRefusal::ReplacesShares)));
    if is_redeal {
        viewer = quorum.check_redeal(&id, network, key.expose()).await.map(|()| Viewer::RequesterReadyToRedeal);
    }

    let refusal = match viewer {
        Ok(viewer) => return Ok((viewer, None)),
        Err(error) => error.into_refusal()?,
    };
    Ok(match refusal {
        QuorumRefusal::Forged | QuorumRefusal::TooManyRequests { .. } => {
            (Viewer::RequesterWaiting, Some(FormError::new(&refusal, site().now()).note))
        }
        QuorumRefusal::Incomplete { .. } => (Viewer::RequesterWaiting, None),
        _ if is_redeal => (Viewer::RequesterWaiting, None),
        // The cookie has the wrong private key, or the session has ended. Treat the user as an ordinary custodian.
        _ => (Viewer::Custodian(SecretText::default()), None),
    })
}

#[server(prefix = "/quorum", endpoint = "{id}/shares", protocol = HtmlForm<Quorum>)]
async fn submit_share(share: SecretText) -> UiResult {
    let quorum = SubmitShare::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    let text = share.text();
    let submitted = if is_armored(text) { SubmittedShare::Encrypted(text) } else { SubmittedShare::Plain(text) };
    let error = match quorum.submit_share_after_viewing(&id, network, submitted).await {
        Ok(ShareStatus::Counted) => return Ok(Reply::public_flash(SessionOutcome::ShareCounted, &path(id))),
        Ok(ShareStatus::Waiting) => return Ok(Reply::public_flash(SessionOutcome::ShareWaiting, &path(id))),
        Err(error) => FormError::from_use_case(error)?,
    };
    let _: Option<SignedIn> = extract().await?;
    Ok(match quorum.progress(&id).await {
        Ok(progress) => reply(id, progress, Viewer::Custodian(share), Some(error.note)).status(error.status),
        Err(error) => Missing::session(&error.into_refusal()?).reply(),
    })
}

#[server(prefix = "/quorum", endpoint = "{id}/redeal", protocol = HtmlForm<Quorum>)]
async fn replace_shares() -> UiResult {
    let quorum = ReplaceShares::state();
    let network = client_network().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    // Redirect even if the request is refused, because the session page shows either the new shares or the error.
    none_if_refused(quorum.redeal(&id, network, private_key().unwrap_or_default().expose()).await)?;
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

fn reply(id: QuorumId, progress: Progress, viewer: Viewer, note: Option<NoteView>) -> Reply {
    let trial = Trial::load(&progress);
    let is_trial = trial.is_some();
    let viewer = trial.and_then(|trial| trial.played_share(&progress)).map_or(viewer, Viewer::Custodian);

    let page = view! { <SessionPage id progress viewer note is_trial site=SiteInfo::current() /> };
    Reply::page(t!("quorum-session-title"), &["countdown.js", "copy.js", "quorum.js", QR_SCRIPT], page)
}

#[component]
pub fn SessionPage(
    id: QuorumId,
    progress: Progress,
    viewer: Viewer,
    note: Option<NoteView>,
    is_trial: bool,
    site: SiteInfo,
) -> impl IntoView {
    let is_requester = !matches!(viewer, Viewer::Custodian(_));
    let title = heading(&viewer, &progress);
    let lede = t!("quorum-share-for", purpose = group_name(&progress));
    let guide = is_trial.then(|| trial_guide(id, &progress, is_requester));
    let events = format!("{}/events", path(id));
    let shown = progress.to_json();
    let summary =
        if is_requester { requester_summary(&progress, site.now) } else { custodian_summary(&progress, site.now) };
    let dropped = (is_requester && !progress.dropped.is_empty()).then(|| dropped_shares(&progress.dropped, site.now));
    let end = (is_requester && progress.can_end).then(|| {
        view! { <ButtonForm once=true action={action::<EndSession>(id)} label=t!("quorum-end") kind=Kind::Danger /> }
    });

    let has_code = matches!(viewer, Viewer::RequesterWithCode(_));
    let task = match viewer {
        Viewer::Custodian(share) => custodian_task(id, &progress, share, note.as_ref()),
        Viewer::RequesterWaiting => invitation(format!("{}{}", site.origin, path(id)), &progress),
        Viewer::RequesterWithCode(code) => view! { <CurrentCode code /> }.into_any(),
        Viewer::RequesterReadyToRedeal => view! { <RedealForm id /> }.into_any(),
    };
    let steps = if has_code { (task, guide).into_any() } else { (guide, task).into_any() };
    let new_custodians = progress.redeal.map(|redeal| view! { <NewCustodians redeal /> });

    view! {
        <CardPage class="quorum-card">
            <Heading title lede />
            <Note note />
            <div id="live" class="stack" data-events=events data-shown=shown data-whole=is_requester.then_some("")>
                {summary}
            </div>
            {dropped}
            {new_custodians}
            {steps}
            <div class="links">
                <ButtonLink label=t!("quorum-refresh") href=path(id) kind=Kind::Quiet />
                {end}
            </div>
        </CardPage>
    }
}

fn heading(viewer: &Viewer, progress: &Progress) -> String {
    let missing = usize::from(progress.threshold).saturating_sub(progress.provided);
    match (viewer, progress.redeal.is_some()) {
        (Viewer::Custodian(_), true) => t!("quorum-redeal-custodian-heading"),
        (Viewer::Custodian(_), false) => t!("quorum-custodian-heading"),
        (Viewer::RequesterWithCode(_), _) => t!("quorum-code-heading"),
        (_, true) => t!("quorum-redeal-requester-heading"),
        // Enough custodians have approved, but the request is stuck, for example on a forged share or a rate limit.
        (_, false) if missing == 0 => t!("quorum-session-title"),
        (_, false) => t!("quorum-requester-heading", missing = missing),
    }
}

/// Renders the number of approvals, which `public/quorum.js` keeps up to date.
fn approval_count(progress: &Progress) -> AnyView {
    let Progress { waiting, provided, threshold, .. } = *progress;
    let count = t!("quorum-agreed-count", waiting = waiting, provided = provided, threshold = threshold);
    view! { <span role="status">{count}</span> }.into_any()
}

fn requester_summary(progress: &Progress, now: Timestamp) -> AnyView {
    let is_approved = (0..usize::from(progress.threshold)).map(|index| index < progress.provided);
    let segments = is_approved.map(|it| view! { <span class=it.then_some("approved")></span> }).collect_view();
    let count = embed(&t!("quorum-agreed-with-you", count = SLOT), approval_count(progress));
    let expiry = time_left(now.secs_until(progress.expires_at));
    let reason = progress.reason.clone();
    let reason =
        (!reason.is_empty()).then(|| view! { <Facts><Fact name=t!("quorum-reason-of-yours")>{reason}</Fact></Facts> });

    view! {
        <div class="approvals">
            <div aria-hidden="true">{segments}</div>
            <p>{count}</p>
            <p>{expiry}</p>
        </div>
        {reason}
    }
    .into_any()
}

/// Renders the time until the session expires: a live countdown in the last hour, and a rounded duration before that.
fn time_left(secs: u64) -> AnyView {
    if Duration::from_secs(secs) > Duration::from_hours(1) {
        t!("quorum-expires-in", time = time::rounded_duration(secs)).into_any()
    } else {
        view! { <Countdown text=countdown!("quorum-expires-in") secs short=true /> }.into_any()
    }
}

fn custodian_summary(progress: &Progress, now: Timestamp) -> AnyView {
    let ago = progress.started_at.and_then(|at| time::ago(at, now));
    let label = ago.map_or_else(|| t!("quorum-who"), |ago| t!("quorum-who-and-when", ago = ago));
    let address = progress.requested_by.clone();
    let warning = address.is_none().then(|| view! { <p class="unverified">{t!("quorum-unverified-warning")}</p> });

    let reason = if progress.reason.is_empty() {
        t!("quorum-no-reason").into_any()
    } else {
        let text = progress.reason.clone();
        view! { <q><bdi>{text}</bdi></q><p class="quiet">{t!("quorum-typed")}</p> }.into_any()
    };
    let count = approval_count(progress);
    let duration = time::rounded_duration(now.secs_until(progress.expires_at));
    let allows = if progress.redeal.is_some() {
        t!("quorum-allows-redeal", duration = duration)
    } else {
        t!("quorum-allows-codes", duration = duration)
    };

    view! {
        <RequestedBy label address />
        {warning}
        <Facts>
            <Fact name=t!("quorum-reason")>{reason}</Fact>
            <Fact name=t!("quorum-agreed")>{count}</Fact>
            <Fact name=t!("quorum-allows")>{allows}</Fact>
        </Facts>
    }
    .into_any()
}

/// Renders the form in which a custodian submits their share. The form is left out once enough custodians have
/// approved, or just after this custodian has approved.
fn custodian_task(id: QuorumId, progress: &Progress, share: SecretText, note: Option<&NoteView>) -> AnyView {
    let is_redeal = progress.redeal.is_some();
    if progress.is_complete() {
        let text = if is_redeal { t!("quorum-redeal-complete") } else { t!("quorum-complete") };
        return view! { <p class="panel">{text}</p> }.into_any();
    }
    if note.is_some_and(|note| note.kind == NoteKind::Done) {
        return ().into_any();
    }

    let refused = note.is_some();
    let label = t!("quorum-share-to-give", group = group_name(progress));
    let warning = is_redeal
        .then(|| view! { <p class="unverified">{t!("quorum-redeal-custodian-intro")}" "{t!("quorum-old-shares")}</p> });
    let advice = progress.requested_by.is_some().then(|| view! { <p class="footnote">{t!("quorum-unexpected")}</p> });
    let recipient = progress.public_key.clone();

    view! {
        {warning}
        <PostForm once=true action={action::<SubmitShare>(id)} class="stack">
            <TextArea label name=field!(SubmitShare.share) value=share.text() rows=4 refused mono=true>
                <QrButtons camera=true />
            </TextArea>
            <Submit label=t!("quorum-agree") />
        </PostForm>
        {advice}
        <EncryptionHelp recipient />
    }
    .into_any()
}

#[component]
fn EncryptionHelp(recipient: String) -> impl IntoView {
    let command = format!("age -a -r {recipient} share.txt");
    view! {
        <Disclosure summary=t!("quorum-encrypt")>
            <p class="quiet">{t!("quorum-encrypt-text")}</p>
            <pre class="key one-piece"><code>{command}</code></pre>
            <CopyBox
                id="tek"
                text=recipient
                label=t!("quorum-public-key")
                copy=t!("quorum-copy-public-key")
                copied=t!("quorum-copied")
                not_copied=t!("quorum-not-copied")
            />
        </Disclosure>
    }
}

#[component]
fn NewCustodians(redeal: Redeal) -> impl IntoView {
    let threshold = redeal.threshold;
    let size = redeal.custodians.len();
    let rows = (1..).zip(redeal.custodians).map(|(index, custodian)| {
        let name = custodian_name(custodian.name, index);
        view! { <Fact name><code>{fingerprint(&custodian.recipient)}</code></Fact> }
    });

    view! {
        <section class="stack" aria-labelledby="new-title">
            <div>
                <h2 id="new-title">{t!("quorum-redeal-title")}</h2>
                <p class="hint">{t!("quorum-typed")}</p>
            </div>
            <Facts>
                {rows.collect_view()}
                <Fact name=t!("quorum-needed")>{t!("quorum-needed-of", threshold = &threshold, size = &size)}</Fact>
            </Facts>
            <p class="hint">{t!("quorum-fingerprint-hint")}</p>
            <pre class="key one-piece"><code>"age-keygen -y key.txt | sha256sum\nssh-keygen -lf key.pub"</code></pre>
        </section>
    }
}

fn invitation(link: String, progress: &Progress) -> AnyView {
    let text =
        if progress.redeal.is_some() { t!("quorum-redeal-requester-intro") } else { t!("quorum-requester-intro") };
    view! { <InviteLink link /><p class="footnote">{text}</p> }.into_any()
}

fn dropped_shares(refusals: &[QuorumRefusal], now: Timestamp) -> AnyView {
    let title = |refusal| match FormError::new(refusal, now).note.text {
        NoteText::Message(Message { title, .. }) | NoteText::CountdownMessage(CountdownMessage { title, .. }) => title,
    };
    let items = refusals.iter().map(|refusal| view! { <li>{title(refusal)}</li> }).collect_view();

    view! {
        <section class="panel" aria-labelledby="dropped-title">
            <h2 id="dropped-title">{t!("quorum-dropped")}</h2>
            <ul class="points">{items}</ul>
        </section>
    }
    .into_any()
}

#[component]
fn RedealForm(id: QuorumId) -> impl IntoView {
    let days = NEW_SHARES_RETENTION.as_secs() / 86_400;
    view! {
        <p>{t!("quorum-redeal-text", days = days)}</p>
        <ButtonForm once=true action={action::<ReplaceShares>(id)} label=t!("quorum-redeal") />
    }
}

#[component]
fn CurrentCode(code: Code) -> impl IntoView {
    view! {
        <div class="panel quorum-code">
            <p role="status">
                <Digits code=code.digits.expose().clone() />
                <TimeRing left=code.expires_in period=code.period />
            </p>
            <p class="footnote" aria-live="off">
                <Countdown text=countdown!("quorum-code-left") secs=code.expires_in at_end=OnExpiry::Reload />
            </p>
        </div>
    }
}
