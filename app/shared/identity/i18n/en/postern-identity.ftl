## Error pages

# The value of `$contact` if the operator has configured none. Always the object of “contact”.
default-contact = your administrator

## Dates

date-month =
    { $month ->
        [1] January
        [2] February
        [3] March
        [4] April
        [5] May
        [6] June
        [7] July
        [8] August
        [9] September
        [10] October
        [11] November
       *[12] December
    }
date-month-short =
    { $month ->
        [1] Jan
        [2] Feb
        [3] Mar
        [4] Apr
        [5] May
        [6] Jun
        [7] Jul
        [8] Aug
        [9] Sep
        [10] Oct
        [11] Nov
       *[12] Dec
    }
date-format = { $day } { $month } { $year }
date-without-year = { $day } { $month }
date-just-now = just now
date-minutes-ago =
    { $count ->
        [one] { $count } minute ago
       *[other] { $count } minutes ago
    }
date-hours-ago =
    { $count ->
        [one] { $count } hour ago
       *[other] { $count } hours ago
    }

## Durations

# Scripts that count down use the form for 1 and the default form of seconds and minutes.
duration-seconds =
    { $count ->
        [one] { $count } second
       *[other] { $count } seconds
    }
duration-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
duration-seconds-short = { $count } s
duration-minutes-short = { $count } min
duration-hours =
    { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    }
# Two days or more. Follows the word "after".
duration-timeout-days = { $count } days
duration-period-days = { $count } days

## Session

session-browser = { $browser } on { $system }

## Account recovery

recovery-ask-for-link = An email code is not enough to sign in to your account, and you have no second factor that still works. Contact { $contact } for a recovery link.

## “This wasn’t me” reports

report-sessions-ended =
    { $count ->
        [0] Nobody was signed in. Any unfinished sign-ins were cancelled.
        [one] One session was ended, and any unfinished sign-ins were cancelled.
       *[other] { $count } sessions were ended, and any unfinished sign-ins were cancelled.
    }
report-app-passwords-removed =
    { $count ->
        [one] Your app password was removed.
       *[other] Your { $count } app passwords were removed.
    }
report-admin-tokens-revoked =
    { $count ->
        [one] Your admin token was revoked.
       *[other] Your { $count } admin tokens were revoked.
    }
report-secure-mailbox = First, change the password of your email account, because anyone who can read your email can use the sign-in codes that we send you.
report-ask-support = If you are asked for a second factor that you never added, or you find anything else unexpected, contact { $contact }.
report-factor-suspended = The method “{ $name }” was suspended.
report-key-unconfirmed = The passkey “{ $name }” no longer opens the admin console.
report-check-account = Sign in, then review your sign-in methods and your recent activity.
    .used-method = Sign in and check all your methods, MFA API keys and invitations, even the old ones. The intruder may have added some of them.
    .removed-method = The sign-in that you reported used a method that is no longer on your account. However, the intruder may have added other methods. Sign in and check all your methods, MFA API keys and invitations, even the old ones.

## Emails

mail-greeting = Hello { $name },
    .unnamed = Hello,
mail-colon = :
mail-footer = Sent to { $address } by { $host }.
    .service = Sent for { $service } by { $portal }.
mail-help = Need help? Contact { $contact }.
mail-unexpected = Not expecting this?
mail-method = Sign-in method
    .passkey = Passkey
    .app = Authenticator app
    .token = Hardware token
    .codes = Recovery codes
    .added-together = Added at the same time
    .added-just-before = Added less than a minute earlier
mail-contact = Contact { $contact }.
    .either = Ask { $person } or { $contact }.
    .urgent = Contact { $contact } now. Someone else may be using your account.
# A link follows this. Programs copy what follows “code:” or “key:”, so it must contain neither word.
mail-continue = Continue in your browser
mail-code = Enter this code:
    .subject = { $code } is your code
    .validity = The code is valid for { $duration }. You can use it once, and only in the browser where you requested it. Don’t share it with anyone.
    .service-heading = Your verification code
    .service-validity = The code is valid for { $duration }, and you can use it once. Don’t share it with anyone.
    .unexpected = Ignore this email. Someone may have mistyped their address.
