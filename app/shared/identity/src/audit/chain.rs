//! The data structures of the audit log.
//!
//! Events are linked into hash *chains*, so that tampering can be detected. A chain is stored as a series of records
//! called *segments*. One more record, the *head*, says where each chain begins and ends.
//!
//! Event ids sort by time, and the ids in a chain must ascend, so that segments do not overlap and a reader can seek to
//! any time. An event that arrives after a newer event, such as a summary of failures, therefore goes into a different
//! chain.

use std::collections::BTreeMap;
use std::time::Duration;

use postern_core::model::{TimeZone, Timestamp};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};

use super::detail::parse_dropped_class;
use super::event::{Action, ActorKind, AuditEvent, first_id_at, time_of_id};
use super::packed::PackedEvent;

/// The maximum number of chains of one class.
pub(super) const MAX_CHAINS: usize = 16;

/// The chain of the demo's sample history, which no other event joins.
pub(super) const SAMPLE_CHAIN: &str = "sample";

/// The maximum size of a segment, as [`Position::bytes`] counts it. Its record then fits an allocation of 8 KiB.
const MAX_SEGMENT_BYTES: u64 = 8_000;

/// The bytes that are added to each event's size to account for its segment's overhead: framing, encryption, key and
/// index entry.
const EVENT_OVERHEAD: u64 = 16;

/// The longest period that one segment covers. Segments are deleted whole, so this is also how long an event can
/// outlive its retention.
const MAX_SEGMENT_SPAN: Duration = Duration::from_hours(24);

/// For how many days the head counts sign-ins and failures.
pub(super) const COUNTED_DAYS: i64 = 30;

/// A category of audit events. Each class has its own share of the log's space, so that a flood of events in one class
/// cannot push out events of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "snake_case")]
pub(super) enum Class {
    /// Changes that admins and the directory make.
    Changes,
    /// Everyday use such as sign-ins, and anything else that an account can repeat without a rate limit.
    Activity,
    /// Changes that people make to their own accounts.
    SelfService,
    /// Events that anybody can cause without an account, and events of an account that has exceeded its quota.
    Anonymous,
}

impl Class {
    /// Classifies an event by who can cause it, so that less trusted people cannot flood the log to push out the events
    /// of more trusted people.
    pub fn of(event: &AuditEvent) -> Self {
        let is_anonymous = event.actor.kind == ActorKind::Anonymous;
        // An anonymous actor counts as the owner here, because an owner who follows an emailed link is not signed in.
        let is_by_owner = is_anonymous || event.actor.id.is_some_and(|id| event.subject_id() == Some(id));

        match event.action {
            // An `EventsDropped` event belongs to the same class as the events that were dropped. Anybody who can fill
            // that class can also cause these events, so they must not take up space in a more trusted class.
            Action::EventsDropped => {
                let name = event.detail.as_deref().and_then(parse_dropped_class);
                Self::iter().find(|class| Some(class.name()) == name).unwrap_or(Self::Changes)
            }

            Action::ApplicationLocked | Action::SignInFailed => Self::Anonymous,
            action if is_anonymous && matches!(action.category(), "api_key" | "operator" | "quorum") => Self::Anonymous,

            Action::ApplicationOpened
            | Action::ApplicationCodeShown
            | Action::AccessReviewExported
            | Action::AuditExported
            | Action::FactorAnomaly
            | Action::FactorCloned
            | Action::FactorThrottled
            | Action::FactorVerified
            | Action::AdminRefused
            | Action::QuorumApproved
            | Action::QuorumCodeShown
            | Action::QuorumDealt
            | Action::QuorumDeclined
            | Action::QuorumRedealt
            | Action::QuorumRequested
            | Action::RefreshTokenReused
            | Action::SignedIn
            | Action::SignedOut => Self::Activity,
            Action::SessionsEnded | Action::TrustRevoked if is_by_owner => Self::Activity,

            // The system and the directory record these events, but an owner can cause them: by leaving the account
            // unused, or often by editing their own directory entry.
            Action::AccountDeleted if event.actor.kind == ActorKind::System => Self::SelfService,
            Action::AccountRenamed | Action::AddressProposed | Action::DirectoryNameDropped
                if event.actor.kind == ActorKind::Directory =>
            {
                Self::SelfService
            }
            action if is_by_owner && is_self_service(action) => Self::SelfService,
            // Events about an API key have no subject, because they name the key's owner by address. To tell the
            // owner's events from an admin's, look at the level: only an admin's event has a level.
            Action::ApiKeyActivated | Action::ApiKeyDisabled | Action::ApiKeyResumed | Action::ApiKeyRotated
                if event.actor.kind == ActorKind::Session && event.level.is_none() =>
            {
                Self::SelfService
            }

            _ => Self::Changes,
        }
    }

