## Page layout

layout-sign-out = Abmelden

## Factors

factor-list = Methoden
factor-skipped = Übersprungen

## Session

session-label = Ihre Sitzung

## Home page

home-title = Startseite

## Walkthrough

walkthrough-title = Rundgang
walkthrough-heading = Vier Wege, Ihre Identität zu bestätigen
walkthrough-intro = Probieren Sie jede Art von zweitem Faktor in diesem Browser aus. Was Sie hier einrichten, wird nach 60 Minuten gelöscht.
walkthrough-intro-account = Das sind die zweiten Faktoren für Ihr Konto. Was Sie hier hinzufügen, wird in Ihrem Konto gespeichert.
walkthrough-heading-verified = Alle vier Methoden funktionieren
walkthrough-intro-verified = Sie haben jede Methode ausprobiert. Bis die Sitzung endet, können Sie jede noch einmal verwenden.
walkthrough-keep = In einem Konto speichern
walkthrough-keep-text = Sonst wird alles gelöscht, wenn die Sitzung endet.
walkthrough-intro-demo = Postern ist ein selbst betriebenes Portal, das all Ihren Anwendungen Single Sign-on bietet, mit Passkeys und zweiten Faktoren.
walkthrough-start = Rundgang starten
    .text = Testen Sie alle vier in einer Sitzung von 60 Minuten.
walkthrough-progress = Bestätigte Methoden: { $verified } von { $total }
walkthrough-company = Oder sehen Sie sich bei { $company } um, einer Beispielfirma
walkthrough-company-wait = Der erste Besuch dauert einige Sekunden.

## Walkthrough: results

results-title = Ihre Ergebnisse
results-heading = Sie haben { $verified } von { $total } Methoden ausprobiert
results-intro = Alle vier wehren eine Wiederholung ab. Nur ein Passkey schützt vor Phishing.
results-replay = Ein zweites Mal verwendet
results-phishing = Über eine gefälschte Website
results-try = Ausprobieren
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
    .totp = Den Schlüssel der App
    .hotp = Den Schlüssel des Tokens
    .passkey = Den öffentlichen Schlüssel des Passkeys
    .demo-key = Den Demo-Schlüssel
    .answers = Ihre Eingaben, zum Wiederholen
    .outcomes = Diese Ergebnisse
results-deleted = All das wird gelöscht, wenn die Sitzung endet.
results-company = Weiter in einer Firma
    .text = { $company } ist ein Beispiel mit { $count } Personen.
results-install = Auf Ihrem eigenen Server.

## Walkthrough: comparison of factors

comparison-heading = Was, wenn jemand Ihr Telefon entwendet oder Ihre E-Mails liest?
comparison-caption = Sind Sie geschützt, wenn jemand …
comparison-factor = Methode
comparison-threat-theft = Ihr Telefon entwendet
comparison-threat-mailbox = Ihr Postfach mitliest
comparison-yes = Ja
comparison-partly = Teilweise
comparison-no = Nein
comparison-email = E-Mail-Code
    .theft = Auch Ihre E-Mails sind darauf. Es kommt auf die Displaysperre an.
    .mailbox = Der Code steht in Ihrem Postfach.
comparison-totp = Authenticator-App
    .theft = Es kommt auf die Displaysperre an.
    .mailbox = Der Einrichtungsschlüssel wird nie per E-Mail gesendet.
comparison-hotp = Hardware-Token
    .theft = Ein eigenes Token ist nicht auf dem Telefon. Bei einer App kommt es auf die Displaysperre an.
    .mailbox = Der Einrichtungsschlüssel wird nie per E-Mail gesendet.
comparison-webauthn = Passkey
    .theft = Ein eigener Schlüssel ist nicht auf dem Telefon. Bei einem Passkey kommt es auf die Displaysperre an.
    .mailbox = Nichts wird per E-Mail gesendet.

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

## Demo outbox

demo-outbox-title = Postausgang
demo-outbox-intro = Die E-Mails, die Sie in dieser Sitzung angefordert haben. Die Demo zeigt sie hier, statt sie zu senden.
demo-outbox-empty-heading = Noch keine E-Mails
demo-outbox-empty = Fordern Sie einen E-Mail-Code an. Die E-Mail erscheint dann hier.
demo-outbox-console = Ihre eigenen E-Mails und die neuesten aus der Verwaltungskonsole. Die Demo zeigt sie hier, statt sie zu senden.
    .empty = Laden Sie in der Verwaltungskonsole jemanden ein. Die Einladung erscheint dann hier.
