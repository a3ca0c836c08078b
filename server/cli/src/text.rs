//! Formats replies for a terminal.

use itertools::Itertools;
use postern_admin::{
    AccountSummary, AccountView, AdminTokenView, DisabledBy, EventView, FactorView, Field, Invitation,
    IssuedRecoveryLink,
};
use postern_applications::{LinkStatus, LinkView};
use postern_core::factor::passkey;
use postern_core::model::typed_text::{is_invisible, is_joiner};
use postern_core::model::{
    ApiKey, BrowserName, DisplayAddress, EmailAddress, EmailPermission, EventSource, GroupName, Rfc3339, Role, Secret,
    UserName,
};
use postern_identity::DeviceView;
use postern_identity::audit::Verification;
use postern_maintenance::{OLD_KEY_GRACE_DAYS, RotationCounts};
use postern_mfa_api::{AddedFactor, ApiKeySummary, Review};
use postern_platform::shell;
use serde::Serialize;
use unicode_width::UnicodeWidthStr as _;

pub fn json_line(value: &impl Serialize) -> String {
    // Encoding cannot fail in practice: it only fails for a map whose keys are not strings.
    serde_json::to_string(value).unwrap_or_default() + "\n"
}

pub fn invitation(invitation: &Invitation) -> String {
    let created: String = invitation.created_groups.iter().map(created_group).collect();
    let end = invitation.ends_at.as_ref().map_or_default(|at| format!("Access ends at {at}.\n"));
    let Invitation { until, user_name, groups, .. } = invitation;
    let groups = if groups.is_empty() { String::new() } else { format!("Their groups are: {}\n", list(groups)) };
    format!("{created}{} is invited until {until}, as {user_name}.\n{groups}{end}", address(&invitation.address))
}

pub fn proposed_user_name(address: &EmailAddress, name: &UserName) -> String {
    format!(
        "\nTheir user name is random, and cannot be changed once they have signed in. To choose one, run this \
         command,\n\
         which replaces the invitation and cancels its link:\n\n  \
         postern accounts invite --username {name} {}\n",
        shell::positional([&address.to_punycode()])
    )
}

pub fn created_group(name: &GroupName) -> String {
    format!("The group {name} did not exist, and was created.\n")
}

pub fn invitations(invitations: &[Invitation]) -> String {
    let row = |invitation: &Invitation| {
        [
            address(&invitation.address),
            invitation.user_name.clone(),
            sanitize(invitation.display_name.as_deref().unwrap_or("-")),
            list(&invitation.groups),
            match invitation {
                Invitation { sent: false, .. } => "not sent".to_owned(),
                Invitation { expired: true, .. } => "expired".to_owned(),
                Invitation { until, .. } => until.to_string(),
            },
        ]
    };
    table(["ADDRESS", "USER NAME", "NAME", "GROUPS", "VALID UNTIL"], invitations.iter().map(row))
}

pub fn verification(Verification { events, pending, problems, heads }: &Verification) -> String {
    let heads = heads.iter().map(|head| [head.chain.clone(), head.sequence.to_string(), head.hash.clone()]);
    let verdict = if problems.is_empty() { "the audit log is intact" } else { "the audit log was modified" };
    let caveat = (*pending > 0).then(|| {
        format!(
            "{pending} events cannot be verified yet, because a running portal must first add them to the log's \
            hash chain."
        )
    });
    let notes = lines(problems.iter().chain(&caveat));
    format!("{}{notes}Checked {events} events: {verdict}.\n", table(["CHAIN", "ENTRY", "HASH"], heads))
}

/// Joins lines for the terminal, and sanitises each of them, because they may contain text from users.
pub fn lines(lines: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    lines.into_iter().map(|line| sanitize(line.as_ref()) + "\n").collect()
}

pub fn list(items: &[impl ToString]) -> String {
    if items.is_empty() { "none".to_owned() } else { items.iter().map(ToString::to_string).join(", ") }
}

