//! Storage for the TLS certificate obtained by ACME (RFC 8555). All instances share it through the store, and any of
//! them can respond to a challenge.

use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::backend::Backend;
use postern_core::engine::InternalError;
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Expect, Key, SideEffects};
use postern_core::rules::limits::CLOCK_SKEW;

/// How long the response to an HTTP-01 challenge is stored.
const CHALLENGE_TTL: Duration = Duration::from_mins(15);

/// Maximum ACME challenge token length. CAs use 43 characters.
const MAX_TOKEN_LEN: usize = 128;

/// A TLS certificate issued through ACME.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedCertificate {
    pub host: String,
    /// The ACME directory URL.
    pub directory: String,
    /// The certificate and its chain, as PEM.
    pub chain: String,
    /// The PEM-encoded private key.
    pub key: Secret<String>,
}

/// The portal's account at a certificate authority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcmeAccount {
    /// The ACME directory URL.
    pub directory: String,
    /// The credentials, as serialised by the ACME client.
    pub credentials: Secret<String>,
}

/// Stores the ACME account, challenges and certificate.
#[derive(Clone)]
pub struct Certificates {
    backend: Arc<Backend>,
}

impl Certificates {
    pub(crate) fn new(backend: Arc<Backend>) -> Self {
        Self { backend }
    }

    /// Returns the most recently issued certificate.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn load(&self) -> Result<Option<IssuedCertificate>, InternalError> {
        self.load_record("certificate").await
    }

    /// Saves a new certificate. The next one may be ordered after `cooldown`.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn save(&self, certificate: &IssuedCertificate, cooldown: Duration) -> Result<(), InternalError> {
        self.save_record("certificate", certificate, None).await?;
        self.save_record("certificate-order", &self.backend.now(), Some(cooldown)).await
    }

    /// Returns the account at a certificate authority, if there is one.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn authority_account(&self) -> Result<Option<AcmeAccount>, InternalError> {
        self.load_record("certificate-authority").await
    }

    /// Saves the account at a certificate authority.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn save_authority_account(&self, account: &AcmeAccount) -> Result<(), InternalError> {
        self.save_record("certificate-authority", account, None).await
    }

    /// Tries to take the lease for ordering a certificate. It is held for `ttl` even if the order fails, because
    /// certificate authorities rate limit orders.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn begin_order(&self, ttl: Duration) -> Result<bool, InternalError> {
        let now = self.backend.now();
        let key = record_key("certificate-order");
        let records = &self.backend.records;
        let expect = match records.load::<Timestamp>(&key, now).await? {
            None => Expect::Absent,
            // A lease from the future was written by a skewed clock: take it over.
            Some((started_at, revision)) if started_at > now + CLOCK_SKEW => Expect::Revision(revision),
            Some(_) => return Ok(false),
        };
        Ok(records.write(&key, expect, &now, Some(now + ttl), SideEffects::default(), now).await?.is_some())
    }

    /// Saves the key authorization for an HTTP-01 token (RFC 8555 §8.3).
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn save_challenge(&self, token: &str, key_authorization: &str) -> Result<(), InternalError> {
        self.save_record(&format!("certificate-challenge/{token}"), &key_authorization, Some(CHALLENGE_TTL)).await
    }

    /// Returns the key authorization for an HTTP-01 token. `token` is untrusted input.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn challenge(&self, token: &str) -> Result<Option<String>, InternalError> {
        let is_token = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
        if token.len() > MAX_TOKEN_LEN || !token.bytes().all(is_token) {
            return Ok(None);
        }
        self.load_record(&format!("certificate-challenge/{token}")).await
    }

    async fn load_record<T: serde::de::DeserializeOwned>(&self, name: &str) -> Result<Option<T>, InternalError> {
        let found = self.backend.records.load(&record_key(name), self.backend.now()).await;
        // A record that cannot be decrypted counts as missing, so that it is created again.
        Ok(InternalError::skip_unreadable(found)?.map(|(value, _)| value))
    }

    async fn save_record<T: Serialize + Sync>(
        &self,
        name: &str,
        value: &T,
        ttl: Option<Duration>,
    ) -> Result<(), InternalError> {
        let now = self.backend.now();
        let key = record_key(name);
        let expires_at = ttl.map(|ttl| now + ttl);
        self.backend.records.write(&key, Expect::Anything, value, expires_at, SideEffects::default(), now).await?;
        Ok(())
    }
}

fn record_key(name: &str) -> Key {
    Key::new("certificates", name)
}
