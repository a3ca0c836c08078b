//! The texts of the page for security keys.

use crate::i18n::Message;
use crate::web::flash::Outcome;
use crate::web::refusals::Wording;
use postern_core::model::FactorId;

/// Describes how a key is connected, as in `USB, NFC`. `transports` are the names that browsers report.
pub fn connection(transports: &[String]) -> String {
    let mut known: Vec<String> = transports.iter().filter_map(|name| transport(name)).collect();
    known.dedup();
    if known.is_empty() { t!("webauthn-transports-unknown") } else { known.join(", ") }
}

fn transport(name: &str) -> Option<String> {
    Some(match name {
        "usb" => "USB".to_owned(),
        "nfc" => "NFC".to_owned(),
        "ble" => "Bluetooth".to_owned(),
        "smart-card" => t!("webauthn-transports-smart-card"),
        "internal" => t!("webauthn-transports-internal"),
        "hybrid" | "cable" => t!("webauthn-transports-hybrid"),
        _ => return None,
    })
}

/// Returns the message after a successful form, unless the message names a key.
pub fn outcome(outcome: Outcome) -> Option<Message> {
    Some(match outcome {
        Outcome::Renamed => message!("webauthn-renamed"),
        Outcome::Removed => message!("webauthn-removed"),
        _ => return None,
    })
}

/// Returns the messages of `public/security-key.js`, each with the name by which the script finds it. `registers`: with
/// those that only a registration shows.
pub fn script_messages(origin: &str, registers: bool) -> Vec<(&'static str, Message)> {
    let mut messages = vec![
        ("waiting", message!("webauthn-browser-waiting")),
        ("cancelled", message!("webauthn-browser-cancelled")),
        ("pin", message!("webauthn-browser-pin")),
        (
            "elsewhere",
            Message::new(t!("webauthn-browser-elsewhere"), t!("webauthn-browser-elsewhere", "text", origin = origin)),
        ),
        ("unsupported", message!("webauthn-browser-unsupported")),
        ("often", message!("webauthn-browser-rate-limited")),
        ("away", message!("webauthn-browser-unavailable")),
        ("failed", message!("webauthn-browser-failed")),
    ];
    if registers {
        messages.extend([
            ("cancelled-new", message!("webauthn-browser-cancelled-new")),
            ("already", message!("webauthn-already-registered")),
        ]);
    }
    messages
}

/// The messages for refused answers of security keys.
pub struct KeyWording<'a> {
    /// Returns the name of a key.
    name_of: Box<dyn Fn(FactorId) -> String + 'a>,
    in_challenge: bool,
}

impl<'a> KeyWording<'a> {
    /// Returns the messages for the page of keys. `name_of` returns the name of a key.
    pub fn on_page(name_of: impl Fn(FactorId) -> String + 'a) -> Self {
        Self { name_of: Box::new(name_of), in_challenge: false }
    }

    /// Returns the messages for sign-in and step-up, where keys cannot be registered or removed.
    pub fn in_challenge(name: &'a str) -> Self {
        Self { name_of: Box::new(move |_| name.to_owned()), in_challenge: true }
    }
}

impl Wording for KeyWording<'_> {
    fn missing(&self) -> Message {
        message!("webauthn-missing")
    }

    fn locked(&self) -> Message {
        message!("webauthn-locked")
    }

    fn gone(&self) -> Message {
        message!("webauthn-gone")
    }

    fn exists(&self) -> Message {
        message!("webauthn-already-registered")
    }

    fn unknown_key(&self) -> Message {
        if self.in_challenge { message!("webauthn-unknown-key-in-challenge") } else { message!("webauthn-unknown-key") }
    }

    fn cloned(&self, factor: FactorId) -> Message {
        let key = (self.name_of)(factor);
        if self.in_challenge {
            Message::new(t!("webauthn-cloned-in-challenge", key = key), t!("webauthn-cloned-in-challenge", "text"))
        } else {
            Message::new(t!("webauthn-cloned", key = key), t!("webauthn-cloned", "text"))
        }
    }
}

/// Returns the message after a key was verified.
pub fn verified_message(key: &str, user_verified: bool) -> Message {
    let text =
        if user_verified { t!("webauthn-verified", "user-verified") } else { t!("webauthn-verified", "user-present") };
    Message::new(t!("webauthn-verified", key = key), text)
}
