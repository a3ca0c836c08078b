//! Reads the people to invite from JSON, and from lists that are pasted or in a file. These include the exports of
//! Google Workspace, Microsoft 365, Entra, Active Directory and Exchange.

use std::collections::BTreeSet;

use postern_core::model::{EmailAddress, GroupName, Language, MAX_MEMBERSHIPS, TimeZone, Timestamp};
use postern_identity::accounts::{checked_display_name, checked_note};
use postern_identity::admission::Invitee;
use postern_identity::import::{Csv, Field as ColumnNames, FileProblem, Row, column_key, non_blank, quoted};
use serde::Deserialize;
use utoipa::ToSchema;

use super::address_list;
use super::columns::{self, END_DATE, EXPIRATION, FIRST_NAME, GROUPS, LANGUAGE, LAST_NAME, LAYOUT, NAME, USER_NAME};
use super::date_column::DateColumn;
use super::views::InvitationReport;
use crate::end_date::parse_end_date;
use crate::error::{AdminRefusal, Result, read_optional};
use crate::field::Field;
use crate::import_report::check_size;

/// The maximum number of people in a pasted list. It is low because a list, unlike a file, is not previewed before the
/// invitations are sent.
const MAX_PASTED_PEOPLE: usize = 100;

/// The maximum size of a pasted list, in bytes. The form must be small enough to be stored while the admin does a
/// step-up.
const MAX_PASTED_BYTES: usize = 8_000;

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

    /// Validates the fields like [`Self::parse`], but [reads](InviteeList::read) `address` as a list of people. The groups
    /// are added to those of each person. The language and the end date apply to those whose row has none.
    ///
    /// # Errors
    ///
    /// Also fails with `InvalidFile` if the list is unreadable or too long, or if a name or user name is given for a
    /// list of several people.
    pub fn parse_list(&self, default_language: Language, zone: &TimeZone, now: Timestamp) -> Result<InviteeList> {
        let refuse = |reason| Err(AdminRefusal::invalid_file(vec![FileProblem::new("", reason)]).into());
        if self.address.trim().is_empty() {
            return Err(AdminRefusal::Invalid(Field::Address).into());
        }

        let mut list =
            InviteeList::read(&self.address, &[], default_language, zone, now).map_err(AdminRefusal::invalid_file)?;
        if list.rows.len() > MAX_PASTED_PEOPLE || self.address.len() > MAX_PASTED_BYTES {
            return refuse(t!("address-list-too-long", count = MAX_PASTED_PEOPLE));
        }
        let has_name = non_blank(self.name.as_ref()).is_some() || non_blank(self.username.as_ref()).is_some();
        if has_name && list.rows.len() > 1 {
            return refuse(t!("address-list-with-name"));
        }

        for (_, row) in &mut list.rows {
            let fields = Self { address: row.address.to_string(), ..self.clone() };
            let entered = fields.parse(&row.groups, default_language, zone)?;
            *row = Invitee {
                display_name: entered.display_name.or(row.display_name.take()),
                user_name: entered.user_name.or(row.user_name.take()),
                replaces_groups: row.replaces_groups,
                language: row.language.or(entered.language),
                ends_at: row.ends_at.or(entered.ends_at),
                ..entered
            };
        }
        Ok(list)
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
        groups.insert(name.parse().map_err(|_| AdminRefusal::InvalidGroupInList(quoted(name)))?);
    }
    if groups.len() > MAX_MEMBERSHIPS {
        return Err(AdminRefusal::Invalid(Field::Groups));
    }
    Ok(groups.into_iter().collect())
}

/// The people in a file or a pasted text.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct InviteeList {
    /// The people to invite, each with a label for their line.
    pub rows: Vec<(String, Invitee)>,
    /// The people whom the list marks as inactive, or as having no mailbox.
    pub skipped: Vec<FileProblem>,
    pub ignored_columns: Vec<String>,
}

enum Person {
    Active(Invitee),
    Inactive { address: String },
    WithoutMailbox,
}

