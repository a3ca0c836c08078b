//! Export and import of an API key and its users, with their secrets in plain text. `docs/use/migrate.md`
//! describes the format.

use std::collections::{BTreeMap, HashMap};
use std::ops::AddAssign;
use std::time::Duration;

use data_encoding::{BASE32_NOPAD, BASE64URL_NOPAD};
use futures::future::join_all;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{InternalError, RecordKey, none_if_refused};
use postern_core::factor::otpauth::checked_label_name;
use postern_core::factor::passkey::{Bytes, PortablePasskey, State, usable_credentials};
use postern_core::factor::setup_key;
use postern_core::factor::totp::{self, Setting};
use postern_core::model::{
    Activation, ApiKey, ApiKeyOptions, ApiKeyRecord, EmailAddress, FactorRecord, FactorState, Network, Refusal,
    RequestField, Secret, SubjectId, Timestamp, User,
};
use postern_core::rules::limits::MAX_PASSKEYS;
use postern_identity::audit::Actor;
use serde::{Deserialize, Serialize};
use strum::IntoEnumIterator as _;

use super::error::{MfaApiRefusal, Result};
use super::records::AuthenticatedKey;
use super::secrets::{DerivedKeys, verifier};
use super::service::{ApiCredentials, MfaApi};
use super::tables::UserKind;
use super::user::{ApiKeyUser, is_confirmed, is_same_credential, party};

const PAGE_SIZE: usize = 100;

/// Maximum number of users read or written concurrently.
const CONCURRENCY: usize = 32;

/// How far in the future an imported user's last TOTP use (`last_step`) may be. The margin allows for the clock of the
/// exporting system being ahead of ours.
const MAX_CLOCK_DIFFERENCE: Duration = Duration::from_mins(10);

const HAS_OTHER_OWNER: &str = "another user has it";

/// API key metadata, written as the first line of an export file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortableApiKey {
    /// The value that the service sends in `x-mfa-apikey`: 40 hexadecimal digits or a UUID.
    pub key: ApiKey,
    /// The owner's address.
    pub email: EmailAddress,
    /// A hash of the API secret. If it is present, an import that is run with a different secret is rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verifier: Option<Bytes>,
    /// The options for the API key. An import applies them only if it creates the key.
    #[serde(default)]
    pub options: ApiKeyOptions,
}

/// An exported user, who has either a TOTP secret or passkeys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PortableUser {
    /// A user with a TOTP secret. Exported as `{"totp": {…}}`.
    Totp(PortableTotp),
    /// A user with passkeys or U2F keys. Exported as `{"webauthn": {…}}`.
    Webauthn(PortableKeys),
}

impl PortableUser {
    /// Returns the ID by which the service refers to the user.
    pub const fn uuid(&self) -> SubjectId {
        match self {
            Self::Totp(PortableTotp { uuid, .. }) | Self::Webauthn(PortableKeys { uuid, .. }) => *uuid,
        }
    }
}

/// A user with a TOTP secret. Parameters that are missing have their defaults: SHA1, 6 digits, 30 seconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PortableTotp {
    /// The ID by which the service refers to the user. Must not be the nil UUID.
    pub uuid: SubjectId,
    /// The secret in base32.
    pub secret: Secret<String>,
    /// The HMAC hash function: `SHA1`, `SHA256` or `SHA512` (RFC 6238 §1.2).
    pub algorithm: Option<String>,
    /// The length of a code: 6 or 8 digits.
    pub digits: Option<u8>,
    /// The time step in seconds (RFC 6238 §4.1).
    pub period: Option<u64>,
    /// The account name that the authenticator app shows. Defaults to `user`.
    pub label: Option<String>,
    /// The last accepted TOTP time step, for replay protection.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_step: Option<u64>,
}

/// A user with passkeys or U2F keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PortableKeys {
    /// The ID by which the service refers to the user. Must not be the nil UUID.
    pub uuid: SubjectId,
    /// The user's credentials. An import keeps at most 20, and reports the rest as skipped.
    pub keys: Vec<PortablePasskey>,
}

