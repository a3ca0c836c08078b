//! Email codes for the samples of several features.

use std::time::Duration;

use crate::factors::email::EmailCode;
use crate::factors::email::cards::{AddressForm, Sent};
use crate::ui::flash::{EchoedFields, FlashContent, FlashMessage, Outcome};
use crate::ui::refusals::Wording;
use crate::ui::samples::at;
use postern_core::model::{AddressError, NextTry, Refusal, SendLimit};

/// Returns a code that was sent, as it is shown after this refusal.
pub fn sent(refusal: Option<Refusal>) -> Sent {
    let flash = refusal.map(|refusal| FlashMessage::new(FlashContent::Refused(refusal.into()), EchoedFields::new()));
    Sent::new(&waiting(NextTry::Left(4)), flash.as_ref(), at())
}

/// Returns a code that was answered incorrectly too often.
pub fn void() -> Sent {
    Sent::new(&waiting(NextTry::Never), None, at())
}

pub const fn wrong_code() -> Refusal {
    Refusal::Wrong { next: NextTry::Left(4), hint: None }
}

fn waiting(next: NextTry) -> EmailCode {
    EmailCode {
        to: "ada@example.org".parse().expect("an address"),
        digits: 6,
        ends: at() + Duration::from_secs(272),
        resend_at: at() + Duration::from_secs(18),
        next,
    }
}

/// Returns the form for an address, as it is shown after a refusal.
pub fn address_form(typed: &str, refusal: Option<Refusal>, wording: &dyn Wording) -> AddressForm {
    let said = refusal.map_or(FlashContent::Done(Outcome::NoMessage), |refusal| FlashContent::Refused(refusal.into()));
    AddressForm::new(Some(&FlashMessage::new(said, vec![("address".into(), typed.to_owned())])), at(), wording)
}

pub const NOT_AN_ADDRESS: Refusal = Refusal::NotAnAddress(AddressError::Malformed);

/// Too many emails were requested.
pub fn too_many_sends() -> Refusal {
    Refusal::TooManySends { until: at() + Duration::from_mins(40), limit: SendLimit::Network }
}