impl InviteeList {
    /// Reads a table whose header names its columns, or else a list of addresses. Everybody gets `groups` in addition to
    /// the groups in their row, and `language` is the default language. Only a table with a column of groups replaces
    /// the groups of people who were invited before.
    ///
    /// # Errors
    ///
    /// If any row is invalid, returns the problems of all rows.
    pub fn read(
        text: &str,
        groups: &[GroupName],
        language: Language,
        zone: &TimeZone,
        now: Timestamp,
    ) -> Result<Self, Vec<FileProblem>> {
        check_size(text)?;
        let whole_list = |reason| vec![FileProblem::new("", reason)];
        let mut csv = Csv::parse(text, &LAYOUT).map_err(|problem| vec![problem])?;
        let header = csv.take_header(&LAYOUT).unwrap_or_default();
        let Some(address) = columns::address_column(&header) else {
            let first_row = if header.is_empty() { csv.first_row().join("\t") } else { header.join("\t") };
            let is_table = first_row.contains('\t') && !first_row.contains('@');
            let entries = if is_table { Vec::new() } else { address_list::read(text)? };
            if entries.is_empty() {
                return Err(whole_list(t!("import-no-address-column")));
            }
            let rows = entries.into_iter().map(|(line, entry)| {
                let invitee = Invitee::new(entry.address, language);
                (line, Invitee { display_name: entry.name, groups: groups.to_vec(), ..invitee })
            });
            return Ok(Self { rows: rows.collect(), ..Self::default() });
        };

        let table = csv.into_table(&header, &columns::fields(address)).map_err(|problem| vec![problem])?;
        let ignored_columns = table.ignored_columns();
        ignored_columns.iter().try_for_each(|column| columns::check_harmless(&table, column)).map_err(whole_list)?;

        // Exports from Microsoft's directories also list accounts that have no mailbox. Guests have `#EXT#` in their user
        // principal name.
        let is_from_directory =
            header.iter().any(|name| matches!(&*column_key(name), "userprincipalname" | "samaccountname"));
        let dates: Vec<_> = END_DATE.chunks(1).map(|field| (field, DateColumn::new(table.values(field)))).collect();
        let replaces_groups = table.has(GROUPS);
        let people = table.convert(|row| match row.get(address).filter(|address| !address.contains("#EXT#")) {
            None if is_from_directory => Ok(Person::WithoutMailbox),
            None => Err(t!("import-no-address")),
            // An export also lists the people who have left. In our own column, a past date is probably a typing mistake.
            Some(address)
                if !columns::is_active(row)?
                    || now.has_reached(read_end(row, &dates[columns::OWN_END_DATES..], zone)?) =>
            {
                Ok(Person::Inactive { address: address.to_owned() })
            }
            Some(address) => {
                let invitee = read_invitee(row, address, groups, language, zone)?;
                Ok(Person::Active(Invitee { replaces_groups, ends_at: read_end(row, &dates, zone)?, ..invitee }))
            }
        })?;

        let mut list = Self { ignored_columns, ..Self::default() };
        for (line, person) in people {
            match person {
                Person::Active(invitee) => list.rows.push((line, invitee)),
                Person::Inactive { address } => {
                    list.skipped.push(FileProblem::new(&address, t!("import-skipped-inactive")));
                }
                Person::WithoutMailbox => list.skipped.push(FileProblem::new(&line, t!("import-skipped-no-address"))),
            }
        }
        Ok(list)
    }

    /// Returns the people to invite.
    pub fn invitees(&self) -> Vec<Invitee> {
        self.rows.iter().map(|(_, invitee)| invitee.clone()).collect()
    }

    /// Adds what the list leaves out to the report on its [invitees](Self::invitees).
    pub fn add_omissions(self, report: &mut InvitationReport) {
        report.skipped.extend(self.skipped);
        report.ignored_columns = self.ignored_columns;
    }
}

/// Returns the earliest of a row's end dates.
fn read_end(row: &Row<'_>, dates: &[(ColumnNames, DateColumn)], zone: &TimeZone) -> Result<Option<Timestamp>, String> {
    let mut ends = Vec::new();
    for (field, column) in dates {
        let Some(text) = row.get(field) else { continue };
        let end = if *field == [EXPIRATION] { column.normalize_moment(text, zone) } else { column.normalize(text) };
        ends.push(parse_end_date(&end?, zone).map_err(|refusal| refusal.message())?);
    }
    Ok(ends.into_iter().min())
}

