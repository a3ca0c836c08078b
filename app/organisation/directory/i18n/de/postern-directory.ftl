## Admin console

directory-read-unreachable = Postern kann keine Verbindung zum Verzeichnis herstellen. Prüfen Sie Schema, Host und Port in ldap.url und ob der Server läuft.
directory-read-tls = Zum Verzeichnis kam keine sichere Verbindung zustande. Prüfen Sie das Zertifikat des Servers, ldap.url und ldap.ca_file. Wenn der Server ein Client-Zertifikat verlangt, prüfen Sie ldap.certificate_file und ldap.key_file.
directory-read-tls-required = Das Verzeichnis nimmt Passwörter nur über TLS an. Verwenden Sie ldaps:// in ldap.url. StartTLS wird nicht unterstützt.
directory-read-credentials = Das Verzeichnis hat die Zugangsdaten von Postern abgelehnt. Prüfen Sie ldap.bind_dn und ldap.bind_password und ob dieses Konto gesperrt oder abgelaufen ist.
directory-read-base-not-found = Die Basis der Suche wurde nicht gefunden. Prüfen Sie ldap.base_dn und ob ldap.bind_dn sie lesen darf.
directory-read-group-not-found = Eine zugeordnete Gruppe wurde im Verzeichnis nicht gefunden. Korrigieren Sie ihren DN in ldap.groups und prüfen Sie, ob ldap.bind_dn sie lesen darf und ldap.kind stimmt.
directory-read-state-unreadable = Ein Eintrag zeigt nicht, ob er deaktiviert ist. Erlauben Sie ldap.bind_dn, userAccountControl zu lesen, schließen Sie den Eintrag mit ldap.user_filter aus oder korrigieren Sie ldap.kind.
directory-read-size-limit = Das Verzeichnis hat nur einen Teil der Personen gesendet. Erhöhen Sie sein Größenlimit für ldap.bind_dn, in OpenLDAP mit size.prtotal=unlimited.
directory-read-too-many-entries = Die Suche findet mehr Einträge, als Postern liest. Grenzen Sie ldap.base_dn oder ldap.user_filter ein.
directory-read-timeout = Das Verzeichnis hat nicht rechtzeitig geantwortet. Prüfen Sie den Server in ldap.url oder grenzen Sie ldap.base_dn oder ldap.user_filter ein.
directory-read-disconnected = Die Verbindung zum Verzeichnis ist abgebrochen. Wenn das wieder geschieht, prüfen Sie Schema und Port in ldap.url und das Protokoll des Servers. Wenn der Server ein Client-Zertifikat verlangt, prüfen Sie ldap.certificate_file und ldap.key_file.
directory-read-malformed-answer = Die Antwort des Servers ist kein gültiges LDAP. Prüfen Sie Host und Port in ldap.url.
directory-read-refused = Das Verzeichnis hat eine Anfrage abgelehnt. Prüfen Sie die Rechte von ldap.bind_dn und das Protokoll des Servers.
directory-read-id-attribute-changed = Konten sind über ein anderes Attribut verknüpft als das in ldap.id_attribute, daher wurde nichts geändert. Stellen Sie die Einstellung wieder her, oder lösen Sie die Verknüpfung aller Konten und bestätigen Sie die neuen Verknüpfungen.
directory-read-with-detail = { $message } Details: { $detail }
directory-failure-access-not-ended = Eine Person ließ sich nicht deaktivieren oder aus einer Gruppe entfernen und hat möglicherweise noch Zugriff. Sie steht bei den Problemen des Abgleichs. Der nächste Abgleich versucht es erneut.
directory-failure-store = Der Datenspeicher von Postern ist während des Abgleichs ausgefallen. Der Grund steht im Log.
directory-conflict-has-role = Das Konto mit dieser Adresse hat eine Rolle. Verknüpfen Sie beide nur, wenn der Eintrag dieselbe Person ist.
directory-conflict-recreated = Das Konto mit dieser Adresse gehörte zu einem Eintrag, den es nicht mehr gibt. Verknüpfen Sie beide nur, wenn der neue Eintrag dieselbe Person ist. Das Konto behält seine Anmeldemethoden.
directory-conflict-shared-address = Mehrere Einträge haben diese Adresse. Korrigieren Sie sie im Verzeichnis oder verknüpfen Sie den Eintrag, zu dem sie gehört.
directory-conflict-unverified-address = Das Konto mit dieser Adresse hat sie nicht bestätigt. Verknüpfen Sie beide nur, wenn der Eintrag dieselbe Person ist.
directory-conflict-address-taken = Das Konto mit dieser Adresse ist mit einem anderen Eintrag verknüpft. Korrigieren Sie die Adresse im Verzeichnis oder heben Sie diese Verknüpfung auf.
directory-conflict-address-reserved = Diese Adresse ist für das Konto reserviert, das sie hatte. Geben Sie die Adresse frei oder geben Sie dem Eintrag eine andere.
directory-problem-last-administrator = Diese ausgeschiedene Person ist der letzte Administrator, deshalb bleibt das Konto aktiv. Vergeben Sie die Rolle an eine andere Person und bestätigen Sie deren Konsolen-Passkey.
directory-problem-no-administrator = Das Verzeichnis hat den letzten Administrator deaktiviert, der kein Enddatum hatte. Entfernen Sie auf dem Server das Enddatum eines anderen Administrators, oder führen Sie „postern accounts role grant ACCOUNT administrator --key APPROVAL_CODE“ aus. Gibt es keinen Administrator mehr, können Sie auch „postern setup-link“ ausführen und eine andere Adresse verwenden.
directory-problem-awaits-enabling = Der Eintrag ist zurück, aber das Konto bleibt deaktiviert: Es hat eine Rolle oder Zugriff, der nicht aus dem Verzeichnis stammt. Aktivieren Sie das Konto, wenn die Person wirklich zurückgekehrt ist, und deaktivieren Sie es andernfalls.
directory-problem-not-applied = Die Änderung ließ sich nicht anwenden, zum Beispiel weil sich das Konto während des Abgleichs geändert hat. Der nächste Abgleich versucht es erneut.
directory-problem-no-id = Der Eintrag hat keine feste ID. Prüfen Sie ldap.kind und ob ldap.bind_dn das Attribut in ldap.id_attribute lesen darf.
directory-problem-duplicate-id = Ein anderer Eintrag hat dieselbe ID, deshalb werden beide übersprungen.
directory-problem-too-many-groups = Ein Konto kann höchstens in 32 Gruppen sein, deshalb fehlen einige. Ordnen Sie in ldap.groups weniger Gruppen zu.
directory-problem-no-address = Der Eintrag hat keine gültige E-Mail-Adresse. Tragen Sie eine ein, prüfen Sie, ob ldap.bind_dn das Attribut in ldap.address_attribute lesen darf, oder schließen Sie den Eintrag mit ldap.user_filter aus.
directory-problem-invalid-name = Der Name ist zu lang oder enthält unzulässige Zeichen und wird deshalb nicht verwendet.
directory-problem-login-name = RADIUS-Anmeldungen mit uid, sAMAccountName oder userPrincipalName des Eintrags erreichen dieses Konto nicht. Geben Sie dem Eintrag einen Namen, den niemand sonst als Namen oder Adresse hat.
directory-problem-unclear-expiry = Das Ablaufdatum des Eintrags ist unklar und beendet den Zugang deshalb nicht. Setzen Sie shadowExpire auf eine Anzahl von Tagen seit 1970: 1 für abgelaufen oder -1 für nie, aber nicht 0. Prüfen Sie auch pwdEndTime und krbPrincipalExpiration.
