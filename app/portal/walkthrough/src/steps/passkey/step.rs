//! The walkthrough's passkey step, which `/passkeys` shows to anonymous visitors.

use postern_core::factor::passkey::is_demo_key;
use postern_sign_in::factors::passkey::{NoScriptNote, ScriptNotes, WithoutPasskey};
use postern_web::ui::prelude::*;

use super::explanation::Explanation;
use super::forms::{RegistrationForm, UseDemoKey, verification_form};
use super::list::KeyList;
use crate::attacks::Target;
use crate::progress::NextStep;
use crate::steps::layout::{StepHeading, VerifiedStep};

/// The view model of the passkey step.
pub(super) struct PasskeyStep {
    pub list: KeyList,
    pub note: Option<NoteView>,
    pub next: Option<NextStep>,
    pub origin: String,
    pub offers_demo_key: bool,
    /// Whether browsers allow WebAuthn at `origin`.
    pub allows_webauthn: bool,
    pub explanation: Option<Explanation>,
    pub target: Option<Target>,
}

impl PasskeyStep {
    pub fn render(self) -> AnyView {
        if self.list.last_used().is_some() { self.verified() } else { self.unverified() }
    }

    fn unverified(self) -> AnyView {
        let is_registered = self.has_own_key();
        let Self { list, note, origin, offers_demo_key, allows_webauthn, .. } = self;
        let (title, lede) = if is_registered {
            (t!("webauthn-unverified-heading"), t!("webauthn-unverified-intro"))
        } else {
            (t!("passkey-step-create"), t!("passkey-step-create", "intro"))
        };
        let unsupported = if offers_demo_key {
            message!("passkey-step-unsupported")
        } else {
            message!("webauthn-browser-unsupported")
        };

        let own_key = own_key_option(is_registered, allows_webauthn);
        let demo_key_kind = if allows_webauthn { Kind::Outlined } else { Kind::Filled };
        let demo_key = offers_demo_key.then(|| demo_key_option(demo_key_kind));
        let keys = (!list.keys.is_empty()).then(|| {
            let open = list.flash.refusal().is_some() || list.flash.outcome().is_some_and(|it| it != Outcome::KeyAdded);
            view! { <Disclosure summary=t!("passkey-step-manage") open>{list.render()}</Disclosure> }
        });

        view! {
            <Heading title lede />
            <ScriptNotes note origin registers=true unsupported />
            <Card class="key-options">{own_key}{demo_key}</Card>
            {keys}
        }
        .into_any()
    }

    fn verified(self) -> AnyView {
        let verify = self.has_own_key().then(|| verification_form(t!("webauthn-verify"), Kind::Outlined));
        let Self { list, note, next, origin, explanation, target, offers_demo_key, .. } = self;
        let demo_key = offers_demo_key
            .then(|| view! { <ButtonForm action=UseDemoKey::PATH label=t!("demo-key", "use") kind=Kind::Outlined /> });
        let diagram = explanation.as_ref().map(Explanation::diagram);
        let findings = explanation.map(Explanation::findings);

        // Drop the "verified" banner, because the heading already reports the success.
        let note = note.filter(|_| list.flash.outcome() != Some(Outcome::KeyVerified));
        let open = note.is_some();
        let summary = if verify.is_some() || offers_demo_key {
            t!("passkey-step-verify-or-manage")
        } else {
            t!("passkey-step-manage")
        };

        view! {
            <StepHeading title=t!("passkey-step-works") lede=t!("passkey-lesson") next />
            <VerifiedStep diagram target findings summary open>
                <ScriptNotes note origin registers=true />
                {verify}
                {demo_key}
                {list.render()}
            </VerifiedStep>
        }
        .into_any()
    }

    fn has_own_key(&self) -> bool {
        self.list.keys.iter().any(|key| !is_demo_key(&key.record))
    }
}

fn own_key_option(is_registered: bool, allows_webauthn: bool) -> AnyView {
    let content = if allows_webauthn {
        let (text, form) = if is_registered {
            (t!("passkey-step-own", "sign"), verification_form(t!("webauthn-try-now"), Kind::Filled))
        } else {
            let form = view! {
                <RegistrationForm><WithoutPasskey /><Submit label=t!("passkey-step-create") /></RegistrationForm>
            };
            (t!("passkey-step-own", "create"), form.into_any())
        };
        view! { <p class="quiet">{text}</p><NoScriptNote>{t!("webauthn-no-scripts-text")}</NoScriptNote>{form} }
            .into_any()
    } else {
        view! { <Note note=NoteView::info(message!("webauthn-insecure-origin")) /> }.into_any()
    };

    view! {
        <section class="key-option">
            <Emblem icon=IconName::Laptop />
            <h2>{t!("passkey-step-own")}</h2>
            {content}
        </section>
    }
    .into_any()
}

fn demo_key_option(kind: Kind) -> AnyView {
    view! {
        <section class="key-option simulated">
            <Emblem icon=IconName::Key />
            <h2>{t!("demo-key")}</h2>
            <p class="quiet">{t!("demo-key", "text")}</p>
            <ButtonForm action=UseDemoKey::PATH label=t!("demo-key", "use") kind />
        </section>
    }
    .into_any()
}
