//! What the console's overview reports about the whole portal.

use std::time::Duration;

use crate::error::Result;
use postern_applications::Catalog;
use postern_core::engine::InternalError;
use postern_core::model::Permission::{ManageAccounts, ReadAccounts};
use postern_core::model::{Timestamp, UserId};
use postern_core::rules::level;
use postern_identity::accounts::{self, FoundAccount};
use postern_identity::audit::{DailyCounts, Usage};
use postern_identity::people::{Coverage, StatusFilter, StatusMatches};
use postern_identity::settings::Settings;
use postern_sso::oidc::Provider;

use super::tables;
use crate::management::Management;
use postern_admin::AccountSummary;
use postern_admin::Admin;
use postern_admin::has_console_passkey;

/// How many of the people who need attention are named.
const MAX_NAMED: usize = 3;

/// The age at which the overview recommends rotating the signing keys (NIST SP 800-57 Part 1 §5.3.6: one to three
/// years).
const OLD_SIGNING_KEYS: Duration = Duration::from_hours(365 * 24);

pub struct Overview {
    /// The last 30 days, oldest first, each with the time at which it began.
    pub days: Vec<(Timestamp, DailyCounts)>,
    pub coverage: Coverage,
    /// The names of the first few people who have no second factor.
    pub not_enrolled: Vec<String>,
    /// Whether anybody in `not_enrolled` can still add a second factor, so that a reminder would help.
    pub can_remind: bool,
    /// The names of the active people who have a passkey that is waiting for approval.
    pub waiting_keys: StatusMatches<String>,
    /// The names of the people whose end date is near.
    pub ending_soon: StatusMatches<String>,
    pub administrators: Administrators,
    pub expired_invitations: StatusMatches<String>,
    /// The invited people whose invitation the mail server has rejected.
    pub rejected_invitations: StatusMatches<AccountSummary>,
    /// The ids and names of the applications that still accept a secret that was replaced.
    pub previous_secrets: Vec<(String, String)>,
    /// The time when the current signing keys came into use. It is set only if they are old enough that they should be
    /// rotated.
    pub old_signing_keys_since: Option<Timestamp>,
    /// How many applications currently require level 3.
    pub passkey_applications: usize,
    pub audit_usage: Usage,
    pub is_checklist_hidden: bool,
    /// The day on which the history of the demo's sample company ends.
    pub last_sample_day: Option<Timestamp>,
}

/// The enabled accounts that have the role of administrator.
pub struct Administrators {
    /// How many of them have a console passkey. An administrator cannot use their role without one.
    pub with_key: usize,
    /// The id and the name of one administrator who has no console passkey, if there is any.
    pub without_key: Option<(UserId, String)>,
}

/// How many people, groups and applications there are.
#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    pub people: usize,
    pub groups: usize,
    pub applications: usize,
}

/// Provides the figures for the console's overview page, and stores whether the set-up checklist is hidden.
#[derive(Clone)]
pub struct OverviewService {
    admin: Admin,
    provider: Provider,
}

impl Management {
    /// Returns the use cases for the overview.
    pub fn overview(&self) -> OverviewService {
        OverviewService { admin: self.admin.clone(), provider: self.provider.clone() }
    }
}

impl OverviewService {
    /// Returns the totals, which every admin may see.
    pub async fn totals(&self) -> Result<Totals, InternalError> {
        let catalog = self.admin.registry.current().await?;
        Ok(Totals {
            people: self.admin.people.total().await?,
            groups: catalog.groups().iter().count(),
            applications: catalog.applications().count(),
        })
    }

    /// Returns the settings of the portal.
    pub fn settings(&self) -> &Settings {
        &self.admin.backend.settings
    }

    /// Returns the figures of the whole portal.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn load(&self) -> Result<Overview> {
        self.admin.require(ReadAccounts)?;
        self.admin.upkeep().flush_failures().await;

        let now = self.admin.now();
        let catalog = self.admin.registry.current().await?;
        let statuses = [
            StatusFilter::NotEnrolled,
            StatusFilter::EndingSoon,
            StatusFilter::KeyWaiting,
            StatusFilter::INVITATION_EXPIRED,
            StatusFilter::Rejected,
        ];
        let [not_enrolled, ending_soon, waiting_keys, expired, rejected] =
            self.admin.people.first_by_status(statuses, MAX_NAMED).await?;

        let not_enrolled = self.admin.repository.load_accounts(&not_enrolled.first).await?;
        let with_previous_secret = catalog.applications().filter(|it| it.has_previous_secret());
        let previous_secrets = with_previous_secret.map(|it| (it.id.clone(), it.name.clone())).collect();

        Ok(Overview {
            days: self.admin.audit_log.daily_counts().await?,
            coverage: self.admin.people.coverage().await?,
            not_enrolled: not_enrolled.iter().map(name).collect(),
            can_remind: not_enrolled.iter().any(|found| !self.admin.policy.has_missed_enrolment(&found.user, now)),
            ending_soon: self.named_people(ending_soon).await?,
            waiting_keys: self.named_people(waiting_keys).await?,
            administrators: self.administrators().await?,
            expired_invitations: self.named_people(expired).await?,
            rejected_invitations: StatusMatches {
                total: rejected.total,
                first: self.admin.summaries().load_summaries(&rejected.first).await?,
            },
            previous_secrets,
            old_signing_keys_since: self.old_signing_keys_since(&catalog).await?,
            passkey_applications: catalog.applications().filter(|it| it.requirement.level == level::PASSKEY).count(),
            audit_usage: self.admin.audit_log.usage().await?,
            is_checklist_hidden: self.admin.backend.exists(&tables::checklist_hidden()).await?,
            last_sample_day: self.admin.audit_log.last_sample_day().await?,
        })
    }

    /// Hides the set-up checklist from all administrators. This is for a portal that will never complete the checklist,
    /// because one of the steps does not apply to it.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not manage accounts.
    pub async fn hide_checklist(&self) -> Result<()> {
        self.admin.require_without_assertion(ManageAccounts)?;
        self.admin.backend.put(&tables::checklist_hidden(), &(), None).await?;
        Ok(())
    }

    async fn named_people(&self, matches: StatusMatches) -> Result<StatusMatches<String>> {
        let first = self.admin.repository.load_accounts(&matches.first).await?.iter().map(name).collect();
        Ok(StatusMatches { total: matches.total, first })
    }

    async fn old_signing_keys_since(&self, catalog: &Catalog) -> Result<Option<Timestamp>> {
        if catalog.applications().all(|it| it.openid().is_none()) {
            return Ok(None);
        }

        let since = InternalError::skip_unreadable(self.provider.newest_keys_sign_from().await)?;
        Ok(since.filter(|since| *since + OLD_SIGNING_KEYS <= self.admin.now()))
    }

    async fn administrators(&self) -> Result<Administrators> {
        let ids = self.admin.backend.begin().get(&accounts::tables::administrators()).await?.unwrap_or_default();
        let accounts = self.admin.repository.load_accounts(&ids).await?;
        let administrators = accounts.iter().filter(|found| found.user.is_administrator());
        let (with_key, without_key): (Vec<_>, Vec<_>) =
            administrators.partition(|found| has_console_passkey(&found.user));
        let without_key = without_key.first().map(|found| (found.id, name(found)));
        Ok(Administrators { with_key: with_key.len(), without_key })
    }
}

/// Returns the display name of an account, or else its user name.
fn name(found: &FoundAccount) -> String {
    found.user.account.as_ref().map_or_default(|account| account.name().to_owned())
}
