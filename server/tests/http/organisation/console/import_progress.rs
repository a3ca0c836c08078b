//! An import that takes longer than its request.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use postern_admin::batches::BATCH_SIZE;
use postern_core::model::Timestamp;
use postern_core::port::{Commit, Store, StoreDecorator, StoreError, WriteOutcome};
use postern_identity::Settings;
use postern_testing::MemoryStore;
use testkit::browser::{Browser, TestResponse};
use testkit::portal::TestPortal;
use testkit::wait::until;
use tokio::sync::Semaphore;

use super::people::demo_console;

/// A store in which each batch of an import waits for a permit. It fails once the semaphore is closed.
struct SlowBatches {
    store: MemoryStore,
    is_slow: AtomicBool,
    permits: Semaphore,
}

impl StoreDecorator for SlowBatches {
    fn inner(&self) -> &dyn Store {
        &self.store
    }

    async fn commit(&self, commit: Commit, now: Timestamp) -> Result<WriteOutcome, StoreError> {
        if self.is_slow.load(Ordering::SeqCst) && commit.records.len() >= BATCH_SIZE {
            self.permits.acquire().await.map_err(|error| StoreError::Unavailable(error.to_string()))?.forget();
        }
        self.store.commit(commit, now).await
    }
}

pub fn reloads_itself(page: &TestResponse) -> bool {
    let has_script = page.attributes("script", "src").iter().any(|url| url.starts_with("/assets/reload."));
    has_script && page.body.contains(r#"<noscript><meta http-equiv="refresh" content="2""#)
}

/// An import of 80 entries whose second half is waiting for the store.
struct StalledImport {
    store: Arc<SlowBatches>,
    portal: TestPortal,
    browser: Browser,
    url: String,
}

impl StalledImport {
    async fn start(submit: impl AsyncFnOnce(&mut Browser) -> TestResponse) -> Self {
        let store = SlowBatches { store: MemoryStore::default(), is_slow: false.into(), permits: Semaphore::new(1) };
        let store = Arc::new(store);
        let (portal, mut browser) = demo_console(&store, Settings::default()).await;
        store.is_slow.store(true, Ordering::SeqCst);

        let url = submit(&mut browser).await.location().expect("a redirect");

        let page = browser.get(&url).await;
        assert_eq!(page.texts("label[for=progress]"), ["Saved: 40 of 80"], "{}", page.text());
        assert!(reloads_itself(&page), "{page:?}");
        Self { store, portal, browser, url }
    }

    async fn of_people() -> Self {
        let file = (0..80).map(|number| format!("p{number}@example.org")).collect::<Vec<_>>().join("\n");
        Self::start(async |browser| {
            let preview = browser.post_form("/forms/admin/invitations/preview", &[("file", &file)]).await;
            browser.post(&preview, "/forms/admin/invitations/import", &[]).await
        })
        .await
    }

    /// Returns the text that the browser shows once the page no longer reloads itself.
    async fn result(&mut self) -> String {
        until("the import ends", async || !reloads_itself(&self.browser.clone().get(&self.url).await)).await;
        let page = self.browser.get(&self.url).await;
        self.browser.follow(page).await.text()
    }
}

#[tokio::test]
async fn slow_import_of_people_shows_its_progress_and_then_its_summary() {
    let mut import = StalledImport::of_people().await;

    import.store.permits.add_permits(1);

    let text = import.result().await;
    assert!(text.contains("Invited: 80."), "{text}");
    let form = import.browser.get("/admin/people/import").await;
    assert!(form.attributes("main a", "href").contains(&import.url), "the form leads back to the result");
}

#[tokio::test]
async fn slow_import_of_tokens_says_how_far_it_got_when_the_store_fails() {
    let file = (0..80).map(|number| format!("TK{number:02},{number:040}")).collect::<Vec<_>>().join("\n");
    let fields = [("file", file.as_str()), ("password", "")];
    let submit = async |browser: &mut Browser| browser.post_form("/forms/admin/hardware-tokens/import", &fields).await;
    let mut import = StalledImport::start(submit).await;

    import.store.permits.close();

    let text = import.result().await;
    assert!(text.contains("stopped at TK40") && text.contains("Done: TK00, TK01"), "{text}");
}

#[tokio::test]
async fn page_stops_showing_progress_when_the_instance_of_the_import_falls_silent() {
    let mut import = StalledImport::of_people().await;
    // Another instance has the same store. Its clock is a minute later, so the last report looks old to it.
    let other = TestPortal::new(import.store.clone(), true).await;
    other.clock.advance(Duration::from_mins(1));
    let mut browser = other.browser().await;
    browser.cookies.clone_from(&import.browser.cookies);

    let page = browser.get(&import.url).await;

    assert!(page.text().contains("import the same file again") && !reloads_itself(&page), "{page:?}");
    assert!(page.text().contains("at least 40 of 80"), "{page:?}");
    assert!(reloads_itself(&import.browser.get(&import.url).await));
    drop(import.portal);
}
