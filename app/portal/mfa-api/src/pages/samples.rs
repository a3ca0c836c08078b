//! Test fixtures that render the API key pages in each state.

use postern_core::model::{
    Activation, AddressError, ApiKeyRecord, ChangeNumber, EmailPermission, Issuer, NextAttempt, OutgoingRotation,
    SendLimit, SuspensionCause, Usage,
};
use postern_sign_in::factors::email::EmailCode;
use postern_sign_in::factors::email::cards::SentCodeView;
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};

use super::disable::{DisableBySecretPage, DisablePage, Step};
use super::keys::{KeyList, KeysPage, Stage};
use super::rotate::{RotatePage, RotatedPage};
use super::secret::{Activate, SecretPage};
use super::shared::KeyOutcome;
use crate::error::MfaApiRefusal;
use crate::issuing::ShownSecret;
use crate::paths;
use crate::service::OwnedApiKey;
use crate::transfer::Rotation;

const KEY: &str = "3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2";
const OWNER_EMAIL: &str = "ada@example.org";

fn refused_activation(refusal: MfaApiRefusal, key: &str) -> FlashMessage {
    let mut flash = FlashMessage::from(refusal).with("key", key);
    flash.form = Some(Activate::PATH.to_owned());
    flash
}

fn in_secs(secs: i64) -> Timestamp {
    Timestamp::from_secs(at().unix_secs().cast_signed() + secs)
}

fn api_key(key: &str) -> ApiKeyRecord {
    let key = key.parse().expect("valid key");
    let address = OWNER_EMAIL.parse().expect("valid address");
    let activated = Some(Activation { at: in_secs(-8_999_000), verifier: [0; 32], unsaved: Vec::new() });
    ApiKeyRecord { activated, ..ApiKeyRecord::new([0; 16].into(), key, address, in_secs(-9_000_000)) }
}

fn named_api_key() -> ApiKeyRecord {
    ApiKeyRecord { name: Some("Shop".to_owned()), ..api_key(KEY) }
}

/// Returns a list with one API key in each lifecycle state.
fn list() -> KeyList {
    let other_api_key = |digit| api_key(&"c07d55e1b2a3948fd6e7081b9c2a3f4450617283".replace('c', digit));
    let rotated = |finished_at| {
        Some(OutgoingRotation { to: [1; 16].into(), started_at: at(), finished_at, target: None, is_reversible: false })
    };
    let unsaved = api_key(KEY).activated.map(|activation| Activation { unsaved: vec![[0; 32]], ..activation });
    let row = |api_key, last_used_secs: Option<i64>, [totp, keys, failures]: [u64; 3], throttled_users| {
        let api_key = ApiKeyRecord { last_used_at: last_used_secs.map(in_secs), ..api_key };
        OwnedApiKey { api_key, usage: Usage { totp, keys, failures }, emails_today: 0, throttled_users }
    };
    let mut sending = OwnedApiKey { emails_today: 12, ..row(named_api_key(), Some(-70), [1_204, 87, 31], 2) };
    sending
        .api_key
        .set_email_permission(EmailPermission::new("Example Shop", 500, false).expect("a valid name and limit"));
    let keys = vec![
        sending,
        row(ApiKeyRecord { activated: unsaved, ..other_api_key("2") }, None, [0; 3], 0),
        row(ApiKeyRecord { rotated: rotated(None), ..other_api_key("c") }, Some(-4_000), [1, 0, 1], 0),
        row(ApiKeyRecord { rotated: rotated(Some(at())), ..other_api_key("8") }, Some(-400_000), [0; 3], 0),
        row(ApiKeyRecord { disabled_at: Some(in_secs(-600)), ..other_api_key("5") }, None, [0; 3], 0),
    ];
    KeyList { owner: api_key(KEY).address, keys, account: None, needs_gateway: false }
}

/// Returns a list of API keys that are suspended for different reasons.
fn suspended_list() -> KeyList {
    let row = |digit: &str, account: u8, suspended_by: Option<SuspensionCause>| {
        let issuer = Some(Issuer { account: [account; 16].into(), change: ChangeNumber::default(), token: None });
        let is_owner_disabled = suspended_by.is_none();
        let api_key = ApiKeyRecord { is_owner_disabled, suspended_by, issuer, ..api_key(&KEY.replace('3', digit)) };
        OwnedApiKey { api_key, usage: Usage::default(), emails_today: 0, throttled_users: 0 }
    };
    let mut handed_over = row("7", 1, Some(SuspensionCause::Admin));
    handed_over.api_key.is_handed_over = true;
    let keys = vec![
        handed_over,
        row("3", 1, Some(SuspensionCause::Report)),
        row("4", 2, Some(SuspensionCause::Report)),
        row("5", 2, Some(SuspensionCause::Deletion)),
        row("6", 2, None),
    ];
    KeyList { keys, account: Some([1; 16].into()), ..list() }
}

fn sent_code_view(next: NextAttempt, refusal: Option<Refusal>) -> SentCodeView {
    let code = EmailCode {
        to: api_key(KEY).address,
        digits: 6,
        expires_at: in_secs(272),
        resend_at: in_secs(18),
        next_attempt: next,
    };
    SentCodeView::new(&code, &refusal.map(FlashMessage::from).unwrap_or_default(), at())
}

