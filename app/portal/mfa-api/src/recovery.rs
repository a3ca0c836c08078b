//! Lets an administrator recover a service's users after its API secret was stolen.
//!
//! With the secret, an attacker can disable the API key, or rotate it to move the users to a key of their own. Every
//! rotation stores a [`Link`] from the old key to the new key. Recovery starts with the stolen key's secret, and
//! follows these links until it finds the users.
//!
//! The attacker's key may also hold users of other services. Those users are not moved. An interrupted recovery can be
//! repeated, because the stolen key's link is removed last.

use std::time::Duration;

use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS, Transaction};
use postern_core::factor::passkey;
use postern_core::model::{
    ApiKeyRecord, ApiKeyState, FactorKind, Network, OutgoingRotation, Rfc3339, SubjectId, SuspensionCause, Timestamp,
    User,
};
use postern_identity::audit::{Action, Actor};
use serde::Serialize;
use strum::IntoEnumIterator as _;

use super::error::{MfaApiRefusal, Result};
use super::ownership::key_event;
use super::passkeys::CredentialId;
use super::records::{AuthenticatedKey, Link, delete_all, ensure_not_target};
use super::rotation::{Initiator, announce, inherit_settings};
use super::service::{ApiCredentials, ApiKeySummary, MfaApi};
use super::tables::{UserKind, credential_index};
use super::transfer::{Purpose, Rotation, Transfer};

/// An attacker may keep rotating a stolen API key while its users are being recovered, so one pass over the keys can
/// miss users. Recovery therefore repeats its passes, and ends only when this many in a row have found no new rotation.
const STABLE_PASSES: u32 = 2;

/// How far back a [`Review`] looks. The period is long, because nobody knows when a secret leaked, and a thief may use
/// it for weeks without being noticed.
const REVIEW_PERIOD: Duration = Duration::from_hours(30 * 24);

/// The result of [`MfaApi::rotate_for_admin`].
#[derive(Debug)]
pub struct AdminRotation {
    /// How many users were moved, and how many remain.
    pub progress: Rotation,
    /// Whether the new key may send email codes.
    pub can_send_email: bool,
    /// The recent changes that an attacker may have made with the stolen API key, for the administrator to check.
    /// `None` until all users have been moved.
    pub review: Option<Review>,
}

/// The factors and API keys that an attacker may have added with a stolen API secret. An administrator should check
/// them.
#[derive(Debug, Serialize)]
pub struct Review {
    /// The start of the period under review (RFC 3339): 30 days before the API key was rotated or disabled.
    pub since: Rfc3339,
    /// The factors that an attacker may have added: all that were enrolled at or after `since`, newest first.
    pub methods: Vec<AddedFactor>,
    /// The API keys that an attacker may control:
    ///
    /// - Every key that the stolen key was rotated to, directly or through other keys.
    /// - The keys that were recently requested for the owner's email address.
    /// - The keys that were rotated into the stolen key. Their users' factors keep their original dates, so they may be
    ///   missing from `methods`.
    pub keys: Vec<ApiKeySummary>,
}

/// A recently enrolled factor, with the IDs that the service needs to delete the factor.
#[derive(Debug, Serialize)]
pub struct AddedFactor {
    /// The user who has the factor.
    pub uuid: SubjectId,
    /// Whether the factor is a TOTP secret or a passkey.
    pub kind: FactorKind,
    /// The [hash](CredentialId::hash) of a passkey's credential ID. `None` for TOTP.
    pub key_handle_hash: Option<String>,
    /// When the factor was added (RFC 3339).
    pub added_at: Rfc3339,
}

impl MfaApi {
    /// Moves the users of the API key `old` to `new`, for an administrator on the command line. The result lists the
    /// factors and API keys that were added recently, because a thief with the old secret may have added a passkey to a
    /// user without changing the API key itself.
    ///
    /// This also works if an attacker has already disabled or rotated `old`. The users are then taken back from the API
    /// keys that now hold them, and those keys are suspended.
    ///
    /// # Errors
    ///
    /// Same as [`rotate`](Self::rotate). `RotatedElsewhere` if an administrator has already moved the users.
    pub async fn rotate_for_admin(
        &self,
        actor: &Actor,
        old: ApiCredentials<'_>,
        new: ApiCredentials<'_>,
    ) -> Result<AdminRotation> {
        let (from, _) = self.verify(Network::LOCAL, old).await?.ok_or(MfaApiRefusal::InvalidCredentials)?;
        let (to, _) = self.verify_enabled(Network::LOCAL, new).await?.ok_or(MfaApiRefusal::InvalidCredentials)?;

        let lost_at = lost_at(&from.api_key).filter(|_| !from.api_key.is_rotating_to(to.api_key.id));
        let (progress, review) = if let Some(lost_at) = lost_at {
            Box::pin(Recovery { mfa_api: self, actor, old, from: &from, to: &to, lost_at }.run()).await?
        } else {
            let progress = Box::pin(self.rotate(Initiator::Admin(actor), old, new)).await?;
            let ended_at = from.api_key.rotated.as_ref().map_or_else(|| from.now(), |rotated| rotated.started_at);
            let review =
                if progress.is_complete() { Some(self.review(&from, &to, &[], ended_at).await?) } else { None };
            (progress, review)
        };

        let can_send_email = to.slot.get().await?.is_some_and(|api_key| api_key.email_permission.is_some());
        Ok(AdminRotation { progress, can_send_email, review })
    }