/// An export in progress. Call [`next_page`](Self::next_page) until it returns `None`.
pub struct Export {
    /// The metadata for the first line of the export file.
    pub api_key: PortableApiKey,
    authenticated: AuthenticatedKey,
    /// The store keys of the users that have not been exported yet.
    remaining: Vec<RecordKey<User>>,
}

impl Export {
    /// Returns the next batch of users, or `None` when done. Skips pending enrolments and unreadable records.
    pub async fn next_page(&mut self) -> Result<Option<Vec<PortableUser>>, InternalError> {
        if self.remaining.is_empty() {
            return Ok(None);
        }
        let now = self.authenticated.now();
        let records = &self.authenticated.records;
        let page = self.remaining.split_off(self.remaining.len().saturating_sub(PAGE_SIZE));
        let users = page.into_iter().map(|key| async move {
            let found = InternalError::skip_unreadable(records.load::<User>(&key, now).await)?;
            InternalError::skip_unreadable(found.map_or(Ok(None), |(user_record, _)| export_user(&user_record)))
        });
        let users: Vec<_> = stream::iter(users).buffered(CONCURRENCY).try_collect().await?;
        Ok(Some(users.into_iter().flatten().collect()))
    }
}

/// How a batch of users is imported. The default is a first import that has only this batch.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct ImportOptions {
    /// Whether to check the users without storing anything.
    pub is_dry_run: bool,
    /// Whether to import even if an earlier import has finished.
    pub may_repeat: bool,
    /// Whether another batch follows, so that this one does not finish the import.
    pub has_more_batches: bool,
}

/// The result of an import.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportSummary {
    /// Number of TOTP users created.
    pub totp: u64,
    /// Number of WebAuthn users created.
    pub webauthn: u64,
    /// The number of users who were left unchanged, because they already had all the factors that the file lists for
    /// them.
    pub existing: u64,
    /// The users and passkeys that were not imported because they are invalid or conflict with other records.
    pub left_out: Vec<SkippedItem>,
}

/// A user or a passkey that was not imported.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SkippedItem {
    /// The skipped user, or the owner of the skipped passkey.
    pub uuid: SubjectId,
    /// Why the item was skipped, in English. The import command prints this text.
    pub why: String,
}

impl SkippedItem {
    fn passkey(uuid: SubjectId, key: &PortablePasskey, reason: &str) -> Self {
        Self { uuid, why: format!("passkey {}: {reason}", BASE64URL_NOPAD.encode(&key.id.0)) }
    }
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
    /// Starts an export of an API key's users. Also works for a suspended or disabled key.
    ///
    /// # Errors
    ///
    /// `InvalidCredentials`; `RotatedElsewhere` or `RotationUnfinished` if the API key is part of a rotation.
    pub async fn begin_export(&self, credentials: ApiCredentials<'_>) -> Result<Export> {
        let (verified, _) = self.verify(Network::LOCAL, credentials).await?.ok_or(MfaApiRefusal::InvalidCredentials)?;
        let authenticated = ensure_not_rotating(verified).await?;

        let mut remaining = Vec::new();
        for kind in UserKind::iter() {
            remaining.extend(
                authenticated
                    .user_slots(kind)
                    .await?
                    .iter()
                    .map(|slot| ApiKeyUser::in_slot(&authenticated, kind, slot).key),
            );
        }
        let ApiKeyRecord { key, address: email, activated, options, .. } = authenticated.api_key.clone();
        let verifier = activated.map(|activation| Bytes(activation.verifier.to_vec()));
        Ok(Export { api_key: PortableApiKey { key, email, verifier, options }, authenticated, remaining })
    }

