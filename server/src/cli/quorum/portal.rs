//! Sends the requests of custodians to a portal.

use std::str::FromStr;
use std::time::Duration;

use postern_app::pages::quorum::DRILLS;
use postern_app::quorum::{DrillId, SessionId};
use postern_app::web::path::Page;
use reqwest::redirect::Policy;
use reqwest::{Client, Method, RequestBuilder};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::runtime::{self, Runtime};

use super::CustodianError;
use crate::config::PublicOrigin;
use crate::platform;
use crate::telemetry::with_causes;

const TIMEOUT: Duration = Duration::from_secs(30);

pub struct PortalClient {
    origin: PublicOrigin,
    http: Client,
    runtime: Runtime,
}

/// The members of a problem document (RFC 9457) that are shown.
#[derive(Deserialize)]
struct Problem {
    #[serde(rename = "type")]
    kind: String,
    detail: String,
}

impl PortalClient {
    pub fn new(origin: PublicOrigin) -> Result<Self, CustodianError> {
        platform::prepare_tls();
        // A redirect could lead a share to another server.
        let http = Client::builder().timeout(TIMEOUT).redirect(Policy::none()).build();
        let http = http.map_err(|error| no_answer(&origin, with_causes(&error)))?;
        Ok(Self { origin, http, runtime: runtime::Builder::new_current_thread().enable_all().build()? })
    }

    pub fn session(&self, given: &str) -> Result<SessionId, CustodianError> {
        self.id(given, Page::Quorum.path())
    }

    pub fn drill(&self, given: &str) -> Result<DrillId, CustodianError> {
        self.id(given, DRILLS)
    }

    /// Returns an id from the id itself or from the link to its page, which is below `path`. A link to another portal is
    /// refused, because the next request may send a share there.
    fn id<T: FromStr>(&self, given: &str, path: &str) -> Result<T, CustodianError> {
        let invalid = || CustodianError::InvalidSession(given.to_owned());
        let (page, id) = given.trim().rsplit_once('/').unwrap_or_default();
        if page.is_empty() {
            return given.trim().parse().map_err(|_| invalid());
        }
        let id = id.parse().map_err(|_| invalid())?;
        if page == format!("{}{path}", self.origin) {
            Ok(id)
        } else {
            Err(CustodianError::OtherPortal(self.origin.clone()))
        }
    }

    /// Returns the link to the page of a session.
    pub fn link(&self, id: &str) -> String {
        format!("{}{}/{id}", self.origin, Page::Quorum.path())
    }

    /// Returns the link to the page of a drill.
    pub fn drill_link(&self, id: &str) -> String {
        format!("{}{DRILLS}/{id}", self.origin)
    }

    /// Sends a request to a route below `/api/v1/quorum` and returns the body of the response.
    pub fn send(&self, method: Method, route: &str, body: Option<&Value>) -> Result<String, CustodianError> {
        let request = self.http.request(method, format!("{}/api/v1/quorum{route}", self.origin));
        let request = body.iter().fold(request, RequestBuilder::json);
        let answer = self.runtime.block_on(async {
            let response = request.send().await?;
            Ok((response.status(), response.text().await?))
        });
        let (status, text) = answer.map_err(|error: reqwest::Error| {
            no_answer(&self.origin, format!("does not answer: {}", with_causes(&error)))
        })?;
        if status.is_success() {
            return Ok(text);
        }
        Err(match serde_json::from_str(&text) {
            Ok(Problem { kind, detail }) => CustodianError::Refused { kind, detail },
            Err(_) => no_answer(&self.origin, format!("answers with status {status}")),
        })
    }

    /// Sends a request whose response is JSON.
    pub fn ask<T: DeserializeOwned>(
        &self,
        method: Method,
        route: &str,
        body: Option<&Value>,
    ) -> Result<T, CustodianError> {
        let text = self.send(method, route, body)?;
        serde_json::from_str(&text).map_err(|_| no_answer(&self.origin, "sends no valid JSON".to_owned()))
    }
}

fn no_answer(origin: &PublicOrigin, why: String) -> CustodianError {
    CustodianError::NoAnswer { origin: origin.clone(), why }
}
