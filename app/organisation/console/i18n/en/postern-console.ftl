## Page layout

layout-demo = Demo

## Durations

# Scripts that count down use the form for 1 and the default form of seconds and minutes.
duration-seconds =
    { $count ->
        [one] { $count } second
       *[other] { $count } seconds
    }

## Sample company

console-reset-sample-company = Reset the sample company

## Step-up

step-up-confirmed = Identity confirmed.
    .text = You will not be asked again for 10 minutes. You can now finish what you started.

## Account recovery

recovery-approval-code = Approval code:
recovery-release = Release address

## Account

account-last-active = Active { $time }
account-stays-signed-in = Stays signed in until { $time }

## App password

app-password-valid-until = Valid until { $time }

## Organisations: what people see

console-trial = Nothing has been saved yet.
    .added = Added:
    .device = Device
    .all-devices = All devices
    .admin-tokens = Admin tokens that will be revoked
    .also = Also
    .rule = Path rule { $number }
    .scopes = Scopes
    .message-authenticator = Requires Message-Authenticator
    .new-icon = The uploaded picture
    .no-icon = None
    .claim = Custom claim { $number }
account-user-name = User name

## Imported files. Names of columns and fields are not translated.

import-more-entries = and { $count } more

## Admin console

admin-title = Administration
admin-no-access = You do not have access to this page
    .text = This page is only for people whose administrative role allows it. If you need such a role, contact { $contact }.
admin-key-needed = Your role needs a console passkey
    .text = The admin console opens only with a passkey that an administrator has confirmed for it. Add a passkey, or verify one that you already have, to see its approval code. Then read that code to an administrator.
    .button = Add or verify a passkey
admin-demo = Try the admin console
    .text = In the demo, anyone can be the administrator.
    .button = Open as demo administrator
admin-done = Done
admin-refused = That did not work
admin-approval-code = Approval code
admin-invited = An invitation is on its way to { $address }.
    .demo = The invitation to { $address } is in the demo’s outbox. You can accept it there.
    .held = This portal sends no emails, so the invitation to { $address } is held on the server. To get the invitation link, run “postern mail show { $argument }” on the server.
console-invitations-held = This portal sends no emails, so the invitations are held on the server. To get somebody’s invitation link, run “postern mail show” with their email address on the server.
admin-refusal-no-account = There is no such account.

## OpenID Connect: what admins see

application-radius-client-taken = The source address { $client } belongs to the application { $name }.
admin-application-read-only = This application is defined in a configuration file or by the demo, and cannot be changed here.

## Console: frame and components

console-your-applications = Your applications
console-overview = Overview
console-people = People
console-groups = Groups
console-applications = Applications
console-audit-log = Audit log
console-hardware-tokens = Hardware tokens
console-admin-tokens = Admin tokens
console-settings = Settings
console-guides = Guides
console-read-guide = Read the guide
console-no-guide = Guide not found
    .text = Open “Guides” to see the list of all guides.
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
console-day-in-zone = Day ({ $zone })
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
console-health-store-damaged = Data is lost or damaged
console-health-mail-down = Emails cannot be sent
console-health-storage = Storage
console-health-email = Email
    .none = None sent in 24 hours
console-health-audit-log = { $percent }% of its limit
console-health-backups = Backup
    .made-ago = Made { $ago }
    .made-on = Made on { $day }
    .none = None yet
    .not-uploaded = Not uploaded
    .unscheduled = Not scheduled
console-attention = Needs attention
    .none = Nothing needs attention
console-problem-store = Storage is not working
    .text = Postern’s database may be full or read-only. Look in the server’s log for the reason.
console-problem-mail = The mail server is not working
    .text = Sign-in codes and invitations are not being sent.
console-problem-sample-history = The sample company’s history is out of date
    .text = The made-up history ends on { $day }. Reset the sample company to get a history that runs up to today.
console-problem-rejected =
    { $count ->
        [one] An invitation was rejected
       *[other] { $number } invitations were rejected
    }
    .correct = Correct the address
    .reply = See the mail server’s reply
console-problem-expired =
    { $count ->
        [one] { $number } invitation has expired
       *[other] { $number } invitations have expired
    }
    .action = Resend or revoke
console-problem-previous-secret =
    { $count ->
        [one] { $number } application’s previous secret still works
       *[other] { $number } applications’ previous secrets still work
    }
    .show = Show { $name }
console-problem-signing-keys = The signing keys are over a year old
    .text = Postern has signed its OpenID Connect ID tokens with the same keys since { $day }. An administrator should rotate the keys.
console-problem-not-enrolled =
    { $count ->
        [one] { $number } person has no second factor
       *[other] { $number } people have no second factor
    }
    .action = Send a reminder
console-problem-end-dates =
    { $count ->
        [one] Access ends soon for { $number } person
       *[other] Access ends soon for { $number } people
    }
console-problem-waiting-keys =
    { $count ->
        [one] { $number } person has a passkey waiting for approval
       *[other] { $number } people have a passkey waiting for approval
    }
console-problem-administrator = There is only one administrator
    .text = If this administrator loses their passkey, their access to the console can only be restored from the server’s command line.
    .choose = Choose another
    .unconfirmed = { $name } has no console passkey, and so cannot open the admin console.
    .confirm = Approve passkey
console-problem-backup = There is no backup yet
    .days = The last backup is { $count } days old
    .failing = Backups are not working
console-problem-check = A check has failed
    .text = Run “postern doctor” on the server to see the cause and what to do.
    .data-loss = Storage has lost data
    .records = Some stored data is damaged
    .clock = The server’s clock has jumped
    .certificate = The TLS certificate must be renewed
    .applications = An application is set up incorrectly
    .backup-upload = Backups are not being uploaded
console-problem-audit-log = The audit log is near its limit
    .text = When the audit log reaches its size limit, the oldest events are deleted. To keep more events, raise the setting audit.max_bytes.
    .redis = When the audit log reaches its size limit, the oldest events are deleted. To keep more events, raise the maxmemory setting of Redis.
    .action = Export events

## Console: people

console-people-status =
    .active = Active
    .invited = Invited
    .invitation-expired = Invitation expired
    .invitation-revoked = Invitation revoked
    .disabled = Disabled
    .not-enrolled = No second factor
    .has-role = Has a role
    .rejected = Invitation rejected
    .ending-soon = Access ends soon
    .key-waiting = Passkey waiting for approval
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
console-people-invitation-not-sent = Not sent
console-people-total =
    { $count ->
        [one] { $number } person
       *[other] { $number } people
    }
console-people-range = { $first } to { $last } of { $count } people
console-people-none = No people yet
console-people-no-match = Nobody matches
    .button = Show everyone
console-people-actions-for = Actions for { $name }
console-people-open = Show details
console-people-selection = Selection
console-people-select = Select { $name }
console-people-select-all = Select all { $count }
console-people-selected = { $count } selected
console-people-selected-earlier = Selected earlier
console-people-selection-full = You cannot select any more people one by one. Finish with the people you have selected, or filter the list of people and then use “Select all”.
console-people-skip-to-actions = Skip to the actions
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
    .text = They get access to every application that is open to this group.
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
    .text = They lose access to any application that they could open only because they were in this group.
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
    .held = Invitation held
console-bulk-send =
    .question =
        { $count ->
            [one] Send an invitation to { $count } person?
           *[other] Send an invitation to { $count } people?
        }
    .text = The link in the invitation is valid for { $days } days.
console-bulk-revoke =
    .question =
        { $count ->
            [one] Revoke the invitation of { $count } person?
           *[other] Revoke the invitations of { $count } people?
        }
    .text = They are removed from their groups, and cannot sign in until they are invited again.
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
    .text = They get the reminder by email.
    .summary =
        { $count ->
            [one] A reminder is on its way to { $count } person.
           *[other] A reminder is on its way to { $count } people.
        }
    .result = Reminder on its way
console-open-enrolment = Open enrolment window
    .question =
        { $count ->
            [one] Open the enrolment window of { $count } person?
           *[other] Open the enrolment windows of { $count } people?
        }
    .text = For the next { $days } days, they do not need anyone’s approval to add their first passkey, or to add a second factor if they have none. The risk is that a thief who gets hold of their sign-in codes during that time could add one too. Postern does not email them about this, so tell them yourself.
    .summary =
        { $count ->
            [one] The enrolment window of { $count } person is open.
           *[other] The enrolment windows of { $count } people are open.
        }
    .result = Window opened
console-bulk-disable =
    .question =
        { $count ->
            [one] Disable { $count } person?
           *[other] Disable { $count } people?
        }
    .text = They are signed out and cannot sign in again. Their app passwords, tokens and invitations stop working.
    .summary =
        { $count ->
            [one] { $count } person was disabled.
           *[other] { $count } people were disabled.
        }
    .result = Disabled
