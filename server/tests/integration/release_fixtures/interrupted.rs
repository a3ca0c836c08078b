//! An upgrade that is killed at any moment finishes at the next run, with the same result.

use std::io::{BufRead as _, BufReader};
use std::process::Stdio;
use std::time::{Duration, Instant};

use super::contents::Contents;
use super::fixture::{Fixture, StoreKind};
use super::installation::Installation;

const KILLS: u32 = 5;

/// Divides the time that an upgrade takes into equal parts, and kills one upgrade at a random moment in each.
pub async fn verify_kills(version: u32, store: StoreKind) {
    let fixture = Fixture::of(version, store);
    let portal = Installation::with_store(&fixture, store).await;
    let mut duration = upgrade(&portal, Duration::MAX).await.expect("a whole upgrade");
    let expected = Contents::decrypted(&portal).await;

    let mut random = fastrand::Rng::with_seed(version.into());
    for part in 0..KILLS {
        let fraction = (f64::from(part) + random.f64()) / f64::from(KILLS);
        let portal = loop {
            let portal = Installation::with_store(&fixture, store).await;
            // An upgrade that ends before its moment was faster than the one that was measured. It does not count.
            match upgrade(&portal, duration.mul_f64(fraction)).await {
                Some(shorter) => duration = shorter,
                None => break portal,
            }
        };

        portal.run(&["upgrade"]);

        Contents::decrypted(&portal)
            .await
            .assert_same_as(&expected, &format!("killed at {fraction:.2} of {duration:?}"));
    }
}

/// Runs an upgrade, and kills it once it has worked for `limit`. Returns how long it took, or `None` if it was killed.
async fn upgrade(portal: &Installation, limit: Duration) -> Option<Duration> {
    let mut command = portal.process.command(&["upgrade"]);
    let mut child = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("the binary is built");
    let mut log = BufReader::new(child.stderr.take().expect("piped output")).lines().map_while(Result::ok);
    let preamble: Vec<_> = log.by_ref().take_while(|line| !line.contains("upgrading the store")).collect();
    let start = Instant::now();

    let rest = tokio::time::timeout(limit, tokio::task::spawn_blocking(move || log.collect::<Vec<_>>())).await;
    let duration = start.elapsed().min(limit);
    if rest.is_err() {
        child.kill().expect("a child process");
    }

    let status = child.wait().expect("an exit status");
    let is_killed = rest.is_err() && status.code().is_none();
    assert!(status.success() || is_killed, "{status}: {preamble:#?} {rest:#?}");
    status.success().then_some(duration)
}
