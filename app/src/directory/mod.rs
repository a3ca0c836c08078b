//! Accounts that follow a directory. A directory can take access away and grant mapped groups, but never takes over an
//! account. The use cases that apply a plan are those of [`AdminService`](crate::admin::AdminService).
//!
//! | file | contents |
//! |---|---|
//! | `reader`, `read_error` | what a directory delivers, whatever its protocol |
//! | `text` | makes text from a directory safe to print |

mod read_error;
mod reader;
mod text;

pub use read_error::{ReadError, ReadErrorKind};
pub use reader::{DirectoryReader, Entry};
