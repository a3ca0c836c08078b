//! The claims that an administrator has added to an OpenID Connect application, such as a quota.

use std::collections::BTreeMap;
use std::fmt;

use itertools::Itertools as _;
use postern_core::model::GroupName;
use postern_core::model::typed_text::overrides_direction;
use postern_identity::import::quoted;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// The names that JWT (RFC 7519 §4.1), OpenID Connect, token introspection (RFC 7662 §2.2), token exchange (RFC 8693
/// §4) and Postern itself give a meaning. A row with such a name could pose as somebody else.
const RESERVED: &str = "iss sub aud exp nbf iat jti typ cnf auth_time nonce acr amr azp at_hash c_hash s_hash sid events \
    sub_jwk _claim_names _claim_sources name given_name family_name middle_name nickname preferred_username profile \
    picture website email email_verified gender birthdate zoneinfo locale phone_number phone_number_verified address \
    updated_at groups active scope client_id token_type username act may_act";

const EVERYONE: &str = "*";

/// One row of an application's custom claims, written `[GROUP:]NAME=JSON`. `G` is the type that identifies a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CustomClaim<G = GroupName> {
    /// The group whose members get the claim. `None` means everyone whom the application admits.
    pub group: Option<G>,
    name: String,
    /// The value, as compact JSON.
    json: String,
}

/// Why a list of custom claims is refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvalidClaim {
    /// This row has no valid group or name.
    Row(String),
    /// This name is reserved.
    Reserved(String),
    /// The value for this name is not JSON.
    Value(String),
    /// The value for this name has a number that would be rounded, or a member that would be lost.
    Inexact(String),
    /// The list is past one of its limits.
    TooLarge,
}

impl InvalidClaim {
    /// Says what to change, in the current language.
    pub fn describe(&self) -> String {
        match self {
            Self::Row(row) => t!("application-expects-claim", row = row),
            Self::Reserved(name) => t!("application-expects-claim", "reserved", name = name),
            Self::Value(name) => t!("application-expects-claim", "value", name = name),
            Self::Inexact(name) => t!("application-expects-claim", "inexact", name = name),
            Self::TooLarge => t!(
                "application-expects-claim",
                "size",
                count = CustomClaim::MAX_ROWS,
                row = CustomClaim::MAX_ROW_BYTES,
                sent = CustomClaim::MAX_SENT_BYTES
            ),
        }
    }
}

impl<G> CustomClaim<G> {
    /// Converts the group, for example from a name to an id. Returns `None` if `convert` does.
    pub(super) fn map_group<H>(&self, convert: &impl Fn(&G) -> Option<H>) -> Option<CustomClaim<H>> {
        let group = match &self.group {
            Some(group) => Some(convert(group)?),
            None => None,
        };
        Some(CustomClaim { group, name: self.name.clone(), json: self.json.clone() })
    }
}

impl CustomClaim {
    /// The maximum number of rows.
    pub const MAX_ROWS: usize = 50;
    /// The maximum size of a name with its value, at which the audit log still has the whole row.
    pub const MAX_ROW_BYTES: usize = 900;
    /// The maximum size of all names and values for one person, at which an ID token still fits into the
    /// `id_token_hint` of a request.
    pub const MAX_SENT_BYTES: usize = 1_500;

    /// Parses the setting `claims`.
    ///
    /// # Errors
    /// Names the first invalid row, or says that the list is too large.
    pub fn parse_all(texts: &[String]) -> Result<Vec<Self>, InvalidClaim> {
        if texts.len() > Self::MAX_ROWS {
            return Err(InvalidClaim::TooLarge);
        }
        let rows = texts.iter().map(|text| Self::parse(text)).collect::<Result<Vec<_>, _>>()?;

        let mut largest = BTreeMap::<&str, usize>::new();
        for row in &rows {
            let size = largest.entry(&row.name).or_default();
            let escapes = row.name.matches(['"', '\\']).count();
            *size = (row.name.len() + escapes + row.json.len()).max(*size);
        }
        let fits = largest.values().all(|size| *size <= Self::MAX_ROW_BYTES)
            && largest.values().sum::<usize>() <= Self::MAX_SENT_BYTES;
        if fits { Ok(rows) } else { Err(InvalidClaim::TooLarge) }
    }

