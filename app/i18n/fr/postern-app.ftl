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
layout-api-keys = Clés API
layout-api = API
layout-install = Installation
layout-sign-in = Se connecter
layout-applications = Applications
layout-security = Sécurité
layout-activity = Activité
layout-profile = Profil et données
layout-account-menu = { $name } : menu du compte
layout-support = Besoin d’aide ? Contact : { $contact }
layout-sign-out = Se déconnecter
layout-footer = À propos
layout-api-reference = Référence de l’API
layout-language = Langue
layout-scripts = Fonctionne sans JavaScript, sauf pour les clés d’accès et le coffre.
layout-created = Créé sur { $origin } le { $day }
layout-enlarge = Agrandir
layout-shrink = Réduire
layout-submit-at = Valider automatiquement après { $digits } chiffres
layout-demo = Démo
layout-demo-company = Entreprise fictive
layout-demo-text = Démo : les codes s’affichent à côté de chaque formulaire, ainsi que dans la { $outbox } et l’{ $authenticator }. Rien ne quitte cet ordinateur.
    .outbox = boîte d’envoi
    .authenticator = authentificateur de démonstration

## Error pages

error-home = Aller à l’accueil
error-begin = Ouvrir une nouvelle session
error-sign-in = Se reconnecter
error-try-again = Réessayer
error-reference = Référence : { $reference }
error-support = Si vous avez besoin d’aide, contactez { $contact }.
error-wait = Réessayez dans { $duration }.
error-not-found = Page introuvable
    .text = Vérifiez que l’adresse est correcte. Il se peut aussi que la page ait été supprimée.
error-cross-origin = Cette requête ne provient pas de ce portail
    .text = Le formulaire a été envoyé par un autre site ou programme et n’a donc pas été traité. Ouvrez la page sur ce portail et réessayez.
error-unreadable = Impossible de lire ce formulaire
    .text = Un élément manquait ou figurait en double. Le formulaire n’a donc pas été traité. Rouvrez la page et remplissez-le.
error-too-large = Le formulaire contient trop de données
    .text = Il dépasse la taille autorisée et n’a donc pas été traité. Raccourcissez votre texte et réessayez.
error-already-submitted = Vous avez déjà envoyé ce formulaire
    .text = L’action n’a pas été répétée et son résultat ne peut plus être affiché. Rouvrez la page pour voir l’état actuel.
error-page-too-old = Cette page a expiré
    .text = Vous l’avez ouverte il y a plus d’une heure. Votre demande n’a donc pas été traitée. Rouvrez la page.
error-session-expired = Votre session est terminée
    .text = Une session dure 60 minutes. Tout ce que vous y avez configuré a été supprimé. Vous pouvez recommencer.
error-signed-out = Votre session est fermée
    .text = Une session prend fin après { $idle } d’inactivité, et au plus tard après { $lifetime }. Elle prend aussi fin si vous la fermez depuis un autre navigateur ou supprimez la méthode utilisée pour vous connecter.
error-ended = Vous avez fermé cette session
    .text = Tout ce que vous y avez configuré a été supprimé. Vous pouvez recommencer.
error-rate-limited = Trop de requêtes
    .text = Votre réseau a envoyé trop de requêtes en peu de temps.
error-internal = Une erreur s’est produite
    .text = Le problème vient de nous et rien n’a été enregistré. S’il se reproduit, signalez-le avec la référence ci-dessous.
error-unavailable = Le service est momentanément indisponible
    .text = Votre dernière modification n’a peut-être pas été enregistrée.
error-busy = Le service est surchargé
    .text = Rien n’a été enregistré et cette tentative ne compte pas.
error-other-host = Ce portail a une autre adresse
error-answers-at = Ce portail est accessible à l’adresse { $origin }.
error-go-to = Aller sur { $origin }
default-contact = l’administrateur de ce portail

## Refused forms

refusal-try-in = Réessayez dans { $time }.
    .elapsed = Vous pouvez maintenant réessayer.
refusal-missing = Un champ est vide.
    .text = Remplissez-le et renvoyez le formulaire.
refusal-malformed = Ce code n’est pas valide.
    .text = Un code comporte 6 ou 8 chiffres.
refusal-wrong = Ce code est incorrect.
    .text = Vérifiez-le et réessayez.
refusal-used = Ce code a déjà été utilisé.
    .text = Chaque code ne sert qu’une fois. Utilisez le suivant.
refusal-throttled = Trop de tentatives infructueuses.
refusal-locked = Cette méthode est bloquée après trop de tentatives infructueuses.
    .text = Pour la débloquer, confirmez une autre méthode, utilisez un code de récupération ou contactez { $contact }.
refusal-exists = Vous avez déjà ajouté cette méthode.
    .text = Pour la remplacer, supprimez-la d’abord.
refusal-bad-name = Ce nom ne peut pas être utilisé.
    .text = Utilisez 1 à 40 caractères sur une seule ligne, sans caractère modifiant le sens d’écriture.
refusal-cloned = Cette clé a été refusée, car il en existe peut-être une copie.
    .text = Son compteur de signatures n’a pas augmenté. Utilisez une autre méthode, puis supprimez cette clé.
refusal-unknown-key = Cette clé n’est pas enregistrée ici.
    .text = Utilisez l’une de vos clés enregistrées ou enregistrez celle-ci.
refusal-address-of-account = Votre session est ouverte avec une autre adresse e-mail.
    .text = Pour utiliser celle-ci, déconnectez-vous d’abord.
refusal-session-ended = Votre session est terminée.
    .text = Reconnectez-vous.
refusal-too-many-keys = Vous ne pouvez pas enregistrer d’autre clé de sécurité.
    .text = Vous avez atteint le maximum. Supprimez une clé pour en enregistrer une autre.
refusal-too-many-challenges = Vous avez utilisé des clés de sécurité trop souvent en peu de temps.
refusal-too-many-changes = Vous avez fait cela trop souvent en peu de temps.
    .text = Réessayez dans { $duration }.
refusal-step-up = Confirmez d’abord votre identité.
    .text = Utilisez l’une de vos méthodes de connexion, puis réessayez.
refusal-too-many-sessions = Trop de sessions ont été ouvertes depuis votre réseau.
    .text = Réessayez dans { $duration }.
refusal-key-too-late = La demande envoyée à votre clé de sécurité a expiré.
    .text = Une demande est valable 5 minutes et n’accepte qu’une réponse. Réessayez.
refusal-key-of-other-site = Votre clé de sécurité a répondu pour un autre site.
    .text = Vérifiez que vous utilisez la bonne adresse de ce portail, puis réessayez.
refusal-key-unsupported = Cette clé de sécurité n’est pas prise en charge.
    .text = Elle utilise un type de signature que ce portail ne peut pas vérifier. Utilisez une autre clé.
refusal-key-backup-withdrawn = Cette clé de sécurité a été refusée, car elle n’est plus synchronisable.
    .text = Elle l’était auparavant : il s’agit peut-être d’une autre clé. Utilisez une autre méthode, supprimez cette clé, puis enregistrez-la à nouveau.
refusal-key-untouched = Vous n’avez pas touché votre clé de sécurité.
    .text = Réessayez et touchez la clé lorsqu’elle clignote.
refusal-key-unverified = Cette clé ne suffit pas encore pour vous connecter.
    .text = Elle doit vérifier un code PIN, votre empreinte ou votre visage. Configurez l’une de ces options, puis connectez-vous une fois avec un code par e-mail et la clé.
refusal-key-signature = La signature de votre clé de sécurité n’est pas valide.
    .text = Réessayez ou utilisez une autre clé.
refusal-key-malformed = Impossible de lire la réponse de votre clé de sécurité.
    .text = Réessayez. Si le problème persiste, utilisez un autre navigateur ou une autre clé.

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

session-label = Votre session
session-bar = Temps restant dans cette session
session-end = Fermer cette session
session-start-over = Recommencer
session-ends = Fin de la session dans { $time }
    .elapsed = Cette session est terminée.
session-account-label = Votre compte
session-signed-in-as = Compte connecté : { $address }
session-browser = { $browser } sur { $system }
session-browser-unknown = Navigateur inconnu
session-sign-out = Se déconnecter

## Session levels

session-level-0 = Niveau 0 sur 3 : aucune adresse e-mail confirmée.
session-level-1 = Niveau 1 sur 3 : e-mail uniquement.
session-level-2 = Niveau 2 sur 3 : e-mail et code, ou navigateur de confiance.
session-level-3 = Niveau 3 sur 3 : e-mail et clé de sécurité, ou clé d’accès.
session-level-meaning = Le niveau augmente avec la force des facteurs vérifiés : 1 pour l’e-mail, 2 avec un code en plus, 3 avec une clé d’accès ou de sécurité. Les applications peuvent exiger un niveau minimal.
level-email = Code par e-mail
level-second-factor = Second facteur
level-passkey = Clé d’accès

## Factors

factor-email-code-name = Code par e-mail
factor-email-code-technical = E-mail
factor-email-code-summary = Un code envoyé à votre adresse e-mail.
factor-email-code-requirement = un code reçu par e-mail
factor-email-code-set-up = Confirmer votre adresse e-mail
factor-email-code-continue = Continuer : code par e-mail
factor-unknown-name = Autre facteur
factor-unknown-technical = Inconnu
factor-unknown-requirement = un facteur que cette version du portail ne prend pas en charge
factor-list = Méthodes
factor-verified-at = Vérifié à { $time }
factor-next = À suivre
factor-first = Début
factor-step = Étape { $number }
factor-short-verified-at = vérifié à { $time }
factor-short-next = à suivre

## Home page

home-title = Accueil
home-intro = { $portal } protège votre compte avec une clé d’accès, une application d’authentification ou une clé de sécurité : accéder à votre messagerie ne suffit plus pour se connecter.
home-sign-in = Se connecter
home-account = Accéder à votre compte
home-walkthrough = Essayer sans compte

## Walkthrough

walkthrough-title = Découverte
walkthrough-heading = Quatre façons de prouver votre identité
walkthrough-intro = Essayez chaque type de second facteur dans ce navigateur. Ce que vous configurez ici est supprimé après 60 minutes.
walkthrough-intro-account = Voici les seconds facteurs de votre compte. Ce que vous ajoutez ici y est enregistré.
walkthrough-heading-verified = Les quatre méthodes fonctionnent
walkthrough-intro-verified = Vous avez essayé toutes les méthodes. Vous pouvez les réutiliser jusqu’à la fin de la session.
walkthrough-keep = Enregistrer dans un compte
walkthrough-keep-text = Sinon, tout sera supprimé à la fin de la session.
walkthrough-deletes = Tout ce que vous avez configuré dans cette session sera supprimé.
walkthrough-end-deleting = Supprimer et fermer
walkthrough-start-over-deleting = Supprimer et recommencer
walkthrough-continue = Continuer : comparer les méthodes
walkthrough-intro-demo = Postern est un portail auto-hébergé qui apporte l’authentification unique à toutes vos applications, avec des clés d’accès et des seconds facteurs.
walkthrough-start = Commencer la découverte
    .text = Essayez les quatre en une session de 60 minutes.
walkthrough-progress = Méthodes vérifiées : { $verified } sur { $total }
walkthrough-company = Ou visitez { $company }, une entreprise fictive
walkthrough-company-wait = La première visite prend quelques secondes.
walkthrough-company-next = Visitez ensuite { $company }, une entreprise fictive
walkthrough-install = Utilisez-le pour votre organisation
    .text = Quatre commandes vous mènent du paquet à la console d’administration.

## Walkthrough: comparison of factors

comparison-heading = Comparer les méthodes
comparison-caption = La méthode vous protège-t-elle si quelqu’un…
comparison-factor = Méthode
comparison-threat-phishing = imite ce site (hameçonnage)
comparison-threat-theft = prend votre téléphone
comparison-threat-mailbox = lit vos e-mails
comparison-threat-replay = intercepte un code (rejeu)
comparison-yes = Oui
comparison-partly = En partie
comparison-no = Non
comparison-email = Code par e-mail
    .phishing = Une fausse page peut relayer votre code tant qu’il est valable.
    .theft = Vos e-mails s’y trouvent aussi : tout dépend du verrouillage du téléphone.
    .mailbox = Le code se trouve dans votre messagerie.
    .replay = Chaque code ne sert qu’une fois, et seulement dans le navigateur qui l’a demandé.
comparison-totp = Application d’authentification
    .phishing = Une fausse page a trente secondes pour relayer votre code.
    .theft = Tout dépend du verrouillage du téléphone.
    .mailbox = La clé de configuration n’est jamais envoyée par e-mail.
    .replay = Chaque code ne sert qu’une fois.
comparison-hotp = Jeton matériel
    .phishing = Un code reste valable tant que vous n’en utilisez pas un plus récent : une fausse page a donc tout son temps.
    .theft = Un jeton physique n’est pas sur le téléphone. Avec une application, tout dépend du verrouillage du téléphone.
    .mailbox = La clé de configuration n’est jamais envoyée par e-mail.
    .replay = Chaque code ne sert qu’une fois et les codes sautés sont annulés.
comparison-webauthn = Clé d’accès
    .phishing = Elle ne fonctionne que sur ce site.
    .theft = Une clé physique n’est pas sur le téléphone. Avec une clé d’accès, tout dépend du verrouillage du téléphone.
    .mailbox = Rien n’est envoyé par e-mail.
    .replay = Chaque réponse ne sert qu’une fois.

## Walkthrough: save to an account

save-account-title = Enregistrer dans un compte
save-account-heading = Enregistrer dans un compte
save-account-intro = Créez un compte pour { $address } et conservez les facteurs que vous avez configurés.
    .no-address = Créez un compte et conservez les facteurs que vous avez configurés.
save-account-factors = Seconds facteurs à enregistrer
save-account-none = Vous n’avez pas configuré de second facteur. Tant que vous n’en ajoutez pas, quiconque a accès à votre messagerie peut se connecter.
save-account-none-selected = Si vous n’en sélectionnez aucun, quiconque a accès à votre messagerie pourra se connecter jusqu’à ce que vous en ajoutiez un.
save-account-confirmed = confirmation : { $time }
save-account-not-confirmed = pas encore confirmé
save-account-confirm-again = Reconfirmer d’abord
save-account-keep = Créer le compte
save-account-back = Plus tard
save-account-sign-in = Se connecter
save-account-confirm-address-again = Reconfirmer votre adresse e-mail
save-account-confirm-address = Confirmer votre adresse e-mail
save-account-exists = Un compte existe déjà avec cette adresse e-mail.
    .text = Connectez-vous à ce compte, puis configurez-y à nouveau vos facteurs.
save-account-sign-up-closed = La création de compte se fait uniquement sur invitation.
save-account-no-address = Vous n’avez pas encore confirmé d’adresse e-mail.
    .text = Il vous en faut une pour vous connecter à votre compte. Confirmez-la, puis revenez ici.
save-account-address-stale = Vous avez confirmé votre adresse e-mail il y a plus de 10 minutes.
    .text = Confirmez-la à nouveau pour créer le compte.
save-account-factor-stale = Vous avez confirmé l’un de ces facteurs il y a plus de 10 minutes.
    .text = Confirmez-le à nouveau ou créez le compte sans ce facteur.

## Installation

install-title = Installer Postern
install-intro = Il vous faut un serveur Linux, un nom d’hôte qui pointe vers lui et un serveur de messagerie. Quatre commandes vous mènent ensuite à la console d’administration.
install-package = Avec le paquet Debian
    .build = Construisez le paquet dans ce dépôt avec { $command }.
    .run = Il se trouve alors dans { $folder }. Copiez-le sur votre serveur et exécutez-y ces commandes.
install-compose = Avec Docker Compose
    .build = Construisez l’image dans ce dépôt.
    .run = Exécutez ensuite ces commandes dans le dossier de { $file }.
install-step-install = Installe Postern et son service.
install-step-init = Demande votre organisation, l’adresse, le serveur de messagerie et le mode TLS, puis écrit la configuration.
install-step-start = Démarre Postern.
install-step-link = Affiche un lien. Ouvrez-le dans les 30 minutes pour créer le premier administrateur.
install-guide = Le guide complet se trouve dans ce dépôt : { $file }

## Demo outbox

demo-outbox-title = Boîte d’envoi
demo-outbox-intro = Les e-mails que vous avez demandés dans cette session. La démo les affiche ici au lieu de les envoyer.
demo-outbox-empty-heading = Aucun e-mail pour le moment
demo-outbox-empty = Demandez un code par e-mail : le message apparaîtra ici.
demo-outbox-sent = Pour { $to }, à { $time }
demo-outbox-go = Aller à la page du code par e-mail
demo-outbox-back = Revenir à la page du code par e-mail

## Demo authenticator

demo-authenticator-title = Authentificateur de démonstration
demo-authenticator-intro = Il remplace l’application d’authentification de votre téléphone. Ses entrées restent dans ce navigateur après la déconnexion.
demo-authenticator-counter = Code pour le compteur { $counter }.
demo-authenticator-current = Afficher le code actuel
demo-use-code = Utiliser ce code
demo-inbox = Boîte de réception de démonstration
demo-authenticator-empty-heading = Aucune entrée pour le moment
demo-authenticator-empty = Configurez une application d’authentification ou un jeton dans ce navigateur, et ses codes apparaîtront ici.
demo-authenticator-to-totp = Aller à la page de l’application
demo-authenticator-to-hotp = Aller à la page du jeton
demo-authenticator-back-totp = Revenir à la page de l’application
demo-authenticator-back-hotp = Revenir à la page du jeton
demo-authenticator-entries = Entrées
demo-authenticator-refresh = Afficher les codes suivants
demo-authenticator-changes = Change dans { $time }.
    .elapsed = Ce code a changé.
demo-authenticator-press = Générer le code suivant
demo-authenticator-press-label = Générer le code suivant pour { $issuer }, { $account }
demo-authenticator-remove = Supprimer
demo-authenticator-remove-label = Supprimer { $issuer }, { $account }

## Sample company

sample-company-employee = Se connecter en tant qu’employée
    .text = Ouvrez plusieurs applications avec une seule connexion.
sample-company-console = Ouvrir la console d’administration
    .text = Gérez { $count } personnes, leurs groupes et leurs applications.
sample-company-intro = Une entreprise fictive qui utilise Postern. Découvrez-la comme employée ou comme administrateur.
sample-company-try = À essayer
    .wiki = Connectez-vous en tant que { $name } et ouvrez Wiki. Vous n’avez pas à vous reconnecter.
    .payroll = Ouvrez Payroll. Cette application exige un second facteur récent, vous confirmez donc d’abord un code.
    .console = Ouvrez la console d’administration et retirez { $name } du groupe finance. Payroll lui refuse alors l’accès.
sample-company-data = Données d’exemple
    .text = Les personnes, les groupes et les applications sont inventés, de même qu’un mois d’historique. Dès qu’ils existent, seule la démo peut utiliser ce stockage. Un vrai portail en exige un nouveau.
sample-company-first-use = Ils sont créés à votre première visite, ce qui prend quelques secondes.
sample-company-created = Ils ont été créés le { $day }. Une réinitialisation annule vos modifications et prolonge l’historique jusqu’à aujourd’hui.
sample-company-reset = Réinitialiser l’entreprise fictive
    .question = Réinitialiser l’entreprise fictive ?
    .text = Elle est recréée, avec un mois d’historique jusqu’à aujourd’hui. Cela prend quelques secondes.
    .removed = Les personnes, les groupes et les applications d’exemple sont supprimés, avec vos modifications et leur historique inventé.
    .kept = Les comptes, les groupes et les applications que vous avez ajoutés sont conservés, ainsi que les groupes d’exemple qu’ils utilisent. Vos actions restent dans le journal d’audit.
sample-company-was-reset = L’entreprise fictive a été réinitialisée
    .text = Son historique va maintenant jusqu’à aujourd’hui.
sample-company-busy = L’entreprise fictive est momentanément indisponible
    .text = Une autre requête est en train de la créer ou de s’y connecter. Réessayez dans un instant.
sample-company-not-created = L’entreprise fictive n’a pas pu être créée
    .text = Réessayez. En cas de nouvel échec, le journal du serveur en donne la raison.
sample-company-changed = L’employée ne peut pas se connecter
    .text = Le compte de { $name } a été désactivé, supprimé ou bloqué, ou n’a plus son jeton matériel. Réinitialisez l’entreprise fictive pour le rétablir.
sample-company-moved = La démo a une nouvelle adresse
    .text = Les applications d’exemple utilisent encore l’ancienne. Réinitialisez l’entreprise fictive pour les mettre à jour.
sample-company-no-application = Cette application d’exemple a été supprimée
    .text = Réinitialisez l’entreprise fictive pour la rétablir.
sample-company-switch = Se connecter en tant que { $name } ?
    .walkthrough = Cela met fin à votre découverte et supprime les facteurs que vous y avez configurés. Pour les garder, enregistrez-les d’abord dans un compte.
    .account = Cela met fin à votre session en tant que { $address }. Votre compte reste inchangé, et vous pourrez vous y reconnecter.
    .button = Se connecter en tant que { $name }
    .save = Enregistrer dans un compte

## Sample applications

sample-application-signed-out = Aucune session n’est ouverte ici
    .text = Cette application d’exemple vous connecte avec OpenID Connect.
sample-application-sign-in = Se connecter avec OpenID Connect
sample-application-hello = Bonjour, { $name }
sample-application-level = Votre connexion est de niveau { $level } ({ $name }).
sample-application-happened = Ce qui s’est passé
sample-application-empty = Postern a ouvert votre session avec OpenID Connect. Cette application d’exemple n’a pas de contenu propre.
sample-application-claims = Contenu du jeton d’identité
sample-application-step-up = Avant une action sensible, une application peut demander un niveau plus élevé. Vous confirmez alors un facteur, ou vous en ajoutez un.
sample-application-ask = Demander le niveau { $level }
sample-application-again = Redemander un facteur
sample-wiki-first-week = Votre première semaine
    .text = Qui rencontrer, où vous installer et comment configurer votre ordinateur.
sample-wiki-travel = Déplacements et notes de frais
    .text = Privilégiez le train et remettez vos justificatifs dans le mois.
sample-wiki-remote = Télétravail
    .text = Plages communes, matériel et journées d’équipe.
sample-wiki-explanation = Le wiki a demandé à Postern qui vous êtes, sans exiger sa propre connexion. Payroll est plus strict.
    .button = Ouvrir Payroll
sample-payroll = Paie de ce mois
    .gross = Salaires bruts
    .deductions = Impôts et cotisations
    .net = À verser
    .amount = { $amount } €
sample-payroll-explanation = Payroll n’admet que le groupe finance, et seulement dans les 5 minutes qui suivent un second facteur. Un navigateur de confiance ne suffit pas. Les administrateurs définissent ces règles dans la console.

## Email code

email-code-title = Code par e-mail
email-code-ask-heading = Confirmer votre adresse e-mail
email-code-ask-intro = Nous vous enverrons par e-mail un code à saisir ici.
email-code-address = Adresse e-mail
email-code-address-hint = Elle sert uniquement à envoyer le code et sera supprimée à la fin de la session.
email-code-send = Envoyer le code
email-code-sent-heading = Saisissez le code reçu par e-mail
email-code-sent-to = Nous avons envoyé un code à { $address }. Vous pouvez quitter cette page pour consulter vos e-mails.
email-code-code = Code reçu par e-mail
email-code-confirm = Confirmer
email-code-spaces = Les espaces sont acceptés.
email-code-attempts-left =
    { $count ->
        [one] Il reste { $count } tentative.
       *[other] Il reste { $count } tentatives.
    }
email-code-expires = Le code expire dans { $time }.
    .elapsed = Le code a expiré. Demandez-en un nouveau.
email-code-not-received = Vous n’avez pas reçu l’e-mail ?
    .text = Vérifiez votre courrier indésirable. Tout nouveau code remplace le précédent.
email-code-need-another = Besoin d’un autre code ?
    .text = Tout nouveau code remplace le précédent.
email-code-resend = Envoyer un nouveau code
email-code-resend-in = Vous pourrez demander un nouveau code dans { $time }.
    .elapsed = Vous pouvez maintenant demander un nouveau code.
email-code-another = Utiliser une autre adresse
email-code-verified-heading = Adresse e-mail confirmée
email-code-verified-intro = Elle reste confirmée jusqu’à la fin de la session.
email-code-verified-address = Adresse
email-code-verified-at = Confirmée à
email-code-again = Confirmer à nouveau
email-code-verified = Code accepté.
    .text = Vous avez bien accès aux e-mails envoyés à cette adresse.
email-code-new-code = Nous avons envoyé un nouveau code.
    .text = Seul le code le plus récent est valable.
email-code-already-used = Ce code a déjà été utilisé.
    .text = L’adresse a été confirmée, peut-être dans un autre onglet.
email-code-no-address = Saisissez votre adresse e-mail.
    .text = Par exemple : ada@example.org.
email-code-not-an-address = Cette adresse e-mail n’est pas valide.
    .text = Saisissez une adresse composée d’un nom, d’une arobase et d’un domaine, comme ada@example.org.
email-code-not-ascii = De nombreux serveurs de messagerie refusent les lettres saisies avant l’arobase.
    .text = Avant l’arobase, utilisez uniquement les lettres de a à z sans accent, des chiffres et la ponctuation courante.
email-code-address-too-long = Cette adresse est trop longue.
    .text = Une adresse comporte au plus 254 caractères, dont 64 au plus avant l’arobase.
email-code-no-code = Saisissez le code.
    .text = Il figure dans l’e-mail que nous vous avons envoyé.
email-code-malformed = Ce n’est pas un code reçu par e-mail.
    .text = Le code se compose uniquement de { $digits } chiffres.
email-code-wrong = Ce code est incorrect.
    .text = Comparez-le à celui du dernier e-mail. Après 5 erreurs, il vous faudra un nouveau code.
email-code-expired = Ce code a expiré.
    .text = Un code est valable 5 minutes. Demandez-en un nouveau.
email-code-invalidated = Ce code n’est plus utilisable.
    .text = Il y a eu 5 tentatives infructueuses. Demandez un nouveau code.
email-code-sent-too-soon = Nous venons d’envoyer un code.
email-code-too-many-to-address = Trop d’e-mails ont été envoyés à cette adresse.
email-code-too-many-from-network = Trop de codes ont été demandés depuis votre réseau.
email-code-too-many-from-network-to-address = Trop de codes ont été demandés pour cette adresse depuis votre réseau.
email-code-too-many-from-browser = Trop de codes ont été demandés pour cette adresse depuis ce navigateur.
email-code-too-many-of-portal = Ce portail a atteint sa limite d’envoi d’e-mails.
email-code-try-later = Réessayez dans { $time }.
    .elapsed = Vous pouvez maintenant réessayer.
email-code-try-later-or-other-network = Votre adresse n’est pas en cause. Réessayez dans { $time } ou utilisez un autre réseau.
    .elapsed = Vous pouvez maintenant réessayer.
email-code-try-later-or-other-address = Réessayez dans { $time } ou utilisez une autre adresse.
    .elapsed = Vous pouvez maintenant réessayer.

## TOTP and HOTP

oath-show = Afficher le code QR
oath-apps = Pas encore d’application d’authentification ? Cherchez « Google Authenticator », « 2FAS Authenticator » ou « FreeOTP Authenticator » dans votre boutique d’applications.
oath-algorithm = Algorithme
oath-digits = Chiffres
oath-qr = Code QR pour votre application d’authentification. La même clé figure aussi sur cette page sous forme de texte.
oath-no-camera = Impossible de le scanner ? Saisissez cette clé dans votre application
oath-copy = Copier la clé
oath-copied = Copié.
oath-not-copied = Votre navigateur n’a pas autorisé la copie. Sélectionnez la clé et copiez-la vous-même.
oath-open-in-app = Ouvrir dans une application de cet appareil
oath-code = Code de l’application
oath-confirm = Confirmer
oath-try-in = Vous pourrez réessayer dans { $time }.
    .elapsed = Vous pouvez maintenant réessayer.
oath-key-expires = Cette clé expire dans { $time } si vous ne saisissez pas de code.
    .elapsed = Cette clé a expiré. Recommencez.
oath-restart = Modifier les paramètres ou recommencer
oath-restart-text = Cette clé sera supprimée. Si vous l’avez déjà scannée, supprimez aussi l’entrée dans votre application.
oath-start-over = Recommencer
oath-verify = Vérifier
explain-heading = Comment votre dernier code a été calculé
explain-time-step = Les deux parties divisent l’heure Unix par { $period } secondes. Cela a donné le pas de temps { $step }.
explain-counter = Les deux parties comptent les codes. Le compteur valait { $counter }.
explain-hmac = Elles calculent le HMAC-{ $algorithm } de ce nombre avec la clé secrète du code QR :
explain-truncation = Le dernier chiffre hexadécimal est le décalage, { $offset }. La troncature prend les quatre octets surlignés à cette position et retire le bit de poids fort. Cela donne { $number }.
explain-code = Les { $digits } derniers chiffres forment le code : { $code }.
explain-window-totp = Les pas de temps autour du pas actuel (0). Les pas remplis sont acceptés, ce qui tolère une dérive d’horloge. Les pas barrés ne sont pas postérieurs au dernier utilisé.
explain-window-hotp = Les valeurs du compteur autour de la prochaine (0). Les valeurs remplies sont acceptées : vous pouvez sauter jusqu’à { $ahead } codes. Utiliser un code l’annule, ainsi que tous les précédents.
explain-replay-text = Une personne qui a vu ce code pourrait tenter de le réutiliser. Essayez.
explain-replay = Rejouer ce code
oath-name = Nom
oath-setting = Paramètres
oath-added = Ajout
oath-last-used = Dernière utilisation
oath-not-used = aucune depuis l’ajout
oath-rename = Renommer
oath-new-name = Nouveau nom
oath-save-name = Enregistrer le nom
oath-remove = Supprimer
oath-change = Renommer ou supprimer une application
oath-remove-text = Ses codes cesseront aussitôt de fonctionner. Supprimez aussi l’entrée dans votre application.
oath-attempts-left =
    { $count ->
        [one] Il vous reste { $count } tentative avant de devoir patienter.
       *[other] Il vous reste { $count } tentatives avant de devoir patienter.
    }
oath-renamed = Nom enregistré.
    .text = Seul ce portail l’utilise. Le nom ne change pas dans votre application.
oath-bad-setting = Ces paramètres ne sont pas valides.
    .text = Choisissez 6 ou 8 chiffres.
oath-missing = Saisissez le code.
    .text = Il s’affiche dans votre application.
oath-malformed = Ce n’est pas un code de l’application.
    .text = Le code se compose uniquement de { $digits } chiffres.
oath-used = Ce code a déjà été utilisé.
oath-used-wait = Chaque code ne sert qu’une fois. Le suivant s’affichera dans environ { $time }.
    .elapsed = Chaque code ne sert qu’une fois. Saisissez celui que votre application affiche maintenant.
oath-used-or-skipped = Ce code a déjà été utilisé ou sauté.
    .text = Chaque code ne sert qu’une fois et annule tous les précédents. Générez le code suivant.
oath-throttled = Trop de codes incorrects.
oath-throttled-wait = Patientez { $time }, puis saisissez le code affiché par votre application.
    .elapsed = Vous pouvez réessayer. Saisissez le code que votre application affiche maintenant.
oath-gone = Cette clé n’existe plus.
    .text = Elle a expiré après 10 minutes sans code, ou vous l’avez supprimée dans un autre onglet. Affichez un nouveau code QR et supprimez l’ancienne entrée dans votre application.
oath-count-digits = { $count } chiffres
oath-count-seconds = { $count } secondes
oath-setting-ignored = Votre application ne prend pas en charge ces paramètres : { $ignored }.
    .totp = Ses codes ne fonctionneront pas. Recommencez avec SHA1, 6 chiffres et 30 secondes, ou utilisez une autre application.
    .hotp = Ses codes ne fonctionneront pas. Recommencez avec SHA1 et 6 chiffres, ou utilisez une autre application.
oath-clock-ahead = L’horloge de votre téléphone avance d’environ { $duration }.
    .text = Activez le réglage automatique de la date et de l’heure sur votre téléphone, puis saisissez le code suivant.
oath-clock-behind = L’horloge de votre téléphone retarde d’environ { $duration }.
    .text = Activez le réglage automatique de la date et de l’heure sur votre téléphone, puis saisissez le code suivant.
oath-ahead = Votre jeton a { $codes } codes d’avance.
    .text = C’est plus que l’écart toléré. Générez deux autres codes et saisissez-les ci-dessous.
oath-counter-ignored = Votre application ne prend pas en charge le compteur initial { $expected }.
    .text = Elle commence à 0. Recommencez avec un compteur initial de 0 ou utilisez une autre application.

