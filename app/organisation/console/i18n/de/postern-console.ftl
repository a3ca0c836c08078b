## Page layout

layout-demo = Demo

## Durations

duration-seconds =
    { $count ->
        [one] { $count } Sekunde
       *[other] { $count } Sekunden
    }

## Sample company

console-reset-sample-company = Beispielfirma zurücksetzen

## Step-up

step-up-confirmed = Identität bestätigt.
    .text = In den nächsten 10 Minuten fragen wir nicht noch einmal. Sie können jetzt abschließen, was Sie begonnen haben.

## Account recovery

recovery-approval-code = Freigabecode:
recovery-release = Adresse freigeben

## Account

account-last-active = Aktiv: { $time }
account-stays-signed-in = Bleibt angemeldet bis { $time }

## App password

app-password-valid-until = Gültig bis { $time }

## Organisations: what people see

console-trial = Es wurde noch nichts gespeichert.
    .added = Hinzugefügt:
    .device = Gerät
    .all-devices = Alle Geräte
    .admin-tokens = Admin-Tokens, die widerrufen werden
    .also = Außerdem
    .rule = Pfadregel { $number }
    .scopes = Scopes
    .message-authenticator = Verlangt Message-Authenticator
    .new-icon = Das hochgeladene Bild
    .no-icon = Keines
    .claim = Eigener Claim { $number }
account-user-name = Benutzername

## Imported files. Names of columns and fields are not translated.

import-more-entries = und { $count } weitere

## Admin console

admin-title = Verwaltung
admin-no-access = Sie haben keinen Zugang zu dieser Seite
    .text = Diese Seite ist nur für Personen, deren Verwaltungsrolle das erlaubt. Wenn Sie eine solche Rolle brauchen, wenden Sie sich an { $contact }.
admin-key-needed = Ihre Rolle braucht einen Konsolen-Passkey
    .text = Die Verwaltungskonsole öffnet sich nur mit einem Passkey, den ein Administrator dafür bestätigt hat. Fügen Sie einen Passkey hinzu oder prüfen Sie einen vorhandenen, um seinen Freigabecode zu sehen. Lesen Sie diesen Code dann einem Administrator vor.
    .button = Passkey hinzufügen oder prüfen
admin-demo = Verwaltungskonsole ausprobieren
    .text = In der Demo kann jeder Administrator sein.
    .button = Als Demo-Administrator öffnen
admin-done = Erledigt
admin-refused = Das hat nicht funktioniert
admin-approval-code = Freigabecode
admin-invited = Eine Einladung an { $address } ist unterwegs.
    .demo = Die Einladung an { $address } liegt im Postausgang der Demo. Sie können sie dort annehmen.
    .held = Dieses Portal sendet keine E-Mails, daher wird die Einladung an { $address } auf dem Server zurückgehalten. Um den Einladungslink zu erhalten, führen Sie auf dem Server „postern mail show { $argument }“ aus.
console-invitations-held = Dieses Portal sendet keine E-Mails, daher werden die Einladungen auf dem Server zurückgehalten. Um den Einladungslink einer Person zu erhalten, führen Sie auf dem Server „postern mail show“ mit ihrer E-Mail-Adresse aus.
admin-refusal-no-account = Dieses Konto gibt es nicht.

## OpenID Connect: what admins see

application-radius-client-taken = Die Quelladresse { $client } gehört zur Anwendung { $name }.
admin-application-read-only = Diese Anwendung ist in einer Konfigurationsdatei oder durch die Demo festgelegt und lässt sich hier nicht ändern.

## Console: frame and components

console-your-applications = Ihre Anwendungen
console-overview = Übersicht
console-people = Personen
console-groups = Gruppen
console-applications = Anwendungen
console-audit-log = Audit-Protokoll
console-hardware-tokens = Hardware-Tokens
console-admin-tokens = Admin-Tokens
console-settings = Einstellungen
console-guides = Anleitungen
console-read-guide = Anleitung lesen (Englisch)
console-no-guide = Anleitung nicht gefunden
    .text = Unter „Anleitungen“ finden Sie die Liste aller Anleitungen.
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
console-day-in-zone = Tag ({ $zone })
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
console-health-store-damaged = Daten fehlen oder sind beschädigt
console-health-mail-down = E-Mails können nicht gesendet werden
console-health-storage = Speicher
console-health-email = E-Mail
    .none = Keine in den letzten 24 Stunden
console-health-audit-log = { $percent } % des Limits
console-health-backups = Sicherung
    .made-ago = Erstellt { $ago }
    .made-on = Erstellt am { $day }
    .none = Noch keine
    .not-uploaded = Nicht hochgeladen
    .unscheduled = Nicht geplant
console-attention = Handlungsbedarf
    .none = Es gibt nichts zu tun
console-problem-store = Der Speicher ist gestört
    .text = Die Datenbank von Postern ist vielleicht voll oder schreibgeschützt. Der Grund steht im Log des Servers.
console-problem-mail = Der Mailserver ist gestört
    .text = Anmeldecodes und Einladungen werden nicht gesendet.
console-problem-sample-history = Der Verlauf der Beispielfirma ist veraltet
    .text = Der erfundene Verlauf endet am { $day }. Setzen Sie die Beispielfirma zurück, damit er bis heute reicht.
console-problem-rejected =
    { $count ->
        [one] Eine Einladung wurde abgelehnt
       *[other] { $number } Einladungen wurden abgelehnt
    }
    .correct = Adresse korrigieren
    .reply = Antwort des Mailservers ansehen
console-problem-expired =
    { $count ->
        [one] { $number } Einladung ist abgelaufen
       *[other] { $number } Einladungen sind abgelaufen
    }
    .action = Erneut senden oder widerrufen
console-problem-previous-secret =
    { $count ->
        [one] { $number } Anwendung hat noch ein gültiges bisheriges Secret
       *[other] { $number } Anwendungen haben noch ein gültiges bisheriges Secret
    }
    .show = { $name } anzeigen
console-problem-signing-keys = Die Signaturschlüssel sind über ein Jahr alt
    .text = Postern signiert seine ID-Tokens für OpenID Connect seit dem { $day } mit denselben Schlüsseln. Ein Administrator sollte die Schlüssel rotieren.
console-problem-not-enrolled =
    { $count ->
        [one] { $number } Person hat keinen zweiten Faktor
       *[other] { $number } Personen haben keinen zweiten Faktor
    }
    .action = Erinnerung senden
console-problem-end-dates =
    { $count ->
        [one] Der Zugriff von { $number } Person endet bald
       *[other] Der Zugriff von { $number } Personen endet bald
    }
console-problem-waiting-keys =
    { $count ->
        [one] { $number } Person hat einen Passkey, der auf Freigabe wartet
       *[other] { $number } Personen haben einen Passkey, der auf Freigabe wartet
    }
console-problem-administrator = Es gibt nur einen Administrator
    .text = Verliert dieser Administrator seinen Passkey, lässt sich sein Zugang zur Konsole nur über die Kommandozeile des Servers wiederherstellen.
    .choose = Weiteren ernennen
    .unconfirmed = { $name } hat keinen Konsolen-Passkey und kann die Verwaltungskonsole deshalb nicht öffnen.
    .confirm = Passkey freigeben
console-problem-backup = Es gibt noch keine Sicherung
    .days = Die letzte Sicherung ist { $count } Tage alt
    .failing = Die Sicherung ist gestört
console-problem-check = Eine Prüfung ist fehlgeschlagen
    .text = Führen Sie auf dem Server „postern doctor“ aus, um Ursache und Abhilfe zu sehen.
    .data-loss = Der Speicher hat Daten verloren
    .records = Einige gespeicherte Daten sind beschädigt
    .clock = Die Uhrzeit des Servers ist gesprungen
    .certificate = Das TLS-Zertifikat muss erneuert werden
    .applications = Eine Anwendung ist falsch eingerichtet
    .backup-upload = Sicherungen werden nicht hochgeladen
console-problem-audit-log = Das Audit-Protokoll ist fast voll
    .text = Wenn das Audit-Protokoll sein Größenlimit erreicht, werden die ältesten Ereignisse gelöscht. Um mehr Ereignisse zu behalten, erhöhen Sie die Einstellung audit.max_bytes.
    .redis = Wenn das Audit-Protokoll sein Größenlimit erreicht, werden die ältesten Ereignisse gelöscht. Um mehr Ereignisse zu behalten, erhöhen Sie die Einstellung maxmemory in Redis.
    .action = Ereignisse exportieren

## Console: people

console-people-status =
    .active = Aktiv
    .invited = Eingeladen
    .invitation-expired = Einladung abgelaufen
    .invitation-revoked = Einladung widerrufen
    .disabled = Deaktiviert
    .not-enrolled = Kein zweiter Faktor
    .has-role = Hat eine Rolle
    .rejected = Einladung abgelehnt
    .ending-soon = Zugriff endet bald
    .key-waiting = Passkey wartet auf Freigabe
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
console-people-invitation-not-sent = Nicht gesendet
console-people-total =
    { $count ->
        [one] { $number } Person
       *[other] { $number } Personen
    }
console-people-range = { $first } bis { $last } von { $count } Personen
console-people-none = Noch keine Personen
console-people-no-match = Keine Treffer
    .button = Alle anzeigen
console-people-actions-for = Aktionen für { $name }
console-people-open = Details anzeigen
console-people-selection = Auswahl
console-people-select = { $name } auswählen
console-people-select-all = Alle { $count } auswählen
console-people-selected = { $count } ausgewählt
console-people-selected-earlier = Zuvor ausgewählt
console-people-selection-full = Sie können keine weiteren Personen einzeln auswählen. Bearbeiten Sie zuerst die ausgewählten Personen, oder filtern Sie die Personenliste und wählen Sie dann alle auf einmal aus.
console-people-skip-to-actions = Zu den Aktionen springen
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
    .text = Die Personen erhalten Zugang zu allen Anwendungen, die dieser Gruppe offenstehen.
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
    .text = Die Personen verlieren den Zugang zu allen Anwendungen, die sie nur als Mitglied dieser Gruppe öffnen konnten.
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
    .held = Einladung zurückgehalten
console-bulk-send =
    .question =
        { $count ->
            [one] Einladung an { $count } Person senden?
           *[other] Einladung an { $count } Personen senden?
        }
    .text = Der Link in der Einladung gilt { $days } Tage.
console-bulk-revoke =
    .question =
        { $count ->
            [one] Einladung von { $count } Person widerrufen?
           *[other] Einladungen von { $count } Personen widerrufen?
        }
    .text = Die Personen werden aus ihren Gruppen entfernt und können sich erst nach einer neuen Einladung anmelden.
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
    .text = Die Personen erhalten die Erinnerung per E-Mail.
    .summary =
        { $count ->
            [one] Eine Erinnerung an { $count } Person ist unterwegs.
           *[other] Eine Erinnerung an { $count } Personen ist unterwegs.
        }
    .result = Erinnerung unterwegs
console-open-enrolment = Einrichtungsfrist geben
    .question =
        { $count ->
            [one] { $count } Person eine neue Einrichtungsfrist geben?
           *[other] { $count } Personen eine neue Einrichtungsfrist geben?
        }
    .text = In den nächsten { $days } Tagen kann die Person erstmals einen zweiten Faktor oder einen Passkey hinzufügen, ohne dass jemand ihn freigeben muss. In dieser Zeit könnte das auch ein Dieb tun, der an ihre Anmeldecodes gelangt. Die Person wird nicht per E-Mail benachrichtigt.
    .summary =
        { $count ->
            [one] { $count } Person hat eine neue Einrichtungsfrist.
           *[other] { $count } Personen haben eine neue Einrichtungsfrist.
        }
    .result = Frist gegeben
console-bulk-disable =
    .question =
        { $count ->
            [one] { $count } Person deaktivieren?
           *[other] { $count } Personen deaktivieren?
        }
    .text = Die Personen werden abgemeldet und können sich nicht mehr anmelden. Ihre App-Passwörter, Tokens und Einladungen werden ungültig.
    .summary =
        { $count ->
            [one] { $count } Person wurde deaktiviert.
           *[other] { $count } Personen wurden deaktiviert.
        }
    .result = Deaktiviert
console-bulk-choose-group = Gruppe wählen
console-bulk-no-groups = Erstellen Sie zuerst eine Gruppe
console-bulk-affected = Betroffene Personen
console-bulk-others = Weitere Personen
console-bulk-skipped =
    { $count ->
        [one] { $number } Person übersprungen
       *[other] { $number } Personen übersprungen
    }
    .already-member = Bereits in der Gruppe.
    .not-member = Nicht in der Gruppe.
    .disabled = Das Konto ist deaktiviert.
    .accepted = Hat die Einladung angenommen.
    .revoked = Die Einladung wurde widerrufen. Um eine neue zu senden, laden Sie die Adresse erneut ein oder importieren Sie sie.
    .own-account = Das ist Ihr eigenes Konto.
    .has-role = Hat eine Verwaltungsrolle, daher dürfen das nur Administratoren.
    .directory-group = Die Mitgliedschaft stammt aus dem Verzeichnis. Ändern Sie sie dort.
    .already-sent = Wurde bereits eingeladen.
    .not-sent = Wurde noch nicht eingeladen.
    .not-accepted = Hat die Einladung noch nicht angenommen.
    .has-had-key = Hatte schon einmal einen Passkey. Eine Einrichtungsfrist hilft nur beim ersten Passkey.
    .interrupted = Möglicherweise geändert. An dieser Stelle ist der Speicher ausgefallen. Prüfen Sie diese Person.
    .not-reached = Nicht geändert, weil Postern abbrechen musste.