demo-outbox-sent = An { $to }, um { $time }
demo-outbox-go = Zum E-Mail-Code
demo-outbox-back = Zurück zum E-Mail-Code

## Demo authenticator

demo-authenticator-title = Demo-Authenticator
demo-authenticator-intro = Er ersetzt die Authenticator-App auf Ihrem Telefon. Die Einträge bleiben in diesem Browser, wenn Sie sich abmelden.
demo-authenticator-counter = Code für Zählerstand { $counter }.
demo-authenticator-empty-heading = Noch keine Einträge
demo-authenticator-empty = Richten Sie in diesem Browser eine Authenticator-App oder ein Token ein. Die Codes erscheinen dann hier.
demo-authenticator-to-totp = Zur Authenticator-App
demo-authenticator-to-hotp = Zum Hardware-Token
demo-authenticator-back-totp = Zurück zur Authenticator-App
demo-authenticator-back-hotp = Zurück zum Hardware-Token
demo-authenticator-entries = Einträge
demo-authenticator-refresh = Nächste Codes anzeigen
demo-authenticator-changes = Neuer Code in { $time }.
    .elapsed = Der Code hat gewechselt.
demo-authenticator-press = Nächsten Code erzeugen
demo-authenticator-press-label = Nächsten Code erzeugen: { $issuer }, { $account }
demo-authenticator-remove = Entfernen
demo-authenticator-remove-label = { $issuer }, { $account } entfernen

## Sample company

sample-company-employee = Als Mitarbeiterin anmelden
    .text = Mehrere Anwendungen mit einer Anmeldung öffnen.
sample-company-console = Verwaltungskonsole öffnen
    .text = { $count } Personen, ihre Gruppen und ihre Anwendungen verwalten.
sample-company-intro = Eine Beispielfirma, die Postern einsetzt. Lernen Sie sie als Mitarbeiterin oder als Administrator kennen.
sample-company-try = Zum Ausprobieren
    .wiki = Melden Sie sich als { $name } an und öffnen Sie Wiki. Sie müssen sich nicht noch einmal anmelden.
    .payroll = Öffnen Sie Payroll. Es verlangt einen kürzlich bestätigten zweiten Faktor, etwa einen Code von ihrem Hardware-Token.
    .banking = Öffnen Sie Banking. Es nimmt keinen Code an, daher verwenden Sie ihren Demo-Schlüssel, einen simulierten Passkey.
    .console = Öffnen Sie die Verwaltungskonsole und entfernen Sie { $name } aus der Gruppe finance. Payroll weist sie dann ab.
    .invite = Laden Sie unter Personen jemanden ein. Öffnen Sie dann den Postausgang und nehmen Sie die Einladung als diese Person an.
sample-company-data = Beispieldaten
    .text = Die Personen, Gruppen und Anwendungen sind erfunden, ebenso der Verlauf eines Monats. Sobald es sie gibt, kann nur noch die Demo diesen Speicher verwenden. Ein echtes Portal braucht einen neuen.
sample-company-first-use = Die Beispieldaten werden beim ersten Besuch angelegt. Das dauert einige Sekunden.
sample-company-created = Die Beispieldaten wurden am { $day } angelegt. Das Zurücksetzen macht Ihre Änderungen daran rückgängig und führt den Verlauf bis heute fort.
sample-company-reset = Beispielfirma zurücksetzen
    .question = Beispielfirma zurücksetzen?
    .text = Sie wird neu angelegt, mit dem Verlauf eines Monats bis heute. Das dauert einige Sekunden.
    .removed = Die Personen, Gruppen und Anwendungen der Beispielfirma werden gelöscht, samt Ihren Änderungen daran und dem erfundenen Verlauf.
    .kept = Die Konten, Gruppen und Anwendungen, die Sie hinzugefügt haben, bleiben erhalten, ebenso die Beispielgruppen, die sie verwenden. Was Sie getan haben, bleibt im Audit-Protokoll.
sample-company-was-reset = Die Beispielfirma wurde zurückgesetzt
    .text = Der Verlauf reicht jetzt bis heute.
