## Page layout

layout-title = { $page } · { $portal }

## Durations

duration-seconds-short = { $count } s

## Vault

vault-title = Coffre
vault-heading = Votre coffre
vault-unused = Ce portail supprime tout coffre qui n’a pas été ouvert depuis { $days } jours.
vault-no-scripts = Le coffre a besoin de JavaScript
    .text = Votre navigateur chiffre et déchiffre lui-même les entrées. Activez JavaScript pour ce site, ou utilisez le programme open2fa.
vault-begin = Gardez vos codes à deux facteurs dans un coffre
    .text = Un coffre est une application d’authentification que vous pouvez ouvrir dans tout navigateur. Ce que vous y ajoutez est chiffré avant de quitter votre appareil.
    .sign-in = Se connecter pour créer un coffre
    .existing = J’ai déjà un coffre
vault-id = Code secret du coffre
vault-open = Ouvrir le coffre
vault-scan = Scanner un code QR
vault-use-passkey = Utiliser pour ce coffre
vault-create = Créer un coffre
vault-locked = Votre coffre est verrouillé
    .secret = Utiliser plutôt le code secret du coffre
vault-unlock-with-passkey = Déverrouiller avec votre clé d’accès
vault-not-yours = Ce n’est pas votre coffre ?
    .remove = Le retirer de ce navigateur
vault-remove-copy = Supprimer la copie hors ligne ?
    .text = Ce navigateur oubliera votre clé d’accès et supprimera les copies chiffrées qu’il garde pour une utilisation hors ligne. Rien ne change sur le serveur.
    .confirm = Retirer de ce navigateur
vault-no-vault = Pas encore de coffre ?
    .begin = Commencer
vault-show-secret = Imprimer ou enregistrer à nouveau le code secret
    .text = Vous aurez besoin du code secret si vous perdez vos clés d’accès.
    .button = Afficher le code secret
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
vault-search = Rechercher dans le coffre
    .placeholder = Rechercher
    .hint = Appuyez sur Entrée pour copier le premier code.
vault-countdown = Nouveaux codes dans { $time }
vault-add = Ajouter une entrée
    .short = Ajouter
vault-menu = Menu
vault-exit = Retour au portail
vault-order = Ordre de tri
    .issuer = Tri par service
    .account = Tri par compte
    .newest = Plus récentes d’abord
vault-entries = Entrées
vault-other-entries = Autres entrées
vault-list-hint = Sélectionnez une entrée pour copier son code.
vault-relink = Cette clé d’accès déverrouille un autre coffre
    .text = Une clé d’accès ne peut déverrouiller qu’un seul coffre. Si vous utilisez cette clé ici, elle ne déverrouillera plus l’autre coffre. Pour ouvrir l’autre coffre, il vous faudra alors son code secret ou une autre clé d’accès.
    .confirm = Utiliser pour ce coffre
vault-offline = Utiliser hors ligne sur cet appareil
    .text = Ce navigateur garde une copie chiffrée de votre coffre, qui est supprimée à votre déconnexion. Les entrées HOTP ne donnent pas de code hors ligne.
    .persistent = Le navigateur a accepté de conserver la copie.
    .temporary = Le navigateur n’a pas accepté de conserver la copie. Il peut la supprimer s’il manque d’espace, et Safari le fait après sept jours sans visite. Pour l’éviter, ajoutez cette page à votre écran d’accueil ou installez-la comme application.
vault-lock = Verrouiller le coffre
vault-unlock = Déverrouillez votre coffre
    .text = Saisissez le code secret que vous avez enregistré.
    .submit = Déverrouiller
    .sign-in = Se connecter et utiliser une clé d’accès
    .passkey = Utiliser plutôt votre clé d’accès
    .dialog = Confirmez votre identité
vault-unlock-reason =
    .confirm = Cette étape peut révéler ou supprimer vos clés. Nous vous redemandons donc votre clé d’accès ou votre code secret, bien que le coffre soit ouvert.
    .secret-only = Saisissez le code secret du coffre, afin que nous sachions que vous pouvez le déverrouiller sans cette clé d’accès.
    .use-share = Déverrouillez votre coffre pour que cette page puisse lire votre part. Le coffre sera aussitôt reverrouillé.
    .keep-share = Déverrouillez votre coffre pour que cette page puisse y ajouter votre part. Le coffre sera aussitôt reverrouillé.
    .remnant = Utilisez le code secret ou la clé d’accès qui déverrouillait ce coffre.
