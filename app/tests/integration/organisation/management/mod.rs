//! What only an organisation administers: applications, roles, admin tokens and actions on many people.

pub mod applications;
mod assertions;
mod authentication;
mod bulk_actions;
mod console_passkeys;
mod email;
mod help_desk;
mod people;
pub mod roles;
pub mod setup_link;
