## Error pages

default-contact = Ihren Administrator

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

session-browser = { $browser } unter { $system }

## Account recovery

recovery-ask-for-link = Ihr Konto hat keinen nutzbaren zweiten Faktor, und ein E-Mail-Code allein genügt nicht zum Anmelden. Wenden Sie sich an { $contact } und bitten Sie um einen Link zur Wiederherstellung.

## “This wasn’t me” reports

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
        [one] Ihr Admin-Token wurde widerrufen.
       *[other] Ihre { $count } Admin-Tokens wurden widerrufen.
    }
report-secure-mailbox = Sichern Sie zuerst Ihr Postfach und ändern Sie sein Passwort. Wer es lesen kann, kann Ihre Codes verwenden.
report-ask-support = Wird bei der Anmeldung ein zweiter Faktor verlangt, der nicht Ihnen gehört, oder können Sie sich etwas nicht erklären, wenden Sie sich an { $contact }.
report-factor-suspended = „{ $name }“ wurde ausgesetzt.
report-key-unconfirmed = „{ $name }“ ist kein Konsolen-Passkey mehr.
report-check-account = Melden Sie sich an und prüfen Sie Ihre Methoden und die letzten Aktivitäten.
    .used-method = Melden Sie sich an und prüfen Sie alle Ihre Methoden, MFA-API-Schlüssel und Einladungen, auch die älteren. Wer sich angemeldet hat, kann einige davon hinzugefügt haben.
    .removed-method = Für die gemeldete Anmeldung wurde eine Methode verwendet, die inzwischen entfernt wurde. Wer sich angemeldet hat, kann weitere hinzugefügt haben. Melden Sie sich an und prüfen Sie alle Ihre Methoden, MFA-API-Schlüssel und Einladungen, auch die älteren.

## Emails

mail-greeting = Guten Tag, { $name }!
    .unnamed = Guten Tag!
mail-footer = Von { $host } an { $address } gesendet.
    .service = Von { $portal } für { $service } gesendet.
mail-help = Brauchen Sie Hilfe? Wenden Sie sich an { $contact }.
mail-unexpected = Haben Sie das nicht erwartet?
mail-method = Anmeldemethode
    .passkey = Passkey
    .app = Authenticator-App
    .token = Hardware-Token
    .codes = Wiederherstellungscodes
mail-contact = Wenden Sie sich an { $contact }.
    .either = Wenden Sie sich an { $person } oder { $contact }.
    .urgent = Wenden Sie sich sofort an { $contact }. Vielleicht verwendet jemand anderes Ihr Konto.
mail-continue = Weiter im Browser
mail-code = Geben Sie diesen Code ein:
    .subject = { $code } ist Ihr Code
    .validity = Der Code gilt einmal, { $duration } lang und nur in dem Browser, in dem Sie ihn angefordert haben. Geben Sie ihn nicht weiter.
    .service-validity = Der Code gilt einmal, { $duration } lang. Geben Sie ihn nicht weiter.
    .unexpected = Ignorieren Sie diese E-Mail. Vielleicht hat sich jemand bei der Adresse vertippt.
mail-code-confirm-address = E-Mail-Adresse bestätigen
mail-code-sign-in = Anmelden
mail-code-step-up = Änderung an Ihrem Konto bestätigen
mail-code-change-address = E-Mail-Adresse ändern
mail-code-api-keys = MFA-API-Schlüssel verwalten
mail-code-disable-api-key = MFA-API-Schlüssel deaktivieren
mail-api-key-prefix = MFA-API-Schlüssel: { $prefix }…
mail-daily-limit = Ein Dienst hat sein Limit für E-Mail-Codes erreicht
    .new-browsers = { $service } hat vier Fünftel des Tageslimits verbraucht. Codes erhalten nur noch Browser, die dort schon einmal angemeldet waren.
    .all = { $service } hat das ganze Tageslimit verbraucht. Niemand erhält mehr einen Code von diesem Dienst.
    .until = Bis: { $time }
    .note = Ein Administrator kann das Limit in der Verwaltungskonsole erhöhen. Prüfen Sie zuerst, ob Fremde das Anmeldeformular des Dienstes missbrauchen.
