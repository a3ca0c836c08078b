//! Tests of every kind of email in every language.

use std::time::Duration;

use itertools::Itertools as _;
use postern_core::factor::{hotp, passkey, totp};
use postern_core::model::{
    ApiKey, BrowserName, Email, EmailAddress, EventKind, EventSource, FactorRecord, Language, Role, TimeZone,
    Timestamp, User,
};
use strum::IntoEnumIterator as _;

use super::notification::Digest;
use super::template::ExpiringKind;
use super::*;
use crate::i18n::{self, with_language};

const ORIGIN: &str = "https://door.example.org";
const REPORT_LINK: &str = "https://door.example.org/not-me#ticket=abc";
const CHOSEN_NAME: &str = "<i>Old phone</i> https://evil.test";

/// An email, with the link and the code that it must contain.
struct Sample {
    name: String,
    email: Email,
    link: Option<String>,
    code: Option<String>,
}

fn sender() -> Sender<'static> {
    static BRANDING: crate::branding::Branding =
        crate::branding::Branding { logo: None, logo_dark: None, accent: None };
    static TIME_ZONE: TimeZone = TimeZone::UTC;
    Sender {
        portal: "<b>Wall</b>",
        origin: ORIGIN,
        branding: &BRANDING,
        time_zone: &TIME_ZONE,
        support: Some("IT (it@example.org)"),
    }
}

fn ada() -> EmailAddress {
    "ada@example.org".parse().expect("valid address")
}

fn owner() -> Person {
    Person { address: ada(), name: Some("<i>Ada</i>".to_owned()), role: None }
}

fn help_desk() -> Person {
    let address = "grace@example.org".parse().expect("valid address");
    Person { address, name: Some("<i>Grace</i>".to_owned()), role: Some(Role::HelpDesk) }
}

fn at() -> Timestamp {
    Timestamp::from_secs(1_800_000_000)
}

fn envelope(ttl: Duration) -> Envelope {
    Envelope { to: ada(), created_at: at(), ttl, requested_by: None }
}

fn changes() -> [AccountChange; 33] {
    let name = || CHOSEN_NAME.to_owned();
    let address = || "b\u{2026}@evil.test".to_owned();
    let effects = ReportEffects {
        sessions_ended: 2,
        suspended: vec![name()],
        unconfirmed_keys: Vec::new(),
        app_passwords: 1,
        admin_tokens: 1,
        needs_recovery: false,
        signed_in_with: Vec::new(),
        used_removed_factor: false,
    };
    let factor = |kind| {
        let record =
            FactorRecord::confirmed([1; 16].into(), kind, name(), Vec::new().into(), at() - Duration::from_hours(50));
        FactorSummary::new(&User::default(), &record)
    };
    let app = || factor(totp::KIND);
    let key = || factor(passkey::KIND);
    let added_now = |mut summary: FactorSummary| {
        summary.added_at = at();
        summary
    };
    [
        AccountChange::FactorAdded {
            factor: app(),
            provider: None,
            is_before_codes: true,
            is_welcome: true,
            ends_sessions: false,
        },
        AccountChange::FactorAdded {
            factor: key(),
            provider: Some("1Password"),
            is_before_codes: false,
            is_welcome: false,
            ends_sessions: true,
        },
        AccountChange::FactorRenamed(app()),
        AccountChange::FactorRemoved(app()),
        AccountChange::FactorRemoved(added_now(key())),
        AccountChange::KeyCloned(key()),
        AccountChange::KeySynced(key()),
        AccountChange::VaultLinked(key()),
        AccountChange::VaultUnlinked(key()),
        AccountChange::Created(Vec::new()),
        AccountChange::Created(vec![added_now(app()), added_now(factor(hotp::KIND))]),
        AccountChange::SignedIn,
        AccountChange::CodesRenewed,
        AccountChange::RecoveryCodeUsed(1),
        AccountChange::AddressChanged(address()),
        AccountChange::AddressReplaced(address()),
        AccountChange::AddressRestored(address()),
        AccountChange::FactorThrottled(vec![app()]),
        AccountChange::FactorLocked(vec![app()]),
        AccountChange::SessionsEnded,
        AccountChange::Exported,
        AccountChange::Deleted,
        AccountChange::Reported { effects, suspended: vec![app()], unconfirmed_keys: vec![key()] },
        AccountChange::KeyApproved(key()),
        AccountChange::RecoveryLinkIssued(Box::new(Recovery {
            issuer: Some(help_desk()),
            removed: vec![app()],
            intruder_since: None,
        })),
        AccountChange::RecoveryLinkRedeemed(Box::new(Recovery {
            issuer: None,
            removed: vec![key()],
            intruder_since: Some(key().added_at),
        })),
        AccountChange::AddressReleased(address()),
        AccountChange::FactorsReset,
        AccountChange::Unblocked,
        AccountChange::AppPasswordCreated(name()),
        AccountChange::AppPasswordRemoved(name()),
        AccountChange::AdminTokenCreated(name()),
        AccountChange::ApplicationLocked("VPN".to_owned()),
    ]
}

