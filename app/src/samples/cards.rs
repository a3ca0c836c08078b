//! Samples of the walkthrough and the email code page, and the factor cards that other samples show.

use leptos::prelude::*;

use super::sign_in::{NOT_AN_ADDRESS, address_form, sent, too_many_sends, void, wrong_code};
use super::{at, document, label};
use crate::pages::parts::{
    AccountSession, Beside, CardView, FactorCardState, Link, SessionView, VisitorSession, next_step,
};
use crate::pages::views::email_code;
use crate::pages::views::email_code_cards::AddressWording;
use postern_core::factor::{email_code as email_rule, hotp, security_key, totp};
use postern_core::model::Refusal;

/// Returns the cards of all factors with these states, and a security key that is not set up.
pub fn walk(email: FactorCardState, app: FactorCardState, token: FactorCardState) -> Vec<CardView> {
    let card = |kind, path, state| CardView { label: label(&kind), path, state, just_passed: false };
    vec![
        card(email_rule::KIND, "/email-code", email),
        card(totp::KIND, "/totp", app),
        card(hotp::KIND, "/hotp", token),
        card(security_key::KIND, "/security-keys", FactorCardState::Closed),
    ]
}

/// Returns the link to the next step after a page.
pub fn next_of(cards: &[CardView], here: &str) -> Option<Link> {
    next_step(cards, here, "/")
}

pub fn session(level: u8) -> SessionView {
    SessionView::Visitor(VisitorSession {
        left_secs: 2460,
        whole_secs: 3600,
        level,
        has_factors: level > 0,
        end_action: "/forms/end",
    })
}

pub fn account_session(level: u8) -> SessionView {
    SessionView::Account(AccountSession {
        address: "ada@example.org".to_owned(),
        level,
        account: "/account",
        sign_out: "/forms/sign-out",
    })
}

pub fn email_codes(pages: &mut Vec<(String, String)>) {
    use email_code::Stage;
    let ask = |typed: &str, refusal| Stage::Ask(address_form(typed, refusal, &AddressWording));
    let sent = |refusal| Stage::Sent(sent(refusal));
    let proved = |just_now| Stage::Proved { address: "ada@example.org".to_owned(), at: at(), just_now, stale: false };
    let stages = [
        ("ask", ask("", None)),
        ("ask-bad", ask("ada@", Some(NOT_AN_ADDRESS))),
        ("ask-wait", ask("ada@example.org", Some(too_many_sends()))),
        ("sent", sent(None)),
        ("sent-wrong", sent(Some(wrong_code()))),
        ("sent-expired", sent(Some(Refusal::NoCodeAsked))),
        ("sent-void", Stage::Sent(void())),
        ("proved", proved(true)),
        ("proved-later", proved(false)),
    ];
    let actions = email_code::Actions {
        send: "/forms/email-code/send",
        check: "/forms/email-code/check",
        resend: "/forms/email-code/resend",
        another: "/forms/email-code/another",
    };
    for (name, stage) in stages {
        let passed = matches!(stage, Stage::Proved { .. });
        let mut cards = if passed {
            walk(FactorCardState::Passed(at()), FactorCardState::Next, FactorCardState::Closed)
        } else {
            walk(FactorCardState::Next, FactorCardState::Closed, FactorCardState::Closed)
        };
        cards[0].just_passed = name == "proved";
        let session = session(u8::from(passed));
        let view = email_code::EmailCodeView { next: next_of(&cards, "/email-code"), actions, stage };
        let html = document("Email code", "/email-code", move || {
            let content = email_code::email_code(view);
            view! { <Beside cards=cards session=session here="/email-code">{content}</Beside> }
        });
        pages.push((format!("email-code-{name}"), html));
    }
}