mail-api-key-rotated = Ein MFA-API-Schlüssel wurde ersetzt
    .text = Der unten genannte Schlüssel funktioniert nicht mehr. Seine Nutzer werden auf den Schlüssel übertragen, der mit { $prefix } beginnt.
    .backups = Bewahren Sie das alte Secret auf, solange es ältere Sicherungen gibt. Ohne dieses Secret sind die Nutzer darin nicht lesbar.
    .email-codes = Der neue Schlüssel sendet erst dann E-Mail-Codes, wenn ein Administrator es erlaubt.
    .unexpected = Wenden Sie sich sofort an { $contact }. Vielleicht kennt jemand anderes Ihr Secret. Mit dem alten Secret lassen sich die Nutzer 30 Tage lang zurückholen.
mail-orphaned-api-keys = Die MFA-API-Schlüssel einer früheren Adresse wurden ausgesetzt
    .text = Diese Adresse ist nicht mehr mit Ihrem Konto verknüpft. Deshalb funktionieren diese Schlüssel nicht mehr.
    .note = Um sie wieder zu verwenden, wenden Sie sich an { $contact }.
mail-role-alert = Der Zugang zur Verwaltungskonsole wurde geändert
    .granted = { $address } hat eine Rolle erhalten.
    .key = { $address } hat einen weiteren Konsolen-Passkey.
    .enabled = Das Konto von { $address } wurde wieder aktiviert.
    .extended = Das Konto von { $address } wurde verlängert.
    .unlinked = Das Konto von { $address } wurde vom Verzeichnis getrennt, das es nun nicht mehr deaktivieren kann.
    .role = Rolle: { $role }
    .actor = Geändert von: { $name }
    .button = Diese Person anzeigen
    .unexpected = Deaktivieren Sie das Konto von { $address }.
mail-api-key = Ihr MFA-API-Schlüssel
    .text = Aktivieren Sie innerhalb von { $hours } Stunden diesen Schlüssel:
    .note = Danach zeigen wir Ihnen einmalig das zugehörige API-Secret.
    .unexpected = Ignorieren Sie diese E-Mail. Der Schlüssel wird dann gelöscht.
mail-invitation = Sie sind eingeladen
    .subject = { $inviter } hat Sie zu { $portal } eingeladen
    .subject-unnamed = Ein Administrator hat Sie zu { $portal } eingeladen
    .text = { $inviter } hat Sie zu { $portal } eingeladen. Mit einem Konto melden Sie sich bei allen Ihren Anwendungen an.
    .help-desk = { $inviter } vom Helpdesk hat Sie zu { $portal } eingeladen. Mit einem Konto melden Sie sich bei allen Ihren Anwendungen an.
    .unnamed = Ein Administrator hat Sie zu { $portal } eingeladen. Mit einem Konto melden Sie sich bei allen Ihren Anwendungen an.
    .no-applications = Ein Administrator hat Sie zu { $portal } eingeladen.
    .button = Einladung annehmen
    .validity = Der Link gilt einmal, bis { $time }. Leiten Sie diese E-Mail nicht weiter: Wer den Link hat, kann sich in Ihrem Namen anmelden.
mail-note = Nachricht von { $author }
    .unnamed = Nachricht des Administrators
mail-applications = Sie erhalten Zugriff auf
    .more = und { $count } weitere
mail-reminder-factor = Zweiten Faktor hinzufügen
    .text = Die Verwaltung bittet Sie, Ihr Konto mit einem Passkey oder einer Authenticator-App zu schützen.
    .needed = Sie brauchen einen Passkey oder eine Authenticator-App, um { $application } zu öffnen.
    .needed-from = Ab dem { $date } brauchen Sie einen Passkey oder eine Authenticator-App, um { $application } zu öffnen.
mail-reminder-passkey = Passkey hinzufügen
    .text = Die Verwaltung bittet Sie, Ihr Konto mit einem Passkey zu schützen.
    .needed = Sie brauchen einen Passkey, um { $application } zu öffnen.
    .needed-from = Ab dem { $date } brauchen Sie einen Passkey, um { $application } zu öffnen.
mail-app-password-expires = Ihr App-Passwort läuft bald ab
    .text = Programme, die „{ $name }“ verwenden, verlieren den Zugriff. Erstellen Sie ein neues App-Passwort und tragen Sie es dort ein.
    .button = App-Passwort erstellen
mail-admin-token-expires = Ihr Admin-Token läuft bald ab
    .text = Programme, die „{ $name }“ verwenden, verlieren den Zugriff. Erstellen Sie ein neues Token und tragen Sie es dort ein.
    .button = Tokens verwalten
mail-expires = Läuft ab: { $time }
    .note = Dies ist die einzige Erinnerung.
