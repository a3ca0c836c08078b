## Steps and progress

step-email = Code par e-mail
    .summary = Postern envoie un code à usage unique à votre adresse e-mail.
step-totp = Application d’authentification
    .summary = Votre téléphone affiche un nouveau code toutes les 30 secondes.
step-hotp = Jeton matériel
    .summary = Un petit appareil affiche un nouveau code à chaque pression.
step-passkey = Clé d’accès
    .summary = Votre appareil vous connecte, sans code que l’on pourrait voler.
factor-list = Méthodes
factor-verified = Vérifié
factor-not-tried = Pas encore essayé
factor-next = À suivre
factor-first = Début
factor-step = Étape { $number }
walkthrough-results = Voir vos résultats
    .so-far = Voir vos résultats à ce stade
walkthrough-continue = Continuer
walkthrough-skip = Passer cette étape
    .last = Passer et voir vos résultats

## Session

session-label = Votre session
session-bar = Temps restant dans cette session
session-end = Fermer cette session
session-start-over = Recommencer
session-ends = Fin de la session dans { $time }
    .elapsed = Cette session est terminée.
session-account-label = Votre compte
session-signed-in-as = Compte connecté : { $address }
session-sign-out = Se déconnecter
walkthrough-deletes = Tout ce que vous avez configuré dans cette session sera supprimé. Si vous avez ajouté des entrées à votre application d’authentification ou des clés d’accès à votre gestionnaire de mots de passe, supprimez-les vous-même.
walkthrough-end-deleting = Supprimer et fermer
walkthrough-start-over-deleting = Supprimer et recommencer

## Overview

home-title = Accueil
walkthrough-title = Découverte
walkthrough-heading = Quatre façons de prouver votre identité
walkthrough-intro = Postern est un portail auto-hébergé d’authentification multifacteur (MFA). Essayez chaque méthode de connexion, voyez comment elle fonctionne, puis attaquez-la.
    .real = { walkthrough-intro } Ce que vous configurez ici est supprimé après 60 minutes.
walkthrough-intro-account = Ce que vous ajoutez ici est enregistré dans votre compte.
walkthrough-heading-verified = Les quatre méthodes fonctionnent
walkthrough-intro-verified = Vous pouvez les utiliser jusqu’à la fin de la session.
walkthrough-keep = Enregistrer dans un compte
walkthrough-keep-text = Sans compte, vos méthodes de connexion sont supprimées à la fin de la session.
walkthrough-start = Commencer la découverte
    .text = Vous n’avez pas besoin de compte.
walkthrough-progress = Vous avez vérifié { $verified } méthodes sur { $total }.
systems-heading = Également dans Postern
system-mfa-api = API MFA
    .text = Permettez la connexion à votre propre application par code e-mail, application d’authentification ou clé d’accès.
system-vault = Coffre
    .text = Gardez vos codes à deux facteurs pour d’autres sites en un seul lieu chiffré, et utilisez-les dans tout navigateur.
system-quorum = Quorum
    .text = Protégez un compte important, afin que personne n’obtienne son code de connexion avant l’accord d’assez de personnes.

## Results

results-title = Vos résultats
results-attacks = Vos attaques
results-heading = Vous avez essayé { $verified } des { $total } méthodes de connexion
results-intro = Lesquelles de ces méthodes arrêteraient un attaquant ?
results-worked = Attaques réussies : { $worked } sur { $total }
    .passkey = Un faux site peut transmettre n’importe quel code, mais pas utiliser votre clé d’accès.
    .codes = Un faux site peut transmettre n’importe quel code. Essayez une clé d’accès.
results-run = Passez à l’attaque
    .text = Les attaques sont simulées, et la victime du faux site est fictive.
    .skip = Passer à l’entreprise fictive
    .all = { $count ->
        [one] Lancer l’attaque
       *[other] Lancer les { $count } attaques
    }
    .more = { $count ->
        [one] Lancer la dernière attaque
       *[other] Lancer { $count } autres attaques
    }
