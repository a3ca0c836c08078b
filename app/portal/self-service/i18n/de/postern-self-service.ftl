## Page layout

layout-sign-in = Anmelden
layout-sign-out = Abmelden

## Error pages

error-support = Wenn Sie Hilfe brauchen, wenden Sie sich an { $contact }.

## Walkthrough: save to an account

save-account-heading = In einem Konto speichern
save-account-intro = Legen Sie ein Konto für { $address } an und behalten Sie die Methoden, die Sie eingerichtet haben.
    .proofs = Bestätigen Sie zuerst jede Methode, die Sie in den letzten 10 Minuten nicht verwendet haben.
save-account-address = Mit dieser Adresse melden Sie sich künftig an.
save-account-left = Noch { $count } zu bestätigen
save-account-skip = Diese Methode nicht speichern
save-account-demo-key = Der Demo-Schlüssel lässt sich nicht speichern.
save-account-factors = Diese zweiten Faktoren speichern
save-account-none = Bis Sie einen zweiten Faktor hinzufügen, kann sich jeder anmelden, der Ihr Postfach lesen kann.
save-account-none-selected = Nicht ausgewählte Methoden werden gelöscht. Wählen Sie keine aus, kann sich jeder anmelden, der Ihre E-Mails lesen kann, bis Sie einen zweiten Faktor hinzufügen.
save-account-keep = Konto anlegen
save-account-back = Nicht jetzt
save-account-sign-in = Für diese E-Mail-Adresse gibt es schon ein Konto.
    .text = Wenn Sie sich bei diesem Konto anmelden, werden die im Rundgang eingerichteten Methoden gelöscht. Sie können sie in Ihrem Konto neu einrichten.
save-account-address-changed = Die E-Mail-Adresse hat sich geändert.
    .text = Prüfen Sie die Adresse auf dieser Seite und fahren Sie nur fort, wenn es Ihre ist.
save-account-not-yet = Ihr Konto wurde noch nicht angelegt.
    .text = Seit Sie diese Seite geöffnet haben, hat sich etwas geändert: Entweder ist eine Anmeldemethode hinzugekommen, oder Sie müssen eine Methode erneut bestätigen. Prüfen Sie unten Ihre Methoden und versuchen Sie es noch einmal.
session-ends = Sitzung endet in { $time }
    .elapsed = Diese Sitzung ist beendet.

## Email code

email-code-another = Andere Adresse verwenden
email-code-no-address = Geben Sie Ihre E-Mail-Adresse ein.
    .text = Zum Beispiel: ada@example.org.

## HOTP

hotp-label-name = Hardware-Token
hotp-in-sync = Ihr Token ist synchronisiert.
    .text = Erzeugen Sie bei der nächsten Anmeldung einen neuen Code.

## Security keys and passkeys

passkey-create = Passkey hinzufügen
passkey-offer-heading = Schneller anmelden mit einem Passkey
passkey-offer-text = Sobald Sie einen Passkey haben, brauchen Sie ihn, um Ihre E-Mail-Adresse zu ändern oder Ihr Konto zu löschen. Fügen Sie keinen Passkey auf einem gemeinsam genutzten Computer hinzu.
passkey-offer-skip = Jetzt nicht
passkey-benefit-no-codes = Keine Codes eintippen
passkey-benefit-phishing = Auf gefälschten Seiten nutzlos
passkey-benefit-strongest = Öffnet alle Ihre Anwendungen
add-factor-heading = Anmeldemethode hinzufügen
add-factor-intro = Melden Sie sich mit Fingerabdruck, Gesicht, PIN oder Sicherheitsschlüssel an.
add-factor-needed = Um { $name } zu öffnen, brauchen Sie einen Passkey oder eine Authenticator-App.
    .passkey = Um { $name } zu öffnen, brauchen Sie einen Passkey.
add-factor-upcoming = Ab dem { $time } verlangt { $name } einen Passkey oder eine Authenticator-App.
    .passkey = Ab dem { $time } verlangt { $name } einen Passkey.
add-factor-needs-approval = Mit einem neuen Passkey können Sie sich sofort anmelden. Für Anwendungen, die einen Passkey verlangen, muss er außerdem freigegeben werden: Wenden Sie sich an { $contact }.
add-factor-codes-follow = Danach speichern Sie Ihre Wiederherstellungscodes.
    .held = Wir empfehlen einen Passkey, weil dieses Portal keine E-Mails sendet. Wenn Sie stattdessen eine App wählen, müssen Sie bei jeder Anmeldung zusätzlich { $contact } nach einem Anmeldecode fragen.
