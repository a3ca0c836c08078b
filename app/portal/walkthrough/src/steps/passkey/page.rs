//! `/passkeys`: shows the walkthrough's passkey step to anonymous visitors, and lists a signed-in user's passkeys.

use postern_core::factor::passkey::KIND;
use postern_core::model::NextAttempt;
use postern_core::rules::limits;
use postern_sign_in::factors::passkey::{
    EnrolledPasskey, NoScriptNote, PASSKEYS_SCRIPT, PasskeyService, PasskeyWording, Passkeys, ScriptNotes,
};
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

use super::explanation::Explanation;
use super::forms::{Authenticate, PAGE, Register, Remove, Rename, UseDemoKey, summarize_rename, verification_form};
use super::list::KeyList;
use super::step::PasskeyStep;
use crate::attacks::{self, AttackServices, Target};
use crate::progress::{NextStep, NextStepButton, with_rail};

const SCRIPTS: &[&str] = &["countdown.js", "webauthn.js", PASSKEYS_SCRIPT];

pub fn routes(identity: &IdentityServices) -> Router {
    let mut router = PAGE
        .router(load_page)
        .route_layer(map_response(keep_opener))
        .merge(form::<Register>(PAGE).summary(async |_: SignedIn, _| Ok(ActionSummary::add_factor())))
        .merge(form::<Authenticate>(PAGE))
        .merge(form::<Rename>(PAGE).summary(summarize_rename))
        .merge(form::<Remove>(PAGE));
    if identity.backend.settings.is_demo {
        router = router.merge(form::<UseDemoKey>(PAGE));
    }
    router.with_state(identity.clone()).merge(attacks::routes(identity, &KIND, PAGE))
}

async fn load_page(FactorOwner(visitor): FactorOwner, State(identity): State<IdentityServices>) -> UiResult {
    let attacks = AttackServices::new(&identity);
    let service = PasskeyService::new(&identity);
    let flash = visitor.flash(PAGE).await?;
    let state = visitor.state().await?;
    let next_attempt = identity.verifier.next_attempt(state.session.user, &KIND, state.now).await?;
    let keys = service.list(&state)?;
    let details = service.passkey_details(&state)?;

    let done = flash.outcome();
    let note = flash_note(&flash, &keys, next_attempt, state.now);
    let next = NextStep::after(&state, PAGE);
    let is_account = visitor.context.is_signed_in();
    let approval_code = |key: &EnrolledPasskey| Some((key.record.id, state.approval_code(&key.record)?));
    let approval_codes = keys.iter().filter(|_| is_account).filter_map(approval_code).collect();
    let list = KeyList { keys, max_keys: limits::max_keys(is_account), flash, approval_codes };

    let origin = visitor.site.origin();
    let content = if is_account {
        let overview = visitor.site.walkthrough();
        view! { <AccountKeysPage list note next origin overview /><Passkeys details /> }.into_any()
    } else {
        let target = Target::load(&attacks, &visitor, &state, &KIND).await?;
        let answer = target.as_ref().and_then(Target::used_answer);
        let explanation = list.last_used().and_then(|key| Explanation::new(answer?, key));
        let offers_demo_key = visitor.site.demo;
        let allows_webauthn = visitor.site.allows_webauthn();
        PasskeyStep { list, note, next, origin, offers_demo_key, allows_webauthn, explanation, target }.render()
    };
    Ok(Reply::page(t!("step-passkey"), SCRIPTS, with_rail(&state, PAGE, done, content)?))
}

/// Returns the status banner for the last form submission, or for an active backoff or lockout.
pub(super) fn flash_note(
    flash: &FlashMessage,
    keys: &[EnrolledPasskey],
    next: NextAttempt,
    now: Timestamp,
) -> Option<NoteView> {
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
        Some(Outcome::Renamed) => Some(message!("manage-renamed")),
        Some(Outcome::Removed) => Some(message!("webauthn-removed")),
        _ => None,
    };

    let cloned = keys.iter().find(|key| flash.refusal() == Some(&Refusal::Cloned { factor: key.record.id }));
    let wording = PasskeyWording { key_name: cloned.map(|key| key.record.name.clone()), in_challenge: false };
    success.map(NoteView::done).or_else(|| AnswerState::new(flash.refusal(), next, now, &wording).note)
}

#[component]
pub(super) fn AccountKeysPage(
    list: KeyList,
    note: Option<NoteView>,
    next: Option<NextStep>,
    origin: String,
    overview: Page,
) -> impl IntoView {
    let has_keys = !list.keys.is_empty();
    let is_verified = list.last_used().is_some();
    let (title, lede) = match (has_keys, is_verified) {
        (false, _) => (t!("passkey-add-heading"), t!("passkey-step-create", "intro")),
        (true, false) => (t!("webauthn-unverified-heading"), t!("webauthn-unverified-intro")),
        (true, true) => (t!("webauthn-verified-heading"), t!("webauthn-verified-intro")),
    };

    let next = next.filter(|_| is_verified);
    // Show only one primary button. The next-step link takes precedence over the verify button.
    let kind = if next.is_some() { Kind::Outlined } else { Kind::Filled };
    let label = if is_verified { t!("webauthn-verify") } else { t!("webauthn-try-now") };

    view! {
        <Heading title lede />
        <NoScriptNote>{t!("webauthn-no-scripts-text")}" "<a href=overview.path()>{t!("webauthn-no-scripts-link")}</a></NoScriptNote>
        <ScriptNotes note origin registers=true />
        {next.map(|next| view! { <div class="next-step"><NextStepButton next /></div> })}
        {has_keys.then(|| verification_form(label, kind))}
        {list.render()}
    }
}
