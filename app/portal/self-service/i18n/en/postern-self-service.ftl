## Page layout

layout-sign-in = Sign in
layout-sign-out = Sign out

## Error pages

error-support = If you need help, contact { $contact }.

## Walkthrough: save to an account

save-account-heading = Save to an account
save-account-intro = Create an account for { $address } and keep the methods you have set up.
    .proofs = First confirm each method that you have not used in the last 10 minutes.
save-account-address = You will sign in with this address.
save-account-left = { $count } left to confirm
save-account-skip = Do not save this method
save-account-demo-key = The demo key cannot be saved.
save-account-factors = Second factors to save
save-account-none = Until you add a second factor, anyone who can read your mailbox can sign in.
save-account-none-selected = We will delete the methods that you don’t select. If you select none, anyone who can read your email can sign in to your account until you add a second factor.
save-account-keep = Create account
save-account-back = Not now
save-account-sign-in = An account with this email address already exists.
    .text = If you sign in to that account, the methods that you set up in the walkthrough will be deleted. You can set them up again in your account.
save-account-address-changed = The email address has changed.
    .text = Check the address on this page, and continue only if it is yours.
save-account-not-yet = Your account has not been created yet.
    .text = Your sign-in methods have changed since you opened this page: either there is a new method, or you need to confirm a method again. Check the methods below, then try again.
session-ends = Session ends in { $time }
    .elapsed = This session has ended.

## Email code

email-code-another = Use a different address
email-code-no-address = Enter your email address.
    .text = For example: ada@example.org.

## HOTP

hotp-label-name = Hardware token
hotp-in-sync = Your token is synchronised.
    .text = The next time you sign in, create a new code.

## Security keys and passkeys

passkey-create = Add a passkey
passkey-offer-heading = Sign in faster with a passkey
passkey-offer-text = Once you have a passkey, you will need it to change your email address or delete your account. Do not add a passkey on a shared computer.
passkey-offer-skip = Not now
passkey-benefit-no-codes = No codes to type
passkey-benefit-phishing = Cannot be used on a fake site
passkey-benefit-strongest = Opens all your applications
add-factor-heading = Add a sign-in method
add-factor-intro = Sign in with your fingerprint, face, PIN or security key.
add-factor-needed = To open { $name }, you need a passkey or an authenticator app.
    .passkey = To open { $name }, you need a passkey.
add-factor-upcoming = From { $time }, { $name } needs a passkey or an authenticator app.
    .passkey = From { $time }, { $name } needs a passkey.
add-factor-needs-approval = You can sign in with a new passkey straight away. Before it opens applications that require a passkey, it must also be approved: contact { $contact }.
add-factor-codes-follow = Next, you will save your recovery codes.
    .held = We recommend a passkey, because this portal sends no emails. If you choose an authenticator app, every sign-in also needs a sign-in code that you have to get from { $contact }.
add-factor-signs-out = Adding this method signs you out on your other devices.
add-factor-other = Choose another method
add-factor-cancel = Cancel
another-device = Set up another device
    .intro = Sign in on a phone or tablet too.
    .bluetooth = Turn on Bluetooth on both devices.
    .scan = Select the button below. Your browser then shows a QR code, which you scan with the phone’s camera.
    .sign-in = On the phone, sign in with the new passkey.
    .app = If you can’t use Bluetooth, add an authenticator app instead. However, an app does not open applications that require a passkey.
home-heading = Your account
applications-heading = Your applications
applications-none = No applications yet
    .text = To get access, contact { $contact }.
    .no-contact = Applications appear here when you get access to them.
applications-needs = Needs a second factor
    .passkey = Needs a passkey
    .approval = Passkey waiting for approval
applications-tools = Tools
    .walkthrough = Try each sign-in method, then attack it.
    .vault = Keep your authenticator codes for other sites.
    .quorum = Require several people to approve a sign-in to an important account.
    .api-keys = Add second factors to a service that you develop.
suggest-review = Review your suspended methods
    .text = Keep only the sign-in methods that you added yourself.
    .action = Review
suggest-token = A hardware token was assigned to you
    .text = Enter two of its codes to start using it.
    .state = Assigned to you, not set up
suggest-upcoming = Keep your access to { $name }
suggest-factor = Protect your account
    .text = Anyone who can read your mailbox can sign in as you.
suggest-address = Confirm your new email address
    .text = Your organisation’s directory now lists { $address } as your email address.
    .action = Review address
