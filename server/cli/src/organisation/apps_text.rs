//! Formats applications and groups for a terminal.

use std::net::SocketAddr;

use postern_applications::{ApplicationFields, SentGroups, Source, Warning};
use postern_core::shell;
use postern_management::{
    AffectedPeople, AffectedPerson, ApplicationChange, ApplicationCredentials, ApplicationDetails, ApplicationView,
    ConnectionKind, GroupView, RefusalView,
};

use super::apps::{format_path_rule, format_seconds};
use super::recipes;
use crate::text::{lines, list, or_never, sanitize, section, table};

const FIRST_KEYS: &str = "Once level 3 applies, a person's first passkey needs approval. To let somebody add it \
                          without approval within the next 7 days, run \
                          `postern accounts open-enrolment ACCOUNT`.\n";

const SHOWN_ONCE: &str = "Store the secret now. It cannot be shown again.";

pub fn applications(applications: &[ApplicationView]) -> String {
    let row = |application: &ApplicationView| {
        let ApplicationFields { hosts, redirect_uris, radius_clients, .. } = &application.settings;
        [
            sanitize(&application.name),
            application.client_id.clone().unwrap_or_else(|| "-".to_owned()),
            level(application),
            sanitize(&who(&with_addresses(application))),
            source(application.source).to_owned(),
            list(hosts.as_deref().or(redirect_uris.as_deref()).or(radius_clients.as_deref()).unwrap_or_default()),
        ]
    };
    table(["NAME", "CLIENT ID", "LEVEL", "WHO", "DEFINED IN", "ADDRESSES"], applications.iter().map(row))
}

pub fn details(ApplicationDetails { application, refusals }: &ApplicationDetails) -> String {
    let refusal = |RefusalView { at, account, description, value, .. }: &RefusalView| {
        let value = value.as_ref().map_or_default(|value| format!(" ({value})"));
        format!("  {at}  {}: {description}{value}", account.as_deref().unwrap_or("request"))
    };
    let refusals = lines(section("Last refusals", refusals.iter().map(refusal)));
    format!("{}{refusals}{}", settings(application), warnings(&application.warnings))
}

fn settings(application: &ApplicationView) -> String {
    let settings = &with_addresses(application);
    let connection = match application.connection {
        ConnectionKind::OpenId if settings.public == Some(true) => "OpenID Connect, public client",
        ConnectionKind::OpenId => "OpenID Connect",
        ConnectionKind::ReverseProxy => "reverse proxy",
        ConnectionKind::Radius => "RADIUS",
        ConnectionKind::SharedAccount => "shared account",
    };
    let message_authenticator =
        settings.require_message_authenticator.map(|is_required| if is_required { "required" } else { "optional" });

    let mut fields = vec![
        ("description", settings.description.clone()),
        ("connection", Some(connection.to_owned())),
        ("recipe", settings.recipe.as_ref().map(|recipe| recipe.id.clone())),
        ("defined in", Some(source(application.source).to_owned())),
        ("last request", Some(or_never(application.last_request_at))),
        ("url", settings.url.clone()),
        ("who", Some(who(settings))),
        ("level", Some(level(application))),
        ("fresh", settings.fresh.map(format_seconds)),
        ("groups sent", (application.connection != ConnectionKind::SharedAccount).then(|| sent_groups(settings))),
        ("hosts", settings.hosts.as_deref().map(list)),
        ("Remote-User", settings.remote_user.clone()),
        ("app passwords", (settings.allow_app_passwords == Some(true)).then(|| "also at level 3".to_owned())),
        ("client id", application.client_id.clone()),
        ("redirect URIs", settings.redirect_uris.as_deref().map(list)),
        ("after logout", settings.post_logout_redirect_uris.as_deref().map(list)),
        ("back-channel logout", settings.backchannel_logout_uri.clone()),
        (
            "allowed scopes",
            settings.allowed_scopes.as_deref().map(|others| list(&[&["openid".to_owned()], others].concat())),
        ),
        ("always granted", settings.scopes.as_deref().map(list)),
        ("refresh lifetime", settings.refresh_lifetime.map(format_seconds)),
        ("algorithm", settings.algorithm.clone()),
        ("RADIUS clients", settings.radius_clients.as_deref().map(list)),
        ("group attribute", settings.radius_groups.clone()),
        ("Message-Authenticator", message_authenticator.map(str::to_owned)),
    ];
    fields.extend(settings.claims.iter().flatten().map(|claim| ("claim", Some(claim.clone()))));
    fields.extend(settings.paths.iter().flatten().map(|rule| ("path", Some(format_path_rule(rule)))));

    let fields = fields.into_iter().filter_map(|(label, value)| Some(format!("  {label:21}  {}", value?)));
    lines(std::iter::once(application.name.clone()).chain(fields))
}

fn sent_groups(settings: &ApplicationFields) -> String {
    if settings.radius_clients.is_some() && settings.radius_groups.is_none() {
        return "none, without --radius-groups".to_owned();
    }
    if settings.allowed_scopes.as_ref().is_some_and(|allowed| !allowed.iter().any(|scope| scope == "groups")) {
        return "none, because the scope groups is not allowed".to_owned();
    }
    match settings.send_groups.as_deref().unwrap_or_default() {
        [] => "all".to_owned(),
        [only] if only == SentGroups::EMPTY_LIST => "an empty list".to_owned(),
        entries => list(entries),
    }
}

