//! The German texts.

use super::Words;
use crate::words::Message;

pub static WORDS: Words = Words {
    title: "Konto löschen",
    heading: "Möchten Sie Ihr Konto löschen?",
    lede: "Sie können das nicht rückgängig machen. Auch der Betreiber dieses Portals kann das Konto nicht wiederherstellen.",
    what_goes_title: "Das wird gelöscht",
    what_goes: [
        "Alle Ihre Faktoren und Wiederherstellungscodes.",
        "Alle Ihre Sitzungen, auch diese.",
        "Ihre Aktivitäten und alle anderen Daten, die wir über Sie gespeichert haben.",
        "Ihre E-Mail-Adresse. Bleibt sie reserviert, behalten wir nur einen Hashwert.",
    ],
    export_first: "Zuerst Daten exportieren",
    type_address: |address| format!("Geben Sie zur Bestätigung {address} ein"),
    delete: "Konto löschen",
    back: "Konto behalten",

    missing: Message::fixed(
        "Die E-Mail-Adresse fehlt.",
        "Geben Sie die E-Mail-Adresse dieses Kontos ein, um das Löschen zu bestätigen.",
    ),
    other_address: Message::fixed(
        "Das ist nicht die E-Mail-Adresse dieses Kontos.",
        "Geben Sie die Adresse genau so ein, wie sie über dem Feld steht.",
    ),
};
