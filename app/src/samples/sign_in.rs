//! Samples of sign-in and step-up.

use std::time::Duration;

use leptos::prelude::Owner;

use super::oath::{Last, nothing, refused};
use super::{at, document, label};
use crate::factors::FactorModules;
use crate::factors::email::EmailCode;
use crate::holders::Choice;
use crate::pages::parts::NoteView;
use crate::pages::views::challenge::{ChallengeView, ChoiceView, Current, MailChallenge, MailStage};
use crate::pages::views::email_code_cards::{Actions, AddressForm, Sent};
use crate::pages::views::sign_in::{self as view, SignInView, SignInWording, Stage};
use crate::pages::views::step_up::{self, PendingAction, StepUpView};
use crate::ui::samples::provide_sample_token;
use crate::web::factor::{ChallengeForm, ChallengeRequest, SoleChallengeRequest};
use crate::web::flash::{EchoedFields, FlashContent, FlashMessage, Outcome};
use crate::web::path::Page;
use crate::web::refusals::{General, Wording, describe};
use crate::web::reply::RefusedForm;
use postern_core::factor::{hotp, recovery_codes, security_key, totp};
use postern_core::model::{AddressError, FactorId, FactorKind, KeyFlaw, NextTry, Refusal, SendLimit};

const ACTIONS: Actions = Actions {
    send: "/forms/sign-in/send",
    check: "/forms/sign-in/check",
    resend: "/forms/sign-in/resend",
    another: "/forms/sign-in/another",
};

/// Returns a code that was sent, as it is shown after this refusal.
pub fn sent(refusal: Option<Refusal>) -> Sent {
    let flash = refusal.map(|refusal| FlashMessage::new(FlashContent::Refused(refusal.into()), EchoedFields::new()));
    Sent::new(&waiting(NextTry::Left(4)), flash.as_ref(), at())
}

/// Returns a code that was answered incorrectly too often.
pub fn void() -> Sent {
    Sent::new(&waiting(NextTry::Never), None, at())
}

pub const fn wrong_code() -> Refusal {
    Refusal::Wrong { next: NextTry::Left(4), hint: None }
}

fn waiting(next: NextTry) -> EmailCode {
    EmailCode {
        to: "ada@example.org".parse().expect("an address"),
        digits: 6,
        ends: at() + Duration::from_secs(272),
        resend_at: at() + Duration::from_secs(18),
        next,
    }
}

/// Returns the form for an address, as it is shown after a refusal.
pub fn address_form(typed: &str, refusal: Option<Refusal>, wording: &dyn Wording) -> AddressForm {
    let said = refusal.map_or(FlashContent::Done(Outcome::NoMessage), |refusal| FlashContent::Refused(refusal.into()));
    AddressForm::new(Some(&FlashMessage::new(said, vec![("address".into(), typed.to_owned())])), at(), wording)
}

pub const NOT_AN_ADDRESS: Refusal = Refusal::NotAnAddress(AddressError::Malformed);

/// Too many emails were requested.
pub fn too_many_sends() -> Refusal {
    Refusal::TooManySends { until: at() + Duration::from_mins(40), limit: SendLimit::Network }
}

fn choice(kind: &FactorKind, name: Option<&str>, next: NextTry) -> Choice {
    Choice { kind: kind.clone(), name: name.map(str::to_owned), digits: Some(6), next }
}

fn choice_view(choice: &Choice) -> ChoiceView {
    let href = format!("/sign-in?with={}", choice.kind);
    ChoiceView { label: label(&choice.kind), name: choice.name.clone(), href, is_locked: choice.next == NextTry::Never }
}

/// Every kind of factor that an account can have. The counter token is locked.
fn all_kinds() -> Vec<Choice> {
    let free = NextTry::Left(5);
    vec![
        choice(&security_key::KIND, None, free),
        choice(&totp::KIND, Some("Ada\u{2019}s phone"), free),
        choice(&hotp::KIND, Some("The grey token"), NextTry::Never),
        choice(&recovery_codes::KIND, None, free),
    ]
}

/// Returns the challenge for a kind of factor after its last form, with the other factors beside it.
fn ask(kind: &FactorKind, last: &Last, others: &[Choice]) -> ChallengeView {
    let catalog = FactorModules::built_in(1).catalog();
    let factor = catalog.of(kind).expect("a kind that is built in");
    let name = (*kind == security_key::KIND).then_some("Security key 1");
    let chosen = choice(kind, name, last.next);
    let others: Vec<ChoiceView> = others.iter().filter(|other| other.kind != *kind).map(choice_view).collect();
    let current = if last.next == NextTry::Never {
        Current::Locked
    } else {
        let flash = last.flash();
        let request = ChallengeRequest {
            choice: &chosen,
            refusal: flash.as_ref().and_then(FlashMessage::refusal),
            now: at(),
            action: format!("/forms/sign-in/{kind}"),
            key_options: "/forms/sign-in/key-options",
            origin: "http://localhost:3000",
            has_alternatives: others.iter().any(|other| !other.is_locked),
            trust_days: Some(30),
        };
        // The form contains the submission token of the page that is being rendered.
        let form = Owner::default().with(|| {
            provide_sample_token();
            factor.challenge(request)
        });
        Current::Factor { label: factor.label(), name: chosen.name, form }
    };
    ChallengeView { current, others, support: Some("the front desk, extension 12".to_owned()) }
}

