## Page layout

layout-sign-out = Sign out

## Refused forms

refusal-bad-name = That name can’t be used.
    .text = Use 1 to 40 characters on one line. If you pasted the name, try typing it, because it may contain invisible characters.

## Factors

factor-email-code-name = Email code
factor-email-code-requirement = a code by email

## Walkthrough: save to an account

save-account-heading = Save to an account

## Email code

email-code-address = Email address
email-code-send = Send code
email-code-request-held = Request a code
email-code-sent-heading = Check your email
    .held = Ask for your code
email-code-sent-to = We sent a code to { $address }
    .held = This portal sends no emails. Ask { $contact } for the code that was created for { $address }
    .delayed = As soon as we can, we will send a code to { $address }
email-code-change = Change
    .label = Change email address
email-code-code = { $digits }-digit code
email-code-attempts-left =
    { $count ->
        [one] { $count } attempt left.
       *[other] { $count } attempts left.
    }
email-code-expires = The code expires in { $time }.
    .elapsed = The code has expired. Send a new one.
email-code-help = Need a new code or help?
    .browser = The code works only in this browser.
    .spam = If no email arrives, check your spam folder or contact { $contact }.
    .recipients = We send a code only if the address belongs to an account, or is allowed to sign up.
email-code-resend = Send a new code
email-code-resend-in = You can request a new code in { $time }.
    .elapsed = You can request a new code now.
email-code-new-code = We sent a new code.
    .text = Only the newest code works.
email-code-new-code-held = There is a new code.
    .text = Earlier codes no longer work.
email-code-no-address = Enter your email address.
    .text = For example: ada@example.org.
email-code-no-code = Enter the code.
    .text = You’ll find it in the email that we sent you.
email-code-malformed = That is not a code from the email.
    .text = The code has { $digits } digits.
email-code-wrong = That code is not correct.
    .text = Compare it with the newest email.

## TOTP and HOTP

oath-show = Show QR code
oath-qr = QR code for your authenticator app. The same key is also on this page as text.
    .caption = Or scan this QR code with another device.
oath-copy = Copy key
oath-copied = Copied.
oath-not-copied = Your browser did not allow copying. Select the key and copy it yourself.
oath-open-in-app = Open in your authenticator app
    .totp = If your app does not open, paste the key into it.
    .hotp = If your app does not open, paste the key into it and choose “counter-based”.
oath-apps = No app yet? Try Google Authenticator, 2FAS or FreeOTP.
oath-code = Code from the app
oath-confirm = Confirm
oath-try-in = You can try again in { $time }.
    .elapsed = You can try again now.
oath-attempts-left =
    { $count ->
        [one] { $count } attempt left before you have to wait.
       *[other] { $count } attempts left before you have to wait.
    }
oath-missing = Enter the code.
    .text = Your app shows it.
oath-malformed = That is not a code from the app.
    .text = The code has { $digits } digits. If your hardware token types the code for you and you see symbols instead of digits, switch your keyboard layout to English.
oath-used = That code has already been used.
oath-used-wait = Each code works once. Wait about { $time } for the next one.
    .elapsed = Each code works once. Enter the current one.
oath-used-or-skipped = That code has already been used, or you have since used a newer one.
    .text = Create the next code.
oath-throttled = Too many wrong codes.
oath-throttled-wait = Wait { $time }, then enter the code that your app shows.
    .elapsed = You can try again. Enter the code that your app shows now.
oath-gone = That QR code is no longer valid.
    .text = Either you didn’t enter a code within { $lifetime }, or you cancelled the setup in another tab. Show a new QR code, and delete the old entry from your app.
oath-hidden = You can continue where you left off.
    .text = Confirm it’s you, then finish the setup with the same QR code.
oath-continue = Continue setup
oath-enter-again = Identity confirmed.
    .text = To finish the setup, enter a new code from your app. You do not need to scan the QR code again.