console-bulk-choose-group = Choose a group
console-bulk-no-groups = Create a group first
console-bulk-affected = People affected
console-bulk-others = Further people
console-bulk-skipped =
    { $count ->
        [one] { $number } person skipped
       *[other] { $number } people skipped
    }
    .already-member = Already in the group.
    .not-member = Not in the group.
    .disabled = The account is disabled.
    .accepted = Has accepted the invitation.
    .revoked = The invitation was revoked. To send a new one, invite or import the address again.
    .own-account = This is your own account.
    .has-role = Has an administrative role, so only an administrator can do this.
    .directory-group = Their membership comes from the directory, so change it there.
    .already-sent = Already has an invitation.
    .not-sent = Has not been sent an invitation yet.
    .not-accepted = Has not accepted the invitation yet.
    .has-had-key = Has had a passkey before. An enrolment window only helps with a first passkey.
    .interrupted = Possibly changed. The store failed at this point, so check this person.
    .not-reached = Not changed, because Postern had to stop.
console-bulk-interrupted = Postern had to stop before it had finished
console-bulk-remaining = You selected more people than can be changed at once. After this step, you can continue with the remaining { $count }.
console-bulk-nothing-to-do = This would change nothing for these people.
console-bulk-nothing-changed = Nothing was changed.
console-bulk-nobody = Nobody is selected
    .text = Select people in the list, then choose an action
console-bulk-result = Result
console-bulk-back = Back to people
console-bulk-continue = Continue with the others
console-invite = Invite people
    .button = Send invitation
console-invite-addresses = Email addresses
    .hint = Enter one address, or paste a list of addresses or a table with its column names.
    .ignored = Nobody has been invited yet. Postern will ignore these columns: { $columns }. If that is fine, submit the form again.
console-invite-note = Note
    .label = Note in the email (optional)
    .hint = Up to 200 characters, without web or email addresses.
    .invalid = Shorten the note, or remove any web addresses, email addresses and codes from it.
console-end-date = End date
    .optional = End date (optional)
    .hint = The last day on which the person has access (time zone: { $zone }).
    .set = Set end date
    .change = Change end date
    .save = Save end date
    .remove = Remove end date
    .effect = After that day, the person is signed out everywhere and the account is disabled.
    .without = Without an end date, access lasts until someone disables the account.
    .until = until { $day }
    .only-earlier = You can only choose an earlier date. To set a later date or remove the end date, ask an administrator.
    .stays-disabled = The account stays disabled until someone enables it.
    .saved = The end date of { $name } is now { $day }.
    .removed = { $name } no longer has an end date.
    .invited = Their last day of access is { $day }.
    .passed = Their access ended on { $day }.
console-invite-name = Name (optional)
console-invite-user-name = User name (optional)
    .hint = The user name cannot be changed after the first sign-in. If you leave this empty, it is made from the email address.
    .of = User name for { $address }
    .confirm = Nothing has been sent yet. Check each user name, because it cannot be changed after the first sign-in. If one of your applications already has an account with the same user name, the invited person will be signed in to that account.
    .expired = The user names that were waiting for your confirmation have expired, so those people were not invited. Enter their email addresses again.
    .choose = Choose a user name
    .invalid = A user name can have up to 20 characters. Use letters (a–z) and digits, with dots, dashes or underscores only between them.
console-invite-language = Language of the email
    .unchanged = Unchanged
console-invite-many = Have a file?
    .text = Invite everyone who is listed in a CSV file at once. You see a preview before anything is sent.
console-release = Release a reserved address
    .question = Did the address belong to someone else before?
    .text = An email address that an account used to have stays reserved, so that a new person does not inherit the former owner’s access.
    .warning = Once you release the address, a new account can use it. Applications that recognise people by their email address may then show the former owner’s data to the new person.
    .done = { $address } was released.
console-import-progress = Importing
    .saved = Saved: { $done } of { $total }
    .hint = This page shows the result as soon as the import has finished. The import continues if you leave the page, but stops if you sign out.
    .latest = See the progress or the result of your last large import
    .unknown = Postern no longer knows how this import ended, for example because you signed out or Postern was restarted. To make sure that it is complete, import the same file again. Postern skips what is already done.
    .stopped = The import has stopped, for example because Postern was restarted. It had saved at least { $done } of { $total } entries. To finish, import the same file again. Postern skips what is already done.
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
    .hint = The file can list up to { $count } people, and must be saved as UTF-8.
console-import-groups = Groups for everyone in the file
console-import-format = What the file looks like
    .columns = The first line names the columns: “email”, and optionally “name”, “language” and “end_date” (such as 2030-03-31).
    .all-columns = The first line names the columns: “email”, and optionally “name”, “groups”, “username”, “language” and “end_date” (such as 2030-03-31).
    .exports = Exports from Google Workspace and Microsoft Entra work as they are.
console-import-nobody = Nobody to invite
    .button = Choose another file
console-import-counts = New: { $new }. Invited before: { $again }.
console-import-new = New
console-import-again = Invited before
console-import-new-groups = Groups that will be created
console-import-removed-groups = Groups that invited people will lose
console-import-ignored-columns = Ignored columns
console-import-already-invited =
    { $count ->
        [one] { $number } person has already been invited with the same details.
       *[other] { $number } people have already been invited with the same details.
    }
console-people-level-or-invitation = Level or invitation
console-people-add-administrator = To add an administrator, open a person and choose “More”, then “Grant role”.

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
    .recovery-link = They can only do so with the recovery link that was issued for them.
console-person-may-have-trouble = { $name } may have trouble signing in.
    .works = These ways to sign in can still work: { $methods }.
console-person-cannot-sign-in = { $name } cannot sign in.
console-person-method = passkey
    .second-factor = email code with a second factor
    .recovery-code = recovery code
    .email = email code
    .recovery-link = recovery link
    .invitation = invitation
console-reason-disabled = The account is disabled.
    .admin = The account was disabled manually.
    .entry-disabled = The account is disabled because the person’s entry in the directory is disabled or has expired. Enable the person in the directory.
    .entry-missing = The account is disabled because the person is no longer found in the directory. Restore their entry in the directory, or unlink the account from the directory and then enable it.
    .entry-back = The person is back in the directory, but an administrator must enable their account. It is not enabled automatically, because it has a role or other access that was granted in Postern.
console-reason-invited = The invitation is valid until { $time }.
console-reason-invitation-not-sent = No invitation has been sent yet.
console-reason-invitation-expired = The invitation has expired.
console-reason-invitation-revoked = The invitation was revoked.
console-reason-waits = After several failed attempts, the method “{ $method }” is blocked until { $time }.
console-reason-application-waits = After several wrong codes, they cannot sign in to { $name } until { $time }.
console-reason-application-locked = After { $count } wrong codes, they are locked out of { $name }.
console-reason-locked = After { $count } failed attempts, “{ $method }” is locked.
console-reason-recovery-link-needed = None of their second factors works any more, so they need a recovery link.
console-reason-recovery-link-issued = A recovery link has been issued for them, and is valid until { $time }.
console-reason-suspended = Some sign-in methods are suspended, because someone chose “This wasn’t me” in a notification email. The person can keep or remove those methods on their Security page. If a passkey is suspended and they have no other passkey, you must approve or remove it for them.
console-reason-unsupported = This installation no longer supports “{ $method }”.
console-reason-damaged = The stored data of “{ $method }” is damaged. Remove this method.
console-reason-other-host = “{ $method }” was set up when the portal was at { $host }, and does not work at the portal’s current address.
console-reason-cloned = One of their passkeys was refused because someone may have copied it. They should replace that passkey.
console-reason-approved-key = They cannot open applications that need a passkey until they have added a new passkey and it has been approved.
    .waiting = Their new passkey is waiting for approval. Until it is approved, they cannot open applications that need a passkey.
console-reason-first-key = One of their applications needs a passkey, and they have none yet. The time in which they could add one without approval (their enrolment window) is over, so their first passkey will need approval.
console-reason-enrolment-missed = They did not add the required second factor in time. Issue a recovery link, or open a new enrolment window to give them more time.
console-reason-console-passkey = They have a role, but cannot open the admin console until one of their passkeys is approved as a console passkey.
console-reason-address-not-verified = An administrator entered this email address, and the person has not confirmed it yet. They cannot open any application until they enter a code that is sent to the address.
console-reason-second-factor = The portal requires a second factor, which they must add first.
console-reason-no-recovery-codes = They have used up all their recovery codes.
console-reason-longer-codes = There have been many failed attempts, so their email codes now have 8 digits instead of 6.
console-reason-limit = Too many email codes were requested for this address. Until { $time }, the person cannot get a code in a browser that they have not used before.
    .portal = The portal has reached its hourly email limit. Until { $time }, the person cannot get a code in a browser that they have not used before.
    .browser = Too many email codes were requested in one of their browsers. They cannot get another code in that browser until { $time }.
    .network = Too many email codes were requested from the network where the person last signed in. Until { $time }, they cannot get a code on that network in a browser that they have not used before.
console-reason-sessions = Too many sessions were started from the network where the person last signed in. No new session can start from that network until { $time }.
console-reason-mail-down = No email can be sent, because the mail server is not working: { $reply }
console-reason-email-rejected = The mail server rejected the last email to this address: { $reply }
console-reason-email-delayed = The last email to this address could not be sent yet: { $reply }
console-reason-email-expired = The last email to this address could not be sent in time.
console-reason-store = Sign-ins can fail for everyone, because Postern’s database has a problem: { $problem }
console-person-methods = Sign-in methods
    .none = No second factor
console-person-assign-token = Assign hardware token
console-person-token = Hardware token { $serial }
    .waiting = Assigned, but not confirmed by the person yet
