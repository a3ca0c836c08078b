//! Vault entries, and requests that store and list them.

use postern_vault::{AddOutcome, EncSecret, Entry, Name, Replacement, UserHash, VaultRefusal, Vaults};

use crate::harness::{ResultExt, TestApp, network};

/// Bytes of quota charged for a short entry.
pub const ENTRY_BYTES: u64 = 512;

pub fn user(hash: &str) -> UserHash {
    UserHash::parse(hash).expect("a hash")
}

pub fn blob(text: &str) -> EncSecret {
    EncSecret::parse(text.to_owned()).expect("an entry")
}

pub fn entry(text: &str, name: Option<&str>) -> Entry {
    Entry { enc_secret: blob(text), name: name.map(|name| Name::parse(name.to_owned()).expect("a name")) }
}

pub fn entries(texts: &[&str]) -> Vec<Entry> {
    texts.iter().map(|text| entry(text, None)).collect()
}

/// Formats each entry as `blob` or `blob=name`.
pub fn describe(entries: &[Entry]) -> Vec<String> {
    let one = |entry: &Entry| match &entry.name {
        Some(name) => format!("{}={}", entry.enc_secret.expose(), name.expose()),
        None => entry.enc_secret.expose().to_owned(),
    };
    entries.iter().map(one).collect()
}

impl TestApp {
    /// Starts an instance whose vaults share a quota of `max_bytes`.
    pub async fn with_quota(max_bytes: u64) -> Self {
        Self::open().await.with_vaults(|vaults| vaults.with_max_bytes(max_bytes))
    }

    /// Returns the same instance with other settings for its vaults.
    pub fn with_vaults(&self, configure: impl FnOnce(Vaults) -> Vaults) -> Self {
        let mut app = self.clone();
        app.vaults = configure(app.vaults);
        app
    }

    pub async fn try_add_entries(&self, hash: &str, host: u8, entries: Vec<Entry>) -> Result<AddOutcome, VaultRefusal> {
        self.vaults.add(&user(hash), network(host), entries, true).await.or_refusal()
    }

    /// Adds unnamed entries and returns whether the vault was created.
    pub async fn add_entries(&self, hash: &str, texts: &[&str]) -> bool {
        self.try_add_entries(hash, 1, entries(texts)).await.expect("entries added").user_created
    }

    pub async fn list_entries(&self, hash: &str) -> Result<Vec<String>, VaultRefusal> {
        Ok(describe(&self.vaults.list(&user(hash)).await.or_refusal()?.entries))
    }

    pub async fn replace_entry(
        &self,
        hash: &str,
        old: &str,
        new: &str,
        name: Option<&str>,
    ) -> Result<String, VaultRefusal> {
        let Entry { enc_secret, name } = entry(new, name);
        let replacement = Replacement { replaces: blob(old), enc_secret, name };
        Ok(describe(&[self.vaults.replace(&user(hash), network(1), &replacement).await.or_refusal()?]).concat())
    }

    pub async fn remove_entries(&self, hash: &str, texts: &[&str]) -> usize {
        let secrets: Vec<_> = texts.iter().map(|text| blob(text)).collect();
        self.vaults.remove(&user(hash), network(1), &secrets).await.or_refusal().expect("a valid response")
    }
}
