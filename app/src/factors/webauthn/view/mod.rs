//! `/security-keys`: registration, verification, and the list of keys.

mod ceremony;
mod key;

use leptos::prelude::*;

use crate::factors::webauthn::PasskeyDetails;
use crate::pages::parts::{
    ButtonLink, Card, Disclosure, Heading, Kind, Link, NoteView, PASSKEYS_SCRIPT, Passkeys, Submit, TextField,
};
use postern_core::model::Timestamp;

pub use ceremony::{CeremonyForm, NoteTemplates, ScriptNote, WithoutScripts};
use key::KeyCard;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", "security-key.js", PASSKEYS_SCRIPT];

/// The targets of the forms, and the URLs from which the script requests options. Fields: `answer` and `name`
/// (register); `answer` (authenticate); `key` and `name` (rename); `key` (remove).
#[derive(Clone, Copy, Debug)]
pub struct Actions {
    pub register: &'static str,
    pub authenticate: &'static str,
    pub rename: &'static str,
    pub remove: &'static str,
    pub registration_options: &'static str,
    pub authentication_options: &'static str,
    /// The page with the other methods, for users who cannot use a security key.
    pub overview: &'static str,
}

#[derive(Clone, Debug)]
pub struct SecurityKeysView {
    pub actions: Actions,
    /// The link to the next step.
    pub next: Option<Link>,
    /// The origin at which keys work.
    pub origin: String,
    pub keys: Vec<KeyView>,
    pub room_for_more: bool,
    pub note: Option<NoteView>,
    pub bad_name: Option<BadName>,
    /// `None` for a visitor.
    pub passkeys: Option<PasskeyDetails>,
}

/// A refused name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadName {
    /// The id of the key to be renamed; `None` for a new key.
    pub key: Option<String>,
    pub typed: String,
}

#[derive(Clone, Debug)]
pub struct KeyView {
    /// Sent in the field `key`.
    pub id: String,
    pub name: String,
    pub transports: Vec<String>,
    pub added: Timestamp,
    pub last_used: Option<Timestamp>,
    /// Whether the key verified the user at its last use, or at registration if it was not used since.
    pub verified: bool,
    /// Whether it can sign in alone, if that is known.
    pub is_passkey: Option<bool>,
}

pub fn security_keys(page: SecurityKeysView) -> AnyView {
    let SecurityKeysView { actions, next, origin, keys, room_for_more, note, bad_name, passkeys } = page;
    let proved = keys.iter().any(|key| key.last_used.is_some());
    let (heading, lede) = match (keys.is_empty(), proved) {
        (true, _) => (t!("webauthn-label-set-up"), t!("webauthn-empty-intro")),
        (false, false) => (t!("webauthn-unverified-heading"), t!("webauthn-unverified-intro")),
        (false, true) => (t!("webauthn-verified-heading"), t!("webauthn-verified-intro")),
    };
    let next = next.filter(|_| proved);
    let bad_new_name = bad_name.clone().filter(|bad| bad.key.is_none()).map(|bad| bad.typed);
    let content = if keys.is_empty() {
        first(actions, bad_new_name).into_any()
    } else {
        // A page has at most one filled button: the next step, or else the key.
        let kind = if next.is_some() { Kind::Outlined } else { Kind::Filled };
        let more = More { count: keys.len(), room: room_for_more, bad_name: bad_new_name };
        view! {
            {next.map(|next| view! { <p class="next-step"><ButtonLink label=next.label href=next.path /></p> })}
            <CeremonyForm action=actions.authenticate options=actions.authentication_options ceremony="get">
                <Submit label=if proved { t!("webauthn-verify") } else { t!("webauthn-try-now") } kind=kind />
            </CeremonyForm>
            {list(keys, actions, bad_name)}
            {another(more, actions)}
        }
        .into_any()
    };
    view! {
        <Heading title=heading lede=lede />
        <WithoutScripts text=t!("webauthn-no-scripts-text") way=(t!("webauthn-no-scripts-link"), actions.overview) />
        <ScriptNote note=note />
        <NoteTemplates origin=origin registers=true />
        {content}
        <Passkeys details=passkeys />
    }
    .into_any()
}

/// Renders the form for the first key.
fn first(actions: Actions, bad_name: Option<String>) -> impl IntoView {
    view! {
        <CeremonyForm action=actions.register options=actions.registration_options ceremony="create">
            <Card>
                {name_field(1, bad_name)}
                {without_passkey()}
                <div>
                    <Submit label=t!("webauthn-register") />
                </div>
                <p class="quiet">{t!("webauthn-kinds")}</p>
            </Card>
        </CeremonyForm>
    }
}

fn list(keys: Vec<KeyView>, actions: Actions, bad_name: Option<BadName>) -> impl IntoView {
    let cards = keys
        .into_iter()
        .map(|key| {
            let typed = bad_name.clone().filter(|bad| bad.key.as_ref() == Some(&key.id)).map(|bad| bad.typed);
            view! { <KeyCard key=key actions=actions bad_name=typed /> }
        })
        .collect_view();
    view! {
        <ul class="keys" aria-label=t!("webauthn-list")>
            {cards}
        </ul>
    }
}

struct More {
    count: usize,
    room: bool,
    bad_name: Option<String>,
}

/// Renders the form for another key, and the reason to register a second one.
fn another(more: More, actions: Actions) -> impl IntoView {
    let More { count, room, bad_name } = more;
    if !room {
        return view! { <p class="quiet">{t!("refusal-too-many-keys", "text")}</p> }.into_any();
    }
    let open = count == 1 || bad_name.is_some();
    view! {
        {(count == 1).then(|| view! { <p class="second-key">{t!("webauthn-second")}</p> })}
        <CeremonyForm action=actions.register options=actions.registration_options ceremony="create">
            <Disclosure summary=t!("webauthn-register-another") open=open>
                {name_field(count + 1, bad_name)}
                {without_passkey()}
                <div>
                    <Submit label=t!("webauthn-register") kind=Kind::Outlined />
                </div>
            </Disclosure>
        </CeremonyForm>
    }
    .into_any()
}

/// Renders the option to register a key without a passkey. The script shows it after a failed registration, because
/// some browsers cannot register a key without a PIN if a passkey is preferred.
fn without_passkey() -> impl IntoView {
    view! {
        <p hidden=true data-without-passkey="">
            <label class="tick">
                <input type="checkbox" />
                <span>{t!("webauthn-without-passkey")}</span>
            </label>
        </p>
    }
}

fn name_field(number: usize, bad_name: Option<String>) -> impl IntoView {
    let refused = bad_name.is_some();
    let value = bad_name.unwrap_or_else(|| t!("webauthn-suggestion", number = number));
    view! {
        <TextField
            label=t!("webauthn-name")
            name="name"
            value=value
            autocomplete="off"
            maxlength=40
            hint=t!("webauthn-name-hint")
            refused=refused
            autofocus=refused
        />
    }
}
