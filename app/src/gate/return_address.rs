//! Return addresses: where a browser goes back to after signing in. The gate answers strangers without writing to the
//! store, so the address travels sealed to the portal, which keeps it in the session.

use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};

use super::limits::{LONGEST_RETURN_PATH, RETURN_ADDRESS_LIFETIME};
use super::{Gate, keys};
use postern_core::engine::InternalError;
use postern_core::model::Timestamp;
use postern_core::rules::gate::Target;

/// The address of an application, and why its browser was sent to the portal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReturnAddress {
    address: String,
    pub pass: PassState,
    /// When the gate sent the browser to the portal.
    pub at: Timestamp,
    /// The browser's `START_COOKIE`, if the portal cannot set the pass itself.
    #[serde(default)]
    pub start: Option<String>,
}

/// What the gate found in the cookies of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassState {
    /// There is no pass.
    Missing,
    /// The pass is not ours, or its session has ended.
    Invalid,
    /// There are passes of several sessions.
    Several,
    /// The pass is valid, but the rule demands more.
    Valid,
}

impl ReturnAddress {
    /// Returns the address; `None` if a newer version wrote it in another form.
    pub fn target(&self) -> Option<Target> {
        self.address.parse().ok()
    }
}

impl Gate {
    /// Returns a ticket for the portal's page that helps a browser and sends it back to `target`.
    pub fn issue_ticket(
        &self,
        target: &Target,
        pass: PassState,
        start: Option<String>,
    ) -> Result<String, InternalError> {
        let address = target.clone().shortened(LONGEST_RETURN_PATH).to_string();
        let address = ReturnAddress { address, pass, at: self.backend.now(), start };
        Ok(BASE64URL_NOPAD.encode(&self.backend.records.seal(&keys::return_address(), &address)?))
    }

    /// Returns the return address in a ticket; `None` if the gate did not issue it, or more than an hour ago.
    pub fn read_ticket(&self, ticket: &str) -> Option<ReturnAddress> {
        let sealed = BASE64URL_NOPAD.decode(ticket.as_bytes()).ok()?;
        let address: ReturnAddress = self.backend.records.open(&keys::return_address(), &sealed).ok()?;
        (self.backend.now() < address.at + RETURN_ADDRESS_LIFETIME).then_some(address)
    }
}
