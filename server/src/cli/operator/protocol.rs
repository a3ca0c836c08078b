//! Operator commands. The same types define the CLI arguments and the socket's JSON Lines protocol.

use std::net::IpAddr;

use clap::{Args, Subcommand};
use postern_app::admin::AccountSummary;
use postern_app::clients::{PortableClient, PortableUser};
use postern_core::model::{ApiKey, EmailAddress, FactorId, GroupName, Language, Secret};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::cli::examples;

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Request {
    Accounts(AccountsCommand),
    Clients(ClientsCommand),
    /// Imports users for an API client, creating the client if necessary.
    Import {
        key: ApiKey,
        secret: Secret<String>,
        client: Option<PortableClient>,
        users: Vec<PortableUser>,
        dry_run: bool,
    },
    /// Streams an API client and its users as JSON Lines.
    Export {
        key: ApiKey,
        secret: Secret<String>,
    },
    /// Checks that the server can reach its store and decrypt `canary` with its master key.
    CheckConfig {
        canary: Option<Vec<u8>>,
    },
    /// Streams a backup in base64 chunks.
    Backup,
    /// `drop_old` retires the older master keys without a grace period.
    RotateKeys {
        drop_old: bool,
    },
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum AccountsCommand {
    /// Lists all accounts
    #[command(after_help = examples(&["accounts list --json"]))]
    List,
    /// Shows an account's factors, sessions and activity
    #[command(after_help = examples(&["accounts show ada@example.org"]))]
    Show(Account),
    /// Explains why a user cannot sign in
    #[command(after_help = examples(&["accounts why ada@example.org --from 192.0.2.7"]))]
    Why {
        #[command(flatten)]
        account: Account,
        /// The user's IP address, to check the rate limits of its network
        #[arg(long, value_name = "IP")]
        from: Option<IpAddr>,
    },
    /// Clears failed attempts and lockouts
    #[command(after_help = examples(&["accounts unblock ada@example.org"]))]
    Unblock(Account),
    /// Removes all second factors, app passwords and sessions; the owner then needs a recovery link
    #[command(after_help = examples(&["accounts reset-factors ada@example.org"]))]
    ResetFactors(Confirmed<Account>),
    /// Prints a single-use link for enrolling new factors, valid for 24 hours
    #[command(after_help = examples(&["accounts recovery-link ada@example.org"]))]
    RecoveryLink(Account),
    /// Approves a security key for level 3, and lifts its suspension
    #[command(after_help = examples(&["accounts approve-key ada@example.org 1A2B-3C4D-5E6F-7A8B-9C0D"]))]
    ApproveKey {
        #[command(flatten)]
        account: Account,
        /// The key's fingerprint, as shown on the user's account page
        fingerprint: String,
    },
    /// Removes one second factor and ends the sessions that used it
    #[command(after_help = examples(&["accounts remove-factor ada@example.org p9Qmdm3yT0mXcJ9mUuVZ1g"]))]
    RemoveFactor {
        #[command(flatten)]
        account: Account,
        /// The factor's id, from `accounts show`
        #[arg(allow_hyphen_values = true)]
        id: FactorId,
    },
    /// Changes an account's email address and ends its sessions
    #[command(after_help = examples(&["accounts set-address ada@example.org lovelace@example.org"]))]
    SetAddress {
        #[command(flatten)]
        account: Account,
        /// The new email address
        new_address: EmailAddress,
    },
    /// Allows sign-up with an account's reserved former address
    #[command(after_help = examples(&["accounts release-address ada@example.org"]))]
    ReleaseAddress(Account),
    /// Signs an account out everywhere
    #[command(after_help = examples(&["accounts end-sessions ada@example.org"]))]
    EndSessions(Account),
    /// Deletes an account permanently
    #[command(after_help = examples(&["accounts delete ada@example.org"]))]
    Delete(Confirmed<Account>),
    /// Emails an invitation, which works even if sign-up is closed
    #[command(after_help = examples(&["accounts invite ada@example.org --language fr"]))]
    Invite {
        #[command(flatten)]
        account: Account,
        /// The language of the email, such as en or de
        #[arg(long, value_name = "LANGUAGE", default_value = "en")]
        language: Language,
    },
    /// Manages the groups that gate rules can refer to
    #[command(subcommand, arg_required_else_help = false)]
    #[command(after_help = examples(&["accounts group add ada@example.org staff"]))]
    Group(GroupCommand),
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum GroupCommand {
    /// Adds an account to a group, creating the group if necessary
    #[command(after_help = examples(&["accounts group add ada@example.org staff"]))]
    Add(Membership),
    /// Removes an account from a group
    #[command(after_help = examples(&["accounts group remove ada@example.org staff"]))]
    Remove(Membership),
    /// Lists all groups and their members
    #[command(after_help = examples(&["accounts group list"]))]
    List,
}

#[derive(Debug, Args, Serialize, Deserialize)]
pub struct Membership {
    #[command(flatten)]
    pub account: Account,
    /// The name of the group: letters, digits, dots, dashes and underscores
    #[arg(value_name = "GROUP")]
    pub group: GroupName,
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum ClientsCommand {
    /// Creates an active API key and prints it with its secret
    #[command(after_help = examples(&["clients create ops@shop.example --json"]))]
    Create {
        /// The owner's email address. No email is sent
        #[arg(value_name = "ADDRESS")]
        owner: EmailAddress,
    },
    /// Lists all API keys
    #[command(after_help = examples(&["clients list"]))]
    List,
    // Needs no confirmation: it has to be fast if a secret leaked, and keeps all records.
    /// Disables an API key, but keeps its users
    #[command(after_help = examples(&["clients disable $KEY"]))]
    Disable(Client),
    /// Permanently deletes an API key and all its users
    #[command(after_help = examples(&["clients delete $KEY"]))]
    Delete(Confirmed<Client>),
}

#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Account {
    // The clap ID `address` is already taken by the listen address setting.
    /// The account's email address
    #[arg(id = "account", value_name = "ADDRESS")]
    pub address: EmailAddress,
}

#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Client {
    /// The API key, 40 hex digits or a UUID
    #[arg(value_name = "KEY")]
    pub key: ApiKey,
}

/// The target of a command that cannot be undone, which asks for confirmation.
#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Confirmed<T: Args> {
    #[command(flatten)]
    pub target: T,
    /// Skips the confirmation prompt
    #[arg(long)]
    #[serde(skip)]
    pub yes: bool,
}

