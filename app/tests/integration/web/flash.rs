//! Flash messages: short-lived, and scoped to a session and page.

use std::time::Duration;

use postern_core::engine::KIB;

use crate::harness::{TestApp, Visitor};

async fn put_flash(visitor: &Visitor, page: &str, note: &str) {
    visitor.app.portal.notes.put(&visitor.context, page, &note).await.expect("a store");
}

async fn read_flash(visitor: &Visitor, page: &str) -> Option<String> {
    visitor.app.portal.notes.get(&visitor.context, page).await.expect("a store")
}

#[tokio::test]
async fn oversized_record_is_not_written() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    put_flash(&ada, "/totp", "done").await;
    let rejected = app.portal.notes.put(&ada.context, "/totp", &"x".repeat(48 * KIB + 1)).await;
    assert!(matches!(rejected, Err(postern_core::engine::InternalError::TooLarge { .. })), "{rejected:?}");
    assert_eq!(read_flash(&ada, "/totp").await.as_deref(), Some("done"));
}

#[tokio::test]
async fn flash_message_is_scoped_to_page_and_session() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let eve = app.visitor().await;
    put_flash(&ada, "/totp", "done").await;
    assert_eq!(read_flash(&ada, "/email-code").await, None);
    assert_eq!(read_flash(&eve, "/totp").await, None);
    assert_eq!(read_flash(&ada, "/totp").await.as_deref(), Some("done"));
}

#[tokio::test]
async fn flash_message_replaces_unread_one_and_expires() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    put_flash(&ada, "/", "first").await;
    put_flash(&ada, "/", "second").await;
    assert_eq!(read_flash(&ada, "/").await.as_deref(), Some("second"));
    put_flash(&ada, "/", "third").await;
    app.advance(Duration::from_mins(10));
    assert_eq!(read_flash(&ada, "/").await, None);
}

#[tokio::test]
async fn flash_message_is_encrypted_in_store() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    put_flash(&ada, "/", "a word for Ada alone").await;
    assert!(!app.store.contains_bytes(b"Ada alone"));
    assert!(app.store.contains_bytes(b"note/"), "the record should exist");
}
