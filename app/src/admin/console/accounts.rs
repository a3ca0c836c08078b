//! `/admin/accounts`: lists and searches accounts.

use postern_core::model::Permission;

use super::components::{
    SCRIPTS, account_url, card, disclosure, filter_form, form, link, names, next_page, optional_time, page, select,
    table, text_field, two_lines,
};
use super::{Frame, action_summary, authorize, done, load};
use crate::admin::operation::parse;
use crate::admin::{AccountPage, AccountQuery, AccountState, AdminService, Result};
use crate::i18n;
use crate::ui::factor::FactorCatalog;
use crate::ui::prelude::*;
use crate::users::{AccountOrder, AccountStatus};

const PAGE: Page = Page::AdminAccounts;

pub fn routes() -> Routes {
    Routes::new()
        .page(PAGE, || load(PAGE, load_page))
        .form::<Release>(PAGE, &[field!(Release.address)])
        .with_summary(summarize_release)
}

async fn load_page(admin: AdminService, mut frame: Frame) -> Result<Reply> {
    let filter =
        AccountQuery { search: query("search"), group: query("group"), status: query("status"), sort: query("sort") };
    let accounts = frame.or_show(admin.accounts(&filter, query("cursor")).await)?.unwrap_or_default();
    Ok(Reply::page(t!("admin-accounts"), SCRIPTS, view(&frame, &filter, accounts, &catalog())))
}

#[server(prefix = "/forms", endpoint = "admin/release-address", protocol = HtmlForm)]
async fn release(address: Input) -> UiResult {
    authorize().await?.release_address(&parse(address.text(), "address")?).await?;
    Ok(done(PAGE, t!("admin-released")))
}

async fn summarize_release(form: Release) -> UiResult<ActionSummary> {
    Ok(action_summary(t!("admin-release")).detail(t!("admin-address"), form.address.text()))
}

pub fn view(frame: &Frame, filter: &AccountQuery, accounts: AccountPage, catalog: &FactorCatalog) -> AnyView {
    let parameters =
        [("search", &filter.search), ("group", &filter.group), ("status", &filter.status), ("sort", &filter.sort)];
    let parameters = parameters.map(|(name, value)| (name, value.as_deref()));
    let [search, group, status, sort] = parameters.map(|(_, value)| value.unwrap_or_default());
    let statuses = vec![
        ("", t!("admin-any")),
        (AccountStatus::Invited.name(), t!("admin-status-invited")),
        (AccountStatus::Active.name(), t!("admin-status-active")),
        (AccountStatus::NotEnrolled.name(), t!("admin-status-not-enrolled")),
        (AccountStatus::Disabled.name(), t!("admin-status-disabled")),
        (AccountStatus::HasRole.name(), t!("admin-status-has-role")),
    ];
    let orders = vec![
        ("", t!("admin-sort-newest")),
        (AccountOrder::Name.name(), t!("admin-name")),
        (AccountOrder::Address.name(), t!("admin-address")),
        (AccountOrder::LastSignIn.name(), t!("admin-sort-last-sign-in")),
    ];
    let fields = [
        text_field("search", "search", t!("admin-search-label"), search, None),
        text_field("group", "group", t!("admin-group"), group, None),
        select("status", "status", t!("admin-status"), statuses, status),
        select("sort", "sort", t!("admin-sort"), orders, sort),
    ];
    let rows = accounts.items.into_iter().map(|account| {
        let mut kinds: Vec<_> = catalog.iter().map(postern_core::factor::Factor::kind).collect();
        kinds.retain(|kind| account.factors.iter().any(|name| name == kind.as_str()));
        let status = match account.state {
            AccountState::Invited => Some(t!("admin-status-invited")),
            AccountState::Active => None,
            AccountState::Disabled => Some(t!("admin-status-disabled")),
        };
        let name = link(account_url(&account.id), account.display_name.unwrap_or(account.user_name));
        [
            two_lines(name, Some(account.address.address)),
            names(kinds.iter().map(|kind| catalog.label(kind).name)),
            names(account.groups),
            names(status.into_iter().chain(account.role.map(i18n::role))),
            optional_time(account.last_used_at.as_deref(), frame.now),
        ]
    });
    let headings =
        [t!("admin-person"), t!("admin-factors"), t!("admin-groups"), t!("admin-status"), t!("admin-last-used")];
    let release = frame.has(Permission::ManageAccounts).then(|| {
        let name = field!(Release.address);
        let hint = Some(t!("admin-release-hint"));
        let field = text_field(name, name, t!("admin-address"), frame.echoed(Release::PATH, name), hint);
        let form = form(Release::PATH, field, t!("recovery-release"), Kind::Outlined);
        card(disclosure(t!("admin-release"), frame.flash.is_from(Release::PATH), form))
    });
    let content = (
        filter_form(PAGE, fields, t!("admin-search")),
        (accounts.total > 0).then(|| view! { <p class="quiet">{t!("admin-total", count = accounts.total)}</p> }),
        table(headings, rows, t!("admin-no-accounts")),
        next_page(PAGE, &parameters, accounts.next.as_deref()),
        release,
    );
    page(frame, t!("admin-accounts"), content)
}
