//! The demo inbox beside an email code form.

use std::sync::Arc;

use postern_core::model::Email;
use postern_web::ui::prelude::*;

/// The emails that this session requested, newest first. Demo mode provides them as Leptos context.
#[derive(Clone)]
pub struct DemoEmails(pub Arc<[Email]>);

/// Returns the one-time code in an email.
pub fn code_in(email: &Email) -> Option<&str> {
    let is_code = |line: &&str| !line.is_empty() && line.bytes().all(|byte| byte.is_ascii_digit());
    email.text.expose().lines().map(str::trim).find(is_code)
}

pub fn panel(expires_at: Timestamp, action: String) -> Option<AnyView> {
    let DemoEmails(emails) = use_context()?;
    let email = emails.iter().find(|email| email.expires_at == expires_at)?;
    let code = code_in(email)?.to_owned();
    let subject = email.subject.expose().clone();
    let digits = view! { <Digits code=code.clone() /> };
    let panel = view! {
        <DemoPanel title=t!("demo-inbox")>
            <p class="quiet small">{subject}</p>
            <p>{digits}</p>
            <ButtonForm action label=t!("demo-use-code") kind=Kind::Outlined hidden=vec![("code".into(), code)] />
        </DemoPanel>
    };
    Some(panel.into_any())
}
