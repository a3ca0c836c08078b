//! `postern accounts …` and `postern clients …` on the command line.

use std::net::IpAddr;

use clap::{Args, Subcommand};
use postern_core::model::{ApiKey, FactorId, GroupName, MailAddress};

use super::EmailArgs;
use crate::operator::{ClientPair, ImportArgs, OperatorCommand, Request};

#[derive(Debug, Args)]
#[command(arg_required_else_help = false)]
pub struct AccountsArgs {
    #[command(subcommand)]
    command: AccountsCommand,
    /// Prints JSON
    #[arg(long, global = true)]
    json: bool,
}

#[derive(Debug, Subcommand)]
enum AccountsCommand {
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
        new_address: MailAddress,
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
        #[command(flatten)]
        email: EmailArgs,
    },
    /// Manages the groups of accounts, which rules of the gate can name
    #[command(subcommand, arg_required_else_help = false)]
    Group(GroupCommand),
}

#[derive(Debug, Subcommand)]
enum GroupCommand {
    /// Adds an account to a group, which needs no other preparation
    Add(Membership),
    /// Removes an account from a group
    Remove(Membership),
    /// Lists all groups with their accounts
    List,
}

#[derive(Debug, Args)]
struct Membership {
    #[command(flatten)]
    account: Account,
    /// The name of the group: letters, digits, dots, dashes and underscores
    #[arg(value_name = "GROUP")]
    group: GroupName,
}

impl Membership {
    fn set(self, is_member: bool) -> Request {
        Request::SetGroup { address: self.account.account, group: self.group, is_member }
    }
}

/// The field is not called `address`, which is the name of a setting.
#[derive(Debug, Args)]
struct Account {
    /// The account's email address
    #[arg(value_name = "ADDRESS")]
    account: MailAddress,
}

#[derive(Debug, Args)]
#[command(arg_required_else_help = false)]
pub struct ClientsArgs {
    #[command(subcommand)]
    command: ClientsCommand,
    /// Prints JSON
    #[arg(long, global = true)]
    json: bool,
}

#[derive(Debug, Subcommand)]
enum ClientsCommand {
    /// Lists all API keys, one per line
    List,
    /// Disables an API key and its secret; its records are kept
    Disable(Client),
    /// Deletes an API key permanently, with all records of its users
    Delete(Confirmed<Client>),
    /// Adds the users of serverless-mfa-api or of another portal, who keep their factors
    Import(ImportArgs),
    /// Prints all users of an API key with their secrets, one per line
    Export(ClientPair),
}

#[derive(Debug, Args)]
struct Client {
    /// The API key, 40 hex digits or a UUID
    #[arg(value_name = "KEY")]
    key: ApiKey,
}

/// The subject of a command that cannot be undone, which asks for confirmation.
#[derive(Debug, Args)]
struct Confirmed<T: Args> {
    #[command(flatten)]
    subject: T,
    /// Does not ask for confirmation
    #[arg(long)]
    yes: bool,
}

impl From<AccountsArgs> for OperatorCommand {
    fn from(AccountsArgs { command, json }: AccountsArgs) -> Self {
        let (request, yes) = match command {
            AccountsCommand::List => (Request::List, false),
            AccountsCommand::Show(Account { account: address }) => (Request::Show { address }, false),
            AccountsCommand::Why { account, from } => (Request::Why { address: account.account, from }, false),
            AccountsCommand::Unblock(Account { account: address }) => (Request::Unblock { address }, false),
            AccountsCommand::ResetFactors(Confirmed { subject, yes }) => {
                (Request::ResetFactors { address: subject.account }, yes)
            }
            AccountsCommand::RecoveryLink(Account { account: address }) => (Request::RecoveryLink { address }, false),
            AccountsCommand::ApproveKey { account, fingerprint } => {
                (Request::ApproveKey { address: account.account, fingerprint }, false)
            }
            AccountsCommand::RemoveFactor { account, id } => {
                (Request::RemoveFactor { address: account.account, id }, false)
            }
            AccountsCommand::SetAddress { account, new_address } => {
                (Request::SetAddress { address: account.account, new_address }, false)
            }
            AccountsCommand::ReleaseAddress(Account { account: address }) => {
                (Request::ReleaseAddress { address }, false)
            }
            AccountsCommand::EndSessions(Account { account: address }) => (Request::EndSessions { address }, false),
            AccountsCommand::Delete(Confirmed { subject, yes }) => (Request::Delete { address: subject.account }, yes),
            AccountsCommand::Invite { account, email } => {
                (Request::Invite { address: account.account, language: email.language }, false)
            }
            AccountsCommand::Group(GroupCommand::Add(membership)) => (membership.set(true), false),
            AccountsCommand::Group(GroupCommand::Remove(membership)) => (membership.set(false), false),
            AccountsCommand::Group(GroupCommand::List) => (Request::ListGroups, false),
        };
        Self { request, json, yes }
    }
}