    /// Imports users into an API key. If the key does not exist, it is created from `api_key`. Existing users are left
    /// unchanged, so an interrupted import can be retried.
    ///
    /// # Errors
    ///
    /// - The errors of [`begin_export`](Self::begin_export).
    /// - `UnknownApiKey` if `credentials` match no active key and `api_key` is `None`.
    /// - `AccountDisabled` or `TooManyApiKeys` if the owner cannot have a new key.
    /// - `AlreadyImported` if an earlier import may have finished, unless `options` allow a repetition.
    pub async fn import(
        &self,
        credentials: ApiCredentials<'_>,
        api_key: Option<&PortableApiKey>,
        users: Vec<PortableUser>,
        ImportOptions { is_dry_run: dry_run, may_repeat, has_more_batches }: ImportOptions,
        actor: &Actor,
    ) -> Result<ImportSummary> {
        let authenticated = match self.verify_enabled(Network::LOCAL, credentials).await? {
            Some((authenticated, _)) => ensure_not_rotating(authenticated).await?,
            None => {
                self.import_api_key(credentials, api_key.ok_or(MfaApiRefusal::UnknownApiKey)?, dry_run, actor).await?
            }
        };

        if !authenticated.api_key.allows_first_import && !may_repeat {
            return Err(MfaApiRefusal::AlreadyImported.into());
        }

        let finishes_import = !dry_run && !has_more_batches && !users.is_empty();
        let (users, left_out) = merge_users(users);
        let mut total = ImportSummary { left_out, ..ImportSummary::default() };
        let mut users = users.into_iter();

        while users.len() > 0 {
            let imports = users.by_ref().take(CONCURRENCY).map(|user| import_user(&authenticated, user, dry_run));

            let mut batch = ImportSummary::default();
            let mut outcome = Ok(());
            for result in join_all(imports).await {
                match result {
                    Ok(imported) => batch += imported,
                    Err(error) => outcome = Err(error),
                }
            }

            for (kind, count) in [(UserKind::Totp, batch.totp), (UserKind::Passkeys, batch.webauthn)] {
                if count > 0 && !dry_run {
                    authenticated.slot.record_usage(kind.counter(), count.cast_signed()).await;
                }
            }
            outcome?;
            total += batch;
        }

        if finishes_import {
            let finish = |api_key: &mut ApiKeyRecord| {
                api_key.allows_first_import = false;
                Ok(())
            };
            authenticated.slot.update(finish).await?;
        }
        Ok(total)
    }

    async fn import_api_key(
        &self,
        credentials: ApiCredentials<'_>,
        portable: &PortableApiKey,
        dry_run: bool,
        actor: &Actor,
    ) -> Result<AuthenticatedKey> {
        let key: ApiKey = credentials.key.parse().map_err(|_| MfaApiRefusal::InvalidCredentials)?;
        let secret = credentials.secret.parse().map_err(|_| MfaApiRefusal::InvalidCredentials)?;
        let slot = self.slot(key.as_str());
        let verifier = verifier(&secret);
        let now = self.identity.now();

        let matches_file =
            key == portable.key && portable.verifier.as_ref().is_none_or(|expected| expected.0 == verifier);
        if !matches_file {
            return Err(MfaApiRefusal::InvalidCredentials.into());
        }

        let mut api_key = ApiKeyRecord::new(self.identity.backend.entropy.id(), key, portable.email.clone(), now);
        api_key.activated = Some(Activation { at: now, verifier, unsaved: Vec::new() });
        api_key.options = portable.options;
        // Fails if the API key already exists, so an import can never replace a key's secret.
        self.insert_activated(&api_key, actor, dry_run).await?;

        if !dry_run {
            tracing::info!(target: "postern::auth", api_key_id = %api_key.id, result = "imported", "API key");
        }
        Ok(AuthenticatedKey::new(&self.identity.factors, slot, api_key, DerivedKeys::new(&secret), Network::LOCAL))
    }
}

async fn ensure_not_rotating(mut authenticated: AuthenticatedKey) -> Result<AuthenticatedKey> {
    if authenticated.api_key.rotated.is_some() {
        return Err(MfaApiRefusal::RotatedElsewhere.into());
    }
    authenticated.load_source().await?;
    if authenticated.source.is_some() { Err(MfaApiRefusal::RotationUnfinished.into()) } else { Ok(authenticated) }
}

