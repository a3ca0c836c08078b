//! Signing in, signing up and step-up.

mod changed_settings;
mod devices;
mod enumeration;
pub mod factors;
mod faults;
mod invitation;
mod passkeys;
mod pending;
mod races;
mod refused_factors;
mod return_to_vault;
pub mod step_up;
mod steps;
