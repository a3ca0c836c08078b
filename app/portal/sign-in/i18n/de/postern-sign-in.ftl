## Page layout

layout-sign-out = Abmelden

## Refused forms

refusal-bad-name = Dieser Name kann nicht verwendet werden.
    .text = Verwenden Sie 1 bis 40 Zeichen in einer Zeile. Falls Sie den Namen eingefügt haben, tippen Sie ihn ab, denn er kann unsichtbare Zeichen enthalten.

## Factors

factor-email-code-name = E-Mail-Code
factor-email-code-requirement = ein Code per E-Mail

## Walkthrough: save to an account

save-account-heading = In einem Konto speichern

## Email code

email-code-address = E-Mail-Adresse
email-code-send = Code senden
email-code-request-held = Code anfordern
email-code-sent-heading = Prüfen Sie Ihre E-Mails
    .held = Fragen Sie nach Ihrem Code
email-code-sent-to = Wir haben einen Code gesendet an { $address }
    .held = Dieses Portal sendet keine E-Mails. Fragen Sie { $contact } nach dem Code für { $address }
    .delayed = Wir senden so bald wie möglich einen Code an { $address }
email-code-change = Ändern
    .label = E-Mail-Adresse ändern
email-code-code = { $digits }-stelliger Code
email-code-attempts-left =
    { $count ->
        [one] Noch { $count } Versuch.
       *[other] Noch { $count } Versuche.
    }
email-code-expires = Der Code läuft in { $time } ab.
    .elapsed = Der Code ist abgelaufen. Fordern Sie einen neuen an.
email-code-help = Neuer Code oder Hilfe nötig?
    .browser = Der Code gilt nur in diesem Browser.
    .spam = Kommt keine E-Mail an, sehen Sie im Spam-Ordner nach oder wenden Sie sich an { $contact }.
    .recipients = Wir senden nur dann einen Code, wenn die Adresse zu einem Konto gehört oder sich registrieren darf.
email-code-resend = Neuen Code senden
email-code-resend-in = Einen neuen Code können Sie in { $time } anfordern.
    .elapsed = Sie können jetzt einen neuen Code anfordern.
email-code-new-code = Wir haben einen neuen Code gesendet.
    .text = Nur der neueste Code gilt.
email-code-new-code-held = Es gibt einen neuen Code.
    .text = Frühere Codes gelten nicht mehr.
email-code-no-address = Geben Sie Ihre E-Mail-Adresse ein.
    .text = Zum Beispiel: ada@example.org.
email-code-no-code = Geben Sie den Code ein.
    .text = Er steht in der E-Mail, die wir Ihnen gesendet haben.
email-code-malformed = Das ist kein Code aus der E-Mail.
    .text = Der Code besteht aus { $digits } Ziffern.
email-code-wrong = Dieser Code ist nicht richtig.
    .text = Vergleichen Sie ihn mit der neuesten E-Mail.

## TOTP and HOTP

oath-show = QR-Code anzeigen
oath-qr = QR-Code für Ihre Authenticator-App. Derselbe Schlüssel steht auf dieser Seite auch als Text.
    .caption = Oder scannen Sie diesen QR-Code mit einem anderen Gerät.
oath-copy = Schlüssel kopieren
oath-copied = Kopiert.
oath-not-copied = Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie den Schlüssel und kopieren Sie ihn selbst.
oath-open-in-app = In Ihrer Authenticator-App öffnen
    .totp = Öffnet sich Ihre App nicht, fügen Sie dort den Schlüssel ein.
    .hotp = Öffnet sich Ihre App nicht, fügen Sie dort den Schlüssel ein und wählen Sie „zählerbasiert“.
oath-apps = Noch keine App? Probieren Sie Google Authenticator, 2FAS oder FreeOTP.
oath-code = Code aus der App
oath-confirm = Bestätigen
oath-try-in = Sie können es in { $time } noch einmal versuchen.
    .elapsed = Sie können es jetzt noch einmal versuchen.
oath-attempts-left =
    { $count ->
        [one] Noch { $count } Versuch, dann müssen Sie warten.
       *[other] Noch { $count } Versuche, dann müssen Sie warten.
    }
