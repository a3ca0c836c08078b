//! OpenAPI tags. A feature declares its own, and registers it with [`ApiRouter::tagged`](super::ApiRouter::tagged).

/// A section of the API reference.
#[derive(Clone, Copy, Debug)]
pub struct Tag {
    /// The heading, which routes give as their `tag`.
    pub name: &'static str,
    /// The introduction, in Markdown.
    pub description: &'static str,
    /// Sections are shown in ascending order of this number, and then by name.
    pub position: u16,
}
