//! Test fixtures that render the page which says how to connect.

use postern_applications::{AccessVerdict, ApplicationVerdict};
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};

use super::page::{Connect, ConnectOutcome, ConnectPage, note};

pub fn samples(samples: &mut Samples) {
    let described = ApplicationVerdict {
        description: Some("The office network".to_owned()),
        url: Some("https://wiki.example.org/vpn".to_owned()),
        ..vpn(AccessVerdict::Allowed { level: 2 })
    };
    let unlocked = FlashMessage::custom(&ConnectOutcome::ApplicationUnlocked("VPN".to_owned()));
    for (name, application, flash) in [
        ("usual", described, FlashMessage::default()),
        ("no-app", vpn(AccessVerdict::NoAuthenticator), FlashMessage::default()),
        ("mailbox", vpn(AccessVerdict::MailboxNotVerified), FlashMessage::default()),
        ("locked", vpn(AccessVerdict::Locked), FlashMessage::default()),
        ("unlocked", vpn(AccessVerdict::Allowed { level: 2 }), unlocked),
    ] {
        samples.add(format!("connect-{name}"), Page::CONNECT, || {
            let note = note(&flash, 10, at());
            let add_app_url = Page::ADD_APP.to_string();
            let connect = Connect { application, user_name: "ada".to_owned(), note, add_app_url };
            view! { <ConnectPage connect /> }
        });
    }
}

fn vpn(access: AccessVerdict) -> ApplicationVerdict {
    ApplicationVerdict {
        id: "vpn".to_owned(),
        name: "VPN".to_owned(),
        description: None,
        url: None,
        uses_radius: true,
        access,
        needs_factor_by: None,
    }
}
