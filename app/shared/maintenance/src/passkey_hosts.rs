//! Counts the people whose passkeys were registered for a former host of the portal. Those passkeys no longer work,
//! because a browser offers a passkey only to the relying party that registered it (WebAuthn Level 2, section 5.1.4.1).

use std::collections::{BTreeMap, BTreeSet};

use postern_core::engine::Result;
use postern_core::factor::passkey::{RelyingParty, State};
use postern_core::model::User;
use postern_core::port::Scope;
use postern_identity::accounts::tables;

use super::service::Maintenance;

/// The number of enabled accounts that have passkeys, by the host that the passkeys were registered for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PasskeyHosts {
    /// The number of accounts that have a passkey for the host of `public_origin`.
    pub current: usize,
    /// The number of accounts that have passkeys only for other hosts, by host.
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
    /// Counts the accounts by the hosts of their passkeys. This scans the store, and skips damaged records. In a demo
    /// nothing is counted, because a demo answers at any host.
    pub async fn passkey_hosts(&self) -> Result<PasskeyHosts> {
        let backend = &self.identity.backend;
        let mut hosts = PasskeyHosts::default();
        if backend.settings.is_demo {
            return Ok(hosts);
        }

        let relying_party = RelyingParty::from_origin(backend.name(), &backend.settings.origin);

        let mut scan = backend.store.scan(Scope::Named(tables::USER.to_owned()), backend.now()).await?;
        while let Some(values) = scan.next().await? {
            for value in &values {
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