fn notification(change: &AccountChange) -> Sample {
    let kind = change.kind();
    let (link, expected_link) = match kind {
        EventKind::Deleted
        | EventKind::AddressRestored
        | EventKind::RecoveryLinkIssued
        | EventKind::RecoveryLinkRedeemed => (None, None),
        EventKind::Disowned => (None, Some(format!("{ORIGIN}/sign-in"))),
        EventKind::ApplicationLocked => (None, Some(format!("{ORIGIN}/account"))),
        _ => (Some(REPORT_LINK), Some(REPORT_LINK.to_owned())),
    };
    let origin = match kind {
        EventKind::Reset | EventKind::Unblocked => ChangeOrigin::admin(at()),
        EventKind::ApplicationLocked => {
            ChangeOrigin { source: EventSource::Network("192.0.2.7".to_owned()), ..ChangeOrigin::admin(at()) }
        }
        _ => ChangeOrigin {
            source: EventSource::Network("192.0.2.7".to_owned()),
            browser: BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) },
            ..ChangeOrigin::admin(at())
        },
    };
    let email = NotificationDraft::new(sender(), owner().address, change, origin, link.map(str::to_owned))
        .render(sender())
        .email;
    Sample { name: format!("{kind:?}"), email, link: expected_link, code: None }
}

fn digest_sample() -> Sample {
    let digest = Digest {
        counts: vec![(EventKind::Renamed, 4_797), (EventKind::Exported, 1)],
        until: at() + Duration::from_mins(2),
        sources: vec![EventSource::Network("192.0.2.7".to_owned()), EventSource::Admin],
        has_more_sources: true,
        report_link: Some(REPORT_LINK.to_owned()),
        language: i18n::current(),
        ..Digest::new(ada(), at())
    };
    let email = digest.render(sender(), at());
    Sample { name: "Digest".to_owned(), email, link: Some(REPORT_LINK.to_owned()), code: None }
}

/// Returns all kinds of emails, in the current language.
fn samples() -> Vec<Sample> {
    let codes = CodeForm::iter().map(|form| Sample {
        name: format!("Code{form:?}"),
        email: email_code(sender(), envelope(Duration::from_mins(5)), form, "042917"),
        link: None,
        code: Some("042917".to_owned()),
    });
    let key = ApiKey::from([0xab; 20]);
    let bare_invitation = || InvitationEmail {
        to: Person { name: None, ..owner() },
        inviter: None,
        resent_by: None,
        note: None,
        applications: Vec::new(),
        has_organisation: true,
        link: format!("{ORIGIN}/invitation#ticket=abc"),
    };
    let invitation = InvitationEmail {
        to: owner(),
        inviter: Some(help_desk()),
        note: Some("<i>See you on Monday.</i>"),
        applications: (1..=7).map(|number| format!("<i>Wiki {number}</i>")).collect(),
        ..bare_invitation()
    };
    let wiki = Some(("Wiki", Some(at())));
    let expiry = |kind| expiry_notice(sender(), owner(), kind, CHOSEN_NAME, at() + Duration::from_hours(7 * 24), at());
    let failing = |step| backup_alert(sender(), ada(), step, at() - Duration::from_hours(24), at());
    let leaver = |address: &str, cause, count| super::DepartureNotice {
        address: address.parse().expect("an address"),
        cause,
        api_keys: 1,
        credentials: super::ProgramCredentials { app_passwords: count, admin_tokens: count },
        invitations: count,
        enrolling: count,
        shared_accounts: count,
    };
    let leavers = [
        leaver("grace@example.org", super::DepartureCause::Disabled, 2),
        leaver("ben@example.org", super::DepartureCause::Deleted, 0),
        leaver("kim@example.org", super::DepartureCause::EndDate(at()), 0),
    ];
    let others = [
        ("ApiKey", api_key(sender(), envelope(Duration::from_hours(24)), &key), "/api-keys", Some(key.to_string())),
        ("BareInvitation", bare_invitation().render(sender(), at()), "/invitation#ticket=abc", None),
        ("Invitation", invitation.render(sender(), at()), "/invitation#ticket=abc", None),
        ("Restored", super::template::restored(sender(), owner(), at(), at()), "/sign-in", None),
        ("BackupsFail", failing(BackupStep::Write), "/admin", None),
        ("UploadsFail", failing(BackupStep::Upload), "/admin", None),
        ("Reminder", super::reminder(sender(), owner(), false, None, at()), "/account/add", None),
        ("ReminderOfPasskey", super::reminder(sender(), owner(), true, wiki, at()), "/account/add/passkey", None),
        ("AppPasswordExpires", expiry(ExpiringKind::AppPassword), "/account/app-password", None),
        ("AdminTokenExpires", expiry(ExpiringKind::AdminToken), "/admin/tokens", None),
        ("Departures", super::departure_alert(sender(), ada(), &leavers, 3, at()), "/admin/people", None),
        ("DirectoryHeld", directory_alert(sender(), ada(), 6, at()), "/admin/directory", None),
        ("Test", test(sender(), ada(), at()), "/", None),
    ];
    let others = others.into_iter().map(|(name, email, path, code)| {
        let link = Some(format!("{ORIGIN}{path}"));
        Sample { name: name.to_owned(), email, link, code }
    });
    codes.chain(others).chain(changes().map(|change| notification(&change))).chain([digest_sample()]).collect()
}

