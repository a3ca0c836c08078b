## Page layout

layout-title = { $page } · { $portal }

## Durations

duration-seconds-short = { $count } s

## Vault

vault-title = Vault
vault-heading = Your vault
vault-unused = This portal deletes a vault that nobody has opened for { $days } days.
vault-no-scripts = The vault needs JavaScript
    .text = Your browser encrypts and decrypts the entries itself. Turn on JavaScript for this site, or use the open2fa program.
vault-begin = Keep your two-factor codes in a vault
    .text = A vault is an authenticator app that you can open in any browser. What you add is encrypted before it leaves your device.
    .sign-in = Sign in to create a vault
    .existing = I already have a vault
vault-id = Vault secret
vault-open = Open vault
vault-scan = Scan a QR code
vault-use-passkey = Use for this vault
vault-create = Create a vault
vault-locked = Your vault is locked
    .secret = Use your vault secret instead
vault-unlock-with-passkey = Unlock with your passkey
vault-not-yours = Not your vault?
    .remove = Remove it from this browser
vault-remove-copy = Delete the offline copy?
    .text = This browser will forget your passkey, and delete the encrypted copies that it keeps for offline use. Nothing changes on the server.
    .confirm = Remove from this browser
vault-no-vault = No vault yet?
    .begin = Get started
vault-show-secret = Print or save your secret again
    .text = You need the secret if you lose your passkeys.
    .button = Show secret
vault-id-qr = QR code of the vault secret
vault-copy = Copy
vault-copied = Copied.
vault-not-copied = Your browser didn’t allow copying. Select the text and copy it yourself.
vault-download = Download
vault-id-file = vault-secret.txt
vault-print = Print
vault-saved = I’ve saved it
vault-sheet-title = Vault at { $portal }
vault-sheet-for = Enter this secret on the vault page or in the open2fa program.
vault-search = Search your vault
    .placeholder = Search your vault
    .hint = Press Enter to copy the first code.
vault-countdown = New codes in { $time }
vault-add = Add entry
    .short = Add
vault-menu = Menu
vault-exit = Back to the portal
vault-order = Sort order
    .issuer = Sorted by service
    .account = Sorted by account
    .newest = Newest first
vault-entries = Entries
vault-other-entries = Other entries
vault-list-hint = Select an entry to copy its code.
vault-relink = This passkey unlocks another vault
    .text = A passkey can unlock only one vault. If you use this passkey here, it will stop unlocking the other vault. To open the other vault, you’ll then need its secret or another passkey.
    .confirm = Use for this vault
vault-offline = Use offline on this device
    .text = This browser keeps an encrypted copy of your vault, which is deleted when you sign out. HOTP entries give no codes offline.
    .persistent = The browser has agreed to keep the copy.
    .temporary = The browser hasn’t agreed to keep the copy. It may delete the copy when space runs low, and Safari does so after seven days without a visit. To prevent that, add this page to your home screen or install it as an app.
vault-lock = Lock vault
vault-unlock = Unlock your vault
    .text = Enter the vault secret that you have saved.
    .submit = Unlock
    .sign-in = Sign in and use a passkey
    .passkey = Use your passkey instead
    .dialog = Confirm it’s you
vault-unlock-reason =
    .confirm = This step can reveal or delete your keys, so we ask for your passkey or vault secret again, even though the vault is open.
    .secret-only = Enter your vault secret, so that we know you can still unlock the vault without this passkey.
    .use-share = Unlock your vault so that this page can read your share. The vault is locked again straight away.
    .keep-share = Unlock your vault so that this page can add your share to it. The vault is locked again straight away.
    .remnant = Use the secret or the passkey that unlocked this vault before.
vault-show-typed = Show the secret as you type
vault-scan-secret = Scan the secret’s QR code
vault-save-secret = Save your vault secret
    .text = Anyone who has this secret can unlock your vault. Keep it somewhere safe, because we can’t recover it for you.
vault-offer = Unlock with a passkey from now on?
    .text = You won’t have to enter the vault secret each time. Keep the secret anyway, because you’ll need it if you lose your passkey.
    .accept = Use my passkey
    .decline = Not now
