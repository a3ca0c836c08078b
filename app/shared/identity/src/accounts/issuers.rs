//! Invitations and recovery links work only while their issuers uphold them.

use postern_core::assurance;
use postern_core::engine::{InternalError, Result, Transaction};
use postern_core::model::{Issuer, PendingInvitation, Refusal, SessionHandle, Timestamp, User};

use super::addresses::address_of;
use super::tables;
use crate::email::Person;

/// Returns who has issued an invitation or a recovery link. `None` for the command line.
pub async fn load_issuer(tx: &mut Transaction<'_>, issuer: Option<Issuer>) -> Result<Option<Person>, InternalError> {
    let Some(issuer) = issuer else { return Ok(None) };
    let user = tx.get(&tables::user(issuer.account)).await?.unwrap_or_default();
    Ok(address_of(&user)?.map(|address| Person::new(&user, address)))
}

/// Returns whether an invitation or a recovery link still has the backing of its issuer, if it has one.
pub async fn is_upheld(tx: &mut Transaction<'_>, issuer: Option<Issuer>) -> Result<bool, InternalError> {
    let now = tx.now;
    is_upheld_at(tx, issuer, now).await
}

/// Returns whether an issuer's backing is gone for good. An end date goes by the settled time here, so that a clock that
/// is ahead revokes nothing.
pub(crate) async fn is_withdrawn(tx: &mut Transaction<'_>, issuer: Option<Issuer>) -> Result<bool, InternalError> {
    let earliest = tx.time_bounds().earliest;
    Ok(!is_upheld_at(tx, issuer, earliest).await?)
}

async fn is_upheld_at(tx: &mut Transaction<'_>, issuer: Option<Issuer>, at: Timestamp) -> Result<bool, InternalError> {
    let Some(issuer) = issuer else { return Ok(true) };
    Ok(assurance::upholds(tx.get(&tables::user(issuer.account)).await?.as_ref(), issuer, at))
}

pub(crate) async fn is_invitation_upheld(
    tx: &mut Transaction<'_>,
    invitation: PendingInvitation,
) -> Result<bool, InternalError> {
    Ok(is_upheld(tx, invitation.issuer).await? && is_upheld(tx, invitation.resent_by).await?)
}

/// Frees an account from its [`User::enrolment_issuers`], in the commit in which `session` adds a second factor.
///
/// # Errors
/// [`Refusal::NoSession`] if one of them has withdrawn, so that nobody outruns the job that ends the access.
pub(super) async fn complete_enrolment(
    tx: &mut Transaction<'_>,
    user: &mut User,
    session: SessionHandle,
) -> Result<()> {
    if let Some(invitation) = user.account.as_mut().and_then(|account| account.accepted_invitation.take())
        && !is_invitation_upheld(tx, *invitation).await?
    {
        return Err(Refusal::NoSession.into());
    }

    let issuer = user.session_origin_mut(session).and_then(|origin| origin.recovery_issuer.take());
    if is_upheld(tx, issuer.map(|issuer| *issuer)).await? { Ok(()) } else { Err(Refusal::NoSession.into()) }
}
