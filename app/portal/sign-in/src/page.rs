//! `/sign-in`: asks for an email address, then for the code that was sent to it, then for a second factor.

use data_encoding::BASE64URL_NOPAD;
use http::request::Parts;
use postern_core::engine::{InternalError, UseCaseError};
use postern_core::factor::email_code::{self, Purpose};
use postern_core::factor::passkey::AuthenticationResponse;
use postern_core::factor::{is_second_factor, recovery_codes};
use postern_core::model::{FactorLevel, PasskeyError, SessionContext};
use postern_core::rules::Availability;
use postern_identity::email::CodeForm;
use postern_identity::factor_method::FactorAnswer;
use postern_identity::sessions::CompletedSignIn;
use postern_web::session::address_cookie;
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::prelude::*;
use postern_web::ui::{ReturnApplication, pending_authorization, return_application};

use super::api::PASSKEY_OPTIONS;
use super::challenge::{Challenge, Flow, SCRIPTS, read_challenge_response, verification_routes};
use super::service::{FactorsToReview, SignIn, SignInOutcome};
use super::{access_code, factor_review};
use crate::challenge::ChallengeTarget;
use crate::factors::email::SendReceipt;
use crate::factors::email::cards::{CodeEntryCard, SentCodeView, request_label};
use crate::factors::passkey::{PasskeyService, passkey_form};
use crate::paths;

const PAGE: Page = Page::SIGN_IN;

/// The flash message field for the credential ID of a removed passkey that the user has tried to sign in with.
pub(super) const REMOVED_PASSKEY: &str = "removed-passkey";

/// The id of the form that asks for the email address.
const ADDRESS_FORM: &str = "by-email";

pub const FLOW: Flow = Flow { page: PAGE, action: |kind| action::<VerifyFactor>(kind), key_options: PASSKEY_OPTIONS };

pub fn routes(sign_in: &SignIn, factors: &FactorCatalog) -> Router<SignIn> {
    verification_routes::<VerifyFactor>(sign_in, factors, FactorLevel::Code, StartSession::Always, PAGE)
        .route(PAGE.path(), get(load_page).layer((map_response(keep_opener), Extension(StartSession::OrTransient))))
        .merge(form::<SendCode>(PAGE).session(StartSession::Always))
        .merge(form::<VerifyCode>(PAGE).session(StartSession::Always))
        .merge(form::<ResendCode>(PAGE).session(StartSession::Always))
        .merge(form::<Cancel>(PAGE).session(StartSession::Always))
        .merge(form::<VerifyPasskey>(PAGE).session(StartSession::OrTransient))
}

async fn load_page(visitor: Visitor, State(sign_in): State<SignIn>) -> UiResult {
    if visitor.context.is_signed_in() {
        return Ok(Reply::redirect(next_page()));
    }

    let flash = visitor.flash(PAGE).await?;
    if !visitor.control.is_new()
        && let Some(step) = load_later_step(&visitor, &sign_in, &flash).await?
    {
        let application = return_application();
        return Ok(Reply::page(t!("sign-in-title"), SCRIPTS, view! { <SignInPage application step /> }));
    }
    load_first_step(&visitor, &sign_in, flash).await
}

async fn load_first_step(visitor: &Visitor, sign_in: &SignIn, flash: FlashMessage) -> UiResult {
    // Only error messages need the countdown script. Leave it out otherwise, so that the page loads faster.
    let scripts = if flash.refusal().is_some() { SCRIPTS } else { &["webauthn.js"] };
    let is_blank = field!(SendCode.address).submitted().is_none() && flash.refusal().is_none();
    let has_expired = is_blank && visitor.context.session.pending.is_some();
    let flash = if has_expired { Refusal::NoSignIn.into() } else { flash };

    let step = FirstStep {
        flash,
        login_hint: login_hint().filter(|_| is_blank),
        application: return_application(),
        remembered: remembered_address(visitor, sign_in).await?,
        can_sign_up: sign_in.is_sign_up_open(),
        has_factors: has_unsaved_factors(visitor, sign_in).await?,
    };
    Ok(Reply::page(t!("sign-in-title"), scripts, step.view(&visitor.site.origin(), visitor.site.now())))
}

