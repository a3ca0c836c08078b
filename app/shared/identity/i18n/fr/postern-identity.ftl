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
report-secure-mailbox = Sécurisez d’abord votre messagerie en changeant son mot de passe. Quiconque y a accès peut utiliser vos codes.
report-ask-support = Si un second facteur qui n’est pas le vôtre vous est demandé à la connexion, ou si quelque chose vous semble anormal, contactez { $contact }.
report-factor-suspended = La méthode « { $name } » a été suspendue.
report-key-unconfirmed = « { $name } » n’est plus une clé d’accès à la console.
report-check-account = Connectez-vous, puis vérifiez vos méthodes et votre activité récente.
    .used-method = Connectez-vous et vérifiez toutes vos méthodes, clés d’API MFA et invitations, même les plus anciennes. La personne qui s’est connectée a pu en ajouter certaines.
    .removed-method = La connexion signalée a utilisé une méthode qui a été supprimée depuis, et la personne qui s’est connectée a pu en ajouter d’autres. Connectez-vous et vérifiez toutes vos méthodes, clés d’API MFA et invitations, même les plus anciennes.

## Emails

mail-greeting = Bonjour { $name },
    .unnamed = Bonjour,
mail-footer = Envoyé à { $address } par { $host }.
    .service = Envoyé par { $portal } pour { $service }.
mail-help = Besoin d’aide ? Contactez { $contact }.
mail-unexpected = Cela vous surprend ?
mail-method = Méthode de connexion
    .passkey = Clé d’accès
    .app = Application d’authentification
    .token = Jeton matériel
    .codes = Codes de récupération
mail-contact = Contactez { $contact }.
    .either = Contactez { $person } ou { $contact }.
    .urgent = Contactez { $contact } sans attendre. Une autre personne utilise peut-être votre compte.
mail-continue = Continuer dans le navigateur
mail-code = Saisissez ce code :
    .subject = { $code } est votre code
    .validity = Ce code est à usage unique et valable { $duration }, uniquement dans le navigateur où vous l’avez demandé. Ne le communiquez à personne.
    .service-validity = Ce code est à usage unique et valable { $duration }. Ne le communiquez à personne.
    .unexpected = Ignorez cet e-mail. Quelqu’un s’est peut-être trompé d’adresse.
mail-code-confirm-address = Confirmer votre adresse e-mail
mail-code-sign-in = Se connecter
mail-code-step-up = Confirmer une modification de votre compte
mail-code-change-address = Modifier votre adresse e-mail
mail-code-api-keys = Gérer vos clés d’API MFA
mail-code-disable-api-key = Désactiver une clé d’API MFA
mail-api-key-prefix = Clé d’API MFA : { $prefix }…
mail-daily-limit = Un service a atteint sa limite de codes par e-mail
    .new-browsers = { $service } a utilisé les quatre cinquièmes de sa limite quotidienne. Seuls les navigateurs qui s’y sont déjà connectés reçoivent encore des codes.
    .all = { $service } a épuisé sa limite quotidienne. Plus personne ne reçoit de code de ce service.
    .until = Fin : { $time }
    .note = Un administrateur peut augmenter la limite dans la console d’administration. Vérifiez d’abord si des inconnus abusent du formulaire de connexion du service.
mail-api-key-rotated = Une clé d’API MFA a été remplacée
    .text = La clé ci-dessous ne fonctionne plus. Ses utilisateurs sont transférés vers la clé qui commence par { $prefix }.
    .backups = Conservez l’ancien secret tant qu’il existe des sauvegardes antérieures. Sans lui, leurs utilisateurs sont illisibles.
    .email-codes = La nouvelle clé n’enverra de codes par e-mail qu’avec l’autorisation d’un administrateur.
    .unexpected = Contactez { $contact } sans attendre, car votre secret a peut-être été divulgué. Pendant 30 jours, l’ancien secret permet de récupérer les utilisateurs.
mail-orphaned-api-keys = Les clés d’API MFA d’une ancienne adresse ont été suspendues
    .text = Cette adresse n’est plus liée à votre compte. Ces clés ne fonctionnent donc plus.
    .note = Pour les rétablir, contactez { $contact }.
mail-role-alert = L’accès à la console d’administration a changé
    .granted = { $address } a reçu un rôle.
    .key = { $address } a une autre clé d’accès à la console.
    .enabled = Le compte de { $address } a été réactivé.
    .extended = Le compte de { $address } a été prolongé.
    .unlinked = Le compte de { $address } a été dissocié de l’annuaire, qui ne peut plus le désactiver.
    .role = Rôle : { $role }
    .actor = Modifié par : { $name }
    .button = Afficher cette personne
    .unexpected = Désactivez le compte de { $address }.
