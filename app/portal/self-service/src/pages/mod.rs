//! The account pages, one file each with its handler, components and forms.

pub(super) mod activity;
pub(super) mod add_factor;
pub(super) mod change_address;
pub(super) mod confirm_token;
pub(super) mod delete;
pub(super) mod end_sessions;
mod export;
pub(super) mod flash;
pub(super) mod home;
pub(super) mod invitation;
mod items;
pub(super) mod language;
pub(super) mod link;
pub(super) mod lost_device;
mod method;
pub(super) mod profile;
pub(super) mod release_address;
pub(super) mod remove_factor;
pub(super) mod rename_factor;
pub(super) mod report;
pub(super) mod save_session;
pub(super) mod security;
