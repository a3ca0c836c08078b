## Page layout

layout-sign-in = Se connecter
layout-sign-out = Se déconnecter

## Error pages

error-support = Si vous avez besoin d’aide, contactez { $contact }.

## Walkthrough: save to an account

save-account-heading = Enregistrer dans un compte
save-account-intro = Créez un compte pour { $address } et conservez les méthodes que vous avez configurées.
    .proofs = Confirmez d’abord chaque méthode que vous n’avez pas utilisée depuis 10 minutes.
save-account-address = Vous vous connecterez avec cette adresse.
save-account-left = Encore { $count } à confirmer
save-account-skip = Ne pas enregistrer cette méthode
save-account-demo-key = La clé de démonstration ne peut pas être enregistrée.
save-account-factors = Seconds facteurs à enregistrer
save-account-none = Sans second facteur, toute personne qui peut lire vos e-mails peut se connecter.
save-account-none-selected = Les méthodes non sélectionnées sont supprimées. Si vous n’en sélectionnez aucune, quiconque a accès à votre messagerie pourra se connecter jusqu’à ce que vous ajoutiez un second facteur.
save-account-keep = Créer le compte
save-account-back = Plus tard
save-account-sign-in = Un compte existe déjà avec cette adresse e-mail.
    .text = Si vous vous connectez à ce compte, les méthodes configurées pendant la découverte seront supprimées. Vous pourrez les configurer à nouveau dans votre compte.
save-account-address-changed = L’adresse e-mail a changé.
    .text = Vérifiez l’adresse sur cette page, et ne continuez que si c’est la vôtre.
save-account-not-yet = Votre compte n’a pas encore été créé.
    .text = Vos méthodes de connexion ont changé depuis l’ouverture de cette page : une méthode a été ajoutée, ou vous devez en confirmer une à nouveau. Vérifiez vos méthodes ci-dessous, puis réessayez.
session-ends = Fin de la session dans { $time }
    .elapsed = Cette session est terminée.

## Email code

email-code-another = Utiliser une autre adresse
email-code-no-address = Saisissez votre adresse e-mail.
    .text = Par exemple : ada@example.org.

## HOTP

hotp-label-name = Jeton matériel
hotp-in-sync = Votre jeton est synchronisé.
    .text = Générez un nouveau code lors de votre prochaine connexion.

## Security keys and passkeys

passkey-create = Ajouter une clé d’accès
passkey-offer-heading = Connectez-vous plus vite avec une clé d’accès
passkey-offer-text = Une fois ajoutée, la clé d’accès sera nécessaire pour changer votre adresse e-mail ou supprimer votre compte. N’en ajoutez pas sur un ordinateur partagé.
passkey-offer-skip = Pas maintenant
passkey-benefit-no-codes = Aucun code à saisir
passkey-benefit-phishing = Inutilisable sur un faux site
passkey-benefit-strongest = Ouvre toutes vos applications
add-factor-heading = Ajouter une méthode de connexion
add-factor-intro = Connectez-vous avec votre empreinte, votre visage, votre code PIN ou une clé de sécurité.
add-factor-needed = Pour ouvrir { $name }, il vous faut une clé d’accès ou une application d’authentification.
    .passkey = Pour ouvrir { $name }, il vous faut une clé d’accès.
add-factor-upcoming = À partir du { $time }, { $name } exige une clé d’accès ou une application d’authentification.
    .passkey = À partir du { $time }, { $name } exige une clé d’accès.
add-factor-needs-approval = Vous pouvez vous connecter tout de suite avec une nouvelle clé d’accès. Pour les applications qui en exigent une, elle doit aussi être approuvée : contactez { $contact }.
add-factor-codes-follow = Ensuite, vous enregistrerez vos codes de récupération.
    .held = Nous recommandons une clé d’accès, car ce portail n’envoie pas d’e-mails. Si vous choisissez une application, vous devrez en plus contacter { $contact } à chaque connexion pour obtenir un code.
