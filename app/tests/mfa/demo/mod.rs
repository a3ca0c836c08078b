//! The demo.

mod sample_company;
