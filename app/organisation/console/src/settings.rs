//! `/admin/settings`: the settings in effect, the state of the store and the mail server, and a test email.

use itertools::Itertools;
use postern_core::port::{MailServer, StoreStatus};
use postern_core::rules::{AllowListEntry, Availability, SignUp};
use postern_identity::i18n::time;
use postern_identity::settings::Settings;
use postern_management::MailStatus;

use super::email::{can_send_test, server_reply, test_email_section};
use super::health::Health;
use crate::directory;
use crate::prelude::*;

const PAGE: Page = paths::SETTINGS;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, frame: Frame, me: Option<SignedIn>) -> UiResult {
    let process = &frame.process;
    let health = Health::load(&admin, process.as_ref()).await?;
    let own_address = me.map(|me| me.state.address()).transpose()?.flatten();
    let own_address = own_address.map_or_default(|address| address.to_string());
    let has_backups = process.backup_status().await.is_some();
    let store = process.store_status().await;
    let view = view(frame, admin.overview().settings(), &health, &store, &own_address, has_backups);
    Ok(page_reply(t!("console-settings"), view))
}

pub fn view(
    frame: Frame,
    settings: &Settings,
    health: &Health,
    store: &StoreStatus,
    own_address: &str,
    has_backups: bool,
) -> AnyView {
    let panels = vec![
        panel(t!("console-settings-portal"), portal(settings)),
        panel(t!("console-settings-email"), email(settings, health.mail_server.as_ref())),
        panel(t!("console-settings-accounts"), accounts(settings)),
        panel(t!("console-settings-sign-in"), sign_in(settings)),
        panel(t!("console-settings-history"), history(settings)),
        panel(t!("console-settings-features"), features(settings)),
    ];

    let test = can_send_test(&frame).then(|| test_email_section(own_address));
    let backups = (!has_backups).then(backups_section);
    let directory = (!frame.has_directory).then(directory::not_connected_section);
    let side = (mail_section(health, frame.now), test, store_section(health, store), backups, directory).into_any();
    let lede = t!("console-settings-intro").into_any();

    view! {
        <ConsolePage frame title=t!("console-settings") lede>
            <Columns side>{panels}</Columns>
        </ConsolePage>
    }
    .into_any()
}

fn mail_section(health: &Health, now: Timestamp) -> AnyView {
    let MailStatus { last_sent_at, tested_at } = health.mail;
    let status = match health.mail_server {
        Some(_) => health.mail_status(),
        None if holds_emails() => {
            view! { <Status icon=IconName::Mail text=t!("console-email-held", "server") /> }.into_any()
        }
        None => view! { <Status icon=IconName::Mail text=t!("console-settings-demo-mail") /> }.into_any(),
    };
    let failure = health.mail_failure.clone().map(server_reply);

    let last_sent_at = last_sent_at.filter(|_| !holds_emails());
    let times = [(t!("console-settings-last-sent"), last_sent_at), (t!("console-settings-last-test"), tested_at)];
    let times =
        times.into_iter().filter_map(|(name, at)| at.map(|at| view! { <Fact name><RelativeTime at now /></Fact> }));
    let times: Vec<_> = times.collect();
    let times = (!times.is_empty()).then(|| view! { <Facts>{times}</Facts> });

    view! {
        <Section title=t!("console-settings-mail-server")>
            <p>{status}</p>
            {failure}
            {times}
        </Section>
    }
    .into_any()
}

fn store_section(health: &Health, store: &StoreStatus) -> AnyView {
    let status = health.store_status();
    let kind = if store.is_shared { "Redis".to_owned() } else { t!("console-settings-embedded-store") };
    let version = store.version.clone();
    view! {
        <Section title=t!("console-health-storage")>
            <p>{status}</p>
            <p class="quiet">{kind}" "{version}</p>
        </Section>
    }
    .into_any()
}

/// Says how to schedule backups. The checklist of the overview links to it.
fn backups_section() -> AnyView {
    view! {
        <Section title=t!("console-step-backups")><p id="backups">{t!("console-settings-no-backups")}</p></Section>
    }
    .into_any()
}

