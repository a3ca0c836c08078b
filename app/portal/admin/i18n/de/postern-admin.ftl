## Imported files. Names of columns and fields are not translated.

import-no-address-column = Die Liste hat keine Spalte mit E-Mail-Adressen. Nennen Sie diese Spalte in der ersten Zeile „email“.
import-no-address = Die E-Mail-Adresse fehlt.
import-invalid-address = „{ $value }“ ist keine gültige E-Mail-Adresse.
import-lost-letters = „{ $value }“ enthält ein Fragezeichen, das beim Export vermutlich einen Buchstaben wie ü ersetzt hat. Exportieren Sie die Datei noch einmal als UTF-8, in PowerShell mit -Encoding UTF8.
import-invalid-user-name = „{ $value }“ ist kein gültiger Benutzername. Ein Benutzername hat bis zu 20 Buchstaben (a–z), Ziffern, Punkte, Bindestriche und Unterstriche.
import-invalid-language = „{ $value }“ ist keine Sprache von Postern. Verwenden Sie en, fr oder de, oder lassen Sie die Zelle leer.
import-date-with-time = „{ $value }“ hat eine Uhrzeit, aber keine Zeitzone. Schreiben Sie nur den letzten Tag des Zugangs, zum Beispiel 2030-03-31.
import-misspelt-column = Die Spalte „{ $column }“ scheint den Zugang zu begrenzen, aber Postern würde sie nicht lesen. Setzen Sie ihre Werte in eine einzige Spalte namens „{ $name }“, oder löschen Sie sie.
import-unknown-status = Der Status „{ $value }“ ist unbekannt. Verwenden Sie „active“ oder „suspended“ oder löschen Sie die Spalte.
import-too-large = Die Datei ist größer als { $mebibytes } MiB. Teilen Sie sie in kleinere Dateien auf.
import-date-ambiguous = „{ $value }“ kann mehr als ein Datum bedeuten, weil die Spalte nicht zeigt, ob Tag, Monat oder Jahr zuerst steht. Schreiben Sie jedes Datum wie 2030-03-31.
import-dates-mixed = „{ $value }“ ist nicht lesbar, weil Tag, Monat und Jahr in dieser Spalte nicht überall in derselben Reihenfolge stehen. Schreiben Sie jedes Datum wie 2030-03-31.
import-invalid-group = „{ $name }“ ist kein Gruppenname. Ein Name hat bis zu 32 Buchstaben von a bis z, Ziffern, Punkte, Binde- und Unterstriche und keine Leerzeichen.
    .in-list = „{ $name }“ ist kein Gruppenname. Ein Name hat bis zu 32 Buchstaben von a bis z, Ziffern, Punkte, Binde- und Unterstriche und keine Leerzeichen. Trennen Sie Gruppen mit Kommas.
import-skipped-inactive = Übersprungen, weil die Person in der Liste als inaktiv, beurlaubt oder ausgeschieden geführt wird.
import-skipped-no-address = Übersprungen, weil die Person keine E-Mail-Adresse hat.
import-skipped-has-role = Übersprungen, weil die Person eine Verwaltungsrolle hat. Um ihr Konto zu ändern, öffnen Sie ihre Seite in der Konsole.
import-skipped-has-account = Übersprungen, weil die Person schon ein Konto hat. Dieses Konto bleibt unverändert.
import-groups-given = Die eingeladenen Personen sind in diesen Gruppen: { $groups }
import-groups-created = Neue Gruppen, die erstellt wurden: { $groups }
import-groups-removed = Erneut eingeladene Personen haben diese Gruppen verloren, die nur in ihrer früheren Einladung standen: { $groups }
import-external = Diese Adressen gehören nicht zu den Domains Ihrer Organisation. Prüfen Sie ihre Schreibweise: { $addresses }
import-random-user-names = Personen, die einen zufällig erzeugten Benutzernamen erhalten: { $count }. Um die Benutzernamen selbst zu wählen, füllen Sie in der Datei die Spalte „username“ aus. Bis zur ersten Anmeldung einer Person können Sie den Benutzernamen auch auf ihrer Seite ändern.
import-ignored-columns = Ignorierte Spalten: { $columns }
import-more-entries = und { $count } weitere
import-listed-before = „{ $value }“ ist schon aufgeführt ({ $place }).
import-name-in-list = Eine andere Person in der Liste erhält den Benutzernamen „{ $name }“ ({ $place }). Wählen Sie einen anderen Benutzernamen.
import-address-reserved = Diese E-Mail-Adresse ist reserviert, weil sie früher zu einem anderen Konto gehörte. Um die Adresse trotzdem zu verwenden, geben Sie sie zuerst in der Konsole oder mit „postern accounts release-address“ frei.
import-name-taken = Der Benutzername ist vergeben.
import-more-problems = Weitere Probleme: { $count }
address-list-too-long = Die Liste ist zu lang. Fügen Sie bis zu { $count } Adressen ein oder importieren Sie eine Datei.
address-list-unreadable = „{ $value }“ ist nicht lesbar. Schreiben Sie ada@example.org oder Ada King <ada@example.org>. Wenn dies eine Tabelle ist, benennen Sie ihre Spalten in der ersten Zeile, etwa „email“ und „name“.
address-list-with-name = Wenn Sie mehrere Personen auf einmal einladen, lassen Sie Name und Benutzername leer.

