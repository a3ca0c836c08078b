//! The console's pages with fixture data.

use postern_core::model::{DisplayAddress, EmailAddress, Role};

use super::{Frame, api_tokens, applications, audit, hardware_tokens, overview};
use crate::admin::{AccountState, AccountSummary};
use crate::ui::prelude::*;
use crate::ui::samples::{Samples, at};

pub fn samples(samples: &mut Samples) {
    let frame = |page, role: Role| Frame {
        page,
        permissions: role.permissions().into(),
        flash: FlashMessage::default(),
        now: at(),
        role: Some(role),
        totals: super::Totals { people: 52, groups: 3, applications: 2 },
    };
    applications::samples(samples, &frame);
    overview::samples::samples(samples, &frame);
    super::people::samples::samples(samples, &frame);
    super::groups::samples::samples(samples, &frame);
    hardware_tokens::samples::samples(samples, &frame);
    api_tokens::samples(samples, &frame);
    super::no_access::samples(samples, &frame);
    super::settings::samples(samples, &frame(Page::AdminSettings, Role::Administrator));
    audit::samples(samples, &frame(Page::AdminAudit, Role::Auditor));
    super::person::samples(samples, &frame);
}

fn address() -> DisplayAddress {
    (&"ada@example.org".parse::<EmailAddress>().expect("an address")).into()
}

pub(super) fn summary() -> AccountSummary {
    AccountSummary {
        id: "AQEBAQEBAQEBAQEBAQEBAQ".into(),
        user_name: "ada".into(),
        state: AccountState::Active,
        display_name: Some("Ada Lovelace".into()),
        address: address(),
        created_at: at().rfc3339(),
        last_used_at: Some(at().rfc3339()),
        disabled_at: None,
        role: Some(Role::Auditor),
        factors: vec!["totp".into()],
        sessions: 1,
        app_passwords: 0,
        groups: vec!["staff".parse().expect("a group")],
        last_email: None,
    }
}
