## Steps and progress

step-email = Code par e-mail
    .technical = E-mail
    .summary = Un code envoyé à votre adresse e-mail.
step-totp = Application d’authentification
    .technical = TOTP
    .summary = Un nouveau code toutes les 30 secondes sur votre téléphone.
step-hotp = Jeton matériel
    .technical = HOTP
    .summary = Un nouveau code à chaque pression.
step-passkey = Clé d’accès
    .technical = WebAuthn
    .summary = Votre appareil ou une clé de sécurité. Résiste à l’hameçonnage.
factor-list = Méthodes
factor-skipped = Étape ignorée
factor-verified-at = Vérifié à { $time }
factor-next = À suivre
factor-first = Début
factor-step = Étape { $number }
factor-short-verified-at = vérifié à { $time }
factor-short-next = à suivre
factor-short-skipped = étape ignorée
walkthrough-results = Voir vos résultats
    .so-far = Résultats provisoires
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
session-level = Niveau { $level } sur 3
session-level-meaning = L’e-mail donne le niveau 1, un second facteur le niveau 2 et une clé d’accès le niveau 3.
walkthrough-deletes = Tout ce que vous avez configuré dans cette session sera supprimé. Supprimez aussi ses entrées dans votre application d’authentification et ses clés d’accès dans votre gestionnaire de mots de passe.
walkthrough-end-deleting = Supprimer et fermer
walkthrough-start-over-deleting = Supprimer et recommencer

## Overview

home-title = Accueil
walkthrough-title = Découverte
walkthrough-heading = Quatre façons de prouver votre identité
walkthrough-intro = Essayez chaque méthode d’authentification multifacteur (MFA), puis attaquez-la. Ce que vous configurez ici est supprimé après 60 minutes.
walkthrough-intro-account = Ce que vous ajoutez ici est enregistré dans votre compte.
walkthrough-heading-verified = Les quatre méthodes fonctionnent
walkthrough-intro-verified = Vous pouvez les utiliser jusqu’à la fin de la session.
walkthrough-keep = Enregistrer dans un compte
walkthrough-keep-text = Sinon, tout sera supprimé à la fin de la session.
walkthrough-intro-demo = Postern est un portail auto-hébergé d’authentification multifacteur (MFA). Essayez chaque méthode de connexion, puis attaquez-la.
walkthrough-start = Commencer la découverte
    .text = Essayez les quatre en une session de 60 minutes.
walkthrough-progress = Méthodes vérifiées : { $verified } sur { $total }

## Results

results-title = Vos résultats
results-attacks = Vos attaques
results-heading = Vous avez essayé { $verified } des { $total } méthodes de connexion
results-intro = Lesquelles arrêteraient un attaquant ?
results-worked = Attaques réussies : { $worked } sur { $total }
    .passkey = Un faux site peut transmettre n’importe quel code, mais pas utiliser votre clé d’accès.
    .codes = Un faux site peut transmettre n’importe quel code. Essayez une clé d’accès.
results-run = Passez à l’attaque
    .text = Attaques simulées, règles réelles.
    .skip = Passer à l’entreprise fictive
    .all = { $count ->
        [one] Lancer l’attaque
       *[other] Lancer les { $count } attaques
    }
    .more = { $count ->
        [one] Lancer la dernière attaque
       *[other] Lancer { $count } autres attaques
    }
results-replay = Une seconde utilisation
results-phishing = Relayé par un faux site
results-not-run = Pas encore lancée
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
    .answers = Vos réponses, pour le rejeu
    .outcomes = Ces résultats
    .methods = { $count ->
        [one] Votre méthode de connexion
       *[other] Vos { $count } méthodes de connexion
    }
results-deleted = Supprimé à la fin de la session.
results-install = Sur votre propre serveur.

## Comparison of methods

comparison-heading = Faits, non testés ici
comparison-method = Méthode
comparison-mailbox = Quelqu’un lit votre boîte e-mail
comparison-server = Quelqu’un copie les données du serveur et les déchiffre
comparison-every-code = Obtient chaque code
    .text = Il y arrive.
