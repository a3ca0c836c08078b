//! The German texts.

use super::Words;
use crate::words::{Counting, Message};

pub static WORDS: Words = Words {
    title: "Demo-Authenticator",
    lede: "Er ersetzt die Authenticator-App auf Ihrem Telefon, aber nur in dieser Sitzung.",
    waiting: "Auf der Seite der Authenticator-App steht ein QR-Code.",
    scan: "Code der Authenticator-App scannen",
    waiting_hotp: "Auf der Seite des Zähler-Tokens steht ein QR-Code.",
    scan_hotp: "Code des Zähler-Tokens scannen",
    waiting_both: "Auf den Seiten der Authenticator-App und des Zähler-Tokens steht je ein QR-Code.",
    scan_both: "Beide Codes scannen",
    empty_heading: "Noch keine Einträge",
    empty: "Lassen Sie sich auf der Seite der Authenticator-App oder des Zähler-Tokens einen QR-Code anzeigen. Scannen Sie ihn dann hier.",
    to_totp: "Zur Authenticator-App",
    to_hotp: "Zum Zähler-Token",
    back_totp: "Zurück zur Authenticator-App",
    back_hotp: "Zurück zum Zähler-Token",

    entries: "Einträge",
    refresh: "Nächste Codes anzeigen",
    changes: Counting { before: "Neuer Code in ", after: ".", over: "Der Code hat gewechselt." },
    press: "Nächsten Code erzeugen",
    press_label: |issuer, account| format!("Nächsten Code erzeugen: {issuer}, {account}"),
    made_from: |counter| format!("Erzeugt mit Zählerstand {counter}. Er bleibt, bis Sie den nächsten erzeugen."),
    remove: "Entfernen",
    remove_label: |issuer, account| format!("{issuer}, {account} entfernen"),

    scanned: Message::fixed("Gescannt.", "Geben Sie den Code unten auf der Seite ein, die den QR-Code zeigt."),
    nothing_to_scan: Message::fixed(
        "Es gibt keinen QR-Code zu scannen.",
        "Lassen Sie sich zuerst auf der Seite der Authenticator-App oder des Zähler-Tokens einen anzeigen.",
    ),
};
