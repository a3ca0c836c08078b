## Page layout

layout-title = { $page } · { $portal }
layout-title-refused = Fehler: { $page } · { $portal }
layout-description = { $portal }: Anmelden mit einem zweiten Faktor.
layout-skip = Zum Inhalt springen
layout-home = { $portal }, Startseite
layout-menu = Menü
layout-nav = Hauptmenü
layout-account-nav = Konto
layout-walkthrough = Rundgang
layout-vault = Tresor
layout-quorum = Quorum
layout-api-keys = API-Schlüssel
layout-api = API
layout-install = Installation
layout-sign-in = Anmelden
layout-applications = Anwendungen
layout-security = Sicherheit
layout-activity = Aktivität
layout-profile = Profil und Daten
layout-account-menu = { $name }: Kontomenü
layout-support = Brauchen Sie Hilfe? Kontakt: { $contact }
layout-sign-out = Abmelden
layout-footer = Über dieses Portal
layout-api-reference = API-Referenz
layout-language = Sprache
layout-scripts = Funktioniert ohne JavaScript, außer Passkeys und Tresor.
layout-created = Erstellt bei { $origin } am { $day }
layout-enlarge = Vergrößern
layout-shrink = Verkleinern
layout-submit-at = Nach { $digits } Ziffern automatisch absenden
layout-demo = Demo
layout-demo-company = Beispielfirma
layout-demo-text = Demo: Codes erscheinen neben jedem Formular, außerdem im { $outbox } und im { $authenticator }. Nichts verlässt diesen Computer.
    .outbox = Postausgang
    .authenticator = Demo-Authenticator

## Error pages

error-home = Zur Startseite
error-begin = Neue Sitzung beginnen
error-sign-in = Erneut anmelden
error-try-again = Noch einmal versuchen
error-reference = Referenz: { $reference }
error-support = Wenn Sie Hilfe brauchen, wenden Sie sich an { $contact }.
error-wait = Versuchen Sie es in { $duration } noch einmal.
error-not-found = Seite nicht gefunden
    .text = Prüfen Sie die Adresse auf Tippfehler. Vielleicht wurde die Seite auch entfernt.
error-cross-origin = Diese Anfrage kam nicht von diesem Portal
    .text = Eine andere Website oder ein anderes Programm hat das Formular gesendet. Deshalb ist nichts geschehen. Öffnen Sie die Seite in diesem Portal und versuchen Sie es noch einmal.
error-unreadable = Das Formular war nicht lesbar
    .text = Es war unvollständig, oder etwas war doppelt. Deshalb ist nichts geschehen. Öffnen Sie die Seite noch einmal und füllen Sie das Formular neu aus.
error-too-large = Das Formular enthält zu viele Daten
    .text = Es ist größer, als diese Seite erlaubt. Deshalb ist nichts geschehen. Kürzen Sie Ihren Text und versuchen Sie es noch einmal.
error-already-submitted = Sie haben dieses Formular schon abgesendet
    .text = Es wurde nicht noch einmal ausgeführt, und sein Ergebnis kann nicht noch einmal angezeigt werden. Öffnen Sie die Seite neu, um den aktuellen Stand zu sehen.
error-page-too-old = Diese Seite ist zu alt
    .text = Sie haben sie vor mehr als einer Stunde geöffnet. Deshalb ist nichts geschehen. Öffnen Sie die Seite noch einmal.
error-session-expired = Ihre Sitzung ist abgelaufen
    .text = Eine Sitzung dauert 60 Minuten. Alles, was Sie darin eingerichtet haben, wurde gelöscht. Sie können neu beginnen.
error-signed-out = Sie sind abgemeldet
    .text = Sitzungen enden nach { $idle } ohne Aktivität und spätestens nach { $lifetime }. Sie enden auch, wenn Sie sie in einem anderen Browser beenden oder die Methode entfernen, mit der Sie sich angemeldet haben.
error-ended = Sie haben diese Sitzung beendet
    .text = Alles, was Sie darin eingerichtet haben, wurde gelöscht. Sie können neu beginnen.
error-rate-limited = Zu viele Anfragen
    .text = Aus Ihrem Netzwerk kamen in kurzer Zeit zu viele Anfragen.
error-internal = Etwas ist schiefgegangen
    .text = Der Fehler liegt bei uns, und nichts wurde gespeichert. Tritt er wieder auf, melden Sie ihn mit der Referenz unten.
error-unavailable = Der Dienst ist vorübergehend nicht verfügbar
    .text = Ihre letzte Änderung wurde vielleicht nicht gespeichert.
error-busy = Der Dienst ist ausgelastet
    .text = Nichts wurde gespeichert, und dieser Versuch zählt nicht.
error-other-host = Dieses Portal hat eine andere Adresse
error-answers-at = Sie erreichen dieses Portal unter { $origin }.
error-go-to = { $origin } öffnen
default-contact = den Betreiber dieses Portals

## Refused forms

refusal-try-in = Versuchen Sie es in { $time } noch einmal.
    .elapsed = Sie können es jetzt noch einmal versuchen.
refusal-missing = Ein Feld ist leer.
    .text = Füllen Sie es aus und senden Sie das Formular noch einmal.
refusal-malformed = Das ist kein gültiger Code.
    .text = Ein Code hat 6 oder 8 Ziffern.
refusal-wrong = Dieser Code ist nicht richtig.
    .text = Prüfen Sie ihn und versuchen Sie es noch einmal.
refusal-used = Dieser Code wurde schon verwendet.
    .text = Jeder Code funktioniert einmal. Verwenden Sie den nächsten.
refusal-throttled = Zu viele falsche Versuche.
refusal-locked = Diese Methode ist nach zu vielen falschen Versuchen gesperrt.
    .text = Bestätigen Sie eine andere Methode oder verwenden Sie einen Wiederherstellungscode, um sie zu entsperren, oder wenden Sie sich an { $contact }.
refusal-exists = Sie haben diese Methode schon hinzugefügt.
    .text = Um sie zu ersetzen, entfernen Sie sie zuerst.
refusal-bad-name = Dieser Name kann nicht verwendet werden.
    .text = Verwenden Sie 1 bis 40 Zeichen in einer Zeile, ohne Zeichen, die die Schreibrichtung ändern.
refusal-cloned = Dieser Schlüssel wurde abgelehnt, weil es möglicherweise eine Kopie davon gibt.
    .text = Sein Signaturzähler ist nicht gestiegen. Verwenden Sie eine andere Methode und entfernen Sie dann diesen Schlüssel.
refusal-unknown-key = Dieser Schlüssel ist hier nicht registriert.
    .text = Verwenden Sie einen Ihrer registrierten Schlüssel, oder registrieren Sie diesen.
refusal-address-of-account = Sie sind mit einer anderen E-Mail-Adresse angemeldet.
    .text = Um diese zu verwenden, melden Sie sich zuerst ab.
refusal-session-ended = Ihre Sitzung ist beendet.
    .text = Melden Sie sich noch einmal an.
refusal-too-many-keys = Sie können keinen weiteren Sicherheitsschlüssel registrieren.
    .text = Sie haben die Höchstzahl erreicht. Entfernen Sie einen Schlüssel, um einen anderen zu registrieren.
refusal-too-many-challenges = Sie haben Sicherheitsschlüssel in kurzer Zeit zu oft verwendet.
refusal-too-many-changes = Sie haben das in kurzer Zeit zu oft getan.
    .text = Versuchen Sie es in { $duration } noch einmal.
refusal-step-up = Bestätigen Sie zuerst Ihre Identität.
    .text = Verwenden Sie eine Ihrer Anmeldemethoden und versuchen Sie es dann noch einmal.
refusal-too-many-sessions = Aus Ihrem Netzwerk wurden zu viele Sitzungen begonnen.
    .text = Versuchen Sie es in { $duration } noch einmal.
refusal-key-too-late = Diese Anfrage an Ihren Sicherheitsschlüssel ist abgelaufen.
    .text = Eine Anfrage gilt 5 Minuten und kann einmal beantwortet werden. Versuchen Sie es noch einmal.
refusal-key-of-other-site = Ihr Sicherheitsschlüssel hat für eine andere Website geantwortet.
    .text = Prüfen Sie, ob Sie die richtige Adresse dieses Portals verwenden, und versuchen Sie es noch einmal.
refusal-key-unsupported = Dieser Sicherheitsschlüssel wird nicht unterstützt.
    .text = Er signiert auf eine Art, die dieses Portal nicht prüfen kann. Verwenden Sie einen anderen Schlüssel.
refusal-key-backup-withdrawn = Dieser Sicherheitsschlüssel kann nicht mehr synchronisiert werden und wurde deshalb abgelehnt.
    .text = Vorher war das möglich, es kann also ein anderer Schlüssel sein. Verwenden Sie eine andere Methode, entfernen Sie diesen Schlüssel und registrieren Sie ihn neu.
refusal-key-untouched = Sie haben Ihren Sicherheitsschlüssel nicht berührt.
    .text = Versuchen Sie es noch einmal und berühren Sie ihn, wenn er blinkt.
refusal-key-unverified = Dieser Schlüssel allein kann Sie noch nicht anmelden.
    .text = Er muss nach PIN, Fingerabdruck oder Gesicht fragen. Richten Sie das ein und melden Sie sich einmal mit E-Mail-Code und Schlüssel an.
refusal-key-signature = Die Signatur Ihres Sicherheitsschlüssels ist ungültig.
    .text = Versuchen Sie es noch einmal, oder verwenden Sie einen anderen Schlüssel.
refusal-key-malformed = Die Antwort Ihres Sicherheitsschlüssels konnte nicht gelesen werden.
    .text = Versuchen Sie es noch einmal. Geschieht es wieder, verwenden Sie einen anderen Browser oder einen anderen Schlüssel.

## Dates

date-month =
    { $month ->
        [1] Januar
        [2] Februar
        [3] März
        [4] April
        [5] Mai
        [6] Juni
        [7] Juli
        [8] August
        [9] September
        [10] Oktober
        [11] November
       *[12] Dezember
    }
date-month-short =
    { $month ->
        [1] Jan.
        [2] Feb.
        [3] März
        [4] Apr.
        [5] Mai
        [6] Juni
        [7] Juli
        [8] Aug.
        [9] Sep.
        [10] Okt.
        [11] Nov.
       *[12] Dez.
    }
date-format = { $day }. { $month } { $year }
date-without-year = { $day }. { $month }
date-just-now = gerade eben
date-minutes-ago =
    { $count ->
        [one] vor { $count } Minute
       *[other] vor { $count } Minuten
    }
date-hours-ago =
    { $count ->
        [one] vor { $count } Stunde
       *[other] vor { $count } Stunden
    }

## Durations

duration-seconds =
    { $count ->
        [one] { $count } Sekunde
       *[other] { $count } Sekunden
    }
duration-minutes =
    { $count ->
        [one] { $count } Minute
       *[other] { $count } Minuten
    }
duration-seconds-short = { $count } s
duration-minutes-short = { $count } min
duration-hours =
    { $count ->
        [one] { $count } Stunde
       *[other] { $count } Stunden
    }
duration-timeout-days = { $count } Tagen
duration-period-days = { $count } Tage

## Session

session-label = Ihre Sitzung
session-bar = Verbleibende Zeit dieser Sitzung
session-end = Sitzung beenden
session-start-over = Von vorn beginnen
session-ends = Sitzung endet in { $time }
    .elapsed = Diese Sitzung ist beendet.
session-account-label = Ihr Konto
session-signed-in-as = Angemeldet als { $address }
session-browser = { $browser } unter { $system }
session-browser-unknown = Unbekannter Browser
session-sign-out = Abmelden

## Session levels

session-level-0 = Stufe 0 von 3: noch keine E-Mail-Adresse bestätigt.
session-level-1 = Stufe 1 von 3: nur E-Mail.
session-level-2 = Stufe 2 von 3: E-Mail und ein Code, oder ein vertrauter Browser.
session-level-3 = Stufe 3 von 3: E-Mail und ein Sicherheitsschlüssel, oder ein Passkey.
session-level-meaning = Die Stufe steigt mit stärkeren Faktoren: 1 mit E-Mail, 2 mit einem weiteren Code, 3 mit einem Passkey oder Sicherheitsschlüssel. Anwendungen können eine Mindeststufe verlangen.
level-email = E-Mail-Code
level-second-factor = Zweiter Faktor
level-passkey = Passkey

## Factors

factor-email-code-name = E-Mail-Code
factor-email-code-technical = E-Mail
factor-email-code-summary = Ein Code an Ihre E-Mail-Adresse.
factor-email-code-requirement = ein Code per E-Mail
factor-email-code-set-up = E-Mail-Adresse bestätigen
factor-email-code-continue = Weiter: E-Mail-Code
factor-unknown-name = Anderer Faktor
factor-unknown-technical = Unbekannt
factor-unknown-requirement = ein Faktor, den diese Version des Portals nicht unterstützt
factor-list = Methoden
factor-verified-at = Bestätigt um { $time }
factor-next = Als Nächstes
factor-first = Hier starten
factor-step = Schritt { $number }
factor-short-verified-at = bestätigt um { $time }
factor-short-next = als Nächstes

## Home page

home-title = Startseite
home-intro = { $portal } schützt Ihr Konto mit einem Passkey, einer Authenticator-App oder einem Sicherheitsschlüssel. Der Zugriff auf Ihr Postfach reicht dann nicht, um sich anzumelden.
home-sign-in = Anmelden
home-account = Zu Ihrem Konto
home-walkthrough = Ohne Konto ausprobieren

## Walkthrough

walkthrough-title = Rundgang
walkthrough-heading = Vier Wege, Ihre Identität zu bestätigen
walkthrough-intro = Probieren Sie jede Art von zweitem Faktor in diesem Browser aus. Was Sie hier einrichten, wird nach 60 Minuten gelöscht.
walkthrough-intro-account = Das sind die zweiten Faktoren für Ihr Konto. Was Sie hier hinzufügen, wird in Ihrem Konto gespeichert.
walkthrough-heading-verified = Alle vier Methoden funktionieren
walkthrough-intro-verified = Sie haben jede Methode ausprobiert. Bis die Sitzung endet, können Sie jede noch einmal verwenden.
walkthrough-keep = In einem Konto speichern
walkthrough-keep-text = Sonst wird alles gelöscht, wenn die Sitzung endet.
walkthrough-deletes = Alles, was Sie in dieser Sitzung eingerichtet haben, wird gelöscht.
walkthrough-end-deleting = Löschen und beenden
walkthrough-start-over-deleting = Löschen und neu beginnen
walkthrough-continue = Weiter: Methoden vergleichen
walkthrough-intro-demo = Postern ist ein selbst betriebenes Portal, das all Ihren Anwendungen Single Sign-on bietet, mit Passkeys und zweiten Faktoren.
walkthrough-start = Rundgang starten
    .text = Testen Sie alle vier in einer Sitzung von 60 Minuten.
walkthrough-progress = Bestätigte Methoden: { $verified } von { $total }
walkthrough-company = Oder sehen Sie sich bei { $company } um, einer Beispielfirma
walkthrough-company-wait = Der erste Besuch dauert einige Sekunden.
walkthrough-company-next = Sehen Sie sich als Nächstes bei { $company } um, einer Beispielfirma
walkthrough-install = Für Ihre eigene Organisation nutzen
    .text = Vier Befehle führen vom Paket zur Verwaltungskonsole.

## Walkthrough: comparison of factors

comparison-heading = Methoden im Vergleich
comparison-caption = Sind Sie geschützt, wenn jemand …
comparison-factor = Methode
comparison-threat-phishing = diese Website fälscht (Phishing)
comparison-threat-theft = Ihr Telefon entwendet
comparison-threat-mailbox = Ihr Postfach mitliest
comparison-threat-replay = einen Code abfängt (Replay)
comparison-yes = Ja
comparison-partly = Teilweise
comparison-no = Nein
comparison-email = E-Mail-Code
    .phishing = Eine gefälschte Seite kann Ihren Code weitergeben, solange er gültig ist.
    .theft = Auch Ihre E-Mails sind darauf. Es kommt auf die Displaysperre an.
    .mailbox = Der Code steht in Ihrem Postfach.
    .replay = Jeder Code gilt einmal und nur in dem Browser, der ihn angefordert hat.
comparison-totp = Authenticator-App
    .phishing = Eine gefälschte Seite kann Ihren Code innerhalb einer halben Minute weitergeben.
    .theft = Es kommt auf die Displaysperre an.
    .mailbox = Der Einrichtungsschlüssel wird nie per E-Mail gesendet.
    .replay = Jeder Code gilt einmal.
comparison-hotp = Hardware-Token
    .phishing = Ein Code gilt, bis Sie einen späteren verwenden. Eine gefälschte Seite hat also viel Zeit.
    .theft = Ein eigenes Token ist nicht auf dem Telefon. Bei einer App kommt es auf die Displaysperre an.
    .mailbox = Der Einrichtungsschlüssel wird nie per E-Mail gesendet.
    .replay = Jeder Code gilt einmal, und übersprungene Codes werden ungültig.
comparison-webauthn = Passkey
    .phishing = Er funktioniert nur auf dieser Website.
    .theft = Ein eigener Schlüssel ist nicht auf dem Telefon. Bei einem Passkey kommt es auf die Displaysperre an.
    .mailbox = Nichts wird per E-Mail gesendet.
    .replay = Jede Antwort gilt einmal.

## Walkthrough: save to an account

save-account-title = In einem Konto speichern
save-account-heading = In einem Konto speichern
save-account-intro = Legen Sie ein Konto für { $address } an und behalten Sie die Faktoren, die Sie eingerichtet haben.
    .no-address = Legen Sie ein Konto an und behalten Sie die Faktoren, die Sie eingerichtet haben.
save-account-factors = Diese zweiten Faktoren speichern
save-account-none = Sie haben keinen zweiten Faktor eingerichtet. Bis Sie einen hinzufügen, kann sich jeder anmelden, der Ihre E-Mails lesen kann.
save-account-none-selected = Wählen Sie keinen aus, kann sich jeder anmelden, der Ihre E-Mails lesen kann, bis Sie einen hinzufügen.
save-account-confirmed = bestätigt: { $time }
save-account-not-confirmed = noch nicht bestätigt
save-account-confirm-again = Zuerst erneut bestätigen
save-account-keep = Konto anlegen
save-account-back = Nicht jetzt
save-account-sign-in = Anmelden
save-account-confirm-address-again = E-Mail-Adresse erneut bestätigen
save-account-confirm-address = E-Mail-Adresse bestätigen
save-account-exists = Für diese E-Mail-Adresse gibt es schon ein Konto.
    .text = Melden Sie sich dort an und richten Sie Ihre Faktoren dann neu ein.
save-account-sign-up-closed = Neue Konten gibt es nur auf Einladung.
save-account-no-address = Sie haben noch keine E-Mail-Adresse bestätigt.
    .text = Sie brauchen eine, um sich in Ihrem Konto anzumelden. Bestätigen Sie sie und kommen Sie dann zurück.
save-account-address-stale = Sie haben Ihre E-Mail-Adresse vor mehr als 10 Minuten bestätigt.
    .text = Bestätigen Sie sie erneut, um das Konto anzulegen.
save-account-factor-stale = Einen dieser Faktoren haben Sie vor mehr als 10 Minuten bestätigt.
    .text = Bestätigen Sie ihn erneut, oder legen Sie das Konto ohne ihn an.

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
demo-outbox-sent = An { $to }, um { $time }
demo-outbox-go = Zum E-Mail-Code
demo-outbox-back = Zurück zum E-Mail-Code

## Demo authenticator

demo-authenticator-title = Demo-Authenticator
demo-authenticator-intro = Er ersetzt die Authenticator-App auf Ihrem Telefon. Die Einträge bleiben in diesem Browser, wenn Sie sich abmelden.
demo-authenticator-counter = Code für Zählerstand { $counter }.
demo-authenticator-current = Aktuellen Code anzeigen
demo-use-code = Diesen Code verwenden
demo-inbox = Demo-Posteingang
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
    .payroll = Öffnen Sie Payroll. Es verlangt einen kürzlich bestätigten zweiten Faktor, daher geben Sie zuerst einen Code ein.
    .console = Öffnen Sie die Verwaltungskonsole und entfernen Sie { $name } aus der Gruppe finance. Payroll weist sie dann ab.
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
sample-company-switch = Als { $name } anmelden?
    .walkthrough = Das beendet Ihren Rundgang und löscht die Faktoren, die Sie dabei eingerichtet haben. Um sie zu behalten, speichern Sie sie zuerst in einem Konto.
    .account = Das beendet Ihre Sitzung als { $address }. Ihr Konto bleibt unverändert, und Sie können sich dort wieder anmelden.
    .button = Als { $name } anmelden
    .save = In einem Konto speichern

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
email-code-not-an-address = Das ist keine E-Mail-Adresse.
    .text = Eine Adresse besteht aus einem Namen, einem @ und einer Domain, zum Beispiel ada@example.org.
email-code-not-ascii = Viele Mailserver nehmen die Zeichen vor dem @ nicht an.
    .text = Verwenden Sie eine Adresse, die vor dem @ nur die Buchstaben a bis z, Ziffern und übliche Satzzeichen hat.
email-code-address-too-long = Diese Adresse ist zu lang.
    .text = Eine Adresse hat höchstens 254 Zeichen, davon höchstens 64 vor dem @.
email-code-no-code = Geben Sie den Code ein.
    .text = Er steht in der E-Mail, die wir Ihnen gesendet haben.
email-code-malformed = Das ist kein Code aus der E-Mail.
    .text = Der Code besteht aus { $digits } Ziffern.
email-code-wrong = Dieser Code ist nicht richtig.
    .text = Vergleichen Sie ihn mit der neuesten E-Mail. Nach 5 falschen Versuchen brauchen Sie einen neuen Code.
email-code-expired = Dieser Code ist abgelaufen.
    .text = Ein Code gilt 5 Minuten. Fordern Sie einen neuen an.
email-code-invalidated = Dieser Code gilt nicht mehr.
    .text = Er wurde 5-mal falsch eingegeben. Fordern Sie einen neuen an.
email-code-sent-too-soon = Wir haben gerade erst einen Code gesendet.
email-code-too-many-to-address = An diese Adresse wurden zu viele E-Mails gesendet.
email-code-too-many-from-network = Aus Ihrem Netzwerk wurden zu viele Codes angefordert.
email-code-too-many-from-network-to-address = Aus Ihrem Netzwerk wurden zu viele Codes für diese Adresse angefordert.
email-code-too-many-from-browser = Mit diesem Browser wurden zu viele Codes für diese Adresse angefordert.
email-code-too-many-of-portal = Dieses Portal kann zurzeit keine weiteren E-Mails senden.
email-code-try-later = Versuchen Sie es in { $time } noch einmal.
    .elapsed = Sie können es jetzt noch einmal versuchen.
email-code-try-later-or-other-network = An Ihrer Adresse liegt es nicht. Versuchen Sie es in { $time } noch einmal oder verwenden Sie ein anderes Netzwerk.
    .elapsed = Sie können es jetzt noch einmal versuchen.
email-code-try-later-or-other-address = Versuchen Sie es in { $time } noch einmal oder verwenden Sie eine andere Adresse.
    .elapsed = Sie können es jetzt noch einmal versuchen.

## TOTP and HOTP

oath-show = QR-Code anzeigen
oath-apps = Noch keine Authenticator-App? Suchen Sie im App-Store nach „Google Authenticator“, „2FAS Authenticator“ oder „FreeOTP Authenticator“.
oath-algorithm = Algorithmus
oath-digits = Ziffern
oath-qr = QR-Code für Ihre Authenticator-App. Derselbe Schlüssel steht auf dieser Seite auch als Text.
oath-no-camera = Scannen geht nicht? Geben Sie diesen Schlüssel in der App ein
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
explain-time-step = Beide Seiten teilen die Unixzeit durch { $period } Sekunden. Das ergab den Zeitschritt { $step }.
explain-counter = Beide Seiten zählen die Codes. Der Zählerstand war { $counter }.
explain-hmac = Aus dieser Zahl und dem geheimen Schlüssel des QR-Codes berechnen sie den HMAC-{ $algorithm }:
explain-truncation = Die letzte Hexadezimalziffer ist der Offset, { $offset }. Die Kürzung nimmt dort die vier markierten Bytes und verwirft das höchste Bit. Das ergibt { $number }.
explain-code = Die letzten { $digits } Ziffern sind der Code: { $code }.
explain-window-totp = Die Zeitschritte um den aktuellen (0). Ausgefüllte Schritte werden angenommen, damit Uhren etwas abweichen dürfen. Durchgestrichene liegen nicht nach dem zuletzt verwendeten.
explain-window-hotp = Die Zählerstände um den nächsten (0). Ausgefüllte werden angenommen, Sie können also bis zu { $ahead } Codes überspringen. Ein verwendeter Code entwertet sich selbst und alle früheren.
explain-replay-text = Wer diesen Code gesehen hat, könnte ihn noch einmal eingeben. Probieren Sie es aus.
explain-replay = Diesen Code wiederholen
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
    .text = Er ist nach 10 Minuten ohne Code abgelaufen, oder Sie haben ihn in einem anderen Tab entfernt. Lassen Sie sich einen neuen QR-Code anzeigen und löschen Sie den alten Eintrag in Ihrer App.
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
passkey-add-heading = Passkey oder Sicherheits­schlüssel hinzufügen
passkey-add-intro = Mit einem Passkey melden Sie sich ohne Code an. Er funktioniert nur auf dieser Website. So kann ihn niemand mit einer gefälschten Seite missbrauchen.
passkey-no-scripts = Ein Passkey braucht JavaScript. Schalten Sie es für diese Seite ein, oder verwenden Sie eine andere Methode.
passkey-offer-heading = Schneller anmelden mit einem Passkey
passkey-offer-text = Danach brauchen Sie ihn, um Ihre Adresse zu ändern oder Ihr Konto zu löschen. Fügen Sie keinen auf einem gemeinsam genutzten Computer hinzu.
passkey-offer-skip = Jetzt nicht
passkey-benefit-no-codes = Keine Codes eintippen
passkey-benefit-phishing = Auf gefälschten Seiten nutzlos
passkey-benefit-strongest = Öffnet alle Ihre Anwendungen
add-factor-heading = Anmeldemethode hinzufügen
add-factor-intro = Melden Sie sich mit Fingerabdruck, Gesicht, PIN oder Sicherheitsschlüssel an.
add-factor-needed = Um { $name } zu öffnen, brauchen Sie einen Passkey oder eine Authenticator-App.
    .passkey = Um { $name } zu öffnen, brauchen Sie einen Passkey oder einen Sicherheitsschlüssel.
add-factor-upcoming = Ab dem { $time } verlangt { $name } einen Passkey oder eine Authenticator-App.
    .passkey = Ab dem { $time } verlangt { $name } einen Passkey oder einen Sicherheitsschlüssel.
add-factor-needs-approval = Mit einem neuen Schlüssel können Sie sich sofort anmelden. Für Anwendungen, die einen Passkey verlangen, muss er außerdem freigegeben werden: Wenden Sie sich an { $contact }.
add-factor-codes-follow = Danach speichern Sie Ihre Wiederherstellungscodes.
add-factor-cannot-scan = Scannen nicht möglich?
add-factor-enter-key = Oder geben Sie diesen Schlüssel in Ihrer App ein
add-factor-other = Andere Methode wählen
add-factor-cancel = Abbrechen
applications-heading = Ihre Anwendungen
applications-none = Noch keine Anwendungen
    .text = Sie erscheinen hier, sobald Sie Zugriff haben. Wenn Ihnen eine fehlt, wenden Sie sich an { $contact }.
applications-needs = Braucht eine zweite Methode
    .passkey = Braucht einen Passkey
    .approval = Braucht einen freigegebenen Schlüssel
applications-tools = Werkzeuge
suggest-review = Prüfen Sie Ihre gesperrten Methoden
    .text = Sie wurden durch die Meldung „Das war ich nicht“ gesperrt. Behalten Sie nur, was Sie selbst hinzugefügt haben.
    .action = Prüfen
suggest-token = Ihnen wurde ein Hardware-Token zugewiesen
    .text = Geben Sie zwei seiner Codes ein, um es zu verwenden.
suggest-upcoming = Behalten Sie Ihren Zugriff auf { $name }
suggest-factor = Schützen Sie Ihr Konto
    .text = Wer Ihr Postfach lesen kann, kann sich als Sie anmelden.
suggest-address = Bestätigen Sie Ihre neue E-Mail-Adresse
    .text = Im Verzeichnis Ihrer Organisation steht für Sie die Adresse { $address }.
    .action = Adresse prüfen
suggest-codes = Holen Sie sich Wiederherstellungscodes
    .text = Sie haben keine. Damit melden Sie sich an, wenn Sie Ihre Geräte verlieren.
    .few = Sie haben nur noch wenige. Damit melden Sie sich an, wenn Sie Ihre Geräte verlieren.
    .action = Codes holen
suggest-passkey = Anmelden, ohne Codes einzutippen
    .text = Ein Passkey verwendet Fingerabdruck, Gesicht oder PIN.
    .application = Ein Passkey verwendet Fingerabdruck, Gesicht oder PIN. Sie brauchen ihn auch, um { $name } zu öffnen.
webauthn-challenge = Passkey oder Schlüssel verwenden
webauthn-passkey = Mit einem Passkey anmelden
webauthn-no-scripts = JavaScript ist in diesem Browser ausgeschaltet.
webauthn-no-scripts-others = Sicherheitsschlüssel brauchen JavaScript. Verwenden Sie eine der Methoden unten, oder schalten Sie JavaScript für diese Website ein und laden Sie die Seite neu.
webauthn-no-scripts-alone = Sicherheitsschlüssel brauchen JavaScript. Schalten Sie es für diese Website ein und laden Sie die Seite neu.
webauthn-no-scripts-text = Sicherheitsschlüssel brauchen JavaScript. Die anderen Methoden funktionieren ohne.
webauthn-no-scripts-link = Andere Methode wählen
webauthn-empty-intro = Ein Sicherheitsschlüssel funktioniert nur auf dieser Website. So kann ihn niemand mit einer gefälschten Seite missbrauchen.
webauthn-kinds = Sie können einen Sicherheitsschlüssel mit USB oder NFC verwenden, Ihr Telefon oder Fingerabdruck, Gesicht oder PIN dieses Geräts.
webauthn-no-key = Kein Sicherheitsschlüssel zur Hand?
    .text = Ein Passkey funktioniert auch: auf diesem Gerät, in einem Passwortmanager oder auf Ihrem Telefon, wenn Sie es im Dialog des Browsers wählen. In Chrome können Sie auch in den Entwicklertools unter WebAuthn einen virtuellen Authenticator anlegen.
webauthn-skip = Diesen Schritt überspringen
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

## How to connect to an application that uses RADIUS.

connect-tile = So verbinden Sie sich
connect-heading = Mit { $name } verbinden
connect-intro = Diese Anwendung fragt selbst nach einem Code, ohne Browser.
connect-application = Anwendung
connect-link = Link
connect-code = Wenn Sie nach einem Code oder Passwort gefragt werden, geben Sie einen Code aus Ihrer Authenticator-App oder von Ihrem Hardware-Token ein. Jeder Code gilt einmal: Nehmen Sie für eine weitere Verbindung den nächsten.
connect-refused = Werden Sie abgelehnt, steht der Grund in Ihrer Aktivität.
    .action = Aktivität anzeigen
connect-no-app = Fügen Sie zuerst eine Authenticator-App hinzu
    .text = Diese Anwendung kann weder Passkeys noch E-Mail-Codes verwenden. Sie braucht einen Code aus einer Authenticator-App oder von einem Hardware-Token.
    .action = Authenticator-App hinzufügen
    .tile = Braucht eine Authenticator-App
connect-mailbox = Bestätigen Sie zuerst Ihre E-Mail-Adresse
    .text = Diese Anwendung lehnt Ihre Codes ab, bis Sie zeigen, dass Sie Ihre E-Mails lesen können.
    .action = Per E-Mail bestätigen
    .tile = Braucht einen E-Mail-Code
connect-locked = Nach zu vielen falschen Codes gesperrt
    .text = Diese Anwendung lehnt alle Ihre Codes ab, bis Sie sie entsperren. Sonst ist nichts gesperrt. Kamen die falschen Codes nicht von Ihnen, versucht vielleicht jemand, sie zu erraten: Informieren Sie Ihren Administrator.
    .action = Entsperren
    .tile = Nach falschen Codes gesperrt
connect-unlocked = { $name } ist entsperrt.
    .text = Mit Ihrem nächsten Code können Sie sich verbinden.
step-up-intro-unlock-application = Sie möchten eine Anwendung entsperren. { step-up-reason }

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
sign-in-help-no-email = Die E-Mail kommt nicht an?
    .text = Prüfen Sie die Adresse und Ihren Spam-Ordner. Ein Code gilt nur in dem Browser, der ihn angefordert hat.
sign-in-help-lost = Telefon oder Schlüssel verloren?
    .text = Fordern Sie einen Code per E-Mail an. Verwenden Sie dann eine andere Ihrer Methoden oder einen Wiederherstellungscode.
