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
layout-api-keys = MFA-API-Schlüssel
layout-api = API
layout-install = Installation
layout-sign-in = Anmelden
layout-applications = Anwendungen
layout-account-home = Start
layout-security = Sicherheit
layout-activity = Aktivität
layout-profile = Profil und Daten
layout-account-menu = { $name }: Kontomenü
layout-support = Brauchen Sie Hilfe? Kontakt: { $contact }
layout-sign-out = Abmelden
layout-footer = Über dieses Portal
layout-api-reference = API-Referenz
layout-language = Sprache
layout-copy = Kopieren: { $name }
layout-copied = Kopiert
layout-not-copied = Kopieren nicht möglich. Markieren Sie den Text und kopieren Sie ihn selbst.
code-panel-left = Neuer Code in { $time }
    .elapsed = Dieser Code ist abgelaufen.
layout-created = Erstellt bei { $origin } am { $day }
layout-demo = Demo
layout-demo-company = Beispielfirma
layout-demo-text = Demo: Codes erscheinen im { $outbox } und im { $authenticator }. Es wird keine E-Mail gesendet.
    .outbox = Postausgang
    .authenticator = Demo-Authenticator

## Error pages

error-continue = Weiter
error-home = Zur Startseite
error-begin = Neue Sitzung beginnen
error-sign-in = Erneut anmelden
error-use-passkey = Mit einem Passkey anmelden
error-try-again = Noch einmal versuchen
error-open-again = Seite noch einmal öffnen
error-reference = Referenz: { $reference }
error-support = Wenn Sie Hilfe brauchen, wenden Sie sich an { $contact }.
error-wait = Versuchen Sie es in { $duration } noch einmal.
error-not-found = Seite nicht gefunden
    .text = Prüfen Sie die Adresse auf Tippfehler.
error-cross-origin = Diese Anfrage kam nicht von diesem Portal
    .text = Eine andere Website oder ein anderes Programm hat das Formular gesendet. Deshalb haben wir es nicht verarbeitet. Öffnen Sie die Seite in diesem Portal und versuchen Sie es noch einmal.
error-unreadable = Das Formular war nicht lesbar
    .text = Öffnen Sie die Seite noch einmal und füllen Sie das Formular neu aus.
error-too-large = Das Formular enthält zu viele Daten
    .text = Kürzen Sie Ihren Text und versuchen Sie es noch einmal.
error-file-too-large = Die Datei ist zu groß
    .text = Postern liest Dateien bis zu { $mebibytes } MiB. Wählen Sie eine kleinere Datei, oder teilen Sie eine lange Liste auf mehrere Dateien auf.
error-already-submitted = Sie haben dieses Formular schon abgesendet
    .text = Öffnen Sie die Seite neu, um das Ergebnis zu sehen.
error-page-too-old = Diese Seite ist zu alt
    .text = Ihr Formular wurde nicht angenommen, weil Sie die Seite vor mehr als einer Stunde geöffnet haben. Es wurde nichts geändert. Öffnen Sie die Seite neu und versuchen Sie es noch einmal.
error-session-expired = Ihre Sitzung ist abgelaufen
    .text = Eine Sitzung dauert { $lifetime }. Alles, was Sie darin eingerichtet haben, wurde im Portal gelöscht. Falls Sie einen Passkey oder App-Eintrag angelegt haben, bleibt er auf Ihrem Gerät, funktioniert aber nicht mehr. Löschen Sie den Passkey in Ihrem Passwortmanager oder in den Einstellungen Ihres Sicherheitsschlüssels und den Eintrag in Ihrer Authenticator-App.
error-signed-out = Sie sind abgemeldet
    .text = Sitzungen enden nach { $idle } ohne Aktivität und spätestens nach { $lifetime }.
    .stay = Wenn Sie angemeldet bleiben wollten, endet die Sitzung stattdessen nach { $stay }.
    .factor-added = In einem anderen Browser wurde Ihrem Konto ein Passkey, eine Authenticator-App oder ein Token hinzugefügt. Melden Sie sich neu an und bestätigen Sie mit dieser Methode.
    .factor-removed = Eine Anmeldemethode, die Sie in diesem Browser verwendet haben, wurde aus Ihrem Konto entfernt.
    .address-changed = Die E-Mail-Adresse Ihres Kontos wurde geändert. Falls Sie das nicht waren, lesen Sie die E-Mail, die wir an Ihre bisherige Adresse gesendet haben.
    .elsewhere = Dieser Browser wurde von einem anderen Ihrer Geräte aus oder durch eine Anwendung abgemeldet.
    .secured = Ihr Konto wurde mit „Das war ich nicht“ oder einem Wiederherstellungslink gesichert. Dabei werden alle Geräte abgemeldet.
    .admin = Ein Administrator oder der Helpdesk hat diesen Browser abgemeldet.
    .disabled = Ihr Konto ist deaktiviert oder hat sein Enddatum erreicht.
    .deleted = Ihr Konto wurde gelöscht.
