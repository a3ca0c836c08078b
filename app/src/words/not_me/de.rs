//! The German texts.

use super::{DeadLink, Words};

pub static WORDS: Words = Words {
    a_factor: "Zweiter Faktor",

    title: "Waren Sie das?",
    heading: "Waren Sie das?",
    lede: "Das ist in Ihrem Konto geschehen. Waren Sie es selbst, schließen Sie diese Seite; es ändert sich nichts.",
    what: "Was",
    at: "Wann",
    from: "Von",

    consequence: "Waren Sie es nicht, verwenden Sie diese Schaltfläche. Sie funktioniert einmal:",
    removes_app_passwords: "Alle App-Passwörter werden entfernt. Programme, die sie verwenden, brauchen neue.",
    not_me: "Das war ich nicht",

    done_heading: "Alle wurden abgemeldet",
    done_lede: "Sie erhalten dazu auch eine E-Mail.",
    done_title: "Das haben wir getan",
    sessions_ended: |sessions| match sessions {
        0 => "Niemand war angemeldet. Alle begonnenen Anmeldungen wurden beendet.".to_owned(),
        1 => "Eine Sitzung und alle begonnenen Anmeldungen wurden beendet.".to_owned(),
        sessions => format!("{sessions} Sitzungen und alle begonnenen Anmeldungen wurden beendet."),
    },
    app_passwords_removed: |passwords| match passwords {
        1 => "Ihr App-Passwort wurde entfernt.".to_owned(),
        passwords => format!("Ihre {passwords} App-Passwörter wurden entfernt."),
    },

    next_title: "Das sollten Sie jetzt tun",
    secure_mailbox: "Sichern Sie zuerst Ihr Postfach und ändern Sie sein Passwort. Wer es lesen kann, kann Ihre Codes verwenden.",
    ask_support: |support| {
        let who = support.unwrap_or("den Betreiber dieses Portals");
        format!(
            "Wird bei der Anmeldung ein zweiter Faktor verlangt, der nicht Ihnen gehört, oder können Sie sich etwas nicht erklären, wenden Sie sich an {who}."
        )
    },
    sign_in: "Anmelden",

    used: DeadLink {
        heading: "Dieser Link wurde schon verwendet",
        reason: "„Das war ich nicht“ wurde für dieses Konto verwendet, nachdem wir diese E-Mail gesendet haben. Jeder Link funktioniert einmal.",
        next: "Waren Sie etwas anderes nicht, verwenden Sie den Link in der neuesten E-Mail dazu, oder melden Sie sich an und beenden Sie Ihre anderen Sitzungen.",
    },
    expired: DeadLink {
        heading: "Dieser Link funktioniert nicht mehr",
        reason: "Er ist abgelaufen oder unvollständig.",
        next: "Waren Sie etwas nicht, verwenden Sie den Link in der neuesten E-Mail dazu, oder melden Sie sich an und beenden Sie Ihre anderen Sitzungen.",
    },
    ends_sessions: "Alle Sitzungen und begonnenen Anmeldungen enden, auch in diesem Browser. Keinem Browser wird mehr vertraut.",
    will_suspend: |name| format!("„{name}“ wird ausgesetzt, bis Sie es prüfen."),
    will_need_recovery: "Sie haben danach keinen nutzbaren zweiten Faktor. Zum Anmelden brauchen Sie einen Link zur Wiederherstellung vom Betreiber dieses Portals.",
    factor_suspended: |name| format!("„{name}“ wurde ausgesetzt."),
    check_account: "Melden Sie sich an und prüfen Sie Ihre Faktoren und die letzten Aktivitäten.",
};
