//! WebAuthn forms and status messages, which `public/webauthn.js` and `public/passkeys.js` control in the browser.

use data_encoding::BASE64URL_NOPAD;
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest};
use postern_web::ui::prelude::*;

use super::service::PasskeyDetails;
use crate::hooks::{DemoKeyPanel, hooks};

/// Returns the form that asks for a passkey at sign-in and step-up.
pub(super) fn challenge_form(request: ChallengeRequest<'_>) -> ChallengeForm {
    let note = request.state(&PasskeyWording { key_name: request.choice.name.clone(), in_challenge: true }).note;
    let hooks = hooks().filter(|_| request.credential.is_none());
    let demo_key = match hooks.and_then(|hooks| hooks.demo_key_panel(request.is_sign_in)) {
        Some(DemoKeyPanel { view: panel, is_only_key: true }) => {
            let note = view! { <Note note /> }.into_any();
            return ChallengeForm { note, form: with_demo_panel((), Some(panel)) };
        }
        panel => panel.map(|panel| panel.view),
    };

    let text =
        if request.has_alternatives { t!("webauthn-no-scripts-others") } else { t!("webauthn-no-scripts-alone") };
    let advice = match (request.has_alternatives, request.is_sign_in) {
        (true, _) => t!("webauthn-challenge-unsupported", "others"),
        (false, true) => t!("webauthn-challenge-unsupported", "sign-in"),
        // This advice is shown if the browser lacks WebAuthn. It does not suggest another factor, because a step-up may
        // accept only passkeys.
        (false, false) => t!("webauthn-challenge-unsupported", "step-up"),
    };
    let unsupported = Message::new(t!("webauthn-challenge-unsupported"), advice);

    let banner = view! {
        <NoScriptNote>{text}</NoScriptNote>
        <ScriptNotes note origin=request.origin unsupported />
    };

    let form = view! {
        <CeremonyForm action=request.action options=request.key_options ceremony="get" credential=request.credential>
            <Submit label=t!("webauthn-challenge") icon=IconName::Key />
        </CeremonyForm>
    };
    ChallengeForm { note: banner.into_any(), form: with_demo_panel(form, demo_key) }
}

/// Returns the passkey sign-in form.
///
/// If the user has just tried a removed passkey, `removed` is its credential ID in unpadded base64url. The page then
/// asks the browser to delete its copy of that passkey.
pub fn passkey_form(
    note: Option<NoteView>,
    removed: Option<&str>,
    action: &'static str,
    origin: &str,
) -> ChallengeForm {
    let removed = removed.map(|id| view! { <template data-removed-passkey=id.to_owned()></template> });
    let cancelled = Some(Message::new(t!("webauthn-browser-cancelled"), t!("sign-in-other-device", "text")));
    let banner = view! {
        <ScriptNotes note origin cancelled />
        {removed}
    };
    let form = view! {
        <CeremonyForm action options="/api/v1/passkeys/authentication" ceremony="get" autofill=true>
            <input type="hidden" name="stay" value="" />
            <Submit label=t!("webauthn-passkey") icon=IconName::Key />
        </CeremonyForm>
    };
    ChallengeForm { note: banner.into_any(), form: form.into_any() }
}

/// Where a new passkey is to be stored.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum PasskeyLocation {
    /// The browser suggests where to store the passkey.
    Any,
    /// On a phone or tablet, which scans the browser's QR code (the `hybrid` transport).
    AnotherDevice,
}

/// Returns a form that registers a passkey without asking for a name. `flash` holds the result of the previous
/// submission, if any.
pub fn create_passkey_form(
    flash: &FlashMessage,
    action: String,
    location: PasskeyLocation,
    origin: &str,
    now: Timestamp,
) -> ChallengeForm {
    let note = match (flash.outcome(), flash.refusal()) {
        (Some(Outcome::SubmitAgain), _) => Some(NoteView::done(message!("step-up-confirmed"))),
        // Use the default wording for `NotEnrolled`. `PasskeyWording` would say that a passkey is missing, which makes
        // no sense while the user is creating one.
        (_, Some(gone @ Refusal::NotEnrolled)) => Some(describe(gone, now, &DefaultWording)),
        _ => flash.note(now, &PasskeyWording { key_name: None, in_challenge: false }),
    };
    let hybrid = location == PasskeyLocation::AnotherDevice;
    let (label, cancelled) = if hybrid {
        (t!("passkey-on-phone"), Some(message!("passkey-on-phone-cancelled")))
    } else {
        (t!("passkey-create"), None)
    };

    let banner = view! {
        <NoScriptNote>{t!("passkey-no-scripts")}</NoScriptNote>
        <ScriptNotes note origin registers=true cancelled />
    };
    let form = view! {
        <CeremonyForm action options="/api/v1/security-keys/registration" ceremony="create" hybrid>
            {(!hybrid).then(|| view! { <WithoutPasskey /> })}
            <Submit label icon=IconName::Key />
        </CeremonyForm>
    };
    ChallengeForm { note: banner.into_any(), form: form.into_any() }
}

/// A checkbox for registering a security key as a second factor only (a non-discoverable credential). In some browsers,
/// that is the only way to register a security key that has no PIN.
///
/// The checkbox is hidden until a registration fails.
#[component]
pub fn WithoutPasskey() -> impl IntoView {
    view! {
        <p hidden=true data-without-passkey="">
            <label class="tick">
                <input type="checkbox" />
                <span>{t!("webauthn-without-passkey")}</span>
            </label>
        </p>
    }
}

