//! Components with which a page chooses its *frame*: the header, navigation and footer around its content. A page that
//! uses none of them gets the default frame, either for visitors or for people who are signed in.

use std::sync::{Arc, OnceLock};

use leptos::prelude::*;

use super::IconName;

/// A page that consists of one centred card. Its document has no navigation.
#[component]
pub fn CardPage(
    /// Further CSS classes, separated by spaces.
    #[prop(optional, into)]
    class: String,
    /// Whether the card has its own button to sign out, so that the footer needs no link.
    #[prop(optional)]
    has_sign_out: bool,
    children: Children,
) -> impl IntoView {
    choose(PageFrame::Card { has_sign_out });
    view! {
        <main id="page" tabindex="-1" class=format!("card-page {class}").trim_end().to_owned()>
            {children()}
        </main>
    }
}

/// A page that is shown without the portal's header, because it is meant to look like another application.
#[component]
pub fn BarePage(
    /// The CSS classes of `<main>`.
    class: &'static str,
    children: Children,
) -> impl IntoView {
    choose(PageFrame::Bare);
    view! { <main id="page" tabindex="-1" class=class>{children()}</main> }
}

/// A page of the admin console: one panel beside the sidebar.
#[component]
pub fn SidebarPage(
    /// The navigation, which the document renders around the page.
    sidebar: Sidebar,
    children: Children,
) -> impl IntoView {
    choose(PageFrame::Console(sidebar));
    view! { <main id="page" tabindex="-1">{children()}</main> }
}

/// The navigation of the admin console.
#[derive(Clone, Debug)]
pub struct Sidebar {
    /// The links, in groups that are separated by horizontal lines.
    pub lists: Vec<Vec<SidebarLink>>,
    /// The name of the admin's role.
    pub role: String,
}

/// An entry in the console's navigation.
#[derive(Clone, Debug)]
pub struct SidebarLink {
    /// The translated text of the link.
    pub label: String,
    /// The path of the page that it opens.
    pub path: &'static str,
    /// The icon before the label.
    pub icon: IconName,
    /// How many items the page lists.
    pub count: Option<String>,
    /// Whether the page being shown belongs to this entry.
    pub is_current: bool,
}

pub(in crate::ui) enum PageFrame {
    Card { has_sign_out: bool },
    Bare,
    Console(Sidebar),
}

/// The Leptos context in which a page's content records its choice of frame. The surrounding document reads it to
/// decide which header and footer to render.
#[derive(Clone, Default)]
pub(in crate::ui) struct ChosenFrame(pub Arc<OnceLock<PageFrame>>);

fn choose(frame: PageFrame) {
    if let Some(ChosenFrame(chosen)) = use_context() {
        chosen.get_or_init(|| frame);
    }
}
