//! Logs and metrics.

pub mod logs;
mod metrics;
