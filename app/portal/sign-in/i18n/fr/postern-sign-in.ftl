## Page layout

layout-sign-out = Se déconnecter

## Refused forms

refusal-bad-name = Ce nom ne peut pas être utilisé.
    .text = Utilisez 1 à 40 caractères sur une seule ligne. Si vous avez collé le nom, saisissez-le plutôt, car il contient peut-être des caractères invisibles.

## Factors

factor-email-code-name = Code par e-mail
factor-email-code-requirement = un code reçu par e-mail

## Walkthrough: save to an account

save-account-heading = Enregistrer dans un compte

## Email code

email-code-address = Adresse e-mail
email-code-send = Envoyer le code
email-code-request-held = Demander un code
email-code-sent-heading = Consultez vos e-mails
    .held = Demandez votre code
email-code-sent-to = Nous avons envoyé un code à { $address }
    .held = Ce portail n’envoie pas d’e-mails. Contactez { $contact } pour obtenir le code de { $address }
    .delayed = Dès que possible, nous enverrons un code à { $address }
email-code-change = Modifier
    .label = Modifier l’adresse e-mail
email-code-code = Code à { $digits } chiffres
email-code-attempts-left =
    { $count ->
        [one] Il reste { $count } tentative.
       *[other] Il reste { $count } tentatives.
    }
email-code-expires = Le code expire dans { $time }.
    .elapsed = Le code a expiré. Demandez-en un nouveau.
email-code-help = Besoin d’un nouveau code ou d’aide ?
    .browser = Le code ne fonctionne que dans ce navigateur.
    .spam = Si aucun e-mail n’arrive, vérifiez votre courrier indésirable ou contactez { $contact }.
    .recipients = Nous n’envoyons un code que si l’adresse appartient à un compte ou est autorisée à s’inscrire.
email-code-resend = Envoyer un nouveau code
email-code-resend-in = Vous pourrez demander un nouveau code dans { $time }.
    .elapsed = Vous pouvez maintenant demander un nouveau code.
email-code-new-code = Nous avons envoyé un nouveau code.
    .text = Seul le code le plus récent est valable.
email-code-new-code-held = Il y a un nouveau code.
    .text = Les codes précédents ne fonctionnent plus.
email-code-no-address = Saisissez votre adresse e-mail.
    .text = Par exemple : ada@example.org.
email-code-no-code = Saisissez le code.
    .text = Il figure dans l’e-mail que nous vous avons envoyé.
email-code-malformed = Ce n’est pas un code reçu par e-mail.
    .text = Le code se compose de { $digits } chiffres.
email-code-wrong = Ce code est incorrect.
    .text = Comparez-le à celui du dernier e-mail.

## TOTP and HOTP

oath-show = Afficher le code QR
oath-qr = Code QR pour votre application d’authentification. La même clé figure aussi sur cette page sous forme de texte.
    .caption = Ou scannez ce code QR avec un autre appareil.
oath-copy = Copier la clé
oath-copied = Copié.
oath-not-copied = Votre navigateur n’a pas autorisé la copie. Sélectionnez la clé et copiez-la vous-même.
oath-open-in-app = Ouvrir dans votre application d’authentification
    .totp = Si votre application ne s’ouvre pas, collez-y la clé.
    .hotp = Si votre application ne s’ouvre pas, collez-y la clé et choisissez « basé sur un compteur ».
oath-apps = Pas encore d’application ? Essayez Google Authenticator, 2FAS ou FreeOTP.
oath-code = Code de l’application
oath-confirm = Confirmer
oath-try-in = Vous pourrez réessayer dans { $time }.
    .elapsed = Vous pouvez maintenant réessayer.
oath-attempts-left =
    { $count ->
        [one] Il vous reste { $count } tentative avant de devoir patienter.
       *[other] Il vous reste { $count } tentatives avant de devoir patienter.
    }
oath-missing = Saisissez le code.
    .text = Il s’affiche dans votre application.
oath-malformed = Ce n’est pas un code de l’application.
    .text = Le code comporte { $digits } chiffres. Si votre jeton matériel saisit le code à votre place et que des symboles s’affichent au lieu des chiffres, passez à une disposition de clavier anglaise.
oath-used = Ce code a déjà été utilisé.
oath-used-wait = Chaque code ne sert qu’une fois. Le suivant s’affichera dans environ { $time }.
    .elapsed = Chaque code ne sert qu’une fois. Saisissez le code actuel.
