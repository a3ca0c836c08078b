//! Works out whom a change to an application affects, using the same rules that decide real requests.

use std::collections::{BTreeSet, BinaryHeap};
use std::time::Duration;

use postern_applications::rules::{Method, Requirement, Rules};
use postern_applications::{AccessVerdict, Application, Groups, PathAccess, Principal, ProxyConnection};
use postern_core::engine::InternalError;
use postern_core::model::Target;
use postern_core::model::{Timestamp, UserId};
use postern_core::rules::level::PASSKEY;
use postern_identity::people::{AccountStatus, LifecycleState, PersonRow};

use super::cohorts::Cohorts;
use super::service::ApplicationService;
use super::views::{AffectedPeople, AffectedPerson, Impact};

/// The maximum number of people who are listed by name for each effect, such as losing access.
const MAX_LISTED: usize = 1_000;

/// How many people an application admits, ignoring its path rules, and which levels they can reach.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LevelCoverage {
    pub active: usize,
    /// How many of the active people could open the application if it required level 1, 2 or 3.
    pub by_level: [usize; 3],
    /// How many admitted people are not active yet, but can still accept their invitation.
    pub invited: usize,
    /// How many admitted people have an invitation that has expired or was revoked.
    pub lapsed: usize,
}

impl LevelCoverage {
    /// Returns how many people the application admits, whether or not they have accepted their invitation.
    pub const fn total(self) -> usize {
        self.active + self.invited + self.lapsed
    }

    /// Returns how many active people could open the application if it required `level`, from 1 to 3.
    pub fn meeting(self, level: u8) -> usize {
        self.by_level[usize::from(level.clamp(1, 3)) - 1]
    }
}

/// The requirements for a set of URLs before and after a change. An empty list of requirements means that the URLs are
/// public.
struct Difference {
    /// The URLs that are affected. Empty if the application is not behind a proxy.
    urls: Vec<String>,
    before: Vec<Requirement>,
    after: Vec<Requirement>,
}

/// The effect of a change on one cohort (a set of people whom the access rules treat alike).
#[derive(Default)]
struct Effect<'d> {
    lost: Vec<&'d Difference>,
    out_of_reach: Vec<&'d Difference>,
    gained: Vec<&'d Difference>,
    by_domain: Vec<&'d Difference>,
    is_admitted: bool,
    lacks_factor: bool,
}

/// A list of affected people. It counts all of them, but keeps only the first [`MAX_LISTED`] in order of address.
#[derive(Default)]
struct Shortlist {
    total: usize,
    first: BinaryHeap<AffectedPerson>,
}

impl ApplicationService {
    /// Counts the people whom a requirement admits.
    pub(super) async fn level_coverage(
        &self,
        requirement: &Requirement,
        groups: &Groups,
    ) -> Result<LevelCoverage, InternalError> {
        let levels_met = |principal: &Principal| {
            requirement.for_account(principal.candidate())?;
            Some([1, 2, 3].map(|level| principal.reachable_level >= principal.minimum_level.max(level)))
        };
        let mut cohorts = Cohorts::new([requirement], groups, &self.admin.backend);

        let now = self.admin.now();
        let mut coverage = LevelCoverage::default();

        let count = |id, row: &PersonRow| {
            let Some(levels) = cohorts.evaluate(id, row, levels_met).copied().flatten() else { return };
            match row.status(now) {
                AccountStatus::Active => {
                    coverage.active += 1;
                    for (count, is_met) in coverage.by_level.iter_mut().zip(levels) {
                        *count += usize::from(is_met);
                    }
                }
                AccountStatus::Invited => coverage.invited += 1,
                AccountStatus::InvitationExpired | AccountStatus::InvitationRevoked => coverage.lapsed += 1,
                AccountStatus::Disabled => {}
            }
        };

        self.admin.people.for_each(count).await?;
        Ok(coverage)
    }

    pub(super) async fn impact(
        &self,
        before: &Application,
        after: &Application,
        groups: &Groups,
    ) -> Result<Impact, InternalError> {
        // Also compare the rules that apply right now. Otherwise a higher level that starts later would hide any access
        // that the change opens up until then.
        let immediate = differences(before, after);
        // If the scheduled level is unchanged, it was announced earlier and is not an effect of this change.
        let keeps_start = before.upcoming_level == after.upcoming_level;
        let before = if keeps_start { before.with_upcoming_level() } else { before.clone() };
        let differences = differences(&before, &after.with_upcoming_level());
        let weaker_paths = weaker_paths(&before, &after.with_upcoming_level());

        let impact = self.impact_of(after, &differences, &immediate, groups).await?;
        Ok(Impact { weaker_paths, removed_redirect_uris: after.redirect_uris_removed_since(&before), ..impact })
    }

