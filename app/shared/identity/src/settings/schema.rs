//! The `settings!` macro, which derives a setting's environment variable, flag, help text, default and typed field from
//! one declaration.

use std::collections::BTreeMap;
use std::fmt::Display;

use postern_core::model::Secret;

use super::error::{ConfigErrors, ParseResult, Source};

/// The prefix of all of Postern's environment variables.
pub const VARIABLE_PREFIX: &str = "POSTERN_";

/// Declares a struct of settings. Each field is initialised by a [`Field`], and its doc comment is its help text. The
/// generated `section()` returns the whole struct as a `Field`, so structs nest.
#[macro_export]
macro_rules! settings {
    (
        $(#[$attribute:meta])*
        $visibility:vis struct $name:ident {
            $($(#[doc = $help:literal])* $field_visibility:vis $field:ident: $type:ty = $declaration:expr,)*
        }
    ) => {
        $(#[$attribute])*
        $visibility struct $name {
            $($(#[doc = $help])* $field_visibility $field: $type,)*
        }

        impl $name {
            /// Returns the settings of this struct, and their parser.
            $visibility fn section() -> $crate::settings::Field<Self> {
                let mut settings = Vec::new();
                $(let $field = $declaration.register(concat!($($help),*), &mut settings);)*
                $crate::settings::Field::new(settings, move |reader| {
                    // Read every field before giving up, so that all errors are reported together.
                    $(let $field = $field.read(reader);)*
                    Some(Self { $($field: $field?),* })
                })
            }
        }
    };
}

/// Whether a value is confidential. A confidential setting `x` is never printed, and can be read from a file named by
/// `x_file`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Secrecy {
    /// The value may be printed.
    #[default]
    Public,
    /// The value may contain a password, as a URL can, and is never printed.
    Sensitive,
    /// The value is never printed, and cannot be set with a flag, because other users can see command lines.
    Secret,
}

/// Metadata for a configuration setting.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Setting {
    /// The dotted path in the configuration file.
    pub name: String,
    /// The doc comment of the field, which `--help` and the reference show.
    pub help: String,
    /// The default value, as unparsed text.
    pub default: Option<&'static str>,
    /// Whether the value may be printed.
    pub secrecy: Secrecy,
    /// Set if this setting gives the path of a file that holds a confidential setting. For example, for `smtp.url_file`
    /// this is `smtp.url`.
    pub file_for: Option<String>,
    /// Whether the value is a comma-separated list, or an array in the file.
    pub is_list: bool,
    /// Whether the configuration file may give the value as a TOML boolean, even though the setting has no boolean
    /// default.
    pub is_boolean: bool,
    /// Whether the configuration file may give the value as a TOML integer, even though the default is no number.
    pub is_integer: bool,
    /// Whether the value is a table of strings. The configuration file can use any TOML table for it, and other sources
    /// use TOML's inline table syntax.
    pub is_table: bool,
}

impl Setting {
    /// Returns the environment variable: `POSTERN_SMTP_URL` for `smtp.url`.
    pub fn variable(&self) -> String {
        format!("{VARIABLE_PREFIX}{}", self.name.replace('.', "_").to_ascii_uppercase())
    }

    /// Returns the flag without its leading dashes: `smtp-url` for `smtp.url`. Secrets have none.
    pub fn flag(&self) -> Option<String> {
        (self.secrecy != Secrecy::Secret).then(|| self.name.replace(['.', '_'], "-"))
    }
}

type ReadFn<T> = Box<dyn Fn(&mut Reader) -> Option<T>>;

/// One field of a settings struct. It lists the settings that the field is read from, and holds the function that
/// parses them.
#[must_use]
pub struct Field<T> {
    /// One setting for a plain field, several for a section, and none for a computed field.
    pub settings: Vec<Setting>,
    read: ReadFn<T>,
}

/// Declares a setting with a default.
pub fn setting<T: 'static>(
    name: &'static str,
    default: &'static str,
    parse: impl Fn(&str) -> ParseResult<T> + 'static,
) -> Field<T> {
    let setting = Setting { name: name.to_owned(), default: Some(default), ..Setting::default() };
    // Fall back to the default on error, so that the rest of the section is still validated.
    Field::new(vec![setting], move |reader| reader.parse(name, &parse).or_else(|| parse(default).ok()))
}

/// Declares a setting without a default.
pub fn optional<T: 'static>(name: &'static str, parse: impl Fn(&str) -> ParseResult<T> + 'static) -> Field<Option<T>> {
    let setting = Setting { name: name.to_owned(), ..Setting::default() };
    Field::new(vec![setting], move |reader| Some(reader.parse(name, &parse)))
}

/// Declares a list that is empty by default. `parse` parses one item.
pub fn list<T: 'static>(name: &'static str, parse: fn(&str) -> ParseResult<T>) -> Field<Vec<T>> {
    let parse_all = move |text: &str| split_list(text).map(parse).collect::<ParseResult<Vec<T>>>();
    optional(name, parse_all).allow_array().validate(|items, _| Some(items.unwrap_or_default()))
}

pub(super) fn split_list(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|item| !item.is_empty())
}

