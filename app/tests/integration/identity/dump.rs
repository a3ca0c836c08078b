//! A store dump reveals no secrets or personal data.

use std::time::Duration;

use data_encoding::{BASE32, BASE64, BASE64URL_NOPAD, HEXLOWER, HEXUPPER};
use postern_core::factor::totp;

use crate::harness::{ADA, Phone, ResultExt, TestApp, Visitor};

/// Searches the store for labelled sensitive values.
struct LeakDetector {
    app: TestApp,
    sensitive: Vec<(String, Vec<u8>)>,
}

impl LeakDetector {
    fn text(&mut self, label: &str, text: &str) {
        for spelling in [text.to_owned(), text.to_ascii_lowercase(), text.to_ascii_uppercase()] {
            self.sensitive.push((label.to_owned(), spelling.into_bytes()));
        }
    }

    fn secret(&mut self, phone: &Phone) {
        let base32 = BASE32.encode(&phone.key);
        self.text("a secret in base32", base32.trim_end_matches('='));
        for encoded in [HEXLOWER, HEXUPPER, BASE64, BASE64URL_NOPAD].map(|encoding| encoding.encode(&phone.key)) {
            self.sensitive.push(("an encoded secret".to_owned(), encoded.into_bytes()));
        }
        self.sensitive.push(("a secret".to_owned(), phone.key.clone()));
    }

    fn assert_no_leak(&self, step: &str) {
        for (label, bytes) in &self.sensitive {
            assert!(!self.app.store.contains_bytes(bytes), "after {step} the store holds {label}");
        }
    }
}

/// Runs a full visitor session and checks the store for leaks after each step.
async fn run_visit(ada: &Visitor, detector: &mut LeakDetector) {
    let app = &ada.app;
    ada.request_code(ADA).await.done();
    detector.assert_no_leak("an email was requested");
    detector.text("an email code", &ada.emailed_code().await);
    detector.assert_no_leak("the email was sent");
    app.portal.demo.outbox.deliver(&ada.email().await).await.expect("a store");
    detector.assert_no_leak("the demo stored the email");
    ada.fail_email_code().await;
    detector.assert_no_leak("a wrong email code");
    ada.submit_email_code(&ada.emailed_code().await).await.done();
    detector.assert_no_leak("the email code was passed");
    let phone = ada.start_totp().await;
    detector.secret(&phone);
    detector.text("the account", "Byron");
    for steps in -1..=1 {
        detector.text("a code", &phone.code_steps_away(steps, app.now()));
    }
    detector.assert_no_leak("an enrolment began");
    ada.fail_totp(&phone).await;
    ada.submit_current_totp(&phone).await.done();
    detector.assert_no_leak("the enrolment was confirmed");
    app.advance(Duration::from_secs(30));
    detector.text("a code", &phone.code(app.now()));
    ada.submit_current_totp(&phone).await.done();
    detector.assert_no_leak("the app was passed");
    let factor = ada.factor(&totp::KIND).await.expect("an app");
    detector.text("a name", "Countess of Lovelace");
    app.portal.identity.factor_editor.rename_factor(&ada.context, factor, "Countess of Lovelace").await.done();
    app.portal.notes.put(&ada.context, "/", &ADA).await.expect("a store");
    detector.assert_no_leak("a factor was renamed and a note left");
    ada.request_code("other@example.org").await.done();
    detector.text("an email code", &ada.emailed_code().await);
    detector.assert_no_leak("another email was requested");
    app.portal.totp.remove(&ada.context).await.done();
    detector.assert_no_leak("the app was removed");
    app.portal.identity.sessions.end(&ada.context).await.done();
    detector.assert_no_leak("the visit ended");
}

#[tokio::test]
async fn store_never_contains_plaintext_codes_secrets_emails_or_ip_addresses() {
    let app = TestApp::open().await;
    let ada = app.visitor_from("2001:db8:aaaa:bbbb::1".parse().expect("an address")).await;
    let mut detector = LeakDetector { app: app.clone(), sensitive: Vec::new() };
    for text in [ADA, "other@example.org", "Byron", "example.org", "2001:db8:aaaa", "Postern:"] {
        detector.text(text, text);
    }

    detector.sensitive.push(("the master key".to_owned(), vec![1; 32]));

    run_visit(&ada, &mut detector).await;
}

#[tokio::test]
async fn store_search_finds_known_plaintext() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    ada.start_totp().await;
    assert!(app.store.contains_bytes(ada.context.session.user.to_string().as_bytes()));
    assert!(app.store.contains_bytes(b"canary"));
    assert!(!app.store.contains_bytes(&app.random_bytes()));
}
