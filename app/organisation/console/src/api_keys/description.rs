//! Describes an MFA API key in lists and on confirmation pages.

use postern_admin::{ApiKeyStatus, ApiKeyView};

use crate::prelude::*;

/// Renders the key's name, followed by its prefix. The owner chooses the name, but cannot choose the prefix.
pub fn key_name(key: &ApiKeyView) -> AnyView {
    let name = key.name.clone().map(|name| view! { <bdi class="strong">{name}</bdi>" " });
    let prefix = format!("{}…", key.prefix);
    view! { {name}<code>{prefix}</code> }.into_any()
}

pub fn last_use(key: &ApiKeyView, now: Timestamp) -> AnyView {
    time_or_never(key.last_used_at.map(Timestamp::rfc3339), now)
}

/// Says how many email codes the key has sent today. Returns `None` if the key may not send any and has sent none.
pub fn email_use(key: &ApiKeyView) -> Option<String> {
    let sent = i18n::number(key.emails_today);
    match &key.email_permission {
        Some(allowed) => Some(t!("console-key-email", "use", sent = sent, limit = i18n::number(allowed.per_day))),
        None => (key.emails_today > 0).then(|| t!("console-key-email", "sent", sent = sent)),
    }
}

/// Links to a page that changes the key.
pub fn action_link(key: &ApiKeyView, page: Page, label: String) -> AnyView {
    section_link(label, &key.label(), id_url(page, &key.handle))
}

/// Renders the details of one MFA API key, for a page that asks the admin to confirm a change to that key.
pub fn key_summary(key: &ApiKeyView, now: Timestamp) -> AnyView {
    let item = item(key, now, None);
    view! { <Items>{item}</Items> }.into_any()
}

/// Lists the MFA API keys that will stop working because their owners' accounts are about to be disabled or deleted.
/// Returns `None` if `keys` is empty.
pub fn stopping_services(frame: &Frame, keys: &[ApiKeyView]) -> Option<AnyView> {
    if keys.is_empty() {
        return None;
    }

    let row = |key: &ApiKeyView| {
        let link = || action_link(key, paths::HAND_OVER_API_KEY, t!("console-hand-over-key"));
        let can_hand_over = frame.has(ManageApplications) && key.status == ApiKeyStatus::Active;
        item(key, frame.now, can_hand_over.then(link))
    };
    let rows: Vec<_> = keys.iter().map(row).collect();
    let title = t_count!("console-stopping-services", count = keys.len());
    let hint = t!("console-stopping-services", "text");
    Some(view! { <Section title hint><Items>{rows}</Items></Section> }.into_any())
}

fn item(key: &ApiKeyView, now: Timestamp, action: Option<AnyView>) -> AnyView {
    let [before, after] = i18n::split_at_slot(&t!("console-api-key", "used", time = SLOT));
    let used = (before, last_use(key, now), after).into_any();
    let users = t_count!("console-api-key", "user-count", count = key.users).into_any();
    let emails = email_use(key).map(IntoAny::into_any);
    let facts = in_one_line([key.owner.clone().into_any(), users, used].into_iter().chain(emails));
    let title = key_name(key);
    view! { <Item icon=IconName::Key title facts>{action}</Item> }.into_any()
}
