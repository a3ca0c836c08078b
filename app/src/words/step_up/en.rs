//! The English texts.

use super::{PendingAction, Words};
use crate::words::Message;

pub static WORDS: Words = Words {
    title: "Confirm it\u{2019}s you",
    heading: "Confirm it\u{2019}s you",
    lede: |action| {
        if let PendingAction::OpenApplication { host } = action {
            return format!("{host} asks you to confirm a factor before it opens.");
        }
        let action = match action {
            PendingAction::Change | PendingAction::OpenApplication { .. } => "change your account",
            PendingAction::AddFactor => "add a factor",
            PendingAction::RenameFactor { .. } => "rename a factor",
            PendingAction::RemoveFactor { .. } => "remove a factor",
            PendingAction::RecoveryCodes => "get new recovery codes",
            PendingAction::ChangeAddress { .. } => "change your email address",
            PendingAction::EndSession => "end a session",
            PendingAction::EndOtherSessions => "end your other sessions",
            PendingAction::KeepFactor => "keep this factor",
            PendingAction::ApproveKey => "approve this key",
            PendingAction::ReleaseAddress => "release this address",
            PendingAction::Export => "export your data",
            PendingAction::DeleteAccount => "delete your account",
            PendingAction::DisableKey => "disable an API key",
            PendingAction::CreateAppPassword { .. } => "create an app password",
            PendingAction::RemoveAppPassword => "remove an app password",
        };
        format!(
            "You are about to {action}. We ask for a factor again when you last confirmed one more than 10 minutes ago."
        )
    },
    back: "Cancel and change nothing",

    confirmed_heading: "Identity confirmed",
    confirmed_lede: "You will not be asked again for 10 minutes. You can now finish what you started.",
    proceed: |action| match action {
        PendingAction::Change | PendingAction::AddFactor | PendingAction::OpenApplication { .. } => {
            "Continue".to_owned()
        }
        PendingAction::RenameFactor { name: Some(name) } => format!("Rename factor to \u{201c}{name}\u{201d}"),
        PendingAction::RenameFactor { name: None } => "Rename factor".to_owned(),
        PendingAction::RemoveFactor { name: Some(name) } => format!("Remove \u{201c}{name}\u{201d}"),
        PendingAction::RemoveFactor { name: None } => "Remove factor".to_owned(),
        PendingAction::RecoveryCodes => "Get new recovery codes".to_owned(),
        PendingAction::ChangeAddress { to: Some(address) } => format!("Send a code to {address}"),
        PendingAction::ChangeAddress { to: None } => "Send a new code".to_owned(),
        PendingAction::EndSession => "End session".to_owned(),
        PendingAction::EndOtherSessions => "End other sessions".to_owned(),
        PendingAction::KeepFactor => "Keep factor".to_owned(),
        PendingAction::ApproveKey => "Approve key".to_owned(),
        PendingAction::ReleaseAddress => "Release address".to_owned(),
        PendingAction::Export => "Export data".to_owned(),
        PendingAction::DeleteAccount => "Delete account".to_owned(),
        PendingAction::DisableKey => "Disable API key".to_owned(),
        PendingAction::CreateAppPassword { name: Some(name) } => {
            format!("Create app password \u{201c}{name}\u{201d}")
        }
        PendingAction::CreateAppPassword { name: None } => "Create app password".to_owned(),
        PendingAction::RemoveAppPassword => "Remove app password".to_owned(),
    },
    confirmed: Message::fixed(
        "Identity confirmed.",
        "You will not be asked again for 10 minutes. You can now finish what you started.",
    ),
};
