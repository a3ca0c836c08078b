//! Quorum drills: custodians prove that they still have their share by signing a challenge with a key derived from it.

use postern_quorum::{DrillKey, Share};
use reqwest::Method;
use serde_json::{Value, json};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;

use crate::quorum::api::KEY;
use crate::quorum::pages::deal;
use crate::quorum::redeal::replace;

/// Signs the drill challenge shown on `page` and submits the signature through the form on `form_page`.
async fn answer_drill(
    browser: &mut Browser,
    (page, form_page): (&TestResponse, &TestResponse),
    share: &str,
) -> TestResponse {
    let data = |name| page.attribute("[data-drill]", name).expect("the page of a drill");
    let key = DrillKey::from_share(&share.parse::<Share>().expect("a share"));
    let signature = key.sign(&data("data-drill").parse().expect("an id"), &data("data-challenge"));
    let inputs = [("public_key", &*key.public_key()), ("signature", &*signature)];
    browser.post(form_page, &format!("{}/answers", form_page.path), &inputs).await
}

async fn create_drill(client: &mut Browser, shares: &[String]) -> TestResponse {
    let shares: Vec<Share> = shares.iter().map(|share| share.parse().expect("a share")).collect();
    let keys: Vec<_> = shares.iter().map(|share| DrillKey::from_share(share).public_key()).collect();
    client
        .api_post("/quorum/drills", json!({ "prefix": shares[0].group.prefix(), "threshold": 2, "custodians": keys }))
        .await
}

/// Returns a custodian's answer to a drill, for the API.
fn signed(drill: &Value, share: &str) -> Value {
    let key = DrillKey::from_share(&share.parse().expect("a share"));
    let id = drill["id"].as_str().and_then(|id| id.parse().ok()).expect("an id");
    let signature = key.sign(&id, drill["challenge"].as_str().expect("a challenge"));
    json!({ "public_key": key.public_key(), "signature": signature })
}

fn custodian_statuses(page: &TestResponse) -> Vec<String> {
    page.texts("[aria-labelledby=answers-title] dd")
}