add-factor-signs-out = Wenn Sie diese Methode hinzufügen, werden Ihre anderen Geräte abgemeldet.
add-factor-other = Andere Methode wählen
add-factor-cancel = Abbrechen
another-device = Weiteres Gerät einrichten
    .intro = Melden Sie sich auch auf einem Telefon oder Tablet an.
    .bluetooth = Schalten Sie auf beiden Geräten Bluetooth ein.
    .scan = Wählen Sie die Schaltfläche unten. Ihr Browser zeigt dann einen QR-Code, den Sie mit der Kamera des Telefons scannen.
    .sign-in = Melden Sie sich auf dem Telefon mit dem neuen Passkey an.
    .app = Wenn Sie Bluetooth nicht verwenden können, fügen Sie stattdessen eine Authenticator-App hinzu. Sie öffnet allerdings keine Anwendungen, die einen Passkey verlangen.
home-heading = Ihr Konto
applications-heading = Ihre Anwendungen
applications-none = Noch keine Anwendungen
    .text = Um Zugriff zu erhalten, wenden Sie sich an { $contact }.
    .no-contact = Anwendungen erscheinen hier, sobald Sie Zugriff darauf haben.
applications-needs = Braucht einen zweiten Faktor
    .passkey = Braucht einen Passkey
    .approval = Passkey wartet auf Freigabe
applications-tools = Werkzeuge
    .walkthrough = Testen Sie jede Anmeldemethode und greifen Sie sie dann an.
    .vault = Bewahren Sie Ihre Authenticator-Codes für andere Websites auf.
    .quorum = Lassen Sie mehrere Personen die Anmeldung bei einem wichtigen Konto genehmigen.
    .api-keys = Ergänzen Sie zweite Faktoren in einem Dienst, den Sie entwickeln.
suggest-review = Prüfen Sie Ihre ausgesetzten Methoden
    .text = Behalten Sie nur die Anmeldemethoden, die Sie selbst hinzugefügt haben.
    .action = Prüfen
suggest-token = Ihnen wurde ein Hardware-Token zugewiesen
    .text = Geben Sie zwei seiner Codes ein, um es zu verwenden.
    .state = Ihnen zugewiesen, nicht eingerichtet
suggest-upcoming = Behalten Sie Ihren Zugriff auf { $name }
suggest-factor = Schützen Sie Ihr Konto
    .text = Wer Ihr Postfach lesen kann, kann sich als Sie anmelden.
suggest-address = Bestätigen Sie Ihre neue E-Mail-Adresse
    .text = Im Verzeichnis Ihrer Organisation steht jetzt { $address } als Ihre E-Mail-Adresse.
    .action = Adresse prüfen
suggest-codes = Holen Sie sich Wiederherstellungscodes
    .text = Mit Wiederherstellungscodes können Sie sich anmelden, wenn Sie Ihre Geräte verlieren. Sie haben keine.
    .few = Mit Wiederherstellungscodes können Sie sich anmelden, wenn Sie Ihre Geräte verlieren. Sie haben nur noch wenige.
    .action = Codes holen
    .unsaved = Sie haben nicht bestätigt, dass Sie Ihre Wiederherstellungscodes gespeichert haben. Wenn Sie sie nicht haben, rufen Sie neue ab.
suggest-passkey = Anmelden, ohne Codes einzutippen
    .text = Ein Passkey verwendet Fingerabdruck, Gesicht oder PIN.
    .application = Um { $name } zu öffnen, brauchen Sie einen Passkey.
suggest-device = Auch auf Ihren anderen Geräten anmelden
    .text = Ihr Passkey ist nur auf einem Gerät gespeichert.

## How to connect to an application that uses RADIUS.

connect-tile = So verbinden Sie sich
    .no-app = Braucht eine Authenticator-App
    .mailbox = Braucht einen E-Mail-Code
    .locked = Nach falschen Codes gesperrt
shared-account-tile = Code anzeigen

## Recovery codes

recovery-codes-label-name = Wiederherstellungscode

## Step-up

