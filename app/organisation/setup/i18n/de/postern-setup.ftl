## Page layout

layout-sign-in = Anmelden

## Email code

email-code-no-address = Geben Sie Ihre E-Mail-Adresse ein.
    .text = Zum Beispiel: ada@example.org.

## Security keys and passkeys

passkey-create = Passkey hinzufügen
webauthn-already-registered = Dieser Passkey ist schon registriert.
    .text = Für einen weiteren brauchen Sie ein anderes Gerät oder einen anderen Sicherheitsschlüssel.

## Recovery codes

recovery-codes-title = Wiederherstellungscodes
recovery-codes-heading = Speichern Sie Ihre Codes

## Set-up: the first administrator

setup-title = Ersten Administrator anlegen
setup-intro = Mit diesem Konto fügen Sie Anwendungen hinzu und laden Personen zu { $portal } ein.
setup-steps = Schritte
setup-step-details = Ihre Angaben
setup-step-codes = Codes speichern
setup-name = Ihr Name
setup-address = Ihre E-Mail-Adresse
    .hint = Sie bestätigen sie mit einem Code, wenn Sie zum ersten Mal eine Anwendung öffnen.
    .held = Diese Adresse dient nur dazu, Ihr Konto zu erkennen. Dieses Portal sendet keine E-Mails.
setup-user-name = Benutzername
    .hint = Anwendungen erkennen Sie an diesem Namen, und Sie können ihn später nicht ändern. Wenn Sie das Feld leer lassen, bildet Postern ihn nach Möglichkeit aus Ihrer E-Mail-Adresse.
    .summary = Benutzername: { $name }
setup-continue = Weiter
setup-link-expires = Dieser Link funktioniert einmal. Er läuft in { $time } ab.
    .elapsed = Dieser Link ist abgelaufen. Erstellen Sie auf dem Server einen neuen.
setup-no-scripts = Ein Passkey braucht JavaScript. Schalten Sie es ein und laden Sie diese Seite neu.
setup-invalid-name = Geben Sie Ihren Namen ein.
    .text = Er darf bis zu 64 Zeichen haben.
setup-invalid-user-name = Wählen Sie einen Benutzernamen.
    .text = Er darf bis zu 20 Buchstaben (a–z) und Ziffern haben, dazwischen Punkte, Binde- oder Unterstriche. Er darf nicht an ein anderes Konto vergeben sein.
setup-address-taken = Für diese Adresse gibt es schon ein Konto.
    .text = Verwenden Sie eine andere Adresse. Soll dieses Konto Administrator werden, führen Sie auf dem Server „postern accounts role grant“ aus.
setup-address-reserved = Diese E-Mail-Adresse ist reserviert.
    .text = Sie gehörte zu einem anderen Konto. Verwenden Sie eine andere Adresse, oder führen Sie auf dem Server „postern accounts release-address“ aus.
setup-passkey-intro = Um die Verwaltungskonsole zu öffnen, brauchen Sie einen Passkey. Damit melden Sie sich per Fingerabdruck, Gesichtserkennung oder mit einem Sicherheitsschlüssel mit PIN an.
setup-change-details = Angaben ändern
setup-signs-out = Dieser Browser ist als { $address } angemeldet. Wenn Sie den Passkey hinzufügen, wird dieses Konto hier abgemeldet.
setup-passkey-cancelled = Es wurde kein Passkey erstellt.
    .text = Die Anfrage wurde abgebrochen oder hat zu lange gedauert, oder das Gerät kann keinen Passkey speichern. Ein Sicherheitsschlüssel braucht eine PIN. Sie können es noch einmal versuchen.
setup-not-a-passkey = Dieses Gerät eignet sich nicht für den Passkey eines Administrators.
    .text = Das Gerät muss einen Passkey speichern können und Ihre PIN, Ihren Fingerabdruck oder Ihr Gesicht prüfen. Richten Sie auf dem Gerät eine PIN, einen Fingerabdruck oder die Gesichtserkennung ein, oder verwenden Sie ein anderes Gerät.
setup-codes-intro = Wenn Sie Ihren Passkey verlieren, melden Sie sich mit einem dieser Codes an. Wir zeigen sie nur einmal.
setup-checks = Zustand des Servers
setup-check-address = Adresse verwendet HTTPS
    .plain = Adresse verwendet kein HTTPS
    .host = Passkeys gelten für { $host }
setup-check-storage = Speicher ist bereit
    .empty = Noch keine Konten
    .accounts =
        { $count ->
            [one] { $number } Konto
           *[other] { $number } Konten
        }
setup-check-mail = Mailserver ist eingerichtet
    .none = Kein Mailserver eingerichtet
    .demo = Die Demo zeigt E-Mails in ihrem Postausgang
setup-check-mail-held = E-Mails werden auf dem Server zurückgehalten
    .text = Mit „postern mail show“ können Sie sie lesen
setup-needs-link = Sie brauchen einen gültigen Einrichtungslink
    .text = Ein Einrichtungslink lässt sich innerhalb von 30 Minuten einmal verwenden. Wenn Sie mehrere Links erstellt haben, gilt nur der neueste.
    .command = Einen neuen Link erhalten Sie mit diesem Befehl auf dem Server:
    .package = Mit dem Debian-Paket lautet er:
    .has-account = Wenn Sie Ihren Passkey schon hinzugefügt haben, melden Sie sich damit an.
setup-complete = Sie sind Administrator
    .text = Wenn Sie Ihre Wiederherstellungscodes nicht gespeichert haben, erstellen Sie unter „Sicherheit“ neue.
    .console = Verwaltung öffnen
    .security = Zu „Sicherheit“

## Admin console

admin-done = Erledigt

## Console: overview

console-health-mail-down = E-Mails können nicht gesendet werden
