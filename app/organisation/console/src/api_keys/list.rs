//! The list of keys.

use postern_admin::{ApiKeyFilter, ApiKeyStatus, ApiKeyView};
use postern_core::engine::Paged;
use postern_core::model::SuspensionCause::{Admin, Deletion, ForgottenAddress, Report};

use super::description::{action_link, email_use, key_name, last_use};
use super::suspension::{resume_button, suspend_button};
use crate::prelude::*;

const PAGE: Page = paths::API_KEYS;

/// The value of the query parameter `status` that filters the list to suspended keys.
const SUSPENDED: &str = "suspended";

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let is_suspended_only = query("status").as_deref() == Some(SUSPENDED);
    let filter = ApiKeyFilter { search: query("search").unwrap_or_default(), is_suspended_only };
    let cursor = query("cursor");
    let is_first_page = cursor.is_none();

    let keys = admin.api_keys().find(&filter, cursor).await?;
    Ok(page_reply(t!("console-api-keys"), view(frame, &filter, keys, is_first_page)))
}

pub fn view(frame: Frame, filter: &ApiKeyFilter, keys: Paged<ApiKeyView>, is_first_page: bool) -> AnyView {
    let content = if keys.items.is_empty() && keys.next.is_none() && is_first_page && *filter == ApiKeyFilter::default()
    {
        empty_state(IconName::Key, t!("console-api-keys", "none"))
    } else {
        (filters(filter), results(&frame, filter, keys, is_first_page)).into_any()
    };

    let lede = t!("console-api-keys", "text").into_any();
    view! { <ConsolePage frame title=t!("console-api-keys") lede>{content}</ConsolePage> }.into_any()
}

const fn status_parameter(filter: &ApiKeyFilter) -> &'static str {
    if filter.is_suspended_only { SUSPENDED } else { "" }
}

fn filters(filter: &ApiKeyFilter) -> AnyView {
    let current = status_parameter(filter);
    let choice = |label: String, status: &str| {
        NavLink::new(label, url(PAGE, &[("search", &filter.search), ("status", status)])).current(status == current)
    };
    let choices = vec![choice(t!("console-all"), ""), choice(t!("console-api-key-status", "suspended"), SUSPENDED)];

    let hidden = vec![("status", current.to_owned())];
    let label = t!("console-api-keys", "search");
    let value = filter.search.clone();
    view! { <Filters><Search page=PAGE label value hidden /><Chips choices /></Filters> }.into_any()
}

fn results(frame: &Frame, filter: &ApiKeyFilter, keys: Paged<ApiKeyView>, is_first_page: bool) -> AnyView {
    if keys.items.is_empty() && keys.next.is_none() && is_first_page {
        return no_results(t!("console-api-keys", "no-match"));
    }

    let mut columns = vec![
        Column::new(t!("console-api-key"), Place::FirstLine),
        Column::new(t!("console-api-key", "owner"), Place::SecondLine),
        Column::new(t!("console-api-key", "users"), Place::WideOnly),
        Column::new(t!("console-api-key", "last-used"), Place::WideOnly),
        Column::new(t!("console-status"), Place::SecondLine),
    ];
    columns.extend(frame.has(ManageApplications).then(Column::actions));
    let rows: Vec<_> = keys.items.iter().map(|key| row(frame, key)).collect();
    let table = (!rows.is_empty()).then(|| view! { <Table columns rows /> });

    let href = |cursor: &str| {
        url(PAGE, &[("search", &filter.search), ("status", status_parameter(filter)), ("cursor", cursor)])
    };
    let summary = t!("console-api-keys", "count", count = keys.items.len());
    (table, cursor_pager(summary, is_first_page, keys.next, href)).into_any()
}

fn row(frame: &Frame, key: &ApiKeyView) -> Vec<AnyView> {
    let name = (key_name(key), email_use(key).map(hint_line)).into_any();
    let owner = linked(key.account.map(|id| person_url(&id.to_string())), key.owner.clone());
    let handed_over = (key.is_handed_over && !key.status.has_ended())
        .then(|| view! { " "<Badge text=t!("console-api-key-status", "handed-over") /> });
    let badges = (status(key.status), handed_over).into_any();

    let mut cells = vec![name, owner, i18n::number(key.users).into_any(), last_use(key, frame.now), badges];
    cells.extend(frame.has(ManageApplications).then(|| row_actions(key)));
    cells
}

fn status(status: ApiKeyStatus) -> AnyView {
    let text = match status {
        ApiKeyStatus::Active => {
            return view! { <Status text=t!("console-api-key-status") tone=Tone::Positive /> }.into_any();
        }
        ApiKeyStatus::Rotating => t!("console-api-key-status", "rotating"),
        ApiKeyStatus::Suspended(Admin) => t!("console-api-key-status", "suspended"),
        ApiKeyStatus::Suspended(Report) => t!("console-api-key-status", "reported"),
        ApiKeyStatus::Suspended(Deletion) => t!("console-api-key-status", "owner-deleted"),
        ApiKeyStatus::Suspended(ForgottenAddress) => t!("console-api-key-status", "former-address"),
        ApiKeyStatus::OwnerDisabled => t!("console-api-key-status", "owner-disabled"),
        ApiKeyStatus::SourceSuspended => t!("console-api-key-status", "source-suspended"),
        ApiKeyStatus::Replaced => t!("console-api-key-status", "replaced"),
        ApiKeyStatus::Disabled => t!("console-api-key-status", "disabled"),
    };
    let tone = if status.has_ended() { Tone::Neutral } else { Tone::Warning };
    view! { <Badge text tone /> }.into_any()
}

fn row_actions(key: &ApiKeyView) -> AnyView {
    let email = || action_link(key, paths::API_KEY_EMAIL_CODES, t!("console-key-email"));
    let suspend = || suspend_button(key);
    let resume = || resume_button(key);
    let hand_over = || action_link(key, paths::HAND_OVER_API_KEY, t!("console-hand-over-key"));

    let links = match key.status {
        // A key whose owner is disabled can still be suspended, so that it stays off when the owner is enabled again.
        ApiKeyStatus::Active | ApiKeyStatus::OwnerDisabled => vec![email(), suspend(), hand_over()],
        ApiKeyStatus::Rotating | ApiKeyStatus::SourceSuspended => vec![suspend()],
        ApiKeyStatus::Suspended(_) => vec![email(), resume(), hand_over()],
        ApiKeyStatus::Replaced | ApiKeyStatus::Disabled => Vec::new(),
    };
    view! { <div class="row-links">{links}</div> }.into_any()
}