    /// Returns the stable name of the class.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns the names that the chains of this class can have, in the order in which they are used.
    pub fn chain_names(self) -> impl Iterator<Item = String> {
        (0..MAX_CHAINS).map(move |number| format!("{}-{number}", self.name()))
    }
}

/// Returns whether people can perform this action on their own account without having a role.
fn is_self_service(action: Action) -> bool {
    match action {
        Action::AccountDisabled
        | Action::AccountEnabled
        | Action::EndDateChanged
        | Action::EnrolmentWindowOpened
        | Action::FactorsReset
        | Action::RecoveryLinkIssued => false,
        Action::ApplicationUnlocked => true,
        _ => matches!(action.category(), "account" | "address" | "app_password" | "factor" | "recovery"),
    }
}

/// A position between two events of a chain. Its fields summarise all events before it, including events that have
/// since been dropped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Position {
    /// The number of events before this position.
    pub sequence: u64,
    /// The number of bytes that those events take in the store.
    pub bytes: u64,
    /// The SHA-256 hash of the previous hash and the last event.
    #[serde(with = "serde_bytes")]
    pub hash: [u8; 32],
    /// The id of the last event before this position. At the beginning of a chain there is no such event, so this is a
    /// string that sorts just before the id of the chain's first event.
    pub last_id: String,
}

impl Position {
    /// Returns the position after one more event.
    pub fn after(&self, id: &str, event: &PackedEvent) -> Self {
        Self {
            sequence: self.sequence + 1,
            bytes: self.bytes + event.as_bytes().len() as u64 + EVENT_OVERHEAD,
            hash: Sha256::new_with_prefix(self.hash).chain_update(event.as_bytes()).finalize().into(),
            last_id: id.to_owned(),
        }
    }
}

/// Consecutive events of a chain, in one record. Only the newest segment of a chain ever changes, by growing.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Segment {
    pub class: Class,
    /// The name of the chain.
    pub chain: String,
    /// The id of the first event.
    pub first_id: String,
    pub start: Position,
    pub end: Position,
    pub events: Vec<PackedEvent>,
}

impl Segment {
    /// Returns an empty segment that continues `chain`. `first_id` is the id of the first event that will be added.
    pub fn new(chain: &Chain, first_id: &str) -> Self {
        Self {
            class: chain.class,
            chain: chain.name.clone(),
            first_id: first_id.to_owned(),
            start: chain.end.clone(),
            end: chain.end.clone(),
            events: Vec::new(),
        }
    }

    /// Returns whether an event from the time `at` fits into this segment. `end` is the position that the chain would
    /// have after the event.
    pub fn has_room(&self, at: Timestamp, end: &Position) -> bool {
        end.bytes - self.start.bytes <= MAX_SEGMENT_BYTES && first_id_at(at - MAX_SEGMENT_SPAN) < self.first_id
    }

    /// Appends an event. `end` is the position of the chain after it.
    pub fn push(&mut self, event: PackedEvent, end: Position) {
        self.events.push(event);
        self.end = end;
    }

    /// Returns each event together with the position after it, recomputing the hashes. Stops at the first event that
    /// cannot be decoded.
    pub fn replay(&self) -> impl Iterator<Item = (AuditEvent, Position)> {
        self.events.iter().scan(self.start.clone(), |position, packed| {
            let event = packed.unpack()?;
            *position = position.after(&event.id, packed);
            Some((event, position.clone()))
        })
    }
}

/// Where a hash chain begins and ends.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Chain {
    pub class: Class,
    pub name: String,
    /// The events before this position were dropped.
    pub start: Position,
    pub end: Position,
    /// The id of the first event in the newest segment, which is part of that segment's store key.
    pub newest_segment: String,
}

impl Chain {
    /// Returns an empty chain that begins just before the event with this id.
    pub fn new(class: Class, name: String, first_id: &str) -> Self {
        let last_id = first_id.chars().take(first_id.len().saturating_sub(1)).collect();
        let start = Position { last_id, ..Position::default() };
        Self { class, name, end: start.clone(), start, newest_segment: first_id.to_owned() }
    }

    /// Appends an event to the last segment in `segments`, or starts a new segment if the last one is full.
    pub fn push(&mut self, segments: &mut Vec<Segment>, event: &AuditEvent, packed: PackedEvent) {
        let end = self.end.after(&event.id, &packed);
        let open = segments.pop_if(|segment| segment.has_room(event.at, &end));
        let mut segment = open.unwrap_or_else(|| Segment::new(self, &event.id));
        segment.push(packed, end.clone());
        self.end = end;
        self.newest_segment.clone_from(&segment.first_id);
        segments.push(segment);
    }

    /// Returns whether the chain has no events, or retention has removed them all.
    pub const fn is_empty(&self) -> bool {
        self.start.sequence >= self.end.sequence
    }