/// A setting's name in the configuration, its label and its value.
type Row = (&'static str, String, String);

fn panel(title: String, rows: Vec<Row>) -> AnyView {
    let row = |(name, label, value): Row| {
        view! { <div><dt>{label}</dt><dd>{value}</dd><dd>{verbatim(name)}</dd></div> }
    };
    let rows = rows.into_iter().map(row).collect_view();
    view! { <Panel title><dl class="setting-list">{rows}</dl></Panel> }.into_any()
}

fn portal(settings: &Settings) -> Vec<Row> {
    vec![
        ("portal.name", t!("console-settings-portal", "name"), settings.name.clone()),
        ("public_origin", t!("console-settings-portal", "origin"), settings.origin.clone()),
        ("portal.time_zone", t!("console-settings-portal", "time-zone"), settings.time_zone.to_string()),
        ("support.contact", t!("console-settings-portal", "support"), settings.support.clone().unwrap_or_else(not_set)),
    ]
}

fn email(settings: &Settings, server: Option<&MailServer>) -> Vec<Row> {
    let per_hour = |count: u32| t!("console-settings-email", "per-hour", count = i18n::number(count));
    let limit = settings.emails_per_hour.map_or_else(|| t!("console-settings-email", "no-limit"), per_hour);
    vec![
        ("smtp.url", t!("console-settings-mail-server"), server.map_or_else(not_set, |it| it.address.clone())),
        ("mail.from", t!("console-settings-email", "sender"), server.map_or_else(not_set, |it| it.sender.clone())),
        ("limits.emails_per_hour", t!("console-settings-email", "limit"), limit),
        (
            "limits.emails_per_network",
            t!("console-settings-email", "network-limit"),
            per_hour(settings.emails_per_network),
        ),
    ]
}

fn accounts(settings: &Settings) -> Vec<Row> {
    let sign_up = match &settings.sign_up {
        SignUp::Open => t!("console-settings-accounts", "open"),
        SignUp::Closed => t!("console-settings-accounts", "closed"),
        SignUp::Listed(entries) => t!("console-settings-accounts", "listed", list = allow_list(entries)),
    };
    let domains = if settings.domains.is_empty() { not_set() } else { allow_list(&settings.domains) };
    let unused = settings.delete_unused_after.map_or_else(|| t!("console-never"), time::period);
    vec![
        ("sign_up", t!("console-settings-accounts", "sign-up"), sign_up),
        ("accounts.domains", t!("console-settings-accounts", "domains"), domains),
        (
            "accounts.allow_address_change",
            t!("console-settings-accounts", "address-change"),
            yes_or_no(settings.allow_address_change),
        ),
        ("accounts.allow_deletion", t!("console-settings-accounts", "deletion"), yes_or_no(settings.allow_deletion)),
        ("accounts.delete_unused_after", t!("console-settings-accounts", "unused"), unused),
    ]
}

fn sign_in(settings: &Settings) -> Vec<Row> {
    let timeouts = settings.session_timeouts;
    let stay = timeouts.stay.map_or_else(|| t!("console-settings-features", "off"), time::period);
    vec![
        (
            "require_second_factor",
            t!("console-settings-sign-in", "second-factor"),
            yes_or_no(settings.require_second_factor),
        ),
        ("session.idle_timeout", t!("console-settings-sign-in", "idle"), time::period(timeouts.idle)),
        ("session.max_lifetime", t!("console-settings-sign-in", "lifetime"), time::period(timeouts.max_lifetime)),
        ("session.trust_browser_for", t!("console-settings-sign-in", "stay"), stay),
    ]
}

fn history(settings: &Settings) -> Vec<Row> {
    const MIB: u64 = 1 << 20;
    let size = match settings.audit_max_bytes {
        None => t!("console-settings-history", "automatic"),
        Some(bytes) if bytes.is_multiple_of(MIB) => {
            t!("console-settings-history", "mebibytes", count = i18n::number(bytes / MIB))
        }
        Some(bytes) => t!("console-settings-history", "bytes", count = i18n::number(bytes)),
    };
    vec![
        (
            "accounts.activity_retention",
            t!("console-settings-history", "activity"),
            time::period(settings.activity_retention),
        ),
        ("audit.retention", t!("console-audit-log"), time::period(settings.audit_retention)),
        ("audit.max_bytes", t!("console-settings-history", "audit-size"), size),
    ]
}

fn features(Settings { features, .. }: &Settings) -> Vec<Row> {
    let who = |availability| match availability {
        Availability::Off => t!("console-settings-features", "off"),
        Availability::Accounts => t!("console-settings-features", "accounts"),
        Availability::Everyone => t!("console-settings-features", "everyone"),
    };
    vec![
        ("features.walkthrough", t!("console-settings-features", "walkthrough"), who(features.walkthrough)),
        ("features.vault", t!("console-settings-features", "vault"), who(features.vault)),
        ("features.quorum", t!("console-settings-features", "quorum"), who(features.quorum)),
        ("features.mfa_api", t!("console-settings-features", "mfa-api"), who(features.mfa_api)),
    ]
}

fn allow_list(entries: &[AllowListEntry]) -> String {
    let text = |entry: &AllowListEntry| match entry {
        AllowListEntry::Address(address) => address.clone(),
        AllowListEntry::Domain(domain) => format!("@{domain}"),
    };
    entries.iter().map(text).join(", ")
}

fn not_set() -> String {
    t!("console-settings-not-set")
}

fn yes_or_no(value: bool) -> String {
    if value { t!("console-settings-yes") } else { t!("console-settings-no") }
}
