//! The `[[apps]]` tables of the configuration file: applications that use OpenID Connect or RADIUS.

use std::path::PathBuf;

use postern_applications::{Application, ApplicationFields, Source};
use postern_core::model::Secret;
use postern_identity::settings::parse::seconds;
use postern_identity::settings::{ConfigErrors, ParseResult, expected};
use toml::de::{DeTable, DeValue};

use super::table::{ValueReader, WHO_IS_REQUIRED};
use crate::files::{TomlFile, read_secret};
use crate::parse;

pub(super) const KEY: &str = "apps";

/// The minimum length of a client secret. It must be long because guesses are not rate-limited, and one captured RADIUS
/// packet lets an attacker guess offline.
const MIN_SECRET_CHARS: usize = 32;

#[derive(Clone, Debug, Default)]
pub struct ConfiguredApps {
    pub applications: Vec<Application>,
    /// The files that contain their secrets.
    pub(super) secret_files: Vec<PathBuf>,
}

impl ConfiguredApps {
    /// Reads the applications of the configuration file, and adds their mistakes to `errors`.
    pub(crate) fn read(file: &TomlFile, errors: &mut ConfigErrors) -> Self {
        let mut apps = Self::default();
        // Discard syntax errors here, because they were already reported when the settings were read from this file.
        let root = file.parse(&mut ConfigErrors::default());
        let mut values = ValueReader { file, errors };

        for (key, value) in root.iter().filter(|(key, _)| key.get_ref() == KEY) {
            let DeValue::Array(items) = value.get_ref() else {
                values.error(KEY, key.span().start, "expected [[apps]]");
                continue;
            };
            for item in items {
                match item.get_ref() {
                    DeValue::Table(table) => apps.add(&mut values, table, item.span().start),
                    _ => values.error(KEY, item.span().start, "expected a table"),
                }
            }
        }

        apps
    }

    fn add(&mut self, values: &mut ValueReader<'_>, table: &DeTable<'_>, offset: usize) {
        let mut fields = ApplicationFields::default();
        let earlier_errors = values.errors.0.len();
        let mut client_id = None;
        let mut secret = None;

        for (name, value) in table {
            let key = &format!("{KEY}.{}", name.get_ref());
            match name.get_ref().as_ref() {
                "name" => fields.name = values.scalar(key, value, text),
                "description" => fields.description = values.scalar(key, value, text),
                "redirect_uris" => fields.redirect_uris = Some(values.list(key, value, text)),
                "post_logout_redirect_uris" => fields.post_logout_redirect_uris = Some(values.list(key, value, text)),
                "backchannel_logout_uri" => fields.backchannel_logout_uri = values.scalar(key, value, text),
                "url" => fields.url = values.scalar(key, value, text),
                "level" => fields.level = values.scalar(key, value, parse::integer(1..=3)),
                "fresh" => fields.fresh = values.scalar(key, value, seconds),
                "who" => fields.who = Some(values.list(key, value, text)),
                "send_groups" => fields.send_groups = Some(values.list(key, value, text)),
                "algorithm" => fields.algorithm = values.scalar(key, value, text),
                "scopes" => fields.scopes = Some(values.list(key, value, text)),
                "allowed_scopes" => fields.allowed_scopes = Some(values.list(key, value, text)),
                "claims" => fields.claims = Some(values.list(key, value, text)),
                "refresh_lifetime" => fields.refresh_lifetime = values.scalar(key, value, seconds),
                "radius_clients" => fields.radius_clients = Some(values.list(key, value, text)),
                "radius_groups" => fields.radius_groups = values.scalar(key, value, text),
                "client_id" => client_id = values.scalar(key, value, parse_client_id),
                "client_secret" => {
                    secret = values.scalar(key, value, parse_secret);
                    self.secret_files.push(values.file.path.clone());
                }
                "client_secret_file" => {
                    let found = values.scalar(key, value, read_secret_file);
                    self.secret_files.extend(found.as_ref().map(|(path, _)| path.clone()));
                    secret = found.map(|(_, secret)| secret);
                }
                "public" => fields.public = values.boolean(key, value),
                "allow_http" => fields.allow_http = values.boolean(key, value),
                "require_message_authenticator" => fields.require_message_authenticator = values.boolean(key, value),
                _ => values.error(key, value.span().start, "unknown key; settings belong above the first [[apps]]"),
            }
        }

        let find = |name: &str| table.keys().find(|key| key.get_ref() == name).map(|key| key.span().start);
        let secrets = ["client_secret", "client_secret_file"].into_iter().filter_map(find).count();
        if fields.radius_clients.is_some() && secrets != 1 {
            values.error(KEY, offset, "exactly one of client_secret and client_secret_file is required");
        } else if secrets + usize::from(fields.public == Some(true)) != 1 {
            values.error(KEY, offset, "exactly one of client_secret, client_secret_file and public = true is required");
        }
        if find("client_id").is_none() {
            values.error("apps.client_id", offset, "required");
        }
        if fields.who.is_none() {
            values.error("apps.who", offset, WHO_IS_REQUIRED);
        }
        let Some(client_id) = client_id.filter(|_| values.errors.0.len() == earlier_errors) else { return };

        let is_taken = |new: &Application| {
            let name = new.name.to_lowercase();
            self.applications.iter().any(|other| other.id == new.id || other.name.to_lowercase() == name)
        };

        match fields.create(client_id, Source::ConfigFile, secret.as_ref().map(|secret| secret.expose().as_str())) {
            Ok(application) if is_taken(&application) => {
                values.error(KEY, offset, "an earlier application has the same client_id or name");
            }
            Ok(application) if self.applications.iter().any(|other| share_radius_client(other, &application)) => {
                let offset = find("radius_clients").unwrap_or(offset);
                values.error("apps.radius_clients", offset, "an earlier application has the same address or range");
            }
            Ok(application) => self.applications.push(application),
            Err(field) => {
                let key = format!("{KEY}.{}", field.name());
                let message = format!("missing or invalid. {}", field.expectation());
                values.error(&key, find(field.name()).unwrap_or(offset), message);
            }
        }
    }
}

fn share_radius_client(first: &Application, second: &Application) -> bool {
    let (Some(first), Some(second)) = (first.radius(), second.radius()) else { return false };
    first.clients.iter().any(|client| second.clients.contains(client))
}

/// Parses a text that must not be empty. An empty value is probably a placeholder that was not filled in, so it must
/// not silently select a default.
fn text(text: &str) -> ParseResult<String> {
    if text.trim().is_empty() {
        Err("value is empty; set one or remove the key".to_owned())
    } else {
        Ok(text.to_owned())
    }
}

fn parse_client_id(text: &str) -> ParseResult<String> {
    let id = Application::is_client_id(text).then(|| text.to_owned());
    id.ok_or_else(|| expected("up to 64 letters, digits, dots, dashes and underscores, such as wiki", text))
}

fn parse_secret(text: &str) -> ParseResult<Secret<String>> {
    let secret = (text.trim().chars().count() >= MIN_SECRET_CHARS).then(|| Secret::new(text.trim().to_owned()));
    secret
        .ok_or_else(|| format!("expected at least {MIN_SECRET_CHARS} characters, such as from `openssl rand -hex 32`"))
}

fn read_secret_file(path: &str) -> ParseResult<(PathBuf, Secret<String>)> {
    let text = read_secret(path).map_err(|error| format!("cannot read {path}: {error}"))?;
    Ok((path.into(), parse_secret(text.expose())?))
}
