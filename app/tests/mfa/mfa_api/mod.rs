//! The MFA API: API keys, users' factors, rotation and import.

mod admins;
mod api_keys;
mod authentication;
mod discoverable;
mod dump;
mod email_codes;
mod flash_messages;
mod import;
mod owners;
mod races;
mod recovery;
mod rotation;
mod rotation_model;
mod rotation_targets;
mod setup;
mod totp;
mod u2f;
mod webauthn;
