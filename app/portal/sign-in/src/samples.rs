//! Sample pages for sign-in and step-up.

use std::time::Duration;

use postern_core::factor::{email_code, hotp, passkey, recovery_codes, totp};
use postern_core::model::{
    AddressError, ChangeNumber, FactorRecord, NextAttempt, PasskeyError, Secret, SendLimit, User,
};
use postern_identity::email::FactorSummary;
use postern_identity::factor_method::{Choice, Delivery, SentCode};
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};
use postern_web::ui::{RefusedForm, ReturnApplication, SignOutPage};

use super::challenge::{Challenge, Flow};
use super::help::HelpPage;
use super::insufficient_proof::InsufficientProof;
use super::page::{self, FirstStep, SignInPage, code_step, second_factor_step};
use super::recovery_link::address_step;
use super::service::FactorsToReview;
use super::step_up::{self, StepUpPage, challenge_step};
use crate::factors::email::EmailCode;
use crate::factors::email::cards::SentCodeView;
use crate::{factors, paths};

const ADDRESS: &str = "ada@example.org";
const ORIGIN: &str = "http://localhost:3000";
const PHONE: &str = "Ada\u{2019}s phone";
const SUPPORT: Option<&str> = Some("the front desk, extension 12");
const UNTHROTTLED: NextAttempt = NextAttempt::Left(3);
const WRONG_CODE: Option<Refusal> = Some(Refusal::Wrong { next: UNTHROTTLED, hint: None });

/// Adds each state of the sign-in, step-up and enrolment pages to `samples`, with fixture data for snapshot tests.
pub fn samples(samples: &mut Samples) {
    first_steps(samples);
    second_steps(samples);
    recovery_steps(samples);
    step_ups(samples);
    samples.add("sign-in-help", paths::HELP, || view! { <HelpPage contact="it@example.org".to_owned() /> });
    samples.add("sign-out", Page::SIGN_OUT, || view! { <SignOutPage address=Some(ADDRESS.to_owned()) /> });
    samples.add("sign-out-done", Page::SIGN_OUT, || view! { <SignOutPage address=None /> });

    factors::samples(samples);
}

fn wiki() -> ReturnApplication {
    ReturnApplication { name: "Wiki".to_owned(), host: Some("wiki.example.org".to_owned()), page: Page::FORWARD_AUTH }
}

fn add(samples: &mut Samples, name: &str, step: impl FnOnce() -> AnyView) {
    let application = (name == "sent").then(wiki);
    samples.add(format!("sign-in-{name}"), Page::SIGN_IN, || view! { <SignInPage application step=step() /> });
}

fn first_steps(samples: &mut Samples) {
    let echoed = |address: &str, refusal: Refusal| FlashMessage::from(refusal).with("address", address);
    for (name, flash, can_sign_up) in [
        ("ask", FlashMessage::default(), true),
        ("ask-remembered", FlashMessage::default(), true),
        ("ask-unsaved", FlashMessage::default(), true),
        ("unknown-passkey", Refusal::BadAssertion(PasskeyError::UnknownKey).into(), false),
        (
            "removed-passkey",
            FlashMessage::from(Refusal::BadAssertion(PasskeyError::RemovedKey))
                .with(super::page::REMOVED_PASSKEY, "3q2-7w"),
            false,
        ),
        ("unverified-passkey", echoed("", Refusal::BadAssertion(PasskeyError::UserNotVerified)), true),
        ("ask-bad", echoed("ada@", NOT_AN_ADDRESS), true),
        ("ask-wait", echoed(ADDRESS, too_many_sends()), true),
        ("signed-out", Outcome::SignedOut.into(), false),
        ("deleted", Outcome::AccountDeleted.into(), false),
        ("ran-out", echoed("", Refusal::NoSignIn), true),
        ("busy", echoed("", Refusal::AddressTaken), true),
    ] {
        let remembered = (name == "ask-remembered").then(|| ADDRESS.to_owned());
        let application = (name == "ask").then(wiki);
        let has_factors = name == "ask-unsaved";
        let step = FirstStep { flash, application, remembered, can_sign_up, login_hint: None, has_factors };
        samples.add(format!("sign-in-{name}"), Page::SIGN_IN, || step.view(ORIGIN, at()));
    }

    let resent = SentCodeView { note: Some(NoteView::info(message!("email-code-new-code"))), ..sent(None) };
    add(samples, "sent", || code_step(sent(None)));
    add(samples, "sent-fresh", || code_step(resent));
    add(samples, "sent-wrong", || code_step(sent(Some(wrong_code()))));
    add(samples, "sent-void", || code_step(exhausted_code()));
}

