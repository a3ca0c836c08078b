//! A person's second factors and recovery codes.

use postern_admin::{AccountAction, FactorView};
use postern_core::factor::{hotp, totp};
use postern_identity::people::LifecycleState;

use super::actions::label;
use super::change;
use super::context::{PersonContext, factor_name, is_key, is_recovery_codes};
use crate::prelude::*;

pub fn panel(context: &PersonContext) -> AnyView {
    let account = context.account();
    let actions = (context.may(SupportAccounts) && account.state != LifecycleState::Disabled)
        .then(|| quiet_link(label(AccountAction::AssignToken), url(paths::ASSIGN_TOKEN, &[("person", &account.id)])));
    let mut rows: Vec<_> = account.factors.iter().map(|factor| factor_row(context, factor)).collect();
    rows.extend(account.unconfirmed_tokens.iter().map(|serial| token_row(serial)));
    let content = item_list(rows, t!("console-person-methods", "none"));
    view! { <Panel title=t!("console-person-methods") actions=actions.into_any()>{content}</Panel> }.into_any()
}

fn factor_row(context: &PersonContext, factor: &FactorView) -> AnyView {
    let name = factor_name(factor);
    let remove = change::item_button(AccountAction::RemoveFactor, context, &factor.id, &name);

    let is_console_passkey = context.account().role.is_some() && is_key(factor);
    let badges = [
        factor.suspended.then(|| (t!("console-person-factor", "suspended"), Tone::Negative)),
        factor.needs_approval.then(|| (t!("console-person-factor", "waiting"), Tone::Warning)),
        factor.confirmed_for_role.then(|| (t!("console-person-factor", "confirmed"), Tone::Positive)),
        (is_console_passkey && !factor.confirmed_for_role)
            .then(|| (t!("console-person-factor", "not-confirmed"), Tone::Warning)),
    ];
    let badges = badges.into_iter().flatten().map(|(text, tone)| view! { " "<Badge text tone /> }).collect_view();
    let title = view! { <bdi>{name}</bdi>{badges} }.into_any();

    let icon = icon(context, factor);
    let facts = context.factor_facts(factor).into_any();
    view! { <Item icon title facts>{remove}</Item> }.into_any()
}

fn icon(context: &PersonContext, factor: &FactorView) -> IconName {
    if is_key(factor) {
        IconName::Key
    } else if is_recovery_codes(factor) {
        IconName::FileText
    } else if factor.kind == hotp::KIND.as_str() || context.person.token_factors.contains(&factor.id) {
        IconName::Token
    } else if factor.kind == totp::KIND.as_str() {
        IconName::Smartphone
    } else {
        IconName::Lock
    }
}

fn token_row(serial: &str) -> AnyView {
    let title = t!("console-person-token", serial = serial).into_any();
    let facts = t!("console-person-token", "waiting").into_any();
    view! { <Item icon=IconName::Token tone=Tone::Warning title facts /> }.into_any()
}
