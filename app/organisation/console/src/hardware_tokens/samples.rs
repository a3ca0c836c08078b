//! The pages of hardware tokens with fixture data.

use postern_admin::AccountPage;
use postern_core::engine::Paged;
use postern_core::model::Role::{Administrator, Auditor};
use postern_management::{InventoryToken, TokenAssignee, TokenFilter};
use postern_web::ui::samples::Samples;

use super::assign::Choices;
use super::{add, assign, list, remove};
use crate::paths;
use crate::sample_data::{Pages, ada, summary};

pub fn samples(samples: &mut Samples) {
    let mut pages = Pages { samples, prefix: "console-hardware-" };

    let inventory = vec![token("TK1", Some(assignee(true))), token("TK2", Some(assignee(false))), token("TK3", None)];
    for (name, role, items) in [
        ("tokens", Administrator, inventory.clone()),
        ("tokens-read-only", Auditor, inventory),
        ("tokens-empty", Administrator, Vec::new()),
    ] {
        pages.add_as(role, name, paths::HARDWARE_TOKENS, &|frame| {
            list::view(frame, &TokenFilter::default(), Paged { items: items.clone(), next: None }, true)
        });
    }
    pages.add("token-import", paths::IMPORT_TOKENS, &add::import_view);
    pages.add("token-new", paths::NEW_TOKEN, &add::new_view);

    for (name, items) in [("token-assign", vec![token("TK3", None)]), ("token-assign-none", Vec::new())] {
        pages.add(name, paths::ASSIGN_TOKEN, &|frame| {
            let tokens = Paged { items: items.clone(), next: None };
            let people = AccountPage { items: vec![summary()], next: None, total: 1 };
            assign::view(frame, Choices { tokens, serial: "TK3".into(), search: "ada".into(), people })
        });
    }
    pages.add("token-take-back", paths::TAKE_BACK_TOKEN, &|frame| {
        remove::take_back_view(frame, "TK1".into(), assignee(true))
    });
    pages.add("token-delete", paths::DELETE_TOKEN, &|frame| remove::delete_view(frame, "TK3".into(), true));
}

fn token(serial: &str, assignee: Option<TokenAssignee>) -> InventoryToken {
    InventoryToken { serial: serial.into(), kind: "totp".into(), was_used: false, assignee }
}

fn assignee(has_confirmed: bool) -> TokenAssignee {
    TokenAssignee { person: ada(), has_role: false, has_confirmed, has_other_factor: false }
}
