//! Whole pages as pure functions of plain structs, one module for each page. The targets of their forms are parameters.

pub use crate::factors::email::cards as email_code_cards;
pub mod message {
    pub use crate::ui::ErrorPage as Message;
}
