//! The handle of all admin use cases: who is calling them, the checks of that admin's permissions, and the services
//! that the use cases are built from.
//!
//! An admin in a browser session must confirm changes with their console passkey, in one of two ways. For the changes
//! that the help desk can make, the session only has to be *fresh*: it has verified the passkey in the last 10 minutes.
//! Any other change needs an *assertion*: a verification of the passkey for that one request.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use postern_applications::{Monitor, Registry};
use postern_core::assurance;
use postern_core::engine::{InternalError, Transaction, TransactionBody};
use postern_core::factor::{Factors, passkey};
use postern_core::model::{
    FactorId, FactorLevel, Issuer, Network, Permission, Refusal, Role, SessionContext, Timestamp, User, UserId,
};
use postern_identity::accounts::{AccountEditor, AccountPolicy, ActivityLog, UserRepository, tables};
use postern_identity::audit::{
    Action, Actor, ActorKind, AuditEvent, AuditLog, Trial, digest_of, take_staged, watch_staged,
};
use postern_identity::email::EmailQueue;
use postern_identity::people::People;
use postern_identity::sessions::SessionService;
use postern_identity::{AccountDeletion, ApiKeys, Backend, Grants, IdentityServices, Verifier};
use strum::VariantArray as _;

use super::attempt::Attempt;
use crate::account_action::AccountAction;
use crate::error::{AdminRefusal, Result};

/// Who is calling the use cases, and what they may do.
pub struct Identity {
    pub actor: Actor,
    pub permissions: Vec<Permission>,
    pub network: Option<Network>,
    /// Whether the console passkey was last verified more than 10 minutes ago. If so, even the changes that the help
    /// desk can make need a step-up first.
    pub is_stale: bool,
    /// The console passkey that the session has verified.
    pub key: Option<FactorId>,
    pub session: Option<SessionContext>,
}

impl Identity {
    /// Returns the identity of an admin who has every permission.
    pub fn unrestricted(kind: ActorKind, name: Option<String>) -> Self {
        let actor = Actor { kind, name, ..Actor::ANONYMOUS };
        Self {
            actor,
            permissions: Permission::VARIANTS.to_vec(),
            network: None,
            is_stale: false,
            key: None,
            session: None,
        }
    }
}

/// Says who is calling the use cases, checks their permissions, and commits on their behalf. Every other job has a type
/// of its own, whose module adds the method that returns it.
///
/// The fields and some of those types check no permission, because use cases are built from them. Pages and API routes
/// therefore never get an `Admin`, but a `Management`, which offers only the services.
#[derive(Clone)]
pub struct Admin {
    pub identity: Arc<Identity>,
    pub(crate) attempt: Arc<Attempt>,
    /// Whether the admin verified their console passkey specifically for the current request.
    pub(crate) has_own_assertion: bool,
    /// The digests of the changes that the admin saw before that verification. It is empty if they saw a written
    /// summary instead.
    pub(crate) confirmed_changes: Arc<[String]>,
    /// Set if the changes are only a [dry run](Self::for_trial), and will not be committed.
    trial: Option<Trial>,
    /// Whether the request has used a permission that the help desk lacks, and so needs an assertion. All services of
    /// one request share this flag.
    exceeds_help_desk: Arc<AtomicBool>,

    pub backend: Arc<Backend>,
    pub editor: Arc<AccountEditor>,
    pub policy: Arc<AccountPolicy>,
    pub sessions: Arc<SessionService>,
    pub verifier: Arc<Verifier>,
    pub factors: Factors,
    pub repository: UserRepository,
    pub people: People,
    pub activity: ActivityLog,
    pub audit_log: AuditLog,
    pub emails: EmailQueue,
    pub registry: Registry,
    pub monitor: Monitor,
    pub grants: Arc<dyn Grants>,
    pub key_owners: Arc<dyn ApiKeys>,
    pub deletion: AccountDeletion,
}

impl Admin {
    /// Returns the current time.
    pub fn now(&self) -> Timestamp {
        self.backend.now()
    }

