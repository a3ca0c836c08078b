//! Completes the commands in messages, so that they work in the operator's shell and reach the same store.
//!
//! A message of any crate names a command as `postern doctor`, in backticks or on an indented line. The command is
//! completed only when it is printed, because the message may come from the store or from another process.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::path::Path;
use std::sync::OnceLock;

use clap::Subcommand as _;
use itertools::{Itertools as _, chain};
use postern_config::{Config, ConfigSources, DEFAULT_FILE, PublicOrigin, SETTINGS, Secrecy, Setting};
use postern_core::metrics::AUDIT_LOG_TARGET;
use postern_identity::settings::Source;
use postern_platform::shell;
use url::Url;

use crate::{Command, service};

const PROGRAM: &str = "postern";

/// The commands that do not act on the configured portal.
const STANDALONE: [&str; 5] = ["init", "hash-password", "dev-cert", "quorum", "serve --help"];

static LAUNCH: OnceLock<Launch> = OnceLock::new();

/// How this process was started.
#[derive(Default)]
struct Launch {
    program: String,
    is_service: bool,
    is_public: bool,
    /// Includes the settings from the environment, which may have been set for one command only.
    flags: BTreeMap<String, String>,
    /// The settings that cannot be printed.
    secrets: Vec<&'static Setting>,
}

/// Records the settings with which commands are completed.
pub(super) fn init(sources: &ConfigSources) {
    LAUNCH.get_or_init(|| Launch::new(program(), sources, service::is_container()));
}

/// Returns the name under which the shell has found this program.
pub(super) fn program() -> String {
    shell::quote(&std::env::args_os().next().unwrap_or_default().to_string_lossy())
}

/// Completes the commands in lines of text or of JSON.
pub(super) fn complete(text: &str) -> String {
    let Some(launch) = LAUNCH.get() else { return text.to_owned() };
    text.split_inclusive('\n').map(|line| launch.complete_line(line)).collect()
}

impl Launch {
    fn new(program: String, sources: &ConfigSources, is_container: bool) -> Self {
        let mut launch = Self { program, is_service: service::is_configured_by(sources), ..Self::default() };
        let inherits_environment = launch.is_service || is_container;
        // `demo` does not read the default file, and has another data directory beside it.
        let defaults_differ = !inherits_environment && Path::new(DEFAULT_FILE).exists();

        let file = if defaults_differ {
            Some(sources.file().map_or_else(|| "/dev/null".into(), |(path, _)| path))
        } else {
            sources.explicit_file().filter(|_| !launch.is_service).map(|(path, _)| path)
        };
        launch.flags.extend(file.map(|path| ("--config".to_owned(), path.display().to_string())));

        let values = Config::raw_values(sources);
        let origin = values.get("public_origin").and_then(|(value, _)| PublicOrigin::parse(value.expose()).ok());
        launch.is_public = origin.is_some_and(|origin| !origin.is_loopback());
        for setting in SETTINGS.iter() {
            let Some((value, source)) = values.get(setting.name.as_str()) else { continue };
            let is_needed = match source {
                Source::Flag(_) => true,
                Source::Variable(_) => !inherits_environment,
                Source::Default => defaults_differ && setting.name == "data_dir",
                Source::File { .. } => false,
            };
            if !is_needed || values.contains_key(format!("{}_file", setting.name).as_str()) {
                continue;
            }

            match setting.flag().filter(|_| !may_have_password(setting, value.expose())) {
                Some(flag) => _ = launch.flags.insert(format!("--{flag}"), value.expose().clone()),
                None => launch.secrets.push(setting),
            }
        }
        launch
    }

    fn complete_line(&self, line: &str) -> String {
        // An audit event must match its hash.
        if line.contains(AUDIT_LOG_TARGET) {
            return line.to_owned();
        }

        let mut completed = line.to_owned();
        for (start, _) in line.rmatch_indices(PROGRAM) {
            let end = start + PROGRAM.len();
            let is_marked = line[..start].ends_with('`') || (start > 0 && line[..start].trim().is_empty());
            let arguments = line[end..].strip_prefix(' ').and_then(|rest| rest.split('`').next());

            if is_marked && let Some(prefix) = arguments.and_then(|arguments| self.prefix(arguments)) {
                let json = serde_json::json!(prefix).to_string();
                let escaped = if line.starts_with(['{', '[']) { &json[1..json.len() - 1] } else { &prefix };
                completed.replace_range(start..end, escaped);
            }
        }
        completed
    }

