//! Lists, suspends, resumes and hands over the keys of the MFA API, and allows them to send email codes.

mod service;
mod views;

pub use service::ApiKeyService;
pub use views::{ApiKeyFilter, ApiKeyStatus, ApiKeyView};
