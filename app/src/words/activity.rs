//! The events of an account, in its list of activity and on the page to which links in emails lead.

mod de;
mod en;

use super::language::select;

pub struct Words {
    /// Without a full stop, for lists.
    describe: fn(&AccountEvent) -> String,
}

fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// An event. Names are those that the owner chose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AccountEvent {
    AccountMade,
    /// `with` is the factor that was used besides the email code, if any.
    SignedIn {
        with: Option<String>,
    },
    SignedOut,
    /// A step-up was passed before a change.
    Confirmed {
        with: String,
    },
    FactorAdded {
        name: String,
    },
    FactorRenamed {
        name: String,
    },
    FactorRemoved {
        name: String,
    },
    /// The signature counter of a key did not rise.
    KeyCloned {
        name: String,
    },
    /// A key may be synced to other devices from now on.
    KeyBecameSynced {
        name: String,
    },
    /// A synced key was accepted although its signature counter did not rise.
    KeyCountNotRisen {
        name: String,
    },
    CodesMade,
    AddressChanged,
    SessionsEnded,
    Exported,
    /// The link "This wasn't me" in an email was used.
    NotMe,
    /// An operator reset the factors.
    FactorsReset,
    Unblocked,
    Deleted,
    AddressRestored,
    KeyApproved,
    RecoveryLinkIssued,
    RecoveryLinkRedeemed,
    AddressReleased,
    /// So many wrong answers to one factor that the next attempt has to wait.
    WrongAnswers {
        name: String,
    },
    FactorLocked {
        name: String,
    },
    AppPasswordCreated,
    AppPasswordRemoved,
}

impl AccountEvent {
    pub fn describe(&self) -> String {
        (words().describe)(self)
    }

    /// Returns whether the owner should check this event.
    pub const fn is_suspicious(&self) -> bool {
        matches!(
            self,
            Self::KeyCloned { .. }
                | Self::NotMe
                | Self::FactorsReset
                | Self::WrongAnswers { .. }
                | Self::FactorLocked { .. }
        )
    }
}
