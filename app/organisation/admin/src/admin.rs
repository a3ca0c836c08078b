//! Who is calling the use cases, and the checks of their permissions.

use std::sync::Arc;

use postern_core::assurance;
use postern_core::engine::{InternalError, Transaction};
use postern_core::factor::security_key;
use postern_core::model::{FactorId, FactorLevel, Issuer, Network, Permission, Refusal, SessionContext, User, UserId};
use postern_identity::Backend;
use postern_identity::accounts::{AccountEditor, UserEdit, tables};
use postern_identity::audit::{Action, Actor, ActorKind, AuditEvent, AuditLog};
use strum::VariantArray as _;

use super::attempt::Attempt;
use crate::account_action::AccountAction;
use crate::error::{AdminRefusal, Result};

/// Who is calling the use cases, and what they may do.
pub(crate) struct Identity {
    pub actor: Actor,
    pub permissions: Vec<Permission>,
    pub network: Option<Network>,
    /// Whether changes need a step-up first.
    pub is_stale: bool,
    /// The console passkey that proved the session.
    pub key: Option<FactorId>,
    pub session: Option<SessionContext>,
}

impl Identity {
    /// Returns an admin who may do everything.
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

/// Checks what one admin may do, and attributes audit events to them.
#[derive(Clone)]
pub struct Admin {
    pub(crate) identity: Arc<Identity>,
    pub(crate) attempt: Arc<Attempt>,
    /// Whether the session's console passkey was verified for this request alone.
    pub(crate) has_own_assertion: bool,
    backend: Arc<Backend>,
    editor: Arc<AccountEditor>,
    audit: AuditLog,
}

impl Admin {
    pub(crate) fn new(identity: Identity, backend: Arc<Backend>, editor: Arc<AccountEditor>, audit: AuditLog) -> Self {
        Self { identity: Arc::new(identity), attempt: Arc::default(), has_own_assertion: false, backend, editor, audit }
    }

    pub fn actor(&self) -> &Actor {
        &self.identity.actor
    }

    /// Returns whether the admin has access to the store itself.
    pub(crate) fn is_command_line(&self) -> bool {
        self.identity.actor.kind == ActorKind::CommandLine
    }

    /// Returns whether the admin has a permission, even if using it needs a step-up.
    pub fn has(&self, permission: Permission) -> bool {
        self.identity.permissions.contains(&permission)
    }

    /// Checks that the admin may use a permission now.
    ///
    /// # Errors
    ///
    /// `Forbidden`, or a step-up if the permission allows changes and the session is not fresh.
    pub fn require(&self, permission: Permission) -> Result<(), AdminRefusal> {
        match (self.has(permission), permission.is_write() && self.identity.is_stale) {
            (false, _) => Err(self.refuse(AdminRefusal::Forbidden, permission.scope())),
            (true, true) => Err(step_up()),
            (true, false) => Ok(()),
        }
    }

    /// Checks that the admin may change this account in any way.
    ///
    /// An admin token may not change an account that has a role, because a series of small changes adds up to a
    /// takeover. For example, a thief could revoke the role, and then set the address and issue a recovery link.
    pub(crate) fn check_target(&self, user: &User) -> Result<(), AdminRefusal> {
        self.check_may_disable(user)?;
        if user.role().is_some() { self.require_person() } else { Ok(()) }
    }

    /// Checks that the admin may disable this account. An admin token may do so even if the account has a role, so that
    /// a script for leavers also works for administrators.
    pub(crate) fn check_may_disable(&self, user: &User) -> Result<(), AdminRefusal> {
        if user.role().is_some() { self.require(Permission::ManageRoles) } else { Ok(()) }
    }

    /// Refuses an action on the admin's own account, unless it is [allowed](AccountAction::is_allowed_on_own_account).
    pub(crate) fn check_own_account(&self, action: AccountAction, account: UserId) -> Result<(), AdminRefusal> {
        if self.identity.actor.id == Some(account) && !action.is_allowed_on_own_account() {
            return Err(self.refuse(AdminRefusal::OwnAccount, "own account"));
        }
        Ok(())
    }

    /// Refuses an admin token.
    pub(crate) fn require_person(&self) -> Result<(), AdminRefusal> {
        if self.identity.actor.kind == ActorKind::AdminToken {
            return Err(self.refuse(AdminRefusal::NotWithToken, "not with a token"));
        }
        Ok(())
    }

