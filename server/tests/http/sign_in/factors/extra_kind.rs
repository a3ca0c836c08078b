//! A test-only SMS factor. Shows that a new factor kind, even one that sends a challenge, requires no changes to
//! enrolment, sign-in, step-up, the account page or the session API.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use postern_admin::Reason;
use postern_core::engine::Result;
use postern_core::factor::{Factor, Submission, Unreadable, Verdict};
use postern_core::model::{FactorKind, FactorLevel, FactorState, NextAttempt, Refusal, Timestamp};
use postern_identity::IdentityServices;
use postern_identity::factor_method::{ChallengeSender, Delivery, FactorMethod, Recipient, SentCode};
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest, FactorModule};
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};
use serde_json::json;
use testkit::account::{ADA, decline_passkey, forms, pending_sign_in, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;

const KIND: FactorKind = FactorKind::new("sms");
const NUMBER: &str = "+15550100";
const TTL: Duration = Duration::from_mins(5);
const RESEND_INTERVAL: Duration = Duration::from_secs(30);
const SEND: &str = "/forms/sign-in/sms/send";
const VERIFY: &str = "/forms/sign-in/sms";

#[derive(Serialize, Deserialize)]
struct Phone {
    number: String,
    /// The outstanding code and when it was sent.
    code: Option<(String, Timestamp)>,
}

impl Phone {
    fn read(state: &FactorState) -> Self {
        serde_json::from_slice(state.expose()).expect("a phone")
    }

    fn write(&self) -> FactorState {
        FactorState::new(serde_json::to_vec(self).expect("JSON"))
    }
}

#[derive(Clone, Default)]
pub struct Sms {
    /// Sent codes, recorded instead of calling an SMS gateway.
    outbox: Arc<Mutex<Vec<String>>>,
}

impl Sms {
    fn next_code(&self) -> String {
        format!("{:06}", self.sent().len())
    }

    fn deliver(&self, number: &str, code: String) {
        assert_eq!(number, NUMBER);
        self.outbox.lock().expect("not poisoned").push(code);
    }

    fn sent(&self) -> Vec<String> {
        self.outbox.lock().expect("not poisoned").clone()
    }

    fn last_code(&self) -> String {
        self.sent().pop().expect("a message")
    }
}

impl Factor for Sms {
    fn kind(&self) -> FactorKind {
        KIND
    }

    fn level(&self) -> FactorLevel {
        FactorLevel::Code
    }

    fn verify(&self, state: &FactorState, submission: &Submission<'_>, now: Timestamp) -> Result<Verdict, Unreadable> {
        let mut phone = Phone::read(state);
        Ok(match (submission, phone.code.take()) {
            (Submission::Code(input), Some((code, sent_at))) if input.digits() == code && now < sent_at + TTL => {
                Verdict::Correct { state: phone.write() }
            }
            _ => Verdict::Wrong,
        })
    }
}

impl FactorMethod for Sms {
    fn sender(&self) -> Option<&dyn ChallengeSender> {
        Some(self)
    }
}

#[async_trait]
impl ChallengeSender for Sms {
    async fn send(&self, identity: &IdentityServices, to: Recipient<'_>) -> Result<()> {
        let code = self.next_code();
        let stored = to.update_state(identity, |state, now| {
            let mut phone = Phone::read(state);
            match phone.code.replace((code.clone(), now)).map(|(_, sent_at)| sent_at + RESEND_INTERVAL) {
                Some(until) if now < until => Err(Refusal::SendTooSoon { until }.into()),
                _ => Ok(phone.write()),
            }
        });
        stored.await?;
        self.deliver(&Phone::read(&to.factor.state).number, code);
        Ok(())
    }

    async fn status(&self, _: &IdentityServices, to: Recipient<'_>) -> Result<Delivery> {
        let Phone { number: to, code } = Phone::read(&to.factor.state);
        let Some((_, sent_at)) = code else { return Ok(Delivery::NotSent { to }) };
        let expires_at = sent_at + TTL;
        let resend_at = sent_at + RESEND_INTERVAL;
        Ok(Delivery::Sent(SentCode { to, digits: 6, expires_at, resend_at, next_attempt: NextAttempt::Left(5) }))
    }
}

impl FactorModule for Sms {
    fn label(&self) -> FactorLabel {
        FactorLabel {
            name: "Text message".to_owned(),
            requirement: "your phone".to_owned(),
            set_up: "Add a phone number".to_owned(),
            after_removal: String::new(),
        }
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        let note_view = request.state(&DefaultWording).note.map(|note| view! { <Note note /> });
        let send = view! { <ButtonForm action=request.send_action() label="Send a code" /> };
        let verify = matches!(request.choice.delivery, Some(Delivery::Sent(_)))
            .then(|| view! { <PostForm action=request.action><input name="code" aria-label="Code" /><Submit label="Verify" kind=Kind::Outlined /></PostForm> });
        ChallengeForm { note: note_view.into_any(), form: (verify, send).into_any() }
    }

    fn pages(&self, identity: &IdentityServices) -> Router {
        Router::new()
            .merge(form::<Enrol>(Page::ACCOUNT))
            .merge(form::<Confirm>(Page::ACCOUNT))
            .with_state((self.clone(), identity.clone()))
    }
}

#[server(prefix = "/forms", endpoint = "sms/enrol", protocol = HtmlForm<(Sms, IdentityServices)>)]
async fn enrol(number: Text) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let (sms, identity) = Enrol::state();

    let code = sms.next_code();
    let phone = Phone { number: number.required()?.to_owned(), code: Some((code.clone(), visitor.site.now())) };
    identity.factor_editor.begin_enrolment(&visitor.context, &KIND, 1, "My phone", |_| Ok(phone.write())).await?;
    sms.deliver(&phone.number, code);
    Ok(Reply::redirect(Page::ACCOUNT))
}

