//! The page that confirms an action on several people.
//!
//! Its form posts the IDs of the people whom the page shows, rather than the list's filters. Somebody who starts to
//! match the filters after the page has loaded is therefore not affected.

use http::StatusCode;
use itertools::Itertools as _;
use postern_admin::{AccountAction, ApiKeyView, Departure, Ending, first_entries};
use postern_core::model::{GroupName, UserId};
use postern_management::{BulkEntry, BulkPreview, GroupView, Selection};
use postern_web::ui::path::parameter;
use url::form_urlencoded;

use super::bulk_result::{self, BulkReport};
use super::list_query::ListQuery;
use crate::api_keys::stopping_services;
use crate::person::actions::{bulk_texts, button_kind, label, skip_reason};
use crate::person::consequences::{MAX_NAMED, list};
use crate::prelude::*;
use crate::query_string;

const PAGE: Page = paths::BULK_ACTION;

/// The most addresses that the step-up page lists. They have to fit into a note that is stored with the session.
const MAX_SUMMARIZED: usize = 50;

pub fn routes() -> Router<Console> {
    let change = form::<ChangePeople>(PAGE).query(|form| page_query(&form.page, &form.people)).summary(summarize);
    PAGE.router(load_page).merge(change)
}

/// An action that waits for confirmation.
pub struct Proposal {
    pub action: AccountAction,
    pub group: Option<GroupName>,
    /// The groups to choose from, if the action needs a group and none has been chosen.
    pub groups: Vec<GroupView>,
    pub preview: BulkPreview,
    /// What the action ends for the people whom it affects.
    pub departure: Departure,
    /// The query string of the page.
    pub query: String,
}

impl Proposal {
    async fn load(admin: &Management, action: AccountAction, group: &str, selection: Selection) -> Result<Self> {
        let group = parse_group(action, group)?;
        let preview = admin.people().preview_bulk_action(action, group.as_ref(), selection).await?;
        let affected: Vec<_> = preview.entries.iter().filter(|it| it.skip.is_none()).map(|it| it.person.id).collect();

        let groups = if action.needs_group() && group.is_none() { admin.groups().list().await? } else { Vec::new() };
        let departure = match Ending::of(action) {
            Some(ending) => admin.departures().of(&affected, ending).await?,
            None => Departure::default(),
        };
        Ok(Self { action, group, groups, preview, departure, query: query_string() })
    }

    /// Says what the action leads to, for the confirmation page and for the page that asks for the passkey.
    fn consequences(&self) -> Vec<String> {
        let count = self.preview.entries.iter().filter(|entry| entry.skip.is_none()).count();
        [vec![bulk_texts(self.action, "", count).consequence], self.departure.describe(count, MAX_NAMED)].concat()
    }
}

async fn load_page(admin: Management, mut frame: Frame) -> UiResult {
    let list_query = ListQuery::parse(&query_string());
    let proposal = match propose(&admin, &list_query).await {
        Err(ManagementError::Refused(refusal)) if refusal.is_step_up() => return Err(refusal.into()),
        proposal => frame.or_show(proposal)?.flatten(),
    };
    let (title, content) = match proposal {
        Some(proposal) => (title(&proposal), content(&frame, proposal)),
        None => (t!("console-bulk-nobody"), nobody_selected(&list_query)),
    };
    Ok(page_reply(title.clone(), view! { <ConsolePage frame title>{content}</ConsolePage> }))
}

/// Builds the bulk action to confirm from the page's query string. Returns `None` if nobody is selected.
async fn propose(admin: &Management, list_query: &ListQuery) -> Result<Option<Proposal>> {
    let Some(action) = query("action") else { return Ok(None) };
    let action: AccountAction = parse(&action, Field::Action)?;
    admin.require(action.permission())?;

    let selection = if query("all").is_some() {
        Selection::Matching { query: list_query.to_account_query(), cursor: query("cursor") }
    } else {
        Selection::People(
            ticked_ids(&query_string()).iter().map(|id| parse(id, Field::Person)).collect::<Result<_, _>>()?,
        )
    };

    let proposal = Proposal::load(admin, action, &query("to").unwrap_or_default(), selection).await?;
    Ok((!proposal.preview.entries.is_empty()).then_some(proposal))
}

fn parse_group(action: AccountAction, name: &str) -> Result<Option<GroupName>, AdminRefusal> {
    (action.needs_group() && !name.is_empty()).then(|| parse(name, Field::To)).transpose()
}

