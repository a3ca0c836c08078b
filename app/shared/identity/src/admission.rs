//! Decides who gets an account: people who sign up, and people who are invited. An invited person's account is created
//! as soon as the invitation is sent, and becomes active at their first sign-in.

use postern_core::assurance;
use postern_core::engine::{InternalError, Result, Transaction};
use postern_core::model::{
    Account, EmailAddress, GroupName, Language, PendingInvitation, Refusal, Timestamp, User, UserId, UserName,
};
use postern_core::port::StoreError;

use crate::accounts::records::InvitationTicket;
use crate::accounts::{UserEdit, address_of, is_invitation_upheld, is_withdrawn, tables, user_names};
use crate::audit::{Action, Actor, AuditLog};
use crate::backend::Backend;
use crate::services::{IdentityParts, IdentityServices};

/// The path of the link in an invitation.
pub const INVITATION: &str = "/invitation";

/// A person to invite.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invitee {
    /// Receives the invitation, and becomes the account's address.
    pub address: EmailAddress,
    /// The person's full name, if it is known.
    pub display_name: Option<String>,
    /// The account's user name. With `None`, the portal chooses a name.
    pub user_name: Option<UserName>,
    /// The account's groups, sorted and without duplicates.
    pub groups: Vec<GroupName>,
    /// Whether a person who is invited again loses the groups that are not in `groups`. Otherwise they keep them.
    pub replaces_groups: bool,
    /// The language of the invitation email. With `None`, a person who is invited again keeps their earlier language.
    pub language: Option<Language>,
    /// The language of a new account if `language` is `None`.
    pub default_language: Language,
    /// The end date of the account. With `None`, a person who is invited again keeps their earlier end date.
    pub ends_at: Option<Timestamp>,
    /// A [validated](crate::accounts::checked_note) note from the inviter. It appears only in this one email.
    pub note: Option<String>,
}

impl Invitee {
    /// Creates an invitee without names, groups or an end date.
    pub const fn new(address: EmailAddress, language: Language) -> Self {
        Self {
            address,
            display_name: None,
            user_name: None,
            groups: Vec::new(),
            replaces_groups: false,
            language: Some(language),
            default_language: language,
            ends_at: None,
            note: None,
        }
    }

    /// Returns whether only an administrator may send this invitation, because it sets something that applications
    /// trust: a user name or groups.
    pub const fn needs_administrator(&self) -> bool {
        self.user_name.is_some() || !self.groups.is_empty()
    }
}

/// Builds a new account for somebody who signs up.
///
/// # Errors
/// Fails with [`Refusal::SignUpClosed`] unless the `sign_up` setting admits the address, and with
/// [`Refusal::AccountDisabled`] if the address is a subaddress of a disabled account's address. Also fails if the store
/// has lost all its accounts, because it then no longer knows who was disabled.
pub async fn admit(
    identity: &IdentityServices,
    tx: &mut Transaction<'_>,
    id: UserId,
    address: &EmailAddress,
    language: Language,
) -> Result<Account> {
    let IdentityParts { backend, repository, .. } = &**identity;
    if !backend.settings.sign_up.allows(address) {
        return Err(Refusal::SignUpClosed.into());
    }
    if backend.loss().await?.is_some_and(|loss| loss.is_emptied) {
        return Err(StoreError::WrongState("it was emptied, so nobody can sign up".to_owned()).into());
    }
    if repository.is_subaddress_of_disabled_account(address).await? {
        return Err(Refusal::AccountDisabled.into());
    }
    let user_name = user_names::generate(backend, tx, id, address).await?;
    Ok(Account::new(user_name, language, tx.now))
}

/// Revokes an account's invitation, and takes back the groups and the user name that the invitation gave. Groups and
/// names that come from the directory are kept.
///
/// # Errors
/// Fails if the account's address is unreadable, or no free user name is found.
pub async fn revoke_invitation(
    backend: &Backend,
    tx: &mut Transaction<'_>,
    edit: &mut UserEdit<'_>,
) -> Result<(), InternalError> {
    let (Some(address), Some(account)) = (address_of(&edit.user)?, &mut edit.user.account) else { return Ok(()) };
    let Some(invitation) = &mut account.invitation else { return Ok(()) };
    *invitation = PendingInvitation { is_from_administrator: false, ..revoked(*invitation) };
    account.organisation.replace_admin_groups(&[]);
    if account.organisation.directory.is_none() {
        account.user_name = user_names::generate(backend, tx, edit.id, &address).await?;
    }
    Ok(())
}

const fn revoked(invitation: PendingInvitation) -> PendingInvitation {
    PendingInvitation { is_revoked: true, issuer: None, resent_by: None, ..invitation }
}

/// Ends an invitation if the admin who sent it has withdrawn their backing, for example by losing their role. Returns
/// whether the invitation was changed.
///
/// If that admin is the original inviter, the invitation is revoked. The account keeps its user name and its groups,
/// which give nothing until an administrator invites the person again. If that admin only sent the invitation again,
/// the invitation merely expires.
///
/// # Errors
/// Fails if a sender's account is unreadable.
pub async fn end_withdrawn_invitation(
    tx: &mut Transaction<'_>,
    edit: &mut UserEdit<'_>,
) -> Result<bool, InternalError> {
    let invitation = edit.user.account.as_mut().and_then(|account| account.invitation.as_mut());
    let Some(invitation) = invitation else { return Ok(false) };
    if is_withdrawn(tx, invitation.issuer).await? {
        *invitation = revoked(*invitation);
        return Ok(true);
    }
    if is_withdrawn(tx, invitation.resent_by).await? {
        invitation.expires_at = invitation.expires_at.min(tx.now);
        invitation.resent_by = None;
        return Ok(true);
    }
    Ok(false)
}

