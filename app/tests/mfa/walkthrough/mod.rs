//! The demo's simulated devices.

mod simulated_tokens;
