//! Decides which client may rotate to which. The records of two clients are in two slots, so no write covers both.
//! Every step is one conditional write, in an order from which a rotation can be resumed after any interruption:
//!
//! 1. the source is read;
//! 2. the target is marked as receiving from the source, and keeps the source's keys, sealed under its own secret;
//! 3. the source, as it was read in 1, is marked as rotating to the target. From here on the rotation has begun;
//! 4. the records are moved;
//! 5. the source is marked as done, then the target's mark is removed.
//!
//! The mark of a target counts only while its source is marked as rotating to it and is not done. If the source has not
//! reached step 3, the target's mark is overruled by writing the source's record once more: a delayed step 3 then finds
//! the record changed and starts again. So if two clients are rotated to each other, one request finds the other's
//! mark, or its own record changed. The target of an unfinished rotation cannot be rotated until its source is done or
//! has given it up.

use super::super::caller::Caller;
use super::super::errors::{Answer, ClientRefusal};
use super::super::keys::{ClientKeys, UserKind};
use super::super::{Clients, expires_at};
use super::Rotation;
use super::transfer::Transfer;
use postern_core::engine::{InternalError, TRIES};
use postern_core::model::{
    Client, ClientId, ClientOptions, IncomingRotation, OutgoingRotation, RotationTarget, Timestamp,
};
use postern_core::port::{Expect, Key, Revision, SideEffects};

/// What a request has to do next.
pub(super) enum NextStep {
    Move,
    /// The rotation is done.
    Nothing,
    /// The source was being rotated to a target that was disabled: its records must be taken back first.
    TakeBack,
}

/// The state of a source's rotation, according to the source's own record.
enum Outgoing {
    /// There is none, or it has to be marked again.
    None,
    /// Unfinished, to this target.
    Begun,
    /// Done, to this target.
    Done,
    /// Done, to another client.
    DoneElsewhere,
    /// Unfinished, to another client.
    Elsewhere(OutgoingRotation),
}

impl Outgoing {
    /// `taken_back` is a disabled target from which all records were taken back.
    fn of(source: &Client, target: ClientId, taken_back: Option<ClientId>) -> Self {
        match &source.rotated {
            None => Self::None,
            Some(rotated) if rotated.done_at.is_some() => {
                if rotated.to == target {
                    Self::Done
                } else {
                    Self::DoneElsewhere
                }
            }
            // An earlier version began this rotation and stored no keys, so it has to be marked again.
            Some(rotated) if rotated.to == target => {
                if rotated.target.is_some() {
                    Self::Begun
                } else {
                    Self::None
                }
            }
            Some(rotated) if taken_back == Some(rotated.to) => Self::None,
            Some(rotated) => Self::Elsewhere(rotated.clone()),
        }
    }
}

/// What the mark of a target means.
enum Incoming {
    /// There is no mark, or its source is done, was deleted, or is being rotated to another client.
    Nothing,
    /// The source is not marked yet. A request may be about to mark it.
    NotBegun {
        place: Key,
        source: Box<Client>,
        revision: Revision,
    },
    Unfinished {
        place: Key,
        source: Box<Client>,
    },
}

/// Returns the key that the sealed keys of client `of` are bound to in the record of client `holder`.
fn place_of_keys(holder: ClientId, of: ClientId) -> Key {
    Key::new(holder, format_args!("rotation/{of}"))
}

fn seal_keys(holder: &Caller, of: &Caller) -> Result<Vec<u8>, InternalError> {
    holder.keys.records.seal(&place_of_keys(holder.client.id, of.client.id), &of.keys.material)
}

impl Clients {
    fn open_keys(&self, holder: &Caller, of: ClientId, sealed: &[u8]) -> Result<ClientKeys, InternalError> {
        let material = holder.keys.records.open(&place_of_keys(holder.client.id, of), sealed)?;
        Ok(ClientKeys::new(material, &self.backend))
    }

