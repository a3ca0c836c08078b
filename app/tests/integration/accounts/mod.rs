//! Accounts, from the use cases down: signing in, what an account may do, and what its owner hears of it.

mod setup;

mod activity;
mod address;
mod after_faults;
mod app_passwords;
mod assurance;
mod crossed;
mod deletion;
mod digest;
mod gate;
mod guessed;
mod keeping;
mod keys;
mod letters;
mod limits;
mod names;
mod passkeys;
mod purposes;
mod raced;
mod recovery;
mod reports;
mod returning;
mod sessions;
mod several_apps;
mod sign_up;
mod state_machine;
mod step_up;
mod submissions;
mod trusted_browsers;
mod unused;
