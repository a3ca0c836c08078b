//! Invites people, one at a time, from a pasted list or from a file.

mod address_list;
mod columns;
mod date_column;
mod import;
mod invitees;
mod service;
mod views;

pub use import::ImportPreview;
pub use invitees::{InviteeFields, InviteeList, parse_groups};
pub use service::has_administrators_grants;
pub use service::{InvitationService, PlannedInvitation};
pub use views::{Invitation, InvitationReport};
