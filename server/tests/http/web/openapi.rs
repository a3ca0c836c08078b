//! The OpenAPI document is complete and consistent. The test client validates responses against it in all other tests.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::Router;
use axum::routing::get;
use postern_testing::MemoryStore;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::app::{Backend, TestApp};
use testkit::openapi::OpenApi;
use testkit::portal::{TestPortal, route_templates};

/// HTML pages under `/api/`.
const PAGES: [&str; 4] = ["/api/docs", "/api/docs/errors", "/api/docs/search", "/api/docs/{area}"];

type Routes = BTreeSet<(String, String)>;

async fn description() -> OpenApi {
    OpenApi::new(new_portal().await.browser().await.get("/api/openapi.json").await.expect(200))
}

async fn new_portal() -> TestPortal {
    TestPortal::new(Arc::new(MemoryStore::default()), true).await
}

/// Returns the router's API routes.
fn served_routes(router: &Router) -> Routes {
    let is_api =
        |path: &str| path.starts_with("/api/") && !PAGES.contains(&path) || ["/healthz", "/readyz"].contains(&path);
    let routes = route_templates(router).into_iter().filter(|(path, _)| is_api(path));
    let pairs = routes.flat_map(|(path, methods)| methods.into_iter().map(move |method| (path.clone(), method)));
    // HEAD and OPTIONS are not documented as operations.
    pairs
        .filter(|(_, method)| ![Method::HEAD, Method::OPTIONS].contains(method))
        .map(|(path, method)| (path, method.to_string()))
        .collect()
}

fn documented_routes(description: &OpenApi) -> Routes {
    description.operations().map(|(method, path, _)| (path.to_owned(), method.to_string())).collect()
}

#[tokio::test]
async fn documented_routes_match_api_routes() {
    let portal = new_portal().await;

    let description = description().await;

    assert_eq!(served_routes(&portal.router), documented_routes(&description));
    assert!(
        documented_routes(&description).len() >= 20,
        "{description:?}",
        description = documented_routes(&description)
    );
}

#[tokio::test]
async fn undocumented_route_is_detected() {
    let portal = new_portal().await;
    let description = documented_routes(&description().await);
    let assert_detected = |path: &str, router: Router| {
        let found: Vec<_> = served_routes(&router).difference(&description).cloned().collect();
        assert_eq!(found, [(path.to_owned(), "GET".to_owned())]);
    };

    for path in ["/api/hidden", "/api/v1/mfa/{uuid}/hidden", "/api/docs/hidden"] {
        assert_detected(path, portal.router.clone().route(path, get(async || ())));
    }
    assert_detected("/api/v1/totp", portal.router.clone().route("/api/v1/totp", get(async || ())));
}

#[tokio::test]
async fn schema_validation_rejects_invalid_responses() {
    let description = description().await;
    let schema = &description.document["components"]["schemas"]["Session"];
    let factor = json!({ "kind": "totp", "id": "A".repeat(22), "name": "App", "created_at": "2001-09-09T01:46:40Z", "last_used_at": null });
    let valid = json!({ "created_at": "2001-09-09T01:46:40Z", "expires_at": "2001-09-09T01:46:40Z", "level": 2, "factors": [factor] });

    assert_eq!(description.schema_violation(schema, &valid), None);
    for (pointer, value) in [
        ("/level", json!("2")),
        ("/level", json!(null)),
        ("/level", json!(1.5)),
        ("/level", json!(-1)),
        ("/level", json!(4)),
        ("/created_at", json!("yesterday")),
        ("/factors", json!({})),
        ("/factors/0/id", json!("too-short")),
        ("/factors/0", json!([])),
        ("/factors/0", json!({ "kind": "totp" })),
        ("/factors/0/kind", json!("password")),
        ("/factors/0/last_used_at", json!(7)),
    ] {
        let mut wrong = valid.clone();
        *wrong.pointer_mut(pointer).expect(pointer) = value;
        assert!(description.schema_violation(schema, &wrong).is_some(), "{wrong}");
    }

    let mut extended = valid.clone();
    extended["factors"][0]["secret"] = json!("told");
    assert!(description.schema_violation(schema, &extended).is_some_and(|reason| reason.contains("secret")));
}

