## Page layout

layout-title = { $page } · { $portal }
layout-title-refused = Error: { $page } · { $portal }
layout-description = { $portal }: sign in with a second factor.
layout-skip = Skip to main content
layout-home = { $portal }, home
layout-menu = Menu
layout-nav = Main
layout-account-nav = Account
layout-walkthrough = Walkthrough
layout-vault = Vault
layout-quorum = Quorum
layout-api-keys = MFA API keys
layout-api = API
layout-install = Install
layout-sign-in = Sign in
layout-applications = Applications
layout-account-home = Home
layout-security = Security
layout-activity = Activity
layout-profile = Profile and data
layout-account-menu = { $name }: account menu
layout-support = Need help? Contact { $contact }
layout-sign-out = Sign out
layout-footer = About
layout-api-reference = API reference
layout-language = Language
layout-copy = Copy: { $name }
layout-copied = Copied
layout-not-copied = Couldn’t copy. Select the text and copy it yourself.
code-panel-left = New code in { $time }
    .elapsed = This code has expired.
layout-created = Created at { $origin } on { $day }
layout-demo = Demo
layout-demo-company = Sample company
layout-demo-text = Demo: codes appear in the { $outbox } and the { $authenticator }. No email is sent.
    .outbox = outbox
    .authenticator = demo authenticator

## Error pages

error-continue = Continue
error-home = Go to the home page
error-begin = Start a new session
error-sign-in = Sign in again
error-use-passkey = Sign in with a passkey
error-try-again = Try again
error-open-again = Open the page again
error-reference = Reference: { $reference }
error-support = If you need help, contact { $contact }.
error-wait = Try again in { $duration }.
error-not-found = Page not found
    .text = Check the address for typing mistakes.
error-cross-origin = This request did not come from this portal
    .text = The form was sent by another site or program, so we ignored it. Open the page on this portal and try again.
error-unreadable = We could not read this form
    .text = Open the page again and fill in the form.
error-too-large = The form contains too much data
    .text = Shorten your text and try again.
error-file-too-large = The file is too large
    .text = Postern reads files of up to { $mebibytes } MiB. Choose a smaller file, or split a long list into several files.
error-already-submitted = You have already submitted this form
    .text = Open the page again to see the result.
error-page-too-old = This page is too old
    .text = Your form was not accepted, because you opened the page more than an hour ago. Nothing was changed. Open the page again and repeat what you did.
error-session-expired = Your session has ended
    .text = A session lasts { $lifetime }. Everything you set up in it has been deleted from the portal. Any passkey or authenticator app entry that you added is still on your device, but no longer works. Delete the passkey in your password manager or your security key’s settings, and the entry in your authenticator app.
error-signed-out = You are signed out
    .text = You are signed out automatically after { $idle } without activity, and after { $lifetime } at the latest.
    .stay = If you chose to stay signed in, the session ends after { $stay } instead.
    .factor-added = A passkey, an authenticator app or a token was added to your account in another browser. Sign in again, and confirm with that method.
    .factor-removed = A sign-in method that you used in this browser was removed from your account.
    .address-changed = The email address of your account was changed. If that wasn’t you, read the email that we sent to your previous address.
    .elsewhere = This browser was signed out from another of your devices, or by an application.
    .secured = Your account was secured with “This wasn’t me” or a recovery link, which signs out every device.
    .admin = An administrator or the help desk has signed this browser out.
    .disabled = Your account is disabled, or has reached its end date.
    .deleted = Your account was deleted.
error-ended = You ended this session
    .text = Everything you set up in the session has been deleted from the portal. Any passkey or authenticator app entry that you added is still on your device, but no longer works. Delete the passkey in your password manager or your security key’s settings, and the entry in your authenticator app.
error-rate-limited = Too many requests
    .text = Your network sent too many requests in a short time.
error-internal = Something went wrong
    .text = This is our fault, and nothing was saved. If it happens again, report it with the reference below.
error-unavailable = The service is temporarily unavailable
    .text = Your last change may not have been saved.
