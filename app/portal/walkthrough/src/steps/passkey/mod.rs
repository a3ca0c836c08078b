//! The walkthrough's last step: registering and verifying a passkey.

mod explanation;
mod forms;
mod list;
pub mod page;
mod step;
