## Page layout

layout-sign-in = Sign in
layout-sign-out = Sign out

## Refused forms

refusal-bad-name = That name can’t be used.
    .text = Use 1 to 40 characters on one line. If you pasted the name, try typing it, because it may contain invisible characters.

## Step-up

step-up-yes = Yes
step-up-action-create-app-password = Create app password “{ $name }”

## App password

app-password-create = Create app password
app-password-heading = Create an app password
app-password-intro = An app password lets a program, such as a calendar app, open your applications without a browser. Create a separate one for each program.
app-password-name = Name
app-password-name-hint = Name the program and the device, as in “Calendar on my phone”.
app-password-applications = Applications that the program can open
app-password-protected = Also open protected areas
app-password-protected-hint = Some parts of an application normally require a second factor or a passkey. Select this only if the program needs those parts.
app-password-duration = Valid for
app-password-duration-30-days = 30 days
app-password-duration-90-days = 90 days
app-password-duration-1-year = 1 year
app-password-duration-unlimited = No end date
app-password-back = Cancel
app-password-no-application = There is no application that you can open with an app password.
    .text = App passwords don’t work for applications that require a passkey, or that ask you to confirm it’s you again.
app-password-created-heading = App password for { $name }
app-password-created-intro = When the program asks for a password, enter this app password.
app-password-shown-once = This app password is shown only once.
    .text = Copy it now. If you lose it, remove it and create another.
app-password-password = App password
app-password-copy = Copy app password
app-password-copied = Copied.
app-password-not-copied = Your browser did not allow copying. Select the text and copy it yourself.
app-password-user = User name
app-password-any-user = Any, for example your email address
app-password-opens = Opens
app-password-saved = I’ve saved it
app-password-choose-applications = Choose the applications.
    .text = Select between 1 and 10 applications that the program may open.
app-password-choose-duration = Choose how long the app password is valid.
app-password-too-many = You can’t create another app password.
    .text = You have reached the limit of 20. Remove one that you no longer use.

## Gate

gate-opening = You are signed in
gate-opens = { $host } should open automatically. If it does not, use the link.
gate-open = Open { $host }
gate-try-again = Try again
gate-account = Go to your applications
gate-home = Go to the home page
gate-expired = Open the application again
gate-expired-text = This link is too old or incomplete. Go to the application’s usual address, and sign in from there.
gate-not-allowed = You do not have access to { $host }
gate-ask-for-access = Your account is not on the access list for this page of { $host }. To get access, contact { $contact }.
    .group = This page is for members of the group { $group }. To get access, contact { $contact }.
    .groups = This page is for members of the groups { $groups }. To get access, contact { $contact }.
gate-signed-in-as = You are signed in as { $address }.
gate-switch-account = Use a different account
gate-form-not-sent = Your form was not sent
gate-form-needs = { $host } needs you to confirm it’s you first.
    .key = { $host } needs you to use a passkey first.
    .sign-in = { $host } needs you to sign in first. Your session may have ended.
gate-form-resend = Keep this tab open, and use the button below to continue in a new tab. When you have finished in the new tab, come back here and reload this page to send your form again.
gate-form-foreign = The form may have come from another site. Do not send it again unless you filled it in yourself.
gate-verify = Confirm it is you
gate-key-not-approved = { $host } needs a passkey
    .text = Your new passkey has to be approved first. Contact { $contact } and read them the approval code that is shown with your passkey.
gate-show-key = Show my passkeys
gate-no-rule = This page is not available
gate-no-rule-text = The access rules for { $host } don’t let anyone open this page. If you need the page, contact { $contact }.
    .no-contact = The access rules for { $host } don’t let anyone open this page. If you need the page, contact the administrator of { $host }.
gate-ambiguous-path = We blocked this web address because it contains characters that different servers could interpret differently. Check it for mistakes.
gate-too-many = Too many sign-ins to applications
    .text = Wait a minute, then try again.
gate-cookie-missing = { $host } does not recognise you
    .text = { $explanation } If this happens again, contact { $contact }.
gate-without-https = { $host } was opened without https. Open it again with https:// at the start of the address. If you already did, the site’s reverse proxy wrongly reports http, which an administrator needs to fix.
gate-host-cookie-lost = We did not receive the cookie that keeps you signed in. Allow cookies for { $host } and try again. If cookies are already allowed, an administrator needs to make the site’s reverse proxy forward the Cookie and Set-Cookie headers to and from this portal.
gate-other-cookie = Another application has set a cookie with the same name as our sign-in cookie. Delete the cookies of this domain in your browser and try again.
gate-cookie-refused = Your browser did not store the cookie that keeps you signed in. Allow cookies and try again. If cookies are already allowed, an administrator needs to check the setting gate.cookie_domains, because browsers refuse cookies for that domain.
gate-cookie-not-verified-on = Your browser has the cookie that keeps you signed in, but we did not receive it. An administrator needs to make the reverse proxy of { $host } forward the Cookie header to this portal.

## OpenID Connect: what people see

oidc-returning = Returning to { $name }
    .text = If nothing happens, use the button.
oidc-completed = You are signed in
    .text = You have already signed in to { $name }.
oidc-confirm = Sign in to { $name }?
    .program = A program on this device asks to use your account. Continue only if you have just started this sign-in in { $name } yourself.
    .continue = Continue as { $address }
oidc-access = The program will be able to see:
    .id = Your account ID
    .profile = Your name and user name
    .email = Your email address
    .groups = Your groups
    .short = The program keeps this access for up to { $lifetime }.
    .offline = The program keeps this access for up to { $lifetime }, even after you sign out in this browser. You can sign the program out under “Security” in your account.
    .unused = Its access also ends if you don’t use it for { $period }.
oidc-too-many = Your account has signed in to applications too often in the last few minutes. Try again in { $duration }.
oidc-bad-request = This sign-in link does not work
    .text = The application that sent you here is misconfigured, or the link is incomplete. If this happens again, contact { $contact } and quote this error: { $error }.

## OpenID Connect: what admins see

admin-applications = Applications

account-user-name = User name

applications-heading = Your applications

connect-heading = Connect to { $name }
connect-intro = You don’t sign in to this application through a browser. Instead, the application asks you for a code.
connect-application = Application
connect-link = Link
connect-code = When asked for a code or password, enter a new code from your authenticator app or hardware token.
connect-refused = If the application refuses your code, your Activity page says why.
    .action = Show activity
connect-no-app = Add an authenticator app first
    .text = This application cannot use passkeys or email codes.
    .action = Add an authenticator app
connect-mailbox = Confirm your email address first
    .text = Until then, this application refuses your codes.
    .action = Confirm by email
connect-locked = Locked after too many wrong codes
    .text = This application refuses all your codes until you unlock it. If the wrong codes were not yours, someone may be guessing: tell { $contact }.
    .action = Unlock
connect-unlocked = { $name } is unlocked.

shared-account-intro = Sign in at the site, and enter this code when it asks for one.
shared-account-copy = Copy code
    .done = Copied
    .failed = Couldn’t copy. Select the text and copy it yourself.
shared-account-next = Next code: { $code }
shared-account-paused = This page has stopped fetching new codes.
shared-account-show = Show the current code
shared-account-site = Open the site
shared-account-audited = This is a shared account. The audit log records who has seen its codes.
