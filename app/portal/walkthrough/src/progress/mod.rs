//! Tracks and displays a session's progress through the walkthrough: the state of each step, the session summary, and
//! the sidebar (`rail`) that shows both.

mod door;
mod rail;
mod session;
mod steps;

pub use door::Door;
pub use rail::with_rail;
pub use session::{SessionBar, SessionFooter, SessionSummary, end_session_button};
pub use steps::{NextStep, NextStepButton, Step, StepState, last_used_factor};
