## Email code


## Step-up

step-up-action-disable-key = Désactiver la clé d’API
step-up-action-keep-api-key = Conserver la clé d’API
step-up-action-create-api-key = Créer une clé d’API

## API clients

clients-title = Clés d’API MFA
clients-verify-first = Une clé d’API permet à votre service de faire vérifier les seconds facteurs de ses utilisateurs par ce portail.
clients-address-hint = Nous envoyons vos clés à cette adresse.
clients-has-account-heading = Connectez-vous pour gérer ces clés
clients-has-account = Un compte existe pour { $address }.
clients-sign-in = Se connecter
clients-another = Utiliser une autre adresse
clients-intro = Une clé permet à votre service de vérifier les seconds facteurs de ses utilisateurs. Ces clés appartiennent à { $address }.
    .account = Une clé permet à votre service de vérifier les seconds facteurs de ses utilisateurs. Vos clés cessent de fonctionner si votre compte est désactivé.
clients-reference = Référence de l’API
clients-keys = Vos clés
clients-no-keys = Vous n’avez aucune clé active.
clients-key = Clé d’API
clients-name = Nom
clients-details = Détails
clients-users =
    { $count ->
        [one] { $number } utilisateur
       *[other] { $number } utilisateurs
    }
clients-apps = Application d’authentification
clients-security-keys = Clé d’accès
clients-emails = Codes par e-mail aujourd’hui
    .use = { $sent } sur { $limit }
    .off = Désactivés. Contactez un administrateur.
clients-failures = Échecs
clients-created = Création
clients-last-used = Dernière utilisation : { $time }
clients-not-used = Jamais utilisée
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
clients-replace = Remplacer
clients-disable = Désactiver
clients-unsaved = Secret non enregistré
clients-unsaved-text = Si vous n’avez pas enregistré le secret de cette clé, créez-en un nouveau.
clients-new-secret = Créer un nouveau secret
clients-rotating = En cours de remplacement
clients-rotated = Remplacée
clients-disabled = Désactivée
clients-suspended = Suspendue
clients-suspended-review = Cette clé a été suspendue après un signalement « Ce n’était pas moi ». Ne la conservez que si vous l’avez créée vous-même. Sinon, désactivez-la.
clients-suspended-report = Cette clé a été suspendue après un signalement du compte qui avait cette adresse auparavant.
clients-suspended-deletion = Cette clé a été suspendue, car le compte de son propriétaire a été supprimé.
clients-suspended-address = Cette clé a été suspendue, car son adresse n’est plus liée au compte de son propriétaire.
clients-suspended-disabled = Cette clé a été suspendue, car le compte de son propriétaire a été désactivé.
clients-suspended-admin = Un administrateur a suspendu cette clé.
clients-suspended-remedy = Pour la rétablir, contactez { $contact }. Si son secret a fuité, remplacez-la plutôt.
clients-handed-over = Cette clé vous a été transférée, et son ancien propriétaire en connaît le secret. Créez une nouvelle clé pour la remplacer.
clients-keep = Conserver la clé
clients-new-name = Nom d’une nouvelle clé
clients-create = Créer la clé
clients-ask-elsewhere = Pour obtenir une clé, contactez { $contact }.
clients-ask-now = Recevoir une clé par e-mail
clients-activate = Activer une clé reçue par e-mail
clients-key-from-email = Clé reçue par e-mail
clients-activate-now = Activer et afficher le secret
clients-by-secret = Autres clés
clients-by-secret-text = La clé et son secret suffisent.
clients-rotate = Remplacer une clé
clients-disable-by-secret = Désactiver une clé
clients-secret-heading = Votre nouvelle clé d’API
    .named = Votre clé pour { $name }
clients-save = Enregistrez le secret
    .text = Il chiffre les données de vos utilisateurs. Si vous le perdez, personne ne pourra les récupérer.