sample-company-busy = Die Beispielfirma ist gerade nicht verfügbar
    .text = Eine andere Anfrage legt sie an oder meldet sich an. Versuchen Sie es gleich noch einmal.
sample-company-not-created = Die Beispielfirma konnte nicht angelegt werden
    .text = Versuchen Sie es noch einmal. Scheitert es erneut, steht der Grund im Protokoll des Servers.
sample-company-changed = Die Mitarbeiterin kann sich nicht anmelden
    .text = { $name } wurde deaktiviert, gelöscht oder gesperrt oder hat ihr Hardware-Token nicht mehr. Setzen Sie die Beispielfirma zurück, um sie wiederherzustellen.
sample-company-moved = Die Demo hat eine neue Adresse
    .text = Die Beispielanwendungen verwenden noch die alte. Setzen Sie die Beispielfirma zurück, um sie anzupassen.
sample-company-no-application = Diese Beispielanwendung wurde gelöscht
    .text = Setzen Sie die Beispielfirma zurück, um sie wiederherzustellen.
sample-company-no-proxy = Diese Beispielanwendung lässt sich nicht öffnen
    .text = Sie braucht einen Reverse Proxy, den die Demo nicht hat. Die Verwaltungskonsole zeigt ihre Regeln und die Konfiguration des Proxys.
sample-company-switch = Als { $name } anmelden?
    .walkthrough = Das beendet Ihren Rundgang und löscht die Faktoren, die Sie dabei eingerichtet haben. Um sie zu behalten, speichern Sie sie zuerst in einem Konto.
    .account = Das beendet Ihre Sitzung als { $address }. Ihr Konto bleibt unverändert, und Sie können sich dort wieder anmelden.
    .button = Als { $name } anmelden
    .save = In einem Konto speichern
sample-company-leave = Rundgang starten?
    .text = Sie sind als { $name } angemeldet. Der Rundgang meldet Sie ab und nutzt eine eigene Sitzung. So bleibt dieses Konto unverändert.
    .caption = Sie werden als { $name } abgemeldet.

## Sample applications

sample-application-signed-out = Sie sind hier nicht angemeldet
    .text = Diese Beispielanwendung meldet Sie mit OpenID Connect an.
sample-application-sign-in = Mit OpenID Connect anmelden
sample-application-hello = Hallo, { $name }
sample-application-level = Sie wurden auf Stufe { $level } angemeldet ({ $name }).
sample-application-happened = Was passiert ist
sample-application-empty = Postern hat Sie mit OpenID Connect angemeldet. Diese Beispielanwendung hat keinen eigenen Inhalt.
sample-application-claims = Was im ID-Token steht
sample-application-step-up = Vor einer sensiblen Aktion kann eine Anwendung eine höhere Stufe verlangen. Sie bestätigen dann einen Faktor oder fügen einen hinzu.
sample-application-ask = Stufe { $level } verlangen
sample-application-again = Erneute Bestätigung eines Faktors verlangen
sample-wiki-first-week = Ihre erste Woche
    .text = Wen Sie treffen, wo Sie sitzen und wie Sie Ihren Laptop einrichten.
sample-wiki-travel = Reisen und Spesen
    .text = Fahren Sie möglichst mit der Bahn und reichen Sie Belege innerhalb eines Monats ein.
sample-wiki-remote = Arbeiten von zu Hause
    .text = Kernzeiten, Ausstattung und Teamtage.
sample-wiki-explanation = Das Wiki hat Postern gefragt, wer Sie sind, und brauchte keine eigene Anmeldung. Payroll ist strenger.
    .button = Payroll öffnen
sample-payroll = Gehaltslauf dieses Monats
    .gross = Bruttogehälter
    .deductions = Steuern und Abgaben
    .net = Auszuzahlen
    .amount = { $amount } €
sample-payroll-explanation = Payroll lässt nur die Gruppe finance zu, und nur innerhalb von 5 Minuten nach einem zweiten Faktor. Ein vertrauter Browser genügt nicht. Administratoren legen diese Regeln in der Verwaltung fest.
sample-banking-explanation = Banking verlangt Stufe 3, die nur ein Passkey oder ein Sicherheitsschlüssel erreicht. Ein Code genügt nicht, weil eine gefälschte Website ihn weitergeben könnte.

## Console: frame and components

console-your-applications = Ihre Anwendungen
console-cancel = Abbrechen
