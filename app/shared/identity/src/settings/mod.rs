//! The settings that services and pages read, and the [`settings!`](crate::settings!) macro that declares them. The
//! server declares its own settings with the same macro, and reads both sets from the configuration file, the
//! environment and command-line flags.

mod error;
mod features;
pub mod parse;
mod schema;
mod session;

use std::net::SocketAddr;
use std::time::Duration;

use postern_core::model::TimeZone;
use postern_core::rules::{AllowListEntry, Features, SessionTimeouts, SignUp};

pub use error::{ConfigErrors, ParseResult, Source, expected};
pub use features::open_sign_up_by_default;
pub use schema::{Field, RawValues, Reader, Secrecy, Setting, VARIABLE_PREFIX, computed, list, optional, setting};
pub use session::max_lifetime as max_session_lifetime;

use crate::branding::Branding;
use parse::{NEVER, days, days_or_never, integer, integer_or_auto, zero_disables};

crate::settings! {
    /// The settings of a portal. The doc comment of a setting is its help text. The server derives the `computed` fields
    /// from its own settings.
    #[derive(Clone, Debug)]
    pub struct Settings {
        /// `scheme://host[:port]`, for links in emails.
        pub origin: String = computed(|_| "http://localhost:3000".to_owned()),
        /// Where the server listens, for the proxy configuration that the console shows.
        pub listen_address: SocketAddr = computed(|_| SocketAddr::from(([127, 0, 0, 1], 3000))),
        /// Where the server listens for RADIUS, if it does.
        pub radius_address: Option<SocketAddr> = computed(|_| None::<SocketAddr>),
        /// Whether the server listens for HTTPS, without a reverse proxy in front of it.
        pub terminates_tls: bool = computed(|_| false),
        /// Whether `trusted_proxies` is empty, in which case forward auth refuses every request.
        pub lacks_trusted_proxy: bool = computed(|_| false),
        /// Whether this build has single sign-on, the directory and the console.
        pub has_organisation: bool = computed(|_| true),
        /// Whether emails go to the demo outbox instead of a mail server.
        pub is_demo: bool = computed(|_| false),
        /// Whether emails are held for the command line to read, because there is no mail server.
        pub holds_emails: bool = computed(|_| false),
        /// Whether the store is Redis. After a Redis failover, an instance may still be connected to the old primary,
        /// whose data is outdated.
        pub is_store_shared: bool = computed(|_| false),
        /// The operator's logo and accent colour.
        pub branding: Branding = computed(|_| Branding::default()),
        /// Name shown on pages, in emails and in authenticator apps.
        pub name: String = setting("portal.name", "Postern", parse::name(64)),
        /// Time zone of pages, emails, and start and end dates: an IANA name such as `Europe/Berlin`.
        pub time_zone: TimeZone =
            setting("portal.time_zone", "UTC", parse::from_str("an IANA time zone such as Europe/Berlin")),
        /// Support contact, shown verbatim to users who need help.
        pub support: Option<String> = optional("support.contact", parse::line),
        /// Who can create an account: `open`, `closed`, or a list of email addresses and domains. Anybody else needs an
        /// invitation, for example from `postern accounts invite`. In a demo, or on a portal that only this machine can
        /// reach, the default is `open`.
        pub sign_up: SignUp = setting("sign_up", "closed", parse::sign_up).allow_array(),
        /// Who can use each optional feature.
        pub features: Features = features::section(),
        /// Your organisation's email domains, in addition to those in `sign_up`. People with an address at these
        /// domains get a user name that is derived from their address. Everybody else gets a random user name, unless
        /// an administrator chooses one.
        pub domains: Vec<AllowListEntry> = list("accounts.domains", parse::email_domain),
        /// Whether people may change their own email address. The default is true if sign-up is open, and false
        /// otherwise.
        pub allow_address_change: bool = features::by_sign_up::<true>("accounts.allow_address_change"),
        /// Whether people may delete their own account. The default is true if sign-up is open, and false otherwise.
        pub allow_deletion: bool = features::by_sign_up::<true>("accounts.allow_deletion"),
        /// Whether an account must add a second factor before it can do anything else. The store keeps the default
        /// from the portal's first start: true, unless sign-up was open. In a demo, the default is false.
        pub require_second_factor: bool = features::by_sign_up::<false>("require_second_factor"),
        /// Whether `require_second_factor` is not set, so that the store's default applies.
        pub is_second_factor_unset: bool = computed(|reader| !reader.is_set("require_second_factor")),
        /// When signed-in sessions end.
        pub session_timeouts: SessionTimeouts = session::section(),
        /// Retention period of account activity: 1d to 3650d.
        pub activity_retention: Duration = setting("accounts.activity_retention", "90d", days(1..=3650)),
        /// Time after which an unused account is deleted: 1d to 3650d, or `never`.
        pub delete_unused_after: Option<Duration> = setting("accounts.delete_unused_after", NEVER, days_or_never(3650)),
        /// Retention period of the audit log: 1d to 3650d.
        pub audit_retention: Duration = setting("audit.retention", "400d", days(1..=3650)),
        /// Size of the audit log at which its oldest events are dropped, in bytes: 64 KiB to 1 TiB. With `auto`, the
        /// limit is a fifth of the disk space that the embedded store has, or half of the `maxmemory` of Redis, but at
        /// least 256 MiB.
        pub audit_max_bytes: Option<u64> = setting("audit.max_bytes", "auto", integer_or_auto(1 << 16..=1 << 40)).allow_integer(),
        /// How many emails can be requested from one network in an hour: 1 to 10000. An IPv6 /48 may request ten times
        /// as many. Each MFA API key is counted separately, and its limit is this number or 150, whichever is higher.
        pub emails_per_network: u32 = setting("limits.emails_per_network", "20", integer(1..=10_000)),
        /// How many emails can be requested in an hour: up to 1000000, or 0 for no limit. The limit does not
        /// apply to notifications, or to codes for browsers that have signed in before. Bulk emails, such as
        /// invitations, are counted separately, and their limit is half of this number.
        pub emails_per_hour: Option<u32> =
            setting("limits.emails_per_hour", "10000", zero_disables(integer(0..=1_000_000))),
    }
}

impl Settings {
    /// Returns the organisation's email domains.
    pub fn own_domains(&self) -> impl Iterator<Item = &AllowListEntry> {
        self.sign_up.domains().chain(&self.domains)
    }
}

impl Default for Settings {
    /// Returns the defaults of a portal that only this machine can reach.
    fn default() -> Self {
        let mut reader = Reader::default();
        open_sign_up_by_default(&mut reader);
        Self::section().read(&mut reader).expect("defaults are valid")
    }
}