comparison-no-code = N’obtient aucun code
    .text = L’appareil le calcule.
comparison-no-key = N’obtient aucune clé
    .text = Aucun e-mail ne la contient.
comparison-recent-codes = N’obtient que les codes récents
    .text = Ils expirent sous { $lifetime }.
comparison-future-codes = Obtient tous les codes futurs
    .text = La clé secrète y est stockée.
comparison-public-key = N’obtient que la clé publique
    .text = Elle ne peut pas signer.
    .demo-key = Elle ne peut pas signer. Seule la clé de démonstration y a aussi sa clé privée.
comparison-guessing = Pourquoi deviner échoue :
    .text = sur un million de codes, seuls quelques-uns sont valides. { $tries } erreurs annulent un code par e-mail. Avec une application ou un jeton, { $wait } de suite imposent une attente, et { $lock } un blocage.

## The diagram of each step

diagram-label = Fonctionnement
diagram-travels = Ce qui circule
diagram-server = Le serveur détient
diagram-code = Le code
    .typed = saisi par vous
    .same-browser = saisi dans le même navigateur
diagram-match = Égal

## Attacks

attack-replay = Rejeu
    .heading = Attaque par rejeu
    .button = Envoyer à nouveau
    .code = Quelqu’un copie votre code utilisé.
    .passkey = Quelqu’un copie votre signature.
attack-phishing = Hameçonnage
    .heading = Hameçonnage
    .button = Passer par un faux site
    .code = Un faux site transmet le code d’une victime fictive.
    .passkey = Un faux site transmet la signature d’une victime fictive.
    .prompt = Utiliser la clé d’accès
    .drawing = Une copie simulée de la page de connexion sur { $site }
attack-copy = Copie volée
attack-simulated = Simulé
attack-worked = Attaque réussie
attack-refused = Attaque refusée
attack-relayed = Un code n’indique pas où il a été saisi.
    .email = Le faux site a lui-même demandé ce code.
    .text = L’attaquant accéderait au compte de la victime fictive.
    .entered = Saisi sur
    .meant-for = Destiné à
attack-used = Un code ne sert qu’une fois.
    .passkey = Un défi ne sert qu’une fois.
    .text = Celui-ci a déjà servi.
attack-wrong-site = Elle a été signée pour le faux site.
    .text = Un vrai navigateur n’y proposerait même pas la clé d’accès.
    .signed-for = Signé pour
    .expected = Attendu
attack-invalid = La copie n’est plus valide.
    .text = Son délai est écoulé.

## Step: email code

email-code-ask-heading = Confirmer votre adresse e-mail
email-code-ask-intro = Nous vous enverrons par e-mail un code à saisir ici.
email-code-demo = Toute adresse convient. La démo affiche le code ici.
    .sent = Elle contient un code pour { $address }.
    .heading = Consultez la boîte de démonstration
email-code-address-hint = Votre adresse sera supprimée à la fin de la session.
email-code-manage = Vérifier à nouveau ou changer d’adresse
email-code-another = Utiliser une autre adresse
email-code-verified-heading = Adresse e-mail confirmée
email-code-lesson = Quiconque peut lire vos e-mails peut passer cette étape.
diagram-mailbox = Votre boîte contient
    .email = Un e-mail pour vous
diagram-random-code = Un code aléatoire
    .text = nouveau à chaque fois, par e-mail
diagram-hash = Le code, brouillé
    .text = à usage unique, sous { $lifetime }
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
explain-heading = Comment votre code a été calculé
explain-time-step = Pas de temps
    .text = L’heure Unix divisée par { $period } secondes
explain-counter = Compteur
    .text = Les deux parties comptent les codes
explain-hmac = Calculé à partir de ce nombre et de la clé secrète
explain-truncation = Troncature
    .text = Les quatre octets surlignés, sans le bit de poids fort. Le dernier chiffre du HMAC donne leur position : { $offset }.
explain-code = Code
    .text = Les { $digits } derniers chiffres correspondent
