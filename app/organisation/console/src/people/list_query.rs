//! The query parameters of the people list: its filters and its sort order.

use std::fmt::Display;

use postern_admin::AccountQuery;
use postern_identity::people::{AccountOrder, AccountSort};
use postern_web::ui::path::parameter;

use crate::components::{NavLink, PERSON_FIELD, group_url, url};
use crate::paths;

/// The query parameters of the people list. A parameter that is not set is empty.
#[derive(Clone, Debug, Default)]
pub struct ListQuery {
    pub search: String,
    pub group: String,
    pub status: String,
    pub level: String,
    pub sort: String,
    /// The ID of a group, if the admin chose people on that group's page rather than in the list.
    pub from: String,
    /// Set to `role` to make the list explain how to grant a role.
    pub help: String,
}

impl ListQuery {
    /// Reads a query string, and ignores its other parameters.
    pub fn parse(query: &str) -> Self {
        let get = |name: &str| parameter(query, name).map_or_default(|value| value.trim().to_owned());
        Self {
            search: get("search"),
            group: get("group"),
            status: get("status"),
            level: get("level"),
            sort: get("sort"),
            from: get("from"),
            help: get("help"),
        }
    }

    /// Returns the values of the list's four filters: search, group, status and level.
    pub fn filters(&self) -> [&str; 4] {
        [&self.search, &self.group, &self.status, &self.level]
    }

    pub fn is_filtered(&self) -> bool {
        self.filters().iter().any(|value| !value.is_empty())
    }

    /// Returns the order, which is by name unless another one is set.
    pub fn order(&self) -> AccountSort {
        AccountSort::parse(&self.sort).unwrap_or_else(|| AccountOrder::Name.into())
    }

    pub fn to_account_query(&self) -> AccountQuery {
        let Self { search, group, status, level, sort, .. } = self.clone();
        let sort = if sort.is_empty() { self.order().to_string() } else { sort };
        AccountQuery {
            search: Some(search),
            group: Some(group),
            status: Some(status),
            level: Some(level),
            sort: Some(sort),
        }
    }

    /// Returns the parameters that are set.
    pub fn fields(&self) -> Vec<(&'static str, String)> {
        let Self { search, group, status, level, sort, from, help } = self.clone();
        let all = [
            ("search", search),
            ("group", group),
            ("status", status),
            ("level", level),
            ("sort", sort),
            ("from", from),
            ("help", help),
        ];
        all.into_iter().filter(|(_, value)| !value.is_empty()).collect()
    }

    /// Returns the URL of the page where the admin selected the people: either the list of people or a group's page.
    pub fn back_url(&self) -> String {
        if self.from.is_empty() { self.url(paths::PEOPLE, &[]) } else { group_url(&self.from) }
    }

    /// Returns the URL of the list's first page, with one parameter set or, if `value` is empty, removed.
    pub fn with(&self, name: &str, value: &str) -> String {
        self.url(paths::PEOPLE, &[(name, value)])
    }

    /// Returns a link to the list with the parameter `name` set to `value` (see [`Self::with`]). Following the link
    /// keeps the selected people.
    pub fn link(&self, label: impl Into<String>, name: &str, value: &str) -> NavLink {
        NavLink::new(label, self.with(name, value)).keep_selection()
    }

    /// Like [`Self::url`], with these people ticked.
    pub fn url_with_people(&self, path: impl Display, others: &[(&str, &str)], ids: &[String]) -> String {
        let mut parameters = others.to_vec();
        parameters.extend(ids.iter().map(|id| (PERSON_FIELD, id.as_str())));
        self.url(path, &parameters)
    }

    /// Returns `path` with the list's parameters. `others` are added, and replace any parameters of the same name.
    pub fn url(&self, path: impl Display, others: &[(&str, &str)]) -> String {
        let fields = self.fields();
        let kept = fields.iter().filter(|(name, _)| others.iter().all(|(other, _)| other != name));
        let parameters: Vec<_> =
            kept.map(|(name, value)| (*name, value.as_str())).chain(others.iter().copied()).collect();
        url(path, &parameters)
    }
}