vault-empty = Your vault is empty
    .text = When a website asks you to set up an authenticator app, add its QR code or setup key here.
    .add = Add your first entry
vault-none-found = No entry matches your search
# In the vault, a script fills in the arguments, so they cannot select variants.
vault-all-entries = All entries
vault-shares = Quorum shares
vault-share = Quorum share
vault-request-code = Request a code
vault-copy-code = Copy code { $code } for { $name }
vault-next = Next: { $code }
vault-has-note = Has a note
vault-more-label = More actions for { $name }
vault-entry-menu =
    .pin = Pin
    .unpin = Unpin
    .trash = Move to trash
vault-press = Next code
vault-press-label = Next code for { $name }
vault-edit = Edit
vault-no-name = No name
vault-broken = This entry can’t be read
vault-entry-error-changed = Someone changed this entry after it was saved, or it belongs to another vault. Don’t trust it.
vault-entry-error-shape = The entry’s format is unknown, or part of the entry is missing.
vault-entry-error-content = The entry has no setup key to create codes from. It may have been saved by a newer version of the portal.
vault-entry-error-superseded = This is an outdated copy of another entry.
vault-key = Setup key
vault-key-hint = You can also paste an otpauth link, or your share of a quorum.
vault-sample = Use a sample key
vault-picture = Read a QR code from a picture
vault-picture-hint = You can also paste a screenshot.
vault-issuer = Service
vault-account = Account
vault-tags = Tags
    .hint = Separate several tags with commas, as in “Work, Money”.
vault-show-note = Show note
vault-entry-note = Note
    .hint = For example, your recovery codes for this service. The note is encrypted with the entry.
vault-pin = Pin to the top
vault-pinned = Pinned
vault-advanced = Advanced settings
    .hint = Change these only if the service tells you to.
vault-settings = Settings
vault-kind = Type of code
vault-type-totp = Changes with time (TOTP)
vault-type-hotp = Changes each time you press (HOTP)
vault-steam = Steam code
vault-algorithm = Algorithm
vault-digits = Digits
vault-period = Seconds for each code
vault-counter = Counter
vault-open2fa-format = Save it for the open2fa program
vault-open2fa-format-hint = open2fa is a command-line authenticator. Its format is less secure: the server can read the entry’s name, and you can’t tell whether someone has changed the key.
vault-save = Save
vault-cancel = Cancel
vault-close = Close
vault-retry = Try again
vault-delete = Delete this vault
    .text = Permanently delete everything in the vault, including the trash.
    .button = Delete vault
vault-delete-question = Delete this vault?
    .text = You can’t undo this. Without these entries, you may not be able to sign in to the websites that they belong to.
    .copies = Other devices that keep an offline copy will offer to remove it. Until then, your secret still unlocks those copies.
vault-losing-entries =
    { $count ->
        [one] You will lose 1 entry.
       *[other] You will lose { $count } entries.
    }
vault-losing-shares =
    { $count ->
        [one] You will lose 1 quorum share.
       *[other] You will lose { $count } quorum shares.
    }
vault-losing-nothing = This vault is empty.
vault-undo = Undo
vault-show-qr = Show QR code
    .key = Anyone who scans this QR code or copies the key can get your codes.
    .share = Anyone who scans or copies this share can approve requests in your place.
vault-entry-qr = QR code of this entry
vault-convert = Convert
vault-convert-text = This entry is in the format of the open2fa program. If you convert it, the entry is better protected, and you can pin it and add a note or tags. However, open2fa will no longer see it.
vault-trash = Trash
    .text = Deleted entries stay here until you empty the trash.
    .empty = The trash is empty.
vault-deleted-today = Deleted today
vault-deleted-on = Deleted on { $day }
vault-restore = Restore
vault-restore-label = Restore { $name }
vault-delete-entry = Delete this entry permanently?
    .text = You can’t undo this. Make sure that you no longer need the entry to sign in anywhere.
    .confirm = Delete permanently
vault-empty-trash = Empty the trash?
    .text = You can’t undo this. Make sure that you no longer need anything in the trash to sign in.
    .confirm = Empty trash
