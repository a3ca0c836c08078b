## Steps and progress

step-email = E-Mail-Code
    .technical = E-Mail
    .summary = Ein Code an Ihre E-Mail-Adresse.
step-totp = Authenticator-App
    .technical = TOTP
    .summary = Alle 30 Sekunden ein neuer Code auf Ihrem Telefon.
step-hotp = Hardware-Token
    .technical = HOTP
    .summary = Bei jedem Drücken ein neuer Code.
step-passkey = Passkey
    .technical = WebAuthn
    .summary = Ihr Gerät oder ein Sicherheits­schlüssel. Schützt vor Phishing.
factor-list = Methoden
factor-skipped = Übersprungen
factor-verified-at = Bestätigt um { $time }
factor-next = Als Nächstes
factor-first = Hier starten
factor-step = Schritt { $number }
factor-short-verified-at = bestätigt um { $time }
factor-short-next = als Nächstes
factor-short-skipped = übersprungen
walkthrough-results = Ergebnisse ansehen
    .so-far = Bisherige Ergebnisse
walkthrough-continue = Weiter
walkthrough-skip = Diesen Schritt überspringen
    .last = Überspringen und Ergebnisse ansehen

## Session

session-label = Ihre Sitzung
session-bar = Verbleibende Zeit dieser Sitzung
session-end = Sitzung beenden
session-start-over = Von vorn beginnen
session-ends = Sitzung endet in { $time }
    .elapsed = Diese Sitzung ist beendet.
session-account-label = Ihr Konto
session-signed-in-as = Angemeldet als { $address }
session-sign-out = Abmelden
session-level = Stufe { $level } von 3
session-level-meaning = E-Mail ergibt Stufe 1, ein zweiter Faktor Stufe 2 und ein Passkey Stufe 3.
walkthrough-deletes = Alles, was Sie in dieser Sitzung eingerichtet haben, wird gelöscht. Löschen Sie auch die zugehörigen Einträge in Ihrer Authenticator-App und die Passkeys in Ihrem Passwortmanager.
walkthrough-end-deleting = Löschen und beenden
walkthrough-start-over-deleting = Löschen und neu beginnen

## Overview

home-title = Startseite
walkthrough-title = Rundgang
walkthrough-heading = Vier Wege, Ihre Identität zu bestätigen
walkthrough-intro = Testen Sie jede Methode der Multi-Faktor-Authentifizierung (MFA) und greifen Sie sie dann an. Was Sie hier einrichten, wird nach 60 Minuten gelöscht.
walkthrough-intro-account = Was Sie hier hinzufügen, wird in Ihrem Konto gespeichert.
walkthrough-heading-verified = Alle vier Methoden funktionieren
walkthrough-intro-verified = Sie können sie verwenden, bis die Sitzung endet.
walkthrough-keep = In einem Konto speichern
walkthrough-keep-text = Sonst wird alles gelöscht, wenn die Sitzung endet.
walkthrough-intro-demo = Postern ist ein selbst betriebenes Portal für Multi-Faktor-Authentifizierung (MFA). Testen Sie jede Anmeldemethode und greifen Sie sie dann an.
walkthrough-start = Rundgang starten
    .text = Testen Sie alle vier in einer Sitzung von 60 Minuten.
walkthrough-progress = Bestätigte Methoden: { $verified } von { $total }

## Results

results-title = Ihre Ergebnisse
results-attacks = Ihre Angriffe
results-heading = Sie haben { $verified } von { $total } Anmeldemethoden ausprobiert
results-intro = Welche davon würden einen Angreifer aufhalten?
results-worked = Gelungene Angriffe: { $worked } von { $total }
    .passkey = Eine gefälschte Website kann jeden Code weitergeben, aber Ihren Passkey nicht verwenden.
    .codes = Eine gefälschte Website kann jeden Code weitergeben. Probieren Sie einen Passkey aus.
results-run = Greifen Sie jetzt an
    .text = Simulierte Angriffe, echte Regeln.
    .skip = Direkt zur Beispielfirma
    .all = { $count ->
        [one] Angriff starten
       *[other] Alle { $count } Angriffe starten
    }
    .more = { $count ->
        [one] Letzten Angriff starten
       *[other] { $count } weitere Angriffe starten
    }
