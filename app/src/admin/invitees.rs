//! Reads the people to invite from forms, JSON and CSV files, including the exports of Google Workspace and Microsoft
//! Entra.

use std::collections::BTreeSet;

use postern_core::model::{GroupName, Language};
use serde::Deserialize;
use utoipa::ToSchema;

use super::operation::non_blank;
use super::service::MAX_GROUPS;
use crate::holders::{Invitee, checked_display_name};
use crate::import::{Csv, Field, FileProblem, Row, column_key, invalid, quoted};

/// Beside one of the other names, `address` is a postal address.
const ADDRESS: Field = &["email", "emailaddress", "mail", "address"];
const NAME: Field = &["displayname", "name"];
const FIRST_NAME: Field = &["firstname", "givenname"];
const LAST_NAME: Field = &["lastname", "surname"];
const USER_NAME: Field = &["username"];
const GROUPS: Field = &["groups", "group"];
const LANGUAGE: Field = &["language"];
const STATUS: Field = &["accountenabled", "status"];
const FIELDS: [Field; 8] = [ADDRESS, NAME, FIRST_NAME, LAST_NAME, USER_NAME, GROUPS, LANGUAGE, STATUS];

/// A person to invite.
#[derive(Clone, Debug, Deserialize, ToSchema)]
#[schema(as = Invitee)]
pub(super) struct InviteeFields {
    /// The email address.
    #[schema(format = "email", example = "ada@example.org")]
    pub address: String,
    /// The name of the person, up to 64 characters.
    #[schema(example = "Ada Lovelace")]
    pub name: Option<String>,
    /// The user name, up to 20 characters. Needs `accounts:manage`.
    #[schema(example = "ada")]
    pub username: Option<String>,
    /// The groups of the new account, separated by commas. Spaces also separate a list in lower case without commas.
    #[schema(example = "staff, finance")]
    pub groups: Option<String>,
    /// The language of the email.
    #[schema(example = "en")]
    pub language: Option<String>,
}

impl InviteeFields {
    /// Adds `groups`, and uses `language` by default. Fails with the name of the first invalid field.
    pub fn parse(&self, groups: &[GroupName], language: Language) -> Result<Invitee, &'static str> {
        Ok(Invitee {
            address: self.address.parse().map_err(|_| "address")?,
            display_name: checked_display_name(self.name.as_deref().unwrap_or_default()).map_err(|_| "name")?,
            user_name: non_blank(self.username.as_ref()).map(str::parse).transpose().map_err(|_| "username")?,
            groups: parse_groups(self.groups.as_deref().unwrap_or_default(), groups).ok_or("groups")?,
            language: non_blank(self.language.as_ref()).map_or(Ok(language), str::parse).map_err(|_| "language")?,
        })
    }
}

/// Parses a list of groups, and adds `others`. The result is sorted. Returns `None` if a name is invalid or there are
/// too many.
pub(super) fn parse_groups(text: &str, others: &[GroupName]) -> Option<Vec<GroupName>> {
    let names = split_groups(text).map(|name| name.parse().ok());
    let groups: BTreeSet<GroupName> = names.chain(others.iter().cloned().map(Some)).collect::<Option<_>>()?;
    (groups.len() <= MAX_GROUPS).then(|| groups.into_iter().collect())
}

/// Splits a list at commas and semicolons. Spaces separate only a list without these that is in lower case, as Postern
/// writes it. In any other they belong to a name, so that `Former Admins` never gives `admins`.
fn split_groups(text: &str) -> impl Iterator<Item = &str> {
    let is_plain = !text.contains(|c: char| c == ',' || c == ';' || c.is_uppercase());
    let separators: &[char] = if is_plain { &[' '] } else { &[',', ';'] };
    text.split(separators).map(str::trim).filter(|name| !name.is_empty())
}

/// The contents of a CSV file with people.
#[derive(Debug)]
pub(super) struct InviteeFile {
    /// The people to invite, each with the name of its line.
    pub rows: Vec<(String, Invitee)>,
    /// The people whom the file marks as inactive, or as having no mailbox.
    pub skipped: Vec<FileProblem>,
    pub ignored_columns: Vec<String>,
}

enum Person {
    Active(Invitee),
    Inactive { address: String },
    WithoutMailbox,
}

