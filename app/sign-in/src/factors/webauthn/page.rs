//! `/security-keys`: registers, verifies, renames and removes keys.

use std::collections::BTreeMap;

use postern_core::factor::security_key::{AuthenticationResponse, KIND, RegistrationResponse};
use postern_core::model::{FactorId, NextAttempt, Refusal, Timestamp};
use postern_core::rules::limits;
use postern_identity::i18n::Message;
use postern_identity::users::{Users, checked_name};
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;
use postern_web::ui::{next_step, with_rail};

use super::components::{CeremonyForm, KeyWording, NoScript, PASSKEYS_SCRIPT, Passkeys, ScriptNotes, WithoutPasskey};
use super::service::{Key, SecurityKeys, parse_id};
use crate::factors::recovery::after_setup;

pub(super) const PAGE: Page = Page::SECURITY_KEYS;
const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", "security-key.js", PASSKEYS_SCRIPT];

pub(super) fn routes() -> Routes {
    Routes::new()
        .page(PAGE, load_page)
        .sign_in_steps()
        .form::<Register>(PAGE, &[field!(Register.name)])
        .with_summary(async |_: Register| Ok(ActionSummary::add_factor(t!("webauthn-label-set-up"))))
        .form::<Authenticate>(PAGE, &[])
        .form::<Rename>(PAGE, &[field!(Rename.key), field!(Rename.name)])
        .with_summary(summarize_rename)
        .form::<Remove>(PAGE, &[])
}

async fn load_page() -> UiResult {
    let (request, service) = context::<SecurityKeys>()?;
    let flash = request.flash(PAGE).await?.unwrap_or_default();
    let state = request.state().await?;
    let next_attempt = expect_context::<Users>().next_attempt(&request.context, &KIND).await?;
    let keys = service.list(&state)?;
    let details = service.passkey_details(&state)?;

    let done = flash.outcome();
    let note = flash_note(&flash, &keys, next_attempt, state.now);
    let next = next_step(&request, &state, PAGE);
    let max_keys = limits::max_keys(request.context.is_signed_in());
    let is_account = request.context.is_signed_in();
    let origin = request.app.origin.clone();
    let overview = request.app.walkthrough();
    let can_skip = keys.is_empty() && !is_account;
    let fingerprint = |key: &Key| Some((key.record.id, state.fingerprint(&key.record)?));
    let fingerprints: BTreeMap<_, _> = keys.iter().filter(|_| is_account).filter_map(fingerprint).collect();

    let content = view! {
        <SecurityKeysPage keys max_keys flash note next origin overview is_account fingerprints />
        {can_skip.then(|| view! { <SkipStep overview /> })}
        <Passkeys details />
    };
    Ok(Reply::page(t!("webauthn-label-name"), SCRIPTS, with_rail(&state, PAGE, done, content.into_any())?))
}

#[server(prefix = "/forms", endpoint = "security-keys/register", protocol = HtmlForm)]
async fn register(name: Input, answer: Input) -> UiResult {
    let (request, keys) = context::<SecurityKeys>()?;
    let users = expect_context::<Users>();
    let name = name.optional().map(checked_name).transpose()?;
    // Authorise before parsing: when a step-up is needed, the client script submits an empty response.
    users.check_may_add(&request.context, &*request.state().await?)?;
    let answer = RegistrationResponse::parse(answer.required()?.trim()).map_err(Refusal::BadRegistration)?;
    let key = keys.finish_registration(&request.context, &answer, name.as_deref()).await?;
    if request.context.is_signed_in() {
        return after_setup(&request, &users, key.id).await;
    }
    Ok(Reply::done(Outcome::KeyAdded, PAGE))
}

#[server(prefix = "/forms", endpoint = "security-keys/authenticate", protocol = HtmlForm)]
async fn authenticate(answer: Input) -> UiResult {
    let (request, keys) = context::<SecurityKeys>()?;
    let answer = AuthenticationResponse::parse(answer.required()?.trim()).map_err(Refusal::BadAssertion)?;
    keys.finish_authentication(&request.context, &answer).await?;
    Ok(Reply::done(Outcome::KeyVerified, PAGE))
}

#[server(prefix = "/forms", endpoint = "security-keys/rename", protocol = HtmlForm)]
async fn rename(key: Input, name: Input) -> UiResult {
    let (request, keys) = context::<SecurityKeys>()?;
    keys.rename(&request.context, parse_id(key.text())?, name.text()).await?;
    Ok(Reply::done(Outcome::Renamed, PAGE))
}

