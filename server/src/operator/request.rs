//! The requests of operators and the replies: one line of JSON each.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use postern_app::admin::{AccountLine, AccountView, Invited, IssuedRecoveryLink, Why};
use postern_app::clients::{ClientLine, Imported, PortableClient, PortableUser};
use postern_app::maintenance::Resealed;
use postern_core::model::{ApiKey, FactorId, GroupName, Language, MailAddress, Secret};
use serde::{Deserialize, Serialize};
use serde_json::json;

/// A request of an operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "act", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Request {
    /// Checks that the portal can reach its store, and that it has the master key that `sealed` was encrypted with.
    Check {
        sealed: Option<Vec<u8>>,
    },
    List,
    Show {
        address: MailAddress,
    },
    Why {
        address: MailAddress,
        from: Option<IpAddr>,
    },
    Unblock {
        address: MailAddress,
    },
    ResetFactors {
        address: MailAddress,
    },
    RecoveryLink {
        address: MailAddress,
    },
    ApproveKey {
        address: MailAddress,
        fingerprint: String,
    },
    RemoveFactor {
        address: MailAddress,
        id: FactorId,
    },
    SetAddress {
        address: MailAddress,
        new_address: MailAddress,
    },
    ReleaseAddress {
        address: MailAddress,
    },
    EndSessions {
        address: MailAddress,
    },
    Delete {
        address: MailAddress,
    },
    Invite {
        address: MailAddress,
        language: Language,
    },
    /// Adds an account to a group, or removes it.
    SetGroup {
        address: MailAddress,
        group: GroupName,
        is_member: bool,
    },
    ListGroups,
    /// Sends a backup, in pieces.
    Backup,
    /// Seals all records with the newest master key.
    RotateKeys {
        /// Retires the older keys without a grace period.
        #[serde(default)]
        drop_old: bool,
    },
    ListClients,
    DisableClient {
        key: ApiKey,
    },
    DeleteClient {
        key: ApiKey,
    },
    /// Adds users to a client, and the client if it does not exist.
    ImportClient {
        key: ApiKey,
        secret: Secret<String>,
        client: Option<PortableClient>,
        users: Vec<PortableUser>,
        dry_run: bool,
    },
    /// Sends a client and its users, in pages.
    ExportClient {
        key: ApiKey,
        secret: Secret<String>,
    },
}

/// The effect of a command that cannot be undone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Irreversible<'a> {
    pub would: &'static str,
    pub to: Target<'a>,
}

/// What an irreversible command affects. The operator must type it again to confirm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target<'a> {
    Address(&'a MailAddress),
    Key(&'a ApiKey),
}

impl Target<'_> {
    pub const fn noun(&self) -> &'static str {
        match self {
            Self::Address(_) => "address",
            Self::Key(_) => "key",
        }
    }

    /// Whether the typed text is the same address or key.
    pub fn is(&self, typed: &str) -> bool {
        match self {
            Self::Address(address) => {
                typed.trim().parse::<MailAddress>().is_ok_and(|typed| typed.lookup_form() == address.lookup_form())
            }
            Self::Key(key) => typed.parse::<ApiKey>().is_ok_and(|typed| typed == **key),
        }
    }
}

