//! Settings that were renamed. A former name still works, but neither the help nor the guides show it.

use std::sync::LazyLock;

use postern_identity::settings::{Reader, Setting, Source};

use crate::SETTINGS;

/// The former and the current name of each renamed setting.
const RENAMED: [(&str, &str); 8] = [
    ("activity_days", "accounts.activity_retention"),
    ("unused_days", "accounts.delete_unused_after"),
    ("vault.unused_days", "vault.delete_unused_after"),
    ("trusted_browser_days", "session.trust_browser_for"),
    ("features.clients", "features.mfa_api"),
    ("clients.gateway_key", "mfa_api.gateway_key"),
    ("clients.gateway_key_file", "mfa_api.gateway_key_file"),
    ("clients.hosts", "internal_hosts"),
];

/// The renamed settings under their former names, from which their former variables and flags follow.
pub static FORMER_SETTINGS: LazyLock<[Setting; RENAMED.len()]> =
    LazyLock::new(|| RENAMED.map(|(former, current)| Setting { name: former.to_owned(), ..setting(current).clone() }));

/// Moves each value from its former name to its current one, with a warning. Setting both is an error, even in
/// different sources, because the operator may not know that one would override the other.
pub(super) fn move_to_current_names(reader: &mut Reader) {
    for (former, current) in RENAMED {
        let Some((text, source)) = reader.values.remove(former) else { continue };

        if reader.is_set(current) {
            reader.error(current, format!("conflicts with its former name {former} ({source}); remove that one"));
        } else {
            let replacement = spelling(setting(current), &source);
            reader.warnings.push(format!("{former} ({source}) has been renamed; use {replacement}"));
            reader.values.insert(current, (text, source));
        }
    }
}

fn setting(name: &str) -> &'static Setting {
    SETTINGS.iter().find(|setting| setting.name == name).expect("a current name is declared")
}

/// Returns how a setting is written in this kind of source.
fn spelling(setting: &Setting, source: &Source) -> String {
    match source {
        Source::Variable(_) => setting.variable(),
        Source::Flag(_) => format!("--{}", setting.flag().unwrap_or_default()),
        Source::File { .. } | Source::Default => setting.name.clone(),
    }
}
