//! Limits on how often a client or a network is refused, and on how often API keys are emailed.

use std::time::Duration;

use super::{Answer, ClientRefusal, Clients};
use postern_core::model::{MailAddress, Network, Refusal, Timestamp};
use postern_core::port::{Count, Key, Window};

/// Limits emails with an API key from one network to one address to one every 30 seconds.
const PAUSE: Window = Window { limit: 1, span: Duration::from_secs(30) };

impl Clients {
    /// Counts a refusal and returns it, or [`ClientRefusal::TooManyRefusals`] if there were too many.
    pub(super) async fn refuse<T>(&self, network: Network, api_key: &str, refusal: ClientRefusal) -> Answer<T> {
        let counted = self.backend.count_refusal(network, "client-refusals", api_key, self.now());
        if let Count::Over(until) = counted.await? {
            return Err(ClientRefusal::TooManyRefusals { until }.into());
        }
        tracing::info!(target: "postern::auth", result = "refused", problem = refusal.code(), %network, "client");
        Err(refusal.into())
    }

    /// Counts an email with an API key, against the same limits as emails with codes.
    pub(super) async fn count_email(&self, to: &MailAddress, network: Network, now: Timestamp) -> Answer<()> {
        let pause = Key::new(self.emails.address_and_network_slot(to, network), "key-pause");
        if let Count::Over(until) = self.backend.store.count(&pause, &PAUSE, now).await? {
            return Err(Refusal::SendTooSoon { until }.into());
        }
        Ok(self.emails.count_send(to, network, now).await?)
    }
}
