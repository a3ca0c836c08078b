## Page layout

layout-sign-out = Abmelden

## Refused forms

refusal-bad-name = Dieser Name kann nicht verwendet werden.
    .text = Verwenden Sie 1 bis 40 Zeichen in einer Zeile, ohne Zeichen, die die Schreibrichtung ändern.
refusal-too-many-keys = Sie können keinen weiteren Sicherheitsschlüssel registrieren.
    .text = Sie haben die Höchstzahl erreicht. Entfernen Sie einen Schlüssel, um einen anderen zu registrieren.

## Factors

factor-email-code-name = E-Mail-Code
factor-email-code-technical = E-Mail
factor-email-code-summary = Ein Code an Ihre E-Mail-Adresse.
factor-email-code-requirement = ein Code per E-Mail
factor-email-code-set-up = E-Mail-Adresse bestätigen
factor-email-code-continue = Weiter: E-Mail-Code

## Walkthrough: save to an account

save-account-heading = In einem Konto speichern

## Walkthrough: attacks

attack-heading = Versuchen Sie einen Angriff
    .optional = Freiwillig
attack-replay = Wiederholung
    .button = Noch einmal senden
attack-phishing = Phishing
    .button = Über eine gefälschte Seite senden
code-replay = Jemand kopiert den Code, den Sie verwendet haben.
    .email = Der Server hat den Code gelöscht, als Sie ihn verwendet haben.
    .totp = Der Server merkt sich den zuletzt verwendeten Zeitschritt und nimmt nur spätere an.
    .hotp = Der Zähler des Servers ist schon weiter und läuft nie zurück.
    .expired = Sein Zeitschritt ist vorbei.
code-phishing = Sie geben Ihren nächsten Code auf einer gefälschten Website ein, die ihn weiterleitet.
    .email = Eine gefälschte Website fordert einen Code für Ihre Adresse an, und Sie geben ihn dort ein.
code-relayed = Ein Code verrät nicht, wo Sie ihn eingegeben haben. Ein echter Angreifer wäre jetzt in Ihrem Namen angemeldet. Diese Simulation verbraucht Ihren Code nicht.
    .email = Ein E-Mail-Code gilt nur in dem Browser, der ihn angefordert hat. Das half nicht, denn diesen hat die gefälschte Website angefordert.
    .entered = Eingabe auf
    .accepted = Gültig auf
attack-worked = Angriff gelungen
    .relayed-code = Der weitergereichte Code wurde angenommen.
    .accepted = Die Antwort wurde angenommen.
attack-refused = Angriff abgewehrt
    .used-code = Der Code gilt nur einmal.
    .used-challenge = Die Challenge gilt nur einmal.
    .wrong-site = Der Schlüssel hat für eine andere Website signiert.
    .invalid-code = Der Code gilt nicht mehr.
    .invalid-response = Die Antwort ist ungültig.

## Demo authenticator

demo-authenticator-title = Demo-Authenticator
demo-authenticator-counter = Code für Zählerstand { $counter }.
demo-authenticator-used = Verwendet
demo-authenticator-current = Aktuellen Code anzeigen
demo-use-code = Diesen Code verwenden
demo-inbox = Demo-Posteingang
demo-authenticator-changes = Neuer Code in { $time }.
    .elapsed = Der Code hat gewechselt.

## Email code

email-code-title = E-Mail-Code
email-code-ask-heading = E-Mail-Adresse bestätigen
email-code-ask-intro = Wir senden Ihnen per E-Mail einen Code, den Sie hier eingeben.
email-code-address = E-Mail-Adresse
email-code-address-hint = Wir verwenden sie nur für diesen Code und löschen sie, wenn die Sitzung endet.
email-code-send = Code senden
email-code-sent-heading = E-Mail-Code eingeben
email-code-sent-to = Wir haben einen Code an { $address } gesendet. Sie können diese Seite verlassen, um Ihre E-Mails zu lesen.
email-code-code = Code aus der E-Mail
email-code-confirm = Bestätigen
email-code-spaces = Leerzeichen stören nicht.
email-code-attempts-left =
    { $count ->
        [one] Noch { $count } Versuch.
       *[other] Noch { $count } Versuche.
    }
email-code-expires = Der Code läuft in { $time } ab.
    .elapsed = Der Code ist abgelaufen. Fordern Sie einen neuen an.
email-code-not-received = Keine E-Mail bekommen?
    .text = Sehen Sie im Spam-Ordner nach. Ein neuer Code ersetzt den alten.
email-code-need-another = Brauchen Sie einen anderen Code?
    .text = Ein neuer Code ersetzt den alten.
email-code-resend = Neuen Code senden
email-code-resend-in = Einen neuen Code können Sie in { $time } anfordern.
    .elapsed = Sie können jetzt einen neuen Code anfordern.
email-code-another = Andere Adresse verwenden
email-code-verified-heading = E-Mail-Adresse bestätigt
email-code-verified-intro = Die Bestätigung gilt, bis die Sitzung endet.
email-code-checked = Was geprüft wurde
    .code = Zufällig und noch nicht verwendet
    .time = Bevor der Code ablief
    .address = Auf dem Server gespeichert
    .lesson = Wer die E-Mails an diese Adresse lesen kann, besteht diesen Schritt.
email-code-checked-browser = Browser
    .value = Derselbe
    .text = Er hat den Code auch angefordert
email-code-verified-address = Adresse
email-code-verified-at = Bestätigt um
email-code-again = Erneut bestätigen
email-code-verified = Der Code ist richtig.
    .text = Sie können die E-Mails an diese Adresse lesen.
email-code-new-code = Wir haben einen neuen Code gesendet.
    .text = Nur der neueste Code gilt.
