//! Reads, exports and verifies the audit log.

mod export;
mod service;

pub use export::ExportFormat;
pub use service::{AuditChoices, AuditEntry, AuditQuery, AuditService, NamedApplication};
