//! Small inline components for a line of text or a table cell: badges, statuses, tags and links to people.

use postern_admin::{AccountSummary, NamedPerson};
use postern_identity::people::{AccountStatus, LifecycleState};
use postern_web::ui::prelude::*;

use super::text::{hint_line, hint_suffix, linked, quiet_suffix};
use super::urls::{application_url, person_url};

/// Shows a count in muted text, to go after a label.
pub fn count_mark(count: usize) -> AnyView {
    view! { <span class="count">{i18n::number(count)}</span> }.into_any()
}

/// Shows the distinguished name (DN) of a directory entry. Lines can break after its commas.
pub fn distinguished_name(dn: &str) -> AnyView {
    let parts = dn.split_inclusive(',').map(|part| view! { {part.to_owned()}<wbr /> }).collect_view();
    view! { <code class="long-text" dir="ltr" data-as-is="">{parts}</code> }.into_any()
}

/// A status as text, preceded by `icon`, or by a dot if there is no icon.
#[component]
pub fn Status(
    #[prop(optional)] tone: Tone,
    #[prop(optional)] icon: Option<IconName>,
    #[prop(into)] text: String,
) -> impl IntoView {
    let mark =
        icon.map_or_else(|| view! { <span class="dot"></span> }.into_any(), |name| view! { <Icon name /> }.into_any());
    view! { <span class=tone.class("status")>{mark}<span>{text}</span></span> }.into_any()
}

pub fn account_status_name(status: AccountStatus) -> String {
    match status {
        AccountStatus::Invited => t!("console-people-status", "invited"),
        AccountStatus::InvitationExpired => t!("console-people-status", "invitation-expired"),
        AccountStatus::InvitationRevoked => t!("console-people-status", "invitation-revoked"),
        AccountStatus::Active => t!("console-people-status", "active"),
        AccountStatus::Disabled => t!("console-people-status", "disabled"),
    }
}

/// The status of an account.
#[component]
pub fn AccountStatusBadge(
    status: AccountStatus,
    /// Whether the badge is in a list. Most people there are active, so that status is shown as plain text and only the
    /// others stand out.
    #[prop(optional)]
    is_in_list: bool,
) -> impl IntoView {
    let text = account_status_name(status);
    let tone = match status {
        AccountStatus::Invited | AccountStatus::InvitationExpired => Tone::Warning,
        AccountStatus::Active => Tone::Positive,
        AccountStatus::InvitationRevoked | AccountStatus::Disabled => Tone::Neutral,
    };

    if is_in_list && status == AccountStatus::Active {
        view! { <Status text tone /> }.into_any()
    } else {
        view! { <Badge text tone /> }.into_any()
    }
}

/// Renders the badge for a person or a group that is synchronised from the LDAP directory.
pub fn directory_badge() -> AnyView {
    view! { <Badge text=t!("console-from-directory") /> }.into_any()
}

/// A person's avatar and name, as a link to their page.
pub fn named_link(id: &str, name: &str, is_invited: bool) -> AnyView {
    let name = name.to_owned();
    let avatar = view! { <Avatar name=name.clone() /> };
    view! { <a class="named" class:invited=is_invited href=person_url(id)>{avatar}<bdi>{name}</bdi></a> }.into_any()
}

/// Renders the [`named_link`] of a person whom a page mentions.
pub fn person_link(person: &NamedPerson) -> AnyView {
    named_link(&person.id.to_string(), person.name(), person.is_invited)
}

/// Renders the [`named_link`] of an account in a list.
pub fn account_link(account: &AccountSummary) -> AnyView {
    named_link(&account.id, account.name(), account.state == LifecycleState::Invited)
}

/// Shows a person's avatar, name and address without a link, followed by a `note`.
pub fn person_details(name: String, is_invited: bool, address: String, note: Option<String>) -> AnyView {
    let avatar = view! { <Avatar name=name.clone() /> };
    view! {
        <span class="named" class:invited=is_invited>{avatar}<bdi>{name}</bdi></span>
        " "<bdi class="quiet">{address}</bdi>
        {note.map(hint_suffix)}
    }
    .into_any()
}

/// Links to a person within a sentence. People can choose any display name, so their unique user name is shown after
/// it.
pub fn person_mention(person: &NamedPerson) -> AnyView {
    let href = person_url(&person.id.to_string());
    let name = person.name().to_owned();
    let user_name = person.display_name.is_some().then(|| quiet_suffix(format!("({})", person.user_name)));

    view! { <a href=href><bdi>{name}</bdi></a>{user_name} }.into_any()
}

/// An application's icon and name, as a link to its page.
pub fn application_link(id: &str, name: String) -> AnyView {
    let icon = view! { <ApplicationIcon name=name.clone() /> };
    view! { <a class="named" href=application_url(id)>{icon}<bdi>{name}</bdi></a> }.into_any()
}

/// Renders a list of names as tags, each with a small border.
#[component]
pub fn Tags(names: Vec<String>) -> impl IntoView {
    let tags = names.into_iter().map(|name| view! { <li>{name}</li> });
    view! { <ul class="tags">{tags.collect_view()}</ul> }.into_any()
}

/// Shows a time, relative to `now` if it is recent. Shows "Never" if `at` is `None`.
pub fn time_or_never(at: Option<Rfc3339>, now: Timestamp) -> AnyView {
    match at.map(Rfc3339::time) {
        Some(at) => view! { <RelativeTime at now /> }.into_any(),
        None => t!("console-never").into_any(),
    }
}

/// A part of a [`ShareBar`].
#[derive(Clone, Debug)]
pub struct Share {
    /// The class that colours it: `strong`, `fair` or `weak`.
    pub series: &'static str,
    pub count: usize,
    pub label: String,
    pub hint: Option<String>,
    /// The URL of the list of the people whom this part counts.
    pub href: Option<String>,
}

/// A horizontal bar with one coloured segment for each of the `shares`. A segment's width is proportional to its count,
/// and a legend gives the numbers.
#[component]
pub fn ShareBar(shares: Vec<Share>) -> impl IntoView {
    let mut total = 0;
    let mut parts = Vec::new();
    for share in shares.iter().filter(|share| share.count > 0) {
        parts.push(view! { <rect data-series=share.series x=total width=share.count height="1" /> });
        total += share.count;
    }

    let legend = shares.into_iter().map(|Share { series, count, label, hint, href }| {
        let text = view! { <strong>{i18n::number(count)}</strong>" "{label} };
        view! { <li data-series=series>{linked(href, text)}{hint.map(hint_line)}</li> }
    });

    view! {
        <svg class="ratio-bar" viewBox=format!("0 0 {} 1", total.max(1)) preserveAspectRatio="none" aria-hidden="true">
            {parts}
        </svg>
        <ul class="legend">{legend.collect_view()}</ul>
    }
    .into_any()
}