## TOTP

totp-label-name = Application d’authentification
totp-label-technical = TOTP
totp-label-summary = Un nouveau code toutes les 30 secondes sur votre téléphone.
totp-label-requirement = un code de votre téléphone
totp-label-set-up = Configurer une application d’authentification
totp-label-use = Utiliser une application d’authentification
totp-label-continue = Continuer : application d’authentification
totp-label-after-removal = Supprimez aussi l’entrée dans votre application.
totp-challenge = Code de l’application
totp-choose-intro = Affichez le code QR, scannez-le avec une application de votre téléphone, puis saisissez le code qu’elle indique.
totp-advanced = Options avancées : algorithme, chiffres, intervalle
totp-advanced-warning = Certaines applications n’acceptent que SHA1, 6 chiffres et 30 secondes. Ne modifiez ces paramètres que si vous savez que la vôtre les prend en charge.
totp-interval = Secondes entre deux codes
totp-interval-hint = De 30 à 60.
totp-scan-heading = Associez votre application d’authentification
totp-scan-intro = Scannez le code QR avec votre application, puis saisissez le code qu’elle affiche.
totp-next-code = Les espaces sont acceptés. Prochain code dans { $time }.
    .elapsed = Les espaces sont acceptés.
totp-confirmed-heading = Votre application d’authentification est configurée
totp-several-heading = Vos applications d’authentification
totp-confirmed-intro = Vous pouvez vérifier autant de codes que vous le souhaitez. Chaque code ne sert qu’une fois.
totp-remove-now = Supprimer l’application d’authentification
totp-setting = { $algorithm }, { $digits } chiffres, toutes les { $period } secondes
totp-bad-setting = Ces paramètres ne sont pas valides.
    .text = Choisissez 6 ou 8 chiffres et un intervalle de 30 à 60 secondes.
totp-wrong = Ce code est incorrect.
    .text = Saisissez le code affiché par votre application avant qu’il ne change.
totp-confirmed = Code accepté.
    .text = Votre application génère désormais des codes pour ce portail.
totp-verified = Code accepté.
    .text = Chaque code ne sert qu’une fois. Le prochain sera différent.
totp-other-app = Ce code provient d’une application déjà configurée.
    .text = Saisissez le code que votre application affiche pour la nouvelle entrée.
totp-removed = Application d’authentification supprimée.
    .text = Supprimez aussi l’entrée dans votre application.

## HOTP

hotp-label-name = Jeton matériel
hotp-label-technical = HOTP
hotp-label-summary = Un nouveau code à chaque pression.
hotp-label-requirement = le prochain code de votre jeton
hotp-label-set-up = Configurer un jeton matériel
hotp-label-use = Utiliser un jeton HOTP
hotp-label-continue = Continuer : jeton matériel
hotp-label-after-removal = Si vous utilisiez une application, supprimez-y aussi l’entrée.
hotp-challenge = Prochain code du jeton
hotp-choose-intro = Un jeton ou une application génère un nouveau code à chaque pression. Affichez le code QR, scannez-le, puis saisissez le premier code.
hotp-advanced = Options avancées : algorithme, chiffres, compteur, codes sautés
hotp-advanced-warning = Certaines applications n’acceptent que SHA1, 6 chiffres et un compteur qui commence à 0. Ne modifiez ces paramètres que si vous savez que la vôtre les prend en charge.
hotp-counter = Compteur initial
hotp-counter-hint = Un nombre entier, à partir de 0. Il sert à générer le premier code.
hotp-look-ahead = Codes sautés tolérés
hotp-look-ahead-hint = De 5 à 10. Le nombre de codes que vous pouvez générer sans les saisir.
hotp-scan-heading = Associez votre jeton matériel
hotp-scan-intro = Scannez le code QR avec une application qui gère les compteurs. Générez ensuite un code et saisissez-le ici.
hotp-next-code = Les espaces sont acceptés. Le code reste valable jusqu’à son utilisation.
hotp-confirmed-heading = Votre jeton matériel est configuré
hotp-confirmed-intro = Vous pouvez vérifier autant de codes que vous le souhaitez. Chaque code ne sert qu’une fois et annule tous les précédents.
hotp-counter-next = Prochain compteur
hotp-remove-now = Supprimer le jeton matériel
hotp-setting = { $algorithm }, { $digits } chiffres, jusqu’à { $look_ahead } codes sautés
hotp-scan-setting = { $algorithm }, { $digits } chiffres, compteur initial { $counter }
hotp-resync = Jeton désynchronisé ?
hotp-resync-text = Si vous générez beaucoup de codes sans les saisir, ce portail ne reconnaît plus les suivants. Générez deux codes consécutifs et saisissez-les.
hotp-resync-first = Premier code
hotp-resync-second = Second code
hotp-resync-try = Les deux codes comptent pour une seule tentative.
hotp-resync-now = Synchroniser
hotp-bad-setting = Ces paramètres ne sont pas valides.
    .text = Choisissez 6 ou 8 chiffres, un nombre entier comme compteur initial et 5 à 10 codes sautés tolérés.
hotp-wrong-first = Ce code est incorrect.
    .text = Saisissez le dernier code généré par votre application avec cette clé.
hotp-wrong = Ce code est incorrect.
    .text = Saisissez le code le plus récent. Si vous en avez généré beaucoup sans les saisir, synchronisez votre jeton ci-dessous.
hotp-wrong-challenge = Ce code est incorrect.
    .text = Saisissez le code le plus récent. Si vous en avez généré beaucoup sans les saisir, utilisez une autre méthode, puis synchronisez votre jeton sur la page Sécurité.
hotp-not-in-a-row = Ces deux codes ne se suivent pas.
    .text = Générez deux nouveaux codes consécutifs et saisissez-les dans l’ordre.
hotp-confirmed = Code accepté.
    .text = Votre jeton génère désormais des codes pour ce portail.
hotp-verified = Code accepté.
    .text = Chaque code ne sert qu’une fois. Générez-en un nouveau la prochaine fois.
hotp-in-sync = Votre jeton est synchronisé.
    .text = Générez un nouveau code la prochaine fois.
hotp-removed = Jeton matériel supprimé.
    .text = Supprimez aussi l’entrée dans votre application.

## Security keys and passkeys

webauthn-label-name = Clé de sécurité
webauthn-label-walkthrough-name = Clé d’accès
webauthn-label-technical = WebAuthn
webauthn-label-summary = Votre appareil ou une clé de sécurité. Résiste à l’hameçonnage.
webauthn-label-requirement = touchez votre clé
webauthn-label-set-up = Enregistrer une clé de sécurité
webauthn-label-continue = Continuer : clé d’accès
webauthn-label-after-removal = Votre gestionnaire de mots de passe ou votre clé peut encore contenir la clé d’accès. Vous pouvez l’y supprimer.
passkey-label-name = Clé d’accès ou clé de sécurité
passkey-label-requirement = votre empreinte, votre visage, votre code PIN ou votre clé
passkey-create = Ajouter une clé d’accès
passkey-add-heading = Ajouter une clé d’accès ou une clé de sécurité
passkey-add-intro = Avec une clé d’accès, vous vous connectez sans code. Elle ne fonctionne que sur ce site : personne ne peut vous la soutirer par la ruse.
passkey-no-scripts = Une clé d’accès nécessite JavaScript. Activez-le pour ce site, ou utilisez une autre méthode.
passkey-offer-heading = Connectez-vous plus vite avec une clé d’accès
passkey-offer-text = Elle sera ensuite nécessaire pour changer votre adresse ou supprimer votre compte. N’en ajoutez pas sur un ordinateur partagé.
passkey-offer-skip = Pas maintenant
passkey-benefit-no-codes = Aucun code à saisir
passkey-benefit-phishing = Inutilisable sur un faux site
passkey-benefit-strongest = Ouvre toutes vos applications
add-factor-heading = Ajouter une méthode de connexion
add-factor-intro = Connectez-vous avec votre empreinte, votre visage, votre code PIN ou une clé de sécurité.
add-factor-needed = Pour ouvrir { $name }, il vous faut une clé d’accès ou une application d’authentification.
    .passkey = Pour ouvrir { $name }, il vous faut une clé d’accès ou une clé de sécurité.
add-factor-upcoming = À partir du { $time }, { $name } exige une clé d’accès ou une application d’authentification.
    .passkey = À partir du { $time }, { $name } exige une clé d’accès ou une clé de sécurité.
add-factor-needs-approval = Une nouvelle clé vous connecte tout de suite. Pour les applications qui exigent une clé d’accès, elle doit aussi être approuvée : contactez { $contact }.
add-factor-codes-follow = Ensuite, vous enregistrerez vos codes de récupération.
add-factor-cannot-scan = Impossible de le scanner ?
add-factor-enter-key = Ou saisissez cette clé dans votre application
add-factor-other = Choisir une autre méthode
add-factor-cancel = Annuler
applications-heading = Vos applications
applications-none = Pas encore d’applications
    .text = Elles apparaissent ici dès que vous y avez accès. S’il vous en manque une, contactez { $contact }.
applications-needs = Nécessite une deuxième méthode
    .passkey = Nécessite une clé d’accès
    .approval = Nécessite une clé approuvée
applications-tools = Outils
suggest-review = Vérifiez vos méthodes suspendues
    .text = Elles ont été suspendues par un signalement « Ce n’était pas moi ». Ne gardez que celles que vous avez ajoutées.
    .action = Vérifier
suggest-token = Un jeton matériel vous a été attribué
    .text = Saisissez deux de ses codes pour commencer à l’utiliser.
suggest-upcoming = Gardez votre accès à { $name }
suggest-factor = Protégez votre compte
    .text = Quiconque peut lire votre boîte mail peut se connecter à votre place.
suggest-address = Confirmez votre nouvelle adresse e-mail
    .text = L’annuaire de votre organisation indique pour vous l’adresse { $address }.
    .action = Vérifier l’adresse
suggest-codes = Obtenez des codes de récupération
    .text = Vous n’en avez aucun. Ils vous connectent si vous perdez vos appareils.
    .few = Il vous en reste peu. Ils vous connectent si vous perdez vos appareils.
    .action = Obtenir des codes
suggest-passkey = Connectez-vous sans saisir de codes
    .text = Une clé d’accès utilise votre empreinte, votre visage ou votre code PIN.
    .application = Une clé d’accès utilise votre empreinte, votre visage ou votre code PIN. Il vous en faut aussi une pour ouvrir { $name }.
webauthn-challenge = Utiliser votre clé
webauthn-passkey = Se connecter avec une clé d’accès
webauthn-no-scripts = JavaScript est désactivé dans ce navigateur.
webauthn-no-scripts-others = Les clés de sécurité nécessitent JavaScript. Utilisez l’une des méthodes ci-dessous, ou activez JavaScript pour ce site et rechargez la page.
webauthn-no-scripts-alone = Les clés de sécurité nécessitent JavaScript. Activez-le pour ce site et rechargez la page.
webauthn-no-scripts-text = Les clés de sécurité nécessitent JavaScript, contrairement aux autres méthodes.
webauthn-no-scripts-link = Choisir une autre méthode
webauthn-empty-intro = Une clé de sécurité ne fonctionne que sur ce site : personne ne peut vous la soutirer par la ruse.
webauthn-kinds = Vous pouvez utiliser une clé de sécurité USB ou NFC, votre téléphone, ou encore l’empreinte digitale, la reconnaissance faciale ou le code PIN de cet appareil.
webauthn-no-key = Pas de clé de sécurité ?
    .text = Une clé d’accès fonctionne aussi : sur cet appareil, dans un gestionnaire de mots de passe ou sur votre téléphone, si vous le choisissez dans la fenêtre du navigateur. Dans Chrome, vous pouvez aussi ajouter un authentificateur virtuel dans les outils de développement, sous WebAuthn.
webauthn-skip = Passer cette étape
webauthn-unverified-heading = Essayez votre clé d’accès ou de sécurité
webauthn-unverified-intro = La clé est enregistrée. Utilisez-la encore une fois pour vérifier qu’elle fonctionne.
webauthn-verified-heading = Vos clés d’accès et de sécurité
webauthn-verified-intro = Vous pouvez utiliser n’importe laquelle de ces clés.
webauthn-name = Nom de la clé (facultatif)
webauthn-name-hint = Il vous aide à distinguer vos clés.
webauthn-default-name = Clé de sécurité
    .passkey = Clé d’accès
webauthn-without-passkey = Utiliser cette clé sans code PIN (simple contact)
webauthn-register = Enregistrer la clé
webauthn-register-another = Enregistrer une autre clé
webauthn-try-now = Essayer maintenant
webauthn-verify = Vérifier avec une clé
webauthn-list = Clés enregistrées
webauthn-second = Une clé peut se perdre. Enregistrez-en une seconde et rangez-la ailleurs.
webauthn-connection = Connexion
webauthn-transports-smart-card = lecteur de carte
webauthn-transports-internal = intégrée à un appareil
webauthn-transports-hybrid = téléphone à proximité
webauthn-transports-unknown = inconnue
webauthn-added = Ajout
webauthn-last-used = Dernière utilisation
webauthn-not-used = aucune utilisation
webauthn-user-check = Vérification
webauthn-user-verified = code PIN, empreinte ou visage
webauthn-touched = simple contact
webauthn-use = Usage
webauthn-signs-in-alone = connexion sans e-mail
webauthn-second-factor-only = second facteur uniquement
webauthn-rename = Renommer
webauthn-new-name = Nouveau nom
webauthn-save-name = Enregistrer le nom
webauthn-save-name-label = Enregistrer le nom de { $key }
webauthn-remove = Supprimer
webauthn-remove-text = La clé cessera aussitôt de fonctionner ici. Vous pourrez la réenregistrer à tout moment.
webauthn-remove-now = Supprimer la clé
webauthn-remove-now-label = Supprimer la clé { $key }
webauthn-registered = La clé « { $key } » est enregistrée.
    .text = Elle figure sous ce nom dans la liste de vos clés.
webauthn-verified = La clé « { $key } » fonctionne.
    .user-verified = Elle a aussi vérifié votre code PIN, votre empreinte ou votre visage.
    .user-present = Elle a seulement vérifié que quelqu’un la touchait.
webauthn-renamed = Nom enregistré.
    .text = Seul ce portail l’utilise.
webauthn-removed = Clé supprimée.
    .text = La clé peut encore contenir une clé d’accès pour ce site. Vous pouvez la supprimer avec le logiciel du fabricant.
webauthn-this-key = cette clé
webauthn-missing = Nous n’avons reçu de réponse d’aucune clé.
    .text = Activez JavaScript, puis utilisez le bouton de cette page.
webauthn-locked = Vos clés de sécurité sont bloquées.
    .text = Il y a eu trop d’échecs consécutifs. Pour les débloquer, utilisez une autre méthode ou un code de récupération, ou contactez { $contact }.
webauthn-gone = Cette clé n’existe plus.
    .text = Vous l’avez peut-être supprimée dans un autre onglet.
webauthn-already-registered = Cette clé est déjà enregistrée.
    .text = Vous pouvez continuer à l’utiliser. Pour en ajouter une, utilisez une autre clé ou un autre appareil.
webauthn-unknown-key = Cette clé n’est pas enregistrée ici.
    .text = Utilisez l’une des clés ci-dessous ou enregistrez celle-ci.
webauthn-unknown-key-in-challenge = Cette clé n’appartient pas à ce compte.
    .text = Utilisez une clé ajoutée à ce compte ou une autre méthode.
webauthn-cloned = Il existe peut-être une copie de { $key }.
    .text = Nous avons refusé la clé, car son compteur de signatures n’a pas augmenté. Si vous en ignorez la raison, supprimez-la et utilisez-en une autre.
webauthn-cloned-in-challenge = Il existe peut-être une copie de { $key }.
    .text = Nous avons refusé la clé, car son compteur de signatures n’a pas augmenté. Utilisez une autre méthode, puis supprimez cette clé.
webauthn-browser-waiting = Votre navigateur attend la clé.
    .text = Suivez ses instructions. Si votre clé clignote, touchez-la.
webauthn-browser-cancelled-new = Aucune clé n’a répondu.
    .text = La demande a été annulée ou a expiré. Si votre clé n’a pas de code PIN, cochez l’option ci-dessous et réessayez. Rien n’a été modifié.
webauthn-browser-cancelled = Aucune clé n’a répondu.
    .text = La demande a été annulée ou a expiré, ou la clé n’est pas enregistrée ici. Rien n’a été modifié.
webauthn-browser-pin = La clé n’a pas pu vérifier votre identité.
    .text = Elle n’a peut-être pas encore de code PIN. Définissez-en un dans les paramètres du système ou avec le logiciel du fabricant, ou utilisez une autre clé.
webauthn-browser-elsewhere = Les clés ne fonctionnent pas à cette adresse.
    .text = Ouvrez { $origin } et réessayez.
webauthn-browser-unsupported = Ce navigateur ne prend pas en charge cette clé.
    .text = Utilisez un navigateur plus récent ou une autre méthode.
webauthn-challenge-unsupported = Ce navigateur ne peut pas utiliser votre clé d’accès ou votre clé de sécurité.
    .others = Utilisez l’une des méthodes ci-dessous. Une application d’authentification fonctionne aussi ici. Vous pouvez en ajouter une à votre compte dans un autre navigateur.
    .sign-in = Un code de récupération ou une application d’authentification fonctionne ici. Connectez-vous dans un autre navigateur, comme Safari ou Chrome, et ajoutez l’un des deux à votre compte. Rechargez ensuite cette page.
    .step-up = Ouvrez cette page dans un autre navigateur, comme Safari ou Chrome.
webauthn-browser-rate-limited = Trop de tentatives.
    .text = Patientez un instant, puis réessayez. Rien n’a été modifié.
webauthn-browser-unavailable = Le portail n’a pas répondu.
    .text = Vérifiez votre connexion Internet et réessayez. Rien n’a été modifié.
webauthn-browser-failed = Votre navigateur n’a pas pu traiter la demande.
    .text = Réessayez ou utilisez une autre clé. Rien n’a été modifié.

## How to connect to an application that uses RADIUS.

connect-tile = Comment se connecter
connect-heading = Se connecter à { $name }
connect-intro = Cette application demande elle-même un code, sans navigateur.
connect-application = Application
connect-link = Lien
connect-code = Lorsqu’un code ou un mot de passe vous est demandé, saisissez un code de votre application d’authentification ou de votre jeton matériel. Chaque code ne sert qu’une fois : pour vous reconnecter, utilisez le suivant.
connect-refused = En cas de refus, votre activité en indique la raison.
    .action = Afficher l’activité
connect-no-app = Ajoutez d’abord une application d’authentification
    .text = Cette application n’accepte ni les clés d’accès ni les codes par e-mail. Il lui faut un code d’une application d’authentification ou d’un jeton matériel.
    .action = Ajouter une application d’authentification
    .tile = Nécessite une application d’authentification
connect-mailbox = Confirmez d’abord votre adresse e-mail
    .text = Cette application refuse vos codes tant que vous n’avez pas montré que vous pouvez lire vos e-mails.
    .action = Confirmer par e-mail
    .tile = Nécessite un code par e-mail
connect-locked = Blocage après trop de codes erronés
    .text = Cette application refuse tous vos codes tant que vous ne l’avez pas débloquée. Rien d’autre n’est bloqué. Si les codes erronés ne venaient pas de vous, quelqu’un essaie peut-être de les deviner : prévenez votre administrateur.
    .action = Débloquer
    .tile = Bloquée après des codes erronés
connect-unlocked = L’application { $name } est débloquée.
    .text = Vous pouvez vous connecter avec votre prochain code.
step-up-intro-unlock-application = Vous allez débloquer une application. { step-up-reason }

## Recovery codes

recovery-codes-label-name = Code de récupération
recovery-codes-label-technical = Codes
recovery-codes-label-summary = Dix codes pour vous connecter si vous perdez vos autres méthodes.
recovery-codes-label-requirement = l’un des codes que vous avez conservés
recovery-codes-code-hint = Cinq groupes de quatre caractères, comme k7qm-x3fp-9t2w-hc4v-b8nd. Chaque code ne sert qu’une fois et nous vous signalons chaque utilisation par e-mail.
recovery-codes-title = Codes de récupération
recovery-codes-heading = Conservez vos codes de récupération
recovery-codes-intro = Ces codes ne s’affichent qu’une fois. Conservez-les sur papier ou dans un gestionnaire de mots de passe, mais pas sur le téléphone qui vous sert à vous connecter.
recovery-codes-intro-after-setup = Si vous perdez « { $factor } », l’un de ces codes vous permet de vous connecter. Nous ne les affichons qu’une fois.
recovery-codes-old-ones-work = Vos anciens codes restent valables. Les nouveaux les remplaceront lorsque vous sélectionnerez « Je les ai enregistrés ».
recovery-codes-list = Codes
recovery-codes-copy = Copier les codes
recovery-codes-copied = Copié.
recovery-codes-not-copied = Votre navigateur n’a pas autorisé la copie. Sélectionnez les codes et copiez-les vous-même.
recovery-codes-download = Télécharger
recovery-codes-file = codes-de-recuperation.txt
recovery-codes-print = Imprimer
recovery-codes-saved = Je les ai enregistrés
recovery-codes-sheet-title = Codes de récupération pour { $portal }
recovery-codes-of-account = Compte : { $address }
recovery-codes-purpose = Si vos autres méthodes sont indisponibles, saisissez l’un de ces codes après le code reçu par e-mail. Chaque code ne sert qu’une fois. Générer de nouveaux codes annule ceux-ci.
recovery-codes-missing = Il manque le code de récupération.
    .text = Saisissez l’un des codes que vous avez conservés.
recovery-codes-malformed = Ce n’est pas un code de récupération.
    .text = Un code de récupération comporte 20 lettres et chiffres, en cinq groupes de quatre.
recovery-codes-wrong = Ce code de récupération est incorrect.
    .text = Vérifiez chaque caractère. Si vous avez des codes plus récents, eux seuls sont valables.
recovery-codes-used = Ce code de récupération a déjà été utilisé.
    .text = Chaque code ne sert qu’une fois. Rayez-le et utilisez le suivant.

## Sign-in

sign-in-title = Se connecter
sign-in-heading = Se connecter
    .or-sign-up = Se connecter ou s’inscrire
    .application = Se connecter à { $name }
sign-in-to-open = Connexion à { $name }
sign-in-or = ou
sign-in-send = M’envoyer un code par e-mail
sign-in-no-scripts = Pour utiliser une clé d’accès, activez JavaScript.
sign-in-help = Aide à la connexion
sign-in-help-no-passkey = Pas de clé d’accès sur cet appareil ?
    .text = Votre navigateur peut utiliser celle de votre téléphone. Ou demandez un code par e-mail.
sign-in-help-no-email = L’e-mail n’arrive pas ?
    .text = Vérifiez l’adresse et votre dossier de courrier indésirable. Un code ne fonctionne que dans le navigateur qui l’a demandé.
sign-in-help-lost = Téléphone ou clé perdus ?
    .text = Demandez un code par e-mail. Utilisez ensuite une autre de vos méthodes, ou un code de récupération.
sign-in-help-locked-out = Rien ne fonctionne ?
    .text = Contactez { $contact } et demandez un lien de récupération.
sign-in-help-back = Retour à la connexion
sign-in-not-saved = Enregistrez d’abord ce que vous avez configuré.
    .text = Si vous vous connectez maintenant, les facteurs de cette session seront supprimés. Enregistrez-les plutôt dans un nouveau compte.
sign-in-wrong-address = Mauvaise adresse ? Modifiez-la
sign-in-second-heading = Confirmez avec une seconde méthode
sign-in-second-intro = Vous vous connectez en tant que { $address }.
sign-in-not-you = Ce n’est pas vous ?
sign-in-no-account-heading = Aucun compte ne correspond à cette adresse e-mail
sign-in-no-account-intro = Vous avez confirmé { $address }. La création de compte se fait uniquement sur invitation.
sign-in-ask-for-invitation = Pour recevoir une invitation, contactez { $contact }.
    .no-contact = Pour recevoir une invitation, contactez l’administrateur de ce portail.
sign-in-other-address = Utiliser une autre adresse
sign-out-effect = Après la déconnexion, ce navigateur n’a plus accès à votre compte ni aux applications que vous ouvrez avec celui-ci.
sign-out-timed-out = Votre session a pris fin, mais des applications sont peut-être encore connectées dans ce navigateur.
sign-in-signed-out = Votre session est fermée.
    .text = Ce navigateur n’a plus accès à votre compte.
sign-in-account-deleted = Votre compte et toutes ses données ont été supprimés.
    .text = Nous vous avons envoyé un e-mail de confirmation.
sign-in-address-replaced = Un compte a récemment remplacé cette adresse e-mail par une autre.
    .text = Si ce n’était pas vous, ouvrez le lien de l’e-mail envoyé à cette adresse lors du changement. Personne ne peut créer de compte avec cette adresse avant le { $time }.
sign-in-expired = Cette tentative de connexion a expiré.
    .text = Vous avez 10 minutes pour confirmer avec une seconde méthode. Recommencez.
sign-in-unknown-passkey = Aucun compte ne correspond à cette clé d’accès.
    .text = Connectez-vous par e-mail ou utilisez une autre clé d’accès. Si celle-ci fonctionnait auparavant, conservez-la et contactez { $contact }.
sign-in-removed-passkey = Cette clé d’accès a été supprimée de son compte.
    .text = Connectez-vous par e-mail ou utilisez une autre clé d’accès.
enter-code-heading = Saisissez le code là où vous l’avez demandé
enter-code-intro = Un code ne fonctionne que dans le navigateur ou l’application où vous l’avez demandé. Revenez à cette fenêtre et saisissez-y le code.
enter-code-start-again = Si cette fenêtre est fermée ou si le code a expiré, vous pouvez demander un nouveau code dans ce navigateur.
enter-code-continue = Continuer dans ce navigateur
sign-in-address-taken = Un compte est en cours de création pour cette adresse.
    .text = Si c’est vous, continuez dans l’autre fenêtre. Sinon, patientez 10 minutes et demandez un nouveau code.

## Challenge

challenge-others = Autres méthodes de confirmation
challenge-locked-label = Bloqué : trop de tentatives infructueuses
challenge-no-factor = Vous ne pouvez utiliser aucune de ces méthodes ?
challenge-no-factor-text = Votre e-mail ne suffit pas pour vous connecter. Si vous avez perdu toutes vos autres méthodes, contactez { $contact }.
challenge-code-hint = Les espaces sont acceptés.
challenge-confirm = Confirmer
challenge-trust-browser =
    { $count ->
        [one] Faire confiance à ce navigateur pendant un jour
       *[other] Faire confiance à ce navigateur pendant { $count } jours
    }
challenge-trust-meaning = Un code par e-mail suffira alors pour vous y connecter. Ne cochez pas cette case sur un appareil partagé.
challenge-email-send = Envoyer le code
challenge-email-goes-to = Nous enverrons un code à { $address }, l’adresse de ce compte.
challenge-locked = Cette méthode est bloquée après trop de tentatives infructueuses.
    .text = Utilisez une autre méthode ci-dessous pour la débloquer.
    .only-factor = Vous n’avez pas d’autre méthode. Contactez { $contact } pour la débloquer.
challenge-unsupported = Votre méthode de connexion est inutilisable pour le moment.
    .text = Elle a été ajoutée avec une version plus récente de ce portail, et celle-ci ne peut pas la vérifier. Réessayez plus tard ou contactez { $contact }.

## Step-up

step-up-title = Confirmez votre identité
step-up-heading = Confirmez votre identité
step-up-intro-application = Pour ouvrir { $host }, vous devez confirmer votre identité.
step-up-intro-change = Vous allez modifier votre compte. { step-up-reason }
step-up-intro-add-factor = Vous allez ajouter une méthode de connexion. { step-up-reason }
step-up-intro-rename-factor = Vous allez renommer une méthode de connexion. { step-up-reason }
step-up-intro-remove-factor = Vous allez supprimer une méthode de connexion. { step-up-reason }
step-up-intro-recovery-codes = Vous allez générer de nouveaux codes de récupération. { step-up-reason }
step-up-intro-change-address = Vous allez modifier votre adresse e-mail. { step-up-reason }
step-up-intro-sign-out-device = Vous allez déconnecter un appareil. { step-up-reason }
step-up-intro-end-other-sessions = Vous allez fermer vos autres sessions. { step-up-reason }
step-up-revoked-tokens = Jetons d’API à révoquer
step-up-intro-keep-factor = Vous allez conserver cette méthode de connexion. { step-up-reason }
step-up-intro-approve-key = Vous allez approuver cette clé. { step-up-reason }
step-up-intro-release-address = Vous allez libérer cette adresse. { step-up-reason }
step-up-intro-export = Vous allez exporter vos données. { step-up-reason }
step-up-intro-delete-account = Vous allez supprimer votre compte. { step-up-reason }
step-up-intro-disable-key = Vous allez désactiver une clé d’API. { step-up-reason }
step-up-intro-keep-api-key = Vous allez conserver une clé d’API suspendue. { step-up-reason }
step-up-intro-create-app-password = Vous allez créer un mot de passe d’application. { step-up-reason }
step-up-intro-remove-app-password = Vous allez supprimer un mot de passe d’application. { step-up-reason }
step-up-reason = Une confirmation vous est redemandée si la dernière remonte à plus de 10 minutes.
step-up-back = Annuler sans rien modifier
step-up-factor = Méthode
step-up-device = Appareil
step-up-yes = Oui
step-up-confirmed-heading = Identité confirmée
step-up-confirmed-intro = Cette confirmation est valable 10 minutes. Vous pouvez reprendre là où vous en étiez.
step-up-submit-rename-factor = Renommer la méthode en « { $name } »
step-up-submit-remove-factor = Supprimer « { $name } »
step-up-submit-recovery-codes = Générer de nouveaux codes de récupération
step-up-submit-send-code = Envoyer un code à { $address }
step-up-submit-sign-out-device = Déconnecter l’appareil
step-up-submit-end-other-sessions = Fermer les autres sessions
step-up-submit-keep-factor = Conserver la méthode
step-up-submit-approve-key = Approuver la clé
step-up-submit-release-address = Libérer l’adresse
step-up-submit-export = Exporter les données
step-up-submit-delete-account = Supprimer le compte
step-up-submit-disable-key = Désactiver la clé d’API
step-up-submit-keep-api-key = Conserver la clé d’API
step-up-submit-create-app-password = Créer le mot de passe d’application « { $name } »
step-up-submit-remove-app-password = Supprimer le mot de passe d’application
step-up-confirmed = Identité confirmée.
    .text = Cette confirmation est valable 10 minutes. Vous pouvez reprendre là où vous en étiez.

## Account recovery

recovery-review-title = Vérifier les méthodes suspendues
recovery-review-text = Un signalement « Ce n’était pas moi » les a suspendues. Personne ne peut les utiliser. Ne conservez que celles que vous avez ajoutées vous-même.
recovery-keep = Conserver
recovery-approve = Approuver
recovery-fingerprint = Empreinte :
recovery-fingerprint-hidden = Utiliser cette clé pour l’afficher
recovery-enter-fingerprint = Empreinte de la clé à approuver
recovery-unknown-fingerprint = Aucune clé en attente d’approbation n’a cette empreinte.
    .text = Vérifiez-la et réessayez. Elle s’affiche dans le navigateur où vous avez ajouté ou vérifié la clé.
recovery-needs-approval = Cette clé permet de vous connecter, mais n’ouvre les applications exigeant une clé d’accès qu’une fois approuvée. Contactez { $contact } et lisez son empreinte. Si vous ne l’avez pas ajoutée, supprimez-la.
recovery-use-approved-key = Utilisez une clé de sécurité approuvée. Une clé en attente d’approbation ne suffit pas.
recovery-approved = La clé a été approuvée.
    .text = Elle donnera le niveau 3 dès sa prochaine utilisation.
recovery-approved-key-needed = Cette action nécessite une clé de sécurité approuvée.
    .text = Ajoutez une clé si vous n’en avez pas. Pour la faire approuver, contactez ensuite { $contact } avec son empreinte, affichée sous Sécurité.
recovery-last-approved-key = C’est votre dernière clé de sécurité approuvée.
    .text = Sans elle, quiconque parvient à vous soutirer vos codes peut ajouter sa propre clé et atteindre le niveau 3.
recovery-last-usable-factor = Sans cette méthode, vous ne pourriez plus vous connecter.
    .text = Ajoutez d’abord une autre méthode.
recovery-suspended = Cette méthode est suspendue.
    .text = Choisissez d’abord de la conserver ou de la supprimer sur la page Sécurité. Pour vous connecter, utilisez un code par e-mail et une méthode plus ancienne.
