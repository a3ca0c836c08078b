## Page layout

layout-title = { $page } · { $portal }

## Durations

duration-seconds-short = { $count } s

## Vault

vault-title = Tresor
vault-heading = Ihr Tresor
vault-unused = Dieses Portal löscht einen Tresor, den { $days } Tage lang niemand geöffnet hat.
vault-no-scripts = Der Tresor braucht JavaScript
    .text = Ihr Browser ver- und entschlüsselt die Einträge selbst. Aktivieren Sie JavaScript für diese Website oder verwenden Sie das Programm open2fa.
vault-begin = Ihre Zwei-Faktor-Codes in einem Tresor
    .text = Ein Tresor ist eine Authenticator-App, die Sie in jedem Browser öffnen können. Was Sie hinzufügen, wird verschlüsselt, bevor es Ihr Gerät verlässt.
    .sign-in = Anmelden und Tresor erstellen
    .existing = Ich habe schon einen Tresor
vault-id = Geheimcode des Tresors
vault-open = Tresor öffnen
vault-scan = QR-Code scannen
vault-use-passkey = Für diesen Tresor verwenden
vault-create = Tresor erstellen
vault-locked = Ihr Tresor ist gesperrt
    .secret = Stattdessen den Geheimcode verwenden
vault-unlock-with-passkey = Mit Passkey entsperren
vault-not-yours = Nicht Ihr Tresor?
    .remove = Aus diesem Browser entfernen
vault-remove-copy = Offline-Kopie löschen?
    .text = Dieser Browser vergisst Ihren Passkey und löscht die verschlüsselten Kopien für die Offline-Nutzung. Auf dem Server ändert sich nichts.
    .confirm = Aus diesem Browser entfernen
vault-no-vault = Noch kein Tresor?
    .begin = Loslegen
vault-show-secret = Geheimcode erneut drucken oder speichern
    .text = Sie brauchen den Geheimcode, wenn Sie Ihre Passkeys verlieren.
    .button = Geheimcode anzeigen
vault-id-qr = QR-Code des Geheimcodes
vault-copy = Kopieren
vault-copied = Kopiert.
vault-not-copied = Ihr Browser hat das Kopieren nicht erlaubt. Markieren Sie den Text und kopieren Sie ihn selbst.
vault-download = Herunterladen
vault-id-file = tresor-geheimcode.txt
vault-print = Drucken
vault-saved = Ich habe ihn gespeichert
vault-sheet-title = Tresor bei { $portal }
vault-sheet-for = Geben Sie diesen Geheimcode auf der Seite „Tresor“ oder im Programm open2fa ein.
vault-search = Tresor durchsuchen
    .placeholder = Suchen
    .hint = Die Eingabetaste kopiert den ersten Code.
vault-countdown = Neue Codes in { $time }
vault-add = Eintrag hinzufügen
    .short = Hinzufügen
vault-menu = Menü
vault-exit = Zurück zum Portal
vault-order = Sortierung
    .issuer = Nach Dienst sortiert
    .account = Nach Konto sortiert
    .newest = Neueste zuerst
vault-entries = Einträge
vault-other-entries = Weitere Einträge
vault-list-hint = Wählen Sie einen Eintrag, um seinen Code zu kopieren.
vault-relink = Dieser Passkey entsperrt einen anderen Tresor
    .text = Ein Passkey kann nur einen Tresor entsperren. Wenn Sie diesen Passkey hier verwenden, entsperrt er den anderen Tresor nicht mehr. Für den anderen Tresor brauchen Sie dann dessen Geheimcode oder einen weiteren Passkey.
    .confirm = Für diesen Tresor verwenden
vault-offline = Auf diesem Gerät offline nutzen
    .text = Dieser Browser behält eine verschlüsselte Kopie Ihres Tresors, die beim Abmelden gelöscht wird. HOTP-Einträge liefern offline keine Codes.
    .persistent = Der Browser hat zugesagt, die Kopie aufzubewahren.
    .temporary = Der Browser hat nicht zugesagt, die Kopie aufzubewahren. Er kann sie löschen, wenn der Speicher knapp wird, und Safari tut das nach sieben Tagen ohne Besuch. Um das zu verhindern, fügen Sie diese Seite zum Home-Bildschirm hinzu oder installieren Sie sie als App.
vault-lock = Tresor sperren
vault-unlock = Entsperren Sie Ihren Tresor
    .text = Geben Sie den Geheimcode ein, den Sie gespeichert haben.
    .submit = Entsperren
    .sign-in = Anmelden und einen Passkey verwenden
    .passkey = Stattdessen den Passkey verwenden
    .dialog = Bestätigen Sie Ihre Identität
vault-unlock-reason =
    .confirm = Dieser Schritt kann Ihre Schlüssel offenlegen oder löschen. Deshalb fragen wir noch einmal nach Passkey oder Geheimcode, obwohl der Tresor geöffnet ist.
    .secret-only = Geben Sie Ihren Geheimcode ein, damit wir wissen, dass Sie den Tresor auch ohne diesen Passkey entsperren können.
    .use-share = Entsperren Sie Ihren Tresor, damit diese Seite Ihren Anteil lesen kann. Der Tresor wird danach sofort wieder gesperrt.
    .keep-share = Entsperren Sie Ihren Tresor, damit diese Seite Ihren Anteil hineinlegen kann. Der Tresor wird danach sofort wieder gesperrt.
    .remnant = Verwenden Sie den Geheimcode oder den Passkey, der diesen Tresor bisher entsperrt hat.
