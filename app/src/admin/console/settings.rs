//! `/admin/settings`: the settings in effect, the state of the store and the mail server, and a test email.

use std::sync::Arc;

use postern_core::model::{Permission, Timestamp};
use postern_core::rules::features::Availability;
use postern_core::rules::sign_up::{AllowListEntry, SignUp};

use super::components::{Columns, ConsolePage, Panel, SCRIPTS, Section, Status};
use super::email::{server_reply, test_email_section};
use super::{Frame, load};
use crate::admin::status_api::{MailServer, Process, StoreStatus};
use crate::admin::{AdminService, MailStatus, Result};
use crate::i18n::{self, time};
use crate::settings::Settings;
use crate::ui::prelude::*;
use crate::users::address_of;

const PAGE: Page = Page::AdminSettings;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_page))
}

/// The store and the mail server, as this instance sees them.
struct Health {
    store: StoreStatus,
    mail_server: Option<MailServer>,
    mail_failure: Option<String>,
    mail: MailStatus,
}

async fn load_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    let (request, process) = context::<Arc<dyn Process>>()?;
    let health = Health {
        mail: admin.mail_status().await?,
        store: process.store_status().await,
        mail_server: process.mail_server(),
        mail_failure: process.mail_failure(),
    };
    let own_address = if request.context.is_signed_in() { address_of(request.state().await?.user())? } else { None };
    let own_address = own_address.map(|address| address.to_string()).unwrap_or_default();
    Ok(Reply::page(t!("console-settings"), SCRIPTS, view(frame, &admin.backend.settings, health, &own_address)))
}

fn view(frame: Frame, settings: &Settings, health: Health, own_address: &str) -> AnyView {
    let panels = vec![
        panel(t!("console-settings-portal"), portal(settings)),
        panel(t!("console-settings-email"), email(settings, health.mail_server.as_ref())),
        panel(t!("console-settings-accounts"), accounts(settings)),
        panel(t!("console-settings-sign-in"), sign_in(settings)),
        panel(t!("console-settings-history"), history(settings)),
        panel(t!("console-settings-features"), features(settings)),
    ];
    let test = frame.has(Permission::SupportAccounts).then(|| test_email_section(&frame, own_address));
    let side = (mail_section(&health, frame.now), test, store_section(health.store)).into_any();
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
    let (tone, icon, text) = match (&health.mail_server, &health.mail_failure, last_sent_at) {
        (None, ..) => (Tone::Neutral, IconName::Mail, t!("console-settings-mail-state", "demo")),
        (_, Some(_), _) => (Tone::Negative, IconName::Warning, t!("console-settings-mail-state", "failing")),
        (_, None, Some(_)) => (Tone::Positive, IconName::Check, t!("console-settings-working")),
        (_, None, None) => (Tone::Neutral, IconName::Mail, t!("console-settings-mail-state")),
    };
    let failure = health.mail_failure.clone().map(server_reply);
    let times = [(t!("console-settings-last-sent"), last_sent_at), (t!("console-settings-last-test"), tested_at)];
    let times =
        times.into_iter().filter_map(|(name, at)| at.map(|at| view! { <Fact name><RelativeTime at now /></Fact> }));
    let times: Vec<_> = times.collect();
    let times = (!times.is_empty()).then(|| view! { <Facts>{times}</Facts> });
    view! {
        <Section title=t!("console-settings-mail-server")>
            <p><Status tone icon text /></p>
            {failure}
            {times}
        </Section>
    }
    .into_any()
}

fn store_section(StoreStatus { is_shared, version, is_up }: StoreStatus) -> AnyView {
    let (tone, icon, text) = if is_up {
        (Tone::Positive, IconName::Check, t!("console-settings-working"))
    } else {
        (Tone::Negative, IconName::Warning, t!("console-settings-store", "down"))
    };
    let kind = if is_shared { "Redis".to_owned() } else { t!("console-settings-store", "embedded") };
    view! {
        <Section title=t!("console-settings-store")>
            <p><Status tone icon text /></p>
            <p class="quiet">{kind}" "{version}</p>
        </Section>
    }
    .into_any()
}

