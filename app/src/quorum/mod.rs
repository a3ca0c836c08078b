//! Quorum: several custodians share one TOTP secret. The secret is split once and not stored. Later, enough custodians
//! together can create codes for a requester. Submitted shares are stored encrypted, and only the requester's browser
//! has the private key, so that neither the store nor any single person ever has the secret.
//!
//! | File | Contents |
//! |---|---|
//! | `errors` | refusals |
//! | `keys` | keys of records |
//! | `limits` | counts of requests and of wrong private keys |
//! | `deal`, `recipient` | splitting a secret, and the public keys of custodians |
//! | `drill`, `drill_key` | drills, in which custodians show that they still have their shares |
//! | `session` | requesting codes, submitting shares, creating codes |
//! | `redeal` | replacing the shares of a group by new ones for other custodians |
//! | `record` | the rules of a session: which shares count |
//! | `shamir`, `search` | secret sharing, and finding forged shares |
//! | `share`, `shared_secret`, `pasted` | the formats of shares and secrets, also as people paste them |

pub mod api;
mod deal;
mod drill;
mod drill_key;
mod errors;
mod keys;
mod limits;
mod pasted;
mod recipient;
mod record;
mod redeal;
mod search;
mod session;
mod shamir;
mod share;
mod shared_secret;

use std::sync::Arc;

use crate::backend::Backend;
use postern_core::model::Timestamp;

pub use deal::{Deal, Dealt};
pub use drill::{Drill, DrillCustodian, NewDrill};
pub use drill_key::DrillKey;
pub use errors::{Answer, QuorumRefusal, UseCaseError};
pub use pasted::is_armored;
pub use postern_core::model::{DrillId, QuorumId as SessionId};
pub use redeal::{NewCustodian, NewShares, Redeal, RedealRequest};
pub use session::{Code, NewSession, Progress, SessionRequest, ShareStatus, SubmittedShare};
pub use share::{Group, Share, ShareFlaw};
pub use shared_secret::{SecretFlaw, SharedSecret};

/// The default for the maximum number of shares in a group. The format allows 255, but finding forged shares among that
/// many takes long.
pub const MAX_SHARES: u8 = 32;

/// The use cases of quorums.
#[derive(Clone)]
pub struct Quorum {
    backend: Arc<Backend>,
    max_shares: u8,
}

impl Quorum {
    pub const fn new(backend: Arc<Backend>) -> Self {
        Self { backend, max_shares: MAX_SHARES }
    }

    /// Sets the maximum number of shares in a group.
    #[must_use]
    pub fn with_max_shares(self, max_shares: u8) -> Self {
        Self { max_shares, ..self }
    }

    pub const fn max_shares(&self) -> u8 {
        self.max_shares
    }

    fn now(&self) -> Timestamp {
        self.backend.clock.now()
    }
}
