//! Codes that need a quorum of custodians.

pub mod api;
mod attacks;
mod drills;
mod farmfa;
pub mod pages;
mod redeal;