console-bulk-interrupted = Postern musste vorzeitig abbrechen
console-bulk-remaining = Sie haben mehr Personen ausgewählt, als sich auf einmal ändern lassen. Nach diesem Schritt können Sie mit den übrigen ({ $count }) fortfahren.
console-bulk-nothing-to-do = Für diese Personen würde sich nichts ändern.
console-bulk-nothing-changed = Es wurde nichts geändert.
console-bulk-nobody = Niemand ist ausgewählt
    .text = Wählen Sie Personen in der Liste und dann eine Aktion
console-bulk-result = Ergebnis
console-bulk-back = Zurück zu den Personen
console-bulk-continue = Mit den übrigen fortfahren
console-invite = Personen einladen
    .button = Einladung senden
console-invite-addresses = E-Mail-Adressen
    .hint = Geben Sie eine Adresse ein oder fügen Sie eine Liste von Adressen oder eine Tabelle mit ihren Spaltennamen ein.
    .ignored = Noch wurde niemand eingeladen. Postern wird diese Spalten ignorieren: { $columns }. Wenn das in Ordnung ist, senden Sie das Formular noch einmal ab.
console-invite-note = Nachricht
    .label = Nachricht in der E-Mail (optional)
    .hint = Bis zu 200 Zeichen, ohne Web- oder E-Mail-Adressen.
    .invalid = Kürzen Sie die Nachricht oder entfernen Sie Webadressen, E-Mail-Adressen und Codes daraus.
console-end-date = Enddatum
    .optional = Enddatum (optional)
    .hint = Der letzte Tag, an dem die Person Zugriff hat (Zeitzone: { $zone }).
    .set = Enddatum festlegen
    .change = Enddatum ändern
    .save = Enddatum speichern
    .remove = Enddatum entfernen
    .effect = Nach diesem Tag wird die Person überall abgemeldet und das Konto deaktiviert.
    .without = Ohne Enddatum bleibt der Zugriff bestehen, bis jemand das Konto deaktiviert.
    .until = bis { $day }
    .only-earlier = Sie können nur ein früheres Datum wählen. Für ein späteres Datum oder um das Enddatum zu entfernen, wenden Sie sich an einen Administrator.
    .stays-disabled = Das Konto bleibt deaktiviert, bis jemand es aktiviert.
    .saved = Das Enddatum von { $name } ist jetzt der { $day }.
    .removed = { $name } hat kein Enddatum mehr.
    .invited = Der letzte Tag mit Zugriff ist der { $day }.
    .passed = Der Zugriff endete am { $day }.
console-invite-name = Name (optional)
console-invite-user-name = Benutzername (optional)
    .hint = Der Benutzername lässt sich nach der ersten Anmeldung nicht mehr ändern. Wenn Sie das Feld leer lassen, wird er aus der E-Mail-Adresse gebildet.
    .of = Benutzername für { $address }
    .confirm = Noch wurde nichts gesendet. Prüfen Sie jeden Benutzernamen, denn nach der ersten Anmeldung lässt er sich nicht mehr ändern. Gibt es in einer Ihrer Anwendungen schon ein Konto mit demselben Benutzernamen, wird die eingeladene Person bei diesem Konto angemeldet.
    .expired = Die Benutzernamen, die auf Ihre Bestätigung warteten, sind abgelaufen. Diese Personen wurden daher nicht eingeladen. Geben Sie ihre E-Mail-Adressen erneut ein.
    .choose = Benutzernamen wählen
    .invalid = Ein Benutzername darf bis zu 20 Zeichen haben. Verwenden Sie Buchstaben (a–z) und Ziffern. Punkte, Binde- und Unterstriche dürfen nur dazwischen stehen.
console-invite-language = Sprache der E-Mail
    .unchanged = Unverändert
console-invite-many = Haben Sie eine Datei?
    .text = Laden Sie alle Personen aus einer CSV-Datei auf einmal ein. Bevor etwas gesendet wird, sehen Sie eine Vorschau.
console-release = Reservierte Adresse freigeben
    .question = Gehörte die Adresse früher jemand anderem?
    .text = Eine E-Mail-Adresse, die ein Konto früher hatte, bleibt reserviert, damit keine neue Person die Zugänge des früheren Inhabers erbt.
    .warning = Sobald Sie die Adresse freigeben, kann ein neues Konto sie verwenden. Anwendungen, die Personen an der E-Mail-Adresse erkennen, zeigen der neuen Person dann womöglich die Daten des früheren Inhabers.
    .done = { $address } wurde freigegeben.
console-import-progress = Import läuft
    .saved = Gespeichert: { $done } von { $total }
    .hint = Diese Seite zeigt das Ergebnis, sobald der Import abgeschlossen ist. Der Import läuft weiter, wenn Sie die Seite verlassen, endet aber, wenn Sie sich abmelden.
    .latest = Fortschritt oder Ergebnis Ihres letzten großen Imports ansehen
    .unknown = Postern weiß nicht mehr, wie dieser Import ausgegangen ist, zum Beispiel wegen einer Abmeldung oder eines Neustarts. Importieren Sie dieselbe Datei noch einmal, damit der Import sicher vollständig ist. Postern überspringt, was schon erledigt ist.
    .stopped = Der Import wurde abgebrochen, zum Beispiel wegen eines Neustarts von Postern. Er hatte mindestens { $done } von { $total } Einträgen gespeichert. Importieren Sie dieselbe Datei noch einmal, um ihn abzuschließen. Postern überspringt, was schon erledigt ist.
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
    .hint = Die Datei darf bis zu { $count } Personen enthalten und muss als UTF-8 gespeichert sein.
console-import-groups = Gruppen für alle in der Datei
console-import-format = Aufbau der Datei
    .columns = Die erste Zeile nennt die Spalten: „email“ und optional „name“, „language“ und „end_date“ (etwa 2030-03-31).
    .all-columns = Die erste Zeile nennt die Spalten: „email“ und optional „name“, „groups“, „username“, „language“ und „end_date“ (etwa 2030-03-31).
    .exports = Exporte aus Google Workspace und Microsoft Entra funktionieren unverändert.
console-import-nobody = Niemand einzuladen
    .button = Andere Datei wählen
console-import-counts = Neu: { $new }. Früher eingeladen: { $again }.
console-import-new = Neu
console-import-again = Früher eingeladen
console-import-new-groups = Gruppen, die erstellt werden
console-import-removed-groups = Gruppen, die Eingeladene verlieren
console-import-ignored-columns = Ignorierte Spalten
console-import-already-invited =
    { $count ->
        [one] { $number } Person wurde schon mit denselben Angaben eingeladen.
       *[other] { $number } Personen wurden schon mit denselben Angaben eingeladen.
    }
console-people-level-or-invitation = Stufe oder Einladung
console-people-add-administrator = Um einen Administrator zu ernennen, öffnen Sie eine Person und wählen Sie „Mehr“, dann „Rolle vergeben“.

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
    .recovery-link = Das geht nur mit dem Link zur Wiederherstellung, der für die Person erstellt wurde.
console-person-may-have-trouble = { $name } kann Probleme bei der Anmeldung haben.
    .works = Diese Anmeldewege sind weiterhin möglich: { $methods }.
console-person-cannot-sign-in = { $name } kann sich nicht anmelden.
console-person-method = Passkey
    .second-factor = E-Mail-Code mit zweitem Faktor
    .recovery-code = Wiederherstellungscode
    .email = E-Mail-Code
    .recovery-link = Link zur Wiederherstellung
    .invitation = Einladung
console-reason-disabled = Das Konto ist deaktiviert.
    .admin = Das Konto wurde manuell deaktiviert.
    .entry-disabled = Das Konto ist deaktiviert, weil der Eintrag der Person im Verzeichnis deaktiviert oder abgelaufen ist. Aktivieren Sie die Person im Verzeichnis.
    .entry-missing = Das Konto ist deaktiviert, weil die Person im Verzeichnis nicht mehr gefunden wird. Stellen Sie ihren Eintrag dort wieder her, oder heben Sie die Verknüpfung mit dem Verzeichnis auf und aktivieren Sie dann das Konto.
    .entry-back = Die Person ist wieder im Verzeichnis aktiv, aber ein Administrator muss ihr Konto aktivieren. Das geschieht nicht automatisch, weil das Konto eine Rolle oder andere Zugänge hat, die in Postern vergeben wurden.
console-reason-invited = Die Einladung gilt bis { $time }.
console-reason-invitation-not-sent = Es wurde noch keine Einladung gesendet.
console-reason-invitation-expired = Die Einladung ist abgelaufen.
console-reason-invitation-revoked = Die Einladung wurde widerrufen.
console-reason-waits = Nach mehreren Fehlversuchen ist die Methode „{ $method }“ bis { $time } gesperrt.
console-reason-application-waits = Nach mehreren falschen Codes kann sich die Person bis { $time } nicht bei { $name } anmelden.
console-reason-application-locked = Nach { $count } falschen Codes ist { $name } für diese Person gesperrt.
console-reason-locked = Nach { $count } Fehlversuchen ist „{ $method }“ gesperrt.
console-reason-recovery-link-needed = Kein zweiter Faktor funktioniert mehr. Die Person braucht einen Link zur Wiederherstellung.
console-reason-recovery-link-issued = Für die Person wurde ein Link zur Wiederherstellung erstellt. Er gilt bis { $time }.
console-reason-suspended = Einige Anmeldemethoden sind ausgesetzt, weil jemand in einer Benachrichtigung „Das war ich nicht“ gewählt hat. Die Person kann diese Methoden auf ihrer Seite „Sicherheit“ behalten oder entfernen. Ist ein Passkey ausgesetzt und hat sie keinen anderen, müssen Sie ihn für sie freigeben oder entfernen.
console-reason-unsupported = Diese Installation unterstützt „{ $method }“ nicht mehr.
console-reason-damaged = Die gespeicherten Daten von „{ $method }“ sind beschädigt. Entfernen Sie diese Methode.
console-reason-other-host = „{ $method }“ wurde eingerichtet, als das Portal unter { $host } lief, und funktioniert unter der jetzigen Adresse des Portals nicht.
console-reason-cloned = Ein Passkey der Person wurde abgelehnt, weil ihn jemand kopiert haben könnte. Sie sollte diesen Passkey ersetzen.
console-reason-approved-key = Die Person kann Anwendungen, die einen Passkey verlangen, erst öffnen, wenn sie einen neuen Passkey hinzugefügt hat und dieser freigegeben ist.
    .waiting = Der neue Passkey der Person wartet auf Freigabe. Bis dahin kann sie keine Anwendungen öffnen, die einen Passkey verlangen.
console-reason-first-key = Eine Anwendung der Person verlangt einen Passkey, und sie hat noch keinen. Die Einrichtungsfrist, in der sie ihn ohne Freigabe hinzufügen konnte, ist abgelaufen. Ihr erster Passkey muss daher freigegeben werden.
console-reason-enrolment-missed = Die Person hat den verlangten zweiten Faktor nicht rechtzeitig hinzugefügt. Erstellen Sie einen Link zur Wiederherstellung, oder geben Sie ihr eine neue Einrichtungsfrist.
console-reason-console-passkey = Die Person hat eine Rolle, kann die Verwaltungskonsole aber erst öffnen, wenn einer ihrer Passkeys als Konsolen-Passkey freigegeben ist.
console-reason-address-not-verified = Ein Administrator hat diese E-Mail-Adresse eingetragen, und die Person hat sie noch nicht bestätigt. Sie kann Anwendungen erst öffnen, wenn sie einen Code eingibt, der an diese Adresse gesendet wird.
console-reason-second-factor = Das Portal verlangt einen zweiten Faktor, den die Person zuerst hinzufügen muss.
console-reason-no-recovery-codes = Alle Wiederherstellungscodes sind verbraucht.
console-reason-longer-codes = Es gab viele Fehlversuche, deshalb haben die E-Mail-Codes der Person jetzt 8 statt 6 Ziffern.
console-reason-limit = Für diese Adresse wurden zu viele E-Mail-Codes angefordert. Bis { $time } bekommt die Person keinen Code in einem Browser, den sie noch nicht verwendet hat.
    .portal = Das Portal hat sein stündliches E-Mail-Limit erreicht. Bis { $time } bekommt die Person keinen Code in einem Browser, den sie noch nicht verwendet hat.
    .browser = In einem Browser der Person wurden zu viele E-Mail-Codes angefordert. In diesem Browser bekommt sie bis { $time } keinen weiteren Code.
    .network = Aus dem Netzwerk, in dem sich die Person zuletzt angemeldet hat, wurden zu viele E-Mail-Codes angefordert. Bis { $time } bekommt sie dort keinen Code in einem Browser, den sie noch nicht verwendet hat.