impl Request {
    /// Returns the command as typed on the command line.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Check { .. } => "check-config",
            Self::List => "accounts list",
            Self::Show { .. } => "accounts show",
            Self::Why { .. } => "accounts why",
            Self::Unblock { .. } => "accounts unblock",
            Self::ResetFactors { .. } => "accounts reset-factors",
            Self::RecoveryLink { .. } => "accounts recovery-link",
            Self::ApproveKey { .. } => "accounts approve-key",
            Self::RemoveFactor { .. } => "accounts remove-factor",
            Self::SetAddress { .. } => "accounts set-address",
            Self::ReleaseAddress { .. } => "accounts release-address",
            Self::EndSessions { .. } => "accounts end-sessions",
            Self::Delete { .. } => "accounts delete",
            Self::Invite { .. } => "accounts invite",
            Self::SetGroup { is_member: true, .. } => "accounts group add",
            Self::SetGroup { is_member: false, .. } => "accounts group remove",
            Self::ListGroups => "accounts group list",
            Self::Backup => "backup",
            Self::RotateKeys { .. } => "rotate-keys",
            Self::ListClients => "clients list",
            Self::DisableClient { .. } => "clients disable",
            Self::DeleteClient { .. } => "clients delete",
            Self::ImportClient { .. } => "clients import",
            Self::ExportClient { .. } => "clients export",
        }
    }

    /// Returns the effect of an irreversible command, which needs confirmation, or `None` for other commands. Disabling
    /// a client needs none: it has to be fast if a secret leaked, and keeps all records.
    pub const fn irreversible(&self) -> Option<Irreversible<'_>> {
        let (would, to) = match self {
            Self::ResetFactors { address } => ("remove all second factors", Target::Address(address)),
            Self::Delete { address } => ("permanently delete the account", Target::Address(address)),
            Self::DeleteClient { key } => {
                ("permanently delete the key, with all records of its users", Target::Key(key))
            }
            _ => return None,
        };
        Some(Irreversible { would, to })
    }

    /// Returns whether the command sends an email.
    pub const fn sends_email(&self) -> bool {
        match self {
            Self::Check { .. }
            | Self::List
            | Self::Show { .. }
            | Self::Why { .. }
            | Self::ReleaseAddress { .. }
            | Self::SetGroup { .. }
            | Self::ListGroups
            | Self::Backup
            | Self::RotateKeys { .. }
            | Self::ListClients
            | Self::DisableClient { .. }
            | Self::DeleteClient { .. }
            | Self::ImportClient { .. }
            | Self::ExportClient { .. } => false,
            Self::Unblock { .. }
            | Self::ResetFactors { .. }
            | Self::RecoveryLink { .. }
            | Self::ApproveKey { .. }
            | Self::RemoveFactor { .. }
            | Self::SetAddress { .. }
            | Self::EndSessions { .. }
            | Self::Delete { .. }
            | Self::Invite { .. } => true,
        }
    }
}

/// The reply to a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reply {
    Accounts(Vec<AccountLine>),
    /// Each group with the addresses of its accounts.
    Groups(BTreeMap<GroupName, BTreeSet<String>>),
    Account(AccountView),
    Why(Why),
    Invited(Invited),
    RecoveryLink(IssuedRecoveryLink),
    Clients(Vec<ClientLine>),
    Imported(Imported),
    /// The client of an export. Its users follow.
    Client(PortableClient),
    Users(Vec<PortableUser>),
    /// A piece of a backup, in base64.
    Piece(String),
    /// The number of values in a backup that is complete.
    BackedUp {
        values: u64,
    },
    /// What a rotation of the master keys has done so far.
    Resealed(Resealed),
    /// A rotation is complete, and the older keys can be removed at once.
    KeysDropped(Resealed),
    Done,
    /// The reason, as text.
    NotDone(String),
}

impl Reply {
    /// Joins the replies to one request: the pages of a list, or an error that ended it.
    pub fn join(replies: impl IntoIterator<Item = Self>) -> Option<Self> {
        let joined = replies.into_iter().reduce(|before, next| match (before, next) {
            (Self::Accounts(mut accounts), Self::Accounts(more)) => {
                accounts.extend(more);
                Self::Accounts(accounts)
            }
            (_, next) => next,
        });
        Some(match joined? {
            Self::Accounts(mut accounts) => {
                accounts.sort_by(|one, other| one.address.address.cmp(&other.address.address));
                // A scan may return an account twice.
                accounts.dedup();
                Self::Accounts(accounts)
            }
            reply => reply,
        })
    }

