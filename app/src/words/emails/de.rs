//! The German texts.

use super::{CodeText, EmailText, Words};

pub static WORDS: Words = Words {
    sender: |portal, origin| format!("Diese E-Mail wurde automatisch gesendet von {portal} ({origin})."),

    confirm_address: CodeText {
        heading: "E-Mail-Adresse bestätigen",
        text: "Geben Sie diesen Code ein, um Ihre E-Mail-Adresse zu bestätigen.",
    },
    sign_in: CodeText { heading: "Anmelden", text: "Geben Sie diesen Code ein, um sich anzumelden." },
    step_up: CodeText {
        heading: "Änderung an Ihrem Konto bestätigen",
        text: "Geben Sie diesen Code ein, um zu bestätigen, dass Sie selbst Ihr Konto ändern.",
    },
    change_address: CodeText {
        heading: "E-Mail-Adresse ändern",
        text: "Geben Sie diesen Code ein, um diese E-Mail-Adresse für Ihr Konto zu verwenden.",
    },
    api_keys: CodeText {
        heading: "API-Schlüssel verwalten",
        text: "Geben Sie diesen Code auf der Seite für API-Schlüssel ein, um Schlüssel für diese E-Mail-Adresse anzufordern und zu verwalten.",
    },
    disable_api_key: CodeText {
        heading: "API-Schlüssel deaktivieren",
        text: "Geben Sie diesen Code ein, um zu bestätigen, dass Sie einen API-Schlüssel deaktivieren möchten.",
    },
    email_code: |what_for, code, minutes| {
        let time = if minutes == 1 { "1 Minute".to_owned() } else { format!("{minutes} Minuten") };
        EmailText {
            subject: format!("{code} ist Ihr Code"),
            heading: what_for.heading.to_owned(),
            text: what_for.text.to_owned(),
            question: None,
            button: "Code eingeben",
            notes: vec![
                format!(
                    "Der Code gilt {time} lang, für eine einzige Eingabe und nur in dem Browser, in dem Sie ihn angefordert haben."
                ),
                "Haben Sie ihn nicht angefordert, hat vielleicht jemand versehentlich Ihre E-Mail-Adresse eingegeben. Ohne diesen Code erhält niemand Zugriff. Geben Sie ihn nicht weiter.".to_owned(),
            ],
        }
    },

    api_key: |hours| {
        EmailText {
        subject: "Ihr API-Schlüssel".to_owned(),
        heading: "Ihr API-Schlüssel".to_owned(),
        text: "Dieser API-Schlüssel wurde für Ihre E-Mail-Adresse angefordert. Er ist wirkungslos, bis Sie ihn aktivieren.".to_owned(),
        question: None,
        button: "Schlüssel aktivieren",
        notes: vec![
            format!("Sie haben {hours} Stunden Zeit, ihn zu aktivieren. Danach zeigen wir Ihnen einmalig das zugehörige API-Secret."),
            "Hat Ihr Team ihn nicht angefordert, ignorieren Sie diese E-Mail. Der Schlüssel wird dann gelöscht.".to_owned(),
        ],
    }
    },

    invitation: |portal, days| EmailText {
        subject: "Sie sind eingeladen, ein Konto anzulegen".to_owned(),
        heading: format!("Einladung zu {portal}"),
        text: format!("Sie haben {days} Tage Zeit, mit dieser E-Mail-Adresse ein Konto anzulegen."),
        question: None,
        button: "Konto anlegen",
        notes: vec![
            "Geben Sie auf der Seite diese E-Mail-Adresse ein. Wir senden Ihnen dann einen Code.".to_owned(),
            "Haben Sie keine Einladung erwartet, ignorieren Sie diese E-Mail. Ohne Sie wird kein Konto angelegt."
                .to_owned(),
        ],
    },

    restored: |as_of| EmailText {
        subject: "Prüfen Sie Ihr Konto nach einer Wiederherstellung".to_owned(),
        heading: "Prüfen Sie Ihr Konto".to_owned(),
        text: format!(
            "Dieses Portal wurde aus einer Sicherung wiederhergestellt (Stand: {as_of}). Spätere Änderungen können verloren gegangen sein."
        ),
        question: Some(
            "Melden Sie sich an und prüfen Sie Ihre Faktoren. Entfernen Sie nicht mehr verwendete und fügen Sie fehlende hinzu.",
        ),
        button: "Anmelden",
        notes: vec![
            "Fehlen auf Ihrer Kontoseite Wiederherstellungscodes oder App-Passwörter, erstellen Sie neue.".to_owned(),
        ],
    },

    test: || EmailText {
        subject: "Test-E-Mail".to_owned(),
        heading: "Test-E-Mail".to_owned(),
        text: "E-Mails dieses Portals werden zugestellt. Sie müssen nichts tun.".to_owned(),
        question: None,
        button: "Zum Portal",
        notes: Vec::new(),
    },
};