console-person-recovery-codes = Recovery codes
    .left = { $count } left
console-person-factor =
    .provider = Claims to be from { $provider }
    .suspended = Suspended
    .waiting = Waiting for approval
    .confirmed = Console passkey
    .not-confirmed = Not a console passkey
console-person-applications = Can open { $allowed } of { $total }
    .none = No applications yet
console-person-allowed = Allowed
    .account = Allowed individually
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
    .approval = Passkey waiting for approval
    .factor-from = Needs a second factor from { $day }
    .passkey-from = Needs a passkey from { $day }
console-person-check-url = Check a URL
console-person-devices = Devices
    .none = Not signed in anywhere
console-person-programs = Access for programs
    .admin-token = Admin token “{ $name }”
    .app-passwords = App passwords: { $count }
console-person-activity =
    .recent = Recent activity
    .none = No activity yet
console-person-unlock = Unlock
    .done = The failed attempts of { $name } were reset.
console-person-remind = Send reminder
    .done = A reminder is on its way to { $address }.
console-person-resend = Resend invitation
    .done = Earlier invitation links no longer work.
console-person-send = Send invitation
console-person-invite-again = Invite again
    .question = Invite { $name } again?
    .user-name = They get the user name { $name }.
    .groups = They will be in these groups: { $names }. Check that this is still right.
console-person-revoke-invitation = Revoke invitation
    .question = Revoke the invitation of { $name }?
    .text = The person cannot sign in until they are invited again.
    .done = The invitation of { $name } was revoked.
console-person-remove-factor = Remove
    .question = Remove “{ $method }” from { $name }?
    .kept = They keep these methods: { $methods }.
    .last-key = This is their last approved passkey. They cannot open applications that need a passkey until another passkey is approved.
    .role = They cannot open the admin console until they have another console passkey.
    .text = They are signed out wherever they signed in with this method.
    .done = “{ $method }” was removed from { $name }.
console-person-only-factor = This is the only second factor of { $name }. Without it, they cannot sign in until you issue a recovery link.
    .with-codes = This is the only second factor of { $name }. Without it, they need a recovery code or a recovery link to sign in.
console-person-locked-out = Afterwards, { $name } cannot sign in until you issue a recovery link.
console-person-reset-factors = Remove all methods
    .question = Remove all sign-in methods of { $name }?
    .methods = This removes: { $methods }.
    .done = All sign-in methods of { $name } were removed.
console-person-access-ends = They are signed out everywhere, and their app passwords stop working.
console-person-opens-vault = The person uses “{ $method }” to unlock their vault, which holds their codes for other sites. Afterwards, they can unlock the vault only with another passkey that is set up for it, or with the vault’s secret. If they have neither, they lose the vault.
console-person-sign-out = Sign out
    .question = Sign { $name } out of { $device }?
    .text = The device was last used from { $network }. It is signed out.
    .applications = The device loses access to { $names }.
    .done = The device of { $name } was signed out.
console-person-end-sessions = Sign out everywhere
    .question = Sign { $name } out everywhere?
    .text = They are signed out on every device. Their sign-in methods and app passwords keep working.
    .done = { $name } was signed out everywhere.
console-person-disable = Disable
    .question = Disable { $name }?
    .text = They cannot sign in any more. Their sessions, app passwords and MFA API keys stop working at once.
    .invited = Their invitation is revoked.
    .kept = You can enable the account again.
    .done = { $name } was disabled.
    .directory = The account stays disabled even if the person is enabled again in the directory.
console-person-enable = Enable
    .question = Enable { $name }?
    .role = This account has a role, and gets its access to the admin console back.
    .text = They can sign in again, and their MFA API keys work again.
    .invited = They have never signed in, so you will also need to send them a new invitation.
    .done = { $name } was enabled.
    .directory = The account stays disabled until the person is also enabled in the directory.
    .done-still-disabled = { $name } stays disabled until they are also enabled in the directory.
console-person-delete = Delete account
    .question = Delete the account of { $name }?
    .warning = This cannot be undone. If the person is leaving your organisation, disable the account instead.
    .text = The account is deleted together with its sign-in methods, group memberships and sessions. Its MFA API keys are suspended.
    .done = The account of { $name } was deleted.
    .impossible = The account of { $name } cannot be deleted yet
console-from-directory = From the directory
console-person-directory = Directory
    .login-name = Login name
    .entry = Entry
    .id = Entry ID
    .enabled = Enabled
    .disabled = Disabled or expired
    .missing = Not found
    .groups = From the directory: { $names }
console-person-proposal = The directory has a different email address for this person: { $address }. The account keeps its current address until someone confirms the new one.
    .review = Review address
    .question = Change the address of { $name }?
    .warning = People may be able to edit their own entry in the directory. Check with the person that this address is theirs.
    .new-address = The new address is { $address }.
    .second-factor = Signing in still needs their second factor.
    .no-second-factor = { $name } has no second factor, so anyone who can read email at the new address can sign in to this account and use the access of its groups.
console-person-unlink = Unlink from the directory
    .question = Unlink { $name } from the directory?
    .warning = This account will no longer be disabled automatically when the person is disabled in the directory or removed from it.
    .text = The account keeps its name and its groups.
    .disabled = It stays disabled until you enable it.
    .done = { $name } was unlinked from the directory.
console-person-own-account = This is your own account.
console-person-recovery = Issue recovery link
    .question = Issue a recovery link for { $name }?
    .warning = First make sure that the request really comes from this person, for example in a video call.
    .text = You get a link, and an access code that you can read out instead. With either of them and an email code, { $name } can sign in once and add a new sign-in method. When they do, their other sessions end and their app passwords stop working.
    .lost = Lost methods to remove
    .lost-hint = The methods that you select stop working at once, and the person is signed out wherever they signed in with them.
    .suspended = When they use the link, their suspended sign-in methods are removed too.
console-person-recovery-link = Recovery link
    .title = Pass the code or the link on to { $name }
    .text = The code or the link can be used once, within { $hours } hours. You will not see them again after you leave this page. Do not send them to the account’s email address.
    .removed = Removed: { $methods }.
    .kept = No sign-in method was removed. The account still has: { $methods }. If the person has lost one of these, remove it on their page.
console-person-access-code = Temporary access code
    .title = By telephone
    .open = Ask them to type `{ $url }` into their browser.
    .email = They enter their email address, and the code that is sent to it.
    .read = Read out the access code.
    .held = They enter their email address. This portal sends no emails, so whoever runs the server must then look up their email code with `postern mail show`.
console-person-recovery-qr = QR code of the recovery link
    .title = In person or by chat
console-person-edit = Edit details
console-person-unchanged = Nothing was changed.
console-person-set-name = Change name
    .done = The name is now { $name }.
    .removed = The name was removed.
console-person-set-address = Change email address
    .optional = New email address (optional)
    .hint = Changing the address signs { $name } out everywhere, and their app passwords stop working. They cannot open any application until they enter a code that is sent to the new address. The “This wasn’t me” links in earlier emails stop working too, so if an intruder took over the account, remove the intruder’s sign-in methods yourself.
    .invited = If their invitation is still valid, it is sent again to the new address, and the link in the earlier invitation stops working.
    .done = The address of { $name } is now { $address }.
    .own = You cannot change your own email address here. Ask another administrator, or run “postern accounts set-address { $address } NEW-ADDRESS” on the server.
console-person-set-groups = Change groups
    .link = Change
    .hint = Groups decide which applications the person can open.
    .unchanged = The groups of { $name } are unchanged.
    .joined = { $name } was added to { $joined }.
    .left = { $name } was removed from { $left }.
    .both = { $name } was added to { $joined } and removed from { $left }.
    .directory-hint = Groups that are marked with a lock come from the directory, and can only be changed there.
console-person-role = Role
    .none = None
    .help-desk = Can invite, unlock and disable people, and help them back into their accounts. Cannot do this for people who have a role.
    .auditor = Can read everything, including the audit log, but cannot change anything.
    .administrator = Can do everything, including granting roles.
console-person-grant-role = Grant role
    .change = Change role
    .key = Approval code (optional)
    .hint = The person can open the admin console only with a passkey that you have approved for it. Ask them to read you the approval code of their passkey, and enter it here. You can also do this later.
    .replaces = If you choose a role other than administrator, this also happens:
    .done = { $name } now has the role “{ $role }”.
console-person-revoke-role = Revoke role
    .question = Revoke the role of { $name }?
    .text = They lose access to the admin console.
    .done = The role of { $name } was revoked.
console-person-approve-key = Approve passkey
    .text = Once you approve the passkey, the person can use it to open applications that need a passkey.
    .reported = A passkey of this account was reported with “This wasn’t me”, and may belong to a thief. First make sure that you are talking to the real owner of the account.
    .with-role = Once you approve the passkey, the person can use it to open applications that need a passkey. It also becomes a console passkey, which opens the admin console.
    .hint = Ask { $name } to read this code to you. They find it on their Security page, after they have added or verified the passkey.
    .done = The passkey of { $name } was approved.
console-person-open-enrolment =
    .question = Open the enrolment window of { $name }?
    .done = The enrolment window of { $name } is open.

## Console: email and settings

