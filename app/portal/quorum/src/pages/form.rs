//! Input parsing and error messages for the quorum forms.
#![warn(clippy::wildcard_enum_match_arm)]

use std::str::FromStr;

use axum::Extension;
use axum::extract::Path;
use http::StatusCode;
use postern_core::model::Network;
use postern_identity::i18n::CountdownMessage;
use postern_web::session::Creator;
use postern_web::ui::prelude::*;

use crate::deal::{MAX_NAME_CHARS, parse_label, without_tabs};
use crate::error::{QuorumRefusal, UseCaseError};
use crate::participant::Participant;
use crate::recipient::parse_recipients;
use crate::share::ShareError;

pub async fn client_network() -> UiResult<Network> {
    Ok(extract::<Extension<Network>>().await?.0)
}

/// Returns the signed-in account, or `None` for an anonymous visitor. If the setting `features.quorum` requires an
/// account, an anonymous visitor gets an error instead.
pub async fn current_participant() -> UiResult<Option<Participant>> {
    let creator = extract::<Creator>().await?;
    Ok(Participant::identify(&creator, site().features().quorum).await?)
}

/// Returns the signed-in account, or `None` for an anonymous visitor. Unlike `current_participant`, this never requires
/// an account, because anybody may approve or decline a request.
pub async fn signed_in_participant() -> UiResult<Option<Participant>> {
    Ok(Participant::signed_in(&extract::<Creator>().await?).await?)
}

/// Parses the ID in the request's path. Returns `None` if the ID is malformed.
pub async fn path_id<T: FromStr>() -> UiResult<Option<T>> {
    Ok(extract::<Path<String>>().await?.parse().ok())
}

/// Parses a number. Invalid input yields 0, which later fails validation.
pub fn parse_number(input: &Text) -> u64 {
    input.text().trim().parse().unwrap_or_default()
}

pub fn parse_lines(input: &Text) -> Vec<String> {
    without_tabs(input.text()).trim_end().lines().map(|line| line.trim().to_owned()).collect()
}

/// Parses one custodian name per line. Returns `None` if any name is invalid.
pub fn parse_names(input: &Text) -> Option<Vec<String>> {
    parse_lines(input).iter().map(|name| parse_label(name, MAX_NAME_CHARS)).collect()
}

/// The part of a form that failed validation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Secret,
    Numbers,
    Purpose,
    Names,
    Recipients,
    Reason,
    Share,
    Link,
}

impl Field {
    /// Returns the names that this part's fields have in the forms.
    const fn names(self) -> &'static [&'static str] {
        match self {
            Self::Secret => &["key"],
            Self::Numbers => &["size", "threshold"],
            Self::Purpose => &["purpose"],
            Self::Names => &["names"],
            Self::Recipients => &["ages"],
            Self::Reason => &["why"],
            Self::Share => &["share"],
            Self::Link => &["link"],
        }
    }
}

/// Why a form was rejected, and which field to correct.
pub struct FormError {
    pub note: NoteView,
    pub field: Option<Field>,
    pub status: StatusCode,
}

/// Builds a translated `Message` like `message!`, and passes the variable `$name` to the title's translation.
macro_rules! message_with {
    ($id:literal, $name:ident) => {
        Message::new(t!($id, $name = $name), t!($id, "text"))
    };
}

impl FormError {
    /// Converts a service error into a form error, and propagates internal errors.
    pub fn from_use_case(error: UseCaseError) -> UiResult<Self> {
        Ok(Self::new(&error.into_refusal()?, site().now()))
    }

