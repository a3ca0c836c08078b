## Imported files. Names of columns and fields are not translated.

import-no-address-column = La liste n’a pas de colonne d’adresses e-mail. Dans sa première ligne, nommez cette colonne « email ».
import-no-address = L’adresse e-mail est manquante.
import-invalid-address = « { $value } » n’est pas une adresse e-mail valide.
import-lost-letters = « { $value } » contient un point d’interrogation, qui a sans doute remplacé une lettre comme é lors de l’export. Exportez de nouveau le fichier en UTF-8. Dans PowerShell, ajoutez -Encoding UTF8.
import-invalid-user-name = « { $value } » n’est pas un nom d’utilisateur valide. Un nom d’utilisateur compte au plus 20 lettres (a–z), chiffres, points, tirets et tirets bas.
import-invalid-language = « { $value } » n’est pas une langue de Postern. Utilisez en, fr ou de, ou laissez la cellule vide.
import-date-with-time = « { $value } » contient une heure, mais pas de fuseau horaire. Indiquez seulement le dernier jour d’accès, par exemple 2030-03-31.
import-misspelt-column = La colonne « { $column } » semble limiter l’accès, mais Postern ne la lirait pas. Placez ses valeurs dans une seule colonne nommée « { $name } », ou supprimez-la.
import-unknown-status = Le statut « { $value } » est inconnu. Utilisez « active » ou « suspended », ou supprimez la colonne.
import-too-large = Le fichier dépasse { $mebibytes } Mio. Divisez-le en plusieurs fichiers.
import-date-ambiguous = « { $value } » peut désigner plusieurs dates, car la colonne ne montre pas si le jour, le mois ou l’année vient en premier. Écrivez les dates sous la forme 2030-03-31.
import-dates-mixed = « { $value } » est illisible, car les dates de sa colonne n’ont pas toutes le jour, le mois et l’année dans le même ordre. Écrivez les dates sous la forme 2030-03-31.
import-invalid-group = « { $name } » n’est pas un nom de groupe. Un nom comporte jusqu’à 32 lettres de a à z, chiffres, points, tirets et tirets bas, sans espaces.
    .in-list = « { $name } » n’est pas un nom de groupe. Un nom comporte jusqu’à 32 lettres de a à z, chiffres, points, tirets et tirets bas, sans espaces. Séparez les groupes par des virgules.
import-skipped-inactive = Personne ignorée, car la liste l’indique comme inactive, en congé ou partie.
import-skipped-no-address = Personne ignorée, car elle n’a pas d’adresse e-mail.
import-skipped-has-role = Personne ignorée, car elle a un rôle d’administration. Pour modifier son compte, ouvrez sa page dans la console.
import-skipped-has-account = Personne ignorée, car elle a déjà un compte. Ce compte reste inchangé.
import-groups-given = Les personnes invitées font partie de ces groupes : { $groups }
import-groups-created = Nouveaux groupes, qui ont été créés : { $groups }
import-groups-removed = Des personnes invitées de nouveau ont perdu ces groupes, qui ne figuraient que dans leur invitation précédente : { $groups }
import-external = Ces adresses n’appartiennent pas aux domaines de votre organisation. Vérifiez leur orthographe : { $addresses }
import-random-user-names = Personnes qui reçoivent un nom d’utilisateur généré au hasard : { $count }. Pour choisir ces noms vous-même, remplissez la colonne « username » du fichier. Vous pouvez aussi modifier un nom d’utilisateur sur la page de la personne, jusqu’à sa première connexion.
import-ignored-columns = Colonnes ignorées : { $columns }
import-more-entries = et { $count } de plus
import-listed-before = « { $value } » figure déjà dans la liste ({ $place }).
import-name-in-list = Une autre personne de la liste reçoit le nom d’utilisateur « { $name } » ({ $place }). Choisissez un autre nom d’utilisateur.
import-address-reserved = Cette adresse e-mail est réservée, car elle a appartenu à un autre compte. Pour l’utiliser malgré tout, libérez-la d’abord dans la console ou avec « postern accounts release-address ».
import-name-taken = Le nom d’utilisateur est déjà pris.
import-more-problems = Autres problèmes : { $count }
address-list-too-long = La liste est trop longue. Collez { $count } adresses au plus, ou importez un fichier.
address-list-unreadable = « { $value } » est illisible. Écrivez ada@example.org ou Ada King <ada@example.org>. S’il s’agit d’un tableau, nommez ses colonnes dans la première ligne, par exemple « email » et « name ».
address-list-with-name = Quand vous invitez plusieurs personnes à la fois, laissez le nom et le nom d’utilisateur vides.

