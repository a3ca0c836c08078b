//! Policies as pure functions of state and time, without a store or a clock.

mod features;
pub mod level;
pub mod limits;
pub mod quota;
mod session_timeouts;
pub mod settling;
mod sign_up;
pub mod step_up;
pub mod throttle;

pub use features::{Availability, Features};
pub use session_timeouts::{SESSION_LIFETIME, SessionTimeouts, TimedOut};
pub use sign_up::{AllowListEntry, SignUp};
