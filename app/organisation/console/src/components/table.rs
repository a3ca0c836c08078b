//! Lists: the filters above a table, the table, and the pager below it.

use postern_admin::PAGE_SIZE;
use postern_web::ui::prelude::*;
use strum::IntoStaticStr;

use super::page::NavLink;
use super::selection::view_button;

/// The position of a column's cells on a phone. On a phone, each table row is laid out as two lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Place {
    /// A checkbox at the start of the row. Its heading is only for screen readers.
    Select,
    FirstLine,
    SecondLine,
    /// At the end of the row, beside both lines.
    End,
    /// Hidden on a phone, because the page to which the row links also shows this value.
    WideOnly,
    /// Buttons or a menu. The heading is only for screen readers.
    #[strum(serialize = "row-actions")]
    Actions,
}

impl Place {
    fn class(self) -> &'static str {
        self.into()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Ascending,
    Descending,
}

/// The heading of a column.
#[derive(Clone, Debug)]
pub struct Column {
    label: String,
    place: Place,
    /// The URL that sorts by this column.
    sort_url: Option<String>,
    /// Set if the table is sorted by this column.
    direction: Option<Direction>,
}

impl Column {
    pub const fn new(label: String, place: Place) -> Self {
        Self { label, place, sort_url: None, direction: None }
    }

    /// The column for the buttons or the menu of each row.
    pub fn actions() -> Self {
        Self::new(t!("console-actions"), Place::Actions)
    }

    /// Makes the heading a link that sorts by this column. The table must be inside a form, because sorting keeps the
    /// people who are ticked.
    pub fn sortable(self, url: String, direction: Option<Direction>) -> Self {
        Self { sort_url: Some(url), direction, ..self }
    }

    fn heading(self) -> AnyView {
        let (order, name) = match self.direction {
            Some(Direction::Ascending) => (Some("ascending"), IconName::ArrowUp),
            Some(Direction::Descending) => (Some("descending"), IconName::ArrowDown),
            None => (None, IconName::ChevronsUpDown),
        };
        let label = match self.sort_url {
            Some(href) => {
                let content = || view! { {self.label.clone()}<Icon name /> }.into_any();
                let button = view_button(&href, None, false, content());
                view! { <a href=href>{content()}</a>{button} }.into_any()
            }
            None => view! { <span>{self.label}</span> }.into_any(),
        };
        view! { <th scope="col" class=self.place.class() aria-sort=order>{label}</th> }.into_any()
    }
}

/// A table with one cell for each column in each row. Outside a panel, it reaches to the edges of the page.
#[component]
pub fn Table(columns: Vec<Column>, rows: Vec<Vec<AnyView>>) -> impl IntoView {
    let row = |cells: Vec<AnyView>| {
        debug_assert_eq!(cells.len(), columns.len(), "a row has one cell for each column");
        let cells = cells.into_iter().zip(&columns);
        let cells = cells.map(|(cell, column)| view! { <td class=column.place.class()>{cell}</td> });
        view! { <tr>{cells.collect_view()}</tr> }
    };

    let rows = rows.into_iter().map(row).collect_view();
    view! {
        <div class="table">
            <table>
                <thead><tr>{columns.into_iter().map(Column::heading).collect_view()}</tr></thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
    }
    .into_any()
}

/// The line below a list, which says what this page shows and links to the first and the next page.
#[component]
pub fn Pager(
    #[prop(into)] summary: String,
    first: Option<String>,
    next: Option<NavLink>,
    /// Whether the links keep the people who are ticked. If so, the pager must be inside the list's form.
    #[prop(optional)]
    keeps_selection: bool,
) -> impl IntoView {
    let class = Kind::Outlined.class();
    let first =
        first.map(|href| NavLink { keeps_selection, ..NavLink::new(t!("console-first-page"), href) }.link(Some(class)));
    let next = next.map(|NavLink { label, href, .. }| {
        let content = || view! { {label.clone()}<Icon name=IconName::ChevronRight /> }.into_any();
        let button = keeps_selection.then(|| view_button(&href, Some(class), false, content()));
        view! { <a class=class href=href rel="next">{content()}</a>{button} }.into_any()
    });
    view! { <div class="pager"><p>{summary}</p>{first}{next}</div> }.into_any()
}

/// Renders the [`Pager`] of a list. `url` returns the URL of the page at a cursor, which is empty for the first page.
pub fn cursor_pager(
    summary: String,
    is_first_page: bool,
    next: Option<String>,
    url: impl Fn(&str) -> String,
) -> AnyView {
    let first = (!is_first_page).then(|| url(""));
    let next = next.map(|cursor| NavLink::new(t!("console-next"), url(&cursor)));
    view! { <Pager summary first next /> }.into_any()
}

/// Returns the pager's text that says which rows are shown, such as rows 51 to 100 of 230. `offset` is the number of
/// rows on earlier pages, and `shown` is the number on this page.
pub fn range_summary(offset: usize, shown: usize, total: usize) -> String {
    let first = i18n::number(offset + 1);
    let last = i18n::number(offset + shown);
    t!("console-range", first = first, last = last, total = i18n::number(total))
}

