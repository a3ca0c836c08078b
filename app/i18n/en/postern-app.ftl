### The texts of all pages and emails, in Fluent syntax: https://projectfluent.org/fluent/guide/
###
### A message with `.text` is a note: the value says what happened, `.text` what to do.
### A message with `.elapsed` has a countdown at `$time`; `.elapsed` replaces it at zero.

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
layout-api-keys = API keys
layout-api = API
layout-install = Install
layout-sign-in = Sign in
layout-applications = Applications
layout-security = Security
layout-activity = Activity
layout-profile = Profile and data
layout-account-menu = { $name }: account menu
layout-support = Need help? Contact { $contact }
layout-sign-out = Sign out
layout-footer = About
layout-api-reference = API reference
layout-language = Language
layout-scripts = Works without JavaScript, except for passkeys and the vault.
layout-created = Created at { $origin } on { $day }
layout-enlarge = Enlarge
layout-shrink = Make smaller
layout-submit-at = Submit automatically after { $digits } digits
layout-demo = Demo
layout-demo-company = Sample company
layout-demo-text = Demo: codes appear beside each form, in the { $outbox } and in the { $authenticator }. Nothing leaves this computer.
    .outbox = outbox
    .authenticator = demo authenticator

## Error pages

error-home = Go to the home page
error-begin = Start a new session
error-sign-in = Sign in again
error-try-again = Try again
error-reference = Reference: { $reference }
error-support = If you need help, contact { $contact }.
error-wait = Try again in { $duration }.
error-not-found = Page not found
    .text = Check the address for typing mistakes. The page may also have been removed.
error-cross-origin = This request did not come from this portal
    .text = Another site or program sent the form, so we did nothing. Open the page on this portal and try again.
error-unreadable = We could not read this form
    .text = Something was missing or sent twice, so we did nothing. Open the page again and fill in the form.
error-too-large = The form contains too much data
    .text = It is larger than this page accepts, so we did nothing. Shorten your text and try again.
error-already-submitted = You have already submitted this form
    .text = We did not repeat it, and its result cannot be shown again. Open the page again to see the current state.
error-page-too-old = This page is too old
    .text = You opened it more than an hour ago, so we did nothing. Open the page again.
error-session-expired = Your session has ended
    .text = A session lasts 60 minutes. Everything you set up in it has been deleted. You can start again.
error-signed-out = You are signed out
    .text = Sessions end after { $idle } without activity and after { $lifetime } at the latest. They also end when you end them in another browser or remove the method you signed in with.
error-ended = You ended this session
    .text = Everything you set up in it has been deleted. You can start again.
error-rate-limited = Too many requests
    .text = Your network sent too many requests in a short time.
error-internal = Something went wrong
    .text = This is our fault, and nothing was saved. If it happens again, report it with the reference below.
error-unavailable = The service is temporarily unavailable
    .text = Your last change may not have been saved.
error-busy = The service is busy
    .text = Nothing was saved, and this attempt does not count.
error-other-host = This portal has a different address
error-answers-at = This portal answers at { $origin }.
error-go-to = Go to { $origin }
# The value of `$contact` if the operator has configured none. Always the object of “contact”.
default-contact = the operator of this portal

## Refused forms

refusal-try-in = Try again in { $time }.
    .elapsed = You can try again now.
refusal-missing = A field is empty.
    .text = Fill it in and send the form again.
refusal-malformed = That is not a valid code.
    .text = A code has 6 or 8 digits.
refusal-wrong = That code is not correct.
    .text = Check it and try again.
refusal-used = That code has already been used.
    .text = Each code works once. Use the next one.
refusal-throttled = Too many wrong attempts.
refusal-locked = This method is locked after too many wrong attempts.
    .text = To unlock it, confirm another method or use a recovery code, or contact { $contact }.
refusal-exists = You have already added this method.
    .text = To replace it, remove it first.
refusal-bad-name = That name can’t be used.
    .text = Use 1 to 40 characters on one line, without characters that change the direction of text.
refusal-cloned = This key was refused because there may be a copy of it.
    .text = Its signature counter did not increase. Use another method, then remove this key.
refusal-unknown-key = That key is not registered here.
    .text = Use one of your registered keys, or register this one.
refusal-address-of-account = You are signed in with a different email address.
    .text = To use this one, sign out first.
refusal-session-ended = Your session has ended.
    .text = Sign in again.
refusal-too-many-keys = You can’t register another security key.
    .text = You have reached the maximum number. Remove a key to register another one.
refusal-too-many-challenges = You have used security keys too often in a short time.
refusal-too-many-changes = You have done this too often in a short time.
    .text = Try again in { $duration }.
refusal-step-up = Confirm it’s you first.
    .text = Use one of your sign-in methods, then try again.
refusal-too-many-sessions = Too many sessions were started from your network.
    .text = Try again in { $duration }.
refusal-key-too-late = That request to your security key has expired.
    .text = A request is valid for 5 minutes and can be answered once. Try again.
refusal-key-of-other-site = Your security key answered for a different site.
    .text = Check that you are using the correct address of this portal, then try again.
refusal-key-unsupported = This security key is not supported.
    .text = It uses a signature type that this portal can’t check. Use another key.
refusal-key-backup-withdrawn = This security key can no longer be synced, so it was refused.
    .text = It could be synced before, so this may be a different key. Use another method, remove this key, and register it again.
refusal-key-untouched = You did not touch your security key.
    .text = Try again, and touch the key when it blinks.
refusal-key-unverified = This key can’t sign you in on its own yet.
    .text = It has to ask for a PIN, your fingerprint or your face. Set one up, then sign in once with an email code and the key.
refusal-key-signature = The signature of your security key is not valid.
    .text = Try again, or use another key.
refusal-key-malformed = The answer of your security key could not be read.
    .text = Try again. If it keeps happening, use another browser or another key.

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

session-label = Your session
session-bar = Time left in this session
session-end = End this session
session-start-over = Start over
session-ends = Session ends in { $time }
    .elapsed = This session has ended.
session-account-label = Your account
session-signed-in-as = Signed in as { $address }
session-browser = { $browser } on { $system }
session-browser-unknown = Unknown browser
session-sign-out = Sign out

## Session levels

session-level-0 = Level 0 of 3: no email address confirmed yet.
session-level-1 = Level 1 of 3: email only.
session-level-2 = Level 2 of 3: email and a code, or a trusted browser.
session-level-3 = Level 3 of 3: email and a security key, or a passkey.
session-level-meaning = The level rises as you verify stronger factors: 1 for email, 2 for a code as well, 3 for a passkey or security key. Applications can require a minimum level.
level-email = Email code
level-second-factor = Second factor
level-passkey = Passkey

## Factors

factor-email-code-name = Email code
factor-email-code-technical = Email
factor-email-code-summary = A code sent to your email address.
factor-email-code-requirement = a code by email
factor-email-code-set-up = Confirm your email address
factor-email-code-continue = Continue: email code
factor-unknown-name = Another factor
factor-unknown-technical = Unknown
factor-unknown-requirement = a factor that this version of the portal does not support
factor-list = Methods
factor-verified-at = Verified at { $time }
factor-next = Next step
factor-first = Start here
factor-step = Step { $number }
factor-short-verified-at = verified at { $time }
factor-short-next = next

## Home page

home-title = Home
home-intro = { $portal } protects your account with a passkey, an authenticator app or a security key, so that access to your mailbox is not enough to sign in.
home-sign-in = Sign in
home-account = Go to your account
home-walkthrough = Try it without an account

## Walkthrough

walkthrough-title = Walkthrough
walkthrough-heading = Four ways to prove it’s you
walkthrough-intro = Try each kind of second factor in this browser. What you set up here is deleted after 60 minutes.
walkthrough-intro-account = These are the second factors for your account. What you add here is saved to your account.
walkthrough-heading-verified = All four methods work
walkthrough-intro-verified = You’ve tried every method. You can use each one again until the session ends.
walkthrough-keep = Save to an account
walkthrough-keep-text = Otherwise, everything is deleted when the session ends.
walkthrough-deletes = Everything you set up in this session will be deleted.
walkthrough-end-deleting = Delete and end
walkthrough-start-over-deleting = Delete and start over
walkthrough-continue = Continue: compare the methods
walkthrough-intro-demo = Postern is a self-hosted portal that gives all your applications single sign-on, with passkeys and second factors.
walkthrough-start = Start the walkthrough
    .text = Try all four in a 60-minute session.
walkthrough-progress = Methods verified: { $verified } of { $total }
walkthrough-company = Or look around { $company }, a sample company
walkthrough-company-wait = The first visit takes a few seconds.
walkthrough-company-next = Next, look around { $company }, a sample company
walkthrough-install = Use it for your own organisation
    .text = Four commands take you from the package to the admin console.

## Walkthrough: comparison of factors

comparison-heading = Compare the methods
comparison-caption = Does it protect you if someone …
comparison-factor = Method
comparison-threat-phishing = fakes this site (phishing)
comparison-threat-theft = takes your phone
comparison-threat-mailbox = reads your mailbox
comparison-threat-replay = overhears a code (replay)
comparison-yes = Yes
comparison-partly = Partly
comparison-no = No
comparison-email = Email code
    .phishing = A fake page can pass on your code while it is valid.
    .theft = Your email is on it too, so you depend on the phone’s lock.
    .mailbox = The code is in your mailbox.
    .replay = Each code works once, and only in the browser that requested it.
comparison-totp = Authenticator app
    .phishing = A fake page can pass on your code within half a minute.
    .theft = You depend on the phone’s lock.
    .mailbox = The setup key is never sent by email.
    .replay = Each code works once.
comparison-hotp = Hardware token
    .phishing = A code stays valid until you use a later one, so a fake page has plenty of time.
    .theft = A separate token is not on the phone. For an app, you depend on the phone’s lock.
    .mailbox = The setup key is never sent by email.
    .replay = Each code works once, and skipped codes stop working.
comparison-webauthn = Passkey
    .phishing = It works only on this site.
    .theft = A separate key is not on the phone. For a passkey, you depend on the phone’s lock.
    .mailbox = Nothing is sent by email.
    .replay = Each answer works once.

## Walkthrough: save to an account

save-account-title = Save to an account
save-account-heading = Save to an account
save-account-intro = Create an account for { $address } and keep the factors you have set up.
    .no-address = Create an account and keep the factors you have set up.
save-account-factors = Second factors to save
save-account-none = You have not set up a second factor. Until you add one, anyone who can read your mailbox can sign in.
save-account-none-selected = If you select none, anyone who can read your mailbox can sign in until you add one.
save-account-confirmed = confirmed { $time }
save-account-not-confirmed = not confirmed yet
save-account-confirm-again = Confirm again first
save-account-keep = Create account
save-account-back = Not now
save-account-sign-in = Sign in
save-account-confirm-address-again = Confirm your email address again
save-account-confirm-address = Confirm your email address
save-account-exists = An account with this email address already exists.
    .text = Sign in to it, then set up your factors again there.
save-account-sign-up-closed = New accounts are by invitation only.
save-account-no-address = You have not confirmed an email address yet.
    .text = You need one to sign in to your account. Confirm it, then come back.
save-account-address-stale = You confirmed your email address more than 10 minutes ago.
    .text = Confirm it again to create the account.
save-account-factor-stale = You confirmed one of these factors more than 10 minutes ago.
    .text = Confirm it again, or create the account without it.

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

## Demo outbox

demo-outbox-title = Outbox
demo-outbox-intro = The emails that you requested in this session. The demo shows them here instead of sending them.
demo-outbox-empty-heading = No emails yet
demo-outbox-empty = Request an email code, and the email appears here.
demo-outbox-sent = To { $to }, at { $time }
demo-outbox-go = Go to the email code page
demo-outbox-back = Back to the email code page

## Demo authenticator

demo-authenticator-title = Demo authenticator
demo-authenticator-intro = Use this instead of an authenticator app on your phone. Its entries stay in this browser when you sign out.
demo-authenticator-counter = Code for counter { $counter }.
demo-authenticator-current = Show the current code
demo-use-code = Use this code
demo-inbox = Demo inbox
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

## Sample company

sample-company-employee = Sign in as an employee
    .text = Open several applications with one sign-in.
sample-company-console = Open the admin console
    .text = Manage { $count } people, their groups and their applications.
sample-company-intro = A sample company that uses Postern. See it as an employee does, or as its administrator.
sample-company-try = What to try
    .wiki = Sign in as { $name } and open Wiki. You are not asked to sign in again.
    .payroll = Open Payroll. It needs a recent second factor, so you confirm a code first.
    .console = Open the admin console and remove { $name } from the group finance. Payroll then refuses her.
sample-company-data = Sample data
    .text = The people, groups and applications are invented, and so is a month of history. Once they exist, only the demo can use this store. A real portal needs a new one.
sample-company-first-use = They are created when you first enter, which takes a few seconds.
sample-company-created = They were created on { $day }. A reset undoes your changes to them and brings the history up to today.
sample-company-reset = Reset the sample company
    .question = Reset the sample company?
    .text = It is created again, with a month of history up to today. This takes a few seconds.
    .removed = The sample people, groups and applications are deleted, with your changes to them and their invented history.
    .kept = The accounts, groups and applications that you added stay, and so do the sample groups that they use. What you did stays in the audit log.
sample-company-was-reset = The sample company was reset
    .text = Its history now ends today.
sample-company-busy = The sample company is busy
    .text = Another request is creating it or signing in. Try again in a moment.
sample-company-not-created = The sample company could not be created
    .text = Try again. If it fails again, the server’s log has the reason.
sample-company-changed = The employee cannot sign in
    .text = { $name } was disabled, deleted or locked out, or no longer has her hardware token. Reset the sample company to bring her back.
sample-company-moved = The demo has a new address
    .text = The sample applications still use the old one. Reset the sample company to update them.
sample-company-no-application = This sample application was deleted
    .text = Reset the sample company to bring it back.
sample-company-switch = Sign in as { $name }?
    .walkthrough = This ends your walkthrough and deletes the factors that you have set up in it. To keep them, save them to an account first.
    .account = This ends your session as { $address }. Your account stays as it is, and you can sign in to it again.
    .button = Sign in as { $name }
    .save = Save to an account

## Sample applications

sample-application-signed-out = You are not signed in here
    .text = This sample application signs you in with OpenID Connect.
sample-application-sign-in = Sign in with OpenID Connect
sample-application-hello = Hello, { $name }
sample-application-level = You came in at level { $level } ({ $name }).
sample-application-happened = What happened
sample-application-empty = Postern has signed you in with OpenID Connect. This sample application has no content of its own.
sample-application-claims = What the ID token says
sample-application-step-up = Before a sensitive action, an application can ask for a higher level. You then confirm a factor, or add one.
sample-application-ask = Ask for level { $level }
sample-application-again = Ask for a fresh factor
sample-wiki-first-week = Your first week
    .text = Whom to meet, where to sit, and how to set up your laptop.
sample-wiki-travel = Travel and expenses
    .text = Travel by train where you can, and hand in receipts within a month.
sample-wiki-remote = Working from home
    .text = Core hours, equipment and team days.
sample-wiki-explanation = The wiki asked Postern who you are, and needed no sign-in of its own. Payroll is stricter.
    .button = Open Payroll
sample-payroll = This month’s pay run
    .gross = Gross salaries
    .deductions = Taxes and contributions
    .net = To be paid
    .amount = €{ $amount }
sample-payroll-explanation = Payroll admits only the group finance, and only within 5 minutes of a second factor. A trusted browser is not enough. Administrators set these rules in the console.

## Email code

email-code-title = Email code
email-code-ask-heading = Confirm your email address
email-code-ask-intro = We will email you a code to enter here.
email-code-address = Email address
email-code-address-hint = We use it only to send the code, and delete it when the session ends.
email-code-send = Send code
email-code-sent-heading = Enter the code from the email
email-code-sent-to = We sent a code to { $address }. You can leave this page to check your email.
email-code-code = Code from the email
email-code-confirm = Confirm
email-code-spaces = You can include spaces.
email-code-attempts-left =
    { $count ->
        [one] { $count } attempt left.
       *[other] { $count } attempts left.
    }
email-code-expires = The code expires in { $time }.
    .elapsed = The code has expired. Send a new one.
email-code-not-received = Didn’t get the email?
    .text = Check your spam folder. A new code replaces the old one.
email-code-need-another = Need another code?
    .text = A new code replaces the old one.
email-code-resend = Send a new code
email-code-resend-in = You can send a new code in { $time }.
    .elapsed = You can send a new code now.
email-code-another = Use a different address
email-code-verified-heading = Email address confirmed
email-code-verified-intro = It stays confirmed until the session ends.
email-code-verified-address = Address
email-code-verified-at = Confirmed at
email-code-again = Confirm again
email-code-verified = Code accepted.
    .text = You can read the emails sent to this address.
email-code-new-code = We sent a new code.
    .text = Only the newest code works.
email-code-already-used = This code has already been used.
    .text = The address is confirmed, perhaps from another tab.
email-code-no-address = Enter your email address.
    .text = For example: ada@example.org.
email-code-not-an-address = That is not an email address.
    .text = Enter an address with a name, an @ and a domain, such as ada@example.org.
email-code-not-ascii = Many mail servers do not accept the letters before the @.
    .text = Use an address with only the letters a to z, digits and common punctuation before the @.
email-code-address-too-long = That address is too long.
    .text = An address has at most 254 characters, and at most 64 before the @.
email-code-no-code = Enter the code.
    .text = You find it in the email that we sent you.
email-code-malformed = That is not a code from the email.
    .text = The code has { $digits } digits and nothing else.
email-code-wrong = That code is not correct.
    .text = Compare it with the newest email. After 5 wrong attempts, you need a new code.
email-code-expired = That code has expired.
    .text = A code is valid for 5 minutes. Send a new one.
email-code-invalidated = That code can no longer be used.
    .text = There were 5 wrong attempts. Send a new code.
email-code-sent-too-soon = We sent a code a moment ago.
email-code-too-many-to-address = Too many emails were sent to this address.
email-code-too-many-from-network = Too many codes were requested from your network.
email-code-too-many-from-network-to-address = Too many codes for this address were requested from your network.
email-code-too-many-from-browser = Too many codes for this address were requested from this browser.
email-code-too-many-of-portal = This portal has reached its limit for emails.
email-code-try-later = Try again in { $time }.
    .elapsed = You can try again now.
email-code-try-later-or-other-network = Your address is not the reason. Try again in { $time }, or use another network.
    .elapsed = You can try again now.
email-code-try-later-or-other-address = Try again in { $time }, or use a different address.
    .elapsed = You can try again now.

## TOTP and HOTP

oath-show = Show QR code
oath-apps = No authenticator app yet? Search your app store for “Google Authenticator”, “2FAS Authenticator” or “FreeOTP Authenticator”.
oath-algorithm = Algorithm
oath-digits = Digits
oath-qr = QR code for your authenticator app. The same key is also on this page as text.
oath-no-camera = Can’t scan it? Enter this key in your app
oath-copy = Copy key
oath-copied = Copied.
oath-not-copied = Your browser did not allow it. Select the key and copy it yourself.
oath-open-in-app = Open in an app on this device
oath-code = Code from the app
oath-confirm = Confirm
oath-try-in = You can try again in { $time }.
    .elapsed = You can try again now.
oath-key-expires = This key expires in { $time } unless you enter a code.
    .elapsed = This key has expired. Start over.
oath-restart = Change settings or start over
oath-restart-text = This key will be deleted. If you have already scanned it, also delete the entry from your app.
oath-start-over = Start over
oath-verify = Verify
explain-heading = How your last code was computed
explain-time-step = Both sides divide the Unix time by { $period } seconds. This gave the time step { $step }.
explain-counter = Both sides count the codes. The counter was { $counter }.
explain-hmac = They compute the HMAC-{ $algorithm } of this number with the secret key from the QR code:
explain-truncation = The last hexadecimal digit is the offset, { $offset }. Truncation takes the four highlighted bytes at that offset and drops the top bit. This gives { $number }.
explain-code = The last { $digits } digits are the code: { $code }.
explain-window-totp = The time steps around the current one (0). Filled steps are accepted, which allows for clock drift. Crossed-out steps are at or before the last one used.
explain-window-hotp = The counters around the next one (0). Filled counters are accepted, so you can skip up to { $ahead } codes. Using a code cancels it and all earlier ones.
explain-replay-text = Someone who saw this code might try to use it again. See what happens.
explain-replay = Replay this code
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
oath-attempts-left =
    { $count ->
        [one] { $count } attempt left before you have to wait.
       *[other] { $count } attempts left before you have to wait.
    }
oath-renamed = Name saved.
    .text = Only this portal uses it. The name in your app does not change.
oath-bad-setting = Those settings are not possible.
    .text = Choose 6 or 8 digits.
oath-missing = Enter the code.
    .text = Your app shows it.
oath-malformed = That is not a code from the app.
    .text = The code has { $digits } digits and nothing else.
oath-used = That code has already been used.
oath-used-wait = Each code works once. Wait about { $time } for the next one.
    .elapsed = Each code works once. Enter the one that your app shows now.
oath-used-or-skipped = That code has already been used or skipped.
    .text = Each code works once, and using it cancels all earlier ones. Create the next code.
oath-throttled = Too many wrong codes.
oath-throttled-wait = Wait { $time }, then enter the code that your app shows.
    .elapsed = You can try again. Enter the code that your app shows now.
oath-gone = That key is no longer here.
    .text = It expired after 10 minutes without a code, or you removed it in another tab. Show a new QR code, and delete the old entry from your app.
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
    .text = That is more than may be skipped. Create two more codes and enter both below.
oath-counter-ignored = Your app does not support the first counter { $expected }.
    .text = It starts at 0. Start over with 0 as the first counter, or use another app.

## TOTP

totp-label-name = Authenticator app
totp-label-technical = TOTP
totp-label-summary = A new code on your phone every 30 seconds.
totp-label-requirement = a code from your phone
totp-label-set-up = Set up an authenticator app
totp-label-use = Use an authenticator app
totp-label-continue = Continue: authenticator app
totp-label-after-removal = Also delete the entry from your app.
totp-challenge = Code from the app
totp-choose-intro = Show the QR code, scan it with an app on your phone, and enter the code that the app shows.
totp-advanced = Advanced: algorithm, digits, interval
totp-advanced-warning = Some apps support only SHA1, 6 digits and 30 seconds. Change these settings only if you know that your app supports them.
totp-interval = Seconds between codes
totp-interval-hint = 30 to 60.
totp-scan-heading = Connect your authenticator app
totp-scan-intro = Scan the QR code with your app. Then enter the code that the app shows.
totp-next-code = You can include spaces. Next code in { $time }.
    .elapsed = You can include spaces.
totp-confirmed-heading = Your authenticator app is set up
totp-several-heading = Your authenticator apps
totp-confirmed-intro = You can verify codes as often as you like. Each code works once.
totp-remove-now = Remove authenticator app
totp-setting = { $algorithm }, { $digits } digits, every { $period } seconds
totp-bad-setting = Those settings are not possible.
    .text = Choose 6 or 8 digits and an interval of 30 to 60 seconds.
totp-wrong = That code is not correct.
    .text = Enter the code that your app shows now, before it changes.
totp-confirmed = Code accepted.
    .text = From now on, your app creates codes for this portal.
totp-verified = Code accepted.
    .text = Each code works once. The next one is a new code.
totp-other-app = That code is from an app that you have already set up.
    .text = Enter the code that your app shows for the new entry.
totp-removed = Authenticator app removed.
    .text = Also delete the entry from your app.

