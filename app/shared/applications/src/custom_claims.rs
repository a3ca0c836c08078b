//! The claims that an administrator has added to an OpenID Connect application, such as a quota.

use std::collections::BTreeMap;
use std::fmt;

use postern_core::model::GroupName;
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
    pub(super) fn parse_all(texts: &[String]) -> Result<Vec<Self>, InvalidClaim> {
        if texts.len() > Self::MAX_ROWS {
            return Err(InvalidClaim::TooLarge);
        }
        let rows = texts.iter().map(|text| Self::parse(text)).collect::<Result<Vec<_>, _>>()?;

        let mut largest = BTreeMap::<&str, usize>::new();
        for row in &rows {
            let size = largest.entry(&row.name).or_default();
            *size = (row.name.len() + row.json.len()).max(*size);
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
        let group = (group != EVERYONE).then(|| group.parse()).transpose().map_err(|_| malformed())?;

        // Some JSON parsers ignore case, and read the Kelvin sign as a K. So a name is ASCII.
        if name.is_empty() || !name.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(malformed());
        }
        if RESERVED.split(' ').any(|reserved| reserved.eq_ignore_ascii_case(name)) {
            return Err(InvalidClaim::Reserved(name.to_owned()));
        }
        let value: Value = serde_json::from_str(json).map_err(|_| InvalidClaim::Value(quoted(name)))?;
        Ok(Self { group, name: name.to_owned(), json: value.to_string() })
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

/// Splits `GROUP:NAME`. The colon of a URL, as in `https://example.org/quota`, belongs to the name.
fn split_group(head: &str) -> Option<(&str, &str)> {
    head.split_once(':').filter(|(_, name)| !name.starts_with("//"))
}

impl fmt::Display for CustomClaim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let everyone = split_group(&self.name).map(|_| EVERYONE);
        if let Some(group) = self.group.as_ref().map(GroupName::as_str).or(everyone) {
            write!(f, "{group}:")?;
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
    fn only_the_largest_row_of_a_name_counts_towards_the_size_of_a_token() {
        let row = |name: &str, bytes: usize| format!(r#"{name}="{}""#, "x".repeat(bytes));

        assert!(parse(&[&row("a:x", 800), &row("b:x", 800), &row("y", 600)]).is_ok());
        assert_eq!(parse(&[&row("x", 800), &row("y", 800)]), Err(InvalidClaim::TooLarge));
        assert_eq!(parse(&[&row("x", 900)]), Err(InvalidClaim::TooLarge));
        assert_eq!(parse(&["x=1"; 51]), Err(InvalidClaim::TooLarge));
    }
}
