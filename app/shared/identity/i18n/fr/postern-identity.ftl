## Error pages

default-contact = votre administrateur

## Dates

date-month =
    { $month ->
        [1] janvier
        [2] février
        [3] mars
        [4] avril
        [5] mai
        [6] juin
        [7] juillet
        [8] août
        [9] septembre
        [10] octobre
        [11] novembre
       *[12] décembre
    }
date-month-short =
    { $month ->
        [1] janv.
        [2] févr.
        [3] mars
        [4] avr.
        [5] mai
        [6] juin
        [7] juil.
        [8] août
        [9] sept.
        [10] oct.
        [11] nov.
       *[12] déc.
    }
date-format =
    { $day ->
        [1] 1er { $month } { $year }
       *[other] { $day } { $month } { $year }
    }
date-without-year =
    { $day ->
        [1] 1er { $month }
       *[other] { $day } { $month }
    }
date-just-now = à l’instant
date-minutes-ago =
    { $count ->
        [one] il y a { $count } minute
       *[other] il y a { $count } minutes
    }
date-hours-ago =
    { $count ->
        [one] il y a { $count } heure
       *[other] il y a { $count } heures
    }

## Durations

duration-seconds =
    { $count ->
        [one] { $count } seconde
       *[other] { $count } secondes
    }
duration-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
duration-seconds-short = { $count } s
duration-minutes-short = { $count } min
duration-hours =
    { $count ->
        [one] { $count } heure
       *[other] { $count } heures
    }
duration-timeout-days = { $count } jours
duration-period-days = { $count } jours

## Session

session-browser = { $browser } sur { $system }

## Account recovery

recovery-ask-for-link = Votre compte n’a aucun second facteur utilisable, et un code par e-mail ne suffit pas pour vous connecter. Contactez { $contact } pour obtenir un lien de récupération.

## “This wasn’t me” reports

report-sessions-ended =
    { $count ->
        [0] Aucune session n’était ouverte. Toutes les connexions en cours ont été interrompues.
        [one] Une session et toutes les connexions en cours ont été interrompues.
       *[other] { $count } sessions et toutes les connexions en cours ont été interrompues.
    }
report-app-passwords-removed =
    { $count ->
        [one] Votre mot de passe d’application a été supprimé.
       *[other] Vos { $count } mots de passe d’application ont été supprimés.
    }
report-admin-tokens-revoked =
    { $count ->
        [one] Votre jeton d’administration a été révoqué.
       *[other] Vos { $count } jetons d’administration ont été révoqués.
    }
report-secure-mailbox = Changez d’abord le mot de passe de votre messagerie, car quiconque lit vos e-mails peut utiliser les codes de connexion que nous vous envoyons.
report-ask-support = Si un second facteur qui n’est pas le vôtre vous est demandé à la connexion, ou si quelque chose vous semble anormal, contactez { $contact }.
report-factor-suspended = La méthode « { $name } » a été suspendue.
report-key-unconfirmed = La clé d’accès « { $name } » n’ouvre plus la console d’administration.
report-check-account = Connectez-vous, puis vérifiez vos méthodes de connexion et votre activité récente.
    .used-method = Connectez-vous et vérifiez toutes vos méthodes, clés d’API MFA et invitations, même les plus anciennes. La personne qui s’est connectée a pu en ajouter certaines.
    .removed-method = La connexion signalée a utilisé une méthode qui a été supprimée depuis, et la personne qui s’est connectée a pu en ajouter d’autres. Connectez-vous et vérifiez toutes vos méthodes, clés d’API MFA et invitations, même les plus anciennes.

## Emails

mail-greeting = Bonjour { $name },
    .unnamed = Bonjour,
mail-colon = {"\u00A0"}:
mail-footer = Envoyé à { $address } par { $host }.
    .service = Envoyé par { $portal } pour { $service }.
mail-help = Besoin d’aide ? Contactez { $contact }.
mail-unexpected = Cela vous surprend ?
mail-method = Méthode de connexion
    .passkey = Clé d’accès
    .app = Application d’authentification
    .token = Jeton matériel
    .codes = Codes de récupération
    .added-together = Ajout au même moment
    .added-just-before = Ajout moins d’une minute auparavant
mail-contact = Contactez { $contact }.
    .either = Contactez { $person } ou { $contact }.
    .urgent = Contactez { $contact } sans attendre. Une autre personne utilise peut-être votre compte.
