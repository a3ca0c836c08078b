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
report-secure-mailbox = Ändern Sie zuerst das Passwort Ihres E-Mail-Kontos, denn wer Ihre E-Mails lesen kann, kann auch die Anmeldecodes verwenden, die wir Ihnen senden.
report-ask-support = Wird bei der Anmeldung ein zweiter Faktor verlangt, der nicht Ihnen gehört, oder können Sie sich etwas nicht erklären, wenden Sie sich an { $contact }.
report-factor-suspended = Die Methode „{ $name }“ wurde ausgesetzt.
report-key-unconfirmed = Der Passkey „{ $name }“ öffnet die Verwaltungskonsole nicht mehr.
report-check-account = Melden Sie sich an und prüfen Sie Ihre Anmeldemethoden und Ihre letzten Aktivitäten.
    .used-method = Melden Sie sich an und prüfen Sie alle Ihre Methoden, MFA-API-Schlüssel und Einladungen, auch die älteren. Der Eindringling kann einige davon hinzugefügt haben.
    .removed-method = Für die gemeldete Anmeldung wurde eine Methode verwendet, die inzwischen entfernt wurde. Der Eindringling kann aber weitere hinzugefügt haben. Melden Sie sich an und prüfen Sie alle Ihre Methoden, MFA-API-Schlüssel und Einladungen, auch die älteren.

## Emails

mail-greeting = Guten Tag, { $name }!
    .unnamed = Guten Tag!
mail-colon = :
mail-footer = Von { $host } an { $address } gesendet.
    .service = Von { $portal } für { $service } gesendet.
mail-help = Brauchen Sie Hilfe? Wenden Sie sich an { $contact }.
mail-unexpected = Haben Sie das nicht erwartet?
mail-method = Anmeldemethode
    .passkey = Passkey
    .app = Authenticator-App
    .token = Hardware-Token
    .codes = Wiederherstellungscodes
    .added-together = Zur selben Zeit hinzugefügt
    .added-just-before = Weniger als eine Minute zuvor hinzugefügt
mail-contact = Wenden Sie sich an { $contact }.
    .either = Wenden Sie sich an { $person } oder { $contact }.
    .urgent = Wenden Sie sich sofort an { $contact }. Vielleicht verwendet jemand anderes Ihr Konto.
mail-continue = Weiter im Browser
mail-code = Geben Sie diesen Code ein:
    .subject = { $code } ist Ihr Code
    .validity = Der Code ist { $duration } lang gültig. Sie können ihn einmal verwenden, und nur in dem Browser, in dem Sie ihn angefordert haben. Geben Sie ihn nicht weiter.
    .service-heading = Ihr Bestätigungscode
    .service-validity = Der Code ist { $duration } lang gültig und kann einmal verwendet werden. Geben Sie ihn nicht weiter.
    .unexpected = Ignorieren Sie diese E-Mail. Vielleicht hat sich jemand bei der Adresse vertippt.
mail-code-confirm-address = E-Mail-Adresse bestätigen
mail-code-sign-in = Anmelden
mail-code-step-up = Änderung an Ihrem Konto bestätigen
    .unexpected = Vielleicht benutzt jemand einen Browser, in dem Sie angemeldet sind. Melden Sie sich selbst an und melden Sie alle anderen Geräte ab.
mail-code-change-address = E-Mail-Adresse ändern
mail-code-api-keys = MFA-API-Schlüssel verwalten
mail-code-disable-api-key = MFA-API-Schlüssel deaktivieren
mail-api-key-prefix = MFA-API-Schlüssel: { $prefix }…
mail-daily-limit = Ein Dienst hat sein Limit für E-Mail-Codes erreicht
    .new-browsers = { $service } hat 80 % der E-Mail-Codes gesendet, die pro Tag erlaubt sind. Der Rest ist für Personen reserviert, die sich im selben Browser schon einmal bei dem Dienst angemeldet haben.
    .all = { $service } hat alle E-Mail-Codes gesendet, die pro Tag erlaubt sind. Vorerst erhält niemand mehr einen Code für die Anmeldung bei diesem Dienst.
    .until = Das Limit wird zurückgesetzt: { $time }
    .note = Ein Administrator kann das Limit in der Verwaltungskonsole erhöhen. Prüfen Sie zuerst, ob Fremde das Anmeldeformular des Dienstes missbrauchen.
