//! The commands. The same types define the CLI arguments and the socket's JSON Lines protocol.

use std::net::IpAddr;

use clap::{Args, Subcommand};
use itertools::Itertools;
use postern_core::model::{ApiKey, EmailAddress, GroupName, Language, Secret, UserName};
use postern_identity::settings::parse::from_str;
use postern_mfa_api::{ImportOptions, PortableApiKey, PortableUser};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::actions::{self, ActionCommand};
use crate::arguments::{Account, Confirmed, read_text};
use crate::reply::EMAILS_ARE_QUEUED;
use crate::{examples, organisation};

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Request {
    Accounts(AccountsCommand),
    Invitations(InvitationsCommand),
    Audit(AuditCommand),
    Mail(MailCommand),
    ApiKeys(ApiKeysCommand),
    Organisation(organisation::Request),
    /// Imports users for an API key, creating the key if necessary.
    Import {
        key: ApiKey,
        secret: Secret<String>,
        #[serde(rename = "client")]
        api_key: Option<PortableApiKey>,
        users: Vec<PortableUser>,
        options: ImportOptions,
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
    /// Asks the running portal for the facts that decide who may open its store.
    Inspect,
    /// Makes the running portal look for damaged records and backups, and then run its monitored checks.
    RunChecks,
    /// Streams a backup in base64 chunks. Backups are numbered, and `after` is the highest number that already exists
    /// in the destination directory.
    Backup {
        after: u64,
    },
    /// Accepts a loss of data, and moves aside the backups and journal files that contain the lost changes.
    AcceptLoss,
    /// Sets the time by which old data is deleted to the clock.
    AcceptClock {
        #[serde(skip)]
        is_confirmed: bool,
    },
    /// Re-encrypts all records with the newest master key. `drop_old` retires the older keys without a grace period.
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
        /// Lists only the account with this id, or the accounts whose name, user name or email address (current or
        /// former) contains this text
        #[arg(long, value_name = "TEXT", allow_hyphen_values = true)]
        search: Option<String>,
        /// Lists only the members of this group
        #[arg(long)]
        group: Option<String>,
        /// Lists only the accounts with this status: invited, invitation-expired, invitation-revoked, active,
        /// not-enrolled, disabled, has-role, key-waiting, ending-soon or rejected
        #[arg(long)]
        status: Option<String>,
        /// Sorts by address (the default), name, newest, last-sign-in, status or level
        #[arg(long, value_name = "ORDER")]
        sort: Option<String>,
    },
    /// Shows an account's sign-in methods, sessions and recent activity
    #[command(after_help = examples(&["accounts show ada@example.org"]))]
    Show(Account),
    /// Explains why an account cannot sign in
    #[command(after_help = examples(&["accounts why ada@example.org --from 192.0.2.7"]))]
    Why {
        #[command(flatten)]
        account: Account,
        /// The IP address from which the person is trying to sign in. With it, the command also checks the rate limits
        /// of that network
        #[arg(long, value_name = "IP", value_parser = from_str::<IpAddr>("an IP address such as 192.0.2.7"))]
        from: Option<IpAddr>,
    },
    #[command(flatten)]
    Action(ActionCommand),
    /// Releases a former email address of an account, so that somebody else can sign up with it
    #[command(after_help = examples(&["accounts release-address ada@example.org"]))]
    ReleaseAddress {
        /// The former email address
        #[arg(value_name = "ADDRESS")]
        former_address: EmailAddress,
    },
    /// Invites people by email, even if sign-up is closed
    ///
    /// On a portal without a mail server (mail.hold), no email is sent. If you invite one person, the command prints
    /// their invitation link instead.
    #[command(after_help = examples(&["accounts invite ada@example.org", "accounts invite --file staff.csv --group staff"]))]
    Invite(InviteArgs),
}