vault-in-trash =
    { $count ->
        [one] 1 entry will be deleted permanently.
       *[other] { $count } entries will be deleted permanently.
    }
vault-passkeys = Passkeys
    .linked-here = This passkey unlocks this vault.
    .linked = This passkey unlocks a vault, but we can’t tell which vault. If it doesn’t unlock the vault that is open now, select “Use for this vault”.
    .not-linked = This passkey can’t unlock your vault yet.
    .signed-out = Sign in to choose which passkeys unlock your vault.
    .sign-in = Sign in
    .none = Your account has no passkey yet. With one, you can unlock your vault without entering its secret.
    .add = Add a passkey
    .unknown = We can’t reach the server, so we can’t show your passkeys.
vault-use-passkey-label = Use for this vault: { $name }
vault-stop-using = Stop using this passkey?
    .text = The passkey will no longer unlock a vault. You can still sign in with it.
    .warning = A browser that already remembers this passkey can still unlock the vault with it. To stop that too, replace your vault secret.
    .confirm = Stop using
vault-stop-using-label = Stop using { $name }
vault-replace-secret = Replace your secret
    .text = Get a new secret if someone else may have seen this one.
    .button = Replace secret
vault-replace = Replace your vault secret?
    .text = You’ll get a new secret to save, and everything in your vault stays as it is.
    .old-secret = The old secret will stop working, except for offline copies on your other devices.
    .passkeys = Your passkeys won’t unlock the vault until you choose them again in Settings.
    .open2fa = If you use the open2fa program, give it the new secret. Otherwise, open2fa will keep uploading your entries to a vault that the old secret unlocks.
    .warning = If someone has already opened your vault, they may have copied your keys and can still get your codes. To stop them, set up two-factor authentication again on each website.
    .shares = Anyone who has opened your vault may have copied your quorum shares too. Ask the people in each quorum to replace the shares.
    .confirm = Get a new secret
vault-enter-new = Enter your new secret
    .text = Enter the new secret once, to check that you’ve saved it correctly. Until you choose your passkeys again in Settings, only this secret will unlock your vault.
    .warning = Keep your old secret until this page says that all your entries have moved to the new secret. If the move is interrupted, unlock your vault with the new secret. Use the old secret only if the new one doesn’t work.
    .again = Show the new secret again
vault-move = Your new vault secret
    .moving = We’re moving your entries to the new secret. Keep this page open.
    .failed = We haven’t finished moving your entries, but none of them is lost. Try again now, or later by unlocking your vault with the new secret.
    .moved = We’ve finished. All your entries have moved to the new secret, so you can throw the old one away.
    .left = We’ve moved everything except the entries below, which can’t be read or have been tampered with.
    .overtaken = Another device deleted your vault or replaced its secret before this move had finished. This vault has only the entries that were copied until then.
vault-your-entries = Your entries
vault-import-from-app = Import from another app
    .text = Bring your entries from Google Authenticator, Aegis, 1Password and others.
vault-back-up = Export or back up
    .text = Download an encrypted backup, or move your entries to another app.
    .button = Export
vault-convert-all = Convert your open2fa entries
    .text = The server can read the names of entries in open2fa’s format, and could change their keys without you noticing. Converting the entries prevents that, but the open2fa program will no longer see them.
    .button = Convert all
vault-import = Import
vault-import-entries = Import entries
vault-import-count =
    { $count ->
        [one] Import 1 entry
       *[other] Import { $count } entries
    }
vault-change-file = Change
vault-exported-from = Exported from { $app }
vault-ready =
    { $count ->
        [one] 1 entry is ready to import.
       *[other] { $count } entries are ready to import.
    }
vault-ready-annotated =
    { $count ->
        [one] 1 entry is ready to import, with its note, tags and pin.
       *[other] { $count } entries are ready to import, with their notes, tags and pins.
    }
vault-restoring =
    { $count ->
        [one] 1 entry will be restored from your trash.
       *[other] { $count } entries will be restored from your trash.
    }
vault-updating =
    { $count ->
        [one] 1 entry in your vault will be updated.
       *[other] { $count } entries in your vault will be updated.
    }
