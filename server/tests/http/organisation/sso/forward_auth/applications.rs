//! Forward auth for a stored application while the store is unavailable.

use serde_json::json;
use testkit::app::Backend;

use crate::organisation::sso::forward_auth::flow::{ProxyFamily, auth_request, open, send};

#[tokio::test(flavor = "multi_thread")]
async fn outage_gives_503_for_a_stored_application_and_leaves_public_paths_of_the_file_open() {
    let (mut app, _rules) = open(Backend::redis(), &[]).await;
    let paths = json!([{ "path": "/public", "public": true }]);
    let notes = json!({ "name": "Notes", "hosts": ["notes.example.org"], "paths": paths });
    let notes = serde_json::from_value(notes).expect("settings");
    app.services().organisation.management.applications().register(&notes).await.expect("valid settings");
    app.redis().stop();

    app.advance(2);
    for (url, status) in [
        ("https://notes.example.org/", 503),
        ("https://notes.example.org/public", 503),
        ("https://wiki.example.org/public", 200),
    ] {
        let response = send(auth_request(&app, &app.browser(), ProxyFamily::Forwarded, "GET", url)).await;
        assert_eq!(response.status, status, "{url}");
    }
}
