//! A form or page that waits while the user verifies a factor again. The step-up page itself is in `postern-sign-in`.

pub(super) mod pending;
pub(super) mod summary;
