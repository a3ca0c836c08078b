## Page layout

layout-demo = Démo

## Durations

duration-seconds =
    { $count ->
        [one] { $count } seconde
       *[other] { $count } secondes
    }

## Sample company

console-reset-sample-company = Réinitialiser l’entreprise fictive

## Step-up

step-up-confirmed = Identité confirmée.
    .text = Cette confirmation est valable 10 minutes. Vous pouvez reprendre là où vous en étiez.

## Account recovery

recovery-approval-code = Code d’approbation :
recovery-release = Libérer l’adresse

## Account

account-last-active = Dernière activité : { $time }
account-stays-signed-in = Reste connecté jusqu’au { $time }

## App password

app-password-valid-until = Valable jusqu’au { $time }

## Organisations: what people see

console-trial = Rien n’a encore été enregistré.
    .added = Ajouté :
    .device = Appareil
    .all-devices = Tous les appareils
    .admin-tokens = Jetons d’administration qui seront révoqués
    .also = En outre
    .rule = Règle de chemin { $number }
    .scopes = Portées
    .message-authenticator = Exige Message-Authenticator
    .new-icon = L’image envoyée
    .no-icon = Aucune
    .claim = Attribut personnalisé { $number }
account-user-name = Nom d’utilisateur

## Imported files. Names of columns and fields are not translated.

import-more-entries = et { $count } de plus

## Admin console

admin-title = Administration
admin-no-access = Vous n’avez pas accès à cette page
    .text = Cette page est réservée aux personnes dont le rôle d’administration y donne accès. Si vous avez besoin d’un tel rôle, contactez { $contact }.
admin-key-needed = Votre rôle exige une clé d’accès à la console
    .text = La console d’administration ne s’ouvre qu’avec une clé d’accès qu’un administrateur a confirmée pour cet usage. Ajoutez une clé d’accès, ou vérifiez-en une que vous avez déjà, pour voir son code d’approbation. Lisez ensuite ce code à un administrateur.
    .button = Ajouter ou vérifier une clé d’accès
admin-demo = Essayer la console d’administration
    .text = Dans la démo, tout le monde peut être administrateur.
    .button = Ouvrir comme administrateur de démonstration
admin-done = Terminé
admin-refused = L’action a échoué
admin-approval-code = Code d’approbation
admin-invited = Une invitation est en cours d’envoi à { $address }.
    .demo = L’invitation pour { $address } est dans la boîte d’envoi de la démo. Vous pouvez l’y accepter.
    .held = Ce portail n’envoie pas d’e-mails : l’invitation pour { $address } est donc retenue sur le serveur. Pour obtenir le lien d’invitation, exécutez « postern mail show { $argument } » sur le serveur.
console-invitations-held = Ce portail n’envoie pas d’e-mails : les invitations sont donc retenues sur le serveur. Pour obtenir le lien d’invitation d’une personne, exécutez « postern mail show » avec son adresse e-mail sur le serveur.
admin-refusal-no-account = Ce compte n’existe pas.

## OpenID Connect: what admins see

application-radius-client-taken = L’adresse source { $client } appartient à l’application { $name }.
admin-application-read-only = Cette application est définie dans un fichier de configuration ou par la démo, et ne peut pas être modifiée ici.

## Console: frame and components

console-your-applications = Vos applications
console-overview = Vue d’ensemble
console-people = Personnes
console-groups = Groupes
console-applications = Applications
console-audit-log = Journal d’audit
console-hardware-tokens = Jetons matériels
console-admin-tokens = Jetons d’administration
console-settings = Paramètres
console-guides = Documentation
console-read-guide = Lire le guide (en anglais)
console-no-guide = Guide introuvable
    .text = Ouvrez « Documentation » pour voir la liste de tous les guides.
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
console-day-in-zone = Jour ({ $zone })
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
console-health-store-damaged = Données perdues ou endommagées
console-health-mail-down = Les e-mails ne peuvent pas être envoyés
console-health-storage = Stockage
console-health-email = E-mail
    .none = Aucun depuis 24 heures
console-health-audit-log = { $percent } % de sa limite
console-health-backups = Sauvegarde
    .made-ago = Effectuée { $ago }
    .made-on = Effectuée le { $day }
    .none = Aucune pour le moment
    .not-uploaded = Non transférée
    .unscheduled = Non planifiée
console-attention = À traiter
    .none = Rien à signaler
console-problem-store = Le stockage est en panne
    .text = La base de données de Postern est peut-être pleine ou en lecture seule. Le journal du serveur indique la cause.
console-problem-mail = Le serveur de messagerie est en panne
    .text = Les codes de connexion et les invitations ne partent pas.
console-problem-sample-history = L’historique de l’entreprise fictive n’est plus à jour
    .text = L’historique fictif s’arrête le { $day }. Réinitialisez l’entreprise fictive pour qu’il aille jusqu’à aujourd’hui.
console-problem-rejected =
    { $count ->
        [one] Une invitation a été rejetée
       *[other] { $number } invitations ont été rejetées
    }
    .correct = Corriger l’adresse
    .reply = Voir la réponse du serveur
console-problem-expired =
    { $count ->
        [one] { $number } invitation a expiré
       *[other] { $number } invitations ont expiré
    }
    .action = Renvoyer ou révoquer
console-problem-previous-secret =
    { $count ->
        [one] { $number } application a un ancien secret encore valide
       *[other] { $number } applications ont un ancien secret encore valide
    }
    .show = Afficher { $name }
console-problem-signing-keys = Les clés de signature ont plus d’un an
    .text = Postern signe ses jetons d’identité OpenID Connect avec les mêmes clés depuis le { $day }. Un administrateur devrait renouveler ces clés.
console-problem-not-enrolled =
    { $count ->
        [one] { $number } personne n’a pas de second facteur
       *[other] { $number } personnes n’ont pas de second facteur
    }
    .action = Envoyer un rappel
console-problem-end-dates =
    { $count ->
        [one] L’accès de { $number } personne prend bientôt fin
       *[other] L’accès de { $number } personnes prend bientôt fin
    }
console-problem-waiting-keys =
    { $count ->
        [one] { $number } personne a une clé d’accès en attente d’approbation
       *[other] { $number } personnes ont une clé d’accès en attente d’approbation
    }
console-problem-administrator = Il n’y a qu’un administrateur
    .text = Si cet administrateur perd sa clé d’accès, son accès à la console ne pourra être rétabli qu’en ligne de commande, sur le serveur.
    .choose = En choisir un autre
    .unconfirmed = { $name } n’a pas de clé d’accès à la console et ne peut donc pas l’ouvrir.
    .confirm = Approuver une clé d’accès
console-problem-backup = Il n’y a pas encore de sauvegarde
    .days = La dernière sauvegarde date de { $count } jours
    .failing = Les sauvegardes ne fonctionnent pas
console-problem-check = Une vérification a échoué
    .text = Exécutez « postern doctor » sur le serveur pour connaître la cause et la marche à suivre.
    .data-loss = Le stockage a perdu des données
    .records = Certaines données stockées sont endommagées
    .clock = L’heure du serveur a changé brusquement
    .certificate = Le certificat TLS doit être renouvelé
    .applications = Une application est mal configurée
    .backup-upload = Les sauvegardes ne sont pas transférées
console-problem-audit-log = Le journal d’audit est presque plein
    .text = Quand le journal d’audit atteint sa taille maximale, les événements les plus anciens sont supprimés. Pour en garder plus, augmentez le paramètre audit.max_bytes.
    .redis = Quand le journal d’audit atteint sa taille maximale, les événements les plus anciens sont supprimés. Pour en garder plus, augmentez le paramètre maxmemory de Redis.
    .action = Exporter les événements

## Console: people

console-people-status =
    .active = Actif
    .invited = Invité
    .invitation-expired = Invitation expirée
    .invitation-revoked = Invitation révoquée
    .disabled = Désactivé
    .not-enrolled = Sans second facteur
    .has-role = A un rôle
    .rejected = Invitation rejetée
    .ending-soon = Fin d’accès proche
    .key-waiting = Clé d’accès en attente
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
console-people-invitation-not-sent = Non envoyée
console-people-total =
    { $count ->
        [one] { $number } personne
       *[other] { $number } personnes
    }
console-people-range = { $first } à { $last } sur { $count } personnes
console-people-none = Aucune personne pour le moment
console-people-no-match = Aucun résultat
    .button = Afficher tout le monde
console-people-actions-for = Actions pour { $name }
console-people-open = Afficher les détails
console-people-selection = Sélection
console-people-select = Sélectionner { $name }
console-people-select-all = Tout sélectionner ({ $count })
console-people-selected = Sélection : { $count }
console-people-selected-earlier = Sélection précédente
console-people-selection-full = Vous ne pouvez plus sélectionner d’autres personnes une à une. Traitez d’abord les personnes sélectionnées, ou filtrez la liste des personnes puis utilisez « Tout sélectionner ».
console-people-skip-to-actions = Aller aux actions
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
    .text = Ces personnes obtiennent l’accès à toutes les applications ouvertes à ce groupe.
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
    .text = Ces personnes perdent l’accès aux applications qu’elles ne pouvaient ouvrir que grâce à ce groupe.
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
    .held = Invitation retenue
console-bulk-send =
    .question =
        { $count ->
            [one] Envoyer une invitation à { $count } personne ?
           *[other] Envoyer une invitation à { $count } personnes ?
        }
    .text = Le lien de l’invitation est valable { $days } jours.
console-bulk-revoke =
    .question =
        { $count ->
            [one] Révoquer l’invitation de { $count } personne ?
           *[other] Révoquer les invitations de { $count } personnes ?
        }
    .text = Ces personnes sont retirées de leurs groupes et ne pourront se connecter qu’après une nouvelle invitation.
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
    .text = Ces personnes reçoivent le rappel par e-mail.
    .summary =
        { $count ->
            [one] Un rappel est en cours d’envoi à { $count } personne.
           *[other] Un rappel est en cours d’envoi à { $count } personnes.
        }
    .result = Rappel en cours d’envoi
console-open-enrolment = Accorder un délai de configuration
    .question =
        { $count ->
            [one] Accorder un délai de configuration à { $count } personne ?
           *[other] Accorder un délai de configuration à { $count } personnes ?
        }
    .text = Pendant les { $days } prochains jours, la personne peut ajouter son premier second facteur ou sa première clé d’accès sans approbation. Pendant ce temps, un voleur qui obtiendrait ses codes de connexion pourrait en faire autant. La personne n’est pas prévenue par e-mail.
    .summary =
        { $count ->
            [one] { $count } personne a un nouveau délai de configuration.
           *[other] { $count } personnes ont un nouveau délai de configuration.
        }
    .result = Délai accordé
console-bulk-disable =
    .question =
        { $count ->
            [one] Désactiver { $count } personne ?
           *[other] Désactiver { $count } personnes ?
        }
    .text = Ces personnes sont déconnectées et ne peuvent plus se connecter. Leurs mots de passe d’application, jetons et invitations cessent de fonctionner.
    .summary =
        { $count ->
            [one] { $count } personne a été désactivée.
           *[other] { $count } personnes ont été désactivées.
        }
    .result = Compte désactivé
console-bulk-choose-group = Choisir un groupe
console-bulk-no-groups = Créez d’abord un groupe
console-bulk-affected = Personnes concernées
console-bulk-others = Autres personnes
console-bulk-skipped =
    { $count ->
        [one] { $number } personne ignorée
       *[other] { $number } personnes ignorées
    }
    .already-member = Déjà dans le groupe.
    .not-member = N’est pas dans le groupe.
    .disabled = Le compte est désactivé.
    .accepted = A accepté l’invitation.
    .revoked = L’invitation a été révoquée. Pour en envoyer une autre, invitez ou importez de nouveau l’adresse.
    .own-account = C’est votre propre compte.
    .has-role = A un rôle d’administration : seul un administrateur peut le faire.
    .directory-group = L’appartenance à ce groupe provient de l’annuaire. Modifiez-la dans l’annuaire.
    .already-sent = Une invitation lui a déjà été envoyée.
    .not-sent = Aucune invitation ne lui a encore été envoyée.
    .not-accepted = N’a pas encore accepté l’invitation.
    .has-had-key = A déjà eu une clé d’accès. Un délai de configuration ne sert que pour la première clé.
    .interrupted = Compte peut-être modifié. Le stockage est tombé en panne à ce moment : vérifiez cette personne.
    .not-reached = Compte non modifié, car Postern a dû s’arrêter.