mail-continue = Continuer dans le navigateur
mail-code = Saisissez ce code :
    .subject = { $code } est votre code
    .validity = Ce code est à usage unique et valable { $duration }, uniquement dans le navigateur où vous l’avez demandé. Ne le communiquez à personne.
    .service-heading = Votre code de vérification
    .service-validity = Ce code est à usage unique et valable { $duration }. Ne le communiquez à personne.
    .unexpected = Ignorez cet e-mail. Quelqu’un s’est peut-être trompé d’adresse.
mail-code-confirm-address = Confirmer votre adresse e-mail
mail-code-sign-in = Se connecter
mail-code-step-up = Confirmer une modification de votre compte
    .unexpected = Quelqu’un utilise peut-être un navigateur où votre session est ouverte. Connectez-vous, puis déconnectez tous les autres appareils.
mail-code-change-address = Modifier votre adresse e-mail
mail-code-api-keys = Gérer vos clés d’API MFA
mail-code-disable-api-key = Désactiver une clé d’API MFA
mail-api-key-prefix = Clé d’API MFA : { $prefix }…
mail-daily-limit = Un service a atteint sa limite de codes par e-mail
    .new-browsers = { $service } a envoyé 80 % des codes par e-mail autorisés par jour. Le reste est réservé aux personnes qui se sont déjà connectées à ce service depuis le même navigateur.
    .all = { $service } a envoyé tous les codes par e-mail autorisés par jour. Pour le moment, plus personne ne peut recevoir de code pour se connecter à ce service.
    .until = Réinitialisation de la limite : { $time }
    .note = Un administrateur peut augmenter la limite dans la console d’administration. Vérifiez d’abord si des inconnus abusent du formulaire de connexion du service.
mail-api-key-rotated = Une clé d’API MFA a été remplacée
    .text = La clé d’API MFA ci-dessous a été remplacée et ne fonctionne plus. La nouvelle clé commence par { $prefix }. Les utilisateurs inscrits avec l’ancienne clé sont en cours de transfert vers la nouvelle.
    .backups = Conservez l’ancien secret d’API tant qu’il existe des sauvegardes antérieures à ce changement. Seul l’ancien secret permet de déchiffrer les utilisateurs qu’elles contiennent.
    .email-codes = La nouvelle clé n’enverra de codes par e-mail qu’avec l’autorisation d’un administrateur.
    .unexpected = Contactez { $contact } sans attendre, car une autre personne connaît peut-être votre secret d’API. Pendant 30 jours, un administrateur peut vous rendre les utilisateurs de votre clé à l’aide de l’ancien secret.
mail-orphaned-api-keys = Les clés d’API MFA d’une ancienne adresse ont été suspendues
    .text = Les clés d’API MFA ci-dessous appartiennent à une adresse e-mail qui n’est plus liée à votre compte. Elles ne fonctionnent donc plus.
    .note = Pour les rétablir, contactez { $contact }.
mail-departures = Vérifiez ce qui dépend des personnes qui partent
    .text = Lorsque l’accès d’une personne prend fin, les services et les scripts qui utilisent ses identifiants s’arrêtent, et ses invitations sont annulées. Cela concerne ces personnes :
    .disabled = Le compte de { $address } a été désactivé
    .deleted = Le compte de { $address } a été supprimé
    .end-date = { $address } a accès jusqu’au { $day } inclus
    .fact = { $label } : { $number }
    .api-keys = Clés d’API MFA
    .app-passwords = Mots de passe d’application utilisés
    .admin-tokens = Jetons d’administration
    .invitations = Invitations en attente
    .enrolling = Personnes invitées qui n’ont pas encore de second facteur et perdent aussi leur accès
    .shared-accounts = Comptes partagés
    .others = { $count ->
        [one] Il en va de même pour { $number } autre personne.
       *[other] Il en va de même pour { $number } autres personnes.
    }
    .button = Afficher les personnes
    .advice = Pour qu’un service continue de fonctionner, transférez sa clé d’API MFA à quelqu’un d’autre, ou donnez-lui le mot de passe d’application ou le jeton d’administration de quelqu’un d’autre. Changez les mots de passe des comptes partagés, que la page d’une personne désactivée énumère.
