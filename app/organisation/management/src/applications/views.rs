//! What the use cases for applications return. Times are RFC 3339.

use std::collections::BTreeMap;

use postern_applications::rules::Member;
use postern_applications::{ApplicationFields, RefusedRequest, Source, UpcomingLevel, Warning};
use postern_core::model::{GroupName, Rfc3339, Secret, Timestamp, UserId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::recipes::RecipeSetup;

/// How an application connects to Postern.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub enum ConnectionKind {
    #[serde(rename = "openid-connect")]
    OpenId,
    #[serde(rename = "reverse-proxy")]
    ReverseProxy,
    #[serde(rename = "radius")]
    Radius,
    #[serde(rename = "shared-account")]
    SharedAccount,
}

/// An application, without its secret.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Application)]
pub struct ApplicationView {
    /// The id, which never changes.
    pub id: String,
    /// The name.
    pub name: String,
    /// The client id. Null unless the application uses OpenID Connect.
    pub client_id: Option<String>,
    pub connection: ConnectionKind,
    pub source: Source,
    /// The level that applies now. If the settings have a higher level with a `level_from` date, this stays lower until
    /// that date.
    pub level: u8,
    /// When the application last sent a request to Postern. A request that another instance handled can take up to a
    /// minute to appear.
    #[schema(value_type = Option<String>)]
    pub last_request_at: Option<Rfc3339>,
    /// Warnings about settings that may be a mistake. Each has a `warning` field, such as `admits-strangers` or
    /// `unknown-group`.
    #[schema(value_type = Vec<Object>)]
    pub warnings: Vec<Warning>,
    pub settings: ApplicationFields,
    /// The current email address of each account that the settings name as `account:id`, by id. Deleted accounts are
    /// left out.
    #[schema(value_type = BTreeMap<String, String>)]
    pub addresses: BTreeMap<UserId, String>,
}

impl ApplicationView {
    /// Returns the email address for an entry of `who` that names an account by its id. Returns `None` for other
    /// entries, and for a deleted account.
    pub fn address_of(&self, entry: &str) -> Option<&str> {
        let Ok(Member::Account(id)) = entry.parse::<Member>() else { return None };
        self.addresses.get(&id).map(String::as_str)
    }

    /// Returns the stricter level that is scheduled for a later date, if any.
    pub fn upcoming_level(&self) -> Option<UpcomingLevel> {
        let from: Timestamp = self.settings.level_from.as_deref()?.parse().ok()?;
        Some(UpcomingLevel { level: self.settings.level?, from })
    }
}

/// An application, and its last refusals.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ApplicationDetails {
    #[serde(flatten)]
    pub application: ApplicationView,
    /// The last refusals within 30 days, newest first. Repetitions within 10 minutes are left out.
    pub refusals: Vec<RefusalView>,
}

/// A refused request, or a back-channel logout that failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = Refusal)]
pub struct RefusalView {
    /// When it happened.
    #[schema(value_type = String)]
    pub at: Rfc3339,
    /// The user name of the account. Null if the request was refused because it was invalid, and not because of who
    /// made it.
    pub account: Option<String>,
    /// The reason, such as `not_allowed` or `level_too_low`, or OAuth's error code.
    pub error: String,
    /// The reason in English.
    pub description: String,
    /// The level that was needed, if the reason is `level_too_low`.
    pub level: Option<u8>,
    /// What was refused, such as a path or a redirect URI. Treat it as untrusted, because anybody could have sent it.
    pub value: Option<String>,
}

impl From<RefusedRequest> for RefusalView {
    fn from(RefusedRequest { at, account, error, description, level, value }: RefusedRequest) -> Self {
        Self { at: at.rfc3339(), account, error, description, level, value }
    }
}