    /// Returns an admin with the command line's unrestricted permissions. The command line needs no role, because it
    /// has direct access to the store.
    pub fn new(
        services: &IdentityServices,
        registry: Registry,
        monitor: Monitor,
        grants: Arc<dyn Grants>,
        deletion: AccountDeletion,
    ) -> Self {
        Self {
            identity: Arc::new(Identity::unrestricted(ActorKind::CommandLine, None)),
            attempt: Arc::default(),
            has_own_assertion: false,
            confirmed_changes: Arc::default(),
            trial: None,
            exceeds_help_desk: Arc::default(),
            backend: services.backend.clone(),
            editor: services.editor.clone(),
            policy: services.policy.clone(),
            sessions: services.sessions.clone(),
            verifier: services.verifier.clone(),
            factors: services.factors.clone(),
            repository: services.repository.clone(),
            people: services.people.clone(),
            activity: services.activity.clone(),
            audit_log: services.audit.clone(),
            emails: services.emails.clone(),
            registry,
            monitor,
            grants,
            key_owners: deletion.api_keys.clone(),
            deletion,
        }
    }

    /// Returns the handle for a new request by another admin, whom the caller has authenticated.
    #[must_use]
    pub fn acting_as(&self, identity: Identity) -> Self {
        Self {
            identity: Arc::new(identity),
            attempt: Arc::default(),
            has_own_assertion: false,
            confirmed_changes: Arc::default(),
            trial: None,
            exceeds_help_desk: Arc::default(),
            ..self.clone()
        }
    }

    /// Returns the handle for the command line. `user` is the name of the Unix user who runs the command, and appears
    /// in the audit log.
    #[must_use]
    pub fn for_command(&self, user: &str) -> Self {
        self.acting_as(Identity::unrestricted(ActorKind::CommandLine, Some(user.to_owned())))
    }

    /// Returns what the audit log records about the request if the admin is refused.
    pub fn attempt_mut(&mut self) -> &mut Attempt {
        Arc::make_mut(&mut self.attempt)
    }

    /// Records that the admin has verified `factor` for this particular request, on a page that described the change.
    /// The verification counts only if `factor` is the same console passkey that the session used to open the console.
    /// If the page described a trial, `changes` has its digests, and no other change is committed.
    pub fn note_assertion(&mut self, factor: FactorId, changes: &[String]) {
        self.confirmed_changes = changes.into();
        self.has_own_assertion = self.identity.key == Some(factor);
    }

    pub fn actor(&self) -> &Actor {
        &self.identity.actor
    }

    /// Returns whether the admin is using the command line, and so has direct access to the store.
    pub fn is_command_line(&self) -> bool {
        self.identity.actor.kind == ActorKind::CommandLine
    }

    /// Returns whether the admin has a permission. Use this only to decide what to show, such as a button. To authorise
    /// a change, call [`Self::require`] or `use_if_held` instead.
    pub fn has(&self, permission: Permission) -> bool {
        self.identity.permissions.contains(&permission)
    }

    /// Returns whether the admin has a permission, like [`Self::has`], and also records that this request uses it.
    /// Using a permission can make the request need a passkey verification, so call this only when the change really
    /// needs the permission.
    pub fn use_if_held(&self, permission: Permission) -> bool {
        let has_permission = self.has(permission);
        if has_permission && permission.is_write() && !help_desk_has(permission) {
            self.need_assertion();
        }
        has_permission
    }

    /// Checks that the admin has a permission, and records that this request uses it.
    ///
    /// For a change that the help desk could also make, the session must have verified its passkey in the last 10
    /// minutes. For any other change, the admin must verify the passkey for this particular request. That verification
    /// is requested only just before the commit, so nobody has to verify a passkey for a preview or for invalid input.
    ///
    /// # Errors
    ///
    /// Fails with `Forbidden` if the admin lacks the permission. Asks for a step-up if the change is one that the help
    /// desk could make, and the passkey was verified more than 10 minutes ago.
    pub fn require(&self, permission: Permission) -> Result<(), AdminRefusal> {
        if !self.use_if_held(permission) {
            return Err(self.refuse(AdminRefusal::Forbidden, permission.scope()));
        }
        if permission.is_write() && help_desk_has(permission) { self.require_fresh_session() } else { Ok(()) }
    }

