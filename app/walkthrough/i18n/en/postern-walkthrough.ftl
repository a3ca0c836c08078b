## Steps and progress

step-email = Email code
    .technical = Email
    .summary = A code sent to your email address.
    .continue = Continue: email code
step-totp = Authenticator app
    .technical = TOTP
    .summary = A new code on your phone every 30 seconds.
    .continue = Continue: authenticator app
step-hotp = Hardware token
    .technical = HOTP
    .summary = A new code each time you press the button.
    .continue = Continue: hardware token
step-passkey = Passkey
    .technical = WebAuthn
    .summary = Your device or a security key. It resists phishing.
    .continue = Continue: passkey
factor-list = Methods
factor-skipped = Skipped
factor-verified-at = Verified at { $time }
factor-next = Next step
factor-first = Start here
factor-step = Step { $number }
factor-short-verified-at = verified at { $time }
factor-short-next = next
factor-short-skipped = skipped
walkthrough-results = See your results
    .so-far = Results so far
walkthrough-skip = Skip this step
    .last = Skip and see your results

## Session

session-label = Your session
session-bar = Time left in this session
session-end = End this session
session-start-over = Start over
session-ends = Session ends in { $time }
    .elapsed = This session has ended.
session-account-label = Your account
session-signed-in-as = Signed in as { $address }
session-sign-out = Sign out
session-level-0 = Level 0 of 3: no email address confirmed yet.
session-level-1 = Level 1 of 3: email only.
session-level-2 = Level 2 of 3: email and a code, or a trusted browser.
session-level-3 = Level 3 of 3: a passkey.
session-level-meaning = Stronger methods give a higher level: 1 for email, 2 for a second factor, 3 for a passkey. Applications can require a minimum level.
walkthrough-deletes = Everything you set up in this session will be deleted.
walkthrough-end-deleting = Delete and end
walkthrough-start-over-deleting = Delete and start over

## Overview

home-title = Home
walkthrough-title = Walkthrough
walkthrough-heading = Four ways to prove it’s you
walkthrough-intro = Try each sign-in method in this browser. What you set up here is deleted after 60 minutes.
walkthrough-intro-account = These are the second factors for your account. What you add here is saved to your account.
walkthrough-heading-verified = All four methods work
walkthrough-intro-verified = You’ve tried every method. You can use each one again until the session ends.
walkthrough-keep = Save to an account
walkthrough-keep-text = Otherwise, everything is deleted when the session ends.
walkthrough-intro-demo = Postern is a self-hosted portal that gives all your applications single sign-on, with passkeys and second factors.
walkthrough-start = Start the walkthrough
    .text = Try all four in a 60-minute session.
walkthrough-progress = Methods verified: { $verified } of { $total }

## Results

results-title = Your results
results-heading = You tried { $verified } of { $total } methods
results-intro = All four stop a replay. Only a passkey stops phishing.
results-replay = Used a second time
results-phishing = Relayed by a fake site
results-try = Try it
results-do-step = Do this step
results-ends = Ends in { $time }
    .elapsed = Ended
results-store = Store
    .embedded = Embedded, encrypted
    .redis = Redis, encrypted
results-holds = Holds
    .nothing = Nothing yet
    .address = Your email address
    .emails = The emails in the outbox
    .totp = The app’s setup key
    .hotp = The token’s setup key
    .passkey = The passkey’s public key
    .demo-key = The demo key
    .answers = What you sent, for replays
    .outcomes = These results
results-deleted = All of this is deleted when the session ends.
results-install = On your own server.

## Comparison of methods

comparison-heading = What if someone takes your phone or reads your email?
comparison-caption = Does it protect you if someone …
comparison-factor = Method
comparison-threat-theft = takes your phone
comparison-threat-mailbox = reads your mailbox
comparison-yes = Yes
comparison-partly = Partly
comparison-no = No
comparison-email = Email code
    .theft = Your email is on it too, so you depend on the phone’s lock.
    .mailbox = The code is in your mailbox.
comparison-totp = Authenticator app
    .theft = You depend on the phone’s lock.
    .mailbox = The setup key is never sent by email.
comparison-hotp = Hardware token
    .theft = A separate token is not on the phone. For an app, you depend on the phone’s lock.
    .mailbox = The setup key is never sent by email.
comparison-webauthn = Passkey
    .theft = A security key is not on the phone. Otherwise, you depend on the phone’s lock.
    .mailbox = Nothing is sent by email.

## Attacks

attack-heading = Try to attack it
    .optional = Optional
attack-replay = Replay
    .button = Send it again
attack-phishing = Phishing
    .button = Try it through a fake site