mail-api-key = Votre clé d’API MFA
    .text = Vous avez { $hours } heures pour activer cette clé :
    .note = Son secret d’API s’affichera alors, une seule fois.
    .unexpected = Ignorez cet e-mail. La clé sera supprimée.
mail-invitation = Votre invitation
    .subject = { $inviter } vous invite à rejoindre { $portal }
    .subject-unnamed = Un administrateur vous invite à rejoindre { $portal }
    .text = { $inviter } vous invite à rejoindre { $portal }. Un seul compte vous connecte à toutes vos applications.
    .help-desk = { $inviter } de l’assistance vous invite à rejoindre { $portal }. Un seul compte vous connecte à toutes vos applications.
    .unnamed = Un administrateur vous invite à rejoindre { $portal }. Un seul compte vous connecte à toutes vos applications.
    .no-applications = Un administrateur vous invite à rejoindre { $portal }.
    .button = Accepter l’invitation
    .validity = Le lien fonctionne une fois, jusqu’au { $time }. Ne transférez pas cet e-mail : quiconque a le lien peut se connecter en votre nom.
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
    .text = Les programmes qui utilisent « { $name } » perdront leur accès. Créez un nouveau mot de passe d’application et saisissez-le dans chacun d’eux.
    .button = Créer un mot de passe d’application
mail-admin-token-expires = Votre jeton d’administration expire bientôt
    .text = Les programmes qui utilisent « { $name } » perdront leur accès. Créez un nouveau jeton et saisissez-le dans chacun d’eux.
    .button = Gérer vos jetons
mail-expires = Expiration : { $time }
    .note = Ce rappel est le seul.
mail-backup-alert = Les sauvegardes échouent depuis un jour
    .write = Ce portail ne parvient plus à créer de sauvegarde depuis au moins un jour. Si son serveur tombait en panne maintenant, vous pourriez perdre les modifications faites depuis la dernière sauvegarde.
    .upload = Ce portail ne parvient plus à transférer ses sauvegardes depuis au moins un jour. Si son serveur tombait en panne maintenant, vous pourriez perdre les modifications faites depuis le dernier transfert.
    .since = Premier échec : { $time }
    .button = Ouvrir la console d’administration
    .cause = Pour trouver la cause, exécutez « sudo postern-admin doctor » sur le serveur ou « postern doctor » dans son conteneur, ou transférez cet e-mail à la personne qui l’exploite.
    .once = Le portail continue d’essayer, mais ne vous enverra pas de rappel.
mail-restored = Vérifiez votre compte après une restauration
    .text = Ce portail a été restauré à partir d’une sauvegarde. Vos modifications postérieures au { $as_of } ont peut-être été annulées.
    .note = Dans « Sécurité », supprimez les méthodes que vous n’utilisez plus. Ajoutez les méthodes, codes de récupération et mots de passe d’application qui manquent. Si vous utilisez le coffre, vérifiez ses entrées les plus récentes.
mail-test = E-mail de test
    .text = Les e-mails de ce portail sont bien distribués.
    .button = Accéder au portail

## Notification emails

notification-enrolled = Une méthode de connexion a été ajoutée à votre compte
    .text = Vous pouvez désormais utiliser cette méthode pour vous connecter.
    .caption = Ajout le { $time }
    .codes = Si vous avez aussi reçu des codes de récupération, gardez-les en lieu sûr, au cas où vous perdriez cette méthode.
    .question = Vous n’avez pas ajouté cette méthode ?
notification-welcome = Votre compte est prêt
    .subject = Bienvenue sur { $portal }
    .text = Vous avez ajouté votre première méthode de connexion. Utilisez-la pour vous connecter sur { $host }.
notification-renamed = Une méthode de connexion de votre compte a été renommée
    .text = Son nouveau nom figure sur votre page « Sécurité ».
notification-removed = Une méthode de connexion a été supprimée de votre compte
    .text = Cette méthode ne fonctionne plus. Les autres navigateurs connectés avec elle ont été déconnectés.
    .caption = Méthodes supprimées
notification-cloned = Une clé d’accès de votre compte a peut-être été copiée
    .text = Nous avons refusé cette clé d’accès, car son compteur de signatures n’a pas augmenté. Si vous en ignorez la raison, supprimez-la.
