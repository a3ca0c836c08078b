//! Commands for operators: `setup-link`, `accounts`, `invitations`, `hardware-tokens`, `apps`, `groups`, `directory`,
//! `audit`, `gate`, `api-keys`, `backup` and `rotate-keys`.
//!
//! Only one process can open the embedded store, so `client` sends a request through the `socket` of the running
//! portal. If there is none, it opens the store itself. A new command is a variant in `protocol` and an arm in
//! `execute`, or for an action on an account an arm in `actions`.

mod actions;
mod apps;
mod apps_text;
mod arguments;
mod backup;
mod client;
mod confirmation;
mod diagnosis_text;
pub(super) mod directory;
mod execute;
mod protocol;
mod recipes;
mod serverless_mfa;
mod socket;
mod text;
mod transfer;

use std::io::{self, IsTerminal as _, Write as _};

use anyhow::{Result, bail, ensure};
use clap::{Args, Subcommand};
use indicatif::HumanCount;
use postern_config::Config;
use serde_json::json;

pub use self::apps::{AppsCommand, GroupsCommand};
pub use self::backup::backup;
pub(super) use self::client::{Connection, fetch};
use self::confirmation::{Confirmation, removes_vault_key};
pub use self::protocol::{
    AccountsCommand, AuditCommand, DirectoryCommand, GateCommand, HardwareTokensCommand, InvitationsCommand, Request,
};
use self::protocol::{ApiKeysCommand, Failure, Output, Reply};
pub use self::recipes::print_recipes;
pub use self::socket::listen_for_commands;
pub(crate) use self::socket::{is_world_writable, socket_path};
use self::transfer::{ApiKeyCredentials, ImportArgs, RotateArgs};
use super::{examples, progress};
use crate::output::outln;
use crate::portal::Portal;

#[derive(Debug, Args)]
#[command(arg_required_else_help = false)]
pub struct CommandArgs<C: Subcommand> {
    #[command(subcommand)]
    pub command: C,
    /// Prints JSON
    #[arg(long, global = true)]
    pub json: bool,
}

#[derive(Debug, Subcommand)]
pub enum ApiKeysSubcommand {
    #[command(flatten)]
    Request(ApiKeysCommand),
    /// Moves all users to another API key, and ends the old one
    ///
    /// Afterwards, it lists the methods that were added in the last 30 days, in case a thief has planted one.
    ///
    /// If the old key was rotated by API or page in the last 30 days, this takes its users back, and suspends the keys
    /// that have them. A rotation by command cannot be undone.
    #[command(after_help = examples(&["api-keys rotate $OLD_KEY old-secret $NEW_KEY new-secret"]))]
    Rotate(RotateArgs),
    /// Imports users and their methods from serverless-mfa-api or Postern
    #[command(after_help = examples(&["api-keys import --api-key $KEY --secret-file secret users.jsonl"]))]
    Import(ImportArgs),
    /// Prints an API key's users and their secrets as JSON Lines
    #[command(after_help = examples(&["api-keys export --api-key $KEY --secret-file secret"]))]
    Export(ApiKeyCredentials),
}

impl ApiKeysSubcommand {
    /// Returns whether ending or replacing a key needs this command.
    pub(crate) const fn is_for_revocation(&self) -> bool {
        use ApiKeysCommand::{Create, Delete, List, Suspend};
        matches!(self, Self::Request(List | Create { .. } | Suspend(_) | Delete(_)) | Self::Rotate(_))
    }
}

/// Runs `postern api-keys …`.
///
/// # Errors
///
/// Fails as [`run`] does, or if an input file is unreadable or belongs to another API key.
pub async fn api_keys(portal: &dyn Portal, config: &Config, args: CommandArgs<ApiKeysSubcommand>) -> Result<()> {
    match args.command {
        ApiKeysSubcommand::Request(command) => run(portal, config, Request::ApiKeys(command), args.json).await,
        ApiKeysSubcommand::Rotate(keys) => run(portal, config, keys.into_request()?, args.json).await,
        ApiKeysSubcommand::Import(files) => {
            let report = transfer::import(portal, config, files).await?;
            report.print(args.json);
            ensure!(!report.has_failed, "the listed records cannot be imported");
            Ok(())
        }
        ApiKeysSubcommand::Export(credentials) => transfer::export(portal, config, credentials).await,
    }
}