code-replay = Someone copies the code that you used.
    .email = The server deleted the code when you used it.
    .totp = The server remembers the last time step that was used, and accepts only later ones.
    .hotp = The server’s counter has moved past this code, and never moves back.
    .expired = Its time step has passed.
code-phishing = You enter your next code on a fake site, which passes it on.
    .email = A fake site requests a code for your address, and you enter it there.
code-relayed = A code does not show where you entered it. A real attacker would now be signed in as you. This simulation does not use up your code.
    .email = An email code works only in the browser that requested it. That did not help, because the fake site requested this one.
    .entered = Entered on
    .accepted = Accepted by
attack-worked = Attack worked
    .relayed-code = The relayed code was accepted.
    .accepted = The answer was accepted.
attack-refused = Attack refused
    .used-code = The code works only once.
    .used-challenge = The challenge works only once.
    .wrong-site = The passkey signed for a different site.
    .invalid-code = The code is no longer valid.
    .invalid-response = The response is not valid.
passkey-replay = Someone copies the signed response.
    .refused = Each sign-in has a new challenge, and only the private key can sign it.
passkey-phishing = A fake site passes Postern’s challenge to the demo key, which is added to your passkeys.
    .signed-for = Signed for
    .expected = Expected
    .refused = A real browser would not even have offered your passkey there.

## Step: email code

email-code-title = Email code
email-code-ask-heading = Confirm your email address
email-code-ask-intro = We will email you a code to enter here.
email-code-address-hint = We use it only to send the code, and delete it when the session ends.
email-code-another = Use a different address
email-code-verified-heading = Email address confirmed
email-code-verified-intro = It stays confirmed until the session ends.
email-code-checked = What was checked
    .code = Random, and not used before
    .time = Before the code expired
    .address = Stored on the server
    .lesson = Anyone who can read the emails to this address can pass this step.
email-code-checked-browser = Browser
    .value = The same
    .text = It also requested the code
email-code-verified-address = Address
email-code-verified-at = Confirmed at
email-code-again = Confirm again
email-code-verified = Code accepted.
    .text = You can read the emails sent to this address.
email-code-already-used = This code has already been used.
    .text = The address is confirmed, perhaps from another tab.

## Steps: TOTP and HOTP

oath-show = Show QR code
oath-apps = No authenticator app yet? Search your app store for “Google Authenticator”, “2FAS Authenticator” or “FreeOTP Authenticator”.
oath-algorithm = Algorithm
oath-digits = Digits
oath-confirm = Confirm
oath-key-expires = This key expires in { $time } unless you enter a code.
    .elapsed = This key has expired. Start over.
oath-restart = Change settings or start over
oath-restart-text = This key will be deleted. If you have already scanned it, also delete the entry from your app.
oath-start-over = Start over
oath-verify = Verify
explain-heading = How your last code was computed
explain-time-step = Time step
    .text = Unix time divided by { $period } seconds
explain-counter = Counter
    .text = Both sides count the codes
explain-hmac = Computed from this number and the secret key
explain-truncation = Truncation
    .text = The four marked bytes, without the top bit. The HMAC’s last digit is their offset: { $offset }.
explain-code = Code
    .text = The last { $digits } digits match
explain-window = Accepted now
    .totp = Unused time steps near the current one (+0), to allow for clock drift
    .hotp = The next counter (+0) and { $ahead } more, in case you skip codes
explain-key = Secret key
    .size = { $bits } bits
    .text = From the QR code
explain-stored = The server must store the same secret key as your device. Anyone who has that key can compute all your codes.
oath-name = Name
oath-setting = Settings
oath-added = Added at
oath-last-used = Last used at
oath-not-used = not used since it was added
oath-rename = Rename
oath-new-name = New name
oath-save-name = Save name
oath-remove = Remove
oath-change = Rename or remove an app
oath-remove-text = Its codes stop working immediately. Also delete the entry from your app.
oath-renamed = Name saved.
    .text = Only this portal uses it. The name in your app does not change.
layout-enlarge = Enlarge
layout-shrink = Make smaller

## Step: TOTP

totp-label-set-up = Set up an authenticator app
totp-choose-intro = Show the QR code, scan it with an app on your phone, and enter the code that the app shows.
totp-advanced = Advanced: algorithm, digits, interval
totp-advanced-warning = Some apps support only SHA1, 6 digits and 30 seconds. Change these settings only if you know that your app supports them.
totp-interval = Seconds between codes
totp-interval-hint = 30 to 60.
totp-next-code = You can include spaces. Next code in { $time }.
    .elapsed = You can include spaces.