notification-became-synced = Une clé d’accès de votre compte est désormais synchronisable
    .text = Votre gestionnaire de mots de passe peut désormais copier cette clé d’accès sur vos autres appareils.
notification-vault-linked = Votre clé d’accès déverrouille désormais un coffre
    .text = Une clé d’accès ne déverrouille qu’un seul coffre. Si ce n’était pas vous, déverrouillez votre propre coffre avec son code secret, puis choisissez à nouveau la clé d’accès dans ses paramètres.
notification-vault-unlinked = Votre clé d’accès ne déverrouille plus de coffre
    .text = Vous pouvez toujours vous connecter avec cette clé d’accès. Pour déverrouiller le coffre, utilisez son code secret ou une autre clé d’accès.
notification-account-created = Votre compte a été créé
    .text = Tant qu’il n’a pas de second facteur, l’accès à cette messagerie suffit pour se connecter.
    .methods = Les méthodes de connexion suivantes y ont été enregistrées.
notification-signed-in = Connexion depuis un nouveau navigateur
    .text = Si c’était vous, vous n’avez rien à faire.
notification-codes-renewed = Vous avez de nouveaux codes de récupération
    .text = Les anciens codes ne sont plus valables.
notification-recovery-used = Un code de récupération a été utilisé
    .text =
        { $count ->
            [0] C’était le dernier. Générez de nouveaux codes sur la page Sécurité.
            [one] Il vous reste { $count } code. Générez-en de nouveaux sur la page Sécurité.
           *[other] Il vous reste { $count } codes.
        }
notification-address-changed = L’adresse e-mail de votre compte a été modifiée
    .text = La nouvelle adresse est { $address }. Toutes les autres sessions ont été fermées.
    .replaced = La nouvelle adresse est { $address }. L’ancienne ne permet plus de vous connecter.
notification-address-restored = L’ancienne adresse e-mail de votre compte a été rétablie
    .text = Il s’agit à nouveau de { $address }, d’où le changement a été signalé. Elle seule permet de vous connecter, et toutes les sessions ont été fermées.
notification-wrong-answers = Cinq échecs de connexion à votre compte
    .text = Quelqu’un a échoué cinq fois de suite avec un second facteur. Si ce n’était pas vous, une autre personne peut lire vos e-mails ou utiliser l’une de vos sessions : changez le mot de passe de votre messagerie et sécurisez votre compte.
notification-factor-locked = Un second facteur de votre compte est bloqué
    .text = Il y a eu trop d’échecs consécutifs avec ce second facteur. Pour débloquer cette méthode, connectez-vous avec une autre ou avec un code de récupération. Si ce n’était pas vous, une autre personne peut lire vos e-mails ou utiliser l’une de vos sessions : changez le mot de passe de votre messagerie.
notification-application-locked = Une application est bloquée pour votre compte
    .text = Trop de codes erronés ont été saisis en votre nom pour « { $name } ». Pour débloquer cette application, connectez-vous et choisissez-la dans « Vos applications ».
    .unexpected = Quelqu’un essaie peut-être de deviner vos codes. Avant de la débloquer, contactez { $contact }.
notification-sessions-ended = Des sessions de votre compte ont été fermées
    .text = Il faudra se reconnecter dans les navigateurs concernés.
notification-exported = Les données de votre compte ont été exportées
    .text = Le fichier contient les noms de vos méthodes de connexion et votre activité, mais aucun secret.
notification-deleted = Votre compte a été supprimé
    .text = Toutes ses données ont également été supprimées.
notification-reported = Toutes les sessions de votre compte ont été fermées
    .used-method = La connexion signalée a utilisé cette méthode, qui fonctionne toujours : { $kind }, ajout le { $time }. Connectez-vous et supprimez-la, sinon la personne qui la détient pourra se reconnecter.
    .used-codes = La connexion signalée a utilisé l’un de vos codes de récupération, et les autres fonctionnent toujours. Connectez-vous et créez de nouveaux codes de récupération.
    .text = Quelqu’un a utilisé le lien « Ce n’était pas moi » de l’un de nos e-mails.
    .caption = Méthodes suspendues
    .unconfirmed = La clé d’accès ajoutée le { $time } n’est plus une clé d’accès à la console.
notification-key-approved = Une clé d’accès de votre compte a été approuvée
    .text = Cette clé d’accès ouvre désormais les applications qui exigent une clé d’accès.
    .confirmed = Un administrateur ou l’assistance a confirmé que cette clé d’accès vous appartient. Si vous avez un rôle, c’est désormais une clé d’accès à la console.