email-code-already-used = Dieser Code wurde schon verwendet.
    .text = Die Adresse ist bestätigt, vielleicht in einem anderen Tab.
email-code-no-address = Geben Sie Ihre E-Mail-Adresse ein.
    .text = Zum Beispiel: ada@example.org.
email-code-no-code = Geben Sie den Code ein.
    .text = Er steht in der E-Mail, die wir Ihnen gesendet haben.
email-code-malformed = Das ist kein Code aus der E-Mail.
    .text = Der Code besteht aus { $digits } Ziffern.
email-code-wrong = Dieser Code ist nicht richtig.
    .text = Vergleichen Sie ihn mit der neuesten E-Mail. Nach { $attempts } falschen Versuchen brauchen Sie einen neuen Code.

## TOTP and HOTP

oath-show = QR-Code anzeigen
oath-apps = Noch keine Authenticator-App? Suchen Sie im App-Store nach „Google Authenticator“, „2FAS Authenticator“ oder „FreeOTP Authenticator“.
oath-algorithm = Algorithmus
oath-digits = Ziffern
oath-qr = QR-Code für Ihre Authenticator-App. Derselbe Schlüssel steht auf dieser Seite auch als Text.
oath-copy = Schlüssel kopieren
oath-copied = Kopiert.
oath-not-copied = Ihr Browser hat es nicht erlaubt. Markieren Sie den Schlüssel und kopieren Sie ihn selbst.
oath-open-in-app = In einer App auf diesem Gerät öffnen
oath-code = Code aus der App
oath-confirm = Bestätigen
oath-try-in = Sie können es in { $time } noch einmal versuchen.
    .elapsed = Sie können es jetzt noch einmal versuchen.
oath-key-expires = Dieser Schlüssel läuft in { $time } ab, wenn Sie keinen Code eingeben.
    .elapsed = Dieser Schlüssel ist abgelaufen. Beginnen Sie noch einmal.
oath-restart = Einstellungen ändern oder von vorn beginnen
oath-restart-text = Dieser Schlüssel wird gelöscht. Haben Sie ihn schon gescannt, löschen Sie den Eintrag auch in Ihrer App.
oath-start-over = Von vorn beginnen
oath-verify = Prüfen
explain-heading = So wurde Ihr letzter Code berechnet
explain-time-step = Zeitschritt
    .text = Unixzeit geteilt durch { $period } Sekunden
explain-counter = Zählerstand
    .text = Beide Seiten zählen die Codes
explain-hmac = Aus dieser Zahl und dem geheimen Schlüssel berechnet
explain-truncation = Kürzung
    .text = Die vier markierten Bytes ohne das höchste Bit. Die letzte Ziffer des HMAC nennt ihren Offset: { $offset }.
explain-code = Code
    .text = Die letzten { $digits } Ziffern stimmen
explain-window = Jetzt gültig
    .totp = Unbenutzte Zeitschritte nahe dem aktuellen (+0), damit Uhren abweichen dürfen
    .hotp = Der nächste Zählerstand (+0) und { $ahead } weitere, falls Sie Codes überspringen
explain-key = Schlüssel
    .size = { $bits } Bit
    .text = Aus dem QR-Code
explain-stored = Der Server muss denselben geheimen Schlüssel speichern wie Ihr Gerät. Wer ihn hat, kann alle Ihre Codes berechnen.
oath-name = Name
oath-setting = Einstellungen
oath-added = Hinzugefügt um
oath-last-used = Zuletzt verwendet um
oath-not-used = seit dem Hinzufügen nicht verwendet
oath-rename = Umbenennen
oath-new-name = Neuer Name
oath-save-name = Namen speichern
oath-remove = Entfernen
oath-change = App umbenennen oder entfernen
oath-remove-text = Die Codes gelten sofort nicht mehr. Löschen Sie den Eintrag auch in Ihrer App.
oath-attempts-left =
    { $count ->
        [one] Noch { $count } Versuch, dann müssen Sie warten.
       *[other] Noch { $count } Versuche, dann müssen Sie warten.
    }
oath-renamed = Der Name ist gespeichert.
    .text = Er gilt nur in diesem Portal. Der Name in Ihrer App ändert sich nicht.
oath-bad-setting = Diese Einstellungen sind nicht möglich.
    .text = Wählen Sie 6 oder 8 Ziffern.
oath-missing = Geben Sie den Code ein.
    .text = Ihre App zeigt ihn an.
oath-malformed = Das ist kein Code aus der App.
    .text = Der Code besteht aus { $digits } Ziffern.
oath-used = Dieser Code wurde schon verwendet.
oath-used-wait = Jeder Code gilt einmal. Warten Sie noch etwa { $time } auf den nächsten.
    .elapsed = Jeder Code gilt einmal. Geben Sie den ein, den Ihre App jetzt zeigt.
oath-used-or-skipped = Dieser Code wurde schon verwendet oder übersprungen.
    .text = Jeder Code gilt einmal, und mit ihm verfallen alle früheren. Erzeugen Sie den nächsten Code.
oath-throttled = Zu viele falsche Codes.
oath-throttled-wait = Warten Sie { $time }. Geben Sie dann den Code ein, den Ihre App zeigt.
    .elapsed = Sie können es noch einmal versuchen. Geben Sie den Code ein, den Ihre App jetzt zeigt.
oath-gone = Diesen Schlüssel gibt es nicht mehr.
    .text = Er ist nach { $lifetime } ohne Code abgelaufen, oder Sie haben ihn in einem anderen Tab entfernt. Lassen Sie sich einen neuen QR-Code anzeigen und löschen Sie den alten Eintrag in Ihrer App.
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
    .text = So viele dürfen nicht übersprungen werden. Erzeugen Sie zwei weitere Codes und geben Sie beide unten ein.
