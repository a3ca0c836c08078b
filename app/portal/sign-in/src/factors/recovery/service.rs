//! Recovery code generation and verification.

use std::sync::Arc;
use std::time::Duration;

use postern_core::assurance::{self, OwnerAction};
use postern_core::engine::{self, Result};
use postern_core::factor::recovery_codes::{KIND, NextSet, RecoveryCode, State, generate_code_set};
use postern_core::factor::{self, Submission};
use postern_core::model::{
    AccountContext, EventKind, FactorId, FactorLevel, FactorRecord, Refusal, Secret, SessionContext, SessionHandle,
    Timestamp, User,
};
use postern_core::port::{Window, WorkOrder, WorkPriority};
use postern_core::seal::hash_secret;
use postern_identity::accounts::{AuthEvent, log, tables};
use postern_identity::email::AccountChange;
use postern_identity::{IdentityServices, Passed, VerificationRequest};

/// The rate limit on generating recovery codes, for each account. Each new set is expensive, because it needs ten
/// Argon2 hashes.
const REGENERATION_RATE_LIMIT: Window = Window::new(10, Duration::from_hours(1));

/// How long a second factor counts as "just enrolled" in [`has_just_enrolled`].
const ENROLMENT_PERIOD: Duration = Duration::from_mins(1);

/// Newly generated recovery codes. They can be shown only once, because the store keeps only their hashes.
#[derive(Debug)]
pub struct NewRecoveryCodes {
    /// The ten codes in plain text, grouped for display, such as `k7qm-x3fp-9t2w-hc4v-b8n2`.
    pub codes: Vec<Secret<String>>,
    /// The time of generation, which is printed on the sheet of codes.
    pub created_at: Timestamp,
    /// The ID to pass to [`RecoveryCodeService::activate`], which replaces the old codes with these. `None` if there
    /// are no old codes: the new ones are then valid immediately, and wait for [`RecoveryCodeService::mark_saved`].
    pub pending_set: Option<FactorId>,
}

/// Generates and verifies recovery codes.
#[derive(Clone)]
pub struct RecoveryCodeService {
    pub(super) identity: IdentityServices,
}

impl RecoveryCodeService {
    /// Creates the service from the shared identity services.
    pub fn new(identity: &IdentityServices) -> Self {
        Self { identity: identity.clone() }
    }

    /// Generates new recovery codes. Existing codes stay valid until the user confirms having saved the new ones.
    ///
    /// # Errors
    ///
    /// Fails if the account has no second factor, a step-up is needed, or the rate limit is hit.
    pub async fn generate(&self, context: &AccountContext) -> Result<NewRecoveryCodes> {
        self.generate_set(context, false).await
    }

    /// Generates recovery codes directly after the user has enrolled a second factor.
    ///
    /// Unlike [`Self::generate`], this sends no email about an account's first set of codes, because the email about
    /// the new factor already mentions them.
    ///
    /// # Errors
    ///
    /// Fails like [`Self::generate`].
    pub async fn generate_after_enrolment(&self, context: &AccountContext) -> Result<NewRecoveryCodes> {
        self.generate_set(context, true).await
    }

    async fn generate_set(&self, context: &AccountContext, follows_enrolment: bool) -> Result<NewRecoveryCodes> {
        let state = self.identity.sessions.load_state(context).await?;
        // Hashing the codes is expensive, so reject an unauthorised request first. The check is repeated when the codes
        // are stored.
        self.identity.policy.authorize(OwnerAction::Manage, context, state.user(), state.now)?;
        if !state.has_second_factor() {
            return Err(Refusal::SecondFactorNeeded.into());
        }
        self.check_regeneration_rate_limit(context, state.now).await?;

        let entropy = Arc::clone(&self.identity.backend.entropy);
        let now = state.now;
        let work = move || {
            let generated = generate_code_set(|bytes| entropy.fill(bytes));
            let codes = generated.codes().map(RecoveryCode::grouped).collect();
            generated.state(hash_secret, now).map(|state| (codes, state))
        };
        let (codes, state): (Vec<_>, State) =
            self.identity.backend.blocking_pool.execute(work_order(context, WorkPriority::Creation), work).await??;

        let set_id: FactorId = self.identity.backend.entropy.id();
        let pending_set = self.identity.editor.update(context, |user, effects| {
            let level = self.identity.policy.authorize(OwnerAction::Manage, context, user, effects.now)?;
            if user.suspended().any(|factor| factor.kind == KIND) {
                return Err(Refusal::Suspended.into());
            }
            if !factor::has_second_factor(user) {
                return Err(Refusal::SecondFactorNeeded.into());
            }

            if let Some(record) = user.find_by_kind_mut(&KIND) {
                let mut current = State::read(&record.state)?;
                let next = NextSet { id: set_id, shown_to: context.session.handle, set: state.clone() };
                current.next = Some(Box::new(next));
                record.state = current.write();
                return Ok(Some(set_id));
            }

            let is_notified = follows_enrolment && has_just_enrolled(user, context.session.handle, effects.now);
            assurance::add_factor(
                user,
                record(set_id, &State { is_unsaved: true, ..state.clone() }, effects.now)
                    .with_browser(&context.browser),
                level,
                context.session.handle,
                effects.now,
            );

            effects.log(user, context, &KIND, EventKind::CodesRenewed)?;
            if !is_notified {
                effects.notify(user, context, &AccountChange::CodesRenewed)?;
            }
            Ok(None)
        });
        let pending_set = pending_set.await?;

        log(context, &KIND, if pending_set.is_some() { AuthEvent::CodesGenerated } else { AuthEvent::CodesRenewed });
        Ok(NewRecoveryCodes { codes, created_at: now, pending_set })
    }