oath-used-or-skipped = Ce code a déjà servi, ou vous en avez utilisé un plus récent depuis.
    .text = Générez le code suivant.
oath-throttled = Trop de codes incorrects.
oath-throttled-wait = Patientez { $time }, puis saisissez le code affiché par votre application.
    .elapsed = Vous pouvez réessayer. Saisissez le code que votre application affiche maintenant.
oath-gone = Ce code QR n’est plus valable.
    .text = Vous n’avez pas saisi de code dans un délai de { $lifetime }, ou vous avez annulé la configuration dans un autre onglet. Affichez un nouveau code QR et supprimez l’ancienne entrée dans votre application.
oath-hidden = Vous pouvez reprendre là où vous en étiez.
    .text = Confirmez votre identité, puis terminez la configuration avec le même code QR.
oath-continue = Poursuivre la configuration
oath-enter-again = Identité confirmée.
    .text = Pour terminer la configuration, saisissez un nouveau code de votre application. Vous n’avez pas besoin de scanner à nouveau le code QR.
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
    .text = Le jeton prend de l’avance sur le portail chaque fois que vous générez un code sans le saisir. Pour le synchroniser, générez deux autres codes et saisissez-les ci-dessous.
oath-counter-ignored = Votre application ne peut pas commencer à compter à { $expected }.
    .text = Votre application ignore le compteur initial choisi et commence toujours à 0. Recommencez la configuration avec un compteur initial de 0 ou utilisez une autre application.

## TOTP

totp-label-name = Application d’authentification
totp-label-requirement = un code de votre téléphone
totp-label-use = Utiliser une application d’authentification
totp-label-after-removal = Supprimez aussi l’entrée dans votre application.
totp-challenge = Code de l’application
totp-scan = Associez votre application d’authentification
    .text = Scannez le code QR avec votre application.
totp-bad-setting = Ces paramètres ne sont pas valides.
    .text = Choisissez 6 ou 8 chiffres et un intervalle de 30 à 60 secondes.
totp-wrong = Ce code est incorrect.
    .text = Saisissez le code affiché par votre application avant qu’il ne change.
totp-wrong-token = Ce code est incorrect.
    .text = Saisissez le code affiché par votre jeton avant qu’il ne change.
totp-other-app = Ce code provient d’une application déjà configurée.
    .text = Saisissez le code que votre application affiche pour la nouvelle entrée.

## HOTP

hotp-label-name = Jeton matériel
hotp-label-requirement = le prochain code de votre jeton
hotp-label-use = Utiliser un jeton HOTP
hotp-label-after-removal = Si vos codes provenaient d’une application, supprimez aussi l’entrée dans cette application.
hotp-challenge = Prochain code du jeton
hotp-code = Code du jeton
hotp-missing = Saisissez le code.
    .text = Votre jeton l’affiche quand vous appuyez sur son bouton.
hotp-malformed = Ce n’est pas un code du jeton.
hotp-scan = Associez votre jeton matériel
    .text = Scannez le code QR avec une application qui gère les codes à compteur (HOTP). L’application peut tenir lieu de jeton.
hotp-resync = Jeton désynchronisé ?
hotp-resync-text = Générez deux codes consécutifs et saisissez-les.
hotp-resync-first = Premier code
hotp-resync-second = Second code
hotp-resync-now = Synchroniser
hotp-bad-setting = Ces paramètres ne sont pas valides.
    .text = Choisissez des codes à 6 ou 8 chiffres. Le compteur initial doit être un nombre entier, et le nombre de codes sautés tolérés doit être compris entre 5 et 10.
hotp-wrong-first = Ce code est incorrect.
    .text = Saisissez le dernier code généré par votre application avec cette clé.
hotp-wrong-challenge = Ce code est incorrect.
    .text = Saisissez le code le plus récent. Si vous en avez généré beaucoup sans les saisir, utilisez une autre méthode, puis synchronisez votre jeton sur la page Sécurité.
hotp-not-in-a-row = Ces deux codes ne se suivent pas.
    .text = Générez deux nouveaux codes consécutifs et saisissez-les dans l’ordre.

## Security keys and passkeys

