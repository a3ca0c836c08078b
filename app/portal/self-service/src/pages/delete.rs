//! `/account/delete`: deletes the account after the user confirms by entering their email address.

use postern_core::assurance::OwnerAction;
use postern_core::rules::Availability;
use postern_web::ui::prelude::*;

use super::export::{export_action, export_note, export_route};
use super::flash::redirect_if_factor_missing;
use super::method::{vault_warning, warning_notes};
use crate::AccountPages;
use crate::paths;
use crate::service::Accounts;

const PAGE: Page = paths::DELETE_ACCOUNT;

pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page).merge(form::<Delete>(PAGE).summary(summarize)).merge(export_route(PAGE))
}

async fn load_page(me: SignedIn, State(accounts): State<Accounts>) -> UiResult {
    let state = &me.state;
    if accounts.identity.policy.is_reserved_for_admins(OwnerAction::Delete, state.user()) {
        return Ok(Reply::flash(Refusal::AdminOnly, Page::PROFILE));
    }
    let address = state.account_address()?.to_string();
    let warnings: Vec<_> = state.enrolled().chain(state.suspended()).filter_map(vault_warning).collect();
    let flash = me.flash(PAGE).await?;
    let note = export_note(PAGE, &flash).or_else(|| flash.note(state.now, &DeleteWording));
    let page = view! { <DeletePage address is_reserved=state.has_second_factor() warnings note /> };
    Ok(Reply::page(t!("account-delete"), &[], page))
}

#[server(prefix = "/forms", endpoint = "account/delete", protocol = HtmlForm<Accounts>)]
async fn delete(address: Text, release: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = Delete::state();

    if let Err(error) = accounts.delete(&me.account, address.required()?, release.is_checked()).await {
        return redirect_if_factor_missing(error);
    }
    me.replace_with_visitor_session().await?;
    Ok(Reply::done(Outcome::AccountDeleted, Page::SIGN_IN).forget_address())
}

async fn summarize(_: SignedIn, form: Delete) -> UiResult<ActionSummary> {
    let release = if form.release.is_checked() { t!("step-up-yes") } else { String::new() };
    let summary = ActionSummary::new(t!("step-up-action-delete-account"));
    Ok(summary
        .detail(t!("account-address"), form.address.text())
        .detail(t!("recovery-release-own"), release)
        .destructive())
}

/// The page that asks the owner to confirm deleting their account. If `is_reserved` is set, nobody can sign up with the
/// email address afterwards, unless the owner chooses to release it.
#[component]
pub(super) fn DeletePage(
    address: String,
    is_reserved: bool,
    warnings: Vec<Message>,
    note: Option<NoteView>,
) -> impl IntoView {
    let deleted_items = [
        t!("delete-account-deletes-factors"),
        t!("delete-account-deletes-program-access"),
        t!("delete-account-deletes-sessions"),
        t!("delete-account-deletes-activity"),
        t!("delete-account-deletes-address"),
    ]
    .map(|text| view! { <li>{text}</li> })
    .collect_view();

    let release = is_reserved.then(|| {
        view! {
            <Tick field=field!(Delete.release)>
                <span class="tick-words">
                    <span>{t!("recovery-release-own")}</span>
                    <span class="quiet small">{t!("recovery-release-text")}</span>
                </span>
            </Tick>
        }
    });

    view! {
        <CardPage>
            <Heading title=t!("delete-account-heading") lede=t!("delete-account-intro") />
            <Note note />
            {warning_notes(warnings)}
            <Card>
                <h2>{t!("delete-account-deleted-data-title")}</h2>
                <ul class="points">{deleted_items}</ul>
                {kept_data()}
                <ButtonForm repeatable=true action=export_action(PAGE) label=t!("delete-account-export-first") kind=Kind::Outlined />
                <PostForm action=Delete::PATH class="aside">
                    {release}
                    <TextField
                        label=t!("delete-account-type-address", address = &address)
                        field=field!(Delete.address)
                        autocomplete="off"
                        inputmode="email"
                    >
                        <Submit label=t!("account-delete") kind=Kind::Danger />
                    </TextField>
                </PostForm>
            </Card>
            <p class="footnote"><a href=Page::PROFILE.path()>{t!("delete-account-back")}</a></p>
        </CardPage>
    }
}

/// Lists what outlives the account. The server cannot tell whose vault is whose, so only the owner can delete theirs.
fn kept_data() -> AnyView {
    let features = use_context::<Site>().map(|site| site.features());
    let vault = features.is_none_or(|features| features.vault != Availability::Off).then(|| {
        let link = view! { <a href=Page::VAULT.path()>{t!("delete-account-keeps", "open-vault")}</a> };
        view! { <li>{embed(&t!("delete-account-keeps", "vault", link = SLOT), link)}</li> }
    });
    let api_keys = features
        .is_none_or(|features| features.mfa_api != Availability::Off)
        .then(|| view! { <li>{t!("delete-account-keeps", "api-keys")}</li> });

    view! {
        <h2>{t!("delete-account-keeps")}</h2>
        <ul class="points kept-data">
            {vault}
            {api_keys}
            <li>{t!("delete-account-keeps", "audit-log")}</li>
            <li>{t!("delete-account-keeps", "address")}</li>
        </ul>
    }
    .into_any()
}

struct DeleteWording;

impl Wording for DeleteWording {
    fn missing(&self) -> Message {
        message!("delete-account-missing")
    }

    fn not_confirmed(&self) -> Message {
        message!("delete-account-other-address")
    }
}
