//! The daily limits on what is written to vaults.

use std::time::Duration;

use postern_vault::VaultRefusal;

use crate::harness::vaults::{entries, user};
use crate::harness::{ResultExt, TestApp, network};

const DAY: Duration = Duration::from_hours(24);

/// Adds `count` entries that each use 4,352 bytes of quota.
async fn add(app: &TestApp, hash: &str, last: u8, count: usize) -> Result<(), VaultRefusal> {
    let blobs = blobs(count);
    let texts: Vec<&str> = blobs.iter().map(String::as_str).collect();
    app.vaults.add(&user(hash), network(last), entries(&texts), true).await.or_refusal().map(drop)
}

fn blobs(count: usize) -> Vec<String> {
    (0..count).map(|number| format!("{number:04}{}", "x".repeat(4_092))).collect()
}

/// Adds vaults of 4.15 MiB until one is rejected, which must be the fourth or fifth.
async fn exhaust_limit(app: &TestApp) -> VaultRefusal {
    for hash in ["a", "b", "c"] {
        add(app, hash, 1, 1_000).await.expect("within the budget");
    }
    for hash in ["d", "e"] {
        if let Err(refusal) = add(app, hash, 1, 1_000).await {
            return refusal;
        }
    }
    panic!("20 MiB were taken in");
}

#[tokio::test]
async fn entry_can_be_edited_but_not_enlarged_once_the_daily_limit_on_new_data_is_reached() {
    let app = TestApp::open().await;
    app.add_entries("small", &["0", "1"]).await;
    let refusal = exhaust_limit(&app).await;
    assert_eq!(app.replace_entry("small", "0", &"y".repeat(4_096), None).await, Err(refusal));
    assert_eq!(app.replace_entry("small", "0", "zero", None).await, Ok("zero".to_owned()));
}

#[tokio::test]
async fn edits_count_against_the_network_and_then_against_the_vault() {
    let app = TestApp::open().await;
    add(&app, "a", 1, 15).await.expect("within the budget");
    app.add_entries("a", &["0"]).await;
    app.add_entries("neighbour", &["0"]).await;

    // Each edit writes 60 KiB, so 17 MiB are about 290 edits.
    let edit = async |number: usize| app.replace_entry("a", &number.to_string(), &(number + 1).to_string(), None).await;
    let mut edits = 0;
    while edits < 1_000 && edit(edits).await.is_ok() {
        edits += 1;
    }

    assert!((190..400).contains(&edits), "{edits} edits");
    assert_eq!(app.replace_entry("neighbour", "0", "1", None).await, Ok("1".to_owned()));
    app.advance(DAY);
    assert!(edit(edits).await.is_ok());
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn one_network_can_add_at_most_16_mib_to_vaults_per_day() {
        let app = TestApp::open().await;
        let refusal = VaultRefusal::GrowthLimitExceeded { until: app.now() + DAY };

        assert_eq!(exhaust_limit(&app).await, refusal);
        assert_eq!(add(&app, "small", 1, 1).await, Err(refusal.clone()), "however little it is");
        assert_eq!(add(&app, "a", 1, 1_000).await, Ok(()), "existing entries are not growth");

        let all = blobs(1_000);
        app.remove_entries("a", &all.iter().map(String::as_str).collect::<Vec<_>>()).await;
        assert_eq!(add(&app, "b", 1, 1_000).await, Ok(()));
        assert_eq!(add(&app, "small", 1, 1).await, Err(refusal), "removal does not refund growth");
        assert_eq!(add(&app, "elsewhere", 2, 1_000).await, Ok(()), "others are not limited");

        app.advance(DAY);
        assert_eq!(add(&app, "small", 1, 1_000).await, Ok(()));
    }
}
