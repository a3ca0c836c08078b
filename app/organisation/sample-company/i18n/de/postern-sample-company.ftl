## Page layout

layout-sign-out = Abmelden

## Walkthrough

walkthrough-title = Rundgang
walkthrough-company = Um Postern in einer Beispielfirma zu sehen, { $employee } oder { $console }.
    .employee = melden Sie sich als Mitarbeiterin an
    .console = öffnen Sie die Admin-Konsole
walkthrough-company-wait = Der erste Besuch dauert einige Sekunden.

## Walkthrough: results

results-company = Sehen Sie Postern nun in einer Firma
    .text = { $company } ist eine erfundene Firma mit { $count } Beschäftigten.

## Sample company

sample-company-employee = Als Mitarbeiterin anmelden
    .text = Mehrere Anwendungen mit einer Anmeldung öffnen.
sample-company-console = Verwaltungskonsole öffnen
    .text = { $count } Personen, ihre Gruppen und ihre Anwendungen verwalten.
sample-company-intro = Eine Beispielfirma, die Postern einsetzt.
sample-company-try = Zum Ausprobieren
    .wiki = Öffnen Sie Wiki als { $name }. Sie müssen sich nicht noch einmal anmelden.
    .payroll = Öffnen Sie Payroll. Die Anwendung lässt Sie nur ein, wenn Sie in den letzten Minuten einen zweiten Faktor verwendet haben.
    .banking = Öffnen Sie Banking. Es verlangt einen Passkey.
    .console = Öffnen Sie die Verwaltungskonsole und entfernen Sie { $name } aus der Gruppe finance. Payroll weist sie dann ab.
    .invite = Laden Sie in der Verwaltungskonsole unter „Personen“ jemanden ein. Öffnen Sie dann den Postausgang der Demo, in dem ihre E-Mails erscheinen, und nehmen Sie die Einladung als diese Person an.
    .button = Wiki öffnen
sample-company-data = Beispieldaten
    .text = Die Personen, Gruppen und Anwendungen sind erfunden, ebenso der Verlauf eines Monats. Sobald diese Beispieldaten angelegt sind, lässt sich die Datenbank nur noch für die Demo verwenden. Ein echtes Portal braucht eine neue Datenbank.
sample-company-created = Die Beispieldaten wurden am { $day } angelegt.
sample-company-reset = Beispielfirma zurücksetzen
    .question = Beispielfirma zurücksetzen?
    .text = Sie wird neu angelegt, mit dem Verlauf eines Monats bis heute. Das dauert einige Sekunden.
    .removed = Die Personen, Gruppen und Anwendungen der Beispielfirma werden gelöscht, samt Ihren Änderungen daran und dem erfundenen Verlauf.
    .kept = Die Konten, Gruppen und Anwendungen, die Sie hinzugefügt haben, bleiben erhalten, ebenso die Beispielgruppen, die sie verwenden. Was Sie getan haben, bleibt im Audit-Protokoll.
sample-company-was-reset = Die Beispielfirma wurde zurückgesetzt
    .text = Der Verlauf reicht jetzt bis heute.
sample-company-busy = Die Beispielfirma ist gerade nicht verfügbar
    .text = Die Beispielfirma wird gerade angelegt, oder jemand anderes meldet sich dort an. Versuchen Sie es gleich noch einmal.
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
    .walkthrough = Das beendet Ihren Rundgang und löscht die Methoden, die Sie dabei eingerichtet haben. Um sie zu behalten, speichern Sie sie zuerst in einem Konto.
    .account = Das beendet Ihre Sitzung als { $address }. Ihr Konto bleibt unverändert, und Sie können sich dort wieder anmelden.
    .button = Als { $name } anmelden
    .save = In einem Konto speichern
sample-company-leave = Rundgang starten?
    .text = Sie sind als { $name } angemeldet, die Mitarbeiterin der Beispielfirma. Der Rundgang meldet Sie von ihrem Konto ab, damit es durch Ihre Versuche nicht verändert wird.
    .caption = Sie werden als { $name } abgemeldet.
    .button = Rundgang starten

## Sample applications

sample-application-signed-out = Sie sind hier nicht angemeldet
    .text = Diese Beispielanwendung meldet Sie mit OpenID Connect an.
sample-application-sign-in = Mit OpenID Connect anmelden
sample-application-hello = Hallo, { $name }
sample-application-level = Sie wurden auf Stufe { $level } angemeldet ({ $name }).
sample-application-happened = Was passiert ist
sample-application-empty = Postern hat Sie mit OpenID Connect angemeldet. Diese Beispielanwendung hat keinen eigenen Inhalt.
sample-application-claims = Was im ID-Token steht
sample-application-step-up = Vor einer sensiblen Aktion kann eine Anwendung eine höhere Anmeldestufe verlangen. Postern bittet Sie dann, eine stärkere Anmeldemethode zu verwenden oder eine hinzuzufügen, falls Sie keine haben.
sample-application-ask = Stufe { $level } verlangen
sample-application-again = Erneute Bestätigung verlangen
sample-wiki-first-week = Ihre erste Woche
    .text = Wen Sie treffen, wo Sie sitzen und wie Sie Ihren Laptop einrichten.
sample-wiki-travel = Reisen und Spesen
    .text = Fahren Sie möglichst mit der Bahn und reichen Sie Belege innerhalb eines Monats ein.
sample-wiki-remote = Arbeiten von zu Hause
    .text = Kernzeiten, Ausstattung und Teamtage.
sample-wiki-explanation = Das Wiki hat Postern gefragt, wer Sie sind. Deshalb mussten Sie sich beim Wiki nicht eigens anmelden. Die Anwendung Payroll hat strengere Regeln.
    .button = Payroll öffnen
sample-payroll = Gehaltslauf dieses Monats
    .gross = Bruttogehälter
    .deductions = Steuern und Abgaben
    .net = Auszuzahlen
    .amount = { $amount } €
sample-payroll-explanation = Nur Mitglieder der Gruppe „finance“ können Payroll öffnen, und nur, wenn sie in den letzten 5 Minuten einen zweiten Faktor verwendet haben. Das gilt auch für alle, die angemeldet bleiben. Administratoren legen diese Regeln in der Verwaltungskonsole fest.
sample-banking-explanation = Banking verlangt einen Passkey. Ein Code genügt nicht, weil eine gefälschte Website Sie zur Eingabe verleiten und den Code dann auf der echten Website verwenden könnte.

## Console: frame and components

console-your-applications = Ihre Anwendungen
console-cancel = Abbrechen
