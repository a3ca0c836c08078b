//! Reads the people to invite from forms, JSON and CSV files, including the exports of Google Workspace, Microsoft
//! Entra, Active Directory and Exchange.

use std::collections::BTreeSet;

use postern_core::model::{EmailAddress, GroupName, Language, MAX_MEMBERSHIPS, TimeZone};
use postern_identity::accounts::{checked_display_name, checked_note};
use postern_identity::admission::Invitee;
use postern_identity::import::{
    Csv, Field as ColumnNames, FileProblem, Layout, Row, column_key, non_blank, quoted, resembles,
};
use serde::Deserialize;
use utoipa::ToSchema;

use super::address_list;
use super::date_column::DateColumn;
use crate::end_date::parse_end_date;
use crate::error::{AdminRefusal, Result, read_optional};
use crate::field::Field;
use crate::import_report::check_size;

/// The accepted names for the column with the email address, in order of preference. `address` comes last, because if a
/// file has both `email` and `address`, the latter is a postal address.
const ADDRESS: ColumnNames = &["email", "emailaddress", "mail", "primarysmtpaddress", "address"];

const NAME: ColumnNames = &["displayname", "name"];

const FIRST_NAME: ColumnNames = &["firstname", "givenname"];

const LAST_NAME: ColumnNames = &["lastname", "surname"];

const USER_NAME: ColumnNames = &["username"];

const GROUPS: ColumnNames = &["groups", "group"];

const LANGUAGE: ColumnNames = &["language"];

const END_DATE: ColumnNames = &["enddate", "until", "endsat"];

const STATUS: ColumnNames = &["accountenabled", "status", "enabled"];

const SUSPENDED: ColumnNames = &["suspended", "disabled", "accountdisabled"];

/// The columns that limit access, each with its usual name. One of them must not be ignored because of a typo.
const SAFEGUARDS: [(ColumnNames, &str); 3] = [(END_DATE, "end_date"), (STATUS, "status"), (SUSPENDED, "suspended")];

const FIELDS: [ColumnNames; 10] =
    [ADDRESS, NAME, FIRST_NAME, LAST_NAME, USER_NAME, GROUPS, LANGUAGE, END_DATE, STATUS, SUSPENDED];

const LAYOUT: Layout<'_> = Layout { fields: &FIELDS, is_entry: |cell| cell.contains('@') && !cell.contains(' ') };

/// A person to invite.
#[derive(Clone, Debug, Deserialize, ToSchema)]
#[schema(as = Invitee)]
#[serde(deny_unknown_fields)]
pub struct InviteeFields {
    /// The email address.
    #[schema(format = "email", example = "ada@example.org")]
    pub address: String,
    /// The name of the person, up to 64 characters.
    #[schema(example = "Ada Lovelace")]
    pub name: Option<String>,
    /// The user name, up to 20 characters. Setting it needs the scope `accounts:manage`. If you leave it out for an
    /// address outside the organisation's domains, the person gets a random user name.
    #[schema(example = "ada")]
    pub username: Option<String>,
    /// The groups of the new account, separated by commas or semicolons. Those that do not exist are created.
    #[schema(example = "staff, finance")]
    pub groups: Option<String>,
    /// The language of the email.
    #[schema(example = "en")]
    pub language: Option<String>,
    /// The last day of access in the portal's time zone, or the RFC 3339 time at which access ends. If you leave it
    /// out, somebody who was invited before keeps their existing end date.
    #[schema(example = "2099-03-31")]
    pub end_date: Option<String>,
    /// A personal note, which the email shows as coming from you. It can have up to 200 characters on one line, and no
    /// links.
    #[schema(example = "Please set this up before Monday.")]
    pub note: Option<String>,
}