/// Renders a sample form that asks for the factor `kind`. `refusal` is the error to show, and `kind_count` is how many
/// factor kinds the user can choose from.
fn challenge(flow: Flow, kind: &FactorKind, refusal: Option<Refusal>, kind_count: usize) -> AnyView {
    let choice = |kind, name: Option<&str>, next| Choice {
        kind,
        is_token: false,
        name: name.map(str::to_owned),
        digits: Some(6),
        delivery: None,
        next_attempt: next,
    };
    let next = match refusal {
        Some(Refusal::Throttled { until }) => NextAttempt::At(until),
        Some(Refusal::Blocked) => NextAttempt::Never,
        _ => UNTHROTTLED,
    };
    let mut choices = vec![
        choice(passkey::KIND, None, UNTHROTTLED),
        choice(totp::KIND, Some(PHONE), UNTHROTTLED),
        choice(hotp::KIND, Some("The grey token"), NextAttempt::Never),
        choice(recovery_codes::KIND, None, UNTHROTTLED),
    ];
    choices.retain(|other| other.kind != *kind);
    choices.insert(0, choice(kind.clone(), (*kind == passkey::KIND).then_some("Security key 1"), next));
    render(flow, &choices[..kind_count], refusal)
}

fn new_challenge<'a>(flow: Flow, choices: &'a [Choice], flash: &'a FlashMessage) -> Challenge<'a> {
    Challenge {
        flow,
        choices,
        requested: choices.first().map(|choice| choice.kind.to_string()),
        flash,
        trust_days: (flow.page == Page::SIGN_IN).then_some(30),
        factors: crate::factors::built_in(1),
        origin: ORIGIN.to_owned(),
        support: SUPPORT.filter(|_| !choices.is_empty()),
        now: at(),
    }
}

fn render(flow: Flow, choices: &[Choice], refusal: Option<Refusal>) -> AnyView {
    let is_sign_in = flow.page == Page::SIGN_IN;
    let flash = refusal.map(FlashMessage::from).unwrap_or_default();
    let challenge = new_challenge(flow, choices, &flash);
    if is_sign_in { second_factor_step(ADDRESS, &challenge) } else { challenge.view() }
}