error-ended = Sie haben diese Sitzung beendet
    .text = Alles, was Sie darin eingerichtet haben, wurde im Portal gelöscht. Falls Sie einen Passkey oder App-Eintrag angelegt haben, bleibt er auf Ihrem Gerät, funktioniert aber nicht mehr. Löschen Sie den Passkey in Ihrem Passwortmanager oder in den Einstellungen Ihres Sicherheitsschlüssels und den Eintrag in Ihrer Authenticator-App.
error-rate-limited = Zu viele Anfragen
    .text = Aus Ihrem Netzwerk kamen in kurzer Zeit zu viele Anfragen.
error-internal = Etwas ist schiefgegangen
    .text = Der Fehler liegt bei uns, und nichts wurde gespeichert. Tritt er wieder auf, melden Sie ihn mit der Referenz unten.
error-unavailable = Der Dienst ist vorübergehend nicht verfügbar
    .text = Ihre letzte Änderung wurde vielleicht nicht gespeichert.
error-closed = Dieses Portal ist vorerst geschlossen
    .text = Seine Datenbank hat kürzliche Änderungen verloren. Niemand kann sich anmelden, bis die Person, die das Portal betreibt, sie repariert hat.
error-busy = Der Dienst ist ausgelastet
    .text = Wir konnten Ihre Anfrage nicht bearbeiten, deshalb wurde nichts gespeichert. Falls Sie sich gerade anmelden wollten, zählt das nicht als Fehlversuch.
link-open = Öffnen Sie Ihren Link
    .text = Kopieren Sie den ganzen Link, den Sie erhalten haben, und fügen Sie ihn hier ein.
    .no-script = Sind Sie über einen Link hierher gekommen? JavaScript ist ausgeschaltet. Kopieren Sie deshalb den ganzen Link und fügen Sie ihn unten ein.
    .label = Link
    .submit = Link öffnen
error-demo-link = Öffnen Sie diese Demo mit ihrem Link
    .text = Postern zeigt bei jedem Start der Demo einen neuen Link im Terminal an. Wenn eine andere Person diese Demo betreibt, fragen Sie sie nach dem Link.
error-demo-not-shared = Diese Demo ist nicht freigegeben
    .text = Ihre Anfrage kam über einen Proxy oder einen Tunnel. Um das zu erlauben, starten Sie die Demo mit diesem Befehl neu und öffnen Sie den angezeigten Link.
error-other-host = Dieses Portal hat eine andere Adresse
error-answers-at = Sie erreichen dieses Portal unter { $origin }.
error-go-to = { $origin } öffnen

## Refused forms

refusal-try-in = Versuchen Sie es in { $time } noch einmal.
    .elapsed = Sie können es jetzt noch einmal versuchen.
refusal-missing = Ein Feld ist leer.
    .text = Füllen Sie es aus und senden Sie das Formular noch einmal.
refusal-malformed = Das ist kein gültiger Code.
    .text = Ein Code hat 6 oder 8 Ziffern. Tippt Ihr Hardware-Token den Code für Sie ein und erscheinen dabei andere Zeichen als Ziffern, stellen Sie das Tastaturlayout auf Englisch um.
refusal-wrong = Dieser Code ist nicht richtig.
    .text = Prüfen Sie ihn und versuchen Sie es noch einmal.
refusal-used = Dieser Code wurde schon verwendet.
    .text = Jeder Code funktioniert einmal. Verwenden Sie den nächsten.
refusal-throttled = Zu viele falsche Versuche.
refusal-locked = Diese Methode ist nach zu vielen falschen Versuchen gesperrt.
    .text = Um sie zu entsperren, verwenden Sie eine andere Anmeldemethode oder einen Wiederherstellungscode, oder wenden Sie sich an { $contact }.
