//! Quorum drills: custodians prove that they still have their share by signing a challenge with a key derived from it.

use postern_quorum::{DrillKey, Share};
use serde_json::json;
use testkit::app::TestApp;
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;

use crate::quorum::api::KEY;

/// Signs the drill challenge shown on `page` and submits the signature through the form on `form_page`.
async fn answer_drill(
    browser: &mut Browser,
    (page, form_page): (&TestResponse, &TestResponse),
    share: &str,
) -> TestResponse {
    let data = |name| page.attribute("[data-stage=drill]", name).expect("the page of a drill");
    let key = DrillKey::from_share(&share.parse::<Share>().expect("a share"));
    let signature = key.sign(&data("data-id").parse().expect("an id"), &data("data-challenge"));
    let inputs = [("public_key", &*key.public_key()), ("signature", &*signature)];
    browser.post(form_page, &format!("{}/answers", form_page.path), &inputs).await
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
        client.api_get(&format!("/quorum/drills/{id}")).await.problem(404, "no-drill");
        ada.get(&drill_page.path).await.page(404, "Drill not found");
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

        for _ in 0..5 {
            client.api_post("/quorum/drills", body("K7QV3MZP", 2, &[key, key])).await.expect(200);
        }
        client.api_post("/quorum/drills", body("K7QV3MZP", 2, &[key, key])).await.problem(429, "too-many-requests");
    }
}