suggest-codes = Get recovery codes
    .text = Recovery codes let you sign in if you lose your devices. You have none.
    .few = Recovery codes let you sign in if you lose your devices. You have only a few left.
    .action = Get codes
    .unsaved = You did not confirm that you saved your recovery codes. If you don’t have them, get new ones.
suggest-passkey = Sign in without typing codes
    .text = A passkey uses your fingerprint, face or PIN.
    .application = You need a passkey to open { $name }.
suggest-device = Sign in on your other devices too
    .text = Your passkey is stored on one device only.

## How to connect to an application that uses RADIUS.

connect-tile = How to connect
    .no-app = Needs an authenticator app
    .mailbox = Needs an email code
    .locked = Locked after wrong codes
shared-account-tile = Show the code

## Recovery codes

recovery-codes-label-name = Recovery code

## Step-up

step-up-revoked-tokens = Admin tokens to revoke
step-up-factor = Method
step-up-device = Device
step-up-yes = Yes
step-up-action-remove-factor = Remove “{ $name }”
step-up-action-send-code = Send a code to { $address }
step-up-action-sign-out-device = Sign out device
step-up-action-end-other-sessions = End other sessions
step-up-action-keep-factor = Keep method
step-up-action-approve-key = Approve passkey
step-up-action-release-address = Release address
step-up-action-delete-account = Delete account
step-up-action-remove-app-password = Remove app password
step-up-confirmed = Identity confirmed.
    .text = You will not be asked again for 10 minutes. You can now finish what you started.

## Account recovery

recovery-review-title = Review suspended methods
recovery-review-text = These sign-in methods were suspended when someone selected “This wasn’t me” in one of our emails. Keep a method only if you added it yourself.
recovery-review-waits = You need a passkey to keep or remove this method. Contact { $contact } for help.
    .passkey = You cannot keep or remove this passkey yourself. If it is yours, contact { $contact } and read out its approval code. If not, ask to have it removed.
recovery-keep = Keep
recovery-approve = Approve
recovery-approval-code-hidden = Use this passkey to see it
recovery-unknown-approval-code = This approval code does not match any of your passkeys that are waiting for approval.
    .text = Check the approval code and try again. You can see it in the browser where you added or verified the passkey.
recovery-needs-approval = This passkey must be approved before it opens applications that require a passkey. To get it approved, read its approval code to { $contact }. If you did not add this passkey, remove it.
recovery-approved = The passkey has been approved.
    .text = From the next time you use it, this passkey also opens applications that require a passkey.
recovery-last-approved-key = This is your last passkey that has been approved.
    .text = If you remove it, codes will be enough to change your account. Anyone who tricks you into giving them your codes could then add a passkey of their own, and use it wherever a passkey is required.
recovery-address-released = The address has been released.
recovery-release-former = Release a former email address
recovery-former-address = Former email address
recovery-release = Release address
recovery-release-own = Allow a new account with this address
recovery-release-text = When an account with a second factor stops using an email address, we reserve the address so that nobody else can sign up with it. If you release the address, anyone who can read the emails sent to it can use it to create a new account.
recovery-restore-title = Restore your email address
recovery-restore = Restore address
recovery-restore-text = You can change your account back to the email address that received this link. This signs out all devices, and suspends any sign-in methods that were added since the address was changed.
recovery-restore-needs-factor = You will need a sign-in method that you had before the change.
recovery-restore-needs-admin = You can’t restore this address yourself, because you have no suitable sign-in method from before the change. Ask { $contact } to change it back.
recovery-enrol-intro = Add a sign-in method within 10 minutes to finish recovering your account.

## Account

account-address = Email address
account-factors = Sign-in methods
account-factors-text = Have at least two methods besides email, in case you lose one.
account-no-factors = Anyone who can read your mailbox can sign in. Add a method to prevent that.
account-new-name = New name
account-save-name = Save name
account-remove = Remove
account-remove-label = Remove { $name }
account-codes = Recovery codes
account-codes-text = A recovery code lets you sign in if you lose your devices.
account-no-codes = No recovery codes
    .unsaved = No saved recovery codes
    .suspended = Your recovery codes are suspended. Keep or remove them above.
account-codes-later = You’ll get recovery codes when you add a sign-in method.
account-renew = Get new codes
account-codes-created = Created on { $time }
account-codes-left =
    { $count ->
        [0] No codes left
       *[other] { $count } of { $total } codes left
    }
