//! What the organisation's commands ask of the portal.

use anyhow::Result;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::apps::{AppsCommand, GroupsCommand};
use super::arguments::{AccountsCommand, DirectoryCommand, GateCommand, GroupCommand, HardwareTokensCommand};
use crate::arguments::Confirmed;
use crate::confirmation::Confirmation;
use crate::reply::{EMAILS_ARE_QUEUED, OnReply, Output};

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Request {
    SetupLink,
    Accounts(AccountsCommand),
    HardwareTokens(HardwareTokensCommand),
    Apps(AppsCommand),
    Groups(GroupsCommand),
    Directory(DirectoryCommand),
    /// Returns whether the portal has a directory, and how many accounts are linked.
    DirectorySummary,
    Gate(GateCommand),
}

impl Request {
    /// Returns whether the request only reads data.
    pub const fn is_read_only(&self) -> bool {
        matches!(
            self,
            Self::Accounts(AccountsCommand::Group(GroupCommand::List))
                | Self::HardwareTokens(HardwareTokensCommand::List)
                | Self::Apps(
                    AppsCommand::List | AppsCommand::Show { totp_secret: false, .. } | AppsCommand::Access { .. }
                )
                | Self::Groups(GroupsCommand::List)
                | Self::Directory(DirectoryCommand::Status)
                | Self::DirectorySummary
                | Self::Gate(_)
        )
    }

    /// Returns a note to print if this command runs while the portal is stopped, for example that its emails are only
    /// queued.
    pub const fn note_if_stopped(&self) -> Option<&'static str> {
        match self {
            Self::SetupLink => Some("start it before you open the link"),
            Self::Accounts(AccountsCommand::Role(_))
            | Self::Directory(DirectoryCommand::Sync { dry_run: false, .. } | DirectoryCommand::Link { .. })
            | Self::HardwareTokens(HardwareTokensCommand::Assign { .. } | HardwareTokensCommand::Unassign { .. }) => {
                Some(EMAILS_ARE_QUEUED)
            }
            _ => None,
        }
    }

    /// Returns the confirmation that the request needs, or `None` if it can run without one.
    pub(super) fn confirmation(&self) -> Option<Confirmation> {
        let (effect, target) = match self {
            Self::Apps(AppsCommand::Remove(Confirmed { target, yes: false })) => (
                "To admit nobody for now, run `postern apps update NAME --who '' --replace` instead, and check \
                 its path rules.\n\
                 This command deletes the application with its rules and secrets, and revokes its tokens and app \
                 passwords.",
                target.name.clone(),
            ),
            Self::Apps(AppsCommand::Update {
                application: Confirmed { target, yes: false },
                dry_run: false,
                settings,
                ..
            }) if settings.totp_secret.is_some() => (
                "To keep a copy of the current secret, first run `postern apps show NAME --totp-secret`.\n\
                 This command replaces the TOTP secret of the shared account. If the site does not know the new \
                 secret, nobody can sign in there.",
                target.name.clone(),
            ),
            Self::Groups(GroupsCommand::Delete(Confirmed { target, yes: false })) => (
                "This deletes the group and its list of members. The members lose any rights that applications give \
                 to this group.",
                target.name.to_string(),
            ),
            _ => return None,
        };
        Some(Confirmation { warning: effect.to_owned(), target })
    }

    /// Sends a request that has only one reply, and decodes the JSON of that reply.
    pub(super) async fn fetch<T: DeserializeOwned>(
        self,
        send: impl AsyncFn(Self, OnReply<'_>) -> Result<Output>,
    ) -> Result<T> {
        Ok(serde_json::from_value(send(self, &mut |_| Ok(())).await?.json)?)
    }
}