vault-show-typed = Geheimcode beim Tippen anzeigen
vault-scan-secret = QR-Code des Geheimcodes scannen
vault-save-secret = Speichern Sie Ihren Geheimcode
    .text = Wer diesen Geheimcode hat, kann Ihren Tresor entsperren. Bewahren Sie ihn sicher auf, denn wir können ihn nicht wiederherstellen.
vault-offer = Künftig mit einem Passkey entsperren?
    .text = Dann müssen Sie den Geheimcode nicht jedes Mal eingeben. Bewahren Sie ihn trotzdem auf, denn Sie brauchen ihn, wenn Sie Ihren Passkey verlieren.
    .accept = Meinen Passkey verwenden
    .decline = Jetzt nicht
vault-empty = Ihr Tresor ist leer
    .text = Wenn eine Website Sie bittet, eine Authenticator-App einzurichten, fügen Sie ihren QR-Code oder Einrichtungsschlüssel hier hinzu.
    .add = Ersten Eintrag hinzufügen
vault-none-found = Kein Eintrag passt zu Ihrer Suche
vault-all-entries = Alle Einträge
vault-shares = Quorum-Anteile
vault-share = Quorum-Anteil
vault-request-code = Code anfordern
vault-copy-code = Code { $code } für { $name } kopieren
vault-next = Danach: { $code }
vault-has-note = Hat eine Notiz
vault-more-label = Weitere Aktionen für { $name }
vault-entry-menu =
    .pin = Anheften
    .unpin = Nicht mehr anheften
    .trash = In den Papierkorb
vault-press = Nächster Code
vault-press-label = Nächster Code für { $name }
vault-edit = Bearbeiten
vault-no-name = Ohne Namen
vault-broken = Dieser Eintrag ist nicht lesbar
vault-entry-error-changed = Jemand hat diesen Eintrag nach dem Speichern verändert, oder er gehört zu einem anderen Tresor. Vertrauen Sie ihm nicht.
vault-entry-error-shape = Das Format des Eintrags ist unbekannt, oder ein Teil des Eintrags fehlt.
vault-entry-error-content = Der Eintrag enthält keinen Schlüssel, aus dem sich Codes erzeugen lassen. Vielleicht stammt er aus einer neueren Version des Portals.
vault-entry-error-superseded = Dies ist eine veraltete Kopie eines anderen Eintrags.
vault-key = Einrichtungsschlüssel
vault-key-hint = Sie können auch einen otpauth-Link oder Ihren Anteil an einem Quorum einfügen.
vault-sample = Beispielschlüssel verwenden
vault-picture = QR-Code aus einem Bild lesen
vault-picture-hint = Sie können auch einen Screenshot einfügen.
vault-issuer = Dienst
vault-account = Konto
vault-tags = Tags
    .hint = Trennen Sie mehrere Tags mit Kommas, etwa „Arbeit, Finanzen“.
vault-show-note = Notiz anzeigen
vault-entry-note = Notiz
    .hint = Zum Beispiel Ihre Wiederherstellungscodes für diesen Dienst. Die Notiz wird mit dem Eintrag verschlüsselt.
vault-pin = Oben anheften
vault-pinned = Angeheftet
vault-advanced = Erweiterte Einstellungen
    .hint = Ändern Sie diese Werte nur, wenn der Dienst es verlangt.
vault-settings = Einstellungen
vault-kind = Art des Codes
vault-type-totp = Wechselt mit der Zeit (TOTP)
vault-type-hotp = Wechselt auf Knopfdruck (HOTP)
vault-steam = Steam-Code
vault-algorithm = Algorithmus
vault-digits = Stellen
vault-period = Sekunden je Code
vault-counter = Zähler
vault-open2fa-format = Für das Programm open2fa speichern
vault-open2fa-format-hint = open2fa ist ein Authenticator für die Befehlszeile. Sein Format ist weniger sicher: Der Server kann den Namen des Eintrags lesen, und Sie sehen nicht, ob jemand den Schlüssel verändert hat.
vault-save = Speichern
vault-cancel = Abbrechen
vault-close = Schließen
vault-retry = Erneut versuchen
vault-delete = Diesen Tresor löschen
    .text = Löscht alles im Tresor endgültig, auch den Papierkorb.
    .button = Tresor löschen
vault-delete-question = Diesen Tresor löschen?
    .text = Das lässt sich nicht rückgängig machen. Ohne diese Einträge können Sie sich bei den zugehörigen Websites vielleicht nicht mehr anmelden.
    .copies = Andere Geräte mit einer Offline-Kopie bieten an, sie zu entfernen. Bis dahin entsperrt Ihr Geheimcode diese Kopien weiterhin.
vault-losing-entries =
    { $count ->
        [one] Sie verlieren 1 Eintrag.
       *[other] Sie verlieren { $count } Einträge.
    }
vault-losing-shares =
    { $count ->
        [one] Sie verlieren 1 Quorum-Anteil.
       *[other] Sie verlieren { $count } Quorum-Anteile.
    }
vault-losing-nothing = Dieser Tresor ist leer.
vault-undo = Rückgängig machen
vault-show-qr = QR-Code anzeigen
    .key = Wer diesen QR-Code scannt oder den Schlüssel kopiert, kann Ihre Codes erzeugen.
    .share = Wer diesen Anteil scannt oder kopiert, kann Anfragen an Ihrer Stelle genehmigen.
