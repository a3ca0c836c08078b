//! The parts that the console's pages share.

use postern_core::model::{Permission, Timestamp};
use url::form_urlencoded::Serializer;

use super::Frame;
use crate::admin::AdminRefusal;
use crate::audit::AuditRecord;
use crate::i18n::Message;
use crate::ui::prelude::*;

pub const SCRIPTS: &[&str] = &["local-time.js"];

/// Renders a page with the console's navigation, its heading and the outcome of the last form.
pub fn page(frame: &Frame, title: String, content: impl IntoAny) -> AnyView {
    let tabs = [
        (Page::Admin, t!("admin-overview")),
        (Page::AdminAccounts, t!("admin-accounts")),
        (Page::AdminInvitations, t!("admin-invitations")),
        (Page::AdminHardwareTokens, t!("admin-hardware-tokens")),
        (Page::AdminApplications, t!("admin-applications")),
        (Page::AdminAudit, t!("admin-audit")),
        (Page::AdminApiTokens, t!("admin-api-tokens")),
    ];
    let tabs = tabs.into_iter().filter(|(page, _)| *page != Page::AdminAudit || frame.has(Permission::ReadAuditLog));
    let tabs = tabs.map(|(page, label)| {
        view! { <li><a href=page.path() aria-current=(page == frame.page).then_some("page")>{label}</a></li> }
    });
    view! {
        <nav class="tabs" aria-label=t!("admin-title")><ul>{tabs.collect_view()}</ul></nav>
        <main id="page" tabindex="-1" class="console">
            <Heading title />
            {outcome(&frame.flash)}
            {content.into_any()}
        </main>
    }
    .into_any()
}

fn outcome(flash: &FlashMessage) -> Option<AnyView> {
    let (note, details) = if let Some(refusal) = flash.refusal_as::<AdminRefusal>() {
        (NoteView::refused(Message::new(t!("admin-refused"), refusal.message())), refusal.details())
    } else if flash.outcome() == Some(Outcome::SteppedUp) {
        (NoteView::done(message!("step-up-confirmed")), Vec::new())
    } else if flash.outcome() == Some(Outcome::SubmitAgain) {
        (NoteView::wait(message!("admin-submit-again")), Vec::new())
    } else {
        let text: String = flash.get()?;
        let mut lines = text.lines().map(str::to_owned);
        (NoteView::done(Message::new(t!("admin-done"), lines.next()?)), lines.collect())
    };
    Some((view! { <Note note /> }, list(details)).into_any())
}

/// Renders a bulleted list, or nothing if there are no items.
pub fn list(items: Vec<String>) -> Option<AnyView> {
    let items: Vec<_> = items.into_iter().map(|item| view! { <li>{item}</li> }).collect();
    (!items.is_empty()).then(|| view! { <ul class="bullets">{items}</ul> }.into_any())
}

pub fn section(title: String, content: impl IntoAny) -> AnyView {
    view! { <section class="section"><h2>{title}</h2>{content.into_any()}</section> }.into_any()
}

pub fn card(content: impl IntoAny) -> AnyView {
    view! { <div class="card">{content.into_any()}</div> }.into_any()
}

/// Renders a table, or `empty` if it has no rows. On a phone, each row becomes a list of labelled values.
pub fn table<const N: usize>(
    headings: [String; N],
    rows: impl IntoIterator<Item = [AnyView; N]>,
    empty: String,
) -> AnyView {
    render_table(&headings, rows.into_iter().map(Vec::from).collect(), empty)
}

fn render_table(headings: &[String], rows: Vec<Vec<AnyView>>, empty: String) -> AnyView {
    if rows.is_empty() {
        return card(view! { <p class="quiet">{empty}</p> });
    }
    let rows = rows.into_iter().map(|cells| {
        let cells = cells.into_iter().zip(headings);
        let cells = cells.map(|(cell, heading)| view! { <td data-label=heading.clone()><div>{cell}</div></td> });
        view! { <tr>{cells.collect_view()}</tr> }
    });
    let headings = headings.iter().map(|heading| view! { <th scope="col">{heading.clone()}</th> });
    view! {
        <div class="card rows">
            <table class="data">
                <thead><tr>{headings.collect_view()}</tr></thead>
                <tbody>{rows.collect_view()}</tbody>
            </table>
        </div>
    }
    .into_any()
}

/// Renders a value with a quieter second line.
pub fn two_lines(first: impl IntoAny, second: Option<String>) -> AnyView {
    let second = second.map(|text| view! { <p class="quiet small">{with_addresses(&text)}</p> });
    (first.into_any(), second).into_any()
}

/// What an empty cell shows.
const DASH: &str = "\u{2013}";

/// Renders a list of names, or a dash.
pub fn names(names: impl IntoIterator<Item = impl ToString>) -> AnyView {
    let text = names.into_iter().map(|name| name.to_string()).collect::<Vec<_>>().join(", ");
    if text.is_empty() { DASH.into_any() } else { text.into_any() }
}

/// Renders a time like [`time`], or a dash.
pub fn optional_time(at: Option<&str>, now: Timestamp) -> AnyView {
    at.map_or_else(|| DASH.into_any(), |at| time(at, now))
}

/// Renders a time from a view (RFC 3339), relative to `now` if it is recent.
pub fn time(at: &str, now: Timestamp) -> AnyView {
    at.parse().ok().map(|at| view! { <RelativeTime at now /> }).into_any()
}

