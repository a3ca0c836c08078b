//! Outgoing email. `template` renders emails, `notification` those about account changes, and `queue` limits and queues
//! them for the server's mail worker. In the demo, `outbox` stores them instead.

mod expiring;
pub(crate) mod job;
mod notification;
mod outbox;
mod queue;
pub mod report_link;
mod report_ticket;
mod role_alert;
pub(crate) mod tables;
mod template;
#[cfg(test)]
mod tests;

pub(crate) use expiring::ExpiringCredential;
pub use notification::AccountChange;
pub use notification::ReportEffects;
pub(crate) use notification::{ChangeOrigin, Notification};
pub use outbox::DemoOutbox;
pub use queue::EmailQueue;
pub(crate) use queue::Limit;
pub use report_ticket::ReportTicket;
pub(crate) use role_alert::{RoleAlert, RoleGain, role_alert};
pub(crate) use template::expiry_notice;
pub use template::{CodeForm, Sender, test};
pub use template::{Envelope, api_key, email_code, invitation, orphaned_api_keys, reminder};
