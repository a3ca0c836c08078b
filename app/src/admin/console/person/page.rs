//! A person's page: its header, its tabs and the overview.

use postern_core::model::Permission::{ManageAccounts, ManageRoles, SupportAccounts};

use super::action::PersonAction;
use super::applications::{self, CheckedUrl};
use super::subject::{Subject, in_one_line, section_link};
use super::{activity, devices, methods, recovery, role, status};
use crate::admin::console::components::{Chips, Choice, Columns, ConsolePage, Menu, Section, When, group_url};
use crate::admin::console::email::last_email_section;
use crate::admin::console::{Frame, load};
use crate::admin::{AccountState, AdminService, Result};
use crate::i18n::{self, SLOT};
use crate::ui::factor::FactorCatalog;
use crate::ui::prelude::*;

const PAGE: Page = Page::AdminPerson;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_page))
}

pub enum Tab {
    Overview,
    Applications(CheckedUrl),
    Devices,
    Activity,
}

async fn load_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    if query("id").is_none() {
        return Ok(Reply::redirect(Page::AdminPeople));
    }
    let mut subject = Subject::load(&admin, frame).await?;
    let tab = match query("tab").as_deref() {
        Some("applications") => Tab::Applications(check_url(&admin, &mut subject).await?),
        Some("devices") => Tab::Devices,
        Some("activity") => Tab::Activity,
        _ => Tab::Overview,
    };
    Ok(subject.reply(view(&subject, tab, &catalog())))
}

async fn check_url(admin: &AdminService, subject: &mut Subject) -> Result<CheckedUrl> {
    let Some(url) = query("url").filter(|url| !url.trim().is_empty()) else { return Ok(CheckedUrl::default()) };
    let verdict = admin.check_access(&subject.account().id, &url).await;
    Ok(CheckedUrl { url, verdict: subject.frame.or_show(verdict)? })
}

pub fn view(subject: &Subject, tab: Tab, catalog: &FactorCatalog) -> AnyView {
    let account = subject.account();
    let tabs = vec![
        Choice::new(t!("console-overview"), subject.back()).current(matches!(tab, Tab::Overview)),
        Choice::new(t!("console-applications"), subject.tab_url("applications"))
            .count(subject.person.applications.len())
            .current(matches!(tab, Tab::Applications(_))),
        Choice::new(t!("console-person-devices"), subject.tab_url("devices"))
            .count(subject.person.devices.len())
            .current(matches!(tab, Tab::Devices)),
        Choice::new(t!("console-person-activity"), subject.tab_url("activity")).current(matches!(tab, Tab::Activity)),
    ];
    let content = match tab {
        Tab::Overview => overview(subject, catalog),
        Tab::Applications(checked) => applications::tab(subject, checked),
        Tab::Devices => devices::tab(subject),
        Tab::Activity => activity::tab(subject, catalog),
    };
    let (text, tone) = match account.state {
        AccountState::Active => (t!("console-person-state"), Tone::Positive),
        AccountState::Invited => (t!("console-person-state", "invited"), Tone::Neutral),
        AccountState::Disabled => (t!("console-person-state", "disabled"), Tone::Negative),
    };
    let badge = view! { <Badge text tone /> }.into_any();
    let title = subject.name().to_owned();
    let is_invited = account.state == AccountState::Invited;
    let emblem = view! { <div class:invited=is_invited><Avatar name=title.clone() /></div> }.into_any();
    let frame = subject.frame.clone();
    let lede = lede(subject);
    let actions = actions(subject);
    view! { <ConsolePage frame title emblem badge lede actions tabs>{content}</ConsolePage> }.into_any()
}

fn lede(subject: &Subject) -> AnyView {
    let account = subject.account();
    let now = subject.frame.now;
    let active = match account.last_used_at.clone() {
        Some(at) => embed(&t!("console-person-last-active", time = SLOT), view! { <When at now /> }),
        None => t!("console-person-never-signed-in").into_any(),
    };
    in_one_line([view! { <Address address=account.address.address.clone() /> }.into_any(), active])
}

