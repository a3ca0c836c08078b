//! Backups, restores, master keys and the checks at startup.

mod master_keys;
mod rebuild;
mod restored;
mod scans;
mod startup;
mod upgrades;
