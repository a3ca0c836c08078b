//! Use cases of authenticator apps: enrol, verify, remove.

use std::sync::Arc;

use crate::backend::Backend;
use crate::factors::oath::{NewSecret, OathEnrolments};
use crate::holders::{Holders, Passed, VisitState, checked_name};
use postern_core::engine::Answer;
use postern_core::factor::Submission;
use postern_core::factor::otpauth::Provisioning;
use postern_core::factor::totp::{KIND, Setting, State};
use postern_core::model::{Code, FactorId, FactorRecord, Timestamp, Visit};
use postern_core::rules::limits;

/// An enrolment that waits for its first code.
#[derive(Debug)]
pub struct TotpEnrolment {
    pub id: FactorId,
    pub setting: Setting,
    pub provisioning: Provisioning,
    /// When the secret expires.
    pub lapses_at: Timestamp,
    /// When the current time step ends.
    pub step_ends: Timestamp,
}

/// The state of a visit's authenticator apps.
#[derive(Debug)]
pub enum TotpStatus {
    None,
    Waiting(TotpEnrolment),
    /// Oldest first; there is at least one.
    Enrolled(Vec<EnrolledApp>),
}

/// A confirmed authenticator app.
#[derive(Clone, Debug)]
pub struct EnrolledApp {
    pub record: FactorRecord,
    pub setting: Setting,
    /// When its current time step ends.
    pub step_ends: Timestamp,
}

/// Enrols, verifies and removes authenticator apps.
#[derive(Clone)]
pub struct TotpService {
    backend: Arc<Backend>,
    holders: Holders,
    oath: OathEnrolments,
}

impl TotpService {
    pub(crate) fn new(holders: Holders) -> Self {
        Self { backend: Arc::clone(&holders.backend), oath: OathEnrolments::new(holders.clone()), holders }
    }

    /// Begins an enrolment with a random secret. Replaces an unconfirmed enrolment. Fails with `AlreadyEnrolled` if a
    /// confirmed one exists. `account` is the account name in the authenticator app; `None` uses the email address.
    pub async fn begin_enrolment(
        &self,
        visit: &Visit,
        setting: Setting,
        account: Option<&str>,
    ) -> Answer<TotpEnrolment> {
        self.begin_named_enrolment(visit, setting, account, None).await
    }

    /// As [`Self::begin_enrolment`]. With a name, an account can have [`limits::MAX_APPS`] confirmed ones.
    pub async fn begin_named_enrolment(
        &self,
        visit: &Visit,
        setting: Setting,
        account: Option<&str>,
        name: Option<&str>,
    ) -> Answer<TotpEnrolment> {
        let most = if visit.is_signed_in() && name.is_some() { limits::MAX_APPS } else { 1 };
        let name = name.map_or_else(|| Ok(t!("totp-label-name")), checked_name)?;
        let new = NewSecret { kind: KIND, most, name: &name, algorithm: setting.algorithm, account };
        let state = |secret, account| State::new(setting, secret, account).write();
        let record = self.oath.begin(visit, new, state).await?;
        Ok(self.enrolment(&record, &State::read(&record.state)?, record.added_at))
    }

    /// Verifies a code. The first correct code confirms the enrolment.
    pub async fn verify(&self, visit: &Visit, code: &Code) -> Answer<Passed> {
        self.holders.verify(visit.into(), &KIND, &Submission::Code(code)).await
    }

    /// Removes the authenticator app that was added last, confirmed or not.
    pub async fn remove(&self, visit: &Visit) -> Answer<()> {
        self.oath.remove_newest(visit, &KIND).await
    }

    pub fn status(&self, visit: &VisitState) -> Answer<TotpStatus> {
        let mut apps = Vec::new();
        for record in visit.factors().filter(|factor| factor.kind == KIND) {
            let state = State::read(&record.state)?;
            if record.confirmed_at.is_none() {
                return Ok(TotpStatus::Waiting(self.enrolment(record, &state, visit.now)));
            }
            let (setting, step_ends) = (state.setting(), state.step_ends(visit.now));
            apps.push(EnrolledApp { record: record.clone(), setting, step_ends });
        }
        Ok(if apps.is_empty() { TotpStatus::None } else { TotpStatus::Enrolled(apps) })
    }

    fn enrolment(&self, record: &FactorRecord, state: &State, now: Timestamp) -> TotpEnrolment {
        TotpEnrolment {
            id: record.id,
            setting: state.setting(),
            provisioning: Provisioning::of_totp(state, self.backend.name()),
            lapses_at: record.added_at + limits::ENROLMENT_LIFETIME,
            step_ends: state.step_ends(now),
        }
    }
}