vault-show-typed = Afficher le code secret pendant la saisie
vault-scan-secret = Scanner le code QR du code secret
vault-save-secret = Enregistrez le code secret du coffre
    .text = Quiconque possède ce code secret peut déverrouiller votre coffre. Gardez-le en lieu sûr, car nous ne pouvons pas le récupérer pour vous.
vault-offer = Déverrouiller désormais avec une clé d’accès ?
    .text = Vous n’aurez plus à saisir le code secret à chaque fois. Conservez-le tout de même, car il vous le faudra si vous perdez votre clé d’accès.
    .accept = Utiliser ma clé d’accès
    .decline = Pas maintenant
vault-empty = Votre coffre est vide
    .text = Quand un site vous demande de configurer une application d’authentification, ajoutez ici son code QR ou sa clé de configuration.
    .add = Ajouter votre première entrée
vault-none-found = Aucune entrée ne correspond à votre recherche
vault-all-entries = Toutes les entrées
vault-shares = Parts de quorum
vault-share = Part de quorum
vault-request-code = Demander un code
vault-copy-code = Copier le code { $code } pour { $name }
vault-next = Suivant : { $code }
vault-has-note = Contient une note
vault-more-label = Autres actions pour { $name }
vault-entry-menu =
    .pin = Épingler
    .unpin = Désépingler
    .trash = Mettre à la corbeille
vault-press = Code suivant
vault-press-label = Code suivant pour { $name }
vault-edit = Modifier
vault-no-name = Sans nom
vault-broken = Cette entrée est illisible
vault-entry-error-changed = Cette entrée a été altérée après son enregistrement ou appartient à un autre coffre. Ne vous y fiez pas.
vault-entry-error-shape = Le format de l’entrée est inconnu, ou l’entrée est incomplète.
vault-entry-error-content = L’entrée ne contient pas de clé pour générer des codes. Elle provient peut-être d’une version plus récente du portail.
vault-entry-error-superseded = C’est une ancienne version d’une autre entrée.
vault-key = Clé de configuration
vault-key-hint = Vous pouvez aussi coller un lien otpauth, ou votre part d’un quorum.
vault-sample = Utiliser une clé d’exemple
vault-picture = Lire un code QR dans une image
vault-picture-hint = Vous pouvez aussi coller une capture d’écran.
vault-issuer = Service
vault-account = Compte
vault-tags = Étiquettes
    .hint = Séparez les étiquettes par des virgules, par exemple « Travail, Finances ».
vault-show-note = Afficher la note
vault-entry-note = Note
    .hint = Par exemple, vos codes de récupération pour ce service. La note est chiffrée avec l’entrée.
vault-pin = Épingler en haut
vault-pinned = Épinglée
vault-advanced = Paramètres avancés
    .hint = Ne modifiez ces valeurs que si le service vous le demande.
vault-settings = Paramètres
vault-kind = Type de code
vault-type-totp = Change avec le temps (TOTP)
vault-type-hotp = Change à chaque pression (HOTP)
vault-steam = Code Steam
vault-algorithm = Algorithme
vault-digits = Chiffres
vault-period = Secondes par code
vault-counter = Compteur
vault-open2fa-format = Enregistrer pour le programme open2fa
vault-open2fa-format-hint = open2fa est un authentificateur en ligne de commande. Son format est moins sûr : le serveur peut lire le nom de l’entrée et vous ne pouvez pas savoir si la clé a été altérée.
vault-save = Enregistrer
vault-cancel = Annuler
vault-close = Fermer
vault-retry = Réessayer
vault-delete = Supprimer ce coffre
    .text = Supprime définitivement tout le contenu du coffre, y compris la corbeille.
    .button = Supprimer le coffre
vault-delete-question = Supprimer ce coffre ?
    .text = Cette action est irréversible. Sans ces entrées, vous ne pourrez peut-être plus vous connecter aux sites correspondants.
    .copies = Les autres appareils qui gardent une copie hors ligne proposeront de la retirer. D’ici là, votre code secret déverrouille encore ces copies.
vault-losing-entries =
    { $count ->
        [one] Vous perdrez 1 entrée.
       *[other] Vous perdrez { $count } entrées.
    }
vault-losing-shares =
    { $count ->
        [one] Vous perdrez 1 part de quorum.
       *[other] Vous perdrez { $count } parts de quorum.
    }