impl InviteeFields {
    /// Validates the fields. The person gets `groups` in addition to their own. `default_language` is used if a new
    /// account is created and no language is given.
    ///
    /// # Errors
    ///
    /// Fails for the first invalid field.
    pub fn parse(
        &self,
        groups: &[GroupName],
        default_language: Language,
        zone: &TimeZone,
    ) -> Result<Invitee, AdminRefusal> {
        let name = self.name.as_deref().unwrap_or_default();

        Ok(Invitee {
            address: self.address.parse().map_err(|_| AdminRefusal::Invalid(Field::Address))?,
            display_name: checked_display_name(name).map_err(|_| AdminRefusal::Invalid(Field::Name))?,
            user_name: read_optional(self.username.as_ref(), Field::Username, |text| text.parse().ok())?,
            groups: parse_groups(self.groups.as_deref().unwrap_or_default(), groups)?,
            replaces_groups: non_blank(self.groups.as_ref()).is_some(),
            language: read_optional(self.language.as_ref(), Field::Language, |text| text.parse().ok())?,
            default_language,
            ends_at: non_blank(self.end_date.as_ref()).map(|text| parse_end_date(text, zone)).transpose()?,
            note: read_optional(self.note.as_ref(), Field::Note, |text| checked_note(text).ok())?,
        })
    }

    /// Validates the fields like [`Self::parse`], but treats `address` as a pasted list of people. Returns at least one
    /// person. Somebody who was invited before gets the groups in addition to their own, because the form that has this
    /// list does not show those.
    ///
    /// # Errors
    ///
    /// Also fails with `InvalidFile` if the list is unreadable or too long, or if a name or user name is given for a
    /// list of several people.
    pub fn parse_list(&self, default_language: Language, zone: &TimeZone) -> Result<Vec<Invitee>> {
        let entries = address_list::read(without_header(&self.address)).map_err(AdminRefusal::invalid_file)?;
        if entries.is_empty() {
            return Err(AdminRefusal::Invalid(Field::Address).into());
        }

        let has_name = non_blank(self.name.as_ref()).is_some() || non_blank(self.username.as_ref()).is_some();
        if has_name && entries.len() > 1 {
            let problem = FileProblem::new("", t!("address-list-with-name"));
            return Err(AdminRefusal::invalid_file(vec![problem]).into());
        }

        let mut invitees = Vec::new();
        for entry in entries {
            let fields = Self { address: entry.address.to_string(), ..self.clone() };
            let invitee = fields.parse(&[], default_language, zone)?;
            let display_name = invitee.display_name.or(entry.name);
            invitees.push(Invitee { display_name, replaces_groups: false, ..invitee });
        }
        Ok(invitees)
    }
}

/// Removes the first line of a pasted list if it is the header of a spreadsheet with addresses and names.
fn without_header(list: &str) -> &str {
    let titles = [ADDRESS, NAME, FIRST_NAME, LAST_NAME].concat();
    let is_title = |cell: &str| titles.contains(&column_key(cell.trim()).as_str());

    match list.split_once('\n') {
        Some((header, rows)) if header.split('\t').all(is_title) => rows,
        _ => list,
    }
}

/// Parses a list of groups separated by commas or semicolons, and adds `others`. The result is sorted. Spaces are not
/// separators, so that `Former Admins` is never read as including the group `admins`.
///
/// # Errors
///
/// Fails for an invalid name, or for more than 32 groups.
pub fn parse_groups(text: &str, others: &[GroupName]) -> Result<Vec<GroupName>, AdminRefusal> {
    let mut groups: BTreeSet<GroupName> = others.iter().cloned().collect();
    for name in text.split([',', ';']).map(str::trim).filter(|name| !name.is_empty()) {
        groups.insert(name.parse().map_err(|_| AdminRefusal::InvalidGroup(quoted(name)))?);
    }
    if groups.len() > MAX_MEMBERSHIPS {
        return Err(AdminRefusal::Invalid(Field::Groups));
    }
    Ok(groups.into_iter().collect())
}

