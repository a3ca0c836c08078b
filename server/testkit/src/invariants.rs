//! What must hold on every page. The tests' [browser](crate::browser::Browser) checks each page that it receives.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use postern_identity::i18n::SLOT;
use scraper::{ElementRef, Html, Selector};

use crate::response::TestResponse;

/// Returns the parts of a page that break an invariant.
type Check = fn(&Page<'_>) -> Vec<String>;

const INVARIANTS: [(&str, Check); 12] = [
    ("one h1 and one main", landmarks),
    ("no inline script or style", inline_code),
    ("unique IDs", repeated_ids),
    ("references to IDs that exist", dangling_references),
    ("a label for every field", unlabelled_fields),
    ("no untranslated message", untranslated_texts),
    ("a title that tells of an error", silent_title),
    ("at most one primary button", primary_buttons),
    ("forms that can be submitted", broken_forms),
    ("a submission token in each form", forms_without_token),
    ("fields that behave as their kind needs", misconfigured_fields),
    ("markup that translators and blockers leave alone", endangered_markup),
];

/// Forms that are safe to submit twice, and so carry no submission token. For example, the export form downloads a
/// file, so its page stays open and would reuse the token. The forms for signing out and for setting up drills must
/// work from a stale page.
const REPEATABLE_FORMS: &[&str] = &[
    "/forms/account/address/another",
    "/forms/account/delete/export",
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
    "/forms/api-keys/demo",
    "/forms/api-keys/options",
    "/forms/email-code/another",
    "/forms/hotp/begin",
    "/forms/hotp/start-over",
    "/forms/language",
    "/forms/link",
    "/forms/not-me/start",
    "/forms/oidc/continue",
    "/forms/oidc/logout",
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

/// Compiles a selector once.
macro_rules! css {
    ($text:expr) => {{
        static SELECTOR: LazyLock<Selector> = LazyLock::new(|| Selector::parse($text).expect("a selector"));
        &*SELECTOR
    }};
}

/// Panics if `response` is one of Postern's pages and breaks an invariant.
pub(crate) fn check(response: &TestResponse) {
    // Other programs' pages have no request ID.
    let is_page = response.body.starts_with("<!DOCTYPE html>") && response.headers.contains_key("x-request-id");
    let broken = if is_page { violations(response) } else { Vec::new() };
    assert!(broken.is_empty(), "{} must have {broken:#?}", response.path);
}

/// Names each invariant that the page breaks, with the parts that break it.
pub fn violations(response: &TestResponse) -> Vec<String> {
    let page = Page { html: &response.html(), source: &response.body };
    let results = INVARIANTS.iter().map(|(name, check)| (name, check(&page)));
    results.filter(|(_, parts)| !parts.is_empty()).map(|(name, parts)| format!("{name}: {parts:?}")).collect()
}

struct Page<'a> {
    html: &'a Html,
    source: &'a str,
}

impl Page<'_> {
    /// Returns the matching elements, except those that wait in a `<template>`.
    fn shown<'a>(&'a self, selector: &'a Selector) -> impl Iterator<Item = ElementRef<'a>> {
        self.html.select(selector).filter(|element| !is_inside(*element, "template"))
    }

    fn ids(&self) -> impl Iterator<Item = &str> {
        self.shown(css!("[id]")).filter_map(|element| element.attr("id"))
    }
}

fn is_inside(element: ElementRef<'_>, name: &str) -> bool {
    element.ancestors().filter_map(ElementRef::wrap).any(|ancestor| ancestor.value().name() == name)
}

fn tag(element: ElementRef<'_>) -> String {
    format!("{:?}", element.value())
}

fn landmarks(page: &Page<'_>) -> Vec<String> {
    let counts = [("h1", css!("h1")), ("main", css!("main")), ("language", css!("html[lang]"))]
        .map(|(name, selector)| (name, page.shown(selector).count()));
    counts.iter().filter(|(_, count)| *count != 1).map(|(name, count)| format!("{count} {name}")).collect()
}

/// Firefox takes the properties that SVG's `<animate>` changes for inline styles, so that is forbidden too. A notice
/// on an application's host cannot load a style sheet, and so has its own, which its policy allows by its hash.
fn inline_code(page: &Page<'_>) -> Vec<String> {
    let forbidden = css!(
        "link[rel=stylesheet] ~ style, body style, [style], animate, [data-hk], script:not([src^='/']), [href^='javascript:']"
    );
    let has_handler = |element: &ElementRef<'_>| element.value().attrs().any(|(name, _)| name.starts_with("on"));
    let handlers = page.html.root_element().descendent_elements().filter(has_handler);
    page.html.select(forbidden).chain(handlers).map(tag).collect()
}

fn repeated_ids(page: &Page<'_>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    page.ids().filter(|id| !seen.insert(*id)).map(str::to_owned).collect()
}

fn dangling_references(page: &Page<'_>) -> Vec<String> {
    let ids: BTreeSet<&str> = page.ids().collect();
    let elements = page.shown(css!("[aria-describedby], [aria-labelledby], label[for]"));
    let lists = elements.flat_map(|element| ["aria-describedby", "aria-labelledby", "for"].map(|it| element.attr(it)));
    lists.flatten().flat_map(str::split_whitespace).filter(|id| !ids.contains(id)).map(str::to_owned).collect()
}