vault-known =
    { $count ->
        [one] 1 entry is already in your vault.
       *[other] { $count } entries are already in your vault.
    }
vault-file = Export of another app, or pictures of QR codes
vault-file-hint = Works with 1Password, 2FAS, 2FAuth, Aegis, andOTP, Apple Passwords, Bitwarden, Dashlane, Ente Auth, FreeOTP, FreeOTP+, Google Authenticator, KeePassXC, LastPass, Proton Authenticator, Proton Pass, Raivo OTP and Stratum, and with encrypted files made here. The files stay in this browser.
vault-file-password = Password of the file
vault-lines = otpauth links
vault-lines-hint = Or paste links here, one on each line.
vault-found = Found { $count } of { $all }
vault-row-copied = Copied
vault-row-not-copied = Couldn’t copy
vault-code-copied = Copied the code for { $name }.
vault-code-not-copied = Your browser didn’t allow copying the code for { $name }. Type the code yourself.
vault-groups = Groups to import
    .hint = The export includes the app’s recycle bin, whose keys may no longer work. Check that the recycle bin is not selected.
vault-omitted = The following data can’t be imported into a vault. If you need any of it, keep the file that you exported from the other app.
    .long-note = Notes that are too long for their entry
    .long-tags = Tags that don’t fit into their entry
    .damaged-note = Notes, tags and pins that are damaged
    .no-key = Items without a setup key, and their notes
    .passwords = Passwords and passkeys
    .fields = Additional fields
    .websites = Web addresses
    .icons = Icons
vault-more-names = { $names } and { $count } more
vault-refused = { $name } can’t be imported.
vault-refused-at = Entry number { $position } can’t be imported.
vault-links-only = Only the otpauth links are imported, and no notes or other text beside them. Check that no entry is missing before you delete the original.
vault-export = Export your entries
    .format = Format
    .with-shares = The file includes your quorum shares.
    .without-shares = This export leaves out your quorum shares. Only the encrypted file includes them.
    .without-trash = Entries in the trash are left out.
vault-export-encrypted = Encrypted file
    .text = Choose this for a backup.
    .submit = Download file
vault-export-codes = QR codes
    .text = Scan these with another app. The QR codes don’t include your notes or tags, or which entries are pinned.
    .submit = Show QR codes
vault-export-text = Plain text
    .text = Anyone who gets this text can see your codes and notes.
    .submit = Show text
vault-exported = All entries
vault-copy-all = Copy all
vault-export-file = vault.txt
vault-new-password = Choose a password for the file
    .hint = Use at least 15 characters. You can’t open the file without this password.
vault-encrypted-file = vault.txt.age
vault-codes-heading = QR codes of all entries
    .text = Anyone who scans these QR codes can get your codes.
vault-back = Back to the vault
vault-done = Done
vault-note-unsupported = This browser can’t open a vault.
    .text = Use a current browser.
vault-note-insecure = The vault needs https.
    .text = Open this page over https, or at localhost.
vault-note-opening = Unlocking your vault.
vault-note-removed = This browser has forgotten the vault and its passkey.
vault-note-no-id = That’s not a vault secret.
    .text = A vault secret has 32 characters, not counting its hyphens: the digits 0 to 9 and the letters a to f. Check it and try again.
vault-note-mistyped = This vault secret has a typing mistake.
    .text = Compare it with the secret that you saved, and correct it.
vault-note-nothing-stored = Nothing is stored under this secret.
    .text = If you expected entries, check for typing mistakes. If you have replaced your secret, enter the new one.
vault-note-emptied = This vault is empty.
    .text = Its secret may have been replaced, or the vault may have been deleted. If you have a new secret, unlock your vault with that.
vault-use-anyway = Use the empty vault anyway
vault-note-added = Added { $name }.
vault-note-added-share = Added your share.
    .text = Keep your printed share too, because a vault can be lost or deleted.
vault-note-known = This key is already in your vault, as { $name }.
vault-note-imported =
    { $count ->
        [one] Imported 1 entry.
       *[other] Imported { $count } entries.
    }