add-factor-signs-out = L’ajout de cette méthode déconnecte vos autres appareils.
add-factor-other = Choisir une autre méthode
add-factor-cancel = Annuler
another-device = Configurer un autre appareil
    .intro = Connectez-vous aussi sur un téléphone ou une tablette.
    .bluetooth = Activez le Bluetooth sur les deux appareils.
    .scan = Choisissez le bouton ci-dessous. Votre navigateur affiche alors un code QR, à scanner avec l’appareil photo du téléphone.
    .sign-in = Sur le téléphone, connectez-vous avec la nouvelle clé d’accès.
    .app = Si vous ne pouvez pas utiliser le Bluetooth, ajoutez plutôt une application d’authentification. Elle n’ouvre toutefois pas les applications qui exigent une clé d’accès.
home-heading = Votre compte
applications-heading = Vos applications
applications-none = Pas encore d’applications
    .text = Pour obtenir un accès, contactez { $contact }.
    .no-contact = Les applications apparaissent ici dès que vous y avez accès.
applications-needs = Nécessite un second facteur
    .passkey = Nécessite une clé d’accès
    .approval = Clé d’accès en attente d’approbation
applications-tools = Outils
    .walkthrough = Essayez chaque méthode de connexion, puis attaquez-la.
    .vault = Conservez vos codes d’authentification pour d’autres sites.
    .quorum = Exigez que plusieurs personnes approuvent la connexion à un compte important.
    .api-keys = Ajoutez des seconds facteurs à un service que vous développez.
suggest-review = Vérifiez vos méthodes suspendues
    .text = Ne gardez que les méthodes de connexion que vous avez ajoutées vous-même.
    .action = Vérifier
suggest-token = Un jeton matériel vous a été attribué
    .text = Saisissez deux de ses codes pour commencer à l’utiliser.
    .state = Attribué à votre compte, non configuré
suggest-upcoming = Gardez votre accès à { $name }
suggest-factor = Protégez votre compte
    .text = Quiconque peut lire votre boîte mail peut se connecter à votre place.
suggest-address = Confirmez votre nouvelle adresse e-mail
    .text = L’annuaire de votre organisation indique désormais { $address } comme votre adresse e-mail.
    .action = Vérifier l’adresse
suggest-codes = Obtenez des codes de récupération
    .text = Les codes de récupération permettent de vous connecter si vous perdez vos appareils. Vous n’en avez aucun.
    .few = Les codes de récupération permettent de vous connecter si vous perdez vos appareils. Il vous en reste peu.
    .action = Obtenir des codes
    .unsaved = Vous n’avez pas confirmé avoir enregistré vos codes de récupération. Si vous ne les avez pas, demandez-en de nouveaux.
suggest-passkey = Connectez-vous sans saisir de codes
    .text = Une clé d’accès utilise votre empreinte, votre visage ou votre code PIN.
    .application = Il vous faut une clé d’accès pour ouvrir { $name }.
suggest-device = Connectez-vous aussi sur vos autres appareils
    .text = Votre clé d’accès n’est enregistrée que sur un appareil.

## How to connect to an application that uses RADIUS.

connect-tile = Comment se connecter
    .no-app = Nécessite une application d’authentification
    .mailbox = Nécessite un code par e-mail
    .locked = Bloquée après des codes erronés
shared-account-tile = Afficher le code

## Recovery codes

recovery-codes-label-name = Code de récupération

## Step-up

step-up-revoked-tokens = Jetons d’administration à révoquer
step-up-factor = Méthode
step-up-device = Appareil
step-up-yes = Oui
step-up-action-remove-factor = Supprimer « { $name } »
step-up-action-send-code = Envoyer un code à { $address }
step-up-action-sign-out-device = Déconnecter l’appareil
step-up-action-end-other-sessions = Fermer les autres sessions
step-up-action-keep-factor = Conserver la méthode
step-up-action-approve-key = Approuver la clé d’accès
step-up-action-release-address = Libérer l’adresse
step-up-action-delete-account = Supprimer le compte
step-up-action-remove-app-password = Supprimer le mot de passe d’application
step-up-confirmed = Identité confirmée.
    .text = Cette confirmation est valable 10 minutes. Vous pouvez reprendre là où vous en étiez.