vault-entry-qr = QR-Code dieses Eintrags
vault-convert = Umwandeln
vault-convert-text = Dieser Eintrag hat das Format des Programms open2fa. Wenn Sie ihn umwandeln, ist er besser geschützt, und Sie können ihn anheften und mit einer Notiz oder Tags versehen. Allerdings sieht open2fa ihn dann nicht mehr.
vault-trash = Papierkorb
    .text = Gelöschte Einträge bleiben hier, bis Sie den Papierkorb leeren.
    .empty = Der Papierkorb ist leer.
vault-deleted-today = Heute gelöscht
vault-deleted-on = Gelöscht am { $day }
vault-restore = Wiederherstellen
vault-restore-label = { $name } wiederherstellen
vault-delete-entry = Diesen Eintrag endgültig löschen?
    .text = Das lässt sich nicht rückgängig machen. Stellen Sie sicher, dass Sie den Eintrag nirgends mehr zum Anmelden brauchen.
    .confirm = Endgültig löschen
vault-empty-trash = Papierkorb leeren?
    .text = Das lässt sich nicht rückgängig machen. Stellen Sie sicher, dass Sie nichts aus dem Papierkorb mehr zum Anmelden brauchen.
    .confirm = Papierkorb leeren
vault-in-trash =
    { $count ->
        [one] 1 Eintrag wird endgültig gelöscht.
       *[other] { $count } Einträge werden endgültig gelöscht.
    }
vault-passkeys = Passkeys
    .linked-here = Dieser Passkey entsperrt diesen Tresor.
    .linked = Dieser Passkey entsperrt einen Tresor, wir können aber nicht erkennen, welchen. Wenn er den gerade geöffneten Tresor nicht entsperrt, wählen Sie „Für diesen Tresor verwenden“.
    .not-linked = Dieser Passkey kann Ihren Tresor noch nicht entsperren.
    .signed-out = Melden Sie sich an, um zu wählen, welche Passkeys Ihren Tresor entsperren.
    .sign-in = Anmelden
    .none = Ihr Konto hat noch keinen Passkey. Mit einem Passkey entsperren Sie Ihren Tresor, ohne den Geheimcode einzugeben.
    .add = Passkey hinzufügen
    .unknown = Der Server ist nicht erreichbar, daher können wir Ihre Passkeys nicht anzeigen.
vault-use-passkey-label = Für diesen Tresor verwenden: { $name }
vault-stop-using = Diesen Passkey nicht mehr verwenden?
    .text = Der Passkey entsperrt dann keinen Tresor mehr. Sie können sich weiterhin damit anmelden.
    .warning = Ein Browser, der sich diesen Passkey schon gemerkt hat, kann den Tresor weiterhin damit entsperren. Um auch das zu verhindern, ersetzen Sie Ihren Geheimcode.
    .confirm = Nicht mehr verwenden
vault-stop-using-label = Nicht mehr verwenden: { $name }
vault-replace-secret = Geheimcode ersetzen
    .text = Holen Sie sich einen neuen Geheimcode, wenn jemand anderes diesen gesehen haben könnte.
    .button = Geheimcode ersetzen
vault-replace = Geheimcode ersetzen?
    .text = Sie erhalten einen neuen Geheimcode zum Speichern. Alles in Ihrem Tresor bleibt, wie es ist.
    .old-secret = Der alte Geheimcode funktioniert dann nur noch für Offline-Kopien auf Ihren anderen Geräten.
    .passkeys = Ihre Passkeys entsperren den Tresor erst wieder, wenn Sie sie in den Einstellungen erneut auswählen.
    .open2fa = Wenn Sie das Programm open2fa verwenden, tragen Sie dort den neuen Geheimcode ein. Sonst lädt open2fa Ihre Einträge weiter in einen Tresor hoch, den der alte Geheimcode entsperrt.
    .warning = Wer Ihren Tresor schon geöffnet hat, hat vielleicht Ihre Schlüssel kopiert und kann Ihre Codes weiterhin erzeugen. Um das zu verhindern, richten Sie die Zwei-Faktor-Authentifizierung auf jeder Website neu ein.
    .shares = Wer Ihren Tresor geöffnet hat, hat vielleicht auch Ihre Quorum-Anteile kopiert. Bitten Sie die Personen in jedem Quorum, die Anteile zu ersetzen.
    .confirm = Neuen Geheimcode erhalten
vault-enter-new = Geben Sie den neuen Geheimcode ein
    .text = Geben Sie den neuen Geheimcode einmal ein, um zu prüfen, ob Sie ihn richtig gespeichert haben. Bis Sie Ihre Passkeys in den Einstellungen erneut auswählen, lässt sich Ihr Tresor nur mit diesem Geheimcode entsperren.
    .warning = Behalten Sie den alten Geheimcode, bis diese Seite meldet, dass alle Einträge zum neuen Geheimcode übertragen sind. Wird die Übertragung unterbrochen, entsperren Sie den Tresor mit dem neuen Geheimcode. Verwenden Sie den alten nur, wenn der neue nicht funktioniert.
    .again = Neuen Geheimcode erneut anzeigen
