//! Describes what a change would do to a person, for its confirmation page.

use itertools::Itertools as _;
use postern_admin::{AccountView, DisabledBy, FactorView};
use postern_identity::people::LifecycleState;
use postern_web::ui::prelude::AnyView;

use super::context::{PersonContext, factor_name, is_key, is_recovery_codes, with_punycode};
use crate::components::{names_in_sentence, warning_banner};

/// How many entries of a list a sentence names.
pub const MAX_NAMED: usize = 10;

pub struct Question {
    pub title: String,
    /// A consequence that is important enough for a warning banner.
    pub warning: Option<String>,
    pub consequences: Vec<Option<String>>,
}

/// Returns the confirmation question for changing a person's email address to `address`. Returns `None` if `address` is
/// not the new address that the directory proposes.
pub fn address_confirmation(context: &PersonContext, address: &str) -> Option<Question> {
    let proposed = with_punycode(context.proposed_address().filter(|proposed| proposed.address == address)?);
    let name = context.name();

    let access = if context.person.requires_second_factor {
        t!("console-person-proposal", "second-factor")
    } else {
        t!("console-person-proposal", "no-second-factor", name = name)
    };
    let effect = match context.account().state {
        LifecycleState::Invited => t!("console-person-set-address", "invited"),
        _ => t!("console-person-set-address", "hint", name = name),
    };

    let new_address = t!("console-person-proposal", "new-address", address = proposed);
    Some(Question {
        title: t!("console-person-proposal", "question", name = name),
        warning: Some(t!("console-person-proposal", "warning")),
        consequences: vec![Some(new_address), Some(access), Some(effect)],
    })
}

pub fn unlinking(context: &PersonContext) -> Question {
    let is_disabled = context.is_disabled_by(DisabledBy::Directory);
    Question {
        title: t!("console-person-unlink", "question", name = context.name()),
        warning: (!is_disabled).then(|| t!("console-person-unlink", "warning")),
        consequences: vec![
            Some(t!("console-person-unlink", "text")),
            is_disabled.then(|| t!("console-person-unlink", "disabled")),
        ],
    }
}

/// Shows the user name and the groups that a new invitation gives, because an admin who has left may have chosen them.
pub fn new_invitation(context: &PersonContext) -> Question {
    let AccountView { user_name, groups, .. } = context.account();
    Question {
        title: t!("console-person-invite-again", "question", name = context.name()),
        warning: None,
        consequences: vec![
            Some(t!("console-person-invite-again", "user-name", name = user_name)),
            (!groups.is_empty()).then(|| t!("console-person-invite-again", "groups", names = groups.iter().join(", "))),
        ],
    }
}

pub fn factor_removal(context: &PersonContext, factor: &FactorView) -> Question {
    let name = context.name();
    let others: Vec<_> = context.second_factors().filter(|other| other.id != factor.id).collect();
    let has_codes =
        |codes: &FactorView| codes.id != factor.id && !codes.suspended && codes.left.is_some_and(|left| left > 0);
    let keeps_codes = context.account().factors.iter().any(has_codes);
    let warning = if factor.suspended || !others.is_empty() {
        None
    } else if is_recovery_codes(factor) {
        Some(t!("console-person-locked-out", name = name))
    } else if keeps_codes {
        Some(t!("console-person-only-factor", "with-codes", name = name))
    } else {
        Some(t!("console-person-only-factor", name = name))
    };

    let is_last = |has_property: fn(&FactorView) -> bool| {
        !factor.suspended && has_property(factor) && !others.iter().any(|other| has_property(other))
    };
    let kept = (!others.is_empty()).then(|| list(others.iter().map(|other| other.name.clone())));
    let consequences = vec![
        Some(context.factor_facts(factor)),
        kept.map(|methods| t!("console-person-remove-factor", "kept", methods = methods)),
        is_last(|key| is_key(key) && !key.needs_approval).then(|| t!("console-person-remove-factor", "last-key")),
        is_last(|key| key.confirmed_for_role).then(|| t!("console-person-remove-factor", "role")),
        Some(t!("console-person-remove-factor", "text")),
    ];

    let title = t!("console-person-remove-factor", "question", name = name, method = factor_name(factor));
    Question { title, warning, consequences }
}

/// Returns a warning for each of the `factors` that unlocks a vault, to show before those factors are removed.
pub fn lost_vaults<'a>(factors: impl IntoIterator<Item = &'a FactorView>) -> Vec<AnyView> {
    let passkeys = factors.into_iter().filter(|factor| factor.opens_vault);
    passkeys.map(|passkey| warning_banner(t!("console-person-opens-vault", method = factor_name(passkey)))).collect()
}

pub fn list(names: impl IntoIterator<Item = String>) -> String {
    let names: Vec<_> = names.into_iter().collect();
    names_in_sentence(&names[..names.len().min(MAX_NAMED)], names.len())
}