fn read_invitee(
    row: &Row<'_>,
    address: &str,
    groups: &[GroupName],
    language: Language,
    zone: &TimeZone,
) -> Result<Invitee, String> {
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
        end_date: None,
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

    fn read(text: &str) -> Result<InviteeList, Vec<FileProblem>> {
        InviteeList::read(text, &[], Language::English, &TimeZone::UTC, "2027-01-01T00:00:00Z".parse().expect("a time"))
    }

    #[test]
    fn name_with_a_space_is_never_split_into_groups() {
        for list in ["staff,admins", "staff, admins, Staff", "staff;admins;"] {
            let groups = parse_groups(list, &[]).expect(list);
            assert_eq!(groups.iter().map(GroupName::as_str).collect::<Vec<_>>(), ["admins", "staff"]);
        }
        for list in ["former admins", "former admins, staff", "staff; former admins"] {
            assert_eq!(
                parse_groups(list, &[]),
                Err(AdminRefusal::InvalidGroupInList("former admins".to_owned())),
                "{list}"
            );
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
    fn table_without_a_column_of_addresses_is_rejected_for_its_header() {
        for text in ["Name;Kontakt\nAda;ada@example.org", "Nom;Contact\nAda;ada@example.org", ",,"] {
            assert_eq!(read(text).expect_err(text), [FileProblem::new("", t!("import-no-address-column"))]);
        }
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
        for (column, name) in [
            ("end_dat", "end_date"),
            ("Stauts", "status"),
            ("supsended", "suspended"),
            ("accountExpires", "end_date"),
            ("Austrittsdatum", "end_date"),
            ("Sign-in blocked", "suspended"),
        ] {
            let problems = read(&format!("email,{column}\nada@example.org,x")).expect_err(column);
            assert!(problems[0].reason.contains(column) && problems[0].reason.contains(name), "{problems:?}");
        }
        let file = read("email,state,start_date\nada@example.org,Ohio,2030-03-31").expect("a file");
        assert_eq!(file.ignored_columns, ["state", "start_date"]);
        assert!(read("email,status,Status\nada@example.org,active,suspended").is_err());
    }

    #[test]
    fn exports_of_microsoft_365_and_of_personnel_systems_invite_only_active_people() {
        for text in [
            "Block credential,Password never expires,User principal name\nFalse,True,ada@example.org\n\
             True,True,bruno@example.org\nFalse,True,eve_example.net#EXT#@example.onmicrosoft.com",
            "Work Email,Status\nada@example.org,Onboarding\nbruno@example.org,Leave",
            "email,status,ends_at\nada@example.org,invited,\nbruno@example.org,disabled,",
            "email,Termination Date\nada@example.org,\nbruno@example.org,2026-03-31",
            "Email,Employment status\nada@example.org,Active\nbruno@example.org,Terminated",
            "E-Mail-Adresse;Status\nada@example.org;Aktiv\nbruno@example.org;Inaktiv",
            "email,accountEnabled,Status\nada@example.org,True,Active\nbruno@example.org,True,Terminated",
        ] {
            let list = read(text).expect(text);
            assert!(matches!(&list.rows[..], [(_, ada)] if ada.address.to_string() == "ada@example.org"), "{list:?}");
            assert_eq!(list.skipped[0], FileProblem::new("bruno@example.org", t!("import-skipped-inactive")));
        }
    }

    #[test]
    fn unknown_column_is_refused_if_its_values_limit_access() {
        for (columns, values, is_harmless) in [
            ("end_date,Access expires", ",2030-03-31", false),
            ("end_date,Terminated", ",True", false),
            ("status,Blocked", "Active,True", false),
            ("Worker state", "Terminated", false),
            ("Leaving date", "31.03.2030", false),
            ("Contract End Date (planned)", "2030-03-31", false),
            ("status,Blocked", "Active,False", true),
            ("State", "Texas", true),
            ("employeeLeaveDateTime", "", true),
            ("AccountExpirationDate,accountExpires", ",9223372036854775807", true),
        ] {
            let list = read(&format!("email,{columns}\nada@example.org,{values}"));
            assert_eq!(list.is_ok(), is_harmless, "{columns}: {list:?}");
        }
    }

    #[test]
    fn access_ends_at_the_earliest_end_date_of_a_row() {
        for (columns, values) in [
            ("Termination Date,Termination reason", "03/31/2030,Retirement"),
            ("Contract ends", "2030-03-31"),
            ("Vertragsende", "31.03.2030"),
            ("end_date,Termination Date", "2031-12-31,2030-03-31"),
            ("end_date,Termination Date", ",2030-03-31"),
            ("AccountExpirationDate", "01.04.2030 00:00:00"),
            ("AccountExpirationDate", "4/1/2030 12:00:00\u{202f}AM\nbruno@example.org,4/30/2030 1:00:00 PM"),
        ] {
            let list = read(&format!("email,{columns}\nada@example.org,{values}")).expect(values);
            assert_eq!(list.rows[0].1.ends_at, "2030-04-01T00:00:00Z".parse().ok(), "{columns}: {values}");
        }
        let list = read("email,AccountExpirationDate\nada@example.org,4/30/2030 1:30:00 PM").expect("a time");
        assert_eq!(list.rows[0].1.ends_at, "2030-04-30T13:30:00Z".parse().ok());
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
        assert!(read("email,Block credential\nada@example.org,Enabled").is_err());
    }
}
