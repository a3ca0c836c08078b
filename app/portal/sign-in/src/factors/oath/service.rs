//! Enrols, verifies and removes the shared secrets of TOTP and HOTP.

use std::marker::PhantomData;

use postern_core::assurance::{self, OwnerAction};
use postern_core::engine::Result;
use postern_core::factor::oath::Algorithm;
use postern_core::factor::otpauth::{Provisioning, checked_label_name, default_account};
use postern_core::factor::{Submission, email_code};
use postern_core::model::{
    Code, FactorId, FactorKind, FactorRecord, FactorState, Refusal, RequestField, Secret, Session, SessionContext,
    Timestamp, User,
};
use postern_core::rules::limits;
use postern_identity::accounts::checked_name;
use postern_identity::sessions::SessionState;
use postern_identity::{IdentityServices, Passed};

/// TOTP or HOTP parameters, with conversion to and from the stored factor state.
pub trait OathSetting: Copy + Default + Send + Sync + 'static {
    /// The factor kind that these parameters belong to: TOTP or HOTP.
    const KIND: FactorKind;
    /// How many factors of this kind an account may have.
    const MAX_FACTORS: usize;

    /// Returns the translated name for a factor that the user has not named, such as "Authenticator app".
    fn default_name() -> String;

    /// Returns the algorithm, the code length and, for TOTP, the period.
    fn format(self) -> CodeFormat;

    /// Encodes a new factor for storage. `secret` is the raw HMAC key, and `account` is the label in the app.
    fn new_state(self, secret: Secret<Vec<u8>>, account: String) -> FactorState;

    /// Decodes a stored factor into its OTP parameters and provisioning data.
    ///
    /// # Errors
    ///
    /// Fails if the state cannot be decoded.
    fn read(state: &FactorState, portal: &str) -> Result<(Self, Provisioning)>;
}

/// The OTP parameters that an authenticator app must support.
#[derive(Clone, Copy, Debug)]
pub struct CodeFormat {
    /// The hash function of the HMAC (RFC 6238 §1.2).
    pub algorithm: Algorithm,
    /// The number of decimal digits in a code.
    pub digits: u8,
    /// The TOTP time step in seconds; `None` for HOTP.
    pub period: Option<u64>,
}

/// A TOTP or HOTP secret that the user has not yet confirmed with a code.
#[derive(Debug)]
pub struct Enrolment<S> {
    /// The factor's ID, which stays the same after confirmation.
    pub id: FactorId,
    /// The OTP parameters, such as the algorithm and the code length.
    pub setting: S,
    /// The secret for the authenticator app, as an `otpauth:` URI and in base32.
    pub provisioning: Provisioning,
    /// The deadline for entering the first code.
    pub expires_at: Timestamp,
}

/// Whether a user has set up TOTP or HOTP. The type `S` selects which of the two.
#[derive(Debug)]
pub enum Status<S> {
    /// The user has no confirmed factor of this kind, and no pending enrolment that this session may see.
    None,
    /// An enrolment is waiting for its first code.
    Pending(Enrolment<S>),
    /// The confirmed factors, oldest first. Never empty.
    Enrolled(Vec<(FactorRecord, S)>),
}

impl<S: OathSetting> Status<S> {
    /// Returns the OTP parameters in use, or the defaults if nothing is enrolled. With several factors,
    /// uses the oldest.
    pub fn setting(&self) -> S {
        match self {
            Self::None => S::default(),
            Self::Pending(enrolment) => enrolment.setting,
            Self::Enrolled(factors) => factors.first().map_or_default(|(_, setting)| *setting),
        }
    }
}

/// Enrols, verifies and removes TOTP or HOTP factors. The parameter type `S` selects which of the two.
#[derive(Clone)]
pub struct OathService<S> {
    pub(in crate::factors) identity: IdentityServices,
    setting: PhantomData<S>,
}

impl<S: OathSetting> OathService<S> {
    /// Creates the service from the shared identity services.
    pub fn new(identity: &IdentityServices) -> Self {
        Self { identity: identity.clone(), setting: PhantomData }
    }

    /// Begins an enrolment with a random secret, replacing any pending enrolment. `account` is the label that the
    /// authenticator app shows. The default label is the email address plus a random suffix.
    ///
    /// # Errors
    ///
    /// Fails if the label is invalid, the session may not add factors, or the user is already enrolled.
    pub async fn begin_enrolment(
        &self,
        context: &SessionContext,
        setting: S,
        account: Option<&str>,
    ) -> Result<Enrolment<S>> {
        self.begin_named_enrolment(context, setting, account, None).await
    }

