//! The arguments of `postern apps` and `postern groups`.

use std::fs::File;
use std::io::{self, Read};

use clap::{ArgGroup, Args, Subcommand};
use itertools::Itertools;
use postern_applications::rules::Member;
use postern_applications::{ApplicationFields, PathRuleFields};
use postern_core::model::{GroupName, Secret};
use postern_identity::settings::parse::{self, NEVER};
use postern_platform::text_file;
use serde::{Deserialize, Serialize};

use crate::arguments::Confirmed;
use crate::examples;

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum AppsCommand {
    /// Adds an application. Say who may open it with --group or --who
    #[command(group = ArgGroup::new("connection").args(["recipe", "hosts", "redirect_uris", "radius_clients", "totp_secret"]).required(true))]
    #[command(
        override_usage = "postern apps add <NAME> <--group|--who> [OPTIONS]\n       <--recipe|--host|--redirect-uri|--radius-client|--totp-secret-file>"
    )]
    #[command(after_help = examples(&[
        "apps add Cloud --recipe nextcloud --url cloud.example.org --group it",
        "apps add Wiki --host wiki.example.org --group staff",
        "apps add Forge --redirect-uri https://git.example.org/cb --group it",
        "apps add SSH --radius-client 10.0.0.0/24 --group it",
        "apps add Registrar --totp-secret-file secret.txt --group it",
    ]))]
    Add {
        /// The name that people see
        name: String,
        /// Fills in the settings for a well-known application that runs at --url. See `apps recipes` for the list
        ///
        /// The settings are copied once, so an upgrade of Postern does not change them.
        #[arg(long, conflicts_with = "public", help_heading = "OpenID Connect")]
        recipe: Option<String>,
        /// Makes this account an administrator of the application. Needs --recipe
        ///
        /// The recipe creates a group such as grafana-admins, and sends it to the application as its administrator
        /// role. Not every recipe can do this.
        #[arg(long, value_name = "ACCOUNT", help_heading = "OpenID Connect")]
        #[arg(conflicts_with_all = ["hosts", "redirect_uris", "radius_clients"])]
        admin: Option<String>,
        /// Registers a public client, which has no secret and must use PKCE
        #[arg(long, conflicts_with_all = ["hosts", "radius_clients"], help_heading = "OpenID Connect")]
        public: bool,
        #[command(flatten)]
        settings: Box<AppSettings>,
    },
    /// Lists the applications that `apps add --recipe` can set up
    #[command(after_help = examples(&["apps recipes"]))]
    Recipes,
    /// Lists all applications
    #[command(after_help = examples(&["apps list"]))]
    List,
    /// Shows an application's settings, and the requests that Postern has recently refused for it
    #[command(after_help = examples(&["apps show Wiki"]))]
    Show {
        #[command(flatten)]
        application: App,
        /// Prints only the TOTP secret of a shared account. The audit log records this
        #[arg(long)]
        totp_secret: bool,
    },
    /// Prints an access review as CSV: who can open what, and why
    ///
    /// A person has one row for each application or path that admits them. A public path has one row without a person.
    /// Disabled accounts are left out, and times are in UTC. These columns need an explanation:
    ///
    /// `closed_paths` lists the paths of the application whose rules do not admit the person.
    ///
    /// `access` is allowed, public, or the reason why the person cannot get in yet, such as invited or level-too-low.
    /// Review those rows too, because people can usually remove the obstacle themselves.
    ///
    /// `admitted_by` is everyone, group:NAME, domain:DOMAIN, or named if the person is listed individually.
    ///
    /// `strongest_method` is the person's strongest sign-in method, and `level` is its level. A passkey is called
    /// security-key, or unapproved-key while it is waiting for approval.
    ///
    /// `last_used_at` is the last sign-in, forward auth request, token refresh or RADIUS login, updated once a day.
    /// Postern cannot see what people do in an OpenID Connect application's own session.
    ///
    /// `recorded_since` is the time since which the record of uses is complete. Earlier uses may be missing, for
    /// example after a restore, so "no record" does not prove that there were none.
    ///
    /// `needs_factor_by` is the start of a scheduled level that the person cannot reach yet.
    #[command(after_help = examples(&["apps access", "apps access Wiki --json"]))]
    Access {
        /// The name or id of the application to review. The default is all applications
        application: Option<String>,
        #[arg(from_global)]
        json: bool,
    },
    /// Changes an application's settings
    ///
    /// The values that you give for a repeatable option are the whole new list. If they leave out an entry that the
    /// application has, the command needs --replace. To remove a setting, give it an empty value ('').
    #[command(after_help = examples(&["apps update Wiki --level 3 --from 2027-03-22 --dry-run"]))]
    Update {
        #[command(flatten)]
        application: Confirmed<App>,
        /// Gives the application a new name
        #[arg(long, value_name = "NAME")]
        rename: Option<String>,
        /// Postpones a stricter --level until this day (in the portal's time zone)
        #[arg(long, value_name = "DATE")]
        from: Option<String>,
        /// Lists the people whom the change would affect, without changing anything
        #[arg(long)]
        dry_run: bool,
        /// Removes the entries of a list that you do not repeat, such as other groups or path rules
        #[arg(long)]
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        replace: bool,
        #[command(flatten)]
        settings: Box<AppSettings>,
    },
    /// Permanently deletes an application, and revokes its tokens
    ///
    /// Forward auth then refuses every request for its hosts. Its RADIUS clients get no answer, unless another
    /// application's range includes them. Its app passwords stop working, even if you add the same host again.
    #[command(after_help = examples(&["apps remove Wiki"]))]
    Remove(Confirmed<App>),
    /// Creates and prints a new secret for an application. The previous secret stops working 7 days after the new one
    /// is first used
    #[command(after_help = examples(&["apps new-secret Forge"]))]
    NewSecret(App),
    /// Removes the secret that `new-secret` has replaced, so that it stops working
    #[command(after_help = examples(&["apps remove-previous-secret Forge"]))]
    RemovePreviousSecret(App),
    /// Publishes new signing keys for ID tokens. Postern starts to sign with them a day later
    #[command(after_help = examples(&["apps rotate-keys"]))]
    RotateKeys {
        /// Starts to sign with the new keys immediately and withdraws the old keys, for example after a leak. Some
        /// sign-ins may fail
        #[arg(long)]
        drop_old: bool,
    },
}

