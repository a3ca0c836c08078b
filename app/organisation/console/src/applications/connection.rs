//! Shows the values that an admin has to enter in an application, or in its reverse proxy, to connect it to Postern.

use std::time::Duration;

use itertools::Itertools;
use postern_applications::{RemoteUser, Scope};
use postern_management::{
    ApplicationProfile, ApplicationView, ConnectionKind, ConnectionSettings, PortalAddress, RefusalView,
};
use postern_sso::oidc::path;
use strum::IntoEnumIterator as _;

use super::page::{Tab, can_change, replace_secret_button, warnings};
use super::proxies::{Proxy, ProxyFile};
use super::radius;
use super::recipe::AppliedRecipe;
use crate::prelude::*;

/// For how long after its last request an application counts as connected.
const CONNECTED_FOR: Duration = Duration::from_hours(7 * 24);

/// Renders the connection panel in the side column of an application's overview. It shows the main values for
/// connecting the application, such as the issuer and the client ID.
pub fn connection_panel(frame: &Frame, profile: &ApplicationProfile, settings: &ConnectionSettings) -> AnyView {
    let application = &profile.application;
    let content = match application.connection {
        ConnectionKind::OpenId => {
            (client_values(&settings.issuer, &application.id), secret(frame, application)).into_any()
        }
        ConnectionKind::ReverseProxy => (proxy_values(application, settings), proxy_links(&application.id)).into_any(),
        ConnectionKind::Radius => radius_values(frame, application, settings),
        ConnectionKind::SharedAccount => totp_secret(frame, application),
    };
    values_panel(frame, profile, t!("console-app-connection"), content)
}

/// Renders the Connection tab. `groups` is the rendered panel of the groups that the application receives.
pub fn connection_tab(
    frame: &Frame,
    profile: &ApplicationProfile,
    settings: &ConnectionSettings,
    proxy: Proxy,
    groups: AnyView,
) -> AnyView {
    let application = &profile.application;
    let content = match application.connection {
        ConnectionKind::OpenId => openid_tab(frame, profile, settings, groups),
        ConnectionKind::ReverseProxy => {
            let hosts = application.settings.hosts.as_deref().unwrap_or_default();
            proxy_tab(frame, profile, settings, proxy, proxy.files(&settings.address, hosts), groups)
        }
        ConnectionKind::Radius => radius_tab(frame, profile, settings, groups),
        ConnectionKind::SharedAccount => {
            let items = vec![
                t!("console-shared-account-facts", "tile"),
                t!("console-shared-account-facts", "recovery"),
                t!("console-shared-account-facts", "password"),
            ];
            let side =
                view! { <Panel title=t!("console-shared-account-facts") is_padded=true><Bullets items /></Panel> };
            let panel = connection_panel(frame, profile, settings);
            view! { <Columns side=side.into_any()>{panel}</Columns> }.into_any()
        }
    };
    (warnings(frame, application), content).into_any()
}

/// Renders `values` under a header that says whether the connection works.
fn values_panel(frame: &Frame, profile: &ApplicationProfile, title: String, values: AnyView) -> AnyView {
    // A shared account never talks to Postern.
    let actions = (profile.application.connection != ConnectionKind::SharedAccount)
        .then(|| status(profile, frame.now))
        .into_any();
    view! { <Panel title actions is_padded=true>{values}</Panel> }.into_any()
}

fn status(profile: &ApplicationProfile, now: Timestamp) -> AnyView {
    let last_fault = profile.refusals.iter().find(|refusal| is_fault(refusal)).map(|it| it.at.time());
    let is_radius = profile.application.connection == ConnectionKind::Radius;
    let (tone, text) = match profile.application.last_request_at.map(Rfc3339::time) {
        Some(at) if last_fault.is_some_and(|fault| fault >= at) => (Tone::Warning, t!("console-app-request-refused")),
        Some(at) if now < at + CONNECTED_FOR => (Tone::Positive, t!("console-app-connected")),
        Some(_) => (Tone::Neutral, t!("console-app-no-recent-request")),
        // A discarded RADIUS packet does not count as a request, so there can be a fault without any request.
        None if is_radius && last_fault.is_some() => (Tone::Warning, t!("console-app-request-refused")),
        None => (Tone::Neutral, t!("console-app-no-request")),
    };
    view! { <Badge tone text /> }.into_any()
}