    /// Returns the people who must get an approved passkey before they can use a new application, because the rule that
    /// admits them requires level 3. Returns `None` if there is nobody.
    pub(super) async fn need_passkey(
        &self,
        application: &Application,
        groups: &Groups,
    ) -> Result<Option<AffectedPeople>, InternalError> {
        let differences: Vec<_> = application
            .with_upcoming_level()
            .requirements()
            .into_iter()
            .filter(|rule| rule.level == PASSKEY)
            .map(|rule| Difference { urls: Vec::new(), before: vec![Requirement::NOBODY], after: vec![rule] })
            .collect();

        let people = self.impact_of(application, &differences, &[], groups).await?.need_factor;
        Ok((people.total > 0).then_some(people))
    }

    /// Works out whom `differences` affect. `immediate` holds the differences that apply until a scheduled level takes
    /// effect.
    async fn impact_of(
        &self,
        application: &Application,
        differences: &[Difference],
        immediate: &[Difference],
        groups: &Groups,
    ) -> Result<Impact, InternalError> {
        let mut impact = Impact {
            public_urls: urls(differences.iter().filter(|difference| difference.after.is_empty())),
            ..Impact::default()
        };
        if differences.is_empty() && immediate.is_empty() {
            return Ok(impact);
        }

        let now = self.admin.now();
        let all: Vec<&Difference> = differences.iter().chain(immediate).collect();
        let rules: Vec<&Requirement> = all.iter().flat_map(|it| it.before.iter().chain(&it.after)).collect();
        let mut cohorts = Cohorts::<Effect<'_>>::new(rules, groups, &self.admin.backend);
        let mut lose_access = Shortlist::default();
        let mut need_factor = Shortlist::default();
        let mut gain_access = Shortlist::default();
        let mut may_need_email_code = Shortlist::default();

        let add = |id, row: &PersonRow| {
            let is_invited = row.standing.state == LifecycleState::Invited;
            let effect = cohorts.evaluate(id, row, |principal| {
                let principal = &principal.as_seen_by(application);
                Effect {
                    gained: impact.add_relaxations(principal, &all, now),
                    ..impact.add_restrictions(principal, is_invited, differences, now)
                }
            });
            let Some(effect) = effect else { return };

            if is_invited {
                let can_accept = row.status(now) == AccountStatus::Invited;
                impact.invited += usize::from(can_accept && (effect.is_admitted || effect.lacks_factor));
            } else {
                impact.ready += usize::from(effect.is_admitted && !effect.lacks_factor);
            }
            lose_access.add(id, row, &effect.lost);
            need_factor.add(id, row, &effect.out_of_reach);
            gain_access.add(id, row, &effect.gained);
            may_need_email_code.add(id, row, &effect.by_domain);
        };
        self.admin.people.for_each(add).await?;

        Ok(Impact {
            lose_access: lose_access.finish(),
            need_factor: need_factor.finish(),
            gain_access: gain_access.finish(),
            may_need_email_code: may_need_email_code.finish(),
            ..impact
        })
    }
}

impl Impact {
    /// Returns whether somebody has to add a passkey or a security key.
    pub const fn needs_passkeys(&self) -> bool {
        self.needed_level == PASSKEY
    }

    /// Works out how the change restricts access for one cohort of people, and records that in `self`. Returns the rule
    /// differences that affect the cohort.
    fn add_restrictions<'d>(
        &mut self,
        principal: &Principal,
        is_invited: bool,
        differences: &'d [Difference],
        now: Timestamp,
    ) -> Effect<'d> {
        let mut effect = Effect::default();
        let with_old_code = principal.with_old_email_code();
        let needs_code =
            |requirements| with_old_code.explain_all(requirements, now) == AccessVerdict::MailboxNotVerified;

        for difference in differences {
            let before = principal.explain_all(&difference.before, now);
            let after = principal.explain_all(&difference.after, now);

            if before.is_entitled() && !after.is_entitled() {
                effect.lost.push(difference);
            }
            self.needs_stronger_proof |= before.is_entitled() && difference.needs_stronger_proof(principal);
            if before.is_entitled() && needs_code(&difference.after) && !needs_code(&difference.before) {
                effect.by_domain.push(difference);
            }

            effect.is_admitted |= matches!(after, AccessVerdict::Allowed { .. });
            effect.lacks_factor |= matches!(after, AccessVerdict::LevelTooLow { .. });
            if let AccessVerdict::LevelTooLow { level, .. } = after
                && after != before
                && !is_invited
            {
                self.needed_level = self.needed_level.max(level);
                effect.out_of_reach.push(difference);
            }
        }

        effect
    }

    /// Works out how the change relaxes access for one cohort of people, and records that in `self`. Returns the rule
    /// differences that give the cohort new access.
    fn add_relaxations<'d>(
        &mut self,
        principal: &Principal,
        differences: &[&'d Difference],
        now: Timestamp,
    ) -> Vec<&'d Difference> {
        let mut gained = Vec::new();
        for &difference in differences {
            let before = principal.explain_all(&difference.before, now);
            let after = principal.explain_all(&difference.after, now);
            let is_newly_listed = !before.is_entitled() && after.is_entitled();
            let comes_within_reach = matches!(before, AccessVerdict::LevelTooLow { .. }) && after.is_allowed();
            if is_newly_listed || comes_within_reach {
                gained.push(difference);
            }
            self.accepts_weaker_proof |=
                before.is_entitled() && after.is_entitled() && difference.accepts_weaker_proof(principal);
        }
        gained
    }
}