webauthn-label-name = Clé d’accès
webauthn-label-requirement = votre empreinte, votre visage, votre code PIN ou votre clé de sécurité
webauthn-label-after-removal = Votre gestionnaire de mots de passe ou votre clé de sécurité peut encore contenir la clé d’accès. Vous pouvez l’y supprimer.
passkey-create = Ajouter une clé d’accès
passkey-on-phone = Créer une clé d’accès sur le téléphone
passkey-on-phone-cancelled = Votre téléphone n’a pas répondu.
    .text = Activez le Bluetooth sur les deux appareils et réessayez. Si votre navigateur n’affiche pas de code QR, utilisez une application d’authentification.
passkey-no-scripts = Une clé d’accès nécessite JavaScript. Activez-le pour ce site, ou utilisez une autre méthode.
add-factor-cannot-scan = Impossible de le scanner ?
add-factor-enter-key = Ou saisissez cette clé dans votre application
add-factor-other = Choisir une autre méthode
add-factor-cancel = Annuler
webauthn-challenge = Utiliser votre clé d’accès
webauthn-passkey = Se connecter avec une clé d’accès
webauthn-no-scripts = JavaScript est désactivé dans ce navigateur.
webauthn-no-scripts-others = Les clés d’accès nécessitent JavaScript. Utilisez l’une des méthodes ci-dessous, ou activez JavaScript pour ce site et rechargez la page.
webauthn-no-scripts-alone = Les clés d’accès nécessitent JavaScript. Activez-le pour ce site et rechargez la page.
webauthn-default-name = Clé de sécurité
    .passkey = Clé d’accès
webauthn-without-passkey = Utiliser une clé de sécurité sans code PIN (simple contact)
webauthn-this-key = cette clé d’accès
webauthn-missing = Nous n’avons reçu de réponse d’aucune clé d’accès.
    .text = Activez JavaScript, puis utilisez le bouton de cette page.
webauthn-locked = Vos clés d’accès sont bloquées.
    .text = Pour les débloquer, utilisez une autre méthode ou un code de récupération, ou contactez { $contact }.
webauthn-gone = Cette clé d’accès n’existe plus.
    .text = Vous l’avez peut-être supprimée dans un autre onglet.
webauthn-already-registered = Cette clé d’accès est déjà enregistrée.
    .text = Pour en ajouter une, utilisez un autre appareil ou une autre clé de sécurité.
webauthn-unknown-key = Cette clé d’accès n’est pas enregistrée ici.
    .text = Utilisez l’une des clés d’accès ci-dessous ou enregistrez celle-ci.
webauthn-unknown-key-in-challenge = Cette clé d’accès n’appartient pas à ce compte.
    .text = Utilisez une clé d’accès ajoutée à ce compte ou une autre méthode.
webauthn-cloned = Il existe peut-être une copie de { $key }.
    .text = Nous avons refusé la clé d’accès, car son compteur de signatures n’a pas augmenté. Ce compteur augmente normalement à chaque utilisation : quelqu’un utilise donc peut-être une copie. Si vous ne voyez pas d’autre explication, supprimez cette clé d’accès et utilisez-en une autre.
webauthn-cloned-in-challenge = Il existe peut-être une copie de { $key }.
    .text = Utilisez une autre méthode, puis supprimez cette clé.
webauthn-browser-waiting = Votre navigateur attend la clé d’accès.
    .text = Si votre clé de sécurité clignote, touchez-la.
webauthn-browser-cancelled-new = Aucune clé d’accès n’a été créée.
    .text = La demande a été annulée ou a expiré. Si votre clé de sécurité n’a pas de code PIN, cochez l’option ci-dessous et réessayez.
webauthn-browser-cancelled = Aucune clé d’accès n’a répondu.
    .text = La demande a été annulée ou a expiré, ou la clé d’accès n’est pas enregistrée ici.
webauthn-browser-pin = Votre appareil n’a pas pu vérifier votre identité.
    .text = Votre appareil ou votre clé de sécurité n’a peut-être pas encore de code PIN. Définissez-en un dans les paramètres du système ou avec le logiciel de votre clé de sécurité, ou utilisez un autre appareil.
webauthn-browser-elsewhere = Les clés d’accès ne fonctionnent pas à cette adresse.
    .text = Ouvrez { $origin } et réessayez.
webauthn-insecure-origin = Les navigateurs refusent les clés d’accès à cette adresse.
    .text = Les clés d’accès nécessitent une adresse https avec un nom de domaine, ou localhost.
webauthn-browser-unsupported = Ce navigateur ne prend pas en charge cette clé d’accès.
    .text = Utilisez un navigateur comme Safari ou Chrome, ou une autre méthode.