mail-code-confirm-address = Confirm your email address
mail-code-sign-in = Sign in
mail-code-step-up = Confirm a change to your account
    .unexpected = Someone may be using a browser in which you are signed in. Sign in yourself, and sign out all other devices.
mail-code-change-address = Change your email address
mail-code-api-keys = Manage your MFA API keys
mail-code-disable-api-key = Disable an MFA API key
mail-api-key-prefix = MFA API key: { $prefix }…
mail-daily-limit = A service has reached its limit of email codes
    .new-browsers = { $service } has sent 80% of the email codes that it may send in a day. The rest are reserved for people who have signed in to the service before from the same browser.
    .all = { $service } has sent all the email codes that it may send in a day. For now, nobody can get a code to sign in to this service.
    .until = Limit resets: { $time }
    .note = An administrator can raise the limit in the admin console. First check whether strangers are abusing the service’s sign-in form.
mail-api-key-rotated = An MFA API key was rotated
    .text = The MFA API key below was rotated and no longer works. A new key, which begins with { $prefix }, takes its place. The users who were enrolled with the old key are being moved to the new key.
    .backups = Keep the old API secret for as long as backups from before this change exist. The users in those backups can only be decrypted with the old secret.
    .email-codes = The new key can’t send email codes until an administrator allows it to.
    .unexpected = Contact { $contact } now, because someone else may know your API secret. For the next 30 days, an administrator can use the old secret to give you back the users of your key.
mail-orphaned-api-keys = The MFA API keys of a former address were suspended
    .text = The MFA API keys below belong to an email address that is no longer linked to your account, so they have stopped working.
    .note = To use them again, contact { $contact }.
mail-departures = Check what depends on people who leave
    .text = When somebody’s access ends, the services and scripts that use their credentials stop, and so do their invitations. That affects these people:
    .disabled = { $address } was disabled
    .deleted = { $address } was deleted
    .end-date = { $address } has access until the end of { $day }
    .fact = { $label }: { $number }
    .api-keys = MFA API keys
    .app-passwords = App passwords in use
    .admin-tokens = Admin tokens
    .invitations = Open invitations
    .enrolling = Invited people who have no second factor yet, and lose access too
    .shared-accounts = Shared accounts
    .others = { $count ->
        [one] The same applies to { $number } more person.
       *[other] The same applies to { $number } more people.
    }
    .button = Show people
    .advice = To keep a service running, hand its MFA API key over to someone else, or give it someone else’s app password or admin token. Change the passwords of the shared accounts, which the page of a disabled person lists.
mail-role-alert = Access to the admin console has changed
    .granted = { $address } was given a role in the admin console.
    .key = { $address } can now open the admin console with another passkey.
    .enabled = The account of { $address } was enabled again.
    .extended = The account of { $address } was extended: its end date was moved to a later day or removed.
    .unlinked = The account of { $address } was unlinked from the directory. It will now stay active even if this person is removed from the directory.
    .role = Role: { $role }
    .actor = Changed by: { $name }
    .button = Show this person
    .unexpected = Disable the account of { $address }.
mail-api-key = Your MFA API key
    .text = You have { $hours } hours to activate this key:
    .note = When you activate the key, we show you its API secret. You will see the secret only once.
    .unexpected = Ignore this email. The key will be deleted.
mail-invitation = You are invited
    .subject = { $inviter } invited you to { $portal }
    .subject-unnamed = An administrator invited you to { $portal }
    .text = { $inviter } has invited you to { $portal }. One account signs you in to all your applications.
    .help-desk = { $inviter } from the help desk has invited you to { $portal }. One account signs you in to all your applications.
    .unnamed = An administrator has invited you to { $portal }. One account signs you in to all your applications.
    .no-applications = An administrator has invited you to { $portal }.
    .button = Accept invitation
    .validity = You can use the link once, until { $time }. Do not forward this email: anyone with the link can sign in as you.
mail-note = Note from { $author }
    .unnamed = Note from the administrator
mail-applications = You will have access to
    .more = and { $count } more
mail-reminder-factor = Add a second factor
    .text = An administrator asks you to protect your account with a passkey or an authenticator app.
    .needed = You need a passkey or an authenticator app to open { $application }.
    .needed-from = From { $date }, you need a passkey or an authenticator app to open { $application }.
mail-reminder-passkey = Add a passkey
    .text = An administrator asks you to protect your account with a passkey.
    .needed = You need a passkey to open { $application }.
    .needed-from = From { $date }, you need a passkey to open { $application }.