results-replay = Quelqu’un réutilise votre code ou votre signature.
results-phishing = Un faux site transmet votre code ou votre signature.
results-not-run = Pas encore lancée
results-removed = Méthode supprimée
results-restarted = Vous êtes dans une nouvelle session.
    .text = Votre session allait prendre fin lorsque vous avez commencé à vous connecter, nous en avons donc ouvert une nouvelle. Les méthodes essayées ont expiré avec l’ancienne.
    .method = Méthode expirée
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
    .answers = Les codes et signatures envoyés, pour les attaques par rejeu
    .outcomes = Ces résultats
    .methods = { $count ->
        [one] Votre méthode de connexion
       *[other] Vos { $count } méthodes de connexion
    }
results-deleted = Vos données sont supprimées à la fin de la session.
results-save = Conservez vos méthodes de connexion
    .text = Sans compte, elles sont supprimées à la fin de cette session.
results-sign-in = Protégez maintenant votre propre compte
    .text = Connectez-vous, puis ajoutez une clé d’accès ou une application d’authentification à votre compte.
    .button = Se connecter
results-install = Hébergez-le sur votre propre serveur.

## Comparison of methods

comparison-heading = Faits, non testés ici
comparison-method = Méthode
comparison-mailbox = Quelqu’un lit votre boîte e-mail
comparison-server = Quelqu’un copie les données du serveur et les déchiffre
comparison-every-code = Obtient chaque code
    .text = Chaque code arrive par e-mail.
comparison-no-code = N’obtient aucun code
    .text = Ces codes ne passent jamais par e-mail.
comparison-no-key = N’obtient aucune clé
    .text = Aucun e-mail ne contient la clé.
comparison-recent-codes = N’obtient que les codes récents
    .text = Ils expirent sous { $lifetime }.
comparison-future-codes = Obtient tous les codes futurs
    .text = Le serveur conserve la clé secrète.
comparison-public-key = N’obtient que la clé publique
    .text = Une clé publique ne permet pas de se connecter.
    .demo-key = Une clé publique ne permet pas de se connecter. La clé de démonstration fait exception, car sa clé privée est aussi sur le serveur.
comparison-guessing = Pourquoi deviner échoue :
    .text = seuls quelques codes sur un million fonctionnent, et vous avez peu d’essais. Un code par e-mail est annulé après { $tries } erreurs. Avec une application ou un jeton, vous devez attendre après { $wait } codes erronés. Après { $lock }, l’application ou le jeton est verrouillé.

## The diagram of each step

diagram-label = Fonctionnement
diagram-travels = Ce qui circule
diagram-server = Le serveur détient
diagram-code = Le code
    .same-browser = Vous le saisissez dans le même navigateur.

## Attacks

attack-heading = Essayez maintenant de l’attaquer
attack-replay = Rejeu
    .heading = Attaque par rejeu
    .button = Simuler un rejeu
    .code = Quelqu’un copie le code que vous venez d’utiliser et le renvoie au serveur.
    .passkey = Quelqu’un copie la signature que votre clé d’accès vient de créer et la renvoie au serveur.
attack-phishing = Hameçonnage
    .heading = Attaque par hameçonnage
    .button = Simuler un hameçonnage
    .code = Quelqu’un saisit son code sur un faux site, qui le transmet au vrai.
    .passkey = Quelqu’un utilise sa clé d’accès sur un faux site, qui transmet la signature au vrai.
attack-copy = Copie volée
    .accepted = Vous l’avez utilisé à
attack-worked = Attaque réussie
attack-refused = Attaque refusée
attack-relayed = Le serveur ne peut pas savoir où un code a été saisi.
    .email = L’attaquant a lancé une connexion au vrai site au nom de la victime. La victime a ensuite saisi sur le faux site le code reçu par e-mail.
    .text = Dans une vraie attaque, l’attaquant serait maintenant connecté à la place de la victime.
    .entered = Saisi sur
    .meant-for = Destiné à
attack-used = Chaque code ne sert qu’une fois.
    .passkey = Chaque signature ne sert qu’une fois.
    .text = Le serveur avait déjà accepté cette preuve de votre part.
attack-wrong-site = La signature désigne le faux site.
    .text = Un vrai navigateur n’y proposerait même pas la clé d’accès.
    .signed-for = Signé pour
    .expected = Attendu
attack-invalid = La copie de l’attaquant n’est plus valide.
    .text = Le code ou la signature a expiré avant que l’attaquant n’envoie sa copie.

## Step: email code