#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct App {
    /// The application's name or id
    #[arg(id = "application", value_name = "APPLICATION")]
    pub name: String,
}

/// The settings that both `apps add` and `apps update` accept.
#[derive(Debug, Args, Serialize, Deserialize)]
pub struct AppSettings {
    /// Admits the members of this group. Can be repeated
    #[arg(long = "group", value_name = "GROUP")]
    groups: Vec<GroupName>,
    /// Admits one email address, a whole domain (@example.org), or everyone. Can be repeated
    #[arg(long)]
    who: Vec<String>,
    /// The level of sign-in that people need: 1 (an email code), 2 (a second factor) or 3 (a passkey). A new
    /// application needs level 2, and a new shared account level 3
    #[arg(long, value_name = "N", value_parser = parse_level)]
    level: Option<u8>,
    /// Asks people to verify again if they last did so longer ago than this, such as 10m. Use `never` to turn this off
    #[arg(long, value_name = "DURATION", value_parser = parse_optional_seconds)]
    fresh: Option<u64>,
    /// Tells the application only about this group, under another name if you add =NAME. By default, a web application
    /// is told all of a person's groups. Can be repeated
    ///
    /// '*=NAME' sends NAME for everybody, and '*=' alone sends none of a person's groups. To send all groups again,
    /// give an empty value ('') and --replace. Renaming a listed group does not change the name that is sent. An OpenID
    /// Connect application gets the listed groups even if it does not request the scope groups.
    #[arg(long = "send-group", value_name = "GROUP[=NAME]")]
    send_groups: Vec<String>,
    /// A short description of what the application is for
    #[arg(long, value_name = "TEXT")]
    description: Option<String>,
    /// The URL at which people open the application
    #[arg(long)]
    url: Option<String>,
    /// A host name that your reverse proxy protects with Postern. Can be repeated
    #[arg(long = "host", value_name = "HOST", help_heading = "Reverse proxy")]
    hosts: Vec<String>,
    /// A rule for the paths that begin with a prefix, such as '/assets public' or '/admin level=3'. Can be repeated
    ///
    /// After the path, write `public` to require no sign-in, or any of `who=group:it,@example.org`, `level=3` and
    /// `fresh=10m`, which replace the application's own values. With `methods=GET,POST`, the rule applies only to those
    /// methods, and GET includes HEAD. Paths have no wildcards, and the port and query string are ignored.
    ///
    /// The first rule that matches applies. For a site that is mostly public, make '/ public' the last rule. If scripts
    /// on other origins call the application (CORS), make '/ public methods=OPTIONS' the first rule, because preflight
    /// requests have no cookies.
    #[arg(long = "path", value_name = "RULE", value_parser = parse_path_rule, help_heading = "Reverse proxy")]
    paths: Vec<PathRuleFields>,
    /// Accepts app passwords even where level 3 is required
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    #[arg(hide_possible_values = true, help_heading = "Reverse proxy")]
    allow_app_passwords: Option<bool>,
    /// How the Remote-User header identifies the person: id, email or username
    #[arg(long, value_name = "VALUE", help_heading = "Reverse proxy")]
    remote_user: Option<String>,
    /// A URI to which Postern may send people back after they have signed in. Can be repeated
    ///
    /// A request must match the URI exactly. Only a loopback URI may use any port, if the client is public or the URI
    /// is registered without a port.
    #[arg(long = "redirect-uri", value_name = "URI", help_heading = "OpenID Connect")]
    redirect_uris: Vec<String>,
    /// Allows plain http in the application's URIs, on private networks
    ///
    /// This covers private IP addresses and local names such as nas.lan. Authorization codes then travel unencrypted.
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    #[arg(hide_possible_values = true, help_heading = "OpenID Connect")]
    allow_http: Option<bool>,
    /// A scope that the application gets even if it does not ask for it. A new application also gets profile, email
    /// and groups. Can be repeated
    #[arg(long = "scope", value_name = "SCOPE", help_heading = "OpenID Connect")]
    scopes: Vec<String>,
    /// Limits the application to the scopes that you list, plus openid. An empty value ('') allows only openid. Can be
    /// repeated
    ///
    /// A sign-in that requests another scope succeeds without that scope. Existing tokens lose a removed scope for
    /// good, and removing `offline_access` ends all refresh tokens. The list must include every --scope, and groups if
    /// the application has a --send-group. To lift the limit, allow profile, email, groups and `offline_access`.
    #[arg(long = "allowed-scope", value_name = "SCOPE", help_heading = "OpenID Connect")]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    allowed_scopes: Vec<String>,
    /// A claim to send, to everyone or for the members of a group. For each name, the first that fits wins. Can be
    /// repeated
    ///
    /// A name is ASCII, and can be a URL. If it contains any other colon, write a claim for everyone as '*:NAME=JSON'.
    /// Names that Postern sends, or that JWT or OpenID Connect define, are refused in any letter case. An application
    /// can have 50 claims of up to 900 bytes each. The largest claims of all names can have 1,500 bytes together, so
    /// that an ID token fits into a URL. You cannot delete a group that a claim names.
    #[arg(long = "claim", value_name = "[GROUP:]NAME=JSON", help_heading = "OpenID Connect")]
    claims: Vec<String>,
    /// How long a refresh token stays valid after its last use. A new application has 30d
    #[arg(long, value_name = "DURATION", value_parser = parse::seconds, help_heading = "OpenID Connect")]
    refresh_lifetime: Option<u64>,
    /// The algorithm that signs ID tokens: RS256 or ES256. A new application uses RS256
    #[arg(long, value_name = "NAME", help_heading = "OpenID Connect")]
    algorithm: Option<String>,
    /// A URI to which Postern may send people after they have signed out. Can be repeated
    #[arg(long = "post-logout-redirect-uri", value_name = "URI", help_heading = "OpenID Connect")]
    post_logout_redirect_uris: Vec<String>,
    /// The URI at which Postern tells the application that a person has signed out
    #[arg(long, value_name = "URI", help_heading = "OpenID Connect")]
    backchannel_logout_uri: Option<String>,
    /// The IP address or range from which the RADIUS client sends its requests. Can be repeated
    #[arg(long = "radius-client", value_name = "CIDR", help_heading = "RADIUS")]
    radius_clients: Vec<String>,
    /// The RADIUS attribute in which to send a person's groups: class or filter-id
    #[arg(long, value_name = "ATTRIBUTE", help_heading = "RADIUS")]
    radius_groups: Option<String>,
    /// Also answers requests that are not signed with a Message-Authenticator attribute
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    #[arg(hide_possible_values = true, help_heading = "RADIUS")]
    allow_missing_message_authenticator: Option<bool>,
    /// A file with another site's TOTP secret, as a key or an otpauth:// link. Use - for standard input
    #[arg(long = "totp-secret-file", value_name = "FILE", value_parser = read_secret, help_heading = "Shared account")]
    pub(super) totp_secret: Option<Secret<String>>,
}

