//! The kinds of second factor, one folder each: use cases, page, challenge and texts. [`postern_core::factor`] verifies
//! their answers.
//!
//! A kind is a type that implements [`FactorModule`] and a line in [`FactorModules::built_in`]. Everything else uses
//! the registry. Only the email code and recovery codes are named elsewhere, because they have rules of their own.

#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

pub mod email;
pub mod hotp;
pub mod oath;
pub mod recovery;
pub mod totp;
pub mod webauthn;

use std::sync::Arc;

use leptos::prelude::AnyView;

use crate::holders::FactorMethod;
use crate::web::factor::{FactorCatalog, FactorDisplay};
use crate::web::form::FormRoute;
use postern_core::factor::{hotp::Hotp, recovery_codes::RecoveryCodes, security_key::SecurityKey, totp::Totp};

/// A kind of second factor with its page and forms.
pub trait FactorModule: FactorDisplay {
    /// Returns the view of its [`page`](FactorDisplay::page), if it has one.
    fn view(&self) -> Option<fn() -> AnyView> {
        None
    }

    /// Returns the forms of its pages.
    fn forms(&self) -> Vec<FormRoute> {
        Vec::new()
    }
}

/// The kinds of second factor of a portal, in the order of the walkthrough.
#[derive(Clone)]
pub struct FactorModules(Vec<Arc<dyn FactorModule>>);

impl FactorModules {
    /// Returns the kinds that every portal offers. `totp_skew` is the number of time steps before and after the current
    /// one whose codes are accepted, 0 or 1 (RFC 6238 §5.2).
    pub fn built_in(totp_skew: u64) -> Self {
        Self(vec![Arc::new(Totp { skew: totp_skew }), Arc::new(Hotp), Arc::new(SecurityKey), Arc::new(RecoveryCodes)])
    }

    /// Adds more kinds.
    #[must_use]
    pub fn with(mut self, more: impl IntoIterator<Item = Arc<dyn FactorModule>>) -> Self {
        self.0.extend(more);
        self
    }

    pub fn iter(&self) -> impl Iterator<Item = &dyn FactorModule> {
        self.0.iter().map(AsRef::as_ref)
    }

    /// Returns the kinds as [`Services::open`](crate::Services::open) takes them.
    pub fn methods(&self) -> Vec<Arc<dyn FactorMethod>> {
        self.0.iter().map(|module| Arc::clone(module) as Arc<dyn FactorMethod>).collect()
    }

    /// Returns the catalogue for pages that show several kinds.
    pub fn catalog(&self) -> FactorCatalog {
        FactorCatalog::new(self.0.iter().map(|module| Arc::clone(module) as Arc<dyn FactorDisplay>))
    }
}