step-up-revoked-tokens = Zu widerrufende Admin-Tokens
step-up-factor = Methode
step-up-device = Gerät
step-up-yes = Ja
step-up-action-remove-factor = „{ $name }“ entfernen
step-up-action-send-code = Code an { $address } senden
step-up-action-sign-out-device = Gerät abmelden
step-up-action-end-other-sessions = Andere Sitzungen beenden
step-up-action-keep-factor = Methode behalten
step-up-action-approve-key = Passkey freigeben
step-up-action-release-address = Adresse freigeben
step-up-action-delete-account = Konto löschen
step-up-action-remove-app-password = App-Passwort entfernen
step-up-confirmed = Identität bestätigt.
    .text = In den nächsten 10 Minuten fragen wir nicht noch einmal. Sie können jetzt abschließen, was Sie begonnen haben.

## Account recovery

recovery-review-title = Ausgesetzte Methoden prüfen
recovery-review-text = Diese Anmeldemethoden wurden ausgesetzt, als jemand in einer unserer E-Mails „Das war ich nicht“ gewählt hat. Behalten Sie eine Methode nur, wenn Sie sie selbst hinzugefügt haben.
recovery-review-waits = Um diese Methode zu behalten oder zu entfernen, brauchen Sie einen Passkey. Wenden Sie sich an { $contact }.
    .passkey = Diesen Passkey können Sie nicht selbst behalten oder entfernen. Gehört er Ihnen, wenden Sie sich an { $contact } und lesen Sie den Freigabecode vor. Andernfalls lassen Sie ihn entfernen.
recovery-keep = Behalten
recovery-approve = Freigeben
recovery-approval-code-hidden = Zum Anzeigen Passkey verwenden
recovery-unknown-approval-code = Dieser Freigabecode passt zu keinem Ihrer Passkeys, die auf die Freigabe warten.
    .text = Prüfen Sie den Freigabecode und versuchen Sie es erneut. Er steht in dem Browser, in dem Sie den Passkey hinzugefügt oder geprüft haben.
recovery-needs-approval = Dieser Passkey muss freigegeben werden, bevor er Anwendungen öffnet, die einen Passkey verlangen. Wenden Sie sich dafür an { $contact } und lesen Sie den Freigabecode vor. Wenn Sie diesen Passkey nicht hinzugefügt haben, entfernen Sie ihn.
recovery-approved = Der Passkey wurde freigegeben.
    .text = Ab der nächsten Verwendung öffnet er auch Anwendungen, die einen Passkey verlangen.
recovery-last-approved-key = Das ist Ihr letzter freigegebener Passkey.
    .text = Wenn Sie ihn entfernen, genügen Codes, um Ihr Konto zu ändern. Wer Ihnen Ihre Codes entlockt, könnte dann einen eigenen Passkey hinzufügen und überall verwenden, wo ein Passkey verlangt wird.
recovery-address-released = Die Adresse wurde freigegeben.
recovery-release-former = Frühere E-Mail-Adresse freigeben
recovery-former-address = Frühere E-Mail-Adresse
recovery-release = Adresse freigeben
recovery-release-own = Neues Konto mit dieser Adresse erlauben
recovery-release-text = Wenn ein Konto mit zweitem Faktor eine E-Mail-Adresse nicht mehr verwendet, reservieren wir die Adresse, damit sich niemand anderes damit registrieren kann. Sobald Sie die Adresse freigeben, kann jeder, der ihr Postfach lesen kann, damit ein neues Konto anlegen.
recovery-restore-title = E-Mail-Adresse wiederherstellen
recovery-restore = Adresse wiederherstellen
recovery-restore-text = Sie können Ihr Konto wieder auf die E-Mail-Adresse umstellen, die diesen Link erhalten hat. Dabei werden alle Geräte abgemeldet und die seit der Änderung hinzugefügten Anmeldemethoden ausgesetzt.
recovery-restore-needs-factor = Sie brauchen dafür eine Anmeldemethode, die Sie vor der Änderung hatten.
recovery-restore-needs-admin = Sie können diese Adresse nicht selbst wiederherstellen, weil Sie keine geeignete Anmeldemethode aus der Zeit vor der Änderung haben. Wenden Sie sich dafür an { $contact }.
recovery-enrol-intro = Fügen Sie innerhalb von 10 Minuten eine Anmeldemethode hinzu, um Ihr Konto wiederherzustellen.

## Account

account-address = E-Mail-Adresse
account-factors = Anmeldemethoden
account-factors-text = Richten Sie neben der E-Mail mindestens zwei Methoden ein, falls Sie eine verlieren.
account-no-factors = Wer Ihr Postfach lesen kann, kann sich anmelden. Eine weitere Methode verhindert das.
account-new-name = Neuer Name
account-save-name = Namen speichern
account-remove = Entfernen
account-remove-label = Entfernen: { $name }
account-codes = Wiederherstellungscodes
account-codes-text = Mit einem Wiederherstellungscode können Sie sich anmelden, wenn Sie Ihre Geräte verlieren.
account-no-codes = Keine Wiederherstellungscodes
    .unsaved = Keine gespeicherten Wiederherstellungscodes
    .suspended = Ihre Wiederherstellungscodes sind ausgesetzt. Sie können sie oben behalten oder entfernen.
