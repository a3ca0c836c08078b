//! How each kind of credential is issued and used. These are the rows of the tables in
//! `docs/security/ending-access.md`.

use postern_core::model::Role;
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use strum::VariantArray;
use tempfile::NamedTempFile;
use testkit::Phone;
use testkit::account::{
    ADA, GRACE, emailed_link, forms, new_recovery_codes, pass_email_step, pending_sign_in_that_stays, signed_in,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::mfa_api::{allow_email, send_email_code};
use testkit::radius::{Outcome, RadiusClient};
use testkit::service::Service;
use testkit::visit::enrol_totp;

use crate::organisation::admin_api::roles::{call, create_token, sign_in_admin_with_key};
use crate::organisation::sso::forward_auth::app_passwords;
use crate::organisation::sso::forward_auth::flow::{
    self, ProxyFamily, ask_forward_auth, auth_request, fetch_gate_cookie, send,
};
use crate::organisation::sso::oidc::client::{ALL_SCOPES, Client, HOUR, Tokens, settings};

const WIKI: &str = "https://wiki.example.org/";
/// An application in a domain whose hosts share one gate cookie.
const SHOP: &str = "https://shop.example.net/";
const INVITEE: &str = "alan.turing@example.org";

/// The heading of the page that follows the email code while the account has a recovery link.
const ACCESS_CODE_STEP: &str = "Enter your access code";

pub const RECOVER: &str = "/forms/recover";

/// A kind of credential. Each kind has a row in `docs/security/ending-access.md`, which says what ends it.
///
/// Two compile-time checks keep this list complete. The test of that page does not compile until it can use every kind,
/// and the tests of `Account` do not compile until a new field has been checked against this list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum CredentialKind {
    /// The session cookie of the portal.
    Session,
    /// A gate cookie for one host.
    GateCookie,
    /// A gate cookie for a whole domain.
    SharedGateCookie,
    /// A password for programs behind forward auth.
    AppPassword,
    /// An OpenID Connect authorization code.
    AuthorizationCode,
    /// An OpenID Connect access token.
    AccessToken,
    /// The refresh token of a web application, which belongs to a browser.
    RefreshToken,
    /// The refresh token of a native program, which is a device of its own.
    NativeRefreshToken,
    /// A token for the admin API.
    AdminToken,
    /// A key for the MFA API.
    ApiKey,
    /// An email code that the account's MFA API key has sent.
    ServiceEmailCode,
    /// An invitation that the account has sent.
    IssuedInvitation,
    /// A recovery link that the account has issued for another account.
    IssuedRecoveryLink,
    /// A recovery link for the account itself.
    RecoveryLink,
    /// A sign-in that has passed the email code.
    PendingSignIn,
    /// A passkey or security key.
    Passkey,
    /// A code of an authenticator app or hardware token, at the portal.
    OneTimeCode,
    /// A code of an authenticator app or hardware token, over RADIUS.
    RadiusCode,
    /// A recovery code.
    RecoveryCode,
}

pub const fn row_heading(kind: CredentialKind) -> &'static str {
    match kind {
        CredentialKind::Session => "Session",
        CredentialKind::GateCookie => "Gate cookie",
        CredentialKind::SharedGateCookie => "Shared gate cookie",
        CredentialKind::AppPassword => "App password",
        CredentialKind::AuthorizationCode => "Authorization code",
        CredentialKind::AccessToken => "Access token",
        CredentialKind::RefreshToken => "Refresh token",
        CredentialKind::NativeRefreshToken => "Refresh token of a native program",
        CredentialKind::AdminToken => "Admin token",
        CredentialKind::ApiKey => "API key",
        CredentialKind::ServiceEmailCode => "Email code sent with that key",
        CredentialKind::IssuedInvitation => "Invitation for somebody else",
        CredentialKind::IssuedRecoveryLink => "Recovery link for somebody else",
        CredentialKind::RecoveryLink => "Recovery link",
        CredentialKind::PendingSignIn => "Unfinished sign-in",
        CredentialKind::Passkey => "Passkey",
        CredentialKind::OneTimeCode => "One-time code",
        CredentialKind::RadiusCode => "One-time code over RADIUS",
        CredentialKind::RecoveryCode => "Recovery code",
    }
}