mail-backup-alert = Die Sicherungen schlagen seit einem Tag fehl
    .write = Dieses Portal kann seit mindestens einem Tag keine Sicherung erstellen. Wenn sein Server jetzt ausfällt, können die Änderungen seit der letzten Sicherung verloren gehen.
    .upload = Dieses Portal kann seine Sicherungen seit mindestens einem Tag nicht hochladen. Wenn sein Server jetzt ausfällt, können die Änderungen seit dem letzten Hochladen verloren gehen.
    .since = Erster Fehlschlag: { $time }
    .button = Verwaltungskonsole öffnen
    .cause = Um die Ursache zu finden, führen Sie auf dem Server „sudo postern-admin doctor“ oder in seinem Container „postern doctor“ aus, oder leiten Sie diese E-Mail an die Person weiter, die ihn betreibt.
    .once = Das Portal versucht es weiter, sendet Ihnen aber keine Erinnerung.
mail-restored = Prüfen Sie Ihr Konto nach einer Wiederherstellung
    .text = Dieses Portal wurde aus einer Sicherung wiederhergestellt (Stand: { $as_of }). Spätere Änderungen können verloren gegangen sein.
    .note = Entfernen Sie unter „Sicherheit“ Methoden, die Sie nicht mehr verwenden. Ergänzen Sie fehlende Methoden, Wiederherstellungscodes und App-Passwörter. Wenn Sie den Tresor verwenden, prüfen Sie seine neuesten Einträge.
mail-test = Test-E-Mail
    .text = E-Mails dieses Portals werden zugestellt.
    .button = Zum Portal

## Notification emails

notification-enrolled = Ihrem Konto wurde eine Anmeldemethode hinzugefügt
    .text = Sie können diese Methode ab jetzt beim Anmelden verwenden.
    .caption = Hinzugefügt am { $time }
    .codes = Haben Sie dazu Wiederherstellungscodes erhalten, bewahren Sie sie sicher auf, falls Sie diese Methode verlieren.
    .question = Haben Sie diese Methode nicht hinzugefügt?
notification-welcome = Ihr Konto ist bereit
    .subject = Willkommen bei { $portal }
    .text = Sie haben Ihre erste Anmeldemethode hinzugefügt. Melden Sie sich damit unter { $host } an.
notification-renamed = Eine Anmeldemethode Ihres Kontos wurde umbenannt
    .text = Den neuen Namen finden Sie auf Ihrer Seite „Sicherheit“.
notification-removed = Eine Anmeldemethode wurde aus Ihrem Konto entfernt
    .text = Diese Methode funktioniert nicht mehr. Andere damit angemeldete Browser wurden abgemeldet.
    .caption = Entfernt
notification-cloned = Ein Passkey Ihres Kontos wurde möglicherweise kopiert
    .text = Wir haben diesen Passkey abgelehnt, weil der Signaturzähler nicht gestiegen ist. Können Sie sich das nicht erklären, entfernen Sie den Passkey.
notification-became-synced = Ein Passkey Ihres Kontos kann jetzt synchronisiert werden
    .text = Ihr Passwortmanager kann diesen Passkey jetzt auf Ihre anderen Geräte übertragen.
notification-vault-linked = Ihr Passkey entsperrt jetzt einen Tresor
    .text = Ein Passkey entsperrt nur einen Tresor. Waren Sie das nicht, entsperren Sie Ihren eigenen Tresor mit seinem Geheimcode und wählen Sie den Passkey in dessen Einstellungen erneut aus.
notification-vault-unlinked = Ihr Passkey entsperrt keinen Tresor mehr
    .text = Sie können sich mit diesem Passkey weiterhin anmelden. Den Tresor entsperren Sie mit seinem Geheimcode oder einem anderen Passkey.
notification-account-created = Ihr Konto wurde angelegt
    .text = Solange es keinen zweiten Faktor hat, genügt der Zugriff auf dieses Postfach zum Anmelden.
    .methods = Die folgenden Anmeldemethoden wurden darin gespeichert.
notification-signed-in = Jemand hat sich in einem neuen Browser angemeldet
    .text = Waren Sie das, müssen Sie nichts tun.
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
    .replaced = Die neue Adresse ist { $address }. Mit der alten können Sie sich nicht mehr anmelden.
notification-address-restored = Die Änderung der E-Mail-Adresse Ihres Kontos wurde rückgängig gemacht
    .text = Sie lautet wieder { $address }, weil die Änderung von dort gemeldet wurde. Sie können sich nur noch damit anmelden, und alle Sitzungen sind beendet.
