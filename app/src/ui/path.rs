//! Page paths. Forms redirect only to these fixed paths, which prevents open redirects.

use std::fmt;

use http::Uri;
use http::uri::PathAndQuery;
use serde::{Deserialize, Serialize};

/// The maximum length of a local URL, in bytes. It may contain a return address.
pub(crate) const MAX_URL_LEN: usize = 8_000;

/// The query parameter with the encrypted return address.
pub const RETURN_PARAMETER: &str = "return";

/// The query parameters that pages read.
pub const QUERY_PARAMETERS: [&str; 7] = ["with", "form", "factor", "client", "ticket", "id", RETURN_PARAMETER];

/// The reference documentation of the API.
pub const API_REFERENCE: &str = "/api/docs";

/// Form action of the language switcher.
pub const CHOOSE_LANGUAGE: &str = "/forms/language";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Page {
    /// The front page, which can be the walkthrough.
    Overview,
    /// A guided tour of all factor kinds.
    Walkthrough,
    SignIn,
    /// Target of the button in emails with a code.
    EnterCode,
    /// A sign-out button that applications can link to.
    SignOut,
    /// What to do if a code does not arrive or a device is lost.
    Help,
    /// Target of the link in an invitation.
    Invitation,
    /// Target of the set-up link, and the first step towards the first administrator.
    Setup,
    SetupPasskey,
    StepUp,
    /// The applications of an account.
    Account,
    /// How to connect to an application that uses RADIUS.
    Connect,
    /// Sign-in methods, recovery codes and devices.
    Security,
    Activity,
    /// Name, address, export and deletion.
    Profile,
    /// Guides through replacing a lost phone or key.
    LostDevice,
    /// Offers every kind of second factor.
    AddFactor,
    /// Offers only a passkey.
    AddPasskey,
    AddApp,
    AddToken,
    ResyncToken,
    /// Asks for the factor that an application will soon require.
    UpcomingLevel,
    /// Converts an anonymous session into an account.
    SaveSession,
    /// Offers a passkey after a sign-in by code.
    PasskeyOffer,
    RenameFactor,
    RemoveFactor,
    EndSessions,
    ChangeAddress,
    DeleteAccount,
    NewAppPassword,
    /// Confirms a hardware token that an operator has assigned.
    ConfirmToken,
    Admin,
    AdminHardwareTokens,
    AdminApplications,
    AdminApplication,
    AdminAudit,
    AdminPeople,
    AdminPerson,
    AdminPersonConfirm,
    AdminPersonRecovery,
    AdminPersonDetails,
    AdminPersonGroups,
    AdminPersonRole,
    AdminPersonKey,
    AdminInvite,
    AdminImport,
    /// Confirms an action on several people.
    AdminBulkAction,
    AdminBulkResult,
    AdminReleaseAddress,
    AdminGroups,
    AdminGroup,
    AdminNewGroup,
    AdminEditGroup,
    AdminAddMembers,
    AdminDeleteGroup,
    AdminNewApplication,
    AdminNewProxyApplication,
    AdminNewOpenIdApplication,
    AdminNewRadiusApplication,
    AdminApplicationSettings,
    AdminCheckAccess,
    AdminReplaceSecret,
    AdminRemoveSecret,
    AdminDeleteApplication,
    AdminPathRule,
    /// Shows whom a change to the access rules of an application affects.
    AdminReviewAccess,
    AdminAssignToken,
    AdminImportTokens,
    AdminNewToken,
    AdminTakeBackToken,
    AdminDeleteToken,
    AdminSettings,
    AdminApiTokens,
    AdminNewApiToken,
    AdminRevokeApiToken,
    AdminDirectory,
    AdminLinkEntry,
    /// Target of the "This wasn't me" link in notifications.
    ReportChange,
    /// Redeems a recovery link.
    Recover,
    /// Redirects to an application protected by forward auth.
    Gate,
    /// Continues an authorization request of OpenID Connect.
    Authorization,
    /// The demo's sample company.
    SampleCompany,
    /// Asks before a sign-in as the sample company's employee ends a walkthrough or a session.
    SampleEmployee,
    SampleReset,
    SampleApplication,
    EmailCode,
    Totp,
    Hotp,
    SecurityKeys,
    Clients,
    DisableClient,
    DisableBySecret,
    RotateClient,
    Vault,
    Quorum,
    QuorumRequest,
    /// Asks the custodians of a group to approve a new set of shares.
    Redeal,
    SessionEnded,
    Outbox,
    Phone,
    /// How to install Postern, in a demo only.
    Install,
}