console-bulk-interrupted = Postern a dû s’arrêter avant d’avoir terminé
console-bulk-remaining = Vous avez sélectionné plus de personnes qu’il n’est possible d’en traiter à la fois. Après cette étape, vous pourrez continuer avec les autres ({ $count }).
console-bulk-nothing-to-do = Cela ne changerait rien pour ces personnes.
console-bulk-nothing-changed = Rien n’a été modifié.
console-bulk-nobody = Aucune sélection
    .text = Sélectionnez des personnes dans la liste, puis une action
console-bulk-result = Résultat
console-bulk-back = Retour aux personnes
console-bulk-continue = Continuer avec les autres
console-invite = Inviter
    .button = Envoyer l’invitation
console-invite-addresses = Adresses e-mail
    .hint = Saisissez une adresse, ou collez une liste d’adresses ou un tableau avec les noms de ses colonnes.
    .ignored = Personne n’a encore été invité. Postern ignorera ces colonnes : { $columns }. Si cela vous convient, envoyez de nouveau le formulaire.
console-invite-note = Message
    .label = Message dans l’e-mail (facultatif)
    .hint = 200 caractères au plus, sans adresse web ni e-mail.
    .invalid = Raccourcissez le message, ou retirez-en les adresses web, les adresses e-mail et les codes.
console-end-date = Date de fin
    .optional = Date de fin (facultatif)
    .hint = Le dernier jour où la personne a accès (fuseau horaire : { $zone }).
    .set = Définir une date de fin
    .change = Modifier la date de fin
    .save = Enregistrer la date de fin
    .remove = Supprimer la date de fin
    .effect = Après ce jour, la personne est déconnectée partout et le compte est désactivé.
    .without = Sans date de fin, l’accès dure jusqu’à la désactivation du compte.
    .until = jusqu’au { $day }
    .only-earlier = Vous pouvez seulement avancer la date. Demandez à un administrateur de la repousser ou de la supprimer.
    .stays-disabled = Le compte reste désactivé jusqu’à ce que quelqu’un l’active.
    .saved = La date de fin de { $name } est maintenant le { $day }.
    .removed = { $name } n’a plus de date de fin.
    .invited = Son dernier jour d’accès est le { $day }.
    .passed = Son accès a pris fin le { $day }.
console-invite-name = Nom (facultatif)
console-invite-user-name = Nom d’utilisateur (facultatif)
    .hint = Le nom d’utilisateur ne peut plus être modifié après la première connexion. Si vous laissez ce champ vide, il est tiré de l’adresse e-mail.
    .of = Nom d’utilisateur pour { $address }
    .confirm = Rien n’est encore envoyé. Vérifiez chaque nom d’utilisateur, car il ne pourra plus être modifié après la première connexion. Si l’une de vos applications a déjà un compte portant le même nom d’utilisateur, la personne invitée sera connectée à ce compte.
    .expired = Les noms d’utilisateur qui attendaient votre confirmation ont expiré : ces personnes n’ont donc pas été invitées. Saisissez de nouveau leurs adresses e-mail.
    .choose = Choisir un nom d’utilisateur
    .invalid = Un nom d’utilisateur peut compter jusqu’à 20 caractères. Utilisez des lettres (a–z) et des chiffres, avec des points, tirets ou tirets bas uniquement entre eux.
console-invite-language = Langue de l’e-mail
    .unchanged = Inchangée
console-invite-many = Vous avez un fichier ?
    .text = Invitez en une fois toutes les personnes d’un fichier CSV. Un aperçu s’affiche avant tout envoi.
console-release = Libérer une adresse réservée
    .question = L’adresse a appartenu à quelqu’un d’autre ?
    .text = Une adresse e-mail qui a appartenu à un compte reste réservée, pour qu’une nouvelle personne n’hérite pas des accès de l’ancien titulaire.
    .warning = Une fois l’adresse libérée, un nouveau compte pourra l’utiliser. Les applications qui reconnaissent les personnes à leur adresse e-mail risquent alors de montrer à la nouvelle personne les données de l’ancien titulaire.
    .done = L’adresse { $address } a été libérée.
console-import-progress = Importation en cours
    .saved = Entrées enregistrées : { $done } sur { $total }
    .hint = Cette page affichera le résultat dès la fin de l’importation. L’importation continue si vous quittez la page, mais s’arrête si vous vous déconnectez.
    .latest = Voir la progression ou le résultat de votre dernière grande importation
    .unknown = Postern ne sait plus comment cette importation s’est terminée, par exemple à cause d’une déconnexion ou d’un redémarrage. Pour vous assurer qu’elle est complète, importez de nouveau le même fichier. Postern ignore ce qui est déjà fait.
    .stopped = L’importation s’est arrêtée, par exemple à cause d’un redémarrage de Postern. Elle avait enregistré au moins { $done } entrées sur { $total }. Pour terminer, importez de nouveau le même fichier. Postern ignore ce qui est déjà fait.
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
    .columns = La première ligne nomme les colonnes : « email » et, au besoin, « name », « language » et « end_date » (comme 2030-03-31).
    .all-columns = La première ligne nomme les colonnes : « email » et, au besoin, « name », « groups », « username », « language » et « end_date » (comme 2030-03-31).
    .exports = Les exports de Google Workspace et de Microsoft Entra fonctionnent tels quels.
console-import-nobody = Aucune personne à inviter
    .button = Choisir un autre fichier
console-import-counts = Nouvelles : { $new }. Déjà invitées : { $again }.
console-import-new = Nouveau
console-import-again = Déjà invité
console-import-new-groups = Groupes qui seront créés
console-import-removed-groups = Groupes retirés aux personnes déjà invitées
console-import-ignored-columns = Colonnes ignorées
console-import-already-invited =
    { $count ->
        [one] { $number } personne a déjà été invitée avec les mêmes informations.
       *[other] { $number } personnes ont déjà été invitées avec les mêmes informations.
    }
console-people-level-or-invitation = Niveau ou invitation
console-people-add-administrator = Pour ajouter un administrateur, ouvrez la page d’une personne et choisissez « Plus », puis « Attribuer un rôle ».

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
    .recovery-link = Ce n’est possible qu’avec le lien de récupération créé pour cette personne.
console-person-may-have-trouble = { $name } peut avoir du mal à se connecter.
    .works = Ces moyens de connexion restent possibles : { $methods }.
console-person-cannot-sign-in = { $name } ne peut pas se connecter.
console-person-method = clé d’accès
    .second-factor = code par e-mail avec second facteur
    .recovery-code = code de récupération
    .email = code par e-mail
    .recovery-link = lien de récupération
    .invitation = invitation
console-reason-disabled = Le compte est désactivé.
    .admin = Le compte a été désactivé manuellement.
    .entry-disabled = Le compte est désactivé, car l’entrée de la personne dans l’annuaire est désactivée ou a expiré. Activez la personne dans l’annuaire.
    .entry-missing = Le compte est désactivé, car la personne est introuvable dans l’annuaire. Rétablissez son entrée dans l’annuaire, ou dissociez le compte de l’annuaire puis activez-le.
    .entry-back = La personne est de retour dans l’annuaire, mais un administrateur doit activer son compte. Il n’est pas activé automatiquement, car il a un rôle ou d’autres accès accordés dans Postern.
console-reason-invited = L’invitation est valable jusqu’au { $time }.
console-reason-invitation-not-sent = Aucune invitation n’a encore été envoyée.
console-reason-invitation-expired = L’invitation a expiré.
console-reason-invitation-revoked = L’invitation a été révoquée.
console-reason-waits = Après des tentatives infructueuses, la méthode « { $method } » est bloquée jusqu’au { $time }.
console-reason-application-waits = Après plusieurs codes erronés, la personne ne peut pas se connecter à { $name } avant le { $time }.
console-reason-application-locked = Après { $count } codes erronés, son accès à { $name } est bloqué.
console-reason-locked = Après { $count } tentatives infructueuses, la méthode « { $method } » est bloquée.
console-reason-recovery-link-needed = Plus aucun second facteur ne fonctionne : il faut un lien de récupération.
console-reason-recovery-link-issued = Un lien de récupération a été créé pour cette personne. Il est valable jusqu’au { $time }.
console-reason-suspended = Certaines méthodes de connexion sont suspendues, car quelqu’un a choisi « Ce n’était pas moi » dans un e-mail de notification. La personne peut conserver ou supprimer ces méthodes sur sa page « Sécurité ». Si une clé d’accès est suspendue et qu’elle n’en a pas d’autre, c’est à vous de l’approuver ou de la supprimer.
console-reason-unsupported = Cette installation ne prend plus en charge « { $method } ».
console-reason-damaged = Les données de « { $method } » sont endommagées. Supprimez cette méthode.
console-reason-other-host = La méthode « { $method } » a été configurée quand le portail était à l’adresse { $host }, et ne fonctionne pas à son adresse actuelle.
console-reason-cloned = L’une de ses clés d’accès a été refusée, car quelqu’un l’a peut-être copiée. La personne devrait remplacer cette clé.
console-reason-approved-key = La personne ne pourra ouvrir les applications qui exigent une clé d’accès qu’après l’ajout et l’approbation d’une nouvelle clé.
    .waiting = Sa nouvelle clé d’accès est en attente d’approbation. D’ici là, la personne ne peut pas ouvrir les applications qui exigent une clé d’accès.
console-reason-first-key = L’une de ses applications exige une clé d’accès, et la personne n’en a pas encore. Le délai de configuration pendant lequel elle pouvait en ajouter une sans approbation est écoulé : sa première clé devra donc être approuvée.
console-reason-enrolment-missed = La personne n’a pas ajouté à temps le second facteur exigé. Créez un lien de récupération, ou accordez-lui un nouveau délai de configuration.
console-reason-console-passkey = La personne a un rôle, mais ne pourra ouvrir la console d’administration que lorsque l’une de ses clés d’accès aura été approuvée pour la console.
console-reason-address-not-verified = Un administrateur a saisi cette adresse e-mail, et la personne ne l’a pas encore confirmée. Elle ne pourra ouvrir aucune application avant d’avoir saisi un code envoyé à cette adresse.
console-reason-second-factor = Le portail exige un second facteur, que la personne doit d’abord ajouter.
console-reason-no-recovery-codes = Tous les codes de récupération ont été utilisés.
console-reason-longer-codes = Il y a eu de nombreuses tentatives infructueuses : ses codes par e-mail comportent donc 8 chiffres au lieu de 6.
console-reason-limit = Trop de codes par e-mail ont été demandés pour cette adresse. Jusqu’au { $time }, la personne ne peut pas obtenir de code dans un navigateur qu’elle n’a pas encore utilisé.
    .portal = Le portail a atteint sa limite horaire d’e-mails. Jusqu’au { $time }, la personne ne peut pas obtenir de code dans un navigateur qu’elle n’a pas encore utilisé.
    .browser = Trop de codes par e-mail ont été demandés dans l’un de ses navigateurs. La personne ne peut plus en obtenir dans ce navigateur avant le { $time }.
    .network = Trop de codes par e-mail ont été demandés depuis le réseau de sa dernière connexion. Jusqu’au { $time }, la personne ne peut pas y obtenir de code dans un navigateur qu’elle n’a pas encore utilisé.
