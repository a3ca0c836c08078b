//! The error of a use case, and the refusals that every area shares.

use std::str::FromStr;

use postern_core::engine::{InternalError, UseCaseError};
use postern_core::factor::Unreadable;
use postern_core::model::{GroupName, Refusal};
use postern_core::port::{StoreError, WorkError};
use postern_identity::import::non_blank;
use postern_web::api::problem_kind::{ADDRESS_TAKEN, BAD_SETTING};
use postern_web::api::{Problem, ToProblem};
use serde::{Deserialize, Serialize};

use crate::problems::{
    ADDRESS_NOT_RESERVED, ADDRESS_RESERVED, AMBIGUOUS_ACCOUNT, FORBIDDEN, FORMER_ADDRESS, NO_ACCOUNT, NOT_WITH_TOKEN,
    OWN_ACCOUNT, TARGET_DISABLED,
};

/// The error of a use case, with the refusals `R` of its area.
///
/// It is not the core's [`UseCaseError`], because the orphan rule would keep `?` from converting that between areas.
#[derive(Debug)]
pub enum AdminError<R> {
    /// The request was rejected for a reason that the admin can act on.
    Refused(R),
    /// A server-side failure.
    InternalError(InternalError),
}

impl<R> AdminError<R> {
    /// Maps a refusal with `convert`, and leaves an internal error as it is.
    pub fn map_refusal<S>(self, convert: impl FnOnce(R) -> S) -> AdminError<S> {
        match self {
            Self::Refused(refusal) => AdminError::Refused(convert(refusal)),
            Self::InternalError(error) => AdminError::InternalError(error),
        }
    }
}

impl<R> From<InternalError> for AdminError<R> {
    fn from(error: InternalError) -> Self {
        Self::InternalError(error)
    }
}

impl<R> From<Unreadable> for AdminError<R> {
    fn from(error: Unreadable) -> Self {
        Self::InternalError(error.into())
    }
}

impl<R> From<StoreError> for AdminError<R> {
    fn from(error: StoreError) -> Self {
        Self::InternalError(error.into())
    }
}

impl<R> From<WorkError> for AdminError<R> {
    fn from(error: WorkError) -> Self {
        Self::InternalError(error.into())
    }
}

impl<R: From<Refusal>> From<Refusal> for AdminError<R> {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal.into())
    }
}

impl<R: From<RequestRefusal>> From<RequestRefusal> for AdminError<R> {
    fn from(refusal: RequestRefusal) -> Self {
        Self::Refused(refusal.into())
    }
}

impl<R: From<S>, S> From<UseCaseError<S>> for AdminError<R> {
    fn from(error: UseCaseError<S>) -> Self {
        match error {
            UseCaseError::Refused(refusal) => Self::Refused(refusal.into()),
            UseCaseError::InternalError(error) => Self::InternalError(error),
        }
    }
}

impl<R> From<AdminError<R>> for UseCaseError<R> {
    fn from(error: AdminError<R>) -> Self {
        match error {
            AdminError::Refused(refusal) => Self::Refused(refusal),
            AdminError::InternalError(error) => Self::InternalError(error),
        }
    }
}

/// What any use case can refuse: the admin, the account that they name, or a value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RequestRefusal {
    Shared(Refusal),
    /// The admin has no role, or lacks the permission.
    Forbidden,
    /// An admin token tried to grant a role, confirm a key for one, or enable an account that has one.
    NotWithToken,
    NoAccount,
    /// Several accounts have or had the address.
    Ambiguous,
    /// No account has the address now, and the change is not one for which a former address finds an account.
    FormerAddress,
    /// The field of this name is missing or invalid.
    Invalid(String),
    /// This text in a list of groups is not a group name.
    InvalidGroup(String),
    /// This text is not an end date.
    InvalidEndDate(String),
    EndDateInPast,
    /// A setting names a group that does not exist.
    UnknownGroup {
        field: String,
        name: GroupName,
    },
}

pub type Result<T, E = AdminError<RequestRefusal>> = std::result::Result<T, E>;

impl RequestRefusal {
    /// The admin owns the account, and the change is reserved for another admin.
    pub const OWN_ACCOUNT: Self = Self::Shared(Refusal::AdminOnly);