/// The script that tells the browser's password manager the account's current name, and which passkeys were removed.
pub const PASSKEYS_SCRIPT: &str = "passkeys.js";

/// Embeds the account's name and the IDs of its removed passkeys in the page. JavaScript reports them to the password
/// manager, which can then update its entries.
#[component]
pub fn Passkeys(details: Option<PasskeyDetails>) -> impl IntoView {
    details.map(|PasskeyDetails { user, name, removed }| {
        view! { <template data-removed-passkeys=removed.join(" ") data-user=user data-name=name></template> }
    })
}

/// A form that submits a WebAuthn response. It needs JavaScript, so it is hidden until the script has loaded.
#[component]
pub fn CeremonyForm(
    #[prop(into)] action: String,
    /// The URL from which the client script fetches the WebAuthn options.
    #[prop(into)]
    options: String,
    /// The `navigator.credentials` method to call: `create` or `get`.
    ceremony: &'static str,
    /// Whether to enable passkey autofill (conditional mediation).
    #[prop(optional)]
    autofill: bool,
    /// Whether to create the credential on another device.
    #[prop(optional)]
    hybrid: bool,
    /// The credential ID of the only passkey that the browser should offer. If `None`, browsers prefer a passkey on the
    /// local device.
    #[prop(optional_no_strip)]
    credential: Option<Vec<u8>>,
    children: Children,
) -> impl IntoView {
    view! {
        <form
            method="post"
            action=with_return_address(&action)
            class="ceremony"
            novalidate=true
            hidden=true
            data-ceremony=ceremony
            data-options=options
            data-offered=autofill.then_some("")
            data-hybrid=hybrid.then_some("")
            data-credential=credential.map(|id| BASE64URL_NOPAD.encode(&id))
        >
            {submission_token()}
            <input type="hidden" name="answer" value="" />
            {children()}
        </form>
    }
}

/// Renders the status message of a passkey form. Also embeds hidden messages that JavaScript can show instead, for
/// example when the user cancels the browser's prompt.
#[component]
pub fn ScriptNotes(
    note: Option<NoteView>,
    #[prop(into)] origin: String,
    /// Whether the page registers a passkey, and so needs the error messages for registration too.
    #[prop(optional)]
    registers: bool,
    /// The message for browsers without WebAuthn, such as an app's web view.
    #[prop(default = message!("webauthn-browser-unsupported"))]
    unsupported: Message,
    /// Overrides the default message for a passkey prompt that was cancelled or timed out.
    #[prop(optional_no_strip)]
    cancelled: Option<Message>,
) -> impl IntoView {
    let is_insecure = use_context::<Site>().is_some_and(|site| !site.allows_webauthn());
    let with_cause = |message| if is_insecure { message!("webauthn-insecure-origin") } else { message };

    let mut errors = vec![
        ("cancelled", cancelled.clone().unwrap_or_else(|| message!("webauthn-browser-cancelled"))),
        ("pin", message!("webauthn-browser-pin")),
        ("elsewhere", with_cause(message!("webauthn-browser-elsewhere", origin = origin))),
        ("unsupported", with_cause(unsupported)),
        ("often", message!("webauthn-browser-rate-limited")),
        ("away", message!("webauthn-browser-unavailable")),
        ("failed", message!("webauthn-browser-failed")),
    ];
    if registers {
        errors.push(("cancelled-new", cancelled.unwrap_or_else(|| message!("webauthn-browser-cancelled-new"))));
        errors.push(("already", message!("webauthn-already-registered")));
    }
    view! {
        <div class="says" data-says=""><Note note /></div>
        <NoteTemplate when="waiting" note=NoteView::info(message!("webauthn-browser-waiting")) />
        {errors.into_iter().map(|(when, text)| view! { <NoteTemplate when note=NoteView::refused(text) /> }).collect_view()}
    }
}

/// The note for browsers without JavaScript.
#[component]
pub fn NoScriptNote(children: Children) -> impl IntoView {
    view! {
        <NoScript>
            <div class="note wait">
                <p class="note-title">{t!("webauthn-no-scripts")}</p>
                <p>{children()}</p>
            </div>
        </NoScript>
    }
}

/// Error messages for passkey forms.
pub struct PasskeyWording {
    /// The name of the passkey that was used, if known.
    pub key_name: Option<String>,
    /// Whether the form is on the sign-in or step-up page. Messages there must not advise adding or removing a passkey,
    /// because the user cannot do that before they have authenticated.
    pub in_challenge: bool,
}

impl Wording for PasskeyWording {
    fn missing(&self) -> Message {
        message!("webauthn-missing")
    }

    fn locked(&self) -> Message {
        message!("webauthn-locked", contact = contact())
    }

    fn gone(&self) -> Message {
        message!("webauthn-gone")
    }

    fn exists(&self) -> Message {
        message!("webauthn-already-registered")
    }

    fn unknown_key(&self) -> Message {
        if self.in_challenge { message!("webauthn-unknown-key-in-challenge") } else { message!("webauthn-unknown-key") }
    }

    fn cloned(&self) -> Message {
        let key = self.key_name.clone().unwrap_or_else(|| t!("webauthn-this-key"));
        if self.in_challenge {
            Message::new(t!("webauthn-cloned-in-challenge", key = key), t!("webauthn-cloned-in-challenge", "text"))
        } else {
            Message::new(t!("webauthn-cloned", key = key), t!("webauthn-cloned", "text"))
        }
    }
}