mail-app-password-expires = Your app password expires soon
    .text = When your app password “{ $name }” expires, the programs that use it will lose access. Create a new app password, and enter it in each of those programs.
    .button = Create app password
mail-admin-token-expires = Your admin token expires soon
    .text = When your admin token “{ $name }” expires, the programs that use it will lose access. Create a new token, and enter it in each of those programs.
    .button = Manage your tokens
mail-expires = Expires: { $time }
    .note = This is the only reminder.
mail-directory-alert = Changes from the directory are waiting for confirmation
    .text = The sync with your directory has found changes that could be a mistake, and is holding them until an administrator confirms them. In the meantime, people who have left may keep their access, and others may not get the access that they need.
    .waiting = Changes that are waiting: { $number }
    .button = Review the changes
    .reminder = You will get a reminder every day while the changes are held.
mail-backup-alert = Backups have been failing for a day
    .write = This portal has been unable to make a backup for at least a day. If its server failed now, you could lose the changes since the last backup.
    .upload = This portal has been unable to upload its backups for at least a day. If its server failed now, you could lose the changes since the last upload.
    .since = First failure: { $time }
    .button = Open the admin console
    .cause = To find the cause, run “sudo postern-admin doctor” on the server or “postern doctor” in its container, or forward this email to the person who operates it.
    .once = The portal keeps trying, but will not send you a reminder.
mail-restored = Check your account after a restore
    .text = This portal was restored from a backup. Any changes that you made to your account after { $as_of } may have been undone.
    .note = Sign in and open the Security page. Remove any sign-in methods that you no longer use, and add again any methods, recovery codes or app passwords that are missing. If you use the vault, check that your newest entries are still there.
mail-test = Test email
    .text = This is a test. If you can read it, the portal is able to send email.
    .button = Go to the portal

## Notification emails

notification-enrolled = A sign-in method was added to your account
    .text = You can now use the method below when you sign in.
    .caption = Added on { $time }
    .codes = If you were given recovery codes, keep them in a safe place. They let you sign in if you lose this method.
    .question = Didn’t add this method?
    .signed-out = Your other devices were signed out. Sign in there again, and confirm with this method.
notification-kept = A suspended sign-in method works again
    .text = The method below was reviewed on the Security page and kept, so you can sign in with it again.
notification-welcome = Your account is ready
    .subject = Welcome to { $portal }
    .text = You added your first sign-in method. Use it to sign in at { $host }.
notification-renamed = A sign-in method of your account was renamed
    .text = The sign-in method below was renamed. You can see its new name on your Security page.
notification-removed = A sign-in method was removed from your account
    .text = You can no longer sign in with the method below. Any other browsers that had signed in with it were signed out.
    .caption = Removed
notification-cloned = A passkey of your account may have been copied
    .text = We refused the passkey below, because someone may have copied it. A passkey has a signature counter that goes up with each use. This time the counter did not increase, which can happen when a copy is in use. Unless you know of another reason, remove the passkey from your account.
notification-became-synced = A passkey of your account can now be synced
    .text = Your password manager can now copy the passkey below to your other devices.
notification-vault-linked = Your passkey now unlocks a vault
    .text = The passkey below was set up to unlock a vault. If this was you, there is nothing to do. If it wasn’t, the passkey may have stopped unlocking your own vault, because a passkey can unlock only one vault. In that case, unlock your vault with the vault secret, and choose the passkey again in the vault’s settings.
notification-vault-unlinked = Your passkey no longer unlocks a vault
    .text = The passkey below no longer unlocks your vault, but you can still sign in with it. To unlock the vault, use the vault’s secret or another passkey.
notification-account-created = Your account was created
    .text = For now, anyone who can read your email can sign in to your new account. Add a passkey or an authenticator app to prevent that.
    .methods = Your new account has the following sign-in methods.
notification-signed-in = Someone signed in from a new browser
    .text = Someone signed in to your account from a browser that we don’t recognise. If this was you, there is nothing to do.
notification-stays-signed-in = This browser stays signed in until { $time }.
notification-codes-renewed = You have new recovery codes
    .text = New recovery codes were created for your account. Any older recovery codes no longer work.
