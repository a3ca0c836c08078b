//! The conversion itself: a function from the values of version 0.1.0 to those of this version. It reads and writes no
//! store, so an upgrade and a restore share it.

use std::collections::BTreeMap;
use std::sync::Arc;

use postern_core::engine::InternalError;
use postern_core::model::Timestamp;
use postern_core::port::{Content, Entropy, Key, StoreError, StoredValue};
use postern_core::rules::sign_up::AllowListEntry;
use postern_core::seal::{LookupKey, MasterBytes, Sealer};

use super::accounts::{Accounts, convert_credentials};
use super::applications::{Groups, convert_applications};
use super::audit::OldLog;
use super::output::Output;
use super::tables::{Kind, kind_of};
use crate::backend::portal_key;
use crate::maintenance::open::lookup_key;
use crate::maintenance::tables::portal_marker;
use crate::maintenance::version::{OpenError, PREVIOUS_STORE_VERSION};
use crate::users;

/// Error returned when a store or a backup cannot be converted.
#[derive(Debug, thiserror::Error)]
pub enum UpgradeError {
    #[error(transparent)]
    Open(#[from] OpenError),
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error(transparent)]
    Record(#[from] InternalError),
}

/// The values of this version.
pub struct Conversion {
    pub values: Vec<StoredValue>,
    /// Descriptions of unreadable records, and of what is wrong with the old audit log.
    pub problems: Vec<String>,
}

/// Converts the values of version 0.1.0.
pub struct Converter {
    pub(super) sealer: Sealer,
    pub(super) entropy: Arc<dyn Entropy>,
    own_domains: Vec<AllowListEntry>,
}

impl Converter {
    /// The version of the stored data that can be converted.
    pub const STORE_VERSION: u32 = PREVIOUS_STORE_VERSION;

    /// `own_domains` are the organisation's, at which invited people get a short user name. Returns `None` if there is
    /// no master key.
    pub fn new(masters: &[MasterBytes], entropy: Arc<dyn Entropy>, own_domains: Vec<AllowListEntry>) -> Option<Self> {
        Some(Self { sealer: Sealer::new(masters)?, entropy, own_domains })
    }

    /// Converts the contents of a store at the time `as_of`. Values whose layout is unchanged are passed through. What
    /// is derived from the accounts is left to the rebuild.
    ///
    /// # Errors
    ///
    /// Fails if the lookup key is missing or cannot be decrypted, or if a new record would be too large.
    pub fn convert(&self, values: Vec<StoredValue>, as_of: Timestamp) -> Result<Conversion, UpgradeError> {
        // A scan may return a value twice.
        let mut by_kind = BTreeMap::<Kind, BTreeMap<Key, Content>>::new();
        let mut unchanged = Vec::new();
        for value in values {
            match kind_of(&value.key) {
                None => unchanged.push(value),
                Some(Kind::Obsolete) => {}
                Some(kind) => drop(by_kind.entry(kind).or_default().insert(value.key, value.content)),
            }
        }
        let lookup = self.lookup_key(&unchanged)?;
        let mut output = Output {
            sealer: &self.sealer,
            entropy: &*self.entropy,
            lookup: &lookup,
            as_of,
            values: unchanged,
            problems: Vec::new(),
        };
        let mut take = |kind: Kind| list(by_kind.remove(&kind).unwrap_or_default());

        let mut groups = Groups::default();
        let mut accounts = Accounts::read(&mut output, take(Kind::User), &mut groups);
        let log =
            OldLog { heads: take(Kind::AuditHead), entries: take(Kind::AuditEntry), outbox: take(Kind::AuditOutbox) };
        log.convert(&mut output, !accounts.is_empty())?;
        accounts.move_user_data(&mut output, take(Kind::UserData));
        accounts.convert_addresses(&mut output, take(Kind::Address))?;
        accounts.convert_names(&mut output, take(Kind::UserName))?;
        accounts.convert_invitations(&mut output, take(Kind::Invitation), &self.own_domains, &mut groups)?;
        accounts.convert_tokens(&mut output, take(Kind::HardwareToken))?;
        accounts.convert_grants(&mut output, take(Kind::Grants))?;
        accounts.write(&mut output)?;
        convert_applications(&mut output, take(Kind::Application), &mut groups)?;
        groups.write(&mut output)?;
        convert_credentials(&mut output, take(Kind::Credential))?;
        for value in take(Kind::Deletions) {
            output.values.push(StoredValue { key: users::tables::deletions(), content: value.content });
        }
        for (kind, values) in by_kind {
            let Kind::Moved(to) = kind else { continue };
            for value in list(values) {
                output.relocate(value, to.clone());
            }
        }
        // Version 0.1.0 did not record whether it ran as a demo. The settings of the converting command cannot tell either,
        // because root may run it without those of the service.
        output.put(&portal_marker().untyped(), &(), None)?;
        Ok(Conversion { values: output.values, problems: output.problems })
    }

    fn lookup_key(&self, values: &[StoredValue]) -> Result<LookupKey, OpenError> {
        let key = portal_key("lookup-key");
        let Some(StoredValue { content: Content::Record(record, _), .. }) =
            values.iter().find(|value| value.key == key)
        else {
            return Err(OpenError::IdentityLost(key.name().to_owned()));
        };
        let plaintext = self.sealer.open(&key, &record.value).ok();
        plaintext.and_then(|plaintext| lookup_key(&plaintext)).ok_or(OpenError::WrongMasterKey)
    }
}

fn list(values: BTreeMap<Key, Content>) -> Vec<StoredValue> {
    values.into_iter().map(|(key, content)| StoredValue { key, content }).collect()
}
