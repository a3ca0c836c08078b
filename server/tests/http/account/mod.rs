//! The pages of a person's own account.

mod emailed_links;
mod input;
pub mod pages;
mod radius;
mod secrets;
mod security;
mod sessions;
mod signed_out;
