## Email code


## Step-up

step-up-action-disable-key = Disable API key
step-up-action-keep-api-key = Keep API key
step-up-action-create-api-key = Create API key

## API clients

clients-title = MFA API keys
clients-verify-first = With an API key, your own service can use this portal to check its users’ second factors.
clients-address-hint = We send your keys to this address.
clients-has-account-heading = Sign in to manage these keys
clients-has-account = There is an account for { $address }.
clients-sign-in = Sign in
clients-another = Use a different address
clients-intro = With a key, your own service can check its users’ second factors. These keys belong to { $address }.
    .account = With a key, your own service can check its users’ second factors. Your keys stop working if your account is disabled.
clients-reference = API reference
clients-keys = Your keys
clients-no-keys = You have no active keys.
clients-key = API key
clients-name = Name
clients-details = Details
clients-users =
    { $count ->
        [one] { $number } user
       *[other] { $number } users
    }
clients-apps = Authenticator app
clients-security-keys = Passkey
clients-emails = Email codes today
    .use = { $sent } of { $limit }
    .off = Off. Ask an administrator.
clients-failures = Failed attempts
clients-created = Created
clients-last-used = Used { $time }
clients-not-used = Never used
clients-waiting =
    { $count ->
        [one] { $count } user has to wait after 50 wrong codes or more. The service can find out who it is, and end the wait.
       *[other] { $count } users have to wait after 50 wrong codes or more. The service can find out who they are, and end the wait.
    }
clients-status-of-refusals =
    { $status ->
        [401] If a user has to wait after wrong codes, requests get status 401.
       *[other] If a user has to wait after wrong codes, requests get status { $status }. Some services only understand 401.
    }
clients-use-status = Use status { $status }
clients-replace = Replace
clients-disable = Disable
clients-unsaved = Secret not saved
clients-unsaved-text = If you have not saved this key’s secret, create a new one.
clients-new-secret = Create new secret
clients-rotating = Being replaced
clients-rotated = Replaced
clients-disabled = Disabled
clients-suspended = Suspended
clients-suspended-review = This key was suspended by a “This wasn’t me” report. Keep it only if you created it yourself. Otherwise, disable it.
clients-suspended-report = This key was suspended by a report from the account that had this address before.
clients-suspended-deletion = This key was suspended because its owner’s account was deleted.
clients-suspended-address = This key was suspended because its address is no longer linked to its owner’s account.
clients-suspended-disabled = This key was suspended because its owner’s account was disabled.
clients-suspended-admin = An administrator has suspended this key.
clients-suspended-remedy = To resume it, contact { $contact }. If its secret has leaked, replace it instead.
clients-handed-over = This key was handed over to you, and its former owner knows the secret. Create a new key, then replace this one with it.
clients-keep = Keep key
clients-new-name = Name of a new key
clients-create = Create key
clients-ask-elsewhere = Ask { $contact } for a key.
clients-ask-now = Email me a key
clients-activate = Activate a key that you got by email
clients-key-from-email = Key from the email
clients-activate-now = Activate and show secret
clients-by-secret = Other keys
clients-by-secret-text = You only need the key and its secret.
clients-rotate = Replace a key
clients-disable-by-secret = Disable a key
clients-secret-heading = Your new API key
    .named = Your key for { $name }
clients-save = Save the secret
    .text = It encrypts your users’ data. If you lose it, nobody can recover that data.
clients-secret = API secret
clients-shown-once = Shown only once
clients-saved = I’ve saved it
clients-calls = Make your first calls
    .text = Set API_KEY and API_SECRET in your shell, then paste each call. You need curl, jq and oathtool.
    .enrol = 1. Enrol a user. The response has a QR code and a UUID.
    .verify = 2. Verify a code. Here, oathtool stands in for their app.
    .remove = 3. Remove the user.
clients-disable-title = Disable an API key
clients-disable-heading = Disable key { $key }
clients-disable-what = A disabled key can’t be resumed or replaced, so all its users lose their second factors. You can’t undo this.
clients-disable-instead = To get a new secret and keep your users, { $link }.
    .link = replace the key