refusal-exists = Sie haben diese Methode schon hinzugefügt.
    .text = Um sie neu einzurichten, entfernen Sie zuerst die vorhandene Methode.
refusal-bad-name = Dieser Name kann nicht verwendet werden.
    .text = Verwenden Sie 1 bis 40 Zeichen in einer Zeile. Falls Sie den Namen eingefügt haben, tippen Sie ihn ab, denn er kann unsichtbare Zeichen enthalten.
refusal-no-name = Geben Sie einen Namen ein.
refusal-used-name = Eine andere Ihrer Methoden hat diesen Namen.
    .text = Wählen Sie einen anderen Namen, damit Sie sie unterscheiden können.
refusal-cloned = Dieser Passkey wurde abgelehnt, weil es möglicherweise eine Kopie davon gibt.
    .text = Verwenden Sie eine andere Methode und entfernen Sie dann diesen Passkey.
refusal-unknown-key = Dieser Passkey ist hier nicht registriert.
    .text = Verwenden Sie einen anderen Passkey, oder registrieren Sie diesen.
refusal-address-of-account = Sie sind mit einer anderen E-Mail-Adresse angemeldet.
    .text = Um die eingegebene Adresse zu verwenden, melden Sie sich zuerst ab.
refusal-session-ended = Ihre Sitzung ist beendet.
    .text = Melden Sie sich noch einmal an.
refusal-too-many-keys = Sie können keinen weiteren Passkey registrieren.
    .text = Sie haben die Höchstzahl erreicht. Entfernen Sie zuerst einen Ihrer Passkeys.
refusal-too-many-challenges = Sie haben Passkeys in kurzer Zeit zu oft verwendet.
refusal-too-many-changes = Sie haben das in kurzer Zeit zu oft getan.
    .text = Versuchen Sie es in { $duration } noch einmal.
refusal-step-up = Bestätigen Sie zuerst Ihre Identität.
    .text = Verwenden Sie eine Ihrer Anmeldemethoden und versuchen Sie es dann noch einmal.
refusal-too-many-sessions = Aus Ihrem Netzwerk wurden zu viele Sitzungen begonnen.
    .text = Versuchen Sie es in { $duration } noch einmal.
refusal-key-too-late = Diese Anfrage an Ihren Passkey ist abgelaufen.
    .text = Sie haben { $lifetime } Zeit, Ihren Passkey zu verwenden, und jede Anfrage gilt nur einmal. Versuchen Sie es noch einmal.
refusal-key-of-other-site = Ihr Passkey wurde für eine andere Website verwendet.
    .text = Prüfen Sie, ob Sie die richtige Adresse dieses Portals verwenden, und versuchen Sie es noch einmal.
refusal-key-unsupported = Dieser Passkey wird nicht unterstützt.
    .text = Verwenden Sie ein anderes Gerät.
refusal-key-backup-withdrawn = Dieser Passkey kann nicht mehr synchronisiert werden und wurde deshalb abgelehnt.
    .text = Bisher hat der Passkey gemeldet, dass er zwischen Geräten synchronisiert werden kann, und eine Änderung daran akzeptieren wir nicht. Verwenden Sie eine andere Methode, entfernen Sie dann diesen Passkey und fügen Sie ihn neu hinzu.
refusal-key-untouched = Sie haben Ihren Sicherheitsschlüssel nicht berührt.
    .text = Versuchen Sie es noch einmal und berühren Sie ihn, wenn er blinkt.
method-added-on = Hinzugefügt am { $time }
refusal-key-unverified = Dieser Passkey allein kann Sie noch nicht anmelden.
    .text = Melden Sie sich zuerst mit einem E-Mail-Code an und verwenden Sie diesen Passkey als zweiten Schritt. Fragt der Passkey dabei nach PIN, Fingerabdruck oder Gesicht, brauchen Sie den E-Mail-Code beim nächsten Mal nicht mehr.
refusal-key-signature = Die Signatur Ihres Passkeys ist ungültig.
    .text = Versuchen Sie es noch einmal, oder verwenden Sie einen anderen Passkey.
refusal-key-malformed = Die Antwort Ihres Passkeys konnte nicht gelesen werden.
    .text = Versuchen Sie es noch einmal. Geschieht es wieder, verwenden Sie einen anderen Browser oder Passkey.

