## Steps and progress

step-email = E-Mail-Code
    .summary = Postern sendet einen Einmalcode an Ihre E-Mail-Adresse.
step-totp = Authenticator-App
    .summary = Ihr Telefon zeigt alle 30 Sekunden einen neuen Code.
step-hotp = Hardware-Token
    .summary = Ein kleines Gerät zeigt bei jedem Knopfdruck einen neuen Code.
step-passkey = Passkey
    .summary = Ihr Gerät meldet Sie an, ohne einen Code, den jemand stehlen könnte.
factor-list = Methoden
factor-verified = Bestätigt
factor-not-tried = Noch nicht getestet
factor-next = Als Nächstes
factor-first = Hier starten
factor-step = Schritt { $number }
walkthrough-results = Ergebnisse ansehen
    .so-far = Bisherige Ergebnisse ansehen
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
walkthrough-deletes = Alles, was Sie in dieser Sitzung eingerichtet haben, wird gelöscht. Wenn Sie Einträge in Ihrer Authenticator-App oder Passkeys in Ihrem Passwortmanager angelegt haben, löschen Sie diese bitte selbst.
walkthrough-end-deleting = Löschen und beenden
walkthrough-start-over-deleting = Löschen und neu beginnen

## Overview

home-title = Startseite
walkthrough-title = Rundgang
walkthrough-heading = Vier Wege, Ihre Identität zu bestätigen
walkthrough-intro = Postern ist ein selbst betriebenes Portal für Multi-Faktor-Authentifizierung (MFA). Testen Sie jede Anmeldemethode, sehen Sie, wie sie funktioniert, und greifen Sie sie dann an.
    .real = { walkthrough-intro } Was Sie hier einrichten, wird nach 60 Minuten gelöscht.
walkthrough-intro-account = Was Sie hier hinzufügen, wird in Ihrem Konto gespeichert.
walkthrough-heading-verified = Alle vier Methoden funktionieren
walkthrough-intro-verified = Sie können sie verwenden, bis die Sitzung endet.
walkthrough-keep = In einem Konto speichern
walkthrough-keep-text = Ohne Konto werden Ihre Anmeldemethoden gelöscht, wenn die Sitzung endet.
walkthrough-start = Rundgang starten
    .text = Sie brauchen kein Konto.
walkthrough-progress = Sie haben { $verified } von { $total } Methoden bestätigt.
systems-heading = Außerdem in Postern
system-mfa-api = MFA-API
    .text = Lassen Sie Menschen sich mit E-Mail-Codes, Authenticator-Apps oder Passkeys bei Ihrer eigenen Anwendung anmelden.
system-vault = Tresor
    .text = Bewahren Sie Ihre Zwei-Faktor-Codes für andere Websites verschlüsselt an einem Ort auf, und nutzen Sie sie in jedem Browser.
system-quorum = Quorum
    .text = Schützen Sie ein wichtiges Konto so, dass niemand den Anmeldecode erhält, bevor genug Personen zustimmen.

## Results

results-title = Ihre Ergebnisse
results-attacks = Ihre Angriffe
results-heading = Sie haben { $verified } von { $total } Anmeldemethoden ausprobiert
results-intro = Welche dieser Methoden würden einen Angreifer aufhalten?
results-worked = Gelungene Angriffe: { $worked } von { $total }
    .passkey = Eine gefälschte Website kann jeden Code weitergeben, aber Ihren Passkey nicht verwenden.
    .codes = Eine gefälschte Website kann jeden Code weitergeben. Probieren Sie einen Passkey aus.
results-run = Greifen Sie jetzt an
    .text = Die Angriffe sind simuliert, und das Opfer der gefälschten Website ist erfunden.
    .skip = Direkt zur Beispielfirma
    .all = { $count ->
        [one] Angriff starten
       *[other] Alle { $count } Angriffe starten
    }
    .more = { $count ->
        [one] Letzten Angriff starten
       *[other] { $count } weitere Angriffe starten
    }
results-replay = Jemand verwendet Ihren Code oder Ihre Signatur erneut.
results-phishing = Eine gefälschte Website leitet Code oder Signatur weiter.
results-not-run = Noch nicht gestartet
results-removed = Entfernt
results-restarted = Sie befinden sich in einer neuen Sitzung.
    .text = Ihre Sitzung war fast abgelaufen, als Sie mit der Anmeldung begannen, daher haben wir eine neue gestartet. Die ausprobierten Methoden sind mit der alten Sitzung abgelaufen.
    .method = Abgelaufen
results-do-step = Zu diesem Schritt
results-ends = Endet in { $time }
    .elapsed = Beendet
results-store = Speicher
    .embedded = Eingebettet, verschlüsselt
    .redis = Redis, verschlüsselt