sign-in-help-locked-out = Nichts funktioniert?
    .text = Wenden Sie sich an { $contact } und bitten Sie um einen Wiederherstellungslink.
sign-in-help-back = Zurück zur Anmeldung
sign-in-not-saved = Speichern Sie zuerst, was Sie eingerichtet haben.
    .text = Wenn Sie sich jetzt anmelden, werden die Faktoren dieser Sitzung gelöscht. Speichern Sie sie stattdessen in einem neuen Konto.
sign-in-wrong-address = Falsche Adresse? Ändern
sign-in-second-heading = Mit einer zweiten Methode bestätigen
sign-in-second-intro = Sie melden sich als { $address } an.
sign-in-not-you = Das sind nicht Sie?
sign-in-no-account-heading = Für diese E-Mail-Adresse gibt es kein Konto
sign-in-no-account-intro = Sie haben { $address } bestätigt. Neue Konten gibt es nur auf Einladung.
sign-in-ask-for-invitation = Eine Einladung erhalten Sie von { $contact }.
    .no-contact = Eine Einladung erhalten Sie vom Betreiber dieses Portals.
sign-in-other-address = Andere Adresse verwenden
sign-out-effect = Nach dem Abmelden hat dieser Browser keinen Zugriff mehr auf Ihr Konto und die Anwendungen, die Sie damit öffnen.
sign-out-timed-out = Ihre Sitzung ist beendet, aber in Anwendungen in diesem Browser sind Sie möglicherweise noch angemeldet.
sign-in-signed-out = Sie sind abgemeldet.
    .text = Dieser Browser hat keinen Zugriff mehr auf Ihr Konto.
sign-in-account-deleted = Ihr Konto und alle seine Daten wurden gelöscht.
    .text = Zur Bestätigung haben wir Ihnen eine E-Mail gesendet.
sign-in-address-replaced = Ein Konto hat seine E-Mail-Adresse vor Kurzem von dieser auf eine andere geändert.
    .text = Waren Sie das nicht? Dann öffnen Sie den Link in der E-Mail, die wir wegen der Änderung an diese Adresse gesendet haben. Bis { $time } kann niemand ein neues Konto mit dieser Adresse anlegen.
sign-in-expired = Diese Anmeldung ist abgelaufen.
    .text = Für die zweite Methode haben Sie 10 Minuten Zeit. Beginnen Sie noch einmal.
sign-in-unknown-passkey = Kein Konto hat diesen Passkey.
    .text = Melden Sie sich per E-Mail an oder verwenden Sie einen anderen. Wenn dieser bisher funktioniert hat, behalten Sie ihn und wenden Sie sich an { $contact }.
sign-in-removed-passkey = Dieser Passkey wurde aus seinem Konto entfernt.
    .text = Melden Sie sich per E-Mail an oder verwenden Sie einen anderen.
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
challenge-trust-browser =
    { $count ->
        [one] Diesem Browser einen Tag lang vertrauen
       *[other] Diesem Browser { $count } Tage lang vertrauen
    }
challenge-trust-meaning = Zum Anmelden genügt hier dann ein Code per E-Mail. Wählen Sie das nicht auf einem gemeinsam genutzten Gerät.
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
step-up-intro-add-factor = Sie möchten eine Anmeldemethode hinzufügen. { step-up-reason }
step-up-intro-rename-factor = Sie möchten eine Anmeldemethode umbenennen. { step-up-reason }
step-up-intro-remove-factor = Sie möchten eine Anmeldemethode entfernen. { step-up-reason }
step-up-intro-recovery-codes = Sie möchten neue Wiederherstellungscodes abrufen. { step-up-reason }
step-up-intro-change-address = Sie möchten Ihre E-Mail-Adresse ändern. { step-up-reason }
step-up-intro-sign-out-device = Sie möchten ein Gerät abmelden. { step-up-reason }
step-up-intro-end-other-sessions = Sie möchten Ihre anderen Sitzungen beenden. { step-up-reason }
step-up-revoked-tokens = Zu widerrufende API-Tokens
step-up-intro-keep-factor = Sie möchten diese Anmeldemethode behalten. { step-up-reason }
step-up-intro-approve-key = Sie möchten diesen Schlüssel freigeben. { step-up-reason }
step-up-intro-release-address = Sie möchten diese Adresse freigeben. { step-up-reason }
step-up-intro-export = Sie möchten Ihre Daten exportieren. { step-up-reason }
step-up-intro-delete-account = Sie möchten Ihr Konto löschen. { step-up-reason }
step-up-intro-disable-key = Sie möchten einen API-Schlüssel deaktivieren. { step-up-reason }
step-up-intro-keep-api-key = Sie möchten einen ausgesetzten API-Schlüssel behalten. { step-up-reason }
step-up-intro-create-app-password = Sie möchten ein App-Passwort erstellen. { step-up-reason }
step-up-intro-remove-app-password = Sie möchten ein App-Passwort entfernen. { step-up-reason }
step-up-reason = Liegt Ihre letzte Bestätigung mehr als 10 Minuten zurück, fragen wir noch einmal nach.
step-up-back = Abbrechen und nichts ändern
step-up-factor = Methode
step-up-device = Gerät
step-up-yes = Ja
step-up-confirmed-heading = Identität bestätigt
step-up-confirmed-intro = In den nächsten 10 Minuten fragen wir nicht noch einmal. Sie können jetzt abschließen, was Sie begonnen haben.
step-up-submit-rename-factor = Methode in „{ $name }“ umbenennen
step-up-submit-remove-factor = „{ $name }“ entfernen
step-up-submit-recovery-codes = Neue Wiederherstellungscodes abrufen
step-up-submit-send-code = Code an { $address } senden
step-up-submit-sign-out-device = Gerät abmelden
step-up-submit-end-other-sessions = Andere Sitzungen beenden
step-up-submit-keep-factor = Methode behalten
step-up-submit-approve-key = Schlüssel freigeben
step-up-submit-release-address = Adresse freigeben
step-up-submit-export = Daten exportieren
step-up-submit-delete-account = Konto löschen
step-up-submit-disable-key = API-Schlüssel deaktivieren
step-up-submit-keep-api-key = API-Schlüssel behalten
step-up-submit-create-app-password = App-Passwort „{ $name }“ erstellen
step-up-submit-remove-app-password = App-Passwort entfernen
step-up-confirmed = Identität bestätigt.
    .text = In den nächsten 10 Minuten fragen wir nicht noch einmal. Sie können jetzt abschließen, was Sie begonnen haben.

## Account recovery

recovery-review-title = Ausgesetzte Methoden prüfen
recovery-review-text = Die Meldung „Das war ich nicht“ hat diese Methoden ausgesetzt. Niemand kann sie verwenden. Behalten Sie nur, was Sie selbst hinzugefügt haben.
recovery-keep = Behalten
recovery-approve = Freigeben
recovery-fingerprint = Fingerabdruck:
recovery-fingerprint-hidden = Zum Anzeigen Schlüssel verwenden
recovery-enter-fingerprint = Fingerabdruck des Schlüssels, den Sie freigeben
recovery-unknown-fingerprint = Dieser Fingerabdruck gehört zu keinem Schlüssel, der auf die Freigabe wartet.
    .text = Prüfen Sie ihn und versuchen Sie es erneut. Er steht in dem Browser, in dem Sie den Schlüssel hinzugefügt oder geprüft haben.
recovery-needs-approval = Sie können sich mit diesem Schlüssel anmelden. Anwendungen, die einen Passkey verlangen, öffnet er erst nach der Freigabe. Wenden Sie sich mit seinem Fingerabdruck an { $contact }. Entfernen Sie ihn, wenn Sie ihn nicht hinzugefügt haben.
recovery-use-approved-key = Verwenden Sie einen freigegebenen Sicherheitsschlüssel. Ein Schlüssel, der auf die Freigabe wartet, genügt nicht.
recovery-approved = Der Schlüssel wurde freigegeben.
    .text = Bei der nächsten Verwendung erreicht er Stufe 3.
recovery-approved-key-needed = Dafür brauchen Sie einen freigegebenen Sicherheitsschlüssel.
    .text = Fügen Sie einen Schlüssel hinzu, falls Sie keinen haben. Wenden Sie sich dann zur Freigabe mit dem Fingerabdruck von der Seite „Sicherheit“ an { $contact }.
recovery-last-approved-key = Das ist Ihr letzter freigegebener Sicherheitsschlüssel.
    .text = Ohne ihn kann jeder, der Ihre Codes abfängt, einen eigenen Schlüssel hinzufügen und Stufe 3 erreichen.
recovery-last-usable-factor = Ohne diese Methode könnten Sie sich nicht mehr anmelden.
    .text = Fügen Sie zuerst eine andere Methode hinzu.
recovery-suspended = Diese Methode ist ausgesetzt.
    .text = Behalten oder entfernen Sie sie zuerst auf der Seite „Sicherheit“. Verwenden Sie zum Anmelden einen E-Mail-Code und eine ältere Methode.
recovery-address-reserved = Diese E-Mail-Adresse ist reserviert.
    .text = Sie gehörte zu einem Konto mit zweitem Faktor. Bitten Sie { $contact }, sie freizugeben, oder verwenden Sie eine andere Adresse.
recovery-address-not-reserved = Das ist keine reservierte frühere Adresse Ihres Kontos.
    .text = Prüfen Sie die Adresse und versuchen Sie es erneut.
recovery-address-released = Die Adresse wurde freigegeben.
    .text = Sie kann jetzt für ein neues Konto verwendet werden.
recovery-release-former = Frühere E-Mail-Adresse freigeben
recovery-former-address = Frühere E-Mail-Adresse
recovery-release = Adresse freigeben
recovery-release-own = Neues Konto mit dieser Adresse erlauben
recovery-release-text = Die Adressen eines Kontos mit zweitem Faktor bleiben reserviert. Geben Sie eine frei, kann jeder, der ihr Postfach lesen kann, damit ein Konto anlegen.
recovery-restore-title = E-Mail-Adresse wiederherstellen
recovery-restore = Adresse wiederherstellen
recovery-restore-text = Ihr Konto verwendet die Adresse, an die dieser Link ging, nicht mehr. Das Wiederherstellen beendet alle Sitzungen und setzt Methoden aus, die seit der Änderung hinzugefügt wurden.
recovery-restore-needs-factor = Sie brauchen dafür eine Anmeldemethode, die Sie vor der Änderung hatten.
recovery-restore-needs-operator = Ihr Konto verwendet die Adresse, an die dieser Link ging, nicht mehr, und keine Methode von vor der Änderung kann sie wiederherstellen. Bitten Sie { $contact }, sie zurückzusetzen.
recovery-address-restored = Ihre E-Mail-Adresse wurde wiederhergestellt.
    .text = Melden Sie sich an und fügen Sie einen zweiten Faktor hinzu.
recovery-link-needed = Sie brauchen einen Link zur Wiederherstellung
recovery-ask-for-link = Ihr Konto hat keinen nutzbaren zweiten Faktor, und ein E-Mail-Code allein genügt nicht zum Anmelden. Wenden Sie sich an { $contact } und bitten Sie um einen Link zur Wiederherstellung.
recovery-title = Konto wiederherstellen
recovery-intro = Wir senden einen Code an { $address }. Danach können Sie neue Anmeldemethoden hinzufügen.
recovery-have-factor-ready = Halten Sie Ihren Sicherheitsschlüssel oder Ihre Authenticator-App bereit. Sie haben 10 Minuten Zeit.
recovery-ends-sessions = Alle anderen Sitzungen enden. App-Passwörter und ausgesetzte Methoden werden entfernt.
recovery-single-use = Dieser Link funktioniert einmal.
recovery-link-invalid = Er wurde verwendet, ersetzt oder ist abgelaufen. Bitten Sie { $contact } um einen neuen.
recovery-enrol-intro = Fügen Sie innerhalb von 10 Minuten eine Anmeldemethode hinzu, um Ihr Konto wiederherzustellen.

## Account

account-address = E-Mail-Adresse
account-factors = Anmeldemethoden
account-factors-text = Halten Sie neben der E-Mail mindestens zwei bereit, falls Sie eine verlieren.
account-no-factors = Wer Ihr Postfach lesen kann, kann sich anmelden. Eine weitere Methode verhindert das.
account-add = Andere Methode hinzufügen
account-added = Hinzugefügt: { $time }
account-used = Verwendet: { $time }
account-not-used = Noch nicht verwendet
account-new-name = Neuer Name
account-save-name = Namen speichern
account-remove = Entfernen
account-remove-label = Entfernen: { $name }
account-codes = Wiederherstellungscodes
account-codes-text = Verwenden Sie einen, wenn Sie Ihre Geräte verlieren.
account-no-codes = Keine Wiederherstellungscodes
account-codes-later = Sie erhalten sie, wenn Sie eine Methode hinzufügen.
account-get-codes = Wiederherstellungscodes abrufen
account-renew = Neue Codes abrufen
account-codes-created = Erstellt am { $time }
account-codes-left =
    { $count ->
        [0] Keine Codes übrig
       *[other] { $count } von { $total } Codes übrig
    }
account-few-codes = Rufen Sie neue Codes ab, bevor Sie keine mehr haben.
account-sessions = Geräte
account-sessions-text = Angemeldete Browser und Programme und was sie öffnen können. Melden Sie ab, was Sie nicht kennen.
account-admin-tokens = Tokens für die Verwaltungs-API
    .text = Mit diesen Tokens können Programme Ihre Rolle verwenden.
    .manage = Tokens verwalten
account-this-device = Dieses Gerät
account-program = Programm
    .on = Programm unter { $system }
account-last-active = Aktiv: { $time }
account-sign-out-label = Abmelden: { $device }, { $network }
account-end-others = Alle anderen Geräte abmelden
account-from = von { $network }
account-trusted = Vertraut
account-trusted-until = Bis { $time } genügt ein Code per E-Mail
account-revoke-trust = Vertrauen beenden
account-revoke-trust-label = Vertrauen beenden: { $browser }
account-revoke-trust-all = Allen das Vertrauen entziehen
account-activity = Aktivität
    .recent = Letzte Ereignisse
    .review = Methoden und Geräte prüfen
account-activity-text = Das Neueste zuerst. Waren Sie etwas nicht, melden Sie Ihre anderen Geräte ab und prüfen Sie Ihre Anmeldemethoden.
security-title = Sicherheit
security-session = Sie sind nur mit einem Code per E-Mail angemeldet.
    .passkey-strongest = Sie sind mit einem Passkey angemeldet, der stärksten Stufe.
    .passkey = Sie sind mit einem Passkey angemeldet, der noch nicht freigegeben war.
    .key-strongest = Sie sind mit E-Mail und Schlüssel angemeldet, der stärksten Stufe.
    .key = Sie sind mit E-Mail und einem Schlüssel angemeldet, der noch nicht freigegeben war.
    .code = Sie sind mit E-Mail und einem zweiten Code angemeldet.
    .recovery-code = Sie sind mit E-Mail und einem Wiederherstellungscode angemeldet.
    .trusted = Sie sind mit einem Code per E-Mail in einem vertrauten Browser angemeldet.
security-passkey = Passkey
security-second-factor = Zweiter Faktor
security-needs-approval = Wartet auf Freigabe
security-suspended = Ausgesetzt
security-synced = Zwischen Ihren Geräten synchronisiert
security-on-one-device = Nur auf einem Gerät
security-email = Code per E-Mail
    .alone = Genügt zum Anmelden
    .with-passkey = Mit Passkey nicht nötig
    .first = Der erste Schritt der Anmeldung
security-details = Details
security-added = Hinzugefügt
security-fingerprint = Fingerabdruck des Schlüssels
    .no-scripts = Zum Anzeigen wird JavaScript benötigt.
security-key-verified = Ihr Schlüssel funktioniert.
    .text = Sein Fingerabdruck steht in seinen Details.
security-approve-hint = Haben Sie noch einen freigegebenen Schlüssel, können Sie diesen selbst freigeben.
security-rename = Umbenennen
    .label = { $name } umbenennen
security-resync = Neu synchronisieren
security-add-passkey = Passkey hinzufügen
security-codes-needed = Ohne sie sperrt Sie der Verlust Ihrer Geräte aus.
profile-title = Profil
profile-name-text = Mit diesem Namen sprechen Anwendungen Sie an.
profile-user-name = Benutzername: { $name }
profile-address-text = Hierhin gehen Codes und Sicherheitshinweise.
profile-address-managed = Um sie zu ändern, wenden Sie sich an { $contact }.
profile-data-text = Was über Sie gespeichert ist.
profile-export = Eine Kopie Ihrer Daten
profile-account = Konto
profile-deletion-managed = Um es zu löschen, wenden Sie sich an { $contact }.
profile-deletion-directory = Sie können es nicht löschen, weil es dem Verzeichnis Ihrer Organisation folgt.
profile-name-directory = Ihr Name stammt aus dem Verzeichnis Ihrer Organisation. Um ihn zu ändern, wenden Sie sich an { $contact }.
profile-address-proposed = Diese Adresse steht für Sie im Verzeichnis Ihrer Organisation. Bestätigen Sie sie mit einem Code, um sie hier zu verwenden. Ist es nicht Ihre, wenden Sie sich an { $contact }.
    .action = Adresse bestätigen
lost-title = Telefon oder Schlüssel verloren?
lost-intro = Sorgen Sie für Ersatz und dafür, dass niemand den Fund nutzen kann.
lost-confirm = Bestätigen Sie zuerst, dass Sie es sind. Wählen Sie etwas, das Sie noch haben.
    .nothing-left = Haben Sie nichts davon, wenden Sie sich an { $contact }. Dort kann man Verlorenes entfernen und Ihnen einen Link zur Wiederherstellung geben.
lost-add = Neue Methode hinzufügen
    .button = Methode hinzufügen
    .needs-approval = Mit einem neuen Passkey oder Schlüssel können Sie sich sofort anmelden. Für Anwendungen, die einen Passkey verlangen, braucht er eine Freigabe. Wenden Sie sich dafür an { $contact }.
    .use-key = Ich habe noch einen Passkey oder Schlüssel
    .token = Für ein neues Hardware-Token wenden Sie sich an { $contact }. Verwenden Sie bis dahin einen Passkey oder eine Authenticator-App.
    .one-token = Ein neues Token lässt sich erst hinzufügen, wenn das verlorene entfernt ist.
lost-approval = { $name } wartet auf Freigabe. Wenden Sie sich an { $contact } und lesen Sie den Fingerabdruck vor:
    .hidden = { $name } wartet auf Freigabe. Haben Sie den Schlüssel, finden Sie seinen Fingerabdruck unter „Sicherheit“. Wenden Sie sich damit an { $contact }.
lost-remove = Verlorene Methode entfernen
    .add-first = Das ist Ihre einzige Methode. Um sie zu entfernen, fügen Sie zuerst eine andere hinzu.
    .help-desk = Haben Sie diesen Schlüssel verloren, wenden Sie sich zum Entfernen an { $contact }. Selbst können Sie das nur mit einem anderen freigegebenen Schlüssel.
    .other-key = Sie bestätigen das mit einem anderen freigegebenen Schlüssel. Haben Sie keinen mehr, wenden Sie sich an { $contact }.
    .synced = Dieser Passkey ist wahrscheinlich nicht verloren: Er ist auch auf Ihren anderen Geräten und kommt auf ein neues zurück.
lost-sign-out = Verlorenes Gerät abmelden
    .none = Kein anderes Gerät ist angemeldet.
lost-back = Zurück zu „Sicherheit“
lost-continue = Weiter
account-data = Ihre Daten
account-data-text = Laden Sie alle Daten, die wir über Sie gespeichert haben, als JSON-Datei herunter. Geheimnisse sind nicht enthalten.
account-export = Daten exportieren
account-change-address = E-Mail-Adresse ändern
account-delete = Konto löschen
account-fixed-name = Diese Methode kann nicht umbenannt werden.
    .text = Der E-Mail-Code heißt wie Ihre Adresse. Ändern Sie stattdessen die E-Mail-Adresse Ihres Kontos.
account-second-factor-needed = Dafür brauchen Sie einen zweiten Faktor.
    .text = Fügen Sie Ihrem Konto zuerst eine Anmeldemethode hinzu und versuchen Sie es dann noch einmal.
account-factor-gone = Diese Methode gibt es nicht mehr.
    .text = Sie wurde entfernt, oder ihre Einrichtung ist abgelaufen. Prüfen Sie die Methoden in Ihrem Konto.
account-codes-not-replaced = Ihre neuen Wiederherstellungscodes wurden nicht aktiviert.
    .text = Sie haben seitdem neuere abgerufen, oder es ist mehr als eine Stunde vergangen. Ihre bisherigen Codes gelten weiterhin.
account-already-signed-in = Sie sind schon bei diesem Konto angemeldet.
    .text = Melden Sie sich zuerst ab, um eine andere E-Mail-Adresse zu verwenden.
account-recovery-used = Sie haben sich mit einem Wiederherstellungscode angemeldet.
    .text =
        { $count ->
            [0] Das war Ihr letzter Code. Rufen Sie jetzt neue ab.
            [one] Sie haben noch { $count } Code. Streichen Sie den verwendeten durch.
           *[other] Sie haben noch { $count } Codes. Streichen Sie den verwendeten durch.
        }
account-too-many-renewals = Sie haben zu oft neue Wiederherstellungscodes abgerufen.
    .text = Ihre jetzigen Codes gelten weiterhin. Versuchen Sie es in { $duration } noch einmal.
account-account-created = Ihr Konto wurde angelegt.
    .text = Melden Sie sich ab jetzt mit dieser E-Mail-Adresse an.
account-renamed = Der neue Name wurde gespeichert.
    .text = Sie sehen ihn hier und beim Anmelden.
account-codes-renewed = Ihre neuen Wiederherstellungscodes sind aktiv.
    .text = Ihre alten Codes gelten nicht mehr. Sie können sie wegwerfen.
account-session-ended = Das Gerät ist abgemeldet.
    .text = Wer es benutzt, muss sich neu anmelden.
account-trust-ended = Vertrauen beendet.
    .text = Die nächste Anmeldung dort braucht wieder eine zweite Methode.
account-others-ended = Alle anderen Sitzungen wurden beendet.
    .text = Sie sind nur noch hier angemeldet.
account-factor-added = { $name } wurde hinzugefügt.
    .text = Sie können die Methode ab sofort verwenden.
account-factor-removed = { $name } wurde entfernt.
    .text = Sie können sich damit nicht mehr anmelden. Andere Sitzungen, die damit geöffnet wurden, sind beendet.
account-address-changed = Ihre E-Mail-Adresse ist jetzt { $address }.
    .text = Melden Sie sich ab jetzt damit an. Die alte Adresse gilt nicht mehr.

## Activity

activity-account-created = Konto angelegt
activity-signed-in-email-only = Nur mit E-Mail angemeldet
activity-signed-in = Angemeldet: { $name }
activity-signed-out = Abgemeldet
activity-confirmed = Identität bestätigt: { $name }
activity-factor-added = { $name } hinzugefügt
activity-factor-renamed = { $name } umbenannt
activity-factor-removed = { $name } entfernt
activity-factor-removed-by-operator = Anmeldemethode von einem Betreiber entfernt
activity-key-cloned = { $name } abgelehnt: möglicherweise gibt es eine Kopie
activity-key-synced = { $name } kann jetzt mit anderen Geräten synchronisiert werden
activity-key-counter-unchanged = { $name } akzeptiert, aber der Signaturzähler ist nicht gestiegen
activity-codes-created = Neue Wiederherstellungscodes erstellt
activity-address-changed = E-Mail-Adresse geändert
activity-sessions-ended = Andere Sitzungen beendet
activity-exported = Daten exportiert
activity-reported = „Das war ich nicht“: Sitzungen beendet, neuere Faktoren ausgesetzt
activity-factors-reset = Alle zweiten Faktoren von einem Betreiber entfernt
activity-unlocked = Konto von einem Betreiber entsperrt
activity-deleted = Konto gelöscht
activity-address-restored = E-Mail-Adresse wiederhergestellt
activity-key-approved = Sicherheitsschlüssel freigegeben
activity-recovery-link-issued = Link zur Wiederherstellung von einem Betreiber erstellt
activity-recovery-link-redeemed = Mit einem Link zur Wiederherstellung angemeldet
activity-address-released = Frühere E-Mail-Adresse freigegeben
activity-failed-attempts = Fünf falsche Versuche in Folge: { $name }
activity-factor-locked = Nach zu vielen falschen Versuchen gesperrt: { $name }
activity-radius-accepted = Code für { $name } angenommen
activity-radius-refused = Für { $name } abgelehnt
    .because = Für { $name } abgelehnt: { $reason }
    .wrong-code = Der Code war falsch
    .replayed-code = Der Code wurde schon verwendet, und jeder gilt nur einmal
    .throttled = Nach zu vielen Versuchen wird bis { $until } kein Code geprüft
    .locked = Die Anwendung ist für dieses Konto gesperrt
    .not-allowed = Dieses Konto hat keinen Zugang
    .disabled = Das Konto war deaktiviert
    .no-authenticator = Nötig ist eine Authenticator-App oder ein Hardware-Token
    .mailbox = Die E-Mail-Adresse muss zuerst bestätigt werden
activity-application-locked = Nach zu vielen falschen Codes gesperrt: { $name }
activity-application-unlocked = Entsperrt: { $name }
activity-app-password-created = App-Passwort erstellt
activity-app-password-removed = App-Passwort entfernt
activity-admin-token-created = Token für die Verwaltungs-API erstellt

## App password

app-password-created = erstellt am { $time }
app-password-valid-until = Gültig bis { $time }
app-password-expired = Abgelaufen am { $time }
app-password-create = App-Passwort erstellen
app-password-remove = Entfernen
app-password-remove-label = App-Passwort entfernen: { $name }
app-password-heading = App-Passwort erstellen
app-password-intro = Verwenden Sie für jedes Programm ein eigenes. Dann können Sie es entfernen, ohne dass es die anderen betrifft.
app-password-name = Name
app-password-name-hint = Zum Beispiel das Programm und das Gerät.
app-password-applications = Anwendungen, die das Programm öffnen darf
app-password-protected = Auch geschützte Bereiche öffnen
app-password-protected-hint = Einige Teile dieser Anwendungen verlangen einen zweiten Faktor oder einen Sicherheitsschlüssel. Wählen Sie das nur aus, wenn das Programm sie braucht.
app-password-duration = Gültig für
app-password-duration-30-days = 30 Tage
app-password-duration-90-days = 90 Tage
app-password-duration-1-year = 1 Jahr
app-password-duration-unlimited = Unbegrenzt
app-password-back = Abbrechen
app-password-no-application = Es gibt keine Anwendung, die Sie mit einem App-Passwort öffnen können.
    .text = Einige Anwendungen verlangen einen Sicherheitsschlüssel oder einen kürzlich bestätigten Faktor.
app-password-created-heading = App-Passwort für { $name }
app-password-created-intro = Geben Sie es im Programm ein, wo es nach einem Passwort fragt.
app-password-shown-once = Dieses App-Passwort wird nur einmal angezeigt.
    .text = Kopieren Sie es jetzt. Verlieren Sie es, entfernen Sie es aus Ihrem Konto und erstellen Sie ein neues.
app-password-password = App-Passwort
app-password-copy = App-Passwort kopieren
app-password-copied = Kopiert.
app-password-not-copied = Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie den Text und kopieren Sie ihn selbst.
app-password-user = Benutzername
app-password-any-user = Beliebig, zum Beispiel Ihre E-Mail-Adresse
app-password-opens = Öffnet
app-password-saved = Ich habe es gespeichert
app-password-choose-applications = Wählen Sie die Anwendungen aus.
    .text = Das Programm kann 1 bis 10 Anwendungen öffnen.
app-password-choose-duration = Wählen Sie aus, wie lange es gültig ist.
    .text = Es gibt vier Möglichkeiten.
app-password-too-many = Sie können kein weiteres App-Passwort erstellen.
    .text = Sie haben 20. Entfernen Sie eines, das Sie nicht mehr verwenden.
app-password-removed = Das App-Passwort wurde entfernt.
    .text = Programme, die es verwenden, brauchen ein neues.

## Change address

change-address-title = E-Mail-Adresse ändern
change-address-heading = E-Mail-Adresse ändern
change-address-intro = Sie melden sich mit { $current } an. Das ändert sich erst, wenn Sie die neue Adresse bestätigt haben.
change-address-address = Neue E-Mail-Adresse
change-address-hint = Wir senden einen Code an die neue Adresse. Auch Ihre alte Adresse erhält eine E-Mail über die Änderung.
change-address-sent-heading = Geben Sie den Code aus dem neuen Postfach ein
change-address-back = Abbrechen und Adresse behalten
change-address-address-taken = Diese E-Mail-Adresse gehört zu einem anderen Konto.
    .text = Verwenden Sie eine andere Adresse, oder melden Sie sich in jenem Konto an und löschen Sie es zuerst.
change-address-same-address = Das ist Ihre jetzige E-Mail-Adresse.
    .text = Geben Sie die Adresse ein, die Sie stattdessen verwenden möchten.
change-address-not-accepted = Dieses Portal nimmt diese E-Mail-Adresse nicht an.
    .text = Verwenden Sie eine Adresse Ihrer Organisation, oder fragen Sie { $contact }.

## Delete account

delete-account-title = Konto löschen
delete-account-heading = Möchten Sie Ihr Konto löschen?
delete-account-intro = Sie können das nicht rückgängig machen. Auch der Betreiber dieses Portals kann das Konto nicht wiederherstellen.
delete-account-deleted-data-title = Das wird gelöscht
delete-account-deletes-factors = Alle Ihre Anmeldemethoden und Wiederherstellungscodes.
delete-account-deletes-sessions = Alle Ihre Sitzungen, auch diese.
delete-account-deletes-activity = Ihre Aktivitäten. Das Audit-Protokoll des Portals behält seine Einträge über Sie.
delete-account-deletes-address = Ihre E-Mail-Adresse. Bleibt sie reserviert, behalten wir nur einen Hashwert.
delete-account-export-first = Zuerst Daten exportieren
delete-account-type-address = Geben Sie zur Bestätigung { $address } ein
delete-account-delete = Konto löschen
delete-account-back = Konto behalten
delete-account-missing = Die E-Mail-Adresse fehlt.
    .text = Geben Sie die E-Mail-Adresse dieses Kontos ein, um das Löschen zu bestätigen.
delete-account-other-address = Das ist nicht die E-Mail-Adresse dieses Kontos.
    .text = Geben Sie die Adresse genau so ein, wie sie über dem Feld steht.

## End sessions

end-sessions-title = Alle anderen Geräte abmelden
end-sessions-heading = Alle anderen Geräte abmelden?
end-sessions-intro =
    { $count ->
        [0] Sie sind nur hier angemeldet.
        [one] Sie sind auf einem weiteren Gerät angemeldet. Hier bleiben Sie angemeldet.
       *[other] Sie sind auf { $count } weiteren Geräten angemeldet. Hier bleiben Sie angemeldet.
    }
end-sessions-consequence = Wer diese Geräte benutzt, muss sich neu anmelden. Sie erhalten dazu eine E-Mail.
end-sessions-end = Andere Geräte abmelden
end-sessions-back = Abbrechen
end-sessions-forgets = Allen anderen Browsern wird nicht mehr vertraut, und sie zeigen Ihre Adresse bei der Anmeldung nicht mehr an. Anwendungen können eine neue Anmeldung verlangen, auch in diesem Browser.
end-sessions-admin-tokens = Auch Ihre Tokens für die Verwaltungs-API werden widerrufen. Programme, die sie verwenden, brauchen neue.

## Remove factor

remove-factor-title = Anmeldemethode entfernen
remove-factor-heading = { $name } entfernen?
remove-factor-back = Abbrechen
remove-factor-remove = Methode entfernen
remove-factor-consequence = Sie können sich damit nicht mehr anmelden. Andere Sitzungen, die damit geöffnet wurden, enden.
remove-factor-is-last = Das ist Ihr letzter zweiter Faktor.
    .text = Ohne ihn kann sich jeder in Ihrem Konto anmelden, der Ihre E-Mails lesen kann.
remove-factor-opened-this = Sie haben sich mit dieser Methode angemeldet und müssen sich danach neu anmelden.
remove-factor-email-follows = Sie erhalten dazu eine E-Mail.

## “This wasn’t me” reports

report-unnamed-factor = Anmeldemethode
report-title = Waren Sie das?
report-heading = Waren Sie das?
report-intro = Das ist in Ihrem Konto geschehen. Waren Sie es selbst, schließen Sie diese Seite; es ändert sich nichts.
report-what = Was
report-at = Wann
report-from = Von
report-consequence = Waren Sie es nicht, verwenden Sie diese Schaltfläche. Sie funktioniert einmal:
report-removes-app-passwords = Alle App-Passwörter werden entfernt. Programme, die sie verwenden, brauchen neue.
report-not-me = Das war ich nicht
report-done-heading = Alle wurden abgemeldet
report-done-intro = Sie erhalten dazu auch eine E-Mail.
report-done-title = Das haben wir getan
report-sessions-ended =
    { $count ->
        [0] Niemand war angemeldet. Alle begonnenen Anmeldungen wurden beendet.
        [one] Eine Sitzung und alle begonnenen Anmeldungen wurden beendet.
       *[other] { $count } Sitzungen und alle begonnenen Anmeldungen wurden beendet.
    }