vault-losing-nothing = Ce coffre est vide.
vault-undo = Annuler
vault-show-qr = Afficher le code QR
    .key = Quiconque scanne ce code QR ou copie la clé peut obtenir vos codes.
    .share = Quiconque scanne ou copie cette part peut approuver des demandes à votre place.
vault-entry-qr = Code QR de cette entrée
vault-convert = Convertir
vault-convert-text = Cette entrée est au format du programme open2fa. Une fois convertie, elle sera mieux protégée, et vous pourrez l’épingler et y ajouter une note ou des étiquettes. En revanche, open2fa ne la verra plus.
vault-trash = Corbeille
    .text = Les entrées supprimées restent ici jusqu’à ce que vous vidiez la corbeille.
    .empty = La corbeille est vide.
vault-deleted-today = Supprimée aujourd’hui
vault-deleted-on = Supprimée le { $day }
vault-restore = Restaurer
vault-restore-label = Restaurer { $name }
vault-delete-entry = Supprimer définitivement cette entrée ?
    .text = Cette action est irréversible. Assurez-vous de ne plus avoir besoin de cette entrée pour vous connecter.
    .confirm = Supprimer définitivement
vault-empty-trash = Vider la corbeille ?
    .text = Cette action est irréversible. Assurez-vous de ne plus avoir besoin du contenu de la corbeille pour vous connecter.
    .confirm = Vider la corbeille
vault-in-trash =
    { $count ->
        [one] 1 entrée sera définitivement supprimée.
       *[other] { $count } entrées seront définitivement supprimées.
    }
vault-passkeys = Clés d’accès
    .linked-here = Cette clé d’accès déverrouille ce coffre.
    .linked = Cette clé d’accès déverrouille un coffre, mais nous ne pouvons pas savoir lequel. Si elle ne déverrouille pas le coffre actuellement ouvert, choisissez « Utiliser pour ce coffre ».
    .not-linked = Cette clé d’accès ne peut pas encore déverrouiller votre coffre.
    .signed-out = Connectez-vous pour choisir les clés d’accès qui déverrouillent votre coffre.
    .sign-in = Se connecter
    .none = Votre compte n’a pas encore de clé d’accès. Elle vous permettrait de déverrouiller votre coffre sans saisir son code secret.
    .add = Ajouter une clé d’accès
    .unknown = Le serveur est injoignable, nous ne pouvons donc pas afficher vos clés d’accès.
vault-use-passkey-label = Utiliser pour ce coffre : { $name }
vault-stop-using = Ne plus utiliser cette clé d’accès ?
    .text = La clé d’accès ne déverrouillera plus de coffre. Vous pourrez toujours vous connecter avec elle.
    .warning = Un navigateur qui a déjà mémorisé cette clé d’accès peut encore déverrouiller le coffre avec elle. Pour l’en empêcher aussi, remplacez le code secret du coffre.
    .confirm = Ne plus utiliser
vault-stop-using-label = Ne plus utiliser { $name }
vault-replace-secret = Remplacer votre code secret
    .text = Obtenez un nouveau code secret si quelqu’un d’autre a pu voir celui-ci.
    .button = Remplacer le code secret
vault-replace = Remplacer le code secret du coffre ?
    .text = Vous recevrez un nouveau code secret à enregistrer, et tout le contenu de votre coffre restera tel quel.
    .old-secret = L’ancien code secret ne fonctionnera plus, sauf pour les copies hors ligne sur vos autres appareils.
    .passkeys = Vos clés d’accès ne déverrouilleront plus le coffre tant que vous ne les aurez pas choisies à nouveau dans les paramètres.
    .open2fa = Si vous utilisez le programme open2fa, donnez-lui le nouveau code secret. Sinon, open2fa continuera d’envoyer vos entrées dans un coffre que l’ancien code secret déverrouille.
    .warning = Si quelqu’un a déjà ouvert votre coffre, il a pu copier vos clés et peut encore obtenir vos codes. Pour l’en empêcher, configurez à nouveau l’authentification à deux facteurs sur chaque site.
    .shares = Quiconque a ouvert votre coffre a aussi pu copier vos parts de quorum. Demandez aux membres de chaque quorum de remplacer les parts.
    .confirm = Obtenir un nouveau code
vault-enter-new = Saisissez le nouveau code secret
    .text = Saisissez une fois le nouveau code secret pour vérifier que vous l’avez bien enregistré. Tant que vous n’aurez pas choisi à nouveau vos clés d’accès dans les paramètres, seul ce code déverrouillera votre coffre.
    .warning = Gardez l’ancien code secret jusqu’à ce que cette page indique que toutes vos entrées sont passées au nouveau. Si le transfert est interrompu, déverrouillez votre coffre avec le nouveau code. N’utilisez l’ancien que si le nouveau ne fonctionne pas.
    .again = Afficher à nouveau le nouveau code secret
