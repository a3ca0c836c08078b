//! Settings whose default depends on whether sign-up is open.

use postern_core::rules::{Availability, Features};

use super::error::Source;
use super::parse::{self, one_of};
use super::schema::{Field, Reader, optional};
use crate::settings;

settings! {
    struct FeaturesSection {
        /// Who can use the walkthrough: `off`, `accounts` or `everyone`. The default is `everyone` if sign-up is open,
        /// and `accounts` otherwise.
        walkthrough: Availability = availability("features.walkthrough"),
        /// Who can create a vault: `off`, `accounts` or `everyone`. The default is `everyone` if sign-up is open, and
        /// `accounts` otherwise.
        vault: Availability = availability("features.vault"),
        /// Who can create a quorum: `off`, `accounts` or `everyone`. The default is `everyone` if sign-up is open, and
        /// `accounts` otherwise.
        quorum: Availability = availability("features.quorum"),
        /// Who can request an MFA API key: `off`, `accounts` or `everyone`. The default is `everyone` if sign-up is
        /// open, and `accounts` otherwise.
        mfa_api: Availability = availability("features.mfa_api"),
    }
}

pub(super) fn section() -> Field<Features> {
    FeaturesSection::section().validate(|FeaturesSection { walkthrough, vault, quorum, mfa_api }, _| {
        Some(Features { walkthrough, vault, quorum, mfa_api })
    })
}

/// Declares a boolean setting whose default is `IF_OPEN` if sign-up is open, and the opposite otherwise.
pub(super) fn by_sign_up<const IF_OPEN: bool>(name: &'static str) -> Field<bool> {
    optional(name, parse::from_str("true or false"))
        .allow_boolean()
        .validate(|value, reader| value.or(Some(is_sign_up_open(reader) == IF_OPEN)))
}

fn availability(name: &'static str) -> Field<Availability> {
    use Availability::{Accounts, Everyone, Off};
    optional(name, one_of([("off", Off), ("accounts", Accounts), ("everyone", Everyone)]))
        .validate(|value, reader| value.or(Some(if is_sign_up_open(reader) { Everyone } else { Accounts })))
}

/// Makes `open` the default for `sign_up`, which also opens the features whose defaults follow it. Does nothing if the
/// operator has set `sign_up`.
pub fn open_sign_up_by_default(reader: &mut Reader) {
    if !reader.is_set("sign_up") {
        reader.values.insert("sign_up", ("open".to_owned().into(), Source::Default));
    }
}

fn is_sign_up_open(reader: &Reader) -> bool {
    reader.text("sign_up") == Some("open")
}
