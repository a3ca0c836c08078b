//! Export and import of an API key and its users, with their secrets in plain text. `docs/reference/mfa-api.md`
//! describes the format.

use std::ops::AddAssign;

use data_encoding::BASE32_NOPAD;
use futures::future::join_all;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{InternalError, RecordKey};
use postern_core::factor::otpauth::checked_label_name;
use postern_core::factor::security_key::{Bytes, PortableKey, State, usable_credentials};
use postern_core::factor::setup_key;
use postern_core::factor::totp::{self, Setting};
use postern_core::model::{
    Activation, ApiKey, ApiKeyOptions, ApiKeyRecord, EmailAddress, FactorRecord, Network, Refusal, Secret, SubjectId,
    User,
};
use postern_core::rules::limits::MAX_KEYS;
use postern_identity::audit::Actor;
use serde::{Deserialize, Serialize};
use strum::IntoEnumIterator as _;

use super::error::{MfaApiRefusal, Result, UseCaseError};
use super::factors::CredentialId;
use super::records::Caller;
use super::secrets::{DerivedKeys, verifier};
use super::service::{ApiCredentials, MfaApi};
use super::tables::UserKind;
use super::user::ApiKeyUser;

const PAGE_SIZE: usize = 100;

/// Maximum number of users read or written concurrently.
const CONCURRENCY: usize = 32;

/// API key metadata, written as the first line of an export file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortableApiKey {
    pub key: ApiKey,
    pub email: EmailAddress,
    /// Hash of the API secret. An import with a different secret is rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verifier: Option<Bytes>,
    #[serde(default)]
    pub options: ApiKeyOptions,
}

/// An exported user, with either a TOTP secret or security keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PortableUser {
    Totp(PortableTotp),
    Webauthn(PortableKeys),
}

impl PortableUser {
    pub const fn uuid(&self) -> SubjectId {
        match self {
            Self::Totp(PortableTotp { uuid, .. }) | Self::Webauthn(PortableKeys { uuid, .. }) => *uuid,
        }
    }
}

/// A user with a TOTP secret. Parameters that are missing have their defaults: SHA1, 6 digits, 30 seconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortableTotp {
    pub uuid: SubjectId,
    /// The secret in base32.
    pub secret: Secret<String>,
    pub algorithm: Option<String>,
    pub digits: Option<u8>,
    /// The lifetime of a code in seconds.
    pub period: Option<u64>,
    pub label: Option<String>,
    /// The last accepted TOTP time step, for replay protection.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_step: Option<u64>,
}

/// A user with security keys, for WebAuthn or U2F.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortableKeys {
    pub uuid: SubjectId,
    pub keys: Vec<PortableKey>,
}

/// An export in progress.
pub struct Export {
    pub api_key: PortableApiKey,
    caller: Caller,
    /// Store keys of the users still to be exported.
    remaining: Vec<RecordKey<User>>,
}

impl Export {
    /// Returns the next batch of users, or `None` when done. Skips pending enrolments and unreadable records.
    pub async fn next_page(&mut self) -> Result<Option<Vec<PortableUser>>, InternalError> {
        if self.remaining.is_empty() {
            return Ok(None);
        }
        let now = self.caller.now();
        let records = &self.caller.records;
        let page = self.remaining.split_off(self.remaining.len().saturating_sub(PAGE_SIZE));
        let users = page.into_iter().map(|key| async move {
            let found = InternalError::skip_unreadable(records.load::<User>(&key, now).await)?;
            InternalError::skip_unreadable(found.map_or(Ok(None), |(user_record, _)| export_user(&user_record)))
        });
        let users: Vec<_> = stream::iter(users).buffered(CONCURRENCY).try_collect().await?;
        Ok(Some(users.into_iter().flatten().collect()))
    }
}

/// The result of an import.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportSummary {
    /// Number of TOTP users created.
    pub totp: u64,
    /// Number of WebAuthn users created.
    pub webauthn: u64,
    /// Number of users skipped because they already exist.
    pub existing: u64,
    pub left_out: Vec<SkippedItem>,
}

/// A user or a security key that was not imported.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SkippedItem {
    pub uuid: SubjectId,
    pub why: String,
}

impl AddAssign for ImportSummary {
    fn add_assign(&mut self, other: Self) {
        self.totp += other.totp;
        self.webauthn += other.webauthn;
        self.existing += other.existing;
        self.left_out.extend(other.left_out);
    }
}

