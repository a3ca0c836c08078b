//! `postern init`: asks for the settings of a new installation, tests them, and writes the configuration.
//!
//! The answers are collected in a [`Draft`], which the configuration loader validates. Nothing is written until all of
//! them have passed.

mod draft;
mod files;
mod layout;
mod mail;
mod master_key;
mod organisation;
mod prompt;
mod render;
mod report;
mod tls;

use std::path::PathBuf;

use anyhow::{Context as _, Result, ensure};
use clap::Args;
use postern_config::ConfigSources;
use postern_platform::telemetry::format_error_chain;
use serde_json::json;
use tokio::signal::unix::{SignalKind, signal};

use self::draft::Draft;
use self::layout::Layout;
use self::report::Report;
use self::tls::Termination;
use super::{check, examples};
use crate::output::outln;

/// The restrictive settings that a new installation gets, unless the operator passes other values as flags.
const CLOSED_DEFAULTS: [(&str, &str); 6] = [
    ("sign_up", "closed"),
    ("require_second_factor", "true"),
    ("features.walkthrough", "off"),
    ("features.vault", "accounts"),
    ("features.quorum", "accounts"),
    ("features.mfa_api", "accounts"),
];

/// The exit status that shells report after `SIGINT`.
const INTERRUPTED: i32 = 130;

#[derive(Debug, Args)]
pub struct InitArgs {
    /// The organisation's name, shown on pages and in emails
    #[arg(long)]
    name: Option<String>,
    /// The domain of the organisation's email addresses, such as example.org, if it has a domain of its own
    #[arg(long)]
    domain: Option<String>,
    /// Sets up a portal without a mail server. Postern then keeps its emails until you read them with
    /// `postern mail show`, and nobody is alerted to changes to their account
    #[arg(long)]
    no_mail: bool,
    /// What terminates TLS: a reverse proxy (proxy), Postern with a certificate from Let's Encrypt (acme), or Postern
    /// with your own certificate files (files) [default without a terminal: proxy]
    #[arg(long, value_name = "METHOD")]
    tls: Option<Termination>,
    /// The folder for postern.toml and the secrets [default: /etc/postern if Postern is installed as a service,
    /// otherwise the current folder]
    #[arg(long, value_name = "FOLDER")]
    dir: Option<PathBuf>,
    /// Prints the result as JSON
    #[arg(long)]
    json: bool,
}

/// Returns the text that `postern init --help` shows below the options.
pub(super) fn after_help() -> String {
    let text = "In a terminal, this command asks for every setting that it needs. In a script, pass --name and \
         --public-origin. Also pass either --no-mail, or --mail-from together with --smtp-url or \
         --smtp-url-file.\n\
         \nAny other setting that you pass, such as --support-contact, --tls-acme-contact or --trusted-proxies, \
         is written to the configuration too. Unless you pass other values, sign-up is closed, a second factor is \
         required, the walkthrough is off, and vaults, quorums and the MFA API need an account. The time zone is this \
         machine's, which is usually UTC in a container.\n\
         \nThe command tests your answers before it writes anything, and never overwrites postern.toml. It generates a \
         master key, unless master.key exists or you pass --master-key-file. If it finds an earlier store or backups, \
         it stops unless it has their key.\n\
         \nTo try a real portal without a service, pass --dir, and enter http://localhost:8080 as the public address. \
         Then run the two commands that are printed, each in its own terminal.";
    format!("{text}\n\n{}", examples(&["init", "init --name Example --domain example.org --tls proxy"]))
}

/// Sets up an installation, and prints what to do next.
pub(super) fn run(args: &InitArgs, sources: &ConfigSources) -> Result<()> {
    postern_platform::prepare_tls();
    postern_store::install_panic_hook();
    let result = tokio::runtime::Runtime::new()?.block_on(initialise(args, sources));
    match &result {
        Ok(report) if args.json => outln!("{}", json!(report)),
        Ok(report) => report.print(),
        Err(error) if args.json => outln!("{}", json!({ "error": format_error_chain(&**error) })),
        Err(_) => {}
    }
    result.map(drop)
}