/// Returns a hint with examples of valid values, to print after the portal has rejected the argument `field`.
pub const fn example_value(field: Field) -> Option<&'static str> {
    Some(match field {
        Field::Status => "Use a status such as active, invited or disabled. --help lists all of them.",
        Field::Sort => "Use an order such as name, newest or last-sign-in. --help lists all of them.",
        Field::Search => "Use fewer words, such as a name.",
        Field::Group => "Use the name of a group, such as staff.",
        Field::Action => "Use an action such as session or session.signed_in.",
        Field::Since | Field::Until => "Use a day such as 2027-01-15, or a time such as 2027-01-15T08:00:00Z.",
        Field::Url => "Use a URL such as https://wiki.example.org/admin.",
        Field::Factor | Field::Device => "Use an id that `postern accounts show ACCOUNT` lists.",
        _ => return None,
    })
}

pub fn recovery_link(link: &IssuedRecoveryLink) -> String {
    let url = link.url.expose();
    let code = link.code.expose();
    let page = link.code_url();
    let expires_at = &link.expires_at;

    format!(
        "{url}\n\nBy telephone: ask the owner to open {page}, and read out this temporary access \
         code:\n{code}\n\nEither the link or the code works once, until {expires_at}.\nUsing it removes any suspended \
         methods. If a suspended passkey opens a vault, the owner may need the vault's secret.\nVerify the owner's \
         identity first, and do not send the link or the code to their mailbox.\n"
    )
}

pub fn credentials(key: &ApiKey, secret: &Secret<String>) -> String {
    format!("API key:     {key}\nAPI secret:  {}\nStore the secret now. It cannot be shown again.\n", secret.expose())
}

pub fn rotation(counts: &RotationCounts, drop_old: bool) -> String {
    let RotationCounts { changed, newest, of_api_keys, contended: _, unreadable } = counts;
    let lines = [
        (true, format!("Re-encrypted {changed} records; {newest} already used the newest master key.")),
        (
            *of_api_keys > 0,
            format!(
                "{of_api_keys} records of the MFA API were skipped, because they are encrypted with API secrets \
                 instead."
            ),
        ),
        (
            *unreadable > 0,
            format!("{unreadable} records cannot be decrypted with any master key: run `postern doctor`."),
        ),
        (
            drop_old,
            "Remove the older keys from master_key now, restart all instances, and make a new backup. The restart \
             invalidates the sessions, queued emails and links that were encrypted with these keys."
                .to_owned(),
        ),
        (
            !drop_old,
            format!(
                "Keep the older keys for {OLD_KEY_GRACE_DAYS} more days: sessions, emails and their links still need \
                 them."
            ),
        ),
    ];
    lines.into_iter().filter(|(applies, _)| *applies).map(|(_, line)| line + "\n").collect()
}

/// Replaces control and invisible characters, so that text from users cannot control the terminal.
pub fn sanitize(text: &str) -> String {
    text.chars().map(|c| if c.is_control() || (is_invisible(c) && !is_joiner(c)) { '\u{fffd}' } else { c }).collect()
}

/// Formats an email address. If it is not ASCII, its domain is appended in Punycode, so that a lookalike domain is easy
/// to spot.
pub fn address(DisplayAddress { address, ascii_address }: &DisplayAddress) -> String {
    match ascii_address.rsplit_once('@') {
        Some((_, domain)) if !address.is_ascii() => sanitize(&format!("{address} ({domain})")),
        _ => sanitize(address),
    }
}

pub fn accounts(accounts: &[AccountSummary]) -> String {
    let row = |account: &AccountSummary| {
        [
            address(&account.address),
            account.created_at.to_string(),
            or_never(account.last_used_at),
            list(&account.factors.iter().map(|kind| method_name(kind)).collect::<Vec<_>>()),
            account.sessions.to_string(),
            account.app_passwords.to_string(),
            account.user_name.clone(),
            account.status.name().to_owned(),
            account.role.map_or("-", Role::name).to_owned(),
        ]
    };
    let heading =
        ["ADDRESS", "CREATED", "LAST USED", "METHODS", "SESSIONS", "APP PASSWORDS", "USER NAME", "STATUS", "ROLE"];
    table(heading, accounts.iter().map(row))
}

pub fn or_never(time: Option<Rfc3339>) -> String {
    time.map_or_else(|| "never".to_owned(), String::from)
}