mail-api-key-rotated = Ein MFA-API-Schlüssel wurde ersetzt
    .text = Der unten genannte MFA-API-Schlüssel wurde ersetzt und funktioniert nicht mehr. Der neue Schlüssel beginnt mit { $prefix }. Die Nutzer, die mit dem alten Schlüssel registriert wurden, werden auf den neuen übertragen.
    .backups = Bewahren Sie das alte API-Secret auf, solange es Sicherungen aus der Zeit vor dieser Änderung gibt. Die Nutzer in diesen Sicherungen lassen sich nur mit dem alten Secret entschlüsseln.
    .email-codes = Der neue Schlüssel sendet erst dann E-Mail-Codes, wenn ein Administrator es erlaubt.
    .unexpected = Wenden Sie sich sofort an { $contact }. Vielleicht kennt jemand anderes Ihr API-Secret. In den nächsten 30 Tagen kann ein Administrator die Nutzer Ihres Schlüssels mit dem alten Secret für Sie zurückholen.
mail-orphaned-api-keys = Die MFA-API-Schlüssel einer früheren Adresse wurden ausgesetzt
    .text = Die folgenden MFA-API-Schlüssel gehören zu einer E-Mail-Adresse, die nicht mehr mit Ihrem Konto verknüpft ist. Deshalb funktionieren sie nicht mehr.
    .note = Um sie wieder zu verwenden, wenden Sie sich an { $contact }.
mail-departures = Prüfen Sie, was von ausscheidenden Personen abhängt
    .text = Wenn der Zugang einer Person endet, fallen die Dienste und Skripte aus, die ihre Zugangsdaten verwenden, und ihre Einladungen werden ungültig. Das betrifft diese Personen:
    .disabled = Das Konto von { $address } wurde deaktiviert
    .deleted = Das Konto von { $address } wurde gelöscht
    .end-date = { $address } hat Zugang bis einschließlich { $day }
    .fact = { $label }: { $number }
    .api-keys = MFA-API-Schlüssel
    .app-passwords = Verwendete App-Passwörter
    .admin-tokens = Admin-Tokens
    .invitations = Offene Einladungen
    .enrolling = Eingeladene, die noch keinen zweiten Faktor haben und den Zugang ebenfalls verlieren
    .shared-accounts = Gemeinsame Konten
    .others = { $count ->
        [one] Dasselbe gilt für { $number } weitere Person.
       *[other] Dasselbe gilt für { $number } weitere Personen.
    }
    .button = Personen anzeigen
    .advice = Damit ein Dienst weiterläuft, übergeben Sie seinen MFA-API-Schlüssel an jemand anderen, oder geben Sie ihm das App-Passwort oder das Admin-Token einer anderen Person. Ändern Sie die Passwörter der gemeinsamen Konten, die auf der Seite einer deaktivierten Person stehen.
mail-role-alert = Der Zugang zur Verwaltungskonsole wurde geändert
    .granted = { $address } hat eine Rolle in der Verwaltungskonsole erhalten.
    .key = { $address } kann die Verwaltungskonsole jetzt mit einem weiteren Passkey öffnen.
    .enabled = Das Konto von { $address } wurde wieder aktiviert.
    .extended = Das Konto von { $address } wurde verlängert: Sein Enddatum wurde verschoben oder entfernt.
    .unlinked = Das Konto von { $address } wurde vom Verzeichnis getrennt. Es bleibt jetzt auch dann aktiv, wenn diese Person aus dem Verzeichnis entfernt wird.
    .role = Rolle: { $role }
    .actor = Geändert von: { $name }
    .button = Diese Person anzeigen
    .unexpected = Deaktivieren Sie das Konto von { $address }.
mail-api-key = Ihr MFA-API-Schlüssel
    .text = Aktivieren Sie innerhalb von { $hours } Stunden diesen Schlüssel:
    .note = Wenn Sie den Schlüssel aktivieren, zeigen wir Ihnen das zugehörige API-Secret. Sie sehen es nur dieses eine Mal.
    .unexpected = Ignorieren Sie diese E-Mail. Der Schlüssel wird dann gelöscht.