vault-move = Ihr neuer Geheimcode
    .moving = Wir übertragen Ihre Einträge zum neuen Geheimcode. Lassen Sie diese Seite geöffnet.
    .failed = Ihre Einträge sind noch nicht alle übertragen, aber keiner ist verloren. Versuchen Sie es jetzt erneut, oder später, indem Sie den Tresor mit dem neuen Geheimcode entsperren.
    .moved = Fertig. Alle Ihre Einträge sind zum neuen Geheimcode übertragen. Den alten können Sie wegwerfen.
    .left = Alles ist übertragen, bis auf die folgenden Einträge. Sie sind nicht lesbar oder wurden manipuliert.
    .overtaken = Ein anderes Gerät hat Ihren Tresor gelöscht oder seinen Geheimcode ersetzt, bevor diese Übertragung fertig war. Dieser Tresor enthält nur die bis dahin kopierten Einträge.
vault-your-entries = Ihre Einträge
vault-import-from-app = Aus einer anderen App importieren
    .text = Übernehmen Sie Ihre Einträge aus Google Authenticator, Aegis, 1Password und anderen Apps.
vault-back-up = Exportieren oder sichern
    .text = Laden Sie eine verschlüsselte Sicherung herunter oder übertragen Sie Ihre Einträge in eine andere App.
    .button = Exportieren
vault-convert-all = open2fa-Einträge umwandeln
    .text = Bei Einträgen im Format von open2fa kann der Server die Namen lesen und könnte die Schlüssel unbemerkt ändern. Das Umwandeln verhindert das, aber das Programm open2fa sieht die Einträge dann nicht mehr.
    .button = Alle umwandeln
vault-import = Importieren
vault-import-entries = Einträge importieren
vault-import-count =
    { $count ->
        [one] 1 Eintrag importieren
       *[other] { $count } Einträge importieren
    }
vault-change-file = Ändern
vault-exported-from = Exportiert aus { $app }
vault-ready =
    { $count ->
        [one] 1 Eintrag ist bereit zum Import.
       *[other] { $count } Einträge sind bereit zum Import.
    }
vault-ready-annotated =
    { $count ->
        [one] 1 Eintrag ist bereit zum Import, mit Notiz, Tags und Anheftung.
       *[other] { $count } Einträge sind bereit zum Import, mit Notizen, Tags und Anheftungen.
    }
vault-restoring =
    { $count ->
        [one] 1 Eintrag wird aus Ihrem Papierkorb wiederhergestellt.
       *[other] { $count } Einträge werden aus Ihrem Papierkorb wiederhergestellt.
    }
vault-updating =
    { $count ->
        [one] 1 Eintrag in Ihrem Tresor wird aktualisiert.
       *[other] { $count } Einträge in Ihrem Tresor werden aktualisiert.
    }
vault-known =
    { $count ->
        [one] 1 Eintrag ist schon in Ihrem Tresor.
       *[other] { $count } Einträge sind schon in Ihrem Tresor.
    }
vault-file = Export einer anderen App oder Bilder von QR-Codes
vault-file-hint = Möglich mit 1Password, 2FAS, 2FAuth, Aegis, andOTP, Apple Passwords, Bitwarden, Dashlane, Ente Auth, FreeOTP, FreeOTP+, Google Authenticator, KeePassXC, LastPass, Proton Authenticator, Proton Pass, Raivo OTP und Stratum und mit verschlüsselten Dateien, die hier entstanden sind. Die Dateien bleiben in diesem Browser.
vault-file-password = Passwort der Datei
vault-lines = otpauth-Links
vault-lines-hint = Oder fügen Sie hier Links ein, einen je Zeile.
vault-found = { $count } von { $all } gefunden
vault-row-copied = Kopiert
vault-row-not-copied = Nicht kopiert
vault-code-copied = Der Code für { $name } wurde kopiert.
vault-code-not-copied = Ihr Browser hat das Kopieren des Codes für { $name } nicht erlaubt. Tippen Sie den Code selbst ein.
vault-groups = Zu importierende Gruppen
    .hint = Der Export enthält auch den Papierkorb der App, dessen Schlüssel vielleicht nicht mehr funktionieren. Achten Sie darauf, dass der Papierkorb nicht ausgewählt ist.
vault-omitted = Die folgenden Daten lassen sich nicht in einen Tresor importieren. Wenn Sie etwas davon brauchen, behalten Sie die Datei, die Sie aus der anderen App exportiert haben.
    .long-note = Notizen, die für ihren Eintrag zu lang sind
    .long-tags = Tags, die nicht in ihren Eintrag passen
    .damaged-note = Beschädigte Notizen, Tags und Anheftungen
    .no-key = Elemente ohne Einrichtungsschlüssel und ihre Notizen
    .passwords = Passwörter und Passkeys
    .fields = Zusätzliche Felder
    .websites = Webadressen
    .icons = Symbole
vault-more-names = { $names } und { $count } mehr
vault-refused = { $name } kann nicht importiert werden.
vault-refused-at = Eintrag Nummer { $position } kann nicht importiert werden.
vault-links-only = Nur die otpauth-Links werden importiert, keine Notizen oder anderen Texte daneben. Prüfen Sie, ob ein Eintrag fehlt, bevor Sie das Original löschen.
vault-export = Einträge exportieren
    .format = Format
    .with-shares = Die Datei enthält auch Ihre Quorum-Anteile.
    .without-shares = Dieser Export lässt Ihre Quorum-Anteile aus. Nur die verschlüsselte Datei enthält sie.
    .without-trash = Einträge im Papierkorb werden ausgelassen.