impl Shortlist {
    /// Adds a person to the list. `places` are the rule differences that affect them, and nothing is added if there are
    /// none.
    fn add(&mut self, id: UserId, row: &PersonRow, places: &[&Difference]) {
        let Some(address) = row.addresses.first().filter(|_| !places.is_empty()) else { return };
        self.total += 1;
        if self.first.len() == MAX_LISTED {
            if self.first.peek().is_some_and(|last| last.address < *address) {
                return;
            }
            self.first.pop();
        }

        self.first.push(AffectedPerson {
            address: address.clone(),
            user_name: row.user_name.clone(),
            id: id.to_string(),
            level: row.standing.strongest.number(),
            urls: urls(places.iter().copied()),
        });
    }

    fn finish(self) -> AffectedPeople {
        AffectedPeople { total: self.total, items: self.first.into_sorted_vec() }
    }
}

impl Difference {
    fn needs_stronger_proof(&self, principal: &Principal) -> bool {
        let (old_level, old_age) = strictest(&self.before, principal);
        let (new_level, new_age) = strictest(&self.after, principal);
        new_level > old_level || new_age < old_age
    }

    /// Returns whether the change lowers the required level or accepts an older sign-in. URLs that become public do not
    /// count here, because they are reported separately.
    fn accepts_weaker_proof(&self, principal: &Principal) -> bool {
        let (old_level, old_age) = strictest(&self.before, principal);
        let (new_level, new_age) = strictest(&self.after, principal);
        !self.after.is_empty() && (new_level < old_level || new_age > old_age)
    }
}

/// Returns the highest level, and the shortest maximum age of a sign-in, among the rules that apply to an account.
fn strictest(requirements: &[Requirement], principal: &Principal) -> (u8, Duration) {
    let rules = requirements.iter().filter_map(|it| it.for_account(principal.candidate()));
    rules.fold((0, Duration::MAX), |(level, age), rule| {
        (level.max(rule.level), age.min(rule.max_age.unwrap_or(Duration::MAX)))
    })
}

fn urls<'d>(differences: impl IntoIterator<Item = &'d Difference>) -> Vec<String> {
    let urls: BTreeSet<&String> = differences.into_iter().flat_map(|difference| &difference.urls).collect();
    urls.into_iter().cloned().collect()
}

/// If the change raises the application's level, returns the paths that stay below the new level because they have a
/// rule of their own.
fn weaker_paths(before: &Application, after: &Application) -> Vec<String> {
    let new_level = after.requirement.level;
    let Some(proxy) = after.proxy().filter(|_| new_level > before.requirement.level) else { return Vec::new() };

    let weaker = proxy.paths.iter().filter(|rule| match &rule.access {
        PathAccess::Public => true,
        PathAccess::Restricted { level, .. } => level.is_some_and(|level| level < new_level),
    });
    weaker.map(|rule| rule.path.to_string()).collect()
}

/// Compares an application before and after a change. Returns one `Difference` for each distinct pair of old and new
/// requirements.
fn differences(before: &Application, after: &Application) -> Vec<Difference> {
    let (Some(old), Some(new)) = (before.proxy(), after.proxy()) else {
        let before = vec![before.requirement.clone()];
        let after = vec![after.requirement.clone()];
        return Vec::from_iter((before != after).then_some(Difference { urls: Vec::new(), before, after }));
    };

    // All of an application's hosts have the same rules, so it is enough to check one kept host, one removed host and
    // one added host.
    let kept = old.hosts.iter().find(|host| new.hosts.contains(host));
    let removed = old.hosts.iter().find(|host| !new.hosts.contains(host));
    let added = new.hosts.iter().find(|host| !old.hosts.contains(host));
    let both = ProxyConnection {
        hosts: [kept, removed, added].into_iter().flatten().cloned().collect(),
        paths: [old.paths.as_slice(), &new.paths].concat(),
        remote_user: None,
    };

    let mut methods = vec![Method::get()];
    for method in both.paths.iter().flat_map(|rule| rule.methods.clone()).chain([Method::any_other()]) {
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
            let url = url.to_string();
            match differences.iter_mut().find(|known| known.before == before && known.after == after) {
                Some(known) if !known.urls.contains(&url) => known.urls.push(url),
                None if before != after => differences.push(Difference { urls: vec![url], before, after }),
                _ => {}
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