oath-count-digits = { $count } digits
oath-count-seconds = { $count } seconds
oath-setting-ignored = Your app does not support these settings: { $ignored }.
    .totp = Its codes will not work. Start over with SHA1, 6 digits and 30 seconds, or use another app.
    .hotp = Its codes will not work. Start over with SHA1 and 6 digits, or use another app.
oath-clock-ahead = Your phone’s clock is about { $duration } ahead.
    .text = Turn on automatic date and time on your phone. Then enter the next code.
oath-clock-behind = Your phone’s clock is about { $duration } behind.
    .text = Turn on automatic date and time on your phone. Then enter the next code.
oath-ahead = Your token is { $codes } codes ahead.
    .text = The token moves ahead of the portal each time you create a code without entering it. To synchronise the token, create two more codes and enter both below.
oath-counter-ignored = Your app can’t start counting at { $expected }.
    .text = Your app ignores the first counter that you chose, and always starts at 0. Start the setup again with 0 as the first counter, or use another app.

## TOTP

totp-label-name = Authenticator app
totp-label-requirement = a code from your phone
totp-label-use = Use an authenticator app
totp-label-after-removal = Also delete the entry from your app.
totp-challenge = Code from the app
totp-scan = Connect your authenticator app
    .text = Scan the QR code with your app.
totp-bad-setting = Those settings are not possible.
    .text = Choose 6 or 8 digits and an interval of 30 to 60 seconds.
totp-wrong = That code is not correct.
    .text = Enter the code that your app shows now, before it changes.
totp-wrong-token = That code is not correct.
    .text = Enter the code that your token shows now, before it changes.
totp-other-app = That code is from an app that you already set up.
    .text = Enter the code that your app shows for the new entry.

## HOTP

hotp-label-name = Hardware token
hotp-label-requirement = the next code from your token
hotp-label-use = Use an HOTP token
hotp-label-after-removal = If your codes came from an app, also delete the entry in that app.
hotp-challenge = Next code from the token
hotp-code = Code from the token
hotp-missing = Enter the code.
    .text = Your token shows it when you press its button.
hotp-malformed = That is not a code from the token.
hotp-scan = Connect your hardware token
    .text = Scan the QR code with an app that supports counter-based codes (HOTP). The app then works like a hardware token.
hotp-resync = Token out of sync?
hotp-resync-text = Create two codes, one directly after the other, and enter both.
hotp-resync-first = First code
hotp-resync-second = Second code
hotp-resync-now = Synchronise
hotp-bad-setting = Those settings are not possible.
    .text = Choose codes with 6 or 8 digits. The first counter must be a whole number, and the number of codes that may be skipped must be from 5 to 10.
hotp-wrong-first = That code is not correct.
    .text = Enter the newest code that your app created from this key.
hotp-wrong-challenge = That code is not correct.
    .text = Enter the newest code. If you created many codes without entering them, use another method and synchronise your token later on the Security page.
hotp-not-in-a-row = Those two codes do not follow each other.
    .text = Create two new codes, one directly after the other, and enter them in that order.

## Security keys and passkeys

webauthn-label-name = Passkey
webauthn-label-requirement = your fingerprint, face, PIN or security key
webauthn-label-after-removal = Your password manager or security key may still list the passkey. You can delete it there.
passkey-create = Add a passkey
passkey-on-phone = Create a passkey on your phone
passkey-on-phone-cancelled = Your phone did not answer.
    .text = Turn on Bluetooth on both devices and try again. If your browser shows no QR code, use an authenticator app instead.
passkey-no-scripts = A passkey needs JavaScript. Turn it on for this site, or use another method.
add-factor-cannot-scan = Can’t scan it?
add-factor-enter-key = Or enter this key in your app
add-factor-other = Choose another method
add-factor-cancel = Cancel
webauthn-challenge = Use your passkey
webauthn-passkey = Sign in with a passkey
webauthn-no-scripts = JavaScript is turned off in this browser.
webauthn-no-scripts-others = Passkeys need JavaScript. Use one of the methods below, or turn on JavaScript for this site and reload the page.
webauthn-no-scripts-alone = Passkeys need JavaScript. Turn it on for this site and reload the page.
webauthn-default-name = Security key
    .passkey = Passkey