/// Returns whether signing in would discard second factors that the visitor has enrolled in the walkthrough.
async fn has_unsaved_factors(visitor: &Visitor, sign_in: &SignIn) -> UiResult<bool> {
    // If the next page is `ADD_FACTOR`, the visitor already knows that they must add their factors again after signing
    // in, and needs no warning.
    Ok(sign_in.is_sign_up_open()
        && visitor.site.features().walkthrough == Availability::Everyone
        && next_page() != Page::ADD_FACTOR
        && !visitor.control.is_new()
        && visitor.state().await?.enrolled().any(is_second_factor))
}

/// Renders the current step of a sign-in in progress. Returns `None` if the user must enter an email address first.
async fn load_later_step(visitor: &Visitor, sign_in: &SignIn, flash: &FlashMessage) -> UiResult<Option<AnyView>> {
    if let Some(pending) = sign_in.pending(&visitor.context).await? {
        // The email code has already been accepted. Any message about it comes from a stale tab, so ignore it.
        let is_outdated = flash.is_from(VerifyCode::PATH) || flash.is_from(ResendCode::PATH);
        let flash = if is_outdated { &FlashMessage::default() } else { flash };

        if let Some(review) = &pending.review {
            return Ok(Some(review_step(review, flash, visitor.site.now())));
        }

        let challenge = Challenge::new(visitor, FLOW, &pending.choices, flash);
        if access_code::is_selected(&pending, &challenge) {
            return Ok(Some(access_code_step(&pending.address.to_string(), pending.needs_recovery, &challenge)));
        }

        return Ok(Some(second_factor_step(&pending.address.to_string(), &challenge)));
    }
    let address = field!(SendCode.address).submitted();
    let code = sign_in.email_codes.pending(&visitor.context, Purpose::SignIn).await?.filter(|_| address.is_none());
    let Some(code) = code else { return Ok(None) };

    let save = has_unsaved_factors(visitor, sign_in).await?.then(save_first);
    Ok(Some((save, code_step(SentCodeView::new(&code, flash, visitor.site.now()))).into_any()))
}

/// Returns the `login_hint` email address, if an OpenID Connect client has redirected the browser here.
fn login_hint() -> Option<String> {
    pending_authorization()?.login_hint().map(|address| address.to_string())
}

/// Returns the email address that this browser last signed in with, to prefill the form. Returns `None` if the account
/// has since forgotten this browser, for example through "End other sessions".
async fn remembered_address(visitor: &Visitor, sign_in: &SignIn) -> Result<Option<String>, InternalError> {
    let records = visitor.site.records();
    let https = visitor.site.is_https();
    let address = with_context(|parts: &Parts| address_cookie::read(records, &parts.headers, https)).flatten();
    let Some(address) = address else { return Ok(None) };
    // If the remembered account's record is corrupt, prefill nothing and carry on. Returning an error here would stop
    // this browser from signing in to any account.
    let is_known = sign_in.knows_browser(&visitor.context, &address).await;
    InternalError::skip_unreadable(is_known.map(|is_known| is_known.then(|| address.to_string())))
}

/// Emails a sign-in code to `address`, cancelling any pending sign-in. Sends nothing if the user has already signed in
/// from another tab.
#[server(prefix = "/forms", endpoint = "sign-in/send", protocol = HtmlForm<SignIn>)]
async fn send_code(address: Text, stay: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = SendCode::state();

    if visitor.context.is_signed_in() {
        return Ok(already_signed_in());
    }

    let address = address.required()?;
    let mut context = visitor.context.clone();
    if context.session.pending.is_some() {
        context.session = sign_in.cancel(&context).await?;
        visitor.control.update(&context.session).await?;
    }

    let receipt = request_code(&visitor, &sign_in, &context.staying(stay.is_checked()), Some(address)).await?;
    Ok(code_requested(&receipt))
}

/// Redirects to the form for entering the email code.
///
/// When a rate limit on sending is exceeded, Postern stops emailing unknown addresses. The form then warns that the
/// code may not have been sent.
pub fn code_requested(receipt: &SendReceipt) -> Reply {
    if receipt.is_for_known_addresses_only {
        Reply::done(Outcome::CodeSentIfKnown, PAGE)
    } else {
        Reply::redirect(PAGE)
    }
}