oath-counter-ignored = Ihre App unterstützt den Anfangszähler { $expected } nicht.
    .text = Sie beginnt bei 0. Beginnen Sie noch einmal mit 0 als Anfangszähler oder verwenden Sie eine andere App.

## TOTP

totp-label-name = Authenticator-App
totp-label-technical = TOTP
totp-label-summary = Alle 30 Sekunden ein neuer Code auf Ihrem Telefon.
totp-label-requirement = ein Code von Ihrem Telefon
totp-label-set-up = Authenticator-App einrichten
totp-label-use = Authenticator-App verwenden
totp-label-continue = Weiter: Authenticator-App
totp-label-after-removal = Löschen Sie den Eintrag auch in Ihrer App.
totp-challenge = Code aus der App
totp-choose-intro = Lassen Sie sich den QR-Code anzeigen, scannen Sie ihn mit einer App auf Ihrem Telefon und geben Sie den Code ein, den die App zeigt.
totp-advanced = Erweitert: Algorithmus, Ziffern, Intervall
totp-advanced-warning = Manche Apps unterstützen nur SHA1, 6 Ziffern und 30 Sekunden. Ändern Sie diese Einstellungen nur, wenn Ihre App sie sicher unterstützt.
totp-interval = Sekunden zwischen zwei Codes
totp-interval-hint = 30 bis 60.
totp-scan-heading = Authenticator-App verbinden
totp-scan-intro = Scannen Sie den QR-Code mit Ihrer App. Geben Sie dann den Code ein, den die App zeigt.
totp-next-code = Leerzeichen stören nicht. Nächster Code in { $time }.
    .elapsed = Leerzeichen stören nicht.
totp-confirmed-heading = Ihre Authenticator-App ist eingerichtet
totp-several-heading = Ihre Authenticator-Apps
totp-confirmed-intro = Sie können beliebig oft Codes prüfen. Jeder Code gilt einmal.
totp-remove-now = Authenticator-App entfernen
totp-setting = { $algorithm }, { $digits } Ziffern, alle { $period } Sekunden
totp-bad-setting = Diese Einstellungen sind nicht möglich.
    .text = Wählen Sie 6 oder 8 Ziffern und ein Intervall von 30 bis 60 Sekunden.
totp-wrong = Dieser Code ist nicht richtig.
    .text = Geben Sie den Code ein, den Ihre App jetzt zeigt, bevor er wechselt.
totp-confirmed = Der Code ist richtig.
    .text = Ihre App erzeugt von nun an Codes für dieses Portal.
totp-verified = Der Code ist richtig.
    .text = Jeder Code gilt einmal. Verwenden Sie das nächste Mal einen neuen.
totp-other-app = Dieser Code ist aus einer App, die schon eingerichtet ist.
    .text = Geben Sie den Code ein, den Ihre App beim neuen Eintrag zeigt.
totp-removed = Die Authenticator-App ist entfernt.
    .text = Löschen Sie den Eintrag auch in Ihrer App.

## HOTP

hotp-label-name = Hardware-Token
hotp-label-technical = HOTP
hotp-label-summary = Bei jedem Drücken ein neuer Code.
hotp-label-requirement = der nächste Code von Ihrem Token
hotp-label-set-up = Hardware-Token einrichten
hotp-label-use = HOTP-Token verwenden
hotp-label-continue = Weiter: Hardware-Token
hotp-label-after-removal = Haben Sie dafür eine App verwendet, löschen Sie den Eintrag auch dort.
hotp-challenge = Nächster Code vom Token
hotp-code = Code vom Token
hotp-missing = Geben Sie den Code ein.
    .text = Ihr Token zeigt ihn an, wenn Sie die Taste drücken.
hotp-malformed = Das ist kein Code vom Token.
hotp-choose-intro = Ein Token oder eine App erzeugt bei jedem Drücken einen neuen Code. Lassen Sie sich den QR-Code anzeigen, scannen Sie ihn und geben Sie den ersten Code ein.
hotp-advanced = Erweitert: Algorithmus, Ziffern, Zähler, übersprungene Codes
hotp-advanced-warning = Manche Apps unterstützen nur SHA1, 6 Ziffern und einen Zähler, der bei 0 beginnt. Ändern Sie diese Einstellungen nur, wenn Ihre App sie sicher unterstützt.
hotp-counter = Anfangszähler
hotp-counter-hint = Eine ganze Zahl ab 0. Aus ihr entsteht der erste Code.
hotp-look-ahead = Codes, die übersprungen werden dürfen
hotp-look-ahead-hint = 5 bis 10. So viele Codes können Sie erzeugen, ohne sie einzugeben.
hotp-scan-heading = Hardware-Token verbinden
hotp-scan-intro = Scannen Sie den QR-Code mit einer App, die Zähler unterstützt. Erzeugen Sie dann einen Code und geben Sie ihn hier ein.
hotp-next-code = Leerzeichen stören nicht. Der Code gilt, bis Sie ihn verwenden.
hotp-confirmed-heading = Ihr Hardware-Token ist eingerichtet
hotp-confirmed-intro = Sie können beliebig oft Codes prüfen. Jeder Code gilt einmal, und mit ihm verfallen alle früheren.
hotp-counter-next = Nächster Zähler
hotp-remove-now = Hardware-Token entfernen
hotp-setting = { $algorithm }, { $digits } Ziffern, bis zu { $look_ahead } Codes dürfen übersprungen werden
hotp-scan-setting = { $algorithm }, { $digits } Ziffern, ab Zähler { $counter }
hotp-resync = Token nicht synchron?
hotp-resync-text = Wenn Sie viele Codes erzeugen, ohne sie einzugeben, erkennt dieses Portal neue nicht mehr. Erzeugen Sie zwei Codes direkt nacheinander und geben Sie beide ein.
hotp-resync-first = Erster Code
hotp-resync-second = Zweiter Code
hotp-resync-try = Beide Codes zählen als ein Versuch.
hotp-resync-now = Synchronisieren
hotp-bad-setting = Diese Einstellungen sind nicht möglich.
    .text = Wählen Sie 6 oder 8 Ziffern, eine ganze Zahl als Anfangszähler und 5 bis 10 Codes, die übersprungen werden dürfen.