results-replay = Ein zweites Mal verwendet
results-phishing = Über eine gefälschte Website
results-not-run = Noch nicht gestartet
results-do-step = Schritt nachholen
results-ends = Endet in { $time }
    .elapsed = Beendet
results-store = Speicher
    .embedded = Eingebettet, verschlüsselt
    .redis = Redis, verschlüsselt
results-holds = Enthält
    .nothing = Noch nichts
    .address = Ihre E-Mail-Adresse
    .emails = Die E-Mails der Demo
    .answers = Ihre Eingaben, zum Wiederholen
    .outcomes = Diese Ergebnisse
    .methods = { $count ->
        [one] Ihre Anmeldemethode
       *[other] Ihre { $count } Anmeldemethoden
    }
results-deleted = Wird gelöscht, wenn die Sitzung endet.
results-install = Auf Ihrem eigenen Server.

## Comparison of methods

comparison-heading = Fakten, hier nicht getestet
comparison-method = Methode
comparison-mailbox = Jemand liest Ihr Postfach
comparison-server = Jemand kopiert die Daten des Servers und entschlüsselt sie
comparison-every-code = Erhält jeden Code
    .text = Er kommt dort an.
comparison-no-code = Erhält keinen Code
    .text = Das Gerät berechnet ihn.
comparison-no-key = Erhält keinen Schlüssel
    .text = Er steht in keiner E-Mail.
comparison-recent-codes = Erhält nur aktuelle Codes
    .text = Sie verfallen nach { $lifetime }.
comparison-future-codes = Erhält jeden künftigen Code
    .text = Dort liegt der geheime Schlüssel.
comparison-public-key = Erhält nur den öffentlichen Schlüssel
    .text = Er kann nicht signieren.
    .demo-key = Er kann nicht signieren. Nur beim Demo-Schlüssel liegt auch der private dort.
comparison-guessing = Warum Raten scheitert:
    .text = Von einer Million Codes gelten nur wenige. { $tries } Fehlversuche entwerten einen E-Mail-Code. Bei App oder Token führen { $wait } in Folge zu einer Wartezeit und { $lock } zur Sperre.

## The diagram of each step

diagram-label = So funktioniert es
diagram-travels = Unterwegs
diagram-server = Auf dem Server
diagram-code = Der Code
    .typed = von Ihnen getippt
    .same-browser = im selben Browser getippt
diagram-match = Passt

## Attacks

attack-replay = Wiederholung
    .heading = Wiederholungsangriff
    .button = Noch einmal senden
    .code = Jemand kopiert Ihren alten Code.
    .passkey = Jemand kopiert Ihre Signatur.
attack-phishing = Phishing
    .heading = Phishing-Angriff
    .button = Über eine gefälschte Seite senden
    .code = Eine falsche Seite gibt den Code eines fiktiven Opfers weiter.
    .passkey = Eine falsche Seite gibt die Signatur eines fiktiven Opfers weiter.
    .prompt = Passkey verwenden
    .drawing = Eine simulierte Kopie der Anmeldeseite unter { $site }
attack-copy = Fremde Kopie
attack-simulated = Simuliert
attack-worked = Angriff gelungen
attack-refused = Angriff abgewehrt
attack-relayed = Ein Code verrät nicht, wo er eingegeben wurde.
    .email = Die falsche Seite hat diesen Code selbst angefordert.
    .text = Der Angreifer käme jetzt ins Konto des fiktiven Opfers.
    .entered = Eingabe auf
    .meant-for = Bestimmt für
attack-used = Ein Code gilt nur einmal.
    .passkey = Eine Challenge gilt nur einmal.
    .text = Dies war der zweite Versuch.
attack-wrong-site = Signiert wurde für die falsche Seite.
    .text = Ein echter Browser böte den Passkey dort gar nicht an.
    .signed-for = Signiert für
    .expected = Erwartet
attack-invalid = Die Kopie gilt nicht mehr.
    .text = Ihre Zeit ist abgelaufen.

## Step: email code