report-app-passwords-removed =
    { $count ->
        [one] Ihr App-Passwort wurde entfernt.
       *[other] Ihre { $count } App-Passwörter wurden entfernt.
    }
report-admin-tokens-revoked =
    { $count ->
        [one] Ihr Token für die Verwaltungs-API wurde widerrufen.
       *[other] Ihre { $count } Tokens für die Verwaltungs-API wurden widerrufen.
    }
report-next-title = Das sollten Sie jetzt tun
report-secure-mailbox = Sichern Sie zuerst Ihr Postfach und ändern Sie sein Passwort. Wer es lesen kann, kann Ihre Codes verwenden.
report-ask-support = Wird bei der Anmeldung ein zweiter Faktor verlangt, der nicht Ihnen gehört, oder können Sie sich etwas nicht erklären, wenden Sie sich an { $contact }.
report-sign-in = Anmelden
report-used = Dieser Link wurde schon verwendet
    .text = „Das war ich nicht“ wurde für dieses Konto verwendet, nachdem wir diese E-Mail gesendet haben. Jeder Link funktioniert einmal.
    .next = Waren Sie etwas anderes nicht, verwenden Sie den Link in der neuesten E-Mail dazu, oder melden Sie sich an und beenden Sie Ihre anderen Sitzungen.
report-expired = Dieser Link funktioniert nicht mehr
    .text = Er ist abgelaufen oder unvollständig.
    .next = Waren Sie etwas nicht, verwenden Sie den Link in der neuesten E-Mail dazu, oder melden Sie sich an und beenden Sie Ihre anderen Sitzungen.
report-ends-sessions = Alle Sitzungen und begonnenen Anmeldungen enden, auch in diesem Browser. Keinem Browser wird mehr vertraut.
report-will-suspend = „{ $name }“ wird ausgesetzt, bis Sie es prüfen.
report-will-need-recovery = Sie haben danach keinen nutzbaren zweiten Faktor. Zum Anmelden brauchen Sie einen Link zur Wiederherstellung. Wenden Sie sich dafür an { $contact }.
report-factor-suspended = „{ $name }“ wurde ausgesetzt.
report-check-account = Melden Sie sich an und prüfen Sie Ihre Faktoren und die letzten Aktivitäten.

## Gate

gate-opening = Sie sind angemeldet
gate-opens = { $host } öffnet sich von selbst. Wenn nicht, folgen Sie dem Link.
gate-open = { $host } öffnen
gate-try-again = Noch einmal versuchen
gate-account = Zu Ihren Anwendungen
gate-home = Zur Startseite
gate-expired = Öffnen Sie die Anwendung noch einmal
gate-expired-text = Dieser Link ist zu alt oder unvollständig. Öffnen Sie die Anwendung über ihre eigene Adresse. Wenn Sie sich anmelden müssen, kommen Sie hierher zurück.
gate-not-allowed = Sie haben keinen Zugang zu { $host }
gate-ask-for-access = Ihr Konto steht nicht auf der Zugriffsliste für diese Seite von { $host }. Wenden Sie sich für den Zugang an { $contact }.
    .group = Diese Seite ist für Mitglieder der Gruppe { $group }, und Ihr Konto gehört nicht dazu. Wenden Sie sich für den Zugang an { $contact }.
    .groups = Diese Seite ist für Mitglieder der Gruppen { $groups }, und Ihr Konto gehört zu keiner davon. Wenden Sie sich für den Zugang an { $contact }.
gate-signed-in-as = Sie sind als { $address } angemeldet.
gate-switch-account = Anderes Konto verwenden
gate-form-not-sent = Ihr Formular wurde nicht gesendet
gate-form-needs = Für { $host } müssen Sie zuerst Ihre Identität bestätigen.
    .key = Für { $host } müssen Sie zuerst einen Sicherheitsschlüssel oder Passkey bestätigen.
    .sign-in = Für { $host } müssen Sie sich zuerst anmelden. Ihre Sitzung ist möglicherweise abgelaufen.
gate-form-resend = Lassen Sie diesen Tab offen: Die Schaltfläche öffnet einen neuen. Kehren Sie danach hierher zurück und laden Sie diese Seite neu, um das Formular erneut zu senden.
gate-form-foreign = Das Formular stammt möglicherweise von einer anderen Website. Senden Sie es nur dann erneut, wenn Sie es selbst ausgefüllt haben.
gate-verify = Identität bestätigen
gate-key-not-approved = { $host } braucht einen freigegebenen Schlüssel
    .text = Ihr neuer Schlüssel wartet auf die Freigabe. Wenden Sie sich an { $contact } und lesen Sie seinen Fingerabdruck vor.
gate-show-key = Meine Schlüssel anzeigen
gate-no-rule = Diese Seite ist nicht verfügbar
gate-no-rule-text = Keine Regel erlaubt diese Anfrage an { $host }. Wenn Sie die Seite brauchen, wenden Sie sich an { $contact }.
    .no-contact = Keine Regel erlaubt diese Anfrage an { $host }. Wenn Sie die Seite brauchen, wenden Sie sich an den Betreiber von { $host }.
gate-ambiguous-path = Die Adresse enthält Zeichen, die Programme verschieden lesen. Prüfen Sie sie auf Tippfehler.
gate-cookie-missing = { $host } erkennt Sie nicht
gate-without-https = Sie sind angemeldet, aber { $host } wurde ohne https geöffnet, und Browser senden das Cookie für die Anmeldung nur über https. Öffnen Sie die Adresse mit https. Wenn Sie das getan haben, meldet der Reverse Proxy das falsche Schema.
gate-other-cookie = Sie sind angemeldet, aber eine andere Anwendung hat ein Cookie mit demselben Namen gesetzt. Löschen Sie in Ihrem Browser die Cookies dieser Domain und versuchen Sie es noch einmal.
gate-cookie-refused = Sie sind angemeldet, aber Ihr Browser hat das Cookie für die Anmeldung nicht behalten. Erlauben Sie Cookies und versuchen Sie es noch einmal. Sind sie erlaubt, nehmen Browser für die Domain, die der Betreiber eingestellt hat (gate.cookie_domains), keine Cookies an.
gate-cookie-not-verified-on = Sie sind angemeldet, und Ihr Browser hat das Cookie für die Anmeldung, aber es kommt nicht an. Der Reverse Proxy von { $host } muss die Kopfzeile Cookie weitergeben, wenn er dieses Portal fragt.

## API clients

clients-title = API-Schlüssel
clients-verify-first = Mit einem API-Schlüssel kann Ihr eigener Dienst die zweiten Faktoren seiner Nutzer über dieses Portal prüfen. Wir senden Schlüssel per E-Mail. Bestätigen Sie deshalb zuerst Ihre E-Mail-Adresse.
clients-address-hint = An diese Adresse senden wir Ihre Schlüssel. Sie wird mit jedem aktivierten Schlüssel gespeichert.
clients-has-account-heading = Melden Sie sich an, um diese Schlüssel zu verwalten
clients-has-account = Für { $address } gibt es ein Konto. Melden Sie sich dort an. Danach kommen Sie auf diese Seite zurück.
clients-sign-in = Anmelden
clients-another = Andere Adresse verwenden
clients-intro = Mit einem API-Schlüssel kann Ihr eigener Dienst die zweiten Faktoren seiner Nutzer über dieses Portal prüfen. Diese Schlüssel gehören zu { $address }.
clients-keys = Ihre Schlüssel
clients-no-keys = Sie haben keine aktiven Schlüssel.
clients-show-key = Ganzen Schlüssel anzeigen
clients-show-key-and-disable = Ganzen Schlüssel anzeigen oder sperren
clients-key = API-Schlüssel
clients-requested = angefordert: { $time }
clients-activated = aktiviert: { $time }
clients-last-used = zuletzt verwendet: { $time }
clients-disabled-at = gesperrt: { $time }
clients-not-used = nie verwendet
clients-user-counts = Personen mit Authenticator-App: { $apps }, mit Sicherheitsschlüssel: { $keys }
clients-failure-count =
    { $count ->
        [0] keine Fehlversuche
        [one] { $count } Fehlversuch
       *[other] { $count } Fehlversuche
    }
clients-waiting =
    { $count ->
        [one] { $count } Person muss nach 50 oder mehr falschen Codes warten. Der Dienst kann erfahren, wer es ist, und das Warten beenden.
       *[other] { $count } Personen müssen nach 50 oder mehr falschen Codes warten. Der Dienst kann erfahren, wer sie sind, und das Warten beenden.
    }
clients-status-of-refusals =
    { $status ->
        [401] Muss jemand nach falschen Codes warten, bekommen Anfragen den Status 401.
       *[other] Muss jemand nach falschen Codes warten, bekommen Anfragen den Status { $status }. Manche Dienste verstehen nur 401.
    }
clients-use-status = Status { $status } verwenden
clients-disable = Schlüssel sperren
clients-disable-label = Schlüssel sperren: { $key }
clients-active = aktiv
clients-unsaved = Secret nicht gespeichert
clients-unsaved-text = Sie haben nicht bestätigt, dass Sie das Secret dieses Schlüssels gespeichert haben, und es wurde noch nicht verwendet. Haben Sie es nicht, erstellen Sie ein neues.
clients-new-secret = Neues Secret erstellen
clients-rotating = wird ersetzt
clients-rotated = ersetzt
clients-disabled = gesperrt
clients-suspended = ausgesetzt
clients-suspended-review = Dieser Schlüssel wurde nach der Meldung „Das war ich nicht“ ausgesetzt. Behalten Sie ihn nur, wenn Sie ihn selbst aktiviert haben. Andernfalls sperren Sie ihn.
clients-suspended-report = Dieser Schlüssel wurde nach einer Meldung des Kontos ausgesetzt, das diese Adresse zuvor hatte. Um ihn wieder freizugeben, wenden Sie sich an { $contact }.
clients-suspended-deletion = Dieser Schlüssel wurde ausgesetzt, weil das zugehörige Konto gelöscht wurde. Um ihn wieder freizugeben, wenden Sie sich an { $contact }.
clients-suspended-disabled = Dieser Schlüssel wurde ausgesetzt, weil das zugehörige Konto deaktiviert wurde. Um ihn wieder freizugeben, wenden Sie sich an { $contact }.
clients-keep = Schlüssel behalten
clients-ask = Schlüssel anfordern
clients-ask-text = Wir senden Ihnen einen Schlüssel per E-Mail. Aktivieren Sie ihn innerhalb von 24 Stunden.
clients-ask-elsewhere = Auf dieser Seite können Sie keine Schlüssel anfordern. Wenden Sie sich an { $contact }. Sie erhalten den Schlüssel per E-Mail.
clients-ask-now = Schlüssel per E-Mail senden
clients-activate = Schlüssel aktivieren
clients-activate-text = Danach sehen Sie das Secret des Schlüssels. Es wird nur einmal angezeigt. Halten Sie sich bereit, es zu speichern.
clients-key-from-email = Schlüssel aus der E-Mail
clients-key-hint = 40 Zeichen: Ziffern und die Buchstaben a bis f.
clients-activate-now = Aktivieren und Secret anzeigen
clients-by-secret = Wenn Sie einen Schlüssel und sein Secret haben
clients-by-secret-text = Dafür brauchen Sie keinen Zugriff auf Ihre E-Mails.
clients-rotate = Schlüssel ersetzen
clients-disable-by-secret = Schlüssel sperren
clients-secret-title = API-Secret
clients-secret-heading = Speichern Sie Ihr API-Secret
clients-secret-intro = Ihr Dienst braucht den Schlüssel und das Secret. Speichern Sie das Secret jetzt dort, wo Ihr Dienst seine Passwörter aufbewahrt.
clients-secret-warning = Dieses Secret wird nur einmal angezeigt.
    .text = Es verschlüsselt die Daten Ihrer Nutzer. Geht es verloren, kann niemand diese Daten wiederherstellen, auch nicht der Betreiber dieses Portals.
clients-secret = API-Secret
clients-copy-secret = Secret kopieren
clients-copy-key = Schlüssel kopieren
clients-copied = Kopiert.
clients-not-copied = Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie den Text und kopieren Sie ihn selbst.
clients-example = Schlüssel testen
clients-example-text = Senden Sie Schlüssel und Secret als Header mit jeder Anfrage. In diesem Beispiel steht das Secret in einer Variablen, damit Ihre Shell es nicht aufzeichnet:
clients-saved = Ich habe es gespeichert
clients-saved-hint = Bis Sie das bestätigen oder das Secret verwenden, können Sie ein neues erstellen.
clients-disable-title = API-Schlüssel sperren
clients-disable-heading = Schlüssel sperren: { $key }
clients-disable-what = Ihr Dienst kann die zweiten Faktoren seiner Nutzer mit diesem Schlüssel dann nicht mehr prüfen. Sie können das nicht rückgängig machen.
clients-disable-instead = Brauchen Sie ein neues Secret und wollen Ihre Nutzer behalten? Dann { $link }.
    .link = ersetzen Sie den Schlüssel
clients-disable-now = Schlüssel endgültig sperren
clients-back = Abbrechen
clients-again-heading = Bestätigen Sie Ihre E-Mail-Adresse noch einmal
clients-again-intro = Sie haben { $address } vor mehr als 10 Minuten bestätigt. Bevor Sie einen Schlüssel sperren können, müssen Sie das wiederholen.
clients-send = Code senden
clients-by-secret-title = API-Schlüssel sperren
clients-by-secret-heading = Schlüssel mit seinem Secret sperren
clients-by-secret-intro = Geben Sie den Schlüssel und sein Secret ein. Sie brauchen keinen Zugriff auf Ihre E-Mails.
clients-secret-hint = 44 Zeichen, mit dem = am Ende.
clients-rotate-title = API-Schlüssel ersetzen
clients-rotate-intro = Tun Sie das, wenn jemand anderes das Secret kennen könnte oder wenn Sie Secrets regelmäßig wechseln. Ihre Nutzer behalten ihre zweiten Faktoren und bemerken nichts davon.
clients-rotate-first = Aktivieren Sie zuerst einen neuen Schlüssel. Sobald Sie beginnen, muss Ihr Dienst den neuen Schlüssel und das neue Secret verwenden: Die alten funktionieren dann nicht mehr.
clients-rotate-old = Alter Schlüssel
clients-rotate-new = Neuer Schlüssel
clients-old-key = Alter API-Schlüssel
clients-old-secret = Altes API-Secret
clients-new-key = Neuer API-Schlüssel
clients-new-secret-field = Neues API-Secret
clients-rotate-now = Schlüssel ersetzen
clients-rotated-title = API-Schlüssel ersetzt
clients-rotated-heading = Ihr Schlüssel wurde ersetzt
clients-rotated-note = Ab jetzt funktionieren nur noch der neue Schlüssel und das neue Secret.
    .text = Der alte Schlüssel bleibt 30 Tage in Ihrer Liste und wird dann gelöscht.
clients-partly-heading = Einige Personen müssen noch übertragen werden
clients-partly-note = Der neue Schlüssel und das neue Secret funktionieren bereits für alle Ihre Nutzer.
    .text = Geben Sie zum Abschluss dieselben Schlüssel und Secrets noch einmal ein.
clients-moved-apps = Mit Authenticator-App
clients-moved-keys = Mit Sicherheitsschlüssel
clients-moved =
    { $count ->
        [one] { $count } Person übertragen
       *[other] { $count } Personen übertragen
    }
clients-remaining =
    { $count ->
        [0] keine übrig
       *[other] { $count } übrig
    }
clients-rotate-again = Fortfahren
clients-to-keys = Zu Ihren Schlüsseln
clients-address-verified = E-Mail-Adresse bestätigt.
    .text = Sie können jetzt einen Schlüssel anfordern oder Ihre Schlüssel verwalten.
clients-key-sent = Wir haben Ihnen einen Schlüssel gesendet.
    .text = Sehen Sie unter { $address } nach und geben Sie den Schlüssel innerhalb von 24 Stunden unten ein.
clients-secret-saved = Ihr API-Schlüssel ist bereit.
    .text = Ihr Dienst kann ihn zusammen mit dem Secret verwenden.
clients-key-disabled = Der Schlüssel wurde gesperrt.
    .text = Anfragen mit diesem Schlüssel werden jetzt abgelehnt.
clients-key-kept = Der Schlüssel funktioniert wieder.
    .text = Anfragen mit diesem Schlüssel werden jetzt angenommen.
clients-confirmed = Identität bestätigt.
    .text = Sie können den Schlüssel jetzt sperren.
clients-sent-too-soon-title = Wir haben Ihnen gerade erst einen Schlüssel gesendet.
clients-sent-too-soon = Sie können in { $time } einen weiteren anfordern.
    .elapsed = Sie können jetzt einen weiteren anfordern.
clients-too-many-refusals-title = Zu viele Fehlversuche aus Ihrem Netzwerk.
clients-too-many-refusals = Versuchen Sie es in { $time } noch einmal.
    .elapsed = Sie können es jetzt noch einmal versuchen.
clients-no-key-typed = Geben Sie einen Schlüssel ein.
    .text = Kopieren Sie alle 40 Zeichen aus der E-Mail.
clients-no-such-key = Dieser Schlüssel ist für Ihre E-Mail-Adresse nicht gültig.
    .text = Vergleichen Sie ihn mit der neuesten E-Mail. Schlüssel verfallen, wenn sie nicht innerhalb von 24 Stunden aktiviert werden. Fordern Sie dann einen neuen an.
clients-already-activated = Dieser Schlüssel ist bereits aktiv.
    .text = Sein Secret kann nicht noch einmal angezeigt werden. Haben Sie es verloren, fordern Sie einen neuen Schlüssel an.
clients-secret-replaced = Dieses Secret funktioniert nicht.
    .text = Ein anderes Secret desselben Schlüssels wurde zuerst gespeichert oder verwendet. Verwenden Sie jenes, oder fordern Sie einen neuen Schlüssel an.
clients-not-issued-here = Auf dieser Seite können Sie keine Schlüssel anfordern.
    .text = Bitten Sie { $contact } um einen Schlüssel.
clients-owned-by-account = Für Ihre E-Mail-Adresse gibt es ein Konto.
    .text = Melden Sie sich an, um diese Schlüssel zu verwalten.
clients-too-many-keys = Sie haben die Grenze von 50 Schlüsseln erreicht.
    .text = Verwenden Sie für weitere Schlüssel eine andere E-Mail-Adresse.
clients-key-gone = Diesen Schlüssel gibt es nicht mehr.
    .text = Es wurde nichts geändert.
clients-not-verified = Bestätigen Sie zuerst Ihre E-Mail-Adresse.
    .text = Fordern Sie einen Code an und geben Sie ihn ein. Danach können Sie den Schlüssel sperren.
clients-fields-missing = Füllen Sie alle Felder aus.
    .text = Zu Ihrer Sicherheit müssen Sie Secrets jedes Mal neu eingeben.
clients-wrong-pair = Der Schlüssel oder das Secret ist falsch.
    .text = Kopieren Sie beide noch einmal. Der Schlüssel muss aktiv sein und darf nicht gesperrt oder ersetzt sein. Es wurde nichts geändert.
clients-wrong-pairs = Einer der Schlüssel oder eines der Secrets ist falsch.
    .text = Kopieren Sie alle noch einmal. Beide Schlüssel müssen aktiv sein. Es wurde nichts geändert.
clients-rotated-elsewhere = Dieser Schlüssel kann nicht durch den anderen ersetzt werden.
    .text = Entweder sind beide gleich, oder einer von ihnen wird bereits durch einen dritten ersetzt. Es wurde nichts geändert.
clients-rotation-unfinished = Einer dieser Schlüssel ersetzt gerade noch einen dritten.
    .text = Schließen Sie das zuerst ab: Geben Sie den dritten Schlüssel noch einmal als alten ein. Es wurde nichts geändert.

## API reference

api-reference-title = API-Referenz
api-reference-intro = So verwenden Sie dieses Portal aus eigenen Programmen. Die Beschreibungen sind auf Englisch. Das OpenAPI-Dokument können Sie auch in Ihre eigenen Werkzeuge laden.
api-reference-document = OpenAPI-Dokument

## Vault

vault-title = Tresor
vault-heading = Ihr Tresor
vault-intro = Hier bewahren Sie die Schlüssel Ihrer Authenticator-Codes auf. Dieser Browser verschlüsselt sie, der Server kann sie nicht lesen. Mit dem Geheimcode öffnen Sie den Tresor in jedem Browser.
vault-unused = Dieses Portal löscht einen Tresor, den { $days } Tage lang niemand geöffnet hat. Mit jedem Öffnen beginnt die Frist neu.
vault-no-scripts = Der Tresor braucht JavaScript
    .text = Nur Ihr Browser kann den Tresor entschlüsseln, und dafür braucht er JavaScript. Erlauben Sie JavaScript für diese Website, oder verwenden Sie das Programm open2fa, das mit demselben Tresor arbeitet.
vault-id = Geheimcode des Tresors
vault-id-hint = 32 Buchstaben und Ziffern, mit oder ohne Bindestriche. Wer ihn hat, kann Ihren Tresor lesen. Er bleibt in diesem Browser-Tab.
vault-open = Tresor öffnen
vault-scan = QR-Code scannen
vault-with-key = Mit einem Sicherheitsschlüssel öffnen
vault-with-key-text = Wenn Sie angemeldet sind, kann ein Sicherheitsschlüssel oder Passkey Ihren Tresor auf jedem Gerät öffnen. Richten Sie das im Menü des offenen Tresors ein.
vault-use-key = Sicherheitsschlüssel verwenden
vault-none-yet = Noch kein Tresor?
vault-none-yet-text = Legen Sie in diesem Browser einen an. Sie brauchen dafür kein Konto.
vault-create = Tresor anlegen
vault-created-heading = Speichern Sie den Geheimcode Ihres Tresors
vault-created-text = Wir zeigen diesen Geheimcode nur einmal. Wer ihn hat, kann Ihren Tresor lesen. Ohne ihn kann niemand den Tresor öffnen, auch Sie nicht.
vault-id-qr = QR-Code des Geheimcodes
vault-copy = Kopieren
vault-copied = Kopiert.
vault-not-copied = Ihr Browser hat das nicht erlaubt. Markieren Sie den Text und kopieren Sie ihn selbst.
vault-download = Herunterladen
vault-id-file = tresor-geheimcode.txt
vault-print = Drucken
vault-saved = Ich habe ihn gespeichert
vault-sheet-title = Tresor bei { $portal }
vault-sheet-for = Geben Sie diesen Geheimcode auf der Seite „Tresor“ oder im Programm open2fa ein.
vault-search = Suchen
vault-add = Neu
vault-new-entry = Neuer Eintrag
vault-more = Mehr
vault-order = Sortieren
vault-by-issuer = Nach Dienst
vault-by-account = Nach Konto
vault-newest-first = Neueste zuerst
vault-reload = Aktualisieren
vault-add-key = Mit Sicherheitsschlüssel öffnen
vault-offline = Auf diesem Gerät offline verwenden
vault-close = Tresor schließen
vault-list = Einträge
vault-empty = Ihr Tresor ist leer. Mit „Neu“ legen Sie den ersten Eintrag an.
vault-none-found = Keine Einträge gefunden
vault-one-entry = 1 Eintrag
vault-all-entries = { $count } Einträge
vault-some-entries = { $count } von { $all } Einträgen
vault-copy-code = Code { $code } für { $name } kopieren
vault-next = danach: { $code }
vault-press = Nächster Code
vault-press-label = Nächster Code für { $name }
vault-edit = Bearbeiten
vault-edit-label = { $name } bearbeiten
vault-no-name = Ohne Namen
vault-broken = Dieser Eintrag ist nicht lesbar
vault-entry-error-changed = Jemand hat ihn nach dem Speichern verändert, oder er gehört zu einem anderen Tresor. Vertrauen Sie ihm nicht.
vault-entry-error-shape = Sein Format ist unbekannt, oder ein Teil fehlt.
vault-entry-error-content = Er enthält keinen Schlüssel für Codes. Vielleicht stammt er aus einer neueren Version.
vault-entry-error-superseded = Er ist eine frühere Fassung eines anderen Eintrags.
vault-key = Einrichtungsschlüssel
vault-key-hint = Der Dienst zeigt ihn neben seinem QR-Code an. Leerzeichen stören nicht. Sie können auch einen otpauth-Link einfügen.
vault-sample = Beispielschlüssel verwenden
vault-picture = QR-Code aus einem Bild lesen
vault-picture-hint = Sie können einen Screenshot auch an beliebiger Stelle dieser Seite einfügen. Das Bild bleibt in diesem Browser.
vault-issuer = Dienst
vault-account = Konto
vault-settings = Erweiterte Einstellungen
vault-settings-hint = Ändern Sie diese nur, wenn der Dienst es verlangt.
vault-kind = Art des Codes
vault-type-totp = Wechselt mit der Zeit (TOTP)
vault-type-hotp = Wechselt auf Knopfdruck (HOTP)
vault-steam = Steam-Code
vault-algorithm = Algorithmus
vault-digits = Stellen
vault-period = Sekunden je Code
vault-counter = Zähler
vault-open2fa-format = Für das Programm open2fa speichern
vault-open2fa-format-hint = Das Format dieses Programms ist schwächer: Der Server kann den Namen des Eintrags lesen, und Sie sehen nicht, ob jemand den Schlüssel verändert hat.
vault-save-new = Hinzufügen
vault-save = Speichern
vault-cancel = Abbrechen
vault-delete = Löschen
vault-undo = Rückgängig machen
vault-show-qr = QR-Code anzeigen
vault-show-qr-text = Scannen Sie diesen Code mit einer Authenticator-App, um den Eintrag auch dort zu verwenden. Wer ihn scannt, kann Ihre Codes erzeugen.
vault-entry-qr = QR-Code dieses Eintrags
vault-convert = Umwandeln
vault-convert-text = Dieser Eintrag ist für das Programm open2fa gespeichert. Umgewandelt ist er besser geschützt, und das Programm sieht ihn nicht mehr.
vault-convert-all = Alle umwandeln
vault-convert-all-text = Einige Einträge sind für das Programm open2fa gespeichert. Der Server kann ihre Namen lesen, und Sie sehen nicht, ob jemand ihre Schlüssel verändert hat. Umgewandelt sind sie besser geschützt, und das Programm sieht sie nicht mehr.
vault-transfer = Import und Export
vault-import = Importieren
vault-file = Export einer anderen App oder Bilder von QR-Codes
vault-file-hint = Möglich mit 1Password, 2FAS, 2FAuth, Aegis, andOTP, Apple Passwords, Bitwarden, Ente Auth, FreeOTP, FreeOTP+, Google Authenticator, KeePassXC, LastPass, Proton Authenticator, Proton Pass und Stratum und mit verschlüsselten Dateien, die hier entstanden sind. Die Dateien bleiben in diesem Browser.
vault-file-password = Passwort der Datei
vault-lines = otpauth-Links
vault-lines-hint = Oder fügen Sie hier Links ein, einen je Zeile.
vault-found = Einträge zum Importieren: { $count }
vault-refused = Nicht importierbare Einträge: { $count }
vault-position = Nummer { $count }
vault-export = Exportieren
vault-export-text = Zeigt jeden Eintrag als otpauth-Link oder als QR-Code, für eine andere App oder auf Papier. Wer sie liest, kann Ihre Codes erzeugen.
vault-show-all = Alle Schlüssel anzeigen
vault-exported = Alle Einträge
vault-copy-all = Alle kopieren
vault-export-file = tresor.txt
vault-encrypted-text = Laden Sie als Sicherung alle Einträge in einer verschlüsselten Datei herunter. Sie können sie hier wieder importieren oder mit dem Programm age öffnen.
vault-new-password = Neues Passwort für die Datei
vault-new-password-hint = Mindestens 15 Zeichen, zum Beispiel vier zufällige Wörter. Ohne das Passwort kann niemand die Datei öffnen.
vault-save-encrypted = Verschlüsselte Datei herunterladen
vault-encrypted-file = tresor.txt.age
vault-show-codes = QR-Codes anzeigen
vault-codes-heading = QR-Codes aller Einträge
vault-codes-text = Scannen Sie sie mit einer anderen Authenticator-App, oder drucken Sie sie. Wer sie scannt, kann Ihre Codes erzeugen.
vault-back = Zurück zum Tresor
vault-done = Schließen
vault-note-unsupported = Dieser Browser kann keinen Tresor öffnen.
    .text = Er ist zu alt, oder die Adresse dieser Seite beginnt nicht mit https. Verwenden Sie einen aktuellen Browser und eine sichere Adresse.
vault-note-opening = Ihr Tresor wird geöffnet.
    .text = Ihr Browser entschlüsselt die Einträge.
vault-note-no-id = Das ist kein Geheimcode eines Tresors.
    .text = Ein Geheimcode hat 32 Zeichen: die Ziffern 0 bis 9 und die Buchstaben a bis f. Prüfen Sie die Eingabe.
vault-note-mistyped = Dieser Geheimcode enthält einen Tippfehler.
    .text = Vergleichen Sie ihn mit dem Geheimcode, den Sie gespeichert haben, und korrigieren Sie ihn.
vault-note-nothing-stored = Unter diesem Geheimcode ist nichts gespeichert.
    .text = Prüfen Sie den Geheimcode auf Tippfehler. Ist er richtig und möchten Sie damit einen neuen Tresor, legen Sie ihn an.
vault-note-copied = Kopiert.
    .text = Sie können den Code für { $name } jetzt einfügen.
vault-note-not-copied = Der Code wurde nicht kopiert.
    .text = Ihr Browser hat das nicht erlaubt. Tippen Sie den Code ab.
vault-note-added = Hinzugefügt.
    .text = Neue Einträge: { $count }.
vault-note-added-some = Hinzugefügt.
    .text = Neue Einträge: { $count }. Schon im Tresor: { $doubles }.
vault-note-nothing-new = Nichts hinzugefügt.
    .text = Alle diese Einträge sind schon in Ihrem Tresor.
vault-note-changed = Gespeichert.
    .text = { $name } wurde geändert.
vault-note-deleted = Gelöscht.
    .text = { $name } wurde gelöscht.
vault-note-restored = Wiederhergestellt.
    .text = { $name } ist wieder in Ihrem Tresor.
vault-note-converted = Umgewandelt.
    .text = Umgewandelte Einträge: { $count }.
vault-note-reloaded = Aktualisiert.
    .text = Sie sehen die aktuellen Einträge Ihres Tresors.
vault-note-conflict = Dieser Eintrag wurde auf einem anderen Gerät geändert.
    .text = Sie sehen jetzt die aktuelle Fassung. Wiederholen Sie Ihre Änderung, falls Sie sie noch brauchen.
vault-note-clock-ahead = Die Uhr dieses Geräts geht { $span } vor.
    .text = Ihre Codes stimmen trotzdem, denn sie richten sich nach der Uhr des Servers.
vault-note-clock-behind = Die Uhr dieses Geräts geht { $span } nach.
    .text = Ihre Codes stimmen trotzdem, denn sie richten sich nach der Uhr des Servers.
vault-note-no-key = Das ist kein gültiger Einrichtungsschlüssel.
    .text = Er besteht nur aus den Buchstaben A bis Z und den Ziffern 2 bis 7. Kopieren Sie ihn noch einmal.
vault-note-missing = Geben Sie einen Einrichtungsschlüssel ein.
    .text = Der Dienst zeigt ihn neben seinem QR-Code an.
vault-note-setting = Eine Einstellung ist ungültig.
    .text = Codes haben 6 bis 10 Stellen, wechseln alle 1 bis 86.400 Sekunden und verwenden SHA1, SHA256 oder SHA512. Ein Zähler ist mindestens 0.
vault-note-kind = Diese Art von Code wird nicht unterstützt.
    .text = Ein Tresor kann TOTP-, HOTP- und Steam-Codes enthalten.
vault-note-scheme = Das ist kein gültiger otpauth-Link.
    .text = Er beginnt mit otpauth://totp/ oder otpauth://hotp/. Kopieren Sie ihn noch einmal.
vault-note-too-long = Der Name ist zu lang.
    .text = Dienst und Konto haben jeweils höchstens 200 Zeichen.
vault-note-migration = Dieser Link ist nicht lesbar.
    .text = Ein Teil des Exports aus Google Authenticator fehlt. Exportieren Sie die Einträge noch einmal.
vault-note-not-for-open2fa = Das Programm open2fa kann diesen Eintrag nicht verwenden.
    .text = Es unterstützt nur Codes mit 6 Stellen, 30 Sekunden und SHA1. Entfernen Sie das Häkchen, um den Eintrag ohne das Programm zu speichern.