notification-console-passkey-confirmed = Vous avez une nouvelle clé d’accès à la console
    .text = Cette clé d’accès ouvre désormais la console d’administration. Elle a été confirmée avec une autre de vos clés d’accès.
notification-recovery-link-issued = Un lien de récupération a été créé pour votre compte
    .text = { $issuer } a créé le lien, et vous le remettra ou vous dictera son code d’accès.
    .help-desk = { $issuer } de l’assistance a créé le lien, et vous le remettra ou vous dictera son code d’accès.
    .unnamed = Un administrateur a créé le lien, et vous le remettra ou vous dictera son code d’accès.
    .note = Le lien ne sert qu’une fois et reste valable 24 heures. Nous ne l’envoyons jamais par e-mail.
notification-recovery-link-redeemed = Votre compte a été récupéré
    .stopped = Une autre personne a ajouté une méthode le { $time }. Les invitations et liens de récupération émis depuis par votre compte ne fonctionnent plus. Les clés d’API MFA créées depuis sont suspendues jusqu’à ce que vous les examiniez. Vérifiez aussi les plus anciennes, car cette personne a pu utiliser une autre méthode auparavant.
    .text = { $issuer } a créé un lien de récupération pour vous. Il vient d’être utilisé.
    .help-desk = { $issuer } de l’assistance a créé un lien de récupération pour vous. Il vient d’être utilisé.
    .unnamed = Un administrateur a créé un lien de récupération pour vous. Il vient d’être utilisé.
    .subject = Votre compte { $portal } a été récupéré
    .note = Tous vos autres appareils ont été déconnectés, et vos éventuels mots de passe d’application supprimés.
notification-address-released = Une ancienne adresse e-mail de votre compte a été libérée
    .text = { $name } peut désormais servir à créer un compte.
notification-reset = Les seconds facteurs de votre compte ont été supprimés
    .text = Toutes les sessions ont été fermées. Si vous aviez un second facteur, contactez { $contact } pour obtenir un lien de récupération.
notification-unblocked = Votre compte a été débloqué
    .text = Les échecs précédents ne comptent plus.
notification-app-password-created = Un mot de passe d’application a été créé pour votre compte
    .text = Des programmes peuvent désormais ouvrir des applications en votre nom avec « { $name } ».
notification-admin-token-created = Un jeton d’administration a été créé pour votre compte
    .text = Des programmes peuvent désormais utiliser votre rôle avec « { $name } ».
notification-app-password-removed = Un mot de passe d’application de votre compte a été supprimé
    .text = Il en faudra un nouveau aux programmes qui utilisaient « { $name } ».
notification-used = Votre compte a été utilisé
notification-digest = Autres modifications de votre compte
    .text = Voici ce qui s’est passé depuis nos derniers e-mails :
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
    .effect = Le lien permet de fermer toutes vos sessions et de suspendre les nouvelles méthodes de connexion. Il ne sert qu’une fois et reste valable { $days } jours.
    .restore = Il permet aussi de rétablir cette adresse e-mail.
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
notification-api-key-received = Une clé d’API MFA vous a été transférée
    .text = Elle commence par { $prefix }. Son ancien propriétaire connaît toujours le secret. Remplacez-la donc par une nouvelle clé.
    .button = Afficher vos clés d’API
notification-api-key-created = Une clé d’API MFA a été créée
    .text = Elle commence par { $prefix }.
notification-token-assigned = Un jeton matériel vous a été attribué
    .text = Il porte le numéro de série { $serial }. Confirmez-le avant de l’utiliser.
    .button = Confirmer le jeton
hardware-token-name = Jeton { $serial }

## Imported files. Names of columns and fields are not translated.

import-line = Ligne { $line }
import-column = Colonne { $number }
import-invalid-value = La valeur de « { $field } » est manquante ou n’est pas valide.
import-empty = Le fichier ne contient aucune entrée.
import-too-many = Le fichier contient plus de { $count } entrées. Divisez-le.
import-too-many-cells = La ligne a plus de valeurs que le fichier n’a de colonnes.
import-too-many-columns = La ligne a plus de { $count } valeurs. Supprimez les colonnes inutiles.
import-not-utf-8 = Le texte n’est pas en UTF-8, des caractères seraient donc perdus. Enregistrez le fichier en UTF-8. Dans Excel, choisissez le type de fichier « CSV UTF-8 ».
import-open-quote = Un guillemet est ouvert et jamais fermé.
