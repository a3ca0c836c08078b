//! Components that several quorum pages share.

use http::StatusCode;
use postern_core::model::{DrillId, QuorumId};
use postern_web::ui::prelude::*;

use crate::error::QuorumRefusal;
use crate::paths;

/// The portal's origin and the current time, for display on the quorum pages.
#[derive(Clone)]
pub struct SiteInfo {
    pub origin: String,
    pub now: Timestamp,
}

impl SiteInfo {
    pub fn current() -> Self {
        Self { origin: site().origin(), now: site().now() }
    }
}

/// Returns the custodian's name. If the name is empty, returns a numbered placeholder such as "Person 3".
pub fn custodian_name(name: String, index: usize) -> String {
    if name.is_empty() { t!("quorum-unnamed", index = index) } else { name }
}

/// Returns the name under which the pages show a split secret. This is the secret's purpose, such as "Domain
/// registrar", or the prefix of its shares if no purpose was given.
pub fn account_name(purpose: &str, prefix: &str) -> String {
    if purpose.is_empty() { prefix } else { purpose }.to_owned()
}

/// Renders user-supplied text in bold. The text is wrapped in `<bdi>`, so that right-to-left text cannot reorder the
/// sentence around it.
pub fn emphasised(text: String) -> AnyView {
    view! { <strong><bdi>{text}</bdi></strong> }.into_any()
}

/// Renders a page with one card, and with secondary text and links (`remarks`) below the card.
#[component]
pub fn CardWithRemarks(remarks: AnyView, children: Children) -> impl IntoView {
    view! {
        <CardPage class="remarked">
            <div class="card-page quorum-card">{children()}</div>
            <div class="remarks">{remarks}</div>
        </CardPage>
    }
}

/// A link that looks like a card.
#[component]
pub fn TaskLink(icon: IconName, words: Message, #[prop(into)] href: String) -> impl IntoView {
    view! {
        <a class="item task" href=href>
            <span class="item-icon"><Icon name=icon /></span>
            <span class="item-words"><strong>{words.title}</strong>" "<span class="item-facts">{words.text}</span></span>
            <Icon name=IconName::ArrowRight />
        </a>
    }
}

/// Draws a share as one slice of a pie chart: slice number `index` out of `size`. Both numbers are strings, because
/// inside a `<template>` they are placeholders that a script fills in.
#[component]
pub fn Wedge(#[prop(into)] index: String, #[prop(into)] size: String) -> impl IntoView {
    let dashes = format!("0 {index} 1 {size}");
    let length: Option<u8> = size.parse().ok();
    view! {
        <svg class="wedge" viewBox="0 0 4 4" aria-hidden="true">
            <circle cx="2" cy="2" r="1" pathLength=length stroke-dasharray=dashes />
        </svg>
    }
}

/// Shows the link that the user should send to the other custodians, as text to copy and as a QR code to scan.
#[component]
pub fn InviteLink(link: String, kind: Kind) -> impl IntoView {
    view! {
        <div class="invite-link">
            <p class="key" dir="ltr"><code id="link" translate="no" role="group" aria-label=t!("quorum-link")>{link.clone()}</code></p>
            <CopyText of="link" label=t!("quorum-copy-link") class=kind.class() />
            <Disclosure summary=t!("quorum-link-qr")>
                <QrCode text=link label=t!("quorum-link-qr-label") />
            </Disclosure>
        </div>
    }
}

/// A button that copies the text of the element with the id `of`.
#[component]
pub fn CopyText(#[prop(into)] of: String, label: String, class: &'static str) -> impl IntoView {
    view! { <CopyButton of copy=label copied=t!("quorum-copied") not_copied=t!("quorum-not-copied") class icon=IconName::Copy /> }
}

/// A link back to `/quorum`, for pages that have no navigation bar.
#[component]
pub fn HomeLink() -> impl IntoView {
    view! { <div class="links"><ButtonLink label=t!("quorum-to-quorum") href=Page::QUORUM.path() kind=Kind::Quiet /></div> }
}

/// The script that unhides [`ScanButton`] and handles its clicks.
pub const SCAN_SCRIPT: &str = "quorum/scan.js";