    /// Like [`Self::begin_enrolment`], with an optional `name` for the factor. The name is required if the user already
    /// has a factor of this kind.
    ///
    /// # Errors
    ///
    /// Fails like [`Self::begin_enrolment`], or if `name` is invalid.
    pub async fn begin_named_enrolment(
        &self,
        context: &SessionContext,
        setting: S,
        account: Option<&str>,
        name: Option<&str>,
    ) -> Result<Enrolment<S>> {
        let limit = if context.is_signed_in() && name.is_some() { S::MAX_FACTORS } else { 1 };
        let name = name.map_or_else(|| Ok(S::default_name()), checked_name)?;
        let account = account.map(|account| checked_label_name(RequestField::Account, account)).transpose()?;
        let secret = setting.format().algorithm.new_secret(|bytes| self.identity.backend.entropy.fill(bytes));
        let state = |user: &User| {
            let account = account.clone().map_or_else(|| self.default_label(user), Ok)?;
            Ok(setting.new_state(secret.clone(), account))
        };
        let record = self.identity.factor_editor.begin_enrolment(context, &S::KIND, limit, &name, state).await?;
        self.read(&record, &context.session)
    }

    /// Verifies a code. The first correct one confirms the enrolment.
    ///
    /// # Errors
    ///
    /// Fails if the code is wrong or replayed, or the factor is missing, rate-limited or locked.
    pub async fn verify(&self, context: &SessionContext, code: &Code) -> Result<Passed> {
        self.identity.verifier.verify(context.into(), &S::KIND, &Submission::Code(code)).await
    }

    /// Removes the factor that was added last, confirmed or not.
    ///
    /// # Errors
    ///
    /// Fails if no factor is enrolled or the session needs a step-up.
    pub async fn remove(&self, context: &SessionContext) -> Result<()> {
        let state = self.identity.sessions.load_state(context).await?;
        let newest = state.factors().filter(|factor| factor.kind == S::KIND).last();
        self.identity.factor_editor.remove_factor(context, newest.ok_or(Refusal::NotEnrolled)?.id).await
    }

    /// Returns the session's pending enrolment, or else the confirmed factors.
    ///
    /// A pending enrolment contains the secret, which a stolen session cookie must not reveal. So it is returned only
    /// while the session may add a factor without re-authenticating.
    ///
    /// # Errors
    ///
    /// Fails if a stored factor cannot be decoded.
    pub fn status(&self, state: &SessionState) -> Result<Status<S>> {
        let may_add = state.account().is_none()
            || assurance::authorize(OwnerAction::AddFactor, state.user(), state.session.handle, state.now).is_ok();
        match Self::pending(state) {
            Some(record) if may_add => Ok(Status::Pending(self.read(record, &state.session)?)),
            _ => self.confirmed_status(state),
        }
    }

    pub(super) fn pending(state: &SessionState) -> Option<&FactorRecord> {
        state.factors().find(|factor| factor.kind == S::KIND && factor.confirmed_at.is_none())
    }

    pub(super) fn confirmed_status(&self, state: &SessionState) -> Result<Status<S>> {
        let mut confirmed = Vec::new();
        for record in state.factors().filter(|factor| factor.kind == S::KIND && factor.confirmed_at.is_some()) {
            confirmed.push((record.clone(), self.read(record, &state.session)?.setting));
        }
        Ok(if confirmed.is_empty() { Status::None } else { Status::Enrolled(confirmed) })
    }

    fn default_label(&self, user: &User) -> Result<String> {
        let owner = email_code::address_of(user)?.map_or_else(|| "visitor".to_owned(), |address| address.to_string());
        Ok(default_account(&owner, self.identity.backend.entropy.as_ref()))
    }

    fn read(&self, record: &FactorRecord, session: &Session) -> Result<Enrolment<S>> {
        let (setting, provisioning) = S::read(&record.state, self.identity.backend.name())?;
        let expires_at = session.expires_at.min(record.added_at + limits::ENROLMENT_LIFETIME);
        Ok(Enrolment { id: record.id, setting, provisioning, expires_at })
    }
}
