//! Tests every kind of credential against every way of ending access. The expected results are read from the tables in
//! `docs/security/ending-access.md`.

mod contention;
mod credentials;
mod endings;

use std::collections::BTreeMap;

use strum::VariantArray as _;
use testkit::app::Backend;

use self::credentials::{CredentialKind, Credentials, row_heading};
use self::endings::Ending;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/security/ending-access.md");

/// Reads the page's tables, and returns for each credential and ending whether the credential still works. A row or a
/// column can name several of them, separated by semicolons. Panics if a cell says that a credential still works but
/// gives no reason.
fn documented_cells(page: &str) -> BTreeMap<(&str, &str), bool> {
    let mut cells = BTreeMap::new();
    for table in page.split("\n\n").filter(|block| block.starts_with("| Credential |")) {
        let rows: Vec<Vec<_>> =
            table.lines().map(|line| line.trim_matches('|').split('|').map(str::trim).collect()).collect();
        for row in &rows[2..] {
            for (&column, &cell) in rows[0].iter().zip(row).skip(1) {
                let works = cell != "ended";
                assert!(!works || page.contains(&format!("\n- {cell}: ")), "{cell} is not explained");
                for credential in row[0].split("; ") {
                    for ending in column.split("; ") {
                        cells.insert((credential, ending), works);
                    }
                }
            }
        }
    }
    cells
}

async fn assert_access_ends_as_documented(backend: fn() -> Backend) {
    let page = std::fs::read_to_string(PAGE).expect("the reference page");
    let mut documented = documented_cells(&page);

    // As a control, check that every credential works as long as access has not been ended, even after the other
    // credentials have been used.
    let mut untouched = Box::pin(Credentials::issue(backend())).await;
    for &kind in CredentialKind::VARIANTS {
        assert!(Box::pin(untouched.works(kind)).await, "{kind:?} does not work to begin with");
    }

    let mut differences = Vec::new();
    for &ending in Ending::VARIANTS {
        println!("{ending:?}");
        let mut credentials = Box::pin(Credentials::issue(backend())).await;
        Box::pin(ending.apply(&mut credentials)).await;

        for &kind in CredentialKind::VARIANTS {
            let works = Box::pin(credentials.works(kind)).await;
            if documented.remove(&(row_heading(kind), ending.column_heading())) != Some(works) {
                differences.push(format!("{kind:?} {} after {ending:?}", if works { "works" } else { "has ended" }));
            }
        }
    }
    assert!(differences.is_empty(), "not as documented: {differences:#?}");
    assert!(documented.is_empty(), "not tested: {documented:#?}");
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn access_ends_as_documented_in_the_embedded_store() {
        assert_access_ends_as_documented(|| Backend::Embedded).await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn access_ends_as_documented_in_redis() {
        assert_access_ends_as_documented(Backend::redis).await;
    }
}
