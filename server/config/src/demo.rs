//! Where a demo may run, and what `postern demo` changes about the configuration.
//!
//! Without a mail server or `mail.hold`, Postern runs as a demo, and anybody who can reach a demo can administer it. A
//! demo therefore normally listens on this machine only. The exception is the command `postern demo`, which other
//! machines may reach if they present a secret token.

use std::path::Path;

use postern_core::model::Secret;
use postern_identity::settings::{Reader, Setting, Source};

use super::origin::{PublicOrigin, listen_address, public_origin};
use crate::SETTINGS;

/// The sections of the configuration that `postern demo` ignores, because they would let it reach real people or real
/// data.
const IGNORED_SECTIONS: [&str; 5] = ["smtp.", "mail.", "ldap.", "radius.", "backup."];

const QUIET_LOG: &str = "info,postern::http=warn,postern::auth=warn,postern::mail=warn,postern::oidc=warn";

/// A demo that other machines can reach.
#[derive(Clone, Debug)]
pub struct SharedDemo {
    /// The secret that every request must present. It is valid until the process exits.
    pub token: Secret<String>,
    /// The origin to use in the demo's link, if the operator has set `public_origin`. It need not be valid for
    /// WebAuthn.
    pub origin: Option<PublicOrigin>,
}

impl SharedDemo {
    /// Returns the URL that opens the demo at `origin`, including the secret token.
    pub fn link(&self, origin: &str) -> String {
        format!("{origin}/#ticket={}", self.token.expose())
    }

    /// Works out from the settings whether other machines can reach the demo, and under which origin. Returns `None` if
    /// only this machine can reach it.
    pub(super) fn read(token: &Secret<String>, reader: &mut Reader) -> Option<Self> {
        let origin = PublicOrigin::parse_any(reader.text("public_origin")?).ok()?;
        let is_local = is_local(&origin, reader);
        let origin = reader.is_set("public_origin").then_some(origin);

        // The demo's simulated passkey needs an origin that is valid for WebAuthn. An origin such as `http://192.0.2.1`
        // is not, so it is used only for the link, and `public_origin` becomes localhost.
        if public_origin(reader).is_none() {
            let localhost = format!("http://localhost:{}", listen_address(reader)?.port());
            reader.values.insert("public_origin", (localhost.into(), Source::Default));
        }
        (!is_local).then(|| Self { token: token.clone(), origin })
    }
}

/// Returns whether `smtp.url` or `mail.hold` is set. With either of them, Postern runs as a real portal instead of a
/// demo.
pub(super) fn is_real_portal(reader: &Reader) -> bool {
    reader.is_set("smtp.url") || reader.is_set("smtp.url_file") || reader.text("mail.hold") == Some("true")
}

/// Resets the settings that `postern demo` ignores, with a warning.
pub(super) fn reset_ignored_settings(reader: &mut Reader) {
    // If these settings belong to a real portal, ignore its master key too. With that key, the demo could create
    // encrypted links that the real portal accepts.
    let is_real_portal = is_real_portal(reader);
    let is_ignored = |name: &str| {
        IGNORED_SECTIONS.iter().any(|section| name.starts_with(section))
            || (is_real_portal && name.starts_with("master_key"))
    };

    for Setting { name, default, .. } in SETTINGS.iter().filter(|setting| is_ignored(&setting.name)) {
        if reader.is_set(name) {
            reader
                .warnings
                .push(format!("the demo ignores {name}; for a real portal, use the command `serve` instead"));
        }
        match *default {
            Some(default) => reader.values.insert(name, (default.to_owned().into(), Source::Default)),
            None => reader.values.remove(name.as_str()),
        };
    }
}

/// Makes the demo use the directory `demo-data` if the working directory has a real portal's configuration file. This
/// keeps the default data directory free for that portal. The function looks for the file and not for the store, which
/// does not exist until the portal's first start.
pub(super) fn choose_data_dir(reader: &mut Reader, portal_file: &Path) {
    if !reader.is_set("data_dir") && portal_file.exists() {
        reader.values.insert("data_dir", ("demo-data".to_owned().into(), Source::Default));
    }
}

/// Leaves requests, sign-ins and emails out of a shared demo's log by default, because they would scroll its link and
/// QR code away.
pub(super) fn quieten_log(reader: &mut Reader) {
    if !reader.is_set("log") {
        reader.values.insert("log", (QUIET_LOG.to_owned().into(), Source::Default));
    }
}

/// Checks that Postern may run as a demo, which it does if it has no mail server. If it may not, the error suggests the
/// `postern demo` command that shares a demo safely.
pub(super) fn validate(reader: &mut Reader) -> Option<()> {
    let origin = public_origin(reader)?;
    let address = listen_address(reader)?;
    if reader.is_demo_command || is_local(&origin, reader) {
        return Some(());
    }

    let (reason, flag) = if !origin.is_loopback() {
        (format!("for localhost only, not for {origin}"), format!(" --public-origin {origin}"))
    } else if let Some(proxies) = trusted_proxies(reader) {
        ("that may not have trusted_proxies".to_owned(), format!(" --trusted-proxies {}", proxies.replace(' ', "")))
    } else {
        (format!("that may not listen on {address}"), String::new())
    };
    let advice = format!(
        "To set up a portal, run `postern init`. To share the demo, run `postern demo --address {address}{flag}`"
    );
    reader.error("smtp.url", format!("required; without it Postern is a demo {reason}. {advice}"));
    None
}

/// Parses the setting `public_origin`. If the origin is invalid for a portal but would work for a demo, the error
/// suggests the `postern demo` command for it.
pub(super) fn parse_public_origin(text: &str) -> Result<PublicOrigin, String> {
    PublicOrigin::parse(text).map_err(|message| match PublicOrigin::parse_any(text) {
        Ok(origin) => {
            let flags = format!("--address 0.0.0.0:{} --public-origin {origin}", origin.port());
            format!("{message}. For a demo at that address, run `postern demo {flags}`")
        }
        Err(_) => message,
    })
}

/// Returns whether only this machine can reach Postern. With a trusted proxy the answer is no, because a proxy can
/// forward anybody's request, and may not reveal that in a header.
pub(super) fn is_local(origin: &PublicOrigin, reader: &Reader) -> bool {
    let listens_on_loopback = listen_address(reader).is_some_and(|address| address.ip().to_canonical().is_loopback());
    origin.is_loopback() && listens_on_loopback && trusted_proxies(reader).is_none()
}

fn trusted_proxies(reader: &Reader) -> Option<&str> {
    reader.text("trusted_proxies").filter(|list| !list.is_empty())
}
