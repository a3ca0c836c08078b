//! Exports of a client's users, with their secrets in plain text.

use data_encoding::BASE32_NOPAD;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};

use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, ClientRefusal};
use super::keys::{ClientKeys, UserKind};
use super::portable::{PortableClient, PortableKeys, PortableTotp, PortableUser};
use super::rotation::Pair;
use postern_core::engine::InternalError;
use postern_core::factor::security_key::{Bytes, PortableKey, keys_of};
use postern_core::factor::totp;
use postern_core::model::{ApiSecret, Holder, Network, Secret, Timestamp};
use postern_core::port::Key;

/// The maximum number of users in a page.
const PAGE: usize = 100;

/// How many users are loaded at the same time.
const AT_ONCE: usize = 32;

/// An export in progress.
pub struct Export {
    pub client: PortableClient,
    caller: Caller,
    /// The users who are not exported yet.
    left: Vec<Key>,
}

impl Clients {
    /// Begins an export of a client's users.
    pub async fn begin_export(&self, pair: Pair<'_>) -> Answer<Export> {
        let now = self.now();
        let caller = self.settled_caller(pair, now).await?.ok_or(ClientRefusal::NoClient)?;
        let secret: ApiSecret = pair.secret.parse().map_err(|_| ClientRefusal::NoClient)?;
        let mut left = Vec::new();
        for kind in UserKind::ALL {
            let name = kind.name(&caller.client);
            let slots = self.backend.store.slots(&name, now).await?;
            left.extend(slots.into_iter().map(|slot| Key::new(slot, &name)));
        }
        let client = PortableClient {
            key: caller.client.key.clone(),
            email: caller.client.address.clone(),
            verifier: Some(Bytes(ClientKeys::verifier(&secret).to_vec())),
            options: caller.client.options,
        };
        Ok(Export { client, caller, left })
    }

    /// Returns the next users, or `None` after the last ones. Leaves out enrolments that were not confirmed, and
    /// records that cannot be read, which are logged.
    pub async fn next_page(&self, export: &mut Export) -> Result<Option<Vec<PortableUser>>, InternalError> {
        if export.left.is_empty() {
            return Ok(None);
        }
        let (now, records) = (self.now(), &export.caller.keys.records);
        let page = export.left.split_off(export.left.len().saturating_sub(PAGE));
        let users = page.into_iter().map(|place| async move {
            let found = InternalError::skip_unreadable(records.load::<Holder>(&place, now).await)?;
            InternalError::skip_unreadable(found.map_or(Ok(None), |(holder, _)| portable(&holder)))
        });
        let users: Vec<_> = stream::iter(users).buffered(AT_ONCE).try_collect().await?;
        Ok(Some(users.into_iter().flatten().collect()))
    }

    /// Authenticates a client for an operator; `None` if the API key or the API secret is wrong, or if the client is
    /// disabled. Refuses a client whose records a rotation moves or has moved.
    pub(super) async fn settled_caller(&self, pair: Pair<'_>, now: Timestamp) -> Answer<Option<Caller>> {
        let verified = self.verify(Network::LOCAL, pair.key, pair.secret, now).await?;
        let Some((caller, _)) = verified else { return Ok(None) };
        if caller.client.rotated.is_some() {
            return Err(ClientRefusal::RotatedElsewhere.into());
        }
        if self.source_of(&caller, now).await?.is_some() {
            return Err(ClientRefusal::RotationUnfinished.into());
        }
        Ok(Some(caller))
    }
}

/// Returns a user, or `None` if no factor is confirmed.
fn portable(holder: &Holder) -> Result<Option<PortableUser>, InternalError> {
    let Some(subject) = holder.subject.as_ref().filter(|subject| subject.transfer.is_none()) else { return Ok(None) };
    let uuid = subject.id;
    if let Some(factor) = holder.only(&totp::KIND).filter(|factor| factor.confirmed_at.is_some()) {
        let totp::State { key, period, account, last_step } = totp::State::read(&factor.state)?;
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
    let keys: Vec<_> = keys_of(holder)?.iter().map(PortableKey::from).collect();
    Ok((!keys.is_empty()).then_some(PortableUser::Webauthn(PortableKeys { uuid, keys })))
}
