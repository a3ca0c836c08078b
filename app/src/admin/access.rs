//! Decides who an operator is and what they may do, and manages admin tokens.

use std::sync::Arc;
use std::time::Duration;

use postern_core::assurance;
use postern_core::engine::{InternalError, Transaction};
use postern_core::factor::{email_code, security_key};
use postern_core::model::{
    AdminToken, AdminTokenValue, AppPasswordId, AppPasswordValue, FactorId, FactorStrength, Issuer, Network,
    Permission, Refusal, Secret, SessionContext, User,
};
use postern_core::port::Count;
use postern_core::rules::limits::VISITOR_SESSION_LIFETIME;
use postern_core::rules::step_up::MAX_PROOF_AGE;

use super::error::{AdminRefusal, Result};
use super::operator::Operator;
use super::service::{AdminService, account_mut, has_confirmed_key};
use crate::audit::{Action, Actor, ActorKind, ActorToken, AuditEvent};
use crate::email::AccountChange;
use crate::session::Notes;
use crate::users::{SessionState, checked_name, tables};

/// The session note that makes a session the demo's administrator.
const DEMO_NOTE: &str = "/admin/demo";

/// The maximum number of admin tokens of an account.
const MAX_TOKENS: usize = 10;

/// The longest lifetime of an admin token, in days.
const MAX_TOKEN_DAYS: u64 = 365;

/// Hands out the [`AdminService`] with the permissions of a request. Routes get nothing else, so they cannot forget to
/// authenticate.
#[derive(Clone)]
pub struct Authorizer(AdminService);

impl Authorizer {
    pub fn new(admin: &AdminService) -> Self {
        Self(admin.clone())
    }

    /// Authorises a session. Its role works only if a confirmed key has proved it.
    ///
    /// # Errors
    ///
    /// `Forbidden` without a role, `KeyNotConfirmed` without a confirmed key, and otherwise a step-up with that key.
    pub fn for_session(&self, context: &SessionContext, state: &SessionState) -> Result<AdminService, AdminRefusal> {
        let user = state.user();
        let grant = user.role().ok_or(AdminRefusal::Forbidden)?;
        let Some(proof) = assurance::role_proof(user, context.session.handle) else {
            return Err(if has_confirmed_key(user) { step_up() } else { AdminRefusal::KeyNotConfirmed });
        };
        Ok(self.0.acting_as(Operator {
            actor: Actor::account(ActorKind::Session, context.session.user, user),
            permissions: grant.role.permissions().to_vec(),
            network: Some(context.network),
            is_stale: state.now > proof.at + MAX_PROOF_AGE,
            key: Some(proof.factor),
            session: Some(context.clone()),
        }))
    }

    /// Authorises an admin token.
    ///
    /// # Errors
    ///
    /// `InvalidToken`, or `TooManyInvalidTokens` once the network is rate limited. A valid token is never limited.
    pub async fn for_token(&self, text: &str, network: Network) -> Result<AdminService> {
        let backend = &self.0.backend;
        let value = text.parse::<AdminTokenValue>().ok();
        if let Some(value) = &value
            && let Some((user, _)) = self.0.repository.load(value.0.user, backend.now()).await?
            && let Some(grant) = user.role()
            && let Some(token) = assurance::valid_admin_tokens(&user, backend.now()).find(|token| token.matches(value))
        {
            let permissions = token.scopes.iter().copied().filter(|scope| grant.role.permissions().contains(scope));
            return Ok(self.0.acting_as(Operator {
                actor: Actor {
                    token: Some(ActorToken { id: token.id, name: token.name.clone() }),
                    ..Actor::account(ActorKind::AdminToken, value.0.user, &user)
                },
                permissions: permissions.collect(),
                network: Some(network),
                is_stale: false,
                key: None,
                session: None,
            }));
        }
        let id = value.map(|value| value.0.id.to_string()).unwrap_or_default();
        if let Count::Over(until) =
            backend.count_auth_failure(network, "admin-token-refusals", &id, backend.now()).await?
        {
            return Err(AdminRefusal::TooManyInvalidTokens { until }.into());
        }
        tracing::info!(target: "postern::auth", result = "refused", %network, "admin token");
        Err(AdminRefusal::InvalidToken.into())
    }

    /// Makes a session the demo's administrator for an hour. The sample company must exist, because its creation marks
    /// the store as a demo's.
    pub(crate) async fn admit_as_demo_administrator(&self, context: &SessionContext) -> Result<(), InternalError> {
        self.notes().put_with_ttl(context, DEMO_NOTE, &true, VISITOR_SESSION_LIFETIME).await
    }