mail-role-alert = L’accès à la console d’administration a changé
    .granted = { $address } a reçu un rôle dans la console d’administration.
    .key = { $address } peut désormais ouvrir la console d’administration avec une clé d’accès supplémentaire.
    .enabled = Le compte de { $address } a été réactivé.
    .extended = Le compte de { $address } a été prolongé : sa date de fin a été repoussée ou supprimée.
    .unlinked = Le compte de { $address } a été dissocié de l’annuaire. Il restera désormais actif même si cette personne est retirée de l’annuaire.
    .role = Rôle : { $role }
    .actor = Modifié par : { $name }
    .button = Afficher cette personne
    .unexpected = Désactivez le compte de { $address }.
mail-api-key = Votre clé d’API MFA
    .text = Vous avez { $hours } heures pour activer cette clé :
    .note = Lorsque vous activerez la clé, nous afficherons son secret d’API. Vous ne le verrez qu’une seule fois.
    .unexpected = Ignorez cet e-mail. La clé sera supprimée.
mail-invitation = Votre invitation
    .subject = { $inviter } vous invite à rejoindre { $portal }
    .subject-unnamed = Un administrateur vous invite à rejoindre { $portal }
    .text = { $inviter } vous invite à rejoindre { $portal }. Un seul compte vous connecte à toutes vos applications.
    .help-desk = { $inviter } de l’assistance vous invite à rejoindre { $portal }. Un seul compte vous connecte à toutes vos applications.
    .unnamed = Un administrateur vous invite à rejoindre { $portal }. Un seul compte vous connecte à toutes vos applications.
    .no-applications = Un administrateur vous invite à rejoindre { $portal }.
    .button = Accepter l’invitation
    .validity = Le lien ne sert qu’une fois et reste valable jusqu’au { $time }. Ne transférez pas cet e-mail : quiconque a le lien peut se connecter en votre nom.
mail-note = Message de { $author }
    .unnamed = Message de l’administrateur
mail-applications = Vous aurez accès à
    .more = et { $count } de plus
mail-reminder-factor = Ajouter un second facteur
    .text = Un administrateur vous demande de protéger votre compte avec une clé d’accès ou une application d’authentification.
    .needed = Il vous faut une clé d’accès ou une application d’authentification pour ouvrir { $application }.
    .needed-from = À partir du { $date }, il vous faudra une clé d’accès ou une application d’authentification pour ouvrir { $application }.
mail-reminder-passkey = Ajouter une clé d’accès
    .text = Un administrateur vous demande de protéger votre compte avec une clé d’accès.
    .needed = Il vous faut une clé d’accès pour ouvrir { $application }.
    .needed-from = À partir du { $date }, il vous faudra une clé d’accès pour ouvrir { $application }.
mail-app-password-expires = Votre mot de passe d’application expire bientôt
    .text = À l’expiration de votre mot de passe d’application « { $name } », les programmes qui l’utilisent perdront leur accès. Créez-en un nouveau et saisissez-le dans chacun de ces programmes.
    .button = Créer un mot de passe d’application
mail-admin-token-expires = Votre jeton d’administration expire bientôt
    .text = À l’expiration de votre jeton d’administration « { $name } », les programmes qui l’utilisent perdront leur accès. Créez un nouveau jeton et saisissez-le dans chacun de ces programmes.
    .button = Gérer vos jetons
mail-expires = Expiration : { $time }
    .note = Vous ne recevrez pas d’autre rappel.
mail-directory-alert = Des modifications de l’annuaire attendent une confirmation
    .text = La synchronisation avec votre annuaire a trouvé des modifications qui pourraient être une erreur, et les retient jusqu’à ce qu’un administrateur les confirme. D’ici là, des personnes parties peuvent garder leur accès, et d’autres peuvent ne pas obtenir l’accès dont elles ont besoin.
    .waiting = Modifications en attente : { $number }
    .button = Vérifier les modifications
    .reminder = Vous recevrez un rappel chaque jour tant que les modifications seront retenues.