console-last-email = Last email
console-email-none = No email to this address is on record.
console-email-send-test = Send test
console-email-sent-ago = Sent { $ago }
console-email-sent-on = Sent on { $day }
console-email-waiting = Waiting to be sent
console-email-held = Held
    .server = None: emails are held on the server
console-email-rejected = Rejected: { $reply }
console-email-expired = Could not be sent
console-email-status = Accepted by the mail server
    .retrying = Not sent yet, trying again
    .rejected = Rejected by the mail server
console-email-kind = Notification
    .code = One-time code
    .invitation = Invitation
    .reminder = Reminder
    .api-key = MFA API key
    .test = Test email
console-test-email-send = Send test email
console-test-email-sent = The mail server accepted a test email to { $address }. If nothing arrives, check the spam folder and the mail server’s log.
console-test-email-in-outbox = The test email is in the demo’s outbox.
console-settings-intro = To change a setting, edit the configuration and restart Postern.
console-settings-not-set = Not set
console-settings-yes = Yes
console-settings-no = No
console-settings-mail-server = Mail server
console-settings-demo-mail = None: the demo shows emails in its outbox
console-settings-last-sent = Last sent
console-settings-last-test = Test passed
console-settings-no-backups = No backups are scheduled. To schedule them, remove “never” from the setting backup.every, and restart Postern. The demo makes no backups.
console-settings-embedded-store = Embedded store
console-settings-portal = Portal
    .name = Name
    .origin = Address
    .time-zone = Time zone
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
    .stay = Stay signed in
console-settings-history = Retention
    .activity = Account activity
    .audit-size = Audit log size limit
    .automatic = Automatic
    .bytes = { $count } bytes
    .mebibytes = { $count } MiB
console-settings-features = Optional features
    .walkthrough = Walkthrough
    .vault = Vault
    .quorum = Quorum
    .mfa-api = MFA API
    .off = Off
    .accounts = People with an account
    .everyone = Anyone

## Console: directory

console-directory = Directory
console-directory-none = No directory is connected
    .text = Set ldap.url, ldap.base_dn, ldap.bind_dn and ldap.bind_password in the configuration, and restart Postern.
console-directory-action = Run now
    .test = Test connection
    .preview = Preview
console-directory-done = The directory was read, and nothing was changed.
    .preview = The preview is ready. Nothing was changed.
    .changes =
        { $count ->
            [one] { $number } change was applied.
           *[other] { $number } changes were applied.
        }
console-directory-health = Not confirmed yet
    .failing = Failing
    .overdue = Overdue
console-directory-not-confirmed = Accounts are not synced with the directory yet
    .text = Postern changes no account until an administrator has previewed the first sync with the directory and confirmed it.
console-directory-failing = Syncing with the directory keeps failing
    .text = People who have left keep their access until a sync succeeds. Fix the error that is shown under “Last runs”, then select “Run now”.
console-directory-overdue = The sync with the directory is overdue
    .text = The last three scheduled syncs did not start, so people who have left may still have access. Select “Run now”, and search the server’s log for “directory” to find the cause.
console-directory-first-run = This is the first run
    .text = Check the changes that this first sync would make. Once they are confirmed, Postern keeps the accounts in sync with the directory automatically.
console-directory-empty = The directory returned nobody
    .text = An empty result is almost always a mistake, so nobody was disabled for being missing. Check the settings ldap.base_dn, ldap.user_filter and ldap.kind, and that the account in ldap.bind_dn is allowed to read people’s entries.
console-directory-new-settings = The directory settings have changed
    .text = With the new settings, people would get access that they do not have yet. Check each change before you confirm. If the changes are wrong, correct the settings, such as ldap.groups, ldap.user_filter or ldap.base_dn, and restart Postern.
console-directory-mass-change = Unusually many people would lose access
    .text = These people keep their access until an administrator confirms the changes. If the changes are wrong, correct the directory, or the settings ldap.user_filter and ldap.groups.
console-directory-mass-return = Unusually many people who had left would get access again
    .text = Their accounts stay disabled until an administrator confirms the changes. If the changes are wrong, correct the directory, the setting ldap.user_filter, or the read permissions of the account in ldap.bind_dn.
console-directory-adoptions = Existing accounts match entries of the directory
    .text = Check that each account and its directory entry belong to the same person. Once they are linked, the account gets its name and groups from the entry, and is disabled when the entry is disabled.
console-directory-login-names = Login names are waiting for confirmation
    .text = A login name decides which Unix or VPN account a person can sign in to over RADIUS. Check that each name really belongs to the person who would get it.
console-directory-outdated = The confirmation was not applied
    .text = The directory or the accounts have changed since the preview. Check the changes that are now waiting, and confirm again.
console-directory-link-outdated = The entry was not linked
    .text = The directory entry or the account has changed since Postern listed the conflict between them. Select “Run now”, and link the entry again if the conflict is still listed.
console-directory-failed = The last run failed
    .test = The connection test failed
    .preview = The preview failed
console-directory-interrupted = The last run was interrupted
    .text = Select “Run now” to see which changes are still to be made.
console-directory-scheduled-run = A scheduled run is reading the directory
    .text = Reload this page to see its result.
console-directory-progress = In progress
    .reading = Reading the directory…
    .applied = Changes applied: { $done } of { $total }
console-directory-connection = Connection
    .server = Server
    .interval = Interval
    .last-success = Last success
console-directory-next-run = Next run
    .due = due now
    .in = in { $duration }
console-directory-invitations = Invitations
    .on = Emailed to new people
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
console-directory-warning = The search found nobody. Check the settings ldap.base_dn and ldap.user_filter, and that the account in ldap.bind_dn is allowed to read people’s entries.
    .no-ids = No entry has a stable ID, which Postern needs to recognise a person. Check the setting ldap.kind, and that the account in ldap.bind_dn is allowed to read the attribute that ldap.id_attribute names.
    .no-addresses = No entry has an email address. Check that the account in ldap.bind_dn is allowed to read the attribute that ldap.address_attribute names.
    .empty-groups = No members were found for { $names }. Check the setting ldap.groups, and that the account in ldap.bind_dn is allowed to read the members of groups.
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
    .login-name =
        { $count ->
            [one] { $number } login name
           *[other] { $number } login names
        }
console-directory-effect = Loses all access
    .login-name = Gets the login name “{ $name }”
    .login-name-dropped = Loses the old login name
    .login-name-holder = { $address } loses this name
    .missing = No longer found in the directory
    .disabled = Disabled in the directory
    .enabled = Enabled in the directory again
    .leaves = Leaves { $groups }
    .joins = Joins { $groups }
    .renamed = Is renamed to match the directory
console-directory-proposed = The directory proposes { $address }
console-directory-new-groups = New groups: { $names }
console-directory-joiners = Each person who is new in the directory gets an account, and an invitation by email.
    .not-emailed = People who are new in the directory get an account but no email, because the setting ldap.invite is off. You can send their invitations from the list of people.
console-directory-more =
    { $count ->
        [one] And { $number } more.
       *[other] And { $number } more.
    }
    .command =
        { $count ->
            [one] And { $number } more. To see the whole list, run: { $command }
           *[other] And { $number } more. To see the whole list, run: { $command }
        }
console-directory-entries =
    { $count ->
        [one] { $number } entry
       *[other] { $number } entries
    }
console-directory-conflicts = Conflicts
console-directory-problems = Entries with problems
console-directory-proposals = Proposed addresses
    .text = The directory has new email addresses for these people. An account’s address changes only when the person or an administrator confirms the new one.
console-directory-link = Link entry
    .question = Link this entry to { $address }?
    .entry = Entry
    .entry-name = Name in the entry
    .account = Account
    .account-name = Name of the account
    .new-account = A new account for { $address }
    .effect = Once they are linked, the account gets its name and groups from the directory entry. It is disabled when the entry is disabled or removed.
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
            [one] and { $number } earlier run with the same result
           *[other] and { $number } earlier runs with the same result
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
    .last-administrator = The last administrator has left
    .returns =
        { $count ->
            [one] { $number } person who had left is back in the directory, and is waiting to be enabled
           *[other] { $number } people who had left are back in the directory, and are waiting to be enabled
        }
    .adoptions =
        { $count ->
            [one] { $number } account is waiting to be linked to the directory
           *[other] { $number } accounts are waiting to be linked to the directory
        }
    .conflicts =
        { $count ->
            [one] { $number } directory entry has a conflict
           *[other] { $number } directory entries have a conflict
        }
    .unlinked = Until an account is linked to its directory entry, it is not disabled automatically when the person leaves.

## Console: groups and pickers

console-no-groups = No groups yet
console-search-groups = Search groups
console-choose-from-groups = { $count ->
    [one] Show 1 more group
   *[other] Choose from { $number } groups
    }
console-picker-nobody = Nobody matches this search.
console-picker-first = Showing { $shown } of { $total }. Search to find the others.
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
console-group-opens = Applications that use it
console-group-opens-nothing = No application uses this group. To give the group access to an application, open that application’s page.
console-group-some-paths = Some paths
console-group-only-sent = Only receives the group’s name or a claim
console-group-add-people = Add people
console-group-already-member = Member
console-group-continue = Continue
console-group-remove = Remove
    .described = Remove { $name } from the group
