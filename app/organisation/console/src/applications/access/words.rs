//! Turns an application's access settings into text for the console: who has access, the required level, and the path
//! rules.

use std::time::Duration;

use postern_applications::{PathRuleFields, UpcomingLevel};
use postern_identity::i18n::time;
use postern_management::ApplicationView;

use crate::prelude::*;

/// Describes an entry of a `who` list. An account is shown by its current email address.
pub fn entry_label(application: &ApplicationView, entry: &str) -> String {
    member_label(entry, |id| application.addresses.get(&id).cloned())
}

/// Returns the names of the people and groups that `rule` admits. If `rule` is `None` or has no list of its own, the
/// application's list is used.
pub fn who_names(application: &ApplicationView, rule: Option<&PathRuleFields>) -> Vec<String> {
    let own_who = application.settings.who.as_deref().unwrap_or_default();
    let who = rule.and_then(|rule| rule.who.as_deref()).unwrap_or(own_who);
    who.iter().map(|entry| entry_label(application, entry)).collect()
}

/// Shows who may open an application, with one tag for each of the [`who_names`].
pub fn who_tags(application: &ApplicationView, rule: Option<&PathRuleFields>) -> AnyView {
    let names = who_names(application, rule);
    if names.is_empty() { t!("console-access-nobody").into_any() } else { view! { <Tags names /> }.into_any() }
}

/// Shows a level, followed by how recently a person must have verified. `fresh` is in seconds.
pub fn level_and_age(level: u8, fresh: Option<u64>) -> AnyView {
    let within = fresh.map(|secs| t!("console-access-within", age = age(Duration::from_secs(secs))));
    view! { <Level level />{within.map(|within| view! { " "<span class="status quiet">{within}</span> })} }.into_any()
}

/// Returns a note that `invited` people were left out of a count because they are only invited. Returns `None` if
/// `invited` is 0.
pub fn uncounted(invited: usize) -> Option<String> {
    (invited > 0).then(|| t_count!("console-access-invited", count = invited))
}

pub fn announcement(name: &str, UpcomingLevel { level, from }: UpcomingLevel) -> String {
    t!("console-access-announced", name = name, level = level, day = time::day(from))
}

/// Lists the path rules, and what applies to all other paths.
pub fn rules_table(application: &ApplicationView, is_editable: bool) -> AnyView {
    let settings = &application.settings;

    let row = |(position, rule): (usize, &PathRuleFields)| {
        let methods = rule.methods.join(", ");
        let methods = (!methods.is_empty()).then(|| hint_suffix(methods));

        let mut cells = vec![view! { <code dir="ltr">{rule.path.clone()}</code>{methods} }.into_any()];
        if rule.public {
            cells.extend([t!("console-access-anyone").into_any(), no_sign_in()]);
        } else {
            cells.push(who_tags(application, Some(rule)));
            cells.push(level_and_age(rule.level.unwrap_or(application.level), rule.fresh.or(settings.fresh)));
        }
        cells.extend(is_editable.then(|| edit_link(application, position, &rule.path)));
        cells
    };

    let mut rows: Vec<_> = settings.paths.iter().flatten().enumerate().map(row).collect();

    let rest = if rows.is_empty() { t!("console-access-all-paths") } else { t!("console-access-other-paths") };
    let rest = view! { <span class="quiet">{rest}</span> }.into_any();
    let mut last = vec![rest, who_tags(application, None), level_and_age(application.level, settings.fresh)];
    last.extend(is_editable.then(|| ().into_any()));
    rows.push(last);

    let mut columns = vec![
        Column::new(t!("console-access-path"), Place::FirstLine),
        Column::new(t!("console-who"), Place::SecondLine),
        Column::new(t!("console-level"), Place::SecondLine),
    ];
    columns.extend(is_editable.then(Column::actions));
    view! { <Table columns rows /> }.into_any()
}

fn no_sign_in() -> AnyView {
    view! { <span class="status quiet"><Icon name=IconName::Globe />{t!("console-access-no-sign-in")}</span> }
        .into_any()
}

fn edit_link(application: &ApplicationView, position: usize, path: &str) -> AnyView {
    let version = application.settings.version();
    let href =
        url(paths::PATH_RULE, &[("id", &application.id), ("version", &version), ("rule", &position.to_string())]);
    let described = t!("console-access-edit-rule", path = path);
    view! { <ButtonLink label=t!("console-edit") href described kind=Kind::Quiet /> }.into_any()
}