impl Request {
    /// Returns the command without its arguments, such as `accounts group add`.
    pub(super) fn name(&self) -> String {
        let request = match self {
            Self::Import { .. } => return "clients import".to_owned(),
            Self::Export { .. } => return "clients export".to_owned(),
            _ => json!(self),
        };
        let levels = std::iter::successors(Some(&request), |level| level.get("args"));
        levels.map_while(|level| level["command"].as_str()).collect::<Vec<_>>().join(" ")
    }

    pub(super) const fn sends_email(&self) -> bool {
        use AccountsCommand::{Group, List, ReleaseAddress, Show, Why};
        let Self::Accounts(command) = self else { return false };
        !matches!(command, List | Show(_) | Why { .. } | ReleaseAddress(_) | Group(_))
    }
}

/// One of the replies to a request. The last one is `Done` or `Failed`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reply {
    /// A page of the account list. The command sorts and formats it, so that the portal needs little memory.
    Accounts(Vec<AccountSummary>),
    Chunk(String),
    /// The number of records processed so far. Also keeps the connection alive.
    Progress(u64),
    Done(Output),
    Failed(Failure),
}

/// A command's result, as both text and JSON.
#[derive(Debug, Serialize, Deserialize)]
pub struct Output {
    pub text: String,
    pub json: Value,
}

impl Output {
    pub(super) fn new<T: Serialize + ?Sized>(value: &T, text: impl FnOnce(&T) -> String) -> Self {
        Self { text: text(value), json: json!(value) }
    }

    pub(super) fn done() -> Self {
        Self { text: "Done.\n".to_owned(), json: json!({ "done": true }) }
    }

    pub(super) fn print(&self, as_json: bool) {
        if as_json { println!("{}", self.json) } else { print!("{}", self.text) }
    }
}

/// The error message for a failed request.
#[derive(Debug, Serialize, Deserialize, thiserror::Error)]
#[error("{0}")]
pub struct Failure(pub String);