mail-backup-alert = Les sauvegardes échouent depuis un jour
    .write = Ce portail ne parvient plus à créer de sauvegarde depuis au moins un jour. Si son serveur tombait en panne maintenant, vous pourriez perdre les modifications faites depuis la dernière sauvegarde.
    .upload = Ce portail ne parvient plus à transférer ses sauvegardes depuis au moins un jour. Si son serveur tombait en panne maintenant, vous pourriez perdre les modifications faites depuis le dernier transfert.
    .since = Premier échec : { $time }
    .button = Ouvrir la console d’administration
    .cause = Pour trouver la cause, exécutez « sudo postern-admin doctor » sur le serveur ou « postern doctor » dans son conteneur, ou transférez cet e-mail à la personne qui l’exploite.
    .once = Le portail continue d’essayer, mais ne vous enverra pas de rappel.
mail-restored = Vérifiez votre compte après une restauration
    .text = Ce portail a été restauré à partir d’une sauvegarde. Vos modifications postérieures au { $as_of } ont peut-être été annulées.
    .note = Connectez-vous et ouvrez la page « Sécurité ». Supprimez les méthodes de connexion que vous n’utilisez plus, et ajoutez à nouveau les méthodes, codes de récupération et mots de passe d’application qui manquent. Si vous utilisez le coffre, vérifiez que vos entrées les plus récentes y sont toujours.
mail-test = E-mail de test
    .text = Ceci est un test. Si vous le lisez, c’est que le portail parvient à envoyer des e-mails.
    .button = Accéder au portail

## Notification emails

notification-enrolled = Une méthode de connexion a été ajoutée à votre compte
    .text = Vous pouvez désormais utiliser la méthode ci-dessous pour vous connecter.
    .caption = Ajout le { $time }
    .codes = Si vous avez aussi reçu des codes de récupération, gardez-les en lieu sûr, au cas où vous perdriez cette méthode.
    .question = Vous n’avez pas ajouté cette méthode ?
    .signed-out = Vos autres appareils ont été déconnectés. Reconnectez-vous-y et confirmez avec cette méthode.
notification-kept = Une méthode de connexion suspendue fonctionne à nouveau
    .text = La méthode ci-dessous a été examinée sur la page Sécurité et conservée. Vous pouvez donc à nouveau l’utiliser pour vous connecter.
notification-welcome = Votre compte est prêt
    .subject = Bienvenue sur { $portal }
    .text = Vous avez ajouté votre première méthode de connexion. Utilisez-la pour vous connecter sur { $host }.
notification-renamed = Une méthode de connexion de votre compte a été renommée
    .text = La méthode de connexion ci-dessous a été renommée. Son nouveau nom figure sur votre page « Sécurité ».
notification-removed = Une méthode de connexion a été supprimée de votre compte
    .text = La méthode ci-dessous ne permet plus de vous connecter. Les autres navigateurs connectés avec elle ont été déconnectés.
    .caption = Méthodes supprimées
notification-cloned = Une clé d’accès de votre compte a peut-être été copiée
    .text = Nous avons refusé la clé d’accès ci-dessous, car quelqu’un l’a peut-être copiée. Une clé d’accès possède un compteur qui augmente à chaque utilisation. Cette fois, il n’a pas augmenté, ce qui peut indiquer une copie. Si vous ne voyez pas d’autre explication, supprimez cette clé d’accès de votre compte.
notification-became-synced = Une clé d’accès de votre compte est désormais synchronisable
    .text = Votre gestionnaire de mots de passe peut désormais copier la clé d’accès ci-dessous sur vos autres appareils.
notification-vault-linked = Votre clé d’accès déverrouille désormais un coffre
    .text = La clé d’accès ci-dessous a été configurée pour déverrouiller un coffre. Si c’était vous, vous n’avez rien à faire. Sinon, elle ne déverrouille peut-être plus votre propre coffre, car une clé d’accès ne peut en déverrouiller qu’un seul. Dans ce cas, déverrouillez votre coffre avec son code secret, puis choisissez à nouveau la clé d’accès dans les paramètres du coffre.
notification-vault-unlinked = Votre clé d’accès ne déverrouille plus de coffre
    .text = La clé d’accès ci-dessous ne déverrouille plus votre coffre, mais elle permet toujours de vous connecter. Pour déverrouiller le coffre, utilisez son code secret ou une autre clé d’accès.
notification-account-created = Votre compte a été créé
    .text = Pour l’instant, quiconque peut lire vos e-mails peut se connecter à votre nouveau compte. Ajoutez une clé d’accès ou une application d’authentification pour l’empêcher.
    .methods = Votre nouveau compte dispose des méthodes de connexion suivantes.
