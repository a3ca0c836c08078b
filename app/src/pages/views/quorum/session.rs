//! The page of a session, for custodians and for the requester.

use leptos::prelude::*;

use super::QuorumNote;
use super::redeal::new_custodians;
use crate::i18n::time;
use crate::pages::parts::{
    AtEnd, ButtonLink, Card, CopyBox, Countdown, Digits, Disclosure, Fact, Facts, Heading, Kind, Moment, Note,
    NoteView, OneButton, Plain, PostForm, QrCode, Submit, TextArea, TimeRing,
};
use crate::quorum::Progress;
use postern_core::model::{Secret, Timestamp};

#[derive(Clone, Debug)]
pub struct SessionView {
    /// This page's own path.
    pub here: String,
    /// The path of its events (`text/event-stream`).
    pub events: String,
    pub now: Timestamp,
    pub progress: Progress,
    pub note: Option<NoteView>,
    pub role: Role,
}

#[derive(Clone, Debug)]
pub enum Role {
    Custodian {
        /// The target of the form. Field: `share`.
        action: String,
        /// The text that was refused.
        typed: Secret<String>,
        /// The path of the module that reads QR codes.
        reader: Option<String>,
    },
    /// The requester, whose browser has the session's private key.
    Requester {
        link: String,
        /// Present once enough custodians have agreed.
        code: Option<CodeView>,
        /// The target of the form that replaces the shares, once enough custodians have agreed to it.
        redeal: Option<String>,
        /// The target of the form that ends the session.
        end: String,
    },
}

#[derive(Clone, Debug)]
pub struct CodeView {
    pub digits: Secret<String>,
    pub left_secs: u64,
    /// The number of seconds for which each code is valid.
    pub period_secs: u64,
}

pub fn session(page: SessionView) -> impl IntoView {
    let SessionView { here, events, now, progress, note, role } = page;
    let (heading, lede) = match role {
        Role::Custodian { .. } if progress.redeal.is_some() => {
            (t!("quorum-redeal-custodian-heading"), t!("quorum-redeal-custodian-intro"))
        }
        Role::Requester { .. } if progress.redeal.is_some() => {
            (t!("quorum-redeal-requester-heading"), t!("quorum-redeal-requester-intro"))
        }
        Role::Custodian { .. } => (t!("quorum-custodian-heading"), t!("quorum-custodian-intro")),
        Role::Requester { code: Some(_), .. } => (t!("quorum-code-heading"), t!("quorum-code-intro")),
        Role::Requester { .. } => (t!("quorum-requester-heading"), t!("quorum-requester-intro")),
    };
    let is_dealer = matches!(role, Role::Requester { .. });
    let facts = facts(&progress, now, is_dealer);
    let plan = progress.redeal.clone().map(new_custodians);
    let (again, shown) = (here.clone(), progress.to_json());
    let (code, rest) = match role {
        Role::Custodian { action, typed, reader } => {
            (None, custodian(&progress, action, (typed, reader), note.as_ref()))
        }
        Role::Requester { link, code, redeal, end } => {
            (code.map(|code| show(code, here)).or(redeal.map(offer_redeal)), dealer(&progress, now, link, end))
        }
    };
    view! {
        <Plain class="quorum">
            <Heading title=heading lede=lede />
            {note.map(|note| view! { <Note note=note /> })}
            {code}
            <div id="live" data-events=events data-shown=shown data-whole=is_dealer.then_some("")>
                {facts}
            </div>
            {plan}
            {rest}
            <p class="quiet">{t!("quorum-live")}" "<a href=again>{t!("quorum-refresh")}</a></p>
        </Plain>
    }
}

/// Renders the state of the session, which `public/quorum.js` updates.
fn facts(progress: &Progress, now: Timestamp, is_dealer: bool) -> AnyView {
    let Progress { prefix, reason: why, provided, waiting, threshold, ends_at, .. } = progress.clone();
    let who = (!is_dealer).then(|| {
        view! {
            <Fact name=t!("quorum-who")>
                {t!("quorum-who-text")}" "<span class="badge unverified">{t!("quorum-unverified")}</span>
            </Fact>
        }
    });
    let reason = if why.is_empty() { t!("quorum-no-reason") } else { why };
    view! {
        <Card>
            <Facts>
                {who}
                <Fact name=if is_dealer { t!("quorum-reason-of-yours") } else { t!("quorum-reason") }>{reason}</Fact>
                <Fact name=t!("quorum-group")><code>{prefix}</code></Fact>
                <Fact name=t!("quorum-agreed")>
                    <span role="status">{t!("quorum-agreed-count", waiting = waiting, provided = provided, threshold = threshold)}</span>
                </Fact>
                <Fact name=t!("quorum-until")>
                    <Moment at=ends_at />
                    {format!(" {}", t!("quorum-expires-in", duration = time::rounded_duration(now.secs_until(ends_at))))}
                </Fact>
            </Facts>
        </Card>
    }
    .into_any()
}

