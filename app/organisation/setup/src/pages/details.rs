//! `/setup`: the first step, which asks for a name, an email address and a user name.

use postern_sign_in::factors::passkey::NoScriptNote;
use postern_web::ui::link::SCRIPT;
use postern_web::ui::prelude::*;

use super::SetupPages;
use super::draft::Draft;
use super::layout::{Expiry, ServerState, SetupPage, Step};
use super::{SetupWording, link};
use crate::paths;
use crate::service::AdministratorDetails;

const PAGE: Page = paths::SETUP;

pub(super) fn routes() -> Router<SetupPages> {
    PAGE.router(load_page).merge(form::<SaveDetails>(PAGE).session(StartSession::Always))
}

async fn load_page(visitor: Visitor, State(SetupPages { setup, process }): State<SetupPages>) -> UiResult {
    let Some(expires_at) = link::expiry(&setup, link::ticket().expose()).await? else {
        return link::without_link(&visitor).await;
    };
    let server = ServerState::load(&process, &setup).await?;
    let saved = Draft::load(&setup, &visitor.context).await?.map(|draft| draft.details);
    let flash = visitor.flash(PAGE).await?;
    let page = view! { <DetailsPage server saved flash portal=site().name() now=site().now() expires_at /> };
    Ok(Reply::page(t!("setup-title"), &["countdown.js", SCRIPT], page))
}

#[server(prefix = "/forms", endpoint = "setup/details", protocol = HtmlForm<SetupPages>)]
async fn save_details(display_name: Text, address: Text, username: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let SetupPages { setup, .. } = SaveDetails::state();

    let details =
        setup.check_details(link::ticket().expose(), display_name.text(), address.text(), username.optional()).await?;
    Draft::save(&setup, &visitor.context, details).await?;
    Ok(Reply::redirect(Page::SETUP_PASSKEY))
}

#[component]
pub(super) fn DetailsPage(
    server: ServerState,
    /// What this session has submitted before.
    saved: Option<AdministratorDetails>,
    flash: FlashMessage,
    #[prop(into)] portal: String,
    now: Timestamp,
    expires_at: Timestamp,
) -> impl IntoView {
    let user_name = saved.as_ref().and_then(|saved| saved.chosen_user_name.clone()).map_or_default(String::from);
    let (name, address) = saved.map_or_default(|saved| (saved.name, saved.address.to_string()));

    // Do not show `LinkExpired`. This page is only rendered with a valid link, so that refusal was about an earlier
    // link.
    let refusal = flash.refusal().filter(|refusal| **refusal != Refusal::LinkExpired);
    let note = refusal.map(|refusal| describe(refusal, now, &SetupWording));

    view! {
        <SetupPage step=Step::Details server>
            <Heading title=t!("setup-title") lede=t!("setup-intro", portal = &portal) />
            <NoScriptNote>{t!("setup-no-scripts")}</NoScriptNote>
            <Note note />
            <PostForm action=SaveDetails::PATH class="stack">
                <TextField label=t!("setup-name") field=field!(SaveDetails.display_name) value=name autocomplete="name" maxlength=64 />
                <TextField
                    label=t!("setup-address")
                    field=field!(SaveDetails.address)
                    value=address
                    kind="email"
                    autocomplete="email"
                    hint={if holds_emails() { t!("setup-address", "held") } else { t!("setup-address", "hint") }}
                />
                <TextField
                    label=t!("setup-user-name")
                    field=field!(SaveDetails.username)
                    value=user_name
                    autocomplete="off"
                    presence=Presence::Optional
                    hint=t!("setup-user-name", "hint")
                />
                <Submit label=t!("setup-continue") />
            </PostForm>
            <Expiry secs=now.secs_until(expires_at) />
        </SetupPage>
    }
}