## HOTP

hotp-label-name = Hardware token
hotp-label-technical = HOTP
hotp-label-summary = A new code each time you press the button.
hotp-label-requirement = the next code from your token
hotp-label-set-up = Set up a hardware token
hotp-label-use = Use an HOTP token
hotp-label-continue = Continue: hardware token
hotp-label-after-removal = If you used an app for it, also delete the entry there.
hotp-challenge = Next code from the token
hotp-choose-intro = A token or an app creates a new code each time you press. Show the QR code, scan it, and enter the first code.
hotp-advanced = Advanced: algorithm, digits, counter, skipped codes
hotp-advanced-warning = Some apps support only SHA1, 6 digits and a counter that starts at 0. Change these settings only if you know that your app supports them.
hotp-counter = First counter
hotp-counter-hint = A whole number, 0 or more. The first code is created from it.
hotp-look-ahead = Codes that may be skipped
hotp-look-ahead-hint = 5 to 10. How many codes you can create without entering them.
hotp-scan-heading = Connect your hardware token
hotp-scan-intro = Scan the QR code with an app that supports counters. Then create a code and enter it here.
hotp-next-code = You can include spaces. The code is valid until you use it.
hotp-confirmed-heading = Your hardware token is set up
hotp-confirmed-intro = You can verify codes as often as you like. Each code works once, and using it cancels all earlier ones.
hotp-counter-next = Next counter
hotp-remove-now = Remove hardware token
hotp-setting = { $algorithm }, { $digits } digits, up to { $look_ahead } codes may be skipped
hotp-scan-setting = { $algorithm }, { $digits } digits, from counter { $counter }
hotp-resync = Token out of sync?
hotp-resync-text = If you create many codes without entering them, this portal no longer recognises new ones. Create two codes, one directly after the other, and enter both.
hotp-resync-first = First code
hotp-resync-second = Second code
hotp-resync-try = Both codes count as one attempt.
hotp-resync-now = Synchronize
hotp-bad-setting = Those settings are not possible.
    .text = Choose 6 or 8 digits, a whole number as the first counter, and 5 to 10 codes that may be skipped.
hotp-wrong-first = That code is not correct.
    .text = Enter the newest code that your app created from this key.
hotp-wrong = That code is not correct.
    .text = Enter the newest code. If you created many codes without entering them, synchronize your token below.
hotp-wrong-challenge = That code is not correct.
    .text = Enter the newest code. If you created many codes without entering them, use another method and synchronize your token later on the Security page.
hotp-not-in-a-row = Those two codes do not follow each other.
    .text = Create two new codes, one directly after the other, and enter them in that order.
hotp-confirmed = Code accepted.
    .text = From now on, your token creates codes for this portal.
hotp-verified = Code accepted.
    .text = Each code works once. Create a new one next time.
hotp-in-sync = Your token is synchronized.
    .text = Create a new code next time.
hotp-removed = Hardware token removed.
    .text = Also delete the entry from your app.

## Security keys and passkeys

webauthn-label-name = Security key
webauthn-label-walkthrough-name = Passkey
webauthn-label-technical = WebAuthn
webauthn-label-summary = Your device or a security key. It resists phishing.
webauthn-label-requirement = touch your key
webauthn-label-set-up = Register a security key
webauthn-label-continue = Continue: passkey
webauthn-label-after-removal = Your password manager or key may still list the passkey. You can delete it there.
passkey-label-name = Passkey or security key
passkey-label-requirement = your fingerprint, face, PIN or key
passkey-create = Add a passkey
passkey-add-heading = Add a passkey or security key
passkey-add-intro = With a passkey you sign in without a code. It works only on this site, so you can’t be tricked into giving it away.
passkey-no-scripts = A passkey needs JavaScript. Turn it on for this site, or use another method.
passkey-offer-heading = Sign in faster with a passkey
passkey-offer-text = From then on, you need it to change your address or delete your account. Do not add one on a shared computer.
passkey-offer-skip = Not now
passkey-benefit-no-codes = No codes to type
passkey-benefit-phishing = Cannot be used on a fake site
passkey-benefit-strongest = Opens all your applications
add-factor-heading = Add a sign-in method
add-factor-intro = Sign in with your fingerprint, face, PIN or security key.
add-factor-needed = To open { $name }, you need a passkey or an authenticator app.
    .passkey = To open { $name }, you need a passkey or a security key.
add-factor-upcoming = From { $time }, { $name } needs a passkey or an authenticator app.
    .passkey = From { $time }, { $name } needs a passkey or a security key.
add-factor-needs-approval = A new key signs you in at once. For applications that need a passkey, it must also be approved: contact { $contact }.
add-factor-codes-follow = Next, you will save your recovery codes.
add-factor-cannot-scan = Can’t scan it?
add-factor-enter-key = Or enter this key in your app
add-factor-other = Choose another method
add-factor-cancel = Cancel
applications-heading = Your applications
applications-none = No applications yet
    .text = They appear here when you get access. If you are missing one, contact { $contact }.
applications-needs = Needs a second method
    .passkey = Needs a passkey
    .approval = Needs an approved key
applications-tools = Tools
suggest-review = Review your suspended methods
    .text = They were suspended by a “This wasn’t me” report. Keep only those that you added.
    .action = Review
suggest-token = A hardware token was assigned to you
    .text = Enter two of its codes to start using it.
suggest-upcoming = Keep your access to { $name }
suggest-factor = Protect your account
    .text = Anyone who can read your mailbox can sign in as you.
suggest-address = Confirm your new email address
    .text = Your organization’s directory has the address { $address } for you.
    .action = Review address
suggest-codes = Get recovery codes
    .text = You have none. They sign you in if you lose your devices.
    .few = You have few left. They sign you in if you lose your devices.
    .action = Get codes
suggest-passkey = Sign in without typing codes
    .text = A passkey uses your fingerprint, face or PIN.
    .application = A passkey uses your fingerprint, face or PIN. You also need one to open { $name }.
webauthn-challenge = Use your passkey or key
webauthn-passkey = Sign in with a passkey
webauthn-no-scripts = JavaScript is turned off in this browser.
webauthn-no-scripts-others = Security keys need JavaScript. Use one of the methods below, or turn on JavaScript for this site and reload the page.
webauthn-no-scripts-alone = Security keys need JavaScript. Turn it on for this site and reload the page.
webauthn-no-scripts-text = Security keys need JavaScript. The other methods work without it.
webauthn-no-scripts-link = Choose another method
webauthn-empty-intro = A security key works only on this site, so you can’t be tricked into giving it away.
webauthn-kinds = You can use a USB or NFC security key, your phone, or the fingerprint, face or PIN of this device.
webauthn-no-key = No security key?
    .text = A passkey works too: on this device, in a password manager, or on your phone if you choose that in the browser’s dialog. In Chrome, you can also add a virtual authenticator in DevTools, under WebAuthn.
webauthn-skip = Skip this step
webauthn-unverified-heading = Try your passkey or security key
webauthn-unverified-intro = The key is registered. Use it once more to check that it works.
webauthn-verified-heading = Your passkeys and security keys
webauthn-verified-intro = You can use any of these keys.
webauthn-name = Name of the key (optional)
webauthn-name-hint = Helps you tell your keys apart.
webauthn-default-name = Security key
    .passkey = Passkey
webauthn-without-passkey = Use this key without a PIN (touch only)
webauthn-register = Register key
webauthn-register-another = Register another key
webauthn-try-now = Try it now
webauthn-verify = Verify with a key
webauthn-list = Registered keys
webauthn-second = You can lose a key. Register a second one and keep it in another place.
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
webauthn-remove-text = The key stops working here immediately. You can register it again at any time.
webauthn-remove-now = Remove key
webauthn-remove-now-label = Remove key { $key }
webauthn-registered = { $key } is registered.
    .text = It appears under this name in your list of keys.
webauthn-verified = { $key } works.
    .user-verified = The key also checked your PIN, fingerprint or face.
    .user-present = The key checked only that someone touched it.
webauthn-renamed = Name saved.
    .text = Only this portal uses it.
webauthn-removed = Key removed.
    .text = The key may still list this site as a passkey. You can delete the passkey with the key’s own software.
webauthn-this-key = this key
webauthn-missing = We received no answer from a key.
    .text = Turn on JavaScript, then use the button on this page.
webauthn-locked = Your security keys are locked.
    .text = There were too many wrong attempts in a row. To unlock them, use another method or a recovery code, or contact { $contact }.
webauthn-gone = That key is no longer here.
    .text = You may have removed it in another tab.
webauthn-already-registered = That key is already registered.
    .text = You can keep using it. To add another, use a different key or device.
webauthn-unknown-key = That key is not registered here.
    .text = Use one of the keys below, or register this one.
webauthn-unknown-key-in-challenge = That key does not belong to this account.
    .text = Use a key that you have added to this account, or another method.
webauthn-cloned = There may be a copy of { $key }.
    .text = The key’s signature counter did not increase, so we did not accept it. If you cannot explain this, remove the key and use another one.
webauthn-cloned-in-challenge = There may be a copy of { $key }.
    .text = The key’s signature counter did not increase, so we did not accept it. Use another method, then remove this key.
webauthn-browser-waiting = Your browser is asking for the key.
    .text = Follow its instructions. If your key blinks, touch it.
webauthn-browser-cancelled-new = No key answered.
    .text = The request was cancelled or timed out. If your key has no PIN, select the option below and try again. Nothing has changed.
webauthn-browser-cancelled = No key answered.
    .text = The request was cancelled or timed out, or the key is not registered here. Nothing has changed.
webauthn-browser-pin = The key could not verify you.
    .text = It may not have a PIN yet. Set one in your system settings or with the key’s own software, or use another key.
webauthn-browser-elsewhere = Keys do not work at this address.
    .text = Open { $origin } and try again there.
webauthn-browser-unsupported = This browser does not support that key.
    .text = Use a newer browser, or another method.
webauthn-challenge-unsupported = This browser can’t use your passkey or security key.
    .others = Use one of the methods below. An authenticator app also works here: you can add one to your account in another browser.
    .sign-in = A recovery code or an authenticator app works here. Sign in with another browser, such as Safari or Chrome, and add one to your account. Then reload this page.
    .step-up = Open this page in another browser, such as Safari or Chrome.
webauthn-browser-rate-limited = Too many attempts.
    .text = Wait a moment, then try again. Nothing has changed.
webauthn-browser-unavailable = The portal did not respond.
    .text = Check your internet connection and try again. Nothing has changed.
webauthn-browser-failed = Your browser could not complete the request.
    .text = Try again, or use another key. Nothing has changed.

## How to connect to an application that uses RADIUS.

connect-tile = How to connect
connect-heading = Connect to { $name }
connect-intro = This application asks for a code itself, without a browser.
connect-application = Application
connect-link = Link
connect-code = When you are asked for a code or a password, enter a code from your authenticator app or hardware token. Each code works once: to connect again, use the next one.
connect-refused = If you are refused, your activity says why.
    .action = Show activity
connect-no-app = Add an authenticator app first
    .text = This application cannot use passkeys or email codes. It needs a code from an authenticator app or a hardware token.
    .action = Add an authenticator app
    .tile = Needs an authenticator app
connect-mailbox = Confirm your email address first
    .text = This application refuses your codes until you show that you can read your email.
    .action = Confirm by email
    .tile = Needs an email code
connect-locked = Locked after too many wrong codes
    .text = This application refuses all your codes until you unlock it. Nothing else is locked. If the wrong codes were not yours, someone may be guessing: tell your administrator.
    .action = Unlock
    .tile = Locked after wrong codes
connect-unlocked = { $name } is unlocked.
    .text = You can connect with your next code.
step-up-intro-unlock-application = You are about to unlock an application. { step-up-reason }

## Recovery codes

recovery-codes-label-name = Recovery code
recovery-codes-label-technical = Codes
recovery-codes-label-summary = Ten codes to sign in with when you have lost your other methods.
recovery-codes-label-requirement = one of the codes you saved
recovery-codes-code-hint = Five groups of four characters, such as k7qm-x3fp-9t2w-hc4v-b8nd. Each code works once, and we email you when one is used.
recovery-codes-title = Recovery codes
recovery-codes-heading = Save your recovery codes
recovery-codes-intro = We show these codes only once. Keep them on paper or in a password manager, not on the phone that you sign in with.
recovery-codes-intro-after-setup = If you lose “{ $factor }”, one of these codes signs you in. We show them only once.
recovery-codes-old-ones-work = Your old codes still work. The new codes replace them when you select “I’ve saved them”.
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
recovery-codes-purpose = Use one of these codes after your email code when you can’t use your other methods. Each code works once. New codes replace these.
recovery-codes-missing = The recovery code is missing.
    .text = Enter one of the codes you saved.
recovery-codes-malformed = That is not a recovery code.
    .text = A recovery code has 20 letters and digits, in five groups of four.
recovery-codes-wrong = That recovery code is not correct.
    .text = Check every character. If you have newer codes, only those work.
recovery-codes-used = That recovery code has already been used.
    .text = Each code works once. Cross it out and use the next one.

## Sign-in

sign-in-title = Sign in
sign-in-heading = Sign in
    .or-sign-up = Sign in or sign up
    .application = Sign in to { $name }
sign-in-to-open = Signing in to { $name }
sign-in-or = or
sign-in-send = Email me a code
sign-in-no-scripts = To use a passkey, turn on JavaScript.
sign-in-help = Help with signing in
sign-in-help-no-passkey = No passkey on this device?
    .text = Your browser can use the one on your phone. Or ask for a code by email.
sign-in-help-no-email = The email does not arrive?
    .text = Check the address and your spam folder. A code works only in the browser that asked for it.
sign-in-help-lost = Lost your phone or key?
    .text = Ask for a code by email. Then use another of your methods, or a recovery code.
sign-in-help-locked-out = Nothing works?
    .text = Contact { $contact } and ask for a recovery link.
sign-in-help-back = Back to sign-in
sign-in-not-saved = Save what you have set up first.
    .text = If you sign in now, the factors of this session are deleted. Save them to a new account instead.
sign-in-wrong-address = Wrong address? Change it
sign-in-second-heading = Confirm with a second method
sign-in-second-intro = You are signing in as { $address }.
sign-in-not-you = Not you?
sign-in-no-account-heading = There is no account for this email address
sign-in-no-account-intro = You have confirmed { $address }. New accounts are by invitation only.
sign-in-ask-for-invitation = To get an invitation, contact { $contact }.
    .no-contact = To get an invitation, contact the operator of this portal.
sign-in-other-address = Use a different address
sign-out-effect = Signing out ends this browser’s access to your account and to the applications that you open with it.
sign-out-timed-out = Your session has ended, but applications in this browser may still be signed in.
sign-in-signed-out = You are signed out.
    .text = This browser no longer has access to your account.
sign-in-account-deleted = Your account and all its data have been deleted.
    .text = We sent you an email to confirm this.
sign-in-address-replaced = An account recently changed its email address from this one to another.
    .text = If that wasn’t you, open the link in the email that we sent to this address about the change. Nobody can create a new account with this address until { $time }.
sign-in-expired = This sign-in has expired.
    .text = You have 10 minutes to confirm with a second method. Start again.
sign-in-unknown-passkey = No account has this passkey.
    .text = Sign in by email, or use another passkey. If this one worked before, keep it and contact { $contact }.
sign-in-removed-passkey = This passkey was removed from its account.
    .text = Sign in by email, or use another passkey.
enter-code-heading = Enter the code where you requested it
enter-code-intro = A code works only in the browser or app where you requested it. Go back to that window and type the code there.
enter-code-start-again = If that window is closed or the code has expired, you can request a new code in this browser.
enter-code-continue = Continue in this browser
sign-in-address-taken = An account for this address is being created.
    .text = If that is you, continue in the other window. Otherwise, wait 10 minutes and request a new code.

## Challenge

challenge-others = Other ways to confirm
challenge-locked-label = Locked: too many wrong attempts
challenge-no-factor = Can’t use any of these?
challenge-no-factor-text = You can’t sign in with your email alone. If you have lost all your other methods, contact { $contact }.
challenge-code-hint = You can include spaces.
challenge-confirm = Confirm
challenge-trust-browser =
    { $count ->
        [one] Trust this browser for a day
       *[other] Trust this browser for { $count } days
    }
challenge-trust-meaning = An email code will then be enough to sign in here. Don’t select this on a shared device.
challenge-email-send = Send code
challenge-email-goes-to = We will email a code to { $address }, the address of this account.
challenge-locked = This method is locked after too many wrong attempts.
    .text = Use another method below. That unlocks this one.
    .only-factor = You have no other method. Contact { $contact } to unlock it.
challenge-unsupported = You can’t use your sign-in method right now.
    .text = It was added in a newer version of this portal, and this version can’t check it. Try again later, or contact { $contact }.

## Step-up

step-up-title = Confirm it’s you
step-up-heading = Confirm it’s you
step-up-intro-application = { $host } asks you to confirm it’s you before it opens.
step-up-intro-change = You are about to change your account. { step-up-reason }
step-up-intro-add-factor = You are about to add a sign-in method. { step-up-reason }
step-up-intro-rename-factor = You are about to rename a sign-in method. { step-up-reason }
step-up-intro-remove-factor = You are about to remove a sign-in method. { step-up-reason }
step-up-intro-recovery-codes = You are about to get new recovery codes. { step-up-reason }
step-up-intro-change-address = You are about to change your email address. { step-up-reason }
step-up-intro-sign-out-device = You are about to sign out a device. { step-up-reason }
step-up-intro-end-other-sessions = You are about to end your other sessions. { step-up-reason }
step-up-revoked-tokens = API tokens to revoke
step-up-intro-keep-factor = You are about to keep this sign-in method. { step-up-reason }
step-up-intro-approve-key = You are about to approve this key. { step-up-reason }
step-up-intro-release-address = You are about to release this address. { step-up-reason }
step-up-intro-export = You are about to export your data. { step-up-reason }
step-up-intro-delete-account = You are about to delete your account. { step-up-reason }
step-up-intro-disable-key = You are about to disable an API key. { step-up-reason }
step-up-intro-keep-api-key = You are about to keep a suspended API key. { step-up-reason }
step-up-intro-create-app-password = You are about to create an app password. { step-up-reason }
step-up-intro-remove-app-password = You are about to remove an app password. { step-up-reason }
step-up-reason = We ask again when you last confirmed it’s you more than 10 minutes ago.
step-up-back = Cancel and change nothing
step-up-factor = Method
step-up-device = Device
step-up-yes = Yes
step-up-confirmed-heading = Identity confirmed
step-up-confirmed-intro = You will not be asked again for 10 minutes. You can now finish what you started.
step-up-submit-rename-factor = Rename method to “{ $name }”
step-up-submit-remove-factor = Remove “{ $name }”
step-up-submit-recovery-codes = Get new recovery codes
step-up-submit-send-code = Send a code to { $address }
step-up-submit-sign-out-device = Sign out device
step-up-submit-end-other-sessions = End other sessions
step-up-submit-keep-factor = Keep method
step-up-submit-approve-key = Approve key
step-up-submit-release-address = Release address
step-up-submit-export = Export data
step-up-submit-delete-account = Delete account
step-up-submit-disable-key = Disable API key
step-up-submit-keep-api-key = Keep API key
step-up-submit-create-app-password = Create app password “{ $name }”
step-up-submit-remove-app-password = Remove app password
step-up-confirmed = Identity confirmed.
    .text = You will not be asked again for 10 minutes. You can now finish what you started.

## Account recovery

recovery-review-title = Review suspended methods
recovery-review-text = A “This wasn’t me” report suspended these. Nobody can use them. Keep one only if you added it yourself.
recovery-keep = Keep
recovery-approve = Approve
recovery-fingerprint = Fingerprint:
recovery-fingerprint-hidden = Use this key to see it
recovery-enter-fingerprint = Fingerprint of the key to approve
recovery-unknown-fingerprint = This fingerprint does not match a key that needs approval.
    .text = Check it and try again. It is shown in the browser in which you added or verified the key.
recovery-needs-approval = You can sign in with this key, but it opens applications that need a passkey only once it is approved. Read its fingerprint to { $contact }. If you did not add this key, remove it.
recovery-use-approved-key = Use an approved security key. A key that is waiting for approval is not enough.
recovery-approved = The key has been approved.
    .text = It gives level 3 the next time you use it.
recovery-approved-key-needed = You need an approved security key for this.
    .text = Add a key if you have none. Then give its fingerprint from the Security page to { $contact }, who can approve it.
recovery-last-approved-key = This is your last approved security key.
    .text = Without it, anyone who tricks you into entering your codes can add their own key and reach level 3.
recovery-last-usable-factor = You could not sign in without this method.
    .text = Add another method first.
recovery-suspended = This method is suspended.
    .text = Keep or remove it on the Security page first. To sign in, use an email code and an older method.
recovery-address-reserved = This email address is reserved.
    .text = It belonged to an account with a second factor. Ask { $contact } to release it, or use another address.
recovery-address-not-reserved = This is not a reserved former address of your account.
    .text = Check the address and try again.
recovery-address-released = The address has been released.
    .text = It can now be used for a new account.
recovery-release-former = Release a former email address
recovery-former-address = Former email address
recovery-release = Release address
recovery-release-own = Allow a new account with this address
recovery-release-text = The addresses of an account with a second factor stay reserved. If you release one, anyone who can read its mailbox can create an account with it.
recovery-restore-title = Restore your email address
recovery-restore = Restore address
recovery-restore-text = Your account no longer uses the address that received this link. Restoring it ends all sessions and suspends methods that were added since the change.
recovery-restore-needs-factor = You will need a sign-in method that you had before the change.
recovery-restore-needs-operator = Your account no longer uses the address that received this link, and no method from before the change can restore it. Ask { $contact } to change it back.
recovery-address-restored = Your email address has been restored.
    .text = Sign in and add a second factor.
recovery-link-needed = You need a recovery link
recovery-ask-for-link = Your account has no usable second factor, and an email code alone is not enough to sign in. Contact { $contact } and ask for a recovery link.
recovery-title = Recover your account
recovery-intro = We will email a code to { $address }. After you enter it, you can add new sign-in methods.
recovery-have-factor-ready = Have your security key or authenticator app ready. You will have 10 minutes to add it.
recovery-ends-sessions = All other sessions end. App passwords and suspended methods are removed.
recovery-single-use = This link works once.
recovery-link-invalid = It was used, was replaced or has expired. Ask { $contact } for a new one.
recovery-enrol-intro = Add a sign-in method within 10 minutes to finish recovering your account.

## Account

account-address = Email address
account-factors = Sign-in methods
account-factors-text = Keep at least two besides email, in case you lose one.
account-no-factors = Anyone who can read your mailbox can sign in. Add a method to prevent that.
account-add = Add another method
account-added = Added { $time }
account-used = Used { $time }
account-not-used = Not used yet
account-new-name = New name
account-save-name = Save name
account-remove = Remove
account-remove-label = Remove { $name }
account-codes = Recovery codes
account-codes-text = Use one if you lose your devices.
account-no-codes = No recovery codes
account-codes-later = You get them when you add a method.
account-get-codes = Get recovery codes
account-renew = Get new codes
account-codes-created = Created on { $time }
account-codes-left =
    { $count ->
        [0] No codes left
       *[other] { $count } of { $total } codes left
    }
account-few-codes = Get new codes before you run out.
account-sessions = Devices
account-sessions-text = Browsers and programs that are signed in, and what they can open. Sign out any that you do not recognise.
account-admin-tokens = Admin API tokens
    .text = Programs can use your role with these tokens.
    .manage = Manage tokens