fn unlabelled_fields(page: &Page<'_>) -> Vec<String> {
    let labelled: BTreeSet<&str> = page.shown(css!("label[for]")).filter_map(|label| label.attr("for")).collect();
    let fields = css!(":is(input, select, textarea):not([type=hidden], [hidden], [aria-label], [aria-labelledby])");
    let has_label =
        |field: ElementRef<'_>| is_inside(field, "label") || field.attr("id").is_some_and(|id| labelled.contains(id));
    page.shown(fields).filter(|field| !has_label(*field)).map(tag).collect()
}

/// Finds what Fluent writes for a missing message or argument, an unfilled slot, and English on a translated page.
fn untranslated_texts(page: &Page<'_>) -> Vec<String> {
    const ENGLISH: [&str; 5] = ["the", "your", "you", "with", "this"];

    // The parser drops the character of a slot, so search the source. An attribute may hold whatever somebody typed.
    let texts = page.source.split('<').filter(|it| !it.starts_with("textarea")).filter_map(|it| it.split_once('>'));
    let has_marker = |text: &&str| ["No localization for", "{$", SLOT].iter().any(|marker| text.contains(marker));
    let mut found: Vec<String> = texts.map(|(_, text)| text).filter(has_marker).map(str::to_owned).collect();

    let elements = css!("html:not([lang=en]) main :not(pre, code, textarea, bdi, [lang=en], pre *, [lang=en] *)");
    let texts = page.html.select(elements).flat_map(|element| element.children()).filter_map(|it| it.value().as_text());
    let is_english = |text: &str| text.split(|c: char| !c.is_alphanumeric()).any(|word| ENGLISH.contains(&word));
    found.extend(texts.filter(|text| is_english(text)).map(|text| text.to_string()));
    found
}

fn silent_title(page: &Page<'_>) -> Vec<String> {
    let shows_error = page.shown(css!("html[lang=en] #refusal.refused")).next().is_some();
    let titles = page.shown(css!("head > title")).map(|title| title.inner_html());
    titles.filter(|title| shows_error && !title.starts_with("Error: ")).collect()
}

/// Only one stage is visible at a time, and an open dialog blocks the rest of the page.
fn primary_buttons(page: &Page<'_>) -> Vec<String> {
    let scope = |button: ElementRef<'_>| {
        let mut ancestors = button.ancestors().filter_map(ElementRef::wrap);
        ancestors.find(|ancestor| css!("dialog, [data-stage]").matches(ancestor)).map(|ancestor| ancestor.id())
    };
    let mut seen = BTreeSet::new();
    let buttons = page.shown(css!("[class='button filled']"));
    buttons.filter(|button| !seen.insert(scope(*button))).map(|button| button.text().collect()).collect()
}

/// Without `multipart/form-data`, a browser sends only a file's name. A drill's script submits its signature.
fn broken_forms(page: &Page<'_>) -> Vec<String> {
    let is_broken = |form: &ElementRef<'_>| {
        let has = |selector: &Selector| form.select(selector).next().is_some();
        !has(css!("button[type=submit], [name=signature]"))
            || (has(css!("[type=file][name]")) && form.attr("enctype") != Some("multipart/form-data"))
    };
    page.html.select(css!("form[action^='/']:not([role=search])")).filter(is_broken).map(tag).collect()
}

fn forms_without_token(page: &Page<'_>) -> Vec<String> {
    let forms = page.html.select(css!("form[method=post][action^='/']"));
    let unprotected = forms.filter(|form| form.select(css!("[name=submission]")).next().is_none());
    let paths = unprotected.filter_map(|form| form.attr("action")?.split(['?', '#']).next());
    paths.filter(|path| !REPEATABLE_FORMS.contains(path)).map(str::to_owned).collect()
}

/// A secret is masked and never filled in, and a field that is labelled as optional is not required.
fn misconfigured_fields(page: &Page<'_>) -> Vec<String> {
    let secrets =
        css!("[method=post] [name$=secret]:is(:not([type=password][autocomplete=off]), [value]:not([value='']))");
    let labels = page.shown(css!("label[for]")).filter(|label| label.inner_html().ends_with("(optional)"));
    let optional: BTreeSet<_> = labels.map(|label| label.attr("for")).collect();
    let required = page.shown(css!("[required]")).filter(|field| optional.contains(&field.attr("id")));
    page.html.select(secrets).chain(required).map(tag).collect()
}

/// A browser's translator would change a value to copy, and the filter lists of ad blockers hide elements with classes
/// such as `share-body` on every site.
fn endangered_markup(page: &Page<'_>) -> Vec<String> {
    const BLOCKED: [&str; 6] = ["ad-", "consent-", "cookie-", "promo-", "share-", "social-"];

    let copied: BTreeSet<_> = page.shown(css!("[data-copy]")).map(|button| button.attr("data-copy")).collect();
    let translated = page.shown(css!("[id]:not([translate=no])")).filter(|it| copied.contains(&it.attr("id")));
    let is_blocked = |class: &str| BLOCKED.iter().any(|prefix| class.starts_with(prefix));
    let hidden = page.html.select(css!("[class]")).filter(|element| element.value().classes().any(is_blocked));
    translated.chain(hidden).map(tag).collect()
}
