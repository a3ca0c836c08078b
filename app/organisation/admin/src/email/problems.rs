//! The problem types for test emails and reminders.

use postern_web::api::problem_kinds;

problem_kinds! {
    TOO_MANY_EMAILS: TOO_MANY_REQUESTS "too-many-emails" "Too many emails"
        "The mailbox has reached its limit of invitations and reminders." retryable;
    TOO_MANY_TEST_EMAILS: TOO_MANY_REQUESTS "too-many-test-emails" "Too many test emails"
        "The caller has sent 10 test emails within 10 minutes." retryable;
    TEST_EMAIL_FAILED: CONFLICT "test-email-failed" "Test email failed"
        "The mail server did not accept the test email.";
    NEVER_SIGNED_IN: CONFLICT "never-signed-in" "Never signed in" "A person who is only invited gets no reminder.";
    NO_REMINDER_NEEDED: CONFLICT "no-reminder-needed" "No reminder needed"
        "The person has the factor that the reminder would ask for.";
}
