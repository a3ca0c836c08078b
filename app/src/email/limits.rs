//! Limits on the number of emails: by network, by address, and in total. A refusal names the limit that was reached.

use std::time::Duration;

use super::queue::EmailQueue;
use postern_core::engine::{Answer, InternalError};
use postern_core::model::{DeviceId, MailAddress, Network, Refusal, SendLimit, Timestamp};
use postern_core::port::{Count, Key, Window};

const HOUR: Duration = Duration::from_hours(1);

const PER_ADDRESS_AND_NETWORK: Window = Window { limit: 5, span: HOUR };

const PER_ADDRESS_AND_DEVICE: Window = Window { limit: 5, span: HOUR };

const PER_ADDRESS: Window = Window { limit: 20, span: HOUR };

/// A limit: its name, the key under which emails are counted, and the window.
pub(crate) type Limit = (SendLimit, Key, Window);

impl EmailQueue {
    /// Counts a requested email against every limit that applies. Refuses with [`Refusal::TooManySends`] at the first
    /// that is reached.
    pub(crate) async fn count_send(&self, to: &MailAddress, network: Network, now: Timestamp) -> Answer<()> {
        self.count_within(self.send_limits(to, Some(network)), now).await
    }

    /// Counts an email that was requested by a browser which signed in to this address before. Only this limit applies,
    /// so that requests by others cannot keep the owner out, not even if the portal's total is reached.
    pub(crate) async fn count_send_of_device(&self, to: &MailAddress, device: DeviceId, now: Timestamp) -> Answer<()> {
        let slot = self.backend.lookup.name("address and device", &format!("{} {device}", to.mailbox_form()));
        let limit = (SendLimit::AddressAndDevice, Key::new(slot, "sends"), PER_ADDRESS_AND_DEVICE);
        self.count_within(vec![limit], now).await
    }

    async fn count_within(&self, limits: Vec<Limit>, now: Timestamp) -> Answer<()> {
        for (limit, key, window) in limits {
            if let Count::Over(until) = self.backend.store.count(&key, &window, now).await? {
                return Err(Refusal::TooManySends { until, limit }.into());
            }
        }
        Ok(())
    }

    /// Returns the limits on emails to this address that are requested from this network.
    pub(crate) fn send_limits(&self, to: &MailAddress, network: Option<Network>) -> Vec<Limit> {
        let mut limits = Vec::new();
        if let Some(network) = network {
            let per_network = Window { limit: self.backend.settings.emails_per_network, span: HOUR };
            let limited = [SendLimit::Network, SendLimit::Site].into_iter();
            let windows = limited.zip(self.backend.windows_of(network, "sends", per_network));
            limits.extend(windows.map(|(limit, (key, window))| (limit, key, window)));
            let between = self.address_and_network_slot(to, network);
            limits.push((SendLimit::AddressAndNetwork, Key::new(between, "sends"), PER_ADDRESS_AND_NETWORK));
        }
        let address = self.backend.lookup.name("address", &to.mailbox_form());
        limits.push((SendLimit::Address, Key::new(address, "sends"), PER_ADDRESS));
        limits.extend(self.global_limit().map(|(key, window)| (SendLimit::Portal, key, window)));
        limits
    }

    /// Returns the slot in which emails to an address are counted for one network.
    pub(crate) fn address_and_network_slot(&self, to: &MailAddress, network: Network) -> String {
        self.backend.lookup.name("address and network", &format!("{} {network}", to.mailbox_form()))
    }

    /// Returns where all emails of the portal are counted, if their number is limited.
    fn global_limit(&self) -> Option<(Key, Window)> {
        let limit = self.backend.settings.emails_per_hour?;
        Some((Key::new("letters", "sends"), Window { limit, span: HOUR }))
    }

    /// Returns when the next bulk email may be sent; `None` if one may be sent now. Only bulk emails wait here, because
    /// requested ones were counted at the request.
    pub async fn next_bulk_email_at(&self) -> Result<Option<Timestamp>, InternalError> {
        let Some((key, window)) = self.global_limit() else { return Ok(None) };
        Ok(self.backend.store.full_until(&key, &window, self.backend.now()).await?)
    }

    /// Counts a bulk email that was sent.
    pub async fn count_bulk(&self) -> Result<(), InternalError> {
        if let Some((key, window)) = self.global_limit() {
            self.backend.store.count(&key, &window, self.backend.now()).await?;
        }
        Ok(())
    }
}