error-closed = This portal is closed for now
    .text = Its database has lost recent changes, so nobody can sign in until the person who runs the portal has repaired it.
error-busy = The service is busy
    .text = We could not handle your request, so nothing was saved. If you were signing in, this does not count as a failed attempt.
link-open = Open your link
    .text = Copy the whole link that you were sent, and paste it here.
    .no-script = Did you open a link to get here? JavaScript is off, so copy the whole link and paste it below.
    .label = Link
    .submit = Open link
error-demo-link = Open this demo with its link
    .text = Postern prints a new link in the terminal each time the demo starts. If somebody else runs this demo, ask them for the link.
error-demo-not-shared = This demo is not shared
    .text = You reached this demo through a proxy or a tunnel. To allow that, restart the demo with this command, and open the link that it prints.
error-other-host = This portal has a different address
error-answers-at = This portal answers at { $origin }.
error-go-to = Go to { $origin }

## Refused forms

refusal-try-in = Try again in { $time }.
    .elapsed = You can try again now.
refusal-missing = A field is empty.
    .text = Fill it in and send the form again.
refusal-malformed = That is not a valid code.
    .text = A code has 6 or 8 digits. If your hardware token types the code for you and you see symbols instead of digits, switch your keyboard layout to English.
refusal-wrong = That code is not correct.
    .text = Check it and try again.
refusal-used = That code has already been used.
    .text = Each code works once. Use the next one.
refusal-throttled = Too many wrong attempts.
refusal-locked = This method is locked after too many wrong attempts.
    .text = To unlock it, use another sign-in method or a recovery code, or contact { $contact }.
refusal-exists = You have already added this method.
    .text = To set it up again, first remove the existing method.
refusal-bad-name = That name can’t be used.
    .text = Use 1 to 40 characters on one line. If you pasted the name, try typing it, because it may contain invisible characters.
refusal-no-name = Enter a name.
refusal-used-name = Another of your methods has that name.
    .text = Choose a different name, so that you can tell them apart.
refusal-cloned = This passkey was refused because there may be a copy of it.
    .text = Use another method, then remove this passkey.
refusal-unknown-key = That passkey is not registered here.
    .text = Use another passkey, or register this one.
refusal-address-of-account = You are signed in with a different email address.
    .text = To use the address that you entered, sign out first.
refusal-session-ended = Your session has ended.
    .text = Sign in again.
refusal-too-many-keys = You can’t register another passkey.
    .text = You have reached the limit. Remove one of your passkeys first.
refusal-too-many-challenges = You have used passkeys too often in a short time.
refusal-too-many-changes = You have done this too often in a short time.
    .text = Try again in { $duration }.
refusal-step-up = Confirm it’s you first.
    .text = Use one of your sign-in methods, then try again.
refusal-too-many-sessions = Too many sessions were started from your network.
    .text = Try again in { $duration }.
refusal-key-too-late = That request for your passkey has expired.
    .text = You have { $lifetime } to use your passkey, and each request works only once. Try again.
refusal-key-of-other-site = Your passkey was used for a different site.
    .text = Check that you are using the correct address of this portal, then try again.
refusal-key-unsupported = This passkey is not supported.
    .text = Use another device.
refusal-key-backup-withdrawn = This passkey can no longer be synced, so it was refused.
    .text = The passkey used to report that it could be synced between devices, and we don’t accept a change to that. Use another method, then remove this passkey and add it again.
refusal-key-untouched = You did not touch your security key.
    .text = Try again, and touch it when it blinks.
method-added-on = Added on { $time }
refusal-key-unverified = This passkey can’t sign you in on its own yet.
    .text = Sign in with an email code first, and use this passkey as the second step. If the passkey asks for your PIN, fingerprint or face in that step, you won’t need the email code next time.
refusal-key-signature = Your passkey’s signature is not valid.
    .text = Try again, or use another passkey.
refusal-key-malformed = We could not read the response from your passkey.
    .text = Try again. If it keeps happening, use another browser or passkey.

## Session

session-browser-unknown = Unknown browser
method-added = Added { $time }
    .in = Added { $time } in { $browser }