results-holds = Enthält
    .nothing = Noch nichts
    .address = Ihre E-Mail-Adresse
    .emails = Die E-Mails der Demo
    .answers = Ihre gesendeten Codes und Signaturen, für die Wiederholungsangriffe
    .outcomes = Diese Ergebnisse
    .methods = { $count ->
        [one] Ihre Anmeldemethode
       *[other] Ihre { $count } Anmeldemethoden
    }
results-deleted = Ihre Daten werden gelöscht, wenn die Sitzung endet.
results-save = Behalten Sie Ihre Anmeldemethoden
    .text = Ohne Konto werden sie gelöscht, wenn diese Sitzung endet.
results-sign-in = Schützen Sie jetzt Ihr eigenes Konto
    .text = Melden Sie sich an, und fügen Sie Ihrem Konto einen Passkey oder eine Authenticator-App hinzu.
    .button = Anmelden
results-install = Betreiben Sie es auf Ihrem eigenen Server.

## Comparison of methods

comparison-heading = Fakten, hier nicht getestet
comparison-method = Methode
comparison-mailbox = Jemand liest Ihr Postfach
comparison-server = Jemand kopiert die Daten des Servers und entschlüsselt sie
comparison-every-code = Erhält jeden Code
    .text = Jeder Code kommt per E-Mail.
comparison-no-code = Erhält keinen Code
    .text = Diese Codes kommen nie per E-Mail.
comparison-no-key = Erhält keinen Schlüssel
    .text = Der Schlüssel steht in keiner E-Mail.
comparison-recent-codes = Erhält nur aktuelle Codes
    .text = Sie verfallen nach { $lifetime }.
comparison-future-codes = Erhält jeden künftigen Code
    .text = Der Server speichert den geheimen Schlüssel.
comparison-public-key = Erhält nur den öffentlichen Schlüssel
    .text = Damit kann sich niemand anmelden.
    .demo-key = Damit kann sich niemand anmelden. Der Demo-Schlüssel ist eine Ausnahme, denn auch sein privater Schlüssel liegt auf dem Server.
comparison-guessing = Warum Raten scheitert:
    .text = Nur wenige von einer Million Codes stimmen, und Sie haben nur wenige Versuche. Ein E-Mail-Code verfällt nach { $tries } Fehlversuchen. Bei App und Token müssen Sie nach { $wait } falschen Codes warten. Nach { $lock } wird die App oder das Token gesperrt.

## The diagram of each step

diagram-label = So funktioniert es
diagram-travels = Unterwegs
diagram-server = Auf dem Server
diagram-code = Der Code
    .same-browser = Sie tippen ihn im selben Browser ein.

## Attacks

attack-heading = Versuchen Sie jetzt einen Angriff
attack-replay = Wiederholung
    .heading = Wiederholungsangriff
    .button = Wiederholung simulieren
    .code = Jemand kopiert den Code, den Sie gerade verwendet haben, und sendet ihn erneut an den Server.
    .passkey = Jemand kopiert die Signatur, die Ihr Passkey gerade erzeugt hat, und sendet sie erneut an den Server.
attack-phishing = Phishing
    .heading = Phishing-Angriff
    .button = Phishing simulieren
    .code = Jemand tippt seinen Code auf einer gefälschten Website ein, die ihn an die echte weiterleitet.
    .passkey = Jemand verwendet seinen Passkey auf einer gefälschten Website, die die Signatur an die echte weiterleitet.
attack-copy = Fremde Kopie
    .accepted = Von Ihnen verwendet um
attack-worked = Angriff gelungen
attack-refused = Angriff abgewehrt
attack-relayed = Der Server erkennt nicht, wo ein Code eingetippt wurde.
    .email = Der Angreifer hat auf der echten Website eine Anmeldung als das Opfer begonnen. Das Opfer hat den Code aus der E-Mail dann auf der gefälschten Website eingegeben.
    .text = Bei einem echten Angriff wäre der Angreifer jetzt als das Opfer angemeldet.
    .entered = Eingabe auf
    .meant-for = Bestimmt für
attack-used = Jeder Code gilt nur einmal.
    .passkey = Jede Signatur gilt nur einmal.
    .text = Der Server hatte diesen Nachweis schon von Ihnen angenommen.
attack-wrong-site = Die Signatur nennt die gefälschte Website.
    .text = Ein echter Browser böte den Passkey dort gar nicht an.
    .signed-for = Signiert für
    .expected = Erwartet
attack-invalid = Die Kopie des Angreifers gilt nicht mehr.
    .text = Der Code oder die Signatur ist abgelaufen, bevor der Angreifer die Kopie gesendet hat.

## Step: email code

