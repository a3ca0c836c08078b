//! The German texts.

use super::{Words, short};
use crate::words::{Counting, Message};

pub static WORDS: Words = Words {
    title: "API-Schlüssel",
    verify_first: "Mit einem API-Schlüssel kann Ihr eigener Dienst die zweiten Faktoren seiner Nutzer über dieses Portal prüfen. Wir senden Schlüssel per E-Mail. Bestätigen Sie deshalb zuerst Ihre E-Mail-Adresse.",
    address_hint: "An diese Adresse senden wir Ihre Schlüssel. Sie wird mit jedem aktivierten Schlüssel gespeichert.",
    has_account_heading: "Melden Sie sich an, um diese Schlüssel zu verwalten",
    has_account: |address| {
        format!("Für {address} gibt es ein Konto. Melden Sie sich dort an. Danach kommen Sie auf diese Seite zurück.")
    },
    sign_in: "Anmelden",
    another: "Andere Adresse verwenden",
    lede: [
        "Mit einem API-Schlüssel kann Ihr eigener Dienst die zweiten Faktoren seiner Nutzer über dieses Portal prüfen. Diese Schlüssel gehören zu ",
        ".",
    ],
    keys: "Ihre Schlüssel",
    no_keys: "Sie haben keine aktiven Schlüssel.",

    whole: "Ganzen Schlüssel anzeigen",
    whole_and_disable: "Ganzen Schlüssel anzeigen oder sperren",
    key: "API-Schlüssel",
    asked: "angefordert: ",
    activated: "aktiviert: ",
    last_used: "zuletzt verwendet: ",
    disabled_at: "gesperrt: ",
    not_used: "nie verwendet",
    counts: |apps, keys, failures| {
        let failures = match failures {
            0 => "keine Fehlversuche".to_owned(),
            1 => "1 Fehlversuch".to_owned(),
            n => format!("{n} Fehlversuche"),
        };
        format!("Personen mit Authenticator-App: {apps}, mit Sicherheitsschlüssel: {keys}, {failures}")
    },
    waiting: |users| {
        match users {
        1 => "1 Person muss nach 50 oder mehr falschen Codes warten. Der Dienst kann erfahren, wer es ist, und das Warten beenden.".to_owned(),
        n => format!("{n} Personen müssen nach 50 oder mehr falschen Codes warten. Der Dienst kann erfahren, wer sie sind, und das Warten beenden."),
    }
    },
    status_of_refusals: |status| match status {
        401 => "Muss jemand nach falschen Codes warten, bekommen Anfragen den Status 401.".to_owned(),
        status => format!(
            "Muss jemand nach falschen Codes warten, bekommen Anfragen den Status {status}. Manche Dienste verstehen nur 401."
        ),
    },
    use_status: |status| format!("Status {status} verwenden"),
    disable: "Schlüssel sperren",
    disable_label: |key| format!("Schlüssel sperren: {}", short(key)),
    active: "aktiv",
    unsaved: "Secret nicht gespeichert",
    unsaved_text: "Sie haben nicht bestätigt, dass Sie das Secret dieses Schlüssels gespeichert haben, und es wurde noch nicht verwendet. Haben Sie es nicht, erstellen Sie ein neues.",
    new_secret: "Neues Secret erstellen",
    rotating: "wird ersetzt",
    rotated: "ersetzt",
    disabled: "gesperrt",

    ask: "Schlüssel anfordern",
    ask_text: "Wir senden Ihnen einen Schlüssel per E-Mail. Aktivieren Sie ihn innerhalb von 24 Stunden.",
    ask_elsewhere: "Auf dieser Seite können Sie keine Schlüssel anfordern. Wenden Sie sich an den Betreiber dieses Portals. Sie erhalten den Schlüssel per E-Mail.",
    ask_now: "Schlüssel per E-Mail senden",
    activate: "Schlüssel aktivieren",
    activate_text: "Danach sehen Sie das Secret des Schlüssels. Es wird nur einmal angezeigt. Halten Sie sich bereit, es zu speichern.",
    key_from_email: "Schlüssel aus der E-Mail",
    key_hint: "40 Zeichen: Ziffern und die Buchstaben a bis f.",
    activate_now: "Aktivieren und Secret anzeigen",

    by_secret: "Wenn Sie einen Schlüssel und sein Secret haben",
    by_secret_text: "Dafür brauchen Sie keinen Zugriff auf Ihre E-Mails.",
    rotate: "Schlüssel ersetzen",
    disable_by_secret: "Schlüssel sperren",

    secret_title: "API-Secret",
    secret_heading: "Speichern Sie Ihr API-Secret",
    secret_lede: "Ihr Dienst braucht den Schlüssel und das Secret. Speichern Sie das Secret jetzt dort, wo Ihr Dienst seine Passwörter aufbewahrt.",
    secret_warning: Message::fixed(
        "Dieses Secret wird nur einmal angezeigt.",
        "Es verschlüsselt die Daten Ihrer Nutzer. Geht es verloren, kann niemand diese Daten wiederherstellen, auch nicht der Betreiber dieses Portals.",
    ),
    secret: "API-Secret",
    copy_secret: "Secret kopieren",
    copy_key: "Schlüssel kopieren",
    copied: "Kopiert.",
    not_copied: "Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie den Text und kopieren Sie ihn selbst.",
    example: "Schlüssel testen",
    example_text: "Senden Sie Schlüssel und Secret als Header mit jeder Anfrage. In diesem Beispiel steht das Secret in einer Variablen, damit Ihre Shell es nicht aufzeichnet:",
    saved: "Ich habe es gespeichert",
    saved_hint: "Bis Sie das bestätigen oder das Secret verwenden, können Sie ein neues erstellen.",

    disable_title: "API-Schlüssel sperren",
    disable_heading: |key| format!("Schlüssel sperren: {}", short(key)),
    disable_what: "Ihr Dienst kann die zweiten Faktoren seiner Nutzer mit diesem Schlüssel dann nicht mehr prüfen. Sie können das nicht rückgängig machen.",
    disable_instead: [
        "Brauchen Sie ein neues Secret und wollen Ihre Nutzer behalten? Dann ",
        "ersetzen Sie den Schlüssel",
    ],
    disable_now: "Schlüssel endgültig sperren",
    back: "Abbrechen",
    again_heading: "Bestätigen Sie Ihre E-Mail-Adresse noch einmal",
    again_lede: [
        "Sie haben ",
        " vor mehr als 10 Minuten bestätigt. Bevor Sie einen Schlüssel sperren können, müssen Sie das wiederholen.",
    ],
    send: "Code senden",
    by_secret_title: "API-Schlüssel sperren",
    by_secret_heading: "Schlüssel mit seinem Secret sperren",
    by_secret_lede: "Geben Sie den Schlüssel und sein Secret ein. Sie brauchen keinen Zugriff auf Ihre E-Mails.",
    secret_hint: "44 Zeichen, mit dem = am Ende.",

    rotate_title: "API-Schlüssel ersetzen",
    rotate_lede: "Tun Sie das, wenn jemand anderes das Secret kennen könnte oder wenn Sie Secrets regelmäßig wechseln. Ihre Nutzer behalten ihre zweiten Faktoren und bemerken nichts davon.",
    rotate_first: "Aktivieren Sie zuerst einen neuen Schlüssel. Sobald Sie beginnen, muss Ihr Dienst den neuen Schlüssel und das neue Secret verwenden: Die alten funktionieren dann nicht mehr.",
    rotate_old: "Alter Schlüssel",
    rotate_new: "Neuer Schlüssel",
    old_key: "Alter API-Schlüssel",
    old_secret: "Altes API-Secret",
    new_key: "Neuer API-Schlüssel",
    new_secret_field: "Neues API-Secret",
    rotate_now: "Schlüssel ersetzen",
    rotated_title: "API-Schlüssel ersetzt",
    rotated_heading: "Ihr Schlüssel wurde ersetzt",
    rotated_note: Message::fixed(
        "Ab jetzt funktionieren nur noch der neue Schlüssel und das neue Secret.",
        "Der alte Schlüssel bleibt 30 Tage in Ihrer Liste und wird dann gelöscht.",
    ),
    partly_heading: "Einige Personen müssen noch übertragen werden",
    partly_note: Message::fixed(
        "Der neue Schlüssel und das neue Secret funktionieren bereits für alle Ihre Nutzer.",
        "Geben Sie zum Abschluss dieselben Schlüssel und Secrets noch einmal ein.",
    ),
    moved_apps: "Mit Authenticator-App",
    moved_keys: "Mit Sicherheitsschlüssel",
    moved: |done, left| {
        let people = if done == 1 { "1 Person übertragen".to_owned() } else { format!("{done} Personen übertragen") };
        if left == 0 { format!("{people}, keine übrig") } else { format!("{people}, {left} übrig") }
    },
    rotate_again: "Fortfahren",
    to_keys: "Zu Ihren Schlüsseln",

    address_verified: Message::fixed(
        "E-Mail-Adresse bestätigt.",
        "Sie können jetzt einen Schlüssel anfordern oder Ihre Schlüssel verwalten.",
    ),
    key_sent: |address| {
        Message::new(
            "Wir haben Ihnen einen Schlüssel gesendet.",
            format!("Sehen Sie unter {address} nach und geben Sie den Schlüssel innerhalb von 24 Stunden unten ein."),
        )
    },
    secret_saved: Message::fixed(
        "Ihr API-Schlüssel ist bereit.",
        "Ihr Dienst kann ihn zusammen mit dem Secret verwenden.",
    ),
    key_disabled: Message::fixed(
        "Der Schlüssel wurde gesperrt.",
        "Anfragen mit diesem Schlüssel werden jetzt abgelehnt.",
    ),
    confirmed: Message::fixed("Identität bestätigt.", "Sie können den Schlüssel jetzt sperren."),

    sent_too_soon_title: "Wir haben Ihnen gerade erst einen Schlüssel gesendet.",
    sent_too_soon: Counting {
        before: "Sie können in ",
        after: " einen weiteren anfordern.",
        over: "Sie können jetzt einen weiteren anfordern.",
    },
    too_many_refusals_title: "Zu viele Fehlversuche aus Ihrem Netzwerk.",
    too_many_refusals: Counting {
        before: "Versuchen Sie es in ",
        after: " noch einmal.",
        over: "Sie können es jetzt noch einmal versuchen.",
    },
    no_key_typed: Message::fixed("Geben Sie einen Schlüssel ein.", "Kopieren Sie alle 40 Zeichen aus der E-Mail."),
    no_such_key: Message::fixed(
        "Dieser Schlüssel ist für Ihre E-Mail-Adresse nicht gültig.",
        "Vergleichen Sie ihn mit der neuesten E-Mail. Schlüssel verfallen, wenn sie nicht innerhalb von 24 Stunden aktiviert werden. Fordern Sie dann einen neuen an.",
    ),
    already_activated: Message::fixed(
        "Dieser Schlüssel ist bereits aktiv.",
        "Sein Secret kann nicht noch einmal angezeigt werden. Haben Sie es verloren, fordern Sie einen neuen Schlüssel an.",
    ),
    secret_replaced: Message::fixed(
        "Dieses Secret funktioniert nicht.",
        "Ein anderes Secret desselben Schlüssels wurde zuerst gespeichert oder verwendet. Verwenden Sie jenes, oder fordern Sie einen neuen Schlüssel an.",
    ),
    not_issued_here: Message::fixed(
        "Auf dieser Seite können Sie keine Schlüssel anfordern.",
        "Bitten Sie den Betreiber dieses Portals um einen Schlüssel.",
    ),
    owned_by_account: Message::fixed(
        "Für Ihre E-Mail-Adresse gibt es ein Konto.",
        "Melden Sie sich an, um diese Schlüssel zu verwalten.",
    ),
    too_many_keys: Message::fixed(
        "Sie haben die Grenze von 50 Schlüsseln erreicht.",
        "Verwenden Sie für weitere Schlüssel eine andere E-Mail-Adresse.",
    ),
    key_gone: Message::fixed("Diesen Schlüssel gibt es nicht mehr.", "Es wurde nichts geändert."),
    not_verified: Message::fixed(
        "Bestätigen Sie zuerst Ihre E-Mail-Adresse.",
        "Fordern Sie einen Code an und geben Sie ihn ein. Danach können Sie den Schlüssel sperren.",
    ),
    fields_missing: Message::fixed(
        "Füllen Sie alle Felder aus.",
        "Zu Ihrer Sicherheit müssen Sie Secrets jedes Mal neu eingeben.",
    ),
    wrong_pair: Message::fixed(
        "Der Schlüssel oder das Secret ist falsch.",
        "Kopieren Sie beide noch einmal. Der Schlüssel muss aktiv sein und darf nicht gesperrt oder ersetzt sein. Es wurde nichts geändert.",
    ),
    wrong_pairs: Message::fixed(
        "Einer der Schlüssel oder eines der Secrets ist falsch.",
        "Kopieren Sie alle noch einmal. Beide Schlüssel müssen aktiv sein. Es wurde nichts geändert.",
    ),
    rotated_elsewhere: Message::fixed(
        "Dieser Schlüssel kann nicht durch den anderen ersetzt werden.",
        "Entweder sind beide gleich, oder einer von ihnen wird bereits durch einen dritten ersetzt. Es wurde nichts geändert.",
    ),
    rotation_unfinished: Message::fixed(
        "Einer dieser Schlüssel ersetzt gerade noch einen dritten.",
        "Schließen Sie das zuerst ab: Geben Sie den dritten Schlüssel noch einmal als alten ein. Es wurde nichts geändert.",
    ),
};