console-reason-sessions = Trop de sessions ont été ouvertes depuis le réseau de sa dernière connexion. Aucune nouvelle session ne peut y être ouverte avant le { $time }.
console-reason-mail-down = Aucun e-mail ne peut être envoyé, car le serveur de messagerie ne fonctionne pas : { $reply }
console-reason-email-rejected = Le serveur de messagerie a rejeté le dernier e-mail envoyé à cette adresse : { $reply }
console-reason-email-delayed = Le dernier e-mail destiné à cette adresse n’a pas encore pu être envoyé : { $reply }
console-reason-email-expired = Le dernier e-mail destiné à cette adresse n’a pas pu être envoyé à temps.
console-reason-store = Les connexions peuvent échouer pour tout le monde, car la base de données de Postern a un problème : { $problem }
console-person-methods = Méthodes de connexion
    .none = Sans second facteur
console-person-assign-token = Attribuer un jeton matériel
console-person-token = Jeton matériel { $serial }
    .waiting = Attribué, mais pas encore confirmé par la personne
console-person-recovery-codes = Codes de récupération
    .left = Restants : { $count }
console-person-factor =
    .provider = Fournisseur déclaré : { $provider }
    .suspended = Suspendue
    .waiting = En attente d’approbation
    .confirmed = Clé d’accès à la console
    .not-confirmed = Sans accès à la console
console-person-applications = Peut en ouvrir { $allowed } sur { $total }
    .none = Aucune application pour le moment
console-person-allowed = Autorisé
    .account = Autorisé individuellement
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
    .approval = Clé d’accès en attente d’approbation
    .factor-from = Second facteur requis à partir du { $day }
    .passkey-from = Clé d’accès requise à partir du { $day }
console-person-check-url = Vérifier une URL
console-person-devices = Appareils
    .none = Aucun appareil connecté
console-person-programs = Accès des programmes
    .admin-token = Jeton d’administration « { $name } »
    .app-passwords = Mots de passe d’application : { $count }
console-person-activity =
    .recent = Activité récente
    .none = Aucune activité pour le moment
console-person-unlock = Débloquer
    .done = Les tentatives infructueuses de { $name } ont été remises à zéro.
console-person-remind = Envoyer un rappel
    .done = Un rappel est en cours d’envoi à { $address }.
console-person-resend = Renvoyer l’invitation
    .done = Les liens d’invitation précédents ne fonctionnent plus.
console-person-send = Envoyer l’invitation
console-person-invite-again = Inviter de nouveau
    .question = Inviter de nouveau { $name } ?
    .user-name = La personne reçoit le nom d’utilisateur { $name }.
    .groups = Elle fera partie de ces groupes : { $names }. Vérifiez que c’est toujours correct.
console-person-revoke-invitation = Révoquer l’invitation
    .question = Révoquer l’invitation de { $name } ?
    .text = La personne ne pourra se connecter qu’après une nouvelle invitation.
    .done = L’invitation de { $name } a été révoquée.
console-person-remove-factor = Supprimer
    .question = Supprimer « { $method } » pour { $name } ?
    .kept = Il lui reste : { $methods }.
    .last-key = C’est sa dernière clé d’accès approuvée. La personne ne pourra plus ouvrir les applications qui exigent une clé d’accès avant l’approbation d’une autre clé.
    .role = La personne ne pourra plus ouvrir la console d’administration tant qu’elle n’aura pas une autre clé d’accès à la console.
    .text = La personne est déconnectée partout où elle s’est connectée avec cette méthode.
    .done = La méthode « { $method } » de { $name } a été supprimée.
console-person-only-factor = C’est le seul second facteur de { $name }. Sans lui, aucune connexion n’est possible tant que vous n’avez pas créé un lien de récupération.
    .with-codes = C’est le seul second facteur de { $name }. Sans lui, il faudra un code ou un lien de récupération pour se connecter.
console-person-locked-out = Ensuite, { $name } ne pourra pas se connecter tant que vous n’aurez pas créé un lien de récupération.
console-person-reset-factors = Supprimer toutes les méthodes
    .question = Supprimer toutes les méthodes de connexion de { $name } ?
    .methods = Seront supprimés : { $methods }.
    .done = Toutes les méthodes de connexion de { $name } ont été supprimées.
console-person-access-ends = La personne est déconnectée partout, et ses mots de passe d’application cessent de fonctionner.
console-person-opens-vault = La personne utilise « { $method } » pour déverrouiller son coffre, qui contient ses codes pour d’autres sites. Ensuite, elle ne pourra le déverrouiller qu’avec une autre clé d’accès associée au coffre, ou avec son code secret. Si elle n’a ni l’un ni l’autre, elle perd le coffre.
console-person-sign-out = Déconnecter
    .question = Déconnecter { $name } de { $device } ?
    .text = L’appareil a été utilisé en dernier depuis { $network }. Sa session est fermée.
    .applications = L’appareil perd l’accès à { $names }.
    .done = L’appareil de { $name } a été déconnecté.
console-person-end-sessions = Déconnecter partout
    .question = Déconnecter { $name } partout ?
    .text = Toutes les sessions sont fermées. Les méthodes de connexion et les mots de passe d’application continuent de fonctionner.
    .done = Toutes les sessions de { $name } ont été fermées.
console-person-disable = Désactiver
    .question = Désactiver { $name } ?
    .text = La personne ne peut plus se connecter. Ses sessions, mots de passe d’application et clés d’API MFA cessent aussitôt de fonctionner.
    .invited = Son invitation est révoquée.
    .kept = Vous pourrez réactiver le compte.
    .done = Le compte de { $name } a été désactivé.
    .directory = Le compte reste désactivé même si l’annuaire réactive la personne.
console-person-enable = Activer
    .question = Activer { $name } ?
    .role = Ce compte a un rôle et retrouvera son accès à la console.
    .text = La personne peut se reconnecter et ses clés d’API MFA fonctionnent à nouveau.
    .invited = La personne ne s’est jamais connectée : il lui faudra une nouvelle invitation.
    .done = Le compte de { $name } a été activé.
    .directory = Le compte reste désactivé tant que l’annuaire n’a pas aussi réactivé la personne.
    .done-still-disabled = Le compte de { $name } reste désactivé jusqu’à ce que l’annuaire active la personne.
console-person-delete = Supprimer le compte
    .question = Supprimer le compte de { $name } ?
    .warning = Cette action est irréversible. En cas de départ, désactivez plutôt le compte.
    .text = Le compte est supprimé avec ses méthodes de connexion, ses appartenances aux groupes et ses sessions. Ses clés d’API MFA sont suspendues.
    .done = Le compte de { $name } a été supprimé.
    .impossible = Le compte de { $name } ne peut pas encore être supprimé
console-from-directory = Provient de l’annuaire
console-person-directory = Annuaire
    .login-name = Nom de connexion
    .entry = Entrée
    .id = ID de l’entrée
    .enabled = Active
    .disabled = Désactivée ou expirée
    .missing = Introuvable
    .groups = Depuis l’annuaire : { $names }
console-person-proposal = L’annuaire indique une autre adresse e-mail pour cette personne : { $address }. Le compte garde son adresse actuelle jusqu’à ce que quelqu’un confirme la nouvelle.
    .review = Vérifier l’adresse
    .question = Modifier l’adresse de { $name } ?
    .warning = Les personnes peuvent parfois modifier leur propre entrée dans l’annuaire. Vérifiez auprès de la personne que cette adresse est la sienne.
    .new-address = La nouvelle adresse est { $address }.
    .second-factor = La connexion exige toujours son second facteur.
    .no-second-factor = { $name } n’a pas de second facteur. Quiconque peut lire les e-mails envoyés à la nouvelle adresse peut donc se connecter à ce compte et profiter des accès de ses groupes.
console-person-unlink = Dissocier de l’annuaire
    .question = Dissocier { $name } de l’annuaire ?
    .warning = Ce compte ne sera plus désactivé automatiquement quand la personne sera désactivée dans l’annuaire ou en sera retirée.
    .text = Le compte conserve son nom et ses groupes.
    .disabled = Il reste désactivé jusqu’à ce que vous l’activiez.
    .done = Le compte de { $name } a été dissocié de l’annuaire.
console-person-own-account = Il s’agit de votre propre compte.
console-person-recovery = Créer un lien de récupération
    .question = Créer un lien de récupération pour { $name } ?
    .warning = Assurez-vous d’abord que la demande vient bien de cette personne, par exemple en visioconférence.
    .text = Vous obtenez un lien, ainsi qu’un code d’accès que vous pouvez dicter à la place. Avec l’un des deux et un code par e-mail, { $name } peut se connecter une fois et ajouter une nouvelle méthode de connexion. Ses autres sessions sont alors fermées et ses mots de passe d’application cessent de fonctionner.
    .lost = Méthodes perdues à supprimer
    .lost-hint = Les méthodes sélectionnées cessent aussitôt de fonctionner, et la personne est déconnectée partout où elle les a utilisées pour se connecter.
    .suspended = L’utilisation du lien supprime aussi ses méthodes suspendues.
console-person-recovery-link = Lien de récupération
    .title = Transmettez le code ou le lien à { $name }
    .text = Le code ou le lien peut servir une seule fois, dans les { $hours } heures. Ils ne seront plus affichés une fois cette page quittée. Ne les envoyez pas à l’adresse e-mail du compte.
    .removed = Méthodes supprimées : { $methods }.
    .kept = Aucune méthode n’a été supprimée. Le compte a encore : { $methods }. Si une méthode a été perdue, supprimez-la sur la page de la personne.
console-person-access-code = Code d’accès temporaire
    .title = Par téléphone
    .open = Demandez à la personne de taper `{ $url }` dans son navigateur.
    .email = Elle saisit son adresse e-mail, puis le code qu’elle y reçoit.
    .read = Dictez-lui le code d’accès.
    .held = La personne saisit son adresse e-mail. Ce portail n’envoie pas d’e-mails : l’exploitant du serveur doit donc consulter son code avec `postern mail show`.
console-person-recovery-qr = Code QR du lien de récupération
    .title = En personne ou par messagerie instantanée
console-person-edit = Modifier les détails
console-person-unchanged = Rien n’a été modifié.
console-person-set-name = Modifier le nom
    .done = Le nom est maintenant { $name }.
    .removed = Le nom a été supprimé.
console-person-set-address = Modifier l’adresse e-mail
    .optional = Nouvelle adresse e-mail (facultatif)
    .hint = Changer l’adresse déconnecte { $name } partout et révoque ses mots de passe d’application. La personne ne pourra ouvrir aucune application avant d’avoir saisi un code envoyé à la nouvelle adresse. Les liens « Ce n’était pas moi » des e-mails précédents cessent aussi de fonctionner. Si un intrus a pris le contrôle du compte, supprimez donc vous-même ses méthodes de connexion.
    .invited = Si son invitation est encore valable, elle est renvoyée à la nouvelle adresse, et le lien de l’invitation précédente cesse de fonctionner.
    .done = L’adresse de { $name } est maintenant { $address }.
    .own = Vous ne pouvez pas modifier votre propre adresse e-mail ici. Demandez à un autre administrateur, ou exécutez « postern accounts set-address { $address } NOUVELLE-ADRESSE » sur le serveur.
console-person-set-groups = Modifier les groupes
    .link = Modifier
    .hint = Les groupes déterminent les applications que la personne peut ouvrir.
    .unchanged = Les groupes de { $name } sont inchangés.
    .joined = { $name } fait maintenant partie de { $joined }.
    .left = { $name } ne fait plus partie de { $left }.
    .both = { $name } fait maintenant partie de { $joined }, et ne fait plus partie de { $left }.
    .directory-hint = Les groupes marqués d’un cadenas proviennent de l’annuaire et ne peuvent être modifiés que dans celui-ci.