console-reason-sessions = Aus dem Netzwerk, in dem sich die Person zuletzt angemeldet hat, wurden zu viele Sitzungen begonnen. Bis { $time } kann von dort keine neue Sitzung beginnen.
console-reason-mail-down = Es können keine E-Mails gesendet werden, weil der Mailserver nicht funktioniert: { $reply }
console-reason-email-rejected = Der Mailserver hat die letzte E-Mail an diese Adresse abgelehnt: { $reply }
console-reason-email-delayed = Die letzte E-Mail an diese Adresse konnte noch nicht gesendet werden: { $reply }
console-reason-email-expired = Die letzte E-Mail an diese Adresse konnte nicht rechtzeitig gesendet werden.
console-reason-store = Anmeldungen können für alle fehlschlagen, weil die Datenbank von Postern ein Problem hat: { $problem }
console-person-methods = Anmeldemethoden
    .none = Kein zweiter Faktor
console-person-assign-token = Hardware-Token zuweisen
console-person-token = Hardware-Token { $serial }
    .waiting = Zugewiesen, aber von der Person noch nicht bestätigt
console-person-recovery-codes = Wiederherstellungscodes
    .left = { $count } übrig
console-person-factor =
    .provider = Laut eigener Angabe von { $provider }
    .suspended = Ausgesetzt
    .waiting = Wartet auf Freigabe
    .confirmed = Konsolen-Passkey
    .not-confirmed = Kein Konsolen-Passkey
console-person-applications = Kann { $allowed } von { $total } öffnen
    .none = Noch keine Anwendungen
console-person-allowed = Erlaubt
    .account = Einzeln erlaubt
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
    .approval = Passkey wartet auf Freigabe
    .factor-from = Braucht ab { $day } einen zweiten Faktor
    .passkey-from = Braucht ab { $day } einen Passkey
console-person-check-url = URL prüfen
console-person-devices = Geräte
    .none = Nirgends angemeldet
console-person-programs = Zugang für Programme
    .admin-token = Admin-Token „{ $name }“
    .app-passwords = App-Passwörter: { $count }
console-person-activity =
    .recent = Letzte Aktivitäten
    .none = Noch keine Aktivität
console-person-unlock = Entsperren
    .done = Die Fehlversuche von { $name } wurden zurückgesetzt.
console-person-remind = Erinnerung senden
    .done = Eine Erinnerung an { $address } ist unterwegs.
console-person-resend = Einladung erneut senden
    .done = Frühere Einladungslinks funktionieren nicht mehr.
console-person-send = Einladung senden
console-person-invite-again = Erneut einladen
    .question = { $name } erneut einladen?
    .user-name = Die Person erhält den Benutzernamen { $name }.
    .groups = Sie wird in diesen Gruppen sein: { $names }. Prüfen Sie, ob das noch richtig ist.
console-person-revoke-invitation = Einladung widerrufen
    .question = Einladung von { $name } widerrufen?
    .text = Die Person kann sich erst nach einer neuen Einladung anmelden.
    .done = Die Einladung von { $name } wurde widerrufen.
console-person-remove-factor = Entfernen
    .question = „{ $method }“ von { $name } entfernen?
    .kept = Diese Methoden bleiben: { $methods }.
    .last-key = Dies ist der letzte freigegebene Passkey der Person. Anwendungen, die einen Passkey verlangen, kann sie erst wieder öffnen, wenn ein anderer Passkey freigegeben ist.
    .role = Die Person kann die Verwaltungskonsole erst wieder öffnen, wenn sie einen anderen Konsolen-Passkey hat.
    .text = Die Person wird überall abgemeldet, wo sie sich mit dieser Methode angemeldet hat.
    .done = „{ $method }“ von { $name } wurde entfernt.
console-person-only-factor = Dies ist der einzige zweite Faktor von { $name }. Ohne ihn ist keine Anmeldung möglich, bis Sie einen Link zur Wiederherstellung erstellen.
    .with-codes = Dies ist der einzige zweite Faktor von { $name }. Ohne ihn braucht die Anmeldung einen Wiederherstellungscode oder einen Link zur Wiederherstellung.
console-person-locked-out = Danach kann sich { $name } erst wieder anmelden, wenn Sie einen Link zur Wiederherstellung erstellen.
console-person-reset-factors = Alle Methoden entfernen
    .question = Alle Anmeldemethoden von { $name } entfernen?
    .methods = Entfernt werden: { $methods }.
    .done = Alle Anmeldemethoden von { $name } wurden entfernt.
console-person-access-ends = Die Person wird überall abgemeldet, und ihre App-Passwörter werden ungültig.
console-person-opens-vault = Mit „{ $method }“ entsperrt die Person ihren Tresor, in dem ihre Codes für andere Websites liegen. Danach kann sie den Tresor nur noch mit einem anderen dafür eingerichteten Passkey oder mit seinem Geheimcode entsperren. Hat sie keines von beiden, verliert sie den Tresor.
console-person-sign-out = Abmelden
    .question = { $name } von { $device } abmelden?
    .text = Das Gerät wurde zuletzt von { $network } aus verwendet. Seine Sitzung endet.
    .applications = Das Gerät verliert den Zugang zu { $names }.
    .done = Das Gerät von { $name } wurde abgemeldet.
console-person-end-sessions = Überall abmelden
    .question = { $name } überall abmelden?
    .text = Alle Sitzungen enden. Anmeldemethoden und App-Passwörter funktionieren weiter.
    .done = { $name } wurde überall abgemeldet.
console-person-disable = Deaktivieren
    .question = { $name } deaktivieren?
    .text = Die Person kann sich nicht mehr anmelden. Sitzungen, App-Passwörter und MFA-API-Schlüssel funktionieren sofort nicht mehr.
    .invited = Die Einladung wird widerrufen.
    .kept = Sie können das Konto wieder aktivieren.
    .done = { $name } wurde deaktiviert.
    .directory = Das Konto bleibt deaktiviert, auch wenn das Verzeichnis die Person wieder aktiviert.
console-person-enable = Aktivieren
    .question = { $name } aktivieren?
    .role = Dieses Konto hat eine Rolle und erhält wieder Zugriff auf die Konsole.
    .text = Die Person kann sich wieder anmelden, und ihre MFA-API-Schlüssel funktionieren wieder.
    .invited = Die Person hat sich nie angemeldet und braucht danach eine neue Einladung.
    .done = { $name } wurde aktiviert.
    .directory = Das Konto bleibt deaktiviert, bis die Person auch im Verzeichnis aktiviert wird.
    .done-still-disabled = { $name } bleibt deaktiviert, bis die Person auch im Verzeichnis aktiviert wird.
console-person-delete = Konto löschen
    .question = Konto von { $name } löschen?
    .warning = Sie können das nicht rückgängig machen. Scheidet jemand aus, deaktivieren Sie das Konto stattdessen.
    .text = Das Konto wird samt Anmeldemethoden, Gruppenmitgliedschaften und Sitzungen gelöscht. Seine MFA-API-Schlüssel werden ausgesetzt.
    .done = Das Konto von { $name } wurde gelöscht.
    .impossible = Das Konto von { $name } kann noch nicht gelöscht werden
console-from-directory = Aus dem Verzeichnis
console-person-directory = Verzeichnis
    .login-name = Anmeldename
    .entry = Eintrag
    .id = Eintrags-ID
    .enabled = Aktiv
    .disabled = Deaktiviert oder abgelaufen
    .missing = Nicht gefunden
    .groups = Aus dem Verzeichnis: { $names }
console-person-proposal = Im Verzeichnis steht für diese Person eine andere E-Mail-Adresse: { $address }. Das Konto behält seine bisherige Adresse, bis jemand die neue bestätigt.
    .review = Adresse prüfen
    .question = Adresse von { $name } ändern?
    .warning = Personen können ihren Eintrag im Verzeichnis möglicherweise selbst bearbeiten. Klären Sie mit der Person, ob diese Adresse ihr gehört.
    .new-address = Die neue Adresse lautet { $address }.
    .second-factor = Für die Anmeldung ist weiterhin der zweite Faktor nötig.
    .no-second-factor = { $name } hat keinen zweiten Faktor. Wer die E-Mails an die neue Adresse lesen kann, kann sich daher bei diesem Konto anmelden und die Zugänge seiner Gruppen nutzen.
console-person-unlink = Verknüpfung aufheben
    .question = Verknüpfung von { $name } mit dem Verzeichnis aufheben?
    .warning = Dieses Konto wird dann nicht mehr automatisch deaktiviert, wenn die Person im Verzeichnis deaktiviert oder daraus entfernt wird.
    .text = Das Konto behält seinen Namen und seine Gruppen.
    .disabled = Es bleibt deaktiviert, bis Sie es aktivieren.
    .done = Die Verknüpfung von { $name } mit dem Verzeichnis wurde aufgehoben.
console-person-own-account = Dies ist Ihr eigenes Konto.
console-person-recovery = Link zur Wiederherstellung erstellen
    .question = Link zur Wiederherstellung für { $name } erstellen?
    .warning = Vergewissern Sie sich zuerst, dass die Bitte wirklich von dieser Person kommt, zum Beispiel in einem Videoanruf.
    .text = Sie erhalten einen Link und einen Zugangscode, den Sie stattdessen vorlesen können. Mit einem von beiden und einem E-Mail-Code kann sich { $name } einmal anmelden und eine neue Anmeldemethode hinzufügen. Dabei enden die anderen Sitzungen der Person, und ihre App-Passwörter werden ungültig.
    .lost = Verlorene Methoden, die entfernt werden
    .lost-hint = Die ausgewählten Methoden werden sofort ungültig, und die Person wird überall abgemeldet, wo sie sich damit angemeldet hat.
    .suspended = Wird der Link verwendet, werden auch die ausgesetzten Methoden entfernt.
console-person-recovery-link = Link zur Wiederherstellung
    .title = Geben Sie den Code oder den Link an { $name } weiter
    .text = Der Code oder der Link lässt sich innerhalb von { $hours } Stunden einmal verwenden. Wenn Sie diese Seite verlassen, werden beide nicht mehr angezeigt. Senden Sie sie nicht an die E-Mail-Adresse des Kontos.
    .removed = Entfernt: { $methods }.
    .kept = Es wurde keine Methode entfernt. Das Konto hat noch: { $methods }. Ging eine Methode verloren, entfernen Sie sie auf der Seite der Person.
console-person-access-code = Befristeter Zugangscode
    .title = Am Telefon
    .open = Bitten Sie die Person, `{ $url }` in ihren Browser einzutippen.
    .email = Die Person gibt ihre E-Mail-Adresse ein und den Code, der dorthin gesendet wird.
    .read = Lesen Sie den Zugangscode vor.
    .held = Die Person gibt ihre E-Mail-Adresse ein. Dieses Portal sendet keine E-Mails. Wer den Server betreibt, muss ihren E-Mail-Code deshalb mit `postern mail show` nachsehen.
console-person-recovery-qr = QR-Code des Links zur Wiederherstellung
    .title = Persönlich oder per Chat
console-person-edit = Details bearbeiten
console-person-unchanged = Es wurde nichts geändert.
console-person-set-name = Namen ändern
    .done = Der Name lautet jetzt { $name }.
    .removed = Der Name wurde entfernt.
console-person-set-address = E-Mail-Adresse ändern
    .optional = Neue E-Mail-Adresse (optional)
    .hint = Wenn Sie die Adresse ändern, wird { $name } überall abgemeldet, und die App-Passwörter werden ungültig. Die Person kann Anwendungen erst wieder öffnen, wenn sie einen Code eingibt, der an die neue Adresse geht. Auch die Links „Das war ich nicht“ in früheren E-Mails werden ungültig. Hat ein Angreifer das Konto übernommen, entfernen Sie seine Anmeldemethoden deshalb selbst.
    .invited = Ist die Einladung noch gültig, wird sie erneut an die neue Adresse gesendet, und der Link in der früheren Einladung funktioniert nicht mehr.
    .done = Die Adresse von { $name } lautet jetzt { $address }.
    .own = Ihre eigene E-Mail-Adresse können Sie hier nicht ändern. Bitten Sie einen anderen Administrator darum oder führen Sie auf dem Server „postern accounts set-address { $address } NEUE-ADRESSE“ aus.
console-person-set-groups = Gruppen ändern
    .link = Ändern
    .hint = Gruppen bestimmen, welche Anwendungen die Person öffnen kann.
    .unchanged = Die Gruppen von { $name } sind unverändert.
    .joined = { $name } wurde zu { $joined } hinzugefügt.
    .left = { $name } wurde aus { $left } entfernt.
    .both = { $name } wurde zu { $joined } hinzugefügt und aus { $left } entfernt.
    .directory-hint = Gruppen mit einem Schloss stammen aus dem Verzeichnis und lassen sich nur dort ändern.
console-person-role = Rolle
    .none = Keine
    .help-desk = Kann Personen einladen, entsperren und deaktivieren und ihren Zugang wiederherstellen. Das gilt nicht für Personen, die eine Rolle haben.
    .auditor = Kann alles lesen, auch das Audit-Protokoll, aber nichts ändern.
    .administrator = Darf alles, auch Rollen vergeben.
console-person-grant-role = Rolle vergeben
    .change = Rolle ändern
    .key = Freigabecode (optional)
    .hint = Die Person kann die Verwaltungskonsole nur mit einem Passkey öffnen, den Sie dafür freigegeben haben. Lassen Sie sich den Freigabecode ihres Passkeys vorlesen und geben Sie ihn hier ein. Das geht auch später.
    .replaces = Der Wechsel zu einer anderen Rolle als Administrator hat außerdem diese Folgen:
    .done = { $name } hat jetzt die Rolle „{ $role }“.