mail-invitation = Sie sind eingeladen
    .subject = { $inviter } hat Sie zu { $portal } eingeladen
    .subject-unnamed = Ein Administrator hat Sie zu { $portal } eingeladen
    .text = { $inviter } hat Sie zu { $portal } eingeladen. Mit einem Konto melden Sie sich bei allen Ihren Anwendungen an.
    .help-desk = { $inviter } vom Helpdesk hat Sie zu { $portal } eingeladen. Mit einem Konto melden Sie sich bei allen Ihren Anwendungen an.
    .unnamed = Ein Administrator hat Sie zu { $portal } eingeladen. Mit einem Konto melden Sie sich bei allen Ihren Anwendungen an.
    .no-applications = Ein Administrator hat Sie zu { $portal } eingeladen.
    .button = Einladung annehmen
    .validity = Sie können den Link einmal verwenden, und zwar bis { $time }. Leiten Sie diese E-Mail nicht weiter: Wer den Link hat, kann sich in Ihrem Namen anmelden.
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
    .text = Wenn Ihr App-Passwort „{ $name }“ abläuft, verlieren die Programme, die es verwenden, den Zugriff. Erstellen Sie ein neues App-Passwort und tragen Sie es in jedem dieser Programme ein.
    .button = App-Passwort erstellen
mail-admin-token-expires = Ihr Admin-Token läuft bald ab
    .text = Wenn Ihr Admin-Token „{ $name }“ abläuft, verlieren die Programme, die es verwenden, den Zugriff. Erstellen Sie ein neues Token und tragen Sie es in jedem dieser Programme ein.
    .button = Tokens verwalten
mail-expires = Läuft ab: { $time }
    .note = Dies ist die einzige Erinnerung.
mail-directory-alert = Änderungen aus dem Verzeichnis warten auf Bestätigung
    .text = Der Abgleich mit Ihrem Verzeichnis hat Änderungen gefunden, die ein Fehler sein könnten, und hält sie zurück, bis ein Administrator sie bestätigt. Bis dahin behalten ausgeschiedene Personen möglicherweise ihren Zugriff, und anderen fehlt möglicherweise der Zugriff, den sie brauchen.
    .waiting = Wartende Änderungen: { $number }
    .button = Änderungen prüfen
    .reminder = Sie erhalten jeden Tag eine Erinnerung, solange die Änderungen zurückgehalten werden.
mail-backup-alert = Die Sicherungen schlagen seit einem Tag fehl
    .write = Dieses Portal kann seit mindestens einem Tag keine Sicherung erstellen. Wenn sein Server jetzt ausfällt, können die Änderungen seit der letzten Sicherung verloren gehen.
    .upload = Dieses Portal kann seine Sicherungen seit mindestens einem Tag nicht hochladen. Wenn sein Server jetzt ausfällt, können die Änderungen seit dem letzten Hochladen verloren gehen.
    .since = Erster Fehlschlag: { $time }
    .button = Verwaltungskonsole öffnen
    .cause = Um die Ursache zu finden, führen Sie auf dem Server „sudo postern-admin doctor“ oder in seinem Container „postern doctor“ aus, oder leiten Sie diese E-Mail an die Person weiter, die ihn betreibt.
    .once = Das Portal versucht es weiter, sendet Ihnen aber keine Erinnerung.
mail-restored = Prüfen Sie Ihr Konto nach einer Wiederherstellung
    .text = Dieses Portal wurde aus einer Sicherung wiederhergestellt (Stand: { $as_of }). Spätere Änderungen an Ihrem Konto können verloren gegangen sein.
    .note = Melden Sie sich an und öffnen Sie die Seite „Sicherheit“. Entfernen Sie Anmeldemethoden, die Sie nicht mehr verwenden, und ergänzen Sie fehlende Methoden, Wiederherstellungscodes und App-Passwörter. Wenn Sie den Tresor verwenden, prüfen Sie, ob Ihre neuesten Einträge noch da sind.
mail-test = Test-E-Mail
    .text = Dies ist ein Test. Wenn Sie ihn lesen, kann das Portal E-Mails senden.
    .button = Zum Portal

## Notification emails

notification-enrolled = Ihrem Konto wurde eine Anmeldemethode hinzugefügt
    .text = Sie können die unten genannte Methode ab jetzt beim Anmelden verwenden.
    .caption = Hinzugefügt am { $time }
    .codes = Falls Sie Wiederherstellungscodes erhalten haben, bewahren Sie sie sicher auf. Damit können Sie sich anmelden, wenn Sie diese Methode verlieren.
    .question = Haben Sie diese Methode nicht hinzugefügt?
    .signed-out = Ihre anderen Geräte wurden abgemeldet. Melden Sie sich dort neu an und bestätigen Sie mit dieser Methode.