vault-move = Votre nouveau code secret
    .moving = Nous transférons vos entrées vers le nouveau code secret. Gardez cette page ouverte.
    .failed = Le transfert de vos entrées n’est pas terminé, mais aucune n’est perdue. Réessayez maintenant, ou plus tard en déverrouillant le coffre avec le nouveau code secret.
    .moved = C’est terminé. Toutes vos entrées sont passées au nouveau code secret, et vous pouvez jeter l’ancien.
    .left = Tout a été transféré, sauf les entrées ci-dessous, qui sont illisibles ou ont été altérées.
    .overtaken = Un autre appareil a supprimé votre coffre ou remplacé son code secret avant la fin de ce transfert. Ce coffre ne contient que les entrées copiées jusque-là.
vault-your-entries = Vos entrées
vault-import-from-app = Importer depuis une autre application
    .text = Récupérez vos entrées de Google Authenticator, Aegis, 1Password et d’autres applications.
vault-back-up = Exporter ou sauvegarder
    .text = Téléchargez une sauvegarde chiffrée, ou transférez vos entrées vers une autre application.
    .button = Exporter
vault-convert-all = Convertir vos entrées open2fa
    .text = Le serveur peut lire le nom des entrées au format open2fa, et pourrait modifier leurs clés à votre insu. La conversion l’en empêche, mais le programme open2fa ne verra plus ces entrées.
    .button = Tout convertir
vault-import = Importer
vault-import-entries = Importer des entrées
vault-import-count =
    { $count ->
        [one] Importer 1 entrée
       *[other] Importer { $count } entrées
    }
vault-change-file = Changer
vault-exported-from = Exporté depuis { $app }
vault-ready =
    { $count ->
        [one] 1 entrée est prête à être importée.
       *[other] { $count } entrées sont prêtes à être importées.
    }
vault-ready-annotated =
    { $count ->
        [one] 1 entrée est prête à être importée, avec sa note, ses étiquettes et son épingle.
       *[other] { $count } entrées sont prêtes à être importées, avec leurs notes, étiquettes et épingles.
    }
vault-restoring =
    { $count ->
        [one] 1 entrée sera restaurée depuis votre corbeille.
       *[other] { $count } entrées seront restaurées depuis votre corbeille.
    }
vault-updating =
    { $count ->
        [one] 1 entrée de votre coffre sera mise à jour.
       *[other] { $count } entrées de votre coffre seront mises à jour.
    }
vault-known =
    { $count ->
        [one] 1 entrée est déjà dans votre coffre.
       *[other] { $count } entrées sont déjà dans votre coffre.
    }
vault-file = Export d’une autre application ou images de codes QR
vault-file-hint = Compatible avec 1Password, 2FAS, 2FAuth, Aegis, andOTP, Apple Passwords, Bitwarden, Dashlane, Ente Auth, FreeOTP, FreeOTP+, Google Authenticator, KeePassXC, LastPass, Proton Authenticator, Proton Pass, Raivo OTP et Stratum, ainsi qu’avec les fichiers chiffrés créés ici. Les fichiers restent dans ce navigateur.
vault-file-password = Mot de passe du fichier
vault-lines = Liens otpauth
vault-lines-hint = Vous pouvez aussi coller des liens ici, un par ligne.
vault-found = Résultats : { $count } sur { $all }
vault-row-copied = Copié
vault-row-not-copied = Copie impossible
vault-code-copied = Le code pour { $name } a été copié.
vault-code-not-copied = Votre navigateur n’a pas permis de copier le code pour { $name }. Saisissez le code vous-même.
vault-groups = Groupes à importer
    .hint = L’export comprend la corbeille de l’application, dont les clés ne fonctionnent peut-être plus. Vérifiez que la corbeille n’est pas sélectionnée.
vault-omitted = Les données suivantes ne peuvent pas être importées dans un coffre. Si vous en avez besoin, gardez le fichier que vous avez exporté de l’autre application.
    .long-note = Notes trop longues pour leur entrée
    .long-tags = Étiquettes qui ne tiennent pas dans leur entrée
    .damaged-note = Notes, étiquettes et épingles endommagées
    .no-key = Éléments sans clé de configuration, et leurs notes
    .passwords = Mots de passe et clés d’accès
    .fields = Champs supplémentaires
    .websites = Adresses web
    .icons = Icônes