vault-note-no-lines = Es gibt nichts zu importieren.
    .text = Wählen Sie eine Datei mit Schlüsseln für Codes, oder fügen Sie otpauth-Links ein.
vault-note-read = Gelesen.
    .text = Prüfen Sie die Angaben und fügen Sie sie dann hinzu.
vault-note-no-code = Es wurde kein QR-Code gefunden.
    .text = Verwenden Sie ein Bild, das den ganzen Code mit weißem Rand zeigt.
vault-note-other-code = Dieser QR-Code ist nicht für eine Authenticator-App.
    .text = Verwenden Sie den Code, den der Dienst beim Einrichten der Zwei-Faktor-Authentisierung anzeigt.
vault-note-no-camera = Die Kamera ist nicht verfügbar.
    .text = Erlauben Sie dieser Website in den Einstellungen Ihres Browsers, sie zu verwenden, und versuchen Sie es noch einmal.
vault-note-heic = Dieser Browser kann keine HEIC-Bilder lesen.
    .text = Machen Sie einen Screenshot des Bildes, oder speichern Sie es als JPEG oder PNG.
vault-note-pdf = Diese Datei ist ein PDF.
    .text = Machen Sie einen Screenshot des QR-Codes darin, und wählen Sie den Screenshot.
vault-note-too-large = Die Datei ist zu groß.
    .text = Dateien dürfen höchstens 16 MB haben.
vault-note-several-files = Wählen Sie nur eine Datei auf einmal.
    .text = Nur Bilder können zusammen gelesen werden.
vault-note-unknown-file = Wir erkennen diesen Inhalt nicht.
    .text = Wählen Sie einen Export einer der unten genannten Apps, oder fügen Sie otpauth-Links ein.
vault-note-use-csv = Diese Datei von { $name } lässt sich nicht importieren.
    .text = Exportieren Sie Ihre Einträge aus { $name } als CSV, und wählen Sie diese Datei.
vault-note-use-export = { $name }-Dateien lassen sich nicht importieren.
    .text = Exportieren Sie Ihre Einträge aus der App als JSON, CSV oder Text, und wählen Sie diese Datei.
vault-note-decrypt-first = Diese Datei ist mit { $name } verschlüsselt.
    .text = Entschlüsseln Sie sie, und wählen Sie die entschlüsselte Datei.
vault-note-unpack = Diese Datei ist ein ZIP-Archiv.
    .text = Entpacken Sie es, und wählen Sie die JSON- oder CSV-Datei darin.
vault-note-trashed = Dieser Eintrag wurde in der App gelöscht oder archiviert.
    .text = Wenn Sie ihn brauchen, stellen Sie ihn dort wieder her, und exportieren Sie noch einmal.
vault-note-damaged = Diese Datei ist beschädigt.
    .text = Exportieren Sie sie noch einmal aus der App.
vault-note-too-many = Diese Datei hat zu viele Einträge.
    .text = Ein Tresor fasst bis zu 1.000 Einträge. Exportieren Sie weniger auf einmal.
vault-note-locked = Dieser Export aus { $app } ist verschlüsselt.
    .text = Geben Sie sein Passwort ein, und wählen Sie dann „Importieren“.
vault-note-decrypting = Die Datei wird entschlüsselt.
    .text = Bei manchen Apps dauert das eine Minute.
vault-note-wrong-password = Das Passwort ist falsch.
    .text = Geben Sie das Passwort ein, das Sie beim Exportieren der Datei gewählt haben.
vault-note-too-costly = Dieser Browser kann die verschlüsselte Datei nicht verarbeiten.
    .text = Das würde zu viel Speicher oder Zeit brauchen. Exportieren Sie eine Datei ohne Passwort, und löschen Sie sie nach dem Import.
vault-note-account-bound = Nur Ihr Bitwarden-Konto kann diese Datei öffnen.
    .text = Exportieren Sie Ihren Tresor noch einmal. Wählen Sie als Exporttyp „Passwortgeschützt“.
vault-note-parts = Gelesene Teile: { $read } von { $all }.
    .text = Wählen oder fügen Sie auch die Bilder der anderen QR-Codes ein, und importieren Sie dann alle zusammen.
vault-note-some-refused = Es wurde nichts importiert.
    .text = Einige Einträge lassen sich nicht importieren. Wählen Sie noch einmal „Importieren“, um die anderen zu importieren.
vault-note-all-refused = Es wurde nichts importiert.
    .text = Keiner der Einträge lässt sich importieren. Die Gründe stehen unten.
vault-note-short-password = Das Passwort ist zu kurz.
    .text = Wer die Datei hat, kann beliebig viele Passwörter ausprobieren. Verwenden Sie mindestens 15 Zeichen.
vault-note-encrypting = Die Datei wird verschlüsselt.
    .text = Das kann einige Sekunden dauern.
vault-note-encrypted = Die verschlüsselte Datei wurde heruntergeladen.
    .text = Bewahren Sie ihr Passwort auf. Ohne das Passwort kann niemand die Datei öffnen.
vault-note-no-keys = Sie brauchen ein Konto mit einem Sicherheitsschlüssel.
    .text = Melden Sie sich an, fügen Sie Ihrem Konto einen Sicherheitsschlüssel oder Passkey hinzu, und versuchen Sie es noch einmal.
vault-note-no-vault-key = Keiner Ihrer Sicherheitsschlüssel öffnet einen Tresor.
    .text = Melden Sie sich an, öffnen Sie den Tresor mit seinem Geheimcode, und wählen Sie in seinem Menü „Mit Sicherheitsschlüssel öffnen“.
vault-note-key-waiting = Verwenden Sie Ihren Sicherheitsschlüssel.
    .text = Folgen Sie den Anweisungen Ihres Browsers.
vault-note-key-cancelled = Es wurde kein Sicherheitsschlüssel verwendet.
    .text = Sie haben abgebrochen, es hat zu lange gedauert, oder der Schlüssel hat keine PIN. Versuchen Sie es noch einmal.
vault-note-key-unsuitable = Dieser Sicherheitsschlüssel kann keinen Tresor öffnen.
    .text = Manche Schlüssel können das erst, wenn Sie sie aus Ihrem Konto entfernen und neu hinzufügen. Oder verwenden Sie einen anderen.
vault-note-key-added = Dieser Sicherheitsschlüssel öffnet jetzt Ihren Tresor.
    .text = Melden Sie sich auf anderen Geräten zuerst an. Bewahren Sie auch den Geheimcode auf, falls Sie den Schlüssel verlieren.
vault-note-copy = Der Server ist nicht erreichbar.
    .text = Sie sehen die Einträge, die zuletzt auf diesem Gerät gespeichert wurden. Ändern können Sie sie jetzt nicht.
vault-note-offline-on = Sie können diesen Tresor jetzt offline öffnen.
    .text = Dieses Gerät speichert eine verschlüsselte Kopie, bis Sie das Häkchen entfernen oder sich abmelden. Zum Öffnen brauchen Sie weiterhin den Geheimcode oder einen Sicherheitsschlüssel.
vault-note-offline-off = Die Kopie auf diesem Gerät wurde gelöscht.
    .text = Mit Internetverbindung können Sie Ihren Tresor weiterhin öffnen.
vault-note-no-offline = Dieser Browser kann den Tresor nicht speichern.
    .text = Prüfen Sie Ihre Internetverbindung. In einem privaten Fenster oder in einem alten Browser ist das nicht möglich.
vault-note-offline = Der Server ist nicht erreichbar.
    .text = Es wurde nichts geändert. Prüfen Sie Ihre Internetverbindung und versuchen Sie es noch einmal.
vault-note-unconfirmed = Wir wissen nicht, ob Ihre Änderung gespeichert wurde.
    .text = Der Server hat sie nicht bestätigt. Wählen Sie im Menü „Aktualisieren“ und prüfen Sie Ihre Einträge, bevor Sie es noch einmal versuchen.
vault-note-busy = Zu viele Anfragen aus Ihrem Netzwerk.
    .text = Es wurde nichts geändert. Versuchen Sie es in { $span } noch einmal.
vault-note-full = Der Speicherplatz reicht nicht aus.
    .text = Es wurde nichts geändert. Ein Tresor fasst bis zu 1.000 Einträge. Hat Ihrer weniger, wenden Sie sich an { $contact }.
vault-note-unavailable = Der Dienst ist vorübergehend nicht verfügbar.
    .text = Es wurde nichts geändert. Versuchen Sie es in einer Minute noch einmal.
vault-note-failed = Etwas ist schiefgegangen.
    .text = Laden Sie die Seite neu und versuchen Sie es noch einmal.
vault-start = Tresor mit diesem Geheimcode anlegen

## Quorum

quorum-deal-title = Quorum
quorum-deal-heading = Einen Schlüssel auf mehrere Personen verteilen
quorum-deal-intro = Für ein Konto, das niemand allein nutzen können soll: Teilen Sie seinen Einrichtungsschlüssel in Anteile auf, einen für jede Person. Codes zum Anmelden können dann nur mehrere Personen gemeinsam erzeugen.
quorum-ask-instead = Sie haben einen Anteil und brauchen einen Code?
quorum-ask-link = Code anfordern
quorum-key = Einrichtungsschlüssel
quorum-key-hint = Geben Sie die Buchstaben und Ziffern des Schlüssels ein oder den otpauth://-Link aus dem QR-Code. Der Schlüssel wird nicht gespeichert.
quorum-sample = Mit einem Beispielschlüssel ausprobieren
quorum-sample-purpose = Beispielschlüssel (öffentlich, nur zum Testen)
quorum-check = Schlüssel prüfen
quorum-purpose = Wofür der Schlüssel ist (optional)
quorum-purpose-hint = Zum Beispiel „Domain-Registrar, Admin-Konto“. Die Angabe steht nur auf den Anteilen.
quorum-size = Personen
quorum-size-hint = 2 bis { $max }
quorum-threshold = Nötig für einen Code
quorum-threshold-hint = mindestens 2 davon
quorum-names = Namen der Personen (optional)
quorum-names-hint = Ein Name pro Zeile. Die Namen stehen nur auf den Anteilen.
quorum-unnamed = Person { $index }
quorum-age = Jeden Anteil für seine Person verschlüsseln
quorum-age-keys = Öffentliche Schlüssel
quorum-age-hint = Ein age- oder SSH-Schlüssel pro Zeile (age1…, ssh-ed25519 … oder ssh-rsa …), in der Reihenfolge der Namen. Zum Entschlüsseln braucht jede Person das Programm age.
quorum-by-portal = Das Portal erstellt die Anteile. Dabei sieht es den Schlüssel, speichert ihn aber nicht.
quorum-by-browser = Ihr Browser erstellt die Anteile. Das Portal sieht den Schlüssel nicht.
quorum-deal = Anteile erstellen
quorum-checked = Aktueller Code zu diesem Schlüssel
quorum-checked-text = Vergleichen Sie ihn mit dem Code in Ihrer Authenticator-App. Erstellen Sie die Anteile nur, wenn beide gleich sind.
quorum-checked-left = Noch { $time } gültig.
    .elapsed = Dieser Code ist abgelaufen. Prüfen Sie den Schlüssel erneut, um den nächsten zu sehen.
quorum-picture = Aus einem Bild lesen
quorum-no-picture = In diesem Bild wurde kein QR-Code gefunden. Versuchen Sie es mit einem schärferen Bild.
quorum-shares-title = Anteile
quorum-shares-heading = Verteilen Sie diese Anteile jetzt
quorum-not-stored = Diese Anteile werden nur einmal angezeigt und nicht gespeichert.
    .text = Geben Sie jeden der { $size } Anteile der Person, für die er bestimmt ist. Je { $threshold } davon erzeugen gemeinsam Codes. Löschen Sie danach den ursprünglichen Schlüssel aus Ihrer Authenticator-App und alle Kopien davon.
quorum-created-by-browser = Ihr Browser hat diese Anteile erstellt. Das Portal hat weder sie noch den Schlüssel gesehen.
quorum-print = Drucken, ein Anteil pro Seite
quorum-share = Anteil
quorum-share-of = Anteil { $index } von { $size } der Gruppe { $prefix }
quorum-share-for = Für: { $purpose }
quorum-share-explained = Dies ist ein Anteil eines Schlüssels, der Anmeldecodes für ein Konto erzeugt. Allein erzeugt er keinen Code.
quorum-copy = Anteil kopieren
quorum-copied = Kopiert.
quorum-not-copied = Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie den Text und kopieren Sie ihn selbst.
quorum-download = Datei herunterladen
quorum-qr-label = QR-Code dieses Anteils
quorum-group = Gruppe
quorum-needed = Nötig für einen Code
quorum-needed-of = { $threshold } von { $size } Anteilen
quorum-portal = Portal
quorum-dealt = Erstellt
quorum-how-to = Bewahren Sie diesen Anteil so auf, dass nur Sie darauf zugreifen können. Fordert jemand einen Code an, öffnen Sie den Link, den Sie erhalten, und geben Sie den Anteil dort ein. Brauchen Sie selbst einen Code, öffnen Sie { $origin }/quorum/ask.
quorum-how-to-decrypt = Dieser Anteil ist mit Ihrem öffentlichen Schlüssel verschlüsselt. Um ihn zu verwenden, führen Sie { $command } aus und geben Sie die ausgegebene Zeile ein.
quorum-deal-another = Weiteren Schlüssel verteilen
quorum-drills-offer = Prüfen Sie von Zeit zu Zeit, ob noch alle ihren Anteil haben
quorum-drills-offer-text = In einer Übung zeigt jede Person, dass sie ihren Anteil noch hat. Die Anteile bleiben bei ihnen, und es wird kein Code erzeugt. Das Portal speichert dafür die Namen und zu jedem Anteil einen öffentlichen Schlüssel.
quorum-create-drill = Übungen einrichten
quorum-drill-title = Übung
quorum-drill-heading = Haben Sie Ihren Anteil noch?
quorum-drill-intro = Jede Person antwortet mit ihrem eigenen Anteil. Er verlässt dieses Gerät nicht, und es wird kein Code erzeugt.
quorum-drill-began = Begonnen
quorum-drill-answered = Geantwortet
quorum-drill-count = { $answered } von { $size } Personen
quorum-answer-drill = Mit diesem Anteil antworten
quorum-drill-command = In der Befehlszeile antworten
quorum-drill-command-text = Führen Sie ohne JavaScript diesen Befehl dort aus, wo Ihr Anteil gespeichert ist. Er sendet eine Signatur, aber nicht den Anteil:
quorum-answers = Antworten
quorum-waits-for-answer = Noch nicht
quorum-last-answer = Noch nicht. Letzte Antwort: { $day }
quorum-restart-drill = Neue Übung beginnen
quorum-restart-drill-text = Danach müssen alle noch einmal antworten.
quorum-drill-done = Ihre Antwort wurde gespeichert.
    .text = Sie können diese Seite schließen. Legen Sie Ihren Anteil wieder an seinen Platz.
quorum-wrong-signature = Ihre Antwort wurde nicht angenommen.
    .text = Möglicherweise hat inzwischen eine neue Übung begonnen. Antworten Sie noch einmal.
quorum-no-drill = Übung nicht gefunden
    .text = Der Link ist möglicherweise unvollständig, oder er wurde seit 400 Tagen nicht benutzt. Fragen Sie die Person, die Ihnen den Link gesendet hat.
quorum-redeal-instead = Ist jemand ausgeschieden oder hat den Anteil verloren?
quorum-redeal-title = Neue Personen
quorum-redeal-heading = Die Personen ersetzen
quorum-redeal-intro = Erstellen Sie neue Anteile desselben Schlüssels für andere oder dieselben Personen. Sobald genügend der jetzigen Personen zugestimmt haben, gelten die alten Anteile nicht mehr. Das Konto und seine Codes bleiben gleich.
quorum-new-names = Namen der neuen Personen
quorum-new-keys = Öffentliche Schlüssel der neuen Personen
quorum-new-keys-hint = Ein age- oder SSH-Schlüssel pro Zeile, in der Reihenfolge der Namen. Jeder neue Anteil wird verschlüsselt, sodass nur seine Person ihn lesen kann.
quorum-redeal-ask = Die jetzigen Personen fragen
quorum-redeal-custodian-heading = Jemand möchte die Personen ersetzen
quorum-redeal-custodian-intro = Wenn Sie zustimmen, erhalten die unten genannten Personen neue Anteile, und Ihrer gilt nicht mehr. Rufen Sie jede davon an und vergleichen Sie den Fingerabdruck, bevor Sie zustimmen.
quorum-redeal-requester-heading = Ihre Anfrage für neue Personen
quorum-redeal-requester-intro = Senden Sie den Link den jetzigen Personen. Sobald genügend von ihnen zugestimmt haben, können Sie auf dieser Seite die neuen Anteile erstellen.
quorum-fingerprint-hint = Die neuen Personen sehen ihren Fingerabdruck mit einem dieser Befehle, für einen age-Schlüssel oder einen SSH-Schlüssel:
quorum-redeal = Anteile ersetzen
quorum-redeal-text = Genügend Personen haben zugestimmt. Die alten Anteile gelten sofort nicht mehr.
quorum-redeal-complete = Genügend Personen haben zugestimmt. Wer gefragt hat, kann die Anteile jetzt ersetzen.
quorum-new-shares-heading = Die Anteile wurden ersetzt
quorum-new-shares-kept = Die alten Anteile gelten nicht mehr.
    .text = Senden Sie diesen Link den neuen Personen. Jede kann ihren Anteil hier bis { $day } kopieren oder herunterladen. Nur sie kann ihn lesen.
quorum-retired = Dieser Anteil wurde ersetzt.
    .text = Die Personen seiner Gruppe haben neuen Anteilen zugestimmt. Verwenden Sie den neuen.
quorum-replaces-shares = Diese Anfrage erzeugt keine Codes.
    .text = Sie ersetzt die Personen der Gruppe.
quorum-ask-title = Code anfordern
quorum-ask-heading = Code anfordern
quorum-ask-intro = Geben Sie Ihren Anteil ein. Sie erhalten einen Link für die anderen Personen. Sobald genügend von ihnen zugestimmt haben, sehen Sie den Code in diesem Browser.
quorum-your-share = Ihr Anteil
quorum-your-share-hint = Geben Sie die ganze Zeile von Ihrer Karte ein.
quorum-reason-field = Grund (optional)
quorum-reason-field-hint = Die anderen sehen ihn, bevor sie zustimmen. Höchstens 200 Zeichen.
quorum-duration = Die Anfrage endet nach
quorum-duration-10-minutes = 10 Minuten
quorum-duration-1-hour = 1 Stunde
quorum-duration-4-hours = 4 Stunden
quorum-duration-24-hours = 24 Stunden
quorum-ask = Code anfordern
quorum-session-title = Code-Anfrage
quorum-custodian-heading = Jemand fordert einen Code an
quorum-custodian-intro = Wir können nicht prüfen, wer das ist. Rufen Sie die Person an, die Ihnen den Link gesendet hat, bevor Sie zustimmen.
quorum-who = Angefordert von
quorum-who-text = der Person, die Ihnen den Link gesendet hat
quorum-unverified = Nicht geprüft
quorum-reason = Grund
quorum-no-reason = Keiner
quorum-agreed = Zugestimmt
quorum-agreed-count =
    { $waiting ->
        [0] { $provided } von { $threshold }
        [one] { $provided } von { $threshold }, { $waiting } verschlüsselter Anteil wartet
       *[other] { $provided } von { $threshold }, { $waiting } verschlüsselte Anteile warten
    }
quorum-until = Endet
quorum-expires-in = (in { $duration })
quorum-share-to-give = Ihr Anteil dieser Gruppe
quorum-share-to-give-hint = Geben Sie die ganze Zeile von Ihrer Karte ein oder den verschlüsselten Text, der unten beschrieben ist.
quorum-agree = Mit diesem Anteil zustimmen
quorum-encrypt = Anteil verschlüsselt senden
quorum-encrypt-text = Das Portal kann Ihren Anteil dann erst lesen, wenn die anfragende Person auf diese Seite zurückkommt. Führen Sie diesen Befehl dort aus, wo Ihr Anteil gespeichert ist, und fügen Sie das Ergebnis oben in das Feld ein:
quorum-public-key = Öffentlicher Schlüssel dieser Anfrage
quorum-copy-public-key = Schlüssel kopieren
quorum-complete = Genügend Personen haben zugestimmt. Den Code sieht nur, wer ihn angefordert hat.
quorum-joined = Ihr Anteil wurde angenommen.
    .text = Sie können diese Seite schließen.
quorum-waits = Ihr verschlüsselter Anteil ist eingegangen.
    .text = Er wird geprüft, sobald die anfragende Person auf diese Seite zurückkommt.
quorum-requester-heading = Ihre Code-Anfrage
quorum-requester-intro = Senden Sie den anderen den Link. Sobald genügend von ihnen zugestimmt haben, sehen Sie den Code auf dieser Seite.
quorum-reason-of-yours = Grund
quorum-link = Link für die anderen
quorum-link-qr-label = QR-Code des Links
quorum-copy-link = Link kopieren
quorum-code-heading = Ihre Anfrage wurde genehmigt
quorum-code-intro = Nur dieser Browser zeigt den Code. Bis die Anfrage endet, erhalten Sie hier auch neue Codes.
quorum-code = Code
quorum-code-left = Noch { $time } gültig. Danach sehen Sie den nächsten.
    .elapsed = Dieser Code ist abgelaufen.
quorum-new-code = Nächsten Code anzeigen
quorum-live = Diese Seite aktualisiert sich von selbst, wenn JavaScript eingeschaltet ist.
quorum-refresh = Aktualisieren
quorum-dropped = Nicht angenommene Anteile
quorum-end = Anfrage beenden
quorum-end-text = Alle eingegebenen Anteile werden gelöscht. Für eine neue Anfrage müssen die Personen noch einmal zustimmen.
quorum-ended-title = Anfrage beendet
quorum-expired = Diese Anfrage ist beendet
    .text = Sie ist abgelaufen oder wurde von der anfragenden Person beendet. Alle eingegebenen Anteile wurden gelöscht.
quorum-ended = Sie haben diese Anfrage beendet
    .text = Alle eingegebenen Anteile wurden gelöscht. Brauchen Sie einen weiteren Code, stellen Sie eine neue Anfrage.
quorum-unknown = Anfrage nicht gefunden
    .text = Der Link ist möglicherweise unvollständig, oder die Anfrage ist seit mehr als einem Tag beendet. Fragen Sie die Person, die Ihnen den Link gesendet hat.
quorum-to-quorum = Zu Quorum
quorum-too-many-title = Zu viele Anfragen aus Ihrem Netzwerk.
quorum-too-many = Versuchen Sie es in { $time } noch einmal.
    .elapsed = Sie können es jetzt noch einmal versuchen.
quorum-too-many-names = Prüfen Sie die Namen.
    .text = Geben Sie einen Namen pro Zeile ein, nicht mehr Namen als Personen und höchstens 60 Zeichen pro Name.
quorum-invalid-purpose = Prüfen Sie, wofür der Schlüssel ist.
    .text = Geben Sie eine Zeile mit höchstens 60 Zeichen ein.
quorum-invalid-numbers = Prüfen Sie die Zahlen.
    .text = Es müssen mindestens 2 Personen sein, und für einen Code müssen mindestens 2 davon nötig sein.
quorum-too-many-shares = Dieses Portal erlaubt höchstens { $max } Personen.
    .text = Geben Sie eine kleinere Zahl ein, oder bitten Sie { $contact }, die Grenze zu erhöhen.
quorum-recipient-count = Die Anzahl der öffentlichen Schlüssel passt nicht zur Anzahl der Personen.
    .text = Geben Sie für jede Person einen Schlüssel ein, oder lassen Sie das Feld leer.
quorum-invalid-recipient = Der Schlüssel in Zeile { $line } ist ungültig.
    .text = Geben Sie einen öffentlichen Schlüssel pro Zeile ein. Er beginnt mit age1, ssh-ed25519 oder ssh-rsa.
quorum-unsupported-age-key = Der age-Schlüssel in Zeile { $line } wird nicht unterstützt.
    .text = Bitten Sie die Person um einen SSH-Schlüssel oder um einen age-Schlüssel, der mit age-keygen ohne weitere Optionen erstellt wurde.
quorum-duplicate-recipient = Der Schlüssel in Zeile { $line } steht schon in der Liste.
    .text = Geben Sie für jede neue Person einen eigenen öffentlichen Schlüssel ein.
quorum-pgp-key = PGP-Schlüssel werden nicht unterstützt.
    .text = Bitten Sie die Person um einen SSH-Schlüssel oder um einen age-Schlüssel. Der Befehl age-keygen erstellt einen.
quorum-invalid-duration = Prüfen Sie die Dauer.
    .text = Wählen Sie eine Dauer zwischen 10 Minuten und 24 Stunden.
quorum-invalid-reason = Der Grund ist zu lang.
    .text = Schreiben Sie eine Zeile mit höchstens 200 Zeichen.
quorum-other-group = Dieser Anteil gehört zu einer anderen Gruppe.
    .text = Verwenden Sie den Anteil, der mit dem Namen der Gruppe auf dieser Seite beginnt.
quorum-duplicate-share = Anteil { $index } wurde für diese Anfrage bereits verwendet.
    .text = Eine andere Person muss zustimmen.
quorum-forged-share = Anteil { $index } ist nicht echt.
    .text = Er weicht von dem Anteil ab, der erstellt wurde. Bitten Sie seine Besitzerin oder seinen Besitzer um das Original.
quorum-forged = Es konnte kein Code erzeugt werden.
    .text = Mindestens einer der Anteile ist nicht echt. Bitten Sie eine weitere Person um ihre Zustimmung.
quorum-not-encrypted = Dieser verschlüsselte Anteil ist nicht lesbar.
    .text = Verschlüsseln Sie Ihren Anteil mit dem öffentlichen Schlüssel dieser Anfrage. Fügen Sie dann das ganze Ergebnis ein, auch die erste und die letzte Zeile.
quorum-too-many-waiting = Es warten zu viele verschlüsselte Anteile.
    .text = Versuchen Sie es noch einmal, wenn die anfragende Person auf diese Seite zurückgekommen ist, oder geben Sie Ihren Anteil unverschlüsselt ein.
quorum-not-possible = Das ist im Moment nicht möglich.
    .text = Öffnen Sie den Link noch einmal.
quorum-script-failed = Ihr Browser konnte das nicht abschließen.
    .text = Es wurde nichts gesendet. Prüfen Sie Ihre Verbindung und versuchen Sie es noch einmal.
quorum-secret-refused = Dieser Schlüssel kann nicht verteilt werden.
quorum-secret-form = Geben Sie einen Einrichtungsschlüssel oder einen otpauth://-Link ein. Einrichtungsschlüssel bestehen nur aus den Buchstaben A bis Z und den Ziffern 2 bis 7.
quorum-secret-length = Einrichtungsschlüssel haben 16 bis 205 Zeichen. Prüfen Sie, ob Sie den ganzen Schlüssel kopiert haben.
quorum-secret-counter = Er erzeugt zählerbasierte Codes (HOTP). Verwenden Sie einen Schlüssel für zeitbasierte Codes.
quorum-secret-type = Er erzeugt besondere Codes, zum Beispiel für Steam Guard. Verwenden Sie einen Schlüssel für gewöhnliche zeitbasierte Codes.
quorum-secret-export = Dieser Link enthält mehrere Schlüssel. Geben Sie den Einrichtungsschlüssel oder den Link eines einzelnen ein.
quorum-secret-name = Der Anbieter- oder Kontoname in seinem Link hat mehr als 200 Zeichen.
quorum-secret-algorithm = Sein Link verwendet einen anderen Algorithmus als SHA1, SHA256 oder SHA512.
quorum-secret-digits = Seine Codes müssen 6, 7 oder 8 Ziffern haben.
quorum-secret-period = Seine Codes müssen 15 bis 255 Sekunden gültig sein.
quorum-share-form = Das ist kein Anteil.
    .text = Ein Anteil ist eine einzelne Zeile: 8 Buchstaben oder Ziffern, ein $, eine Zahl, noch ein $ und ein langer Text.
quorum-share-index = Die Zahl in diesem Anteil ist ungültig.
    .text = Kopieren Sie die ganze Zeile noch einmal von der Karte.
quorum-share-cut = Dieser Anteil ist anscheinend unvollständig.
    .text = Kopieren Sie die ganze Zeile vom ersten bis zum letzten Zeichen.
quorum-share-damaged = Dieser Anteil enthält einen Fehler.
    .text = Ein Zeichen ist falsch oder fehlt. Kopieren Sie die ganze Zeile noch einmal von der Karte.
quorum-share-version = Dieser Anteil wurde mit einer neueren Version des Portals erstellt.
    .text = Bitten Sie { $contact }, dieses Portal zu aktualisieren.

## Emails

mail-sender = Diese E-Mail wurde automatisch gesendet von { $portal } ({ $origin }).
mail-code-confirm-address = E-Mail-Adresse bestätigen
    .text = Geben Sie diesen Code ein, um Ihre E-Mail-Adresse zu bestätigen.
mail-code-sign-in = Anmelden
    .text = Geben Sie diesen Code ein, um sich anzumelden.
mail-code-step-up = Änderung an Ihrem Konto bestätigen
    .text = Geben Sie diesen Code ein, um zu bestätigen, dass Sie selbst Ihr Konto ändern.
mail-code-change-address = E-Mail-Adresse ändern
    .text = Geben Sie diesen Code ein, um diese E-Mail-Adresse für Ihr Konto zu verwenden.
mail-code-api-keys = API-Schlüssel verwalten
    .text = Geben Sie diesen Code auf der Seite für API-Schlüssel ein, um Schlüssel für diese E-Mail-Adresse anzufordern und zu verwalten.
mail-code-disable-api-key = API-Schlüssel deaktivieren
    .text = Geben Sie diesen Code ein, um zu bestätigen, dass Sie einen API-Schlüssel deaktivieren möchten.
mail-code-subject = { $code } ist Ihr Code
mail-code-button = Code eingeben
mail-code-validity =
    { $count ->
        [one] Der Code gilt { $count } Minute lang, für eine einzige Eingabe und nur in dem Browser, in dem Sie ihn angefordert haben.
       *[other] Der Code gilt { $count } Minuten lang, für eine einzige Eingabe und nur in dem Browser, in dem Sie ihn angefordert haben.
    }
mail-code-unexpected = Haben Sie ihn nicht angefordert, hat vielleicht jemand versehentlich Ihre E-Mail-Adresse eingegeben. Ohne diesen Code erhält niemand Zugriff. Geben Sie ihn nicht weiter.
mail-api-key = Ihr API-Schlüssel
    .subject = Ihr API-Schlüssel
    .text = Dieser API-Schlüssel wurde für Ihre E-Mail-Adresse angefordert. Er ist wirkungslos, bis Sie ihn aktivieren.
    .button = Schlüssel aktivieren
    .note = Sie haben { $hours } Stunden Zeit, ihn zu aktivieren. Danach zeigen wir Ihnen einmalig das zugehörige API-Secret.
    .unexpected = Hat Ihr Team ihn nicht angefordert, ignorieren Sie diese E-Mail. Der Schlüssel wird dann gelöscht.
mail-invitation = Einladung zu { $portal }
    .subject = Sie sind eingeladen
    .keep-private = Leiten Sie diese E-Mail nicht weiter: Wer den Link öffnet, kann sich in Ihrem Namen anmelden.
    .unexpected = Haben Sie keine Einladung erwartet, ignorieren Sie diese E-Mail.
mail-reminder-factor = Zweiten Faktor hinzufügen
    .text = Die Verwaltung bittet Sie, Ihr Konto mit einem Passkey oder einer Authenticator-App zu schützen.
    .needed = Sie brauchen einen Passkey oder eine Authenticator-App, um { $application } zu öffnen.
    .needed-from = Ab dem { $date } brauchen Sie einen Passkey oder eine Authenticator-App, um { $application } zu öffnen.
mail-reminder-passkey = Passkey hinzufügen
    .text = Die Verwaltung bittet Sie, Ihrem Konto einen Passkey hinzuzufügen. Er ist schnell und schützt vor Phishing.
    .needed = Sie brauchen einen Passkey, um { $application } zu öffnen.
    .needed-from = Ab dem { $date } brauchen Sie einen Passkey, um { $application } zu öffnen.
mail-restored = Prüfen Sie Ihr Konto
    .subject = Prüfen Sie Ihr Konto nach einer Wiederherstellung
    .text = Dieses Portal wurde aus einer Sicherung wiederhergestellt (Stand: { $as_of }). Spätere Änderungen können verloren gegangen sein.
    .question = Melden Sie sich an und prüfen Sie Ihre Faktoren. Entfernen Sie nicht mehr verwendete und fügen Sie fehlende hinzu.
    .button = Anmelden
    .note = Fehlen auf der Seite „Sicherheit“ Wiederherstellungscodes oder App-Passwörter, erstellen Sie neue.
mail-test = Test-E-Mail
    .subject = Test-E-Mail
    .text = E-Mails dieses Portals werden zugestellt. Sie müssen nichts tun.
    .button = Zum Portal

## Notification emails