notification-recovery-used = A recovery code was used
    .text =
        { $count ->
            [0] Your last recovery code has been used. Create new codes on the Security page.
            [one] You have { $count } recovery code left. Create new codes on the Security page.
           *[other] You have { $count } recovery codes left.
        }
notification-address-changed = The email address of your account was changed
    .text = Your account’s email address is now { $address }. Your other browsers and devices were signed out.
    .replaced = You can no longer sign in with the address that received this email. Your account now has a different address, which we have shortened here: { $address }. Your other browsers and devices were signed out.
notification-address-restored = The email address of your account was changed back
    .text = Your account has its earlier email address again ({ $address }), because someone at that address told us that they had not made the change. You can now sign in only with that address, and all devices were signed out.
notification-wrong-answers = Five failed attempts to sign in to your account
    .text = Someone failed the second step of signing in to your account five times in a row. If this wasn’t you, someone else can read your email or is using a browser where you are signed in. Change the password of your email account, and then select “This wasn’t me” below.
notification-factor-locked = A second factor of your account is locked
    .text = We locked the sign-in method below after too many failed attempts in a row. To unlock it, sign in with another method or a recovery code. If the attempts weren’t yours, change the password of your email account: someone else can read your email or is using a browser where you are signed in.
notification-application-locked = An application is locked for your account
    .text = Someone entered too many wrong codes while signing in to “{ $name }” as you. To unlock this application, sign in to the portal and choose it under “Your applications”.
    .unexpected = Someone may be trying to guess your codes. Tell { $contact } before you unlock the application.
notification-sessions-ended = Sessions of your account were ended
    .text = One or more devices were signed out of your account. To use your account on those devices, you need to sign in again.
notification-exported = The data of your account was exported
    .text = A copy of your account’s data was downloaded. The file contains your activity and the names of your sign-in methods, but nothing that can be used to sign in.
notification-deleted = Your account was deleted
    .text = Your account and its sign-in methods have been deleted. If you have a vault, it was not deleted. The portal’s audit log keeps its entries about you until they expire.
notification-reported = Everyone was signed out of your account
    .used-method = The reported sign-in used a method that still works, as the list above shows. Sign in and remove that method, or whoever has it can sign in again.
    .used-codes = The reported sign-in used one of your recovery codes, and the others still work. Sign in and create new recovery codes.
    .text = You, or someone who can read your email, selected “This wasn’t me” in one of our emails.
    .unconfirmed = Passkey (no longer opens the admin console)
    .suspended = { $kind } (suspended)
    .still-works = { $kind } (still works)
notification-key-approved = A passkey of your account was approved
    .text = Now that the passkey below is approved, you can use it to open applications that require a passkey.
    .confirmed = An administrator or the help desk confirmed that the passkey below is yours. If your account has an administrative role, this passkey now opens the admin console.
notification-console-passkey-confirmed = You have a new console passkey
    .text = The passkey below now opens the admin console. This change was confirmed with another of your passkeys.
notification-recovery-link-issued = A recovery link was created for your account
    .text = { $issuer } created a recovery link, so that you can get back into your account. They will give you the link, or read you a temporary access code that you can use instead.
    .help-desk = { $issuer } from the help desk created a recovery link, so that you can get back into your account. They will give you the link, or read you a temporary access code that you can use instead.
    .unnamed = An administrator created a recovery link, so that you can get back into your account. They will give you the link, or read you a temporary access code that you can use instead.
    .note = The link is valid for 24 hours, and you can use it once. We never send it by email.
notification-recovery-link-redeemed = Your account was recovered
    .stopped = We have blocked what the intruder may have created since adding that method. Invitations and recovery links from that period no longer work, and MFA API keys from that period are suspended until you review them. Check your older API keys too, because the intruder may have had access earlier.
    .text = { $issuer } created a recovery link for you. The link has now been used to sign in to your account.
    .help-desk = { $issuer } from the help desk created a recovery link for you. The link has now been used to sign in to your account.
    .unnamed = An administrator created a recovery link for you. The link has now been used to sign in to your account.
    .subject = Your { $portal } account was recovered
    .note = All your other devices were signed out, and any app passwords were removed.
    .intruder = You told us that someone else had added a sign-in method to your account.
    .intruder-at = You told us that someone else had added a sign-in method to your account. The earliest method that you reported was added on { $time }.
