//! The use cases of the token, userinfo and revocation endpoints. A request that is refused changes nothing, unless it
//! replays a code or a refresh token.

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use percent_encoding::percent_decode_str;
use postern_core::engine::Transaction;
use postern_core::model::{Network, Secret, Timestamp, User};
use serde::Serialize;
use serde_json::{Value, json};

use super::application::Application;
use super::claims::{self, Claims, Scope, Scopes, acr};
use super::error::ErrorCode::{
    InvalidClient, InvalidGrant, InvalidRequest, InvalidScope, InvalidToken, UnsupportedGrantType,
};
use super::error::{OAuthError, Result};
use super::grant::{AccessToken, Exchange, Grant, REFRESH_GRACE, TOKEN_LIFETIME};
use super::grants::Grants;
use super::keys::{JwtType, KeyRing};
use super::provider::Provider;
use super::request::Parameters;
use super::token::{Hash, Token, TokenKind};
use crate::audit::{Action, Actor, AuditEvent};

/// The lengths of a PKCE verifier (RFC 7636 §4.1).
const VERIFIER_LEN: std::ops::RangeInclusive<usize> = 43..=128;

/// How a request authenticates its client.
#[derive(Clone, Copy, Debug)]
pub struct ClientCredentials<'a> {
    /// The user name and password of HTTP Basic authentication.
    pub basic: Option<(&'a str, &'a str)>,
    /// The form, which may have `client_id` and `client_secret`.
    pub form: &'a Parameters,
    pub network: Network,
}

/// A successful response of the token endpoint (RFC 6749 §5.1).
#[derive(Debug, Serialize)]
pub struct TokenResponse {
    pub access_token: Secret<String>,
    token_type: &'static str,
    /// In seconds.
    pub expires_in: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refresh_token: Option<Secret<String>>,
    pub id_token: String,
    pub scope: String,
}

/// A code or a refresh token, and what its request says about it.
enum Presented {
    Code { redirect_uri: Hash, verifier: Option<Hash> },
    RefreshToken { scopes: Option<Scopes> },
}

/// What a request does to its grant.
enum Decision {
    Issue(Scopes),
    /// The last refresh is repeated, and gets the same tokens.
    Repeat,
    /// Two parties have the token, so the grant is revoked (RFC 6749 §4.1.2, RFC 9700 §4.14.2).
    Replay,
}

impl Presented {
    fn parse(form: &Parameters) -> Result<(Self, TokenKind, &str), OAuthError> {
        match form.required("grant_type")? {
            "authorization_code" => {
                let code = form.required("code")?;
                let redirect_uri = Hash::of(form.required("redirect_uri")?);
                let verifier = form.optional("code_verifier")?;
                if verifier.is_some_and(|verifier| !VERIFIER_LEN.contains(&verifier.len())) {
                    return Err(InvalidGrant.because("code_verifier must have 43 to 128 characters"));
                }
                Ok((Self::Code { redirect_uri, verifier: verifier.map(Hash::of) }, TokenKind::Code, code))
            }
            "refresh_token" => {
                Ok((Self::RefreshToken { scopes: form.scopes() }, TokenKind::Refresh, form.required("refresh_token")?))
            }
            _ => Err(UnsupportedGrantType.because("grant_type must be authorization_code or refresh_token")),
        }
    }

    fn decide(
        &self,
        hash: Hash,
        grant: &Grant,
        application: &Application,
        now: Timestamp,
    ) -> Result<Decision, OAuthError> {
        let refuse = |description: &str| Err(InvalidGrant.because(description));
        let is_repeated = |last: Exchange| last.presented == hash && now < last.at + REFRESH_GRACE;
        match self {
            Self::Code { .. } if hash != grant.code.hash => refuse("the code is invalid"),
            Self::Code { redirect_uri, .. } if *redirect_uri != grant.code.redirect_uri => {
                refuse("redirect_uri differs from that of the authorization request")
            }
            Self::Code { verifier, .. } if *verifier != grant.code.challenge => {
                refuse("code_verifier does not match the code_challenge of the authorization request")
            }
            Self::Code { .. } if grant.is_redeemed() => Ok(Decision::Replay),
            Self::Code { .. } => Ok(Decision::Issue(grant.scopes.clone())),
            Self::RefreshToken { .. } if grant.refresh_token.is_none() => refuse("the refresh token is revoked"),
            Self::RefreshToken { .. } if application.settings.requirement.max_age.is_some() => {
                refuse("the application requires a fresh factor")
            }
            Self::RefreshToken { scopes: Some(scopes) } if !scopes.is_subset(&grant.scopes) => {
                Err(InvalidScope.because("scope exceeds what was granted"))
            }
            Self::RefreshToken { scopes } if grant.refresh_token == Some(hash) => {
                Ok(Decision::Issue(scopes.clone().unwrap_or_else(|| grant.scopes.clone())))
            }
            Self::RefreshToken { .. } if grant.last_exchange.is_some_and(is_repeated) => Ok(Decision::Repeat),
            Self::RefreshToken { .. } => Ok(Decision::Replay),
        }
    }
}

