//! The demo's sample application. It sends the browser through the real endpoints, and shows the ID token that it gets.

use data_encoding::BASE64URL_NOPAD;

use super::claims::{Claims, acr};
use super::error::UseCaseError;
use super::exchange::ClientCredentials;
use super::path::{AUTHORIZE, LOGOUT};
use super::provider::Provider;
use super::request::{Parameters, with_query};
use super::token::Hash;
use crate::applications::sample::{CLIENT_ID, PAGE};
use crate::session::Notes;
use crate::ui::prelude::*;

const SHOWN_CLAIMS: [&str; 8] = ["acr", "amr", "auth_time", "sub", "preferred_username", "name", "email", "groups"];

pub fn routes() -> Routes {
    Routes::new().page(PAGE, load_page)
}

async fn load_page() -> UiResult {
    let (request, provider) = context::<Provider>()?;
    let context = &request.context;
    let notes = Notes::new(provider.backend.clone());
    let url = format!("{}{PAGE}", provider.issuer());
    // A real application stores a random verifier in its own session.
    let verifier = provider.backend.lookup.name("sample verifier", &context.session.handle.to_string());
    let client = [("client_id", CLIENT_ID), ("redirect_uri", &url)];
    if let Some(code) = query("code") {
        let grant = [("grant_type", "authorization_code"), ("code", &code), ("code_verifier", &verifier)];
        let form: Parameters = client.into_iter().chain(grant).collect();
        match provider.issue_tokens(ClientCredentials { basic: None, form: &form, network: context.network }).await {
            Ok(tokens) => notes.put(context, PAGE, &tokens.id_token).await?,
            Err(UseCaseError::Refused(_)) => {}
            Err(UseCaseError::InternalError(error)) => return Err(error.into()),
        }
        return Ok(Reply::redirect(PAGE));
    }
    let challenge = BASE64URL_NOPAD.encode(Hash::of(&verifier).as_bytes());
    let parameters =
        [("response_type", "code"), ("scope", "openid profile email groups"), ("code_challenge_method", "S256")];
    let authorize =
        with_query(AUTHORIZE, client.into_iter().chain(parameters).chain([("code_challenge", &*challenge)]));
    let signed_in = match notes.get::<String>(context, PAGE).await? {
        Some(token) => {
            let sign_out = with_query(LOGOUT, [("id_token_hint", &*token), ("post_logout_redirect_uri", &url)]);
            provider.keys.load().await?.verify_id_token(&token, request.app.now()).map(|claims| (claims, sign_out))
        }
        None => None,
    };
    Ok(Reply::page(t!("oidc-sample"), &[], view(&authorize, signed_in)))
}

/// `signed_in` has the claims of the ID token, and the URL that signs out.
fn view(authorize: &str, signed_in: Option<(Claims, String)>) -> AnyView {
    let request = |label: String, parameter: (&str, &str), kind| {
        view! { <ButtonLink label href=with_query(authorize, [parameter]) kind /> }
    };
    let level = |label, level, kind| request(label, ("acr_values", &acr(level)), kind);
    let content = match signed_in {
        None => view! { <p class="next-step">{level(t!("oidc-sample-sign-in"), 1, Kind::Filled)}</p> }.into_any(),
        Some((claims, sign_out)) => {
            let facts = SHOWN_CLAIMS.into_iter().filter_map(|name| {
                let value = claims.get(name)?.to_string();
                Some(view! { <Fact name><code>{value}</code></Fact> })
            });
            let facts = facts.collect_view();
            view! {
                <Card>
                    <h2>{t!("oidc-sample-claims")}</h2>
                    <Facts>{facts}</Facts>
                </Card>
                <section class="section">
                    <h2>{t!("oidc-sample-step-up")}</h2>
                    <p>{t!("oidc-sample-step-up", "text")}</p>
                    <div class="actions">
                        {level(t!("oidc-sample-level", level = 2), 2, Kind::Filled)}
                        {level(t!("oidc-sample-level", level = 3), 3, Kind::Outlined)}
                        {request(t!("oidc-sample-again"), ("prompt", "login"), Kind::Outlined)}
                        <ButtonLink label=t!("layout-sign-out") href=sign_out kind=Kind::Quiet />
                    </div>
                </section>
            }
            .into_any()
        }
    };
    view! {
        <SingleColumn class="act claims">
            <Heading title=t!("oidc-sample") lede=t!("oidc-sample", "text") />
            {content}
        </SingleColumn>
    }
    .into_any()
}

#[cfg(test)]
pub fn samples(samples: &mut crate::ui::samples::Samples) {
    let claims = Claims::from_iter([("acr".to_owned(), acr(2).into()), ("amr".to_owned(), ["mfa", "otp"].into())]);
    samples.add("sample-application", PAGE, || view(AUTHORIZE, None));
    samples.add("sample-application-signed-in", PAGE, || view(AUTHORIZE, Some((claims, LOGOUT.to_owned()))));
}
