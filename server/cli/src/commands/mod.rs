//! Commands for operators: `accounts`, `invitations`, `mail`, `audit`, `api-keys`, `backup` and `rotate-keys`.
//!
//! Only one process can open the embedded store. While the portal is running, the module `client` therefore sends the
//! command as a request to the portal's Unix socket (see `socket`). If no portal is running, the command opens the
//! store itself.
//!
//! To add a command, add a variant in `protocol` and a match arm in `execute`. An action on one account needs only a
//! match arm in `actions`.

mod actions;
mod backup;
mod client;
mod confirmation;
mod diagnosis_text;
mod execute;
mod protocol;
mod serverless_mfa;
mod socket;
mod transfer;

use std::io::{self, IsTerminal as _};

use anyhow::{Result, ensure};
use clap::Subcommand;
use postern_admin::InviteeList;
use postern_config::Config;
use postern_core::model::{Language, TimeZone};
use postern_core::port::Clock as _;
use postern_platform::SystemClock;

pub use self::backup::backup;
pub(super) use self::client::Connection;
use self::confirmation::removes_vault_key;
pub use self::protocol::{AccountsCommand, AuditCommand, InvitationsCommand, MailCommand, Request};
use self::protocol::{ApiKeysCommand, InviteArgs};
pub use self::socket::listen_for_commands;
pub(crate) use self::socket::{is_world_writable, socket_path};
use self::transfer::{ApiKeyCredentials, ImportArgs, RotateArgs};
use crate::arguments::CommandArgs;
use crate::confirmation::Confirmation;
use crate::portal::Portal;
use crate::reply::{OnReply, Output, Reply, print_export, print_result};
use crate::{examples, organisation, progress, startup, text};

#[derive(Debug, Subcommand)]
pub enum AccountsSubcommand {
    #[command(flatten)]
    Portal(AccountsCommand),
    #[command(flatten)]
    Organisation(organisation::AccountsCommand),
}

impl AccountsSubcommand {
    /// Returns whether an operator needs this command to revoke access, either because it revokes access or because it
    /// looks up the IDs for that. Such commands run even if the configuration has mistakes.
    pub(crate) const fn is_for_revocation(&self) -> bool {
        match self {
            Self::Portal(command) => command.is_for_revocation(),
            Self::Organisation(command) => command.is_for_revocation(),
        }
    }
}

impl From<AccountsSubcommand> for Request {
    #[allow(
        unreachable_code,
        clippy::useless_conversion,
        reason = "without the feature `organisation`, there is no such command"
    )]
    fn from(command: AccountsSubcommand) -> Self {
        match command {
            AccountsSubcommand::Portal(command) => Self::Accounts(command),
            AccountsSubcommand::Organisation(command) => Self::Organisation(command.into()),
        }
    }
}

/// Returns a function that sends a request to the portal. The commands of the `organisation` feature use it to run
/// their requests.
pub fn for_organisation(
    portal: &dyn Portal,
    config: &Config,
) -> impl AsyncFn(organisation::Request, OnReply<'_>) -> Result<Output> {
    async move |request, on_reply| client::send(portal, config, Request::Organisation(request), on_reply).await
}

#[derive(Debug, Subcommand)]
pub enum ApiKeysSubcommand {
    #[command(flatten)]
    Request(ApiKeysCommand),
    /// Moves all users of an API key to a new key. The old key stops working
    ///
    /// Afterwards, the command lists the sign-in methods that were added in the last 30 days. If the old key's secret
    /// has leaked, check this list for methods that a thief has added.
    ///
    /// The command can also recover stolen users. Suppose that, within the last 30 days, a thief has rotated the old
    /// key through the API or the web page. The command then takes the users back, and suspends the keys to which they
    /// were moved. A rotation that this command makes cannot be undone.
    #[command(after_help = examples(&["api-keys rotate $OLD_KEY old-secret $NEW_KEY new-secret"]))]
    Rotate(RotateArgs),
    /// Imports an API key's users and their sign-in methods, from serverless-mfa-api or from another Postern
    #[command(after_help = examples(&["api-keys import --api-key $KEY --secret-file secret users.jsonl"]))]
    Import(ImportArgs),
    /// Prints an API key's users and their secrets as JSON Lines
    #[command(after_help = examples(&["api-keys export --api-key $KEY --secret-file secret"]))]
    Export(ApiKeyCredentials),
}