## Session

session-browser-unknown = Unbekannter Browser
method-added = Hinzugefügt: { $time }
    .in = Hinzugefügt: { $time } in { $browser }
method-used = Verwendet: { $time }
    .in = Verwendet: { $time } in { $browser }
    .never = Noch nicht verwendet

## Session levels

level-email = E-Mail-Code
level-second-factor = Zweiter Faktor
level-passkey = Passkey

## Factors

factor-unknown-name = Andere Methode
factor-unknown-requirement = eine Methode, die diese Version des Portals nicht unterstützt

## Walkthrough: save to an account

save-account-exists = Für diese E-Mail-Adresse gibt es schon ein Konto.
    .text = Melden Sie sich bei diesem Konto an und richten Sie Ihre Anmeldemethoden dort neu ein.
save-account-sign-up-closed = Neue Konten gibt es nur auf Einladung.

## Email code

email-code-resend-in = Einen neuen Code können Sie in { $time } anfordern.
    .elapsed = Sie können jetzt einen neuen Code anfordern.
email-code-not-an-address = Das ist keine E-Mail-Adresse.
    .text = Eine Adresse besteht aus einem Namen, einem @ und einer Domain, zum Beispiel ada@example.org.
email-code-not-ascii = Viele Mailserver nehmen einige Zeichen dieser Adresse nicht an.
    .text = Verwenden Sie eine Adresse, die vor dem @ nur die Buchstaben a bis z, Ziffern und übliche Satzzeichen hat.
email-code-address-too-long = Diese Adresse ist zu lang.
    .text = Eine Adresse hat höchstens 254 Zeichen, davon höchstens 64 vor dem @.
email-code-expired = Dieser Code ist abgelaufen.
    .text = Ein Code gilt { $lifetime }. Fordern Sie einen neuen an.
email-code-invalidated = Dieser Code gilt nicht mehr.
    .text = Es wurde { $attempts }-mal ein falscher Code eingegeben. Fordern Sie einen neuen an.
email-delayed = E-Mails verzögern sich.
    .text = Es gibt ein Problem mit unserem Mailserver. Wir versuchen weiter, Ihre E-Mail zu senden.
email-code-sent-too-soon = Warten Sie kurz, bevor Sie einen weiteren Code anfordern.
email-code-too-many-to-address = An diese Adresse wurden zu viele E-Mails gesendet.
email-code-too-many-from-network = Aus Ihrem Netzwerk wurden zu viele Codes angefordert.
email-code-too-many-from-network-to-address = Aus Ihrem Netzwerk wurden zu viele Codes für diese Adresse angefordert.
email-code-too-many-from-browser = Mit diesem Browser wurden zu viele Codes für diese Adresse angefordert.
email-code-too-many-of-portal = Dieses Portal kann zurzeit keine weiteren E-Mails senden.
email-code-try-later = Versuchen Sie es in { $time } noch einmal.
    .elapsed = Sie können es jetzt noch einmal versuchen.
email-code-try-later-or-other-network = An Ihrer E-Mail-Adresse liegt es nicht. Versuchen Sie es in { $time } noch einmal oder verwenden Sie ein anderes Netzwerk.
    .elapsed = Sie können es jetzt noch einmal versuchen.
email-code-try-later-or-other-address = Versuchen Sie es in { $time } noch einmal oder verwenden Sie eine andere Adresse.
    .elapsed = Sie können es jetzt noch einmal versuchen.

## Sign-in

sign-in-ask-for-invitation = Eine Einladung erhalten Sie von { $contact }.
    .no-contact = Eine Einladung erhalten Sie von Ihrem Administrator.
sign-out-effect = Damit endet auch der Zugriff dieses Browsers auf Ihre Anwendungen.
sign-out-timed-out = Ihre Sitzung in diesem Portal ist beendet, aber bei Anwendungen sind Sie in diesem Browser möglicherweise noch angemeldet.
sign-in-address-replaced = Diese E-Mail-Adresse gehörte zu einem Konto, das vor Kurzem auf eine andere Adresse umgestellt wurde.
    .text = Ist es Ihr Konto, und Sie haben die Adresse nicht geändert? Dann öffnen Sie den Link in der E-Mail, die wir Ihnen wegen der Änderung gesendet haben. Bis { $time } kann niemand ein neues Konto mit dieser Adresse anlegen.