impl Page {
    #[expect(clippy::too_many_lines, reason = "one line for each page")]
    pub const fn path(self) -> &'static str {
        match self {
            Self::Overview => "/",
            Self::Walkthrough => "/try",
            Self::SignIn => "/sign-in",
            Self::EnterCode => "/enter-code",
            Self::SignOut => "/sign-out",
            Self::Help => "/sign-in/help",
            Self::Invitation => "/invitation",
            Self::Setup => "/setup",
            Self::SetupPasskey => "/setup/passkey",
            Self::StepUp => "/step-up",
            Self::Account => "/account",
            Self::Connect => "/account/connect",
            Self::Security => "/account/security",
            Self::Activity => "/account/activity",
            Self::Profile => "/account/profile",
            Self::LostDevice => "/account/lost",
            Self::AddFactor => "/account/add",
            Self::AddPasskey => "/account/add/passkey",
            Self::AddApp => "/account/add/app",
            Self::AddToken => "/account/add/token",
            Self::ResyncToken => "/account/resync",
            Self::UpcomingLevel => "/account/add/soon",
            Self::SaveSession => "/account/keep",
            Self::PasskeyOffer => "/account/passkey",
            Self::RenameFactor => "/account/rename",
            Self::RemoveFactor => "/account/remove",
            Self::EndSessions => "/account/sessions",
            Self::ChangeAddress => "/account/address",
            Self::DeleteAccount => "/account/delete",
            Self::NewAppPassword => "/account/app-password",
            Self::ConfirmToken => "/account/hardware-token",
            Self::Admin => "/admin",
            Self::AdminHardwareTokens => "/admin/hardware-tokens",
            Self::AdminApplications => "/admin/applications",
            Self::AdminApplication => "/admin/applications/application",
            Self::AdminAudit => "/admin/audit",
            Self::AdminPeople => "/admin/people",
            Self::AdminPerson => "/admin/people/person",
            Self::AdminPersonConfirm => "/admin/people/person/confirm",
            Self::AdminPersonRecovery => "/admin/people/person/recovery-link",
            Self::AdminPersonDetails => "/admin/people/person/edit",
            Self::AdminPersonGroups => "/admin/people/person/groups",
            Self::AdminPersonRole => "/admin/people/person/role",
            Self::AdminPersonKey => "/admin/people/person/approve-key",
            Self::AdminInvite => "/admin/people/invite",
            Self::AdminImport => "/admin/people/import",
            Self::AdminBulkAction => "/admin/people/change",
            Self::AdminBulkResult => "/admin/people/changed",
            Self::AdminReleaseAddress => "/admin/people/release",
            Self::AdminGroups => "/admin/groups",
            Self::AdminGroup => "/admin/groups/group",
            Self::AdminNewGroup => "/admin/groups/new",
            Self::AdminEditGroup => "/admin/groups/edit",
            Self::AdminAddMembers => "/admin/groups/add-people",
            Self::AdminDeleteGroup => "/admin/groups/delete",
            Self::AdminPathRule => "/admin/applications/rule",
            Self::AdminReviewAccess => "/admin/applications/review",
            Self::AdminNewApplication => "/admin/applications/new",
            Self::AdminNewProxyApplication => "/admin/applications/new/reverse-proxy",
            Self::AdminNewOpenIdApplication => "/admin/applications/new/openid-connect",
            Self::AdminNewRadiusApplication => "/admin/applications/new/radius",
            Self::AdminApplicationSettings => "/admin/applications/settings",
            Self::AdminCheckAccess => "/admin/applications/check",
            Self::AdminReplaceSecret => "/admin/applications/replace-secret",
            Self::AdminRemoveSecret => "/admin/applications/remove-secret",
            Self::AdminDeleteApplication => "/admin/applications/delete",
            Self::AdminAssignToken => "/admin/hardware-tokens/assign",
            Self::AdminImportTokens => "/admin/hardware-tokens/import",
            Self::AdminNewToken => "/admin/hardware-tokens/new",
            Self::AdminTakeBackToken => "/admin/hardware-tokens/take-back",
            Self::AdminDeleteToken => "/admin/hardware-tokens/delete",
            Self::AdminSettings => "/admin/settings",
            Self::AdminApiTokens => "/admin/api-tokens",
            Self::AdminNewApiToken => "/admin/api-tokens/new",
            Self::AdminRevokeApiToken => "/admin/api-tokens/revoke",
            Self::AdminDirectory => "/admin/directory",
            Self::AdminLinkEntry => "/admin/directory/link",
            Self::ReportChange => "/not-me",
            Self::Recover => "/recover",
            Self::Gate => "/gate",
            Self::Authorization => "/oidc/continue",
            Self::SampleCompany => "/sample-company",
            Self::SampleEmployee => "/sample-company/employee",
            Self::SampleReset => "/sample-company/reset",
            Self::SampleApplication => "/sample-application",
            Self::EmailCode => "/email-code",
            Self::Totp => "/totp",
            Self::Hotp => "/hotp",
            Self::SecurityKeys => "/security-keys",
            Self::Clients => "/clients",
            Self::DisableClient => "/clients/disable",
            Self::DisableBySecret => "/clients/disable-by-secret",
            Self::RotateClient => "/clients/rotate",
            Self::Vault => "/vault",
            Self::Quorum => "/quorum",
            Self::QuorumRequest => "/quorum/ask",
            Self::Redeal => "/quorum/redeal",
            Self::SessionEnded => "/session-ended",
            Self::Outbox => "/outbox",
            Self::Phone => "/phone",
            Self::Install => "/install",
        }
    }

    /// Returns the path with a query string, which must be encoded and may be empty.
    pub fn with_query(self, query: &str) -> String {
        if query.is_empty() { self.to_string() } else { format!("{self}?{query}") }
    }

    /// Returns whether the page leads on to an application.
    pub const fn opens_application(self) -> bool {
        matches!(self, Self::Gate | Self::Authorization)
    }

    /// Returns whether the page is part of the admin console.
    pub fn is_admin(self) -> bool {
        self.path().starts_with(Self::Admin.path())
    }
}