/// Runs a request and prints its result.
///
/// # Errors
///
/// Fails if the operator does not confirm it, or the portal rejects it.
pub async fn run(portal: &dyn Portal, config: &Config, request: Request, as_json: bool) -> Result<()> {
    if let Some(confirmation) = Confirmation::of(&request, removes_vault_key(portal, config, &request).await) {
        confirmation.ask(io::stdin().is_terminal().then(|| io::stdin().lock()))?;
    }

    let is_list = matches!(request, Request::Accounts(AccountsCommand::List { .. }));
    let is_diagnosis = matches!(request, Request::Accounts(AccountsCommand::Why { .. }));
    let mut accounts = Vec::new();
    let is_export =
        matches!(request, Request::Audit(AuditCommand::Export { .. }) | Request::Apps(AppsCommand::Access { .. }));
    let spinner = matches!(request, Request::RotateKeys { .. }).then(|| progress::spinner("Re-encrypting"));
    let mut has_printed = false;

    let on_reply = |reply| {
        match (reply, &spinner) {
            (Reply::Accounts(page), _) => accounts.extend(page),
            (Reply::Chunk(lines), _) => {
                has_printed = true;
                io::stdout().write_all(lines.as_bytes())?;
            }
            (Reply::Progress(records), Some(spinner)) => {
                spinner.set_message(format!("{} records", HumanCount(records)));
            }
            _ => {}
        }
        Ok(())
    };

    let result = client::send(portal, config, request, on_reply).await;
    drop(spinner);
    match result {
        Ok(_) if is_list => Output::new(accounts.as_slice(), text::accounts).print(as_json),
        // The portal cannot build the commands of a diagnosis, because it does not know the operator's settings.
        Ok(output) if is_diagnosis && !as_json => {
            crate::output::print(diagnosis_text::diagnosis(&serde_json::from_value(output.json)?));
        }
        Ok(_) if is_export => {}
        Err(error) if is_export && has_printed => return Err(error.context("the export is incomplete")),
        result => print_result(result, as_json)?,
    }
    Ok(())
}

