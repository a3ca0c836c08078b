//! Replaces the module `organisation` in a build without the Cargo feature of that name. It has the same items, which
//! do nothing here and are documented in that module.

#![expect(clippy::unused_async, reason = "the signatures are those of `organisation`")]

use std::net::SocketAddr;

use anyhow::Result;
use clap::Subcommand;
use postern_admin::checks::Finding;
use postern_checks::FurtherCheck;
use postern_config::Config;
use serde::{Deserialize, Serialize};
use tokio::sync::mpsc::Sender;

use crate::reply::{CommandError, OnReply, Output, Reply};

/// This build has no commands for an organisation.
#[derive(Debug, Subcommand, Serialize, Deserialize)]
pub enum Command {}

pub type AccountsCommand = Command;
pub type Request = Command;

impl Command {
    pub const fn is_for_revocation(&self) -> bool {
        match *self {}
    }

    pub const fn is_read_only(&self) -> bool {
        match *self {}
    }

    pub const fn note_if_stopped(&self) -> Option<&'static str> {
        match *self {}
    }
}

/// This build has no services for an organisation.
pub struct OrganisationServices;

pub fn run_without_config(command: &Command) -> bool {
    match *command {}
}

pub async fn run(command: Command, _: &Config, _: &impl AsyncFn(Request, OnReply<'_>) -> Result<Output>) -> Result<()> {
    match command {}
}

pub async fn execute(
    _: &OrganisationServices,
    request: Request,
    _: &postern_admin::Admin,
    _: &Sender<Reply>,
) -> Result<Output, CommandError> {
    match request {}
}

pub fn monitored_checks(_: &OrganisationServices) -> Vec<FurtherCheck> {
    Vec::new()
}

pub fn review_configuration(_: &Config) -> Vec<Finding> {
    Vec::new()
}

pub fn udp_listeners(_: &Config) -> Vec<(&'static str, SocketAddr)> {
    Vec::new()
}

pub async fn diagnose(_: &Config, _: &impl AsyncFn(Request, OnReply<'_>) -> Result<Output>) -> Vec<Finding> {
    Vec::new()
}
