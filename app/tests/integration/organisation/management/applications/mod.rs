//! Groups and applications: who may change them, whom they admit, and what admins learn about them.

pub mod setup;

mod access_review;
mod changes;
mod files;
mod groups;
mod icons;
mod impact;
mod level_start;
mod named_accounts;
mod proxy;
mod recipes;
mod refusals;
mod sent_groups;
mod warnings;