account-codes-later = Sie erhalten Wiederherstellungscodes, sobald Sie eine Anmeldemethode hinzufügen.
account-renew = Neue Codes abrufen
account-codes-created = Erstellt am { $time }
account-codes-left =
    { $count ->
        [0] Keine Codes übrig
       *[other] { $count } von { $total } Codes übrig
    }
account-few-codes = Rufen Sie neue Codes ab, bevor Sie keine mehr haben.
account-sessions = Geräte
account-sessions-text = Melden Sie Geräte ab, die Sie nicht kennen.
account-admin-tokens = Admin-Tokens
    .text = Mit diesen Tokens können Programme in Ihrem Namen die Admin-API verwenden.
    .manage = Tokens verwalten
account-this-device = Dieses Gerät
account-last-active = Aktiv: { $time }
account-session-ends = Sitzungsende ohne Aktivität: { $time }
account-sign-out-label = Abmelden: { $device }, { $network }
account-end-others = Alle anderen Geräte abmelden
account-from = von { $network }
account-stays-signed-in = Bleibt angemeldet bis { $time }
account-activity = Aktivität
    .recent = Letzte Ereignisse
    .review = Methoden und Geräte prüfen
account-activity-text = Wenn Sie etwas sehen, das nicht von Ihnen stammt, melden Sie Ihre anderen Geräte ab und prüfen Sie Ihre Anmeldemethoden.
security-title = Sicherheit
security-session = Sie sind nur mit einem Code per E-Mail angemeldet.
    .passkey-strongest = Sie sind mit einem Passkey angemeldet, der sichersten Methode.
    .passkey = Sie sind mit einem Passkey angemeldet, der noch auf Freigabe wartete.
    .key-strongest = Sie sind mit E-Mail und einem Passkey angemeldet, der sichersten Methode.
    .key = Sie sind mit E-Mail und einem Passkey angemeldet, der noch auf Freigabe wartete.
    .code = Sie sind mit E-Mail und einem Code aus Ihrer App oder von Ihrem Token angemeldet.
    .recovery-code = Sie sind mit E-Mail und einem Wiederherstellungscode angemeldet.
    .remembered = Sie sind angemeldet geblieben. Bei sensiblen Änderungen und Anwendungen müssen Sie eine Methode bestätigen.
    .code-after-passkey = Sie haben sich mit einem Passkey angemeldet und Ihre Identität zuletzt mit einem Code bestätigt.
security-passkey = Passkey
security-second-factor = Zweiter Faktor
security-needs-approval = Wartet auf Freigabe
security-console-passkey = Konsolen-Passkey
    .not-confirmed = Kein Konsolen-Passkey
    .confirm = Zum Konsolen-Passkey machen
security-suspended = Ausgesetzt
security-synced = Zwischen Ihren Geräten synchronisiert
security-on-one-device = Nur auf einem Gerät
security-on-security-key = Sicherheitsschlüssel
security-email = E-Mail-Code
    .alone = Genügt zum Anmelden
    .with-passkey = Mit Passkey nicht nötig
    .first = Der erste Schritt der Anmeldung
security-details = Details
security-approval-code = Freigabecode
    .no-scripts = Schalten Sie JavaScript ein, um den Freigabecode zu sehen.
security-key-verified = Wir haben Ihren Passkey erkannt.
    .text = Sie haben „{ $name }“ verwendet. Den Freigabecode sehen Sie jetzt unter „Details“.
security-approve-hint = Wenn Sie einen anderen, schon freigegebenen Passkey haben, können Sie diesen damit selbst freigeben.
security-rename = Umbenennen
    .label = { $name } umbenennen
