//! The German texts.

use super::{BrowserWords, Transports, Words};
use crate::words::Message;
use crate::words::labels::FactorLabel;

const PASSKEY_STAYS: &str = "Der Schlüssel führt diese Website vielleicht noch als Passkey. Mit der Software des Schlüssels können Sie den Passkey löschen.";

pub static WORDS: Words = Words {
    label: FactorLabel {
        // With a soft hyphen: the word is wider than a column.
        name: "Sicherheits\u{ad}schlüssel",
        technical: "WebAuthn",
        promise: "Schlüssel berühren. Er funktioniert nur auf dieser Website und schützt so vor Phishing.",
        takes: "Schlüssel berühren",
        set_up: "Sicherheitsschlüssel registrieren",
        go_on: "Weiter: Sicherheitsschlüssel",
        after_removal: PASSKEY_STAYS,
    },

    challenge_text: "Stecken Sie Ihren Sicherheitsschlüssel ein oder halten Sie ihn an dieses Gerät.",
    challenge: "Sicherheitsschlüssel verwenden",
    passkey: "Mit einem Passkey anmelden",
    no_scripts: "JavaScript ist in diesem Browser ausgeschaltet.",
    no_scripts_others: "Sicherheitsschlüssel brauchen JavaScript. Verwenden Sie eine der Methoden unten, oder schalten Sie JavaScript für diese Website ein und laden Sie die Seite neu.",
    no_scripts_alone: "Sicherheitsschlüssel brauchen JavaScript. Schalten Sie es für diese Website ein und laden Sie die Seite neu.",
    no_scripts_text: "Sicherheitsschlüssel brauchen JavaScript. Die anderen Methoden funktionieren ohne. ",
    no_scripts_link: "Andere Methode wählen",

    empty_lede: "Ein Sicherheitsschlüssel funktioniert nur auf dieser Website. So kann ihn niemand mit einer gefälschten Seite missbrauchen.",
    kinds: "Sie können einen Sicherheitsschlüssel mit USB oder NFC verwenden, Ihr Telefon oder Fingerabdruck, Gesicht oder PIN dieses Geräts.",
    unproved_heading: "Sicherheitsschlüssel ausprobieren",
    unproved_lede: "Der Schlüssel ist registriert. Berühren Sie ihn noch einmal, um zu prüfen, ob er funktioniert.",
    proved_heading: "Ihre Sicherheitsschlüssel",
    proved_lede: "Sie können jeden dieser Schlüssel verwenden.",

    name: "Name des Schlüssels",
    name_hint: "Daran erkennen Sie den Schlüssel. Nur Sie sehen ihn.",
    suggestion: |number| format!("Sicherheitsschlüssel {number}"),
    without_passkey: "Diesen Schlüssel ohne PIN verwenden (nur Berühren)",
    register: "Schlüssel registrieren",
    register_another: "Weiteren Schlüssel registrieren",
    try_now: "Jetzt ausprobieren",
    verify: "Mit einem Schlüssel prüfen",

    list: "Registrierte Schlüssel",
    second: "Ein Schlüssel kann verloren gehen. Registrieren Sie einen zweiten und bewahren Sie ihn an einem anderen Ort auf.",
    connection: "Verbindung",
    transports: Transports {
        smart_card: "Kartenleser",
        internal: "in ein Gerät eingebaut",
        hybrid: "Telefon in der Nähe",
        unknown: "unbekannt",
    },
    added: "Hinzugefügt um",
    last_used: "Zuletzt verwendet um",
    not_used: "noch nicht verwendet",
    user_check: "Prüfung der Person",
    verified: "PIN, Fingerabdruck oder Gesicht",
    touched: "nur Berühren",
    use_: "Verwendung",
    signs_in_alone: "meldet ohne E-Mail an",
    second_factor_only: "nur zweiter Faktor",
    rename: "Umbenennen",
    new_name: "Neuer Name",
    save_name: "Namen speichern",
    save_name_of: |key| format!("Namen speichern: {key}"),
    remove: "Entfernen",
    remove_text: "Der Schlüssel funktioniert hier sofort nicht mehr. Sie können ihn jederzeit wieder registrieren.",
    remove_now: "Schlüssel entfernen",
    remove_now_of: |key| format!("Schlüssel entfernen: {key}"),

    registered: |key| {
        Message::new(format!("{key} ist registriert."), "Unter diesem Namen steht er in der Liste Ihrer Schlüssel.")
    },
    passed: |key, verified| {
        let how = if verified {
            "Der Schlüssel hat auch PIN, Fingerabdruck oder Gesicht geprüft."
        } else {
            "Der Schlüssel hat nur geprüft, dass ihn jemand berührt."
        };
        Message::new(format!("{key} funktioniert."), how)
    },
    renamed: Message::fixed("Der Name ist gespeichert.", "Er gilt nur in diesem Portal."),
    removed: Message::fixed("Der Schlüssel ist entfernt.", PASSKEY_STAYS),

    this_key: "diesem Schlüssel",
    missing: Message::fixed(
        "Wir haben keine Antwort von einem Schlüssel erhalten.",
        "Schalten Sie JavaScript ein und verwenden Sie dann die Schaltfläche auf dieser Seite.",
    ),
    locked: Message::fixed(
        "Ihre Sicherheitsschlüssel sind gesperrt.",
        "Es gab zu viele Fehlversuche hintereinander. Zum Entsperren verwenden Sie einen anderen Faktor oder einen Wiederherstellungscode, oder wenden Sie sich an den Betreiber dieses Portals.",
    ),
    gone: Message::fixed(
        "Diesen Schlüssel gibt es hier nicht mehr.",
        "Vielleicht haben Sie ihn in einem anderen Tab entfernt.",
    ),
    already_registered: Message::fixed(
        "Dieser Schlüssel ist schon registriert.",
        "Er steht unten in der Liste. Verwenden Sie einen anderen Schlüssel oder probieren Sie diesen aus.",
    ),
    unknown_key: Message::fixed(
        "Dieser Schlüssel ist hier nicht registriert.",
        "Verwenden Sie einen der Schlüssel unten oder registrieren Sie diesen.",
    ),
    unknown_key_in_challenge: Message::fixed(
        "Dieser Schlüssel gehört nicht zu diesem Konto.",
        "Verwenden Sie einen Schlüssel, den Sie diesem Konto hinzugefügt haben, oder eine andere Methode.",
    ),
    cloned: |key| {
        Message::new(
            format!("Von {key} gibt es vielleicht eine Kopie."),
            "Der Signaturzähler des Schlüssels ist nicht gestiegen. Deshalb haben wir ihn nicht angenommen. Wenn Sie das nicht erklären können, entfernen Sie den Schlüssel und verwenden Sie einen anderen.",
        )
    },
    cloned_in_challenge: |key| {
        Message::new(
            format!("Von {key} gibt es vielleicht eine Kopie."),
            "Der Signaturzähler des Schlüssels ist nicht gestiegen. Deshalb haben wir ihn nicht angenommen. Verwenden Sie eine andere Methode und entfernen Sie dann diesen Schlüssel.",
        )
    },

    browser: BrowserWords {
        waiting: Message::fixed(
            "Ihr Browser fragt nach dem Schlüssel.",
            "Stecken Sie ihn ein oder halten Sie ihn an dieses Gerät. Berühren Sie ihn, wenn er blinkt.",
        ),
        cancelled_new: Message::fixed(
            "Kein Schlüssel hat geantwortet.",
            "Die Anfrage wurde abgebrochen oder hat zu lange gedauert. Hat Ihr Schlüssel keine PIN, wählen Sie die Option unten und versuchen Sie es noch einmal. Nichts hat sich geändert.",
        ),
        cancelled: Message::fixed(
            "Kein Schlüssel hat geantwortet.",
            "Die Anfrage wurde abgebrochen oder hat zu lange gedauert, oder der Schlüssel ist hier nicht registriert. Nichts hat sich geändert.",
        ),
        pin: Message::fixed(
            "Der Schlüssel konnte Sie nicht prüfen.",
            "Vielleicht hat er noch keine PIN. Richten Sie in den Systemeinstellungen oder mit der Software des Schlüssels eine ein, oder verwenden Sie einen anderen Schlüssel.",
        ),
        elsewhere: |origin| {
            Message::new(
                "Unter dieser Adresse funktionieren Schlüssel nicht.",
                format!("Öffnen Sie {origin} und versuchen Sie es dort noch einmal."),
            )
        },
        unsupported: Message::fixed(
            "Dieser Browser unterstützt den Schlüssel nicht.",
            "Verwenden Sie einen neueren Browser oder eine andere Methode.",
        ),
        often: Message::fixed(
            "Zu viele Versuche.",
            "Warten Sie einen Moment und versuchen Sie es noch einmal. Nichts hat sich geändert.",
        ),
        away: Message::fixed(
            "Das Portal hat nicht geantwortet.",
            "Prüfen Sie Ihre Internetverbindung und versuchen Sie es noch einmal. Nichts hat sich geändert.",
        ),
        failed: Message::fixed(
            "Ihr Browser konnte die Anfrage nicht abschließen.",
            "Versuchen Sie es noch einmal oder verwenden Sie einen anderen Schlüssel. Nichts hat sich geändert.",
        ),
    },
};
