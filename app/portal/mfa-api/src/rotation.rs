//! Rotation: moves all users of an API key (the source) to another API key (the target), and re-encrypts their records
//! with the target's secret.
//!
//! One transaction cannot hold all users, so a rotation has three steps, and can be resumed after an interruption:
//!
//! 1. One transaction sets `rotated` on the source and `incoming` on the target. Each of the two API keys also stores
//!    the other's encryption keys (`DerivedKeys`), encrypted under its own secret.
//! 2. Each user is frozen (made read-only), copied to the target and deleted from the source. Concurrent requests can
//!    share this work.
//! 3. One transaction marks the rotation as finished and clears `incoming`. The source keeps the target's encryption
//!    keys for 30 days, so that the module `recovery` can undo a malicious rotation. A rotation by an administrator
//!    cannot be undone.
//!
//! The target's `incoming` field can be out of date, because the source may have been deleted or rotated to a third API
//! key. Code that reads the field must therefore check the source too. A target cannot itself be rotated until the
//! incoming rotation has finished or been rolled back.

use std::sync::Arc;

use postern_core::assurance::OwnerAction;
use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS, Transaction};
use postern_core::model::{
    ApiKeyId, ApiKeyOptions, ApiKeyRecord, EventSource, IncomingRotation, Network, OutgoingRotation, RotationTarget,
    SessionContext, Timestamp, UserId,
};
use postern_identity::Backend;
use postern_identity::audit::{Action, Actor, ActorKind};
use postern_identity::email::ApiKeyAlert;
use strum::IntoEnumIterator as _;

use super::error::{MfaApiRefusal, Result, UseCaseError};
use super::ownership::{key_event, next_issuer, session_actor};
use super::records::{ApiKeySlot, AuthenticatedKey, delete_all, ensure_not_target, is_stopped};
use super::service::{ApiCredentials, MfaApi};
use super::tables::{UserKind, credential_index};
use super::transfer::{Purpose, Rotation, Transfer, set_frozen};
use super::user::ApiKeyUser;

/// Who requests an API key rotation. In every case, the secrets of both the old and the new key are required.
#[derive(Clone, Copy)]
pub enum Initiator<'a> {
    /// A caller of the JSON API. Only its IP network is known.
    Anonymous(Network),
    /// A browser on the rotation page, signed in or not.
    Session(&'a SessionContext),
    /// An administrator on the command line.
    Admin(&'a Actor),
}

impl Initiator<'_> {
    const fn is_admin(self) -> bool {
        matches!(self, Self::Admin(_))
    }

    const fn network(self) -> Network {
        match self {
            Self::Anonymous(network) => network,
            Self::Session(context) => context.network,
            Self::Admin(_) => Network::LOCAL,
        }
    }
}

enum NextStep {
    MoveUsers,
    Done,
    /// An earlier, unfinished rotation must be undone first. That rotation was moving the users to an API key that has
    /// since been disabled, deleted or suspended.
    RollBack,
}

impl MfaApi {
    /// Moves the users of the API key `old` to `new`. Stops after 50 seconds, so repeat the call until the result
    /// [is complete](Rotation::is_complete).
    ///
    /// After the first call, `new` works for all users, including those not yet moved. `old` is then accepted only to
    /// finish this rotation. Disabling `old` does not prevent finishing.
    ///
    /// # Errors
    ///
    /// - `InvalidCredentials` if a key or secret is not accepted.
    /// - `RotatedElsewhere` or `RotationUnfinished` if either key is part of another rotation.
    /// - `HandedOver` if a key has changed owner, and the rotation could expose the users to its former owner.
    /// - `StepUp` if `old` is suspended and its owner has not authenticated recently.
    pub async fn rotate(
        &self,
        initiator: Initiator<'_>,
        old: ApiCredentials<'_>,
        new: ApiCredentials<'_>,
    ) -> Result<Rotation> {
        let network = initiator.network();
        let (from, to) = match (self.verify(network, old).await?, self.verify_enabled(network, new).await?) {
            (None, _) => return self.reject_credentials(network, old.key, MfaApiRefusal::InvalidCredentials).await,
            (_, None) => return self.reject_credentials(network, new.key, MfaApiRefusal::InvalidCredentials).await,
            (Some((from, _)), Some((to, _))) => (from, to),
        };
        if from.api_key.disabled_at.is_some() && !from.api_key.is_rotating_to(to.api_key.id) {
            return self.reject_credentials(network, old.key, MfaApiRefusal::InvalidCredentials).await;
        }
        if from.api_key.id == to.api_key.id {
            return Err(MfaApiRefusal::RotatedElsewhere.into());
        }

        let rotation = match begin_or_resume(self, initiator, &from, &to).await {
            Err(UseCaseError::Refused(refusal @ MfaApiRefusal::InvalidCredentials)) => {
                return self.reject_credentials(network, old.key, refusal).await;
            }
            rotation => rotation?,
        };

        let api_key_id = from.api_key.id;
        let to = to.api_key.id;
        let moved = rotation.totp_complete + rotation.keys_complete;
        let left = rotation.totp_incomplete + rotation.keys_incomplete;
        tracing::info!(target: "postern::auth", %api_key_id, %to, result = "rotated", moved, left, %network, "API key");
        Ok(rotation)
    }
}

