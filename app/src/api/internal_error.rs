//! How pages and the API report internal errors: the cause is logged, and the client gets only a reference to it.

use std::hash::{BuildHasher as _, RandomState};

use http::{HeaderName, StatusCode};
use postern_core::engine::InternalError;
use postern_core::port::WorkError;

/// The response header with the reference of an internal error. The log contains the same reference.
pub const REFERENCE: HeaderName = HeaderName::from_static("x-postern-reference");

/// Returns a reference such as `7F3A-09BC`. It grants nothing, so it needs no secure randomness.
pub fn next_reference() -> String {
    let hash = RandomState::new().hash_one(());
    format!("{:04X}-{:04X}", hash >> 48, (hash >> 32) & 0xffff)
}

/// What an internal error means for the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InternalErrorKind {
    /// The store is unavailable, or a record is damaged or contended. The request may succeed later.
    Unavailable,
    /// The client already has too much expensive work in the queue.
    ShareExceeded,
    /// The queue for expensive work is full.
    Overloaded,
    /// A defect of the portal.
    Internal,
}

impl InternalErrorKind {
    /// Seconds after which a request can be repeated if the portal was unavailable or busy.
    pub const RETRY_AFTER: u64 = WorkError::RETRY_AFTER;

    const fn classify(error: &InternalError) -> Self {
        match error {
            InternalError::Work(WorkError::ShareExceeded) => Self::ShareExceeded,
            InternalError::Work(WorkError::QueueFull) => Self::Overloaded,
            error if error.is_outage() => Self::Unavailable,
            _ => Self::Internal,
        }
    }

    pub const fn status(self) -> StatusCode {
        match self {
            Self::Unavailable | Self::Overloaded => StatusCode::SERVICE_UNAVAILABLE,
            Self::ShareExceeded => StatusCode::TOO_MANY_REQUESTS,
            Self::Internal => StatusCode::INTERNAL_SERVER_ERROR,
        }
    }
}

/// An internal error as the client sees it, without its cause.
#[derive(Clone, Debug)]
pub struct InternalErrorReport {
    pub kind: InternalErrorKind,
    pub reference: String,
}

impl InternalErrorReport {
    /// Logs an internal error once, with the reference that the client gets.
    pub fn log(error: &InternalError) -> Self {
        let reference = next_reference();
        let kind = InternalErrorKind::classify(error);
        if matches!(kind, InternalErrorKind::ShareExceeded | InternalErrorKind::Overloaded) {
            tracing::warn!(%reference, %error, "expensive work refused");
        } else {
            tracing::error!(%reference, %error, "internal error");
        }
        Self { kind, reference }
    }
}
