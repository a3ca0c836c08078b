//! The English texts.

use super::{AccountEvent as Event, Words};

pub static WORDS: Words = Words {
    describe: |event| match event {
        Event::AccountMade => "Account created".to_owned(),
        Event::SignedIn { with: None } => "Signed in with email only".to_owned(),
        Event::SignedIn { with: Some(name) } => format!("Signed in with {name}"),
        Event::SignedOut => "Signed out".to_owned(),
        Event::Confirmed { with } => format!("Identity confirmed with {with}"),
        Event::FactorAdded { name } => format!("Added {name}"),
        Event::FactorRenamed { name } => format!("Renamed {name}"),
        Event::FactorRemoved { name } => format!("Removed {name}"),
        Event::KeyCloned { name } => format!("Refused {name}: there may be a copy of it"),
        Event::KeyBecameSynced { name } => format!("Can now be synced to other devices: {name}"),
        Event::KeyCountNotRisen { name } => {
            format!("Accepted {name}, but its signature counter did not increase")
        }
        Event::CodesMade => "New recovery codes created".to_owned(),
        Event::AddressChanged => "Email address changed".to_owned(),
        Event::SessionsEnded => "Other sessions ended".to_owned(),
        Event::Exported => "Data exported".to_owned(),
        Event::NotMe => "\u{201c}This wasn\u{2019}t me\u{201d}: sessions ended, newer factors suspended".to_owned(),
        Event::FactorsReset => "All second factors removed by an operator".to_owned(),
        Event::Unblocked => "Account unlocked by an operator".to_owned(),
        Event::Deleted => "Account deleted".to_owned(),
        Event::AddressRestored => "Email address restored".to_owned(),
        Event::KeyApproved => "Security key approved".to_owned(),
        Event::RecoveryLinkIssued => "Recovery link created by an operator".to_owned(),
        Event::RecoveryLinkRedeemed => "Signed in with a recovery link".to_owned(),
        Event::AddressReleased => "Former email address released".to_owned(),
        Event::WrongAnswers { name } => format!("Five wrong attempts in a row: {name}"),
        Event::FactorLocked { name } => format!("Locked after too many wrong attempts: {name}"),
        Event::AppPasswordCreated => "App password created".to_owned(),
        Event::AppPasswordRemoved => "App password removed".to_owned(),
    },
};