    /// Lists the factors and API keys that a thief may have added with the secret of the API key `from`. The list
    /// starts 30 days before `ended_at`, which is when `from` was rotated or disabled.
    ///
    /// The users of `from` must already have been moved to `to`. `chain` has the API keys that held those users in
    /// between.
    async fn review(
        &self,
        from: &AuthenticatedKey,
        to: &AuthenticatedKey,
        chain: &[AuthenticatedKey],
        ended_at: Timestamp,
    ) -> Result<Review> {
        let since = ended_at - REVIEW_PERIOD;

        let mut methods = Vec::new();
        for kind in UserKind::iter() {
            let added = to.select_users(kind, |_, user| added_factors(&user, since)).await?;
            methods.extend(added.into_iter().flatten());
        }
        methods.sort_by_key(|method| std::cmp::Reverse(method.added_at));

        let mut keys = self.load_all().await?;
        keys.retain(|api_key| ![from.api_key.id, to.api_key.id].contains(&api_key.id));
        keys.retain(|api_key| {
            let is_recent = api_key.requested_at >= since;
            let is_in_chain = chain.iter().any(|authenticated| authenticated.api_key.id == api_key.id);
            let is_source = api_key.rotated.as_ref().is_some_and(|rotated| rotated.to == from.api_key.id);
            is_in_chain || is_source || (is_recent && api_key.is_owned_by(&from.api_key.address))
        });

        Ok(Review { since: since.rfc3339(), methods, keys: self.summarize(keys).await? })
    }
}

/// Returns when the API key was rotated or disabled, possibly by an attacker. Returns `None` if the key is still in
/// use, or if an administrator rotated it.
fn lost_at(api_key: &ApiKeyRecord) -> Option<Timestamp> {
    match &api_key.rotated {
        Some(rotated) => rotated.is_reversible.then_some(rotated.started_at),
        None => api_key.disabled_at,
    }
}

fn may_have_users(api_key: &ApiKeyRecord) -> bool {
    api_key.rotated.as_ref().is_none_or(|rotated| rotated.finished_at.is_none())
}

struct Recovery<'a> {
    mfa_api: &'a MfaApi,
    actor: &'a Actor,
    /// The credentials of the API key whose users are being recovered. Kept so that the key can be reloaded.
    old: ApiCredentials<'a>,
    from: &'a AuthenticatedKey,
    to: &'a AuthenticatedKey,
    /// When `from` was rotated or disabled.
    lost_at: Timestamp,
}