recovery-address-reserved = Cette adresse e-mail est réservée.
    .text = Elle appartenait à un compte doté d’un second facteur. Contactez { $contact } pour la libérer ou utilisez une autre adresse.
recovery-address-not-reserved = Ce n’est pas une ancienne adresse réservée de votre compte.
    .text = Vérifiez l’adresse et réessayez.
recovery-address-released = L’adresse a été libérée.
    .text = Elle peut désormais servir à créer un compte.
recovery-release-former = Libérer une ancienne adresse e-mail
recovery-former-address = Ancienne adresse e-mail
recovery-release = Libérer l’adresse
recovery-release-own = Autoriser un nouveau compte avec cette adresse
recovery-release-text = Les adresses d’un compte doté d’un second facteur restent réservées. Si vous en libérez une, quiconque a accès à cette messagerie pourra s’en servir pour créer un compte.
recovery-restore-title = Rétablir votre adresse e-mail
recovery-restore = Rétablir l’adresse
recovery-restore-text = Votre compte n’utilise plus l’adresse qui a reçu ce lien. La rétablir ferme toutes les sessions et suspend les méthodes ajoutées depuis le changement.
recovery-restore-needs-factor = Il vous faudra une méthode de connexion que vous aviez avant le changement.
recovery-restore-needs-operator = Votre compte n’utilise plus l’adresse qui a reçu ce lien, et aucune méthode antérieure au changement ne permet de la rétablir. Pour la rétablir, contactez { $contact }.
recovery-address-restored = Votre adresse e-mail a été rétablie.
    .text = Connectez-vous et ajoutez un second facteur.
recovery-link-needed = Il vous faut un lien de récupération
recovery-ask-for-link = Votre compte n’a aucun second facteur utilisable, et un code par e-mail ne suffit pas pour vous connecter. Contactez { $contact } pour obtenir un lien de récupération.
recovery-title = Récupérer votre compte
recovery-intro = Nous enverrons un code à { $address }. Après l’avoir saisi, vous pourrez ajouter de nouvelles méthodes de connexion.
recovery-have-factor-ready = Préparez votre clé de sécurité ou votre application d’authentification. Vous aurez 10 minutes pour l’ajouter.
recovery-ends-sessions = Toutes les autres sessions seront fermées. Les mots de passe d’application et les méthodes suspendues seront supprimés.
recovery-single-use = Ce lien ne sert qu’une fois.
recovery-link-invalid = Il a été utilisé, a été remplacé ou a expiré. Pour en obtenir un nouveau, contactez { $contact }.
recovery-enrol-intro = Ajoutez une méthode de connexion dans les 10 minutes pour terminer la récupération de votre compte.

## Account

account-address = Adresse e-mail
account-factors = Méthodes de connexion
account-factors-text = Gardez-en au moins deux en plus de l’e-mail, au cas où vous en perdriez une.
account-no-factors = Quiconque peut lire votre boîte mail peut se connecter. Ajoutez une méthode pour l’empêcher.
account-add = Ajouter une autre méthode
account-added = Ajout : { $time }
account-used = Dernière utilisation : { $time }
account-not-used = Pas encore d’utilisation
account-new-name = Nouveau nom
account-save-name = Enregistrer le nom
account-remove = Supprimer
account-remove-label = Supprimer { $name }
account-codes = Codes de récupération
account-codes-text = Utilisez-en un si vous perdez vos appareils.
account-no-codes = Aucun code de récupération
account-codes-later = Vous les recevrez en ajoutant une méthode.
account-get-codes = Générer des codes de récupération
account-renew = Générer de nouveaux codes
account-codes-created = Création le { $time }
account-codes-left =
    { $count ->
        [0] Aucun code restant
       *[other] Codes restants : { $count } sur { $total }
    }
account-few-codes = Générez de nouveaux codes avant d’en manquer.
account-sessions = Appareils
account-sessions-text = Les navigateurs et programmes connectés, et ce qu’ils peuvent ouvrir. Déconnectez ceux que vous ne reconnaissez pas.
account-admin-tokens = Jetons d’API d’administration
    .text = Ces jetons permettent à des programmes d’utiliser votre rôle.
    .manage = Gérer les jetons
account-this-device = Cet appareil
account-program = Programme
    .on = Programme sur { $system }
account-last-active = Dernière activité : { $time }
account-sign-out-label = Se déconnecter : { $device }, { $network }
account-end-others = Déconnecter tous les autres appareils
account-from = origine : { $network }
account-trusted = De confiance
account-trusted-until = Un code par e-mail suffit jusqu’au { $time }
account-revoke-trust = Révoquer
account-revoke-trust-label = Révoquer { $browser }
account-revoke-trust-all = Tout révoquer
account-activity = Activité
    .recent = Événements récents
    .review = Vérifier les méthodes et les appareils
account-activity-text = Les plus récents d’abord. Si une action ne vient pas de vous, déconnectez vos autres appareils et vérifiez vos méthodes de connexion.
security-title = Sécurité
security-session = Connexion par un simple code par e-mail.
    .passkey-strongest = Connexion par clé d’accès, le niveau le plus fort.
    .passkey = Connexion par une clé d’accès qui n’était pas encore approuvée.
    .key-strongest = Connexion par e-mail et clé, le niveau le plus fort.
    .key = Connexion par e-mail et une clé qui n’était pas encore approuvée.
    .code = Connexion par e-mail et un second code.
    .recovery-code = Connexion par e-mail et code de récupération.
    .trusted = Connexion par code par e-mail dans un navigateur de confiance.
security-passkey = Clé d’accès
security-second-factor = Second facteur
security-needs-approval = En attente d’approbation
security-suspended = Suspendue
security-synced = Synchronisée entre vos appareils
security-on-one-device = Sur un seul appareil
security-email = Code par e-mail
    .alone = Suffit pour se connecter
    .with-passkey = Inutile avec une clé d’accès
    .first = Première étape de la connexion
security-details = Détails
security-added = Ajout
security-fingerprint = Empreinte de la clé
    .no-scripts = Son affichage nécessite JavaScript.
security-key-verified = Votre clé fonctionne.
    .text = Son empreinte figure dans ses détails.
security-approve-hint = Si vous avez encore une clé approuvée, vous pouvez approuver celle-ci vous-même.
security-rename = Renommer
    .label = Renommer { $name }
security-resync = Resynchroniser
security-add-passkey = Ajouter une clé d’accès
security-codes-needed = Sans eux, perdre vos appareils vous bloque l’accès.
profile-title = Profil
profile-name-text = Les applications vous désignent par ce nom.
profile-user-name = Nom d’utilisateur : { $name }
profile-address-text = Les codes et les alertes de sécurité y sont envoyés.
profile-address-managed = Pour la modifier, contactez { $contact }.
profile-data-text = Ce qui est conservé à votre sujet.
profile-export = Une copie de vos données
profile-account = Compte
profile-deletion-managed = Pour le supprimer, contactez { $contact }.
profile-deletion-directory = Vous ne pouvez pas le supprimer, car il suit l’annuaire de votre organisation.
profile-name-directory = Votre nom provient de l’annuaire de votre organisation. Pour le modifier, contactez { $contact }.
profile-address-proposed = L’annuaire de votre organisation indique cette adresse pour vous. Confirmez-la avec un code pour l’utiliser ici. Si ce n’est pas la vôtre, contactez { $contact }.
    .action = Confirmer l’adresse
lost-title = Téléphone ou clé perdus ?
lost-intro = Remplacez ce que vous avez perdu, pour que personne ne puisse s’en servir.
lost-confirm = Confirmez d’abord votre identité. Choisissez ce que vous avez encore.
    .nothing-left = Si vous n’avez rien de tout cela, contactez { $contact } pour faire supprimer ce que vous avez perdu et obtenir un lien de récupération.
lost-add = Ajoutez la nouvelle méthode
    .button = Ajouter une méthode
    .needs-approval = Une nouvelle clé vous connecte aussitôt. Pour les applications exigeant une clé d’accès, contactez { $contact } pour la faire approuver.
    .use-key = J’ai encore une clé
    .token = Pour un nouveau jeton matériel, contactez { $contact }. En attendant, utilisez une clé d’accès ou une application d’authentification.
    .one-token = Un nouveau jeton ne peut être ajouté qu’après la suppression du jeton perdu.
lost-approval = { $name } attend une approbation. Contactez { $contact } et lisez son empreinte :
    .hidden = { $name } attend une approbation. Si vous avez cette clé, affichez son empreinte sous Sécurité et contactez { $contact }.
lost-remove = Supprimez la méthode perdue
    .add-first = C’est votre seule méthode. Pour la supprimer, ajoutez-en d’abord une autre.
    .help-desk = Si vous avez perdu cette clé, contactez { $contact } pour la supprimer. Vous ne pouvez le faire qu’avec une autre clé approuvée.
    .other-key = Vous confirmerez avec une autre clé approuvée. S’il ne vous en reste aucune, contactez { $contact }.
    .synced = Cette clé d’accès n’est sans doute pas perdue : elle est aussi sur vos autres appareils et reviendra sur un nouveau.
lost-sign-out = Déconnectez l’appareil perdu
    .none = Aucun autre appareil n’est connecté.
lost-back = Retour à Sécurité
lost-continue = Continuer
account-data = Vos données
account-data-text = Téléchargez au format JSON toutes les données que nous détenons sur vous, à l’exception des secrets.
account-export = Exporter les données
account-change-address = Modifier l’adresse e-mail
account-delete = Supprimer le compte
account-fixed-name = Vous ne pouvez pas renommer cette méthode.
    .text = Le code par e-mail porte le nom de votre adresse. Modifiez plutôt l’adresse e-mail de votre compte.
account-second-factor-needed = Cette action nécessite un second facteur.
    .text = Ajoutez d’abord une méthode de connexion à votre compte, puis réessayez.
account-factor-gone = Cette méthode n’existe plus.
    .text = Elle a été supprimée ou sa configuration a expiré. Vérifiez les méthodes de votre compte.
account-codes-not-replaced = Vos nouveaux codes de récupération n’ont pas été activés.
    .text = Vous en avez demandé d’autres entre-temps, ou plus d’une heure s’est écoulée. Vos codes précédents restent valables.
account-already-signed-in = Vous avez déjà ouvert une session avec ce compte.
    .text = Pour utiliser une autre adresse e-mail, déconnectez-vous d’abord.
account-recovery-used = Vous avez utilisé un code de récupération pour vous connecter.
    .text =
        { $count ->
            [0] C’était votre dernier code. Générez-en de nouveaux dès maintenant.
            [one] Il vous reste { $count } code. Rayez celui que vous avez utilisé.
           *[other] Il vous reste { $count } codes. Rayez celui que vous avez utilisé.
        }
account-too-many-renewals = Vous avez demandé de nouveaux codes de récupération trop souvent.
    .text = Vos codes actuels restent valables. Réessayez dans { $duration }.
account-account-created = Votre compte a été créé.
    .text = Connectez-vous désormais avec cette adresse e-mail.
account-renamed = Le nouveau nom a été enregistré.
    .text = Il s’affichera ici et lors de la connexion.
account-codes-renewed = Vos nouveaux codes de récupération sont actifs.
    .text = Les anciens ne sont plus valables : vous pouvez les jeter.
account-session-ended = L’appareil est déconnecté.
    .text = Il faudra s’y reconnecter.
account-trust-ended = Confiance révoquée.
    .text = Une seconde méthode y sera à nouveau demandée à la prochaine connexion.
account-others-ended = Toutes les autres sessions ont été fermées.
    .text = Seule cette session est ouverte.
account-factor-added = Méthode ajoutée : { $name }.
    .text = Vous pouvez l’utiliser dès maintenant.
account-factor-removed = La méthode « { $name } » a été supprimée.
    .text = Elle ne permet plus de vous connecter. Les autres sessions ouvertes avec cette méthode ont été fermées.
account-address-changed = Votre adresse e-mail est maintenant { $address }.
    .text = Utilisez-la désormais pour vous connecter. L’ancienne adresse ne fonctionne plus.

## Activity

activity-account-created = Création du compte
activity-signed-in-email-only = Connexion par e-mail uniquement
activity-signed-in = Connexion : { $name }
activity-signed-out = Déconnexion
activity-confirmed = Identité confirmée : { $name }
activity-factor-added = Ajout : { $name }
activity-factor-renamed = Changement de nom : { $name }
activity-factor-removed = Suppression : { $name }
activity-factor-removed-by-operator = Méthode de connexion supprimée par un administrateur
activity-key-cloned = { $name } : refus, il en existe peut-être une copie
activity-key-synced = Désormais synchronisable avec d’autres appareils : { $name }
activity-key-counter-unchanged = { $name } : réponse acceptée, mais le compteur de signatures n’a pas augmenté
activity-codes-created = Nouveaux codes de récupération générés
activity-address-changed = Adresse e-mail modifiée
activity-sessions-ended = Autres sessions fermées
activity-exported = Données exportées
activity-reported = « Ce n’était pas moi » : sessions fermées, facteurs récents suspendus
activity-factors-reset = Tous les seconds facteurs supprimés par un administrateur
activity-unlocked = Compte débloqué par un administrateur
activity-deleted = Compte supprimé
activity-address-restored = Adresse e-mail rétablie
activity-key-approved = Clé de sécurité approuvée
activity-recovery-link-issued = Lien de récupération créé par un administrateur
activity-recovery-link-redeemed = Connexion avec un lien de récupération
activity-address-released = Ancienne adresse e-mail libérée
activity-failed-attempts = Cinq échecs consécutifs : { $name }
activity-factor-locked = Blocage après trop d’échecs : { $name }
activity-radius-accepted = Code accepté pour { $name }
activity-radius-refused = Refus pour { $name }
    .because = Refus pour { $name } : { $reason }
    .wrong-code = le code était erroné
    .replayed-code = le code avait déjà servi, et chacun ne sert qu’une fois
    .throttled = trop de tentatives, aucun code n’est vérifié avant le { $until }
    .locked = l’application est bloquée pour ce compte
    .not-allowed = ce compte n’y a pas accès
    .disabled = le compte était désactivé
    .no-authenticator = une application d’authentification ou un jeton matériel est nécessaire
    .mailbox = l’adresse e-mail doit d’abord être confirmée
activity-application-locked = Blocage après trop de codes erronés : { $name }
activity-application-unlocked = Déblocage : { $name }
activity-app-password-created = Mot de passe d’application créé
activity-app-password-removed = Mot de passe d’application supprimé
activity-admin-token-created = Jeton d’API d’administration créé

## App password

app-password-created = créé le { $time }
app-password-valid-until = Valable jusqu’au { $time }
app-password-expired = Expiré le { $time }
app-password-create = Créer un mot de passe d’application
app-password-remove = Supprimer
app-password-remove-label = Supprimer le mot de passe d’application : { $name }
app-password-heading = Créer un mot de passe d’application
app-password-intro = Utilisez-en un par programme. Vous pourrez ainsi le supprimer sans toucher aux autres.
app-password-name = Nom
app-password-name-hint = Par exemple, le programme et l’appareil.
app-password-applications = Applications que le programme peut ouvrir
app-password-protected = Ouvrir aussi les zones protégées
app-password-protected-hint = Certaines parties de ces applications exigent un second facteur ou une clé de sécurité. Ne cochez cette case que si le programme en a besoin.
app-password-duration = Durée de validité
app-password-duration-30-days = 30 jours
app-password-duration-90-days = 90 jours
app-password-duration-1-year = 1 an
app-password-duration-unlimited = Illimitée
app-password-back = Annuler
app-password-no-application = Vous ne pouvez ouvrir aucune application avec un mot de passe d’application.
    .text = Certaines applications exigent une clé de sécurité ou un facteur confirmé récemment.
app-password-created-heading = Mot de passe d’application pour { $name }
app-password-created-intro = Saisissez-le lorsque le programme demande un mot de passe.
app-password-shown-once = Ce mot de passe d’application ne s’affiche qu’une fois.
    .text = Copiez-le maintenant. Si vous le perdez, supprimez-le de votre compte et créez-en un autre.
app-password-password = Mot de passe d’application
app-password-copy = Copier le mot de passe
app-password-copied = Copié.
app-password-not-copied = Votre navigateur n’a pas autorisé la copie. Sélectionnez le texte et copiez-le vous-même.
app-password-user = Nom d’utilisateur
app-password-any-user = Au choix, par exemple votre adresse e-mail
app-password-opens = Donne accès à
app-password-saved = Je l’ai enregistré
app-password-choose-applications = Choisissez les applications.
    .text = Sélectionnez 1 à 10 applications que le programme pourra ouvrir.
app-password-choose-duration = Choisissez la durée de validité.
    .text = Sélectionnez l’une des quatre durées.
app-password-too-many = Vous ne pouvez pas créer d’autre mot de passe d’application.
    .text = Vous en avez déjà 20. Supprimez-en un que vous n’utilisez plus.
app-password-removed = Le mot de passe d’application a été supprimé.
    .text = Il en faudra un nouveau aux programmes qui l’utilisaient.

## Change address

change-address-title = Modifier l’adresse e-mail
change-address-heading = Modifier votre adresse e-mail
change-address-intro = Vous vous connectez avec { $current }. Rien ne change tant que vous n’avez pas confirmé la nouvelle adresse.
change-address-address = Nouvelle adresse e-mail
change-address-hint = Nous enverrons un code à la nouvelle adresse et signalerons le changement à l’ancienne.
change-address-sent-heading = Saisissez le code reçu à la nouvelle adresse
change-address-back = Annuler et garder votre adresse
change-address-address-taken = Un autre compte utilise cette adresse e-mail.
    .text = Utilisez une autre adresse, ou connectez-vous d’abord à ce compte pour le supprimer.
change-address-same-address = C’est votre adresse e-mail actuelle.
    .text = Saisissez celle que vous souhaitez utiliser à la place.
change-address-not-accepted = Ce portail n’accepte pas cette adresse e-mail.
    .text = Utilisez une adresse de votre organisation ou contactez { $contact }.

## Delete account

delete-account-title = Supprimer le compte
delete-account-heading = Supprimer votre compte ?
delete-account-intro = Cette action est irréversible. Même l’administrateur de ce portail ne pourra pas restaurer le compte.
delete-account-deleted-data-title = Ce qui sera supprimé
delete-account-deletes-factors = Toutes vos méthodes de connexion et tous vos codes de récupération.
delete-account-deletes-sessions = Toutes vos sessions, y compris celle-ci.
delete-account-deletes-activity = Votre activité. Le journal d’audit du portail conserve ses entrées vous concernant.
delete-account-deletes-address = Votre adresse e-mail. Si elle reste réservée, nous n’en gardons qu’une empreinte.
delete-account-export-first = Exporter d’abord les données
delete-account-type-address = Saisissez { $address } pour confirmer
delete-account-delete = Supprimer le compte
delete-account-back = Garder votre compte
delete-account-missing = Il manque l’adresse e-mail.
    .text = Saisissez l’adresse e-mail de ce compte pour confirmer sa suppression.
delete-account-other-address = Ce n’est pas l’adresse e-mail de ce compte.
    .text = Saisissez l’adresse exactement comme elle apparaît au-dessus du champ.

## End sessions

end-sessions-title = Déconnecter tous les autres appareils
end-sessions-heading = Déconnecter tous les autres appareils ?
end-sessions-intro =
    { $count ->
        [0] Seule cette session est ouverte.
        [one] Vous avez une session sur un autre appareil. La session actuelle restera ouverte.
       *[other] Vous avez des sessions sur { $count } autres appareils. La session actuelle restera ouverte.
    }
end-sessions-consequence = Il faudra se reconnecter sur ces appareils. Nous vous signalerons ce changement par e-mail.
end-sessions-end = Déconnecter les autres appareils
end-sessions-back = Annuler
end-sessions-forgets = Les autres navigateurs ne sont plus de confiance et n’affichent plus votre adresse sur la page de connexion. Les applications peuvent vous demander de vous reconnecter, y compris dans ce navigateur.
end-sessions-admin-tokens = Vos jetons d’API d’administration sont également révoqués. Les programmes qui les utilisent en auront besoin de nouveaux.

## Remove factor

remove-factor-title = Supprimer une méthode de connexion
remove-factor-heading = Supprimer « { $name } » ?
remove-factor-back = Annuler
remove-factor-remove = Supprimer la méthode
remove-factor-consequence = Cette méthode ne permettra plus de vous connecter. Les autres sessions qu’elle a ouvertes seront fermées.
remove-factor-is-last = C’est votre dernier second facteur.
    .text = Sans lui, quiconque a accès à votre messagerie peut se connecter à votre compte.
remove-factor-opened-this = Vous avez ouvert cette session avec cette méthode. Vous devrez donc vous reconnecter.
remove-factor-email-follows = Nous vous signalerons ce changement par e-mail.

## “This wasn’t me” reports

report-unnamed-factor = une méthode de connexion
report-title = Était-ce bien vous ?
report-heading = Était-ce bien vous ?
report-intro = Voici ce qui s’est passé sur votre compte. Si c’était vous, fermez cette page : rien ne changera.
report-what = Événement
report-at = Date
report-from = Origine
report-consequence = Si ce n’était pas vous, utilisez le bouton ci-dessous. Il ne sert qu’une fois :
report-removes-app-passwords = Tous les mots de passe d’application seront supprimés. Il en faudra de nouveaux aux programmes qui les utilisent.
report-not-me = Ce n’était pas moi
report-done-heading = Toutes les sessions ont été fermées
report-done-intro = Nous vous avons aussi envoyé un e-mail à ce sujet.
report-done-title = Ce que nous avons fait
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
        [one] Votre jeton d’API d’administration a été révoqué.
       *[other] Vos { $count } jetons d’API d’administration ont été révoqués.
    }
report-next-title = Ce qu’il vous reste à faire
report-secure-mailbox = Sécurisez d’abord votre messagerie en changeant son mot de passe. Quiconque y a accès peut utiliser vos codes.
report-ask-support = Si un second facteur qui n’est pas le vôtre vous est demandé à la connexion, ou si quelque chose vous semble anormal, contactez { $contact }.
report-sign-in = Se connecter
report-used = Ce lien a déjà été utilisé
    .text = Un signalement « Ce n’était pas moi » a été fait pour ce compte après l’envoi de cet e-mail. Chaque lien ne sert qu’une fois.
    .next = Pour signaler une autre action, utilisez le lien du dernier e-mail qui la mentionne, ou connectez-vous et fermez vos autres sessions.
report-expired = Ce lien ne fonctionne plus
    .text = Il a expiré ou il est incomplet.
    .next = Pour signaler une action, utilisez le lien du dernier e-mail qui la mentionne, ou connectez-vous et fermez vos autres sessions.
report-ends-sessions = Toutes les sessions et connexions en cours seront interrompues, y compris dans ce navigateur. Tous les navigateurs de confiance seront révoqués.
report-will-suspend = Le facteur « { $name } » sera suspendu jusqu’à ce que vous l’examiniez.
report-will-need-recovery = Vous n’aurez plus de second facteur utilisable. Pour vous reconnecter, vous devrez contacter { $contact } pour obtenir un lien de récupération.
report-factor-suspended = Le facteur « { $name } » a été suspendu.
report-check-account = Connectez-vous, puis vérifiez vos facteurs et votre activité récente.

## Gate

gate-opening = Connexion réussie
gate-opens = { $host } va s’ouvrir automatiquement. Sinon, utilisez le lien.
gate-open = Ouvrir { $host }
gate-try-again = Réessayer
gate-account = Aller à vos applications
gate-home = Aller à l’accueil
gate-expired = Rouvrez l’application
gate-expired-text = Ce lien est trop ancien ou incomplet. Ouvrez l’application à sa propre adresse. Vous reviendrez ici si vous devez vous connecter.
gate-not-allowed = Vous n’avez pas accès à { $host }
gate-ask-for-access = Votre compte ne figure pas sur la liste d’accès de cette page de { $host }. Pour y accéder, contactez { $contact }.
    .group = Cette page est réservée aux membres du groupe { $group }, dont votre compte ne fait pas partie. Pour y accéder, contactez { $contact }.
    .groups = Cette page est réservée aux membres des groupes { $groups }, dont votre compte ne fait pas partie. Pour y accéder, contactez { $contact }.
gate-signed-in-as = Vous utilisez le compte { $address }.
gate-switch-account = Utiliser un autre compte
gate-form-not-sent = Votre formulaire n’a pas été envoyé
gate-form-needs = { $host } exige que vous confirmiez d’abord votre identité.
    .key = { $host } exige que vous confirmiez d’abord une clé de sécurité ou une clé d’accès.
    .sign-in = { $host } exige que vous vous connectiez d’abord. Votre session a peut-être pris fin.
gate-form-resend = Gardez cet onglet ouvert, car le bouton en ouvre un autre. Revenez ensuite ici et actualisez cette page pour renvoyer le formulaire.
gate-form-foreign = Le formulaire provient peut-être d’un autre site. Ne le renvoyez que si vous l’avez rempli vous-même.
gate-verify = Confirmer votre identité
gate-key-not-approved = { $host } nécessite une clé approuvée
    .text = Votre nouvelle clé attend son approbation. Contactez { $contact } et lisez-lui son empreinte.
gate-show-key = Afficher mes clés
gate-no-rule = Cette page n’est pas disponible
gate-no-rule-text = Aucune règle n’autorise cette requête vers { $host }. Si vous avez besoin de cette page, contactez { $contact }.
    .no-contact = Aucune règle n’autorise cette requête vers { $host }. Si vous avez besoin de cette page, contactez l’administrateur de { $host }.
gate-ambiguous-path = L’adresse contient des caractères dont l’interprétation varie selon les programmes. Vérifiez qu’elle est correcte.
gate-cookie-missing = { $host } ne vous reconnaît pas
gate-without-https = Votre session est active, mais { $host } a été ouvert sans https. Or, les navigateurs n’envoient le cookie de connexion qu’en https. Ouvrez l’adresse en https. Si c’était déjà le cas, son proxy inverse indique le mauvais protocole.
gate-other-cookie = Votre session est active, mais une autre application a déposé un cookie du même nom. Supprimez les cookies de ce domaine dans votre navigateur et réessayez.
gate-cookie-refused = Votre session est active, mais votre navigateur n’a pas conservé le cookie de connexion. Autorisez les cookies et réessayez. S’ils le sont déjà, c’est que les navigateurs les refusent pour le domaine configuré par l’administrateur (gate.cookie_domains).
gate-cookie-not-verified-on = Votre session est active et votre navigateur a bien le cookie de connexion, mais celui-ci ne nous parvient pas. Le proxy inverse de { $host } doit transmettre l’en-tête Cookie lorsqu’il interroge ce portail.

## API clients

clients-title = Clés d’API
clients-verify-first = Une clé d’API permet à votre service de faire vérifier les seconds facteurs de ses utilisateurs par ce portail. Les clés étant envoyées par e-mail, confirmez d’abord votre adresse.
clients-address-hint = Nous envoyons vos clés à cette adresse et l’enregistrons avec chaque clé que vous activez.
clients-has-account-heading = Connectez-vous pour gérer ces clés
clients-has-account = Un compte existe pour { $address }. Connectez-vous : vous reviendrez ensuite sur cette page.
clients-sign-in = Se connecter
clients-another = Utiliser une autre adresse
clients-intro = Une clé d’API permet à votre service de faire vérifier les seconds facteurs de ses utilisateurs par ce portail. Ces clés appartiennent à { $address }.
clients-keys = Vos clés
clients-no-keys = Vous n’avez aucune clé active.
clients-show-key = Afficher la clé complète
clients-show-key-and-disable = Afficher la clé complète ou la désactiver
clients-key = Clé d’API
clients-requested = demande : { $time }
clients-activated = activation : { $time }
clients-last-used = dernière utilisation : { $time }
clients-disabled-at = désactivation : { $time }
clients-not-used = jamais utilisée
clients-user-counts =
    { $apps ->
        [one] { $apps } utilisateur avec une application d’authentification, { $keys } avec une clé de sécurité
       *[other] { $apps } utilisateurs avec une application d’authentification, { $keys } avec une clé de sécurité
    }
clients-failure-count =
    { $count ->
        [0] aucun échec
        [one] { $count } échec
       *[other] { $count } échecs
    }
clients-waiting =
    { $count ->
        [one] { $count } utilisateur doit patienter après au moins 50 codes incorrects. Le service peut l’identifier et lever ce délai.
       *[other] { $count } utilisateurs doivent patienter après au moins 50 codes incorrects. Le service peut les identifier et lever ce délai.
    }
clients-status-of-refusals =
    { $status ->
        [401] Si un utilisateur doit patienter après des codes incorrects, les requêtes reçoivent le statut 401.
       *[other] Si un utilisateur doit patienter après des codes incorrects, les requêtes reçoivent le statut { $status }. Certains services ne gèrent que le 401.
    }
clients-use-status = Utiliser le statut { $status }
clients-disable = Désactiver la clé
clients-disable-label = Désactiver la clé { $key }
clients-active = active
clients-unsaved = secret non enregistré
clients-unsaved-text = Vous n’avez pas confirmé avoir enregistré le secret de cette clé, et il n’a jamais servi. Si vous ne l’avez pas, créez-en un nouveau.
clients-new-secret = Créer un nouveau secret
clients-rotating = en cours de remplacement
clients-rotated = remplacée
clients-disabled = désactivée
clients-suspended = suspendue
clients-suspended-review = Cette clé a été suspendue après un signalement « Ce n’était pas moi ». Ne la conservez que si vous l’avez activée vous-même. Sinon, désactivez-la.
clients-suspended-report = Cette clé a été suspendue après un signalement du compte qui avait cette adresse auparavant. Pour la rétablir, contactez { $contact }.
clients-suspended-deletion = Cette clé a été suspendue, car le compte de son propriétaire a été supprimé. Pour la rétablir, contactez { $contact }.
clients-suspended-disabled = Cette clé a été suspendue, car le compte de son propriétaire a été désactivé. Pour la rétablir, contactez { $contact }.
clients-keep = Conserver la clé
clients-ask = Demander une clé
clients-ask-text = Nous vous enverrons une clé par e-mail. Activez-la dans les 24 heures.
clients-ask-elsewhere = Vous ne pouvez pas demander de clé sur cette page. Contactez { $contact }. La clé vous sera envoyée par e-mail.
clients-ask-now = Recevoir une clé par e-mail
clients-activate = Activer une clé
clients-activate-text = Le secret de la clé s’affichera ensuite, une seule fois. Préparez-vous à l’enregistrer.
clients-key-from-email = Clé reçue par e-mail
clients-key-hint = 40 caractères : des chiffres et les lettres de a à f.
clients-activate-now = Activer et afficher le secret
clients-by-secret = Si vous avez une clé et son secret
clients-by-secret-text = Vous n’avez pas besoin d’accéder à vos e-mails.
clients-rotate = Remplacer une clé
clients-disable-by-secret = Désactiver une clé
clients-secret-title = Secret d’API
clients-secret-heading = Enregistrez votre secret d’API
clients-secret-intro = Votre service a besoin de la clé et du secret. Enregistrez le secret maintenant, là où votre service conserve ses mots de passe.
clients-secret-warning = Ce secret ne s’affiche qu’une fois.
    .text = Il chiffre les données de vos utilisateurs. Si vous le perdez, personne ne pourra les récupérer, pas même l’administrateur de ce portail.
clients-secret = Secret d’API
clients-copy-secret = Copier le secret
clients-copy-key = Copier la clé
clients-copied = Copié.
clients-not-copied = Votre navigateur n’a pas autorisé la copie. Sélectionnez le texte et copiez-le vous-même.
clients-example = Tester votre clé
clients-example-text = Envoyez la clé et le secret dans les en-têtes de chaque requête. Dans cet exemple, le secret est placé dans une variable pour ne pas figurer dans l’historique du shell :
clients-saved = Je l’ai enregistré
clients-saved-hint = Tant que vous n’avez ni confirmé ni utilisé le secret, vous pouvez en créer un nouveau.
clients-disable-title = Désactiver une clé d’API
clients-disable-heading = Désactiver la clé { $key }
clients-disable-what = Votre service ne pourra plus vérifier les seconds facteurs de ses utilisateurs avec cette clé. Cette action est irréversible.
clients-disable-instead = Pour obtenir un nouveau secret sans perdre vos utilisateurs, { $link }.
    .link = remplacez la clé
