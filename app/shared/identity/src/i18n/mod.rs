//! Translated texts. Each crate has one Fluent file for each language in its `i18n` folder.
//!
//! Two attributes have a special meaning. If a message has `.text`, its value is a title that says what happened, and
//! `.text` says what to do. If a message has `.elapsed`, it shows a countdown in place of `$time`, and `.elapsed`
//! replaces the whole message when the countdown reaches zero.

/// Compiles the Fluent files of a crate into the binary, for `t!`. It belongs in the crate's `lib.rs`.
#[macro_export]
macro_rules! translations {
    () => {
        #[derive(rust_embed::Embed)]
        #[folder = "i18n"]
        struct TranslationFiles;

        static TRANSLATIONS: $crate::i18n::Translations =
            $crate::i18n::Translations::new(env!("CARGO_PKG_NAME"), &TranslationFiles);
    };
}

/// Returns a text in the current language: `t!("id")`, `t!("id", "attribute")`, `t!("id", count = 3)`.
///
/// Ids and arguments are checked against the English file at compile time.
#[macro_export]
#[expect(clippy::crate_in_macro_def, reason = "each crate has its own messages")]
macro_rules! t {
    ($($id:literal),+) => {
        i18n_embed_fl::fl!(crate::TRANSLATIONS.loader(), $($id),+)
    };
    ($($id:literal,)+ $($name:ident = $value:expr),+ $(,)?) => {
        // Binding the arguments with `match` keeps their temporary values alive while the message is formatted.
        match ($($value,)+) {
            ($($name,)+) => i18n_embed_fl::fl!(crate::TRANSLATIONS.loader(), $($id,)+ $($name = $name),+),
        }
    };
}

/// Like `t!`, for a message about a count. The message selects its plural form by `$count`, and displays `$number`,
/// which is the same value with thousands separators, such as `1,204`.
#[macro_export]
macro_rules! t_count {
    ($($id:literal,)+ count = $count:expr $(, $name:ident = $value:expr)*) => {{
        let value = $count;
        t!($($id,)+ count = value, number = $crate::i18n::number(value) $(, $name = $value)*)
    }};
}

/// Builds a [`Message`] from a Fluent message's value and `.text` attribute. Arguments are for the attribute.
#[macro_export]
macro_rules! message {
    ($id:literal $(, $name:ident = $value:expr)*) => {
        $crate::i18n::Message::new(t!($id), t!($id, "text" $(, $name = $value)*))
    };
}

/// Returns the [`CountdownText`] of a message with a `$time` argument and an `.elapsed` attribute.
#[macro_export]
macro_rules! countdown {
    ($id:literal) => {{
        let [before, after] = $crate::i18n::split_at_slot(&t!($id, time = $crate::i18n::SLOT));
        $crate::i18n::CountdownText { before, after, elapsed: t!($id, "elapsed") }
    }};
}

mod locale;
pub mod time;

use std::sync::OnceLock;

use i18n_embed::fluent::FluentLanguageLoader;
use i18n_embed::{I18nAssets, LanguageLoader};
use postern_core::factor::shared_secret::SecretError;
use postern_core::model::{BrowserName, EmailAddress, EventSource, Language, Role};

pub use locale::{Locale, current, page, scope, set_language, time_zone, with_language, with_time_zone};

/// The messages of one crate, in all languages.
pub struct Translations {
    /// The name of each language's file, without `.ftl`.
    domain: &'static str,
    files: &'static (dyn I18nAssets + Sync),
    loaders: [OnceLock<FluentLanguageLoader>; Language::ALL.len()],
}

impl Translations {
    /// Declares the Fluent files named after `domain`. Each language is parsed when it is first used.
    pub const fn new(domain: &'static str, files: &'static (dyn I18nAssets + Sync)) -> Self {
        Self { domain, files, loaders: [const { OnceLock::new() }; _] }
    }

    /// Returns the messages in the current language, which are parsed on their first use.
    pub fn loader(&self) -> &FluentLanguageLoader {
        let language = current();
        self.loaders[language as usize].get_or_init(|| self.load(language))
    }

