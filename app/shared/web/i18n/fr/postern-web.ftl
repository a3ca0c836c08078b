## Page layout

layout-title = { $page } · { $portal }
layout-title-refused = Erreur : { $page } · { $portal }
layout-description = { $portal } : connectez-vous avec un second facteur.
layout-skip = Aller au contenu principal
layout-home = { $portal }, accueil
layout-menu = Menu
layout-nav = Navigation principale
layout-account-nav = Compte
layout-walkthrough = Découverte
layout-vault = Coffre
layout-quorum = Quorum
layout-api-keys = Clés d’API MFA
layout-api = API
layout-install = Installation
layout-sign-in = Se connecter
layout-applications = Applications
layout-account-home = Accueil
layout-security = Sécurité
layout-activity = Activité
layout-profile = Profil et données
layout-account-menu = { $name } : menu du compte
layout-support = Besoin d’aide ? Contact : { $contact }
layout-sign-out = Se déconnecter
layout-footer = À propos
layout-api-reference = Référence de l’API
layout-language = Langue
layout-copy = Copier : { $name }
layout-copied = Copié
layout-not-copied = Copie impossible. Sélectionnez le texte et copiez-le vous-même.
code-panel-left = Nouveau code dans { $time }
    .elapsed = Ce code a expiré.
layout-created = Créé sur { $origin } le { $day }
layout-demo = Démo
layout-demo-company = Entreprise fictive
layout-demo-text = Démo : les codes sont dans la { $outbox } et l’{ $authenticator }. Aucun e-mail n’est envoyé.
    .outbox = boîte d’envoi
    .authenticator = authentificateur de démo

## Error pages

error-continue = Continuer
error-home = Aller à l’accueil
error-begin = Ouvrir une nouvelle session
error-sign-in = Se reconnecter
error-use-passkey = Se connecter avec une clé d’accès
error-try-again = Réessayer
error-open-again = Rouvrir la page
error-reference = Référence : { $reference }
error-support = Si vous avez besoin d’aide, contactez { $contact }.
error-wait = Réessayez dans { $duration }.
error-not-found = Page introuvable
    .text = Vérifiez que l’adresse est correcte.
error-cross-origin = Cette requête ne provient pas de ce portail
    .text = Le formulaire a été envoyé par un autre site ou programme et n’a donc pas été traité. Ouvrez la page sur ce portail et réessayez.
error-unreadable = Impossible de lire ce formulaire
    .text = Rouvrez la page et remplissez le formulaire.
error-too-large = Le formulaire contient trop de données
    .text = Raccourcissez votre texte et réessayez.
error-file-too-large = Le fichier est trop volumineux
    .text = Postern lit les fichiers jusqu’à { $mebibytes } Mio. Choisissez un fichier plus petit, ou divisez une longue liste en plusieurs fichiers.
error-already-submitted = Vous avez déjà envoyé ce formulaire
    .text = Rouvrez la page pour voir le résultat.
error-page-too-old = Cette page a expiré
    .text = Vous avez ouvert cette page il y a plus d’une heure. Votre demande n’a donc pas été traitée. Rouvrez la page et recommencez.
error-session-expired = Votre session est terminée
    .text = Une session dure { $lifetime }. Tout ce que vous y avez configuré a été supprimé du portail. Si vous avez ajouté une clé d’accès ou une entrée dans une application, elle reste sur votre appareil mais ne fonctionne plus. Supprimez la clé d’accès dans votre gestionnaire de mots de passe ou les réglages de votre clé de sécurité, et l’entrée dans votre application d’authentification.
error-signed-out = Votre session est fermée
    .text = Une session prend fin après { $idle } d’inactivité, et au plus tard après { $lifetime }.
    .stay = Si vous avez choisi de la garder ouverte, elle prend plutôt fin après { $stay }.
    .factor-added = Une clé d’accès, une application d’authentification ou un jeton a été ajouté à votre compte dans un autre navigateur. Reconnectez-vous et confirmez avec cette méthode.
    .factor-removed = Une méthode de connexion que vous aviez utilisée dans ce navigateur a été supprimée de votre compte.
    .address-changed = L’adresse e-mail de votre compte a été modifiée. Si ce n’était pas vous, consultez l’e-mail envoyé à votre adresse précédente.
    .elsewhere = Ce navigateur a été déconnecté depuis un autre de vos appareils ou par une application.
    .secured = Votre compte a été sécurisé avec « Ce n’était pas moi » ou un lien de récupération, ce qui déconnecte tous les appareils.
    .admin = Un administrateur ou l’assistance a déconnecté ce navigateur.
    .disabled = Votre compte est désactivé ou a atteint sa date de fin.
    .deleted = Votre compte a été supprimé.