impl Provider {
    /// Redeems a code or a refresh token (RFC 6749 §4.1.3 and §6).
    ///
    /// # Errors
    /// Fails if the client is not authenticated, or the code or token is invalid, used, revoked or another client's.
    pub async fn issue_tokens(&self, client: ClientCredentials<'_>) -> Result<TokenResponse> {
        let application = self.authenticate_client(client).await?;
        self.record_if_refused(&application, client.network, self.exchange(&application, client).await).await
    }

    async fn exchange(&self, application: &Application, client: ClientCredentials<'_>) -> Result<TokenResponse> {
        let (presented, kind, text) = Presented::parse(client.form)?;
        let invalid = || InvalidGrant.because("the code or token is invalid, expired or revoked");
        let token = Token::parse(kind, text, &self.backend.lookup).ok_or_else(invalid)?;
        // Loaded first, so that a failure uses nothing up.
        let keys = self.keys.load().await?;
        let now = self.backend.now();
        let mut tx = Transaction::new(&self.backend.records, now);
        loop {
            let mut grants = Grants::get(&mut tx, token.user).await?;
            let user = self.repository.load_or_default(token.user, now).await?;
            let index =
                grants.iter().position(|grant| grant.id == token.grant && grant.client_id == application.client_id);
            let index = index.filter(|index| grants[*index].is_valid(&user, application, &self.backend.settings, now));
            let index = index.ok_or_else(invalid)?;
            let mut grant = grants[index].clone();
            let decision = presented.decide(token.hash(), &grant, application, now)?;
            let is_replay = matches!(decision, Decision::Replay);
            match decision {
                Decision::Issue(scopes) => self.replace_tokens(&mut grant, &token, scopes, now),
                Decision::Repeat => {}
                Decision::Replay => grant.revoke_tokens(),
            }
            if grant != grants[index] {
                grants[index].clone_from(&grant);
                self.grants.put(&mut tx, token.user, grants).await?;
                if is_replay && kind == TokenKind::Refresh {
                    let event = self.audit.event(Action::RefreshTokenReused, Actor::ANONYMOUS, Some(client.network));
                    let event = AuditEvent { application: Some(application.audit_name()), ..event };
                    self.audit.stage(&mut tx, event.about(token.user, &user))?;
                }
                if !tx.commit().await? {
                    continue;
                }
            }
            if is_replay {
                return Err(InvalidGrant.because("the code or token was used before; its grant is revoked").into());
            }
            return self.token_response(&keys, application, &token, &grant, &user)?.ok_or_else(|| invalid().into());
        }
    }

    fn replace_tokens(&self, grant: &mut Grant, presented: &Token, scopes: Scopes, now: Timestamp) {
        let salt: [u8; 16] = self.backend.entropy.id();
        let hash = |kind| presented.successor(kind, &salt, &self.backend.lookup).hash();
        let expires_at = grant.expires_at.min(now + TOKEN_LIFETIME);
        grant.access_tokens.truncate(1);
        grant.access_tokens.insert(0, AccessToken { hash: hash(TokenKind::Access), scopes, expires_at });
        grant.refresh_token = grant.scopes.contains(&Scope::OfflineAccess).then(|| hash(TokenKind::Refresh));
        grant.last_exchange = Some(Exchange { presented: presented.hash(), salt, at: now });
    }

    /// Returns the tokens of the grant's last exchange, or `None` if they were revoked.
    fn token_response(
        &self,
        keys: &KeyRing,
        application: &Application,
        presented: &Token,
        grant: &Grant,
        user: &User,
    ) -> Result<Option<TokenResponse>> {
        let lookup = &self.backend.lookup;
        let now = self.backend.now();
        let Some(Exchange { salt, .. }) = grant.last_exchange else { return Ok(None) };
        let [access_token, refresh_token] =
            [TokenKind::Access, TokenKind::Refresh].map(|kind| presented.successor(kind, &salt, lookup));
        let Some(stored) = grant.access_tokens.iter().find(|it| it.hash == access_token.hash()) else {
            return Ok(None);
        };
        let access_token = access_token.to_text(lookup);
        let authentication = &grant.authentication;
        // OpenID Connect Core §2 and §3.1.3.6.
        let mut id_token = json!({
            "iss": self.issuer(),
            "aud": application.client_id,
            "iat": now.unix_secs(),
            "exp": stored.expires_at.unix_secs(),
            "auth_time": authentication.at.unix_secs(),
            "acr": acr(authentication.reported_level),
            "amr": authentication.methods,
            "sid": grant.sid(),
            "at_hash": BASE64URL_NOPAD.encode(&Hash::of(access_token.expose()).as_bytes()[..16]),
        });
        let nonce = grant.nonce.clone().map(|nonce| ("nonce".to_owned(), Value::from(nonce)));
        for (name, value) in claims::about(presented.user, user, &stored.scopes)?.into_iter().chain(nonce) {
            id_token[name] = value;
        }
        Ok(Some(TokenResponse {
            access_token,
            token_type: "Bearer",
            expires_in: now.secs_until(stored.expires_at),
            refresh_token: grant.refresh_token.map(|_| refresh_token.to_text(lookup)),
            id_token: keys.sign(JwtType::IdToken, application.settings.algorithm, &id_token, now)?,
            scope: stored.scopes.iter().map(|scope| scope.name()).collect::<Vec<_>>().join(" "),
        }))
    }

