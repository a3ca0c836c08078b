//! The German texts.

use super::{Event, Words};

pub static WORDS: Words = Words {
    enrolled: Event {
        title: "Ihrem Konto wurde ein Faktor hinzugefügt",
        text: |name| format!("Sie können „{name}“ ab jetzt beim Anmelden verwenden."),
    },
    renamed: Event {
        title: "Ein Faktor Ihres Kontos wurde umbenannt",
        text: |name| format!("Er heißt jetzt „{name}“."),
    },
    removed: Event {
        title: "Ein Faktor wurde aus Ihrem Konto entfernt",
        text: |name| {
            format!(
                "„{name}“ kann nicht mehr zum Anmelden verwendet werden. Sitzungen in anderen Browsern, die damit begonnen wurden, sind beendet."
            )
        },
    },
    cloned: Event {
        title: "Ein Sicherheitsschlüssel Ihres Kontos wurde möglicherweise kopiert",
        text: |name| {
            format!(
                "Wir haben „{name}“ abgelehnt, weil der Signaturzähler nicht gestiegen ist. Das kann vorkommen, wenn es eine Kopie des Schlüssels gibt. Können Sie es sich nicht erklären, entfernen Sie den Schlüssel aus Ihrem Konto."
            )
        },
    },
    became_synced: Event {
        title: "Ein Sicherheitsschlüssel Ihres Kontos kann jetzt synchronisiert werden",
        text: |name| {
            format!(
                "Der Schlüssel „{name}“ war an ein Gerät gebunden. Ihr Passwortmanager kann ihn jetzt auf Ihre anderen Geräte übertragen."
            )
        },
    },
    account_made: Event {
        title: "Ihr Konto wurde angelegt",
        text: |_| {
            "Sie melden sich mit dieser E-Mail-Adresse an. Fügen Sie einen zweiten Faktor hinzu, damit der Zugriff auf Ihre E-Mails allein nicht zum Anmelden genügt.".to_owned()
        },
    },
    signed_in: Event {
        title: "Jemand hat sich in einem neuen Browser angemeldet",
        text: |_| "Dieser Browser wurde bisher nicht mit Ihrem Konto verwendet.".to_owned(),
    },
    codes_renewed: Event {
        title: "Sie haben neue Wiederherstellungscodes",
        text: |_| "Ältere Codes funktionieren nicht mehr.".to_owned(),
    },
    recovery_used: Event {
        title: "Ein Wiederherstellungscode wurde verwendet",
        text: |left| match left {
            "0" => "Es war der letzte. Erstellen Sie auf Ihrer Kontoseite neue Codes.".to_owned(),
            "1" => "Sie haben noch 1 Code. Erstellen Sie auf Ihrer Kontoseite neue Codes.".to_owned(),
            left => format!("Sie haben noch {left} Codes."),
        },
    },
    address_changed: Event {
        title: "Die E-Mail-Adresse Ihres Kontos wurde geändert",
        text: |address| format!("Die neue Adresse ist {address}. Alle anderen Sitzungen sind beendet."),
    },
    address_replaced: Event {
        title: "Die E-Mail-Adresse Ihres Kontos wurde geändert",
        text: |address| {
            format!(
                "Die neue Adresse ist {address}. Mit der Adresse, an die diese E-Mail geht, können Sie sich nicht mehr anmelden."
            )
        },
    },
    address_restored: Event {
        title: "Die Änderung der E-Mail-Adresse Ihres Kontos wurde rückgängig gemacht",
        text: |address| {
            format!(
                "Die Adresse ist wieder {address}, denn jemand hat den Link „Das war ich nicht“ in einer E-Mail an diese Adresse verwendet. Mit der Adresse, an die diese E-Mail geht, können Sie sich nicht mehr anmelden, und alle Sitzungen sind beendet."
            )
        },
    },
    wrong_answers: Event {
        title: "Fünf fehlgeschlagene Versuche, sich bei Ihrem Konto anzumelden",
        text: |name| {
            format!(
                "Jemand hat einen richtigen Code aus Ihren E-Mails eingegeben und danach fünfmal in Folge eine falsche Antwort für „{name}“. Waren Sie das nicht, kann jemand anderes Ihre E-Mails lesen: Ändern Sie das Passwort Ihres Postfachs."
            )
        },
    },
    factor_locked: Event {
        title: "Ein zweiter Faktor Ihres Kontos ist gesperrt",
        text: |name| {
            format!(
                "Für „{name}“ gab es zu viele falsche Antworten in Folge, jeweils nach einem richtigen Code aus Ihren E-Mails. Um ihn zu entsperren, melden Sie sich mit einem anderen Faktor oder einem Wiederherstellungscode an. Waren Sie das nicht, kann jemand anderes Ihre E-Mails lesen: Ändern Sie das Passwort Ihres Postfachs."
            )
        },
    },
    sessions_ended: Event {
        title: "Sitzungen Ihres Kontos wurden beendet",
        text: |_| "In den betroffenen Browsern ist eine neue Anmeldung nötig.".to_owned(),
    },
    exported: Event {
        title: "Die Daten Ihres Kontos wurden exportiert",
        text: |_| "Die Datei enthält die Namen Ihrer Faktoren und Ihre Aktivität, aber keine Geheimnisse.".to_owned(),
    },
    deleted: Event {
        title: "Ihr Konto wurde gelöscht", text: |_| "Auch alle seine Daten wurden gelöscht.".to_owned()
    },
    disowned: Event {
        title: "Alle wurden von Ihrem Konto abgemeldet",
        text: |done| format!("Jemand hat den Link „Das war ich nicht“ in einer unserer E-Mails verwendet. {done}"),
    },
    key_approved: Event {
        title: "Ein Sicherheitsschlüssel Ihres Kontos wurde freigegeben",
        text: |name| format!("„{name}“ erreicht jetzt Stufe 3."),
    },
    recovery_link_issued: Event {
        title: "Ein Betreiber hat einen Link zur Wiederherstellung erstellt",
        text: |_| {
            "Sie erhalten ihn vom Betreiber. Wir senden ihn nie per E-Mail. Er funktioniert einmal, 24 Stunden lang."
                .to_owned()
        },
    },
    recovery_link_redeemed: Event {
        title: "Jemand hat einen Link zur Wiederherstellung verwendet",
        text: |_| {
            "Alle anderen Sitzungen sind beendet. App-Passwörter und ausgesetzte Faktoren wurden entfernt.".to_owned()
        },
    },
    address_released: Event {
        title: "Eine frühere E-Mail-Adresse Ihres Kontos wurde freigegeben",
        text: |name| format!("{name} kann jetzt für ein neues Konto verwendet werden."),
    },
    reset: Event {
        title: "Ein Betreiber hat die zweiten Faktoren Ihres Kontos entfernt",
        text: |_| {
            "Alle Sitzungen sind beendet. Hatten Sie einen zweiten Faktor, bitten Sie den Betreiber um einen Link zur Wiederherstellung. Öffnen Sie ihn, geben Sie den Code aus unserer E-Mail ein und fügen Sie einen neuen Faktor hinzu.".to_owned()
        },
    },
    unblocked: Event {
        title: "Ein Betreiber hat Ihr Konto entsperrt",
        text: |_| "Frühere Fehlversuche zählen nicht mehr.".to_owned(),
    },
    app_password_created: Event {
        title: "Für Ihr Konto wurde ein App-Passwort erstellt",
        text: |name| format!("Programme können mit „{name}“ jetzt Anwendungen in Ihrem Namen öffnen."),
    },
    app_password_removed: Event {
        title: "Ein App-Passwort Ihres Kontos wurde entfernt",
        text: |name| format!("Programme, die „{name}“ verwenden, brauchen ein neues."),
    },
    used: Event { title: "Ihr Konto wurde verwendet", text: |_| String::new() },

    digest: Event {
        title: "Weitere Änderungen an Ihrem Konto",
        text: |_| "Seit unseren letzten E-Mails zu Ihrem Konto ist außerdem Folgendes geschehen:".to_owned(),
    },
    occurrences: |title, count| format!("{title}: {count}-mal"),

    when: "Wann",
    period: |since, until| format!("{since} bis {until}"),
    from: "Von",
    operator: "einem Betreiber des Portals",
    browser: |name| name.replacen(" on ", " unter ", 1),
    and_others: |networks| format!("{networks} und weiteren"),

    was_it_you: "Waren Sie das, müssen Sie nichts tun. Wenn nicht, schützen Sie Ihr Konto:",
    not_me: "Das war ich nicht",
    sign_in: "Anmelden",
    not_me_effect: |days| {
        format!(
            "Die Schaltfläche auf der nächsten Seite beendet alle Sitzungen und setzt Faktoren und Wiederherstellungscodes aus, die mit dieser Änderung oder später hinzugefügt wurden. Der Link funktioniert einmal, {days} Tage lang."
        )
    },
    can_restore: "Dort können Sie auch diese E-Mail-Adresse wiederherstellen.",
    contact_support: |support| {
        let who = support.unwrap_or("den Betreiber dieses Portals");
        format!("Haben Sie das nicht erwartet oder brauchen Sie Hilfe, wenden Sie sich an {who}.")
    },
};
