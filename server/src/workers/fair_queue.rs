//! The order in which expensive work is processed. This module uses no threads and no clock.
//!
//! Verification comes before creation. Within each priority, networks take turns, and so do the subjects of one network
//! (round-robin). The size of the queue is limited in total, for creation, for each network and for each subject.

use std::collections::VecDeque;

use postern_core::model::Network;
use postern_core::port::{WorkError, WorkOrder, WorkPriority};
use postern_core::rules::quota::Counter;

/// The maximum amount of work that is reserved, waiting or running at the same time.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    pub total: usize,
    /// The limit for creation, which leaves room for verification.
    pub creation: usize,
    pub per_network: usize,
    pub per_subject: usize,
}

/// The number of consecutive verifications after which one waiting creation is processed, so that creation never
/// starves.
const MAX_CONSECUTIVE_VERIFICATIONS: u32 = 8;

/// Queued work and reserved slots.
pub struct FairQueue<T> {
    bounds: Bounds,
    total: usize,
    creation: usize,
    networks: Counter<Network>,
    subjects: Counter<String>,
    verifications: RoundRobin<T>,
    creations: RoundRobin<T>,
    /// The number of verifications processed since the last creation.
    consecutive_verifications: u32,
    next_ticket: u64,
}

/// Identifies waiting work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ticket(u64);

impl<T> FairQueue<T> {
    pub fn new(bounds: Bounds) -> Self {
        Self {
            bounds,
            total: 0,
            creation: 0,
            networks: Counter::default(),
            subjects: Counter::default(),
            verifications: RoundRobin::default(),
            creations: RoundRobin::default(),
            consecutive_verifications: 0,
            next_ticket: 0,
        }
    }

    /// Reserves a slot, which must be returned with [`release`](Self::release). Fails with
    /// [`WorkError::ShareExceeded`] if the network or the subject has too many slots, and with
    /// [`WorkError::QueueFull`] if the queue is full.
    pub fn reserve(&mut self, order: &WorkOrder) -> Result<(), WorkError> {
        let of_network = self.networks.get(&order.network);
        let of_subject = order.subject.as_ref().map_or(0, |subject| self.subjects.get(subject));
        if of_network >= self.bounds.per_network || of_subject >= self.bounds.per_subject {
            return Err(WorkError::ShareExceeded);
        }
        let is_creation = order.priority == WorkPriority::Creation;
        if self.total >= self.bounds.total || (is_creation && self.creation >= self.bounds.creation) {
            return Err(WorkError::QueueFull);
        }
        self.total += 1;
        self.creation += usize::from(is_creation);
        self.networks.update(order.network, |count| count + 1);
        if let Some(subject) = &order.subject {
            self.subjects.update(subject.clone(), |count| count + 1);
        }
        Ok(())
    }

    /// Returns a slot after its work was completed or cancelled.
    pub fn release(&mut self, order: &WorkOrder) {
        self.total = self.total.saturating_sub(1);
        self.creation = self.creation.saturating_sub(usize::from(order.priority == WorkPriority::Creation));
        self.networks.update(order.network, |count| count.saturating_sub(1));
        if let Some(subject) = &order.subject {
            self.subjects.update(subject.clone(), |count| count.saturating_sub(1));
        }
    }

    /// Adds work whose slot was reserved.
    pub fn push(&mut self, order: WorkOrder, item: T) -> Ticket {
        let ticket = Ticket(self.next_ticket);
        self.next_ticket += 1;
        self.lane(order.priority).push(Entry { ticket, order, item });
        ticket
    }

    /// Removes and returns the work that has to be processed next.
    pub fn pop(&mut self) -> Option<(WorkOrder, T)> {
        let creation_is_due = self.consecutive_verifications >= MAX_CONSECUTIVE_VERIFICATIONS;
        let first = if creation_is_due { WorkPriority::Creation } else { WorkPriority::Verification };
        let second = if creation_is_due { WorkPriority::Verification } else { WorkPriority::Creation };
        let waiting = match self.lane(first).pop() {
            Some(waiting) => waiting,
            None => self.lane(second).pop()?,
        };
        self.consecutive_verifications = match waiting.order.priority {
            WorkPriority::Verification => self.consecutive_verifications.saturating_add(1),
            WorkPriority::Creation => 0,
        };
        Some((waiting.order, waiting.item))
    }