clients-disable-now = Désactiver définitivement la clé
clients-back = Annuler
clients-again-heading = Reconfirmer votre adresse e-mail
clients-again-intro = Vous avez confirmé { $address } il y a plus de 10 minutes. Confirmez à nouveau cette adresse pour pouvoir désactiver une clé.
clients-send = Envoyer le code
clients-by-secret-title = Désactiver une clé d’API
clients-by-secret-heading = Désactiver une clé avec son secret
clients-by-secret-intro = Saisissez la clé et son secret. Vous n’avez pas besoin d’accéder à vos e-mails.
clients-secret-hint = 44 caractères, y compris le signe = final.
clients-rotate-title = Remplacer une clé d’API
clients-rotate-intro = Faites-le si le secret a pu être divulgué ou si vous renouvelez régulièrement vos secrets. Vos utilisateurs garderont leurs seconds facteurs et ne remarqueront rien.
clients-rotate-first = Activez d’abord une nouvelle clé. Dès le début du remplacement, votre service devra utiliser la nouvelle clé et son secret : les anciens ne fonctionneront plus.
clients-rotate-old = Ancienne clé
clients-rotate-new = Nouvelle clé
clients-old-key = Ancienne clé d’API
clients-old-secret = Ancien secret d’API
clients-new-key = Nouvelle clé d’API
clients-new-secret-field = Nouveau secret d’API
clients-rotate-now = Remplacer la clé
clients-rotated-title = Clé d’API remplacée
clients-rotated-heading = Votre clé a été remplacée
clients-rotated-note = Seuls la nouvelle clé et son secret fonctionnent désormais.
    .text = L’ancienne clé restera 30 jours dans votre liste, puis sera supprimée.
clients-partly-heading = Il reste des utilisateurs à transférer
clients-partly-note = La nouvelle clé et son secret fonctionnent déjà pour tous vos utilisateurs.
    .text = Pour terminer, saisissez à nouveau les mêmes clés et secrets.
clients-moved-apps = Avec une application d’authentification
clients-moved-keys = Avec une clé de sécurité
clients-moved =
    { $count ->
        [one] { $count } utilisateur transféré
       *[other] { $count } utilisateurs transférés
    }
clients-remaining =
    { $count ->
        [0] il n’en reste aucun
       *[other] il en reste { $count }
    }
clients-rotate-again = Continuer
clients-to-keys = Accéder à vos clés
clients-address-verified = Adresse e-mail confirmée.
    .text = Vous pouvez maintenant demander une clé ou gérer les vôtres.
clients-key-sent = Nous vous avons envoyé une clé.
    .text = Consultez la messagerie { $address } et saisissez la clé ci-dessous dans les 24 heures.
clients-secret-saved = Votre clé d’API est prête.
    .text = Votre service peut l’utiliser avec son secret.
clients-key-disabled = La clé a été désactivée.
    .text = Les requêtes qui l’utilisent sont désormais refusées.
clients-key-kept = La clé fonctionne à nouveau.
    .text = Les requêtes qui l’utilisent sont désormais acceptées.
clients-confirmed = Identité confirmée.
    .text = Vous pouvez maintenant désactiver la clé.
clients-sent-too-soon-title = Nous venons de vous envoyer une clé.
clients-sent-too-soon = Vous pourrez en demander une autre dans { $time }.
    .elapsed = Vous pouvez maintenant en demander une autre.
clients-too-many-refusals-title = Trop de tentatives infructueuses depuis votre réseau.
clients-too-many-refusals = Réessayez dans { $time }.
    .elapsed = Vous pouvez maintenant réessayer.
clients-no-key-typed = Saisissez une clé.
    .text = Copiez les 40 caractères figurant dans l’e-mail.
clients-no-such-key = Cette clé n’est pas valable pour votre adresse e-mail.
    .text = Comparez-la à celle du dernier e-mail. Une clé non activée expire après 24 heures. Vous pouvez alors en demander une nouvelle.
clients-already-activated = Cette clé est déjà active.
    .text = Son secret ne peut plus être affiché. Si vous l’avez perdu, demandez une nouvelle clé.
clients-secret-replaced = Ce secret ne fonctionne pas.
    .text = Un autre secret de cette clé a déjà été enregistré ou utilisé. Servez-vous de celui-là ou demandez une nouvelle clé.
clients-not-issued-here = Vous ne pouvez pas demander de clé sur cette page.
    .text = Pour obtenir une clé, contactez { $contact }.
clients-owned-by-account = Un compte existe pour votre adresse e-mail.
    .text = Connectez-vous pour gérer ces clés.
clients-too-many-keys = Vous avez atteint la limite de 50 clés.
    .text = Pour en obtenir davantage, utilisez une autre adresse e-mail.
clients-key-gone = Cette clé n’existe plus.
    .text = Rien n’a été modifié.
clients-not-verified = Confirmez d’abord votre adresse e-mail.
    .text = Demandez un code et saisissez-le. Vous pourrez ensuite désactiver la clé.
clients-fields-missing = Remplissez tous les champs.
    .text = Par sécurité, les secrets doivent être ressaisis à chaque fois.
clients-wrong-pair = La clé ou le secret est incorrect.
    .text = Copiez-les à nouveau. La clé doit être active, donc ni désactivée ni remplacée. Rien n’a été modifié.
clients-wrong-pairs = L’une des clés ou l’un des secrets est incorrect.
    .text = Copiez-les tous à nouveau. Les deux clés doivent être actives. Rien n’a été modifié.
clients-rotated-elsewhere = Vous ne pouvez pas remplacer cette clé par l’autre.
    .text = Soit elles sont identiques, soit l’une d’elles est déjà en cours de remplacement par une troisième. Rien n’a été modifié.
clients-rotation-unfinished = L’une de ces clés est encore en train d’en remplacer une troisième.
    .text = Terminez d’abord ce remplacement : ressaisissez la troisième clé comme ancienne clé. Rien n’a été modifié.

## API reference

api-reference-title = Référence de l’API
api-reference-intro = Utilisez ce portail depuis vos propres programmes. Les descriptions sont en anglais. Vous pouvez aussi charger le document OpenAPI dans vos outils.
api-reference-document = Document OpenAPI

## Vault

vault-title = Coffre
vault-heading = Votre coffre
vault-intro = Conservez ici les clés de vos codes d’authentification. Elles sont chiffrées dans ce navigateur : le serveur ne peut pas les lire. Le code secret de votre coffre permet de l’ouvrir dans n’importe quel navigateur.
vault-unused = Ce portail supprime tout coffre qui n’a pas été ouvert depuis { $days } jours. Chaque ouverture relance ce délai.
vault-no-scripts = Le coffre nécessite JavaScript
    .text = Seul votre navigateur peut déchiffrer votre coffre, et il a besoin de JavaScript pour cela. Activez JavaScript pour ce site ou utilisez le programme open2fa, qui accède au même coffre.
vault-id = Code secret du coffre
vault-id-hint = 32 lettres et chiffres, avec ou sans tirets. Quiconque le possède peut lire votre coffre. Il ne quitte pas cet onglet.
vault-open = Ouvrir le coffre
vault-scan = Scanner un code QR
vault-with-key = Ouvrir avec une clé de sécurité
vault-with-key-text = Après connexion, une clé de sécurité ou une clé d’accès peut ouvrir votre coffre sur tous vos appareils. Activez cette option dans le menu du coffre ouvert.
vault-use-key = Utiliser la clé de sécurité
vault-none-yet = Pas encore de coffre ?
vault-none-yet-text = Créez-en un dans ce navigateur. Aucun compte n’est nécessaire.
vault-create = Créer un coffre
vault-created-heading = Conservez le code secret de votre coffre
vault-created-text = Ce code secret ne s’affiche qu’une fois. Quiconque le possède peut lire votre coffre. Sans lui, personne ne peut l’ouvrir, pas même vous.
vault-id-qr = Code QR du code secret du coffre
vault-copy = Copier
vault-copied = Copié.
vault-not-copied = Votre navigateur n’a pas autorisé la copie. Sélectionnez le texte et copiez-le vous-même.
vault-download = Télécharger
vault-id-file = code-secret-coffre.txt
vault-print = Imprimer
vault-saved = Je l’ai enregistré
vault-sheet-title = Coffre sur { $portal }
vault-sheet-for = Saisissez ce code secret sur la page du coffre ou dans le programme open2fa.
vault-search = Rechercher
vault-add = Ajouter une entrée
vault-new-entry = Ajouter une entrée
vault-more = Plus
vault-order = Trier
vault-by-issuer = Par service
vault-by-account = Par compte
vault-newest-first = Plus récentes d’abord
vault-reload = Actualiser
vault-add-key = Ouvrir avec une clé de sécurité
vault-offline = Utiliser hors ligne sur cet appareil
vault-close = Fermer le coffre
vault-list = Entrées
vault-empty = Votre coffre est vide. Sélectionnez « Ajouter une entrée » pour y placer votre première clé.
vault-none-found = Aucune entrée trouvée
vault-one-entry = 1 entrée
vault-all-entries = { $count } entrées
vault-some-entries = Entrées : { $count } sur { $all }
vault-copy-code = Copier le code { $code } pour { $name }
vault-next = suivant : { $code }
vault-press = Code suivant
vault-press-label = Code suivant pour { $name }
vault-edit = Modifier
vault-edit-label = Modifier { $name }
vault-no-name = Sans nom
vault-broken = Cette entrée est illisible
vault-entry-error-changed = Elle a été altérée après son enregistrement ou appartient à un autre coffre. Ne vous y fiez pas.
vault-entry-error-shape = Son format est inconnu ou elle est incomplète.
vault-entry-error-content = Elle ne contient pas de clé pour générer des codes. Elle provient peut-être d’une version plus récente.
vault-entry-error-superseded = C’est une ancienne version d’une autre entrée.
vault-key = Clé de configuration
vault-key-hint = Le service l’affiche à côté de son code QR. Les espaces sont acceptés. Vous pouvez aussi coller un lien otpauth.
vault-sample = Utiliser une clé d’exemple
vault-picture = Lire un code QR dans une image
vault-picture-hint = Vous pouvez aussi coller une capture d’écran n’importe où sur cette page. L’image reste dans ce navigateur.
vault-issuer = Service
vault-account = Compte
vault-settings = Paramètres avancés
vault-settings-hint = Ne les modifiez que si le service vous le demande.
vault-kind = Type de code
vault-type-totp = Change avec le temps (TOTP)
vault-type-hotp = Change à chaque pression (HOTP)
vault-steam = Code Steam
vault-algorithm = Algorithme
vault-digits = Chiffres
vault-period = Secondes par code
vault-counter = Compteur
vault-open2fa-format = Enregistrer pour le programme open2fa
vault-open2fa-format-hint = Le format de ce programme est moins sûr : le serveur peut lire le nom de l’entrée et vous ne pouvez pas savoir si la clé a été altérée.
vault-save-new = Ajouter
vault-save = Enregistrer
vault-cancel = Annuler
vault-delete = Supprimer
vault-undo = Annuler
vault-show-qr = Afficher le code QR
vault-show-qr-text = Scannez ce code avec une application d’authentification pour y utiliser aussi cette entrée. Quiconque le scanne peut générer vos codes.
vault-entry-qr = Code QR de cette entrée
vault-convert = Convertir
vault-convert-text = Cette entrée est enregistrée pour le programme open2fa. Une fois convertie, elle sera mieux protégée, mais ce programme ne la verra plus.
vault-convert-all = Tout convertir
vault-convert-all-text = Certaines entrées sont enregistrées pour le programme open2fa. Le serveur peut lire leurs noms et vous ne pouvez pas savoir si leurs clés ont été altérées. Une fois converties, elles seront mieux protégées, mais ce programme ne les verra plus.
vault-transfer = Importer et exporter
vault-import = Importer
vault-file = Export d’une autre application ou images de codes QR
vault-file-hint = Compatible avec 1Password, 2FAS, 2FAuth, Aegis, andOTP, Apple Passwords, Bitwarden, Ente Auth, FreeOTP, FreeOTP+, Google Authenticator, KeePassXC, LastPass, Proton Authenticator, Proton Pass et Stratum, ainsi qu’avec les fichiers chiffrés créés ici. Les fichiers restent dans ce navigateur.
vault-file-password = Mot de passe du fichier
vault-lines = Liens otpauth
vault-lines-hint = Vous pouvez aussi coller des liens ici, un par ligne.
vault-found = Entrées à importer : { $count }
vault-refused = Entrées impossibles à importer : { $count }
vault-position = Numéro { $count }
vault-export = Exporter
vault-export-text = Affiche chaque entrée sous forme de lien otpauth ou de code QR, pour une autre application ou pour l’impression. Quiconque les lit peut générer vos codes.
vault-show-all = Afficher toutes les clés
vault-exported = Toutes les entrées
vault-copy-all = Tout copier
vault-export-file = coffre.txt
vault-encrypted-text = Pour faire une sauvegarde, téléchargez toutes les entrées dans un fichier chiffré. Vous pourrez le réimporter ici ou l’ouvrir avec le programme age.
vault-new-password = Nouveau mot de passe du fichier
vault-new-password-hint = Au moins 15 caractères, par exemple quatre mots pris au hasard. Sans lui, personne ne peut ouvrir le fichier.
vault-save-encrypted = Télécharger le fichier chiffré
vault-encrypted-file = coffre.txt.age
vault-show-codes = Afficher les codes QR
vault-codes-heading = Codes QR de toutes les entrées
vault-codes-text = Scannez-les avec une autre application d’authentification ou imprimez-les. Quiconque les scanne peut générer vos codes.
vault-back = Revenir au coffre
vault-done = Fermer
vault-note-unsupported = Ce navigateur ne peut pas ouvrir de coffre.
    .text = Il est trop ancien, ou l’adresse de cette page ne commence pas par https. Utilisez un navigateur récent et une adresse sécurisée.
vault-note-opening = Ouverture de votre coffre.
    .text = Votre navigateur déchiffre les entrées.
vault-note-no-id = Ce n’est pas un code secret de coffre.
    .text = Un code secret comporte 32 caractères : les chiffres de 0 à 9 et les lettres de a à f. Vérifiez-le et réessayez.
vault-note-mistyped = Ce code secret contient une faute de frappe.
    .text = Comparez-le à celui que vous avez conservé et corrigez-le.
vault-note-nothing-stored = Rien n’est enregistré sous ce code secret.
    .text = Vérifiez votre saisie. Si elle est correcte, vous pouvez créer un coffre avec ce code secret.
vault-note-copied = Copié.
    .text = Vous pouvez maintenant coller le code pour { $name }.
vault-note-not-copied = Le code n’a pas été copié.
    .text = Votre navigateur n’a pas autorisé la copie. Saisissez le code vous-même.
vault-note-added = Ajout effectué.
    .text = Nouvelles entrées : { $count }.
vault-note-added-some = Ajout effectué.
    .text = Nouvelles entrées : { $count }. Déjà dans votre coffre : { $doubles }.
vault-note-nothing-new = Rien n’a été ajouté.
    .text = Toutes ces entrées sont déjà dans votre coffre.
vault-note-changed = Modification enregistrée.
    .text = L’entrée { $name } a été modifiée.
vault-note-deleted = Suppression effectuée.
    .text = L’entrée { $name } a été supprimée.
vault-note-restored = Entrée restaurée.
    .text = { $name } est de nouveau dans votre coffre.
vault-note-converted = Conversion effectuée.
    .text = Entrées converties : { $count }.
vault-note-reloaded = Coffre à jour.
    .text = Les entrées actuelles de votre coffre sont affichées.
vault-note-conflict = Cette entrée a été modifiée sur un autre appareil.
    .text = La version actuelle est maintenant affichée. Refaites votre modification si nécessaire.
vault-note-clock-ahead = L’horloge de cet appareil avance de { $span }.
    .text = Vos codes sont corrects, car ils utilisent l’horloge du serveur.
vault-note-clock-behind = L’horloge de cet appareil retarde de { $span }.
    .text = Vos codes sont corrects, car ils utilisent l’horloge du serveur.
vault-note-no-key = Cette clé de configuration n’est pas valide.
    .text = Une clé de configuration ne contient que les lettres de A à Z et les chiffres de 2 à 7. Copiez-la à nouveau.
vault-note-missing = Saisissez une clé de configuration.
    .text = Le service l’affiche à côté de son code QR.
vault-note-setting = Un paramètre n’est pas valide.
    .text = Les codes peuvent comporter 6 à 10 chiffres, changer toutes les 1 à 86 400 secondes et utiliser SHA1, SHA256 ou SHA512. Un compteur vaut au moins 0.
vault-note-kind = Ce type de code n’est pas pris en charge.
    .text = Un coffre accepte les codes TOTP, HOTP et Steam.
vault-note-scheme = Ce lien otpauth n’est pas valide.
    .text = Il doit commencer par otpauth://totp/ ou otpauth://hotp/. Copiez-le à nouveau.
vault-note-too-long = Le nom est trop long.
    .text = Utilisez au plus 200 caractères pour le service et pour le compte.
vault-note-migration = Ce lien est illisible.
    .text = L’export de Google Authenticator est incomplet. Exportez à nouveau les entrées.
vault-note-not-for-open2fa = Le programme open2fa ne peut pas utiliser cette entrée.
    .text = Il n’accepte que les codes à 6 chiffres, de 30 secondes et en SHA1. Décochez la case pour enregistrer l’entrée sans ce programme.
vault-note-no-lines = Il n’y a rien à importer.
    .text = Choisissez un fichier contenant des clés de configuration ou collez des liens otpauth.
vault-note-read = Lecture réussie.
    .text = Vérifiez le résultat, puis ajoutez-le.
vault-note-no-code = Aucun code QR n’a été trouvé.
    .text = Utilisez une image où le code apparaît en entier, avec une marge blanche.
vault-note-other-code = Ce code QR n’est pas destiné à une application d’authentification.
    .text = Utilisez celui que le service affiche lorsque vous activez l’authentification à deux facteurs.
vault-note-no-camera = Impossible d’utiliser la caméra.
    .text = Autorisez ce site à y accéder dans les paramètres de votre navigateur, puis réessayez.
vault-note-heic = Ce navigateur ne lit pas les images HEIC.
    .text = Faites une capture d’écran de l’image, ou enregistrez-la en JPEG ou PNG.
vault-note-pdf = Ce fichier est un PDF.
    .text = Faites une capture d’écran du code QR qu’il contient et sélectionnez-la.
vault-note-too-large = Le fichier est trop volumineux.
    .text = La taille maximale est de 16 Mo.
vault-note-several-files = Choisissez un seul fichier à la fois.
    .text = Seules les images peuvent être lues ensemble.
vault-note-unknown-file = Ce contenu n’est pas reconnu.
    .text = Choisissez un export de l’une des applications ci-dessous ou collez des liens otpauth.
vault-note-use-csv = Ce fichier { $name } ne peut pas être importé.
    .text = Exportez vos entrées depuis { $name } au format CSV et choisissez ce fichier.
vault-note-use-export = Les fichiers { $name } ne peuvent pas être importés.
    .text = Exportez vos entrées depuis l’application au format JSON, CSV ou texte et choisissez ce fichier.
vault-note-decrypt-first = Ce fichier est chiffré avec { $name }.
    .text = Déchiffrez-le et choisissez le fichier déchiffré.
vault-note-unpack = Ce fichier est une archive ZIP.
    .text = Décompressez-la et choisissez le fichier JSON ou CSV qu’elle contient.
vault-note-trashed = Cette entrée a été supprimée ou archivée dans l’application.
    .text = Si vous en avez besoin, restaurez-la dans l’application et recommencez l’export.
vault-note-damaged = Ce fichier est endommagé.
    .text = Exportez-le à nouveau depuis l’application.
vault-note-too-many = Ce fichier contient trop d’entrées.
    .text = Un coffre peut contenir jusqu’à 1 000 entrées. Exportez-en moins à la fois.
vault-note-locked = Cet export { $app } est chiffré.
    .text = Saisissez son mot de passe, puis sélectionnez « Importer ».
vault-note-decrypting = Déchiffrement du fichier.
    .text = Selon l’application, cela peut prendre une minute.
vault-note-wrong-password = Le mot de passe est incorrect.
    .text = Saisissez celui que vous avez choisi en exportant le fichier.
vault-note-too-costly = Ce navigateur ne peut pas traiter le fichier chiffré.
    .text = Cela demanderait trop de mémoire ou de temps. Exportez un fichier sans mot de passe et supprimez-le après l’importation.
vault-note-account-bound = Seul votre compte Bitwarden peut ouvrir ce fichier.
    .text = Exportez à nouveau votre coffre en choisissant le type « Protégé par mot de passe ».
vault-note-parts = Parties lues : { $read } sur { $all }.
    .text = Choisissez ou collez aussi les images des autres codes QR, puis importez le tout.
vault-note-some-refused = Rien n’a été importé.
    .text = Certaines entrées ne peuvent pas être importées. Sélectionnez à nouveau « Importer » pour importer les autres.
vault-note-all-refused = Rien n’a été importé.
    .text = Aucune entrée ne peut être importée. Les raisons figurent ci-dessous.
vault-note-short-password = Le mot de passe est trop court.
    .text = Quiconque possède le fichier peut essayer des mots de passe sans limite. Utilisez au moins 15 caractères.
vault-note-encrypting = Chiffrement du fichier.
    .text = Cela peut prendre quelques secondes.
vault-note-encrypted = Le fichier chiffré a été téléchargé.
    .text = Conservez son mot de passe. Sans lui, personne ne peut ouvrir le fichier.
vault-note-no-keys = Il vous faut un compte doté d’une clé de sécurité.
    .text = Connectez-vous, ajoutez une clé de sécurité ou une clé d’accès à votre compte, puis réessayez.
vault-note-no-vault-key = Aucune de vos clés de sécurité n’ouvre de coffre.
    .text = Connectez-vous, ouvrez votre coffre avec son code secret, puis sélectionnez « Ouvrir avec une clé de sécurité » dans son menu.
vault-note-key-waiting = Utilisez votre clé de sécurité.
    .text = Suivez les instructions de votre navigateur.
vault-note-key-cancelled = Aucune clé de sécurité n’a été utilisée.
    .text = Vous avez annulé, le délai a expiré ou la clé n’a pas de code PIN. Réessayez.
vault-note-key-unsuitable = Cette clé de sécurité ne peut pas ouvrir de coffre.
    .text = Certaines clés doivent d’abord être supprimées de votre compte, puis ajoutées à nouveau. Vous pouvez aussi en utiliser une autre.
vault-note-key-added = Cette clé de sécurité ouvre désormais votre coffre.
    .text = Sur vos autres appareils, connectez-vous d’abord. Conservez aussi le code secret du coffre, au cas où vous perdriez la clé.
vault-note-copy = Le serveur est injoignable.
    .text = Vous voyez la dernière copie enregistrée sur cet appareil. Vous ne pouvez pas la modifier pour le moment.
vault-note-offline-on = Vous pouvez désormais ouvrir ce coffre hors ligne.
    .text = Cet appareil en garde une copie chiffrée jusqu’à ce que vous décochiez la case ou vous déconnectiez. Le code secret du coffre ou une clé de sécurité reste nécessaire pour l’ouvrir.
vault-note-offline-off = La copie sur cet appareil a été supprimée.
    .text = Vous pouvez toujours ouvrir votre coffre en ligne.
vault-note-no-offline = Ce navigateur ne peut pas stocker le coffre.
    .text = Vérifiez votre connexion Internet. Cette fonction n’est disponible ni en navigation privée ni dans les anciens navigateurs.
vault-note-offline = Le serveur est injoignable.
    .text = Rien n’a été modifié. Vérifiez votre connexion Internet et réessayez.
vault-note-unconfirmed = Nous ignorons si votre modification a été enregistrée.
    .text = Le serveur ne l’a pas confirmée. Sélectionnez « Actualiser » dans le menu et vérifiez vos entrées avant de réessayer.
vault-note-busy = Trop de requêtes depuis votre réseau.
    .text = Rien n’a été modifié. Réessayez dans { $span }.
vault-note-full = L’espace de stockage est insuffisant.
    .text = Rien n’a été modifié. Un coffre peut contenir jusqu’à 1 000 entrées. Si le vôtre en a moins, contactez { $contact }.
vault-note-unavailable = Le service est momentanément indisponible.
    .text = Rien n’a été modifié. Réessayez dans une minute.
vault-note-failed = Une erreur s’est produite.
    .text = Rechargez la page et réessayez.
vault-start = Créer un coffre avec ce code secret

## Quorum

quorum-deal-title = Quorum
quorum-deal-heading = Partager une clé entre plusieurs personnes
quorum-deal-intro = Pour un compte que personne ne doit pouvoir utiliser seul. Divisez sa clé de configuration en parts, une par personne. Il faudra en réunir plusieurs pour générer des codes de connexion.
quorum-ask-instead = Vous avez une part et il vous faut un code ?
quorum-ask-link = Demander un code
quorum-key = Clé de configuration
quorum-key-hint = Saisissez les lettres et chiffres de la clé de configuration, ou le lien otpauth:// de son code QR. La clé n’est pas conservée.
quorum-sample = Essayer avec une clé d’exemple
quorum-sample-purpose = Clé d’exemple (publique, pour les tests)
quorum-check = Vérifier la clé
quorum-purpose = À quoi sert la clé (facultatif)
quorum-purpose-hint = Par exemple « Registraire du domaine, compte admin ». Cette mention ne figure que sur les parts.
quorum-size = Dépositaires
quorum-size-hint = De 2 à { $max } personnes
quorum-threshold = Seuil pour un code
quorum-threshold-hint = Au moins 2 d’entre elles
quorum-names = Noms des dépositaires (facultatif)
quorum-names-hint = Un nom par ligne. Les noms ne figurent que sur les parts.
quorum-unnamed = Dépositaire { $index }
quorum-age = Chiffrer chaque part pour son dépositaire
quorum-age-keys = Clés publiques
quorum-age-hint = Une clé age ou SSH par ligne (age1…, ssh-ed25519 … ou ssh-rsa …), dans l’ordre des noms. Chaque dépositaire aura besoin du programme age pour déchiffrer sa part.
quorum-by-portal = Le portail crée les parts. Il voit la clé pendant l’opération, mais ne la conserve pas.
quorum-by-browser = Votre navigateur crée les parts. Le portail ne voit pas la clé.
quorum-deal = Créer les parts
quorum-checked = Code actuel de cette clé
quorum-checked-text = Comparez-le à celui de votre application d’authentification. Ne créez les parts que s’ils sont identiques.
quorum-checked-left = Valable encore { $time }.
    .elapsed = Ce code a expiré. Vérifiez à nouveau la clé pour voir le suivant.
quorum-picture = Lire depuis une image
quorum-no-picture = Aucun code QR trouvé dans cette image. Essayez avec une image plus nette.
quorum-shares-title = Parts
quorum-shares-heading = Distribuez ces parts maintenant
quorum-not-stored = Ces parts ne s’affichent qu’une fois et ne sont pas conservées.
    .text = Remettez chacune des { $size } parts à son dépositaire. Il suffit d’en réunir { $threshold } pour générer des codes. Supprimez ensuite la clé d’origine de votre application d’authentification, ainsi que toutes ses copies.
quorum-created-by-browser = Votre navigateur a créé ces parts. Le portail n’a vu ni les parts ni la clé.
quorum-print = Imprimer une part par page
quorum-share = Part
quorum-share-of = Part { $index } sur { $size } du groupe { $prefix }
quorum-share-for = Pour : { $purpose }
quorum-share-explained = Ceci est une part d’une clé qui génère les codes de connexion d’un compte. Seule, elle ne génère aucun code.
quorum-copy = Copier la part
quorum-copied = Copié.
quorum-not-copied = Votre navigateur n’a pas autorisé la copie. Sélectionnez le texte et copiez-le vous-même.
quorum-download = Télécharger le fichier
quorum-qr-label = Code QR de cette part
quorum-group = Groupe
quorum-needed = Seuil pour un code
quorum-needed-of = { $threshold } parts parmi { $size }
quorum-portal = Portail
quorum-dealt = Création
quorum-how-to = Gardez cette part là où personne d’autre n’y a accès. Si quelqu’un demande un code, ouvrez le lien qu’il vous envoie et saisissez la part. Pour demander vous-même un code, allez sur { $origin }/quorum/ask.
quorum-how-to-decrypt = Cette part est chiffrée avec votre clé publique. Pour l’utiliser, exécutez { $command } et saisissez la ligne obtenue.
quorum-deal-another = Partager une autre clé
quorum-drills-offer = Vérifier de temps en temps que personne n’a perdu sa part
quorum-drills-offer-text = Lors d’un exercice, chaque dépositaire prouve qu’il détient toujours sa part, sans la transmettre. Aucun code n’est généré. Pour cela, le portail conserve les noms et une clé publique par part.
quorum-create-drill = Mettre en place des exercices
quorum-drill-title = Exercice
quorum-drill-heading = Avez-vous toujours votre part ?
quorum-drill-intro = Chaque dépositaire répond avec sa propre part. Elle ne quitte pas cet appareil et aucun code n’est généré.
quorum-drill-began = Début
quorum-drill-answered = Réponses reçues
quorum-drill-count = { $answered } sur { $size }
quorum-answer-drill = Répondre avec cette part
quorum-drill-command = Répondre en ligne de commande
quorum-drill-command-text = Sans JavaScript, exécutez cette commande là où se trouve votre part. Elle envoie une signature, mais pas la part :
quorum-answers = Réponses
quorum-waits-for-answer = Pas encore
quorum-last-answer = Pas encore. Dernière réponse : { $day }
quorum-restart-drill = Lancer un nouvel exercice
quorum-restart-drill-text = Tous les dépositaires devront alors répondre à nouveau.
quorum-drill-done = Votre réponse a été enregistrée.
    .text = Vous pouvez fermer cette page. Remettez votre part en lieu sûr.
quorum-wrong-signature = Votre réponse n’a pas été acceptée.
    .text = Un nouvel exercice a peut-être commencé entre-temps. Répondez à nouveau.
quorum-no-drill = Exercice introuvable
    .text = Le lien est peut-être incomplet ou n’a pas servi depuis 400 jours. Contactez la personne qui vous l’a envoyé.
quorum-redeal-instead = Un dépositaire est parti ou a perdu sa part ?
quorum-redeal-title = Nouveaux dépositaires
quorum-redeal-heading = Remplacer les dépositaires
quorum-redeal-intro = Créez de nouvelles parts de la même clé, pour d’autres personnes ou pour les mêmes. Lorsque suffisamment de dépositaires actuels auront donné leur accord, les anciennes parts cesseront de fonctionner. Le compte et ses codes ne changent pas.
quorum-new-names = Noms des nouveaux dépositaires
quorum-new-keys = Clés publiques des nouveaux dépositaires
quorum-new-keys-hint = Une clé age ou SSH par ligne, dans l’ordre des noms. Chaque nouvelle part est chiffrée pour que seul son dépositaire puisse la lire.
quorum-redeal-ask = Solliciter les dépositaires actuels
quorum-redeal-custodian-heading = Quelqu’un souhaite remplacer les dépositaires
quorum-redeal-custodian-intro = Si vous acceptez, les personnes ci-dessous recevront de nouvelles parts et la vôtre ne fonctionnera plus. Avant d’accepter, appelez chacune d’elles et comparez l’empreinte de sa clé.
quorum-redeal-requester-heading = Votre demande de nouveaux dépositaires
quorum-redeal-requester-intro = Envoyez le lien aux dépositaires actuels. Une fois le seuil atteint, vous pourrez créer les nouvelles parts sur cette page.
quorum-fingerprint-hint = Les nouveaux dépositaires obtiennent leur empreinte avec l’une de ces commandes, selon qu’ils ont une clé age ou SSH :
quorum-redeal = Remplacer les parts
quorum-redeal-text = Suffisamment de dépositaires ont donné leur accord. Les anciennes parts cesseront aussitôt de fonctionner.
quorum-redeal-complete = Suffisamment de dépositaires ont donné leur accord. L’auteur de la demande peut maintenant remplacer les parts.
quorum-new-shares-heading = Les parts ont été remplacées
quorum-new-shares-kept = Les anciennes parts ne fonctionnent plus.
    .text = Envoyez ce lien aux nouveaux dépositaires. Chacun peut y copier ou télécharger sa part jusqu’au { $day }. Personne d’autre ne peut la lire.
quorum-retired = Cette part a été remplacée.
    .text = Les dépositaires de son groupe ont approuvé de nouvelles parts. Utilisez la nouvelle.
quorum-replaces-shares = Cette demande ne génère pas de code.
    .text = Elle remplace les dépositaires du groupe.