fn second_steps(samples: &mut Samples) {
    let soon = at() + Duration::from_secs(30);
    let used = |fresh_at| Some(Refusal::Replayed { fresh_at, next: UNTHROTTLED });
    let throttled = || Some(Refusal::Throttled { until: soon });
    let invalid = |reason| Some(Refusal::BadAssertion(reason));
    let app = totp::KIND;
    let token = hotp::KIND;
    let recovery = recovery_codes::KIND;
    let key = passkey::KIND;

    for (name, kind, refusal) in [
        ("app", &app, None),
        ("app-missing", &app, Some(Refusal::Missing)),
        ("app-malformed", &app, Some(Refusal::NotACode)),
        ("app-wrong", &app, WRONG_CODE),
        ("app-replayed", &app, used(Some(soon))),
        ("app-throttled", &app, throttled()),
        ("app-locked", &app, Some(Refusal::Blocked)),
        ("token", &token, None),
        ("token-wrong", &token, WRONG_CODE),
        ("token-spent", &token, used(None)),
        ("token-throttled", &token, throttled()),
        ("recovery", &recovery, None),
        ("recovery-missing", &recovery, Some(Refusal::Missing)),
        ("recovery-malformed", &recovery, Some(Refusal::NotACode)),
        ("recovery-wrong", &recovery, WRONG_CODE),
        ("recovery-used", &recovery, used(None)),
        ("recovery-throttled", &recovery, throttled()),
        ("recovery-locked", &recovery, Some(Refusal::Blocked)),
        ("key", &key, None),
        ("key-missing", &key, Some(Refusal::Missing)),
        ("key-late", &key, invalid(PasskeyError::NoCeremony)),
        ("key-elsewhere", &key, invalid(PasskeyError::OriginMismatch)),
        ("key-unknown", &key, invalid(PasskeyError::UnknownKey)),
        ("key-untouched", &key, invalid(PasskeyError::UserNotPresent)),
        ("key-malformed", &key, invalid(PasskeyError::Malformed)),
        ("key-signature", &key, invalid(PasskeyError::Signature)),
        ("key-cloned", &key, Some(Refusal::Cloned { factor: FactorId::from([1; 16]) })),
        ("key-often", &key, Some(Refusal::TooManyChallenges { until: soon })),
        ("key-throttled", &key, throttled()),
        ("key-locked", &key, Some(Refusal::Blocked)),
    ] {
        add(samples, &format!("second-{name}"), || challenge(page::FLOW, kind, refusal, 4));
    }

    add(samples, "second-app-alone", || challenge(page::FLOW, &app, None, 1));
    add(samples, "second-app-alone-locked", || challenge(page::FLOW, &app, Some(Refusal::Blocked), 1));
    add(samples, "second-key-alone", || challenge(page::FLOW, &key, None, 1));
    add(samples, "second-unsupported", || challenge(page::FLOW, &app, None, 0));
}

fn recovery_steps(samples: &mut Samples) {
    samples.add("recover", paths::RECOVER, || {
        let step = address_step(&FlashMessage::default(), at());
        view! { <CardPage>{step}</CardPage> }
    });

    let app = [Choice {
        kind: totp::KIND,
        is_token: false,
        name: None,
        digits: Some(6),
        delivery: None,
        next_attempt: UNTHROTTLED,
    }];
    for (name, choices, refusal) in [
        ("access-code", &app[..0], None),
        ("access-code-malformed", &app[..0], Some(Refusal::NotACode)),
        ("access-code-wrong", &app[..], WRONG_CODE),
    ] {
        let flash = refusal.map(FlashMessage::from).unwrap_or_default();
        add(samples, name, || {
            page::access_code_step(ADDRESS, choices.is_empty(), &new_challenge(page::FLOW, choices, &flash))
        });
    }

    let record = FactorRecord::confirmed([1; 16].into(), totp::KIND, String::new(), Secret::new(Vec::new()), at());
    let factors = vec![FactorSummary::new(&User::default(), &record)];
    let review = FactorsToReview { factors, as_of: ChangeNumber::first_at(at()) };
    add(samples, "review", || page::review_step(&review, &FlashMessage::default(), at()));
}

fn interrupted_form(path: &str) -> RefusedForm {
    let summary = match path {
        "add" => ActionSummary::add_factor(),
        "recovery-codes" => ActionSummary::new(t!("step-up-action-recovery-codes")),
        "address/send" => {
            let label = t!("step-up-action-send-code", address = "ada@example.net");
            ActionSummary::new(label)
        }
        "delete" => ActionSummary::new(t!("step-up-action-delete-account")),
        "rename" => ActionSummary::rename_factor(PHONE, "Work phone"),
        "end-others" => ActionSummary::new(t!("step-up-action-end-other-sessions")),
        "role" => ActionSummary::new(t!("admin-grant-role"))
            .detail(t!("admin-account"), "grace.hopper@example.org (grace.hopper)")
            .detail(t!("admin-role"), t!("role-help-desk")),
        _ => ActionSummary::new(t!("step-up-action-remove-factor", name = PHONE)).destructive(),
    };
    let form = RefusedForm::for_page(Page::ACCOUNT, "").with_summary(|| summary.clone());
    RefusedForm { path: format!("/forms/account/{path}"), has_all_fields: true, ..form }
}

