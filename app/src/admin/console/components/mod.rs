//! The components from which all pages of the console are built. `style/console/` has a stylesheet for each file.

mod boxes;
mod forms;
mod marks;
mod page;
mod pickers;
mod table;
mod urls;

pub use boxes::*;
pub use forms::*;
pub use marks::*;
pub use page::*;
pub use pickers::*;
pub use table::*;
pub use urls::*;
