//! Finds the people whose passkeys and security keys belong to a former host of the portal. A browser offers a key only
//! to the relying party that registered it (WebAuthn Level 2, section 5.1.4.1).

use std::collections::{BTreeMap, BTreeSet, HashSet};

use postern_core::engine::Result;
use postern_core::factor::passkey::{RelyingParty, State};
use postern_core::model::User;
use postern_core::port::Scope;
use postern_identity::accounts::tables;

use super::service::Maintenance;

/// How many enabled accounts have keys for which host.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PasskeyHosts {
    /// The accounts that have a key for the host of `public_origin`.
    pub current: usize,
    /// The remaining accounts, by each host for which they have a key.
    pub former: BTreeMap<String, usize>,
}

impl PasskeyHosts {
    fn add(&mut self, user: &User, current_host: &str) {
        let hosts: BTreeSet<_> = user.factors.iter().filter_map(State::of).map(|key| key.rp_id).collect();
        if hosts.contains(current_host) {
            self.current += 1;
            return;
        }

        for host in hosts {
            *self.former.entry(host).or_default() += 1;
        }
    }
}

impl Maintenance {
    /// Counts the accounts by the hosts of their keys. Scans the store, and skips damaged records. A demo answers at
    /// any host, so nothing is counted there.
    pub async fn passkey_hosts(&self) -> Result<PasskeyHosts> {
        let backend = &self.identity.backend;
        let mut hosts = PasskeyHosts::default();
        if backend.settings.is_demo {
            return Ok(hosts);
        }

        let relying_party = RelyingParty::from_origin(backend.name(), &backend.settings.origin);
        let mut seen = HashSet::new();

        let mut scan = backend.store.scan(Scope::Named(tables::USER.to_owned()), backend.now()).await?;
        while let Some(values) = scan.next().await? {
            // A scan may return a record twice.
            for value in values.iter().filter(|value| seen.insert(tables::owner(&value.key))) {
                if let Some(user) = backend.records.decrypt_scanned::<User>(value)?
                    && user.account.is_some()
                    && !user.is_disabled()
                {
                    hosts.add(&user, &relying_party.id);
                }
            }
        }
        Ok(hosts)
    }
}