fn in_each_language(check: impl Fn(Language, &Sample)) {
    for language in Language::ALL {
        with_language(language, || samples().iter().for_each(|sample| check(language, sample)));
    }
}

/// Returns the visible text of an HTML document, one line for each block.
fn visible_lines(html: &str) -> Vec<String> {
    let (_, body) = html.split_once("<body").expect("a body");
    let mut text = String::new();
    for part in body.split('<') {
        let (tag, content) = part.split_once('>').expect("a tag");
        let ends_line = !["a ", "/a", "strong", "/strong"].iter().any(|inline| tag.starts_with(inline));
        if ends_line {
            text.push('\n');
        }
        if !tag.contains("aria-hidden") {
            text.push_str(content);
        }
    }
    for (escaped, character) in
        [("&nbsp;", " "), ("&#60;", "<"), ("&#62;", ">"), ("&#34;", "\""), ("&#39;", "'"), ("&#38;", "&")]
    {
        text = text.replace(escaped, character);
    }
    text.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

/// Returns the values of all attributes with this name.
fn attributes<'a>(html: &'a str, name: &str) -> Vec<&'a str> {
    let start = format!(" {name}=\"");
    html.split(&start).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

fn colon(language: Language) -> &'static str {
    if language == Language::French { "\u{a0}:" } else { ":" }
}

#[test]
fn text_and_html_parts_have_same_content() {
    in_each_language(|language, Sample { name, email, .. }| {
        let mut html = visible_lines(email.html.expose());
        assert_eq!(html.remove(0), sender().portal, "{name}");

        // In the text version, a link is below its label, and list items and quotations have a prefix.
        let before_link = format!("{}\nhttps:", colon(language));
        let text = email.text.expose().replace(&before_link, "\nhttps:").replace("\n- ", "\n").replace("\n> ", "\n");
        let text: Vec<_> = text.lines().filter(|line| !line.is_empty() && !line.starts_with(ORIGIN)).collect();
        assert_eq!(text, html, "{name} in {language:?}");
    });
}

#[test]
fn subject_names_portal_and_omits_api_key_and_factor_name() {
    in_each_language(|language, Sample { name, email, code, .. }| {
        let subject = email.subject.expose();
        let is_key = code.as_ref().is_some_and(|code| code.len() == 40);
        assert!(!is_key || !subject.contains("abab"), "a subject is shown on lock screens");
        assert!(subject.contains("<b>Wall</b>") && !subject.contains("phone"), "{name} in {language:?}: {subject}");
    });
}

#[test]
fn emails_have_only_own_links_and_no_remote_content() {
    in_each_language(|language, Sample { name, email, link, .. }| {
        let html = email.html.expose();
        let urls = attributes(html, "href");
        let is_own = |url: &&str| url.starts_with(ORIGIN) || *url == "mailto:it@example.org";
        assert!(urls.iter().all(is_own), "{name} in {language:?}: {urls:?}");
        assert!(link.as_deref().is_none_or(|link| urls.contains(&link)), "{name} in {language:?}");

        for pattern in ["src=", "url(", "@import", "<link", "<img", "background=", "<script"] {
            assert!(!html.contains(pattern), "{name}: {pattern}");
        }
        let is_on_own_line = |link: &String| email.text.expose().lines().any(|line| line == link);
        assert!(link.as_ref().is_none_or(is_on_own_line), "{name} in {language:?}");
    });
}

#[test]
fn codes_appear_on_own_line_and_never_in_notifications() {
    in_each_language(|language, Sample { name, email, code, .. }| {
        let text = email.text.expose();
        let codes: Vec<_> = text.lines().filter(|line| line.parse::<postern_core::model::Code>().is_ok()).collect();
        match code {
            Some(code) => assert_eq!(text.lines().filter(|line| line == code).count(), 1, "{name} in {language:?}"),
            None => assert!(codes.is_empty(), "{name} in {language:?}: {codes:?}"),
        }
    });
}

