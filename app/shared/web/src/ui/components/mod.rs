//! Presentational components with plain props: none uses a store.

mod code_panel;
mod copy;
mod factor_label;
mod fields;
mod form;
mod frame;
mod icon;
mod layout;
mod level;
mod monogram;
mod no_script;
mod note;
mod qr_code;
mod text;
mod time;
mod topic;

pub use code_panel::*;
pub use copy::*;
pub use factor_label::*;
pub use fields::*;
pub use form::*;
pub use frame::*;
pub use icon::*;
pub use layout::*;
pub use level::*;
pub use monogram::*;
pub use no_script::*;
pub use note::*;
pub use qr_code::*;
pub use text::*;
pub use time::*;
pub use topic::*;