    fn parse(text: &str) -> Result<Self, InvalidClaim> {
        let malformed = || InvalidClaim::Row(quoted(text));
        let (head, json) = text.split_once('=').ok_or_else(malformed)?;
        let (group, name) = split_group(head.trim()).unwrap_or((EVERYONE, head));
        let (group, name) = (group.trim(), name.trim());
        let group: Option<GroupName> =
            (group != EVERYONE).then(|| group.parse()).transpose().map_err(|_| malformed())?;

        // Some JSON parsers ignore case, and read the Kelvin sign as a K. So a name is ASCII.
        if name.is_empty() || !name.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(malformed());
        }
        // Without its spaces, `staff: //x` would be the URL `staff://x`, which everyone gets.
        if group.is_some() && name.starts_with("//") {
            return Err(malformed());
        }
        if RESERVED.split(' ').any(|reserved| reserved.eq_ignore_ascii_case(name)) {
            return Err(InvalidClaim::Reserved(name.to_owned()));
        }
        let value: Value = serde_json::from_str(json).map_err(|_| InvalidClaim::Value(quoted(name)))?;
        let (entered, compact) = (without_strings(json), value.to_string());
        let loses_member = entered.matches(':').count() != without_strings(&compact).matches(':').count();
        if loses_member || entered.split([',', ':', '[', ']', '{', '}']).any(is_rounded) {
            return Err(InvalidClaim::Inexact(quoted(name)));
        }

        // As an escape, such a character means the same to the application, but cannot rearrange a page or a log.
        let escape = |c: char| {
            if c.is_control() || overrides_direction(c) { format!("\\u{:04x}", u32::from(c)) } else { c.to_string() }
        };
        Ok(Self { group, name: name.to_owned(), json: compact.chars().map(escape).collect() })
    }

    /// Returns the pairs of rows that give one name different values for two groups. A member of both groups never gets
    /// the second row.
    pub fn rivals(rows: &[Self]) -> impl Iterator<Item = (&Self, &Self)> {
        let pairs = rows.iter().enumerate().flat_map(|(at, row)| rows[..at].iter().map(move |earlier| (earlier, row)));
        pairs.filter(|(earlier, row)| {
            let groups = earlier.group.as_ref().zip(row.group.as_ref());
            earlier.name == row.name && earlier.json != row.json && groups.is_some_and(|(one, other)| one != other)
        })
    }

    /// Returns the rows that never apply, because an earlier row with the same name fits everybody whom they fit.
    pub(super) fn unreachable(rows: &[Self]) -> impl Iterator<Item = &Self> {
        let covers = |earlier: &Self, row: &Self| {
            earlier.name == row.name && (earlier.group.is_none() || earlier.group == row.group)
        };
        rows.iter()
            .enumerate()
            .filter(move |(at, row)| rows[..*at].iter().any(|it| covers(it, row)))
            .map(|(_, row)| row)
    }

    /// Returns the claims of a member of `groups`: for each name, the value of the first row that fits.
    pub fn for_member(rows: &[Self], groups: &[GroupName]) -> Map<String, Value> {
        let mut claims = Map::new();
        for row in rows.iter().filter(|row| row.group.as_ref().is_none_or(|group| groups.contains(group))) {
            claims.entry(&row.name).or_insert_with(|| serde_json::from_str(&row.json).unwrap_or_default());
        }
        claims
    }
}

