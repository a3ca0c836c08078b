//! The problem types for the audit log.

use postern_web::api::problem_kinds;

problem_kinds! {
    AUDIT_LOG_MODIFIED: CONFLICT "audit-log-modified" "Audit log modified"
        "The audit log has failed its verification.";
}