vault-note-nothing-new = Nothing was added.
    .text = All of these entries are already in your vault.
vault-note-changed = Saved your changes to { $name }.
vault-note-moved-to-trash = Moved { $name } to the trash.
vault-note-deleted =
    { $count ->
        [one] Deleted 1 entry permanently.
       *[other] Deleted { $count } entries permanently.
    }
vault-note-restored = Restored { $name } from the trash.
vault-note-converted =
    { $count ->
        [one] Converted 1 entry.
       *[other] Converted { $count } entries.
    }
vault-note-conflict = This entry was changed on another device.
    .text = Make your change again if you still need it.
    .editing = What you typed is still here. Check it, and save again.
vault-note-clock-ahead = The clock of this device is { $span } fast.
vault-note-clock-behind = The clock of this device is { $span } slow.
vault-note-clock = Your codes are still correct, because the vault uses the server’s time.
vault-note-bad-share = That share is incomplete or has a mistake in it.
    .text = Copy the whole share again, or scan its QR code.
vault-note-no-key = That’s not a valid setup key.
    .text = A setup key has only the letters A to Z and the digits 2 to 7. Copy it again.
vault-note-missing = Enter a setup key.
    .text = The service shows it beside its QR code.
vault-note-setting = A setting is not valid.
    .text = Codes can have 6 to 10 digits, change every 1 to 86,400 seconds, and use SHA1, SHA256 or SHA512. A counter is 0 or more.
vault-note-kind = This type of code is not supported.
    .text = A vault can have TOTP, HOTP and Steam codes.
vault-note-scheme = That’s not a valid otpauth link.
    .text = A valid link starts with otpauth://totp/ or otpauth://hotp/. Copy the link again.
vault-note-too-long = The name is too long.
    .text = Use at most 200 characters for the service and for the account.
vault-note-long-note = The note and the tags are too long.
    .text = Shorten them. An entry has room for about 2,700 letters without accents.
vault-note-migration = This Google Authenticator export can’t be read.
    .text = Export your entries from that app again, and use the new QR code or link.
vault-note-not-for-open2fa = The open2fa program can’t use this entry.
    .text = open2fa supports only 6-digit codes that use SHA1 and change every 30 seconds. It can’t store notes, tags or pins. To save the entry in the vault’s own format, clear the checkbox for open2fa.
vault-note-no-lines = There is nothing to import.
    .text = Choose an export that contains two-factor setup keys, or paste otpauth links.
vault-note-read = We’ve read the QR code.
    .text = Check the service and the account, and then select “Add”.
vault-note-read-share = This QR code holds a share of a quorum.
    .text = Select “Add” to keep the share in your vault.
vault-note-no-code = No QR code was found.
    .text = Use a picture that shows the whole code with a white border.
vault-note-other-code = This QR code is not for an authenticator app.
    .text = Use the code that the service shows when you set up two-factor authentication.
vault-note-no-camera = The camera can’t be used.
    .text = Allow this website to use it in the settings of your browser, and try again.
vault-note-heic = This browser can’t read HEIC pictures.
    .text = Take a screenshot of the picture, or save it as JPEG or PNG.
vault-note-pdf = This file is a PDF.
    .text = Take a screenshot of the QR code in it, and choose the screenshot.
vault-note-too-large = The file is too large.
    .text = Files can have up to 16 MB.
vault-note-several-files = Choose one file at a time.
    .text = Only pictures can be read together.
vault-note-unknown-file = We don’t recognise this content.
    .text = Choose an export of one of the apps below, or paste otpauth links.
vault-note-use-csv = This { $name } file can’t be imported.
    .text = Export your entries from { $name } as CSV, and choose that file.
vault-note-use-export = { $name } files can’t be imported.
    .text = Export your entries from the app as JSON, CSV or text, and choose that file.
vault-note-decrypt-first = This file is encrypted with { $name }.
    .text = Decrypt it, and choose the decrypted file.
vault-note-unpack = This file is a ZIP archive.
    .text = Unpack it, and choose the JSON or CSV file in it.
vault-note-trashed = This entry was deleted or archived in the app that you exported it from.
    .text = If you need the entry, restore it in that app and export your entries again.
