//! The layout of `postern --help`, which lists the commands by task. clap itself has one heading for all of them.

use std::fmt::Write as _;

/// The headings, and the commands below each.
const TASKS: [(&str, &[&str]); 6] = [
    ("Get started", &["demo", "init", "serve", "setup-link"]),
    ("Manage people", &["accounts", "groups", "invitations", "directory", "hardware-tokens"]),
    ("Manage applications", &["apps", "gate", "api-keys"]),
    ("Check and investigate", &["check-config", "doctor", "health", "send-test-email", "audit"]),
    ("Back up and maintain", &["backup", "restore", "accept-loss", "upgrade", "rotate-keys"]),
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
        for name in names {
            let about = program.find_subcommand(name).and_then(clap::Command::get_about).expect("a described command");
            let _ = writeln!(template, "  {literal}{name:width$}{literal:#}  {about}");
        }
    }
    let _ = write!(template, "\n{header}Options:{header:#}\n{{options}}{{after-help}}");

    program.help_template(template)
}
