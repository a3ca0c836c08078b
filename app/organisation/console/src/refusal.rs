//! Explains refusals in the console's terms, rather than those of the admin API.

use postern_admin::error::no_group;
use postern_admin::{AdminRefusal, Field};
use postern_applications::{InvalidField, MAX_MEMBERS, SentGroup, SentGroups};
use postern_core::model::Refusal;
use postern_identity::import::invalid;
use postern_management::ManagementRefusal;

/// Explains a refusal. Fields are named by their labels in the console, rather than by their names in the admin API.
pub fn explain(refusal: &ManagementRefusal) -> String {
    let field = match refusal {
        ManagementRefusal::InvalidApplication(field) => field,
        ManagementRefusal::Admin(AdminRefusal::Invalid(field)) => return invalid_field(*field),
        ManagementRefusal::Admin(AdminRefusal::Shared(Refusal::BadSetting(field))) => {
            return invalid_setting(field.name());
        }
        ManagementRefusal::Admin(AdminRefusal::UnknownGroup { name, .. }) => return no_group(name),
        ManagementRefusal::RadiusClientTaken { client, name } => {
            return t!("application-radius-client-taken", client = client, name = name);
        }
        ManagementRefusal::InvalidHost { host, problem } => return problem.describe(host),
        _ => return refusal.message(),
    };

    let label = match field {
        InvalidField::Name => t!("console-name"),
        InvalidField::Description => t!("console-description"),
        InvalidField::Url => t!("console-app-start-page"),
        InvalidField::Hosts => t!("console-app-hosts"),
        InvalidField::RemoteUser => t!("console-app-remote-user"),
        InvalidField::RedirectUris => t!("console-app-redirect-uris"),
        InvalidField::PostLogoutRedirectUris => t!("console-app-post-logout-uris"),
        InvalidField::BackchannelLogoutUri | InvalidField::LocalBackchannelLogoutUri => {
            t!("console-app-backchannel-uri")
        }
        InvalidField::Scopes => t!("console-app-scopes", "granted"),
        InvalidField::Claims(_) => t!("console-app-custom-claims"),
        InvalidField::RefreshLifetime => t!("console-app-refresh-lifetime"),
        InvalidField::RecipeUrl => t!("console-recipe-address"),
        InvalidField::Algorithm => t!("console-app-algorithm"),
        InvalidField::RadiusClients => t!("console-radius-clients"),
        InvalidField::RadiusGroups => t!("console-sent-groups", "attribute"),
        InvalidField::TotpSecret(_) => t!("console-totp-secret"),
        InvalidField::SendGroups => {
            let count = SentGroups::MAX_ENTRIES;
            return t!("console-sent-groups", "invalid", count = count, length = SentGroup::MAX_NAME_LEN);
        }
        InvalidField::RadiusLevel => return t!("console-radius-level"),
        InvalidField::Level => return invalid_field(Field::Level),
        InvalidField::Paths => t!("console-access-rules"),
        InvalidField::Who => return t!("console-access-too-many", count = MAX_MEMBERS),
        InvalidField::LevelFrom => return t!("console-access-invalid-date"),
        InvalidField::ShadowedPath(_)
        | InvalidField::SharedAccountLevel
        | InvalidField::RuleForAllPaths
        | InvalidField::GrantedScopeNotAllowed(_)
        | InvalidField::SentGroupsNotAllowed => return field.expectation(),
        _ => return refusal.message(),
    };

    let expectation = match field {
        InvalidField::Hosts => t!("console-app-expects-hosts"),
        InvalidField::RedirectUris | InvalidField::PostLogoutRedirectUris => {
            let checkbox = t!("console-app-allow-http");
            t!("console-app-expects-uris", checkbox = checkbox)
        }
        _ => field.expectation(),
    };

    t!("console-app-invalid", label = label, expectation = expectation)
}

/// Returns the message for an invalid field, like [`invalid_field`]. It takes the field's name as a string, because
/// that is how `postern-identity` reports invalid fields.
pub fn invalid_setting(name: &str) -> String {
    name.parse().map_or_else(|_| invalid(name), invalid_field)
}

/// Says that a field is missing or invalid. A hidden field has no label, so its name is used instead.
fn invalid_field(field: Field) -> String {
    let label = match field {
        Field::Address => t!("console-email-address"),
        Field::Note => return t!("console-invite-note", "invalid"),
        Field::Admits => return t!("console-access-contradiction"),
        Field::Days => t!("console-admin-token-lifetime"),
        Field::Description => t!("console-description"),
        Field::Group | Field::To => t!("console-group"),
        Field::Groups => t!("console-groups"),
        Field::Language => t!("console-invite-language"),
        Field::Level => t!("console-level"),
        Field::Name | Field::DisplayName => t!("console-name"),
        Field::Path => return t!("console-access-invalid-path"),
        Field::Period => t!("console-audit-period"),
        Field::Position => t!("console-access-position"),
        Field::Role => t!("console-person-role"),
        Field::Scope => t!("console-admin-token-scopes"),
        Field::Search => t!("console-search"),
        Field::Seed => return t!("console-token-seed-invalid"),
        Field::Serial => t!("console-token-serial"),
        Field::Since => t!("console-audit-since"),
        Field::Until => t!("console-audit-until"),
        Field::Url => t!("console-app-check", "url"),
        Field::Username => return t!("console-invite-user-name", "invalid"),
        _ => field.name().to_owned(),
    };
    invalid(&label)
}
