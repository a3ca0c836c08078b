//! `/quorum`: shows a code of a key for comparison, or splits the key into shares.

use http::StatusCode;
use leptos::prelude::*;
use serde::Deserialize;

use super::{DRILLS, Shown, reader, shown, status};
use crate::pages::views::quorum::{
    self as views, Checked, DEAL_SCRIPTS, DealView, InBrowser, QuorumNote, SHARES_SCRIPTS, ShareView, SharesView,
};
use crate::quorum::{Deal, Dealt, QuorumRefusal, UseCaseError};
use crate::web::context::AppState;
use crate::web::path::Page;
use postern_core::engine::InternalError;
use postern_core::model::typed_text::{NameError, display_name};
use postern_core::model::{Network, Secret};

const HERE: &str = Page::Quorum.path();
/// The maximum length of a name, in characters.
const LONGEST_NAME: usize = 60;

/// The fields of the form, which it shows again after a refusal.
#[derive(Clone, Deserialize)]
pub struct DealForm {
    #[serde(default)]
    key: Secret<String>,
    #[serde(default)]
    size: String,
    #[serde(default)]
    threshold: String,
    #[serde(default)]
    names: String,
    #[serde(default)]
    ages: String,
    /// Sent by the button that only shows a code.
    check: Option<String>,
}

impl Default for DealForm {
    fn default() -> Self {
        let (names, ages) = (String::new(), String::new());
        Self { key: Secret::default(), size: "5".to_owned(), threshold: "3".to_owned(), names, ages, check: None }
    }
}

pub fn deal_page(app: &AppState) -> Shown {
    form(app, DealForm::default(), StatusCode::OK, None, None)
}

/// Shows a code of the key, or splits the key into shares, which only this response contains.
pub async fn deal(app: &AppState, network: Network, typed: DealForm) -> Result<Shown, InternalError> {
    if typed.check.is_some() {
        return Ok(match app.quorum.check(typed.key.expose()) {
            Ok((code, left_secs)) => form(app, typed, StatusCode::OK, None, Some(Checked { code, left_secs })),
            Err(flaw) => refused(app, typed, &flaw.into()),
        });
    }
    let Some(names) = read_names(&typed.names, number(&typed.size)) else {
        let note = QuorumNote::too_many_names();
        return Ok(form(app, typed, StatusCode::UNPROCESSABLE_ENTITY, Some(note), None));
    };
    match app.quorum.deal(network, to_deal(&typed)).await {
        Ok(dealt) => Ok(shares(app, names, !typed.ages.trim().is_empty(), dealt)),
        Err(UseCaseError::Refused(refusal)) => Ok(refused(app, typed, &refusal)),
        Err(UseCaseError::InternalError(error)) => Err(error),
    }
}

/// Parses a number. Returns 0 for any other text, which is then refused.
pub(super) fn number(typed: &str) -> u64 {
    typed.trim().parse().unwrap_or_default()
}

pub(super) fn lines(typed: &str) -> Vec<String> {
    typed.trim_end().lines().map(|line| line.trim().to_owned()).collect()
}

fn to_deal(typed: &DealForm) -> Deal {
    Deal {
        secret: typed.key.clone(),
        size: number(&typed.size),
        threshold: number(&typed.threshold),
        recipients: lines(&typed.ages),
    }
}

/// Returns the names of `size` custodians, empty for an empty line. Returns `None` if there are too many names, or if one
/// is invalid.
pub(super) fn read_names(typed: &str, size: u64) -> Option<Vec<String>> {
    let name = |line: &String| match display_name(line, LONGEST_NAME) {
        Ok(name) => Some(name),
        Err(NameError::Empty) => Some(String::new()),
        Err(NameError::TooLong | NameError::Control) => None,
    };
    let names = lines(typed).iter().map(name).collect::<Option<Vec<_>>>()?;
    (size < 2 || names.len() as u64 <= size).then_some(names)
}

fn refused(app: &AppState, typed: DealForm, refusal: &QuorumRefusal) -> Shown {
    let note = QuorumNote::refused(refusal, app.portal.backend.now());
    form(app, typed, status(refusal), Some(note), None)
}

fn form(
    app: &AppState,
    typed: DealForm,
    status: StatusCode,
    note: Option<QuorumNote>,
    checked: Option<Checked>,
) -> Shown {
    let DealForm { key, size, threshold, names, ages, .. } = typed;
    let ask = Page::AskTogether.path();
    let (max_size, reader) = (app.quorum.max_shares(), reader(app));
    let of_shares = SHARES_SCRIPTS.iter().filter_map(|name| app.assets.script(name));
    let in_browser = InBrowser {
        origin: app.origin.clone(),
        now: app.portal.backend.now(),
        scripts: of_shares.map(|script| script.path.as_str()).collect::<Vec<_>>().join(" "),
    };
    let view = DealView {
        action: HERE,
        ask,
        redeal: Page::Redeal.path(),
        drills: DRILLS,
        key,
        size,
        max_size,
        threshold,
        names,
        ages,
        reader,
        note,
        checked,
        in_browser,
    };
    shown(app, status, HERE, t!("quorum-deal-title"), DEAL_SCRIPTS, move || views::deal(view).into_any())
}

fn shares(app: &AppState, names: Vec<String>, encrypted: bool, dealt: Dealt) -> Shown {
    let Dealt { prefix, threshold, shares, public_keys } = dealt;
    let custodian = |(at, key): (usize, &String)| format!("{key} {}", names.get(at).map_or("", String::as_str));
    let custodians = public_keys.iter().enumerate().map(custodian).collect::<Vec<_>>().join("\n");
    let mut names = names.into_iter();
    let size = shares.len().to_string();
    let named = |(at, text): (usize, _)| {
        let index = (at + 1).to_string();
        let name = names.next().filter(|name| !name.is_empty()).unwrap_or_else(|| t!("quorum-unnamed", index = &index));
        ShareView { index, name, text, encrypted }
    };
    let view = SharesView {
        origin: app.origin.clone(),
        prefix,
        threshold: threshold.to_string(),
        size,
        dealt: app.portal.backend.now(),
        shares: shares.into_iter().enumerate().map(named).collect(),
        kept_until: None,
        by_browser: false,
        drills: DRILLS,
        custodians,
        again: HERE,
    };
    let inside = move || views::shares(view).into_any();
    shown(app, StatusCode::OK, HERE, t!("quorum-shares-title"), SHARES_SCRIPTS, inside)
}