console-person-role = Rôle
    .none = Aucun
    .help-desk = Peut inviter, débloquer et désactiver des personnes, et rétablir leur accès. Cela ne vaut pas pour les personnes qui ont un rôle.
    .auditor = Peut tout lire, y compris le journal d’audit, mais ne peut rien modifier.
    .administrator = Peut tout faire, y compris attribuer des rôles.
console-person-grant-role = Attribuer un rôle
    .change = Modifier le rôle
    .key = Code d’approbation (facultatif)
    .hint = La personne ne peut ouvrir la console d’administration qu’avec une clé d’accès que vous avez approuvée pour cet usage. Demandez-lui de vous lire le code d’approbation de sa clé, et saisissez-le ici. Vous pouvez aussi le faire plus tard.
    .replaces = Le passage à un autre rôle que celui d’administrateur a aussi ces effets :
    .done = { $name } a maintenant le rôle « { $role } ».
console-person-revoke-role = Révoquer le rôle
    .question = Révoquer le rôle de { $name } ?
    .text = La personne perd l’accès à la console d’administration.
    .done = Le rôle de { $name } a été révoqué.
console-person-approve-key = Approuver une clé d’accès
    .text = Une fois la clé approuvée, la personne peut s’en servir pour ouvrir les applications qui exigent une clé d’accès.
    .reported = Une clé d’accès de ce compte a été signalée avec « Ce n’était pas moi » et appartient peut-être à un voleur. Assurez-vous d’abord que vous parlez au véritable titulaire du compte.
    .with-role = Une fois la clé approuvée, la personne peut s’en servir pour ouvrir les applications qui exigent une clé d’accès. Cette clé ouvre aussi la console d’administration.
    .hint = Demandez à { $name } de vous lire ce code. Il figure sur sa page « Sécurité » une fois la clé d’accès ajoutée ou vérifiée.
    .done = La clé d’accès de { $name } a été approuvée.
console-person-open-enrolment =
    .question = Accorder un délai de configuration à { $name } ?
    .done = { $name } a un nouveau délai de configuration.

## Console: email and settings

console-last-email = Dernier e-mail
console-email-none = Aucun e-mail enregistré pour cette adresse.
console-email-send-test = Envoyer un test
console-email-sent-ago = Envoyé { $ago }
console-email-sent-on = Envoyé le { $day }
console-email-waiting = En attente d’envoi
console-email-held = Retenu
    .server = Aucun : les e-mails sont retenus sur le serveur
console-email-rejected = Rejeté : { $reply }
console-email-expired = N’a pas pu être envoyé
console-email-status = Accepté par le serveur de messagerie
    .retrying = Pas encore envoyé, nouvel essai prévu
    .rejected = Rejeté par le serveur de messagerie
console-email-kind = Notification
    .code = Code à usage unique
    .invitation = Invitation
    .reminder = Rappel
    .api-key = Clé d’API MFA
    .test = E-mail de test
console-test-email-send = Envoyer un e-mail de test
console-test-email-sent = Le serveur de messagerie a accepté un e-mail de test pour { $address }. S’il n’arrive pas, vérifiez le dossier des indésirables et le journal du serveur.
console-test-email-in-outbox = L’e-mail de test se trouve dans la boîte d’envoi de la démo.
console-settings-intro = Pour modifier un paramètre, modifiez la configuration et redémarrez Postern.
console-settings-not-set = Non défini
console-settings-yes = Oui
console-settings-no = Non
console-settings-mail-server = Serveur de messagerie
console-settings-demo-mail = Aucun : la démo affiche les e-mails dans sa boîte d’envoi
console-settings-last-sent = Dernier envoi
console-settings-last-test = Test réussi
console-settings-no-backups = Aucune sauvegarde n’est planifiée. Pour en planifier, retirez « never » du paramètre backup.every, puis redémarrez Postern. La démo ne fait aucune sauvegarde.
console-settings-embedded-store = Stockage intégré
console-settings-portal = Portail
    .name = Nom
    .origin = Adresse
    .time-zone = Fuseau horaire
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
    .stay = Garder la session ouverte
console-settings-history = Conservation
    .activity = Activité des comptes
    .audit-size = Taille maximale du journal d’audit
    .automatic = Automatique
    .bytes = { $count } octets
    .mebibytes = { $count } Mio
console-settings-features = Fonctions facultatives
    .walkthrough = Découverte
    .vault = Coffre
    .quorum = Quorum
    .mfa-api = API MFA
    .off = Désactivé
    .accounts = Personnes ayant un compte
    .everyone = Tout le monde

## Console: directory

console-directory = Annuaire
console-directory-none = Aucun annuaire n’est connecté
    .text = Définissez ldap.url, ldap.base_dn, ldap.bind_dn et ldap.bind_password dans la configuration, puis redémarrez Postern.
console-directory-action = Synchroniser
    .test = Tester la connexion
    .preview = Aperçu
console-directory-done = L’annuaire a été lu, et rien n’a été modifié.
    .preview = L’aperçu est prêt. Rien n’a été modifié.
    .changes =
        { $count ->
            [one] { $number } modification a été appliquée.
           *[other] { $number } modifications ont été appliquées.
        }
console-directory-health = Pas encore confirmé
    .failing = En échec
    .overdue = En retard
console-directory-not-confirmed = Les comptes ne sont pas encore synchronisés avec l’annuaire
    .text = Rien ne change tant qu’un administrateur n’a pas confirmé l’aperçu de la première synchronisation.
console-directory-failing = La synchronisation de l’annuaire échoue de façon répétée
    .text = Les personnes parties gardent leur accès jusqu’à ce qu’une synchronisation réussisse. Corrigez l’erreur indiquée sous « Dernières synchronisations », puis choisissez « Synchroniser ».
console-directory-overdue = La synchronisation de l’annuaire est en retard
    .text = Les trois dernières synchronisations planifiées n’ont pas démarré : des personnes parties ont donc peut-être encore accès. Choisissez « Synchroniser » et cherchez « directory » dans le journal du serveur pour trouver la cause.
console-directory-first-run = C’est la première synchronisation
    .text = Vérifiez les modifications que ferait cette première synchronisation. Une fois celles-ci confirmées, Postern synchronise automatiquement les comptes avec l’annuaire.
console-directory-empty = L’annuaire n’a renvoyé personne
    .text = Un résultat vide est presque toujours une erreur : personne n’a donc été désactivé en raison de son absence. Vérifiez les paramètres ldap.base_dn, ldap.user_filter et ldap.kind, et que le compte indiqué dans ldap.bind_dn peut lire les entrées des personnes.
console-directory-new-settings = Les paramètres de l’annuaire ont changé
    .text = Avec les nouveaux paramètres, des personnes obtiendraient un accès qu’elles n’ont pas encore. Vérifiez chaque modification avant de confirmer. Si les modifications sont erronées, corrigez les paramètres, par exemple ldap.groups, ldap.user_filter ou ldap.base_dn, puis redémarrez Postern.
console-directory-mass-change = Un nombre inhabituel de personnes perdraient un accès
    .text = Ces personnes gardent leur accès jusqu’à ce qu’un administrateur confirme les modifications. Si celles-ci sont erronées, corrigez l’annuaire ou les paramètres ldap.user_filter et ldap.groups.
console-directory-mass-return = Un nombre inhabituel de personnes parties retrouveraient un accès
    .text = Leurs comptes restent désactivés jusqu’à ce qu’un administrateur confirme les modifications. S’il s’agit d’une erreur, corrigez l’annuaire, ldap.user_filter ou les droits de lecture de ldap.bind_dn.
console-directory-adoptions = Des comptes existants correspondent à des entrées de l’annuaire
    .text = Vérifiez que chaque compte et son entrée dans l’annuaire désignent la même personne. Une fois lié, le compte reçoit le nom et les groupes de l’entrée, et il est désactivé quand l’entrée l’est.
console-directory-login-names = Des noms de connexion attendent une confirmation
    .text = Le nom de connexion détermine le compte Unix ou VPN auquel une personne peut se connecter via RADIUS. Vérifiez que chaque nom appartient bien à la personne qui le recevrait.
console-directory-outdated = La confirmation n’a pas été appliquée
    .text = L’annuaire ou les comptes ont changé depuis l’aperçu. Vérifiez ce qui est maintenant en attente et confirmez à nouveau.
console-directory-link-outdated = L’entrée n’a pas été liée
    .text = L’entrée de l’annuaire ou le compte a changé depuis que Postern a signalé leur conflit. Choisissez « Synchroniser », puis liez de nouveau l’entrée si le conflit est toujours affiché.
console-directory-failed = La dernière synchronisation a échoué
    .test = Le test de connexion a échoué
    .preview = L’aperçu a échoué
console-directory-interrupted = La dernière synchronisation a été interrompue
    .text = Choisissez « Synchroniser » pour voir les modifications qui restent à faire.
console-directory-scheduled-run = Une synchronisation planifiée lit l’annuaire
    .text = Rechargez cette page pour voir son résultat.
console-directory-progress = En cours
    .reading = Lecture de l’annuaire…
    .applied = Modifications appliquées : { $done } sur { $total }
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
console-directory-warning = La recherche n’a trouvé personne. Vérifiez les paramètres ldap.base_dn et ldap.user_filter, et que le compte indiqué dans ldap.bind_dn peut lire les entrées des personnes.
    .no-ids = Aucune entrée n’a d’identifiant stable, dont Postern a besoin pour reconnaître une personne. Vérifiez le paramètre ldap.kind, et que le compte indiqué dans ldap.bind_dn peut lire l’attribut désigné par ldap.id_attribute.
    .no-addresses = Aucune entrée n’a d’adresse e-mail. Vérifiez que ldap.bind_dn peut lire l’attribut de ldap.address_attribute.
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
    .login-name =
        { $count ->
            [one] { $number } nom de connexion
           *[other] { $number } noms de connexion
        }
console-directory-effect = Perd tout accès
    .login-name = Reçoit le nom de connexion « { $name } »
    .login-name-dropped = Perd son ancien nom de connexion
    .login-name-holder = { $address } perd ce nom
    .missing = Introuvable dans l’annuaire
    .disabled = Entrée désactivée dans l’annuaire
    .enabled = Entrée de nouveau active dans l’annuaire
    .leaves = Quitte { $groups }
    .joins = Rejoint { $groups }
    .renamed = Prend le nom indiqué dans l’annuaire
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
            [one] Et { $number } autre. Pour voir toute la liste, exécutez : { $command }
           *[other] Et { $number } autres. Pour voir toute la liste, exécutez : { $command }
        }
console-directory-entries =
    { $count ->
        [one] { $number } entrée
       *[other] { $number } entrées
    }
console-directory-conflicts = Conflits
console-directory-problems = Entrées posant problème
console-directory-proposals = Adresses proposées
    .text = L’annuaire indique de nouvelles adresses e-mail pour ces personnes. L’adresse d’un compte ne change que lorsque la personne ou un administrateur confirme la nouvelle.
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
            [one] et { $number } précédente avec le même résultat
           *[other] et { $number } précédentes avec le même résultat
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
    .last-administrator = Le dernier administrateur est parti
    .returns =
        { $count ->
            [one] { $number } personne est de retour dans l’annuaire et attend son activation
           *[other] { $number } personnes sont de retour dans l’annuaire et attendent leur activation
        }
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
    .unlinked = Tant qu’un compte n’est pas lié à son entrée dans l’annuaire, il n’est pas désactivé automatiquement au départ de la personne.

## Console: groups and pickers

console-no-groups = Aucun groupe pour le moment
console-search-groups = Rechercher un groupe
console-choose-from-groups = { $count ->
    [one] Afficher { $number } autre groupe
   *[other] Choisir parmi { $number } groupes
    }