security-resync = Neu synchronisieren
security-codes-needed = Ohne Wiederherstellungscodes können Sie sich nicht anmelden, wenn Sie Ihre Geräte verlieren.
profile-title = Profil
profile-name-text = Mit diesem Namen sprechen Anwendungen Sie an.
profile-user-name = Benutzername: { $name }
profile-address-text = An diese Adresse senden wir Anmeldecodes und Sicherheitshinweise.
profile-address-managed = Um Ihre Adresse zu ändern, wenden Sie sich an { $contact }.
profile-data-text = Was über Sie gespeichert ist.
profile-export = Eine Kopie Ihrer Daten
profile-account = Konto
profile-deletion-managed = Um Ihr Konto zu löschen, wenden Sie sich an { $contact }.
profile-deletion-directory = Sie können Ihr Konto nicht löschen, weil es über das Verzeichnis Ihrer Organisation verwaltet wird.
profile-name-directory = Ihr Name stammt aus dem Verzeichnis Ihrer Organisation. Um ihn zu ändern, wenden Sie sich an { $contact }.
profile-address-proposed = Das Verzeichnis Ihrer Organisation führt diese Adresse für Sie. Ist es nicht Ihre, wenden Sie sich an { $contact }.
    .action = Adresse bestätigen
lost-title = Telefon oder Passkey verloren?
lost-intro = Ersetzen Sie das Verlorene, damit sich niemand damit anmelden kann, der es findet.
lost-nothing = Nichts verloren, nur ein neues Gerät?
    .text = Dann müssen Sie nichts entfernen. Öffnen Sie auf dem Gerät mit Ihrem Passkey „Sicherheit“ und wählen Sie „Anmeldemethode hinzufügen“, dann „Weiteres Gerät einrichten“.
    .skip = Diese Schritte überspringen
lost-confirm = Bestätigen Sie zuerst, dass Sie es sind. Wählen Sie eine Anmeldemethode, die Sie noch haben.
    .nothing-left = Haben Sie nichts davon, wenden Sie sich an { $contact }.
lost-add = Neue Methode hinzufügen
    .button = Methode hinzufügen
    .use-key = Ich habe noch einen Passkey
    .token = Für ein neues Hardware-Token wenden Sie sich an { $contact }.
    .one-token = Ein neues Token lässt sich erst hinzufügen, wenn das verlorene entfernt ist.
lost-approval = { $name } wartet auf Freigabe. Wenden Sie sich an { $contact } und lesen Sie den Freigabecode vor:
    .hidden = { $name } wartet auf Freigabe. Haben Sie den Passkey, finden Sie seinen Freigabecode unter „Sicherheit“. Wenden Sie sich damit an { $contact }.
lost-remove = Verlorene Methode entfernen
    .add-first = Das ist Ihre einzige Methode. Um sie zu entfernen, fügen Sie zuerst eine andere hinzu.
    .help-desk = Haben Sie diesen Passkey verloren, wenden Sie sich zum Entfernen an { $contact }. Selbst können Sie das nur mit einem anderen Passkey.
    .other-key = Um diesen Passkey zu entfernen, brauchen Sie einen anderen. Haben Sie keinen mehr, wenden Sie sich an { $contact }.
    .synced = Dieser Passkey ist wahrscheinlich nicht verloren. Er wird synchronisiert und sollte deshalb auch auf Ihrem neuen Gerät erscheinen.
lost-sign-out = Verlorenes Gerät abmelden
    .none = Kein anderes Gerät ist angemeldet.
lost-back = Zurück zu „Sicherheit“
lost-continue = Weiter
account-data = Ihre Daten
account-data-text = Eine JSON-Datei. Sie enthält nichts, womit man sich anmelden kann.
account-export = Daten exportieren
account-export-again = Ihre Daten stehen zum Herunterladen bereit.
    .text = Ihre Identität ist bestätigt. Wählen Sie noch einmal die Schaltfläche zum Exportieren, um die Datei zu erhalten.
account-change-address = E-Mail-Adresse ändern
account-delete = Konto löschen
account-already-signed-in = Sie sind schon bei diesem Konto angemeldet.
    .text = Melden Sie sich zuerst ab, um eine andere E-Mail-Adresse zu verwenden.
account-recovery-used = Sie haben sich mit einem Wiederherstellungscode angemeldet.
    .text =
        { $count ->
            [0] Das war Ihr letzter Code. Rufen Sie jetzt neue ab.
            [one] Sie haben noch { $count } Code. Streichen Sie den verwendeten durch.
           *[other] Sie haben noch { $count } Codes. Streichen Sie den verwendeten durch.
        }
account-account-created = Ihr Konto wurde angelegt.
account-renamed = Der neue Name wurde gespeichert.
account-codes-inactive = Ihre neuen Wiederherstellungscodes sind noch nicht aktiv.
    .confirm = Sie haben die neuen Codes { $time } erhalten. Ihre alten Codes gelten, bis Sie bestätigen, dass Sie die neuen gespeichert haben.
    .replace = Die Codes, die Sie am { $time } erhalten haben, gelten nicht, weil Sie nicht bestätigt haben, dass Sie sie gespeichert haben. Wenn Sie Ihre alten Codes nicht mehr haben, rufen Sie neue ab.
