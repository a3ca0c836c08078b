//! Tests of the server: commands, configuration, email delivery and both stores.

mod cli;
mod config;
mod docs;
mod happy_eyeballs;
mod ldap;
mod listener;
mod mail;
mod release_fixtures;
mod store;
mod tls_client;
