//! Works out whom a change to an application affects, with the rules that decide requests.

use postern_core::engine::InternalError;
use postern_core::model::{Timestamp, UserId};
use postern_core::rules::gate::{Method, Requirement, Rules, Target};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::service::AdminService;
use crate::applications::{AccessVerdict, Application, Groups, Principal, ProxyConnection};
use crate::users::records::{PersonRow, Standing};

/// How many people of each kind are named.
const MAX_LISTED: usize = 1_000;

/// Whom a change affects. A level that starts later counts as if it applied now. Disabled accounts are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Impact {
    /// The people who are no longer admitted, to the application or to one of its paths.
    pub lose_access: AffectedPeople,
    /// The people who are admitted, but have to add a factor. Those who have never signed in are left out.
    pub need_factor: AffectedPeople,
    /// The people who are admitted, and were not.
    pub gain_access: AffectedPeople,
}

/// A list of people.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AffectedPeople {
    /// How many there are.
    pub total: usize,
    /// Up to 1,000 of them, by address.
    pub items: Vec<AffectedPerson>,
}

/// A person whom a change affects.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct AffectedPerson {
    /// The email address, normalised.
    pub address: String,
    /// The user name.
    pub user_name: String,
    /// The id of the account.
    pub id: String,
    /// The level that the person's factors reach.
    pub level: u8,
    /// Behind a proxy: one URL for each rule that changes for the person.
    pub urls: Vec<String>,
}

/// What the requests to one place must meet before and after a change. An empty list is public.
struct Difference {
    url: Option<String>,
    before: Vec<Requirement>,
    after: Vec<Requirement>,
}

impl AdminService {
    pub(super) async fn impact(
        &self,
        before: &Application,
        after: &Application,
        groups: &Groups,
    ) -> Result<Impact, InternalError> {
        let mut after = after.clone();
        after.requirement.level = after.upcoming_level.map_or(after.requirement.level, |upcoming| upcoming.level);
        let differences = differences(before, &after);
        let mut impact = Impact::default();
        if differences.is_empty() {
            return Ok(impact);
        }
        let now = self.backend.now();
        let add = |id, row: &PersonRow| {
            if row.standing != Standing::Disabled
                && let Some(principal) = Principal::of_row(row, groups, &self.backend.settings, now)
            {
                impact.add(id, row, &principal, &differences, now);
            }
        };
        self.people.for_each(add).await?;
        for people in [&mut impact.lose_access, &mut impact.need_factor, &mut impact.gain_access] {
            people.total = people.items.len();
            people.items.sort();
            people.items.truncate(MAX_LISTED);
        }
        Ok(impact)
    }
}

impl Impact {
    fn add(&mut self, id: UserId, row: &PersonRow, principal: &Principal, differences: &[Difference], now: Timestamp) {
        let mut lost = Vec::new();
        let mut out_of_reach = Vec::new();
        let mut gained = Vec::new();
        for difference in differences {
            let before = principal.explain_all(&difference.before, now);
            let after = principal.explain_all(&difference.after, now);
            if before.is_entitled() && !after.is_entitled() {
                lost.push(difference);
            }
            if !before.is_entitled() && after.is_entitled() {
                gained.push(difference);
            }
            if matches!(after, AccessVerdict::LevelTooLow { .. })
                && after != before
                && row.standing != Standing::Invited
            {
                out_of_reach.push(difference);
            }
        }
        let lists =
            [(&mut self.lose_access, lost), (&mut self.need_factor, out_of_reach), (&mut self.gain_access, gained)];
        for (people, places) in lists.into_iter().filter(|(_, places)| !places.is_empty()) {
            people.items.push(AffectedPerson {
                address: principal.address.normalized(),
                user_name: row.user_name.clone(),
                id: id.to_string(),
                level: principal.reachable_level,
                urls: places.into_iter().filter_map(|place| place.url.clone()).collect(),
            });
        }
    }
}

/// Returns the distinct ways in which requests are decided differently.
fn differences(before: &Application, after: &Application) -> Vec<Difference> {
    let (Some(old), Some(new)) = (before.proxy(), after.proxy()) else {
        let before = vec![before.requirement.clone()];
        let after = vec![after.requirement.clone()];
        return Vec::from_iter((before != after).then_some(Difference { url: None, before, after }));
    };
    let both = ProxyConnection {
        hosts: [old.hosts.as_slice(), &new.hosts].concat(),
        paths: [old.paths.as_slice(), &new.paths].concat(),
    };
    // One method stands for all those that no rule names.
    let mut methods = vec![Method::get()];
    for method in both.paths.iter().flat_map(|rule| rule.methods.clone()).chain(Method::parse("ANY-OTHER")) {
        if !methods.contains(&method) {
            methods.push(method);
        }
    }
    let old_rules = before.rules().unwrap_or_default();
    let new_rules = after.rules().unwrap_or_default();
    let mut differences = Vec::<Difference>::new();
    for url in both.urls() {
        for method in &methods {
            let before = requirements(&old_rules, &url, method);
            let after = requirements(&new_rules, &url, method);
            if before != after && !differences.iter().any(|known| known.before == before && known.after == after) {
                differences.push(Difference { url: Some(url.to_string()), before, after });
            }
        }
    }
    differences
}

fn requirements(rules: &Rules, url: &Target, method: &Method) -> Vec<Requirement> {
    match rules.requirements(url, method) {
        Ok(requirements) => requirements.into_iter().cloned().collect(),
        Err(_) => vec![Requirement::NOBODY],
    }
}