email-code-ask-heading = Confirmer votre adresse e-mail
email-code-ask-intro = Nous vous enverrons par e-mail un code à saisir ici.
email-code-demo = Saisissez n’importe quelle adresse. La démo n’envoie pas d’e-mail et affiche le code sur cette page.
    .sent = La boîte de démonstration contient un code pour { $address }.
    .heading = Consultez la boîte de démonstration
email-code-address-hint = Votre adresse sera supprimée à la fin de la session.
email-code-manage = Vérifier à nouveau ou changer d’adresse
email-code-another = Utiliser une autre adresse
email-code-verified-heading = Votre adresse e-mail est confirmée
email-code-lesson = Le serveur vous envoie un code aléatoire par e-mail, et vous le saisissez. Quiconque peut lire vos e-mails peut en faire autant.
diagram-mailbox = Votre boîte contient
    .email = Un e-mail pour vous
diagram-random-code = Un code aléatoire
    .text = Chaque e-mail en contient un nouveau.
diagram-hash = Une empreinte du code
    .text = Il sert une fois, sous { $lifetime }.
email-code-again = Confirmer à nouveau
email-code-already-used = Ce code a déjà été utilisé.
    .text = L’adresse a été confirmée, peut-être dans un autre onglet.

## Steps: TOTP and HOTP

oath-show = Afficher le code QR
oath-advanced-warning = Certaines applications n’acceptent que les valeurs par défaut. Vérifiez la vôtre avant de les modifier.
oath-algorithm = Algorithme
oath-digits = Chiffres
oath-confirm = Confirmer
oath-key-expires = Cette clé expire dans { $time } si vous ne saisissez pas de code.
    .elapsed = Cette clé a expiré. Recommencez.
oath-restart = Modifier les paramètres ou recommencer
oath-restart-text = Cette clé sera supprimée. Si vous l’avez déjà scannée, supprimez aussi l’entrée dans votre application.
oath-start-over = Recommencer
oath-verify = Vérifier
oath-verified = Code accepté.
    .text = Chaque code ne sert qu’une fois.
explain-heading = Comment votre propre code a été calculé
explain-time-step = Pas de temps
    .text = L’heure Unix divisée par { $period } secondes
explain-counter = Compteur
    .text = Les deux parties comptent les codes
explain-hmac = Calculé à partir du nombre ci-dessus et de la clé secrète
explain-truncation = Troncature
    .text = Postern prend les quatre octets surlignés du HMAC et ignore leur bit de poids fort. Le dernier chiffre hexadécimal du HMAC indique où ils commencent, ici à l’octet { $offset }.
explain-code = Code
    .text = Les { $digits } derniers chiffres de ce nombre forment votre code
totp-lesson = Toutes les { $period } secondes, votre téléphone et le serveur calculent chacun un nouveau code à partir de la même clé secrète et de l’heure.
hotp-lesson = Un jeton calcule ses codes comme l’application, mais il compte les pressions au lieu de lire une horloge.
drawing-key = Une clé secrète
    .server = La même clé
    .sent = La clé est envoyée une fois, dans le code QR.
drawing-typed = Vous saisissez le code.
drawing-accepted = Code accepté
drawing-not-accepted = Code refusé
drawing-same-code = Les deux côtés calculent le même code.
drawing-example = Ce dessin utilise une clé d’exemple à la place de la vôtre. Ses codes ne peuvent donc connecter personne.
drawing-clock = Et si l’horloge du téléphone est fausse ?
    .text = Changez l’heure pour voir.
    .phone = L’heure du téléphone
    .server = L’heure du serveur
    .slow = { $seconds } secondes de retard
    .on-time = À l’heure
    .fast = { $seconds } secondes d’avance
    .earlier = −{ $seconds } s
    .later = +{ $seconds } s
drawing-step = Actuel
    .previous = Précédent
    .next = Suivant
drawing-window = Le serveur accepte ces trois codes.
    .current = Le serveur n’accepte que ce code.
    .counters = Le serveur accepte ses { $count } prochains codes.
drawing-ahead =
    { $count ->
        [one] Le téléphone a un code d’avance sur le serveur.
       *[other] Le téléphone a deux codes d’avance sur le serveur.
    }
drawing-behind =
    { $count ->
        [one] Le téléphone a un code de retard sur le serveur.
       *[other] Le téléphone a deux codes de retard sur le serveur.
    }
