//! The entry to the use cases of an organisation, for one admin.

use std::ops::Deref;

use postern_admin::Administration;
use postern_directory::DirectorySync;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_sso::oidc::Provider;

/// Adds the areas that only an organisation has to an [`Administration`], whose own areas it offers too. Like that, it
/// is bound to one admin, and each area adds the method that builds its service.
#[derive(Clone)]
pub struct Management {
    pub(crate) administration: Administration,
    pub(crate) provider: Provider,
    pub(crate) sync: DirectorySync,
    pub(crate) inventory: HardwareTokens,
}

impl Management {
    /// Returns the use cases for the admin of `administration`.
    pub const fn new(
        administration: Administration,
        provider: Provider,
        sync: DirectorySync,
        inventory: HardwareTokens,
    ) -> Self {
        Self { administration, provider, sync, inventory }
    }

    /// Like [`Administration::with_parameters`].
    #[must_use]
    pub fn with_parameters(self, parameters: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>) -> Self {
        self.map(|admin| admin.with_parameters(parameters))
    }

    /// Changes who the admin is, or what is known about their request.
    #[must_use]
    pub fn map(self, change: impl FnOnce(Administration) -> Administration) -> Self {
        Self { administration: change(self.administration), ..self }
    }
}

impl Deref for Management {
    type Target = Administration;

    fn deref(&self) -> &Administration {
        &self.administration
    }
}