/// Returns whether a refused request suggests that the application is configured wrongly. A refusal of a particular
/// person, even an unknown person, does not: it shows that the connection works.
fn is_fault(refusal: &RefusalView) -> bool {
    refusal.account.is_none() && !matches!(refusal.error.as_str(), "unknown_user" | "invalid_state")
}

pub fn copy(id: impl Into<String>, label: impl Into<String>, value: impl Into<String>) -> AnyView {
    view! { <CopyValue id=id.into() label=label.into() value=value.into() /> }.into_any()
}

/// Returns the values that every OpenID Connect client needs.
pub fn client_values(issuer: &str, client_id: &str) -> AnyView {
    vec![
        copy("issuer", t!("console-app-issuer"), issuer),
        copy("discovery", t!("console-app-discovery"), format!("{issuer}{}", path::DISCOVERY)),
        copy("client-id", t!("console-app-client-id"), client_id),
    ]
    .into_any()
}

/// Shows the scopes that a client can request: `openid` and those in `allowed`. If `allowed` is `None`, it shows all
/// scopes.
pub fn scopes(allowed: Option<&[String]>) -> AnyView {
    let is_allowed = |scope: &Scope| {
        *scope == Scope::OpenId || allowed.is_none_or(|names| names.iter().any(|name| name == scope.name()))
    };
    copy("scopes", t!("console-app-scopes"), Scope::iter().filter(is_allowed).map(Scope::name).join(" "))
}

fn secret(frame: &Frame, application: &ApplicationView) -> AnyView {
    let is_public = application.settings.public == Some(true);
    let text = if is_public { t!("console-app-secret", "none") } else { t!("console-app-secret", "hidden") };
    let replace = replace_secret_button(frame, application);
    let is_shared = application.connection == ConnectionKind::Radius;
    let label = if is_shared { t!("console-radius-secret") } else { t!("console-app-secret") };
    view! { <div>{hint_line(label)}<div class="inline-links">{text}{replace}</div></div> }.into_any()
}

/// Says where the secret of a shared account is, and offers to replace it.
fn totp_secret(frame: &Frame, application: &ApplicationView) -> AnyView {
    let replace = can_change(frame, application)
        .then(|| quiet_link(t!("console-totp-secret", "replace"), Tab::Settings.url(&application.id)));
    let text = t!("console-totp-secret", "hidden");
    view! { <div>{hint_line(t!("console-totp-secret"))}<div class="inline-links">{text}{replace}</div></div> }
        .into_any()
}

fn endpoints(issuer: &str) -> AnyView {
    Vec::from(path::ENDPOINTS.map(|(name, path)| copy(name, name, format!("{issuer}{path}")))).into_any()
}

fn openid_tab(frame: &Frame, profile: &ApplicationProfile, settings: &ConnectionSettings, groups: AnyView) -> AnyView {
    let application = &profile.application;
    let endpoints = endpoints(&settings.issuer);
    let side = view! {
        {groups}
        <Panel title=t!("console-app-endpoints") is_padded=true>
            {hint_line(t!("console-app-endpoints", "hint"))}
            {endpoints}
        </Panel>
    }
    .into_any();
    let scopes = scopes(application.settings.allowed_scopes.as_deref());
    let values = (client_values(&settings.issuer, &application.id), scopes, secret(frame, application)).into_any();
    let panel = values_panel(frame, profile, t!("console-app-values"), values);
    view! { <Columns side>{panel}</Columns> }.into_any()
}

/// Replaces [`connection_tab`] for an application that was added with a recipe. `groups` are the names of the groups
/// that the admin can choose to send to the application.
pub fn recipe_tab(frame: &Frame, recipe: &AppliedRecipe<'_>, issuer: &str, groups: &[String]) -> AnyView {
    let application = recipe.application();
    let side = (recipe.groups_panel(frame, groups), recipe.settings_panel(frame)).into_any();
    let steps = recipe.steps_panel(frame);
    let scopes = scopes(application.settings.allowed_scopes.as_deref());
    let values = vec![client_values(issuer, &application.id), scopes, endpoints(issuer)];

    view! {
        {warnings(frame, application)}
        <Columns side>
            {steps}
            <details class="box all-values">
                <summary>{t!("console-recipe", "values")}<Icon name=IconName::ChevronDown /></summary>
                <div class="box-body padded">{values}</div>
            </details>
        </Columns>
    }
    .into_any()
}

