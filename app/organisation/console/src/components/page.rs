//! The layout of a whole console page, including its header.

use postern_core::model::Permission;
use postern_management::ManagementRefusal;
use postern_web::ui::prelude::*;

use super::marks::count_mark;
use super::selection::view_button;
use super::urls::guide_url;
use crate::refusal::explain;
use crate::{Frame, paths};

/// The scripts of every page.
const SCRIPTS: &[&str] = &["copy.js", "countdown.js", "search/filter.js"];

/// Responds with a console page and its scripts. `view` must contain a [`ConsolePage`].
pub fn page_reply(title: impl AsRef<str>, view: impl IntoAny) -> Reply {
    Reply::page(title, SCRIPTS, view)
}

/// Responds like [`page_reply`], with a page that reloads itself every two seconds to follow a job.
pub fn reloading_page_reply(title: impl AsRef<str>, view: impl IntoAny) -> Reply {
    let fallback = view! { <NoScript><meta http-equiv="refresh" content="2" /></NoScript> };
    Reply::page(title, &[SCRIPTS, &["reload.js"]].concat(), (view.into_any(), fallback))
}

/// One of several links that switch what a page shows: a tab, a filter chip or an entry of a menu.
#[derive(Clone, Debug, Default)]
pub struct NavLink {
    pub label: String,
    pub href: String,
    pub count: Option<usize>,
    pub is_current: bool,
    pub keeps_selection: bool,
}

impl NavLink {
    pub fn new(label: impl Into<String>, href: impl Into<String>) -> Self {
        Self { label: label.into(), href: href.into(), ..Self::default() }
    }

    pub fn count(self, count: usize) -> Self {
        Self { count: Some(count), ..self }
    }

    pub fn current(self, is_current: bool) -> Self {
        Self { is_current, ..self }
    }

    /// Makes the link preserve the admin's selection of people (the ticked checkboxes). The link must be inside the
    /// list's form.
    pub fn keep_selection(self) -> Self {
        Self { keeps_selection: true, ..self }
    }

    pub fn link(self, class: Option<&'static str>) -> AnyView {
        let Self { label, href, count, is_current, keeps_selection } = self;
        let content = || (label.clone(), count.map(|count| (" ", count_mark(count)))).into_any();
        let button = keeps_selection.then(|| view_button(&href, class, is_current, content()));
        let link = view! { <a class=class href=href aria-current=is_current.then_some("true")>{content()}</a> };
        (link, button).into_any()
    }
}

/// The layout of every console page. From top to bottom, it has the breadcrumb, the title with its actions, the tabs,
/// the outcome of the last form, and the content.
#[component]
pub fn ConsolePage(
    frame: Frame,
    #[prop(into)] title: String,
    /// The pages that the breadcrumb lists between the sidebar's section and this page.
    #[prop(optional)]
    parents: Vec<NavLink>,
    /// An avatar or a monogram before the title.
    #[prop(optional)]
    emblem: Option<AnyView>,
    /// A badge after the title.
    #[prop(optional)]
    badge: Option<AnyView>,
    /// A line below the title.
    #[prop(optional)]
    lede: Option<AnyView>,
    /// Buttons and menus beside the title. At most one button should have the filled, primary style.
    #[prop(optional)]
    actions: Option<AnyView>,
    #[prop(optional)] tabs: Vec<NavLink>,
    children: Children,
) -> impl IntoView {
    let sidebar = sidebar(&frame);
    let section = sidebar.lists.iter().flatten().find(|link| link.is_current && link.path != frame.page.path());
    let trail = section.map(|link| NavLink::new(&link.label, link.path)).into_iter().chain(parents);
    let trail: Vec<_> =
        trail.map(|page| view! { <li>{page.link(None)}<Icon name=IconName::ChevronRight /></li> }).collect();
    let breadcrumb = (!trail.is_empty()).then(|| {
        view! {
            <nav class="breadcrumb" aria-label=t!("console-breadcrumb")>
                <ol>{trail}<li aria-current="page">{title.clone()}</li></ol>
            </nav>
        }
    });

    let tabs: Vec<_> = tabs.into_iter().map(|tab| view! { <li>{tab.link(None)}</li> }).collect();
    let tabs =
        (!tabs.is_empty()).then(|| view! { <nav class="tabs" aria-label=t!("console-tabs")><ul>{tabs}</ul></nav> });
    let outcome = outcome(&frame.flash, frame.now);
    let guide = guide_link(frame.page);

    view! {
        <SidebarPage sidebar>
            {breadcrumb}
            <div class="page-header">
                {emblem}
                <div class="page-title">
                    <div><h1>{title}</h1>{badge}</div>
                    {lede.map(|lede| view! { <p>{lede}</p> })}
                </div>
                {actions.map(|actions| view! { <div class="actions">{actions}</div> })}
            </div>
            {tabs}
            {outcome}
            {children()}
            {guide}
        </SidebarPage>
    }
    .into_any()
}