    /// Returns what the operator types before these arguments, or `None` if they are no command.
    fn prefix(&self, arguments: &str) -> Option<String> {
        let command = arguments.split_whitespace().next().filter(|name| Command::has_subcommand(name))?;
        if STANDALONE.iter().any(|standalone| arguments.starts_with(standalone)) {
            return Some(self.program.clone());
        }

        // The shell stops if one is unset. The command would otherwise use another store, or judge other settings.
        let required = self.secrets.iter().filter(|setting| match setting.name.as_str() {
            "redis.url" | "master_key" => true,
            // Only a portal on localhost is valid without a mail server.
            "smtp.url" if self.is_public => true,
            _ => command == "doctor",
        });
        let variables = required.map(|setting| format!("{0}=${{{0}:?export it first}}", setting.variable()));
        let program = if self.is_service && command != "demo" { "sudo postern-admin" } else { &self.program };
        let is_given = |flag: &str| arguments.split(' ').any(|word| word == flag);
        let is_replaced = |flag: &str| is_given(flag) || (flag == "--public-origin" && is_given("--address"));
        let missing = self.flags.iter().filter(|(flag, _)| !is_replaced(flag));
        let flags = missing.map(|(flag, value)| format!("{flag}={}", shell::quote(value)));
        Some(chain!(variables, [program.to_owned()], flags).join(" "))
    }
}

/// The value may be invalid, such as an LDAP URL with credentials.
fn may_have_password(setting: &Setting, value: &str) -> bool {
    let is_url = setting.secrecy == Secrecy::Sensitive || value.contains("://");
    let is_well_formed = Url::parse(value).is_ok_and(|url| url.has_host());
    is_url && (!is_well_formed || value.contains('@') || value.to_lowercase().contains("password"))
}

/// Completes the commands in a log, which writes whole lines.
pub(super) struct LogWriter<W>(pub W);

impl<W: Write> Write for LogWriter<W> {
    fn write(&mut self, lines: &[u8]) -> io::Result<usize> {
        self.0.write_all(complete(&String::from_utf8_lossy(lines)).as_bytes()).map(|()| lines.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn launch(name: &str, value: &str, is_container: bool) -> Launch {
        let variables = vec![(format!("POSTERN_{name}"), value.to_owned())];
        Launch::new("./p".to_owned(), &ConfigSources { variables, ..ConfigSources::default() }, is_container)
    }

    #[test]
    fn commands_get_the_program_and_the_settings_that_they_lack() {
        for (line, expected) in [
            ("`postern upgrade` or `postern init`", r"`./p --data-dir='a'\''s' upgrade` or `./p init`"),
            ("  postern accept-loss\n", "  ./p --data-dir='a'\\''s' accept-loss\n"),
            ("`postern demo --data-dir b`", "`./p demo --data-dir b`"),
            (r#"{"a":"`postern doctor`"}"#, r#"{"a":"`./p --data-dir='a'\\''s' doctor`"}"#),
            ("  postern is no command", "  postern is no command"),
            ("postern::audit: `postern doctor`", "postern::audit: `postern doctor`"),
        ] {
            assert_eq!(launch("DATA_DIR", "a's", false).complete_line(line), expected);
        }
        assert_eq!(launch("DATA_DIR", "/data", true).complete_line("`postern doctor`"), "`./p doctor`");
        let on_taken_port = launch("PUBLIC_ORIGIN", "http://localhost:80", false);
        assert_eq!(on_taken_port.prefix("demo --address 127.0.0.1:81").as_deref(), Some("./p"));
    }

    #[test]
    fn secret_is_left_out_and_the_shell_must_supply_that_of_the_store() {
        let guarded = "POSTERN_REDIS_URL=${POSTERN_REDIS_URL:?export it first} ./p";
        for (name, value, expected) in [
            ("REDIS_URL", "redis://db", "./p --redis-url=redis://db"),
            ("REDIS_URL", "redis://:hunter2@db", guarded),
            ("REDIS_URL", "redis-sentinel://db?sentinelPassword=hunter2", guarded),
            ("SMTP_URL", "ada:hunter2", "./p"),
            ("SMTP_URL_FILE", "Cargo.toml", "./p --smtp-url-file=Cargo.toml"),
            ("LDAP_URL", "ldaps://ada:1#hunter2@dc", "./p"),
            ("MASTER_KEY", "hunter2", "POSTERN_MASTER_KEY=${POSTERN_MASTER_KEY:?export it first} ./p"),
        ] {
            assert_eq!(launch(name, value, false).prefix("upgrade").as_deref(), Some(expected), "{value}");
        }
    }
}