oath-missing = Geben Sie den Code ein.
    .text = Ihre App zeigt ihn an.
oath-malformed = Das ist kein Code aus der App.
    .text = Der Code hat { $digits } Ziffern. Tippt Ihr Hardware-Token den Code für Sie ein und erscheinen dabei andere Zeichen als Ziffern, stellen Sie das Tastaturlayout auf Englisch um.
oath-used = Dieser Code wurde schon verwendet.
oath-used-wait = Jeder Code gilt einmal. Warten Sie noch etwa { $time } auf den nächsten.
    .elapsed = Jeder Code gilt nur einmal. Geben Sie den aktuellen Code ein.
oath-used-or-skipped = Dieser Code wurde schon verwendet, oder Sie haben inzwischen einen neueren verwendet.
    .text = Erzeugen Sie den nächsten Code.
oath-throttled = Zu viele falsche Codes.
oath-throttled-wait = Warten Sie { $time }. Geben Sie dann den Code ein, den Ihre App zeigt.
    .elapsed = Sie können es noch einmal versuchen. Geben Sie den Code ein, den Ihre App jetzt zeigt.
oath-gone = Dieser QR-Code gilt nicht mehr.
    .text = Entweder haben Sie { $lifetime } lang keinen Code eingegeben, oder Sie haben die Einrichtung in einem anderen Tab abgebrochen. Lassen Sie sich einen neuen QR-Code anzeigen und löschen Sie den alten Eintrag in Ihrer App.
oath-hidden = Sie können dort weitermachen, wo Sie aufgehört haben.
    .text = Bestätigen Sie Ihre Identität und schließen Sie die Einrichtung dann mit demselben QR-Code ab.
oath-continue = Einrichtung fortsetzen
oath-enter-again = Identität bestätigt.
    .text = Geben Sie einen neuen Code aus Ihrer App ein, um die Einrichtung abzuschließen. Sie müssen den QR-Code nicht noch einmal scannen.
oath-count-digits = { $count } Ziffern
oath-count-seconds = { $count } Sekunden
oath-setting-ignored = Ihre App unterstützt diese Einstellungen nicht: { $ignored }.
    .totp = Ihre Codes werden nicht funktionieren. Beginnen Sie noch einmal mit SHA1, 6 Ziffern und 30 Sekunden oder verwenden Sie eine andere App.
    .hotp = Ihre Codes werden nicht funktionieren. Beginnen Sie noch einmal mit SHA1 und 6 Ziffern oder verwenden Sie eine andere App.
oath-clock-ahead = Die Uhr Ihres Telefons geht etwa { $duration } vor.
    .text = Schalten Sie auf dem Telefon die automatische Zeiteinstellung ein. Geben Sie dann den nächsten Code ein.
oath-clock-behind = Die Uhr Ihres Telefons geht etwa { $duration } nach.
    .text = Schalten Sie auf dem Telefon die automatische Zeiteinstellung ein. Geben Sie dann den nächsten Code ein.
oath-ahead = Ihr Token ist { $codes } Codes voraus.
    .text = Mit jedem Code, den Sie erzeugen, aber nicht eingeben, zählt das Token weiter als das Portal. Um es zu synchronisieren, erzeugen Sie zwei weitere Codes und geben Sie beide unten ein.
oath-counter-ignored = Ihre App kann nicht bei { $expected } zu zählen beginnen.
    .text = Ihre App ignoriert den gewählten Anfangszähler und beginnt immer bei 0. Wiederholen Sie die Einrichtung mit 0 als Anfangszähler oder verwenden Sie eine andere App.

## TOTP

totp-label-name = Authenticator-App
totp-label-requirement = ein Code von Ihrem Telefon
totp-label-use = Authenticator-App verwenden
totp-label-after-removal = Löschen Sie den Eintrag auch in Ihrer App.
totp-challenge = Code aus der App
totp-scan = Authenticator-App verbinden
    .text = Scannen Sie den QR-Code mit Ihrer App.
