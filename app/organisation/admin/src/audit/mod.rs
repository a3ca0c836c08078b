//! Reads, exports and verifies the audit log.

pub(crate) mod api;
mod export;
mod service;

pub use api::{ExportQuery, export_response};
pub use export::ExportFormat;
pub use service::{AuditChoices, AuditEntry, AuditQuery, AuditService, NamedApplication};