/// Prints the result of a request. Fails if the request or its check has failed.
fn print_result(result: Result<Output>, as_json: bool) -> Result<()> {
    match result {
        Err(error) if as_json && error.is::<Failure>() => {
            outln!("{}", json!({ "error": error.to_string() }));
            bail!("the command failed");
        }
        output => {
            let output = output?;
            output.print(as_json);
            ensure!(!output.has_failed, "the command failed");
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Command;

    const ADA: &str = "ada@example.org";
    const KEY: &str = "3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2";

    /// Returns the request and `--json`. Parses a whole command line, to detect conflicts with the names of settings.
    fn parse(line: &str) -> Result<(Request, bool), clap::Error> {
        Ok(match crate::parse(format!("postern {line} --address 127.0.0.1:0").split_whitespace())?.command {
            Command::Accounts(args) => (Request::Accounts(args.command), args.json),
            Command::ApiKeys(CommandArgs { command: ApiKeysSubcommand::Request(command), json }) => {
                (Request::ApiKeys(command), json)
            }
            other => panic!("{other:?}"),
        })
    }

    fn is_confirmed(line: &str, input: Option<&str>) -> bool {
        let (request, _) = parse(line).expect(line);
        Confirmation::of(&request, false).is_none_or(|confirmation| confirmation.ask(input.map(str::as_bytes)).is_ok())
    }

    #[test]
    fn commands_are_parsed_and_round_trip_as_json() {
        for (name, args, expected) in [
            (
                "accounts list",
                "--group staff",
                json!({ "search": null, "group": "staff", "status": null, "sort": null }),
            ),
            ("accounts show", ADA, json!(ADA)),
            ("accounts why", ADA, json!({ "account": ADA, "from": null })),
            ("accounts why", "ada@example.org --from 192.0.2.7", json!({ "account": ADA, "from": "192.0.2.7" })),
            (
                "accounts invite",
                ADA,
                json!({ "addresses": [ADA], "file": null, "groups": [], "language": null, "until": null }),
            ),
            (
                "accounts invite",
                "ada@example.org --language de --group staff --until 2030-03-31",
                json!({ "addresses": [ADA], "file": null, "groups": ["staff"], "language": "de", "until": "2030-03-31" }),
            ),
            ("accounts group add", "ada@example.org Staff", json!({ "account": ADA, "group": "Staff" })),
            ("accounts group remove", "ada@example.org staff", json!({ "account": ADA, "group": "staff" })),
            ("accounts group list", "", json!(null)),
            ("api-keys create", ADA, json!({ "owner": ADA })),
            ("api-keys list", "", json!(null)),
            ("api-keys suspend", &KEY.to_uppercase(), json!(KEY)),
            ("api-keys resume", KEY, json!(KEY)),
            ("api-keys delete", KEY, json!(KEY)),
        ] {
            let line = text::json_line(&parse(&format!("{name} {args}")).expect(name).0);
            let request: Request = serde_json::from_str(&line).expect(name);
            assert_eq!((request.name().as_str(), line.lines().count()), (name, 1));
            assert_eq!(name.split(' ').fold(json!(request), |level, _| level["args"].clone()), expected, "{name}");
        }
    }

    #[test]
    fn action_reaches_the_portal_with_its_account_and_value() {
        for (name, value) in [
            ("unblock", None),
            ("open-enrolment", None),
            ("delete", None),
            ("remove-factor", Some("p9Qmdm3yT0mXcJ9mUuVZ1g")),
            ("set-address", Some("Lovelace@example.org")),
        ] {
            let command = format!("accounts {name} {ADA} {}", value.unwrap_or_default());
            let line = text::json_line(&parse(&command).expect(name).0);
            let request: Request = serde_json::from_str(&line).expect(name);

            let operation = json!({ "action": name, "value": value, "fingerprint": null });
            assert_eq!(json!(request)["args"]["args"], json!({ "account": ADA, "operation": operation }));
            assert_eq!(request.name(), format!("accounts {name}"));
        }
    }

    #[test]
    fn json_flag_is_global_and_yes_flag_is_limited_to_irreversible_commands() {
        for family in ["accounts", "api-keys"] {
            for (args, as_json) in [("--json list", true), ("list --json", true), ("list", false)] {
                assert_eq!(parse(&format!("{family} {args}")).expect("a command").1, as_json);
            }
        }

        for line in
            ["accounts delete a@b.example", "accounts reset-factors a@b.example", &format!("api-keys delete {KEY}")]
        {
            assert!(!is_confirmed(line, None) && is_confirmed(&format!("{line} --yes"), None), "{line}");
        }

        let unblock = "accounts unblock a@b.example";
        let end_sessions = "accounts end-sessions a@b.example";
        for line in ["accounts list", "api-keys list", unblock, end_sessions, &format!("api-keys suspend {KEY}")] {
            assert!(is_confirmed(line, None) && parse(&format!("{line} --yes")).is_err(), "{line}");
        }
    }

    #[test]
    fn delete_confirmation_requires_full_email_address_or_api_key() {
        let account = "accounts delete Ada@example.org";
        let api_key = &format!("api-keys delete {KEY}");
        assert!(is_confirmed(account, Some("ada@EXAMPLE.org\n")));
        assert!(is_confirmed(api_key, Some(&format!("{}\n", KEY.to_uppercase()))));
        for input in ["", "\n", "y\n", "yes\n", "bob@example.org\n", &KEY[..8], &"ac".repeat(20)] {
            assert!(!is_confirmed(account, Some(input)) && !is_confirmed(api_key, Some(input)), "{input:?}");
        }
    }

    #[test]
    fn only_actions_that_notify_the_owner_announce_an_email() {
        let sends_email = |name| parse(&format!("accounts {name} {ADA}")).expect("a command").0.sends_email();

        assert!(sends_email("reset-factors"));
        assert!(!sends_email("open-enrolment"));
    }

    #[test]
    fn refusal_by_another_version_gets_one_hint() {
        let hinted = |message: &str| Failure(message.to_owned()).with_version_hint().0;

        let message = hinted("invalid request: unknown variant `action`");

        assert!(message.contains("different versions"), "{message}");
        assert_eq!(hinted(&message), message);
        assert_eq!(hinted("no such account"), "no such account");
    }

    #[test]
    fn malformed_request_is_rejected() {
        for (command, args) in [
            ("drop", json!(null)),
            ("accounts", json!({})),
            ("accounts", json!({ "command": "show" })),
            ("accounts", json!({ "command": "show", "args": [ADA] })),
            ("accounts", json!({ "command": "show", "args": ADA, "yes": true })),
            ("accounts", json!({ "command": "action", "args": { "account": ADA } })),
            ("api-keys", json!({ "command": "delete", "args": "abab" })),
        ] {
            assert!(serde_json::from_value::<Request>(json!({ "command": command, "args": args })).is_err(), "{args}");
        }
    }

    #[test]
    fn invalid_commands_fail_with_usage_error() {
        for line in [
            "accounts",
            "accounts drop",
            "accounts show",
            "accounts remind ada",
            "accounts set-name ada",
            "accounts set-address ada nobody",
            "accounts invite",
            "accounts invite nobody",
            "accounts role grant ada king",
            "accounts group",
            "accounts group add staff",
            "accounts group add ada@example.org a,b",
            "accounts why a@b.example --from x",
            "accounts invite a@b.example --language xx",
            "api-keys",
            "api-keys drop",
            "api-keys suspend",
            "api-keys delete 3f9a12c4",
            "api-keys suspend a@b.example",
            "api-keys import --api-key 3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2 --secret-file s",
            "api-keys import --api-key 3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2 file",
            "api-keys export --api-key 3f9a --secret-file s",
        ] {
            let error = parse(line).expect_err(line);
            assert_eq!(error.exit_code(), 2, "{line}");
        }
    }
}
