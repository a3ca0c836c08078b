## Page layout

layout-sign-out = Se déconnecter

## Factors

factor-list = Méthodes
factor-skipped = Étape ignorée

## Session

session-label = Votre session

## Home page

home-title = Accueil

## Walkthrough

walkthrough-title = Découverte
walkthrough-heading = Quatre façons de prouver votre identité
walkthrough-intro = Essayez chaque type de second facteur dans ce navigateur. Ce que vous configurez ici est supprimé après 60 minutes.
walkthrough-intro-account = Voici les seconds facteurs de votre compte. Ce que vous ajoutez ici y est enregistré.
walkthrough-heading-verified = Les quatre méthodes fonctionnent
walkthrough-intro-verified = Vous avez essayé toutes les méthodes. Vous pouvez les réutiliser jusqu’à la fin de la session.
walkthrough-keep = Enregistrer dans un compte
walkthrough-keep-text = Sinon, tout sera supprimé à la fin de la session.
walkthrough-intro-demo = Postern est un portail auto-hébergé qui apporte l’authentification unique à toutes vos applications, avec des clés d’accès et des seconds facteurs.
walkthrough-start = Commencer la découverte
    .text = Essayez les quatre en une session de 60 minutes.
walkthrough-progress = Méthodes vérifiées : { $verified } sur { $total }
walkthrough-company = Ou visitez { $company }, une entreprise fictive
walkthrough-company-wait = La première visite prend quelques secondes.

## Walkthrough: results

results-title = Vos résultats
results-heading = Vous avez essayé { $verified } des { $total } méthodes
results-intro = Les quatre bloquent le rejeu. Seule une clé d’accès bloque l’hameçonnage.
results-replay = Une seconde utilisation
results-phishing = Relayé par un faux site
results-try = Essayer
results-do-step = Faire cette étape
results-ends = Fin dans { $time }
    .elapsed = Terminée
results-store = Base
    .embedded = Intégrée, chiffrée
    .redis = Redis, chiffrée
results-holds = Contient
    .nothing = Rien pour l’instant
    .address = Votre adresse e-mail
    .emails = Les e-mails de démonstration
    .totp = La clé de l’application
    .hotp = La clé du jeton
    .passkey = La clé publique de la clé d’accès
    .demo-key = La clé de démonstration
    .answers = Vos réponses, pour le rejeu
    .outcomes = Ces résultats
results-deleted = Tout cela est supprimé à la fin de la session.
results-company = Voyez-le ensuite en entreprise
    .text = { $company } est un exemple de { $count } personnes.
results-install = Sur votre propre serveur.

## Walkthrough: comparison of factors

comparison-heading = Et si quelqu’un prend votre téléphone ou lit vos e-mails ?
comparison-caption = La méthode vous protège-t-elle si quelqu’un…
comparison-factor = Méthode
comparison-threat-theft = prend votre téléphone
comparison-threat-mailbox = lit vos e-mails
comparison-yes = Oui
comparison-partly = En partie
comparison-no = Non
comparison-email = Code par e-mail
    .theft = Vos e-mails s’y trouvent aussi : tout dépend du verrouillage du téléphone.
    .mailbox = Le code se trouve dans votre messagerie.
comparison-totp = Application d’authentification
    .theft = Tout dépend du verrouillage du téléphone.
    .mailbox = La clé de configuration n’est jamais envoyée par e-mail.
comparison-hotp = Jeton matériel
    .theft = Un jeton physique n’est pas sur le téléphone. Avec une application, tout dépend du verrouillage du téléphone.
    .mailbox = La clé de configuration n’est jamais envoyée par e-mail.
comparison-webauthn = Clé d’accès
    .theft = Une clé physique n’est pas sur le téléphone. Avec une clé d’accès, tout dépend du verrouillage du téléphone.
    .mailbox = Rien n’est envoyé par e-mail.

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
demo-outbox-console = Vos propres e-mails et les derniers de la console d’administration. La démo les affiche ici au lieu de les envoyer.
    .empty = Invitez une personne dans la console d’administration, et l’invitation apparaîtra ici.
demo-outbox-sent = Pour { $to }, à { $time }
demo-outbox-go = Aller à la page du code par e-mail
demo-outbox-back = Revenir à la page du code par e-mail

## Demo authenticator

demo-authenticator-title = Authentificateur de démonstration
demo-authenticator-intro = Il remplace l’application d’authentification de votre téléphone. Ses entrées restent dans ce navigateur après la déconnexion.
demo-authenticator-counter = Code pour le compteur { $counter }.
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
    .payroll = Ouvrez Payroll. Cette application exige un second facteur récent, par exemple un code de son jeton matériel.
    .banking = Ouvrez Banking. Aucun code n’y est accepté, vous utilisez donc sa clé de démonstration, une clé d’accès simulée.
    .console = Ouvrez la console d’administration et retirez { $name } du groupe finance. Payroll lui refuse alors l’accès.
    .invite = Invitez quelqu’un sous Personnes. Ouvrez ensuite la boîte d’envoi et acceptez l’invitation à sa place.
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
sample-company-no-proxy = Cette application d’exemple ne peut pas être ouverte
    .text = Elle nécessite un proxy inverse, absent de la démo. La console d’administration montre ses règles et la configuration du proxy.
sample-company-switch = Se connecter en tant que { $name } ?
    .walkthrough = Cela met fin à votre découverte et supprime les facteurs que vous y avez configurés. Pour les garder, enregistrez-les d’abord dans un compte.
    .account = Cela met fin à votre session en tant que { $address }. Votre compte reste inchangé, et vous pourrez vous y reconnecter.
    .button = Se connecter en tant que { $name }
    .save = Enregistrer dans un compte
sample-company-leave = Commencer la découverte ?
    .text = Vous utilisez le compte de { $name }. La découverte vous déconnecte et ouvre votre propre session : son compte reste inchangé.
    .caption = Vous quittez le compte de { $name }.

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
sample-banking-explanation = Banking exige le niveau 3, que seule une clé d’accès ou une clé de sécurité permet d’atteindre. Un code ne suffit pas, car un faux site pourrait le transmettre.

## Console: frame and components

console-your-applications = Vos applications
console-cancel = Annuler
