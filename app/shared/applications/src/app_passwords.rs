//! Finds out which applications an app password can open, and what to call them.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use postern_core::model::AppPassword;

use crate::application::Source;
use crate::catalog::Catalog;
use crate::declarations::host_id;
use crate::rules::HostPattern;

impl Catalog {
    /// Returns whether app passwords are of any use on this portal. They are if at least one application uses forward
    /// auth and admits somebody.
    pub fn takes_app_passwords(&self) -> bool {
        let mut behind_proxy = self.applications().filter(|application| application.proxy().is_some());
        behind_proxy.any(|application| application.requirements().iter().any(|it| !it.members.is_empty()))
    }

    /// Returns the sorted names of the applications that an app password was created for. An application without a name
    /// is listed by its host.
    pub fn names_for(&self, password: &AppPassword) -> Vec<String> {
        let name = |host: &String| {
            if self.has_same_application(password, host, host) {
                self.name_at(host).unwrap_or_else(|| host.clone())
            } else {
                t!("app-password-application-removed", host = host)
            }
        };

        let names: BTreeSet<String> = password.levels.keys().map(name).collect();
        names.into_iter().collect()
    }

    /// Returns what a new app password records about the application at `host`, which may be a wildcard. This is the id
    /// of a stored application, or the [registration](Self::registration) of a host in the rules file unless that is 0.
    pub fn application_mark(&self, host: &str) -> Option<String> {
        match self.stored_application_id(host) {
            Some(id) => Some(id.to_owned()),
            None => self.marks_in_file(host).into_iter().next()?,
        }
    }

    /// Returns whether `host` still belongs to the same application as when the app password was created. `chosen` is
    /// the host or wildcard of the password that covers `host`. Adding a more specific rule to the rules file does not
    /// make the host a new application.
    pub fn has_same_application(&self, password: &AppPassword, chosen: &str, host: &str) -> bool {
        if let Some(id) = self.stored_application_id(host) {
            return password.applications.get(host).is_some_and(|recorded| recorded == id);
        }
        self.marks_in_file(chosen).contains(&password.applications.get(chosen).cloned())
    }

    /// Returns the [mark](Self::application_mark) of each entry in the rules file that covers all of `host`, the most
    /// specific entry first.
    fn marks_in_file(&self, host: &str) -> Vec<Option<String>> {
        let Ok(host) = HostPattern::parse(host) else { return Vec::new() };
        let entries = self.gate().rules.iter().flat_map(|rule| &rule.hosts);
        let mut entries: Vec<_> = entries.filter(|entry| entry.covers_all_of(&host)).collect();
        entries.sort_by_key(|entry| Reverse(entry.name().len()));

        let registrations = entries.into_iter().filter_map(|entry| self.registration(&host_id(entry)));
        registrations.map(|number| (number != 0).then(|| number.to_string())).collect()
    }

    /// Returns the name of the stored application at a host. Returns `None` for an application from the rules file,
    /// which has a host but no name of its own.
    pub fn name_at(&self, host: &str) -> Option<String> {
        let application = self.application_at(host).filter(|it| it.source == Source::Store)?;
        Some(application.name.clone())
    }
}