clients-secret = Secret d’API
clients-shown-once = Affiché une seule fois
clients-saved = Je l’ai enregistré
clients-calls = Vos premiers appels
    .text = Définissez API_KEY et API_SECRET dans votre shell, puis collez chaque appel. Il vous faut curl, jq et oathtool.
    .enrol = 1. Inscrivez un utilisateur. La réponse contient un code QR et un UUID.
    .verify = 2. Vérifiez un code. Ici, oathtool remplace son application.
    .remove = 3. Supprimez l’utilisateur.
clients-disable-title = Désactiver une clé d’API
clients-disable-heading = Désactiver la clé { $key }
clients-disable-what = Une clé désactivée ne peut être ni rétablie ni remplacée : tous ses utilisateurs perdent leurs seconds facteurs. Cette action est irréversible.
clients-disable-instead = Pour obtenir un nouveau secret sans perdre vos utilisateurs, { $link }.
    .link = remplacez la clé
clients-disable-now = Désactiver définitivement la clé
clients-back = Annuler
clients-again-heading = Reconfirmer votre adresse e-mail
clients-again-intro = Vous avez confirmé { $address } il y a plus de 10 minutes. Confirmez à nouveau cette adresse pour pouvoir désactiver une clé.
clients-send = Envoyer le code
clients-by-secret-title = Désactiver une clé d’API
clients-by-secret-heading = Désactiver une clé avec son secret
clients-rotate-title = Remplacer une clé d’API
clients-rotate-intro = Vos utilisateurs conservent leurs seconds facteurs.
clients-rotate-first = Créez d’abord une nouvelle clé. Dès le début du remplacement, votre service devra utiliser la nouvelle clé et son secret : les anciens ne fonctionneront plus.
clients-old-key = Ancienne clé d’API
clients-old-secret = Ancien secret d’API
clients-new-key = Nouvelle clé d’API
clients-new-secret-field = Nouveau secret d’API
clients-rotate-now = Remplacer la clé
clients-rotate-confirmed = Identité confirmée.
    .text = Saisissez à nouveau les deux secrets.
clients-rotated-title = Clé d’API remplacée
clients-rotated-heading = Votre clé a été remplacée
clients-rotated-note = Seuls la nouvelle clé et son secret fonctionnent désormais.
    .text = L’ancienne clé restera 30 jours dans votre liste, puis sera supprimée.
clients-partly-heading = Il reste des utilisateurs à transférer
clients-partly-note = Votre service doit désormais utiliser la nouvelle clé et son secret.
    .text = Pour terminer, saisissez à nouveau les mêmes clés et secrets. Si l’ancienne clé est suspendue, la nouvelle ne fonctionnera qu’ensuite.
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
clients-key-sent = Nous vous avons envoyé une clé.
    .text = Consultez la messagerie { $address } et saisissez la clé ci-dessous dans les 24 heures.
clients-secret-saved = Votre clé d’API est prête.
clients-key-disabled = La clé a été désactivée.
clients-key-kept = La clé fonctionne à nouveau.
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
    .text = Comparez-la à celle du dernier e-mail. Après 24 heures, demandez-en une nouvelle.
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
    .text = Copiez-les à nouveau. La clé doit être active.
clients-wrong-pairs = L’une des clés ou l’un des secrets est incorrect.
    .text = Copiez-les tous à nouveau. La nouvelle clé doit être active. Si l’ancienne est suspendue, connectez-vous au compte qui possède les deux.
clients-rotated-elsewhere = Vous ne pouvez pas remplacer cette clé par l’autre.
    .text = Soit elles sont identiques, soit l’une d’elles est déjà en cours de remplacement par une troisième.
clients-rotation-unfinished = L’une de ces clés est encore en train d’en remplacer une troisième.
    .text = Terminez d’abord ce remplacement : ressaisissez la troisième clé comme ancienne clé.
clients-only-owner-disables = Cette clé a été transférée.
    .text = Son secret ne permet plus de la désactiver. Son nouveau propriétaire peut se connecter pour le faire.
clients-not-new-owners = L’une de ces clés a été transférée.
    .text = Elle ne peut en remplacer aucune, et seule une clé créée par son nouveau propriétaire peut la remplacer.
