//! Lists, suspends, resumes and hands over the keys of the MFA API, and allows them to send email codes.

mod error;
mod service;
mod views;

pub use error::ApiKeyRefusal;
pub use service::ApiKeyService;
pub use views::{ApiKeyFilter, ApiKeyStatus, ApiKeyView};