vault-note-damaged = This file is damaged.
    .text = Export it from the app again.
vault-note-not-utf-8 = This file is not saved as UTF-8, so some characters would be lost.
    .text = Save the file as UTF-8 and try again. In Excel, choose the file type “CSV UTF-8”.
vault-note-not-json = This file is not valid JSON.
    .text = It may have been edited or cut short. Export it from the app again.
vault-note-quotes = A quotation mark in line { $line } is not closed properly.
    .text = Correct that line, or export the file from the app again.
vault-note-columns = Its row has more values than the file has columns, or is above the row with the column names.
    .text = Correct the row, or export the file from the app again.
vault-note-too-many = This file has too many entries.
    .text = A vault can have up to 1,000 entries. Export fewer of them at a time.
vault-note-locked = This { $app } export is encrypted.
    .text = Enter its password, then select “Import”.
vault-note-decrypting = Decrypting the file.
    .text = For some apps this takes a minute.
vault-note-wrong-password = The password is wrong.
    .text = Enter the password that you chose when you exported the file.
vault-note-too-costly = This browser can’t process the encrypted file.
    .text = In the other app, export your entries again without a password. Import that file here, and then delete the file.
vault-note-account-bound = Only your Bitwarden account can open this file.
    .text = Export your vault again. As the export type, choose “Password protected”.
vault-note-parts = This export has { $all } QR codes, and we’ve read { $read } of them.
    .text = Choose or paste the pictures of the other QR codes too, then import them all together.
vault-note-all-refused = Nothing was imported.
    .text = The reasons are below.
vault-note-short-password = The password is too short.
    .text = Use at least 15 characters.
vault-note-encrypting = Encrypting the file.
    .text = This can take a few seconds.
vault-note-encrypted = The encrypted file was downloaded.
    .text = Keep the password safe, because you can’t open the file without it.
vault-note-no-passkeys = You need to be signed in for this.
    .text = Your session may have ended. Sign in, and try again.
vault-note-not-allowed = Your account doesn’t allow this change at the moment.
    .text = You can still unlock your vault with its secret. For help, contact { $contact }.
vault-note-account-required = You need to be signed in to create a vault on this portal.
    .text = Nothing was saved. Sign in, then return to this tab and try again.
vault-sign-in-tab = Sign in in a new tab
vault-note-no-vault-passkey = None of your passkeys unlocks a vault.
    .text = Unlock your vault with its secret, and choose a passkey in its settings.
vault-note-passkey-other-answer = This passkey can’t unlock your vault in this browser.
    .text = Use your vault secret here. The passkey still works in the browser where you set it up.
vault-note-vault-locked = Your vault was locked in the meantime. Unlock it again.
vault-note-draft-kept = Unlock your vault in this tab to continue where you stopped.
vault-note-not-new-secret = That’s not your new secret.
    .text = Enter the secret that we’ve just shown you. Your password manager may have filled in the old one.
vault-note-not-replaced = We haven’t finished replacing your secret.
    .text = Some entries may still be stored under the old secret. Keep both secrets for now.
vault-note-not-deleted = Another device has just added an entry.
    .text = The vault was not deleted. Check whether you need the new entry, then delete the vault again.
vault-note-vault-deleted = Your vault was deleted.
vault-note-passkey-removed = This passkey no longer unlocks a vault.
vault-note-choose-again = The vault was locked during your import. Choose the file again.
vault-note-other-secret = That’s not the secret of this vault.
vault-note-other-passkey = This passkey doesn’t open this vault. Use another one, or the secret.
vault-note-passkey-waiting = Use your passkey.
vault-note-passkey-cancelled = No passkey was used.
    .text = You cancelled, it took too long, or the device has no PIN. Try again.
vault-note-passkey-unsuitable = This passkey can’t open a vault.
    .text = Use another passkey, or add a new one to your account.
vault-note-passkey-changed = Another tab or device has just changed which vault this passkey unlocks.
    .text = Your change was not saved. Try again.
vault-note-step-up = Confirm with your passkey first.
    .text = Choosing which passkeys unlock your vault is a change to your account, so we need to check that it’s you. When you’ve confirmed, return to this tab and try again.
