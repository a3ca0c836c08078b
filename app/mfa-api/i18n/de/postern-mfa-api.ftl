## Email code

email-code-sent-heading = E-Mail-Code eingeben
email-code-sent-to = Wir haben einen Code an { $address } gesendet. Sie können diese Seite verlassen, um Ihre E-Mails zu lesen.

## Step-up

step-up-intro-disable-key = Sie möchten einen API-Schlüssel deaktivieren. { step-up-reason }
step-up-intro-keep-api-key = Sie möchten einen ausgesetzten API-Schlüssel behalten. { step-up-reason }
step-up-reason = Liegt Ihre letzte Bestätigung mehr als 10 Minuten zurück, fragen wir noch einmal nach.
step-up-submit-disable-key = API-Schlüssel deaktivieren
step-up-submit-keep-api-key = API-Schlüssel behalten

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
