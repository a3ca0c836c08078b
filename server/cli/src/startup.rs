//! What `postern serve` tells the operator when it starts.

use postern_config::{Config, Mail};
use url::Url;

/// Returns the kind and the location of the store, without credentials.
pub fn describe_store(config: &Config) -> String {
    match config.redis_url.as_ref().map(|url| Url::parse(url.expose())) {
        None => format!("embedded, in {}", config.data_dir.display()),
        Some(Ok(url)) => format!("Redis at {}", &url[url::Position::BeforeHost..url::Position::AfterPort]),
        Some(Err(_)) => "Redis".to_owned(),
    }
}

/// Returns the URL to open, the store in use and where emails go. Contains no credentials.
pub fn startup_summary(config: &Config) -> String {
    let origin = &config.public_origin;
    let store = describe_store(config);
    let emails = match &config.mail {
        Mail::Demo => format!("not sent (demo): see {origin}/outbox, or this terminal for API keys and invitations"),
        Mail::Smtp(settings) => format!("sent through {}:{}", settings.server.host, settings.server.port),
    };
    format!(
        "\nPostern is ready. Press Ctrl+C to stop it.\n\n  Open:    {origin}\n  Store:   {store}\n  Emails:  {emails}\n"
    )
}

#[cfg(test)]
mod tests {
    use postern_config::ConfigSources;

    use super::*;

    #[test]
    fn startup_summary_names_servers_without_credentials() {
        let variables = [
            (
                "POSTERN_REDIS_URL",
                "redis-sentinel://user:hunter2@db:26379?sentinelServiceName=a&sentinelPassword=hunter2",
            ),
            ("POSTERN_SMTP_URL", "smtp://user:hunter2@localhost:2525"),
            ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ];
        let variables = variables.map(|(name, value)| (name.to_owned(), value.to_owned())).to_vec();
        let config = Config::load(&ConfigSources { variables, ..ConfigSources::default() }).expect("valid settings");
        let summary = startup_summary(&config);
        assert!(summary.contains("Redis at db:26379\n") && summary.contains("through localhost:2525\n"), "{summary}");
        assert!(!summary.contains("hunter2"), "{summary}");
    }
}
