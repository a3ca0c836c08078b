//! OpenAPI tags. A feature declares its own, and registers it with [`ApiRouter::tagged`](super::ApiRouter::tagged).

use utoipa::openapi::SecurityRequirement;

/// An area of the API, which has its own page in the reference.
#[derive(Clone, Copy, Debug)]
pub struct Tag {
    /// The heading of the area's page. It is also the OpenAPI tag of the area's operations.
    pub name: &'static str,
    /// The introduction, in Markdown.
    pub description: &'static str,
    /// The heading under which the sidebar lists the area.
    pub group: TagGroup,
    /// The areas of a group are shown in ascending order of this number, and then by name.
    pub position: u16,
}

/// The headings in the sidebar of the reference, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TagGroup {
    /// The routes for services with an MFA API key.
    MfaApi,
    /// The routes that use a session cookie.
    Sessions,
    /// The routes for admins.
    AdminApi,
    /// The routes of tools such as the vault.
    Tools,
    /// The routes about the portal itself.
    Portal,
}

impl TagGroup {
    /// Returns the credentials that the group's routes need, unless a route names its own.
    pub(super) fn security(self) -> SecurityRequirement {
        let schemes: &[&str] = match self {
            Self::MfaApi => &["apiKey", "apiSecret"],
            Self::Sessions => &["session"],
            Self::AdminApi | Self::Tools | Self::Portal => &[],
        };
        schemes.iter().fold(SecurityRequirement::default(), |all, scheme| all.add(*scheme, [""; 0]))
    }

    /// Returns the heading, which is always in English.
    pub const fn name(self) -> &'static str {
        match self {
            Self::MfaApi => "MFA API",
            Self::Sessions => "Sessions API",
            Self::AdminApi => "Admin API",
            Self::Tools => "Tools",
            Self::Portal => "Portal",
        }
    }
}
