//! The OpenAPI 3.1 document of the API, collected from the routers that serve the routes.

use std::collections::BTreeMap;

use axum::Router;
use utoipa::openapi::info::{InfoBuilder, LicenseBuilder};
use utoipa::openapi::request_body::RequestBody;
use utoipa::openapi::schema::{AdditionalProperties, Array, ArrayItems, Object, Schema};
use utoipa::openapi::security::{ApiKey, ApiKeyValue, SecurityScheme};
use utoipa::openapi::{
    ComponentsBuilder, Content, OpenApi, OpenApiBuilder, RefOr, Required, ServerBuilder, tag::TagBuilder,
};

use super::components;
use super::problem::Body;
use super::problem_kind::{self, Kind};
use super::router::{ApiRouter, Describe, merge, operations};
use super::tag::Tag;
use crate::session::cookies;

type Schemas = BTreeMap<String, RefOr<Schema>>;

const LICENCE: &str = env!("CARGO_PKG_LICENSE");

/// The schemas of what [`BrowserJson`](super::prelude::BrowserJson) reads.
const OPEN_SCHEMAS: [&str; 4] =
    ["RegistrationResponseJSON", "AuthenticationResponseJSON", "RegisterResponse", "SignResponse"];

const INTRODUCTION: &str = "\
Requests and responses are JSON in UTF-8. An optional member can be `null`. An unknown member or query parameter gets \
status 400, unless a route or schema says that it is ignored. Times are in UTC (RFC 3339), durations in whole seconds. \
Request bodies can have up to 64 KiB, unless a route says otherwise.

Errors are problem documents (`application/problem+json`, RFC 9457). `type` identifies the error and never changes. \
`detail` describes what happened. `message` has the same text for older clients. Each route lists the errors that it can \
return. In addition, any path can return 404 or 405, and 500 if an internal error occurs.

Requests that change something are accepted from pages of this origin and from programs, which send neither \
`Sec-Fetch-Site` nor `Origin`.";

const API_SECRET_DESCRIPTION: &str =
    "The API secret that was returned when the key was activated: 44 characters in base64.";

const GATEWAY_KEY_DESCRIPTION: &str = "\
The key of the gateway through which API keys are requested. Needed only if the operator has configured one \
(`mfa_api.gateway_key`).";

/// Builder for the OpenAPI document.
pub struct Description {
    origin: String,
    parts: Vec<Describe>,
    paths: Vec<String>,
    tags: Vec<Tag>,
    problems: Vec<Kind>,
}

impl Description {
    /// Begins a document with the shared problem types and no routes. `origin` is the URL of its server.
    pub fn new(origin: &str) -> Self {
        Self {
            origin: origin.to_owned(),
            parts: Vec::new(),
            paths: Vec::new(),
            tags: Vec::new(),
            problems: problem_kind::ALL.to_vec(),
        }
    }

    /// Returns the shared problem types and the problem types of all registered routers, sorted by status and then by
    /// code.
    pub fn problems(&self) -> Vec<Kind> {
        let mut kinds = self.problems.clone();
        kinds.sort_by_key(|kind| (kind.status, kind.code));
        kinds
    }

    /// Returns the tags of the registered routers, in the order in which the API reference lists them.
    pub fn tags(&self) -> Vec<Tag> {
        let mut tags = self.tags.clone();
        tags.sort_by_key(|tag| (tag.group, tag.position, tag.name));
        tags
    }

    /// Returns the path templates of the routes, in the order in which they were registered. The OpenAPI document does
    /// not preserve this order.
    pub fn paths(&self) -> &[String] {
        &self.paths
    }

