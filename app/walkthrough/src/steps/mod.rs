//! The steps of the walkthrough. TOTP and HOTP share the folder `oath`.
//!
//! | file | contents |
//! |---|---|
//! | `page` | the step's routes, its loader and its states |
//! | `forms` | the forms that the real pages do not have |
//! | `explanation` | what the verifier has checked, and what the server stores |
//! | `attacks` | the replay and the phishing attack, which lock nothing |
//! | `samples` | the page with fixture data |
//!
//! All steps use the `heading` and the card with `findings`.

mod email;
mod findings;
mod heading;
mod oath;
mod passkey;

use postern_identity::services::IdentityServices;
use postern_web::ui::Routes;

pub fn routes(identity: &IdentityServices, totp_skew: u8) -> Routes {
    Routes::from_iter([
        email::page::routes(identity),
        oath::totp::routes(identity, totp_skew),
        oath::hotp::routes(identity),
        passkey::page::routes(identity),
    ])
    .provide(identity.verifier.clone())
}

#[cfg(debug_assertions)]
pub fn samples(samples: &mut postern_web::ui::samples::Samples) {
    email::samples::samples(samples);
    oath::samples::samples(samples);
    passkey::samples::samples(samples);
}