webauthn-without-passkey = Use a security key without a PIN (touch only)
webauthn-this-key = this passkey
webauthn-missing = We received no answer from a passkey.
    .text = Turn on JavaScript, then use the button on this page.
webauthn-locked = Your passkeys are locked.
    .text = To unlock them, use another method or a recovery code, or contact { $contact }.
webauthn-gone = That passkey is no longer registered here.
    .text = You may have removed it in another tab.
webauthn-already-registered = That passkey is already registered.
    .text = To add another, use a different device or security key.
webauthn-unknown-key = That passkey is not registered here.
    .text = Use one of the passkeys below, or register this one.
webauthn-unknown-key-in-challenge = That passkey does not belong to this account.
    .text = Use one that you added to this account, or another method.
webauthn-cloned = There may be a copy of { $key }.
    .text = We refused this passkey because its signature counter did not increase. The counter normally goes up with each use, so someone may be using a copy. Unless you know of another reason, remove the passkey and use another one.
webauthn-cloned-in-challenge = There may be a copy of { $key }.
    .text = Use another method, then remove this passkey.
webauthn-browser-waiting = Your browser is asking for the passkey.
    .text = If your security key blinks, touch it.
webauthn-browser-cancelled-new = No passkey was created.
    .text = The request was cancelled or timed out. If your security key has no PIN, select the option below and try again.
webauthn-browser-cancelled = No passkey answered.
    .text = The request was cancelled or timed out, or the passkey is not registered here.
webauthn-browser-pin = Your device could not verify you.
    .text = Your device or security key may not have a PIN yet. Set a PIN in your system settings or your security key’s software, or use another device.
webauthn-browser-elsewhere = Passkeys do not work at this address.
    .text = Open { $origin } and try again there.
webauthn-insecure-origin = Browsers allow no passkeys at this address.
    .text = Passkeys need an https address with a domain name, or localhost.
webauthn-browser-unsupported = This browser does not support that passkey.
    .text = Use a browser such as Safari or Chrome, or another method.
webauthn-challenge-unsupported = This browser can’t use your passkey.
    .others = Use one of the methods below. You can also sign in from another browser and add an authenticator app, which will work in this browser too.
    .sign-in = In this browser, you need a recovery code or an authenticator app. Sign in with another browser, such as Safari or Chrome, and add one of the two to your account. Then reload this page.
    .step-up = Open this page in another browser, such as Safari or Chrome.
webauthn-browser-rate-limited = Too many attempts.
    .text = Wait a moment, then try again.
webauthn-browser-unavailable = The portal did not respond.
    .text = Check your connection and try again.
webauthn-browser-failed = Your browser could not complete the request.
    .text = Try again, or use another passkey.

## Recovery codes

recovery-codes-label-name = Recovery code
recovery-codes-label-requirement = one of the codes you saved
recovery-codes-title = Recovery codes
recovery-codes-heading = Save your recovery codes
recovery-codes-intro = We show these codes only once. Keep them on paper or in a password manager, not on the phone that you sign in with.
recovery-codes-intro-after-setup = If you lose “{ $factor }”, you can use one of these codes instead to sign in. We show them only once.
recovery-codes-old-ones-work = Your old codes keep working until you confirm below that you have saved the new ones.
recovery-codes-list = Codes
recovery-codes-copy = Copy codes
recovery-codes-copied = Copied.
recovery-codes-not-copied = Your browser did not allow copying. Select the codes and copy them yourself.
recovery-codes-download = Download
recovery-codes-file = recovery-codes.txt
recovery-codes-print = Print
recovery-codes-saved = I’ve saved them
recovery-codes-sheet-title = Recovery codes for { $portal }
recovery-codes-of-account = Account: { $address }
recovery-codes-purpose = If you can’t use your other sign-in methods, sign in with an email code and then enter one of these codes. Each code works once. If you get new recovery codes, these stop working.
recovery-codes-missing = The recovery code is missing.
    .text = Enter one of the codes you saved.