/// A portal in which Ada, an administrator, has one credential of each kind.
pub struct Credentials {
    pub app: TestApp,
    /// Ada's current address.
    pub address: &'static str,
    /// The browser that has obtained the credentials, after verifying the authenticator app and the passkey. It stays
    /// signed in.
    pub device: Browser,
    pub other_device: Browser,
    pub recovery_link: String,
    gate_cookie: String,
    shared_gate_cookie: String,
    app_password: String,
    web_application: Client,
    authorization_code: String,
    tokens: Tokens,
    program: Client,
    program_tokens: Tokens,
    admin_token: String,
    api_client: Service,
    service_code: (String, Value),
    issued_invitation: String,
    issued_recovery_link: String,
    pending_sign_in: Browser,
    passkey: Authenticator,
    phone: Phone,
    radius: RadiusClient,
    recovery_code: String,
    _rules: NamedTempFile,
}

impl Credentials {
    pub async fn issue(backend: Backend) -> Self {
        let variables = [("POSTERN_GATE_COOKIE_DOMAINS", "example.net"), ("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0")];
        let (app, rules) = flow::open(backend, &variables).await;
        let web_application = Client::register(&app, settings("Notes")).await;
        let program = Client::register_program(&app, settings("Command line")).await;

        let (mut other_device, mut passkey) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
        let phone = enrol_totp(&app, &mut other_device).await;
        let recovery_code = new_recovery_codes(&mut other_device).await.remove(0);
        let recovery_link = app.services().admin.accounts().issue_recovery_link(&ADA).await.expect("a link");

        let mut device = pending_sign_in_that_stays(&app, ADA).await;
        device.post_form(forms::TOTP, &[("code", &next_code(&app, &phone))]).await;
        prove_key(&mut device, &mut passkey, "/security-keys/authentication").await.expect(200);

        let mut api_client = Service::register(&app.api_client(), &app.mail, ADA).await;
        allow_email(&app, &api_client, 1).await;

        Self {
            address: ADA,
            recovery_link: recovery_link.url.expose().replace(&app.origin, ""),
            gate_cookie: fetch_gate_cookie(&app, &mut device, WIKI).await,
            shared_gate_cookie: fetch_gate_cookie(&app, &mut device, SHOP).await,
            app_password: app_passwords::read_password(&app_passwords::create(&mut device, "wiki.example.org").await),
            tokens: web_application.sign_in(&mut device, &[ALL_SCOPES]).await,
            program_tokens: program.sign_in_public(&mut device).await,
            authorization_code: web_application.code(&mut device, &[]).await,
            admin_token: create_token(&mut device, Role::Administrator).await,
            issued_invitation: issue_invitation(&app, &mut device).await,
            issued_recovery_link: issue_recovery_link(&app, &mut device).await,
            pending_sign_in: pending_sign_in(&app, ADA).await,
            radius: radius_client(&app).await,
            service_code: send_email_code(&app, &mut api_client, "customer@example.org").await,
            api_client,
            app,
            device,
            other_device,
            web_application,
            program,
            passkey,
            phone,
            recovery_code,
            _rules: rules,
        }
    }

