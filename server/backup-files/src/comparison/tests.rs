//! A model of two instances, their commands and a served copy, which all share one folder. It knows which commits each
//! store really has, and compares that with the verdict.

use std::collections::BTreeSet;

use postern_core::engine::Witness;
use postern_core::port::{Cause, Checkpoint, Class, LastCommits};

use super::*;

const SEEDS: u64 = 3_000;
const STEPS: usize = 40;

#[derive(Clone, Default)]
struct Store {
    history: History,
    last: LastCommits,
    /// Whether the next commit is the first on this server, and so logs a checkpoint.
    is_on_new_server: bool,
    /// The id and the class of each commit that is not bookkeeping.
    commits: BTreeSet<(u64, Class)>,
    verdict: Option<Loss>,
}

impl Store {
    fn history(&self) -> History {
        History { witnesses: self.history.witnesses_of(&self.last), ..self.history.clone() }
    }

    fn checkpoint(&mut self, id: u64, cause: Cause) {
        self.history.checkpoints.insert(0, Checkpoint { id: id.into(), position: self.history.position, cause });
        self.is_on_new_server = false;
    }

    /// Returns the journal file of the commit.
    fn commit(&mut self, id: u64, class: Option<Class>) -> File {
        if self.is_on_new_server {
            self.checkpoint(id, Cause::Routine);
        }
        let number = self.history.position.expect("a lineage") + 1;
        self.history.position = Some(number);
        self.last.by_class.extend(class.map(|class| (class, number)));
        self.commits.extend(class.map(|class| (id, class)));

        let point = self.history.end().expect("a checkpoint");
        let witnesses = Vec::from_iter(class.map(|class| Witness { class, point }));
        let ends_at = Timestamp::from_secs(id.cast_signed());
        File { name: format!("{id}.journal"), history: History { witnesses, ..self.history.clone() }, ends_at }
    }

    fn restored(&self, id: u64) -> Self {
        let mut store = Self { last: LastCommits::default(), verdict: None, ..self.clone() };
        store.checkpoint(id, Cause::Copy);
        store.history.position = Some(id << 44);
        store.is_on_new_server = true;
        store
    }
}

#[derive(Default)]
struct World {
    random: u64,
    next_id: u64,
    store: Store,
    /// The states to which the store can go back.
    snapshots: Vec<Store>,
    /// What each running instance has seen.
    instances: [Option<History>; 2],
    folder: Vec<File>,
    copy: Option<Store>,
    /// The commits that the portal has confirmed, and that no operator has given up.
    confirmed: BTreeSet<(u64, Class)>,
    /// Whether promise 19 demands a closed portal, and whether it allows one.
    must_close: bool,
    may_close: bool,
    has_copy_written: bool,
}

