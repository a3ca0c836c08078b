//! The components of both pages: the form for the settings, the QR code with its key, and a confirmed factor.

use leptos::prelude::*;

use crate::pages::parts::{
    ButtonLink, Card, CodeField, Countdown, Disclosure, Enlarge, Fact, Facts, Heading, KeyBox, Kind, Link, Moment,
    Note, NoteView, OneButton, PostForm, QrCode, Submit, TextField,
};
use crate::web::answer::AnswerState;
use crate::web::path::Page;
use postern_core::factor::oath::Algorithm;
use postern_core::factor::otpauth::Provisioning;
use postern_core::model::{FactorRecord, Timestamp};

/// The scripts of `public/` that these pages load.
pub const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", "copy.js", "submit-code.js"];

/// The targets of the forms that both kinds have. Fields: the settings (begin), `code` (check), `name` (rename); the
/// others have none.
#[derive(Clone, Copy, Debug)]
pub struct Actions {
    pub begin: &'static str,
    pub check: &'static str,
    pub start_over: &'static str,
    pub rename: &'static str,
    pub remove: &'static str,
}

/// Renders the heading, the note and the card of a page.
pub fn stage(title: String, lede: impl Into<String>, note: Option<NoteView>, card: AnyView) -> AnyView {
    view! {
        <Heading title=title lede=lede.into() />
        {note.map(|note| view! { <Note note=note /> })}
        {card}
    }
    .into_any()
}

/// The form that creates a secret, with the settings in a disclosure.
pub struct SettingForm {
    pub action: &'static str,
    pub summary: String,
    pub warning: String,
    /// Whether the disclosure is open, because a setting was refused or changed.
    pub is_open: bool,
    pub algorithm: Algorithm,
    pub digits: u8,
    /// The fields that only this kind has.
    pub more: AnyView,
}

pub fn setting_form(form: SettingForm) -> AnyView {
    let SettingForm { action, summary, warning, is_open, algorithm, digits, more } = form;
    let algorithms = Algorithm::ALL.map(|it| choice("algorithm", it.name().to_owned(), it == algorithm)).collect_view();
    let lengths = [6, 8].map(|it: u8| choice("digits", it.to_string(), it == digits)).collect_view();
    view! {
        <Card>
            <PostForm action=action class="stack">
                <Submit label=t!("oath-show") />
                <p class="quiet">{t!("oath-apps")}</p>
                <Disclosure summary=summary open=is_open>
                    <p class="quiet">{warning}</p>
                    <div class="settings">
                        <fieldset>
                            <legend>{t!("oath-algorithm")}</legend>
                            <div class="choices">{algorithms}</div>
                        </fieldset>
                        <fieldset>
                            <legend>{t!("oath-digits")}</legend>
                            <div class="choices">{lengths}</div>
                        </fieldset>
                        {more}
                    </div>
                </Disclosure>
            </PostForm>
        </Card>
    }
    .into_any()
}

fn choice(name: &'static str, value: String, checked: bool) -> impl IntoView {
    view! {
        <label class="choice">
            <input type="radio" name=name value=value.clone() checked=checked />
            <span>{value}</span>
        </label>
    }
}

/// Renders the hint below a code field: the time to wait, or the attempts left and `of_kind`.
pub fn code_hint(answer: &AnswerState, of_kind: Option<AnyView>) -> AnyView {
    if let Some(secs) = answer.wait_secs {
        return view! { <Countdown text=countdown!("oath-try-in") secs=secs /> }.into_any();
    }
    let left = answer.attempts_left.map(|left| view! { <strong>{t!("oath-attempts-left", count = left)}</strong>" " });
    view! {
        {left}
        {of_kind}
    }
    .into_any()
}

/// An enrolment that waits for its first code.
pub struct Enrolment<'a> {
    pub provisioning: &'a Provisioning,
    /// Seconds until the secret expires.
    pub expires_in_secs: u64,
    /// The description of the settings.
    pub setting: String,
    pub digits: u8,
    /// The hint about the codes of this kind, below the code field.
    pub hint: AnyView,
    /// Content above the disclosure for starting over.
    pub more: Option<AnyView>,
    /// Whether the app does not support the settings, so that the user has to start over with others.
    pub needs_new_setting: bool,
}