console-picker-nobody = Personne ne correspond à cette recherche.
console-picker-first = { $shown } sur { $total }. Lancez une recherche pour trouver les autres.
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
console-group-opens = Applications qui l’utilisent
console-group-opens-nothing = Aucune application n’utilise ce groupe. Pour lui donner accès à une application, ouvrez la page de cette application.
console-group-some-paths = Certains chemins
console-group-only-sent = Reçoit seulement le nom du groupe ou un attribut
console-group-add-people = Ajouter des personnes
console-group-already-member = Membre
console-group-continue = Continuer
console-group-remove = Retirer
    .described = Retirer { $name } du groupe
console-create-group = Créer le groupe
console-group-created = Le groupe { $name } a été créé.
console-group-name-hint = Jusqu’à 32 lettres de a à z, chiffres, points, tirets et tirets bas.
console-edit-group = Modifier le groupe
console-group-rename-warning = Si vous changez ce nom, changez-le aussi dans les applications qui s’en servent pour accorder des droits.
console-group-in-file = Un fichier de configuration mentionne ce groupe. Pour le renommer ou le supprimer, modifiez d’abord le fichier.
console-group-mapped = Groupe de l’annuaire
    .text = Les membres de ce groupe de l’annuaire sont ajoutés automatiquement. Pour en retirer un, faites-le dans l’annuaire.
    .fixed = L’annuaire alimente ce groupe. Pour le renommer ou le supprimer, retirez-le d’abord de ldap.groups.
console-group-saved = Le groupe { $name } a été enregistré.
console-group-renamed = Le groupe { $old } a été renommé en { $name }.
console-delete-group = Supprimer le groupe
    .question = Supprimer le groupe { $name } ?
    .impossible = Le groupe { $name } ne peut pas encore être supprimé
    .unused = Le groupe n’a aucun membre et aucune application ne l’utilise.
    .members = { $count ->
        [one] { $number } personne perd ce groupe :
       *[other] { $number } personnes perdent ce groupe :
    }
    .effect = Si une application accorde des droits aux membres de ce groupe, ils perdent ces droits. Cette action est irréversible.
console-group-more-members = { $count ->
        [one] et { $number } autre
       *[other] et { $number } autres
    }
console-group-in-use = Ces applications utilisent encore le groupe. Sur la page de chacune, retirez le groupe des règles d’accès et des « Groupes transmis ». Vérifiez aussi les attributs personnalisés.
console-group-back = Retour au groupe
console-group-deleted = Le groupe { $name } a été supprimé.

## Console: applications

console-app-openid = OpenID Connect
    .hint = Pour une application qui a un paramètre d’authentification unique, OIDC ou OAuth.
console-app-proxy = Proxy inverse
    .hint = Pour une application derrière nginx, Caddy, Traefik ou HAProxy. Le proxy consulte Postern à chaque requête.
    .not-ready = Pour protéger une application derrière un proxy inverse, Postern a besoin d’une adresse https. Modifiez le paramètre public_origin, puis redémarrez Postern.
console-app-source =
    .config-file = Fichier de configuration
    .rules-file = Fichier de règles
console-app-none = Aucune application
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
console-app-access-review = Exporter la revue des accès
console-app-add = Ajouter une application
    .lede = Choisissez la recette de votre application pour obtenir des paramètres prêts à y coller.
console-recipes = Recettes
    .hint = Les recettes marquées « Testée » ont été essayées avec la vraie application. Les autres s’appuient sur la documentation de l’application.
    .tested = Testée
    .other = Autre application
    .missing = Absente de la liste ?
console-recipe = Recette
    .tested = Recette testée
    .untested = Recette non testée
    .paste-secret = **Collez le secret client** lorsqu’il est demandé.
    .once = Secret affiché une seule fois
    .sign-in = **Connectez-vous une fois** pour vérifier l’intégration.
    .settings = Défini par la recette
    .values = Toutes les valeurs et tous les points de terminaison
    .admit = Donner d’abord l’accès
console-recipe-address = Adresse
    .hint = L’adresse à laquelle on ouvre l’application, sans page telle que /login.
    .example = Par exemple : { $url }
console-recipe-administrators = Qui l’administre ?
    .hint = Le groupe choisi obtient les droits d’administration dans l’application et peut l’ouvrir. Si vous choisissez « Moi », Postern crée un groupe dont vous êtes le seul membre.
    .me = Moi
console-recipe-set-up = Configurer { $name }
console-recipe-version = Écrite pour
console-recipe-step = Étape { $number }
console-recipe-placeholder = Remplacez { $placeholder } par le secret client. Postern n’a affiché ce secret qu’une fois et ne peut plus l’afficher.
console-recipe-open = Ouvrir { $name }
console-app-added-proxy = { $name } a été ajoutée. Elle sera protégée dès que votre proxy aura la configuration ci-dessous.
console-app-added-openid = { $name } a été ajoutée. Saisissez ces valeurs dans l’application.
console-app-optional = { $label } (facultatif)
console-app-name-hint = 40 caractères au plus. Les personnes voient ce nom quand elles ouvrent l’application.
console-app-description =
    .hint = Affichée sur la tuile de l’application, sur la page où chacun voit ses applications.
console-app-start-page = Page d’accueil
    .hint = La page qui s’ouvre quand quelqu’un choisit l’application dans le portail. Si vous laissez ce champ vide, c’est le premier hôte de l’application qui s’ouvre.
console-app-hosts = Hôtes
    .hint = Saisissez un hôte par ligne. Si vous retirez un hôte, Postern refuse toutes les requêtes vers celui-ci.
    .new-hint = Un par ligne, par exemple wiki.example.org.
console-app-host-removed = Postern refuse désormais toutes les requêtes vers { $host }.
console-app-remote-user = Valeur de l’en-tête Remote-User
    .default = Valeur par défaut du portail
    .id = ID du compte
    .hint = Cet en-tête indique à l’application qui est connecté. Si vous modifiez sa valeur, l’application risque de ne plus reconnaître ses utilisateurs existants.
console-app-allow-app-passwords = Autoriser les mots de passe d’application là où une clé d’accès est requise
    .hint = Les programmes comme Git ne peuvent pas utiliser de clé d’accès et ont besoin d’un mot de passe d’application. Contrairement à une clé d’accès, celui-ci peut être copié ou hameçonné.
console-app-redirect-uris = URI de redirection
    .hint = Saisissez une URI par ligne, exactement comme l’application l’envoie. Certaines applications l’appellent « callback URL ».
    .change-hint = Une par ligne, exactement comme l’application l’envoie. En retirer une déconnecte toutes les personnes qui l’ont utilisée pour se connecter.
    .recipe-hint = Saisissez une URI par ligne. Si vous retirez une URI, toutes les personnes qui l’ont utilisée pour se connecter sont déconnectées. Les étapes de configuration affichées valent pour l’adresse actuelle de l’application, et disparaissent si vous saisissez des URI à une autre adresse. Pour obtenir les étapes d’une nouvelle adresse, ajoutez de nouveau l’application.
console-app-allow-http = Autoriser http sur un réseau privé
    .hint = Les codes d’autorisation qui servent à connecter les personnes circulent alors sans chiffrement sur le réseau.
console-app-client-type =
    .confidential = Serveur
    .confidential-hint = L’application tourne sur un serveur, où elle peut conserver un secret client. Ce choix convient à la plupart des applications.
    .public = Application de navigateur ou native
    .public-hint = L’application tourne sur les appareils des personnes. Elle ne reçoit donc pas de secret client et doit utiliser PKCE.
console-app-logout = Adresses de déconnexion
console-app-post-logout-uris = URI de redirection après déconnexion
    .hint = Une par ligne.
console-app-backchannel-uri = URI de déconnexion back-channel
    .hint = Postern appelle cette adresse quand une personne se déconnecte ou perd son accès, pour que l’application puisse aussi fermer sa propre session.
console-app-algorithm = Signature des jetons d’identité
console-app-refresh-lifetime = Durée de validité des jetons d’actualisation
    .value = { $period } après la dernière utilisation
console-app-save = Enregistrer les paramètres
console-app-icon = Changer l’icône
    .upload = Importer l’icône
    .remove = Supprimer l’icône
    .saved = L’icône a été enregistrée.
    .removed = L’icône a été supprimée.
console-app-icon-file = Fichier image
    .hint = PNG ou WebP, au plus { $size } Kio et { $pixels } × { $pixels } pixels.
console-app-changed-meanwhile = Modifié entre-temps
    .hint = Ces paramètres ont pris les valeurs ci-dessous pendant que vous les modifiiez. Le formulaire conserve vos propres modifications.
    .unset = Non défini
    .names = La liste des groupes a changé pendant que vous la modifiiez. Les noms suivants n’ont donc pas été conservés : { $names }. Saisissez-les à nouveau si vous en avez toujours besoin.
console-app-saved = Les paramètres ont été enregistrés.
console-sent-groups = Groupes transmis
    .name = Transmis comme
    .name-of = { $group } : transmis comme
    .name-hint = Le nom sous lequel l’application reçoit le groupe. Laissez ce champ vide pour transmettre le nom du groupe. Pour « Tout le monde », vous devez saisir un nom.
    .remove = Ne plus transmettre { $group } comme { $name }
    .add = Ajouter un groupe
    .choose = Choisir un groupe
    .everyone = Tout le monde
    .send-all = Supprimer la liste et transmettre tous les groupes
    .administrators = Les membres de { $groups } administrent { $name }.
    .no-administrators = Pour que les membres d’un groupe administrent cette application, transmettez ce groupe sous le nom { $role }.
    .placeholder = Si une personne n’appartient à aucun des groupes listés, l’application reçoit pour elle le nom de groupe « { $name } ».
    .unlisted = Les groupes non listés ne sont pas transmis.
    .no-list = Quand une personne se connecte, l’application reçoit les noms de tous ses groupes.
    .attribute = Attribut RADIUS
    .none = Aucun
    .no-attribute = Sans attribut RADIUS, aucun groupe n’est transmis.
    .invalid = Chaque ligne exige un groupe et un nom de { $length } octets au plus, sans virgule. Il ne peut pas y avoir plus de { $count } lignes.
    .saved = Les groupes ont été enregistrés. L’application peut ne remarquer le changement qu’à la prochaine connexion d’une personne.
    .all-administrators = Toute personne qui peut ouvrir { $name } l’administre.
console-app-values = Valeurs pour l’application
console-app-issuer = Émetteur
console-app-discovery = URL de découverte
console-app-client-id = ID client
console-app-scopes = Portées
    .new = L’application connaîtra le nom, le nom d’utilisateur, l’adresse e-mail et les groupes de chaque personne qui s’y connecte. Pour lui en dire moins, ajoutez-la, puis décochez des portées autorisées dans ses paramètres.
    .allowed = Portées autorisées
    .allowed-hint = Décochez les portées dont l’application n’a pas besoin. Ses jetons existants les perdent aussi. Sans offline_access, elle ne reçoit aucun jeton d’actualisation.
    .granted = Portées toujours accordées
    .hint = L’application obtient ces portées même si elle ne les demande pas. Choisissez offline_access si l’application déconnecte les personnes au bout d’une heure.
console-app-endpoints = Points de terminaison
    .hint = Vous n’en avez besoin que si l’application ne peut pas utiliser l’URL de découverte.
console-app-secret = Secret client
    .hidden = Affiché une seule fois, à sa création.
    .none = Aucun. L’application doit utiliser PKCE.
    .once = Copiez le secret maintenant. Il ne sera plus affiché.
console-app-done = Terminé
console-app-replace-secret = Remplacer le secret
    .both = Vous obtenez un nouveau secret. Le secret actuel reste valable pour l’instant, afin que les connexions continuent de fonctionner pendant le changement.
    .then = Saisissez le nouveau secret dans l’application. L’ancien cesse de fonctionner 7 jours après la première utilisation du nouveau, ou dès que vous le supprimez ici.
console-app-secret-replaced = { $name } a un nouveau secret. L’ancien cesse de fonctionner 7 jours après la première utilisation du nouveau, ou dès que vous le supprimez.
console-app-remove-secret = Supprimer l’ancien secret
    .done = L’ancien secret a été supprimé.
