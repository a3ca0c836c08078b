//! Imports of a client and its users from another system or another portal. Users who exist already are left as they
//! are, so an interrupted import can be repeated.

use std::ops::AddAssign;

use futures::future::join_all;
use serde::{Deserialize, Serialize};

use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, ClientRefusal, UseCaseError};
use super::keys::{ClientKeys, Credential, UserKind};
use super::portable::{PortableClient, PortableKeys, PortableTotp, PortableUser};
use super::rotation::Pair;
use super::subject::Subject;
use super::usage::Counter;
use super::webauthn::KeyPassed;
use postern_core::engine::InternalError;
use postern_core::factor::otpauth::checked_label_name;
use postern_core::factor::security_key::{PortableKey, State};
use postern_core::factor::setup_key;
use postern_core::factor::totp::{self, Setting};
use postern_core::model::{
    Activation, ApiKey, ApiSecret, Client, FactorKind, FactorRecord, FactorState, Holder, Network, Refusal, SubjectId,
    Timestamp,
};
use postern_core::port::Expect;
use postern_core::rules::limits;

/// How many users are written at the same time.
const AT_ONCE: usize = 32;

/// What an import has done.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Imported {
    /// New users with a TOTP secret.
    pub totp: u64,
    /// New users with security keys.
    pub webauthn: u64,
    /// Users who existed already.
    pub existing: u64,
    pub left_out: Vec<LeftOut>,
}

/// A user or a security key that was not imported.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeftOut {
    pub uuid: SubjectId,
    pub why: String,
}

impl AddAssign for Imported {
    fn add_assign(&mut self, other: Self) {
        self.totp += other.totp;
        self.webauthn += other.webauthn;
        self.existing += other.existing;
        self.left_out.extend(other.left_out);
    }
}

impl Clients {
    /// Adds users to the client of `pair`. If there is no such client, adds `client` first, with this API secret. A dry
    /// run writes nothing.
    pub async fn import(
        &self,
        pair: Pair<'_>,
        client: Option<&PortableClient>,
        users: Vec<PortableUser>,
        is_dry_run: bool,
    ) -> Answer<Imported> {
        let now = self.now();
        let caller = match self.settled_caller(pair, now).await? {
            Some(caller) => caller,
            None => self.add_client(pair, client.ok_or(ClientRefusal::NoApiKey)?, is_dry_run, now).await?,
        };
        let (mut imported, mut users) = (Imported::default(), users.into_iter());
        while users.len() > 0 {
            let adding = users.by_ref().take(AT_ONCE).map(|user| self.add_user(&caller, user, is_dry_run));
            let (mut added, mut failed) = (Imported::default(), None);
            for outcome in join_all(adding).await {
                match outcome {
                    Ok(outcome) => added += outcome,
                    Err(error) => failed = Some(error),
                }
            }
            if !is_dry_run {
                let sums = [(UserKind::Totp, added.totp), (UserKind::SecurityKeys, added.webauthn)];
                for (kind, sum) in sums.into_iter().filter(|(_, sum)| *sum > 0) {
                    let by = i64::try_from(sum).unwrap_or(i64::MAX);
                    self.note_usage(&caller.place, Counter::Users(kind), by).await;
                }
            }
            failed.map_or(Ok(()), Err)?;
            imported += added;
        }
        Ok(imported)
    }

    /// Adds a client whose service already has this API key and API secret.
    async fn add_client(
        &self,
        pair: Pair<'_>,
        client: &PortableClient,
        is_dry_run: bool,
        now: Timestamp,
    ) -> Answer<Caller> {
        let key: ApiKey = pair.key.parse().map_err(|_| ClientRefusal::NoClient)?;
        let secret: ApiSecret = pair.secret.parse().map_err(|_| ClientRefusal::NoClient)?;
        let verifier = ClientKeys::verifier(&secret);
        let (place, is_other) = (self.place(&key.to_string()), |known: &[u8]| known != verifier);
        // The client exists but has another secret, or is disabled; or the file belongs to another secret.
        let is_known = self.load(&place, now).await?.is_some();
        if is_known || key != client.key || client.verifier.as_ref().is_some_and(|known| is_other(&known.0)) {
            return Err(ClientRefusal::NoClient.into());
        }
        let client = Client {
            id: self.backend.entropy.id(),
            key: key.clone(),
            address: client.email.clone(),
            asked_at: now,
            activated: Some(Activation { at: now, verifier, unsaved: Vec::new() }),
            last_used_at: None,
            disabled_at: None,
            rotated: None,
            incoming: None,
            options: client.options,
        };
        if !is_dry_run {
            self.enter(&client.address, &key, now).await?;
            if !self.write(&place, &client, Expect::Absent, now).await? {
                return Err(ClientRefusal::NoClient.into());
            }
            tracing::info!(target: "postern::auth", client = %client.id, result = "imported", "client");
        }
        let keys = ClientKeys::of(&secret, &self.backend);
        Ok(Caller { client, place, keys, network: Network::LOCAL, source: None })
    }

