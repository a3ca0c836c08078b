//! `/recover`: starts an account recovery, either from a recovery link or with a temporary access code.

use postern_core::engine::UseCaseError;
use postern_core::model::EmailAddress;
use postern_web::ui::link::{self, PasteWithoutScript};
use postern_web::ui::prelude::*;

use super::page::{SignInWording, code_requested};
use super::service::SignIn;
use crate::factors::email::cards::{request_intro, request_label};
use crate::paths;

pub fn routes() -> Router<SignIn> {
    paths::RECOVER
        .router(load_page)
        .merge(form::<Recover>(paths::RECOVER).session(StartSession::Always))
        .merge(form::<RecoverByCode>(paths::RECOVER).session(StartSession::Always))
}

async fn load_page(visitor: Visitor, State(sign_in): State<SignIn>) -> UiResult {
    let flash = visitor.flash(paths::RECOVER).await?;

    let content = match link::ticket() {
        Some(ticket) => match sign_in.read_recovery_link(&ticket).await {
            Ok(address) => view! { <ValidLink address=address.masked() ticket /> }.into_any(),
            Err(UseCaseError::Refused(_)) => view! { <InvalidLink /> }.into_any(),
            Err(error) => return Err(error.into()),
        },
        None if flash.refusal() == Some(&Refusal::LinkExpired) => view! { <InvalidLink /> }.into_any(),
        None => address_step(&flash, visitor.site.now()),
    };
    Ok(Reply::page(t!("recovery-title"), &[link::SCRIPT], view! { <CardPage>{content}</CardPage> }))
}

/// Starts account recovery from a recovery link. Opens a new session, emails a sign-in code and redirects
/// to the sign-in page.
#[server(prefix = "/forms", endpoint = "recover", protocol = HtmlForm<SignIn>)]
async fn recover(ticket: SecretText) -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = Recover::state();

    sign_in.read_recovery_link(ticket.text()).await?;
    let visitor = visitor.start_over().await?;
    match sign_in.begin_recovery(&visitor.context, ticket.text()).await {
        Ok(_) => Ok(Reply::redirect(Page::SIGN_IN)),
        Err(UseCaseError::Refused(refusal)) => Ok(Reply::flash(refusal, Page::SIGN_IN)),
        Err(error) => Err(error.into()),
    }
}

/// Starts account recovery for a user who has a temporary access code. Emails a sign-in code to `address` first.
#[server(prefix = "/forms", endpoint = "recover/address", protocol = HtmlForm<SignIn>)]
async fn recover_by_code(address: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = RecoverByCode::state();

    let address = address.required()?.parse::<EmailAddress>().map_err(Refusal::NotAnAddress)?;

    let visitor = visitor.start_over().await?;
    let receipt = sign_in.begin_recovery_by_code(&visitor.context, &address).await?;
    Ok(code_requested(&receipt))
}

pub fn address_step(flash: &FlashMessage, now: Timestamp) -> AnyView {
    let note = flash.note(now, &SignInWording);
    let lede = if holds_emails() {
        t!("access-code-begin", "held", contact = contact())
    } else {
        t!("access-code-begin", contact = contact())
    };

    view! {
        <Heading title=t!("recovery-title") lede />
        <Note note />
        <PostForm action=RecoverByCode::PATH>
            <TextField
                label=t!("email-code-address")
                field=field!(RecoverByCode.address)
                kind="email"
                autocomplete="username"
                autofocus=true
            >
                <Submit label=request_label(t!("sign-in-send")) />
            </TextField>
        </PostForm>
        <PasteWithoutScript page=paths::RECOVER />
        <div class="links">
            <ButtonLink label=t!("sign-in-help-back") href=Page::SIGN_IN.path() kind=Kind::Quiet />
        </div>
    }
    .into_any()
}

#[component]
fn ValidLink(address: String, ticket: String) -> impl IntoView {
    let points = [t!("recovery-have-factor-ready"), t!("recovery-ends-sessions")];
    let hidden = vec![(field!(Recover.ticket), ticket)];
    view! {
        <Heading title=t!("recovery-title") lede=request_intro(t!("recovery-intro", address = address)) />
        <Card>
            <ul class="points">{points.map(|text| view! { <li>{text}</li> })}</ul>
            <ButtonForm action=Recover::PATH label=request_label(t!("challenge-email-send")) hidden />
        </Card>
    }
}

#[component]
fn InvalidLink() -> impl IntoView {
    view! {
        <Heading title=t!("recovery-link-invalid-heading") lede=t!("recovery-link-invalid", contact = contact()) />
        <ButtonLink label=t!("access-code-use") href=paths::RECOVER.path() kind=Kind::Outlined />
        <PasteWithoutScript page=paths::RECOVER />
    }
}