quorum-ask-title = Demander un code
quorum-ask-heading = Demander un code
quorum-ask-intro = Saisissez votre part pour obtenir un lien destiné aux autres dépositaires. Une fois le seuil atteint, le code s’affichera dans ce navigateur.
quorum-your-share = Votre part
quorum-your-share-hint = Saisissez toute la ligne figurant sur votre fiche.
quorum-reason-field = Motif (facultatif)
quorum-reason-field-hint = Les autres dépositaires le verront avant de donner leur accord. 200 caractères au maximum.
quorum-duration = La demande expire après
quorum-duration-10-minutes = 10 minutes
quorum-duration-1-hour = 1 heure
quorum-duration-4-hours = 4 heures
quorum-duration-24-hours = 24 heures
quorum-ask = Demander le code
quorum-session-title = Demande de code
quorum-custodian-heading = Quelqu’un demande un code
quorum-custodian-intro = Nous ne pouvons pas vérifier qui fait la demande. Avant de donner votre accord, appelez la personne qui vous a envoyé ce lien.
quorum-who = Demandé par
quorum-who-text = la personne qui vous a envoyé ce lien
quorum-unverified = Non vérifié
quorum-reason = Motif indiqué
quorum-no-reason = Aucun
quorum-agreed = Accords
quorum-agreed-count =
    { $waiting ->
        [0] { $provided } sur { $threshold }
        [one] { $provided } sur { $threshold }, et { $waiting } part chiffrée en attente
       *[other] { $provided } sur { $threshold }, et { $waiting } parts chiffrées en attente
    }
quorum-until = Expiration
quorum-expires-in = (dans { $duration })
quorum-share-to-give = Votre part pour ce groupe
quorum-share-to-give-hint = Saisissez toute la ligne figurant sur votre fiche, ou le texte chiffré décrit ci-dessous.
quorum-agree = Approuver avec cette part
quorum-encrypt = Envoyer votre part chiffrée
quorum-encrypt-text = Le portail ne pourra alors lire votre part que lorsque l’auteur de la demande reviendra sur cette page. Exécutez cette commande là où se trouve votre part et collez le résultat dans le champ ci-dessus :
quorum-public-key = Clé publique de cette demande
quorum-copy-public-key = Copier la clé
quorum-complete = Suffisamment de dépositaires ont donné leur accord. Seul l’auteur de la demande peut voir le code.
quorum-joined = Votre part a été acceptée.
    .text = Vous pouvez fermer cette page.
quorum-waits = Votre part chiffrée a bien été reçue.
    .text = Elle sera vérifiée lorsque l’auteur de la demande reviendra sur cette page.
quorum-requester-heading = Votre demande de code
quorum-requester-intro = Envoyez le lien aux autres dépositaires. Une fois le seuil atteint, le code s’affichera sur cette page.
quorum-reason-of-yours = Motif
quorum-link = Lien pour les autres dépositaires
quorum-link-qr-label = Code QR du lien
quorum-copy-link = Copier le lien
quorum-code-heading = Votre demande a été approuvée
quorum-code-intro = Seul ce navigateur affiche le code. Vous pouvez en obtenir de nouveaux jusqu’à l’expiration de la demande.
quorum-code = Code
quorum-code-left = Valable encore { $time }. Le suivant s’affichera ensuite.
    .elapsed = Ce code a expiré.
quorum-new-code = Afficher le code suivant
quorum-live = Cette page s’actualise automatiquement si JavaScript est activé.
quorum-refresh = Actualiser
quorum-dropped = Parts refusées
quorum-end = Clore la demande
quorum-end-text = Toutes les parts saisies seront supprimées. Pour une nouvelle demande, les dépositaires devront redonner leur accord.
quorum-ended-title = Demande close
quorum-expired = Cette demande est close
    .text = Elle a expiré ou son auteur y a mis fin. Toutes les parts saisies ont été supprimées.
quorum-ended = Vous avez clos cette demande
    .text = Toutes les parts saisies ont été supprimées. S’il vous faut un autre code, faites une nouvelle demande.
quorum-unknown = Demande introuvable
    .text = Le lien est peut-être incomplet, ou la demande est close depuis plus d’un jour. Contactez la personne qui vous l’a envoyé.
quorum-to-quorum = Aller à la page Quorum
quorum-too-many-title = Trop de requêtes depuis votre réseau.
quorum-too-many = Réessayez dans { $time }.
    .elapsed = Vous pouvez maintenant réessayer.
quorum-too-many-names = Vérifiez les noms.
    .text = Saisissez un nom par ligne, de 60 caractères au plus, sans dépasser le nombre de dépositaires.
quorum-invalid-purpose = Vérifiez à quoi sert la clé.
    .text = Saisissez une seule ligne de 60 caractères au plus.
quorum-invalid-numbers = Vérifiez les nombres.
    .text = Il faut au moins 2 dépositaires et un seuil d’au moins 2.
quorum-too-many-shares = Ce portail autorise jusqu’à { $max } dépositaires.
    .text = Saisissez un nombre plus petit ou contactez { $contact } pour faire relever la limite.
quorum-recipient-count = Le nombre de clés publiques ne correspond pas au nombre de dépositaires.
    .text = Saisissez une clé par dépositaire ou laissez le champ vide.
quorum-invalid-recipient = La clé de la ligne { $line } n’est pas valide.
    .text = Saisissez une clé publique par ligne. Elle commence par age1, ssh-ed25519 ou ssh-rsa.
quorum-unsupported-age-key = La clé age de la ligne { $line } n’est pas prise en charge.
    .text = Demandez à son dépositaire une clé SSH, ou une clé age créée avec age-keygen sans option.
quorum-duplicate-recipient = La clé de la ligne { $line } figure déjà dans la liste.
    .text = Saisissez une clé publique différente pour chaque nouveau dépositaire.
quorum-pgp-key = Les clés PGP ne sont pas prises en charge.
    .text = Demandez au dépositaire une clé SSH ou une clé age. La commande age-keygen permet d’en créer une.
quorum-invalid-duration = Vérifiez la durée.
    .text = Choisissez une durée comprise entre 10 minutes et 24 heures.
quorum-invalid-reason = Le motif est trop long.
    .text = Limitez-vous à une ligne de 200 caractères.
quorum-other-group = Cette part appartient à un autre groupe.
    .text = Utilisez la part qui commence par le nom de groupe affiché sur cette page.
quorum-duplicate-share = La part { $index } a déjà été utilisée pour cette demande.
    .text = Un autre dépositaire doit donner son accord.
quorum-forged-share = La part { $index } n’est pas authentique.
    .text = Elle diffère de celle qui a été créée. Demandez l’originale à son dépositaire.
quorum-forged = Aucun code n’a pu être généré.
    .text = Au moins une des parts n’est pas authentique. Demandez l’accord d’un autre dépositaire.
quorum-not-encrypted = Cette part chiffrée est illisible.
    .text = Chiffrez votre part avec la clé publique de cette demande, puis collez tout le résultat, première et dernière lignes comprises.
quorum-too-many-waiting = Trop de parts chiffrées sont en attente.
    .text = Réessayez lorsque l’auteur de la demande sera revenu sur cette page, ou saisissez votre part sans la chiffrer.
quorum-not-possible = Cette action est impossible pour le moment.
    .text = Rouvrez le lien.
quorum-script-failed = Votre navigateur n’a pas pu terminer l’opération.
    .text = Rien n’a été envoyé. Vérifiez votre connexion et réessayez.
quorum-secret-refused = Cette clé ne peut pas être partagée.
quorum-secret-form = Saisissez une clé de configuration ou un lien otpauth://. Une clé ne contient que les lettres de A à Z et les chiffres de 2 à 7.
quorum-secret-length = Une clé de configuration comporte 16 à 205 caractères. Vérifiez que vous l’avez copiée en entier.
quorum-secret-counter = Elle génère des codes basés sur un compteur (HOTP). Utilisez une clé pour des codes basés sur le temps.
quorum-secret-type = Elle génère un type de code particulier, comme ceux de Steam Guard. Utilisez une clé pour des codes standard basés sur le temps.
quorum-secret-export = Ce lien contient plusieurs clés. Saisissez une seule clé de configuration ou son lien.
quorum-secret-name = Le nom de l’émetteur ou du compte dans son lien dépasse 200 caractères.
quorum-secret-algorithm = Son lien utilise un algorithme autre que SHA1, SHA256 ou SHA512.
quorum-secret-digits = Ses codes doivent comporter 6, 7 ou 8 chiffres.
quorum-secret-period = Ses codes doivent être valables de 15 à 255 secondes.
quorum-share-form = Ce n’est pas une part.
    .text = Une part tient sur une ligne : 8 lettres ou chiffres, un $, un numéro, un autre $, puis un long texte.
quorum-share-index = Le numéro de cette part n’est pas valide.
    .text = Recopiez toute la ligne de la fiche.
quorum-share-cut = Cette part semble incomplète.
    .text = Copiez toute la ligne, du premier au dernier caractère.
quorum-share-damaged = Cette part contient une erreur.
    .text = Un caractère est incorrect ou manquant. Recopiez toute la ligne de la fiche.
quorum-share-version = Cette part a été créée par une version plus récente du portail.
    .text = Contactez { $contact } pour faire mettre ce portail à jour.

## Emails

mail-sender = Ceci est un e-mail automatique de { $portal } ({ $origin }).
mail-code-confirm-address = Confirmer votre adresse e-mail
    .text = Saisissez ce code pour confirmer votre adresse e-mail.
mail-code-sign-in = Se connecter
    .text = Saisissez ce code pour vous connecter.
mail-code-step-up = Confirmer une modification de votre compte
    .text = Saisissez ce code pour confirmer que c’est bien vous qui modifiez votre compte.
mail-code-change-address = Modifier votre adresse e-mail
    .text = Saisissez ce code pour associer cette adresse e-mail à votre compte.
mail-code-api-keys = Gérer vos clés d’API
    .text = Saisissez ce code sur la page des clés d’API pour demander et gérer les clés de cette adresse e-mail.
mail-code-disable-api-key = Désactiver une clé d’API
    .text = Saisissez ce code pour confirmer la désactivation d’une clé d’API.
mail-code-subject = { $code } est votre code
mail-code-button = Saisir le code
mail-code-validity =
    { $count ->
        [one] Ce code à usage unique est valable { $count } minute, uniquement dans le navigateur où vous l’avez demandé.
       *[other] Ce code à usage unique est valable { $count } minutes, uniquement dans le navigateur où vous l’avez demandé.
    }
mail-code-unexpected = Si vous ne l’avez pas demandé, quelqu’un a peut-être saisi votre adresse e-mail par erreur. Aucun accès n’est possible sans ce code. Ne le communiquez à personne.
mail-api-key = Votre clé d’API
    .subject = Votre clé d’API
    .text = Cette clé d’API a été demandée pour votre adresse e-mail. Elle est inutilisable tant que vous ne l’avez pas activée.
    .button = Activer la clé
    .note = Vous avez { $hours } heures pour l’activer. Son secret d’API s’affichera alors, une seule fois.
    .unexpected = Si votre équipe ne l’a pas demandée, ignorez cet e-mail. La clé sera supprimée.
mail-invitation = Invitation à rejoindre { $portal }
    .subject = Vous avez reçu une invitation
    .keep-private = Ne transférez pas cet e-mail : quiconque ouvre le lien peut se connecter en votre nom.
    .unexpected = Si vous n’attendiez pas cette invitation, ignorez-la.
mail-reminder-factor = Ajouter un second facteur
    .text = Un administrateur vous demande de protéger votre compte avec une clé d’accès ou une application d’authentification.
    .needed = Il vous faut une clé d’accès ou une application d’authentification pour ouvrir { $application }.
    .needed-from = À partir du { $date }, il vous faudra une clé d’accès ou une application d’authentification pour ouvrir { $application }.
mail-reminder-passkey = Ajouter une clé d’accès
    .text = Un administrateur vous demande d’ajouter une clé d’accès à votre compte. Elle est rapide à utiliser et résiste à l’hameçonnage.
    .needed = Il vous faut une clé d’accès pour ouvrir { $application }.
    .needed-from = À partir du { $date }, il vous faudra une clé d’accès pour ouvrir { $application }.
mail-restored = Vérifiez votre compte
    .subject = Vérifiez votre compte après une restauration
    .text = Un administrateur a restauré ce portail à partir d’une sauvegarde. Vos modifications postérieures au { $as_of } ont peut-être été annulées.
    .question = Connectez-vous et vérifiez vos facteurs. Supprimez ceux que vous n’utilisez plus et ajoutez ceux qui manquent.
    .button = Se connecter
    .note = Si vos codes de récupération ou vos mots de passe d’application ne figurent plus sur la page Sécurité, créez-en de nouveaux.
mail-test = E-mail de test
    .subject = E-mail de test
    .text = Les e-mails de ce portail sont bien distribués. Vous n’avez rien à faire.
    .button = Accéder au portail

## Notification emails

notification-enrolled = Une méthode de connexion a été ajoutée à votre compte
    .text = Vous pouvez désormais utiliser « { $name } » pour vous connecter.
    .with-codes = Vous pouvez désormais utiliser « { $name } » pour vous connecter. Si vous avez aussi reçu des codes de récupération, gardez-les en lieu sûr : chacun remplace cette méthode une fois.
notification-renamed = Une méthode de connexion de votre compte a été renommée
    .text = Elle s’appelle désormais « { $name } ».
notification-removed = Une méthode de connexion a été supprimée de votre compte
    .text = « { $name } » ne permet plus de se connecter. Les sessions ouvertes avec cette méthode dans d’autres navigateurs ont été fermées.
notification-cloned = Une clé de sécurité de votre compte a peut-être été copiée
    .text = Nous avons refusé « { $name } », car son compteur de signatures n’a pas augmenté. Cela peut indiquer qu’il existe une copie de la clé. Si vous en ignorez la raison, supprimez cette clé de votre compte.
notification-became-synced = Une clé de sécurité de votre compte est désormais synchronisable
    .text = La clé « { $name } » était liée à un seul appareil. Votre gestionnaire de mots de passe peut désormais la copier sur vos autres appareils.
notification-account-created = Votre compte a été créé
    .text = Vous vous connectez avec cette adresse e-mail. Tant que le compte n’a pas de second facteur, l’accès à votre messagerie suffit pour se connecter.
notification-signed-in = Connexion depuis un nouveau navigateur
    .text = Ce navigateur n’avait encore jamais été utilisé avec votre compte.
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
notification-address-replaced = L’adresse e-mail de votre compte a été modifiée
    .text = La nouvelle adresse est { $address }. Celle qui reçoit cet e-mail ne permet plus de vous connecter.
notification-address-restored = L’ancienne adresse e-mail de votre compte a été rétablie
    .text = Il s’agit à nouveau de { $address }, car quelqu’un a utilisé le lien « Ce n’était pas moi » d’un e-mail envoyé à cette adresse. Celle qui reçoit le présent e-mail ne permet plus de vous connecter, et toutes les sessions ont été fermées.
notification-wrong-answers = Cinq échecs de connexion à votre compte
    .text = Quelqu’un a échoué cinq fois de suite avec « { $name } ». Si ce n’était pas vous, une autre personne peut lire vos e-mails ou utiliser l’une de vos sessions : changez le mot de passe de votre messagerie et sécurisez votre compte.
notification-factor-locked = Un second facteur de votre compte est bloqué
    .text = Il y a eu trop d’échecs consécutifs avec « { $name } ». Pour débloquer ce facteur, connectez-vous avec un autre ou avec un code de récupération. Si ce n’était pas vous, une autre personne peut lire vos e-mails ou utiliser l’une de vos sessions : changez le mot de passe de votre messagerie.
notification-application-locked = Une application est bloquée pour votre compte
    .text = Trop de codes erronés ont été saisis en votre nom pour « { $name } », qui refuse désormais tous vos codes. Rien d’autre n’est bloqué. Pour débloquer cette application, connectez-vous et choisissez-la dans « Vos applications ».
    .button = Afficher vos applications
    .note = Si ce n’était pas vous, quelqu’un essaie peut-être de deviner vos codes. Avant de la débloquer, contactez { $contact }.
notification-sessions-ended = Des sessions de votre compte ont été fermées
    .text = Il faudra se reconnecter dans les navigateurs concernés.
notification-exported = Les données de votre compte ont été exportées
    .text = Le fichier contient les noms de vos facteurs et votre activité, mais aucun secret.
notification-deleted = Votre compte a été supprimé
    .text = Toutes ses données ont également été supprimées.
notification-reported = Toutes les sessions de votre compte ont été fermées
    .text = Quelqu’un a utilisé le lien « Ce n’était pas moi » de l’un de nos e-mails.
notification-key-approved = Une clé de sécurité de votre compte a été approuvée
    .text = « { $name } » donne désormais le niveau 3.
    .confirmed = Un administrateur a confirmé que « { $name } » vous appartient. Si vous avez un rôle, il fonctionne désormais avec cette clé.
notification-recovery-link-issued = Un administrateur a créé un lien de récupération pour votre compte
    .text = L’administrateur vous le remettra. Nous ne l’envoyons jamais par e-mail. Il ne sert qu’une fois et reste valable 24 heures.
notification-recovery-link-redeemed = Quelqu’un s’est connecté avec un lien de récupération
    .text = Toutes les autres sessions ont été fermées. Les mots de passe d’application et les facteurs suspendus ont été supprimés.
notification-address-released = Une ancienne adresse e-mail de votre compte a été libérée
    .text = { $name } peut désormais servir à créer un compte.
notification-reset = Un administrateur a supprimé les seconds facteurs de votre compte
    .text = Toutes les sessions ont été fermées. Si vous aviez un second facteur, contactez { $contact } pour obtenir un lien de récupération. Ouvrez-le, saisissez le code reçu par e-mail, puis ajoutez un nouveau facteur.
notification-unblocked = Un administrateur a débloqué votre compte
    .text = Les échecs précédents ne comptent plus.
notification-app-password-created = Un mot de passe d’application a été créé pour votre compte
    .text = Des programmes peuvent désormais ouvrir des applications en votre nom avec « { $name } ».
notification-admin-token-created = Un jeton d’API d’administration a été créé pour votre compte
    .text = Des programmes peuvent désormais utiliser votre rôle avec « { $name } ».
notification-app-password-removed = Un mot de passe d’application de votre compte a été supprimé
    .text = Il en faudra un nouveau aux programmes qui utilisaient « { $name } ».
notification-used = Votre compte a été utilisé
notification-digest = Autres modifications de votre compte
    .text = Voici ce qui s’est également passé depuis nos derniers e-mails concernant votre compte :
notification-occurrences =
    { $count ->
        [one] { $title } : une fois
       *[other] { $title } : { $count } fois
    }
notification-when = Date
notification-period = du { $since } au { $until }
notification-from = Origine
notification-provider = Fournisseur de la clé d’accès (non vérifié)
notification-operator = un administrateur du portail
notification-and-others = { $networks }, entre autres
notification-was-it-you = Si c’était vous, vous n’avez rien à faire. Sinon, sécurisez votre compte :
notification-not-me = Ce n’était pas moi
notification-sign-in = Se connecter
notification-not-me-effect = Le bouton de la page suivante ferme toutes les sessions et suspend les méthodes de connexion et codes de récupération ajoutés lors de cette modification ou depuis. Le lien ne sert qu’une fois et reste valable { $days } jours.
notification-can-restore = Vous pourrez aussi y rétablir cette adresse e-mail.
notification-contact-support = Si cela vous surprend ou si vous avez besoin d’aide, contactez { $contact }.

## Organisations: what people see

layout-admin = Administration
role-administrator = Administrateur
role-help-desk = Assistance
role-auditor = Auditeur
refusal-account-disabled = Ce compte est désactivé
    .text = Contactez { $contact } si vous pensez qu’il s’agit d’une erreur.
refusal-invitation-expired = Il vous faut une invitation valable
    .text = La vôtre a expiré, a été révoquée ou n’a pas encore été envoyée. Contactez { $contact } pour en recevoir une.
invitation-title = Votre invitation
invitation-welcome = Bienvenue
    .name = Bienvenue, { $name }
invitation-intro = Nous vous invitons à rejoindre { $portal } avec l’adresse { $address }.
    .inviter = { $inviter } vous invite à rejoindre { $portal } avec l’adresse { $address }.
invitation-applications = Vous aurez accès à
    .more = et { $count } de plus
invitation-signs-out = Ce navigateur est connecté en tant que { $address }. Si vous acceptez, ce compte y sera déconnecté.
invitation-accept = Accepter l’invitation
invitation-valid-until = Ce lien fonctionne une fois, jusqu’au { $time }.
invitation-unexpected = Vous ne l’attendiez pas ? Vous pouvez fermer cette page.
invitation-used = Cette invitation a été acceptée
    .text = Connectez-vous pour ouvrir vos applications.
    .not-you = Si ce n’était pas vous, contactez { $contact }.
invitation-expired = Ce lien ne fonctionne plus
    .text = Si vous avez une invitation plus récente, utilisez son lien. Sinon, demandez à la personne qui vous a invité de vous en envoyer une nouvelle.
refusal-account-required = Cette action nécessite un compte
    .text = Connectez-vous, puis réessayez.
refusal-operator-only = Seul un administrateur peut effectuer cette action
    .text = Contactez { $contact } pour demander cette modification.
email-code-only-if-invited = Votre réseau a demandé de nombreux codes
    .text = Nous n’avons envoyé un code que si cette adresse a un compte ou est invitée à en créer un. Si aucun e-mail n’arrive, réessayez dans une heure.
step-up-intro-admin = Vous allez utiliser la console d’administration. Utilisez la clé de sécurité confirmée pour votre rôle.
step-up-intro-admin-change = Vous allez effectuer cette modification. Utilisez la clé de sécurité confirmée pour votre rôle.
admin-submit-again = Identité confirmée. Rien n’a encore été enregistré.
    .text = Envoyez de nouveau le formulaire. S’il contenait un fichier, sélectionnez-le de nouveau.
account-name = Nom
account-user-name = Nom d’utilisateur
account-your-name = Votre nom
account-update-name = Mettre à jour le nom
account-name-changed = Nom mis à jour
    .text = Les applications le recevront la prochaine fois que vous les ouvrirez.
activity-role-changed = Rôle d’administration modifié
activity-token-assigned = Jeton matériel attribué
notification-role-changed = Votre rôle d’administration a changé
    .granted = Votre compte a désormais ce rôle : { $role }.
    .revoked = Votre compte n’a plus de rôle d’administration.
notification-token-assigned = Un jeton matériel vous a été attribué
    .text = Le jeton porte le numéro de série { $serial }. Pour l’utiliser, connectez-vous et confirmez-le dans « Sécurité ».
    .button = Confirmer le jeton
hardware-token-name = Jeton { $serial }
hardware-token-set-up = Confirmer le jeton { $serial }
hardware-token-heading = Confirmez votre jeton matériel
hardware-token-intro = Prenez le jeton portant le numéro de série { $serial } et saisissez deux codes consécutifs qu’il affiche. Pour le second, appuyez à nouveau sur son bouton ou attendez que le code change.
hardware-token-first-code = Premier code
hardware-token-next-code = Code suivant
hardware-token-confirm = Confirmer le jeton
hardware-token-wrong = Ces codes ne correspondent pas au jeton.
    .text = Vérifiez le numéro de série, puis saisissez deux nouveaux codes consécutifs.

## Set-up: the first administrator

setup-title = Créer le premier administrateur
setup-intro = Ce compte vous servira à ajouter des applications et à inviter des personnes à rejoindre { $portal }.
setup-steps = Étapes
setup-step-details = Vos informations
setup-step-codes = Conserver les codes
setup-name = Votre nom
setup-address = Votre adresse e-mail
    .hint = Vous la confirmerez avec un code en ouvrant votre première application.
setup-continue = Continuer
setup-link-expires = Ce lien ne sert qu’une fois. Il expire dans { $time }.
    .elapsed = Ce lien a expiré. Créez-en un nouveau sur le serveur.
setup-no-scripts = L’administrateur a besoin d’une clé d’accès, qui nécessite JavaScript. Activez-le pour ce site, puis actualisez cette page.
setup-invalid-name = Saisissez votre nom.
    .text = Il peut compter jusqu’à 64 caractères.
setup-address-taken = Un compte existe déjà avec cette adresse.
    .text = Utilisez une autre adresse. Pour faire de ce compte l’administrateur, exécutez « postern accounts role grant » sur le serveur.
setup-address-reserved = Cette adresse e-mail est réservée.
    .text = Elle appartenait à un autre compte. Utilisez une autre adresse, ou exécutez « postern accounts release-address » sur le serveur.
setup-passkey-intro = Vous vous connecterez avec cette clé d’accès, et elle seule ouvrira la console d’administration. Utilisez votre empreinte, votre visage ou une clé de sécurité avec un code PIN.
setup-change-details = Modifier vos informations
setup-signs-out = Ce navigateur est connecté en tant que { $address }. Si vous ajoutez la clé d’accès, ce compte y sera déconnecté.
setup-passkey-cancelled = Aucune clé d’accès n’a été créée.
    .text = La demande a été annulée ou a expiré, ou l’appareil ne peut pas stocker de clé d’accès. Une clé de sécurité doit avoir un code PIN. Vous pouvez réessayer.
setup-not-a-passkey = Cette clé ne suffit pas pour vous connecter.
    .text = Elle doit stocker une clé d’accès et vérifier un code PIN, votre empreinte ou votre visage. Configurez-la, ou utilisez un autre appareil.
setup-codes-intro = Vous êtes maintenant administrateur. Si vous perdez votre clé d’accès, l’un de ces codes vous permet de vous connecter. Nous ne les affichons qu’une fois.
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
setup-needs-link = Il vous faut un lien de configuration valide
    .text = Un lien de configuration crée le premier administrateur. Il ne sert qu’une fois, reste valable 30 minutes, et un lien plus récent le remplace.
    .command = Pour en obtenir un, exécutez cette commande sur le serveur :
    .package = Avec le paquet Debian, exécutez :
    .has-account = Si vous avez déjà ajouté votre clé d’accès, connectez-vous avec elle.
setup-complete = Vous êtes administrateur
    .text = Vous n’avez pas besoin de lien de configuration. Si vous n’avez pas conservé vos codes de récupération, créez-en de nouveaux sous « Sécurité ».
    .console = Ouvrir la console d’administration
    .security = Aller à « Sécurité »

## Access to applications, as operators see it

access-public = Autorisé : l’URL est publique.
access-allowed = Autorisé au niveau { $level }.
access-no-rule = Refusé : aucune règle ne couvre l’URL.
access-disabled = Refusé : le compte est désactivé.
access-not-listed = Refusé : la règle ne mentionne pas le compte.
access-not-in-group = Refusé : le compte doit appartenir à l’un de ces groupes : { $groups }.
access-level-too-low = Refusé : le niveau { $level } est requis, et les facteurs du compte donnent le niveau { $reachable }.
access-no-authenticator = Refusé : une application d’authentification ou un jeton matériel est nécessaire.
access-locked = Refusé : trop de codes erronés ont verrouillé l’application pour ce compte.
access-mailbox = Refusé tant que la personne n’a pas confirmé un code par e-mail. Une adresse saisie par un administrateur en exige un, et l’accès par domaine de messagerie un tous les 90 jours.

## Imported files. Names of columns and fields are not translated.

import-line = Ligne { $line }
import-column = Colonne { $number }
import-invalid-value = La valeur de « { $field } » est manquante ou n’est pas valide.
import-empty = Le fichier ne contient aucune entrée.
import-too-many = Le fichier contient plus de { $count } entrées. Divisez-le.
import-too-many-cells = La ligne a plus de valeurs que le fichier n’a de colonnes.
import-unknown-column = La colonne « { $name } » est inconnue.
import-too-many-columns = La ligne a plus de { $count } valeurs. Supprimez les colonnes inutiles.
import-not-utf-8 = Le texte n’est pas en UTF-8, des caractères seraient donc perdus. Enregistrez le fichier en UTF-8. Dans Excel, choisissez le type de fichier « CSV UTF-8 ».
import-open-quote = Un guillemet est ouvert et jamais fermé.
import-no-address-column = Le fichier n’a pas de colonne d’adresses e-mail. Nommez-la « email » dans la première ligne.
import-no-address = L’adresse e-mail est manquante.
import-invalid-address = « { $value } » n’est pas une adresse e-mail valide.
import-unknown-status = Le statut « { $value } » est inconnu. Utilisez « active » ou « suspended », ou supprimez la colonne.
import-invalid-group = « { $name } » n’est pas un nom de groupe. Un nom comporte jusqu’à 32 lettres de a à z, chiffres, points, tirets et tirets bas, sans espaces. Séparez les groupes par des virgules.
import-skipped-inactive = Personne ignorée, car le fichier l’indique comme suspendue ou désactivée.
import-skipped-no-address = Personne ignorée, car elle n’a pas d’adresse e-mail.
import-skipped-has-account = Personne ignorée, car elle a un compte. Le compte reste inchangé.
import-groups-given = Groupes attribués : { $groups }
import-groups-created = Nouveaux groupes, qui ont été créés : { $groups }
import-groups-removed = Groupes retirés d’invitations antérieures : { $groups }
import-ignored-columns = Colonnes ignorées : { $columns }
import-more-entries = et { $count } de plus
import-duplicate = Une entrée précédente a le même numéro de série ou la même clé secrète.
import-listed-before = « { $value } » figure déjà dans la liste ({ $place }).
import-address-reserved = L’adresse est réservée pour un ancien compte. Libérez-la d’abord.
import-name-taken = Le nom d’utilisateur est déjà pris.
import-not-xml = Le XML est mal formé ou contient une déclaration de type de document (ligne { $line }).
import-unsupported = « { $name } » n’est pas pris en charge.
import-password-needed = Le fichier est chiffré. Saisissez son mot de passe ou sa clé de transport.
import-wrong-password = Le mot de passe ou la clé de transport est incorrect, ou le fichier a été modifié.
import-token-expired = Le jeton a expiré.
import-too-many-attributes = Le XML a des attributs trop nombreux ou trop longs. Les limites sont de { $count } attributs par élément, { $count } préfixes d’espace de noms et { $bytes } octets par valeur.
import-not-a-token = La clé ne produit pas de simples codes TOTP ou HOTP.
import-serial-rounded = Un tableur a arrondi le numéro de série à « { $serial } ». Importez le fichier d’origine sans l’enregistrer dans un tableur.
import-settings-differ = Le jeton est connu avec un autre type, algorithme, nombre de chiffres ou une autre période. S’il n’a jamais été confirmé, reprenez-le et importez-le de nouveau.
import-seed-in-use = Le jeton { $serial } a la même clé secrète.
import-seed-retired = Ce jeton a servi puis a été supprimé. Il ne peut plus être importé.
import-serial-in-use = Un jeton avec ce numéro de série et une autre clé secrète est ou a été utilisé.
import-more-problems = Autres problèmes : { $count }

## Admin console

admin-title = Administration
admin-no-access = Vous n’avez pas accès à cette page
    .text = Elle exige un rôle d’administration qui y donne accès. Un administrateur peut en attribuer un.
admin-key-needed = Votre rôle exige une clé de sécurité confirmée
    .text = Ajoutez ou vérifiez une clé de sécurité ou une clé d’accès. Lisez ensuite son empreinte à un administrateur, qui la confirmera pour votre rôle.
    .button = Ajouter ou vérifier une clé
admin-demo = Essayer la console d’administration
    .text = Un vrai portail exige ici un rôle et une clé de sécurité. Dans la démo, tout le monde peut être administrateur.
    .button = Ouvrir comme administrateur de démonstration
admin-done = Terminé
admin-refused = L’action a échoué
admin-role = Rôle
admin-account = Compte



admin-fingerprint = Empreinte
admin-grant-role = Attribuer un rôle
    .hint = Le rôle ne fonctionne qu’avec une clé confirmée. Demandez à la personne de vous lire l’empreinte de la clé, maintenant ou plus tard.
admin-reason-disabled = Le compte est désactivé.

admin-invited = Une invitation a été envoyée à { $address }.
admin-invitation-report = Personnes invitées : { $count }.
    .already-invited = Déjà invitées : { $count }.
    .have-account = Ayant déjà un compte : { $count }.
    .inactive = Inactives ou sans adresse : { $count }.

admin-token-report = Importés : { $imported }. Déjà connus : { $already_known }. Ignorés : { $skipped }.

admin-action = Action