fn sidebar(frame: &Frame) -> Sidebar {
    let here = frame.page.path();
    let link = |page: Page, label, icon, count: Option<usize>| SidebarLink {
        label,
        path: page.path(),
        icon,
        count: count.map(i18n::number),
        is_current: page == frame.page || (page != Page::ADMIN && here.starts_with(page.path())),
    };

    let mut main = vec![
        link(Page::ADMIN, t!("console-overview"), IconName::Chart, None),
        link(paths::PEOPLE, t!("console-people"), IconName::User, Some(frame.totals.people)),
        link(paths::GROUPS, t!("console-groups"), IconName::Users, Some(frame.totals.groups)),
        link(paths::APPLICATIONS, t!("console-applications"), IconName::Grid, Some(frame.totals.applications)),
    ];
    if frame.has(Permission::ReadAuditLog) {
        main.push(link(paths::AUDIT, t!("console-audit-log"), IconName::FileText, None));
    }

    let mut other = Vec::new();
    if frame.has_directory || frame.page == paths::DIRECTORY {
        other.push(link(paths::DIRECTORY, t!("console-directory"), IconName::BookUser, None));
    }
    other.push(link(paths::HARDWARE_TOKENS, t!("console-hardware-tokens"), IconName::Token, None));
    if frame.has_mfa_api {
        other.push(link(paths::API_KEYS, t!("console-api-keys"), IconName::Key, None));
    }
    other.extend([
        link(Page::ADMIN_TOKENS, t!("console-admin-tokens"), IconName::Code, None),
        link(paths::SETTINGS, t!("console-settings"), IconName::Sliders, None),
        link(paths::GUIDES, t!("console-guides"), IconName::LifeBuoy, None),
    ]);

    Sidebar { lists: vec![main, other], role: frame.role.map_or_else(|| t!("layout-demo"), i18n::role) }
}

/// Links to the page's guide. It opens in another tab, so that a form keeps what was typed.
fn guide_link(page: Page) -> Option<AnyView> {
    let (_, name) = paths::GUIDE_OF_PAGE.iter().find(|(candidate, _)| *candidate == page)?;
    let href = guide_url(name);
    let link =
        view! { <a href=href target="_blank">{t!("console-read-guide")}" "<Icon name=IconName::ArrowUpRight /></a> };
    Some(view! { <p class="guide-link">{link}</p> }.into_any())
}

fn outcome(flash: &FlashMessage, now: Timestamp) -> Option<AnyView> {
    let (note, details) = if let Some(refusal) = flash.refusal_as::<ManagementRefusal>() {
        (NoteView::refused(Message::new(t!("admin-refused"), explain(&refusal))), refusal.details())
    } else if flash.outcome() == Some(Outcome::SteppedUp) {
        (NoteView::done(message!("step-up-confirmed")), Vec::new())
    } else if let Some(note) = flash.note(now, &DefaultWording) {
        (note, Vec::new())
    } else {
        let text: String = flash.get()?;
        let mut lines = text.lines().map(str::to_owned);
        (NoteView::done(Message::new(t!("admin-done"), lines.next()?)), lines.collect())
    };
    Some(view! { <Note note /><Bullets items=details /><EmailDelayNote /> }.into_any())
}

/// A bulleted list, or nothing if there are no items.
#[component]
pub fn Bullets(items: Vec<String>) -> impl IntoView {
    let items: Vec<_> = items.into_iter().map(|item| view! { <li>{item}</li> }).collect();
    (!items.is_empty()).then(|| view! { <ul class="points">{items}</ul> }).into_any()
}

/// A layout with a main column and a side column. On a narrow screen, the side column moves below the main column.
#[component]
pub fn Columns(side: AnyView, children: Children) -> impl IntoView {
    view! { <div class="columns"><div>{children()}</div><div>{side}</div></div> }.into_any()
}
