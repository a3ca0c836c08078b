## Page layout

layout-sign-in = Anmelden
layout-sign-out = Abmelden

## Refused forms

refusal-bad-name = Dieser Name kann nicht verwendet werden.
    .text = Verwenden Sie 1 bis 40 Zeichen in einer Zeile. Falls Sie den Namen eingefügt haben, tippen Sie ihn ab, denn er kann unsichtbare Zeichen enthalten.

## Step-up

step-up-yes = Ja
step-up-action-create-app-password = App-Passwort „{ $name }“ erstellen

## App password

app-password-create = App-Passwort erstellen
app-password-heading = App-Passwort erstellen
app-password-intro = Mit einem App-Passwort kann ein Programm, etwa eine Kalender-App, Ihre Anwendungen ohne Browser öffnen. Erstellen Sie für jedes Programm ein eigenes.
app-password-name = Name
app-password-name-hint = Nennen Sie das Programm und das Gerät, zum Beispiel „Kalender auf dem Telefon“.
app-password-applications = Anwendungen, die das Programm öffnen darf
app-password-protected = Auch geschützte Bereiche öffnen
app-password-protected-hint = Manche Bereiche einer Anwendung verlangen normalerweise einen zweiten Faktor oder Passkey. Wählen Sie dies nur, wenn das Programm diese Bereiche braucht.
app-password-duration = Gültig für
app-password-duration-30-days = 30 Tage
app-password-duration-90-days = 90 Tage
app-password-duration-1-year = 1 Jahr
app-password-duration-unlimited = Unbegrenzt
app-password-back = Abbrechen
app-password-no-application = Es gibt keine Anwendung, die Sie mit einem App-Passwort öffnen können.
    .text = App-Passwörter funktionieren nicht bei Anwendungen, die einen Passkey oder eine erneute Bestätigung Ihrer Identität verlangen.
app-password-created-heading = App-Passwort für { $name }
app-password-created-intro = Geben Sie dieses App-Passwort ein, wenn das Programm nach einem Passwort fragt.
app-password-shown-once = Dieses App-Passwort wird nur einmal angezeigt.
    .text = Kopieren Sie es jetzt. Wenn Sie es verlieren, entfernen Sie es und erstellen Sie ein neues.
app-password-password = App-Passwort
app-password-copy = App-Passwort kopieren
app-password-copied = Kopiert.
app-password-not-copied = Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie den Text und kopieren Sie ihn selbst.
app-password-user = Benutzername
app-password-any-user = Beliebig, zum Beispiel Ihre E-Mail-Adresse
app-password-opens = Öffnet
app-password-saved = Ich habe es gespeichert
app-password-choose-applications = Wählen Sie die Anwendungen aus.
    .text = Wählen Sie 1 bis 10 Anwendungen, die das Programm öffnen darf.
app-password-choose-duration = Wählen Sie aus, wie lange das App-Passwort gültig ist.
app-password-too-many = Sie können kein weiteres App-Passwort erstellen.
    .text = Sie haben die Höchstzahl von 20 erreicht. Entfernen Sie eines, das Sie nicht mehr verwenden.

## Gate

gate-opening = Sie sind angemeldet
gate-opens = { $host } öffnet sich von selbst. Wenn nicht, folgen Sie dem Link.
gate-open = { $host } öffnen
gate-try-again = Noch einmal versuchen
gate-account = Zu Ihren Anwendungen
gate-home = Zur Startseite
gate-expired = Öffnen Sie die Anwendung noch einmal
gate-expired-text = Dieser Link ist zu alt oder unvollständig. Rufen Sie die Anwendung unter ihrer üblichen Adresse auf und melden Sie sich von dort an.
gate-not-allowed = Sie haben keinen Zugang zu { $host }
gate-ask-for-access = Ihr Konto steht nicht auf der Zugriffsliste für diese Seite von { $host }. Wenden Sie sich für den Zugang an { $contact }.
    .group = Diese Seite ist für Mitglieder der Gruppe { $group }. Um Zugriff zu erhalten, wenden Sie sich an { $contact }.
    .groups = Diese Seite ist für Mitglieder der Gruppen { $groups }. Um Zugriff zu erhalten, wenden Sie sich an { $contact }.
