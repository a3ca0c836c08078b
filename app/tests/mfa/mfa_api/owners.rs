//! What happens to API keys when their owner's account is reported, disabled or deleted.

use postern_admin::{AdminError, AdminRefusal, ApiKeyStatus};
use postern_core::factor::totp::KIND as TOTP;
use postern_core::model::{ApiKey, ApiKeyOptions, Network, Refusal, SuspensionCause};
use postern_identity::audit::Actor;
use postern_mfa_api::{ApiCredentials, ImportOptions, MfaApiRefusal, PortableApiKey, Result};

use crate::harness::accounts::{
    BOB, MINUTE, STEP_UP_WINDOW, email_account, report, report_latest, ticket, totp, with_totp,
};
use crate::harness::{ADA, ResultExt, TestApp, Visitor, address};

struct Service<'a> {
    app: &'a TestApp,
    id: String,
    key: String,
    secret: String,
}

impl<'a> Service<'a> {
    async fn create(app: &'a TestApp, owner: &str) -> Self {
        let mfa_api = &app.portal.mfa_api;
        let (key, secret) = mfa_api.create_for_admin(&address(owner), &Actor::ANONYMOUS).await.expect("a key");
        let owned = mfa_api.list_owned(&address(owner)).await.expect("a list");
        let id = owned.last().expect("the new key").api_key.id.to_string();
        Self { app, id, key: key.to_string(), secret: secret.to_text().expose().clone() }
    }

    async fn works(&self) -> bool {
        self.app.portal.mfa_api.authenticate(Network::LOCAL, &self.key, &self.secret).await.is_ok()
    }

    async fn keep(&self, owner: &Visitor) -> Result<()> {
        self.app.portal.mfa_api.keep_owned(&owner.context, &self.id).await
    }

    async fn resume(&self) -> Result<(), AdminError> {
        let keys = self.app.portal.admin.api_keys();
        keys.resume(&keys.handle(&self.key.parse().expect("a key"))).await
    }
}

/// Makes a change whose notification has a "This wasn't me" link.
async fn make_reportable_change(owner: &Visitor) {
    owner.app.portal.accounts.export(&owner.signed_in()).await.done();
}

/// Requests an API key for [`ADA`], without activating it.
async fn request_key(app: &TestApp) -> String {
    app.advance(MINUTE);
    app.portal.mfa_api.request_key(Network::LOCAL, ADA, None).await.expect("an email");
    app.portal.mfa_api.list().await.expect("a list").pop().expect("the new key").key
}

async fn disable_and_enable(app: &TestApp) {
    app.portal.admin.accounts().disable(&ADA).await.done();
    app.portal.admin.accounts().enable(&ADA).await.done();
}

/// A key is suspended if it was created after the change that the owner reports.
/// Older keys keep working. The owner can resume a suspended key after step-up.
#[tokio::test]
async fn reporting_an_account_as_compromised_suspends_its_recently_created_api_keys() {
    let app = TestApp::open().await;
    let before_account = Service::create(&app, ADA).await;
    let (ada, phone) = with_totp(&app).await;
    let older = Service::create(&app, ADA).await;
    make_reportable_change(&ada).await;
    let newer = Service::create(&app, ADA).await;
    report_latest(&app).await;
    assert_eq!([before_account.works().await, older.works().await, newer.works().await], [true, true, false]);
    disable_and_enable(&app).await;
    assert_eq!([older.works().await, newer.works().await], [true, false]);

    app.advance(MINUTE);
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    app.advance(STEP_UP_WINDOW + MINUTE);
    assert_eq!(newer.keep(&ada).await.refusal(), MfaApiRefusal::Shared(Refusal::StepUp { with: vec![TOTP] }));
    assert!(!newer.works().await);
    app.portal.sign_in.step_up(&ada.context, &totp(&phone.code(app.now()))).await.done();
    newer.keep(&ada).await.expect("the key is kept");
    assert!(newer.works().await);
}

#[tokio::test]
async fn intruder_cannot_keep_a_victims_api_key_by_signing_up_with_the_victims_former_email_address() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    make_reportable_change(&ada).await;
    let link = ticket(&app).await;
    ada.change_address(BOB).await;
    let service = Service::create(&app, BOB).await;
    ada.change_address("carol@example.org").await;
    app.portal.admin.accounts().release_address(&address(BOB)).await.done();
    app.advance(MINUTE);
    let intruder = app.visitor().await.sign_in(BOB).await;

    report(&app, &link).await;

    assert_eq!(service.keep(&intruder).await.refusal(), MfaApiRefusal::UnknownApiKey);
    assert!(!service.works().await);
}