/// Applies the action to `people`, which are account IDs separated by spaces. `page` is the query string of the
/// confirmation page without those people. `next` is the cursor of further selected people who did not fit on that
/// page.
#[server(prefix = "/forms", endpoint = "admin/people/change", protocol = HtmlForm<Console>)]
async fn change_people(action: Text, to: Text, people: Text, page: Text, next: Text) -> UiResult {
    let console = ChangePeople::state();
    let admin: Management = ChangePeople::extract().await?;
    let frame = Frame::load(&console, &admin, PAGE).await?;
    let list_query = ListQuery::parse(&page_query(&page, &people));
    Ok(Box::pin(apply(&admin, frame, action.text(), to.text(), people.text(), &list_query, next.text())).await?)
}

/// Returns the whole query string of the confirmation page.
fn page_query(page: &Text, people: &Text) -> String {
    with_people(page.text(), if parameter(page.text(), "all").is_some() { "" } else { people.text() })
}

async fn summarize(admin: Management, form: ChangePeople) -> UiResult<ActionSummary> {
    let action = parse(form.action.text(), Field::Action)?;
    let selection = Selection::People(parse_people(form.people.text())?);
    let proposal = Proposal::load(&admin, action, form.to.text(), selection).await?;
    let (affected, skipped): (Vec<_>, Vec<_>) = proposal.preview.entries.iter().partition(|it| it.skip.is_none());

    // People with a role come first, so that a long list cannot hide them.
    let addresses = |entries: &[&BulkEntry]| {
        let known = entries.iter().filter(|it| !it.address.is_empty()).sorted_by_key(|it| !it.has_role);
        first_entries(known.map(|it| it.address.clone()), MAX_SUMMARIZED).join(", ")
    };
    let keys = proposal.departure.working_api_keys();
    let services = list(keys.iter().map(ApiKeyView::label));
    let summary = ActionSummary::new(label(action))
        .detail(t!("console-group"), form.to.text())
        .detail(t!("console-bulk-affected"), addresses(&affected))
        .detail(t_count!("console-bulk-skipped", count = skipped.len()), addresses(&skipped))
        .detail(t_count!("console-stopping-services", count = keys.len()), services);
    let summary = proposal.consequences().into_iter().fold(summary, ActionSummary::consequence);
    Ok(if button_kind(action) == Kind::Danger { summary.destructive() } else { summary })
}

/// Replaces the ticked people in a query string.
fn with_people(query: &str, ids: &str) -> String {
    let others = form_urlencoded::parse(query.as_bytes()).filter(|(name, _)| name != "person");
    let people = ids.split_whitespace().map(|id| ("person", id));
    form_urlencoded::Serializer::new(String::new()).extend_pairs(others).extend_pairs(people).finish()
}

fn parse_people(ids: &str) -> Result<Vec<UserId>, AdminRefusal> {
    ids.split_whitespace().map(|id| parse(id, Field::Person)).collect()
}

async fn apply(
    admin: &Management,
    frame: Frame,
    action: &str,
    group: &str,
    people: &str,
    list_query: &ListQuery,
    next: &str,
) -> Result<Reply> {
    let action = parse(action, Field::Action)?;
    let group = parse_group(action, group)?;
    let people = parse_people(people)?;
    // Load the names first. If the store fails on the way, the result has to be shown without it, and so at once.
    let preview = admin.people().preview_bulk_action(action, group.as_ref(), Selection::People(people.clone())).await?;
    let results = admin.people().apply_bulk_action(action, group.as_ref(), &people).await?;
    let group = group.map_or_default(String::from);

    if results.iter().any(|(_, skip)| bulk_result::is_unfinished(skip.as_ref())) {
        let entries = preview.entries.into_iter().zip(results).map(|(entry, (_, skip))| BulkEntry { skip, ..entry });
        let links = bulk_result::onward_links(list_query, None);
        let view = bulk_result::view(frame, action, &group, entries.collect(), links);
        return Ok(page_reply(label(action), view).status(StatusCode::SERVICE_UNAVAILABLE));
    }
    Ok(bulk_result::redirect(&BulkReport { action: action.name().to_owned(), group, results }, list_query, next))
}

pub fn title(Proposal { action, group, preview, .. }: &Proposal) -> String {
    match preview.entries.iter().filter(|entry| entry.skip.is_none()).count() {
        0 => label(*action),
        count => bulk_texts(*action, group.as_ref().map_or("", GroupName::as_str), count).question,
    }
}

