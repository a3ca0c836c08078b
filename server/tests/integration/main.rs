//! Tests of the server for `make test`: HTTP, commands, configuration, email delivery and both stores.

mod config;
mod doc_links;
mod http;
mod init;
mod ldap;
mod mail;
mod operator;
mod release_fixtures;
mod store;