notification-signed-in = Connexion depuis un nouveau navigateur
    .text = Quelqu’un s’est connecté à votre compte depuis un navigateur que nous ne connaissons pas. Si c’était vous, vous n’avez rien à faire.
notification-stays-signed-in = Ce navigateur reste connecté jusqu’au { $time }.
notification-codes-renewed = Vous avez de nouveaux codes de récupération
    .text = De nouveaux codes de récupération ont été générés pour votre compte. Les anciens codes ne sont plus valables.
notification-recovery-used = Un code de récupération a été utilisé
    .text =
        { $count ->
            [0] Votre dernier code de récupération a été utilisé. Générez de nouveaux codes sur la page Sécurité.
            [one] Il vous reste { $count } code de récupération. Générez-en de nouveaux sur la page Sécurité.
           *[other] Il vous reste { $count } codes de récupération.
        }
notification-address-changed = L’adresse e-mail de votre compte a été modifiée
    .text = L’adresse e-mail de votre compte est désormais { $address }. Vos autres navigateurs et appareils ont été déconnectés.
    .replaced = L’adresse qui a reçu cet e-mail ne permet plus de vous connecter. Votre compte a désormais une autre adresse, abrégée ici : { $address }. Vos autres navigateurs et appareils ont été déconnectés.
notification-address-restored = L’ancienne adresse e-mail de votre compte a été rétablie
    .text = Votre compte a retrouvé son adresse e-mail précédente ({ $address }), car la personne qui la détient nous a signalé ne pas être à l’origine du changement. Seule cette adresse permet désormais de vous connecter, et tous les appareils ont été déconnectés.
notification-wrong-answers = Cinq échecs de connexion à votre compte
    .text = Quelqu’un a échoué cinq fois de suite à la seconde étape de la connexion à votre compte. Si ce n’était pas vous, une autre personne peut lire vos e-mails ou utilise l’une de vos sessions. Changez le mot de passe de votre messagerie, puis choisissez « Ce n’était pas moi » ci-dessous.
notification-factor-locked = Un second facteur de votre compte est bloqué
    .text = Nous avons bloqué la méthode de connexion ci-dessous après trop d’échecs consécutifs. Pour la débloquer, connectez-vous avec une autre méthode ou un code de récupération. Si ces tentatives ne venaient pas de vous, changez le mot de passe de votre messagerie : une autre personne peut lire vos e-mails ou utilise l’une de vos sessions.
notification-application-locked = Une application est bloquée pour votre compte
    .text = Trop de codes erronés ont été saisis en votre nom pour « { $name } ». Pour débloquer cette application, connectez-vous au portail et choisissez-la dans « Vos applications ».
    .unexpected = Quelqu’un essaie peut-être de deviner vos codes. Avant de débloquer l’application, contactez { $contact }.
notification-sessions-ended = Des sessions de votre compte ont été fermées
    .text = Un ou plusieurs appareils ont été déconnectés de votre compte. Pour y utiliser votre compte, vous devrez vous reconnecter.
notification-exported = Les données de votre compte ont été exportées
    .text = Une copie des données de votre compte a été téléchargée. Le fichier contient votre activité et les noms de vos méthodes de connexion, mais rien qui permette de se connecter.
notification-deleted = Votre compte a été supprimé
    .text = Votre compte et ses méthodes de connexion ont été supprimés. Si vous avez un coffre, il n’a pas été supprimé. Le journal d’audit du portail conserve les entrées qui vous concernent jusqu’à leur expiration.
notification-reported = Toutes les sessions de votre compte ont été fermées
    .used-method = La connexion signalée a utilisé une méthode qui fonctionne toujours, comme l’indique la liste ci-dessus. Connectez-vous et supprimez cette méthode, sinon la personne qui la détient pourra se reconnecter.
    .used-codes = La connexion signalée a utilisé l’un de vos codes de récupération, et les autres fonctionnent toujours. Connectez-vous et créez de nouveaux codes de récupération.
    .text = Vous, ou une personne ayant accès à votre messagerie, avez choisi « Ce n’était pas moi » dans l’un de nos e-mails.
    .unconfirmed = Clé d’accès (n’ouvre plus la console d’administration)
    .suspended = { $kind } (méthode suspendue)
    .still-works = { $kind } (méthode toujours valable)