#[server(prefix = "/forms", endpoint = "sign-in/resend", protocol = HtmlForm<SignIn>)]
async fn resend_code() -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = ResendCode::state();

    let receipt = request_code(&visitor, &sign_in, &visitor.context, None).await?;
    Ok(Reply::done(
        if receipt.is_for_known_addresses_only { Outcome::CodeSentIfKnown } else { Outcome::CodeResent },
        PAGE,
    ))
}

/// Emails a sign-in code to `address`. If `address` is `None`, sends a new code to the previous address.
///
/// If the session is about to expire, restarts it so that the user has time to enter the code.
async fn request_code(
    visitor: &Visitor,
    sign_in: &SignIn,
    context: &SessionContext,
    address: Option<&str>,
) -> UiResult<SendReceipt> {
    let context = sign_in.identity.sessions.with_time_to_sign_in(context, email_code::LIFETIME);
    let receipt = match address {
        Some(address) => sign_in.email_codes.send(&context, CodeForm::SignIn, address).await?,
        None => sign_in.email_codes.resend(&context, CodeForm::SignIn).await?,
    };
    visitor.control.update(&context.session).await?;
    Ok(receipt)
}

/// Cancels the sign-in, forgets the remembered email address and returns to the first step.
#[server(prefix = "/forms", endpoint = "sign-in/another", protocol = HtmlForm<SignIn>)]
async fn cancel() -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = Cancel::state();
    visitor.control.update(&sign_in.cancel(&visitor.context).await?).await?;
    Ok(Reply::redirect(PAGE).forget_address())
}

#[server(prefix = "/forms", endpoint = "sign-in/check", protocol = HtmlForm<SignIn>)]
async fn verify_code(code: SecretText) -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = VerifyCode::state();

    let code = code.code()?;
    match sign_in.verify_email_code(&visitor.context, &code).await? {
        SignInOutcome::SecondFactorRequired(session) => {
            visitor.control.update(&session).await?;
            Ok(Reply::redirect(PAGE))
        }
        SignInOutcome::SignedIn(signed_in) => {
            complete_sign_in(&visitor, signed_in.is_new.then_some(Outcome::AccountCreated), signed_in).await
        }
    }
}

#[server(prefix = "/forms", endpoint = "sign-in/{kind}", protocol = HtmlForm<ChallengeTarget>)]
async fn verify_factor(code: SecretText, answer: SecretText) -> UiResult {
    let visitor: Visitor = extract().await?;
    let ChallengeTarget { kind, sign_in, .. } = VerifyFactor::state();
    answer_sign_in(&visitor, &sign_in, &read_challenge_response(&kind, &code, &answer)?).await
}

/// Completes the pending sign-in with the second factor in `answer`, and returns the redirect to the next page. For use
/// in form handlers.
///
/// # Errors
/// Fails like [`SignIn::verify_second_factor`].
pub async fn answer_sign_in(visitor: &Visitor, sign_in: &SignIn, answer: &FactorAnswer) -> UiResult {
    let signed_in = sign_in.verify_second_factor(&visitor.context, answer).await?;
    let outcome = match &visitor.context.session.pending {
        Some(pending) if pending.restores.is_some() => Some(Outcome::AddressRestored),
        _ => (answer.kind == recovery_codes::KIND).then_some(Outcome::RecoveryUsed),
    };
    complete_sign_in(visitor, outcome, signed_in).await
}

#[server(prefix = "/forms", endpoint = "sign-in/passkey", protocol = HtmlForm<SignIn>)]
async fn verify_passkey(answer: SecretText, stay: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = VerifyPasskey::state();
    let keys = PasskeyService::new(&sign_in.identity);

    if visitor.context.is_signed_in() {
        return Ok(already_signed_in());
    }
    let answer = AuthenticationResponse::parse(answer.text()).map_err(Refusal::BadAssertion)?;
    let cookie = with_context(|parts: &Parts| keys.ceremony_cookie(&parts.headers, &answer)).flatten();

    match keys.sign_in_with_passkey(&visitor.context.staying(stay.is_checked()), &answer, cookie.as_ref()).await {
        Ok((_, signed_in)) => complete_sign_in(&visitor, None, signed_in).await,
        // Errors are normally saved in the session and shown after a redirect. This browser has no stored session, so
        // render the error directly.
        Err(UseCaseError::Refused(refusal))
            if visitor.control.is_transient() && !matches!(refusal, Refusal::TooManySessions { .. }) =>
        {
            load_first_step(&visitor, &sign_in, refusal.into()).await
        }
        Err(UseCaseError::Refused(refusal @ Refusal::BadAssertion(PasskeyError::RemovedKey))) => {
            Ok(Reply::flash(refusal, PAGE).with(REMOVED_PASSKEY, BASE64URL_NOPAD.encode(answer.credential_id())))
        }
        Err(error) => Err(error.into()),
    }
}