## Admin console

admin-reason-disabled = Das Konto ist deaktiviert.
admin-invitation-report = Eingeladen: { $count }.
    .already-invited = Schon eingeladen: { $count }.
    .have-account = Schon mit Konto: { $count }.
    .inactive = Inaktiv oder ohne Adresse: { $count }.
admin-refusal-forbidden = Dafür haben Sie keine Berechtigung.
admin-refusal-not-with-token = Ein Admin-Token kann keine Rolle vergeben. Ein Konto mit einer Rolle kann es nur deaktivieren und sonst nicht ändern. Verwenden Sie die Konsole oder die Kommandozeile.
admin-refusal-own-account = Mit Ihrem eigenen Konto können Sie das hier nicht tun. Verwenden Sie Ihre Seiten „Sicherheit“ und „Profil“ oder die Kommandozeile, oder fragen Sie einen anderen Administrator.
admin-refusal-no-account = Dieses Konto gibt es nicht.
admin-refusal-ambiguous = Mehrere Konten haben oder hatten diese Adresse. Verwenden Sie einen Benutzernamen oder eine ID.
admin-refusal-former-address = Diese E-Mail-Adresse gehörte früher zu einem Konto, jetzt aber nicht mehr. Um dieses Konto zu ändern, geben Sie seinen Benutzernamen oder seine aktuelle Adresse an.
admin-refusal-unknown-approval-code = Dieser Freigabecode passt zu keinem Passkey der Person. Lassen Sie sich den Code noch einmal vorlesen.
admin-refusal-no-invitation = Für diese Adresse gibt es keine Einladung.
admin-refusal-administrators-invitation = Diese Einladung stammt von einem Administrator. Sie können sie erneut senden, aber nur ein Administrator kann sie ändern oder widerrufen.
admin-refusal-outside-address = Sie können nur Adressen ohne „+“ in den Domains Ihrer Organisation einladen. Bitten Sie einen Administrator, diese Person einzuladen.
admin-refusal-forbidden-columns = Nur ein Administrator kann Gruppen oder Benutzernamen vergeben. Entfernen Sie die Spalten „groups“ und „username“ aus der Datei oder bitten Sie einen Administrator, sie zu importieren.
admin-refusal-no-api-key = Diesen API-Schlüssel gibt es nicht.
admin-refusal-api-key-ended = Dieser API-Schlüssel wurde deaktiviert oder ersetzt und kann weder freigegeben noch geändert werden.
admin-refusal-api-key-rotating = Dieser API-Schlüssel wird gerade ausgetauscht, und Postern hat noch nicht alle Benutzer des Dienstes vom alten zum neuen Schlüssel verschoben. Schließen Sie zuerst den Austausch ab.
admin-refusal-api-key-owner-disabled = Das Konto des Inhabers ist deaktiviert. Übergeben Sie den Schlüssel, oder aktivieren Sie zuerst das Konto.
admin-refusal-api-key-recipient = Wählen Sie eine aktive Person, die ihre E-Mail-Adresse bestätigt hat.
admin-refusal-api-key-same-owner = Dieser Person gehört der API-Schlüssel bereits. Wählen Sie eine andere.
admin-refusal-service-name = Geben Sie für den Dienst einen Namen mit höchstens { $max } Zeichen ein, ohne Link oder Domain.
admin-refusal-daily-limit = Geben Sie ein Tageslimit von 0 bis { $max } ein.
admin-refusal-too-many-api-keys = Diese Person hat die Höchstzahl an API-Schlüsseln erreicht. Wählen Sie eine andere.
admin-refusal-end-date = „{ $value }“ ist kein gültiges Enddatum. Geben Sie ein Datum wie 2030-03-31 ein.
    .missing = Geben Sie das Enddatum mit Tag, Monat und Jahr ein.
    .in-past = Das Enddatum darf nicht in der Vergangenheit liegen. Um den Zugriff sofort zu beenden, deaktivieren Sie das Konto.
    .own = Sie können Ihr eigenes Enddatum weder hinausschieben noch entfernen. Wenden Sie sich an einen anderen Administrator.
    .passed = Das Enddatum dieses Kontos ist verstrichen. Ändern oder entfernen Sie es und aktivieren Sie dann das Konto.
    .role = Diese Person hat eine Rolle, daher kann eine Einladung ihr Enddatum nicht ändern. Ändern Sie es in ihrem Konto.
