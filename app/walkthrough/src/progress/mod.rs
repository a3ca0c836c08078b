//! How far a session has come: the `steps` in their order, each with its `door`, and the `session` itself. The `rail`
//! shows both beside every step.

mod door;
mod rail;
#[cfg(debug_assertions)]
pub mod samples;
mod session;
mod steps;

pub use door::Door;
pub use rail::with_rail;
pub use session::{SessionBar, SessionFooter, SessionSummary, end_session_button};
pub use steps::{NextStep, NextStepButton, Step, StepState, last_used_factor};