/// Returns the parameter `offset` of the page that is being loaded, for [`paged_table`].
pub fn requested_offset() -> usize {
    query("offset").and_then(|offset| offset.parse().ok()).unwrap_or_default()
}

/// Shows the page of `items` that begins at `offset`, and its pager. Past the end, it shows the first page.
///
/// `url` returns the URL of the list for a value of the parameter `offset`, which is empty for the first page.
pub fn paged_table<T>(
    columns: Vec<Column>,
    items: Vec<T>,
    offset: usize,
    row: impl Fn(T) -> Vec<AnyView>,
    url: impl Fn(&str) -> String,
) -> AnyView {
    let total = items.len();
    let offset = if offset < total { offset } else { 0 };
    let rows: Vec<_> = items.into_iter().skip(offset).take(PAGE_SIZE).map(row).collect();
    let end = offset + rows.len();
    let summary = range_summary(offset, rows.len(), total);
    let next = (end < total).then(|| end.to_string());
    view! { <Table columns rows />{cursor_pager(summary, offset == 0, next, url)} }.into_any()
}

/// The row above a list, for a [`Search`], [`Chips`] and menus.
#[component]
pub fn Filters(children: Children) -> impl IntoView {
    view! { <div class="filters">{children()}</div> }.into_any()
}

/// A search form for a list. Submitting it loads `page` with the text in the query parameter `search`. `hidden` has the
/// list's other filters, so that a search keeps them.
#[component]
pub fn Search(
    page: Page,
    #[prop(into)] label: String,
    #[prop(into)] value: String,
    #[prop(optional)] mut hidden: Vec<(&'static str, String)>,
) -> impl IntoView {
    hidden.retain(|(_, value)| !value.is_empty());
    let controls = search_controls(label.clone(), value, None);
    view! {
        <form method="get" action=page.path() class="search" role="search" aria-label=label novalidate=true>
            <Hidden fields=hidden />
            {controls}
        </form>
    }
    .into_any()
}

/// A search field for people that submits the enclosing form, so that the form's other fields are kept. Put it before
/// the form's other buttons, because pressing Enter activates the first button.
#[component]
pub fn PeopleSearch(
    #[prop(into)] value: String,
    /// The name under which the search button is submitted, so that the handler can tell that it was pressed.
    #[prop(optional)]
    button: Option<FormField>,
) -> impl IntoView {
    let label = t!("console-search-people");
    let controls = search_controls(label.clone(), value, button.map(|field| field.name));
    view! { <div class="search" role="search" aria-label=label>{controls}</div> }.into_any()
}

fn search_controls(label: String, value: String, name: Option<&'static str>) -> AnyView {
    let pressed = name.map(|_| "1");
    view! {
        <input class="input" type="search" name="search" value=value maxlength="254" placeholder=label.clone() aria-label=label />
        <button type="submit" class="icon-button" name=name value=pressed aria-label=t!("console-search")><Icon name=IconName::Search /></button>
    }
    .into_any()
}

/// A row of filter chips, of which one is selected at a time.
#[component]
pub fn Chips(choices: Vec<NavLink>) -> impl IntoView {
    choices.into_iter().map(|choice| choice.link(Some("chip"))).collect_view().into_any()
}

/// Shows an active filter as a chip. Selecting the chip removes the filter, and keeps the people who are ticked.
pub fn applied_filter(label: String, href: String) -> AnyView {
    let described = t!("console-remove-filter", name = label.as_str());
    let content = view! {
        <span aria-hidden="true">{label.clone()}</span>
        <span class="visually-hidden">{described.clone()}</span>
        <Icon name=IconName::Close />
    };
    let button = view_button(&href, Some("chip applied"), false, content.into_any());
    view! { <a class="chip applied" href=href aria-label=described>{label}<Icon name=IconName::Close /></a>{button} }
        .into_any()
}

/// What the button of a [`Menu`] looks like.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MenuButton {
    #[default]
    Button,
    Chip,
    /// Three dots. The label is only for screen readers.
    Dots,
}

/// A button that opens a popover with `links`, followed by `children`. `id` must be unique on the page.
#[component]
pub fn Menu(
    #[prop(into)] id: String,
    #[prop(into)] label: String,
    #[prop(optional)] trigger: MenuButton,
    #[prop(optional)] icon: Option<IconName>,
    #[prop(optional)] links: Vec<NavLink>,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let text =
        || view! { {icon.map(|name| view! { <Icon name /> })}{label.clone()}<Icon name=IconName::ChevronDown /> };
    let (class, described, content) = match trigger {
        MenuButton::Button => (Kind::Outlined.class(), None, text().into_any()),
        MenuButton::Chip => ("chip", None, text().into_any()),
        MenuButton::Dots => ("icon-button", Some(label), view! { <Icon name=IconName::Ellipsis /> }.into_any()),
    };
    view! {
        <button type="button" class=class popovertarget=id.clone() aria-label=described>{content}</button>
        <div class="menu" id=id popover="auto">
            {links.into_iter().map(|link| link.link(None)).collect_view()}
            {children.map(|children| children())}
        </div>
    }
    .into_any()
}