account-few-codes = Get new codes before you run out.
account-sessions = Devices
account-sessions-text = Sign out any device that you do not recognise.
account-admin-tokens = Admin tokens
    .text = Programs that have one of these tokens can use the admin API on your behalf.
    .manage = Manage tokens
account-this-device = This device
account-last-active = Active { $time }
account-session-ends = Session ends at { $time } if unused
account-sign-out-label = Sign out: { $device }, { $network }
account-end-others = Sign out all other devices
account-from = from { $network }
account-stays-signed-in = Stays signed in until { $time }
account-activity = Activity
    .recent = Recent events
    .review = Review methods and devices
account-activity-text = If you see something that you didn’t do, sign out your other devices and check your sign-in methods.
security-title = Security
security-session = You signed in with an email code only.
    .passkey-strongest = You signed in with a passkey, the strongest method.
    .passkey = You signed in with a passkey that was waiting for approval.
    .key-strongest = You are signed in with email and a passkey, the strongest method.
    .key = You are signed in with email and a passkey that was waiting for approval.
    .code = You are signed in with email and a code from your app or token.
    .recovery-code = You are signed in with email and a recovery code.
    .remembered = You have stayed signed in. Sensitive changes and applications will ask you to verify a method.
    .code-after-passkey = You signed in with a passkey, and last confirmed it’s you with a code.
security-passkey = Passkey
security-second-factor = Second factor
security-needs-approval = Waiting for approval
security-console-passkey = Console passkey
    .not-confirmed = Not a console passkey
    .confirm = Make console passkey
security-suspended = Suspended
security-synced = Synced between your devices
security-on-one-device = On one device only
security-on-security-key = Security key
security-email = Email code
    .alone = Enough to sign in
    .with-passkey = Not needed with a passkey
    .first = The first step of signing in
security-details = Details
security-approval-code = Approval code
    .no-scripts = Turn on JavaScript to see the approval code.
security-key-verified = We recognised your passkey.
    .text = You used “{ $name }”. You can now see its approval code under Details.
security-approve-hint = If you have another passkey that is already approved, you can use it to approve this one yourself.
security-rename = Rename
    .label = Rename { $name }
security-resync = Resynchronise
security-codes-needed = Without recovery codes, you can’t sign in if you lose your devices.
profile-title = Profile
profile-name-text = Applications address you by this name.
profile-user-name = User name: { $name }
profile-address-text = We send sign-in codes and security notifications to this address.
profile-address-managed = To change your address, contact { $contact }.
profile-data-text = What is stored about you.
profile-export = A copy of your data
profile-account = Account
profile-deletion-managed = To delete your account, contact { $contact }.
profile-deletion-directory = You cannot delete your account, because it is managed through your organisation’s directory.
profile-name-directory = Your name comes from your organisation’s directory. To change it, contact { $contact }.
profile-address-proposed = Your organisation’s directory has this address for you. If it is not yours, contact { $contact }.
    .action = Confirm address
lost-title = Lost a phone or passkey?
lost-intro = Replace what you lost, so that whoever finds it cannot use it to sign in.
lost-nothing = Nothing lost, just a new device?
    .text = Then you don’t need to remove anything. On the device that has your passkey, open “Security” and select “Add a sign-in method”, then “Set up another device”.
    .skip = Skip these steps
lost-confirm = First confirm that it’s you. Choose a sign-in method that you still have.
    .nothing-left = If you have none of these, contact { $contact }.
lost-add = Add the new method
    .button = Add a method
    .use-key = I still have a passkey
    .token = For a new hardware token, contact { $contact }.
    .one-token = A new token can be added only after the lost one is removed.
lost-approval = { $name } is waiting for approval. Contact { $contact } and read out its approval code:
    .hidden = { $name } is waiting for approval. If you have it, find its approval code under Security and read it to { $contact }.
lost-remove = Remove the lost one
    .add-first = This is your only method. To remove it, add another one first.
    .help-desk = If you lost this passkey, ask { $contact } to remove it. To remove it yourself, you would need another passkey.
    .other-key = You need another passkey to remove this one. If you have none left, ask { $contact }.
    .synced = This passkey is probably not lost. It is synced, so it should appear on your new device too.
lost-sign-out = Sign out the lost device
    .none = No other device is signed in.
lost-back = Back to Security
lost-continue = Continue
account-data = Your data
account-data-text = A JSON file. It contains nothing that can be used to sign in.
account-export = Export data
account-export-again = Your data is ready to download.
    .text = You have confirmed it’s you. Select the export button again to get the file.
