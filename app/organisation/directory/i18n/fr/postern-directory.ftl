## Admin console

directory-read-unreachable = Postern ne peut pas se connecter à l’annuaire. Vérifiez le schéma, l’hôte et le port dans ldap.url, et que le serveur fonctionne.
directory-read-tls = Aucune connexion sécurisée à l’annuaire n’a pu être établie. Vérifiez le certificat du serveur, ldap.url et ldap.ca_file. Si le serveur exige un certificat client, vérifiez ldap.certificate_file et ldap.key_file.
directory-read-tls-required = L’annuaire n’accepte les mots de passe qu’avec TLS. Utilisez ldaps:// dans ldap.url. StartTLS n’est pas pris en charge.
directory-read-credentials = L’annuaire a refusé les identifiants de Postern. Vérifiez ldap.bind_dn et ldap.bind_password, et que ce compte n’est ni verrouillé ni expiré.
directory-read-base-not-found = La base de la recherche est introuvable. Vérifiez ldap.base_dn, et que ldap.bind_dn peut la lire.
directory-read-group-not-found = Un groupe associé est introuvable dans l’annuaire. Corrigez son DN dans ldap.groups, et vérifiez que ldap.bind_dn peut le lire et que ldap.kind est correct.
directory-read-state-unreadable = Une entrée n’indique pas si elle est désactivée. Autorisez ldap.bind_dn à lire userAccountControl, excluez l’entrée avec ldap.user_filter ou corrigez ldap.kind.
directory-read-size-limit = L’annuaire n’a envoyé qu’une partie des personnes. Relevez sa limite de taille pour ldap.bind_dn, dans OpenLDAP avec size.prtotal=unlimited.
directory-read-too-many-entries = La recherche trouve plus d’entrées que Postern n’en lit. Restreignez ldap.base_dn ou ldap.user_filter.
directory-read-timeout = L’annuaire n’a pas répondu à temps. Vérifiez le serveur indiqué dans ldap.url, ou restreignez ldap.base_dn ou ldap.user_filter.
directory-read-disconnected = La connexion à l’annuaire a été interrompue. Si cela se reproduit, vérifiez le schéma et le port dans ldap.url, ainsi que le journal du serveur. Si le serveur exige un certificat client, vérifiez ldap.certificate_file et ldap.key_file.
directory-read-malformed-answer = La réponse du serveur n’est pas du LDAP valide. Vérifiez l’hôte et le port dans ldap.url.
directory-read-refused = L’annuaire a refusé une requête. Vérifiez les droits de ldap.bind_dn et le journal du serveur.
directory-read-id-attribute-changed = Des comptes sont liés par un autre attribut que celui de ldap.id_attribute, donc rien n’a été modifié. Rétablissez ce paramètre, ou dissociez tous les comptes et confirmez leurs nouveaux liens.
directory-read-with-detail = { $message } Détails : { $detail }
directory-failure-access-not-ended = Une personne n’a pas pu être désactivée ou retirée d’un groupe, et a peut-être encore accès. Elle figure dans les problèmes de la synchronisation. La prochaine synchronisation réessaiera.
directory-failure-store = Le stockage de Postern a échoué pendant la synchronisation. Le journal en indique la cause.
directory-conflict-has-role = Le compte qui a cette adresse a un rôle. Ne les liez que si l’entrée désigne la même personne.
directory-conflict-recreated = Le compte qui a cette adresse appartenait à une entrée qui n’existe plus. Ne les liez que si la nouvelle entrée désigne la même personne. Le compte conserve ses méthodes de connexion.
directory-conflict-shared-address = Plusieurs entrées ont cette adresse. Corrigez-la dans l’annuaire ou liez l’entrée à laquelle elle appartient.
directory-conflict-unverified-address = Le compte qui a cette adresse ne l’a pas vérifiée. Ne les liez que si l’entrée désigne la même personne.
directory-conflict-address-taken = Le compte qui a cette adresse est lié à une autre entrée. Corrigez l’adresse dans l’annuaire ou dissociez ce compte.
directory-conflict-address-reserved = Cette adresse est réservée au compte qui l’avait. Libérez l’adresse ou attribuez-en une autre à l’entrée.
directory-problem-last-administrator = Cette personne est partie mais reste le dernier administrateur, son compte reste donc actif. Attribuez le rôle à une autre personne et confirmez sa clé d’accès à la console.
directory-problem-no-administrator = L’annuaire a désactivé le dernier administrateur qui n’avait pas de date de fin. Sur le serveur, retirez la date de fin d’un autre administrateur, ou exécutez « postern accounts role grant ACCOUNT administrator --key APPROVAL_CODE ». S’il ne reste aucun administrateur, vous pouvez aussi exécuter « postern setup-link » et utiliser une autre adresse.
directory-problem-awaits-enabling = L’entrée est de retour, mais le compte reste désactivé : il a un rôle ou un accès qui ne vient pas de l’annuaire. Activez le compte si la personne est vraiment revenue, sinon désactivez-le.
directory-problem-not-applied = La modification n’a pas pu être appliquée, par exemple parce que le compte a changé pendant la synchronisation. La prochaine synchronisation réessaiera.
directory-problem-no-id = L’entrée n’a pas d’identifiant stable. Vérifiez ldap.kind, et que ldap.bind_dn peut lire l’attribut de ldap.id_attribute.
directory-problem-duplicate-id = Une autre entrée a le même identifiant, les deux sont donc ignorées.
directory-problem-too-many-groups = Un compte peut appartenir à 32 groupes au plus, certains sont donc omis. Associez moins de groupes dans ldap.groups.
directory-problem-no-address = L’entrée n’a pas d’adresse e-mail valide. Ajoutez-en une, vérifiez que ldap.bind_dn peut lire l’attribut de ldap.address_attribute, ou excluez l’entrée avec ldap.user_filter.
directory-problem-invalid-name = Le nom est trop long ou contient des caractères non autorisés, il n’est donc pas utilisé.
directory-problem-login-name = Les connexions RADIUS sous l’uid, le sAMAccountName ou le userPrincipalName de l’entrée n’atteignent pas ce compte. Donnez à l’entrée un nom qui n’est ni le nom ni l’adresse de quelqu’un d’autre.
directory-problem-unclear-expiry = La date d’expiration de l’entrée est ambiguë et ne met donc pas fin à l’accès. Indiquez dans shadowExpire un nombre de jours depuis 1970 : 1 pour expiré ou -1 pour jamais, mais pas 0. Vérifiez aussi pwdEndTime et krbPrincipalExpiration.
