//! Keeps `apps update` from dropping entries of a list by accident. An option such as `--path` gives the whole list,
//! but people expect it to add one entry, and would then open `/admin` without noticing.

use itertools::izip;
use postern_applications::rules::PathPrefix;
use postern_applications::{ApplicationFields, SentGroups};
use postern_core::shell;
use postern_management::ApplicationService;

use super::apps::format_path_rule;
use super::apps_text::with_addresses;
use crate::reply::CommandError;

/// Refuses a change that drops an entry of a list, and suggests the command that keeps the entry. Otherwise returns the
/// version of the settings that was checked, or `None` if `fields` has no list.
pub(super) async fn check(
    service: &ApplicationService,
    name: &str,
    fields: &ApplicationFields,
    is_dry_run: bool,
) -> Result<Option<String>, CommandError> {
    let given = lists(fields).map(|(_, entries)| entries.is_some());
    if !given.contains(&true) {
        return Ok(None);
    }

    // Compare with a preview, in which every entry is spelled as it would be saved.
    let saved = service.get(name).await?.application;
    let changed = service.preview_change(name, fields).await?.application;
    let [old_lists, new_lists] = [&saved, &changed].map(|application| lists(&with_addresses(application)));

    let mut dropped = Vec::new();
    let mut adds_entry = false;
    let mut kept = Vec::from_iter(is_dry_run.then(|| "--dry-run".to_owned()));
    for ((option, old), (_, new), is_given) in izip!(old_lists, new_lists, given) {
        if !is_given {
            continue;
        }
        let (old, new) = (old.unwrap_or_default(), new.unwrap_or_default());
        let argument = |entry: &String| format!("{option} {}", shell::quote(entry));
        dropped.extend(old.iter().filter(|entry| !new.contains(entry)).map(argument));
        adds_entry |= new.iter().any(|entry| !old.contains(entry));
        kept.extend(merge(old, new).iter().map(argument));
    }
    if dropped.is_empty() {
        return Ok(Some(saved.settings.version()));
    }

    let mut advice = "To remove or change them, add --replace.".to_owned();
    // Somebody who replaces `everyone` wants to restrict access, which keeping that entry would not do.
    if adds_entry && !dropped.iter().any(|argument| argument == "--who everyone") {
        let command = format!("postern apps update {} {}", shell::quote(&saved.name), kept.join(" "));
        advice = format!("{advice} To keep them, run this command, plus any other options you gave:\n  {command}");
    }
    let dropped = dropped.join(" ");
    let message =
        format!("nothing was changed, because the command would remove these entries:\n  {dropped}\n{advice}");
    Err(CommandError::Refused { code: "drops-entries", message })
}

/// Returns each list of the settings, with the option that sets it.
fn lists(fields: &ApplicationFields) -> [(&'static str, Option<Vec<String>>); 10] {
    let is_entry = |text: &&String| *text != SentGroups::EMPTY_LIST;
    [
        ("--who", fields.who.clone()),
        ("--send-group", fields.send_groups.as_ref().map(|groups| groups.iter().filter(is_entry).cloned().collect())),
        ("--host", fields.hosts.clone()),
        ("--path", fields.paths.as_ref().map(|rules| rules.iter().map(format_path_rule).collect())),
        ("--redirect-uri", fields.redirect_uris.clone()),
        ("--post-logout-redirect-uri", fields.post_logout_redirect_uris.clone()),
        ("--scope", fields.scopes.clone()),
        ("--allowed-scope", fields.allowed_scopes.clone()),
        ("--claim", fields.claims.clone()),
        ("--radius-client", fields.radius_clients.clone()),
    ]
}

/// Adds the `new` entries to the saved ones. Among path rules and among claims the first match wins, so a new entry
/// goes before any more general one.
fn merge(mut entries: Vec<String>, new: Vec<String>) -> Vec<String> {
    for entry in new {
        if !entries.contains(&entry) {
            let position = entries.iter().position(|other| is_more_general(other, &entry));
            entries.insert(position.unwrap_or(entries.len()), entry);
        }
    }
    entries
}

/// Returns whether `general` is a rule for a path above that of `entry`, or a claim for everyone where `entry` is the
/// same claim for a group.
fn is_more_general(general: &str, entry: &str) -> bool {
    let [general, entry] = [general, entry].map(|text| text.split([' ', '=']).next().unwrap_or_default());
    match (PathPrefix::parse(general), PathPrefix::parse(entry)) {
        (Ok(general), Ok(path)) => general != path && general.covers_all_of(&path),
        _ => entry.split_once(':').is_some_and(|(_, name)| name == general),
    }
}