vault-export-encrypted = Verschlüsselte Datei
    .text = Wählen Sie dies für eine Sicherung.
    .submit = Datei herunterladen
vault-export-codes = QR-Codes
    .text = Scannen Sie sie mit einer anderen App. Notizen, Tags und Anheftungen fehlen darin.
    .submit = QR-Codes anzeigen
vault-export-text = Klartext
    .text = Wer diesen Text erhält, kann Ihre Codes und Notizen sehen.
    .submit = Text anzeigen
vault-exported = Alle Einträge
vault-copy-all = Alle kopieren
vault-export-file = tresor.txt
vault-new-password = Wählen Sie ein Passwort für die Datei
    .hint = Verwenden Sie mindestens 15 Zeichen. Ohne dieses Passwort können Sie die Datei nicht öffnen.
vault-encrypted-file = tresor.txt.age
vault-codes-heading = QR-Codes aller Einträge
    .text = Wer diese QR-Codes scannt, kann Ihre Codes erzeugen.
vault-back = Zurück zum Tresor
vault-done = Fertig
vault-note-unsupported = Dieser Browser kann keinen Tresor öffnen.
    .text = Verwenden Sie einen aktuellen Browser.
vault-note-insecure = Der Tresor braucht https.
    .text = Öffnen Sie diese Seite über https oder unter localhost.
vault-note-opening = Ihr Tresor wird entsperrt.
vault-note-removed = Dieser Browser hat den Tresor und seinen Passkey vergessen.
vault-note-no-id = Das ist kein Geheimcode eines Tresors.
    .text = Ein Geheimcode hat ohne seine Bindestriche 32 Zeichen: die Ziffern 0 bis 9 und die Buchstaben a bis f. Prüfen Sie die Eingabe.
vault-note-mistyped = Dieser Geheimcode enthält einen Tippfehler.
    .text = Vergleichen Sie ihn mit dem Geheimcode, den Sie gespeichert haben, und korrigieren Sie ihn.
vault-note-nothing-stored = Unter diesem Geheimcode ist nichts gespeichert.
    .text = Wenn Sie Einträge erwartet haben, prüfen Sie die Eingabe auf Tippfehler. Vielleicht wurde der Geheimcode auch ersetzt. Dann brauchen Sie den neuen.
vault-note-emptied = Dieser Tresor ist leer.
    .text = Vielleicht wurde sein Geheimcode ersetzt oder der Tresor gelöscht. Wenn Sie einen neuen Geheimcode haben, entsperren Sie Ihren Tresor damit.
vault-use-anyway = Leeren Tresor trotzdem verwenden
vault-note-added = { $name } wurde hinzugefügt.
vault-note-added-share = Ihr Anteil wurde hinzugefügt.
    .text = Bewahren Sie auch den gedruckten Anteil auf, denn ein Tresor kann verloren gehen oder gelöscht werden.
vault-note-known = Dieser Schlüssel ist schon in Ihrem Tresor, als { $name }.
vault-note-imported =
    { $count ->
        [one] 1 Eintrag wurde importiert.
       *[other] { $count } Einträge wurden importiert.
    }
vault-note-nothing-new = Nichts hinzugefügt.
    .text = Alle diese Einträge sind schon in Ihrem Tresor.
vault-note-changed = Ihre Änderungen an { $name } wurden gespeichert.
vault-note-moved-to-trash = { $name } wurde in den Papierkorb verschoben.
vault-note-deleted =
    { $count ->
        [one] 1 Eintrag wurde endgültig gelöscht.
       *[other] { $count } Einträge wurden endgültig gelöscht.
    }
vault-note-restored = { $name } wurde aus dem Papierkorb wiederhergestellt.
vault-note-converted =
    { $count ->
        [one] 1 Eintrag wurde umgewandelt.
       *[other] { $count } Einträge wurden umgewandelt.
    }
vault-note-conflict = Dieser Eintrag wurde auf einem anderen Gerät geändert.
    .text = Wiederholen Sie Ihre Änderung, falls Sie sie noch brauchen.
    .editing = Ihre Eingaben sind noch da. Prüfen Sie sie und speichern Sie erneut.
vault-note-clock-ahead = Die Uhr dieses Geräts geht { $span } vor.
vault-note-clock-behind = Die Uhr dieses Geräts geht { $span } nach.
vault-note-clock = Ihre Codes stimmen trotzdem, denn der Tresor verwendet die Zeit des Servers.
vault-note-bad-share = Dieser Anteil ist unvollständig oder enthält einen Fehler.
    .text = Kopieren Sie den ganzen Anteil erneut oder scannen Sie seinen QR-Code.
vault-note-no-key = Das ist kein gültiger Einrichtungsschlüssel.
    .text = Er besteht nur aus den Buchstaben A bis Z und den Ziffern 2 bis 7. Kopieren Sie ihn noch einmal.
vault-note-missing = Geben Sie einen Einrichtungsschlüssel ein.
    .text = Der Dienst zeigt ihn neben seinem QR-Code an.
vault-note-setting = Eine Einstellung ist ungültig.
    .text = Codes haben 6 bis 10 Stellen, wechseln alle 1 bis 86.400 Sekunden und verwenden SHA1, SHA256 oder SHA512. Ein Zähler ist mindestens 0.
