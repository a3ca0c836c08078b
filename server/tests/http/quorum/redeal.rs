//! Replacing a quorum's custodians: the new custodians are shown before approval, and each new share is encrypted to
//! its recipient.

use std::sync::Arc;

use postern_core::model::Secret;
use postern_quorum::Share;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::faulty_store::{FailureMode, FaultyStore};
use testkit::on_each_store;
use testkit::portal::TestPortal;

use crate::quorum::api::age_encrypt;
use crate::quorum::pages::deal;

/// The public keys of the new custodians.
const KEYS: [&str; 2] = [
    "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h",
    "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p",
];

/// Replaces the shares of a set that needs two approvals.
pub async fn replace(app: &TestApp, first: &str, second: &str) {
    let mut requester = app.browser();
    let inputs = [("share", first), ("ages", &KEYS.join("\n")), ("threshold", "2"), ("lifetime", "600")];
    let path = requester.post_form("/quorum/redeal", &inputs).await.location().expect("a request");
    app.browser().post_form(&format!("{path}/shares"), &[("share", second)]).await;
    requester.post_form(&format!("{path}/redeal"), &[]).await;
    requester.get(&path).await.page(200, "The shares were replaced");
}

on_each_store! {
    async fn current_custodians_see_who_will_replace_them_before_they_approve(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = app.browser();
        let mut byron = app.browser();
        let shares = deal(&mut ada, ("2", "2")).await;
        let keys = KEYS.join("\r\n");
        let page = ada.get("/quorum/redeal").await;
        page.page(200, "Replace the shares");
        let inputs = [("share", &*shares[0]), ("names", "Dora\nEmma"), ("ages", &keys), ("threshold", "2")];
        let bad = [&inputs[..2], &[("ages", "age1nobody\nage1nobody"), ("threshold", "2")]].concat();
        let rejected = ada.post(&page, "/quorum/redeal", &bad).await;
        rejected.page(422, "Replace the shares");
        assert!(rejected.flash_message().expect("a message").starts_with("The key on line 1 isn’t valid."));
        let request_page = ada.submit(&page, "/quorum/redeal", &inputs).await;
        request_page.page(200, "Waiting for 1 more approval");
        let path = request_page.path.clone();
        let replace = format!("{}/redeal", request_page.path);
        assert!(!request_page.has_form(&replace));

        let custodian_page = byron.get(&path).await;
        custodian_page.page(200, "Approve this request?");
        assert_eq!(custodian_page.texts("[aria-labelledby=new-title] dt")[..2], ["Dora", "Emma"]);
        assert_eq!(custodian_page.texts("[aria-labelledby=new-title] dd code")[0].len(), 32, "a fingerprint");
        // Approval through the API is rejected, because the API does not show the new custodians' fingerprints.
        let id = path.rsplit('/').next().expect("an id").to_owned();
        let share = serde_json::json!({ "share": shares[1] });
        let via_api = app.browser().api_post(&format!("/quorum/sessions/{id}/shares"), share).await;
        via_api.problem(409, "not-possible");
        let tek = custodian_page.texts("#tek").concat();
        byron.submit(&custodian_page, &format!("{path}/shares"), &[("encrypted_share", &age_encrypt(&shares[1], &tek))]).await;

        let ready = ada.get(&path).await;
        let replaced = ada.submit(&ready, &replace, &[]).await;
        replaced.page(200, "The shares were replaced");
        for browser in [&mut ada, &mut byron] {
            let files = browser.get(&path).await.texts("article code[role=group]");
            assert_eq!(files.len(), 2);
            assert!(files.iter().all(|file| file.contains("AGE ENCRYPTED FILE")));
        }
        let old = ada.get("/quorum/ask").await;
        let old = ada.post(&old, "/quorum/ask", &[("share", &shares[0]), ("lifetime", "600")]).await;
        old.page(422, "Request a code");
        assert!(old.flash_message().expect("a message").starts_with("This share was replaced."));
    }

    async fn requester_sees_error_for_forged_share(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = app.browser();
        let mut byron = app.browser();
        let shares = deal(&mut ada, ("2", "2")).await;
        let page = ada.get("/quorum/redeal").await;
        let keys = KEYS.join("\n");
        let request_page = ada.submit(&page, "/quorum/redeal", &[("share", &shares[0]), ("ages", &keys), ("threshold", "2")]).await;
        let mut forged: Share = shares[1].parse().expect("a share");
        forged.bytes = Secret::new(forged.bytes.expose().iter().map(|byte| !byte).collect());

        let custodian_page = byron.get(&request_page.path).await;
        byron.submit(&custodian_page, &format!("{}/shares", request_page.path), &[("share", forged.encode().expose())]).await;

        let error_page = ada.get(&request_page.path).await;
        assert!(error_page.flash_message().expect("a message").starts_with("No code could be created."));
        let path = request_page.path;
        let senders_page = byron.get(&path).await;
        senders_page.page(200, "Waiting for 1 more approval");
        assert!(senders_page.text().contains("At least one of the shares isn’t genuine"));
        let link = senders_page.attribute(".remarks a", "href").expect("a link");
        assert!(byron.get(&link).await.has_form(&format!("{path}/shares")), "a genuine share can still be sent");
    }
}

