//! The texts that the pages of authenticator apps and counter tokens share.

pub mod de;
pub mod en;

use crate::words::language::select;
use crate::words::note::NoteText;
use crate::words::refusals::{Wording, bad_name};
use crate::words::{Counting, Message, Pause};
use postern_core::model::Hint;

pub struct Words {
    pub show: &'static str,
    /// Names of apps to search for in an app store.
    pub apps: &'static str,
    pub algorithm: &'static str,
    pub digits: &'static str,

    pub qr: &'static str,
    pub no_camera: &'static str,
    pub copy: &'static str,
    pub copied: &'static str,
    pub not_copied: &'static str,
    pub open_in_app: &'static str,
    pub code: &'static str,
    pub confirm: &'static str,
    pub try_in: Counting,
    pub key_lasts: Counting,
    pub over_again: &'static str,
    pub over_again_text: &'static str,
    pub start_over: &'static str,

    pub verify: &'static str,
    pub name: &'static str,
    pub setting: &'static str,
    pub added: &'static str,
    pub last_used: &'static str,
    pub not_used: &'static str,
    pub rename: &'static str,
    pub new_name: &'static str,
    pub save_name: &'static str,
    pub remove: &'static str,
    /// Leads to the list on the account page.
    pub change: &'static str,
    pub remove_text: &'static str,
    pub tries_left: fn(u32) -> String,
    pub renamed: Message,

    pub bad_setting: Message,
    pub missing: Message,
    pub malformed: fn(digits: u8) -> Message,
    pub used: &'static str,
    /// With the time until the next code.
    pub used_wait: Counting,
    /// For counter tokens, whose codes change with each press.
    pub used_or_skipped: Message,
    pub throttled: &'static str,
    pub throttled_wait: Counting,
    pub gone: Message,

    /// `8 digits` and `60 seconds`, in a list of settings.
    pub so_many_digits: fn(u8) -> String,
    pub so_many_seconds: fn(u64) -> String,
    /// The app ignores some of the chosen settings. `ignored` lists them, as in `SHA256, 8 digits`.
    pub setting_ignored: fn(ignored: &str, has_period: bool) -> Message,
    /// The code belongs to another time, because the clock of the phone is wrong.
    pub clock_off: fn(secs: u64, is_ahead: bool) -> Message,
    /// The token has created more codes than may be skipped.
    pub ahead: fn(codes: u64) -> Message,
    /// The app did not start at the counter `expected`.
    pub counter_ignored: fn(expected: u64) -> Message,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// The settings of codes, as far as messages mention them.
#[derive(Clone, Copy, Debug)]
pub struct CodeSettings {
    pub algorithm: &'static str,
    pub digits: u8,
    /// Seconds; `None` where codes change by counter.
    pub period: Option<u64>,
}

/// The messages for refused codes. Each kind has its own for wrong codes and settings.
#[derive(Clone, Copy)]
pub struct CodeWording {
    pub settings: CodeSettings,
    pub wrong: &'static Message,
    pub bad_setting: &'static Message,
}

impl CodeWording {
    pub fn new(settings: CodeSettings, wrong: &'static Message) -> Self {
        Self { settings, wrong, bad_setting: &words().bad_setting }
    }
}

impl Wording for CodeWording {
    fn missing(&self) -> Message {
        words().missing.clone()
    }

    fn malformed(&self) -> Message {
        (words().malformed)(self.settings.digits)
    }

    fn wrong(&self, hint: Option<&Hint>) -> Message {
        let words = words();
        match hint {
            None => self.wrong.clone(),
            Some(Hint::Clock { ahead_secs }) => (words.clock_off)(ahead_secs.unsigned_abs(), *ahead_secs > 0),
            Some(Hint::Counter { app_at, expected }) => match app_at.checked_sub(*expected) {
                Some(codes) => (words.ahead)(codes),
                None => (words.counter_ignored)(*expected),
            },
            Some(Hint::Setting { algorithm, digits, period }) => {
                let ignored = self.settings.other_than(algorithm, *digits, *period);
                (words.setting_ignored)(&ignored, self.settings.period.is_some())
            }
        }
    }

    fn used(&self, fresh_in_secs: Option<u64>) -> NoteText {
        let words = words();
        match fresh_in_secs {
            Some(secs) => Pause { title: words.used, text: words.used_wait, secs }.into(),
            None => words.used_or_skipped.clone().into(),
        }
    }

    fn throttled(&self, secs: u64) -> NoteText {
        Pause { title: words().throttled, text: words().throttled_wait, secs }.into()
    }

    fn gone(&self) -> Message {
        words().gone.clone()
    }

    fn bad_setting(&self, member: &str) -> Message {
        if member == crate::holders::NAME_MEMBER { bad_name() } else { self.bad_setting.clone() }
    }
}

impl CodeSettings {
    /// Lists the settings that differ from those that the app used.
    fn other_than(self, algorithm: &str, digits: u8, period: Option<u64>) -> String {
        let words = words();
        let ignored = [
            (algorithm != self.algorithm).then(|| self.algorithm.to_owned()),
            (digits != self.digits).then(|| (words.so_many_digits)(self.digits)),
            self.period.filter(|chosen| period != Some(*chosen)).map(words.so_many_seconds),
        ];
        ignored.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }
}
