//! Saves a change to an application that an admin has reviewed, and helps those who have to add a factor.

use postern_applications::{ApplicationFields, InvalidField, UpcomingLevel};
use postern_core::metrics;
use postern_core::model::Permission::ManageApplications;

use super::service::ApplicationService;
use super::views::{AffectedPerson, ApplicationView, Impact};
use crate::email::Reminder;
use postern_admin::{AdminError, AdminRefusal, Result};

/// A change to an application, and what the admin has chosen in its review.
pub struct ReviewedChange<'a> {
    /// The settings of the preview, in which a new level applies at once.
    pub settings: ApplicationFields,
    /// The version of the settings that the preview started from.
    pub version: &'a str,
    /// The [digest](super::ApplicationChange::digest) of the preview.
    pub digest: &'a str,
    /// Required if the change raises the level, and ignored otherwise.
    pub start: Option<LevelStart<'a>>,
    /// Whether to email those who have to add a factor.
    pub sends_reminders: bool,
    /// Whether to open their enrolment windows.
    pub opens_enrolment: bool,
}

/// When a stricter level starts to apply.
#[derive(Clone, Copy)]
pub enum LevelStart<'a> {
    Now,
    /// A day in the portal's time zone, such as `2027-03-22`.
    On(&'a str),
}

/// What saving a [`ReviewedChange`] has done.
pub struct ChangeReport {
    /// The application after the change.
    pub application: ApplicationView,
    /// Whether a stricter level applies from now on.
    pub has_raised_level: bool,
    /// The stricter level that the change has announced.
    pub announced_level: Option<UpcomingLevel>,
    pub reminders_sent: usize,
    pub reminders_failed: usize,
    /// How many enrolment windows were opened, if that was asked for.
    pub windows_opened: Option<usize>,
}

impl ApplicationService {
    /// Saves a change if it still does what its preview has shown. A reminder or a window that fails is only counted.
    ///
    /// # Errors
    /// As [`Self::change_version`], `ChangedSincePreview` if the change would admit other groups or accounts than in
    /// the preview, and `InvalidApplication` if a stricter level has no start.
    pub async fn save_reviewed_change(&self, application: &str, change: ReviewedChange<'_>) -> Result<ChangeReport> {
        self.admin.require(ManageApplications)?;
        let ReviewedChange { mut settings, version, digest, start, sends_reminders, opens_enrolment } = change;
        let before = self.get(application).await?.application;
        // These are the people of the review. The change itself leaves out those for whom its date is not new.
        let impact = if sends_reminders || opens_enrolment {
            self.preview_change(&before.id, &settings).await?.impact
        } else {
            Impact::default()
        };

        let raises_level = settings.level.is_some_and(|level| level > before.level);
        if raises_level {
            let start = start.ok_or(AdminRefusal::InvalidApplication(InvalidField::LevelFrom))?;
            settings.level_from = match start {
                LevelStart::Now => None,
                LevelStart::On(day) => Some(day.to_owned()),
            };
        }
        let after = self.commit_change(&before.id, Some(version), Some(digest), &settings).await?.application;

        let announced_level = after.upcoming_level().filter(|_| raises_level);
        let reminder = Reminder {
            level: impact.needed_level,
            application: Some(after.name.clone()),
            starts_at: announced_level.map(|upcoming| upcoming.from),
        };
        let people = impact.need_factor.items;
        let windows_opened = if opens_enrolment { Some(self.open_enrolment_windows(&people).await) } else { None };
        let recipients = if sends_reminders { people.as_slice() } else { &[] };
        let reminders_sent =
            count_successes("reminder", recipients, |person| self.email_service.remind(&person.id, &reminder)).await;

        Ok(ChangeReport {
            has_raised_level: after.level > before.level,
            application: after,
            announced_level,
            reminders_sent,
            reminders_failed: recipients.len() - reminders_sent,
            windows_opened,
        })
    }

    /// Opens the enrolment windows of those whom a saved rule affects, as far as the admin may, and returns how many.
    pub async fn open_enrolment_windows(&self, people: &[AffectedPerson]) -> usize {
        count_successes("enrolment window", people, |person| self.accounts.open_enrolment_window(&person.id)).await
    }
}

/// Runs an action for each person, skips refusals, and stops at an internal error. That is only logged as `step`, because
/// it must not hide that the application is saved.
async fn count_successes<'p, F: Future<Output = Result<()>>>(
    step: &'static str,
    people: &'p [AffectedPerson],
    action: impl Fn(&'p AffectedPerson) -> F,
) -> usize {
    let mut count = 0;
    for person in people {
        match action(person).await {
            Ok(()) => count += 1,
            Err(AdminError::Refused(_)) => {}
            Err(AdminError::InternalError(error)) => {
                metrics::best_effort::<()>(step, Err(error));
                break;
            }
        }
    }
    count
}