notification-key-approved = Une clé d’accès de votre compte a été approuvée
    .text = La clé d’accès ci-dessous étant approuvée, vous pouvez désormais l’utiliser pour ouvrir les applications qui exigent une clé d’accès.
    .confirmed = Un administrateur ou l’assistance a confirmé que la clé d’accès ci-dessous vous appartient. Si votre compte a un rôle d’administration, elle ouvre désormais la console d’administration.
notification-console-passkey-confirmed = Vous avez une nouvelle clé d’accès à la console
    .text = La clé d’accès ci-dessous ouvre désormais la console d’administration. Ce changement a été confirmé avec une autre de vos clés d’accès.
notification-recovery-link-issued = Un lien de récupération a été créé pour votre compte
    .text = { $issuer } a créé un lien de récupération pour vous redonner accès à votre compte. Cette personne vous remettra le lien, ou vous dictera un code d’accès temporaire à utiliser à la place.
    .help-desk = { $issuer } de l’assistance a créé un lien de récupération pour vous redonner accès à votre compte. Cette personne vous remettra le lien, ou vous dictera un code d’accès temporaire à utiliser à la place.
    .unnamed = Un administrateur a créé un lien de récupération pour vous redonner accès à votre compte. Cette personne vous remettra le lien, ou vous dictera un code d’accès temporaire à utiliser à la place.
    .note = Le lien ne sert qu’une fois et reste valable 24 heures. Nous ne l’envoyons jamais par e-mail.
notification-recovery-link-redeemed = Votre compte a été récupéré
    .stopped = Nous avons bloqué ce que l’intrus a pu créer depuis l’ajout de cette méthode. Les invitations et liens de récupération de cette période ne fonctionnent plus, et les clés d’API MFA de cette période sont suspendues jusqu’à ce que vous les examiniez. Vérifiez aussi vos clés d’API plus anciennes, car l’intrus a pu avoir accès au compte plus tôt.
    .text = { $issuer } a créé un lien de récupération pour vous. Ce lien vient d’être utilisé pour se connecter à votre compte.
    .help-desk = { $issuer } de l’assistance a créé un lien de récupération pour vous. Ce lien vient d’être utilisé pour se connecter à votre compte.
    .unnamed = Un administrateur a créé un lien de récupération pour vous. Ce lien vient d’être utilisé pour se connecter à votre compte.
    .subject = Votre compte { $portal } a été récupéré
    .note = Tous vos autres appareils ont été déconnectés, et vos éventuels mots de passe d’application supprimés.
    .intruder = Vous nous avez indiqué qu’une autre personne avait ajouté une méthode de connexion à votre compte.
    .intruder-at = Vous nous avez indiqué qu’une autre personne avait ajouté une méthode de connexion à votre compte. La plus ancienne des méthodes signalées a été ajoutée le { $time }.
notification-address-released = Une ancienne adresse e-mail de votre compte a été libérée
    .text = Votre ancienne adresse { $name } n’est plus réservée à votre compte. Elle peut désormais servir à créer un autre compte.
notification-reset = Les seconds facteurs de votre compte ont été supprimés
    .text = Vos clés d’accès, applications d’authentification, jetons matériels et codes de récupération ont été supprimés, et tous vos appareils ont été déconnectés. Si vous aviez l’une de ces méthodes, contactez { $contact } pour obtenir un lien de récupération et vous reconnecter.
notification-unblocked = Votre compte a été débloqué
    .text = Vous pouvez à nouveau essayer de vous connecter. Les échecs précédents ne sont plus pris en compte.
notification-app-password-created = Un mot de passe d’application a été créé pour votre compte
    .text = Tout programme qui détient le nouveau mot de passe d’application « { $name } » peut désormais ouvrir des applications en votre nom.
notification-admin-token-created = Un jeton d’administration a été créé pour votre compte
    .text = Tout programme qui détient le nouveau jeton d’administration « { $name } » peut désormais utiliser l’API d’administration en votre nom.
notification-app-password-removed = Un mot de passe d’application de votre compte a été supprimé
    .text = Le mot de passe d’application « { $name } » ne fonctionne plus. Les programmes qui l’utilisaient ont besoin d’un nouveau mot de passe d’application.
notification-used = Votre compte a été utilisé
notification-digest = Autres modifications de votre compte
    .text = Pour ne pas vous envoyer trop d’e-mails, nous résumons ici ce qui s’est passé sur votre compte depuis notre dernier message :
    .stays = Au moins un de ces navigateurs reste connecté jusqu’au { $time }.