    /// Returns the reply as JSON: the requested data, `{"done":true}` or `{"error":"…"}`.
    pub fn json(&self) -> String {
        match self {
            Self::Accounts(accounts) => json!(accounts),
            Self::Groups(groups) => json!(groups),
            Self::Account(account) => json!(account),
            Self::Why(why) => json!(why),
            Self::Invited(invited) => json!(invited),
            Self::RecoveryLink(link) => json!(link),
            Self::Clients(clients) => json!(clients),
            Self::Imported(done) => json!(done),
            Self::Client(client) => json!({ "client": client }),
            Self::Users(users) => json!(users),
            Self::Piece(_) => json!(null),
            Self::BackedUp { values } => json!({ "values": values }),
            Self::Resealed(done) | Self::KeysDropped(done) => json!(done),
            Self::Done => json!({ "done": true }),
            Self::NotDone(why) => json!({ "error": why }),
        }
        .to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ada() -> MailAddress {
        "ada@example.org".parse().expect("an address")
    }

    #[test]
    fn addresses_stand_with_their_a_labels_and_are_read_back() {
        let address: MailAddress = "Ada@ex\u{430}mple.org".parse().expect("an address");
        let why = Why { address: (&address).into(), reasons: Vec::new() };
        let expected =
            json!({ "address": "Ada@ex\u{430}mple.org", "ascii_address": "Ada@xn--exmple-4nf.org", "reasons": [] });
        let reply = Reply::Why(why);
        assert_eq!(reply.json().parse::<serde_json::Value>().expect("JSON"), expected);
        let line = serde_json::to_string(&reply).expect("JSON");
        assert_eq!(serde_json::from_str::<Reply>(&line).expect("a reply"), reply);
    }

    fn key() -> ApiKey {
        ApiKey::from([0xab; 20])
    }

    #[test]
    fn requests_are_one_line_of_json_that_reads_back() {
        let (address, from) = (ada(), Some([192, 0, 2, 7].into()));
        for (request, line) in [
            (Request::List, r#"{"act":"list"}"#),
            (
                Request::Why { address: address.clone(), from },
                r#"{"act":"why","address":"ada@example.org","from":"192.0.2.7"}"#,
            ),
            (Request::ResetFactors { address }, r#"{"act":"reset-factors","address":"ada@example.org"}"#),
            (Request::ListClients, r#"{"act":"list-clients"}"#),
            (
                Request::DeleteClient { key: key() },
                r#"{"act":"delete-client","key":"abababababababababababababababababababab"}"#,
            ),
        ] {
            assert_eq!(serde_json::to_string(&request).expect("JSON"), line);
            assert_eq!(serde_json::from_str::<Request>(line).expect(line), request);
        }
    }

    #[test]
    fn malformed_request_is_refused() {
        for line in [
            "",
            "{}",
            r#"{"act":"drop"}"#,
            r#"{"act":"delete"}"#,
            r#"{"act":"delete","address":"not an address"}"#,
            r#"{"act":"delete","address":["ada@example.org"]}"#,
            r#"{"act":"delete","address":"ada@example.org","yes":true}"#,
            r#"{"act":"delete-client","key":"abab"}"#,
        ] {
            assert!(serde_json::from_str::<Request>(line).is_err(), "{line}");
        }
    }

    #[test]
    fn programs_get_what_was_asked_for_or_an_error() {
        assert_eq!(Reply::Accounts(Vec::new()).json(), "[]");
        assert_eq!(Reply::Done.json(), r#"{"done":true}"#);
        assert_eq!(Reply::NotDone("a \"no\"".to_owned()).json(), r#"{"error":"a \"no\""}"#);
    }

    #[test]
    fn pages_of_a_list_are_joined_and_sorted_and_an_error_replaces_them() {
        let line = |address: &str| AccountLine {
            address: (&address.parse::<MailAddress>().expect("an address")).into(),
            created_at: String::new(),
            last_used_at: String::new(),
            factors: Vec::new(),
            sessions: 0,
            app_passwords: 0,
            groups: Vec::new(),
        };
        let pages = ["zoe@a.example bob@a.example", "ada@a.example bob@a.example", ""];
        let pages = pages.map(|page| Reply::Accounts(page.split_whitespace().map(line).collect()));
        let joined = ["ada@a.example", "bob@a.example", "zoe@a.example"].map(line).to_vec();
        assert_eq!(Reply::join(pages.clone()), Some(Reply::Accounts(joined)));
        let failed = Reply::NotDone("away".to_owned());
        assert_eq!(Reply::join(pages.into_iter().chain([failed.clone()])), Some(failed));
        assert_eq!(Reply::join([]), None);
    }

    #[test]
    fn only_what_cannot_be_taken_back_is_final() {
        assert!(Request::Delete { address: ada() }.irreversible().is_some());
        assert!(Request::ResetFactors { address: ada() }.irreversible().is_some());
        assert!(Request::DeleteClient { key: key() }.irreversible().is_some());
        let others = [
            Request::List,
            Request::Unblock { address: ada() },
            Request::EndSessions { address: ada() },
            Request::DisableClient { key: key() },
        ];
        for request in others {
            assert!(request.irreversible().is_none(), "{request:?}");
        }
    }
}