notification-kept = Eine ausgesetzte Anmeldemethode funktioniert wieder
    .text = Die unten genannte Methode wurde auf der Seite „Sicherheit“ geprüft und behalten. Sie können sich also wieder damit anmelden.
notification-welcome = Ihr Konto ist bereit
    .subject = Willkommen bei { $portal }
    .text = Sie haben Ihre erste Anmeldemethode hinzugefügt. Melden Sie sich damit unter { $host } an.
notification-renamed = Eine Anmeldemethode Ihres Kontos wurde umbenannt
    .text = Die unten genannte Anmeldemethode wurde umbenannt. Den neuen Namen finden Sie auf der Seite „Sicherheit“.
notification-removed = Eine Anmeldemethode wurde aus Ihrem Konto entfernt
    .text = Mit der unten genannten Methode können Sie sich nicht mehr anmelden. Andere Browser, die damit angemeldet waren, wurden abgemeldet.
    .caption = Entfernt
notification-cloned = Ein Passkey Ihres Kontos wurde möglicherweise kopiert
    .text = Wir haben den unten genannten Passkey abgelehnt, weil ihn jemand kopiert haben könnte. Ein Passkey hat einen Zähler, der bei jeder Verwendung steigt. Diesmal ist der Zähler nicht gestiegen, was auf eine Kopie hindeuten kann. Wenn Sie keinen anderen Grund kennen, entfernen Sie den Passkey aus Ihrem Konto.
notification-became-synced = Ein Passkey Ihres Kontos kann jetzt synchronisiert werden
    .text = Ihr Passwortmanager kann den unten genannten Passkey jetzt auf Ihre anderen Geräte übertragen.
notification-vault-linked = Ihr Passkey entsperrt jetzt einen Tresor
    .text = Der unten genannte Passkey wurde zum Entsperren eines Tresors eingerichtet. Wenn Sie das waren, müssen Sie nichts tun. Andernfalls entsperrt der Passkey Ihren eigenen Tresor vielleicht nicht mehr, denn ein Passkey kann nur einen Tresor entsperren. Entsperren Sie Ihren Tresor dann mit dem Geheimcode und wählen Sie den Passkey in den Einstellungen des Tresors erneut aus.
notification-vault-unlinked = Ihr Passkey entsperrt keinen Tresor mehr
    .text = Der unten genannte Passkey entsperrt Ihren Tresor nicht mehr, Sie können sich aber weiterhin damit anmelden. Den Tresor entsperren Sie mit seinem Geheimcode oder einem anderen Passkey.
notification-account-created = Ihr Konto wurde angelegt
    .text = Vorerst kann sich jeder, der Ihre E-Mails lesen kann, bei Ihrem neuen Konto anmelden. Fügen Sie einen Passkey oder eine Authenticator-App hinzu, um das zu verhindern.
    .methods = Ihr neues Konto hat die folgenden Anmeldemethoden.
notification-signed-in = Jemand hat sich in einem neuen Browser angemeldet
    .text = Jemand hat sich in einem Browser, den wir nicht kennen, bei Ihrem Konto angemeldet. Wenn Sie das waren, müssen Sie nichts tun.
notification-stays-signed-in = Dieser Browser bleibt bis { $time } angemeldet.
notification-codes-renewed = Sie haben neue Wiederherstellungscodes
    .text = Für Ihr Konto wurden neue Wiederherstellungscodes erstellt. Ältere Codes funktionieren nicht mehr.
notification-recovery-used = Ein Wiederherstellungscode wurde verwendet
    .text =
        { $count ->
            [0] Ihr letzter Wiederherstellungscode ist verbraucht. Erstellen Sie auf der Seite „Sicherheit“ neue Codes.
            [one] Sie haben noch { $count } Wiederherstellungscode. Erstellen Sie auf der Seite „Sicherheit“ neue Codes.
           *[other] Sie haben noch { $count } Wiederherstellungscodes.
        }
notification-address-changed = Die E-Mail-Adresse Ihres Kontos wurde geändert
    .text = Die E-Mail-Adresse Ihres Kontos lautet jetzt { $address }. Ihre anderen Browser und Geräte wurden abgemeldet.
    .replaced = Mit der Adresse, an die diese E-Mail ging, können Sie sich nicht mehr anmelden. Ihr Konto hat jetzt eine andere Adresse, die wir hier gekürzt haben: { $address }. Ihre anderen Browser und Geräte wurden abgemeldet.
