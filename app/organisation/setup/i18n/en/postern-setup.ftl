## Page layout

layout-sign-in = Sign in

## Email code

email-code-no-address = Enter your email address.
    .text = For example: ada@example.org.

## Security keys and passkeys

passkey-create = Add a passkey
webauthn-already-registered = That passkey is already registered.
    .text = To add another, use a different device or security key.

## Recovery codes

recovery-codes-title = Recovery codes
recovery-codes-heading = Save your recovery codes

## Set-up: the first administrator

setup-title = Create the first administrator
setup-intro = You will use this account to add applications and invite people to { $portal }.
setup-steps = Steps
setup-step-details = Your details
setup-step-codes = Save recovery codes
setup-name = Your name
setup-address = Your email address
    .hint = You will be asked to confirm this address with a code when you first open an application.
    .held = This address only identifies your account. This portal sends no emails.
setup-user-name = User name
    .hint = Applications recognise you by this name, and you cannot change it later. If you leave this empty, Postern tries to make a user name from your email address.
    .summary = User name: { $name }
setup-continue = Continue
setup-link-expires = This link works once. It expires in { $time }.
    .elapsed = This link has expired. Create a new one on the server.
setup-no-scripts = Adding a passkey needs JavaScript. Turn it on, then reload this page.
setup-invalid-name = Enter your name.
    .text = It can have up to 64 characters.
setup-invalid-user-name = Choose a user name.
    .text = It can have up to 20 characters, and must not belong to another account. Use letters (a–z) and digits, with dots, dashes or underscores only between them.
setup-address-taken = This address already has an account.
    .text = Use another address. To make that account the administrator instead, run “postern accounts role grant” on the server.
setup-address-reserved = This email address is reserved.
    .text = It belonged to another account. Use another address, or run “postern accounts release-address” on the server.
setup-passkey-intro = You need a passkey to open the admin console. With a passkey, you sign in using your fingerprint, your face, or a security key with a PIN.
setup-change-details = Change your details
setup-signs-out = This browser is signed in as { $address }. When you add the passkey, that account is signed out of this browser.
setup-passkey-cancelled = No passkey was created.
    .text = The request was cancelled or timed out, or the device cannot store a passkey. A security key needs a PIN. You can try again.
setup-not-a-passkey = This device can’t be used for an administrator’s passkey.
    .text = The device must be able to store a passkey, and must check your PIN, fingerprint or face. Set up a PIN, a fingerprint or face recognition on the device, or use another device.
setup-codes-intro = If you lose your passkey, you can use one of these codes to sign in. We show them only once.
setup-checks = State of the server
setup-check-address = Address uses HTTPS
    .plain = Address does not use HTTPS
    .host = Passkeys will belong to { $host }
setup-check-storage = Storage is ready
    .empty = No accounts yet
    .accounts =
        { $count ->
            [one] { $number } account
           *[other] { $number } accounts
        }
setup-check-mail = Mail server is set up
    .none = No mail server is set up
    .demo = The demo shows emails in its outbox
setup-check-mail-held = Emails are held on the server
    .text = Run “postern mail show” to read them
setup-needs-link = You need a valid set-up link
    .text = A set-up link can be used once, within 30 minutes. If you have created several links, only the newest one works.
    .command = To get a new link, run this command on the server:
    .package = With the Debian package, run:
    .has-account = If you have already added your passkey, sign in with it.
setup-complete = You are an administrator
    .text = If you have not saved your recovery codes, create new ones under Security.
    .console = Open the admin console
    .security = Go to Security

## Admin console

admin-done = Done

## Console: overview

console-health-mail-down = Emails cannot be sent