error-ended = Vous avez fermé cette session
    .text = Tout ce que vous y avez configuré a été supprimé du portail. Si vous avez ajouté une clé d’accès ou une entrée dans une application, elle reste sur votre appareil mais ne fonctionne plus. Supprimez la clé d’accès dans votre gestionnaire de mots de passe ou les réglages de votre clé de sécurité, et l’entrée dans votre application d’authentification.
error-rate-limited = Trop de requêtes
    .text = Votre réseau a envoyé trop de requêtes en peu de temps.
error-internal = Une erreur s’est produite
    .text = Le problème vient de nous et rien n’a été enregistré. S’il se reproduit, signalez-le avec la référence ci-dessous.
error-unavailable = Le service est momentanément indisponible
    .text = Votre dernière modification n’a peut-être pas été enregistrée.
error-closed = Ce portail est fermé pour le moment
    .text = Sa base de données a perdu des modifications récentes. Personne ne peut se connecter tant que la personne qui exploite le portail ne l’a pas réparée.
error-busy = Le service est surchargé
    .text = Nous n’avons pas pu traiter votre demande, et rien n’a donc été enregistré. Si vous étiez en train de vous connecter, cela ne compte pas comme un échec.
link-open = Ouvrez votre lien
    .text = Copiez en entier le lien que vous avez reçu, puis collez-le ici.
    .no-script = Un lien vous a mené ici ? JavaScript est désactivé. Copiez donc le lien en entier, puis collez-le ci-dessous.
    .label = Lien
    .submit = Ouvrir le lien
error-demo-link = Ouvrez cette démo avec son lien
    .text = Postern affiche le lien dans le terminal et en crée un nouveau à chaque démarrage. Si une autre personne a lancé cette démo, demandez-lui le lien.
error-demo-not-shared = Cette démo n’est pas partagée
    .text = Votre requête est passée par un proxy ou un tunnel. Pour l’autoriser, relancez la démo avec cette commande, puis ouvrez le lien affiché.
error-other-host = Ce portail a une autre adresse
error-answers-at = Ce portail est accessible à l’adresse { $origin }.
error-go-to = Aller sur { $origin }

## Refused forms

refusal-try-in = Réessayez dans { $time }.
    .elapsed = Vous pouvez maintenant réessayer.
refusal-missing = Un champ est vide.
    .text = Remplissez-le et renvoyez le formulaire.
refusal-malformed = Ce code n’est pas valide.
    .text = Un code comporte 6 ou 8 chiffres. Si votre jeton matériel saisit le code à votre place et que des symboles s’affichent au lieu des chiffres, passez à une disposition de clavier anglaise.
refusal-wrong = Ce code est incorrect.
    .text = Vérifiez-le et réessayez.
refusal-used = Ce code a déjà été utilisé.
    .text = Chaque code ne sert qu’une fois. Utilisez le suivant.
refusal-throttled = Trop de tentatives infructueuses.
refusal-locked = Cette méthode est bloquée après trop de tentatives infructueuses.
    .text = Pour la débloquer, utilisez une autre méthode de connexion ou un code de récupération, ou contactez { $contact }.
refusal-exists = Vous avez déjà ajouté cette méthode.
    .text = Pour la configurer à nouveau, supprimez d’abord la méthode existante.
refusal-bad-name = Ce nom ne peut pas être utilisé.
    .text = Utilisez 1 à 40 caractères sur une seule ligne. Si vous avez collé le nom, saisissez-le plutôt, car il contient peut-être des caractères invisibles.
refusal-no-name = Saisissez un nom.
refusal-used-name = Une autre de vos méthodes porte ce nom.
    .text = Choisissez un autre nom pour pouvoir les distinguer.
refusal-cloned = Cette clé d’accès a été refusée, car il en existe peut-être une copie.
    .text = Utilisez une autre méthode, puis supprimez cette clé d’accès.
refusal-unknown-key = Cette clé d’accès n’est pas enregistrée ici.
    .text = Utilisez une autre clé d’accès ou enregistrez celle-ci.
refusal-address-of-account = Votre session est ouverte avec une autre adresse e-mail.
    .text = Pour utiliser l’adresse saisie, déconnectez-vous d’abord.
refusal-session-ended = Votre session est terminée.
    .text = Reconnectez-vous.
