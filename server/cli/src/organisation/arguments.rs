//! The arguments of the commands for memberships, roles, hardware tokens, the directory and forward auth.

use clap::{Args, Subcommand};
use postern_core::model::{EmailAddress, GroupName, Role, Secret};
use postern_management::DirectoryRequest;
use serde::{Deserialize, Serialize};

use crate::arguments::{Account, read_text};
use crate::examples;

/// The commands that an organisation adds to `postern accounts`.
#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum AccountsCommand {
    /// Adds accounts to groups, and removes them
    #[command(subcommand, arg_required_else_help = false)]
    #[command(after_help = examples(&["accounts group add ada@example.org staff"]))]
    Group(GroupCommand),
    /// Grants and revokes the roles of the admin console
    #[command(subcommand, arg_required_else_help = false)]
    #[command(after_help = examples(&["accounts role grant ada administrator"]))]
    Role(RoleCommand),
}

impl AccountsCommand {
    /// Returns whether the command takes access away.
    pub const fn is_for_revocation(&self) -> bool {
        matches!(self, Self::Group(GroupCommand::Remove(_)) | Self::Role(RoleCommand::Revoke(_)))
    }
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
    pub group: GroupName,
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum RoleCommand {
    /// Gives an account a role, which needs a console passkey
    #[command(after_help = examples(&["accounts role grant ada auditor --key 1A2B-3C4D-5E6F-7A8B-9C0D"]))]
    Grant {
        #[command(flatten)]
        account: Account,
        /// administrator, help-desk or auditor
        role: Role,
        /// Makes this passkey a console passkey. Ask its owner for the approval code
        #[arg(long, value_name = "APPROVAL_CODE")]
        key: Option<String>,
    },
    /// Takes an account's role and its admin tokens away
    #[command(after_help = examples(&["accounts role revoke ada"]))]
    Revoke(Account),
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum HardwareTokensCommand {
    /// Imports the seeds of hardware tokens
    #[command(after_help = examples(&["hardware-tokens import delivery.pskc --password-file password.txt"]))]
    Import {
        /// A PSKC (RFC 6030) or CSV file
        #[arg(value_parser = read_text)]
        file: Secret<String>,
        /// A file with the password or the hexadecimal key of an encrypted PSKC file
        #[arg(long = "password-file", value_name = "FILE", value_parser = read_text)]
        password: Option<Secret<String>>,
    },
    /// Lists all hardware tokens
    #[command(after_help = examples(&["hardware-tokens list"]))]
    List,
    /// Assigns a token to an account, whose owner confirms it with two codes
    #[command(after_help = examples(&["hardware-tokens assign 987654321 ada@example.org"]))]
    Assign {
        /// The token's serial number
        serial: String,
        #[command(flatten)]
        account: Account,
    },
    /// Takes a token away from its account
    #[command(after_help = examples(&["hardware-tokens unassign 987654321"]))]
    Unassign {
        /// The token's serial number
        serial: String,
    },
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum GateCommand {
    /// Explains whether an account can open a URL, and fails if it cannot
    #[command(after_help = examples(&["gate check ada@example.org https://wiki.example.org/admin"]))]
    Check {
        #[command(flatten)]
        account: Account,
        /// The URL of a page behind forward auth
        url: String,
    },
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum DirectoryCommand {
    /// Brings the accounts in line with the directory now
    #[command(after_help = examples(&["directory sync --dry-run", "directory sync --confirm"]))]
    Sync {
        /// Prints the changes, and applies none
        #[arg(long, conflicts_with = "confirm")]
        dry_run: bool,
        /// Also applies the changes that wait, if they are still those with this digest, or those that were printed
        /// last
        #[arg(long, value_name = "DIGEST", num_args = 0..=1, default_missing_value = LAST_PRINTED)]
        confirm: Option<String>,
    },
    /// Shows the last runs, and what waits for a confirmation
    #[command(after_help = examples(&["directory status"]))]
    Status,
    /// Reads the directory, and counts its people and the members of groups
    #[command(after_help = examples(&["directory test"]))]
    Test,
    /// Resolves a conflict by linking an entry to the account with its address
    #[command(after_help = examples(&["directory link 597ae2f6-16a6-1027-98f4-d28b5365dc14 ada@example.org"]))]
    Link {
        /// The entry's stable id, from `directory sync --dry-run`
        entry: String,
        /// The email address of the conflict
        #[arg(id = "linked", value_name = "ADDRESS")]
        address: EmailAddress,
    },
    /// Makes an account independent of the directory
    #[command(after_help = examples(&["directory unlink ada@example.org"]))]
    Unlink(Account),
}

/// What `--confirm` stands for without a digest.
const LAST_PRINTED: &str = "last";

/// Returns what the flags of `directory sync` ask for.
pub fn sync_request(dry_run: bool, confirm: Option<String>) -> DirectoryRequest {
    match confirm {
        _ if dry_run => DirectoryRequest::Preview,
        None => DirectoryRequest::Sync,
        Some(digest) if digest == LAST_PRINTED => DirectoryRequest::ConfirmPrinted,
        Some(digest) => DirectoryRequest::Confirm(digest),
    }
}