on_each_store! {
    async fn drill_page_shows_which_custodians_proved_that_they_still_have_their_share(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = app.browser();
        let mut byron = app.browser();
        let page = ada.get("/quorum/split").await;
        let inputs = [("key", KEY), ("size", "3"), ("threshold", "2"), ("names", "Ada\nByron")];
        let split = ada.post(&page, "/quorum/split", &inputs).await;
        let shares = split.texts("article code[role=group]");
        let drill_page = ada.submit(&split, "/quorum/drills", &[]).await;
        drill_page.page(200, "Do you still have your share?");
        assert_eq!(custodian_statuses(&drill_page), ["Not yet"; 3]);
        assert_eq!(drill_page.texts("[aria-labelledby=answers-title] dt"), ["Ada", "Byron", "Person 3"]);

        let answered = answer_drill(&mut byron, (&drill_page, &drill_page), &shares[1]).await;
        let answered = byron.follow(answered).await;
        assert!(answered.flash_message().expect("a message").starts_with("Your answer was recorded."), "{answered:?}");
        assert_eq!(custodian_statuses(&answered), ["Not yet", "just now", "Not yet"]);
        let reloaded = ada.get(&drill_page.path).await;
        assert!(reloaded.text().contains("1 of 3 people"));
        let stored = app.dump_store();
        let part = &shares[1].trim().as_bytes()[90..];
        assert!(!stored.windows(part.len()).any(|window| window == part));

        // Restarting the drill invalidates signatures over the old challenge.
        let restarted = ada.submit(&reloaded, &drill_page.path, &[]).await;
        assert_eq!(custodian_statuses(&restarted)[0], "Not yet");
        assert!(custodian_statuses(&restarted)[1].starts_with("Not yet. Last answer: "));
        let stale = answer_drill(&mut byron, (&drill_page, &restarted), &shares[1]).await;
        stale.page(422, "Do you still have your share?");
        assert!(stale.flash_message().expect("a message").starts_with("Your answer was not accepted."));

        let id = drill_page.path.rsplit('/').next().expect("an id").to_owned();
        let mut client = app.browser();
        let drill = client.api_get(&format!("/quorum/drills/{id}")).await.expect(200);
        assert_eq!((&drill["custodians"][1]["answered"], &drill["threshold"]), (&json!(false), &json!(2)));
        let forged = json!({ "public_key": drill["custodians"][0]["public_key"], "signature": "AAAA" });
        client.api_post(&format!("/quorum/drills/{id}/answers"), forged).await.problem(401, "wrong");
        client.api_post(&format!("/quorum/drills/{id}/restart"), json!({})).await.expect(200);
        app.advance(401 * 86_400);
        client.api_get(&format!("/quorum/drills/{id}")).await.expect(200);
        client.api(Method::DELETE, &format!("/quorum/drills/{id}"), json!({})).await.problem(401, "wrong");
        let page = ada.get(&drill_page.path).await;
        assert!(page.text().contains("first answer the drill with yours"));
        let answered = answer_drill(&mut ada, (&page, &page), &shares[0]).await;
        let page = ada.follow(answered).await;
        ada.submit(&page, &format!("{}/delete", page.path), &[]).await.page(410, "This page was deleted");
        client.api_get(&format!("/quorum/drills/{id}")).await.problem(404, "no-drill");
        ada.get(&drill_page.path).await.page(404, "Drill not found");
    }

    async fn replacing_the_shares_ends_their_drills_and_requests_in_the_api(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut client = app.browser();
        let shares = deal(&mut client, ("2", "3")).await;
        let drill = create_drill(&mut client, &shares).await.expect(200);
        let drill_path = format!("/quorum/drills/{}", drill["id"].as_str().expect("an id"));
        let session = client.api_post("/quorum/sessions", json!({ "first_share": shares[2] })).await.expect(200);
        let session_path = format!("/quorum/sessions/{}", session["id"].as_str().expect("an id"));

        replace(&app, &shares[0], &shares[1]).await;

        for path in [&drill_path, &session_path] {
            client.api_get(path).await.problem(409, "shares-replaced");
        }
        client.api_post(&format!("{drill_path}/restart"), json!({})).await.problem(409, "shares-replaced");
        client.api_post(&format!("{drill_path}/answers"), signed(&drill, &shares[2])).await.problem(409, "shares-replaced");
        create_drill(&mut client, &shares).await.problem(409, "shares-replaced");

        assert_eq!(client.api(Method::DELETE, &drill_path, json!({})).await.status, 204);
        assert_eq!(client.api(Method::DELETE, &session_path, json!({ "private": session["private"] })).await.status, 204);
    }

    async fn deleting_a_drill_makes_room_in_a_full_quota(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_QUORUM_MAX_BYTES", "1000")]).await;
        let mut client = app.browser();
        let shares = deal(&mut client, ("2", "2")).await;
        let drill = create_drill(&mut client, &shares).await.expect(200);
        for _ in 0..10 {
            create_drill(&mut client, &shares).await.problem(507, "quorum-full");
        }

        let path = format!("/quorum/drills/{}", drill["id"].as_str().expect("an id"));
        let proof = json!({ "signature": signed(&drill, &shares[0])["signature"] });
        assert_eq!(client.api(Method::DELETE, &path, proof).await.status, 204);
        app.advance(60);

        create_drill(&mut client, &shares).await.expect(200);
        create_drill(&mut client, &shares).await.problem(507, "quorum-full");
    }

    async fn drills_leave_room_for_replacing_shares(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_QUORUM_MAX_BYTES", "24000")]).await;
        let mut client = app.browser();
        let shares = deal(&mut client, ("2", "2")).await;
        let custodians = vec!["11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"; 40];
        let drill = json!({ "prefix": "K7QV3MZP", "threshold": 2, "custodians": custodians });
        let mut statuses = Vec::new();
        for _ in 0..8 {
            statuses.push(client.api_post("/quorum/drills", drill.clone()).await.status);
        }
        assert_eq!((statuses[0], statuses[7]), (200, 507));

        replace(&app, &shares[0], &shares[1]).await;

        client.api_post("/quorum/sessions", json!({ "first_share": shares[0] })).await.problem(409, "shares-replaced");
    }

    async fn drill_creation_is_validated_and_rate_limited_per_network(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut client = app.browser();
        let key = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo";
        let body = |prefix: &str, threshold: u64, custodians: &[&str]| {
            json!({ "prefix": prefix, "threshold": threshold, "custodians": custodians })
        };

        for (body, message) in [
            (body("abc", 2, &[key, key]), "Prefix"),
            (body("K7QV3MZP", 3, &[key, key]), "threshold"),
            (body("K7QV3MZP", 2, &[key]), "threshold"),
            (body("K7QV3MZP", 2, &[key, "Ada"]), "Custodian 2"),
            (body("K7QV3MZP", 2, &[key, &format!("{key} {}", "x".repeat(61))]), "Custodian 2"),
        ] {
            let rejected = client.api_post("/quorum/drills", body).await.problem(400, "bad-setting");
            assert!(rejected["detail"].as_str().expect("a string").contains(message), "{rejected}");
        }

        for _ in 0..10 {
            client.api_post("/quorum/drills", body("K7QV3MZP", 2, &[key, key])).await.expect(200);
        }
        client.api_post("/quorum/drills", body("K7QV3MZP", 2, &[key, key])).await.problem(429, "too-many-requests");
    }
}

/// A custodian can build a second set of shares that has the same prefix as the real set, and contains their own share.
/// The drill here has one share in common with such a set.
#[tokio::test]
async fn custodian_cannot_end_a_drill_by_replacing_a_set_of_their_own() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut client = app.browser();
    let shares = deal(&mut client, ("2", "2")).await;
    let own_set = deal(&mut client, ("2", "2")).await;
    let drill = create_drill(&mut client, &[own_set[0].clone(), shares[1].clone()]).await.expect(200);

    replace(&app, &own_set[0], &own_set[1]).await;

    client.api_get(&format!("/quorum/drills/{}", drill["id"].as_str().expect("an id"))).await.expect(200);
}