method-used = Used { $time }
    .in = Used { $time } in { $browser }
    .never = Not used yet

## Session levels

level-email = Email code
level-second-factor = Second factor
level-passkey = Passkey

## Factors

factor-unknown-name = Another method
factor-unknown-requirement = a method that this version of the portal does not support

## Walkthrough: save to an account

save-account-exists = An account with this email address already exists.
    .text = Sign in to that account, and set up your sign-in methods again there.
save-account-sign-up-closed = New accounts are by invitation only.

## Email code

email-code-resend-in = You can request a new code in { $time }.
    .elapsed = You can request a new code now.
email-code-not-an-address = That is not an email address.
    .text = Enter an address with a name, an @ and a domain, such as ada@example.org.
email-code-not-ascii = Many mail servers do not accept some of the characters in that address.
    .text = Use an address with only the letters a to z, digits and common punctuation before the @.
email-code-address-too-long = That address is too long.
    .text = An address has at most 254 characters, and at most 64 before the @.
email-code-expired = That code has expired.
    .text = A code is valid for { $lifetime }. Send a new one.
email-code-invalidated = That code can no longer be used.
    .text = A wrong code was entered { $attempts } times. Send a new code.
email-delayed = Emails are delayed.
    .text = There is a problem with our mail server. We will keep trying to send your email.
email-code-sent-too-soon = Wait a moment before you request another code.
email-code-too-many-to-address = Too many emails were sent to this address.
email-code-too-many-from-network = Too many codes were requested from your network.
email-code-too-many-from-network-to-address = Too many codes for this address were requested from your network.
email-code-too-many-from-browser = Too many codes for this address were requested from this browser.
email-code-too-many-of-portal = This portal has reached its limit for emails.
email-code-try-later = Try again in { $time }.
    .elapsed = You can try again now.
email-code-try-later-or-other-network = There is nothing wrong with your email address. Try again in { $time }, or use another network.
    .elapsed = You can try again now.
email-code-try-later-or-other-address = Try again in { $time }, or use a different address.
    .elapsed = You can try again now.

## Sign-in

sign-in-ask-for-invitation = To get an invitation, contact { $contact }.
    .no-contact = To get an invitation, contact your administrator.
sign-out-effect = This also ends this browser’s access to your applications.
sign-out-timed-out = Your session on this portal has ended, but you may still be signed in to applications in this browser.
sign-in-address-replaced = This email address belonged to an account that recently switched to another address.
    .text = If it is your account and you didn’t change the address, open the link in the email that we sent you about the change. Nobody can sign up with this address until { $time }.
sign-in-expired = This sign-in has expired.
    .text = You have { $lifetime } to confirm with a second method. Start again.
sign-in-removed-passkey = This passkey was removed from its account.
    .text = Sign in by email, or use another passkey.

## Challenge

stay-signed-in =
    { $count ->
        [one] Stay signed in on this browser for a day
       *[other] Stay signed in on this browser for { $count } days
    }

## Step-up

step-up-submit-again = You have confirmed it’s you, but nothing has been changed yet.
    .text = Submit the form again. If it had a code, a secret or a file, you need to enter that again.
step-up-expired = Your request has expired.
    .text = Start it again, unless you have already finished it in another tab.
step-up-factor = Method
step-up-action-add-factor = Add a sign-in method
step-up-action-rename-factor = Rename method to “{ $name }”

## Account recovery

recovery-approved-key-needed = You need a passkey for this.
    .text = If you have no passkey yet, add one. If you have a passkey that is still waiting for approval, open the Security page, find the passkey’s approval code and read it to { $contact }.
recovery-last-usable-factor = Without this method, you would no longer be able to sign in.
    .text = Add another method first.
recovery-suspended = You have a suspended method of this kind.
    .text = First keep or remove the suspended method on the Security page.
recovery-address-reserved = This email address is reserved.
    .text = An account used this address before, and no other account can have it until it is released. Ask { $contact } to release the address, or use another address.
recovery-address-not-reserved = Your account has not used this address before, or has already released it.
    .text = Check the address and try again.

## Account