const UNKNOWN: Refusal = Refusal::BadAssertion(KeyFlaw::UnknownKey);

/// Returns the form that signs in with a passkey alone.
fn sole_challenge(note: Option<NoteView>, is_unknown: bool) -> ChallengeForm {
    let catalog = FactorModules::built_in(1).catalog();
    let key = catalog.of(&security_key::KIND).expect("a kind that is built in");
    let request = SoleChallengeRequest {
        note,
        is_unknown,
        action: "/forms/sign-in/passkey",
        key_options: "/api/v1/passkeys/authentication",
        origin: "http://localhost:3000",
    };
    Owner::default().with(|| {
        provide_sample_token();
        key.sole_challenge(&request).expect("a key counts as two factors")
    })
}

fn mail(stage: MailStage) -> ChallengeView {
    let current = Current::Mail(MailChallenge {
        send: "/forms/challenge/send",
        check: "/forms/challenge/mail",
        resend: "/forms/challenge/resend",
        stage,
    });
    ChallengeView { current, others: Vec::new(), support: None }
}

/// Returns the challenges for every kind of factor, with every message that they can show.
fn challenges() -> Vec<(&'static str, ChallengeView)> {
    let free = NextTry::Left(3);
    let soon = at() + Duration::from_secs(30);
    let wrong = || refused(Refusal::Wrong { next: free, hint: None }, free);
    let used = |fresh_at| refused(Refusal::Replayed { fresh_at, next: free }, free);
    let wait = || refused(Refusal::Throttled { until: soon }, NextTry::At(soon));
    let locked = || refused(Refusal::Blocked, NextTry::Never);
    let flawed = |flaw| refused(Refusal::BadAssertion(flaw), free);
    let (app, token, recovery, key) = (totp::KIND, hotp::KIND, recovery_codes::KIND, security_key::KIND);
    let all = all_kinds();
    let mut states: Vec<(&str, ChallengeView)> = [
        ("app", &app, nothing()),
        ("app-missing", &app, refused(Refusal::Missing, free)),
        ("app-malformed", &app, refused(Refusal::NotACode, free)),
        ("app-wrong", &app, wrong()),
        ("app-replayed", &app, used(Some(soon))),
        ("app-throttled", &app, wait()),
        ("app-locked", &app, locked()),
        ("token", &token, nothing()),
        ("token-wrong", &token, wrong()),
        ("token-spent", &token, used(None)),
        ("token-throttled", &token, wait()),
        ("recovery", &recovery, nothing()),
        ("recovery-missing", &recovery, refused(Refusal::Missing, free)),
        ("recovery-malformed", &recovery, refused(Refusal::NotARecoveryCode, free)),
        ("recovery-wrong", &recovery, wrong()),
        ("recovery-used", &recovery, used(None)),
        ("recovery-throttled", &recovery, wait()),
        ("recovery-locked", &recovery, locked()),
        ("key", &key, nothing()),
        ("key-missing", &key, refused(Refusal::Missing, free)),
        ("key-late", &key, flawed(KeyFlaw::NoCeremony)),
        ("key-elsewhere", &key, flawed(KeyFlaw::OtherOrigin)),
        ("key-unknown", &key, flawed(KeyFlaw::UnknownKey)),
        ("key-untouched", &key, flawed(KeyFlaw::Untouched)),
        ("key-malformed", &key, flawed(KeyFlaw::Malformed)),
        ("key-signature", &key, flawed(KeyFlaw::Signature)),
        ("key-cloned", &key, refused(Refusal::Cloned { factor: FactorId::from([1; 16]) }, free)),
        ("key-often", &key, refused(Refusal::TooManyChallenges { until: soon }, free)),
        ("key-throttled", &key, wait()),
        ("key-locked", &key, locked()),
    ]
    .map(|(name, kind, last)| (name, ask(kind, &last, &all)))
    .into();
    states.push(("app-alone", ask(&app, &nothing(), &[])));
    states.push(("app-alone-locked", ask(&app, &locked(), &[])));
    states.push(("key-alone", ask(&key, &nothing(), &[])));
    states.push(("unsupported", ChallengeView { current: Current::Unsupported, others: Vec::new(), support: None }));
    states
}