vault-more-names = { $names } et { $count } de plus
vault-refused = Impossible d’importer { $name }.
vault-refused-at = Impossible d’importer l’entrée numéro { $position }.
vault-links-only = Seuls les liens otpauth sont importés, sans les notes ni le texte qui les entourent. Vérifiez qu’aucune entrée ne manque avant de supprimer l’original.
vault-export = Exporter vos entrées
    .format = Format
    .with-shares = Le fichier contient aussi vos parts de quorum.
    .without-shares = Cet export omet vos parts de quorum. Seul le fichier chiffré les contient.
    .without-trash = Les entrées de la corbeille sont omises.
vault-export-encrypted = Fichier chiffré
    .text = Choisissez ce format pour une sauvegarde.
    .submit = Télécharger le fichier
vault-export-codes = Codes QR
    .text = Scannez-les avec une autre application. Ils omettent vos notes, étiquettes et épingles.
    .submit = Afficher les codes QR
vault-export-text = Texte brut
    .text = Quiconque obtient ce texte peut voir vos codes et vos notes.
    .submit = Afficher le texte
vault-exported = Toutes les entrées
vault-copy-all = Tout copier
vault-export-file = coffre.txt
vault-new-password = Choisissez un mot de passe pour le fichier
    .hint = Utilisez au moins 15 caractères. Vous ne pourrez pas ouvrir le fichier sans ce mot de passe.
vault-encrypted-file = coffre.txt.age
vault-codes-heading = Codes QR de toutes les entrées
    .text = Quiconque scanne ces codes QR peut obtenir vos codes.
vault-back = Revenir au coffre
vault-done = Terminé
vault-note-unsupported = Ce navigateur ne peut pas ouvrir de coffre.
    .text = Utilisez un navigateur récent.
vault-note-insecure = Le coffre nécessite https.
    .text = Ouvrez cette page en https ou sur localhost.
vault-note-opening = Déverrouillage de votre coffre.
vault-note-removed = Ce navigateur a oublié le coffre et sa clé d’accès.
vault-note-no-id = Ce n’est pas un code secret de coffre.
    .text = Un code secret comporte, sans ses tirets, 32 caractères : les chiffres de 0 à 9 et les lettres de a à f. Vérifiez-le et réessayez.
vault-note-mistyped = Ce code secret contient une faute de frappe.
    .text = Comparez-le à celui que vous avez conservé et corrigez-le.
vault-note-nothing-stored = Rien n’est enregistré sous ce code secret.
    .text = Si vous attendiez des entrées, vérifiez votre saisie. Le code secret a peut-être aussi été remplacé, et il vous faut alors le nouveau.
vault-note-emptied = Ce coffre est vide.
    .text = Son code secret a peut-être été remplacé, ou le coffre supprimé. Si vous avez un nouveau code secret, déverrouillez votre coffre avec celui-ci.
vault-use-anyway = Utiliser quand même le coffre vide
vault-note-added = { $name } a été ajouté.
vault-note-added-share = Votre part a été ajoutée.
    .text = Conservez aussi votre part imprimée, car un coffre peut être perdu ou supprimé.
vault-note-known = Cette clé est déjà dans votre coffre, sous le nom { $name }.
vault-note-imported =
    { $count ->
        [one] 1 entrée a été importée.
       *[other] { $count } entrées ont été importées.
    }
vault-note-nothing-new = Rien n’a été ajouté.
    .text = Toutes ces entrées sont déjà dans votre coffre.
vault-note-changed = Vos modifications de { $name } ont été enregistrées.
vault-note-moved-to-trash = { $name } a été mis à la corbeille.
vault-note-deleted =
    { $count ->
        [one] 1 entrée a été définitivement supprimée.
       *[other] { $count } entrées ont été définitivement supprimées.
    }
vault-note-restored = { $name } a été restauré depuis la corbeille.
vault-note-converted =
    { $count ->
        [one] 1 entrée a été convertie.
       *[other] { $count } entrées ont été converties.
    }
vault-note-conflict = Cette entrée a été modifiée sur un autre appareil.
    .text = Refaites votre modification si nécessaire.
    .editing = Votre saisie est toujours là. Vérifiez-la, puis enregistrez à nouveau.