drawing-counter = Et si vous appuyez sur le bouton sans vous connecter ?
    .text = Essayez pour voir.
    .token = Le compteur du jeton
    .server = Le compteur du serveur
    .in-sync = Synchronisé
    .press = Appuyer
    .press-often = { $count } fois
    .reset = Recommencer
drawing-presses =
    { $count ->
        [one] { $count } pression d’avance
       *[other] { $count } pressions d’avance
    }
drawing-skipped =
    { $count ->
        [one] Vous avez sauté { $count } code. Le serveur se recale à la connexion.
       *[other] Vous avez sauté { $count } codes. Le serveur se recale à la connexion.
    }
drawing-too-far = Le jeton a trop d’avance. La saisie de deux codes consécutifs le resynchronise.
oath-name = Nom
oath-setting = Paramètres
oath-not-used = seulement lors de l’ajout
oath-change = Renommer ou supprimer une application
oath-remove-text = Ses codes cesseront aussitôt de fonctionner. Supprimez aussi l’entrée dans votre application.
layout-enlarge = Agrandir
layout-shrink = Réduire

## Step: TOTP

totp-label-set-up = Configurer une application d’authentification
totp-advanced = Options avancées : algorithme, chiffres, intervalle
totp-interval = Secondes entre deux codes
totp-interval-hint = De 30 à 60.
totp-next-code = Prochain code dans { $time }.
    .elapsed = Le code a changé.
totp-confirmed-heading = Votre application fonctionne
totp-manage = Vérifier à nouveau ou gérer cette application
totp-several-heading = Vos applications d’authentification
totp-remove-now = Supprimer l’application d’authentification
totp-setting = { $algorithm }, { $digits } chiffres, toutes les { $period } secondes
totp-other-app = Ce code provient d’une application déjà configurée.
    .text = Saisissez le code que votre application affiche pour la nouvelle entrée.
totp-removed = Application d’authentification supprimée.
    .text = Supprimez aussi l’entrée dans votre application.

## Step: HOTP

hotp-label-set-up = Configurer un jeton matériel
hotp-advanced = Options avancées : algorithme, chiffres, compteur, codes sautés
hotp-counter = Compteur initial
hotp-counter-hint = Un nombre entier, à partir de 0.
hotp-look-ahead = Codes sautés tolérés
hotp-look-ahead-hint = De 5 à 10.
hotp-next-code = Le code reste valable jusqu’à son utilisation.
hotp-confirmed-heading = Votre jeton matériel fonctionne
hotp-manage = Vérifier à nouveau ou gérer ce jeton
hotp-counter-next = Prochain compteur
hotp-remove-now = Supprimer le jeton matériel
hotp-setting = { $algorithm }, { $digits } chiffres, jusqu’à { $look_ahead } codes sautés
hotp-scan-setting = { $algorithm }, { $digits } chiffres, compteur initial { $counter }
hotp-resync = Jeton désynchronisé ?
hotp-resync-hint = Générez deux codes consécutifs et saisissez-les.
hotp-wrong = Ce code est incorrect.
    .text = Saisissez le code le plus récent. Si vous en avez généré beaucoup sans les saisir, synchronisez votre jeton ci-dessous.
hotp-in-sync = Votre jeton est synchronisé.
    .text = Générez un nouveau code lors de votre prochaine connexion.
hotp-removed = Jeton matériel supprimé.
    .text = Supprimez aussi l’entrée dans votre application.

## Step: passkey

refusal-too-many-keys = Vous ne pouvez pas enregistrer d’autre clé d’accès.
    .text = Vous avez atteint la limite. Supprimez d’abord l’une de vos clés d’accès.