refusal-too-many-keys = Vous ne pouvez pas enregistrer d’autre clé d’accès.
    .text = Vous avez atteint la limite. Supprimez d’abord l’une de vos clés d’accès.
refusal-too-many-challenges = Vous avez utilisé des clés d’accès trop souvent en peu de temps.
refusal-too-many-changes = Vous avez fait cela trop souvent en peu de temps.
    .text = Réessayez dans { $duration }.
refusal-step-up = Confirmez d’abord votre identité.
    .text = Utilisez l’une de vos méthodes de connexion, puis réessayez.
refusal-too-many-sessions = Trop de sessions ont été ouvertes depuis votre réseau.
    .text = Réessayez dans { $duration }.
refusal-key-too-late = La demande envoyée à votre clé d’accès a expiré.
    .text = Vous avez { $lifetime } pour utiliser votre clé d’accès, et chaque demande ne sert qu’une fois. Réessayez.
refusal-key-of-other-site = Votre clé d’accès a été utilisée pour un autre site.
    .text = Vérifiez que vous utilisez la bonne adresse de ce portail, puis réessayez.
refusal-key-unsupported = Cette clé d’accès n’est pas prise en charge.
    .text = Utilisez un autre appareil.
refusal-key-backup-withdrawn = Cette clé d’accès a été refusée, car elle n’est plus synchronisable.
    .text = Cette clé indiquait jusqu’ici qu’elle pouvait être synchronisée entre appareils, et nous n’acceptons pas ce changement. Utilisez une autre méthode, puis supprimez cette clé d’accès et ajoutez-la à nouveau.
refusal-key-untouched = Vous n’avez pas touché votre clé de sécurité.
    .text = Réessayez et touchez-la lorsqu’elle clignote.
method-added-on = Ajout le { $time }
refusal-key-unverified = Cette clé d’accès ne suffit pas encore pour vous connecter.
    .text = Connectez-vous d’abord avec un code par e-mail, puis utilisez cette clé d’accès à la seconde étape. Si elle vous demande alors votre code PIN, votre empreinte ou votre visage, vous n’aurez plus besoin du code par e-mail la prochaine fois.
refusal-key-signature = La signature de votre clé d’accès n’est pas valide.
    .text = Réessayez ou utilisez une autre clé d’accès.
refusal-key-malformed = Impossible de lire la réponse de votre clé d’accès.
    .text = Réessayez. Si le problème persiste, utilisez un autre navigateur ou une autre clé d’accès.

## Session

session-browser-unknown = Navigateur inconnu
method-added = Ajout : { $time }
    .in = Ajout : { $time } dans { $browser }
method-used = Dernière utilisation : { $time }
    .in = Dernière utilisation : { $time } dans { $browser }
    .never = Pas encore d’utilisation

## Session levels

level-email = Code par e-mail
level-second-factor = Second facteur
level-passkey = Clé d’accès

## Factors

factor-unknown-name = Autre méthode
factor-unknown-requirement = une méthode que cette version du portail ne prend pas en charge

## Walkthrough: save to an account

save-account-exists = Un compte existe déjà avec cette adresse e-mail.
    .text = Connectez-vous à ce compte, puis configurez-y à nouveau vos méthodes.
save-account-sign-up-closed = La création de compte se fait uniquement sur invitation.

## Email code

email-code-resend-in = Vous pourrez demander un nouveau code dans { $time }.
    .elapsed = Vous pouvez maintenant demander un nouveau code.
email-code-not-an-address = Cette adresse e-mail n’est pas valide.
    .text = Saisissez une adresse composée d’un nom, d’une arobase et d’un domaine, comme ada@example.org.
email-code-not-ascii = De nombreux serveurs de messagerie refusent certains caractères de cette adresse.
    .text = Avant l’arobase, utilisez uniquement les lettres de a à z sans accent, des chiffres et la ponctuation courante.
email-code-address-too-long = Cette adresse est trop longue.
    .text = Une adresse comporte au plus 254 caractères, dont 64 au plus avant l’arobase.
email-code-expired = Ce code a expiré.
    .text = Un code est valable { $lifetime }. Demandez-en un nouveau.
email-code-invalidated = Ce code n’est plus utilisable.
    .text = Il y a eu { $attempts } tentatives infructueuses. Demandez un nouveau code.
email-delayed = Les e-mails sont retardés.
    .text = Notre serveur de messagerie rencontre un problème. Nous continuons d’essayer d’envoyer votre e-mail.
