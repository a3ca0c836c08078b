//! The texts of the page for security keys.

mod de;
mod en;

use crate::web::flash::Outcome;
use crate::words::Message;
use crate::words::labels::FactorLabel;
use crate::words::language::select;
use crate::words::refusals::Wording;
use postern_core::model::FactorId;

pub struct Words {
    pub label: FactorLabel,

    pub challenge_text: &'static str,
    pub challenge: &'static str,
    /// The label of the button that signs in without an email code.
    pub passkey: &'static str,
    pub no_scripts: &'static str,
    /// In sign-in and step-up, with and without other methods.
    pub no_scripts_others: &'static str,
    pub no_scripts_alone: &'static str,
    /// On the page of keys, before a link to the other methods.
    pub no_scripts_text: &'static str,
    pub no_scripts_link: &'static str,

    pub empty_lede: &'static str,
    pub kinds: &'static str,
    pub unproved_heading: &'static str,
    pub unproved_lede: &'static str,
    pub proved_heading: &'static str,
    pub proved_lede: &'static str,

    pub name: &'static str,
    pub name_hint: &'static str,
    /// The suggested name of a new key, such as `Security key 2`.
    pub suggestion: fn(number: usize) -> String,
    pub without_passkey: &'static str,
    pub register: &'static str,
    pub register_another: &'static str,
    pub try_now: &'static str,
    pub verify: &'static str,

    pub list: &'static str,
    pub second: &'static str,
    pub connection: &'static str,
    pub transports: Transports,
    pub added: &'static str,
    pub last_used: &'static str,
    pub not_used: &'static str,
    pub user_check: &'static str,
    pub verified: &'static str,
    pub touched: &'static str,
    /// Whether the key is a passkey.
    pub use_: &'static str,
    pub signs_in_alone: &'static str,
    pub second_factor_only: &'static str,
    pub rename: &'static str,
    pub new_name: &'static str,
    pub save_name: &'static str,
    pub save_name_of: fn(key: &str) -> String,
    pub remove: &'static str,
    pub remove_text: &'static str,
    pub remove_now: &'static str,
    pub remove_now_of: fn(key: &str) -> String,

    pub registered: fn(key: &str) -> Message,
    pub passed: fn(key: &str, verified: bool) -> Message,
    pub renamed: Message,
    pub removed: Message,

    /// Used instead of the name of a key that is not known.
    pub this_key: &'static str,
    pub missing: Message,
    pub locked: Message,
    pub gone: Message,
    pub already_registered: Message,
    pub unknown_key: Message,
    pub unknown_key_in_challenge: Message,
    pub cloned: fn(key: &str) -> Message,
    pub cloned_in_challenge: fn(key: &str) -> Message,

    pub browser: BrowserWords,
}

/// How a key is connected.
pub struct Transports {
    pub smart_card: &'static str,
    pub internal: &'static str,
    pub hybrid: &'static str,
    pub unknown: &'static str,
}

/// The messages of the script while the browser asks for a key, and after failures.
pub struct BrowserWords {
    pub waiting: Message,
    pub cancelled_new: Message,
    pub cancelled: Message,
    pub pin: Message,
    /// `origin` is the address at which keys work.
    pub elsewhere: fn(origin: &str) -> Message,
    pub unsupported: Message,
    pub often: Message,
    pub away: Message,
    pub failed: Message,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// Describes how a key is connected, as in `USB, NFC`. `transports` are the names that browsers report.
pub fn connection(transports: &[String]) -> String {
    let mut known: Vec<&str> = transports.iter().filter_map(|name| transport(name)).collect();
    known.dedup();
    if known.is_empty() { words().transports.unknown.to_owned() } else { known.join(", ") }
}

fn transport(name: &str) -> Option<&'static str> {
    let words = &words().transports;
    Some(match name {
        "usb" => "USB",
        "nfc" => "NFC",
        "ble" => "Bluetooth",
        "smart-card" => words.smart_card,
        "internal" => words.internal,
        "hybrid" | "cable" => words.hybrid,
        _ => return None,
    })
}

/// Returns the message after a successful form, unless the message names a key.
pub fn outcome(outcome: Outcome) -> Option<Message> {
    Some(match outcome {
        Outcome::Renamed => words().renamed.clone(),
        Outcome::Removed => words().removed.clone(),
        _ => return None,
    })
}

/// Returns the messages of `public/security-key.js`, each with the name by which the script finds it. `registers`: with
/// those that only a registration shows.
pub fn script_messages(origin: &str, registers: bool) -> Vec<(&'static str, Message)> {
    let BrowserWords { waiting, cancelled_new, cancelled, pin, elsewhere, unsupported, often, away, failed } =
        &words().browser;
    let mut messages = vec![
        ("waiting", waiting.clone()),
        ("cancelled", cancelled.clone()),
        ("pin", pin.clone()),
        ("elsewhere", elsewhere(origin)),
        ("unsupported", unsupported.clone()),
        ("often", often.clone()),
        ("away", away.clone()),
        ("failed", failed.clone()),
    ];
    if registers {
        let only = [("cancelled-new", cancelled_new), ("already", &words().already_registered)];
        messages.extend(only.map(|(when, message)| (when, message.clone())));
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
        words().missing.clone()
    }

    fn locked(&self) -> Message {
        words().locked.clone()
    }

    fn gone(&self) -> Message {
        words().gone.clone()
    }

    fn exists(&self) -> Message {
        words().already_registered.clone()
    }

    fn unknown_key(&self) -> Message {
        let words = words();
        if self.in_challenge { words.unknown_key_in_challenge.clone() } else { words.unknown_key.clone() }
    }

    fn cloned(&self, factor: FactorId) -> Message {
        let cloned = if self.in_challenge { words().cloned_in_challenge } else { words().cloned };
        cloned(&(self.name_of)(factor))
    }
}