notification-address-restored = Die Änderung der E-Mail-Adresse Ihres Kontos wurde rückgängig gemacht
    .text = Ihr Konto hat wieder seine frühere E-Mail-Adresse ({ $address }), weil uns von dieser Adresse gemeldet wurde, dass die Änderung nicht gewollt war. Sie können sich nur noch mit dieser Adresse anmelden, und alle Geräte wurden abgemeldet.
notification-wrong-answers = Fünf fehlgeschlagene Versuche, sich bei Ihrem Konto anzumelden
    .text = Jemand ist fünfmal in Folge am zweiten Schritt der Anmeldung bei Ihrem Konto gescheitert. Wenn Sie das nicht waren, kann jemand anderes Ihre E-Mails lesen oder verwendet einen Browser, in dem Sie angemeldet sind. Ändern Sie das Passwort Ihres E-Mail-Kontos und wählen Sie dann unten „Das war ich nicht“.
notification-factor-locked = Ein zweiter Faktor Ihres Kontos ist gesperrt
    .text = Wir haben die unten genannte Anmeldemethode nach zu vielen Fehlversuchen in Folge gesperrt. Um sie zu entsperren, melden Sie sich mit einer anderen Methode oder einem Wiederherstellungscode an. Stammen die Versuche nicht von Ihnen, ändern Sie das Passwort Ihres E-Mail-Kontos: Jemand anderes kann Ihre E-Mails lesen oder verwendet einen Browser, in dem Sie angemeldet sind.
notification-application-locked = Eine Anwendung ist für Ihr Konto gesperrt
    .text = Bei der Anmeldung bei „{ $name }“ wurden in Ihrem Namen zu viele falsche Codes eingegeben. Um die Anwendung zu entsperren, melden Sie sich im Portal an und wählen Sie sie unter „Ihre Anwendungen“.
    .unexpected = Vielleicht versucht jemand, Ihre Codes zu erraten. Wenden Sie sich vor dem Entsperren an { $contact }.
notification-sessions-ended = Sitzungen Ihres Kontos wurden beendet
    .text = Ein oder mehrere Geräte wurden von Ihrem Konto abgemeldet. Um Ihr Konto dort zu verwenden, müssen Sie sich neu anmelden.
notification-exported = Die Daten Ihres Kontos wurden exportiert
    .text = Eine Kopie Ihrer Kontodaten wurde heruntergeladen. Die Datei enthält Ihre Aktivitäten und die Namen Ihrer Anmeldemethoden, aber nichts, womit man sich anmelden kann.
notification-deleted = Ihr Konto wurde gelöscht
    .text = Ihr Konto und seine Anmeldemethoden wurden gelöscht. Falls Sie einen Tresor haben, wurde er nicht gelöscht. Das Audit-Protokoll des Portals behält seine Einträge über Sie, bis sie ablaufen.
notification-reported = Alle wurden von Ihrem Konto abgemeldet
    .used-method = Für die gemeldete Anmeldung wurde eine Methode verwendet, die weiterhin funktioniert, wie die Liste oben zeigt. Melden Sie sich an und entfernen Sie diese Methode. Sonst kann sich jemand damit erneut anmelden.
    .used-codes = Für die gemeldete Anmeldung wurde einer Ihrer Wiederherstellungscodes verwendet, und die übrigen funktionieren weiterhin. Melden Sie sich an und erstellen Sie neue Wiederherstellungscodes.
    .text = Sie oder jemand mit Zugriff auf Ihr Postfach haben in einer unserer E-Mails „Das war ich nicht“ gewählt.
    .unconfirmed = Passkey (öffnet die Verwaltungskonsole nicht mehr)
    .suspended = { $kind } (ausgesetzt)
    .still-works = { $kind } (weiterhin gültig)
notification-key-approved = Ein Passkey Ihres Kontos wurde freigegeben
    .text = Der unten genannte Passkey ist freigegeben. Sie können damit jetzt Anwendungen öffnen, die einen Passkey verlangen.
    .confirmed = Ein Administrator oder der Helpdesk hat bestätigt, dass der unten genannte Passkey Ihnen gehört. Falls Ihr Konto eine Verwaltungsrolle hat, öffnet dieser Passkey jetzt die Verwaltungskonsole.
notification-console-passkey-confirmed = Sie haben einen neuen Konsolen-Passkey
    .text = Der unten genannte Passkey öffnet jetzt die Verwaltungskonsole. Diese Änderung wurde mit einem anderen Ihrer Passkeys bestätigt.