admin-refusal-last-administrator = Das Portal muss mindestens einen Administrator ohne Enddatum behalten, und dies ist der letzte. Machen Sie zuerst eine andere Person zum Administrator und bestätigen Sie deren Konsolen-Passkey.
admin-refusal-name-from-directory = Dieser Name stammt aus dem Verzeichnis. Ändern Sie ihn dort.
admin-refusal-disabled-by-directory = Das Verzeichnis hat dieses Konto deaktiviert. Aktivieren Sie die Person dort oder heben Sie zuerst die Verknüpfung auf.
admin-refusal-still-in-directory = Diese Person ist im Verzeichnis noch aktiv. Entfernen Sie sie zuerst aus dem Verzeichnis, oder deaktivieren Sie stattdessen ihr Konto in Postern.
admin-refusal-too-many-emails = An dieses Postfach wurden zu viele Einladungen oder Erinnerungen gesendet. Nächster möglicher Versuch: { $time }.
admin-refusal-too-many-unlocks = Dieses Konto wurde innerhalb von 24 Stunden dreimal entsperrt. Wenden Sie sich an einen Administrator oder warten Sie. Nächster Versuch: { $time }.
admin-refusal-too-many = Ein Konto kann in höchstens 32 Gruppen sein.
admin-refusal-invalid-file = Nichts wurde gespeichert. Beheben Sie diese Probleme und versuchen Sie es dann noch einmal:
admin-refusal-interrupted = Postern hat bei { $entry } abgebrochen. Alles, was in der Liste davor steht, wurde erledigt: { $done } von { $total }. Senden Sie dieselbe Liste noch einmal, um den Vorgang abzuschließen. Postern überspringt, was schon erledigt ist.
    .outage = Der Speicher ist ausgefallen. Daher weiß Postern nicht, ob diese Einträge gespeichert wurden: { $entries }
    .done = Erledigt: { $entries }
    .not-done = Nicht erledigt: { $entries }
admin-refusal-address-taken = Für diese Adresse gibt es schon ein Konto.
admin-refusal-address-not-reserved = Diese Adresse ist nicht reserviert, daher gibt es nichts freizugeben.
admin-refusal-other = Die Anfrage wurde abgelehnt ({ $code }).
admin-refusal-changed-since-preview = Nichts wurde gespeichert, weil sich seit der Vorschau etwas geändert hat und das Ergebnis jetzt anders wäre. Prüfen Sie die Änderungen noch einmal.
admin-refusal-no-group = Die Gruppe { $name } gibt es nicht. Prüfen Sie den Namen, oder erstellen Sie zuerst die Gruppe.
admin-refusal-group-name = Die Gruppe { $name } gibt es bereits.
admin-refusal-too-many-groups = Es kann höchstens { $count } Gruppen geben.

## Departures

departure-stays-signed-in = { $people ->
        [one] Die Person bleibt möglicherweise bei { $names } angemeldet. Dort ist kein Back-Channel-Logout eingerichtet, daher kann Postern sie nicht abmelden. Beenden Sie ihre Sitzungen dort selbst.
       *[other] Die Personen bleiben möglicherweise bei { $names } angemeldet. Dort ist kein Back-Channel-Logout eingerichtet, daher kann Postern sie nicht abmelden. Beenden Sie ihre Sitzungen dort selbst.
    }
departure-knows-passwords = { $people ->
        [one] Die Person erhält keine Codes mehr für diese gemeinsamen Konten, kennt aber vielleicht deren Passwörter. Ändern Sie diese: { $names }.
       *[other] Die Personen erhalten keine Codes mehr für diese gemeinsamen Konten, kennen aber vielleicht deren Passwörter. Ändern Sie diese: { $names }.
    }
departure-applications = { $people ->
        [one] Die Person verliert den Zugang zu { $names }.
       *[other] Zusammengenommen verlieren die Personen den Zugang zu { $names }.
    }
departure-groups = { $people ->
        [one] Die Person wird aus { $names } entfernt.
       *[other] Zusammengenommen werden die Personen aus { $names } entfernt.
    }
departure-sessions = { $count ->
        [one] { $number } Sitzung endet.
       *[other] { $number } Sitzungen enden.
    }
departure-app-passwords = Diese App-Passwörter wurden kürzlich verwendet. Die Programme, die sie verwenden, fallen aus: { $names }.
departure-admin-tokens = Diese Admin-Tokens werden widerrufen. Die Programme, die sie verwenden, fallen aus: { $names }.
departure-invitations = { $count ->
        [one] { $number } offene Einladung wird ebenfalls ungültig. Die eingeladene Person behält ihren Namen und ihre Gruppen und kann erneut eingeladen werden.
       *[other] { $number } offene Einladungen werden ebenfalls ungültig. Die eingeladenen Personen behalten ihre Namen und Gruppen und können erneut eingeladen werden.
    }
departure-enrolling = Diese Personen haben eine Einladung angenommen, die ungültig wird, und noch keinen zweiten Faktor. Ihre Konten werden daher deaktiviert, bis jemand sie wieder aktiviert: { $names }.
departure-recovery-links = Links zur Wiederherstellung, die mit diesem Zugang erstellt wurden, werden ungültig.
departure-knows-secrets = Die TOTP-Geheimnisse dieser gemeinsamen Konten hat eine ausscheidende Person eingegeben, die weiterhin Codes berechnen könnte. Ersetzen Sie diese: { $names }.