console-app-remove-secret-text = L’ancien secret cesse aussitôt de fonctionner. Si { $name } l’utilise encore, personne ne pourra s’y connecter tant que vous n’aurez pas saisi le nouveau secret dans l’application.
console-rotate-keys = Renouveler les clés de signature
    .new = De nouvelles clés sont publiées maintenant et signeront les jetons d’identité dans 24 heures.
    .old = Personne n’est déconnecté.
    .pinned = Si vous avez collé une clé publique dans une application, remplacez-la dès que les nouvelles clés signent.
    .done = Les nouvelles clés ont été publiées. Postern les utilisera pour signer à partir du { $time }.
console-app-portal-address = Adresse de Postern
console-app-header =
    .id = En-tête avec l’ID de la personne
    .email = En-tête avec l’adresse e-mail de la personne
    .user-name = En-tête avec le nom d’utilisateur de la personne
console-app-configuration = Configuration à coller
    .nginx = Enregistrez ce bloc dans un nouveau fichier. Indiquez l’adresse propre de l’application et les chemins de son certificat aux lignes marquées EDIT, puis rechargez nginx.
    .caddy = Ajoutez le premier bloc à votre Caddyfile et indiquez l’adresse propre de l’application à la ligne EDIT. Enregistrez le second sous le nom postern-gate dans le même dossier. Il sert à toutes les applications. Rechargez ensuite Caddy.
    .files = Les premières lignes de chaque fichier indiquent où le placer et quoi ajouter pour chaque application.
console-app-omitted-hosts = Cette configuration omet les hôtes qui contiennent un joker : { $hosts }. Ajoutez-les à la main avant d’utiliser la configuration.
console-app-demo-proxy = La démo est fournie sans proxy inverse, cette application ne reçoit donc aucune requête.
console-app-demo-radius = La démo est fournie sans RADIUS, cette application ne reçoit donc aucune requête.
console-app-needs-plain-http = Postern assure lui-même la terminaison TLS, mais la configuration pour { $proxy } ne peut le joindre qu’en HTTP non chiffré. Placez Postern derrière { $proxy } en confiant la terminaison TLS au proxy, ou utilisez nginx ou Caddy.
console-app-proxy-checks = Avant la mise en service
    .trusted = Assurez-vous que l’adresse IP du proxy figure dans le paramètre trusted_proxies. Postern ne répond à aucun autre proxy.
    .http = Le proxy joint Postern en HTTP non chiffré. Si le proxy tourne sur une autre machine ou dans un conteneur, modifiez l’adresse de Postern dans la configuration du proxy.
    .https = Le proxy joint Postern en HTTPS et doit faire confiance à l’autorité qui a émis le certificat de Postern.
    .direct = Rendez l’application joignable uniquement par le proxy. Un accès direct permet de se faire passer pour n’importe qui.
    .hosts = Assurez-vous que le proxy ne transmet une requête à cette application que si elle vise l’un des noms d’hôte de celle-ci. Sinon, une personne pourrait y entrer en utilisant le nom d’hôte d’une autre application qu’elle a le droit d’ouvrir.
console-app-refusals = Refus récents
    .none = Aucune requête n’a été refusée ces 30 derniers jours.
console-app-reason =
    .not-admitted = Non autorisé
    .fresh = Vérification récente requise
    .no-rule = Aucune règle ne couvre la requête
    .ambiguous-path = Le chemin est ambigu : Postern ne peut pas déterminer quelle règle le couvre
    .cookie-not-exchanged = La personne a commencé à se connecter, mais son navigateur n’a pas reçu le cookie de Postern pour cette application. Demandez-lui de se reconnecter. Si cela ne suffit pas, le service worker de l’application sert peut-être le chemin de connexion de Postern depuis son cache. Excluez ce chemin du cache du service worker
    .cookie-of-other-host = Une page d’un autre hôte a tenté de charger des données de cette application, mais le navigateur n’a pas transmis le cookie de Postern pour l’hôte de cette application. Demandez à la personne de se connecter à cette application. Si cela ne suffit pas, réunissez les deux hôtes dans une même application, sous le même domaine que le portail. Vous pouvez aussi leur faire partager un cookie avec le paramètre gate.cookie_domains
console-app-events = Derniers événements
console-app-nobody = Personne n’est autorisé
console-app-path-rules-differ = Certains chemins de cette application ont leurs propres règles. Des personnes qui ne figurent pas ici peuvent donc y avoir accès.
console-app-check = Vérifier l’accès
    .lede = Vérifiez si une personne pourrait ouvrir cette application en se connectant avec sa méthode de connexion la plus forte.
    .url = URL
    .profile = Afficher la personne
    .invited = L’invitation n’a pas encore été acceptée.
console-app-check-person = Vérifier l’accès : { $name }
console-app-can-open = { $name } y a accès.
console-app-cannot-open-yet = { $name } n’y a pas encore accès.
console-app-cannot-open = { $name } n’y a pas accès.
console-app-claims = Attributs (claims)
console-app-custom-claims = Attributs personnalisés
    .hint = Un par ligne : staff:quota=20 pour un groupe, ou quota=5 pour tout le monde. La valeur est en JSON. Pour chaque nom, une personne reçoit la première ligne qui la concerne.
console-app-delete = Supprimer l’application
    .tokens = Plus personne ne peut se connecter à l’application via Postern, et ses jetons cessent de fonctionner. Les personnes déjà connectées le restent jusqu’à ce que l’application ferme leur session.
    .final = Ses règles et ses paramètres sont perdus.
console-app-delete-question = Supprimer { $name } ?
console-app-delete-hosts = Votre proxy refusera toute requête vers { $hosts }.
console-app-delete-app-passwords = Ses mots de passe d’application cessent de fonctionner, même si vous l’ajoutez de nouveau.
console-app-delete-people =
    { $count ->
        [one] { $number } personne perd l’accès
       *[other] { $number } personnes perdent l’accès
    }
console-app-deleted = { $name } a été supprimée.
console-app-request-refused = Requête refusée
console-app-invalid = Vérifiez « { $label } ». { $expectation }
console-app-expects-uris = Saisissez jusqu’à 10 URI commençant par https://, sans caractère générique (*) ni fragment (#). Vous pouvez utiliser http:// pour localhost, ou si vous cochez « { $checkbox } ». Une application native peut utiliser son propre schéma.
console-app-expects-hosts = Ce champ accepte 1 à 10 hôtes, par exemple wiki.example.org ou https://wiki.example.org, sans chemin, port ni caractère générique.

## Console: applications that use RADIUS

console-radius = RADIUS
    .hint = Pour un serveur SSH, sudo ou un VPN qui doit demander un code à usage unique.
console-radius-clients = Adresses sources
    .hint = Les adresses IP ou plages d’où les serveurs envoient leurs requêtes, une par ligne.
console-radius-exception = Autoriser les requêtes sans Message-Authenticator
    .hint = N’activez cette option que pour les clients RADIUS qui ne peuvent pas envoyer l’attribut Message-Authenticator, comme pam_radius 2.0 dans Debian 12. Sans cet attribut, un attaquant présent sur le réseau peut falsifier les réponses de Postern (BlastRADIUS). Gardez donc ces clients sur un réseau de confiance.
console-radius-instructions = Lien vers les instructions
    .hint = Une page qui explique comment se connecter. La tuile de l’application dans le portail y renvoie.
console-radius-level = Chaque connexion demande le code d’une application d’authentification ou d’un jeton matériel. RADIUS ne peut pas exiger de clé d’accès.
console-radius-server = Serveur
    .port = Port UDP
console-radius-secret = Secret partagé
console-radius-pam-line = Ligne pour pam_radius dans { $file }
console-radius-checks =
    .pap = Réglez le client RADIUS pour qu’il utilise PAP et envoie le nom d’utilisateur ou l’adresse e-mail de la personne.
    .factor = Postern ne vérifie que le code à usage unique. Assurez-vous que votre serveur vérifie aussi autre chose, comme une clé SSH ou un certificat.
    .network = Faites passer les requêtes par un réseau privé ou un tunnel, car RADIUS ne chiffre pas les noms d’utilisateur.
    .fallback = Gardez un autre moyen d’accéder à votre serveur, au cas où Postern serait injoignable.
console-radius-delete = Postern ne répond plus aux serveurs de cette application. Plus personne ne peut donc se connecter là où ils demandent un code. Les personnes déjà connectées le restent.
console-shared-account = Compte partagé
    .hint = Pour le compte d’une équipe sur un autre site. Postern affiche ses codes à usage unique aux personnes que vous choisissez.
    .added = { $name } a été ajouté. Les personnes qui y ont accès le trouvent parmi leurs applications.
    .delete = Le secret TOTP est supprimé, et plus personne ne peut obtenir de code. Désactivez d’abord les codes sur le site, ou configurez-les ailleurs.
    .site = L’URL complète de l’autre site, par exemple https://example.com/login. La page du code contient un lien vers elle.
console-shared-account-code = Code actuel
    .hint = Saisissez-le sur le site pour terminer la configuration. Il reste visible ici pendant 10 minutes après l’enregistrement du secret.
console-shared-account-facts = Bon à savoir
    .tile = Les personnes obtiennent le code actuel depuis la tuile de leur page d’accueil, mais jamais le secret.
    .recovery = Conservez ailleurs les codes de récupération du site, au cas où Postern serait en panne.
    .password = Quand quelqu’un part, changez le mot de passe du site. Postern ne bloque que ses codes.
console-totp-secret = Secret TOTP
    .hint = La clé que le site affiche à côté de son code QR, ou un lien otpauth://. Aucune page ne l’affiche ensuite.
    .new = Nouveau secret TOTP
    .change-hint = Laissez ce champ vide pour garder le secret actuel. Un nouveau secret le remplace définitivement.
    .hidden = Enregistré sous forme chiffrée
    .replace = Remplacer
    .entered = Le secret que vous avez saisi
console-radius-reason =
    .locked = Accès bloqué après trop de codes erronés
    .wrong-code = Code erroné
    .replayed-code = Le code a déjà été utilisé
    .throttled = Accès temporairement bloqué après plusieurs codes erronés
    .unknown-user = Aucun compte ne porte ce nom
    .malformed = Le paquet est mal formé
    .unsupported-request = Seuls Access-Request, Accounting-Request et Status-Server reçoivent une réponse
    .missing-message-authenticator = La requête n’a pas de Message-Authenticator. Mettez le client à jour ou autorisez ces requêtes dans les paramètres
    .unsigned-request = La requête n’a pas de Message-Authenticator. Postern exige toujours cet attribut dans les requêtes Status-Server et dans celles qui ont un attribut Proxy-State
    .wrong-secret = Le client RADIUS utilise un secret partagé incorrect
    .not-a-code = Le mot de passe de la requête n’était pas un code à usage unique. Vérifiez que le client RADIUS n’envoie que le code et qu’il a le bon secret partagé
    .not-pap = Le client RADIUS a utilisé CHAP, MS-CHAP ou EAP, dont Postern ne peut pas extraire de code. Réglez le client sur PAP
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
console-access-deleted-account = Compte supprimé
console-access-anyone = Tout le monde
    .hint = Les visiteurs n’ont pas besoin de se connecter.
console-access-add-person = Ajouter une personne
console-access-search = Nom, adresse e-mail ou domaine
console-access-found = Personnes correspondant à « { $search } »
console-access-whole-domain = Domaine entier
console-access-chosen = Déjà dans la sélection
console-access-level =
    .email = Un code par e-mail suffit pour se connecter. Aucun second facteur n’est requis.
    .second-factor = Il faut se connecter avec un second facteur, comme une application d’authentification, un jeton matériel ou une clé d’accès.
    .passkey = Il faut se connecter avec une clé d’accès, qui protège contre l’hameçonnage.