vault-note-kind = Diese Art von Code wird nicht unterstützt.
    .text = Ein Tresor kann TOTP-, HOTP- und Steam-Codes enthalten.
vault-note-scheme = Das ist kein gültiger otpauth-Link.
    .text = Ein gültiger Link beginnt mit otpauth://totp/ oder otpauth://hotp/. Kopieren Sie ihn noch einmal.
vault-note-too-long = Der Name ist zu lang.
    .text = Dienst und Konto haben jeweils höchstens 200 Zeichen.
vault-note-long-note = Die Notiz und die Tags sind zu lang.
    .text = Kürzen Sie sie. Ein Eintrag hat Platz für etwa 2.700 Buchstaben ohne Akzente.
vault-note-migration = Dieser Export aus Google Authenticator ist nicht lesbar.
    .text = Exportieren Sie Ihre Einträge noch einmal aus dieser App und verwenden Sie den neuen QR-Code oder Link.
vault-note-not-for-open2fa = Das Programm open2fa kann diesen Eintrag nicht verwenden.
    .text = open2fa unterstützt nur 6-stellige Codes, die SHA1 verwenden und alle 30 Sekunden wechseln. Notizen, Tags und Anheftungen kann es nicht speichern. Um den Eintrag im eigenen Format des Tresors zu speichern, entfernen Sie das Häkchen für open2fa.
vault-note-no-lines = Es gibt nichts zu importieren.
    .text = Wählen Sie einen Export, der Einrichtungsschlüssel für Zwei-Faktor-Codes enthält, oder fügen Sie otpauth-Links ein.
vault-note-read = Wir haben den QR-Code gelesen.
    .text = Prüfen Sie Dienst und Konto und wählen Sie dann „Hinzufügen“.
vault-note-read-share = Dieser QR-Code enthält einen Anteil an einem Quorum.
    .text = Wählen Sie „Hinzufügen“, um den Anteil in Ihrem Tresor aufzubewahren.
vault-note-no-code = Es wurde kein QR-Code gefunden.
    .text = Verwenden Sie ein Bild, das den ganzen Code mit weißem Rand zeigt.
vault-note-other-code = Dieser QR-Code ist nicht für eine Authenticator-App.
    .text = Verwenden Sie den Code, den der Dienst beim Einrichten der Zwei-Faktor-Authentifizierung anzeigt.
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
vault-note-trashed = Dieser Eintrag wurde in der App, aus der Sie ihn exportiert haben, gelöscht oder archiviert.
    .text = Wenn Sie den Eintrag brauchen, stellen Sie ihn in dieser App wieder her und exportieren Sie Ihre Einträge noch einmal.
vault-note-damaged = Diese Datei ist beschädigt.
    .text = Exportieren Sie sie noch einmal aus der App.
vault-note-not-utf-8 = Diese Datei ist nicht als UTF-8 gespeichert, sodass Zeichen verloren gingen.
    .text = Speichern Sie die Datei als UTF-8 und versuchen Sie es noch einmal. Wählen Sie in Excel den Dateityp „CSV UTF-8“.
vault-note-not-json = Diese Datei ist kein gültiges JSON.
    .text = Vielleicht wurde sie bearbeitet oder abgeschnitten. Exportieren Sie sie noch einmal aus der App.
vault-note-quotes = Ein Anführungszeichen in Zeile { $line } ist nicht richtig geschlossen.
    .text = Korrigieren Sie diese Zeile, oder exportieren Sie die Datei noch einmal aus der App.
vault-note-columns = Die Zeile hat mehr Werte, als die Datei Spalten hat, oder steht über der Zeile mit den Spaltennamen.
    .text = Korrigieren Sie die Zeile, oder exportieren Sie die Datei noch einmal aus der App.
vault-note-too-many = Diese Datei hat zu viele Einträge.
    .text = Ein Tresor fasst bis zu 1.000 Einträge. Exportieren Sie weniger auf einmal.
vault-note-locked = Dieser Export aus { $app } ist verschlüsselt.
    .text = Geben Sie sein Passwort ein, und wählen Sie dann „Importieren“.
vault-note-decrypting = Die Datei wird entschlüsselt.
    .text = Bei manchen Apps dauert das eine Minute.
vault-note-wrong-password = Das Passwort ist falsch.
    .text = Geben Sie das Passwort ein, das Sie beim Exportieren der Datei gewählt haben.
vault-note-too-costly = Dieser Browser kann die verschlüsselte Datei nicht verarbeiten.
    .text = Exportieren Sie Ihre Einträge in der anderen App noch einmal ohne Passwort. Importieren Sie diese Datei hier und löschen Sie sie danach.
vault-note-account-bound = Nur Ihr Bitwarden-Konto kann diese Datei öffnen.
    .text = Exportieren Sie Ihren Tresor noch einmal. Wählen Sie als Exporttyp „Passwortgeschützt“.
vault-note-parts = Dieser Export besteht aus { $all } QR-Codes, und wir haben { $read } davon gelesen.
    .text = Wählen Sie auch die Bilder der anderen QR-Codes aus oder fügen Sie sie ein. Importieren Sie dann alle zusammen.
vault-note-all-refused = Es wurde nichts importiert.
    .text = Die Gründe stehen unten.
vault-note-short-password = Das Passwort ist zu kurz.
    .text = Verwenden Sie mindestens 15 Zeichen.
vault-note-encrypting = Die Datei wird verschlüsselt.
    .text = Das kann einige Sekunden dauern.
