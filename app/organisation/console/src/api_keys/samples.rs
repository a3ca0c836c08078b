//! The pages of API keys with fixture data.

use postern_admin::{AccountPage, ApiKeyFilter, ApiKeyStatus, ApiKeyView};
use postern_core::engine::Paged;
use postern_core::model::Role::{self, Administrator, Auditor};
use postern_core::model::{EmailPermission, SuspensionCause};
use postern_web::ui::prelude::*;
use postern_web::ui::samples::Samples;

use super::{email_codes, hand_over, list, suspension};
use crate::samples::{api_key, summary};
use crate::{Frame, paths};

pub fn samples(samples: &mut Samples, frame: &dyn Fn(Page, Role) -> Frame) {
    let status = ApiKeyStatus::Suspended(SuspensionCause::Admin);
    let suspended = ApiKeyView { status, is_handed_over: true, prefix: "347a15dc".into(), ..api_key() };
    let unused = ApiKeyView {
        status: ApiKeyStatus::Disabled,
        name: None,
        account: None,
        users: 0,
        last_used_at: None,
        ..api_key()
    };
    let email_permission = EmailPermission::new("Example Shop", 500).expect("a valid name and limit");
    let sending = ApiKeyView { email_permission, emails_today: 12, ..api_key() };
    let keys = vec![sending.clone(), suspended.clone(), unused];

    for (name, role, items) in
        [("", Administrator, keys.clone()), ("-read-only", Auditor, keys), ("-empty", Administrator, Vec::new())]
    {
        samples.add(format!("console-api-keys{name}"), paths::API_KEYS, || {
            list::view(frame(paths::API_KEYS, role), &ApiKeyFilter::default(), Paged { items, next: None }, true)
        });
    }

    samples.add("console-api-key-suspend", paths::SUSPEND_API_KEY, || {
        suspension::suspend_view(frame(paths::SUSPEND_API_KEY, Administrator), api_key())
    });
    samples.add("console-api-key-resume", paths::RESUME_API_KEY, || {
        suspension::resume_view(frame(paths::RESUME_API_KEY, Administrator), suspended)
    });
    samples.add("console-api-key-email-codes", paths::API_KEY_EMAIL_CODES, || {
        email_codes::view(frame(paths::API_KEY_EMAIL_CODES, Administrator), sending)
    });
    samples.add("console-api-key-hand-over", paths::HAND_OVER_API_KEY, || {
        let people = AccountPage { items: vec![summary()], next: None, total: 1 };
        hand_over::view(frame(paths::HAND_OVER_API_KEY, Administrator), api_key(), "ada".into(), people)
    });
}
