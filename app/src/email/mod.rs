//! Outgoing email. `template` renders emails, `notification` those about account changes, and `queue` limits and queues
//! them for the server's mail worker.

mod notification;
mod queue;
mod template;
#[cfg(test)]
mod tests;

pub use notification::ReportEffects;
pub(crate) use notification::{AccountChange, ChangeOrigin, Notification};
pub use queue::EmailQueue;
pub use template::{CodeForm, Sender, test};
pub(crate) use template::{Envelope, api_key, email_code, invitation, restored};
