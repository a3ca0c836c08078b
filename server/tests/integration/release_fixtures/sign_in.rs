//! Signs in to the portal with each kind of factor, and from there to applications.

use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use testkit::Phone;
use testkit::browser::{Browser, TestResponse};
use url::{Position, Url};

use super::fixture::{ORIGIN, REDIRECT_URI};
use super::installation::{Installation, text};
use super::manifest::{AppPassword, Application, Factor, Key};

impl Installation {
    /// Returns the browser if the sign-in succeeds.
    pub async fn sign_in(&self, address: &str, factor: &Factor) -> Option<Browser> {
        if let Factor::Passkey(key) = factor {
            return self.sign_in_with_passkey(key).await;
        }

        let mut browser = self.browser();
        let page = self.pass_email_step(&mut browser, address).await;
        let (form, field, value) = match factor {
            Factor::EmailCode | Factor::Passkey(_) => return if_signed_in(browser).await,
            // The code of the next period is valid too. The current one may have been used when the fixture was made.
            Factor::Totp { uri } => ("totp", "code", Phone::scan(uri).code_at(self.now + 30)),
            Factor::Hotp { uri, counter } => ("hotp", "code", Phone::scan(uri).hotp_code(*counter)),
            Factor::RecoveryCode { code } => ("recovery", "code", code.clone()),
            Factor::SecurityKey(key) => {
                let options = browser.post_form("/forms/sign-in/key-options", &[]).await.expect(200);
                ("security-key", "answer", key.authenticator().get(&options, ORIGIN, |_| {}).to_string())
            }
        };
        page.page(200, "Confirm with a second method");
        browser.post_form(&format!("/forms/sign-in/{form}"), &[(field, &value)]).await;
        if_signed_in(browser).await
    }

    pub async fn sign_in_with_passkey(&self, key: &Key) -> Option<Browser> {
        let mut browser = self.browser();
        let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
        browser.api(Method::PUT, "/passkeys/authentication", key.authenticator().get(&options, ORIGIN, |_| {})).await;
        if_signed_in(browser).await
    }

    pub async fn pass_email_step(&self, browser: &mut Browser, address: &str) -> TestResponse {
        let mut inbox = self.mail.inbox(address);
        let page = browser.open("/sign-in").await;
        let page = browser.submit(&page, "/forms/sign-in/send", &[("address", address)]).await;
        page.page(200, "Check your email");
        let answer = browser.post(&page, "/forms/sign-in/check", &[("code", &inbox.next_code().await)]).await;
        browser.follow(answer).await
    }

    /// Signs in to an OpenID Connect application. Returns the claims of userinfo and a refresh token.
    pub async fn authorize(&self, browser: &mut Browser, application: &Application) -> (Value, String) {
        let query = format!("client_id={}&redirect_uri={REDIRECT_URI}", application.client_id);
        let response = browser.get(&format!("/oidc/authorize?{query}&response_type=code&scope=offline_access")).await;
        let callback = Url::parse(&response.location().expect("a redirect")).expect("the redirect URI");
        let (_, code) = callback.query_pairs().find(|(name, _)| name == "code").expect("a code");
        let grant = [("grant_type", "authorization_code"), ("code", &code), ("redirect_uri", REDIRECT_URI)];
        let tokens = self.request_tokens(application, &grant).await.expect(200);
        let request = browser.request(Method::GET, "/oidc/userinfo").bearer_auth(text(&tokens["access_token"]));
        (browser.send(request).await.expect(200), text(&tokens["refresh_token"]))
    }

    pub async fn refresh(&self, application: &Application, token: &str) -> TestResponse {
        self.request_tokens(application, &[("grant_type", "refresh_token"), ("refresh_token", token)]).await
    }

    async fn request_tokens(&self, application: &Application, grant: &[(&str, &str)]) -> TestResponse {
        let mut client = self.browser();
        let request = client.request(Method::POST, "/oidc/token").form(grant);
        client.send(request.basic_auth(&application.client_id, Some(&application.client_secret))).await
    }

    /// Returns whether the reverse proxy at `url` lets a signed-in browser through.
    pub async fn proxy_admits(&self, browser: &mut Browser, url: &str) -> bool {
        // The browser has other cookies for the application than for the portal.
        let mut visitor = self.proxy();
        let redirect = visitor.send(forward_auth(&visitor, url)).await.location().expect("a redirect");
        let page = browser.get(redirect.strip_prefix(ORIGIN).expect("the portal")).await;
        if page.status == 403 {
            return false;
        }

        let way_back = page.location().or_else(|| page.attribute("main a", "href")).expect("a way back");
        visitor.send(forward_auth(&visitor, &way_back)).await;
        visitor.send(forward_auth(&visitor, url)).await.status == 200
    }

    /// Returns the current code of a shared account, or `None` if its rule turns the browser away.
    pub async fn shared_code(&self, browser: &mut Browser, id: &str) -> Option<String> {
        let page = browser.open(&format!("/account/code?id={id}")).await;
        if page.status == 403 {
            return None;
        }
        Some(page.texts(".digits").first().expect("a code").replace(' ', ""))
    }

    pub async fn accepts_app_password(&self, url: &str, AppPassword { address, password }: &AppPassword) -> bool {
        let mut client = self.proxy();
        client.send(forward_auth(&client, url).basic_auth(address, Some(password))).await.status == 200
    }

    pub async fn accepts_admin_token(&self, token: &str) -> bool {
        let mut client = self.browser();
        client.send(client.request(Method::GET, "/api/v1/admin/accounts").bearer_auth(token)).await.status == 200
    }

    /// A reverse proxy must not call the portal by its public name.
    fn proxy(&self) -> Browser {
        Browser::api_client(self.process.address, &self.process.origin())
    }
}

async fn if_signed_in(mut browser: Browser) -> Option<Browser> {
    (browser.get("/account").await.status == 200).then_some(browser)
}

/// Returns the request with which a reverse proxy asks whether `visitor` may open `url`.
fn forward_auth(visitor: &Browser, url: &str) -> RequestBuilder {
    let url = Url::parse(url).expect("a URL");
    visitor
        .request(Method::GET, "/api/v1/forward-auth")
        .header("accept", "text/html")
        .header("x-forwarded-for", "192.0.2.7")
        .header("x-forwarded-method", "GET")
        .header("x-forwarded-proto", url.scheme())
        .header("x-forwarded-host", url.authority())
        .header("x-forwarded-uri", &url[Position::BeforePath..])
}
