//! Samples of the walkthrough and the email code page, and the factor cards that other samples show.

use super::label;
use crate::pages::parts::{AccountSession, CardView, FactorCardState, Link, SessionView, VisitorSession, next_step};
use postern_core::factor::{email_code as email_rule, hotp, security_key, totp};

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
