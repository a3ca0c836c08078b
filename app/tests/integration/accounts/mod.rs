//! Account use cases: sign-in, account management and notifications.

mod setup;

mod activity;
mod address;
mod store_failures;
mod app_passwords;
mod assurance;
mod deletion_races;
mod deletion;
mod digest;
mod gate;
mod sign_in_alerts;
mod from_visit;
mod keys;
mod notifications;
mod limits;
mod names;
mod passkeys;
mod purposes;
mod sign_in_races;
mod recovery;
mod reports;
mod sign_in;
mod sessions;
mod several_apps;
mod sign_up;
mod state_machine;
mod step_up;
mod submissions;
mod trusted_browsers;
mod unused;
