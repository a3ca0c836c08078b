//! The set-up pages in each of their states.

use std::time::Duration;

use postern_core::model::PasskeyError;
use postern_sign_in::factors::recovery::NewRecoveryCodes;
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};

use super::codes::CodesPage;
use super::details::DetailsPage;
use super::draft::Draft;
use super::layout::{MailState, ServerState};
use super::link::{CompletePage, NeedsLinkPage};
use super::passkey::PasskeyPage;
use crate::paths;
use crate::service::AdministratorDetails;

pub fn samples(samples: &mut Samples) {
    details(samples);
    passkey(samples);
    codes(samples);
    link(samples);
}

fn healthy_server() -> ServerState {
    let mail = MailState::Configured("mail.example.org:587".to_owned());
    ServerState { is_https: true, relying_party: "id.example.org".to_owned(), accounts: 0, mail }
}

fn server_with_warnings() -> ServerState {
    let mail = MailState::Failing("535 5.7.8 Authentication failed".to_owned());
    ServerState { is_https: false, relying_party: "localhost".to_owned(), accounts: 12, mail }
}

fn details(samples: &mut Samples) {
    let now = at();
    let expires_at = now + Duration::from_mins(28);
    let taken = FlashMessage::from(Refusal::AddressTaken);
    for (name, server, flash) in [
        ("setup-details", healthy_server(), FlashMessage::default()),
        ("setup-details-address-taken", server_with_warnings(), taken),
    ] {
        samples.add(
            name,
            paths::SETUP,
            || view! { <DetailsPage server saved=None flash portal="Postern" now expires_at /> },
        );
    }
}

fn passkey(samples: &mut Samples) {
    let now = at();
    let expires_at = now + Duration::from_mins(27);
    let unverified = FlashMessage::from(Refusal::BadRegistration(PasskeyError::UserNotVerified));
    for (name, flash, signed_in_as) in [
        ("setup-passkey", FlashMessage::default(), None),
        ("setup-passkey-unverified", unverified, Some("grace@example.org".to_owned())),
    ] {
        let address = "ada@example.org".parse().expect("an address");
        let draft = Draft {
            id: "8f2kq9".to_owned(),
            details: AdministratorDetails { name: "Ada Okafor".into(), address, chosen_user_name: None },
        };
        let server = healthy_server();
        let origin = "https://id.example.org";
        samples.add(
            name,
            Page::SETUP_PASSKEY,
            || view! { <PasskeyPage server draft flash signed_in_as origin now expires_at /> },
        );
    }
}

fn codes(samples: &mut Samples) {
    let codes = (0..10).map(|n| format!("k{n}qm-x3fp-9t2w-hc4v-b8n{n}").into()).collect();
    let set = NewRecoveryCodes { codes, created_at: at(), pending_set: None };
    let server = healthy_server();
    let address = "ada@example.org".to_owned();
    let page = || view! { <CodesPage server set portal="Postern" origin="http://localhost:3000" address /> };
    samples.add("recovery-codes-setup", Page::SETUP_PASSKEY, page);
}

fn link(samples: &mut Samples) {
    samples.add("setup-needs-link", paths::SETUP, || view! { <NeedsLinkPage /> });
    samples.add("setup-complete", paths::SETUP, || view! { <CompletePage /> });
}
