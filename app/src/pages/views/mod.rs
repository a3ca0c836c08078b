//! Whole pages as pure functions of plain structs, one module for each page. The targets of their forms are parameters.

pub mod account;
pub mod change_address;
pub mod delete_account;
pub mod email_code;
pub use crate::factors::email::cards as email_code_cards;
pub mod end_sessions;
pub mod keep;
pub mod message {
    pub use crate::ui::ErrorPage as Message;
}
pub mod not_me;
pub mod remove_factor;
pub mod vault;