impl AccountsCommand {
    /// Returns whether an operator needs this command to revoke access, either because it revokes access or because it
    /// looks up the IDs for that. Such commands run even if the configuration has mistakes.
    pub(crate) const fn is_for_revocation(&self) -> bool {
        match self {
            Self::Action(command) => actions::is_revocation(command.operation.action),
            Self::List { .. } | Self::Show(_) => true,
            _ => false,
        }
    }
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum MailCommand {
    /// Prints the emails that Postern is holding for an address, oldest first
    ///
    /// Whoever has a code or a link from these emails can use it to act as the recipient. Before you pass one on, make
    /// sure that you know who is asking. The audit log records each use of this command.
    #[command(after_help = examples(&["mail show ada@example.org"]))]
    Show {
        /// The recipient's email address
        #[arg(value_name = "ADDRESS")]
        to: EmailAddress,
    },
}

#[derive(Debug, Args, Serialize, Deserialize)]
pub struct InviteArgs {
    /// The email addresses of the people to invite
    #[arg(value_name = "ADDRESS", required_unless_present = "file", conflicts_with = "file")]
    pub addresses: Vec<EmailAddress>,
    /// Invites the people in a CSV file. The file needs a column named address, and may also have the columns name,
    /// username, groups, language, end_date and status
    #[arg(long, value_name = "CSV", value_parser = read_text)]
    pub file: Option<Secret<String>>,
    /// The user name of the new account, if you invite only one person. Without this option, an address outside your
    /// organisation's domains gets a random user name
    #[arg(long, value_name = "NAME", conflicts_with = "file")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub username: Option<UserName>,
    /// Adds the new accounts to this group, and creates the group if necessary. Can be repeated
    #[arg(long = "group", value_name = "GROUP")]
    #[serde(default)]
    pub groups: Vec<GroupName>,
    /// The language of the email, such as en or de. The default is the language of the person's earlier invitation, or
    /// en if they had none
    #[arg(long)]
    pub language: Option<Language>,
    /// When the person's access ends: either their last day, such as 2030-03-31 (in the portal's time zone), or an RFC
    /// 3339 time
    #[arg(long, value_name = "DATE")]
    pub until: Option<String>,
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum InvitationsCommand {
    /// Lists the invitations that have not been accepted yet
    #[command(after_help = examples(&["invitations list"]))]
    List,
    /// Sends an invitation again, and extends its validity
    #[command(after_help = examples(&["invitations resend ada@example.org"]))]
    Resend(InvitedAddress),
    /// Revokes an invitation, and removes the invited account from its groups
    #[command(after_help = examples(&["invitations revoke ada@example.org"]))]
    Revoke(InvitedAddress),
}

#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct InvitedAddress {
    /// The email address that was invited
    #[arg(id = "invited", value_name = "ADDRESS")]
    pub address: EmailAddress,
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum AuditCommand {
    /// Prints audit events as JSON Lines, oldest first
    #[command(after_help = examples(&["audit export --application wiki.example.org --since 2027-01-01"]))]
    Export {
        /// Prints only the events that this account caused or that affected it
        #[arg(long, allow_hyphen_values = true)]
        account: Option<String>,
        /// Prints only the events of the application with this host or name
        #[arg(long, value_name = "NAME")]
        application: Option<String>,
        /// Prints only the events with this action, such as session.signed_in, or of a whole category, such as session
        #[arg(long)]
        action: Option<String>,
        /// Prints only the events with this text in a name, an address or a detail
        #[arg(long, value_name = "TEXT", allow_hyphen_values = true)]
        search: Option<String>,
        /// Starts the export on this day (in the portal's time zone), or at this RFC 3339 time
        #[arg(long, value_name = "TIME")]
        since: Option<String>,
        /// Ends the export after this day, or just before this RFC 3339 time
        #[arg(long, value_name = "TIME")]
        until: Option<String>,
        /// Prints CSV instead of JSON Lines
        #[arg(long)]
        csv: bool,
    },
    /// Checks that no event in the audit log was changed or removed
    #[command(after_help = examples(&["audit verify"]))]
    Verify,
}

pub(super) fn parse_api_key(text: &str) -> Result<ApiKey, String> {
    from_str("a key from `api-keys list`, such as 3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2")(text)
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum ApiKeysCommand {
    /// Creates an API key that works immediately, and prints the key and its secret
    #[command(after_help = examples(&["api-keys create ops@shop.example --json"]))]
    Create {
        /// The email address of the key's owner. Postern sends no email to it
        #[arg(value_name = "ADDRESS")]
        owner: EmailAddress,
    },
    /// Lists all API keys
    #[command(after_help = examples(&["api-keys list"]))]
    List,
    /// Allows the service that uses an API key to send email codes
    #[command(after_help = examples(&["api-keys allow-email $KEY --name Shop --per-day 500"]))]
    AllowEmail {
        #[command(flatten)]
        #[serde(rename = "client")]
        api_key: ApiKeyArg,
        /// The name of the service, as its emails will show it. Required unless --per-day is 0
        #[arg(long = "name", value_name = "NAME")]
        service: Option<String>,
        /// The maximum number of email codes per day (UTC). 0 turns email codes off
        #[arg(long, value_name = "N")]
        per_day: u32,
        /// Also lets the service fetch the codes and email them itself. Anyone who has the key's secret can then get a
        /// valid code for any address
        #[arg(long)]
        #[serde(default)]
        return_codes: bool,
        /// Withdraws --return-codes. Without either option, that permission stays as it is
        #[arg(long, conflicts_with = "return_codes")]
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        no_return_codes: bool,
    },
    /// Blocks an API key until you resume or rotate it. Its users are kept
    #[command(after_help = examples(&["api-keys suspend $KEY"]))]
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
    /// The API key, which is either 40 hexadecimal digits or a UUID
    #[arg(value_parser = parse_api_key)]
    pub key: ApiKey,
}

impl Request {
    /// Returns the command without its arguments, such as `accounts group add`.
    pub(super) fn name(&self) -> String {
        let request = match self {
            Self::Accounts(AccountsCommand::Action(command)) => {
                return format!("accounts {}", actions::command_name(command.operation.action));
            }
            Self::Import { .. } => return "api-keys import".to_owned(),
            Self::Export { .. } => return "api-keys export".to_owned(),
            Self::RotateApiKey { .. } => return "api-keys rotate".to_owned(),
            Self::Organisation(request) => json!(request),
            _ => json!(self),
        };
        let levels = std::iter::successors(Some(&request), |level| level.get("args"));
        levels.map_while(|level| level["command"].as_str()).join(" ")
    }

    /// Returns whether the command only reads. Such a command need not wait until the replicas of Redis have
    /// acknowledged a write.
    pub(super) const fn is_read_only(&self) -> bool {
        use AccountsCommand::{List, Show, Why};
        match self {
            Self::Accounts(List { .. } | Show(_) | Why { .. })
            | Self::Invitations(InvitationsCommand::List)
            | Self::ApiKeys(ApiKeysCommand::List)
            | Self::Audit(_)
            | Self::Inspect
            | Self::RunChecks
            | Self::Backup { .. } => true,
            Self::Organisation(request) => request.is_read_only(),
            _ => false,
        }
    }

    /// Returns a note to print if this command runs while the portal is stopped, for example that its emails are only
    /// queued.
    pub(super) const fn note_if_stopped(&self) -> Option<&'static str> {
        match self {
            Self::Accounts(AccountsCommand::Action(command)) if !actions::sends_email(command.operation.action) => None,
            Self::Accounts(AccountsCommand::Action(_) | AccountsCommand::Invite(_))
            | Self::Invitations(InvitationsCommand::Resend(_)) => Some(EMAILS_ARE_QUEUED),
            Self::Organisation(request) => request.note_if_stopped(),
            _ => None,
        }
    }
}

/// The name of the user who ran a command through `sudo`, for the audit log. The command sends it to the portal on a
/// line of its own, before the request.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SudoUser {
    pub sudo_user: String,
}
