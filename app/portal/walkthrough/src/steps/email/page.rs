//! `/email-code`: asks for an address, then for the code, then shows the verified address.

use data_encoding::HEXLOWER;
use postern_core::engine::UseCaseError;
use postern_core::factor::email_code::{KIND, Purpose};
use postern_core::model::EmailAddress;
use postern_identity::email::CodeForm;
use postern_sign_in::factors::email::FormTarget;
use postern_sign_in::factors::email::cards::{
    AddressCard, AddressWording, CodeEntryCard, SentCodeView, change_address_button,
};
use postern_sign_in::factors::email::{
    self, EmailCode, EmailCodes, ResendCode, SendCode, UseAnotherAddress, VerifyCode,
};
use postern_web::ui::prelude::*;

use super::explanation::diagram;
use crate::attacks::{self, AttackServices, Target};
use crate::progress::{NextStep, with_rail};
use crate::steps::layout::{StepHeading, VerifiedStep};

const PAGE: Page = Page::EMAIL_CODE;
const SCRIPTS: &[&str] = &["countdown.js"];
const SCOPE: &str = "email-code";

pub fn routes(identity: &IdentityServices) -> Router {
    let mut router = PAGE
        .router(load_page)
        .route_layer(Extension(StartSession::Always))
        .merge(email::forms(SCOPE, FormTarget::new(identity, PAGE, CodeForm::ConfirmAddress)));
    if identity.backend.settings.is_demo {
        router = router.merge(form::<StartDemo>(PAGE).session(StartSession::Always));
    }
    router.with_state(identity.clone()).merge(attacks::routes(identity, &KIND, PAGE))
}

/// Starts the demo's walkthrough by requesting an email code for a made-up address, so that the visitor does not have
/// to type an address.
#[server(prefix = "/forms", endpoint = "email-code/start-demo", protocol = HtmlForm<IdentityServices>)]
pub async fn start_demo() -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let identity = StartDemo::state();
    let codes = EmailCodes::new(&identity);

    if visitor.state().await?.address()?.is_some() {
        return Ok(Reply::redirect(PAGE));
    }

    match codes.send(&visitor.context, CodeForm::ConfirmAddress, &invented_address(&visitor)).await {
        // A double click causes `SendTooSoon`. Treat it as success, because the first click has already sent a code.
        Ok(_) | Err(UseCaseError::Refused(Refusal::SendTooSoon { .. })) => Ok(Reply::redirect(PAGE)),
        Err(error) => Err(error.into()),
    }
}

/// Returns a made-up email address. Each visitor gets their own, because two accounts cannot share an address.
fn invented_address(visitor: &Visitor) -> String {
    format!("visitor-{}@example.org", HEXLOWER.encode(&visitor.context.session.user.as_bytes()[..3]))
}

async fn load_page(FactorOwner(visitor): FactorOwner, State(identity): State<IdentityServices>) -> UiResult {
    let attacks = AttackServices::new(&identity);
    let codes = EmailCodes::new(&identity);
    let flash = visitor.flash(PAGE).await?;
    let state = visitor.state().await?;
    let pending = codes.pending(&visitor.context, Purpose::Prove).await?;
    let verified = load_verified(&attacks, &visitor, &state).await?;

    let next = NextStep::after(&state, PAGE);
    let done = flash.outcome();
    let now = state.now;
    let demo_address = visitor.site.demo.then(|| invented_address(&visitor));
    let content = view! { <EmailCodePage pending verified flash next now demo_address /> };
    Ok(Reply::page(t!("step-email"), SCRIPTS, with_rail(&state, PAGE, done, content.into_any())?))
}

/// View state for an email address that the user has verified.
pub struct Verified {
    pub address: EmailAddress,
    /// The data for simulating attacks on this sign-in method. `None` for signed-in users.
    pub target: Option<Target>,
}