totp-bad-setting = Diese Einstellungen sind nicht möglich.
    .text = Wählen Sie 6 oder 8 Ziffern und ein Intervall von 30 bis 60 Sekunden.
totp-wrong = Dieser Code ist nicht richtig.
    .text = Geben Sie den Code ein, den Ihre App jetzt zeigt, bevor er wechselt.
totp-wrong-token = Dieser Code ist nicht richtig.
    .text = Geben Sie den Code ein, den Ihr Token jetzt zeigt, bevor er wechselt.
totp-other-app = Dieser Code ist aus einer App, die schon eingerichtet ist.
    .text = Geben Sie den Code ein, den Ihre App beim neuen Eintrag zeigt.

## HOTP

hotp-label-name = Hardware-Token
hotp-label-requirement = der nächste Code von Ihrem Token
hotp-label-use = HOTP-Token verwenden
hotp-label-after-removal = Wenn Ihre Codes aus einer App kamen, löschen Sie auch den Eintrag in dieser App.
hotp-challenge = Nächster Code vom Token
hotp-code = Code vom Token
hotp-missing = Geben Sie den Code ein.
    .text = Ihr Token zeigt ihn an, wenn Sie die Taste drücken.
hotp-malformed = Das ist kein Code vom Token.
hotp-scan = Hardware-Token verbinden
    .text = Scannen Sie den QR-Code mit einer App, die zählerbasierte Codes (HOTP) unterstützt. Die App funktioniert dann wie ein Hardware-Token.
hotp-resync = Token nicht synchron?
hotp-resync-text = Erzeugen Sie zwei Codes direkt nacheinander und geben Sie beide ein.
hotp-resync-first = Erster Code
hotp-resync-second = Zweiter Code
hotp-resync-now = Synchronisieren
hotp-bad-setting = Diese Einstellungen sind nicht möglich.
    .text = Wählen Sie Codes mit 6 oder 8 Ziffern. Der Anfangszähler muss eine ganze Zahl sein, und die Zahl der Codes, die übersprungen werden dürfen, muss zwischen 5 und 10 liegen.
hotp-wrong-first = Dieser Code ist nicht richtig.
    .text = Geben Sie den neuesten Code ein, den Ihre App aus diesem Schlüssel erzeugt hat.
hotp-wrong-challenge = Dieser Code ist nicht richtig.
    .text = Geben Sie den neuesten Code ein. Haben Sie viele Codes erzeugt, ohne sie einzugeben, verwenden Sie eine andere Methode und synchronisieren Sie Ihr Token später auf der Seite „Sicherheit“.
hotp-not-in-a-row = Diese beiden Codes folgen nicht aufeinander.
    .text = Erzeugen Sie zwei neue Codes direkt nacheinander und geben Sie sie in dieser Reihenfolge ein.

## Security keys and passkeys

webauthn-label-name = Passkey
webauthn-label-requirement = Fingerabdruck, Gesicht, PIN oder Sicherheitsschlüssel
webauthn-label-after-removal = Ihr Passwortmanager oder Sicherheitsschlüssel führt den Passkey vielleicht noch. Sie können ihn dort löschen.
passkey-create = Passkey hinzufügen
passkey-on-phone = Passkey auf dem Telefon erstellen
passkey-on-phone-cancelled = Ihr Telefon hat nicht geantwortet.
    .text = Schalten Sie auf beiden Geräten Bluetooth ein und versuchen Sie es noch einmal. Zeigt Ihr Browser keinen QR-Code, verwenden Sie eine Authenticator-App.
passkey-no-scripts = Ein Passkey braucht JavaScript. Schalten Sie es für diese Seite ein, oder verwenden Sie eine andere Methode.
add-factor-cannot-scan = Scannen nicht möglich?
add-factor-enter-key = Oder geben Sie diesen Schlüssel in Ihrer App ein
add-factor-other = Andere Methode wählen
add-factor-cancel = Abbrechen
webauthn-challenge = Passkey verwenden
webauthn-passkey = Mit einem Passkey anmelden
webauthn-no-scripts = JavaScript ist in diesem Browser ausgeschaltet.
webauthn-no-scripts-others = Passkeys brauchen JavaScript. Verwenden Sie eine der Methoden unten, oder schalten Sie JavaScript für diese Website ein und laden Sie die Seite neu.
webauthn-no-scripts-alone = Passkeys brauchen JavaScript. Schalten Sie es für diese Website ein und laden Sie die Seite neu.
webauthn-default-name = Sicherheitsschlüssel
    .passkey = Passkey