/// Reporting the account as compromised also cancels a key that is waiting for activation.
#[tokio::test]
async fn api_key_cannot_be_activated_after_its_owners_account_is_deleted() {
    let app = TestApp::open().await;
    let mfa_api = &app.portal.mfa_api;
    make_reportable_change(&email_account(&app).await).await;
    let link = ticket(&app).await;
    let before_report = request_key(&app).await;
    report(&app, &link).await;
    assert_eq!(mfa_api.activate(Network::LOCAL, ADA, &before_report).await.refusal(), MfaApiRefusal::UnknownApiKey);
    mfa_api.activate(Network::LOCAL, ADA, &request_key(&app).await).await.expect("a later request is valid");

    let before_deletion = request_key(&app).await;
    app.portal.admin.accounts().delete(&ADA).await.done();
    assert_eq!(mfa_api.activate(Network::LOCAL, ADA, &before_deletion).await.refusal(), MfaApiRefusal::UnknownApiKey);
}

/// Covers activating, creating, importing and resuming a key.
#[tokio::test]
async fn disabled_account_cannot_obtain_a_working_api_key() {
    let app = TestApp::open().await;
    let mfa_api = &app.portal.mfa_api;
    email_account(&app).await;
    let service = Service::create(&app, ADA).await;
    let requested = request_key(&app).await;
    app.portal.admin.accounts().disable(&ADA).await.done();

    let key = ApiKey::from([7; 20]);
    let portable =
        PortableApiKey { key: key.clone(), email: address(ADA), verifier: None, options: ApiKeyOptions::default() };
    let credentials = ApiCredentials { key: key.as_str(), secret: &service.secret };
    let refusals = [
        mfa_api.activate(Network::LOCAL, ADA, &requested).await.refusal(),
        mfa_api.create_for_admin(&address(ADA), &Actor::ANONYMOUS).await.refusal(),
        mfa_api
            .import(credentials, Some(&portable), Vec::new(), ImportOptions::default(), &Actor::ANONYMOUS)
            .await
            .refusal(),
    ];
    assert!(refusals.iter().all(|it| *it == MfaApiRefusal::Shared(Refusal::AccountDisabled)), "{refusals:?}");
    assert_eq!(service.resume().await.refusal(), AdminRefusal::OwnerDisabled);
    assert!(!service.works().await);
}

#[tokio::test]
async fn only_an_admin_can_resume_the_api_keys_of_a_deleted_account() {
    let app = TestApp::open().await;
    let before_account = Service::create(&app, ADA).await;
    email_account(&app).await;
    let service = Service::create(&app, ADA).await;
    app.portal.admin.accounts().delete(&ADA).await.done();

    app.advance(MINUTE);
    let successor = email_account(&app).await;
    assert_eq!(service.keep(&successor).await.refusal(), MfaApiRefusal::UnknownApiKey);
    disable_and_enable(&app).await;
    assert_eq!([before_account.works().await, service.works().await], [false, false]);
    service.resume().await.expect("the key is resumed");
    assert_eq!([before_account.works().await, service.works().await], [false, true]);
}

/// An account remembers only a limited number of its former addresses, so an API key that was created for a forgotten
/// address would have no owner.
#[tokio::test]
async fn api_key_is_suspended_when_its_email_address_drops_out_of_the_owners_address_history() {
    let app = TestApp::open().await;
    // An account with a second factor keeps an address reserved after the address has left its history.
    let (_, phone) = with_totp(&app).await;
    let oldest = Service::create(&app, ADA).await;
    let forgotten = Service::create(&app, "ada8@example.org").await;

    let mut current = ADA.to_owned();
    for number in 1..=17 {
        assert!(forgotten.works().await, "{number}");
        let next = format!("ada{number}@example.org");
        app.portal.admin.accounts().set_address(&current, &address(&next)).await.done();
        app.portal.upkeep.run_follow_ups().await.expect("a store");
        current = next;
    }

    assert!(!forgotten.works().await);
    assert!(oldest.works().await);

    let key: ApiKey = forgotten.key.parse().expect("a key");
    let mut emails = app.emails().await;
    emails.retain(|email| email.text.expose().contains(key.prefix()));
    let recipients: Vec<_> = emails.iter().map(|email| email.to.to_string()).collect();
    assert_eq!(recipients, [current.as_str()]);

    let keys = app.portal.admin.api_keys();
    let handle = keys.handle(&key);
    assert_eq!(keys.get(&handle).await.done().status, ApiKeyStatus::Suspended(SuspensionCause::ForgottenAddress));

    app.visitor().await.sign_in_with(&current, &totp(&phone.code(app.now()))).await;
    keys.hand_over(&handle, &current).await.done();
    keys.resume(&handle).await.done();
    assert!(forgotten.works().await);
}
