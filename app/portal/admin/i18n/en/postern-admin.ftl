## Imported files. Names of columns and fields are not translated.

import-no-address-column = The list has no column with email addresses. In its first line, name that column “email”.
import-no-address = The email address is missing.
import-invalid-address = “{ $value }” is not a valid email address.
import-lost-letters = “{ $value }” contains a question mark, which probably replaced a letter such as é when the file was exported. Export the file again as UTF-8. In PowerShell, add -Encoding UTF8.
import-invalid-user-name = “{ $value }” cannot be in the column “username”. A user name has up to 20 letters (a–z), digits, dots, dashes and underscores.
import-invalid-language = “{ $value }” is not one of Postern’s languages. Use en, fr or de, or leave the cell empty.
import-date-with-time = “{ $value }” has a time of day, but no time zone. Write only the last day of access, like 2030-03-31.
import-misspelt-column = The column “{ $column }” seems to limit access, but Postern would not read it. Put its values in a single column named “{ $name }”, or delete it.
import-unknown-status = The status “{ $value }” is unknown. Use “active” or “suspended”, or delete the column.
import-too-large = The file is larger than { $mebibytes } MiB. Split it into smaller files.
import-date-ambiguous = “{ $value }” could mean more than one date, because the column does not show whether the day, the month or the year comes first. Write the dates like 2030-03-31.
import-dates-mixed = “{ $value }” cannot be read, because the dates in its column do not all have day, month and year in the same order. Write the dates like 2030-03-31.
import-invalid-group = “{ $name }” is not a group name. A name has up to 32 letters (a–z), digits, dots, dashes and underscores, and no spaces.
    .in-list = “{ $name }” is not a group name. A name has up to 32 letters (a–z), digits, dots, dashes and underscores, and no spaces. Separate groups with commas.
import-skipped-inactive = Skipped, because the list shows that the person is inactive, on leave or has left.
import-skipped-no-address = Skipped, because the person has no email address.
import-skipped-has-role = Skipped, because the person has an administrative role. To change their account, open their page in the console.
import-skipped-has-account = Skipped, because the person already has an account. That account is unchanged.
import-groups-given = The invited people are in these groups: { $groups }
import-groups-created = New groups, which were created: { $groups }
import-groups-removed = People who were invited again lost these groups, which only their earlier invitation included: { $groups }
import-external = These addresses are not at your organisation’s domains, so check their spelling: { $addresses }
import-random-user-names = People who get a randomly generated user name: { $count }. To choose their user names yourself, fill in the “username” column of the file. You can also change a user name on the person’s page, until they first sign in.
import-ignored-columns = Ignored columns: { $columns }
import-more-entries = and { $count } more
import-listed-before = “{ $value }” is already listed ({ $place }).
import-name-in-list = Somebody else in the list gets the user name “{ $name }” ({ $place }). Choose another user name.
import-address-reserved = This email address is reserved, because another account used to have it. To use the address anyway, first release it in the admin console or with “postern accounts release-address”.
import-name-taken = The user name is taken.
import-more-problems = Further problems: { $count }
address-list-too-long = The list is too long. Paste up to { $count } addresses, or import a file.
address-list-unreadable = “{ $value }” cannot be read. Write ada@example.org or Ada King <ada@example.org>. If this is a table, name its columns in the first line, such as “email” and “name”.
address-list-with-name = When you invite several people at once, leave the name and the user name empty.

## Admin console

admin-reason-disabled = The account is disabled.
admin-invitation-report = Invited: { $count }.
    .already-invited = Already invited: { $count }.
    .have-account = Already have an account: { $count }.
    .inactive = Inactive or without an address: { $count }.
