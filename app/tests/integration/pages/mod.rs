//! Invariants checked on every sample page.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use postern_core::model::Language;
use postern_identity::i18n::with_language;
use postern_sign_in::factors;
use postern_web::ui::samples::{Sample, Samples, error_pages};

/// Renders every sample page in the current language.
fn render_samples() -> Vec<Sample> {
    render_samples_with(Samples::default())
}

fn render_samples_with(mut samples: Samples) -> Vec<Sample> {
    postern_self_service::samples(&mut samples);
    postern_console::samples(&mut samples, &factors::built_in(1));
    postern_sample_company::samples(&mut samples);
    postern_mfa_api::samples(&mut samples);
    postern_quorum::samples(&mut samples);
    postern_setup::samples(&mut samples);
    postern_sign_in::samples(&mut samples);
    postern_sso::forward_auth::samples(&mut samples);
    postern_sso::oidc::samples(&mut samples);
    postern_sso::radius::samples(&mut samples);
    postern_vault::samples(&mut samples);
    postern_walkthrough::samples(&mut samples, postern_sample_company::COMPANY_VIEWS);
    error_pages(&mut samples);
    samples.pages
}

static ENGLISH: LazyLock<Vec<Sample>> = LazyLock::new(render_samples);
static GERMAN: LazyLock<Vec<Sample>> = LazyLock::new(|| with_language(Language::German, render_samples));

/// Returns the name and HTML of every sample page.
fn all_pages() -> Vec<(String, String)> {
    ENGLISH.iter().map(|sample| (sample.name.clone(), sample.html.clone())).collect()
}

fn page(name: &str) -> &'static str {
    &ENGLISH.iter().find(|sample| sample.name == name).expect(name).html
}

fn count(html: &str, needle: &str) -> usize {
    html.matches(needle).count()
}

/// Strips `<template>` elements.
fn without_templates(html: &str) -> String {
    let mut depth = 0;
    let mut outside = String::new();
    for piece in html.split_inclusive('>') {
        depth += count(piece, "<template");
        if depth == 0 {
            outside.push_str(piece);
        }
        depth -= count(piece, "</template>");
    }
    outside
}

#[test]
fn no_page_has_inline_script_or_style_or_hydration_data() {
    for (name, html) in all_pages() {
        assert!(!html.contains("style="), "{name}");
        assert!(!html.contains("<style"), "{name}");
        assert!(!html.contains("data-hk"), "{name}");
        assert_eq!(count(&html, "<script"), count(&html, "<script type=\"module\" src="), "{name}");
        for handler in [" onclick", " onload", " onsubmit", "javascript:"] {
            assert!(!html.contains(handler), "{name}: {handler}");
        }
    }
}

#[test]
fn pages_have_doctype_language_one_h1_and_one_main() {
    for (name, html) in all_pages() {
        assert!(html.starts_with("<!DOCTYPE html><html lang=\"en\">"), "{name}");
        assert_eq!(count(&without_templates(&html), "<h1"), 1, "{name}");
        assert_eq!(count(&html, "<main"), 1, "{name}");
    }
}