fn step_ups(samples: &mut Samples) {
    let mut add = |name: &str, step: &dyn Fn() -> AnyView| {
        samples.add(format!("step-up-{name}"), Page::ACCOUNT, || view! { <StepUpPage step=step() /> });
    };
    let ask = |path, challenge| challenge_step(Some(&interrupted_form(path)), None, challenge);
    let factor = |kind, refusal| challenge(step_up::FLOW, &kind, refusal, 4);
    let email = |is_sent, refusal| {
        let to = ADDRESS.to_owned();
        let expires_at = at() + Duration::from_secs(272);
        let resend_at = at() + Duration::from_secs(18);
        let delivery = Some(if is_sent {
            Delivery::Sent(SentCode { to, digits: 6, expires_at, resend_at, next_attempt: NextAttempt::Left(4) })
        } else {
            Delivery::NotSent { to }
        });
        render(
            step_up::FLOW,
            &[Choice {
                kind: email_code::KIND,
                is_token: false,
                name: None,
                digits: None,
                delivery,
                next_attempt: UNTHROTTLED,
            }],
            refusal,
        )
    };

    add("mail", &|| ask("add", email(false, None)));
    add("mail-wait", &|| ask("add", email(false, Some(too_many_sends()))));
    add("mail-sent", &|| ask("recovery-codes", email(true, None)));
    add("mail-wrong", &|| ask("address/send", email(true, Some(wrong_code()))));

    add("app", &|| ask("delete", factor(totp::KIND, None)));
    add("rename", &|| ask("rename", factor(totp::KIND, None)));
    add("role", &|| ask("role", factor(passkey::KIND, None)));
    add("key", &|| ask("end-others", factor(passkey::KIND, None)));
    add("app-wrong", &|| ask("remove", factor(totp::KIND, WRONG_CODE)));

    let again = |path, reason| challenge_step(Some(&interrupted_form(path)), Some(reason), factor(passkey::KIND, None));
    let spare = || "The spare key".to_owned();
    add("not-confirmed", &|| again("role", InsufficientProof::KeyNotConfirmed { id: [1; 16].into(), name: spare() }));
    add("not-approved", &|| again("delete", InsufficientProof::KeyNotApproved { name: spare() }));
    add("too-weak", &|| again("delete", InsufficientProof::TooWeak));
}

/// Returns the view state for a pending email code, with an optional error.
fn sent(refusal: Option<Refusal>) -> SentCodeView {
    let flash = refusal.map(FlashMessage::from).unwrap_or_default();
    SentCodeView::new(&pending_code(NextAttempt::Left(4)), &flash, at())
}

/// Returns the view state for an email code with no attempts left.
fn exhausted_code() -> SentCodeView {
    SentCodeView::new(&pending_code(NextAttempt::Never), &FlashMessage::default(), at())
}

const fn wrong_code() -> Refusal {
    Refusal::Wrong { next: NextAttempt::Left(4), hint: None }
}

fn pending_code(next: NextAttempt) -> EmailCode {
    EmailCode {
        to: "ada@example.org".parse().expect("valid address"),
        digits: 6,
        expires_at: at() + Duration::from_secs(272),
        resend_at: at() + Duration::from_secs(18),
        next_attempt: next,
    }
}

const NOT_AN_ADDRESS: Refusal = Refusal::NotAnAddress(AddressError::Malformed);

fn too_many_sends() -> Refusal {
    Refusal::TooManySends { until: at() + Duration::from_mins(40), limit: SendLimit::Network }
}
