//! `/account/add/token`: the words of the shared page on which an account adds a token.

use postern_core::factor::hotp::Setting;
use postern_identity::i18n::Message;
use postern_web::ui::path::Page;

use crate::factors::oath::{CodeWording, OathPage, OathSetting as _};
use crate::paths;

impl OathPage for Setting {
    const ADD_PAGE: Page = paths::ADD_TOKEN;

    fn scan_message() -> Message {
        Message::new(t!("hotp-scan-heading"), t!("hotp-scan-intro"))
    }

    fn enrolment_wording(self) -> CodeWording {
        CodeWording {
            kind: Self::KIND,
            format: self.format(),
            wrong: message!("hotp-wrong-first"),
            bad_setting: message!("hotp-bad-setting"),
        }
    }
}