hotp-wrong-first = Dieser Code ist nicht richtig.
    .text = Geben Sie den neuesten Code ein, den Ihre App aus diesem Schlüssel erzeugt hat.
hotp-wrong = Dieser Code ist nicht richtig.
    .text = Geben Sie den neuesten Code ein. Haben Sie viele Codes erzeugt, ohne sie einzugeben, synchronisieren Sie Ihr Token unten.
hotp-wrong-challenge = Dieser Code ist nicht richtig.
    .text = Geben Sie den neuesten Code ein. Haben Sie viele Codes erzeugt, ohne sie einzugeben, verwenden Sie eine andere Methode und synchronisieren Sie Ihr Token später auf der Seite „Sicherheit“.
hotp-not-in-a-row = Diese beiden Codes folgen nicht aufeinander.
    .text = Erzeugen Sie zwei neue Codes direkt nacheinander und geben Sie sie in dieser Reihenfolge ein.
hotp-confirmed = Der Code ist richtig.
    .text = Ihr Token erzeugt von nun an Codes für dieses Portal.
hotp-verified = Der Code ist richtig.
    .text = Jeder Code gilt einmal. Erzeugen Sie das nächste Mal einen neuen.
hotp-in-sync = Ihr Token ist synchronisiert.
    .text = Erzeugen Sie das nächste Mal einen neuen Code.
hotp-removed = Das Hardware-Token ist entfernt.
    .text = Löschen Sie den Eintrag auch in Ihrer App.

## Security keys and passkeys

webauthn-label-name = Sicherheits­schlüssel
webauthn-label-walkthrough-name = Passkey
webauthn-label-technical = WebAuthn
webauthn-label-summary = Ihr Gerät oder ein Sicherheits­schlüssel. Schützt vor Phishing.
webauthn-label-requirement = Schlüssel berühren
webauthn-label-set-up = Sicherheitsschlüssel registrieren
webauthn-label-continue = Weiter: Passkey
webauthn-label-after-removal = Ihr Passwortmanager oder Schlüssel führt den Passkey vielleicht noch. Sie können ihn dort löschen.
passkey-label-name = Passkey oder Sicherheitsschlüssel
passkey-label-requirement = Fingerabdruck, Gesicht, PIN oder Schlüssel
passkey-create = Passkey hinzufügen
passkey-on-phone = Passkey auf dem Telefon erstellen
passkey-on-phone-cancelled = Ihr Telefon hat nicht geantwortet.
    .text = Schalten Sie auf beiden Geräten Bluetooth ein und versuchen Sie es noch einmal. Zeigt Ihr Browser keinen QR-Code, verwenden Sie eine Authenticator-App.
passkey-add-heading = Passkey oder Sicherheits­schlüssel hinzufügen
passkey-add-intro = Mit einem Passkey melden Sie sich ohne Code an. Er funktioniert nur auf dieser Website. So kann ihn niemand mit einer gefälschten Seite missbrauchen.
passkey-no-scripts = Ein Passkey braucht JavaScript. Schalten Sie es für diese Seite ein, oder verwenden Sie eine andere Methode.
add-factor-cannot-scan = Scannen nicht möglich?
add-factor-enter-key = Oder geben Sie diesen Schlüssel in Ihrer App ein
add-factor-other = Andere Methode wählen
add-factor-cancel = Abbrechen
webauthn-challenge = Passkey oder Schlüssel verwenden
webauthn-passkey = Mit einem Passkey anmelden
webauthn-no-scripts = JavaScript ist in diesem Browser ausgeschaltet.
webauthn-no-scripts-others = Sicherheitsschlüssel brauchen JavaScript. Verwenden Sie eine der Methoden unten, oder schalten Sie JavaScript für diese Website ein und laden Sie die Seite neu.
webauthn-no-scripts-alone = Sicherheitsschlüssel brauchen JavaScript. Schalten Sie es für diese Website ein und laden Sie die Seite neu.
webauthn-no-scripts-text = Sicherheitsschlüssel brauchen JavaScript. Die anderen Methoden funktionieren ohne.
webauthn-no-scripts-link = Andere Methode wählen
webauthn-kinds = Sie können einen Sicherheitsschlüssel mit USB oder NFC verwenden, Ihr Telefon oder Fingerabdruck, Gesicht oder PIN dieses Geräts.
webauthn-unverified-heading = Passkey oder Sicherheitsschlüssel ausprobieren
webauthn-unverified-intro = Der Schlüssel ist registriert. Verwenden Sie ihn noch einmal, um zu prüfen, ob er funktioniert.
webauthn-verified-heading = Ihre Passkeys und Sicherheitsschlüssel
webauthn-verified-intro = Sie können jeden dieser Schlüssel verwenden.
webauthn-name = Name des Schlüssels (optional)
webauthn-name-hint = Daran unterscheiden Sie Ihre Schlüssel.
webauthn-default-name = Sicherheitsschlüssel
    .passkey = Passkey
