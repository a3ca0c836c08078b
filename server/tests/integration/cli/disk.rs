//! Commands when the disk of the embedded store is full, or its file is damaged.

use testkit::commands::{ADA, Postern};

use crate::cli::backup::{back_up, restore};

const PAGE_BYTES: usize = 4096;

/// Sets the running portal's soft file size limit. At zero, all its writes fail.
#[cfg(target_os = "linux")]
pub fn limit_file_size(postern: &Postern, limit: &str) {
    let args = [format!("--pid={}", postern.process.pid()), format!("--fsize={limit}:")];
    assert!(std::process::Command::new("prlimit").args(args).status().expect("util-linux is installed").success());
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn portal_with_a_full_disk_is_backed_up_and_recovers() {
    let postern = Postern::embedded().await.with_account().await.running();

    limit_file_size(&postern, "0");
    let error = postern.accounts(&["end-sessions", ADA]).expect_err("nothing can be written");
    assert!(error.contains("read-only until its disk accepts writes"), "{error}");
    let (status, output) = restore(&Postern::without_store(), &back_up(&postern), &["--check"]);
    assert!(status == 0 && output.contains("Accounts: 1."), "{output}");
    assert_eq!(postern.json(&["list"])[0]["sessions"], 1);

    limit_file_size(&postern, "unlimited");
    testkit::wait::block_until(|| postern.accounts(&["end-sessions", ADA]).is_ok());
    assert_eq!(postern.json(&["list"])[0]["sessions"], 0);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn damaged_file_is_reported_with_the_command_that_repairs_it() {
        let postern = Postern::embedded().await.with_account().await;
        let backup = back_up(&postern);
        let path = postern.process.data_dir().join("postern.redb");
        let original = std::fs::read(&path).expect("a file");
        let truncated = [100, original.len() / 2].map(|len| original[..len].to_vec());
        let used_pages = original.chunks(PAGE_BYTES).enumerate().filter(|(_, page)| page[0] != 0);

        let overwritten = used_pages.map(|(number, _)| {
            let mut damaged = original.clone();
            // Leave the page's type intact, so that redb trusts the rest of the page.
            damaged[number * PAGE_BYTES..][2..PAGE_BYTES].fill(0xee);
            damaged
        });
        let mut reported = 0;
        for damaged in truncated.into_iter().chain(overwritten) {
            std::fs::write(&path, &damaged).expect("a file");
            let (status, output) = postern.run(&["accounts", "end-sessions", ADA], &[], &[]);
            assert!(!output.contains("panicked"), "{output}");
            if status != 0 {
                assert!(status == 1 && output.contains(" restore --replace"), "{output}");
                std::fs::write(&path, &damaged).expect("a file");
                let (status, output) = restore(&postern, &backup, &["--replace", "--partial"]);
                assert!(status == 0 && output.contains("Restored.") && !output.contains("panicked"), "{output}");
                reported += 1;
            }
        }

        assert!(reported > 4, "{reported}");
    }
}