console-person-revoke-role = Rolle entziehen
    .question = { $name } die Rolle entziehen?
    .text = Die Person verliert den Zugang zur Verwaltungskonsole.
    .done = { $name } wurde die Rolle entzogen.
console-person-approve-key = Passkey freigeben
    .text = Sobald Sie den Passkey freigeben, kann die Person damit Anwendungen öffnen, die einen Passkey verlangen.
    .reported = Ein Passkey dieses Kontos wurde mit „Das war ich nicht“ gemeldet und könnte einem Dieb gehören. Vergewissern Sie sich zuerst, dass Sie mit der Person sprechen, der das Konto wirklich gehört.
    .with-role = Sobald Sie den Passkey freigeben, kann die Person damit Anwendungen öffnen, die einen Passkey verlangen. Er wird außerdem zum Konsolen-Passkey und öffnet die Verwaltungskonsole.
    .hint = Bitten Sie { $name }, Ihnen diesen Code vorzulesen. Die Person findet ihn auf ihrer Seite „Sicherheit“, nachdem sie den Passkey hinzugefügt oder geprüft hat.
    .done = Der Passkey von { $name } wurde freigegeben.
console-person-open-enrolment =
    .question = { $name } eine neue Einrichtungsfrist geben?
    .done = { $name } hat eine neue Einrichtungsfrist.

## Console: email and settings

console-last-email = Letzte E-Mail
console-email-none = An diese Adresse ist keine E-Mail verzeichnet.
console-email-send-test = Test senden
console-email-sent-ago = Gesendet { $ago }
console-email-sent-on = Gesendet am { $day }
console-email-waiting = Wartet auf den Versand
console-email-held = Zurückgehalten
    .server = Keiner: E-Mails werden auf dem Server zurückgehalten
console-email-rejected = Abgelehnt: { $reply }
console-email-expired = Konnte nicht gesendet werden
console-email-status = Vom Mailserver angenommen
    .retrying = Noch nicht gesendet, wird erneut versucht
    .rejected = Vom Mailserver abgelehnt
console-email-kind = Benachrichtigung
    .code = Einmalcode
    .invitation = Einladung
    .reminder = Erinnerung
    .api-key = MFA-API-Schlüssel
    .test = Test-E-Mail
console-test-email-send = Test-E-Mail senden
console-test-email-sent = Der Mailserver hat eine Test-E-Mail an { $address } angenommen. Falls sie nicht ankommt, prüfen Sie den Spam-Ordner und das Log des Mailservers.
console-test-email-in-outbox = Die Test-E-Mail liegt im Postausgang der Demo.
console-settings-intro = Um eine Einstellung zu ändern, bearbeiten Sie die Konfiguration und starten Sie Postern neu.
console-settings-not-set = Nicht festgelegt
console-settings-yes = Ja
console-settings-no = Nein
console-settings-mail-server = Mailserver
console-settings-demo-mail = Keiner: Die Demo zeigt E-Mails im Postausgang
console-settings-last-sent = Letzter Versand
console-settings-last-test = Test erfolgreich
console-settings-no-backups = Es sind keine Sicherungen geplant. Um sie zu planen, entfernen Sie „never“ aus der Einstellung backup.every und starten Sie Postern neu. Die Demo erstellt keine Sicherungen.
console-settings-embedded-store = Eingebetteter Speicher
console-settings-portal = Portal
    .name = Name
    .origin = Adresse
    .time-zone = Zeitzone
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
    .stay = Angemeldet bleiben
console-settings-history = Aufbewahrung
    .activity = Kontoaktivität
    .audit-size = Größenlimit des Audit-Protokolls
    .automatic = Automatisch
    .bytes = { $count } Bytes
    .mebibytes = { $count } MiB
console-settings-features = Optionale Funktionen
    .walkthrough = Rundgang
    .vault = Tresor
    .quorum = Quorum
    .mfa-api = MFA-API
    .off = Aus
    .accounts = Personen mit Konto
    .everyone = Alle

## Console: directory

console-directory = Verzeichnis
console-directory-none = Es ist kein Verzeichnis verbunden
    .text = Setzen Sie ldap.url, ldap.base_dn, ldap.bind_dn und ldap.bind_password in der Konfiguration und starten Sie Postern neu.
console-directory-action = Jetzt abgleichen
    .test = Verbindung testen
    .preview = Vorschau
console-directory-done = Das Verzeichnis wurde gelesen, und es wurde nichts geändert.
    .preview = Die Vorschau ist fertig. Es wurde nichts geändert.
    .changes =
        { $count ->
            [one] { $number } Änderung wurde angewendet.
           *[other] { $number } Änderungen wurden angewendet.
        }
console-directory-health = Noch nicht bestätigt
    .failing = Gestört
    .overdue = Überfällig
console-directory-not-confirmed = Die Konten werden noch nicht mit dem Verzeichnis abgeglichen
    .text = Nichts ändert sich, bis ein Administrator die Vorschau des ersten Abgleichs bestätigt hat.
console-directory-failing = Der Verzeichnisabgleich schlägt wiederholt fehl
    .text = Ausgeschiedene Personen behalten ihren Zugriff, bis ein Abgleich gelingt. Beheben Sie den Fehler, der unter „Letzte Abgleiche“ steht, und wählen Sie dann „Jetzt abgleichen“.
console-directory-overdue = Der Verzeichnisabgleich ist überfällig
    .text = Die letzten drei geplanten Abgleiche haben nicht begonnen. Ausgeschiedene Personen haben also vielleicht noch Zugriff. Wählen Sie „Jetzt abgleichen“ und suchen Sie im Log des Servers nach „directory“, um die Ursache zu finden.
console-directory-first-run = Dies ist der erste Abgleich
    .text = Prüfen Sie die Änderungen, die dieser erste Abgleich vornehmen würde. Nach der Bestätigung gleicht Postern die Konten automatisch mit dem Verzeichnis ab.
console-directory-empty = Das Verzeichnis hat niemanden geliefert
    .text = Ein leeres Ergebnis ist fast immer ein Fehler, deshalb wurde niemand wegen eines fehlenden Eintrags deaktiviert. Prüfen Sie die Einstellungen ldap.base_dn, ldap.user_filter und ldap.kind und ob das Konto in ldap.bind_dn die Einträge der Personen lesen darf.
console-directory-new-settings = Die Einstellungen für das Verzeichnis wurden geändert
    .text = Mit den neuen Einstellungen würden Personen Zugriff erhalten, den sie noch nicht haben. Prüfen Sie jede Änderung, bevor Sie bestätigen. Sind die Änderungen falsch, korrigieren Sie die Einstellungen, etwa ldap.groups, ldap.user_filter oder ldap.base_dn, und starten Sie Postern neu.
console-directory-mass-change = Ungewöhnlich viele Personen würden Zugriff verlieren
    .text = Diese Personen behalten ihren Zugriff, bis ein Administrator die Änderungen bestätigt. Sind die Änderungen falsch, korrigieren Sie das Verzeichnis oder die Einstellungen ldap.user_filter und ldap.groups.
console-directory-mass-return = Ungewöhnlich viele ausgeschiedene Personen würden wieder Zugriff erhalten
    .text = Ihre Konten bleiben deaktiviert, bis ein Administrator die Änderungen bestätigt. Sind die Änderungen falsch, korrigieren Sie das Verzeichnis, die Einstellung ldap.user_filter oder die Leserechte des Kontos in ldap.bind_dn.
console-directory-adoptions = Bestehende Konten passen zu Einträgen im Verzeichnis
    .text = Prüfen Sie, ob jedes Konto und sein Verzeichniseintrag zur selben Person gehören. Nach der Verknüpfung erhält das Konto Namen und Gruppen aus dem Eintrag und wird deaktiviert, wenn der Eintrag deaktiviert wird.
console-directory-login-names = Anmeldenamen warten auf Bestätigung
    .text = Der Anmeldename bestimmt, bei welchem Unix- oder VPN-Konto sich eine Person über RADIUS anmelden kann. Prüfen Sie, ob jeder Name wirklich der Person gehört, die ihn erhalten würde.
console-directory-outdated = Die Bestätigung wurde nicht angewendet
    .text = Das Verzeichnis oder die Konten haben sich seit der Vorschau geändert. Prüfen Sie, was jetzt wartet, und bestätigen Sie erneut.
console-directory-link-outdated = Der Eintrag wurde nicht verknüpft
    .text = Der Verzeichniseintrag oder das Konto hat sich geändert, seit Postern den Konflikt zwischen beiden gemeldet hat. Wählen Sie „Jetzt abgleichen“ und verknüpfen Sie den Eintrag erneut, falls der Konflikt noch angezeigt wird.
console-directory-failed = Der letzte Abgleich ist fehlgeschlagen
    .test = Der Verbindungstest ist fehlgeschlagen
    .preview = Die Vorschau ist fehlgeschlagen
console-directory-interrupted = Der letzte Abgleich wurde unterbrochen
    .text = Wählen Sie „Jetzt abgleichen“, um zu sehen, welche Änderungen noch ausstehen.
console-directory-scheduled-run = Ein geplanter Abgleich liest gerade das Verzeichnis
    .text = Laden Sie diese Seite neu, um sein Ergebnis zu sehen.
console-directory-progress = Läuft
    .reading = Das Verzeichnis wird gelesen…
    .applied = Angewendete Änderungen: { $done } von { $total }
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
console-directory-warning = Die Suche hat niemanden gefunden. Prüfen Sie die Einstellungen ldap.base_dn und ldap.user_filter und ob das Konto in ldap.bind_dn die Einträge der Personen lesen darf.
    .no-ids = Kein Eintrag hat eine feste ID, an der Postern eine Person wiedererkennen kann. Prüfen Sie die Einstellung ldap.kind und ob das Konto in ldap.bind_dn das Attribut aus ldap.id_attribute lesen darf.
    .no-addresses = Kein Eintrag hat eine E-Mail-Adresse. Prüfen Sie, ob ldap.bind_dn das Attribut in ldap.address_attribute lesen darf.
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
    .login-name =
        { $count ->
            [one] { $number } Anmeldename
           *[other] { $number } Anmeldenamen
        }
console-directory-effect = Verliert jeden Zugriff
    .login-name = Erhält den Anmeldenamen „{ $name }“
    .login-name-dropped = Verliert den alten Anmeldenamen
    .login-name-holder = { $address } verliert diesen Namen
    .missing = Im Verzeichnis nicht mehr gefunden
    .disabled = Im Verzeichnis deaktiviert
    .enabled = Im Verzeichnis wieder aktiv
    .leaves = Verlässt { $groups }
    .joins = Kommt in { $groups }
    .renamed = Wird wie im Verzeichnis umbenannt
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
            [one] Und { $number } weiterer Eintrag. Die ganze Liste zeigt dieser Befehl: { $command }
           *[other] Und { $number } weitere Einträge. Die ganze Liste zeigt dieser Befehl: { $command }
        }
console-directory-entries =
    { $count ->
        [one] { $number } Eintrag
       *[other] { $number } Einträge
    }
console-directory-conflicts = Konflikte
console-directory-problems = Einträge mit Problemen
console-directory-proposals = Vorgeschlagene Adressen
    .text = Im Verzeichnis stehen für diese Personen neue E-Mail-Adressen. Die Adresse eines Kontos ändert sich erst, wenn die Person oder ein Administrator die neue bestätigt.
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
            [one] und { $number } früherer Abgleich mit demselben Ergebnis
           *[other] und { $number } frühere Abgleiche mit demselben Ergebnis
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
    .last-administrator = Der letzte Administrator ist ausgeschieden
    .returns =
        { $count ->
            [one] { $number } ausgeschiedene Person ist zurück im Verzeichnis und wartet auf die Aktivierung
           *[other] { $number } ausgeschiedene Personen sind zurück im Verzeichnis und warten auf die Aktivierung
        }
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
    .unlinked = Solange ein Konto nicht mit seinem Verzeichniseintrag verknüpft ist, wird es nicht automatisch deaktiviert, wenn die Person ausscheidet.

## Console: groups and pickers

console-no-groups = Noch keine Gruppen
console-search-groups = Gruppen suchen
console-choose-from-groups = { $count ->
    [one] 1 weitere Gruppe anzeigen
   *[other] Aus { $number } Gruppen wählen
    }
console-picker-nobody = Niemand passt zu dieser Suche.
console-picker-first = { $shown } von { $total } werden angezeigt. Die übrigen finden Sie über die Suche.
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
console-group-opens = Verwendung in Anwendungen
console-group-opens-nothing = Keine Anwendung verwendet diese Gruppe. Um der Gruppe Zugang zu einer Anwendung zu geben, öffnen Sie die Seite der Anwendung.
console-group-some-paths = Einzelne Pfade
console-group-only-sent = Erhält nur den Gruppennamen oder einen Claim
console-group-add-people = Personen hinzufügen
console-group-already-member = Mitglied
console-group-continue = Weiter
console-group-remove = Entfernen
    .described = Entfernen: { $name }
