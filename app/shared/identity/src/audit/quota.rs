//! Bounds what one account adds to the share of [`Class::Activity`], so that it cannot push out the events of others.
//!
//! No event is refused or merged. Beyond the quota, repetitions go to the share that anybody can fill. The first event
//! of each action and application in an hour never does, so a flood does not hide what the account has done.

use std::collections::{HashMap, HashSet};

use postern_core::model::{Timestamp, UserId};

use super::chain::{Class, epoch_day};
use super::event::{Action, AuditEvent};

/// How many events an account has in a day before its repetitions are set apart.
const EVENTS_PER_DAY: u32 = 200;

const MILLIS_PER_HOUR: i64 = 3_600_000;

/// What the accounts have used of their quotas on one day, in the events that this process has chained.
#[derive(Default)]
pub(super) struct Quotas {
    day: i64,
    accounts: HashMap<UserId, Used>,
}

#[derive(Clone, Default)]
struct Used {
    events: u32,
    /// The hour, action and application of each event beyond the quota.
    kinds: HashSet<(i64, Action, Option<String>)>,
}

impl Quotas {
    /// Returns a copy for the accounts of `events`, so that a commit that fails counts nothing.
    pub fn draft(&mut self, events: &[AuditEvent], now: Timestamp) -> Self {
        let day = epoch_day(now);
        if day != self.day {
            *self = Self { day, accounts: HashMap::new() };
        }

        let ids: HashSet<UserId> = events.iter().filter_map(account_of).collect();
        let accounts = ids.into_iter().filter_map(|id| Some((id, self.accounts.get(&id)?.clone()))).collect();
        Self { day, accounts }
    }

    /// Adopts the counts of a [draft](Self::draft).
    pub fn apply(&mut self, draft: Self) {
        self.accounts.extend(draft.accounts);
    }

    /// Counts an event, and returns the class in which it is kept.
    pub fn classify(&mut self, event: &AuditEvent) -> Class {
        let class = Class::of(event);
        let Some(account) = account_of(event).filter(|_| class == Class::Activity) else { return class };

        let used = self.accounts.entry(account).or_default();
        if used.events < EVENTS_PER_DAY {
            used.events += 1;
            return class;
        }

        let hour = event.at.as_millis().div_euclid(MILLIS_PER_HOUR);
        let is_first = used.kinds.insert((hour, event.action, event.application.clone()));
        if is_first { class } else { Class::Anonymous }
    }
}

fn account_of(event: &AuditEvent) -> Option<UserId> {
    event.actor.id.or_else(|| event.subject_id())
}
