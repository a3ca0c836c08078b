//! Operator commands. The same types define the CLI arguments and the socket's JSON Lines protocol.

use std::net::IpAddr;

use clap::{Args, Subcommand};
use postern_app::admin::AccountSummary;
use postern_app::clients::{PortableClient, PortableUser};
use postern_core::model::{ApiKey, EmailAddress, FactorId, GroupName, Language, Secret};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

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
    /// Lists all accounts, one per line
    List,
    /// Shows an account with its factors, sessions and last activity
    Show(Account),
    /// Explains why somebody cannot sign in
    Why {
        #[command(flatten)]
        account: Account,
        /// The IP address they connect from, whose network has limits of its own
        #[arg(long, value_name = "IP")]
        from: Option<IpAddr>,
    },
    /// Resets failed attempts
    Unblock(Account),
    /// Removes all second factors and app passwords, and ends all sessions; the owner then needs a recovery link
    ResetFactors(Confirmed<Account>),
    /// Prints a single-use link with which the owner can enrol new factors within 24 hours
    RecoveryLink(Account),
    /// Approves a security key for level 3, and makes it usable again if it is suspended
    ApproveKey {
        #[command(flatten)]
        account: Account,
        /// The fingerprint that the key's holder reads from their account page
        fingerprint: String,
    },
    /// Removes one second factor and ends the sessions that used it
    RemoveFactor {
        #[command(flatten)]
        account: Account,
        /// The factor's id, from `accounts show`
        #[arg(allow_hyphen_values = true)]
        id: FactorId,
    },
    /// Changes the email address of an account and ends all its sessions
    SetAddress {
        #[command(flatten)]
        account: Account,
        /// The new email address
        new_address: EmailAddress,
    },
    /// Allows sign-up with an address that is reserved because an account used to have it
    ReleaseAddress(Account),
    /// Ends all sessions of an account
    EndSessions(Account),
    /// Deletes an account permanently
    Delete(Confirmed<Account>),
    /// Invites somebody by email to create an account, even where sign-up is closed
    Invite {
        #[command(flatten)]
        account: Account,
        /// The language of the email, such as en or de
        #[arg(long, value_name = "LANGUAGE", default_value = "en")]
        language: Language,
    },
    /// Manages the groups of accounts, which rules of the gate can name
    #[command(subcommand, arg_required_else_help = false)]
    Group(GroupCommand),
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum GroupCommand {
    /// Adds an account to a group, which needs no other preparation
    Add(Membership),
    /// Removes an account from a group
    Remove(Membership),
    /// Lists all groups with their accounts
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
    /// Lists all API keys, one per line
    List,
    // Needs no confirmation: it has to be fast if a secret leaked, and keeps all records.
    /// Disables an API key and its secret; its records are kept
    Disable(Client),
    /// Deletes an API key permanently, with all records of its users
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
    /// Does not ask for confirmation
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
    /// A keep-alive message for long-running commands.
    Progress,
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