webauthn-challenge-unsupported = Ce navigateur ne peut pas utiliser votre clé d’accès.
    .others = Utilisez l’une des méthodes ci-dessous. Une application d’authentification fonctionne aussi ici. Vous pouvez en ajouter une à votre compte dans un autre navigateur.
    .sign-in = Dans ce navigateur, il vous faut un code de récupération ou une application d’authentification. Connectez-vous dans un autre navigateur, comme Safari ou Chrome, et ajoutez l’un des deux à votre compte. Rechargez ensuite cette page.
    .step-up = Ouvrez cette page dans un autre navigateur, comme Safari ou Chrome.
webauthn-browser-rate-limited = Trop de tentatives.
    .text = Patientez un instant, puis réessayez.
webauthn-browser-unavailable = Le portail n’a pas répondu.
    .text = Vérifiez votre connexion Internet et réessayez.
webauthn-browser-failed = Votre navigateur n’a pas pu traiter la demande.
    .text = Réessayez ou utilisez une autre clé d’accès.

## Recovery codes

recovery-codes-label-name = Code de récupération
recovery-codes-label-requirement = l’un des codes que vous avez conservés
recovery-codes-title = Codes de récupération
recovery-codes-heading = Conservez vos codes de récupération
recovery-codes-intro = Ces codes ne s’affichent qu’une fois. Conservez-les sur papier ou dans un gestionnaire de mots de passe, mais pas sur le téléphone qui vous sert à vous connecter.
recovery-codes-intro-after-setup = Si vous perdez « { $factor } », l’un de ces codes vous permet de vous connecter. Nous ne les affichons qu’une fois.
recovery-codes-old-ones-work = Vos anciens codes restent valables jusqu’à ce que vous confirmiez ci-dessous avoir enregistré les nouveaux.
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
    .text = Vérifiez chaque caractère. Si vous avez plusieurs listes de codes, seule la dernière enregistrée est valable.
recovery-codes-used = Ce code de récupération a déjà été utilisé.
    .text = Rayez-le et utilisez le suivant.

## Sign-in

sign-in-title = Se connecter
sign-in-heading = Se connecter
    .or-sign-up = Se connecter ou s’inscrire
    .application = Se connecter à { $name }
sign-in-to-open = Connexion à { $name }
sign-in-or = ou
sign-in-send = M’envoyer un code par e-mail
sign-in-can-sign-up = Si vous n’avez pas de compte, le code permet aussi de vous inscrire.
sign-in-no-scripts = Pour utiliser une clé d’accès, activez JavaScript.
sign-in-help = Aide à la connexion
sign-in-help-no-passkey = Pas de clé d’accès sur cet appareil ?
    .text = Votre navigateur peut utiliser une clé d’accès enregistrée sur votre téléphone. Vous pouvez aussi demander un code par e-mail.
sign-in-other-device = Nouveau téléphone ou nouvelle tablette ?
    .text = Si votre clé d’accès est sur un autre appareil, connectez-vous sur celui-ci, ouvrez « Sécurité » et choisissez « Ajouter une méthode de connexion », puis « Configurer un autre appareil ».
sign-in-help-no-email = L’e-mail n’arrive pas ?
    .text = Vérifiez l’adresse et votre dossier de courrier indésirable.
sign-in-help-held = Vous attendez un e-mail ?
    .text = Ce portail n’envoie pas d’e-mails. Demandez un code, puis contactez { $contact } pour l’obtenir. Il est valable 5 minutes.
sign-in-help-lost = Téléphone ou clé d’accès perdus ?
    .text = Demandez un code par e-mail. Utilisez ensuite une autre de vos méthodes, ou un code de récupération.
sign-in-help-locked-out = Rien ne fonctionne ?
    .text = Contactez { $contact } et demandez un lien de récupération ou un code d’accès temporaire.
sign-in-help-back = Retour à la connexion
sign-in-not-saved = Enregistrez d’abord ce que vous avez configuré.
    .text = Si vous vous connectez maintenant, les méthodes configurées pendant la découverte seront supprimées. Pour les conserver, enregistrez-les plutôt dans un nouveau compte.