async fn begin_or_resume(
    mfa_api: &MfaApi,
    initiator: Initiator<'_>,
    from: &AuthenticatedKey,
    to: &AuthenticatedKey,
) -> Result<Rotation> {
    let started_at = from.now();
    let mut rolled_back = None;

    for _ in 0..MAX_WRITE_ATTEMPTS {
        match begin(mfa_api, initiator, from, to, rolled_back).await? {
            // The rotation has already finished, so no users are left to move.
            NextStep::Done => return Ok(Rotation::default()),
            NextStep::MoveUsers => {
                let rotation = Transfer { from, to, purpose: Purpose::Rotation }.move_all(started_at).await?;
                if rotation.is_complete() {
                    finish(initiator, from, to).await?;
                }
                return Ok(rotation);
            }
            NextStep::RollBack => match roll_back(from, started_at).await? {
                (target, rotation) if rotation.is_complete() => rolled_back = Some(target),
                (_, rotation) => return Ok(rotation),
            },
        }
    }
    Err(InternalError::Contended.into())
}

/// Starts or resumes the rotation from one API key to another, and returns the next step.
///
/// An unfinished rotation to a third key must be undone first. After undoing it, pass that key's ID as `rolled_back`.
async fn begin(
    mfa_api: &MfaApi,
    initiator: Initiator<'_>,
    from: &AuthenticatedKey,
    to: &AuthenticatedKey,
    rolled_back: Option<ApiKeyId>,
) -> Result<NextStep> {
    let backend = from.backend();
    backend
        .transact(async |tx| {
            let mut source = tx.get(&from.slot.key).await?.ok_or(MfaApiRefusal::InvalidCredentials)?;
            let target = tx.get(&to.slot.key).await?.filter(|target| target.disabled_at.is_none());
            let mut target = target.ok_or(MfaApiRefusal::InvalidCredentials)?;
            let actor = authorize(mfa_api, tx, initiator, &source, &mut target).await?;

            if let Some(done) = source.rotated.as_ref().filter(|rotated| rotated.finished_at.is_some()) {
                let is_same_target = done.to == to.api_key.id;
                return if is_same_target {
                    tx.rollback_with(NextStep::Done)
                } else {
                    Err(MfaApiRefusal::RotatedElsewhere.into())
                };
            }
            let is_started = source.is_rotating_to(to.api_key.id);
            if source.disabled_at.is_some() && !is_started {
                return Err(MfaApiRefusal::InvalidCredentials.into());
            }
            ensure_not_target(backend, tx, &source).await?;

            if !source.accepts_target(&target) {
                return Err(MfaApiRefusal::HandedOver.into());
            }
            if target.rotated.is_some() {
                return Err(MfaApiRefusal::RotatedElsewhere.into());
            }

            let is_marked = target.incoming.as_ref().is_some_and(|marker| marker.from == source.id);
            if is_started && is_marked {
                return tx.rollback_with(NextStep::MoveUsers);
            }
            if !is_marked {
                ensure_not_target(backend, tx, &target).await?;
            }
            if let Some(other) = source.rotated.as_ref().filter(|other| !is_started && rolled_back != Some(other.to)) {
                let other = other.target.as_ref().ok_or(MfaApiRefusal::RotatedElsewhere)?;
                let other = ApiKeySlot::new(backend, other.key.as_str()).get().await?;
                // An earlier rotation, to the API key `other`, is unfinished and must be undone first. That is allowed
                // if `other` has been deleted or disabled. If `other` is only suspended, it takes an administrator,
                // because the owner could otherwise escape the suspension by moving the users to yet another key.
                let is_abandoned = other.is_none_or(|api_key| {
                    api_key.disabled_at.is_some() || (initiator.is_admin() && api_key.is_suspended())
                });
                return if is_abandoned {
                    tx.rollback_with(NextStep::RollBack)
                } else {
                    Err(MfaApiRefusal::RotatedElsewhere.into())
                };
            }

            target.incoming =
                Some(IncomingRotation { from: source.id, key: source.key.clone(), keys: to.wrap_keys(from)? });
            inherit_settings(&source, &mut target);
            if rolled_back.is_some() {
                take_back_email_permission(backend, tx, &mut source).await?;
            }
            let could_send = source.email_permission.is_some();
            source.move_email_permission(&mut target);
            to.slot.put(tx, &target)?;

            source.rotated = Some(OutgoingRotation {
                to: target.id,
                started_at: tx.now,
                finished_at: None,
                target: Some(RotationTarget { key: target.key.clone(), keys: from.wrap_keys(to)?, is_aborted: false }),
                is_reversible: !initiator.is_admin(),
            });
            source.incoming = None;
            from.slot.put(tx, &source)?;

            announce(mfa_api, tx, initiator, &actor, &source, &target, could_send).await?;
            Ok(NextStep::MoveUsers)
        })
        .await
}

