//! Security keys and passkeys. WebAuthn section numbers refer to Level 3.
//!
//! `response` parses what the browser sends, `ceremony` verifies it with `webauthn-rs`, and `credential` holds the
//! stored record and the signature counter rule. [`u2f`] is the older protocol, which some clients still use.

mod ceremony;
mod cose;
mod credential;
mod error;
mod provider;
mod relying_party;
mod response;
pub mod u2f;

pub use super::verifier::Assertion;
pub use ceremony::{
    AuthenticationCeremony, AuthenticatorSelection, CreationChallengeResponse, RegistrationCeremony, Requirement,
    UserEntity, verify_assertion, verify_registration,
};
pub use credential::{
    DEMO_KEY_AAGUID, KIND, Passkey, PortablePasskey, PortablePasskeyError, State, WrappedVaultId, all_credentials,
    approval_code, find_by_approval_code, is_demo_key, opens_vault, resembles_approval_code, usable_credentials,
};
pub use error::{LibraryError, VerificationError};
pub use relying_party::{AppId, RelyingParty, RelyingPartyError};
pub use response::{AuthenticationResponse, Bytes, RegistrationResponse, SignedData};
pub use webauthn_rs::prelude::RequestChallengeResponse;
