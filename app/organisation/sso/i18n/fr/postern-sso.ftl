## Page layout

layout-sign-in = Se connecter
layout-sign-out = Se déconnecter

## Refused forms

refusal-bad-name = Ce nom ne peut pas être utilisé.
    .text = Utilisez 1 à 40 caractères sur une seule ligne. Si vous avez collé le nom, saisissez-le plutôt, car il contient peut-être des caractères invisibles.

## Step-up

step-up-yes = Oui
step-up-action-create-app-password = Créer le mot de passe d’application « { $name } »

## App password

app-password-create = Créer un mot de passe d’application
app-password-heading = Créer un mot de passe d’application
app-password-intro = Un mot de passe d’application permet à un programme, comme un agenda, d’ouvrir vos applications sans navigateur. Créez-en un par programme.
app-password-name = Nom
app-password-name-hint = Indiquez le programme et l’appareil, par exemple « Agenda du téléphone ».
app-password-applications = Applications que le programme peut ouvrir
app-password-protected = Ouvrir aussi les zones protégées
app-password-protected-hint = Certaines zones d’une application exigent normalement un second facteur ou une clé d’accès. Ne cochez cette case que si le programme en a besoin.
app-password-duration = Durée de validité
app-password-duration-30-days = 30 jours
app-password-duration-90-days = 90 jours
app-password-duration-1-year = 1 an
app-password-duration-unlimited = Illimitée
app-password-back = Annuler
app-password-no-application = Vous ne pouvez ouvrir aucune application avec un mot de passe d’application.
    .text = Les mots de passe d’application ne fonctionnent pas avec les applications qui exigent une clé d’accès ou une nouvelle confirmation de votre identité.
app-password-created-heading = Mot de passe d’application pour { $name }
app-password-created-intro = Saisissez ce mot de passe d’application lorsque le programme demande un mot de passe.
app-password-shown-once = Ce mot de passe d’application ne s’affiche qu’une fois.
    .text = Copiez-le maintenant. Si vous le perdez, supprimez-le et créez-en un autre.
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
app-password-too-many = Vous ne pouvez pas créer d’autre mot de passe d’application.
    .text = Vous en avez déjà 20. Supprimez-en un que vous n’utilisez plus.

## Gate

gate-opening = Connexion réussie
gate-opens = { $host } va s’ouvrir automatiquement. Sinon, utilisez le lien.
gate-open = Ouvrir { $host }
gate-try-again = Réessayer
gate-account = Aller à vos applications
gate-home = Aller à l’accueil
gate-expired = Rouvrez l’application
gate-expired-text = Ce lien est trop ancien ou incomplet. Rendez-vous à l’adresse habituelle de l’application et connectez-vous à partir de là.
gate-not-allowed = Vous n’avez pas accès à { $host }
gate-ask-for-access = Votre compte ne figure pas sur la liste d’accès de cette page de { $host }. Pour y accéder, contactez { $contact }.
    .group = Cette page est réservée aux membres du groupe { $group }. Pour obtenir l’accès, contactez { $contact }.
    .groups = Cette page est réservée aux membres des groupes { $groups }. Pour obtenir l’accès, contactez { $contact }.
gate-signed-in-as = Vous utilisez le compte { $address }.
gate-switch-account = Utiliser un autre compte
gate-form-not-sent = Votre formulaire n’a pas été envoyé
gate-form-needs = { $host } exige que vous confirmiez d’abord votre identité.
    .key = { $host } exige que vous utilisiez d’abord une clé d’accès.
    .sign-in = { $host } exige que vous vous connectiez d’abord. Votre session a peut-être pris fin.
gate-form-resend = Gardez cet onglet ouvert, et utilisez le bouton ci-dessous pour continuer dans un nouvel onglet. Quand vous aurez terminé, revenez ici et actualisez cette page pour renvoyer le formulaire.
gate-form-foreign = Le formulaire provient peut-être d’un autre site. Ne le renvoyez que si vous l’avez rempli vous-même.
gate-verify = Confirmer votre identité
gate-key-not-approved = { $host } nécessite une clé d’accès
    .text = Votre nouvelle clé d’accès doit d’abord être approuvée. Contactez { $contact } et lisez-lui le code d’approbation affiché avec votre clé d’accès.
gate-show-key = Afficher mes clés d’accès
gate-no-rule = Cette page n’est pas disponible
gate-no-rule-text = Les règles d’accès de { $host } n’autorisent personne à ouvrir cette page. Si vous avez besoin de cette page, contactez { $contact }.
    .no-contact = Les règles d’accès de { $host } n’autorisent personne à ouvrir cette page. Si vous avez besoin de cette page, contactez l’administrateur de { $host }.
