//! Browsers that the owner of an account trusts: an email code is enough to sign in there.

use crate::portal::{Answer, Portal, VisitState};
use postern_core::model::{Holder, SessionHandle, Timestamp, TrustedBrowser, Visit};
use postern_core::port::SideEffects;

impl Portal {
    /// Returns whether an account trusts the browser of a visit.
    pub(super) fn trusts(&self, holder: &Holder, visit: &Visit, now: Timestamp) -> bool {
        self.trusted(holder, now).iter().any(|browser| visit.browser.devices.contains(&browser.device))
    }

    /// Returns for how many days a browser can be trusted; `None`: not at all.
    pub fn browser_trust_days(&self) -> Option<u64> {
        self.settings.browser_trust.map(|lasts| lasts.as_secs() / (24 * 60 * 60))
    }

    /// Returns the trusted browsers of the account, the oldest first.
    pub fn trusted_browsers<'s>(&self, state: &'s VisitState) -> Vec<&'s TrustedBrowser> {
        self.trusted(state.holder(), state.now)
    }

    fn trusted<'h>(&self, holder: &'h Holder, now: Timestamp) -> Vec<&'h TrustedBrowser> {
        let Some((account, lasts)) = holder.account.as_ref().zip(self.settings.browser_trust) else {
            return Vec::new();
        };
        account.trusted_browsers.live(lasts, now).collect()
    }

    /// Ends the trust in the browser that was trusted in this session or, without one, in all. Sessions stay open.
    pub async fn distrust(&self, visit: &Visit, session: Option<SessionHandle>) -> Answer<()> {
        self.change_holder(visit, |holder, _| {
            if let Some(account) = &mut holder.account {
                match session {
                    Some(session) => account.trusted_browsers.remove(session),
                    None => account.trusted_browsers.clear(),
                }
            }
            Ok(((), SideEffects::default()))
        })
        .await
    }
}
