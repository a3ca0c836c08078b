//! What a sign-in with a passkey pays for safety on Redis: for waiting for a distant replica, and for the journal.

use crate::deployment::{Build, Deployment, Setup, StoreKind};
use crate::load::Measurement;
use crate::sign_in::{self, Factor, Step, User};
use crate::{ROUNDS, print_headings};

#[derive(Clone, Copy)]
struct Case {
    store: StoreKind,
    people_at_once: usize,
    sign_ins_per_round: u32,
}

const CASES: [Case; 3] = [
    Case { store: StoreKind::Redis, people_at_once: 64, sign_ins_per_round: 256 },
    Case { store: StoreKind::Replicated, people_at_once: 64, sign_ins_per_round: 256 },
    Case { store: StoreKind::Replicated, people_at_once: 1, sign_ins_per_round: 16 },
];

/// Prints a row for each case and build.
pub async fn measure(builds: &[Build]) {
    let mut rows = Vec::new();
    for case in CASES {
        for build in builds {
            let title = format!("{}{}", case.store, build.suffix);
            rows.push(Row::prepare(case, title, build.start(case.store, None).await).await);
        }
    }
    compare(rows).await;
}

/// Prints a row with the journal, and one without it.
pub async fn measure_journal() {
    let mut rows = Vec::new();
    for (title, every) in [("Redis with the journal", "24h"), ("Redis without the journal", "never")] {
        let mut setup = Setup::new(StoreKind::Redis).await;
        setup.process.set("POSTERN_BACKUP_EVERY", every);
        rows.push(Row::prepare(CASES[0], title.to_owned(), setup.start(1).await).await);
    }
    compare(rows).await;
}

/// The rounds of the rows alternate, because the speed of a machine drifts.
async fn compare(mut rows: Vec<Row>) {
    for _ in 0..=ROUNDS {
        for row in &mut rows {
            row.run_round().await;
        }
    }

    print_headings("Sign-in by passkey | People at once | Per second | p50 | p99 | CPU time | Primary's CPU time");
    for row in &rows {
        row.print();
    }
}

struct Row {
    title: String,
    people_at_once: usize,
    portal: Deployment,
    users: Vec<User>,
    rounds: Vec<Measurement>,
}

impl Row {
    async fn prepare(Case { people_at_once, sign_ins_per_round, .. }: Case, title: String, portal: Deployment) -> Self {
        let users = sign_in::sign_up(&portal, 0..sign_ins_per_round, Factor::Passkey).await;
        Self { title, people_at_once, portal, users, rounds: Vec::new() }
    }

    async fn run_round(&mut self) {
        let users = std::mem::take(&mut self.users);
        let step = Step::SignIn(Factor::Passkey);
        let (users, round) = sign_in::for_each(&self.portal, users, step, self.people_at_once).await;
        self.users = users;
        self.rounds.push(round);
    }

    fn print(&self) {
        let Measurement { per_second, p50, p99, cpu, redis_cpu, .. } = Measurement::median(&self.rounds[1..]);
        println!(
            "| {} | {} | {per_second:.1} | {p50:.0} ms | {p99:.0} ms | {cpu:.0} µs | {redis_cpu:.0} µs |",
            self.title, self.people_at_once
        );
    }
}