    /// Moves the start forward to `position`, but not beyond the end.
    pub fn drop_before(&mut self, position: &Position) {
        if position.sequence >= self.end.sequence {
            self.start = self.end.clone();
        } else if position.sequence > self.start.sequence {
            self.start = position.clone();
        }
    }
}

/// The sign-ins and failed attempts of one day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DailyCounts {
    /// The number of completed sign-ins.
    pub sign_ins: u64,
    /// The number of failed attempts.
    pub failures: u64,
}

impl DailyCounts {
    /// The actions that count as a sign-in.
    pub const SIGN_IN_ACTIONS: [Action; 3] = [Action::SignedIn, Action::AccountCreated, Action::RecoveryLinkRedeemed];

    pub(super) fn count(&mut self, event: &AuditEvent) {
        let count = u64::from(event.count);
        if Self::SIGN_IN_ACTIONS.contains(&event.action) {
            self.sign_ins += count;
        } else if event.action == Action::SignInFailed {
            self.failures += count;
        }
    }
}

/// The root record of the audit log, which lists its chains. A commit that changes a chain fails if this record has
/// changed since it was read, so two processes cannot append at once.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Head {
    pub chains: Vec<Chain>,
    /// The sign-ins and failures of each day, keyed by [`TimeZone::epoch_day`]. Days are in the time zone that the
    /// portal had when the events were counted.
    pub days: BTreeMap<i64, DailyCounts>,
    /// The daily counts of the demo's sample events, which are in [`SAMPLE_CHAIN`].
    pub sample_days: BTreeMap<i64, DailyCounts>,
    /// Set if the head was once found missing: the time at which it was rebuilt from the remaining segments.
    pub lost_at: Option<Timestamp>,
}

impl Head {
    /// Returns the time of the newest event. Ignores chains that end far in the future because the clock was once
    /// wrong.
    pub fn last_event_at(&self) -> Option<Timestamp> {
        let ends = self.chains.iter().filter_map(|chain| time_of_id(&chain.end.last_id));
        // `days` is keyed by local days, which are at most one day away from the UTC day, so check both neighbours too.
        let is_counted = |day: i64| self.days.range(day - 1..=day + 1).next().is_some();
        ends.filter(|at| is_counted(epoch_day(*at))).max()
    }

    /// Finds a chain by its name.
    pub fn chain(&self, name: &str) -> Option<&Chain> {
        self.chains.iter().find(|chain| chain.name == name)
    }

    pub(crate) fn chains_of(&self, class: Class) -> impl Iterator<Item = &Chain> {
        self.chains.iter().filter(move |chain| chain.class == class)
    }

    /// Returns the number of bytes that the events of a class take in the store.
    pub fn bytes(&self, class: Class) -> u64 {
        self.chains_of(class).map(|chain| chain.end.bytes.saturating_sub(chain.start.bytes)).sum()
    }

    /// Chooses the chain to which an event is appended, and returns its index.
    ///
    /// The chain must be of the given class, and its last event must be older than the new event. If several chains
    /// qualify, the chain with the newest last event is chosen. If none does, a new chain is started.
    ///
    /// If the class already has the maximum number of chains, which only happens when the clock keeps going back, the
    /// event gets a later id so that it fits an existing chain. Its time stays unchanged.
    pub fn choose_chain(&mut self, class: Class, event: &mut AuditEvent) -> usize {
        let chains = self.chains.iter().enumerate().filter(|(_, it)| it.class == class && it.name != SAMPLE_CHAIN);
        let mut ends: Vec<(&str, usize)> = chains.map(|(index, chain)| (chain.end.last_id.as_str(), index)).collect();
        ends.sort_unstable();
        if let Some((_, index)) = ends.iter().rfind(|(last_id, _)| *last_id < event.id.as_str()) {
            return *index;
        }
        let Some(name) = class.chain_names().find(|name| self.chain(name).is_none()) else {
            let (last_id, index) = ends[0];
            event.id = format!("{:032x}", u128::from_str_radix(last_id, 16).unwrap_or_default().saturating_add(1));
            return index;
        };
        self.chains.push(Chain::new(class, name, &event.id));
        self.chains.len() - 1
    }

    /// Updates the head so that the chain of `segment` covers that segment. Adds the chain if the head does not list it
    /// yet.
    pub fn include(&mut self, segment: Segment) {
        let Segment { class, chain: name, first_id, start, end, .. } = segment;
        let Some(chain) = self.chains.iter_mut().find(|chain| chain.name == name) else {
            self.chains.push(Chain { class, name, start, end, newest_segment: first_id });
            return;
        };
        if end.sequence > chain.end.sequence {
            chain.end = end;
            chain.newest_segment = first_id;
        }
    }

    /// Adds an event to the daily counts.
    pub fn count(&mut self, event: &AuditEvent, zone: &TimeZone) {
        self.days.entry(zone.epoch_day(event.at)).or_default().count(event);
    }

