//! The German texts.

use super::{AccountEvent as Event, Words};

pub static WORDS: Words = Words {
    describe: |event| match event {
        Event::AccountMade => "Konto angelegt".to_owned(),
        Event::SignedIn { with: None } => "Nur mit E-Mail angemeldet".to_owned(),
        Event::SignedIn { with: Some(name) } => format!("Angemeldet: {name}"),
        Event::SignedOut => "Abgemeldet".to_owned(),
        Event::Confirmed { with } => format!("Identität bestätigt: {with}"),
        Event::FactorAdded { name } => format!("{name} hinzugefügt"),
        Event::FactorRenamed { name } => format!("{name} umbenannt"),
        Event::FactorRemoved { name } => format!("{name} entfernt"),
        Event::KeyCloned { name } => format!("{name} abgelehnt: möglicherweise gibt es eine Kopie"),
        Event::KeyBecameSynced { name } => {
            format!("{name} kann jetzt mit anderen Geräten synchronisiert werden")
        }
        Event::KeyCountNotRisen { name } => {
            format!("{name} akzeptiert, aber der Signaturzähler ist nicht gestiegen")
        }
        Event::CodesMade => "Neue Wiederherstellungscodes erstellt".to_owned(),
        Event::AddressChanged => "E-Mail-Adresse geändert".to_owned(),
        Event::SessionsEnded => "Andere Sitzungen beendet".to_owned(),
        Event::Exported => "Daten exportiert".to_owned(),
        Event::NotMe => "„Das war ich nicht“: Sitzungen beendet, neuere Faktoren ausgesetzt".to_owned(),
        Event::FactorsReset => "Alle zweiten Faktoren von einem Betreiber entfernt".to_owned(),
        Event::Unblocked => "Konto von einem Betreiber entsperrt".to_owned(),
        Event::Deleted => "Konto gelöscht".to_owned(),
        Event::AddressRestored => "E-Mail-Adresse wiederhergestellt".to_owned(),
        Event::KeyApproved => "Sicherheitsschlüssel freigegeben".to_owned(),
        Event::RecoveryLinkIssued => "Link zur Wiederherstellung von einem Betreiber erstellt".to_owned(),
        Event::RecoveryLinkRedeemed => "Mit einem Link zur Wiederherstellung angemeldet".to_owned(),
        Event::AddressReleased => "Frühere E-Mail-Adresse freigegeben".to_owned(),
        Event::WrongAnswers { name } => format!("Fünf falsche Versuche in Folge: {name}"),
        Event::FactorLocked { name } => format!("Nach zu vielen falschen Versuchen gesperrt: {name}"),
        Event::AppPasswordCreated => "App-Passwort erstellt".to_owned(),
        Event::AppPasswordRemoved => "App-Passwort entfernt".to_owned(),
    },
};