account-this-device = This device
account-program = Program
    .on = Program on { $system }
account-last-active = Active { $time }
account-sign-out-label = Sign out: { $device }, { $network }
account-end-others = Sign out all other devices
account-from = from { $network }
account-trusted = Trusted
account-trusted-until = An email code is enough until { $time }
account-revoke-trust = Stop trusting
account-revoke-trust-label = Stop trusting { $browser }
account-revoke-trust-all = Stop trusting all
account-activity = Activity
    .recent = Recent events
    .review = Review methods and devices
account-activity-text = Newest first. If something wasn’t you, sign out your other devices and check your sign-in methods.
security-title = Security
security-session = You signed in with an email code only.
    .passkey-strongest = You signed in with a passkey, the strongest level.
    .passkey = You signed in with a passkey that was not approved yet.
    .key-strongest = You are signed in with email and a key, the strongest level.
    .key = You are signed in with email and a key that was not approved yet.
    .code = You are signed in with email and a second code.
    .recovery-code = You are signed in with email and a recovery code.
    .trusted = You signed in with an email code in a trusted browser.
security-passkey = Passkey
security-second-factor = Second factor
security-needs-approval = Waiting for approval
security-suspended = Suspended
security-synced = Synced between your devices
security-on-one-device = On one device only
security-email = Email code
    .alone = Enough to sign in
    .with-passkey = Not needed with a passkey
    .first = The first step of signing in
security-details = Details
security-added = Added
security-fingerprint = Key fingerprint
    .no-scripts = Showing it needs JavaScript.
security-key-verified = Your key works.
    .text = Its fingerprint is shown in its details.
security-approve-hint = If you still have an approved key, you can approve this one yourself.
security-rename = Rename
    .label = Rename { $name }
security-resync = Resynchronise
security-add-passkey = Add a passkey
security-codes-needed = Without them, losing your devices locks you out.
profile-title = Profile
profile-name-text = Applications address you by this name.
profile-user-name = User name: { $name }
profile-address-text = Codes and security notifications go here.
profile-address-managed = To change it, contact { $contact }.
profile-data-text = What is stored about you.
profile-export = A copy of your data
profile-account = Account
profile-deletion-managed = To delete it, contact { $contact }.
profile-deletion-directory = You cannot delete it, because it follows your organization’s directory.
profile-name-directory = Your name comes from your organization’s directory. To change it, contact { $contact }.
profile-address-proposed = Your organization’s directory has this address for you. Confirm it with a code to use it here. If it is not yours, contact { $contact }.
    .action = Confirm address
lost-title = Lost a phone or key?
lost-intro = Replace it, so that whoever finds it cannot use it.
lost-confirm = First confirm that it’s you. Choose something that you still have.
    .nothing-left = If you have none of these, contact { $contact }. They can remove what you lost and give you a recovery link.
lost-add = Add the new method
    .button = Add a method
    .needs-approval = A new passkey or key signs you in at once. For applications that need a passkey, { $contact } has to approve it.
    .use-key = I still have a passkey or key
    .token = For a new hardware token, contact { $contact }. Until you have it, use a passkey or an authenticator app.
    .one-token = A new token can be added only after the lost one is removed.
lost-approval = { $name } is waiting for approval. Contact { $contact } and read out its fingerprint:
    .hidden = { $name } is waiting for approval. If you have it, find its fingerprint under Security and read it to { $contact }.
lost-remove = Remove the lost one
    .add-first = This is your only method. To remove it, add another one first.
    .help-desk = If you lost this one, ask { $contact } to remove it. You can do that yourself only with another approved key.
    .other-key = You confirm this with another approved key. If you have none left, ask { $contact }.
    .synced = This passkey is probably not lost: it is on your other devices too, and comes back on a new one.
lost-sign-out = Sign out the lost device
    .none = No other device is signed in.
lost-back = Back to Security
lost-continue = Continue
account-data = Your data
account-data-text = Download all data we hold about you, except secrets, as a JSON file.
account-export = Export data
account-change-address = Change email address
account-delete = Delete account
account-fixed-name = You can’t rename this method.
    .text = The email code is named after your address. Change the email address of your account instead.
account-second-factor-needed = You need a second factor for this.
    .text = Add a sign-in method to your account first, then try again.
account-factor-gone = This method no longer exists.
    .text = It was removed, or its setup has expired. Check the methods in your account.
account-codes-not-replaced = Your new recovery codes were not activated.
    .text = You requested newer ones since, or more than an hour has passed. Your previous codes still work.
account-already-signed-in = You are already signed in to this account.
    .text = To sign in with another email address, sign out first.
account-recovery-used = You signed in with a recovery code.
    .text =
        { $count ->
            [0] That was your last code. Get new codes now.
            [one] You have { $count } code left. Cross out the one you used.
           *[other] You have { $count } codes left. Cross out the one you used.
        }
account-too-many-renewals = You have requested new recovery codes too often.
    .text = Your current codes still work. Try again in { $duration }.
account-account-created = Your account has been created.
    .text = Sign in with this email address from now on.
account-renamed = The new name has been saved.
    .text = You will see it here and when you sign in.
account-codes-renewed = Your new recovery codes are active.
    .text = Your old codes no longer work, so you can throw them away.
account-session-ended = The device is signed out.
    .text = Anyone using it has to sign in again.
account-trust-ended = Trust ended.
    .text = The next sign-in there needs a second method again.
account-others-ended = All other sessions have ended.
    .text = You are signed in only here.
account-factor-added = { $name } has been added.
    .text = You can use it from now on.
account-factor-removed = { $name } has been removed.
    .text = You can no longer sign in with it. Other sessions that were opened with it have ended.
account-address-changed = Your email address is now { $address }.
    .text = Sign in with it from now on. You can no longer use the old address.

## Activity

activity-account-created = Account created
activity-signed-in-email-only = Signed in with email only
activity-signed-in = Signed in with { $name }
activity-signed-out = Signed out
activity-confirmed = Identity confirmed with { $name }
activity-factor-added = Added { $name }
activity-factor-renamed = Renamed { $name }
activity-factor-removed = Removed { $name }
activity-factor-removed-by-operator = Sign-in method removed by an operator
activity-key-cloned = Refused { $name }: there may be a copy of it
activity-key-synced = Can now be synced to other devices: { $name }
activity-key-counter-unchanged = Accepted { $name }, but its signature counter did not increase
activity-codes-created = New recovery codes created
activity-address-changed = Email address changed
activity-sessions-ended = Other sessions ended
activity-exported = Data exported
activity-reported = “This wasn’t me”: sessions ended, newer factors suspended
activity-factors-reset = All second factors removed by an operator
activity-unlocked = Account unlocked by an operator
activity-deleted = Account deleted
activity-address-restored = Email address restored
activity-key-approved = Security key approved
activity-recovery-link-issued = Recovery link created by an operator
activity-recovery-link-redeemed = Signed in with a recovery link
activity-address-released = Former email address released
activity-failed-attempts = Five wrong attempts in a row: { $name }
activity-factor-locked = Locked after too many wrong attempts: { $name }
activity-radius-accepted = Code accepted for { $name }
activity-radius-refused = Refused for { $name }
    .because = Refused for { $name }: { $reason }
    .wrong-code = the code was wrong
    .replayed-code = the code was used before, and each works only once
    .throttled = too many attempts, so no code is checked before { $until }
    .locked = the application is locked for this account
    .not-allowed = this account has no access
    .disabled = the account was disabled
    .no-authenticator = an authenticator app or a hardware token is needed
    .mailbox = the email address has to be confirmed first
activity-application-locked = Locked after too many wrong codes: { $name }
activity-application-unlocked = Unlocked: { $name }
activity-app-password-created = App password created
activity-app-password-removed = App password removed
activity-admin-token-created = Admin API token created

## App password

app-password-created = created { $time }
app-password-valid-until = Valid until { $time }
app-password-expired = Expired on { $time }
app-password-create = Create app password
app-password-remove = Remove
app-password-remove-label = Remove app password: { $name }
app-password-heading = Create an app password
app-password-intro = Use a separate one for each program. Then you can remove it without affecting the others.
app-password-name = Name
app-password-name-hint = For example the program and the device.
app-password-applications = Applications that the program can open
app-password-protected = Also open protected areas
app-password-protected-hint = Some parts of these applications need a second factor or a security key. Select this only if the program needs them.
app-password-duration = Valid for
app-password-duration-30-days = 30 days
app-password-duration-90-days = 90 days
app-password-duration-1-year = 1 year
app-password-duration-unlimited = No end date
app-password-back = Cancel
app-password-no-application = There is no application that you can open with an app password.
    .text = Some applications need a security key, or a factor that you confirmed recently.
app-password-created-heading = App password for { $name }
app-password-created-intro = Enter it in the program where that asks for a password.
app-password-shown-once = This app password is shown only once.
    .text = Copy it now. If you lose it, remove it from your account and create another one.
app-password-password = App password
app-password-copy = Copy app password
app-password-copied = Copied.
app-password-not-copied = Your browser did not allow copying. Select the text and copy it yourself.
app-password-user = User name
app-password-any-user = Any, for example your email address
app-password-opens = Opens
app-password-saved = I’ve saved it
app-password-choose-applications = Choose the applications.
    .text = Select between 1 and 10 that the program can open.
app-password-choose-duration = Choose how long it is valid.
    .text = Select one of the four durations.
app-password-too-many = You can’t create another app password.
    .text = You have 20. Remove one that you no longer use.
app-password-removed = The app password has been removed.
    .text = Programs that use it need a new one.

## Change address

change-address-title = Change email address
change-address-heading = Change your email address
change-address-intro = You sign in with { $current }. That does not change until you confirm the new address.
change-address-address = New email address
change-address-hint = We will email a code to the new address. We will also tell your old address about the change.
change-address-sent-heading = Enter the code from the new mailbox
change-address-back = Cancel and keep your address
change-address-address-taken = Another account uses this email address.
    .text = Use a different address, or sign in to that account and delete it first.
change-address-same-address = This is your current email address.
    .text = Enter the address you want to use instead.
change-address-not-accepted = This portal does not accept that email address.
    .text = Use an address of your organization, or ask { $contact }.

## Delete account

delete-account-title = Delete account
delete-account-heading = Delete your account?
delete-account-intro = You can’t undo this. The operator of this portal can’t restore the account either.
delete-account-deleted-data-title = What will be deleted
delete-account-deletes-factors = All your sign-in methods and recovery codes.
delete-account-deletes-sessions = All your sessions, including this one.
delete-account-deletes-activity = Your activity. The portal’s audit log keeps its entries about you.
delete-account-deletes-address = Your email address. If it stays reserved, we keep only a hash of it.
delete-account-export-first = Export data first
delete-account-type-address = Enter { $address } to confirm
delete-account-delete = Delete account
delete-account-back = Keep your account
delete-account-missing = The email address is missing.
    .text = Enter the email address of this account to confirm that you want to delete it.
delete-account-other-address = That is not the email address of this account.
    .text = Enter the address exactly as shown above the field.

## End sessions

end-sessions-title = Sign out all other devices
end-sessions-heading = Sign out all other devices?
end-sessions-intro =
    { $count ->
        [0] You are signed in only here.
        [one] You are signed in on one other device. You stay signed in here.
       *[other] You are signed in on { $count } other devices. You stay signed in here.
    }
end-sessions-consequence = Anyone using those devices has to sign in again. We will email you about this change.
end-sessions-end = Sign out other devices
end-sessions-back = Cancel
end-sessions-forgets = All other browsers are no longer trusted, and stop showing your address on the sign-in page. Applications may ask you to sign in again, also in this browser.
end-sessions-admin-tokens = Your admin API tokens are revoked too. Programs that use them need new ones.

## Remove factor

remove-factor-title = Remove a sign-in method
remove-factor-heading = Remove { $name }?
remove-factor-back = Cancel
remove-factor-remove = Remove method
remove-factor-consequence = You can no longer sign in with it. Other sessions that were opened with it end.
remove-factor-is-last = This is your last second factor.
    .text = Without it, anyone who can read your mailbox can sign in to your account.
remove-factor-opened-this = You signed in with this method, so you will have to sign in again.
remove-factor-email-follows = We will email you about this change.

## “This wasn’t me” reports

report-unnamed-factor = a sign-in method
report-title = Was this you?
report-heading = Was this you?
report-intro = This happened in your account. If it was you, close this page; nothing will change.
report-what = What
report-at = When
report-from = From
report-consequence = If it wasn’t you, use the button below. It works once:
report-removes-app-passwords = All app passwords are removed. Programs that use them need new ones.
report-not-me = This wasn’t me
report-done-heading = Everyone has been signed out
report-done-intro = We also emailed you about this.
report-done-title = What we did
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
        [one] Your admin API token was revoked.
       *[other] Your { $count } admin API tokens were revoked.
    }
report-next-title = What to do now
report-secure-mailbox = Secure your mailbox first: change its password. Anyone who can read it can use your codes.
report-ask-support = If signing in asks for a second factor that isn’t yours, or you find something that you can’t explain, contact { $contact }.
report-sign-in = Sign in
report-used = This link has already been used
    .text = “This wasn’t me” was used for this account after we sent this email. Each link works once.
    .next = If something else wasn’t you, use the link in the newest email about it, or sign in and end your other sessions.
report-expired = This link no longer works
    .text = It has expired or is incomplete.
    .next = If something wasn’t you, use the link in the newest email about it, or sign in and end your other sessions.
report-ends-sessions = All sessions and sign-ins in progress end, including in this browser. No browser stays trusted.
report-will-suspend = “{ $name }” is suspended until you review it.
report-will-need-recovery = You will have no usable second factor. To sign in again, you will need a recovery link from { $contact }.
report-factor-suspended = “{ $name }” was suspended.
report-check-account = Sign in, then review your factors and recent activity.

## Gate

gate-opening = You are signed in
gate-opens = { $host } opens by itself. If it does not, use the link.
gate-open = Open { $host }
gate-try-again = Try again
gate-account = Go to your applications
gate-home = Go to the home page
gate-expired = Open the application again
gate-expired-text = This link is too old or incomplete. Open the application by its own address. You will come back here if you have to sign in.
gate-not-allowed = You do not have access to { $host }
gate-ask-for-access = Your account is not on the access list for this page of { $host }. To get access, contact { $contact }.
    .group = This page is for members of the group { $group }, and your account is not in it. To get access, contact { $contact }.
    .groups = This page is for members of the groups { $groups }, and your account is in none of them. To get access, contact { $contact }.
gate-signed-in-as = You are signed in as { $address }.
gate-switch-account = Use a different account
gate-form-not-sent = Your form was not sent
gate-form-needs = { $host } needs you to confirm it’s you first.
    .key = { $host } needs you to confirm a security key or passkey first.
    .sign-in = { $host } needs you to sign in first. Your session may have ended.
gate-form-resend = Keep this tab open: the button opens a new one. When you are done there, come back and reload this page to send the form again.
gate-form-foreign = The form may have come from another site. Do not send it again unless you filled it in yourself.
gate-verify = Confirm it is you
gate-key-not-approved = { $host } needs an approved key
    .text = Your new key is waiting for approval. Contact { $contact } and read its fingerprint to them.
gate-show-key = Show my keys
gate-no-rule = This page is not available
gate-no-rule-text = No rule allows this request to { $host }. If you need the page, contact { $contact }.
    .no-contact = No rule allows this request to { $host }. If you need the page, contact the operator of { $host }.
gate-ambiguous-path = The address has characters that programs read in different ways. Check it for mistakes.
gate-cookie-missing = { $host } does not recognise you
gate-without-https = You are signed in, but { $host } was opened without https, and browsers send the cookie for the sign-in only over https. Open the address with https. If you did, its reverse proxy reports the wrong scheme.
gate-other-cookie = You are signed in, but another application has set a cookie with the same name. Delete the cookies of this domain in your browser and try again.
gate-cookie-refused = You are signed in, but your browser did not keep the cookie for the sign-in. Allow cookies and try again. If they are allowed, browsers accept no cookies for the domain that the operator configured (gate.cookie_domains).
gate-cookie-not-verified-on = You are signed in and your browser has the cookie for the sign-in, but it does not arrive. The reverse proxy of { $host } has to pass on the Cookie header when it asks this portal.

## API clients

clients-title = API keys
clients-verify-first = With an API key, your own service can use this portal to check its users’ second factors. We send keys by email, so confirm your email address first.
clients-address-hint = We send your keys to this address and store it with each key that you activate.
clients-has-account-heading = Sign in to manage these keys
clients-has-account = There is an account for { $address }. Sign in to it, and you will come back to this page.
clients-sign-in = Sign in
clients-another = Use a different address
clients-intro = With an API key, your own service can use this portal to check its users’ second factors. These keys belong to { $address }.
clients-keys = Your keys
clients-no-keys = You have no active keys.
clients-show-key = Show full key
clients-show-key-and-disable = Show full key or disable it
clients-key = API key
clients-requested = requested { $time }
clients-activated = activated { $time }
clients-last-used = last used { $time }
clients-disabled-at = disabled { $time }
clients-not-used = never used
clients-user-counts =
    { $apps ->
        [one] { $apps } user with an authenticator app, { $keys } with a security key
       *[other] { $apps } users with an authenticator app, { $keys } with a security key
    }
clients-failure-count =
    { $count ->
        [0] no failed attempts
        [one] { $count } failed attempt
       *[other] { $count } failed attempts
    }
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
clients-disable = Disable key
clients-disable-label = Disable key { $key }
clients-active = active
clients-unsaved = secret not saved
clients-unsaved-text = You have not confirmed that you saved the secret of this key, and it has not been used. If you don’t have it, create a new one.
clients-new-secret = Create new secret
clients-rotating = being replaced
clients-rotated = replaced
clients-disabled = disabled
clients-suspended = suspended
clients-suspended-review = This key was suspended by a “This wasn’t me” report. Keep it only if you activated it yourself. Otherwise, disable it.
clients-suspended-report = This key was suspended by a report from the account that had this address before. To resume it, contact { $contact }.
clients-suspended-deletion = This key was suspended because its owner’s account was deleted. To resume it, contact { $contact }.
clients-suspended-disabled = This key was suspended because its owner’s account was disabled. To resume it, contact { $contact }.
clients-keep = Keep key
clients-ask = Request a key
clients-ask-text = We will email you a key. Activate it within 24 hours.
clients-ask-elsewhere = You can’t request keys on this page. Ask { $contact } for one. It will be sent to you by email.
clients-ask-now = Email me a key
clients-activate = Activate a key
clients-activate-text = You will then see the secret of the key. It is shown only once, so be ready to save it.
clients-key-from-email = Key from the email
clients-key-hint = 40 characters: digits and the letters a to f.
clients-activate-now = Activate and show secret
clients-by-secret = If you have a key and its secret
clients-by-secret-text = You can do this without access to your email.
clients-rotate = Replace a key
clients-disable-by-secret = Disable a key
clients-secret-title = API secret
clients-secret-heading = Save your API secret
clients-secret-intro = Your service needs the key and the secret. Save the secret now, where your service keeps its passwords.
clients-secret-warning = This secret is shown only once.
    .text = It encrypts the data of your users. If you lose it, nobody can recover that data, not even the operator of this portal.
clients-secret = API secret
clients-copy-secret = Copy secret
clients-copy-key = Copy key
clients-copied = Copied.
clients-not-copied = Your browser did not allow copying. Select the text and copy it yourself.
clients-example = Test your key
clients-example-text = Send the key and the secret as headers with every request. In this example the secret is in a variable, so that your shell does not record it:
clients-saved = I’ve saved it
clients-saved-hint = Until you confirm this or use the secret, you can create a new one.
clients-disable-title = Disable an API key
clients-disable-heading = Disable key { $key }
clients-disable-what = Your service will no longer be able to check its users’ second factors with this key. You can’t undo this.
clients-disable-instead = To get a new secret and keep your users, { $link }.
    .link = replace the key
clients-disable-now = Disable key permanently
clients-back = Cancel
clients-again-heading = Confirm your email address again
clients-again-intro = You confirmed { $address } more than 10 minutes ago. Before you can disable a key, you have to confirm it again.
clients-send = Send code
clients-by-secret-title = Disable an API key
clients-by-secret-heading = Disable a key with its secret
clients-by-secret-intro = Enter the key and its secret. You don’t need access to your email.
clients-secret-hint = 44 characters, including the = at the end.
clients-rotate-title = Replace an API key
clients-rotate-intro = Do this if someone else may know the secret, or if you change secrets regularly. Your users keep their second factors and won’t notice the change.
clients-rotate-first = Activate a new key first. As soon as you start, your service must use the new key and secret: the old ones stop working.
clients-rotate-old = Old key
clients-rotate-new = New key
clients-old-key = Old API key
clients-old-secret = Old API secret
clients-new-key = New API key
clients-new-secret-field = New API secret
clients-rotate-now = Replace key
clients-rotated-title = API key replaced
clients-rotated-heading = Your key was replaced
clients-rotated-note = Only the new key and secret work from now on.
    .text = The old key stays in your list for 30 days and is then deleted.
clients-partly-heading = Some users still have to be moved
clients-partly-note = The new key and secret already work for all your users.
    .text = To finish, enter the same keys and secrets again.
clients-moved-apps = With an authenticator app
clients-moved-keys = With a security key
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
    .text = You can now request a key or manage your keys.
clients-key-sent = We sent you a key.
    .text = Check your email at { $address } and enter the key below within 24 hours.
clients-secret-saved = Your API key is ready.
    .text = Your service can use it with its secret.
clients-key-disabled = The key was disabled.
    .text = Requests with this key are now refused.
clients-key-kept = The key works again.
    .text = Requests with this key are now accepted.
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
    .text = Compare it with the latest email. Keys expire after 24 hours if they are not activated. You can then request a new one.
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
    .text = Copy both again. The key must be active: it can’t be disabled or replaced. Nothing was changed.
clients-wrong-pairs = One of the keys or secrets is wrong.
    .text = Copy all of them again. Both keys must be active. Nothing was changed.
clients-rotated-elsewhere = You can’t replace this key with the other one.
    .text = Either both are the same, or one of them is already being replaced by a third key. Nothing was changed.
clients-rotation-unfinished = One of these keys is still replacing a third key.
    .text = Finish that first: enter the third key as the old key again. Nothing was changed.

## API reference

api-reference-title = API reference
api-reference-intro = Use this portal from your own programs. You can also load the OpenAPI document into your own tools.
api-reference-document = OpenAPI document

## Vault

vault-title = Vault
vault-heading = Your vault
vault-intro = Keep the keys of your authenticator codes here. They are encrypted in this browser, so the server can’t read them. You can open your vault in any browser with the vault secret.
vault-unused = This portal deletes a vault that nobody has opened for { $days } days. Opening it resets that time.
vault-no-scripts = The vault needs JavaScript
    .text = Only your browser can decrypt your vault, and it needs JavaScript to do so. Turn on JavaScript for this site, or use the open2fa program, which works with the same vault.