## Account recovery

recovery-review-title = Vérifier les méthodes suspendues
recovery-review-text = Ces méthodes de connexion ont été suspendues lorsque quelqu’un a choisi « Ce n’était pas moi » dans l’un de nos e-mails. Ne conservez que celles que vous avez ajoutées vous-même.
recovery-review-waits = Il faut une clé d’accès pour conserver ou supprimer cette méthode. Contactez { $contact }.
    .passkey = Vous ne pouvez pas conserver ou supprimer cette clé d’accès vous-même. Si elle vous appartient, contactez { $contact } et lisez-lui son code d’approbation. Sinon, demandez sa suppression.
recovery-keep = Conserver
recovery-approve = Approuver
recovery-approval-code-hidden = Utiliser cette clé d’accès pour l’afficher
recovery-unknown-approval-code = Ce code ne correspond à aucune de vos clés d’accès en attente d’approbation.
    .text = Vérifiez le code d’approbation et réessayez. Il s’affiche dans le navigateur où vous avez ajouté ou vérifié la clé d’accès.
recovery-needs-approval = Les applications qui exigent une clé d’accès n’acceptent celle-ci qu’une fois approuvée. Contactez { $contact } et lisez-lui son code d’approbation. Si vous ne l’avez pas ajoutée, supprimez-la.
recovery-approved = La clé d’accès a été approuvée.
    .text = Dès sa prochaine utilisation, elle ouvrira aussi les applications qui exigent une clé d’accès.
recovery-last-approved-key = C’est votre dernière clé d’accès approuvée.
    .text = Si vous la supprimez, des codes suffiront pour modifier votre compte. Quiconque parvient à vous soutirer vos codes pourrait alors ajouter sa propre clé d’accès et l’utiliser partout où une clé d’accès est exigée.
recovery-address-released = L’adresse a été libérée.
recovery-release-former = Libérer une ancienne adresse e-mail
recovery-former-address = Ancienne adresse e-mail
recovery-release = Libérer l’adresse
recovery-release-own = Autoriser un nouveau compte avec cette adresse
recovery-release-text = Lorsqu’un compte doté d’un second facteur cesse d’utiliser une adresse e-mail, nous la réservons pour que personne d’autre ne puisse s’inscrire avec. Si vous libérez l’adresse, quiconque a accès à cette messagerie pourra s’en servir pour créer un compte.
recovery-restore-title = Rétablir votre adresse e-mail
recovery-restore = Rétablir l’adresse
recovery-restore-text = Vous pouvez rétablir l’adresse e-mail qui a reçu ce lien. Tous les appareils seront alors déconnectés, et les méthodes de connexion ajoutées depuis le changement seront suspendues.
recovery-restore-needs-factor = Il vous faudra une méthode de connexion que vous aviez avant le changement.
recovery-restore-needs-admin = Vous ne pouvez pas rétablir cette adresse vous-même, faute de méthode de connexion adaptée antérieure au changement. Pour la rétablir, contactez { $contact }.
recovery-enrol-intro = Ajoutez une méthode de connexion dans les 10 minutes pour terminer la récupération de votre compte.

## Account

account-address = Adresse e-mail
account-factors = Méthodes de connexion
account-factors-text = Gardez au moins deux méthodes en plus de l’e-mail, au cas où vous en perdriez une.
account-no-factors = Quiconque peut lire votre boîte mail peut se connecter. Ajoutez une méthode pour l’empêcher.
account-new-name = Nouveau nom
account-save-name = Enregistrer le nom
account-remove = Supprimer
account-remove-label = Supprimer { $name }
account-codes = Codes de récupération
account-codes-text = Un code de récupération permet de vous connecter si vous perdez vos appareils.
account-no-codes = Aucun code de récupération
    .unsaved = Aucun code de récupération enregistré
    .suspended = Vos codes de récupération sont suspendus. Conservez-les ou supprimez-les ci-dessus.