console-create-group = Gruppe erstellen
console-group-created = Die Gruppe { $name } wurde erstellt.
console-group-name-hint = Bis zu 32 Buchstaben von a bis z, Ziffern, Punkte, Binde- und Unterstriche.
console-edit-group = Gruppe bearbeiten
console-group-rename-warning = Manche Anwendungen vergeben Rechte anhand des Gruppennamens. Wenn Sie die Gruppe umbenennen, ändern Sie den Namen auch in diesen Anwendungen.
console-group-in-file = Diese Gruppe wird in einer Konfigurationsdatei verwendet. Um die Gruppe umzubenennen oder zu löschen, ändern Sie zuerst diese Datei.
console-group-mapped = Gruppe im Verzeichnis
    .text = Die Mitglieder dieser Verzeichnisgruppe werden automatisch hinzugefügt. Um eines davon zu entfernen, entfernen Sie es im Verzeichnis.
    .fixed = Diese Gruppe erhält ihre Mitglieder aus dem Verzeichnis. Um sie umzubenennen oder zu löschen, entfernen Sie sie zuerst aus der Einstellung ldap.groups.
console-group-saved = Die Gruppe { $name } wurde gespeichert.
console-group-renamed = Die Gruppe { $old } wurde in { $name } umbenannt.
console-delete-group = Gruppe löschen
    .question = Gruppe { $name } löschen?
    .impossible = Die Gruppe { $name } kann noch nicht gelöscht werden
    .unused = Die Gruppe hat keine Mitglieder, und keine Anwendung verwendet sie.
    .members = { $count ->
        [one] { $number } Person verliert diese Gruppe:
       *[other] { $number } Personen verlieren diese Gruppe:
    }
    .effect = Wenn eine Anwendung Rechte an die Mitglieder dieser Gruppe vergibt, verlieren sie diese Rechte. Das lässt sich nicht rückgängig machen.
console-group-more-members = { $count ->
        [one] und { $number } weitere Person
       *[other] und { $number } weitere
    }
console-group-in-use = Diese Anwendungen verwenden die Gruppe noch. Entfernen Sie die Gruppe auf der Seite jeder Anwendung aus den Zugangsregeln und unter „Übermittelte Gruppen“. Prüfen Sie auch die eigenen Claims.
console-group-back = Zurück zur Gruppe
console-group-deleted = Die Gruppe { $name } wurde gelöscht.

## Console: applications

console-app-openid = OpenID Connect
    .hint = Für eine Anwendung, die eine Einstellung für Single Sign-on, OIDC oder OAuth hat.
console-app-proxy = Reverse-Proxy
    .hint = Für eine Anwendung hinter nginx, Caddy, Traefik oder HAProxy. Der Proxy fragt bei jeder Anfrage Postern.
    .not-ready = Um eine Anwendung hinter einem Reverse-Proxy zu schützen, braucht Postern eine https-Adresse. Ändern Sie die Einstellung public_origin und starten Sie Postern neu.
console-app-source =
    .config-file = Konfigurationsdatei
    .rules-file = Regeldatei
console-app-none = Noch keine Anwendungen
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
console-app-access-review = Zugriffsprüfung exportieren
console-app-add = Anwendung hinzufügen
    .lede = Wählen Sie das Rezept für Ihre Anwendung. Sie erhalten dann fertige Einstellungen, die Sie dort einfügen können.
console-recipes = Rezepte
    .hint = Rezepte mit dem Vermerk „Getestet“ wurden mit der echten Anwendung ausprobiert. Die anderen beruhen auf der Dokumentation der Anwendung.
    .tested = Getestet
    .other = Andere Anwendung
    .missing = Nicht in der Liste?
console-recipe = Rezept
    .tested = Rezept getestet
    .untested = Rezept nicht getestet
    .paste-secret = **Fügen Sie das Client-Secret ein,** wenn danach gefragt wird.
    .once = Secret nur einmal sichtbar
    .sign-in = **Melden Sie sich einmal an,** um die Anbindung zu prüfen.
    .settings = Vom Rezept festgelegt
    .values = Alle Werte und Endpunkte
    .admit = Zuerst Zugang geben
console-recipe-address = Adresse
    .hint = Die Adresse, unter der Personen die Anwendung öffnen. Lassen Sie Seiten wie /login weg.
    .example = Zum Beispiel: { $url }
console-recipe-administrators = Wer verwaltet sie?
    .hint = Die gewählte Gruppe erhält Administratorrechte in der Anwendung und kann sie öffnen. Wenn Sie „Ich“ wählen, erstellt Postern eine Gruppe mit Ihnen als einzigem Mitglied.
    .me = Ich
console-recipe-set-up = { $name } einrichten
console-recipe-version = Geschrieben für
console-recipe-step = Schritt { $number }
console-recipe-placeholder = Ersetzen Sie { $placeholder } durch das Client-Secret. Postern hat das Secret nur einmal angezeigt und kann es nicht erneut anzeigen.
console-recipe-open = { $name } öffnen
console-app-added-proxy = { $name } wurde hinzugefügt. Die Anwendung ist geschützt, sobald Ihr Proxy die folgende Konfiguration hat.
console-app-added-openid = { $name } wurde hinzugefügt. Tragen Sie diese Werte in der Anwendung ein.
console-app-optional = { $label } (optional)
console-app-name-hint = Bis zu 40 Zeichen. Personen sehen diesen Namen, wenn sie die Anwendung öffnen.
console-app-description =
    .hint = Steht auf der Kachel der Anwendung, auf der Seite, auf der Personen ihre Anwendungen sehen.
console-app-start-page = Startseite
    .hint = Die Seite, die sich öffnet, wenn jemand die Anwendung im Portal auswählt. Wenn Sie das Feld leer lassen, öffnet sich der erste Host der Anwendung.
console-app-hosts = Hosts
    .hint = Geben Sie einen Host pro Zeile ein. Wenn Sie einen Host entfernen, lehnt Postern jede Anfrage an ihn ab.
    .new-hint = Einer pro Zeile, zum Beispiel wiki.example.org.
console-app-host-removed = Postern lehnt jetzt jede Anfrage an { $host } ab.
console-app-remote-user = Wert des Headers Remote-User
    .default = Standard des Portals
    .id = Konto-ID
    .hint = Dieser Header teilt der Anwendung mit, wer angemeldet ist. Wenn Sie seinen Wert ändern, erkennt die Anwendung ihre bisherigen Benutzer möglicherweise nicht wieder.
console-app-allow-app-passwords = App-Passwörter erlauben, wo ein Passkey nötig ist
    .hint = Programme wie Git können keinen Passkey verwenden und brauchen stattdessen ein App-Passwort. Anders als ein Passkey lässt sich ein App-Passwort kopieren oder durch Phishing stehlen.
console-app-redirect-uris = Weiterleitungs-URIs
    .hint = Geben Sie eine URI pro Zeile ein, genau wie die Anwendung sie sendet. Manche Anwendungen nennen sie Callback-URL.
    .change-hint = Eine pro Zeile, genau wie die Anwendung sie sendet. Wenn Sie eine entfernen, werden alle abgemeldet, die sich darüber angemeldet haben.
    .recipe-hint = Geben Sie eine URI pro Zeile ein. Wenn Sie eine URI entfernen, werden alle abgemeldet, die sich darüber angemeldet haben. Die angezeigten Einrichtungsschritte gelten für die jetzige Adresse der Anwendung und verschwinden, wenn Sie URIs mit einer anderen Adresse eingeben. Um Schritte für eine neue Adresse zu erhalten, fügen Sie die Anwendung neu hinzu.
console-app-allow-http = http im privaten Netzwerk erlauben
    .hint = Die Autorisierungscodes, mit denen Personen angemeldet werden, gehen dann unverschlüsselt durch das Netzwerk.
console-app-client-type =
    .confidential = Server
    .confidential-hint = Die Anwendung läuft auf einem Server und kann dort ein Client-Secret verwahren. Das passt für die meisten Anwendungen.
    .public = Browser- oder native App
    .public-hint = Die Anwendung läuft auf den Geräten der Personen. Sie erhält deshalb kein Client-Secret und muss PKCE verwenden.
console-app-logout = Adressen für die Abmeldung
console-app-post-logout-uris = Weiterleitungs-URIs nach der Abmeldung
    .hint = Eine pro Zeile.
console-app-backchannel-uri = Back-Channel-Logout-URI
    .hint = Postern ruft diese Adresse auf, wenn sich eine Person abmeldet oder ihren Zugang verliert. So kann auch die Anwendung ihre Sitzung beenden.
console-app-algorithm = Signatur der ID-Tokens
console-app-refresh-lifetime = Gültigkeitsdauer der Refresh-Tokens
    .value = { $period } nach der letzten Verwendung
console-app-save = Einstellungen speichern
console-app-icon = Symbol ändern
    .upload = Symbol hochladen
    .remove = Symbol entfernen
    .saved = Das Symbol wurde gespeichert.
    .removed = Das Symbol wurde entfernt.
console-app-icon-file = Bild
    .hint = PNG oder WebP, höchstens { $size } KiB und { $pixels } × { $pixels } Pixel.
console-app-changed-meanwhile = Inzwischen geändert
    .hint = Diese Einstellungen wurden auf die folgenden Werte geändert, während Sie sie bearbeitet haben. Ihre eigenen Änderungen stehen weiterhin im Formular.
    .unset = Nicht festgelegt
    .names = Die Gruppenliste wurde geändert, während Sie sie bearbeitet haben. Diese eingegebenen Namen wurden deshalb nicht übernommen: { $names }. Geben Sie sie erneut ein, falls Sie sie noch brauchen.
console-app-saved = Die Einstellungen wurden gespeichert.
console-sent-groups = Übermittelte Gruppen
    .name = Übermittelt als
    .name-of = { $group }: übermittelt als
    .name-hint = Der Name, unter dem die Anwendung die Gruppe erhält. Lassen Sie das Feld leer, um den Namen der Gruppe zu übermitteln. Für „Alle Personen“ müssen Sie einen Namen eingeben.
    .remove = { $group } nicht mehr als { $name } übermitteln
    .add = Gruppe hinzufügen
    .choose = Gruppe wählen
    .everyone = Alle Personen
    .send-all = Liste entfernen und alle Gruppen übermitteln
    .administrators = Personen in { $groups } verwalten { $name }.
    .no-administrators = Damit die Mitglieder einer Gruppe diese Anwendung verwalten, übermitteln Sie die Gruppe unter dem Namen { $role }.
    .placeholder = Gehört eine Person zu keiner der aufgeführten Gruppen, erhält die Anwendung für sie den Gruppennamen „{ $name }“.
    .unlisted = Nicht aufgeführte Gruppen werden nicht übermittelt.
    .no-list = Wenn sich eine Person anmeldet, erhält die Anwendung die Namen aller ihrer Gruppen.
    .attribute = RADIUS-Attribut
    .none = Keines
    .no-attribute = Ohne RADIUS-Attribut werden keine Gruppen übermittelt.
    .invalid = Jede Zeile braucht eine Gruppe und einen Namen mit bis zu { $length } Bytes ohne Komma. Es kann höchstens { $count } Zeilen geben.
    .saved = Die Gruppen wurden gespeichert. Die Anwendung bemerkt die Änderung womöglich erst bei der nächsten Anmeldung einer Person.
    .all-administrators = Alle Personen mit Zugang verwalten { $name }.
console-app-values = Werte für die Anwendung
console-app-issuer = Aussteller (Issuer)
console-app-discovery = Discovery-URL
console-app-client-id = Client-ID
console-app-scopes = Scopes
    .new = Die Anwendung erfährt Namen, Benutzernamen, E-Mail-Adresse und Gruppen aller Personen, die sich bei ihr anmelden. Soll sie weniger erfahren, fügen Sie sie hinzu und wählen Sie dann in ihren Einstellungen erlaubte Scopes ab.
    .allowed = Erlaubte Scopes
    .allowed-hint = Wählen Sie die Scopes ab, die die Anwendung nicht braucht. Auch ihre bestehenden Tokens verlieren diese Scopes. Ohne offline_access erhält sie keine Refresh-Tokens.
    .granted = Immer gewährte Scopes
    .hint = Die Anwendung erhält diese Scopes auch dann, wenn sie sie nicht anfordert. Wählen Sie offline_access, wenn die Anwendung Personen nach einer Stunde abmeldet.
console-app-endpoints = Endpunkte
    .hint = Diese Angaben brauchen Sie nur, wenn die Anwendung die Discovery-URL nicht verwenden kann.
console-app-secret = Client-Secret
    .hidden = Wurde nur beim Erstellen angezeigt.
    .none = Keines. Die Anwendung muss PKCE verwenden.
    .once = Kopieren Sie das Secret jetzt. Es wird nicht noch einmal angezeigt.
console-app-done = Fertig
console-app-replace-secret = Secret ersetzen
    .both = Sie erhalten ein neues Secret. Das bisherige gilt vorerst weiter, damit sich Personen während der Umstellung weiterhin anmelden können.
    .then = Tragen Sie das neue Secret in der Anwendung ein. Das bisherige wird 7 Tage nach der ersten Verwendung des neuen ungültig, oder sobald Sie es hier entfernen.
console-app-secret-replaced = { $name } hat ein neues Secret. Das bisherige wird 7 Tage nach der ersten Verwendung des neuen ungültig, oder sobald Sie es entfernen.
console-app-remove-secret = Bisheriges Secret entfernen
    .done = Das bisherige Secret wurde entfernt.