passkey-add-heading = Ajouter une clé d’accès
webauthn-no-scripts-text = Les clés d’accès nécessitent JavaScript, contrairement aux autres méthodes.
webauthn-no-scripts-link = Choisir une autre méthode
webauthn-kinds = Vous pouvez utiliser une clé de sécurité USB ou NFC, votre téléphone, ou encore l’empreinte digitale, la reconnaissance faciale ou le code PIN de cet appareil.
webauthn-unverified-heading = Essayez votre clé d’accès
webauthn-unverified-intro = La clé d’accès est enregistrée. Utilisez-la encore une fois pour vérifier qu’elle fonctionne.
webauthn-verified-heading = Vos clés d’accès
webauthn-verified-intro = Vous pouvez utiliser n’importe laquelle.
webauthn-name = Nom de la clé d’accès (facultatif)
webauthn-name-hint = Il vous aide à distinguer vos clés d’accès.
webauthn-register = Enregistrer la clé d’accès
webauthn-register-another = Enregistrer une autre clé d’accès
webauthn-try-now = Essayer maintenant
webauthn-verify = Vérifier avec une clé d’accès
webauthn-list = Clés d’accès enregistrées
webauthn-second = Au cas où vous perdriez cette clé d’accès, enregistrez-en une seconde sur un autre appareil.
webauthn-connection = Connexion
webauthn-transports-smart-card = lecteur de carte
webauthn-transports-internal = intégrée à un appareil
webauthn-transports-hybrid = téléphone à proximité
webauthn-transports-unknown = inconnue
manage-added = Ajout
manage-last-used = Dernière utilisation
webauthn-not-used = aucune utilisation
webauthn-user-check = Vérification
webauthn-user-verified = code PIN, empreinte ou visage
webauthn-touched = simple contact
webauthn-use = Usage
webauthn-signs-in-alone = connexion sans e-mail
webauthn-second-factor-only = second facteur uniquement
manage-rename = Renommer
manage-new-name = Nouveau nom
manage-save-name = Enregistrer le nom
webauthn-save-name-label = Enregistrer le nom de { $key }
manage-remove = Supprimer
webauthn-remove-text = La clé d’accès cessera aussitôt de fonctionner ici. Vous pourrez la réenregistrer à tout moment.
webauthn-remove-now = Supprimer la clé d’accès
webauthn-remove-now-label = Supprimer la clé d’accès { $key }
webauthn-registered = La clé « { $key } » est enregistrée.
    .text = Elle figure sous ce nom dans votre liste.
webauthn-verified = La clé « { $key } » fonctionne.
    .user-verified = Elle a aussi vérifié votre code PIN, votre empreinte ou votre visage.
    .user-present = Elle a vérifié que quelqu’un la touchait, sans demander de code PIN, d’empreinte ni de visage.
manage-renamed = Nom enregistré.
    .text = Ce nom n’apparaît que dans ce portail, pas sur votre appareil.
webauthn-removed = Clé d’accès supprimée.
    .text = Votre gestionnaire de mots de passe ou votre clé de sécurité peut encore la contenir. Vous pouvez l’y supprimer.
webauthn-insecure-origin = Les navigateurs refusent les clés d’accès à cette adresse.
    .text = Les clés d’accès nécessitent une adresse https avec un nom de domaine, ou localhost.
webauthn-browser-unsupported = Ce navigateur ne prend pas en charge cette clé d’accès.
    .text = Utilisez un navigateur comme Safari ou Chrome, ou une autre méthode.
passkey-step-create = Créer une clé d’accès
    .intro = Une clé d’accès ne fonctionne que sur le site pour lequel elle a été créée. Il n’y a aucun code que vous pourriez divulguer.
passkey-step-own = Cet appareil ou une clé de sécurité
    .create = Votre navigateur vous sollicite deux fois : d’abord pour créer la clé d’accès, puis pour l’essayer.
    .sign = Votre navigateur vous sollicite à nouveau, pour essayer la nouvelle clé d’accès.
passkey-step-unsupported = Ce navigateur ne peut pas utiliser votre clé d’accès.
    .text = Utilisez plutôt la clé de démonstration.
passkey-step-manage = Gérer vos clés d’accès
passkey-step-verify-or-manage = Vérifier à nouveau ou gérer vos clés d’accès
passkey-step-works = Votre clé d’accès fonctionne
signed-heading = Ce qui a été signé
signed-yes = Oui
signed-no = Non
signed-presence = Présence
    .real = Un contact
    .simulated = Un contact (simulé)
signed-verification = Vérification
    .real = Code PIN, empreinte ou visage
    .simulated = Code PIN ou empreinte (simulés)
    .none = Facultative pour un second facteur
signed-counter = Compteur
    .higher = Plus élevé qu’avant
    .none = Cette clé n’a pas de compteur
    .synced = Facultatif pour une clé synchronisée