    /// Returns the numbers of sign-ins and failed attempts on one day, including the demo's sample events. `day` comes
    /// from [`TimeZone::epoch_day`].
    pub fn counts_of(&self, day: i64) -> DailyCounts {
        let [real, sample] = [&self.days, &self.sample_days].map(|days| days.get(&day).copied().unwrap_or_default());
        DailyCounts { sign_ins: real.sign_ins + sample.sign_ins, failures: real.failures + sample.failures }
    }
}

/// Events that are in their chains, but may not be in the process log yet.
#[derive(Serialize, Deserialize)]
pub(super) struct Unlogged {
    pub chained_at: Timestamp,
    /// The new part of each chain.
    pub additions: Vec<Segment>,
}

/// Returns the number of days since the Unix epoch, in UTC.
pub const fn epoch_day(at: Timestamp) -> i64 {
    at.as_millis().div_euclid(86_400_000)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::audit::detail::dropped_events;
    use crate::audit::event::{Actor, AuditSubject};

    /// Adds an event at the time `secs`, and returns the index of its chain and the event's id.
    fn add(head: &mut Head, action: Action, secs: i64) -> (usize, String) {
        let mut event = AuditEvent::sample(action, secs);
        let index = head.choose_chain(Class::of(&event), &mut event);
        let chain = &mut head.chains[index];
        assert!(chain.end.last_id < event.id);
        chain.end.last_id.clone_from(&event.id);
        (index, event.id)
    }

    #[test]
    fn late_events_share_a_second_chain_and_classes_never_share_one() {
        let mut head = Head::default();
        let chains = [10, 20, 15, 30, 25].map(|secs| add(&mut head, Action::SignedIn, secs).0);
        assert_eq!(chains, [0, 0, 1, 0, 1]);
        assert_eq!(add(&mut head, Action::AccountDisabled, 40).0, 2);
    }

    #[test]
    fn quorums_of_accounts_cannot_displace_changes() {
        for action in Action::ALL.iter().filter(|action| action.category() == "quorum") {
            let mut event = AuditEvent::sample(*action, 0);
            event.actor.kind = ActorKind::Session;
            assert_eq!(Class::of(&event), Class::Activity, "{action:?}");
        }
    }

    #[test]
    fn owners_of_api_keys_cannot_displace_what_admins_do_to_them() {
        let class = |action, level| {
            let actor = Actor { kind: ActorKind::Session, id: Some([1; 16].into()), ..Actor::ANONYMOUS };
            Class::of(&AuditEvent { actor, level, ..AuditEvent::sample(action, 1) })
        };

        assert_eq!(class(Action::ApiKeyActivated, None), Class::SelfService);
        assert_eq!(class(Action::ApiKeyResumed, None), Class::SelfService);
        assert_eq!(class(Action::ApiKeyRotated, None), Class::SelfService);
        assert_eq!(class(Action::ApiKeyResumed, Some(3)), Class::Changes);
    }

    #[test]
    fn exports_cannot_displace_changes() {
        let mut head = Head::default();
        let (index, _) = add(&mut head, Action::AuditExported, 10);
        assert_eq!(head.chains[index].class, Class::Activity);
    }

    #[test]
    fn change_is_self_service_only_if_it_is_the_owners_and_needs_no_role() {
        let class = |action, subject: u8| {
            let actor = Actor { kind: ActorKind::Session, id: Some([1; 16].into()), ..Actor::ANONYMOUS };
            let subject = Some(AuditSubject { id: [subject; 16].into(), user_name: String::new() });
            Class::of(&AuditEvent { actor, subject, ..AuditEvent::sample(action, 1) })
        };

        assert_eq!(class(Action::FactorRemoved, 1), Class::SelfService);
        assert_eq!(class(Action::FactorRemoved, 2), Class::Changes);
        assert_eq!(class(Action::GroupJoined, 1), Class::Changes);
        assert_eq!(class(Action::SessionsEnded, 1), Class::Activity);
        assert_eq!(class(Action::SessionsEnded, 2), Class::Changes);
    }

    #[test]
    fn drop_is_recorded_in_the_class_that_has_lost_events() {
        for class in Class::iter() {
            let event = AuditEvent::sample(Action::EventsDropped, 1).detail(dropped_events(5, class.name(), false));
            assert_eq!(Class::of(&event), class);
        }
    }

    #[test]
    fn clock_that_keeps_going_back_cannot_add_chains_without_limit() {
        let mut head = Head::default();
        let ids: std::collections::BTreeSet<_> =
            (0..100).rev().map(|secs| add(&mut head, Action::SignedIn, secs).1).collect();
        assert_eq!((head.chains.len(), ids.len()), (MAX_CHAINS, 100));
    }
}