email-code-ask-heading = E-Mail-Adresse bestätigen
email-code-ask-intro = Wir senden Ihnen per E-Mail einen Code, den Sie hier eingeben.
email-code-demo = Geben Sie eine beliebige Adresse ein. Die Demo sendet keine E-Mail, sondern zeigt den Code auf dieser Seite an.
    .sent = Im Demo-Posteingang liegt ein Code für { $address }.
    .heading = Sehen Sie in den Demo-Posteingang
email-code-address-hint = Wir löschen Ihre Adresse, wenn die Sitzung endet.
email-code-manage = Erneut prüfen oder Adresse ändern
email-code-another = Andere Adresse verwenden
email-code-verified-heading = Ihre E-Mail-Adresse ist bestätigt
email-code-lesson = Der Server mailt Ihnen einen zufälligen Code, und Sie tippen ihn wieder ein. Wer Ihre E-Mails lesen kann, kann das auch.
diagram-mailbox = Im Postfach
    .email = Eine E-Mail an Sie
diagram-random-code = Ein zufälliger Code
    .text = Jede E-Mail enthält einen neuen.
diagram-hash = Ein Hash des Codes
    .text = Er gilt einmal, binnen { $lifetime }.
email-code-again = Erneut bestätigen
email-code-already-used = Dieser Code wurde schon verwendet.
    .text = Die Adresse ist bestätigt, vielleicht in einem anderen Tab.

## Steps: TOTP and HOTP

oath-show = QR-Code anzeigen
oath-advanced-warning = Manche Apps unterstützen nur die Standardwerte. Prüfen Sie, was Ihre App unterstützt, bevor Sie die Werte ändern.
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
explain-heading = Wie Ihr eigener Code berechnet wurde
explain-time-step = Zeitschritt
    .text = Unixzeit geteilt durch { $period } Sekunden
explain-counter = Zählerstand
    .text = Beide Seiten zählen die Codes
explain-hmac = Berechnet aus der Zahl darüber und dem geheimen Schlüssel
explain-truncation = Kürzung
    .text = Postern nimmt die vier markierten Bytes des HMAC und lässt ihr höchstes Bit weg. Die letzte Hexadezimalziffer des HMAC gibt an, wo sie beginnen, hier bei Byte { $offset }.
explain-code = Code
    .text = Die letzten { $digits } Ziffern dieser Zahl sind Ihr Code
totp-lesson = Alle { $period } Sekunden berechnen Ihr Telefon und der Server je einen neuen Code aus demselben geheimen Schlüssel und der Uhrzeit.
hotp-lesson = Ein Token berechnet seine Codes wie die App, zählt aber Knopfdrücke, statt eine Uhr abzulesen.
drawing-key = Ein Schlüssel
    .server = Derselbe Schlüssel
    .sent = Der Schlüssel wird einmal im QR-Code gesendet.
drawing-typed = Sie tippen den Code ein.
drawing-accepted = Code akzeptiert
drawing-not-accepted = Code abgelehnt
drawing-same-code = Beide Seiten berechnen denselben Code.
drawing-example = Diese Zeichnung verwendet einen Beispielschlüssel statt Ihres eigenen. Mit ihren Codes kann sich also niemand anmelden.
drawing-clock = Was, wenn die Uhr des Telefons falsch geht?
    .text = Verstellen Sie die Zeit und sehen Sie selbst.
    .phone = Die Uhr des Telefons
    .server = Die Uhr des Servers
    .slow = { $seconds } Sekunden zurück
    .on-time = Geht richtig
    .fast = { $seconds } Sekunden voraus
    .earlier = −{ $seconds } s
    .later = +{ $seconds } s
drawing-step = Aktuell
    .previous = Davor
    .next = Danach
drawing-window = Der Server akzeptiert diese drei Codes.
    .current = Der Server akzeptiert nur diesen Code.
    .counters = Der Server akzeptiert seine nächsten { $count } Codes.
drawing-ahead =
    { $count ->
        [one] Das Telefon ist dem Server einen Code voraus.
       *[other] Das Telefon ist dem Server zwei Codes voraus.
    }
drawing-behind =
    { $count ->
        [one] Das Telefon liegt einen Code hinter dem Server.
       *[other] Das Telefon liegt zwei Codes hinter dem Server.
    }
drawing-counter = Was, wenn Sie den Knopf drücken, ohne sich anzumelden?
    .text = Probieren Sie es aus.
    .token = Der Zähler des Tokens
    .server = Der Zähler des Servers
    .in-sync = Synchron
    .press = Drücken
    .press-often = { $count }-mal
    .reset = Von vorn
drawing-presses =
    { $count ->
        [one] { $count } Knopfdruck voraus
       *[other] { $count } Knopfdrücke voraus
    }
