//! Forms. A [`FormRoute`] is the path of a form and what it does. The process mounts all of them in the same way, and
//! there is no other way to handle a form of a session (see `docs/decisions/forms.md`).

use std::borrow::Cow;
use std::collections::HashMap;
use std::fmt;
use std::future::Future;
use std::pin::Pin;
use std::str::FromStr;

use percent_encoding::percent_decode;
use serde::Serialize;

use super::context::RequestContext;
use super::flash::{EchoedFields, FormRefusal, Outcome};
use super::path::Page;
use super::reply::{RefusedForm, redirect_with_outcome, refused};
use super::submission::FIELD;
use postern_core::engine::{Answer, UseCaseError};
use postern_core::figures;
use postern_core::model::{Code, Refusal, Secret};

/// The maximum number of fields in a form. The longest form has 255 public keys for the shares of a quorum.
const MAX_FIELDS: usize = 512;

/// The fields of a form (`application/x-www-form-urlencoded`, WHATWG URL 5.1), as they were typed.
pub struct FormFields(HashMap<String, Vec<String>>);

/// Error returned for a body that is no valid form: it is not UTF-8, has too many fields, or repeats a field that may
/// occur only once.
#[derive(Debug, thiserror::Error)]
#[error("not a form")]
pub struct NotAForm;

impl FormFields {
    /// Parses a body. Only the field `repeated` may occur more than once.
    pub fn read(body: &[u8], repeated: Option<&str>) -> Result<Self, NotAForm> {
        let mut fields: HashMap<String, Vec<String>> = HashMap::new();
        for (name, value) in pairs(body)? {
            fields.entry(name).or_default().push(value);
        }
        let once = |(name, values): (&String, &Vec<String>)| values.len() == 1 || repeated == Some(name);
        if fields.iter().all(once) { Ok(Self(fields)) } else { Err(NotAForm) }
    }

    /// Returns the value of a field; empty if the form has no such field.
    pub fn text(&self, name: &str) -> &str {
        self.all(name).first().map_or("", String::as_str)
    }

    /// As [`text`](Self::text), but refuses a blank field with [`Refusal::Missing`].
    pub fn required(&self, name: &str) -> Result<&str, Refusal> {
        Some(self.text(name)).filter(|text| !text.trim().is_empty()).ok_or(Refusal::Missing)
    }

    /// Returns the value of a field without surrounding white space; `None` if it is blank.
    pub fn optional(&self, name: &str) -> Option<&str> {
        Some(self.text(name).trim()).filter(|text| !text.is_empty())
    }

    /// Returns all values of a repeated field.
    pub fn all(&self, name: &str) -> &[String] {
        self.0.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns whether the form has no fields but these.
    fn has_only(&self, names: &[&str]) -> bool {
        self.0.keys().all(|name| names.contains(&name.as_str()))
    }

    /// Parses a number; `None` if the field is blank. Refuses anything else with [`Refusal::BadSetting`], which
    /// contains `setting`.
    pub fn number<T: FromStr>(&self, name: &str, setting: &str) -> Result<Option<T>, Refusal> {
        let number = self.optional(name).map(str::parse).transpose();
        number.map_err(|_| Refusal::BadSetting(setting.to_owned()))
    }

    /// Parses a one-time code.
    pub fn code(&self, name: &str) -> Result<Code, Refusal> {
        self.required(name)?.parse().map_err(|_| Refusal::NotACode)
    }
}

impl fmt::Debug for FormFields {
    /// Prints no values, because fields contain codes and secrets.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[form]")
    }
}

/// Returns the names and values of a form in the order in which they were sent.
pub fn pairs(body: &[u8]) -> Result<Vec<(String, String)>, NotAForm> {
    let parts: Vec<&[u8]> = body.split(|byte| *byte == b'&').filter(|pair| !pair.is_empty()).collect();
    if parts.len() > MAX_FIELDS {
        return Err(NotAForm);
    }
    let pair = |part: &[u8]| {
        let mut sides = part.splitn(2, |byte| *byte == b'=');
        let (name, value) = (sides.next().unwrap_or_default(), sides.next().unwrap_or_default());
        Ok((decode(name)?, decode(value)?))
    };
    parts.into_iter().map(pair).collect()
}

