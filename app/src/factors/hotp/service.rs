//! Use cases of counter tokens: enrol, verify, resynchronize, remove.

use std::sync::Arc;

use crate::backend::Backend;
use crate::factors::oath::{NewSecret, OathEnrolments};
use crate::holders::{Holders, Passed, VisitState};
use postern_core::engine::Answer;
use postern_core::factor::Submission;
use postern_core::factor::hotp::{KIND, Setting, State};
use postern_core::factor::otpauth::Provisioning;
use postern_core::model::{Code, FactorId, FactorRecord, Refusal, Timestamp, Visit};
use postern_core::rules::limits;

/// An enrolment that waits for its first code.
#[derive(Debug)]
pub struct HotpEnrolment {
    pub id: FactorId,
    pub setting: Setting,
    pub provisioning: Provisioning,
    /// When the secret expires.
    pub lapses_at: Timestamp,
}

/// The state of a visit's counter token.
#[derive(Debug)]
pub enum HotpStatus {
    None,
    Waiting(HotpEnrolment),
    /// `setting.initial_count` is the next expected counter.
    Enrolled {
        record: FactorRecord,
        setting: Setting,
    },
}

/// Enrols, verifies and removes HOTP tokens.
#[derive(Clone)]
pub struct HotpService {
    backend: Arc<Backend>,
    holders: Holders,
    oath: OathEnrolments,
}

impl HotpService {
    pub(crate) fn new(holders: Holders) -> Self {
        Self { backend: Arc::clone(&holders.backend), oath: OathEnrolments::new(holders.clone()), holders }
    }

    /// Begins an enrolment with a random secret. Replaces an unconfirmed enrolment. Fails with
    /// [`Refusal::AlreadyEnrolled`] if a confirmed one exists. `account` is the account name in the authenticator app;
    /// `None` uses the email address.
    pub async fn begin_enrolment(
        &self,
        visit: &Visit,
        setting: Setting,
        account: Option<&str>,
    ) -> Answer<HotpEnrolment> {
        let new =
            NewSecret { kind: KIND, most: 1, name: &t!("hotp-label-name"), algorithm: setting.algorithm, account };
        let state = |secret, account| State::new(setting, secret, account).write();
        let record = self.oath.begin(visit, new, state).await?;
        Ok(self.enrolment(&record, &State::read(&record.state)?))
    }

    /// Verifies a code. The first correct code confirms the enrolment. Skipped codes are refused afterwards.
    pub async fn verify(&self, visit: &Visit, code: &Code) -> Answer<Passed> {
        self.holders.verify(visit.into(), &KIND, &Submission::Code(code)).await
    }

    /// Resynchronizes a token with two consecutive codes (RFC 4226 §7.4). Counts as one attempt.
    pub async fn resync(&self, visit: &Visit, code: &Code, next: &Code) -> Answer<Passed> {
        self.holders.verify(visit.into(), &KIND, &Submission::Pair(code, next)).await
    }

    /// Removes the counter token, confirmed or not.
    pub async fn remove(&self, visit: &Visit) -> Answer<()> {
        self.oath.remove_newest(visit, &KIND).await
    }

    pub fn status(&self, visit: &VisitState) -> Answer<HotpStatus> {
        let Some(record) = visit.only(&KIND) else { return Ok(HotpStatus::None) };
        let state = State::read(&record.state)?;
        Ok(match record.confirmed_at {
            None => HotpStatus::Waiting(self.enrolment(record, &state)),
            Some(_) => HotpStatus::Enrolled { record: record.clone(), setting: state.setting() },
        })
    }

    /// Returns the next expected counter. Fails with [`Refusal::NotEnrolled`] if there is no counter token.
    pub async fn counter(&self, visit: &Visit) -> Answer<u64> {
        let state = self.holders.load_visit_state(visit).await?;
        let record = state.only(&KIND).ok_or(Refusal::NotEnrolled)?;
        Ok(State::read(&record.state)?.counter)
    }

    fn enrolment(&self, record: &FactorRecord, state: &State) -> HotpEnrolment {
        HotpEnrolment {
            id: record.id,
            setting: state.setting(),
            provisioning: Provisioning::of_hotp(state, self.backend.name()),
            lapses_at: record.added_at + limits::ENROLMENT_LIFETIME,
        }
    }
}
