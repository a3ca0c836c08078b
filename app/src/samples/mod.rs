//! Samples of every page in every state with made-up contents, for tests.

#![allow(clippy::needless_pass_by_value, reason = "samples are made on the spot")]

pub mod cards;
pub mod sign_in;
mod tests;

use leptos::prelude::*;

use crate::factors::FactorModules;
use crate::ui::samples::{Samples, at};
use crate::web::factor::FactorLabel;
use postern_core::model::FactorKind;

/// Returns the name and the whole document of each sample.
pub fn all() -> Vec<(String, String)> {
    let mut pages = Vec::new();
    let mut samples = Samples(pages);
    crate::account::samples(&mut samples);
    crate::sign_in::samples(&mut samples);
    crate::walkthrough::samples(&mut samples);
    crate::ui::samples::error_pages(&mut samples);
    crate::factors::totp::samples(&mut samples);
    crate::factors::hotp::samples(&mut samples);
    crate::factors::recovery::samples(&mut samples);
    crate::clients::samples(&mut samples);
    crate::factors::email::samples(&mut samples);
    crate::factors::webauthn::samples(&mut samples);
    crate::vault::samples(&mut samples);
    crate::gate::samples(&mut samples);
    crate::quorum::pages::samples::samples(&mut samples);
    samples.0
}

/// Returns the label of a kind of factor.
fn label(kind: &FactorKind) -> FactorLabel {
    FactorModules::built_in(1).catalog().label(kind)
}

fn document<V: IntoAny>(_: impl Into<String>, here: &str, page: impl FnOnce() -> V) -> String {
    let mut samples = Samples::default();
    samples.add("", here, page);
    samples.0.remove(0).1
}