/// A button that scans a QR code, with the camera or from a picture, and puts its text into the enclosing field. The
/// page must load [`SCAN_SCRIPT`].
#[component]
pub fn ScanButton() -> impl IntoView {
    view! {
        <button type="button" class="button quiet small scan" hidden=true data-press="scan">{t!("quorum-scan")}</button>
        <dialog
            class="modal quorum-dialog"
            aria-label=t!("quorum-scan")
            data-dialog="scan"
            data-no-camera=t!("quorum-no-camera")
            data-no-code=t!("quorum-no-picture")
            data-failed=t!("quorum-script-failed")
        >
            <video class="camera" playsinline="" muted="" data-camera=""></video>
            <p role="status"></p>
            <label class="button outlined">{t!("quorum-picture")}<input type="file" accept="image/*" class="unseen" /></label>
            <button type="button" class="button quiet" data-press="cancel-scan">{t!("quorum-cancel")}</button>
        </dialog>
    }
}

/// Renders templates for the error messages that a page's scripts show when they fail or the connection is insecure.
#[component]
pub fn ScriptFailures() -> impl IntoView {
    view! {
        <NoteTemplate when="insecure" note=NoteView::refused(message!("quorum-insecure")) />
        <NoteTemplate when="failed" note=NoteView::refused(message!("quorum-script-failed")) />
    }
}

/// Why a session or drill cannot be shown.
#[derive(Clone, Copy)]
pub enum Missing {
    /// The session expired, or the requester ended it earlier.
    Expired,
    /// The requester has just ended the session from this browser.
    Ended,
    /// The session never existed, or ended more than a day ago.
    UnknownSession,
    UnknownDrill,
    /// This browser has just deleted a drill, or the last of a replacement's new shares.
    Deleted,
    /// The shares of the request were replaced.
    ReplacedRequest,
    /// The shares that the drill checks were replaced.
    ReplacedDrill(DrillId),
    /// The new shares that the request had created were replaced in turn.
    ReplacedShares(QuorumId),
}

impl Missing {
    pub fn session(refusal: &QuorumRefusal) -> Self {
        match refusal {
            QuorumRefusal::SessionEnded => Self::Expired,
            QuorumRefusal::Retired => Self::ReplacedRequest,
            _ => Self::UnknownSession,
        }
    }

    pub const fn status(self) -> StatusCode {
        if matches!(self, Self::UnknownSession | Self::UnknownDrill) { StatusCode::NOT_FOUND } else { StatusCode::GONE }
    }

    pub fn message(self) -> Message {
        match self {
            Self::Expired => message!("quorum-expired"),
            Self::Ended => message!("quorum-ended"),
            Self::UnknownSession => message!("quorum-unknown"),
            Self::UnknownDrill => message!("quorum-no-drill"),
            Self::Deleted => message!("quorum-deleted"),
            Self::ReplacedRequest => Message::new(t!("quorum-outdated"), t!("quorum-outdated", "request")),
            Self::ReplacedDrill(_) => Message::new(t!("quorum-outdated"), t!("quorum-outdated", "drill")),
            Self::ReplacedShares(_) => Message::new(t!("quorum-outdated"), t!("quorum-outdated", "shares")),
        }
    }

    pub fn reply(self) -> Reply {
        Reply::page(self.message().title, &[], view! { <MissingPage missing=self /> }).status(self.status())
    }
}

#[component]
pub fn MissingPage(missing: Missing) -> impl IntoView {
    let Message { title, text } = missing.message();
    let delete = match missing {
        Missing::ReplacedDrill(id) => Some((paths::delete_drill(id), t!("quorum-delete-drill"))),
        Missing::ReplacedShares(id) => Some((paths::remove_new_share(id), t!("quorum-outdated", "delete"))),
        _ => None,
    };
    view! {
        <CardPage>
            <Emblem icon=IconName::Clock />
            <Heading title lede=text />
            <ButtonLink label=t!("quorum-to-quorum") href=Page::QUORUM.path() />
            {delete.map(|(action, label)| view! { <ButtonForm action label kind=Kind::Outlined /> })}
        </CardPage>
    }
}