pub fn content(frame: &Frame, proposal: Proposal) -> AnyView {
    let consequences = proposal.consequences().into_iter().map(|text| view! { <p>{text}</p> }).collect_view();
    let Proposal { action, group, groups, preview, departure, query, .. } = proposal;
    let list_query = ListQuery::parse(&query);
    let cancel = cancel_url(action, &list_query, &query);
    let group = group.map(String::from);
    let BulkPreview { entries, remaining, next } = preview;
    let (affected, skipped): (Vec<_>, Vec<_>) = entries.into_iter().partition(|entry| entry.skip.is_none());

    let needs_choice = action.needs_group() && group.is_none();
    if needs_choice && groups.is_empty() {
        return no_groups();
    }
    let skipped = (!skipped.is_empty()).then(|| skipped_people(skipped));
    if affected.is_empty() {
        let next = next.map(|next| bulk_result::next_url(&list_query, action, &group.unwrap_or_default(), &next));
        return nothing_to_do(skipped, &list_query, next);
    }

    let mut hidden = vec![
        (field!(ChangePeople.action), action.name().to_owned()),
        (field!(ChangePeople.page), with_people(&query, "")),
    ];
    hidden.extend(group.map(|group| (field!(ChangePeople.to), group)));
    hidden.extend(next.map(|next| (field!(ChangePeople.next), next)));
    let ids: Vec<_> = affected.iter().map(|entry| entry.person.id.to_string()).collect();
    hidden.push((field!(ChangePeople.people), ids.join(" ")));

    let label = label(action);
    let kind = button_kind(action);
    let services = stopping_services(frame, &departure.working_api_keys());
    let choice = needs_choice.then(|| group_field(action, groups, &list_query));
    let remaining = (remaining > 0).then(|| hint_line(t!("console-bulk-remaining", count = i18n::number(remaining))));

    view! {
        <Form action=ChangePeople::PATH hidden label kind cancel>
            {consequences}
            {choice}
            {names(t!("console-bulk-affected"), affected)}
            {services}
            {skipped}
            {remaining}
        </Form>
    }
    .into_any()
}

/// Returns the URL for "Cancel": the page on which the people in `query` were chosen, with those people still ticked.
fn cancel_url(action: AccountAction, list_query: &ListQuery, query: &str) -> String {
    let ids = ticked_ids(query);
    match list_query.from.as_str() {
        "" if parameter(query, "all").is_some() => list_query.with("select", "all"),
        "" => list_query.url_with_people(paths::PEOPLE, &[], &ids),
        group if action == AccountAction::AddGroup => {
            list_query.url_with_people(paths::ADD_MEMBERS, &[("id", group)], &ids)
        }
        _ => list_query.back_url(),
    }
}

fn group_field(action: AccountAction, groups: Vec<GroupView>, list_query: &ListQuery) -> AnyView {
    let mut options = vec![(String::new(), t!("console-bulk-choose-group"))];
    options.extend(groups.into_iter().map(|group| (group.name.clone(), group.name)));
    let chosen = if action == AccountAction::RemoveGroup { list_query.group.clone() } else { String::new() };
    view! { <Select field=field!(ChangePeople.to) label=t!("console-group") options chosen /> }.into_any()
}

/// Lists people. A long list scrolls, so that the buttons below it stay in sight.
fn names(label: String, entries: Vec<BulkEntry>) -> AnyView {
    let item = |BulkEntry { person, address, skip, .. }| {
        let reason = skip.as_ref().map(skip_reason);
        view! { <li>{person_details(person.name().to_owned(), person.is_invited, address, reason)}</li> }
    };
    let items = entries.into_iter().map(item).collect_view();
    view! { <ul class="chosen-people" tabindex="0" aria-label=label>{items}</ul> }.into_any()
}

fn skipped_people(entries: Vec<BulkEntry>) -> AnyView {
    let title = t_count!("console-bulk-skipped", count = entries.len());
    let names = names(title.clone(), entries);
    view! { <Section title>{names}</Section> }.into_any()
}

fn nothing_to_do(skipped: Option<AnyView>, list_query: &ListQuery, next: Option<String>) -> AnyView {
    let links = bulk_result::onward_links(list_query, next);
    view! {
        <Panel is_narrow=true>
            <p>{t!("console-bulk-nothing-to-do")}</p>
            {skipped}
            <div class="actions">{links}</div>
        </Panel>
    }
    .into_any()
}

fn nobody_selected(list_query: &ListQuery) -> AnyView {
    let links = bulk_result::onward_links(list_query, None);
    view! { <EmptyState icon=IconName::User title=t!("console-bulk-nobody", "text")>{links}</EmptyState> }.into_any()
}

fn no_groups() -> AnyView {
    view! {
        <EmptyState icon=IconName::Users title=t!("console-bulk-no-groups")>
            <ButtonLink label=t!("console-groups") href=paths::GROUPS.path() kind=Kind::Quiet />
        </EmptyState>
    }
    .into_any()
}