console-access-can-meet =
    { $count ->
        [one] { $number } sur { $total } atteint ce niveau.
       *[other] { $number } personnes sur { $total } atteignent ce niveau.
    }
console-access-portal-minimum = Le portail exige déjà un second facteur de toute personne qui se connecte.
console-access-fresh = Redemander une vérification
    .never = Pas pendant une session
console-access-after = Après { $age }
console-access-within = vérification datant de { $age } au plus
console-access-rules = Règles de chemin
    .hint = Postern examine les règles de haut en bas et applique la première qui correspond à la requête.
console-access-path = Chemin
    .hint = Par exemple, une règle pour /admin couvre aussi tous les chemins situés en dessous, comme /admin/users.
console-access-all-paths = Tous les chemins
console-access-other-paths = Tous les autres chemins
console-access-no-sign-in = Sans connexion
console-access-add-rule = Ajouter une règle
console-access-new-rule = Ajouter une règle de chemin
console-access-edit-rule = Modifier la règle pour { $path }
console-access-remove-rule = Supprimer la règle
console-access-admits-chosen = Personnes choisies
    .hint = Seulement les groupes et les personnes que vous sélectionnez ci-dessous.
console-access-same = Comme { $name }
    .hint = Toute personne qui peut ouvrir le reste de l’application peut aussi ouvrir ce chemin. Si vous modifiez l’accès à l’application, la modification vaut aussi pour ce chemin.
console-access-groups-and-people = Groupes et personnes
    .hint = Ne faites une sélection ici que si vous avez opté pour « Personnes choisies » ci-dessus.
console-access-methods = Méthodes HTTP
    .hint = Si vous n’en sélectionnez aucune, la règle s’applique à toutes les méthodes HTTP.
console-access-position = Position
console-access-position-before = Avant { $path }
console-access-position-last = En dernier
console-access-invalid-path = Saisissez un chemin qui commence par une barre oblique, par exemple /admin. Les caractères génériques et les séquences d’échappement ne sont pas pris en charge.
console-access-contradiction = Vos choix se contredisent. Vous ne pouvez sélectionner des groupes et des personnes qu’avec « Personnes choisies ». Si le chemin est ouvert à « Tout le monde », personne ne se connecte : vous ne pouvez donc exiger ni niveau ni nouvelle vérification.
console-access-too-many = Sélectionnez au plus { $count } groupes, personnes et domaines au total, et vérifiez que chaque domaine est valide.
console-access-invalid-date = Saisissez une date de début future, ou choisissez « Maintenant ».
console-access-review = Vérifier les modifications
console-access-not-saved = Rien n’a encore été enregistré.
console-access-unchanged = Vous n’avez modifié aucun paramètre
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
console-access-weaker-proof = Cette modification rend l’application moins sûre. Une méthode de connexion plus faible qu’avant suffira pour l’ouvrir, ou les personnes devront confirmer leur identité moins souvent.
console-access-rules-after = Règles de chemin après cette modification
console-access-others-at-once = Vous pouvez choisir une date de début ultérieure pour le niveau plus élevé. Les autres modifications indiquées ici s’appliquent dès l’enregistrement.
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
    .radius = Personnes qui devraient ajouter une application d’authentification ou un jeton matériel, car RADIUS ne peut pas utiliser de clé d’accès : { $count }.
console-access-ready = Prêtes
console-access-not-ready = Pas prêtes
console-access-lose = Personnes qui perdent l’accès
console-access-gain = Personnes qui obtiennent l’accès
console-access-lacking = { $level ->
    [3] Personnes sans clé d’accès
   *[other] Personnes sans second facteur
    }
    .radius = Personnes sans application d’authentification ni jeton matériel
console-access-email-code = Personnes qui devront peut-être saisir un code par e-mail
console-access-nobody-affected = Personne n’obtient ni ne perd l’accès
console-access-last-active = Dernière activité
console-access-first-of = Les { $shown } premières sur { $total }
console-access-weaker-paths = Ces chemins ont leurs propres règles et restent moins strictement protégés : { $paths }
console-access-stronger-proof = Les mots de passe d’application et les jetons existants cesseront de fonctionner pour cette application s’ils proviennent d’une connexion trop faible ou trop ancienne pour les nouveaux paramètres.
console-access-at-once = Cette modification s’applique aussitôt
console-access-when = À partir de quand ?
console-access-on-date = À une date
console-access-date = Date de début (00:00, { $zone })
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
console-access-enrol = Pendant les { $days } prochains jours, laisser ces personnes ajouter leur première clé d’accès sans approbation
    .hint = Pendant ce temps, un attaquant qui obtiendrait les codes de connexion d’une personne par hameçonnage pourrait aussi ajouter une clé d’accès. Sans cette option, vous devrez approuver la première clé de chaque personne dès que l’application en exigera une.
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
console-audit-time-zone = Fuseau horaire : { $zone }
console-audit-times = { $count } fois
console-audit-quorum-shares =
    { $count ->
        [one] Avec la part { $numbers } (empreinte { $fingerprint }).
       *[other] Avec les parts { $numbers } (empreinte { $fingerprint }).
    }
console-audit-quorum-reason = Motif indiqué : { $reason }
console-audit-time = Heure
console-audit-actor = Par
console-audit-subject = Compte
console-audit-level = Niveau de la session
console-audit-recorded-name = Nom à ce moment
console-audit-old-value = Avant :
console-audit-removed-value = Retiré :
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
console-audit-since = Premier jour
console-audit-until = Dernier jour
console-audit-kind-opened = Applications ouvertes
console-audit-kind-sign-ins = Connexions
console-audit-kind-failures = Tentatives infructueuses
console-audit-kind-warnings = Alertes de sécurité
console-audit-kind-sessions = Sessions
console-audit-kind-accounts = Comptes et invitations
console-audit-kind-groups = Groupes et rôles
console-audit-kind-settings = Paramètres des applications
console-audit-kind-api = Jetons d’administration et clés d’API MFA
console-audit-kind-system = Système
console-audit-apply = Appliquer
console-audit-clear = Effacer les filtres
console-audit-export-hint = Exporte tous les événements correspondant aux filtres
console-audit-verify = Vérifier maintenant
console-audit-intact = Le journal d’audit est intact. Événements vérifiés : { $count }.
console-audit-older = Événements plus anciens
console-audit-search-older = Rechercher dans les événements plus anciens
console-audit-searched-back = Jusqu’ici, la recherche a porté sur les événements survenus depuis le { $time }.
console-audit-end = Aucun événement plus ancien ne correspond.
console-event-account-created = { $subject } a ouvert sa première session.
console-event-account-deleted = { $actor } a supprimé le compte de { $subject }.
console-event-own-account-deleted = { $actor } a supprimé son compte.
console-event-account-disabled = { $actor } a désactivé le compte de { $subject }.
console-event-account-enabled = { $actor } a activé le compte de { $subject }.
console-event-end-date-changed = { $actor } a modifié la date de fin de { $subject }.
console-event-account-exported = { $actor } a exporté ses données.
console-event-account-renamed = { $actor } a modifié le nom de { $subject }.
console-event-own-account-renamed = { $actor } a modifié son nom.
console-event-account-reported = Quelqu’un a choisi « Ce n’était pas moi » dans un e-mail envoyé à { $subject }.
console-event-account-unlocked = { $actor } a débloqué le compte de { $subject }.
console-event-address-changed = { $actor } a remplacé l’adresse e-mail de { $subject } par { $address }.
console-event-own-address-changed = { $actor } a remplacé son adresse e-mail par { $address }.
console-event-address-released = { $actor } a libéré l’adresse réservée { $address }, qu’un nouveau compte peut désormais utiliser.
console-event-address-restored = { $subject } a rétabli l’adresse { $address }.
console-event-admin-token-created = { $actor } a créé le jeton d’administration { $name }.
console-event-admin-token-revoked = { $actor } a révoqué le jeton d’administration { $name }.
console-event-api-key-activated = La clé d’API MFA { $name } de { $address } a été activée.
console-event-api-key-deleted = { $actor } a supprimé la clé d’API MFA { $name } de { $address }.
console-event-api-key-disabled = { $actor } a désactivé la clé d’API MFA { $name } de { $address }.
console-event-api-key-email-codes-changed = { $actor } a modifié les paramètres d’e-mail de la clé d’API MFA { $name } de { $address }.
console-event-api-key-handed-over = { $actor } a transféré la clé d’API MFA { $name } de { $address } à { $subject }.
console-event-api-key-resumed = { $actor } a réactivé la clé d’API MFA { $name } de { $address }.
console-event-api-key-rotated = La clé d’API MFA { $name } de { $address } a été remplacée.
console-event-api-key-suspended = { $actor } a suspendu la clé d’API MFA { $name } de { $address }.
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
console-event-totp-secret-shown = { $actor } a affiché le secret TOTP de { $application }.
console-event-shared-code-shown = { $actor } a consulté un code de { $application }.
console-event-events-expired = Des événements ont été supprimés du journal d’audit à la fin de leur durée de conservation.
console-event-events-dropped = D’anciens événements ont été supprimés du journal d’audit faute de place.
console-event-sample-reset = L’entreprise fictive a été réinitialisée, et son historique a été supprimé du journal d’audit.
console-event-access-review-exported = { $actor } a exporté une revue des accès.
console-event-audit-exported = { $actor } a exporté des événements du journal d’audit.
console-event-command-run = { $actor } a exécuté la commande { $name }.
console-event-held-emails-read = { $actor } a lu des e-mails destinés à { $address }, que Postern conserve sur le serveur au lieu de les envoyer.
console-event-factor-added = { $actor } a ajouté la méthode de connexion { $name }.
console-event-factor-anomaly = Une clé d’accès de { $subject } s’est comportée de façon inattendue : elle se déclare désormais synchronisable avec d’autres appareils, ou son compteur de signatures n’a pas augmenté.
console-event-factor-approved = { $actor } a approuvé la clé d’accès « { $name } » de { $subject }.
console-event-factor-enrolment-opened = { $actor } a accordé un délai de configuration à { $subject }.
console-event-own-factor-approved = { $actor } a approuvé sa clé d’accès « { $name } ».
console-event-factor-cloned = La clé d’accès « { $name } » de { $subject } a été refusée, car il en existe peut-être une copie.
console-event-factor-locked = La connexion au compte de { $subject } avec { $method } a été bloquée après trop de tentatives infructueuses.
console-event-factor-removed = { $actor } a supprimé la méthode de connexion { $name } de { $subject }.
console-event-own-factor-removed = { $actor } a supprimé sa méthode de connexion { $name }.
console-event-factor-renamed = { $actor } a renommé une méthode de connexion en { $name }.
console-event-vault-linked = { $actor } a configuré la clé d’accès { $name } pour déverrouiller un coffre.
console-event-vault-unlinked = { $actor } n’utilise plus { $name } pour déverrouiller un coffre.
console-event-factor-throttled = Après plusieurs tentatives infructueuses de connexion au compte de { $subject } avec { $method }, cette méthode a été temporairement bloquée.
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
console-event-admin-refused = { $actor } a tenté une action d’administration sans autorisation.
console-event-admin-refused-for = { $actor } a tenté une action sur le compte de { $subject } sans autorisation.
console-event-quorum-code-shown = { $actor } a obtenu un code du quorum { $quorum }.
console-event-quorum-dealt = { $actor } a créé les parts du quorum { $quorum }.
console-event-quorum-redealt = { $actor } a remplacé les parts du quorum { $quorum }.
console-event-quorum-requested = { $actor } a demandé l’approbation du quorum { $quorum }.
console-event-quorum-approved = { $actor } a envoyé une part pour approuver une demande au quorum { $quorum }.
console-event-quorum-declined = { $actor } a refusé une demande au quorum { $quorum }.
console-event-codes-renewed = { $actor } a généré de nouveaux codes de récupération.
console-event-recovery-link-issued = { $actor } a créé un lien de récupération pour { $subject }.
console-event-recovery-link-redeemed = { $subject } a ouvert une session avec un lien de récupération.
console-event-refresh-token-reused = Un jeton d’actualisation de { $subject } pour { $application } a été utilisé deux fois, puis révoqué.
console-event-reminder-sent = { $actor } a rappelé à { $subject } d’ajouter une méthode de connexion.
console-event-role-granted = { $actor } a attribué le rôle { $role } à { $subject }.
console-event-console-passkey-confirmed = { $actor } a confirmé une clé d’accès à la console pour { $subject }.
console-event-role-revoked = { $actor } a révoqué le rôle { $role } de { $subject }.
console-event-sessions-ended = { $actor } a fermé des sessions de { $subject }.
console-event-own-sessions-ended = { $actor } a fermé des sessions sur ses appareils.
console-event-sign-in-failed = Une tentative de connexion au compte de { $subject } avec { $method } a échoué.
console-event-sign-in-failed-at = Une tentative de connexion à { $application } avec le compte de { $subject } a échoué.
console-event-sign-in-failed-somehow = Une tentative de connexion au compte de { $subject } a échoué.
console-event-sign-in-failed-unknown = Une tentative de connexion a échoué. Elle ne correspondait à aucun compte connu.
console-event-sign-in-failed-deleted = Une tentative de connexion à un compte supprimé a échoué.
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
console-event-directory-linked = { $actor } a lié { $subject } à l’entrée { $name } de l’annuaire.
console-event-directory-name-dropped = { $actor } a retiré le nom de connexion { $name } à { $subject }.
console-event-directory-name-given = { $actor } a attribué le nom de connexion { $name } à { $subject }.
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
console-event-with-access-code = un code d’accès temporaire
console-event-with-other = une autre méthode
console-event-test-email-sent = { $actor } a envoyé un e-mail de test à { $address }.
console-event-test-email-failed = { $actor } n’a pas pu envoyer un e-mail de test à { $address }.

