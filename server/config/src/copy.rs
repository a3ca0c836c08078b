//! What Postern changes about the configuration if the data directory holds a copy from `postern restore --copy-to`.
//!
//! Commands reach a copy with the real portal's configuration, and only another `data_dir`. So the folder itself says
//! that it holds a copy, and nobody has to remember which settings to override.

use std::path::Path;

use postern_identity::settings::{Reader, Setting, Source};

use super::{SETTINGS, demo};

/// The name of the file that marks a data directory as a copy's.
pub const COPY_MARKER: &str = "restored-copy";

/// The sections that a copy ignores, because they would let it reach real people or real data.
const IGNORED: [&str; 7] = ["redis.", "smtp.", "mail.", "backup.", "ldap.", "radius.", "tls.acme."];

/// The settings that a copy takes only from flags. It therefore listens on localhost by default, where nobody can
/// mistake it for the portal, or use it to get back access that the portal has revoked.
const ONLY_FROM_FLAGS: [&str; 6] =
    ["address", "public_origin", "tls.", "trusted_proxies", "internal_hosts", "metrics."];

/// Returns the flags, such as `--address`, that would make a copy listen where the portal does.
pub fn listener_flags() -> Vec<String> {
    let settings = SETTINGS.iter().filter(|setting| is_in(&setting.name, &ONLY_FROM_FLAGS));
    settings.filter_map(|setting| Some(format!("--{}", setting.flag()?))).collect()
}

fn is_in(name: &str, sections: &[&str]) -> bool {
    sections.iter().any(|section| name.starts_with(section))
}

pub(super) fn is_copy(reader: &Reader) -> bool {
    reader.text("data_dir").is_some_and(|dir| Path::new(dir).join(COPY_MARKER).exists())
}

/// Resets the settings that would connect a copy to anything of the real portal, and makes it hold its emails.
pub(super) fn isolate(reader: &mut Reader) {
    let is_real_portal = demo::is_real_portal(reader);

    for Setting { name, default, .. } in SETTINGS.iter() {
        let is_flag = matches!(reader.values.get(name.as_str()), Some((_, Source::Flag(_))));
        if is_in(name, &IGNORED) || (is_in(name, &ONLY_FROM_FLAGS) && !is_flag) {
            match *default {
                Some(default) => reader.values.insert(name, (default.to_owned().into(), Source::Default)),
                None => reader.values.remove(name.as_str()),
            };
        }
    }

    if is_real_portal {
        reader.values.insert("mail.hold", ("true".to_owned().into(), Source::Default));
    }
    reader.warnings.push(
        "data_dir holds a copy from `restore --copy-to`, which sends no emails or logouts, and uses neither the \
         portal's Redis nor its backups"
            .to_owned(),
    );
}