webauthn-without-passkey = Diesen Schlüssel ohne PIN verwenden (nur Berühren)
webauthn-register = Schlüssel registrieren
webauthn-register-another = Weiteren Schlüssel registrieren
webauthn-try-now = Jetzt ausprobieren
webauthn-verify = Mit einem Schlüssel prüfen
webauthn-list = Registrierte Schlüssel
webauthn-second = Ein Schlüssel kann verloren gehen. Registrieren Sie einen zweiten und bewahren Sie ihn an einem anderen Ort auf.
webauthn-connection = Verbindung
webauthn-transports-smart-card = Kartenleser
webauthn-transports-internal = in ein Gerät eingebaut
webauthn-transports-hybrid = Telefon in der Nähe
webauthn-transports-unknown = unbekannt
webauthn-added = Hinzugefügt um
webauthn-last-used = Zuletzt verwendet um
webauthn-not-used = noch nicht verwendet
webauthn-user-check = Prüfung der Person
webauthn-user-verified = PIN, Fingerabdruck oder Gesicht
webauthn-touched = nur Berühren
webauthn-use = Verwendung
webauthn-signs-in-alone = meldet ohne E-Mail an
webauthn-second-factor-only = nur zweiter Faktor
webauthn-rename = Umbenennen
webauthn-new-name = Neuer Name
webauthn-save-name = Namen speichern
webauthn-save-name-label = Namen speichern: { $key }
webauthn-remove = Entfernen
webauthn-remove-text = Der Schlüssel funktioniert hier sofort nicht mehr. Sie können ihn jederzeit wieder registrieren.
webauthn-remove-now = Schlüssel entfernen
webauthn-remove-now-label = Schlüssel entfernen: { $key }
webauthn-registered = { $key } ist registriert.
    .text = Unter diesem Namen steht er in der Liste Ihrer Schlüssel.
webauthn-verified = { $key } funktioniert.
    .user-verified = Der Schlüssel hat auch PIN, Fingerabdruck oder Gesicht geprüft.
    .user-present = Der Schlüssel hat nur geprüft, dass ihn jemand berührt.
webauthn-renamed = Der Name ist gespeichert.
    .text = Er gilt nur in diesem Portal.
webauthn-removed = Der Schlüssel ist entfernt.
    .text = Der Schlüssel führt diese Website vielleicht noch als Passkey. Mit der Software des Schlüssels können Sie den Passkey löschen.
webauthn-this-key = diesem Schlüssel
webauthn-missing = Wir haben keine Antwort von einem Schlüssel erhalten.
    .text = Schalten Sie JavaScript ein und verwenden Sie dann die Schaltfläche auf dieser Seite.
webauthn-locked = Ihre Sicherheitsschlüssel sind gesperrt.
    .text = Es gab zu viele Fehlversuche hintereinander. Zum Entsperren verwenden Sie eine andere Methode oder einen Wiederherstellungscode, oder wenden Sie sich an { $contact }.
webauthn-gone = Diesen Schlüssel gibt es hier nicht mehr.
    .text = Vielleicht haben Sie ihn in einem anderen Tab entfernt.
webauthn-already-registered = Dieser Schlüssel ist schon registriert.
    .text = Sie können ihn weiter verwenden. Für einen weiteren brauchen Sie einen anderen Schlüssel oder ein anderes Gerät.
webauthn-unknown-key = Dieser Schlüssel ist hier nicht registriert.
    .text = Verwenden Sie einen der Schlüssel unten oder registrieren Sie diesen.
webauthn-unknown-key-in-challenge = Dieser Schlüssel gehört nicht zu diesem Konto.
    .text = Verwenden Sie einen Schlüssel, den Sie diesem Konto hinzugefügt haben, oder eine andere Methode.
webauthn-cloned = Von { $key } gibt es vielleicht eine Kopie.
    .text = Der Signaturzähler des Schlüssels ist nicht gestiegen. Deshalb haben wir ihn nicht angenommen. Wenn Sie das nicht erklären können, entfernen Sie den Schlüssel und verwenden Sie einen anderen.
webauthn-cloned-in-challenge = Von { $key } gibt es vielleicht eine Kopie.
    .text = Der Signaturzähler des Schlüssels ist nicht gestiegen. Deshalb haben wir ihn nicht angenommen. Verwenden Sie eine andere Methode und entfernen Sie dann diesen Schlüssel.
webauthn-browser-waiting = Ihr Browser fragt nach dem Schlüssel.
    .text = Folgen Sie seinen Anweisungen. Blinkt Ihr Schlüssel, berühren Sie ihn.
webauthn-browser-cancelled-new = Kein Schlüssel hat geantwortet.
    .text = Die Anfrage wurde abgebrochen oder hat zu lange gedauert. Hat Ihr Schlüssel keine PIN, wählen Sie die Option unten und versuchen Sie es noch einmal. Nichts hat sich geändert.
webauthn-browser-cancelled = Kein Schlüssel hat geantwortet.
    .text = Die Anfrage wurde abgebrochen oder hat zu lange gedauert, oder der Schlüssel ist hier nicht registriert. Nichts hat sich geändert.
webauthn-browser-pin = Der Schlüssel konnte Sie nicht prüfen.
    .text = Vielleicht hat er noch keine PIN. Richten Sie in den Systemeinstellungen oder mit der Software des Schlüssels eine ein, oder verwenden Sie einen anderen Schlüssel.
webauthn-browser-elsewhere = Unter dieser Adresse funktionieren Schlüssel nicht.
    .text = Öffnen Sie { $origin } und versuchen Sie es dort noch einmal.
webauthn-insecure-origin = Unter dieser Adresse erlauben Browser keine Passkeys.
    .text = Sie verlangen https mit einem Domainnamen oder localhost.
webauthn-browser-unsupported = Dieser Browser unterstützt den Schlüssel nicht.
    .text = Verwenden Sie einen neueren Browser oder eine andere Methode.