    /// Returns the demo's administrator, if the portal is a demo and the session was admitted. It cannot manage roles,
    /// because that needs a key that was confirmed for the role.
    pub(super) async fn for_demo(&self, context: &SessionContext) -> Result<Option<AdminService>, InternalError> {
        if !self.0.backend.settings.is_demo || self.notes().get::<bool>(context, DEMO_NOTE).await?.is_none() {
            return Ok(None);
        }
        let permissions = Permission::ALL.into_iter().filter(|it| *it != Permission::ManageRoles).collect();
        let network = Some(context.network);
        Ok(Some(self.0.acting_as(Operator { permissions, network, ..Operator::unrestricted(ActorKind::Demo, None) })))
    }

    fn notes(&self) -> Notes {
        Notes::new(Arc::clone(&self.0.backend))
    }
}

/// The parameters of a new admin token.
#[derive(Clone, Copy, Debug)]
pub struct NewAdminToken<'a> {
    pub name: &'a str,
    /// A subset of the creator's permissions. Not empty.
    pub scopes: &'a [Permission],
    /// The lifetime: 1 to 365 days.
    pub days: u64,
}

impl AdminService {
    /// Returns the service for a command that this Unix user runs.
    #[must_use]
    pub fn for_command(&self, user: &str) -> Self {
        self.acting_as(Operator::unrestricted(ActorKind::CommandLine, Some(user.to_owned())))
    }

    pub const fn actor(&self) -> &Actor {
        &self.operator.actor
    }

    /// Returns whether the operator has access to the store itself.
    pub(super) fn is_command_line(&self) -> bool {
        self.operator.actor.kind == ActorKind::CommandLine
    }

    /// Returns whether the operator has a permission, even if using it needs a step-up.
    pub fn has(&self, permission: Permission) -> bool {
        self.operator.permissions.contains(&permission)
    }

    /// Checks that the operator may use a permission now.
    pub(super) fn require(&self, permission: Permission) -> Result<(), AdminRefusal> {
        match (self.has(permission), permission.is_write() && self.operator.is_stale) {
            (false, _) => Err(self.refuse(AdminRefusal::Forbidden, permission.scope())),
            (true, true) => Err(step_up()),
            (true, false) => Ok(()),
        }
    }

    /// Checks that the operator may change this account. Whoever could change an account with a role could take it over.
    pub(super) fn check_target(&self, user: &User) -> Result<(), AdminRefusal> {
        if user.role().is_some() { self.require(Permission::ManageRoles) } else { Ok(()) }
    }

    /// Checks that the operator is a person. A stolen admin token must not produce a role that outlasts it.
    pub(super) fn require_person(&self) -> Result<(), AdminRefusal> {
        if self.operator.actor.kind == ActorKind::AdminToken {
            return Err(self.refuse(AdminRefusal::NotWithToken, "not with a token"));
        }
        Ok(())
    }

    /// Records that the operator has tried something that they may not do. `missing` says what they lack.
    pub(super) fn refuse(&self, refusal: AdminRefusal, missing: &str) -> AdminRefusal {
        self.audit.count_failure(self.event(Action::OperatorRefused).detail(missing));
        refusal
    }

    /// Stamps something that the operator issues, so that it ends with their role. Returns `None` if the operator has
    /// no account.
    pub(super) async fn issue(&self, tx: &mut Transaction<'_>) -> Result<Option<Issuer>> {
        let Some(id) = self.operator.actor.id else { return Ok(None) };
        self.authorise_again(tx).await?;
        let mut edit = self.users.edit(tx, id).await?.ok_or(AdminRefusal::Forbidden)?;
        let change = account_mut(&mut edit.user)?.changes.advance(tx.now);
        self.users.save(tx, edit).await?;
        Ok(Some(Issuer { account: id, change }))
    }

    /// Makes the commit depend on the operator's role, which may have ended since the request was authorised. Otherwise
    /// two administrators could lock each other out at the same moment.
    pub(super) async fn authorise_again(&self, tx: &mut Transaction<'_>) -> Result<()> {
        let Some(id) = self.operator.actor.id else { return Ok(()) };
        let user = tx.get(&tables::user(id)).await?.unwrap_or_default();
        if self.is_still_authorised(&user) { Ok(()) } else { Err(AdminRefusal::Forbidden.into()) }
    }