account-codes-later = Vous recevrez des codes de récupération en ajoutant une méthode de connexion.
account-renew = Générer de nouveaux codes
account-codes-created = Création le { $time }
account-codes-left =
    { $count ->
        [0] Aucun code restant
       *[other] Codes restants : { $count } sur { $total }
    }
account-few-codes = Générez de nouveaux codes avant d’en manquer.
account-sessions = Appareils
account-sessions-text = Déconnectez les appareils que vous ne reconnaissez pas.
account-admin-tokens = Jetons d’administration
    .text = Ces jetons permettent à des programmes d’utiliser l’API d’administration en votre nom.
    .manage = Gérer les jetons
account-this-device = Cet appareil
account-last-active = Dernière activité : { $time }
account-session-ends = Fin de session sans activité : { $time }
account-sign-out-label = Se déconnecter : { $device }, { $network }
account-end-others = Déconnecter tous les autres appareils
account-from = origine : { $network }
account-stays-signed-in = Reste connecté jusqu’au { $time }
account-activity = Activité
    .recent = Événements récents
    .review = Vérifier les méthodes et les appareils
account-activity-text = Si une action ne vient pas de vous, déconnectez vos autres appareils et vérifiez vos méthodes de connexion.
security-title = Sécurité
security-session = Connexion par un simple code par e-mail.
    .passkey-strongest = Connexion par clé d’accès, la méthode la plus sûre.
    .passkey = Connexion par une clé d’accès qui était en attente d’approbation.
    .key-strongest = Connexion par e-mail et clé d’accès, la méthode la plus sûre.
    .key = Connexion par e-mail et une clé d’accès qui était en attente d’approbation.
    .code = Connexion par e-mail et code de votre application ou de votre jeton.
    .recovery-code = Connexion par e-mail et code de récupération.
    .remembered = Votre session est restée ouverte. Les modifications et les applications sensibles vous demanderont de confirmer une méthode.
    .code-after-passkey = Connexion par clé d’accès, confirmée depuis par un code.
security-passkey = Clé d’accès
security-second-factor = Second facteur
security-needs-approval = En attente d’approbation
security-console-passkey = Clé d’accès à la console
    .not-confirmed = Sans accès à la console
    .confirm = En faire une clé d’accès à la console
security-suspended = Suspendue
security-synced = Synchronisée entre vos appareils
security-on-one-device = Sur un seul appareil
security-on-security-key = Clé de sécurité
security-email = Code par e-mail
    .alone = Suffit pour se connecter
    .with-passkey = Inutile avec une clé d’accès
    .first = Première étape de la connexion
security-details = Détails
security-approval-code = Code d’approbation
    .no-scripts = Activez JavaScript pour afficher le code d’approbation.
security-key-verified = Nous avons reconnu votre clé d’accès.
    .text = Vous avez utilisé « { $name } ». Son code d’approbation figure dans ses détails.
security-approve-hint = Si vous avez une autre clé d’accès déjà approuvée, vous pouvez l’utiliser pour approuver celle-ci vous-même.
security-rename = Renommer
    .label = Renommer { $name }
security-resync = Resynchroniser
security-codes-needed = Sans codes de récupération, vous ne pourrez pas vous connecter si vous perdez vos appareils.
profile-title = Profil
profile-name-text = Les applications vous désignent par ce nom.
profile-user-name = Nom d’utilisateur : { $name }
profile-address-text = Nous envoyons les codes de connexion et les alertes de sécurité à cette adresse.
profile-address-managed = Pour modifier votre adresse, contactez { $contact }.
profile-data-text = Ce qui est conservé à votre sujet.
profile-export = Une copie de vos données
profile-account = Compte
profile-deletion-managed = Pour supprimer votre compte, contactez { $contact }.
profile-deletion-directory = Vous ne pouvez pas supprimer votre compte, car il est géré par l’annuaire de votre organisation.
profile-name-directory = Votre nom provient de l’annuaire de votre organisation. Pour le modifier, contactez { $contact }.
profile-address-proposed = L’annuaire de votre organisation indique cette adresse pour vous. Si ce n’est pas la vôtre, contactez { $contact }.
    .action = Confirmer l’adresse