totp-confirmed-heading = Your authenticator app is set up
totp-several-heading = Your authenticator apps
totp-confirmed-intro = You can verify codes as often as you like. Each code works once.
totp-remove-now = Remove authenticator app
totp-setting = { $algorithm }, { $digits } digits, every { $period } seconds
totp-confirmed = Code accepted.
    .text = From now on, your app creates codes for this portal.
totp-verified = Code accepted.
    .text = Each code works once. The next one is a new code.
totp-other-app = That code is from an app that you have already set up.
    .text = Enter the code that your app shows for the new entry.
totp-removed = Authenticator app removed.
    .text = Also delete the entry from your app.

## Step: HOTP

hotp-label-set-up = Set up a hardware token
hotp-choose-intro = A token or an app creates a new code each time you press. Show the QR code, scan it, and enter the first code.
hotp-advanced = Advanced: algorithm, digits, counter, skipped codes
hotp-advanced-warning = Some apps support only SHA1, 6 digits and a counter that starts at 0. Change these settings only if you know that your app supports them.
hotp-counter = First counter
hotp-counter-hint = A whole number, 0 or more. The first code is created from it.
hotp-look-ahead = Codes that may be skipped
hotp-look-ahead-hint = 5 to 10. How many codes you can create without entering them.
hotp-next-code = You can include spaces. The code is valid until you use it.
hotp-confirmed-heading = Your hardware token is set up
hotp-confirmed-intro = You can verify codes as often as you like. Each code works once, and using it cancels all earlier ones.
hotp-counter-next = Next counter
hotp-remove-now = Remove hardware token
hotp-setting = { $algorithm }, { $digits } digits, up to { $look_ahead } codes may be skipped
hotp-scan-setting = { $algorithm }, { $digits } digits, from counter { $counter }
hotp-resync = Token out of sync?
hotp-resync-text = If you create many codes without entering them, this portal no longer recognises new ones. Create two codes, one directly after the other, and enter both.
hotp-wrong = That code is not correct.
    .text = Enter the newest code. If you created many codes without entering them, synchronise your token below.
hotp-confirmed = Code accepted.
    .text = From now on, your token creates codes for this portal.
hotp-verified = Code accepted.
    .text = Each code works once. Create a new one next time.
hotp-in-sync = Your token is synchronised.
    .text = Create a new code next time.
hotp-removed = Hardware token removed.
    .text = Also delete the entry from your app.

## Step: passkey

refusal-too-many-keys = You can’t register another passkey.
    .text = You have reached the maximum number. Remove one first.
webauthn-label-name = Passkey
webauthn-label-set-up = Register a passkey
passkey-add-heading = Add a passkey
passkey-add-intro = With a passkey you sign in without a code. It works only on this site, so you can’t be tricked into giving it away.
webauthn-no-scripts-text = Passkeys need JavaScript. The other methods work without it.
webauthn-no-scripts-link = Choose another method
webauthn-kinds = You can use a USB or NFC security key, your phone, or the fingerprint, face or PIN of this device.
webauthn-unverified-heading = Try your passkey
webauthn-unverified-intro = The passkey is registered. Use it once more to check that it works.
webauthn-verified-heading = Your passkeys
webauthn-verified-intro = You can use any of them.
webauthn-name = Name of the passkey (optional)
webauthn-name-hint = Helps you tell your passkeys apart.
webauthn-register = Register passkey
webauthn-register-another = Register another passkey
webauthn-try-now = Try it now
webauthn-verify = Verify with a passkey
webauthn-list = Registered passkeys
webauthn-second = You can lose a passkey. Register a second one on another device.
webauthn-connection = Connection
webauthn-transports-smart-card = card reader
webauthn-transports-internal = built into a device
webauthn-transports-hybrid = nearby phone
webauthn-transports-unknown = unknown
webauthn-added = Added at
webauthn-last-used = Last used at
webauthn-not-used = not used yet
webauthn-user-check = User check
webauthn-user-verified = PIN, fingerprint or face
webauthn-touched = touch only
webauthn-use = Use
webauthn-signs-in-alone = signs in without an email
webauthn-second-factor-only = second factor only
webauthn-rename = Rename
webauthn-new-name = New name
webauthn-save-name = Save name
webauthn-save-name-label = Save name of { $key }
webauthn-remove = Remove
webauthn-remove-text = The passkey stops working here immediately. You can register it again at any time.
webauthn-remove-now = Remove passkey
webauthn-remove-now-label = Remove passkey { $key }
webauthn-registered = { $key } is registered.
    .text = It appears under this name in your list.