    /// Does steps 1 to 3, as far as they are necessary. `taken_back` is a disabled target from which all records were
    /// taken back.
    pub(super) async fn begin_rotation(
        &self,
        from: &Caller,
        to: &Caller,
        taken_back: Option<ClientId>,
        now: Timestamp,
    ) -> Answer<NextStep> {
        for _ in 0..TRIES {
            let (mut source, revision) = self.load(&from.place, now).await?.ok_or(ClientRefusal::NoClient)?;
            let outgoing = Outgoing::of(&source, to.client.id, taken_back);
            match outgoing {
                Outgoing::Done => {
                    self.forget_source(to, &source, now).await?;
                    return Ok(NextStep::Nothing);
                }
                Outgoing::DoneElsewhere => return Err(ClientRefusal::RotatedElsewhere.into()),
                Outgoing::None | Outgoing::Begun | Outgoing::Elsewhere(_) => {}
            }
            if source.disabled_at.is_some() && !source.is_rotating_to(to.client.id) {
                return Err(ClientRefusal::NoClient.into());
            }
            if !self.check_not_rotation_target(&source, now).await? {
                continue;
            }
            let (mut target, target_revision) = self.load(&to.place, now).await?.ok_or(ClientRefusal::NoClient)?;
            if target.disabled_at.is_some() {
                return Err(ClientRefusal::NoClient.into());
            }
            if target.rotated.is_some() {
                return Err(ClientRefusal::RotatedElsewhere.into());
            }
            let is_marked = target.incoming.as_ref().is_some_and(|mark| mark.from == source.id);
            if !is_marked && !self.check_not_rotation_target(&target, now).await? {
                continue;
            }
            if let Outgoing::Elsewhere(rotated) = &outgoing {
                let is_disabled = self.is_disabled_target(rotated, now).await?;
                return if is_disabled { Ok(NextStep::TakeBack) } else { Err(ClientRefusal::RotatedElsewhere.into()) };
            }
            if matches!(outgoing, Outgoing::Begun) && is_marked {
                return Ok(NextStep::Move);
            }
            // Written even if the mark exists, so that a request that is about to overrule it finds the record changed.
            let keys = seal_keys(to, from)?;
            target.incoming = Some(IncomingRotation { from: source.id, key: source.key.clone(), keys });
            if target.options == ClientOptions::default() {
                target.options = source.options;
            }
            if !self.write(&to.place, &target, Expect::Revision(target_revision), now).await? {
                continue;
            }
            let target = RotationTarget { key: target.key, keys: seal_keys(from, to)?, given_up: false };
            source.rotated =
                Some(OutgoingRotation { to: to.client.id, begun_at: now, done_at: None, target: Some(target) });
            source.incoming = None;
            if self.write(&from.place, &source, Expect::Revision(revision), now).await? {
                return Ok(NextStep::Move);
            }
        }
        Err(InternalError::Contended.into())
    }

    /// Does step 5.
    pub(super) async fn finish_rotation(&self, from: &Caller, to: &Caller, now: Timestamp) -> Answer<()> {
        let target = to.client.id;
        let finish = |client: &mut Client| match &mut client.rotated {
            Some(rotated) if rotated.to == target => {
                rotated.done_at.get_or_insert(now);
                rotated.target = None;
                Ok(())
            }
            _ => Err(ClientRefusal::RotatedElsewhere),
        };
        self.change(&from.place, finish, now).await?.ok_or(ClientRefusal::NoClient)?;
        Ok(self.forget_source(to, &from.client, now).await?)
    }

    /// Removes the mark that this source left on a target.
    async fn forget_source(&self, target: &Caller, source: &Client, now: Timestamp) -> Result<(), InternalError> {
        self.remove_mark(target, |mark| mark.from == source.id, now).await
    }

    /// Removes the mark of a target if `is_meant` returns `true` for it.
    async fn remove_mark(
        &self,
        target: &Caller,
        is_meant: impl Fn(&IncomingRotation) -> bool,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let mut update = self.backend.records.update(&target.place, now);
        loop {
            let Some(mut client) = update.load::<Client>().await? else { return Ok(()) };
            if client.incoming.take_if(|mark| is_meant(mark)).is_none()
                || update.write(&client, expires_at(&client), SideEffects::default()).await?.is_some()
            {
                return Ok(());
            }
        }
    }

    async fn incoming(&self, client: &Client, now: Timestamp) -> Result<Incoming, InternalError> {
        let Some(mark) = &client.incoming else { return Ok(Incoming::Nothing) };
        let place = self.place(&mark.key.to_string());
        let Some((source, revision)) = self.load(&place, now).await? else { return Ok(Incoming::Nothing) };
        let source = Box::new(source);
        Ok(if source.is_rotating_to(client.id) {
            Incoming::Unfinished { place, source }
        } else if source.rotated.is_none() {
            Incoming::NotBegun { place, source, revision }
        } else {
            Incoming::Nothing
        })
    }

