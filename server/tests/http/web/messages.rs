//! Flash message lifetime, and form submissions from stale tabs.

use testkit::account::{ADA, GRACE, Owner, forms, pending_sign_in, signed_in, wait_for_code};
use testkit::app::TestApp;
use testkit::on_each_store;
use testkit::visit::{begin_totp, visitor};

on_each_store! {
    async fn error_message_persists_until_next_form_submission(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let phone = begin_totp(&mut browser).await;

        let page = browser.open("/totp").await;
        let wrong = phone.wrong_code_at(app.unix_time());
        let rejected = browser.submit(&page, "/forms/totp/check", &[("code", &wrong)]).await;
        let note = rejected.flash_message().expect("a refusal");
        assert_eq!(browser.open("/totp").await.flash_message(), Some(note.clone()), "loaded again");

        browser.post_form("/forms/language", &[("language", "de"), ("page", "/totp")]).await;
        let german = browser.open("/totp").await.flash_message().expect("in the other language, too");
        assert_ne!(german, note);
        assert_eq!(browser.open("/email-code").await.flash_message(), None, "on its own page only");

        let right = phone.code_at(app.unix_time());
        browser.submit(&page, "/forms/totp/check", &[("code", &right)]).await;
        assert_ne!(browser.open("/totp").await.flash_message(), Some(german));
    }

    async fn success_message_is_shown_once(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let phone = begin_totp(&mut browser).await;
        let page = browser.open("/totp").await;
        let code = phone.code_at(app.unix_time());
        let page = browser.submit(&page, "/forms/totp/check", &[("code", &code)]).await;
        let code = phone.code_at(app.unix_time() + 30);
        let response = browser.post(&page, "/forms/totp/check", &[("code", &code)]).await;

        assert_eq!(browser.open("/email-code").await.flash_message(), None, "another page leaves it alone");
        assert!(browser.follow(response).await.flash_message().expect("a message").contains("Code accepted."));
        assert_eq!(browser.open("/totp").await.flash_message(), None);

        // The second request of a double click arrives after the page was loaded.
        let repeated = browser.submit(&page, "/forms/totp/check", &[("code", &code)]).await;
        repeated.page(200, "Your authenticator app works");
        assert_eq!(repeated.flash_message(), None);
    }

    async fn choice_of_another_address_survives_reload(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let page = browser.open("/email-code").await;
        let sent = browser.submit(&page, "/forms/email-code/send", &[("address", ADA)]).await;

        let code = wait_for_code(&app, ADA, 0).await;
        let verified = browser.submit(&sent, "/forms/email-code/check", &[("code", &code)]).await;
        assert!(!verified.has_form("/forms/email-code/send"));
        assert!(browser.submit(&verified, "/forms/email-code/another", &[]).await.has_form("/forms/email-code/send"));
        assert!(browser.open("/email-code").await.has_form("/forms/email-code/send"));
    }

    async fn flash_message_expires_after_two_minutes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let page = browser.open("/email-code").await;
        assert!(browser.submit(&page, "/forms/email-code/send", &[("address", "ada")]).await.flash_message().is_some());
        app.advance(121);
        assert_eq!(browser.open("/email-code").await.flash_message(), None);
    }

    async fn form_after_sign_out_in_other_tab_reports_ended_session(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;
        let tab = browser.open("/account/profile").await;
        browser.submit(&tab, forms::SIGN_OUT, &[]).await;
        let response = browser.submit(&tab, forms::EXPORT, &[]).await;
        response.page(200, "Sign in");
        assert!(response.text().contains("Your session has ended."), "{}", response.text());
    }

    async fn stale_sign_in_form_restarts_sign_in_unless_already_signed_in(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::sign_up(&app, ADA).await;
        let tab = app.browser().open("/sign-in").await;
        // While Ada's second factor is pending, the stale tab starts a sign-in for Grace.
        let mut browser = pending_sign_in(&app, ADA).await;

        app.advance(60);
        let response = browser.submit(&tab, forms::SEND, &[("address", GRACE)]).await;
        response.page(200, "Check your email");
        assert!(response.text().contains(GRACE));

        let code = wait_for_code(&app, GRACE, 0).await;
        browser.submit(&response, forms::CHECK, &[("code", &code)]).await.page(200, "Your applications");

        let response = browser.submit(&tab, forms::SEND, &[("address", ADA)]).await;
        assert!(response.text().contains("You are already signed in to this account."), "{}", response.text());
    }

    async fn not_me_confirmation_survives_page_reload(backend: Backend) {
        let app = TestApp::open(backend).await;
        signed_in(&app, ADA).await;
        let emails = app.mail.wait_for(2).await;
        let mut words = emails.iter().flat_map(|email| email.text.split_whitespace());
        let path = words.find_map(|word| word.split_once("/not-me#")).map(|(_, ticket)| format!("/not-me#{ticket}"));
        let mut stranger = visitor(&app).await;

        let page = stranger.open(&path.expect("a link")).await;
        let result = stranger.post(&page, "/forms/not-me", &[]).await.location().expect("a redirect");

        for _ in 0..2 {
            stranger.get(&result).await.page(200, "Everyone has been signed out");
        }
    }

    async fn get_on_form_action_redirects_to_its_page(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        for (form, page) in [("/forms/totp/check", "/totp"), (forms::SEND, "/sign-in"), (forms::NEW_CODES, "/account/security")] {
            let response = browser.get(form).await;
            assert_eq!((response.status, response.location().as_deref()), (303, Some(page)));
        }
    }
}