notification-enrolled = Ihrem Konto wurde eine Anmeldemethode hinzugefügt
    .text = Sie können „{ $name }“ ab jetzt beim Anmelden verwenden.
    .with-codes = Sie können „{ $name }“ ab jetzt beim Anmelden verwenden. Haben Sie dazu Wiederherstellungscodes erhalten, bewahren Sie sie sicher auf: Jeder ersetzt diese Methode einmal.
notification-renamed = Eine Anmeldemethode Ihres Kontos wurde umbenannt
    .text = Sie heißt jetzt „{ $name }“.
notification-removed = Eine Anmeldemethode wurde aus Ihrem Konto entfernt
    .text = „{ $name }“ kann nicht mehr zum Anmelden verwendet werden. Sitzungen in anderen Browsern, die damit begonnen wurden, sind beendet.
notification-cloned = Ein Sicherheitsschlüssel Ihres Kontos wurde möglicherweise kopiert
    .text = Wir haben „{ $name }“ abgelehnt, weil der Signaturzähler nicht gestiegen ist. Das kann vorkommen, wenn es eine Kopie des Schlüssels gibt. Können Sie es sich nicht erklären, entfernen Sie den Schlüssel aus Ihrem Konto.
notification-became-synced = Ein Sicherheitsschlüssel Ihres Kontos kann jetzt synchronisiert werden
    .text = Der Schlüssel „{ $name }“ war an ein Gerät gebunden. Ihr Passwortmanager kann ihn jetzt auf Ihre anderen Geräte übertragen.
notification-account-created = Ihr Konto wurde angelegt
    .text = Sie melden sich mit dieser E-Mail-Adresse an. Solange das Konto keinen zweiten Faktor hat, genügt der Zugriff auf Ihre E-Mails zum Anmelden.
notification-signed-in = Jemand hat sich in einem neuen Browser angemeldet
    .text = Dieser Browser wurde bisher nicht mit Ihrem Konto verwendet.
notification-codes-renewed = Sie haben neue Wiederherstellungscodes
    .text = Ältere Codes funktionieren nicht mehr.
notification-recovery-used = Ein Wiederherstellungscode wurde verwendet
    .text =
        { $count ->
            [0] Es war der letzte. Erstellen Sie auf der Seite „Sicherheit“ neue Codes.
            [one] Sie haben noch { $count } Code. Erstellen Sie auf der Seite „Sicherheit“ neue Codes.
           *[other] Sie haben noch { $count } Codes.
        }
notification-address-changed = Die E-Mail-Adresse Ihres Kontos wurde geändert
    .text = Die neue Adresse ist { $address }. Alle anderen Sitzungen sind beendet.
notification-address-replaced = Die E-Mail-Adresse Ihres Kontos wurde geändert
    .text = Die neue Adresse ist { $address }. Mit der Adresse, an die diese E-Mail geht, können Sie sich nicht mehr anmelden.
notification-address-restored = Die Änderung der E-Mail-Adresse Ihres Kontos wurde rückgängig gemacht
    .text = Die Adresse ist wieder { $address }, denn jemand hat den Link „Das war ich nicht“ in einer E-Mail an diese Adresse verwendet. Mit der Adresse, an die diese E-Mail geht, können Sie sich nicht mehr anmelden, und alle Sitzungen sind beendet.
notification-wrong-answers = Fünf fehlgeschlagene Versuche, sich bei Ihrem Konto anzumelden
    .text = Jemand hat fünfmal in Folge eine falsche Antwort für „{ $name }“ gegeben. Waren Sie das nicht, kann jemand anderes Ihre E-Mails lesen oder eine Ihrer Sitzungen verwenden: Ändern Sie das Passwort Ihres Postfachs und sichern Sie Ihr Konto.
notification-factor-locked = Ein zweiter Faktor Ihres Kontos ist gesperrt
    .text = Für „{ $name }“ gab es zu viele falsche Antworten in Folge. Um ihn zu entsperren, melden Sie sich mit einem anderen Faktor oder einem Wiederherstellungscode an. Waren Sie das nicht, kann jemand anderes Ihre E-Mails lesen oder eine Ihrer Sitzungen verwenden: Ändern Sie das Passwort Ihres Postfachs.
notification-application-locked = Eine Anwendung ist für Ihr Konto gesperrt
    .text = Für „{ $name }“ wurden in Ihrem Namen zu viele falsche Codes eingegeben. Die Anwendung lehnt deshalb alle Ihre Codes ab. Sonst ist nichts gesperrt. Um sie zu entsperren, melden Sie sich an und wählen Sie sie unter „Ihre Anwendungen“.
    .button = Ihre Anwendungen anzeigen
    .note = Waren Sie das nicht, versucht vielleicht jemand, Ihre Codes zu erraten. Wenden Sie sich vor dem Entsperren an { $contact }.
notification-sessions-ended = Sitzungen Ihres Kontos wurden beendet
    .text = In den betroffenen Browsern ist eine neue Anmeldung nötig.
notification-exported = Die Daten Ihres Kontos wurden exportiert
    .text = Die Datei enthält die Namen Ihrer Faktoren und Ihre Aktivität, aber keine Geheimnisse.
notification-deleted = Ihr Konto wurde gelöscht
    .text = Auch alle seine Daten wurden gelöscht.
notification-reported = Alle wurden von Ihrem Konto abgemeldet
    .text = Jemand hat den Link „Das war ich nicht“ in einer unserer E-Mails verwendet.
notification-key-approved = Ein Sicherheitsschlüssel Ihres Kontos wurde freigegeben
    .text = „{ $name }“ erreicht jetzt Stufe 3.
    .confirmed = Ein Betreiber hat bestätigt, dass „{ $name }“ Ihnen gehört. Falls Sie eine Rolle haben, funktioniert sie jetzt mit diesem Schlüssel.
notification-recovery-link-issued = Ein Betreiber hat einen Link zur Wiederherstellung erstellt
    .text = Sie erhalten ihn vom Betreiber. Wir senden ihn nie per E-Mail. Er funktioniert einmal, 24 Stunden lang.
notification-recovery-link-redeemed = Jemand hat einen Link zur Wiederherstellung verwendet
    .text = Alle anderen Sitzungen sind beendet. App-Passwörter und ausgesetzte Faktoren wurden entfernt.
notification-address-released = Eine frühere E-Mail-Adresse Ihres Kontos wurde freigegeben
    .text = { $name } kann jetzt für ein neues Konto verwendet werden.
notification-reset = Ein Betreiber hat die zweiten Faktoren Ihres Kontos entfernt
    .text = Alle Sitzungen sind beendet. Hatten Sie einen zweiten Faktor, bitten Sie { $contact } um einen Link zur Wiederherstellung. Öffnen Sie ihn, geben Sie den Code aus unserer E-Mail ein und fügen Sie einen neuen Faktor hinzu.
notification-unblocked = Ein Betreiber hat Ihr Konto entsperrt
    .text = Frühere Fehlversuche zählen nicht mehr.
notification-app-password-created = Für Ihr Konto wurde ein App-Passwort erstellt
    .text = Programme können mit „{ $name }“ jetzt Anwendungen in Ihrem Namen öffnen.
notification-admin-token-created = Für Ihr Konto wurde ein Token für die Verwaltungs-API erstellt
    .text = Programme können mit „{ $name }“ jetzt Ihre Rolle verwenden.
notification-app-password-removed = Ein App-Passwort Ihres Kontos wurde entfernt
    .text = Programme, die „{ $name }“ verwenden, brauchen ein neues.
notification-used = Ihr Konto wurde verwendet
notification-digest = Weitere Änderungen an Ihrem Konto
    .text = Seit unseren letzten E-Mails zu Ihrem Konto ist außerdem Folgendes geschehen:
notification-occurrences = { $title }: { $count }-mal
notification-when = Wann
notification-period = { $since } bis { $until }
notification-from = Von
notification-provider = Passkey-Anbieter (nicht geprüft)
notification-operator = einem Betreiber des Portals
notification-and-others = { $networks } und weiteren
notification-was-it-you = Waren Sie das, müssen Sie nichts tun. Wenn nicht, schützen Sie Ihr Konto:
notification-not-me = Das war ich nicht
notification-sign-in = Anmelden
notification-not-me-effect = Die Schaltfläche auf der nächsten Seite beendet alle Sitzungen und setzt Anmeldemethoden und Wiederherstellungscodes aus, die mit dieser Änderung oder später hinzugefügt wurden. Der Link funktioniert einmal, { $days } Tage lang.
notification-can-restore = Dort können Sie auch diese E-Mail-Adresse wiederherstellen.
notification-contact-support = Haben Sie das nicht erwartet oder brauchen Sie Hilfe, wenden Sie sich an { $contact }.

## Organisations: what people see

layout-admin = Verwaltung
role-administrator = Administrator
role-help-desk = Helpdesk
role-auditor = Auditor
refusal-account-disabled = Dieses Konto ist deaktiviert
    .text = Wenden Sie sich an { $contact }, wenn Sie das für einen Fehler halten.
refusal-invitation-expired = Sie brauchen eine gültige Einladung
    .text = Ihre ist abgelaufen, wurde widerrufen oder wurde noch nicht gesendet. Bitten Sie { $contact } um eine neue.
invitation-title = Ihre Einladung
invitation-welcome = Willkommen
    .name = Willkommen, { $name }
invitation-intro = Sie sind als { $address } zu { $portal } eingeladen.
    .inviter = { $inviter } hat Sie als { $address } zu { $portal } eingeladen.
invitation-applications = Sie erhalten Zugang zu
    .more =
        { $count ->
            [one] und einer weiteren
           *[other] und { $count } weiteren
        }
invitation-signs-out = Dieser Browser ist als { $address } angemeldet. Wenn Sie annehmen, wird dieses Konto hier abgemeldet.
invitation-accept = Einladung annehmen
invitation-valid-until = Dieser Link gilt einmal, bis { $time }.
invitation-unexpected = Nicht erwartet? Schließen Sie diese Seite einfach.
invitation-used = Diese Einladung wurde angenommen
    .text = Melden Sie sich an, um Ihre Anwendungen zu öffnen.
    .not-you = Waren Sie das nicht, wenden Sie sich an { $contact }.
invitation-expired = Dieser Link gilt nicht mehr
    .text = Haben Sie eine neuere Einladung, verwenden Sie deren Link. Bitten Sie sonst die Person, die Sie eingeladen hat, um eine neue.
refusal-account-required = Dafür brauchen Sie ein Konto
    .text = Melden Sie sich an und versuchen Sie es dann noch einmal.
refusal-operator-only = Das kann nur ein Administrator tun
    .text = Bitten Sie { $contact } um diese Änderung.
email-code-only-if-invited = Aus Ihrem Netzwerk wurden viele Codes angefordert
    .text = Wir haben nur dann einen Code gesendet, wenn diese Adresse ein Konto hat oder eingeladen ist, eines zu erstellen. Kommt keine E-Mail an, versuchen Sie es in einer Stunde erneut.
step-up-intro-admin = Sie möchten die Verwaltungskonsole verwenden. Verwenden Sie den Sicherheitsschlüssel, der für Ihre Rolle bestätigt wurde.
step-up-intro-admin-change = Sie möchten diese Änderung vornehmen. Verwenden Sie den Sicherheitsschlüssel, der für Ihre Rolle bestätigt wurde.
admin-submit-again = Identität bestätigt. Es wurde noch nichts gespeichert.
    .text = Senden Sie das Formular noch einmal ab. Wenn es eine Datei enthielt, wählen Sie diese erneut aus.
account-name = Name
account-user-name = Benutzername
account-your-name = Ihr Name
account-update-name = Namen aktualisieren
account-name-changed = Name aktualisiert
    .text = Anwendungen erhalten ihn, wenn Sie sie das nächste Mal öffnen.
activity-role-changed = Verwaltungsrolle geändert
activity-token-assigned = Hardware-Token zugewiesen
notification-role-changed = Ihre Verwaltungsrolle wurde geändert
    .granted = Ihr Konto hat jetzt diese Rolle: { $role }.
    .revoked = Ihr Konto hat keine Verwaltungsrolle mehr.
notification-token-assigned = Ihnen wurde ein Hardware-Token zugewiesen
    .text = Das Token hat die Seriennummer { $serial }. Um es zu verwenden, melden Sie sich an und bestätigen Sie es unter „Sicherheit“.
    .button = Token bestätigen
hardware-token-name = Token { $serial }
hardware-token-set-up = Token { $serial } bestätigen
hardware-token-heading = Hardware-Token bestätigen
hardware-token-intro = Nehmen Sie das Token mit der Seriennummer { $serial } und geben Sie zwei Codes ein, die es direkt nacheinander zeigt. Drücken Sie für den zweiten noch einmal die Taste oder warten Sie, bis der Code wechselt.
hardware-token-first-code = Erster Code
hardware-token-next-code = Nächster Code
hardware-token-confirm = Token bestätigen
hardware-token-wrong = Diese Codes passen nicht zum Token.
    .text = Prüfen Sie die Seriennummer. Geben Sie dann zwei neue Codes ein, die aufeinander folgen.

## Set-up: the first administrator

setup-title = Ersten Administrator anlegen
setup-intro = Mit diesem Konto fügen Sie Anwendungen hinzu und laden Personen zu { $portal } ein.
setup-steps = Schritte
setup-step-details = Ihre Angaben
setup-step-codes = Codes speichern
setup-name = Ihr Name
setup-address = Ihre E-Mail-Adresse
    .hint = Sie bestätigen sie mit einem Code, wenn Sie zum ersten Mal eine Anwendung öffnen.
setup-continue = Weiter
setup-link-expires = Dieser Link funktioniert einmal. Er läuft in { $time } ab.
    .elapsed = Dieser Link ist abgelaufen. Erstellen Sie auf dem Server einen neuen.
setup-no-scripts = Der Administrator braucht einen Passkey, und ein Passkey braucht JavaScript. Schalten Sie es für diese Seite ein, und laden Sie sie neu.
setup-invalid-name = Geben Sie Ihren Namen ein.
    .text = Er darf bis zu 64 Zeichen haben.
setup-address-taken = Für diese Adresse gibt es schon ein Konto.
    .text = Verwenden Sie eine andere Adresse. Soll dieses Konto Administrator werden, führen Sie auf dem Server „postern accounts role grant“ aus.
setup-address-reserved = Diese E-Mail-Adresse ist reserviert.
    .text = Sie gehörte zu einem anderen Konto. Verwenden Sie eine andere Adresse, oder führen Sie auf dem Server „postern accounts release-address“ aus.
setup-passkey-intro = Mit diesem Passkey melden Sie sich an, und nur mit ihm öffnet sich die Verwaltung. Verwenden Sie Fingerabdruck, Gesicht oder einen Sicherheitsschlüssel mit PIN.
setup-change-details = Angaben ändern
setup-signs-out = Dieser Browser ist als { $address } angemeldet. Wenn Sie den Passkey hinzufügen, wird dieses Konto hier abgemeldet.
setup-passkey-cancelled = Es wurde kein Passkey erstellt.
    .text = Die Anfrage wurde abgebrochen oder hat zu lange gedauert, oder das Gerät kann keinen Passkey speichern. Ein Sicherheitsschlüssel braucht eine PIN. Sie können es noch einmal versuchen.
setup-not-a-passkey = Dieser Schlüssel kann Sie nicht allein anmelden.
    .text = Er muss einen Passkey speichern und nach PIN, Fingerabdruck oder Gesicht fragen. Richten Sie das ein, oder verwenden Sie ein anderes Gerät.
setup-codes-intro = Sie sind jetzt Administrator. Wenn Sie Ihren Passkey verlieren, melden Sie sich mit einem dieser Codes an. Wir zeigen sie nur einmal.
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
setup-needs-link = Sie brauchen einen gültigen Einrichtungslink
    .text = Ein Einrichtungslink legt den ersten Administrator an. Er funktioniert einmal, 30 Minuten lang, und ein neuerer Link ersetzt ihn.
    .command = Sie erhalten ihn mit diesem Befehl auf dem Server:
    .package = Mit dem Debian-Paket lautet er:
    .has-account = Wenn Sie Ihren Passkey schon hinzugefügt haben, melden Sie sich damit an.
setup-complete = Sie sind Administrator
    .text = Sie brauchen keinen Einrichtungslink. Wenn Sie Ihre Wiederherstellungscodes nicht gespeichert haben, erstellen Sie unter „Sicherheit“ neue.
    .console = Verwaltung öffnen
    .security = Zu „Sicherheit“

## Access to applications, as operators see it

access-public = Erlaubt: Die URL ist öffentlich.
access-allowed = Erlaubt auf Stufe { $level }.
access-no-rule = Abgelehnt: Keine Regel gilt für die URL.
access-disabled = Abgelehnt: Das Konto ist deaktiviert.
access-not-listed = Abgelehnt: Die Regel nennt das Konto nicht.
access-not-in-group = Abgelehnt: Das Konto muss zu einer dieser Gruppen gehören: { $groups }.
access-level-too-low = Abgelehnt: Nötig ist Stufe { $level }, und die Faktoren des Kontos erreichen Stufe { $reachable }.
access-no-authenticator = Abgelehnt: Nötig ist eine Authenticator-App oder ein Hardware-Token.
access-locked = Abgelehnt: Zu viele falsche Codes haben die Anwendung für dieses Konto gesperrt.
access-mailbox = Abgelehnt, bis die Person einen E-Mail-Code bestätigt. Das ist für eine vom Betreiber eingetragene Adresse einmal nötig, für den Zugang über die E-Mail-Domain alle 90 Tage.

## Imported files. Names of columns and fields are not translated.

import-line = Zeile { $line }
import-column = Spalte { $number }
import-invalid-value = Der Wert von „{ $field }“ fehlt oder ist ungültig.
import-empty = Die Datei hat keine Einträge.
import-too-many = Die Datei hat mehr als { $count } Einträge. Teilen Sie sie auf.
import-too-many-cells = Die Zeile hat mehr Werte, als die Datei Spalten hat.
import-unknown-column = Die Spalte „{ $name }“ ist unbekannt.
import-too-many-columns = Die Zeile hat mehr als { $count } Werte. Löschen Sie die Spalten, die nicht gebraucht werden.
import-not-utf-8 = Der Text ist nicht in UTF-8 codiert, sodass Zeichen verloren gingen. Speichern Sie die Datei als UTF-8. Wählen Sie in Excel den Dateityp „CSV UTF-8“.
import-open-quote = Ein Anführungszeichen wird geöffnet und nie geschlossen.
import-no-address-column = Die Datei hat keine Spalte mit E-Mail-Adressen. Nennen Sie sie in der ersten Zeile „email“.
import-no-address = Die E-Mail-Adresse fehlt.
import-invalid-address = „{ $value }“ ist keine gültige E-Mail-Adresse.
import-unknown-status = Der Status „{ $value }“ ist unbekannt. Verwenden Sie „active“ oder „suspended“ oder löschen Sie die Spalte.
import-invalid-group = „{ $name }“ ist kein Gruppenname. Ein Name hat bis zu 32 Buchstaben von a bis z, Ziffern, Punkte, Binde- und Unterstriche und keine Leerzeichen. Trennen Sie Gruppen mit Kommas.
import-skipped-inactive = Übersprungen, weil die Person in der Datei als gesperrt oder deaktiviert markiert ist.
import-skipped-no-address = Übersprungen, weil die Person keine E-Mail-Adresse hat.
import-skipped-has-account = Übersprungen, weil die Person ein Konto hat. Das Konto bleibt unverändert.
import-groups-given = Vergebene Gruppen: { $groups }
import-groups-created = Neue Gruppen, die erstellt wurden: { $groups }
import-groups-removed = Aus früheren Einladungen entfernte Gruppen: { $groups }
import-ignored-columns = Ignorierte Spalten: { $columns }
import-more-entries = und { $count } weitere
import-duplicate = Ein früherer Eintrag hat dieselbe Seriennummer oder denselben Seed.
import-listed-before = „{ $value }“ ist schon aufgeführt ({ $place }).
import-address-reserved = Die Adresse ist für ein früheres Konto reserviert. Geben Sie sie zuerst frei.
import-name-taken = Der Benutzername ist vergeben.
import-not-xml = Das XML ist fehlerhaft oder hat eine Dokumenttypdeklaration (Zeile { $line }).
import-unsupported = „{ $name }“ wird nicht unterstützt.
import-password-needed = Die Datei ist verschlüsselt. Geben Sie ihr Passwort oder ihren Transportschlüssel ein.
import-wrong-password = Das Passwort oder der Transportschlüssel ist falsch, oder die Datei wurde verändert.
import-token-expired = Das Token ist abgelaufen.
import-too-many-attributes = Das XML hat zu viele oder zu lange Attribute. Erlaubt sind { $count } Attribute je Element, { $count } Namensraumpräfixe und { $bytes } Bytes je Wert.
import-not-a-token = Der Schlüssel liefert keine reinen TOTP- oder HOTP-Codes.
import-serial-rounded = Eine Tabellenkalkulation hat die Seriennummer auf „{ $serial }“ gerundet. Importieren Sie die Originaldatei, ohne sie in einer Tabellenkalkulation zu speichern.
import-settings-differ = Das Token ist mit anderem Typ, Algorithmus, anderer Stellenzahl oder Periode bekannt. Wenn es nie bestätigt wurde, nehmen Sie es zurück und importieren Sie es erneut.
import-seed-in-use = Token { $serial } hat denselben Seed.
import-seed-retired = Dieses Token wurde benutzt und dann gelöscht. Es kann nicht wieder importiert werden.
import-serial-in-use = Ein Token mit dieser Seriennummer und einem anderen Seed wird oder wurde verwendet.
import-more-problems = Weitere Probleme: { $count }

## Admin console

admin-title = Verwaltung
admin-no-access = Sie haben keinen Zugang zu dieser Seite
    .text = Sie brauchen eine Verwaltungsrolle, die das erlaubt. Ein Administrator kann sie vergeben.
admin-key-needed = Ihre Rolle braucht einen bestätigten Sicherheitsschlüssel
    .text = Fügen Sie einen Sicherheitsschlüssel oder Passkey hinzu oder prüfen Sie einen. Lesen Sie dann seinen Fingerabdruck einem Administrator vor. Dieser bestätigt ihn für Ihre Rolle.
    .button = Schlüssel hinzufügen oder prüfen
admin-demo = Verwaltungskonsole ausprobieren
    .text = Ein echtes Portal verlangt hier eine Rolle und einen Sicherheitsschlüssel. In der Demo kann jeder Administrator sein.
    .button = Als Demo-Administrator öffnen
admin-done = Erledigt
admin-refused = Das hat nicht funktioniert
admin-role = Rolle
admin-account = Konto



admin-fingerprint = Fingerabdruck
admin-grant-role = Rolle vergeben
    .hint = Die Rolle gilt nur mit einem bestätigten Schlüssel. Bitten Sie die Person, Ihnen seinen Fingerabdruck vorzulesen, jetzt oder später.
admin-reason-disabled = Das Konto ist deaktiviert.

admin-invited = Eine Einladung wurde an { $address } gesendet.
admin-invitation-report = Eingeladen: { $count }.
    .already-invited = Schon eingeladen: { $count }.
    .have-account = Schon mit Konto: { $count }.
    .inactive = Inaktiv oder ohne Adresse: { $count }.

admin-token-report = Importiert: { $imported }. Schon bekannt: { $already_known }. Übersprungen: { $skipped }.

admin-action = Aktion


admin-refusal-forbidden = Dafür haben Sie keine Berechtigung.
admin-refusal-key-not-confirmed = Für Ihre Rolle ist kein Sicherheitsschlüssel bestätigt.
admin-refusal-invalid-token = Das Verwaltungs-Token fehlt, ist falsch, ist abgelaufen oder wurde widerrufen.
admin-refusal-not-with-token = Ein Verwaltungs-Token kann keine Rolle vergeben, keinen Schlüssel dafür bestätigen und kein Konto mit einer Rolle aktivieren. Verwenden Sie die Konsole oder die Kommandozeile.
admin-refusal-own-account = Mit Ihrem eigenen Konto können Sie das hier nicht tun. Verwenden Sie Ihre Seiten „Sicherheit“ und „Profil“ oder fragen Sie einen anderen Administrator.
admin-refusal-no-account = Dieses Konto gibt es nicht.
admin-refusal-ambiguous = Mehrere Konten haben oder hatten diese Adresse. Verwenden Sie einen Benutzernamen oder eine ID.
admin-refusal-former-address = Derzeit hat kein Konto diese Adresse. Um das Konto zu ändern, das sie hatte, verwenden Sie seinen Benutzernamen oder seine aktuelle Adresse.
admin-refusal-unknown-fingerprint = Kein Schlüssel dieses Kontos hat diesen Fingerabdruck. Lassen Sie ihn sich noch einmal vorlesen.
admin-refusal-no-invitation = Für diese Adresse gibt es keine Einladung.
admin-refusal-never-signed-in = Die Einladung wurde noch nicht angenommen.
admin-refusal-no-reminder-needed = Diese Person hat bereits einen solchen Faktor.
admin-refusal-administrators-invitation = Diese Einladung stammt von einem Administrator. Sie können sie erneut senden, aber nur ein Administrator kann sie ändern oder widerrufen.
admin-refusal-no-hardware-token = Kein Hardware-Token hat diese Seriennummer.
admin-refusal-choose-person = Wählen Sie eine Person.
admin-refusal-no-admin-token = Sie haben kein solches API-Token. Vielleicht wurde es schon widerrufen.
admin-refusal-not-token-assignee = Diese Person hat das Token nicht mehr.
admin-refusal-token-assigned = Dieses Token ist jemandem zugewiesen. Nehmen Sie es zuerst zurück.
admin-refusal-last-administrator = Das ist der letzte Administrator. Vergeben Sie die Rolle zuerst an eine andere Person und bestätigen Sie deren Schlüssel.
admin-refusal-no-directory = Es ist kein Verzeichnis verbunden. Um eines zu verbinden, setzen Sie ldap.url und starten Sie Postern neu.
admin-refusal-directory-busy = Ein Verzeichnisabgleich läuft gerade. Versuchen Sie es danach noch einmal.
admin-refusal-not-linked = Dieses Konto ist nicht mit dem Verzeichnis verknüpft.
admin-refusal-name-from-directory = Dieser Name stammt aus dem Verzeichnis. Ändern Sie ihn dort.
admin-refusal-group-from-directory = Die Mitgliedschaft in der Gruppe { $name } stammt aus dem Verzeichnis. Entfernen Sie die Person dort aus der Gruppe.
admin-refusal-disabled-by-directory = Das Verzeichnis hat dieses Konto deaktiviert. Aktivieren Sie die Person dort oder heben Sie zuerst die Verknüpfung auf.
admin-refusal-still-in-directory = Diese Person ist im Verzeichnis noch aktiv. Entfernen Sie sie zuerst dort oder deaktivieren Sie stattdessen das Konto.
directory-read-unreachable = Postern kann keine Verbindung zum Verzeichnis herstellen. Prüfen Sie Schema, Host und Port in ldap.url und ob der Server läuft.
directory-read-tls = Zum Verzeichnis kam keine sichere Verbindung zustande. Prüfen Sie das Zertifikat des Servers, ldap.url und ldap.ca_file.
directory-read-tls-required = Das Verzeichnis nimmt Passwörter nur über TLS an. Verwenden Sie ldaps:// in ldap.url.
directory-read-credentials = Das Verzeichnis hat die Zugangsdaten von Postern abgelehnt. Prüfen Sie ldap.bind_dn und ldap.bind_password und ob dieses Konto gesperrt oder abgelaufen ist.
directory-read-base-not-found = Die Basis der Suche wurde nicht gefunden. Prüfen Sie ldap.base_dn und ob ldap.bind_dn sie lesen darf.
directory-read-group-not-found = Eine zugeordnete Gruppe wurde im Verzeichnis nicht gefunden. Korrigieren Sie ihren DN in ldap.groups und prüfen Sie, ob ldap.bind_dn sie lesen darf und ldap.kind stimmt.
directory-read-primary-group = Active Directory listet die Mitglieder von Domänen-Benutzer nicht auf, weil das die primäre Gruppe aller ist. Entfernen Sie sie aus ldap.groups und ordnen Sie eine gewöhnliche Gruppe zu oder öffnen Sie die Anwendung für alle.
directory-read-state-unreadable = Ein Eintrag zeigt nicht, ob er deaktiviert ist. Erlauben Sie ldap.bind_dn, userAccountControl zu lesen, schließen Sie den Eintrag mit ldap.user_filter aus oder korrigieren Sie ldap.kind.
directory-read-size-limit = Das Verzeichnis hat nur einen Teil der Personen gesendet. Erhöhen Sie sein Größenlimit für ldap.bind_dn, in OpenLDAP mit size.prtotal=unlimited.
directory-read-too-many-entries = Die Suche findet mehr Einträge, als Postern liest. Grenzen Sie ldap.base_dn oder ldap.user_filter ein.
directory-read-timeout = Das Verzeichnis hat nicht rechtzeitig geantwortet. Prüfen Sie den Server in ldap.url oder grenzen Sie ldap.base_dn oder ldap.user_filter ein.
directory-read-disconnected = Die Verbindung zum Verzeichnis ist abgebrochen. Wenn das wieder geschieht, prüfen Sie Schema und Port in ldap.url und das Protokoll des Servers.
directory-read-malformed-answer = Die Antwort des Servers ist kein gültiges LDAP. Prüfen Sie Host und Port in ldap.url.
directory-read-refused = Das Verzeichnis hat eine Anfrage abgelehnt. Prüfen Sie die Rechte von ldap.bind_dn und das Protokoll des Servers.
directory-read-with-detail = { $message } Details: { $detail }
directory-failure-store = Der Datenspeicher von Postern ist während des Abgleichs ausgefallen. Der Grund steht im Log. Der nächste Abgleich setzt die Arbeit fort.
directory-conflict-has-role = Das Konto mit dieser Adresse hat eine Rolle. Verknüpfen Sie beide nur, wenn der Eintrag dieselbe Person ist.
directory-conflict-recreated = Das Konto mit dieser Adresse gehörte zu einem Eintrag, den es nicht mehr gibt. Verknüpfen Sie beide nur, wenn der neue Eintrag dieselbe Person ist. Das Konto behält seine Anmeldemethoden.
directory-conflict-shared-address = Mehrere Einträge haben diese Adresse. Korrigieren Sie sie im Verzeichnis oder verknüpfen Sie den Eintrag, zu dem sie gehört.
directory-conflict-unverified-address = Das Konto mit dieser Adresse hat sie nicht bestätigt. Verknüpfen Sie beide nur, wenn der Eintrag dieselbe Person ist.
directory-conflict-address-taken = Das Konto mit dieser Adresse ist mit einem anderen Eintrag verknüpft. Korrigieren Sie die Adresse im Verzeichnis oder heben Sie diese Verknüpfung auf.
directory-conflict-address-reserved = Diese Adresse ist für das Konto reserviert, das sie hatte. Geben Sie die Adresse frei oder geben Sie dem Eintrag eine andere.
directory-problem-last-administrator = Diese ausgeschiedene Person ist der letzte Administrator, deshalb bleibt das Konto aktiv. Vergeben Sie die Rolle an eine andere Person und bestätigen Sie deren Schlüssel.
directory-problem-not-applied = Die Änderung ließ sich nicht anwenden, zum Beispiel weil sich das Konto während des Abgleichs geändert hat. Der nächste Abgleich versucht es erneut.
directory-problem-no-id = Der Eintrag hat keine feste ID. Prüfen Sie ldap.kind und ob ldap.bind_dn entryUUID oder objectGUID lesen darf.
directory-problem-duplicate-id = Ein anderer Eintrag hat dieselbe ID, deshalb werden beide übersprungen.
directory-problem-too-many-groups = Ein Konto kann höchstens in 32 Gruppen sein, deshalb fehlen einige. Ordnen Sie in ldap.groups weniger Gruppen zu.
directory-problem-no-address = Der Eintrag hat keine gültige E-Mail-Adresse. Tragen Sie eine ein, prüfen Sie, ob ldap.bind_dn mail lesen darf, oder schließen Sie den Eintrag mit ldap.user_filter aus.
directory-problem-invalid-name = Der Name ist zu lang oder enthält unzulässige Zeichen und wird deshalb nicht verwendet.
directory-problem-different-user-name = Der Benutzername in Postern weicht von uid oder sAMAccountName des Eintrags ab. Eine RADIUS-Anmeldung mit dem Namen des Eintrags schlägt fehl oder prüft den Code einer anderen Person. Benennen Sie den Eintrag um oder laden Sie die Person vor ihrer ersten Anmeldung erneut mit dem Benutzernamen des Eintrags ein.
admin-refusal-test-email-failed = Die Test-E-Mail wurde nicht gesendet: { $reply }
admin-refusal-too-many-test-emails = Sie haben zu viele Test-E-Mails gesendet. Nächster Versuch: { $time }.
admin-refusal-too-many-emails = Zu viele Einladungen oder Erinnerungen für dieses Postfach. Nächster Versuch: { $time }.
admin-refusal-too-many = Ein Konto kann höchstens 32 Gruppen, 5 Hardware-Tokens und 10 API-Tokens haben.
admin-refusal-invalid-file = Nichts wurde gespeichert. Beheben Sie diese Probleme und versuchen Sie es dann noch einmal:
admin-refusal-audit-log = Das Audit-Protokoll wurde verändert oder beschädigt:
admin-refusal-address-taken = Für diese Adresse gibt es schon ein Konto.
admin-refusal-address-not-reserved = Das ist keine reservierte frühere Adresse.
admin-refusal-other = Die Anfrage wurde abgelehnt ({ $code }).

