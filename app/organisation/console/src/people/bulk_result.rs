//! The page that shows the result of a bulk action for each person.

use postern_admin::AccountAction;
use postern_management::{BulkEntry, BulkResults, Skip};
use serde::{Deserialize, Serialize};

use super::list_query::ListQuery;
use crate::person::actions::{BulkTexts, bulk_texts, label, skip_reason};
use crate::prelude::*;
use crate::query_string;

const PAGE: Page = paths::BULK_RESULT;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

/// The results of a bulk action, which reach the page as a flash message. People's names are left out, because they
/// would not fit.
#[derive(Serialize, Deserialize)]
pub struct BulkReport {
    /// The name of the action. It is a string because `AccountAction` can only deserialise the actions that the API
    /// offers.
    pub action: String,
    /// Empty unless the action needs a group.
    pub group: String,
    pub results: BulkResults,
}

/// Redirects to the page that shows the results. If more selected people remain to be processed, `next` is the cursor
/// at which they start. Otherwise it is empty.
pub fn redirect(report: &BulkReport, list_query: &ListQuery, next: &str) -> Reply {
    let query = list_query.url("", &[("cursor", next)]);
    Reply::flash(FlashMessage::custom(report), PAGE).with_query(query.trim_start_matches('?'))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let list_query = ListQuery::parse(&query_string());
    let Some(BulkReport { action, group, results }) = frame.flash.get() else {
        return Ok(Reply::redirect_to(&list_query.back_url()));
    };
    let action = parse(&action, Field::Action)?;
    let entries = admin.people().name_bulk_results(results).await?;
    let next = query("cursor").map(|cursor| next_url(&list_query, action, &group, &cursor));
    let view = view(frame, action, &group, entries, onward_links(&list_query, next));
    Ok(page_reply(label(action), view))
}

/// Returns the URL of the confirmation page for the next batch of a bulk action. The batch starts after `cursor` in the
/// list.
pub fn next_url(list_query: &ListQuery, action: AccountAction, group: &str, cursor: &str) -> String {
    let parameters = [("action", action.name()), ("to", group), ("all", "yes"), ("cursor", cursor)];
    list_query.url(paths::BULK_ACTION, &parameters)
}

/// Returns whether an action was interrupted before it had dealt with a person.
pub const fn is_unfinished(skip: Option<&Skip>) -> bool {
    matches!(skip, Some(Skip::Interrupted | Skip::NotReached))
}

pub fn onward_links(list_query: &ListQuery, next: Option<String>) -> AnyView {
    let label = if list_query.from.is_empty() { t!("console-bulk-back") } else { t!("console-group-back") };
    view! {
        <ButtonLink label href=list_query.back_url() kind=Kind::Outlined />
        {next.map(|href| view! { <ButtonLink label=t!("console-bulk-continue") href /> })}
    }
    .into_any()
}

pub fn view(
    frame: Frame,
    action: AccountAction,
    group: &str,
    mut entries: Vec<BulkEntry>,
    actions: AnyView,
) -> AnyView {
    let changed = entries.iter().filter(|entry| entry.skip.is_none()).count();
    let BulkTexts { summary, result, .. } = bulk_texts(action, group, changed);
    let summary = if changed == 0 { t!("console-bulk-nothing-changed") } else { summary };
    let note = match entries.len() - changed {
        0 => NoteView::done(Message::new(t!("admin-done"), summary)),
        _ if entries.iter().any(|entry| is_unfinished(entry.skip.as_ref())) => {
            NoteView::wait(Message::new(t!("console-bulk-interrupted"), summary))
        }
        count => NoteView::wait(Message::new(t_count!("console-bulk-skipped", count = count), summary)),
    };

    entries.sort_by_key(|entry| entry.skip.is_none());
    let row = |BulkEntry { person, address, skip, .. }| {
        let (tone, icon, text) = match skip {
            Some(skip) => (Tone::Warning, IconName::Alert, skip_reason(&skip)),
            None => (Tone::Positive, IconName::Check, result.clone()),
        };
        vec![person_link(&person), isolated(address), view! { <Status tone icon text /> }.into_any()]
    };
    let rows = entries.into_iter().map(row).collect();
    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-email"), Place::SecondLine),
        Column::new(t!("console-bulk-result"), Place::End),
    ];

    view! {
        <ConsolePage frame title=label(action) actions>
            <Note note />
            <Panel><Table columns rows /></Panel>
        </ConsolePage>
    }
    .into_any()
}