lost-title = Téléphone ou clé d’accès perdus ?
lost-intro = Remplacez ce que vous avez perdu, pour que personne ne puisse s’en servir.
lost-nothing = Rien de perdu, juste un nouvel appareil ?
    .text = Ne supprimez rien. Sur l’appareil qui a votre clé d’accès, ouvrez « Sécurité » et choisissez « Ajouter une méthode de connexion », puis « Configurer un autre appareil ».
    .skip = Ignorer ces étapes
lost-confirm = Confirmez d’abord votre identité. Choisissez une méthode de connexion que vous avez encore.
    .nothing-left = Si vous n’avez rien de tout cela, contactez { $contact }.
lost-add = Ajoutez la nouvelle méthode
    .button = Ajouter une méthode
    .use-key = J’ai encore une clé d’accès
    .token = Pour un nouveau jeton matériel, contactez { $contact }.
    .one-token = Un nouveau jeton ne peut être ajouté qu’après la suppression du jeton perdu.
lost-approval = { $name } attend une approbation. Contactez { $contact } et lisez son code d’approbation :
    .hidden = { $name } attend une approbation. Si vous avez cette clé d’accès, affichez son code d’approbation sous Sécurité et contactez { $contact }.
lost-remove = Supprimez la méthode perdue
    .add-first = C’est votre seule méthode. Pour la supprimer, ajoutez-en d’abord une autre.
    .help-desk = Si vous avez perdu cette clé d’accès, contactez { $contact } pour la supprimer. Pour le faire vous-même, il en faut une autre.
    .other-key = Il vous faut une autre clé d’accès pour supprimer celle-ci. S’il ne vous en reste aucune, contactez { $contact }.
    .synced = Cette clé d’accès n’est sans doute pas perdue. Elle est synchronisée et devrait donc apparaître aussi sur votre nouvel appareil.
lost-sign-out = Déconnectez l’appareil perdu
    .none = Aucun autre appareil n’est connecté.
lost-back = Retour à Sécurité
lost-continue = Continuer
account-data = Vos données
account-data-text = Un fichier JSON. Il ne contient rien qui permette de se connecter.
account-export = Exporter les données
account-export-again = Vos données sont prêtes à être téléchargées.
    .text = Votre identité est confirmée. Sélectionnez à nouveau le bouton d’export pour obtenir le fichier.
account-change-address = Modifier l’adresse e-mail
account-delete = Supprimer le compte
account-already-signed-in = Vous avez déjà ouvert une session avec ce compte.
    .text = Pour utiliser une autre adresse e-mail, déconnectez-vous d’abord.
account-recovery-used = Vous avez utilisé un code de récupération pour vous connecter.
    .text =
        { $count ->
            [0] C’était votre dernier code. Générez-en de nouveaux dès maintenant.
            [one] Il vous reste { $count } code. Rayez celui que vous avez utilisé.
           *[other] Il vous reste { $count } codes. Rayez celui que vous avez utilisé.
        }
account-account-created = Votre compte a été créé.
account-renamed = Le nouveau nom a été enregistré.
account-codes-inactive = Vos nouveaux codes de récupération ne sont pas encore actifs.
    .confirm = Vous avez obtenu les nouveaux codes { $time }. Vos anciens codes restent valables jusqu’à ce que vous confirmiez avoir enregistré les nouveaux.
    .replace = Les codes obtenus le { $time } ne fonctionnent pas, car vous n’avez pas confirmé les avoir enregistrés. Si vous n’avez plus vos anciens codes, demandez-en de nouveaux.