impl MfaApi {
    /// Lists the users to export, also those of a suspended or disabled key.
    ///
    /// # Errors
    ///
    /// `InvalidCredentials`; `RotatedElsewhere` or `RotationUnfinished` if the API key is part of a rotation.
    pub async fn begin_export(&self, credentials: ApiCredentials<'_>) -> Result<Export> {
        let (verified, _) = self.verify(Network::LOCAL, credentials).await?.ok_or(MfaApiRefusal::InvalidCredentials)?;
        let caller = ensure_not_rotating(verified).await?;

        let mut remaining = Vec::new();
        for kind in UserKind::iter() {
            remaining
                .extend(caller.user_slots(kind).await?.iter().map(|slot| ApiKeyUser::in_slot(&caller, kind, slot).key));
        }
        let ApiKeyRecord { key, address: email, activated, options, .. } = caller.api_key.clone();
        let verifier = activated.map(|activation| Bytes(activation.verifier.to_vec()));
        Ok(Export { api_key: PortableApiKey { key, email, verifier, options }, caller, remaining })
    }

    /// Imports users, first creating `api_key` if needed. Existing users are left unchanged, so an
    /// interrupted import can be retried.
    ///
    /// # Errors
    ///
    /// Same as [`begin_export`](Self::begin_export), and `UnknownApiKey` if `api_key` is needed but missing.
    /// `AccountDisabled` or `TooManyApiKeys` for the owner of a new API key.
    pub async fn import(
        &self,
        credentials: ApiCredentials<'_>,
        api_key: Option<&PortableApiKey>,
        users: Vec<PortableUser>,
        dry_run: bool,
        actor: &Actor,
    ) -> Result<ImportSummary> {
        let caller = match self.verify_enabled(Network::LOCAL, credentials).await? {
            Some((caller, _)) => ensure_not_rotating(caller).await?,
            None => {
                self.import_api_key(credentials, api_key.ok_or(MfaApiRefusal::UnknownApiKey)?, dry_run, actor).await?
            }
        };

        let mut total = ImportSummary::default();
        let mut users = users.into_iter();

        while users.len() > 0 {
            let imports = users.by_ref().take(CONCURRENCY).map(|user| import_user(&caller, user, dry_run));

            let mut batch = ImportSummary::default();
            let mut outcome = Ok(());
            for result in join_all(imports).await {
                match result {
                    Ok(imported) => batch += imported,
                    Err(error) => outcome = Err(error),
                }
            }

            for (kind, count) in [(UserKind::Totp, batch.totp), (UserKind::SecurityKeys, batch.webauthn)] {
                if count > 0 && !dry_run {
                    caller.slot.record_usage(kind.counter(), count.cast_signed()).await;
                }
            }
            outcome?;
            total += batch;
        }

        Ok(total)
    }

    async fn import_api_key(
        &self,
        credentials: ApiCredentials<'_>,
        portable: &PortableApiKey,
        dry_run: bool,
        actor: &Actor,
    ) -> Result<Caller> {
        let key: ApiKey = credentials.key.parse().map_err(|_| MfaApiRefusal::InvalidCredentials)?;
        let secret = credentials.secret.parse().map_err(|_| MfaApiRefusal::InvalidCredentials)?;
        let slot = self.slot(key.as_str());
        let verifier = verifier(&secret);
        let now = self.backend.now();

        let matches_file =
            key == portable.key && portable.verifier.as_ref().is_none_or(|expected| expected.0 == verifier);
        if !matches_file {
            return Err(MfaApiRefusal::InvalidCredentials.into());
        }

        let mut api_key = ApiKeyRecord::new(self.backend.entropy.id(), key, portable.email.clone(), now);
        api_key.activated = Some(Activation { at: now, verifier, unsaved: Vec::new() });
        api_key.options = portable.options;
        // Authentication already failed, so a stored API key is disabled or suspended, or has a different secret.
        self.insert_activated(&api_key, actor, dry_run).await?;

        if !dry_run {
            tracing::info!(target: "postern::auth", client = %api_key.id, result = "imported", "client");
        }
        Ok(Caller::new(&self.factors, slot, api_key, DerivedKeys::new(&secret), Network::LOCAL))
    }
}

async fn ensure_not_rotating(mut caller: Caller) -> Result<Caller> {
    if caller.api_key.rotated.is_some() {
        return Err(MfaApiRefusal::RotatedElsewhere.into());
    }
    caller.load_source().await?;
    if caller.source.is_some() { Err(MfaApiRefusal::RotationUnfinished.into()) } else { Ok(caller) }
}