/// A setting's name in the configuration, its label and its value.
type Row = (&'static str, String, String);

fn panel(title: String, rows: Vec<Row>) -> AnyView {
    let row = |(name, label, value): Row| {
        view! { <div><dt>{label}</dt><dd>{value}</dd><dd><code dir="ltr" data-as-is="">{name}</code></dd></div> }
    };
    let rows = rows.into_iter().map(row).collect_view();
    view! { <Panel title><dl class="setting-list">{rows}</dl></Panel> }.into_any()
}

fn portal(settings: &Settings) -> Vec<Row> {
    vec![
        ("portal.name", t!("console-settings-portal", "name"), settings.name.clone()),
        ("public_origin", t!("console-settings-portal", "origin"), settings.origin.clone()),
        ("support.contact", t!("console-settings-portal", "support"), settings.support.clone().unwrap_or_else(not_set)),
    ]
}

fn email(settings: &Settings, server: Option<&MailServer>) -> Vec<Row> {
    let per_hour = |count: u32| t!("console-settings-email", "per-hour", count = number(count.into()));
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
    let unused = settings.unused_account_ttl.map_or_else(|| t!("console-never"), time::timeout);
    vec![
        ("sign_up", t!("console-settings-accounts", "sign-up"), sign_up),
        ("accounts.domains", t!("console-settings-accounts", "domains"), domains),
        (
            "accounts.allow_address_change",
            t!("console-settings-accounts", "address-change"),
            yes_or_no(settings.allow_address_change),
        ),
        ("accounts.allow_deletion", t!("console-settings-accounts", "deletion"), yes_or_no(settings.allow_deletion)),
        ("unused_days", t!("console-settings-accounts", "unused"), unused),
    ]
}

fn sign_in(settings: &Settings) -> Vec<Row> {
    let timeouts = settings.session_timeouts;
    let trust = settings.browser_trust.map_or_else(|| t!("console-settings-features", "off"), time::timeout);
    vec![
        (
            "require_second_factor",
            t!("console-settings-sign-in", "second-factor"),
            yes_or_no(settings.require_second_factor),
        ),
        ("session.idle_timeout", t!("console-settings-sign-in", "idle"), time::timeout(timeouts.idle)),
        ("session.max_lifetime", t!("console-settings-sign-in", "lifetime"), time::timeout(timeouts.max_lifetime)),
        ("trusted_browser_days", t!("console-settings-sign-in", "trust"), trust),
    ]
}

fn history(settings: &Settings) -> Vec<Row> {
    const MIB: u64 = 1 << 20;
    let size = match settings.audit_max_bytes {
        bytes if bytes.is_multiple_of(MIB) => t!("console-settings-history", "mebibytes", count = number(bytes / MIB)),
        bytes => t!("console-settings-history", "bytes", count = number(bytes)),
    };
    vec![
        ("activity_days", t!("console-settings-history", "activity"), time::timeout(settings.activity_retention)),
        ("audit.retention", t!("console-audit-log"), time::timeout(settings.audit_retention)),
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
        ("features.clients", t!("console-settings-features", "clients"), who(features.clients)),
    ]
}

fn allow_list(entries: &[AllowListEntry]) -> String {
    let text = |entry: &AllowListEntry| match entry {
        AllowListEntry::Address(address) => address.clone(),
        AllowListEntry::Domain(domain) => format!("@{domain}"),
    };
    entries.iter().map(text).collect::<Vec<_>>().join(", ")
}

fn number(value: u64) -> String {
    usize::try_from(value).map_or_else(|_| value.to_string(), i18n::number)
}

fn not_set() -> String {
    t!("console-settings-not-set")
}

fn yes_or_no(value: bool) -> String {
    if value { t!("console-settings-yes") } else { t!("console-settings-no") }
}

#[cfg(test)]
pub fn samples(samples: &mut crate::ui::samples::Samples, frame: &Frame) {
    let server = MailServer { address: "mail.example.org:465".to_owned(), sender: "mfa@example.org".to_owned() };
    let failure = "mail server mail.example.org:465 (smtp.url) timed out after 20 s".to_owned();
    let earlier = Some(frame.now - std::time::Duration::from_mins(4));
    for (name, mail_server, mail_failure) in
        [("", Some(server.clone()), None), ("-mail-down", Some(server), Some(failure)), ("-demo", None, None)]
    {
        let store = StoreStatus { is_shared: true, version: Some("7.0.15".to_owned()), is_up: true };
        let mail = MailStatus { last_sent_at: earlier, tested_at: earlier };
        let health = Health { store, mail_server, mail_failure, mail };
        let frame = frame.clone();
        samples.add(format!("admin-settings{name}"), PAGE, || {
            view(frame, &Settings::default(), health, "ada@example.org")
        });
    }
}
