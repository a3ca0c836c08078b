//! A clock that is wrong for a while.

mod retention;