email-code-ask-heading = E-Mail-Adresse bestätigen
email-code-ask-intro = Wir senden Ihnen per E-Mail einen Code, den Sie hier eingeben.
email-code-demo = Jede Adresse genügt. Die Demo zeigt den Code hier an.
    .sent = Dort liegt ein Code für { $address }.
    .heading = Sehen Sie in den Demo-Posteingang
email-code-address-hint = Wir löschen Ihre Adresse, wenn die Sitzung endet.
email-code-manage = Erneut prüfen oder Adresse ändern
email-code-another = Andere Adresse verwenden
email-code-verified-heading = E-Mail-Adresse bestätigt
email-code-lesson = Wer Ihre E-Mails lesen kann, besteht diesen Schritt.
diagram-mailbox = Im Postfach
    .email = Eine E-Mail an Sie
diagram-random-code = Ein Zufallscode
    .text = jedes Mal neu, per E-Mail
diagram-hash = Der Code, unkenntlich
    .text = einmal gültig, binnen { $lifetime }
email-code-again = Erneut bestätigen
email-code-already-used = Dieser Code wurde schon verwendet.
    .text = Die Adresse ist bestätigt, vielleicht in einem anderen Tab.

## Steps: TOTP and HOTP

oath-show = QR-Code anzeigen
oath-advanced-warning = Manche Apps unterstützen nur die Standardwerte. Prüfen Sie Ihre App, bevor Sie sie ändern.
oath-algorithm = Algorithmus
oath-digits = Ziffern
oath-confirm = Bestätigen
oath-key-expires = Dieser Schlüssel läuft in { $time } ab, wenn Sie keinen Code eingeben.
    .elapsed = Dieser Schlüssel ist abgelaufen. Beginnen Sie noch einmal.
oath-restart = Einstellungen ändern oder von vorn beginnen
oath-restart-text = Dieser Schlüssel wird gelöscht. Haben Sie ihn schon gescannt, löschen Sie den Eintrag auch in Ihrer App.
oath-start-over = Von vorn beginnen
oath-verify = Prüfen
oath-verified = Der Code ist richtig.
    .text = Jeder Code gilt einmal.
explain-heading = So wurde Ihr Code berechnet
explain-time-step = Zeitschritt
    .text = Unixzeit geteilt durch { $period } Sekunden
explain-counter = Zählerstand
    .text = Beide Seiten zählen die Codes
explain-hmac = Aus dieser Zahl und dem geheimen Schlüssel berechnet
explain-truncation = Kürzung
    .text = Die vier markierten Bytes ohne das höchste Bit. Die letzte Ziffer des HMAC nennt ihren Offset: { $offset }.
explain-code = Code
    .text = Die letzten { $digits } Ziffern stimmen
totp-lesson = Beide Seiten berechnen den Code aus Schlüssel und Uhrzeit, auch ohne Netz.
hotp-lesson = Es funktioniert wie die App, mit einem Zähler statt einer Uhr.
diagram-phone = Im Telefon
diagram-token = Im Token
diagram-secret = Geheimer Schlüssel
    .server = Derselbe Schlüssel
diagram-key = Der Schlüssel
    .text = einmal, im QR-Code
diagram-clock = Eine Uhr
    .server = Eigene Uhr
diagram-counter = Zähler: { $counter }
    .text = +1 bei jedem Drücken
diagram-server-counter = Sein Zähler: { $counter }
    .text = holt beim Anmelden auf
experiment-works = Würde gelten
experiment-fails = Würde scheitern
experiment-clock = Uhr verstellen
    .badge = Fiktives Telefon
    .slow = { $seconds } s nach
    .on-time = Genau
    .fast = { $seconds } s vor
    .rule = Codes wechseln alle { $period } Sekunden. Auch der vorige und der nächste gelten.
    .strict-rule = Codes wechseln alle { $period } Sekunden. Nur der aktuelle gilt.
experiment-counter = Drücken, ohne sich anzumelden
    .badge = Fiktives Token
    .press = Drücken
    .press-often = { $count }-mal drücken
    .reset = Neu beginnen
    .window = Diese Zähler prüft der Server
    .rule = Übersprungene Codes: { $skipped }. Erlaubt sind bis zu { $limit }.
    .resync = Zu viele übersprungen. Zwei Codes in Folge synchronisieren das Token.
