//! Programs: they cannot sign in, and send an app password instead.

use std::collections::BTreeMap;
use std::time::Duration;

use super::app_passwords::NewAppPassword;
use super::{Answer, Gate, GateRequest, Identity, ProgramRefusal, check_each, check_session};
use crate::holders::VisitState;
use postern_core::model::{AppPassword, AppPasswordValue, Refusal, Secret, Visit};
use postern_core::port::Count;
use postern_core::rules::gate::{Access, HostPattern};

/// The maximum number of hosts of one app password.
const MAX_HOSTS: usize = 10;

/// A host, or all below a domain, that an app password can open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfferedHost {
    /// `wiki.example.org` or `*.example.org`
    pub host: String,
    /// The lowest level that opens something there.
    pub lowest_level: u8,
    /// The level that opens everything there that the session can open.
    pub highest_level: u8,
}

/// What the owner of an account chose for a new app password.
#[derive(Clone, Copy, Debug)]
pub struct ProgramAccess<'a> {
    pub name: &'a str,
    /// Of the hosts that are offered.
    pub hosts: &'a [String],
    /// Whether it also opens what needs more than the lowest level.
    pub has_highest_level: bool,
    /// For how long it can be used; `None`: forever.
    pub lasts: Option<Duration>,
}

impl Gate {
    /// Returns whether there are applications that need a sign-in.
    pub fn has_applications(&self) -> bool {
        self.settings().rules.iter().any(|rule| matches!(rule.access, Access::Restricted(_)))
    }

    /// Returns the hosts that an app password of this account can open: those at which the session can open something
    /// that does not need a fresh factor.
    pub fn offered_hosts(&self, state: &VisitState) -> Vec<OfferedHost> {
        let mut offered: Vec<OfferedHost> = Vec::new();
        for rule in self.settings().rules.iter() {
            let Access::Restricted(requirement) = &rule.access else { continue };
            if requirement.fresh.is_some() || check_session(requirement, state, state.level, state.now).is_err() {
                continue;
            }
            let level = requirement.level;
            for host in rule.hosts.iter().map(HostPattern::to_string) {
                match offered.iter_mut().find(|known| known.host == host) {
                    Some(known) => {
                        known.lowest_level = known.lowest_level.min(level);
                        known.highest_level = known.highest_level.max(level);
                    }
                    None => offered.push(OfferedHost { host, lowest_level: level, highest_level: level }),
                }
            }
        }
        offered
    }

    /// Creates an app password and returns its value, to be shown once. Refuses with [`Refusal::BadSetting`] unless it
    /// is for 1 to 10 of the hosts that are offered.
    pub async fn create_app_password(
        &self,
        visit: &Visit,
        state: &VisitState,
        access: ProgramAccess<'_>,
    ) -> postern_core::engine::Answer<Secret<String>> {
        let mut hosts = self.offered_hosts(state);
        hosts.retain(|offered| access.hosts.contains(&offered.host));
        let level_at =
            |host: &OfferedHost| if access.has_highest_level { host.highest_level } else { host.lowest_level };
        let levels: BTreeMap<_, _> = hosts.iter().map(|offered| (offered.host.clone(), level_at(offered))).collect();
        if !(1..=MAX_HOSTS).contains(&levels.len()) || !access.hosts.iter().all(|host| levels.contains_key(host)) {
            return Err(Refusal::BadSetting("host".to_owned()).into());
        }
        let new = NewAppPassword { name: access.name, levels, lasts: access.lasts };
        self.store_app_password(visit, &new).await
    }

    /// As [`check`](Self::check), for a program that sends the app password `sent`. Cookies do not count then. Reads
    /// the store once, and writes at most once a minute for each app password that is used.
    pub async fn check_program(&self, request: GateRequest<'_>, sent: &str) -> Answer<Identity, ProgramRefusal> {
        let settings = self.settings();
        let checked = self.requirements(&settings, request.target, request.method);
        let Some((requirements, _)) = checked.map_err(|error| error.map_refusal(ProgramRefusal::Gate))? else {
            return Ok(Identity::default());
        };
        let level_of = |password: &AppPassword| level_for_host(password, request.target.host());
        let value = sent.parse::<AppPasswordValue>().ok();
        let state = match &value {
            Some(value) => self.admit_program(value, request.network, level_of).await?,
            None => None,
        };
        let Some(state) = state else {
            let id = value.map(|value| value.id.to_string()).unwrap_or_default();
            return self.refuse_program(request, &id).await;
        };
        let checked = check_each(&requirements, |it| check_session(it, &state, state.level, state.now));
        let address = checked.map_err(|error| error.map_refusal(ProgramRefusal::Gate))?;
        Ok(self.identity(&state, state.level, &address))
    }

    async fn refuse_program<T>(&self, request: GateRequest<'_>, id: &str) -> Answer<T, ProgramRefusal> {
        let backend = &self.backend;
        let counted = backend.count_refusal(request.network, "app-password-refusals", id, self.backend.now()).await?;
        if let Count::Over(until) = counted {
            return Err(ProgramRefusal::TooMany { until }.into());
        }
        tracing::info!(target: "postern::auth", result = "refused", network = %request.network, "app password");
        Err(ProgramRefusal::Wrong.into())
    }
}

/// Returns the level of an app password at a host: that of the most specific pattern that covers it.
fn level_for_host(password: &AppPassword, host: &str) -> Option<u8> {
    let patterns =
        password.levels.iter().filter_map(|(pattern, level)| Some((HostPattern::read(pattern).ok()?, *level)));
    patterns
        .filter(|(pattern, _)| pattern.covers(host))
        .max_by_key(|(pattern, _)| pattern.name().len())
        .map(|(_, level)| level)
}