async fn summarize_rename(form: Rename) -> UiResult<ActionSummary> {
    let old_name = request()?.state().await?.factor_name(form.key.text())?;
    Ok(ActionSummary::rename_factor(&old_name, form.name.text()))
}

#[server(prefix = "/forms", endpoint = "security-keys/remove", protocol = HtmlForm)]
async fn remove(key: Input) -> UiResult {
    let (request, keys) = context::<SecurityKeys>()?;
    let id = parse_id(key.text())?;
    if request.context.is_signed_in() {
        return Ok(Reply::redirect(Page::REMOVE_FACTOR).with("factor", id.to_string()));
    }
    keys.remove(&request.context, id).await?;
    Ok(Reply::done(Outcome::Removed, PAGE))
}

/// Returns the status banner for the last form submission, or for an active backoff or lockout.
fn flash_note(flash: &FlashMessage, keys: &[Key], next: NextAttempt, now: Timestamp) -> Option<NoteView> {
    let success = match flash.outcome() {
        Some(Outcome::KeyAdded) => keys.iter().max_by_key(|key| key.record.added_at).map(|key| {
            Message::new(t!("webauthn-registered", key = &key.record.name), t!("webauthn-registered", "text"))
        }),
        Some(Outcome::KeyVerified) => keys.iter().max_by_key(|key| key.record.last_used_at).map(|key| {
            let text = if key.state.verified {
                t!("webauthn-verified", "user-verified")
            } else {
                t!("webauthn-verified", "user-present")
            };
            Message::new(t!("webauthn-verified", key = &key.record.name), text)
        }),
        Some(Outcome::Renamed) => Some(message!("webauthn-renamed")),
        Some(Outcome::Removed) => Some(message!("webauthn-removed")),
        _ => None,
    };
    let cloned = keys.iter().find(|key| flash.refusal() == Some(&Refusal::Cloned { factor: key.record.id }));
    let wording = KeyWording { key_name: cloned.map(|key| key.record.name.clone()), in_challenge: false };
    success.map(NoteView::done).or_else(|| AnswerState::new(flash.refusal(), next, now, &wording).note)
}

/// Returns the invalid name submitted for security key `id`, or for a new key if `id` is `None`.
fn rejected_name(flash: &FlashMessage, id: Option<&str>) -> Option<String> {
    let applies = matches!(flash.refusal(), Some(Refusal::BadSetting(_))) && flash.echoed(field!(Rename.key)) == id;
    flash.echoed(field!(Rename.name)).filter(|_| applies).map(str::to_owned)
}

#[component]
fn SecurityKeysPage(
    keys: Vec<Key>,
    max_keys: usize,
    flash: FlashMessage,
    note: Option<NoteView>,
    next: Option<NextStep>,
    origin: String,
    overview: Page,
    #[prop(optional)] is_account: bool,
    /// The fingerprints that this session may see.
    #[prop(optional)]
    fingerprints: BTreeMap<FactorId, String>,
) -> impl IntoView {
    let count = keys.len();
    let is_verified = keys.iter().any(|key| key.record.last_used_at.is_some());
    let (title, lede) = match (count, is_verified) {
        (0, _) if is_account => (t!("passkey-add-heading"), t!("passkey-add-intro")),
        (0, _) => (t!("passkey-add-heading"), t!("webauthn-empty-intro")),
        (_, false) => (t!("webauthn-unverified-heading"), t!("webauthn-unverified-intro")),
        (_, true) => (t!("webauthn-verified-heading"), t!("webauthn-verified-intro")),
    };
    let next = next.filter(|_| is_verified);
    // Show only one primary button. The next-step link takes precedence over the verify button.
    let kind = if next.is_some() { Kind::Outlined } else { Kind::Filled };

    let list = (count > 0).then(|| {
        let card = |key: Key| {
            let fingerprint = fingerprints.get(&key.record.id).cloned();
            key_card(key, fingerprint, &flash)
        };
        let cards = keys.into_iter().map(card).collect_view();
        view! {
            {next.map(|next| view! { <div class="next-step"><NextStepButton next /></div> })}
            <CeremonyForm action=Authenticate::PATH options="/api/v1/security-keys/authentication" ceremony="get">
                <Submit label=if is_verified { t!("webauthn-verify") } else { t!("webauthn-try-now") } kind />
            </CeremonyForm>
            <ul class="keys" aria-label=t!("webauthn-list")>{cards}</ul>
        }
    });
    let registration = if count < max_keys {
        registration_form(count, rejected_name(&flash, None)).into_any()
    } else {
        view! { <p class="quiet">{t!("refusal-too-many-keys", "text")}</p> }.into_any()
    };

    view! {
        <Heading title lede />
        <NoScript>{t!("webauthn-no-scripts-text")}" "<a href=overview.path()>{t!("webauthn-no-scripts-link")}</a></NoScript>
        <ScriptNotes note origin registers=true />
        {list}
        {registration}
    }
}

