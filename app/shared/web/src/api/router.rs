//! A router whose routes are registered together with their OpenAPI description.
//!
//! Unlike the router of `utoipa_axum`, it builds the description only when somebody asks for it, because building it
//! takes time and memory.

use axum::Router;
use axum::handler::Handler;
use axum::routing::MethodRouter;
use utoipa::openapi::path::{Operation, PathItem};
use utoipa::openapi::{HttpMethod, OpenApi, RefOr, Schema};
use utoipa_axum::PathItemExt as _;
use utoipa_axum::router::{OpenApiRouter, UtoipaMethodRouter};

use super::problem_kind::Kind;
use super::tag::Tag;
use super::undeclared;

/// Builds a part of the OpenAPI document.
pub(super) type Describe = Box<dyn FnOnce() -> OpenApi + Send>;

/// Collects `#[utoipa::path]` handlers for [`ApiRouter::merge`].
#[macro_export]
macro_rules! routes {
    ($($handler:ident),+) => {
        utoipa_axum::paste! {
            $crate::api::ApiRouter::described_by(|| utoipa_axum::routes!($($handler),+))
                $(.operation::<[<__path_ $handler>], _>($handler))+
        }
    };
}

/// Routes that need the state `S`, and their description.
#[must_use]
pub struct ApiRouter<S> {
    pub(super) router: Router<S>,
    pub(super) parts: Vec<Describe>,
    pub(super) tags: Vec<Tag>,
    pub(super) problems: Vec<Kind>,
    /// The path templates of the routes, which axum does not reveal.
    pub(super) paths: Vec<String>,
    large_body_paths: Vec<String>,
}

impl<S: Clone + Send + Sync + 'static> Default for ApiRouter<S> {
    fn default() -> Self {
        Self::new()
    }
}