oath-name = Name
oath-setting = Einstellungen
oath-not-used = seit dem Hinzufügen nicht verwendet
oath-change = App umbenennen oder entfernen
oath-remove-text = Die Codes gelten sofort nicht mehr. Löschen Sie den Eintrag auch in Ihrer App.
layout-enlarge = Vergrößern
layout-shrink = Verkleinern

## Step: TOTP

totp-label-set-up = Authenticator-App einrichten
totp-advanced = Erweitert: Algorithmus, Ziffern, Intervall
totp-interval = Sekunden zwischen zwei Codes
totp-interval-hint = 30 bis 60.
totp-next-code = Nächster Code in { $time }.
    .elapsed = Der Code hat gewechselt.
totp-confirmed-heading = Ihre App funktioniert
totp-manage = Erneut prüfen oder App verwalten
totp-several-heading = Ihre Authenticator-Apps
totp-remove-now = Authenticator-App entfernen
totp-setting = { $algorithm }, { $digits } Ziffern, alle { $period } Sekunden
totp-other-app = Dieser Code ist aus einer App, die schon eingerichtet ist.
    .text = Geben Sie den Code ein, den Ihre App beim neuen Eintrag zeigt.
totp-removed = Die Authenticator-App ist entfernt.
    .text = Löschen Sie den Eintrag auch in Ihrer App.

## Step: HOTP

hotp-label-set-up = Hardware-Token einrichten
hotp-advanced = Erweitert: Algorithmus, Ziffern, Zähler, übersprungene Codes
hotp-counter = Anfangszähler
hotp-counter-hint = Eine ganze Zahl ab 0.
hotp-look-ahead = Codes, die übersprungen werden dürfen
hotp-look-ahead-hint = 5 bis 10.
hotp-next-code = Der Code gilt, bis Sie ihn verwenden.
hotp-confirmed-heading = Ihr Hardware-Token funktioniert
hotp-manage = Erneut prüfen oder Token verwalten
hotp-counter-next = Nächster Zähler
hotp-remove-now = Hardware-Token entfernen
hotp-setting = { $algorithm }, { $digits } Ziffern, bis zu { $look_ahead } Codes dürfen übersprungen werden
hotp-scan-setting = { $algorithm }, { $digits } Ziffern, ab Zähler { $counter }
hotp-resync = Token nicht synchron?
hotp-resync-hint = Erzeugen Sie zwei Codes direkt nacheinander und geben Sie beide ein.
hotp-wrong = Dieser Code ist nicht richtig.
    .text = Geben Sie den neuesten Code ein. Haben Sie viele Codes erzeugt, ohne sie einzugeben, synchronisieren Sie Ihr Token unten.
hotp-in-sync = Ihr Token ist synchronisiert.
    .text = Erzeugen Sie das nächste Mal einen neuen Code.
hotp-removed = Das Hardware-Token ist entfernt.
    .text = Löschen Sie den Eintrag auch in Ihrer App.

## Step: passkey

refusal-too-many-keys = Sie können keinen weiteren Passkey registrieren.
    .text = Entfernen Sie zuerst einen.
