//! The German texts.

use super::Words;
use crate::words::{Counting, Message, span};

pub static WORDS: Words = Words {
    try_in: Counting {
        before: "Versuchen Sie es in ",
        after: " noch einmal.",
        over: "Sie können es jetzt noch einmal versuchen.",
    },
    missing: Message::fixed("Ein Feld ist leer.", "Füllen Sie es aus und senden Sie das Formular noch einmal."),
    malformed: Message::fixed("Das ist kein gültiger Code.", "Ein Code hat 6 oder 8 Ziffern."),
    wrong: Message::fixed("Dieser Code ist nicht richtig.", "Prüfen Sie ihn und versuchen Sie es noch einmal."),
    used: Message::fixed(
        "Dieser Code wurde schon verwendet.",
        "Jeder Code funktioniert einmal. Verwenden Sie den nächsten.",
    ),
    throttled: "Zu viele falsche Versuche.",
    locked: Message::fixed(
        "Dieser Faktor ist nach zu vielen falschen Versuchen gesperrt.",
        "Bestätigen Sie einen anderen Faktor oder verwenden Sie einen Wiederherstellungscode, um ihn zu entsperren, oder wenden Sie sich an den Betreiber dieses Portals.",
    ),
    exists: Message::fixed(
        "Sie haben diesen Faktor schon hinzugefügt.",
        "Um ihn zu ersetzen, entfernen Sie ihn zuerst.",
    ),
    bad_name: Message::fixed(
        "Dieser Name kann nicht verwendet werden.",
        "Verwenden Sie 1 bis 40 Zeichen in einer Zeile, ohne Zeichen, die die Schreibrichtung ändern.",
    ),
    cloned: Message::fixed(
        "Dieser Schlüssel wurde abgelehnt, weil es möglicherweise eine Kopie davon gibt.",
        "Sein Signaturzähler ist nicht gestiegen. Verwenden Sie einen anderen Faktor und entfernen Sie dann diesen Schlüssel.",
    ),
    unknown_key: Message::fixed(
        "Dieser Schlüssel ist hier nicht registriert.",
        "Verwenden Sie einen Ihrer registrierten Schlüssel, oder registrieren Sie diesen.",
    ),
    address_of_account: Message::fixed(
        "Sie sind mit einer anderen E-Mail-Adresse angemeldet.",
        "Die E-Mail-Adresse können Sie auf der Seite Ihres Kontos ändern.",
    ),
    session_ended: Message::fixed("Ihre Sitzung ist beendet.", "Melden Sie sich noch einmal an."),
    too_many_keys: Message::fixed(
        "Sie können keinen weiteren Sicherheitsschlüssel registrieren.",
        "Sie haben die Höchstzahl erreicht. Entfernen Sie einen Schlüssel, um einen anderen zu registrieren.",
    ),
    too_many_challenges: "Sie haben Sicherheitsschlüssel in kurzer Zeit zu oft verwendet.",
    step_up: Message::fixed(
        "Bestätigen Sie zuerst Ihre Identität.",
        "Verwenden Sie einen Ihrer Faktoren und versuchen Sie es dann noch einmal.",
    ),
    too_many_sessions: |wait_secs| {
        Message::new(
            "Aus Ihrem Netzwerk wurden zu viele Sitzungen begonnen.",
            format!("Versuchen Sie es in {} noch einmal.", span::long(wait_secs)),
        )
    },

    key_too_late: Message::fixed(
        "Diese Anfrage an Ihren Sicherheitsschlüssel ist abgelaufen.",
        "Eine Anfrage gilt 5 Minuten und kann einmal beantwortet werden. Versuchen Sie es noch einmal.",
    ),
    key_of_other_site: Message::fixed(
        "Ihr Sicherheitsschlüssel hat für eine andere Website geantwortet.",
        "Prüfen Sie, ob Sie die richtige Adresse dieses Portals verwenden, und versuchen Sie es noch einmal.",
    ),
    key_unsupported: Message::fixed(
        "Dieser Sicherheitsschlüssel wird nicht unterstützt.",
        "Er signiert auf eine Art, die dieses Portal nicht prüfen kann. Verwenden Sie einen anderen Schlüssel.",
    ),
    key_backup_withdrawn: Message::fixed(
        "Dieser Sicherheitsschlüssel kann nicht mehr synchronisiert werden und wurde deshalb abgelehnt.",
        "Vorher war das möglich, es kann also ein anderer Schlüssel sein. Verwenden Sie einen anderen Faktor, entfernen Sie diesen Schlüssel und registrieren Sie ihn neu.",
    ),
    key_untouched: Message::fixed(
        "Sie haben Ihren Sicherheitsschlüssel nicht berührt.",
        "Versuchen Sie es noch einmal und berühren Sie ihn, wenn er blinkt.",
    ),
    key_unverified: Message::fixed(
        "Dieser Schlüssel allein kann Sie noch nicht anmelden.",
        "Er muss nach PIN, Fingerabdruck oder Gesicht fragen. Richten Sie das ein und melden Sie sich einmal mit E-Mail-Code und Schlüssel an.",
    ),
    key_signature: Message::fixed(
        "Die Signatur Ihres Sicherheitsschlüssels ist ungültig.",
        "Versuchen Sie es noch einmal, oder verwenden Sie einen anderen Schlüssel.",
    ),
    key_malformed: Message::fixed(
        "Die Antwort Ihres Sicherheitsschlüssels konnte nicht gelesen werden.",
        "Versuchen Sie es noch einmal. Geschieht es wieder, verwenden Sie einen anderen Browser oder einen anderen Schlüssel.",
    ),
};