vault-id = Vault secret
vault-id-hint = 32 letters and digits, with or without dashes. Anyone who has it can read your vault. It stays in this browser tab.
vault-open = Open vault
vault-scan = Scan a QR code
vault-with-key = Open it with a security key
vault-with-key-text = If you are signed in, a security key or passkey can open your vault on every device. Set this up in the menu of the open vault.
vault-use-key = Use security key
vault-none-yet = No vault yet?
vault-none-yet-text = Create one in this browser. You don’t need an account.
vault-create = Create a vault
vault-created-heading = Save your vault secret
vault-created-text = We show this secret only once. Anyone who has it can read your vault. Without it nobody can open the vault, not even you.
vault-id-qr = QR code of the vault secret
vault-copy = Copy
vault-copied = Copied.
vault-not-copied = Your browser didn’t allow it. Select the text and copy it yourself.
vault-download = Download
vault-id-file = vault-secret.txt
vault-print = Print
vault-saved = I’ve saved it
vault-sheet-title = Vault at { $portal }
vault-sheet-for = Enter this secret on the vault page or in the open2fa program.
vault-search = Search
vault-add = Add entry
vault-new-entry = Add entry
vault-more = More
vault-order = Sort
vault-by-issuer = By service
vault-by-account = By account
vault-newest-first = Newest first
vault-reload = Refresh
vault-add-key = Open with a security key
vault-offline = Use offline on this device
vault-close = Close vault
vault-list = Entries
vault-empty = Your vault is empty. Select “Add entry” to add your first key.
vault-none-found = No entries found
vault-one-entry = 1 entry
# In the vault, a script fills in the arguments, so they cannot select variants.
vault-all-entries = { $count } entries
vault-some-entries = { $count } of { $all } entries
vault-copy-code = Copy code { $code } for { $name }
vault-next = next: { $code }
vault-press = Next code
vault-press-label = Next code for { $name }
vault-edit = Edit
vault-edit-label = Edit { $name }
vault-no-name = No name
vault-broken = This entry can’t be read
vault-entry-error-changed = Someone changed it after it was saved, or it belongs to another vault. Don’t trust it.
vault-entry-error-shape = Its format is unknown, or part of it is missing.
vault-entry-error-content = It has no key for codes. It may have been saved by a newer version.
vault-entry-error-superseded = It is an earlier version of another entry.
vault-key = Setup key
vault-key-hint = The service shows it beside its QR code. You can include spaces, or paste an otpauth link.
vault-sample = Use a sample key
vault-picture = Read a QR code from a picture
vault-picture-hint = You can also paste a screenshot anywhere on this page. The picture stays in this browser.
vault-issuer = Service
vault-account = Account
vault-settings = Advanced settings
vault-settings-hint = Change these only if the service tells you to.
vault-kind = Type of code
vault-type-totp = Changes with time (TOTP)
vault-type-hotp = Changes each time you press (HOTP)
vault-steam = Steam code
vault-algorithm = Algorithm
vault-digits = Digits
vault-period = Seconds for each code
vault-counter = Counter
vault-open2fa-format = Save it for the open2fa program
vault-open2fa-format-hint = That program’s format is weaker: the server can read the name of the entry, and you can’t see whether someone changed the key.
vault-save-new = Add
vault-save = Save
vault-cancel = Cancel
vault-delete = Delete
vault-undo = Undo
vault-show-qr = Show QR code
vault-show-qr-text = Scan this code with an authenticator app to use the entry there too. Anyone who scans it can create your codes.
vault-entry-qr = QR code of this entry
vault-convert = Convert
vault-convert-text = This entry is saved for the open2fa program. If you convert it, it is better protected, and that program can no longer see it.
vault-convert-all = Convert all
vault-convert-all-text = Some entries are saved for the open2fa program. The server can read their names, and you can’t see whether someone changed their keys. If you convert them, they are better protected, and that program can no longer see them.
vault-transfer = Import and export
vault-import = Import
vault-file = Export of another app, or pictures of QR codes
vault-file-hint = Works with 1Password, 2FAS, 2FAuth, Aegis, andOTP, Apple Passwords, Bitwarden, Ente Auth, FreeOTP, FreeOTP+, Google Authenticator, KeePassXC, LastPass, Proton Authenticator, Proton Pass and Stratum, and with encrypted files that were made here. The files stay in this browser.
vault-file-password = Password of the file
vault-lines = otpauth links
vault-lines-hint = Or paste links here, one on each line.
vault-found = Entries to import: { $count }
vault-refused = Entries that can’t be imported: { $count }
vault-position = Number { $count }
vault-export = Export
vault-export-text = Shows every entry as an otpauth link or as a QR code, for another app or on paper. Anyone who reads them can create your codes.
vault-show-all = Show all keys
vault-exported = All entries
vault-copy-all = Copy all
vault-export-file = vault.txt
vault-encrypted-text = For a backup, download all entries as an encrypted file. You can import it here again, or open it with the age program.
vault-new-password = New password for the file
vault-new-password-hint = At least 15 characters, for example four random words. Nobody can open the file without it.
vault-save-encrypted = Download encrypted file
vault-encrypted-file = vault.txt.age
vault-show-codes = Show QR codes
vault-codes-heading = QR codes of all entries
vault-codes-text = Scan them with another authenticator app, or print them. Anyone who scans them can create your codes.
vault-back = Back to the vault
vault-done = Close
vault-note-unsupported = This browser can’t open a vault.
    .text = It is too old, or the address of this page doesn’t start with https. Use a current browser and a secure address.
vault-note-opening = Opening your vault.
    .text = Your browser is decrypting the entries.
vault-note-no-id = That’s not a vault secret.
    .text = A vault secret has 32 characters: the digits 0 to 9 and the letters a to f. Check it and try again.
vault-note-mistyped = This vault secret has a typing mistake.
    .text = Compare it with the secret that you saved, and correct it.
vault-note-nothing-stored = Nothing is stored under this secret.
    .text = Check the secret for typing mistakes. If it is correct and you want a new vault with this secret, create one.
vault-note-copied = Copied.
    .text = You can now paste the code for { $name }.
vault-note-not-copied = The code was not copied.
    .text = Your browser didn’t allow it. Type the code yourself.
vault-note-added = Added.
    .text = New entries: { $count }.
vault-note-added-some = Added.
    .text = New entries: { $count }. Already in your vault: { $doubles }.
vault-note-nothing-new = Nothing was added.
    .text = All of these entries are already in your vault.
vault-note-changed = Saved.
    .text = { $name } was changed.
vault-note-deleted = Deleted.
    .text = { $name } was deleted.
vault-note-restored = Restored.
    .text = { $name } is in your vault again.
vault-note-converted = Converted.
    .text = Converted entries: { $count }.
vault-note-reloaded = Up to date.
    .text = You see the current entries of your vault.
vault-note-conflict = This entry was changed on another device.
    .text = You now see the current version. Make your change again if you still need it.
vault-note-clock-ahead = The clock of this device is { $span } fast.
    .text = Your codes are correct, because they use the server’s clock.
vault-note-clock-behind = The clock of this device is { $span } slow.
    .text = Your codes are correct, because they use the server’s clock.
vault-note-no-key = That’s not a valid setup key.
    .text = A setup key has only the letters A to Z and the digits 2 to 7. Copy it again.
vault-note-missing = Enter a setup key.
    .text = The service shows it beside its QR code.
vault-note-setting = A setting is not valid.
    .text = Codes can have 6 to 10 digits, change every 1 to 86,400 seconds, and use SHA1, SHA256 or SHA512. A counter is 0 or more.
vault-note-kind = This type of code is not supported.
    .text = A vault can have TOTP, HOTP and Steam codes.
vault-note-scheme = That’s not a valid otpauth link.
    .text = It starts with otpauth://totp/ or otpauth://hotp/. Copy it again.
vault-note-too-long = The name is too long.
    .text = Use at most 200 characters for the service and for the account.
vault-note-migration = This link can’t be read.
    .text = Part of the Google Authenticator export is missing. Export the entries again.
vault-note-not-for-open2fa = The open2fa program can’t use this entry.
    .text = It supports only codes with 6 digits, 30 seconds and SHA1. Clear the checkbox to save the entry without it.
vault-note-no-lines = There is nothing to import.
    .text = Choose a file that has keys for codes, or paste otpauth links.
vault-note-read = Read.
    .text = Check what was read, then add it.
vault-note-no-code = No QR code was found.
    .text = Use a picture that shows the whole code with a white border.
vault-note-other-code = This QR code is not for an authenticator app.
    .text = Use the code that the service shows when you set up two-factor authentication.
vault-note-no-camera = The camera can’t be used.
    .text = Allow this website to use it in the settings of your browser, and try again.
vault-note-heic = This browser can’t read HEIC pictures.
    .text = Take a screenshot of the picture, or save it as JPEG or PNG.
vault-note-pdf = This file is a PDF.
    .text = Take a screenshot of the QR code in it, and choose the screenshot.
vault-note-too-large = The file is too large.
    .text = Files can have up to 16 MB.
vault-note-several-files = Choose one file at a time.
    .text = Only pictures can be read together.
vault-note-unknown-file = We don’t recognise this content.
    .text = Choose an export of one of the apps below, or paste otpauth links.
vault-note-use-csv = This { $name } file can’t be imported.
    .text = Export your entries from { $name } as CSV, and choose that file.
vault-note-use-export = { $name } files can’t be imported.
    .text = Export your entries from the app as JSON, CSV or text, and choose that file.
vault-note-decrypt-first = This file is encrypted with { $name }.
    .text = Decrypt it, and choose the decrypted file.
vault-note-unpack = This file is a ZIP archive.
    .text = Unpack it, and choose the JSON or CSV file in it.
vault-note-trashed = This entry was deleted or archived in the app.
    .text = If you need it, restore it there and export again.
vault-note-damaged = This file is damaged.
    .text = Export it from the app again.
vault-note-too-many = This file has too many entries.
    .text = A vault can have up to 1,000 entries. Export fewer of them at a time.
vault-note-locked = This { $app } export is encrypted.
    .text = Enter its password, then select “Import”.
vault-note-decrypting = Decrypting the file.
    .text = For some apps this takes a minute.
vault-note-wrong-password = The password is wrong.
    .text = Enter the password that you chose when you exported the file.
vault-note-too-costly = This browser can’t process the encrypted file.
    .text = That would take too much memory or time. Export a file without a password, and delete it after the import.
vault-note-account-bound = Only your Bitwarden account can open this file.
    .text = Export your vault again. As the export type, choose “Password protected”.
vault-note-parts = Parts read: { $read } of { $all }.
    .text = Choose or paste the pictures of the other QR codes too, then import them all together.
vault-note-some-refused = Nothing was imported.
    .text = Some entries can’t be imported. Select “Import” again to import the others.
vault-note-all-refused = Nothing was imported.
    .text = None of the entries can be imported. The reasons are below.
vault-note-short-password = The password is too short.
    .text = Whoever has the file can try any number of passwords. Use at least 15 characters.
vault-note-encrypting = Encrypting the file.
    .text = This can take some seconds.
vault-note-encrypted = The encrypted file was downloaded.
    .text = Keep its password. Nobody can open the file without it.
vault-note-no-keys = You need an account with a security key.
    .text = Sign in, add a security key or passkey to your account, and try again.
vault-note-no-vault-key = None of your security keys opens a vault.
    .text = Sign in, open your vault with its secret, and select “Open with a security key” in its menu.
vault-note-key-waiting = Use your security key.
    .text = Follow the instructions of your browser.
vault-note-key-cancelled = No security key was used.
    .text = You cancelled, it took too long, or the key has no PIN. Try again.
vault-note-key-unsuitable = This security key can’t open a vault.
    .text = Some keys can do this only if you remove them from your account and add them again. Or use another key.
vault-note-key-added = This security key now opens your vault.
    .text = On other devices, sign in first. Keep the vault secret too, in case you lose the key.
vault-note-copy = We can’t reach the server.
    .text = You see the entries that were last stored on this device. You can’t change them now.
vault-note-offline-on = You can now open this vault offline.
    .text = This device stores an encrypted copy until you clear the checkbox or sign out. You still need the vault secret or a security key to open it.
vault-note-offline-off = The copy on this device was deleted.
    .text = You can still open your vault when you are online.
vault-note-no-offline = This browser can’t store the vault.
    .text = Check your internet connection. In a private window, or in an old browser, this doesn’t work.
vault-note-offline = We can’t reach the server.
    .text = Nothing was changed. Check your internet connection and try again.
vault-note-unconfirmed = We don’t know whether your change was saved.
    .text = The server didn’t confirm it. Select “Refresh” in the menu and check your entries before you try again.
vault-note-busy = Too many requests from your network.
    .text = Nothing was changed. Try again in { $span }.
vault-note-full = There is not enough storage.
    .text = Nothing was changed. A vault can have up to 1,000 entries. If yours has fewer, contact { $contact }.
vault-note-unavailable = The service is temporarily unavailable.
    .text = Nothing was changed. Try again in a minute.
vault-note-failed = Something went wrong.
    .text = Reload the page and try again.
vault-start = Create a vault with this secret

## Quorum

quorum-deal-title = Quorum
quorum-deal-heading = Share a key among several people
quorum-deal-intro = For an account that nobody should be able to use alone. Split its setup key into shares, one for each person. Only a group of them together can create sign-in codes.
quorum-ask-instead = Do you have a share and need a code?
quorum-ask-link = Request a code
quorum-key = Setup key
quorum-key-hint = Enter the letters and digits of the setup key, or the otpauth:// link from its QR code. The key is not stored.
quorum-sample = Try it with a sample key
quorum-sample-purpose = Sample key (public, for testing only)
quorum-check = Check the key
quorum-purpose = What the key is for (optional)
quorum-purpose-hint = For example, “Domain registrar, admin account”. It appears only on the shares.
quorum-size = Custodians
quorum-size-hint = 2 to { $max } people
quorum-threshold = Needed for a code
quorum-threshold-hint = 2 or more of them
quorum-names = Names of the custodians (optional)
quorum-names-hint = One name per line. The names appear only on the shares.
quorum-unnamed = Custodian { $index }
quorum-age = Encrypt each share for its custodian
quorum-age-keys = Public keys
quorum-age-hint = One age or SSH key per line (age1…, ssh-ed25519 … or ssh-rsa …), in the same order as the names. Each custodian needs the age program to decrypt their share.
quorum-by-portal = The portal creates the shares. It sees the key while it does, and does not store it.
quorum-by-browser = Your browser creates the shares. The portal does not see the key.
quorum-deal = Create shares
quorum-checked = Current code for this key
quorum-checked-text = Compare it with the code in your authenticator app. Create the shares only if both are the same.
quorum-checked-left = Valid for another { $time }.
    .elapsed = This code has expired. Check the key again to see the next one.
quorum-picture = Read from an image
quorum-no-picture = No QR code found in this image. Try a sharper one.
quorum-shares-title = Shares
quorum-shares-heading = Give out these shares now
quorum-not-stored = These shares are shown only once and are not stored.
    .text = Give each of the { $size } shares to its custodian. Any { $threshold } of them can create codes together. Then delete the original key from your authenticator app, and any copies of it.
quorum-created-by-browser = Your browser created these shares. The portal has seen neither them nor the key.
quorum-print = Print, one share per page
quorum-share = Share
quorum-share-of = Share { $index } of { $size } in group { $prefix }
quorum-share-for = For: { $purpose }
quorum-share-explained = This is one share of a key that creates sign-in codes for an account. It creates no code by itself.
quorum-copy = Copy share
quorum-copied = Copied.
quorum-not-copied = Your browser did not allow copying. Select the text and copy it yourself.
quorum-download = Download file
quorum-qr-label = QR code of this share
quorum-group = Group
quorum-needed = Needed for a code
quorum-needed-of = any { $threshold } of { $size } shares
quorum-portal = Portal
quorum-dealt = Created
quorum-how-to = Keep this share where only you can get it. When someone requests a code, open the link they send you and enter the share. To request a code yourself, go to { $origin }/quorum/ask.
quorum-how-to-decrypt = This share is encrypted with your public key. To use it, run { $command } and enter the line that it prints.
quorum-deal-another = Share another key
quorum-drills-offer = Check from time to time that nobody has lost their share
quorum-drills-offer-text = In a drill, each custodian shows that they still have their share. The shares stay with them, and no code is created. For this, the portal stores the names, and a public key for each share.
quorum-create-drill = Set up drills
quorum-drill-title = Drill
quorum-drill-heading = Do you still have your share?
quorum-drill-intro = Each custodian answers with their own share. It does not leave this device, and no code is created.
quorum-drill-began = Started
quorum-drill-answered = Answered
quorum-drill-count = { $answered } of { $size } custodians
quorum-answer-drill = Answer with this share
quorum-drill-command = Answer on the command line
quorum-drill-command-text = Without JavaScript, run this command where your share is stored. It sends a signature, but not the share:
quorum-answers = Answers
quorum-waits-for-answer = Not yet
quorum-last-answer = Not yet. Last answer: { $day }
quorum-restart-drill = Start a new drill
quorum-restart-drill-text = All custodians then have to answer again.
quorum-drill-done = Your answer was recorded.
    .text = You can close this page. Put your share back where it was.
quorum-wrong-signature = Your answer was not accepted.
    .text = A new drill may have started in the meantime. Answer again.
quorum-no-drill = Drill not found
    .text = The link may be incomplete, or nobody has used it for 400 days. Ask the person who sent you the link.
quorum-redeal-instead = Did a custodian leave, or lose their share?
quorum-redeal-title = New custodians
quorum-redeal-heading = Replace the custodians
quorum-redeal-intro = Create new shares of the same key for other people, or for the same ones. Once enough of the current custodians have agreed, the old shares stop working. The account and its codes stay the same.
quorum-new-names = Names of the new custodians
quorum-new-keys = Public keys of the new custodians
quorum-new-keys-hint = One age or SSH key per line, in the same order as the names. Each new share is encrypted, so that only its custodian can read it.
quorum-redeal-ask = Ask the current custodians
quorum-redeal-custodian-heading = Someone wants to replace the custodians
quorum-redeal-custodian-intro = If you agree, the people below get new shares, and yours stops working. Call each of them and compare their fingerprint before you agree.
quorum-redeal-requester-heading = Your request for new custodians
quorum-redeal-requester-intro = Send the link to the current custodians. When enough of them have agreed, you can create the new shares on this page.
quorum-fingerprint-hint = The new custodians see their fingerprint with one of these commands, for an age key or an SSH key:
quorum-redeal = Replace the shares
quorum-redeal-text = Enough custodians have agreed. The old shares stop working immediately.
quorum-redeal-complete = Enough custodians have agreed. The person who asked can now replace the shares.
quorum-new-shares-heading = The shares were replaced
quorum-new-shares-kept = The old shares no longer work.
    .text = Send this link to the new custodians. Each can copy or download their share here until { $day }. Only they can read it.
quorum-retired = This share was replaced.
    .text = The custodians of its group have agreed to new shares. Use the new one.
quorum-replaces-shares = This request creates no codes.
    .text = It replaces the custodians of the group.
quorum-ask-title = Request a code
quorum-ask-heading = Request a code
quorum-ask-intro = Enter your share to get a link for the other custodians. When enough of them have approved, you see the code in this browser.
quorum-your-share = Your share
quorum-your-share-hint = Enter the whole line from your card.
quorum-reason-field = Reason (optional)
quorum-reason-field-hint = The other custodians see this before they approve. Up to 200 characters.
quorum-duration = Request expires after
quorum-duration-10-minutes = 10 minutes
quorum-duration-1-hour = 1 hour
quorum-duration-4-hours = 4 hours
quorum-duration-24-hours = 24 hours
quorum-ask = Request code
quorum-session-title = Code request
quorum-custodian-heading = Someone is requesting a code
quorum-custodian-intro = We can’t verify who is asking. Call the person who sent you this link before you approve.
quorum-who = Requested by
quorum-who-text = the person who sent you this link
quorum-unverified = Not verified
quorum-reason = Reason given
quorum-no-reason = None
quorum-agreed = Approved
quorum-agreed-count =
    { $waiting ->
        [0] { $provided } of { $threshold }
        [one] { $provided } of { $threshold }, and { $waiting } encrypted share is waiting
       *[other] { $provided } of { $threshold }, and { $waiting } encrypted shares are waiting
    }
quorum-until = Expires
quorum-expires-in = (in { $duration })
quorum-share-to-give = Your share for this group
quorum-share-to-give-hint = Enter the whole line from your card, or the encrypted text described below.
quorum-agree = Approve with this share
quorum-encrypt = Send your share encrypted
quorum-encrypt-text = The portal can then read your share only when the person who asked comes back to this page. Run this command where your share is stored, and paste the result into the field above:
quorum-public-key = Public key of this request
quorum-copy-public-key = Copy key
quorum-complete = Enough custodians have approved. Only the person who asked can see the code.
quorum-joined = Your share was accepted.
    .text = You can close this page.
quorum-waits = Your encrypted share was received.
    .text = It will be checked when the person who asked comes back to this page.
quorum-requester-heading = Your request for a code
quorum-requester-intro = Send the link to the other custodians. When enough of them have approved, you see the code on this page.
quorum-reason-of-yours = Reason
quorum-link = Link for the other custodians
quorum-link-qr-label = QR code of the link
quorum-copy-link = Copy link
quorum-code-heading = Your request was approved
quorum-code-intro = Only this browser shows the code. You can get new codes until the request expires.
quorum-code = Code
quorum-code-left = Valid for another { $time }. Then you see the next one.
    .elapsed = This code has expired.
quorum-new-code = Show next code
quorum-live = This page updates automatically if JavaScript is on.
quorum-refresh = Refresh
quorum-dropped = Shares that were not accepted
quorum-end = End request
quorum-end-text = This deletes all shares that were entered. For a new request, the custodians have to agree again.
quorum-ended-title = Request ended
quorum-expired = This request has ended
    .text = It expired, or the person who asked ended it. All shares that were entered have been deleted.
quorum-ended = You ended this request
    .text = All shares that were entered have been deleted. If you need another code, make a new request.
quorum-unknown = Request not found
    .text = The link may be incomplete, or the request ended more than a day ago. Ask the person who sent you the link.
quorum-to-quorum = Go to Quorum
quorum-too-many-title = Too many requests from your network.
quorum-too-many = Try again in { $time }.
    .elapsed = You can try again now.
quorum-too-many-names = Check the names.
    .text = Enter one name per line, no more names than custodians, and at most 60 characters per name.
quorum-invalid-purpose = Check what the key is for.
    .text = Enter one line of at most 60 characters.
quorum-invalid-numbers = Check the numbers.
    .text = You need at least 2 custodians, and at least 2 of them must be needed for a code.
quorum-too-many-shares = This portal allows up to { $max } custodians.
    .text = Enter a smaller number, or ask { $contact } to raise the limit.
quorum-recipient-count = The number of public keys doesn’t match the number of custodians.
    .text = Enter one key for each custodian, or leave the field empty.
quorum-invalid-recipient = The key on line { $line } isn’t valid.
    .text = Enter one public key per line. It starts with age1, ssh-ed25519 or ssh-rsa.
quorum-unsupported-age-key = The age key on line { $line } isn’t supported.
    .text = Ask its custodian for an SSH key, or for an age key that was created with age-keygen and without options.
quorum-duplicate-recipient = The key on line { $line } is already in the list.
    .text = Enter a different public key for each new custodian.
quorum-pgp-key = PGP keys aren’t supported.
    .text = Ask the custodian for an SSH key, or for an age key. The command age-keygen creates one.
quorum-invalid-duration = Check the time.
    .text = Choose a time between 10 minutes and 24 hours.
quorum-invalid-reason = The reason is too long.
    .text = Use one line with up to 200 characters.
quorum-other-group = This share belongs to a different group.
    .text = Use the share that starts with the group name shown on this page.
quorum-duplicate-share = Share { $index } has already been used for this request.
    .text = Another custodian has to approve.
quorum-forged-share = Share { $index } isn’t genuine.
    .text = It differs from the share that was created. Ask its custodian for the original.