    /// Returns the document without any routes.
    fn outline(&self) -> OpenApi {
        let origin = self.origin.as_str();
        let licence = LicenseBuilder::new().name(LICENCE).identifier(Some(LICENCE)).build();
        let info = InfoBuilder::new()
            .title("Postern")
            .version(env!("CARGO_PKG_VERSION"))
            .description(Some(INTRODUCTION))
            .license(Some(licence));
        let server = ServerBuilder::new().url(origin).description(Some("This portal"));

        let tags = self.tags();
        let tags = tags.iter().map(|tag| TagBuilder::new().name(tag.name).description(Some(tag.description)).build());

        let components = ComponentsBuilder::new()
            .schema_from::<Body<'_>>()
            .security_scheme("session", cookie_scheme(&cookies::session_name(origin)))
            .security_scheme(
                "apiKey",
                header_scheme(
                    "x-mfa-apikey",
                    "The API key, from `/api-keys`, the email or `postern api-keys create`: 40 hexadecimal digits.",
                ),
            )
            .security_scheme("apiSecret", header_scheme("x-mfa-apisecret", API_SECRET_DESCRIPTION))
            .security_scheme("gateway", header_scheme("x-api-key", GATEWAY_KEY_DESCRIPTION));
        OpenApiBuilder::new()
            .info(info.build())
            .servers(Some([server.build()]))
            .tags(Some(tags))
            .components(Some(components.build()))
            .build()
    }

    /// Takes the OpenAPI description out of `routes` and adds it to this document. Returns the plain axum router that
    /// serves the routes.
    pub fn register<S>(&mut self, routes: ApiRouter<S>) -> Router<S> {
        self.parts.extend(routes.parts);
        self.paths.extend(routes.paths);
        self.tags.extend(routes.tags);
        self.problems.extend(routes.problems);
        routes.router
    }

    /// Returns the complete document. Call it after all routers were added.
    pub fn finish(self) -> OpenApi {
        let mut document = self.outline();
        document.merge(merge(self.parts));

        let shared = document.components.get_or_insert_default();
        for operation in document.paths.paths.values_mut().flat_map(operations) {
            if let Some(RefOr::T(body)) = &mut operation.request_body {
                body.required =
                    Some(if may_be_empty(body, &shared.schemas) { Required::False } else { Required::True });
                for content in body.content.values_mut() {
                    if let RefOr::T(Content { schema: Some(schema), .. }) = content {
                        close(schema, &mut shared.schemas);
                    }
                }
            }
            components::extract(operation, shared);
        }
        document
    }
}

fn cookie_scheme(cookie: &str) -> SecurityScheme {
    let description = "Set by `GET /api/v1/session` or by any page of the portal. Browsers send it automatically.";
    SecurityScheme::ApiKey(ApiKey::Cookie(ApiKeyValue::with_description(cookie, description)))
}

fn header_scheme(name: &str, description: &str) -> SecurityScheme {
    SecurityScheme::ApiKey(ApiKey::Header(ApiKeyValue::with_description(name, description)))
}

/// Returns whether all members of a request body are optional. The body may then be empty, because [`super::Json`]
/// reads an empty body as `{}`.
fn may_be_empty(body: &RequestBody, schemas: &Schemas) -> bool {
    let is_optional = |schema| resolve(schema, schemas).is_some_and(|object| object.required.is_empty());
    body.content.values().all(|content| matches!(content, RefOr::T(content) if is_optional(content.schema.as_ref())))
}

/// Forbids unknown members in every object of a request body's schema, as [`super::Json`] does.
fn close(schema: &mut RefOr<Schema>, schemas: &mut Schemas) {
    match schema {
        RefOr::Ref(reference) => {
            let name = reference.ref_location.rsplit('/').next().filter(|name| !OPEN_SCHEMAS.contains(name));
            if let Some((name, mut named)) = name.and_then(|name| schemas.remove_entry(name)) {
                close(&mut named, schemas);
                schemas.insert(name, named);
            }
        }
        RefOr::T(Schema::Object(object)) if !object.properties.is_empty() => {
            object.additional_properties = Some(Box::new(AdditionalProperties::FreeForm(false)));
            object.properties.values_mut().for_each(|member| close(member, schemas));
        }
        RefOr::T(Schema::Array(Array { items: ArrayItems::RefOrSchema(item), .. })) => close(item, schemas),
        RefOr::T(Schema::OneOf(choice)) => choice.items.iter_mut().for_each(|variant| close(variant, schemas)),
        RefOr::T(_) => {}
    }
}

/// Resolves `$ref`s to an object schema.
fn resolve<'a>(schema: Option<&'a RefOr<Schema>>, schemas: &'a Schemas) -> Option<&'a Object> {
    match schema? {
        RefOr::Ref(reference) => resolve(schemas.get(reference.ref_location.rsplit('/').next()?), schemas),
        RefOr::T(Schema::Object(object)) => Some(object),
        RefOr::T(_) => None,
    }
}
