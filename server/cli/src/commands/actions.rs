//! Defines a subcommand for each action on an account, such as `postern accounts unlock`.

use std::str::FromStr;

use clap::error::ErrorKind;
use clap::{Arg, ArgMatches, Args as _, Command, FromArgMatches, Subcommand};
use postern_admin::{AccountAction, AccountOperation};
use postern_core::model::{DeviceHandle, EmailAddress, FactorId};
use postern_identity::settings::parse::from_str;
use serde::{Deserialize, Serialize};
use strum::IntoEnumIterator as _;

use crate::arguments::{Account, Confirmed};
use crate::examples;

/// The clap ID of the second positional argument, such as the sign-in method to remove. The first is the account.
const VALUE: &str = "value";

/// A command that takes one action on one account.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ActionCommand {
    pub account: Account,
    pub operation: AccountOperation,
    /// Whether `--yes` was given.
    #[serde(skip)]
    pub is_confirmed: bool,
}

/// Returns the name of an action's command. The admin API calls unlocking `unblock`.
pub fn command_name(action: AccountAction) -> &'static str {
    if action == AccountAction::Unlock { "unlock" } else { action.name() }
}

/// Defines the subcommand of `accounts` for an action. Returns `None` if the action has no subcommand of its own.
fn define(action: AccountAction) -> Option<Command> {
    let base = match irreversible_effect(action) {
        Some(_) => Confirmed::<Account>::augment_args(Command::new(command_name(action))),
        None => Account::augment_args(Command::new(command_name(action))),
    };
    let command = |about: &'static str, lines: &[&str]| base.about(about).after_help(examples(lines));

    Some(match action {
        AccountAction::Unlock => command(
            "Clears an account's failed attempts, and unlocks its sign-in methods and applications",
            &["accounts unlock ada@example.org"],
        ),
        AccountAction::EndSessions => command(
            "Signs an account out everywhere, and revokes its admin tokens",
            &["accounts end-sessions ada@example.org"],
        ),
        AccountAction::SignOutDevice => command(
            "Signs out one browser or program, and revokes its OpenID Connect tokens",
            &["accounts sign-out-device ada@example.org p9Qmdm3yT0mXcJ9mUuVZ1g"],
        )
        .arg(id::<DeviceHandle>("The id of the device, as `accounts show` prints it")),
        AccountAction::ResetFactors => command(
            "Removes all of an account's second factors and app passwords, and signs it out everywhere",
            &["accounts reset-factors ada@example.org"],
        ),
        AccountAction::RemoveFactor => command(
            "Removes one second factor and ends the sessions that used it",
            &["accounts remove-factor ada@example.org p9Qmdm3yT0mXcJ9mUuVZ1g"],
        )
        .arg(id::<FactorId>("The id of the sign-in method, as `accounts show` prints it")),
        AccountAction::ApproveKey => command(
            "Approves a passkey, so that it gives level 3 and, if the account has a role, opens the admin console",
            &["accounts approve-key ada@example.org 1A2B-3C4D-5E6F-7A8B-9C0D"],
        )
        .arg(value("APPROVAL_CODE", "The passkey's approval code, which its owner finds on their Security page")),
        AccountAction::OpenEnrolment => command(
            "Gives a person 7 days in which they can add a required second factor, or add their first passkey \
             without approval",
            &["accounts open-enrolment ada@example.org"],
        ),
        AccountAction::RecoveryLink => command(
            "Prints a recovery link and a temporary access code, with which a person who is locked out can add new \
             sign-in methods",
            &["accounts recovery-link ada@example.org"],
        ),
        AccountAction::SetName => command("Sets an account's display name", &["accounts set-name ada@example.org Ada"])
            .arg(value("NAME", "The new name. An empty value removes the name")),
        AccountAction::SetAddress => command(
            "Changes an account's email address, signs it out everywhere and revokes its app passwords",
            &["accounts set-address ada@example.org lovelace@example.org"],
        )
        .arg(
            value("NEW_ADDRESS", "The new email address")
                .value_parser(|text: &str| text.parse::<EmailAddress>().map(String::from)),
        ),
        AccountAction::SetEndDate => command(
            "Sets or removes the date on which an account's access ends",
            &["accounts set-end-date ada 2030-03-31", "accounts set-end-date ada never"],
        )
        .arg(value(
            "DATE",
            "The last day of access (in the portal's time zone), an RFC 3339 time, or `never` to remove the end date",
        )),
        AccountAction::Disable => command(
            "Blocks all access by an account, but keeps the account and its history",
            &["accounts disable ada@example.org"],
        ),
        AccountAction::Enable => command("Lets a disabled account sign in again", &["accounts enable ada@example.org"]),
        AccountAction::Delete => command("Deletes an account permanently", &["accounts delete ada@example.org"]),
        _ => return None,
    })
}

