//! Policies as pure functions of state and time, without a store or a clock.

pub mod features;
pub mod gate;
pub mod level;
pub mod limits;
pub mod quota;
pub mod session_timeouts;
pub mod settling;
pub mod sign_up;
pub mod step_up;
pub mod throttle;