webauthn-verified = { $key } works.
    .user-verified = It also checked your PIN, fingerprint or face.
    .user-present = It checked only that someone touched it.
webauthn-renamed = Name saved.
    .text = Only this portal uses it.
webauthn-removed = Passkey removed.
    .text = Your password manager or security key may still list it. You can delete it there.
webauthn-insecure-origin = Browsers allow no passkeys at this address.
    .text = They need https with a domain name, or localhost.
webauthn-browser-unsupported = This browser does not support that passkey.
    .text = Use a newer browser, or another method.
passkey-step-create = Create a passkey
    .intro = A passkey works only on the site that it was made for. There is no code that you could give away.
passkey-step-own = Use this device or a security key
    .create = Your browser asks twice: to create the passkey, then to sign with it.
    .sign = Your browser asks once more, to sign a challenge with the new passkey.
passkey-step-unsupported = This browser can’t use your passkey.
    .text = Use the demo key instead.
passkey-step-manage = Manage your passkeys
passkey-step-verify-or-manage = Verify again or manage your passkeys
passkey-step-works = Your passkey works
    .demo-key = The demo key signed a challenge from Postern.
    .own-key = “{ $key }” signed a challenge from this site.
signed-heading = What was signed
signed-yes = Yes
signed-no = No
signed-origin = Site (origin)
    .same = This site
    .other = Another address of this site
signed-challenge = Challenge
    .fresh = Random, and not used before
signed-presence = User presence
    .real = A touch
    .simulated = A touch (simulated)
signed-verification = User verification
    .real = A PIN, fingerprint or face
    .simulated = A PIN or fingerprint (simulated)
    .none = Not needed for a second factor
signed-counter = Counter
    .higher = Higher than before
    .none = This passkey has no counter
    .synced = A synced passkey need not count
signed-public-key = Public key
    .matches = The signature matches
    .real = This site stores no secret. The private key stays with you.
    .simulated = Postern needs no secret to check a passkey. The private key stays in the demo key.
admin-fingerprint = Approval code

## Demo: mailbox

demo-outbox-title = Outbox
demo-outbox-intro = The emails that you requested in this session. The demo shows them here instead of sending them.
demo-outbox-empty-heading = No emails yet
demo-outbox-empty = Request an email code, and the email appears here.
demo-outbox-console = Your own emails, and the latest ones from the admin console. The demo shows them here instead of sending them.
    .empty = Invite somebody in the admin console, and the invitation appears here.
    .back = Open the admin console
demo-outbox-sent = To { $to }, at { $time }
demo-outbox-go = Go to the email code page
demo-outbox-back = Back to the email code page
demo-use-code = Use this code
demo-inbox = Demo inbox

## Demo: authenticator

demo-authenticator-title = Demo authenticator
demo-authenticator-intro = Use this instead of an authenticator app on your phone. Its entries stay in this browser when you sign out.
demo-authenticator-counter = Code for counter { $counter }.
demo-authenticator-empty-heading = No entries yet
demo-authenticator-empty = Set up an authenticator app or a token in this browser, and its codes appear here.
demo-authenticator-to-totp = Go to the authenticator app page
demo-authenticator-to-hotp = Go to the hardware token page
demo-authenticator-back-totp = Back to the authenticator app page
demo-authenticator-back-hotp = Back to the hardware token page
demo-authenticator-entries = Entries
demo-authenticator-refresh = Show the next codes
demo-authenticator-changes = Changes in { $time }.
    .elapsed = This code has changed.
demo-authenticator-press = Create the next code
demo-authenticator-press-label = Create the next code for { $issuer }, { $account }
demo-authenticator-remove = Remove
demo-authenticator-remove-label = Remove { $issuer }, { $account }
demo-authenticator-used = Used
demo-authenticator-current = Show the current code

## Demo: key

demo-key = Demo key
    .text = A security key that the demo simulates. It needs no device and no JavaScript.
    .use = Use the demo key

## Installation

install-title = Install Postern
install-intro = You need a Linux server, a host name that points to it, and a mail server. Four commands then take you to the admin console.
install-package = With the Debian package
    .build = Build the package in this checkout with { $command }.
    .run = It appears in { $folder }. Copy it to your server, and run these commands there.
install-compose = With Docker Compose
    .build = Build the image in this checkout.
    .run = Then run these commands in the folder of { $file }.
install-step-install = Installs Postern and its service.
install-step-init = Asks about your organisation, address, mail server and TLS, and writes the configuration.
install-step-start = Starts Postern.
install-step-link = Prints a link. Open it within 30 minutes to create the first administrator.
install-guide = The full guide is in this checkout: { $file }