admin-refusal-forbidden = You do not have permission to do this.
admin-refusal-not-with-token = An admin token cannot grant a role. It can disable an account that has a role, but cannot change such an account in any other way. Use the console or the command line instead.
admin-refusal-own-account = You cannot do this to your own account here. Use your own Security or Profile page, use the command line, or ask another administrator.
admin-refusal-no-account = There is no such account.
admin-refusal-ambiguous = Several accounts have or had this address. Name the account by its user name or its ID instead.
admin-refusal-former-address = This email address used to belong to an account, but no longer does. To change that account, enter its user name or its current address instead.
admin-refusal-unknown-approval-code = This approval code does not match any of the person’s passkeys. Ask the person to read the code to you again.
admin-refusal-no-invitation = This address has no invitation.
admin-refusal-administrators-invitation = An administrator sent this invitation. You can resend it, but only an administrator can change or revoke it.
admin-refusal-outside-address = You can invite only addresses that are at your organisation’s domains and contain no “+”. Ask an administrator to invite this person.
admin-refusal-forbidden-columns = Only an administrator can give people groups or user names. Remove the columns “groups” and “username” from the file, or ask an administrator to import it.
admin-refusal-no-api-key = There is no such API key.
admin-refusal-api-key-ended = This API key was disabled or rotated, so it cannot be resumed or changed.
admin-refusal-api-key-rotating = This API key is being rotated, and Postern has not yet moved all of the service’s users from the old key to the new key. Finish the rotation first.
admin-refusal-api-key-owner-disabled = The account of the key’s owner is disabled. First enable that account, or hand the key over to someone else.
admin-refusal-api-key-recipient = Choose an active person who has verified their email address.
admin-refusal-api-key-same-owner = This person already owns the API key. Choose someone else.
admin-refusal-service-name = Enter a service name of up to { $max } characters, without a link or a domain.
admin-refusal-daily-limit = Enter a daily limit from 0 to { $max }.
admin-refusal-too-many-api-keys = This person already has as many API keys as one person can have. Choose someone else.
admin-refusal-end-date = “{ $value }” is not a valid end date. Enter a date such as 2030-03-31.
    .missing = Enter the end date with its day, month and year.
    .in-past = The end date must not be in the past. To end access now, disable the account.
    .own = You cannot extend or remove your own end date. Ask another administrator.
    .passed = The end date of this account has passed. Change or remove it, then enable the account.
    .role = This person has a role, so you cannot change their end date with an invitation. Change the end date on their account instead.
admin-refusal-last-administrator = This is the last administrator. The portal must always have an administrator who has no end date. First make someone else an administrator, and confirm their console passkey.
admin-refusal-name-from-directory = This name comes from the directory. Change it there.
admin-refusal-disabled-by-directory = This account is disabled because of the person’s entry in the directory. Enable the person in the directory, or first unlink the account from the directory.
admin-refusal-still-in-directory = This person is still enabled in the directory. Remove them from the directory first, or disable their Postern account instead.
admin-refusal-too-many-emails = Too many invitations or reminders were sent to this mailbox. You can try again after { $time }.
admin-refusal-too-many-unlocks = This account has already been unlocked three times within 24 hours. Ask an administrator to unlock it, or try again after { $time }.
admin-refusal-too-many = An account can be in at most 32 groups.
admin-refusal-invalid-file = Nothing was saved. Correct these problems, then try again:
admin-refusal-interrupted = Postern stopped at { $entry }. Everything before that in the list was done: { $done } of { $total }. To finish, submit the same list again. Postern skips what is already done.
    .outage = The store failed, so Postern cannot tell whether these were saved: { $entries }
    .done = Done: { $entries }
    .not-done = Not done: { $entries }
admin-refusal-address-taken = An account with this address already exists.
admin-refusal-address-not-reserved = This address is not reserved, so there is nothing to release.
admin-refusal-other = The request was refused ({ $code }).
admin-refusal-changed-since-preview = Nothing was saved, because something has changed since the preview, and the result would now be different. Check the changes again.
admin-refusal-no-group = There is no group { $name }. Check the name, or create the group first.
admin-refusal-group-name = The group { $name } exists already.
admin-refusal-too-many-groups = There can be at most { $count } groups.

## Departures

departure-stays-signed-in = { $people ->
        [one] Postern cannot sign the person out of { $names }, because back-channel logout is not set up there. They may stay signed in until you end their sessions in each application yourself.
       *[other] Postern cannot sign these people out of { $names }, because back-channel logout is not set up there. They may stay signed in until you end their sessions in each application yourself.
    }
departure-knows-passwords = { $people ->
        [one] The person gets no more codes for these shared accounts, but may know their passwords, so change those: { $names }.
       *[other] These people get no more codes for these shared accounts, but may know their passwords, so change those: { $names }.
    }
departure-applications = { $people ->
        [one] They lose access to { $names }.
       *[other] Between them, they lose access to { $names }.
    }
departure-groups = { $people ->
        [one] They are removed from { $names }.
       *[other] Between them, they are removed from { $names }.
    }
departure-sessions = { $count ->
        [one] { $number } session ends.
       *[other] { $number } sessions end.
    }
departure-app-passwords = These app passwords were used lately, so the programs that use them stop working: { $names }.
departure-admin-tokens = These admin tokens are revoked, so the programs that use them stop working: { $names }.
departure-invitations = { $count ->
        [one] { $number } open invitation that they sent stops working. The invited person keeps their name and groups, and can be invited again.
       *[other] { $number } open invitations that they sent stop working. The invited people keep their names and groups, and can be invited again.
    }
departure-enrolling = These people accepted an invitation from them but have not added a second factor yet, so their accounts are disabled until someone enables them: { $names }.
departure-recovery-links = Any recovery links that they issued stop working.
departure-knows-secrets = They entered the TOTP secrets of these shared accounts, and could still compute the codes, so replace those secrets: { $names }.
