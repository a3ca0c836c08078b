//! Messages of forms: each stays on its page until the next form, whatever happens to the request that shows it; and forms
//! of tabs that an earlier form has overtaken.

use testkit::app::TestApp;
use testkit::on_each_store;

use crate::http::accounts::{ADA, GRACE, Owner, code_after, forms, pending, signed_in};
use crate::http::journey::{begin_totp, visitor};

on_each_store! {
    async fn message_is_shown_again_until_the_next_form(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let phone = begin_totp(&mut browser).await;
        let page = browser.open("/totp").await;
        let wrong = phone.wrong_code_at(app.unix_time());
        let refused = browser.submit(&page, "/forms/totp/check", &[("code", &wrong)]).await;
        let note = refused.note().expect("a refusal");
        assert_eq!(browser.open("/totp").await.note(), Some(note.clone()), "loaded again");
        browser.post_form("/forms/language", &[("language", "de"), ("page", "/totp")]).await;
        let german = browser.open("/totp").await.note().expect("in the other language, too");
        assert_ne!(german, note);
        assert_eq!(browser.open("/email-code").await.note(), None, "on its own page only");
        let right = phone.code_at(app.unix_time());
        browser.submit(&page, "/forms/totp/check", &[("code", &right)]).await;
        assert_ne!(browser.open("/totp").await.note(), Some(german));
    }

    async fn message_is_gone_after_two_minutes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let page = browser.open("/email-code").await;
        assert!(browser.submit(&page, "/forms/email-code/send", &[("address", "ada")]).await.note().is_some());
        app.advance(121);
        assert_eq!(browser.open("/email-code").await.note(), None);
    }

    async fn form_of_an_account_that_was_left_in_another_tab_is_told_so(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;
        let tab = browser.open("/account").await;
        browser.submit(&tab, forms::OUT, &[]).await;
        let answer = browser.submit(&tab, forms::EXPORT, &[]).await;
        answer.page(200, "Sign in");
        assert!(answer.text().contains("Your session has ended."), "{}", answer.text());
    }

    async fn sign_in_of_an_old_tab_is_never_ignored(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::of(&app, ADA).await;
        let tab = app.browser().open("/sign-in").await;
        // The code of one address was right, and the old tab names another one.
        let mut browser = pending(&app, ADA).await;
        app.advance(60);
        let answer = browser.submit(&tab, forms::SEND, &[("address", GRACE)]).await;
        answer.page(200, "Enter the code from the email");
        assert!(answer.text().contains(GRACE));
        let code = code_after(&app, GRACE, 0).await;
        browser.submit(&answer, forms::CHECK, &[("code", &code)]).await.page(200, "Your account");
        let answer = browser.submit(&tab, forms::SEND, &[("address", ADA)]).await;
        assert!(answer.text().contains("You are already signed in to this account."), "{}", answer.text());
    }

    async fn result_of_a_report_stays_when_its_page_is_loaded_again(backend: Backend) {
        let app = TestApp::open(backend).await;
        signed_in(&app, ADA).await;
        let letters = app.mail.wait_for(2).await;
        let mut words = letters.iter().flat_map(|letter| letter.text.split_whitespace());
        let path = words.find_map(|word| word.split_once("/not-me?")).map(|(_, query)| format!("/not-me?{query}"));
        let mut stranger = visitor(&app).await;
        let page = stranger.open(&path.expect("a link")).await;
        let done = stranger.submit(&page, "/forms/not-me", &[]).await;
        done.page(200, "Everyone has been signed out");
        stranger.open("/not-me").await.page(200, "Everyone has been signed out");
    }

    async fn address_of_a_form_leads_to_its_page(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        for (form, page) in [("/forms/totp/check", "/totp"), (forms::SEND, "/sign-in"), (forms::NEW_CODES, "/account")] {
            let answer = browser.get(form).await;
            assert_eq!((answer.status, answer.location().as_deref()), (303, Some(page)));
        }
    }
}
