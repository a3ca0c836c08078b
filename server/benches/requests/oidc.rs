//! The requests of an OpenID Connect application: refreshing tokens and reading userinfo.

use axum::body::Bytes;
use http::Request;
use http::header::{AUTHORIZATION, CONTENT_TYPE, HOST};
use serde_json::Value;
use testkit::process::Process;
use testkit::smtp::SmtpServer;

use crate::load::{BodyFromResponse, Connection, RequestSequence};
use crate::sign_in::{FORM, User};

const USERS_PER_ROUND: usize = 32;
const REDIRECT_URI: &str = "https://wiki.example.org/callback";

/// Returns for each user a chain of refresh requests. Each presents the token from the response before it, so that
/// every request rotates the token and writes to the store.
pub async fn refresh_requests(postern: &Process, mail: &SmtpServer, round: usize) -> Vec<RequestSequence> {
    let (application, responses) = authorize_users(postern, mail, round).await;
    let chain = |response: &Bytes| {
        let mut next = application.token_request(Bytes::new());
        next.extensions_mut().insert(BodyFromResponse(refresh_body));
        [vec![application.token_request(refresh_body(response))], vec![next; 59]].concat()
    };
    responses.iter().map(chain).collect()
}

pub async fn userinfo_requests(postern: &Process, mail: &SmtpServer, round: usize) -> Vec<RequestSequence> {
    let (application, responses) = authorize_users(postern, mail, round).await;
    let mut connection = Connection::open(postern.address).await;
    let mut sequences = Vec::new();
    for response in responses {
        let request = Request::get("/oidc/userinfo").header(HOST, &application.portal_host);
        let request = request.header(AUTHORIZATION, format!("Bearer {}", field(&response, "access_token")));
        let request = request.body(Bytes::new()).expect("a request");
        assert_eq!(connection.send(request.clone()).await.status(), 200);
        sequences.push(vec![request; 500]);
    }
    sequences
}

/// Signs new users in to a new application. Returns it with each user's token response.
async fn authorize_users(postern: &Process, mail: &SmtpServer, round: usize) -> (Application, Vec<Bytes>) {
    let mut connection = Connection::open(postern.address).await;
    let mut users = Vec::new();
    let mut responses = Vec::new();
    for number in round * USERS_PER_ROUND..(round + 1) * USERS_PER_ROUND {
        let user = users.push_mut(User::new(postern, mail, u32::try_from(number).expect("few")));
        user.sign_up(&mut connection).await;
    }
    let application = Application::register(postern, &format!("Wiki {round}"));
    let client = format!("client_id={}&redirect_uri={REDIRECT_URI}", application.client_id);
    let path = format!("/oidc/authorize?{client}&response_type=code&scope=openid+profile+email+groups+offline_access");
    for mut user in users {
        let callback = url::Url::parse(&user.send(&mut connection, &path, None).await).expect("the redirect URI");
        let (_, code) = callback.query_pairs().find(|(name, _)| name == "code").expect("a code");
        let body = format!("grant_type=authorization_code&code={code}&redirect_uri={REDIRECT_URI}");
        responses.push(connection.send(application.token_request(body.into())).await.into_body());
    }
    (application, responses)
}

/// A confidential client that is registered in the store, with the default algorithm RS256.
struct Application {
    portal_host: String,
    client_id: String,
    authorization: String,
}

impl Application {
    fn register(postern: &Process, name: &str) -> Self {
        let mut command = postern.command(&["apps", "add", name, "--redirect-uri", REDIRECT_URI, "--json"]);
        let output = command.output().expect("the binary is built").stdout;
        let [client_id, secret] = ["client_id", "client_secret"].map(|name| field(&output, name));
        let credentials = data_encoding::BASE64.encode(format!("{client_id}:{secret}").as_bytes());
        let portal_host = postern.origin().replace("http://", "");
        Self { portal_host, client_id, authorization: format!("Basic {credentials}") }
    }

    fn token_request(&self, body: Bytes) -> Request<Bytes> {
        let request = Request::post("/oidc/token").header(HOST, &self.portal_host).header(CONTENT_TYPE, FORM);
        request.header(AUTHORIZATION, &self.authorization).body(body).expect("a request")
    }
}

fn refresh_body(token_response: &[u8]) -> Bytes {
    format!("grant_type=refresh_token&refresh_token={}", field(token_response, "refresh_token")).into()
}

fn field(json: &[u8], name: &str) -> String {
    let json: Value = serde_json::from_slice(json).expect("JSON");
    json[name].as_str().unwrap_or_else(|| panic!("no {name} in {json}")).to_owned()
}