sign-in-expired = Diese Anmeldung ist abgelaufen.
    .text = Für die zweite Methode haben Sie { $lifetime } Zeit. Beginnen Sie noch einmal.
sign-in-removed-passkey = Dieser Passkey wurde aus seinem Konto entfernt.
    .text = Melden Sie sich per E-Mail an oder verwenden Sie einen anderen.

## Challenge

stay-signed-in =
    { $count ->
        [one] In diesem Browser einen Tag lang angemeldet bleiben
       *[other] In diesem Browser { $count } Tage lang angemeldet bleiben
    }

## Step-up

step-up-submit-again = Ihre Identität ist bestätigt, aber es wurde noch nichts geändert.
    .text = Senden Sie das Formular noch einmal ab. Einen Code, ein Geheimnis oder eine Datei müssen Sie erneut angeben.
step-up-expired = Ihre Anfrage ist abgelaufen.
    .text = Starten Sie sie noch einmal, falls Sie sie nicht schon in einem anderen Tab abgeschlossen haben.
step-up-factor = Methode
step-up-action-add-factor = Anmeldemethode hinzufügen
step-up-action-rename-factor = Methode in „{ $name }“ umbenennen

## Account recovery

recovery-approved-key-needed = Dafür brauchen Sie einen Passkey.
    .text = Wenn Sie noch keinen Passkey haben, fügen Sie einen hinzu. Wartet Ihr Passkey auf die Freigabe, finden Sie seinen Freigabecode auf der Seite „Sicherheit“. Wenden Sie sich damit an { $contact }.
recovery-last-usable-factor = Ohne diese Methode könnten Sie sich nicht mehr anmelden.
    .text = Fügen Sie zuerst eine andere Methode hinzu.
recovery-suspended = Sie haben eine ausgesetzte Methode dieser Art.
    .text = Behalten oder entfernen Sie zuerst die ausgesetzte Methode auf der Seite „Sicherheit“.
recovery-address-reserved = Diese E-Mail-Adresse ist reserviert.
    .text = Ein Konto hat diese Adresse früher verwendet, und bis zu ihrer Freigabe kann kein anderes Konto sie erhalten. Bitten Sie { $contact }, die Adresse freizugeben, oder verwenden Sie eine andere.
recovery-address-not-reserved = Ihr Konto hat diese Adresse früher nicht verwendet oder hat sie schon freigegeben.
    .text = Prüfen Sie die Adresse und versuchen Sie es erneut.

## Account

account-fixed-name = Diese Methode kann nicht umbenannt werden.
    .text = Die E-Mail-Methode trägt immer den Namen Ihrer E-Mail-Adresse. Um eine andere Adresse zu verwenden, ändern Sie die E-Mail-Adresse Ihres Kontos.
account-second-factor-needed = Dafür brauchen Sie einen zweiten Faktor.
    .text = Fügen Sie Ihrem Konto zuerst eine Anmeldemethode hinzu und versuchen Sie es dann noch einmal.
account-factor-gone = Diese Methode gibt es nicht mehr.
    .text = Sie wurde entfernt, oder ihre Einrichtung ist abgelaufen. Prüfen Sie die Methoden in Ihrem Konto.
account-codes-not-replaced = Ihre neuen Wiederherstellungscodes wurden nicht aktiviert.
    .text = Entweder haben Sie diese Codes vor mehr als einer Stunde erhalten, oder Sie haben inzwischen neuere abgerufen. Ihre bisherigen Codes gelten weiterhin.

## Activity

