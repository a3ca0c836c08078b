//! Invalid input to any API route returns a 4xx and changes nothing. The routes come from the OpenAPI document, so new
//! ones are covered automatically.

use postern_core::model::Role;
use reqwest::header::CONTENT_TYPE;
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use testkit::Phone;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::openapi::OpenApi;
use testkit::portal::with_unknown_ids;

use crate::organisation::admin_api::roles::{create_token, sign_in_admin};
use crate::vault::api::oversized_len;
use crate::web::input::invalid::enrolled_visitor;

const JSON: &str = "application/json";
const FORM: &str = "application/x-www-form-urlencoded";

/// A test client with a session and API credentials, plus a state snapshot for detecting side effects.
pub struct Sender {
    pub browser: Browser,
    before: String,
    pub description: std::sync::Arc<OpenApi>,
    /// The API key and secret, as headers.
    pub api_key: Vec<(&'static str, String)>,
    admin_token: String,
    unused_code_request: (String, Value),
}

impl Sender {
    pub async fn new(app: &TestApp) -> Self {
        let (mut browser, before) = enrolled_visitor(app).await;
        let description = browser.openapi_document().await;
        let api_key = api_key(app, &mut browser).await;
        let admin_token =
            create_token(&mut sign_in_admin(app, Some(Role::Administrator)).await, Role::Administrator).await;
        let mut sender = Self {
            browser,
            before,
            description,
            api_key,
            admin_token,
            unused_code_request: (String::new(), Value::Null),
        };
        let enrolment = sender.send_with_api_key(&Method::POST, "/api/v1/mfa/totp", json!({})).await.expect(200);
        let code = Phone::scan(enrolment["otpAuthUrl"].as_str().expect("a link")).code_at(app.unix_time());
        let uuid = enrolment["uuid"].as_str().expect("a uuid");
        sender.unused_code_request = (format!("/api/v1/mfa/totp/{uuid}/validate"), json!({ "code": code }));
        sender
    }

    /// Sends a request with the API key credentials.
    async fn send_with_api_key(&mut self, method: &Method, path: &str, body: Value) -> TestResponse {
        let request = self.browser.request(method.clone(), path).json(&body);
        let request = self.api_key.iter().fold(request, |request, (name, value)| request.header(*name, value));
        let response = self.browser.send(self.browser.with_browser_headers(request, "/")).await;
        self.description.check(method, path, &response);
        response
    }

    /// Returns every operation under `/api/`, with unknown ids as path parameters.
    pub fn operations(&self) -> Vec<(Method, String, Value)> {
        let operations = self.description.operations().filter(|(_, path, _)| path.starts_with("/api/"));
        operations.map(|(method, path, operation)| (method, with_unknown_ids(path), operation.clone())).collect()
    }

    /// Returns the operations that take JSON, with their request schemas.
    fn json_operations(&self) -> Vec<(Method, String, Value, Value)> {
        let bodies = self.operations().into_iter().filter_map(|(method, path, operation)| {
            let schema = operation["requestBody"]["content"].get(JSON)?["schema"].clone();
            Some((method, path, operation, schema))
        });
        let bodies: Vec<_> = bodies.collect();
        assert!(bodies.len() >= 10, "{bodies:?}");
        bodies
    }

    async fn send(
        &mut self,
        method: &Method,
        path: &str,
        operation: &Value,
        content_type: &str,
        body: impl Into<Vec<u8>>,
    ) -> TestResponse {
        let request = self.authorize(self.browser.request(method.clone(), path), operation);
        let request = request.header(CONTENT_TYPE, content_type.as_bytes()).body(body.into());
        let response = self.browser.send(self.browser.with_browser_headers(request, "/")).await;
        self.description.check(method, path.split_once('?').map_or(path, |(path, _)| path), &response);
        response
    }

