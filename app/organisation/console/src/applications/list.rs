//! `/admin/applications`: the list of applications.

use postern_identity::search::fold;
use postern_management::{ApplicationView, ConnectionKind};

use super::access::who_tags;
use super::access_review::review_link;
use super::page::{address, kind_name, source_name};
use crate::prelude::*;

const PAGE: Page = paths::APPLICATIONS;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

/// Which applications the list shows. The page has a filter chip for each value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ListFilter {
    #[default]
    All,
    Kind(ConnectionKind),
    Warnings,
}

impl ListFilter {
    const ALL: [Self; 6] = [
        Self::All,
        Self::Kind(ConnectionKind::OpenId),
        Self::Kind(ConnectionKind::ReverseProxy),
        Self::Kind(ConnectionKind::Radius),
        Self::Kind(ConnectionKind::SharedAccount),
        Self::Warnings,
    ];

    const fn name(self) -> &'static str {
        match self {
            Self::All => "",
            Self::Kind(ConnectionKind::OpenId) => "openid-connect",
            Self::Kind(ConnectionKind::ReverseProxy) => "reverse-proxy",
            Self::Kind(ConnectionKind::Radius) => "radius",
            Self::Kind(ConnectionKind::SharedAccount) => "shared-account",
            Self::Warnings => "warnings",
        }
    }

    fn label(self) -> String {
        match self {
            Self::All => t!("console-all"),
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
    /// An application's ID, or a part of its name, description, hosts, redirect URIs or RADIUS source addresses.
    search: String,
    show: ListFilter,
    /// How many rows are on earlier pages.
    offset: usize,
}

impl ListQuery {
    fn finds(&self, application: &ApplicationView) -> bool {
        let search = fold(self.search.trim());
        let settings = &application.settings;
        let addresses = settings.hosts.iter().chain(&settings.redirect_uris).chain(&settings.radius_clients).flatten();
        let mut texts = [&application.name].into_iter().chain(&settings.description).chain(addresses);
        application.id == self.search.trim() || texts.any(|text| fold(text).contains(&*search))
    }

    fn url(&self, show: ListFilter, offset: &str) -> String {
        url(PAGE, &[("search", &self.search), ("show", show.name()), ("offset", offset)])
    }
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let show = query("show").unwrap_or_default();
    let list_query = ListQuery {
        search: query("search").unwrap_or_default(),
        show: ListFilter::ALL.into_iter().find(|it| it.name() == show).unwrap_or_default(),
        offset: requested_offset(),
    };
    Ok(page_reply(t!("console-applications"), view(frame, &list_query, admin.applications().list().await?)))
}

pub fn view(frame: Frame, query: &ListQuery, mut applications: Vec<ApplicationView>) -> AnyView {
    let title = t!("console-applications");
    let add = frame.has(ManageApplications).then(|| add_link(t!("console-app-add"), paths::NEW_APPLICATION));

    if applications.is_empty() {
        let empty =
            view! { <EmptyState icon=IconName::Grid title=t!("console-app-none")>{add}</EmptyState> }.into_any();
        return view! { <ConsolePage frame title>{empty}</ConsolePage> }.into_any();
    }

    applications.retain(|application| query.finds(application));
    let filters = filters(query, &applications);
    applications.retain(|application| query.show.includes(application));

    let table = table(&frame, query, applications);
    let actions = (review_link(&frame, None), add).into_any();
    view! { <ConsolePage frame title actions>{filters}{table}</ConsolePage> }.into_any()
}

fn filters(query: &ListQuery, found: &[ApplicationView]) -> AnyView {
    let chip = |show: ListFilter| {
        let count = found.iter().filter(|application| show.includes(application)).count();
        let is_current = show == query.show;
        (count > 0 || is_current)
            .then(|| NavLink::new(show.label(), query.url(show, "")).count(count).current(is_current))
    };
    let choices: Vec<_> = ListFilter::ALL.into_iter().filter_map(chip).collect();
    let hidden = vec![("show", query.show.name().to_owned())];
    let value = query.search.clone();
    view! { <Filters><Search page=PAGE label=t!("console-app-search") value hidden /><Chips choices /></Filters> }
        .into_any()
}

fn table(frame: &Frame, query: &ListQuery, applications: Vec<ApplicationView>) -> AnyView {
    if applications.is_empty() {
        return no_results(t!("console-app-no-match"));
    }
    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-app-column", "address"), Place::SecondLine),
        Column::new(t!("console-app-connection"), Place::WideOnly),
        Column::new(t!("console-who"), Place::WideOnly),
        Column::new(t!("console-level"), Place::End),
        Column::new(t!("console-app-last-request"), Place::WideOnly),
    ];
    paged_table(columns, applications, query.offset, |it| row(frame, &it), |offset| query.url(query.show, offset))
}

fn row(frame: &Frame, application: &ApplicationView) -> Vec<AnyView> {
    let link = application_link(&application.id, application.name.clone());
    let source = source_name(application.source).map(|text| view! { <Badge text /> });
    let warning = (!application.warnings.is_empty()).then(|| {
        let text = t!("console-app-warnings", count = application.warnings.len());
        view! { <Badge tone=Tone::Warning text /> }
    });
    vec![
        view! { <span class="with-badges">{link}{source}{warning}</span> }.into_any(),
        isolated(address(application)),
        kind_name(application.connection).into_any(),
        who_tags(application, None),
        view! { <Level level=application.level /> }.into_any(),
        time_or_never(application.last_request_at, frame.now),
    ]
}
