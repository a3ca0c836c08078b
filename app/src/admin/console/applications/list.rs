//! `/admin/applications`: the list.

use postern_core::model::Permission::ManageAccounts;

use super::access::who_tags;
use super::page::{address, kind_name, source_name};
use crate::admin::console::components::{
    ApplicationLink, Chips, Choice, Column, ConsolePage, Empty, Filters, Level, Pager, Place, SCRIPTS, Search, Table,
    When, url,
};
use crate::admin::console::{Frame, load};
use crate::admin::{AdminService, ApplicationView, ConnectionKind, Result};
use crate::ui::prelude::*;

const PAGE: Page = Page::AdminApplications;
const PAGE_SIZE: usize = 50;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_list))
}

/// A filter chip.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Show {
    #[default]
    All,
    Kind(ConnectionKind),
    Warnings,
}

impl Show {
    const ALL: [Self; 4] =
        [Self::All, Self::Kind(ConnectionKind::OpenId), Self::Kind(ConnectionKind::ReverseProxy), Self::Warnings];

    const fn name(self) -> &'static str {
        match self {
            Self::All => "",
            Self::Kind(ConnectionKind::OpenId) => "openid-connect",
            Self::Kind(ConnectionKind::ReverseProxy) => "reverse-proxy",
            Self::Warnings => "warnings",
        }
    }

    fn label(self) -> String {
        match self {
            Self::All => t!("console-app-filter", "all"),
            Self::Kind(kind) => kind_name(kind),
            Self::Warnings => t!("console-app-filter", "warnings"),
        }
    }

    fn includes(self, application: &ApplicationView) -> bool {
        match self {
            Self::All => true,
            Self::Kind(kind) => application.connection == kind,
            Self::Warnings => !application.warnings.is_empty(),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct ListQuery {
    /// A part of a name, a description, a host or a redirect URI, or an id.
    search: String,
    show: Show,
    /// How many rows are on earlier pages.
    offset: usize,
}

impl ListQuery {
    fn finds(&self, application: &ApplicationView) -> bool {
        let search = self.search.trim().to_lowercase();
        let settings = &application.settings;
        let addresses = settings.hosts.iter().chain(&settings.redirect_uris).flatten();
        let mut texts = [&application.name].into_iter().chain(&settings.description).chain(addresses);
        application.id == self.search.trim() || texts.any(|text| text.to_lowercase().contains(&search))
    }

    fn url(&self, show: Show, offset: usize) -> String {
        let offset = if offset == 0 { String::new() } else { offset.to_string() };
        url(PAGE, &[("search", &self.search), ("show", show.name()), ("offset", &offset)])
    }
}

async fn load_list(admin: AdminService, frame: Frame) -> Result<Reply> {
    let show = query("show").unwrap_or_default();
    let list_query = ListQuery {
        search: query("search").unwrap_or_default(),
        show: Show::ALL.into_iter().find(|it| it.name() == show).unwrap_or_default(),
        offset: query("offset").and_then(|offset| offset.parse().ok()).unwrap_or_default(),
    };
    Ok(Reply::page(t!("console-applications"), SCRIPTS, list_page(frame, &list_query, admin.applications().await?)))
}

pub fn list_page(frame: Frame, query: &ListQuery, mut applications: Vec<ApplicationView>) -> AnyView {
    let title = t!("console-applications");
    let add = frame.has(ManageAccounts).then(|| {
        view! { <ButtonLink label=t!("console-app-add") href=Page::AdminNewApplication.path() icon=IconName::Plus /> }
    });
    let add = add.into_any();
    if applications.is_empty() {
        let text = t!("console-app-none", "text");
        let empty = view! { <Empty icon=IconName::Grid title=t!("console-app-none") text>{add}</Empty> }.into_any();
        return view! { <ConsolePage frame title>{empty}</ConsolePage> }.into_any();
    }
    applications.retain(|application| query.finds(application));
    let filters = filters(query, &applications);
    applications.retain(|application| query.show.includes(application));
    let table = table(&frame, query, &applications);
    view! { <ConsolePage frame title actions=add>{filters}{table}</ConsolePage> }.into_any()
}

fn filters(query: &ListQuery, found: &[ApplicationView]) -> AnyView {
    let chip = |show: Show| {
        let count = found.iter().filter(|application| show.includes(application)).count();
        let is_current = show == query.show;
        (count > 0 || is_current)
            .then(|| Choice::new(show.label(), query.url(show, 0)).count(count).current(is_current))
    };
    let choices: Vec<_> = Show::ALL.into_iter().filter_map(chip).collect();
    let hidden = vec![("show", query.show.name().to_owned())];
    let value = query.search.clone();
    view! { <Filters><Search page=PAGE label=t!("console-app-search") value hidden /><Chips choices /></Filters> }
        .into_any()
}

fn table(frame: &Frame, query: &ListQuery, applications: &[ApplicationView]) -> AnyView {
    let total = applications.len();
    let rows: Vec<_> = applications.iter().skip(query.offset).take(PAGE_SIZE).map(|it| row(frame, it)).collect();
    if rows.is_empty() {
        return view! { <Empty icon=IconName::Search title=t!("console-app-no-match") /> }.into_any();
    }
    let end = query.offset + rows.len();
    let summary = t!("console-app-range", first = query.offset + 1, last = end, total = total);
    let first = (query.offset > 0).then(|| query.url(query.show, 0));
    let next = (end < total).then(|| Choice::new(t!("console-next"), query.url(query.show, end)));
    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-app-column", "address"), Place::SecondLine),
        Column::new(t!("console-app-connection"), Place::WideOnly),
        Column::new(t!("console-app-column", "who"), Place::WideOnly),
        Column::new(t!("console-app-column", "level"), Place::End),
        Column::new(t!("console-app-last-request"), Place::WideOnly),
    ];
    view! { <Table columns rows /><Pager summary first next /> }.into_any()
}

fn row(frame: &Frame, application: &ApplicationView) -> Vec<AnyView> {
    let link = view! { <ApplicationLink id=application.id.clone() name=application.name.clone() /> };
    let source = source_name(application.source).map(|text| view! { <Badge text /> });
    let warning = (!application.warnings.is_empty()).then(|| {
        let text = t!("console-app-warnings", count = application.warnings.len());
        view! { <Badge tone=Tone::Warning text /> }
    });
    vec![
        view! { <span class="with-badges">{link}{source}{warning}</span> }.into_any(),
        view! { <bdi>{address(application)}</bdi> }.into_any(),
        kind_name(application.connection).into_any(),
        who_tags(application.settings.who.as_deref().unwrap_or_default()),
        view! { <Level level=application.level /> }.into_any(),
        view! { <When at=application.last_request_at.clone() now=frame.now /> }.into_any(),
    ]
}
