//! The error for an invalid setting of an application. It names the setting, and says which values are accepted.

use postern_core::factor::shared_secret::SecretError;
use postern_identity::i18n;
use serde::{Deserialize, Serialize};

use crate::custom_claims::InvalidClaim;
use crate::sent_groups::{SentGroup, SentGroups};

/// A setting of an application that is missing or invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvalidField {
    /// The name that people see.
    Name,
    /// The text that says what the application is for.
    Description,
    /// The URL at which people open the application.
    Url,
    /// The list of people and groups that are admitted.
    Who,
    /// The required level.
    Level,
    /// The date from which a stricter level applies.
    LevelFrom,
    /// How recently a person must have verified a factor.
    Fresh,
    /// The groups that are sent to the application.
    SendGroups,
    /// The hosts behind the reverse proxy.
    Hosts,
    /// The list of path rules as a whole.
    Paths,
    /// The rule for this path is invalid.
    PathRule(String),
    /// An earlier rule defeats the rule for this path. The earlier rule either matches all the same requests, or lets
    /// more people make some of them.
    ShadowedPath(String),
    /// A path rule for `/` matches every request, so the application's own settings would never apply.
    RuleForAllPaths,
    /// What the `Remote-User` header carries.
    RemoteUser,
    /// Whether the OAuth client is public (RFC 6749 §2.1).
    Public,
    /// The redirect URIs (RFC 6749 §3.1.2).
    RedirectUris,
    /// The URIs to which a sign-out may return.
    PostLogoutRedirectUris,
    /// The URI that receives logout tokens.
    BackchannelLogoutUri,
    /// The back-channel logout URI points to a loopback or link-local address. Only the command line and the
    /// configuration file may set such a URI.
    LocalBackchannelLogoutUri,
    /// The signature algorithm of tokens.
    Algorithm,
    /// The scopes that the application always gets, even if it does not request them.
    Scopes,
    /// The scopes that can be granted.
    AllowedScopes,
    /// The named scope is in `scopes`, so it would always be granted, but it is missing from `allowed_scopes`.
    GrantedScopeNotAllowed(String),
    /// The application has a list of groups to receive, but `groups` is missing from its allowed scopes.
    SentGroupsNotAllowed,
    /// The custom claims.
    Claims(InvalidClaim),
    /// The lifetime of refresh tokens.
    RefreshLifetime,
    /// The id of the recipe.
    Recipe,
    /// The URL from which the recipe derives its settings.
    RecipeUrl,
    /// The networks from which RADIUS requests may come.
    RadiusClients,
    /// How groups are sent in RADIUS responses.
    RadiusGroups,
    /// The level of a RADIUS application is not 2, which is the only level that RADIUS supports.
    RadiusLevel,
    /// The shared secret of a RADIUS application is missing or too short.
    RadiusSecret,
    /// The TOTP secret of a shared account cannot be used, for this reason.
    TotpSecret(SecretError),
    /// A shared account would be open at level 1.
    SharedAccountLevel,
    /// The named setting belongs to another kind of connection, such as `hosts` in an OpenID Connect application.
    OfOtherConnection(String),
}

impl InvalidField {
    /// Returns the name that the setting has in the admin API and the configuration file.
    pub fn name(&self) -> &str {
        match self {
            Self::Name => "name",
            Self::Description => "description",
            Self::Url => "url",
            Self::Who => "who",
            Self::Level | Self::RadiusLevel | Self::SharedAccountLevel => "level",
            Self::LevelFrom => "level_from",
            Self::Fresh => "fresh",
            Self::SendGroups => "send_groups",
            Self::Hosts => "hosts",
            Self::Paths | Self::PathRule(_) | Self::ShadowedPath(_) | Self::RuleForAllPaths => "paths",
            Self::RemoteUser => "remote_user",
            Self::Public => "public",
            Self::RedirectUris => "redirect_uris",
            Self::PostLogoutRedirectUris => "post_logout_redirect_uris",
            Self::BackchannelLogoutUri | Self::LocalBackchannelLogoutUri => "backchannel_logout_uri",
            Self::Algorithm => "algorithm",
            Self::Scopes => "scopes",
            Self::AllowedScopes | Self::GrantedScopeNotAllowed(_) | Self::SentGroupsNotAllowed => "allowed_scopes",
            Self::Claims(_) => "claims",
            Self::RefreshLifetime => "refresh_lifetime",
            Self::Recipe => "recipe",
            Self::RecipeUrl => "recipe.url",
            Self::RadiusClients => "radius_clients",
            Self::RadiusGroups => "radius_groups",
            Self::RadiusSecret => "secret",
            Self::TotpSecret(_) => "totp_secret",
            Self::OfOtherConnection(name) => name,
        }
    }

    /// Says which values the setting accepts, in the current language.
    pub fn expectation(&self) -> String {
        match self {
            Self::Name => t!("application-expects-name"),
            Self::Description => t!("application-expects-description"),
            Self::BackchannelLogoutUri | Self::Url => t!("application-expects-url"),
            Self::LocalBackchannelLogoutUri => t!("application-expects-remote-url"),
            Self::Who => t!("application-expects-who"),
            Self::Level => t!("application-expects-level"),
            Self::LevelFrom => t!("application-expects-level-from"),
            Self::Fresh => t!("application-expects-fresh"),
            Self::SendGroups => {
                t!("application-expects-send-groups", count = SentGroups::MAX_ENTRIES, length = SentGroup::MAX_NAME_LEN)
            }
            Self::Hosts => t!("application-expects-hosts"),
            Self::Paths => t!("application-expects-paths"),
            Self::PathRule(path) => t!("application-expects-path-rule", path = path),
            Self::ShadowedPath(path) => t!("application-expects-path-order", path = path),
            Self::RuleForAllPaths => t!("application-expects-path-below-root"),
            Self::RemoteUser => t!("application-expects-remote-user"),
            Self::Public => t!("application-expects-public"),
            Self::RedirectUris | Self::PostLogoutRedirectUris => t!("application-expects-redirect-uris"),
            Self::Algorithm => t!("application-expects-algorithm"),
            Self::Scopes | Self::AllowedScopes => t!("application-expects-scopes"),
            Self::GrantedScopeNotAllowed(scope) => t!("application-expects-granted-scope", scope = scope),
            Self::SentGroupsNotAllowed => t!("application-expects-groups-scope"),
            Self::Claims(invalid) => invalid.describe(),
            Self::RefreshLifetime => t!("application-expects-refresh-lifetime"),
            Self::Recipe => t!("application-expects-recipe"),
            Self::RecipeUrl => t!("application-expects-recipe-url"),
            Self::RadiusClients => t!("application-expects-radius-clients"),
            Self::RadiusGroups => t!("application-expects-radius-groups"),
            Self::RadiusLevel => t!("application-expects-radius-level"),
            Self::RadiusSecret => t!("application-expects-radius-secret"),
            Self::TotpSecret(error) => i18n::secret_error(*error),
            Self::SharedAccountLevel => t!("application-expects-shared-account-level"),
            Self::OfOtherConnection(_) => t!("application-expects-other-connection"),
        }
    }
}
