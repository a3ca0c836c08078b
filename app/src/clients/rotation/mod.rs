//! Rotation: moves all records of a client to another API key and secret, and seals each of them again. A request can
//! be interrupted at any point and repeated. `protocol` decides, by the records of the two clients, which rotations may
//! begin, resume, be given up and finish; `transfer` moves the record of a user.

mod protocol;
mod transfer;

use serde::{Deserialize, Serialize};

use self::protocol::NextStep;
use self::transfer::Transfer;
use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, ClientRefusal};
use super::keys::{Credential, UserKind};
use postern_core::engine::{InternalError, TRIES};
use postern_core::model::{Network, Timestamp};

/// How many users one request has moved, and how many are left.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rotation {
    pub totp_complete: u64,
    pub totp_incomplete: u64,
    pub keys_complete: u64,
    pub keys_incomplete: u64,
}

impl Rotation {
    const fn is_complete(&self) -> bool {
        self.totp_incomplete == 0 && self.keys_incomplete == 0
    }
}

/// An API key and its API secret, unverified.
#[derive(Clone, Copy)]
pub struct Pair<'a> {
    pub key: &'a str,
    pub secret: &'a str,
}

impl Clients {
    /// Moves all records of the client of `old` to the client of `new`. After the first request, the old API key and
    /// secret are accepted only for this rotation, and the new ones also find users who have not been moved yet.
    pub async fn rotate(&self, network: Network, old: Pair<'_>, new: Pair<'_>) -> Answer<Rotation> {
        let now = self.now();
        let from = self.verify_even_disabled(network, old.key, old.secret, now).await?;
        let to = self.verify(network, new.key, new.secret, now).await?;
        let (from, to) = match (from, to) {
            (None, _) => return self.refuse(network, old.key, ClientRefusal::NoClient).await,
            (_, None) => return self.refuse(network, new.key, ClientRefusal::NoClient).await,
            (Some((from, _)), Some((to, _))) => (from, to),
        };
        if from.client.disabled_at.is_some() && !from.client.is_rotating_to(to.client.id) {
            return self.refuse(network, old.key, ClientRefusal::NoClient).await;
        }
        if from.client.id == to.client.id {
            return Err(ClientRefusal::RotatedElsewhere.into());
        }
        let rotation = self.move_to(&from, &to, now).await?;
        let (from, to) = (from.client.id, to.client.id);
        tracing::info!(target: "postern::auth", client = %from, %to, result = "rotated", ?rotation, %network, "client");
        Ok(rotation)
    }

    async fn move_to(&self, from: &Caller, to: &Caller, began: Timestamp) -> Answer<Rotation> {
        let mut taken_back = None;
        for _ in 0..TRIES {
            match self.begin_rotation(from, to, taken_back, began).await? {
                // No user was added since, because the old API key is accepted for nothing else.
                NextStep::Nothing => return Ok(Rotation::default()),
                NextStep::Move => {
                    let rotation = self.move_all(&Transfer { from, to, back: false }, began).await?;
                    if rotation.is_complete() {
                        self.end_rotation(from, to, began).await?;
                    }
                    return Ok(rotation);
                }
                NextStep::TakeBack => {
                    let (target, rotation) = self.take_back(from, began).await?;
                    if !rotation.is_complete() {
                        return Ok(rotation);
                    }
                    taken_back = Some(target);
                }
            }
        }
        Err(InternalError::Contended.into())
    }

    /// Finishes a rotation after all users were moved. Deletes the other records that belong to the old secret.
    async fn end_rotation(&self, from: &Caller, to: &Caller, now: Timestamp) -> Answer<()> {
        self.delete_named(&Credential::name(&from.client), now).await?;
        self.forget_usage(&from.place, now).await?;
        self.finish_rotation(from, to, now).await
    }

    async fn move_all(&self, transfer: &Transfer<'_>, began: Timestamp) -> Answer<Rotation> {
        let (totp_complete, totp_incomplete) = self.move_kind(transfer, UserKind::Totp, began).await?;
        let (keys_complete, keys_incomplete) = self.move_kind(transfer, UserKind::SecurityKeys, began).await?;
        Ok(Rotation { totp_complete, totp_incomplete, keys_complete, keys_incomplete })
    }
}
