//! Operator use cases.

mod accounts;
mod admission;
pub mod api;
mod log_filter;
mod service;
mod views;

pub use admission::{Admin, Admission, Login};
pub use log_filter::LogFilter;
pub use service::AdminService;
pub use views::{
    AccountLine, AccountView, EventView, FactorView, Invited, IssuedRecoveryLink, Reason, SessionView, ShownAddress,
    Why,
};