#[tokio::test]
async fn form_for_replacing_custodians_requires_a_public_key_for_each_new_custodian() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut anna = app.browser();
    let shares = deal(&mut anna, ("2", "3")).await;
    let page = anna.get("/quorum/redeal").await;

    for count in 0..=2 {
        let keys = KEYS[..count].join("\n");
        let inputs = [("share", &*shares[0]), ("names", "Anna\nBen\nDora"), ("ages", &keys), ("threshold", "2")];

        let refused = anna.post(&page, "/quorum/redeal", &inputs).await;

        assert!(refused.flash_message().expect("a message").starts_with("Each person needs a public key."));
        assert_eq!(refused.attributes("[aria-invalid]", "name"), ["ages"]);
        assert_eq!(refused.attributes("details[open] a", "href"), ["/quorum/ask", "/quorum/split"]);
    }
}

#[tokio::test]
async fn forms_refuse_fewer_names_than_public_keys() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut anna = app.browser();
    let shares = deal(&mut anna, ("2", "3")).await;
    let keys = KEYS[..2].join("\n");

    for (path, own) in [
        ("/quorum/redeal", &[("share", &*shares[0])][..]),
        ("/quorum/split", &[("key", "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"), ("size", "2")]),
    ] {
        let page = anna.get(path).await;
        let inputs = [own, &[("names", "Ben"), ("ages", &keys), ("threshold", "2")]].concat();

        let refused = anna.post(&page, path, &inputs).await;

        assert!(refused.flash_message().expect("a message").starts_with("There are more public keys than names."));
        assert_eq!(refused.attributes("[aria-invalid]", "name"), ["names"]);
    }
}

mod slow {
    use super::*;

    /// Requests new custodians and approves the request. Returns the requester's page, which can replace the shares.
    async fn approved_redeal_page(requester: &mut Browser, custodian: &mut Browser) -> TestResponse {
        let shares = deal(requester, ("2", "2")).await;
        let page = requester.get("/quorum/redeal").await;
        let inputs = [("share", &*shares[0]), ("ages", &*KEYS.join("\n")), ("threshold", "2")];
        let path = requester.submit(&page, "/quorum/redeal", &inputs).await.path;
        let custodian_page = custodian.get(&path).await;
        custodian.submit(&custodian_page, &format!("{path}/shares"), &[("share", &shares[1])]).await;
        requester.get(&path).await
    }

    /// The old shares are revoked permanently, so a store failure must never lose the new shares.
    #[tokio::test]
    async fn replacing_the_custodians_can_be_completed_after_a_store_failure() {
        for mode in [FailureMode::Unavailable, FailureMode::ReplyLost] {
            for call in 0.. {
                let store = Arc::new(FaultyStore::default());
                let portal = TestPortal::new(store.clone(), false).await;
                let mut ada = portal.browser().await;
                let ready = approved_redeal_page(&mut ada, &mut portal.browser().await).await;
                let replace = format!("{}/redeal", ready.path);

                store.fail_at(call, mode);
                ada.post(&ready, &replace, &[]).await;
                let triggered = store.disarm();

                let mut page = ada.get(&ready.path).await;
                if page.has_form(&replace) {
                    assert_eq!(page.texts(".approvals [role=status]"), ["2 of 2 approvals"], "call {call}");
                    page = ada.submit(&page, &replace, &[]).await;
                }
                page.page(200, "The shares were replaced");

                if !triggered {
                    break;
                }
            }
        }
    }

    #[tokio::test]
    async fn interrupted_replacement_offers_to_end_the_request_only_if_that_works() {
        for call in 0.. {
            let store = Arc::new(FaultyStore::default());
            let portal = TestPortal::new(store.clone(), false).await;
            let mut ada = portal.browser().await;
            let ready = approved_redeal_page(&mut ada, &mut portal.browser().await).await;
            let end = format!("{}/end", ready.path);

            store.fail_at(call, FailureMode::Unavailable);
            ada.post(&ready, &format!("{}/redeal", ready.path), &[]).await;
            if !store.disarm() {
                break;
            }

            let page = ada.get(&ready.path).await;
            if page.has_form(&end) {
                ada.submit(&page, &end, &[]).await;
                ada.get(&ready.path).await.page(410, "This request has ended");
            }
        }
    }
}
