## Page layout

layout-sign-out = Sign out

## Walkthrough

walkthrough-title = Walkthrough
walkthrough-company = To see Postern at work in a sample company, { $employee } or { $console }.
    .employee = sign in as an employee
    .console = open the admin console
walkthrough-company-wait = The first visit takes a few seconds.

## Walkthrough: results

results-company = Next, see Postern in a company
    .text = { $company } is a made-up company with { $count } employees.

## Sample company

sample-company-employee = Sign in as an employee
    .text = Open several applications with one sign-in.
sample-company-console = Open the admin console
    .text = Manage { $count } people, their groups and their applications.
sample-company-intro = A sample company that uses Postern.
sample-company-try = What to try
    .wiki = Open Wiki as { $name }. You are not asked to sign in again.
    .payroll = Open Payroll. It lets you in only if you have used a second factor in the last few minutes.
    .banking = Open Banking. It needs a passkey.
    .console = Open the admin console and remove { $name } from the group finance. Payroll then refuses her.
    .invite = In the admin console, invite somebody under “People”. Then open the demo’s outbox, where its emails appear, and accept the invitation as that person.
    .button = Open Wiki
sample-company-data = Sample data
    .text = The people, groups and applications are made up, and so is their month of history. Once this sample data has been created, the database can only be used for the demo. A real portal needs a new database.
sample-company-created = The sample data was created on { $day }.
sample-company-reset = Reset the sample company
    .question = Reset the sample company?
    .text = The sample company is created afresh, with a month of history up to today. This takes a few seconds.
    .removed = The sample people, groups and applications are deleted, together with their made-up history and any changes that you made to them.
    .kept = The accounts, groups and applications that you added yourself are kept, and so are any sample groups that they use. Your own actions stay in the audit log.
sample-company-was-reset = The sample company was reset
    .text = Its history now ends today.
sample-company-busy = The sample company is busy
    .text = The sample company is being created, or someone else is signing in to it. Try again in a moment.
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
    .walkthrough = This ends your walkthrough, and deletes the sign-in methods that you set up in it. To keep those methods, save them to an account first.
    .account = This ends your session as { $address }. Your account stays as it is, and you can sign in to it again.
    .button = Sign in as { $name }
    .save = Save to an account
sample-company-leave = Start the walkthrough?
    .text = You are signed in as { $name }, the sample employee. Starting the walkthrough signs you out, so that what you try in the walkthrough does not change her account.
    .caption = This signs you out as { $name }.
    .button = Start the walkthrough

## Sample applications

sample-application-signed-out = You are not signed in here
    .text = This sample application signs you in with OpenID Connect.
sample-application-sign-in = Sign in with OpenID Connect
sample-application-hello = Hello, { $name }
sample-application-level = You signed in at level { $level } ({ $name }).
sample-application-happened = What happened
sample-application-empty = Postern has signed you in with OpenID Connect. This sample application has no content of its own.
sample-application-claims = What the ID token says
sample-application-step-up = Before a sensitive action, an application can ask for a higher level of sign-in. Postern then asks you to use a stronger sign-in method, or to add one if you have none.
sample-application-ask = Ask for level { $level }
sample-application-again = Ask to verify again
sample-wiki-first-week = Your first week
    .text = Whom to meet, where to sit, and how to set up your laptop.
sample-wiki-travel = Travel and expenses
    .text = Travel by train where you can, and hand in receipts within a month.
sample-wiki-remote = Working from home
    .text = Core hours, equipment and team days.
sample-wiki-explanation = The wiki asked Postern who you are, so you did not have to sign in to the wiki separately. The Payroll application has stricter rules.
    .button = Open Payroll
sample-payroll = This month’s pay run
    .gross = Gross salaries
    .deductions = Taxes and contributions
    .net = To be paid
    .amount = €{ $amount }
sample-payroll-explanation = Only members of the group “finance” can open Payroll, and only if they have used a second factor in the last 5 minutes. This applies even to people who stay signed in. Administrators set these rules in the admin console.
sample-banking-explanation = Banking needs a passkey. A code is not enough, because a fake site could trick you into typing the code and then use it on the real site.

## Console: frame and components

console-your-applications = Your applications
console-cancel = Cancel