recovery-codes-malformed = That is not a recovery code.
    .text = A recovery code has 20 letters and digits, in five groups of four.
recovery-codes-wrong = That recovery code is not correct.
    .text = Check every character. If you have several sets of codes, only the set that you saved most recently works.
recovery-codes-used = That recovery code has already been used.
    .text = Cross it out and use the next one.

## Sign-in

sign-in-title = Sign in
sign-in-heading = Sign in
    .or-sign-up = Sign in or sign up
    .application = Sign in to { $name }
sign-in-to-open = Signing in to { $name }
sign-in-or = or
sign-in-send = Email me a code
sign-in-can-sign-up = New here? You can use the same code to create an account.
sign-in-no-scripts = To use a passkey, turn on JavaScript.
sign-in-help = Help with signing in
sign-in-help-no-passkey = No passkey on this device?
    .text = Your browser can use a passkey that is on your phone. You can also ask for a code by email.
sign-in-other-device = New phone or tablet?
    .text = If your passkey is on another device, sign in there, open “Security” and select “Add a sign-in method”, then “Set up another device”.
sign-in-help-no-email = The email does not arrive?
    .text = Check the address and your spam folder.
sign-in-help-held = Waiting for an email?
    .text = This portal sends no emails. Request a code, and then ask { $contact } to tell you the code. It is valid for 5 minutes.
sign-in-help-lost = Lost your phone or passkey?
    .text = Ask for a code by email. Then use another of your methods, or a recovery code.
sign-in-help-locked-out = Nothing works?
    .text = Contact { $contact } and ask for a recovery link or a temporary access code.
sign-in-help-back = Back to sign-in
sign-in-not-saved = Save what you have set up first.
    .text = If you sign in now, the methods that you set up in the walkthrough will be deleted. To keep them, save them to a new account instead.
sign-in-second-heading = Confirm with a second method
sign-in-second-intro = You are signing in as { $address }.
sign-in-not-you = Not you?
sign-in-signed-out = You are signed out.
sign-in-method-removed = The method has been removed.
    .text = You had signed in with it, so sign in again with another method.
sign-in-account-deleted = Your account has been deleted.
    .text = If you have a vault, it was not deleted. The portal’s audit log keeps its entries about you until they expire.
sign-in-unknown-passkey = No account has this passkey.
    .text = Sign in by email, or use another passkey. If this passkey used to work here, don’t delete it, and contact { $contact }.
    .walkthrough = Sign in by email, or use another passkey. A passkey from the walkthrough ends with its session unless you save it to an account, and you can then delete it. If this passkey used to open your account, don’t delete it, and contact { $contact }.
sign-in-suspended = This method is suspended.
    .text = Sign in with an email code and a method that you added earlier. You can then keep or remove the suspended method on the Security page.
sign-in-address-taken = An account for this address is being created.
    .text = If you started to sign up in another window, continue there. Otherwise, wait 10 minutes and request a new code.

## Challenge

challenge-others = Other ways to confirm
challenge-locked-label = Locked: too many wrong attempts
challenge-no-factor = Lost a device or need help?
challenge-no-factor-text = If you have lost all your other methods, contact { $contact }.
challenge-verify = Verify
challenge-email-send = Send code
challenge-email-goes-to = We will email a code to { $address }, the address of this account.
    .held = This portal sends no emails. After you have requested a code, ask { $contact } for it.
challenge-locked = This method is locked after too many wrong attempts.
    .text = Use another method below, which will also unlock this one.
    .only-factor = You have no other method. Contact { $contact } to unlock it.
challenge-unsupported = You can’t use your sign-in method right now.
    .text = Try again later, or contact { $contact }.

## Step-up

step-up-title = Confirm it’s you
step-up-heading = Confirm it’s you
step-up-intro-application = Before you can open { $host }, you need to confirm it’s you.
step-up-intro-change = To protect your account, we check that it’s really you before important changes.
step-up-intro-resumed = Once you have confirmed it’s you, we will finish the action below.
step-up-action = Action
    .trial = The audit log will say