impl ApiKeysSubcommand {
    /// Returns whether the command is needed to stop or rotate an API key. These commands also run while the
    /// configuration has mistakes.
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

    if matches!(request, Request::Audit(AuditCommand::Export { .. })) {
        return print_export(async |on_reply| client::send(portal, config, request, on_reply).await, as_json).await;
    }

    // A file that cannot be read is left to the portal, which refuses it.
    if let Request::Accounts(AccountsCommand::Invite(InviteArgs { file: Some(file), .. })) = &request
        && let Ok(list) = InviteeList::read(file.expose(), &[], Language::English, &TimeZone::UTC, SystemClock.now())
        && !list.ignored_columns.is_empty()
    {
        eprintln!("postern: ignoring these columns: {}", text::sanitize(&list.ignored_columns.join(", ")));
    }

    let is_list = matches!(request, Request::Accounts(AccountsCommand::List { .. }));
    let is_diagnosis = matches!(request, Request::Accounts(AccountsCommand::Why { .. }));
    let is_invitation = matches!(
        request,
        Request::Accounts(AccountsCommand::Invite(_)) | Request::Invitations(InvitationsCommand::Resend(_))
    );
    let mut accounts = Vec::new();
    let spinner = matches!(request, Request::RotateKeys { .. }).then(|| progress::spinner("Re-encrypting"));

    let on_reply = |reply| {
        if let Reply::Accounts(page) = reply {
            accounts.extend(page);
        }
        Ok(())
    };

    let result = client::send(portal, config, request, on_reply).await;
    drop(spinner);
    match result {
        Ok(_) if is_list => Output::new(accounts.as_slice(), text::accounts).print(as_json),
        // Format the diagnosis here and not in the portal. It suggests commands to run next, and those must include the
        // flags that the operator has passed to this process.
        Ok(output) if is_diagnosis && !as_json => {
            crate::output::print(diagnosis_text::diagnosis(&serde_json::from_value(output.json)?));
        }
        // The QR code is added here, because the portal cannot know whether this process is writing to a terminal.
        Ok(output) if is_invitation && !as_json && io::stdout().is_terminal() => {
            output.print(false);
            crate::output::print(output.json["link"].as_str().and_then(startup::qr_code).unwrap_or_default());
        }
        result => print_result(result, as_json)?,
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::Command;
    use crate::reply::Failure;

    const ADA: &str = "ada@example.org";
    const KEY: &str = "3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2";

    /// Parses a command line, and returns the request and whether `--json` was given. It uses the full parser, so that
    /// a test fails if an argument has the same name as a setting.
    fn parse(line: &str) -> Result<(Request, bool), clap::Error> {
        Ok(match crate::parse(format!("postern {line} --address 127.0.0.1:0").split_whitespace())?.command {
            Command::Accounts(args) => (args.command.into(), args.json),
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
            let message = if let Request::Organisation(inner) = &request { json!(inner) } else { json!(request) };
            assert_eq!(name.split(' ').fold(message, |level, _| level["args"].clone()), expected, "{name}");
        }
    }

    #[test]
    fn action_reaches_the_portal_with_its_account_and_value() {
        for (name, value) in [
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
    fn unlock_runs_the_action_that_the_admin_api_calls_unblock() {
        let (request, _) = parse(&format!("accounts unlock {ADA}")).expect("a command");

        assert_eq!(json!(request)["args"]["args"]["operation"]["action"], "unblock");
        assert_eq!(request.name(), "accounts unlock");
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

        let unlock = "accounts unlock a@b.example";
        let end_sessions = "accounts end-sessions a@b.example";
        for line in ["accounts list", "api-keys list", unlock, end_sessions, &format!("api-keys suspend {KEY}")] {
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
        let sends_email =
            |name| parse(&format!("accounts {name} {ADA}")).expect("a command").0.note_if_stopped().is_some();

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
