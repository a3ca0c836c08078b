//! Downloads the list, with its filters and its order, as CSV.

use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use http::header::{CONTENT_DISPOSITION, CONTENT_TYPE};
use http::request::Parts;
use postern_admin::{Administration, Authorizer};
use postern_web::ui::{Routes, Site};

use super::list_query::ListQuery;
use crate::download::download;
use crate::paths;

pub const PATH: &str = "/admin/people/export";

pub fn routes(authorizer: &Authorizer) -> Routes {
    let authorizer = authorizer.clone();
    Routes::new().route(PATH, get(move |site, request| export(authorizer.clone(), site, request)))
}

async fn export(authorizer: Authorizer, State(site): State<Site>, request: Parts) -> Response {
    let query = ListQuery::parse(request.uri.query().unwrap_or_default());
    let page = query.url(paths::PEOPLE, &[]);
    let file = |admin: Administration| async move {
        let body = Body::from_stream(admin.people().export(&query.to_account_query()).await?);
        let headers =
            [(CONTENT_TYPE, "text/csv; charset=utf-8"), (CONTENT_DISPOSITION, "attachment; filename=\"people.csv\"")];
        Ok((headers, body).into_response())
    };
    download(&authorizer, &site, &request, &page, file).await
}
