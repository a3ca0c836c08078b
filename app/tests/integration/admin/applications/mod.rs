//! Groups and applications: who may change them, whom they admit, and what operators learn about them.

mod setup;

mod changes;
mod files;
mod groups;
mod impact;
mod level_start;
mod proxy;
mod refusals;
mod warnings;