    pub fn new(refusal: &QuorumRefusal, now: Timestamp) -> Self {
        use Field::{Numbers, Reason, Recipients, Secret, Share};
        use QuorumRefusal as R;

        let (message, field) = match *refusal {
            R::TooManyRequests { until } | R::TooManyWrongKeys { until } => {
                let title = t!("quorum-too-many-title");
                let text = countdown!("quorum-too-many");
                let note = NoteView::wait(CountdownMessage { title, text, secs: now.secs_until(until) });
                return Self { note, field: None, status: StatusCode::TOO_MANY_REQUESTS };
            }
            R::StorageFull => {
                let note = NoteView::refused(message!("quorum-storage-full", contact = contact()));
                return Self { note, field: None, status: StatusCode::INSUFFICIENT_STORAGE };
            }
            R::InvalidSecret(error) => {
                (Message::new(t!("quorum-secret-refused"), i18n::secret_error(error)), Some(Secret))
            }
            R::InvalidNumbers => (message!("quorum-invalid-numbers"), Some(Numbers)),
            R::TooManyShares { limit: max } => {
                let text = t!("quorum-too-many-shares", "text", contact = contact());
                (Message::new(t!("quorum-too-many-shares", max = max), text), Some(Numbers))
            }
            R::InvalidRecipient(line) => (message_with!("quorum-invalid-recipient", line), Some(Recipients)),
            R::UnsupportedAgeKey(line) => (message_with!("quorum-unsupported-age-key", line), Some(Recipients)),
            R::DuplicateRecipient(line) => (message_with!("quorum-duplicate-recipient", line), Some(Recipients)),
            R::MissingRecipient => (message!("quorum-missing-recipient"), Some(Recipients)),
            R::PgpKey => (message!("quorum-pgp-key"), Some(Recipients)),
            R::RecipientCount => (message!("quorum-recipient-count"), Some(Recipients)),
            R::InvalidPurpose => return Self::invalid_purpose(),
            R::InvalidReason | R::InvalidNote => (message!("quorum-invalid-reason"), Some(Reason)),
            R::InvalidShare(error) => (share_error(error), Some(Share)),
            R::ForgedShare(index) => (message_with!("quorum-forged-share", index), Some(Share)),
            R::DuplicateShare(index) => (message_with!("quorum-duplicate-share", index), Some(Share)),
            R::OtherGroup => (message!("quorum-other-group"), Some(Share)),
            R::NotEncrypted => (message!("quorum-not-encrypted"), Some(Share)),
            R::WrongSignature => (message!("quorum-wrong-signature"), Some(Share)),
            R::UnknownShare => (message!("quorum-unknown-share"), Some(Share)),
            R::TooLate => (message!("quorum-too-late"), None),
            R::SignedOut => (message!("quorum-signed-out"), None),
            R::Retired => (message!("quorum-retired"), Some(Share)),
            R::ParameterMismatch { .. } => (message!("quorum-invalid-numbers"), None),
            R::InvalidDuration => (message!("quorum-invalid-duration"), None),
            R::TooManyWaiting | R::TooManyWaitingFromNetwork => (message!("quorum-too-many-waiting"), None),
            R::ReplacesShares => (message!("quorum-replaces-shares"), None),
            R::Forged => (message!("quorum-forged"), None),
            R::NoSession
            | R::NoDrill
            | R::InvalidPrefix
            | R::InvalidCustodian(_)
            | R::SessionEnded
            | R::WrongPrivateKey
            | R::Incomplete { .. } => (message!("quorum-not-possible"), None),
        };

        Self::invalid(message, field)
    }

    /// Returns the banner, and marks the fields that the error is about on the page that is being rendered.
    pub fn show(self) -> NoteView {
        FlashMessage::blaming(self.field.map_or(&[], Field::names)).show();
        self.note
    }

    pub fn invalid_purpose() -> Self {
        Self::invalid(message!("quorum-invalid-purpose"), Some(Field::Purpose))
    }

    pub fn invalid_link() -> Self {
        Self::invalid(message!("quorum-invalid-link"), Some(Field::Link))
    }

    pub fn invalid_names() -> Self {
        Self::invalid(message!("quorum-too-many-names"), Some(Field::Names))
    }

    /// Returns the error for a form with some names, but fewer than public keys. If a name in the middle is missing, the
    /// later names would stand beside other people's keys.
    pub fn missing_name(names: &[String], keys: &[String]) -> Option<Self> {
        // An invalid key has a more exact error, and its lines may not be keys at all.
        let is_missing = (1..keys.len()).contains(&names.len()) && parse_recipients(keys, keys.len()).is_ok();
        is_missing.then(|| Self::invalid(message!("quorum-missing-name"), Some(Field::Names)))
    }

    fn invalid(message: Message, field: Option<Field>) -> Self {
        Self { note: NoteView::refused(message), field, status: StatusCode::UNPROCESSABLE_ENTITY }
    }
}

fn share_error(error: ShareError) -> Message {
    match error {
        ShareError::Malformed => message!("quorum-share-form"),
        ShareError::Truncated => message!("quorum-share-cut"),
        ShareError::Index | ShareError::Damaged | ShareError::Inconsistent => message!("quorum-share-damaged"),
        ShareError::Encrypted => message!("quorum-share-encrypted"),
        ShareError::Version => message!("quorum-share-version", contact = contact()),
    }
}