clients-disable-now = Disable key permanently
clients-back = Cancel
clients-again-heading = Confirm your email address again
clients-again-intro = You confirmed { $address } more than 10 minutes ago. Before you can disable a key, you have to confirm it again.
clients-send = Send code
clients-by-secret-title = Disable an API key
clients-by-secret-heading = Disable a key with its secret
clients-rotate-title = Replace an API key
clients-rotate-intro = Your users keep their second factors.
clients-rotate-first = Create a new key first. As soon as you start, your service must use the new key and secret: the old ones stop working.
clients-old-key = Old API key
clients-old-secret = Old API secret
clients-new-key = New API key
clients-new-secret-field = New API secret
clients-rotate-now = Replace key
clients-rotate-confirmed = Identity confirmed.
    .text = Enter both secrets again.
clients-rotated-title = API key replaced
clients-rotated-heading = Your key was replaced
clients-rotated-note = Only the new key and secret work from now on.
    .text = The old key stays in your list for 30 days and is then deleted.
clients-partly-heading = Some users still have to be moved
clients-partly-note = Your service must use the new key and secret from now on.
    .text = To finish, enter the same keys and secrets again. If the old key is suspended, the new one works only after that.
clients-moved =
    { $count ->
        [one] { $count } user moved
       *[other] { $count } users moved
    }
clients-remaining =
    { $count ->
        [0] none left
       *[other] { $count } left
    }
clients-rotate-again = Continue
clients-to-keys = Go to your keys
clients-address-verified = Email address confirmed.
clients-key-sent = We sent you a key.
    .text = Check your email at { $address } and enter the key below within 24 hours.
clients-secret-saved = Your API key is ready.
clients-key-disabled = The key was disabled.
clients-key-kept = The key works again.
clients-confirmed = Identity confirmed.
    .text = You can now disable the key.
clients-sent-too-soon-title = We sent you a key a moment ago.
clients-sent-too-soon = You can request another one in { $time }.
    .elapsed = You can request another one now.
clients-too-many-refusals-title = Too many failed attempts from your network.
clients-too-many-refusals = Try again in { $time }.
    .elapsed = You can try again now.
clients-no-key-typed = Enter a key.
    .text = Copy all 40 characters from the email.
clients-no-such-key = This key isn’t valid for your email address.
    .text = Compare it with the latest email. After 24 hours, request a new key.
clients-already-activated = This key is already active.
    .text = Its secret can’t be shown again. If you have lost it, request a new key.
clients-secret-replaced = This secret doesn’t work.
    .text = A different secret of the same key was saved or used first. Use that one, or request a new key.
clients-not-issued-here = You can’t request keys on this page.
    .text = Ask { $contact } for a key.
clients-owned-by-account = There is an account for your email address.
    .text = Sign in to manage these keys.
clients-too-many-keys = You have reached the limit of 50 keys.
    .text = Use a different email address for further keys.
clients-key-gone = This key no longer exists.
    .text = Nothing was changed.
clients-not-verified = Confirm your email address first.
    .text = Request a code and enter it. Then you can disable the key.
clients-fields-missing = Fill in all fields.
    .text = For your security, you have to enter secrets again each time.
clients-wrong-pair = The key or the secret is wrong.
    .text = Copy both again. The key must be active.
clients-wrong-pairs = One of the keys or secrets is wrong.
    .text = Copy all of them again. The new key must be active. If the old one is suspended, sign in as the owner of both.
clients-rotated-elsewhere = You can’t replace this key with the other one.
    .text = Either both are the same, or one of them is already being replaced by a third key.
clients-rotation-unfinished = One of these keys is still replacing a third key.
    .text = Finish that first: enter the third key as the old key again.
clients-only-owner-disables = This key was handed over.
    .text = Its secret can no longer disable it. Its new owner can sign in to do that.
clients-not-new-owners = One of these keys was handed over.
    .text = It can’t replace another key, and only a key that its new owner created can replace it.