/// Signs the session in, and redirects to the next page. A user who entered a recovery code goes to the lost-device
/// page, because they have probably lost a factor.
async fn complete_sign_in(visitor: &Visitor, outcome: Option<Outcome>, signed_in: CompletedSignIn) -> UiResult {
    let offers_passkey = signed_in.offers_passkey;
    visitor.control.sign_in(signed_in).await?;
    Ok(match (outcome, next_page()) {
        _ if offers_passkey => Reply::redirect(Page::PASSKEY_OFFER),
        (Some(outcome @ Outcome::RecoveryUsed), _) => Reply::done(outcome, Page::LOST_DEVICE),
        (Some(outcome), Page::ACCOUNT) => Reply::done(outcome, Page::ACCOUNT),
        (_, next) => Reply::redirect(next),
    })
}

/// Builds the response to a sign-in form from a stale tab, after the user has signed in from another tab.
fn already_signed_in() -> Reply {
    match next_page() {
        Page::ACCOUNT => Reply::done(Outcome::AlreadySignedIn, Page::ACCOUNT),
        page => Reply::redirect(page),
    }
}

/// The layout of all sign-in steps after the first. Names the `application` that redirected the user here, if any.
#[component]
pub fn SignInPage(application: Option<ReturnApplication>, step: AnyView) -> impl IntoView {
    let application = application.map(|ReturnApplication { name, .. }| {
        let text = t!("sign-in-to-open", name = &name);
        view! { <p class="destination"><ApplicationIcon name />{text}</p> }
    });
    view! { <CardPage class="sign-in">{application} {step}</CardPage> }
}

/// The view model of the first sign-in step, where the user chooses a passkey or enters an email address.
#[derive(Default)]
pub struct FirstStep {
    pub flash: FlashMessage,
    /// The application that redirected here.
    pub application: Option<ReturnApplication>,
    /// The address with which this browser last signed in.
    pub remembered: Option<String>,
    pub can_sign_up: bool,
    /// The address that an application has suggested.
    pub login_hint: Option<String>,
    /// Whether the visitor has set up second factors in the walkthrough, and can save them to an account.
    pub has_factors: bool,
}

impl FirstStep {
    pub fn view(self, origin: &str, now: Timestamp) -> AnyView {
        let Self { flash, application, remembered, login_hint, can_sign_up, has_factors } = &self;
        let is_blank = flash.is_empty() && application.is_none() && remembered.is_none() && login_hint.is_none();
        let content = if is_blank {
            prerendered(&(origin, *can_sign_up, *has_factors), |&(origin, can_sign_up, has_factors)| {
                Self { can_sign_up, has_factors, ..Self::default() }.content(origin, site().now())
            })
        } else {
            self.content(origin, now)
        };
        view! { <CardPage class="sign-in">{content}</CardPage> }.into_any()
    }

