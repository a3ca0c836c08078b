//! Shared fixtures: an application with a manual clock and captured emails, and simulated browsers.

#![allow(dead_code, unused_imports, reason = "each test binary uses only some of the fixtures")]

mod access_review;
pub mod accounts;
mod admins;
mod answer;
mod app;
mod concurrency;
mod counting_pool;
mod directory;
mod interleaved;
pub mod oidc;
mod pages;
mod passkeys;
pub mod restore;
mod token;
pub mod vaults;
mod visitor;

pub use admins::sign_in_admin;
pub use answer::ResultExt;
pub use app::{ORIGIN, Options, TestApp, masters};
pub use concurrency::{after, concurrently};
pub use counting_pool::CountingPool;
pub use interleaved::Interleaved;
pub use pages::{CookieJar, Page, Pages, form_request};
pub use postern_testing::Phone;
pub use postern_testing::directory::FakeDirectory;
pub use token::Token;
pub use visitor::{ADA, Visitor, address, code, network};
