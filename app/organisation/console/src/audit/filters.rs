//! The filters of the audit log: their parameters, and the form that sets them.

use jiff::ToSpan as _;
use jiff::civil::Date;
use postern_admin::{AuditChoices, AuditQuery};
use serde::Deserialize;
use strum::{EnumIter, EnumString, IntoEnumIterator as _, IntoStaticStr};

use super::category::Category;
use crate::prelude::*;

/// The HTML ID of the filter form. The export buttons use it to submit the same form.
pub const FORM_ID: &str = "event-filters";

/// The value of `period` that selects the days from `since` to `until`.
const DATES: &str = "dates";

/// The query parameters of the audit log page and of its export. A parameter that is not set is empty.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct AuditFilters {
    pub search: String,
    pub account: String,
    pub application: String,
    /// Filters by the kind of event. It is the name of a [`Category`], or any value that [`AuditQuery::action`]
    /// accepts.
    pub action: String,
    /// The name of a [`Period`], or [`DATES`]. The form always sends `since` and `until`, but they apply only if this
    /// is [`DATES`]. If a link has dates and no period, the dates apply.
    pub period: Option<String>,
    pub since: String,
    pub until: String,
}

impl AuditFilters {
    /// Reads the query of the page that is being rendered.
    pub fn of_page() -> Self {
        let text = |name| query(name).unwrap_or_default();
        Self {
            search: text("search"),
            account: text("account"),
            application: text("application"),
            action: text("action"),
            period: query("period"),
            since: text("since"),
            until: text("until"),
        }
    }

    fn period(&self) -> &str {
        let has_dates = !self.since.is_empty() || !self.until.is_empty();
        self.period.as_deref().unwrap_or(if has_dates { DATES } else { "" })
    }

    /// Returns `since` and `until`, or two empty strings if another period is selected.
    fn dates(&self) -> [&str; 2] {
        if self.period() == DATES { [&self.since, &self.until] } else { [""; 2] }
    }

    fn parameters(&self) -> [(&'static str, &str); 7] {
        let [since, until] = self.dates();
        [
            ("search", &self.search),
            ("account", &self.account),
            ("application", &self.application),
            ("action", &self.action),
            ("period", self.period()),
            ("since", since),
            ("until", until),
        ]
    }

    pub fn is_empty(&self) -> bool {
        self.parameters().iter().all(|(_, value)| value.is_empty())
    }

    /// Returns the URL of a page of events with these filters. `cursor` is empty for the first page.
    pub fn url(&self, cursor: &str) -> String {
        url(paths::AUDIT, &[&self.parameters()[..], &[("cursor", cursor)]].concat())
    }

    /// Converts the filters into a query of the audit log. Fails if the period is unknown.
    pub fn to_query(&self, now: Timestamp) -> Result<AuditQuery, AdminRefusal> {
        let [since, until] = match self.period() {
            "" | DATES => self.dates().map(str::to_owned),
            name => {
                let today = i18n::time_zone().date(now);
                let period = name.parse::<Period>().ok();
                let days = period.and_then(|period| period.days(today)).ok_or(AdminRefusal::Invalid(Field::Period))?;
                days.map(|day| day.to_string())
            }
        };

        let category = self.action.parse::<Category>();
        Ok(AuditQuery {
            account: Some(self.account.clone()),
            application: Some(self.application.clone()),
            action: Some(category.map_or_else(|_| self.action.clone(), Category::actions)),
            search: Some(self.search.clone()),
            since: Some(since),
            until: Some(until),
        })
    }
}

#[derive(Clone, Copy, Debug, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
enum Period {
    Today,
    #[strum(serialize = "7-days")]
    Last7Days,
    #[strum(serialize = "30-days")]
    Last30Days,
    ThisMonth,
    LastMonth,
}

impl Period {
    fn name(self) -> &'static str {
        self.into()
    }

    fn label(self) -> String {
        match self {
            Self::Today => t!("console-audit-period-today"),
            Self::Last7Days => t!("console-audit-period-week"),
            Self::Last30Days => t!("console-audit-period-30-days"),
            Self::ThisMonth => t!("console-audit-period-this-month"),
            Self::LastMonth => t!("console-audit-period-last-month"),
        }
    }

    /// Returns the first and the last day of the period, or `None` if a day is outside the range of `Date`.
    fn days(self, today: Date) -> Option<[Date; 2]> {
        let days_ago = |count: i32| today.checked_sub(count.days()).ok();
        Some(match self {
            Self::Today => [today, today],
            Self::Last7Days => [days_ago(6)?, today],
            Self::Last30Days => [days_ago(29)?, today],
            Self::ThisMonth => [today.first_of_month(), today],
            Self::LastMonth => {
                let last = today.first_of_month().yesterday().ok()?;
                [last.first_of_month(), last]
            }
        })
    }
}

/// Renders the row of filters. If `total_people` is more than `choices` lists, a hint says to search for the others.
pub fn filter_form(filters: &AuditFilters, choices: AuditChoices, total_people: usize) -> AnyView {
    let lists = filter_lists(filters, choices, total_people).map(FilterList::view);
    let clear = (!filters.is_empty()).then(|| quiet_link(t!("console-audit-clear"), paths::AUDIT.to_string()));

    let date = |field: &'static str, label: String, value: &str| {
        view! { <TextField field label value kind="date" presence=Presence::Optional /> }.into_any()
    };
    let [since, until] = filters.dates();
    let dates = (date("since", t!("console-audit-since"), since), date("until", t!("console-audit-until"), until));

    view! {
        <form method="get" action=paths::AUDIT.path() class="filters" id=FORM_ID novalidate=true>
            {search_field(filters.search.clone())}
            {Vec::from(lists)}
            <div class="filter-dates inline-field">{dates}</div>
            <Submit label=t!("console-audit-apply") kind=Kind::Outlined />
            {clear}
        </form>
    }
    .into_any()
}

