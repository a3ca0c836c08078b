//! The columns of a table of people: what exports call them, and what their values mean.

use postern_identity::import::{Field, Layout, Row, Table, column_key, quoted, resembles};

/// The accepted names for the column with the email address, in order of preference. `address` comes last, because if a
/// file has both `email` and `address`, the latter is a postal address.
pub const ADDRESS: Field = &[
    "email",
    "emailaddress",
    "mail",
    "primarysmtpaddress",
    "workemail",
    "emailadresse",
    "adresseemail",
    "courriel",
    "address",
];

/// A user principal name looks like an email address, but need not be one.
pub const PRINCIPAL_NAME: Field = &["userprincipalname"];

pub const NAME: Field = &["displayname", "name"];

pub const FIRST_NAME: Field = &["firstname", "givenname"];

pub const LAST_NAME: Field = &["lastname", "surname"];

pub const USER_NAME: Field = &["username"];

pub const GROUPS: Field = &["groups", "group"];

pub const LANGUAGE: Field = &["language"];

/// Active Directory's end date, which is the moment at which access ends rather than its last day.
pub const EXPIRATION: &str = "accountexpirationdate";

/// How many names at the start of [`END_DATE`] are Postern's own. The others are those of exports.
pub const OWN_END_DATES: usize = 3;

pub const END_DATE: Field = &[
    "enddate",
    "until",
    "endsat",
    "terminationdate",
    "contractends",
    "contractend",
    "contractenddate",
    "vertragsende",
    "findecontrat",
    EXPIRATION,
];

const STATUS: Field = &[
    "status",
    "statut",
    "accountenabled",
    "enabled",
    "active",
    "aktiv",
    "actif",
    "accountstatus",
    "employeestatus",
    "employmentstatus",
    "isactive",
];

const SUSPENDED: Field = &["suspended", "disabled", "accountdisabled", "blockcredential"];

/// Parts of the other names that a column of end dates may have.
const END_WORDS: [&str; 14] = [
    "terminat",
    "expir",
    "lastday",
    "lastworking",
    "leavedate",
    "exitdate",
    "validuntil",
    "enddat",
    "leaving",
    "accessend",
    "austritt",
    "befrist",
    "lefton",
    "datedefin",
];

/// Parts of the other names that a column like [`SUSPENDED`] may have.
const SUSPENDED_WORDS: [&str; 7] = ["suspend", "disabled", "deactivat", "inactive", "block", "archived", "gesperrt"];

const YES: [&str; 7] = ["true", "yes", "1", "wahr", "ja", "vrai", "oui"];
const NO: [&str; 7] = ["false", "no", "0", "falsch", "nein", "faux", "non"];
const ACTIVE: [&str; 7] = ["active", "enabled", "onboarding", "invited", "invitation-expired", "aktiv", "actif"];
const INACTIVE: [&str; 12] = [
    "suspended",
    "archived",
    "disabled",
    "inactive",
    "terminated",
    "leave",
    "onleave",
    "inaktiv",
    "gesperrt",
    "ausgeschieden",
    "inactif",
    "suspendu",
];

pub const LAYOUT: Layout<'_> = Layout {
    fields: &[
        ADDRESS,
        PRINCIPAL_NAME,
        NAME,
        FIRST_NAME,
        LAST_NAME,
        USER_NAME,
        GROUPS,
        LANGUAGE,
        END_DATE,
        STATUS,
        SUSPENDED,
    ],
    is_entry: |cell| cell.contains('@') && (!cell.contains(' ') || cell.ends_with('>')),
};

/// Returns the column that has the email addresses, if the header names one.
pub fn address_column(header: &[String]) -> Option<Field> {
    if header.iter().any(|name| ADDRESS.contains(&column_key(name).as_str())) {
        return Some(ADDRESS);
    }
    // Only the user list of Microsoft 365 spells the name like this. It has no other column for the mailbox.
    header.iter().any(|name| name.eq_ignore_ascii_case("User principal name")).then_some(PRINCIPAL_NAME)
}

/// Returns the fields to read. Each name of a column that limits access is a field of its own, so that all such columns
/// of a file are obeyed.
pub fn fields(address: Field) -> Vec<Field> {
    let limits = [END_DATE, STATUS, SUSPENDED].into_iter().flat_map(|names| names.chunks(1));
    [address, NAME, FIRST_NAME, LAST_NAME, USER_NAME, GROUPS, LANGUAGE].into_iter().chain(limits).collect()
}

/// Checks that a column may be ignored, because nothing suggests that it limits access. Beside a column that is obeyed,
/// a similar name is harmless unless its values are limits too: `Termination reason` has neither dates nor a "yes".
pub fn check_harmless(table: &Table, column: &str) -> Result<(), String> {
    let key = column_key(column);
    let cells = table.cells(column);
    let has = |names: Field| names.chunks(1).any(|field| table.has(field));
    let has_word = |words: &[&str]| cells.iter().any(|cell| words.contains(&word(cell).as_str()));
    let has_date = || cells.iter().any(|cell| cell.contains(char::is_numeric));
    let suggests = |words: &[&str]| words.iter().any(|word| key.contains(word)) && !key.contains("password");
    // Active Directory exports its end date a second time, as a number.
    if cells.is_empty() || (key == "accountexpires" && table.has(&[EXPIRATION])) {
        return Ok(());
    }

    let name = if resembles(column, &[END_DATE])
        || (suggests(&END_WORDS) && (!has(END_DATE) || has_date() || has_word(&YES)))
    {
        "end_date"
    } else if resembles(column, &[SUSPENDED])
        || (suggests(&SUSPENDED_WORDS) && (!(has(STATUS) || has(SUSPENDED)) || has_word(&YES)))
    {
        "suspended"
    } else if resembles(column, &[STATUS]) || (suggests(&["stat"]) && has_word(&INACTIVE)) {
        "status"
    } else {
        return Ok(());
    };
    Err(t!("import-misspelt-column", column = column, name = name))
}

fn word(cell: &str) -> String {
    cell.to_lowercase().replace(' ', "")
}

/// Returns whether all of a row's [`STATUS`] and [`SUSPENDED`] columns mark the person as active. An unknown value is
/// refused, because it might mean that the person has left.
pub fn is_active(row: &Row<'_>) -> Result<bool, String> {
    let mut is_active = true;
    for (names, active, inactive) in [(STATUS, [&YES[..], &ACTIVE], NO), (SUSPENDED, [&NO, &[]], YES)] {
        for value in names.chunks(1).filter_map(|field| row.get(field)) {
            let word = word(value);
            if inactive.contains(&word.as_str()) || INACTIVE.contains(&word.as_str()) {
                is_active = false;
            } else if !active.concat().contains(&word.as_str()) {
                return Err(t!("import-unknown-status", value = quoted(value)));
            }
        }
    }
    Ok(is_active)
}
