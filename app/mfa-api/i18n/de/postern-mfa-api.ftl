## Email code


## Step-up

step-up-action-disable-key = API-Schlüssel deaktivieren
step-up-action-keep-api-key = API-Schlüssel behalten
step-up-action-create-api-key = API-Schlüssel erstellen

## API clients

clients-title = MFA-API-Schlüssel
clients-verify-first = Mit einem API-Schlüssel kann Ihr eigener Dienst die zweiten Faktoren seiner Nutzer über dieses Portal prüfen.
clients-address-hint = Wir senden Ihre Schlüssel an diese Adresse.
clients-has-account-heading = Melden Sie sich an, um diese Schlüssel zu verwalten
clients-has-account = Für { $address } gibt es ein Konto.
clients-sign-in = Anmelden
clients-another = Andere Adresse verwenden
clients-intro = Mit einem Schlüssel kann Ihr eigener Dienst die zweiten Faktoren seiner Nutzer prüfen. Diese Schlüssel gehören zu { $address }.
    .account = Mit einem Schlüssel kann Ihr eigener Dienst die zweiten Faktoren seiner Nutzer prüfen. Wird Ihr Konto deaktiviert, funktionieren Ihre Schlüssel nicht mehr.
clients-reference = API-Referenz
clients-keys = Ihre Schlüssel
clients-no-keys = Sie haben keine aktiven Schlüssel.
clients-key = API-Schlüssel
clients-name = Name
clients-details = Details
clients-users =
    { $count ->
        [one] { $number } Person
       *[other] { $number } Personen
    }
clients-apps = Authenticator-App
clients-security-keys = Passkey
clients-emails = E-Mail-Codes heute
    .use = { $sent } von { $limit }
    .off = Aus. Fragen Sie einen Administrator.
clients-failures = Fehlversuche
clients-created = Erstellt
clients-last-used = Verwendet: { $time }
clients-not-used = Nie verwendet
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
clients-replace = Ersetzen
clients-disable = Sperren
clients-unsaved = Secret nicht gespeichert
clients-unsaved-text = Wenn Sie das Secret dieses Schlüssels nicht gespeichert haben, erstellen Sie ein neues.
clients-new-secret = Neues Secret erstellen
clients-rotating = Wird ersetzt
clients-rotated = Ersetzt
clients-disabled = Gesperrt
clients-suspended = Ausgesetzt
clients-suspended-review = Dieser Schlüssel wurde nach der Meldung „Das war ich nicht“ ausgesetzt. Behalten Sie ihn nur, wenn Sie ihn selbst erstellt haben. Andernfalls sperren Sie ihn.
clients-suspended-report = Dieser Schlüssel wurde nach einer Meldung des Kontos ausgesetzt, das diese Adresse zuvor hatte.
clients-suspended-deletion = Dieser Schlüssel wurde ausgesetzt, weil das zugehörige Konto gelöscht wurde.
clients-suspended-address = Dieser Schlüssel wurde ausgesetzt, weil seine Adresse nicht mehr mit dem zugehörigen Konto verknüpft ist.
clients-suspended-disabled = Dieser Schlüssel wurde ausgesetzt, weil das zugehörige Konto deaktiviert wurde.
clients-suspended-admin = Die Administration hat diesen Schlüssel ausgesetzt.
clients-suspended-remedy = Um ihn wieder freizugeben, wenden Sie sich an { $contact }. Ist sein Secret bekannt geworden, ersetzen Sie ihn stattdessen.
clients-handed-over = Dieser Schlüssel wurde Ihnen übergeben. Wer ihn zuvor hatte, kennt das Secret. Erstellen Sie einen neuen Schlüssel und ersetzen Sie diesen damit.
clients-keep = Schlüssel behalten
clients-new-name = Name eines neuen Schlüssels
clients-create = Schlüssel erstellen
clients-ask-elsewhere = Bitten Sie { $contact } um einen Schlüssel.
clients-ask-now = Schlüssel per E-Mail senden
clients-activate = Per E-Mail erhaltenen Schlüssel aktivieren
clients-key-from-email = Schlüssel aus der E-Mail
clients-activate-now = Aktivieren und Secret anzeigen
clients-by-secret = Andere Schlüssel
clients-by-secret-text = Der Schlüssel und sein Secret genügen.
clients-rotate = Schlüssel ersetzen
clients-disable-by-secret = Schlüssel sperren
clients-secret-heading = Ihr neuer API-Schlüssel
    .named = Ihr Schlüssel für { $name }
clients-save = Secret speichern
    .text = Es verschlüsselt die Daten Ihrer Nutzer. Geht es verloren, kann niemand diese Daten wiederherstellen.