console-app-remove-secret-text = Das bisherige Secret wird sofort ungültig. Falls { $name } es noch verwendet, kann sich dort niemand anmelden, bis Sie das neue Secret in der Anwendung eintragen.
console-rotate-keys = Signaturschlüssel rotieren
    .new = Postern veröffentlicht die neuen Schlüssel jetzt und beginnt in 24 Stunden, ID-Tokens damit zu signieren.
    .old = Niemand wird abgemeldet.
    .pinned = Wenn Sie einen öffentlichen Schlüssel in eine Anwendung eingefügt haben, ersetzen Sie ihn dort, sobald die neuen Schlüssel signieren.
    .done = Die neuen Schlüssel wurden veröffentlicht. Postern signiert damit ab { $time }.
console-app-portal-address = Adresse von Postern
console-app-header =
    .id = Header mit der ID der Person
    .email = Header mit der E-Mail-Adresse der Person
    .user-name = Header mit dem Benutzernamen der Person
console-app-configuration = Konfiguration zum Einfügen
    .nginx = Speichern Sie diesen Block als neue Datei. Tragen Sie bei den mit EDIT markierten Zeilen die eigene Adresse der Anwendung und die Pfade ihres Zertifikats ein und laden Sie nginx neu.
    .caddy = Fügen Sie den ersten Block in Ihr Caddyfile ein und tragen Sie bei EDIT die eigene Adresse der Anwendung ein. Speichern Sie den zweiten als postern-gate im selben Ordner, einmal für alle Anwendungen. Laden Sie dann Caddy neu.
    .files = Die ersten Zeilen jeder Datei sagen, wohin sie gehört und was pro Anwendung zu ergänzen ist.
console-app-omitted-hosts = In dieser Konfiguration fehlen die Hosts mit Platzhalter: { $hosts }. Ergänzen Sie sie von Hand, bevor Sie die Konfiguration verwenden.
console-app-demo-proxy = Die Demo enthält keinen Reverse Proxy, daher erhält diese Anwendung keine Anfragen.
console-app-demo-radius = Die Demo enthält kein RADIUS, daher erhält diese Anwendung keine Anfragen.
console-app-needs-plain-http = Postern terminiert TLS selbst, die Konfiguration für { $proxy } erreicht Postern aber nur über unverschlüsseltes HTTP. Betreiben Sie Postern hinter { $proxy } und lassen Sie den Proxy TLS terminieren, oder verwenden Sie nginx oder Caddy.
console-app-proxy-checks = Vor dem Einsatz
    .trusted = Stellen Sie sicher, dass die IP-Adresse des Proxys in der Einstellung trusted_proxies steht. Anderen Proxys antwortet Postern nicht.
    .http = Der Proxy erreicht Postern über unverschlüsseltes HTTP. Wenn der Proxy auf einem anderen Rechner oder in einem Container läuft, ändern Sie die Adresse von Postern in der Konfiguration des Proxys.
    .https = Der Proxy erreicht Postern über HTTPS und muss der Stelle vertrauen, die das Zertifikat von Postern ausgestellt hat.
    .direct = Machen Sie die Anwendung nur über den Proxy erreichbar. Bei direktem Zugriff kann sich jeder als beliebige Person ausgeben.
    .hosts = Stellen Sie sicher, dass der Proxy eine Anfrage nur dann an diese Anwendung weiterleitet, wenn sie an einen Hostnamen dieser Anwendung gerichtet ist. Sonst könnte sich jemand Zugang verschaffen, indem er den Hostnamen einer anderen Anwendung verwendet, die er öffnen darf.
console-app-refusals = Letzte Ablehnungen
    .none = In den letzten 30 Tagen wurde keine Anfrage abgelehnt.
console-app-reason =
    .not-admitted = Nicht erlaubt
    .fresh = Braucht eine erneute Bestätigung
    .no-rule = Keine Regel gilt für die Anfrage
    .ambiguous-path = Der Pfad ist mehrdeutig, daher kann Postern nicht erkennen, welche Regel für ihn gilt
    .cookie-not-exchanged = Die Person hat die Anmeldung begonnen, aber ihr Browser hat das Cookie von Postern für diese Anwendung nicht erhalten. Bitten Sie sie, sich erneut anzumelden. Hilft das nicht, liefert vielleicht der Service Worker der Anwendung den Anmeldepfad von Postern aus seinem Cache. Nehmen Sie diesen Pfad vom Cache des Service Workers aus
    .cookie-of-other-host = Eine Seite auf einem anderen Host wollte Daten von dieser Anwendung laden, aber der Browser hat das Cookie von Postern für den Host dieser Anwendung nicht mitgeschickt. Bitten Sie die Person, sich bei dieser Anwendung anzumelden. Hilft das nicht, fassen Sie beide Hosts in einer Anwendung unter derselben Domain wie das Portal zusammen. Oder geben Sie beiden Hosts mit der Einstellung gate.cookie_domains ein gemeinsames Cookie
console-app-events = Letzte Ereignisse
console-app-nobody = Niemand hat Zugang
console-app-path-rules-differ = Für einige Pfade dieser Anwendung gelten eigene Regeln. Diese Pfade können daher womöglich auch Personen öffnen, die hier nicht aufgeführt sind.
console-app-check = Zugang prüfen
    .lede = Prüfen Sie, ob eine Person diese Anwendung öffnen könnte, wenn sie sich mit ihrer stärksten Anmeldemethode anmeldet.
    .url = URL
    .profile = Person anzeigen
    .invited = Die Einladung wurde noch nicht angenommen.
console-app-check-person = Zugang prüfen: { $name }
console-app-can-open = { $name } hat Zugang.
console-app-cannot-open-yet = { $name } hat noch keinen Zugang.
console-app-cannot-open = { $name } hat keinen Zugang.
console-app-claims = Claims
console-app-custom-claims = Eigene Claims
    .hint = Einer pro Zeile: staff:quota=20 für eine Gruppe oder quota=5 für alle. Der Wert ist JSON. Für jeden Namen gilt die erste Zeile, die auf die Person zutrifft.
console-app-delete = Anwendung löschen
    .tokens = Niemand kann sich mehr über Postern bei der Anwendung anmelden, und ihre Tokens werden ungültig. Wer schon angemeldet ist, bleibt es, bis die Anwendung die Sitzung beendet.
    .final = Regeln und Einstellungen lassen sich nicht wiederherstellen.
console-app-delete-question = { $name } löschen?
console-app-delete-hosts = Ihr Proxy lehnt dann jede Anfrage an { $hosts } ab.
console-app-delete-app-passwords = App-Passwörter dafür funktionieren nicht mehr, auch wenn Sie die Anwendung erneut hinzufügen.
console-app-delete-people =
    { $count ->
        [one] { $number } Person verliert den Zugang
       *[other] { $number } Personen verlieren den Zugang
    }
console-app-deleted = { $name } wurde gelöscht.
console-app-request-refused = Anfrage abgelehnt
console-app-invalid = Prüfen Sie „{ $label }“. { $expectation }
console-app-expects-uris = Geben Sie bis zu 10 URIs ein, die mit https:// beginnen, ohne Platzhalter (*) oder Fragment (#). http:// ist für localhost erlaubt oder wenn Sie „{ $checkbox }“ auswählen. Eine native App kann ihr eigenes Schema verwenden.
console-app-expects-hosts = Erlaubt sind 1 bis 10 Hosts wie wiki.example.org oder https://wiki.example.org, ohne Pfad, Port oder Platzhalter.

## Console: applications that use RADIUS

console-radius = RADIUS
    .hint = Für einen SSH-Server, sudo oder ein VPN, die nach einem Einmalcode fragen sollen.
console-radius-clients = Quelladressen
    .hint = Die IP-Adressen oder Bereiche, von denen die Server ihre Anfragen senden, je ein Eintrag pro Zeile.
console-radius-exception = Anfragen ohne Message-Authenticator erlauben
    .hint = Schalten Sie das nur für RADIUS-Clients ein, die das Attribut Message-Authenticator nicht senden können, etwa pam_radius 2.0 in Debian 12. Ohne dieses Attribut kann ein Angreifer im Netz die Antworten von Postern fälschen (BlastRADIUS). Betreiben Sie solche Clients daher nur in einem vertrauenswürdigen Netz.
console-radius-instructions = Link zur Anleitung
    .hint = Eine Seite, die erklärt, wie man sich verbindet. Die Kachel der Anwendung im Portal führt dorthin.
console-radius-level = Jede Anmeldung braucht einen Code aus einer Authenticator-App oder von einem Hardware-Token. RADIUS kann keinen Passkey verlangen.
console-radius-server = Server
    .port = UDP-Port
console-radius-secret = Gemeinsames Secret
console-radius-pam-line = Zeile für pam_radius in { $file }
console-radius-checks =
    .pap = Stellen Sie den RADIUS-Client so ein, dass er PAP verwendet und den Benutzernamen oder die E-Mail-Adresse der Person sendet.
    .factor = Postern prüft nur den Einmalcode. Stellen Sie sicher, dass Ihr Server zusätzlich etwas anderes prüft, etwa einen SSH-Schlüssel oder ein Zertifikat.
    .network = Leiten Sie die Anfragen durch ein privates Netz oder einen Tunnel, denn RADIUS verschlüsselt Benutzernamen nicht.
    .fallback = Behalten Sie einen anderen Zugang zu Ihrem Server, falls Postern nicht erreichbar ist.
console-radius-delete = Postern antwortet den Servern dieser Anwendung nicht mehr. Wo diese Server nach einem Code fragen, kann sich also niemand mehr anmelden. Wer schon angemeldet ist, bleibt angemeldet.
console-shared-account = Gemeinsames Konto
    .hint = Für das Konto eines Teams bei einer anderen Website. Postern zeigt dessen Einmalcodes den Personen, die Sie auswählen.
    .added = { $name } wurde hinzugefügt. Wer Zugriff hat, findet es bei seinen Anwendungen.
    .delete = Das TOTP-Geheimnis wird gelöscht, sodass niemand mehr einen Code erhält. Schalten Sie die Codes zuerst auf der Website ab, oder richten Sie sie anderswo ein.
    .site = Die vollständige URL der anderen Website, etwa https://example.com/login. Die Seite mit dem Code verlinkt darauf.
console-shared-account-code = Aktueller Code
    .hint = Geben Sie ihn auf der Website ein, um die Einrichtung abzuschließen. Sie sehen ihn hier 10 Minuten lang, nachdem Sie das Geheimnis gespeichert haben.
console-shared-account-facts = Gut zu wissen
    .tile = Personen erhalten den aktuellen Code über die Kachel auf ihrer Startseite, aber nie das Geheimnis.
    .recovery = Bewahren Sie die Wiederherstellungscodes der Website anderswo auf, falls Postern ausfällt.
    .password = Ändern Sie das Passwort der Website, wenn jemand ausscheidet. Postern sperrt nur die Codes.
console-totp-secret = TOTP-Geheimnis
    .hint = Der Schlüssel, den die Website neben ihrem QR-Code zeigt, oder ein otpauth://-Link. Keine Seite zeigt ihn wieder an.
    .new = Neues TOTP-Geheimnis
    .change-hint = Lassen Sie das Feld leer, um das aktuelle Geheimnis zu behalten. Ein neues ersetzt es endgültig.
    .hidden = Verschlüsselt gespeichert
    .replace = Ersetzen
    .entered = Das Geheimnis, das Sie eingegeben haben
console-radius-reason =
    .locked = Nach zu vielen falschen Codes gesperrt
    .wrong-code = Falscher Code
    .replayed-code = Der Code wurde schon verwendet
    .throttled = Nach mehreren falschen Codes vorübergehend gesperrt
    .unknown-user = Kein Konto hat diesen Namen
    .malformed = Das Paket ist fehlerhaft
    .unsupported-request = Nur Access-Request, Accounting-Request und Status-Server werden beantwortet
    .missing-message-authenticator = Der Anfrage fehlt der Message-Authenticator. Aktualisieren Sie den Client oder erlauben Sie solche Anfragen in den Einstellungen
    .unsigned-request = Der Anfrage fehlt der Message-Authenticator. Postern verlangt dieses Attribut immer bei Status-Server-Anfragen und bei Anfragen mit dem Attribut Proxy-State
    .wrong-secret = Der RADIUS-Client verwendet ein falsches gemeinsames Secret
    .not-a-code = Das Passwort in der Anfrage war kein Einmalcode. Prüfen Sie, ob der RADIUS-Client nur den Code sendet und das richtige gemeinsame Secret hat
    .not-pap = Der RADIUS-Client hat CHAP, MS-CHAP oder EAP verwendet. Daraus kann Postern keinen Code lesen. Stellen Sie den Client auf PAP um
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
console-access-deleted-account = Gelöschtes Konto
console-access-anyone = Alle
    .hint = Besucher müssen sich nicht anmelden.
console-access-add-person = Person hinzufügen
console-access-search = Name, E-Mail-Adresse oder Domain
console-access-found = Personen, die zu „{ $search }“ passen
console-access-whole-domain = Ganze Domain
console-access-chosen = Bereits ausgewählt
console-access-level =
    .email = Zur Anmeldung genügt ein E-Mail-Code. Ein zweiter Faktor ist nicht nötig.
    .second-factor = Zur Anmeldung ist ein zweiter Faktor nötig, etwa eine Authenticator-App, ein Hardware-Token oder ein Passkey.
    .passkey = Zur Anmeldung ist ein Passkey nötig. Er schützt vor Phishing.