gate-signed-in-as = Sie sind als { $address } angemeldet.
gate-switch-account = Anderes Konto verwenden
gate-form-not-sent = Ihr Formular wurde nicht gesendet
gate-form-needs = Für { $host } müssen Sie zuerst Ihre Identität bestätigen.
    .key = Für { $host } müssen Sie zuerst einen Passkey verwenden.
    .sign-in = Für { $host } müssen Sie sich zuerst anmelden. Ihre Sitzung ist möglicherweise abgelaufen.
gate-form-resend = Lassen Sie diesen Tab offen, und fahren Sie über die Schaltfläche unten in einem neuen Tab fort. Wenn Sie dort fertig sind, kehren Sie hierher zurück und laden Sie diese Seite neu, um das Formular erneut zu senden.
gate-form-foreign = Das Formular stammt möglicherweise von einer anderen Website. Senden Sie es nur dann erneut, wenn Sie es selbst ausgefüllt haben.
gate-verify = Identität bestätigen
gate-key-not-approved = { $host } braucht einen Passkey
    .text = Ihr neuer Passkey muss zuerst freigegeben werden. Wenden Sie sich an { $contact } und lesen Sie den Freigabecode vor, der bei Ihrem Passkey angezeigt wird.
gate-show-key = Meine Passkeys anzeigen
gate-no-rule = Diese Seite ist nicht verfügbar
gate-no-rule-text = Die Zugriffsregeln für { $host } erlauben niemandem, diese Seite zu öffnen. Wenn Sie die Seite brauchen, wenden Sie sich an { $contact }.
    .no-contact = Die Zugriffsregeln für { $host } erlauben niemandem, diese Seite zu öffnen. Wenn Sie die Seite brauchen, wenden Sie sich an den Administrator von { $host }.
gate-ambiguous-path = Wir haben diese Webadresse blockiert, weil sie Zeichen enthält, die verschiedene Server unterschiedlich auslegen könnten. Prüfen Sie sie auf Tippfehler.
gate-too-many = Zu viele Anmeldungen bei Anwendungen
    .text = Warten Sie eine Minute und versuchen Sie es dann noch einmal.
gate-cookie-missing = { $host } erkennt Sie nicht
    .text = { $explanation } Wenn das wieder passiert, wenden Sie sich an { $contact }.
gate-without-https = { $host } wurde ohne https geöffnet. Öffnen Sie die Seite noch einmal mit https:// am Anfang der Adresse. Haben Sie das schon getan, meldet der Reverse Proxy fälschlich http. Das muss ein Administrator beheben.
gate-host-cookie-lost = Das Cookie, mit dem Sie angemeldet bleiben, ist nicht bei uns angekommen. Erlauben Sie Cookies für { $host } und versuchen Sie es noch einmal. Sind Cookies schon erlaubt, muss ein Administrator dafür sorgen, dass der Reverse Proxy die Header Cookie und Set-Cookie mit diesem Portal austauscht.
gate-other-cookie = Eine andere Anwendung hat ein Cookie gesetzt, das so heißt wie unser Anmelde-Cookie. Löschen Sie in Ihrem Browser die Cookies dieser Domain und versuchen Sie es noch einmal.
gate-cookie-refused = Ihr Browser hat das Cookie nicht gespeichert, mit dem Sie angemeldet bleiben. Erlauben Sie Cookies und versuchen Sie es noch einmal. Sind Cookies schon erlaubt, muss ein Administrator die Einstellung gate.cookie_domains prüfen, denn Browser lehnen Cookies für diese Domain ab.
gate-cookie-not-verified-on = Ihr Browser hat das Cookie, mit dem Sie angemeldet bleiben, aber es ist nicht bei uns angekommen. Ein Administrator muss dafür sorgen, dass der Reverse Proxy von { $host } den Header Cookie an dieses Portal weitergibt.

