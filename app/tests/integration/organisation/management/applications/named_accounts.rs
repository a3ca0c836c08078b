//! A stored access rule that names a person admits that person's account, and not whoever has their email address
//! later.

use postern_management::ManagementRefusal;
use serde_json::json;

use super::setup::{ADMITTED, CAROL, NOT_LISTED, WIKI, add, change_wiki, fields, member, open, portal};
use crate::harness::ResultExt;
use crate::harness::accounts::{BOB, HOUR};

#[tokio::test]
async fn next_owner_of_an_address_inherits_nothing() {
    const ADMIN: &str = "https://wiki.example.org/admin";
    let app = portal().await;
    let carol = member(&app, CAROL, &[]).await;
    add(&app, json!({ "who": [CAROL] })).await.done();
    change_wiki(&app, json!({ "paths": [{ "path": "/admin", "who": [CAROL] }] })).await.done();
    assert_eq!([open(&carol, WIKI).await, open(&carol, ADMIN).await], [ADMITTED; 2]);

    app.portal.admin.accounts().delete(&CAROL).await.done();
    app.advance(HOUR);
    let successor = member(&app, CAROL, &[]).await;

    assert_eq!([open(&successor, WIKI).await, open(&successor, ADMIN).await], [NOT_LISTED; 2]);
}

#[tokio::test]
async fn address_without_an_account_is_refused() {
    let refusal = add(&portal().await, json!({ "who": [CAROL] })).await.refusal();

    assert_eq!(refusal, ManagementRefusal::UnknownAddress(CAROL.to_owned()));
}

#[tokio::test]
async fn list_loads_the_named_accounts_of_all_applications_together() {
    let app = portal().await;
    let applications = app.portal.organisation.management.applications();

    let mut calls = Vec::new();
    for (host, address) in [("a.example.org", BOB), ("b.example.org", CAROL)] {
        member(&app, address, &[]).await;
        applications.register(&fields(json!({ "name": host, "hosts": [host], "who": [address] }))).await.done();

        let before = app.store.calls();
        let views = applications.list().await.done();
        calls.push(app.store.calls() - before);

        let view = views.iter().find(|view| view.name == host).expect("the application");
        assert_eq!(view.addresses.values().collect::<Vec<_>>(), [address]);
    }

    assert_eq!(calls[0], calls[1]);
}
