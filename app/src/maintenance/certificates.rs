//! The certificate that the portal orders itself, by ACME (RFC 8555). It is in the store, so that all instances have the same
//! one, and each of them can answer the authority.

use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::backend::Backend;
use postern_core::engine::InternalError;
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Expect, Key, SideEffects};
use postern_core::rules::limits::CLOCK_SKEW;

/// How long the answer to a challenge is kept.
const CHALLENGE_LASTS: Duration = Duration::from_mins(15);

/// The maximum length of the token in a challenge. Authorities use 43 characters.
const LONGEST_TOKEN: usize = 128;

/// A certificate as it was issued.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderedCertificate {
    /// The host that it is for.
    pub host: String,
    /// The address of the authority's directory.
    pub directory: String,
    /// The certificate and its chain, as PEM.
    pub chain: String,
    /// Its private key, as PEM.
    pub key: Secret<String>,
}

/// The portal's account at a certificate authority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuthorityAccount {
    /// The address of the authority's directory.
    pub directory: String,
    /// The credentials, in the form of the ACME client.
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

    /// Returns the certificate that was ordered last.
    pub async fn load(&self) -> Result<Option<OrderedCertificate>, InternalError> {
        self.load_record("certificate").await
    }

    /// Saves a new certificate. The next one may be ordered after `pause`.
    pub async fn save(&self, certificate: &OrderedCertificate, pause: Duration) -> Result<(), InternalError> {
        self.save_record("certificate", certificate, None).await?;
        self.save_record("certificate-order", &self.backend.now(), Some(pause)).await
    }

    /// Returns the account at a certificate authority, if there is one.
    pub async fn authority_account(&self) -> Result<Option<AuthorityAccount>, InternalError> {
        self.load_record("certificate-authority").await
    }

    /// Saves the account at a certificate authority.
    pub async fn save_authority_account(&self, account: &AuthorityAccount) -> Result<(), InternalError> {
        self.save_record("certificate-authority", account, None).await
    }

    /// Returns whether this instance may order a certificate. Nobody else may for as long as `lasts`, also if it fails,
    /// because authorities limit how often they are asked.
    pub async fn begin_order(&self, lasts: Duration) -> Result<bool, InternalError> {
        let (now, place, records) = (self.backend.now(), place("certificate-order"), &self.backend.records);
        let expect = match records.load::<Timestamp>(&place, now).await? {
            None => Expect::Absent,
            // A clock was wrong.
            Some((begun, revision)) if begun > now + CLOCK_SKEW => Expect::Revision(revision),
            Some(_) => return Ok(false),
        };
        Ok(records.write(&place, expect, &now, Some(now + lasts), SideEffects::default(), now).await?.is_some())
    }

    /// Saves what the authority must find under a token (RFC 8555 8.3).
    pub async fn save_challenge(&self, token: &str, answer: &str) -> Result<(), InternalError> {
        self.save_record(&format!("certificate-challenge/{token}"), &answer, Some(CHALLENGE_LASTS)).await
    }

    /// Returns what the authority must find under a token. Anybody can ask for it.
    pub async fn challenge(&self, token: &str) -> Result<Option<String>, InternalError> {
        let is_token = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
        if token.len() > LONGEST_TOKEN || !token.bytes().all(is_token) {
            return Ok(None);
        }
        self.load_record(&format!("certificate-challenge/{token}")).await
    }

    async fn load_record<T: serde::de::DeserializeOwned>(&self, name: &str) -> Result<Option<T>, InternalError> {
        let found = self.backend.records.load(&place(name), self.backend.now()).await;
        // What no master key opens any more is ordered again.
        Ok(InternalError::skip_unreadable(found)?.map(|(value, _)| value))
    }

    async fn save_record<T: Serialize + Sync>(
        &self,
        name: &str,
        value: &T,
        lasts: Option<Duration>,
    ) -> Result<(), InternalError> {
        let (now, place) = (self.backend.now(), place(name));
        let ends = lasts.map(|lasts| now + lasts);
        self.backend.records.write(&place, Expect::Anything, value, ends, SideEffects::default(), now).await?;
        Ok(())
    }
}

fn place(name: &str) -> Key {
    Key::new("certificates", name)
}