admin-refusal-forbidden = Vous n’avez pas l’autorisation d’effectuer cette action.
admin-refusal-key-not-confirmed = Aucune clé de sécurité n’est confirmée pour votre rôle.
admin-refusal-invalid-token = Le jeton d’administration est manquant, incorrect, expiré ou révoqué.
admin-refusal-not-with-token = Un jeton d’administration ne peut ni attribuer un rôle, ni confirmer une clé pour un rôle, ni réactiver un compte qui en a un. Utilisez la console ou la ligne de commande.
admin-refusal-own-account = Vous ne pouvez pas effectuer cette action ici sur votre propre compte. Utilisez vos pages « Sécurité » et « Profil » ou adressez-vous à un autre administrateur.
admin-refusal-no-account = Ce compte n’existe pas.
admin-refusal-ambiguous = Plusieurs comptes ont ou ont eu cette adresse. Utilisez un nom d’utilisateur ou un ID.
admin-refusal-former-address = Aucun compte n’a cette adresse actuellement. Pour modifier le compte qui l’avait, utilisez son nom d’utilisateur ou son adresse actuelle.
admin-refusal-unknown-fingerprint = Aucune clé de ce compte n’a cette empreinte. Demandez à la personne de la relire.
admin-refusal-no-invitation = Il n’y a pas d’invitation pour cette adresse.
admin-refusal-never-signed-in = L’invitation n’a pas encore été acceptée.
admin-refusal-no-reminder-needed = Cette personne a déjà un tel facteur.
admin-refusal-administrators-invitation = Cette invitation provient d’un administrateur. Vous pouvez la renvoyer, mais seul un administrateur peut la modifier ou la révoquer.
admin-refusal-no-hardware-token = Aucun jeton matériel ne porte ce numéro de série.
admin-refusal-choose-person = Choisissez une personne.
admin-refusal-no-admin-token = Vous n’avez pas ce jeton d’API. Il a peut-être déjà été révoqué.
admin-refusal-not-token-assignee = Cette personne n’a plus ce jeton.
admin-refusal-token-assigned = Ce jeton est attribué à quelqu’un. Reprenez-le d’abord.
admin-refusal-last-administrator = C’est le dernier administrateur. Attribuez d’abord le rôle à une autre personne et confirmez sa clé.
admin-refusal-no-directory = Aucun annuaire n’est connecté. Pour en connecter un, définissez ldap.url et redémarrez Postern.
admin-refusal-directory-busy = Une synchronisation de l’annuaire est en cours. Réessayez quand elle sera terminée.
admin-refusal-not-linked = Ce compte n’est pas lié à l’annuaire.
admin-refusal-name-from-directory = Ce nom provient de l’annuaire. Modifiez-le dans l’annuaire.
admin-refusal-group-from-directory = L’appartenance au groupe { $name } provient de l’annuaire. Retirez la personne du groupe dans l’annuaire.
admin-refusal-disabled-by-directory = L’annuaire a désactivé ce compte. Activez la personne dans l’annuaire ou dissociez d’abord le compte.
admin-refusal-still-in-directory = Cette personne est toujours active dans l’annuaire. Retirez-la d’abord de l’annuaire ou désactivez plutôt le compte.
directory-read-unreachable = Postern ne peut pas se connecter à l’annuaire. Vérifiez le schéma, l’hôte et le port dans ldap.url, et que le serveur fonctionne.
directory-read-tls = Aucune connexion sécurisée à l’annuaire n’a pu être établie. Vérifiez le certificat du serveur, ldap.url et ldap.ca_file.
directory-read-tls-required = L’annuaire n’accepte les mots de passe qu’avec TLS. Utilisez ldaps:// dans ldap.url.
directory-read-credentials = L’annuaire a refusé les identifiants de Postern. Vérifiez ldap.bind_dn et ldap.bind_password, et que ce compte n’est ni verrouillé ni expiré.
directory-read-base-not-found = La base de la recherche est introuvable. Vérifiez ldap.base_dn, et que ldap.bind_dn peut la lire.
directory-read-group-not-found = Un groupe associé est introuvable dans l’annuaire. Corrigez son DN dans ldap.groups, et vérifiez que ldap.bind_dn peut le lire et que ldap.kind est correct.
directory-read-primary-group = Active Directory ne liste pas les membres d’Utilisateurs du domaine, car c’est le groupe principal de tous. Retirez-le de ldap.groups, puis associez un groupe ordinaire ou ouvrez l’application à tous.
directory-read-state-unreadable = Une entrée n’indique pas si elle est désactivée. Autorisez ldap.bind_dn à lire userAccountControl, excluez l’entrée avec ldap.user_filter ou corrigez ldap.kind.
directory-read-size-limit = L’annuaire n’a envoyé qu’une partie des personnes. Relevez sa limite de taille pour ldap.bind_dn, dans OpenLDAP avec size.prtotal=unlimited.
directory-read-too-many-entries = La recherche trouve plus d’entrées que Postern n’en lit. Restreignez ldap.base_dn ou ldap.user_filter.
directory-read-timeout = L’annuaire n’a pas répondu à temps. Vérifiez le serveur indiqué dans ldap.url, ou restreignez ldap.base_dn ou ldap.user_filter.
directory-read-disconnected = La connexion à l’annuaire a été interrompue. Si cela se reproduit, vérifiez le schéma et le port dans ldap.url, ainsi que le journal du serveur.
directory-read-malformed-answer = La réponse du serveur n’est pas du LDAP valide. Vérifiez l’hôte et le port dans ldap.url.
directory-read-refused = L’annuaire a refusé une requête. Vérifiez les droits de ldap.bind_dn et le journal du serveur.
directory-read-with-detail = { $message } Détails : { $detail }
directory-failure-store = Le stockage de Postern a échoué pendant la synchronisation. Le journal en indique la cause. La prochaine synchronisation reprendra le travail.
directory-conflict-has-role = Le compte qui a cette adresse a un rôle. Ne les liez que si l’entrée désigne la même personne.
directory-conflict-recreated = Le compte qui a cette adresse appartenait à une entrée qui n’existe plus. Ne les liez que si la nouvelle entrée désigne la même personne. Le compte conserve ses méthodes de connexion.
directory-conflict-shared-address = Plusieurs entrées ont cette adresse. Corrigez-la dans l’annuaire ou liez l’entrée à laquelle elle appartient.
directory-conflict-unverified-address = Le compte qui a cette adresse ne l’a pas vérifiée. Ne les liez que si l’entrée désigne la même personne.
directory-conflict-address-taken = Le compte qui a cette adresse est lié à une autre entrée. Corrigez l’adresse dans l’annuaire ou dissociez ce compte.
directory-conflict-address-reserved = Cette adresse est réservée au compte qui l’avait. Libérez l’adresse ou attribuez-en une autre à l’entrée.
directory-problem-last-administrator = Cette personne est partie mais reste le dernier administrateur, son compte reste donc actif. Attribuez le rôle à une autre personne et confirmez sa clé.
directory-problem-not-applied = La modification n’a pas pu être appliquée, par exemple parce que le compte a changé pendant la synchronisation. La prochaine synchronisation réessaiera.
directory-problem-no-id = L’entrée n’a pas d’identifiant stable. Vérifiez ldap.kind, et que ldap.bind_dn peut lire entryUUID ou objectGUID.
directory-problem-duplicate-id = Une autre entrée a le même identifiant, les deux sont donc ignorées.
directory-problem-too-many-groups = Un compte peut appartenir à 32 groupes au plus, certains sont donc omis. Associez moins de groupes dans ldap.groups.
directory-problem-no-address = L’entrée n’a pas d’adresse e-mail valide. Ajoutez-en une, vérifiez que ldap.bind_dn peut lire mail, ou excluez l’entrée avec ldap.user_filter.
directory-problem-invalid-name = Le nom est trop long ou contient des caractères non autorisés, il n’est donc pas utilisé.
directory-problem-different-user-name = Le nom d’utilisateur dans Postern diffère de l’uid ou du sAMAccountName de l’entrée. Une connexion RADIUS sous le nom de l’entrée échoue, ou vérifie le code d’une autre personne. Renommez l’entrée ou, avant sa première connexion, invitez de nouveau la personne avec le nom d’utilisateur de l’entrée.
admin-refusal-test-email-failed = L’e-mail de test n’a pas été envoyé : { $reply }
admin-refusal-too-many-test-emails = Vous avez envoyé trop d’e-mails de test. Prochain essai : { $time }.
admin-refusal-too-many-emails = Trop d’invitations ou de rappels pour cette boîte aux lettres. Prochain essai : { $time }.
admin-refusal-too-many = Un compte peut avoir au plus 32 groupes, 5 jetons matériels et 10 jetons d’API.
admin-refusal-invalid-file = Rien n’a été enregistré. Corrigez ces problèmes, puis réessayez :
admin-refusal-audit-log = Le journal d’audit a été modifié ou endommagé :
admin-refusal-address-taken = Un compte existe déjà avec cette adresse.
admin-refusal-address-not-reserved = Ce n’est pas une ancienne adresse réservée.
admin-refusal-other = La requête a été refusée ({ $code }).

## OpenID Connect: what people see

oidc-returning = Retour vers { $name }
    .text = Si rien ne se passe, utilisez le bouton.
oidc-completed = Connexion réussie
    .text = Votre connexion à { $name } est déjà établie.
oidc-confirm = Se connecter à { $name } ?
    .program = Un programme de cet appareil demande à utiliser votre compte. Ne continuez que si vous venez de lancer vous-même cette connexion dans { $name }.
    .continue = Continuer avec { $address }
oidc-bad-request = Ce lien de connexion ne fonctionne pas
    .text = L’application d’où vous venez n’est pas configurée correctement, ou le lien est incomplet. Si cela se reproduit, contactez { $contact } en indiquant cette erreur : { $error }.

## OpenID Connect: what operators see

application-expects-name = Ce champ accepte jusqu’à 40 caractères.
application-expects-redirect-uris = Ce champ accepte jusqu’à 10 URI complètes, sans caractère générique ni fragment : https, http sur localhost ou le schéma d’une application native. Pour http sur un réseau privé, activez allow_http (--allow-http).
application-expects-url = Ce champ accepte une URL http ou https complète.
application-expects-level = Ce champ accepte 1, 2 ou 3.
application-expects-fresh = Ce champ accepte une durée de 30s à 30d, par exemple 10m.
application-expects-who = Ce champ accepte jusqu’à 50 entrées, chacune étant une adresse e-mail, @domain, group:name ou everyone.
application-expects-algorithm = Ce champ accepte RS256 ou ES256.
application-expects-description = Ce champ accepte jusqu’à 200 caractères sur une ligne.
application-expects-level-from = Ce champ accepte une date future, par exemple 2027-03-22, avec un niveau plus strict que le niveau actuel.
application-expects-radius-clients = Ce champ accepte 1 à 50 adresses IP ou plages, par exemple 192.0.2.7 ou 10.0.0.0/24.
application-expects-radius-level = RADIUS est toujours de niveau 2 : il transmet un code, mais pas une clé d’accès.
application-expects-radius-secret = Ce champ exige au moins 32 caractères.
application-expects-hosts = Ce champ accepte 1 à 10 hôtes, par exemple wiki.example.org, sans schéma, port ni caractère générique.
application-expects-paths = Ce champ accepte jusqu’à 20 règles.
application-expects-path-rule = La règle pour { $path } exige un préfixe littéral tel que /admin, des méthodes en majuscules, et soit public, soit des valeurs valides pour who, level et fresh.
application-expects-path-order = Une règle précédente prend des requêtes à la règle pour { $path }. Placez les chemins précis en premier.
application-expects-path-below-root = Une règle pour / remplacerait les paramètres de l’application elle-même. Elle ne peut être que publique, après les chemins qui restent protégés.
application-expects-public = Ce champ ne peut pas être modifié. Ajoutez plutôt une autre application.
application-expects-scopes = Ce champ accepte profile, email, groups et offline_access.
application-expects-refresh-lifetime = Ce champ accepte une durée de 1h à 365d, par exemple 90d.
application-expects-other-connection = Ce champ relève d’un autre type d’intégration. Une application a soit des hôtes, soit des URI de redirection, soit des clients RADIUS.
application-host-outside-cookie-domains = L’hôte { $host } n’est pas couvert par gate.cookie_domains. Ajoutez son domaine à ce paramètre.
application-host-of-portal = L’hôte { $host } est celui de Postern lui-même.
application-host-in-rules-file = L’hôte { $host } est couvert par gate.rules_file. Un hôte figure soit dans ce fichier, soit dans une application enregistrée.
application-radius-client-taken = L’adresse source { $client } appartient à l’application { $name }.
application-warning-radius-client = Ses requêtes restent sans réponse.
application-warning-radius-off = Postern n’écoute pas les requêtes RADIUS. Définissez radius.address et redémarrez-le.
application-warning-message-authenticator = Les requêtes sans Message-Authenticator reçoivent une réponse. Gardez-les sur un réseau privé.
application-host-taken = L’hôte { $host } appartient à l’application { $name }.
application-warning-host = Personne n’y est autorisé tant que ce problème n’est pas résolu.
application-warning-strangers = Tous les comptes sont autorisés, et n’importe qui peut en créer un (sign_up).
application-warning-nobody = Personne n’est autorisé.
application-warning-level-3 = Toute personne dont sign_up autorise l’adresse peut créer un compte et ajouter une clé. Pour le niveau 3, n’autorisez que des groupes.
application-warning-http = Les URI de redirection peuvent utiliser http sur un réseau privé, où les codes circulent en clair (allow_http).
application-warning-unknown-group = Le groupe { $group } n’existe pas, et n’autorise donc personne.
application-warning-previous-secret = L’ancien secret fonctionne encore. Supprimez-le dès que l’application utilise le nouveau.
application-warning-opened-path = Une règle précédente rend { $path } public pour certaines méthodes. Placez les chemins précis en premier.
admin-applications = Applications
admin-application-read-only = Cette application est définie dans un fichier de configuration ou par la démo, et ne peut pas être modifiée ici.
admin-group-created = Le groupe { $name } n’existait pas et a été créé.
admin-refusal-no-application = Cette application n’existe pas.
admin-refusal-application-name = Une autre application porte ce nom.
admin-refusal-gate-needs-https = Une application derrière un proxy exige un public_origin en https, à cause du cookie. Pour le développement, voir « postern dev-cert ».
admin-refusal-no-secret = Cette application n’a pas de secret.
admin-refusal-previous-secret = L’application a deux secrets. Supprimez d’abord l’ancien.
admin-refusal-application-changed = Rien n’a été enregistré, car l’application a été modifiée depuis l’ouverture de cette page. Voici ses paramètres actuels.
admin-refusal-changed-since-preview = Rien n’a été enregistré, car le résultat serait différent de celui qui était affiché. Vérifiez-le à nouveau.
admin-refusal-no-previous-secret = L’application n’a pas d’ancien secret.
admin-refusal-no-group = Le groupe { $name } n’existe pas. Vérifiez le nom, ou créez d’abord le groupe.
admin-refusal-no-group-chosen = Choisissez un groupe.
admin-refusal-group-deleted = Ce groupe n’existe plus.
admin-refusal-group-name = Le groupe { $name } existe déjà.
admin-refusal-group-in-use = Des applications autorisent ce groupe : { $applications }. Modifiez-les d’abord.
admin-refusal-group-in-file = Un fichier de configuration mentionne le groupe { $name }. Modifiez d’abord le fichier.
admin-refusal-too-many-groups = Il ne peut pas y avoir plus de { $count } groupes.
admin-refusal-too-many-applications = Vous pouvez enregistrer au plus { $count } applications.

## Console: frame and components

console-title = Console d’administration
console-your-applications = Vos applications
console-leave = Quitter la console
console-overview = Vue d’ensemble
console-people = Personnes
console-groups = Groupes
console-applications = Applications
console-audit-log = Journal d’audit
console-hardware-tokens = Jetons matériels
console-api-tokens = Jetons d’API
console-settings = Paramètres
console-breadcrumb = Fil d’Ariane
console-tabs = Sections
console-cancel = Annuler
console-search = Rechercher
console-remove-filter = { $name } : retirer ce filtre
console-first-page = Première page
console-next = Suivant
console-range = { $first } à { $last } sur { $total }
console-names-and-others =
    { $count ->
        [0] { $names }
        [one] { $names } et { $number } autre
       *[other] { $names } et { $number } autres
    }
console-more = Plus
console-actions = Actions
console-name = Nom
console-edit = Modifier
console-save = Enregistrer
console-show-all = Tout afficher
console-never = Jamais
console-copy = Copier : { $name }
console-copied = Copié
console-not-copied = Non copié. Sélectionnez le texte.
console-email = E-mail
console-email-address = Adresse e-mail
console-person = Personne
console-group = Groupe
console-app = Application
console-status = Statut
console-level = Niveau
console-required-level = Niveau requis
console-strongest-method = Méthode la plus forte
console-who = Qui
console-access = Accès
console-type = Type
console-description = Description
console-details = Détails
console-activity = Activité
console-all = Tout
console-export = Exporter
console-delete = Supprimer
console-check = Vérifier
console-back-to = Retour à { $name }
console-search-people = Nom ou e-mail
console-open-audit-log = Ouvrir dans le journal d’audit
console-check-mail-server = Vérifier le serveur de messagerie
console-needs-email-code = Code par e-mail requis d’abord
console-needs-second-factor = Second facteur requis
console-needs-passkey = Clé d’accès requise
console-needs-authenticator = Application d’authentification requise
console-action-on = { $action } : { $name }

## Console: overview

console-overview-show-people = Afficher les personnes
console-to-overview = Aller à la vue d’ensemble
console-cannot-show = Cette page ne peut pas être affichée
console-finish-setting-up = Terminer la configuration
console-steps-done = { $done } sur { $total }
console-step-test-email = Envoyer un e-mail de test
console-step-application = Ajouter une application
console-step-administrator = Nommer un second administrateur
console-step-backups = Planifier les sauvegardes
console-hide-checklist = Masquer la liste des étapes
console-checklist-hidden = La liste des étapes est masquée pour tous les administrateurs.
console-percent = { $percent } %
console-figure-active = Personnes actives
    .invited =
        { $count ->
            [0] Aucune invitation en attente
            [one] { $number } autre invitée
           *[other] { $number } autres invitées
        }
console-figure-passkey = Avec clé d’accès
    .share =
        { $count ->
            [one] { $part } sur { $number } personne
           *[other] { $part } sur { $number } personnes
        }
console-figure-sign-ins = Connexions en { $count } jours
console-figure-passkey-applications =
    { $count ->
        [0] Aucune n’exige de clé d’accès
        [one] { $count } exige une clé d’accès
       *[other] { $count } exigent une clé d’accès
    }
console-sign-in-count =
    { $count ->
        [one] { $number } connexion
       *[other] { $number } connexions
    }
console-failed-attempts =
    { $count ->
        [one] { $number } échec
       *[other] { $number } échecs
    }
console-daily-sign-ins = Connexions par jour
console-last-days = { $count } derniers jours
console-no-sign-ins = Personne ne s’est connecté pendant cette période
console-series-signed-in = Réussies
console-series-failed = Échecs
console-show-table = Afficher le tableau
console-show-chart = Afficher le graphique
console-day-utc = Jour (UTC)
console-chart-summary = Diagramme en barres par jour. Au total : { $sign_ins }, { $failures }.
console-enrolment = Méthodes de connexion
    .note =
        { $count ->
            [one] La plus forte, pour { $number } personne active
           *[other] La plus forte, pour { $number } personnes actives
        }
    .nobody = Aucune personne active pour le moment
    .passkey = Résiste à l’hameçonnage
    .second-factor = Application ou jeton matériel
    .email = Sans second facteur
console-health = État
console-health-up = Fonctionne
console-health-store-down = Ne répond pas
console-health-mail-down = Les e-mails ne peuvent pas être envoyés
console-health-storage = Stockage
console-health-email = E-mail
    .none = Aucun depuis 24 heures
console-health-audit-log = { $percent } % de sa limite
console-health-backups = Sauvegarde
    .made-ago = Effectuée { $ago }
    .made-on = Effectuée le { $day }
    .none = Aucune pour le moment
    .unscheduled = Non planifiée
console-attention = À traiter
    .none = Rien à signaler
console-problem-store = Le stockage est en panne
    .text = Il est peut-être plein ou en lecture seule. Le journal du serveur indique la cause.
console-problem-mail = Le serveur de messagerie est en panne
    .text = Les codes de connexion et les invitations ne partent pas.
console-problem-sample-history = L’historique de l’entreprise fictive n’est plus à jour
    .text = Il s’arrête le { $day }. Une réinitialisation le prolonge jusqu’à aujourd’hui.
console-problem-rejected =
    { $count ->
        [one] Une invitation a été rejetée
       *[other] { $number } invitations ont été rejetées
    }
    .correct = Corriger l’adresse
    .reply = Voir la réponse du serveur
console-problem-not-enrolled =
    { $count ->
        [one] { $number } personne n’a pas de second facteur
       *[other] { $number } personnes n’ont pas de second facteur
    }
    .action = Envoyer un rappel
console-problem-administrator = Il n’y a qu’un administrateur
    .text = Si sa clé est perdue, il ne reste que la ligne de commande.
    .choose = En choisir un autre
    .unconfirmed = Le rôle de { $name } exige une clé confirmée.
    .confirm = Confirmer une clé
console-problem-backup = Il n’y a pas encore de sauvegarde
    .hours = La dernière sauvegarde date de { $count } heures
    .days = La dernière sauvegarde date de { $count } jours
    .text = Cherchez « backup failed » dans le journal du serveur.
console-problem-audit-log = Le journal d’audit est presque plein
    .text = À la limite, les événements les plus anciens sont supprimés. Augmentez audit.max_bytes pour en garder plus.
    .redis = À la limite, les événements les plus anciens sont supprimés. Augmentez maxmemory dans Redis pour en garder plus.
    .action = Exporter les événements

## Console: people

console-people-status =
    .active = Actif
    .invited = Invité
    .disabled = Désactivé
    .not-enrolled = Sans second facteur
    .has-role = A un rôle
    .rejected = Invitation rejetée
console-people-in-group = Groupe : { $name }
console-people-at-level = Niveau : { $name }
console-people-sort = Trier par nom
    .address = Trier par e-mail
    .status = Trier par statut
    .level = Trier par niveau
    .last-sign-in = Trier par dernière connexion
    .newest = Plus récents d’abord
console-people-last-sign-in = Dernière connexion
console-people-valid-until = Valable jusqu’au { $day }
console-people-expired-on = Expirée le { $day }
console-people-invitation-revoked = Révoquée
console-people-invitation-not-sent = Non envoyée
console-people-total =
    { $count ->
        [one] { $number } personne
       *[other] { $number } personnes
    }
console-people-range = { $first } à { $last } sur { $count } personnes
console-people-none = Aucune personne pour le moment
    .text = Les personnes apparaissent ici dès leur invitation.
console-people-no-match = Aucun résultat
    .button = Afficher tout le monde
console-people-actions-for = Actions pour { $name }
console-people-open = Afficher les détails
console-people-selection = Sélection
console-people-select = Sélectionner { $name }
console-people-select-all = Tout sélectionner ({ $count })
console-people-selected = Sélection : { $count }
console-people-clear-selection = Annuler la sélection
console-bulk-add-group = Ajouter à un groupe
    .question =
        { $count ->
            [one] Ajouter { $count } personne à { $group } ?
           *[other] Ajouter { $count } personnes à { $group } ?
        }
    .question-any =
        { $count ->
            [one] Ajouter { $count } personne à un groupe ?
           *[other] Ajouter { $count } personnes à un groupe ?
        }
    .text = Les membres ont accès aux applications qui autorisent ce groupe.
    .summary =
        { $count ->
            [one] { $count } personne a été ajoutée à { $group }.
           *[other] { $count } personnes ont été ajoutées à { $group }.
        }
    .result = Ajout effectué
console-bulk-remove-group = Retirer d’un groupe
    .question =
        { $count ->
            [one] Retirer { $count } personne de { $group } ?
           *[other] Retirer { $count } personnes de { $group } ?
        }
    .question-any =
        { $count ->
            [one] Retirer { $count } personne d’un groupe ?
           *[other] Retirer { $count } personnes d’un groupe ?
        }
    .text = L’accès aux applications qui ne dépend que de ce groupe prend fin.
    .summary =
        { $count ->
            [one] { $count } personne a été retirée de { $group }.
           *[other] { $count } personnes ont été retirées de { $group }.
        }
    .result = Retrait effectué
console-bulk-resend =
    .question =
        { $count ->
            [one] Renvoyer l’invitation à { $count } personne ?
           *[other] Renvoyer l’invitation à { $count } personnes ?
        }
    .text = Le nouveau lien est valable { $days } jours. Les liens précédents cessent de fonctionner.
    .summary =
        { $count ->
            [one] Une invitation est en cours d’envoi à { $count } personne.
           *[other] Une invitation est en cours d’envoi à { $count } personnes.
        }
    .result = Invitation en cours d’envoi
console-bulk-send =
    .question =
        { $count ->
            [one] Envoyer une invitation à { $count } personne ?
           *[other] Envoyer une invitation à { $count } personnes ?
        }
    .text = Le lien est valable { $days } jours.
console-bulk-revoke =
    .question =
        { $count ->
            [one] Révoquer l’invitation de { $count } personne ?
           *[other] Révoquer les invitations de { $count } personnes ?
        }
    .text = Les groupes sont retirés. La connexion n’est possible qu’après une nouvelle invitation.
    .summary =
        { $count ->
            [one] L’invitation de { $count } personne a été révoquée.
           *[other] Les invitations de { $count } personnes ont été révoquées.
        }
    .result = Révoquée
console-bulk-remind =
    .question =
        { $count ->
            [one] Rappeler à { $count } personne d’ajouter un second facteur ?
           *[other] Rappeler à { $count } personnes d’ajouter un second facteur ?
        }
    .text = Un e-mail demande d’ajouter une clé d’accès ou une application d’authentification.
    .summary =
        { $count ->
            [one] Un rappel est en cours d’envoi à { $count } personne.
           *[other] Un rappel est en cours d’envoi à { $count } personnes.
        }
    .result = Rappel en cours d’envoi
console-bulk-disable =
    .question =
        { $count ->
            [one] Désactiver { $count } personne ?
           *[other] Désactiver { $count } personnes ?
        }
    .text = Les sessions prennent fin et la connexion devient impossible. Les mots de passe d’application, jetons et invitations cessent de fonctionner. Les méthodes et les groupes sont conservés : vous pourrez réactiver ces comptes.
    .summary =
        { $count ->
            [one] { $count } personne a été désactivée.
           *[other] { $count } personnes ont été désactivées.
        }
    .result = Compte désactivé
console-bulk-choose-group = Choisir un groupe
console-bulk-no-groups = Créez d’abord un groupe
console-bulk-affected = Personnes concernées
console-bulk-skipped =
    { $count ->
        [one] { $number } personne ignorée
       *[other] { $number } personnes ignorées
    }
    .already-member = Déjà dans le groupe.
    .not-member = N’est pas dans le groupe.
    .disabled = Le compte est désactivé.
    .accepted = A accepté l’invitation.
    .revoked = L’invitation a été révoquée.
    .own-account = C’est votre propre compte.
    .has-role = A un rôle : seul un administrateur peut le faire.
    .directory-group = L’appartenance à ce groupe provient de l’annuaire.
    .already-sent = Une invitation lui a déjà été envoyée.
    .not-sent = Aucune invitation ne lui a encore été envoyée.
console-bulk-remaining = Il en reste { $count }. Vous pourrez continuer après cette étape.
console-bulk-nothing-to-do = Cela ne changerait rien pour ces personnes.
console-bulk-nothing-changed = Rien n’a été modifié.
console-bulk-nobody = Aucune sélection
    .text = Sélectionnez des personnes dans la liste, puis une action
console-bulk-result = Résultat
console-bulk-back = Retour aux personnes
console-bulk-continue = Continuer avec les autres
console-invite = Inviter
    .button = Envoyer l’invitation
console-invite-name = Nom (facultatif)
console-invite-user-name = Nom d’utilisateur (facultatif)
    .hint = Il ne peut plus être modifié après la première connexion. Par défaut, il est tiré de l’adresse e-mail.
console-invite-language = Langue de l’e-mail
console-invite-many = Beaucoup de personnes ?
    .text = Invitez en une fois toutes les personnes d’un fichier. Un aperçu s’affiche d’abord.
console-release = Libérer une adresse réservée
    .question = L’adresse a appartenu à quelqu’un d’autre ?
    .text = Les anciennes adresses restent réservées pour que personne n’hérite de leurs accès.
    .warning = Un nouveau compte pourra alors avoir cette adresse. Les applications qui identifient les personnes par leur adresse risquent de lui donner les données de l’ancien compte.
    .done = L’adresse { $address } a été libérée.
console-import = Importer un CSV
    .preview = Aperçu
    .question =
        { $count ->
            [one] Inviter { $number } personne ?
           *[other] Inviter { $number } personnes ?
        }
    .lede = Rien n’a encore été enregistré ni envoyé.
    .send =
        { $count ->
            [one] Envoyer { $number } invitation
           *[other] Envoyer { $number } invitations
        }
console-import-file = Fichier CSV
    .hint = Jusqu’à { $count } personnes. Le fichier doit être en UTF-8.
console-import-groups = Groupes pour toutes les personnes du fichier
console-import-format = Format du fichier
    .columns = La première ligne nomme les colonnes : « email » et, au besoin, « name » et « language ».
    .all-columns = La première ligne nomme les colonnes : « email » et, au besoin, « name », « groups », « username » et « language ».
    .exports = Les exports de Google Workspace et de Microsoft Entra fonctionnent tels quels.
console-import-nobody = Aucune personne à inviter
    .button = Choisir un autre fichier
console-import-counts = Nouvelles : { $new }. Déjà invitées : { $again }.
console-import-new = Nouveau
console-import-again = Déjà invité
console-import-external = Hors des domaines de votre organisation. Vérifiez l’orthographe : { $addresses }
console-import-new-groups = Groupes qui seront créés
console-import-removed-groups = Groupes retirés aux personnes déjà invitées
console-import-ignored-columns = Colonnes ignorées
console-import-already-invited =
    { $count ->
        [one] { $number } personne a déjà cette invitation.
       *[other] { $number } personnes ont déjà cette invitation.
    }
console-people-level-or-invitation = Niveau ou invitation
console-people-add-administrator = Pour ajouter un administrateur, ouvrez la page d’une personne et choisissez « Plus », puis « Attribuer un rôle ». Si elle n’est pas dans la liste, invitez-la d’abord.
console-invite-person = Inviter une personne

## Console: a person

console-person-never-signed-in = Aucune connexion
console-person-last-active = Dernière activité : { $time }
console-person-details =
    .created = Création
    .inviter = Invitation de
    .former-addresses = Anciennes adresses
    .id = ID
console-person-no-groups = Dans aucun groupe
console-person-can-sign-in = { $name } peut se connecter.
    .passkey = Une clé d’accès est configurée.
    .key = Il lui faut un code par e-mail et un second facteur.
    .second-factor = Le compte a un second facteur, mais pas de clé d’accès.
    .email = Le compte n’a pas de second facteur.
    .recovery-code = Il ne lui reste que des codes de récupération.
    .trusted-browser = Seul un navigateur de confiance fonctionne.
    .recovery-link = Seul le lien de récupération fonctionne.
console-person-may-have-trouble = { $name } peut avoir du mal à se connecter.
    .works = Ce qui reste possible : { $methods }.
console-person-cannot-sign-in = { $name } ne peut pas se connecter.
console-person-method = clé d’accès
    .second-factor = code par e-mail avec second facteur
    .recovery-code = code de récupération
    .trusted-browser = navigateur de confiance
    .email = code par e-mail
    .recovery-link = lien de récupération
    .invitation = invitation
console-reason-disabled = Le compte est désactivé.
    .operator = Le compte a été désactivé manuellement.
    .entry-disabled = L’annuaire a désactivé le compte, car l’entrée est désactivée ou a expiré. Activez la personne dans l’annuaire.
    .entry-missing = L’annuaire a désactivé le compte, car l’entrée a disparu. Rétablissez-la dans l’annuaire, ou dissociez le compte puis activez-le.
