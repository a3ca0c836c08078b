//! The quorum's rate limits. Every form counts towards a short limit, and only a valid one towards a longer one.

use std::time::Duration;

use postern_core::model::{Network, QuorumId};
use postern_core::port::{Count, Window};

use super::Quorum;
use crate::error::{QuorumRefusal, Result};
use crate::share::Share;
use crate::tables;

pub(super) struct Limit {
    /// The name under which this rate limit's counters are stored.
    name: &'static str,
    window: Window,
}

impl Limit {
    const fn new(name: &'static str, limit: u32, span: Duration) -> Self {
        Self { name, window: Window::new(limit, span) }
    }
}

const TEN_MINUTES: Duration = Duration::from_mins(10);

pub(super) const SPLIT_LIMIT: Limit = Limit::new("quorum-deals", 60, TEN_MINUTES);
/// Limits how often one IP network can try to start a session, with valid input or not.
pub(super) const REQUEST_FORM_LIMIT: Limit = Limit::new("quorum-requests", 120, TEN_MINUTES);
pub(super) const NEW_SESSION_LIMIT: Limit = Limit::new("quorum-sessions", 60, Duration::from_hours(1));
pub(super) const SHARE_SUBMISSION_LIMIT: Limit = Limit::new("quorum-joins", 120, TEN_MINUTES);
pub(super) const DECLINE_LIMIT: Limit = Limit::new("quorum-declines", 120, TEN_MINUTES);
/// Limits how many shares one IP network can submit to one quorum session.
pub(super) const SESSION_SHARE_LIMIT: Limit = Limit::new("quorum-session-joins", 60, TEN_MINUTES);
/// Limits how often one IP network can fetch TOTP codes. A request counts only if it returns a code.
const CODE_REQUEST_LIMIT: Limit = Limit::new("quorum-codes", 300, TEN_MINUTES);
/// Limits how often TOTP codes can be fetched from one session. Even if the code changes every 15 seconds, this limit
/// is high enough to fetch each code three times.
const SESSION_CODE_LIMIT: Limit = Limit::new("quorum-session-codes", 120, TEN_MINUTES);
/// Limits how often the holder of one share can start a session to get TOTP codes. Sessions that replace the shares are
/// exempt, so that a thief who has copied a share cannot block its replacement by using up the limit.
pub(super) const SHARE_SESSION_LIMIT: Limit = Limit::new("quorum-share-sessions", 120, Duration::from_hours(1));

/// Per-network rate limit on requests with a wrong private key.
const WRONG_KEY_LIMIT: Window = Window::new(120, TEN_MINUTES);
/// Limits how often one IP network can send a wrong private key for one quorum session.
const SESSION_WRONG_KEY_LIMIT: Window = Window::new(20, TEN_MINUTES);

/// Limits how often one IP network can set up, answer, restart or delete a drill.
pub(super) const DRILL_LIMIT: Limit = Limit::new("quorum-drills", 120, TEN_MINUTES);
/// The daily limits are low, because drills and replacements leave permanent records.
pub(super) const DAILY_DRILL_LIMIT: Limit = Limit::new("quorum-new-drills", 10, Duration::from_hours(24));
pub(super) const DAILY_REDEAL_LIMIT: Limit = Limit::new("quorum-redeals", 10, Duration::from_hours(24));

impl Quorum {
    pub(super) async fn check_code_limits(&self, id: &QuorumId, network: Network) -> Result<()> {
        self.check_network_limit(&CODE_REQUEST_LIMIT, network).await?;
        self.check_session_limit(&SESSION_CODE_LIMIT, &id.to_string()).await
    }

    /// Applies a per-network rate limit. Fails with [`QuorumRefusal::TooManyRequests`] if it is exceeded.
    pub(super) async fn check_network_limit(&self, limit: &Limit, network: Network) -> Result<()> {
        check_limit(self.backend.count_by_network(network, limit.name, &limit.window, self.now()).await?)
    }

    /// Like [`Self::check_network_limit`], but does not count the request.
    pub(super) async fn peek_network_limit(&self, limit: &Limit, network: Network) -> Result<()> {
        let until = self.backend.network_limited_until(network, limit.name, &limit.window, self.now()).await?;
        check_limit(until.map_or(Count::Within(0), Count::Over))
    }

    /// Counts a wrong private key. The key is too long to guess, so this limit only protects the server from load.
    pub(super) async fn count_wrong_key(&self, id: &QuorumId, network: Network) -> Result<()> {
        // The second limit below stores a counter for each session. Check the network's overall limit first, so that an
        // attacker cannot fill the store with such counters.
        let mut count = self.backend.count_by_network(network, "quorum-wrong", &WRONG_KEY_LIMIT, self.now()).await?;
        if let Count::Within(_) = count {
            let key = tables::session_window(&self.hash_network(id, network), "quorum-wrong");
            count = self.backend.count(&key, &SESSION_WRONG_KEY_LIMIT, self.now()).await?;
        }
        count.or_refuse(|until| QuorumRefusal::TooManyWrongKeys { until })?;
        Ok(())
    }

    /// Counts one request towards `limit`. `slot` identifies what is limited: a session, a network or a share.
    pub(super) async fn check_session_limit(&self, limit: &Limit, slot: &str) -> Result<()> {
        let key = tables::session_window(slot, limit.name);
        check_limit(self.backend.count(&key, &limit.window, self.now()).await?)
    }

    /// Returns a hash that identifies a share for rate limiting. The hash covers the share's secret bytes, so that only
    /// the share's holder can use up its limit.
    pub(super) fn hash_share(&self, share: &Share) -> String {
        self.backend.lookup.name("quorum share", share.encode().expose())
    }

    /// Returns a keyed hash of the client's IP network. The same network gets a different hash in each session.
    pub(super) fn hash_network(&self, id: &QuorumId, network: Network) -> String {
        self.backend.lookup.name("quorum network", &format!("{id} {network}"))
    }
}

fn check_limit(count: Count) -> Result<()> {
    count.or_refuse(|until| QuorumRefusal::TooManyRequests { until })?;
    Ok(())
}