/// Merges import records that have the same user UUID, because a file may have one record per passkey.
///
/// Returns the merged users and the skipped items. An item is skipped if it is invalid or conflicts with an earlier
/// one.
pub fn merge_users(records: Vec<PortableUser>) -> (Vec<PortableUser>, Vec<SkippedItem>) {
    let mut totp_users = BTreeMap::new();
    let mut key_users: BTreeMap<SubjectId, Vec<PortablePasskey>> = BTreeMap::new();
    let mut owners = HashMap::new();
    let mut left_out = Vec::new();

    for record in records {
        let uuid = record.uuid();
        match record {
            _ if uuid.is_nil() => left_out.push(SkippedItem { uuid, why: "the uuid must not be all zeros".to_owned() }),
            PortableUser::Totp(totp) => {
                if *totp_users.entry(uuid).or_insert_with(|| totp.clone()) != totp {
                    let why = "TOTP: an earlier record has this uuid, and each secret needs its own".to_owned();
                    left_out.push(SkippedItem { uuid, why });
                }
            }
            PortableUser::Webauthn(PortableKeys { keys, .. }) => {
                let kept = key_users.entry(uuid).or_default();
                for key in keys {
                    let mut skip = |reason: &str| left_out.push(SkippedItem::passkey(uuid, &key, reason));
                    let credential = match State::try_from(key.clone()) {
                        Ok(state) => (party(&state).to_owned(), state.credential_id),
                        Err(error) => {
                            skip(&error.to_string());
                            continue;
                        }
                    };

                    match owners.get(&credential) {
                        Some(owner) if *owner != uuid => skip(HAS_OTHER_OWNER),
                        Some(_) if kept.contains(&key) => {}
                        Some(_) => skip("an earlier record has other values for it"),
                        None if kept.len() == MAX_PASSKEYS => skip(&format!("a user can have {MAX_PASSKEYS} passkeys")),
                        None => {
                            owners.insert(credential, uuid);
                            kept.push(key);
                        }
                    }
                }
            }
        }
    }

    let key_users = key_users.into_iter().map(|(uuid, keys)| PortableUser::Webauthn(PortableKeys { uuid, keys }));
    (totp_users.into_values().map(PortableUser::Totp).chain(key_users).collect(), left_out)
}

/// Imports one user, replacing any unfinished enrolment.
///
/// A user who is already enrolled is left unchanged, so that a repeated import cannot restore removed passkeys.
async fn import_user(authenticated: &AuthenticatedKey, portable: PortableUser, dry_run: bool) -> Result<ImportSummary> {
    let uuid = portable.uuid();
    let now = authenticated.now();
    let is_totp = matches!(portable, PortableUser::Totp(_));
    let user = ApiKeyUser::new(authenticated, if is_totp { UserKind::Totp } else { UserKind::Passkeys }, &uuid);

    let mut update = user.update();
    loop {
        let existing = update.load().await?.filter(is_confirmed);
        let NewFactors { states, left_out } = match &portable {
            PortableUser::Totp(totp) => new_totp(totp, existing.as_ref(), now)?,
            PortableUser::Webauthn(keys) => new_keys(&user, keys, existing.as_ref(), dry_run).await?,
        };
        if states.is_empty() {
            let is_complete = existing.is_some() && left_out.is_empty();
            return Ok(ImportSummary { existing: is_complete.into(), left_out, ..ImportSummary::default() });
        }

        let entropy = &authenticated.records.entropy;
        let factor = |state| FactorRecord::confirmed(entropy.id(), user.kind.factor(), String::new(), state, now);
        let user_record = User { factors: states.into_iter().map(factor).collect(), ..User::new_subject(uuid) };
        if dry_run || user.try_create(&update, &user_record).await?.is_done() {
            return Ok(ImportSummary { totp: is_totp.into(), webauthn: (!is_totp).into(), existing: 0, left_out });
        }
    }
}

