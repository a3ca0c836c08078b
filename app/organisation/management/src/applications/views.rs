//! What the use cases for applications return. Times are RFC 3339.

use std::collections::BTreeMap;

use postern_applications::rules::Member;
use postern_applications::{ApplicationFields, RefusedRequest, Source, UpcomingLevel, Warning};
use postern_core::model::{GroupName, Secret, Timestamp, UserId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::recipes::RecipeSetup;

/// How an application asks Postern about a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub enum ConnectionKind {
    #[serde(rename = "openid-connect")]
    OpenId,
    #[serde(rename = "reverse-proxy")]
    ReverseProxy,
    #[serde(rename = "radius")]
    Radius,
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
    /// The level that applies now. It is below that of the settings until their `level_from`.
    pub level: u8,
    /// When the application last reached Postern. A request to another instance shows within a minute.
    pub last_request_at: Option<String>,
    /// What may not be meant. Each has a `warning`, such as `admits-strangers` or `unknown-group`.
    #[schema(value_type = Vec<Object>)]
    pub warnings: Vec<Warning>,
    pub settings: ApplicationFields,
    /// The current address of each account that the settings name as `account:id`, by id. A deleted one is missing.
    #[schema(value_type = BTreeMap<String, String>)]
    pub addresses: BTreeMap<UserId, String>,
}

impl ApplicationView {
    /// Returns the address of the account that an entry of `who` names by its id, unless it was deleted.
    pub fn address_of(&self, entry: &str) -> Option<&str> {
        let Ok(Member::Account(id)) = entry.parse::<Member>() else { return None };
        self.addresses.get(&id).map(String::as_str)
    }

    /// Returns the stricter level that has been announced.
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
    pub at: String,
    /// The user name of the account. Null if the request itself was at fault.
    pub account: Option<String>,
    /// The reason, such as `not_allowed` or `level_too_low`, or OAuth's error code.
    pub error: String,
    /// The reason in English.
    pub description: String,
    /// The level that was needed, if the reason is `level_too_low`.
    pub level: Option<u8>,
    /// What was refused, such as a path or a redirect URI. Anybody may have sent it.
    pub value: Option<String>,
}

impl From<RefusedRequest> for RefusalView {
    fn from(RefusedRequest { at, account, error, description, level, value }: RefusedRequest) -> Self {
        Self { at: at.rfc3339(), account, error, description, level, value }
    }
}

/// A change to an application, which was made or only previewed.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ApplicationChange {
    pub application: ApplicationView,
    pub impact: Impact,
    /// Whether the change was made.
    pub saved: bool,
    /// Identifies whom the changed application admits, for
    /// [`ApplicationService::save_reviewed_change`](super::ApplicationService::save_reviewed_change).
    #[serde(skip)]
    pub digest: String,
}

/// What a new application is configured with.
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
    /// The shared secret of RADIUS. It is not shown again.
    #[schema(value_type = Option<String>)]
    pub secret: Option<Secret<String>>,
    /// What may not be meant. Each has a `warning`.
    #[schema(value_type = Vec<Object>)]
    pub warnings: Vec<Warning>,
    /// The people who have to add a passkey for a new application, if any. Their first one needs approval, unless their
    /// enrolment window is open. The account action `open-enrolment` opens it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub need_passkey: Option<AffectedPeople>,
    /// The group of the administrators, if the console or the command line has chosen them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(ignore, value_type = Option<String>)]
    pub admin_group: Option<GroupName>,
    /// What to do in the application, if it has a recipe.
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
    /// The level at which all of those people would be admitted, or 0 if there are none.
    pub needed_level: u8,
    /// How many people the changed rules admit with the factors that they have. Those who have never signed in are left
    /// out.
    pub ready: usize,
    /// How many people the changed rules list who have never signed in, and so are in neither `ready` nor `need_factor`.
    pub invited: usize,
    /// The people who were not admitted and are now, or whose factors reach the level only now.
    pub gain_access: AffectedPeople,
    /// The people whom only their domain admits from now on. They need an email code, unless they have entered one within
    /// 90 days, and their app passwords and tokens stop working until then.
    pub may_need_email_code: AffectedPeople,
    /// Whether a level or a freshness gets stricter for somebody. App passwords and tokens that do not meet it stop working.
    pub needs_stronger_proof: bool,
    /// Whether a level gets lower, or a freshness longer, for somebody who stays admitted.
    pub accepts_weaker_proof: bool,
    /// The URLs that no longer need a sign-in.
    pub public_urls: Vec<String>,
    /// If the level is raised: the paths whose own rules stay public, or keep a lower level.
    pub weaker_paths: Vec<String>,
    /// The redirect URIs that are removed. The tokens that were obtained through them end.
    pub removed_redirect_uris: Vec<String>,
}

/// A list of people.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AffectedPeople {
    /// How many there are.
    pub total: usize,
    /// Up to 1,000 of them, by address.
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
    /// Behind a proxy: one URL for each rule that changes for the person.
    pub urls: Vec<String>,
}