/// Copies the name and the options of `source` to `target`, except where `target` has already set them. An import into
/// `source` counts as one into `target`.
pub(super) fn inherit_settings(source: &ApiKeyRecord, target: &mut ApiKeyRecord) {
    if target.name.is_none() {
        target.name.clone_from(&source.name);
    }
    if target.options == ApiKeyOptions::default() {
        target.options = source.options;
    }
    target.allows_first_import &= source.allows_first_import;
}

/// Adds an audit event and alert emails about a key rotation to the transaction. The owners of both API keys get an
/// alert, because either secret may have been stolen.
///
/// `could_send` says whether the old key (`source`) was allowed to send email codes before the rotation.
pub(super) async fn announce(
    mfa_api: &MfaApi,
    tx: &mut Transaction<'_>,
    initiator: Initiator<'_>,
    actor: &Actor,
    source: &ApiKeyRecord,
    target: &ApiKeyRecord,
    could_send: bool,
) -> Result<(), InternalError> {
    let event = key_event(&mfa_api.identity.audit, Action::ApiKeyRotated, actor, Some(initiator.network()), source);
    mfa_api.identity.audit.stage(tx, event.change("key", Some(source.key.prefix()), Some(target.key.prefix())))?;

    let origin = if initiator.is_admin() { EventSource::Admin } else { initiator.network().into() };
    let ends_email_codes = could_send && target.email_permission.is_none();
    let alert = ApiKeyAlert::Rotated { target: &target.key, source: &origin, ends_email_codes };
    mfa_api.stage_alert(tx, &source.key, alert, &[&source.address, &target.address], &[]).await
}

/// Checks that `initiator` may rotate the API key `source` to `target`. Returns the actor for the audit log.
///
/// If `source` is suspended, its secret may have leaked. Only its signed-in owner or an administrator may then rotate
/// it, and both keys must have the same owner.
///
/// Whoever is signed in as the owner could still be an intruder. So this function records the account in
/// `target.issuer`, which makes Postern suspend `target` if the real owner later reports the intrusion.
async fn authorize(
    mfa_api: &MfaApi,
    tx: &mut Transaction<'_>,
    initiator: Initiator<'_>,
    source: &ApiKeyRecord,
    target: &mut ApiKeyRecord,
) -> Result<Actor> {
    if !is_stopped(source, tx.now) {
        return Ok(match initiator {
            Initiator::Anonymous(_) => Actor::ANONYMOUS,
            Initiator::Session(context) => session_actor(&mfa_api.identity.sessions.load_state(context).await?),
            Initiator::Admin(actor) => actor.clone(),
        });
    }

    let owner = mfa_api.identity.repository.address_owner(tx, &source.address).await?;
    let has_same_account =
        owner.is_some() && owner == mfa_api.identity.repository.address_owner(tx, &target.address).await?;
    if !has_same_account && !target.is_owned_by(&source.address) {
        return Err(MfaApiRefusal::InvalidCredentials.into());
    }

    match initiator {
        Initiator::Admin(actor) => Ok(actor.clone()),
        Initiator::Session(context) if context.is_signed_in() && owner == Some(context.session.user) => {
            let mut edit = mfa_api.identity.editor.edit_own(tx, context).await?;
            if !edit.user.has_proved_address() || is_inherited(source, edit.id) {
                return Err(MfaApiRefusal::InvalidCredentials.into());
            }
            mfa_api.identity.policy.authorize(OwnerAction::Manage, context, &edit.user, tx.now)?;

            let actor = Actor::account(ActorKind::Session, edit.id, &edit.user);
            target.issuer = next_issuer(&mut edit, tx.now);
            mfa_api.identity.editor.save(tx, edit).await?;
            Ok(actor)
        }
        Initiator::Session(_) | Initiator::Anonymous(_) => Err(MfaApiRefusal::InvalidCredentials.into()),
    }
}

/// Returns whether the API key used to belong to an account other than `account`, or has lost its account. This can
/// happen because keys belong to an email address, and an address can pass to a new account.
pub(super) fn is_inherited(api_key: &ApiKeyRecord, account: UserId) -> bool {
    api_key.is_orphaned() || api_key.issuer.is_some_and(|issuer| issuer.account != account)
}