webauthn-challenge-unsupported = Dieser Browser kann Ihren Passkey oder Sicherheitsschlüssel nicht verwenden.
    .others = Verwenden Sie eine der Methoden unten. Auch eine Authenticator-App funktioniert hier: Sie können sie Ihrem Konto in einem anderen Browser hinzufügen.
    .sign-in = Ein Wiederherstellungscode oder eine Authenticator-App funktioniert hier. Melden Sie sich in einem anderen Browser an, etwa Safari oder Chrome, und fügen Sie Ihrem Konto eines von beiden hinzu. Laden Sie dann diese Seite neu.
    .step-up = Öffnen Sie diese Seite in einem anderen Browser, etwa Safari oder Chrome.
webauthn-browser-rate-limited = Zu viele Versuche.
    .text = Warten Sie einen Moment und versuchen Sie es noch einmal. Nichts hat sich geändert.
webauthn-browser-unavailable = Das Portal hat nicht geantwortet.
    .text = Prüfen Sie Ihre Internetverbindung und versuchen Sie es noch einmal. Nichts hat sich geändert.
webauthn-browser-failed = Ihr Browser konnte die Anfrage nicht abschließen.
    .text = Versuchen Sie es noch einmal oder verwenden Sie einen anderen Schlüssel. Nichts hat sich geändert.

## Walkthrough: the passkey step

passkey-step-create = Passkey erstellen
    .intro = Ein Passkey funktioniert nur auf der Website, für die er erstellt wurde. Es gibt keinen Code, den Sie verraten könnten.
passkey-step-own = Gerät oder Sicherheitsschlüssel
    .create = Ihr Browser fragt zweimal: zum Erstellen des Passkeys, dann zum Signieren.
    .sign = Ihr Browser fragt noch einmal, um mit dem neuen Passkey eine Challenge zu signieren.
passkey-step-manage = Schlüssel verwalten
passkey-step-verify-or-manage = Erneut prüfen oder Schlüssel verwalten
passkey-step-works = Ihr Passkey funktioniert
    .demo-key = Der Demo-Schlüssel hat eine Challenge von Postern signiert.
    .own-key = „{ $key }“ hat eine Challenge dieser Website signiert.
demo-key = Demo-Schlüssel
    .text = Ein Schlüssel, den die Demo simuliert. Er braucht kein Gerät und kein JavaScript.
    .use = Demo-Schlüssel verwenden
    .instead = Verwenden Sie stattdessen den Demo-Schlüssel.
signed-heading = Was signiert wurde
signed-yes = Ja
signed-no = Nein
signed-origin = Website (Origin)
    .same = Diese Website
    .other = Eine andere Adresse dieser Website
signed-challenge = Challenge
    .fresh = Zufällig und noch nie verwendet
signed-presence = Anwesenheit
    .real = Eine Berührung
    .simulated = Eine Berührung (simuliert)
signed-verification = Nutzerprüfung
    .real = PIN, Fingerabdruck oder Gesicht
    .simulated = PIN oder Fingerabdruck (simuliert)
    .none = Für einen zweiten Faktor nicht nötig
signed-counter = Zähler
    .higher = Höher als zuvor
    .none = Dieser Schlüssel zählt nicht mit
    .synced = Bei synchronisierten Passkeys nicht nötig
signed-public-key = Öffentlicher Schlüssel
    .matches = Die Signatur passt
    .real = Diese Website speichert kein Geheimnis. Der private Schlüssel bleibt bei Ihnen.
    .simulated = Postern braucht kein Geheimnis, um einen Passkey zu prüfen. Der private Schlüssel bleibt im Demo-Schlüssel.
passkey-replay = Jemand kopiert die signierte Antwort.
    .refused = Jede Anmeldung hat eine neue Challenge, und nur der private Schlüssel kann sie signieren.
passkey-phishing = Eine gefälschte Seite reicht die Challenge von Postern an den Demo-Schlüssel weiter. Er wird zu Ihren Schlüsseln hinzugefügt.
    .signed-for = Signiert für
    .expected = Erwartet
    .refused = Ein echter Browser hätte Ihren Passkey dort gar nicht erst angeboten.

## Recovery codes

recovery-codes-label-name = Wiederherstellungscode
recovery-codes-label-technical = Codes
recovery-codes-label-summary = Zehn Codes zum Anmelden, falls Sie Ihre anderen Methoden verloren haben.
recovery-codes-label-requirement = einer der Codes, die Sie gespeichert haben
recovery-codes-code-hint = Fünf Gruppen mit je vier Zeichen, zum Beispiel k7qm-x3fp-9t2w-hc4v-b8nd. Jeder Code funktioniert einmal, und Sie erhalten eine E-Mail, wenn einer verwendet wird.
recovery-codes-title = Wiederherstellungscodes
recovery-codes-heading = Speichern Sie Ihre Codes
recovery-codes-intro = Wir zeigen diese Codes nur einmal. Bewahren Sie sie auf Papier oder in einem Passwortmanager auf, nicht auf dem Telefon, mit dem Sie sich anmelden.
recovery-codes-intro-after-setup = Wenn Sie „{ $factor }“ verlieren, melden Sie sich mit einem dieser Codes an. Wir zeigen sie nur einmal.
recovery-codes-old-ones-work = Ihre alten Codes gelten noch. Die neuen ersetzen sie, wenn Sie „Ich habe sie gespeichert“ wählen.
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
recovery-codes-purpose = Geben Sie nach dem E-Mail-Code einen dieser Codes ein, wenn Sie Ihre anderen Methoden nicht verwenden können. Jeder Code funktioniert einmal. Neue Codes ersetzen diese.
recovery-codes-missing = Der Wiederherstellungscode fehlt.
    .text = Geben Sie einen der Codes ein, die Sie gespeichert haben.