signed-key = Signé par
    .text = Algorithme : { $algorithm }
passkey-lesson = Votre clé d’accès signe un défi aléatoire avec l’adresse du site. Le serveur vérifie la signature, mais ne pourrait jamais en créer une.
diagram-device = Votre appareil détient
    .demo-key = Un vrai appareil détient
diagram-private-key = Clé privée
    .text = Le site ne la reçoit jamais.
    .synced = Cette clé privée peut être synchronisée avec vos autres appareils.
    .demo-key = La clé de démonstration est simulée, sa clé privée se trouve donc sur le serveur.
diagram-public-key = Clé publique
    .sent = La clé publique
    .text = Elle n’est envoyée qu’une fois.
diagram-challenge = Défi
    .sent = Un défi
    .text = Il change à chaque connexion.
diagram-site = Le site visité
    .demo-key = Signé pour
    .server = Son adresse
diagram-signature = Signature
    .sent = La signature
    .valid = Signature acceptée
admin-approval-code = Code d’approbation

## Demo: mailbox

demo-outbox-title = Boîte d’envoi
demo-outbox-intro = Les e-mails que vous avez demandés dans cette session.
demo-outbox-empty-heading = Aucun e-mail pour le moment
demo-outbox-empty = Demandez un code par e-mail : le message apparaîtra ici.
demo-outbox-console = Vos propres e-mails et les derniers de la console d’administration.
    .empty = Invitez une personne dans la console d’administration, et l’invitation apparaîtra ici.
    .back = Ouvrir la console d’administration
demo-outbox-sent = Pour { $to }, à { $time }
demo-outbox-go = Aller à la page du code par e-mail
demo-use-code = Utiliser ce code
demo-inbox = Boîte de réception de démonstration

## Demo: authenticator

demo-authenticator-title = Authentificateur de démonstration
demo-authenticator-intro = Il remplace l’application d’authentification de votre téléphone. Ses entrées restent dans ce navigateur après la déconnexion.
demo-authenticator-counter = Code pour le compteur { $counter }.
demo-authenticator-empty-heading = Aucune entrée pour le moment
demo-authenticator-empty = Configurez une application d’authentification ou un jeton dans ce navigateur, et ses codes apparaîtront ici.
demo-authenticator-to-totp = Aller à la page de l’application
demo-authenticator-to-hotp = Aller à la page du jeton
demo-authenticator-entries = Entrées
demo-authenticator-refresh = Afficher les codes suivants
demo-authenticator-changes = Change dans { $time }.
    .elapsed = Ce code a changé.
demo-authenticator-press = Générer le code suivant
demo-authenticator-press-label = Générer le code suivant pour { $issuer }, { $account }
demo-authenticator-remove = Supprimer
demo-authenticator-remove-label = Supprimer { $issuer }, { $account }
demo-authenticator-used = Utilisé
demo-authenticator-current = Afficher le code actuel

## Demo: key

demo-key = Clé de démonstration
    .text = Une clé de sécurité simulée par la démonstration. Elle ne nécessite ni appareil ni JavaScript.
    .use = Utiliser la clé de démonstration

## Installation

install-title = Installer Postern
install-intro = Il vous faut un serveur Linux et un nom d’hôte qui pointe vers lui. Si le portail ne sert pas qu’à votre foyer, il faut aussi un serveur de messagerie. Quatre commandes vous mènent ensuite à la console d’administration.
install-package = Avec le paquet Debian
    .build = Construisez le paquet dans ce dépôt avec { $command }.
    .run = Il se trouve alors dans { $folder }. Copiez-le sur votre serveur et exécutez-y ces commandes.
install-compose = Avec Docker Compose
    .build = Construisez l’image dans ce dépôt.
    .run = Exécutez ensuite ces commandes dans le dossier de { $file }.
install-step-install = Installe Postern et son service.
install-step-volumes = Crée les volumes pour la clé principale et les sauvegardes.
install-step-init = Demande votre organisation, l’adresse, le serveur de messagerie et le mode TLS, puis écrit la configuration.
install-step-start = Démarre Postern.
install-step-link = Affiche un lien. Ouvrez-le dans les 30 minutes pour créer le premier administrateur.
install-guide = Le guide complet se trouve dans ce dépôt : { $file }