    /// Checks that a session has verified its console passkey for this request alone. A recent proof is not enough,
    /// because a copy of its cookie has that too. Admins without a session have no cookie to steal.
    pub(crate) fn require_assertion(&self) -> Result<(), AdminRefusal> {
        if self.identity.session.is_some() && !self.has_own_assertion { Err(step_up()) } else { Ok(()) }
    }

    /// Checks that the admin may commit an edit: every change to an account with a role
    /// [needs an assertion](Self::require_assertion).
    pub(crate) fn check_change(&self, edit: &UserEdit<'_>) -> Result<(), AdminRefusal> {
        if edit.involves_role() { self.require_assertion() } else { Ok(()) }
    }

    /// Adds the admin's change of an account to the transaction. Use cases save accounts through this function, so that
    /// none forgets [the check](Self::check_change). It comes last, so that nobody verifies a passkey for invalid input.
    pub(crate) async fn save(&self, tx: &mut Transaction<'_>, edit: UserEdit<'_>) -> Result<()> {
        self.check_change(&edit)?;
        Ok(Box::pin(self.editor.save(tx, edit)).await?)
    }

    /// Records that the admin has tried something that they may not do. `missing` says what they lack.
    pub(crate) fn refuse(&self, refusal: AdminRefusal, missing: &str) -> AdminRefusal {
        let event = self.event(Action::AdminRefused).detail(missing);
        self.audit.count_failure(AuditEvent { values: self.attempt.values(), ..event });
        refusal
    }

    /// Stamps something that the admin issues, so that it ends with their role or token. Returns `None` if the
    /// admin has no account.
    pub(crate) async fn issue(&self, tx: &mut Transaction<'_>) -> Result<Option<Issuer>> {
        let Some(id) = self.identity.actor.id else { return Ok(None) };
        self.authorise_again(tx).await?;
        let mut edit = self.editor.edit(tx, id).await?.ok_or(AdminRefusal::Forbidden)?;
        let change = edit.user.account.as_mut().ok_or(AdminRefusal::NoAccount)?.changes.advance(tx.now);
        self.editor.save(tx, edit).await?;

        let token = self.identity.actor.token.as_ref().map(|token| token.id);
        Ok(Some(Issuer { account: id, change, token }))
    }

    /// Makes the commit depend on the admin's role, which may have ended since the request was authorised. Otherwise
    /// two administrators could lock each other out at the same moment.
    pub(crate) async fn authorise_again(&self, tx: &mut Transaction<'_>) -> Result<()> {
        let Some(id) = self.identity.actor.id else { return Ok(()) };
        let user = tx.get(&tables::user(id)).await?.unwrap_or_default();
        if self.is_still_authorised(&user) { Ok(()) } else { Err(AdminRefusal::Forbidden.into()) }
    }

    /// Returns whether the admin's session or token still has its permissions. `user` is the admin's account.
    pub(crate) fn is_still_authorised(&self, user: &User) -> bool {
        let Identity { actor, permissions, session, .. } = &*self.identity;
        let has_permissions =
            user.role().is_some_and(|grant| permissions.iter().all(|it| grant.role.permissions().contains(it)));
        let has_session = session.as_ref().is_some_and(|it| assurance::role_proof(user, it.session.handle).is_some());
        let mut tokens = assurance::valid_admin_tokens(user, self.backend.now());
        let has_token = actor.token.as_ref().is_some_and(|presented| tokens.any(|token| token.id == presented.id));
        has_permissions && (has_session || has_token) && !user.has_ended(self.backend.now())
    }

    /// Records an action of this admin that has no commit to add its event to, such as a backup.
    pub async fn record(&self, action: Action, detail: &str) -> Result<(), InternalError> {
        self.audit.record(self.event(action).detail(detail)).await
    }

    /// Returns an audit event by this admin.
    pub fn event(&self, action: Action) -> AuditEvent {
        let event = self.audit.event(action, self.identity.actor.clone(), self.identity.network);
        AuditEvent { level: self.identity.key.map(|_| FactorLevel::Key.number()), ..event }
    }
}

pub(crate) fn step_up() -> AdminRefusal {
    Refusal::StepUp { with: vec![security_key::KIND] }.into()
}