vault-note-clock-ahead = L’horloge de cet appareil avance de { $span }.
vault-note-clock-behind = L’horloge de cet appareil retarde de { $span }.
vault-note-clock = Vos codes restent corrects, car le coffre utilise l’heure du serveur.
vault-note-bad-share = Cette part est incomplète ou contient une erreur.
    .text = Copiez à nouveau toute la part, ou scannez son code QR.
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
vault-note-long-note = La note et les étiquettes sont trop longues.
    .text = Raccourcissez-les. Une entrée peut contenir environ 2 700 lettres sans accents.
vault-note-migration = Cet export de Google Authenticator est illisible.
    .text = Exportez à nouveau vos entrées depuis cette application, puis utilisez le nouveau code QR ou le nouveau lien.
vault-note-not-for-open2fa = Le programme open2fa ne peut pas utiliser cette entrée.
    .text = open2fa n’accepte que les codes à 6 chiffres qui utilisent SHA1 et changent toutes les 30 secondes. Il ne peut enregistrer ni note, ni étiquette, ni épingle. Pour enregistrer l’entrée au format du coffre, décochez la case open2fa.
vault-note-no-lines = Il n’y a rien à importer.
    .text = Choisissez un fichier contenant des clés de configuration ou collez des liens otpauth.
vault-note-read = Nous avons lu le code QR.
    .text = Vérifiez le service et le compte, puis sélectionnez « Ajouter ».
vault-note-read-share = Ce code QR contient une part de quorum.
    .text = Sélectionnez « Ajouter » pour garder la part dans votre coffre.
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
vault-note-trashed = Cette entrée a été supprimée ou archivée dans l’application d’où vous l’avez exportée.
    .text = Si vous avez besoin de cette entrée, restaurez-la dans cette application et exportez à nouveau vos entrées.
vault-note-damaged = Ce fichier est endommagé.
    .text = Exportez-le à nouveau depuis l’application.
vault-note-not-utf-8 = Ce fichier n’est pas enregistré en UTF-8, des caractères seraient donc perdus.
    .text = Enregistrez le fichier en UTF-8 et réessayez. Dans Excel, choisissez le type de fichier « CSV UTF-8 ».
vault-note-not-json = Ce fichier n’est pas du JSON valide.
    .text = Il a peut-être été modifié ou tronqué. Exportez-le à nouveau depuis l’application.
vault-note-quotes = Un guillemet à la ligne { $line } n’est pas fermé correctement.
    .text = Corrigez cette ligne ou exportez à nouveau le fichier depuis l’application.
vault-note-columns = Sa ligne a plus de valeurs que le fichier n’a de colonnes, ou se trouve au-dessus des noms de colonnes.
    .text = Corrigez la ligne ou exportez à nouveau le fichier depuis l’application.
vault-note-too-many = Ce fichier contient trop d’entrées.
    .text = Un coffre peut contenir jusqu’à 1 000 entrées. Exportez-en moins à la fois.
vault-note-locked = Cet export { $app } est chiffré.
    .text = Saisissez son mot de passe, puis sélectionnez « Importer ».
vault-note-decrypting = Déchiffrement du fichier.
    .text = Selon l’application, cela peut prendre une minute.
vault-note-wrong-password = Le mot de passe est incorrect.
    .text = Saisissez celui que vous avez choisi en exportant le fichier.
vault-note-too-costly = Ce navigateur ne peut pas traiter le fichier chiffré.
    .text = Dans l’autre application, exportez à nouveau vos entrées sans mot de passe. Importez ce fichier ici, puis supprimez-le.
vault-note-account-bound = Seul votre compte Bitwarden peut ouvrir ce fichier.
    .text = Exportez à nouveau votre coffre en choisissant le type « Protégé par mot de passe ».
vault-note-parts = Cet export comporte { $all } codes QR, et nous en avons lu { $read }.
    .text = Choisissez ou collez aussi les images des autres codes QR, puis importez le tout.
vault-note-all-refused = Rien n’a été importé.
    .text = Les raisons figurent ci-dessous.
vault-note-short-password = Le mot de passe est trop court.
    .text = Utilisez au moins 15 caractères.
vault-note-encrypting = Chiffrement du fichier.
    .text = Cela peut prendre quelques secondes.
vault-note-encrypted = Le fichier chiffré a été téléchargé.
    .text = Conservez le mot de passe en lieu sûr, car il est indispensable pour ouvrir le fichier.
vault-note-no-passkeys = Vous devez être connecté pour cela.
    .text = Votre session a peut-être pris fin. Connectez-vous, puis réessayez.
