//! The set-up link, which creates the first administrator. At most one link exists, and only while the portal has no
//! administrator. Any commit that gives the portal an administrator, by whatever means, also deletes the link.

use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use postern_core::engine::{InternalError, Result, Transaction};
use postern_core::model::{Refusal, Rfc3339, Secret, Timestamp};
use postern_identity::accounts::records::SetupLink;
use postern_identity::accounts::tables;
use postern_identity::audit::{Action, Actor};
use serde::Serialize;

use super::service::Setup;
use crate::paths;

pub(super) const LINK_LIFETIME: Duration = Duration::from_mins(30);

/// A newly issued set-up link. Only the command that requested it ever sees the URL.
#[derive(Clone, Debug, Serialize)]
pub struct IssuedSetupLink {
    pub url: Secret<String>,
    /// When the link expires (RFC 3339).
    pub expires_at: Rfc3339,
}

impl Setup {
    /// Returns whether an enabled account has the role of an administrator.
    pub async fn has_administrator(&self) -> Result<bool, InternalError> {
        has_administrator(&mut self.identity.backend.begin()).await
    }

    /// Issues a link that is valid for 30 minutes, and replaces any earlier link. Returns `None` if the portal already
    /// has an administrator.
    ///
    /// The link grants the role on behalf of `issuer`, who must therefore be somebody with direct access to the store.
    pub async fn issue_link(&self, issuer: &Actor) -> Result<Option<IssuedSetupLink>, InternalError> {
        let mut random = [0; 32];
        self.identity.backend.entropy.fill(&mut random);
        let ticket = Secret::new(BASE64URL_NOPAD.encode(&random));

        let tx = self.identity.backend.begin();
        let link = SetupLink { hash: self.hash(ticket.expose()), issued_at: tx.now, issuer: issuer.clone() };
        let expires_at = link.issued_at + LINK_LIFETIME;
        let is_issued = tx
            .run(async |tx| -> Result<_, InternalError> {
                if has_administrator(tx).await? {
                    return tx.rollback_with(false);
                }

                tx.put(&tables::setup_link(), &link, Some(expires_at))?;
                self.identity
                    .audit
                    .stage(tx, self.identity.audit.event(Action::SetupLinkIssued, issuer.clone(), None))?;
                Ok(true)
            })
            .await?;
        if !is_issued {
            return Ok(None);
        }

        let url = format!("{}{}#ticket={}", self.identity.backend.settings.origin, paths::SETUP, ticket.expose());
        Ok(Some(IssuedSetupLink { url: Secret::new(url), expires_at: expires_at.rfc3339() }))
    }

    /// Returns when a link expires, without using it up. `ticket` is the secret after its `#`.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkExpired`] if the link is unknown, used, replaced or expired.
    pub async fn read_link(&self, ticket: &str) -> Result<Timestamp> {
        let link = self.valid_link(&mut self.identity.backend.begin(), ticket).await?;
        Ok(link.issued_at + LINK_LIFETIME)
    }

    /// Returns the valid link that has this ticket. The commit of `tx` fails if, in the meantime, the link is replaced
    /// or the portal gets an administrator.
    pub(super) async fn valid_link(&self, tx: &mut Transaction<'_>, ticket: &str) -> Result<SetupLink> {
        let hash = self.hash(ticket);
        let link = tx.get(&tables::setup_link()).await?.filter(|link| link.hash == hash).ok_or(Refusal::LinkExpired)?;
        let is_live = tx.now.is_within(link.issued_at, LINK_LIFETIME);
        if !is_live || has_administrator(tx).await? {
            return Err(Refusal::LinkExpired.into());
        }
        Ok(link)
    }

    /// Hashes a ticket (the secret in a set-up link). The hash is keyed, so an ordinary comparison of hashes is safe:
    /// its timing tells an attacker nothing.
    pub(super) fn hash(&self, ticket: &str) -> String {
        self.identity.backend.lookup.name("set-up link", ticket)
    }
}

async fn has_administrator(tx: &mut Transaction<'_>) -> Result<bool, InternalError> {
    Ok(tx.get(&tables::administrators()).await?.is_some_and(|ids| !ids.is_empty()))
}