webauthn-without-passkey = Sicherheitsschlüssel ohne PIN verwenden (nur Berühren)
webauthn-this-key = diesem Passkey
webauthn-missing = Wir haben keine Antwort von einem Passkey erhalten.
    .text = Schalten Sie JavaScript ein und verwenden Sie dann die Schaltfläche auf dieser Seite.
webauthn-locked = Ihre Passkeys sind gesperrt.
    .text = Zum Entsperren verwenden Sie eine andere Methode oder einen Wiederherstellungscode, oder wenden Sie sich an { $contact }.
webauthn-gone = Dieser Passkey ist hier nicht mehr registriert.
    .text = Vielleicht haben Sie ihn in einem anderen Tab entfernt.
webauthn-already-registered = Dieser Passkey ist schon registriert.
    .text = Für einen weiteren brauchen Sie ein anderes Gerät oder einen anderen Sicherheitsschlüssel.
webauthn-unknown-key = Dieser Passkey ist hier nicht registriert.
    .text = Verwenden Sie einen der Passkeys unten oder registrieren Sie diesen.
webauthn-unknown-key-in-challenge = Dieser Passkey gehört nicht zu diesem Konto.
    .text = Verwenden Sie einen Passkey, den Sie diesem Konto hinzugefügt haben, oder eine andere Methode.
webauthn-cloned = Von { $key } gibt es vielleicht eine Kopie.
    .text = Wir haben den Passkey abgelehnt, weil sein Signaturzähler nicht gestiegen ist. Normalerweise steigt der Zähler bei jeder Verwendung. Vielleicht verwendet also jemand eine Kopie. Wenn Sie keinen anderen Grund kennen, entfernen Sie den Passkey und verwenden Sie einen anderen.
webauthn-cloned-in-challenge = Von { $key } gibt es vielleicht eine Kopie.
    .text = Verwenden Sie eine andere Methode und entfernen Sie dann diesen Passkey.
webauthn-browser-waiting = Ihr Browser fragt nach dem Passkey.
    .text = Blinkt Ihr Sicherheitsschlüssel, berühren Sie ihn.
webauthn-browser-cancelled-new = Es wurde kein Passkey erstellt.
    .text = Die Anfrage wurde abgebrochen oder hat zu lange gedauert. Hat Ihr Sicherheitsschlüssel keine PIN, wählen Sie die Option unten und versuchen Sie es noch einmal.
webauthn-browser-cancelled = Kein Passkey hat geantwortet.
    .text = Die Anfrage wurde abgebrochen oder hat zu lange gedauert, oder der Passkey ist hier nicht registriert.
webauthn-browser-pin = Ihr Gerät konnte Sie nicht prüfen.
    .text = Vielleicht hat Ihr Gerät oder Sicherheitsschlüssel noch keine PIN. Richten Sie in den Systemeinstellungen oder mit der Software Ihres Sicherheitsschlüssels eine PIN ein, oder verwenden Sie ein anderes Gerät.
webauthn-browser-elsewhere = Unter dieser Adresse funktionieren Passkeys nicht.
    .text = Öffnen Sie { $origin } und versuchen Sie es dort noch einmal.
webauthn-insecure-origin = Unter dieser Adresse erlauben Browser keine Passkeys.
    .text = Passkeys brauchen eine https-Adresse mit einem Domainnamen oder localhost.
webauthn-browser-unsupported = Dieser Browser unterstützt den Passkey nicht.
    .text = Verwenden Sie einen Browser wie Safari oder Chrome oder eine andere Methode.