notification-occurrences =
    { $count ->
        [one] { $title } : une fois
       *[other] { $title } : { $count } fois
    }
notification-when = Date : { $time }
notification-period = du { $since } au { $until }
notification-from = Origine : { $source }
notification-provider = Fournisseur de la clé d’accès (non vérifié) : { $name }
notification-admin = un administrateur ou l’assistance
notification-and-others = { $networks }, entre autres
notification-not-me = Ce n’était pas moi
    .effect = Le lien permet de déconnecter tous les appareils et de suspendre les méthodes de connexion ajoutées récemment. Il ne sert qu’une fois et reste valable { $days } jours.
    .restore = Il permet aussi de rétablir cette adresse e-mail sur votre compte.
notification-sign-in = Se connecter
notification-open-applications = Ouvrir vos applications

## Organisations: what people see

role-administrator = Administrateur
role-help-desk = Assistance
role-auditor = Auditeur
invitation-intro = Nous vous invitons à rejoindre { $portal } avec l’adresse { $address }.
    .inviter = { $inviter } vous invite à rejoindre { $portal } avec l’adresse { $address }.
notification-role-changed = Votre rôle d’administration a changé
    .granted = Votre compte a désormais ce rôle : { $role }.
    .revoked = Votre compte n’a plus de rôle d’administration.
notification-set-up = Vous administrez { $portal }
    .text = Vous avez créé le premier compte d’administration avec le lien de configuration. Votre clé d’accès ouvre la console d’administration.
    .button = Ouvrir la console d’administration
notification-api-key-received = Une clé d’API MFA vous a été transférée
    .text = La clé d’API MFA qui commence par { $prefix } vous appartient désormais. Son ancien propriétaire connaît toujours le secret d’API. Remplacez-la donc par une nouvelle clé.
    .button = Afficher vos clés d’API
notification-api-key-created = Une clé d’API MFA a été créée
    .text = Votre compte a une nouvelle clé d’API MFA, qui commence par { $prefix }.
notification-token-assigned = Un jeton matériel vous a été attribué
    .text = Le jeton matériel portant le numéro de série { $serial } est désormais le vôtre. Avant de vous connecter avec ce jeton, confirmez-le en saisissant deux de ses codes.
    .button = Confirmer le jeton
hardware-token-name = Jeton { $serial }

## Imported files. Names of columns and fields are not translated.

import-line = Ligne { $line }
import-column = Colonne { $number }
import-invalid-value = La valeur de « { $field } » est manquante ou n’est pas valide.
import-empty = Le fichier ne contient aucune entrée.
import-too-many = Le fichier contient plus de { $count } entrées. Divisez-le en plusieurs fichiers.
import-too-many-cells = La ligne a plus de valeurs que le fichier n’a de colonnes.
import-too-many-columns = La ligne a plus de { $count } valeurs. Supprimez les colonnes inutiles.
import-not-utf-8 = Le texte n’est pas en UTF-8, des caractères seraient donc perdus. Enregistrez le fichier en UTF-8. Dans Excel, choisissez le type de fichier « CSV UTF-8 ».
import-open-quote = Un guillemet est ouvert et jamais fermé.

totp-secret =
    .form = Saisissez le secret ou un lien otpauth://. Un secret ne contient que les lettres de A à Z et les chiffres de 2 à 7. Vérifiez que vous l’avez copié en entier.
    .length = Un secret comporte 16 à 205 caractères. Vérifiez que vous l’avez copié en entier.
    .counter = Ce secret génère des codes basés sur un compteur (HOTP). Utilisez un secret pour des codes basés sur le temps.
    .type = Ce secret génère un type de code particulier, comme ceux de Steam Guard. Utilisez un secret pour des codes standard basés sur le temps.
    .export = Ce lien contient plusieurs secrets. Saisissez un seul secret ou son lien.
    .name = Le nom de l’émetteur ou du compte dans le lien dépasse 200 caractères.
    .algorithm = Le lien utilise un algorithme autre que SHA1, SHA256 ou SHA512.
    .digits = Les codes du secret doivent comporter 6, 7 ou 8 chiffres.
    .period = Les codes du secret doivent être valables de 15 à 255 secondes.