email-code-sent-too-soon = Patientez un instant avant de demander un autre code.
email-code-too-many-to-address = Trop d’e-mails ont été envoyés à cette adresse.
email-code-too-many-from-network = Trop de codes ont été demandés depuis votre réseau.
email-code-too-many-from-network-to-address = Trop de codes ont été demandés pour cette adresse depuis votre réseau.
email-code-too-many-from-browser = Trop de codes ont été demandés pour cette adresse depuis ce navigateur.
email-code-too-many-of-portal = Ce portail a atteint sa limite d’envoi d’e-mails.
email-code-try-later = Réessayez dans { $time }.
    .elapsed = Vous pouvez maintenant réessayer.
email-code-try-later-or-other-network = Votre adresse e-mail n’est pas en cause. Réessayez dans { $time } ou utilisez un autre réseau.
    .elapsed = Vous pouvez maintenant réessayer.
email-code-try-later-or-other-address = Réessayez dans { $time } ou utilisez une autre adresse.
    .elapsed = Vous pouvez maintenant réessayer.

## Sign-in

sign-in-ask-for-invitation = Pour recevoir une invitation, contactez { $contact }.
    .no-contact = Pour recevoir une invitation, contactez votre administrateur.
sign-out-effect = Ce navigateur perd aussi l’accès à vos applications.
sign-out-timed-out = Votre session sur ce portail a pris fin, mais vos sessions dans les applications sont peut-être encore ouvertes dans ce navigateur.
sign-in-address-replaced = Un compte a récemment remplacé cette adresse e-mail par une autre.
    .text = S’il s’agit de votre compte et que vous n’avez pas fait ce changement, ouvrez le lien de l’e-mail envoyé à cette adresse lors du changement. Personne ne peut créer de compte avec cette adresse avant le { $time }.
sign-in-expired = Cette tentative de connexion a expiré.
    .text = Vous avez { $lifetime } pour confirmer avec une seconde méthode. Recommencez.
sign-in-removed-passkey = Cette clé d’accès a été supprimée de son compte.
    .text = Connectez-vous par e-mail ou utilisez une autre clé d’accès.

## Challenge

stay-signed-in =
    { $count ->
        [one] Garder ma session ouverte dans ce navigateur pendant un jour
       *[other] Garder ma session ouverte dans ce navigateur pendant { $count } jours
    }

## Step-up

step-up-submit-again = Votre identité est confirmée, mais rien n’a encore été modifié.
    .text = Envoyez de nouveau le formulaire. S’il contenait un code, un secret ou un fichier, vous devez l’indiquer de nouveau.
step-up-expired = Votre demande a expiré.
    .text = Recommencez, sauf si vous l’avez déjà terminée dans un autre onglet.
step-up-factor = Méthode
step-up-action-add-factor = Ajouter une méthode de connexion
step-up-action-rename-factor = Renommer la méthode en « { $name } »

## Account recovery

recovery-approved-key-needed = Cette action nécessite une clé d’accès.
    .text = Si vous n’avez pas encore de clé d’accès, ajoutez-en une. Si la vôtre est en attente d’approbation, relevez son code d’approbation sur la page Sécurité et contactez { $contact }.
recovery-last-usable-factor = Sans cette méthode, vous ne pourriez plus vous connecter.
    .text = Ajoutez d’abord une autre méthode.
recovery-suspended = Vous avez une méthode suspendue de ce type.
    .text = Conservez ou supprimez d’abord la méthode suspendue sur la page Sécurité.
recovery-address-reserved = Cette adresse e-mail est réservée.
    .text = Un compte a déjà utilisé cette adresse, et aucun autre ne peut la prendre tant qu’elle n’est pas libérée. Contactez { $contact } pour la libérer ou utilisez une autre adresse.
recovery-address-not-reserved = Votre compte n’a pas utilisé cette adresse auparavant, ou l’a déjà libérée.
    .text = Vérifiez l’adresse et réessayez.

## Account

account-fixed-name = Vous ne pouvez pas renommer cette méthode.
    .text = La méthode par e-mail porte toujours le nom de votre adresse. Pour en utiliser une autre, modifiez l’adresse e-mail de votre compte.
account-second-factor-needed = Cette action nécessite un second facteur.
    .text = Ajoutez d’abord une méthode de connexion à votre compte, puis réessayez.
account-factor-gone = Cette méthode n’existe plus.
    .text = Elle a été supprimée ou sa configuration a expiré. Vérifiez les méthodes de votre compte.
account-codes-not-replaced = Vos nouveaux codes de récupération n’ont pas été activés.
    .text = Vous avez obtenu ces codes il y a plus d’une heure, ou vous en avez demandé d’autres entre-temps. Vos codes précédents restent valables.

