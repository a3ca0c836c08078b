## Steps and progress

step-email = Email code
    .summary = Postern sends a one-time code to your email address.
step-totp = Authenticator app
    .summary = Your phone shows a new code every 30 seconds.
step-hotp = Hardware token
    .summary = A small device shows a new code each time you press it.
step-passkey = Passkey
    .summary = Your device signs you in, with no code for anyone to steal.
factor-list = Methods
factor-verified = Verified
factor-not-tried = Not tried yet
factor-next = Up next
factor-first = Start here
factor-step = Step { $number }
walkthrough-results = See your results
    .so-far = See your results so far
walkthrough-continue = Continue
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
walkthrough-deletes = Everything you set up in this session will be deleted. If you added entries to your authenticator app or passkeys to your password manager, delete those yourself.
walkthrough-end-deleting = Delete and end
walkthrough-start-over-deleting = Delete and start over

## Overview

home-title = Home
walkthrough-title = Walkthrough
walkthrough-heading = Four ways to prove it’s you
walkthrough-intro = Postern is a self-hosted portal for multi-factor authentication (MFA). Try each sign-in method, see how it works, then attack it.
    .real = { walkthrough-intro } What you set up here is deleted after 60 minutes.
walkthrough-intro-account = What you add here is saved to your account.
walkthrough-heading-verified = All four methods work
walkthrough-intro-verified = You can use them until the session ends.
walkthrough-keep = Save to an account
walkthrough-keep-text = Without an account, your sign-in methods are deleted when the session ends.
walkthrough-start = Start the walkthrough
    .text = You don’t need an account.
walkthrough-progress = You have verified { $verified } of { $total } methods.
systems-heading = Also in Postern
system-mfa-api = MFA API
    .text = Let people sign in to your own application with email codes, authenticator apps or passkeys.
system-vault = Vault
    .text = Keep your two-factor codes for other websites in one encrypted place, and use them in any browser.
system-quorum = Quorum
    .text = Protect an important account, so that nobody gets its sign-in code until enough people approve.

## Results

results-title = Your results
results-attacks = Attacks that you ran
results-heading = You tried { $verified } of { $total } sign-in methods
results-intro = Which of these methods would stop an attacker?
results-worked = { $total ->
        [one] { $worked } of { $total } attack worked
       *[other] { $worked } of { $total } attacks worked
    }
    .passkey = A fake site can forward any code, but it cannot use your passkey.
    .codes = A fake site can forward any code. Try a passkey.
results-run = Now attack your methods
    .text = The attacks are simulated, and the victim of the fake site is made up.
    .skip = Skip to the sample company
    .all = { $count ->
        [one] Run the attack
       *[other] Run all { $count } attacks
    }
    .more = { $count ->
        [one] Run the last attack
       *[other] Run { $count } more attacks
    }
results-replay = Someone reuses your code or signature.
results-phishing = A fake site forwards your code or signature.
results-not-run = Not run yet
results-removed = Removed
results-restarted = You are in a new session.
    .text = Your session was about to end when you began to sign in, so we started a new one. The methods that you had tried ended with the old session.
    .method = Expired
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
    .answers = The codes and signatures that you sent, for the replay attacks
    .outcomes = These results
    .methods = { $count ->
        [one] Your sign-in method
       *[other] Your { $count } sign-in methods
    }
results-deleted = Your data is deleted when the session ends.
results-save = Keep your sign-in methods
    .text = Without an account, they are deleted when this session ends.
results-sign-in = Now protect your own account
    .text = Sign in, and add a passkey or an authenticator app to your account.
    .button = Sign in
results-install = Run it on your own server.

## Comparison of methods

comparison-heading = Facts, not tested here
comparison-method = Method
comparison-mailbox = Someone reads your mailbox
comparison-server = Someone copies the server’s data and decrypts it
comparison-every-code = Gets every code
    .text = Every code is emailed to you.
comparison-no-code = Gets no code
    .text = These codes are never emailed.
comparison-no-key = Gets no key
    .text = The key is never emailed.
comparison-recent-codes = Gets only recent codes
    .text = They expire within { $lifetime }.
comparison-future-codes = Gets every future code
    .text = The server stores the secret key.
