//! The front page, the walkthrough and the sample company.

mod front;
pub mod sample_company;
pub mod walkthrough;
