//! A person's page: its header, its tabs and the overview.

use postern_admin::{AccountAction, Ending};
use postern_core::model::Permission::ManageRoles;
use postern_core::model::UserName;
use postern_identity::people::LifecycleState;
use postern_web::ui::factor::FactorCatalog;

use super::actions::MENU;
use super::applications::{self, CheckedUrl};
use super::context::PersonContext;
use super::{activity, change, devices, directory, end_date, key, methods, recovery, role, status};
use crate::email::last_email_section;
use crate::end_date::last_moment;
use crate::prelude::*;

const PAGE: Page = paths::PERSON;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

pub enum Tab {
    Overview,
    Applications(CheckedUrl),
    Devices,
    Activity,
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    if query("id").is_none() {
        return Ok(Reply::redirect(paths::PEOPLE));
    }
    let mut context = PersonContext::load(&admin, frame).await?;
    if context.account().state == LifecycleState::Disabled {
        context.load_departure(&admin, Ending::Account).await?;
    }
    let tab = match query("tab").as_deref() {
        Some("applications") => Tab::Applications(check_url(&admin, &mut context).await?),
        Some("devices") => Tab::Devices,
        Some("activity") => Tab::Activity,
        _ => Tab::Overview,
    };
    Ok(page_reply(context.name(), view(&context, tab, &catalog())))
}

async fn check_url(admin: &Management, context: &mut PersonContext) -> Result<CheckedUrl> {
    let Some(url) = query("url").filter(|url| !url.trim().is_empty()) else { return Ok(CheckedUrl::default()) };
    let verdict = admin.diagnosis().check_access(&context.account().id, &url).await;
    Ok(CheckedUrl { url, verdict: context.frame.or_show(verdict)? })
}

pub fn view(context: &PersonContext, tab: Tab, catalog: &FactorCatalog) -> AnyView {
    let account = context.account();
    let tabs = vec![
        NavLink::new(t!("console-overview"), context.back()).current(matches!(tab, Tab::Overview)),
        NavLink::new(t!("console-applications"), context.tab_url("applications"))
            .count(context.person.applications.len())
            .current(matches!(tab, Tab::Applications(_))),
        NavLink::new(t!("console-person-devices"), context.tab_url("devices"))
            .count(context.person.devices.len())
            .current(matches!(tab, Tab::Devices)),
        NavLink::new(t!("console-activity"), context.tab_url("activity")).current(matches!(tab, Tab::Activity)),
    ];

    let content = match tab {
        Tab::Overview => overview(context, catalog),
        Tab::Applications(checked) => applications::tab(context, checked),
        Tab::Devices => devices::tab(context),
        Tab::Activity => activity::tab(context, catalog),
    };

    let origin = context.link().map(|_| (" ", directory_badge()));
    let badge = view! { <AccountStatusBadge status=account.status />{origin} }.into_any();
    let title = context.name().to_owned();
    let is_invited = account.state == LifecycleState::Invited;
    let emblem = view! { <div class:invited=is_invited><Avatar name=title.clone() /></div> }.into_any();
    let frame = context.frame.clone();
    let lede = lede(context);
    let actions = actions(context);
    view! { <ConsolePage frame title emblem badge lede actions tabs>{content}</ConsolePage> }.into_any()
}

fn lede(context: &PersonContext) -> AnyView {
    let account = context.account();
    let now = context.frame.now;
    let active = match &account.last_used_at {
        Some(at) => embed(&t!("console-person-last-active", time = SLOT), time_or_never(Some(*at), now)),
        None => t!("console-person-never-signed-in").into_any(),
    };
    in_one_line([view! { <Address address=account.address.address.clone() /> }.into_any(), active])
}