    /// Refuses with [`ClientRefusal::RotationUnfinished`] if the client is the target of an unfinished rotation.
    /// Prevents a rotation that has not begun. Returns `false` if another request wrote first: the client must then be
    /// loaded again.
    pub(in crate::clients) async fn check_not_rotation_target(&self, client: &Client, now: Timestamp) -> Answer<bool> {
        match self.incoming(client, now).await? {
            Incoming::Nothing => Ok(true),
            Incoming::Unfinished { .. } => Err(ClientRefusal::RotationUnfinished.into()),
            Incoming::NotBegun { place, source, revision } => {
                Ok(self.write(&place, &source, Expect::Revision(revision), now).await?)
            }
        }
    }

    /// Returns the client whose records are still being moved to the caller, with its keys. Removes a mark that does
    /// not count, so that the keys of the old secret are not kept.
    pub(in crate::clients) async fn source_of(
        &self,
        caller: &Caller,
        now: Timestamp,
    ) -> Result<Option<Box<Caller>>, InternalError> {
        let Some(mark) = &caller.client.incoming else { return Ok(None) };
        match self.incoming(&caller.client, now).await? {
            Incoming::Unfinished { place, source } => {
                let keys = self.open_keys(caller, mark.from, &mark.keys)?;
                Ok(Some(Box::new(Caller { client: *source, place, keys, network: caller.network, source: None })))
            }
            Incoming::NotBegun { .. } => Ok(None),
            Incoming::Nothing => {
                self.remove_mark(caller, |left| left == mark, now).await?;
                Ok(None)
            }
        }
    }

    async fn is_disabled_target(&self, rotated: &OutgoingRotation, now: Timestamp) -> Result<bool, InternalError> {
        // Earlier versions did not record how to find the target.
        let Some(target) = &rotated.target else { return Ok(false) };
        let found = self.load(&self.place(&target.key.to_string()), now).await?;
        Ok(found.is_none_or(|(client, _)| client.disabled_at.is_some()))
    }

    /// Returns whether records may still be moved in this direction.
    pub(super) async fn is_under_way(&self, transfer: &Transfer<'_>, now: Timestamp) -> Result<bool, InternalError> {
        let Transfer { from, to, back } = *transfer;
        let (rotating, target) = if back { (to, from) } else { (from, to) };
        let found = self.load(&rotating.place, now).await?;
        Ok(found.is_some_and(|(client, _)| client.rotates(target.client.id, back)))
    }

    /// Takes back all users of a target that was disabled, both those who were moved there and those who were added
    /// later. First marks the target as given up, so that no more records are moved there. Then removes the marks from
    /// records that wait to be copied, and moves the other records back. Returns the target's id, and how many users
    /// are left there.
    pub(super) async fn take_back(&self, from: &Caller, began: Timestamp) -> Answer<(ClientId, Rotation)> {
        let give_up = |client: &mut Client| {
            let rotated = client.rotated.as_mut().filter(|rotated| rotated.done_at.is_none());
            let rotated = rotated.ok_or(ClientRefusal::RotatedElsewhere)?;
            let target = rotated.target.as_mut().ok_or(ClientRefusal::RotatedElsewhere)?;
            target.given_up = true;
            Ok((rotated.to, target.clone()))
        };
        let (id, target) = self.change(&from.place, give_up, began).await?.ok_or(ClientRefusal::NoClient)?;
        for kind in UserKind::ALL {
            self.unmark_all(from, kind, began).await?;
        }
        let place = self.place(&target.key.to_string());
        let Some((client, _)) = self.load(&place, began).await? else { return Ok((id, Rotation::default())) };
        let keys = self.open_keys(from, id, &target.keys)?;
        let disabled = Caller { client, place, keys, network: from.network, source: None };
        let rotation = self.move_all(&Transfer { from: &disabled, to: from, back: true }, began).await?;
        if rotation.is_complete() {
            self.forget_usage(&disabled.place, began).await?;
        }
        Ok((id, Rotation { totp_complete: 0, keys_complete: 0, ..rotation }))
    }
}