webauthn-challenge-unsupported = Dieser Browser kann Ihren Passkey nicht verwenden.
    .others = Verwenden Sie eine der Methoden unten. Sie können sich auch in einem anderen Browser anmelden und eine Authenticator-App hinzufügen, die dann auch hier funktioniert.
    .sign-in = In diesem Browser brauchen Sie einen Wiederherstellungscode oder eine Authenticator-App. Melden Sie sich in einem anderen Browser an, etwa Safari oder Chrome, und fügen Sie Ihrem Konto eines von beiden hinzu. Laden Sie dann diese Seite neu.
    .step-up = Öffnen Sie diese Seite in einem anderen Browser, etwa Safari oder Chrome.
webauthn-browser-rate-limited = Zu viele Versuche.
    .text = Warten Sie einen Moment und versuchen Sie es noch einmal.
webauthn-browser-unavailable = Das Portal hat nicht geantwortet.
    .text = Prüfen Sie Ihre Internetverbindung und versuchen Sie es noch einmal.
webauthn-browser-failed = Ihr Browser konnte die Anfrage nicht abschließen.
    .text = Versuchen Sie es noch einmal oder verwenden Sie einen anderen Passkey.

## Recovery codes

recovery-codes-label-name = Wiederherstellungscode
recovery-codes-label-requirement = einer der Codes, die Sie gespeichert haben
recovery-codes-title = Wiederherstellungscodes
recovery-codes-heading = Speichern Sie Ihre Codes
recovery-codes-intro = Wir zeigen diese Codes nur einmal. Bewahren Sie sie auf Papier oder in einem Passwortmanager auf, nicht auf dem Telefon, mit dem Sie sich anmelden.
recovery-codes-intro-after-setup = Wenn Sie „{ $factor }“ verlieren, melden Sie sich mit einem dieser Codes an. Wir zeigen sie nur einmal.
recovery-codes-old-ones-work = Ihre alten Codes gelten, bis Sie unten bestätigen, dass Sie die neuen gespeichert haben.
recovery-codes-list = Codes
recovery-codes-copy = Codes kopieren
recovery-codes-copied = Kopiert.
recovery-codes-not-copied = Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie die Codes und kopieren Sie sie selbst.
recovery-codes-download = Herunterladen
recovery-codes-file = wiederherstellungscodes.txt
recovery-codes-print = Drucken
recovery-codes-saved = Ich habe sie gespeichert
recovery-codes-sheet-title = Wiederherstellungscodes für { $portal }
recovery-codes-of-account = Konto: { $address }
recovery-codes-purpose = Geben Sie nach dem E-Mail-Code einen dieser Codes ein, wenn Sie Ihre anderen Methoden nicht verwenden können. Jeder Code funktioniert einmal. Wenn Sie neue Wiederherstellungscodes abrufen, werden diese ungültig.
recovery-codes-missing = Der Wiederherstellungscode fehlt.
    .text = Geben Sie einen der Codes ein, die Sie gespeichert haben.
recovery-codes-malformed = Das ist kein Wiederherstellungscode.
    .text = Ein Wiederherstellungscode hat 20 Buchstaben und Ziffern in fünf Gruppen mit je vier Zeichen.
recovery-codes-wrong = Dieser Wiederherstellungscode ist nicht richtig.
    .text = Prüfen Sie jedes Zeichen. Wenn Sie mehrere Listen mit Codes haben, gilt nur die zuletzt gespeicherte.
recovery-codes-used = Dieser Wiederherstellungscode wurde schon verwendet.
    .text = Streichen Sie ihn durch und verwenden Sie den nächsten.

## Sign-in

sign-in-title = Anmelden
sign-in-heading = Anmelden
    .or-sign-up = Anmelden oder registrieren
    .application = Bei { $name } anmelden
sign-in-to-open = Anmeldung bei { $name }
sign-in-or = oder
sign-in-send = Code per E-Mail senden
sign-in-can-sign-up = Neu hier? Mit dem Code können Sie sich auch registrieren.
sign-in-no-scripts = Für einen Passkey müssen Sie JavaScript einschalten.
sign-in-help = Hilfe bei der Anmeldung
sign-in-help-no-passkey = Kein Passkey auf diesem Gerät?
    .text = Ihr Browser kann einen Passkey verwenden, der auf Ihrem Telefon liegt. Sie können auch einen Code per E-Mail anfordern.
