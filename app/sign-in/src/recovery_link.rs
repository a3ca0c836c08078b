//! `/recover`, the target of recovery links.

use postern_core::engine::UseCaseError;
use postern_web::ui::prelude::*;

use super::service::SignIn;
use crate::paths;

pub fn routes() -> Routes {
    Routes::new().page(paths::RECOVER, load_page).form::<Recover>(paths::RECOVER, &[]).without_expiry()
}

async fn load_page() -> UiResult {
    let ticket = query("ticket").unwrap_or_default();
    let content = match expect_context::<SignIn>().read_recovery_link(&ticket).await {
        Ok(address) => view! { <ValidLink address=address.masked() ticket /> }.into_any(),
        Err(UseCaseError::Refused(_)) => view! { <InvalidLink /> }.into_any(),
        Err(error) => return Err(error.into()),
    };
    Ok(Reply::page(t!("recovery-title"), &[], view! { <CardPage>{content}</CardPage> }))
}

/// Sends the email code in a new session, and continues on the sign-in page.
#[server(prefix = "/forms", endpoint = "recover", protocol = HtmlForm)]
async fn recover(ticket: Input) -> UiResult {
    let (request, sign_in) = context::<SignIn>()?;
    sign_in.read_recovery_link(ticket.text()).await?;
    let request = request.start_over().await?;
    match sign_in.begin_recovery(&request.context, ticket.text()).await {
        Ok(_) => Ok(Reply::redirect(Page::SIGN_IN)),
        Err(UseCaseError::Refused(refusal)) => Ok(Reply::flash(refusal, Page::SIGN_IN)),
        Err(error) => Err(error.into()),
    }
}

#[component]
fn ValidLink(address: String, ticket: String) -> impl IntoView {
    let points = [t!("recovery-have-factor-ready"), t!("recovery-ends-sessions"), t!("recovery-single-use")];
    let hidden = vec![(field!(Recover.ticket), ticket)];
    view! {
        <Heading title=t!("recovery-title") lede=t!("recovery-intro", address = address) />
        <Card>
            <ul class="points">{points.map(|text| view! { <li>{text}</li> })}</ul>
            <ButtonForm once=true action=Recover::PATH label=t!("challenge-email-send") hidden />
        </Card>
    }
}

#[component]
fn InvalidLink() -> impl IntoView {
    view! {
        <Heading title=t!("recovery-link-invalid-heading") lede=t!("recovery-link-invalid", contact = contact()) />
    }
}