console-reason-invited = L’invitation est valable jusqu’au { $time }.
console-reason-invitation-not-sent = Aucune invitation n’a encore été envoyée.
console-reason-invitation-expired = L’invitation a expiré.
console-reason-invitation-revoked = L’invitation a été révoquée.
console-reason-waits = Après des tentatives infructueuses, la méthode « { $method } » est bloquée jusqu’au { $time }.
console-reason-application-waits = Après des codes erronés, { $name } refuse ses codes jusqu’au { $time }.
console-reason-application-locked = Après { $count } codes erronés, son accès à { $name } est bloqué.
console-reason-locked = Après { $count } tentatives infructueuses, la méthode « { $method } » est bloquée.
console-reason-recovery-link-needed = Plus aucun second facteur ne fonctionne : il faut un lien de récupération.
console-reason-recovery-link-issued = Un lien de récupération est valable jusqu’au { $time }.
console-reason-suspended = Des méthodes sont suspendues après le signalement « Ce n’était pas moi ». La personne les examine sur sa page « Sécurité ».
console-reason-unsupported = Cette installation ne prend plus en charge « { $method } ».
console-reason-damaged = Les données de « { $method } » sont endommagées. Supprimez cette méthode.
console-reason-other-host = « { $method } » ne fonctionne que sur l’ancien hôte du portail, { $host }.
console-reason-cloned = Une clé a été refusée, car il en existe peut-être une copie. Remplacez-la.
console-reason-approved-key = Les applications qui exigent une clé d’accès restent fermées jusqu’à l’ajout et l’approbation d’une nouvelle clé.
console-reason-role-key = Son rôle ne fonctionnera qu’avec une clé confirmée.
console-reason-address-not-verified = Un administrateur a saisi cette adresse. Aucune application ne s’ouvre avant la saisie d’un code envoyé à celle-ci.
console-reason-second-factor = Le portail exige un second facteur, que la personne doit d’abord ajouter.
console-reason-no-recovery-codes = Tous les codes de récupération ont été utilisés.
console-reason-longer-codes = Après de nombreuses tentatives infructueuses, les codes par e-mail comportent 8 chiffres.
console-reason-limit = Trop de codes ont été demandés pour cette adresse. Un nouveau navigateur n’en obtient aucun avant le { $time }.
    .portal = Le portail a atteint sa limite horaire d’e-mails. Un nouveau navigateur n’obtient aucun code avant le { $time }.
    .browser = L’un de ses navigateurs a demandé trop de codes et n’en obtient aucun avant le { $time }.
    .network = Le réseau de sa dernière connexion a demandé trop de codes. Un nouveau navigateur n’y en obtient aucun avant le { $time }.
console-reason-sessions = Le réseau de sa dernière connexion a ouvert trop de sessions et doit attendre jusqu’au { $time }.
console-reason-mail-down = Aucun e-mail ne peut être envoyé, car le serveur de messagerie ne fonctionne pas : { $reply }
console-reason-email-rejected = Le serveur de messagerie a rejeté le dernier e-mail envoyé à cette adresse : { $reply }
console-reason-email-delayed = Le dernier e-mail destiné à cette adresse n’a pas encore pu être envoyé : { $reply }
console-reason-email-expired = Le dernier e-mail destiné à cette adresse n’a pas pu être envoyé à temps.
console-reason-store = Les connexions peuvent échouer pour tout le monde, car le stockage a un problème : { $problem }
console-person-methods = Méthodes de connexion
    .none = Sans second facteur
console-person-assign-token = Attribuer un jeton matériel
console-person-token = Jeton matériel { $serial }
    .waiting = Attribué, mais pas encore confirmé par la personne
console-person-recovery-codes = Codes de récupération
    .left = Restants : { $count }
console-person-factor = Ajout le { $time }
    .provider = Fournisseur déclaré : { $provider }
    .suspended = Suspendue
    .not-approved = Non approuvée
    .confirmed = Confirmée pour le rôle
    .not-confirmed = Non confirmée pour le rôle
console-person-applications = Peut en ouvrir { $allowed } sur { $total }
    .none = Aucune application pour le moment
console-person-allowed = Autorisé
    .public = Accès public
    .everyone = Autorisé pour tous les comptes
    .through = Autorisé via { $group }
    .address = Autorisé par l’adresse e-mail
    .domain = Autorisé via le domaine { $domain }
console-person-refused = Non autorisé
    .group = Pas dans { $group }
    .groups = Pas dans { $groups } ni dans { $last }
    .no-rule = Aucune règle ne couvre l’URL
    .disabled = Compte désactivé
console-person-needs =
    .factor-from = Second facteur requis à partir du { $day }
    .passkey-from = Clé d’accès requise à partir du { $day }
console-person-check-url = Vérifier une URL
    .hint = Derrière un proxy inverse, un chemin peut avoir sa propre règle.
console-person-devices = Appareils
    .none = Aucun appareil connecté
console-person-programs = Accès des programmes
    .api-token = Jeton d’API « { $name } »
    .app-passwords = Mots de passe d’application : { $count }
console-person-activity =
    .recent = Activité récente
    .none = Aucune activité pour le moment
    .hint = Ceci est le journal d’activité de la personne. Les applications ouvertes et les changements de groupes figurent dans le journal d’audit.
console-person-unlock = Débloquer
    .done = Les tentatives infructueuses de { $name } ont été remises à zéro.
console-person-remind = Envoyer un rappel
    .done = Un rappel est en cours d’envoi à { $address }.
console-person-resend = Renvoyer l’invitation
    .done = Une nouvelle invitation est en cours d’envoi à { $address }.
console-person-send = Envoyer l’invitation
    .done = Une invitation est en cours d’envoi à { $address }.
console-person-invite-again = Inviter de nouveau
console-person-revoke-invitation = Révoquer l’invitation
    .question = Révoquer l’invitation de { $name } ?
    .text = Son lien cesse de fonctionner. La personne ne pourra se connecter qu’après une nouvelle invitation.
    .done = L’invitation de { $name } a été révoquée.
console-person-remove-factor = Supprimer
    .question = Supprimer « { $method } » pour { $name } ?
    .kept = Il lui reste : { $methods }.
    .last-key = C’est sa dernière clé approuvée. Les applications qui exigent une clé d’accès restent fermées jusqu’à l’approbation d’une nouvelle clé.
    .role = Son rôle cesse de fonctionner jusqu’à la confirmation d’une autre clé.
    .text = Les sessions qui ont utilisé cette méthode sont fermées, et aucun navigateur ne reste de confiance. La personne est informée par e-mail.
    .done = La méthode « { $method } » de { $name } a été supprimée.
console-person-only-factor = C’est le seul second facteur de { $name }. Sans lui, aucune connexion n’est possible tant que vous n’avez pas créé un lien de récupération.
    .with-codes = C’est le seul second facteur de { $name }. Sans lui, il faudra un code ou un lien de récupération pour se connecter.
console-person-locked-out = Ensuite, { $name } ne pourra pas se connecter tant que vous n’aurez pas créé un lien de récupération.
console-person-reset-factors = Supprimer toutes les méthodes
    .question = Supprimer toutes les méthodes de connexion de { $name } ?
    .methods = Seront supprimés : { $methods }.
    .done = Toutes les méthodes de connexion de { $name } ont été supprimées.
console-person-access-ends = Toutes les sessions sont fermées et tous les mots de passe d’application sont révoqués.
console-person-sign-out = Déconnecter
    .question = Déconnecter { $name } de { $device } ?
    .text = L’appareil a été utilisé en dernier depuis { $network }. Sa session est fermée et il n’est plus de confiance.
    .applications = Il perd l’accès à { $names }.
    .done = L’appareil de { $name } a été déconnecté.
console-person-end-sessions = Déconnecter partout
    .question = Déconnecter { $name } partout ?
    .text = Toutes les sessions sont fermées, et aucun navigateur ne reste de confiance. Les méthodes de connexion et les mots de passe d’application continuent de fonctionner.
    .tokens = Jetons d’API révoqués
    .done = Toutes les sessions de { $name } ont été fermées.
console-person-disable = Désactiver
    .question = Désactiver { $name } ?
    .text = La personne ne peut plus se connecter. Ses sessions, mots de passe d’application et clés d’API cessent aussitôt de fonctionner.
    .invited = Son invitation est révoquée.
    .kept = Le compte garde ses méthodes, ses groupes et son historique, et vous pouvez le réactiver. Son adresse ne peut pas servir à créer un autre compte.
    .done = Le compte de { $name } a été désactivé.
    .directory = L’annuaire a déjà désactivé le compte. Si vous le désactivez aussi, il reste désactivé quand l’annuaire réactive la personne.
console-person-enable = Activer
    .question = Activer { $name } ?
    .text = La personne peut se reconnecter et ses clés d’API fonctionnent à nouveau. Les anciennes sessions et les anciens mots de passe d’application ne sont pas rétablis.
    .invited = La personne ne s’est jamais connectée : il lui faudra une nouvelle invitation.
    .done = Le compte de { $name } a été activé.
    .directory = L’annuaire a lui aussi désactivé le compte. Celui-ci reste désactivé jusqu’à ce que l’annuaire active la personne.
    .done-still-disabled = Le compte de { $name } reste désactivé jusqu’à ce que l’annuaire active la personne.
console-person-delete = Supprimer le compte
    .question = Supprimer le compte de { $name } ?
    .warning = Cette action est irréversible. En cas de départ, désactivez plutôt le compte.
    .text = Le compte est supprimé avec ses méthodes, ses groupes et ses sessions, et ses clés d’API sont suspendues. Le journal d’audit conserve ses événements.
    .done = Le compte de { $name } a été supprimé.
    .impossible = Le compte de { $name } ne peut pas encore être supprimé
console-from-directory = Provient de l’annuaire
console-person-directory = Annuaire
    .entry = Entrée
    .id = ID de l’entrée
    .enabled = Active
    .disabled = Désactivée ou expirée
    .missing = Introuvable
    .groups = Depuis l’annuaire : { $names }
console-person-proposal = L’annuaire indique une autre adresse pour cette personne : { $address }. Elle s’applique dès que la personne ou un administrateur la confirme.
    .review = Vérifier l’adresse
    .question = Modifier l’adresse de { $name } ?
    .warning = Les personnes peuvent parfois modifier leur propre entrée dans l’annuaire. Vérifiez auprès de la personne que cette adresse est la sienne.
    .new-address = La nouvelle adresse est { $address }.
    .second-factor = La connexion exige toujours son second facteur.
    .no-second-factor = { $name } n’a pas de second facteur. Quiconque lit la nouvelle boîte mail obtient donc le compte et ses groupes.
console-person-unlink = Dissocier de l’annuaire
    .question = Dissocier { $name } de l’annuaire ?
    .warning = L’annuaire ne désactivera plus ce compte au départ de la personne.
    .text = Le compte garde son nom et ses groupes, que vous gérez désormais ici.
    .disabled = Il reste désactivé jusqu’à ce que vous l’activiez.
    .entry = Tant que l’annuaire contient une entrée avec cette adresse, les prochaines synchronisations peuvent proposer de l’associer de nouveau.
    .done = Le compte de { $name } a été dissocié de l’annuaire.
console-person-own-account = Il s’agit de votre propre compte.
console-person-loses-applications = La personne perd l’accès à { $names }.
console-person-loses-groups = La personne est retirée de { $names }.
console-person-loses-api-tokens = { $count ->
            [one] Son jeton d’API est révoqué.
           *[other] Ses { $count } jetons d’API sont révoqués.
        }
console-person-loses-issued = Les invitations en attente et les liens de récupération que la personne a émis cessent de fonctionner.
console-person-recovery = Créer un lien de récupération
    .question = Créer un lien de récupération pour { $name } ?
    .warning = Vérifiez d’abord qui fait la demande, par exemple en visioconférence.
    .text = Avec le lien et un code par e-mail, { $name } peut se connecter une fois et ajouter une nouvelle méthode. Ses autres sessions sont alors fermées et ses mots de passe d’application révoqués.
    .lost = Méthodes perdues à supprimer
    .lost-hint = Elles cessent aussitôt de fonctionner, tout comme les sessions qui les ont utilisées.
console-person-recovery-link = Lien de récupération
    .title = Transmettez ce lien à { $name }
    .text = Il ne sert qu’une fois, reste valable { $hours } heures et ne sera plus affiché. Ne l’envoyez pas à la messagerie du compte.
    .removed = Méthodes supprimées : { $methods }.
    .kept = Aucune méthode n’a été supprimée. Le compte a toujours : { $methods }. Si l’une a été perdue, supprimez-la sur la page de la personne, pour que nul autre ne puisse l’utiliser.
console-person-edit = Modifier les détails
console-person-set-name = Modifier le nom
    .hint = Sans nom, le nom d’utilisateur est affiché.
    .done = Le nom est maintenant { $name }.
    .removed = Le nom a été supprimé.
console-person-set-address = Modifier l’adresse e-mail
    .label = Nouvelle adresse e-mail
    .hint = Cela déconnecte { $name } partout et révoque ses mots de passe d’application. Aucune application ne s’ouvre avant la saisie d’un code envoyé à la nouvelle adresse.
    .invited = Une invitation encore valable est envoyée à la nouvelle adresse, et son ancien lien cesse de fonctionner.
    .done = L’adresse de { $name } est maintenant { $address }.
console-person-set-groups = Modifier les groupes
    .join = Ajouter à
    .leave = Retirer de
    .link = Modifier
    .hint = Les groupes déterminent les applications que la personne peut ouvrir.
    .unchanged = Les groupes de { $name } sont inchangés.
    .joined = { $name } fait maintenant partie de { $joined }.
    .left = { $name } ne fait plus partie de { $left }.
    .both = { $name } fait maintenant partie de { $joined }, et ne fait plus partie de { $left }.
    .directory-hint = Les groupes déterminent les applications que la personne peut ouvrir. Ceux qui ont un cadenas proviennent de l’annuaire. Modifiez-les dans l’annuaire.
console-person-role = Rôle
    .none = Aucun
    .help-desk = Invite, débloque et désactive les personnes sans rôle, et rétablit leur accès.
    .auditor = Lit tout, y compris le journal d’audit, et ne modifie rien.
    .administrator = Peut tout faire, y compris attribuer des rôles.
console-person-grant-role = Attribuer un rôle
    .change = Modifier le rôle
    .key = Empreinte de sa clé (facultatif)
    .hint = Un rôle ne fonctionne qu’avec une clé confirmée. Demandez à la personne de vous en lire l’empreinte, maintenant ou plus tard.
    .replaces = Le passage à un autre rôle que celui d’administrateur annule aussi les invitations en attente et les liens de récupération émis par la personne.
    .done = { $name } a maintenant le rôle « { $role } ».
console-person-revoke-role = Révoquer le rôle
    .question = Révoquer le rôle de { $name } ?
    .text = La personne perd l’accès à la console d’administration.
    .done = Le rôle de { $name } a été révoqué.
console-person-approve-key = Approuver une clé
    .text = Une clé approuvée ouvre les applications qui exigent une clé d’accès.
    .with-role = Une clé approuvée ouvre les applications qui exigent une clé d’accès. Elle est aussi confirmée pour le rôle de la personne.
    .hint = Demandez à { $name } de vous la lire. Sa page « Sécurité » l’affiche dès que la clé a été ajoutée ou vérifiée.
    .done = La clé de { $name } a été approuvée.

## Console: email and settings

console-last-email = Dernier e-mail
console-email-none = Aucun e-mail enregistré pour cette adresse.
console-email-send-test = Envoyer un test
console-email-sent-ago = Envoyé { $ago }
console-email-sent-on = Envoyé le { $day }
console-email-waiting = En attente d’envoi
console-email-rejected = Rejeté : { $reply }
console-email-expired = N’a pas pu être envoyé
console-email-status = Accepté par le serveur de messagerie
    .retrying = Pas encore envoyé, nouvel essai prévu
    .rejected = Rejeté par le serveur de messagerie
console-email-kind = Notification
    .code = Code à usage unique
    .invitation = Invitation
    .reminder = Rappel
    .api-key = Clé d’API
    .test = E-mail de test
console-test-email-send = Envoyer un e-mail de test
console-test-email-sent = Le serveur de messagerie a accepté un e-mail de test pour { $address }. S’il n’arrive pas, vérifiez le dossier des indésirables et le journal du serveur.
console-test-email-in-outbox = L’e-mail de test se trouve dans la boîte d’envoi de la démo.
console-settings-intro = Pour changer un paramètre, modifiez le fichier de configuration ou sa variable d’environnement, puis redémarrez Postern.
console-settings-not-set = Non défini
console-settings-yes = Oui
console-settings-no = Non
console-settings-mail-server = Serveur de messagerie
console-settings-demo-mail = Aucun : la démo affiche les e-mails dans sa boîte d’envoi
console-settings-last-sent = Dernier envoi
console-settings-last-test = Test réussi
console-settings-no-backups = Aucune sauvegarde n’est planifiée. Pour en planifier, indiquez dans backup.dir, dans la configuration, un répertoire où Postern peut écrire, puis redémarrez Postern.
console-settings-embedded-store = Stockage intégré
console-settings-portal = Portail
    .name = Nom
    .origin = Adresse
    .support = Contact d’assistance
console-settings-email = E-mail
    .sender = Expéditeur
    .limit = Limite globale
    .network-limit = Limite par réseau
    .per-hour = { $count } par heure
    .no-limit = Aucune
console-settings-accounts = Comptes
    .sign-up = Qui peut s’inscrire
    .open = Tout le monde
    .closed = Seulement les personnes invitées
    .listed = Les personnes invitées et { $list }
    .domains = Domaines de messagerie
    .address-change = Peut changer son adresse
    .deletion = Peut supprimer son compte
    .unused = Supprimer si inutilisé
console-settings-sign-in = Connexion
    .second-factor = Second facteur obligatoire
    .idle = Délai d’inactivité
    .lifetime = Durée maximale d’une session
    .trust = Navigateurs de confiance
console-settings-history = Conservation
    .activity = Activité des comptes
    .audit-size = Taille maximale du journal d’audit
    .bytes = { $count } octets
    .mebibytes = { $count } Mio
console-settings-features = Fonctions facultatives
    .walkthrough = Découverte
    .vault = Coffre
    .quorum = Quorum
    .clients = API MFA
    .off = Désactivé
    .accounts = Personnes ayant un compte
    .everyone = Tout le monde

## Console: directory

console-directory = Annuaire
console-directory-none = Aucun annuaire n’est connecté
    .text = Postern peut reprendre les personnes et les groupes de LDAP ou d’Active Directory. Définissez ldap.url, ldap.base_dn, ldap.bind_dn et ldap.bind_password dans la configuration, puis redémarrez Postern.
console-directory-action = Synchroniser
    .test = Tester la connexion
    .preview = Aperçu
console-directory-done = La synchronisation n’a rien modifié.
    .preview = L’aperçu est prêt. Rien n’a été modifié.
    .changes =
        { $count ->
            [one] { $number } modification a été appliquée.
           *[other] { $number } modifications ont été appliquées.
        }
console-directory-health = Pas encore confirmé
    .failing = En échec
    .overdue = En retard
console-directory-not-confirmed = Les comptes ne suivent pas encore l’annuaire
    .text = Rien ne change tant qu’un administrateur n’a pas confirmé l’aperçu de la première synchronisation.
console-directory-failing = La synchronisation de l’annuaire échoue de façon répétée
    .text = Les personnes parties gardent leur accès jusqu’à ce qu’une synchronisation réussisse. Corrigez ce que signalent les dernières synchronisations, puis recommencez.
console-directory-overdue = La synchronisation de l’annuaire est en retard
    .text = Aucune synchronisation n’a commencé depuis trois intervalles, des personnes parties ont donc peut-être encore accès. Synchronisez maintenant et cherchez « directory » dans le journal du serveur.
console-directory-first-run = C’est la première synchronisation
    .text = Vérifiez ces modifications. Une fois celles-ci confirmées, les comptes suivent l’annuaire automatiquement.
console-directory-empty = L’annuaire n’a renvoyé personne
    .text = C’est presque toujours une erreur, personne n’a donc été désactivé. Vérifiez ldap.base_dn, ldap.user_filter, ldap.kind et ce que ldap.bind_dn peut lire.
console-directory-mass-change = Un nombre inhabituel de personnes perdraient un accès
    .text = Elles le gardent jusqu’à ce qu’un administrateur confirme les modifications. S’il s’agit d’une erreur, corrigez l’annuaire, ldap.user_filter ou ldap.groups.
console-directory-adoptions = Des comptes existants correspondent à des entrées de l’annuaire
    .text = Vérifiez que chaque entrée désigne la même personne. Un compte lié reçoit le nom et les groupes de son entrée, et est désactivé avec elle.
console-directory-outdated = La confirmation n’a pas été appliquée
    .text = L’annuaire ou les comptes ont changé depuis l’aperçu. Vérifiez ce qui est maintenant en attente et confirmez à nouveau.
console-directory-link-outdated = L’entrée n’a pas été liée
    .text = L’entrée ou le compte a changé depuis la détection du conflit. Cette page montre l’état actuel.
console-directory-failed = La dernière synchronisation a échoué
    .test = Le test de connexion a échoué
    .preview = L’aperçu a échoué
console-directory-interrupted = La dernière synchronisation a été interrompue
    .text = Postern s’est arrêté avant la fin. Relancez-la pour voir ce qui reste.
console-directory-scheduled-run = Une synchronisation planifiée lit l’annuaire
    .text = Rechargez cette page pour voir son résultat.
console-directory-progress = En cours
    .reading = Lecture de l’annuaire…
    .applied = Modifications appliquées : { $done } sur { $total }
    .hint = Cette page se recharge jusqu’à la fin de la synchronisation, qui continue si vous la quittez.
console-directory-connection = Connexion
    .server = Serveur
    .interval = Intervalle
    .last-success = Dernier succès
console-directory-next-run = Prochaine fois
    .due = maintenant
    .in = dans { $duration }
console-directory-invitations = Invitations
    .on = Envoyées aux arrivants
    .off = Non envoyées
console-directory-test = Test de connexion
    .works = La connexion fonctionne.
    .entries = Entrées
    .with-id = Avec un identifiant stable
    .with-address = Avec une adresse e-mail
    .disabled = Désactivées ou expirées
    .groups =
        { $count ->
            [one] { $number } groupe associé
           *[other] { $number } groupes associés
        }
    .members =
        { $count ->
            [one] { $number } membre
           *[other] { $number } membres
        }
console-directory-warning = La recherche n’a trouvé personne. Vérifiez ldap.base_dn, ldap.user_filter et ce que ldap.bind_dn peut lire.
    .no-ids = Aucune entrée n’a d’identifiant stable. Vérifiez ldap.kind, et que ldap.bind_dn peut lire entryUUID ou objectGUID.
    .no-addresses = Aucune entrée n’a d’adresse e-mail. Vérifiez que ldap.bind_dn peut lire mail.
    .empty-groups = Aucun membre n’a été trouvé pour { $names }. Vérifiez ldap.groups, et que ldap.bind_dn peut lire les membres.
console-directory-waiting = En attente de confirmation
    .reader = Seul un administrateur peut confirmer ces modifications.
console-directory-confirm =
    { $count ->
        [one] Appliquer { $number } modification
       *[other] Appliquer { $number } modifications
    }
    .disable =
        { $count ->
            [one] Désactiver { $number } compte
           *[other] Désactiver { $number } comptes
        }
    .disable-and-more =
        { $count ->
            [one] Désactiver { $number } compte et appliquer le reste
           *[other] Désactiver { $number } comptes et appliquer le reste
        }
    .groups =
        { $count ->
            [one] Retirer l’accès et appliquer { $number } modification
           *[other] Retirer l’accès et appliquer { $number } modifications
        }
    .adopt =
        { $count ->
            [one] Lier { $number } compte
           *[other] Lier { $number } comptes
        }
console-directory-changes = Modifications
    .preview = Une synchronisation modifierait
    .applied = Modifié par la dernière synchronisation
    .none = Aucun compte ne serait modifié.
console-directory-count =
    { $count ->
        [one] { $number } mise à jour
       *[other] { $number } mises à jour
    }
    .disable =
        { $count ->
            [one] { $number } départ
           *[other] { $number } départs
        }
    .adopt =
        { $count ->
            [one] { $number } liaison à un compte existant
           *[other] { $number } liaisons à des comptes existants
        }
    .enable =
        { $count ->
            [one] { $number } retour
           *[other] { $number } retours
        }
    .create =
        { $count ->
            [one] { $number } arrivée
           *[other] { $number } arrivées
        }
console-directory-effect = Perd tout accès
    .missing = Introuvable dans l’annuaire
    .disabled = Entrée désactivée dans l’annuaire
    .enabled = Entrée de nouveau active dans l’annuaire
    .leaves = Quitte { $groups }
    .joins = Rejoint { $groups }
    .renamed = Reçoit ce nom
console-directory-proposed = L’annuaire propose { $address }
console-directory-new-groups = Nouveaux groupes : { $names }
console-directory-joiners = Chaque arrivant reçoit un compte et une invitation par e-mail.
    .not-emailed = Les arrivants reçoivent un compte mais pas d’e-mail, car ldap.invite est désactivé. Leurs invitations peuvent être envoyées depuis la liste des personnes.
console-directory-more =
    { $count ->
        [one] Et { $number } autre.
       *[other] Et { $number } autres.
    }
    .command =
        { $count ->
            [one] Et { $number } autre : { $command }
           *[other] Et { $number } autres : { $command }
        }
console-directory-entries =
    { $count ->
        [one] { $number } entrée
       *[other] { $number } entrées
    }
console-directory-conflicts = Conflits
console-directory-problems = Entrées posant problème
console-directory-proposals = Adresses proposées
    .text = Un compte garde son adresse jusqu’à ce que la personne confirme la nouvelle, ou qu’un administrateur le fasse sur la page de cette personne.
console-directory-link = Lier l’entrée
    .question = Lier cette entrée à { $address } ?
    .entry = Entrée
    .entry-name = Nom dans l’entrée
    .account = Compte
    .account-name = Nom du compte
    .new-account = Un nouveau compte pour { $address }
    .effect = Le compte reçoit dès lors le nom et les groupes de l’entrée, et il est désactivé quand l’entrée est désactivée ou supprimée.
console-directory-runs = Dernières synchronisations
    .none = Il n’y a pas encore eu de synchronisation.
    .by = par { $name }
    .run = Type
    .started = Début
    .result = Résultat
    .duration = Durée
    .no-changes = Aucune modification
    .waiting =
        { $count ->
            [one] { $number } modification en attente
           *[other] { $number } modifications en attente
        }
    .repeated =
        { $count ->
            [one] et { $number } identique avant
           *[other] et { $number } identiques avant
        }
console-directory-kind = Planifiée
    .preview = Aperçu
    .manual = Manuelle
    .confirmation = Confirmation
    .link = Liaison
console-directory-outcome = Terminée
    .held = En attente
    .outdated = Non appliquée
    .failed = Échec
    .interrupted = Interrompue
console-directory-attention = Ouvrir l’annuaire
    .last-administrator = Une personne partie a encore accès
    .adoptions =
        { $count ->
            [one] { $number } compte attend d’être lié à l’annuaire
           *[other] { $number } comptes attendent d’être liés à l’annuaire
        }
    .conflicts =
        { $count ->
            [one] { $number } entrée de l’annuaire est en conflit
           *[other] { $number } entrées de l’annuaire sont en conflit
        }
    .unlinked = Tant qu’un compte n’est pas lié, il reste actif quand la personne part.

## Console: groups and pickers

console-no-groups = Aucun groupe pour le moment
console-search-groups = Rechercher un groupe
console-choose-from-groups = { $count ->
    [one] Afficher { $number } autre groupe
   *[other] Choisir parmi { $number } groupes
    }
console-picker-nobody = Personne ne correspond à cette recherche.
console-picker-first = { $shown } sur { $total }. Lancez une recherche pour trouver les autres.
console-groups-intro = Réunissez des personnes dans un groupe, puis donnez à ce groupe l’accès à des applications.
console-no-matching-groups = Aucun groupe ne correspond à cette recherche.
console-group-description =
    .optional = Description (facultatif)
console-group-members = Membres
console-group-member-count = { $count ->
        [one] { $number } membre
       *[other] { $number } membres
    }
console-group-no-members = Ce groupe n’a aucun membre.
console-group-in-people = Afficher dans « Personnes »
console-group-no-applications = Aucune application
console-group-opens = Applications accessibles
console-group-opens-nothing = Aucune application ne mentionne ce groupe. L’accès se règle sur la page de chaque application.
console-group-some-paths = Certains chemins
console-group-add-people = Ajouter des personnes
console-group-already-member = Membre
console-group-continue = Continuer
console-group-remove = Retirer
    .described = Retirer { $name } du groupe
console-create-group = Créer le groupe
console-group-created = Le groupe { $name } a été créé.
console-group-name-hint = Jusqu’à 32 lettres de a à z, chiffres, points, tirets et tirets bas. Sans espaces.
console-edit-group = Modifier le groupe
console-group-rename-warning = Les applications voient ce nom. Si vous le changez, changez-le aussi dans celles qui s’en servent pour accorder des droits. Les membres et les règles d’accès dans Postern sont conservés.
console-group-in-file = Un fichier de configuration mentionne ce groupe. Pour le renommer ou le supprimer, modifiez d’abord le fichier.
console-group-mapped = Groupe de l’annuaire
    .text = Ses membres sont repris à chaque synchronisation. Retirez-les dans l’annuaire. Vous pouvez ajouter d’autres personnes ici.
    .fixed = L’annuaire alimente ce groupe. Pour le renommer ou le supprimer, retirez-le d’abord de ldap.groups.
console-group-saved = Le groupe { $name } a été enregistré.
console-group-renamed = Le groupe { $old } a été renommé en { $name }.
console-delete-group = Supprimer le groupe
    .question = Supprimer le groupe { $name } ?
    .impossible = Le groupe { $name } ne peut pas encore être supprimé
    .unused = Il n’a aucun membre et aucune application ne le mentionne.
    .members = { $count ->
        [one] { $number } personne perd ce groupe :
       *[other] { $number } personnes perdent ce groupe :
    }
    .effect = Ses membres gardent l’accès aux mêmes applications, mais perdent les droits qu’une application accorde d’après le nom du groupe. Cette action est irréversible.
console-group-more-members = { $count ->
        [one] et { $number } autre
       *[other] et { $number } autres
    }
console-group-in-use = Ces applications autorisent le groupe. Retirez-le d’abord de leurs règles.
console-group-back = Retour au groupe
console-group-deleted = Le groupe { $name } a été supprimé.

## Console: applications

console-app-openid = OpenID Connect
    .hint = L’application a un paramètre pour l’authentification unique, OIDC ou OAuth.
console-app-proxy = Proxy inverse
    .hint = nginx, Caddy, Traefik ou HAProxy vérifie chaque requête. L’application reste inchangée.
    .not-ready = Il faut un public_origin en https et le domaine de l’application dans gate.cookie_domains. Modifiez ces paramètres, puis redémarrez Postern.
console-app-source =
    .config-file = Fichier de configuration
    .rules-file = Fichier de règles
console-app-none = Aucune application
    .text = Les applications utilisent OpenID Connect ou RADIUS, ou se trouvent derrière un proxy inverse.
console-app-search = Rechercher par nom ou adresse
console-app-no-match = Aucun résultat
console-app-filter =
    .warnings = Avec avertissements
console-app-warnings =
    { $count ->
        [one] { $count } avertissement
       *[other] { $count } avertissements
    }
console-app-column =
    .address = Adresse
console-app-last-request = Dernière requête
    .at = Dernière requête : { $time }
console-app-no-request = Aucune requête
console-app-no-recent-request = Aucune requête récente
console-app-connected = Connectée
console-app-connection = Intégration
console-app-open = Ouvrir
console-app-edit = Modifier les paramètres
console-app-add = Ajouter une application
    .lede = Comment se connecte-t-elle ?
console-app-added-proxy = { $name } a été ajoutée. Elle sera protégée dès que votre proxy aura la configuration ci-dessous.
console-app-added-openid = { $name } a été ajoutée. Saisissez ces valeurs dans l’application.
console-app-optional = { $label } (facultatif)
console-app-name-hint = Il s’affiche lors de la connexion.
console-app-description =
    .hint = Affichée sur la tuile de l’application.
console-app-start-page = Page d’accueil
    .hint = La destination de la tuile. Par défaut, le premier hôte de l’application.
console-app-hosts = Hôtes
    .hint = Un par ligne. Plus personne n’est autorisé sur un hôte retiré.
console-app-hosts-within = Un par ligne, dans { $domains }.
console-app-host-removed = Plus personne n’est autorisé sur { $host }.
console-app-redirect-uris = URI de redirection
    .hint = Une par ligne, exactement comme l’application l’envoie. Elle peut y figurer sous le nom « callback URL ».
console-app-allow-http = Autoriser http sur un réseau privé
    .hint = Les codes d’autorisation circulent alors sans chiffrement.
console-app-client-type =
    .confidential = Serveur
    .confidential-hint = Conserve un secret client. Convient à la plupart des applications.
    .public = Application de navigateur ou native
    .public-hint = N’a pas de secret et utilise PKCE.
console-app-post-logout-uris = URI de redirection après déconnexion
    .hint = Où l’application peut renvoyer les personnes après la déconnexion, une par ligne.
console-app-backchannel-uri = URI de déconnexion back-channel
    .hint = L’application y est avertie quand une session prend fin ou perd son accès.
console-app-algorithm = Signature des jetons d’identité
console-app-refresh-lifetime = Durée de validité des jetons d’actualisation
console-app-save = Enregistrer les paramètres
console-app-saved = Les paramètres ont été enregistrés.
console-app-values = Valeurs pour l’application
console-app-issuer = Émetteur
console-app-discovery = URL de découverte
console-app-client-id = ID client
console-app-scopes = Portées
    .granted = Portées toujours accordées
