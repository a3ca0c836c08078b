//! Page weight budgets: the transfer size of each page and its subresources. Lazily loaded modules, such as the QR code
//! decoder, are excluded.

use std::collections::BTreeSet;
use std::sync::Arc;

use brotli::enc::BrotliEncoderParams;
use postern_testing::MemoryStore;
use reqwest::Method;
use testkit::browser::{Browser, TestResponse};
use testkit::portal::TestPortal;

/// Pages, and the maximum number of bytes for each.
const BUDGET: [(&str, usize); 7] = [
    ("/", 21_500),
    ("/totp", 23_300),
    ("/sign-in", 20_000),
    ("/quorum/split", 42_700),
    ("/vault", 29_800),
    ("/api/docs", 27_000),
    ("/api/docs/applications", 38_000),
];

#[tokio::test]
async fn no_page_exceeds_its_size_budget() {
    let mut browser = TestPortal::new(Arc::new(MemoryStore::default()), false).await.browser().await;
    browser.open("/").await;

    let mut over_budget = Vec::new();
    for (path, limit) in BUDGET {
        let page = browser.open(path).await;
        let mut bytes = size(&browser, path).await;
        let mut loaded = BTreeSet::new();
        let referenced = subresources(&page);
        let mut next = referenced.clone();

        while let Some(path) = next.pop() {
            if loaded.insert(path.clone()) {
                bytes += size(&browser, &path).await;
                let imports = browser.get(&path).await.static_imports();
                assert!(
                    imports.iter().all(|module| referenced.contains(module)),
                    "{imports:?} make one more round trip"
                );
                next.extend(imports);
            }
        }

        assert!(loaded.len() >= 2, "{path} has a style and an icon: {loaded:?}");

        if bytes > limit {
            over_budget.push((path, bytes, loaded.len()));
        }
    }

    assert_eq!(over_budget, [], "pages, their bytes and files");
}

/// Compressing a page that contains a secret token would enable a BREACH attack.
#[tokio::test]
async fn compressed_pages_contain_no_submission_token() {
    let mut browser = TestPortal::new(Arc::new(MemoryStore::default()), false).await.browser().await;
    browser.open("/").await;

    let mut compressed = Vec::new();
    for (path, _) in BUDGET {
        let request = browser.request(Method::GET, path).header("accept-encoding", "gzip, br");
        if request.send().await.expect("a response").headers().contains_key("content-encoding") {
            let page = browser.open(path).await;
            assert_eq!(page.attributes("[name=submission]", "value"), Vec::<String>::new(), "{path}");
            compressed.push(path);
        }
    }

    assert_eq!(compressed, ["/vault", "/api/docs", "/api/docs/applications"]);
}

/// Returns the URLs of the page's stylesheets, icons and scripts.
fn subresources(page: &TestResponse) -> Vec<String> {
    let files = [("link[rel=stylesheet], link[rel=icon], link[rel=modulepreload]", "href"), ("script[src]", "src")];
    files.into_iter().flat_map(|(selector, name)| page.attributes(selector, name)).collect()
}

/// Returns the number of bytes that a release build transfers for a file.
async fn size(browser: &Browser, path: &str) -> usize {
    let request = browser.request(Method::GET, path).header("accept-encoding", "gzip, br");
    let response = request.send().await.expect("a response");
    let is_brotli = response.headers().get("content-encoding").is_some_and(|encoding| encoding == "br");
    let body = response.bytes().await.expect("a body");
    if !is_brotli {
        return body.len();
    }

    // Debug builds compress assets at the lowest quality.
    let mut content = brotli::Decompressor::new(&body[..], 4096);
    let best = BrotliEncoderParams { quality: 11, ..Default::default() };
    brotli::BrotliCompress(&mut content, &mut std::io::sink(), &best).expect("valid brotli")
}