    /// Checks a permission for something that is too harmless to need a passkey verification of its own, such as
    /// testing the connection to a directory. The session must still have verified its passkey in the last 10 minutes.
    pub fn require_without_assertion(&self, permission: Permission) -> Result<(), AdminRefusal> {
        if !self.has(permission) {
            return Err(self.refuse(AdminRefusal::Forbidden, permission.scope()));
        }
        self.require_fresh_session()
    }

    /// Checks that the session has verified its passkey in the last 10 minutes, unless this is a trial.
    pub fn require_fresh_session(&self) -> Result<(), AdminRefusal> {
        if self.identity.is_stale && self.has_only_a_cookie() && !self.is_trial() { Err(step_up()) } else { Ok(()) }
    }

    /// Checks that the admin may change this account in any way.
    ///
    /// An admin token may not change an account that has a role, because a series of small changes adds up to a
    /// takeover. For example, a thief could revoke the role, and then set the address and issue a recovery link.
    pub fn check_target(&self, user: &User) -> Result<(), AdminRefusal> {
        self.check_may_disable(user)?;
        if user.role().is_some() { self.require_person() } else { Ok(()) }
    }

    /// Checks that the admin may disable this account. An admin token may do so even if the account has a role, so that
    /// a script which disables departing employees also works for administrators.
    pub(crate) fn check_may_disable(&self, user: &User) -> Result<(), AdminRefusal> {
        if user.role().is_some() { self.require(Permission::ManageRoles) } else { Ok(()) }
    }

    /// Refuses an action on the admin's own account, unless it is [allowed](AccountAction::is_allowed_on_own_account).
    pub fn check_own_account(&self, action: AccountAction, account: UserId) -> Result<(), AdminRefusal> {
        if self.identity.actor.id == Some(account) && !action.is_allowed_on_own_account() {
            return Err(self.refuse(AdminRefusal::OwnAccount, "own account"));
        }
        Ok(())
    }

    /// Refuses an admin token.
    pub fn require_person(&self) -> Result<(), AdminRefusal> {
        if self.identity.actor.kind == ActorKind::AdminToken {
            return Err(self.refuse(AdminRefusal::NotWithToken, "not with a token"));
        }
        Ok(())
    }

    /// Makes the commit need a verification of the console passkey for this particular request, whatever the admin's
    /// role.
    pub fn need_assertion(&self) {
        self.exceeds_help_desk.store(true, Ordering::Relaxed);
    }

    /// Returns whether this is a session that has not verified its console passkey for this request.
    pub(crate) fn has_only_a_cookie(&self) -> bool {
        self.identity.session.is_some() && !self.has_own_assertion
    }

    /// Asks for a verification of the console passkey for this particular request, if the request has used a permission
    /// that the help desk does not have. A recent verification is not enough, because a thief who copied the session
    /// cookie would benefit from it too. Admin tokens and the command line have no cookie to steal, and always pass.
    ///
    /// [`Self::transact`] and [`save`](crate::changes::AccountChanges::save) call this already. A use case has to call it only if it writes to the
    /// store in another way. Such a write cannot be tried, so a trial gets no further than the real change would.
    pub fn require_assertion_if_needed(&self) -> Result<(), AdminRefusal> {
        let is_needed = self.exceeds_help_desk.load(Ordering::Relaxed) || (self.is_trial() && self.identity.is_stale);
        if is_needed && self.has_only_a_cookie() { Err(step_up()) } else { Ok(()) }
    }

    /// Runs `change` in a transaction on behalf of this admin. If the change needs [a passkey
    /// verification](Self::require_assertion_if_needed) that the admin has not given yet, nothing is committed and the
    /// admin is asked for a step-up. So they are if the change is not the one that they saw when they gave it.
    pub fn transact<T, E: From<AdminRefusal> + From<InternalError>>(
        &self,
        change: impl TransactionBody<T, E>,
    ) -> impl Future<Output = Result<T, E>> {
        watch_staged(self.backend.begin().run_if(change, || Ok(self.may_commit(take_staged())?)))
    }

    fn may_commit(&self, events: Vec<AuditEvent>) -> Result<bool, AdminRefusal> {
        if let Some(trial) = &self.trial {
            trial.add(events);
            return Ok(false);
        }
        if !self.confirmed_changes.is_empty() && !self.confirmed_changes.contains(&digest_of(&events)) {
            return Err(step_up());
        }
        self.require_assertion_if_needed().map(|()| true)
    }

