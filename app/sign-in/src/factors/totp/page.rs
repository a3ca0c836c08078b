//! `/account/add/app`: the words of the shared page on which an account adds an authenticator app.

use postern_core::factor::totp::Setting;
use postern_identity::i18n::Message;
use postern_web::ui::path::Page;

use crate::factors::oath::{CodeWording, OathPage, OathSetting as _};

impl OathPage for Setting {
    const ADD_PAGE: Page = Page::ADD_APP;

    fn scan_message() -> Message {
        Message::new(t!("totp-scan-heading"), t!("totp-scan-intro"))
    }

    fn enrolment_wording(self) -> CodeWording {
        CodeWording {
            kind: Self::KIND,
            format: self.format(),
            wrong: message!("totp-wrong"),
            bad_setting: message!("totp-bad-setting"),
        }
    }
}
