//! The request fields that `Refusal::BadSetting` can report as invalid.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

/// The field whose value caused a [`Refusal::BadSetting`](super::Refusal::BadSetting).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum RequestField {
    /// The hash function of one-time codes.
    Algorithm,
    /// The length of one-time codes.
    Digits,
    /// The TOTP time step, as the portal's own API names it.
    Interval,
    /// The TOTP time step, as the MFA API names it.
    Period,
    /// The first HOTP counter.
    InitialCount,
    /// The HOTP look-ahead.
    ResyncThreshold,
    /// The issuer in an `otpauth:` link.
    Issuer,
    /// The account name in an `otpauth:` link, as the portal's own API names it.
    Account,
    /// The account name in an `otpauth:` link, as the MFA API names it.
    Label,
    /// The name of a factor, an app password or an API key.
    Name,
    /// Such a name, if it is blank.
    #[strum(serialize = "name")]
    BlankName,
    /// The name of a factor, if another of the user's factors has it.
    #[strum(serialize = "name")]
    UsedName,
    /// The name of a person.
    DisplayName,
    /// The user name of the first administrator.
    Username,
    /// The note in an invitation.
    Note,
    /// The email address that the form displayed when a visitor turned their session into an account.
    ShownAddress,
    /// The hosts that an app password opens.
    Host,
    /// The lifetime of an app password.
    Lifetime,
}

impl RequestField {
    /// Returns the field's name in API requests, such as `initial_count`.
    pub fn name(self) -> &'static str {
        self.into()
    }
}