/// Tells a visitor what works instead of a security key, and links to the end of the walkthrough.
#[component]
fn SkipStep(overview: Page) -> impl IntoView {
    view! {
        <div class="aside">
            <h2>{t!("webauthn-no-key")}</h2>
            <p class="quiet">{t!("webauthn-no-key", "text")}</p>
            <p><ButtonLink label=t!("webauthn-skip") href=format!("{overview}#protection") kind=Kind::Outlined /></p>
        </div>
    }
}

/// `count` is the number of keys that are already registered.
fn registration_form(count: usize, rejected_name: Option<String>) -> impl IntoView {
    let refused = rejected_name.is_some();
    let fields = view! {
        <TextField
            label=t!("webauthn-name")
            name=field!(Register.name)
            value=rejected_name.unwrap_or_default()
            autocomplete="off"
            maxlength=40
            hint=t!("webauthn-name-hint")
            presence=Presence::Optional
            refused
            autofocus=refused
        />
        <WithoutPasskey />
        <div>
            <Submit label=t!("webauthn-register") kind=if count == 0 { Kind::Filled } else { Kind::Outlined } />
        </div>
    };

    let content = if count == 0 {
        view! { <Card>{fields}<p class="quiet">{t!("webauthn-kinds")}</p></Card> }.into_any()
    } else {
        let open = count == 1 || refused;
        view! { <Disclosure summary=t!("webauthn-register-another") open>{fields}</Disclosure> }.into_any()
    };

    view! {
        {(count == 1).then(|| view! { <p class="second-key">{t!("webauthn-second")}</p> })}
        <CeremonyForm action=Register::PATH options="/api/v1/security-keys/registration" ceremony="create">
            {content}
        </CeremonyForm>
    }
}

fn key_card(Key { record, state }: Key, fingerprint: Option<String>, flash: &FlashMessage) -> impl IntoView + use<> {
    let id = record.id;
    let name = record.name;
    let added = record.added_at;
    let used = match record.last_used_at {
        Some(at) => view! { <TimeOfDay at /> }.into_any(),
        None => t!("webauthn-not-used").into_any(),
    };
    let user_check = if state.verified { t!("webauthn-user-verified") } else { t!("webauthn-touched") };
    let usage = state
        .discoverable
        .map(|is_passkey| if is_passkey { t!("webauthn-signs-in-alone") } else { t!("webauthn-second-factor-only") });

    let rejected = rejected_name(flash, Some(&id.to_string()));
    let refused = rejected.is_some();
    let name_input = rejected.unwrap_or_else(|| name.clone());
    let rename_label = t!("webauthn-save-name-label", key = &name);
    let remove_label = t!("webauthn-remove-now-label", key = &name);

    view! {
        <li>
            <Card class="key-card">
                <h2>{name}</h2>
                <Facts>
                    <Fact name=t!("webauthn-connection")>{describe_transports(&state.transports)}</Fact>
                    <Fact name=t!("webauthn-added")>
                        <TimeOfDay at=added />
                    </Fact>
                    <Fact name=t!("webauthn-last-used")>{used}</Fact>
                    <Fact name=t!("webauthn-user-check")>{user_check}</Fact>
                    {fingerprint.map(|code| view! { <Fact name=t!("admin-fingerprint")><code>{code}</code></Fact> })}
                    {usage.map(|usage| view! { <Fact name=t!("webauthn-use")>{usage}</Fact> })}
                </Facts>
                <Disclosure summary=t!("webauthn-rename") open=refused>
                    <PostForm once=true action=Rename::PATH>
                        <input type="hidden" name=field!(Rename.key) value=id.to_string() />
                        <TextField
                            label=t!("webauthn-new-name")
                            name=field!(Rename.name)
                            id=format!("name-{id}")
                            value=name_input
                            autocomplete="off"
                            maxlength=40
                            refused
                            autofocus=refused
                        >
                            <Submit label=t!("webauthn-save-name") kind=Kind::Outlined described=rename_label />
                        </TextField>
                    </PostForm>
                </Disclosure>
                <Disclosure summary=t!("webauthn-remove")>
                    <p class="quiet">{t!("webauthn-remove-text")}</p>
                    <ButtonForm
                        once=true
                        action=Remove::PATH
                        label=t!("webauthn-remove-now")
                        kind=Kind::Danger
                        hidden=vec![(field!(Remove.key), id.to_string())]
                        described=remove_label
                    />
                </Disclosure>
            </Card>
        </li>
    }
}

