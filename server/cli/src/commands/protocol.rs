//! The commands. The same types define the CLI arguments and the socket's JSON Lines protocol.

use std::net::IpAddr;

use clap::{Args, Subcommand};
use itertools::Itertools;
use postern_admin::AccountSummary;
use postern_core::model::{ApiKey, EmailAddress, GroupName, Language, Role, Secret, UserName};
use postern_directory::{EntryProblem, Progress};
use postern_identity::settings::parse::from_str;
use postern_management::{DirectoryRequest, RunResult};
use postern_mfa_api::{PortableApiKey, PortableUser};
use postern_web::ui::decode_text;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::actions::{self, ActionCommand};
use super::apps::{AppsCommand, GroupsCommand};
use super::arguments::{Account, Confirmed};
use crate::{examples, launch, output};

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Request {
    SetupLink,
    Accounts(AccountsCommand),
    Invitations(InvitationsCommand),
    HardwareTokens(HardwareTokensCommand),
    Apps(AppsCommand),
    Groups(GroupsCommand),
    Directory(DirectoryCommand),
    Audit(AuditCommand),
    Gate(GateCommand),
    ApiKeys(ApiKeysCommand),
    /// Imports users for an API key, creating the key if necessary.
    Import {
        key: ApiKey,
        secret: Secret<String>,
        #[serde(rename = "client")]
        api_key: Option<PortableApiKey>,
        users: Vec<PortableUser>,
        dry_run: bool,
    },
    /// Streams an API key and its users as JSON Lines.
    Export {
        key: ApiKey,
        secret: Secret<String>,
    },
    /// Moves the users of an API key to another one.
    RotateApiKey {
        old_key: ApiKey,
        old_secret: Secret<String>,
        new_key: ApiKey,
        new_secret: Secret<String>,
    },
    /// Checks that the server can reach its store and decrypt `canary` with its master key. Returns the store's
    /// `StartConditions`.
    CheckConfig {
        canary: Option<Vec<u8>>,
    },
    /// Scrubs the data and runs the monitored checks in the serving process.
    RunChecks,
    /// Returns whether the portal has a directory, and how many accounts are linked.
    DirectorySummary,
    /// Streams a backup in base64 chunks. `after` is the highest backup number at its destination.
    Backup {
        after: u64,
    },
    /// Moves the backups and journal files of other histories aside. `is_recorded` says that the store has the
    /// checkpoint for this loss already.
    AcceptLoss {
        is_recorded: bool,
    },
    /// `drop_old` retires the older master keys without a grace period.
    RotateKeys {
        drop_old: bool,
    },
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum AccountsCommand {
    /// Lists accounts
    #[command(after_help = examples(&["accounts list --status not-enrolled"]))]
    List {
        /// An id, or a part of a name, a user name, or a current or former address
        #[arg(long, value_name = "TEXT", allow_hyphen_values = true)]
        search: Option<String>,
        /// Only the members of this group
        #[arg(long)]
        group: Option<String>,
        /// Only invited, invitation-expired, invitation-revoked, active, not-enrolled, disabled,
        /// has-role, key-waiting, ending-soon or rejected accounts
        #[arg(long)]
        status: Option<String>,
        /// Sorts by address (the default), name, newest, last-sign-in, status or level
        #[arg(long, value_name = "ORDER")]
        sort: Option<String>,
    },
    /// Shows sign-in methods, sessions and activity
    #[command(after_help = examples(&["accounts show ada@example.org"]))]
    Show(Account),
    /// Explains why an account cannot sign in
    #[command(after_help = examples(&["accounts why ada@example.org --from 192.0.2.7"]))]
    Why {
        #[command(flatten)]
        account: Account,
        /// The user's IP address, to check the rate limits of its network
        #[arg(long, value_name = "IP", value_parser = from_str::<IpAddr>("an IP address such as 192.0.2.7"))]
        from: Option<IpAddr>,
    },
    #[command(flatten)]
    Action(ActionCommand),
    /// Allows sign-up with an account's reserved former address
    #[command(after_help = examples(&["accounts release-address ada@example.org"]))]
    ReleaseAddress {
        /// The former email address
        #[arg(value_name = "ADDRESS")]
        former_address: EmailAddress,
    },
    /// Emails invitations, which work even if sign-up is closed
    #[command(after_help = examples(&["accounts invite ada@example.org", "accounts invite --file staff.csv --group staff"]))]
    Invite(InviteArgs),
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
    /// Returns whether the command takes access away, or finds the ids for one that does.
    pub(crate) const fn is_for_revocation(&self) -> bool {
        match self {
            Self::Action(command) => actions::is_revocation(command.operation.action),
            Self::List { .. }
            | Self::Show(_)
            | Self::Group(GroupCommand::Remove(_))
            | Self::Role(RoleCommand::Revoke(_)) => true,
            _ => false,
        }
    }
}

#[derive(Debug, Args, Serialize, Deserialize)]
pub struct InviteArgs {
    /// The email addresses
    #[arg(value_name = "ADDRESS", required_unless_present = "file", conflicts_with = "file")]
    pub addresses: Vec<EmailAddress>,
    /// A file with the column address, and optionally name, username, groups, language and until
    #[arg(long, value_name = "CSV", value_parser = read_text)]
    pub file: Option<Secret<String>>,
    /// The user name, for one address. Outside your organisation's domains, the default is random
    #[arg(long, value_name = "NAME", conflicts_with = "file")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub username: Option<UserName>,
    /// A group for the new accounts, which is created if necessary. Can be repeated
    #[arg(long = "group", value_name = "GROUP")]
    #[serde(default)]
    pub groups: Vec<GroupName>,
    /// The language of the email, such as en or de. The default is that of an earlier invitation, or else en
    #[arg(long)]
    pub language: Option<Language>,
    /// The last day of access in the portal's time zone, such as 2030-03-31, or an RFC 3339 time
    #[arg(long, value_name = "DATE")]
    pub until: Option<String>,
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
pub enum InvitationsCommand {
    /// Lists the invitations that were not accepted
    #[command(after_help = examples(&["invitations list"]))]
    List,
    /// Sends an invitation again, and extends it
    #[command(after_help = examples(&["invitations resend ada@example.org"]))]
    Resend(InvitedAddress),
    /// Revokes an invitation, and takes its groups away
    #[command(after_help = examples(&["invitations revoke ada@example.org"]))]
    Revoke(InvitedAddress),
}

#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct InvitedAddress {
    /// The invited email address
    #[arg(id = "invited", value_name = "ADDRESS")]
    pub address: EmailAddress,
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

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum AuditCommand {
    /// Prints audit events as JSON Lines, oldest first
    #[command(after_help = examples(&["audit export --application wiki.example.org --since 2027-01-01"]))]
    Export {
        /// Only events by or about this account
        #[arg(long, allow_hyphen_values = true)]
        account: Option<String>,
        /// Only events of the application with this host or name
        #[arg(long, value_name = "NAME")]
        application: Option<String>,
        /// Only this action, such as session or session.signed_in
        #[arg(long)]
        action: Option<String>,
        /// The first day (in the portal's time zone), or a time (RFC 3339)
        #[arg(long, value_name = "TIME")]
        since: Option<String>,
        /// The last day, or the first time that is excluded
        #[arg(long, value_name = "TIME")]
        until: Option<String>,
        /// Prints CSV instead
        #[arg(long)]
        csv: bool,
    },
    /// Checks that no event was changed or removed
    #[command(after_help = examples(&["audit verify"]))]
    Verify,
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum GateCommand {
    /// Explains whether an account can open a URL, and fails if it cannot
    #[command(after_help = examples(&["gate check ada@example.org https://wiki.example.org/admin"]))]
    Check {
        #[command(flatten)]
        account: Account,
        /// The URL of a page behind the gate
        url: String,
    },
}

pub(super) fn parse_api_key(text: &str) -> Result<ApiKey, String> {
    from_str("a key from `api-keys list`, such as 3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2")(text)
}

/// Reads an input file in the command's process, because the portal may not have access to it.
fn read_text(path: &str) -> std::io::Result<Secret<String>> {
    Ok(Secret::new(decode_text(Secret::new(std::fs::read(path)?).expose())))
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
pub enum ApiKeysCommand {
    /// Creates an active API key and prints it with its secret
    #[command(after_help = examples(&["api-keys create ops@shop.example --json"]))]
    Create {
        /// The owner's email address. No email is sent
        #[arg(value_name = "ADDRESS")]
        owner: EmailAddress,
    },
    /// Lists all API keys
    #[command(after_help = examples(&["api-keys list"]))]
    List,
    /// Lets an API key send email codes
    #[command(after_help = examples(&["api-keys allow-email $KEY --name Shop --per-day 500"]))]
    AllowEmail {
        #[command(flatten)]
        #[serde(rename = "client")]
        api_key: ApiKeyArg,
        /// The service's name in its emails. Required unless the limit is 0
        #[arg(long = "name", value_name = "NAME")]
        service: Option<String>,
        /// The limit for each day (UTC). 0 turns email codes off
        #[arg(long, value_name = "N")]
        per_day: u32,
    },
    /// Stops an API key until it is resumed or rotated, and keeps its users
    #[command(alias = "disable", after_help = examples(&["api-keys suspend $KEY"]))]
    Suspend(ApiKeyArg),
    /// Resumes a suspended API key
    #[command(after_help = examples(&["api-keys resume $KEY"]))]
    Resume(ApiKeyArg),
    /// Permanently deletes an API key and all its users
    #[command(after_help = examples(&["api-keys delete $KEY"]))]
    Delete(Confirmed<ApiKeyArg>),
}

#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ApiKeyArg {
    /// The API key, 40 hex digits or a UUID
    #[arg(value_parser = parse_api_key)]
    pub key: ApiKey,
}

impl Request {
    /// Returns the command without its arguments, such as `accounts group add`.
    pub(super) fn name(&self) -> String {
        let request = match self {
            Self::Accounts(AccountsCommand::Action(command)) => {
                return format!("accounts {}", command.operation.action.name());
            }
            Self::Import { .. } => return "api-keys import".to_owned(),
            Self::Export { .. } => return "api-keys export".to_owned(),
            Self::RotateApiKey { .. } => return "api-keys rotate".to_owned(),
            _ => json!(self),
        };
        let levels = std::iter::successors(Some(&request), |level| level.get("args"));
        levels.map_while(|level| level["command"].as_str()).join(" ")
    }

    /// Returns whether the command asks for no change, and so need not wait for the replicas of Redis.
    pub(super) const fn is_read_only(&self) -> bool {
        use AccountsCommand::{Group, List, Show, Why};
        matches!(
            self,
            Self::Accounts(List { .. } | Show(_) | Why { .. } | Group(GroupCommand::List))
                | Self::Invitations(InvitationsCommand::List)
                | Self::HardwareTokens(HardwareTokensCommand::List)
                | Self::Apps(AppsCommand::List | AppsCommand::Show(_) | AppsCommand::Access { .. })
                | Self::Groups(GroupsCommand::List)
                | Self::Directory(DirectoryCommand::Status)
                | Self::ApiKeys(ApiKeysCommand::List)
                | Self::Audit(_)
                | Self::Gate(_)
                | Self::CheckConfig { .. }
                | Self::RunChecks
                | Self::DirectorySummary
                | Self::Backup { .. }
        )
    }

    pub(super) const fn sends_email(&self) -> bool {
        use AccountsCommand::{Action, Group, List, ReleaseAddress, Show, Why};
        match self {
            Self::Accounts(Action(command)) => actions::sends_email(command.operation.action),
            Self::Accounts(List { .. } | Show(_) | Why { .. } | ReleaseAddress { .. } | Group(_)) => false,
            Self::Accounts(_)
            | Self::Invitations(InvitationsCommand::Resend(_))
            | Self::Directory(DirectoryCommand::Sync { dry_run: false, .. } | DirectoryCommand::Link { .. })
            | Self::HardwareTokens(HardwareTokensCommand::Assign { .. } | HardwareTokensCommand::Unassign { .. }) => {
                true
            }
            _ => false,
        }
    }
}

/// The line that precedes the request of a command that was run with `sudo`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Caller {
    pub sudo_user: String,
}

/// A directory run that has ended.
#[derive(Debug, Serialize, Deserialize)]
pub struct FinishedRun {
    pub result: RunResult,
    /// Whether the process that did the run emails joiners.
    pub invites: bool,
}

/// What `doctor` needs to know about the directory.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct DirectorySummary {
    /// Whether the process that has the store has a directory.
    pub is_connected: bool,
    pub linked_accounts: usize,
    /// The principal names that are also another account's address, each with the address of its holder.
    pub contested_names: Vec<(String, String)>,
    /// What the latest run has found.
    pub problems: Vec<EntryProblem>,
}

/// One of the replies to a request. The last one is `Done` or `Failed`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reply {
    /// A page of the account list. The command formats it, so that the portal needs little memory.
    Accounts(Vec<AccountSummary>),
    Chunk(String),
    /// The number of records processed so far. Also keeps the connection alive.
    Progress(u64),
    /// How far a directory run has come. Also keeps the connection alive.
    DirectoryProgress(Progress),
    /// The result of a directory run, which the command formats.
    DirectoryRun(Box<FinishedRun>),
    Done(Output),
    Failed(Failure),
}