account-change-address = Change email address
account-delete = Delete account
account-already-signed-in = You are already signed in to this account.
    .text = To sign in with another email address, sign out first.
account-recovery-used = You signed in with a recovery code.
    .text =
        { $count ->
            [0] That was your last code. Get new codes now.
            [one] You have { $count } code left. Cross out the one you used.
           *[other] You have { $count } codes left. Cross out the one you used.
        }
account-account-created = Your account has been created.
account-renamed = The new name has been saved.
account-codes-inactive = Your new recovery codes are not active yet.
    .confirm = You got the new codes { $time }. Your old codes work until you confirm that you saved the new ones.
    .replace = The codes that you got on { $time } do not work, because you did not confirm that you had saved them. If you no longer have your old codes, get a new set.
account-codes-renewed = Your new recovery codes are active.
    .text = Your old codes no longer work.
account-too-many-renewals = You have requested new recovery codes too often.
    .text = Your current codes still work. Try again in { $duration }.
account-session-ended = The device is signed out.
account-others-ended = All other sessions have ended.
account-factor-added = { $name } has been added.
account-factor-removed = The method “{ $name }” has been removed.
account-factor-kept = You can use the method “{ $name }” again.
account-address-changed = Your email address is now { $address }.
    .text = Sign in with it from now on.
account-address-restored = Your email address has been restored.
    .text = All other devices were signed out. Check your sign-in methods on the Security page.

## App password

app-password-valid-until = Valid until { $time }
app-password-expired = Expired on { $time }
app-password-create = Create app password
app-password-remove = Remove
app-password-remove-label = Remove app password: { $name }
app-password-name = Name
app-password-password = App password
app-password-removed = The app password has been removed.

## Change address

change-address-heading = Change your email address
change-address-intro = Until you confirm the new address, you continue to sign in with { $current }. The change signs you out on your other devices.
change-address-address = New email address
change-address-hint = We will send a notice of the change to your old address.
    .held = This portal sends no emails, so you will have to ask { $contact } for the code.
change-address-back = Cancel and keep your address
change-address-address-taken = Another account uses this email address.
    .text = Use a different address, or sign in to that account and change its address first.
change-address-same-address = This is your current email address.
    .text = Enter the address you want to use instead.
change-address-not-accepted = This portal does not accept that email address.
    .text = Use an address of your organisation, or ask { $contact }.

## Delete account

delete-account-heading = Delete your account?
delete-account-intro = You can’t undo this, and neither can an administrator.
delete-account-deleted-data-title = What will be deleted
delete-account-deletes-factors = All your sign-in methods and recovery codes.
delete-account-deletes-program-access = Your app passwords.
delete-account-deletes-sessions = All your sessions, including this one.
delete-account-deletes-activity = Your activity.
delete-account-deletes-address = Your profile, with your name and email address.
delete-account-keeps = What stays
    .vault = Your vault, if you have one. Its secret still opens it. To delete it first, { $link }, go to “Settings” and select “Delete vault”.
    .open-vault = open the vault
    .api-keys = Any MFA API keys and their users, although the keys stop working.
    .audit-log = The entries about you in the portal’s audit log, with your email address, until they expire.
    .address = Possibly a hash (a scrambled form) of your address, to stop anyone else from signing up with it.
delete-account-export-first = Export data first
delete-account-type-address = Enter { $address } to confirm
delete-account-back = Keep your account
delete-account-missing = The email address is missing.
    .text = Enter it to confirm.
delete-account-other-address = That is not the email address of this account.
    .text = Enter the address exactly as shown above the field.

## End sessions

end-sessions-heading = Sign out all other devices?
end-sessions-intro =
    { $count ->
        [0] You are signed in only here.
        [one] You are signed in on one other device. You stay signed in here.
       *[other] You are signed in on { $count } other devices. You stay signed in here.
    }
end-sessions-end = Sign out other devices
end-sessions-back = Cancel
end-sessions-forgets = This includes browsers on which you chose to stay signed in. Applications may ask you to sign in again, even in this browser.
end-sessions-admin-tokens = Your admin tokens are revoked too. Programs that use them need new ones.

## Remove factor

remove-factor-title = Remove a sign-in method
remove-factor-heading = Remove { $name }?
remove-factor-back = Cancel
remove-factor-remove = Remove method
remove-factor-consequence = You will no longer be able to sign in with this method. Any other devices that signed in with it will be signed out.
remove-factor-is-last = This is your last second factor.
    .text = Without it, anyone who can read your mailbox can sign in to your account.