vault-note-passkey-added = This passkey now unlocks your vault.
    .text = Keep the vault secret too, in case you lose the passkey.
vault-note-offline-on = You can now open this vault offline.
vault-note-others-removed = The other copies were deleted.
vault-note-counter-offline = This entry gives no code while the server can’t be reached.
    .text = Its counter is stored on the server, so that no two devices use the same code. Check your connection and try again.
vault-note-offline-off = The copy on this device was deleted.
vault-note-no-offline = This browser can’t store the vault.
    .text = Check your connection. Offline use doesn’t work in private windows or old browsers.
vault-note-offline = We can’t reach the server.
    .text = Nothing was changed. Check your connection and try again.
vault-note-unconfirmed = We don’t know whether your change was saved.
    .text = Check your connection, and then try again.
vault-note-busy = Too many requests from your network.
    .text = Nothing was changed. Try again in { $span }.
vault-note-full = There is not enough storage.
    .text = A vault can have up to 1,000 entries, including those in the trash. If yours has fewer, contact { $contact }.
vault-note-unavailable = The service is temporarily unavailable.
    .text = Nothing was changed. Try again in a minute.
vault-note-failed = Something went wrong.
    .text = Reload the page and try again.
vault-step-up = Confirm in a new tab
vault-has-copy = This browser keeps an offline copy.
vault-copy-from = You’re seeing a copy from { $time }, which you can’t edit.
    .undated = You’re seeing an earlier copy, which you can’t edit.
vault-remnant = This device still has an offline copy of the vault.
    .open = Open the copy
    .remove = Remove the copy
vault-other-copies = This browser also keeps offline copies for other vault secrets.
    .text = If you have replaced your secret, the old one still unlocks its copy here.
    .remove = Remove the other copies
vault-discard = Delete from this device?
    .text = You can’t undo this, and this device may have the last copy. If you still need any of these entries, export them first.
    .confirm = Delete from this device
vault-sign-out = Sign out and delete the offline copy?
    .confirm = Sign out and delete
vault-missing =
    { $count ->
        [one] This device has 1 entry that is missing on the server:
       *[other] This device has { $count } entries that are missing on the server:
    }
    .text = Upload what is missing, unless you deleted it or replaced your secret on another device.
    .only-in-tab = Only this tab has what is missing. It will be lost when the vault locks or the page reloads.
    .upload = Upload to the server
vault-questions = Your vault already has the setup keys of these entries. Choose what to do about the differences.
    .for-all = Choose for all of them
    .both = Keep both entries
    .update = Update the entry in my vault
    .keep = Keep only the entry in my vault
vault-choice-for = What to do with { $name }
vault-differs = { $aspect }: { $known } in your vault, { $given } in the new entry.
    .name = Name
    .note = The new entry has another note. An update keeps both notes.
    .pinned = The new entry is pinned.
vault-repeated =
    { $count ->
        [one] 1 entry is a repeat of another, and is combined with it.
       *[other] { $count } entries are repeats of others, and are combined with them.
    }
vault-note-uploaded =
    { $count ->
        [one] Uploaded 1 entry.
       *[other] Uploaded { $count } entries.
    }
vault-note-replaced = This vault’s secret was replaced.
    .text = Unlock your vault with the new secret. If you didn’t replace it, someone else knew the old one.
vault-note-was-deleted = This vault was deleted.
    .text = If you didn’t delete it, someone else knew its secret.
vault-note-remnant = You can’t change this copy.
    .text = To keep its entries, export them, and import them into another vault.
vault-note-missing-first = Some of your entries are missing on the server.
    .text = Upload them or delete them from this device, then replace your secret.
vault-note-no-room = Your vault is too full. Free places: { $room }.
    .text = It holds up to 1,000 entries, including those in the trash. Nothing is added unless everything fits.
vault-note-differs = Your vault already has this setup key, with other details.
    .text = Nothing was saved yet. Choose below what to do.
vault-note-edit-deleted = This entry was deleted on another device.
    .text = What you typed is still here. Save again to bring the entry back.