## OpenID Connect: what people see

oidc-returning = Zurück zu { $name }
    .text = Wenn nichts passiert, verwenden Sie die Schaltfläche.
oidc-completed = Sie sind angemeldet
    .text = Sie haben sich bereits bei { $name } angemeldet.
oidc-confirm = Bei { $name } anmelden?
    .program = Ein Programm auf diesem Gerät möchte Ihr Konto verwenden. Fahren Sie nur fort, wenn Sie diese Anmeldung gerade selbst in { $name } begonnen haben.
    .continue = Weiter als { $address }
oidc-bad-request = Dieser Anmeldelink funktioniert nicht
    .text = Die Anwendung, die Sie hierher geschickt hat, ist nicht richtig eingerichtet, oder der Link ist unvollständig. Wenn das wieder passiert, wenden Sie sich an { $contact } und nennen Sie diesen Fehler: { $error }.

## OpenID Connect: what operators see

application-expects-name = Erlaubt sind bis zu 40 Zeichen.
application-expects-redirect-uris = Erlaubt sind bis zu 10 vollständige URIs ohne Platzhalter oder Fragment: https, http auf localhost oder das Schema einer nativen App. Für http in einem privaten Netzwerk setzen Sie allow_http (--allow-http).
application-expects-url = Erlaubt ist eine vollständige URL mit http oder https.
application-expects-level = Erlaubt ist 1, 2 oder 3.
application-expects-fresh = Erlaubt ist eine Dauer von 30s bis 30d, zum Beispiel 10m.
application-expects-who = Erlaubt sind bis zu 50 Einträge, jeweils eine E-Mail-Adresse, @domain, group:name oder everyone.
application-expects-algorithm = Erlaubt ist RS256 oder ES256.
application-expects-description = Erlaubt sind bis zu 200 Zeichen in einer Zeile.
application-expects-level-from = Erlaubt ist ein künftiger Tag wie 2027-03-22, zusammen mit einer strengeren Stufe als der aktuellen.
application-expects-radius-clients = Erlaubt sind 1 bis 50 IP-Adressen oder Bereiche wie 192.0.2.7 oder 10.0.0.0/24.
application-expects-radius-level = RADIUS hat immer Stufe 2: Es überträgt einen Code, aber keinen Passkey.
application-expects-radius-secret = Nötig sind mindestens 32 Zeichen.
application-expects-hosts = Erlaubt sind 1 bis 10 Hosts wie wiki.example.org, ohne Schema, Port oder Platzhalter.
application-expects-paths = Erlaubt sind bis zu 20 Regeln.
application-expects-path-rule = Die Regel für { $path } braucht ein wörtliches Präfix wie /admin, Methoden in Großbuchstaben und entweder public oder gültige Werte für who, level und fresh.
application-expects-path-order = Eine frühere Regel nimmt der Regel für { $path } Anfragen weg. Nennen Sie speziellere Pfade zuerst.
application-expects-path-below-root = Eine Regel für / würde die Einstellungen der Anwendung selbst ersetzen. Sie darf nur öffentlich sein, nach den Pfaden, die geschützt bleiben.
application-expects-public = Das lässt sich nicht ändern. Fügen Sie stattdessen eine weitere Anwendung hinzu.
application-expects-scopes = Erlaubt sind profile, email, groups und offline_access.
application-expects-refresh-lifetime = Erlaubt ist eine Dauer von 1h bis 365d, zum Beispiel 90d.
application-expects-other-connection = Das gehört zu einer anderen Art der Anbindung. Eine Anwendung hat entweder Hosts, Weiterleitungs-URIs oder RADIUS-Clients.
application-host-outside-cookie-domains = Der Host { $host } liegt außerhalb von gate.cookie_domains. Ergänzen Sie dort seine Domain.
application-host-of-portal = { $host } ist der Host von Postern selbst.
application-host-in-rules-file = Der Host { $host } wird von gate.rules_file abgedeckt. Ein Host steht entweder in dieser Datei oder in einer gespeicherten Anwendung.
application-radius-client-taken = Die Quelladresse { $client } gehört zur Anwendung { $name }.
application-warning-radius-client = Ihre Anfragen bleiben unbeantwortet.
application-warning-radius-off = Postern nimmt keine RADIUS-Anfragen an. Dazu sind radius.address und ein Neustart nötig.
application-warning-message-authenticator = Anfragen ohne Message-Authenticator werden beantwortet. Sie gehören in ein privates Netz.
application-host-taken = Der Host { $host } gehört zur Anwendung { $name }.
application-warning-host = Bis das behoben ist, hat darüber niemand Zugang.
application-warning-strangers = Alle mit Konto haben Zugang, und jeder kann ein Konto erstellen (sign_up).
application-warning-nobody = Niemand hat Zugang.
application-warning-level-3 = Wer ein Postfach hat, das sign_up erlaubt, kann ein Konto erstellen und einen Schlüssel hinzufügen. Geben Sie auf Stufe 3 nur Gruppen Zugang.
application-warning-http = Weiterleitungs-URIs dürfen http in einem privaten Netzwerk verwenden, wo Codes unverschlüsselt übertragen werden (allow_http).
application-warning-unknown-group = Die Gruppe { $group } gibt es nicht, über sie hat also niemand Zugang.
application-warning-previous-secret = Das bisherige Secret funktioniert noch. Entfernen Sie es, sobald die Anwendung das neue verwendet.
application-warning-opened-path = Eine frühere Regel macht { $path } für einige Methoden öffentlich. Nennen Sie speziellere Pfade zuerst.
admin-applications = Anwendungen
admin-application-read-only = Diese Anwendung ist in einer Konfigurationsdatei oder durch die Demo festgelegt und lässt sich hier nicht ändern.
admin-group-created = Die Gruppe { $name } gab es nicht, sie wurde erstellt.
admin-refusal-no-application = Diese Anwendung gibt es nicht.
admin-refusal-application-name = Eine andere Anwendung hat diesen Namen.
admin-refusal-gate-needs-https = Eine Anwendung hinter einem Proxy braucht wegen des Cookies einen public_origin mit https. Für die Entwicklung gibt es „postern dev-cert“.
admin-refusal-no-secret = Diese Anwendung hat kein Secret.
admin-refusal-previous-secret = Die Anwendung hat zwei Secrets. Entfernen Sie zuerst das bisherige.
admin-refusal-application-changed = Nichts wurde gespeichert, weil die Anwendung geändert wurde, seit Sie diese Seite geöffnet haben. Dies sind ihre aktuellen Einstellungen.
admin-refusal-changed-since-preview = Nichts wurde gespeichert, weil das Ergebnis vom angezeigten abweichen würde. Prüfen Sie es noch einmal.
admin-refusal-no-previous-secret = Die Anwendung hat kein bisheriges Secret.
admin-refusal-no-group = Die Gruppe { $name } gibt es nicht. Prüfen Sie den Namen, oder erstellen Sie zuerst die Gruppe.
admin-refusal-no-group-chosen = Wählen Sie eine Gruppe.
admin-refusal-group-deleted = Diese Gruppe gibt es nicht mehr.
admin-refusal-group-name = Die Gruppe { $name } gibt es bereits.
admin-refusal-group-in-use = Diese Gruppe hat Zugang zu Anwendungen: { $applications }. Ändern Sie diese zuerst.
admin-refusal-group-in-file = Eine Konfigurationsdatei nennt die Gruppe { $name }. Ändern Sie zuerst die Datei.
admin-refusal-too-many-groups = Es kann höchstens { $count } Gruppen geben.
admin-refusal-too-many-applications = Es können höchstens { $count } Anwendungen registriert werden.

## Console: frame and components

console-title = Verwaltung
console-your-applications = Ihre Anwendungen
console-leave = Verwaltung verlassen
console-overview = Übersicht
console-people = Personen
console-groups = Gruppen
console-applications = Anwendungen
console-audit-log = Audit-Protokoll
console-hardware-tokens = Hardware-Tokens
console-api-tokens = API-Tokens
console-settings = Einstellungen
console-breadcrumb = Navigationspfad
console-tabs = Abschnitte
console-cancel = Abbrechen
console-search = Suchen
console-remove-filter = { $name }: Filter entfernen
console-first-page = Erste Seite
console-next = Weiter
console-range = { $first } bis { $last } von { $total }
console-names-and-others =
    { $count ->
        [0] { $names }
       *[other] { $names } und { $number } weitere
    }
console-more = Mehr
console-actions = Aktionen
console-name = Name
console-edit = Bearbeiten
console-save = Speichern
console-show-all = Alle anzeigen
console-never = Nie
console-copy = Kopieren: { $name }
console-copied = Kopiert
console-not-copied = Nicht kopiert. Markieren Sie den Text.
console-email = E-Mail
console-email-address = E-Mail-Adresse
console-person = Person
console-group = Gruppe
console-app = Anwendung
console-status = Status
console-level = Stufe
console-required-level = Erforderliche Stufe
console-strongest-method = Stärkste Methode
console-who = Wer
console-access = Zugang
console-type = Typ
console-description = Beschreibung
console-details = Details
console-activity = Aktivität
console-all = Alle
console-export = Exportieren
console-delete = Löschen
console-check = Prüfen
console-back-to = Zurück zu { $name }
console-search-people = Name oder E-Mail
console-open-audit-log = Im Audit-Protokoll öffnen
console-check-mail-server = Mailserver prüfen
console-needs-email-code = Braucht zuerst einen E-Mail-Code
console-needs-second-factor = Braucht einen zweiten Faktor
console-needs-passkey = Braucht einen Passkey
console-needs-authenticator = Braucht eine Authenticator-App
console-action-on = { $action }: { $name }

## Console: overview

console-overview-show-people = Personen anzeigen
console-to-overview = Zur Übersicht
console-cannot-show = Diese Seite kann nicht angezeigt werden
console-finish-setting-up = Einrichtung abschließen
console-steps-done = { $done } von { $total } erledigt
console-step-test-email = Test-E-Mail senden
console-step-application = Eine Anwendung hinzufügen
console-step-administrator = Zweiten Administrator ernennen
console-step-backups = Sicherungen planen
console-hide-checklist = Checkliste ausblenden
console-checklist-hidden = Die Checkliste ist jetzt für alle Administratoren ausgeblendet.
console-percent = { $percent } %
console-figure-active = Aktive Personen
    .invited =
        { $count ->
            [0] Keine offenen Einladungen
            [one] { $number } weitere eingeladen
           *[other] { $number } weitere eingeladen
        }
console-figure-passkey = Mit Passkey
    .share =
        { $count ->
            [one] { $part } von { $number } Person
           *[other] { $part } von { $number } Personen
        }
console-figure-sign-ins = Anmeldungen in { $count } Tagen
console-figure-passkey-applications =
    { $count ->
        [0] Keine verlangt einen Passkey
        [one] { $count } verlangt einen Passkey
       *[other] { $count } verlangen einen Passkey
    }
console-sign-in-count =
    { $count ->
        [one] { $number } Anmeldung
       *[other] { $number } Anmeldungen
    }
console-failed-attempts =
    { $count ->
        [one] { $number } Fehlversuch
       *[other] { $number } Fehlversuche
    }
console-daily-sign-ins = Anmeldungen pro Tag
console-last-days = Letzte { $count } Tage
console-no-sign-ins = In dieser Zeit hat sich niemand angemeldet
console-series-signed-in = Angemeldet
console-series-failed = Fehlgeschlagen
console-show-table = Als Tabelle
console-show-chart = Als Diagramm
console-day-utc = Tag (UTC)
console-chart-summary = Säulendiagramm nach Tagen. Insgesamt: { $sign_ins }, { $failures }.
console-enrolment = Anmeldemethoden
    .note =
        { $count ->
            [one] Stärkste Methode von { $number } aktiven Person
           *[other] Stärkste Methode von { $number } aktiven Personen
        }
    .nobody = Noch niemand ist aktiv
    .passkey = Schützt vor Phishing
    .second-factor = App oder Hardware-Token
    .email = Kein zweiter Faktor
console-health = Zustand
console-health-up = In Betrieb
console-health-store-down = Antwortet nicht
console-health-mail-down = E-Mails können nicht gesendet werden
console-health-storage = Speicher
console-health-email = E-Mail
    .none = Keine in den letzten 24 Stunden
console-health-audit-log = { $percent } % des Limits
console-health-backups = Sicherung
    .made-ago = Erstellt { $ago }
    .made-on = Erstellt am { $day }
    .none = Noch keine
    .unscheduled = Nicht geplant
console-attention = Handlungsbedarf
    .none = Es gibt nichts zu tun
console-problem-store = Der Speicher ist gestört
    .text = Er ist vielleicht voll oder schreibgeschützt. Der Grund steht im Log des Servers.
console-problem-mail = Der Mailserver ist gestört
    .text = Anmeldecodes und Einladungen werden nicht gesendet.
console-problem-sample-history = Der Verlauf der Beispielfirma ist veraltet
    .text = Er endet am { $day }. Nach dem Zurücksetzen reicht er bis heute.
console-problem-rejected =
    { $count ->
        [one] Eine Einladung wurde abgelehnt
       *[other] { $number } Einladungen wurden abgelehnt
    }
    .correct = Adresse korrigieren
    .reply = Antwort des Mailservers ansehen
console-problem-not-enrolled =
    { $count ->
        [one] { $number } Person hat keinen zweiten Faktor
       *[other] { $number } Personen haben keinen zweiten Faktor
    }
    .action = Erinnerung senden
console-problem-administrator = Es gibt nur einen Administrator
    .text = Geht sein Schlüssel verloren, hilft nur die Kommandozeile.
    .choose = Weiteren ernennen
    .unconfirmed = Die Rolle von { $name } braucht einen bestätigten Schlüssel.
    .confirm = Schlüssel bestätigen
console-problem-backup = Es gibt noch keine Sicherung
    .hours = Die letzte Sicherung ist { $count } Stunden alt
    .days = Die letzte Sicherung ist { $count } Tage alt
    .text = Suchen Sie im Log des Servers nach „backup failed“.
console-problem-audit-log = Das Audit-Protokoll ist fast voll
    .text = Am Limit werden die ältesten Ereignisse gelöscht. Erhöhen Sie audit.max_bytes, um mehr zu behalten.
    .redis = Am Limit werden die ältesten Ereignisse gelöscht. Erhöhen Sie maxmemory in Redis, um mehr zu behalten.
    .action = Ereignisse exportieren

## Console: people

console-people-status =
    .active = Aktiv
    .invited = Eingeladen
    .disabled = Deaktiviert
    .not-enrolled = Kein zweiter Faktor
    .has-role = Hat eine Rolle
    .rejected = Einladung abgelehnt
console-people-in-group = Gruppe: { $name }
console-people-at-level = Stufe: { $name }
console-people-sort = Nach Name
    .address = Nach E-Mail
    .status = Nach Status
    .level = Nach Stufe
    .last-sign-in = Nach letzter Anmeldung
    .newest = Neueste zuerst
console-people-last-sign-in = Letzte Anmeldung
console-people-valid-until = Gültig bis { $day }
console-people-expired-on = Abgelaufen am { $day }
console-people-invitation-revoked = Widerrufen
console-people-invitation-not-sent = Nicht gesendet
console-people-total =
    { $count ->
        [one] { $number } Person
       *[other] { $number } Personen
    }
console-people-range = { $first } bis { $last } von { $count } Personen
console-people-none = Noch keine Personen
    .text = Personen erscheinen hier, sobald sie eingeladen sind.
console-people-no-match = Keine Treffer
    .button = Alle anzeigen
console-people-actions-for = Aktionen für { $name }
console-people-open = Details anzeigen
console-people-selection = Auswahl
console-people-select = { $name } auswählen
console-people-select-all = Alle { $count } auswählen
console-people-selected = { $count } ausgewählt
console-people-clear-selection = Auswahl aufheben
console-bulk-add-group = Zu Gruppe hinzufügen
    .question =
        { $count ->
            [one] { $count } Person zu { $group } hinzufügen?
           *[other] { $count } Personen zu { $group } hinzufügen?
        }
    .question-any =
        { $count ->
            [one] { $count } Person zu einer Gruppe hinzufügen?
           *[other] { $count } Personen zu einer Gruppe hinzufügen?
        }
    .text = Mitglieder erhalten Zugang zu den Anwendungen dieser Gruppe.
    .summary =
        { $count ->
            [one] { $count } Person wurde zu { $group } hinzugefügt.
           *[other] { $count } Personen wurden zu { $group } hinzugefügt.
        }
    .result = Hinzugefügt
console-bulk-remove-group = Aus Gruppe entfernen
    .question =
        { $count ->
            [one] { $count } Person aus { $group } entfernen?
           *[other] { $count } Personen aus { $group } entfernen?
        }
    .question-any =
        { $count ->
            [one] { $count } Person aus einer Gruppe entfernen?
           *[other] { $count } Personen aus einer Gruppe entfernen?
        }
    .text = Der Zugang zu Anwendungen, der nur über diese Gruppe besteht, endet.
    .summary =
        { $count ->
            [one] { $count } Person wurde aus { $group } entfernt.
           *[other] { $count } Personen wurden aus { $group } entfernt.
        }
    .result = Entfernt
console-bulk-resend =
    .question =
        { $count ->
            [one] Einladung erneut an { $count } Person senden?
           *[other] Einladung erneut an { $count } Personen senden?
        }
    .text = Der neue Link gilt { $days } Tage. Frühere Links werden ungültig.
    .summary =
        { $count ->
            [one] Eine Einladung an { $count } Person ist unterwegs.
           *[other] Eine Einladung an { $count } Personen ist unterwegs.
        }
    .result = Einladung unterwegs
console-bulk-send =
    .question =
        { $count ->
            [one] Einladung an { $count } Person senden?
           *[other] Einladung an { $count } Personen senden?
        }
    .text = Der Link gilt { $days } Tage.
console-bulk-revoke =
    .question =
        { $count ->
            [one] Einladung von { $count } Person widerrufen?
           *[other] Einladungen von { $count } Personen widerrufen?
        }
    .text = Die Gruppen werden entzogen. Eine Anmeldung ist erst nach einer neuen Einladung möglich.
    .summary =
        { $count ->
            [one] Die Einladung von { $count } Person wurde widerrufen.
           *[other] Die Einladungen von { $count } Personen wurden widerrufen.
        }
    .result = Widerrufen
console-bulk-remind =
    .question =
        { $count ->
            [one] { $count } Person an den zweiten Faktor erinnern?
           *[other] { $count } Personen an den zweiten Faktor erinnern?
        }
    .text = Eine E-Mail bittet darum, einen Passkey oder eine Authenticator-App hinzuzufügen.
    .summary =
        { $count ->
            [one] Eine Erinnerung an { $count } Person ist unterwegs.
           *[other] Eine Erinnerung an { $count } Personen ist unterwegs.
        }
    .result = Erinnerung unterwegs
console-bulk-disable =
    .question =
        { $count ->
            [one] { $count } Person deaktivieren?
           *[other] { $count } Personen deaktivieren?
        }
    .text = Alle Sitzungen enden, eine Anmeldung ist nicht mehr möglich. App-Passwörter, Tokens und Einladungen werden ungültig. Methoden und Gruppen bleiben erhalten, sodass Sie die Konten wieder aktivieren können.
    .summary =
        { $count ->
            [one] { $count } Person wurde deaktiviert.
           *[other] { $count } Personen wurden deaktiviert.
        }
    .result = Deaktiviert
console-bulk-choose-group = Gruppe wählen
console-bulk-no-groups = Erstellen Sie zuerst eine Gruppe
console-bulk-affected = Betroffene Personen
console-bulk-skipped =
    { $count ->
        [one] { $number } Person übersprungen
       *[other] { $number } Personen übersprungen
    }
    .already-member = Bereits in der Gruppe.
    .not-member = Nicht in der Gruppe.
    .disabled = Das Konto ist deaktiviert.
    .accepted = Hat die Einladung angenommen.
    .revoked = Die Einladung wurde widerrufen.
    .own-account = Das ist Ihr eigenes Konto.
    .has-role = Hat eine Rolle, daher dürfen das nur Administratoren.
    .directory-group = Die Mitgliedschaft stammt aus dem Verzeichnis.
    .already-sent = Wurde bereits eingeladen.
    .not-sent = Wurde noch nicht eingeladen.
console-bulk-remaining = Noch ausstehend: { $count }. Damit können Sie nach diesem Schritt fortfahren.
console-bulk-nothing-to-do = Für diese Personen würde sich nichts ändern.
console-bulk-nothing-changed = Es wurde nichts geändert.
console-bulk-nobody = Niemand ist ausgewählt
    .text = Wählen Sie Personen in der Liste und dann eine Aktion
console-bulk-result = Ergebnis
console-bulk-back = Zurück zu den Personen
console-bulk-continue = Mit den übrigen fortfahren
console-invite = Personen einladen
    .button = Einladung senden
console-invite-name = Name (optional)
console-invite-user-name = Benutzername (optional)
    .hint = Er lässt sich nach der ersten Anmeldung nicht mehr ändern. Standardmäßig wird er aus der E-Mail-Adresse gebildet.
console-invite-language = Sprache der E-Mail
console-invite-many = Viele Personen?
    .text = Laden Sie alle aus einer Datei auf einmal ein. Sie sehen zuerst eine Vorschau.
console-release = Reservierte Adresse freigeben
    .question = Gehörte die Adresse früher jemand anderem?
    .text = Frühere Adressen bleiben reserviert, damit niemand ihren Zugang erbt.
    .warning = Danach kann ein neues Konto die Adresse erhalten. Anwendungen, die Personen an der Adresse erkennen, geben ihm womöglich die Daten des früheren Kontos.
    .done = { $address } wurde freigegeben.
console-import = CSV importieren
    .preview = Vorschau
    .question =
        { $count ->
            [one] { $number } Person einladen?
           *[other] { $number } Personen einladen?
        }
    .lede = Noch wurde nichts gespeichert oder gesendet.
    .send =
        { $count ->
            [one] { $number } Einladung senden
           *[other] { $number } Einladungen senden
        }
console-import-file = CSV-Datei
    .hint = Bis zu { $count } Personen, als UTF-8 gespeichert.
console-import-groups = Gruppen für alle in der Datei
console-import-format = Aufbau der Datei
    .columns = Die erste Zeile nennt die Spalten: „email“ und optional „name“ und „language“.
    .all-columns = Die erste Zeile nennt die Spalten: „email“ und optional „name“, „groups“, „username“ und „language“.
    .exports = Exporte aus Google Workspace und Microsoft Entra funktionieren unverändert.
console-import-nobody = Niemand einzuladen
    .button = Andere Datei wählen
console-import-counts = Neu: { $new }. Früher eingeladen: { $again }.
console-import-new = Neu
console-import-again = Früher eingeladen
console-import-external = Nicht in den Domains Ihrer Organisation. Prüfen Sie die Schreibweise: { $addresses }
console-import-new-groups = Gruppen, die erstellt werden
console-import-removed-groups = Gruppen, die Eingeladene verlieren
console-import-ignored-columns = Ignorierte Spalten
console-import-already-invited =
    { $count ->
        [one] { $number } Person hat diese Einladung bereits.
       *[other] { $number } Personen haben diese Einladung bereits.
    }
console-people-level-or-invitation = Stufe oder Einladung
console-people-add-administrator = Um einen Administrator zu ernennen, öffnen Sie eine Person und wählen Sie „Mehr“, dann „Rolle vergeben“. Fehlt die Person in der Liste, laden Sie sie zuerst ein.
console-invite-person = Person einladen

## Console: a person

console-person-never-signed-in = Noch nie angemeldet
console-person-last-active = Zuletzt aktiv: { $time }
console-person-details =
    .created = Erstellt
    .inviter = Eingeladen von
    .former-addresses = Frühere Adressen
    .id = ID
console-person-no-groups = In keiner Gruppe
console-person-can-sign-in = { $name } kann sich anmelden.
    .passkey = Ein Passkey ist eingerichtet.
    .key = Dazu dienen ein E-Mail-Code und ein zweiter Faktor.
    .second-factor = Es gibt einen zweiten Faktor, aber keinen Passkey.
    .email = Es gibt keinen zweiten Faktor.
    .recovery-code = Es sind nur noch Wiederherstellungscodes übrig.
    .trusted-browser = Das geht nur in einem vertrauten Browser.
    .recovery-link = Das geht nur mit dem Link zur Wiederherstellung.
console-person-may-have-trouble = { $name } kann Probleme bei der Anmeldung haben.
    .works = Weiterhin möglich: { $methods }.
console-person-cannot-sign-in = { $name } kann sich nicht anmelden.
console-person-method = Passkey
    .second-factor = E-Mail-Code mit zweitem Faktor
    .recovery-code = Wiederherstellungscode
    .trusted-browser = vertrauter Browser
    .email = E-Mail-Code
    .recovery-link = Link zur Wiederherstellung
    .invitation = Einladung
console-reason-disabled = Das Konto ist deaktiviert.
    .operator = Das Konto wurde manuell deaktiviert.
    .entry-disabled = Das Verzeichnis hat das Konto deaktiviert, weil der Eintrag deaktiviert oder abgelaufen ist. Aktivieren Sie die Person dort.
    .entry-missing = Das Verzeichnis hat das Konto deaktiviert, weil der Eintrag fehlt. Stellen Sie ihn dort wieder her, oder heben Sie die Verknüpfung auf und aktivieren Sie dann das Konto.
console-reason-invited = Die Einladung gilt bis { $time }.
console-reason-invitation-not-sent = Es wurde noch keine Einladung gesendet.
console-reason-invitation-expired = Die Einladung ist abgelaufen.
console-reason-invitation-revoked = Die Einladung wurde widerrufen.
console-reason-waits = Nach Fehlversuchen ist „{ $method }“ bis { $time } gesperrt.
console-reason-application-waits = Nach falschen Codes lehnt { $name } die Codes dieser Person bis { $time } ab.
console-reason-application-locked = Nach { $count } falschen Codes ist { $name } für diese Person gesperrt.
console-reason-locked = Nach { $count } Fehlversuchen ist „{ $method }“ gesperrt.
console-reason-recovery-link-needed = Kein zweiter Faktor funktioniert mehr. Die Person braucht einen Link zur Wiederherstellung.
console-reason-recovery-link-issued = Ein Link zur Wiederherstellung gilt bis { $time }.
console-reason-suspended = Nach der Meldung „Das war ich nicht“ sind Methoden ausgesetzt. Die Person prüft sie auf ihrer Seite „Sicherheit“.
console-reason-unsupported = Diese Installation unterstützt „{ $method }“ nicht mehr.
console-reason-damaged = Die gespeicherten Daten von „{ $method }“ sind beschädigt. Entfernen Sie diese Methode.
console-reason-other-host = „{ $method }“ funktioniert nur unter dem früheren Host des Portals, { $host }.
console-reason-cloned = Ein Schlüssel wurde abgelehnt, weil es eine Kopie geben könnte. Ersetzen Sie ihn.
console-reason-approved-key = Anwendungen, die einen Passkey verlangen, bleiben geschlossen, bis ein neuer Schlüssel hinzugefügt und freigegeben ist.
console-reason-role-key = Die Rolle gilt erst, wenn ein Schlüssel für sie bestätigt ist.
console-reason-address-not-verified = Ein Betreiber hat diese Adresse eingetragen. Anwendungen öffnen sich erst, wenn die Person einen dorthin gesendeten Code eingibt.
console-reason-second-factor = Das Portal verlangt einen zweiten Faktor, den die Person zuerst hinzufügen muss.
console-reason-no-recovery-codes = Alle Wiederherstellungscodes sind verbraucht.
console-reason-longer-codes = Nach vielen Fehlversuchen haben E-Mail-Codes 8 Ziffern.
console-reason-limit = Für diese Adresse wurden zu viele Codes angefordert. Ein neuer Browser bekommt bis { $time } keinen.
    .portal = Das Portal hat sein stündliches E-Mail-Limit erreicht. Ein neuer Browser bekommt bis { $time } keinen Code.
    .browser = Ein Browser der Person hat zu viele Codes angefordert und bekommt bis { $time } keinen.
    .network = Aus dem Netzwerk der letzten Anmeldung wurden zu viele Codes angefordert. Ein neuer Browser bekommt dort bis { $time } keinen.
console-reason-sessions = Das Netzwerk der letzten Anmeldung hat zu viele Sitzungen begonnen und muss bis { $time } warten.
console-reason-mail-down = Es können keine E-Mails gesendet werden, weil der Mailserver nicht funktioniert: { $reply }
console-reason-email-rejected = Der Mailserver hat die letzte E-Mail an diese Adresse abgelehnt: { $reply }
console-reason-email-delayed = Die letzte E-Mail an diese Adresse konnte noch nicht gesendet werden: { $reply }
console-reason-email-expired = Die letzte E-Mail an diese Adresse konnte nicht rechtzeitig gesendet werden.
console-reason-store = Anmeldungen können für alle fehlschlagen, weil der Speicher ein Problem hat: { $problem }
console-person-methods = Anmeldemethoden
    .none = Kein zweiter Faktor
console-person-assign-token = Hardware-Token zuweisen
console-person-token = Hardware-Token { $serial }
    .waiting = Zugewiesen, aber von der Person noch nicht bestätigt
console-person-recovery-codes = Wiederherstellungscodes
    .left = { $count } übrig
console-person-factor = Hinzugefügt am { $time }
    .provider = Laut eigener Angabe von { $provider }
    .suspended = Ausgesetzt
    .not-approved = Nicht freigegeben
    .confirmed = Für die Rolle bestätigt
    .not-confirmed = Nicht für die Rolle bestätigt
console-person-applications = Kann { $allowed } von { $total } öffnen
    .none = Noch keine Anwendungen
console-person-allowed = Erlaubt
    .public = Öffentlich
    .everyone = Für alle mit Konto erlaubt
    .through = Erlaubt über { $group }
    .address = Über die E-Mail-Adresse erlaubt
    .domain = Erlaubt über die Domain { $domain }
console-person-refused = Nicht erlaubt
    .group = Nicht in { $group }
    .groups = Nicht in { $groups } oder { $last }
    .no-rule = Keine Regel gilt für die URL
    .disabled = Konto deaktiviert
console-person-needs =
    .factor-from = Braucht ab { $day } einen zweiten Faktor
    .passkey-from = Braucht ab { $day } einen Passkey
console-person-check-url = URL prüfen
    .hint = Hinter einem Reverse-Proxy kann ein Pfad eine eigene Regel haben.
console-person-devices = Geräte
    .none = Nirgends angemeldet
console-person-programs = Zugang für Programme
    .api-token = API-Token „{ $name }“
    .app-passwords = App-Passwörter: { $count }
console-person-activity =
    .recent = Letzte Aktivitäten
    .none = Noch keine Aktivität
    .hint = Dies ist das eigene Aktivitätsprotokoll der Person. Geöffnete Anwendungen und Änderungen an Gruppen stehen im Audit-Protokoll.
console-person-unlock = Entsperren
    .done = Die Fehlversuche von { $name } wurden zurückgesetzt.
console-person-remind = Erinnerung senden
    .done = Eine Erinnerung an { $address } ist unterwegs.
console-person-resend = Einladung erneut senden
    .done = Eine neue Einladung an { $address } ist unterwegs.
console-person-send = Einladung senden
    .done = Eine Einladung an { $address } ist unterwegs.
console-person-invite-again = Erneut einladen
console-person-revoke-invitation = Einladung widerrufen
    .question = Einladung von { $name } widerrufen?
    .text = Der Link funktioniert dann nicht mehr. Die Person kann sich erst nach einer neuen Einladung anmelden.
    .done = Die Einladung von { $name } wurde widerrufen.
console-person-remove-factor = Entfernen
    .question = „{ $method }“ von { $name } entfernen?
    .kept = Es bleiben: { $methods }.
    .last-key = Dies ist der letzte freigegebene Schlüssel. Anwendungen, die einen Passkey verlangen, bleiben geschlossen, bis ein neuer freigegeben ist.
    .role = Die Rolle gilt erst wieder, wenn ein anderer Schlüssel für sie bestätigt ist.
    .text = Sitzungen, die diese Methode verwendet haben, enden, und keinem Browser wird mehr vertraut. Die Person wird per E-Mail informiert.
    .done = „{ $method }“ von { $name } wurde entfernt.
console-person-only-factor = Dies ist der einzige zweite Faktor von { $name }. Ohne ihn ist keine Anmeldung möglich, bis Sie einen Link zur Wiederherstellung erstellen.
    .with-codes = Dies ist der einzige zweite Faktor von { $name }. Ohne ihn braucht die Anmeldung einen Wiederherstellungscode oder einen Link zur Wiederherstellung.
