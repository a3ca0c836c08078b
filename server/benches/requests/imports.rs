//! Measures large imports on one core: their CPU time, their longest request, and how long they hold up a sign-in.

use std::fmt::Write as _;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use http::Method;
use nix::sys::resource::{UsageWho, getrusage};
use nix::sys::time::TimeValLike as _;
use postern_testing::Authenticator;
use serde_json::json;
use testkit::browser::Browser;
use testkit::commands::Postern;
use testkit::redis::RedisServer;
use testkit::smtp::SmtpServer;
use tokio::runtime::Handle;
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep};

use crate::console::appoint_administrator;
use crate::deployment::{Build, StoreKind};
use crate::load::Server;
use crate::{STORES, print_headings};

/// The command-line argument that selects these benchmarks. The number of people follows it, and then optionally the
/// path of another binary.
pub const MODE: &str = "imports";

/// How many times as much CPU time a job may take if it is ten times as large.
const MAX_GROWTH: f64 = 12.0;
const MAX_REQUEST: Duration = Duration::from_secs(10);
const MAX_SIGN_IN_WAIT: Duration = Duration::from_millis(100);

/// The pause between two verifications of a passkey. An account gets only 60 challenges in five minutes, so the first
/// pauses are short, and later ones grow.
const FIRST_PAUSE: Duration = Duration::from_millis(100);
const PAUSE_GROWTH: f64 = 1.1;

#[derive(Clone, Copy)]
enum Job {
    People,
    PeopleInConsole,
    PeopleWithOwnGroups,
    Applications,
    Tokens,
}

impl Job {
    /// Each job with its title, and its size as a percentage of the number of people.
    const ALL: [(Self, &str, usize); 5] = [
        (Self::People, "people, by command", 100),
        (Self::PeopleInConsole, "people, in the console", 100),
        (Self::PeopleWithOwnGroups, "people, each with a new group", 30),
        (Self::Applications, "applications: 200 people and their access review", 10),
        (Self::Tokens, "hardware tokens", 100),
    ];

    fn file(self, size: usize) -> String {
        let (header, rows) = match self {
            Self::Tokens => ("serial,seed", size),
            Self::Applications => ("email,name,groups", 200),
            _ => ("email,name,groups", size),
        };
        (0..rows).fold(header.to_owned(), |mut file, number| {
            let written = match self {
                Self::Tokens => write!(file, "\nTK{number},{number:040}"),
                Self::PeopleWithOwnGroups => write!(file, "\np{number}@example.org,Person {number},team-{number}"),
                _ => write!(file, "\np{number}@example.org,Person {number},staff"),
            };
            written.expect("a string");
            file
        })
    }
}

struct Figures {
    /// The CPU time of the portal, the command and Redis together.
    cpu: Duration,
    longest_request: Duration,
    longest_sign_in_wait: Duration,
}

/// Prints a row for each job, store and build, and then fails if this build has missed a target.
pub async fn measure(people: &str, other: Option<&String>) {
    let people: usize = people.parse().expect("a number of people");
    print_headings(
        "Import | Store | CPU time | A tenth as large | Growth | Longest request | Longest wait of a sign-in",
    );
    let builds: Vec<_> = [Build::this()].into_iter().chain(other.map(|path| Build::other(path))).collect();
    let mut missed = Vec::new();
    for (job, title, percent) in Job::ALL {
        let size = people * percent / 100;
        for (store, build) in STORES.into_iter().flat_map(|store| builds.iter().map(move |build| (store, build))) {
            let small = run(build, store, job, size / 10).await.cpu;
            let Figures { cpu, longest_request, longest_sign_in_wait } = run(build, store, job, size).await;
            let growth = cpu.div_duration_f64(small);
            let row = format!(
                "| {size} {title} | {store}{} | {cpu:.1?} | {small:.1?} | {growth:.1} | {longest_request:.1?} | \
                 {longest_sign_in_wait:.0?} |",
                build.suffix
            );
            println!("{row}");

            let is_quick = longest_request <= MAX_REQUEST && longest_sign_in_wait <= MAX_SIGN_IN_WAIT;
            // The limits of time are for a release build.
            if build.suffix.is_empty() && (growth > MAX_GROWTH || !(is_quick || cfg!(debug_assertions))) {
                missed.push(row);
            }
        }
    }
    assert!(missed.is_empty(), "missed targets: {missed:#?}");
}