/// With an inline copy of a schema, the `typescript-fetch` client of OpenAPI Generator imports a file that it does not
/// write.
#[tokio::test]
async fn request_bodies_refer_to_named_schemas() {
    for (method, path, operation) in description().await.operations() {
        for (media_type, content) in operation["requestBody"]["content"].as_object().into_iter().flatten() {
            assert!(content["schema"]["$ref"].is_string(), "{method} {path}: {media_type}");
        }
    }
}

#[tokio::test]
async fn every_operation_has_id_summary_tag_and_responses() {
    let description = description().await;
    let tags: Vec<&Value> =
        description.document["tags"].as_array().expect("tags").iter().map(|tag| &tag["name"]).collect();
    let schemes = description.document["components"]["securitySchemes"].as_object().expect("schemes");

    let mut ids = BTreeSet::new();
    let mut used_tags = BTreeSet::new();
    for (method, path, operation) in description.operations() {
        let context = format!("{method} {path}");

        let id = operation["operationId"].as_str().expect(&context);
        assert!(ids.insert(id) && id.bytes().all(|b| b.is_ascii_alphanumeric()), "{context}: {id}");

        let summary = operation["summary"].as_str().expect(&context);
        assert!(!summary.is_empty() && !summary.ends_with('.'), "{context}: {summary}");

        let tag = operation["tags"].as_array().expect(&context);
        assert!(tag.len() == 1 && tags.contains(&&tag[0]), "{context}: {tag:?}");

        used_tags.insert(tag[0].as_str());
        for scheme in operation["security"]
            .as_array()
            .expect(&context)
            .iter()
            .flat_map(|requirement| requirement.as_object().expect(&context))
        {
            assert!(schemes.contains_key(scheme.0), "{context}: {scheme:?}");
        }

        let parameters = operation["parameters"].as_array().map_or(0, Vec::len);
        assert!(parameters >= path.matches('{').count(), "{context}: path parameters are documented");

        for (status, response) in operation["responses"].as_object().expect(&context) {
            let response = description.schema(response);
            assert!(
                response["description"].as_str().is_some_and(|message| message.ends_with('.')),
                "{context}: {status}"
            );
            let problem = &response["content"]["application/problem+json"];
            let is_failed_run = status == "502" && path.ends_with("/directory/runs");
            assert_eq!(
                problem.is_object(),
                status.starts_with('4') || status.starts_with('5') && path != "/readyz" && !is_failed_run,
                "{context}: {status}"
            );
            assert!(problem.is_null() || response["x-problem-types"][0].is_string(), "{context}: {status}");
        }

        let unavailable = description.schema(&operation["responses"]["503"]);
        assert!(path == "/readyz" || unavailable["x-problem-types"][0] == "urn:postern:overloaded", "{context}");
    }

    assert_eq!(used_tags.len(), tags.len(), "unused tag in {tags:?}");
}

#[tokio::test]
async fn all_refs_resolve_and_all_schemas_are_used() {
    let description = description().await;
    let mut referenced = BTreeSet::new();

    collect_refs(&description, &description.document["paths"], &mut referenced);

    let schemas = description.document["components"]["schemas"].as_object().expect("schemas");
    for (name, schema) in schemas {
        assert!(referenced.contains(&format!("#/components/schemas/{name}")), "unused schema {name}");
        let members = description.properties(schema);
        assert!(members.is_empty() || schema["description"].is_string(), "{name} has no description");
    }
}