fn custodian(
    progress: &Progress,
    action: String,
    (typed, reader): (Secret<String>, Option<String>),
    note: Option<&NoteView>,
) -> AnyView {
    if progress.is_complete() {
        let text = if progress.redeal.is_some() { t!("quorum-redeal-complete") } else { t!("quorum-complete") };
        return view! { <p class="complete">{text}</p> }.into_any();
    }
    let refused = note.is_some_and(NoteView::is_alert);
    let (tek, command) = (progress.tek.clone(), encrypt_command(&progress.tek));
    view! {
        <Card>
            <PostForm once=true action=action class="stack">
                <TextArea
                    label=t!("quorum-share-to-give")
                    name="share"
                    value=typed.expose().clone()
                    rows=4
                    hint=t!("quorum-share-to-give-hint")
                    refused=refused
                    mono=true
                >
                    {reader.map(|reader| from_picture("share", reader))}
                </TextArea>
                <Submit label=t!("quorum-agree") />
            </PostForm>
            <Disclosure summary=t!("quorum-encrypt")>
                <p class="quiet">{t!("quorum-encrypt-text")}</p>
                <pre class="key example"><code>{command}</code></pre>
                <CopyBox
                    id="tek"
                    text=tek
                    label=t!("quorum-public-key")
                    copy=t!("quorum-copy-public-key")
                    copied=t!("quorum-copied")
                    not_copied=t!("quorum-not-copied")
                />
            </Disclosure>
        </Card>
    }
    .into_any()
}

fn dealer(progress: &Progress, now: Timestamp, link: String, end: String) -> AnyView {
    let dropped = (!progress.dropped.is_empty()).then(|| {
        let title = |refusal| QuorumNote::refused(refusal, now).title();
        let each = progress.dropped.iter().map(|refusal| view! { <li>{title(refusal)}</li> }).collect_view();
        view! {
            <section class="section" aria-labelledby="dropped-title">
                <h2 id="dropped-title">{t!("quorum-dropped")}</h2>
                <ul class="dropped">{each}</ul>
            </section>
        }
    });
    let others = (!progress.is_complete()).then(|| link_for_others(link));
    view! {
        {others}
        {dropped}
        <div class="actions">
            <OneButton once=true action=end label=t!("quorum-end") kind=Kind::Danger />
            <span class="quiet">{t!("quorum-end-text")}</span>
        </div>
    }
    .into_any()
}

/// Renders the link to a page for the other custodians, also as a QR code.
pub(super) fn link_for_others(link: String) -> AnyView {
    view! {
        <Card>
            <div class="share-body">
                <QrCode text=link.clone() label=t!("quorum-link-qr-label") />
                <CopyBox
                    id="link"
                    text=link
                    label=t!("quorum-link")
                    copy=t!("quorum-copy-link")
                    copied=t!("quorum-copied")
                    not_copied=t!("quorum-not-copied")
                />
            </div>
        </Card>
    }
    .into_any()
}

fn offer_redeal(action: String) -> AnyView {
    view! {
        <Card>
            <p>{t!("quorum-redeal-text")}</p>
            <OneButton once=true action=action label=t!("quorum-redeal") />
        </Card>
    }
    .into_any()
}

fn show(CodeView { digits, left_secs, period_secs }: CodeView, here: String) -> AnyView {
    view! {
        <Card class="quorum-code">
            <h2>{t!("quorum-code")}</h2>
            <p class="code-line" role="status">
                <Digits code=digits.expose().clone() />
                <TimeRing left=left_secs period=period_secs />
            </p>
            <p class="quiet" aria-live="off">
                <Countdown text=countdown!("quorum-code-left") secs=left_secs at_end=AtEnd::Reload />
            </p>
            <p>
                <ButtonLink label=t!("quorum-new-code") href=here kind=Kind::Outlined />
            </p>
        </Card>
    }
    .into_any()
}

/// Renders the button that fills a field from a picture of a QR code. It is hidden until `public/quorum.js` shows it.
pub(super) fn from_picture(field: &'static str, reader: String) -> AnyView {
    view! {
        <p class="copy picture" hidden=true data-picture=field data-reader=reader data-none=t!("quorum-no-picture")>
            <label class="button outlined small">
                {t!("quorum-picture")} <input type="file" accept="image/*" class="unseen" />
            </label>
            <span class="copy-said" role="status"></span>
        </p>
    }
    .into_any()
}

/// The command that encrypts a share to a session.
fn encrypt_command(tek: &str) -> String {
    format!("age -a -r {tek} share.txt")
}