/// The contents of a CSV file with people.
#[derive(Debug)]
pub(super) struct InviteeFile {
    /// The people to invite, each with a label for their line in the file.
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
    /// Reads a CSV file of people. A file without a header is treated as a list of addresses. Everybody gets `groups`
    /// in addition to the groups in their row, and `language` is the default language. Only a file with a column of
    /// groups replaces the groups of people who were invited before. If any row is invalid, returns the problems of all
    /// rows.
    pub fn read(
        text: &str,
        groups: &[GroupName],
        language: Language,
        zone: &TimeZone,
    ) -> Result<Self, Vec<FileProblem>> {
        check_size(text)?;
        let mut csv = Csv::parse(text, &LAYOUT).map_err(|problem| vec![problem])?;
        let no_address_column = || vec![FileProblem::new("", t!("import-no-address-column"))];
        let header = match csv.take_header(&LAYOUT) {
            Some(header) => header,
            None if csv.first_row().iter().skip(1).all(|cell| cell.is_empty()) => vec!["address".to_owned()],
            None => return Err(no_address_column()),
        };
        let table = csv.into_table(&header, &FIELDS).map_err(|problem| vec![problem])?;
        if !table.has(ADDRESS) {
            return Err(no_address_column());
        }
        let ignored_columns = table.ignored_columns();
        for (field, name) in SAFEGUARDS.into_iter().filter(|(field, _)| !table.has(field)) {
            if let Some(column) = ignored_columns.iter().find(|column| resembles(column, &[field])) {
                return Err(vec![FileProblem::new("", t!("import-misspelt-column", column = column, name = name))]);
            }
        }

        // Exports from Entra and Active Directory also list accounts that have no mailbox. Skip those rather than using
        // their user principal name, which looks like an email address but need not be one.
        let is_from_directory =
            header.iter().any(|name| matches!(&*column_key(name), "userprincipalname" | "samaccountname"));
        let dates = DateColumn::new(table.values(END_DATE));
        let replaces_groups = table.has(GROUPS);
        let people = table.convert(|row| match row.get(ADDRESS) {
            None if is_from_directory => Ok(Person::WithoutMailbox),
            Some(address) if !is_active(row)? => Ok(Person::Inactive { address: address.to_owned() }),
            _ => read_invitee(row, &dates, groups, language, zone).map(Person::Active),
        })?;

        let mut file = Self { rows: Vec::new(), skipped: Vec::new(), ignored_columns };
        for (line, person) in people {
            match person {
                Person::Active(invitee) => file.rows.push((line, Invitee { replaces_groups, ..invitee })),
                Person::Inactive { address } => {
                    file.skipped.push(FileProblem::new(&address, t!("import-skipped-inactive")));
                }
                Person::WithoutMailbox => file.skipped.push(FileProblem::new(&line, t!("import-skipped-no-address"))),
            }
        }
        Ok(file)
    }
}

/// Returns whether a row's [`SUSPENDED`] and [`STATUS`] columns mark the person as active. An unknown value is refused,
/// because it might mean that the person has left.
fn is_active(row: &Row<'_>) -> Result<bool, String> {
    if let Some(value) = row.get(SUSPENDED)
        && value.to_lowercase().parse::<bool>().map_err(|_| t!("import-unknown-status", value = quoted(value)))?
    {
        return Ok(false);
    }
    let Some(status) = row.get(STATUS) else { return Ok(true) };
    match status.to_lowercase().as_str() {
        "active" | "enabled" | "true" => Ok(true),
        "suspended" | "archived" | "disabled" | "inactive" | "false" => Ok(false),
        _ => Err(t!("import-unknown-status", value = quoted(status))),
    }
}