## Admin console

admin-reason-disabled = Le compte est désactivé.
admin-invitation-report = Personnes invitées : { $count }.
    .already-invited = Déjà invitées : { $count }.
    .have-account = Ayant déjà un compte : { $count }.
    .inactive = Inactives ou sans adresse : { $count }.
admin-refusal-forbidden = Vous n’avez pas l’autorisation d’effectuer cette action.
admin-refusal-not-with-token = Un jeton d’administration ne peut pas attribuer de rôle. Il peut désactiver un compte qui a un rôle, mais pas le modifier autrement. Utilisez la console ou la ligne de commande.
admin-refusal-own-account = Vous ne pouvez pas effectuer cette action ici sur votre propre compte. Utilisez vos pages « Sécurité » et « Profil » ou la ligne de commande, ou adressez-vous à un autre administrateur.
admin-refusal-no-account = Ce compte n’existe pas.
admin-refusal-ambiguous = Plusieurs comptes ont ou ont eu cette adresse. Utilisez un nom d’utilisateur ou un ID.
admin-refusal-former-address = Cette adresse e-mail a appartenu à un compte, mais ce n’est plus le cas. Pour modifier ce compte, indiquez plutôt son nom d’utilisateur ou son adresse actuelle.
admin-refusal-unknown-approval-code = Ce code d’approbation ne correspond à aucune clé d’accès de la personne. Demandez-lui de vous relire le code.
admin-refusal-no-invitation = Il n’y a pas d’invitation pour cette adresse.
admin-refusal-administrators-invitation = Cette invitation provient d’un administrateur. Vous pouvez la renvoyer, mais seul un administrateur peut la modifier ou la révoquer.
admin-refusal-outside-address = Vous ne pouvez inviter que des adresses des domaines de votre organisation, sans signe plus. Demandez à un administrateur d’inviter cette personne.
admin-refusal-forbidden-columns = Seul un administrateur peut attribuer des groupes ou des noms d’utilisateur. Retirez les colonnes « groups » et « username » du fichier, ou demandez à un administrateur de l’importer.
admin-refusal-no-api-key = Cette clé d’API n’existe pas.
admin-refusal-api-key-ended = Cette clé d’API a été désactivée ou remplacée. Elle ne peut être ni réactivée ni modifiée.
admin-refusal-api-key-rotating = Cette clé d’API est en cours de remplacement, et Postern n’a pas encore transféré tous les utilisateurs du service de l’ancienne clé vers la nouvelle. Terminez d’abord le remplacement.
admin-refusal-api-key-owner-disabled = Le compte du propriétaire est désactivé. Transférez la clé, ou réactivez d’abord le compte.
admin-refusal-api-key-recipient = Choisissez une personne active qui a vérifié son adresse e-mail.
admin-refusal-api-key-same-owner = Cette personne possède déjà la clé d’API. Choisissez quelqu’un d’autre.
admin-refusal-service-name = Saisissez un nom de service de { $max } caractères au plus, sans lien ni domaine.
admin-refusal-daily-limit = Saisissez une limite quotidienne de 0 à { $max }.
admin-refusal-too-many-api-keys = Cette personne a atteint la limite de clés d’API. Choisissez quelqu’un d’autre.
admin-refusal-end-date = « { $value } » n’est pas une date de fin valide. Saisissez une date comme 2030-03-31.
    .missing = Saisissez la date de fin avec le jour, le mois et l’année.
    .in-past = La date de fin ne doit pas être passée. Pour mettre fin à l’accès maintenant, désactivez le compte.
    .own = Vous ne pouvez ni repousser ni supprimer votre propre date de fin. Adressez-vous à un autre administrateur.
    .passed = La date de fin de ce compte est passée. Modifiez-la ou supprimez-la, puis activez le compte.
    .role = Cette personne a un rôle, une invitation ne peut donc pas modifier sa date de fin. Modifiez-la dans son compte.
