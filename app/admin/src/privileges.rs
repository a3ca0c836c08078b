//! What an account has that not every operator can grant.

use postern_core::model::EmailAddress;
use postern_core::rules::sign_up::SignUp;
use postern_identity::backend::Backend;
use postern_identity::users::user_names::is_at_own_domain;

/// Returns whether an address is outside the organisation, so that whoever has it would keep the account after leaving.
/// A portal that is open to all and names no domain has no outside.
pub(crate) fn is_outside(backend: &Backend, address: &EmailAddress) -> bool {
    let is_public = matches!(backend.settings.sign_up, SignUp::Open) && backend.settings.domains.is_empty();
    !is_public && !is_at_own_domain(backend, address)
}