fn decode(text: &[u8]) -> Result<String, NotAForm> {
    let spaced: Vec<u8> = text.iter().map(|byte| if *byte == b'+' { b' ' } else { *byte }).collect();
    String::from_utf8(percent_decode(&spaced).collect()).map_err(|_| NotAForm)
}

/// The result of a form's handler.
#[derive(Debug)]
pub enum FormResponse {
    /// 303 See Other, with a message for the next page.
    SeeOther(Outcome, Page),
    /// An HTML page with a secret that is shown once. It is the response itself, because the secret must not be stored
    /// in a message for another page.
    Html(Secret<String>),
    /// A JSON file to be saved under this name.
    File { name: &'static str, json: Vec<u8> },
}

impl FormResponse {
    pub fn file(name: &'static str, content: &impl Serialize) -> Self {
        // Plain structs of strings and numbers always encode.
        Self::File { name, json: serde_json::to_vec(content).unwrap_or_default() }
    }
}

impl From<(Outcome, Page)> for FormResponse {
    fn from((done, page): (Outcome, Page)) -> Self {
        Self::SeeOther(done, page)
    }
}

/// The response to a form.
#[derive(Debug)]
pub struct FormReply {
    pub content: FormContent,
}

/// As [`FormResponse`], after the message for the next page was stored.
#[derive(Debug)]
pub enum FormContent {
    SeeOther(Page),
    Html(Secret<String>),
    File { name: &'static str, json: Vec<u8> },
}

impl From<(Outcome, Page)> for crate::ui::Reply {
    fn from((outcome, page): (Outcome, Page)) -> Self {
        Self::done(outcome, page)
    }
}

impl From<FormResponse> for crate::ui::Reply {
    fn from(response: FormResponse) -> Self {
        match response {
            FormResponse::SeeOther(outcome, page) => Self::done(outcome, page),
            FormResponse::Html(html) => Self::html(html.expose().clone()),
            FormResponse::File { name, json } => {
                Self::file(name, &serde_json::from_slice::<serde_json::Value>(&json).ok())
            }
        }
    }
}

type Handler = dyn Fn(RequestContext, FormFields) -> Pin<Box<dyn Future<Output = Answer<FormResponse, FormRefusal>> + Send>>
    + Send
    + Sync;

/// The path of a form, and what it does.
pub struct FormRoute {
    pub path: Cow<'static, str>,
    /// The page with the form, which shows a refusal.
    pub page: Page,
    handler: Box<Handler>,
    /// Fields that the page shows again after a refusal. A field that is not named here is never echoed.
    echoed: &'static [&'static str],
    /// Values that the page gets with every refusal, in addition to the echoed fields.
    marks: EchoedFields,
    /// The field that may occur more than once.
    repeated: Option<&'static str>,
}

impl FormRoute {
    pub fn new<F, R>(
        path: impl Into<Cow<'static, str>>,
        page: Page,
        handler: impl Fn(RequestContext, FormFields) -> F + Send + Sync + 'static,
    ) -> Self
    where
        F: Future<Output = Answer<R>> + Send + 'static,
        R: Into<FormResponse>,
    {
        Self::of_product(path, page, handler)
    }

    /// As [`new`](Self::new), for a handler of a product with refusals of its own.
    pub fn of_product<F, R, E>(
        path: impl Into<Cow<'static, str>>,
        page: Page,
        handler: impl Fn(RequestContext, FormFields) -> F + Send + Sync + 'static,
    ) -> Self
    where
        F: Future<Output = Answer<R, E>> + Send + 'static,
        R: Into<FormResponse>,
        E: Into<FormRefusal>,
    {
        let handler: Box<Handler> = Box::new(move |context, fields| {
            let answer = handler(context, fields);
            Box::pin(async { answer.await.map(Into::into).map_err(|error| error.map_refusal(Into::into)) })
        });
        Self { path: path.into(), page, handler, echoed: &[], marks: EchoedFields::new(), repeated: None }
    }

    /// Shows these fields again after a refusal, and after a step-up.
    #[must_use]
    pub fn echo(self, echoed: &'static [&'static str]) -> Self {
        Self { echoed, ..self }
    }

