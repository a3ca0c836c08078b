//! The layout of `postern --help`, which groups the commands by task, whereas clap would list them all under one
//! heading. This module also formats the errors for commands and flags that this build does not include.

use std::fmt::Write as _;

use clap::error::{ContextKind, ErrorKind};
use postern_config::{HAS_ORGANISATION, NEEDS_ORGANISATION, missing_feature};

/// The headings, and the commands below each.
const TASKS: [(&str, &[&str]); 6] = [
    ("Get started", &["demo", "init", "serve", "setup-link"]),
    ("Manage people", &["accounts", "groups", "invitations", "mail", "directory", "hardware-tokens"]),
    ("Manage applications", &["apps", "gate", "api-keys"]),
    ("Check and investigate", &["check-config", "doctor", "health", "send-test-email", "audit"]),
    ("Back up and maintain", &["backup", "restore", "accept-loss", "accept-clock", "upgrade", "rotate-keys"]),
    ("Other tools", &["quorum", "hash-password", "dev-cert", "man", "completions"]),
];

/// Replaces the list of commands in the program's help. clap does not wrap these lines, so descriptions must be short.
pub(super) fn group_commands(program: clap::Command) -> clap::Command {
    let header = program.get_styles().get_header();
    let literal = program.get_styles().get_literal();
    let width = program.get_subcommands().map(|command| command.get_name().len()).max().unwrap_or(0);

    let mut template = "{about-with-newline}\n{usage-heading} {usage}\n".to_owned();
    for (heading, names) in TASKS {
        let _ = writeln!(template, "\n{header}{heading}:{header:#}");
        // A build without the feature `organisation` lacks some of the commands.
        for command in names.iter().filter_map(|name| program.find_subcommand(name)) {
            let name = command.get_name();
            let about = command.get_about().expect("a described command");
            let _ = writeln!(template, "  {literal}{name:width$}{literal:#}  {about}");
        }
    }
    let _ = write!(template, "\n{header}Options:{header:#}\n{{options}}{{after-help}}");

    program.help_template(template)
}

/// The top-level commands and the subcommands of `accounts` that exist only in a build with the feature `organisation`.
const ORGANISATION_COMMANDS: [&str; 8] =
    ["setup-link", "groups", "directory", "hardware-tokens", "apps", "gate", "group", "role"];

/// Improves clap's error for an unknown command or flag. If the command or flag exists only with a feature that this
/// build lacks, the new error names that feature.
pub(super) fn name_missing_feature(error: clap::Error) -> clap::Error {
    let unknown = |kind| error.get(kind).map_or_default(ToString::to_string);
    let message = match error.kind() {
        ErrorKind::InvalidSubcommand => {
            let name = unknown(ContextKind::InvalidSubcommand);
            let is_missing = !HAS_ORGANISATION && ORGANISATION_COMMANDS.contains(&name.as_str());
            is_missing.then(|| format!("{name}: this command {NEEDS_ORGANISATION}\n"))
        }
        ErrorKind::UnknownArgument => {
            let flag = unknown(ContextKind::InvalidArg);
            flag.strip_prefix("--").and_then(missing_feature).map(|reason| format!("{flag}: {reason}\n"))
        }
        _ => None,
    };
    message.map(|message| clap::Error::raw(error.kind(), message)).unwrap_or(error)
}