pub fn change(ApplicationChange { application, impact, saved, .. }: &ApplicationChange) -> String {
    let mut text = settings(application);
    text += &people("Lose access", &impact.lose_access);
    text += &people("Have to add a method", &impact.need_factor);
    text += &people("Gain access", &impact.gain_access);
    if impact.needs_passkeys() {
        text += FIRST_KEYS;
    }
    if impact.may_need_email_code.total > 0 {
        text += &people("Need an email code, unless they have entered one within 90 days", &impact.may_need_email_code);
    }

    for (label, items) in [
        ("Anyone can open, without signing in", &impact.public_urls),
        ("Warning: These paths keep a weaker rule of their own", &impact.weaker_paths),
        ("Warning: This signs out everyone who signed in through", &impact.removed_redirect_uris),
    ] {
        if !items.is_empty() {
            text += &lines([format!("{label}: {}", list(items))]);
        }
    }
    if impact.accepts_weaker_proof {
        text += "Warning: This lowers the protection: the application will accept a weaker or older sign-in than \
            before.\n";
    }
    if impact.needs_stronger_proof {
        text += "App passwords and tokens stop working if they come from a sign-in that is too weak or too old for \
             the new settings.\n";
    }

    let outcome = if *saved { "Saved." } else { "This was a dry run: nothing was changed." };
    format!("{text}{}{outcome}\n", warnings(&application.warnings))
}

fn people(heading: &str, AffectedPeople { total, items }: &AffectedPeople) -> String {
    let person = |AffectedPerson { address, user_name, level, urls, .. }: &AffectedPerson| {
        let urls = if urls.is_empty() { String::new() } else { format!(": {}", urls.join(", ")) };
        format!("  {address} ({user_name}, has level {level}){urls}")
    };
    let count = if *total == 0 { "nobody".to_owned() } else { total.to_string() };
    let more = (*total > items.len()).then(|| format!("  and {} more", total - items.len()));
    lines(std::iter::once(format!("{heading}: {count}")).chain(items.iter().map(person)).chain(more))
}

/// Returns what an administrator should know about a new application, apart from how to connect it.
pub fn notes(credentials: &ApplicationCredentials) -> String {
    let first_keys = credentials.need_passkey.as_ref().map(|it| people("Have to add a passkey", it) + FIRST_KEYS);
    first_keys.unwrap_or_default() + &warnings(&credentials.warnings)
}

pub fn credentials(credentials: &ApplicationCredentials, radius_address: Option<SocketAddr>) -> String {
    let notes = notes(credentials);
    if let Some(secret) = &credentials.secret {
        let port = radius_address.map_or_default(|address| format!("port:    {} (UDP)\n", address.port()));
        return format!("{port}secret:  {}\n{SHOWN_ONCE}\n{notes}", secret.expose());
    }
    let (Some(issuer), Some(client_id)) = (&credentials.issuer, &credentials.client_id) else {
        return format!(
            "The application is protected once its reverse proxy asks Postern about each request.\n{notes}"
        );
    };
    let secret = match &credentials.client_secret {
        Some(secret) => format!("client_secret:  {}\n{SHOWN_ONCE}", secret.expose()),
        None => "The application has no secret, and must use PKCE.".to_owned(),
    };
    let admin_group = credentials.admin_group.as_ref();
    let steps = credentials.setup.as_ref().map_or_default(|setup| recipes::steps(setup, admin_group));
    format!("issuer:         {issuer}\nclient_id:      {client_id}\n{secret}\n{steps}{notes}")
}

/// Says what a new OpenID Connect application can learn with these identity scopes, and how to narrow that.
pub fn disclosure(name: &str, scopes: &[String]) -> String {
    if scopes.is_empty() {
        return String::new();
    }
    lines([
        format!("The application can learn this about everyone who signs in to it: {}.", list(scopes)),
        format!(
            "To tell it less, run `postern apps update {} --replace` with an --allowed-scope for each scope it needs.",
            shell::quote(name)
        ),
    ])
}

pub fn groups(groups: &[GroupView]) -> String {
    let row = |group: &GroupView| {
        let description = group.description.as_deref().unwrap_or_default();
        [group.name.clone(), group.members.to_string(), sanitize(&list(&group.applications)), sanitize(description)]
    };
    table(["NAME", "MEMBERS", "APPLICATIONS", "DESCRIPTION"], groups.iter().map(row))
}

pub fn renamed_group(group: &GroupView) -> String {
    format!(
        "The group is now {}.\nWarning: Applications get this name in Remote-Groups and in the groups claim. Change it \
         wherever they use the old one.\n",
        group.name
    )
}

fn warnings(warnings: &[Warning]) -> String {
    lines(warnings.iter().map(|warning| format!("Warning: {}", warning.describe())))
}

/// Returns an application's settings for display, with each account ID in the access rules replaced by that account's
/// email address.
pub fn with_addresses(application: &ApplicationView) -> ApplicationFields {
    let mut settings = application.settings.clone();
    for entry in settings.who_entries_mut() {
        if let Some(address) = application.address_of(entry) {
            address.clone_into(entry);
        }
    }
    settings
}

fn who(settings: &ApplicationFields) -> String {
    settings.who.as_ref().filter(|who| !who.is_empty()).map_or_else(|| "nobody".to_owned(), |who| list(who))
}

fn level(ApplicationView { level, settings, .. }: &ApplicationView) -> String {
    match (settings.level, &settings.level_from) {
        (Some(upcoming), Some(from)) => format!("{level}, and {upcoming} from {from}"),
        _ => level.to_string(),
    }
}

const fn source(source: Source) -> &'static str {
    match source {
        Source::Store => "store",
        Source::ConfigFile => "[[apps]]",
        Source::RulesFile => "gate.rules_file",
    }
}