    fn content(self, origin: &str, now: Timestamp) -> AnyView {
        let heading = self.heading();
        // Tell new users that they can sign up. The heading normally says so, but not when it shows the
        // name of an application.
        let sign_up = (self.can_sign_up && self.application.is_some())
            .then(|| view! { <p class="footnote">{t!("sign-in-can-sign-up")}</p> });
        let Self { flash, remembered, login_hint, has_factors, .. } = self;
        let field = field!(SendCode.address);
        let remembered = remembered.filter(|_| login_hint.is_none() && field.submitted().is_none());
        let forget = remembered.is_some().then(not_you);
        let value = login_hint.or(remembered).unwrap_or_default();

        let note = match flash.outcome() {
            Some(Outcome::SignedOut) => Some(NoteView::done(Message::title_only(t!("sign-in-signed-out")))),
            Some(Outcome::AccountDeleted) => Some(NoteView::done(message!("sign-in-account-deleted"))),
            Some(Outcome::Removed) => Some(NoteView::done(message!("sign-in-method-removed"))),
            Some(Outcome::AddressRestored) => Some(NoteView::done(message!("recovery-address-restored"))),
            _ => flash.note(now, &SignInWording),
        };
        let passkey = passkey_form(note, flash.echoed(REMOVED_PASSKEY), VerifyPasskey::PATH, origin);
        let save = has_factors.then(save_first);
        let checked = field!(VerifyPasskey.stay).is_checked("yes", false);

        view! {
            {heading}
            {passkey.note}
            {save}
            <StaySignedIn field=field!(SendCode.stay) form=ADDRESS_FORM checked />
            {passkey.form}
            <p class="or">{t!("sign-in-or")}</p>
            <PostForm id=ADDRESS_FORM action=SendCode::PATH>
                <TextField
                    label=t!("email-code-address")
                    field
                    value
                    kind="email"
                    autocomplete="username webauthn"
                >
                    <Submit label=request_label(t!("sign-in-send")) kind=Kind::Outlined />
                </TextField>
            </PostForm>
            {sign_up}
            <NoScript><p class="footnote">{t!("sign-in-no-scripts")}</p></NoScript>
            <div class="links">
                {forget}
                <ButtonLink label=t!("sign-in-help") href=paths::HELP.path() kind=Kind::Quiet />
            </div>
        }
        .into_any()
    }

    fn heading(&self) -> AnyView {
        let Some(ReturnApplication { name, host, .. }) = self.application.clone() else {
            let title = if self.can_sign_up { t!("sign-in-heading", "or-sign-up") } else { t!("sign-in-heading") };
            return view! { <Heading title /> }.into_any();
        };
        let title = t!("sign-in-heading", "application", name = &name);
        let heading = match host.filter(|host| *host != name) {
            Some(lede) => view! { <Heading title lede /> }.into_any(),
            None => view! { <Heading title /> }.into_any(),
        };
        view! { <ApplicationIcon name />{heading} }.into_any()
    }
}

pub fn code_step(sent: SentCodeView) -> AnyView {
    let heading = sent.heading(Some(Cancel::PATH));
    view! {
        <Emblem icon=IconName::Mail />
        {heading}
        <CodeEntryCard sent verify=VerifyCode::PATH resend=ResendCode::PATH may_be_withheld=true />
    }
    .into_any()
}

pub fn second_factor_step(address: &str, challenge: &Challenge<'_>) -> AnyView {
    view! {
        <Heading title=t!("sign-in-second-heading") lede=t!("sign-in-second-intro", address = address) />
        {challenge.view()}
        <div class="links">{not_you()}</div>
    }
    .into_any()
}

pub fn access_code_step(address: &str, needs_recovery: bool, challenge: &Challenge<'_>) -> AnyView {
    view! {
        {access_code::view(address, needs_recovery, challenge)}
        <div class="links">{not_you()}</div>
    }
    .into_any()
}

pub fn review_step(review: &FactorsToReview, flash: &FlashMessage, now: Timestamp) -> AnyView {
    view! {
        {factor_review::view(review, flash, now)}
        <div class="links">{not_you()}</div>
    }
    .into_any()
}

fn save_first() -> AnyView {
    view! {
        <Note note=NoteView::info(message!("sign-in-not-saved")) />
        <ButtonLink label=t!("save-account-heading") href=Page::SAVE_SESSION.path() kind=Kind::Outlined />
    }
    .into_any()
}

fn not_you() -> AnyView {
    view! { <ButtonForm repeatable=true action=Cancel::PATH label=t!("sign-in-not-you") kind=Kind::Quiet /> }.into_any()
}

pub struct SignInWording;

impl Wording for SignInWording {
    fn missing(&self) -> Message {
        message!("email-code-no-address")
    }

    fn address_taken(&self) -> Message {
        message!("sign-in-address-taken")
    }

    fn unknown_key(&self) -> Message {
        let mut message = message!("sign-in-unknown-passkey", contact = contact());
        if use_context::<Site>().is_some_and(|site| site.features().walkthrough == Availability::Everyone) {
            message.text = t!("sign-in-unknown-passkey", "walkthrough", contact = contact());
        }
        message
    }

    fn suspended(&self) -> Message {
        message!("sign-in-suspended")
    }
}