    /// Explains the refusal in the current language.
    pub fn message(&self) -> String {
        match self {
            Self::Forbidden => t!("admin-refusal-forbidden"),
            Self::NotWithToken => t!("admin-refusal-not-with-token"),
            Self::NoAccount | Self::Shared(Refusal::NotEnrolled) => t!("admin-refusal-no-account"),
            Self::Ambiguous => t!("admin-refusal-ambiguous"),
            Self::FormerAddress => t!("admin-refusal-former-address"),
            Self::Invalid(field) | Self::Shared(Refusal::BadSetting(field)) => postern_identity::import::invalid(field),
            Self::InvalidEndDate(text) if text.is_empty() => t!("admin-refusal-end-date", "missing"),
            Self::InvalidEndDate(text) => t!("admin-refusal-end-date", value = text.as_str()),
            Self::EndDateInPast => t!("admin-refusal-end-date", "in-past"),
            Self::InvalidGroup(name) => t!("import-invalid-group", name = name),
            Self::UnknownGroup { field, name } => {
                invalid_because(field, &t!("admin-refusal-no-group", name = name.as_str()))
            }
            Self::Shared(Refusal::AddressTaken) => t!("admin-refusal-address-taken"),
            Self::Shared(Refusal::AddressReserved | Refusal::AddressReplaced { .. }) => t!("import-address-reserved"),
            Self::Shared(Refusal::AddressNotReserved) => t!("admin-refusal-address-not-reserved"),
            Self::Shared(Refusal::AccountDisabled) => t!("admin-reason-disabled"),
            Self::Shared(Refusal::AdminOnly) => t!("admin-refusal-own-account"),
            Self::Shared(other) => t!("admin-refusal-other", code = other.code()),
        }
    }

    /// Returns the refusal for a field that is missing or invalid.
    pub fn invalid(field: &str) -> Self {
        Self::Invalid(field.to_owned())
    }
}

impl ToProblem for RequestRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::Forbidden => FORBIDDEN,
            Self::NotWithToken => NOT_WITH_TOKEN,
            Self::NoAccount | Self::Shared(Refusal::NotEnrolled) => NO_ACCOUNT,
            Self::Ambiguous => AMBIGUOUS_ACCOUNT,
            Self::FormerAddress => FORMER_ADDRESS,
            Self::Invalid(_)
            | Self::InvalidGroup(_)
            | Self::InvalidEndDate(_)
            | Self::EndDateInPast
            | Self::UnknownGroup { .. }
            | Self::Shared(Refusal::BadSetting(_)) => BAD_SETTING,
            Self::Shared(Refusal::AddressTaken) => ADDRESS_TAKEN,
            Self::Shared(Refusal::AddressReserved | Refusal::AddressReplaced { .. }) => ADDRESS_RESERVED,
            Self::Shared(Refusal::AddressNotReserved) => ADDRESS_NOT_RESERVED,
            Self::Shared(Refusal::AccountDisabled) => TARGET_DISABLED,
            Self::Shared(Refusal::AdminOnly) => OWN_ACCOUNT,
            Self::Shared(other) => return other.to_problem(),
        };
        Problem::new(kind, self.message())
    }
}

impl From<Refusal> for RequestRefusal {
    fn from(refusal: Refusal) -> Self {
        Self::Shared(refusal)
    }
}

/// Lets `?` convert to the refusal of an area: from [`RequestRefusal`], and from those of the areas that it calls.
///
/// A `RequestRefusal` always ends up in the outer variant `Request`, so that one pattern matches it wherever it arose.
macro_rules! wraps {
    ($outer:ident $(, $variant:ident($inner:ident))*) => {
        impl<R: From<$outer>> From<$outer> for AdminError<R> {
            fn from(refusal: $outer) -> Self {
                Self::Refused(refusal.into())
            }
        }

        impl From<postern_core::model::Refusal> for $outer {
            fn from(refusal: postern_core::model::Refusal) -> Self {
                Self::Request(refusal.into())
            }
        }

        impl From<RequestRefusal> for $outer {
            fn from(refusal: RequestRefusal) -> Self {
                Self::Request(refusal)
            }
        }

        impl From<AdminError<RequestRefusal>> for AdminError<$outer> {
            fn from(error: AdminError<RequestRefusal>) -> Self {
                error.map_refusal($outer::Request)
            }
        }

        $(impl From<$inner> for $outer {
            fn from(refusal: $inner) -> Self {
                if let $inner::Request(refusal) = refusal { Self::Request(refusal) } else { Self::$variant(refusal) }
            }
        }

        impl From<AdminError<$inner>> for AdminError<$outer> {
            fn from(error: AdminError<$inner>) -> Self {
                error.map_refusal($outer::from)
            }
        })*
    };
}

pub(crate) use wraps;

/// Parses the value of a field.
///
/// # Errors
///
/// `Invalid` with the name of the field.
pub fn parse<T: FromStr>(text: &str, field: &str) -> Result<T, RequestRefusal> {
    text.trim().parse().map_err(|_| RequestRefusal::invalid(field))
}

/// Reads a field that may be missing or blank. Fails with `Invalid` if `read` rejects its trimmed text.
pub(crate) fn read_optional<T>(
    text: Option<&String>,
    field: &str,
    read: impl FnOnce(&str) -> Option<T>,
) -> Result<Option<T>, RequestRefusal> {
    non_blank(text).map(|text| read(text).ok_or_else(|| RequestRefusal::invalid(field))).transpose()
}

pub(crate) fn invalid_because(field: &str, reason: &str) -> String {
    format!("{} {reason}", postern_identity::import::invalid(field))
}