/// Takes away the access that somebody got through a recovery link or an invitation, if the admin who issued it has
/// since been disabled or lost their role, for example. A person who has already added a second factor keeps their
/// access.
///
/// For a recovery link, this ends the session that redeemed the link. For an invitation, it disables the account.
/// Returns whether the account has changed.
pub async fn end_withdrawn_enrolment(
    backend: &Backend,
    audit: &AuditLog,
    tx: &mut Transaction<'_>,
    edit: &mut UserEdit<'_>,
) -> Result<bool, InternalError> {
    let UserEdit { id, user, effects, .. } = edit;
    let event = |action, detail: &str| audit.event(action, Actor::SYSTEM, None).detail(detail);
    let mut has_changed = false;

    // At most one session comes from a recovery link, because redeeming a link ends all other sessions.
    let recovery = user.sessions.iter().find_map(|it| Some((it.origin.as_ref()?.device, it.recovery_issuer()?)));
    if let Some((device, issuer)) = recovery
        && is_withdrawn(tx, Some(issuer)).await?
    {
        user.sign_out_device(device);
        effects.audit.push(event(Action::SessionsEnded, "recovery link withdrawn").about(*id, user));
        has_changed = true;
    }

    if let Some(account) = &mut user.account
        && let Some(invitation) = account.accepted_invitation.as_deref().copied()
        && (is_withdrawn(tx, invitation.issuer).await? || is_withdrawn(tx, invitation.resent_by).await?)
    {
        account.accepted_invitation = None;
        if depends_on_inviter(backend, user, invitation, tx.now) {
            assurance::disable(user, tx.now);
            effects.audit.push(event(Action::AccountDisabled, "invitation withdrawn").about(*id, user));
        }
        has_changed = true;
    }
    Ok(has_changed)
}

/// Returns whether an account that has accepted `invitation` is disabled if that invitation is withdrawn.
///
/// If a second factor is optional, that is only the case while the invitation would still be valid. Otherwise somebody
/// who never adds a second factor could lose their account years later, when their inviter leaves.
pub fn depends_on_inviter(backend: &Backend, user: &User, invitation: PendingInvitation, now: Timestamp) -> bool {
    (backend.settings.require_second_factor || invitation.is_open(now)) && !assurance::requires_second_factor(user)
}

/// Returns whether an invitation can be accepted now: it has not expired, and is neither revoked nor withdrawn.
pub async fn is_valid_invitation(
    tx: &mut Transaction<'_>,
    invitation: PendingInvitation,
) -> Result<bool, InternalError> {
    Ok(invitation.is_open(tx.now) && is_invitation_upheld(tx, invitation).await?)
}

/// Checks the link from an invitation email, and returns the invitation. The link must be the latest one that was sent
/// to `user`, and the invitation must still be valid.
///
/// # Errors
/// Fails with [`Refusal::LinkUsed`] if the account is already active, and with [`Refusal::LinkExpired`] if the link is
/// invalid for any other reason.
pub async fn check_invitation_link(
    tx: &mut Transaction<'_>,
    ticket: &InvitationTicket,
    user: &User,
) -> Result<PendingInvitation> {
    let account = user.account.as_ref().filter(|_| !user.is_disabled_or_ended(tx.now)).ok_or(Refusal::LinkExpired)?;
    let invitation = account.invitation.ok_or(Refusal::LinkUsed)?;
    let is_latest = invitation.link_nonce == Some(ticket.nonce);
    // The link only proves access to the mailbox, so it must not open an account that needs a second factor.
    if !is_latest || assurance::requires_second_factor(user) || !is_valid_invitation(tx, invitation).await? {
        return Err(Refusal::LinkExpired.into());
    }
    Ok(invitation)
}

/// Returns the inviter's name as it is shown to admins: the display name, or else the address. Returns `None` if the
/// invitation was sent from the command line.
pub async fn inviter_name(
    tx: &mut Transaction<'_>,
    invitation: PendingInvitation,
) -> Result<Option<String>, InternalError> {
    let Some(issuer) = invitation.issuer else { return Ok(None) };
    let inviter = tx.get(&tables::user(issuer.account)).await?.unwrap_or_default();
    let address = address_of(&inviter)?.map(|address| address.to_string());
    Ok(inviter.account.and_then(|account| account.display_name).or(address))
}

/// Makes an invited account active, at its first sign-in. Returns `false` if the account was already active.
///
/// # Errors
/// [`Refusal::InvitationExpired`] unless the invitation is valid, even if `sign_up` would admit the address.
pub async fn accept_invitation(tx: &mut Transaction<'_>, account: &mut Account) -> Result<bool> {
    let Some(invitation) = account.invitation.take() else { return Ok(false) };
    account.accepted_invitation = Some(Box::new(invitation));
    if is_valid_invitation(tx, invitation).await? { Ok(true) } else { Err(Refusal::InvitationExpired.into()) }
}
