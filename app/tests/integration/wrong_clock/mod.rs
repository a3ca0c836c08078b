//! A clock that is wrong for a while.

mod lifetimes;
mod retention;