sign-in-second-heading = Confirmez avec une seconde méthode
sign-in-second-intro = Vous vous connectez en tant que { $address }.
sign-in-not-you = Ce n’est pas vous ?
sign-in-signed-out = Votre session est fermée.
sign-in-method-removed = La méthode a été supprimée.
    .text = Vous aviez ouvert votre session avec elle. Reconnectez-vous avec une autre méthode.
sign-in-account-deleted = Votre compte a été supprimé.
    .text = Si vous avez un coffre, il n’a pas été supprimé. Le journal d’audit du portail conserve les entrées qui vous concernent jusqu’à leur expiration.
sign-in-unknown-passkey = Aucun compte ne correspond à cette clé d’accès.
    .text = Connectez-vous par e-mail ou utilisez une autre clé d’accès. Si celle-ci fonctionnait auparavant, conservez-la et contactez { $contact }.
    .walkthrough = Connectez-vous par e-mail ou utilisez une autre clé d’accès. Une clé d’accès créée pendant la découverte et non enregistrée dans un compte expire avec sa session, et vous pouvez alors la supprimer. Si celle-ci ouvrait votre compte auparavant, conservez-la et contactez { $contact }.
sign-in-suspended = Cette méthode est suspendue.
    .text = Connectez-vous avec un code par e-mail et une méthode ajoutée auparavant. Vous pourrez ensuite conserver ou supprimer la méthode suspendue sur la page Sécurité.
sign-in-address-taken = Un compte est en cours de création pour cette adresse.
    .text = Si vous avez commencé à vous inscrire dans une autre fenêtre, continuez dans celle-ci. Sinon, patientez 10 minutes et demandez un nouveau code.

## Challenge

challenge-others = Autres méthodes de confirmation
challenge-locked-label = Bloqué : trop de tentatives infructueuses
challenge-no-factor = Appareil perdu ou besoin d’aide ?
challenge-no-factor-text = Si vous avez perdu toutes vos autres méthodes, contactez { $contact }.
challenge-verify = Vérifier
challenge-email-send = Envoyer le code
challenge-email-goes-to = Nous enverrons un code à { $address }, l’adresse de ce compte.
    .held = Ce portail n’envoie pas d’e-mails. Demandez un code, puis contactez { $contact } pour l’obtenir.
challenge-locked = Cette méthode est bloquée après trop de tentatives infructueuses.
    .text = Utilisez une autre méthode ci-dessous pour la débloquer.
    .only-factor = Vous n’avez pas d’autre méthode. Contactez { $contact } pour la débloquer.
challenge-unsupported = Votre méthode de connexion est inutilisable pour le moment.
    .text = Réessayez plus tard ou contactez { $contact }.

## Step-up

step-up-title = Confirmez votre identité
step-up-heading = Confirmez votre identité
step-up-intro-application = Pour ouvrir { $host }, vous devez confirmer votre identité.
step-up-intro-change = Pour protéger votre compte, nous vérifions qu’il s’agit bien de vous avant toute modification importante.
step-up-intro-resumed = Une fois votre identité confirmée, nous terminerons l’action ci-dessous.
step-up-action = Action
    .trial = Le journal d’audit indiquera
step-up-expires = Cette demande expire dans { $time }.
    .elapsed = Cette demande a expiré.
step-up-back = Annuler sans rien modifier
gate-switch-account = Utiliser un autre compte
step-up-action-activate-codes = Remplacer vos anciens codes de récupération
step-up-action-recovery-codes = Générer de nouveaux codes de récupération
step-up-confirmed = Identité confirmée.
    .text = Cette confirmation est valable 10 minutes. Vous pouvez reprendre là où vous en étiez.

## Account recovery

recovery-address-restored = Votre adresse e-mail a été rétablie.
    .text = Connectez-vous et ajoutez un second facteur.
recovery-review = Vérifiez vos méthodes
    .intro = Toute personne qui détient l’une de ces méthodes de connexion peut l’utiliser tant que vous ne l’avez pas supprimée.
    .question = Cochez chaque méthode que vous avez perdue ou que vous n’avez pas ajoutée.
    .lost = Je l’ai perdue
    .disown = Je ne l’ai pas ajoutée
    .consequence = Nous supprimerons les méthodes cochées. Si l’une d’elles est une clé d’accès qui déverrouille votre coffre, il vous faudra ensuite le code secret du coffre.
    .intruder = Si vous cochez « Je ne l’ai pas ajoutée », nous considérons qu’un intrus a utilisé votre compte. Nous bloquons alors aussi les clés d’API MFA, invitations et liens de récupération créés avec votre compte depuis l’ajout de cette méthode. Vous pourrez ensuite examiner les clés d’API bloquées et conserver les vôtres.
    .submit = Récupérer le compte
    .missing = Cochez les méthodes à supprimer, ou confirmez que vous les avez toutes ajoutées et que vous les avez encore.
    .none = Je les ai toutes ajoutées et je les ai encore
