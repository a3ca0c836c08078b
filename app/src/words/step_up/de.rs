//! The German texts.

use super::{PendingAction, Words};
use crate::words::Message;

pub static WORDS: Words = Words {
    title: "Identität bestätigen",
    heading: "Bestätigen Sie Ihre Identität",
    lede: |action| {
        if let PendingAction::OpenApplication { host } = action {
            return format!("{host} verlangt, dass Sie einen Faktor bestätigen.");
        }
        let action = match action {
            PendingAction::Change | PendingAction::OpenApplication { .. } => "Ihr Konto ändern",
            PendingAction::AddFactor => "einen Faktor hinzufügen",
            PendingAction::RenameFactor { .. } => "einen Faktor umbenennen",
            PendingAction::RemoveFactor { .. } => "einen Faktor entfernen",
            PendingAction::RecoveryCodes => "neue Wiederherstellungscodes abrufen",
            PendingAction::ChangeAddress { .. } => "Ihre E-Mail-Adresse ändern",
            PendingAction::EndSession => "eine Sitzung beenden",
            PendingAction::EndOtherSessions => "Ihre anderen Sitzungen beenden",
            PendingAction::KeepFactor => "diesen Faktor behalten",
            PendingAction::ApproveKey => "diesen Schlüssel freigeben",
            PendingAction::ReleaseAddress => "diese Adresse freigeben",
            PendingAction::Export => "Ihre Daten exportieren",
            PendingAction::DeleteAccount => "Ihr Konto löschen",
            PendingAction::DisableKey => "einen API-Schlüssel deaktivieren",
            PendingAction::CreateAppPassword { .. } => "ein App-Passwort erstellen",
            PendingAction::RemoveAppPassword => "ein App-Passwort entfernen",
        };
        format!(
            "Sie möchten {action}. Liegt Ihre letzte Bestätigung mehr als 10 Minuten zurück, fragen wir noch einmal nach einem Faktor."
        )
    },
    back: "Abbrechen und nichts ändern",

    confirmed_heading: "Identität bestätigt",
    confirmed_lede: "In den nächsten 10 Minuten fragen wir nicht noch einmal. Sie können jetzt abschließen, was Sie begonnen haben.",
    proceed: |action| match action {
        PendingAction::Change | PendingAction::AddFactor | PendingAction::OpenApplication { .. } => "Weiter".to_owned(),
        PendingAction::RenameFactor { name: Some(name) } => format!("Faktor in „{name}“ umbenennen"),
        PendingAction::RenameFactor { name: None } => "Faktor umbenennen".to_owned(),
        PendingAction::RemoveFactor { name: Some(name) } => format!("„{name}“ entfernen"),
        PendingAction::RemoveFactor { name: None } => "Faktor entfernen".to_owned(),
        PendingAction::RecoveryCodes => "Neue Wiederherstellungscodes abrufen".to_owned(),
        PendingAction::ChangeAddress { to: Some(address) } => format!("Code an {address} senden"),
        PendingAction::ChangeAddress { to: None } => "Neuen Code senden".to_owned(),
        PendingAction::EndSession => "Sitzung beenden".to_owned(),
        PendingAction::EndOtherSessions => "Andere Sitzungen beenden".to_owned(),
        PendingAction::KeepFactor => "Faktor behalten".to_owned(),
        PendingAction::ApproveKey => "Schlüssel freigeben".to_owned(),
        PendingAction::ReleaseAddress => "Adresse freigeben".to_owned(),
        PendingAction::Export => "Daten exportieren".to_owned(),
        PendingAction::DeleteAccount => "Konto löschen".to_owned(),
        PendingAction::DisableKey => "API-Schlüssel deaktivieren".to_owned(),
        PendingAction::CreateAppPassword { name: Some(name) } => format!("App-Passwort „{name}“ erstellen"),
        PendingAction::CreateAppPassword { name: None } => "App-Passwort erstellen".to_owned(),
        PendingAction::RemoveAppPassword => "App-Passwort entfernen".to_owned(),
    },
    confirmed: Message::fixed(
        "Identität bestätigt.",
        "In den nächsten 10 Minuten fragen wir nicht noch einmal. Sie können jetzt abschließen, was Sie begonnen haben.",
    ),
};