account-codes-renewed = Ihre neuen Wiederherstellungscodes sind aktiv.
    .text = Ihre alten Codes gelten nicht mehr.
account-too-many-renewals = Sie haben zu oft neue Wiederherstellungscodes abgerufen.
    .text = Ihre jetzigen Codes gelten weiterhin. Versuchen Sie es in { $duration } noch einmal.
account-session-ended = Das Gerät ist abgemeldet.
account-others-ended = Alle anderen Sitzungen wurden beendet.
account-factor-added = { $name } wurde hinzugefügt.
account-factor-removed = Die Methode „{ $name }“ wurde entfernt.
account-factor-kept = Sie können die Methode „{ $name }“ wieder verwenden.
account-address-changed = Ihre E-Mail-Adresse ist jetzt { $address }.
    .text = Melden Sie sich ab jetzt damit an.
account-address-restored = Ihre E-Mail-Adresse wurde wiederhergestellt.
    .text = Alle anderen Geräte wurden abgemeldet. Prüfen Sie Ihre Anmeldemethoden auf der Seite „Sicherheit“.

## App password

app-password-valid-until = Gültig bis { $time }
app-password-expired = Abgelaufen am { $time }
app-password-create = App-Passwort erstellen
app-password-remove = Entfernen
app-password-remove-label = App-Passwort entfernen: { $name }
app-password-name = Name
app-password-password = App-Passwort
app-password-removed = Das App-Passwort wurde entfernt.

## Change address

change-address-heading = E-Mail-Adresse ändern
change-address-intro = Bis Sie die neue Adresse bestätigen, melden Sie sich weiterhin mit { $current } an. Mit der Änderung werden Ihre anderen Geräte abgemeldet.
change-address-address = Neue E-Mail-Adresse
change-address-hint = Wir senden einen Hinweis auf die Änderung an Ihre alte Adresse.
    .held = Dieses Portal sendet keine E-Mails. Sie müssen also { $contact } nach dem Code fragen.
change-address-back = Abbrechen und Adresse behalten
change-address-address-taken = Diese E-Mail-Adresse gehört zu einem anderen Konto.
    .text = Verwenden Sie eine andere Adresse, oder melden Sie sich in jenem Konto an und ändern Sie zuerst dessen Adresse.
change-address-same-address = Das ist Ihre jetzige E-Mail-Adresse.
    .text = Geben Sie die Adresse ein, die Sie stattdessen verwenden möchten.
change-address-not-accepted = Dieses Portal nimmt diese E-Mail-Adresse nicht an.
    .text = Verwenden Sie eine Adresse Ihrer Organisation, oder fragen Sie { $contact }.

## Delete account

delete-account-heading = Möchten Sie Ihr Konto löschen?
delete-account-intro = Weder Sie noch ein Administrator können das rückgängig machen.
delete-account-deleted-data-title = Das wird gelöscht
delete-account-deletes-factors = Alle Ihre Anmeldemethoden und Wiederherstellungscodes.
delete-account-deletes-program-access = Ihre App-Passwörter.
delete-account-deletes-sessions = Alle Ihre Sitzungen, auch diese.
delete-account-deletes-activity = Ihre Aktivitäten.
delete-account-deletes-address = Ihr Profil mit Ihrem Namen und Ihrer E-Mail-Adresse.
delete-account-keeps = Das bleibt erhalten
    .vault = Ihr Tresor, falls Sie einen haben. Sein Geheimcode öffnet ihn weiterhin. Um ihn vorher zu löschen, { $link }, gehen Sie zu „Einstellungen“ und wählen Sie „Tresor löschen“.
    .open-vault = öffnen Sie den Tresor
    .api-keys = Etwaige MFA-API-Schlüssel und deren Benutzer. Die Schlüssel funktionieren aber nicht mehr.
    .audit-log = Die Einträge über Sie im Audit-Protokoll des Portals, mit Ihrer E-Mail-Adresse, bis sie ablaufen.
    .address = Unter Umständen ein Hashwert (eine unlesbare Form) Ihrer Adresse, damit sich niemand anderes damit registrieren kann.