/// The result of changing an application, or of a dry run of the change.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ApplicationChange {
    pub application: ApplicationView,
    pub impact: Impact,
    /// Whether the change was made.
    pub saved: bool,
    /// A hash of whom the changed application admits.
    /// [`ApplicationService::save_reviewed_change`](super::ApplicationService::save_reviewed_change) uses it to check
    /// that nothing has changed since the preview.
    #[serde(skip)]
    pub digest: String,
}

/// The values to enter in a new application so that it can connect to Postern.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ApplicationCredentials {
    /// The id of the application.
    pub id: String,
    /// The issuer. Null unless the application uses OpenID Connect.
    pub issuer: Option<String>,
    /// The client id. Null unless the application uses OpenID Connect.
    pub client_id: Option<String>,
    /// The secret of a confidential client. It is not shown again.
    #[schema(value_type = Option<String>)]
    pub client_secret: Option<Secret<String>>,
    /// The shared secret of a RADIUS application. It is not shown again.
    #[schema(value_type = Option<String>)]
    pub secret: Option<Secret<String>>,
    /// Warnings about settings that may be a mistake. Each has a `warning` field that says which kind it is.
    #[schema(value_type = Vec<Object>)]
    pub warnings: Vec<Warning>,
    /// The people who have to add a passkey before they can open a new application, if there are any. A person's first
    /// passkey needs approval unless their enrolment window is open. To open the window, use the account action
    /// `open-enrolment`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub need_passkey: Option<AffectedPeople>,
    /// The group of the application's administrators, if they were chosen in the console or on the command line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(ignore, value_type = Option<String>)]
    pub admin_group: Option<GroupName>,
    /// The steps for setting up the application itself, if it was added with a recipe.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub setup: Option<RecipeSetup>,
}

/// Whom a change affects. A level that starts later counts as if it applied now. Disabled accounts are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Impact {
    /// The people who are no longer admitted, to the application or to one of its paths.
    pub lose_access: AffectedPeople,
    /// The people who are admitted, but have to add a factor. Those who have never signed in are left out.
    pub need_factor: AffectedPeople,
    /// The highest level that anybody in `need_factor` has to reach, or 0 if that list is empty.
    pub needed_level: u8,
    /// How many people can already open the application under the changed rules, without adding a factor. People who
    /// have never signed in are not counted.
    pub ready: usize,
    /// How many invited people the changed rules admit. They have never signed in, so they are counted in neither
    /// `ready` nor `need_factor`.
    pub invited: usize,
    /// The people who gain access, either because the rules now admit them or because the required level is now one
    /// that they can reach.
    pub gain_access: AffectedPeople,
    /// The people who are now admitted only because of the domain of their email address. If they have not entered an
    /// email code in the last 90 days, they must enter one, and their app passwords and tokens do not work until they
    /// do.
    pub may_need_email_code: AffectedPeople,
    /// Whether anybody now needs a higher level or a more recent sign-in. App passwords and tokens that do not meet the
    /// new requirement stop working.
    pub needs_stronger_proof: bool,
    /// Whether a lower level or an older sign-in is now enough for somebody who was already admitted.
    pub accepts_weaker_proof: bool,
    /// The URLs that no longer need a sign-in.
    pub public_urls: Vec<String>,
    /// If the change raises the level, the paths that have rules of their own and so stay public or keep a lower level.
    pub weaker_paths: Vec<String>,
    /// The redirect URIs that the change removes. Tokens that were obtained through them stop working.
    pub removed_redirect_uris: Vec<String>,
}

/// A list of people.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AffectedPeople {
    /// How many there are.
    pub total: usize,
    /// The first 1,000 people, sorted by address.
    pub items: Vec<AffectedPerson>,
}

/// A person whom a change affects.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct AffectedPerson {
    /// The email address, normalised.
    pub address: String,
    /// The user name.
    pub user_name: String,
    /// The id of the account.
    pub id: String,
    /// The level that the person's factors reach.
    pub level: u8,
    /// For an application behind a proxy, one URL for each rule that changes for this person.
    pub urls: Vec<String>,
}
