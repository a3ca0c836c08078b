//! The pages of the portal. [`parts`] contains components and [`views`] whole pages as functions of plain structs;
//! neither loads anything, and both take all texts from [`crate::i18n`]. The other modules load the data of a page and
//! handle its forms, one module for each page.

#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

pub mod document;
mod email_code_forms;
pub mod parts;
pub mod views;

use crate::web::factor::FactorCatalog;
use crate::web::form::FormRoute;

/// Returns all forms that need a session, except those of the kinds of second factor. `demo` adds the forms of the
/// demo's pages.
pub fn forms(_: &FactorCatalog, _: bool) -> Vec<FormRoute> {
    Vec::new()
}
