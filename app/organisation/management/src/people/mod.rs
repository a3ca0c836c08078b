//! Lists people with the actions that apply to them, and applies one to several.

mod bulk;
mod list;
mod service;

pub use bulk::{BulkEntry, BulkPreview, BulkResults, MAX_BULK, Selection};
pub use list::{ListedPerson, PeopleList};
pub use service::PeopleService;