recovery-title = Récupérer votre compte
recovery-intro = Nous enverrons un code à { $address }.
recovery-have-factor-ready = Préparez votre téléphone ou votre clé de sécurité. Vous aurez 10 minutes pour ajouter une méthode.
recovery-ends-sessions = La récupération de votre compte déconnecte tous vos autres appareils, et supprime vos mots de passe d’application ainsi que les méthodes suspendues. Si une clé d’accès supprimée déverrouillait votre coffre, il vous faudra ensuite le code secret du coffre.
recovery-link-invalid = Ce lien de récupération a déjà servi, a expiré ou a été remplacé par un lien plus récent. Pour en obtenir un nouveau, contactez { $contact }.
access-code-use = Utiliser un code d’accès
access-code-begin = Nous vous envoyons d’abord un code par e-mail. Vous saisirez ensuite votre code d’accès temporaire. Si vous n’en avez pas, contactez { $contact }.
    .held = Ce portail n’envoie pas d’e-mails. Il vous faut donc deux codes : le code de connexion que vous demandez ici, puis votre code d’accès temporaire. Contactez { $contact } pour les obtenir.
access-code-heading = Saisissez votre code d’accès
access-code-intro = Pour obtenir ce code, contactez { $contact }.
    .no-factor = Votre compte n’a aucun second facteur utilisable. Si vous n’avez pas encore de code d’accès temporaire, contactez { $contact }.
access-code-label = Code d’accès temporaire
access-code-malformed = Un code d’accès comporte 20 chiffres.
    .text = Vérifiez qu’il y a cinq groupes de quatre chiffres. Ce n’est pas le code reçu par e-mail.
access-code-wrong = Ce code d’accès est incorrect ou n’est plus valable.
    .text = Comparez à nouveau les chiffres. S’ils sont corrects, contactez { $contact } pour obtenir un nouveau code.

## Account

lost-title = Téléphone ou clé d’accès perdus ?

## “This wasn’t me” reports

recovery-link-invalid-heading = Ce lien ne fonctionne plus

## Organisations: what people see

email-code-only-if-invited = Votre réseau a demandé de nombreux codes
    .text = Pour cette raison, nous n’envoyons pour le moment de codes qu’aux adresses qui ont un compte ou une invitation. Si aucun e-mail n’arrive, réessayez dans une heure.
step-up-intro-admin = Vous allez ouvrir la console d’administration. Utilisez votre clé d’accès à la console.
step-up-not-confirmed = « { $name } » n’est pas une clé d’accès à la console.
    .text = Cette clé permet de vous connecter, mais n’est pas configurée pour ouvrir la console d’administration. Utilisez une clé d’accès à la console.
    .link = Faire de « { $name } » une clé d’accès à la console
step-up-not-approved = La clé « { $name } » est en attente d’approbation.
    .text = Cette clé d’accès permet de vous connecter, mais cette étape exige qu’elle soit approuvée. Faites-la approuver ou utilisez-en une autre.
    .link = Voir comment la faire approuver
step-up-needs-mailbox = Un code par e-mail est aussi nécessaire, pour vérifier que votre adresse est toujours la vôtre.
step-up-needs-pin = Ce navigateur est resté connecté, donc une clé d’accès sans code PIN ni empreinte digitale ne suffit pas. Saisissez le code que nous vous envoyons par e-mail, puis utilisez votre clé d’accès.
step-up-needs-stronger = Pour continuer, il vous faut une méthode plus sûre que la dernière utilisée.
step-up-needs-each = Une telle modification demande votre clé d’accès à chaque fois, même si vous venez de l’utiliser.
step-up-has-changed = Quelque chose a changé depuis que vous avez vu cette page, et rien n’a donc été enregistré.
    .text = Vérifiez l’action ci-dessus, puis confirmez-la de nouveau.
step-up-needs-newer = Votre dernière confirmation est trop ancienne pour cette étape. Confirmez à nouveau votre identité.
    .application = { $name } vous demande de confirmer votre identité.

## Admin console