/// What `postern clients …` does.
#[derive(Debug)]
pub enum ClientsAction {
    Command(OperatorCommand),
    Import { args: ImportArgs, json: bool },
    Export(ClientPair),
}

impl From<ClientsArgs> for ClientsAction {
    fn from(ClientsArgs { command, json }: ClientsArgs) -> Self {
        let (request, yes) = match command {
            ClientsCommand::List => (Request::ListClients, false),
            ClientsCommand::Disable(Client { key }) => (Request::DisableClient { key }, false),
            ClientsCommand::Delete(Confirmed { subject, yes }) => (Request::DeleteClient { key: subject.key }, yes),
            ClientsCommand::Import(args) => return Self::Import { args, json },
            ClientsCommand::Export(pair) => return Self::Export(pair),
        };
        Self::Command(OperatorCommand { request, json, yes })
    }
}

#[cfg(test)]
mod tests {
    use postern_core::model::Language;

    use super::*;
    use crate::cli::Command;

    const KEY: &str = "3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2";

    /// Parses a command as part of a whole command line, to detect conflicts with the names of settings.
    fn parse(line: &str) -> Result<OperatorCommand, clap::Error> {
        let invocation = crate::cli::parse(format!("postern {line} --address 127.0.0.1:0").split(' '))?;
        match invocation.command {
            Command::Accounts(args) => Ok(args.into()),
            Command::Clients(args) => match args.into() {
                ClientsAction::Command(command) => Ok(command),
                other => panic!("{other:?}"),
            },
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn every_command_is_read() {
        let ada = || "ada@example.org".parse::<MailAddress>().expect("an address");
        let key = || KEY.parse::<ApiKey>().expect("a key");
        let (address, from) = (ada(), Some([192, 0, 2, 7].into()));
        for (line, request) in [
            ("accounts list", Request::List),
            ("accounts show ada@example.org", Request::Show { address: ada() }),
            ("accounts why ada@example.org", Request::Why { address: ada(), from: None }),
            ("accounts why ada@example.org --from 192.0.2.7", Request::Why { address, from }),
            ("accounts unblock ada@example.org", Request::Unblock { address: ada() }),
            ("accounts reset-factors ada@example.org", Request::ResetFactors { address: ada() }),
            ("accounts end-sessions ada@example.org", Request::EndSessions { address: ada() }),
            ("accounts delete ada@example.org", Request::Delete { address: ada() }),
            ("accounts invite ada@example.org", Request::Invite { address: ada(), language: Language::English }),
            (
                "accounts invite ada@example.org --language de",
                Request::Invite { address: ada(), language: Language::German },
            ),
            (
                "accounts group add ada@example.org Staff",
                Request::SetGroup { address: ada(), group: "staff".parse().expect("a name"), is_member: true },
            ),
            (
                "accounts group remove ada@example.org staff",
                Request::SetGroup { address: ada(), group: "staff".parse().expect("a name"), is_member: false },
            ),
            ("accounts group list", Request::ListGroups),
            ("clients list", Request::ListClients),
            (&format!("clients disable {KEY}"), Request::DisableClient { key: key() }),
            (&format!("clients disable {}", KEY.to_uppercase()), Request::DisableClient { key: key() }),
            (&format!("clients delete {KEY}"), Request::DeleteClient { key: key() }),
        ] {
            assert_eq!(parse(line).expect(line), OperatorCommand { request, json: false, yes: false }, "{line}");
        }
    }

    #[test]
    fn json_goes_with_all_and_yes_with_what_is_final() {
        for family in ["accounts", "clients"] {
            assert!(parse(&format!("{family} --json list")).expect("a command").json);
            assert!(parse(&format!("{family} list --json")).expect("a command").json);
            assert!(parse(&format!("{family} list --yes")).is_err());
        }
        assert!(parse("accounts delete ada@example.org --yes").expect("a command").yes);
        assert!(parse(&format!("clients delete {KEY} --yes")).expect("a command").yes);
        assert!(parse("accounts unblock ada@example.org --yes").is_err());
    }

    #[test]
    fn invalid_commands_are_refused() {
        for line in [
            "accounts",
            "accounts drop",
            "accounts show",
            "accounts show nobody",
            "accounts group",
            "accounts group add staff",
            "accounts group add ada@example.org a,b",
            "accounts why a@b.example --from x",
            "accounts invite a@b.example --language fr",
            "clients",
            "clients drop",
            "clients disable",
            "clients delete 3f9a12c4",
            "clients disable a@b.example",
            "clients import --api-key 3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2 --secret-file s",
            "clients import --api-key 3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2 file",
            "clients export --api-key 3f9a --secret-file s",
        ] {
            let error = parse(line).expect_err(line);
            assert_eq!(error.exit_code(), 2, "{line}");
        }
    }
}
