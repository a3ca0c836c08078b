//! The `redis.*` settings.

use std::path::PathBuf;
use std::time::Duration;

use postern_core::model::Secret;
use postern_identity::settings;
use postern_identity::settings::{Field, ParseResult, expected, optional, setting};
use postern_store::{RedisSettings, without_tls};

use super::parse::{self, duration, integer};

settings! {
    struct RedisSection {
        /// Prefix for Postern's keys in Redis. Give each portal its own prefix if several share one Redis. The keys of
        /// sessions have no prefix.
        prefix: String = setting("redis.prefix", RedisSettings::DEFAULT_PREFIX, parse_prefix),
        /// How long to wait for Redis at startup: 0s to 1h.
        start_wait: Duration = setting("redis.start_wait", "60s", duration(0..=3600, "s")),
        /// Number of Redis replicas that must acknowledge each write within a second, so that a failover cannot lose
        /// it: 0 to 10. By default, writes wait for one replica if Redis has any. After you have removed all
        /// replicas for good, start once with 0.
        wait_replicas: Option<u32> = optional("redis.wait_replicas", integer(0..=10)).allow_integer(),
        /// Set this to `true` if your provider keeps the data of Redis through a crash without an append-only file, or
        /// hides its settings. Postern then no longer asks for `appendonly yes` and `appendfsync always`.
        durable: bool = setting("redis.durable", "false", parse::from_str("true or false")),
        /// PEM file with the CA certificates to trust for Redis, instead of the system's CA certificates.
        ca_file: Option<PathBuf> = optional("redis.ca_file", parse::file),
        /// PEM file with a client certificate and its chain, if Redis requires a client certificate.
        certificate_file: Option<PathBuf> = optional("redis.certificate_file", parse::file),
        /// PEM file with the client certificate's private key.
        key_file: Option<PathBuf> = optional("redis.key_file", parse::file),
    }
}

pub(super) fn section() -> Field<RedisSettings> {
    RedisSection::section().validate(|section, reader| {
        reader.require_with("redis.key_file", "redis.certificate_file");
        reader.require_with("redis.certificate_file", "redis.key_file");
        if reader.text("redis.url").and_then(without_tls).is_none() {
            for name in ["redis.ca_file", "redis.certificate_file"] {
                if reader.is_set(name) {
                    reader.error(name, "needs TLS; use a redis.url that starts with rediss");
                }
            }
        } else if !reader.is_set("redis.ca_file") && !parse::has_system_roots() {
            reader.error("redis.url", format!("{}, or set redis.ca_file", parse::NO_SYSTEM_ROOTS));
        }

        let RedisSection { prefix, start_wait, wait_replicas, durable, ca_file, certificate_file, key_file } = section;
        Some(RedisSettings { prefix, start_wait, wait_replicas, durable, ca_file, certificate_file, key_file })
    })
}

pub(super) fn parse_url(text: &str) -> ParseResult<Secret<String>> {
    // The query options may contain an `@`, which must not be mistaken for the end of the credentials.
    let start_of_options = text.find("?sentinel").or_else(|| text.find("?node=")).unwrap_or(text.len());
    let (server, options) = text.split_at(start_of_options);
    parse::check_url_credentials(&format!("{server}{}", options.replace('@', "%40")))?;

    let url = without_tls(text).unwrap_or_else(|| text.to_owned());
    let (scheme, _) = url.split_once("://").unwrap_or_default();
    if matches!(scheme, "redis" | "redis-sentinel" | "redis-cluster") && fred::prelude::Config::from_url(&url).is_ok() {
        return Ok(Secret::new(text.to_owned()));
    }
    // Do not pass on the library's own error, because it may quote the password.
    Err("expected redis://host:6379, redis-cluster://host:6379 or \
         redis-sentinel://host:26379?sentinelServiceName=mymaster, with rediss for TLS"
        .to_owned())
}

/// Parses `redis.prefix`. Braces are rejected, because in a Redis cluster they would change which hash slot a key
/// belongs to.
fn parse_prefix(text: &str) -> ParseResult<String> {
    let has_valid_chars = text.bytes().all(|byte| byte.is_ascii_graphic() && !b"{}".contains(&byte));
    if !has_valid_chars || text.len() > 64 || !text.ends_with(':') {
        return Err(expected("up to 64 ASCII characters without braces, ending in a colon, such as postern:", text));
    }
    Ok(text.to_owned())
}