pub fn review(Review { since, methods, keys }: &Review) -> String {
    let row = |method: &AddedFactor| {
        let hash = method.key_handle_hash.clone().unwrap_or_default();
        [method.uuid.to_string(), method.kind.to_string(), method.added_at.to_string(), hash]
    };

    let mut paragraphs = Vec::new();
    if methods.is_empty() {
        paragraphs.push(format!("No methods were added since {since}.\n"));
    } else {
        let methods = table(["USER", "METHOD", "ADDED", "KEY HANDLE HASH"], methods.iter().map(row));
        paragraphs.push(format!(
            "These methods were added since {since}, newest first. If the old secret has leaked,\n\
             the thief may have added some, and they still work. Have the service delete each one that\n\
             its own records do not show for that user at that time.\n{methods}"
        ));
    }
    if !keys.is_empty() {
        paragraphs.push(format!(
            "These API keys have held some of the service's users, or were recently created for the same owner.\n\
             Suspend any active one that the owner does not recognise. If an unknown key was rotated into\n\
             the old key, it has brought methods of any age, so have the service check all its users.\n{}",
            api_keys(keys)
        ));
    }
    paragraphs.join("\n")
}

pub fn steps_after_rotation(can_send_email: bool) -> String {
    let email_codes =
        if can_send_email { "" } else { "If the service sends email codes, allow them with `api-keys allow-email`.\n" };
    format!(
        "Give the service the new key.\n{email_codes}\
         Back up now. Keep the old secret for as long as you keep older backups,\n\
         because their users cannot be read without it.\n"
    )
}

pub fn email_permission(permission: Option<&EmailPermission>) -> String {
    let Some(EmailPermission { service, per_day, returns_codes }) = permission else {
        return "The service may not send email codes.\n".to_owned();
    };
    let may = if *returns_codes { "may also" } else { "may not" };
    format!(
        "The service may send up to {per_day} email codes a day as {}.\nIt {may} fetch the codes to email them itself.\n",
        sanitize(service)
    )
}

pub fn api_keys(api_keys: &[ApiKeySummary]) -> String {
    let row = |api_key: &ApiKeySummary| {
        let emails = match &api_key.email_permission {
            Some(allowed) => {
                let returned = if allowed.returns_codes { ", returns codes" } else { "" };
                format!("{} of {} ({}{returned})", api_key.emails_today, allowed.per_day, sanitize(&allowed.service))
            }
            None => api_key.emails_today.to_string(),
        };
        [
            api_key.key.clone(),
            address(&api_key.address),
            api_key.state.clone(),
            or_never(api_key.activated_at),
            or_never(api_key.last_used_at),
            api_key.totp.to_string(),
            api_key.webauthn.to_string(),
            api_key.failures.to_string(),
            emails,
        ]
    };
    let header = ["KEY", "ADDRESS", "STATE", "ACTIVATED", "LAST USED", "TOTP", "KEYS", "REFUSED", "EMAILS TODAY"];
    table(header, api_keys.iter().map(row))
}

/// Formats rows as a table with aligned columns. Widths are measured as a terminal displays the characters (Unicode
/// Standard Annex #11).
pub fn table<const COLUMNS: usize>(heading: [&str; COLUMNS], rows: impl Iterator<Item = [String; COLUMNS]>) -> String {
    let rows: Vec<_> = std::iter::once(heading.map(str::to_owned)).chain(rows).collect();
    let width = |column: usize| rows.iter().map(|row| row[column].width()).max().unwrap_or(0);
    let widths: [usize; COLUMNS] = std::array::from_fn(width);

    let line = |row: &[String; COLUMNS]| {
        let mut cells =
            row.iter().zip(widths).map(|(cell, width)| format!("{cell}{}", " ".repeat(width - cell.width())));
        format!("{}\n", cells.join("  ").trim_end())
    };
    rows.iter().map(line).collect()
}