/// One user's factors from an import file, split into those to store (`states`) and those to skip (`left_out`).
#[derive(Default)]
struct NewFactors {
    states: Vec<FactorState>,
    left_out: Vec<SkippedItem>,
}

fn new_totp(portable: &PortableTotp, existing: Option<&User>, now: Timestamp) -> Result<NewFactors, InternalError> {
    let stored = existing.and_then(|user| user.find_by_kind(&totp::KIND));
    let stored = stored.map(|factor| totp::State::read(&factor.state)).transpose()?;

    let mut new = NewFactors::default();
    let mut skip = |why| new.left_out.push(SkippedItem { uuid: portable.uuid, why });
    match (totp_state(portable.clone(), now), stored) {
        (Err(reason), _) => skip(reason),
        (Ok(state), None) => new.states.push(state.write()),
        (Ok(state), Some(stored)) if state.key == stored.key && state.period == stored.period => {}
        (Ok(_), Some(_)) => skip("TOTP: the user exists with another secret or other settings".to_owned()),
    }
    Ok(new)
}

async fn new_keys(
    user: &ApiKeyUser<'_>,
    portable: &PortableKeys,
    existing: Option<&User>,
    dry_run: bool,
) -> Result<NewFactors> {
    let stored = existing.map(usable_credentials).transpose()?;

    let mut new = NewFactors::default();
    for key in &portable.keys {
        let mut skip = |reason: &str| new.left_out.push(SkippedItem::passkey(portable.uuid, key, reason));
        match (State::try_from(key.clone()), &stored) {
            (Err(error), _) => skip(&error.to_string()),
            (Ok(state), Some(stored)) if stored.iter().any(|other| is_same_registration(other, &state)) => {}
            (Ok(_), Some(_)) => skip("the user exists without it, or with other values for it"),
            (Ok(state), None) => {
                let claimed =
                    if dry_run { user.check_credential(&state).await } else { user.reserve_credential(&state).await };
                match none_if_refused(claimed)? {
                    Some(()) => new.states.push(state.write()),
                    None => skip(HAS_OTHER_OWNER),
                }
            }
        }
    }
    Ok(new)
}

/// Returns whether two passkeys have the same registration data. Ignores fields that change with use, such as the
/// signature counter.
fn is_same_registration(stored: &State, imported: &State) -> bool {
    is_same_credential(stored, imported)
        && stored.public_key == imported.public_key
        && stored.user_handle == imported.user_handle
        && stored.verified_at_registration == imported.verified_at_registration
}

/// Returns the state of a TOTP factor, or the reason why it cannot be imported.
fn totp_state(totp: PortableTotp, now: Timestamp) -> Result<totp::State, String> {
    let PortableTotp { secret, algorithm, digits, period, label, last_step, .. } = totp;
    let describe_error = |refusal: Refusal| match refusal {
        Refusal::BadSetting(field) => format!("TOTP: unsupported {}", field.name()),
        other => format!("TOTP: {}", other.code()),
    };
    let setting =
        Setting::validate_with(algorithm.as_deref(), digits, (RequestField::Period, period)).map_err(describe_error)?;
    let label = checked_label_name(RequestField::Label, label.as_deref().unwrap_or("user")).map_err(describe_error)?;
    let secret = setup_key::read_key(secret.expose()).map_err(|error| format!("TOTP: {error}"))?;
    // Replay protection rejects all codes up to `last_step`, so a value far in the future would lock the user out.
    if last_step.is_some_and(|step| step > (now + MAX_CLOCK_DIFFERENCE).unix_secs() / setting.period) {
        return Err("TOTP: last_step is in the future. It is the Unix time divided by the period".to_owned());
    }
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

    let keys: Vec<_> = usable_credentials(user_record)?.iter().map(PortablePasskey::from).collect();
    Ok((!keys.is_empty()).then_some(PortableUser::Webauthn(PortableKeys { uuid, keys })))
}