fn search_field(value: String) -> AnyView {
    let label = t!("console-audit-search");
    view! {
        <div class="search">
            <Icon name=IconName::Search />
            <input class="input" type="search" name="search" value=value maxlength="254" placeholder=label.clone() aria-label=label />
        </div>
    }
    .into_any()
}

fn filter_lists(filters: &AuditFilters, choices: AuditChoices, total_people: usize) -> [FilterList<'_>; 4] {
    let periods = Period::iter().map(|period| (period.name().to_owned(), period.label()));
    let hint = (choices.people.len() < total_people).then(|| t!("console-audit-search-for-others"));
    let people = choices.people.into_iter().map(|person| match person.display_name {
        Some(name) => (person.id.to_string(), format!("{name} ({})", person.user_name)),
        None => (person.id.to_string(), person.user_name),
    });

    [
        FilterList {
            name: "period",
            label: t!("console-audit-period"),
            any: t!("console-audit-any-time"),
            options: periods.chain([(DATES.to_owned(), t!("console-audit-period-dates"))]).collect(),
            chosen: filters.period(),
            hint: None,
        },
        FilterList {
            name: "account",
            label: t!("console-person"),
            any: t!("console-audit-any-person"),
            options: people.collect(),
            chosen: &filters.account,
            hint,
        },
        FilterList {
            name: "application",
            label: t!("console-app"),
            any: t!("console-audit-any-application"),
            options: choices.applications.into_iter().map(|application| (application.id, application.name)).collect(),
            chosen: &filters.application,
            hint: None,
        },
        FilterList {
            name: "action",
            label: t!("console-audit-kind"),
            any: t!("console-audit-any-kind"),
            options: Category::iter().map(|category| (category.name().to_owned(), category.label())).collect(),
            chosen: &filters.action,
            hint: None,
        },
    ]
}

/// A drop-down list that looks like a chip. It is a form field rather than a menu of links, so that several filters can
/// be set in one request.
struct FilterList<'a> {
    name: &'static str,
    label: String,
    /// The label of the option that does not filter.
    any: String,
    /// Values and their labels.
    options: Vec<(String, String)>,
    chosen: &'a str,
    /// A hint at the end of the list, shown as a disabled option.
    hint: Option<String>,
}

impl FilterList<'_> {
    fn view(self) -> AnyView {
        let Self { name, label, any, mut options, chosen, hint } = self;
        options.insert(0, (String::new(), any));
        // A link can filter by a value that the list lacks, such as a deleted account. Add that value as an option.
        if !options.iter().any(|(value, _)| value == chosen) {
            options.insert(1, (chosen.to_owned(), chosen.to_owned()));
        }

        let options = options.into_iter().map(|(value, label)| {
            let selected = value == chosen;
            view! { <option value=value selected=selected>{label}</option> }
        });

        let hint = hint.map(|hint| view! { <option disabled=true>{hint}</option> });
        let is_applied = !chosen.is_empty();

        view! {
            <span class="chip-select">
                <select class="chip" class:applied=is_applied name=name aria-label=label>{options.collect_view()}{hint}</select>
                <Icon name=IconName::ChevronDown />
            </span>
        }
        .into_any()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn days(period: Option<&str>, now: &str) -> [String; 2] {
        let period = period.map(str::to_owned);
        let filters = AuditFilters { period, since: "2020-05-06".to_owned(), ..AuditFilters::default() };
        let query = filters.to_query(now.parse().expect("a time")).expect("a period");
        [query.since, query.until].map(Option::unwrap_or_default)
    }

    #[test]
    fn periods_are_whole_days_of_the_calendar() {
        assert_eq!(days(Some("last-month"), "2028-03-31T23:59:59Z"), ["2028-02-01", "2028-02-29"]);
        assert_eq!(days(Some("last-month"), "2027-01-01T00:00:00Z"), ["2026-12-01", "2026-12-31"]);
        assert_eq!(days(Some("this-month"), "2027-03-09T12:00:00Z"), ["2027-03-01", "2027-03-09"]);
        assert_eq!(days(Some("7-days"), "2027-03-03T12:00:00Z"), ["2027-02-25", "2027-03-03"]);
    }

    #[test]
    fn today_is_that_of_the_portals_time_zone() {
        let tokyo = "Asia/Tokyo".parse().expect("a time zone");
        let today = i18n::with_time_zone(&tokyo, || days(Some("today"), "2027-03-31T15:00:00Z"));
        assert_eq!(today, ["2027-04-01"; 2]);
    }

    #[test]
    fn dates_count_unless_another_period_is_chosen() {
        let now = "2027-03-09T12:00:00Z";
        assert_eq!(days(None, now), ["2020-05-06", ""]);
        assert_eq!(days(Some(DATES), now), ["2020-05-06", ""]);
        assert_eq!(days(Some(""), now), ["", ""]);
    }
}