async fn initialise(args: &InitArgs, sources: &ConfigSources) -> Result<Report> {
    exit_on_interrupt()?;
    let layout = Layout::choose(args.dir.as_deref(), sources)?;
    layout.check_unconfigured()?;
    let mut draft = Draft::from_sources(sources)?;
    layout.set_directories(&mut draft)?;
    let is_master_key_new = master_key::choose(&mut draft, &layout)?;
    if args.no_mail {
        ensure!(!draft.has("smtp.url"), "--no-mail conflicts with --smtp-url");
        draft.set("mail.hold", "true");
    }
    if !prompt::is_interactive() {
        check_required_flags(args, &draft)?;
    }

    organisation::set_name(&mut draft, args.name.as_deref())?;
    let domain = organisation::set_domain(&mut draft, args.domain.as_deref())?;
    organisation::set_contact(&mut draft, domain.as_deref())?;
    organisation::set_time_zone(&mut draft);
    let origin = organisation::set_origin(&mut draft, domain.as_deref())?;
    mail::configure(&mut draft, domain.as_deref()).await?;
    let termination = tls::choose(&draft, args.tls, &origin)?;
    tls::configure(&mut draft, termination, &origin, &layout)?;
    for (name, value) in CLOSED_DEFAULTS {
        draft.set_default(name, value);
    }

    let config = draft.load()?;
    layout.check_files_are_readable(&draft)?;
    let store = check::probe_store(&config).await;
    store.context("cannot use the store (--data-dir, --redis-url, --master-key-file)")?;
    let warnings = report::warnings(&config, &layout, sources).await;
    files::write(&draft, &layout)?;
    Ok(Report::new(&config, &layout, termination, is_master_key_new, warnings))
}

/// Exits the process on Ctrl+C. This needs an explicit handler in a container, where the first process ignores any
/// signal that it does not handle.
fn exit_on_interrupt() -> Result<()> {
    let mut interrupt = signal(SignalKind::interrupt())?;
    tokio::spawn(async move {
        if interrupt.recv().await.is_some() {
            // Print a line break, so that the shell's prompt does not follow the unanswered question.
            eprintln!();
            std::process::exit(INTERRUPTED);
        }
    });
    Ok(())
}

/// Checks that the required flags were given. The error names all missing flags, not just the first.
fn check_required_flags(args: &InitArgs, draft: &Draft) -> Result<()> {
    let flags = [
        ("--name", args.name.is_some() || draft.has("portal.name")),
        ("--public-origin", draft.has("public_origin")),
        ("--smtp-url", draft.has("smtp.url") || mail::is_held(draft)),
        ("--mail-from", draft.has("mail.from") || mail::is_held(draft)),
    ];
    let missing: Vec<_> = flags.into_iter().filter(|(_, is_given)| !is_given).map(|(flag, _)| flag).collect();
    ensure!(
        missing.is_empty(),
        "missing {}; pass what is missing, or run the command in a terminal so that it can ask",
        missing.join(", ")
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::CLOSED_DEFAULTS;

    #[test]
    fn templates_that_do_not_run_init_state_its_strict_values() {
        for template in [
            include_str!("../../../../deploy/compose/staging/compose.yaml"),
            include_str!("../../../../deploy/kubernetes/settings.yaml"),
            include_str!("../../../../deploy/terraform/app/service.tf"),
        ] {
            for (name, value) in CLOSED_DEFAULTS {
                let variable = format!("POSTERN_{}", name.replace('.', "_").to_uppercase());
                let line = template.lines().find(|line| line.trim_start().starts_with(&variable)).expect(&variable);
                assert!(line.ends_with(&format!(" \"{value}\"")), "{line}");
            }
        }
    }
}