/// Removes the strings from valid JSON.
fn without_strings(json: &str) -> String {
    json.replace(r"\\", "").replace(r#"\""#, "").split('"').step_by(2).collect()
}

/// Returns whether `token` is a number that has other digits after it has been read.
fn is_rounded(token: &str) -> bool {
    let token = token.trim();
    let digits = |number: &str| {
        let digits = number.chars().take_while(|c| !matches!(c, 'e' | 'E')).filter(char::is_ascii_digit).join("");
        digits.trim_matches('0').to_owned()
    };
    let is_integer = token.parse::<i64>().is_ok() || token.parse::<u64>().is_ok();
    !is_integer && token.parse::<f64>().is_ok_and(|number| digits(&number.to_string()) != digits(token))
}

/// Splits `GROUP:NAME`. The colon of a URL, as in `https://example.org/quota`, belongs to the name.
fn split_group(head: &str) -> Option<(&str, &str)> {
    head.split_once(':').filter(|(_, name)| !name.starts_with("//"))
}

impl fmt::Display for CustomClaim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let everyone = split_group(&self.name).map(|_| EVERYONE);
        if let Some(group) = self.group.as_ref().map(GroupName::as_str).or(everyone) {
            // Only a saved row can have such a name. The space makes its next change fail, instead of losing its group.
            write!(f, "{group}:{}", if self.group.is_some() && self.name.starts_with("//") { " " } else { "" })?;
        }
        write!(f, "{}={}", self.name, self.json)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn parse(texts: &[&str]) -> Result<Vec<CustomClaim>, InvalidClaim> {
        CustomClaim::parse_all(&texts.iter().map(ToString::to_string).collect::<Vec<_>>())
    }

    #[test]
    fn row_is_written_as_it_is_read() {
        for text in [
            "quota=5",
            r#"it:rights={"a":["b=c:d"]}"#,
            r#"https://example.org/tier="gold""#,
            "it:https://example.org/tier=1",
            "*:urn:example:tier=true",
            "it:urn:example:tier=null",
        ] {
            assert_eq!(parse(&[text]).expect(text)[0].to_string(), text);
        }
        assert_eq!(parse(&[" it : quota = [1, 2] "]).expect("a row")[0].to_string(), "it:quota=[1,2]");
    }

    #[test]
    fn first_row_that_fits_wins() {
        let rows = parse(&["it:quota=100", "staff:quota=20", "quota=5", "it:admin=true"]).expect("rows");
        let claims = |groups: &[&str]| {
            let groups: Vec<_> = groups.iter().map(|name| name.parse().expect("a group")).collect();
            Value::from(CustomClaim::for_member(&rows, &groups))
        };

        assert_eq!(claims(&["staff", "it"]), json!({ "quota": 100, "admin": true }));
        assert_eq!(claims(&["staff"]), json!({ "quota": 20 }));
        assert_eq!(claims(&[]), json!({ "quota": 5 }));
    }

    #[test]
    fn row_after_one_that_fits_the_same_people_is_unreachable() {
        let rows = parse(&["it:a=1", "it:a=2", "a=3", "staff:a=4", "staff:b=5"]).expect("rows");

        assert_eq!(CustomClaim::unreachable(&rows).collect::<Vec<_>>(), [&rows[1], &rows[3]]);
    }

    #[test]
    fn reserved_name_is_refused_in_any_spelling() {
        for text in ["sub=1", "SUB=1", "it: Email =1", "*:groups=[]", "Preferred_Username=1", "events={}"] {
            assert!(matches!(parse(&[text]), Err(InvalidClaim::Reserved(_))), "{text}");
        }
        for text in ["\u{17f}ub=1", "sub\u{0}=1", "=1", "it:=1", "quota", "no group:quota=1"] {
            assert!(matches!(parse(&[text]), Err(InvalidClaim::Row(_))), "{text}");
        }
    }

    #[test]
    fn value_must_be_json() {
        for text in ["tier=gold", "tier=", "tier=1 2", "tier={'a':1}"] {
            assert!(matches!(parse(&[text]), Err(InvalidClaim::Value(_))), "{text}");
        }
    }

    #[test]
    fn value_that_would_change_is_refused() {
        for text in ["n=123456789012345678901", "n=[1, 0.12345678901234567890]", "n=1e-999", r#"n={"a":1,"a":2}"#] {
            assert_eq!(parse(&[text]), Err(InvalidClaim::Inexact("n".to_owned())), "{text}");
        }
        for text in [
            "n=[18446744073709551615, -9223372036854775807, 1.50, 1e3, 0.0, true, null]",
            "n=1.2345678901234568e+20",
            r#"n={"a\\":"\":123456789012345678901,"}"#,
        ] {
            assert!(parse(&[text]).is_ok(), "{text}");
        }
    }

    #[test]
    fn row_of_a_group_never_becomes_a_row_for_everyone() {
        assert!(matches!(parse(&["staff: //x=1"]), Err(InvalidClaim::Row(_))));
        let saved = CustomClaim { group: "staff".parse().ok(), name: "//x".to_owned(), json: "1".to_owned() };
        assert!(parse(&[&saved.to_string()]).is_err());
    }

    #[test]
    fn override_of_the_text_direction_is_sent_but_written_as_an_escape() {
        let rows = parse(&["a=\"x\u{202e}\u{9b}y\""]).expect("a row");

        assert_eq!(rows[0].to_string(), r#"a="x\u202e\u009by""#);
        assert_eq!(CustomClaim::for_member(&rows, &[])["a"], "x\u{202e}\u{9b}y");
    }

    #[test]
    fn only_the_largest_row_of_a_name_counts_towards_the_size_of_a_token() {
        let row = |name: &str, bytes: usize| format!(r#"{name}="{}""#, "x".repeat(bytes));

        assert!(parse(&[&row("a:x", 800), &row("b:x", 800), &row("y", 600)]).is_ok());
        assert_eq!(parse(&[&row("x", 800), &row("y", 800)]), Err(InvalidClaim::TooLarge));
        assert_eq!(parse(&[&row("x", 900)]), Err(InvalidClaim::TooLarge));
        assert_eq!(parse(&[&row(&"\"".repeat(450), 0)]), Err(InvalidClaim::TooLarge));
        assert_eq!(parse(&["x=1"; 51]), Err(InvalidClaim::TooLarge));
    }
}
