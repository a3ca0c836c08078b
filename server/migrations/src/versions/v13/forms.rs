//! How the forms of 0.1.0 to 0.7.0 differ from those of version 14. A missing `Option` needs no entry, because it
//! decodes as `None`, and neither does a field that version 14 leaves out when it is empty.

use super::accounts::USER;
use super::fix::Fix::{Fill, Gather, Remove, Replace};
use super::fix::{Fix, Fixes};

const FALSE: Fix = Fill("false");
const ZERO: Fix = Fill("0");
const EMPTY_TEXT: Fix = Fill(r#""""#);
const EMPTY_LIST: Fix = Fill("[]");
const EMPTY_MAP: Fix = Fill("{}");
const ALL_SCOPES: Fix = Fill(r#"["Profile", "Email", "Groups", "OfflineAccess"]"#);
const NOTIFICATION: Fix = Fill(r#""notification""#);

/// The names of the values that are removed.
pub const OBSOLETE: &[&str] = &[
    // Passkey ceremonies last five minutes, and some are encrypted with an API secret.
    "registration/",
    "authentication/",
    "role-confirmation/",
    // What the result page of a "This wasn't me" link shows for ten minutes.
    "note//not-me/report",
    // Markers that nothing has read since 0.3.0.
    "emptied",
    "rotated",
];

/// The fixes for records and log entries, by the name in their key.
pub const RECORDS: &[(&str, Fixes)] = &[
    (USER, USERS),
    ("application/", APPLICATIONS),
    ("audit-chains", &[("", "sample_days", EMPTY_MAP)]),
    ("client/", API_KEYS),
    ("clock", &[("", "jump", Remove)]),
    ("declared-applications", &[("*", "registration", ZERO)]),
    ("directory-history", DIRECTORY_HISTORY),
    ("directory-report", DIRECTORY_REPORT),
    ("gate-code", &[("", "is_prefetch", FALSE)]),
    ("last-email", &[("", "is_outdated", FALSE)]),
    ("oidc-grant/", &[("", "application_epoch", ZERO), ("", "awaits_logout", FALSE), ("", "trust_epoch", Remove)]),
    ("outbox", &[("", "kind", NOTIFICATION)]),
    ("person/", PEOPLE),
    ("quorum", QUORUM_SESSIONS),
    ("quorum-drill", &[("", "purpose", EMPTY_TEXT)]),
    ("sample-company", SAMPLE_COMPANY),
];

/// The fixes for queued jobs, by the slot and the name under which they are encrypted.
pub const JOBS: &[(&str, &str, Fixes)] = &[
    ("emails", "email", &[("Email", "kind", NOTIFICATION), ("Notification.email", "kind", NOTIFICATION)]),
    ("jobs", "follow-up", FOLLOW_UPS),
];

const USERS: Fixes = &[
    ("sessions.*.origin", "generation", ZERO),
    ("sessions.*.origin", "first_generation", ZERO),
    ("sessions.*.origin", "is_remembered", Remove),
    ("account", "enrolment_window", Fill("null")),
    ("account", "trusted_browsers", Remove),
    ("account", "trust_epoch", Remove),
    ("account.invitation", "is_rejected", FALSE),
    ("account.invitation", "is_unsent", FALSE),
    ("account.accepted_invitation", "is_rejected", FALSE),
    ("account.accepted_invitation", "is_unsent", FALSE),
    ("account", "organisation", Gather(ORGANISATION_FIELDS)),
    ("account.organisation", "has_grants", FALSE),
    ("account.organisation", "last_accesses", Fill(r#"{ "times": [] }"#)),
    ("account.organisation.app_passwords.*", "applications", EMPTY_MAP),
    ("account.organisation.app_passwords.*", "is_expiry_announced", FALSE),
    ("account.organisation.role.tokens.*", "is_expiry_announced", FALSE),
];

const ORGANISATION_FIELDS: &[&str] = &[
    "role",
    "directory",
    "groups",
    "hardware_tokens",
    "app_passwords",
    "last_accesses",
    "radius_failures",
    "help_desk_unlocks",
    "has_grants",
    "signed_out_devices",
];

const API_KEYS: Fixes = &[
    ("", "is_handed_over", FALSE),
    ("", "code_generation", ZERO),
    ("email_permission", "returns_codes", FALSE),
    ("rotated", "is_reversible", FALSE),
];

const APPLICATIONS: Fixes = &[
    ("requirement", "allows_app_passwords", FALSE),
    ("connection.OpenId", "allowed_scopes", ALL_SCOPES),
    ("restrictions.*", "allowed_scopes", ALL_SCOPES),
    ("restrictions.*.requirement", "allows_app_passwords", FALSE),
];

const DIRECTORY_HISTORY: Fixes = &[
    ("runs.*.counts.changes", "login_name", ZERO),
    ("runs.*.counts.waiting", "login_name", ZERO),
    ("runs.*.failure.read", "kind", Replace("primary-group", "refused")),
];

const DIRECTORY_REPORT: Fixes = &[
    ("counts.changes", "login_name", ZERO),
    ("counts.waiting", "login_name", ZERO),
    ("problems.*", "kind", Replace("different-user-name", "login-name-unavailable")),
];

const FOLLOW_UPS: Fixes = &[
    ("", "new_proofs", EMPTY_LIST),
    ("", "logs_out_everywhere", FALSE),
    ("", "api_keys", Gather(&["restored_since", "copies_end_date", "forgotten_address"])),
    ("api_keys", "copies_end_date", FALSE),
];

/// The rows only have to stay readable until the rebuild after the upgrade gives them their true values.
const PEOPLE: Fixes = &[
    ("", "has_authenticator", FALSE),
    ("", "has_unapproved_key", FALSE),
    ("", "has_undecided_return", FALSE),
    ("", "has_unverified_address", FALSE),
    ("", "is_rejected", FALSE),
];

const QUORUM_SESSIONS: Fixes = &[
    // The time is only checked for being in the future.
    ("", "started_at", ZERO),
    ("", "declines", EMPTY_LIST),
    ("", "discarded_indexes", EMPTY_LIST),
    ("", "dropped", Remove),
    ("", "rejected", EMPTY_LIST),
    ("group", "purpose", EMPTY_TEXT),
    ("shares.*", "responder", EMPTY_MAP),
    ("waiting.*", "responder", EMPTY_MAP),
];

const SAMPLE_COMPANY: Fixes = &[
    ("Ready", "added_employees", EMPTY_LIST),
    ("Ready", "employee_groups", Fill(r#"["staff", "finance"]"#)),
    ("Ready", "next_employee", ZERO),
];