impl From<AppSettings> for ApplicationFields {
    fn from(settings: AppSettings) -> Self {
        let groups = settings.groups.into_iter().map(|group| Member::Group(group).to_string());
        Self {
            description: settings.description,
            url: settings.url,
            who: given(groups.chain(settings.who).collect()),
            level: settings.level,
            fresh: settings.fresh,
            send_groups: given(settings.send_groups),
            hosts: given(settings.hosts),
            paths: given(settings.paths),
            allow_app_passwords: settings.allow_app_passwords,
            remote_user: settings.remote_user,
            redirect_uris: given(settings.redirect_uris),
            post_logout_redirect_uris: given(settings.post_logout_redirect_uris),
            backchannel_logout_uri: settings.backchannel_logout_uri,
            algorithm: settings.algorithm,
            scopes: given(settings.scopes),
            allowed_scopes: given(settings.allowed_scopes),
            claims: given(settings.claims),
            refresh_lifetime: settings.refresh_lifetime,
            allow_http: settings.allow_http,
            radius_clients: given(settings.radius_clients),
            radius_groups: settings.radius_groups,
            require_message_authenticator: settings.allow_missing_message_authenticator.map(|allows| !allows),
            totp_secret: settings.totp_secret,
            ..Self::default()
        }
    }
}