notification-wrong-answers = Fünf fehlgeschlagene Versuche, sich bei Ihrem Konto anzumelden
    .text = Jemand hat fünfmal in Folge eine falsche Antwort für einen zweiten Faktor gegeben. Waren Sie das nicht, kann jemand anderes Ihre E-Mails lesen oder eine Ihrer Sitzungen verwenden: Ändern Sie das Passwort Ihres Postfachs und sichern Sie Ihr Konto.
notification-factor-locked = Ein zweiter Faktor Ihres Kontos ist gesperrt
    .text = Für diesen zweiten Faktor gab es zu viele falsche Antworten in Folge. Melden Sie sich zum Entsperren mit einer anderen Methode oder einem Wiederherstellungscode an. Waren Sie das nicht, kann jemand anderes Ihre E-Mails lesen oder eine Ihrer Sitzungen verwenden: Ändern Sie das Passwort Ihres Postfachs.
notification-application-locked = Eine Anwendung ist für Ihr Konto gesperrt
    .text = Für „{ $name }“ wurden in Ihrem Namen zu viele falsche Codes eingegeben. Um die Anwendung zu entsperren, melden Sie sich an und wählen Sie sie unter „Ihre Anwendungen“.
    .unexpected = Vielleicht versucht jemand, Ihre Codes zu erraten. Wenden Sie sich vor dem Entsperren an { $contact }.
notification-sessions-ended = Sitzungen Ihres Kontos wurden beendet
    .text = In den betroffenen Browsern ist eine neue Anmeldung nötig.
notification-exported = Die Daten Ihres Kontos wurden exportiert
    .text = Die Datei enthält die Namen Ihrer Anmeldemethoden und Ihre Aktivität, aber keine Geheimnisse.
notification-deleted = Ihr Konto wurde gelöscht
    .text = Auch alle seine Daten wurden gelöscht.
notification-reported = Alle wurden von Ihrem Konto abgemeldet
    .used-method = Für die gemeldete Anmeldung wurde diese Methode verwendet, die weiterhin funktioniert: { $kind }, hinzugefügt am { $time }. Melden Sie sich an und entfernen Sie die Methode. Sonst kann sich jemand damit erneut anmelden.
    .used-codes = Für die gemeldete Anmeldung wurde einer Ihrer Wiederherstellungscodes verwendet, und die übrigen funktionieren weiterhin. Melden Sie sich an und erstellen Sie neue Wiederherstellungscodes.
    .text = Jemand hat den Link „Das war ich nicht“ in einer unserer E-Mails verwendet.
    .caption = Ausgesetzt
    .unconfirmed = Der am { $time } hinzugefügte Passkey ist kein Konsolen-Passkey mehr.
notification-key-approved = Ein Passkey Ihres Kontos wurde freigegeben
    .text = Dieser Passkey öffnet jetzt Anwendungen, die einen Passkey verlangen.
    .confirmed = Ein Administrator oder der Helpdesk hat bestätigt, dass dieser Passkey Ihnen gehört. Falls Sie eine Rolle haben, ist er jetzt ein Konsolen-Passkey.
notification-console-passkey-confirmed = Sie haben einen neuen Konsolen-Passkey
    .text = Dieser Passkey öffnet jetzt die Verwaltungskonsole. Er wurde mit einem anderen Ihrer Passkeys bestätigt.
notification-recovery-link-issued = Für Ihr Konto wurde ein Link zur Wiederherstellung erstellt
    .text = { $issuer } hat den Link erstellt und gibt ihn Ihnen oder liest Ihnen den Zugangscode vor.
    .help-desk = { $issuer } vom Helpdesk hat den Link erstellt und gibt ihn Ihnen oder liest Ihnen den Zugangscode vor.
    .unnamed = Ein Administrator hat den Link erstellt und gibt ihn Ihnen oder liest Ihnen den Zugangscode vor.
    .note = Der Link funktioniert einmal, 24 Stunden lang. Wir senden ihn nie per E-Mail.
notification-recovery-link-redeemed = Ihr Konto wurde wiederhergestellt
    .stopped = Jemand anderes hat am { $time } eine Methode hinzugefügt. Einladungen und Links zur Wiederherstellung, die Ihr Konto seitdem ausgestellt hat, funktionieren nicht mehr. Seitdem erstellte MFA-API-Schlüssel sind ausgesetzt, bis Sie sie prüfen. Prüfen Sie auch die älteren, denn die Person kann zuvor eine andere Methode verwendet haben.
    .text = { $issuer } hat für Sie einen Link zur Wiederherstellung erstellt. Er wurde jetzt verwendet.
    .help-desk = { $issuer } vom Helpdesk hat für Sie einen Link zur Wiederherstellung erstellt. Er wurde jetzt verwendet.
    .unnamed = Ein Administrator hat für Sie einen Link zur Wiederherstellung erstellt. Er wurde jetzt verwendet.
    .subject = Ihr Konto bei { $portal } wurde wiederhergestellt
    .note = Alle Ihre anderen Geräte wurden abgemeldet und vorhandene App-Passwörter entfernt.