comparison-public-key = Gets only the public key
    .text = A public key can’t sign anyone in.
    .demo-key = A public key can’t sign anyone in. The demo key is an exception, because its private key is on the server too.
comparison-guessing = Why guessing fails:
    .text = only a few of a million codes work, and you get few tries. An email code is cancelled after { $tries } wrong tries. With an app or token, you have to wait after { $wait } wrong codes. After { $lock }, the app or token is locked.

## The diagram of each step

diagram-label = How it works
diagram-travels = What travels
diagram-server = The server holds
diagram-code = The code
    .same-browser = You type it into the same browser.

## Attacks

attack-heading = Now try to attack it
attack-replay = Replay
    .heading = Replay attack
    .button = Simulate a replay
    .code = Someone copies the code that you just used and sends it to the server again.
    .passkey = Someone copies the signature that your passkey just made and sends it to the server again.
attack-phishing = Phishing
    .heading = Phishing attack
    .button = Simulate phishing
    .code = Someone types their code into a fake site, which forwards it to the real one.
    .passkey = Someone uses their passkey on a fake site, which forwards the signature to the real one.
attack-copy = Attacker’s copy
    .accepted = You used it at
attack-worked = Attack worked
attack-refused = Attack refused
attack-relayed = The server can’t tell where a code was typed.
    .email = The attacker started signing in to the real site as the victim. The victim then typed the emailed code into the fake site.
    .text = In a real attack, the attacker would now be signed in as the victim.
    .entered = Entered on
    .meant-for = Meant for
attack-used = Each code works only once.
    .passkey = Each signature works only once.
    .text = The server had already accepted this one from you.
attack-wrong-site = The signature names the fake site.
    .text = A real browser wouldn’t even offer the passkey there.
    .signed-for = Signed for
    .expected = Expected
attack-invalid = The attacker’s copy is no longer valid.
    .text = The code or signature expired before the attacker sent it.

## Step: email code

email-code-ask-heading = Confirm your email address
email-code-ask-intro = We will email you a code to enter here.
email-code-demo = Enter any address. The demo sends no email, and shows the code on this page instead.
    .sent = The demo inbox has a code for { $address }.
    .heading = Check the demo inbox
email-code-address-hint = We delete your address when the session ends.
email-code-manage = Verify again or change the address
email-code-another = Use a different address
email-code-verified-heading = Your email address is confirmed
email-code-lesson = The server emails you a random code, and you type it back. Anyone who can read your email can do the same.
diagram-mailbox = Your mailbox holds
    .email = An email to you
diagram-random-code = A random code
    .text = Each email has a new one.
diagram-hash = A hash of the code
    .text = It works once, within { $lifetime }.
email-code-again = Confirm again
email-code-already-used = This code has already been used.
    .text = The address is confirmed, perhaps from another tab.

## Steps: TOTP and HOTP

oath-show = Show QR code
oath-advanced-warning = Some apps support only the default settings. Check what your app supports before you change them.
oath-algorithm = Algorithm
oath-digits = Digits
oath-confirm = Confirm
oath-key-expires = This key expires in { $time } unless you enter a code.
    .elapsed = This key has expired. Start over.
oath-restart = Change settings or start over
oath-restart-text = This key will be deleted. If you have already scanned it, also delete the entry from your app.
oath-start-over = Start over
oath-verify = Verify
oath-verified = Code accepted.
    .text = Each code works once.
explain-heading = How your own code was calculated
explain-time-step = Time step
    .text = Unix time divided by { $period } seconds
explain-counter = Counter
    .text = Both sides count the codes
explain-hmac = Calculated from the number above and the secret key
explain-truncation = Truncation
    .text = Postern takes the four marked bytes of the HMAC and drops their top bit. The last hexadecimal digit of the HMAC says where these bytes start, here at byte { $offset }.
explain-code = Code
    .text = The last { $digits } digits of that number are your code
totp-lesson = Every { $period } seconds, your phone and the server each calculate a new code from the same secret key and the current time.
hotp-lesson = A token calculates its codes like the app does, but it counts button presses instead of reading a clock.
drawing-key = A secret key
    .server = The same key
    .sent = The key is sent once, in the QR code.