console-person-locked-out = Danach kann sich { $name } erst wieder anmelden, wenn Sie einen Link zur Wiederherstellung erstellen.
console-person-reset-factors = Alle Methoden entfernen
    .question = Alle Anmeldemethoden von { $name } entfernen?
    .methods = Entfernt werden: { $methods }.
    .done = Alle Anmeldemethoden von { $name } wurden entfernt.
console-person-access-ends = Alle Sitzungen enden, und alle App-Passwörter werden ungültig.
console-person-sign-out = Abmelden
    .question = { $name } von { $device } abmelden?
    .text = Das Gerät wurde zuletzt von { $network } aus verwendet. Seine Sitzung endet, und ihm wird nicht mehr vertraut.
    .applications = Es verliert den Zugang zu { $names }.
    .done = Das Gerät von { $name } wurde abgemeldet.
console-person-end-sessions = Überall abmelden
    .question = { $name } überall abmelden?
    .text = Alle Sitzungen enden, und keinem Browser wird mehr vertraut. Anmeldemethoden und App-Passwörter funktionieren weiter.
    .tokens = API-Tokens, die widerrufen werden
    .done = { $name } wurde überall abgemeldet.
console-person-disable = Deaktivieren
    .question = { $name } deaktivieren?
    .text = Die Person kann sich nicht mehr anmelden. Sitzungen, App-Passwörter und API-Schlüssel funktionieren sofort nicht mehr.
    .invited = Die Einladung wird widerrufen.
    .kept = Das Konto behält Methoden, Gruppen und Verlauf, und Sie können es wieder aktivieren. Mit seiner Adresse kann kein neues Konto erstellt werden.
    .done = { $name } wurde deaktiviert.
    .directory = Das Verzeichnis hat das Konto bereits deaktiviert. Deaktivieren Sie es zusätzlich, bleibt es deaktiviert, wenn das Verzeichnis die Person wieder aktiviert.
console-person-enable = Aktivieren
    .question = { $name } aktivieren?
    .text = Die Person kann sich wieder anmelden, und ihre API-Schlüssel funktionieren wieder. Frühere Sitzungen und App-Passwörter bleiben ungültig.
    .invited = Die Person hat sich nie angemeldet und braucht danach eine neue Einladung.
    .done = { $name } wurde aktiviert.
    .directory = Auch das Verzeichnis hat das Konto deaktiviert. Es bleibt deaktiviert, bis das Verzeichnis die Person aktiviert.
    .done-still-disabled = { $name } bleibt deaktiviert, bis das Verzeichnis die Person aktiviert.
console-person-delete = Konto löschen
    .question = Konto von { $name } löschen?
    .warning = Sie können das nicht rückgängig machen. Scheidet jemand aus, deaktivieren Sie das Konto stattdessen.
    .text = Das Konto wird mit Methoden, Gruppen und Sitzungen gelöscht, und seine API-Schlüssel werden ausgesetzt. Seine Ereignisse bleiben im Audit-Protokoll.
    .done = Das Konto von { $name } wurde gelöscht.
    .impossible = Das Konto von { $name } kann noch nicht gelöscht werden
console-from-directory = Aus dem Verzeichnis
console-person-directory = Verzeichnis
    .entry = Eintrag
    .id = Eintrags-ID
    .enabled = Aktiv
    .disabled = Deaktiviert oder abgelaufen
    .missing = Nicht gefunden
    .groups = Aus dem Verzeichnis: { $names }
console-person-proposal = Im Verzeichnis steht für diese Person eine andere Adresse: { $address }. Sie gilt, sobald die Person oder ein Administrator sie bestätigt.
    .review = Adresse prüfen
    .question = Adresse von { $name } ändern?
    .warning = Personen können ihren Eintrag im Verzeichnis möglicherweise selbst bearbeiten. Klären Sie mit der Person, ob diese Adresse ihr gehört.
    .new-address = Die neue Adresse lautet { $address }.
    .second-factor = Für die Anmeldung ist weiterhin der zweite Faktor nötig.
    .no-second-factor = { $name } hat keinen zweiten Faktor. Wer das neue Postfach liest, erhält daher das Konto mit seinen Gruppen.
console-person-unlink = Verknüpfung aufheben
    .question = Verknüpfung von { $name } mit dem Verzeichnis aufheben?
    .warning = Das Verzeichnis deaktiviert dieses Konto dann nicht mehr, wenn die Person ausscheidet.
    .text = Das Konto behält seinen Namen und seine Gruppen, und Sie verwalten sie künftig hier.
    .disabled = Es bleibt deaktiviert, bis Sie es aktivieren.
    .entry = Solange das Verzeichnis einen Eintrag mit dieser Adresse hat, können spätere Läufe die Verknüpfung erneut anbieten.
    .done = Die Verknüpfung von { $name } mit dem Verzeichnis wurde aufgehoben.
console-person-own-account = Dies ist Ihr eigenes Konto.
console-person-loses-applications = Die Person verliert den Zugang zu { $names }.
console-person-loses-groups = Die Person wird aus { $names } entfernt.
console-person-loses-api-tokens = { $count ->
            [one] Das API-Token der Person wird widerrufen.
           *[other] Die { $count } API-Tokens der Person werden widerrufen.
        }
console-person-loses-issued = Offene Einladungen und Links zur Wiederherstellung, die von der Person stammen, werden ungültig.
console-person-recovery = Link zur Wiederherstellung erstellen
    .question = Link zur Wiederherstellung für { $name } erstellen?
    .warning = Prüfen Sie zuerst, wer darum bittet, zum Beispiel in einem Videoanruf.
    .text = Mit dem Link und einem E-Mail-Code kann sich { $name } einmal anmelden und eine neue Methode hinzufügen. Andere Sitzungen und App-Passwörter werden dann ungültig.
    .lost = Verlorene Methoden, die entfernt werden
    .lost-hint = Diese Methoden werden sofort ungültig, ebenso die Sitzungen, die sie verwendet haben.
console-person-recovery-link = Link zur Wiederherstellung
    .title = Geben Sie diesen Link an { $name } weiter
    .text = Er funktioniert einmal, { $hours } Stunden lang, und wird nicht noch einmal angezeigt. Senden Sie ihn nicht an das Postfach des Kontos.
    .removed = Entfernt: { $methods }.
    .kept = Es wurde keine Methode entfernt. Das Konto hat weiterhin: { $methods }. Ging eine verloren, entfernen Sie sie auf der Seite der Person, damit niemand sonst sie verwenden kann.
console-person-edit = Details bearbeiten
console-person-set-name = Namen ändern
    .hint = Ohne Namen wird der Benutzername angezeigt.
    .done = Der Name lautet jetzt { $name }.
    .removed = Der Name wurde entfernt.
console-person-set-address = E-Mail-Adresse ändern
    .label = Neue E-Mail-Adresse
    .hint = { $name } wird überall abgemeldet, und die App-Passwörter werden ungültig. Anwendungen öffnen sich erst nach Eingabe eines Codes, der an die neue Adresse geht.
    .invited = Eine noch gültige Einladung wird an die neue Adresse gesendet, und ihr bisheriger Link funktioniert nicht mehr.
    .done = Die Adresse von { $name } lautet jetzt { $address }.
console-person-set-groups = Gruppen ändern
    .join = Hinzufügen zu
    .leave = Entfernen aus
    .link = Ändern
    .hint = Gruppen bestimmen, welche Anwendungen die Person öffnen kann.
    .unchanged = Die Gruppen von { $name } sind unverändert.
    .joined = { $name } wurde zu { $joined } hinzugefügt.
    .left = { $name } wurde aus { $left } entfernt.
    .both = { $name } wurde zu { $joined } hinzugefügt und aus { $left } entfernt.
    .directory-hint = Gruppen bestimmen, welche Anwendungen die Person öffnen kann. Gruppen mit Schloss stammen aus dem Verzeichnis. Ändern Sie sie dort.
console-person-role = Rolle
    .none = Keine
    .help-desk = Lädt Personen ohne Rolle ein, entsperrt sie, stellt ihren Zugang wieder her und deaktiviert sie.
    .auditor = Liest alles, auch das Audit-Protokoll, und ändert nichts.
    .administrator = Darf alles, auch Rollen vergeben.
console-person-grant-role = Rolle vergeben
    .change = Rolle ändern
    .key = Fingerabdruck des Schlüssels (optional)
    .hint = Eine Rolle gilt nur mit einem bestätigten Schlüssel. Bitten Sie die Person, Ihnen seinen Fingerabdruck vorzulesen, jetzt oder später.
    .replaces = Der Wechsel zu einer anderen Rolle als Administrator macht auch offene Einladungen und Links zur Wiederherstellung ungültig, die von der Person stammen.
    .done = { $name } hat jetzt die Rolle „{ $role }“.
console-person-revoke-role = Rolle entziehen
    .question = { $name } die Rolle entziehen?
    .text = Die Person verliert den Zugang zur Verwaltungskonsole.
    .done = { $name } wurde die Rolle entzogen.
console-person-approve-key = Schlüssel freigeben
    .text = Ein freigegebener Schlüssel öffnet die Anwendungen, die einen Passkey verlangen.
    .with-role = Ein freigegebener Schlüssel öffnet die Anwendungen, die einen Passkey verlangen. Er wird auch für die Rolle der Person bestätigt.
    .hint = Bitten Sie { $name }, ihn vorzulesen. Die Seite „Sicherheit“ zeigt ihn, sobald der Schlüssel hinzugefügt oder geprüft wurde.
    .done = Der Schlüssel von { $name } wurde freigegeben.

## Console: email and settings

console-last-email = Letzte E-Mail
console-email-none = Für diese Adresse ist keine verzeichnet.
console-email-send-test = Test senden
console-email-sent-ago = Gesendet { $ago }
console-email-sent-on = Gesendet am { $day }
console-email-waiting = Wartet auf den Versand
console-email-rejected = Abgelehnt: { $reply }
console-email-expired = Konnte nicht gesendet werden
console-email-status = Vom Mailserver angenommen
    .retrying = Noch nicht gesendet, wird erneut versucht
    .rejected = Vom Mailserver abgelehnt
console-email-kind = Benachrichtigung
    .code = Einmalcode
    .invitation = Einladung
    .reminder = Erinnerung
    .api-key = API-Schlüssel
    .test = Test-E-Mail
console-test-email-send = Test-E-Mail senden
console-test-email-sent = Der Mailserver hat eine Test-E-Mail an { $address } angenommen. Falls sie nicht ankommt, prüfen Sie den Spam-Ordner und das Log des Mailservers.
console-test-email-in-outbox = Die Test-E-Mail liegt im Postausgang der Demo.
console-settings-intro = Um eine Einstellung zu ändern, bearbeiten Sie die Konfigurationsdatei oder ihre Umgebungsvariable und starten Sie Postern neu.
console-settings-not-set = Nicht festgelegt
console-settings-yes = Ja
console-settings-no = Nein
console-settings-mail-server = Mailserver
console-settings-demo-mail = Keiner: Die Demo zeigt E-Mails im Postausgang
console-settings-last-sent = Letzter Versand
console-settings-last-test = Test erfolgreich
console-settings-no-backups = Es sind keine Sicherungen geplant. Setzen Sie dazu backup.dir in der Konfiguration auf ein Verzeichnis, in das Postern schreiben darf, und starten Sie Postern neu.
console-settings-embedded-store = Eingebetteter Speicher
console-settings-portal = Portal
    .name = Name
    .origin = Adresse
    .support = Support-Kontakt
console-settings-email = E-Mail
    .sender = Absender
    .limit = Limit insgesamt
    .network-limit = Limit pro Netzwerk
    .per-hour = { $count } pro Stunde
    .no-limit = Keines
console-settings-accounts = Konten
    .sign-up = Wer sich registrieren kann
    .open = Alle
    .closed = Nur eingeladene Personen
    .listed = Eingeladene Personen und { $list }
    .domains = E-Mail-Domains
    .address-change = Eigene Adresse änderbar
    .deletion = Eigenes Konto löschbar
    .unused = Ungenutzte löschen
console-settings-sign-in = Anmeldung
    .second-factor = Zweiter Faktor erforderlich
    .idle = Abmeldung bei Inaktivität
    .lifetime = Maximale Sitzungsdauer
    .trust = Vertraute Browser
console-settings-history = Aufbewahrung
    .activity = Kontoaktivität
    .audit-size = Größenlimit des Audit-Protokolls
    .bytes = { $count } Bytes
    .mebibytes = { $count } MiB
console-settings-features = Optionale Funktionen
    .walkthrough = Rundgang
    .vault = Tresor
    .quorum = Quorum
    .clients = MFA-API
    .off = Aus
    .accounts = Personen mit Konto
    .everyone = Alle

## Console: directory

console-directory = Verzeichnis
console-directory-none = Es ist kein Verzeichnis verbunden
    .text = Postern kann Personen und Gruppen aus LDAP oder Active Directory übernehmen. Setzen Sie ldap.url, ldap.base_dn, ldap.bind_dn und ldap.bind_password in der Konfiguration und starten Sie Postern neu.
console-directory-action = Jetzt abgleichen
    .test = Verbindung testen
    .preview = Vorschau
console-directory-done = Der Abgleich hat nichts geändert.
    .preview = Die Vorschau ist fertig. Es wurde nichts geändert.
    .changes =
        { $count ->
            [one] { $number } Änderung wurde angewendet.
           *[other] { $number } Änderungen wurden angewendet.
        }
console-directory-health = Noch nicht bestätigt
    .failing = Gestört
    .overdue = Überfällig
console-directory-not-confirmed = Die Konten folgen dem Verzeichnis noch nicht
    .text = Nichts ändert sich, bis ein Administrator die Vorschau des ersten Abgleichs bestätigt hat.
console-directory-failing = Der Verzeichnisabgleich schlägt wiederholt fehl
    .text = Ausgeschiedene behalten ihren Zugriff, bis ein Abgleich gelingt. Beheben Sie, was die letzten Abgleiche melden, und gleichen Sie erneut ab.
console-directory-overdue = Der Verzeichnisabgleich ist überfällig
    .text = Seit drei Intervallen hat kein Abgleich begonnen, Ausgeschiedene haben also vielleicht noch Zugriff. Gleichen Sie jetzt ab und suchen Sie im Log des Servers nach „directory“.
console-directory-first-run = Dies ist der erste Abgleich
    .text = Prüfen Sie diese Änderungen. Nach der Bestätigung folgen die Konten dem Verzeichnis nach Zeitplan.
console-directory-empty = Das Verzeichnis hat niemanden geliefert
    .text = Das ist fast immer ein Fehler, deshalb wurde niemand deaktiviert. Prüfen Sie ldap.base_dn, ldap.user_filter, ldap.kind und was ldap.bind_dn lesen darf.
console-directory-mass-change = Ungewöhnlich viele Personen würden Zugriff verlieren
    .text = Sie behalten ihn, bis ein Administrator die Änderungen bestätigt. Ist es ein Fehler, korrigieren Sie das Verzeichnis, ldap.user_filter oder ldap.groups.
console-directory-adoptions = Bestehende Konten passen zu Einträgen im Verzeichnis
    .text = Prüfen Sie, ob jeder Eintrag dieselbe Person ist. Ein verknüpftes Konto erhält Namen und Gruppen seines Eintrags und wird mit ihm deaktiviert.
console-directory-outdated = Die Bestätigung wurde nicht angewendet
    .text = Das Verzeichnis oder die Konten haben sich seit der Vorschau geändert. Prüfen Sie, was jetzt wartet, und bestätigen Sie erneut.
console-directory-link-outdated = Der Eintrag wurde nicht verknüpft
    .text = Der Eintrag oder das Konto hat sich geändert, seit der Konflikt gefunden wurde. Diese Seite zeigt den aktuellen Stand.
console-directory-failed = Der letzte Abgleich ist fehlgeschlagen
    .test = Der Verbindungstest ist fehlgeschlagen
    .preview = Die Vorschau ist fehlgeschlagen
console-directory-interrupted = Der letzte Abgleich wurde unterbrochen
    .text = Postern wurde beendet, bevor er fertig war. Starten Sie ihn erneut, um zu sehen, was noch fehlt.
console-directory-scheduled-run = Ein geplanter Abgleich liest gerade das Verzeichnis
    .text = Laden Sie diese Seite neu, um sein Ergebnis zu sehen.
console-directory-progress = Läuft
    .reading = Das Verzeichnis wird gelesen…
    .applied = Angewendete Änderungen: { $done } von { $total }
    .hint = Diese Seite lädt sich bis zum Ende des Abgleichs neu. Er läuft weiter, wenn Sie sie verlassen.
console-directory-connection = Verbindung
    .server = Server
    .interval = Intervall
    .last-success = Letzter Erfolg
console-directory-next-run = Nächster Lauf
    .due = jetzt fällig
    .in = in { $duration }
console-directory-invitations = Einladungen
    .on = Gehen per E-Mail an Neuzugänge
    .off = Werden nicht gesendet
console-directory-test = Verbindungstest
    .works = Die Verbindung funktioniert.
    .entries = Einträge
    .with-id = Mit fester ID
    .with-address = Mit E-Mail-Adresse
    .disabled = Deaktiviert oder abgelaufen
    .groups =
        { $count ->
            [one] { $number } zugeordnete Gruppe
           *[other] { $number } zugeordnete Gruppen
        }
    .members =
        { $count ->
            [one] { $number } Mitglied
           *[other] { $number } Mitglieder
        }
console-directory-warning = Die Suche hat niemanden gefunden. Prüfen Sie ldap.base_dn, ldap.user_filter und was ldap.bind_dn lesen darf.
    .no-ids = Kein Eintrag hat eine feste ID. Prüfen Sie ldap.kind und ob ldap.bind_dn entryUUID oder objectGUID lesen darf.
    .no-addresses = Kein Eintrag hat eine E-Mail-Adresse. Prüfen Sie, ob ldap.bind_dn mail lesen darf.
    .empty-groups = Für { $names } wurden keine Mitglieder gefunden. Prüfen Sie ldap.groups und ob ldap.bind_dn die Mitglieder lesen darf.
console-directory-waiting = Wartet auf Bestätigung
    .reader = Nur ein Administrator kann diese Änderungen bestätigen.
console-directory-confirm =
    { $count ->
        [one] { $number } Änderung anwenden
       *[other] { $number } Änderungen anwenden
    }
    .disable =
        { $count ->
            [one] { $number } Konto deaktivieren
           *[other] { $number } Konten deaktivieren
        }
    .disable-and-more =
        { $count ->
            [one] { $number } Konto deaktivieren und den Rest anwenden
           *[other] { $number } Konten deaktivieren und den Rest anwenden
        }
    .groups =
        { $count ->
            [one] Zugriff entziehen und { $number } Änderung anwenden
           *[other] Zugriff entziehen und { $number } Änderungen anwenden
        }
    .adopt =
        { $count ->
            [one] { $number } Konto verknüpfen
           *[other] { $number } Konten verknüpfen
        }
console-directory-changes = Änderungen
    .preview = Ein Abgleich würde ändern
    .applied = Vom letzten Abgleich geändert
    .none = Kein Konto würde sich ändern.
console-directory-count =
    { $count ->
        [one] { $number } Aktualisierung
       *[other] { $number } Aktualisierungen
    }
    .disable =
        { $count ->
            [one] { $number } Austritt
           *[other] { $number } Austritte
        }
    .adopt =
        { $count ->
            [one] { $number } Verknüpfung mit einem bestehenden Konto
           *[other] { $number } Verknüpfungen mit bestehenden Konten
        }
    .enable =
        { $count ->
            [one] { $number } Wiedereintritt
           *[other] { $number } Wiedereintritte
        }
    .create =
        { $count ->
            [one] { $number } Neuzugang
           *[other] { $number } Neuzugänge
        }
console-directory-effect = Verliert jeden Zugriff
    .missing = Im Verzeichnis nicht mehr gefunden
    .disabled = Im Verzeichnis deaktiviert
    .enabled = Im Verzeichnis wieder aktiv
    .leaves = Verlässt { $groups }
    .joins = Kommt in { $groups }
    .renamed = Erhält diesen Namen
console-directory-proposed = Das Verzeichnis schlägt { $address } vor
console-directory-new-groups = Neue Gruppen: { $names }
console-directory-joiners = Jeder Neuzugang erhält ein Konto und eine Einladung per E-Mail.
    .not-emailed = Neuzugänge erhalten ein Konto, aber keine E-Mail, weil ldap.invite aus ist. Ihre Einladungen lassen sich aus der Personenliste senden.
console-directory-more =
    { $count ->
        [one] Und { $number } weiterer Eintrag.
       *[other] Und { $number } weitere Einträge.
    }
    .command =
        { $count ->
            [one] Und { $number } weiterer Eintrag: { $command }
           *[other] Und { $number } weitere Einträge: { $command }
        }
console-directory-entries =
    { $count ->
        [one] { $number } Eintrag
       *[other] { $number } Einträge
    }
console-directory-conflicts = Konflikte
console-directory-problems = Einträge mit Problemen
console-directory-proposals = Vorgeschlagene Adressen
    .text = Ein Konto behält seine Adresse, bis die Person die neue bestätigt oder ein Administrator das auf der Seite der Person tut.
console-directory-link = Eintrag verknüpfen
    .question = Diesen Eintrag mit { $address } verknüpfen?
    .entry = Eintrag
    .entry-name = Name im Eintrag
    .account = Konto
    .account-name = Name des Kontos
    .new-account = Ein neues Konto für { $address }
    .effect = Von da an erhält das Konto Namen und Gruppen des Eintrags und wird deaktiviert, wenn der Eintrag deaktiviert oder entfernt wird.
console-directory-runs = Letzte Abgleiche
    .none = Es gab noch keinen Abgleich.
    .by = von { $name }
    .run = Abgleich
    .started = Beginn
    .result = Ergebnis
    .duration = Dauer
    .no-changes = Keine Änderungen
    .waiting =
        { $count ->
            [one] { $number } Änderung wartet
           *[other] { $number } Änderungen warten
        }
    .repeated =
        { $count ->
            [one] und { $number } gleicher davor
           *[other] und { $number } gleiche davor
        }
console-directory-kind = Geplant
    .preview = Vorschau
    .manual = Manuell
    .confirmation = Bestätigung
    .link = Verknüpfung
console-directory-outcome = Abgeschlossen
    .held = Angehalten
    .outdated = Nicht angewendet
    .failed = Fehlgeschlagen
    .interrupted = Unterbrochen
console-directory-attention = Verzeichnis öffnen
    .last-administrator = Eine ausgeschiedene Person hat noch Zugriff
    .adoptions =
        { $count ->
            [one] { $number } Konto wartet auf die Verknüpfung mit dem Verzeichnis
           *[other] { $number } Konten warten auf die Verknüpfung mit dem Verzeichnis
        }
    .conflicts =
        { $count ->
            [one] { $number } Verzeichniseintrag hat einen Konflikt
           *[other] { $number } Verzeichniseinträge haben einen Konflikt
        }
    .unlinked = Solange ein Konto nicht verknüpft ist, bleibt es aktiv, wenn die Person ausscheidet.

## Console: groups and pickers

console-no-groups = Noch keine Gruppen
console-search-groups = Gruppen suchen
console-choose-from-groups = { $count ->
    [one] 1 weitere Gruppe anzeigen
   *[other] Aus { $number } Gruppen wählen
    }
console-picker-nobody = Niemand passt zu dieser Suche.
console-picker-first = { $shown } von { $total } werden angezeigt. Die übrigen finden Sie über die Suche.
console-groups-intro = Fassen Sie Personen in einer Gruppe zusammen und geben Sie der Gruppe Zugang zu Anwendungen.
console-no-matching-groups = Keine Gruppe passt zu dieser Suche.
console-group-description =
    .optional = Beschreibung (optional)
console-group-members = Mitglieder
console-group-member-count = { $count ->
        [one] { $number } Mitglied
       *[other] { $number } Mitglieder
    }
console-group-no-members = Diese Gruppe hat keine Mitglieder.
console-group-in-people = Unter „Personen“ anzeigen
console-group-no-applications = Keine Anwendungen
console-group-opens = Zugang zu Anwendungen
console-group-opens-nothing = Keine Anwendung nennt diese Gruppe. Der Zugang wird auf der Seite der Anwendung festgelegt.
console-group-some-paths = Einzelne Pfade
console-group-add-people = Personen hinzufügen
console-group-already-member = Mitglied
console-group-continue = Weiter
console-group-remove = Entfernen
    .described = Entfernen: { $name }
console-create-group = Gruppe erstellen
console-group-created = Die Gruppe { $name } wurde erstellt.
console-group-name-hint = Bis zu 32 Buchstaben von a bis z, Ziffern, Punkte, Binde- und Unterstriche. Keine Leerzeichen.
console-edit-group = Gruppe bearbeiten
console-group-rename-warning = Anwendungen sehen diesen Namen. Wenn Sie ihn ändern, ändern Sie ihn auch in den Anwendungen, die danach Rechte vergeben. Mitglieder und Zugangsregeln in Postern bleiben erhalten.
console-group-in-file = Eine Konfigurationsdatei nennt diese Gruppe. Ändern Sie zuerst die Datei, um sie umzubenennen oder zu löschen.
console-group-mapped = Gruppe im Verzeichnis
    .text = Ihre Mitglieder werden bei jedem Lauf übernommen. Entfernen Sie sie im Verzeichnis. Weitere Personen können Sie hier hinzufügen.
    .fixed = Das Verzeichnis füllt diese Gruppe. Entfernen Sie sie zuerst aus ldap.groups, um sie umzubenennen oder zu löschen.
console-group-saved = Die Gruppe { $name } wurde gespeichert.
console-group-renamed = Die Gruppe { $old } wurde in { $name } umbenannt.
console-delete-group = Gruppe löschen
    .question = Gruppe { $name } löschen?
    .impossible = Die Gruppe { $name } kann noch nicht gelöscht werden
    .unused = Sie hat keine Mitglieder, und keine Anwendung nennt sie.
    .members = { $count ->
        [one] { $number } Person verliert diese Gruppe:
       *[other] { $number } Personen verlieren diese Gruppe:
    }
    .effect = Die Mitglieder können weiter dieselben Anwendungen öffnen, verlieren aber die Rechte, die eine Anwendung nach dem Namen der Gruppe vergibt. Das lässt sich nicht rückgängig machen.
console-group-more-members = { $count ->
        [one] und { $number } weitere Person
       *[other] und { $number } weitere
    }
console-group-in-use = Die Gruppe hat Zugang zu diesen Anwendungen. Entfernen Sie die Gruppe zuerst aus deren Regeln.
console-group-back = Zurück zur Gruppe
console-group-deleted = Die Gruppe { $name } wurde gelöscht.

## Console: applications

console-app-openid = OpenID Connect
    .hint = Die Anwendung hat eine Einstellung für Single Sign-on, OIDC oder OAuth.
console-app-proxy = Reverse-Proxy
    .hint = nginx, Caddy, Traefik oder HAProxy prüft jede Anfrage. Die Anwendung bleibt unverändert.
    .not-ready = Dafür braucht public_origin https, und die Domain der Anwendung muss in gate.cookie_domains stehen. Ändern Sie diese Einstellungen und starten Sie Postern neu.
console-app-source =
    .config-file = Konfigurationsdatei
    .rules-file = Regeldatei
console-app-none = Noch keine Anwendungen
    .text = Anwendungen melden Personen mit OpenID Connect an, stehen hinter einem Reverse-Proxy oder fragen über RADIUS nach einem Code.
console-app-search = Name oder Adresse suchen
console-app-no-match = Keine Treffer
console-app-filter =
    .warnings = Mit Warnungen
console-app-warnings =
    { $count ->
        [one] { $count } Warnung
       *[other] { $count } Warnungen
    }
console-app-column =
    .address = Adresse
console-app-last-request = Letzte Anfrage
    .at = Letzte Anfrage: { $time }
console-app-no-request = Noch keine Anfrage
console-app-no-recent-request = Zuletzt keine Anfragen
console-app-connected = Verbunden
console-app-connection = Anbindung
console-app-open = Öffnen
console-app-edit = Einstellungen bearbeiten
console-app-add = Anwendung hinzufügen
    .lede = Wie wird sie angebunden?
console-app-added-proxy = { $name } wurde hinzugefügt. Die Anwendung ist geschützt, sobald Ihr Proxy die folgende Konfiguration hat.
console-app-added-openid = { $name } wurde hinzugefügt. Tragen Sie diese Werte in der Anwendung ein.
console-app-optional = { $label } (optional)
console-app-name-hint = Wird bei der Anmeldung angezeigt.
console-app-description =
    .hint = Steht auf der Kachel der Anwendung.
console-app-start-page = Startseite
    .hint = Wohin die Kachel führt. Standard ist der erste Host der Anwendung.
console-app-hosts = Hosts
    .hint = Einer pro Zeile. Über einen Host, den Sie entfernen, hat niemand mehr Zugang.
console-app-hosts-within = Einer pro Zeile, innerhalb von { $domains }.
console-app-host-removed = Über { $host } hat jetzt niemand mehr Zugang.
console-app-redirect-uris = Weiterleitungs-URIs
    .hint = Eine pro Zeile, genau wie die Anwendung sie sendet. Dort heißt sie vielleicht Callback-URL.
console-app-allow-http = http im privaten Netzwerk erlauben
    .hint = Autorisierungscodes werden dann unverschlüsselt übertragen.
console-app-client-type =
    .confidential = Server
    .confidential-hint = Verwahrt ein Client-Secret. Passt für die meisten Anwendungen.
    .public = Browser- oder native App
    .public-hint = Hat kein Secret und verwendet PKCE.
console-app-post-logout-uris = Weiterleitungs-URIs nach der Abmeldung
    .hint = Wohin die Anwendung Personen nach der Abmeldung schicken darf, eine pro Zeile.
console-app-backchannel-uri = Back-Channel-Logout-URI
    .hint = Hier erfährt die Anwendung, dass eine Sitzung endet oder ihren Zugang verliert.
console-app-algorithm = Signatur der ID-Tokens
console-app-refresh-lifetime = Gültigkeitsdauer der Refresh-Tokens
console-app-save = Einstellungen speichern
console-app-saved = Die Einstellungen wurden gespeichert.
console-app-values = Werte für die Anwendung
console-app-issuer = Aussteller (Issuer)
console-app-discovery = Discovery-URL
console-app-client-id = Client-ID
console-app-scopes = Scopes
    .granted = Immer gewährte Scopes
console-app-endpoints = Endpunkte
    .hint = Für Anwendungen ohne Discovery.
console-app-secret = Client-Secret
    .hidden = Nur einmal sichtbar.
    .none = Keines. Die Anwendung muss PKCE verwenden.
    .once = Kopieren Sie das Secret jetzt. Es wird nicht noch einmal angezeigt.
console-app-done = Fertig
console-app-replace-secret = Secret ersetzen
    .both = Sie erhalten ein neues Secret. Das bisherige gilt weiter, sodass keine Anmeldung fehlschlägt.
    .then = Tragen Sie das neue Secret in der Anwendung ein und entfernen Sie dann hier das bisherige.
console-app-replace-secret-question = Secret von { $name } ersetzen?
console-app-secret-replaced = { $name } hat ein neues Secret. Das bisherige gilt, bis Sie es entfernen.
console-app-remove-secret = Bisheriges Secret entfernen
    .done = Das bisherige Secret wurde entfernt.
console-app-remove-secret-question = Bisheriges Secret von { $name } entfernen?
console-app-remove-secret-text = Es wird sofort ungültig. Falls { $name } es noch verwendet, kann sich dort niemand anmelden, bis das neue eingetragen ist.
console-app-portal-address = Adresse von Postern
console-app-header =
    .id = Header mit der ID der Person
    .email = Header mit der E-Mail-Adresse der Person
console-app-configuration = Konfiguration zum Einfügen
    .nginx = Speichern Sie diesen Block als neue Datei. Tragen Sie bei den mit EDIT markierten Zeilen die eigene Adresse der Anwendung und die Pfade ihres Zertifikats ein und laden Sie nginx neu.
    .caddy = Fügen Sie diesen Block am Ende Ihres Caddyfile ein. Tragen Sie bei der mit EDIT markierten Zeile die eigene Adresse der Anwendung ein und laden Sie Caddy neu.
    .files = Die ersten Zeilen jeder Datei sagen, wohin sie gehört und was pro Anwendung zu ergänzen ist.
