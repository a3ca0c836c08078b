//! Enrols, renames and removes factors of any kind.

use std::sync::Arc;

use postern_core::assurance::{self, OwnerAction};
use postern_core::engine::Result;
use postern_core::factor::{Factor, Factors, email_code};
use postern_core::model::{
    EventKind, FactorId, FactorKind, FactorRecord, FactorState, Refusal, RequestField, SessionContext, User,
};

use super::activity::{AuthEvent, log};
use super::editor::AccountEditor;
use super::names::checked_name;
use super::policy::AccountPolicy;
use super::tables;
use crate::audit::AuditValue;
use crate::backend::Backend;
use crate::email::{AccountChange, FactorSummary};

/// Changes the factors of a session's own user.
pub struct FactorEditor {
    pub(crate) backend: Arc<Backend>,
    pub(crate) editor: Arc<AccountEditor>,
    pub(crate) policy: Arc<AccountPolicy>,
    pub(crate) factors: Factors,
}

impl FactorEditor {
    /// Starts enrolling a factor, and replaces any unfinished enrolment of the same kind. `state` builds the new
    /// factor's data, such as its secret.
    ///
    /// # Errors
    /// Fails with [`Refusal::AlreadyEnrolled`] if the user already has `limit` factors of this kind. Also fails if
    /// suspended factors use up the rest of that limit, or if the user must verify a factor again first (a step-up).
    pub async fn begin_enrolment(
        &self,
        context: &SessionContext,
        kind: &FactorKind,
        limit: usize,
        name: &str,
        state: impl Fn(&User) -> Result<FactorState> + Sync,
    ) -> Result<FactorRecord> {
        let id: FactorId = self.backend.entropy.id();
        self.editor
            .update(context, |user, effects| {
                self.policy.authorize(OwnerAction::AddFactor, context, user, effects.now)?;
                user.factors.retain(|factor| factor.kind != *kind || factor.confirmed_at.is_some());
                if user.factors.iter().filter(|factor| factor.kind == *kind).count() >= limit {
                    return Err(Refusal::AlreadyEnrolled.into());
                }
                if user.all_factors().filter(|factor| factor.kind == *kind).count() >= limit {
                    return Err(Refusal::Suspended.into());
                }

                let mut record =
                    FactorRecord::unconfirmed(id, kind.clone(), name.to_owned(), state(user)?, effects.now)
                        .with_browser(&context.browser);
                record.provenance.started_by = Some(context.session.handle);
                user.factors.push(record.clone());
                Ok(record)
            })
            .await
    }

    /// Cancels this session's pending enrolment.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn abandon_enrolment(&self, context: &SessionContext, kind: &FactorKind) -> Result<()> {
        self.editor
            .update(context, |user, _| {
                let is_pending_here = |factor: &FactorRecord| {
                    factor.confirmed_at.is_none() && factor.is_visible_to(context.session.handle)
                };
                user.factors.retain(|factor| factor.kind != *kind || !is_pending_here(factor));
                Ok(())
            })
            .await
    }

    /// Returns whether users can rename factors of this kind.
    pub fn is_renamable(&self, kind: &FactorKind) -> bool {
        self.factors.get(kind).is_some_and(Factor::is_renamable)
    }

    /// Renames a factor and returns the normalised name.
    ///
    /// # Errors
    /// Fails if the factor is unknown or not renamable, the name is invalid or in use, or step-up is required.
    pub async fn rename_factor(&self, context: &SessionContext, id: FactorId, name: &str) -> Result<String> {
        let name = checked_name(name)?;
        self.editor
            .update(context, |user, effects| {
                self.policy.authorize(OwnerAction::Manage, context, user, effects.now)?;
                let is_used = user.all_factors().any(|it| it.id != id && looks_alike(&it.name, &name));
                let factor = user.factors.iter_mut().find(|factor| factor.id == id).ok_or(Refusal::NotEnrolled)?;
                if !self.is_renamable(&factor.kind) {
                    return Err(Refusal::FixedName.into());
                }
                if is_used {
                    return Err(Refusal::BadSetting(RequestField::UsedName).into());
                }

                let old_name = std::mem::replace(&mut factor.name, name.clone());
                let factor = factor.clone();

                effects.record(
                    user,
                    context,
                    &factor.kind,
                    &AccountChange::FactorRenamed(FactorSummary::new(user, &factor)),
                )?;
                effects.add_values([AuditValue::change("name", Some(&old_name), Some(&name))]);
                Ok(name.clone())
            })
            .await
    }

    /// Removes one of the user's factors, which may be pending, active or suspended. Any other session that has
    /// verified this factor is signed out.
    ///
    /// # Errors
    /// Fails if the factor is unknown, is the account's email address or last required second factor, or if step-up is
    /// required.
    pub async fn remove_factor(&self, context: &SessionContext, id: FactorId) -> Result<()> {
        let handle = context.session.handle;
        let removed = self.editor.update(context, |user, effects| {
            let factor = user.any_factor(id).filter(|factor| factor.is_visible_to(handle));
            let factor = factor.ok_or(Refusal::NotEnrolled)?.clone();
            let kind = factor.kind.clone();
            if kind == email_code::KIND && user.account.is_some() {
                // Accounts are looked up by email address, so it cannot be removed.
                return Err(Refusal::AddressOfAccount.into());
            }

            if factor.confirmed_at.is_some() && user.account.is_some() {
                self.policy.authorize(OwnerAction::RemoveFactor(id), context, user, effects.now)?;
                assurance::remove_as_owner(user, id, handle)?;
                if self.policy.lacks_second_factor(user) {
                    return Err(Refusal::SecondFactorNeeded.into());
                }
                effects.record(
                    user,
                    context,
                    &kind,
                    &AccountChange::FactorRemoved(FactorSummary::new(user, &factor)),
                )?;
            } else {
                user.remove(id, Some(handle));
                effects.log(user, context, &kind, EventKind::Removed)?;
            }

            // All factors of one kind share an attempt counter. Reset the counter only when the user's last factor of
            // this kind has been removed.
            if user.find_by_kind(&kind).is_none() {
                effects.resets.push(tables::attempts(context.session.user, &kind));
            }
            Ok(kind)
        });

        let kind = removed.await?;
        log(context, &kind, AuthEvent::Removed);
        Ok(())
    }
}

/// Returns whether two names differ only in case, or in spaces that a page does not show.
fn looks_alike(first: &str, second: &str) -> bool {
    first.to_lowercase().split_whitespace().eq(second.to_lowercase().split_whitespace())
}
