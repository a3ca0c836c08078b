//! Which of the optional features a portal offers, and to whom.

use crate::model::Refusal;

/// Who may use a feature.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Availability {
    /// Nobody: the feature has no routes.
    Off,
    /// Creating something needs an account. Programs keep using what exists.
    Accounts,
    /// Anybody.
    #[default]
    Everyone,
}

impl Availability {
    /// Checks that somebody may create something with the feature.
    ///
    /// # Errors
    /// [`Refusal::AccountRequired`] if they may not.
    pub const fn check(self, is_signed_in: bool) -> Result<(), Refusal> {
        match (self, is_signed_in) {
            (Self::Everyone, _) | (Self::Accounts, true) => Ok(()),
            _ => Err(Refusal::AccountRequired),
        }
    }
}

/// The availability of each optional feature.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Features {
    /// Trying the factors. Accounts can enrol factors in any case.
    pub walkthrough: Availability,
    /// The vault.
    pub vault: Availability,
    /// Quorum.
    pub quorum: Availability,
    /// The MFA API for other services.
    pub mfa_api: Availability,
}