account-codes-renewed = Vos nouveaux codes de récupération sont actifs.
    .text = Vos anciens codes ne fonctionnent plus.
account-too-many-renewals = Vous avez demandé de nouveaux codes de récupération trop souvent.
    .text = Vos codes actuels restent valables. Réessayez dans { $duration }.
account-session-ended = L’appareil est déconnecté.
account-others-ended = Toutes les autres sessions ont été fermées.
account-factor-added = Méthode ajoutée : { $name }.
account-factor-removed = La méthode « { $name } » a été supprimée.
account-factor-kept = Vous pouvez à nouveau utiliser la méthode « { $name } ».
account-address-changed = Votre adresse e-mail est maintenant { $address }.
    .text = Utilisez-la désormais pour vous connecter.
account-address-restored = Votre adresse e-mail a été rétablie.
    .text = Tous les autres appareils ont été déconnectés. Vérifiez vos méthodes de connexion sur la page Sécurité.

## App password

app-password-valid-until = Valable jusqu’au { $time }
app-password-expired = Expiré le { $time }
app-password-create = Créer un mot de passe d’application
app-password-remove = Supprimer
app-password-remove-label = Supprimer le mot de passe d’application : { $name }
app-password-name = Nom
app-password-password = Mot de passe d’application
app-password-removed = Le mot de passe d’application a été supprimé.

## Change address

change-address-heading = Modifier votre adresse e-mail
change-address-intro = Vous vous connectez avec { $current } jusqu’à la confirmation de la nouvelle adresse. Le changement déconnecte vos autres appareils.
change-address-address = Nouvelle adresse e-mail
change-address-hint = Nous enverrons un avis de changement à votre ancienne adresse.
    .held = Ce portail n’envoie pas d’e-mails. Vous devrez donc contacter { $contact } pour obtenir le code.
change-address-back = Annuler et garder votre adresse
change-address-address-taken = Un autre compte utilise cette adresse e-mail.
    .text = Utilisez une autre adresse, ou connectez-vous d’abord à ce compte pour changer son adresse.
change-address-same-address = C’est votre adresse e-mail actuelle.
    .text = Saisissez celle que vous souhaitez utiliser à la place.
change-address-not-accepted = Ce portail n’accepte pas cette adresse e-mail.
    .text = Utilisez une adresse de votre organisation ou contactez { $contact }.

## Delete account

delete-account-heading = Supprimer votre compte ?
delete-account-intro = Ni vous ni un administrateur ne pourrez annuler cette action.
delete-account-deleted-data-title = Ce qui sera supprimé
delete-account-deletes-factors = Toutes vos méthodes de connexion et tous vos codes de récupération.
delete-account-deletes-program-access = Vos mots de passe d’application.
delete-account-deletes-sessions = Toutes vos sessions, y compris celle-ci.
delete-account-deletes-activity = Votre activité.
delete-account-deletes-address = Votre profil, avec votre nom et votre adresse e-mail.
delete-account-keeps = Ce qui sera conservé
    .vault = Votre coffre, si vous en avez un. Son code secret continue de l’ouvrir. Pour le supprimer d’abord, { $link }, allez dans « Paramètres » et choisissez « Supprimer le coffre ».
    .open-vault = ouvrez le coffre
    .api-keys = Vos éventuelles clés d’API MFA et leurs utilisateurs, même si ces clés cessent de fonctionner.
    .audit-log = Les entrées qui vous concernent dans le journal d’audit du portail, avec votre adresse e-mail, jusqu’à leur expiration.
    .address = Éventuellement une empreinte (une forme illisible) de votre adresse, pour empêcher toute autre personne de s’inscrire avec elle.
delete-account-export-first = Exporter d’abord les données
delete-account-type-address = Saisissez { $address } pour confirmer
delete-account-back = Garder votre compte
delete-account-missing = Il manque l’adresse e-mail.
    .text = Saisissez-la pour confirmer.
