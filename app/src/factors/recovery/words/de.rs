//! The German texts.

use super::Words;
use crate::words::Message;
use crate::words::labels::FactorLabel;

pub static WORDS: Words = Words {
    label: FactorLabel {
        name: "Wiederherstellungscode",
        technical: "Codes",
        promise: "Zehn Codes zum Anmelden, falls Sie Ihre anderen Faktoren verloren haben.",
        takes: "einer der Codes, die Sie gespeichert haben",
        set_up: "",
        go_on: "",
        after_removal: "",
    },
    code_hint: "Fünf Gruppen mit je vier Zeichen, zum Beispiel k7qm-x3fp-9t2w-hc4v-b8nd. Jeder Code funktioniert einmal, und Sie erhalten eine E-Mail, wenn einer verwendet wird.",

    title: "Wiederherstellungscodes",
    heading: "Speichern Sie Ihre Codes",
    lede: "Wir zeigen diese Codes nur einmal. Bewahren Sie sie auf Papier oder in einem Passwortmanager auf, nicht auf dem Telefon mit Ihrem zweiten Faktor.",
    lede_after_setup: |factor| {
        format!(
            "{factor} wurde hinzugefügt. Verlieren Sie diesen Faktor, brauchen Sie einen dieser Codes, um sich anzumelden. Wir zeigen sie nur einmal. Speichern Sie sie jetzt."
        )
    },
    old_ones_work: "Ihre alten Codes gelten noch. Die neuen ersetzen sie, wenn Sie „Ich habe sie gespeichert“ wählen.",
    list: "Codes",
    copy: "Codes kopieren",
    copied: "Kopiert.",
    not_copied: "Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie die Codes und kopieren Sie sie selbst.",
    download: "Herunterladen",
    file: "wiederherstellungscodes.txt",
    print: "Drucken",
    saved: "Ich habe sie gespeichert",

    sheet_title: |portal| format!("Wiederherstellungscodes für {portal}"),
    of_account: |address| format!("Konto: {address}"),
    purpose: "Geben Sie nach dem E-Mail-Code einen dieser Codes ein, wenn Sie Ihre anderen Faktoren nicht verwenden können. Jeder Code funktioniert einmal. Neue Codes ersetzen diese.",

    missing: Message::fixed(
        "Der Wiederherstellungscode fehlt.",
        "Geben Sie einen der Codes ein, die Sie gespeichert haben.",
    ),
    malformed: Message::fixed(
        "Das ist kein Wiederherstellungscode.",
        "Ein Wiederherstellungscode hat 20 Buchstaben und Ziffern in fünf Gruppen mit je vier Zeichen.",
    ),
    wrong: Message::fixed(
        "Dieser Wiederherstellungscode ist nicht richtig.",
        "Prüfen Sie jedes Zeichen. Haben Sie neuere Codes, gelten nur diese.",
    ),
    used: Message::fixed(
        "Dieser Wiederherstellungscode wurde schon verwendet.",
        "Jeder Code funktioniert einmal. Streichen Sie ihn durch und verwenden Sie den nächsten.",
    ),
};