activity-account-created = Konto angelegt
activity-signed-in-email-only = Nur mit E-Mail angemeldet
activity-signed-in = Angemeldet: { $name }
activity-recovery-code-used = Wiederherstellungscode verwendet
activity-signed-out = Abgemeldet
activity-confirmed = Identität bestätigt: { $name }
activity-factor-added = { $name } hinzugefügt
activity-factor-renamed = { $name } umbenannt
activity-vault-linked = { $name } entsperrt jetzt einen Tresor
activity-vault-unlinked = { $name } entsperrt keinen Tresor mehr
activity-factor-removed = { $name } entfernt
activity-factor-removed-by-admin = Anmeldemethode entfernt
activity-key-cloned = { $name } abgelehnt: möglicherweise gibt es eine Kopie
activity-key-synced = { $name } kann jetzt mit anderen Geräten synchronisiert werden
activity-key-counter-unchanged = { $name } akzeptiert, obwohl der Signaturzähler nicht gestiegen ist, was auf eine Kopie hindeuten kann
activity-codes-created = Neue Wiederherstellungscodes erstellt
activity-address-changed = E-Mail-Adresse geändert
activity-sessions-ended = Andere Sitzungen beendet
activity-exported = Daten exportiert
activity-reported = „Das war ich nicht“: Sitzungen beendet, neuere Methoden ausgesetzt
activity-factors-reset = Alle zweiten Faktoren entfernt
activity-unlocked = Konto entsperrt
activity-deleted = Konto gelöscht
activity-address-restored = E-Mail-Adresse wiederhergestellt
activity-key-approved = Passkey freigegeben
activity-console-passkey-confirmed = Konsolen-Passkey bestätigt
activity-recovery-link-issued = Link zur Wiederherstellung erstellt
activity-recovery-link-redeemed = Mit einem Link zur Wiederherstellung angemeldet
activity-address-released = Frühere E-Mail-Adresse freigegeben
activity-failed-attempts = Fünf falsche Versuche in Folge: { $name }
activity-factor-locked = Nach zu vielen falschen Versuchen gesperrt: { $name }
activity-radius-accepted = Code für { $name } angenommen
activity-radius-refused = Für { $name } abgelehnt
    .because = Für { $name } abgelehnt: { $reason }
    .wrong-code = Der Code war falsch
    .replayed-code = Der Code wurde schon verwendet, und jeder gilt nur einmal
    .throttled = Nach zu vielen Versuchen werden bis { $until } alle Codes abgelehnt
    .locked = Die Anwendung ist für dieses Konto gesperrt
    .not-allowed = Dieses Konto hat keinen Zugang
    .disabled = Das Konto war deaktiviert
    .no-authenticator = Nötig ist eine Authenticator-App oder ein Hardware-Token
    .mailbox = Die E-Mail-Adresse muss zuerst bestätigt werden
activity-application-locked = Nach zu vielen falschen Codes gesperrt: { $name }
activity-application-unlocked = Entsperrt: { $name }
activity-app-password-created = App-Passwort erstellt
activity-app-password-removed = App-Passwort entfernt
activity-admin-token-created = Admin-Token erstellt

## “This wasn’t me” reports

report-used = Dieser Link wurde schon verwendet
    .text = Seit wir Ihnen diesen Link gesendet haben, hat schon jemand „Das war ich nicht“ für dieses Konto gewählt.
report-expired = Dieser Link funktioniert nicht mehr
    .text = Der Link ist abgelaufen oder unvollständig.

## Gate

gate-open = { $host } öffnen
gate-signed-in-as = Sie sind als { $address } angemeldet.
gate-switch-account = Anderes Konto verwenden

## Organisations: what people see

layout-admin = Verwaltung
refusal-account-disabled = Dieses Konto ist deaktiviert
    .text = Wenden Sie sich an { $contact }, wenn Sie das für einen Fehler halten.
refusal-invitation-expired = Sie brauchen eine gültige Einladung
    .text = Ihre Einladung ist abgelaufen, wurde widerrufen oder wurde noch nicht gesendet. Bitten Sie { $contact } um eine neue.
refusal-window-closed = Die Frist zum Einrichten Ihres Kontos ist abgelaufen
    .text = Ihrem Konto fehlt noch ein Passkey oder eine Authenticator-App. Bitten Sie { $contact } um einen Link zur Wiederherstellung.
refusal-account-required = Dafür brauchen Sie ein Konto
    .text = Melden Sie sich an und versuchen Sie es dann noch einmal.
refusal-admin-only = Das kann nur ein Administrator tun
    .text = Bitten Sie { $contact } um diese Änderung.
activity-role-changed = Verwaltungsrolle geändert
activity-api-key-received = MFA-API-Schlüssel erhalten
activity-api-key-created = MFA-API-Schlüssel erstellt
activity-token-assigned = Hardware-Token zugewiesen

## Console: frame and components

console-title = Verwaltung
console-your-applications = Ihre Anwendungen
console-leave = Verwaltung verlassen

account-program = Programm
    .on = Programm unter { $system }
