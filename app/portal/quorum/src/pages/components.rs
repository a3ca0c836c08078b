//! Components that several quorum pages share.

use http::StatusCode;
use postern_core::model::EmailAddress;
use postern_web::ui::prelude::*;

use crate::error::QuorumRefusal;
use crate::service::Progress;

/// Returns the URL path of a script in `public/`.
pub fn script_path(name: &str) -> Option<String> {
    site().assets.script(name).map(|script| script.path.clone())
}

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

/// Returns the name, or "Custodian 3" if it is empty.
pub fn custodian_name(name: String, index: usize) -> String {
    if name.is_empty() { t!("quorum-unnamed", index = index) } else { name }
}

/// Returns a display name for a set of shares, such as "Registrar (UF6FKOEX)". The name says what the secret is for,
/// followed by the ID with which each share starts.
pub fn group_name(Progress { purpose, prefix, .. }: &Progress) -> String {
    if purpose.is_empty() { t!("quorum-unnamed-group", prefix = prefix) } else { format!("{purpose} ({prefix})") }
}

/// Shows the invitation link for other custodians, as text and as a QR code.
#[component]
pub fn InviteLink(link: String) -> impl IntoView {
    view! {
        <div class="invite-link">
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
    }
}

/// Shows the requester's verified email address, or a warning if there is none. Names are not shown, because a
/// requester could type a name to impersonate somebody.
#[component]
pub fn RequestedBy(label: String, address: Option<EmailAddress>) -> impl IntoView {
    let (who, text, tone) = match address {
        Some(address) => {
            // Show Punycode, because a Unicode domain can look exactly like the organisation's (a homograph attack).
            let address = address.to_punycode();
            (view! { <Address address /> }.into_any(), t!("quorum-verified"), Tone::Positive)
        }
        None => (t!("quorum-who-unknown").into_any(), t!("quorum-unverified"), Tone::Warning),
    };

    view! {
        <div class="item requested-by">
            <span class="item-icon"><Icon name=IconName::User /></span>
            <p class="item-words"><span class="item-facts">{label}</span>" "<strong>{who}</strong></p>
            <Badge text tone />
        </div>
    }
}

/// A link back to `/quorum`, for pages that have no navigation bar.
#[component]
pub fn HomeLink() -> impl IntoView {
    view! { <div class="links"><ButtonLink label=t!("quorum-to-quorum") href=Page::QUORUM.path() kind=Kind::Quiet /></div> }
}

/// The script that unhides [`QrButtons`] and handles their clicks.
pub const QR_SCRIPT: &str = "quorum/qr-buttons.js";

/// Buttons that read a QR code into the enclosing text field. The page must load [`QR_SCRIPT`].
#[component]
pub fn QrButtons(
    /// Whether to offer scanning with the camera, in addition to choosing an image file.
    #[prop(optional)]
    camera: bool,
) -> impl IntoView {
    view! {
        <div class="copy picture" hidden=true data-qr="" data-none=t!("quorum-no-picture") data-failed=t!("quorum-script-failed")>
            {camera.then(|| view! { <Camera /> })}
            <label class="button quiet small">
                {t!("quorum-picture")} <input type="file" accept="image/*" class="unseen" />
            </label>
            <span class="copy-said" role="status"></span>
        </div>
    }
}

/// The scan button, and the camera preview dialog that `public/vault/page/camera.js` opens.
#[component]
fn Camera() -> impl IntoView {
    view! {
        <button type="button" class="button quiet small" data-press="scan" data-no-camera=t!("quorum-no-camera")>
            {t!("quorum-scan")}
        </button>
        <dialog class="camera-dialog" aria-label=t!("quorum-scan") data-dialog="camera">
            <video playsinline="" muted="" data-camera=""></video>
            <button type="button" class="button quiet" data-press="cancel-scan">{t!("quorum-cancel")}</button>
        </dialog>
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
}

impl Missing {
    pub fn session(refusal: &QuorumRefusal) -> Self {
        if *refusal == QuorumRefusal::SessionEnded { Self::Expired } else { Self::UnknownSession }
    }

    pub const fn status(self) -> StatusCode {
        if matches!(self, Self::Expired | Self::Ended) { StatusCode::GONE } else { StatusCode::NOT_FOUND }
    }

    pub fn reply(self) -> Reply {
        Reply::page(t!("quorum-ended-title"), &[], view! { <MissingPage missing=self /> }).status(self.status())
    }
}

#[component]
pub fn MissingPage(missing: Missing) -> impl IntoView {
    let Message { title, text } = match missing {
        Missing::Expired => message!("quorum-expired"),
        Missing::Ended => message!("quorum-ended"),
        Missing::UnknownSession => message!("quorum-unknown"),
        Missing::UnknownDrill => message!("quorum-no-drill"),
    };
    view! {
        <CardPage>
            <Emblem icon=IconName::Clock />
            <Heading title lede=text />
            <ButtonLink label=t!("quorum-to-quorum") href=Page::QUORUM.path() />
        </CardPage>
    }
}
