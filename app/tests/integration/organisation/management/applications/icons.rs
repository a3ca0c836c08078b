//! The uploaded icons of applications.

use std::sync::Arc;

use postern_applications::{IconImage, InvalidIcon, tables};
use postern_management::ManagementRefusal;
use postern_testing::MemoryStore;
use serde_json::json;

use super::setup::{add, audited, change_wiki, portal};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ResultExt, TestApp};

/// Returns the header of a PNG image, padded to the largest size that is allowed.
fn png() -> Vec<u8> {
    let mut content = b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR\0\0\0\x40\0\0\0\x40".to_vec();
    content.resize(IconImage::MAX_KIB * 1024, 0xff);
    content
}

/// Gives the wiki an icon, and returns its id.
async fn upload(app: &TestApp) -> String {
    app.portal.organisation.management.applications().set_icon("Wiki", Some(png())).await.done();
    app.portal.applications.last_known().icon_id("Wiki").expect("an icon").to_owned()
}

async fn is_served(app: &TestApp, icon_id: &str) -> bool {
    let image = app.portal.applications.load_icon(icon_id).await.expect("a store");
    image.map(IconImage::into_content) == Some(png())
}

async fn is_stored(app: &TestApp, application: &str) -> bool {
    app.portal.backend.records.load(&tables::icon(application), app.now()).await.expect("a store").is_some()
}

#[tokio::test]
async fn each_upload_is_audited_and_served_under_a_new_id_by_every_instance() {
    let app = portal().await;
    add(&app, json!({})).await.done();
    let first = upload(&app).await;
    let other = app.second_instance().await;

    let second = upload(&app).await;

    assert!(is_served(&other, &second).await);
    assert!(!is_served(&other, &first).await);
    assert_eq!(audited(&app, "application.changed").await.len(), 2);
}

#[tokio::test]
async fn icon_survives_a_refused_upload_a_new_name_and_a_restore() {
    let app = portal().await;
    add(&app, json!({})).await.done();
    let icon_id = upload(&app).await;

    let refusal =
        app.portal.organisation.management.applications().set_icon("Wiki", Some(b"<svg/>".to_vec())).await.refusal();
    assert_eq!(refusal, ManagementRefusal::InvalidIcon(InvalidIcon::Format));
    change_wiki(&app, json!({ "name": "Handbook" })).await.done();

    let store = Arc::new(MemoryStore::default());
    restore_over(&*store, &back_up(&app.portal, app.now()).await, app.now()).await.expect("a restore");
    let restored = app.over(store).await;

    assert_eq!(restored.portal.applications.last_known().icon_id("Handbook"), Some(icon_id.as_str()));
    assert!(is_served(&restored, &icon_id).await);
}

#[tokio::test]
async fn removing_the_icon_or_its_application_deletes_the_image() {
    let app = portal().await;
    let id = add(&app, json!({})).await.done().id;

    upload(&app).await;
    app.portal.organisation.management.applications().set_icon("Wiki", None).await.done();
    assert_eq!(app.portal.applications.last_known().icon_id("Wiki"), None);
    assert!(!is_stored(&app, &id).await);

    upload(&app).await;
    assert!(is_stored(&app, &id).await);
    app.portal.organisation.management.applications().remove("Wiki").await.done();
    assert!(!is_stored(&app, &id).await);
}

#[tokio::test]
async fn known_icon_takes_one_store_call() {
    let app = portal().await;
    add(&app, json!({})).await.done();
    let icon_id = upload(&app).await;
    let before = app.store.calls();

    assert!(is_served(&app, &icon_id).await);

    assert_eq!(app.store.calls() - before, 1);
}