step-up-expires = This request expires in { $time }.
    .elapsed = This request has expired.
step-up-back = Cancel and change nothing
gate-switch-account = Use a different account
step-up-action-activate-codes = Replace your old recovery codes
step-up-action-recovery-codes = Get new recovery codes
step-up-confirmed = Identity confirmed.
    .text = You will not be asked again for 10 minutes. You can now finish what you started.

## Account recovery

recovery-address-restored = Your email address has been restored.
    .text = Sign in and add a second factor.
recovery-review = Check your methods
    .intro = Anyone who has one of these sign-in methods can use it until you remove it.
    .question = Mark each method that you have lost or did not add.
    .lost = I lost it
    .disown = I did not add it
    .consequence = We will remove the methods that you mark. If one of them is a passkey that unlocks your vault, you will need your vault secret instead.
    .intruder = If you select “I did not add it”, we assume that an intruder has used your account. We then also block the MFA API keys, invitations and recovery links that were created from your account after that method was added. Afterwards, you can review the blocked API keys and keep those that are yours.
    .submit = Recover account
    .missing = Either mark the methods to remove, or confirm that you added all of them and still have them.
    .none = I added all of these and still have them
recovery-title = Recover your account
recovery-intro = We will email a code to { $address }.
recovery-have-factor-ready = Have your phone or security key ready. You will have 10 minutes to add a method.
recovery-ends-sessions = Recovering your account signs out all your other devices, and removes your app passwords and any suspended sign-in methods. If a removed passkey unlocked your vault, you will need your vault secret instead.
recovery-link-invalid = This recovery link has already been used, has expired or was replaced by a newer one. Ask { $contact } for a new link.
access-code-use = Use an access code
access-code-begin = First we email you a code. Then you enter the temporary access code from { $contact }.
    .held = This portal sends no emails, so you need two codes from { $contact }: first the sign-in code that you request here, and then your temporary access code.
access-code-heading = Enter your access code
access-code-intro = You get this code from { $contact }.
    .no-factor = Your account has no second factor that still works, so you need a temporary access code. If you don’t have one yet, ask { $contact }.
access-code-label = Temporary access code
access-code-malformed = An access code has 20 digits.
    .text = Check that you entered five groups of four digits. The access code is different from the code in the email.
access-code-wrong = This access code is wrong or no longer valid.
    .text = Compare the digits again. If they are right, ask { $contact } for a new code.

## Account

lost-title = Lost a phone or passkey?

## “This wasn’t me” reports

recovery-link-invalid-heading = This link no longer works

## Organisations: what people see

email-code-only-if-invited = Your network has requested many codes
    .text = For that reason, we are sending codes only to addresses that have an account or an invitation. If no email arrives, try again in an hour.
step-up-intro-admin = You are about to use the admin console. Confirm with your console passkey, the passkey that is set up to open it.
step-up-not-confirmed = “{ $name }” is not a console passkey.
    .text = You can sign in with this passkey, but it is not set up to open the admin console. Use your console passkey instead.
    .link = Make “{ $name }” a console passkey
step-up-not-approved = “{ $name }” is waiting for approval.
    .text = You can sign in with this passkey, but this step needs one that has been approved. Get it approved, or use another passkey.
    .link = See how to get it approved
step-up-needs-mailbox = You also need to enter a code that we email you, so that we know the address is still yours.
step-up-needs-pin = This browser has stayed signed in, so a passkey without a PIN or fingerprint is not enough. Enter a code that we email you, and then use your passkey.
step-up-needs-stronger = To continue, you need a stronger method than the one you last used.
step-up-needs-each = A change like this needs your passkey every time, even if you have just used it.
step-up-has-changed = Something has changed since you saw this page, so nothing was saved.
    .text = Check the action above, and confirm it again.
step-up-needs-newer = Your last confirmation was too long ago for this step. Confirm it’s you again.
    .application = { $name } asks you to confirm it’s you.

## Admin console

