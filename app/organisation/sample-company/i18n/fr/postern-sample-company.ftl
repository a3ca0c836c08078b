## Page layout

layout-sign-out = Se déconnecter

## Walkthrough

walkthrough-title = Découverte
walkthrough-company = Pour voir Postern à l’œuvre dans une entreprise fictive, { $employee } ou { $console }.
    .employee = connectez-vous comme employée
    .console = ouvrez la console d’administration
walkthrough-company-wait = La première visite prend quelques secondes.

## Walkthrough: results

results-company = Voyez maintenant Postern en entreprise
    .text = { $company } est une entreprise fictive de { $count } personnes.

## Sample company

sample-company-employee = Se connecter en tant qu’employée
    .text = Ouvrez plusieurs applications avec une seule connexion.
sample-company-console = Ouvrir la console d’administration
    .text = Gérez { $count } personnes, leurs groupes et leurs applications.
sample-company-intro = Une entreprise fictive qui utilise Postern.
sample-company-try = À essayer
    .wiki = Ouvrez Wiki en tant que { $name }. Vous n’avez pas à vous reconnecter.
    .payroll = Ouvrez Payroll. Cette application ne vous laisse entrer que si vous avez utilisé un second facteur ces dernières minutes.
    .banking = Ouvrez Banking. Cette application exige une clé d’accès.
    .console = Ouvrez la console d’administration et retirez { $name } du groupe finance. Payroll lui refuse alors l’accès.
    .invite = Dans la console d’administration, invitez quelqu’un sous « Personnes ». Ouvrez ensuite la boîte d’envoi de la démo, où apparaissent ses e-mails, et acceptez l’invitation à la place de cette personne.
    .button = Ouvrir Wiki
sample-company-data = Données d’exemple
    .text = Les personnes, les groupes et les applications sont inventés, de même qu’un mois d’historique. Une fois ces données d’exemple créées, la base de données ne peut plus servir qu’à la démo. Un vrai portail a besoin d’une nouvelle base de données.
sample-company-created = Les données d’exemple ont été créées le { $day }.
sample-company-reset = Réinitialiser l’entreprise fictive
    .question = Réinitialiser l’entreprise fictive ?
    .text = Elle est recréée, avec un mois d’historique jusqu’à aujourd’hui. Cela prend quelques secondes.
    .removed = Les personnes, les groupes et les applications d’exemple sont supprimés, avec vos modifications et leur historique inventé.
    .kept = Les comptes, les groupes et les applications que vous avez ajoutés sont conservés, ainsi que les groupes d’exemple qu’ils utilisent. Vos actions restent dans le journal d’audit.
sample-company-was-reset = L’entreprise fictive a été réinitialisée
    .text = Son historique va maintenant jusqu’à aujourd’hui.
sample-company-busy = L’entreprise fictive est momentanément indisponible
    .text = L’entreprise fictive est en cours de création, ou quelqu’un d’autre est en train de s’y connecter. Réessayez dans un instant.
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
    .walkthrough = Cela met fin à votre découverte et supprime les méthodes que vous y avez configurées. Pour les garder, enregistrez-les d’abord dans un compte.
    .account = Cela met fin à votre session en tant que { $address }. Votre compte reste inchangé, et vous pourrez vous y reconnecter.
    .button = Se connecter en tant que { $name }
    .save = Enregistrer dans un compte
sample-company-leave = Commencer la découverte ?
    .text = Vous utilisez le compte de { $name }, l’employée fictive. La découverte vous en déconnecte, pour que vos essais ne le modifient pas.
    .caption = Vous quittez le compte de { $name }.
    .button = Commencer la découverte

## Sample applications

sample-application-signed-out = Aucune session n’est ouverte ici
    .text = Cette application d’exemple vous connecte avec OpenID Connect.
sample-application-sign-in = Se connecter avec OpenID Connect
sample-application-hello = Bonjour, { $name }
sample-application-level = Votre connexion est de niveau { $level } ({ $name }).
sample-application-happened = Ce qui s’est passé
sample-application-empty = Postern a ouvert votre session avec OpenID Connect. Cette application d’exemple n’a pas de contenu propre.
sample-application-claims = Contenu du jeton d’identité
sample-application-step-up = Avant une action sensible, une application peut demander un niveau de connexion plus élevé. Postern vous demande alors d’utiliser une méthode de connexion plus forte, ou d’en ajouter une si vous n’en avez pas.
sample-application-ask = Demander le niveau { $level }
sample-application-again = Redemander une vérification
sample-wiki-first-week = Votre première semaine
    .text = Qui rencontrer, où vous installer et comment configurer votre ordinateur.
sample-wiki-travel = Déplacements et notes de frais
    .text = Privilégiez le train et remettez vos justificatifs dans le mois.
sample-wiki-remote = Télétravail
    .text = Plages communes, matériel et journées d’équipe.
sample-wiki-explanation = Le wiki a demandé à Postern qui vous êtes : vous n’avez donc pas eu à vous y connecter séparément. L’application Payroll a des règles plus strictes.
    .button = Ouvrir Payroll
sample-payroll = Paie de ce mois
    .gross = Salaires bruts
    .deductions = Impôts et cotisations
    .net = À verser
    .amount = { $amount } €
sample-payroll-explanation = Seuls les membres du groupe « finance » peuvent ouvrir Payroll, et seulement s’ils ont utilisé un second facteur au cours des 5 dernières minutes. Cela vaut même pour une session restée ouverte. Les administrateurs définissent ces règles dans la console.
sample-banking-explanation = Banking exige une clé d’accès. Un code ne suffit pas, car un faux site pourrait vous amener à le saisir, puis l’utiliser sur le vrai site.

## Console: frame and components

console-your-applications = Vos applications
console-cancel = Annuler