console-access-can-meet =
    { $count ->
        [one] { $number } von { $total } erreicht diese Stufe.
       *[other] { $number } von { $total } Personen erreichen diese Stufe.
    }
console-access-portal-minimum = Das Portal verlangt ohnehin von allen einen zweiten Faktor.
console-access-fresh = Erneut bestätigen lassen
    .never = Nicht während einer Sitzung
console-access-after = Nach { $age }
console-access-within = vor höchstens { $age } bestätigt
console-access-rules = Pfadregeln
    .hint = Postern prüft die Regeln von oben nach unten und verwendet die erste, die zur Anfrage passt.
console-access-path = Pfad
    .hint = Eine Regel für /admin gilt zum Beispiel auch für alle Pfade darunter, etwa /admin/users.
console-access-all-paths = Alle Pfade
console-access-other-paths = Alle anderen Pfade
console-access-no-sign-in = Keine Anmeldung
console-access-add-rule = Regel hinzufügen
console-access-new-rule = Pfadregel hinzufügen
console-access-edit-rule = Regel für { $path } bearbeiten
console-access-remove-rule = Regel entfernen
console-access-admits-chosen = Ausgewählte Personen
    .hint = Nur die Gruppen und Personen, die Sie unten auswählen.
console-access-same = Wie bei { $name }
    .hint = Wer den Rest der Anwendung öffnen kann, kann auch diesen Pfad öffnen. Wenn Sie den Zugang zur Anwendung ändern, gilt die Änderung auch für diesen Pfad.
console-access-groups-and-people = Gruppen und Personen
    .hint = Wählen Sie hier nur etwas aus, wenn Sie oben „Ausgewählte Personen“ gewählt haben.
console-access-methods = HTTP-Methoden
    .hint = Wenn Sie keine auswählen, gilt die Regel für alle HTTP-Methoden.
console-access-position = Position
console-access-position-before = Vor { $path }
console-access-position-last = Am Ende
console-access-invalid-path = Geben Sie einen Pfad ein, der mit einem Schrägstrich beginnt, zum Beispiel /admin. Platzhalter und Escape-Sequenzen werden nicht unterstützt.
console-access-contradiction = Ihre Angaben widersprechen sich. Gruppen und Personen können Sie nur zusammen mit „Ausgewählte Personen“ wählen. Ist der Pfad für „Alle“ offen, meldet sich niemand an. Sie können dann weder eine Stufe noch eine erneute Bestätigung verlangen.
console-access-too-many = Wählen Sie insgesamt höchstens { $count } Gruppen, Personen und Domains aus, und prüfen Sie, ob jede Domain gültig ist.
console-access-invalid-date = Geben Sie ein Startdatum in der Zukunft ein oder wählen Sie „Sofort“.
console-access-review = Änderungen prüfen
console-access-not-saved = Es wurde noch nichts gespeichert.
console-access-unchanged = Sie haben keine Einstellungen geändert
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
console-access-weaker-proof = Diese Änderung macht die Anwendung weniger sicher. Künftig genügt eine schwächere Anmeldemethode als bisher, oder die Personen müssen ihre Identität seltener bestätigen.
console-access-rules-after = Pfadregeln nach dieser Änderung
console-access-others-at-once = Für die höhere Stufe können Sie ein späteres Startdatum wählen. Die übrigen hier aufgeführten Änderungen gelten, sobald Sie speichern.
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
    .radius = Personen, die eine Authenticator-App oder ein Hardware-Token hinzufügen müssten, weil RADIUS keine Passkeys verwenden kann: { $count }.
console-access-ready = Bereit
console-access-not-ready = Nicht bereit
console-access-lose = Personen, die den Zugang verlieren
console-access-gain = Personen, die Zugang erhalten
console-access-lacking = { $level ->
    [3] Personen ohne Passkey
   *[other] Personen ohne zweiten Faktor
    }
    .radius = Personen ohne Authenticator-App oder Hardware-Token
console-access-email-code = Personen, die eventuell einen E-Mail-Code eingeben müssen
console-access-nobody-affected = Niemand erhält oder verliert den Zugang
console-access-last-active = Zuletzt aktiv
console-access-first-of = Die ersten { $shown } von { $total }
console-access-weaker-paths = Diese Pfade haben eigene Regeln und bleiben weniger streng geschützt: { $paths }
console-access-stronger-proof = Bestehende App-Passwörter und Tokens funktionieren für diese Anwendung nicht mehr, wenn sie aus einer Anmeldung stammen, die für die neuen Einstellungen zu schwach oder zu alt ist.
console-access-at-once = Diese Änderung gilt sofort
console-access-when = Ab wann soll das gelten?
console-access-on-date = An einem Datum
console-access-date = Startdatum (00:00, { $zone })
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
console-access-enrol = Diese Personen dürfen in den nächsten { $days } Tagen ihren ersten Passkey ohne Freigabe hinzufügen
    .hint = In dieser Zeit könnte auch ein Angreifer einen Passkey hinzufügen, wenn er die Anmeldecodes einer Person per Phishing erbeutet. Ohne diese Option müssen Sie den ersten Passkey jeder Person freigeben, sobald die Anwendung einen verlangt.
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
console-audit-time-zone = Zeitzone: { $zone }
console-audit-times = { $count }-mal
console-audit-quorum-shares =
    { $count ->
        [one] Mit Anteil { $numbers } (Fingerabdruck { $fingerprint }).
       *[other] Mit den Anteilen { $numbers } (Fingerabdruck { $fingerprint }).
    }
console-audit-quorum-reason = Angegebener Grund: { $reason }
console-audit-time = Zeit
console-audit-actor = Von
console-audit-subject = Konto
console-audit-level = Stufe der Sitzung
console-audit-recorded-name = Damaliger Name
console-audit-old-value = Vorher:
console-audit-removed-value = Entfernt:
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
console-audit-since = Erster Tag
console-audit-until = Letzter Tag
console-audit-kind-opened = Geöffnete Anwendungen
console-audit-kind-sign-ins = Anmeldungen
console-audit-kind-failures = Fehlversuche
console-audit-kind-warnings = Sicherheitswarnungen
console-audit-kind-sessions = Sitzungen
console-audit-kind-accounts = Konten und Einladungen
console-audit-kind-groups = Gruppen und Rollen
console-audit-kind-settings = Einstellungen von Anwendungen
console-audit-kind-api = Admin-Tokens und MFA-API-Schlüssel
console-audit-kind-system = System
console-audit-apply = Anwenden
console-audit-clear = Filter entfernen
console-audit-export-hint = Exportiert alle Ereignisse, die zu den Filtern passen
console-audit-verify = Jetzt prüfen
console-audit-intact = Das Audit-Protokoll ist unversehrt. Geprüfte Ereignisse: { $count }.
console-audit-older = Ältere Ereignisse
console-audit-search-older = Ältere Ereignisse durchsuchen
console-audit-searched-back = Bisher wurden die Ereignisse seit dem { $time } durchsucht.
console-audit-end = Es gibt keine älteren passenden Ereignisse.
console-event-account-created = { $subject } hat sich zum ersten Mal angemeldet.
console-event-account-deleted = { $actor } hat das Konto von { $subject } gelöscht.
console-event-own-account-deleted = { $actor } hat das eigene Konto gelöscht.
console-event-account-disabled = { $actor } hat das Konto von { $subject } deaktiviert.
console-event-account-enabled = { $actor } hat das Konto von { $subject } aktiviert.
console-event-end-date-changed = { $actor } hat das Enddatum von { $subject } geändert.
console-event-account-exported = { $actor } hat die eigenen Daten exportiert.
console-event-account-renamed = { $actor } hat den Namen von { $subject } geändert.
console-event-own-account-renamed = { $actor } hat den eigenen Namen geändert.
console-event-account-reported = Jemand hat in einer E-Mail an { $subject } „Das war ich nicht“ gewählt.
console-event-account-unlocked = { $actor } hat das Konto von { $subject } entsperrt.
console-event-address-changed = { $actor } hat die E-Mail-Adresse von { $subject } in { $address } geändert.
console-event-own-address-changed = { $actor } hat die eigene E-Mail-Adresse in { $address } geändert.
console-event-address-released = { $actor } hat die reservierte Adresse { $address } freigegeben, sodass ein neues Konto sie verwenden kann.
console-event-address-restored = { $subject } hat die Adresse { $address } wiederhergestellt.
console-event-admin-token-created = { $actor } hat das Admin-Token { $name } erstellt.
console-event-admin-token-revoked = { $actor } hat das Admin-Token { $name } widerrufen.
console-event-api-key-activated = Der MFA-API-Schlüssel { $name } von { $address } wurde aktiviert.
console-event-api-key-deleted = { $actor } hat den MFA-API-Schlüssel { $name } von { $address } gelöscht.
console-event-api-key-disabled = { $actor } hat den MFA-API-Schlüssel { $name } von { $address } deaktiviert.
console-event-api-key-email-codes-changed = { $actor } hat die E-Mail-Einstellungen des MFA-API-Schlüssels { $name } von { $address } geändert.
console-event-api-key-handed-over = { $actor } hat den MFA-API-Schlüssel { $name } von { $address } an { $subject } übergeben.
console-event-api-key-resumed = { $actor } hat den MFA-API-Schlüssel { $name } von { $address } wieder freigegeben.
console-event-api-key-rotated = Der MFA-API-Schlüssel { $name } von { $address } wurde ersetzt.
console-event-api-key-suspended = { $actor } hat den MFA-API-Schlüssel { $name } von { $address } ausgesetzt.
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
console-event-totp-secret-shown = { $actor } hat das TOTP-Geheimnis von { $application } ausgegeben.
console-event-shared-code-shown = { $actor } hat einen Code von { $application } abgerufen.
console-event-events-expired = Ereignisse wurden am Ende ihrer Aufbewahrungsfrist aus dem Audit-Protokoll gelöscht.
console-event-events-dropped = Alte Ereignisse wurden aus Platzmangel aus dem Audit-Protokoll gelöscht.
console-event-sample-reset = Die Beispielfirma wurde zurückgesetzt, und ihr Verlauf wurde aus dem Audit-Protokoll gelöscht.
console-event-access-review-exported = { $actor } hat eine Zugriffsprüfung exportiert.
console-event-audit-exported = { $actor } hat Ereignisse aus dem Audit-Protokoll exportiert.
console-event-command-run = { $actor } hat den Befehl { $name } ausgeführt.
console-event-held-emails-read = { $actor } hat E-Mails an { $address } gelesen, die Postern auf dem Server aufbewahrt, statt sie zu senden.
console-event-factor-added = { $actor } hat die Anmeldemethode { $name } hinzugefügt.
console-event-factor-anomaly = Ein Passkey von { $subject } hat sich unerwartet verhalten: Er gibt jetzt an, auf andere Geräte synchronisierbar zu sein, oder sein Signaturzähler ist nicht gestiegen.
console-event-factor-approved = { $actor } hat den Passkey „{ $name }“ von { $subject } freigegeben.
console-event-factor-enrolment-opened = { $actor } hat { $subject } eine neue Einrichtungsfrist gegeben.
console-event-own-factor-approved = { $actor } hat den eigenen Passkey „{ $name }“ freigegeben.
console-event-factor-cloned = Der Passkey „{ $name }“ von { $subject } wurde abgelehnt, weil es möglicherweise eine Kopie gibt.
console-event-factor-locked = Die Anmeldung als { $subject } mit { $method } wurde nach zu vielen Fehlversuchen gesperrt.
console-event-factor-removed = { $actor } hat die Anmeldemethode { $name } von { $subject } entfernt.
console-event-own-factor-removed = { $actor } hat die eigene Anmeldemethode { $name } entfernt.
console-event-factor-renamed = { $actor } hat eine Anmeldemethode in { $name } umbenannt.
console-event-vault-linked = { $actor } hat den Passkey { $name } zum Entsperren eines Tresors eingerichtet.
console-event-vault-unlinked = { $actor } verwendet { $name } nicht mehr zum Entsperren eines Tresors.
console-event-factor-throttled = Nach mehreren Fehlversuchen bei der Anmeldung als { $subject } mit { $method } wurde diese Methode vorübergehend gesperrt.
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
console-event-admin-refused = { $actor } hat ohne Berechtigung eine Verwaltungsaktion versucht.
console-event-admin-refused-for = { $actor } hat ohne Berechtigung eine Aktion am Konto von { $subject } versucht.
console-event-quorum-code-shown = { $actor } hat einen Code des Quorums { $quorum } erhalten.
console-event-quorum-dealt = { $actor } hat die Anteile des Quorums { $quorum } erstellt.
console-event-quorum-redealt = { $actor } hat die Anteile des Quorums { $quorum } ersetzt.
console-event-quorum-requested = { $actor } hat das Quorum { $quorum } um Zustimmung gebeten.
console-event-quorum-approved = { $actor } hat einen Anteil gesendet, um einer Anfrage an das Quorum { $quorum } zuzustimmen.
console-event-quorum-declined = { $actor } hat eine Anfrage an das Quorum { $quorum } abgelehnt.
console-event-codes-renewed = { $actor } hat neue Wiederherstellungscodes erstellt.
console-event-recovery-link-issued = { $actor } hat einen Link zur Wiederherstellung für { $subject } erstellt.
console-event-recovery-link-redeemed = { $subject } hat sich mit einem Link zur Wiederherstellung angemeldet.
console-event-refresh-token-reused = Ein Refresh-Token von { $subject } für { $application } wurde zweimal verwendet und deshalb widerrufen.
console-event-reminder-sent = { $actor } hat { $subject } daran erinnert, eine Anmeldemethode hinzuzufügen.
console-event-role-granted = { $actor } hat die Rolle { $role } an { $subject } vergeben.
console-event-console-passkey-confirmed = { $actor } hat einen Konsolen-Passkey von { $subject } bestätigt.
console-event-role-revoked = { $actor } hat { $subject } die Rolle { $role } entzogen.
console-event-sessions-ended = { $actor } hat Sitzungen von { $subject } beendet.
console-event-own-sessions-ended = { $actor } hat Sitzungen auf eigenen Geräten beendet.
console-event-sign-in-failed = Ein Versuch, sich als { $subject } mit { $method } anzumelden, ist fehlgeschlagen.
console-event-sign-in-failed-at = Ein Versuch, sich als { $subject } bei { $application } anzumelden, ist fehlgeschlagen.
console-event-sign-in-failed-somehow = Ein Versuch, sich als { $subject } anzumelden, ist fehlgeschlagen.
console-event-sign-in-failed-unknown = Ein Anmeldeversuch ist fehlgeschlagen. Er ließ sich keinem bekannten Konto zuordnen.
console-event-sign-in-failed-deleted = Ein Anmeldeversuch für ein gelöschtes Konto ist fehlgeschlagen.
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
console-event-directory-linked = { $actor } hat { $subject } mit dem Verzeichniseintrag { $name } verknüpft.
console-event-directory-name-dropped = { $actor } hat { $subject } den Anmeldenamen { $name } entzogen.
console-event-directory-name-given = { $actor } hat { $subject } den Anmeldenamen { $name } gegeben.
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
console-event-with-access-code = einem befristeten Zugangscode
console-event-with-other = einer anderen Methode
console-event-test-email-sent = { $actor } hat eine Test-E-Mail an { $address } gesendet.
console-event-test-email-failed = { $actor } konnte keine Test-E-Mail an { $address } senden.

