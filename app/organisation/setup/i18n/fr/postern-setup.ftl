## Page layout

layout-sign-in = Se connecter

## Email code

email-code-no-address = Saisissez votre adresse e-mail.
    .text = Par exemple : ada@example.org.

## Security keys and passkeys

passkey-create = Ajouter une clé d’accès
webauthn-already-registered = Cette clé d’accès est déjà enregistrée.
    .text = Pour en ajouter une, utilisez un autre appareil ou une autre clé de sécurité.

## Recovery codes

recovery-codes-title = Codes de récupération
recovery-codes-heading = Conservez vos codes de récupération

## Set-up: the first administrator

setup-title = Créer le premier administrateur
setup-intro = Ce compte vous servira à ajouter des applications et à inviter des personnes à rejoindre { $portal }.
setup-steps = Étapes
setup-step-details = Vos informations
setup-step-codes = Conserver les codes
setup-name = Votre nom
setup-address = Votre adresse e-mail
    .hint = Vous la confirmerez avec un code en ouvrant votre première application.
    .held = Cette adresse sert seulement à identifier votre compte. Ce portail n’envoie pas d’e-mails.
setup-user-name = Nom d’utilisateur
    .hint = Les applications vous reconnaissent à ce nom, et vous ne pourrez pas le modifier. Si vous laissez ce champ vide, Postern essaie de le tirer de votre adresse e-mail.
    .summary = Nom d’utilisateur : { $name }
setup-continue = Continuer
setup-link-expires = Ce lien ne sert qu’une fois. Il expire dans { $time }.
    .elapsed = Ce lien a expiré. Créez-en un nouveau sur le serveur.
setup-no-scripts = Une clé d’accès nécessite JavaScript. Activez-le, puis rechargez cette page.
setup-invalid-name = Saisissez votre nom.
    .text = Il peut compter jusqu’à 64 caractères.
setup-invalid-user-name = Choisissez un nom d’utilisateur.
    .text = Il peut compter jusqu’à 20 lettres (a–z) et chiffres, avec des points, tirets ou tirets bas entre eux. Il ne doit pas être pris par un autre compte.
setup-address-taken = Un compte existe déjà avec cette adresse.
    .text = Utilisez une autre adresse. Pour faire de ce compte l’administrateur, exécutez « postern accounts role grant » sur le serveur.
setup-address-reserved = Cette adresse e-mail est réservée.
    .text = Elle appartenait à un autre compte. Utilisez une autre adresse, ou exécutez « postern accounts release-address » sur le serveur.
setup-passkey-intro = Il vous faut une clé d’accès pour ouvrir la console d’administration. Elle vous permet de vous connecter avec votre empreinte, votre visage ou une clé de sécurité avec code PIN.
setup-change-details = Modifier vos informations
setup-signs-out = Ce navigateur est connecté en tant que { $address }. Si vous ajoutez la clé d’accès, ce compte y sera déconnecté.
setup-passkey-cancelled = Aucune clé d’accès n’a été créée.
    .text = La demande a été annulée ou a expiré, ou l’appareil ne peut pas stocker de clé d’accès. Une clé de sécurité doit avoir un code PIN. Vous pouvez réessayer.
setup-not-a-passkey = Cet appareil ne convient pas pour la clé d’accès d’un administrateur.
    .text = L’appareil doit pouvoir stocker une clé d’accès et vérifier votre code PIN, votre empreinte ou votre visage. Configurez un code PIN, une empreinte ou la reconnaissance faciale sur l’appareil, ou utilisez un autre appareil.
setup-codes-intro = Si vous perdez votre clé d’accès, l’un de ces codes vous permet de vous connecter. Nous ne les affichons qu’une fois.
setup-checks = État du serveur
setup-check-address = L’adresse utilise HTTPS
    .plain = L’adresse n’utilise pas HTTPS
    .host = Les clés d’accès seront liées à { $host }
setup-check-storage = Le stockage est prêt
    .empty = Aucun compte pour l’instant
    .accounts =
        { $count ->
            [one] { $number } compte
           *[other] { $number } comptes
        }
setup-check-mail = Le serveur de messagerie est configuré
    .none = Aucun serveur de messagerie n’est configuré
    .demo = La démo affiche les e-mails dans sa boîte d’envoi
setup-check-mail-held = Les e-mails sont retenus sur le serveur
    .text = Exécutez « postern mail show » pour les lire
setup-needs-link = Il vous faut un lien de configuration valide
    .text = Un lien de configuration ne sert qu’une fois, dans les 30 minutes. Si vous en avez créé plusieurs, seul le plus récent fonctionne.
    .command = Pour obtenir un nouveau lien, exécutez cette commande sur le serveur :
    .package = Avec le paquet Debian, exécutez :
    .has-account = Si vous avez déjà ajouté votre clé d’accès, connectez-vous avec elle.
setup-complete = Vous êtes administrateur
    .text = Si vous n’avez pas conservé vos codes de récupération, créez-en de nouveaux sous « Sécurité ».
    .console = Ouvrir la console d’administration
    .security = Aller à « Sécurité »

## Admin console

admin-done = Terminé

## Console: overview

console-health-mail-down = Les e-mails ne peuvent pas être envoyés