console-app-omitted-hosts = Diese Konfiguration gilt nicht für { $hosts }. Passen Sie vor dem Einsatz die Hosts darin an.
console-app-no-trusted-proxies = Postern vertraut noch keinem Proxy und lehnt deshalb jede Anfrage an diese Anwendung ab. Tragen Sie die IP-Adresse des Proxys in der Konfiguration in trusted_proxies ein und starten Sie Postern neu.
console-app-needs-plain-http = Postern terminiert TLS selbst, die Konfiguration für { $proxy } braucht aber unverschlüsseltes HTTP. Betreiben Sie Postern hinter { $proxy } oder verwenden Sie nginx oder Caddy.
console-app-proxy-checks = Vor dem Einsatz
    .trusted = Postern antwortet nur Proxys, deren IP-Adresse in trusted_proxies steht.
    .http = Der Proxy erreicht Postern über unverschlüsseltes HTTP. Ändern Sie die Adresse von Postern, wenn der Proxy auf einem anderen Rechner oder in einem Container läuft.
    .https = Der Proxy erreicht Postern über HTTPS und muss der Stelle vertrauen, die das Zertifikat von Postern ausgestellt hat.
    .direct = Machen Sie die Anwendung nur über den Proxy erreichbar. Bei direktem Zugriff kann sich jeder als beliebige Person ausgeben.
    .hosts = Stellen Sie die Anwendung nur unter ihren eigenen Hosts bereit, sonst können die Regeln eines anderen Hosts sie öffnen.
console-app-refusals = Letzte Ablehnungen
    .none = In den letzten 30 Tagen wurde keine Anfrage abgelehnt.
console-app-reason =
    .not-admitted = Nicht erlaubt
    .fresh = Braucht eine erneute Bestätigung
    .no-rule = Keine Regel gilt für die Anfrage
    .ambiguous-path = Der Pfad ist mehrdeutig
console-app-events = Letzte Ereignisse
console-app-nobody = Niemand hat Zugang
console-app-path-rules-differ = Pfadregeln können anderen Personen Zugang geben.
console-app-check = Zugang prüfen
    .lede = Was geschieht, wenn sich eine Person mit ihrer stärksten Methode anmeldet.
    .url = URL
    .profile = Person anzeigen
    .invited = Die Einladung wurde noch nicht angenommen.
console-app-check-person = Zugang prüfen: { $name }
console-app-can-open = { $name } hat Zugang.
console-app-cannot-open-yet = { $name } hat noch keinen Zugang.
console-app-cannot-open = { $name } hat keinen Zugang.
console-app-claims = Claims
    .hint = Was die Anwendung erfährt, wenn sie alle Scopes anfordert.
console-app-delete = Anwendung löschen
    .tokens = Niemand kann sich mehr dort anmelden, und ihre Tokens werden ungültig. Sitzungen in der Anwendung laufen weiter, bis diese sie beendet.
    .final = Regeln und Einstellungen lassen sich nicht wiederherstellen. Die Ereignisse bleiben im Audit-Protokoll.
console-app-delete-question = { $name } löschen?
console-app-delete-hosts = Ihr Proxy lehnt dann jede Anfrage an { $hosts } ab.
console-app-delete-app-passwords = App-Passwörter für diese Hosts werden nicht widerrufen. Sie öffnen auch eine Anwendung, die Sie dort später hinzufügen, wenn diese die Person zulässt.
console-app-delete-people =
    { $count ->
        [one] { $number } Person verliert den Zugang
       *[other] { $number } Personen verlieren den Zugang
    }
console-app-deleted = { $name } wurde gelöscht.
console-app-request-refused = Anfrage abgelehnt
console-app-invalid = Prüfen Sie „{ $label }“. { $expectation }
console-app-expects-uris = Beginnen Sie jede mit https:// und geben Sie bis zu 10 ein, ohne Platzhalter oder Fragment. http geht auf localhost oder mit „{ $checkbox }“. Eine native App kann ihr eigenes Schema verwenden.
console-app-expects-hosts = Erlaubt sind 1 bis 10 Hosts wie wiki.example.org oder https://wiki.example.org, ohne Pfad, Port oder Platzhalter.

## Console: applications that use RADIUS

console-radius = RADIUS
    .hint = Ein SSH-Server, sudo oder ein VPN fragt nach einem Code aus einer Authenticator-App oder von einem Hardware-Token.
console-radius-clients = Quelladressen
    .hint = Die IP-Adressen oder Bereiche, von denen die Server ihre Anfragen senden, je ein Eintrag pro Zeile. Andere erhalten keine Antwort.
console-radius-exception = Anfragen ohne Message-Authenticator erlauben
    .hint = Nur für Clients, die ihn nicht senden können, etwa pam_radius 2.0 in Debian 12. Ohne ihn lassen sich Antworten fälschen (BlastRADIUS). Betreiben Sie solche Clients daher nur in einem vertrauenswürdigen Netz.
console-radius-instructions = Link zur Anleitung
    .hint = Die Kachel führt zu einer Seite, die das Verbinden erklärt. Sie zeigt diesen Link und die Beschreibung.
console-radius-level = Jede Anmeldung braucht einen Code aus einer Authenticator-App oder von einem Hardware-Token. RADIUS kann keinen Passkey verlangen, weil es nur überträgt, was eingetippt wird.
console-radius-server = Server
    .port = UDP-Port
console-radius-secret = Gemeinsames Secret
console-radius-pam-line = Zeile für pam_radius in { $file }
console-radius-checks =
    .pap = Der Client verwendet PAP und sendet den Benutzernamen oder die E-Mail-Adresse der Person.
    .factor = Der Code ist ein Faktor. Der Server prüft einen weiteren, etwa einen SSH-Schlüssel oder ein Zertifikat.
    .network = Die Anfragen laufen durch ein privates Netz oder einen Tunnel, denn RADIUS verschlüsselt Namen nicht.
    .fallback = Sie haben einen anderen Zugang zum Server, falls Postern nicht erreichbar ist.
console-radius-delete = Ihre Server erhalten keine Antwort mehr. Wo sie nach einem Code fragen, kann sich niemand mehr anmelden. Offene Sitzungen laufen weiter.
console-radius-reason =
    .locked = Nach zu vielen falschen Codes gesperrt
    .wrong-code = Falscher Code
    .replayed-code = Der Code wurde schon verwendet
    .throttled = Muss nach falschen Codes warten
    .unknown-user = Kein Konto hat diesen Namen
    .malformed = Das Paket ist fehlerhaft
    .unsupported-request = Nur Access-Request und Status-Server werden beantwortet. Schalten Sie Accounting im Client aus
    .missing-message-authenticator = Der Anfrage fehlt der Message-Authenticator. Aktualisieren Sie den Client oder erlauben Sie solche Anfragen in den Einstellungen
    .unsigned-request = Status-Server und Anfragen mit Proxy-State brauchen immer einen Message-Authenticator
    .wrong-secret = Der Client hat ein anderes Secret
    .not-pap = CHAP, MS-CHAP und EAP können keinen Code übertragen. Stellen Sie den Client auf PAP um
    .invalid-state = Die Abfrage des Codes war abgelaufen oder schon beantwortet

## Console: who may open an application

console-access-who-can-open = Wer Zugang hat
console-access-title = Wer Zugang zu { $name } hat
console-access-initial-hint = Einzelne Personen können Sie später hinzufügen.
console-access-admitted = { $count ->
    [0] Keine aktive Person hat Zugang.
    [one] { $number } aktive Person hat Zugang.
   *[other] { $number } aktive Personen haben Zugang.
    }
console-access-invited = { $count ->
    [one] { $number } eingeladene Person zählt erst nach ihrer ersten Anmeldung mit.
   *[other] { $number } eingeladene Personen zählen erst nach ihrer ersten Anmeldung mit.
    }
console-access-everyone = Alle mit Konto
console-access-domain = Alle bei { $domain }
console-access-nobody = Niemand
console-access-anyone = Alle
    .hint = Öffentlich, ohne Anmeldung.
console-access-add-person = Person hinzufügen
console-access-search = Name, E-Mail-Adresse oder Domain
console-access-found = Personen, die zu „{ $search }“ passen
console-access-whole-domain = Ganze Domain
console-access-chosen = Bereits ausgewählt
console-access-level =
    .email = Kein zweiter Faktor.
    .second-factor = Zusätzlich App oder Token.
    .passkey = Schützt vor Phishing.
console-access-can-meet =
    { $count ->
        [one] { $number } von { $total } erfüllt das.
       *[other] { $number } von { $total } erfüllen das.
    }
console-access-portal-minimum = Das Portal selbst verlangt einen zweiten Faktor.
console-access-fresh = Erneut bestätigen lassen
    .never = Nicht während einer Sitzung
console-access-after = Nach { $age }
console-access-within = vor höchstens { $age } bestätigt
console-access-rules = Pfadregeln
    .hint = Es gilt die erste passende Regel.
console-access-path = Pfad
    .hint = Zum Beispiel /admin. Die Regel gilt auch für alles darunter.
console-access-all-paths = Alle Pfade
console-access-other-paths = Alle anderen Pfade
console-access-no-sign-in = Keine Anmeldung
console-access-add-rule = Regel hinzufügen
console-access-new-rule = Pfadregel hinzufügen
console-access-edit-rule = Regel für { $path } bearbeiten
console-access-remove-rule = Regel entfernen
console-access-admits-chosen = Ausgewählte Personen
    .hint = Nur die unten ausgewählten.
console-access-same = Wie bei { $name }
    .hint = Auch wenn sich das ändert.
console-access-groups-and-people = Gruppen und Personen
    .hint = Nur für „Ausgewählte Personen“.
console-access-methods = HTTP-Methoden
    .hint = Ohne Auswahl gilt die Regel für alle.
console-access-position = Position
console-access-position-before = Vor { $path }
console-access-position-last = Am Ende
console-access-invalid-path = Geben Sie einen Pfad ein, der mit einem Schrägstrich beginnt, zum Beispiel /admin. Platzhalter und Escape-Sequenzen werden nicht unterstützt.
console-access-contradiction = Die Angaben widersprechen sich. Wählen Sie Gruppen und Personen nur mit „Ausgewählte Personen“. Ein Pfad für alle hat keine eigene Stufe oder Bestätigung.
console-access-too-many = Wählen Sie bis zu { $count } Gruppen, Personen und gültige Domains aus.
console-access-invalid-date = Geben Sie ein Startdatum in der Zukunft ein oder wählen Sie „Sofort“.
console-access-review = Änderungen prüfen
    .hint = Vor dem Speichern sehen Sie, wer betroffen ist.
console-access-not-saved = Es wurde noch nichts gespeichert.
console-access-unchanged = Diese Einstellungen sind bereits gespeichert
console-access-ask-level = { $level ->
    [3] Passkey für { $name } verlangen?
   *[other] Zweiten Faktor für { $name } verlangen?
    }
console-access-ask-change = Zugang zu { $name } ändern?
console-access-ask-rule = Regel für { $path } speichern?
console-access-ask-remove = Regel für { $path } entfernen?
console-access-ask-cancel = Geplante strengere Stufe für { $name } verwerfen?
console-access-require = { $level ->
    [3] Passkey verlangen
   *[other] Zweiten Faktor verlangen
    }
console-access-save = Änderungen speichern
console-access-keep-level = Aktuelle Stufe behalten
console-access-becomes = wird zu
console-access-becomes-public = Alle können { $url } dann ohne Anmeldung öffnen.
console-access-weaker-proof = Das senkt den Schutz: Eine schwächere oder ältere Anmeldung genügt dann.
console-access-rules-after = Pfadregeln nach dieser Änderung
console-access-others-at-once = Das gilt sofort. Nur die Stufe kann später beginnen.
console-access-cancelled = Nicht mehr geplant
console-access-readiness =
    { $count ->
        [one] { $number } von { $total } erfüllt das heute
       *[other] { $number } von { $total } erfüllen das heute
    }
console-access-would-be-asked = { $level ->
    [3] Personen, die einen Passkey hinzufügen müssten: { $count }.
   *[other] Personen, die einen zweiten Faktor hinzufügen müssten: { $count }.
    }
console-access-ready = Bereit
console-access-not-ready = Nicht bereit
console-access-lose = Personen, die den Zugang verlieren
console-access-gain = Personen, die Zugang erhalten
console-access-lacking = { $level ->
    [3] Personen ohne Passkey
   *[other] Personen ohne zweiten Faktor
    }
console-access-email-code = Personen, die eventuell einen E-Mail-Code eingeben müssen
console-access-nobody-affected = Niemand erhält oder verliert den Zugang
    .text = Niemand muss wegen dieser Änderung eine Anmeldemethode hinzufügen.
console-access-last-active = Zuletzt aktiv
console-access-first-of = Die ersten { $shown } von { $total }
console-access-weaker-paths = Diese Pfade behalten eine eigene, schwächere Regel: { $paths }
console-access-stronger-proof = App-Passwörter und Tokens, die die neue Regel nicht erfüllen, funktionieren dann nicht mehr.
console-access-at-once = Diese Änderung gilt sofort
console-access-when = Ab wann soll das gelten?
console-access-on-date = An einem Datum
console-access-date = Startdatum (00:00 UTC)
console-access-until-then = { $level ->
    [3] Wer keinen Passkey hat, wird bis dahin gebeten, einen hinzuzufügen. Das lässt sich überspringen.
   *[other] Wer keinen zweiten Faktor hat, wird bis dahin gebeten, einen hinzuzufügen. Das lässt sich überspringen.
    }
console-access-now = Sofort
console-access-from-now = { $level ->
    [3] Ohne Passkey lässt sich { $name } nicht mehr öffnen.
   *[other] Ohne zweiten Faktor lässt sich { $name } nicht mehr öffnen.
    }
console-access-remind = { $count ->
    [one] E-Mail an die Person senden, die nicht bereit ist
   *[other] E-Mail an die { $number } Personen senden, die nicht bereit sind
    }
console-access-remind-first = E-Mail an die ersten { $count } Personen senden, die nicht bereit sind
console-access-announced = { $level ->
    [3] { $name } verlangt ab dem { $day } einen Passkey.
   *[other] { $name } verlangt ab dem { $day } einen zweiten Faktor.
    }
console-access-change-date = Datum ändern
console-access-cancel-level = Änderung verwerfen
console-access-required = { $level ->
    [3] { $name } verlangt jetzt einen Passkey.
   *[other] { $name } verlangt jetzt einen zweiten Faktor.
    }
console-access-changed = Der Zugang zu { $name } wurde geändert.
console-access-rule-saved = Die Regel wurde gespeichert.
console-access-rule-removed = Die Regel wurde entfernt.
console-access-level-cancelled = Die geplante strengere Stufe wurde verworfen.
console-access-reminded = { $count ->
    [one] { $number } Person erhält eine Erinnerung.
   *[other] { $number } Personen erhalten eine Erinnerung.
    }
console-access-not-reminded = { $count ->
    [one] { $number } Person konnte nicht erinnert werden.
   *[other] { $number } Personen konnten nicht erinnert werden.
    }

## Console: audit log

console-audit-today = Heute, { $day }
console-audit-yesterday = Gestern, { $day }
console-audit-utc = Zeiten in UTC
console-audit-times = { $count }-mal
console-audit-time = Zeit
console-audit-actor = Von
console-audit-subject = Konto
console-audit-level = Stufe der Sitzung
console-audit-recorded-name = Damaliger Name
console-audit-network = Netzwerk
console-audit-event = Ereignis
console-audit-request = Anfrage-ID
console-audit-no-events = Keine neueren Ereignisse
console-audit-no-match = Keine Ereignisse passen zu diesen Filtern
console-audit-no-match-yet = Bisher nichts gefunden
console-audit-search = Ereignisse suchen
console-audit-period = Zeitraum
console-audit-kind = Art des Ereignisses
console-audit-any-time = Gesamter Zeitraum
console-audit-any-person = Alle Personen
console-audit-any-application = Alle Anwendungen
console-audit-any-kind = Alle Ereignisse
console-audit-search-for-others = Andere Personen finden Sie über die Suche
console-audit-period-today = Heute
console-audit-period-week = Letzte 7 Tage
console-audit-period-30-days = Letzte 30 Tage
console-audit-period-this-month = Dieser Monat
console-audit-period-last-month = Letzter Monat
console-audit-period-dates = Tage wählen
console-audit-since = Erster Tag (UTC)
console-audit-until = Letzter Tag (UTC)
console-audit-kind-opened = Geöffnete Anwendungen
console-audit-kind-sign-ins = Anmeldungen
console-audit-kind-failures = Fehlversuche
console-audit-kind-warnings = Sicherheitswarnungen
console-audit-kind-sessions = Sitzungen
console-audit-kind-accounts = Konten und Einladungen
console-audit-kind-groups = Gruppen und Rollen
console-audit-kind-settings = Einstellungen von Anwendungen
console-audit-kind-api = API-Tokens und -Schlüssel
console-audit-kind-system = System
console-audit-apply = Anwenden
console-audit-clear = Filter entfernen
console-audit-export-hint = Alle Ereignisse, die zu den Filtern passen
console-audit-verify = Jetzt prüfen
console-audit-intact = Das Audit-Protokoll ist unversehrt. Geprüfte Ereignisse: { $count }.
console-audit-older = Ältere Ereignisse
console-audit-search-older = Ältere Ereignisse durchsuchen
console-audit-searched-back = Durchsucht bis { $time }.
console-audit-end = Es gibt keine älteren passenden Ereignisse.
console-event-account-created = { $subject } hat sich zum ersten Mal angemeldet.
console-event-account-deleted = { $actor } hat das Konto von { $subject } gelöscht.
console-event-own-account-deleted = { $actor } hat das eigene Konto gelöscht.
console-event-account-disabled = { $actor } hat das Konto von { $subject } deaktiviert.
console-event-account-enabled = { $actor } hat das Konto von { $subject } aktiviert.
console-event-account-exported = { $actor } hat die eigenen Daten exportiert.
console-event-account-renamed = { $actor } hat den Namen von { $subject } geändert.
console-event-own-account-renamed = { $actor } hat den eigenen Namen geändert.
console-event-account-reported = Jemand hat in einer E-Mail an { $subject } „Das war ich nicht“ gewählt.
console-event-account-unlocked = { $actor } hat das Konto von { $subject } entsperrt.
console-event-address-changed = { $actor } hat die E-Mail-Adresse von { $subject } in { $address } geändert.
console-event-own-address-changed = { $actor } hat die eigene E-Mail-Adresse in { $address } geändert.
console-event-address-released = { $actor } hat die frühere Adresse { $address } freigegeben.
console-event-address-restored = { $subject } hat die Adresse { $address } wiederhergestellt.
console-event-admin-token-created = { $actor } hat das API-Token { $name } erstellt.
console-event-admin-token-revoked = { $actor } hat das API-Token { $name } widerrufen.
console-event-api-key-activated = Der API-Schlüssel { $name } von { $address } wurde aktiviert.
console-event-api-key-deleted = { $actor } hat den API-Schlüssel { $name } von { $address } gelöscht.
console-event-api-key-disabled = { $actor } hat den API-Schlüssel { $name } von { $address } deaktiviert.
console-event-api-key-resumed = { $actor } hat den API-Schlüssel { $name } von { $address } wieder freigegeben.
console-event-api-key-rotated = Der API-Schlüssel { $name } von { $address } wurde ersetzt.
console-event-app-password-created = { $actor } hat das App-Passwort { $name } erstellt.
console-event-app-password-removed = { $actor } hat das App-Passwort { $name } entfernt.
console-event-application-changed = { $actor } hat die Einstellungen von { $application } geändert.
console-event-application-level-changed = { $actor } hat die Stufe von { $application } auf { $level } gesetzt.
console-event-application-opened = { $actor } hat { $application } geöffnet.
console-event-application-opened-with-password = { $actor } hat { $application } mit einem App-Passwort geöffnet.
console-event-application-opened-by-radius = { $actor } hat sich mit { $method } bei { $application } angemeldet.
console-event-application-locked = { $application } wurde nach zu vielen falschen Codes für { $subject } gesperrt.
console-event-application-unlocked = { $actor } hat den eigenen Zugang zu { $application } entsperrt.
console-event-application-registered = { $actor } hat die Anwendung { $application } hinzugefügt.
console-event-application-removed = { $actor } hat die Anwendung { $application } gelöscht.
console-event-file-application-changed = Die Einstellungen von { $application } wurden in einer Konfigurationsdatei geändert.
console-event-file-application-registered = Die Anwendung { $application } wurde in eine Konfigurationsdatei eingetragen.
console-event-file-application-removed = Die Anwendung { $application } wurde aus einer Konfigurationsdatei entfernt.
console-event-secret-removed = { $actor } hat das bisherige Client-Secret von { $application } entfernt.
console-event-secret-replaced = { $actor } hat das Client-Secret von { $application } ersetzt.
console-event-events-expired = Ereignisse wurden am Ende ihrer Aufbewahrungsfrist aus dem Audit-Protokoll gelöscht.
console-event-events-dropped = Alte Ereignisse wurden aus Platzmangel aus dem Audit-Protokoll gelöscht.
console-event-sample-reset = Die Beispielfirma wurde zurückgesetzt, und ihr Verlauf wurde aus dem Audit-Protokoll gelöscht.
console-event-audit-exported = { $actor } hat Ereignisse aus dem Audit-Protokoll exportiert.
console-event-command-run = { $actor } hat den Befehl { $name } ausgeführt.
console-event-factor-added = { $actor } hat die Anmeldemethode { $name } hinzugefügt.
console-event-factor-anomaly = Ein Schlüssel von { $subject } kann jetzt synchronisiert werden, oder sein Signaturzähler ist nicht gestiegen.
console-event-factor-approved = { $actor } hat einen Schlüssel von { $subject } freigegeben ({ $name }).
console-event-own-factor-approved = { $actor } hat einen eigenen Schlüssel freigegeben ({ $name }).
console-event-factor-cloned = Ein Schlüssel von { $subject } ({ $name }) wurde abgelehnt, weil es möglicherweise eine Kopie gibt.
console-event-factor-locked = Die Anmeldung als { $subject } mit { $method } wurde nach zu vielen Fehlversuchen gesperrt.
console-event-factor-removed = { $actor } hat die Anmeldemethode { $name } von { $subject } entfernt.
console-event-own-factor-removed = { $actor } hat die eigene Anmeldemethode { $name } entfernt.
console-event-factor-renamed = { $actor } hat eine Anmeldemethode in { $name } umbenannt.
console-event-factor-throttled = Die Anmeldung als { $subject } mit { $method } wurde nach mehreren Fehlversuchen verzögert.
console-event-factor-verified = { $actor } hat die eigene Identität mit { $method } bestätigt.
console-event-factors-reset = { $actor } hat alle Anmeldemethoden von { $subject } entfernt.
console-event-group-changed = { $actor } hat die Gruppe { $name } geändert.
console-event-group-renamed = { $actor } hat die Gruppe { $old } in { $new } umbenannt.
console-event-group-created = { $actor } hat die Gruppe { $name } erstellt.
console-event-group-deleted = { $actor } hat die Gruppe { $name } gelöscht.
console-event-group-joined = { $actor } hat { $subject } zur Gruppe { $name } hinzugefügt.
console-event-group-left = { $actor } hat { $subject } aus der Gruppe { $name } entfernt.
console-event-token-assigned = { $actor } hat { $subject } das Hardware-Token { $name } zugewiesen.
console-event-token-deleted = { $actor } hat das Hardware-Token { $name } gelöscht.
console-event-token-imported = { $actor } hat das Hardware-Token { $name } importiert.
console-event-token-withdrawn = { $actor } hat das Hardware-Token { $name } von { $subject } zurückgenommen.
console-event-invitation-revoked = { $actor } hat die Einladung von { $subject } widerrufen.
console-event-invitation-sent = { $actor } hat { $subject } eingeladen.
console-event-log-level-changed = { $actor } hat das Log-Level auf { $name } gesetzt.
console-event-operator-refused = { $actor } hat ohne Berechtigung eine Verwaltungsaktion versucht.
console-event-quorum-code-shown = Ein Code des Quorums { $name } wurde angezeigt.
console-event-quorum-dealt = Die Anteile des Quorums { $name } wurden erstellt.
console-event-quorum-redealt = Die Anteile des Quorums { $name } wurden ersetzt.
console-event-quorum-requested = Jemand hat das Quorum { $name } um Zustimmung gebeten.
console-event-codes-renewed = { $actor } hat neue Wiederherstellungscodes erstellt.
console-event-recovery-link-issued = { $actor } hat einen Link zur Wiederherstellung für { $subject } erstellt.
console-event-recovery-link-redeemed = { $subject } hat sich mit einem Link zur Wiederherstellung angemeldet.
console-event-refresh-token-reused = Ein Refresh-Token von { $subject } für { $application } wurde zweimal verwendet und deshalb widerrufen.
console-event-reminder-sent = { $actor } hat { $subject } daran erinnert, eine Anmeldemethode hinzuzufügen.
console-event-role-granted = { $actor } hat die Rolle { $role } an { $subject } vergeben.
console-event-role-key-confirmed = { $actor } hat einen Schlüssel für die Rolle von { $subject } bestätigt.
console-event-role-revoked = { $actor } hat { $subject } die Rolle { $role } entzogen.
console-event-sessions-ended = { $actor } hat Sitzungen von { $subject } beendet.
console-event-own-sessions-ended = { $actor } hat Sitzungen auf eigenen Geräten beendet.
console-event-sign-in-failed = Ein Versuch, sich als { $subject } mit { $method } anzumelden, ist fehlgeschlagen.
console-event-sign-in-failed-at = Ein Versuch, sich als { $subject } bei { $application } anzumelden, ist fehlgeschlagen.
console-event-sign-in-failed-somehow = Ein Versuch, sich als { $subject } anzumelden, ist fehlgeschlagen.
console-event-sign-in-failed-unknown = Ein Anmeldeversuch ohne bekanntes Konto ist fehlgeschlagen.
console-event-signed-in = { $subject } hat sich mit { $method } angemeldet.
console-event-signed-out = { $subject } hat sich abgemeldet.
console-event-signed-out-by-application = { $subject } hat sich über { $application } abgemeldet.
console-event-trust-revoked = { $actor } hat einem Browser das Vertrauen entzogen.
console-event-setup-link-issued = { $actor } hat einen Einrichtungslink erstellt.
console-event-setup-link-redeemed = { $subject } hat den Einrichtungslink verwendet.
console-event-signing-keys-rotated = { $actor } hat die Signaturschlüssel rotiert.
console-event-store-restored = { $actor } hat eine Sicherung wiederhergestellt.
console-event-store-upgraded = Die Daten wurden aus einer früheren Version übernommen.
console-event-address-proposed = { $actor } hat für { $subject } die Adresse { $address } vorgeschlagen.
console-event-directory-account-added = { $actor } hat ein Konto für { $subject } angelegt.
console-event-directory-confirmed = { $actor } hat Änderungen aus dem Verzeichnis bestätigt.
console-event-directory-linked = { $actor } hat { $subject } mit dem Eintrag { $name } verknüpft.
console-event-directory-unlinked = { $actor } hat die Verknüpfung von { $subject } mit dem Verzeichnis aufgehoben.
console-event-by-directory = Das Verzeichnis
console-event-by-command = { $name } (Kommandozeile)
console-event-by-demo = Der Administrator der Demo
console-event-by-password = Jemand mit dem Admin-Passwort
console-event-by-someone = Jemand
console-event-unknown = (unbekannt)
console-event-with-email = einem E-Mail-Code
console-event-with-app = einer Authenticator-App
console-event-with-token = einem Hardware-Token
console-event-with-passkey = einem Passkey
console-event-with-recovery-code = einem Wiederherstellungscode
console-event-with-other = einer anderen Methode
console-event-test-email-sent = { $actor } hat eine Test-E-Mail an { $address } gesendet.

## Console: hardware tokens and API tokens

console-no-tokens = Noch keine Hardware-Tokens
    .text = Ein Token zeigt Einmalcodes an, für Personen ohne Telefon oder Passkey. Tokens werden aus der Schlüsseldatei des Herstellers importiert.
console-search-tokens = Nach Seriennummer suchen
console-no-matching-tokens = Kein Token passt.
console-token-count = { $count ->
        [one] { $count } Token
       *[other] { $count } Tokens
    }
    .page = { $count ->
        [one] { $count } Token auf dieser Seite
       *[other] { $count } Tokens auf dieser Seite
    }
console-token-assigned = Zugewiesen
console-token-unassigned = Nicht zugewiesen
console-token-in-use = In Gebrauch
console-token-unconfirmed = Noch nicht bestätigt
console-token-serial = Seriennummer
console-token-assignee = Zugewiesen an
console-token-seed = Seed
console-token-seed-encoding = Codierung des Seeds
console-token-hex = Hexadezimal
console-token-totp = TOTP, alle { $seconds } Sekunden
console-token-hotp = HOTP, zählerbasiert
console-token-algorithm = Algorithmus
console-token-digits = Ziffern
console-key-file = PSKC- oder CSV-Datei
    .hint = CSV-Spalten: „serial“, „seed“ (hexadezimal), „type“, „digits“, „period“, „counter“. Dateien aus Microsoft Entra, privacyIDEA und von Yubico funktionieren auch.
console-key-file-password = Passwort (optional)
    .hint = Für eine verschlüsselte Datei: ihr Passwort oder ihr Transportschlüssel in Hexadezimalziffern.
console-token-seed-hint = Der geheime Schlüssel des Herstellers. Er wird nie wieder angezeigt.
console-token-seed-invalid = Geben Sie den Seed erneut ein und prüfen Sie seine Codierung: Enthält er nur 0–9 und A–F, ist er meist hexadezimal. Ein Seed hat 16 bis 64 Bytes.
console-import-tokens = Schlüsseldatei importieren
    .submit = Tokens importieren
console-add-token = Token hinzufügen
    .done = Token { $serial } wurde hinzugefügt.
    .known = Token { $serial } steht schon in der Liste und bleibt unverändert.
console-assign-token = Token zuweisen
    .short = Zuweisen
    .text = Das Token funktioniert, sobald sich die Person angemeldet und es mit zwei Codes bestätigt hat.
    .done = Token { $serial } wurde { $name } zugewiesen und muss jetzt bestätigt werden.
console-choose-token = Token wählen
console-no-free-tokens = Kein Token ist frei
    .text = Ein Token muss importiert oder von jemandem zurückgenommen werden, bevor es zugewiesen werden kann.
console-take-back-token = Zurücknehmen
    .submit = Token zurücknehmen
    .question = Token { $serial } zurücknehmen?
    .confirmed = Diese Person kann sich nicht mehr mit dem Token anmelden, und die damit bestätigten Sitzungen enden. Danach können Sie es jemand anderem zuweisen.
    .unconfirmed = Diese Person hat das Token nicht bestätigt und meldet sich an wie bisher. Danach können Sie es jemand anderem zuweisen.
    .only = Es ist ihr einziger zweiter Faktor. Um sich wieder anzumelden, braucht sie einen Link zur Wiederherstellung.
    .done = Token { $serial } wurde von { $name } zurückgenommen.
console-delete-token = Token löschen
    .question = Token { $serial } löschen?
    .text = Niemand hat dieses Token. Es wird samt seinem Seed gelöscht.
    .used = Es wurde benutzt und kann deshalb nie wieder importiert werden: Seine alten Codes würden sonst erneut gelten.
    .done = Token { $serial } wurde gelöscht.
console-no-api-tokens = Sie haben keine API-Tokens
console-api-tokens-own = Dies sind Ihre eigenen Tokens. Ein Token hat nie mehr Rechte als Ihre Rolle.
console-api-reference = API-Referenz
console-api-tokens-intro = Mit einem Token kann ein Programm die Verwaltungs-API in Ihrem Namen verwenden. Es hat nie mehr Rechte als Ihre Rolle.
console-api-tokens-demo = API-Tokens gehören zu einem Konto mit einer Rolle. Der Demo-Administrator hat kein Konto.
console-api-token = API-Token
console-create-api-token = Token erstellen
console-api-token-scopes = Berechtigungen
console-api-token-scopes-hint = Wählen Sie mindestens eine.
console-api-token-lifetime = Gültigkeitsdauer
console-api-token-days = { $count } Tage
console-api-token-created = Speichern Sie dieses API-Token
    .text = Es wird nicht noch einmal angezeigt. Senden Sie es als Bearer-Token im Header Authorization.
console-scope-read = Personen, Gruppen, Anwendungen und Hardware-Tokens lesen
console-scope-support = Personen einladen, Konten entsperren, wiederherstellen, deaktivieren und aktivieren sowie Hardware-Tokens zuweisen
console-scope-manage = Anwendungen, Gruppen, Adressen und Benutzernamen ändern, Konten löschen und Hardware-Tokens importieren
console-scope-roles = Rollen entziehen und Konten mit einer Rolle ändern. Ein Token kann keine Rolle vergeben.
console-scope-audit = Audit-Protokoll lesen, exportieren und prüfen
console-api-token-valid-until = Gültig bis
console-api-token-expired = Abgelaufen
console-api-token-name-hint = Das Programm, das es verwenden wird. Dieser Name wird mit seinen Aktionen protokolliert.
console-api-token-saved = Ich habe es gespeichert
console-revoke-api-token = Token widerrufen
    .short = Widerrufen
    .question = Token „{ $name }“ widerrufen?
    .text = Programme, die dieses Token verwenden, verlieren sofort diese Berechtigungen. Das lässt sich nicht rückgängig machen.
    .done = Das Token „{ $name }“ wurde widerrufen.