notification-recovery-link-issued = Für Ihr Konto wurde ein Link zur Wiederherstellung erstellt
    .text = { $issuer } hat einen Link erstellt, mit dem Sie wieder in Ihr Konto gelangen. Sie erhalten von dieser Person den Link oder stattdessen einen befristeten Zugangscode.
    .help-desk = { $issuer } vom Helpdesk hat einen Link erstellt, mit dem Sie wieder in Ihr Konto gelangen. Sie erhalten von dieser Person den Link oder stattdessen einen befristeten Zugangscode.
    .unnamed = Ein Administrator hat einen Link erstellt, mit dem Sie wieder in Ihr Konto gelangen. Sie erhalten von dieser Person den Link oder stattdessen einen befristeten Zugangscode.
    .note = Der Link ist 24 Stunden lang gültig und kann einmal verwendet werden. Wir senden ihn nie per E-Mail.
notification-recovery-link-redeemed = Ihr Konto wurde wiederhergestellt
    .stopped = Wir haben gesperrt, was der Eindringling seit dem Hinzufügen dieser Methode erstellt haben könnte. Einladungen und Links zur Wiederherstellung aus dieser Zeit funktionieren nicht mehr, und MFA-API-Schlüssel aus dieser Zeit sind ausgesetzt, bis Sie sie prüfen. Prüfen Sie auch Ihre älteren API-Schlüssel, denn der Eindringling kann schon früher Zugriff gehabt haben.
    .text = { $issuer } hat für Sie einen Link zur Wiederherstellung erstellt. Mit diesem Link hat sich jetzt jemand bei Ihrem Konto angemeldet.
    .help-desk = { $issuer } vom Helpdesk hat für Sie einen Link zur Wiederherstellung erstellt. Mit diesem Link hat sich jetzt jemand bei Ihrem Konto angemeldet.
    .unnamed = Ein Administrator hat für Sie einen Link zur Wiederherstellung erstellt. Mit diesem Link hat sich jetzt jemand bei Ihrem Konto angemeldet.
    .subject = Ihr Konto bei { $portal } wurde wiederhergestellt
    .note = Alle Ihre anderen Geräte wurden abgemeldet und vorhandene App-Passwörter entfernt.
    .intruder = Sie haben uns mitgeteilt, dass jemand anderes Ihrem Konto eine Anmeldemethode hinzugefügt hat.
    .intruder-at = Sie haben uns mitgeteilt, dass jemand anderes Ihrem Konto eine Anmeldemethode hinzugefügt hat. Die früheste Methode, die Sie gemeldet haben, wurde am { $time } hinzugefügt.
notification-address-released = Eine frühere E-Mail-Adresse Ihres Kontos wurde freigegeben
    .text = Ihre frühere Adresse { $name } ist nicht mehr für Ihr Konto reserviert und kann jetzt für ein neues Konto verwendet werden.
notification-reset = Die zweiten Faktoren Ihres Kontos wurden entfernt
    .text = Ihre Passkeys, Authenticator-Apps, Hardware-Tokens und Wiederherstellungscodes wurden entfernt, und alle Ihre Geräte wurden abgemeldet. Falls Sie eine dieser Methoden hatten, bitten Sie { $contact } um einen Link zur Wiederherstellung, um sich wieder anzumelden.
notification-unblocked = Ihr Konto wurde entsperrt
    .text = Sie können wieder versuchen, sich anzumelden. Frühere Fehlversuche zählen nicht mehr.
notification-app-password-created = Für Ihr Konto wurde ein App-Passwort erstellt
    .text = Jedes Programm, das das neue App-Passwort „{ $name }“ kennt, kann jetzt in Ihrem Namen Anwendungen öffnen.
notification-admin-token-created = Für Ihr Konto wurde ein Admin-Token erstellt
    .text = Jedes Programm, das das neue Admin-Token „{ $name }“ kennt, kann jetzt in Ihrem Namen die Admin-API verwenden.
notification-app-password-removed = Ein App-Passwort Ihres Kontos wurde entfernt
    .text = Das App-Passwort „{ $name }“ funktioniert nicht mehr. Programme, die es verwendet haben, brauchen ein neues App-Passwort.