console-create-group = Create group
console-group-created = The group { $name } was created.
console-group-name-hint = Up to 32 letters (a–z), digits, dots, dashes and underscores.
console-edit-group = Edit group
console-group-rename-warning = Some applications give people rights based on the group’s name. If you rename the group, change the name in those applications too.
console-group-in-file = This group is used in a configuration file. To rename or delete the group, change that file first.
console-group-mapped = Directory group
    .text = The members of this directory group are added automatically. To remove one of them, do so in the directory.
    .fixed = This group gets its members from the directory. To rename or delete the group, first remove it from the setting ldap.groups.
console-group-saved = The group { $name } was saved.
console-group-renamed = The group { $old } was renamed to { $name }.
console-delete-group = Delete group
    .question = Delete the group { $name }?
    .impossible = The group { $name } cannot be deleted yet
    .unused = The group has no members, and no application uses it.
    .members = { $count ->
        [one] { $number } person loses this group:
       *[other] { $number } people lose this group:
    }
    .effect = If an application gives people rights because they are in this group, the members lose those rights. This cannot be undone.
console-group-more-members = { $count ->
        [one] and { $number } other
       *[other] and { $number } others
    }
console-group-in-use = These applications still use the group. On each application’s page, remove the group from the access rules, from “Groups that it receives” and from the custom claims.
console-group-back = Back to the group
console-group-deleted = The group { $name } was deleted.

## Console: applications

console-app-openid = OpenID Connect
    .hint = For an application that has a setting for single sign-on, OIDC or OAuth.
console-app-proxy = Reverse proxy
    .hint = For an application behind nginx, Caddy, Traefik or HAProxy. The proxy asks Postern about each request.
    .not-ready = To protect an application behind a reverse proxy, Postern needs an https address. Change the setting public_origin, then restart Postern.
console-app-source =
    .config-file = Configuration file
    .rules-file = Rules file
console-app-none = No applications yet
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
console-app-access-review = Export access review
console-app-add = Add application
    .lede = Choose the recipe for your application, and you get settings that are ready to paste into it.
console-recipes = Recipes
    .hint = Recipes that are marked “Tested” were tried with the real application. The others are based on the application’s documentation.
    .tested = Tested
    .other = Other application
    .missing = Not in the list?
console-recipe = Recipe
    .tested = Recipe tested
    .untested = Recipe not tested
    .paste-secret = **Paste the client secret** when the command asks for it.
    .once = Secret shown only once
    .sign-in = **Sign in once** to check the connection.
    .settings = Set by the recipe
    .values = All values and endpoints
    .admit = Give access first
console-recipe-address = Address
    .hint = The address at which people open the application. Leave out any page, such as /login.
    .example = For example: { $url }
console-recipe-administrators = Who administers it?
    .hint = The group that you choose gets administrator rights in the application, and can open it. If you choose “Me”, Postern creates a group with you as its only member.
    .me = Me
console-recipe-set-up = Set up { $name }
console-recipe-version = Written for
console-recipe-step = Step { $number }
console-recipe-placeholder = Replace { $placeholder } with the client secret. Postern showed the secret only once, and cannot show it again.
console-recipe-open = Open { $name }
console-app-added-proxy = { $name } was added. It is protected once your proxy has the configuration below.
console-app-added-openid = { $name } was added. Enter these values in the application.
console-app-optional = { $label } (optional)
console-app-name-hint = Up to 40 characters. People see this name when they open the application.
console-app-description =
    .hint = Shown on the application’s tile, on the page where people see their applications.
console-app-start-page = Start page
    .hint = The page that opens when someone selects the application in the portal. If you leave this empty, the application’s first host opens.
console-app-hosts = Hosts
    .hint = Enter one host per line. If you remove a host, Postern refuses every request to it.
    .new-hint = One per line, such as wiki.example.org.
console-app-host-removed = Postern now refuses every request to { $host }.
console-app-remote-user = Value of the Remote-User header
    .default = The portal’s default
    .id = Account ID
    .hint = This header tells the application who is signed in. If you change its value, the application may no longer recognise its existing users.
console-app-allow-app-passwords = Allow app passwords where a passkey is required
    .hint = Programs such as Git cannot use a passkey, and need an app password instead. Unlike a passkey, an app password can be copied or phished.
console-app-redirect-uris = Redirect URIs
    .hint = Enter one URI per line, exactly as the application sends it. Some applications call this their callback URL.
    .change-hint = Enter one URI per line, exactly as the application sends it. If you remove a URI, everyone who signed in through it is signed out.
    .recipe-hint = Enter one URI per line. If you remove a URI, everyone who signed in through it is signed out. The set-up steps that Postern shows are written for the application’s current address, and disappear if you enter URIs at another address. To get set-up steps for a new address, add the application again.
console-app-allow-http = Allow http on a private network
    .hint = The authorisation codes that sign people in are then sent over the network unencrypted.
console-app-client-type =
    .confidential = Server
    .confidential-hint = The application runs on a server, where it can keep a client secret. This is right for most applications.
    .public = Browser or native app
    .public-hint = The application runs on people’s devices, so it gets no client secret and must use PKCE.
console-app-logout = Sign-out addresses
console-app-post-logout-uris = Post-logout redirect URIs
    .hint = One per line.
console-app-backchannel-uri = Back-channel logout URI
    .hint = Postern calls this address when a person signs out or loses access, so that the application can end its own session too.
console-app-algorithm = Signature of ID tokens
console-app-refresh-lifetime = Lifetime of refresh tokens
    .value = { $period } after the last use
console-app-save = Save settings
console-app-icon = Change icon
    .upload = Upload icon
    .remove = Remove icon
    .saved = The icon was saved.
    .removed = The icon was removed.
console-app-icon-file = Image
    .hint = PNG or WebP, at most { $size } KiB and { $pixels } × { $pixels } pixels.
console-app-changed-meanwhile = Changed meanwhile
    .hint = These settings were changed to the values below while you were editing. The form still has your own changes.
    .unset = Not set
    .names = The list of groups was changed while you were editing, so these names that you entered were not kept: { $names }. Enter them again if you still want them.
console-app-saved = The settings were saved.
console-sent-groups = Groups that it receives
    .name = Sent as
    .name-of = { $group }: sent as
    .name-hint = The name under which the application receives the group. Leave this empty to send the group’s own name. For “All people”, you must enter a name.
    .remove = Stop sending { $group } as { $name }
    .add = Add a group
    .choose = Choose a group
    .everyone = All people
    .send-all = Remove the list and send all groups
    .administrators = People in { $groups } administer { $name }.
    .no-administrators = To make the members of a group administrators of this application, send that group under the name { $role }.
    .placeholder = If a person is in none of the listed groups, the application receives the group name “{ $name }” for them.
    .unlisted = Groups that are not listed are not sent.
    .no-list = When a person signs in, the application receives the names of all their groups.
    .attribute = RADIUS attribute
    .none = None
    .no-attribute = Without a RADIUS attribute, no groups are sent.
    .invalid = Each row needs a group, and a name of up to { $length } bytes without a comma. Use at most { $count } rows.
    .saved = The groups were saved. The application may notice the change only when a person next signs in.
    .all-administrators = Everyone who can open { $name } administers it.
console-app-values = Values for the application
console-app-issuer = Issuer
console-app-discovery = Discovery URL
console-app-client-id = Client ID
console-app-scopes = Scopes
    .new = The application will learn the name, user name, email address and groups of everyone who signs in to it. To tell it less, add it, and then untick some of the allowed scopes on its Settings tab.
    .allowed = Allowed scopes
    .allowed-hint = Untick the scopes that the application does not need. Tokens that it already has lose those scopes too. If you untick offline_access, the application gets no refresh tokens.
    .granted = Always granted scopes
    .hint = The application gets these scopes even if it does not ask for them. Choose offline_access if the application signs people out after an hour.
console-app-endpoints = Endpoints
    .hint = You only need these if the application cannot use the discovery URL.
console-app-secret = Client secret
    .hidden = Shown only once, when it was created.
    .none = None. The application must use PKCE.
    .once = Copy the secret now. It is not shown again.
console-app-done = Done
console-app-replace-secret = Replace secret
    .both = You get a new secret. The current secret keeps working for now, so that people can still sign in while you switch.
    .then = Enter the new secret in the application. The previous one stops working 7 days after the new one is first used, or when you remove it here.
console-app-secret-replaced = { $name } has a new secret. The previous one stops working 7 days after the new one is first used, or when you remove it.
console-app-remove-secret = Remove previous secret
    .done = The previous secret was removed.
console-app-remove-secret-text = The previous secret stops working at once. If { $name } still uses it, nobody can sign in there until you enter the new secret in the application.
console-rotate-keys = Rotate signing keys
    .new = Postern publishes the new keys now, and starts signing ID tokens with them in 24 hours.
    .old = Nobody is signed out.
    .pinned = If you have pasted Postern’s public key into an application by hand, replace it there when Postern starts using the new keys.
    .done = The new keys were published. Postern signs with them from { $time }.
console-app-portal-address = Postern’s address
console-app-header =
    .id = Header with the person’s ID
    .email = Header with the person’s email address
    .user-name = Header with the person’s user name
