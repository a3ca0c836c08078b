//! The headers of the different page frames.
//!
//! The site header and the console's sidebar render their navigation twice: expanded for wide screens, and inside a
//! menu for narrow screens. The stylesheet hides one of the two.

use leptos::prelude::*;
use leptos::tachys::html::InertElement;

use super::footer::LanguageForm;
use super::{Document, is_tab};
use crate::ui::components::{ChosenFrame, Icon, IconName, Link, Mark, PageFrame, Sidebar, SidebarLink, initials};
use crate::ui::html::to_html;
use crate::ui::path::{self, Page};
use crate::ui::return_address::with_return_address;

/// The logo and the portal's name, as a link to the home page.
#[component]
pub(super) fn Brand<'a>(document: &'a Document<'a>) -> AnyView {
    let Document { portal, assets, .. } = *document;
    let class = if assets.has_wordmark { "brand wordmark" } else { "brand" };
    let name = (!assets.has_wordmark).then(|| view! { <span>{portal.to_owned()}</span> });

    let logo = if let Some(light) = assets.logo.clone() {
        let alt = if assets.has_wordmark { portal.to_owned() } else { String::new() };
        let dark =
            assets.logo_dark.clone().map(|path| view! { <source srcset=path media="(prefers-color-scheme: dark)" /> });
        view! { <picture>{dark}<img class="logo" src=light alt=alt /></picture> }.into_any()
    } else {
        view! { <Mark /> }.into_any()
    };

    let label = t!("layout-home", portal = portal);
    view! { <a class=class href=document.home().path() aria-label=label>{logo}{name}</a> }.into_any()
}

/// The header for visitors.
#[component]
pub(super) fn SiteHeader<'a>(document: &'a Document<'a>) -> AnyView {
    let links = document.nav();
    // The navigation appears both as a row for wide screens and as a menu for narrow screens. Render the list of links
    // once, and use the HTML for both.
    let list = to_html(view! { <ul>{list_items(&links, document.here)}</ul> });
    let list = || InertElement::new(list.clone());

    let row = (!links.is_empty()).then(|| view! { <nav class="nav-row" aria-label=t!("layout-nav")>{list()}</nav> });
    let menu = (!links.is_empty()).then(|| {
        view! {
            <details class="nav-menu">
                <summary>{t!("layout-menu")}</summary>
                <nav aria-label=t!("layout-nav")>{list()}</nav>
            </details>
        }
    });
    let sign_in = document.has_session.then(|| {
        view! {
            <nav class="nav-person" aria-label=t!("layout-account-nav")>
                <ul><li><a href=with_return_address(Page::SIGN_IN.path())>{t!("layout-sign-in")}</a></li></ul>
            </nav>
        }
    });

    view! { <header class="header"><Brand document />{row}{sign_in}{menu}</header> }.into_any()
}

/// The header for somebody who is signed in.
#[component]
pub(super) fn TopBar<'a>(document: &'a Document<'a>) -> AnyView {
    let name = document.person.as_deref().unwrap_or_default();
    let tools: Vec<_> = document.tools.iter().filter(|tool| !is_tab(tool)).cloned().collect();

    view! {
        <header class="top-bar">
            <div>
                <Brand document />
                <nav class="tabs-row" aria-label=t!("layout-nav")>
                    <ul>{list_items(&document.nav(), document.here)}</ul>
                </nav>
                <details class="account-menu">
                    <summary aria-label=t!("layout-account-menu", name = name)>
                        {avatar(name)}
                        <span class="account-name">{name.to_owned()}</span>
                        <Icon name=IconName::ChevronDown />
                    </summary>
                    <nav aria-label=t!("layout-account-nav")>
                        <ul>
                            <li><a href=Page::PROFILE.path()>{t!("layout-profile")}</a></li>
                            {list_items(&tools, document.here)}
                            <li class="sign-out"><SignOutForm /></li>
                        </ul>
                    </nav>
                </details>
            </div>
        </header>
    }
    .into_any()
}

