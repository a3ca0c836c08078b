//! The pages of hardware tokens with fixture data.

use postern_admin::{AccountPage, InventoryToken, NamedPerson, TokenAssignee, TokenFilter};
use postern_core::engine::Paged;
use postern_core::model::Role::{self, Administrator, Auditor};
use postern_web::ui::prelude::*;
use postern_web::ui::samples::Samples;

use super::assign::Choices;
use super::{add, assign, list, remove};
use crate::samples::summary;
use crate::{Frame, paths};

pub fn samples(samples: &mut Samples, frame: &dyn Fn(Page, Role) -> Frame) {
    let mut sample = |name: &str, page, role, view: &dyn Fn(Frame) -> AnyView| {
        samples.add(format!("console-hardware-{name}"), page, || view(frame(page, role)));
    };

    let inventory = vec![token("TK1", Some(assignee(true))), token("TK2", Some(assignee(false))), token("TK3", None)];
    for (name, role, items) in [
        ("tokens", Administrator, inventory.clone()),
        ("tokens-read-only", Auditor, inventory),
        ("tokens-empty", Administrator, Vec::new()),
    ] {
        sample(name, paths::HARDWARE_TOKENS, role, &|frame| {
            list::view(frame, &TokenFilter::default(), Paged { items: items.clone(), next: None }, true)
        });
    }
    sample("token-import", paths::IMPORT_TOKENS, Administrator, &add::import_view);
    sample("token-new", paths::NEW_TOKEN, Administrator, &add::new_view);

    for (name, items) in [("token-assign", vec![token("TK3", None)]), ("token-assign-none", Vec::new())] {
        sample(name, paths::ASSIGN_TOKEN, Administrator, &|frame| {
            let tokens = Paged { items: items.clone(), next: None };
            let people = AccountPage { items: vec![summary()], next: None, total: 1 };
            assign::view(frame, Choices { tokens, serial: "TK3".into(), search: "ada".into(), people })
        });
    }
    sample("token-take-back", paths::TAKE_BACK_TOKEN, Administrator, &|frame| {
        remove::take_back_view(frame, "TK1".into(), assignee(true))
    });
    sample("token-delete", paths::DELETE_TOKEN, Administrator, &|frame| remove::delete_view(frame, "TK3".into(), true));
}

fn token(serial: &str, assignee: Option<TokenAssignee>) -> InventoryToken {
    InventoryToken { serial: serial.into(), kind: "totp".into(), was_used: false, assignee }
}

fn assignee(has_confirmed: bool) -> TokenAssignee {
    let person = NamedPerson {
        id: [1; 16].into(),
        display_name: Some("Ada Lovelace".into()),
        user_name: "ada".into(),
        is_invited: false,
    };
    TokenAssignee { person, has_role: false, has_confirmed, has_other_factor: false }
}