## OpenID Connect: what people see

oidc-returning = Zurück zu { $name }
    .text = Wenn nichts passiert, verwenden Sie die Schaltfläche.
oidc-completed = Sie sind angemeldet
    .text = Sie haben sich bereits bei { $name } angemeldet.
oidc-confirm = Bei { $name } anmelden?
    .program = Ein Programm auf diesem Gerät möchte Ihr Konto verwenden. Fahren Sie nur fort, wenn Sie diese Anmeldung gerade selbst in { $name } begonnen haben.
    .continue = Weiter als { $address }
oidc-access = Das Programm kann dann Folgendes sehen:
    .id = Ihre Konto-ID
    .profile = Ihren Namen und Ihren Benutzernamen
    .email = Ihre E-Mail-Adresse
    .groups = Ihre Gruppen
    .short = Das Programm behält diesen Zugriff höchstens { $lifetime } lang.
    .offline = Das Programm behält diesen Zugriff höchstens { $lifetime } lang, auch wenn Sie sich in diesem Browser abmelden. Sie können das Programm in Ihrem Konto unter „Sicherheit“ abmelden.
    .unused = Sein Zugriff endet auch, wenn Sie es { $period } lang nicht verwenden.
oidc-too-many = Ihr Konto hat sich in den letzten Minuten zu oft bei Anwendungen angemeldet. Versuchen Sie es in { $duration } noch einmal.
oidc-bad-request = Dieser Anmeldelink funktioniert nicht
    .text = Die Anwendung, die Sie hierher geschickt hat, ist nicht richtig eingerichtet, oder der Link ist unvollständig. Wenn das wieder passiert, wenden Sie sich an { $contact } und nennen Sie diesen Fehler: { $error }.

## OpenID Connect: what admins see

admin-applications = Anwendungen

account-user-name = Benutzername

applications-heading = Ihre Anwendungen

connect-heading = Mit { $name } verbinden
connect-intro = Bei dieser Anwendung melden Sie sich nicht im Browser an. Die Anwendung fragt Sie stattdessen selbst nach einem Code.
connect-application = Anwendung
connect-link = Link
connect-code = Geben Sie als Code oder Passwort einen neuen Code aus Ihrer Authenticator-App oder von Ihrem Hardware-Token ein.
connect-refused = Lehnt die Anwendung Ihren Code ab, finden Sie den Grund auf der Seite „Aktivität“.
    .action = Aktivität anzeigen
connect-no-app = Fügen Sie zuerst eine Authenticator-App hinzu
    .text = Diese Anwendung kann weder Passkeys noch E-Mail-Codes verwenden.
    .action = Authenticator-App hinzufügen
connect-mailbox = Bestätigen Sie zuerst Ihre E-Mail-Adresse
    .text = Bis dahin lehnt diese Anwendung Ihre Codes ab.
    .action = Per E-Mail bestätigen
connect-locked = Nach zu vielen falschen Codes gesperrt
    .text = Diese Anwendung lehnt alle Ihre Codes ab, bis Sie sie entsperren. Kamen die falschen Codes nicht von Ihnen, versucht vielleicht jemand, sie zu erraten: Informieren Sie { $contact }.
    .action = Entsperren
connect-unlocked = { $name } ist entsperrt.

shared-account-intro = Melden Sie sich auf der Website an, und geben Sie diesen Code ein, wenn sie danach fragt.
shared-account-copy = Code kopieren
    .done = Kopiert
    .failed = Kopieren nicht möglich. Markieren Sie den Text und kopieren Sie ihn selbst.
shared-account-next = Nächster Code: { $code }
shared-account-paused = Diese Seite ruft keine neuen Codes mehr ab.
shared-account-show = Aktuellen Code anzeigen
shared-account-site = Website öffnen
shared-account-audited = Dies ist ein gemeinsames Konto. Das Audit-Protokoll hält fest, wer seine Codes gesehen hat.
