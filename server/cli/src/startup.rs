//! What `postern serve` and `postern demo` tell the operator when they start.

use std::iter;
use std::net::{IpAddr, SocketAddr, UdpSocket};

use data_encoding::HEXLOWER;
use postern_config::{Config, Mail, SharedDemo};
use postern_core::model::Secret;
use postern_core::port::Entropy;
use qrcode::render::unicode::Dense1x2;
use qrcode::{EcLevel, QrCode};
use url::Url;

use crate::launch;

/// Returns the kind and the location of the store, without credentials.
fn describe_store(config: &Config) -> String {
    match config.redis_url.as_ref().map(|url| Url::parse(url.expose())) {
        None => format!("embedded, in {}", config.data_dir.display()),
        Some(Ok(url)) => format!("Redis at {}", &url[url::Position::BeforeHost..url::Position::AfterPort]),
        Some(Err(_)) => "Redis".to_owned(),
    }
}

/// Logs that the store is empty, and where it is. For a public portal this is a warning, because the cause may be a
/// volume that was not mounted, and not a first start.
pub fn announce_empty_store(config: &Config) {
    let store = describe_store(config);
    if config.is_demo() || config.public_origin.is_loopback() {
        tracing::info!(store, "the store is empty: starting a new portal");
    } else {
        tracing::warn!(
            store,
            "the store is empty: starting a new portal. This is normal at the first start; otherwise check data_dir, \
             its volume and redis.url"
        );
    }
}

/// Returns a token of 128 random bits.
pub(super) fn new_demo_token(entropy: &dyn Entropy) -> Secret<String> {
    HEXLOWER.encode(&entropy.id::<[u8; 16]>()).into()
}

/// Returns the text that is printed at startup: the URL to open, the store in use and where emails go. It contains no
/// credentials, except for the token of a shared demo. `address` is the address that the portal is listening on.
pub fn startup_summary(config: &Config, address: SocketAddr, is_terminal: bool) -> String {
    let store = describe_store(config);
    let emails = match &config.mail {
        Mail::Demo => "not sent (demo): see the outbox, which the banner links to".to_owned(),
        Mail::Held => format!("held: read them with `{}`", launch::command("mail show ADDRESS")),
        Mail::Smtp(settings) => format!("sent through {}:{}", settings.server.host, settings.server.port),
    };
    let summary = |link: &str| {
        format!(
            "\nPostern is ready. Press Ctrl+C to stop it.\n\n  Open:    {link}\n  Store:   {store}\n  Emails:  {emails}\n"
        )
    };
    let Some(demo) = &config.shared_demo else {
        let advice = if config.is_demo() { phone_advice(address.port()) } else { String::new() };
        return format!("{}{advice}", summary(config.public_origin.as_str()));
    };

    let links: Vec<_> = origins(demo, address).iter().map(|origin| demo.link(origin)).collect();
    let code = links.last().filter(|_| is_terminal).and_then(|link| qr_code(link)).unwrap_or_default();
    let summary = summary(&links.join("\n  Network: "));
    format!("{code}{summary}\nAnybody who has the link can administer this demo. It works until Postern stops.\n")
}

/// Returns the line of the startup text that explains how to open a local demo on a phone.
fn phone_advice(port: u16) -> String {
    let demo = launch::command_without(&["--address", "--public-origin"], "demo");
    format!("  Phone:   for a QR code, restart with `{demo} --address 0.0.0.0:{port}`\n")
}

/// Returns the origins at which browsers can open a shared demo. The last one is the most likely to work from another
/// device.
fn origins(demo: &SharedDemo, address: SocketAddr) -> Vec<String> {
    let localhost = format!("http://localhost:{}", address.port());
    let at = |ip| format!("http://{}", SocketAddr::new(ip, address.port()));
    match (&demo.origin, address.ip()) {
        (Some(origin), _) => vec![origin.to_string()],
        (None, ip) if ip.is_unspecified() => iter::once(localhost).chain(network_address().map(at)).collect(),
        (None, ip) if ip.is_loopback() => vec![localhost],
        (None, ip) => vec![at(ip)],
    }
}

/// Returns this machine's IP address on the network. It finds the address by connecting a UDP socket, which selects a
/// route but sends nothing.
fn network_address() -> Option<IpAddr> {
    let socket = UdpSocket::bind("0.0.0.0:0").ok()?;
    socket.connect("192.0.2.1:9").ok()?;
    Some(socket.local_addr().ok()?.ip())
}

/// Draws a QR code in black on white, whatever the colours of the terminal.
pub(crate) fn qr_code(text: &str) -> Option<String> {
    const BLACK_ON_WHITE: &str = "\x1b[38;5;16;48;5;231m";
    const RESET: &str = "\x1b[0m";

    let picture = QrCode::with_error_correction_level(text, EcLevel::L).ok()?.render::<Dense1x2>().build();
    let rows: Vec<_> = picture.lines().map(|row| format!("  {BLACK_ON_WHITE}{row}{RESET}")).collect();
    Some(format!("\n{}\n", rows.join("\n")))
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
        let summary = startup_summary(&config, config.address, true);

        assert!(summary.contains("Redis at db:26379\n") && summary.contains("through localhost:2525\n"), "{summary}");
        assert!(!summary.contains("hunter2") && !summary.contains("Phone:"), "{summary}");
    }

    #[test]
    fn local_demo_names_the_command_for_a_phone() {
        let config = Config::load(&ConfigSources::default()).expect("valid settings");
        let summary = startup_summary(&config, config.address, true);
        assert!(summary.contains("`postern demo --address 0.0.0.0:3000`"), "{summary}");
    }

    #[test]
    fn shared_demo_prints_its_link_and_in_a_terminal_a_qr_code() {
        for (name, value, origin) in [
            ("address", "192.0.2.7:3000", "http://192.0.2.7:3000"),
            ("address", "[2001:db8::7]:3000", "http://[2001:db8::7]:3000"),
            ("public_origin", "http://192.0.2.7:8080", "http://192.0.2.7:8080"),
            ("public_origin", "https://tunnel.example.org", "https://tunnel.example.org"),
        ] {
            let flags = vec![(name, value.to_owned())];
            let sources =
                ConfigSources { flags, demo_token: Some("abc".to_owned().into()), ..ConfigSources::default() };
            let config = Config::load(&sources).expect("valid settings");
            let link = format!("{origin}/#ticket=abc");

            let plain = startup_summary(&config, config.address, false);
            assert!(plain.contains(&format!("Open:    {link}\n")), "{plain}");
            assert_eq!(startup_summary(&config, config.address, true), qr_code(&link).expect("a code") + &plain);
        }
    }
}
