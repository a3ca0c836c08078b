//! Checks each value that is restored, and revokes the credentials that must not come back with a restored account.

use std::sync::Arc;

use postern_core::engine::{InternalError, RecordKey, records};
use postern_core::factor::{Factor, Factors};
use postern_core::model::{EmailAddress, Timestamp, User};
use postern_core::port::{Content, Entropy, Key, StoreError, StoredValue};
use postern_core::seal::{MasterBytes, Sealer};
use postern_identity::accounts::address_of;
use postern_identity::accounts::tables::USER;
use postern_identity::factor_method::FactorMethod;

use super::keys::{VAULT, record_kind};
use crate::backup::BackupSealer;
use crate::scratch::{ValueKind, Values};
use postern_maintenance::damage::is_damaged;
use postern_maintenance::master_keys;

/// Returns the store keys of a vault's storage pages, or `None` if its root record is unreadable.
pub type VaultPages = fn(&Sealer, &Key, &[u8]) -> Option<Vec<Key>>;

/// Plans a restore by merging a backup with the target store.
pub struct Restorer {
    pub(super) sealer: Arc<Sealer>,
    pub(super) entropy: Arc<dyn Entropy>,
    factors: Factors,
    vault_pages: VaultPages,
    pub(super) now: Timestamp,
}

impl Restorer {
    /// Creates a restorer. Returns `None` if there is no master key.
    pub fn new(
        masters: &[MasterBytes],
        entropy: Arc<dyn Entropy>,
        methods: &[Arc<dyn FactorMethod>],
        vault_pages: VaultPages,
        now: Timestamp,
    ) -> Option<Self> {
        let factors = Factors::new(methods.iter().map(|method| -> Arc<dyn Factor> { Arc::clone(method) as _ }));
        Some(Self { sealer: Arc::new(Sealer::new(masters)?), entropy, factors, vault_pages, now })
    }

    pub fn backup_sealer(&self) -> BackupSealer {
        BackupSealer { sealer: Arc::clone(&self.sealer), entropy: Arc::clone(&self.entropy) }
    }

    /// Returns whether a vault is intact: every page that its `root` record lists is in `values` and can be decrypted.
    pub(super) fn is_intact_vault(&self, root: &StoredValue, values: &Values) -> Result<bool, StoreError> {
        let Content::Record(record, _) = &root.content else { return Ok(true) };
        let Some(pages) = (self.vault_pages)(&self.sealer, &root.key, &record.value) else { return Ok(false) };

        for key in pages {
            if values.get(&key, ValueKind::Record)?.is_none_or(|page| is_damaged(&self.sealer, &key, &page)) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Returns whether a value is a vault, an API key or an account, even one that is encrypted with another master
    /// key.
    pub fn is_user_data(&self, StoredValue { key, content }: &StoredValue) -> bool {
        match content {
            Content::Record(record, _) if key.name() == USER => {
                !records::open::<User>(&self.sealer, key, &record.value).is_ok_and(|user| user.account.is_none())
            }
            _ => key.name() == VAULT || record_kind(key) == "client",
        }
    }

    /// Removes the unreadable entries from an encrypted log, and returns how many there were. This is safe, because
    /// such logs only record history and never grant access.
    pub(super) fn drop_unreadable_entries(&self, key: &Key, content: &mut Content) -> usize {
        match content {
            Content::Log(entries, _) if master_keys::is_sealed_by_portal(key.name()) => {
                entries.extract_if(.., |entry| self.sealer.open(key, entry).is_err()).count()
            }
            _ => 0,
        }
    }

    /// Prepares a value for the restore, and fails if it is unreadable. For an account, this also ends its sessions and
    /// returns its address. If `is_stale` is set, the account may have changed since the backup, so its app passwords,
    /// admin tokens and other revocable credentials are invalidated too.
    #[expect(clippy::disallowed_methods, reason = "handles the keys of all features")]
    pub(super) fn prepare(
        &self,
        key: &Key,
        content: &mut Content,
        is_stale: bool,
    ) -> Result<Option<EmailAddress>, InternalError> {
        if let Content::Record(record, _) = content
            && key.name() == USER
        {
            let mut user = records::open::<User>(&self.sealer, key, &record.value)?;

            user.sessions.clear();
            if let Some(account) = &mut user.account {
                account.end_sign_ins_after_restore(self.now);
                account.organisation.last_accesses.mark_incomplete_before(self.now);
                // Let expiry notices be sent again, because one may still have been in the email queue, which is not
                // restored.
                account.organisation.forget_expiry_notices();
            }
            if is_stale {
                self.invalidate_stale_credentials(&mut user)?;
            }

            let key = RecordKey::of(key.clone(), User::MAX_BYTES);
            record.value = records::seal(&self.sealer, &key, &user, &*self.entropy)?;
            return Ok(user.account.as_ref().and(address_of(&user)?));
        }

        if is_damaged(&self.sealer, key, content) {
            let reason = "no master key decrypts it".to_owned();
            return Err(InternalError::Unreadable { name: record_kind(key).to_owned(), reason });
        }
        Ok(None)
    }

    /// Invalidates credentials that may have been used or revoked since the backup.
    fn invalidate_stale_credentials(&self, user: &mut User) -> Result<(), InternalError> {
        if let Some(account) = &mut user.account {
            account.forget_browsers();
            account.organisation.app_passwords.clear();
            account.organisation.role.iter_mut().for_each(|grant| grant.tokens.clear());
            account.recovery_link = None;
            if let Some(invitation) = &mut account.invitation {
                invitation.link_nonce = None;
            }
        }

        let suspended = user.account.iter_mut().flat_map(|account| &mut account.suspended);
        for record in user.factors.iter_mut().chain(suspended) {
            if let Some(factor) = self.factors.get(&record.kind) {
                record.state = factor.after_restore(&record.state, self.now)?;
            }
        }
        Ok(())
    }
}