#[test]
fn every_page_lets_somebody_who_is_signed_in_sign_out() {
    const CONTROLS: [&str; 3] =
        [r#"action="/forms/sign-out""#, r#"action="/forms/oidc/logout""#, r#"href="/sign-out""#];

    let pages = render_samples_with(Samples { is_signed_in: true, ..Samples::default() });

    // Skip the pages of sample applications, which represent other sites.
    for Sample { name, html, .. } in pages.iter().filter(|page| !page.path.starts_with("/sample-application")) {
        assert!(CONTROLS.iter().any(|control| html.contains(control)), "{name}");
    }
}

#[test]
fn every_page_renders_in_german() {
    for Sample { name, html, .. } in GERMAN.iter() {
        assert!(html.starts_with("<!DOCTYPE html><html lang=\"de\">"), "{name}");
        // Every page layout has either the logo, which links to the home page, or the skip link.
        assert!(html.contains("Postern, Startseite") || html.contains("Zum Inhalt springen"), "{name}");
    }
}

/// Strings exempt from translation: sample user input, a shell command and an OAuth error description.
const UNTRANSLATED_TEXTS: [&str; 5] = [
    "the front desk",
    "A browser that says nothing",
    "The domain has to be renewed",
    "age -d -i",
    "redirect_uri is not registered",
];

#[test]
fn german_pages_contain_no_english() {
    const ENGLISH_WORDS: [&str; 10] = ["the", "your", "you", "with", "this", "and", "is", "for", "of", "to"];
    let mut found = Vec::new();

    // The emails in the outbox are in English.
    for Sample { name, html, .. } in GERMAN.iter().filter(|sample| !sample.name.starts_with("outbox")) {
        let content = html.split("<main").nth(1).unwrap_or_default();

        // Extract the text nodes.
        let texts =
            content.split('>').filter_map(|piece| piece.split('<').next()).filter(|text| !text.trim().is_empty());
        for text in texts.filter(|text| !UNTRANSLATED_TEXTS.iter().any(|exempt| text.contains(exempt))) {
            if text.split(|c: char| !c.is_alphanumeric() && c != '_').any(|word| ENGLISH_WORDS.contains(&word)) {
                found.push(format!("{name}: {text}"));
            }
        }
    }

    found.dedup();
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn page_title_has_error_prefix_when_form_is_rejected() {
    for (name, html) in all_pages() {
        let shows_error = without_templates(&html).contains("<div class=\"note refused\"");
        let title = html.split("<title>").nth(1).unwrap_or_default();
        if shows_error {
            assert!(title.starts_with("Error: "), "{name}");
        }
    }
}

/// Firefox treats CSS properties that SVG's `<animate>` changes as inline styles, which the Content Security Policy
/// blocks.
#[test]
fn pages_have_no_svg_animation_blocked_by_csp() {
    for (name, html) in all_pages() {
        assert!(!html.contains("<animate "), "{name}");
    }
}

#[test]
fn pages_have_at_most_one_primary_button() {
    for (name, html) in all_pages() {
        // Only one stage is visible at a time, and an open dialog blocks the rest of the page.
        let html = without_templates(&html);
        for part in html.split("<section data-stage=").flat_map(|stage| stage.split("<dialog")) {
            assert!(count(part, "class=\"button filled\"") <= 1, "{name}");
        }
    }
}

#[test]
fn ids_are_unique_and_aria_describedby_targets_exist() {
    for (name, html) in all_pages() {
        let html = without_templates(&html);
        let ids = attributes(&html, " id=\"");
        let mut unique = ids.clone();

        unique.sort_unstable();
        unique.dedup();
        assert_eq!(ids.len(), unique.len(), "{name}: {ids:?}");

        for list in attributes(&html, " aria-describedby=\"") {
            for id in list.split(' ') {
                assert!(ids.contains(&id), "{name}: nothing has the id {id}");
            }
        }
    }
}

#[test]
fn values_to_copy_are_hidden_from_translators() {
    for (name, html) in all_pages() {
        for id in attributes(&html, " data-copy=\"") {
            let attribute = format!(" id=\"{id}\"");
            let tag = html.split('<').find(|tag| tag.contains(&attribute)).expect(id);
            assert!(tag.contains(" translate=\"no\""), "{name}: {tag}");
        }
    }
}

/// The filter lists of ad blockers hide elements with classes such as `share-body` on every site.
#[test]
fn no_class_looks_like_a_target_of_content_blockers() {
    const PREFIXES: [&str; 6] = ["ad-", "consent-", "cookie-", "promo-", "share-", "social-"];
    for (name, html) in all_pages() {
        for class in attributes(&html, " class=\"").into_iter().flat_map(str::split_whitespace) {
            assert!(!PREFIXES.iter().any(|prefix| class.starts_with(prefix)), "{name}: {class}");
        }
    }
}

#[test]
fn texts_have_no_exclamation_mark_or_please() {
    for (name, html) in all_pages() {
        let text = strip_tags(&html).to_lowercase();
        assert!(!text.contains('!') && !text.contains("please"), "{name}: {text}");
    }
}

#[test]
fn otp_secret_appears_only_in_otpauth_uri_and_manual_entry_box() {
    for (name, html) in all_pages() {
        let expected = usize::from(name.contains("totp-scan") || name.contains("hotp-scan"));
        assert_eq!(count(&html, "JBSWY3DPEHPK3PXP"), 4 * expected, "{name}: in the links");
        assert_eq!(count(&html, ">JBSW<"), 2 * expected, "{name}: in groups");
    }
}

/// Returns whether a form only loads a page, as a search or a selection does.
fn is_query(form: &str) -> bool {
    let is_filter = |action: &&str| action.starts_with("/admin");
    form.contains(" id=\"drawing\"") || attributes(form, " action=\"").first().is_some_and(is_filter)
}

#[test]
fn every_form_but_filters_uses_post_and_has_submit_button() {
    for (name, html) in all_pages() {
        let forms: Vec<_> = html.split("<form").skip(1).collect();

        for form in forms {
            let form = form.split("</form>").next().unwrap_or_default();

            let method = if name.starts_with("vault") || is_drills_share_form(&name, form) {
                "dialog"
            } else if is_query(form) {
                "get"
            } else {
                "post"
            };

            assert!(form.contains(&format!("method=\"{method}\"")), "{name}: {form}");
            // A drill's script submits the signature.
            assert!(form.contains("<button type=\"submit\"") || form.contains("name=\"signature\""), "{name}: {form}");
        }
    }
}

/// The share that answers a drill must never be posted.
fn is_drills_share_form(page: &str, form: &str) -> bool {
    page.starts_with("quorum-drill") && form.contains("name=\"share\"")
}

/// Without `multipart/form-data`, a browser sends only the file's name. File fields without a `name` are exempt,
/// because scripts read them and they are not posted.
#[test]
fn form_that_posts_a_file_is_multipart() {
    for (name, html) in all_pages() {
        for form in html.split("<form").skip(1).filter_map(|form| form.split("</form>").next()) {
            let posts_file = form.split('<').any(|tag| tag.contains(" type=\"file\"") && tag.contains(" name=\""));
            assert!(!posts_file || form.contains("enctype=\"multipart/form-data\""), "{name}: {form}");
        }
    }
}

/// Forms that are safe to submit twice, and so carry no submission token. For example, the export form downloads a
/// file, so its page stays open and would reuse the token. The forms for signing out and for setting up drills must
/// work from a stale page.
const REPEATABLE_FORMS: [&str; 31] = [
    "/forms/account/address/another",
    "/forms/account/distrust",
    "/forms/account/export",
    "/forms/account/hotp/begin",
    "/forms/account/keep/another",
    "/forms/account/keep/skip",
    "/forms/account/sign-out-device",
    "/forms/account/totp/begin",
    "/forms/admin/audit/verify",
    "/forms/admin/hide-checklist",
    "/forms/admin/invitations/preview",
    "/forms/api-keys/another",
    "/forms/api-keys/options",
    "/forms/email-code/another",
    "/forms/hotp/begin",
    "/forms/hotp/start-over",
    "/forms/link",
    "/forms/not-me/start",
    "/forms/oidc/continue",
    "/forms/oidc/switch-account",
    "/forms/phone/forget",
    "/forms/phone/press",
    "/forms/sample-company/leave",
    "/forms/session/begin",
    "/forms/session/end",
    "/forms/session/start-over",
    "/forms/sign-in/another",
    "/forms/sign-out",
    "/forms/totp/begin",
    "/forms/totp/start-over",
    "/quorum/drills",
];

#[test]
fn non_repeatable_forms_have_submission_token() {
    let mut without_token = std::collections::BTreeSet::new();

    for (name, html) in all_pages().iter().filter(|(name, _)| !name.starts_with("vault")) {
        for form in html.split("<form").skip(1).filter_map(|form| form.split("</form>").next()) {
            if !is_query(form) && !is_drills_share_form(name, form) && !form.contains("name=\"submission\"") {
                let action = attributes(form, " action=\"").first().map(ToString::to_string);
                without_token.insert(action.unwrap_or_else(|| panic!("{name}: {form}")));
            }
        }
    }

    assert_eq!(without_token.iter().map(String::as_str).collect::<Vec<_>>(), REPEATABLE_FORMS);
}

/// Unnamed fields cannot leak secrets if a form is submitted by accident.
#[test]
fn vault_fields_have_no_name_and_only_the_secret_allows_autofill() {
    let html = page("vault");

    let fields = ["<input", "<textarea", "<select"].iter().flat_map(|kind| html.split(kind).skip(1));
    let fields: Vec<_> = fields.filter_map(|rest| rest.split('>').next()).collect();

    assert!(fields.len() > 15, "{fields:?}");
    for field in fields {
        let is_secret = field.contains("mistyped");
        let autocomplete = if is_secret { "current-password" } else { "off" };
        // The radio buttons for the format of an export need a name to form a group.
        assert!(!field.replace(" name=\"format\"", "").contains(" name="), "{field}");
        assert!(field.contains(&format!(" autocomplete=\"{autocomplete}\"")), "{field}");
    }
    assert!(!html.contains(" action="), "vault forms must have no action");
}

#[test]
fn new_secrets_appear_once_on_their_pages() {
    for name in ["recovery-codes", "recovery-codes-first", "recovery-codes-setup"] {
        for number in 0..10 {
            assert_eq!(count(page(name), &format!("k{number}qm-x3fp-9t2w-hc4v-b8n{number}")), 1, "{name}");
        }
    }

    assert_eq!(count(page("api-keys-secret"), "q3Zl0VvT9yHkXo2cWm8sJ4bRd7uNf1Ae5gPiK6tYxEw="), 1);
    assert_eq!(count(page("app-password-created"), "postern_"), 1);
    assert_eq!(count(page("console-api-token-created"), "postern_"), 1);
}

#[test]
fn quorum_code_and_shares_appear_only_on_expected_pages() {
    for (name, html) in all_pages() {
        assert_eq!(html.contains("5904\u{a0}0513"), name == "quorum-asked-code", "{name}");

        let echoes_share = ["quorum-ask-bad-reason", "quorum-agree-bad", "quorum-agree-twice"].contains(&name.as_str());
        let shares = if name == "quorum-shares" { 3 } else { usize::from(echoes_share) };
        assert_eq!(
            count(&html, "K7QV3MZP$2$AVfqmk3Yc0rT1mXcJ9mUuVZ1gAwUC8mHq0o4yTqHk1q9sV2xX0d7bNf1"),
            shares,
            "{name}"
        );
    }
}

#[test]
fn secret_fields_are_masked_empty_and_disable_autocomplete() {
    let mut found = 0;

    for (name, html) in all_pages() {
        for input in html.split("<input").skip(1).filter_map(|rest| rest.split('>').next()) {
            if attributes(input, " name=\"").iter().any(|field| field.ends_with("secret")) {
                found += 1;
                assert!(
                    input.contains("type=\"password\"") && input.contains("autocomplete=\"off\""),
                    "{name}: {input}"
                );
                assert!(!input.contains(" value=\"") || input.contains(" value=\"\""), "{name}: {input}");
            }
        }
    }

    assert!(found >= 12, "{found}");
}

#[test]
fn trust_checkbox_precedes_the_controls_that_submit_its_form() {
    let pages = all_pages();
    let before_checkbox: Vec<_> =
        pages.iter().filter_map(|(name, html)| Some((name, html.split_once("name=\"trust\"")?.0))).collect();

    assert!(!before_checkbox.is_empty());
    for (name, html) in before_checkbox {
        let form = html.rsplit("<form").next().unwrap_or_default();
        assert!(!form.contains("name=\"code\"") && !form.contains("<button"), "{name}");
    }
}

#[test]
fn fields_labelled_optional_are_not_marked_required() {
    let mut found = 0;

    for (name, html) in all_pages() {
        for rest in html.split("(optional)</label>").skip(1) {
            found += 1;
            let field = rest.split('<').find(|tag| tag.starts_with("input") || tag.starts_with("textarea"));
            assert!(!field.expect("a field").contains(" required"), "{name}");
        }
    }

    assert!(found > 0);
}

#[test]
fn accounts_are_offered_a_passkey_before_other_factors() {
    for name in ["add-required", "add-first", "add-another"] {
        let html = page(name);
        let position = |text| html.find(text).expect(text);
        assert!(position("data-ceremony=\"create\"") < position("Use an authenticator app"), "{name}");
        assert!(!html.contains("/passkeys\"") && !html.contains("/totp\""), "{name} links to the walkthrough");
    }
}

fn attributes<'a>(html: &'a str, start: &str) -> Vec<&'a str> {
    html.split(start).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

/// Strips HTML tags.
fn strip_tags(html: &str) -> String {
    html.split('<').filter_map(|piece| piece.split_once('>')).map(|(_, text)| text).collect()
}

#[test]
fn printable_pages_show_origin_and_creation_date() {
    let is_printable =
        |name: &str| name == "vault" || ["recovery-codes", "api-keys-secret"].iter().any(|kind| name.starts_with(kind));
    let printable: Vec<_> = all_pages().into_iter().filter(|(name, _)| is_printable(name)).collect();
    assert_eq!(printable.len(), 5);
    for (name, html) in printable {
        assert!(strip_tags(&html).contains("Created at http://localhost:3000 on 21 September 2026"), "{name}");
    }
}

/// Returns the `<main>` element of a page with one block element per line, without the contents of SVG images.
fn main_element(html: &str) -> String {
    let main = &html[html.find("<main").expect("<main>")..html.find("</main>").expect("</main>")];
    let parts = main.split("<svg").map(|part| part.split_once("</svg>").map_or(part, |(_, rest)| rest));
    let blocks = ["<p", "<h", "<div", "<li", "<form", "<input", "<button", "<section", "<label", "<dt", "<tr"];
    let main = parts.collect::<Vec<_>>().join("<svg/>");
    blocks.iter().fold(main, |html, tag| html.replace(tag, &format!("\n{tag}")))
}

/// Each page has one snapshot, which is named after its path and holds all its states.
#[test]
fn pages_match_snapshots() {
    let mut pages: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for Sample { name, path, html } in ENGLISH.iter() {
        let page = match path.as_str() {
            "" => "errors".to_owned(),
            "/" => "front".to_owned(),
            path => path.trim_start_matches('/').replace('/', "-"),
        };
        pages.entry(page).or_default().push(format!("<!-- {name} -->\n{}", main_element(html)));
    }

    insta::with_settings!({ prepend_module_to_snapshot => false, omit_expression => true }, {
        for (page, states) in pages {
            insta::assert_snapshot!(page, states.join("\n\n"));
        }
    });
}

#[test]
fn form_path_constants_match_registered_server_functions() {
    use postern_web::ui::path::*;
    for path in [
        BEGIN_SESSION,
        END_SESSION,
        SIGN_OUT,
        SWITCH_ACCOUNT,
        CHOOSE_LANGUAGE,
        OPEN_LINK,
        NEW_RECOVERY_CODES,
        OPEN_DEMO_CONSOLE,
    ] {
        assert!(leptos::server_fn::axum::server_fn_paths().any(|(declared, _)| declared == path), "{path}");
    }
}