impl Recovery<'_> {
    async fn run(&self) -> Result<(Rotation, Option<Review>)> {
        let mut chain = self.load_chain().await?;
        self.begin(&chain).await?;

        let mut progress = Rotation::default();
        let mut stable_passes = 0;
        for _ in 0..MAX_WRITE_ATTEMPTS {
            self.move_users(&chain, &mut progress).await?;
            if !progress.is_complete() {
                return Ok((progress, None));
            }

            let current = self.load_chain().await?;
            stable_passes = if has_same_rotations(&chain, &current) { stable_passes + 1 } else { 0 };
            chain = current;

            if stable_passes == STABLE_PASSES {
                let review = self.mfa_api.review(self.from, self.to, &chain, self.lost_at).await?;
                self.finish().await?;
                return Ok((progress, Some(review)));
            }
        }
        Err(InternalError::Contended.into())
    }

    /// Returns the old API key, the key that replaced it, that key's replacement, and so on.
    ///
    /// Stops before the destination key (`self.to`), and before any key that an administrator has rotated. Also stops
    /// if the keys form a cycle.
    async fn load_chain(&self) -> Result<Vec<AuthenticatedKey>> {
        let (first, _) =
            self.mfa_api.verify(Network::LOCAL, self.old).await?.ok_or(MfaApiRefusal::InvalidCredentials)?;
        let mut chain = vec![first];

        while let Some(last) = chain.last()
            && let Some(link) = Link::of(&last.api_key)
            && link.id != self.to.api_key.id
            && chain.iter().all(|earlier| earlier.api_key.id != link.id)
        {
            let slot = self.mfa_api.slot(link.key.as_str());
            let Some(api_key) = slot.get().await?.filter(|api_key| api_key.id == link.id) else { break };
            if api_key.rotated.as_ref().is_some_and(|rotated| !rotated.is_reversible) {
                break;
            }

            let next = last.unwrap_keys(slot, api_key, link.wrapped_keys)?;
            chain.push(next);
        }
        Ok(chain)
    }

    /// Starts the recovery: writes the audit event, and emails the owners of the old and new API keys. Fails if there
    /// are no users to recover, or if the new key may not receive them.
    async fn begin(&self, chain: &[AuthenticatedKey]) -> Result<()> {
        let leads_to_new_key = |api_key| Link::of(api_key).is_some_and(|link| link.id == self.to.api_key.id);
        if !chain
            .iter()
            .any(|authenticated| may_have_users(&authenticated.api_key) || leads_to_new_key(&authenticated.api_key))
        {
            return Err(MfaApiRefusal::RotatedElsewhere.into());
        }
        let could_send = chain.iter().any(|authenticated| authenticated.api_key.email_permission.is_some());
        let source = &self.from.api_key;

        self.mfa_api
            .identity
            .backend
            .transact(async |tx| {
                let mut target = self.load_target(tx).await?;
                inherit_settings(source, &mut target);
                self.to.slot.put(tx, &target)?;

                announce(self.mfa_api, tx, Initiator::Admin(self.actor), self.actor, source, &target, could_send)
                    .await?;
                Ok(())
            })
            .await
    }

    async fn load_target(&self, tx: &mut Transaction<'_>) -> Result<ApiKeyRecord> {
        let target = tx.get(&self.to.slot.key).await?.filter(|target| target.state() == ApiKeyState::Active);
        let target = target.ok_or(MfaApiRefusal::RotatedElsewhere)?;
        ensure_not_target(&self.mfa_api.identity.backend, tx, &target).await?;

        if self.from.api_key.accepts_target(&target) { Ok(target) } else { Err(MfaApiRefusal::HandedOver.into()) }
    }

    /// Suspends each API key in `chain` that may still hold users. Then moves the service's users from those keys to
    /// the new key, and updates `progress`.
    async fn move_users(&self, chain: &[AuthenticatedKey], progress: &mut Rotation) -> Result<()> {
        let holders: Vec<&AuthenticatedKey> =
            chain.iter().filter(|authenticated| may_have_users(&authenticated.api_key)).collect();
        for holder in &holders {
            self.suspend(holder).await?;
        }

        for from in holders {
            let transfer = Transfer { from, to: self.to, purpose: Purpose::Recovery(self.from.api_key.id) };
            *progress += transfer.move_all(from.now()).await?;
        }
        Ok(())
    }

    async fn suspend(&self, holder: &AuthenticatedKey) -> Result<()> {
        let audit = &self.mfa_api.identity.audit;
        self.mfa_api
            .identity
            .backend
            .transact(async |tx| {
                let found = tx.get(&holder.slot.key).await?.filter(|api_key| !api_key.needs_admin_to_resume());
                let Some(mut api_key) = found else { return tx.rollback_with(()) };

                api_key.suspended_by = Some(SuspensionCause::Admin);
                holder.slot.put(tx, &api_key)?;
                audit.stage(tx, key_event(audit, Action::ApiKeySuspended, self.actor, None, &api_key))?;
                Ok(())
            })
            .await
    }

    /// Ends the recovery by marking the old API key as permanently replaced. Deletes its passkey index and usage
    /// counters.
    async fn finish(&self) -> Result<()> {
        delete_all(self.from.backend(), &credential_index(&self.from.api_key)).await?;
        self.from.slot.reset_usage().await?;

        let now = self.from.now();
        let to = self.to.api_key.id;
        let unlink = |api_key: &mut ApiKeyRecord| {
            api_key.rotated = Some(OutgoingRotation {
                to,
                started_at: self.lost_at,
                finished_at: Some(now),
                target: None,
                is_reversible: false,
            });
            api_key.incoming = None;
            api_key.set_email_permission(None);
            Ok(())
        };
        self.from.slot.update(unlink).await?;

        let api_key_id = self.from.api_key.id;
        tracing::info!(target: "postern::auth", %api_key_id, %to, result = "recovered", "API key");
        Ok(())
    }
}

fn has_same_rotations(one: &[AuthenticatedKey], other: &[AuthenticatedKey]) -> bool {
    one.iter()
        .map(|authenticated| &authenticated.api_key.rotated)
        .eq(other.iter().map(|authenticated| &authenticated.api_key.rotated))
}

/// Returns the factors that were added at `since` or later, or `None` if `user` is not a user of the MFA API.
fn added_factors(user: &User, since: Timestamp) -> Option<Vec<AddedFactor>> {
    let uuid = user.subject.as_ref()?.id;
    let added = user.factors.iter().filter(|factor| factor.added_at >= since).map(|factor| AddedFactor {
        uuid,
        kind: factor.kind.clone(),
        key_handle_hash: passkey::State::of(factor).map(|key| CredentialId(key.credential_id).hash()),
        added_at: factor.added_at.rfc3339(),
    });
    Some(added.collect())
}
