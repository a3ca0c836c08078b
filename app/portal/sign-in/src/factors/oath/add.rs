//! `/account/add/app` and `/account/add/token`: the pages on which a user scans a QR code and enters the first code.

use postern_core::factor::{hotp, totp};
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

use super::code_form::{Check, CodeForm, FormScope};
use super::messages::{CodeWording, scan_message};
use super::qr_code::{app_links, enrolment_qr_code, manual_entry};
use super::service::{Enrolment, OathService, OathSetting, Status};
use crate::factors::naming::unused_name;
use crate::paths;

/// The scripts that a TOTP or HOTP enrolment page must load, for its countdown and its copy button.
pub const SCRIPTS: &[&str] = &["countdown.js", "copy.js"];

/// Returns the account page for adding an authenticator app (TOTP) or a hardware token (HOTP), depending on `S`.
pub fn add_page<S: OathSetting>() -> Page {
    if S::KIND == hotp::KIND { paths::ADD_TOKEN } else { Page::ADD_APP }
}

pub fn routes<S: OathSetting>(identity: &IdentityServices) -> Router {
    let page = add_page::<S>();
    let begin_adding = form::<BeginAdding>(page)
        .at(form_scope(&S::KIND))
        .summary(async |_: SignedIn, _| Ok(ActionSummary::add_factor()));

    page.router(load_page::<S>)
        .route_layer(map_response(keep_opener))
        .merge(begin_adding)
        .merge(form::<Check>(page).at(form_scope(&S::KIND)).followed_by(Page::ACCOUNT))
        .with_state(FormScope::new(S::KIND, page, identity))
}

/// Returns the URL of the form handler that creates a secret and redirects to its QR code.
pub fn add_action<S: OathSetting>() -> String {
    action::<BeginAdding>(form_scope(&S::KIND))
}

fn form_scope(kind: &FactorKind) -> String {
    format!("account/{kind}")
}

#[server(prefix = "/forms", endpoint = "{kind}/begin", protocol = HtmlForm<FormScope>)]
async fn begin_adding() -> UiResult {
    let me: SignedIn = extract().await?;
    let FormScope { kind, identity, .. } = BeginAdding::state();

    identity.policy.authorize_enrolment(&me.account, me.state.user(), me.state.now)?;

    // A server function cannot be generic, so choose between HOTP and TOTP at run time.
    if kind == hotp::KIND {
        begin(&me, OathService::<hotp::Setting>::new(&identity)).await
    } else {
        begin(&me, OathService::<totp::Setting>::new(&identity)).await
    }
}

async fn begin<S: OathSetting>(me: &SignedIn, service: OathService<S>) -> UiResult {
    let state = &me.state;
    // Create a secret only if no enrolment is pending, because the user may already have scanned the QR code of the
    // pending enrolment.
    if !matches!(service.browser_status(state)?, Status::Pending(_)) {
        let is_taken = |name: &str| state.enrolled().chain(state.suspended()).any(|factor| factor.name == name);
        let name = unused_name(&S::default_name(), is_taken);
        service.begin_in_browser(&me.account, &me.control, S::default(), None, Some(&name)).await?;
    }
    Ok(Reply::redirect(add_page::<S>()))
}

async fn load_page<S: OathSetting>(FactorOwner(visitor): FactorOwner, State(scope): State<FormScope>) -> UiResult {
    let me = SignedIn::try_from(visitor)?;
    let service = OathService::<S>::new(&scope.identity);
    let state = &me.state;

    let flash = me.flash(add_page::<S>()).await?;
    let wording = CodeWording::for_enrolment(S::default());
    let page = if let Status::Pending(enrolment) = service.browser_status(state)? {
        let next_attempt =
            service.identity.verifier.next_attempt(me.context.session.user, &S::KIND, me.site.now()).await?;
        let mut answer = AnswerState::new(flash.refusal(), next_attempt, state.now, &wording);
        match flash.outcome() {
            Some(Outcome::OtherAppVerified) => answer.note = Some(NoteView::refused(message!("totp-other-app"))),
            Some(Outcome::SubmitAgain) => answer.note = Some(NoteView::done(message!("oath-enter-again"))),
            _ => {}
        }
        scan_card(&enrolment, answer)
    } else if OathService::<S>::pending(state).is_some_and(|factor| service.is_bound(factor.id)) {
        // An enrolment is pending, but the user must re-authenticate before seeing its QR code again. Show
        // a button for that.
        let note = flash.note(state.now, &wording).unwrap_or_else(|| NoteView::info(message!("oath-hidden")));
        start_card::<S>(Some(note), t!("oath-continue"))
    } else {
        // No enrolment is pending. If the user has just submitted a code, tell them that the enrolment has expired.
        let has_expired = flash.is_from(&action::<Check>(form_scope(&S::KIND))) || flash.outcome().is_some();
        let refusal = if has_expired { Some(&Refusal::NotEnrolled) } else { flash.refusal() };
        let refusal = refusal.or(state.has_expired_enrolment(&S::KIND).then_some(&Refusal::NotEnrolled));
        start_card::<S>(refusal.map(|refusal| describe(refusal, state.now, &wording)), t!("oath-show"))
    };

    Ok(Reply::page(scan_message(&S::KIND).title, SCRIPTS, page))
}

fn scan_card<S: OathSetting>(enrolment: &Enrolment<S>, answer: AnswerState) -> AnyView {
    let Message { title, text } = scan_message(&S::KIND);
    let note = answer.note.clone();
    let links = app_links(&enrolment.provisioning, &S::KIND);
    let qr_code = enrolment_qr_code(&enrolment.provisioning);
    let manual = manual_entry(&enrolment.provisioning, None);
    let action = action::<Check>(form_scope(&S::KIND));
    let kind = S::KIND;
    let resync = (S::KIND == hotp::KIND)
        .then(|| view! { <ButtonLink label=t!("hotp-resync") href=Page::RESYNC_TOKEN.path() kind=Kind::Quiet /> });

    view! {
        <CardPage>
            <Heading title lede=text />
            <Note note />
            <div class="scan-card">
                {links}
                {qr_code}
                <div class="scan-side">
                    <CodeForm action kind answer hint=None><Submit label=t!("oath-confirm") /></CodeForm>
                </div>
            </div>
            {manual}
            <div class="links">{resync}{other_methods()}</div>
        </CardPage>
    }
    .into_any()
}

/// Renders the page without a QR code, with a button that starts or resumes the enrolment.
fn start_card<S: OathSetting>(note: Option<NoteView>, label: String) -> AnyView {
    view! {
        <CardPage>
            <Heading title={scan_message(&S::KIND).title} />
            <Note note />
            <ButtonForm repeatable=true action={add_action::<S>()} label />
            <div class="links">{other_methods()}</div>
        </CardPage>
    }
    .into_any()
}

fn other_methods() -> AnyView {
    view! { <ButtonLink label=t!("add-factor-other") href=Page::ADD_FACTOR.path() kind=Kind::Quiet /> }.into_any()
}
