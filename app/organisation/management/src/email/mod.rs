//! Sends test emails and reminders.

mod reminders;
mod service;
mod tables;

pub use reminders::Reminder;
pub use service::{EmailService, MailStatus};