sign-in-other-device = Neues Telefon oder Tablet?
    .text = Liegt Ihr Passkey auf einem anderen Gerät, melden Sie sich dort an, öffnen Sie „Sicherheit“ und wählen Sie „Anmeldemethode hinzufügen“, dann „Weiteres Gerät einrichten“.
sign-in-help-no-email = Die E-Mail kommt nicht an?
    .text = Prüfen Sie die Adresse und Ihren Spam-Ordner.
sign-in-help-held = Warten Sie auf eine E-Mail?
    .text = Dieses Portal sendet keine E-Mails. Fordern Sie einen Code an, und fragen Sie dann { $contact } danach. Er gilt 5 Minuten lang.
sign-in-help-lost = Telefon oder Passkey verloren?
    .text = Fordern Sie einen Code per E-Mail an. Verwenden Sie dann eine andere Ihrer Methoden oder einen Wiederherstellungscode.
sign-in-help-locked-out = Nichts funktioniert?
    .text = Wenden Sie sich an { $contact } und bitten Sie um einen Wiederherstellungslink oder einen befristeten Zugangscode.
sign-in-help-back = Zurück zur Anmeldung
sign-in-not-saved = Speichern Sie zuerst, was Sie eingerichtet haben.
    .text = Wenn Sie sich jetzt anmelden, werden die Methoden gelöscht, die Sie im Rundgang eingerichtet haben. Um sie zu behalten, speichern Sie sie stattdessen in einem neuen Konto.
sign-in-second-heading = Mit einer zweiten Methode bestätigen
sign-in-second-intro = Sie melden sich als { $address } an.
sign-in-not-you = Das sind nicht Sie?
sign-in-signed-out = Sie sind abgemeldet.
sign-in-method-removed = Die Methode wurde entfernt.
    .text = Sie hatten sich damit angemeldet. Melden Sie sich mit einer anderen Methode neu an.
sign-in-account-deleted = Ihr Konto wurde gelöscht.
    .text = Falls Sie einen Tresor haben, wurde er nicht gelöscht. Das Audit-Protokoll des Portals behält seine Einträge über Sie, bis sie ablaufen.
sign-in-unknown-passkey = Kein Konto hat diesen Passkey.
    .text = Melden Sie sich per E-Mail an oder verwenden Sie einen anderen. Wenn dieser Passkey hier bisher funktioniert hat, löschen Sie ihn nicht und wenden Sie sich an { $contact }.
    .walkthrough = Melden Sie sich per E-Mail an oder verwenden Sie einen anderen Passkey. Ein Passkey aus dem Rundgang, den Sie in keinem Konto speichern, endet mit seiner Sitzung, und Sie können ihn dann löschen. Wenn dieser Passkey bisher Ihr Konto geöffnet hat, löschen Sie ihn nicht und wenden Sie sich an { $contact }.
sign-in-suspended = Diese Methode ist ausgesetzt.
    .text = Melden Sie sich mit einem E-Mail-Code und einer früher hinzugefügten Methode an. Danach können Sie die ausgesetzte Methode auf der Seite „Sicherheit“ behalten oder entfernen.
sign-in-address-taken = Für diese Adresse wird gerade ein Konto angelegt.
    .text = Wenn Sie die Registrierung in einem anderen Fenster begonnen haben, machen Sie dort weiter. Sonst warten Sie 10 Minuten und fordern Sie einen neuen Code an.

## Challenge

challenge-others = Andere Möglichkeiten
challenge-locked-label = Gesperrt: zu viele falsche Versuche
challenge-no-factor = Gerät verloren oder Hilfe nötig?
challenge-no-factor-text = Haben Sie alle anderen Methoden verloren, wenden Sie sich an { $contact }.
challenge-verify = Prüfen
challenge-email-send = Code senden
challenge-email-goes-to = Wir senden einen Code an { $address }, die E-Mail-Adresse dieses Kontos.
    .held = Dieses Portal sendet keine E-Mails. Fordern Sie einen Code an, und fragen Sie dann { $contact } danach.