async fn import_user(caller: &Caller, portable: PortableUser, dry_run: bool) -> Result<ImportSummary> {
    let uuid = portable.uuid();
    let now = caller.now();
    let is_totp = matches!(portable, PortableUser::Totp(_));
    let user = ApiKeyUser::new(caller, if is_totp { UserKind::Totp } else { UserKind::SecurityKeys }, &uuid);

    let existing = ImportSummary { existing: 1, ..ImportSummary::default() };
    if caller.backend().exists(&user.key).await? {
        return Ok(existing);
    }

    let mut states = Vec::new();
    let mut left_out = Vec::new();

    match portable {
        PortableUser::Totp(totp) => match totp_state(totp) {
            Ok(state) => states.push(state.write()),
            Err(reason) => left_out.push(SkippedItem { uuid, why: reason }),
        },
        PortableUser::Webauthn(PortableKeys { keys, .. }) => {
            for key in keys {
                let name = CredentialId(key.id.0.clone()).hash();
                let mut skip =
                    |reason: &str| left_out.push(SkippedItem { uuid, why: format!("passkey {name}: {reason}") });
                match State::try_from(key) {
                    _ if states.len() == MAX_KEYS => skip(&format!("a user can have {MAX_KEYS} passkeys")),
                    Err(error) => skip(&error.to_string()),
                    Ok(state) if dry_run => states.push(state.write()),
                    Ok(state) => match user.reserve_credential(&state).await {
                        Ok(()) => states.push(state.write()),
                        Err(UseCaseError::Refused(_)) => skip("another user has it"),
                        Err(error) => return Err(error),
                    },
                }
            }
        }
    }

    if states.is_empty() {
        return Ok(ImportSummary { left_out, ..ImportSummary::default() });
    }
    if !dry_run {
        let entropy = &caller.records.entropy;
        let factor = |state| FactorRecord::confirmed(entropy.id(), user.kind.factor(), String::new(), state, now);
        let factors = states.into_iter().map(factor).collect();
        match user.create(&User { factors, ..User::new_subject(uuid) }).await {
            // Another import has just added the user.
            Err(UseCaseError::InternalError(InternalError::Contended)) => return Ok(existing),
            created => created?,
        }
    }

    Ok(ImportSummary { totp: is_totp.into(), webauthn: (!is_totp).into(), existing: 0, left_out })
}

/// Returns the state of a TOTP factor, or the reason why it cannot be imported.
fn totp_state(totp: PortableTotp) -> Result<totp::State, String> {
    let PortableTotp { secret, algorithm, digits, period, label, last_step, .. } = totp;
    let describe_error = |refusal: Refusal| match refusal {
        Refusal::BadSetting(member) => format!("TOTP: unsupported {member}"),
        other => format!("TOTP: {}", other.code()),
    };
    let setting = Setting::validate_with(algorithm.as_deref(), digits, ("period", period)).map_err(describe_error)?;
    let label = checked_label_name("label", label.as_deref().unwrap_or("user")).map_err(describe_error)?;
    let secret = setup_key::read_key(secret.expose()).map_err(|error| format!("TOTP: {error}"))?;
    Ok(totp::State { last_step, ..totp::State::new(setting, secret, label) })
}

/// Converts a user record to the export format. Returns `None` if it has no confirmed factor.
fn export_user(user_record: &User) -> Result<Option<PortableUser>, InternalError> {
    let Some(subject) = user_record.subject.as_ref().filter(|subject| subject.transfer.is_none()) else {
        return Ok(None);
    };
    let uuid = subject.id;

    if let Some(factor) = user_record.find_by_kind(&totp::KIND).filter(|factor| factor.confirmed_at.is_some()) {
        let totp::State { key, period, account, last_step, .. } = totp::State::read(&factor.state)?;
        return Ok(Some(PortableUser::Totp(PortableTotp {
            uuid,
            secret: Secret::new(BASE32_NOPAD.encode(key.secret.expose())),
            algorithm: Some(key.algorithm.name().to_owned()),
            digits: Some(key.digits),
            period: Some(period),
            label: Some(account),
            last_step,
        })));
    }

    let keys: Vec<_> = usable_credentials(user_record)?.iter().map(PortableKey::from).collect();
    Ok((!keys.is_empty()).then_some(PortableUser::Webauthn(PortableKeys { uuid, keys })))
}