    /// Returns the current claims about the account of an access token (OpenID Connect Core §5.3).
    ///
    /// # Errors
    /// Fails if the token is invalid, expired or revoked, or the application no longer admits the account.
    pub async fn userinfo(&self, access_token: &str) -> Result<Claims> {
        let invalid = || InvalidToken.because("the access token is invalid, expired or revoked");
        let token = Token::parse(TokenKind::Access, access_token, &self.backend.lookup).ok_or_else(invalid)?;
        let (user, grants) = self.grants.load(token.user).await?.ok_or_else(invalid)?;
        let now = self.backend.now();
        let grant = grants.iter().find(|grant| grant.id == token.grant).ok_or_else(invalid)?;
        let hash = token.hash();
        let stored =
            grant.access_tokens.iter().find(|it| it.hash == hash && now < it.expires_at).ok_or_else(invalid)?;
        let application = self.registry.find(&grant.client_id).await?;
        application.filter(|it| grant.is_valid(&user, it, &self.backend.settings, now)).ok_or_else(invalid)?;
        Ok(claims::about(token.user, &user, &stored.scopes)?)
    }

    /// Revokes an access token, or a refresh token with all tokens of its grant. A token that is invalid or belongs to
    /// another client is ignored (RFC 7009 §2.2).
    ///
    /// # Errors
    /// Fails if the client is not authenticated, or `token` is missing.
    pub async fn revoke(&self, client: ClientCredentials<'_>) -> Result<()> {
        let application = self.authenticate_client(client).await?;
        let text = client.form.required("token")?;
        let parse = |kind| Token::parse(kind, text, &self.backend.lookup);
        let Some(token) = parse(TokenKind::Refresh).or_else(|| parse(TokenKind::Access)) else { return Ok(()) };
        let revoked = self.grants.update(token.user, |grants| {
            for grant in grants.iter_mut().filter(|it| it.id == token.grant && it.client_id == application.client_id) {
                match token.kind {
                    TokenKind::Refresh => grant.revoke_tokens(),
                    _ => grant.access_tokens.retain(|stored| stored.hash != token.hash()),
                }
            }
        });
        Ok(revoked.await?)
    }

    /// Accepts the client id and secret in the header, in the form, or in both if they agree (RFC 6749 §2.3.1).
    async fn authenticate_client(&self, client: ClientCredentials<'_>) -> Result<Arc<Application>> {
        let form_id = client.form.optional("client_id")?;
        let form_secret = client.form.optional("client_secret")?;
        let basic_id = client.basic.map(|(id, _)| form_decode(id));
        let id = match (basic_id.as_ref().map(|id| id.expose().as_str()), form_id) {
            (Some(basic), Some(form)) if basic != form => {
                return Err(InvalidRequest.because("client_id differs from the Authorization header").into());
            }
            (basic, form) => basic.or(form).unwrap_or_default(),
        };
        let application = self.registry.find(id).await?;
        let application = application.ok_or_else(|| InvalidClient.because("client_id is missing or not registered"))?;
        // Not every client encodes its secret in the header.
        let basic_secret = client.basic.map(|(_, secret)| secret).filter(|secret| !secret.is_empty());
        let is_basic_right =
            |secret| application.has_secret(secret) || application.has_secret(form_decode(secret).expose());
        let result = match [basic_secret.map(is_basic_right), form_secret.map(|secret| application.has_secret(secret))]
        {
            [None, None] if application.is_public() => Ok(()),
            _ if application.is_public() => Err("a public client has no secret"),
            [None, None] => Err("the client secret is missing"),
            checks if checks.contains(&Some(false)) => Err("the client secret is wrong"),
            _ => Ok(()),
        };
        let result = result.map_err(|description| InvalidClient.because(description).into());
        self.record_if_refused(&application, client.network, result).await.map(|()| application)
    }
}

fn form_decode(text: &str) -> Secret<String> {
    Secret::new(percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned())
}