challenge-locked = Diese Methode ist nach zu vielen falschen Versuchen gesperrt.
    .text = Verwenden Sie unten eine andere Methode. Danach ist auch diese wieder entsperrt.
    .only-factor = Sie haben keine andere Methode. Wenden Sie sich an { $contact }, um sie zu entsperren.
challenge-unsupported = Ihre Anmeldemethode kann zurzeit nicht verwendet werden.
    .text = Versuchen Sie es später noch einmal, oder wenden Sie sich an { $contact }.

## Step-up

step-up-title = Identität bestätigen
step-up-heading = Bestätigen Sie Ihre Identität
step-up-intro-application = Bevor Sie { $host } öffnen können, müssen Sie Ihre Identität bestätigen.
step-up-intro-change = Zum Schutz Ihres Kontos prüfen wir vor wichtigen Änderungen, ob Sie es wirklich sind.
step-up-intro-resumed = Sobald Sie Ihre Identität bestätigt haben, schließen wir die folgende Aktion ab.
step-up-action = Aktion
    .trial = Im Audit-Log wird stehen
step-up-expires = Diese Anfrage läuft in { $time } ab.
    .elapsed = Diese Anfrage ist abgelaufen.
step-up-back = Abbrechen und nichts ändern
gate-switch-account = Anderes Konto verwenden
step-up-action-activate-codes = Alte Wiederherstellungscodes ersetzen
step-up-action-recovery-codes = Neue Wiederherstellungscodes abrufen
step-up-confirmed = Identität bestätigt.
    .text = In den nächsten 10 Minuten fragen wir nicht noch einmal. Sie können jetzt abschließen, was Sie begonnen haben.

## Account recovery

recovery-address-restored = Ihre E-Mail-Adresse wurde wiederhergestellt.
    .text = Melden Sie sich an und fügen Sie einen zweiten Faktor hinzu.
recovery-review = Prüfen Sie Ihre Methoden
    .intro = Wer eine dieser Anmeldemethoden hat, kann sie verwenden, bis Sie sie entfernen.
    .question = Markieren Sie jede Methode, die Sie verloren oder nicht hinzugefügt haben.
    .lost = Ich habe sie verloren
    .disown = Ich habe sie nicht hinzugefügt
    .consequence = Wir entfernen die Methoden, die Sie markieren. Ist darunter ein Passkey, der Ihren Tresor entsperrt, brauchen Sie danach den Geheimcode des Tresors.
    .intruder = Wenn Sie „Ich habe sie nicht hinzugefügt“ wählen, gehen wir davon aus, dass ein Eindringling Ihr Konto verwendet hat. Wir sperren dann auch die MFA-API-Schlüssel, Einladungen und Links zur Wiederherstellung, die seit dem Hinzufügen dieser Methode mit Ihrem Konto erstellt wurden. Danach können Sie die gesperrten API-Schlüssel prüfen und Ihre eigenen behalten.
    .submit = Konto wiederherstellen
    .missing = Markieren Sie entweder die zu entfernenden Methoden, oder bestätigen Sie, dass Sie alle hinzugefügt haben und noch besitzen.
    .none = Ich habe alle hinzugefügt und besitze sie noch
recovery-title = Konto wiederherstellen
recovery-intro = Wir senden einen Code an { $address }.
recovery-have-factor-ready = Halten Sie Ihr Telefon oder Ihren Sicherheitsschlüssel bereit. Sie haben 10 Minuten Zeit, eine Methode hinzuzufügen.
recovery-ends-sessions = Bei der Wiederherstellung werden alle Ihre anderen Geräte abgemeldet und Ihre App-Passwörter sowie ausgesetzte Anmeldemethoden entfernt. Hat ein entfernter Passkey Ihren Tresor entsperrt, brauchen Sie danach den Geheimcode des Tresors.
recovery-link-invalid = Dieser Link wurde schon verwendet, ist abgelaufen oder wurde durch einen neueren ersetzt. Bitten Sie { $contact } um einen neuen Link.
access-code-use = Zugangscode verwenden
access-code-begin = Zuerst senden wir Ihnen einen Code per E-Mail. Danach geben Sie Ihren befristeten Zugangscode ein. Falls Sie keinen haben, wenden Sie sich an { $contact }.
    .held = Dieses Portal sendet keine E-Mails. Sie brauchen deshalb zwei Codes: zuerst den Anmeldecode, den Sie hier anfordern, und dann Ihren befristeten Zugangscode. Fragen Sie { $contact } nach beiden.
