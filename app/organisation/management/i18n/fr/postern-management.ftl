import-empty = Le fichier ne contient aucune entrée.
import-unknown-column = La colonne « { $name } » est inconnue.
import-not-xml = Le XML est mal formé ou contient une déclaration de type de document (ligne { $line }).
import-unsupported = « { $name } » n’est pas pris en charge.
import-password-needed = Le fichier est chiffré. Saisissez son mot de passe ou sa clé de transport.
import-wrong-password = Le mot de passe ou la clé de transport est incorrect, ou le fichier a été modifié.
import-token-expired = Le jeton a expiré.
import-too-many-attributes = Le XML a des attributs trop nombreux ou trop longs. Les limites sont de { $count } attributs par élément, { $count } préfixes d’espace de noms et { $bytes } octets par valeur.
import-not-a-token = La clé ne produit pas de simples codes TOTP ou HOTP.
import-serial-rounded = Un tableur a arrondi le numéro de série à « { $serial } ». Importez le fichier d’origine sans l’enregistrer dans un tableur.
import-duplicate = Une entrée précédente a le même numéro de série ou la même clé secrète.
import-settings-differ = Le jeton est connu avec un autre type, algorithme, nombre de chiffres ou une autre période. S’il n’a jamais été confirmé, reprenez-le et importez-le de nouveau.
import-seed-in-use = Le jeton { $serial } a la même clé secrète.
import-seed-retired = Ce jeton a servi puis a été supprimé. Il ne peut plus être importé.
import-serial-in-use = Un jeton avec ce numéro de série et une autre clé secrète est ou a été utilisé.

admin-token-report = Importés : { $imported }. Déjà connus : { $already_known }. Ignorés : { $skipped }.
