//! Translated texts. Each language has one Fluent file in `app/i18n`, which is compiled into the binary.

/// Returns a text in the current language: `t!("id")`, `t!("id", "attribute")`, `t!("id", count = 3)`.
///
/// Ids and arguments are checked against the English file at compile time.
macro_rules! t {
    ($($id:literal),+) => {
        i18n_embed_fl::fl!($crate::i18n::loader(), $($id),+)
    };
    ($($id:literal,)+ $($name:ident = $value:expr),+ $(,)?) => {
        // The match keeps temporaries in the arguments alive.
        match ($($value,)+) {
            ($($name,)+) => i18n_embed_fl::fl!($crate::i18n::loader(), $($id,)+ $($name = $name),+),
        }
    };
}

/// Like `t!`, for a message that selects its plural form by `$count`, and shows it as `$number`, such as `1,204`.
macro_rules! t_count {
    ($($id:literal,)+ count = $count:expr $(, $name:ident = $value:expr)*) => {{
        let value = $count;
        t!($($id,)+ count = value, number = $crate::i18n::number(value) $(, $name = $value)*)
    }};
}

/// Builds a [`Message`] from a Fluent message's value and `.text` attribute. Arguments are for the attribute.
macro_rules! message {
    ($id:literal $(, $name:ident = $value:expr)*) => {
        $crate::i18n::Message::new(t!($id), t!($id, "text" $(, $name = $value)*))
    };
}

/// Returns the [`CountdownText`] of a message with a `$time` argument and an `.elapsed` attribute.
macro_rules! countdown {
    ($id:literal) => {{
        let [before, after] = $crate::i18n::split_at_slot(&t!($id, time = $crate::i18n::SLOT));
        $crate::i18n::CountdownText { before, after, elapsed: t!($id, "elapsed") }
    }};
}

mod locale;
pub(crate) mod time;

use std::sync::OnceLock;

use i18n_embed::LanguageLoader;
use i18n_embed::fluent::FluentLanguageLoader;
use postern_core::model::{BrowserName, EmailAddress, EventSource, Language, Role};

pub(crate) use locale::set_language;
pub use locale::{Locale, current, page, scope, with_language};

#[derive(rust_embed::Embed)]
#[folder = "i18n"]
struct TranslationFiles;

/// Returns the Fluent loader for the current language. Each takes over 1 MB, so it is built on its first use.
pub(crate) fn loader() -> &'static FluentLanguageLoader {
    static LOADERS: [OnceLock<FluentLanguageLoader>; Language::ALL.len()] = [const { OnceLock::new() }; _];
    let language = current();
    LOADERS[language as usize].get_or_init(|| load(language))
}

/// Loads one language. There is no fallback: a test ensures that every language has every message.
fn load(language: Language) -> FluentLanguageLoader {
    let loader = FluentLanguageLoader::new(env!("CARGO_PKG_NAME"), language.tag().parse().unwrap_or_default());
    if let Err(error) = loader.load_fallback_language(&TranslationFiles) {
        tracing::error!(%error, language = language.tag(), "failed to load translations");
    }
    // Disable Unicode bidi isolation marks, which users would copy along with codes and email addresses.
    loader.set_use_isolating(false);
    loader
}

/// Formats a number with the language's separator between thousands (Unicode CLDR). It takes any unsigned type.
pub(crate) fn number(value: impl TryInto<u64>) -> String {
    let value = value.try_into().unwrap_or(u64::MAX);
    let separator = match current() {
        Language::English => ',',
        Language::German => '.',
        Language::French => '\u{202f}',
    };
    if value < 1_000 { value.to_string() } else { format!("{}{separator}{:03}", number(value / 1_000), value % 1_000) }
}

/// Returns the name of a role.
pub(crate) fn role(role: Role) -> String {
    match role {
        Role::Administrator => t!("role-administrator"),
        Role::HelpDesk => t!("role-help-desk"),
        Role::Auditor => t!("role-auditor"),
    }
}

/// Placeholder for markup, such as a link or countdown, in a translated sentence.
pub(crate) const SLOT: &str = "\0";

/// Returns the text before and after [`SLOT`].
pub(crate) fn split_at_slot(sentence: &str) -> [String; 2] {
    let (before, after) = sentence.split_once(SLOT).unwrap_or((sentence, ""));
    [before.to_owned(), after.to_owned()]
}

/// Returns the configured support contact, or "the operator of this portal".
pub(crate) fn support_contact(configured: Option<&str>) -> String {
    configured.map_or_else(|| t!("default-contact"), str::to_owned)
}

/// Says who has invited an address to the portal. `inviter` is `None` for the command line.
pub(crate) fn invitation(inviter: Option<&str>, portal: &str, address: &EmailAddress) -> String {
    let address = address.to_string();
    match inviter {
        Some(inviter) => t!("invitation-intro", "inviter", inviter = inviter, portal = portal, address = &address),
        None => t!("invitation-intro", portal = portal, address = &address),
    }
}

/// Formats a browser name, e.g. `Firefox on Linux`. Empty if unknown.
pub(crate) fn browser_name(name: &BrowserName) -> String {
    match name.browser.as_deref().zip(name.system.as_deref()) {
        Some((browser, system)) => t!("session-browser", browser = browser, system = system),
        None => name.to_string(),
    }
}

/// Formats an event's source for display: a network address or the operator.
pub(crate) fn event_source(source: &EventSource) -> String {
    match source {
        EventSource::Network(network) => network.clone(),
        EventSource::Operator => t!("notification-operator"),
    }
}

/// Title and body of a user-facing message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub title: String,
    pub text: String,
}

impl Message {
    pub fn new(title: impl Into<String>, text: impl Into<String>) -> Self {
        Self { title: title.into(), text: text.into() }
    }
}

/// A user-facing message with a live countdown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountdownMessage {
    pub title: String,
    pub text: CountdownText,
    pub secs: u64,
}

/// The text before and after a countdown timer, and its replacement once the timer expires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountdownText {
    pub before: String,
    pub after: String,
    pub elapsed: String,
}