drawing-typed = You type the code.
drawing-accepted = Code accepted
drawing-not-accepted = Code not accepted
drawing-same-code = Both sides calculate the same code.
drawing-example = This drawing uses an example key instead of yours, so its codes can’t sign anyone in.
drawing-clock = What if the phone’s clock is wrong?
    .text = Change the time and see.
    .phone = The phone’s clock
    .server = The server’s clock
    .slow = { $seconds } seconds slow
    .on-time = On time
    .fast = { $seconds } seconds fast
    .earlier = −{ $seconds } s
    .later = +{ $seconds } s
drawing-step = Current
    .previous = Previous
    .next = Next
drawing-window = The server accepts these three codes.
    .current = The server accepts only this code.
    .counters = The server accepts any of its next { $count } codes.
drawing-ahead =
    { $count ->
        [one] The phone is one code ahead of the server.
       *[other] The phone is two codes ahead of the server.
    }
drawing-behind =
    { $count ->
        [one] The phone is one code behind the server.
       *[other] The phone is two codes behind the server.
    }
drawing-counter = What if you press the button without signing in?
    .text = Try it and see.
    .token = The token’s counter
    .server = The server’s counter
    .in-sync = In sync
    .press = Press
    .press-often = Press { $count } times
    .reset = Start again
drawing-presses =
    { $count ->
        [one] { $count } press ahead
       *[other] { $count } presses ahead
    }
drawing-skipped =
    { $count ->
        [one] You skipped { $count } code. The server’s counter catches up when you sign in.
       *[other] You skipped { $count } codes. The server’s counter catches up when you sign in.
    }
drawing-too-far = The token is too far ahead. Entering two codes in a row brings it back in sync.
oath-name = Name
oath-setting = Settings
oath-not-used = only when it was added
oath-change = Rename or remove an app
oath-remove-text = The codes from this entry stop working immediately. Also delete the entry from your app.
layout-enlarge = Enlarge
layout-shrink = Make smaller

## Step: TOTP

totp-label-set-up = Set up an authenticator app
totp-advanced = Advanced: algorithm, digits, interval
totp-interval = Seconds between codes
totp-interval-hint = 30 to 60.
totp-next-code = Next code in { $time }.
    .elapsed = The code has changed.
totp-confirmed-heading = Your authenticator app works
totp-manage = Verify again or manage this app
totp-several-heading = Your authenticator apps
totp-remove-now = Remove authenticator app
totp-setting = { $algorithm }, { $digits } digits, every { $period } seconds
totp-other-app = That code is from an app that you already set up.
    .text = Enter the code that your app shows for the new entry.
totp-removed = Authenticator app removed.
    .text = Also delete the entry from your app.

## Step: HOTP

hotp-label-set-up = Set up a hardware token
hotp-advanced = Advanced: algorithm, digits, counter, skipped codes
hotp-counter = First counter
hotp-counter-hint = A whole number, 0 or more.
hotp-look-ahead = Codes that may be skipped
hotp-look-ahead-hint = 5 to 10.
hotp-next-code = The code is valid until you use it.
hotp-confirmed-heading = Your hardware token works
hotp-manage = Verify again or manage this token
hotp-counter-next = Next counter
hotp-remove-now = Remove hardware token
hotp-setting = { $algorithm }, { $digits } digits, up to { $look_ahead } codes may be skipped
hotp-scan-setting = { $algorithm }, { $digits } digits, from counter { $counter }
hotp-resync = Token out of sync?
hotp-resync-hint = Create two codes, one directly after the other, and enter both.
hotp-wrong = That code is not correct.
    .text = Enter the newest code. If you created many codes without entering them, synchronise your token below.
hotp-in-sync = Your token is synchronised.
    .text = The next time you sign in, create a new code.
hotp-removed = Hardware token removed.
    .text = Also delete the entry from your app.

## Step: passkey

refusal-too-many-keys = You can’t register another passkey.
    .text = You have reached the limit. Remove one of your passkeys first.
