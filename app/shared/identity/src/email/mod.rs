//! Outgoing email.
//!
//! `invitation`, `notification` and `template` compose emails, `layout` renders them, and `queue` applies rate limits
//! and queues them for the server's mail worker. Two modules store emails instead of sending them: `outbox` in the
//! demo, and `held` on a portal without a mail server.

mod api_key_alert;
mod backup_alert;
mod delivery;
mod departure_alert;
mod directory_alert;
mod expiring;
mod factor_summary;
mod held;
mod held_email;
mod invitation;
pub(crate) mod job;
mod layout;
mod notification;
mod outbox;
mod person;
mod queue;
pub mod report_link;
mod report_ticket;
mod role_alert;
pub(crate) mod tables;
mod template;
#[cfg(test)]
mod tests;

pub use api_key_alert::ApiKeyAlert;
pub use backup_alert::{BackupStep, backup_alert};
pub use delivery::{DeliveryStatus, ServiceDelivery};
pub(crate) use departure_alert::departure_alert;
pub use departure_alert::{DepartureCause, DepartureNotice, ProgramCredentials};
pub use directory_alert::directory_alert;
pub(crate) use expiring::ExpiringCredential;
pub use factor_summary::FactorSummary;
pub use held::HeldEmails;
pub use held_email::HeldEmail;
pub use invitation::InvitationEmail;
pub use layout::{Envelope, Sender};
pub use notification::{AccountChange, Recovery, ReportEffects, notification_title};
pub(crate) use notification::{ChangeOrigin, NotificationDraft};
pub use outbox::DemoOutbox;
pub use person::Person;
pub(crate) use queue::Limit;
pub use queue::{EmailQueue, RESEND_LIMIT, ServiceLimits};
pub use report_ticket::{EarlierFactor, ReportTicket};
pub(crate) use role_alert::{RoleAlert, RoleGain, role_alert};
pub use tables::service_delivery;
pub(crate) use template::expiry_notice;
pub use template::{CodeForm, api_key, email_code, orphaned_api_keys, reminder, service_code, test};