passkey-add-heading = Passkey hinzufügen
webauthn-no-scripts-text = Passkeys brauchen JavaScript. Die anderen Methoden funktionieren ohne.
webauthn-no-scripts-link = Andere Methode wählen
webauthn-kinds = Sie können einen Sicherheitsschlüssel mit USB oder NFC verwenden, Ihr Telefon oder Fingerabdruck, Gesicht oder PIN dieses Geräts.
webauthn-unverified-heading = Passkey ausprobieren
webauthn-unverified-intro = Der Passkey ist registriert. Verwenden Sie ihn noch einmal, um zu prüfen, ob er funktioniert.
webauthn-verified-heading = Ihre Passkeys
webauthn-verified-intro = Sie können jeden davon verwenden.
webauthn-name = Name des Passkeys (optional)
webauthn-name-hint = Daran unterscheiden Sie Ihre Passkeys.
webauthn-register = Passkey registrieren
webauthn-register-another = Weiteren Passkey registrieren
webauthn-try-now = Jetzt ausprobieren
webauthn-verify = Mit einem Passkey prüfen
webauthn-list = Registrierte Passkeys
webauthn-second = Ein Passkey kann verloren gehen. Registrieren Sie einen zweiten auf einem anderen Gerät.
webauthn-connection = Verbindung
webauthn-transports-smart-card = Kartenleser
webauthn-transports-internal = in ein Gerät eingebaut
webauthn-transports-hybrid = Telefon in der Nähe
webauthn-transports-unknown = unbekannt
manage-added = Hinzugefügt um
manage-last-used = Zuletzt verwendet um
webauthn-not-used = noch nicht verwendet
webauthn-user-check = Prüfung der Person
webauthn-user-verified = PIN, Fingerabdruck oder Gesicht
webauthn-touched = nur Berühren
webauthn-use = Verwendung
webauthn-signs-in-alone = meldet ohne E-Mail an
webauthn-second-factor-only = nur zweiter Faktor
manage-rename = Umbenennen
manage-new-name = Neuer Name
manage-save-name = Namen speichern
webauthn-save-name-label = Namen speichern: { $key }
manage-remove = Entfernen
webauthn-remove-text = Der Passkey funktioniert hier sofort nicht mehr. Sie können ihn jederzeit wieder registrieren.
webauthn-remove-now = Passkey entfernen
webauthn-remove-now-label = Passkey entfernen: { $key }
webauthn-registered = { $key } ist registriert.
    .text = Unter diesem Namen steht er in Ihrer Liste.
webauthn-verified = { $key } funktioniert.
    .user-verified = Er hat auch PIN, Fingerabdruck oder Gesicht geprüft.
    .user-present = Er hat nur geprüft, dass ihn jemand berührt.
manage-renamed = Der Name ist gespeichert.
    .text = Er gilt nur in diesem Portal.
webauthn-removed = Der Passkey ist entfernt.
    .text = Ihr Passwortmanager oder Sicherheitsschlüssel führt ihn vielleicht noch. Sie können ihn dort löschen.
webauthn-insecure-origin = Unter dieser Adresse erlauben Browser keine Passkeys.
    .text = Sie verlangen https mit einem Domainnamen oder localhost.
webauthn-browser-unsupported = Dieser Browser unterstützt den Passkey nicht.
    .text = Verwenden Sie einen neueren Browser oder eine andere Methode.
passkey-step-create = Passkey erstellen
    .intro = Ein Passkey funktioniert nur auf der Website, für die er erstellt wurde. Es gibt keinen Code, den Sie verraten könnten.
passkey-step-own = Gerät oder Sicherheitsschlüssel
    .create = Ihr Browser fragt zweimal: zum Erstellen des Passkeys, dann zum Signieren.
    .sign = Ihr Browser fragt noch einmal, um mit dem neuen Passkey eine Challenge zu signieren.
passkey-step-unsupported = Dieser Browser kann Ihren Passkey nicht verwenden.
    .text = Verwenden Sie stattdessen den Demo-Schlüssel.
passkey-step-manage = Passkeys verwalten
passkey-step-verify-or-manage = Erneut prüfen oder Passkeys verwalten
passkey-step-works = Ihr Passkey funktioniert
signed-heading = Was signiert wurde
signed-yes = Ja
signed-no = Nein
signed-presence = Anwesenheit
    .real = Eine Berührung
    .simulated = Eine Berührung (simuliert)
signed-verification = Nutzerprüfung
    .real = PIN, Fingerabdruck oder Gesicht
    .simulated = PIN oder Fingerabdruck (simuliert)
    .none = Für einen zweiten Faktor nicht nötig
signed-counter = Zähler
    .higher = Höher als zuvor
    .none = Dieser Passkey hat keinen Zähler
    .synced = Bei synchronisierten Passkeys nicht nötig
signed-key = Signiert von
    .text = Algorithmus: { $algorithm }
passkey-lesson = Der private Schlüssel signiert Challenge und Adresse. Der öffentliche prüft nur.
diagram-device = Im Gerät
    .demo-key = Im echten Gerät