gate-ambiguous-path = Nous avons bloqué cette adresse web, car elle contient des caractères dont l’interprétation varie selon les serveurs. Vérifiez qu’elle est correcte.
gate-too-many = Trop de connexions aux applications
    .text = Patientez une minute, puis réessayez.
gate-cookie-missing = { $host } ne vous reconnaît pas
    .text = { $explanation } Si cela se reproduit, contactez { $contact }.
gate-without-https = { $host } a été ouvert sans https. Rouvrez le site avec https:// au début de l’adresse. Si c’était déjà le cas, son proxy inverse indique http à tort, ce qu’un administrateur doit corriger.
gate-host-cookie-lost = Nous n’avons pas reçu le cookie qui maintient votre connexion. Autorisez les cookies pour { $host } et réessayez. S’ils le sont déjà, un administrateur doit configurer le proxy inverse du site pour qu’il échange les en-têtes Cookie et Set-Cookie avec ce portail.
gate-other-cookie = Une autre application a déposé un cookie du même nom que notre cookie de connexion. Supprimez les cookies de ce domaine dans votre navigateur et réessayez.
gate-cookie-refused = Votre navigateur n’a pas conservé le cookie qui maintient votre connexion. Autorisez les cookies et réessayez. S’ils le sont déjà, un administrateur doit vérifier le paramètre gate.cookie_domains, car les navigateurs refusent les cookies pour ce domaine.
gate-cookie-not-verified-on = Votre navigateur a bien le cookie qui maintient votre connexion, mais nous ne l’avons pas reçu. Un administrateur doit configurer le proxy inverse de { $host } pour qu’il transmette l’en-tête Cookie à ce portail.

## OpenID Connect: what people see

oidc-returning = Retour vers { $name }
    .text = Si rien ne se passe, utilisez le bouton.
oidc-completed = Connexion réussie
    .text = Votre connexion à { $name } est déjà établie.
oidc-confirm = Se connecter à { $name } ?
    .program = Un programme de cet appareil demande à utiliser votre compte. Ne continuez que si vous venez de lancer vous-même cette connexion dans { $name }.
    .continue = Continuer avec { $address }
oidc-access = Le programme pourra voir :
    .id = L’identifiant de votre compte
    .profile = Votre nom et votre nom d’utilisateur
    .email = Votre adresse e-mail
    .groups = Vos groupes
    .short = Le programme conserve cet accès pendant { $lifetime } au plus.
    .offline = Le programme conserve cet accès pendant { $lifetime } au plus, même après votre déconnexion de ce navigateur. Vous pouvez déconnecter le programme dans votre compte, sous « Sécurité ».
    .unused = Son accès prend aussi fin si vous ne l’utilisez pas pendant { $period }.
oidc-too-many = Votre compte s’est connecté trop souvent à des applications ces dernières minutes. Réessayez dans { $duration }.
oidc-bad-request = Ce lien de connexion ne fonctionne pas
    .text = L’application d’où vous venez n’est pas configurée correctement, ou le lien est incomplet. Si cela se reproduit, contactez { $contact } en indiquant cette erreur : { $error }.

## OpenID Connect: what admins see

admin-applications = Applications

account-user-name = Nom d’utilisateur

applications-heading = Vos applications

connect-heading = Se connecter à { $name }
connect-intro = La connexion à cette application ne passe pas par un navigateur. C’est l’application elle-même qui vous demande un code.
connect-application = Application
connect-link = Lien
connect-code = Comme code ou mot de passe, saisissez un nouveau code de votre application d’authentification ou de votre jeton matériel.
connect-refused = Si l’application refuse votre code, la page Activité en indique la raison.
    .action = Afficher l’activité
connect-no-app = Ajoutez d’abord une application d’authentification
    .text = Cette application n’accepte ni les clés d’accès ni les codes par e-mail.
    .action = Ajouter une application d’authentification
connect-mailbox = Confirmez d’abord votre adresse e-mail
    .text = D’ici là, cette application refuse vos codes.
    .action = Confirmer par e-mail
connect-locked = Blocage après trop de codes erronés
    .text = Cette application refuse tous vos codes tant que vous ne l’avez pas débloquée. Si les codes erronés ne venaient pas de vous, quelqu’un essaie peut-être de les deviner : prévenez { $contact }.
    .action = Débloquer
connect-unlocked = L’application { $name } est débloquée.

shared-account-intro = Connectez-vous au site, puis saisissez ce code lorsqu’il vous le demande.
shared-account-copy = Copier le code
    .done = Copié
    .failed = Copie impossible. Sélectionnez le texte et copiez-le vous-même.
shared-account-next = Code suivant : { $code }
shared-account-paused = Cette page ne récupère plus de nouveaux codes.
shared-account-show = Afficher le code actuel
shared-account-site = Ouvrir le site
shared-account-audited = Il s’agit d’un compte partagé. Le journal d’audit indique qui a vu ses codes.