    /// Activates the new recovery codes in `set`, which invalidates the old ones. Called once the user has saved them.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotConfirmed`] if the set has expired or was shown to another session.
    pub async fn activate(&self, context: &AccountContext, set: FactorId) -> Result<()> {
        self.identity
            .editor
            .update(context, |user, effects| {
                let current = user.find_by_kind(&KIND).ok_or(Refusal::NotConfirmed)?;
                let next = State::read(&current.state)?.next;
                let next =
                    next.filter(|next| next.id == set && next.can_be_activated(context.session.handle, effects.now));
                let next = next.ok_or(Refusal::NotConfirmed)?;

                // Give the new codes the factor ID of the old ones. Sessions that signed in with an old code refer to
                // that ID, and must stay valid.
                let renewed = record(current.id, &next.set, effects.now).with_browser(&context.browser);
                let level = self.identity.policy.authorize(OwnerAction::Manage, context, user, effects.now)?;
                assurance::add_factor(user, renewed, level, context.session.handle, effects.now);
                effects.record(user, context, &KIND, &AccountChange::CodesRenewed)
            })
            .await?;

        log(context, &KIND, AuthEvent::CodesRenewed);
        Ok(())
    }

    /// Notes that the owner has saved their first codes. This needs no step-up, because the codes work already.
    ///
    /// # Errors
    ///
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn mark_saved(&self, context: &AccountContext) -> Result<()> {
        let marked = self.identity.editor.update(context, |user, _| {
            if let Some(record) = user.find_by_kind_mut(&KIND) {
                record.state = State { is_unsaved: false, ..State::read(&record.state)? }.write();
            }
            Ok(())
        });
        marked.await
    }

    async fn check_regeneration_rate_limit(&self, context: &SessionContext, now: Timestamp) -> Result<()> {
        let key = tables::recovery_renewals(context.session.user);
        let count = self.identity.backend.count(&key, &REGENERATION_RATE_LIMIT, now).await?;
        count.or_refuse(|until| Refusal::TooManyChanges { until })?;
        Ok(())
    }

    /// Verifies a recovery code and marks it as used. The attempt counts towards the rate limit.
    pub(super) async fn verify(&self, request: VerificationRequest<'_>, code: &RecoveryCode) -> Result<Passed> {
        let outcome = self.try_verify(request, code).await;
        self.identity.verifier.log_verification(request.context, &KIND, outcome)
    }

    async fn try_verify(&self, request: VerificationRequest<'_>, code: &RecoveryCode) -> Result<Passed> {
        let now = self.identity.now();
        // Hashing jobs wait in a bounded queue. Join the queue before counting the attempt, so that the user loses no
        // attempt if the queue is full.
        let permit =
            self.identity.backend.blocking_pool.reserve(work_order(request.context, WorkPriority::Verification))?;
        let verification = self.identity.verifier.verification(request);
        let attempt = engine::count_attempt(&verification, &KIND, now).await?;

        let hashing = async {
            let user = attempt.user(&verification)?;
            let record = user.as_ref().and_then(|user| user.find_by_kind(&KIND));
            let Some(state) = record.map(|record| State::read(&record.state)).transpose()? else { return Ok(None) };
            let unhashed = state.hash_input(code);
            Ok(Some(permit.execute(move || unhashed.hash_with(hash_secret)).await??))
        };

        let hashed = engine::refund_if_unverified(&verification, &KIND, &attempt, hashing.await, now).await?;
        let Some(hashed) = hashed else {
            return engine::reject_not_enrolled(&verification, &KIND).await;
        };
        self.identity.verifier.verify_attempt(request, &KIND, &Submission::Recovery(&hashed), attempt, now).await
    }
}

/// Returns whether the user has just enrolled a second factor, and verified it in this session.
fn has_just_enrolled(user: &User, session: SessionHandle, now: Timestamp) -> bool {
    let proofs = user.proofs(session).iter().filter(|proof| proof.level > FactorLevel::Mail);
    proofs.filter_map(|proof| user.factor(proof.factor)?.confirmed_at).any(|at| now < at + ENROLMENT_PERIOD)
}

/// Describes a hashing job to the thread pool: its priority, and the IP network and user whose quotas it
/// counts against.
fn work_order(context: &SessionContext, priority: WorkPriority) -> WorkOrder {
    WorkOrder::new(priority, context.network).for_subject(format!("user {}", context.session.user))
}

fn record(id: FactorId, state: &State, now: Timestamp) -> FactorRecord {
    FactorRecord::confirmed(id, KIND, t!("recovery-codes-title"), state.write(), now)
}