/// Declares a field that is not configurable.
pub fn computed<T: 'static>(value: fn(&Reader) -> T) -> Field<T> {
    Field::new(Vec::new(), move |reader| Some(value(reader)))
}

impl<T: 'static> Field<T> {
    /// Creates a field. If `read` returns `None`, it must have reported an error to the reader.
    pub fn new(settings: Vec<Setting>, read: impl Fn(&mut Reader) -> Option<T> + 'static) -> Self {
        Self { settings, read: Box::new(read) }
    }

    pub(crate) fn allow_boolean(mut self) -> Self {
        self.settings[0].is_boolean = true;
        self
    }

    /// Lets the configuration file give the value as a TOML integer.
    pub fn allow_integer(mut self) -> Self {
        self.settings[0].is_integer = true;
        self
    }

    /// Lets the configuration file give the value as a TOML array.
    pub fn allow_array(mut self) -> Self {
        self.settings[0].is_list = true;
        self
    }

    /// Lets the configuration file give the value as a TOML table.
    pub fn allow_table(mut self) -> Self {
        self.settings[0].is_table = true;
        self
    }

    /// Marks the setting as confidential and declares its `_file` variant.
    pub fn confidential(mut self, secrecy: Secrecy) -> Self {
        self.settings[0].secrecy = secrecy;
        let name = self.settings[0].name.clone();
        self.settings.push(Setting {
            name: format!("{name}_file"),
            help: format!("File to read `{name}` from."),
            file_for: Some(name),
            ..Setting::default()
        });
        self
    }

    /// Adds a step that checks or converts the parsed value, for example by comparing it with other settings. If
    /// `validate` returns `None`, it must have reported an error to the reader.
    pub fn validate<U: 'static>(self, validate: fn(T, &mut Reader) -> Option<U>) -> Field<U> {
        let Self { settings, read } = self;
        Field::new(settings, move |reader| validate(read(reader)?, reader))
    }

    /// Moves this field's settings into the list `all`. The field's doc comment, `help`, becomes the help text of the
    /// first setting that has none yet.
    pub fn register(mut self, help: &str, all: &mut Vec<Setting>) -> Self {
        if let Some(setting) = self.settings.iter_mut().find(|setting| setting.help.is_empty()) {
            help.trim().clone_into(&mut setting.help);
        }
        all.append(&mut self.settings);
        self
    }

    /// Parses the field. If this returns `None`, the errors have been added to `reader`.
    pub fn read(&self, reader: &mut Reader) -> Option<T> {
        (self.read)(reader)
    }

    /// Returns the value that results if nothing is configured.
    pub fn default_value(&self) -> T {
        self.read(&mut Reader::default()).expect("defaults are valid")
    }
}

/// The unparsed value and the source of each setting, by name.
pub type RawValues = BTreeMap<&'static str, (Secret<String>, Source)>;

/// Parses raw values and collects the errors.
#[derive(Default)]
pub struct Reader {
    /// The unparsed text and the source of each setting that was given.
    pub values: RawValues,
    /// The errors so far, which are reported together.
    pub errors: ConfigErrors,
    /// Warnings about settings that work, but should be written differently.
    pub warnings: Vec<String>,
    /// Environment variables that start with `POSTERN_` but are not settings. Docker and Kubernetes set such variables
    /// for service discovery.
    pub ignored_variables: Vec<String>,
    /// Whether the settings are those of `postern demo`.
    pub is_demo_command: bool,
}

impl Reader {
    /// Returns the trimmed text of a setting, if it was given. It may be a secret.
    pub fn text(&self, name: &str) -> Option<&str> {
        self.values.get(name).map(|(text, _)| text.expose().trim())
    }

    /// Returns whether the operator set a value, valid or not.
    pub fn is_set(&self, name: &str) -> bool {
        self.values.get(name).is_some_and(|(_, source)| *source != Source::Default)
    }

    /// Parses the setting `name`. Returns `None` if it is missing or invalid, and also records an error if it is
    /// invalid.
    pub fn parse<T>(&mut self, name: &str, parse: impl Fn(&str) -> ParseResult<T>) -> Option<T> {
        parse(self.text(name)?).map_err(|message| self.error(name, message)).ok()
    }

    /// Reports an error in the setting `name`, with the source of its value.
    pub fn error(&mut self, name: &str, message: impl Display) {
        self.errors.add(name, self.values.get(name).map_or(&Source::Default, |(_, source)| source), message);
    }

    /// Records an error if `other` is set but `name` is not.
    pub fn require_with(&mut self, name: &str, other: &str) {
        if self.is_set(other) && !self.is_set(name) {
            self.error(name, format!("required with {other}"));
        }
    }
}
