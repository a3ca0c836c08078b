//! Stores WebAuthn and U2F ceremonies between the challenge and its answer. A ceremony is stored under the hash of its
//! challenge, so that two browser tabs do not interfere. It is deleted before its answer is examined, so that it is
//! used at most once.

use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::outcome::UseCaseError;
use super::{
    CountedAttempt, InternalError, Records, Result, VerificationContext, count_attempt, refund_if_unverified,
    refuse_not_enrolled,
};
use crate::factor::security_key::{KIND, State, usable_credentials};
use crate::model::{KeyResponseError, Refusal, Timestamp};
use crate::port::{Count, Expect, Key, Window, Write};
use crate::rules::limits;

/// Rate limit on challenges per store slot.
const CHALLENGE_RATE_LIMIT: Window = Window { limit: 60, span: Duration::from_mins(5) };

/// The operation that a ceremony belongs to. An answer finds only ceremonies of its own kind.
#[derive(Clone, Copy, Debug)]
pub enum CeremonyKind {
    /// Registering a WebAuthn credential.
    Registration,
    /// Authenticating with a WebAuthn credential.
    Authentication,
    /// Registering a key by raw U2F.
    U2fRegistration,
    /// Authenticating with a key by raw U2F.
    U2fAuthentication,
}

impl CeremonyKind {
    const fn name(self) -> &'static str {
        match self {
            Self::Registration => "registration",
            Self::Authentication => "authentication",
            Self::U2fRegistration => "u2f-registration",
            Self::U2fAuthentication => "u2f-authentication",
        }
    }

    fn key(self, slot: &str, challenge_hash: &str) -> Key {
        Key::new(slot, format_args!("{}/{challenge_hash}", self.name()))
    }
}

/// Stores a ceremony for 5 minutes.
///
/// # Errors
/// Fails with [`Refusal::TooManyChallenges`] if its slot has reached the limit.
pub async fn store<T: Serialize>(
    records: &Records,
    (slot, kind): (&str, CeremonyKind),
    challenge_hash: &str,
    ceremony: &T,
    now: Timestamp,
) -> Result<()> {
    if let Count::Over(until) = records.store.count(&Key::new(slot, "challenges"), &CHALLENGE_RATE_LIMIT, now).await? {
        return Err(Refusal::TooManyChallenges { until }.into());
    }
    let key = kind.key(slot, challenge_hash);
    let sealed = records.seal(&key, ceremony)?;
    records.store.write(Write::new(key, Expect::Anything, sealed, Some(now + limits::CEREMONY_LIFETIME)), now).await?;
    Ok(())
}

/// Returns and deletes a ceremony, so that at most one caller gets it.
///
/// # Errors
/// Fails if the store is unavailable or a record is unreadable.
pub async fn take<T: DeserializeOwned>(
    records: &Records,
    (slot, kind): (&str, CeremonyKind),
    challenge_hash: &str,
    now: Timestamp,
) -> Result<Option<T>, InternalError> {
    records.take(&kind.key(slot, challenge_hash), now).await
}

/// An attempt at a security key that was counted but not verified yet.
pub struct KeyAttempt<C> {
    /// The counted attempt, to be passed to [`verify`](super::verify).
    pub attempt: CountedAttempt,
    /// The keys that may answer. There is at least one.
    pub keys: Vec<State>,
    /// The ceremony with the challenge that was sent.
    pub ceremony: C,
}

/// Counts an attempt at a security key, then takes its ceremony out of `slot`. The attempt is refunded if an internal
/// error prevents it from being verified.
///
/// # Errors
/// Fails with a refusal if the holder has no eligible key, or if the ceremony expired or was already answered.
pub async fn begin_key_attempt<D: VerificationContext, C: DeserializeOwned>(
    context: &D,
    (slot, kind): (&str, CeremonyKind),
    challenge_hash: &str,
    is_eligible: fn(&State) -> bool,
    now: Timestamp,
) -> Result<KeyAttempt<C>, UseCaseError<D::Refusal>> {
    let counted = count_attempt(context, &KIND, now).await?;
    let loaded = async {
        let holder = counted.holder(context)?.unwrap_or_default();
        let keys: Vec<State> = usable_credentials(&holder)?.into_iter().filter(is_eligible).collect();
        if keys.is_empty() {
            return Ok((keys, None));
        }
        Ok((keys, take(context.records(), (slot, kind), challenge_hash, now).await?))
    };
    let (keys, ceremony) = refund_if_unverified(context, &KIND, &counted, loaded.await, now).await?;
    if keys.is_empty() {
        return refuse_not_enrolled(context, &KIND).await;
    }
    let ceremony = ceremony.ok_or(Refusal::BadAssertion(KeyResponseError::NoCeremony))?;
    Ok(KeyAttempt { attempt: counted, keys, ceremony })
}
