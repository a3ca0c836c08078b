//! Enrols, verifies and removes the shared secrets of TOTP and HOTP.

use std::marker::PhantomData;

use crate::holders::{Holders, Passed, VisitState, checked_name};
use postern_core::engine::Result;
use postern_core::factor::oath::Algorithm;
use postern_core::factor::otpauth::{Provisioning, checked_label_name};
use postern_core::factor::{Submission, email_code};
use postern_core::model::{
    Code, FactorId, FactorKind, FactorRecord, FactorState, Holder, Refusal, Secret, Timestamp, Visit,
};
use postern_core::rules::limits;

/// The settings of TOTP or HOTP, and how they are stored.
pub trait OathSetting: Copy + Default + Send + Sync + 'static {
    const KIND: FactorKind;
    /// How many factors of this kind an account may have.
    const MAX_FACTORS: usize;

    fn default_name() -> String;

    fn format(self) -> CodeFormat;

    fn new_state(self, secret: Secret<Vec<u8>>, account: String) -> FactorState;

    /// Returns the settings of a stored factor, and its secret as apps read it.
    ///
    /// # Errors
    ///
    /// Fails if the state cannot be decoded.
    fn read(state: &FactorState, issuer: &str) -> Result<(Self, Provisioning)>;
}

/// The settings that an app has to support.
#[derive(Clone, Copy, Debug)]
pub struct CodeFormat {
    pub algorithm: Algorithm,
    pub digits: u8,
    /// Seconds; `None` for HOTP.
    pub period: Option<u64>,
}

/// A secret that waits for its first code.
#[derive(Debug)]
pub struct Enrolment<S> {
    pub id: FactorId,
    pub setting: S,
    pub provisioning: Provisioning,
    pub expires_at: Timestamp,
}

/// A holder's factors of one kind.
#[derive(Debug)]
pub enum Status<S> {
    None,
    Pending(Enrolment<S>),
    /// Oldest first, never empty.
    Enrolled(Vec<(FactorRecord, S)>),
}

impl<S: OathSetting> Status<S> {
    /// Returns the settings of the pending or the oldest factor, or the defaults.
    pub(crate) fn setting(&self) -> S {
        match self {
            Self::None => S::default(),
            Self::Pending(enrolment) => enrolment.setting,
            Self::Enrolled(factors) => factors.first().map(|(_, setting)| *setting).unwrap_or_default(),
        }
    }
}

#[derive(Clone)]
pub struct OathService<S> {
    pub(in crate::factors) holders: Holders,
    setting: PhantomData<S>,
}

impl<S: OathSetting> OathService<S> {
    pub(crate) fn new(holders: Holders) -> Self {
        Self { holders, setting: PhantomData }
    }

    /// Begins an enrolment with a random secret, replacing an unconfirmed one. `account` is the label in the
    /// authenticator app, by default the email address.
    ///
    /// # Errors
    ///
    /// Refuses an invalid label, a session that may not add factors, and a holder who has such a factor already.
    pub async fn begin_enrolment(&self, visit: &Visit, setting: S, account: Option<&str>) -> Result<Enrolment<S>> {
        self.begin_named_enrolment(visit, setting, account, None).await
    }

    /// Like [`Self::begin_enrolment`]. With a name, an account can add up to [`OathSetting::MAX_FACTORS`].
    ///
    /// # Errors
    ///
    /// Also refuses an invalid name.
    pub async fn begin_named_enrolment(
        &self,
        visit: &Visit,
        setting: S,
        account: Option<&str>,
        name: Option<&str>,
    ) -> Result<Enrolment<S>> {
        let limit = if visit.is_signed_in() && name.is_some() { S::MAX_FACTORS } else { 1 };
        let name = name.map_or_else(|| Ok(S::default_name()), checked_name)?;
        let account = account.map(|account| checked_label_name("account", account)).transpose()?;
        let secret = setting.format().algorithm.new_secret(|bytes| self.holders.backend.entropy.fill(bytes));
        let state = |holder: &Holder| {
            let account = account.clone().map_or_else(|| default_account(holder), Ok)?;
            Ok(setting.new_state(secret.clone(), account))
        };
        self.read(&self.holders.begin_enrolment(visit, &S::KIND, limit, &name, state).await?)
    }

    /// Verifies a code. The first correct one confirms the enrolment.
    ///
    /// # Errors
    ///
    /// Refuses a wrong or used code, and any code if the factor is missing, rate-limited or locked.
    pub async fn verify(&self, visit: &Visit, code: &Code) -> Result<Passed> {
        self.holders.verify(visit.into(), &S::KIND, &Submission::Code(code)).await
    }

    /// Removes the factor that was added last, confirmed or not.
    ///
    /// # Errors
    ///
    /// Refuses if there is none, or if the session needs a step-up.
    pub async fn remove(&self, visit: &Visit) -> Result<()> {
        let state = self.holders.load_visit_state(visit).await?;
        let newest = state.factors().filter(|factor| factor.kind == S::KIND).last();
        self.holders.remove_factor(visit, newest.ok_or(Refusal::NotEnrolled)?.id).await
    }

    /// Returns the session's pending enrolment, or else the confirmed factors.
    ///
    /// # Errors
    ///
    /// Fails if a stored factor cannot be decoded.
    pub fn status(&self, state: &VisitState) -> Result<Status<S>> {
        let mut confirmed = Vec::new();
        for record in state.factors().filter(|factor| factor.kind == S::KIND) {
            let enrolment = self.read(record)?;
            if record.confirmed_at.is_none() {
                return Ok(Status::Pending(enrolment));
            }
            confirmed.push((record.clone(), enrolment.setting));
        }
        Ok(if confirmed.is_empty() { Status::None } else { Status::Enrolled(confirmed) })
    }

    fn read(&self, record: &FactorRecord) -> Result<Enrolment<S>> {
        let (setting, provisioning) = S::read(&record.state, self.holders.backend.name())?;
        Ok(Enrolment { id: record.id, setting, provisioning, expires_at: record.added_at + limits::ENROLMENT_LIFETIME })
    }
}

fn default_account(holder: &Holder) -> Result<String> {
    let Some(email) = holder.find_by_kind(&email_code::KIND) else { return Ok("visitor".to_owned()) };
    Ok(email_code::State::read(&email.state)?.address.to_string())
}