/// Paths of the offline vault page, its service worker and its web app manifest.
pub const VAULT_OFFLINE: &str = "/vault/offline";
pub const VAULT_WORKER: &str = "/vault-worker.js";
pub const VAULT_MANIFEST: &str = "/vault.webmanifest";

// Form actions referenced by shared markup. The handlers live in the feature modules.
pub const SIGN_OUT: &str = "/forms/sign-out";
pub const END_SESSION: &str = "/forms/session/end";
pub const BEGIN_SESSION: &str = "/forms/session/begin";
pub const OPEN_DEMO_CONSOLE: &str = "/forms/sample-company/console";
pub const NEW_RECOVERY_CODES: &str = "/forms/account/recovery-codes";

/// The routes that take a file: they accept large bodies, and the forms among them are `multipart/form-data`.
pub const UPLOADS: [&str; 5] = [
    "/forms/admin/invitations/preview",
    "/forms/admin/invitations/import",
    "/forms/admin/hardware-tokens/import",
    "/api/v1/admin/invitations/import",
    "/api/v1/admin/hardware-tokens/import",
];

impl fmt::Display for Page {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.path())
    }
}

/// Returns the path and query of a request.
pub fn target(uri: &Uri) -> &str {
    uri.path_and_query().map_or("/", PathAndQuery::as_str)
}

/// Returns whether a URL is a same-origin path of safe characters. Rejects protocol-relative URLs (`//host`).
pub fn is_local(url: &str) -> bool {
    url.len() <= MAX_URL_LEN
        && url.starts_with('/')
        && !url.starts_with("//")
        && url.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/-_?=&".contains(&byte))
}

#[cfg(test)]
mod tests {
    use super::is_local;

    #[test]
    fn is_local_accepts_only_same_origin_paths() {
        for url in ["/", "/totp", "/step-up?with=totp", "/not-me?ticket=a-b_c"] {
            assert!(is_local(url), "{url}");
        }
        for url in [
            "",
            "totp",
            "//example.org",
            "/\\example.org",
            "https://example.org",
            "/a b",
            "/a\r\nb",
            "/sign-in?next=https://example.org",
        ] {
            assert!(!is_local(url), "{url}");
        }
    }
}