## Console: hardware tokens and API tokens

console-no-tokens = Aucun jeton matériel pour le moment
    .text = Pour ajouter des jetons, importez le fichier de clés fourni par leur fabricant.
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
    .hint = Nécessaire seulement si le fichier est chiffré. Saisissez son mot de passe, ou sa clé de transport en chiffres hexadécimaux.
console-token-seed-invalid = Saisissez à nouveau la clé secrète et vérifiez son encodage : si elle ne contient que 0–9 et A–F, elle est généralement hexadécimale. Elle compte de 16 à 64 octets.
console-import-tokens = Importer un fichier de clés
    .submit = Importer les jetons
console-add-token = Ajouter un jeton
    .done = Le jeton { $serial } a été ajouté.
    .known = Le jeton { $serial } figure déjà dans la liste et reste inchangé.
console-assign-token = Attribuer un jeton
    .short = Attribuer
    .text = Pour que le jeton fonctionne, la personne doit se connecter et saisir deux codes du jeton, afin de confirmer qu’elle le détient.
    .done = Le jeton { $serial } a été attribué à { $name }, qui doit maintenant le confirmer.
console-choose-token = Choisir un jeton
console-no-free-tokens = Aucun jeton n’est disponible
    .text = Importez d’autres jetons, ou reprenez un jeton à quelqu’un qui n’en a plus besoin.
console-take-back-token = Reprendre
    .submit = Reprendre le jeton
    .question = Reprendre le jeton { $serial } ?
    .confirmed = Cette personne ne pourra plus se connecter avec le jeton, et les sessions qu’il a vérifiées prendront fin.
    .unconfirmed = Cette personne n’a pas confirmé le jeton.
    .only = C’est son seul second facteur. Il lui faudra un lien de récupération pour se reconnecter.
    .done = Le jeton { $serial } a été repris à { $name }.
console-delete-token = Supprimer le jeton
    .question = Supprimer le jeton { $serial } ?
    .text = La clé secrète du jeton, dont ses codes sont tirés, est aussi supprimée.
    .used = Ce jeton a déjà servi. Si vous le supprimez, vous ne pourrez plus jamais l’importer, car un nouvel import rendrait de nouveau valables ses codes déjà utilisés.
    .done = Le jeton { $serial } a été supprimé.
console-no-admin-tokens = Vous n’avez aucun jeton d’administration
console-api-reference = Référence de l’API
console-admin-tokens-intro = Un jeton permet à un programme d’utiliser l’API d’administration en votre nom. Il ne peut jamais faire plus que ce que votre rôle autorise.
console-admin-tokens-demo = L’administrateur de démonstration ne peut pas créer de jetons d’administration. Un jeton appartient à un compte doté d’un rôle, et cet administrateur n’a pas de compte.
console-admin-token = Jeton d’administration
console-create-admin-token = Créer le jeton
console-admin-token-scopes = Autorisations
console-admin-token-scopes-hint = Choisissez-en au moins une.
console-admin-token-lifetime = Durée de validité
console-admin-token-days = { $count } jours
console-admin-token-created = Enregistrez ce jeton d’administration
    .text = Il ne sera plus affiché.
console-scope-read = Consulter les personnes, les groupes, les applications et les jetons matériels
console-scope-support = Inviter des personnes, débloquer, récupérer, désactiver et activer des comptes, et attribuer des jetons matériels
console-scope-manage = Modifier les groupes, les adresses et les noms d’utilisateur, supprimer des comptes et importer des jetons matériels
console-scope-applications = Ajouter, modifier et supprimer des applications. Cela peut permettre de s’y connecter à la place d’autres personnes.
console-scope-roles = Révoquer des rôles et modifier les comptes qui en ont un
console-scope-audit = Consulter, exporter et vérifier le journal d’audit
console-admin-token-valid-until = Valable jusqu’au
console-admin-token-expired = Expiré
console-admin-token-saved = Je l’ai enregistré
console-revoke-admin-token = Révoquer le jeton
    .short = Révoquer
    .question = Révoquer le jeton « { $name } » ?
    .text = Les programmes qui utilisent ce jeton perdent immédiatement ces autorisations. Cette action est irréversible.
    .done = Le jeton « { $name } » a été révoqué.

## Console: API keys

console-api-keys = Clés d’API MFA
    .text = Une clé d’API MFA permet à un autre service de faire vérifier par Postern les seconds facteurs de ses propres utilisateurs.
    .none = Aucune clé d’API pour le moment
    .no-match = Aucune clé d’API ne correspond
    .search = Nom, propriétaire ou clé
    .count = { $count ->
        [one] { $count } clé sur cette page
       *[other] { $count } clés sur cette page
    }
console-api-key = Clé d’API
    .owner = Propriétaire
    .users = Utilisateurs
    .last-used = Dernière utilisation
    .used = Dernière utilisation : { $time }
    .user-count = { $count ->
        [one] { $number } utilisateur
       *[other] { $number } utilisateurs
    }
console-api-key-status = Active
    .rotating = En cours de remplacement
    .suspended = Suspendue
    .reported = Signalée
    .former-address = Ancienne adresse
    .owner-deleted = Propriétaire supprimé
    .owner-disabled = Propriétaire désactivé
    .source-suspended = Ancienne clé suspendue
    .replaced = Remplacée
    .disabled = Désactivée
    .handed-over = Transférée
console-key-email = Codes par e-mail
    .text = Autorisez ce service à envoyer des codes de connexion à toute adresse, par votre serveur de messagerie.
    .demo = Dans la démo, chaque clé peut envoyer des codes par e-mail, même avec une limite de 0.
    .name = Nom du service
    .name-hint = Ce nom figure dans chaque e-mail envoyé pour le service. Vérifiez que la clé appartient bien au service indiqué.
    .limit = Limite quotidienne
    .limit-hint = Le nombre maximal d’e-mails que le service peut envoyer par jour, à compter de minuit UTC. Saisissez 0 pour désactiver les codes par e-mail.
    .return = Le service peut envoyer lui-même les e-mails
    .return-hint = Postern remet alors chaque code au service, qui l’envoie par e-mail. Le risque : quiconque vole le secret d’API peut obtenir un code valide pour tout utilisateur du service.
    .save = Enregistrer les paramètres d’e-mail
    .done = Les paramètres d’e-mail de la clé d’API { $name } ont été enregistrés.
    .use = E-mails aujourd’hui : { $sent } sur { $limit }
    .sent = E-mails aujourd’hui : { $sent }
console-suspend-key = Suspendre
    .text = Le service ne peut plus vérifier ses utilisateurs jusqu’à ce qu’un administrateur réactive la clé, ou que son propriétaire se connecte et la remplace.
    .done = La clé d’API { $name } a été suspendue.
console-resume-key = Réactiver
    .text = La clé fonctionne de nouveau immédiatement, pour toute personne qui connaît son secret.
    .former-address = Cette clé appartient à une adresse e-mail que le compte de son propriétaire n’a plus. Si vous désactivez ce compte plus tard, la clé continuera donc de fonctionner. Pour l’éviter, attribuez d’abord la clé à un compte avec « Transférer », puis réactivez-la.
    .former-owner = Un ancien propriétaire connaît encore le secret de cette clé. Il est plus sûr de la laisser suspendue et de la faire remplacer par un nouveau propriétaire.
    .reported = Le propriétaire a signalé une modification dont il n’est pas l’auteur. Un intrus a peut-être créé cette clé.
    .done = La clé d’API { $name } a été réactivée.
console-hand-over-key = Transférer
    .title = Transférer une clé d’API
    .new-owner = Nouveau propriétaire
    .warning = { $address } connaît toujours le secret. Demandez au nouveau propriétaire de remplacer la clé.
    .active = L’ancien propriétaire peut utiliser la clé jusqu’à son remplacement ou sa suspension.
    .suspended = La clé reste suspendue. Le nouveau propriétaire peut tout de même la remplacer.
    .rotation = Pour remplacer la clé, le nouveau propriétaire crée une nouvelle clé d’API, puis transfère les utilisateurs du service de l’ancienne clé vers la nouvelle. Il lui faut pour cela le secret de l’ancienne clé, qui figure dans la configuration du service.
    .done = La clé d’API { $name } appartient maintenant à { $address }. Demandez-lui de la remplacer.
console-stopping-services = { $count ->
        [one] { $number } service va s’arrêter
       *[other] { $number } services vont s’arrêter
    }
    .text = Un service cesse de fonctionner quand le propriétaire de sa clé d’API MFA perd son accès. Pour l’éviter, un administrateur peut d’abord transférer la clé à quelqu’un d’autre.

passkey-offer-skip = Pas maintenant

console-passkey = Faire de « { $name } » une clé d’accès à la console
    .verify = Utilisez d’abord cette clé d’accès, pour montrer que vous la détenez.
    .no-key = Pour confirmer cette clé d’accès vous-même, il vous faudrait une autre clé qui ouvre déjà la console d’administration. Comme vous n’en avez pas, quelqu’un d’autre doit la confirmer pour vous.
    .approve = Cette clé d’accès est encore en attente d’approbation. Approuvez-la d’abord sur la page « Sécurité ».
    .confirm = Pour que cette clé d’accès ouvre la console d’administration, confirmez-la avec une clé qui l’ouvre déjà.
console-passkey-use = Utiliser « { $name } »
console-passkey-confirm-with = Confirmer avec « { $name } »
console-passkey-security = Ouvrir la page « Sécurité »
console-passkey-no-scripts = Activez JavaScript pour confirmer une clé d’accès.
console-passkey-other = Vous avez utilisé une autre clé d’accès.
    .text = Réessayez avec la clé d’accès indiquée sur le bouton.
console-passkey-admin = Vous n’avez pas de clé d’accès à la console ?
    .text = Un autre administrateur, ou la personne qui gère le serveur, peut confirmer cette clé d’accès. Lisez-lui son code d’approbation :
console-passkey-done = « { $name } » est une clé d’accès à la console
    .text = Elle ouvre désormais la console d’administration.

lost-continue = Continuer
