//! Presentational components with plain props: none uses a store or a clock.

mod form;
mod layout;
mod note;
mod progress;
mod text;
mod time;

pub use form::*;
pub use layout::*;
pub use note::*;
pub use progress::*;
pub use text::*;
pub use time::*;