delete-account-other-address = Ce n’est pas l’adresse e-mail de ce compte.
    .text = Saisissez l’adresse exactement comme elle apparaît au-dessus du champ.

## End sessions

end-sessions-heading = Déconnecter tous les autres appareils ?
end-sessions-intro =
    { $count ->
        [0] Seule cette session est ouverte.
        [one] Vous avez une session sur un autre appareil. La session actuelle restera ouverte.
       *[other] Vous avez des sessions sur { $count } autres appareils. La session actuelle restera ouverte.
    }
end-sessions-end = Déconnecter les autres appareils
end-sessions-back = Annuler
end-sessions-forgets = Cela vaut aussi pour les navigateurs où vous avez gardé votre session ouverte. Les applications pourront vous demander de vous reconnecter, même dans ce navigateur.
end-sessions-admin-tokens = Vos jetons d’administration sont également révoqués. Les programmes qui les utilisent en auront besoin de nouveaux.

## Remove factor

remove-factor-title = Supprimer une méthode de connexion
remove-factor-heading = Supprimer « { $name } » ?
remove-factor-back = Annuler
remove-factor-remove = Supprimer la méthode
remove-factor-consequence = Cette méthode ne permettra plus de vous connecter. Les autres sessions qu’elle a ouvertes seront fermées.
remove-factor-is-last = C’est votre dernier second facteur.
    .text = Sans lui, quiconque a accès à votre messagerie peut se connecter à votre compte.
remove-factor-opens-vault = « { $name } » ouvre un coffre.
    .text = Après la suppression, il vous faudra une autre clé d’accès qui déverrouille le coffre, ou le code secret du coffre. Sans l’un ni l’autre, vous perdrez le coffre. En cas de doute, exportez-le d’abord. Un navigateur qui a déjà déverrouillé le coffre avec cette clé d’accès pourra continuer à le faire jusqu’à ce que vous vous y déconnectiez.
remove-factor-opened-this = La session de ce navigateur repose sur cette méthode. Vous devrez peut-être vous reconnecter.

## “This wasn’t me” reports

report-earlier = Ces méthodes sont-elles à vous ?
    .intro = Ces méthodes de connexion ont été ajoutées dans les 7 jours précédant notre e-mail. Si une autre personne en a ajouté une, elle peut l’utiliser tant que vous ne l’avez pas signalée.
    .question = Sélectionnez la plus ancienne que vous n’avez pas ajoutée.
    .continue = Continuer
    .none = Je les ai toutes ajoutées
    .issued = Les clés d’API MFA, invitations et liens de récupération que l’intrus a pu créer cesseront de fonctionner. Cela peut aussi concerner ceux créés dans les jours précédant l’ajout de la méthode signalée.
report-secure = Sécurisez votre compte
    .intro = Rien n’a encore changé. Vérifiez les conséquences, puis confirmez.
report-heading = Était-ce bien vous ?
report-intro = Si oui, fermez cette page. Sinon, sécurisez votre compte ci-dessous.
report-what = Événement
report-at = Date
report-from = Origine
report-consequence = Si ce n’était pas vous, utilisez le bouton ci-dessous. Il ne sert qu’une fois, et voici ce qui se passera :
report-removes-app-passwords = Tous les mots de passe d’application seront supprimés.
report-not-me = Ce n’était pas moi
report-done-heading = Toutes les sessions ont été fermées
report-used-method = La personne qui s’est connectée peut encore revenir
    .text =
        { $count ->
            [one] La connexion que vous avez signalée a utilisé cette méthode. Nous ne suspendons que les méthodes ajoutées récemment, et celle-ci fonctionne donc tant que vous ne la supprimez pas.
           *[other] Les connexions de cet e-mail ont utilisé ces méthodes. Nous ne suspendons que les méthodes ajoutées récemment, et celles-ci fonctionnent donc toujours. Supprimez toutes celles qu’une autre personne pourrait détenir.
        }
    .remove = Se connecter et la supprimer
    .replace = Se connecter et remplacer les codes
    .help = Si vous n’avez pas d’autre méthode pour vous connecter, ou si vous ne pouvez pas supprimer celle-ci, contactez { $contact } pour obtenir un lien de récupération.
