//! The limits on the email codes of an address, which a sign-in enforces and a diagnosis explains.

use postern_core::engine::InternalError;
use postern_core::model::{EmailAddress, Network, Timestamp};
use postern_core::rules::SignUp;

use super::verifier::Verifier;
use crate::accounts::tables;
use crate::email::Limit;

impl Verifier {
    /// Returns whether a network that is over its limit can still request sign-in codes for people whom the portal
    /// knows. With open sign-up it knows no newcomers, unless they were invited.
    pub async fn expects_known_addresses(&self) -> Result<bool, InternalError> {
        // The record of the last invitation exists for as long as one may be valid.
        Ok(self.backend.settings.sign_up != SignUp::Open || self.backend.exists(&tables::last_invitation()).await?)
    }

    /// Returns the rate limits that the next sign-in code for an account counts against, in a new browser.
    pub async fn sign_in_limits(
        &self,
        to: &EmailAddress,
        network: Option<Network>,
        now: Timestamp,
    ) -> Result<Vec<Limit>, InternalError> {
        if let Some(network) = network
            && self.emails.is_network_over_limit(network, now).await?
            && self.expects_known_addresses().await?
        {
            return Ok(self.emails.known_address_limits(to, network));
        }
        Ok(self.emails.send_limits(to, network))
    }
}