    /// Uses a credential, and returns whether it was accepted. Using a credential that signs in advances the clock, so
    /// those kinds must be checked last.
    pub async fn works(&mut self, kind: CredentialKind) -> bool {
        let app = &self.app;
        match kind {
            CredentialKind::Session => has_session(&mut self.device.clone()).await,
            CredentialKind::GateCookie => is_accepted(&ask_forward_auth(app, WIKI, &self.gate_cookie).await),
            CredentialKind::SharedGateCookie => {
                is_accepted(&ask_forward_auth(app, SHOP, &self.shared_gate_cookie).await)
            }
            CredentialKind::AppPassword => {
                let request = auth_request(app, &app.browser(), ProxyFamily::Forwarded, "GET", WIKI);
                is_accepted(&send(request.bearer_auth(&self.app_password)).await)
            }
            CredentialKind::AuthorizationCode => {
                is_accepted(&self.web_application.redeem(&self.authorization_code, &[]).await)
            }
            CredentialKind::AccessToken => is_accepted(&self.web_application.userinfo(&self.tokens.access).await),
            CredentialKind::RefreshToken => is_accepted(&self.web_application.refresh(&self.tokens.refresh).await),
            CredentialKind::NativeRefreshToken => {
                is_accepted(&self.program.refresh(&self.program_tokens.refresh).await)
            }
            CredentialKind::AdminToken => {
                is_accepted(&call(app, &self.admin_token, &Method::GET, "/groups", &Value::Null).await)
            }
            CredentialKind::ApiKey => is_accepted(&self.api_client.post("/totp", json!({ "label": "Ada" })).await),
            CredentialKind::ServiceEmailCode => {
                let (route, body) = self.service_code.clone();
                is_accepted(&self.api_client.post(&route, body).await)
            }
            CredentialKind::IssuedInvitation => {
                app.browser().open(&self.issued_invitation).await.has_form("/forms/invitation")
            }
            CredentialKind::IssuedRecoveryLink => {
                app.browser().open(&self.issued_recovery_link).await.has_form(RECOVER)
            }
            CredentialKind::RecoveryLink => app.browser().open(&self.recovery_link).await.has_form(RECOVER),
            CredentialKind::PendingSignIn => {
                // Submit a code, because the page alone does not show whether the sign-in has ended: it keeps offering
                // the recovery.
                let response = self.pending_sign_in.post_form(forms::TOTP, &[("code", "000000")]).await;
                !self.pending_sign_in.follow(response).await.text().contains("This sign-in has expired")
            }
            CredentialKind::Passkey => {
                is_accepted(&prove_key(&mut app.browser(), &mut self.passkey, "/passkeys/authentication").await)
            }
            CredentialKind::OneTimeCode => {
                let browser = self.after_email_step(app.browser()).await;
                completes_sign_in(browser, forms::TOTP, &next_code(app, &self.phone)).await
            }
            CredentialKind::RadiusCode => {
                self.radius.log_in(self.address, &next_code(app, &self.phone)).await == Outcome::Accept
            }
            CredentialKind::RecoveryCode => {
                let browser = self.after_email_step(app.browser()).await;
                completes_sign_in(browser, forms::RECOVERY, &self.recovery_code).await
            }
        }
    }

    async fn after_email_step(&self, mut browser: Browser) -> Browser {
        // Wait an hour, so that the hourly limit on email codes does not apply.
        self.app.advance(HOUR);
        pass_email_step(&self.app, &mut browser, self.address).await;
        browser
    }
}

/// Returns whether a request succeeded. Panics on a server error or a rate limit, because neither shows that the
/// credential has ended.
#[track_caller]
fn is_accepted(response: &TestResponse) -> bool {
    assert!(response.status < 500 && response.status != 429, "{response:?}");
    response.status == 200
}

async fn pending_sign_in(app: &TestApp, address: &str) -> Browser {
    let mut browser = app.browser();
    pass_email_step(app, &mut browser, address).await.page(200, ACCESS_CODE_STEP);
    browser
}

async fn has_session(browser: &mut Browser) -> bool {
    is_accepted(&browser.get("/account").await)
}

async fn completes_sign_in(mut browser: Browser, form: &str, code: &str) -> bool {
    browser.post_form(form, &[("code", code)]).await;
    has_session(&mut browser).await
}

fn next_code(app: &TestApp, phone: &Phone) -> String {
    app.advance(30);
    phone.code_at(app.unix_time())
}

async fn prove_key(browser: &mut Browser, key: &mut Authenticator, route: &str) -> TestResponse {
    let options = browser.api_post(route, json!({})).await.expect(200);
    let assertion = key.get(&options, &browser.origin, |_| {});
    browser.api(Method::PUT, route, assertion).await
}

async fn issue_invitation(app: &TestApp, browser: &mut Browser) -> String {
    let page = browser.open("/admin/people/invite").await;
    browser.submit(&page, "/forms/admin/invitations/invite", &[("address", INVITEE)]).await;
    emailed_link(app, INVITEE, "invited").await
}

async fn issue_recovery_link(app: &TestApp, browser: &mut Browser) -> String {
    signed_in(app, GRACE).await;
    let id = app.services().admin.inspection().account(&GRACE).await.expect("an account").id;
    let page = browser.post_form("/forms/admin/person/recover", &[("id", &id)]).await;
    page.texts("#secret").pop().expect("a link").replace(&app.origin, "")
}

async fn radius_client(app: &TestApp) -> RadiusClient {
    let fields = json!({ "name": "SSH", "radius_clients": ["127.0.0.1"], "who": ["everyone"] });
    let fields = serde_json::from_value(fields).expect("settings");
    let registered =
        app.services().organisation.management.applications().register(&fields).await.expect("valid settings");
    RadiusClient::connect(app.radius.expect("a listener"), registered.secret.expect("a secret").expose()).await
}