    /// Passes this value to the page with every refusal, so that the page knows which of its forms was refused.
    #[must_use]
    pub fn mark(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.marks.push((name.into(), value.into()));
        self
    }

    /// Accepts several values of this field.
    #[must_use]
    pub fn repeat(self, field: &'static str) -> Self {
        Self { repeated: Some(field), ..self }
    }

    pub fn read(&self, body: &[u8]) -> Result<FormFields, NotAForm> {
        FormFields::read(body, self.repeated)
    }

    /// Runs the handler. If it refuses, the form's page gets a message with the fields that may be shown again.
    /// [`Refusal::TooManySessions`] is returned instead, because a message needs a session.
    pub async fn submit(&self, context: RequestContext, fields: FormFields) -> Answer<FormReply> {
        let values = |name: &&'static str| {
            let more = fields.all(name).iter().skip(1).map(String::as_str);
            let (name, values) = (*name, std::iter::once(fields.text(name)).chain(more));
            values.map(|value| (name.into(), value.to_owned())).collect::<EchoedFields>()
        };
        let echoed: EchoedFields = self.echoed.iter().flat_map(values).collect();
        let sent = RefusedForm {
            path: self.path.to_string(),
            runs_once: !fields.all(FIELD).is_empty(),
            is_whole: fields.has_only(&[self.echoed, &[FIELD]].concat()),
            page: self.page,
            typed: self.marks.iter().cloned().chain(echoed).collect(),
        };
        let content = match (self.handler)(context.clone(), fields).await {
            Ok(FormResponse::SeeOther(done, page)) => {
                if done == Outcome::NoMessage && page == self.page {
                    figures::follow_up("message", context.clear_message().await);
                }
                FormContent::SeeOther(redirect_with_outcome(&context, done, page).await)
            }
            Ok(FormResponse::Html(html)) => FormContent::Html(html),
            Ok(FormResponse::File { name, json }) => FormContent::File { name, json },
            Err(UseCaseError::InternalError(error)) => return Err(error.into()),
            Err(UseCaseError::Refused(FormRefusal::Shared(refusal @ Refusal::TooManySessions { .. }))) => {
                return Err(refusal.into());
            }
            Err(UseCaseError::Refused(refusal)) => FormContent::SeeOther(refused(&context, sent, refusal).await?),
        };
        Ok(FormReply { content })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_read_as_browsers_send_them() {
        let body = b"code=+123+456&name=%C3%A9%26b&&keep=1&keep=2&empty=&bare";
        let fields = FormFields::read(body, Some("keep")).expect("a form");
        assert_eq!(fields.text("code"), " 123 456");
        assert_eq!(fields.text("name"), "\u{e9}&b");
        assert_eq!(fields.all("keep"), ["1", "2"]);
        assert_eq!((fields.text("empty"), fields.text("bare"), fields.text("missing")), ("", "", ""));
        assert_eq!(fields.required("empty"), Err(Refusal::Missing));
        assert!(fields.code("code").is_ok());
        assert!(matches!(fields.code("name"), Err(Refusal::NotACode)));
        assert_eq!(fields.number::<u8>("missing", "digits"), Ok(None));
        assert_eq!(fields.number::<u8>("name", "digits"), Err(Refusal::BadSetting("digits".to_owned())));
    }

    #[test]
    fn other_bytes_repeated_fields_and_too_many_of_them_are_no_form() {
        assert!(FormFields::read(b"name=%FF", None).is_err());
        assert!(FormFields::read(b"\xff=1", None).is_err());
        assert!(FormFields::read(b"a=1&b=2&a=1", Some("b")).is_err());
        assert!(FormFields::read("a=1&".repeat(MAX_FIELDS).as_bytes(), Some("a")).is_ok());
        assert!(FormFields::read("a=1&".repeat(MAX_FIELDS + 1).as_bytes(), Some("a")).is_err());
    }

    #[test]
    fn fields_are_not_printed() {
        let fields = FormFields::read(b"code=123456", None).expect("a form");
        assert_eq!(format!("{fields:?}"), "[form]");
    }
}