delete-account-export-first = Zuerst Daten exportieren
delete-account-type-address = Geben Sie zur Bestätigung { $address } ein
delete-account-back = Konto behalten
delete-account-missing = Die E-Mail-Adresse fehlt.
    .text = Geben Sie sie zur Bestätigung ein.
delete-account-other-address = Das ist nicht die E-Mail-Adresse dieses Kontos.
    .text = Geben Sie die Adresse genau so ein, wie sie über dem Feld steht.

## End sessions

end-sessions-heading = Alle anderen Geräte abmelden?
end-sessions-intro =
    { $count ->
        [0] Sie sind nur hier angemeldet.
        [one] Sie sind auf einem weiteren Gerät angemeldet. Hier bleiben Sie angemeldet.
       *[other] Sie sind auf { $count } weiteren Geräten angemeldet. Hier bleiben Sie angemeldet.
    }
end-sessions-end = Andere Geräte abmelden
end-sessions-back = Abbrechen
end-sessions-forgets = Das gilt auch für Browser, in denen Sie angemeldet bleiben wollten. Anwendungen können eine neue Anmeldung verlangen, auch in diesem Browser.
end-sessions-admin-tokens = Auch Ihre Admin-Tokens werden widerrufen. Programme, die sie verwenden, brauchen neue.

## Remove factor

remove-factor-title = Anmeldemethode entfernen
remove-factor-heading = { $name } entfernen?
remove-factor-back = Abbrechen
remove-factor-remove = Methode entfernen
remove-factor-consequence = Mit dieser Methode können Sie sich danach nicht mehr anmelden. Andere Geräte, die damit angemeldet sind, werden abgemeldet.
remove-factor-is-last = Das ist Ihr letzter zweiter Faktor.
    .text = Ohne ihn kann sich jeder in Ihrem Konto anmelden, der Ihre E-Mails lesen kann.
remove-factor-opens-vault = „{ $name }“ öffnet einen Tresor.
    .text = Nach dem Entfernen brauchen Sie einen anderen Passkey, der den Tresor entsperrt, oder den Geheimcode des Tresors. Haben Sie keines von beiden, verlieren Sie den Tresor. Exportieren Sie ihn im Zweifel zuerst. Ein Browser, der den Tresor schon mit diesem Passkey entsperrt hat, kann das weiterhin, bis Sie sich dort abmelden.
remove-factor-opened-this = Die Anmeldung dieses Browsers beruht auf dieser Methode. Sie müssen sich daher möglicherweise neu anmelden.

## “This wasn’t me” reports

report-earlier = Gehören diese Methoden Ihnen?
    .intro = Diese Anmeldemethoden wurden in den 7 Tagen vor unserer E-Mail hinzugefügt. Hat jemand anderes eine davon hinzugefügt, kann er sich damit anmelden, bis Sie sie melden.
    .question = Wählen Sie die früheste, die Sie nicht hinzugefügt haben.
    .continue = Weiter
    .none = Ich habe alle hinzugefügt
    .issued = MFA-API-Schlüssel, Einladungen und Links zur Wiederherstellung, die der Eindringling erstellt haben könnte, funktionieren danach nicht mehr. Das kann auch solche aus den Tagen vor dem Hinzufügen der gemeldeten Methode betreffen.
report-secure = Sichern Sie Ihr Konto
    .intro = Noch wurde nichts geändert. Prüfen Sie die Folgen und bestätigen Sie dann.
report-heading = Waren Sie das?
report-intro = Wenn ja, schließen Sie diese Seite. Wenn Sie das nicht waren, sichern Sie unten Ihr Konto.
report-what = Was
report-at = Wann
report-from = Von
report-consequence = Wenn Sie das nicht waren, wählen Sie die Schaltfläche unten. Das ist nur einmal möglich und hat diese Folgen:
report-removes-app-passwords = Alle App-Passwörter werden entfernt.
report-not-me = Das war ich nicht
report-done-heading = Alle wurden abgemeldet
report-used-method = Wer sich angemeldet hat, kann noch zurückkommen
    .text =
        { $count ->
            [one] Für die gemeldete Anmeldung wurde diese Methode verwendet. Wir setzen nur kürzlich hinzugefügte Methoden aus. Diese funktioniert daher, bis Sie sie entfernen.
           *[other] Für die Anmeldungen in dieser E-Mail wurden diese Methoden verwendet. Wir setzen nur kürzlich hinzugefügte Methoden aus. Diese funktionieren daher weiterhin. Entfernen Sie jede Methode, die jemand anderes haben könnte.
        }
    .remove = Anmelden und entfernen
    .replace = Anmelden und Codes ersetzen
    .help = Wenn Sie keine andere Methode zum Anmelden haben oder diese nicht entfernen können, bitten Sie { $contact } um einen Link zur Wiederherstellung.