vault-note-not-allowed = Votre compte ne permet pas cette modification pour le moment.
    .text = Vous pouvez toujours déverrouiller votre coffre avec son code secret. Pour obtenir de l’aide, contactez { $contact }.
vault-note-account-required = Vous devez être connecté pour créer un coffre sur ce portail.
    .text = Rien n’a été enregistré. Connectez-vous, puis revenez à cet onglet et réessayez.
vault-sign-in-tab = Se connecter dans un nouvel onglet
vault-note-no-vault-passkey = Aucune de vos clés d’accès ne déverrouille de coffre.
    .text = Déverrouillez votre coffre avec son code secret, puis choisissez une clé d’accès dans ses paramètres.
vault-note-passkey-other-answer = Cette clé d’accès ne peut pas déverrouiller votre coffre dans ce navigateur.
    .text = Utilisez ici le code secret du coffre. La clé d’accès fonctionne toujours dans le navigateur où vous l’avez configurée.
vault-note-vault-locked = Votre coffre a été verrouillé entre-temps. Déverrouillez-le à nouveau.
vault-note-draft-kept = Déverrouillez votre coffre dans cet onglet pour reprendre là où vous en étiez.
vault-note-not-new-secret = Ce n’est pas votre nouveau code secret.
    .text = Saisissez le code secret que nous venons de vous montrer. Votre gestionnaire de mots de passe a peut-être saisi l’ancien.
vault-note-not-replaced = Le remplacement de votre code secret n’est pas terminé.
    .text = Certaines entrées sont peut-être encore sous l’ancien code secret. Gardez les deux pour l’instant.
vault-note-not-deleted = Un autre appareil vient d’ajouter une entrée.
    .text = Le coffre n’a pas été supprimé. Vérifiez si vous avez besoin de la nouvelle entrée, puis supprimez à nouveau le coffre.
vault-note-vault-deleted = Votre coffre a été supprimé.
vault-note-passkey-removed = Cette clé d’accès ne déverrouille plus de coffre.
vault-note-choose-again = Le coffre a été verrouillé pendant l’importation. Choisissez à nouveau le fichier.
vault-note-other-secret = Ce n’est pas le code secret de ce coffre.
vault-note-other-passkey = Cette clé d’accès n’ouvre pas ce coffre. Utilisez-en une autre, ou le code secret.
vault-note-passkey-waiting = Utilisez votre clé d’accès.
vault-note-passkey-cancelled = Aucune clé d’accès n’a été utilisée.
    .text = Vous avez annulé, le délai a expiré ou l’appareil n’a pas de code PIN. Réessayez.
vault-note-passkey-unsuitable = Cette clé d’accès ne peut pas ouvrir de coffre.
    .text = Utilisez une autre clé d’accès, ou ajoutez-en une à votre compte.
vault-note-passkey-changed = Un autre onglet ou appareil vient de changer le coffre que cette clé d’accès déverrouille.
    .text = Votre modification n’a pas été enregistrée. Réessayez.
vault-note-step-up = Confirmez d’abord avec votre clé d’accès.
    .text = Choisir les clés d’accès qui déverrouillent votre coffre modifie votre compte. Nous devons donc vérifier qu’il s’agit bien de vous. Après avoir confirmé, revenez à cet onglet et réessayez.
vault-note-passkey-added = Cette clé d’accès déverrouille désormais votre coffre.
    .text = Conservez aussi le code secret du coffre, au cas où vous perdriez la clé d’accès.
vault-note-offline-on = Vous pouvez maintenant ouvrir ce coffre hors ligne.
vault-note-others-removed = Les autres copies ont été supprimées.
vault-note-counter-offline = Cette entrée ne donne pas de code tant que le serveur est injoignable.
    .text = Son compteur est stocké sur le serveur, pour que deux appareils n’utilisent jamais le même code. Vérifiez votre connexion Internet et réessayez.
vault-note-offline-off = La copie sur cet appareil a été supprimée.
vault-note-no-offline = Ce navigateur ne peut pas stocker le coffre.
    .text = Vérifiez votre connexion Internet. Cette fonction n’est disponible ni en navigation privée ni dans les anciens navigateurs.
vault-note-offline = Le serveur est injoignable.
    .text = Rien n’a été modifié. Vérifiez votre connexion Internet et réessayez.
vault-note-unconfirmed = Nous ne savons pas si votre modification a été enregistrée.
    .text = Vérifiez votre connexion, puis réessayez.