impl World {
    fn below(&mut self, limit: usize) -> usize {
        self.random = self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.random >> 40).expect("24 bits") % limit
    }

    fn id(&mut self) -> u64 {
        self.next_id += 1;
        self.next_id
    }

    fn lost(&self) -> BTreeSet<Class> {
        self.confirmed.difference(&self.store.commits).map(|(_, class)| *class).collect()
    }

    fn commit(&mut self, class: Option<Class>) {
        let id = self.id();
        let file = self.store.commit(id, class);
        for seen in self.instances.iter_mut().flatten() {
            seen.checkpoints.clone_from(&file.history.checkpoints);
            file.history.witnesses.iter().for_each(|witness| seen.add_witness(*witness));
        }
        self.confirmed.extend(class.map(|class| (id, class)));
        self.folder.push(file);
    }

    fn record(&mut self, evidence: Evidence) {
        let before = self.store.verdict.clone().unwrap_or_default();
        let after = before.clone().with(evidence);
        if after != before {
            self.store.verdict = Some(after);
            self.store.is_on_new_server = true;
            self.commit(None);
        }
    }

    fn compare_folder(&mut self, is_start: bool) {
        let history = self.store.history();
        let is_alone = is_start && self.instances.iter().all(Option::is_none);
        let evidence = judge(&history, is_alone.then_some(&history), &self.folder, true);

        if is_alone {
            let newest = self.store.commits.last().map_or(0, |(id, _)| *id);
            let mut lost = self.confirmed.difference(&self.store.commits);
            let first_lost = lost.clone().next().map(|(id, _)| *id);
            self.must_close |= first_lost > Some(newest) && lost.any(|(_, class)| *class == Class::Access);
            let is_idle = |copy: &Store| self.store.commits.is_subset(&copy.commits);
            self.may_close |= self.has_copy_written && self.copy.as_ref().is_some_and(is_idle);
        }
        self.record(evidence);
        let has = |class: &Class| self.store.verdict.as_ref().is_some_and(|loss| loss.has(*class));
        assert!(self.lost().iter().all(has), "a loss went unnoticed");
    }

    fn crash(&mut self) {
        let index = self.below(self.snapshots.len());
        self.snapshots.truncate(index + 1);
        self.store = Store { is_on_new_server: true, ..self.snapshots[index].clone() };
        self.may_close |= self.lost().contains(&Class::Access);
        self.must_close = false;

        let history = self.store.history();
        for seen in self.instances.clone().into_iter().flatten() {
            self.record(Evidence { proven: history.has_lost(&seen), ..Evidence::default() });
            let lacks_access = history.lacks(&seen).iter().any(|witness| witness.class == Class::Access);
            self.must_close |= lacks_access;
        }
    }

    /// Ends the verdict, as a restore or `accept-loss` has.
    fn settle(&mut self) {
        self.store.verdict = None;
        self.confirmed.clone_from(&self.store.commits);
        (self.must_close, self.may_close, self.has_copy_written, self.copy) = (false, false, false, None);
        self.instances.iter_mut().flatten().for_each(|seen| *seen = self.store.history());
        self.commit(None);
        self.snapshots = vec![self.store.clone()];
    }

    fn step(&mut self) {
        let class = [None, Some(Class::Code), Some(Class::Vault), Some(Class::Access)][self.below(4)];
        let (instance, id) = (self.below(2), self.id());
        match self.below(16) {
            0..=3 if self.instances[instance].is_some() => self.commit(class),
            // A command
            0..=4 => {
                self.compare_folder(true);
                self.commit(class);
            }
            5 | 6 => {
                self.instances[instance] = None;
                self.compare_folder(true);
                self.instances[instance] = Some(self.store.history());
            }
            7 => self.instances[instance] = None,
            8 if self.instances[instance].is_some() => self.compare_folder(false),
            9 => self.snapshots.push(self.store.clone()),
            10 => self.crash(),
            // A failover that loses nothing
            11 => self.store.is_on_new_server = true,
            12 | 13 => {
                let copy = self.copy.get_or_insert_with(|| self.store.restored(id));
                self.folder.push(copy.commit(self.next_id + 1, class));
                self.next_id += 1;
                self.has_copy_written |= class.is_some();
            }
            14 if self.store.verdict.is_some() => {
                self.store.checkpoint(id, Cause::Recovery);
                self.settle();
            }
            15 => {
                self.instances = [None, None];
                let index = self.below(self.snapshots.len());
                self.store = self.snapshots[index].restored(id);
                self.settle();
            }
            _ => {}
        }
    }
}

#[test]
fn verdict_follows_what_was_really_lost() {
    let mut seen = BTreeSet::new();
    for seed in 0..SEEDS {
        let mut world = World { random: seed, ..World::default() };
        world.store = Store { is_on_new_server: true, ..Store::default() };
        world.store.history.position = Some(0);
        world.settle();

        for step in 0..STEPS {
            world.step();
            let is_closed = world.store.verdict.as_ref().is_some_and(|loss| loss.is_closed);
            let has_cause = !world.lost().is_empty() || world.has_copy_written;
            assert!(has_cause || world.store.verdict.is_none(), "false alarm: seed {seed}, step {step}");
            assert!(is_closed || !world.must_close, "still open: seed {seed}, step {step}");
            assert!(world.may_close || !is_closed, "closed without cause: seed {seed}, step {step}");
            seen.insert((world.store.verdict.is_some(), is_closed, world.has_copy_written));
        }
    }
    assert_eq!(seen.len(), 6, "fine, red and closed, each with and without a copy");
}
