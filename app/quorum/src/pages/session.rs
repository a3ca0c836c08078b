//! `/quorum/{id}`: custodians approve a request, and the requester gets the code or creates the new shares.

use std::time::Duration;

use postern_core::model::{QuorumId, Secret, Timestamp};
use postern_identity::i18n::{CountdownMessage, Message, time};
use postern_web::ui::page_cookie::{page_cookie, public_flash};
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};

use super::components::{InviteLink, Missing, QrUpload, SiteInfo, custodian_name};
use super::form::{FormError, into_refusal, path_id, quorum_context};
use super::shares::SharesView;
use crate::error::{QuorumRefusal, UseCaseError};
use crate::pasted::is_armored;
use crate::recipient::fingerprint;
use crate::records::Redeal;
use crate::service::{Code, NewSession, Progress, Quorum, ShareStatus, SubmittedShare};

/// The cookie with the session's private key, which only the requester's browser has.
const PRIVATE_KEY_COOKIE: &str = "postern-quorum";

pub fn routes() -> Routes {
    Routes::new()
        .public_page("/quorum/{id}", load_page)
        .public_form::<SubmitShare>()
        .public_form::<ReplaceShares>()
        .public_form::<EndSession>()
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum SessionOutcome {
    ShareCounted,
    ShareWaiting,
    Ended,
}

/// The current user's role in the quorum session, which determines the available actions.
pub enum Viewer {
    /// An approver. Holds the rejected input, if any, to refill the share field.
    Custodian(Input),
    RequesterWaiting,
    RequesterWithCode(Code),
    RequesterReadyToRedeal,
}

fn path(id: QuorumId) -> String {
    format!("{}/{id}", Page::QUORUM)
}

fn private_key() -> Option<Secret<String>> {
    page_cookie(PRIVATE_KEY_COOKIE, |key| key.starts_with("AGE-SECRET-KEY-1").then(|| key.to_owned().into()))
}

pub fn redirect_to_new_session(session: &NewSession) -> Reply {
    let path = path(session.id);
    let max_age = Duration::from_secs(site().now().secs_until(session.expires_at));
    Reply::redirect_to(&path).page_cookie(PRIVATE_KEY_COOKIE, session.private_key.expose(), &path, max_age)
}

async fn load_page() -> UiResult {
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    let (viewer, error) = identify_viewer(id).await?;
    let outcome = public_flash();
    let note = error.or(match outcome {
        Some(SessionOutcome::ShareCounted) => Some(NoteView::done(message!("quorum-joined"))),
        Some(SessionOutcome::ShareWaiting) => Some(NoteView::done(message!("quorum-waits"))),
        Some(SessionOutcome::Ended) | None => None,
    });

    let reply = match expect_context::<Quorum>().progress(&id).await {
        // Everybody with the link sees the new shares. Only their custodians can decrypt them.
        Ok(Progress {
            redeal: Some(Redeal { threshold, custodians, new_shares: Some(share_set) }),
            expires_at,
            ..
        }) => {
            let names = custodians.into_iter().map(|custodian| custodian.name).collect();
            SharesView::new(share_set, threshold.into(), names, Some(expires_at)).reply()
        }
        Ok(progress) => reply(id, progress, viewer, note),
        Err(error) => match into_refusal(error)? {
            QuorumRefusal::SessionEnded if outcome == Some(SessionOutcome::Ended) => Missing::Ended.reply(),
            refusal => Missing::session(&refusal).reply(),
        },
    };
    Ok(reply.clear_public_flash(&path(id)))
}

/// Determines the viewer's role from the private key cookie, plus any error to display. Decrypts pending shares.
async fn identify_viewer(id: QuorumId) -> UiResult<(Viewer, Option<NoteView>)> {
    let Some(key) = private_key() else { return Ok((Viewer::Custodian(Input::default()), None)) };
    let (quorum, network) = quorum_context().await?;
    let mut viewer = quorum.code(&id, network, key.expose()).await.map(Viewer::RequesterWithCode);
    let is_redeal = matches!(viewer, Err(UseCaseError::Refused(QuorumRefusal::ReplacesShares)));
    if is_redeal {
        viewer = quorum.check_redeal(&id, network, key.expose()).await.map(|()| Viewer::RequesterReadyToRedeal);
    }
    let refusal = match viewer {
        Ok(viewer) => return Ok((viewer, None)),
        Err(error) => into_refusal(error)?,
    };
    Ok(match refusal {
        QuorumRefusal::Forged | QuorumRefusal::TooManyRequests { .. } => {
            (Viewer::RequesterWaiting, Some(FormError::new(&refusal, site().now()).note))
        }
        QuorumRefusal::Incomplete { .. } => (Viewer::RequesterWaiting, None),
        _ if is_redeal => (Viewer::RequesterWaiting, None),
        // The key belongs to another session, or this one has ended.
        _ => (Viewer::Custodian(Input::default()), None),
    })
}

#[server(prefix = "/quorum", endpoint = "{id}/shares", protocol = HtmlForm)]
async fn submit_share(share: Input) -> UiResult {
    let (quorum, network) = quorum_context().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    let text = share.text();
    let submitted = if is_armored(text) { SubmittedShare::Encrypted(text) } else { SubmittedShare::Plain(text) };
    let error = match quorum.submit_share_after_viewing(&id, network, submitted).await {
        Ok(ShareStatus::Counted) => return Ok(Reply::public_flash(SessionOutcome::ShareCounted, &path(id))),
        Ok(ShareStatus::Waiting) => return Ok(Reply::public_flash(SessionOutcome::ShareWaiting, &path(id))),
        Err(error) => FormError::from_use_case(error)?,
    };
    Ok(match quorum.progress(&id).await {
        Ok(progress) => reply(id, progress, Viewer::Custodian(share), Some(error.note)).status(error.status),
        Err(error) => Missing::session(&into_refusal(error)?).reply(),
    })
}

#[server(prefix = "/quorum", endpoint = "{id}/redeal", protocol = HtmlForm)]
async fn replace_shares() -> UiResult {
    let (quorum, network) = quorum_context().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    match quorum.redeal(&id, network, private_key().unwrap_or_default().expose()).await {
        // Redirect either way: the session page shows the new shares or the error.
        Ok(()) | Err(UseCaseError::Refused(_)) => Ok(Reply::redirect_to(&path(id))),
        Err(UseCaseError::InternalError(error)) => Err(error.into()),
    }
}

#[server(prefix = "/quorum", endpoint = "{id}/end", protocol = HtmlForm)]
async fn end_session() -> UiResult {
    let (quorum, network) = quorum_context().await?;
    let Some(id) = path_id().await? else { return Ok(Missing::UnknownSession.reply()) };
    let path = path(id);
    if let Err(error) = quorum.end(&id, network, private_key().unwrap_or_default().expose()).await {
        // The session has already ended or this is not the requester; the session page covers both cases.
        return into_refusal(error).map(|_| Reply::redirect_to(&path));
    }
    Ok(Reply::public_flash(SessionOutcome::Ended, &path).page_cookie(PRIVATE_KEY_COOKIE, "", &path, Duration::ZERO))
}

fn reply(id: QuorumId, progress: Progress, viewer: Viewer, note: Option<NoteView>) -> Reply {
    let page = view! { <SessionPage id progress viewer note site=SiteInfo::current() /> };
    Reply::page(t!("quorum-session-title"), &["countdown.js", "copy.js", "local-time.js", "quorum.js"], page)
}

#[component]
pub fn SessionPage(
    id: QuorumId,
    progress: Progress,
    viewer: Viewer,
    note: Option<NoteView>,
    site: SiteInfo,
) -> impl IntoView {
    let is_requester = !matches!(viewer, Viewer::Custodian(_));
    let is_redeal = progress.redeal.is_some();
    let (title, lede) = match (&viewer, is_redeal) {
        (Viewer::Custodian(_), true) => (t!("quorum-redeal-custodian-heading"), t!("quorum-redeal-custodian-intro")),
        (Viewer::Custodian(_), false) => (t!("quorum-custodian-heading"), t!("quorum-custodian-intro")),
        (Viewer::RequesterWithCode(_), _) => (t!("quorum-code-heading"), t!("quorum-code-intro")),
        (_, true) => (t!("quorum-redeal-requester-heading"), t!("quorum-redeal-requester-intro")),
        (_, false) => (t!("quorum-requester-heading"), t!("quorum-requester-intro")),
    };
    let now = site.now;
    let events = format!("{}/events", path(id));

    let actions = match &viewer {
        Viewer::Custodian(_) if progress.is_complete() => {
            let text = if is_redeal { t!("quorum-redeal-complete") } else { t!("quorum-complete") };
            view! { <p class="complete">{text}</p> }.into_any()
        }
        Viewer::Custodian(share) => {
            let recipient = progress.public_key.clone();
            let refused = note.as_ref().is_some_and(NoteView::is_alert);
            view! { <ShareForm id share=share.clone() refused recipient qr_reader=site.qr_reader /> }.into_any()
        }
        _ => view! { <RequesterActions id progress=progress.clone() site /> }.into_any(),
    };
    let result = match viewer {
        Viewer::RequesterWithCode(code) => Some(view! { <CodeCard id code /> }.into_any()),
        Viewer::RequesterReadyToRedeal => Some(view! { <RedealCard id /> }.into_any()),
        Viewer::Custodian(_) | Viewer::RequesterWaiting => None,
    };

    view! {
        <SingleColumn class="quorum">
            <Heading title lede />
            {note.map(|note| view! { <Note note /> })}
            {result}
            <div id="live" data-events=events data-shown=progress.to_json() data-whole=is_requester.then_some("")>
                <ProgressCard progress=progress.clone() now is_requester />
            </div>
            {progress.redeal.map(|redeal| view! { <NewCustodians redeal /> })}
            {actions}
            <p class="quiet">{t!("quorum-live")}" "<a href=path(id)>{t!("quorum-refresh")}</a></p>
        </SingleColumn>
    }
}

/// The state of the session, which `public/quorum.js` keeps up to date.
#[component]
fn ProgressCard(progress: Progress, now: Timestamp, is_requester: bool) -> impl IntoView {
    let Progress { prefix, reason, provided, waiting, threshold, expires_at, .. } = progress;
    let requester = (!is_requester).then(|| {
        view! {
            <Fact name=t!("quorum-who")>
                {t!("quorum-who-text")}" "<span class="badge unverified">{t!("quorum-unverified")}</span>
            </Fact>
        }
    });
    let reason = if reason.is_empty() { t!("quorum-no-reason") } else { reason };

    view! {
        <Card>
            <Facts>
                {requester}
                <Fact name=if is_requester { t!("quorum-reason-of-yours") } else { t!("quorum-reason") }>{reason}</Fact>
                <Fact name=t!("quorum-group")><code>{prefix}</code></Fact>
                <Fact name=t!("quorum-agreed")>
                    <span role="status">{t!("quorum-agreed-count", waiting = waiting, provided = provided, threshold = threshold)}</span>
                </Fact>
                <Fact name=t!("quorum-until")>
                    <TimeOfDay at=expires_at />
                    {format!(" {}", t!("quorum-expires-in", duration = time::rounded_duration(now.secs_until(expires_at))))}
                </Fact>
            </Facts>
        </Card>
    }
}

#[component]
fn NewCustodians(redeal: Redeal) -> impl IntoView {
    let threshold = redeal.threshold;
    let size = redeal.custodians.len();
    let rows = (1..).zip(redeal.custodians).map(|(index, custodian)| {
        let name = custodian_name(custodian.name, index);
        view! { <Fact name><code class="mono">{fingerprint(&custodian.recipient)}</code></Fact> }
    });
    view! {
        <section class="section" aria-labelledby="new-title">
            <h2 id="new-title">{t!("quorum-redeal-title")}</h2>
            <Card>
                <Facts>
                    {rows.collect_view()}
                    <Fact name=t!("quorum-needed")>{t!("quorum-needed-of", threshold = &threshold, size = &size)}</Fact>
                </Facts>
                <p class="quiet">{t!("quorum-fingerprint-hint")}</p>
                <pre class="key example"><code>"age-keygen -y key.txt | sha256sum\nssh-keygen -lf key.pub"</code></pre>
            </Card>
        </section>
    }
}

#[component]
fn ShareForm(id: QuorumId, share: Input, refused: bool, recipient: String, qr_reader: Option<String>) -> impl IntoView {
    let command = format!("age -a -r {recipient} share.txt");
    view! {
        <Card>
            <PostForm once=true action={action::<SubmitShare>(id)} class="stack">
                <TextArea
                    label=t!("quorum-share-to-give")
                    name=field!(SubmitShare.share)
                    value=share.text()
                    rows=4
                    hint=t!("quorum-share-to-give-hint")
                    refused=refused
                    mono=true
                >
                    {qr_reader.map(|reader| view! { <QrUpload field=field!(SubmitShare.share) reader /> })}
                </TextArea>
                <Submit label=t!("quorum-agree") />
            </PostForm>
            <Disclosure summary=t!("quorum-encrypt")>
                <p class="quiet">{t!("quorum-encrypt-text")}</p>
                <pre class="key example"><code>{command}</code></pre>
                <CopyBox
                    id="tek"
                    text=recipient
                    label=t!("quorum-public-key")
                    copy=t!("quorum-copy-public-key")
                    copied=t!("quorum-copied")
                    not_copied=t!("quorum-not-copied")
                />
            </Disclosure>
        </Card>
    }
}

#[component]
fn RequesterActions(id: QuorumId, progress: Progress, site: SiteInfo) -> impl IntoView {
    let dropped = (!progress.dropped.is_empty()).then(|| {
        let title = |refusal| match FormError::new(refusal, site.now).note.text {
            NoteText::Message(Message { title, .. }) | NoteText::CountdownMessage(CountdownMessage { title, .. }) => {
                title
            }
        };
        let items = progress.dropped.iter().map(|refusal| view! { <li>{title(refusal)}</li> }).collect_view();
        view! {
            <section class="section" aria-labelledby="dropped-title">
                <h2 id="dropped-title">{t!("quorum-dropped")}</h2>
                <ul class="dropped">{items}</ul>
            </section>
        }
    });

    let link = (!progress.is_complete()).then(|| format!("{}{}", site.origin, path(id)));
    view! {
        {link.map(|link| view! { <InviteLink link /> })}
        {dropped}
        <div class="actions">
            <ButtonForm once=true action={action::<EndSession>(id)} label=t!("quorum-end") kind=Kind::Danger />
            <span class="quiet">{t!("quorum-end-text")}</span>
        </div>
    }
}

#[component]
fn RedealCard(id: QuorumId) -> impl IntoView {
    view! {
        <Card>
            <p>{t!("quorum-redeal-text")}</p>
            <ButtonForm once=true action={action::<ReplaceShares>(id)} label=t!("quorum-redeal") />
        </Card>
    }
}

#[component]
fn CodeCard(id: QuorumId, code: Code) -> impl IntoView {
    view! {
        <Card class="quorum-code">
            <h2>{t!("quorum-code")}</h2>
            <p class="code-line" role="status">
                <Digits code=code.digits.expose().clone() />
                <TimeRing left=code.expires_in period=code.period />
            </p>
            <p class="quiet" aria-live="off">
                <Countdown text=countdown!("quorum-code-left") secs=code.expires_in at_end=OnExpiry::Reload />
            </p>
            <p>
                <ButtonLink label=t!("quorum-new-code") href=path(id) kind=Kind::Outlined />
            </p>
        </Card>
    }
}