    /// Loads one language. There is no fallback: a test ensures that every language has every message.
    fn load(&self, language: Language) -> FluentLanguageLoader {
        let loader = FluentLanguageLoader::new(self.domain, language.tag().parse().unwrap_or_default());
        if let Err(error) = loader.load_fallback_language(self.files) {
            tracing::error!(%error, language = language.tag(), "failed to load translations");
        }
        // Disable Unicode bidi isolation marks, which users would copy along with codes and email addresses.
        loader.set_use_isolating(false);
        loader
    }
}

/// Formats a number with the current language's thousands separator (Unicode CLDR). Accepts any unsigned integer type.
pub fn number(value: impl TryInto<u64>) -> String {
    let value = value.try_into().unwrap_or(u64::MAX);
    let separator = match current() {
        Language::English => ',',
        Language::German => '.',
        Language::French => '\u{202f}',
    };
    if value < 1_000 { value.to_string() } else { format!("{}{separator}{:03}", number(value / 1_000), value % 1_000) }
}

/// Says what is wrong with the TOTP secret of another site.
pub fn secret_error(error: SecretError) -> String {
    match error {
        SecretError::Malformed => t!("totp-secret", "form"),
        SecretError::Length => t!("totp-secret", "length"),
        SecretError::Counter => t!("totp-secret", "counter"),
        SecretError::Type => t!("totp-secret", "type"),
        SecretError::Export => t!("totp-secret", "export"),
        SecretError::Name => t!("totp-secret", "name"),
        SecretError::Algorithm => t!("totp-secret", "algorithm"),
        SecretError::Digits => t!("totp-secret", "digits"),
        SecretError::Period => t!("totp-secret", "period"),
    }
}

/// Returns the name of a role.
pub fn role(role: Role) -> String {
    match role {
        Role::Administrator => t!("role-administrator"),
        Role::HelpDesk => t!("role-help-desk"),
        Role::Auditor => t!("role-auditor"),
    }
}

/// Placeholder for markup, such as a link or countdown, in a translated sentence.
pub const SLOT: &str = "\0";

/// Returns the text before and after [`SLOT`].
pub fn split_at_slot(sentence: &str) -> [String; 2] {
    let (before, after) = sentence.split_once(SLOT).unwrap_or((sentence, ""));
    [before.to_owned(), after.to_owned()]
}

/// Returns the configured support contact, or "your administrator".
pub fn support_contact(configured: Option<&str>) -> String {
    configured.map_or_else(|| t!("default-contact"), str::to_owned)
}

/// Returns the sentence that says who has invited `address` to the portal. `inviter` is `None` if the invitation came
/// from the command line.
pub fn invitation(inviter: Option<&str>, portal: &str, address: &EmailAddress) -> String {
    let address = address.to_string();
    match inviter {
        Some(inviter) => t!("invitation-intro", "inviter", inviter = inviter, portal = portal, address = &address),
        None => t!("invitation-intro", portal = portal, address = &address),
    }
}

/// Formats a browser name, e.g. `Firefox on Linux`. Empty if unknown.
pub fn browser_name(name: &BrowserName) -> String {
    match name.browser.as_deref().zip(name.system.as_deref()) {
        Some((browser, system)) => t!("session-browser", browser = browser, system = system),
        None => name.to_string(),
    }
}

/// Formats an event's source for display: a network address or the admin.
pub fn event_source(source: &EventSource) -> String {
    match source {
        EventSource::Network(network) => network.clone(),
        EventSource::Admin => t!("notification-admin"),
    }
}

/// Title and body of a user-facing message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// What happened.
    pub title: String,
    /// What to do next.
    pub text: String,
}

impl Message {
    /// Creates a message from texts that are already translated.
    pub fn new(title: impl Into<String>, text: impl Into<String>) -> Self {
        Self { title: title.into(), text: text.into() }
    }

    /// Returns a message whose title says everything.
    pub const fn title_only(title: String) -> Self {
        Self { title, text: String::new() }
    }
}

/// A user-facing message with a live countdown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountdownMessage {
    /// What happened.
    pub title: String,
    /// What to do next, around the timer.
    pub text: CountdownText,
    /// The seconds that remain when the page is rendered.
    pub secs: u64,
}

/// The text before and after a countdown timer, and its replacement once the timer expires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountdownText {
    /// The part of the sentence before the timer.
    pub before: String,
    /// The part of the sentence after the timer.
    pub after: String,
    /// The text that replaces the whole sentence when the timer reaches zero.
    pub elapsed: String,
}
