//! `/account/profile`: name, email address, export and deletion.

use postern_core::assurance::OwnerAction;
use postern_web::ui::prelude::*;

use super::change_address::SendCode;
use super::export::{export_action, export_note, export_route};
use super::flash::{AccountOutcome, flash_note};
use super::items::embed_date;
use crate::AccountPages;
use crate::paths;
use crate::service::Accounts;

const PAGE: Page = Page::PROFILE;

pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page).merge(form::<SetName>(PAGE).summary(summarize_set_name)).merge(export_route(PAGE))
}

/// The view model of the page.
pub struct Profile {
    pub address: String,
    pub user_name: String,
    pub display_name: Option<String>,
    pub created_at: Timestamp,
    pub may_change_address: bool,
    pub may_delete: bool,
    /// `None` unless the account is linked to a directory entry.
    pub directory: Option<FromDirectory>,
    pub flash: FlashMessage,
}

/// How the LDAP directory affects the profile: whether it controls the display name, and whether it proposes a new
/// email address.
pub struct FromDirectory {
    pub sets_name: bool,
    pub proposed_address: Option<String>,
}

async fn load_page(Enrolled(me): Enrolled, State(accounts): State<Accounts>) -> UiResult {
    let state = &me.state;
    let account = state.require_account()?;

    let may = |action| !accounts.identity.policy.is_reserved_for_admins(action, state.user());
    let profile = Profile {
        address: state.account_address()?.to_string(),
        user_name: account.user_name.to_string(),
        display_name: account.display_name.clone(),
        created_at: account.created_at,
        may_change_address: may(OwnerAction::ChangeAddress),
        may_delete: may(OwnerAction::Delete),
        directory: account.organisation.source_entry().map(|_| FromDirectory {
            sets_name: account.organisation.has_name_from_directory(),
            proposed_address: accounts.proposed_address(state).map(ToString::to_string),
        }),
        flash: me.flash(PAGE).await?,
    };

    let page = view! { <ProfilePage profile now=state.now /> };
    Ok(Reply::page(t!("profile-title"), &["countdown.js"], page))
}

#[server(prefix = "/forms", endpoint = "account/name", protocol = HtmlForm<Accounts>)]
async fn set_name(display_name: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = SetName::state();
    accounts.set_display_name(&me.account, display_name.text()).await?;
    Ok(AccountOutcome::NameChanged.redirect())
}

async fn summarize_set_name(_: SignedIn, form: SetName) -> UiResult<ActionSummary> {
    let summary = ActionSummary::new(t!("account-update-name"));
    Ok(summary.detail(t!("account-your-name"), form.display_name.text()))
}

#[component]
pub(super) fn ProfilePage(profile: Profile, now: Timestamp) -> impl IntoView {
    let Profile { address, user_name, display_name, created_at, may_change_address, may_delete, directory, flash } =
        profile;
    let note = export_note(PAGE, &flash).or_else(|| flash_note(&flash, 0, now));

    let name = match display_name {
        Some(name) if directory.as_ref().is_some_and(|directory| directory.sets_name) => synced_name(name),
        current => name_form(current.unwrap_or_default()),
    };
    let address_facts = vec![t!("profile-user-name", name = user_name).into_any()];

    let link = |label: String, page: Page, kind| {
        view! { <div class="item-actions"><ButtonLink label href=page.path() kind /></div> }
    };
    let change_address =
        may_change_address.then(|| link(t!("account-change-address"), Page::CHANGE_ADDRESS, Kind::Outlined));
    let delete = may_delete.then(|| link(t!("account-delete"), paths::DELETE_ACCOUNT, Kind::Danger));

    let address_text = if may_change_address {
        t!("profile-address-text")
    } else {
        t!("profile-address-managed", contact = contact())
    };

    let mut account_facts = vec![embed_date(&t!("account-codes-created", time = SLOT), created_at)];
    if directory.is_some() {
        account_facts.push(t!("profile-deletion-directory").into_any());
    } else if !may_delete {
        account_facts.push(t!("profile-deletion-managed", contact = contact()).into_any());
    }
    let proposal = directory.and_then(|directory| directory.proposed_address).map(proposed_address);

    view! {
        <SingleColumn class="wide topics">
            <Heading title=t!("profile-title") />
            <Note note />
            <Topic id="name" title=t!("account-name") text=t!("profile-name-text")>{name}</Topic>
            <Topic id="email" title=t!("account-address") text=address_text>
                <div class="item"><ItemLabel icon=IconName::Mail name=address facts=address_facts />{change_address}</div>
                {proposal}
                {may_change_address.then(release_link)}
            </Topic>
            <Topic id="data" title=t!("account-data") text=t!("profile-data-text")>
                <ul class="items">
                    <li class="item">
                        <ItemLabel icon=IconName::FileText name=t!("profile-export") facts=vec![t!("account-data-text").into_any()] />
                        <div class="item-actions">
                            <ButtonForm repeatable=true action=export_action(PAGE) label=t!("account-export") kind=Kind::Outlined />
                        </div>
                    </li>
                    <li class="item"><ItemLabel icon=IconName::Lock name=t!("profile-account") facts=account_facts />{delete}</li>
                </ul>
            </Topic>
        </SingleColumn>
    }
}

fn name_form(value: String) -> AnyView {
    let field = field!(SetName.display_name);
    view! {
        <PostForm action=SetName::PATH class="topic-form">
            <TextField label=t!("account-your-name") field value autocomplete="name" maxlength=64 presence=Presence::Optional>
                <Submit label=t!("account-update-name") kind=Kind::Outlined />
            </TextField>
        </PostForm>
    }
    .into_any()
}

fn synced_name(name: String) -> AnyView {
    let facts = vec![t!("profile-name-directory", contact = contact()).into_any()];
    view! { <div class="item"><ItemLabel icon=IconName::User name facts /></div> }.into_any()
}

/// Shows the new email address that the LDAP directory proposes for the account, with a button that starts the usual
/// change of address.
fn proposed_address(address: String) -> AnyView {
    let hidden = vec![(field!(SendCode.address), address.clone())];
    let facts = vec![t!("profile-address-proposed", contact = contact()).into_any()];
    let label = t!("profile-address-proposed", "action");
    view! {
        <div class="item">
            <ItemLabel icon=IconName::Mail name=address facts />
            <div class="item-actions"><ButtonForm action=SendCode::PATH label hidden /></div>
        </div>
    }
    .into_any()
}

/// Links to the form that releases a former address. That form has a page of its own, because submitting it here would
/// lose what was typed into the name form.
fn release_link() -> AnyView {
    let href = paths::RELEASE_ADDRESS.path();
    view! { <div class="topic-actions"><ButtonLink label=t!("recovery-release-former") href kind=Kind::Quiet /></div> }
        .into_any()
}
