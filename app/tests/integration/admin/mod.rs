//! What admins do: people, roles, applications, email and diagnosis.

pub mod applications;
mod assertions;
mod authentication;
mod bulk_actions;
mod console_passkeys;
mod diagnosis;
mod email;
mod end_dates;
mod expiry_notices;
mod help_desk;
mod invitations;
mod issuers;
mod leavers;
mod people;
pub mod roles;
pub mod setup_link;
pub mod support;
mod time_zone;
