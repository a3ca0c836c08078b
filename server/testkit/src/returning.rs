//! Complete sign-ins from a returning browser, for counting store calls and allocations.

use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::json;

use crate::Phone;
use crate::account::{PASSKEY_OFFER, forms};
use crate::browser::{Browser, TestResponse};
use crate::portal::TestPortal;
use crate::visit::{begin_totp, verify_totp};

/// A browser in which an account has signed in before.
pub struct ReturningBrowser<'a> {
    portal: &'a TestPortal,
    browser: Browser,
    address: &'a str,
}

impl<'a> ReturningBrowser<'a> {
    pub async fn sign_up(portal: &'a TestPortal, browser: Browser, address: &'a str) -> Self {
        let mut returning = Self { portal, browser, address };
        assert_eq!(returning.pass_email_step().await.path, "/account");
        returning
    }

    pub async fn enrol_totp(&mut self) -> Phone {
        let phone = begin_totp(&mut self.browser).await;
        verify_totp(&mut self.browser, &phone.code_at(self.portal.now())).await.expect(200);
        phone
    }

    pub async fn register_passkey(&mut self) -> Authenticator {
        let mut passkey = Authenticator { id: self.address.into(), ..Authenticator::new(1) };
        let options = self.browser.api_post("/security-keys/registration", json!({})).await.expect(200);
        let credential = passkey.create(&options, &self.browser.origin, |_| {});
        self.browser.api(Method::PUT, "/security-keys/registration", credential).await.expect(201);
        passkey
    }

    /// Signs in with an email code and a TOTP code, which takes four pages and three forms. Also removes the email from
    /// its queue.
    pub async fn sign_in_with_codes(&mut self, phone: &Phone) {
        let page = self.pass_email_step().await;

        // The enrolment has used the code of the current time step.
        let code = phone.code_at(self.portal.now() + 30);
        let page = self.browser.submit(&page, forms::TOTP, &[("code", &code)]).await;
        assert_eq!(page.path, PASSKEY_OFFER);
    }

    /// Signs in with a passkey, which takes two pages, the request for WebAuthn options and one form.
    pub async fn sign_in_with_passkey(&mut self, passkey: &mut Authenticator) {
        let page = self.open_sign_in_page().await;
        let options = self.browser.api_post("/passkeys/authentication", json!({})).await.expect(200);

        let answer = passkey.get(&options, &self.browser.origin, |_| {}).to_string();
        let page = self.browser.submit(&page, "/forms/sign-in/passkey", &[("answer", &answer)]).await;
        assert_eq!(page.path, "/account");
    }

    async fn pass_email_step(&mut self) -> TestResponse {
        let page = self.open_sign_in_page().await;
        let page = self.browser.submit(&page, forms::SEND, &[("address", self.address)]).await;
        let code = self.portal.next_code().await;
        self.browser.submit(&page, forms::CHECK, &[("code", &code)]).await
    }

    /// Opens the page as if the session cookie had expired.
    async fn open_sign_in_page(&mut self) -> TestResponse {
        self.browser.cookies.remove(&self.browser.session_cookie());
        self.browser.open("/sign-in").await
    }
}
