//! Errors, and how they are shown.
//!
//! | file | contents |
//! |---|---|
//! | `error` | the error of pages, server functions and extractors |
//! | `refusals` | the banners that explain a refusal |
//! | `page` | the error pages of the portal |
//! | `notice` | the error pages that need nothing from the portal, such as those on an application's host |

pub(super) mod error;
pub(super) mod notice;
pub(super) mod page;
pub mod refusals;