/// Adds every state of the API key pages to `samples`, for snapshot tests.
pub fn samples(samples: &mut Samples) {
    let now = at();
    let no_flash = FlashMessage::default;
    let next = NextAttempt::Left(4);
    let empty = || Stage::Keys(KeyList { keys: Vec::new(), ..list() });
    let bad_address = FlashMessage::from(Refusal::NotAnAddress(AddressError::Malformed)).with("address", "ada@");
    let echo =
        |refusal: MfaApiRefusal| FlashMessage::from(refusal).with("key", KEY).with("old_key", KEY).with("new_key", KEY);
    let too_many = || MfaApiRefusal::TooManyRefusals { until: in_secs(500) };

    for (name, flash, stage) in [
        ("ask", no_flash(), Stage::EnterAddress),
        ("ask-bad", bad_address, Stage::EnterAddress),
        ("ask-disabled", FlashMessage::custom(&KeyOutcome::Disabled), Stage::EnterAddress),
        ("sent", no_flash(), Stage::EnterCode(sent_code_view(next, None))),
        ("sent-wrong", no_flash(), Stage::EnterCode(sent_code_view(next, Some(Refusal::Wrong { next, hint: None })))),
        (
            "has-account",
            no_flash(),
            Stage::SignIn { address: api_key(KEY).address, href: "/sign-in?return=x".to_owned() },
        ),
        ("none", Outcome::AddressVerified.into(), empty()),
        ("key-sent", FlashMessage::custom(&KeyOutcome::Sent).with("to", "a\u{2026}@example.org"), empty()),
        ("some", no_flash(), Stage::Keys(list())),
        ("account", no_flash(), Stage::Keys(KeyList { account: Some([1; 16].into()), ..list() })),
        ("suspended", no_flash(), Stage::Keys(suspended_list())),
        ("kept", FlashMessage::custom(&KeyOutcome::Kept), empty()),
        ("by-gateway", no_flash(), Stage::Keys(KeyList { needs_gateway: true, ..list() })),
        ("too-soon", Refusal::SendTooSoon { until: in_secs(20) }.into(), empty()),
        ("too-many", Refusal::TooManySends { until: in_secs(2_000), limit: SendLimit::Network }.into(), empty()),
        ("no-key-typed", Refusal::Missing.into(), empty()),
        ("no-such-key", refused_activation(MfaApiRefusal::UnknownApiKey, "3f9a12"), empty()),
        ("already-activated", refused_activation(MfaApiRefusal::AlreadyActivated, KEY), empty()),
        ("too-many-keys", MfaApiRefusal::TooManyApiKeys.into(), empty()),
        ("too-many-refusals", too_many().into(), empty()),
        ("disabled", FlashMessage::custom(&KeyOutcome::Disabled), empty()),
        ("key-gone", FlashMessage::custom(&KeyOutcome::NotFound), empty()),
    ] {
        samples.add(format!("api-keys-{name}"), Page::API_KEYS, || view! { <KeysPage stage flash now /> });
    }

    let secret = "q3Zl0VvT9yHkXo2cWm8sJ4bRd7uNf1Ae5gPiK6tYxEw=".parse().expect("valid secret");
    let shown = ShownSecret::new(&named_api_key(), secret);
    let origin = "http://localhost:3000".to_owned();
    samples.add("api-keys-secret", Page::API_KEYS, || view! { <SecretPage shown origin now /> });

    for (name, rotation) in [
        ("done", Rotation { totp_complete: 1_204, totp_incomplete: 0, keys_complete: 87, keys_incomplete: 0 }),
        ("partly", Rotation { totp_complete: 1_000, totp_incomplete: 204, keys_complete: 0, keys_incomplete: 1 }),
    ] {
        samples.add(format!("api-keys-rotated-{name}"), paths::ROTATE_API_KEY, || view! { <RotatedPage rotation /> });
    }

    let common = [
        ("ask", no_flash()),
        ("missing", echo(Refusal::Missing.into())),
        ("wrong", echo(MfaApiRefusal::InvalidCredentials)),
    ];
    let conflicts =
        [("elsewhere", echo(MfaApiRefusal::RotatedElsewhere)), ("unfinished", echo(MfaApiRefusal::RotationUnfinished))];
    for (name, flash) in common.clone().into_iter().chain(conflicts) {
        samples.add(format!("api-keys-rotate-{name}"), paths::ROTATE_API_KEY, || view! { <RotatePage flash now /> });
    }
    for (name, flash) in common.into_iter().chain([("wait", echo(too_many()))]) {
        let page = || view! { <DisableBySecretPage flash now /> };
        samples.add(format!("api-keys-by-secret-{name}"), paths::DISABLE_BY_SECRET, page);
    }

    for (name, flash, step) in [
        ("confirm", no_flash(), Step::Confirm),
        ("confirmed", Outcome::SteppedUp.into(), Step::Confirm),
        ("suspended", Refusal::Suspended.into(), Step::Confirm),
        ("prove", no_flash(), Step::SendCode(OWNER_EMAIL.to_owned())),
        ("prove-late", MfaApiRefusal::AddressNotProved.into(), Step::SendCode(OWNER_EMAIL.to_owned())),
        ("sent", no_flash(), Step::EnterCode(sent_code_view(next, None))),
        ("sent-void", no_flash(), Step::EnterCode(sent_code_view(NextAttempt::Never, None))),
    ] {
        let page = || view! { <DisablePage api_key=api_key(KEY) step flash now /> };
        samples.add(format!("api-keys-disable-{name}"), paths::DISABLE_API_KEY, page);
    }
}