access-code-heading = Geben Sie Ihren Zugangscode ein
access-code-intro = Wenden Sie sich für diesen Code an { $contact }.
    .no-factor = Ihr Konto hat keinen nutzbaren zweiten Faktor. Bitten Sie { $contact } um einen befristeten Zugangscode, falls Sie noch keinen haben.
access-code-label = Befristeter Zugangscode
access-code-malformed = Ein Zugangscode hat 20 Ziffern.
    .text = Prüfen Sie, ob Sie fünf Gruppen mit je vier Ziffern eingegeben haben. Der Zugangscode ist nicht der Code aus der E-Mail.
access-code-wrong = Dieser Zugangscode ist falsch oder nicht mehr gültig.
    .text = Vergleichen Sie die Ziffern noch einmal. Stimmen sie, bitten Sie { $contact } um einen neuen Code.

## Account

lost-title = Telefon oder Passkey verloren?

## “This wasn’t me” reports

recovery-link-invalid-heading = Dieser Link funktioniert nicht mehr

## Organisations: what people see

email-code-only-if-invited = Aus Ihrem Netzwerk wurden viele Codes angefordert
    .text = Deshalb senden wir Codes vorerst nur an Adressen, für die es ein Konto oder eine Einladung gibt. Kommt keine E-Mail an, versuchen Sie es in einer Stunde erneut.
step-up-intro-admin = Sie möchten die Verwaltungskonsole öffnen. Verwenden Sie Ihren Konsolen-Passkey, also den Passkey, der dafür eingerichtet ist.
step-up-not-confirmed = „{ $name }“ ist kein Konsolen-Passkey.
    .text = Mit diesem Passkey können Sie sich anmelden, er ist aber nicht für die Verwaltungskonsole eingerichtet. Verwenden Sie einen Konsolen-Passkey.
    .link = „{ $name }“ zum Konsolen-Passkey machen
step-up-not-approved = „{ $name }“ wartet auf die Freigabe.
    .text = Mit diesem Passkey können Sie sich anmelden, für diesen Schritt muss er aber freigegeben sein. Lassen Sie ihn freigeben oder verwenden Sie einen anderen.
    .link = So wird er freigegeben
step-up-needs-mailbox = Sie müssen außerdem einen Code eingeben, den wir Ihnen per E-Mail senden. So wissen wir, dass die Adresse noch Ihnen gehört.
step-up-needs-pin = Dieser Browser ist angemeldet geblieben. Deshalb genügt ein Passkey ohne PIN oder Fingerabdruck nicht. Geben Sie einen Code ein, den wir Ihnen per E-Mail senden, und verwenden Sie dann Ihren Passkey.
step-up-needs-stronger = Um fortzufahren, brauchen Sie eine stärkere Methode als die zuletzt verwendete.
step-up-needs-each = Für eine solche Änderung brauchen Sie jedes Mal Ihren Passkey, auch wenn Sie ihn gerade erst verwendet haben.
step-up-has-changed = Seit Sie diese Seite gesehen haben, hat sich etwas geändert. Deshalb wurde nichts gespeichert.
    .text = Prüfen Sie die Aktion oben und bestätigen Sie sie noch einmal.
step-up-needs-newer = Ihre letzte Bestätigung liegt für diesen Schritt zu lange zurück. Bestätigen Sie Ihre Identität noch einmal.
    .application = { $name } bittet Sie, Ihre Identität zu bestätigen.

## Admin console

