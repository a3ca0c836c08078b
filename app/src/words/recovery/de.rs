//! The German texts.

use super::Words;
use crate::words::Message;

pub static WORDS: Words = Words {
    review_title: "Ausgesetzte Faktoren prüfen",
    review_text: "Diese Faktoren wurden durch die Meldung „Das war ich nicht“ ausgesetzt. Niemand kann sie verwenden. Behalten Sie einen Faktor nur, wenn Sie ihn selbst hinzugefügt haben.",
    keep: "Behalten",
    approve: "Freigeben",
    fingerprint: "Fingerabdruck:",
    used_here: "Sie haben diesen Schlüssel in dieser Sitzung verwendet.",
    needs_approval: "Dieser Schlüssel erreicht Stufe 2, bis er freigegeben ist. Für Stufe 3 geben Sie ihn mit einem freigegebenen Schlüssel frei oder nennen dem Betreiber dieses Portals seinen Fingerabdruck. Geben Sie nur Schlüssel frei, die Sie selbst verwendet haben.",
    use_approved_key: "Verwenden Sie einen freigegebenen Sicherheitsschlüssel. Ein Schlüssel, der auf die Freigabe wartet, genügt nicht.",
    approved: Message::fixed("Der Schlüssel wurde freigegeben.", "Bei der nächsten Verwendung erreicht er Stufe 3."),
    approved_key_needed: Message::fixed(
        "Dafür brauchen Sie einen freigegebenen Sicherheitsschlüssel.",
        "Fügen Sie einen Schlüssel hinzu, falls Sie keinen haben. Nennen Sie dann dem Betreiber dieses Portals den Fingerabdruck von Ihrer Kontoseite, damit er ihn freigibt.",
    ),
    last_approved_key: Message::fixed(
        "Das ist Ihr letzter freigegebener Sicherheitsschlüssel.",
        "Ohne ihn kann jeder, der Ihre Codes abfängt, einen eigenen Schlüssel hinzufügen und Stufe 3 erreichen.",
    ),
    last_usable_factor: Message::fixed(
        "Ohne diesen Faktor könnten Sie sich nicht mehr anmelden.",
        "Fügen Sie zuerst einen anderen zweiten Faktor hinzu.",
    ),
    suspended: Message::fixed(
        "Dieser Faktor ist ausgesetzt.",
        "Behalten oder entfernen Sie ihn zuerst auf Ihrer Kontoseite. Verwenden Sie zum Anmelden einen E-Mail-Code und einen älteren Faktor.",
    ),
    address_reserved: Message::fixed(
        "Diese E-Mail-Adresse ist reserviert.",
        "Sie gehörte zu einem Konto mit zweitem Faktor. Bitten Sie den Betreiber dieses Portals, sie freizugeben, oder verwenden Sie eine andere Adresse.",
    ),
    address_not_reserved: Message::fixed(
        "Das ist keine reservierte frühere Adresse Ihres Kontos.",
        "Prüfen Sie die Adresse und versuchen Sie es erneut.",
    ),
    address_released: Message::fixed(
        "Die Adresse wurde freigegeben.",
        "Sie kann jetzt für ein neues Konto verwendet werden.",
    ),
    release_former: "Frühere E-Mail-Adresse freigeben",
    former_address: "Frühere E-Mail-Adresse",
    release: "Adresse freigeben",
    release_own: "Neues Konto mit dieser Adresse erlauben",
    release_text: "Die Adressen eines Kontos mit zweitem Faktor bleiben reserviert. Geben Sie eine frei, kann jeder, der ihr Postfach lesen kann, damit ein Konto anlegen.",
    restore_title: "E-Mail-Adresse wiederherstellen",
    restore: "Adresse wiederherstellen",
    restore_text: "Ihr Konto verwendet die Adresse, an die dieser Link ging, nicht mehr. Das Wiederherstellen beendet alle Sitzungen und setzt Faktoren aus, die seit der Änderung hinzugefügt wurden.",
    restore_needs_factor: "Sie brauchen dafür einen zweiten Faktor, den Sie vor der Änderung hatten.",
    restore_needs_operator: "Ihr Konto verwendet die Adresse, an die dieser Link ging, nicht mehr, und kein Faktor von vor der Änderung kann sie wiederherstellen. Bitten Sie den Betreiber dieses Portals, sie zurückzusetzen.",
    address_restored: Message::fixed(
        "Ihre E-Mail-Adresse wurde wiederhergestellt.",
        "Melden Sie sich an und fügen Sie einen zweiten Faktor hinzu.",
    ),
    link_needed: "Sie brauchen einen Link zur Wiederherstellung",
    ask_for_link: |support| {
        let who = support.unwrap_or("den Betreiber dieses Portals");
        format!(
            "Ihr Konto hat keinen nutzbaren zweiten Faktor, und ein E-Mail-Code allein genügt nicht zum Anmelden. Wenden Sie sich an {who} und bitten Sie um einen Link zur Wiederherstellung."
        )
    },
    title: "Konto wiederherstellen",
    lede: |address| format!("Wir senden einen Code an {address}. Danach können Sie neue Faktoren hinzufügen."),
    consequences: [
        "Halten Sie Ihren Sicherheitsschlüssel oder Ihre Authenticator-App bereit. Sie haben 10 Minuten Zeit.",
        "Alle anderen Sitzungen enden. App-Passwörter und ausgesetzte Faktoren werden entfernt.",
        "Dieser Link funktioniert einmal.",
    ],
    link_invalid: "Er wurde verwendet, ersetzt oder ist abgelaufen. Bitten Sie den Betreiber dieses Portals um einen neuen.",
    enrol_lede: "Fügen Sie innerhalb von 10 Minuten einen zweiten Faktor hinzu, um Ihr Konto wiederherzustellen.",
};