console-app-configuration = Configuration to paste
    .nginx = Save this block as a new file. On the lines marked EDIT, enter the application’s own address and the paths of its certificate. Then reload nginx.
    .caddy = Add the first block to your Caddyfile, and enter the application’s own address on the line marked EDIT. Save the second block in the same folder, as a file named postern-gate. All your applications share that file. Then reload Caddy.
    .files = The first lines of each file say where to save it, and what you need to add for each application.
console-app-omitted-hosts = This configuration leaves out hosts with a wildcard: { $hosts }. Add them to the configuration by hand before you use it.
console-app-demo-proxy = The demo comes without a reverse proxy, so this application gets no requests.
console-app-demo-radius = The demo comes without RADIUS, so this application gets no requests.
console-app-needs-plain-http = Postern is set up to terminate TLS itself, but the configuration for { $proxy } can only reach Postern over plain HTTP. Run Postern behind { $proxy } and let the proxy terminate TLS, or use nginx or Caddy instead.
console-app-proxy-checks = Before you rely on it
    .trusted = Make sure that the proxy’s IP address is in the setting trusted_proxies. Postern does not answer any other proxy.
    .http = The proxy reaches Postern over plain HTTP. If the proxy runs on another machine or in a container, change Postern’s address in the proxy’s configuration.
    .https = The proxy reaches Postern over HTTPS, and must trust the authority that issued Postern’s certificate.
    .direct = Make sure that the application can only be reached through the proxy. Anyone who can reach it directly can pretend to be any person.
    .hosts = Make sure that the proxy forwards a request to this application only if the request is for one of this application’s host names. Otherwise, someone could get in by using the host name of another application that they are allowed to open.
console-app-refusals = Recent refusals
    .none = No request was refused in the last 30 days.
console-app-reason =
    .not-admitted = Not allowed
    .fresh = Needs a recent verification
    .no-rule = No rule covers the request
    .ambiguous-path = The path is ambiguous, so Postern cannot tell which rule covers it
    .cookie-not-exchanged = The person started to sign in, but their browser did not get Postern’s cookie for this application. Ask them to sign in again. If that does not help, the application’s service worker may be serving Postern’s sign-in path from its cache. Exclude this path from the service worker’s cache
    .cookie-of-other-host = A page on another host tried to load data from this application, but the browser did not send Postern’s cookie for this application’s host. Ask the person to sign in to this application. If that does not help, put both hosts in one application, under the same domain as the portal. Or let both hosts share a cookie, with the setting gate.cookie_domains
console-app-events = Latest events
console-app-nobody = Nobody is allowed
console-app-path-rules-differ = This application has separate rules for some paths, so people who are not listed here may be able to open those paths.
console-app-check = Check access
    .lede = See whether a person could open this application if they signed in with their strongest sign-in method.
    .url = URL
    .profile = Show person
    .invited = They have not accepted their invitation.
console-app-check-person = Check access: { $name }
console-app-can-open = { $name } can open it.
console-app-cannot-open-yet = { $name } cannot open it yet.
console-app-cannot-open = { $name } cannot open it.
console-app-claims = Claims
console-app-custom-claims = Custom claims
    .hint = One per line: staff:quota=20 for a group, or quota=5 for everyone. The value is JSON. For each name, a person gets the first line that fits them.
console-app-delete = Delete application
    .tokens = Nobody can sign in to the application through Postern any more, and its tokens stop working. People who are already signed in stay signed in until the application ends their sessions.
    .final = The application’s rules and settings are deleted, and cannot be restored.
console-app-delete-question = Delete { $name }?
console-app-delete-hosts = Your proxy will refuse every request to { $hosts }.
console-app-delete-app-passwords = App passwords for this application stop working, even if you add the application again later.
console-app-delete-people =
    { $count ->
        [one] { $number } person loses access
       *[other] { $number } people lose access
    }
console-app-deleted = { $name } was deleted.
console-app-request-refused = Request refused
console-app-invalid = Check “{ $label }”. { $expectation }
console-app-expects-uris = Enter up to 10 URIs that start with https://, without a wildcard (*) or a fragment (#). You can use http:// for localhost, or if you tick “{ $checkbox }”. A native app can use its own scheme.
console-app-expects-hosts = Enter 1 to 10 hosts, such as wiki.example.org or https://wiki.example.org, without a path, port or wildcard.

## Console: applications that use RADIUS

console-radius = RADIUS
    .hint = For an SSH server, sudo or a VPN that should ask people for a one-time code.
console-radius-clients = Source addresses
    .hint = The IP addresses or ranges from which the servers send their requests, one per line.
console-radius-exception = Allow requests without Message-Authenticator
    .hint = Turn this on only for RADIUS clients that cannot send the Message-Authenticator attribute, such as pam_radius 2.0 in Debian 12. Without that attribute, an attacker on the network can forge Postern’s answers (the BlastRADIUS attack), so keep such clients on a trusted network.
console-radius-instructions = Link to instructions
    .hint = A page that tells people how to connect. The application’s tile in the portal links to it.
console-radius-level = People always sign in with a code from an authenticator app or a hardware token. RADIUS cannot require a passkey.
console-radius-server = Server
    .port = UDP port
console-radius-secret = Shared secret
console-radius-pam-line = Line for pam_radius in { $file }
console-radius-checks =
    .pap = Set the RADIUS client to use PAP, and to send the person’s user name or email address.
    .factor = Postern checks only the one-time code. Make sure that your server also checks something else, such as an SSH key or a certificate.
    .network = Send the requests over a private network or through a tunnel, because RADIUS does not encrypt user names.
    .fallback = Keep another way to get into your server, in case Postern cannot be reached.
console-radius-delete = Postern stops answering RADIUS requests from this application’s servers. Nobody can complete a sign-in that needs a one-time code on those servers any more. People who are already signed in stay signed in.
console-shared-account = Shared account
    .hint = For a team’s account at another site. Postern shows its one-time codes to the people whom you choose.
    .added = { $name } was added. People with access find it among their applications.
    .delete = The TOTP secret is deleted, so nobody can get a code any more. First turn off the codes at the site, or set them up elsewhere.
    .site = The full URL of the other site, such as https://example.com/login. The page with the code links to it.
console-shared-account-code = Current code
    .hint = Enter it at the site to finish the set-up. You can see it here for 10 minutes after saving the secret.
console-shared-account-facts = Good to know
    .tile = People get the current code from the tile on their home page, but never the secret.
    .recovery = Keep the site’s recovery codes somewhere else, in case Postern is down.
    .password = When somebody leaves, change the site’s password. Postern only stops their codes.
console-totp-secret = TOTP secret
    .hint = The key that the site shows beside its QR code, or an otpauth:// link. No page shows it again.
    .new = New TOTP secret
    .change-hint = Leave this empty to keep the current secret. A new one replaces it for good.
    .hidden = Stored encrypted
    .replace = Replace
    .entered = The secret that you entered
console-radius-reason =
    .locked = Locked after too many wrong codes
    .wrong-code = Wrong code
    .replayed-code = The code was used before
    .throttled = Temporarily blocked after several wrong codes
    .unknown-user = No account has this name
    .malformed = The packet is malformed
    .unsupported-request = Only Access-Request, Accounting-Request and Status-Server are answered
    .missing-message-authenticator = The request has no Message-Authenticator. Update the client, or allow such requests in the settings
    .unsigned-request = The request has no Message-Authenticator. Postern always requires this attribute in Status-Server requests, and in requests that have a Proxy-State attribute
    .wrong-secret = The RADIUS client uses the wrong shared secret
    .not-a-code = The password in the request was not a one-time code. Check that the RADIUS client sends only the code, and that it has the right shared secret
    .not-pap = The RADIUS client used CHAP, MS-CHAP or EAP, which Postern cannot read a code from. Set the client to PAP
    .invalid-state = The prompt for the code had expired or was already answered

## Console: who may open an application

console-access-who-can-open = Who can open it
console-access-title = Who can open { $name }
console-access-initial-hint = You can add individual people later.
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
console-access-deleted-account = Deleted account
console-access-anyone = Anyone
    .hint = Visitors do not have to sign in.
console-access-add-person = Add a person
console-access-search = Name, email address or domain
console-access-found = People who match “{ $search }”
console-access-whole-domain = Whole domain
console-access-chosen = Already chosen
console-access-level =
    .email = People can sign in with just an email code. No second factor is needed.
    .second-factor = People must sign in with a second factor, such as an authenticator app, a hardware token or a passkey.
    .passkey = People must sign in with a passkey, which protects them against phishing.
console-access-can-meet =
    { $count ->
        [one] { $number } of { $total } can meet this level.
       *[other] { $number } of { $total } people can meet this level.
    }
console-access-portal-minimum = The portal already requires a second factor of everyone who signs in.
console-access-fresh = Ask to verify again
    .never = Not during a session
console-access-after = Every { $age }
console-access-within = verified within { $age }
console-access-rules = Path rules
    .hint = Postern checks the rules from top to bottom, and uses the first rule that matches the request.
console-access-path = Path
    .hint = For example, a rule for /admin also covers every path below it, such as /admin/users.
console-access-all-paths = All paths
console-access-other-paths = All other paths
console-access-no-sign-in = No sign-in
console-access-add-rule = Add rule
console-access-new-rule = Add a path rule
console-access-edit-rule = Edit the rule for { $path }
console-access-remove-rule = Remove rule
console-access-admits-chosen = Chosen people
    .hint = Only the groups and people that you select below.
