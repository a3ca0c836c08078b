//! The last step: a passkey. `step` is what a visitor sees, and `list` has the registered keys.

mod explanation;
mod forms;
mod list;
pub mod page;
#[cfg(debug_assertions)]
pub mod samples;
mod step;