## Console: hardware tokens and API tokens

console-no-tokens = Noch keine Hardware-Tokens
    .text = Um Tokens hinzuzufügen, importieren Sie die Schlüsseldatei, die Sie vom Hersteller erhalten haben.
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
    .hint = Nur nötig, wenn die Datei verschlüsselt ist. Geben Sie ihr Passwort oder ihren Transportschlüssel in Hexadezimalziffern ein.
console-token-seed-invalid = Geben Sie den Seed erneut ein und prüfen Sie seine Codierung: Enthält er nur 0–9 und A–F, ist er meist hexadezimal. Ein Seed hat 16 bis 64 Bytes.
console-import-tokens = Schlüsseldatei importieren
    .submit = Tokens importieren
console-add-token = Token hinzufügen
    .done = Token { $serial } wurde hinzugefügt.
    .known = Token { $serial } steht schon in der Liste und bleibt unverändert.
console-assign-token = Token zuweisen
    .short = Zuweisen
    .text = Das Token funktioniert erst, wenn sich die Person anmeldet und zwei Codes des Tokens eingibt. Damit bestätigt sie, dass sie es hat.
    .done = Token { $serial } wurde { $name } zugewiesen und muss jetzt bestätigt werden.
console-choose-token = Token wählen
console-no-free-tokens = Kein Token ist frei
    .text = Importieren Sie weitere Tokens, oder nehmen Sie ein Token zurück, das nicht mehr gebraucht wird.
console-take-back-token = Zurücknehmen
    .submit = Token zurücknehmen
    .question = Token { $serial } zurücknehmen?
    .confirmed = Diese Person kann sich nicht mehr mit dem Token anmelden, und die damit bestätigten Sitzungen enden.
    .unconfirmed = Diese Person hat das Token nicht bestätigt.
    .only = Es ist ihr einziger zweiter Faktor. Um sich wieder anzumelden, braucht sie einen Link zur Wiederherstellung.
    .done = Token { $serial } wurde von { $name } zurückgenommen.
console-delete-token = Token löschen
    .question = Token { $serial } löschen?
    .text = Auch der Seed des Tokens wird gelöscht, also das Geheimnis, aus dem seine Codes entstehen.
    .used = Dieses Token wurde schon benutzt. Wenn Sie es löschen, können Sie es nie wieder importieren, denn ein neuer Import würde seine verbrauchten Codes wieder gültig machen.
    .done = Token { $serial } wurde gelöscht.
console-no-admin-tokens = Sie haben keine Admin-Tokens
console-api-reference = API-Referenz
console-admin-tokens-intro = Mit einem Token kann ein Programm die Verwaltungs-API in Ihrem Namen verwenden. Es hat nie mehr Rechte als Ihre Rolle.
console-admin-tokens-demo = Als Demo-Administrator können Sie keine Admin-Tokens erstellen. Ein Token gehört zu einem Konto mit einer Rolle, und der Demo-Administrator hat kein Konto.
console-admin-token = Admin-Token
console-create-admin-token = Token erstellen
console-admin-token-scopes = Berechtigungen
console-admin-token-scopes-hint = Wählen Sie mindestens eine.
console-admin-token-lifetime = Gültigkeitsdauer
console-admin-token-days = { $count } Tage
console-admin-token-created = Speichern Sie dieses Admin-Token
    .text = Es wird nicht noch einmal angezeigt.
console-scope-read = Personen, Gruppen, Anwendungen und Hardware-Tokens lesen
console-scope-support = Personen einladen, Konten entsperren, wiederherstellen, deaktivieren und aktivieren sowie Hardware-Tokens zuweisen
console-scope-manage = Gruppen, Adressen und Benutzernamen ändern, Konten löschen und Hardware-Tokens importieren
console-scope-applications = Anwendungen hinzufügen, ändern und entfernen. Damit ist es möglich, sich dort als andere Person anzumelden.
console-scope-roles = Rollen entziehen und Konten mit einer Rolle ändern
console-scope-audit = Audit-Protokoll lesen, exportieren und prüfen
console-admin-token-valid-until = Gültig bis
console-admin-token-expired = Abgelaufen
console-admin-token-saved = Ich habe es gespeichert
console-revoke-admin-token = Token widerrufen
    .short = Widerrufen
    .question = Token „{ $name }“ widerrufen?
    .text = Programme, die dieses Token verwenden, verlieren sofort diese Berechtigungen. Das lässt sich nicht rückgängig machen.
    .done = Das Token „{ $name }“ wurde widerrufen.

## Console: API keys

console-api-keys = MFA-API-Schlüssel
    .text = Mit einem MFA-API-Schlüssel kann ein anderer Dienst die zweiten Faktoren seiner eigenen Benutzer von Postern prüfen lassen.
    .none = Noch keine API-Schlüssel
    .no-match = Kein API-Schlüssel passt
    .search = Name oder Inhaber
    .count = { $count ->
        [one] { $count } Schlüssel auf dieser Seite
       *[other] { $count } Schlüssel auf dieser Seite
    }
console-api-key = API-Schlüssel
    .owner = Inhaber
    .users = Benutzer
    .last-used = Zuletzt verwendet
    .used = Zuletzt verwendet: { $time }
    .user-count = { $count ->
        [one] { $number } Benutzer
       *[other] { $number } Benutzer
    }
console-api-key-status = Aktiv
    .rotating = Wird ersetzt
    .suspended = Ausgesetzt
    .reported = Gemeldet
    .former-address = Frühere Adresse
    .owner-deleted = Inhaber gelöscht
    .owner-disabled = Inhaber deaktiviert
    .source-suspended = Alter Schlüssel ausgesetzt
    .replaced = Ersetzt
    .disabled = Deaktiviert
    .handed-over = Übergeben
console-key-email = E-Mail-Codes
    .text = Erlauben Sie diesem Dienst, über Ihren Mailserver Anmeldecodes an beliebige Adressen zu senden.
    .demo = In der Demo darf jeder Schlüssel E-Mail-Codes senden, auch mit dem Limit 0.
    .name = Name des Dienstes
    .name-hint = Dieser Name steht in jeder E-Mail, die für den Dienst gesendet wird. Prüfen Sie, ob der Schlüssel wirklich zu dem genannten Dienst gehört.
    .limit = Tageslimit
    .limit-hint = So viele E-Mails darf der Dienst pro Tag höchstens senden, gezählt ab Mitternacht UTC. Geben Sie 0 ein, um E-Mail-Codes auszuschalten.
    .return = Der Dienst darf die E-Mails selbst senden
    .return-hint = Postern gibt jeden Code dann an den Dienst, der ihn per E-Mail sendet. Das Risiko: Wer das API-Secret stiehlt, kann für jeden Benutzer des Dienstes einen gültigen Code erhalten.
    .save = E-Mail-Einstellungen speichern
    .done = Die E-Mail-Einstellungen des API-Schlüssels { $name } wurden gespeichert.
    .use = E-Mails heute: { $sent } von { $limit }
    .sent = E-Mails heute: { $sent }
console-suspend-key = Aussetzen
    .text = Der Dienst kann seine Benutzer nicht mehr prüfen, bis ein Administrator den Schlüssel wieder freigibt oder die Person, der er gehört, sich anmeldet und ihn ersetzt.
    .done = Der API-Schlüssel { $name } wurde ausgesetzt.
console-resume-key = Freigeben
    .text = Der Schlüssel funktioniert sofort wieder, für alle, die sein Secret kennen.
    .former-address = Dieser Schlüssel gehört zu einer E-Mail-Adresse, die das Konto des Inhabers nicht mehr hat. Wenn Sie das Konto später deaktivieren, funktioniert der Schlüssel deshalb weiter. Um das zu vermeiden, ordnen Sie den Schlüssel zuerst mit „Übergeben“ einem Konto zu und geben Sie ihn dann frei.
    .former-owner = Ein früherer Inhaber kennt das Secret dieses Schlüssels noch. Sicherer ist es, den Schlüssel ausgesetzt zu lassen, bis ein neuer Inhaber ihn durch einen neuen ersetzt.
    .reported = Der Inhaber hat eine Änderung gemeldet, die nicht von ihm stammt. Ein Eindringling könnte diesen Schlüssel erstellt haben.
    .done = Der API-Schlüssel { $name } wurde wieder freigegeben.
console-hand-over-key = Übergeben
    .title = API-Schlüssel übergeben
    .new-owner = Neuer Inhaber
    .warning = { $address } kennt das Secret weiterhin. Bitten Sie den neuen Inhaber, den Schlüssel zu ersetzen.
    .active = Der frühere Inhaber kann den Schlüssel verwenden, bis er ersetzt oder ausgesetzt wird.
    .suspended = Der Schlüssel bleibt ausgesetzt. Der neue Inhaber kann ihn trotzdem ersetzen.
    .rotation = Um den Schlüssel zu ersetzen, erstellt der neue Inhaber einen neuen API-Schlüssel und überträgt dann die Benutzer des Dienstes vom alten auf den neuen Schlüssel. Dazu braucht er das Secret des alten Schlüssels, das in der Konfiguration des Dienstes steht.
    .done = Der API-Schlüssel { $name } gehört jetzt { $address }. Bitten Sie die Person, ihn zu ersetzen.
console-stopping-services = { $count ->
        [one] { $number } Dienst fällt aus
       *[other] { $number } Dienste fallen aus
    }
    .text = Ein Dienst fällt aus, wenn der Inhaber seines MFA-API-Schlüssels den Zugang verliert. Damit der Dienst weiterläuft, kann ein Administrator den Schlüssel vorher an eine andere Person übergeben.

passkey-offer-skip = Jetzt nicht

console-passkey = „{ $name }“ zum Konsolen-Passkey machen
    .verify = Verwenden Sie zuerst diesen Passkey, um zu zeigen, dass Sie ihn haben.
    .no-key = Um diesen Passkey selbst zu bestätigen, bräuchten Sie einen anderen Passkey, der die Verwaltungskonsole schon öffnet. Da Sie keinen haben, muss jemand anderes ihn für Sie bestätigen.
    .approve = Dieser Passkey wartet noch auf die Freigabe. Geben Sie ihn zuerst auf der Seite „Sicherheit“ frei.
    .confirm = Damit dieser Passkey die Verwaltungskonsole öffnet, bestätigen Sie ihn mit einem Passkey, der sie schon öffnet.
console-passkey-use = „{ $name }“ verwenden
console-passkey-confirm-with = Mit „{ $name }“ bestätigen
console-passkey-security = Zur Seite „Sicherheit“
console-passkey-no-scripts = Schalten Sie JavaScript ein, um einen Passkey zu bestätigen.
console-passkey-other = Sie haben einen anderen Passkey verwendet.
    .text = Versuchen Sie es noch einmal mit dem Passkey, den die Schaltfläche nennt.
console-passkey-admin = Kein Konsolen-Passkey zur Hand?
    .text = Ein anderer Administrator oder die Person, die den Server betreibt, kann diesen Passkey bestätigen. Lesen Sie dafür den Freigabecode vor:
console-passkey-done = „{ $name }“ ist ein Konsolen-Passkey
    .text = Der Passkey öffnet jetzt die Verwaltungskonsole.

lost-continue = Weiter