admin-refusal-last-administrator = Le portail doit garder au moins un administrateur sans date de fin, et celui-ci est le dernier. Nommez d’abord un autre administrateur et confirmez sa clé d’accès à la console.
admin-refusal-name-from-directory = Ce nom provient de l’annuaire. Modifiez-le dans l’annuaire.
admin-refusal-disabled-by-directory = L’annuaire a désactivé ce compte. Activez la personne dans l’annuaire ou dissociez d’abord le compte.
admin-refusal-still-in-directory = Cette personne est toujours active dans l’annuaire. Retirez-la d’abord de l’annuaire, ou désactivez plutôt son compte dans Postern.
admin-refusal-too-many-emails = Trop d’invitations ou de rappels ont été envoyés à cette boîte aux lettres. Prochain essai possible : { $time }.
admin-refusal-too-many-unlocks = Ce compte a été déverrouillé trois fois en 24 heures. Contactez un administrateur ou patientez. Prochain essai : { $time }.
admin-refusal-too-many = Un compte peut appartenir à 32 groupes au plus.
admin-refusal-invalid-file = Rien n’a été enregistré. Corrigez ces problèmes, puis réessayez :
admin-refusal-interrupted = Postern s’est arrêté à { $entry }. Tout ce qui précède dans la liste a été traité : { $done } sur { $total }. Pour terminer, envoyez de nouveau la même liste. Postern ignore ce qui est déjà fait.
    .outage = Le stockage est tombé en panne : Postern ne sait donc pas si ces entrées ont été enregistrées : { $entries }
    .done = Traité : { $entries }
    .not-done = Non traité : { $entries }
admin-refusal-address-taken = Un compte existe déjà avec cette adresse.
admin-refusal-address-not-reserved = Cette adresse n’est pas réservée : il n’y a donc rien à libérer.
admin-refusal-other = La requête a été refusée ({ $code }).
admin-refusal-changed-since-preview = Rien n’a été enregistré, car quelque chose a changé depuis l’aperçu et le résultat serait différent. Vérifiez à nouveau les modifications.
admin-refusal-no-group = Le groupe { $name } n’existe pas. Vérifiez le nom, ou créez d’abord le groupe.
admin-refusal-group-name = Le groupe { $name } existe déjà.
admin-refusal-too-many-groups = Il ne peut pas y avoir plus de { $count } groupes.

## Departures

departure-stays-signed-in = { $people ->
        [one] La personne peut rester connectée à { $names } : aucune déconnexion back-channel n’y est configurée, et Postern ne peut donc pas l’en déconnecter. Fermez-y ses sessions vous-même.
       *[other] Ces personnes peuvent rester connectées à { $names } : aucune déconnexion back-channel n’y est configurée, et Postern ne peut donc pas les en déconnecter. Fermez-y leurs sessions vous-même.
    }
departure-knows-passwords = { $people ->
        [one] La personne ne reçoit plus de codes pour ces comptes partagés, mais peut en connaître les mots de passe. Changez-les : { $names }.
       *[other] Ces personnes ne reçoivent plus de codes pour ces comptes partagés, mais peuvent en connaître les mots de passe. Changez-les : { $names }.
    }
departure-applications = { $people ->
        [one] La personne perd l’accès à { $names }.
       *[other] Prises ensemble, ces personnes perdent l’accès à { $names }.
    }
departure-groups = { $people ->
        [one] La personne est retirée de { $names }.
       *[other] Prises ensemble, ces personnes sont retirées de { $names }.
    }
departure-sessions = { $count ->
        [one] { $number } session est fermée.
       *[other] { $number } sessions sont fermées.
    }
departure-app-passwords = Ces mots de passe d’application ont servi récemment, et les programmes qui les utilisent cessent de fonctionner : { $names }.
departure-admin-tokens = Ces jetons d’administration sont révoqués, et les programmes qui les utilisent cessent de fonctionner : { $names }.
departure-invitations = { $count ->
        [one] { $number } invitation en attente est annulée elle aussi. La personne invitée garde son nom et ses groupes, et peut être invitée de nouveau.
       *[other] { $number } invitations en attente sont annulées elles aussi. Les personnes invitées gardent leur nom et leurs groupes, et peuvent être invitées de nouveau.
    }
departure-enrolling = Ces personnes ont accepté une invitation qui est annulée et n’ont pas encore de second facteur. Leurs comptes sont donc désactivés jusqu’à ce que quelqu’un les réactive : { $names }.
departure-recovery-links = Les liens de récupération émis avec cet accès cessent de fonctionner.
departure-knows-secrets = Les secrets TOTP de ces comptes partagés ont été saisis par une personne qui part, et qui pourrait encore calculer les codes. Remplacez-les : { $names }.