pub fn account(account: &AccountView) -> String {
    let fields = [
        ("id", Some(account.id.clone())),
        ("user name", Some(account.user_name.clone())),
        ("name", account.display_name.clone()),
        ("formerly", (!account.former_addresses.is_empty()).then(|| list(&account.former_addresses))),
        ("status", Some(account.status.name().to_owned())),
        ("created", Some(account.created_at.to_string())),
        ("last used", Some(or_never(account.last_used_at))),
        ("invited", account.has_unsent_invitation.then(|| "not yet".to_owned())),
        ("ends", account.ends_at.map(String::from)),
        ("disabled", disabled(account)),
        ("locked", locked_applications(account)),
        ("role", account.role.map(|role| role.name().to_owned())),
        ("groups", Some(list(&account.groups))),
    ];
    let mut lines = vec![address(&account.address)];
    lines.extend(fields.into_iter().filter_map(field));
    lines.extend(account.directory.iter().flat_map(directory_link));

    lines.extend(section("Sign-in methods", account.factors.iter().map(factor)));
    lines.extend(account.unconfirmed_tokens.iter().map(|serial| format!("  hardware token {serial}, not confirmed")));

    let sessions = account.sessions.iter().map(|session| {
        let browser = sanitize(&session.browser);
        let network = sanitize(&session.network);
        format!("  {browser}, {network}, begun {}, last seen {}", session.begun_at, session.last_seen_at)
    });
    lines.extend(section("Sessions", sessions));

    lines.extend(section("Devices", account.devices.iter().map(device)));

    lines.push(format!("App passwords: {}", account.app_passwords));
    if !account.admin_tokens.is_empty() {
        lines.extend(section("Admin tokens", account.admin_tokens.iter().map(admin_token)));
    }

    lines.extend(section("Activity", account.activity.iter().map(event)));
    if account.older_events > 0 {
        let AccountView { older_events, user_name, .. } = account;
        lines.push(format!("  and {older_events} older events: see `postern audit export --account {user_name}`"));
    }

    lines.join("\n") + "\n"
}

fn locked_applications(account: &AccountView) -> Option<String> {
    let names = &account.locked_applications;
    (!names.is_empty()).then(|| format!("{}. Run `postern accounts unlock ACCOUNT`.", list(names)))
}

fn event(EventView { at, what, factor, network, application, reason }: &EventView) -> String {
    // Leave out the kind of factor if an admin has caused the event, because such events store only a placeholder
    // there.
    let factor = (*network != EventSource::Admin.to_string()).then_some(factor);
    let subject = application.as_ref().or(factor).map_or_default(|subject| format!(", {subject}"));
    let reason = reason.as_ref().map_or_default(|reason| format!(" ({})", reason.replace('_', " ")));
    sanitize(&format!("  {at}  {}{reason}{subject}, from {network}", split_camel_case(what)))
}

fn disabled(account: &AccountView) -> Option<String> {
    let since = account.disabled_at.as_ref()?;
    let mut causes = account.disabled_by.iter().map(|by| match by {
        DisabledBy::Admin => "manually",
        DisabledBy::Directory => "by the directory",
        DisabledBy::EndDate => "by its end date",
    });
    Some(format!("{since}, {}", causes.join(" and ")))
}

fn directory_link(link: &LinkView) -> Vec<String> {
    let status = match link.status {
        LinkStatus::Enabled => "enabled",
        LinkStatus::Disabled => "disabled",
        LinkStatus::Missing => "missing",
    };
    let fields = [
        ("entry", Some(link.dn.clone())),
        ("id", Some(link.entry_id.clone())),
        ("status", Some(status.to_owned())),
        ("login", link.login_name.clone()),
        ("sets name", Some(if link.sets_name { "yes" } else { "no" }.to_owned())),
        ("groups", Some(list(&link.groups))),
        ("proposes", link.proposed_address.as_ref().map(address)),
    ];
    section("Directory", fields.into_iter().filter_map(field))
}

fn field((label, value): (&str, Option<String>)) -> Option<String> {
    Some(format!("  {label:9}  {}", sanitize(&value?)))
}

/// Returns the lines of a section: its heading, followed by its items or by "none".
pub fn section(heading: &str, items: impl Iterator<Item = String>) -> Vec<String> {
    let items = items.pad_using(1, |_| "  none".to_owned());
    std::iter::once(heading.to_owned()).chain(items).collect()
}

fn admin_token(AdminTokenView { id, name, scopes, expires_at }: &AdminTokenView) -> String {
    format!("  {}: {}, expires {expires_at}\n    id {id}", sanitize(name), scopes.join(" "))
}

