//! On-disk corruption of the embedded store.

use std::panic::{AssertUnwindSafe, catch_unwind};

use fastrand::Rng;
use postern::store::EmbeddedStore;
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, Store as _, Write};

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);

#[tokio::test]
async fn slow_store_with_a_flipped_bit_fails_without_a_crash() {
    let folder = tempfile::tempdir().expect("a folder");
    let path = folder.path().join("postern.redb");
    let write = |name: u32| Write::new(Key::new("slot", name), Expect::Anything, vec![7; 400], None);
    let store = EmbeddedStore::open(folder.path()).expect("a store");
    for name in 0..100 {
        store.write(write(name), NOW).await.expect("the store responds");
    }
    drop(store);
    let original = std::fs::read(&path).expect("a file");
    let used: Vec<_> = (0..original.len()).filter(|at| original[*at] != 0).collect();
    let (mut rng, mut refused) = (Rng::with_seed(7), 0);
    for _ in 0..300 {
        let (mut changed, at) = (original.clone(), used[rng.usize(..used.len())]);
        changed[at] ^= 1 << rng.u8(..8);
        std::fs::write(&path, changed).expect("a file");
        let opened = catch_unwind(AssertUnwindSafe(|| EmbeddedStore::open(folder.path())));
        let Ok(store) = opened.unwrap_or_else(|_| panic!("byte {at} ends the process")) else {
            refused += 1;
            continue;
        };
        for name in 0..100 {
            // The load may fail, or return a changed value that decryption would reject.
            let _ = store.load(&Key::new("slot", name), NOW).await;
        }
    }
    assert!(refused > 0, "some corruption is detected");
}
