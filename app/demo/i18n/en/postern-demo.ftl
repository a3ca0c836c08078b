## Page layout

layout-sign-out = Sign out

## Factors

factor-list = Methods
factor-skipped = Skipped

## Session

session-label = Your session

## Home page

home-title = Home

## Walkthrough

walkthrough-title = Walkthrough
walkthrough-heading = Four ways to prove it’s you
walkthrough-intro = Try each kind of second factor in this browser. What you set up here is deleted after 60 minutes.
walkthrough-intro-account = These are the second factors for your account. What you add here is saved to your account.
walkthrough-heading-verified = All four methods work
walkthrough-intro-verified = You’ve tried every method. You can use each one again until the session ends.
walkthrough-keep = Save to an account
walkthrough-keep-text = Otherwise, everything is deleted when the session ends.
walkthrough-intro-demo = Postern is a self-hosted portal that gives all your applications single sign-on, with passkeys and second factors.
walkthrough-start = Start the walkthrough
    .text = Try all four in a 60-minute session.
walkthrough-progress = Methods verified: { $verified } of { $total }
walkthrough-company = Or look around { $company }, a sample company
walkthrough-company-wait = The first visit takes a few seconds.

## Walkthrough: results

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
results-company = Next, see it in a company
    .text = { $company } is a sample with { $count } people.
results-install = On your own server.

## Walkthrough: comparison of factors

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
    .theft = A separate key is not on the phone. For a passkey, you depend on the phone’s lock.
    .mailbox = Nothing is sent by email.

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
demo-outbox-console = Your own emails, and the latest ones from the admin console. The demo shows them here instead of sending them.
    .empty = Invite somebody in the admin console, and the invitation appears here.
demo-outbox-sent = To { $to }, at { $time }
demo-outbox-go = Go to the email code page
demo-outbox-back = Back to the email code page

## Demo authenticator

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

## Sample company

sample-company-employee = Sign in as an employee
    .text = Open several applications with one sign-in.
sample-company-console = Open the admin console
    .text = Manage { $count } people, their groups and their applications.
sample-company-intro = A sample company that uses Postern. See it as an employee does, or as its administrator.
sample-company-try = What to try
    .wiki = Sign in as { $name } and open Wiki. You are not asked to sign in again.
    .payroll = Open Payroll. It needs a recent second factor, such as a code from her hardware token.
    .banking = Open Banking. It accepts no code, so you use her demo key, a simulated passkey.
    .console = Open the admin console and remove { $name } from the group finance. Payroll then refuses her.
    .invite = Invite somebody under People. Then open the outbox and accept the invitation as that person.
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
sample-company-no-proxy = This sample application cannot be opened
    .text = It needs a reverse proxy, which the demo does not have. The admin console shows its rules and the proxy’s configuration.
sample-company-switch = Sign in as { $name }?
    .walkthrough = This ends your walkthrough and deletes the factors that you have set up in it. To keep them, save them to an account first.
    .account = This ends your session as { $address }. Your account stays as it is, and you can sign in to it again.
    .button = Sign in as { $name }
    .save = Save to an account
sample-company-leave = Start the walkthrough?
    .text = You are signed in as { $name }. The walkthrough signs you out and uses a session of your own, so her account stays as it is.
    .caption = This signs you out as { $name }.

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
sample-banking-explanation = Banking needs level 3, which only a passkey or a security key gives. A code is not enough, because a fake site could pass it on.

## Console: frame and components

console-your-applications = Your applications
console-cancel = Cancel