fn factor(factor: &FactorView) -> String {
    let added = time_and_browser(factor.added_at, factor.added_in.as_ref());
    let used = match &factor.last_used_at {
        Some(at) => format!("last used {}", time_and_browser(*at, factor.last_used_in.as_ref())),
        None => "never used".to_owned(),
    };

    let left = factor.left.map_or(String::new(), |left| format!(", {left} left"));
    let details = [
        Some(format!("id {}", factor.id)),
        factor.approval_code.as_ref().map(|approval_code| format!("approval code {approval_code}")),
        factor.provider.as_ref().map(|provider| format!("claims to be from {}", sanitize(provider))),
        factor.needs_approval.then(|| "waiting for approval".to_owned()),
        factor.confirmed_for_role.then(|| "console passkey".to_owned()),
        factor.opens_vault.then(|| "opens a vault".to_owned()),
        factor.suspended.then(|| "suspended".to_owned()),
    ];
    let details = details.into_iter().flatten().join(", ");
    let method = method_name(&factor.kind);
    format!("  {method}: {}{left}, added {added}, {used}\n    {details}", sanitize(&factor.name))
}

fn time_and_browser(time: Rfc3339, browser: Option<&BrowserName>) -> String {
    browser.map_or_else(|| time.to_string(), |browser| format!("{time} in {browser}"))
}

/// Returns the name of a kind of factor. The API and the store call passkeys `security-key`.
fn method_name(kind: &str) -> &str {
    if kind == passkey::KIND.as_str() { "passkey" } else { kind }
}

fn device(device: &DeviceView) -> String {
    let DeviceView { id, kind, browser, network, last_used_at, stays_signed_in_until, applications } = device;
    let stays = stays_signed_in_until.map_or_default(|until| format!(", stays signed in until {until}"));
    let applications = list(applications);
    let summary = sanitize(&format!("{kind}: {browser}, {network}, last used {last_used_at}{stays}"));
    format!("  {summary}\n    id {id}, applications: {}", sanitize(&applications))
}

/// Converts the name of an event to words: `SessionsEnded` to `sessions ended`.
fn split_camel_case(name: &str) -> String {
    let mut words = String::new();
    for c in name.chars() {
        if c.is_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.extend(c.to_lowercase());
    }
    words
}

#[cfg(test)]
mod tests {
    use postern_core::model::EmailAddress;
    use postern_identity::people::{AccountStatus, LifecycleState};

    use super::*;

    fn time(text: &str) -> Rfc3339 {
        text.to_owned().try_into().expect("a time")
    }

    fn display_address(address: &str) -> DisplayAddress {
        (&address.parse::<EmailAddress>().expect("an address")).into()
    }

    fn summary(address: &str, factors: &[&str]) -> AccountSummary {
        AccountSummary {
            id: String::new(),
            state: if factors.is_empty() { LifecycleState::Disabled } else { LifecycleState::Active },
            status: if factors.is_empty() { AccountStatus::Disabled } else { AccountStatus::Active },
            user_name: address[..3].to_owned(),
            display_name: None,
            disabled_at: factors.is_empty().then(|| time("2027-01-17T08:00:00Z")),
            directory: None,
            has_unsent_invitation: false,
            ends_at: None,
            role: Some(Role::Auditor),
            address: display_address(address),
            created_at: time("2027-01-15T08:00:00Z"),
            last_used_at: Some(time("2027-01-16T08:00:00Z")),
            factors: factors.iter().map(ToString::to_string).collect(),
            sessions: 2,
            app_passwords: 1,
            groups: Vec::new(),
            last_email: None,
        }
    }

    #[test]
    fn accounts_are_formatted_as_table() {
        let accounts = vec![summary("ada@example.org", &["totp", "recovery"]), summary("bob@example.org", &[])];
        assert_eq!(
            super::accounts(&accounts),
            "ADDRESS          CREATED               LAST USED             METHODS         SESSIONS  APP PASSWORDS  USER NAME  STATUS    ROLE\n\
             ada@example.org  2027-01-15T08:00:00Z  2027-01-16T08:00:00Z  totp, recovery  2         1              ada        active    auditor\n\
             bob@example.org  2027-01-15T08:00:00Z  2027-01-16T08:00:00Z  none            2         1              bob        disabled  auditor\n"
        );
    }

