//! Converts events of an account for display.

use crate::web::factor::FactorCatalog;
use crate::words::activity::AccountEvent;
use postern_core::factor::email_code;
use postern_core::model::{Event, EventKind};

/// Returns the event for display.
pub fn happened(event: &Event, factors: &FactorCatalog) -> AccountEvent {
    match event.what {
        EventKind::SignedIn if event.factor == email_code::KIND => AccountEvent::SignedIn { with: None },
        what => account_event_of(what, factors.label(&event.factor).name),
    }
}

/// Returns the event for display. `name` is the name of the factor that it concerns.
pub fn account_event_of(what: EventKind, name: &str) -> AccountEvent {
    let name = name.to_owned();
    match what {
        EventKind::AccountMade => AccountEvent::AccountMade,
        EventKind::SignedIn | EventKind::RecoveryUsed => AccountEvent::SignedIn { with: Some(name) },
        EventKind::SignedOut => AccountEvent::SignedOut,
        EventKind::Passed => AccountEvent::Confirmed { with: name },
        EventKind::Enrolled => AccountEvent::FactorAdded { name },
        EventKind::Renamed => AccountEvent::FactorRenamed { name },
        EventKind::Removed => AccountEvent::FactorRemoved { name },
        EventKind::Cloned => AccountEvent::KeyCloned { name },
        EventKind::BecameSynced => AccountEvent::KeyBecameSynced { name },
        EventKind::CountNotRisen => AccountEvent::KeyCountNotRisen { name },
        EventKind::CodesRenewed => AccountEvent::CodesMade,
        EventKind::AddressChanged | EventKind::AddressReplaced => AccountEvent::AddressChanged,
        EventKind::AddressRestored => AccountEvent::AddressRestored,
        EventKind::KeyApproved => AccountEvent::KeyApproved,
        EventKind::RecoveryLinkIssued => AccountEvent::RecoveryLinkIssued,
        EventKind::RecoveryLinkRedeemed => AccountEvent::RecoveryLinkRedeemed,
        EventKind::AddressReleased => AccountEvent::AddressReleased,
        EventKind::WrongAnswers => AccountEvent::WrongAnswers { name },
        EventKind::FactorLocked => AccountEvent::FactorLocked { name },
        EventKind::SessionsEnded => AccountEvent::SessionsEnded,
        EventKind::Exported => AccountEvent::Exported,
        EventKind::Disowned => AccountEvent::NotMe,
        EventKind::Reset => AccountEvent::FactorsReset,
        EventKind::Unblocked => AccountEvent::Unblocked,
        EventKind::Deleted => AccountEvent::Deleted,
        EventKind::AppPasswordCreated => AccountEvent::AppPasswordCreated,
        EventKind::AppPasswordRemoved => AccountEvent::AppPasswordRemoved,
    }
}