vault-note-encrypted = Die verschlüsselte Datei wurde heruntergeladen.
    .text = Bewahren Sie das Passwort sicher auf, denn ohne es können Sie die Datei nicht öffnen.
vault-note-no-passkeys = Dafür müssen Sie angemeldet sein.
    .text = Ihre Sitzung ist vielleicht abgelaufen. Melden Sie sich an und versuchen Sie es erneut.
vault-note-not-allowed = Ihr Konto erlaubt diese Änderung zurzeit nicht.
    .text = Sie können Ihren Tresor weiterhin mit seinem Geheimcode entsperren. Hilfe erhalten Sie hier: { $contact }.
vault-note-account-required = Auf diesem Portal müssen Sie angemeldet sein, um einen Tresor zu erstellen.
    .text = Es wurde nichts gespeichert. Melden Sie sich an, kehren Sie zu diesem Tab zurück und versuchen Sie es erneut.
vault-sign-in-tab = In einem neuen Tab anmelden
vault-note-no-vault-passkey = Keiner Ihrer Passkeys entsperrt einen Tresor.
    .text = Entsperren Sie Ihren Tresor mit seinem Geheimcode und wählen Sie in seinen Einstellungen einen Passkey aus.
vault-note-passkey-other-answer = Dieser Passkey kann Ihren Tresor in diesem Browser nicht entsperren.
    .text = Verwenden Sie hier Ihren Geheimcode. In dem Browser, in dem Sie ihn eingerichtet haben, funktioniert der Passkey weiterhin.
vault-note-vault-locked = Ihr Tresor wurde inzwischen gesperrt. Entsperren Sie ihn erneut.
vault-note-draft-kept = Entsperren Sie Ihren Tresor in diesem Tab, um dort weiterzumachen, wo Sie aufgehört haben.
vault-note-not-new-secret = Das ist nicht Ihr neuer Geheimcode.
    .text = Geben Sie den Geheimcode ein, den wir Ihnen gerade gezeigt haben. Vielleicht hat Ihr Passwortmanager den alten eingesetzt.
vault-note-not-replaced = Ihr Geheimcode ist noch nicht vollständig ersetzt.
    .text = Einige Einträge liegen vielleicht noch unter dem alten Geheimcode. Behalten Sie vorerst beide.
vault-note-not-deleted = Ein anderes Gerät hat gerade einen Eintrag hinzugefügt.
    .text = Der Tresor wurde nicht gelöscht. Prüfen Sie, ob Sie den neuen Eintrag brauchen, und löschen Sie den Tresor dann erneut.
vault-note-vault-deleted = Ihr Tresor wurde gelöscht.
vault-note-passkey-removed = Dieser Passkey entsperrt keinen Tresor mehr.
vault-note-choose-again = Der Tresor wurde während des Imports gesperrt. Wählen Sie die Datei erneut.
vault-note-other-secret = Das ist nicht der Geheimcode dieses Tresors.
vault-note-other-passkey = Dieser Passkey öffnet diesen Tresor nicht. Verwenden Sie einen anderen oder den Geheimcode.
vault-note-passkey-waiting = Verwenden Sie Ihren Passkey.
vault-note-passkey-cancelled = Es wurde kein Passkey verwendet.
    .text = Sie haben abgebrochen, es hat zu lange gedauert, oder das Gerät hat keine PIN. Versuchen Sie es noch einmal.
vault-note-passkey-unsuitable = Dieser Passkey kann keinen Tresor öffnen.
    .text = Verwenden Sie einen anderen Passkey, oder fügen Sie Ihrem Konto einen neuen hinzu.
vault-note-passkey-changed = In einem anderen Tab oder auf einem anderen Gerät wurde gerade geändert, welchen Tresor dieser Passkey entsperrt.
    .text = Ihre Änderung wurde nicht gespeichert. Versuchen Sie es noch einmal.
vault-note-step-up = Bestätigen Sie zuerst mit Ihrem Passkey.
    .text = Wenn Sie festlegen, welche Passkeys Ihren Tresor entsperren, ändern Sie Ihr Konto. Deshalb müssen wir prüfen, ob Sie es sind. Kehren Sie nach der Bestätigung zu diesem Tab zurück und versuchen Sie es erneut.
vault-note-passkey-added = Dieser Passkey entsperrt jetzt Ihren Tresor.
    .text = Bewahren Sie auch den Geheimcode auf, falls Sie den Passkey verlieren.
vault-note-offline-on = Sie können diesen Tresor jetzt offline öffnen.
vault-note-others-removed = Die anderen Kopien wurden gelöscht.
vault-note-counter-offline = Dieser Eintrag liefert keinen Code, solange der Server nicht erreichbar ist.
    .text = Sein Zähler liegt auf dem Server, damit nie zwei Geräte denselben Code verwenden. Prüfen Sie Ihre Internetverbindung und versuchen Sie es noch einmal.
vault-note-offline-off = Die Kopie auf diesem Gerät wurde gelöscht.
vault-note-no-offline = Dieser Browser kann den Tresor nicht speichern.
    .text = Prüfen Sie Ihre Internetverbindung. In einem privaten Fenster oder in einem alten Browser ist die Offline-Nutzung nicht möglich.
vault-note-offline = Der Server ist nicht erreichbar.
    .text = Es wurde nichts geändert. Prüfen Sie Ihre Internetverbindung und versuchen Sie es noch einmal.