    /// Adds a user with confirmed factors, unless the user exists.
    async fn add_user(&self, caller: &Caller, user: PortableUser, is_dry_run: bool) -> Answer<Imported> {
        let (now, uuid, mut imported) = (self.now(), user.uuid(), Imported::default());
        let kind = match user {
            PortableUser::Totp(_) => UserKind::Totp,
            PortableUser::Webauthn(_) => UserKind::SecurityKeys,
        };
        let subject = self.new_subject(caller, kind, &uuid);
        if self.backend.store.load(&subject.place, now).await?.is_some() {
            return Ok(Imported { existing: 1, ..imported });
        }
        let leave_out = |why: String| imported.left_out.push(LeftOut { uuid, why });
        let states = match user {
            PortableUser::Totp(totp) => {
                totp_state(totp).map(|state| state.write()).map_err(leave_out).into_iter().collect()
            }
            PortableUser::Webauthn(PortableKeys { keys, .. }) => {
                self.reserve_keys(&subject, keys, is_dry_run, leave_out).await?
            }
        };
        if states.is_empty() {
            return Ok(imported);
        }
        if !is_dry_run {
            let factors = states.into_iter().map(|state| self.confirmed_factor(kind.factor(), state, now)).collect();
            match self.add(&subject, &Holder { factors, ..Holder::of_client(uuid) }, now).await {
                // Another import has just added the user.
                Err(UseCaseError::InternalError(InternalError::Contended)) => {
                    return Ok(Imported { existing: 1, ..Imported::default() });
                }
                added => added?,
            }
        }
        match kind {
            UserKind::Totp => imported.totp = 1,
            UserKind::SecurityKeys => imported.webauthn = 1,
        }
        Ok(imported)
    }

    /// Returns the states of a new user's keys, and reserves their credentials. Passes the reason to `leave_out` for
    /// each key that cannot be imported.
    async fn reserve_keys(
        &self,
        subject: &Subject<'_>,
        keys: Vec<PortableKey>,
        is_dry_run: bool,
        mut leave_out: impl FnMut(String),
    ) -> Answer<Vec<FactorState>> {
        let mut states = Vec::new();
        for key in keys {
            let name = KeyPassed { credential_id: key.id.0.clone() }.hash();
            let mut leave_out = |why: &str| leave_out(format!("security key {name}: {why}"));
            if states.len() == limits::MAX_KEYS {
                leave_out(&format!("a user can have {} keys", limits::MAX_KEYS));
                continue;
            }
            let state = match State::try_from(key) {
                Ok(state) => state,
                Err(error) => {
                    leave_out(&error.to_string());
                    continue;
                }
            };
            if !is_dry_run {
                match self.reserve(subject.caller, &subject.place, &Credential::of(&state), self.now()).await {
                    Err(UseCaseError::Refused(_)) => {
                        leave_out("another user has it");
                        continue;
                    }
                    reserved => reserved?,
                }
            }
            states.push(state.write());
        }
        Ok(states)
    }

    fn confirmed_factor(&self, kind: FactorKind, state: FactorState, now: Timestamp) -> FactorRecord {
        FactorRecord::confirmed(self.backend.entropy.id(), kind, String::new(), state, now)
    }
}

/// Returns the state of a TOTP factor, or the reason why it cannot be imported.
fn totp_state(totp: PortableTotp) -> Result<totp::State, String> {
    let PortableTotp { secret, algorithm, digits, period, label, last_step, .. } = totp;
    let refused = |refusal: Refusal| match refusal {
        Refusal::BadSetting(member) => format!("TOTP: its {member} is not supported"),
        other => format!("TOTP: {}", other.code()),
    };
    let setting = Setting::choose_with(algorithm.as_deref(), digits, ("period", period)).map_err(refused)?;
    let label = checked_label_name("label", label.as_deref().unwrap_or("user")).map_err(refused)?;
    let secret = setup_key::read_key(secret.expose()).map_err(|error| format!("TOTP: {error}"))?;
    Ok(totp::State { last_step, ..totp::State::new(setting, secret, label) })
}
