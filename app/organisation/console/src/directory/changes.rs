//! The changes of the latest report: those that wait for a confirmation, and those that need none.

use postern_directory::{ChangeCounts, ChangeKind, Hold, PlannedChange, Report};

use super::actions::confirmation_button;
use super::counts::count_in_words;
use super::lists::{collapsible, omitted, person_item, unlisted};
use super::notices::{banner, hold_reason};
use crate::prelude::*;

pub fn waiting_panel(frame: &Frame, report: &Report, invites: bool) -> Option<AnyView> {
    let digest = report.digest.as_deref()?;
    let counts = report.counts.waiting;
    let reason = match report.hold {
        None if counts.adopt == 0 => (Tone::Neutral, message!("console-directory-login-names")),
        None => (Tone::Neutral, message!("console-directory-adoptions")),
        Some(hold @ Hold::FirstRun) => (Tone::Neutral, hold_reason(hold)),
        Some(hold) => (Tone::Negative, hold_reason(hold)),
    };

    let lists = lists_by_kind(&report.waiting, counts, omitted);
    let new_groups = new_groups(report).filter(|_| creates_groups_on_confirmation(report));
    let invitations = invitations(counts, invites);
    let decision = if frame.has(ManageAccounts) {
        confirmation_button(report, digest)
    } else {
        view! { <p class="quiet">{t!("console-directory-waiting", "reader")}</p> }.into_any()
    };

    let note = view! { <Badge text=i18n::number(counts.total()) tone=Tone::Warning /> }.into_any();
    let panel = view! {
        <Panel title=t!("console-directory-waiting") note>
            <div class="remarks">{banner(reason)}</div>
            {lists}
            <div class="remarks">{new_groups}{invitations}<div class="actions">{decision}</div></div>
        </Panel>
    };
    Some(panel.into_any())
}

/// Renders the panel of changes that need no confirmation. For a preview, it lists the changes that a run would make.
/// For a real run, it lists the changes that were made.
pub fn changes_panel(report: &Report, invites: bool) -> Option<AnyView> {
    let counts = report.counts.changes;
    let (title, rest): (String, fn(usize) -> Option<AnyView>) = if report.is_preview {
        (t!("console-directory-changes", "preview"), omitted)
    } else {
        (t!("console-directory-changes", "applied"), unlisted)
    };

    let new_groups = new_groups(report).filter(|_| !creates_groups_on_confirmation(report));
    if counts.total() == 0 && new_groups.is_none() {
        let is_only_result = report.is_preview && report.digest.is_none();
        let text = t!("console-directory-changes", "none");
        return is_only_result.then(|| view! { <Panel title>{empty_line(text)}</Panel> }.into_any());
    }

    let lists = lists_by_kind(&report.changes, counts, rest);
    let remarks: Vec<_> = new_groups.into_iter().chain(invitations(counts, invites)).collect();
    let remarks = (!remarks.is_empty()).then(|| view! { <div class="remarks">{remarks}</div> });
    let note = count_mark(counts.total());
    Some(view! { <Panel title note>{lists}{remarks}</Panel> }.into_any())
}

fn creates_groups_on_confirmation(report: &Report) -> bool {
    report.hold.is_some_and(Hold::holds_everything)
}

fn new_groups(report: &Report) -> Option<AnyView> {
    let text = t!("console-directory-new-groups", names = report.new_groups.join(", "));
    (!report.new_groups.is_empty()).then(|| view! { <p>{text}</p> }.into_any())
}

/// Says whether the people who get a new account are sent an invitation. Returns `None` if no account is created.
fn invitations(counts: ChangeCounts, invites: bool) -> Option<AnyView> {
    let text = if invites { t!("console-directory-joiners") } else { t!("console-directory-joiners", "not-emailed") };
    (counts.create > 0).then(|| view! { <p>{text}</p> }.into_any())
}

/// Renders a list for each kind of change. The stored report may be truncated, so `rest` renders a line for the number
/// of changes that a list leaves out.
fn lists_by_kind(changes: &[PlannedChange], counts: ChangeCounts, rest: fn(usize) -> Option<AnyView>) -> Vec<AnyView> {
    let list = |(kind, count): (ChangeKind, usize)| {
        let items: Vec<_> = changes.iter().filter(|change| change.kind == kind).map(item).collect();
        let rest = rest(count.saturating_sub(items.len()));
        collapsible(count_in_words(kind, count), items, rest)
    };
    counts.by_kind().map(list).collect()
}

fn item(change: &PlannedChange) -> AnyView {
    let effects = effects(change);
    // Show the entry's DN in two cases. For an adoption (linking an existing account), it shows which entry gets the
    // account. For a change without other effects, the entry has only moved.
    let entry = (change.kind == ChangeKind::Adopt || effects.is_empty()).then(|| distinguished_name(&change.person.dn));
    let facts = in_one_line(entry.into_iter().chain(effects.into_iter().map(IntoAny::into_any)));
    person_item(&change.person, facts, None)
}

/// Describes each effect that a planned change has on a person, such as being disabled or leaving a group.
fn effects(change: &PlannedChange) -> Vec<String> {
    let PlannedChange { joins, leaves, proposed_address, login_name, login_name_holder, .. } = change;
    let effects = [
        change.is_missing.then(|| t!("console-directory-effect", "missing")),
        change.is_disabled.then(|| t!("console-directory-effect", "disabled")),
        (change.kind == ChangeKind::Disable).then(|| t!("console-directory-effect")),
        (change.kind == ChangeKind::Enable).then(|| t!("console-directory-effect", "enabled")),
        (!leaves.is_empty()).then(|| t!("console-directory-effect", "leaves", groups = leaves.join(", "))),
        (!joins.is_empty()).then(|| t!("console-directory-effect", "joins", groups = joins.join(", "))),
        change.is_renamed.then(|| t!("console-directory-effect", "renamed")),
        proposed_address.as_deref().map(|address| t!("console-directory-proposed", address = address)),
        change.drops_login_name().then(|| t!("console-directory-effect", "login-name-dropped")),
        login_name.as_deref().map(|name| t!("console-directory-effect", "login-name", name = name)),
        login_name_holder.as_deref().map(|it| t!("console-directory-effect", "login-name-holder", address = it)),
    ];
    effects.into_iter().flatten().collect()
}
