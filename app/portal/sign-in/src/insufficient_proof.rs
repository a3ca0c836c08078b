//! Explains to the user why they must authenticate again (a step-up), although they have just verified a factor. In the
//! code, the record of such a verification is called a proof.

use postern_core::assurance;
use postern_core::factor::{email_code, passkey};
use postern_core::model::{FactorLevel, Proof};
use postern_core::rules::step_up::MAX_PROOF_AGE;
use postern_web::ui::path::console_passkey_url;
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, PendingStepUp, RefusedForm, ReturnAddress};

/// The reason why a user who has just verified a factor must verify again before a sensitive action.
pub enum InsufficientProof {
    /// The action is in the admin console, but the verified passkey has not been enabled for the console.
    KeyNotConfirmed { id: FactorId, name: String },
    /// The verified passkey is new, and has limited rights until somebody approves it.
    KeyNotApproved { name: String },
    /// The action requires an email code, but the user verified another factor.
    MailboxNeeded,
    /// The action requires a stronger kind of factor.
    TooWeak,
    /// The action is one for which an admin must verify their passkey every time.
    EachChange,
    /// The action would now do something else than what the user has confirmed.
    HasChanged,
    /// The action needs a more recent verification.
    TooOld,
}

impl InsufficientProof {
    /// Determines why the factor that the user has just verified is not enough for the `pending` action. Returns `None`
    /// if the user has verified no factor recently.
    pub fn find(state: &SessionState, pending: &PendingStepUp) -> Option<Self> {
        // A user who comes from the "lost device" page has asked to verify a factor, and needs no explanation.
        if pending.form.page == Page::LOST_DEVICE {
            return None;
        }

        let user = state.user();
        let session = state.session.handle;
        let is_fresh = |proof: &Proof| state.now <= proof.at + MAX_PROOF_AGE;
        let latest = user.proofs(session).last().filter(|proof| is_fresh(proof))?;
        let factor = user.factor(latest.factor)?;
        let kinds: &[FactorKind] = &pending.accepted_kinds;

        if !kinds.contains(&factor.kind) {
            return Some(if kinds == [email_code::KIND] { Self::MailboxNeeded } else { Self::TooWeak });
        }

        let name = factor.name.clone();
        let needs_console_passkey = pending.form.page.is_admin()
            && user.role().is_some()
            && !assurance::role_proof(user, session).is_some_and(is_fresh);
        Some(if needs_console_passkey && !assurance::is_console_passkey(user, factor.id) {
            Self::KeyNotConfirmed { id: factor.id, name }
        } else if kinds == [passkey::KIND] && factor.provenance.needs_approval {
            Self::KeyNotApproved { name }
        } else if pending.has_changed {
            Self::HasChanged
        } else if pending.form.page.is_admin() && !needs_console_passkey {
            Self::EachChange
        } else {
            Self::TooOld
        })
    }

    /// Returns whether the passkey that the user has just verified lacks the rights for the pending action. For
    /// example, the passkey may not be enabled for the admin console.
    pub fn is_wrong_key(state: &SessionState, pending: &PendingStepUp) -> bool {
        match Self::find(state, pending) {
            Some(Self::KeyNotConfirmed { .. }) => true,
            // Decide whether the step-up needs an approved passkey. A passkey that is waiting for approval counts only
            // as much as a one-time code. If the step-up accepts all of the account's second factors, that is enough.
            // If it accepts fewer, it needs more than a code, and this passkey is the wrong one.
            Some(Self::KeyNotApproved { .. }) => {
                assurance::kinds_with_level(state.user(), FactorLevel::Code) != pending.accepted_kinds
            }
            _ => false,
        }
    }

    pub fn view(self, form: &RefusedForm) -> AnyView {
        match self {
            Self::KeyNotConfirmed { id, name } => {
                let title = t!("step-up-not-confirmed", name = &name);
                let message = Message::new(title, t!("step-up-not-confirmed", "text"));
                with_remedy(message, t!("step-up-not-confirmed", "link", name = &name), confirmation_url(id, form))
            }
            Self::KeyNotApproved { name } => {
                let title = t!("step-up-not-approved", name = &name);
                let message = Message::new(title, t!("step-up-not-approved", "text"));
                with_remedy(message, t!("step-up-not-approved", "link"), Page::SECURITY.to_string())
            }
            Self::MailboxNeeded => paragraph(t!("step-up-needs-mailbox")),
            Self::TooWeak => paragraph(t!("step-up-needs-stronger")),
            Self::EachChange => paragraph(t!("step-up-needs-each")),
            Self::HasChanged => view! { <Note note=NoteView::wait(message!("step-up-has-changed")) /> }.into_any(),
            Self::TooOld if form.page.opens_application() => {
                paragraph(t!("step-up-needs-newer", "application", name = form.echoed("host").unwrap_or_default()))
            }
            Self::TooOld => paragraph(t!("step-up-needs-newer")),
        }
    }
}

fn paragraph(text: String) -> AnyView {
    view! { <p class="panel">{text}</p> }.into_any()
}

fn with_remedy(message: Message, label: String, href: String) -> AnyView {
    view! {
        <Note note=NoteView::wait(message) />
        <a class=Kind::Outlined.class() href=href>{label}</a>
    }
    .into_any()
}

/// Returns the URL of the page that enables the passkey `key` for the admin console. The URL includes a return address,
/// so that the user can then continue the interrupted action.
fn confirmation_url(key: FactorId, form: &RefusedForm) -> String {
    let url = console_passkey_url(key);
    let next = if form.is_page() {
        Destination::PageWithQuery(form.page, form.query.clone())
    } else {
        Destination::Page(Page::STEP_UP)
    };

    let address = use_context::<Site>().and_then(|site| ReturnAddress::new(&site, next).ok());
    address.map(|address| address.append_to(&url)).unwrap_or(url)
}