quorum-forged = No code could be created.
    .text = At least one of the shares isn’t genuine. Ask another custodian to approve.
quorum-not-encrypted = This encrypted share can’t be read.
    .text = Encrypt your share with the public key of this request. Then paste the whole result, including its first and last line.
quorum-too-many-waiting = Too many encrypted shares are waiting.
    .text = Try again when the person who asked has come back to this page, or enter your share without encryption.
quorum-not-possible = This isn’t possible right now.
    .text = Open the link again.
quorum-script-failed = Your browser could not finish this.
    .text = Nothing was sent. Check your connection and try again.
quorum-secret-refused = This key can’t be shared.
quorum-secret-form = Enter a setup key or an otpauth:// link. Setup keys contain only the letters A to Z and the digits 2 to 7.
quorum-secret-length = Setup keys have 16 to 205 characters. Make sure that you copied the whole key.
quorum-secret-counter = It creates counter-based codes (HOTP). Use a key for time-based codes.
quorum-secret-type = It creates a special type of code, such as Steam Guard codes. Use a key for standard time-based codes.
quorum-secret-export = This link contains several keys. Enter the setup key or the link of a single one.
quorum-secret-name = The issuer or account name in its link is longer than 200 characters.
quorum-secret-algorithm = Its link uses an algorithm other than SHA1, SHA256 or SHA512.
quorum-secret-digits = Its codes must have 6, 7 or 8 digits.
quorum-secret-period = Its codes must be valid for 15 to 255 seconds.
quorum-share-form = That’s not a share.
    .text = A share is a single line: 8 letters or digits, a $, a number, another $, and a long text.
quorum-share-index = The number in this share isn’t valid.
    .text = Copy the whole line from the card again.
quorum-share-cut = This share seems to be incomplete.
    .text = Copy the whole line, from its first to its last character.
quorum-share-damaged = This share contains a mistake.
    .text = A character is wrong or missing. Copy the whole line from the card again.
quorum-share-version = This share was created by a newer version of the portal.
    .text = Ask { $contact } to update this portal.

## Emails

mail-sender = This is an automatic email from { $portal } ({ $origin }).
mail-code-confirm-address = Confirm your email address
    .text = Enter this code to confirm your email address.
mail-code-sign-in = Sign in
    .text = Enter this code to sign in.
mail-code-step-up = Confirm a change to your account
    .text = Enter this code to confirm that it is you who is changing your account.
mail-code-change-address = Change your email address
    .text = Enter this code to use this email address for your account.
mail-code-api-keys = Manage your API keys
    .text = Enter this code on the API keys page to request and manage API keys for this email address.
mail-code-disable-api-key = Disable an API key
    .text = Enter this code to confirm that you want to disable an API key.
mail-code-subject = { $code } is your code
mail-code-button = Enter the code
mail-code-validity =
    { $count ->
        [one] The code works once, for { $count } minute, and only in the browser where you requested it.
       *[other] The code works once, for { $count } minutes, and only in the browser where you requested it.
    }
mail-code-unexpected = If you didn’t request it, someone may have entered your email address by mistake. Nobody can get in without this code. Don’t share it with anyone.
mail-api-key = Your API key
    .subject = Your API key
    .text = This API key was requested for your email address. It does nothing until you activate it.
    .button = Activate the key
    .note = You have { $hours } hours to activate it. We then show you its API secret, once.
    .unexpected = If your team didn’t request it, ignore this email. The key will be deleted.
mail-invitation = You are invited to { $portal }
    .subject = You are invited to join
    .keep-private = Do not forward this email: whoever opens the link can sign in as you.
    .unexpected = If you didn’t expect this invitation, ignore it.
mail-reminder-factor = Add a second factor
    .text = An administrator asks you to protect your account with a passkey or an authenticator app.
    .needed = You need a passkey or an authenticator app to open { $application }.
    .needed-from = From { $date }, you need a passkey or an authenticator app to open { $application }.
mail-reminder-passkey = Add a passkey
    .text = An administrator asks you to add a passkey to your account. It is quick to use, and cannot be phished.
    .needed = You need a passkey to open { $application }.
    .needed-from = From { $date }, you need a passkey to open { $application }.
mail-restored = Check your account
    .subject = Check your account after a restore
    .text = An operator restored this portal from a backup. Changes that you made after { $as_of } may have been undone.
    .question = Sign in and check your factors. Remove those that you no longer use, and add any that are missing.
    .button = Sign in
    .note = If the Security page shows no recovery codes or app passwords, create new ones.
mail-test = Test email
    .subject = Test email
    .text = Emails from this portal are delivered. You don’t need to do anything.
    .button = Go to the portal

## Notification emails

notification-enrolled = A sign-in method was added to your account
    .text = You can now use “{ $name }” when you sign in.
    .with-codes = You can now use “{ $name }” when you sign in. If you got recovery codes with it, keep them safe: each one signs you in once without it.
notification-renamed = A sign-in method of your account was renamed
    .text = It is now called “{ $name }”.
notification-removed = A sign-in method was removed from your account
    .text = “{ $name }” can no longer be used to sign in. Sessions in other browsers that began with it have ended.
notification-cloned = A security key of your account may have been copied
    .text = We refused “{ $name }” because its signature counter did not increase. This can happen when there is a copy of the key. Unless you can explain it, remove the key from your account.
notification-became-synced = A security key of your account can now be synced
    .text = “{ $name }” was tied to one device. Your password manager can now copy it to your other devices.
notification-account-created = Your account was created
    .text = You sign in with this email address. Until the account has a second factor, access to your email is enough to sign in.
notification-signed-in = Someone signed in from a new browser
    .text = This browser has not been used with your account before.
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
notification-address-replaced = The email address of your account was changed
    .text = The new address is { $address }. You can no longer sign in with the address that receives this email.
notification-address-restored = The email address of your account was changed back
    .text = It is { $address } again, because someone used the “This wasn’t me” link in an email to that address. You can no longer sign in with the address that receives this email, and all sessions have ended.
notification-wrong-answers = Five failed attempts to sign in to your account
    .text = Someone gave five wrong answers in a row for “{ $name }”. If this wasn’t you, someone else can read your email or use one of your sessions: change the password of your mailbox, and secure your account.
notification-factor-locked = A second factor of your account is locked
    .text = There were too many wrong answers in a row for “{ $name }”. To unlock it, sign in with another factor or a recovery code. If this wasn’t you, someone else can read your email or use one of your sessions: change the password of your mailbox.
notification-application-locked = An application is locked for your account
    .text = Too many wrong codes were entered in your name for “{ $name }”, so it now refuses all your codes. Nothing else is locked. To unlock it, sign in and choose it under “Your applications”.
    .button = Show your applications
    .note = If this wasn’t you, someone may be guessing your codes. Before you unlock it, tell { $contact }.
notification-sessions-ended = Sessions of your account were ended
    .text = Browsers that were signed in have to sign in again.
notification-exported = The data of your account was exported
    .text = The file contains the names of your factors and your activity, but no secrets.
notification-deleted = Your account was deleted
    .text = All its data has been deleted, too.
notification-reported = Everyone was signed out of your account
    .text = Someone used the “This wasn’t me” link in one of our emails.
notification-key-approved = A security key of your account was approved
    .text = “{ $name }” now gives level 3.
    .confirmed = An operator confirmed that “{ $name }” is yours. If you have a role, it now works with this key.
notification-recovery-link-issued = An operator created a recovery link for your account
    .text = The operator will give it to you. We never send it by email. It works once, for 24 hours.
notification-recovery-link-redeemed = Someone signed in with a recovery link
    .text = All other sessions have ended. App passwords and suspended factors were removed.
notification-address-released = A former email address of your account was released
    .text = { $name } can now be used for a new account.
notification-reset = An operator removed the second factors of your account
    .text = All sessions have ended. If you had a second factor, ask { $contact } for a recovery link. Open it, enter the code that we email you, and add a new factor.
notification-unblocked = An operator unlocked your account
    .text = Earlier failed attempts no longer count.
notification-app-password-created = An app password was created for your account
    .text = Programs can now open applications in your name with “{ $name }”.
notification-admin-token-created = An admin API token was created for your account
    .text = Programs can now use your role with “{ $name }”.
notification-app-password-removed = An app password of your account was removed
    .text = Programs that use “{ $name }” need a new one.
notification-used = Your account was used
notification-digest = More changes to your account
    .text = Since our last emails about your account, this also happened:
notification-occurrences =
    { $count ->
        [one] { $title }: once
       *[other] { $title }: { $count } times
    }
notification-when = When
notification-period = { $since } to { $until }
notification-from = From
notification-provider = Passkey provider (not verified)
notification-operator = an operator of the portal
notification-and-others = { $networks }, and others
notification-was-it-you = If this was you, you don’t need to do anything. If not, secure your account:
notification-not-me = This wasn’t me
notification-sign-in = Sign in
notification-not-me-effect = The button on the next page ends all sessions, and suspends sign-in methods and recovery codes that were added by this change or later. The link works once, for { $days } days.
notification-can-restore = You can also restore this email address there.
notification-contact-support = If you did not expect this or need help, contact { $contact }.

## Organisations: what people see

layout-admin = Admin
role-administrator = Administrator
role-help-desk = Help desk
role-auditor = Auditor
refusal-account-disabled = This account is disabled
    .text = Contact { $contact } if you think that this is a mistake.
refusal-invitation-expired = You need a valid invitation
    .text = Yours has expired, was revoked or has not been sent yet. Ask { $contact } for a new one.
invitation-title = Your invitation
invitation-welcome = Welcome
    .name = Welcome, { $name }
invitation-intro = You are invited to join { $portal } as { $address }.
    .inviter = { $inviter } has invited you to join { $portal } as { $address }.
invitation-applications = You will have access to
    .more = and { $count } more
invitation-signs-out = This browser is signed in as { $address }. Accepting signs that account out here.
invitation-accept = Accept invitation
invitation-valid-until = This link works once, until { $time }.
invitation-unexpected = Not expecting it? You can close this page.
invitation-used = This invitation was accepted
    .text = Sign in to open your applications.
    .not-you = If you did not accept it, contact { $contact }.
invitation-expired = This link no longer works
    .text = If you have a newer invitation, use its link. Otherwise, ask the person who invited you to send a new one.
refusal-account-required = You need an account for this
    .text = Sign in, then try again.
refusal-operator-only = Only an administrator can do this
    .text = Ask { $contact } to make this change.
email-code-only-if-invited = Your network has requested many codes
    .text = We sent a code only if this address has an account or is invited to create one. If no email arrives, try again in an hour.
step-up-intro-admin = You are about to use the admin console. Verify the security key that was confirmed for your role.
step-up-intro-admin-change = You are about to make this change. Verify the security key that was confirmed for your role.
admin-submit-again = Identity confirmed. Nothing was saved yet.
    .text = Submit the form again. If it had a file, choose the file again.
account-name = Name
account-user-name = User name
account-your-name = Your name
account-update-name = Update name
account-name-changed = Name updated
    .text = Applications get it the next time you open them.
activity-role-changed = Administrative role changed
activity-token-assigned = Hardware token assigned
notification-role-changed = Your administrative role has changed
    .granted = Your account now has this role: { $role }.
    .revoked = Your account no longer has an administrative role.
notification-token-assigned = A hardware token was assigned to you
    .text = The token has the serial number { $serial }. To use it, sign in and confirm it under Security.
    .button = Confirm your token
hardware-token-name = Token { $serial }
hardware-token-set-up = Confirm token { $serial }
hardware-token-heading = Confirm your hardware token
hardware-token-intro = Take the token with the serial number { $serial }, and enter two codes that it shows one after the other. For the second one, press its button again or wait until the code changes.
hardware-token-first-code = First code
hardware-token-next-code = Next code
hardware-token-confirm = Confirm token
hardware-token-wrong = These codes do not match the token.
    .text = Check the serial number, then enter two new codes that follow each other.

## Set-up: the first administrator

setup-title = Create the first administrator
setup-intro = You will use this account to add applications and invite people to { $portal }.
setup-steps = Steps
setup-step-details = Your details
setup-step-codes = Save recovery codes
setup-name = Your name
setup-address = Your email address
    .hint = You confirm it with a code when you first open an application.
setup-continue = Continue
setup-link-expires = This link works once. It expires in { $time }.
    .elapsed = This link has expired. Create a new one on the server.
setup-no-scripts = The administrator needs a passkey, and a passkey needs JavaScript. Turn it on for this site, then reload this page.
setup-invalid-name = Enter your name.
    .text = It can have up to 64 characters.
setup-address-taken = This address already has an account.
    .text = Use another address. To make that account the administrator instead, run “postern accounts role grant” on the server.
setup-address-reserved = This email address is reserved.
    .text = It belonged to another account. Use another address, or run “postern accounts release-address” on the server.
setup-passkey-intro = You will sign in with this passkey, and the admin console opens only with it. Use your fingerprint, your face, or a security key with a PIN.
setup-change-details = Change your details
setup-signs-out = This browser is signed in as { $address }. Adding the passkey signs that account out here.
setup-passkey-cancelled = No passkey was created.
    .text = The request was cancelled or timed out, or the device cannot store a passkey. A security key needs a PIN. You can try again.
setup-not-a-passkey = This key can’t sign you in on its own.
    .text = It has to store a passkey, and ask for a PIN, your fingerprint or your face. Set that up, or use another device.
setup-codes-intro = You are now the administrator. If you lose your passkey, one of these codes signs you in. We show them only once.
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
setup-needs-link = You need a valid set-up link
    .text = A set-up link creates the first administrator. It works once, for 30 minutes, and a newer link replaces it.
    .command = To get one, run this command on the server:
    .package = With the Debian package, run:
    .has-account = If you have already added your passkey, sign in with it.
setup-complete = You are an administrator
    .text = You do not need a set-up link. If you have not saved your recovery codes, create new ones under Security.
    .console = Open the admin console
    .security = Go to Security

## Access to applications, as operators see it

access-public = Allowed: the URL is public.
access-allowed = Allowed at level { $level }.
access-no-rule = Denied: no rule covers the URL.
access-disabled = Denied: the account is disabled.
access-not-listed = Denied: the rule does not list the account.
access-not-in-group = Denied: the account needs one of these groups: { $groups }.
access-level-too-low = Denied: this needs level { $level }, and the account’s factors reach level { $reachable }.
access-no-authenticator = Denied: this needs an authenticator app or a hardware token.
access-locked = Denied: too many wrong codes have locked the application for this account.
access-mailbox = Denied until the person verifies an email code. An address that an operator entered needs one, and access by email domain needs one every 90 days.

## Imported files. Names of columns and fields are not translated.

import-line = Line { $line }
import-column = Column { $number }
import-invalid-value = The value of “{ $field }” is missing or invalid.
import-empty = The file has no entries.
import-too-many = The file has more than { $count } entries. Split it.
import-too-many-cells = The row has more values than the file has columns.
import-unknown-column = The column “{ $name }” is unknown.
import-too-many-columns = The row has more than { $count } values. Delete the columns that are not needed.
import-not-utf-8 = The text is not UTF-8, so characters would be lost. Save the file as UTF-8. In Excel, choose the file type “CSV UTF-8”.
import-open-quote = A quotation mark is opened and never closed.
import-no-address-column = The file has no column with email addresses. Name it “email” in the first line.
import-no-address = The email address is missing.
import-invalid-address = “{ $value }” is not a valid email address.
import-unknown-status = The status “{ $value }” is unknown. Use “active” or “suspended”, or delete the column.
import-invalid-group = “{ $name }” is not a group name. A name has up to 32 letters from a to z, digits, dots, dashes and underscores, and no spaces. Separate groups with commas.
import-skipped-inactive = Skipped, because the file marks the person as suspended or disabled.
import-skipped-no-address = Skipped, because the person has no email address.
import-skipped-has-account = Skipped, because the person has an account. The account is unchanged.
import-groups-given = Groups given: { $groups }
import-groups-created = New groups, which were created: { $groups }
import-groups-removed = Groups removed from earlier invitations: { $groups }
import-ignored-columns = Ignored columns: { $columns }
import-more-entries = and { $count } more
import-duplicate = An earlier entry has the same serial number or seed.
import-listed-before = “{ $value }” is already listed ({ $place }).
import-address-reserved = The address is reserved for a former account. Release it first.
import-name-taken = The user name is taken.
import-not-xml = The XML is malformed or has a document type declaration (line { $line }).
import-unsupported = “{ $name }” is not supported.
import-password-needed = The file is encrypted. Enter its password or transport key.
import-wrong-password = The password or transport key is wrong, or the file was changed.
import-token-expired = The token has expired.
import-too-many-attributes = The XML has too many or too long attributes. The limits are { $count } attributes for an element, { $count } namespace prefixes and { $bytes } bytes for a value.
import-not-a-token = The key does not give plain TOTP or HOTP codes.
import-serial-rounded = A spreadsheet has rounded the serial number to “{ $serial }”. Import the original file without saving it in a spreadsheet.
import-settings-differ = The token is known with another type, algorithm, number of digits or period. If it was never confirmed, take it back from its holder and import it again.
import-seed-in-use = Token { $serial } has the same seed.
import-seed-retired = This token was used and then deleted, so it cannot be imported again.
import-serial-in-use = A token with this serial number and another seed is or was in use.
import-more-problems = Further problems: { $count }

## Admin console

admin-title = Administration
admin-no-access = You do not have access to this page
    .text = It needs an administrative role that allows it. An administrator can grant one.
admin-key-needed = Your role needs a confirmed security key
    .text = Add or verify a security key or passkey. Then read its fingerprint to an administrator, who confirms it for your role.
    .button = Add or verify a key
admin-demo = Try the admin console
    .text = A real portal requires a role and a security key here. In the demo, anyone can be the administrator.
    .button = Open as demo administrator
admin-done = Done
admin-refused = That did not work
admin-role = Role
admin-account = Account



admin-fingerprint = Fingerprint
admin-grant-role = Grant a role
    .hint = The role works only with a confirmed key. Ask the person to read its fingerprint to you, now or later.
admin-reason-disabled = The account is disabled.

admin-invited = An invitation was sent to { $address }.
admin-invitation-report = Invited: { $count }.
    .already-invited = Already invited: { $count }.
    .have-account = Already have an account: { $count }.
    .inactive = Inactive or without an address: { $count }.

admin-token-report = Imported: { $imported }. Already known: { $already_known }. Skipped: { $skipped }.

admin-action = Action


admin-refusal-forbidden = You do not have permission to do this.
admin-refusal-key-not-confirmed = No security key is confirmed for your role.
admin-refusal-invalid-token = The admin token is missing, wrong, expired or revoked.
admin-refusal-not-with-token = An admin token cannot grant a role, confirm a key for one, or enable an account that has one. Use the console or the command line.
admin-refusal-own-account = You cannot do this to your own account here. Use your Security or Profile page, or ask another administrator.
admin-refusal-no-account = There is no such account.
admin-refusal-ambiguous = Several accounts have or had this address. Use a user name or an ID.
admin-refusal-former-address = No account has this address now. To change the account that had it, use its user name or current address.
admin-refusal-unknown-fingerprint = No key of this account has this fingerprint. Ask the person to read it again.
admin-refusal-no-invitation = This address has no invitation.
admin-refusal-never-signed-in = The invitation has not been accepted yet.
admin-refusal-no-reminder-needed = This person has such a factor already.
admin-refusal-administrators-invitation = An administrator sent this invitation. You can resend it, but only an administrator can change or revoke it.
admin-refusal-no-hardware-token = No hardware token has this serial number.
admin-refusal-choose-person = Choose a person.
admin-refusal-no-admin-token = You have no such API token. It may have been revoked already.
admin-refusal-not-token-assignee = This person no longer has the token.
admin-refusal-token-assigned = This token is assigned to someone. Take it back first.
admin-refusal-last-administrator = This is the last administrator. Grant the role to someone else and confirm their key first.
admin-refusal-no-directory = No directory is connected. To connect one, set ldap.url and restart Postern.
admin-refusal-directory-busy = A directory run is in progress. Try again when it has finished.
admin-refusal-not-linked = This account is not linked to the directory.
admin-refusal-name-from-directory = This name comes from the directory. Change it there.
admin-refusal-group-from-directory = The directory puts this person in the group { $name }. Remove them from the group there.
admin-refusal-disabled-by-directory = The directory has disabled this account. Enable the person there, or unlink the account first.
admin-refusal-still-in-directory = This person is still enabled in the directory. Remove them there first, or disable the account instead.
directory-read-unreachable = Postern cannot connect to the directory. Check the scheme, host and port in ldap.url, and that the server is running.
directory-read-tls = No secure connection to the directory could be made. Check the server’s certificate, ldap.url and ldap.ca_file.
directory-read-tls-required = The directory accepts passwords only over TLS. Use ldaps:// in ldap.url.
directory-read-credentials = The directory refused Postern’s credentials. Check ldap.bind_dn and ldap.bind_password, and that this account is not locked or expired.
directory-read-base-not-found = The base of the search was not found. Check ldap.base_dn, and that ldap.bind_dn may read it.
directory-read-group-not-found = A mapped group was not found in the directory. Correct its DN in ldap.groups, and check that ldap.bind_dn may read it and that ldap.kind is right.
directory-read-primary-group = Active Directory does not list the members of Domain Users, because it is everyone’s primary group. Remove it from ldap.groups, and map an ordinary group or open the application to everyone.
directory-read-state-unreadable = An entry does not show whether it is disabled. Let ldap.bind_dn read userAccountControl, leave the entry out with ldap.user_filter, or correct ldap.kind.
directory-read-size-limit = The directory sent only a part of the people. Raise its size limit for ldap.bind_dn, in OpenLDAP with size.prtotal=unlimited.
directory-read-too-many-entries = The search finds more entries than Postern reads. Narrow ldap.base_dn or ldap.user_filter.
directory-read-timeout = The directory did not answer in time. Check the server in ldap.url, or narrow ldap.base_dn or ldap.user_filter.
directory-read-disconnected = The connection to the directory broke off. If that happens again, check the scheme and port in ldap.url, and the server’s log.
directory-read-malformed-answer = The server’s answer is not valid LDAP. Check the host and port in ldap.url.
directory-read-refused = The directory refused a request. Check the rights of ldap.bind_dn, and the server’s log.
directory-read-with-detail = { $message } Details: { $detail }
directory-failure-store = Postern’s store failed during the run. The log says why. The next run continues where this one stopped.
directory-conflict-has-role = The account with this address has a role. Link them only if the entry is the same person.
directory-conflict-recreated = The account with this address belonged to an entry that is gone. Link them only if the new entry is the same person. The account keeps its sign-in methods.
directory-conflict-shared-address = Several entries have this address. Correct it in the directory, or link the entry that it belongs to.
directory-conflict-unverified-address = The account with this address has not verified it. Link them only if the entry is the same person.
directory-conflict-address-taken = The account with this address is linked to another entry. Correct the address in the directory, or unlink that account.
directory-conflict-address-reserved = This address is reserved for the account that had it. Release the address, or give the entry another one.
directory-problem-last-administrator = This leaver is the last administrator, so the account stays enabled. Grant the role to someone else and confirm their key.
directory-problem-not-applied = The change could not be applied, for example because the account changed during the run. The next run tries again.
directory-problem-no-id = The entry has no stable ID. Check ldap.kind, and that ldap.bind_dn may read entryUUID or objectGUID.
directory-problem-duplicate-id = Another entry has the same ID, so both are skipped.
directory-problem-too-many-groups = An account can be in 32 groups at most, so some are left out. Map fewer groups in ldap.groups.
directory-problem-no-address = The entry has no valid email address. Add one, check that ldap.bind_dn may read mail, or leave the entry out with ldap.user_filter.
directory-problem-invalid-name = The name is too long or has characters that are not allowed, so it is not used.
directory-problem-different-user-name = The user name in Postern differs from the entry’s uid or sAMAccountName. A RADIUS login under the entry’s name fails, or checks another person’s code. Rename the entry or, before the first sign-in, invite the person again with the entry’s user name.
admin-refusal-test-email-failed = The test email was not sent: { $reply }
admin-refusal-too-many-test-emails = You have sent too many test emails. Next attempt: { $time }.
admin-refusal-too-many-emails = Too many invitations or reminders for this mailbox. Next attempt: { $time }.
admin-refusal-too-many = An account can have at most 32 groups, 5 hardware tokens and 10 API tokens.
admin-refusal-invalid-file = Nothing was saved. Correct these problems, then try again:
admin-refusal-audit-log = The audit log was modified or damaged:
admin-refusal-address-taken = An account with this address already exists.
admin-refusal-address-not-reserved = This is not a reserved former address.
admin-refusal-other = The request was refused ({ $code }).