pub fn sign_ins(pages: &mut Vec<(String, String)>) {
    let at_sign_in = |form: AddressForm, creates_account| {
        let passkey = Some(sole_challenge(form.note.clone(), false));
        Stage::Ask { form, passkey, creates_account, save: None }
    };
    let ask = |typed: &str, refusal| at_sign_in(address_form(typed, refusal, &SignInWording), true);
    let done =
        |message| at_sign_in(AddressForm { note: Some(NoteView::done(message)), ..AddressForm::default() }, false);
    let anew = FlashMessage::new(FlashContent::Done(Outcome::CodeSentAnew), EchoedFields::new());
    let fresh = Sent::new(&waiting(NextTry::Left(5)), Some(&anew), at());
    let no_account = |support: Option<&str>| Stage::NoAccount {
        address: "ada@example.org".to_owned(),
        support: support.map(str::to_owned),
    };
    let mut stages: Vec<(String, Stage)> = [
        ("ask", ask("", None)),
        (
            "ask-unsaved",
            Stage::Ask {
                form: AddressForm::default(),
                passkey: Some(sole_challenge(None, false)),
                creates_account: true,
                save: Some(Page::Keep.path()),
            },
        ),
        (
            "unknown-passkey",
            Stage::Ask {
                form: AddressForm::default(),
                passkey: Some(sole_challenge(Some(describe(&UNKNOWN, at(), &SignInWording)), true)),
                creates_account: false,
                save: None,
            },
        ),
        ("unverified-passkey", ask("", Some(Refusal::BadAssertion(KeyFlaw::Unverified)))),
        ("ask-bad", ask("ada@", Some(NOT_AN_ADDRESS))),
        ("ask-wait", ask("ada@example.org", Some(too_many_sends()))),
        ("signed-out", done(message!("sign-in-signed-out"))),
        ("deleted", done(message!("sign-in-account-deleted"))),
        ("ran-out", ask("", Some(Refusal::NoSignIn))),
        ("busy", ask("", Some(Refusal::AddressTaken))),
        ("sent", Stage::Sent(sent(None))),
        ("sent-fresh", Stage::Sent(fresh)),
        ("sent-wrong", Stage::Sent(sent(Some(wrong_code())))),
        ("sent-void", Stage::Sent(void())),
        ("no-account", no_account(Some("the front desk, extension 12"))),
        ("no-account-alone", no_account(None)),
    ]
    .map(|(name, stage)| (name.to_owned(), stage))
    .into();
    stages.extend(challenges().into_iter().map(|(name, challenge)| {
        let stage =
            Stage::Second { address: "ada@example.org".to_owned(), mail_at: at(), challenge: Box::new(challenge) };
        (format!("second-{name}"), stage)
    }));
    for (name, stage) in stages {
        let application = (name == "ask").then(|| "wiki.example.org".to_owned());
        let page = SignInView { actions: ACTIONS, application, stage };
        pages.push((format!("sign-in-{name}"), document("Sign in", "/sign-in", move || view::sign_in(page))));
    }
}

/// Returns a form that can be sent again after the step-up.
fn confirmed(path: &str) -> step_up::Stage {
    step_up::Stage::Confirmed(RefusedForm {
        path: path.to_owned(),
        runs_once: true,
        is_whole: true,
        page: Page::Account,
        typed: vec![("address".into(), "ada@example.net".to_owned())],
    })
}

pub fn step_ups(pages: &mut Vec<(String, String)>) {
    let asked = |challenge| step_up::Stage::Ask(Box::new(challenge));
    let ask_mail = |note| mail(MailStage::Ask { address: "ada@example.org".to_owned(), note });
    let wrong = refused(Refusal::Wrong { next: NextTry::Left(3), hint: None }, NextTry::Left(3));
    let all = all_kinds();
    let name = || Some("Ada\u{2019}s phone".to_owned());
    let to = || Some("ada@example.net".to_owned());
    let states = [
        ("mail", PendingAction::AddFactor, asked(ask_mail(None))),
        ("mail-wait", PendingAction::Export, asked(ask_mail(Some(describe(&too_many_sends(), at(), &General))))),
        ("mail-sent", PendingAction::RecoveryCodes, asked(mail(MailStage::Sent(sent(None))))),
        (
            "mail-wrong",
            PendingAction::ChangeAddress { to: to() },
            asked(mail(MailStage::Sent(sent(Some(wrong_code()))))),
        ),
        ("app", PendingAction::DeleteAccount, asked(ask(&totp::KIND, &nothing(), &all))),
        ("rename", PendingAction::RenameFactor { name: name() }, asked(ask(&totp::KIND, &nothing(), &all))),
        ("key", PendingAction::EndOtherSessions, asked(ask(&security_key::KIND, &nothing(), &all))),
        ("app-wrong", PendingAction::RemoveFactor { name: name() }, asked(ask(&totp::KIND, &wrong, &all))),
        ("confirmed", PendingAction::ChangeAddress { to: to() }, confirmed("/forms/account/address/send")),
        (
            "confirmed-app-password",
            PendingAction::CreateAppPassword { name: name() },
            confirmed("/forms/account/app-password"),
        ),
        ("confirmed-remove", PendingAction::RemoveFactor { name: name() }, confirmed("/forms/account/remove")),
    ];
    for (name, action, stage) in states {
        let page = StepUpView { needs_approved_key: false, action, stage, back: "/account" };
        let html = document("Confirm it\u{2019}s you", "/account", move || step_up::step_up(page));
        pages.push((format!("step-up-{name}"), html));
    }
}