/// Runs a job on a new portal. The mail server is down, so that the figures leave out the delivery of the invitations.
async fn run(build: &Build, store: StoreKind, job: Job, size: usize) -> Figures {
    let mut postern = if store == StoreKind::Redis { Postern::redis() } else { Postern::without_store() };
    let mut mail = SmtpServer::start().await;
    let origin = postern.process.origin();
    postern.process.binary.clone_from(&build.binary);
    postern.process.set("POSTERN_PUBLIC_ORIGIN", &origin);
    postern.process.set("POSTERN_SMTP_URL", &mail.url());
    postern.process.set("POSTERN_MAIL_FROM", "Postern <mfa@example.org>");
    postern.process.set("POSTERN_SIGN_UP", "@example.org");
    if matches!(job, Job::Applications) {
        declare_applications(&mut postern, size);
    }
    let file = job.file(size);
    std::fs::write(postern.process.data_dir().join("list.csv"), &file).expect("a file");

    let mut server = Server::start(&mut on_one_core(&postern, &[]), postern.process.address).await;
    server.redis_pids.extend(postern.redis.as_ref().map(RedisServer::pid));
    let (mut admin, mut admin_key) = appoint_administrator(&postern, &origin, &mail, 1).await;
    let (person, key) = appoint_administrator(&postern, &origin, &mail, 2).await;
    mail.stop().await;

    let import = async {
        match job {
            Job::PeopleInConsole => return import_in_console(&mut admin, &mut admin_key, &file).await,
            Job::Tokens => run_command(&postern, &["hardware-tokens", "import", "list.csv"]).await,
            _ => run_command(&postern, &["accounts", "invite", "--file", "list.csv"]).await,
        }
        if matches!(job, Job::Applications) {
            run_command(&postern, &["apps", "access"]).await;
        }
        Duration::ZERO
    };

    let cpu_before = server.total_cpu_time() + cpu_time_of_commands();
    // The sign-ins have a thread of their own, so that they do not wait while this one parses a preview.
    let stop = Arc::<AtomicBool>::default();
    let (runtime, stopped) = (Handle::current(), Arc::clone(&stop));
    let sign_ins = spawn_blocking(move || runtime.block_on(Box::pin(keep_signing_in(person, key, stopped))));
    let longest_request = Box::pin(import).await;
    let cpu = (server.total_cpu_time() + cpu_time_of_commands()).saturating_sub(cpu_before);
    stop.store(true, Ordering::Relaxed);
    let longest_sign_in_wait = sign_ins.await.expect("every sign-in succeeds");
    Figures { cpu, longest_request, longest_sign_in_wait }
}

fn declare_applications(postern: &mut Postern, count: usize) {
    let table = |number| {
        let url = format!("https://app-{number}.example.org/");
        format!(
            "[[apps]]\nname = 'App {number}'\nclient_id = 'app-{number}'\nurl = '{url}'\nredirect_uris = ['{url}']\npublic = true\nwho = 'everyone'\n"
        )
    };
    let path = postern.process.data_dir().join("postern.toml");
    std::fs::write(&path, (0..count).map(table).collect::<String>()).expect("a file");
    postern.process.set("POSTERN_CONFIG", &path.to_string_lossy());
}

fn on_one_core(postern: &Postern, args: &[&str]) -> Command {
    let command = postern.process.command(args);
    let mut pinned = Command::new("taskset");
    pinned.args(["--cpu-list", "0"]).arg(command.get_program()).args(args).current_dir(postern.process.data_dir());
    pinned.env_clear().envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
    pinned
}

async fn run_command(postern: &Postern, args: &[&str]) {
    let mut command = on_one_core(postern, args);
    let output = spawn_blocking(move || command.stdout(Stdio::null()).output()).await;
    let output = output.expect("a thread").expect("taskset is installed");
    assert!(output.status.success(), "{output:?}");
}

/// Returns the CPU time of all child processes that have ended.
fn cpu_time_of_commands() -> Duration {
    let usage = getrusage(UsageWho::RUSAGE_CHILDREN).expect("the usage");
    Duration::from_micros((usage.user_time() + usage.system_time()).num_microseconds().unsigned_abs())
}

/// Previews and imports a file of people, and returns the duration of the longest request.
async fn import_in_console(browser: &mut Browser, key: &mut Authenticator, file: &str) -> Duration {
    let mut longest = Duration::ZERO;
    let preview = timed(&mut longest, browser.post_form("/forms/admin/invitations/preview", &[("file", file)])).await;
    timed(&mut longest, browser.post(&preview, "/forms/admin/invitations/import", &[])).await;
    let url = timed(&mut longest, browser.answer_step_up(key)).await.location().expect("a redirect");

    let mut page = browser.get(&url).await;
    while !page.texts("progress").is_empty() {
        sleep(Duration::from_secs(2)).await;
        page = browser.get(&url).await;
    }
    assert!(browser.follow(page).await.text().contains("Invited: "));
    longest
}

/// Verifies a passkey again and again until `stop` is set, and returns the duration of the slowest request.
async fn keep_signing_in(mut browser: Browser, mut key: Authenticator, stop: Arc<AtomicBool>) -> Duration {
    const PATH: &str = "/security-keys/authentication";
    let (mut pause, mut longest) = (FIRST_PAUSE, Duration::ZERO);
    while !stop.load(Ordering::Relaxed) {
        let options = timed(&mut longest, browser.api_post(PATH, json!({}))).await.expect(200);
        let assertion = key.get(&options, &browser.origin, |_| {});
        timed(&mut longest, browser.api(Method::PUT, PATH, assertion)).await.expect(200);
        sleep(pause).await;
        pause = pause.mul_f64(PAUSE_GROWTH);
    }
    longest
}

async fn timed<T>(longest: &mut Duration, request: impl Future<Output = T>) -> T {
    let start = Instant::now();
    let response = request.await;
    *longest = start.elapsed().max(*longest);
    response
}
