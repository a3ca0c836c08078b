//! The requests of an OpenID Connect application: refreshing tokens and reading userinfo.

use std::sync::Arc;

use axum::body::Bytes;
use futures::future::join_all;
use http::Request;
use http::header::{AUTHORIZATION, CONTENT_TYPE, HOST};
use serde_json::Value;
use testkit::process::Process;
use testkit::smtp::SmtpServer;

use crate::load::{BodyFromResponse, Connection, RequestSequence};
use crate::sign_in::{FORM, Factor, User};

const USERS_PER_ROUND: usize = 16;
pub const REDIRECT_URI: &str = "https://wiki.example.org/callback";
pub const SCOPES: &str = "openid+profile+email+groups";
pub const SCOPES_WITH_REFRESH: &str = "openid+profile+email+groups+offline_access";

/// The PKCE example of RFC 7636, appendix B.
const CODE_VERIFIER: &str = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
const CODE_CHALLENGE: &str = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

/// Returns for each user a chain of refresh requests. Each presents the token from the response before it, so that
/// every request rotates the token and writes to the store.
pub async fn refresh_requests(postern: &Process, mail: &SmtpServer, round: usize) -> Vec<RequestSequence> {
    let (application, responses) = authorize_users(postern, mail, round).await;
    let client_id = application.client_id.clone();
    let mut next = application.token_request(Bytes::new());
    next.extensions_mut().insert(BodyFromResponse(Arc::new(move |response: &[u8]| refresh_body(&client_id, response))));
    let chain = |response: &Bytes| [vec![application.refresh_request(response)], vec![next.clone(); 59]].concat();
    responses.iter().map(chain).collect()
}

pub async fn userinfo_requests(postern: &Process, mail: &SmtpServer, round: usize) -> Vec<RequestSequence> {
    let (application, responses) = authorize_users(postern, mail, round).await;
    let mut connection = Connection::open(postern.address).await;
    let mut sequences = Vec::new();
    for response in responses {
        let request = application.userinfo_request(&response);
        assert_eq!(connection.send(request.clone()).await.status(), 200);
        sequences.push(vec![request; 500]);
    }
    sequences
}

/// Signs new users in to a new application. Returns it with each user's token response.
async fn authorize_users(postern: &Process, mail: &SmtpServer, round: usize) -> (Application, Vec<Bytes>) {
    let sign_up = |number: usize| async move {
        let mut user = User::new(postern, mail, u32::try_from(number).expect("few"));
        user.sign_up(&mut Connection::open(postern.address).await, Factor::Totp).await;
        user.wait_for_notifications().await;
        user
    };
    let users = join_all((round * USERS_PER_ROUND..(round + 1) * USERS_PER_ROUND).map(sign_up)).await;

    let application = Application::register(postern, &format!("Wiki {round}"));
    let mut connection = Connection::open(postern.address).await;
    let mut responses = Vec::new();
    for mut user in users {
        let callback = user.send(&mut connection, &application.authorization_path(SCOPES_WITH_REFRESH), None).await;
        responses.push(application.redeem(&mut connection, &callback).await);
    }
    (application, responses)
}

/// A public client, whose refresh tokens rotate, with the default algorithm RS256.
pub struct Application {
    pub portal_host: String,
    pub client_id: String,
}

impl Application {
    fn register(postern: &Process, name: &str) -> Self {
        let mut command = postern.command(&[
            "apps",
            "add",
            name,
            "--who",
            "everyone",
            "--redirect-uri",
            REDIRECT_URI,
            "--public",
            "--json",
        ]);
        let output = command.output().expect("the binary is built").stdout;
        Self { portal_host: postern.origin().replace("http://", ""), client_id: field(&output, "client_id") }
    }

    pub fn authorization_path(&self, scopes: &str) -> String {
        format!(
            "/oidc/authorize?client_id={}&redirect_uri={REDIRECT_URI}&response_type=code&scope={scopes}\
             &code_challenge={CODE_CHALLENGE}&code_challenge_method=S256",
            self.client_id
        )
    }

    /// Redeems the code in the URL `callback`, and returns the token response.
    pub async fn redeem(&self, connection: &mut Connection, callback: &str) -> Bytes {
        let url = url::Url::parse(callback).unwrap_or_else(|_| panic!("not the redirect URI: {callback}"));
        let code = url.query_pairs().find(|(name, _)| name == "code");
        let (_, code) = code.unwrap_or_else(|| panic!("no code in {callback}"));
        let body = format!(
            "grant_type=authorization_code&client_id={}&code={code}&code_verifier={CODE_VERIFIER}\
             &redirect_uri={REDIRECT_URI}",
            self.client_id
        );
        let response = connection.send(self.token_request(body.into())).await;
        assert_eq!(response.status(), 200, "{response:?}");
        response.into_body()
    }

    pub fn refresh_request(&self, token_response: &[u8]) -> Request<Bytes> {
        self.token_request(refresh_body(&self.client_id, token_response))
    }

    pub fn userinfo_request(&self, token_response: &[u8]) -> Request<Bytes> {
        let request = Request::get("/oidc/userinfo").header(HOST, &self.portal_host);
        let request = request.header(AUTHORIZATION, format!("Bearer {}", field(token_response, "access_token")));
        request.body(Bytes::new()).expect("a request")
    }

    fn token_request(&self, body: Bytes) -> Request<Bytes> {
        let request = Request::post("/oidc/token").header(HOST, &self.portal_host).header(CONTENT_TYPE, FORM);
        request.body(body).expect("a request")
    }
}

fn refresh_body(client_id: &str, token_response: &[u8]) -> Bytes {
    let token = field(token_response, "refresh_token");
    format!("grant_type=refresh_token&client_id={client_id}&refresh_token={token}").into()
}

fn field(json: &[u8], name: &str) -> String {
    let json: Value = serde_json::from_slice(json).expect("JSON");
    json[name].as_str().unwrap_or_else(|| panic!("no {name} in {json}")).to_owned()
}
