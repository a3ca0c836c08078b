//! Account use cases: sign-in, account management and notifications.

mod setup;

mod activity;
mod address;
mod app_passwords;
mod assurance;
mod audit_log;
mod deletion;
mod deletion_races;
mod digest;
mod from_visit;
mod gate;
mod hardware_tokens;
mod invitations;
mod keys;
mod leavers;
mod limits;
mod names;
mod notifications;
mod passkeys;
mod purposes;
mod recovery;
mod reports;
mod roles;
mod sessions;
mod several_apps;
mod sign_in;
mod sign_in_alerts;
mod sign_in_races;
mod sign_up;
mod state_machine;
mod step_up;
mod store_failures;
mod submissions;
mod trusted_browsers;
mod unused;