fn radius_values(frame: &Frame, application: &ApplicationView, settings: &ConnectionSettings) -> AnyView {
    vec![radius::server_values(&settings.radius), secret(frame, application), radius::source_addresses(application)]
        .into_any()
}

fn radius_tab(frame: &Frame, profile: &ApplicationProfile, settings: &ConnectionSettings, groups: AnyView) -> AnyView {
    let side = (groups, radius::checklist()).into_any();
    let values = radius_values(frame, &profile.application, settings);
    let panel = values_panel(frame, profile, t!("console-app-values"), values);
    view! { <Columns side>{panel}</Columns> }.into_any()
}

fn proxy_values(application: &ApplicationView, settings: &ConnectionSettings) -> AnyView {
    let chosen = application.settings.remote_user.as_deref().and_then(RemoteUser::from_name);
    let header = match chosen.unwrap_or(settings.remote_user) {
        RemoteUser::Id => t!("console-app-header", "id"),
        RemoteUser::Email => t!("console-app-header", "email"),
        RemoteUser::UserName => t!("console-app-header", "user-name"),
    };
    vec![
        copy("address", t!("console-app-portal-address"), settings.address.to_string()),
        copy("header", header, "Remote-User"),
    ]
    .into_any()
}

fn proxy_url(id: &str, proxy: Proxy) -> String {
    Tab::Connection.url_with(id, &[("proxy", &proxy.name().to_lowercase())])
}

fn proxy_links(id: &str) -> AnyView {
    let link = |proxy: Proxy| quiet_link(proxy.name().to_owned(), proxy_url(id, proxy));
    let links = Proxy::iter().map(link).collect_view();
    view! { <div>{hint_line(t!("console-app-configuration"))}<p class="inline-links">{links}</p></div> }.into_any()
}

/// Renders the tab for the `chosen` proxy, whose configuration is `files`.
pub fn proxy_tab(
    frame: &Frame,
    profile: &ApplicationProfile,
    settings: &ConnectionSettings,
    chosen: Proxy,
    files: Vec<ProxyFile>,
    groups: AnyView,
) -> AnyView {
    let id = &profile.application.id;
    let choice = |proxy: Proxy| NavLink::new(proxy.name(), proxy_url(id, proxy)).current(proxy == chosen);
    let choices: Vec<NavLink> = Proxy::iter().map(choice).collect();
    let values =
        values_panel(frame, profile, t!("console-app-connection"), proxy_values(&profile.application, settings));
    let side = (values, groups, checklist(&settings.address)).into_any();
    let content = configuration(chosen, profile.application.settings.hosts.as_deref().unwrap_or_default(), files);
    view! {
        <Columns side>
            <Section title=t!("console-app-configuration")><Filters><Chips choices /></Filters>{content}</Section>
        </Columns>
    }
    .into_any()
}

/// Shows the configuration files of a proxy, and says what the admin still has to do by hand.
fn configuration(proxy: Proxy, hosts: &[String], files: Vec<ProxyFile>) -> AnyView {
    if files.is_empty() {
        return warning_banner(t!("console-app-needs-plain-http", proxy = proxy.name()));
    }
    let hint = match proxy {
        Proxy::Nginx => t!("console-app-configuration", "nginx"),
        Proxy::Caddy => t!("console-app-configuration", "caddy"),
        Proxy::Traefik | Proxy::Haproxy => t!("console-app-configuration", "files"),
    };
    let omitted = proxy.omitted_hosts(hosts);
    let omitted =
        (!omitted.is_empty()).then(|| warning_banner(t!("console-app-omitted-hosts", hosts = omitted.join(", "))));
    let show = |(index, file): (usize, ProxyFile)| copy(format!("proxy-file-{index}"), file.name, file.text);
    let files: Vec<AnyView> = files.into_iter().enumerate().map(show).collect();
    view! { <div class="proxy-files"><p>{hint}</p>{omitted}{files}</div> }.into_any()
}

fn checklist(portal: &PortalAddress) -> AnyView {
    let address = match portal {
        PortalAddress::Http(_) => t!("console-app-proxy-checks", "http"),
        PortalAddress::Https { .. } => t!("console-app-proxy-checks", "https"),
    };
    let items = vec![
        t!("console-app-proxy-checks", "trusted"),
        address,
        t!("console-app-proxy-checks", "direct"),
        t!("console-app-proxy-checks", "hosts"),
    ];
    view! { <Panel title=t!("console-app-proxy-checks") is_padded=true><Bullets items /></Panel> }.into_any()
}