fn actions(context: &PersonContext) -> AnyView {
    let button = |link: NavLink, kind| view! { <ButtonLink label=link.label href=link.href kind /> }.into_any();
    let recovery = NavLink::new(t!("console-person-recovery"), context.url(paths::PERSON_RECOVERY));
    let primary = recovery::is_offered(context)
        .then(|| button(recovery, Kind::Filled))
        .or_else(|| change::button(AccountAction::SendInvitation, context, Kind::Filled))
        .or_else(|| change::button(AccountAction::ResendInvitation, context, Kind::Filled))
        .or_else(|| change::link(AccountAction::InviteAgain, context).map(|link| button(link, Kind::Filled)))
        .or_else(|| change::link(AccountAction::Enable, context).map(|link| button(link, Kind::Filled)));

    // An admin rarely needs to disable an account that the directory has already disabled, so in that case the action
    // appears only in the menu.
    let is_enabled = context.account().state != LifecycleState::Disabled;
    let disable = change::link(AccountAction::Disable, context).filter(|_| is_enabled);
    let secondary = change::link(AccountAction::RevokeInvitation, context).or(disable);

    let more = [
        context
            .may(SupportAccounts)
            .then(|| NavLink::new(end_date::title(context), context.url(paths::PERSON_END_DATE))),
        context.may(ManageRoles).then(|| NavLink::new(role::role_label(context), context.url(paths::PERSON_ROLE))),
        change::link(AccountAction::RevokeRole, context),
        key::offers_approval(context)
            .then(|| NavLink::new(t!("console-person-approve-key"), context.url(paths::PERSON_KEY))),
    ];
    let more = more.into_iter().chain(MENU.map(|action| change::link(action, context))).flatten();
    let links: Vec<_> = more.filter(|link| secondary.as_ref().is_none_or(|shown| shown.href != link.href)).collect();
    let menu = (!links.is_empty()).then(|| view! { <Menu id="more" label=t!("console-more") links /> });
    (primary, secondary.map(|link| button(link, Kind::Danger)), menu).into_any()
}

fn overview(context: &PersonContext, catalog: &FactorCatalog) -> AnyView {
    let account = context.account();
    let last_email = last_email_section(&context.frame, &account.id, account.last_email.as_ref());
    let mut side = vec![details(context)];
    side.extend(directory::section(context));
    side.extend([groups(context), last_email, activity::section(context, catalog)]);
    let mut main = vec![status::banner(context)];
    main.extend(directory::proposal_banner(context));
    main.extend([methods::panel(context), applications::panel(context)]);
    main.extend((account.state == LifecycleState::Active).then(|| devices::panel(context)));
    view! { <Columns side=side.into_any()>{main}</Columns> }.into_any()
}

fn details(context: &PersonContext) -> AnyView {
    let account = context.account();
    let title = t!("console-details");
    let edit = context
        .may(SupportAccounts)
        .then(|| section_link(t!("console-edit"), &title, context.url(paths::PERSON_DETAILS)));

    let day = |at: Rfc3339| view! { <Day at=at.time() /> }.into_any();
    let former = (!account.former_addresses.is_empty()).then(|| with_addresses(&account.former_addresses.join(", ")));
    let role = account.role.map_or_else(|| t!("console-person-role", "none"), i18n::role);
    let end_date = last_moment(account.ends_at).map(|at| i18n::time::full(at).into_any());

    let facts = [
        (t!("account-user-name"), Some(user_name(context))),
        (t!("console-person-role"), Some(role.into_any())),
        (t!("console-person-details", "created"), Some(day(account.created_at))),
        (t!("console-person-details", "inviter"), context.person.inviter.as_deref().map(with_addresses)),
        (t!("console-end-date"), end_date),
        (t!("console-people-status", "disabled"), account.disabled_at.map(day)),
        (t!("console-person-details", "former-addresses"), former),
        (t!("console-person-details", "id"), Some(view! { <code>{account.id.clone()}</code> }.into_any())),
    ];
    let facts = fact_list(facts);

    view! { <Section title actions=edit.into_any()>{facts}</Section> }.into_any()
}

/// Shows the user name. If it is random and the person has not signed in yet, a link offers to choose another, which is
/// done by sending a new invitation.
fn user_name(context: &PersonContext) -> AnyView {
    let name = context.account().user_name.clone();
    let is_open = context.account().state == LifecycleState::Invited && UserName::is_random(&name);
    let link = (is_open && context.may(ManageAccounts))
        .then(|| view! { <br /><a href=context.url(paths::INVITE)>{t!("console-invite-user-name", "choose")}</a> });
    (name, link).into_any()
}

fn groups(context: &PersonContext) -> AnyView {
    let title = t!("console-groups");
    let href = context.url(paths::PERSON_GROUPS);
    let change =
        context.may(ManageAccounts).then(|| section_link(t!("console-person-set-groups", "link"), &title, href));

    let groups = context.groups.iter();
    let choices: Vec<_> = groups.map(|it| NavLink::new(&it.name, group_url(&it.id)).count(it.members)).collect();
    let content = if choices.is_empty() {
        empty_line(t!("console-person-no-groups"))
    } else {
        view! { <div class="filters"><Chips choices /></div> }.into_any()
    };

    let synced = context.link().filter(|link| !link.groups.is_empty()).map(|link| {
        let names: Vec<_> = link.groups.iter().map(ToString::to_string).collect();
        let text = t!("console-person-directory", "groups", names = names.join(", "));
        hint_line(text)
    });

    view! { <Section title actions=change.into_any()>{content}{synced}</Section> }.into_any()
}