diagram-private-key = Privater Schlüssel
    .text = geht nie an die Website
    .synced = Dieser private Schlüssel kann mit Ihren anderen Geräten synchronisiert werden.
    .demo-key = Der Demo-Schlüssel simuliert dies nur, auf dem Server.
diagram-public-key = Öffentlicher Schlüssel
    .sent = Öffentlicher Schlüssel
    .text = einmal
diagram-challenge = Challenge
    .sent = Challenge
    .text = jedes Mal zufällig
diagram-site = Besuchte Website
    .demo-key = Signiert für
    .server = Eigene Adresse
diagram-signature = Signatur
    .sent = Die Signatur
    .valid = Gültig
admin-approval-code = Freigabecode

## Demo: mailbox

demo-outbox-title = Postausgang
demo-outbox-intro = Die E-Mails, die Sie in dieser Sitzung angefordert haben.
demo-outbox-empty-heading = Noch keine E-Mails
demo-outbox-empty = Fordern Sie einen E-Mail-Code an. Die E-Mail erscheint dann hier.
demo-outbox-console = Ihre eigenen E-Mails und die neuesten aus der Verwaltungskonsole.
    .empty = Laden Sie in der Verwaltungskonsole jemanden ein. Die Einladung erscheint dann hier.
    .back = Verwaltungskonsole öffnen
demo-outbox-sent = An { $to }, um { $time }
demo-outbox-go = Zum E-Mail-Code
demo-use-code = Diesen Code verwenden
demo-inbox = Demo-Posteingang

## Demo: authenticator

demo-authenticator-title = Demo-Authenticator
demo-authenticator-intro = Er ersetzt die Authenticator-App auf Ihrem Telefon. Die Einträge bleiben in diesem Browser, wenn Sie sich abmelden.
demo-authenticator-counter = Code für Zählerstand { $counter }.
demo-authenticator-empty-heading = Noch keine Einträge
demo-authenticator-empty = Richten Sie in diesem Browser eine Authenticator-App oder ein Token ein. Die Codes erscheinen dann hier.
demo-authenticator-to-totp = Zur Authenticator-App
demo-authenticator-to-hotp = Zum Hardware-Token
demo-authenticator-entries = Einträge
demo-authenticator-refresh = Nächste Codes anzeigen
demo-authenticator-changes = Neuer Code in { $time }.
    .elapsed = Der Code hat gewechselt.
demo-authenticator-press = Nächsten Code erzeugen
demo-authenticator-press-label = Nächsten Code erzeugen: { $issuer }, { $account }
demo-authenticator-remove = Entfernen
demo-authenticator-remove-label = { $issuer }, { $account } entfernen
demo-authenticator-used = Verwendet
demo-authenticator-current = Aktuellen Code anzeigen

## Demo: key

demo-key = Demo-Schlüssel
    .text = Ein Sicherheitsschlüssel, den die Demo simuliert. Er braucht kein Gerät und kein JavaScript.
    .use = Demo-Schlüssel verwenden

## Installation

install-title = Postern installieren
install-intro = Sie brauchen einen Linux-Server, einen Hostnamen, der auf ihn zeigt, und einen Mailserver. Vier Befehle führen dann zur Verwaltungskonsole.
install-package = Mit dem Debian-Paket
    .build = Bauen Sie das Paket in diesem Checkout mit { $command }.
    .run = Es liegt dann in { $folder }. Kopieren Sie es auf Ihren Server und führen Sie dort diese Befehle aus.
install-compose = Mit Docker Compose
    .build = Bauen Sie das Image in diesem Checkout.
    .run = Führen Sie dann diese Befehle im Ordner von { $file } aus.
install-step-install = Installiert Postern und seinen Dienst.
install-step-init = Fragt nach Organisation, Adresse, Mailserver und TLS und schreibt die Konfiguration.
install-step-start = Startet Postern.
install-step-link = Gibt einen Link aus. Öffnen Sie ihn innerhalb von 30 Minuten, um den ersten Administrator anzulegen.
install-guide = Die vollständige Anleitung liegt in diesem Checkout: { $file }