fn collect_refs(description: &OpenApi, value: &Value, referenced: &mut BTreeSet<String>) {
    match value {
        Value::Object(members) => {
            if let Some(target) = members.get("$ref").and_then(Value::as_str)
                && referenced.insert(target.to_owned())
            {
                collect_refs(description, description.schema(value), referenced);
            }
            members.values().for_each(|member| collect_refs(description, member, referenced));
        }
        Value::Array(items) => items.iter().for_each(|item| collect_refs(description, item, referenced)),
        _ => {}
    }
}

#[tokio::test]
async fn problem_types_of_all_features_are_well_formed_and_unique_per_status() {
    let page = new_portal().await.browser().await.get("/api/docs/errors").await;
    let ids = page.attributes(".problem-types > div", "id");
    assert!(ids.iter().any(|id| id == "no-vault-404"), "{ids:?}");

    let mut seen = BTreeSet::new();
    for id in &ids {
        let (code, status) = id.rsplit_once('-').expect("a code and a status");
        assert!(code.bytes().all(|b| b.is_ascii_lowercase() || b == b'-'), "{id}");
        assert!(status.starts_with(['4', '5']), "{id}");
        assert!(seen.insert(id), "{id} is declared twice");
    }
    for heading in page.texts(".problem-types dt") {
        assert!(!heading.ends_with('.'), "{heading}");
    }
    for meaning in page.texts(".problem-types dd") {
        assert!(meaning.ends_with('.'), "{meaning}");
    }
}

#[tokio::test]
async fn openapi_document_stays_within_its_size_budget() {
    let bytes = new_portal().await.browser().await.get("/api/openapi.json").await.body.len();
    assert!(bytes < 350_000, "{bytes}");
}

#[tokio::test(flavor = "multi_thread")]
async fn openapi_document_is_public_and_has_correct_metadata() {
    let origin_and_cookie = |document: &Value| {
        let scheme = &document["components"]["securitySchemes"]["session"];
        (document["servers"][0]["url"].clone(), scheme["name"].clone(), scheme["in"].clone())
    };

    let plain = TestApp::open(Backend::Embedded).await;
    let https = TestApp::https(Backend::Embedded).await;

    for (app, cookie) in [(&plain, "postern"), (&https, "__Host-postern")] {
        let mut client = app.api_client();

        let response = client.get("/api/openapi.json").await;
        let document = response.expect(200);
        assert_eq!(response.header("content-type"), Some("application/json"));
        assert_eq!(origin_and_cookie(&document), (app.origin.as_str().into(), cookie.into(), "cookie".into()));
        assert_eq!(document["openapi"], "3.1.0");
        assert_eq!(document["info"]["version"], env!("CARGO_PKG_VERSION"));
        assert_eq!(document["info"]["license"]["identifier"], env!("CARGO_PKG_LICENSE"));

        // These limits come from the configuration.
        for pointer in ["DealShares/properties/shares/maximum", "DealShares/properties/recipients/maxItems"] {
            let limit = document.pointer(&format!("/components/schemas/{pointer}"));
            assert_eq!(limit.and_then(Value::as_f64), Some(32.0), "{pointer}");
        }

        let page = client.get("/api/docs").await;
        assert_eq!(page.status, 200);
        assert!(client.cookies.is_empty(), "no session begins");

        // All subresources exist and are same-origin.
        let mut loaded = page.attributes("link[href]", "href");
        loaded.extend(page.attributes("script", "src"));
        assert!(loaded.len() == 6 && loaded.iter().all(|path| path.starts_with("/assets/")), "{loaded:?}");

        for path in loaded {
            let file = client.get(&path).await;
            assert!(file.status == 200 && file.body.len() > 100, "{path}");
        }
    }
}

#[tokio::test]
async fn openapi_document_matches_snapshot() {
    let mut document = description().await.document;
    document["servers"].take();
    document["info"]["version"].take();
    document.sort_all_objects();
    insta::with_settings!({ prepend_module_to_snapshot => false, omit_expression => true }, {
        insta::assert_snapshot!("openapi", format!("{document:#}"));
    });
}
