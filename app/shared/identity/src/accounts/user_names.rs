//! Finds free user names. Once an account has signed in, its name stays taken for ever, because applications identify
//! people by it.

use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS, Transaction};
use postern_core::model::{EmailAddress, UserId, UserName};

use super::tables;
use crate::backend::Backend;

/// The highest suffix that is tried in order. Further ones are random.
const MAX_COUNTED_SUFFIX: u32 = 9;

/// Returns whether the account `id` can have a name. The commit fails if somebody takes it meanwhile.
pub async fn is_available(
    backend: &Backend,
    tx: &mut Transaction<'_>,
    name: &UserName,
    id: UserId,
) -> Result<bool, InternalError> {
    Ok(tx.get(&tables::user_name(&backend.lookup, name)).await?.is_none_or(|owner| owner == id))
}

/// Returns an available name for the account `id`. Applications trust user names, so it is derived from the address
/// only at one of the organisation's domains. Otherwise it is random, so that a guest never gets a colleague's name.
/// A demo derives every name, because anybody can have any address there.
///
/// # Errors
/// Fails if the index entry of a name is unreadable, or every name that is tried is taken.
pub async fn generate(
    backend: &Backend,
    tx: &mut Transaction<'_>,
    id: UserId,
    address: &EmailAddress,
) -> Result<UserName, InternalError> {
    let is_vouched_for = backend.settings.is_demo || is_at_own_domain(backend, address);
    let name = |suffix| if is_vouched_for { UserName::derive(address, suffix) } else { random(backend) };
    first_available(backend, tx, id, &[], name).await
}

/// Returns an available name that is derived from `wanted`, or a random one without it.
///
/// # Errors
/// Fails if the index entry of a name is unreadable, or every name that is tried is taken.
pub async fn generate_from(
    backend: &Backend,
    tx: &mut Transaction<'_>,
    id: UserId,
    wanted: Option<&str>,
) -> Result<UserName, InternalError> {
    let name = |suffix| wanted.map_or_else(|| random(backend), |wanted| UserName::derive_from(wanted, suffix));
    first_available(backend, tx, id, &[], name).await
}

/// Returns an available name that is not `taken`, for an administrator to confirm. It comes from the display name,
/// unless that would lose letters.
///
/// # Errors
/// As [`generate`].
pub async fn propose(
    backend: &Backend,
    address: &EmailAddress,
    display_name: Option<&str>,
    taken: &[UserName],
) -> Result<UserName, InternalError> {
    let name = |suffix| match display_name.map(crate::search::fold) {
        Some(text) if text.is_ascii() => UserName::derive_from(&text, suffix),
        _ => UserName::derive(address, suffix),
    };
    first_available(backend, &mut backend.begin(), backend.entropy.id(), taken, name).await
}

async fn first_available(
    backend: &Backend,
    tx: &mut Transaction<'_>,
    id: UserId,
    taken: &[UserName],
    name_with_suffix: impl Fn(Option<u32>) -> UserName,
) -> Result<UserName, InternalError> {
    for attempt in 1..MAX_WRITE_ATTEMPTS {
        let name = name_with_suffix(suffix(backend, attempt));
        if !taken.contains(&name) && is_available(backend, tx, &name, id).await? {
            return Ok(name);
        }
    }
    Err(InternalError::Contended)
}

/// Returns whether an address is at one of the organisation's domains. A subaddress never is.
pub fn is_at_own_domain(backend: &Backend, address: &EmailAddress) -> bool {
    backend.settings.own_domains().any(|domain| domain.matches(&address.normalized()))
}

pub(super) fn random(backend: &Backend) -> UserName {
    let mut bytes = [0; 6];
    backend.entropy.fill(&mut bytes);
    UserName::random(bytes)
}

/// From the second `attempt` on, a name ends in a number.
fn suffix(backend: &Backend, attempt: u32) -> Option<u32> {
    match attempt {
        1 => None,
        ..=MAX_COUNTED_SUFFIX => Some(attempt),
        _ => {
            let [a, b, c, d, ..]: [u8; 16] = backend.entropy.id();
            Some(u32::from_be_bytes([a, b, c, d]) % 1_000_000)
        }
    }
}