/// A command's result, as both text and JSON.
#[derive(Debug, Serialize, Deserialize)]
pub struct Output {
    pub text: String,
    pub json: Value,
    /// Whether a check has failed, which the exit status reports.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_failed: bool,
}

impl Output {
    pub(super) fn new<T: Serialize + ?Sized>(value: &T, text: impl FnOnce(&T) -> String) -> Self {
        Self { text: text(value), json: json!(value), has_failed: false }
    }

    pub(super) fn done() -> Self {
        Self { text: "Done.\n".to_owned(), json: json!({ "done": true }), has_failed: false }
    }

    /// Like [`Self::done`], with a value as its JSON.
    pub(super) fn done_with(value: &impl Serialize) -> Self {
        Self { json: json!(value), ..Self::done() }
    }

    pub(super) fn print(&self, as_json: bool) {
        if as_json {
            output::print(format!("{}\n", self.json));
        } else {
            output::print(&self.text);
            launch::explain_commands_in(&self.text);
        }
    }
}

/// The error message for a failed request.
#[derive(Debug, Serialize, Deserialize, thiserror::Error)]
#[error("{0}")]
pub struct Failure(pub String);

impl Failure {
    /// Adds the likely cause to the refusal of a request that the portal could not decode. Both ends call this, because
    /// either may be the older one.
    pub(super) fn with_version_hint(self) -> Self {
        const HINT: &str = "the command and the running portal may be different versions; restart the portal";

        let needs_hint = self.0.starts_with("invalid request") && !self.0.ends_with(HINT);
        if needs_hint { Self(format!("{self}; {HINT}")) } else { self }
    }
}