/// Deletes the old API key's credential index and counters, and marks the rotation as finished.
async fn finish(initiator: Initiator<'_>, from: &AuthenticatedKey, to: &AuthenticatedKey) -> Result<()> {
    delete_all(from.backend(), &credential_index(&from.api_key)).await?;
    from.slot.reset_usage().await?;

    from.backend()
        .transact(async |tx| {
            let mut source = tx.get(&from.slot.key).await?.ok_or(MfaApiRefusal::InvalidCredentials)?;
            // If the old API key (`source`) was suspended while this request was running, an attacker may have started
            // the rotation. Leave the rotation unfinished, because the suspension then blocks the new key too.
            if source.is_suspended() && !from.api_key.is_suspended() {
                return Err(MfaApiRefusal::InvalidCredentials.into());
            }
            // Stop if a concurrent request is undoing this rotation, by moving users back to the old API key.
            if source.is_rotating(to.api_key.id, true) {
                return Err(MfaApiRefusal::RotatedElsewhere.into());
            }
            let rotated = source.rotated.as_mut().filter(|rotated| rotated.to == to.api_key.id);
            let rotated = rotated.ok_or(MfaApiRefusal::RotatedElsewhere)?;

            rotated.finished_at.get_or_insert(tx.now);
            rotated.is_reversible &= !initiator.is_admin();
            if !rotated.is_reversible {
                rotated.target = None;
            }
            from.slot.put(tx, &source)?;

            if let Some(mut target) = tx.get(&to.slot.key).await?
                && target.incoming.take_if(|marker| marker.from == source.id).is_some()
            {
                // Pending email codes are stored under a generation number. During a rotation, that number is the sum
                // of both API keys' counters. Set the new key's counter to that sum, so that the pending codes stay
                // valid.
                target.code_generation += source.code_generation;
                // If an admin suspended the old API key during the rotation, the new key must not inherit the permission to
                // send email codes.
                if source.needs_admin_to_resume() && target.inherited_email_scope == Some(source.email_scope()) {
                    target.set_email_permission(None);
                }
                to.slot.put(tx, &target)?;
            }
            Ok(())
        })
        .await
}

/// Restores the old API key's permission to send email codes, when a rotation is undone. The rotation had moved the
/// permission from the old key (`source`) to the new key.
async fn take_back_email_permission(
    backend: &Arc<Backend>,
    tx: &mut Transaction<'_>,
    source: &mut ApiKeyRecord,
) -> Result<()> {
    let Some(OutgoingRotation { target: Some(aborted), .. }) = &source.rotated else { return Ok(()) };
    let slot = ApiKeySlot::new(backend, aborted.key.as_str());
    if let Some(mut aborted) = tx.get(&slot.key).await?
        && aborted.inherited_email_scope.take() == Some(source.email_scope())
    {
        source.email_permission = aborted.email_permission.take().filter(|_| !aborted.needs_admin_to_resume());
        slot.put(tx, &aborted)?;
    }
    Ok(())
}

/// Undoes an unfinished rotation by moving all users of the new API key back to the old key, `source`. Returns the new
/// key's ID and the number of users still to be moved.
async fn roll_back(source: &AuthenticatedKey, started_at: Timestamp) -> Result<(ApiKeyId, Rotation)> {
    let abandon = |api_key: &mut ApiKeyRecord| match &mut api_key.rotated {
        Some(OutgoingRotation { to, finished_at: None, target: Some(target), .. }) => {
            target.is_aborted = true;
            Ok((*to, target.clone()))
        }
        _ => Err(MfaApiRefusal::RotatedElsewhere),
    };
    let (id, target) = source.slot.update(abandon).await?.ok_or(MfaApiRefusal::InvalidCredentials)?;
    for kind in UserKind::iter() {
        for slot in source.user_slots(kind).await? {
            // The rotation made user records read-only in order to move them. Make them writable again. This write also
            // stops a concurrent move from deleting the record.
            set_frozen(&ApiKeyUser::in_slot(source, kind, &slot), false).await?;
        }
    }

    let slot = ApiKeySlot::new(source.backend(), target.key.as_str());
    let Some(api_key) = slot.get().await? else { return Ok((id, Rotation::default())) };
    let target = source.unwrap_keys(slot, api_key, &target.keys)?;
    let rotation = Transfer { from: &target, to: source, purpose: Purpose::Rollback }.move_all(started_at).await?;
    if rotation.is_complete() {
        target.slot.reset_usage().await?;
    }
    Ok((id, Rotation { totp_complete: 0, keys_complete: 0, ..rotation }))
}