account-fixed-name = You can’t rename this method.
    .text = The email method is always named after your email address. To use another address, change the email address of your account.
account-second-factor-needed = You need a second factor for this.
    .text = Add a sign-in method to your account first, then try again.
account-factor-gone = This method no longer exists.
    .text = It was removed, or its setup has expired. Check the methods in your account.
account-codes-not-replaced = Your new recovery codes were not activated.
    .text = Either you got these codes more than an hour ago, or you have requested newer ones since. Your previous codes still work.

## Activity

activity-account-created = Account created
activity-signed-in-email-only = Signed in with email only
activity-signed-in = Signed in with { $name }
activity-recovery-code-used = Used a recovery code
activity-signed-out = Signed out
activity-confirmed = Identity confirmed with { $name }
activity-factor-added = Added { $name }
activity-factor-renamed = Renamed { $name }
activity-vault-linked = Started using { $name } to unlock a vault
activity-vault-unlinked = Stopped using { $name } to unlock a vault
activity-factor-removed = Removed { $name }
activity-factor-removed-by-admin = Sign-in method removed
activity-key-cloned = Refused { $name }: there may be a copy of it
activity-key-synced = Can now be synced to other devices: { $name }
activity-key-counter-unchanged = Accepted { $name }, although its signature counter did not increase, which can be a sign of a copy
activity-codes-created = New recovery codes created
activity-address-changed = Email address changed
activity-sessions-ended = Other sessions ended
activity-exported = Data exported
activity-reported = “This wasn’t me”: sessions ended, newer methods suspended
activity-factors-reset = All second factors removed
activity-unlocked = Account unlocked
activity-deleted = Account deleted
activity-address-restored = Email address restored
activity-key-approved = Passkey approved
activity-console-passkey-confirmed = Console passkey confirmed
activity-recovery-link-issued = Recovery link created
activity-recovery-link-redeemed = Signed in with a recovery link
activity-address-released = Former email address released
activity-failed-attempts = Five wrong attempts in a row: { $name }
activity-factor-locked = Locked after too many wrong attempts: { $name }
activity-radius-accepted = Code accepted for { $name }
activity-radius-refused = Refused for { $name }
    .because = Refused for { $name }: { $reason }
    .wrong-code = the code was wrong
    .replayed-code = the code was used before, and each works only once
    .throttled = there were too many attempts, so all codes are refused until { $until }
    .locked = the application is locked for this account
    .not-allowed = this account has no access
    .disabled = the account was disabled
    .no-authenticator = an authenticator app or a hardware token is needed
    .mailbox = the email address has to be confirmed first
activity-application-locked = Locked after too many wrong codes: { $name }
activity-application-unlocked = Unlocked: { $name }
activity-app-password-created = App password created
activity-app-password-removed = App password removed
activity-admin-token-created = Admin token created

## “This wasn’t me” reports

report-used = This link has already been used
    .text = Someone has already selected “This wasn’t me” for this account since we sent you this link.
report-expired = This link no longer works
    .text = The link has expired, or part of it is missing.

## Gate

gate-open = Open { $host }
gate-signed-in-as = You are signed in as { $address }.
gate-switch-account = Use a different account

## Organisations: what people see

layout-admin = Admin
refusal-account-disabled = This account is disabled
    .text = Contact { $contact } if you think that this is a mistake.
refusal-invitation-expired = You need a valid invitation
    .text = Your invitation has expired, was revoked or has not been sent yet. Ask { $contact } for a new one.
refusal-window-closed = The time to set up your account has run out
    .text = Your account still needs a passkey or an authenticator app. Ask { $contact } for a recovery link to add one.
refusal-account-required = You need an account for this
    .text = Sign in, then try again.
refusal-admin-only = Only an administrator can do this
    .text = Ask { $contact } to make this change.
activity-role-changed = Administrative role changed
activity-api-key-received = MFA API key received
activity-api-key-created = MFA API key created
activity-token-assigned = Hardware token assigned

## Console: frame and components

console-title = Admin console
console-your-applications = Your applications
console-leave = Leave the console

account-program = Program
    .on = Program on { $system }