/// The header of the admin console, with the links that the page has chosen.
#[component]
pub(super) fn ConsoleSidebar<'a>(document: &'a Document<'a>) -> AnyView {
    let ChosenFrame(chosen) = use_context().unwrap_or_default();
    let Some(PageFrame::Console(sidebar)) = chosen.get() else { return ().into_any() };

    view! {
        <header class="sidebar">
            <div class="sidebar-brand"><Brand document /><p>{t!("console-title")}</p></div>
            <div class="sidebar-open"><ConsoleNavigation document sidebar /></div>
            <details class="sidebar-menu">
                <summary><Icon name=IconName::Menu />{t!("layout-menu")}</summary>
                <div><ConsoleNavigation document sidebar /></div>
            </details>
        </header>
    }
    .into_any()
}

/// The console's links and the admin's menu. The demo's administrator has no account, so their menu has no account
/// links.
#[component]
fn ConsoleNavigation<'a>(document: &'a Document<'a>, sidebar: &'a Sidebar) -> AnyView {
    let is_signed_in = document.person.is_some();
    let admin = document.person.as_deref().unwrap_or(document.portal);

    let lists = sidebar.lists.iter().map(|links| view! { <ul>{links.iter().map(sidebar_item).collect_view()}</ul> });
    let (exit, exit_label) = if is_signed_in {
        (Page::ACCOUNT, t!("console-your-applications"))
    } else {
        (Page::OVERVIEW, t!("console-leave"))
    };
    let account_links =
        is_signed_in.then(|| view! { <a href=Page::SECURITY.path()>{t!("layout-security")}</a><SignOutForm /> });

    view! {
        <nav aria-label=t!("console-title")>
            {lists.collect_view()}
            <a href=exit.path()><Icon name=IconName::ArrowLeft />{exit_label}</a>
        </nav>
        <details class="operator">
            <summary>
                {avatar(admin)}
                <span><strong>{admin.to_owned()}</strong>" "{sidebar.role.clone()}</span>
                <Icon name=IconName::ChevronsUpDown />
            </summary>
            <div class="menu">{account_links}<LanguageForm document /></div>
        </details>
    }
    .into_any()
}

#[component]
fn SignOutForm() -> impl IntoView {
    view! {
        <form method="post" action=path::SIGN_OUT novalidate>
            <button type="submit">{t!("layout-sign-out")}</button>
        </form>
    }
}

/// Returns an `<li>` for each link, and marks the link to the path `here` as current.
fn list_items(links: &[Link], here: &str) -> AnyView {
    let items = links.iter().map(|link| {
        let current = if link.path == here { Some("page") } else { is_lesson_of(link, here).then_some("true") };
        view! { <li><a href=link.path aria-current=current>{link.label.clone()}</a></li> }
    });
    items.collect_view().into_any()
}

/// Returns whether `link` leads to the walkthrough, and `here` is the path of one of its lessons.
fn is_lesson_of(link: &Link, here: &str) -> bool {
    let is_any_of = |path: &str, pages: &[Page]| pages.iter().any(|page| page.path() == path);
    is_any_of(link.path, &[Page::OVERVIEW, Page::WALKTHROUGH])
        && is_any_of(here, &[Page::EMAIL_CODE, Page::TOTP, Page::HOTP, Page::PASSKEYS])
}

fn sidebar_item(link: &SidebarLink) -> AnyView {
    let SidebarLink { label, path, icon, count, is_current } = link.clone();
    let current = is_current.then_some("page");
    let count = count.map(|count| view! { " "<span class="count">{count}</span> });
    view! { <li><a href=path aria-current=current><Icon name=icon />{label}{count}</a></li> }.into_any()
}

fn avatar(name: &str) -> AnyView {
    view! { <span class="avatar" data-initials=initials(name) aria-hidden="true"></span> }.into_any()
}
