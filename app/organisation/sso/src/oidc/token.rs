//! Authorization codes, access tokens and refresh tokens (RFC 6749 §1.3.1, §1.4, §1.5). They are opaque to
//! applications, and only their hashes are stored.

use data_encoding::BASE64URL_NOPAD;
use postern_core::model::{GrantId, Secret, UserId};
use postern_core::seal::LookupKey;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use subtle::ConstantTimeEq as _;

/// The length in bytes of each of a token's four parts: the account id, the grant id, the secret and the tag.
const PART: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TokenKind {
    Code,
    Access,
    Refresh,
}

impl TokenKind {
    /// Returns the prefix of this kind of token, which lets secret scanners recognise it.
    const fn prefix(self) -> &'static str {
        match self {
            Self::Code => "postern_code_",
            Self::Access => crate::ACCESS_TOKEN_PREFIX,
            Self::Refresh => "postern_rt_",
        }
    }
}

/// A SHA-256 hash, compared in constant time.
#[derive(Clone, Copy, Debug, Eq, Serialize, Deserialize)]
pub(super) struct Hash(#[serde(with = "serde_bytes")] [u8; 32]);

impl Hash {
    pub fn of(bytes: impl AsRef<[u8]>) -> Self {
        Self(Sha256::digest(bytes).into())
    }

    pub fn from_base64(text: &str) -> Option<Self> {
        Some(Self(BASE64URL_NOPAD.decode(text.as_bytes()).ok()?.try_into().ok()?))
    }

    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

impl PartialEq for Hash {
    fn eq(&self, other: &Self) -> bool {
        self.0.ct_eq(&other.0).into()
    }
}

/// A code or token, which names a grant and holds a secret of 128 bits.
///
/// Its text ends in a tag (a keyed hash), which distinguishes a token that Postern once issued from a forgery. A
/// forgery can thus be refused without calling the store, and can never be mistaken for a replay, which would revoke
/// the grant.
#[derive(Clone, Debug)]
pub(super) struct Token {
    pub kind: TokenKind,
    pub user: UserId,
    pub grant: GrantId,
    pub secret: Secret<[u8; PART]>,
}

impl Token {
    pub fn parse(kind: TokenKind, text: &str, key: &LookupKey) -> Option<Self> {
        let bytes = Secret::new(BASE64URL_NOPAD.decode(text.strip_prefix(kind.prefix())?.as_bytes()).ok()?);
        let ([user, grant, secret, tag], []) = bytes.expose().as_chunks::<PART>() else { return None };
        let token = Self { kind, user: (*user).into(), grant: (*grant).into(), secret: (*secret).into() };
        bool::from(token.keyed_hash(key, "oidc tag", &[]).ct_eq(tag)).then_some(token)
    }

    pub fn to_text(&self, key: &LookupKey) -> Secret<String> {
        let tag = self.keyed_hash(key, "oidc tag", &[]);
        let bytes = Secret::new([*self.user.as_bytes(), *self.grant.as_bytes(), *self.secret.expose(), tag].concat());
        Secret::new([self.kind.prefix(), &BASE64URL_NOPAD.encode(bytes.expose())].concat())
    }

    pub fn hash(&self) -> Hash {
        Hash::of(self.secret.expose())
    }

    /// Derives the new token that is issued in exchange for this one. The same `salt` always gives the same token, so a
    /// repeated request can get the same response even though tokens are not stored.
    pub fn successor(&self, kind: TokenKind, salt: &[u8], key: &LookupKey) -> Self {
        let unsalted = Self { kind, ..self.clone() };
        Self { secret: unsalted.keyed_hash(key, "oidc successor", salt).into(), ..unsalted }
    }

    fn keyed_hash(&self, key: &LookupKey, purpose: &str, salt: &[u8]) -> [u8; PART] {
        let Self { kind, user, grant, secret } = self;
        let hash =
            key.hash(purpose, &[kind.prefix().as_bytes(), user.as_bytes(), grant.as_bytes(), secret.expose(), salt]);
        std::array::from_fn(|index| hash[index])
    }
}