## OpenID Connect: what people see

oidc-returning = Returning to { $name }
    .text = If nothing happens, use the button.
oidc-completed = You are signed in
    .text = You have already signed in to { $name }.
oidc-confirm = Sign in to { $name }?
    .program = A program on this device asks to use your account. Continue only if you have just started this sign-in in { $name } yourself.
    .continue = Continue as { $address }
oidc-bad-request = This sign-in link does not work
    .text = The application that sent you here is not set up correctly, or the link is incomplete. If this happens again, contact { $contact } and quote this error: { $error }.

## OpenID Connect: what operators see

application-expects-name = It takes up to 40 characters.
application-expects-redirect-uris = It takes up to 10 full URIs without wildcard or fragment: https, http on localhost, or the scheme of a native app. For http on a private network, set allow_http (--allow-http).
application-expects-url = It takes a full http or https URL.
application-expects-level = It takes 1, 2 or 3.
application-expects-fresh = It takes a duration from 30s to 30d, such as 10m.
application-expects-who = It takes up to 50 entries, each an email address, @domain, group:name or everyone.
application-expects-algorithm = It takes RS256 or ES256.
application-expects-description = It takes up to 200 characters on one line.
application-expects-level-from = It takes a future day such as 2027-03-22, and a level that is stricter than the current one.
application-expects-radius-clients = It takes 1 to 50 IP addresses or ranges, such as 192.0.2.7 or 10.0.0.0/24.
application-expects-radius-level = RADIUS is always level 2: it carries a code, and cannot carry a passkey.
application-expects-radius-secret = It takes at least 32 characters.
application-expects-hosts = It takes 1 to 10 hosts such as wiki.example.org, without scheme, port or wildcard.
application-expects-paths = It takes up to 20 rules.
application-expects-path-rule = The rule for { $path } needs a literal prefix such as /admin, methods in upper case, and either public or valid values for who, level and fresh.
application-expects-path-order = An earlier rule takes requests from the rule for { $path }. Put specific paths first.
application-expects-path-below-root = A rule for / would replace the settings of the application itself. It can only be public, after the paths that stay protected.
application-expects-public = It cannot be changed. Add another application instead.
application-expects-scopes = It takes profile, email, groups and offline_access.
application-expects-refresh-lifetime = It takes a duration from 1h to 365d, such as 90d.
application-expects-other-connection = It belongs to another kind of connection. An application has either hosts, redirect URIs or RADIUS clients.
application-host-outside-cookie-domains = The host { $host } is outside gate.cookie_domains. Add its domain to that setting.
application-host-of-portal = The host { $host } is that of Postern itself.
application-host-in-rules-file = The host { $host } is covered by gate.rules_file. A host is either in that file or in a stored application.
application-radius-client-taken = The source address { $client } belongs to the application { $name }.
application-warning-radius-client = Its requests get no answer.
application-warning-radius-off = Postern does not listen for RADIUS. Set radius.address and restart it.
application-warning-message-authenticator = Requests without a Message-Authenticator are answered. Keep them on a private network.
application-host-taken = The host { $host } belongs to the application { $name }.
application-warning-host = It allows nobody until that is resolved.
application-warning-strangers = Everyone with an account is allowed, and anyone can create one (sign_up).
application-warning-nobody = Nobody is allowed.
application-warning-level-3 = Anyone whose mailbox sign_up allows can create an account and add a key. For level 3, allow only groups.
application-warning-http = Redirect URIs may use http on a private network, where codes travel unencrypted (allow_http).
application-warning-unknown-group = The group { $group } does not exist, so it allows nobody.
application-warning-previous-secret = The previous secret still works. Remove it once the application uses the new one.
application-warning-opened-path = An earlier rule makes { $path } public for some methods. Put specific paths first.
admin-applications = Applications
admin-application-read-only = This application is defined in a configuration file or by the demo, and cannot be changed here.
admin-group-created = The group { $name } did not exist, and was created.
admin-refusal-no-application = There is no such application.
admin-refusal-application-name = Another application has this name.
admin-refusal-gate-needs-https = An application behind a proxy needs a public_origin with https, because of the gate’s cookie. For development, see “postern dev-cert”.
admin-refusal-no-secret = This application has no secret.
admin-refusal-previous-secret = The application has two secrets. Remove the previous one first.
admin-refusal-application-changed = Nothing was saved, because the application has been changed since you opened this page. These are its current settings.
admin-refusal-changed-since-preview = Nothing was saved, because the result would differ from what you were shown. Check it again.
admin-refusal-no-previous-secret = The application has no previous secret.
admin-refusal-no-group = There is no group { $name }. Check the name, or create the group first.
admin-refusal-no-group-chosen = Choose a group.
admin-refusal-group-deleted = This group no longer exists.
admin-refusal-group-name = The group { $name } exists already.
admin-refusal-group-in-use = Applications allow this group: { $applications }. Change them first.
admin-refusal-group-in-file = A configuration file names the group { $name }. Change the file first.
admin-refusal-too-many-groups = There can be at most { $count } groups.
admin-refusal-too-many-applications = At most { $count } applications can be registered.

## Console: frame and components

console-title = Admin console
console-your-applications = Your applications
console-leave = Leave the console
console-overview = Overview
console-people = People
console-groups = Groups
console-applications = Applications
console-audit-log = Audit log
console-hardware-tokens = Hardware tokens
console-api-tokens = API tokens
console-settings = Settings
console-breadcrumb = Breadcrumb
console-tabs = Sections
console-cancel = Cancel
console-search = Search
console-remove-filter = { $name }: remove this filter
console-first-page = First page
console-next = Next
console-range = { $first } to { $last } of { $total }
console-names-and-others =
    { $count ->
        [0] { $names }
        [one] { $names } and { $number } other
       *[other] { $names } and { $number } others
    }
console-more = More
console-actions = Actions
console-name = Name
console-edit = Edit
console-save = Save
console-show-all = Show all
console-never = Never
console-copy = Copy: { $name }
console-copied = Copied
console-not-copied = Not copied. Select the text.
console-email = Email
console-email-address = Email address
console-person = Person
console-group = Group
console-app = Application
console-status = Status
console-level = Level
console-required-level = Required level
console-strongest-method = Strongest method
console-who = Who
console-access = Access
console-type = Type
console-description = Description
console-details = Details
console-activity = Activity
console-all = All
console-export = Export
console-delete = Delete
console-check = Check
console-back-to = Back to { $name }
console-search-people = Name or email
console-open-audit-log = Open in the audit log
console-check-mail-server = Check the mail server
console-needs-email-code = Needs an email code first
console-needs-second-factor = Needs a second factor
console-needs-passkey = Needs a passkey
console-needs-authenticator = Needs an authenticator app
console-action-on = { $action }: { $name }

## Console: overview

console-overview-show-people = Show people
console-to-overview = Go to the overview
console-cannot-show = This page cannot be shown
console-finish-setting-up = Finish setting up
console-steps-done = { $done } of { $total } done
console-step-test-email = Send a test email
console-step-application = Add an application
console-step-administrator = Add a second administrator
console-step-backups = Schedule backups
console-hide-checklist = Hide the checklist
console-checklist-hidden = The checklist is now hidden for all administrators.
console-percent = { $percent }%
console-figure-active = Active people
    .invited =
        { $count ->
            [0] No open invitations
            [one] { $number } more invited
           *[other] { $number } more invited
        }
console-figure-passkey = Have a passkey
    .share =
        { $count ->
            [one] { $part } of { $number } person
           *[other] { $part } of { $number } people
        }
console-figure-sign-ins = Sign-ins in { $count } days
console-figure-passkey-applications =
    { $count ->
        [0] None needs a passkey
        [one] { $count } needs a passkey
       *[other] { $count } need a passkey
    }
console-sign-in-count =
    { $count ->
        [one] { $number } sign-in
       *[other] { $number } sign-ins
    }
console-failed-attempts =
    { $count ->
        [one] { $number } failed attempt
       *[other] { $number } failed attempts
    }
console-daily-sign-ins = Daily sign-ins
console-last-days = Last { $count } days
console-no-sign-ins = Nobody has signed in during this time
console-series-signed-in = Signed in
console-series-failed = Failed
console-show-table = Show as table
console-show-chart = Show as chart
console-day-utc = Day (UTC)
console-chart-summary = Bar chart by day. In total: { $sign_ins }, { $failures }.
console-enrolment = Enrolment
    .note =
        { $count ->
            [one] Strongest method of { $number } active person
           *[other] Strongest method of { $number } active people
        }
    .nobody = Nobody is active yet
    .passkey = Resists phishing
    .second-factor = App or hardware token
    .email = No second factor
console-health = Health
console-health-up = Working
console-health-store-down = Not responding
console-health-mail-down = Emails cannot be sent
console-health-storage = Storage
console-health-email = Email
    .none = None sent in 24 hours
console-health-audit-log = { $percent }% of its limit
console-health-backups = Backup
    .made-ago = Made { $ago }
    .made-on = Made on { $day }
    .none = None yet
    .unscheduled = Not scheduled
console-attention = Needs attention
    .none = Nothing needs attention
console-problem-store = Storage is not working
    .text = It may be full or read-only. The server’s log has the reason.
console-problem-mail = The mail server is not working
    .text = Sign-in codes and invitations are not being sent.
console-problem-sample-history = The sample company’s history is out of date
    .text = It ends on { $day }. A reset brings it up to today.
console-problem-rejected =
    { $count ->
        [one] An invitation was rejected
       *[other] { $number } invitations were rejected
    }
    .correct = Correct the address
    .reply = See the mail server’s reply
console-problem-not-enrolled =
    { $count ->
        [one] { $number } person has no second factor
       *[other] { $number } people have no second factor
    }
    .action = Send a reminder
console-problem-administrator = There is only one administrator
    .text = If they lose their key, only the command line can help.
    .choose = Choose another
    .unconfirmed = The role of { $name } needs a confirmed key.
    .confirm = Confirm a key
console-problem-backup = There is no backup yet
    .hours = The last backup is { $count } hours old
    .days = The last backup is { $count } days old
    .text = Search the server’s log for “backup failed”.
console-problem-audit-log = The audit log is near its limit
    .text = The oldest events are dropped at the limit. Raise audit.max_bytes to keep more.
    .redis = The oldest events are dropped at the limit. Raise the maxmemory of Redis to keep more.
    .action = Export events

## Console: people

console-people-status =
    .active = Active
    .invited = Invited
    .disabled = Disabled
    .not-enrolled = No second factor
    .has-role = Has a role
    .rejected = Invitation rejected
console-people-in-group = Group: { $name }
console-people-at-level = Level: { $name }
console-people-sort = Sort by name
    .address = Sort by email
    .status = Sort by status
    .level = Sort by level
    .last-sign-in = Sort by last sign-in
    .newest = Newest first
console-people-last-sign-in = Last sign-in
console-people-valid-until = Valid until { $day }
console-people-expired-on = Expired on { $day }
console-people-invitation-revoked = Revoked
console-people-invitation-not-sent = Not sent
console-people-total =
    { $count ->
        [one] { $number } person
       *[other] { $number } people
    }
console-people-range = { $first } to { $last } of { $count } people
console-people-none = No people yet
    .text = People appear here as soon as they are invited.
console-people-no-match = Nobody matches
    .button = Show everyone
console-people-actions-for = Actions for { $name }
console-people-open = Show details
console-people-selection = Selection
console-people-select = Select { $name }
console-people-select-all = Select all { $count }
console-people-selected = { $count } selected
console-people-clear-selection = Clear selection
console-bulk-add-group = Add to group
    .question =
        { $count ->
            [one] Add { $count } person to { $group }?
           *[other] Add { $count } people to { $group }?
        }
    .question-any =
        { $count ->
            [one] Add { $count } person to a group?
           *[other] Add { $count } people to a group?
        }
    .text = They get access to the applications that allow the group.
    .summary =
        { $count ->
            [one] { $count } person was added to { $group }.
           *[other] { $count } people were added to { $group }.
        }
    .result = Added
console-bulk-remove-group = Remove from group
    .question =
        { $count ->
            [one] Remove { $count } person from { $group }?
           *[other] Remove { $count } people from { $group }?
        }
    .question-any =
        { $count ->
            [one] Remove { $count } person from a group?
           *[other] Remove { $count } people from a group?
        }
    .text = They lose access to the applications that allow them only through this group.
    .summary =
        { $count ->
            [one] { $count } person was removed from { $group }.
           *[other] { $count } people were removed from { $group }.
        }
    .result = Removed
console-bulk-resend =
    .question =
        { $count ->
            [one] Resend the invitation to { $count } person?
           *[other] Resend the invitation to { $count } people?
        }
    .text = The new link is valid for { $days } days. Earlier links stop working.
    .summary =
        { $count ->
            [one] An invitation is on its way to { $count } person.
           *[other] An invitation is on its way to { $count } people.
        }
    .result = Invitation on its way
console-bulk-send =
    .question =
        { $count ->
            [one] Send an invitation to { $count } person?
           *[other] Send an invitation to { $count } people?
        }
    .text = Its link is valid for { $days } days.
console-bulk-revoke =
    .question =
        { $count ->
            [one] Revoke the invitation of { $count } person?
           *[other] Revoke the invitations of { $count } people?
        }
    .text = They lose their groups, and cannot sign in until they are invited again.
    .summary =
        { $count ->
            [one] The invitation of { $count } person was revoked.
           *[other] The invitations of { $count } people were revoked.
        }
    .result = Revoked
console-bulk-remind =
    .question =
        { $count ->
            [one] Remind { $count } person to add a second factor?
           *[other] Remind { $count } people to add a second factor?
        }
    .text = They get an email that asks them to add a passkey or an authenticator app.
    .summary =
        { $count ->
            [one] A reminder is on its way to { $count } person.
           *[other] A reminder is on its way to { $count } people.
        }
    .result = Reminder on its way
console-bulk-disable =
    .question =
        { $count ->
            [one] Disable { $count } person?
           *[other] Disable { $count } people?
        }
    .text = They are signed out and cannot sign in. Their app passwords, tokens and invitations stop working. Their methods and groups are kept, so you can enable them again.
    .summary =
        { $count ->
            [one] { $count } person was disabled.
           *[other] { $count } people were disabled.
        }
    .result = Disabled
console-bulk-choose-group = Choose a group
console-bulk-no-groups = Create a group first
console-bulk-affected = People affected
console-bulk-skipped =
    { $count ->
        [one] { $number } person skipped
       *[other] { $number } people skipped
    }
    .already-member = Already in the group.
    .not-member = Not in the group.
    .disabled = The account is disabled.
    .accepted = Has accepted the invitation.
    .revoked = The invitation was revoked.
    .own-account = This is your own account.
    .has-role = Has a role, so only an administrator can do this.
    .directory-group = The directory puts them in this group.
    .already-sent = Has been sent an invitation already.
    .not-sent = Has not been sent an invitation yet.
console-bulk-remaining = Still to follow: { $count }. You can continue with them after this step.
console-bulk-nothing-to-do = This would change nothing for these people.
console-bulk-nothing-changed = Nothing was changed.
console-bulk-nobody = Nobody is selected
    .text = Select people in the list, then choose an action
console-bulk-result = Result
console-bulk-back = Back to people
console-bulk-continue = Continue with the others
console-invite = Invite people
    .button = Send invitation
console-invite-name = Name (optional)
console-invite-user-name = User name (optional)
    .hint = It cannot be changed after the first sign-in. By default, it comes from the email address.
console-invite-language = Language of the email
console-invite-many = More than a few?
    .text = Invite everyone in a file at once. You see a preview first.
console-release = Release a reserved address
    .question = Did someone else have the address?
    .text = Former addresses stay reserved, so that nobody inherits their access.
    .warning = A new account can then have the address. Applications that identify people by their address may give it the data of the former owner.
    .done = { $address } was released.
console-import = Import CSV
    .preview = Preview
    .question =
        { $count ->
            [one] Invite { $number } person?
           *[other] Invite { $number } people?
        }
    .lede = Nothing has been saved or sent yet.
    .send =
        { $count ->
            [one] Send { $number } invitation
           *[other] Send { $number } invitations
        }
console-import-file = CSV file
    .hint = Up to { $count } people, saved as UTF-8.
console-import-groups = Groups for everyone in the file
console-import-format = What the file looks like
    .columns = The first line names the columns: “email”, and optionally “name” and “language”.
    .all-columns = The first line names the columns: “email”, and optionally “name”, “groups”, “username” and “language”.
    .exports = Exports from Google Workspace and Microsoft Entra work as they are.
console-import-nobody = Nobody to invite
    .button = Choose another file
console-import-counts = New: { $new }. Invited before: { $again }.
console-import-new = New
console-import-again = Invited before
console-import-external = Not at your organisation’s domains, so check the spelling: { $addresses }
console-import-new-groups = Groups that will be created
console-import-removed-groups = Groups that invited people will lose
console-import-ignored-columns = Ignored columns
console-import-already-invited =
    { $count ->
        [one] { $number } person has this invitation already.
       *[other] { $number } people have this invitation already.
    }
console-people-level-or-invitation = Level or invitation
console-people-add-administrator = To add an administrator, open a person and choose “More”, then “Grant role”. If the person is not listed, invite them first.
console-invite-person = Invite a person

## Console: a person

console-person-never-signed-in = Never signed in
console-person-last-active = Last active { $time }
console-person-details =
    .created = Created
    .inviter = Invited by
    .former-addresses = Former addresses
    .id = ID
console-person-no-groups = In no group
console-person-can-sign-in = { $name } can sign in.
    .passkey = They have a passkey.
    .key = They use an email code and a second factor.
    .second-factor = They have a second factor, but no passkey.
    .email = They have no second factor.
    .recovery-code = They have only recovery codes left.
    .trusted-browser = Only a trusted browser works.
    .recovery-link = Only the recovery link works.
console-person-may-have-trouble = { $name } may have trouble signing in.
    .works = What can still work: { $methods }.
console-person-cannot-sign-in = { $name } cannot sign in.
console-person-method = passkey
    .second-factor = email code with a second factor
    .recovery-code = recovery code
    .trusted-browser = trusted browser
    .email = email code
    .recovery-link = recovery link
    .invitation = invitation
console-reason-disabled = The account is disabled.
    .operator = An operator has disabled the account.
    .entry-disabled = The directory has disabled the account, because the entry is disabled or has expired. Enable the person there.
    .entry-missing = The directory has disabled the account, because the entry is gone. Restore it there, or unlink the account and then enable it.
console-reason-invited = The invitation is valid until { $time }.
console-reason-invitation-not-sent = No invitation has been sent yet.
console-reason-invitation-expired = The invitation has expired.
console-reason-invitation-revoked = The invitation was revoked.
console-reason-waits = After failed attempts, “{ $method }” is blocked until { $time }.
console-reason-application-waits = After wrong codes, { $name } refuses their codes until { $time }.
console-reason-application-locked = After { $count } wrong codes, { $name } is locked for them.
console-reason-locked = After { $count } failed attempts, “{ $method }” is locked.
console-reason-recovery-link-needed = No second factor is left that works, so they need a recovery link.
console-reason-recovery-link-issued = A recovery link is valid until { $time }.
console-reason-suspended = Methods are suspended after “This wasn’t me”. The person reviews them on their Security page.
console-reason-unsupported = This installation no longer supports “{ $method }”.
console-reason-damaged = The stored data of “{ $method }” is damaged. Remove this method.
console-reason-other-host = “{ $method }” works only at the portal’s former host, { $host }.
console-reason-cloned = A key was refused because there may be a copy of it. Replace the key.
console-reason-approved-key = Applications that need a passkey stay closed until a new key is added and approved.
console-reason-role-key = Their role works only once a key is confirmed for it.
console-reason-address-not-verified = An operator set this address. No application opens until the person enters an email code sent to it.
console-reason-second-factor = The portal requires a second factor, which they must add first.
console-reason-no-recovery-codes = All recovery codes are used.
console-reason-longer-codes = After many failed attempts, email codes have 8 digits.
console-reason-limit = Too many codes were requested for this address. A new browser gets none until { $time }.
    .portal = The portal has reached its hourly email limit. A new browser gets no code until { $time }.
    .browser = One of their browsers requested too many codes, and gets none until { $time }.
    .network = The network of their last sign-in requested too many codes. A new browser there gets none until { $time }.
console-reason-sessions = The network of their last sign-in started too many sessions, and must wait until { $time }.
console-reason-mail-down = No email can be sent, because the mail server is not working: { $reply }
console-reason-email-rejected = The mail server rejected the last email to this address: { $reply }
console-reason-email-delayed = The last email to this address could not be sent yet: { $reply }
console-reason-email-expired = The last email to this address could not be sent in time.
console-reason-store = Sign-ins can fail for everyone, because the store has a problem: { $problem }
console-person-methods = Sign-in methods
    .none = No second factor
console-person-assign-token = Assign hardware token
console-person-token = Hardware token { $serial }
    .waiting = Assigned, but not confirmed by the person yet
console-person-recovery-codes = Recovery codes
    .left = { $count } left
console-person-factor = Added on { $time }
    .provider = Claims to be from { $provider }
    .suspended = Suspended
    .not-approved = Not approved
    .confirmed = Confirmed for the role
    .not-confirmed = Not confirmed for the role
console-person-applications = Can open { $allowed } of { $total }
    .none = No applications yet
console-person-allowed = Allowed
    .public = Public
    .everyone = Allowed for everyone with an account
    .through = Allowed through { $group }
    .address = Allowed by email address
    .domain = Allowed through the domain { $domain }
console-person-refused = Not allowed
    .group = Not in { $group }
    .groups = Not in { $groups } or { $last }
    .no-rule = No rule covers the URL
    .disabled = Account disabled
console-person-needs =
    .factor-from = Needs a second factor from { $day }
    .passkey-from = Needs a passkey from { $day }
console-person-check-url = Check a URL
    .hint = Behind a reverse proxy, a path can have its own rule.
console-person-devices = Devices
    .none = Not signed in anywhere
console-person-programs = Access for programs
    .api-token = API token “{ $name }”
    .app-passwords = App passwords: { $count }
console-person-activity =
    .recent = Recent activity
    .none = No activity yet
    .hint = This is the person’s own activity log. Opened applications and changes to groups are in the audit log.
console-person-unlock = Unlock
    .done = The failed attempts of { $name } were reset.