    #[test]
    fn api_keys_are_formatted_as_table() {
        let api_key = ApiKeySummary {
            key: "ab".repeat(20),
            address: display_address("ada@example.org"),
            state: "waiting".to_owned(),
            asked_at: time("2027-01-15T08:00:00Z"),
            activated_at: None,
            last_used_at: None,
            totp: 0,
            webauthn: 12,
            failures: 3,
            email_permission: postern_core::model::EmailPermission::new("Shop", 500, false).expect("a permission"),
            emails_today: 7,
        };

        assert_eq!(
            api_keys(&[api_key]),
            "KEY                                       ADDRESS          STATE    ACTIVATED  LAST USED  TOTP  KEYS  REFUSED  EMAILS TODAY\n\
             abababababababababababababababababababab  ada@example.org  waiting  never      never      0     12    3        7 of 500 (Shop)\n"
        );
    }

    #[test]
    fn homograph_domain_is_shown_with_punycode() {
        assert_eq!(address(&display_address("ada@ex\u{430}mple.org")), "ada@ex\u{430}mple.org (xn--exmple-4nf.org)");
        assert_eq!(address(&display_address("Ada@Example.org")), "Ada@Example.org");
    }

    #[test]
    fn control_characters_in_factor_names_are_replaced() {
        let factor = FactorView {
            kind: "totp".to_owned(),
            name: "\u{1b}[2Jphone\n".to_owned(),
            provider: None,
            added_at: time("2027-01-15T08:00:00Z"),
            added_in: Some(BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) }),
            last_used_at: None,
            last_used_in: None,
            left: None,
            id: String::new(),
            approval_code: None,
            needs_approval: false,
            confirmed_for_role: false,
            suspended: false,
            opens_vault: false,
        };
        let account = AccountView {
            id: String::new(),
            state: LifecycleState::Active,
            status: AccountStatus::Active,
            user_name: "ada".to_owned(),
            display_name: Some("\u{1b}[2JAda".to_owned()),
            former_addresses: Vec::new(),
            disabled_at: Some(time("2027-01-17T08:00:00Z")),
            disabled_by: vec![DisabledBy::Directory],
            directory: Some(LinkView {
                entry_id: "1".to_owned(),
                dn: "cn=\u{1b}[2JAda".to_owned(),
                status: LinkStatus::Missing,
                sets_name: true,
                login_name: None,
                groups: Vec::new(),
                proposed_address: None,
            }),
            has_unsent_invitation: false,
            ends_at: None,
            role: None,
            groups: Vec::new(),
            unconfirmed_tokens: Vec::new(),
            admin_tokens: Vec::new(),
            older_events: 8,
            locked_applications: Vec::new(),
            last_email: None,
            address: display_address("ada@example.org"),
            created_at: time("2027-01-15T08:00:00Z"),
            last_used_at: Some(time("2027-01-15T08:00:00Z")),
            factors: vec![factor],
            sessions: Vec::new(),
            devices: Vec::new(),
            app_passwords: 0,
            activity: Vec::new(),
        };

        let output = super::account(&account);

        assert!(!output.contains('\u{1b}') && output.contains("[2Jphone"), "{output:?}");
        assert!(output.contains("Z, by the directory") && output.contains("  status     missing"), "{output}");
        assert!(output.contains("and 8 older events"), "{output}");
        assert!(output.contains("  totp: ") && output.contains("Z in Firefox on Linux, never used"), "{output}");
    }

    #[test]
    fn event_of_an_admin_names_no_factor() {
        let removal = |factor: &str, network: String| {
            event(&EventView {
                at: time("2027-01-15T12:00:00Z"),
                what: "Removed".to_owned(),
                factor: factor.to_owned(),
                network,
                application: None,
                reason: None,
            })
        };

        assert_eq!(
            removal("email", EventSource::Admin.to_string()),
            "  2027-01-15T12:00:00Z  removed, from an operator of the portal"
        );
        assert_eq!(removal("totp", "192.0.2.7".to_owned()), "  2027-01-15T12:00:00Z  removed, totp, from 192.0.2.7");
    }

    #[test]
    fn event_names_are_split_into_lowercase_words() {
        assert_eq!(split_camel_case("SessionsEnded"), "sessions ended");
        assert_eq!(split_camel_case("Passed"), "passed");
    }

    #[test]
    fn columns_line_up_after_wide_and_combining_characters() {
        let rows = [["山田太郎", "taro"], ["Zoe\u{308}", "zoe"]].map(|row| row.map(str::to_owned));
        let text = table(["NAME", "USER"], rows.into_iter());

        assert_eq!(text, "NAME      USER\n山田太郎  taro\nZoe\u{308}       zoe\n");
    }
}
