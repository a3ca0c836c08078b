//! Lists people with the actions that apply to them, and applies one to several.

mod bulk;
mod error;
mod list;
mod service;

pub use bulk::{BulkAction, BulkEntry, BulkPreview, BulkResults, MAX_BULK, Selection, Skip};
pub use error::BulkRefusal;
pub use list::{ListedPerson, PeopleList};
pub use service::PeopleService;