recovery-codes-malformed = Das ist kein Wiederherstellungscode.
    .text = Ein Wiederherstellungscode hat 20 Buchstaben und Ziffern in fünf Gruppen mit je vier Zeichen.
recovery-codes-wrong = Dieser Wiederherstellungscode ist nicht richtig.
    .text = Prüfen Sie jedes Zeichen. Haben Sie neuere Codes, gelten nur diese.
recovery-codes-used = Dieser Wiederherstellungscode wurde schon verwendet.
    .text = Jeder Code funktioniert einmal. Streichen Sie ihn durch und verwenden Sie den nächsten.

## Sign-in

sign-in-title = Anmelden
sign-in-heading = Anmelden
    .or-sign-up = Anmelden oder registrieren
    .application = Bei { $name } anmelden
sign-in-to-open = Anmeldung bei { $name }
sign-in-or = oder
sign-in-send = Code per E-Mail senden
sign-in-no-scripts = Für einen Passkey müssen Sie JavaScript einschalten.
sign-in-help = Hilfe bei der Anmeldung
sign-in-help-no-passkey = Kein Passkey auf diesem Gerät?
    .text = Ihr Browser kann den auf Ihrem Telefon verwenden. Oder fordern Sie einen Code per E-Mail an.
sign-in-other-device = Neues Telefon oder Tablet?
    .text = Liegt Ihr Passkey auf einem anderen Gerät, melden Sie sich dort an, öffnen Sie „Sicherheit“ und wählen Sie „Weiteres Gerät einrichten“.
sign-in-help-no-email = Die E-Mail kommt nicht an?
    .text = Prüfen Sie die Adresse und Ihren Spam-Ordner. Wir senden nur dann einen Code, wenn die Adresse ein Konto hat oder eines erstellen darf. Ein Code gilt nur in dem Browser, der ihn angefordert hat.
sign-in-help-lost = Telefon oder Schlüssel verloren?
    .text = Fordern Sie einen Code per E-Mail an. Verwenden Sie dann eine andere Ihrer Methoden oder einen Wiederherstellungscode.
sign-in-help-locked-out = Nichts funktioniert?
    .text = Wenden Sie sich an { $contact } und bitten Sie um einen Wiederherstellungslink oder einen befristeten Zugangscode.
sign-in-help-back = Zurück zur Anmeldung
sign-in-not-saved = Speichern Sie zuerst, was Sie eingerichtet haben.
    .text = Wenn Sie sich jetzt anmelden, werden die Faktoren dieser Sitzung gelöscht. Speichern Sie sie stattdessen in einem neuen Konto.
sign-in-wrong-address = Falsche Adresse? Ändern
sign-in-second-heading = Mit einer zweiten Methode bestätigen
sign-in-second-intro = Sie melden sich als { $address } an.
sign-in-not-you = Das sind nicht Sie?
sign-in-signed-out = Sie sind abgemeldet.
    .text = Dieser Browser hat keinen Zugriff mehr auf Ihr Konto.
sign-in-account-deleted = Ihr Konto und alle seine Daten wurden gelöscht.
    .text = Zur Bestätigung haben wir Ihnen eine E-Mail gesendet.
sign-in-unknown-passkey = Kein Konto hat diesen Passkey.
    .text = Melden Sie sich per E-Mail an oder verwenden Sie einen anderen. Wenn dieser bisher funktioniert hat, behalten Sie ihn und wenden Sie sich an { $contact }.
enter-code-heading = Geben Sie den Code dort ein, wo Sie ihn angefordert haben
enter-code-intro = Ein Code funktioniert nur in dem Browser oder der App, in der Sie ihn angefordert haben. Wechseln Sie zu diesem Fenster und geben Sie den Code dort ein.
enter-code-start-again = Ist das Fenster geschlossen oder der Code abgelaufen, können Sie in diesem Browser einen neuen Code anfordern.
enter-code-continue = In diesem Browser fortfahren
sign-in-address-taken = Für diese Adresse wird gerade ein Konto angelegt.
    .text = Sind Sie das selbst, machen Sie im anderen Fenster weiter. Sonst warten Sie 10 Minuten und fordern Sie einen neuen Code an.

## Challenge

challenge-others = Andere Möglichkeiten
challenge-locked-label = Gesperrt: zu viele falsche Versuche
challenge-no-factor = Sie können nichts davon verwenden?
challenge-no-factor-text = Mit Ihrer E-Mail-Adresse allein können Sie sich nicht anmelden. Haben Sie alle anderen Methoden verloren, wenden Sie sich an { $contact }.
challenge-code-hint = Leerzeichen sind erlaubt.
challenge-confirm = Bestätigen
challenge-email-send = Code senden
challenge-email-goes-to = Wir senden einen Code an { $address }, die E-Mail-Adresse dieses Kontos.
challenge-locked = Diese Methode ist nach zu vielen falschen Versuchen gesperrt.
    .text = Verwenden Sie unten eine andere Methode. Danach ist auch diese wieder entsperrt.
    .only-factor = Sie haben keine andere Methode. Wenden Sie sich an { $contact }, um sie zu entsperren.
challenge-unsupported = Ihre Anmeldemethode kann zurzeit nicht verwendet werden.
    .text = Sie wurde in einer neueren Version dieses Portals hinzugefügt, und diese Version kann sie nicht prüfen. Versuchen Sie es später noch einmal, oder wenden Sie sich an { $contact }.

## Step-up

