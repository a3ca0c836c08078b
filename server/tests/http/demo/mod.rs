//! Who reaches a demo, and its sample company.

mod access;
pub mod sample_company;
