//! The page that asks for a factor again before an account changes.

mod de;
mod en;

use super::Message;
use super::language::select;

pub struct Words {
    pub title: &'static str,
    pub heading: &'static str,
    pub lede: fn(action: &PendingAction) -> String,
    pub back: &'static str,

    pub confirmed_heading: &'static str,
    pub confirmed_lede: &'static str,
    /// The label of the button that completes the action.
    pub proceed: fn(action: &PendingAction) -> String,
    /// On the page of a form that has to be filled in again.
    pub confirmed: Message,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// The action that a step-up interrupted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PendingAction {
    /// The action is not known.
    Change,
    AddFactor,
    RenameFactor {
        name: Option<String>,
    },
    RemoveFactor {
        name: Option<String>,
    },
    RecoveryCodes,
    ChangeAddress {
        to: Option<String>,
    },
    EndSession,
    EndOtherSessions,
    KeepFactor,
    ApproveKey,
    ReleaseAddress,
    Export,
    DeleteAccount,
    DisableKey,
    CreateAppPassword {
        name: Option<String>,
    },
    RemoveAppPassword,
    /// Opening an application behind the gate.
    OpenApplication {
        host: String,
    },
}

impl PendingAction {
    /// Returns whether the action destroys something.
    pub const fn is_dangerous(&self) -> bool {
        matches!(self, Self::RemoveFactor { .. } | Self::DeleteAccount | Self::DisableKey)
    }
}
