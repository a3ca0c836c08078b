//! Saves a change to an application after an admin has reviewed its preview. People who have to add a factor because of
//! the change can be sent a reminder and given an enrolment window.

use crate::error::{ManagementError, ManagementRefusal, Result};
use postern_applications::{ApplicationFields, InvalidField, UpcomingLevel};
use postern_core::metrics;
use postern_core::model::Permission::ManageApplications;

use super::service::ApplicationService;
use super::views::{AffectedPerson, ApplicationView, Impact};
use crate::email::Reminder;

/// A change to an application, with the options that the admin chose when reviewing it.
pub struct ReviewedChange<'a> {
    /// The new settings, exactly as they were previewed. They describe a new level as applying at once, but `start` can
    /// postpone it.
    pub settings: ApplicationFields,
    /// The version of the settings that the preview started from.
    pub version: &'a str,
    /// The [digest](super::ApplicationChange::digest) of the preview.
    pub digest: &'a str,
    /// When the new level starts to apply. Required if the change raises the level, and ignored otherwise.
    pub start: Option<LevelStart<'a>>,
    /// Whether to email the people who have to add a factor.
    pub sends_reminders: bool,
    /// Whether to open an enrolment window for the people who have to add a factor.
    pub opens_enrolment: bool,
}

/// When a stricter level starts to apply.
#[derive(Clone, Copy)]
pub enum LevelStart<'a> {
    Now,
    /// A day in the portal's time zone, such as `2027-03-22`.
    On(&'a str),
}

/// The result of saving a [`ReviewedChange`].
pub struct ChangeReport {
    /// The application after the change.
    pub application: ApplicationView,
    /// Whether a stricter level applies from now on.
    pub has_raised_level: bool,
    /// The stricter level that the change has scheduled for a later date, if any.
    pub announced_level: Option<UpcomingLevel>,
    pub reminders_sent: usize,
    pub reminders_failed: usize,
    /// How many enrolment windows were opened, if that was asked for.
    pub windows_opened: Option<usize>,
}

impl ApplicationService {
    /// Saves a change, provided that it still does what its preview showed. If a reminder cannot be sent or an
    /// enrolment window cannot be opened, the change is still saved, and the report's counts show the shortfall.
    ///
    /// # Errors
    /// Fails in the same cases as [`Self::change_version`]. Also fails with `ChangedSincePreview` if the change would
    /// admit different groups or accounts from those in the preview, and with `InvalidApplication` if the level is
    /// raised without a `start`.
    pub async fn save_reviewed_change(&self, application: &str, change: ReviewedChange<'_>) -> Result<ChangeReport> {
        self.admin.require(ManageApplications)?;
        let ReviewedChange { mut settings, version, digest, start, sends_reminders, opens_enrolment } = change;
        let before = self.get(application).await?.application;
        // Repeat the preview to get the same people whom the admin saw in the review. The impact of the saved change
        // would leave people out if the level's start date had already been announced.
        let impact = if sends_reminders || opens_enrolment {
            self.preview_change(&before.id, &settings).await?.impact
        } else {
            Impact::default()
        };

        let raises_level = settings.level.is_some_and(|level| level > before.level);
        if raises_level {
            let start = start.ok_or(ManagementRefusal::InvalidApplication(InvalidField::LevelFrom))?;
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
            follows_new_window: opens_enrolment,
        };
        let people = impact.need_factor.items;
        let windows_opened = if opens_enrolment { Some(self.open_enrolment_windows(&people).await) } else { None };
        let recipients = if sends_reminders { people.as_slice() } else { &[] };
        let email = self.management.email();
        let reminders_sent =
            count_successes("reminder", recipients, |person| email.remind(&person.id, &reminder)).await;

        Ok(ChangeReport {
            has_raised_level: after.level > before.level,
            application: after,
            announced_level,
            reminders_sent,
            reminders_failed: recipients.len() - reminders_sent,
            windows_opened,
        })
    }

    /// Opens an enrolment window for each of `people`, and returns how many were opened. Skips anybody whose account
    /// the admin may not change.
    pub async fn open_enrolment_windows(&self, people: &[AffectedPerson]) -> usize {
        let accounts = self.admin.accounts();
        count_successes("enrolment window", people, |person| accounts.open_enrolment_window(&person.id)).await
    }
}

/// Runs `action` for each person, and returns how often it succeeded. A refusal skips that person, and an internal
/// error stops the loop. The error is logged under the name `step` rather than returned, because the admin must still
/// learn that the application was saved.
async fn count_successes<'p, E: Into<ManagementError>, F: Future<Output = Result<(), E>>>(
    step: &'static str,
    people: &'p [AffectedPerson],
    action: impl Fn(&'p AffectedPerson) -> F,
) -> usize {
    let mut count = 0;
    for person in people {
        match action(person).await.map_err(E::into) {
            Ok(()) => count += 1,
            Err(ManagementError::Refused(_)) => {}
            Err(ManagementError::InternalError(error)) => {
                metrics::best_effort::<()>(step, Err(error));
                break;
            }
        }
    }
    count
}
