//! What administrators do in every build: invitations, end dates, support for an account and diagnosis.

mod departure_notices;
mod departure_pages;
mod diagnosis;
mod end_dates;
mod expiry_notices;
mod invitations;
mod issuers;
mod last_use;
mod leavers;
mod long_lists;
pub mod support;
mod time_zone;