console-app-endpoints = Points de terminaison
    .hint = Pour les applications sans découverte.
console-app-secret = Secret client
    .hidden = Affiché une seule fois.
    .none = Aucun. L’application doit utiliser PKCE.
    .once = Copiez le secret maintenant. Il ne sera plus affiché.
console-app-done = Terminé
console-app-replace-secret = Remplacer le secret
    .both = Vous obtenez un nouveau secret. L’actuel reste valable, donc aucune connexion n’échoue.
    .then = Saisissez le nouveau secret dans l’application, puis supprimez ici l’ancien.
console-app-replace-secret-question = Remplacer le secret de { $name } ?
console-app-secret-replaced = { $name } a un nouveau secret. L’ancien reste valable jusqu’à sa suppression.
console-app-remove-secret = Supprimer l’ancien secret
    .done = L’ancien secret a été supprimé.
console-app-remove-secret-question = Supprimer l’ancien secret de { $name } ?
console-app-remove-secret-text = Il cesse aussitôt de fonctionner. Si { $name } l’utilise encore, personne ne pourra s’y connecter avant la saisie du nouveau.
console-app-portal-address = Adresse de Postern
console-app-header =
    .id = En-tête avec l’ID de la personne
    .email = En-tête avec l’adresse e-mail de la personne
console-app-configuration = Configuration à coller
    .nginx = Enregistrez ce bloc dans un nouveau fichier. Indiquez l’adresse propre de l’application et les chemins de son certificat aux lignes marquées EDIT, puis rechargez nginx.
    .caddy = Ajoutez ce bloc à la fin de votre Caddyfile. Indiquez l’adresse propre de l’application à la ligne marquée EDIT, puis rechargez Caddy.
    .files = Les premières lignes de chaque fichier indiquent où le placer et quoi ajouter pour chaque application.
console-app-omitted-hosts = Cette configuration ne couvre pas { $hosts }. Adaptez ses hôtes avant de l’utiliser.
console-app-no-trusted-proxies = Postern ne fait encore confiance à aucun proxy et refuse donc toutes les requêtes vers cette application. Ajoutez l’adresse IP du proxy à trusted_proxies dans la configuration, puis redémarrez Postern.
console-app-needs-plain-http = Postern assure lui-même la terminaison TLS, mais la configuration pour { $proxy } nécessite du HTTP non chiffré. Placez Postern derrière { $proxy }, ou utilisez nginx ou Caddy.
console-app-proxy-checks = Avant la mise en service
    .trusted = Postern ne répond qu’aux proxys dont l’adresse IP figure dans trusted_proxies.
    .http = Le proxy joint Postern en HTTP non chiffré. Modifiez l’adresse de Postern si le proxy tourne sur une autre machine ou dans un conteneur.
    .https = Le proxy joint Postern en HTTPS et doit faire confiance à l’autorité qui a émis le certificat de Postern.
    .direct = Rendez l’application joignable uniquement par le proxy. Un accès direct permet de se faire passer pour n’importe qui.
    .hosts = Ne la servez que sur ses propres hôtes, sinon les règles d’un autre hôte peuvent l’ouvrir.
console-app-refusals = Refus récents
    .none = Aucune requête n’a été refusée ces 30 derniers jours.
console-app-reason =
    .not-admitted = Non autorisé
    .fresh = Vérification récente requise
    .no-rule = Aucune règle ne couvre la requête
    .ambiguous-path = Le chemin est ambigu
console-app-events = Derniers événements
console-app-nobody = Personne n’est autorisé
console-app-path-rules-differ = Les règles de chemin peuvent autoriser d’autres personnes.
console-app-check = Vérifier l’accès
    .lede = Ce qui se passe si une personne se connecte avec sa méthode la plus forte.
    .url = URL
    .profile = Afficher la personne
    .invited = L’invitation n’a pas encore été acceptée.
console-app-check-person = Vérifier l’accès : { $name }
console-app-can-open = { $name } y a accès.
console-app-cannot-open-yet = { $name } n’y a pas encore accès.
console-app-cannot-open = { $name } n’y a pas accès.
console-app-claims = Attributs (claims)
    .hint = Ce que l’application apprend si elle demande toutes les portées.
console-app-delete = Supprimer l’application
    .tokens = Plus personne ne peut s’y connecter et ses jetons cessent de fonctionner. Ses propres sessions durent jusqu’à ce qu’elle y mette fin.
    .final = Ses règles et ses paramètres sont perdus. Ses événements restent dans le journal d’audit.
console-app-delete-question = Supprimer { $name } ?
console-app-delete-hosts = Votre proxy refusera toute requête vers { $hosts }.
console-app-delete-app-passwords = Les mots de passe d’application de ces hôtes ne sont pas révoqués. Ils ouvriront aussi une application que vous y ajouterez plus tard, si elle admet leur propriétaire.
console-app-delete-people =
    { $count ->
        [one] { $number } personne perd l’accès
       *[other] { $number } personnes perdent l’accès
    }
console-app-deleted = { $name } a été supprimée.
console-app-request-refused = Requête refusée
console-app-invalid = Vérifiez « { $label } ». { $expectation }
console-app-expects-uris = Commencez chacune par https:// et saisissez-en jusqu’à 10, sans caractère générique ni fragment. http fonctionne sur localhost ou avec « { $checkbox } ». Une application native peut utiliser son propre schéma.
console-app-expects-hosts = Ce champ accepte 1 à 10 hôtes, par exemple wiki.example.org ou https://wiki.example.org, sans chemin, port ni caractère générique.

## Console: applications that use RADIUS

console-radius = RADIUS
    .hint = Un serveur SSH, sudo ou un VPN demande le code d’une application d’authentification ou d’un jeton matériel.
console-radius-clients = Adresses sources
    .hint = Les adresses IP ou plages d’où les serveurs envoient leurs requêtes, une par ligne. Les autres n’obtiennent aucune réponse.
console-radius-exception = Autoriser les requêtes sans Message-Authenticator
    .hint = Uniquement pour les clients qui ne peuvent pas l’envoyer, comme pam_radius 2.0 dans Debian 12. Sans lui, les réponses peuvent être falsifiées (BlastRADIUS). Gardez donc ces clients sur un réseau de confiance.
console-radius-instructions = Lien vers les instructions
    .hint = La tuile mène à une page qui explique comment se connecter. Cette page affiche ce lien et la description.
console-radius-level = Chaque connexion demande le code d’une application d’authentification ou d’un jeton matériel. RADIUS ne peut pas exiger de clé d’accès, car il ne transmet que ce qui est saisi.
console-radius-server = Serveur
    .port = Port UDP
console-radius-secret = Secret partagé
console-radius-pam-line = Ligne pour pam_radius dans { $file }
console-radius-checks =
    .pap = Le client utilise PAP et envoie le nom d’utilisateur ou l’adresse e-mail de la personne.
    .factor = Le code est un seul facteur. Le serveur en vérifie un autre, comme une clé SSH ou un certificat.
    .network = Les requêtes passent par un réseau privé ou un tunnel, car RADIUS ne chiffre pas les noms.
    .fallback = Vous disposez d’un autre accès au serveur si Postern est injoignable.
console-radius-delete = Ses serveurs n’obtiennent plus de réponse. Plus personne ne peut se connecter là où ils demandent un code. Les sessions ouvertes continuent.
console-radius-reason =
    .locked = Accès bloqué après trop de codes erronés
    .wrong-code = Code erroné
    .replayed-code = Le code a déjà été utilisé
    .throttled = Doit patienter après des codes erronés
    .unknown-user = Aucun compte ne porte ce nom
    .malformed = Le paquet est mal formé
    .unsupported-request = Seuls Access-Request et Status-Server reçoivent une réponse. Désactivez l’accounting dans le client
    .missing-message-authenticator = La requête n’a pas de Message-Authenticator. Mettez le client à jour ou autorisez ces requêtes dans les paramètres
    .unsigned-request = Status-Server et les requêtes avec Proxy-State exigent toujours un Message-Authenticator
    .wrong-secret = Le client a un autre secret
    .not-pap = CHAP, MS-CHAP et EAP ne peuvent pas transmettre de code. Réglez le client sur PAP
    .invalid-state = La demande de code avait expiré ou avait déjà reçu une réponse

## Console: who may open an application

console-access-who-can-open = Qui y a accès
console-access-title = Qui a accès à { $name }
console-access-initial-hint = Vous pourrez ajouter des personnes une à une plus tard.
console-access-admitted = { $count ->
    [0] Aucune personne active n’est autorisée.
    [one] { $number } personne active est autorisée.
   *[other] { $number } personnes actives sont autorisées.
    }
console-access-invited = { $count ->
    [one] { $number } personne invitée ne sera comptée qu’après sa première connexion.
   *[other] { $number } personnes invitées ne seront comptées qu’après leur première connexion.
    }
console-access-everyone = Tous les comptes
console-access-domain = Tout le domaine { $domain }
console-access-nobody = Aucune personne
console-access-anyone = Tout le monde
    .hint = Public, sans connexion.
console-access-add-person = Ajouter une personne
console-access-search = Nom, adresse e-mail ou domaine
console-access-found = Personnes correspondant à « { $search } »
console-access-whole-domain = Domaine entier
console-access-chosen = Déjà dans la sélection
console-access-level =
    .email = Sans second facteur.
    .second-factor = Avec application ou jeton.
    .passkey = Résiste à l’hameçonnage.
console-access-can-meet =
    { $count ->
        [one] { $number } sur { $total } l’atteint.
       *[other] { $number } sur { $total } l’atteignent.
    }
console-access-portal-minimum = Le portail lui-même exige un second facteur.
console-access-fresh = Redemander une vérification
    .never = Pas pendant une session
console-access-after = Après { $age }
console-access-within = vérification datant de { $age } au plus
console-access-rules = Règles de chemin
    .hint = La première règle qui correspond s’applique.
console-access-path = Chemin
    .hint = Par exemple /admin. La règle couvre aussi tout ce qui se trouve en dessous.
console-access-all-paths = Tous les chemins
console-access-other-paths = Tous les autres chemins
console-access-no-sign-in = Sans connexion
console-access-add-rule = Ajouter une règle
console-access-new-rule = Ajouter une règle de chemin
console-access-edit-rule = Modifier la règle pour { $path }
console-access-remove-rule = Supprimer la règle
console-access-admits-chosen = Personnes choisies
    .hint = Seulement la sélection ci-dessous.
console-access-same = Comme { $name }
    .hint = Même si cela change.
console-access-groups-and-people = Groupes et personnes
    .hint = Seulement pour « Personnes choisies ».
console-access-methods = Méthodes HTTP
    .hint = Sans sélection, la règle les couvre toutes.
console-access-position = Position
console-access-position-before = Avant { $path }
console-access-position-last = En dernier
console-access-invalid-path = Saisissez un chemin qui commence par une barre oblique, par exemple /admin. Les caractères génériques et les séquences d’échappement ne sont pas pris en charge.
console-access-contradiction = Ces choix se contredisent. Ne sélectionnez des groupes et des personnes qu’avec « Personnes choisies ». Un chemin ouvert à tous n’a ni niveau ni vérification propres.
console-access-too-many = Sélectionnez au plus { $count } groupes, personnes et domaines valides.
console-access-invalid-date = Saisissez une date de début future, ou choisissez « Maintenant ».
console-access-review = Vérifier les modifications
    .hint = Vous verrez qui est concerné avant tout enregistrement.
console-access-not-saved = Rien n’a encore été enregistré.
console-access-unchanged = Ces paramètres sont déjà enregistrés
console-access-ask-level = { $level ->
    [3] Exiger une clé d’accès pour { $name } ?
   *[other] Exiger un second facteur pour { $name } ?
    }
console-access-ask-change = Modifier l’accès à { $name } ?
console-access-ask-rule = Enregistrer la règle pour { $path } ?
console-access-ask-remove = Supprimer la règle pour { $path } ?
console-access-ask-cancel = Annuler le niveau plus strict pour { $name } ?
console-access-require = { $level ->
    [3] Exiger une clé d’accès
   *[other] Exiger un second facteur
    }
console-access-save = Enregistrer les modifications
console-access-keep-level = Garder le niveau actuel
console-access-becomes = devient
console-access-becomes-public = Tout le monde pourra ouvrir { $url } sans se connecter.
console-access-weaker-proof = Cela réduit la protection : une connexion plus faible ou plus ancienne suffira.
console-access-rules-after = Règles de chemin après cette modification
console-access-others-at-once = Cela s’applique aussitôt. Seul le niveau peut commencer plus tard.
console-access-cancelled = N’est plus prévu
console-access-readiness =
    { $count ->
        [one] { $number } personne sur { $total } atteint ce niveau aujourd’hui
       *[other] { $number } personnes sur { $total } atteignent ce niveau aujourd’hui
    }
console-access-would-be-asked = { $level ->
    [3] Personnes invitées à ajouter une clé d’accès : { $count }.
   *[other] Personnes invitées à ajouter un second facteur : { $count }.
    }
console-access-ready = Prêtes
console-access-not-ready = Pas prêtes
console-access-lose = Personnes qui perdent l’accès
console-access-gain = Personnes qui obtiennent l’accès
console-access-lacking = { $level ->
    [3] Personnes sans clé d’accès
   *[other] Personnes sans second facteur
    }
console-access-email-code = Personnes qui devront peut-être saisir un code par e-mail
console-access-nobody-affected = Personne n’obtient ni ne perd l’accès
    .text = Cette modification n’oblige personne à ajouter une méthode de connexion.
console-access-last-active = Dernière activité
console-access-first-of = Les { $shown } premières sur { $total }
console-access-weaker-paths = Ces chemins gardent leur propre règle, moins stricte : { $paths }
console-access-stronger-proof = Les mots de passe d’application et les jetons qui ne respectent pas la nouvelle règle cesseront de fonctionner.
console-access-at-once = Cette modification s’applique aussitôt
console-access-when = À partir de quand ?
console-access-on-date = À une date
console-access-date = Date de début (00:00 UTC)
console-access-until-then = { $level ->
    [3] D’ici là, les personnes sans clé d’accès sont invitées à en ajouter une, et peuvent passer cette étape.
   *[other] D’ici là, les personnes sans second facteur sont invitées à en ajouter un, et peuvent passer cette étape.
    }
console-access-now = Maintenant
console-access-from-now = { $level ->
    [3] Il faudra une clé d’accès pour ouvrir { $name }.
   *[other] Il faudra un second facteur pour ouvrir { $name }.
    }
console-access-remind = { $count ->
    [one] Écrire à la personne qui n’est pas prête
   *[other] Écrire aux { $number } personnes qui ne sont pas prêtes
    }
console-access-remind-first = Écrire aux { $count } premières personnes qui ne sont pas prêtes
console-access-announced = { $level ->
    [3] { $name } exigera une clé d’accès à partir du { $day }.
   *[other] { $name } exigera un second facteur à partir du { $day }.
    }
console-access-change-date = Changer la date
console-access-cancel-level = Annuler ce changement
console-access-required = { $level ->
    [3] { $name } exige désormais une clé d’accès.
   *[other] { $name } exige désormais un second facteur.
    }
console-access-changed = L’accès à { $name } a été modifié.
console-access-rule-saved = La règle a été enregistrée.
console-access-rule-removed = La règle a été supprimée.
console-access-level-cancelled = Le niveau plus strict a été annulé.
console-access-reminded = { $count ->
    [one] { $number } personne reçoit un rappel.
   *[other] { $number } personnes reçoivent un rappel.
    }
console-access-not-reminded = { $count ->
    [one] { $number } personne n’a pas pu recevoir de rappel.
   *[other] { $number } personnes n’ont pas pu recevoir de rappel.
    }

## Console: audit log

console-audit-today = Aujourd’hui, { $day }
console-audit-yesterday = Hier, { $day }
console-audit-utc = Heures en UTC
console-audit-times = { $count } fois
console-audit-time = Heure
console-audit-actor = Par
console-audit-subject = Compte
console-audit-level = Niveau de la session
console-audit-recorded-name = Nom à ce moment
console-audit-network = Réseau
console-audit-event = Événement
console-audit-request = ID de requête
console-audit-no-events = Aucun événement récent
console-audit-no-match = Aucun événement ne correspond à ces filtres
console-audit-no-match-yet = Aucun résultat pour le moment
console-audit-search = Rechercher des événements
console-audit-period = Période
console-audit-kind = Type d’événement
console-audit-any-time = Toutes les dates
console-audit-any-person = Tout le monde
console-audit-any-application = Toutes les applications
console-audit-any-kind = Tous les événements
console-audit-search-for-others = Pour une autre personne, recherchez son nom
console-audit-period-today = Aujourd’hui
console-audit-period-week = 7 derniers jours
console-audit-period-30-days = 30 derniers jours
console-audit-period-this-month = Ce mois-ci
console-audit-period-last-month = Le mois dernier
console-audit-period-dates = Choisir des dates
console-audit-since = Premier jour (UTC)
console-audit-until = Dernier jour (UTC)
console-audit-kind-opened = Applications ouvertes
console-audit-kind-sign-ins = Connexions
console-audit-kind-failures = Tentatives infructueuses
console-audit-kind-warnings = Alertes de sécurité
console-audit-kind-sessions = Sessions
console-audit-kind-accounts = Comptes et invitations
console-audit-kind-groups = Groupes et rôles
console-audit-kind-settings = Paramètres des applications
console-audit-kind-api = Jetons et clés d’API
console-audit-kind-system = Système
console-audit-apply = Appliquer
console-audit-clear = Effacer les filtres
console-audit-export-hint = Tous les événements correspondant aux filtres
console-audit-verify = Vérifier maintenant
console-audit-intact = Le journal d’audit est intact. Événements vérifiés : { $count }.
console-audit-older = Événements plus anciens
console-audit-search-older = Rechercher dans les événements plus anciens
console-audit-searched-back = Recherche effectuée jusqu’au { $time }.
console-audit-end = Aucun événement plus ancien ne correspond.
console-event-account-created = { $subject } a ouvert sa première session.
console-event-account-deleted = { $actor } a supprimé le compte de { $subject }.
console-event-own-account-deleted = { $actor } a supprimé son compte.
console-event-account-disabled = { $actor } a désactivé le compte de { $subject }.
console-event-account-enabled = { $actor } a activé le compte de { $subject }.
console-event-account-exported = { $actor } a exporté ses données.
console-event-account-renamed = { $actor } a modifié le nom de { $subject }.
console-event-own-account-renamed = { $actor } a modifié son nom.
console-event-account-reported = Quelqu’un a choisi « Ce n’était pas moi » dans un e-mail envoyé à { $subject }.
console-event-account-unlocked = { $actor } a débloqué le compte de { $subject }.
console-event-address-changed = { $actor } a remplacé l’adresse e-mail de { $subject } par { $address }.
console-event-own-address-changed = { $actor } a remplacé son adresse e-mail par { $address }.
console-event-address-released = { $actor } a libéré l’ancienne adresse { $address }.
console-event-address-restored = { $subject } a rétabli l’adresse { $address }.
console-event-admin-token-created = { $actor } a créé le jeton d’API { $name }.
console-event-admin-token-revoked = { $actor } a révoqué le jeton d’API { $name }.
console-event-api-key-activated = La clé d’API { $name } de { $address } a été activée.
console-event-api-key-deleted = { $actor } a supprimé la clé d’API { $name } de { $address }.
console-event-api-key-disabled = { $actor } a désactivé la clé d’API { $name } de { $address }.
console-event-api-key-resumed = { $actor } a réactivé la clé d’API { $name } de { $address }.
console-event-api-key-rotated = La clé d’API { $name } de { $address } a été remplacée.
console-event-app-password-created = { $actor } a créé le mot de passe d’application { $name }.
console-event-app-password-removed = { $actor } a supprimé le mot de passe d’application { $name }.
console-event-application-changed = { $actor } a modifié les paramètres de { $application }.
console-event-application-level-changed = { $actor } a réglé le niveau de { $application } sur { $level }.
console-event-application-opened = { $actor } a ouvert { $application }.
console-event-application-opened-with-password = { $actor } a ouvert { $application } avec un mot de passe d’application.
console-event-application-opened-by-radius = { $actor } a ouvert une session sur { $application } avec { $method }.
console-event-application-locked = L’accès de { $subject } à { $application } a été bloqué après trop de codes erronés.
console-event-application-unlocked = { $actor } a débloqué son accès à { $application }.
console-event-application-registered = { $actor } a ajouté l’application { $application }.
console-event-application-removed = { $actor } a supprimé l’application { $application }.
console-event-file-application-changed = Les paramètres de { $application } ont été modifiés dans un fichier de configuration.
console-event-file-application-registered = L’application { $application } a été ajoutée à un fichier de configuration.
console-event-file-application-removed = L’application { $application } a été retirée d’un fichier de configuration.
console-event-secret-removed = { $actor } a supprimé l’ancien secret client de { $application }.
console-event-secret-replaced = { $actor } a remplacé le secret client de { $application }.
console-event-events-expired = Des événements ont été supprimés du journal d’audit à la fin de leur durée de conservation.
console-event-events-dropped = D’anciens événements ont été supprimés du journal d’audit faute de place.
console-event-sample-reset = L’entreprise fictive a été réinitialisée, et son historique a été supprimé du journal d’audit.
console-event-audit-exported = { $actor } a exporté des événements du journal d’audit.
console-event-command-run = { $actor } a exécuté la commande { $name }.
console-event-factor-added = { $actor } a ajouté la méthode de connexion { $name }.
console-event-factor-anomaly = Une clé de { $subject } est désormais synchronisable, ou son compteur de signatures n’a pas augmenté.
console-event-factor-approved = { $actor } a approuvé une clé de { $subject } ({ $name }).
console-event-own-factor-approved = { $actor } a approuvé une de ses clés ({ $name }).
console-event-factor-cloned = Une clé de { $subject } ({ $name }) a été refusée, car il en existe peut-être une copie.
console-event-factor-locked = La connexion au compte de { $subject } avec { $method } a été bloquée après trop de tentatives infructueuses.
console-event-factor-removed = { $actor } a supprimé la méthode de connexion { $name } de { $subject }.
console-event-own-factor-removed = { $actor } a supprimé sa méthode de connexion { $name }.
console-event-factor-renamed = { $actor } a renommé une méthode de connexion en { $name }.
console-event-factor-throttled = La connexion au compte de { $subject } avec { $method } a été ralentie après plusieurs tentatives infructueuses.
console-event-factor-verified = { $actor } a confirmé son identité avec { $method }.
console-event-factors-reset = { $actor } a supprimé toutes les méthodes de connexion de { $subject }.
console-event-group-changed = { $actor } a modifié le groupe { $name }.
console-event-group-renamed = { $actor } a renommé le groupe { $old } en { $new }.
console-event-group-created = { $actor } a créé le groupe { $name }.
console-event-group-deleted = { $actor } a supprimé le groupe { $name }.
console-event-group-joined = { $actor } a ajouté { $subject } au groupe { $name }.
console-event-group-left = { $actor } a retiré { $subject } du groupe { $name }.
console-event-token-assigned = { $actor } a attribué le jeton matériel { $name } à { $subject }.
console-event-token-deleted = { $actor } a supprimé le jeton matériel { $name }.
console-event-token-imported = { $actor } a importé le jeton matériel { $name }.
console-event-token-withdrawn = { $actor } a repris le jeton matériel { $name } à { $subject }.
console-event-invitation-revoked = { $actor } a révoqué l’invitation de { $subject }.
console-event-invitation-sent = { $actor } a invité { $subject }.
console-event-log-level-changed = { $actor } a réglé le niveau de journalisation sur { $name }.
console-event-operator-refused = { $actor } a tenté une action d’administration sans autorisation.
console-event-quorum-code-shown = Un code du quorum { $name } a été affiché.
console-event-quorum-dealt = Les parts du quorum { $name } ont été créées.
console-event-quorum-redealt = Les parts du quorum { $name } ont été remplacées.
console-event-quorum-requested = Quelqu’un a demandé l’approbation du quorum { $name }.
console-event-codes-renewed = { $actor } a généré de nouveaux codes de récupération.
console-event-recovery-link-issued = { $actor } a créé un lien de récupération pour { $subject }.
console-event-recovery-link-redeemed = { $subject } a ouvert une session avec un lien de récupération.
console-event-refresh-token-reused = Un jeton d’actualisation de { $subject } pour { $application } a été utilisé deux fois, puis révoqué.
console-event-reminder-sent = { $actor } a rappelé à { $subject } d’ajouter une méthode de connexion.
console-event-role-granted = { $actor } a attribué le rôle { $role } à { $subject }.
console-event-role-key-confirmed = { $actor } a confirmé une clé pour le rôle de { $subject }.
console-event-role-revoked = { $actor } a révoqué le rôle { $role } de { $subject }.
console-event-sessions-ended = { $actor } a fermé des sessions de { $subject }.
console-event-own-sessions-ended = { $actor } a fermé des sessions sur ses appareils.
console-event-sign-in-failed = Une tentative de connexion au compte de { $subject } avec { $method } a échoué.
console-event-sign-in-failed-at = Une tentative de connexion à { $application } avec le compte de { $subject } a échoué.
console-event-sign-in-failed-somehow = Une tentative de connexion au compte de { $subject } a échoué.
console-event-sign-in-failed-unknown = Une tentative de connexion a échoué, sans compte connu.
console-event-signed-in = { $subject } a ouvert une session avec { $method }.
console-event-signed-out = { $subject } a fermé sa session.
console-event-signed-out-by-application = { $subject } a fermé sa session depuis { $application }.
console-event-trust-revoked = { $actor } a retiré sa confiance à un navigateur.
console-event-setup-link-issued = { $actor } a créé un lien de configuration.
console-event-setup-link-redeemed = { $subject } a utilisé le lien de configuration.
console-event-signing-keys-rotated = { $actor } a renouvelé les clés de signature.
console-event-store-restored = { $actor } a restauré une sauvegarde.
console-event-store-upgraded = Les données ont été migrées depuis une version antérieure.
console-event-address-proposed = { $actor } a proposé l’adresse { $address } pour { $subject }.
console-event-directory-account-added = { $actor } a ajouté un compte pour { $subject }.
console-event-directory-confirmed = { $actor } a confirmé des modifications de l’annuaire.
console-event-directory-linked = { $actor } a lié { $subject } à l’entrée { $name }.
console-event-directory-unlinked = { $actor } a dissocié { $subject } de l’annuaire.
console-event-by-directory = L’annuaire
console-event-by-command = { $name } (ligne de commande)
console-event-by-demo = L’administrateur de la démo
console-event-by-password = Quelqu’un avec le mot de passe d’administration
console-event-by-someone = Quelqu’un
console-event-unknown = (inconnu)
console-event-with-email = un code par e-mail
console-event-with-app = une application d’authentification
console-event-with-token = un jeton matériel
console-event-with-passkey = une clé d’accès
console-event-with-recovery-code = un code de récupération
console-event-with-other = une autre méthode
console-event-test-email-sent = { $actor } a envoyé un e-mail de test à { $address }.

## Console: hardware tokens and API tokens

console-no-tokens = Aucun jeton matériel pour le moment
    .text = Un jeton affiche des codes à usage unique, pour les personnes sans téléphone ni clé d’accès. Les jetons s’importent depuis le fichier de clés du fabricant.
console-search-tokens = Rechercher par numéro de série
console-no-matching-tokens = Aucun jeton ne correspond.
console-token-count = { $count ->
        [one] { $count } jeton
       *[other] { $count } jetons
    }
    .page = { $count ->
        [one] { $count } jeton sur cette page
       *[other] { $count } jetons sur cette page
    }
console-token-assigned = Attribué
console-token-unassigned = Non attribué
console-token-in-use = Utilisé
console-token-unconfirmed = Pas encore confirmé
console-token-serial = Numéro de série
console-token-assignee = Attribué à
console-token-seed = Clé secrète
console-token-seed-encoding = Encodage de la clé secrète
console-token-hex = Hexadécimal
console-token-totp = TOTP, { $seconds } secondes
console-token-hotp = HOTP, à compteur
console-token-algorithm = Algorithme
console-token-digits = Chiffres
console-key-file = Fichier PSKC ou CSV
    .hint = Colonnes CSV : « serial », « seed » (hexadécimal), « type », « digits », « period », « counter ». Les fichiers de Microsoft Entra, de privacyIDEA et de Yubico fonctionnent aussi.
console-key-file-password = Mot de passe (facultatif)
    .hint = Pour un fichier chiffré : son mot de passe, ou sa clé de transport en chiffres hexadécimaux.
console-token-seed-hint = Elle est fournie par le fabricant et ne sera plus jamais affichée.
console-token-seed-invalid = Saisissez à nouveau la clé secrète et vérifiez son encodage : si elle ne contient que 0–9 et A–F, elle est généralement hexadécimale. Elle compte de 16 à 64 octets.
console-import-tokens = Importer un fichier de clés
    .submit = Importer les jetons
console-add-token = Ajouter un jeton
    .done = Le jeton { $serial } a été ajouté.
    .known = Le jeton { $serial } figure déjà dans la liste et reste inchangé.
console-assign-token = Attribuer un jeton
    .short = Attribuer
    .text = Le jeton fonctionne dès que la personne s’est connectée et l’a confirmé avec deux codes.
    .done = Le jeton { $serial } a été attribué à { $name }, qui doit maintenant le confirmer.
console-choose-token = Choisir un jeton
console-no-free-tokens = Aucun jeton n’est disponible
    .text = Un jeton doit être importé, ou repris à quelqu’un, avant de pouvoir être attribué.
console-take-back-token = Reprendre
    .submit = Reprendre le jeton
    .question = Reprendre le jeton { $serial } ?
    .confirmed = Cette personne ne pourra plus se connecter avec le jeton, et les sessions qu’il a vérifiées prendront fin. Vous pourrez ensuite l’attribuer à quelqu’un d’autre.
    .unconfirmed = Cette personne n’a pas confirmé le jeton et se connectera comme avant. Vous pourrez ensuite l’attribuer à quelqu’un d’autre.
    .only = C’est son seul second facteur. Il lui faudra un lien de récupération pour se reconnecter.
    .done = Le jeton { $serial } a été repris à { $name }.
console-delete-token = Supprimer le jeton
    .question = Supprimer le jeton { $serial } ?
    .text = Ce jeton n’est attribué à personne. Il sera supprimé avec sa clé secrète.
    .used = Comme il a servi, il ne pourra plus jamais être importé : ses anciens codes seraient de nouveau valables.
    .done = Le jeton { $serial } a été supprimé.
console-no-api-tokens = Vous n’avez aucun jeton d’API
console-api-tokens-own = Ce sont vos propres jetons. Ils ne peuvent jamais faire plus que ce que votre rôle autorise.
console-api-reference = Référence de l’API
console-api-tokens-intro = Un jeton permet à un programme d’utiliser l’API d’administration en votre nom. Il ne peut jamais faire plus que ce que votre rôle autorise.
console-api-tokens-demo = Les jetons d’API appartiennent à un compte doté d’un rôle. L’administrateur de démonstration n’a pas de compte.
console-api-token = Jeton d’API
console-create-api-token = Créer le jeton
console-api-token-scopes = Autorisations
console-api-token-scopes-hint = Choisissez-en au moins une.
console-api-token-lifetime = Durée de validité
console-api-token-days = { $count } jours
console-api-token-created = Enregistrez ce jeton d’API
    .text = Il ne sera plus affiché. Envoyez-le comme jeton Bearer dans l’en-tête Authorization.
console-scope-read = Consulter les personnes, les groupes, les applications et les jetons matériels
console-scope-support = Inviter des personnes, débloquer, récupérer, désactiver et activer des comptes, et attribuer des jetons matériels
console-scope-manage = Modifier les applications, les groupes, les adresses et les noms d’utilisateur, supprimer des comptes et importer des jetons matériels
console-scope-roles = Révoquer des rôles et modifier les comptes qui en ont un. Un jeton ne peut pas attribuer de rôle.
console-scope-audit = Consulter, exporter et vérifier le journal d’audit
console-api-token-valid-until = Valable jusqu’au
console-api-token-expired = Expiré
console-api-token-name-hint = Le programme qui l’utilisera. Ce nom figure dans le journal d’audit.
console-api-token-saved = Je l’ai enregistré
console-revoke-api-token = Révoquer le jeton
    .short = Révoquer
    .question = Révoquer le jeton « { $name } » ?
    .text = Les programmes qui utilisent ce jeton perdent immédiatement ces autorisations. Cette action est irréversible.
    .done = Le jeton « { $name } » a été révoqué.