vault-note-unconfirmed = Wir wissen nicht, ob Ihre Änderung gespeichert wurde.
    .text = Prüfen Sie Ihre Verbindung und versuchen Sie es dann erneut.
vault-note-busy = Zu viele Anfragen aus Ihrem Netzwerk.
    .text = Es wurde nichts geändert. Versuchen Sie es in { $span } noch einmal.
vault-note-full = Der Speicher reicht nicht aus.
    .text = Ein Tresor kann bis zu 1.000 Einträge haben, einschließlich der im Papierkorb. Hat Ihrer weniger, wenden Sie sich an { $contact }.
vault-note-unavailable = Der Dienst ist vorübergehend nicht verfügbar.
    .text = Es wurde nichts geändert. Versuchen Sie es in einer Minute noch einmal.
vault-note-failed = Etwas ist schiefgegangen.
    .text = Laden Sie die Seite neu und versuchen Sie es noch einmal.
vault-step-up = In neuem Tab bestätigen
vault-has-copy = Dieser Browser hat eine Offline-Kopie.
vault-copy-from = Sie sehen eine Kopie vom { $time }, die sich nicht bearbeiten lässt.
    .undated = Sie sehen eine frühere Kopie, die sich nicht bearbeiten lässt.
vault-remnant = Dieses Gerät hat noch eine Offline-Kopie des Tresors.
    .open = Kopie öffnen
    .remove = Kopie entfernen
vault-other-copies = Dieser Browser hat auch Offline-Kopien für andere Geheimcodes.
    .text = Wenn Sie Ihren Geheimcode ersetzt haben, entsperrt der alte hier weiterhin seine Kopie.
    .remove = Andere Kopien entfernen
vault-discard = Von diesem Gerät löschen?
    .text = Das lässt sich nicht rückgängig machen, und dieses Gerät hat vielleicht die letzte Kopie. Exportieren Sie zuerst die Einträge, die Sie noch brauchen.
    .confirm = Von diesem Gerät löschen
vault-sign-out = Abmelden und die Offline-Kopie löschen?
    .confirm = Abmelden und löschen
vault-missing =
    { $count ->
        [one] Dieses Gerät hat 1 Eintrag, der auf dem Server fehlt:
       *[other] Dieses Gerät hat { $count } Einträge, die auf dem Server fehlen:
    }
    .text = Laden Sie das Fehlende hoch, sofern Sie nicht auf einem anderen Gerät etwas gelöscht oder Ihren Geheimcode ersetzt haben.
    .only-in-tab = Nur dieser Tab hat das Fehlende. Es geht verloren, wenn der Tresor gesperrt oder die Seite neu geladen wird.
    .upload = Auf den Server hochladen
vault-questions = Ihr Tresor hat die Einrichtungsschlüssel dieser Einträge schon. Wählen Sie, was mit den Unterschieden geschehen soll.
    .for-all = Für alle wählen
    .both = Beide Einträge behalten
    .update = Meinen Eintrag aktualisieren
    .keep = Nur meinen Eintrag behalten
vault-choice-for = Was mit { $name } geschehen soll
vault-differs = { $aspect }: { $known } in Ihrem Tresor, { $given } im neuen Eintrag.
    .name = Name
    .note = Der neue Eintrag hat eine andere Notiz. Beim Aktualisieren bleiben beide Notizen erhalten.
    .pinned = Der neue Eintrag ist angeheftet.
vault-repeated =
    { $count ->
        [one] 1 Eintrag wiederholt einen anderen und wird mit ihm zusammengeführt.
       *[other] { $count } Einträge wiederholen andere und werden mit ihnen zusammengeführt.
    }
vault-note-uploaded =
    { $count ->
        [one] 1 Eintrag wurde hochgeladen.
       *[other] { $count } Einträge wurden hochgeladen.
    }
vault-note-replaced = Der Geheimcode dieses Tresors wurde ersetzt.
    .text = Entsperren Sie Ihren Tresor mit dem neuen Geheimcode. Wenn Sie ihn nicht selbst ersetzt haben, kannte jemand anderes den alten.
vault-note-was-deleted = Dieser Tresor wurde gelöscht.
    .text = Wenn Sie ihn nicht selbst gelöscht haben, kannte jemand anderes seinen Geheimcode.
vault-note-remnant = Diese Kopie lässt sich nicht ändern.
    .text = Um ihre Einträge zu behalten, exportieren Sie sie und importieren Sie sie in einen anderen Tresor.
vault-note-missing-first = Einige Ihrer Einträge fehlen auf dem Server.
    .text = Laden Sie sie hoch oder löschen Sie sie von diesem Gerät, und ersetzen Sie dann Ihren Geheimcode.
vault-note-no-room = Ihr Tresor ist zu voll. Freie Plätze: { $room }.
    .text = Er fasst bis zu 1.000 Einträge, einschließlich der im Papierkorb. Es wird nur etwas hinzugefügt, wenn alles hineinpasst.
vault-note-differs = Ihr Tresor hat diesen Einrichtungsschlüssel schon, mit anderen Angaben.
    .text = Noch wurde nichts gespeichert. Wählen Sie unten, was geschehen soll.
vault-note-edit-deleted = Dieser Eintrag wurde auf einem anderen Gerät gelöscht.
    .text = Ihre Eingaben sind noch da. Speichern Sie erneut, um den Eintrag zurückzuholen.
