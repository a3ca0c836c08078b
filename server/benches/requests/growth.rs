//! Shows whether requests get more expensive as an account ages, or as applications are added.

use std::path::Path;
use std::time::Duration;

use axum::body::Bytes;
use http::Request;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use testkit::browser::Browser;
use testkit::process::Process;
use testkit::wait::until;

use crate::deployment::{Deployment, Setup, StoreKind};
use crate::in_process::InProcessPortal;
use crate::load::{Connection, Measurement};
use crate::oidc::{Application, REDIRECT_URI, SCOPES_WITH_REFRESH};
use crate::{CONNECTIONS, ROUNDS, gate};

pub const STORED_APPLICATIONS: usize = 500;

const NEW_ACCOUNT: &str = "new@example.org";
const OLD_ACCOUNT: &str = "old@example.org";
const EARLIER_SIGN_INS: u32 = 50;
/// The applications of the benchmark. Each earlier sign-in leaves an OpenID Connect grant for each of them.
pub const CLIENT_IDS: [&str; 2] = ["wiki", "chat"];
/// Longer than the idle timeout of a session, and than the rate limits on emails and authorization codes.
const SIGN_IN_INTERVAL: Duration = Duration::from_hours(2);
const REFRESHES: u32 = 100;

/// Prints rows that compare a new account with an old account, which has expired sign-ins from many browsers and the
/// grants that those left.
pub async fn measure_history(store: StoreKind) {
    let mut setup = Setup::new(store).await;
    gate::configure_with_rules(&mut setup.process);
    configure_applications(&mut setup.process);
    let live_grants = write_history(&setup).await;
    let backup_dir = setup.process.data_dir().join("backups");
    if store == StoreKind::Embedded {
        setup.process.set("POSTERN_BACKUP_DIR", &backup_dir.to_string_lossy());
    }
    let portal = setup.start(1).await;
    let new = Account::sign_in(&portal, NEW_ACCOUNT).await;
    let old = Account::sign_in(&portal, OLD_ACCOUNT).await;
    let title = |request: &str| format!("{request}, {store}, {live_grants} grants");
    compare_cpu(&title("GET /api/v1/forward-auth"), [(&portal, &new.gate), (&portal, &old.gate)]).await;
    compare_cpu(&title("GET /oidc/userinfo"), [(&portal, &new.userinfo), (&portal, &old.userinfo)]).await;
    if store == StoreKind::Embedded {
        let new_kb = new.journal_kb_per_refresh(&portal, &backup_dir).await;
        let old_kb = old.journal_kb_per_refresh(&portal, &backup_dir).await;
        println!("| {} | {new_kb:.1} kB | {old_kb:.1} kB | {:.2} |", title("Journal per refresh"), old_kb / new_kb);
    }
}

/// Prints a row with the speed of forward auth when the store has one application, and when it has
/// [`STORED_APPLICATIONS`].
pub async fn measure_applications(store: StoreKind) {
    let (one, request_to_one) = start_with_applications(store, 1).await;
    let (many, request_to_many) = start_with_applications(store, STORED_APPLICATIONS).await;
    let title = format!("GET /api/v1/forward-auth, {store}");
    compare_cpu(&title, [(&one, &request_to_one), (&many, &request_to_many)]).await;
}

/// Repeats two requests in alternating rounds, and prints their CPU times and the ratio of the second to the first.
async fn compare_cpu(title: &str, cases: [(&Deployment, &Request<Bytes>); 2]) {
    let mut results = [Vec::new(), Vec::new()];
    for _ in 0..=ROUNDS {
        for ((portal, request), rounds) in cases.into_iter().zip(&mut results) {
            rounds.push(portal.server.run_load(vec![vec![request.clone(); 500]; CONNECTIONS], CONNECTIONS).await);
            // Check that the request succeeds, because the load generator would also accept a 401.
            assert_eq!(Connection::open(portal.process.address).await.send(request.clone()).await.status(), 200);
        }
    }
    let [first, second] = results.map(|rounds| Measurement::median(&rounds[1..]).cpu);
    println!("| {title} | {first:.0} µs | {second:.0} µs | {:.2} |", second / first);
}

