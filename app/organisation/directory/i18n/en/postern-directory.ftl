## Admin console

directory-read-unreachable = Postern cannot connect to the directory. Check the scheme, host and port in ldap.url, and that the server is running.
directory-read-tls = No secure connection to the directory could be made. Check the server’s certificate, ldap.url and ldap.ca_file. If the server requires a client certificate, check ldap.certificate_file and ldap.key_file.
directory-read-tls-required = The directory accepts passwords only over TLS. Use ldaps:// in ldap.url. StartTLS is not supported.
directory-read-credentials = The directory refused Postern’s credentials. Check ldap.bind_dn and ldap.bind_password, and that this account is not locked or expired.
directory-read-base-not-found = The base of the search was not found. Check ldap.base_dn, and that ldap.bind_dn may read it.
directory-read-group-not-found = A mapped group was not found in the directory. Correct its DN in ldap.groups, and check that ldap.bind_dn may read it and that ldap.kind is right.
directory-read-state-unreadable = An entry does not show whether it is disabled. Let ldap.bind_dn read userAccountControl, leave the entry out with ldap.user_filter, or correct ldap.kind.
directory-read-size-limit = The directory sent only a part of the people. Raise its size limit for ldap.bind_dn, in OpenLDAP with size.prtotal=unlimited.
directory-read-too-many-entries = The search finds more entries than Postern reads. Narrow ldap.base_dn or ldap.user_filter.
directory-read-timeout = The directory did not answer in time. Check the server in ldap.url, or narrow ldap.base_dn or ldap.user_filter.
directory-read-disconnected = The connection to the directory broke off. If that recurs, check the scheme and port in ldap.url, and the server’s log. If the server requires a client certificate, check ldap.certificate_file and ldap.key_file.
directory-read-malformed-answer = The server’s answer is not valid LDAP. Check the host and port in ldap.url.
directory-read-refused = The directory refused a request. Check the rights of ldap.bind_dn, and the server’s log.
directory-read-id-attribute-changed = Accounts are linked by an attribute other than ldap.id_attribute, so nothing was changed. Restore that setting, or unlink all accounts and confirm their new links.
directory-read-with-detail = { $message } Details: { $detail }
directory-failure-access-not-ended = Somebody could not be disabled or removed from a group, and may still have access. The run’s problems say who. The next run tries again.
directory-failure-store = Postern’s store failed during the run. The log says why.
directory-conflict-has-role = The account with this address has a role. Link them only if the entry is the same person.
directory-conflict-recreated = The account with this address belonged to a former entry. Link them only if the new entry is the same person. The account keeps its sign-in methods.
directory-conflict-shared-address = Several entries have this address. Correct it in the directory, or link the entry that it belongs to.
directory-conflict-unverified-address = The account with this address has not verified it. Link them only if the entry is the same person.
directory-conflict-address-taken = The account with this address is linked to another entry. Correct the address in the directory, or unlink that account.
directory-conflict-address-reserved = This address is reserved for the account that had it. Release the address, or give the entry another one.
directory-problem-last-administrator = This leaver is the last administrator, so the account stays enabled. Grant the role to someone else and confirm their console passkey.
directory-problem-no-administrator = The directory has disabled the last administrator who had no end date. On the server, remove another administrator’s end date, or run “postern accounts role grant ACCOUNT administrator --key APPROVAL_CODE”. If no administrator is left, you can also run “postern setup-link” and use another address.
directory-problem-awaits-enabling = The entry is back, but the account stays disabled: it has a role or access that the directory did not give. Enable the account if the person has really returned, and otherwise disable it.
directory-problem-not-applied = The change could not be applied, for example because the account changed during the run. The next run tries again.
directory-problem-no-id = The entry has no stable ID. Check ldap.kind, and that ldap.bind_dn may read the attribute in ldap.id_attribute.
directory-problem-duplicate-id = Another entry has the same ID, so both are skipped.
directory-problem-too-many-groups = An account can be in 32 groups at most, so some are left out. Map fewer groups in ldap.groups.
directory-problem-no-address = The entry has no valid email address. Add one, check that ldap.bind_dn may read the attribute in ldap.address_attribute, or leave the entry out with ldap.user_filter.
directory-problem-invalid-name = The name is too long or has characters that are not allowed, so it is not used.
directory-problem-login-name = RADIUS logins under the entry’s uid, sAMAccountName or userPrincipalName do not reach this account. Give the entry a name that is nobody else’s name or address.
directory-problem-unclear-expiry = The entry’s expiry date is unclear, so it does not end access. Set shadowExpire to a number of days since 1970: 1 for expired, or -1 for never, but not 0. Also check pwdEndTime and krbPrincipalExpiration.
