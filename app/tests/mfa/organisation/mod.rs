//! The organisation's part of the demo.

mod sample_company;