    /// Adds the credentials and required headers of the operation. The session cookie is already set.
    fn authorize(&self, mut request: RequestBuilder, operation: &Value) -> RequestBuilder {
        let schemes = operation["security"].as_array().expect("schemes").iter();
        for (scheme, _) in schemes.flat_map(|item| item.as_object().expect("one")) {
            request = match scheme.as_str() {
                // The session cookie is already set, and no gateway key is configured.
                "session" | "gateway" => request,
                "apiKey" => request.header("x-mfa-apikey", &self.api_key[0].1),
                "apiSecret" => request.header("x-mfa-apisecret", &self.api_key[1].1),
                "adminToken" => request.bearer_auth(&self.admin_token),
                other => panic!("unknown security scheme {other}: add its headers here"),
            };
        }
        let required = headers(operation).filter(|header| header["required"] == true);
        required.fold(request, |request, header| request.header(name(header), example(header)))
    }

    pub async fn assert_unchanged(mut self) {
        assert_eq!(self.browser.api_get("/session").await.body, self.before);
        let (path, code) = self.unused_code_request.clone();
        self.send_with_api_key(&Method::POST, &path, code).await.expect(200);
    }
}

/// Creates an API key and returns its credential headers.
async fn api_key(app: &TestApp, browser: &mut Browser) -> Vec<(&'static str, String)> {
    let email = "ops@shop.example";
    browser.api_post("/mfa/api-key", json!({ "email": email })).await.expect(204);
    let message = app.mail.wait_for(2).await.pop().expect("an email");
    let is_key = |word: &&str| word.len() == 40 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    let key = message.text.split_whitespace().find(is_key).expect("a key").to_owned();
    let activated = browser.api_post("/mfa/api-key/activate", json!({ "email": email, "apiKey": key })).await;
    let secret = activated.expect(200)["apiSecret"].as_str().expect("a secret").to_owned();
    vec![("x-mfa-apikey", key), ("x-mfa-apisecret", secret)]
}

/// Returns an OpenAPI operation's header parameters. Credential headers are not included.
pub fn headers(operation: &Value) -> impl Iterator<Item = &Value> {
    operation["parameters"].as_array().into_iter().flatten().filter(|item| item["in"] == "header")
}

pub fn name(header: &Value) -> &str {
    header["name"].as_str().expect("a name")
}

pub fn example(header: &Value) -> &str {
    header["example"].as_str().expect("an example")
}

/// Builds a body from the schema's examples.
fn sample(description: &OpenApi, schema: &Value) -> Value {
    let schema = description.schema(schema);
    let members = description.properties(schema);
    if !members.is_empty() {
        return members.into_iter().map(|(name, item)| (name.to_owned(), sample(description, item))).collect();
    }
    let by_type = || match types(description, schema).first().map(String::as_str) {
        Some("array") => json!([]),
        Some("integer") => schema["minimum"].clone(),
        Some("boolean") => json!(true),
        _ => json!("AAAA"),
    };
    let choice = || schema["oneOf"].as_array().map(|variants| description.schema(&variants[0])["enum"][0].clone());
    schema.get("example").cloned().or_else(choice).unwrap_or_else(by_type)
}

fn types(description: &OpenApi, schema: &Value) -> Vec<String> {
    let schema = description.schema(schema);
    let variants = schema["oneOf"].as_array().into_iter().flatten().flat_map(|variant| types(description, variant));
    let direct_types = match &schema["type"] {
        Value::String(name) => vec![name.clone()],
        names => names.as_array().into_iter().flatten().filter_map(|item| item.as_str().map(str::to_owned)).collect(),
    };
    variants.chain(direct_types).collect()
}

/// Returns the JSON pointer and schema of every property, recursively.
fn members(description: &OpenApi, schema: &Value, pointer: &str) -> Vec<(String, Value)> {
    let mut found = Vec::new();
    let is_one_of = description.schema(schema)["oneOf"].is_array();
    for (name, member) in description.properties(schema) {
        let member_pointer = format!("{pointer}/{name}");
        found.extend(members(description, member, &member_pointer));
        let mut member = member.clone();
        if is_one_of && !member["type"].is_array() {
            // A `oneOf` property may be null when an alternative property is set.
            member["type"] = json!([member["type"], "null"]);
        }
        found.push((member_pointer, member));
    }
    found
}

fn replace_member(body: &Value, pointer: &str, value: Value) -> String {
    let mut body = body.clone();
    *body.pointer_mut(pointer).unwrap_or_else(|| panic!("{pointer} is nowhere")) = value;
    body.to_string()
}

/// The routes that ignore their query and body. Proxies pass on those of the request that they ask about, and monitors
/// add a parameter to get past caches.
const TOLERANT_ROUTES: [&str; 5] =
    ["/api/v1/forward-auth", "/api/v1/auth-request", "/healthz", "/readyz", "/api/v1/mfa/status"];

/// The schemas whose objects ignore unknown members, because browsers add members to their WebAuthn and U2F responses.
const TOLERANT_SCHEMAS: [&str; 4] =
    ["RegistrationResponseJSON", "AuthenticationResponseJSON", "RegisterResponse", "SignResponse"];

/// Returns a body for each object in a schema, and whether the body is to be refused. That object has only the member
/// `surplus`, and the rest of the body only leads to it.
fn bodies_with_surplus(description: &OpenApi, schema: &Value, is_strict: bool) -> Vec<(Value, bool)> {
    let name = schema["$ref"].as_str().and_then(|reference| reference.rsplit('/').next()).unwrap_or_default();
    let is_strict = is_strict && !TOLERANT_SCHEMAS.contains(&name);
    let schema = description.schema(schema);
    let below = |schema| bodies_with_surplus(description, schema, is_strict).into_iter();

    let mut bodies: Vec<_> = schema["oneOf"].as_array().into_iter().flatten().flat_map(below).collect();
    if let Some(item) = schema.get("items") {
        bodies.extend(below(item).map(|(body, is_refused)| (json!([body]), is_refused)));
    }
    if let Some(members) = schema["properties"].as_object() {
        assert_eq!(schema["additionalProperties"] == false, is_strict, "{schema}");
        bodies.push((json!({ "surplus": 1 }), is_strict));
        for (name, member) in members {
            bodies.extend(below(member).map(|(body, is_refused)| (json!({ name: body }), is_refused)));
        }
    }
    bodies
}

/// Asserts that a response is the 400 that names `fault` if the request is to be refused, and does not name it otherwise.
#[track_caller]
fn assert_named(response: &TestResponse, fault: &str, is_refused: bool, method: &Method) {
    assert_eq!(response.body.contains(fault), is_refused, "{fault}: {method} {response:?}");
    if is_refused {
        response.problem(400, "malformed");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unknown_member_or_parameter_is_refused_by_name_on_every_route() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut sender = Sender::new(&app).await;
    let description = sender.description.clone();
    let mut nested = 0;

    for (method, template, operation) in description.operations() {
        let path = with_unknown_ids(template);
        let is_strict = !TOLERANT_ROUTES.contains(&template);
        let content = &operation["requestBody"]["content"];

        let parameters = operation["parameters"].as_array().into_iter().flatten().filter(|it| it["in"] == "query");
        let repeated = parameters.map(name).map(|name| (format!("{name}=1&{name}=2"), format!("{name} is repeated")));
        for (query, fault) in repeated.chain([("surplus=1".to_owned(), "surplus is unknown".to_owned())]) {
            let response = sender.send(&method, &format!("{path}?{query}"), operation, JSON, "").await;
            assert_named(&response, &format!("The parameter {fault}"), is_strict, &method);
        }

        let mut bodies = bodies_with_surplus(&description, &content[JSON]["schema"], true);
        if content.is_null() {
            bodies.push((json!({ "surplus": 1 }), is_strict));
        }
        assert!(!bodies.is_empty(), "{method} {template}");
        for (body, is_refused) in bodies {
            let response = sender.send(&method, &path, operation, JSON, body.to_string()).await;
            assert_named(&response, "surplus is unknown", is_refused, &method);
            nested += usize::from(is_refused && body.get("surplus").is_none());
        }

        if content.get(FORM).is_some() {
            let response = sender.send(&method, &path, operation, FORM, "surplus=1").await;
            assert_named(&response, "surplus is unknown", true, &method);
        }
    }

    assert!(nested >= 9, "{nested}");
    sender.assert_unchanged().await;
}

on_each_store! {
    async fn wrong_json_field_type_returns_400_on_every_route(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut sender = Sender::new(&app).await;
        let wrong = [
            ("null", json!(null)), ("boolean", json!(true)), ("integer", json!(7)), ("number", json!(7.5)), ("number", json!(-1e99)),
            ("string", json!("7")), ("array", json!([])), ("array", json!(["123456"])), ("object", json!({})), ("object", json!({ "a": "b" })),
        ];

        let mut sent = 0;
        for (method, path, operation, schema) in sender.json_operations() {
            let body = sample(&sender.description, &schema);
            for (pointer, member) in members(&sender.description, &schema, "") {
                let allowed_types = types(&sender.description, &member);
                for (_, value) in wrong.iter().filter(|(name, _)| !allowed_types.iter().any(|item| item == name)) {
                    let body = replace_member(&body, &pointer, value.clone());
                    sender.send(&method, &path, &operation, JSON, body).await.problem(400, "malformed");
                    sent += 1;
                }
            }
        }

        assert!(sent > 200, "{sent}");
        sender.assert_unchanged().await;
    }

    async fn duplicate_json_keys_return_400_on_every_route(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut sender = Sender::new(&app).await;

        for (method, path, operation, schema) in sender.json_operations() {
            let body = sample(&sender.description, &schema).to_string();
            for name in sender.description.clone().properties(&schema).into_keys() {
                let value = sample(&sender.description, sender.description.properties(&schema)[name]);
                let duplicated = format!("{{\"{name}\":{value},{}", &body[1..]);
                sender.send(&method, &path, &operation, JSON, duplicated).await.problem(400, "malformed");
            }
        }

        sender.assert_unchanged().await;
    }

    async fn non_object_body_returns_400_on_every_route(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut sender = Sender::new(&app).await;
        let deep = "[".repeat(10_000);
        let bodies = [
            b"null".as_slice(), b"true", b"6", b"\"123456\"", b"[]", b"[{}]", b" [[]]", b"{", b"{}}", b"{\"a\"}", b"{'a':1}", b"a=b", b"\xff",
            b"{\"a\":\"\xff\xfe\"}", b"\x00\x01", b"\xef\xbb\xbf{}", b"{\"a\":\"\0\"}", b"{\"a\":\"\\ud800\"}{}", deep.as_bytes(),
        ];

        for (method, path, operation, _) in sender.json_operations() {
            for body in bodies {
                sender.send(&method, &path, &operation, JSON, body).await.problem(400, "malformed");
            }
        }
        sender.assert_unchanged().await;
    }

    async fn invalid_strings_are_rejected_on_every_route(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut sender = Sender::new(&app).await;
        let long = "1".repeat(60_000);

        for (method, path, operation, schema) in sender.json_operations() {
            let body = sample(&sender.description, &schema);
            let mut string_fields = members(&sender.description, &schema, "");
            string_fields.retain(|(_, item)| types(&sender.description, item).iter().any(|item| item == "string"));
            if path.starts_with("/api/v1/admin/") {
                // In the admin API, optional members may be blank.
                string_fields.retain(|(_, item)| !types(&sender.description, item).contains(&"null".to_owned()));
            }

            // Services pass on a browser's Accept-Language header. Whatever it says, the user must get their code.
            string_fields.retain(|(pointer, _)| !(path == "/api/v1/mfa/email-code" && pointer == "/language"));

            for (pointer, _) in string_fields {
                for invalid in ["\0", "a\0b", "", &long, "a\r\nb: c", "\u{202e}\u{0}", "\u{85}"] {
                    // Many users have no full name.
                    if pointer == "/userDisplayName" && invalid.is_empty() {
                        continue;
                    }
                    // As in a quorum's forms, a blank label counts as none.
                    let is_quorum_label = path.contains("/quorum/") && ["/purpose", "/reason"].contains(&&*pointer);
                    if is_quorum_label && invalid.trim().is_empty() {
                        continue;
                    }
                    let body = replace_member(&body, &pointer, json!(invalid));
                    let response = sender.send(&method, &path, &operation, JSON, body).await;
                    let limited = response.status == 429 && response.body.contains("urn:postern:too-many-refusals");
                    let rejected = [400, 401, 404, 409, 422].contains(&response.status) || limited;
                    assert!(rejected, "{method} {path} {pointer} {invalid:?}: {response:?}");
                }
            }
        }

        sender.assert_unchanged().await;
    }

    async fn oversized_body_returns_413_on_every_route(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut sender = Sender::new(&app).await;
        let long = |path: &str| json!("1".repeat(oversized_len(path).max(1_000_000)));

        for (method, path, operation) in sender.operations() {
            let body = json!({ "otp": long(&path) }).to_string();
            sender.send(&method, &path, &operation, JSON, body).await.problem(413, "too-large");
        }

        for (method, path, operation, schema) in sender.json_operations() {
            let body = sample(&sender.description, &schema);
            for (pointer, _) in members(&sender.description, &schema, "") {
                let body = replace_member(&body, &pointer, long(&path));
                sender.send(&method, &path, &operation, JSON, body).await.problem(413, "too-large");
            }
        }

        sender.assert_unchanged().await;
    }

    async fn wrong_content_type_returns_415_on_every_route(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut sender = Sender::new(&app).await;

        for (method, path, operation, schema) in sender.json_operations() {
            let body = sample(&sender.description, &schema).to_string();
            let accepted_types = operation["requestBody"]["content"].clone();
            let others = ["text/plain", "application/x-www-form-urlencoded", "application/jsonx", "text/json", "multipart/form-data; boundary=x", "", ";"];
            for content_type in others.into_iter().filter(|content_type| accepted_types.get(content_type).is_none()) {
                sender.send(&method, &path, &operation, content_type, body.clone()).await.problem(415, "media-type");
            }
        }

        sender.assert_unchanged().await;
    }

    async fn wrong_method_returns_405_on_every_path(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut sender = Sender::new(&app).await;

        for (_, path, operation) in sender.operations() {
            let documented: Vec<Method> = sender.operations().into_iter().filter(|item| item.1 == path).map(|item| item.0).collect();

            for name in ["GET", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE", "PURGE"] {
                let method: Method = name.parse().expect("a method");
                // The health routes support OPTIONS without documenting it.
                let is_health_options = method == Method::OPTIONS && ["/healthz", "/readyz"].contains(&path.as_str());
                if documented.contains(&method) || is_health_options {
                    continue;
                }

                let response = sender.send(&method, &path, &operation, JSON, "{}").await;

                response.problem(405, "method");
                let allowed = response.header("allow").expect("Allow");
                assert!(documented.iter().all(|method| allowed.contains(method.as_str())), "{name} {path}: {allowed}");
            }
        }

        sender.assert_unchanged().await;
    }

    async fn invalid_path_parameters_return_400_or_404(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut sender = Sender::new(&app).await;
        let long = "A".repeat(7_000);
        let mut sent = 0;
        let invalid = ["%00", "%ff%fe", "..%2f..%2fetc", "%F0%9F%94%91", "a%0d%0ab", "-1", "*", "%25", &long];
        let description = sender.description.clone();

        for (method, template, operation) in description.operations().filter(|(_, path, _)| path.contains('{')) {
            let schema = &operation["requestBody"]["content"][JSON]["schema"];
            let body = if schema.is_null() { json!({}) } else { sample(&description, schema) };
            for name in invalid {
                let path: Vec<_> = template.split('/').map(|part| if part.starts_with('{') { name } else { part }).collect();
                let response = sender.send(&method, &path.join("/"), operation, JSON, body.to_string()).await;
                assert!([400, 404].contains(&response.status), "{method} {template} {name}: {response:?}");
                sent += 1;
            }
        }

        assert!(sent > 10, "{sent}");
        sender.assert_unchanged().await;
    }
}
