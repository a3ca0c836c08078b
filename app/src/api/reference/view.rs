//! Extracts from an OpenAPI document what the reference page shows.

use crate::pages::views::reference::{
    AnswerView, BodyView, GroupView, MemberView, OperationView, ParameterView, ProblemView, ReferenceView,
};
use serde_json::Value;

use super::schema::{Document, list, text};
use crate::api::problem_kind;

pub(super) fn of_document(document: &Value) -> ReferenceView {
    let groups = list(&document["tags"]).map(|tag| GroupView {
        name: text(&tag["name"]),
        about: text(&tag["description"]),
        operations: operations(document, &tag["name"]),
    });
    // The description ends with a table of problems, which the page shows separately.
    let about = text(&document["info"]["description"]);
    let about = about.split("\n\n|").next().unwrap_or_default().to_owned();
    let problems = problem_kind::ALL.iter().map(|kind| ProblemView {
        urn: kind.urn(),
        status: kind.status.as_u16(),
        title: kind.title,
        meaning: kind.meaning,
    });
    ReferenceView { about, groups: groups.collect(), problems: problems.collect() }
}

/// Returns the operations that have `tag` as their first tag.
fn operations(document: &Value, tag: &Value) -> Vec<OperationView> {
    let paths = document["paths"].as_object().into_iter().flatten();
    let each = paths.flat_map(|(path, methods)| {
        methods.as_object().into_iter().flatten().map(move |(method, operation)| (path, method, operation))
    });
    each.filter(|(_, _, operation)| operation["tags"][0] == *tag)
        .map(|(path, method, operation)| self::operation(Document(document), path, method, operation))
        .collect()
}

fn operation(document: Document<'_>, path: &str, method: &str, operation: &Value) -> OperationView {
    let (problems, answers): (Vec<_>, Vec<_>) = operation["responses"]
        .as_object()
        .into_iter()
        .flatten()
        .partition(|(_, response)| response["content"]["application/problem+json"].is_object());
    OperationView {
        id: text(&operation["operationId"]),
        method: method.to_uppercase(),
        path: path.to_owned(),
        summary: text(&operation["summary"]),
        about: text(&operation["description"]),
        parameters: credentials(document, operation).chain(parameters(document, operation)).collect(),
        body: body(document, &operation["requestBody"]),
        answers: answers.into_iter().map(|(status, response)| answer(document, status, response)).collect(),
        problems: problems.into_iter().map(|(status, response)| (status.clone(), types(response))).collect(),
    }
}

/// Returns the headers that authenticate a request. Cookies are left out, as browsers send them automatically.
fn credentials<'a>(document: Document<'a>, operation: &'a Value) -> impl Iterator<Item = ParameterView> + use<'a> {
    let requirements: Vec<_> = list(&operation["security"]).filter_map(Value::as_object).collect();
    let is_required = requirements.iter().all(|schemes| !schemes.is_empty());
    let schemes = requirements.into_iter().flat_map(|schemes| schemes.keys());
    let schemes = schemes.map(move |name| &document.0["components"]["securitySchemes"][name]);
    schemes.filter(|scheme| scheme["in"] == "header").map(move |scheme| ParameterView {
        place: "header".to_owned(),
        member: MemberView {
            name: text(&scheme["name"]),
            kind: "string".to_owned(),
            is_required,
            about: text(&scheme["description"]),
            members: Vec::new(),
        },
        example: String::new(),
        is_secret: true,
    })
}

fn parameters<'a>(document: Document<'a>, operation: &'a Value) -> impl Iterator<Item = ParameterView> + use<'a> {
    list(&operation["parameters"]).map(move |parameter| ParameterView {
        place: text(&parameter["in"]),
        member: MemberView {
            name: text(&parameter["name"]),
            kind: document.kind(&parameter["schema"]),
            is_required: parameter["required"] == true,
            about: text(&parameter["description"]),
            members: Vec::new(),
        },
        example: text(&parameter["example"]),
        is_secret: false,
    })
}

fn body(document: Document<'_>, body: &Value) -> Option<BodyView> {
    let schema = body.pointer("/content/application~1json/schema")?;
    Some(BodyView {
        about: text(&body["description"]),
        members: document.members(schema),
        example: pretty(&document.example(schema)),
    })
}

fn answer(document: Document<'_>, status: &str, response: &Value) -> AnswerView {
    let schema = response.pointer("/content/application~1json/schema");
    AnswerView {
        status: status.to_owned(),
        about: text(&response["description"]),
        members: schema.map(|schema| document.members(schema)).unwrap_or_default(),
        example: schema.map(|schema| pretty(&document.example(schema))).unwrap_or_default(),
    }
}

/// Returns the types of problem that a response can have.
fn types(response: &Value) -> Vec<String> {
    let types = response.pointer("/content/application~1problem+json/schema/allOf/1/properties/type/enum");
    types.into_iter().flat_map(list).map(text).collect()
}

fn pretty(value: &Value) -> String {
    serde_json::to_string_pretty(value).unwrap_or_default()
}