/// Starts a portal with `count` stored applications. Returns it with a forward-auth request for the last one.
async fn start_with_applications(store: StoreKind, count: usize) -> (Deployment, Request<Bytes>) {
    let mut setup = Setup::new(store).await;
    gate::configure(&mut setup.process);
    let portal = setup.start(1).await;
    let postern = &portal.process;
    // A sign-in shows that the server has started completely, which the commands need.
    let mut browser = gate::sign_in(postern, &portal.mail, NEW_ACCOUNT).await;
    let other_hosts = (1..count).map(|number| format!("app-{number}.example.org"));
    for host in other_hosts.chain([gate::PROTECTED_HOST.to_owned()]) {
        let mut command =
            postern.command(&["apps", "add", &host, "--who", "everyone", "--host", &host, "--level", "1"]);
        let output = command.output().expect("the binary is built");
        assert!(output.status.success(), "{output:?}");
    }
    until("forward auth knows the host", async || gate::check_without_cookie(postern).await.location().is_some()).await;
    let request = gate::forward_auth_request(postern, &mut browser).await;
    (portal, request)
}

pub fn configure_applications(postern: &mut Process) {
    let table = |id: &str| {
        format!(
            "[[apps]]\nname = '{id}'\nclient_id = '{id}'\nredirect_uris = ['{REDIRECT_URI}']\npublic = true\nlevel = 1\nwho = 'everyone'\n"
        )
    };
    let path = postern.data_dir().join("postern.toml");
    std::fs::write(&path, CLIENT_IDS.map(table).concat()).expect("written");
    postern.set("POSTERN_CONFIG", &path.to_string_lossy());
}

fn application(client_id: &str) -> Application {
    Application { portal_host: gate::PORTAL_HOST.to_owned(), client_id: client_id.to_owned() }
}

/// Makes the earlier sign-ins of the old account, and returns how many of their grants still work.
async fn write_history(setup: &Setup) -> usize {
    let Setup { process, mail, .. } = setup;
    let portal = InProcessPortal::start(setup, SystemClock.now() - SIGN_IN_INTERVAL * (EARLIER_SIGN_INS + 1)).await;

    let mut connection = Connection::open(process.address).await;
    let mut refreshes = Vec::new();
    for _ in 0..EARLIER_SIGN_INS {
        let mut browser = gate::sign_in(process, mail, OLD_ACCOUNT).await;
        for application in CLIENT_IDS.map(application) {
            let tokens = authorize(&application, &mut browser, &mut connection).await;
            refreshes.push(application.refresh_request(&tokens));
        }
        portal.clock.advance(SIGN_IN_INTERVAL);
    }
    let mut live_grants = 0;
    for request in refreshes {
        live_grants += usize::from(connection.send(request).await.status().is_success());
    }
    drop(connection);
    portal.stop().await;
    live_grants
}

/// Signs a browser in to an application, and returns the token response.
async fn authorize(application: &Application, browser: &mut Browser, connection: &mut Connection) -> Bytes {
    let mut location = application.authorization_path(SCOPES_WITH_REFRESH);
    while location.starts_with('/') {
        location = browser.get(&location).await.location().expect("a redirect");
    }
    application.redeem(connection, &location).await
}

/// An account in a browser that has just signed in.
struct Account {
    gate: Request<Bytes>,
    userinfo: Request<Bytes>,
    application: Application,
    token_response: Bytes,
}

impl Account {
    async fn sign_in(Deployment { process, mail, .. }: &Deployment, address: &str) -> Self {
        let mut browser = gate::sign_in(process, mail, address).await;
        let gate = gate::forward_auth_request(process, &mut browser).await;
        let application = application(CLIENT_IDS[0]);
        let token_response = authorize(&application, &mut browser, &mut Connection::open(process.address).await).await;
        Self { gate, userinfo: application.userinfo_request(&token_response), application, token_response }
    }

    /// Returns the mean growth of the backup journal per refresh, in kilobytes. It takes the mean of many refreshes,
    /// because a background thread writes the journal and may lag one refresh behind.
    async fn journal_kb_per_refresh(self, portal: &Deployment, backup_dir: &Path) -> f64 {
        let mut connection = Connection::open(portal.process.address).await;
        let mut token_response = self.token_response;
        let bytes_before = journal_bytes(backup_dir);
        for _ in 0..REFRESHES {
            let response = connection.send(self.application.refresh_request(&token_response)).await;
            assert_eq!(response.status(), 200, "{response:?}");
            token_response = response.into_body();
        }
        let bytes = u32::try_from(journal_bytes(backup_dir) - bytes_before).expect("less than 4 GB");
        f64::from(bytes) / f64::from(REFRESHES) / 1e3
    }
}

fn journal_bytes(backup_dir: &Path) -> u64 {
    let paths = std::fs::read_dir(backup_dir).expect("a directory").map(|entry| entry.expect("an entry").path());
    let journals = paths.filter(|path| path.extension().is_some_and(|extension| extension == "journal"));
    journals.map(|path| std::fs::metadata(path).expect("a file").len()).sum()
}