#[server(prefix = "/forms", endpoint = "sms/confirm", protocol = HtmlForm<(Sms, IdentityServices)>)]
async fn confirm(code: SecretText) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let (_, identity) = Confirm::state();
    identity.verifier.verify((&visitor.context).into(), &KIND, &Submission::Code(&code.code()?)).await?;
    Ok(Reply::redirect(Page::ACCOUNT))
}

async fn account_with_sms() -> (TestApp, Sms, Browser) {
    let sms = Sms::default();
    let app = TestApp::with_factors(Backend::Embedded, vec![Arc::new(sms.clone())]).await;
    let mut ada = signed_in(&app, ADA).await;
    ada.post_form(Enrol::PATH, &[("number", NUMBER)]).await;
    ada.post_form(Confirm::PATH, &[("code", &sms.last_code())]).await;
    (app, sms, ada)
}

/// Covers sign-in, step-up, the account page and the session API.
#[tokio::test(flavor = "multi_thread")]
async fn custom_sms_factor_works_like_a_built_in_factor() {
    let (app, sms, mut ada) = account_with_sms().await;
    let account = ada.open("/account/security").await;
    account.page(200, "Security");
    assert!(account.body.contains("My phone") && account.body.contains("Text message"), "{}", account.body);
    // Avoid `api_get`, whose OpenAPI validation accepts only built-in factor kinds.
    let session = ada.get("/api/v1/session").await.expect(200);
    let kinds: Vec<_> =
        session["factors"].as_array().expect("a list").iter().map(|factor| factor["kind"].clone()).collect();
    assert_eq!((kinds, &session["level"]), (vec![json!("email"), json!("sms")], &json!(2)));

    let mut browser = pending_sign_in(&app, ADA).await;
    let used = sms.last_code();
    let page = browser.open("/sign-in").await;
    assert!(page.body.contains("Text message") && !page.has_form(VERIFY), "{}", page.body);
    let page = browser.submit(&page, SEND, &[]).await;
    let page = browser.submit(&page, VERIFY, &[("code", &used)]).await;
    assert!(page.flash_message().is_some() && page.has_form(VERIFY), "a used code is rejected: {}", page.body);
    let offer = browser.submit(&page, VERIFY, &[("code", &sms.last_code())]).await;
    decline_passkey(&mut browser, &offer).await.page(200, "Your applications");

    app.advance(11 * 60);
    let page = browser.open("/account/security").await;
    let step_up_page = browser.submit(&page, forms::NEW_CODES, &[]).await;
    step_up_page.page(200, "Confirm it’s you");
    let page = browser.submit(&step_up_page, "/forms/step-up/sms/send", &[]).await;
    let next_page = browser.post(&page, "/forms/step-up/sms", &[("code", &sms.last_code())]).await;
    assert!(next_page.status == 200 && next_page.path == forms::NEW_CODES, "{next_page:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn sms_code_is_not_resent_too_soon_or_after_the_sign_in_has_expired() {
    let (app, sms, _) = account_with_sms().await;
    let mut browser = pending_sign_in(&app, ADA).await;
    browser.post_form(SEND, &[]).await;
    browser.post_form(SEND, &[]).await;
    assert!(browser.open("/sign-in").await.flash_message().is_some());
    assert_eq!(sms.sent().len(), 2, "one for the enrolment and one for the sign-in");

    app.advance(11 * 60);
    browser.post_form(SEND, &[]).await;
    assert_eq!(sms.sent().len(), 2, "the sign-in has expired");
}

#[tokio::test(flavor = "multi_thread")]
async fn sign_in_shows_an_error_if_the_accounts_only_second_factor_is_no_longer_supported() {
    let (mut app, ..) = account_with_sms().await;

    app.restart_without_extra_factors().await;
    let diagnosis = app.services().admin.diagnosis().diagnose(&ADA, None, None).await.expect("a diagnosis");
    assert!(matches!(diagnosis.reasons[..], [Reason::FactorUnsupported { .. }, Reason::RecoveryLinkNeeded]));

    app.advance(31);
    let page = pending_sign_in(&app, ADA).await.open("/sign-in").await;
    let unsupported = "You can’t use your sign-in method right now.";
    assert!(page.flash_message().expect("a message").contains(unsupported), "{}", page.text());
    assert!(page.has_form(forms::SWITCH_EMAIL), "another address can be used");
}
