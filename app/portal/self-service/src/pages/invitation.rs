//! `/invitation`: the target of the link in an invitation. Opening it changes nothing in the account, because mail
//! scanners follow links.

use postern_core::engine::UseCaseError;
use postern_identity::i18n::time;
use postern_sign_in::InvitationOffer;
use postern_web::ui::link::{self, PasteWithoutScript};
use postern_web::ui::prelude::*;

use crate::AccountPages;
use crate::paths;

const PAGE: Page = paths::INVITATION;

/// The maximum number of applications that the invitation page lists. They fill two rows.
const MAX_APPLICATIONS: usize = 8;

/// Returns the page that accepts an invitation.
pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page).merge(form::<AcceptInvitation>(PAGE).session(StartSession::Always))
}

async fn load_page(visitor: Visitor, State(AccountPages { sign_in, accounts, .. }): State<AccountPages>) -> UiResult {
    let Some(ticket) = link::ticket() else {
        let flash = visitor.flash(PAGE).await?;
        return Ok(flash.refusal().map_or_else(|| link::ask(PAGE), void_link));
    };
    // People often reopen their invitation email just to find the portal. If they are signed in to that account, take
    // them to it.
    if sign_in.is_own_invitation(&visitor.context, &ticket) {
        return Ok(Reply::redirect(Page::ACCOUNT));
    }

    if let Some(invited_in) = sign_in.invitation_language(&ticket).await? {
        visitor.switch_language(visitor.context.browser.language_of_invitee(invited_in));
    }

    let offer = match sign_in.read_invitation(&ticket).await {
        Err(UseCaseError::Refused(refusal)) => return Ok(void_link(&refusal)),
        offer => offer?,
    };
    let applications = accounts.applications_of(offer.id, &offer.user, accounts.identity.now()).await?;
    let applications: Vec<String> = applications.into_iter().map(|application| application.name).collect();
    let signed_in_as = if visitor.context.is_signed_in() { visitor.state().await?.address()? } else { None };
    let signed_in_as = signed_in_as.map(|address| address.to_string());
    let page = view! { <InvitationPage offer applications signed_in_as ticket portal=site().name() /> };
    Ok(Reply::page(t!("invitation-title"), &["webauthn.js"], page))
}

fn void_link(refusal: &Refusal) -> Reply {
    let page = if *refusal == Refusal::LinkUsed {
        view! { <UsedLinkPage support=site().support.clone() /> }.into_any()
    } else {
        view! { <ExpiredLinkPage support=site().support.clone() /> }.into_any()
    };
    Reply::page(t!("invitation-title"), &[link::SCRIPT], page)
}

#[server(prefix = "/forms", endpoint = "invitation", protocol = HtmlForm<AccountPages>)]
async fn accept_invitation(ticket: SecretText, stay: Text) -> UiResult {
    let mut visitor: Visitor = extract().await?;
    let AccountPages { sign_in, .. } = AcceptInvitation::state();

    if sign_in.is_own_invitation(&visitor.context, ticket.text()) {
        return Ok(Reply::redirect(Page::ACCOUNT));
    }
    if visitor.context.is_signed_in() {
        // Check the invitation before ending the current session, so that an invalid link does not sign anybody out.
        sign_in.read_invitation(ticket.text()).await?;
        visitor = visitor.start_over().await?;
    }
    let signed_in = sign_in.accept_invitation(&visitor.context.staying(stay.is_checked()), ticket.text()).await?;
    visitor.control.sign_in(signed_in).await?;
    Ok(Reply::redirect(Page::ADD_FACTOR))
}

#[component]
pub(super) fn InvitationPage(
    offer: InvitationOffer,
    applications: Vec<String>,
    /// The address of another account that the browser is signed in to.
    signed_in_as: Option<String>,
    ticket: String,
    #[prop(into)] portal: String,
) -> impl IntoView {
    let InvitationOffer { address, display_name, inviter, expires_at, .. } = offer;
    let title =
        display_name.map_or_else(|| t!("invitation-welcome"), |name| t!("invitation-welcome", "name", name = &name));
    let lede = i18n::invitation(inviter.as_deref(), &portal, &address);
    let emblem = match inviter {
        Some(name) => view! { <Avatar name /> }.into_any(),
        None => view! { <Emblem icon=IconName::Mail /> }.into_any(),
    };
    let switch =
        signed_in_as.map(|address| view! { <p class="panel">{t!("invitation-signs-out", address = &address)}</p> });
    let hidden = vec![(field!(AcceptInvitation.ticket), ticket)];

    view! {
        <CardPage>
            {emblem}
            <Heading title lede />
            {(!applications.is_empty()).then(|| view! { <Applications names=applications /> })}
            {switch}
            <div class="says" data-says=""></div>
            <NoteTemplate when="no-passkeys" note=NoteView::wait(message!("invitation-no-passkeys")) />
            <NoScript><p class="panel">{t!("invitation-no-passkeys", "no-script")}</p></NoScript>
            <PostForm action=AcceptInvitation::PATH class="stack">
                <Hidden fields=hidden />
                <StaySignedIn field=field!(AcceptInvitation.stay) />
                <Submit label=t!("invitation-accept") />
            </PostForm>
            <p class="footnote">
                {t!("invitation-valid-until", time = time::day_and_time(expires_at))}
                <br />
                {t!("invitation-unexpected")}
            </p>
        </CardPage>
    }
}

#[component]
fn Applications(names: Vec<String>) -> impl IntoView {
    let more = names.len().saturating_sub(MAX_APPLICATIONS);
    let item = |name: String| view! { <li><ApplicationIcon name=name.clone() /><span>{name}</span></li> };
    view! {
        <div class="panel granted">
            <p>{t!("invitation-applications")}</p>
            <ul>{names.into_iter().take(MAX_APPLICATIONS).map(item).collect_view()}</ul>
            {(more > 0).then(|| view! { <p>{t!("invitation-applications", "more", count = more)}</p> })}
        </div>
    }
}

#[component]
pub(super) fn UsedLinkPage(support: Option<String>) -> impl IntoView {
    let contact = i18n::support_contact(support.as_deref());
    view! {
        <CardPage>
            <Emblem icon=IconName::Check />
            <Heading title=t!("invitation-used") lede=t!("invitation-used", "text") />
            <div class="actions"><ButtonLink label=t!("layout-sign-in") href=Page::SIGN_IN.path() /></div>
            <p class="footnote">{t!("invitation-used", "not-you", contact = contact)}</p>
            <PasteWithoutScript page=PAGE />
        </CardPage>
    }
}

#[component]
pub(super) fn ExpiredLinkPage(support: Option<String>) -> impl IntoView {
    view! {
        <CardPage>
            <Emblem icon=IconName::Mail />
            <Heading title=t!("invitation-expired") lede=t!("invitation-expired", "text") />
            {support.map(|contact| view! { <p class="footnote">{t!("error-support", contact = contact)}</p> })}
            <PasteWithoutScript page=PAGE />
        </CardPage>
    }
}