    /// Returns whether the operator's session or token still has its permissions. `user` is the operator's account.
    fn is_still_authorised(&self, user: &User) -> bool {
        let Operator { actor, permissions, session, .. } = &self.operator;
        let has_permissions =
            user.role().is_some_and(|grant| permissions.iter().all(|it| grant.role.permissions().contains(it)));
        let has_session = session.as_ref().is_some_and(|it| assurance::role_proof(user, it.session.handle).is_some());
        let mut tokens = assurance::valid_admin_tokens(user, self.backend.now());
        let has_token = actor.token.as_ref().is_some_and(|presented| tokens.any(|token| token.id == presented.id));
        has_permissions && (has_session || has_token)
    }

    /// Returns an audit event by this operator.
    pub fn event(&self, action: Action) -> AuditEvent {
        let event = self.audit.event(action, self.operator.actor.clone(), self.operator.network);
        AuditEvent { level: self.operator.key.map(|_| FactorStrength::Key.level()), ..event }
    }

    /// Returns the operator's session and key. Only a session with a fresh key manages tokens, never another token.
    pub(super) fn token_owner(&self) -> Result<(&SessionContext, FactorId), AdminRefusal> {
        let owner = self.operator.session.as_ref().zip(self.operator.key).ok_or(AdminRefusal::Forbidden)?;
        if self.operator.is_stale { Err(step_up()) } else { Ok(owner) }
    }

    /// Creates an admin token for the operator, notifies them, and returns its value, which is not stored.
    ///
    /// # Errors
    ///
    /// Fails if a parameter is invalid, the account has 10 tokens, or the operator is not a session with a fresh key.
    pub async fn create_token(&self, new: NewAdminToken<'_>) -> Result<Secret<String>> {
        let (context, key) = self.token_owner()?;
        let id = context.session.user;
        let name = checked_name(new.name)?;
        if new.scopes.is_empty() || !new.scopes.iter().all(|scope| self.has(*scope)) {
            return Err(AdminRefusal::invalid("scope").into());
        }
        if !(1..=MAX_TOKEN_DAYS).contains(&new.days) {
            return Err(AdminRefusal::invalid("days").into());
        }
        let entropy = &*self.backend.entropy;
        let value = AdminTokenValue(AppPasswordValue::new(id, entropy.id(), entropy.id()));
        let scopes: Vec<_> = Permission::ALL.into_iter().filter(|scope| new.scopes.contains(scope)).collect();
        let mut tx = self.backend.begin();
        loop {
            let mut edit = self.users.edit(&mut tx, id).await?.ok_or(AdminRefusal::Forbidden)?;
            // The session may have been ended since it was authorised, and the token must not outlive that.
            let is_current = self.is_still_authorised(&edit.user);
            let grant = account_mut(&mut edit.user)?.role.as_mut().filter(|_| is_current);
            let tokens = &mut grant.ok_or(AdminRefusal::Forbidden)?.tokens;
            tokens.retain(|token| tx.now < token.expires_at);
            if tokens.len() >= MAX_TOKENS {
                return Err(AdminRefusal::TooMany.into());
            }
            let expires_at = tx.now + Duration::from_hours(24 * new.days);
            tokens.push(AdminToken::new(&value, name.clone(), scopes.clone(), key, expires_at));
            let change = AccountChange::AdminTokenCreated(name.clone());
            edit.effects.record(&edit.user, context, &email_code::KIND, &change)?;
            self.users.save(&mut tx, edit).await?;
            if tx.commit().await?.is_done() {
                return Ok(value.to_text());
            }
        }
    }

    /// Revokes one of the operator's admin tokens. Does nothing if there is none with this id.
    ///
    /// # Errors
    ///
    /// Fails unless the operator is a session with a fresh key.
    pub async fn revoke_token(&self, token: AppPasswordId) -> Result<()> {
        let (context, _) = self.token_owner()?;
        let id = context.session.user;
        let revoked = self.users.update_account(id, |user, effects| {
            let grant = user.account.as_mut().and_then(|account| account.role.as_mut());
            if let Some(token) = grant.and_then(|grant| grant.tokens.extract_if(.., |it| it.id == token).next()) {
                effects.audit.push(self.event(Action::AdminTokenRevoked).about(id, user).detail(token.name));
            }
            Ok(())
        });
        Ok(revoked.await?)
    }
}

fn step_up() -> AdminRefusal {
    Refusal::StepUp { with: vec![security_key::KIND] }.into()
}