#[test]
fn no_email_states_the_same_time_twice() {
    in_each_language(|language, Sample { name, email, .. }| {
        let text = email.text.expose();
        // A time is the four words before the zone, as in "15 January 2027, 08:00 UTC".
        let times = text.match_indices(" UTC").map(|(end, _)| text[..end].split_whitespace().rev().take(4).join(" "));

        assert_eq!(times.duplicates().count(), 0, "{name} in {language:?}: {text}");
    });
}

#[test]
fn chosen_text_forms_no_link() {
    in_each_language(|_, Sample { name, email, .. }| {
        let text = email.text.expose();
        assert!(!text.contains("evil.test") && !text.contains("://evil"), "{name}");
    });
}

#[test]
fn service_code_names_the_service_and_has_no_link_or_text_of_the_caller() {
    for language in Language::ALL {
        let render = || service_code(sender(), envelope(Duration::from_mins(5)), "<i>Shop</i>", "042917");
        let email = with_language(language, render);
        let html = email.html.expose();

        assert!(email.subject.expose().starts_with(&format!("<i>Shop</i>{} 042917", colon(language))));
        assert_eq!(visible_lines(html)[0], "<i>Shop</i>");
        assert!(!html.contains(&with_language(language, || t!("mail-code-sign-in"))), "{html}");
        assert!(!["href", "src=", "example.org", "<i>"].iter().any(|pattern| html.contains(pattern)), "{html}");
        assert!(!postern_core::model::typed_text::contains_link(email.text.expose()));
        assert_eq!(email.reply_to, None);
        assert!(!email.text.expose().contains("browser"), "only the service knows where its code works");
    }
}

#[test]
fn user_text_is_escaped_in_html() {
    in_each_language(|_, Sample { name, email, .. }| {
        let html = email.html.expose();
        assert!(!html.contains("<b>") && !html.contains("<i>"), "{name}");
    });
}

#[test]
fn emails_are_fully_translated() {
    for language in Language::ALL.into_iter().filter(|language| *language != Language::English) {
        for (english, translated) in samples().iter().zip(with_language(language, samples)) {
            let html = translated.email.html.expose();
            assert!(html.contains(&format!("lang=\"{}\"", language.tag())));

            let english_lines = visible_lines(english.email.html.expose());
            let lines = visible_lines(html);
            // Only the name of the portal, the code and what people wrote may be the same in both languages.
            let untranslated = english_lines
                .iter()
                .skip(1)
                .filter(|line| Some(*line) != english.code.as_ref() && !line.ends_with("</i>") && lines.contains(line));
            assert_eq!(untranslated.count(), 0, "{} in {language:?}", english.name);
        }
    }
}

#[test]
fn code_follows_the_first_colon_and_no_link_is_labelled_as_a_code() {
    in_each_language(|language, Sample { name, email, code, .. }| {
        let Some(code) = code else { return };
        let text = email.text.expose().to_lowercase();

        let (_, rest) = text.split_once(':').expect("a colon");
        assert!(rest.trim_start().starts_with(code), "{name} in {language:?}");

        let Some((before_link, _)) = text.split_once(ORIGIN) else { return };
        let label = before_link.lines().last().expect("a label");
        assert!(!["code", "key", "schlüssel", "clé"].iter().any(|word| label.contains(word)), "{label}");
    });
}

#[test]
fn replies_go_to_support_unless_they_would_quote_a_secret() {
    for Sample { name, email, code, .. } in samples() {
        let has_secret = code.is_some() || email.text.expose().contains("ticket=");
        let reply_to = email.reply_to.map(String::from);
        assert_eq!(reply_to.as_deref(), (!has_secret).then_some("it@example.org"), "{name}");
    }

    let by_telephone = Sender { support: Some("extension 12"), ..sender() };
    assert_eq!(test(by_telephone, ada(), at()).reply_to, None);
}

#[test]
fn report_link_is_never_the_button() {
    for Sample { name, email, .. } in samples() {
        let html = email.html.expose();
        let text_link = format!(r#"<a class="link" href="{REPORT_LINK}""#);
        assert_eq!(html.matches(REPORT_LINK).count(), html.matches(&text_link).count(), "{name}");
    }
}

#[test]
fn emails_match_snapshots() {
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/src/email/snapshots");
    let print = |Sample { name, email, .. }| {
        format!("=== {name}\nSubject: {}\n\n{}", email.subject.expose(), email.text.expose())
    };

    insta::with_settings!({ snapshot_path => directory, prepend_module_to_snapshot => false, omit_expression => true }, {
        for (name, language) in [("en", Language::English), ("de", Language::German)] {
            let emails: Vec<_> = with_language(language, samples).into_iter().map(print).collect();
            insta::assert_snapshot!(name, emails.join("\n"));
        }
    });
}