drawing-skipped =
    { $count ->
        [one] Sie haben { $count } Code übersprungen. Der Server holt beim Anmelden auf.
       *[other] Sie haben { $count } Codes übersprungen. Der Server holt beim Anmelden auf.
    }
drawing-too-far = Das Token ist zu weit voraus. Zwei aufeinanderfolgende Codes synchronisieren es wieder.
oath-name = Name
oath-setting = Einstellungen
oath-not-used = nur beim Hinzufügen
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
    .text = Erzeugen Sie bei der nächsten Anmeldung einen neuen Code.
hotp-removed = Das Hardware-Token ist entfernt.
    .text = Löschen Sie den Eintrag auch in Ihrer App.

## Step: passkey

refusal-too-many-keys = Sie können keinen weiteren Passkey registrieren.
    .text = Sie haben die Höchstzahl erreicht. Entfernen Sie zuerst einen Ihrer Passkeys.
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
webauthn-second = Registrieren Sie einen zweiten Passkey auf einem anderen Gerät, falls Sie diesen verlieren.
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
    .user-present = Er hat geprüft, dass ihn jemand berührt, aber nicht nach PIN, Fingerabdruck oder Gesicht gefragt.
manage-renamed = Der Name ist gespeichert.
    .text = Der Name erscheint nur in diesem Portal, nicht auf Ihrem Gerät.
webauthn-removed = Der Passkey ist entfernt.
    .text = Ihr Passwortmanager oder Sicherheitsschlüssel führt ihn vielleicht noch. Sie können ihn dort löschen.
webauthn-insecure-origin = Unter dieser Adresse erlauben Browser keine Passkeys.
    .text = Passkeys brauchen eine https-Adresse mit einem Domainnamen oder localhost.
webauthn-browser-unsupported = Dieser Browser unterstützt den Passkey nicht.
    .text = Verwenden Sie einen Browser wie Safari oder Chrome oder eine andere Methode.
passkey-step-create = Passkey erstellen
    .intro = Ein Passkey funktioniert nur auf der Website, für die er erstellt wurde. Es gibt keinen Code, den Sie verraten könnten.
passkey-step-own = Gerät oder Sicherheitsschlüssel
    .create = Ihr Browser fragt Sie zweimal: zuerst, um den Passkey zu erstellen, und dann, um ihn auszuprobieren.
    .sign = Ihr Browser fragt Sie noch einmal, um den neuen Passkey auszuprobieren.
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
passkey-lesson = Ihr Passkey signiert eine zufällige Challenge zusammen mit der Adresse der Website. Der Server prüft die Signatur, könnte aber nie selbst eine erzeugen.
diagram-device = Im Gerät
    .demo-key = Im echten Gerät
diagram-private-key = Privater Schlüssel
    .text = Die Website erhält ihn nie.
    .synced = Dieser private Schlüssel kann mit Ihren anderen Geräten synchronisiert werden.
    .demo-key = Der Demo-Schlüssel ist simuliert, daher liegt sein privater Schlüssel auf dem Server.
diagram-public-key = Öffentlicher Schlüssel
    .sent = Der öffentliche Schlüssel
    .text = Er wird nur einmal gesendet.
diagram-challenge = Challenge
    .sent = Eine Challenge
    .text = Sie ist bei jeder Anmeldung neu.
diagram-site = Besuchte Website
    .demo-key = Signiert für
    .server = Eigene Adresse
diagram-signature = Signatur
    .sent = Die Signatur
    .valid = Signatur akzeptiert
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
install-intro = Sie brauchen einen Linux-Server und einen Hostnamen, der auf ihn zeigt. Ist das Portal nicht nur für Ihren Haushalt gedacht, brauchen Sie auch einen Mailserver. Vier Befehle führen dann zur Verwaltungskonsole.
install-package = Mit dem Debian-Paket
    .build = Bauen Sie das Paket in diesem Checkout mit { $command }.
    .run = Es liegt dann in { $folder }. Kopieren Sie es auf Ihren Server und führen Sie dort diese Befehle aus.
install-compose = Mit Docker Compose
    .build = Bauen Sie das Image in diesem Checkout.
    .run = Führen Sie dann diese Befehle im Ordner von { $file } aus.
install-step-install = Installiert Postern und seinen Dienst.
install-step-volumes = Legt die Volumes für den Hauptschlüssel und die Sicherungen an.
install-step-init = Fragt nach Organisation, Adresse, Mailserver und TLS und schreibt die Konfiguration.
install-step-start = Startet Postern.
install-step-link = Gibt einen Link aus. Öffnen Sie ihn innerhalb von 30 Minuten, um den ersten Administrator anzulegen.
install-guide = Die vollständige Anleitung liegt in diesem Checkout: { $file }