report-done-title = Das haben wir getan
report-next-title = Das sollten Sie jetzt tun
report-sign-in = Anmelden
report-used = Dieser Link wurde schon verwendet
    .text = Seit wir Ihnen diesen Link gesendet haben, hat schon jemand „Das war ich nicht“ für dieses Konto gewählt.
report-expired = Dieser Link funktioniert nicht mehr
    .text = Der Link ist abgelaufen oder unvollständig.
report-expired-next = Um etwas zu melden, das nicht von Ihnen stammt, verwenden Sie den Link in unserer neuesten E-Mail dazu. Sie können sich auch anmelden und Ihre anderen Geräte abmelden.
report-ends-sessions = Alle Sitzungen und begonnenen Anmeldungen enden, auch in diesem Browser.
report-will-suspend = Die Methode „{ $name }“ wird ausgesetzt. Bis zur Prüfung kann sich niemand damit anmelden.
report-will-unconfirm = Der Passkey „{ $name }“ öffnet die Verwaltungskonsole erst wieder, wenn er erneut zum Konsolen-Passkey gemacht wird.
report-will-need-approval = Um einen ausgesetzten Passkey wieder zu verwenden, müssen Sie sich an { $contact } wenden.
report-will-need-recovery = Sie haben danach keinen nutzbaren zweiten Faktor. Zum Anmelden brauchen Sie einen Link zur Wiederherstellung. Wenden Sie sich dafür an { $contact }.

## Organisations: what people see

invitation-title = Ihre Einladung
invitation-welcome = Willkommen
    .name = Willkommen, { $name }
invitation-applications = Sie erhalten Zugang zu
    .more =
        { $count ->
            [one] und einer weiteren
           *[other] und { $count } weiteren
        }
invitation-signs-out = Dieser Browser ist als { $address } angemeldet. Wenn Sie annehmen, wird dieses Konto hier abgemeldet.
invitation-no-passkeys = Dieser Browser kann keine Passkeys anlegen.
    .text = Wenn Sie sich mit einem Passkey anmelden möchten, nehmen Sie die Einladung nicht hier an, denn ihr Link funktioniert nur einmal. Kopieren Sie den Link aus Ihrer Nachricht und öffnen Sie ihn in einem Browser wie Safari oder Chrome.
    .no-script = JavaScript ist ausgeschaltet, daher kann dieser Browser keine Passkeys anlegen. Wenn Sie sich mit einem Passkey anmelden möchten, schalten Sie JavaScript ein oder wechseln Sie den Browser, bevor Sie annehmen.
invitation-accept = Einladung annehmen
invitation-valid-until = Sie können diesen Link einmal verwenden, und zwar bis { $time }.
invitation-unexpected = Sie haben keine Einladung erwartet? Dann schließen Sie diese Seite einfach.
invitation-used = Diese Einladung wurde angenommen
    .text = Melden Sie sich an, um Ihre Anwendungen zu öffnen.
    .not-you = Waren Sie das nicht, wenden Sie sich an { $contact }.
invitation-expired = Dieser Link gilt nicht mehr
    .text = Haben Sie eine neuere Einladung, verwenden Sie deren Link. Bitten Sie sonst die Person, die Sie eingeladen hat, um eine neue.
account-name = Name
account-your-name = Ihr Name
account-update-name = Namen aktualisieren
account-name-changed = Name aktualisiert
    .text = Anwendungen erhalten Ihren neuen Namen, wenn Sie sie das nächste Mal öffnen.
hardware-token-set-up = Token { $serial } bestätigen
hardware-token-heading = Hardware-Token bestätigen
hardware-token-intro = Geben Sie zwei aufeinanderfolgende Codes des Tokens mit der Seriennummer { $serial } ein. Drücken Sie für den zweiten Code erneut die Taste oder warten Sie, bis der Code wechselt.
hardware-token-first-code = Erster Code
hardware-token-next-code = Nächster Code
hardware-token-confirm = Token bestätigen
hardware-token-demo = Demo-Token
    .use = Diese Codes verwenden
hardware-token-wrong = Diese Codes passen nicht zum Token.
    .text = Prüfen Sie die Seriennummer. Geben Sie dann zwei neue Codes ein, die aufeinander folgen.

## Admin console

admin-approval-code = Freigabecode