/// Interprets the values of a repeatable option. Returns `None` if the option was not given. Empty values are dropped,
/// so that `--host ''` gives an empty list.
fn given<T: Default + PartialEq>(values: Vec<T>) -> Option<Vec<T>> {
    (!values.is_empty()).then(|| values.into_iter().filter(|value| *value != T::default()).collect())
}

/// Reads a file, or standard input for `-`, up to far more than any secret has.
fn read_secret(path: &str) -> io::Result<Secret<String>> {
    let source: Box<dyn Read> = if path == "-" { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    text_file::read(source, 64 * 1024)
}

fn parse_level(text: &str) -> Result<u8, String> {
    parse::integer(1..=3)(text)
}

/// Parses a duration into seconds. `never` and an empty text give 0, which removes the setting.
fn parse_optional_seconds(text: &str) -> Result<u64, String> {
    if text.is_empty() || text == NEVER { Ok(0) } else { parse::seconds(text) }
}

fn parse_path_rule(text: &str) -> Result<PathRuleFields, String> {
    let mut words = text.split_whitespace();
    let mut rule = PathRuleFields { path: words.next().unwrap_or_default().to_owned(), ..PathRuleFields::default() };
    let list = |text: &str| text.split_terminator(',').map(str::to_owned).collect::<Vec<_>>();

    for word in words {
        match word.split_once('=') {
            None if word == "public" => rule.public = true,
            Some(("who", value)) => rule.who.get_or_insert_default().extend(list(value)),
            Some(("methods", value)) if !value.is_empty() => rule.methods.extend(list(value)),
            Some(("level", _)) if rule.level.is_some() => return Err("level= is given twice".to_owned()),
            Some(("fresh", _)) if rule.fresh.is_some() => return Err("fresh= is given twice".to_owned()),
            Some(("level", value)) => rule.level = Some(parse_level(value)?),
            Some(("fresh", value)) => rule.fresh = Some(parse::seconds(value)?),
            _ => return Err(format!("expected public, who=, level=, fresh= or methods= instead of {word:?}")),
        }
    }
    Ok(rule)
}

/// Formats a path rule in the syntax of `--path`, such as `/admin level=3`.
pub(super) fn format_path_rule(PathRuleFields { path, methods, public, who, level, fresh }: &PathRuleFields) -> String {
    let words = [
        Some(path.clone()),
        public.then(|| "public".to_owned()),
        who.as_ref().map(|who| format!("who={}", who.join(","))),
        level.map(|level| format!("level={level}")),
        fresh.map(|secs| format!("fresh={}", format_seconds(secs))),
        (!methods.is_empty()).then(|| format!("methods={}", methods.join(","))),
    ];
    words.into_iter().flatten().join(" ")
}

/// Formats a number of seconds in the largest unit that gives a whole number, such as `90d` or `36h`.
pub(super) fn format_seconds(secs: u64) -> String {
    let units = [(86_400, 'd'), (3_600, 'h'), (60, 'm')];
    let (length, unit) = units.into_iter().find(|(length, _)| secs.is_multiple_of(*length)).unwrap_or((1, 's'));
    format!("{}{unit}", secs / length)
}

#[derive(Debug, Subcommand, Serialize, Deserialize)]
#[serde(tag = "command", content = "args", rename_all = "kebab-case", deny_unknown_fields)]
pub enum GroupsCommand {
    /// Creates a group
    #[command(after_help = examples(&["groups create staff"]))]
    Create {
        /// The name of the group, which may contain letters, digits, dots, dashes and underscores
        name: GroupName,
        /// What the group is for
        #[arg(long, value_name = "TEXT")]
        description: Option<String>,
    },
    /// Lists all groups, with how many members each has and which applications use it
    #[command(after_help = examples(&["groups list"]))]
    List,
    /// Renames a group. Applications receive the new name from then on
    #[command(after_help = examples(&["groups rename staff employees"]))]
    Rename {
        /// The current name
        name: GroupName,
        /// The new name
        new_name: GroupName,
    },
    /// Sets the description of a group
    #[command(after_help = examples(&["groups describe staff Employees"]))]
    Describe {
        /// The name of the group
        name: GroupName,
        /// The new description. An empty value removes the description
        description: String,
    },
    /// Deletes a group that no application uses
    #[command(after_help = examples(&["groups delete interns"]))]
    Delete(Confirmed<Group>),
}

#[derive(Debug, Args, Serialize, Deserialize)]
pub struct Group {
    /// The name of the group
    pub name: GroupName,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn path_rule_is_written_as_it_is_read() {
        for text in
            ["/assets public", "/admin who=group:it,ada@example.org level=3 fresh=10m methods=GET,POST", "/old who="]
        {
            assert_eq!(format_path_rule(&parse_path_rule(text).expect(text)), text);
        }
    }

    #[test]
    fn never_removes_a_duration() {
        assert_eq!(parse_optional_seconds("never"), Ok(0));
    }

    #[test]
    fn mistake_in_a_path_rule_is_refused() {
        for text in ["/admin levle=3", "/admin level=three", "/admin fresh=0s", "/admin methods=", "/admin group:it"] {
            assert!(parse_path_rule(text).is_err(), "{text}");
        }
    }
}
