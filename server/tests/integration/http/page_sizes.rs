//! How many bytes a browser receives for a page with everything that it loads, compressed where the portal compresses.
//! The table is a budget. Modules that a script loads later, such as the reader of QR codes, are not included.

use std::collections::BTreeSet;
use std::sync::Arc;

use postern_core::testing::MemoryStore;
use reqwest::{Method, Url};
use testkit::browser::{Answer, Browser};

use crate::http::wired::Wired;

/// Pages, and the maximum number of bytes for each.
const BUDGET: [(&str, usize); 6] = [
    ("/", 17_000),
    ("/totp", 20_000),
    ("/sign-in", 21_500),
    ("/quorum", 32_000),
    ("/vault", 56_500),
    ("/api/docs", 59_000),
];

#[tokio::test]
async fn no_page_weighs_more_than_its_budget() {
    let mut browser = Wired::over(Arc::new(MemoryStore::default()), false).await.browser().await;
    browser.open("/").await;
    let mut heavier = Vec::new();
    for (path, most) in BUDGET {
        let page = browser.open(path).await;
        let mut bytes = size(&browser, path).await;
        let mut loaded = BTreeSet::new();
        let named = loads(&page);
        let mut next = named.clone();
        while let Some(path) = next.pop() {
            if loaded.insert(path.clone()) {
                bytes += size(&browser, &path).await;
                let imports = imports(&browser.get(&path).await);
                assert!(imports.iter().all(|module| named.contains(module)), "{imports:?} make one more round trip");
                next.extend(imports);
            }
        }
        assert!(loaded.len() >= 2, "{path} has a style and an icon: {loaded:?}");
        if bytes > most {
            heavier.push((path, bytes, loaded.len()));
        }
    }
    assert_eq!(heavier, [], "pages, their bytes and files");
}

/// Their length would tell a token, character by character, to whoever chooses a part of their URL (BREACH).
#[tokio::test]
async fn pages_that_are_compressed_contain_no_submission_token() {
    let mut browser = Wired::over(Arc::new(MemoryStore::default()), false).await.browser().await;
    browser.open("/").await;
    let mut compressed = Vec::new();
    for (path, _) in BUDGET {
        let request = browser.request(Method::GET, path).header("accept-encoding", "gzip, br");
        if request.send().await.expect("an answer").headers().contains_key("content-encoding") {
            let page = browser.open(path).await;
            assert_eq!(page.attributes("[name=submission]", "value"), Vec::<String>::new(), "{path}");
            compressed.push(path);
        }
    }
    assert_eq!(compressed, ["/vault", "/api/docs"]);
}

/// Returns the files that the markup of a page names.
fn loads(page: &Answer) -> Vec<String> {
    let files = [("link[rel=stylesheet], link[rel=icon], link[rel=modulepreload]", "href"), ("script[src]", "src")];
    files.into_iter().flat_map(|(selector, name)| page.attributes(selector, name)).collect()
}

/// Returns the modules that a module imports at once.
fn imports(answer: &Answer) -> Vec<String> {
    if answer.header("content-type").is_none_or(|kind| !kind.starts_with("text/javascript")) {
        return Vec::new();
    }
    let here = Url::parse("http://localhost/").and_then(|root| root.join(&answer.path)).expect("a path");
    let lines = answer.body.lines().filter(|line| line.starts_with("import ") || line.starts_with("} from "));
    let named = lines.filter_map(|line| line.split('"').nth(1));
    named.map(|module| here.join(module).expect("a path").path().to_owned()).collect()
}

/// Returns the compressed size of a file.
async fn size(browser: &Browser, path: &str) -> usize {
    let request = browser.request(Method::GET, path).header("accept-encoding", "gzip, br");
    request.send().await.expect("an answer").bytes().await.expect("a body").len()
}