impl<S: Clone + Send + Sync + 'static> ApiRouter<S> {
    /// Creates a router without routes.
    pub fn new() -> Self {
        Self {
            router: Router::new(),
            parts: Vec::new(),
            tags: Vec::new(),
            problems: Vec::new(),
            paths: Vec::new(),
            large_body_paths: Vec::new(),
        }
    }

    /// Gives `routes` their own page in the API reference, by adding `tag` to each of their operations.
    pub fn tagged(tag: Tag, mut routes: Self) -> Self {
        routes.tags.push(tag);
        routes.map_description(move |mut document| {
            for operation in document.paths.paths.values_mut().flat_map(operations) {
                operation.tags = Some(vec![tag.name.to_owned()]);
                operation.security.get_or_insert_with(|| vec![tag.group.security()]);
            }
            document
        })
    }

    /// Adds a feature's problem types to the API reference.
    pub fn problems(mut self, kinds: &[Kind]) -> Self {
        self.problems.extend(kinds);
        self
    }

    /// Adds something other than routes, such as a schema, to the OpenAPI document.
    pub fn describe(mut self, part: impl FnOnce() -> OpenApi + Send + 'static) -> Self {
        self.parts.push(Box::new(part));
        self
    }

    /// Changes the description of these routes, for example to state a limit that is configured.
    pub fn map_description(self, change: impl FnOnce(OpenApi) -> OpenApi + Send + 'static) -> Self {
        let describe = move || change(merge(self.parts));
        Self { parts: vec![Box::new(describe)], ..self }
    }

    #[doc(hidden)]
    pub fn described_by(routes: fn() -> UtoipaMethodRouter<S>) -> Self {
        Self::new().describe(move || OpenApiRouter::new().routes(routes()).into_openapi())
    }

    #[doc(hidden)]
    pub fn operation<P: utoipa::Path, T: 'static>(self, handler: impl Handler<T, S>) -> Self {
        let add = |routes: MethodRouter<S>, method: HttpMethod| routes.on(method.to_method_filter(), handler.clone());
        let route = P::methods().into_iter().fold(MethodRouter::new(), add);
        let path = P::path();
        self.route(&path, undeclared::refuse(route, &path, P::operation))
    }

    /// Adds the routes of another router, such as the result of `routes!`.
    pub fn merge(mut self, other: Self) -> Self {
        self.parts.extend(other.parts);
        self.tags.extend(other.tags);
        self.problems.extend(other.problems);
        self.paths.extend(other.paths);
        self.large_body_paths.extend(other.large_body_paths);
        self.map(|router| router.merge(other.router))
    }

    /// Adds a route that is not part of the API.
    pub fn route(mut self, path: &str, handler: MethodRouter<S>) -> Self {
        self.paths.push(path.to_owned());
        self.map(|router| router.route(path, handler))
    }

    /// Adds routes that need a raised limit on the body size, because they transfer a file or a whole vault. The
    /// server's memory quotas still apply.
    pub fn merge_with_large_bodies(self, other: Self) -> Self {
        self.merge(Self { large_body_paths: other.paths.clone(), ..other })
    }

    /// Returns the path templates of the routes [with large bodies](Self::merge_with_large_bodies). The server needs
    /// this list to choose the size limit, because it reads the body before any route runs.
    pub fn large_body_paths(&self) -> &[String] {
        &self.large_body_paths
    }

    /// Moves all routes below `prefix`.
    pub fn with_prefix(mut self, prefix: &'static str) -> Self {
        for path in self.paths.iter_mut().chain(&mut self.large_body_paths) {
            path.insert_str(0, prefix);
        }

        let nest = move || OpenApi::default().nest(prefix, merge(self.parts));
        Self { router: Router::new().nest(prefix, self.router), parts: vec![Box::new(nest)], ..self }
    }

    /// Supplies the handlers' state, as [`Router::with_state`] does, and keeps their description.
    pub fn with_state<T>(self, state: S) -> ApiRouter<T> {
        self.map(|router| router.with_state(state))
    }

    /// Changes the axum router, for example to add a layer.
    pub fn map<T>(self, change: impl FnOnce(Router<S>) -> Router<T>) -> ApiRouter<T> {
        let Self { router, parts, tags, problems, paths, large_body_paths } = self;
        ApiRouter { router: change(router), parts, tags, problems, paths, large_body_paths }
    }
}

pub(super) fn operations(path: &mut PathItem) -> impl Iterator<Item = &mut Operation> {
    let PathItem { get, put, post, delete, patch, .. } = path;
    [get, put, post, delete, patch].into_iter().flatten()
}

/// Builds each part of the OpenAPI document, and merges the parts into one document.
pub(super) fn merge(parts: Vec<Describe>) -> OpenApi {
    parts.into_iter().map(|part| part()).fold(OpenApi::default(), |mut document, part| {
        debug_assert_eq!(conflicting_schema(&document, &part), None, "two schemas have one name");
        document.merge(part);
        document
    })
}

/// Looks for a name that the two documents use for different schemas, and returns the first such name. Merging the
/// documents would silently drop the schema in `added`.
fn conflicting_schema(current: &OpenApi, added: &OpenApi) -> Option<String> {
    let current = current.components.as_ref()?;
    let added = added.components.as_ref()?;
    let conflicts = |(name, schema): &(&String, &RefOr<Schema>)| {
        current.schemas.get(*name).is_some_and(|existing| existing != *schema)
    };
    added.schemas.iter().find(conflicts).map(|(name, _)| name.clone())
}

#[cfg(test)]
mod tests {
    use axum::routing::MethodRouter;

    use super::ApiRouter;

    #[test]
    fn only_marked_routes_take_large_bodies_after_merging_and_nesting() {
        let route = |path: &str| ApiRouter::<()>::new().route(path, MethodRouter::new());
        let marked = route("/import").merge(route("/files/{id}"));

        let routes = route("/before").merge_with_large_bodies(marked).merge(route("/after")).with_prefix("/api");

        assert_eq!(routes.large_body_paths(), ["/api/import", "/api/files/{id}"]);
    }
}
