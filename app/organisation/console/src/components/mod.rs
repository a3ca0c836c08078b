//! The components from which all pages of the console are built. Their styles are in `style/console/`.

mod boxes;
mod forms;
mod marks;
mod page;
mod pickers;
mod selection;
mod settings;
mod table;
mod text;
mod urls;
mod verdict;

pub use boxes::*;
pub use forms::*;
pub use marks::*;
pub use page::*;
pub use pickers::*;
pub use selection::*;
pub use settings::*;
pub use table::*;
pub use text::*;
pub use urls::*;
pub use verdict::*;
