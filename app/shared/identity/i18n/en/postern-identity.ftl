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

recovery-ask-for-link = Your account has no usable second factor, and an email code is not enough. Contact { $contact } for a recovery link.

## “This wasn’t me” reports

report-sessions-ended =
    { $count ->
        [0] Nobody was signed in. All sign-ins in progress were ended.
        [one] One session and all sign-ins in progress were ended.
       *[other] { $count } sessions and all sign-ins in progress were ended.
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
report-secure-mailbox = Secure your mailbox first: change its password. Anyone who can read it can use your codes.
report-ask-support = If signing in asks for a second factor that isn’t yours, or you find anything unexpected, contact { $contact }.
report-factor-suspended = “{ $name }” was suspended.
report-key-unconfirmed = “{ $name }” is no longer a console passkey.
report-check-account = Sign in, then review your methods and recent activity.
    .used-method = Sign in and check all your methods, MFA API keys and invitations, however old they are. Whoever signed in may have added some of them.
    .removed-method = The reported sign-in used a method that has since been removed, and whoever signed in may have added others. Sign in and check all your methods, MFA API keys and invitations, however old they are.

## Emails

mail-greeting = Hello { $name },
    .unnamed = Hello,
mail-footer = Sent to { $address } by { $host }.
    .service = Sent for { $service } by { $portal }.
mail-help = Need help? Contact { $contact }.
mail-unexpected = Not expecting this?
mail-method = Sign-in method
    .passkey = Passkey
    .app = Authenticator app
    .token = Hardware token
    .codes = Recovery codes
mail-contact = Contact { $contact }.
    .either = Ask { $person } or { $contact }.
    .urgent = Contact { $contact } now. Someone else may be using your account.
# A link follows this. Programs copy what follows “code:” or “key:”, so it must contain neither word.
mail-continue = Continue in your browser
mail-code = Enter this code:
    .subject = { $code } is your code
    .validity = The code works once, for { $duration }, and only in the browser where you requested it. Don’t share it with anyone.
    .service-validity = The code works once, for { $duration }. Don’t share it with anyone.
    .unexpected = Ignore this email. Someone may have mistyped their address.
mail-code-confirm-address = Confirm your email address
mail-code-sign-in = Sign in
mail-code-step-up = Confirm a change to your account
mail-code-change-address = Change your email address
mail-code-api-keys = Manage your MFA API keys
mail-code-disable-api-key = Disable an MFA API key
mail-api-key-prefix = MFA API key: { $prefix }…
mail-daily-limit = A service has reached its limit of email codes
    .new-browsers = { $service } has used four fifths of its daily limit. Only browsers that have signed in to it before still get codes.
    .all = { $service } has used all of its daily limit. Nobody gets a code from it.
    .until = Until: { $time }
    .note = An administrator can raise the limit in the admin console. First check whether strangers are abusing the service’s sign-in form.
mail-api-key-rotated = An MFA API key was rotated
    .text = The key below has stopped working. Its users move to the key that begins with { $prefix }.
    .backups = Keep the old secret for as long as there are backups from before now. Without it, their users cannot be read.
    .email-codes = The new key sends no email codes until an administrator allows them.
    .unexpected = Contact { $contact } now, because your secret may have leaked. For 30 days, they can get the users back with the old secret.
mail-orphaned-api-keys = The MFA API keys of a former address were suspended
    .text = That address is no longer linked to your account, so these keys have stopped working.
    .note = To use them again, contact { $contact }.
mail-role-alert = Access to the admin console has changed
    .granted = { $address } was given a role.
    .key = { $address } has another console passkey.
    .enabled = The account of { $address } was enabled again.
    .extended = The account of { $address } was extended.
    .unlinked = The account of { $address } was unlinked from the directory, which can no longer disable it.
    .role = Role: { $role }
    .actor = Changed by: { $name }
    .button = Show this person
    .unexpected = Disable the account of { $address }.
mail-api-key = Your MFA API key
    .text = You have { $hours } hours to activate this key:
    .note = We then show you its API secret, once.
    .unexpected = Ignore this email. The key will be deleted.
mail-invitation = You are invited
    .subject = { $inviter } invited you to { $portal }
    .subject-unnamed = An administrator invited you to { $portal }
    .text = { $inviter } has invited you to { $portal }. One account signs you in to all your applications.
    .help-desk = { $inviter } from the help desk has invited you to { $portal }. One account signs you in to all your applications.
    .unnamed = An administrator has invited you to { $portal }. One account signs you in to all your applications.
    .no-applications = An administrator has invited you to { $portal }.
    .button = Accept invitation
    .validity = The link works once, until { $time }. Do not forward this email: anyone with the link can sign in as you.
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
    .text = Programs that use “{ $name }” will lose access. Create a new app password, and enter it in each of them.
    .button = Create app password
mail-admin-token-expires = Your admin token expires soon
    .text = Programs that use “{ $name }” will lose access. Create a new token, and enter it in each of them.
    .button = Manage your tokens
mail-expires = Expires: { $time }
    .note = This is the only reminder.
mail-backup-alert = Backups have been failing for a day
    .write = This portal has been unable to make a backup for at least a day. If its server failed now, you could lose the changes since the last backup.
    .upload = This portal has been unable to upload its backups for at least a day. If its server failed now, you could lose the changes since the last upload.
    .since = First failure: { $time }
    .button = Open the admin console
    .cause = To find the cause, run “sudo postern-admin doctor” on the server or “postern doctor” in its container, or forward this email to the person who operates it.
    .once = The portal keeps trying, but will not send you a reminder.
mail-restored = Check your account after a restore
    .text = This portal was restored from a backup. Your changes after { $as_of } may have been undone.
    .note = Under Security, remove methods you no longer use. Add any missing methods, recovery codes and app passwords. If you use the vault, check its newest entries.
mail-test = Test email
    .text = Emails from this portal are delivered.
    .button = Go to the portal

## Notification emails

notification-enrolled = A sign-in method was added to your account
    .text = You can now use this method when you sign in.
    .caption = Added on { $time }
    .codes = If you got recovery codes, keep them safe in case you lose this method.
    .question = Didn’t add this method?
notification-welcome = Your account is ready
    .subject = Welcome to { $portal }
    .text = You added your first sign-in method. Use it to sign in at { $host }.
notification-renamed = A sign-in method of your account was renamed
    .text = Your Security page shows its new name.
notification-removed = A sign-in method was removed from your account
    .text = This method no longer works. Other browsers that used it were signed out.
    .caption = Removed
notification-cloned = A passkey of your account may have been copied
    .text = We refused this passkey because its signature counter did not increase. Unless you can explain that, remove the passkey.
notification-became-synced = A passkey of your account can now be synced
    .text = Your password manager can now copy this passkey to your other devices.
notification-vault-linked = Your passkey now unlocks a vault
    .text = A passkey unlocks only one vault. If this wasn’t you, unlock your own vault with its secret, and choose the passkey again in the vault’s settings.
notification-vault-unlinked = Your passkey no longer unlocks a vault
    .text = You can still sign in with this passkey. To unlock the vault, use its secret or another passkey.
notification-account-created = Your account was created
    .text = Until it has a second factor, access to this mailbox is enough to sign in.
    .methods = The following sign-in methods were saved to it.
notification-signed-in = Someone signed in from a new browser
    .text = If this was you, there is nothing to do.
notification-codes-renewed = You have new recovery codes
    .text = Any older codes no longer work.
notification-recovery-used = A recovery code was used
    .text =
        { $count ->
            [0] It was the last one. Create new codes on the Security page.
            [one] You have { $count } code left. Create new codes on the Security page.
           *[other] You have { $count } codes left.
        }
notification-address-changed = The email address of your account was changed
    .text = The new address is { $address }. All other sessions have ended.
    .replaced = The new address is { $address }. You can no longer sign in with the old one.
notification-address-restored = The email address of your account was changed back
    .text = It is { $address } again, because someone there reported the change. Only that address signs you in, and all sessions have ended.
notification-wrong-answers = Five failed attempts to sign in to your account
    .text = Someone gave five wrong answers in a row for a second factor. If this wasn’t you, someone else can read your email or use one of your sessions: change your mailbox password, and secure your account.
notification-factor-locked = A second factor of your account is locked
    .text = This second factor got too many wrong answers in a row. To unlock it, sign in with another method or a recovery code. If this wasn’t you, someone else can read your email or use one of your sessions: change your mailbox password.
notification-application-locked = An application is locked for your account
    .text = Too many wrong codes were entered in your name for “{ $name }”. To unlock it, sign in and choose it under “Your applications”.
    .unexpected = Someone may be guessing your codes. Before you unlock it, tell { $contact }.
notification-sessions-ended = Sessions of your account were ended
    .text = Signed-in browsers must sign in again.
notification-exported = The data of your account was exported
    .text = The file contains the names of your sign-in methods and your activity, but no secrets.
notification-deleted = Your account was deleted
    .text = All its data has been deleted, too.
notification-reported = Everyone was signed out of your account
    .used-method = The reported sign-in used this method, which still works: { $kind }, added on { $time }. Sign in and remove it, or whoever has it can sign in again.
    .used-codes = The reported sign-in used one of your recovery codes, and the others still work. Sign in and create new recovery codes.
    .text = Someone used the “This wasn’t me” link in one of our emails.
    .caption = Suspended
    .unconfirmed = The passkey added on { $time } is no longer a console passkey.
notification-key-approved = A passkey of your account was approved
    .text = This passkey now opens applications that need a passkey.
    .confirmed = An administrator or the help desk confirmed that this passkey is yours. If you have a role, it is now a console passkey.
notification-console-passkey-confirmed = You have a new console passkey
    .text = This passkey now opens the admin console. It was confirmed with another of your passkeys.
notification-recovery-link-issued = A recovery link was created for your account
    .text = { $issuer } created the link, and will give it to you or read out its access code.
    .help-desk = { $issuer } from the help desk created the link, and will give it to you or read out its access code.
    .unnamed = An administrator created the link, and will give it to you or read out its access code.
    .note = The link works once, for 24 hours. We never send it by email.
notification-recovery-link-redeemed = Your account was recovered
    .stopped = Someone else added a method on { $time }. Any invitations and recovery links that your account has issued since then no longer work. Any MFA API keys created since then are suspended until you review them. Check the older ones too, because the intruder may have used another method before.
    .text = { $issuer } created a recovery link for you. It has now been used.
    .help-desk = { $issuer } from the help desk created a recovery link for you. It has now been used.
    .unnamed = An administrator created a recovery link for you. It has now been used.
    .subject = Your { $portal } account was recovered
    .note = All your other devices were signed out, and any app passwords were removed.
notification-address-released = A former email address of your account was released
    .text = { $name } can now be used for a new account.
notification-reset = The second factors of your account were removed
    .text = All sessions have ended. If you had a second factor, ask { $contact } for a recovery link.
notification-unblocked = Your account was unlocked
    .text = Earlier failed attempts no longer count.
notification-app-password-created = An app password was created for your account
    .text = Programs can now open applications in your name with “{ $name }”.
notification-admin-token-created = An admin token was created for your account
    .text = Programs can now use your role with “{ $name }”.
notification-app-password-removed = An app password of your account was removed
    .text = Programs that use “{ $name }” need a new one.
notification-used = Your account was used
notification-digest = More changes to your account
    .text = This has happened since our last emails:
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
    .effect = The link lets you sign out everywhere and suspend new sign-in methods. It works once, for { $days } days.
    .restore = It can also restore this email address.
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
notification-api-key-received = An MFA API key was handed over to you
    .text = It starts with { $prefix }. Its former owner still knows the secret, so replace it with a new key.
    .button = Show your API keys
notification-api-key-created = An MFA API key was created
    .text = It starts with { $prefix }.
notification-token-assigned = A hardware token was assigned to you
    .text = Its serial number is { $serial }. Confirm it before you use it.
    .button = Confirm your token
hardware-token-name = Token { $serial }

## Imported files. Names of columns and fields are not translated.

import-line = Line { $line }
import-column = Column { $number }
import-invalid-value = The value of “{ $field }” is missing or invalid.
import-empty = The file has no entries.
import-too-many = The file has more than { $count } entries. Split it.
import-too-many-cells = The row has more values than the file has columns.
import-too-many-columns = The row has more than { $count } values. Delete the columns that are not needed.
import-not-utf-8 = The text is not UTF-8, so characters would be lost. Save it as UTF-8. In Excel, choose “CSV UTF-8”.
import-open-quote = A quotation mark is opened and never closed.