totp-lesson = Les deux côtés calculent le code avec une clé secrète et l’heure, même hors ligne.
hotp-lesson = Il fonctionne comme l’application, avec un compteur au lieu d’une horloge.
diagram-phone = Votre téléphone détient
diagram-token = Votre jeton détient
diagram-secret = Clé secrète
    .server = La même clé
diagram-key = La clé
    .text = une fois, dans le code QR
diagram-clock = Une horloge
    .server = Son horloge
diagram-counter = Compteur : { $counter }
    .text = +1 à chaque pression
diagram-server-counter = Son compteur : { $counter }
    .text = rattrape à la connexion
experiment-works = Serait accepté
experiment-fails = Serait refusé
experiment-clock = Dérégler une horloge
    .badge = Téléphone fictif
    .slow = Retard { $seconds } s
    .on-time = À l’heure
    .fast = Avance { $seconds } s
    .rule = Les codes changent toutes les { $period } secondes. Le précédent et le suivant sont admis.
    .strict-rule = Les codes changent toutes les { $period } secondes. Seul le code actuel est admis.
experiment-counter = Appuyer sans se connecter
    .badge = Jeton fictif
    .press = Appuyer
    .press-often = Appuyer { $count } fois
    .reset = Recommencer
    .window = Le serveur essaie ces compteurs
    .rule = Codes sautés : { $skipped }. Vous pouvez en sauter jusqu’à { $limit }.
    .resync = Trop de codes sautés. Deux codes de suite synchronisent le jeton.
oath-name = Nom
oath-setting = Paramètres
oath-not-used = aucune depuis l’ajout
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
    .text = Générez un nouveau code la prochaine fois.
hotp-removed = Jeton matériel supprimé.
    .text = Supprimez aussi l’entrée dans votre application.

## Step: passkey

refusal-too-many-keys = Vous ne pouvez pas enregistrer d’autre clé d’accès.
    .text = Supprimez-en d’abord une.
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
webauthn-second = Une clé d’accès peut se perdre. Enregistrez-en une seconde sur un autre appareil.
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
    .user-present = Elle a seulement vérifié que quelqu’un la touchait.
manage-renamed = Nom enregistré.
    .text = Seul ce portail l’utilise.
webauthn-removed = Clé d’accès supprimée.
    .text = Votre gestionnaire de mots de passe ou votre clé de sécurité peut encore la contenir. Vous pouvez l’y supprimer.
webauthn-insecure-origin = Les navigateurs refusent les clés d’accès à cette adresse.
    .text = Ils exigent https avec un nom de domaine, ou localhost.
webauthn-browser-unsupported = Ce navigateur ne prend pas en charge cette clé d’accès.
    .text = Utilisez un navigateur plus récent ou une autre méthode.
passkey-step-create = Créer une clé d’accès
    .intro = Une clé d’accès ne fonctionne que sur le site pour lequel elle a été créée. Il n’y a aucun code que vous pourriez divulguer.
passkey-step-own = Cet appareil ou une clé de sécurité
    .create = Votre navigateur vous sollicite deux fois : pour créer la clé, puis pour signer.
    .sign = Votre navigateur vous sollicite à nouveau, pour signer un défi avec la nouvelle clé.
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
passkey-lesson = La clé privée signe un défi et l’adresse du site. La clé publique ne fait que vérifier.
diagram-device = Votre appareil détient
    .demo-key = Un vrai appareil détient
diagram-private-key = Clé privée
    .text = jamais envoyée au site
    .synced = Cette clé privée peut être synchronisée avec vos autres appareils.
    .demo-key = La clé de démonstration ne fait que simuler cela, sur le serveur.
diagram-public-key = Clé publique
    .sent = La clé publique
    .text = une fois
diagram-challenge = Défi
    .sent = Un défi
    .text = toujours aléatoire
diagram-site = Le site visité
    .demo-key = Signé pour
    .server = Son adresse
diagram-signature = Signature
    .sent = La signature
    .valid = Valide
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
