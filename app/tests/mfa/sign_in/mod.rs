//! Signing in, signing up and step-up, and the factors that they use.

mod access_codes;
mod alerts;
mod codes;
mod email_limits;
mod factor_review;
mod insufficient_proofs;
mod invitation_links;
mod passkey_ceremonies;
mod passkeys;
mod purposes;
mod races;
mod recovery;
mod sign_up;
mod staying;
mod step_up;
mod steps;
