//! Test fixtures that render the vault's page.

use postern_core::rules::Availability;
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};

use super::{Task, VaultPage};

/// Adds the variants of the vault page to `samples`, for snapshot tests.
pub fn samples(samples: &mut Samples) {
    let now = at();
    for (name, unused_days, first_task) in
        [("vault", None, Task::Create), ("vault-with-an-end", Some(400), Task::OpenWithPasskey)]
    {
        samples.add(name, Page::VAULT, || {
            view! { <VaultPage portal="Postern" origin="http://localhost:3000" now unused_days availability=Availability::Everyone first_task /> }
        });
    }
}
