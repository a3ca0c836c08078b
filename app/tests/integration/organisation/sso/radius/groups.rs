//! The groups in an Access-Accept.

use postern_applications::{SentGroup, SentGroups};
use postern_testing::radius::{CLASS, FILTER_ID, Message};
use serde_json::{Value, json};

use super::setup::{Client, Outcome, STEP};
use crate::harness::accounts::with_totp;
use crate::harness::{ADA, Phone, ResultExt, TestApp};

async fn firewall_and_ada(groups: &[String], settings: Value) -> (Client, Phone) {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    for group in groups {
        app.portal.organisation.management.groups().add_member(&ADA, &group.parse().expect("a name")).await.done();
    }
    (Client::add(&app, "Firewall", "192.0.2.1", settings).await, phone)
}

/// Returns the values of Class and those of Filter-Id, each separated by spaces.
fn groups(response: &Message) -> [String; 2] {
    [CLASS, FILTER_ID].map(|kind| String::from_utf8(response.values(kind).join(&b' ')).expect("UTF-8"))
}

#[tokio::test]
async fn accept_and_its_repetition_have_groups_only_in_the_chosen_attribute() {
    let (client, phone) = firewall_and_ada(&["staff".into(), "vpn-admins".into()], json!({})).await;

    for (change, expected) in [
        (json!({}), ["", ""]),
        (json!({ "radius_groups": "class" }), ["staff vpn-admins", ""]),
        (json!({ "send_groups": ["*="] }), ["", ""]),
        (json!({ "radius_groups": "filter-id", "send_groups": ["vpn-admins=admins"] }), ["", "admins"]),
        (json!({ "radius_groups": "" }), ["", ""]),
    ] {
        let fields = serde_json::from_value(change.clone()).expect("settings");
        client.app.portal.organisation.management.applications().change(&client.id, &fields).await.done();
        client.app.advance(STEP);

        let request = client.right_request(&phone).signed(&client.secret);
        for _ in 0..2 {
            let response = client.exchange(&request).await.expect("a response");
            assert_eq!(Outcome::of(Some(&response)), Outcome::Accept);
            assert_eq!(groups(&response), expected, "{change}");
        }
    }
}

#[tokio::test]
async fn longest_list_fits_into_a_packet() {
    let width = SentGroup::MAX_NAME_LEN;
    let list: Vec<_> = (0..SentGroups::MAX_ENTRIES).map(|number| format!("*={number:0width$}")).collect();
    let settings = json!({ "who": ["group:staff"], "send_groups": list, "radius_groups": "class" });
    let (client, phone) = firewall_and_ada(&["staff".to_owned()], settings).await;

    let response = client.exchange(&client.right_request(&phone).signed(&client.secret)).await;

    assert_eq!(response.expect("a response").values(CLASS).len(), list.len());
}