    /// Cancels work that has not begun, and returns its slot.
    pub fn cancel(&mut self, ticket: Ticket) -> Option<T> {
        let waiting = self.verifications.remove(ticket).or_else(|| self.creations.remove(ticket))?;
        self.release(&waiting.order);
        Some(waiting.item)
    }

    fn lane(&mut self, priority: WorkPriority) -> &mut RoundRobin<T> {
        match priority {
            WorkPriority::Verification => &mut self.verifications,
            WorkPriority::Creation => &mut self.creations,
        }
    }
}

struct Entry<T> {
    ticket: Ticket,
    order: WorkOrder,
    item: T,
}

/// Work of one priority. The next item is that of the first network's first subject.
struct RoundRobin<T>(VecDeque<NetworkQueue<T>>);

struct NetworkQueue<T> {
    network: Network,
    subjects: VecDeque<VecDeque<Entry<T>>>,
}

impl<T> Default for RoundRobin<T> {
    fn default() -> Self {
        Self(VecDeque::new())
    }
}

impl<T> RoundRobin<T> {
    fn push(&mut self, waiting: Entry<T>) {
        let network = waiting.order.network;
        let at = self.0.iter().position(|known| known.network == network).unwrap_or_else(|| {
            self.0.push_back(NetworkQueue { network, subjects: VecDeque::new() });
            self.0.len() - 1
        });
        let subjects = &mut self.0[at].subjects;
        let is_same = |queue: &VecDeque<Entry<T>>| {
            queue.front().is_some_and(|first| first.order.subject == waiting.order.subject)
        };
        match subjects.iter().position(is_same) {
            Some(at) => subjects[at].push_back(waiting),
            None => subjects.push_back(VecDeque::from([waiting])),
        }
    }

    fn pop(&mut self) -> Option<Entry<T>> {
        let mut network = self.0.pop_front()?;
        let mut subject = network.subjects.pop_front()?;
        let waiting = subject.pop_front();
        if !subject.is_empty() {
            network.subjects.push_back(subject);
        }
        if !network.subjects.is_empty() {
            self.0.push_back(network);
        }
        waiting
    }