console-access-same = Same as { $name }
    .hint = Everyone who can open the rest of the application can open this path too. If you change who can open the application, this path changes with it.
console-access-groups-and-people = Groups and people
    .hint = Select these only if you picked “Chosen people” above.
console-access-methods = HTTP methods
    .hint = If you select none, the rule applies to all HTTP methods.
console-access-position = Position
console-access-position-before = Before { $path }
console-access-position-last = Last
console-access-invalid-path = Enter a path that begins with a slash, such as /admin. Wildcards and escapes are not supported.
console-access-contradiction = Your choices contradict each other. You can select groups and people only together with “Chosen people”. If the path is open to “Anyone”, nobody signs in, so you cannot require a level or ask people to verify again.
console-access-too-many = Select at most { $count } groups, people and domains in total, and check that each domain is valid.
console-access-invalid-date = Enter a start date in the future, or choose “Now”.
console-access-review = Review changes
console-access-not-saved = Nothing has been saved yet.
console-access-unchanged = You have not changed any settings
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
console-access-weaker-proof = This change makes the application less secure. People will be able to open it with a weaker sign-in method than before, or will be asked to verify their identity less often.
console-access-rules-after = Path rules after this change
console-access-others-at-once = You can choose a later start date for the higher required level. The other changes that are listed here apply as soon as you save.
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
    .radius = { $count } would have to add an authenticator app or a hardware token, because RADIUS cannot use a passkey.
console-access-ready = Ready
console-access-not-ready = Not ready
console-access-lose = People who lose access
console-access-gain = People who gain access
console-access-lacking = { $level ->
    [3] People without a passkey
   *[other] People without a second factor
    }
    .radius = People without an authenticator app or a hardware token
console-access-email-code = People who may be asked for an email code
console-access-nobody-affected = Nobody gains or loses access
console-access-last-active = Last active
console-access-first-of = First { $shown } of { $total }
console-access-weaker-paths = These paths have their own rules, and stay less strictly protected: { $paths }
console-access-stronger-proof = Existing app passwords and tokens will stop working for this application if they come from a sign-in that is too weak or too old for the new settings.
console-access-at-once = This change applies at once
console-access-when = When should it start?
console-access-on-date = On a date
console-access-date = Start date (00:00, { $zone })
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
console-access-enrol = For the next { $days } days, let these people add their first passkey without approval
    .hint = During that time, an attacker who phishes a person’s sign-in codes could add a passkey too. If you leave this off, you must approve each person’s first passkey once the application requires one.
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
console-audit-time-zone = Time zone: { $zone }
console-audit-times = { $count } times
console-audit-quorum-shares =
    { $count ->
        [one] With share { $numbers } (fingerprint { $fingerprint }).
       *[other] With shares { $numbers } (fingerprint { $fingerprint }).
    }
console-audit-quorum-reason = Reason given: { $reason }
console-audit-time = Time
console-audit-actor = By
console-audit-subject = Account
console-audit-level = Level of the session
console-audit-recorded-name = Name at the time
console-audit-old-value = Before:
console-audit-removed-value = Removed:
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
console-audit-since = First day
console-audit-until = Last day
console-audit-kind-opened = Applications opened
console-audit-kind-sign-ins = Sign-ins
console-audit-kind-failures = Failed attempts
console-audit-kind-warnings = Security warnings
console-audit-kind-sessions = Sessions
console-audit-kind-accounts = Accounts and invitations
console-audit-kind-groups = Groups and roles
console-audit-kind-settings = Application settings
console-audit-kind-api = Admin tokens and MFA API keys
console-audit-kind-system = System
console-audit-apply = Apply
console-audit-clear = Clear filters
console-audit-export-hint = Exports all events that match the filters
console-audit-verify = Verify now
console-audit-intact = The audit log is intact. Events checked: { $count }.
console-audit-older = Older events
console-audit-search-older = Search older events
console-audit-searched-back = So far, the search has covered the events since { $time }.
console-audit-end = There are no older events that match.
console-event-account-created = { $subject } signed in for the first time.
console-event-account-deleted = { $actor } deleted the account of { $subject }.
console-event-own-account-deleted = { $actor } deleted their account.
console-event-account-disabled = { $actor } disabled the account of { $subject }.
console-event-account-enabled = { $actor } enabled the account of { $subject }.
console-event-end-date-changed = { $actor } changed the end date of { $subject }.
console-event-account-exported = { $actor } exported their data.
console-event-account-renamed = { $actor } changed the name of { $subject }.
console-event-own-account-renamed = { $actor } changed their name.
console-event-account-reported = Someone chose “This wasn’t me” in an email to { $subject }.
console-event-account-unlocked = { $actor } unlocked the account of { $subject }.
console-event-address-changed = { $actor } changed the email address of { $subject } to { $address }.
console-event-own-address-changed = { $actor } changed their email address to { $address }.
console-event-address-released = { $actor } released the reserved address { $address }, so that a new account can use it.
console-event-address-restored = { $subject } restored the address { $address }.
console-event-admin-token-created = { $actor } created the admin token { $name }.
console-event-admin-token-revoked = { $actor } revoked the admin token { $name }.
console-event-api-key-activated = The MFA API key { $name } of { $address } was activated.
console-event-api-key-deleted = { $actor } deleted the MFA API key { $name } of { $address }.
console-event-api-key-disabled = { $actor } disabled the MFA API key { $name } of { $address }.
console-event-api-key-email-codes-changed = { $actor } changed the email settings of the MFA API key { $name } of { $address }.
console-event-api-key-handed-over = { $actor } handed the MFA API key { $name } of { $address } over to { $subject }.
console-event-api-key-resumed = { $actor } resumed the MFA API key { $name } of { $address }.
console-event-api-key-rotated = The MFA API key { $name } of { $address } was rotated.
console-event-api-key-suspended = { $actor } suspended the MFA API key { $name } of { $address }.
console-event-app-password-created = { $actor } created the app password { $name }.
console-event-app-password-removed = { $actor } removed the app password { $name }.
console-event-application-changed = { $actor } changed the settings of { $application }.
console-event-application-level-changed = { $actor } set the level of { $application } to { $level }.
console-event-application-opened = { $actor } opened { $application }.
console-event-application-opened-with-password = { $actor } opened { $application } with an app password.
console-event-application-opened-by-radius = { $actor } signed in to { $application } with { $method }.
console-event-application-locked = { $subject } was locked out of { $application } after too many wrong codes.
console-event-application-unlocked = { $actor } unlocked their access to { $application }.
console-event-application-registered = { $actor } added the application { $application }.
console-event-application-removed = { $actor } deleted the application { $application }.
console-event-file-application-changed = The settings of { $application } were changed in a configuration file.
console-event-file-application-registered = The application { $application } was added to a configuration file.
console-event-file-application-removed = The application { $application } was removed from a configuration file.
console-event-secret-removed = { $actor } removed the previous client secret of { $application }.
console-event-secret-replaced = { $actor } replaced the client secret of { $application }.
console-event-totp-secret-shown = { $actor } printed the TOTP secret of { $application }.
console-event-shared-code-shown = { $actor } was shown a code of { $application }.
console-event-events-expired = Events were deleted from the audit log at the end of their retention period.
console-event-events-dropped = Old events were deleted from the audit log for lack of space.
console-event-sample-reset = The sample company was reset, and its history was deleted from the audit log.
console-event-access-review-exported = { $actor } exported an access review.
console-event-audit-exported = { $actor } exported events from the audit log.
console-event-command-run = { $actor } ran the command { $name }.
console-event-held-emails-read = { $actor } read emails to { $address } that Postern keeps on the server instead of sending them.
console-event-factor-added = { $actor } added the sign-in method { $name }.
console-event-factor-anomaly = A passkey of { $subject } behaved unexpectedly: it now says that it can be synced to other devices, or its signature counter did not increase.
console-event-factor-approved = { $actor } approved the passkey “{ $name }” of { $subject }.
console-event-factor-enrolment-opened = { $actor } opened the enrolment window of { $subject }.
console-event-own-factor-approved = { $actor } approved their passkey “{ $name }”.
console-event-factor-cloned = The passkey “{ $name }” of { $subject } was refused, because there may be a copy of it.
console-event-factor-locked = After too many failed attempts to sign in as { $subject } with { $method }, this method was locked.
console-event-factor-removed = { $actor } removed the sign-in method { $name } of { $subject }.
console-event-own-factor-removed = { $actor } removed their sign-in method { $name }.
console-event-factor-renamed = { $actor } renamed a sign-in method to { $name }.
console-event-vault-linked = { $actor } set up the passkey { $name } to unlock a vault.
console-event-vault-unlinked = { $actor } stopped using { $name } to unlock a vault.
console-event-factor-throttled = After several failed attempts to sign in as { $subject } with { $method }, this method was blocked temporarily.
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
console-event-admin-refused = { $actor } tried an administrative action without permission.
console-event-admin-refused-for = { $actor } tried an action on the account of { $subject } without permission.
console-event-quorum-code-shown = { $actor } received a code of the quorum { $quorum }.
console-event-quorum-dealt = { $actor } created the shares of the quorum { $quorum }.
console-event-quorum-redealt = { $actor } replaced the shares of the quorum { $quorum }.
console-event-quorum-requested = { $actor } asked the quorum { $quorum } for approval.
console-event-quorum-approved = { $actor } sent a share to approve a request to the quorum { $quorum }.
console-event-quorum-declined = { $actor } declined a request to the quorum { $quorum }.
console-event-codes-renewed = { $actor } created new recovery codes.
console-event-recovery-link-issued = { $actor } issued a recovery link for { $subject }.
console-event-recovery-link-redeemed = { $subject } signed in with a recovery link.
console-event-refresh-token-reused = A refresh token of { $subject } for { $application } was used twice, and was revoked.
console-event-reminder-sent = { $actor } reminded { $subject } to add a sign-in method.
console-event-role-granted = { $actor } granted { $subject } the role { $role }.
console-event-console-passkey-confirmed = { $actor } confirmed a console passkey of { $subject }.
console-event-role-revoked = { $actor } revoked the role { $role } of { $subject }.
console-event-sessions-ended = { $actor } ended sessions of { $subject }.
console-event-own-sessions-ended = { $actor } ended sessions on their devices.
console-event-sign-in-failed = An attempt to sign in as { $subject } with { $method } failed.
console-event-sign-in-failed-at = An attempt to sign in to { $application } as { $subject } failed.
console-event-sign-in-failed-somehow = An attempt to sign in as { $subject } failed.
console-event-sign-in-failed-unknown = An attempt to sign in failed. It did not match any known account.
console-event-sign-in-failed-deleted = An attempt to sign in to a deleted account failed.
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
console-event-directory-linked = { $actor } linked { $subject } to the directory entry { $name }.
console-event-directory-name-dropped = { $actor } removed the login name { $name } from { $subject }.
console-event-directory-name-given = { $actor } gave { $subject } the login name { $name }.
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
console-event-with-access-code = a temporary access code
console-event-with-other = another method
console-event-test-email-sent = { $actor } sent a test email to { $address }.
console-event-test-email-failed = { $actor } could not send a test email to { $address }.