step-up-title = Identität bestätigen
step-up-heading = Bestätigen Sie Ihre Identität
step-up-intro-application = { $host } verlangt, dass Sie Ihre Identität bestätigen.
step-up-intro-change = Sie möchten Ihr Konto ändern. { step-up-reason }
step-up-intro-remove-factor = Sie möchten eine Anmeldemethode entfernen. { step-up-reason }
step-up-intro-recovery-codes = Sie möchten neue Wiederherstellungscodes abrufen. { step-up-reason }
step-up-intro-change-address = Sie möchten Ihre E-Mail-Adresse ändern. { step-up-reason }
step-up-intro-end-other-sessions = Sie möchten Ihre anderen Sitzungen beenden. { step-up-reason }
step-up-intro-export = Sie möchten Ihre Daten exportieren. { step-up-reason }
step-up-intro-delete-account = Sie möchten Ihr Konto löschen. { step-up-reason }
step-up-reason = Liegt Ihre letzte Bestätigung mehr als 10 Minuten zurück, fragen wir noch einmal nach.
step-up-back = Abbrechen und nichts ändern
step-up-confirmed-heading = Identität bestätigt
step-up-confirmed-intro = Sie können jetzt abschließen, was Sie begonnen haben.
step-up-submit-remove-factor = „{ $name }“ entfernen
step-up-submit-recovery-codes = Neue Wiederherstellungscodes abrufen
step-up-submit-send-code = Code an { $address } senden
step-up-submit-end-other-sessions = Andere Sitzungen beenden
step-up-submit-export = Daten exportieren
step-up-submit-delete-account = Konto löschen
step-up-confirmed = Identität bestätigt.
    .text = In den nächsten 10 Minuten fragen wir nicht noch einmal. Sie können jetzt abschließen, was Sie begonnen haben.

## Account recovery

recovery-address-restored = Ihre E-Mail-Adresse wurde wiederhergestellt.
    .text = Melden Sie sich an und fügen Sie einen zweiten Faktor hinzu.
recovery-title = Konto wiederherstellen
recovery-intro = Wir senden einen Code an { $address }. Danach können Sie neue Anmeldemethoden hinzufügen.
recovery-have-factor-ready = Halten Sie Ihren Sicherheitsschlüssel oder Ihre Authenticator-App bereit. Sie haben 10 Minuten Zeit.
recovery-ends-sessions = Alle anderen Sitzungen enden. App-Passwörter und ausgesetzte Methoden werden entfernt.
recovery-single-use = Dieser Link funktioniert einmal.
recovery-link-invalid = Er wurde verwendet, ersetzt oder ist abgelaufen. Bitten Sie { $contact } um einen neuen.
access-code-use = Zugangscode verwenden
access-code-begin = Zuerst senden wir Ihnen einen Code per E-Mail. Danach geben Sie Ihren befristeten Zugangscode ein. Falls Sie keinen haben, wenden Sie sich an { $contact }.
access-code-heading = Geben Sie Ihren Zugangscode ein
access-code-intro = Haben Sie ein Telefon oder einen Schlüssel verloren, bitten Sie { $contact } um einen befristeten Zugangscode.
    .no-factor = Ihr Konto hat keinen nutzbaren zweiten Faktor. Bitten Sie { $contact } um einen befristeten Zugangscode, falls Sie noch keinen haben.
access-code-label = Befristeter Zugangscode
    .hint = 20 Ziffern. Leerzeichen sind erlaubt.
access-code-malformed = Ein Zugangscode hat 20 Ziffern.
    .text = Prüfen Sie, ob es fünf Vierergruppen sind. Es ist nicht der Code aus der E-Mail.
access-code-wrong = Dieser Zugangscode ist falsch oder nicht mehr gültig.
    .text = Vergleichen Sie die Ziffern noch einmal. Stimmen sie, bitten Sie { $contact } um einen neuen Code.

## Account

lost-title = Telefon oder Schlüssel verloren?

## “This wasn’t me” reports

recovery-link-invalid-heading = Dieser Link funktioniert nicht mehr

## Organisations: what people see

role-help-desk = Helpdesk
email-code-only-if-invited = Aus Ihrem Netzwerk wurden viele Codes angefordert
    .text = Wir haben nur dann einen Code gesendet, wenn diese Adresse ein Konto hat oder eingeladen ist, eines zu erstellen. Kommt keine E-Mail an, versuchen Sie es in einer Stunde erneut.
step-up-intro-admin = Sie möchten die Verwaltungskonsole verwenden. Verwenden Sie den Sicherheitsschlüssel, der für Ihre Rolle bestätigt wurde.
step-up-not-confirmed = „{ $name }“ ist nicht für Ihre Rolle bestätigt.
    .text = Der Schlüssel meldet Sie an, öffnet aber nicht die Verwaltungskonsole. Bestätigen Sie ihn oder verwenden Sie einen bestätigten Schlüssel.
    .link = „{ $name }“ für Ihre Rolle bestätigen
step-up-not-approved = „{ $name }“ wartet auf die Freigabe.
    .text = Der Schlüssel meldet Sie an, genügt hierfür aber nicht. Lassen Sie ihn freigeben oder verwenden Sie einen freigegebenen Schlüssel.
    .link = So wird er freigegeben
step-up-needs-mailbox = Hierfür ist auch ein Code per E-Mail nötig. Er zeigt, dass Ihre Adresse noch Ihnen gehört.
step-up-needs-stronger = Ihr Code wurde angenommen, aber hierfür ist eine stärkere Methode nötig.
step-up-needs-newer = Ihre letzte Bestätigung wurde angenommen, aber hierfür ist eine neue nötig.

## Admin console

admin-role = Rolle
admin-account = Konto
admin-fingerprint = Fingerabdruck
admin-grant-role = Rolle vergeben
    .hint = Die Rolle gilt nur mit einem bestätigten Schlüssel. Bitten Sie die Person, Ihnen seinen Fingerabdruck vorzulesen, jetzt oder später.
admin-action = Aktion
