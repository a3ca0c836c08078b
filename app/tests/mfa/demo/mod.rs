//! The demo.

mod sample_company;
mod simulated_tokens;