console-person-remind = Send reminder
    .done = A reminder is on its way to { $address }.
console-person-resend = Resend invitation
    .done = A new invitation is on its way to { $address }.
console-person-send = Send invitation
    .done = An invitation is on its way to { $address }.
console-person-invite-again = Invite again
console-person-revoke-invitation = Revoke invitation
    .question = Revoke the invitation of { $name }?
    .text = Its link stops working. The person cannot sign in until they are invited again.
    .done = The invitation of { $name } was revoked.
console-person-remove-factor = Remove
    .question = Remove “{ $method }” from { $name }?
    .kept = They keep: { $methods }.
    .last-key = This is their last approved key. Applications that need a passkey stay closed until a new key is approved.
    .role = Their role stops working until another key is confirmed for it.
    .text = Sessions that used this method end, and no browser stays trusted. The person is told by email.
    .done = “{ $method }” was removed from { $name }.
console-person-only-factor = This is the only second factor of { $name }. Without it, they cannot sign in until you issue a recovery link.
    .with-codes = This is the only second factor of { $name }. Without it, they need a recovery code or a recovery link to sign in.
console-person-locked-out = Afterwards, { $name } cannot sign in until you issue a recovery link.
console-person-reset-factors = Remove all methods
    .question = Remove all sign-in methods of { $name }?
    .methods = This removes: { $methods }.
    .done = All sign-in methods of { $name } were removed.
console-person-access-ends = All sessions and app passwords end.
console-person-sign-out = Sign out
    .question = Sign { $name } out of { $device }?
    .text = The device was last used from { $network }. Its session ends, and it is not trusted any more.
    .applications = It loses access to { $names }.
    .done = The device of { $name } was signed out.
console-person-end-sessions = Sign out everywhere
    .question = Sign { $name } out everywhere?
    .text = All sessions end, and no browser stays trusted. Sign-in methods and app passwords keep working.
    .tokens = API tokens that are revoked
    .done = { $name } was signed out everywhere.
console-person-disable = Disable
    .question = Disable { $name }?
    .text = They cannot sign in any more. Their sessions, app passwords and API keys stop working at once.
    .invited = Their invitation is revoked.
    .kept = The account keeps its methods, groups and history, and you can enable it again. Its address cannot sign up again.
    .done = { $name } was disabled.
    .directory = The directory has disabled the account already. If you disable it too, it stays disabled when the directory enables the person again.
console-person-enable = Enable
    .question = Enable { $name }?
    .text = They can sign in again, and their API keys work again. Earlier sessions and app passwords stay ended.
    .invited = They have never signed in, so they then need a new invitation.
    .done = { $name } was enabled.
    .directory = The directory has disabled the account too, so it stays disabled until the directory enables the person.
    .done-still-disabled = { $name } stays disabled until the directory enables them.
console-person-delete = Delete account
    .question = Delete the account of { $name }?
    .warning = This cannot be undone. For someone who leaves, disable the account instead.
    .text = The account is deleted with its methods, groups and sessions, and its API keys are suspended. The audit log keeps its events.
    .done = The account of { $name } was deleted.
    .impossible = The account of { $name } cannot be deleted yet
console-from-directory = From the directory
console-person-directory = Directory
    .entry = Entry
    .id = Entry ID
    .enabled = Enabled
    .disabled = Disabled or expired
    .missing = Not found
    .groups = From the directory: { $names }
console-person-proposal = The directory has another address for this person: { $address }. It applies once they or an administrator confirm it.
    .review = Review address
    .question = Change the address of { $name }?
    .warning = People may be able to edit their own entry in the directory. Check with the person that this address is theirs.
    .new-address = The new address is { $address }.
    .second-factor = Signing in still needs their second factor.
    .no-second-factor = { $name } has no second factor, so whoever reads the new mailbox gets the account with its groups.
console-person-unlink = Unlink from the directory
    .question = Unlink { $name } from the directory?
    .warning = The directory will no longer disable this account when the person leaves.
    .text = The account keeps its name and its groups, and you manage them here from now on.
    .disabled = It stays disabled until you enable it.
    .entry = While the directory has an entry with this address, later runs can offer to link it again.
    .done = { $name } was unlinked from the directory.
console-person-own-account = This is your own account.
console-person-loses-applications = They lose access to { $names }.
console-person-loses-groups = They are removed from { $names }.
console-person-loses-api-tokens = { $count ->
            [one] Their API token is revoked.
           *[other] Their { $count } API tokens are revoked.
        }
console-person-loses-issued = The open invitations and recovery links that they issued stop working.
console-person-recovery = Issue recovery link
    .question = Issue a recovery link for { $name }?
    .warning = First verify who is asking, for example in a video call.
    .text = With the link and an email code, { $name } can sign in once and add a new method. That ends their other sessions and app passwords.
    .lost = Lost methods to remove
    .lost-hint = They stop working now, and so do the sessions that used them.
console-person-recovery-link = Recovery link
    .title = Pass this link on to { $name }
    .text = It works once, for { $hours } hours, and is not shown again. Do not send it to the account’s mailbox.
    .removed = Removed: { $methods }.
    .kept = No method was removed. The account still has: { $methods }. If one was lost, remove it on the person’s page, so that nobody else can use it.
console-person-edit = Edit details
console-person-set-name = Change name
    .hint = Without a name, the user name is shown.
    .done = The name is now { $name }.
    .removed = The name was removed.
console-person-set-address = Change email address
    .label = New email address
    .hint = This signs { $name } out everywhere and ends their app passwords. No application opens until they enter a code sent to the new address.
    .invited = An invitation that is still valid is sent to the new address, and its earlier link stops working.
    .done = The address of { $name } is now { $address }.
console-person-set-groups = Change groups
    .join = Add to
    .leave = Remove from
    .link = Change
    .hint = Groups decide which applications the person can open.
    .unchanged = The groups of { $name } are unchanged.
    .joined = { $name } was added to { $joined }.
    .left = { $name } was removed from { $left }.
    .both = { $name } was added to { $joined } and removed from { $left }.
    .directory-hint = Groups decide which applications the person can open. Those with a lock come from the directory. Change them there.
console-person-role = Role
    .none = None
    .help-desk = Invites, unlocks, recovers and disables people who have no role.
    .auditor = Reads everything, including the audit log, and changes nothing.
    .administrator = Can do everything, including granting roles.
console-person-grant-role = Grant role
    .change = Change role
    .key = Fingerprint of their key (optional)
    .hint = A role works only with a confirmed key. Ask the person to read its fingerprint to you, now or later.
    .replaces = A change to another role than administrator also ends the open invitations and recovery links that the person issued.
    .done = { $name } now has the role “{ $role }”.
console-person-revoke-role = Revoke role
    .question = Revoke the role of { $name }?
    .text = They lose access to the admin console.
    .done = The role of { $name } was revoked.
console-person-approve-key = Approve key
    .text = An approved key opens the applications that need a passkey.
    .with-role = An approved key opens the applications that need a passkey. It is also confirmed for the person’s role.
    .hint = Ask { $name } to read it to you. Their Security page shows it once they have added or verified the key.
    .done = The key of { $name } was approved.

## Console: email and settings

console-last-email = Last email
console-email-none = None recorded for this address.
console-email-send-test = Send test
console-email-sent-ago = Sent { $ago }
console-email-sent-on = Sent on { $day }
console-email-waiting = Waiting to be sent
console-email-rejected = Rejected: { $reply }
console-email-expired = Could not be sent
console-email-status = Accepted by the mail server
    .retrying = Not sent yet, trying again
    .rejected = Rejected by the mail server
console-email-kind = Notification
    .code = One-time code
    .invitation = Invitation
    .reminder = Reminder
    .api-key = API key
    .test = Test email
console-test-email-send = Send test email
console-test-email-sent = The mail server accepted a test email to { $address }. If it does not arrive, check the spam folder and the mail server’s log.
console-test-email-in-outbox = The test email is in the demo’s outbox.
console-settings-intro = To change a setting, edit the configuration file or its environment variable, and restart Postern.
console-settings-not-set = Not set
console-settings-yes = Yes
console-settings-no = No
console-settings-mail-server = Mail server
console-settings-demo-mail = None: the demo shows emails in its outbox
console-settings-last-sent = Last sent
console-settings-last-test = Test passed
console-settings-no-backups = No backups are scheduled. To schedule them, set backup.dir in the configuration to a directory that Postern can write to, and restart Postern.
console-settings-embedded-store = Embedded store
console-settings-portal = Portal
    .name = Name
    .origin = Address
    .support = Support contact
console-settings-email = Email
    .sender = Sender
    .limit = Rate limit
    .network-limit = Rate limit per network
    .per-hour = { $count } an hour
    .no-limit = None
console-settings-accounts = Accounts
    .sign-up = Who can sign up
    .open = Anyone
    .closed = Only invited people
    .listed = Invited people, and { $list }
    .domains = Email domains
    .address-change = Can change own address
    .deletion = Can delete own account
    .unused = Delete if unused
console-settings-sign-in = Sign-in
    .second-factor = Second factor required
    .idle = Idle timeout
    .lifetime = Longest session
    .trust = Trusted browsers
console-settings-history = Retention
    .activity = Account activity
    .audit-size = Audit log size limit
    .bytes = { $count } bytes
    .mebibytes = { $count } MiB
console-settings-features = Optional features
    .walkthrough = Walkthrough
    .vault = Vault
    .quorum = Quorum
    .clients = MFA API
    .off = Off
    .accounts = People with an account
    .everyone = Anyone

## Console: directory

console-directory = Directory
console-directory-none = No directory is connected
    .text = Postern can take people and groups from LDAP or Active Directory. Set ldap.url, ldap.base_dn, ldap.bind_dn and ldap.bind_password in the configuration, and restart Postern.
console-directory-action = Run now
    .test = Test connection
    .preview = Preview
console-directory-done = The run has changed nothing.
    .preview = The preview is ready. Nothing was changed.
    .changes =
        { $count ->
            [one] { $number } change was applied.
           *[other] { $number } changes were applied.
        }
console-directory-health = Not confirmed yet
    .failing = Failing
    .overdue = Overdue
console-directory-not-confirmed = Accounts do not follow the directory yet
    .text = Nothing changes until an administrator has previewed the first run and confirmed it.
console-directory-failing = Directory runs keep failing
    .text = Leavers keep their access until a run succeeds. Correct what the last runs report, and run again.
console-directory-overdue = The directory run is overdue
    .text = No run has begun for three intervals, so leavers may still have access. Run now, and search the server’s log for “directory”.
console-directory-first-run = This is the first run
    .text = Check these changes. Once they are confirmed, accounts follow the directory on schedule.
console-directory-empty = The directory returned nobody
    .text = This is almost always a mistake, so nobody was disabled. Check ldap.base_dn, ldap.user_filter, ldap.kind and what ldap.bind_dn may read.
console-directory-mass-change = Unusually many people would lose access
    .text = They keep it until an administrator confirms the changes. If it is a mistake, correct the directory, ldap.user_filter or ldap.groups.
console-directory-adoptions = Existing accounts match entries of the directory
    .text = Check that each entry is the same person. A linked account gets its entry’s name and groups, and is disabled with it.
console-directory-outdated = The confirmation was not applied
    .text = The directory or the accounts have changed since the preview. Check what is waiting now, and confirm again.
console-directory-link-outdated = The entry was not linked
    .text = The entry or the account has changed since the conflict was found. This page shows the current state.
console-directory-failed = The last run failed
    .test = The connection test failed
    .preview = The preview failed
console-directory-interrupted = The last run was interrupted
    .text = Postern stopped before it had finished. Run it again to see what is left.
console-directory-scheduled-run = A scheduled run is reading the directory
    .text = Reload this page to see its result.
console-directory-progress = In progress
    .reading = Reading the directory…
    .applied = Changes applied: { $done } of { $total }
    .hint = This page reloads until the run has ended. The run continues if you leave.
console-directory-connection = Connection
    .server = Server
    .interval = Interval
    .last-success = Last success
console-directory-next-run = Next run
    .due = due now
    .in = in { $duration }
console-directory-invitations = Invitations
    .on = Emailed to joiners
    .off = Not emailed
console-directory-test = Connection test
    .works = The connection works.
    .entries = Entries
    .with-id = With a stable ID
    .with-address = With an email address
    .disabled = Disabled or expired
    .groups =
        { $count ->
            [one] { $number } mapped group
           *[other] { $number } mapped groups
        }
    .members =
        { $count ->
            [one] { $number } member
           *[other] { $number } members
        }
console-directory-warning = The search found nobody. Check ldap.base_dn, ldap.user_filter and what ldap.bind_dn may read.
    .no-ids = No entry has a stable ID. Check ldap.kind, and that ldap.bind_dn may read entryUUID or objectGUID.
    .no-addresses = No entry has an email address. Check that ldap.bind_dn may read mail.
    .empty-groups = No members were found for { $names }. Check ldap.groups, and that ldap.bind_dn may read the members.
console-directory-waiting = Waiting for confirmation
    .reader = Only an administrator can confirm these changes.
console-directory-confirm =
    { $count ->
        [one] Apply { $number } change
       *[other] Apply { $number } changes
    }
    .disable =
        { $count ->
            [one] Disable { $number } account
           *[other] Disable { $number } accounts
        }
    .disable-and-more =
        { $count ->
            [one] Disable { $number } account and apply the rest
           *[other] Disable { $number } accounts and apply the rest
        }
    .groups =
        { $count ->
            [one] Take access away and apply { $number } change
           *[other] Take access away and apply { $number } changes
        }
    .adopt =
        { $count ->
            [one] Link { $number } account
           *[other] Link { $number } accounts
        }
console-directory-changes = Changes
    .preview = A run would change
    .applied = Changed by the last run
    .none = No account would change.
console-directory-count =
    { $count ->
        [one] { $number } update
       *[other] { $number } updates
    }
    .disable =
        { $count ->
            [one] { $number } leaver
           *[other] { $number } leavers
        }
    .adopt =
        { $count ->
            [one] { $number } link to an existing account
           *[other] { $number } links to existing accounts
        }
    .enable =
        { $count ->
            [one] { $number } returner
           *[other] { $number } returners
        }
    .create =
        { $count ->
            [one] { $number } joiner
           *[other] { $number } joiners
        }
console-directory-effect = Loses all access
    .missing = No longer found in the directory
    .disabled = Disabled in the directory
    .enabled = Enabled in the directory again
    .leaves = Leaves { $groups }
    .joins = Joins { $groups }
    .renamed = Gets this name
console-directory-proposed = The directory proposes { $address }
console-directory-new-groups = New groups: { $names }
console-directory-joiners = Each joiner gets an account, and an invitation by email.
    .not-emailed = Joiners get an account but no email, because ldap.invite is off. Their invitations can be sent from the list of people.
console-directory-more =
    { $count ->
        [one] And { $number } more.
       *[other] And { $number } more.
    }
    .command =
        { $count ->
            [one] And { $number } more: { $command }
           *[other] And { $number } more: { $command }
        }
console-directory-entries =
    { $count ->
        [one] { $number } entry
       *[other] { $number } entries
    }
console-directory-conflicts = Conflicts
console-directory-problems = Entries with problems
console-directory-proposals = Proposed addresses
    .text = An account keeps its address until its owner confirms the new one, or an administrator does on the person’s page.
console-directory-link = Link entry
    .question = Link this entry to { $address }?
    .entry = Entry
    .entry-name = Name in the entry
    .account = Account
    .account-name = Name of the account
    .new-account = A new account for { $address }
    .effect = From then on, the account gets the entry’s name and groups, and is disabled when the entry is disabled or removed.
console-directory-runs = Last runs
    .none = There has been no run yet.
    .by = by { $name }
    .run = Run
    .started = Started
    .result = Result
    .duration = Duration
    .no-changes = No changes
    .waiting =
        { $count ->
            [one] { $number } change waiting
           *[other] { $number } changes waiting
        }
    .repeated =
        { $count ->
            [one] and { $number } like it before
           *[other] and { $number } like it before
        }
console-directory-kind = Scheduled
    .preview = Preview
    .manual = Manual
    .confirmation = Confirmation
    .link = Link
console-directory-outcome = Completed
    .held = Held
    .outdated = Not applied
    .failed = Failed
    .interrupted = Interrupted
console-directory-attention = Open the directory
    .last-administrator = A leaver still has access
    .adoptions =
        { $count ->
            [one] { $number } account waits to be linked to the directory
           *[other] { $number } accounts wait to be linked to the directory
        }
    .conflicts =
        { $count ->
            [one] { $number } directory entry has a conflict
           *[other] { $number } directory entries have a conflict
        }
    .unlinked = Until an account is linked, it stays enabled when its owner leaves.

## Console: groups and pickers

console-no-groups = No groups yet
console-search-groups = Search groups
console-choose-from-groups = { $count ->
    [one] Show 1 more group
   *[other] Choose from { $number } groups
    }
console-picker-nobody = Nobody matches this search.
console-picker-first = Showing { $shown } of { $total }. Search to find the others.
console-groups-intro = Put people in a group, then let the group open applications.
console-no-matching-groups = No group matches this search.
console-group-description =
    .optional = Description (optional)
console-group-members = Members
console-group-member-count = { $count ->
        [one] { $number } member
       *[other] { $number } members
    }
console-group-no-members = This group has no members.
console-group-in-people = Show under People
console-group-no-applications = No applications
console-group-opens = Applications that it opens
console-group-opens-nothing = No application names this group. Access is set on each application’s page.
console-group-some-paths = Some paths
console-group-add-people = Add people
console-group-already-member = Member
console-group-continue = Continue
console-group-remove = Remove
    .described = Remove { $name } from the group
console-create-group = Create group
console-group-created = The group { $name } was created.
console-group-name-hint = Up to 32 letters from a to z, digits, dots, dashes and underscores. No spaces.
console-edit-group = Edit group
console-group-rename-warning = Applications see this name. If you change it, also change it in those that grant rights by it. Members and access rules in Postern are kept.
console-group-in-file = A configuration file names this group. To rename or delete it, change the file first.
console-group-mapped = Directory group
    .text = Its members join and leave this group with each run. Remove them in the directory. You can add other people here.
    .fixed = The directory fills this group. To rename or delete it, remove it from ldap.groups first.
console-group-saved = The group { $name } was saved.
console-group-renamed = The group { $old } was renamed to { $name }.
console-delete-group = Delete group
    .question = Delete the group { $name }?
    .impossible = The group { $name } cannot be deleted yet
    .unused = It has no members, and no application names it.
    .members = { $count ->
        [one] { $number } person loses this group:
       *[other] { $number } people lose this group:
    }
    .effect = Its members can still open the same applications, but lose any rights that an application grants by the group’s name. This cannot be undone.
console-group-more-members = { $count ->
        [one] and { $number } other
       *[other] and { $number } others
    }
console-group-in-use = These applications allow the group. Remove it from their rules first.
console-group-back = Back to the group
console-group-deleted = The group { $name } was deleted.

## Console: applications

console-app-openid = OpenID Connect
    .hint = The application has a setting for single sign-on, OIDC or OAuth.
console-app-proxy = Reverse proxy
    .hint = nginx, Caddy, Traefik or HAProxy checks each request. The application needs no change.
    .not-ready = This needs a public_origin with https, and the application’s domain in gate.cookie_domains. Change these settings, then restart Postern.
console-app-source =
    .config-file = Configuration file
    .rules-file = Rules file
console-app-none = No applications yet
    .text = Applications sign people in with OpenID Connect, are behind a reverse proxy, or ask for a code over RADIUS.
console-app-search = Search by name or address
console-app-no-match = Nothing matches
console-app-filter =
    .warnings = With warnings
console-app-warnings =
    { $count ->
        [one] { $count } warning
       *[other] { $count } warnings
    }
console-app-column =
    .address = Address
console-app-last-request = Last request
    .at = Last request: { $time }
console-app-no-request = No request yet
console-app-no-recent-request = No recent request
console-app-connected = Connected
console-app-connection = Connection
console-app-open = Open
console-app-edit = Edit settings
console-app-add = Add application
    .lede = How does it connect?
console-app-added-proxy = { $name } was added. It is protected once your proxy has the configuration below.
console-app-added-openid = { $name } was added. Enter these values in the application.
console-app-optional = { $label } (optional)
console-app-name-hint = People see it when they sign in.
console-app-description =
    .hint = Shown on the application’s tile.
console-app-start-page = Start page
    .hint = Where the tile leads. By default, the application’s first host.
console-app-hosts = Hosts
    .hint = One per line. A host that you remove allows nobody.
console-app-hosts-within = One per line, within { $domains }.
console-app-host-removed = { $host } allows nobody now.
console-app-redirect-uris = Redirect URIs
    .hint = One per line, exactly as the application sends it. It may call this its callback URL.
console-app-allow-http = Allow http on a private network
    .hint = Authorisation codes then travel unencrypted.
console-app-client-type =
    .confidential = Server
    .confidential-hint = Keeps a client secret. Right for most applications.
    .public = Browser or native app
    .public-hint = Has no secret, and uses PKCE.
console-app-post-logout-uris = Post-logout redirect URIs
    .hint = Where the application may send people after signing out, one per line.
console-app-backchannel-uri = Back-channel logout URI
    .hint = The application is told here when a session ends or loses its access.
console-app-algorithm = Signature of ID tokens
console-app-refresh-lifetime = Lifetime of refresh tokens
console-app-save = Save settings
console-app-saved = The settings were saved.
console-app-values = Values for the application
console-app-issuer = Issuer
console-app-discovery = Discovery URL
console-app-client-id = Client ID
console-app-scopes = Scopes
    .granted = Always granted scopes
console-app-endpoints = Endpoints
    .hint = For applications without discovery.
console-app-secret = Client secret
    .hidden = Shown only once.
    .none = None. The application must use PKCE.
    .once = Copy the secret now. It is not shown again.
console-app-done = Done
console-app-replace-secret = Replace secret
    .both = You get a new secret. The current one keeps working, so no sign-in fails.
    .then = Enter the new secret in the application, then remove the previous one here.
console-app-replace-secret-question = Replace the secret of { $name }?
console-app-secret-replaced = { $name } has a new secret. The previous one works until you remove it.
console-app-remove-secret = Remove previous secret
    .done = The previous secret was removed.
console-app-remove-secret-question = Remove the previous secret of { $name }?
console-app-remove-secret-text = It stops working at once. If { $name } still uses it, nobody can sign in there until it has the new one.
console-app-portal-address = Postern’s address
console-app-header =
    .id = Header with the person’s ID
    .email = Header with the person’s email address
console-app-configuration = Configuration to paste
    .nginx = Save this block as a new file. Enter the application’s own address and the paths of its certificate at the lines marked EDIT, then reload nginx.
    .caddy = Add this block to the end of your Caddyfile. Enter the application’s own address at the line marked EDIT, then reload Caddy.
    .files = The first lines of each file say where it goes, and what to add for each application.
console-app-omitted-hosts = This configuration does not cover { $hosts }. Edit the hosts in it before you use it.
console-app-no-trusted-proxies = Postern trusts no proxy yet, so it refuses every request to this application. Add the proxy’s IP address to trusted_proxies in the configuration, then restart Postern.
console-app-needs-plain-http = Postern terminates TLS itself, but the configuration for { $proxy } needs plain HTTP. Run Postern behind { $proxy }, or use nginx or Caddy.
console-app-proxy-checks = Before you rely on it
    .trusted = Postern answers only proxies whose IP address is in trusted_proxies.
    .http = The proxy reaches Postern over plain HTTP. Change Postern’s address if the proxy runs on another machine or in a container.
    .https = The proxy reaches Postern over HTTPS, and must trust the authority that issued Postern’s certificate.
    .direct = Make the application reachable only through the proxy. With direct access, anyone can pose as any person.
    .hosts = Serve it only on its own hosts, or the rules of another host can open it.