fn actions(subject: &Subject) -> AnyView {
    let button = |link: Choice, kind| view! { <ButtonLink label=link.label href=link.href kind /> }.into_any();
    let recovery = Choice::new(t!("console-person-recovery"), subject.url(Page::AdminPersonRecovery));
    let primary = recovery::is_offered(subject)
        .then(|| button(recovery, Kind::Filled))
        .or_else(|| PersonAction::ResendInvitation.button(subject, Kind::Filled))
        .or_else(|| PersonAction::InviteAgain.button(subject, Kind::Filled))
        .or_else(|| PersonAction::Enable.link(subject).map(|link| button(link, Kind::Filled)));
    let revoke = PersonAction::RevokeInvitation.link(subject);
    let mut disable = PersonAction::Disable.link(subject);
    let secondary = revoke.or_else(|| disable.take()).map(|link| button(link, Kind::Danger));
    let more = [
        subject.may(ManageRoles).then(|| Choice::new(role::role_label(subject), subject.url(Page::AdminPersonRole))),
        PersonAction::RevokeRole.link(subject),
        role::offers_approval(subject)
            .then(|| Choice::new(t!("console-person-approve-key"), subject.url(Page::AdminPersonKey))),
        PersonAction::ResetFactors.link(subject),
        disable,
        PersonAction::Delete.link(subject),
    ];
    let links: Vec<_> = more.into_iter().flatten().collect();
    let menu = (!links.is_empty()).then(|| view! { <Menu id="more" label=t!("console-more") links /> });
    (primary, secondary, menu).into_any()
}

fn overview(subject: &Subject, catalog: &FactorCatalog) -> AnyView {
    let account = subject.account();
    let last_email = last_email_section(&subject.frame, &account.id, account.last_email.as_ref());
    let side = vec![details(subject), groups(subject), last_email, activity::section(subject, catalog)].into_any();
    let mut main = vec![status::banner(subject), methods::panel(subject), applications::panel(subject)];
    main.extend((account.state == AccountState::Active).then(|| devices::panel(subject)));
    view! { <Columns side>{main}</Columns> }.into_any()
}

fn details(subject: &Subject) -> AnyView {
    let account = subject.account();
    let title = t!("console-person-details");
    let edit = subject
        .may(SupportAccounts)
        .then(|| section_link(t!("console-edit"), &title, subject.url(Page::AdminPersonDetails)));
    let day = |at: &str| at.parse().ok().map(|at| view! { <Day at /> }.into_any());
    let former = (!account.former_addresses.is_empty()).then(|| with_addresses(&account.former_addresses.join(", ")));
    let role = account.role.map_or_else(|| t!("console-person-role", "none"), i18n::role);
    let facts = [
        (t!("account-user-name"), Some(account.user_name.clone().into_any())),
        (t!("console-person-role"), Some(role.into_any())),
        (t!("console-person-details", "created"), day(&account.created_at)),
        (t!("console-person-details", "inviter"), subject.person.inviter.as_deref().map(with_addresses)),
        (t!("console-person-state", "disabled"), account.disabled_at.as_deref().and_then(day)),
        (t!("console-person-details", "former-addresses"), former),
        (t!("console-person-details", "id"), Some(view! { <code>{account.id.clone()}</code> }.into_any())),
    ];
    let facts = facts.into_iter().filter_map(|(name, value)| value.map(|value| view! { <Fact name>{value}</Fact> }));
    let facts = facts.collect_view();
    view! { <Section title actions=edit.into_any()><Facts>{facts}</Facts></Section> }.into_any()
}

fn groups(subject: &Subject) -> AnyView {
    let title = t!("console-groups");
    let href = subject.url(Page::AdminPersonGroups);
    let change =
        subject.may(ManageAccounts).then(|| section_link(t!("console-person-set-groups", "link"), &title, href));
    let groups = subject.person.groups.iter();
    let choices: Vec<_> = groups.map(|it| Choice::new(&it.name, group_url(&it.id)).count(it.members)).collect();
    let content = if choices.is_empty() {
        view! { <p class="quiet">{t!("console-person-no-groups")}</p> }.into_any()
    } else {
        view! { <div class="filters"><Chips choices /></div> }.into_any()
    };
    view! { <Section title actions=change.into_any()>{content}</Section> }.into_any()
}
