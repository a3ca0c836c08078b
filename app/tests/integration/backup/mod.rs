//! Backups, restores, master keys and the checks at startup.

mod alert;
mod inspection;
mod master_keys;
mod rebuild;
mod restored;
mod scans;
mod settled_time;
mod startup;