impl InviteeFile {
    /// Reads a file. Without a header, it is a list of addresses. `groups` are added to those of each row, and
    /// `language` is the default. Fails with the problems of all rows.
    pub fn read(text: &str, groups: &[GroupName], language: Language) -> Result<Self, Vec<FileProblem>> {
        let mut csv = Csv::parse(text).map_err(|problem| vec![problem])?;
        let header = csv.take_header(&FIELDS).unwrap_or_else(|| vec!["address".to_owned()]);
        let table = csv.into_table(&header, &FIELDS).map_err(|problem| vec![problem])?;
        if !table.has(ADDRESS) {
            return Err(vec![FileProblem::new("", t!("import-no-address-column"))]);
        }
        // Entra also lists accounts without a mailbox. A user principal name looks like an address, but need not be
        // one.
        let is_from_entra = header.iter().any(|name| column_key(name) == "userprincipalname");
        let people = table.convert(|row| match row.get(ADDRESS) {
            None if is_from_entra => Ok(Person::WithoutMailbox),
            Some(address) if !is_active(row)? => Ok(Person::Inactive { address: address.to_owned() }),
            _ => read_invitee(row, groups, language).map(Person::Active),
        })?;
        let mut file = Self { rows: Vec::new(), skipped: Vec::new(), ignored_columns: table.ignored_columns() };
        for (line, person) in people {
            match person {
                Person::Active(invitee) => file.rows.push((line, invitee)),
                Person::Inactive { address } => {
                    file.skipped.push(FileProblem::new(&address, t!("import-skipped-inactive")));
                }
                Person::WithoutMailbox => file.skipped.push(FileProblem::new(&line, t!("import-skipped-no-address"))),
            }
        }
        Ok(file)
    }
}

/// Reads Google's `Status` or Entra's `accountEnabled`. An unknown value may mean a leaver, so it is refused.
fn is_active(row: &Row<'_>) -> Result<bool, String> {
    let Some(status) = row.get(STATUS) else { return Ok(true) };
    match status.to_lowercase().as_str() {
        "active" | "enabled" | "true" => Ok(true),
        "suspended" | "archived" | "disabled" | "inactive" | "false" => Ok(false),
        _ => Err(t!("import-unknown-status", value = quoted(status))),
    }
}

fn read_invitee(row: &Row<'_>, groups: &[GroupName], language: Language) -> Result<Invitee, String> {
    let mut group_names = split_groups(row.get(GROUPS).unwrap_or_default());
    if let Some(name) = group_names.find(|name| name.parse::<GroupName>().is_err()) {
        return Err(t!("import-invalid-group", name = quoted(name)));
    }
    let cell = |field| row.get(field).map(str::to_owned);
    let name_parts: Vec<&str> = row.get(FIRST_NAME).into_iter().chain(row.get(LAST_NAME)).collect();
    let fields = InviteeFields {
        address: cell(ADDRESS).unwrap_or_default(),
        name: cell(NAME).or_else(|| Some(name_parts.join(" "))),
        username: cell(USER_NAME),
        groups: cell(GROUPS),
        language: cell(LANGUAGE),
    };
    fields.parse(groups, language).map_err(invalid)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<InviteeFile, Vec<FileProblem>> {
        InviteeFile::read(text, &[], Language::English)
    }

    #[test]
    fn name_with_a_space_is_never_split_into_groups() {
        for list in ["staff admins", "Staff, Admins", "staff;admins;"] {
            let groups = parse_groups(list, &[]).expect(list);
            assert_eq!(groups.iter().map(GroupName::as_str).collect::<Vec<_>>(), ["admins", "staff"]);
        }
        for list in ["Former Admins", "former admins, staff", "staff; former admins"] {
            assert_eq!(parse_groups(list, &[]), None, "{list}");
        }
    }

    #[test]
    fn user_principal_name_is_never_taken_for_an_address() {
        let file = read("userPrincipalName,mail\nprinter@example.org,").expect("a file");
        assert_eq!(file.rows, []);
        assert_eq!(file.skipped, [FileProblem::new("Line 2", t!("import-skipped-no-address"))]);
        let problems = read("userPrincipalName,displayName\nada@example.org,Ada").expect_err("no address");
        assert_eq!(problems, [FileProblem::new("", t!("import-no-address-column"))]);
    }

    #[test]
    fn unknown_status_is_rejected() {
        let problems = read("email,status\nada@example.org,Left").expect_err("an unknown status");
        assert!(problems[0].reason.contains("Left"), "{problems:?}");
    }
}