notification-address-released = Eine frühere E-Mail-Adresse Ihres Kontos wurde freigegeben
    .text = { $name } kann jetzt für ein neues Konto verwendet werden.
notification-reset = Die zweiten Faktoren Ihres Kontos wurden entfernt
    .text = Alle Sitzungen sind beendet. Hatten Sie einen zweiten Faktor, bitten Sie { $contact } um einen Link zur Wiederherstellung.
notification-unblocked = Ihr Konto wurde entsperrt
    .text = Frühere Fehlversuche zählen nicht mehr.
notification-app-password-created = Für Ihr Konto wurde ein App-Passwort erstellt
    .text = Programme können mit „{ $name }“ jetzt Anwendungen in Ihrem Namen öffnen.
notification-admin-token-created = Für Ihr Konto wurde ein Admin-Token erstellt
    .text = Programme können mit „{ $name }“ jetzt Ihre Rolle verwenden.
notification-app-password-removed = Ein App-Passwort Ihres Kontos wurde entfernt
    .text = Programme, die „{ $name }“ verwenden, brauchen ein neues.
notification-used = Ihr Konto wurde verwendet
notification-digest = Weitere Änderungen an Ihrem Konto
    .text = Seit unseren letzten E-Mails ist Folgendes geschehen:
notification-occurrences = { $title }: { $count }-mal
notification-when = Wann: { $time }
notification-period = { $since } bis { $until }
notification-from = Von: { $source }
notification-provider = Passkey-Anbieter (nicht geprüft): { $name }
notification-admin = einem Administrator oder dem Helpdesk
notification-and-others = { $networks } und weiteren
notification-not-me = Das war ich nicht
    .effect = Mit dem Link können Sie sich überall abmelden und neue Anmeldemethoden aussetzen. Er funktioniert einmal, { $days } Tage lang.
    .restore = Sie können damit auch diese E-Mail-Adresse wiederherstellen.
notification-sign-in = Anmelden
notification-open-applications = Ihre Anwendungen öffnen

## Organisations: what people see

role-administrator = Administrator
role-help-desk = Helpdesk
role-auditor = Auditor
invitation-intro = Sie sind als { $address } zu { $portal } eingeladen.
    .inviter = { $inviter } hat Sie als { $address } zu { $portal } eingeladen.
notification-role-changed = Ihre Verwaltungsrolle wurde geändert
    .granted = Ihr Konto hat jetzt diese Rolle: { $role }.
    .revoked = Ihr Konto hat keine Verwaltungsrolle mehr.
notification-api-key-received = Ihnen wurde ein MFA-API-Schlüssel übergeben
    .text = Er beginnt mit { $prefix }. Der frühere Inhaber kennt das Secret weiterhin. Ersetzen Sie ihn deshalb durch einen neuen Schlüssel.
    .button = API-Schlüssel anzeigen
notification-api-key-created = Ein MFA-API-Schlüssel wurde erstellt
    .text = Er beginnt mit { $prefix }.
notification-token-assigned = Ihnen wurde ein Hardware-Token zugewiesen
    .text = Es hat die Seriennummer { $serial }. Bestätigen Sie es, bevor Sie es verwenden.
    .button = Token bestätigen
hardware-token-name = Token { $serial }

## Imported files. Names of columns and fields are not translated.

import-line = Zeile { $line }
import-column = Spalte { $number }
import-invalid-value = Der Wert von „{ $field }“ fehlt oder ist ungültig.
import-empty = Die Datei hat keine Einträge.
import-too-many = Die Datei hat mehr als { $count } Einträge. Teilen Sie sie auf.
import-too-many-cells = Die Zeile hat mehr Werte, als die Datei Spalten hat.
import-too-many-columns = Die Zeile hat mehr als { $count } Werte. Löschen Sie die Spalten, die nicht gebraucht werden.
import-not-utf-8 = Der Text ist nicht in UTF-8 codiert, sodass Zeichen verloren gingen. Speichern Sie die Datei als UTF-8. Wählen Sie in Excel den Dateityp „CSV UTF-8“.
import-open-quote = Ein Anführungszeichen wird geöffnet und nie geschlossen.