remove-factor-opens-vault = “{ $name }” opens a vault.
    .text = After you remove this passkey, you will need another passkey that unlocks the vault, or the vault secret. If you have neither, you will lose the vault, so export it first if in doubt. Browsers that have already unlocked the vault with this passkey can keep unlocking it until you sign out of them.
remove-factor-opened-this = This browser’s sign-in relies on this method, so you may have to sign in again.

## “This wasn’t me” reports

report-earlier = Are these methods yours?
    .intro = These sign-in methods were added in the 7 days before we sent the email. If someone else added one, they can sign in with it until you report it.
    .question = Select the earliest one that you did not add.
    .continue = Continue
    .none = I added all of these
    .issued = MFA API keys, invitations and recovery links that the intruder may have created will stop working. This can include some that were created in the days before the reported method was added.
report-secure = Secure your account
    .intro = Nothing has changed yet. Check what will happen, then confirm.
report-heading = Was this you?
report-intro = If this was you, you can close this page. If you did not do this, secure your account below.
report-what = What
report-at = When
report-from = From
report-consequence = If it wasn’t you, select the button below. You can do this only once, and this is what will happen:
report-removes-app-passwords = All app passwords are removed.
report-not-me = This wasn’t me
report-done-heading = Everyone has been signed out
report-used-method = Whoever signed in can still come back
    .text =
        { $count ->
            [one] The sign-in that you reported used this method. We suspend only recently added methods, so this one works until you remove it.
           *[other] The sign-ins in that email used these methods. We suspend only recently added methods, so these still work. Remove each one that someone else may have.
        }
    .remove = Sign in and remove it
    .replace = Sign in and replace the codes
    .help = If you have no other method to sign in with, or can’t remove this one, ask { $contact } for a recovery link.
report-done-title = What we did
report-next-title = What to do now
report-sign-in = Sign in
report-used = This link has already been used
    .text = Someone has already selected “This wasn’t me” for this account since we sent you this link.
report-expired = This link no longer works
    .text = The link has expired, or part of it is missing.
report-expired-next = To report something that you didn’t do, use the link in our newest email about it. You can also sign in and sign out your other devices.
report-ends-sessions = Every device is signed out, including this browser, and unfinished sign-ins are cancelled.
report-will-suspend = The method “{ $name }” is suspended, so nobody can sign in with it until it is reviewed.
report-will-unconfirm = The passkey “{ $name }” no longer opens the admin console, until it is made a console passkey again.
report-will-need-approval = To use a suspended passkey again, you will need to contact { $contact }.
report-will-need-recovery = You will have no usable second factor. To sign in again, you will need a recovery link from { $contact }.

## Organisations: what people see

invitation-title = Your invitation
invitation-welcome = Welcome
    .name = Welcome, { $name }
invitation-applications = You will have access to
    .more = and { $count } more
invitation-signs-out = This browser is signed in as { $address }. If you accept the invitation, that account will be signed out of this browser.
invitation-no-passkeys = This browser can’t create passkeys.
    .text = To sign in with a passkey, don’t accept the invitation here, because its link works only once. Copy the link from your message, and open it in a browser such as Safari or Chrome.
    .no-script = JavaScript is off, so this browser can’t create passkeys. To sign in with a passkey, turn JavaScript on or use another browser before you accept.
invitation-accept = Accept invitation
invitation-valid-until = You can use this link once, until { $time }.
invitation-unexpected = Not expecting this invitation? You can close this page.
invitation-used = This invitation was accepted
    .text = Sign in to open your applications.
    .not-you = If you did not accept it, contact { $contact }.
invitation-expired = This link no longer works
    .text = If you have a newer invitation, use its link. Otherwise, ask the person who invited you to send a new one.
account-name = Name
account-your-name = Your name
account-update-name = Update name
account-name-changed = Name updated
    .text = Applications will get your new name the next time you open them.
hardware-token-set-up = Confirm token { $serial }
hardware-token-heading = Confirm your hardware token
hardware-token-intro = Enter two consecutive codes from the token with the serial number { $serial }. To get the second code, press the token’s button again, or wait until the code changes.
hardware-token-first-code = First code
hardware-token-next-code = Next code
hardware-token-confirm = Confirm token
hardware-token-demo = Demo token
    .use = Use these codes
hardware-token-wrong = These codes do not match the token.
    .text = Check the serial number, then enter two new codes that follow each other.

## Admin console

admin-approval-code = Approval code
