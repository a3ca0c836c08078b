//! The list of all hardware tokens.

use postern_core::engine::Paged;
use postern_management::{InventoryToken, TokenFilter};

use crate::prelude::*;

const PAGE: Page = paths::HARDWARE_TOKENS;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let is_assigned = query("assigned").filter(|value| !value.is_empty()).map(|value| value != "no");
    let filter = TokenFilter { search: query("search").unwrap_or_default(), is_assigned };
    let cursor = query("cursor");
    let is_first_page = cursor.is_none();
    let tokens = admin.hardware_tokens().find(&filter, cursor).await?;
    Ok(page_reply(t!("console-hardware-tokens"), view(frame, &filter, tokens, is_first_page)))
}

pub fn view(frame: Frame, filter: &TokenFilter, tokens: Paged<InventoryToken>, is_first_page: bool) -> AnyView {
    let is_empty =
        tokens.items.is_empty() && tokens.next.is_none() && is_first_page && *filter == TokenFilter::default();
    let actions = actions(&frame, is_empty);
    let content = if is_empty {
        view! { <EmptyState icon=IconName::Token title=t!("console-no-tokens") text=t!("console-no-tokens", "text") /> }
            .into_any()
    } else {
        (filters(filter), results(&frame, filter, tokens, is_first_page)).into_any()
    };
    view! { <ConsolePage frame title=t!("console-hardware-tokens") actions>{content}</ConsolePage> }.into_any()
}

fn actions(frame: &Frame, is_empty: bool) -> AnyView {
    let add = frame.has(ManageAccounts).then(|| {
        let kind = if is_empty { Kind::Filled } else { Kind::Outlined };
        view! {
            <ButtonLink label=t!("console-add-token") href=paths::NEW_TOKEN.path() icon=IconName::Plus kind=Kind::Outlined />
            <ButtonLink label=t!("console-import-tokens") href=paths::IMPORT_TOKENS.path() icon=IconName::Upload kind />
        }
    });
    let assign = (frame.has(SupportAccounts) && !is_empty)
        .then(|| view! { <ButtonLink label=t!("console-assign-token") href=paths::ASSIGN_TOKEN.path() /> });
    (add, assign).into_any()
}

/// Returns the value of the query parameter `assigned`.
const fn parameter(is_assigned: Option<bool>) -> &'static str {
    match is_assigned {
        None => "",
        Some(true) => "yes",
        Some(false) => "no",
    }
}

fn filters(filter: &TokenFilter) -> AnyView {
    let choice = |label: String, is_assigned| {
        let href = url(PAGE, &[("search", &filter.search), ("assigned", parameter(is_assigned))]);
        NavLink::new(label, href).current(is_assigned == filter.is_assigned)
    };
    let choices = vec![
        choice(t!("console-all"), None),
        choice(t!("console-token-assigned"), Some(true)),
        choice(t!("console-token-unassigned"), Some(false)),
    ];
    let hidden = vec![("assigned", parameter(filter.is_assigned).to_owned())];
    let value = filter.search.clone();
    view! { <Filters><Search page=PAGE label=t!("console-search-tokens") value hidden /><Chips choices /></Filters> }
        .into_any()
}

fn results(frame: &Frame, filter: &TokenFilter, tokens: Paged<InventoryToken>, is_first_page: bool) -> AnyView {
    let href = |cursor: &str| {
        url(PAGE, &[("search", &filter.search), ("assigned", parameter(filter.is_assigned)), ("cursor", cursor)])
    };
    let count = tokens.items.len();
    let is_complete = is_first_page && tokens.next.is_none();
    if count == 0 && is_complete {
        return no_results(t!("console-no-matching-tokens"));
    }

    let mut columns = vec![
        Column::new(t!("console-token-serial"), Place::FirstLine),
        Column::new(t!("console-type"), Place::WideOnly),
        Column::new(t!("console-token-assignee"), Place::SecondLine),
        Column::new(t!("console-status"), Place::SecondLine),
    ];
    columns.extend(frame.has(SupportAccounts).then(Column::actions));
    let rows = tokens.items.into_iter().map(|token| row(frame, token)).collect();

    let summary = if is_complete {
        t!("console-token-count", count = count)
    } else {
        t!("console-token-count", "page", count = count)
    };
    view! { <Table columns rows />{cursor_pager(summary, is_first_page, tokens.next, href)} }.into_any()
}

fn row(frame: &Frame, token: InventoryToken) -> Vec<AnyView> {
    let actions = frame.has(SupportAccounts).then(|| row_actions(frame, &token));
    let status = match &token.assignee {
        None => view! { <Status text=t!("console-token-unassigned") /> }.into_any(),
        Some(assignee) if assignee.has_confirmed => {
            view! { <Status text=t!("console-token-in-use") tone=Tone::Positive /> }.into_any()
        }
        Some(_) => view! { <Badge text=t!("console-token-unconfirmed") tone=Tone::Warning /> }.into_any(),
    };

    let assignee = token.assignee.map(|it| person_link(&it.person));

    let mut cells = vec![
        view! { <code>{token.serial}</code> }.into_any(),
        token.kind.to_uppercase().into_any(),
        assignee.into_any(),
        status,
    ];
    cells.extend(actions);
    cells
}

fn row_actions(frame: &Frame, token: &InventoryToken) -> AnyView {
    let link = |page: Page, label: String| section_link(label, &token.serial, id_url(page, &token.serial));
    let mut links = Vec::new();
    match &token.assignee {
        Some(assignee) if !frame.may_change(assignee.has_role, SupportAccounts) => {}
        Some(_) => links.push(link(paths::TAKE_BACK_TOKEN, t!("console-take-back-token"))),
        None => {
            links.push(link(paths::ASSIGN_TOKEN, t!("console-assign-token", "short")));
            links.extend(frame.has(ManageAccounts).then(|| link(paths::DELETE_TOKEN, t!("console-delete"))));
        }
    }
    view! { <div class="row-links">{links}</div> }.into_any()
}
