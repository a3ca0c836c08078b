//! Audit events as rows of translated sentences, grouped by day.

use postern_admin::AuditEntry;
use postern_core::model::EmailAddress;
use postern_identity::audit::AuditValue;
use postern_identity::i18n::time;

use super::category::mark;
use super::quorum;
use super::sentence::sentence;
use crate::end_date::last_moment;
use crate::prelude::*;

/// Renders audit log entries as rows, grouped by day. If there are no entries, it renders a "no events" placeholder.
#[expect(clippy::needless_pass_by_value, reason = "pages hand over what they have loaded")]
pub fn event_list(entries: Vec<AuditEntry>, now: Timestamp) -> AnyView {
    if entries.is_empty() {
        return empty_state(IconName::FileText, t!("console-audit-no-events"));
    }

    let zone = i18n::time_zone();
    let days = entries.chunk_by(|a, b| zone.epoch_day(a.event.at) == zone.epoch_day(b.event.at));
    let days = days.enumerate().map(|(index, entries)| {
        let note = (index == 0).then(|| view! { <span>{t!("console-audit-time-zone", zone = zone.name())}</span> });
        view! {
            <div class="event-day"><h2>{day_heading(entries[0].event.at, now)}</h2>{note}</div>
            <ol>{entries.iter().map(row).collect_view()}</ol>
        }
    });
    view! { <div class="events">{days.collect_view()}</div> }.into_any()
}

fn day_heading(at: Timestamp, now: Timestamp) -> String {
    let zone = i18n::time_zone();
    let day = time::day(at);
    match zone.epoch_day(now) - zone.epoch_day(at) {
        0 => t!("console-audit-today", day = day),
        1 => t!("console-audit-yesterday", day = day),
        _ => day,
    }
}

fn exact_time(at: Timestamp) -> String {
    let zone = i18n::time_zone();
    format!("{}, {}:{:02} {}", time::day(at), zone.time_of_day(at), at.unix_secs() % 60, zone.abbreviation(at))
}

/// Renders one event. Its sentence is next to the `<summary>` rather than inside it, because the sentence has links,
/// which a button cannot contain.
fn row(entry: &AuditEntry) -> AnyView {
    let event = &entry.event;
    let (name, tone) = mark(event.action);

    let times = (event.count > 1)
        .then(|| view! { " "<Badge text=t!("console-audit-times", count = i18n::number(event.count)) /> });
    let summary = view! {
        <span class="visually-hidden">{t!("console-details")}" "</span>
        <span class="event-network">{event.network.clone()}</span>
        <Icon name=IconName::ChevronDown />
    };

    view! {
        <li class="event">
            <time datetime=event.at.to_string()>{i18n::time_zone().time_of_day(event.at)}</time>
            <span class=tone.class("item-icon")><Icon name /></span>
            <p>{sentence(entry)}{times}{quorum::approval_line(event)}</p>
            <details><summary>{summary.into_any()}</summary>{details(entry)}</details>
        </li>
    }
    .into_any()
}

/// Renders the recorded details of an event. The details include unique user names, because the event's sentence only
/// has display names, and anybody can choose any display name.
fn details(entry: &AuditEntry) -> AnyView {
    let event = &entry.event;
    let subject = event.subject.as_ref().filter(|subject| Some(subject.id) != event.actor.id);
    let is_renamed = |name: &String| entry.application.as_ref().is_some_and(|now| now.name.to_lowercase() != *name);

    let facts = [
        (t!("console-audit-time"), Some(exact_time(event.at))),
        (t!("console-audit-actor"), event.actor.name.clone()),
        (t!("console-admin-token"), event.actor.token.as_ref().map(|token| token.name.clone())),
        (t!("console-audit-level"), event.level.map(level_name)),
        (t!("console-audit-subject"), subject.map(|subject| subject.user_name.clone())),
        (t!("console-email-address"), event.address.as_ref().map(EmailAddress::to_punycode)),
        (t!("console-audit-recorded-name"), event.application.clone().filter(is_renamed)),
        (t!("console-details"), event.detail.clone()),
        (t!("console-audit-network"), event.network.clone()),
        (t!("console-audit-request"), event.request_id.clone()),
    ];
    let facts = facts.into_iter().filter_map(|(label, value)| {
        let value = value.filter(|value| !value.is_empty())?;
        Some(view! { <div><dt>{label}</dt><dd><bdi>{value}</bdi></dd></div> })
    });

    let action = event.action.name();
    let href = url(paths::AUDIT, &[("action", action)]);
    view! {
        {values(&event.values)}
        <dl>
            {facts.collect_view()}
            <div><dt>{t!("console-audit-event")}</dt><dd><a href=href><code>{action}</code></a></dd></div>
        </dl>
    }
    .into_any()
}

/// Shows an event's values under the names that they have in an export. The items of a list are grouped under one name.
fn values(values: &[AuditValue]) -> Option<AnyView> {
    let groups = values.chunk_by(|left, right| left.name == right.name).map(|group| {
        let name = group[0].name.clone();
        let items = group.iter().map(value).collect_view();
        view! { <div><dt><code>{name}</code></dt>{items}</div> }
    });

    (!values.is_empty()).then(|| view! { <dl>{groups.collect_view()}</dl> }.into_any())
}

fn value(value: &AuditValue) -> AnyView {
    let old = value.old.as_deref().map(|text| value_text(&value.name, text));
    let new = value.new.as_deref().map(|text| value_text(&value.name, text));

    let label = if new.is_some() { t!("console-audit-old-value") } else { t!("console-audit-removed-value") };
    let new = new.map(|text| view! { <dd><bdi>{text}</bdi></dd> });
    let old = old.map(|text| view! { <dd class="quiet">{label}" "<bdi>{text}</bdi></dd> });

    (new, old).into_any()
}

/// Returns a value as it was recorded, except that times are in the portal's time zone.
pub fn value_text(name: &str, text: &str) -> String {
    let time = match name {
        "ends_at" => last_moment(text.parse().ok().map(Timestamp::rfc3339)),
        "expires_at" | "level_from" => text.parse().ok(),
        _ => None,
    };
    time.map_or_else(|| text.to_owned(), exact_time)
}
