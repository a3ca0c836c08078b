//! Backing up vaults, which can consist of several records.

use std::collections::BTreeSet;

use postern_backup::LostPages;
use postern_core::port::Store as _;
use postern_vault::VaultRepository;

use crate::harness::TestApp;
use crate::harness::restore::back_up;

/// Gives Ada a vault that spans several pages, and returns its entries.
async fn fill_vault(app: &TestApp) -> Vec<String> {
    let texts: Vec<_> = (10..60).map(|number| format!("{}{number}", "a".repeat(4_000))).collect();
    app.add_entries("ada", &texts.iter().map(String::as_str).collect::<Vec<_>>()).await;
    texts
}

#[tokio::test]
async fn missing_vault_record_is_detected_and_repaired_from_an_earlier_backup() {
    let app = TestApp::open().await;
    let sealer = app.portal.backups.backup_sealer();
    fill_vault(&app).await;
    let earlier = back_up(&app.portal, app.now()).await;
    let page = earlier.values.iter().find(|value| value.key.name().starts_with("vault/")).expect("a page").clone();
    app.store.remove(&page.key, app.now()).await.expect("a store");

    let mut backup = back_up(&app.portal, app.now()).await;
    let mut lost = LostPages::new(sealer.clone(), VaultRepository::page_keys);
    lost.add(&backup.values);
    backup.values.extend(lost.placeholders());

    let damaged = backup.damaged_keys(&sealer);
    assert_eq!(damaged, BTreeSet::from([page.key.clone()]));
    assert_eq!(backup.repair_from(&earlier, &damaged, &sealer), damaged);
    assert!(backup.values.contains(&page));
}
