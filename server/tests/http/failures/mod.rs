//! Requests while the store, the disk or the mail server fails.

mod full_disk;
mod outages;
mod store_calls;
