//! Integration tests that use an in-memory store and a manual clock.

mod accounts;
mod applications;
mod architecture;
mod clients;
mod directory;
mod harness;
mod i18n;
mod operator;
mod quorum;
mod radius;
mod rules;
mod sample_company;
mod security_keys;
mod vault;