    fn remove(&mut self, ticket: Ticket) -> Option<Entry<T>> {
        let mut removed = None;
        for network in &mut self.0 {
            for subject in &mut network.subjects {
                let at = subject.iter().position(|waiting| waiting.ticket == ticket);
                removed = at.and_then(|at| subject.remove(at)).or(removed);
            }
            network.subjects.retain(|subject| !subject.is_empty());
        }
        self.0.retain(|network| !network.subjects.is_empty());
        removed
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use postern_core::port::WorkPriority::{Creation, Verification};

    use super::*;

    const WIDE: Bounds = Bounds { total: 100, creation: 50, per_network: 20, per_subject: 10 };

    fn order(priority: WorkPriority, network: u8, subject: &str) -> WorkOrder {
        let order = WorkOrder::new(priority, IpAddr::from([192, 0, 2, network]).into());
        if subject.is_empty() { order } else { order.for_subject(subject) }
    }

    fn add(queue: &mut FairQueue<&'static str>, order: WorkOrder, item: &'static str) -> Ticket {
        queue.reserve(&order).expect("a slot");
        queue.push(order, item)
    }

    fn served(queue: &mut FairQueue<&'static str>) -> Vec<&'static str> {
        std::iter::from_fn(|| queue.pop().map(|(order, item)| (queue.release(&order), item).1)).collect()
    }

    #[test]
    fn networks_take_turns_however_much_one_of_them_has_waiting() {
        let mut queue = FairQueue::new(WIDE);
        for item in ["a1", "a2", "a3", "a4"] {
            add(&mut queue, order(Creation, 1, ""), item);
        }
        add(&mut queue, order(Creation, 2, ""), "b1");
        add(&mut queue, order(Creation, 3, ""), "c1");
        add(&mut queue, order(Creation, 2, ""), "b2");
        assert_eq!(served(&mut queue), ["a1", "b1", "c1", "a2", "b2", "a3", "a4"]);
    }

    #[test]
    fn subjects_of_one_network_take_turns_and_each_keeps_its_order() {
        let mut queue = FairQueue::new(WIDE);
        for item in ["a1", "a2", "a3"] {
            add(&mut queue, order(Creation, 1, "a"), item);
        }
        add(&mut queue, order(Creation, 1, "b"), "b1");
        add(&mut queue, order(Creation, 1, ""), "none");
        assert_eq!(served(&mut queue), ["a1", "b1", "none", "a2", "a3"]);
    }

    #[test]
    fn verification_is_served_before_creation_that_came_earlier() {
        let mut queue = FairQueue::new(WIDE);
        add(&mut queue, order(Creation, 1, ""), "create");
        add(&mut queue, order(Verification, 2, ""), "verify");
        assert_eq!(served(&mut queue), ["verify", "create"]);
    }

    #[test]
    fn creation_is_served_once_after_eight_verifications_in_a_row() {
        let mut queue = FairQueue::new(WIDE);
        add(&mut queue, order(Creation, 1, ""), "create");
        add(&mut queue, order(Creation, 1, ""), "create");
        for _ in 0..17 {
            add(&mut queue, order(Verification, 2, ""), "verify");
        }
        let served = served(&mut queue);
        let at: Vec<usize> = (0..served.len()).filter(|at| served[*at] == "create").collect();
        assert_eq!((served.len(), at), (19, vec![8, 17]));
    }

    #[test]
    fn shares_of_network_and_subject_are_bounded_until_work_is_done() {
        let mut queue = FairQueue::new(Bounds { per_network: 3, per_subject: 2, ..WIDE });
        let (a, b) = (order(Creation, 1, "a"), order(Creation, 1, "b"));
        add(&mut queue, a.clone(), "a1");
        add(&mut queue, a.clone(), "a2");
        assert_eq!(queue.reserve(&a), Err(WorkError::ShareExceeded), "of the subject");
        assert_eq!(queue.reserve(&order(Verification, 2, "a")), Err(WorkError::ShareExceeded), "from anywhere");
        add(&mut queue, b.clone(), "b1");
        assert_eq!(queue.reserve(&b), Err(WorkError::ShareExceeded), "of the network");
        assert_eq!(queue.reserve(&order(Creation, 2, "c")), Ok(()));
        // Running work counts too.
        let (running, _) = queue.pop().expect("work");
        assert_eq!(queue.reserve(&running), Err(WorkError::ShareExceeded));
        queue.release(&running);
        assert_eq!(queue.reserve(&running), Ok(()));
    }

    #[test]
    fn creation_leaves_room_for_verification_and_the_whole_is_bounded() {
        let mut queue = FairQueue::<()>::new(Bounds { total: 4, creation: 2, ..WIDE });
        for network in 0..2 {
            queue.reserve(&order(Creation, network, "")).expect("a slot");
        }
        assert_eq!(queue.reserve(&order(Creation, 3, "")), Err(WorkError::QueueFull));
        for network in 0..2 {
            queue.reserve(&order(Verification, network, "")).expect("a slot");
        }
        assert_eq!(queue.reserve(&order(Verification, 3, "")), Err(WorkError::QueueFull));
        queue.release(&order(Creation, 0, ""));
        assert_eq!(queue.reserve(&order(Creation, 3, "")), Ok(()));
    }

    #[test]
    fn cancelled_work_is_not_served_and_gives_its_place_back() {
        let mut queue = FairQueue::new(Bounds { per_subject: 2, ..WIDE });
        let a = order(Creation, 1, "a");
        let first = add(&mut queue, a.clone(), "a1");
        add(&mut queue, a.clone(), "a2");
        assert_eq!(queue.cancel(first), Some("a1"));
        assert_eq!(queue.cancel(first), None, "once");
        add(&mut queue, a, "a3");
        assert_eq!(served(&mut queue), ["a2", "a3"]);
        assert!(queue.networks.is_empty() && queue.subjects.is_empty() && queue.total == 0, "nothing is left behind");
    }
}
