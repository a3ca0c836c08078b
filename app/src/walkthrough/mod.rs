//! The walkthrough and its demo.

mod demo;

pub use demo::{Demo, Moves, PhoneCode};