fn read_invitee(
    row: &Row<'_>,
    dates: &DateColumn,
    groups: &[GroupName],
    language: Language,
    zone: &TimeZone,
) -> Result<Invitee, String> {
    let address = row.get(ADDRESS).ok_or_else(|| t!("import-no-address"))?;
    if address.parse::<EmailAddress>().is_err() {
        return Err(t!("import-invalid-address", value = quoted(address)));
    }

    let cell = |field| row.get(field).map(str::to_owned);
    let name_parts: Vec<&str> = row.get(FIRST_NAME).into_iter().chain(row.get(LAST_NAME)).collect();
    let name = cell(NAME).unwrap_or_else(|| name_parts.join(" "));
    // Refuse a name with a question mark, which PowerShell and Excel write for each letter that their default encoding
    // cannot represent.
    if name.contains('?') {
        return Err(t!("import-lost-letters", value = quoted(&name)));
    }

    let fields = InviteeFields {
        address: address.to_owned(),
        name: Some(name),
        username: cell(USER_NAME),
        groups: cell(GROUPS),
        language: cell(LANGUAGE),
        end_date: row.get(END_DATE).map(|text| dates.normalize(text)).transpose()?,
        note: None,
    };
    let value = |field| row.get(field).map_or_default(quoted);
    fields.parse(groups, language, zone).map_err(|refusal| match refusal {
        AdminRefusal::Invalid(Field::Username) => t!("import-invalid-user-name", value = value(USER_NAME)),
        AdminRefusal::Invalid(Field::Language) => t!("import-invalid-language", value = value(LANGUAGE)),
        refusal => refusal.message(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<InviteeFile, Vec<FileProblem>> {
        InviteeFile::read(text, &[], Language::English, &TimeZone::UTC)
    }

    #[test]
    fn name_with_a_space_is_never_split_into_groups() {
        for list in ["staff,admins", "staff, admins, Staff", "staff;admins;"] {
            let groups = parse_groups(list, &[]).expect(list);
            assert_eq!(groups.iter().map(GroupName::as_str).collect::<Vec<_>>(), ["admins", "staff"]);
        }
        for list in ["former admins", "former admins, staff", "staff; former admins"] {
            assert_eq!(parse_groups(list, &[]), Err(AdminRefusal::InvalidGroup("former admins".to_owned())), "{list}");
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
    fn file_with_only_unknown_columns_is_rejected_for_its_header() {
        let problems = read("Nom;Courriel\nAda;ada@example.org").expect_err("no address");
        assert_eq!(problems, [FileProblem::new("", t!("import-no-address-column"))]);
    }

    #[test]
    fn invalid_address_is_quoted() {
        let problems = read("email,name\nada@,Ada\n,Bruno").expect_err("two bad rows");
        let problems: Vec<_> = problems.iter().map(ToString::to_string).collect();
        assert_eq!(problems, ["Line 2: “ada@” is not a valid email address.", "Line 3: The email address is missing."]);
    }

    #[test]
    fn suspended_people_are_skipped() {
        let file = read("email,Suspended\nada@example.org,FALSE\nbruno@example.org,TRUE").expect("a file");
        assert_eq!(file.rows.len(), 1);
        assert_eq!(file.skipped, [FileProblem::new("bruno@example.org", t!("import-skipped-inactive"))]);
    }

    #[test]
    fn exports_of_active_directory_and_exchange_invite_only_active_people() {
        for text in [
            "SamAccountName,EmailAddress,Enabled\nada,ada@example.org,True\nbruno,bruno@example.org,False\nsvc,,True",
            "PrimarySmtpAddress,AccountDisabled\nada@example.org,False\nbruno@example.org,True",
        ] {
            let file = read(text).expect(text);
            assert_eq!(file.rows.len(), 1, "{text}");
            assert_eq!(file.skipped[0], FileProblem::new("bruno@example.org", t!("import-skipped-inactive")));
        }
    }

    #[test]
    fn name_that_lost_letters_in_the_export_is_rejected() {
        let problems = read("mail,GivenName,Surname\njm@example.org,J?rgen,M?ller").expect_err("replaced a letter");
        assert!(problems[0].reason.contains("-Encoding UTF8"), "{problems:?}");
    }

    #[test]
    fn misspelt_column_that_would_limit_access_is_rejected() {
        for (column, name) in [("end_dat", "end_date"), ("Statut", "status"), ("supsended", "suspended")] {
            let problems = read(&format!("email,{column}\nada@example.org,x")).expect_err(column);
            assert!(problems[0].reason.contains(column) && problems[0].reason.contains(name), "{problems:?}");
        }
        let file = read("email,state,start_date\nada@example.org,Ohio,2030-03-31").expect("a file");
        assert_eq!(file.ignored_columns, ["state", "start_date"]);
    }

    #[test]
    fn invalid_user_name_or_language_is_quoted_with_what_is_allowed() {
        let problems =
            read("email,username,language\na@example.org,j\u{f6}rg,\nb@example.org,,fa").expect_err("two rows");
        assert!(
            problems[0].reason.contains("“j\u{f6}rg”") && problems[0].reason.contains("20 letters"),
            "{problems:?}"
        );
        assert!(problems[1].reason.contains("“fa”") && problems[1].reason.contains("en, fr or de"), "{problems:?}");
    }

    #[test]
    fn unknown_status_is_rejected() {
        let problems = read("email,status\nada@example.org,Left").expect_err("an unknown status");
        assert!(problems[0].reason.contains("Left"), "{problems:?}");
    }
}