clients-secret = API-Secret
clients-shown-once = Nur einmal sichtbar
clients-saved = Ich habe es gespeichert
clients-calls = Erste Aufrufe
    .text = Setzen Sie API_KEY und API_SECRET in Ihrer Shell und fügen Sie dann jeden Aufruf ein. Sie brauchen curl, jq und oathtool.
    .enrol = 1. Person registrieren. Die Antwort enthält einen QR-Code und eine UUID.
    .verify = 2. Code prüfen. Hier ersetzt oathtool die App.
    .remove = 3. Person entfernen.
clients-disable-title = API-Schlüssel sperren
clients-disable-heading = Schlüssel sperren: { $key }
clients-disable-what = Ein gesperrter Schlüssel lässt sich weder freigeben noch ersetzen. Alle seine Nutzer verlieren also ihre zweiten Faktoren. Sie können das nicht rückgängig machen.
clients-disable-instead = Brauchen Sie ein neues Secret und wollen Ihre Nutzer behalten? Dann { $link }.
    .link = ersetzen Sie den Schlüssel
clients-disable-now = Schlüssel endgültig sperren
clients-back = Abbrechen
clients-again-heading = Bestätigen Sie Ihre E-Mail-Adresse noch einmal
clients-again-intro = Sie haben { $address } vor mehr als 10 Minuten bestätigt. Bevor Sie einen Schlüssel sperren können, müssen Sie das wiederholen.
clients-send = Code senden
clients-by-secret-title = API-Schlüssel sperren
clients-by-secret-heading = Schlüssel mit seinem Secret sperren
clients-rotate-title = API-Schlüssel ersetzen
clients-rotate-intro = Ihre Nutzer behalten ihre zweiten Faktoren.
clients-rotate-first = Erstellen Sie zuerst einen neuen Schlüssel. Sobald Sie beginnen, muss Ihr Dienst den neuen Schlüssel und das neue Secret verwenden: Die alten funktionieren dann nicht mehr.
clients-old-key = Alter API-Schlüssel
clients-old-secret = Altes API-Secret
clients-new-key = Neuer API-Schlüssel
clients-new-secret-field = Neues API-Secret
clients-rotate-now = Schlüssel ersetzen
clients-rotate-confirmed = Identität bestätigt.
    .text = Geben Sie beide Secrets noch einmal ein.
clients-rotated-title = API-Schlüssel ersetzt
clients-rotated-heading = Ihr Schlüssel wurde ersetzt
clients-rotated-note = Ab jetzt funktionieren nur noch der neue Schlüssel und das neue Secret.
    .text = Der alte Schlüssel bleibt 30 Tage in Ihrer Liste und wird dann gelöscht.
clients-partly-heading = Einige Personen müssen noch übertragen werden
clients-partly-note = Ihr Dienst muss ab jetzt den neuen Schlüssel und das neue Secret verwenden.
    .text = Geben Sie zum Abschluss dieselben Schlüssel und Secrets noch einmal ein. Ist der alte Schlüssel ausgesetzt, funktioniert der neue erst danach.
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
clients-key-sent = Wir haben Ihnen einen Schlüssel gesendet.
    .text = Sehen Sie unter { $address } nach und geben Sie den Schlüssel innerhalb von 24 Stunden unten ein.
clients-secret-saved = Ihr API-Schlüssel ist bereit.
clients-key-disabled = Der Schlüssel wurde gesperrt.
clients-key-kept = Der Schlüssel funktioniert wieder.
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
    .text = Vergleichen Sie ihn mit der neuesten E-Mail. Fordern Sie nach 24 Stunden einen neuen an.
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
    .text = Kopieren Sie beide noch einmal. Der Schlüssel muss aktiv sein.
clients-wrong-pairs = Einer der Schlüssel oder eines der Secrets ist falsch.
    .text = Kopieren Sie alle noch einmal. Der neue Schlüssel muss aktiv sein. Ist der alte ausgesetzt, melden Sie sich mit dem Konto an, dem beide gehören.
clients-rotated-elsewhere = Dieser Schlüssel kann nicht durch den anderen ersetzt werden.
    .text = Entweder sind beide gleich, oder einer von ihnen wird bereits durch einen dritten ersetzt.
clients-rotation-unfinished = Einer dieser Schlüssel ersetzt gerade noch einen dritten.
    .text = Schließen Sie das zuerst ab: Geben Sie den dritten Schlüssel noch einmal als alten ein.
clients-only-owner-disables = Dieser Schlüssel wurde übergeben.
    .text = Mit dem Secret lässt er sich nicht mehr deaktivieren. Die Person, der er jetzt gehört, kann sich dafür anmelden.
clients-not-new-owners = Einer dieser Schlüssel wurde übergeben.
    .text = Er kann keinen anderen ersetzen. Seinen Ersatz muss die Person erstellt haben, der er jetzt gehört.
