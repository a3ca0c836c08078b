//! Tests of the use cases, with an in-memory store and a stopped clock.

mod accounts;
mod architecture;
mod clients;
mod harness;
mod i18n;
mod operator;
mod quorum;
mod rules;
mod security_keys;
mod vault;
