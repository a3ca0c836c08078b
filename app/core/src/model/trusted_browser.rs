//! Browsers in which an email code is enough to sign in to an account that has a second factor.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{BrowserName, DeviceId, Session, SessionHandle, Timestamp};

/// The maximum number of trusted browsers of an account. Beyond it, a new one replaces the oldest.
const MOST: usize = 20;

/// A browser that its owner trusts since a sign-in with a second factor.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TrustedBrowser {
    /// The session that began with that sign-in. Names the entry and grants nothing.
    pub session: SessionHandle,
    /// The id in the browser's device cookie. Every sign-in replaces it.
    pub device: DeviceId,
    /// The browser and its system.
    pub browser: BrowserName,
    /// When the browser was trusted.
    pub since: Timestamp,
    /// When the browser last signed in.
    pub last_used: Timestamp,
    /// When the trust ends. Using the browser does not extend it.
    pub ends: Timestamp,
}

/// The trusted browsers of an account, the oldest first.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct TrustedBrowsers(Vec<TrustedBrowser>);

impl TrustedBrowsers {
    /// Returns an empty list.
    pub const fn new() -> Self {
        Self(Vec::new())
    }

    /// Returns the browsers that are trusted at `now`, if trust lasts for `lasts` at most.
    pub fn live(&self, lasts: Duration, now: Timestamp) -> impl Iterator<Item = &TrustedBrowser> {
        self.0.iter().filter(move |browser| {
            // One that begins in the future was written by a clock that was ahead, and would last too long.
            let has_begun = browser.since <= now + Session::SKEW;
            has_begun && now < browser.ends && now < browser.since + lasts
        })
    }

    /// Adds a browser, in the place of an earlier entry for the same one.
    pub fn add(&mut self, browser: TrustedBrowser) {
        self.0.retain(|other| other.device != browser.device);
        self.0.push(browser);
        let surplus = self.0.len().saturating_sub(MOST);
        self.0.drain(..surplus);
    }

    /// Replaces the ids in a browser's cookies (`brought`) by `fresh`.
    pub fn renew(&mut self, brought: &[DeviceId], fresh: DeviceId, now: Timestamp) {
        for browser in self.0.iter_mut().filter(|browser| brought.contains(&browser.device)) {
            (browser.device, browser.last_used) = (fresh, now);
        }
    }

    /// Removes the browser that was trusted in this session.
    pub fn remove(&mut self, session: SessionHandle) {
        self.0.retain(|browser| browser.session != session);
    }

    /// Removes all browsers.
    pub fn clear(&mut self) {
        self.0.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LASTS: Duration = Duration::from_hours(24);

    fn browser(number: u8, since: i64) -> TrustedBrowser {
        let since = Timestamp::from_secs(since);
        TrustedBrowser {
            session: SessionHandle::from([number; 16]),
            device: DeviceId::from([number; 16]),
            browser: BrowserName::default(),
            since,
            last_used: since,
            ends: since + LASTS,
        }
    }

    #[test]
    fn trust_expires_after_its_lifetime_or_a_shorter_limit() {
        let mut all = TrustedBrowsers::default();
        all.add(browser(1, 1_000));
        let count = |lasts, secs| all.live(lasts, Timestamp::from_secs(secs)).count();
        assert_eq!(count(LASTS, 1_000 + 86_399), 1);
        assert_eq!(count(2 * LASTS, 1_000 + 86_400), 0);
        assert_eq!(count(LASTS / 2, 1_000 + 43_200), 0);
        assert_eq!(count(LASTS, 900), 0, "it begins in the future");
    }

    #[test]
    fn browser_keeps_its_entry_under_a_new_id_and_the_oldest_make_room() {
        let mut all = TrustedBrowsers::default();
        (1..=21).for_each(|number| all.add(browser(number, 1_000)));
        let (fresh, now) = (DeviceId::from([99; 16]), Timestamp::from_secs(2_000));
        all.renew(&[DeviceId::from([2; 16])], fresh, now);
        let devices: Vec<DeviceId> = all.live(LASTS, now).map(|browser| browser.device).collect();
        assert_eq!((devices.len(), devices[0]), (20, fresh));
        all.remove(SessionHandle::from([2; 16]));
        assert_eq!(all.live(LASTS, now).count(), 19);
    }
}
