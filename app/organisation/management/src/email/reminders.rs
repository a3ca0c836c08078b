//! Asks people by email to add a second factor or a passkey.

use crate::error::{ManagementRefusal, Result};
use postern_core::model::{Refusal, Timestamp, User};
use postern_core::rules::level;
use postern_identity::accounts::{address_of, stage_queued_email};
use postern_identity::audit::Action;
use postern_identity::people::strongest_factor;
use postern_identity::{email, i18n};

use super::service::EmailService;
use postern_admin::AccountAction;
use postern_admin::AccountRef;
use postern_admin::AdminRefusal;
use postern_admin::targets::account_mut;

/// The content of a reminder email: which kind of factor the person should add, and which application needs it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reminder {
    /// 2 for any second factor, 3 for a passkey or a security key.
    pub level: u8,
    /// The name of the application that needs this level.
    pub application: Option<String>,
    /// When the application starts to require the level. `None` if it already does.
    pub starts_at: Option<Timestamp>,
    /// Whether the same change has opened an enrolment window for the person. A trial does not store that window.
    pub follows_new_window: bool,
}

impl Reminder {
    pub const SECOND_FACTOR: Self =
        Self { level: level::SECOND_FACTOR, application: None, starts_at: None, follows_new_window: false };
    pub const PASSKEY: Self = Self { level: level::PASSKEY, ..Self::SECOND_FACTOR };

    const fn needs_passkey(&self) -> bool {
        self.level >= level::PASSKEY
    }
}

impl EmailService {
    /// Checks that a reminder would help: the person lacks the factor that it asks for, and can sign in to add it.
    ///
    /// # Errors
    /// Fails if the account is disabled, has never signed in, has missed its enrolment window, or needs no reminder.
    /// Also fails if the portal sends no emails.
    pub(crate) fn check_reminder(&self, user: &User, reminder: &Reminder) -> Result<(), ManagementRefusal> {
        if user.is_disabled_or_ended(self.admin.now()) {
            return Err(Refusal::AccountDisabled.into());
        }
        if user.is_invited() {
            return Err(ManagementRefusal::NeverSignedIn);
        }
        if strongest_factor(user).number() >= reminder.level {
            return Err(ManagementRefusal::NoReminderNeeded);
        }
        let has_window = reminder.follows_new_window && self.admin.is_trial();
        if !has_window && self.admin.policy.has_missed_enrolment(user, self.admin.now()) {
            return Err(ManagementRefusal::EnrolmentMissed);
        }
        if self.admin.backend.settings.holds_emails {
            return Err(ManagementRefusal::EmailsHeld);
        }
        Ok(())
    }

    /// Emails a reminder in the person's language. The link in the email only leads to the sign-in page, and grants no
    /// access.
    ///
    /// # Errors
    ///
    /// `NoReminderNeeded` if the person has such a factor, `NeverSignedIn` if they are only invited, `EnrolmentMissed`,
    /// `TooManyEmails` and [`Refusal::AccountDisabled`]. Also fails if the account is not found, or the admin may not
    /// change it.
    pub async fn remind(&self, account: AccountRef<'_>, reminder: &Reminder) -> Result<()> {
        let id = self.admin.targets().find_for(AccountAction::Remind, account).await?.id;
        let catalog = self.admin.registry.current().await?;

        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.changes().edit(tx, id).await?;
                self.check_reminder(&edit.user, reminder)?;
                let address = address_of(&edit.user)?.ok_or(AdminRefusal::NoAccount)?;

                self.admin.changes().count_email_to(tx, &address).await?;
                let mut event = self.admin.event(Action::ReminderSent).address(&address);
                if let Some(application) = reminder.application.as_ref().and_then(|name| catalog.find(name)) {
                    event = event.application(application.audited());
                }

                let needed_by = reminder.application.as_deref().map(|application| (application, reminder.starts_at));
                let to = email::Person::new(&edit.user, address);
                let render =
                    || email::reminder(self.admin.emails.sender(), to, reminder.needs_passkey(), needed_by, tx.now);
                let email = i18n::with_language(account_mut(&mut edit.user)?.language, render);
                stage_queued_email(tx, id, &email)?;
                self.admin.emails.stage(tx, email)?;

                // Store only the audit event, because a reminder does not change the account.
                edit.effects.audit.push(event.about(id, &edit.user));
                edit.effects.stage(tx)?;
                Ok(())
            })
            .await
    }
}
