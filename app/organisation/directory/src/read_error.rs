//! Why a directory could not be read.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::text::printable;

/// The maximum length of a detail, in characters.
const MAX_DETAIL_CHARS: usize = 300;

/// Why a directory could not be read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = DirectoryReadError)]
pub struct ReadError {
    pub kind: ReadErrorKind,
    /// The message from the directory server or the operating system, or the value that was not found. May be empty.
    pub detail: String,
}

/// Why the directory could not be read. Each kind has a different remedy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = DirectoryReadErrorKind)]
pub enum ReadErrorKind {
    /// No connection could be made.
    Unreachable,
    /// The TLS handshake has failed, usually because of the certificate.
    Tls,
    /// The directory server refuses to accept a password over a connection without TLS.
    TlsRequired,
    /// The directory server has refused Postern's credentials (the LDAP bind).
    Credentials,
    /// The base of the search does not exist, or is hidden.
    BaseNotFound,
    /// A mapped group does not exist, is hidden, or is not a group.
    GroupNotFound,
    /// An attribute that says whether an entry is disabled or expired could not be read.
    StateUnreadable,
    /// The server has truncated the result at its size limit.
    SizeLimit,
    /// There are more entries than Postern reads.
    TooManyEntries,
    /// The server has stopped responding, or the read has taken too long.
    Timeout,
    /// The connection was closed before the result was complete.
    Disconnected,
    /// An answer could not be parsed.
    MalformedAnswer,
    /// The server has refused a request for another reason.
    Refused,
    /// The setting `ldap.id_attribute` has changed. Existing accounts were linked to their entries by a different
    /// attribute.
    IdAttributeChanged,
}

impl ReadError {
    /// Shortens `detail`, and replaces its control characters.
    pub fn new(kind: ReadErrorKind, detail: &str) -> Self {
        Self { kind, detail: printable(detail, MAX_DETAIL_CHARS) }
    }

    /// Returns a message in the current language that says what went wrong and which setting to check.
    pub fn message(&self) -> String {
        let message = self.kind.message();
        if self.detail.is_empty() {
            return message;
        }
        t!("directory-read-with-detail", message = message, detail = self.detail.as_str())
    }
}

impl ReadErrorKind {
    fn message(self) -> String {
        match self {
            Self::Unreachable => t!("directory-read-unreachable"),
            Self::Tls => t!("directory-read-tls"),
            Self::TlsRequired => t!("directory-read-tls-required"),
            Self::Credentials => t!("directory-read-credentials"),
            Self::BaseNotFound => t!("directory-read-base-not-found"),
            Self::GroupNotFound => t!("directory-read-group-not-found"),
            Self::StateUnreadable => t!("directory-read-state-unreadable"),
            Self::SizeLimit => t!("directory-read-size-limit"),
            Self::TooManyEntries => t!("directory-read-too-many-entries"),
            Self::Timeout => t!("directory-read-timeout"),
            Self::Disconnected => t!("directory-read-disconnected"),
            Self::MalformedAnswer => t!("directory-read-malformed-answer"),
            Self::Refused => t!("directory-read-refused"),
            Self::IdAttributeChanged => t!("directory-read-id-attribute-changed"),
        }
    }
}
