//! The commands that only an organisation has: `setup-link`, `groups`, `directory`, `hardware-tokens`, `apps`, `gate`,
//! `accounts group` and `accounts role`.
//!
//! They reach the portal through a function `send`, which takes a [`Request`] and returns the last reply to it.

mod apps;
mod apps_text;
mod arguments;
mod directory;
mod doctor;
mod dropped_entries;
mod execute;
mod recipes;
mod request;

use std::io::{self, IsTerminal as _};

use anyhow::Result;
use clap::Subcommand;
use postern_checks::FurtherCheck;
use postern_config::Config;

use self::apps::{AppsCommand, GroupsCommand};
pub use self::arguments::AccountsCommand;
use self::arguments::{DirectoryCommand, GateCommand, HardwareTokensCommand};
pub use self::doctor::{diagnose, review_configuration, udp_listeners};
pub use self::execute::{OrganisationServices, execute};
pub use self::request::Request;
use crate::arguments::CommandArgs;
use crate::examples;
use crate::reply::{OnReply, Output, print_export, print_result};

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Prints a link that creates the first administrator
    #[command(after_help = examples(&["setup-link"]))]
    SetupLink {
        /// Prints the result as JSON
        #[arg(long)]
        json: bool,
    },
    /// Creates, renames and deletes groups
    #[command(after_help = examples(&["groups create staff"]))]
    Groups(CommandArgs<GroupsCommand>),
    /// Syncs people and groups from LDAP or Active Directory
    #[command(after_help = examples(&["directory sync --dry-run"]))]
    Directory(CommandArgs<DirectoryCommand>),
    /// Imports and assigns hardware tokens
    #[command(after_help = examples(&["hardware-tokens import delivery.pskc"]))]
    HardwareTokens(CommandArgs<HardwareTokensCommand>),
    /// Manages applications and who may open them
    #[command(after_help = examples(&["apps add Wiki --host wiki.example.org --group staff"]))]
    Apps(CommandArgs<AppsCommand>),
    /// Explains why forward auth allows or denies a request
    #[command(after_help = examples(&["gate check ada https://wiki.example.org/"]))]
    Gate(CommandArgs<GateCommand>),
}

impl Command {
    /// Returns whether an operator needs this command to revoke access, either because it revokes access or because it
    /// looks up the IDs for that. Such commands run even if the configuration has mistakes.
    pub const fn is_for_revocation(&self) -> bool {
        match self {
            Self::HardwareTokens(args) => {
                matches!(args.command, HardwareTokensCommand::List | HardwareTokensCommand::Unassign { .. })
            }
            Self::Apps(args) => matches!(
                args.command,
                AppsCommand::List
                    | AppsCommand::Remove(_)
                    | AppsCommand::NewSecret(_)
                    | AppsCommand::RemovePreviousSecret(_)
                    | AppsCommand::RotateKeys { .. }
            ),
            _ => false,
        }
    }
}

/// Runs the command at once if it needs no configuration, which is the case only for `apps recipes`. Returns whether
/// the command was run.
pub fn run_without_config(command: &Command) -> bool {
    let Command::Apps(CommandArgs { command: AppsCommand::Recipes, json }) = command else { return false };
    recipes::list().print(*json);
    true
}

/// Runs a command, and prints its result.
pub async fn run(
    command: Command,
    config: &Config,
    send: &impl AsyncFn(Request, OnReply<'_>) -> Result<Output>,
) -> Result<()> {
    let (request, as_json) = match command {
        Command::Directory(args) => return directory::run(config, args.command, args.json, send).await,
        Command::SetupLink { json } => (Request::SetupLink, json),
        Command::Groups(args) => (Request::Groups(args.command), args.json),
        Command::HardwareTokens(args) => (Request::HardwareTokens(args.command), args.json),
        Command::Apps(args) => (Request::Apps(args.command), args.json),
        Command::Gate(args) => (Request::Gate(args.command), args.json),
    };

    if let Some(confirmation) = request.confirmation() {
        confirmation.ask(io::stdin().is_terminal().then(|| io::stdin().lock()))?;
    }
    if matches!(request, Request::Apps(AppsCommand::Access { .. })) {
        return print_export(async |on_reply| send(request, on_reply).await, as_json).await;
    }
    print_result(send(request, &mut |_| Ok(())).await, as_json)
}

impl From<AccountsCommand> for Request {
    fn from(command: AccountsCommand) -> Self {
        Self::Accounts(command)
    }
}

/// Returns the health checks of the directory and the applications, which run together with those of the portal.
pub fn monitored_checks(services: &OrganisationServices) -> Vec<FurtherCheck> {
    postern_organisation::checks::monitored(&services.management)
}