passkey-add-heading = Add a passkey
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
webauthn-second = In case you lose this passkey, register a second one on another device.
webauthn-connection = Connection
webauthn-transports-smart-card = card reader
webauthn-transports-internal = built into a device
webauthn-transports-hybrid = nearby phone
webauthn-transports-unknown = unknown
manage-added = Added at
manage-last-used = Last used at
webauthn-not-used = not used yet
webauthn-user-check = User check
webauthn-user-verified = PIN, fingerprint or face
webauthn-touched = touch only
webauthn-use = Use
webauthn-signs-in-alone = signs in without an email
webauthn-second-factor-only = second factor only
manage-rename = Rename
manage-new-name = New name
manage-save-name = Save name
webauthn-save-name-label = Save name of { $key }
manage-remove = Remove
webauthn-remove-text = The passkey stops working here immediately. You can register it again at any time.
webauthn-remove-now = Remove passkey
webauthn-remove-now-label = Remove passkey { $key }
webauthn-registered = { $key } is registered.
    .text = It appears under this name in your list.
webauthn-verified = { $key } works.
    .user-verified = It also checked your PIN, fingerprint or face.
    .user-present = It checked that someone touched it, but did not ask for a PIN, fingerprint or face.
manage-renamed = Name saved.
    .text = The name appears only in this portal, not on your device.
webauthn-removed = Passkey removed.
    .text = Your password manager or security key may still list it. You can delete it there.
webauthn-insecure-origin = Browsers allow no passkeys at this address.
    .text = Passkeys need an https address with a domain name, or localhost.
webauthn-browser-unsupported = This browser does not support that passkey.
    .text = Use a browser such as Safari or Chrome, or another method.
passkey-step-create = Create a passkey
    .intro = A passkey works only on the site that it was made for. There is no code that you could give away.
passkey-step-own = Use this device or a security key
    .create = Your browser will ask you twice: first to create the passkey, and then to try it out.
    .sign = Your browser will ask you once more, to try out the new passkey.
passkey-step-unsupported = This browser can’t use your passkey.
    .text = Use the demo key instead.
passkey-step-manage = Manage your passkeys
passkey-step-verify-or-manage = Verify again or manage your passkeys
passkey-step-works = Your passkey works
signed-heading = What was signed
signed-yes = Yes
signed-no = No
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
    .synced = Synced passkeys don’t have to count their uses
signed-key = Signed by
    .text = Algorithm: { $algorithm }
passkey-lesson = Your passkey signs a random challenge together with the site’s address. The server checks the signature, but could never make one.
diagram-device = Your device holds
    .demo-key = A real device holds
diagram-private-key = Private key
    .text = The site never gets it.
    .synced = This private key may sync to your other devices.
    .demo-key = The demo key is simulated, so its private key is on the server.
diagram-public-key = Public key
    .sent = The public key
    .text = It is sent only once.
diagram-challenge = Challenge
    .sent = A challenge
    .text = It is new for each sign-in.
diagram-site = The site you visit
    .demo-key = Signed for
    .server = Its own address
diagram-signature = Signature
    .sent = The signature
    .valid = Signature accepted
admin-approval-code = Approval code

## Demo: mailbox

demo-outbox-title = Outbox
demo-outbox-intro = The emails that you requested in this session.
demo-outbox-empty-heading = No emails yet
demo-outbox-empty = Request an email code, and the email appears here.
demo-outbox-console = Your own emails, and the latest ones from the admin console.
    .empty = Invite somebody in the admin console, and the invitation appears here.
    .back = Open the admin console
demo-outbox-sent = To { $to }, at { $time }
demo-outbox-go = Go to the email code page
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
install-intro = You need a Linux server and a host name that points to it. Unless the portal is just for your household, you also need a mail server. Four commands then take you to the admin console.
install-package = With the Debian package
    .build = Build the package in this checkout with { $command }.
    .run = It appears in { $folder }. Copy it to your server, and run these commands there.
install-compose = With Docker Compose
    .build = Build the image in this checkout.
    .run = Then run these commands in the folder of { $file }.
install-step-install = Installs Postern and its service.
install-step-volumes = Creates the volumes for the master key and the backups.
install-step-init = Asks about your organisation, address, mail server and TLS, and writes the configuration.
install-step-start = Starts Postern.
install-step-link = Prints a link. Open it within 30 minutes to create the first administrator.
install-guide = The full guide is in this checkout: { $file }