/// Renders the day of a time from a view.
pub fn day(at: &str) -> AnyView {
    at.parse().ok().map(|at| view! { <Day at /> }).into_any()
}

pub fn link(href: String, label: impl Into<String>) -> AnyView {
    view! { <a href=href>{label.into()}</a> }.into_any()
}

/// Returns a path with the parameters that have a value.
pub fn url(path: impl std::fmt::Display, parameters: &[(&str, Option<&str>)]) -> String {
    let given = parameters.iter().filter_map(|(name, value)| Some((name, value.filter(|value| !value.is_empty())?)));
    let query = Serializer::new(String::new()).extend_pairs(given).finish();
    if query.is_empty() { path.to_string() } else { format!("{path}?{query}") }
}

pub fn account_url(account: &str) -> String {
    url(Page::AdminAccount, &[("id", Some(account))])
}

/// Renders the link to the next page of a list, if there is one.
pub fn next_page(page: Page, parameters: &[(&str, Option<&str>)], cursor: Option<&str>) -> Option<AnyView> {
    let href = url(page, &[parameters, &[("cursor", Some(cursor?))]].concat());
    Some(view! { <p><ButtonLink label=t!("admin-next-page") href kind=Kind::Outlined /></p> }.into_any())
}

/// Renders an optional text field.
pub fn text_field(id: &str, name: &str, label: String, value: impl Into<String>, hint: Option<String>) -> AnyView {
    let value = value.into();
    let presence = Presence::Optional;
    match hint {
        Some(hint) => view! { <TextField id name label value hint presence autocomplete="off" /> }.into_any(),
        None => view! { <TextField id name label value presence autocomplete="off" /> }.into_any(),
    }
}

/// Renders a drop-down list of values and their labels.
pub fn select(
    id: &'static str,
    name: &'static str,
    label: String,
    options: Vec<(&str, String)>,
    chosen: &str,
) -> AnyView {
    let options = options
        .into_iter()
        .map(|(value, label)| view! { <option value=value.to_owned() selected=value == chosen>{label}</option> });
    view! {
        <div class="field">
            <label for=id>{label}</label>
            <div class="field-row"><select class="input" id=id name=name>{options.collect_view()}</select></div>
        </div>
    }
    .into_any()
}

pub fn file_field(name: &'static str, label: String, hint: String) -> AnyView {
    view! {
        <div class="field">
            <label for=name>{label}</label>
            <input class="file" type="file" id=name name=name required=true aria-describedby="file-hint" />
            <p class="hint" id="file-hint">{hint}</p>
        </div>
    }
    .into_any()
}

/// Renders a form that changes something, with a submission token.
pub fn form(action: impl Into<String>, fields: impl IntoAny, label: String, kind: Kind) -> AnyView {
    let action = action.into();
    let fields = fields.into_any();
    view! { <PostForm once=true action class="stack">{fields}<Submit label kind /></PostForm> }.into_any()
}

/// Renders a form that filters a page.
pub fn filter_form(page: Page, fields: impl IntoAny, label: String) -> AnyView {
    view! {
        <form method="get" action=page.path() class="filters" novalidate=true>
            {fields.into_any()}
            <Submit label kind=Kind::Outlined />
        </form>
    }
    .into_any()
}

pub fn disclosure(summary: String, open: bool, content: impl IntoAny) -> AnyView {
    let content = content.into_any();
    view! { <Disclosure summary open>{content}</Disclosure> }.into_any()
}

/// Renders a page that shows a secret once.
pub fn secret_page(Message { title, text }: Message, label: String, secret: String, back: String) -> AnyView {
    view! {
        <SingleColumn class="act">
            <Heading title lede=text />
            <Card class="secret-sheet">
                <CopyBox
                    id="secret"
                    text=secret
                    label
                    copy=t!("admin-copy")
                    copied=t!("app-password-copied")
                    not_copied=t!("app-password-not-copied")
                />
            </Card>
            <p class="next-step"><ButtonLink label=t!("admin-back") href=back /></p>
        </SingleColumn>
    }
    .into_any()
}

/// Renders audit events. Their actions are shown by their stable names, as in exports and filters.
pub fn events(events: Vec<AuditRecord>) -> AnyView {
    let person = |name: Option<String>, id: Option<String>| match (name, id) {
        (Some(name), Some(id)) if !name.is_empty() => link(account_url(&id), name),
        (name, _) => names(name),
    };
    let rows = events.into_iter().map(|event| {
        let level = event.level.map(|level| t!("admin-level", level = level));
        let count = (event.count > 1).then(|| t!("admin-event-count", count = event.count));
        let token = event.actor_token.map(|name| t!("admin-event-token", name = name));
        let details = [event.application, event.detail, event.address, event.factor, level, token, count];
        let at = event.time.parse::<Timestamp>().map(crate::i18n::time::day_and_time).unwrap_or_default();
        [
            view! { <time datetime=event.time data-local="">{at}</time> }.into_any(),
            view! { <code>{event.action}</code> }.into_any(),
            two_lines(person(event.actor, event.actor_id), Some(event.network.unwrap_or(event.actor_type))),
            person(event.subject, event.subject_id),
            names(details.into_iter().flatten()),
        ]
    });
    let headings = [t!("admin-time"), t!("admin-action"), t!("admin-actor"), t!("admin-subject"), t!("admin-details")];
    table(headings, rows, t!("admin-no-events"))
}
