//! The service, pages, forms and API types shared by TOTP and HOTP. The module is named after OATH, the initiative that
//! published both algorithms.

pub(super) mod add;
pub mod api;
pub(super) mod challenge;
mod code_form;
mod enrolment_cookie;
mod messages;
mod qr_code;
mod service;

pub use add::{SCRIPTS, add_page};
pub use code_form::{Check, CodeForm, FormScope, after_verification};
pub use messages::{CodeWording, scan_message};
pub use qr_code::{app_links, enrolment_qr_code, manual_entry};
pub use service::{CodeFormat, Enrolment, OathService, OathSetting, Status};