notification-used = Ihr Konto wurde verwendet
notification-digest = Weitere Änderungen an Ihrem Konto
    .text = Damit Sie nicht zu viele E-Mails erhalten, fassen wir zusammen, was seit unserer letzten Nachricht in Ihrem Konto geschehen ist:
    .stays = Mindestens einer dieser Browser bleibt bis { $time } angemeldet.
notification-occurrences = { $title }: { $count }-mal
notification-when = Wann: { $time }
notification-period = { $since } bis { $until }
notification-from = Von: { $source }
notification-provider = Passkey-Anbieter (nicht geprüft): { $name }
notification-admin = einem Administrator oder dem Helpdesk
notification-and-others = { $networks } und weiteren
notification-not-me = Das war ich nicht
    .effect = Mit dem Link können Sie alle Geräte abmelden und kürzlich hinzugefügte Anmeldemethoden aussetzen. Sie können ihn in den nächsten { $days } Tagen einmal verwenden.
    .restore = Sie können Ihr Konto damit auch wieder auf diese E-Mail-Adresse umstellen.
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
notification-set-up = Sie verwalten jetzt { $portal }
    .text = Sie haben mit dem Einrichtungslink das erste Administratorkonto angelegt. Ihr Passkey öffnet die Verwaltungskonsole.
    .button = Verwaltungskonsole öffnen
notification-api-key-received = Ihnen wurde ein MFA-API-Schlüssel übergeben
    .text = Der MFA-API-Schlüssel, der mit { $prefix } beginnt, gehört jetzt Ihnen. Der frühere Inhaber kennt das API-Secret weiterhin. Ersetzen Sie den Schlüssel deshalb durch einen neuen.
    .button = API-Schlüssel anzeigen
notification-api-key-created = Ein MFA-API-Schlüssel wurde erstellt
    .text = Ihr Konto hat einen neuen MFA-API-Schlüssel, der mit { $prefix } beginnt.
notification-token-assigned = Ihnen wurde ein Hardware-Token zugewiesen
    .text = Das Hardware-Token mit der Seriennummer { $serial } gehört jetzt Ihnen. Bevor Sie sich damit anmelden können, müssen Sie es mit zwei seiner Codes bestätigen.
    .button = Token bestätigen
hardware-token-name = Token { $serial }

## Imported files. Names of columns and fields are not translated.

import-line = Zeile { $line }
import-column = Spalte { $number }
import-invalid-value = Der Wert von „{ $field }“ fehlt oder ist ungültig.
import-empty = Die Datei hat keine Einträge.
import-too-many = Die Datei hat mehr als { $count } Einträge. Teilen Sie sie in kleinere Dateien auf.
import-too-many-cells = Die Zeile hat mehr Werte, als die Datei Spalten hat.
import-too-many-columns = Die Zeile hat mehr als { $count } Werte. Löschen Sie die Spalten, die nicht gebraucht werden.
import-not-utf-8 = Der Text ist nicht in UTF-8 codiert, sodass Zeichen verloren gingen. Speichern Sie die Datei als UTF-8. Wählen Sie in Excel den Dateityp „CSV UTF-8“.
import-open-quote = Ein Anführungszeichen wird geöffnet und nie geschlossen.

totp-secret =
    .form = Geben Sie das Geheimnis oder einen otpauth://-Link ein. Ein Geheimnis besteht nur aus den Buchstaben A bis Z und den Ziffern 2 bis 7. Prüfen Sie, ob Sie es ganz kopiert haben.
    .length = Ein Geheimnis hat 16 bis 205 Zeichen. Prüfen Sie, ob Sie es ganz kopiert haben.
    .counter = Dieses Geheimnis erzeugt zählerbasierte Codes (HOTP). Verwenden Sie ein Geheimnis für zeitbasierte Codes.
    .type = Dieses Geheimnis erzeugt besondere Codes, zum Beispiel für Steam Guard. Verwenden Sie ein Geheimnis für gewöhnliche zeitbasierte Codes.
    .export = Dieser Link enthält mehrere Geheimnisse. Geben Sie ein einzelnes Geheimnis oder dessen Link ein.
    .name = Der Anbieter- oder Kontoname in diesem Link hat mehr als 200 Zeichen.
    .algorithm = Der Link verwendet einen anderen Algorithmus als SHA1, SHA256 oder SHA512.
    .digits = Die Codes des Geheimnisses müssen 6, 7 oder 8 Ziffern haben.
    .period = Die Codes des Geheimnisses müssen 15 bis 255 Sekunden gültig sein.