pub fn enrolment(enrolment: Enrolment<'_>, answer: &AnswerState, actions: Actions) -> AnyView {
    let Enrolment { provisioning, expires_in_secs, setting, digits, hint, more, needs_new_setting } = enrolment;
    let (uri, key) = (provisioning.uri.expose().clone(), provisioning.key.expose().clone());
    let (refused, tried, hint) = (answer.is_marked, answer.note.is_some(), code_hint(answer, Some(hint)));
    view! {
        <Card>
            // On a phone, the controls come before the QR code, because a phone cannot scan its own screen.
            <div class="scan-card">
                <div class="scan-side">
                    <PostForm once=true action=actions.check>
                        <CodeField label=t!("oath-code") digits=digits refused=refused autofocus=tried hint=hint>
                            <Submit label=t!("oath-confirm") />
                        </CodeField>
                    </PostForm>
                    <p><ButtonLink label=t!("oath-open-in-app") href=uri.clone() kind=Kind::Outlined /></p>
                    <KeyBox
                        key=key
                        label=t!("oath-no-camera")
                        copy=t!("oath-copy")
                        copied=t!("oath-copied")
                        not_copied=t!("oath-not-copied")
                    />
                    <p class="quiet small">{setting}</p>
                </div>
                <Enlarge>
                    <QrCode text=uri label=t!("oath-qr") />
                </Enlarge>
            </div>
            {more}
            <Disclosure summary=t!("oath-restart") open=needs_new_setting>
                <p class="quiet"><Countdown text=countdown!("oath-key-expires") secs=expires_in_secs /></p>
                <p class="quiet">{t!("oath-restart-text")}</p>
                <OneButton action=actions.start_over label=t!("oath-start-over") kind=Kind::Outlined />
            </Disclosure>
        </Card>
    }
    .into_any()
}

/// A confirmed factor in the list of its kind.
pub struct Listed<'a> {
    pub record: &'a FactorRecord,
    /// The description of the settings.
    pub setting: String,
    /// Facts that only this kind has.
    pub facts: Option<AnyView>,
}

/// The confirmed factors of a kind.
pub struct Confirmed<'a> {
    pub list: Vec<Listed<'a>>,
    /// The number of digits of a code, if all factors have as many.
    pub digits: Option<u8>,
    /// The hint about the codes of this kind, below the code field.
    pub hint: AnyView,
    /// Content above the disclosures for renaming and removing the factor.
    pub more: Option<AnyView>,
    /// The label of the button that removes the factor.
    pub remove: String,
    /// A name that was refused.
    pub bad_name: Option<String>,
    /// The link to the next step.
    pub next: Option<Link>,
}

pub fn confirmed(confirmed: Confirmed<'_>, answer: &AnswerState, actions: Actions) -> AnyView {
    let Confirmed { list, digits, hint, more, remove, bad_name, next } = confirmed;
    // A page has at most one filled button: the next step, or else the code form.
    let kind = if next.is_some() { Kind::Outlined } else { Kind::Filled };
    let (refused, tried, hint) = (answer.is_marked, answer.note.is_some(), code_hint(answer, Some(hint)));
    let change = match &list[..] {
        [only] => change(&only.record.name, bad_name, remove, actions),
        // The account page lists each with its own forms.
        _ => view! { <p><ButtonLink label=t!("oath-change") href=Page::Account.path() kind=Kind::Outlined /></p> }
            .into_any(),
    };
    let facts = list.into_iter().map(facts).collect_view();
    view! {
        {next.map(go_on)}
        <Card>
            <PostForm once=true action=actions.check>
                <CodeField label=t!("oath-code") digits=digits refused=refused autofocus=tried hint=hint>
                    <Submit label=t!("oath-verify") kind=kind />
                </CodeField>
            </PostForm>
            {facts}
            {more}
            {change}
        </Card>
    }
    .into_any()
}

fn facts(factor: Listed<'_>) -> AnyView {
    let Listed { record, setting, facts } = factor;
    let used = record.last_used_at.filter(|used| Some(*used) != record.confirmed_at);
    let (name, added) = (record.name.clone(), record.confirmed_at.unwrap_or(record.added_at));
    view! {
        <Facts>
            <Fact name=t!("oath-name")>{name}</Fact>
            <Fact name=t!("oath-setting")>{setting}</Fact>
            {facts}
            <Fact name=t!("oath-added")>
                <Moment at=added />
            </Fact>
            <Fact name=t!("oath-last-used")>{last_used(used)}</Fact>
        </Facts>
    }
    .into_any()
}

/// Renders the forms that rename and remove the only factor of its kind.
fn change(name: &str, bad_name: Option<String>, remove: String, actions: Actions) -> AnyView {
    let (bad, typed) = (bad_name.is_some(), bad_name.unwrap_or_else(|| name.to_owned()));
    view! {
        <Disclosure summary=t!("oath-rename") open=bad>
            <PostForm once=true action=actions.rename>
                <TextField label=t!("oath-new-name") name="name" value=typed maxlength=40 refused=bad autofocus=bad>
                    <Submit label=t!("oath-save-name") kind=Kind::Outlined />
                </TextField>
            </PostForm>
        </Disclosure>
        <Disclosure summary=t!("oath-remove")>
            <p class="quiet">{t!("oath-remove-text")}</p>
            <OneButton once=true action=actions.remove label=remove kind=Kind::Danger />
        </Disclosure>
    }
    .into_any()
}

fn last_used(at: Option<Timestamp>) -> AnyView {
    match at {
        Some(at) => view! { <Moment at=at /> }.into_any(),
        None => t!("oath-not-used").into_any(),
    }
}

/// Renders the button that leads to the next step.
pub fn go_on(next: Link) -> AnyView {
    view! { <p class="next-step"><ButtonLink label=next.label href=next.path /></p> }.into_any()
}
