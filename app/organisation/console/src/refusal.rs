//! Refusals in the words of the console.

use postern_admin::AdminRefusal;
use postern_core::model::Refusal;
use postern_identity::applications::{InvalidField, MAX_MEMBERS, SentGroup, SentGroups};

/// Explains a refusal. It names fields by their labels, rather than as the admin API does.
pub fn explain(refusal: &AdminRefusal) -> String {
    let field = match refusal {
        AdminRefusal::InvalidApplication(field) => field,
        AdminRefusal::Invalid(field) if field == "path" => {
            return t!("console-access-invalid-path");
        }
        AdminRefusal::Invalid(field) if field == "admits" => {
            return t!("console-access-contradiction");
        }
        AdminRefusal::Invalid(field) | AdminRefusal::Shared(Refusal::BadSetting(field)) => {
            return invalid_field(field);
        }
        AdminRefusal::UnknownGroup { name, .. } => {
            return t!("admin-refusal-no-group", name = name.as_str());
        }
        AdminRefusal::RadiusClientTaken { client, name } => {
            return t!("application-radius-client-taken", client = client, name = name);
        }
        AdminRefusal::InvalidHost { host, problem } => return problem.describe(host),
        _ => return refusal.message(),
    };

    let label = match field {
        InvalidField::Name => t!("console-name"),
        InvalidField::Description => t!("console-description"),
        InvalidField::Url => t!("console-app-start-page"),
        InvalidField::Hosts => t!("console-app-hosts"),
        InvalidField::RedirectUris => t!("console-app-redirect-uris"),
        InvalidField::PostLogoutRedirectUris => t!("console-app-post-logout-uris"),
        InvalidField::BackchannelLogoutUri | InvalidField::LocalBackchannelLogoutUri => {
            t!("console-app-backchannel-uri")
        }
        InvalidField::Scopes => t!("console-app-scopes", "granted"),
        InvalidField::RefreshLifetime => t!("console-app-refresh-lifetime"),
        InvalidField::RecipeUrl => t!("console-recipe-address"),
        InvalidField::Algorithm => t!("console-app-algorithm"),
        InvalidField::RadiusClients => t!("console-radius-clients"),
        InvalidField::RadiusGroups => t!("console-sent-groups", "attribute"),
        InvalidField::SendGroups => {
            let count = SentGroups::MAX_ENTRIES;
            return t!("console-sent-groups", "invalid", count = count, length = SentGroup::MAX_NAME_LEN);
        }
        InvalidField::RadiusLevel => return t!("console-radius-level"),
        InvalidField::Level => return invalid_field("level"),
        InvalidField::Paths => t!("console-access-rules"),
        InvalidField::Who => return t!("console-access-too-many", count = MAX_MEMBERS),
        InvalidField::LevelFrom => return t!("console-access-invalid-date"),
        InvalidField::ShadowedPath(_) | InvalidField::RuleForAllPaths => return field.expectation(),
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

/// Says that the field with this name is missing or invalid. A hidden field has no label, and keeps its name.
pub fn invalid_field(name: &str) -> String {
    let label = match name {
        "address" => t!("console-email-address"),
        "note" => return t!("console-invite-note", "invalid"),
        "days" => t!("console-admin-token-lifetime"),
        "description" => t!("console-description"),
        "group" | "to" => t!("console-group"),
        "groups" => t!("console-groups"),
        "language" => t!("console-invite-language"),
        "level" => t!("console-level"),
        "name" | "display_name" => t!("console-name"),
        "period" => t!("console-audit-period"),
        "position" => t!("console-access-position"),
        "role" => t!("console-person-role"),
        "scope" => t!("console-admin-token-scopes"),
        "search" => t!("console-search"),
        "seed" => return t!("console-token-seed-invalid"),
        "serial" => t!("console-token-serial"),
        "since" => t!("console-audit-since"),
        "until" => t!("console-audit-until"),
        "url" => t!("console-app-check", "url"),
        "username" => return t!("console-invite-user-name", "invalid"),
        _ => name.to_owned(),
    };
    postern_identity::import::invalid(&label)
}