## Console: hardware tokens and API tokens

console-no-tokens = No hardware tokens yet
    .text = To add tokens, import the key file that their vendor gave you.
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
    .hint = Only needed if the file is encrypted. Enter the file’s password, or its transport key in hexadecimal digits.
console-token-seed-invalid = Enter the seed again, and check that you chose the right encoding. A seed that has only the characters 0–9 and A–F is usually hexadecimal. It must be 16 to 64 bytes long.
console-import-tokens = Import key file
    .submit = Import tokens
console-add-token = Add token
    .done = Token { $serial } was added.
    .known = Token { $serial } is in the list already, and was left as it is.
console-assign-token = Assign token
    .short = Assign
    .text = Before the token works, the person must sign in and enter two codes from the token, to confirm that they have it.
    .done = Token { $serial } was assigned to { $name }, who must now confirm it.
console-choose-token = Choose a token
console-no-free-tokens = No token is available
    .text = Import more tokens, or take a token back from someone who no longer needs it.
console-take-back-token = Take back
    .submit = Take back token
    .question = Take back token { $serial }?
    .confirmed = This person can no longer sign in with the token, and is signed out wherever they signed in with it.
    .unconfirmed = This person has not confirmed the token.
    .only = It is their only second factor. They will need a recovery link to sign in again.
    .done = Token { $serial } was taken back from { $name }.
console-delete-token = Delete token
    .question = Delete token { $serial }?
    .text = The token’s seed, the secret from which its codes are made, is deleted too.
    .used = This token has been used. If you delete it, you can never import it again, because a new import would make its used codes valid again.
    .done = Token { $serial } was deleted.
console-no-admin-tokens = You have no admin tokens
console-api-reference = API reference
console-admin-tokens-intro = An admin token lets a program use the admin API on your behalf. The program can never do more than your role allows.
console-admin-tokens-demo = You cannot create admin tokens as the demo administrator. A token belongs to an account with a role, and the demo administrator has no account.
console-admin-token = Admin token
console-create-admin-token = Create token
console-admin-token-scopes = Scopes
console-admin-token-scopes-hint = Choose at least one.
console-admin-token-lifetime = Lifetime
console-admin-token-days = { $count } days
console-admin-token-created = Save this admin token
    .text = It is not shown again.
console-scope-read = Read people, groups, applications and hardware tokens
console-scope-support = Invite, unlock, recover, disable and enable people, and assign hardware tokens
console-scope-manage = Change groups, addresses and user names, delete accounts, and import hardware tokens
console-scope-applications = Add, change and remove applications. Whoever has this scope could use it to sign in to an application as another person.
console-scope-roles = Revoke roles, and change accounts that have a role
console-scope-audit = Read, export and verify the audit log
console-admin-token-valid-until = Valid until
console-admin-token-expired = Expired
console-admin-token-saved = I have saved it
console-revoke-admin-token = Revoke token
    .short = Revoke
    .question = Revoke the token “{ $name }”?
    .text = Programs that use this token lose these scopes at once. This cannot be undone.
    .done = The token “{ $name }” was revoked.

## Console: API keys

console-api-keys = MFA API keys
    .text = An MFA API key lets another service use Postern to check the second factors of that service’s own users.
    .none = No API keys yet
    .no-match = No API key matches
    .search = Name, owner or key
    .count = { $count ->
        [one] { $count } key on this page
       *[other] { $count } keys on this page
    }
console-api-key = API key
    .owner = Owner
    .users = Users
    .last-used = Last used
    .used = Last used: { $time }
    .user-count = { $count ->
        [one] { $number } user
       *[other] { $number } users
    }
console-api-key-status = Active
    .rotating = Being rotated
    .suspended = Suspended
    .reported = Reported
    .former-address = Former address
    .owner-deleted = Owner deleted
    .owner-disabled = Owner disabled
    .source-suspended = Old key suspended
    .replaced = Replaced
    .disabled = Disabled
    .handed-over = Handed over
console-key-email = Email codes
    .text = Let this service send sign-in codes to any address, through your mail server.
    .demo = In the demo, every key may send email codes, even with a limit of 0.
    .name = Service name
    .name-hint = This name appears in every email that is sent for the service. Check that the key really belongs to the service that you name.
    .limit = Daily limit
    .limit-hint = The most emails that the service may send in a day, counted from midnight UTC. Enter 0 to turn email codes off.
    .return = Let the service send the emails itself
    .return-hint = Postern then gives each code to the service, which emails it. The risk is that anyone who steals the API secret can get a valid code for any of the service’s users.
    .save = Save email settings
    .done = The email settings of the API key { $name } were saved.
    .use = Emails today: { $sent } of { $limit }
    .sent = Emails today: { $sent }
console-suspend-key = Suspend
    .text = The service that uses this key can no longer verify its users. This lasts until an administrator resumes the key, or until the key’s owner signs in and rotates it to a new key.
    .done = The API key { $name } was suspended.
console-resume-key = Resume
    .text = The key works again at once, for everyone who knows its secret.
    .former-address = This key belongs to an email address that its owner’s account no longer has. So if you disable the owner’s account later, the key will keep working. To avoid this, first use “Hand over” to give the key to an account, and then resume the key.
    .former-owner = A former owner still knows this key’s secret. It is safer to leave the key suspended, and have a new owner rotate it to a new key.
    .reported = The key’s owner has reported a change to their account that they did not make. An intruder may have created this key.
    .done = The API key { $name } was resumed.
console-hand-over-key = Hand over
    .title = Hand over an API key
    .new-owner = New owner
    .warning = { $address } still knows the secret. Ask the new owner to rotate the key.
    .active = The former owner can still use the key until it is rotated or suspended.
    .suspended = The key stays suspended, but the new owner can still rotate it.
    .rotation = To rotate the key, the new owner creates a new API key, and then moves the service’s users from the old key to the new key. To move the users, they need the old key’s secret, which they can find in the service’s configuration.
    .done = The API key { $name } now belongs to { $address }. Ask them to rotate it.
console-stopping-services = { $count ->
        [one] { $number } service will stop
       *[other] { $number } services will stop
    }
    .text = A service stops working when the owner of its MFA API key loses their access. To keep the service running, an administrator can first hand the key over to someone else.

passkey-offer-skip = Not now

console-passkey = Make “{ $name }” a console passkey
    .verify = First use this passkey, to show that you have it.
    .no-key = To confirm this passkey yourself, you would need another passkey that already opens the admin console. You do not have one, so someone else must confirm it for you.
    .approve = This passkey is still waiting for approval. Approve it on your Security page first.
    .confirm = To let this passkey open the admin console, confirm it with a passkey that already opens the console.
console-passkey-use = Use “{ $name }”
console-passkey-confirm-with = Confirm with “{ $name }”
console-passkey-security = Go to Security
console-passkey-no-scripts = Turn on JavaScript to confirm a passkey.
console-passkey-other = You used a different passkey.
    .text = Try again with the passkey whose name is on the button.
console-passkey-admin = Don’t have a console passkey?
    .text = Another administrator, or whoever runs the server, can confirm this passkey. Read its approval code to them:
console-passkey-done = “{ $name }” is a console passkey
    .text = It now opens the admin console.

lost-continue = Continue