vault-note-busy = Trop de requêtes depuis votre réseau.
    .text = Rien n’a été modifié. Réessayez dans { $span }.
vault-note-full = L’espace de stockage est insuffisant.
    .text = Un coffre peut contenir jusqu’à 1 000 entrées, corbeille comprise. Si le vôtre en a moins, contactez { $contact }.
vault-note-unavailable = Le service est momentanément indisponible.
    .text = Rien n’a été modifié. Réessayez dans une minute.
vault-note-failed = Une erreur s’est produite.
    .text = Rechargez la page et réessayez.
vault-step-up = Confirmer dans un nouvel onglet
vault-has-copy = Ce navigateur garde une copie hors ligne.
vault-copy-from = Vous consultez une copie du { $time }, qui n’est pas modifiable.
    .undated = Vous consultez une copie antérieure, qui n’est pas modifiable.
vault-remnant = Cet appareil a encore une copie hors ligne du coffre.
    .open = Ouvrir la copie
    .remove = Retirer la copie
vault-other-copies = Ce navigateur garde aussi des copies hors ligne pour d’autres codes secrets.
    .text = Si vous avez remplacé votre code secret, l’ancien déverrouille encore sa copie ici.
    .remove = Retirer les autres copies
vault-discard = Supprimer de cet appareil ?
    .text = Cette action est irréversible, et cet appareil a peut-être la dernière copie. Exportez d’abord les entrées dont vous avez encore besoin.
    .confirm = Supprimer de cet appareil
vault-sign-out = Se déconnecter et supprimer la copie hors ligne ?
    .confirm = Se déconnecter et supprimer
vault-missing =
    { $count ->
        [one] Cet appareil a 1 entrée qui manque sur le serveur :
       *[other] Cet appareil a { $count } entrées qui manquent sur le serveur :
    }
    .text = Envoyez ce qui manque, sauf si vous l’avez supprimé ou si vous avez remplacé votre code secret sur un autre appareil.
    .only-in-tab = Seul cet onglet a ce qui manque. Tout sera perdu au verrouillage du coffre ou au rechargement de la page.
    .upload = Envoyer au serveur
vault-questions = Votre coffre contient déjà les clés de configuration de ces entrées. Choisissez que faire des différences.
    .for-all = Choisir pour toutes
    .both = Garder les deux entrées
    .update = Mettre à jour mon entrée
    .keep = Ne garder que mon entrée
vault-choice-for = Que faire de { $name }
vault-differs = { $aspect } : { $known } dans votre coffre, { $given } dans la nouvelle entrée.
    .name = Nom
    .note = La nouvelle entrée a une autre note. Une mise à jour garde les deux notes.
    .pinned = La nouvelle entrée est épinglée.
vault-repeated =
    { $count ->
        [one] 1 entrée en répète une autre et sera fusionnée avec elle.
       *[other] { $count } entrées en répètent d’autres et seront fusionnées avec elles.
    }
vault-note-uploaded =
    { $count ->
        [one] 1 entrée a été envoyée.
       *[other] { $count } entrées ont été envoyées.
    }
vault-note-replaced = Le code secret de ce coffre a été remplacé.
    .text = Déverrouillez votre coffre avec le nouveau code secret. Si vous ne l’avez pas remplacé vous-même, quelqu’un d’autre connaissait l’ancien.
vault-note-was-deleted = Ce coffre a été supprimé.
    .text = Si vous ne l’avez pas supprimé vous-même, quelqu’un d’autre connaissait son code secret.
vault-note-remnant = Cette copie n’est pas modifiable.
    .text = Pour garder ses entrées, exportez-les, puis importez-les dans un autre coffre.
vault-note-missing-first = Certaines de vos entrées manquent sur le serveur.
    .text = Envoyez-les ou supprimez-les de cet appareil, puis remplacez votre code secret.
vault-note-no-room = Votre coffre est trop plein. Places libres : { $room }.
    .text = Il peut contenir jusqu’à 1 000 entrées, corbeille comprise. Rien n’est ajouté si tout ne tient pas.
vault-note-differs = Votre coffre contient déjà cette clé de configuration, avec d’autres détails.
    .text = Rien n’a encore été enregistré. Choisissez ci-dessous que faire.
vault-note-edit-deleted = Cette entrée a été supprimée sur un autre appareil.
    .text = Votre saisie est toujours là. Enregistrez à nouveau pour rétablir l’entrée.