    /// Returns a copy of this admin for a trial: a dry run whose transactions are dropped instead of committed, and
    /// which adds their audit events to `trial`. It spends no limit, and needs no passkey verification. It does record
    /// which permissions it uses, so that the real change asks for a verification if it needs one.
    #[must_use]
    pub fn for_trial(&self, trial: Trial) -> Self {
        Self { trial: Some(trial), has_own_assertion: false, ..self.clone() }
    }

    /// Returns whether this is a [trial](Self::for_trial).
    pub const fn is_trial(&self) -> bool {
        self.trial.is_some()
    }

    /// Writes an audit event about an action that the admin was not allowed to take, and returns `refusal` unchanged.
    /// `missing` names what the admin would have needed, such as a scope.
    pub(crate) fn refuse(&self, refusal: AdminRefusal, missing: &str) -> AdminRefusal {
        let event = self.event(Action::AdminRefused).detail(missing);
        self.audit_log.count_failure(AuditEvent { values: self.attempt.values(), ..event });
        refusal
    }

    /// Returns the `Issuer` to store with an invitation or a recovery link, so that it stops working when the admin
    /// loses their role or token. Returns `None` if the admin has no account.
    pub(crate) async fn issue(&self, tx: &mut Transaction<'_>) -> Result<Option<Issuer>> {
        let Some(id) = self.identity.actor.id else { return Ok(None) };
        self.authorise_again(tx).await?;
        let mut edit = self.editor.edit(tx, id).await?.ok_or(AdminRefusal::Forbidden)?;
        let change = edit.user.account.as_mut().ok_or(AdminRefusal::NoAccount)?.changes.advance(tx.now);
        self.editor.save(tx, edit).await?;

        let token = self.identity.actor.token.as_ref().map(|token| token.id);
        Ok(Some(Issuer { account: id, change, token }))
    }

    /// Checks again, inside the transaction, that the admin still has their role, and makes the commit fail if they
    /// lose it in the meantime. Without this, two administrators could remove each other's access at the same moment.
    pub async fn authorise_again(&self, tx: &mut Transaction<'_>) -> Result<()> {
        let Some(id) = self.identity.actor.id else { return Ok(()) };
        let user = tx.get(&tables::user(id)).await?.unwrap_or_default();
        if self.is_still_authorised(&user) { Ok(()) } else { Err(AdminRefusal::Forbidden.into()) }
    }

    /// Returns whether the admin still has all the permissions that they had when the request began, and their session
    /// or token is still valid. `user` is the current record of the admin's own account.
    pub fn is_still_authorised(&self, user: &User) -> bool {
        let Identity { actor, permissions, session, .. } = &*self.identity;
        let has_permissions =
            user.role().is_some_and(|grant| permissions.iter().all(|it| grant.role.permissions().contains(it)));
        let has_session = session.as_ref().is_some_and(|it| assurance::role_proof(user, it.session.handle).is_some());
        let mut tokens = assurance::valid_admin_tokens(user, self.backend.now());
        let has_token = actor.token.as_ref().is_some_and(|presented| tokens.any(|token| token.id == presented.id));
        has_permissions && (has_session || has_token) && !user.has_ended(self.backend.now())
    }

    /// Records an action of this admin in the audit log. This is for actions such as a backup, which have no commit
    /// that could include the event.
    pub async fn record(&self, action: Action, detail: &str) -> Result<(), InternalError> {
        self.audit_log.record(self.event(action).detail(detail)).await
    }

    /// Creates an audit event with this admin as its actor.
    pub fn event(&self, action: Action) -> AuditEvent {
        let event = self.audit_log.event(action, self.identity.actor.clone(), self.identity.network);
        AuditEvent { level: self.identity.key.map(|_| FactorLevel::Passkey.number()), ..event }
    }
}

fn help_desk_has(permission: Permission) -> bool {
    Role::HelpDesk.permissions().contains(&permission)
}

/// Returns the refusal that makes the console ask for the administrator's passkey.
pub fn step_up() -> AdminRefusal {
    Refusal::StepUp { with: vec![passkey::KIND] }.into()
}