async fn load_verified(
    attacks: &AttackServices,
    visitor: &Visitor,
    state: &SessionState,
) -> UiResult<Option<Verified>> {
    let was_used = state.factor_by_kind(&KIND).is_some_and(|factor| factor.last_used_at.is_some());
    let Some(address) = state.address()?.filter(|_| was_used) else { return Ok(None) };

    let target = Target::load(attacks, visitor, state, &KIND).await?;
    Ok(Some(Verified { address, target }))
}

#[component]
pub fn EmailCodePage(
    pending: Option<EmailCode>,
    verified: Option<Verified>,
    flash: FlashMessage,
    next: Option<NextStep>,
    now: Timestamp,
    /// A made-up email address with which the demo prefills the form. `None` outside a demo.
    demo_address: Option<String>,
) -> impl IntoView {
    let edits_address = flash.outcome() == Some(Outcome::AnotherAddress) || flash.echoed("address").is_some();

    match (pending, verified, flash.refusal()) {
        (Some(code), ..) if !edits_address => {
            let sent = SentCodeView::new(&code, &flash, now);
            let change = action::<UseAnotherAddress>(SCOPE);
            let heading =
                if demo_address.is_some() { demo_heading(&sent, &change) } else { sent.heading(Some(&change)) };
            view! {
                {heading}
                <CodeEntryCard
                    sent
                    verify={action::<VerifyCode>(SCOPE)}
                    resend={action::<ResendCode>(SCOPE)}
                />
            }
            .into_any()
        }
        (_, Some(verified), refusal) => {
            // No code is pending because it has confirmed the address already, for example in another tab.
            let note = if refusal == Some(&Refusal::NoPendingCode) {
                Some(NoteView::info(message!("email-code-already-used")))
            } else {
                flash.note(now, &AddressWording)
            };
            verified_address(verified, note, edits_address, next).into_any()
        }
        _ => {
            let lede = if demo_address.is_some() { t!("email-code-demo") } else { t!("email-code-ask-intro") };
            let note = flash.note(now, &AddressWording);
            let value = demo_address.filter(|_| !edits_address).unwrap_or_default();

            view! {
                <Heading title=t!("email-code-ask-heading") lede />
                <Note note />
                <AddressCard send={action::<SendCode>(SCOPE)} value hint=t!("email-code-address-hint") />
            }
            .into_any()
        }
    }
}

/// Renders the lesson. The form for another address opens above it, so that a visitor can change their mind and go on.
fn verified_address(
    verified: Verified,
    note: Option<NoteView>,
    edits_address: bool,
    next: Option<NextStep>,
) -> impl IntoView {
    let Verified { address, target } = verified;
    let diagram = target.as_ref().map(|target| diagram(&address, target.used_answer()));
    let open = target.is_none() || edits_address;
    let lede = if target.is_some() { t!("email-code-lesson") } else { address.to_string() };
    let form = edits_address
        .then(|| view! { <AddressCard send={action::<SendCode>(SCOPE)} hint=t!("email-code-address-hint") kind=Kind::Outlined /> });
    let another = (!edits_address).then(|| {
        view! { <ButtonForm repeatable=true action={action::<UseAnotherAddress>(SCOPE)} label=t!("email-code-another") kind=Kind::Quiet /> }
    });

    view! {
        <StepHeading title=t!("email-code-verified-heading") lede next />
        <Note note />
        <VerifiedStep diagram target findings=None summary=t!("email-code-manage") open>
            {form}
            <div class="actions">
                <ButtonForm action={action::<ResendCode>(SCOPE)} label=t!("email-code-again") kind=Kind::Outlined />
                {another}
            </div>
        </VerifiedStep>
    }
}

/// Renders the heading above the email code form in demo mode, where no real email is sent.
fn demo_heading(sent: &SentCodeView, change: &str) -> AnyView {
    let text = t!("email-code-demo", "sent", address = &sent.address);

    view! {
        <div class="heading">
            <h1>{t!("email-code-demo", "heading")}</h1>
            <div class="recipient"><p>{with_addresses(&text)}</p>" "{change_address_button(change)}</div>
        </div>
        <Note note=sent.note.clone() />
    }
    .into_any()
}