report-done-title = Ce que nous avons fait
report-next-title = Ce qu’il vous reste à faire
report-sign-in = Se connecter
report-used = Ce lien a déjà été utilisé
    .text = Un signalement « Ce n’était pas moi » a été fait pour ce compte après l’envoi de cet e-mail.
report-expired = Ce lien ne fonctionne plus
    .text = Le lien a expiré ou il est incomplet.
report-expired-next = Pour signaler une action, utilisez le lien du dernier e-mail qui la mentionne, ou connectez-vous et fermez vos autres sessions.
report-ends-sessions = Toutes les sessions et connexions en cours seront interrompues, y compris dans ce navigateur.
report-will-suspend = La méthode « { $name } » sera suspendue : personne ne pourra s’en servir avant son examen.
report-will-unconfirm = La clé d’accès « { $name } » n’ouvrira plus la console d’administration tant qu’elle n’aura pas été à nouveau confirmée comme clé d’accès à la console.
report-will-need-approval = Pour réutiliser une clé d’accès suspendue, vous devrez contacter { $contact }.
report-will-need-recovery = Vous n’aurez plus de second facteur utilisable. Pour vous reconnecter, vous devrez contacter { $contact } pour obtenir un lien de récupération.

## Organisations: what people see

invitation-title = Votre invitation
invitation-welcome = Bienvenue
    .name = Bienvenue, { $name }
invitation-applications = Vous aurez accès à
    .more = et { $count } de plus
invitation-signs-out = Ce navigateur est connecté en tant que { $address }. Si vous acceptez, ce compte y sera déconnecté.
invitation-no-passkeys = Ce navigateur ne peut pas créer de clés d’accès.
    .text = Pour vous connecter avec une clé d’accès, n’acceptez pas l’invitation ici, car son lien ne sert qu’une fois. Copiez le lien depuis votre message et ouvrez-le dans un navigateur comme Safari ou Chrome.
    .no-script = JavaScript est désactivé, et ce navigateur ne peut donc pas créer de clés d’accès. Pour vous connecter avec une clé d’accès, activez JavaScript ou changez de navigateur avant d’accepter.
invitation-accept = Accepter l’invitation
invitation-valid-until = Ce lien ne sert qu’une fois et reste valable jusqu’au { $time }.
invitation-unexpected = Vous n’attendiez pas cette invitation ? Vous pouvez fermer cette page.
invitation-used = Cette invitation a été acceptée
    .text = Connectez-vous pour ouvrir vos applications.
    .not-you = Si ce n’était pas vous, contactez { $contact }.
invitation-expired = Ce lien ne fonctionne plus
    .text = Si vous avez une invitation plus récente, utilisez son lien. Sinon, demandez à la personne qui vous a invité de vous en envoyer une nouvelle.
account-name = Nom
account-your-name = Votre nom
account-update-name = Mettre à jour le nom
account-name-changed = Nom mis à jour
    .text = Les applications recevront votre nouveau nom la prochaine fois que vous les ouvrirez.
hardware-token-set-up = Confirmer le jeton { $serial }
hardware-token-heading = Confirmez votre jeton matériel
hardware-token-intro = Saisissez deux codes consécutifs du jeton portant le numéro de série { $serial }. Pour le second, appuyez de nouveau sur son bouton ou attendez que le code change.
hardware-token-first-code = Premier code
hardware-token-next-code = Code suivant
hardware-token-confirm = Confirmer le jeton
hardware-token-demo = Jeton de démonstration
    .use = Utiliser ces codes
hardware-token-wrong = Ces codes ne correspondent pas au jeton.
    .text = Vérifiez le numéro de série, puis saisissez deux nouveaux codes consécutifs.

## Admin console

admin-approval-code = Code d’approbation