## Activity

activity-account-created = Création du compte
activity-signed-in-email-only = Connexion par e-mail uniquement
activity-signed-in = Connexion : { $name }
activity-recovery-code-used = Code de récupération utilisé
activity-signed-out = Déconnexion
activity-confirmed = Identité confirmée : { $name }
activity-factor-added = Ajout : { $name }
activity-factor-renamed = Changement de nom : { $name }
activity-vault-linked = { $name } déverrouille désormais un coffre
activity-vault-unlinked = { $name } ne déverrouille plus de coffre
activity-factor-removed = Suppression : { $name }
activity-factor-removed-by-admin = Méthode de connexion supprimée
activity-key-cloned = { $name } : refus, il en existe peut-être une copie
activity-key-synced = Désormais synchronisable avec d’autres appareils : { $name }
activity-key-counter-unchanged = { $name } : réponse acceptée, bien que le compteur de signatures n’ait pas augmenté, ce qui peut indiquer une copie
activity-codes-created = Nouveaux codes de récupération générés
activity-address-changed = Adresse e-mail modifiée
activity-sessions-ended = Autres sessions fermées
activity-exported = Données exportées
activity-reported = « Ce n’était pas moi » : sessions fermées, méthodes récentes suspendues
activity-factors-reset = Tous les seconds facteurs supprimés
activity-unlocked = Compte débloqué
activity-deleted = Compte supprimé
activity-address-restored = Adresse e-mail rétablie
activity-key-approved = Clé d’accès approuvée
activity-console-passkey-confirmed = Clé d’accès à la console confirmée
activity-recovery-link-issued = Lien de récupération créé
activity-recovery-link-redeemed = Connexion avec un lien de récupération
activity-address-released = Ancienne adresse e-mail libérée
activity-failed-attempts = Cinq échecs consécutifs : { $name }
activity-factor-locked = Blocage après trop d’échecs : { $name }
activity-radius-accepted = Code accepté pour { $name }
activity-radius-refused = Refus pour { $name }
    .because = Refus pour { $name } : { $reason }
    .wrong-code = le code était erroné
    .replayed-code = le code avait déjà servi, et chacun ne sert qu’une fois
    .throttled = après trop de tentatives, tous les codes sont refusés jusqu’au { $until }
    .locked = l’application est bloquée pour ce compte
    .not-allowed = ce compte n’y a pas accès
    .disabled = le compte était désactivé
    .no-authenticator = une application d’authentification ou un jeton matériel est nécessaire
    .mailbox = l’adresse e-mail doit d’abord être confirmée
activity-application-locked = Blocage après trop de codes erronés : { $name }
activity-application-unlocked = Déblocage : { $name }
activity-app-password-created = Mot de passe d’application créé
activity-app-password-removed = Mot de passe d’application supprimé
activity-admin-token-created = Jeton d’administration créé

## “This wasn’t me” reports

report-used = Ce lien a déjà été utilisé
    .text = Un signalement « Ce n’était pas moi » a été fait pour ce compte après l’envoi de cet e-mail.
report-expired = Ce lien ne fonctionne plus
    .text = Le lien a expiré ou il est incomplet.

## Gate

gate-open = Ouvrir { $host }
gate-signed-in-as = Vous utilisez le compte { $address }.
gate-switch-account = Utiliser un autre compte

## Organisations: what people see

layout-admin = Administration
refusal-account-disabled = Ce compte est désactivé
    .text = Contactez { $contact } si vous pensez qu’il s’agit d’une erreur.
refusal-invitation-expired = Il vous faut une invitation valable
    .text = Votre invitation a expiré, a été révoquée ou n’a pas encore été envoyée. Contactez { $contact } pour en recevoir une.
refusal-window-closed = Le délai pour configurer votre compte est écoulé
    .text = Il lui manque une clé d’accès ou une application d’authentification. Contactez { $contact } pour recevoir un lien de récupération.
refusal-account-required = Cette action nécessite un compte
    .text = Connectez-vous, puis réessayez.
refusal-admin-only = Seul un administrateur peut effectuer cette action
    .text = Contactez { $contact } pour demander cette modification.
activity-role-changed = Rôle d’administration modifié
activity-api-key-received = Clé d’API MFA reçue
activity-api-key-created = Clé d’API MFA créée
activity-token-assigned = Jeton matériel attribué

## Console: frame and components

console-title = Console d’administration
console-your-applications = Vos applications
console-leave = Quitter la console

account-program = Programme
    .on = Programme sur { $system }
