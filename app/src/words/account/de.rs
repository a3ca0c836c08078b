//! The German texts.

use super::Words;
use crate::words::{Message, span};

pub static WORDS: Words = Words {
    title: "Konto",
    heading: "Ihr Konto",
    contents: "Auf dieser Seite",

    address: "E-Mail-Adresse",
    level: "Diese Sitzung",
    level_meaning: |level| match level {
        0 | 1 => "So kann sich jeder anmelden, der Ihre E-Mails lesen kann.",
        2 => "Der Zugriff auf Ihr Postfach allein genügt nicht, um sich so anzumelden.",
        _ => "Ihr Schlüssel funktioniert nur auf dieser Website und schützt so vor Phishing.",
    },
    created: "Konto angelegt",

    factors: "Faktoren",
    factors_text: "Zum Anmelden brauchen Sie einen E-Mail-Code und einen dieser Faktoren.",
    no_factors: "Sie haben noch keinen zweiten Faktor. Jeder, der Ihre E-Mails lesen kann, kann sich anmelden.",
    add: "Weiteren Faktor hinzufügen",
    add_first: "Faktor hinzufügen",
    added: "hinzugefügt am ",
    used: "zuletzt verwendet: ",
    not_used: "noch nicht verwendet",
    change: "Umbenennen oder entfernen",
    new_name: "Neuer Name",
    save_name: "Namen speichern",
    save_name_of: |name| format!("Namen speichern: {name}"),
    remove: "Faktor entfernen",
    remove_of: |name| format!("Faktor entfernen: {name}"),

    codes: "Wiederherstellungscodes",
    codes_text: "Haben Sie Ihre anderen Faktoren verloren, melden Sie sich mit einem Wiederherstellungscode an. Jeder Code funktioniert einmal.",
    no_codes: "Sie haben keine Wiederherstellungscodes.",
    codes_later: "Sie erhalten sie, wenn Sie einen zweiten Faktor hinzufügen.",
    get_codes: "Wiederherstellungscodes abrufen",
    renew: "Neue Codes abrufen",
    renew_text: "Sie erhalten 10 neue Codes. Ihre alten Codes gelten, bis Sie bestätigen, dass Sie die neuen gespeichert haben.",
    renew_now: "10 neue Codes anzeigen",
    codes_made: "Erstellt am ",
    codes_left: |left, of| match left {
        0 => "Sie haben keine Codes mehr.".to_owned(),
        _ => format!("Noch {left} von {of} Codes übrig."),
    },
    few_codes: "Rufen Sie neue Codes ab, bevor Sie keine mehr haben.",

    sessions: "Sitzungen",
    sessions_text: "Hier sind Sie angemeldet. Eine Sitzung endet nach einer Stunde ohne Nutzung, spätestens nach 12 Stunden.",
    this_session: "diese Sitzung",
    begun: "begonnen: ",
    seen: "zuletzt aktiv: ",
    end: "Sitzung beenden",
    end_of: |browser, network| format!("Sitzung beenden: {browser}, {network}"),
    end_others: "Alle anderen Sitzungen beenden",
    from: |network| format!("von {network}"),

    trusted: "Vertraute Browser",
    trusted_text: "Hier genügt zum Anmelden ein Code per E-Mail. Das endet, wenn Sie Ihre Faktoren oder Ihre Adresse ändern.",
    trusted_until: "vertraut bis ",
    distrust: "Vertrauen beenden",
    distrust_of: |browser| format!("Vertrauen beenden: {browser}"),
    distrust_all: "Allen das Vertrauen entziehen",

    activity: "Aktivitäten",
    activity_text: "Die neuesten zuerst. Waren Sie etwas nicht selbst, beenden Sie Ihre anderen Sitzungen und prüfen Sie Ihre Faktoren.",
    older: |n| format!("{n} weitere"),

    data: "Ihre Daten",
    data_text: "Laden Sie alle Daten, die wir über Sie gespeichert haben, als JSON-Datei herunter. Geheimnisse sind nicht enthalten.",
    export: "Daten exportieren",
    change_address: "E-Mail-Adresse ändern",
    delete: "Konto löschen",

    offer_factor: Message::fixed(
        "Zweiten Faktor hinzufügen",
        "Jeder, der Ihre E-Mails lesen kann, kann sich in Ihrem Konto anmelden. Ein zweiter Faktor verhindert das. Die Einrichtung dauert etwa zwei Minuten.",
    ),
    offer_codes: Message::fixed(
        "Wiederherstellungscodes abrufen",
        "Verlieren Sie Ihren zweiten Faktor, können Sie sich ohne Wiederherstellungscode nicht mehr anmelden.",
    ),

    required_heading: "Fügen Sie einen zweiten Faktor hinzu",
    required_lede: "Dieses Portal verlangt einen zweiten Faktor. Wählen Sie einen aus; weitere können Sie später hinzufügen.",

    fixed_name: Message::fixed(
        "Dieser Faktor kann nicht umbenannt werden.",
        "Ein E-Mail-Faktor heißt wie seine Adresse. Ändern Sie stattdessen die E-Mail-Adresse Ihres Kontos.",
    ),
    second_factor_needed: Message::fixed(
        "Dafür brauchen Sie einen zweiten Faktor.",
        "Fügen Sie Ihrem Konto zuerst einen Faktor hinzu und versuchen Sie es dann noch einmal.",
    ),
    factor_gone: Message::fixed(
        "Diesen Faktor gibt es nicht mehr.",
        "Er wurde entfernt, oder seine Einrichtung ist abgelaufen. Prüfen Sie die Faktoren in Ihrem Konto.",
    ),
    codes_not_replaced: Message::fixed(
        "Ihre neuen Wiederherstellungscodes wurden nicht aktiviert.",
        "Sie haben seitdem neuere abgerufen, oder es ist mehr als eine Stunde vergangen. Ihre bisherigen Codes gelten weiterhin.",
    ),
    already_signed_in: Message::fixed(
        "Sie sind schon bei diesem Konto angemeldet.",
        "Melden Sie sich zuerst ab, um eine andere E-Mail-Adresse zu verwenden.",
    ),
    recovery_used: |left| {
        let next = match left {
            0 => "Das war Ihr letzter Code. Rufen Sie jetzt neue ab.".to_owned(),
            1 => "Sie haben noch 1 Code. Streichen Sie den verwendeten durch.".to_owned(),
            n => format!("Sie haben noch {n} Codes. Streichen Sie den verwendeten durch."),
        };
        Message::new("Sie haben sich mit einem Wiederherstellungscode angemeldet.", next)
    },
    too_many_renewals: |wait_secs| {
        Message::new(
            "Sie haben zu oft neue Wiederherstellungscodes abgerufen.",
            format!("Ihre jetzigen Codes gelten weiterhin. Versuchen Sie es in {} noch einmal.", span::long(wait_secs)),
        )
    },

    account_created: Message::fixed(
        "Ihr Konto wurde angelegt.",
        "Melden Sie sich ab jetzt mit dieser E-Mail-Adresse an.",
    ),
    renamed: Message::fixed("Der neue Name wurde gespeichert.", "Sie sehen ihn hier und beim Anmelden."),
    codes_renewed: Message::fixed(
        "Ihre neuen Wiederherstellungscodes sind aktiv.",
        "Ihre alten Codes gelten nicht mehr. Sie können sie wegwerfen.",
    ),
    session_ended: Message::fixed("Die Sitzung wurde beendet.", "Wer jenen Browser benutzt, muss sich neu anmelden."),
    trust_ended: Message::fixed(
        "Vertrauen beendet.",
        "Die nächste Anmeldung dort braucht wieder Ihren zweiten Faktor.",
    ),
    others_ended: Message::fixed("Alle anderen Sitzungen wurden beendet.", "Sie sind nur noch hier angemeldet."),
    factor_added: |name| {
        Message::new(
            format!("{name} wurde hinzugefügt."),
            "Bei der nächsten Anmeldung fragen wir danach. Sie erhalten dazu auch eine E-Mail.",
        )
    },
    factor_removed: |name| {
        Message::new(
            format!("{name} wurde entfernt."),
            "Sie können sich damit nicht mehr anmelden. Andere Sitzungen, die damit geöffnet wurden, sind beendet.",
        )
    },
    address_changed: |address| {
        Message::new(
            format!("Ihre E-Mail-Adresse ist jetzt {address}."),
            "Melden Sie sich ab jetzt damit an. Die alte Adresse gilt nicht mehr.",
        )
    },
};
