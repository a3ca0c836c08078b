//! The refusals of the use cases for test emails and reminders.

use postern_core::model::Timestamp;
use postern_identity::i18n::time::day_and_time;
use postern_web::api::{Problem, ToProblem, problem_kind};
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, RequestRefusal, wraps};
use crate::problems::{NEVER_SIGNED_IN, NO_REMINDER_NEEDED, TEST_EMAIL_FAILED, TOO_MANY_EMAILS, TOO_MANY_TEST_EMAILS};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EmailRefusal {
    Request(RequestRefusal),
    /// The recipient's mailbox has reached its limit of invitations and reminders.
    TooManyEmails {
        until: Timestamp,
    },
    TooManyTestEmails {
        until: Timestamp,
    },
    /// The mail server did not accept a test email. `reply` is its reply, or why there was none.
    TestEmailFailed {
        reply: String,
    },
    /// The person is only invited.
    NeverSignedIn,
    /// The person has the factor that a reminder would ask for.
    NoReminderNeeded,
    /// The person has not added a required second factor in time, and cannot sign in to add one.
    EnrolmentMissed,
}

wraps!(EmailRefusal);

pub(super) type Result<T, E = AdminError<EmailRefusal>> = std::result::Result<T, E>;

impl EmailRefusal {
    /// Returns the problem type, with an explanation in the current language.
    pub(crate) fn problem(&self) -> Problem {
        match self {
            Self::Request(refusal) => refusal.to_problem(),
            Self::TooManyEmails { until } => {
                let message = t!("admin-refusal-too-many-emails", time = day_and_time(*until));
                Problem::new(TOO_MANY_EMAILS, message).retry_at(*until)
            }
            Self::TooManyTestEmails { until } => {
                let message = t!("admin-refusal-too-many-test-emails", time = day_and_time(*until));
                Problem::new(TOO_MANY_TEST_EMAILS, message).retry_at(*until)
            }
            Self::TestEmailFailed { reply } => {
                Problem::new(TEST_EMAIL_FAILED, t!("admin-refusal-test-email-failed", reply = reply))
            }
            Self::NeverSignedIn => Problem::new(NEVER_SIGNED_IN, t!("admin-refusal-never-signed-in")),
            Self::NoReminderNeeded => Problem::new(NO_REMINDER_NEEDED, t!("admin-refusal-no-reminder-needed")),
            Self::EnrolmentMissed => {
                Problem::new(problem_kind::SECOND_FACTOR_NEEDED, t!("admin-refusal-enrolment-missed"))
            }
        }
    }
}
