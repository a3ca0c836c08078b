//! What has really happened. This model knows which shares are genuine, and shares no code with the portal.

use std::collections::BTreeSet;

use postern_core::model::Timestamp;

/// Somebody who acts, as far as the portal can tell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Who {
    pub browser: usize,
    pub account: Option<usize>,
}

impl Who {
    pub fn is(self, other: Self) -> bool {
        self.browser == other.browser || (self.account.is_some() && self.account == other.account)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share {
    pub person: usize,
    pub is_genuine: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Collecting,
    /// The portal has tried the shares, and too few of them were genuine.
    Failed,
    Reconstructed,
    Ended,
    /// The request has created the next set of shares.
    Replaced,
}

#[derive(Debug)]
pub struct Request {
    pub path: String,
    /// The number of replacements that came before the request's shares.
    pub generation: usize,
    pub is_replacement: bool,
    pub requester: Who,
    pub requesters_share: Share,
    pub expires_at: Timestamp,
    pub stage: Stage,
    pub approvals: Vec<(Who, Share)>,
    pub declines: Vec<Who>,
}

impl Request {
    fn shares(&self) -> impl Iterator<Item = Share> {
        self.approvals.iter().map(|(_, share)| *share).chain([self.requesters_share])
    }

    /// Returns for how many people a share has been sent, genuine or not.
    pub fn count(&self) -> usize {
        self.shares().map(|share| share.person).collect::<BTreeSet<_>>().len()
    }

    pub fn has_approval_of(&self, who: Who) -> bool {
        self.approvals.iter().any(|(sender, _)| sender.is(who))
    }

    /// Returns whether `who` may see the code or replace the shares.
    pub fn is_controlled_by(&self, who: Who) -> bool {
        who.browser == self.requester.browser && self.requester.account.is_none_or(|own| who.account == Some(own))
    }

    /// Returns whether the share is new to the request, and so is accepted.
    pub fn approve(&mut self, who: Who, share: Share) -> bool {
        let is_new = share.person != self.requesters_share.person && self.shares().all(|other| other != share);
        if is_new {
            self.declines.retain(|other| !other.is(who));
            self.approvals.push((who, share));
            self.stage = Stage::Collecting;
        }
        is_new
    }

    pub fn decline(&mut self, who: Who) {
        if self.has_approval_of(who) {
            self.approvals.retain(|(sender, _)| !sender.is(who));
            self.stage = Stage::Collecting;
        }
        if !self.declines.iter().any(|other| other.is(who)) {
            self.declines.push(who);
        }
    }

    /// The portal tries the shares whenever the requester looks.
    pub fn try_shares(&mut self, threshold: usize) {
        if self.shares().filter(|share| share.is_genuine).count() >= threshold {
            self.approvals.retain(|(_, share)| share.is_genuine);
            self.stage = Stage::Reconstructed;
        } else if self.count() >= threshold {
            self.stage = Stage::Failed;
        }
    }
}

#[derive(Debug)]
pub struct Drill {
    pub path: String,
    pub generation: usize,
    pub challenge: String,
    pub answered: BTreeSet<usize>,
}