notification-address-released = A former email address of your account was released
    .text = Your former address { $name } is no longer reserved for your account, so it can now be used for a new account.
notification-reset = The second factors of your account were removed
    .text = Your passkeys, authenticator apps, hardware tokens and recovery codes were removed, and all your devices were signed out. If you had any of these methods, ask { $contact } for a recovery link to sign in again.
notification-unblocked = Your account was unlocked
    .text = You can try to sign in again. Earlier failed attempts no longer count against your account.
notification-app-password-created = An app password was created for your account
    .text = Any program that has the new app password “{ $name }” can now open applications as you.
notification-admin-token-created = An admin token was created for your account
    .text = Any program that has the new admin token “{ $name }” can now use the admin API on your behalf.
notification-app-password-removed = An app password of your account was removed
    .text = The app password “{ $name }” no longer works. Any program that used it needs a new app password.
notification-used = Your account was used
notification-digest = More changes to your account
    .text = To avoid sending you too many emails, we have summarised what happened in your account since our last one:
    .stays = At least one of these browsers stays signed in until { $time }.
notification-occurrences =
    { $count ->
        [one] { $title }: once
       *[other] { $title }: { $count } times
    }
notification-when = When: { $time }
notification-period = { $since } to { $until }
notification-from = From: { $source }
notification-provider = Passkey provider (not verified): { $name }
notification-admin = an administrator or the help desk
notification-and-others = { $networks }, and others
notification-not-me = This wasn’t me
    .effect = The link lets you sign out all devices and suspend recently added sign-in methods. You can use it once in the next { $days } days.
    .restore = The link also lets you change your account back to this email address.
notification-sign-in = Sign in
notification-open-applications = Open your applications

## Organisations: what people see

role-administrator = Administrator
role-help-desk = Help desk
role-auditor = Auditor
invitation-intro = You are invited to join { $portal } as { $address }.
    .inviter = { $inviter } has invited you to join { $portal } as { $address }.
notification-role-changed = Your administrative role has changed
    .granted = Your account now has this role: { $role }.
    .revoked = Your account no longer has an administrative role.
notification-set-up = You are the administrator of { $portal }
    .text = You created the first administrator’s account with the set-up link. Your passkey opens the admin console.
    .button = Open the admin console
notification-api-key-received = An MFA API key was handed over to you
    .text = You now own the MFA API key that starts with { $prefix }. Its former owner still knows the API secret, so rotate the key to get a new secret.
    .button = Show your API keys
notification-api-key-created = An MFA API key was created
    .text = Your account has a new MFA API key, which starts with { $prefix }.
notification-token-assigned = A hardware token was assigned to you
    .text = The hardware token with the serial number { $serial } is now yours. Before you can sign in with it, you need to confirm it by entering two of its codes.
    .button = Confirm your token
hardware-token-name = Token { $serial }

## Imported files. Names of columns and fields are not translated.

import-line = Line { $line }
import-column = Column { $number }
import-invalid-value = The value of “{ $field }” is missing or invalid.
import-empty = The file has no entries.
import-too-many = The file has more than { $count } entries. Split it into smaller files.
import-too-many-cells = The row has more values than the file has columns.
import-too-many-columns = The row has more than { $count } values. Delete the columns that are not needed.
import-not-utf-8 = The text is not UTF-8, so some characters would be lost. Save the file as UTF-8 and try again. In Excel, choose the file type “CSV UTF-8”.
import-open-quote = A quotation mark is opened and never closed.

totp-secret =
    .form = Enter the secret or an otpauth:// link. A secret contains only the letters A to Z and the digits 2 to 7. Check that you copied all of it.
    .length = A secret has 16 to 205 characters. Check that you copied all of it.
    .counter = This secret creates counter-based codes (HOTP). Use a secret for time-based codes.
    .type = This secret creates a special type of code, such as Steam Guard codes. Use a secret for standard time-based codes.
    .export = This link contains several secrets. Enter a single secret, or its link.
    .name = The issuer or account name in the link is longer than 200 characters.
    .algorithm = The link uses an algorithm other than SHA1, SHA256 or SHA512.
    .digits = The secret’s codes must have 6, 7 or 8 digits.
    .period = The secret’s codes must be valid for 15 to 255 seconds.
