//! Form bodies (`application/x-www-form-urlencoded`, WHATWG URL §5.1) and their values.

use std::str::FromStr;

use data_encoding::BASE64URL_NOPAD;
use derive_more::Deref;
use percent_encoding::percent_decode;
use postern_core::model::{Code, Refusal, RequestField, Secret};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize, Serializer};

use crate::ui::components::TOKEN_FIELD;

/// The maximum number of fields in a form.
const MAX_FIELDS: usize = 512;

/// The text of a form field, which is empty if the field is missing.
///
/// If the form is refused, the text is saved, so that the page can show it again or a step-up can resume the form.
/// Fields of the type `Vec<String>` are saved too. Only the first 128 values of a form are saved, so a long list must
/// be the function's last parameter.
///
/// Server functions parse the text themselves, so that a typo shows the form again instead of an error page.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(transparent)]
pub struct Text(Option<Secret<String>>);

/// Like [`Text`], for a code, a ticket or any other secret. It is left out when a refused form is saved, so
/// no later page can show it again.
#[derive(Clone, Debug, Default, Deserialize, Deref)]
#[serde(transparent)]
pub struct SecretText(Text);

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.text())
    }
}

impl Serialize for SecretText {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_none()
    }
}

impl Text {
    /// Returns the raw, untrimmed value.
    pub fn text(&self) -> &str {
        self.0.as_ref().map_or("", |text| text.expose())
    }

    /// Returns the trimmed text, unless it is blank.
    pub fn optional(&self) -> Option<&str> {
        Some(self.text().trim()).filter(|text| !text.is_empty())
    }

    /// Returns the content of a [binary upload](crate::ui::FileKind::Binary), or `None` if the field does not hold a file.
    pub fn bytes(&self) -> Option<Vec<u8>> {
        BASE64URL_NOPAD.decode(self.text().as_bytes()).ok()
    }

    /// Returns this field if it has any text, and otherwise the field `other`.
    pub fn or<'a>(&'a self, other: &'a Self) -> &'a Self {
        if self.optional().is_some() { self } else { other }
    }

    /// Returns whether a checkbox was checked.
    pub fn is_checked(&self) -> bool {
        self.optional().is_some()
    }

    /// Returns the untrimmed value of a required field.
    ///
    /// # Errors
    ///
    /// [`Refusal::Missing`] if it is blank.
    pub fn required(&self) -> Result<&str, Refusal> {
        self.optional().map(|_| self.text()).ok_or(Refusal::Missing)
    }

    /// Parses a number, unless the field is blank.
    ///
    /// # Errors
    ///
    /// [`Refusal::BadSetting`] for `field` if the text is not a `T`.
    pub fn number<T: FromStr>(&self, field: RequestField) -> Result<Option<T>, Refusal> {
        self.optional().map(str::parse).transpose().map_err(|_| Refusal::BadSetting(field))
    }

    /// Parses a one-time code, which may have been pasted with the text around it.
    ///
    /// # Errors
    ///
    /// [`Refusal::Missing`] if the field is blank, [`Refusal::NotACode`] if it is malformed.
    pub fn code(&self) -> Result<Code, Refusal> {
        Code::from_pasted(self.required()?)
    }
}

impl From<&str> for SecretText {
    fn from(text: &str) -> Self {
        Self(text.into())
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        Self(Some(text.to_owned().into()))
    }
}

/// Decodes a form. Unknown fields are ignored. Returns `None` for invalid UTF-8, too many fields and duplicates.
pub(in crate::ui) fn decode<F: DeserializeOwned>(body: &[u8]) -> Option<F> {
    let fields = url::form_urlencoded::parse(body);
    let is_valid = percent_decode(body).decode_utf8().is_ok()
        && fields.count() <= MAX_FIELDS
        && fields.filter(|(name, _)| name == TOKEN_FIELD).count() <= 1;
    is_valid.then(|| serde_html_form::from_bytes(body).ok()).flatten()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, Deserialize, Serialize)]
    struct Example {
        code: SecretText,
        name: Text,
        empty: Text,
        bare: Text,
        missing: Text,
        #[serde(default)]
        keep: Vec<String>,
    }

    #[test]
    fn urlencoded_fields_are_decoded() {
        let form: Example =
            decode(b"code=+123+456&keep=1&name=%C3%A9%26b&&keep=2&empty=&bare&x=1").expect("valid form");

        assert_eq!((form.code.text(), form.name.text()), (" 123 456", "\u{e9}&b"));
        assert_eq!(form.keep, ["1", "2"]);
        assert_eq!((form.empty.text(), form.bare.text(), form.missing.text()), ("", "", ""));
        assert_eq!(form.empty.required(), Err(Refusal::Missing));
        assert!(form.code.code().is_ok());
        assert!(Text::from("Postern: 493813 is your code").code().is_ok());
        assert!(matches!(form.name.code(), Err(Refusal::NotACode)));
        assert_eq!(form.missing.number::<u8>(RequestField::Digits), Ok(None));
        assert_eq!(form.name.number::<u8>(RequestField::Digits), Err(Refusal::BadSetting(RequestField::Digits)));
    }

    #[test]
    fn invalid_utf8_duplicates_and_too_many_fields_are_rejected() {
        for body in [b"name=%FF".as_slice(), b"\xff=1", b"code=1&keep=2&code=1", b"submission=1&submission=1"] {
            assert!(decode::<Example>(body).is_none(), "{body:?}");
        }
        assert!(decode::<Example>("keep=1&".repeat(MAX_FIELDS).as_bytes()).is_some());
        assert!(decode::<Example>("keep=1&".repeat(MAX_FIELDS + 1).as_bytes()).is_none());
    }

    #[test]
    fn encoding_a_form_again_leaves_out_its_secrets_and_unknown_fields() {
        let form: Example = decode(b"keep=1&code=123456&name=Ada&keep=2&x=1").expect("valid form");
        let saved = serde_html_form::to_string(form).expect("a form");
        assert_eq!(saved, "name=Ada&empty=&bare=&missing=&keep=1&keep=2");
    }

    #[test]
    fn debug_output_redacts_field_values() {
        let form: Example = decode(b"code=123456").expect("valid form");
        assert!(!format!("{form:?}").contains("123456"));
    }
}