/// Formats authenticator transports for display, such as `USB, NFC`.
fn describe_transports(transports: &[String]) -> String {
    let label = |name: &String| match name.as_str() {
        "usb" => Some("USB".to_owned()),
        "nfc" => Some("NFC".to_owned()),
        "ble" => Some("Bluetooth".to_owned()),
        "smart-card" => Some(t!("webauthn-transports-smart-card")),
        "internal" => Some(t!("webauthn-transports-internal")),
        "hybrid" | "cable" => Some(t!("webauthn-transports-hybrid")),
        _ => None,
    };
    let mut labels: Vec<String> = transports.iter().filter_map(label).collect();
    labels.dedup();
    if labels.is_empty() { t!("webauthn-transports-unknown") } else { labels.join(", ") }
}

#[cfg(debug_assertions)]
pub fn samples(samples: &mut postern_web::ui::samples::Samples) {
    use crate::factors::samples::{factor_cards, next_step_link, session};
    use FactorCardState::{Closed, Next, Passed};
    use postern_core::factor::security_key::State;
    use postern_core::model::FactorRecord;
    use postern_web::ui::samples::at;

    let id = |n: u8| FactorId::from([n; 16]);
    let invalid_name = || FlashMessage::from(Refusal::BadSetting("name".to_owned())).with("name", "x".repeat(50));

    for (name, count, used, flash) in [
        ("empty", 0, 0, FlashMessage::default()),
        ("empty-name", 0, 0, invalid_name()),
        ("empty-already", 0, 0, Refusal::AlreadyEnrolled.into()),
        ("registered", 1, 0, Outcome::KeyAdded.into()),
        ("passed", 1, 1, Outcome::KeyVerified.into()),
        ("two", 2, 1, Outcome::Removed.into()),
        ("cloned", 2, 1, Refusal::Cloned { factor: id(1) }.into()),
        ("throttled", 1, 1, FlashMessage::default()),
        ("rename", 2, 1, invalid_name().with("key", id(2).to_string())),
        ("name", 2, 1, invalid_name()),
        ("full", 20, 20, Refusal::TooManyKeys.into()),
    ] {
        let key = |n: u8| {
            let transports = vec!["usb".to_owned(), "nfc".to_owned()];
            let state = State { transports, verified: n == 1, discoverable: Some(n == 1), ..State::default() };
            let record = FactorRecord::confirmed(id(n), KIND, format!("Security key {n}"), state.write(), at());
            Key { record: FactorRecord { last_used_at: (n <= used).then(at), ..record }, state }
        };
        let keys: Vec<Key> = (1..=count).map(key).collect();

        let mut cards = factor_cards(Passed(at()), if name == "two" { Next } else { Passed(at()) }, Closed);
        cards[3].state = if used > 0 { Passed(at()) } else { Next };
        cards[3].just_passed = name == "passed";
        let back_off = NextAttempt::At(at() + std::time::Duration::from_secs(30));
        let note = flash_note(&flash, &keys, if name == "throttled" { back_off } else { NextAttempt::Left(5) }, at());
        let next = next_step_link(&cards, PAGE.path());
        let origin = "http://localhost:3000".to_owned();
        let session = session(if used > 0 { 3 } else { 2 });

        samples.add(format!("security-keys-{name}"), PAGE, || {
            view! {
                <RailLayout cards session here=PAGE.path()>
                    <SecurityKeysPage keys max_keys=20 flash note next origin overview=Page::OVERVIEW />
                </RailLayout>
            }
        });
    }
}