console-app-refusals = Recent refusals
    .none = No request was refused in the last 30 days.
console-app-reason =
    .not-admitted = Not allowed
    .fresh = Needs a recent verification
    .no-rule = No rule covers the request
    .ambiguous-path = The path is ambiguous
console-app-events = Latest events
console-app-nobody = Nobody is allowed
console-app-path-rules-differ = Path rules can allow other people.
console-app-check = Check access
    .lede = What happens if a person signs in with their strongest method.
    .url = URL
    .profile = Show person
    .invited = They have not accepted their invitation.
console-app-check-person = Check access: { $name }
console-app-can-open = { $name } can open it.
console-app-cannot-open-yet = { $name } cannot open it yet.
console-app-cannot-open = { $name } cannot open it.
console-app-claims = Claims
    .hint = What the application learns if it asks for all scopes.
console-app-delete = Delete application
    .tokens = Nobody can sign in to it any more, and its tokens stop working. Its own sessions go on until it ends them.
    .final = Its rules and settings cannot be brought back. Its events stay in the audit log.
console-app-delete-question = Delete { $name }?
console-app-delete-hosts = Your proxy will refuse every request to { $hosts }.
console-app-delete-app-passwords = App passwords for these hosts are not revoked. They also open an application that you add there later, if it admits their owner.
console-app-delete-people =
    { $count ->
        [one] { $number } person loses access
       *[other] { $number } people lose access
    }
console-app-deleted = { $name } was deleted.
console-app-request-refused = Request refused
console-app-invalid = Check “{ $label }”. { $expectation }
console-app-expects-uris = Start each with https://, and enter up to 10, without wildcard or fragment. http works on localhost, or with “{ $checkbox }”. A native app can use its own scheme.
console-app-expects-hosts = It takes 1 to 10 hosts such as wiki.example.org or https://wiki.example.org, without path, port or wildcard.

## Console: applications that use RADIUS

console-radius = RADIUS
    .hint = An SSH server, sudo or a VPN asks for a code from an authenticator app or a hardware token.
console-radius-clients = Source addresses
    .hint = The IP addresses or ranges from which the servers send their requests, one per line. Others get no answer.
console-radius-exception = Allow requests without Message-Authenticator
    .hint = Only for clients that cannot send it, such as pam_radius 2.0 in Debian 12. Without it, answers can be forged (BlastRADIUS), so keep such clients on a network that you trust.
console-radius-instructions = Link to instructions
    .hint = The tile leads to a page that says how to connect. That page shows this link and the description.
console-radius-level = Every sign-in takes a code from an authenticator app or a hardware token. RADIUS cannot require a passkey, because it carries only what people type.
console-radius-server = Server
    .port = UDP port
console-radius-secret = Shared secret
console-radius-pam-line = Line for pam_radius in { $file }
console-radius-checks =
    .pap = The client uses PAP, and sends the person’s user name or email address.
    .factor = The code is one factor. The server also checks another, such as an SSH key or a certificate.
    .network = Requests travel on a private network or through a tunnel, because RADIUS does not encrypt names.
    .fallback = You have another way into the server for when Postern cannot be reached.
console-radius-delete = Its servers get no answer any more, so nobody can sign in where they ask for a code. Open sessions go on.
console-radius-reason =
    .locked = Locked after too many wrong codes
    .wrong-code = Wrong code
    .replayed-code = The code was used before
    .throttled = Must wait after wrong codes
    .unknown-user = No account has this name
    .malformed = The packet is malformed
    .unsupported-request = Only Access-Request and Status-Server are answered. Turn off accounting in the client
    .missing-message-authenticator = The request has no Message-Authenticator. Update the client, or allow such requests in the settings
    .unsigned-request = Status-Server and requests with Proxy-State always need a Message-Authenticator
    .wrong-secret = The client has another secret
    .not-pap = CHAP, MS-CHAP and EAP cannot carry a code. Set the client to PAP
    .invalid-state = The prompt for the code had expired or was already answered

## Console: who may open an application

console-access-who-can-open = Who can open it
console-access-title = Who can open { $name }
console-access-initial-hint = You can add single people later.
console-access-admitted = { $count ->
    [0] No active person is allowed.
    [one] { $number } active person is allowed.
   *[other] { $number } active people are allowed.
    }
console-access-invited = { $count ->
    [one] { $number } invited person is not counted until they sign in.
   *[other] { $number } invited people are not counted until they sign in.
    }
console-access-everyone = Everyone with an account
console-access-domain = Everyone at { $domain }
console-access-nobody = Nobody
console-access-anyone = Anyone
    .hint = Public, without a sign-in.
console-access-add-person = Add a person
console-access-search = Name, email address or domain
console-access-found = People who match “{ $search }”
console-access-whole-domain = Whole domain
console-access-chosen = Already chosen
console-access-level =
    .email = No second factor.
    .second-factor = Also an app or token.
    .passkey = Resists phishing.
console-access-can-meet =
    { $count ->
        [one] { $number } of { $total } can meet this.
       *[other] { $number } of { $total } can meet this.
    }
console-access-portal-minimum = The portal itself requires a second factor.
console-access-fresh = Ask to verify again
    .never = Not during a session
console-access-after = Every { $age }
console-access-within = verified within { $age }
console-access-rules = Path rules
    .hint = The first rule that matches applies.
console-access-path = Path
    .hint = Such as /admin. The rule also covers everything below it.
console-access-all-paths = All paths
console-access-other-paths = All other paths
console-access-no-sign-in = No sign-in
console-access-add-rule = Add rule
console-access-new-rule = Add a path rule
console-access-edit-rule = Edit the rule for { $path }
console-access-remove-rule = Remove rule
console-access-admits-chosen = Chosen people
    .hint = Only those selected below.
console-access-same = Same as { $name }
    .hint = Also when that changes.
console-access-groups-and-people = Groups and people
    .hint = Only for “Chosen people”.
console-access-methods = HTTP methods
    .hint = If none is selected, the rule covers all.
console-access-position = Position
console-access-position-before = Before { $path }
console-access-position-last = Last
console-access-invalid-path = Enter a path that begins with a slash, such as /admin. Wildcards and escapes are not supported.
console-access-contradiction = The choices contradict each other. Select groups and people only with “Chosen people”. A path for anyone has no level or verification of its own.
console-access-too-many = Select up to { $count } groups, people and valid domains.
console-access-invalid-date = Enter a start date in the future, or choose “Now”.
console-access-review = Review changes
    .hint = You will see who is affected before anything is saved.
console-access-not-saved = Nothing has been saved yet.
console-access-unchanged = These are already the saved settings
console-access-ask-level = { $level ->
    [3] Require a passkey for { $name }?
   *[other] Require a second factor for { $name }?
    }
console-access-ask-change = Change access to { $name }?
console-access-ask-rule = Save the rule for { $path }?
console-access-ask-remove = Remove the rule for { $path }?
console-access-ask-cancel = Cancel the stricter level for { $name }?
console-access-require = { $level ->
    [3] Require a passkey
   *[other] Require a second factor
    }
console-access-save = Save changes
console-access-keep-level = Keep the current level
console-access-becomes = changes to
console-access-becomes-public = Anyone will be able to open { $url } without signing in.
console-access-weaker-proof = This lowers the protection: a weaker or older sign-in will be enough.
console-access-rules-after = Path rules after this change
console-access-others-at-once = This applies at once. Only the level can start later.
console-access-cancelled = No longer planned
console-access-readiness =
    { $count ->
        [0] { $number } of { $total } can meet this today
       *[other] { $number } of { $total } people can meet this today
    }
console-access-would-be-asked = { $level ->
    [3] { $count } would be asked to add a passkey.
   *[other] { $count } would be asked to add a second factor.
    }
console-access-ready = Ready
console-access-not-ready = Not ready
console-access-lose = People who lose access
console-access-gain = People who gain access
console-access-lacking = { $level ->
    [3] People without a passkey
   *[other] People without a second factor
    }
console-access-email-code = People who may be asked for an email code
console-access-nobody-affected = Nobody gains or loses access
    .text = Nobody has to add a sign-in method because of this change.
console-access-last-active = Last active
console-access-first-of = First { $shown } of { $total }
console-access-weaker-paths = These paths keep a weaker rule of their own: { $paths }
console-access-stronger-proof = App passwords and tokens that do not meet the new rule will stop working.
console-access-at-once = This change applies at once
console-access-when = When should it start?
console-access-on-date = On a date
console-access-date = Start date (00:00 UTC)
console-access-until-then = { $level ->
    [3] Until then, people without a passkey are asked to add one, and can skip it.
   *[other] Until then, people without a second factor are asked to add one, and can skip it.
    }
console-access-now = Now
console-access-from-now = { $level ->
    [3] Nobody can open { $name } without a passkey.
   *[other] Nobody can open { $name } without a second factor.
    }
console-access-remind = { $count ->
    [one] Email the person who is not ready
   *[other] Email the { $number } people who are not ready
    }
console-access-remind-first = Email the first { $count } people who are not ready
console-access-announced = { $level ->
    [3] { $name } needs a passkey from { $day }.
   *[other] { $name } needs a second factor from { $day }.
    }
console-access-change-date = Change date
console-access-cancel-level = Cancel this change
console-access-required = { $level ->
    [3] { $name } now needs a passkey.
   *[other] { $name } now needs a second factor.
    }
console-access-changed = Access to { $name } was changed.
console-access-rule-saved = The rule was saved.
console-access-rule-removed = The rule was removed.
console-access-level-cancelled = The stricter level was cancelled.
console-access-reminded = { $count ->
    [one] { $number } person gets a reminder.
   *[other] { $number } people get a reminder.
    }
console-access-not-reminded = { $count ->
    [one] { $number } person could not be reminded.
   *[other] { $number } people could not be reminded.
    }

## Console: audit log

console-audit-today = Today, { $day }
console-audit-yesterday = Yesterday, { $day }
console-audit-utc = Times in UTC
console-audit-times = { $count } times
console-audit-time = Time
console-audit-actor = By
console-audit-subject = Account
console-audit-level = Level of the session
console-audit-recorded-name = Name at the time
console-audit-network = Network
console-audit-event = Event
console-audit-request = Request ID
console-audit-no-events = No recent events
console-audit-no-match = No events match these filters
console-audit-no-match-yet = Nothing found so far
console-audit-search = Search events
console-audit-period = Period
console-audit-kind = Kind of event
console-audit-any-time = Any time
console-audit-any-person = Anyone
console-audit-any-application = Any application
console-audit-any-kind = Any event
console-audit-search-for-others = To find someone else, search for their name
console-audit-period-today = Today
console-audit-period-week = Last 7 days
console-audit-period-30-days = Last 30 days
console-audit-period-this-month = This month
console-audit-period-last-month = Last month
console-audit-period-dates = Choose dates
console-audit-since = First day (UTC)
console-audit-until = Last day (UTC)
console-audit-kind-opened = Applications opened
console-audit-kind-sign-ins = Sign-ins
console-audit-kind-failures = Failed attempts
console-audit-kind-warnings = Security warnings
console-audit-kind-sessions = Sessions
console-audit-kind-accounts = Accounts and invitations
console-audit-kind-groups = Groups and roles
console-audit-kind-settings = Application settings
console-audit-kind-api = API tokens and keys
console-audit-kind-system = System
console-audit-apply = Apply
console-audit-clear = Clear filters
console-audit-export-hint = All events that match the filters
console-audit-verify = Verify now
console-audit-intact = The audit log is intact. Events checked: { $count }.
console-audit-older = Older events
console-audit-search-older = Search older events
console-audit-searched-back = Searched back to { $time }.
console-audit-end = There are no older events that match.
console-event-account-created = { $subject } signed in for the first time.
console-event-account-deleted = { $actor } deleted the account of { $subject }.
console-event-own-account-deleted = { $actor } deleted their account.
console-event-account-disabled = { $actor } disabled the account of { $subject }.
console-event-account-enabled = { $actor } enabled the account of { $subject }.
console-event-account-exported = { $actor } exported their data.
console-event-account-renamed = { $actor } changed the name of { $subject }.
console-event-own-account-renamed = { $actor } changed their name.
console-event-account-reported = Someone chose “This wasn’t me” in an email to { $subject }.
console-event-account-unlocked = { $actor } unlocked the account of { $subject }.
console-event-address-changed = { $actor } changed the email address of { $subject } to { $address }.
console-event-own-address-changed = { $actor } changed their email address to { $address }.
console-event-address-released = { $actor } released the former address { $address }.
console-event-address-restored = { $subject } restored the address { $address }.
console-event-admin-token-created = { $actor } created the API token { $name }.
console-event-admin-token-revoked = { $actor } revoked the API token { $name }.
console-event-api-key-activated = The API key { $name } of { $address } was activated.
console-event-api-key-deleted = { $actor } deleted the API key { $name } of { $address }.
console-event-api-key-disabled = { $actor } disabled the API key { $name } of { $address }.
console-event-api-key-resumed = { $actor } resumed the API key { $name } of { $address }.
console-event-api-key-rotated = The API key { $name } of { $address } was replaced.
console-event-app-password-created = { $actor } created the app password { $name }.
console-event-app-password-removed = { $actor } removed the app password { $name }.
console-event-application-changed = { $actor } changed the settings of { $application }.
console-event-application-level-changed = { $actor } set the level of { $application } to { $level }.
console-event-application-opened = { $actor } opened { $application }.
console-event-application-opened-with-password = { $actor } opened { $application } with an app password.
console-event-application-opened-by-radius = { $actor } signed in to { $application } with { $method }.
console-event-application-locked = { $application } was locked for { $subject } after too many wrong codes.
console-event-application-unlocked = { $actor } unlocked their access to { $application }.
console-event-application-registered = { $actor } added the application { $application }.
console-event-application-removed = { $actor } deleted the application { $application }.
console-event-file-application-changed = The settings of { $application } were changed in a configuration file.
console-event-file-application-registered = The application { $application } was added to a configuration file.
console-event-file-application-removed = The application { $application } was removed from a configuration file.
console-event-secret-removed = { $actor } removed the previous client secret of { $application }.
console-event-secret-replaced = { $actor } replaced the client secret of { $application }.
console-event-events-expired = Events were deleted from the audit log at the end of their retention period.
console-event-events-dropped = Old events were deleted from the audit log for lack of space.
console-event-sample-reset = The sample company was reset, and its history was deleted from the audit log.
console-event-audit-exported = { $actor } exported events from the audit log.
console-event-command-run = { $actor } ran the command { $name }.
console-event-factor-added = { $actor } added the sign-in method { $name }.
console-event-factor-anomaly = A key of { $subject } can now be synced, or its signature counter did not increase.
console-event-factor-approved = { $actor } approved a key of { $subject } ({ $name }).
console-event-own-factor-approved = { $actor } approved one of their keys ({ $name }).
console-event-factor-cloned = A key of { $subject } ({ $name }) was refused, because there may be a copy of it.
console-event-factor-locked = Signing in as { $subject } with { $method } was locked after too many failed attempts.
console-event-factor-removed = { $actor } removed the sign-in method { $name } of { $subject }.
console-event-own-factor-removed = { $actor } removed their sign-in method { $name }.
console-event-factor-renamed = { $actor } renamed a sign-in method to { $name }.
console-event-factor-throttled = Signing in as { $subject } with { $method } was slowed down after several failed attempts.
console-event-factor-verified = { $actor } confirmed their identity with { $method }.
console-event-factors-reset = { $actor } removed all sign-in methods of { $subject }.
console-event-group-changed = { $actor } changed the group { $name }.
console-event-group-renamed = { $actor } renamed the group { $old } to { $new }.
console-event-group-created = { $actor } created the group { $name }.
console-event-group-deleted = { $actor } deleted the group { $name }.
console-event-group-joined = { $actor } added { $subject } to the group { $name }.
console-event-group-left = { $actor } removed { $subject } from the group { $name }.
console-event-token-assigned = { $actor } assigned the hardware token { $name } to { $subject }.
console-event-token-deleted = { $actor } deleted the hardware token { $name }.
console-event-token-imported = { $actor } imported the hardware token { $name }.
console-event-token-withdrawn = { $actor } took back the hardware token { $name } from { $subject }.
console-event-invitation-revoked = { $actor } revoked the invitation of { $subject }.
console-event-invitation-sent = { $actor } invited { $subject }.
console-event-log-level-changed = { $actor } set the log level to { $name }.
console-event-operator-refused = { $actor } tried an administrative action without permission.
console-event-quorum-code-shown = A code of the quorum { $name } was shown.
console-event-quorum-dealt = The shares of the quorum { $name } were created.
console-event-quorum-redealt = The shares of the quorum { $name } were replaced.
console-event-quorum-requested = Someone asked the quorum { $name } for approval.
console-event-codes-renewed = { $actor } created new recovery codes.
console-event-recovery-link-issued = { $actor } issued a recovery link for { $subject }.
console-event-recovery-link-redeemed = { $subject } signed in with a recovery link.
console-event-refresh-token-reused = A refresh token of { $subject } for { $application } was used twice, and was revoked.
console-event-reminder-sent = { $actor } reminded { $subject } to add a sign-in method.
console-event-role-granted = { $actor } granted { $subject } the role { $role }.
console-event-role-key-confirmed = { $actor } confirmed a key for the role of { $subject }.
console-event-role-revoked = { $actor } revoked the role { $role } of { $subject }.
console-event-sessions-ended = { $actor } ended sessions of { $subject }.
console-event-own-sessions-ended = { $actor } ended sessions on their devices.
console-event-sign-in-failed = An attempt to sign in as { $subject } with { $method } failed.
console-event-sign-in-failed-at = An attempt to sign in to { $application } as { $subject } failed.
console-event-sign-in-failed-somehow = An attempt to sign in as { $subject } failed.
console-event-sign-in-failed-unknown = An attempt to sign in failed, for no known account.
console-event-signed-in = { $subject } signed in with { $method }.
console-event-signed-out = { $subject } signed out.
console-event-signed-out-by-application = { $subject } signed out from { $application }.
console-event-trust-revoked = { $actor } stopped trusting a browser.
console-event-setup-link-issued = { $actor } created a set-up link.
console-event-setup-link-redeemed = { $subject } used the set-up link.
console-event-signing-keys-rotated = { $actor } rotated the signing keys.
console-event-store-restored = { $actor } restored a backup.
console-event-store-upgraded = The data was upgraded from an earlier version.
console-event-address-proposed = { $actor } proposed the address { $address } for { $subject }.
console-event-directory-account-added = { $actor } added an account for { $subject }.
console-event-directory-confirmed = { $actor } confirmed changes from the directory.
console-event-directory-linked = { $actor } linked { $subject } to the entry { $name }.
console-event-directory-unlinked = { $actor } unlinked { $subject } from the directory.
console-event-by-directory = The directory
console-event-by-command = { $name } (command line)
console-event-by-demo = The demo’s administrator
console-event-by-password = Someone with the admin password
console-event-by-someone = Someone
console-event-unknown = (unknown)
console-event-with-email = an email code
console-event-with-app = an authenticator app
console-event-with-token = a hardware token
console-event-with-passkey = a passkey
console-event-with-recovery-code = a recovery code
console-event-with-other = another method
console-event-test-email-sent = { $actor } sent a test email to { $address }.

## Console: hardware tokens and API tokens

console-no-tokens = No hardware tokens yet
    .text = A token shows one-time codes, for people without a phone or a passkey. Tokens are imported from their vendor’s key file.
console-search-tokens = Search by serial number
console-no-matching-tokens = No token matches.
console-token-count = { $count ->
        [one] { $count } token
       *[other] { $count } tokens
    }
    .page = { $count ->
        [one] { $count } token on this page
       *[other] { $count } tokens on this page
    }
console-token-assigned = Assigned
console-token-unassigned = Not assigned
console-token-in-use = In use
console-token-unconfirmed = Not confirmed yet
console-token-serial = Serial number
console-token-assignee = Assigned to
console-token-seed = Seed
console-token-seed-encoding = Encoding of the seed
console-token-hex = Hexadecimal
console-token-totp = TOTP, every { $seconds } seconds
console-token-hotp = HOTP, counter-based
console-token-algorithm = Algorithm
console-token-digits = Digits
console-key-file = PSKC or CSV file
    .hint = CSV columns: “serial”, “seed” (hexadecimal), “type”, “digits”, “period”, “counter”. Files from Microsoft Entra, privacyIDEA and Yubico work too.
console-key-file-password = Password (optional)
    .hint = For an encrypted file: its password, or its transport key in hexadecimal digits.
console-token-seed-hint = The secret key from the vendor. It is never shown again.
console-token-seed-invalid = Enter the seed again, and check its encoding: one with only 0–9 and A–F is usually hexadecimal. A seed has 16 to 64 bytes.
console-import-tokens = Import key file
    .submit = Import tokens
console-add-token = Add token
    .done = Token { $serial } was added.
    .known = Token { $serial } is in the list already, and was left as it is.
console-assign-token = Assign token
    .short = Assign
    .text = The token works once the person has signed in and confirmed it with two codes.
    .done = Token { $serial } was assigned to { $name }, who now has to confirm it.
console-choose-token = Choose a token
console-no-free-tokens = No token is available
    .text = A token has to be imported, or taken back from someone, before it can be assigned.
console-take-back-token = Take back
    .submit = Take back token
    .question = Take back token { $serial }?
    .confirmed = This person can no longer sign in with the token, and the sessions that it has verified end. You can then assign it to someone else.
    .unconfirmed = This person has not confirmed the token, so they sign in as before. You can then assign it to someone else.
    .only = It is their only second factor. They will need a recovery link to sign in again.
    .done = Token { $serial } was taken back from { $name }.
console-delete-token = Delete token
    .question = Delete token { $serial }?
    .text = Nobody has this token. It is deleted together with its seed.
    .used = It has been used, so it can never be imported again: its old codes would work a second time.
    .done = Token { $serial } was deleted.
console-no-api-tokens = You have no API tokens
console-api-tokens-own = These are your own tokens. They can never do more than your role allows.
console-api-reference = API reference
console-api-tokens-intro = A token lets a program use the admin API in your name. It can never do more than your role allows.
console-api-tokens-demo = API tokens belong to an account with a role. The demo administrator has no account.
console-api-token = API token
console-create-api-token = Create token
console-api-token-scopes = Scopes
console-api-token-scopes-hint = Choose at least one.
console-api-token-lifetime = Lifetime
console-api-token-days = { $count } days
console-api-token-created = Save this API token
    .text = It is not shown again. Send it as a bearer token in the Authorization header.
console-scope-read = Read people, groups, applications and hardware tokens
console-scope-support = Invite, unlock, recover, disable and enable people, and assign hardware tokens
console-scope-manage = Change applications, groups, addresses and user names, delete accounts, and import hardware tokens
console-scope-roles = Revoke roles, and change accounts that have one. A token cannot grant a role.
console-scope-audit = Read, export and verify the audit log
console-api-token-valid-until = Valid until
console-api-token-expired = Expired
console-api-token-name-hint = The program that will use it. The audit log shows this name.
console-api-token-saved = I have saved it
console-revoke-api-token = Revoke token
    .short = Revoke
    .question = Revoke the token “{ $name }”?
    .text = Programs that use this token lose these scopes at once. This cannot be undone.
    .done = The token “{ $name }” was revoked.
