//! Shows the directory connection's settings and schedule, and the result of a connection test.

use std::collections::BTreeMap;
use std::time::Duration;

use postern_directory::{DirectoryStatus, ReadSummary, RunKind};
use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

use super::history::recently_requested;
use super::lists::collapsible;
use crate::components::{
    Item, Panel, Section, fact_list, names_in_sentence, text_banner, time_or_never, verbatim, warning_banner,
};

/// The warning about empty groups names at most this many groups.
const MAX_NAMED_GROUPS: usize = 5;

pub fn section(status: &DirectoryStatus, now: Timestamp) -> AnyView {
    let invitations = if status.invites {
        t!("console-directory-invitations", "on")
    } else {
        t!("console-directory-invitations", "off")
    };

    let facts = fact_list([
        (t!("console-directory-connection", "server"), verbatim(&status.url)),
        (
            t!("console-directory-connection", "interval"),
            time::period(Duration::from_secs(status.interval_secs)).into_any(),
        ),
        (t!("console-directory-connection", "last-success"), time_or_never(status.last_success_at, now)),
        (t!("console-directory-next-run"), next_run(status, now).into_any()),
        (t!("console-directory-invitations"), invitations.into_any()),
    ]);
    view! { <Section title=t!("console-directory-connection")>{facts}</Section> }.into_any()
}

fn next_run(status: &DirectoryStatus, now: Timestamp) -> String {
    match now.until(status.next_run_at.time()).as_secs() {
        0 => t!("console-directory-next-run", "due"),
        secs => t!("console-directory-next-run", "in", duration = time::rounded_duration(secs)),
    }
}

/// Shows the result of a connection test, if the last run that an admin started was a test, and is recent.
pub fn test_panel(status: &DirectoryStatus, now: Timestamp) -> Option<AnyView> {
    let test = recently_requested(status, now).filter(|run| run.kind == RunKind::Test)?;
    let read = test.read.as_ref()?;

    let mut banners = vec![text_banner(Tone::Positive, t!("console-directory-test", "works"))];
    banners.extend(warnings(read).into_iter().map(warning_banner));

    let counts = [
        (t!("console-directory-test", "entries"), read.entries),
        (t!("console-directory-test", "with-id"), read.with_id),
        (t!("console-directory-test", "with-address"), read.with_address),
        (t!("console-directory-test", "disabled"), read.disabled),
    ];
    let counts = fact_list(counts.map(|(name, count)| (name, i18n::number(count).into_any())));
    let groups = (!read.members.is_empty()).then(|| groups(&read.members));

    let note = time_or_never(Some(test.started_at), now);
    let title = t!("console-directory-test");
    Some(view! { <Panel title note><div class="remarks">{banners}{counts}</div>{groups}</Panel> }.into_any())
}

fn groups(members: &BTreeMap<String, usize>) -> AnyView {
    let item = |(name, count): (&String, &usize)| {
        let title = name.clone().into_any();
        let count = t_count!("console-directory-test", "members", count = *count);
        view! { <Item title>{count}</Item> }.into_any()
    };
    let summary = t_count!("console-directory-test", "groups", count = members.len());
    collapsible(summary, members.iter().map(item).collect(), None)
}

/// Returns warnings about results of a connection test that suggest a wrong setting, such as finding no entries. Each
/// warning names the setting to check.
fn warnings(read: &ReadSummary) -> Vec<String> {
    if read.entries == 0 {
        return vec![t!("console-directory-warning")];
    }
    let empty_groups: Vec<_> =
        read.members.iter().filter(|(_, count)| **count == 0).map(|(name, _)| name.clone()).collect();
    let names = names_in_sentence(&empty_groups[..empty_groups.len().min(MAX_NAMED_GROUPS)], empty_groups.len());
    let warnings = [
        (read.with_id == 0).then(|| t!("console-directory-warning", "no-ids")),
        (read.with_address == 0).then(|| t!("console-directory-warning", "no-addresses")),
        (!empty_groups.is_empty()).then(|| t!("console-directory-warning", "empty-groups", names = names)),
    ];
    warnings.into_iter().flatten().collect()
}
