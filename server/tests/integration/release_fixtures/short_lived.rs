//! Checks what was under way when a fixture's store was saved. A backup has none of it.

use serde_json::json;
use testkit::{Phone, wait};

use super::fixture::Fixture;
use super::installation::Installation;
use super::manifest::{Factor, Quorum};

pub async fn verify(portal: &Installation, fixture: &Fixture) {
    let organisation = &fixture.manifest.organisation;
    if let Some(session) = &organisation.session {
        let mut browser = portal.browser();
        browser.cookies.clone_from(&session.cookies);
        let page = browser.get("/account").await;
        if fixture.keeps_sessions {
            assert!(page.status == 200, "the session has ended");
        } else {
            assert!(page.status != 200, "the session has not ended");
            browser.cookies.clone_from(&session.cookies);
            assert!(browser.open("/sign-in").await.has_form("/forms/sign-in/send"), "the cookie hinders a sign-in");
        }
    }
    if let Some(account) = &organisation.throttled_account {
        let factor = Factor::Totp { uri: account.uri.clone() };
        assert!(portal.sign_in(&account.address, &factor).await.is_none(), "the throttle has ended");
    }
    if let Some(quorum) = &organisation.quorum {
        verify_quorum(portal, quorum).await;
    }
}

/// Waits for the email that was queued, once the time of its next attempt has come.
pub async fn verify_queue(portal: &Installation, fixture: &Fixture) {
    if let Some(address) = &fixture.manifest.organisation.queued_email {
        let has_arrived = async || portal.mail.received().iter().any(|email| email.to.contains(address));
        wait::until("the queued email", has_arrived).await;
    }
}

async fn verify_quorum(portal: &Installation, Quorum { uri, session, private, share, drill, retired_share }: &Quorum) {
    let mut client = portal.browser();
    if let Some(share) = share {
        client.api_post(&format!("/quorum/sessions/{session}/shares"), json!({ "share": share })).await;
    }
    let answer = client.api_post(&format!("/quorum/sessions/{session}/totp"), json!({ "private": private })).await;
    assert_eq!(answer.expect(200)["totp"], Phone::scan(uri).code_at(portal.now));

    if let Some(drill) = drill {
        client.api_get(&format!("/quorum/drills/{drill}")).await.expect(200);
    }
    if let Some(share) = retired_share {
        let answer = client.api_post("/quorum/sessions", json!({ "first_share": share })).await;
        assert!((400..500).contains(&answer.status), "the retired share: {answer:?}");
    }
}