fn value(name: &'static str, help: &'static str) -> Arg {
    Arg::new(VALUE).value_name(name).required(true).help(help)
}

/// Returns a [`value`] argument that must be an id of type `T`. Anything else is a usage error.
fn id<T: FromStr + 'static>(help: &'static str) -> Arg {
    let parse = from_str::<T>("an id from `accounts show`, such as p9Qmdm3yT0mXcJ9mUuVZ1g");
    value("ID", help).allow_hyphen_values(true).value_parser(move |text: &str| parse(text).map(|_| text.to_owned()))
}

/// Returns the warning to show before an action that cannot be undone. Such an action asks for confirmation, and takes
/// `--yes`. Returns `None` for all other actions.
pub const fn irreversible_effect(action: AccountAction) -> Option<&'static str> {
    match action {
        AccountAction::RemoveFactor => Some(
            "To end all access and keep the method, run `postern accounts disable ACCOUNT` instead.\n\
             This command removes the sign-in method, and ends the sessions that used it.",
        ),
        AccountAction::ResetFactors => Some(
            "To end all access and keep the methods, run `postern accounts disable ACCOUNT` instead.\n\
             This command removes all second factors, recovery codes and app passwords. The owner then needs a \
             recovery link to sign in.",
        ),
        AccountAction::Delete => Some(
            "To end all access and keep the account, run `postern accounts disable ACCOUNT` instead.\n\
             This command deletes the account with its sign-in methods and group memberships, and suspends its MFA \
             API keys.",
        ),
        _ => None,
    }
}

pub const fn is_revocation(action: AccountAction) -> bool {
    matches!(
        action,
        AccountAction::EndSessions
            | AccountAction::SignOutDevice
            | AccountAction::RemoveFactor
            | AccountAction::ResetFactors
            | AccountAction::Disable
            | AccountAction::Delete
    )
}

pub const fn sends_email(action: AccountAction) -> bool {
    !matches!(
        action,
        AccountAction::OpenEnrolment
            | AccountAction::SetName
            | AccountAction::SetEndDate
            | AccountAction::Disable
            | AccountAction::Enable
    )
}

impl Subcommand for ActionCommand {
    fn augment_subcommands(command: Command) -> Command {
        command.subcommands(AccountAction::iter().filter_map(define))
    }

    fn augment_subcommands_for_update(command: Command) -> Command {
        Self::augment_subcommands(command)
    }

    fn has_subcommand(name: &str) -> bool {
        name.parse().ok().and_then(define).is_some()
    }
}

impl FromArgMatches for ActionCommand {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let (name, arguments) = matches.subcommand().ok_or_else(|| clap::Error::new(ErrorKind::MissingSubcommand))?;
        let action = name.parse().map_err(|_| clap::Error::new(ErrorKind::InvalidSubcommand))?;

        // Use `try_get_one`, because some commands have no value argument or no `--yes`.
        let value = arguments.try_get_one::<String>(VALUE).unwrap_or_default();
        let is_confirmed = matches!(arguments.try_get_one::<bool>("yes"), Ok(Some(true)));

        let operation = AccountOperation { action, value: value.cloned(), approval_code: None };
        Ok(Self { account: Account::from_arg_matches(arguments)?, operation, is_confirmed })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}
