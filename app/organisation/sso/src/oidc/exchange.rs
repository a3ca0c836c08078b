//! The use cases of the token, userinfo, introspection and revocation endpoints. A refused request changes nothing,
//! with one exception: replaying a code or a refresh token revokes its grant.

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use percent_encoding::percent_decode_str;
use postern_applications::{Catalog, OpenIdApplication, Scope, Scopes};
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{Network, Secret, Timestamp, User, UserId};
use postern_core::port::{Expect, Revision};
use postern_identity::accounts;
use postern_identity::audit::{Action, Actor};
use serde::Serialize;
use serde_json::{Value, json};

use super::claims::{self, Claims, acr};
use super::error::ErrorCode::{
    InvalidClient, InvalidGrant, InvalidRequest, InvalidScope, InvalidToken, UnsupportedGrantType,
};
use super::error::{OAuthError, Result};
use super::grant::{AccessToken, Exchange, Grant, REFRESH_GRACE, TOKEN_LIFETIME};
use super::keys::{JwtType, KeyRing};
use super::provider::Provider;
use super::repository::{GrantRepository, LoadedGrant};
use super::request::Parameters;
use super::token::{Hash, Token, TokenKind};

/// The allowed lengths of a PKCE verifier (RFC 7636 §4.1).
const VERIFIER_LEN: std::ops::RangeInclusive<usize> = 43..=128;

/// How many access tokens of one grant are valid at the same time for a confidential client, whose instances may each
/// have their own token.
const MAX_ACCESS_TOKENS: usize = 10;
/// How many access tokens of one grant are valid at the same time for a public client: the newest, and the previous
/// one, which requests in flight may still carry.
const MAX_PUBLIC_ACCESS_TOKENS: usize = 2;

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
    /// The lifetime of the access token, in seconds.
    pub expires_in: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refresh_token: Option<Secret<String>>,
    pub id_token: String,
    pub scope: String,
}

/// An access token that is currently valid, together with its grant and its account's claims.
struct ActiveToken {
    grant: Arc<Grant>,
    stored: AccessToken,
    expires_at: Timestamp,
    /// The current claims about its account.
    claims: Claims,
}

impl ActiveToken {
    /// Returns the introspection response (RFC 7662 §2.2).
    fn into_introspection(self, issuer: &str) -> Value {
        let Self { grant, stored, expires_at, claims } = self;
        let mut response = json!({
            "active": true,
            "token_type": "Bearer",
            "iss": issuer,
            "aud": grant.client_id,
            "client_id": grant.client_id,
            "scope": stored.scope(),
            "iat": (stored.expires_at - TOKEN_LIFETIME).unix_secs(),
            "exp": expires_at.unix_secs(),
            // RFC 9470 §6.2.
            "auth_time": grant.authentication.at.unix_secs(),
            "acr": acr(grant.authentication.reported_level),
        });

        let user_name = claims.get("preferred_username").map(|name| ("username".to_owned(), name.clone()));
        for (name, value) in claims.into_iter().chain(user_name) {
            response[name] = value;
        }
        response
    }
}

/// What a token request presents: an authorization code or a refresh token, each with the parameters that accompany it.
enum Presented {
    Code { redirect_uri: Hash, verifier: Option<Hash> },
    RefreshToken { scopes: Option<Scopes> },
}

/// How the token endpoint responds to a presented code or refresh token.
enum Decision {
    Issue(Scopes),
    /// The previous refresh token is presented again after the grace period, so the response to the last refresh was
    /// lost or stolen. The tokens in that response are revoked, and new ones are issued.
    Replace(Scopes),
    /// The last refresh is repeated within the grace period, and gets the same tokens again.
    Repeat,
    /// The code or token was already used, so it may have been stolen. The whole grant is revoked (RFC 6749 §4.1.2, RFC
    /// 9700 §4.14.2).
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
        application: &OpenIdApplication,
        now: Timestamp,
    ) -> Result<Decision, OAuthError> {
        let refuse = |description: &str| Err(InvalidGrant.because(description));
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
            Self::RefreshToken { .. } if application.requirement.max_age.is_some() => {
                refuse("the application requires a recently verified factor, so its tokens cannot be refreshed")
            }
            Self::RefreshToken { .. } if !grant.can_refresh(application, now) => refuse("the refresh token is expired"),
            Self::RefreshToken { scopes } => {
                let mut scopes = scopes.clone().unwrap_or_else(|| grant.scopes.clone());
                // Drop the scopes that this grant cannot have, rather than refusing. Many clients repeat all scopes of
                // their authorization request, including those that were not granted.
                scopes.retain(|scope| grant.may_have(*scope, application));
                if !scopes.is_subset(&grant.scopes) {
                    return Err(InvalidScope.because("scope exceeds what was granted"));
                }

                let decide = if rotates(grant, application) { decide_rotating } else { decide_fixed };
                Ok(decide(hash, scopes, grant, now))
            }
        }
    }
}

/// Returns whether the grant's refresh token is replaced at every use, because no secret protects it. The secret of a
/// native program does not count, since every copy of the program may contain it.
const fn rotates(grant: &Grant, application: &OpenIdApplication) -> bool {
    application.connection.is_public() || grant.is_program
}

/// Decides what to do with a refresh token that is replaced at every use. A token can be presented again until
/// its replacement has been used.
fn decide_rotating(hash: Hash, scopes: Scopes, grant: &Grant, now: Timestamp) -> Decision {
    if grant.refresh_token == Some(hash) {
        return Decision::Issue(scopes);
    }
    match grant.last_exchange.filter(|last| last.presented == hash) {
        Some(last) if now.is_within(last.at, REFRESH_GRACE) => Decision::Repeat,
        Some(_) => Decision::Replace(scopes),
        None => Decision::Replay,
    }
}

/// Decides what to do with a confidential client's refresh token, which stays the same across refreshes. Parallel
/// requests get the same response.
fn decide_fixed(hash: Hash, scopes: Scopes, grant: &Grant, now: Timestamp) -> Decision {
    if grant.refresh_token != Some(hash) {
        return Decision::Replay;
    }
    let recent = grant.last_exchange.filter(|last| last.presented == hash && now.is_within(last.at, REFRESH_GRACE));
    match (recent, grant.access_tokens.first()) {
        (Some(last), Some(newest)) if newest.hash == last.access_token && newest.scopes == scopes => Decision::Repeat,
        _ => Decision::Issue(scopes),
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

    async fn exchange(&self, application: &OpenIdApplication, client: ClientCredentials<'_>) -> Result<TokenResponse> {
        let (presented, kind, text) = Presented::parse(client.form)?;
        let invalid = || InvalidGrant.because("the code or token is invalid, expired or revoked");
        let token = Token::parse(kind, text, &self.identity.backend.lookup).ok_or_else(invalid)?;

        // Load the signing keys first, so that a failure here does not use up the code or the token.
        let keys = self.keys.load().await?;
        // Read the catalog afresh. A cached one could lack a new group, and the application would keep the incomplete
        // list of groups for its whole session.
        let catalog = self.registry.refresh().await?;

        let mut tx = self.identity.backend.begin();
        let now = tx.now;
        loop {
            let loaded = self.grants.load(token.user, token.grant).await?.ok_or_else(invalid)?;
            let LoadedGrant { user, user_revision, grant: stored, revision } = loaded;
            let is_valid = stored.client_id == application.id
                && stored.is_valid(token.user, &user, &catalog, &self.identity.backend.settings, now)?
                && (stored.is_redeemed() || stored.has_session(&user));
            if !is_valid {
                return Err(invalid().into());
            }

            let mut grant = Grant::clone(&stored);
            grant.narrow_scopes(application);
            let decision = presented.decide(token.hash(), &grant, application, now)?;
            let is_replay = matches!(decision, Decision::Replay);
            match decision {
                Decision::Issue(scopes) => self.add_tokens(&mut grant, application, &token, scopes, now),
                Decision::Replace(scopes) => {
                    let void = stored.last_exchange.map(|last| last.access_token);
                    grant.access_tokens.retain(|token| Some(token.hash) != void);
                    self.add_tokens(&mut grant, application, &token, scopes, now);
                }
                Decision::Repeat => {}
                Decision::Replay => grant.revoke_tokens(),
            }

            if !stored.is_redeemed() {
                // Commit only if the account is unchanged. A concurrent sign-out or verification then either happens
                // first and is seen here, or happens later and finds this grant in the index.
                tx.expect(&accounts::tables::user(token.user), Expect::Revision(user_revision));
                grant.add_factors(user.proofs(grant.session).iter().map(|proof| proof.factor));
                self.grants.register(&mut tx, token.user, &grant).await?;
            }

            if grant != *stored {
                if grant.is_program {
                    grant.network = client.network.to_string();
                }
                GrantRepository::put(&mut tx, token.user, &grant, Expect::Revision(revision))?;
                if !is_replay {
                    self.stage_use(&mut tx, token.user, &user, user_revision, &application.id).await?;
                }

                if is_replay && kind == TokenKind::Refresh {
                    let event =
                        self.identity.audit.event(Action::RefreshTokenReused, Actor::ANONYMOUS, Some(client.network));
                    let event = event.application(application.audited());
                    self.identity.audit.stage(&mut tx, event.about(token.user, &user))?;
                }

                if tx.commit().await?.is_conflict() {
                    continue;
                }
            }

            if is_replay {
                return Err(InvalidGrant.because("the code or token was used before; its grant is revoked").into());
            }
            let response = self.token_response(&keys, application, &token, &grant, &user, &catalog)?;
            return response.ok_or_else(|| invalid().into());
        }
    }

    /// Records that an account uses an application, at most once a day. This is done at the token endpoint because a
    /// program can keep refreshing its tokens for a year without signing in.
    async fn stage_use(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        user: &User,
        revision: Revision,
        client_id: &str,
    ) -> Result<(), InternalError> {
        let is_stale =
            user.account.as_ref().is_some_and(|account| account.organisation.last_accesses.is_stale(client_id, tx.now));
        if !is_stale {
            return Ok(());
        }

        tx.expect(&accounts::tables::user(id), Expect::Revision(revision));
        let mut edit = self.identity.editor.edit_of(id, user.clone(), tx.now);
        if let Some(account) = &mut edit.user.account {
            account.organisation.last_accesses.record(client_id, tx.now);
        }
        Box::pin(self.identity.editor.save_without_refusal(tx, edit)).await
    }

    fn add_tokens(
        &self,
        grant: &mut Grant,
        application: &OpenIdApplication,
        presented: &Token,
        scopes: Scopes,
        now: Timestamp,
    ) {
        let salt: [u8; 16] = self.identity.backend.entropy.id();
        let hash = |kind| presented.successor(kind, &salt, &self.identity.backend.lookup).hash();
        let access_token = hash(TokenKind::Access);

        let rotates = rotates(grant, application);
        grant.access_tokens.retain(|token| token.is_live(now));
        grant.access_tokens.insert(0, AccessToken { hash: access_token, scopes, expires_at: now + TOKEN_LIFETIME });
        grant.access_tokens.truncate(if rotates { MAX_PUBLIC_ACCESS_TOKENS } else { MAX_ACCESS_TOKENS });

        if rotates || presented.kind == TokenKind::Code {
            grant.refresh_token = grant.scopes.contains(&Scope::OfflineAccess).then(|| hash(TokenKind::Refresh));
        }
        grant.last_exchange = Some(Exchange { presented: presented.hash(), salt, access_token, at: now });
        grant.expires_at = self.identity.backend.time_bounds_at(now).latest + grant.token_lifetime(application);
        grant.awaits_logout |= application.connection.backchannel_logout_uri.is_some();
    }

    /// Returns the tokens of the grant's last exchange, or `None` if they were revoked.
    fn token_response(
        &self,
        keys: &KeyRing,
        application: &OpenIdApplication,
        presented: &Token,
        grant: &Grant,
        user: &User,
        catalog: &Catalog,
    ) -> Result<Option<TokenResponse>> {
        let lookup = &self.identity.backend.lookup;
        let now = self.identity.now();
        let Some(Exchange { salt, .. }) = grant.last_exchange else { return Ok(None) };
        let [access_token, successor] =
            [TokenKind::Access, TokenKind::Refresh].map(|kind| presented.successor(kind, &salt, lookup));
        let Some(stored) = grant.access_tokens.iter().find(|it| it.hash == access_token.hash()) else {
            return Ok(None);
        };
        let access_token = access_token.to_text(lookup);

        let expires_at = stored.expiry_for(user);
        let authentication = &grant.authentication;
        // OpenID Connect Core §2 and §3.1.3.6.
        let mut id_token = json!({
            "iss": self.issuer(),
            "aud": application.id,
            "iat": now.unix_secs(),
            "exp": expires_at.unix_secs(),
            "auth_time": authentication.at.unix_secs(),
            "acr": acr(authentication.reported_level),
            "amr": authentication.methods,
            "sid": grant.sid(),
            "at_hash": BASE64URL_NOPAD.encode(&Hash::of(access_token.expose()).as_bytes()[..16]),
        });

        let nonce = grant.nonce.clone().map(|nonce| ("nonce".to_owned(), Value::from(nonce)));
        let about = claims::about(presented.user, user, catalog, &application.id, &stored.scopes)?;
        for (name, value) in about.into_iter().chain(nonce) {
            id_token[name] = value;
        }

        Ok(Some(TokenResponse {
            access_token,
            token_type: "Bearer",
            expires_in: now.secs_until(expires_at),
            refresh_token: grant
                .refresh_token
                .map(|hash| if hash == presented.hash() { presented } else { &successor }.to_text(lookup)),
            id_token: keys.sign(JwtType::IdToken, application.connection.algorithm, &id_token, now)?,
            scope: stored.scope(),
        }))
    }

    /// Returns the current claims about the account of an access token (OpenID Connect Core §5.3).
    ///
    /// # Errors
    /// Fails if the token is invalid, expired or revoked, or the application no longer admits the account.
    pub async fn userinfo(&self, access_token: &str) -> Result<Claims> {
        let token = self.find_active_token(access_token).await?;
        let token = token.ok_or_else(|| InvalidToken.because("the access token is invalid, expired or revoked"))?;

        self.monitor.note_request(&token.grant.client_id);
        Ok(token.claims)
    }

    /// Tells a confidential client whether a token is one of its own access tokens and is currently valid, and if so,
    /// whose it is (RFC 7662 §2.2). Any other token is reported as inactive, because servers such as Dovecot check
    /// neither the audience nor the type of a token.
    ///
    /// # Errors
    /// Fails if the client is public or not authenticated, or `token` is missing.
    pub async fn introspect(&self, client: ClientCredentials<'_>) -> Result<Value> {
        let application = self.authenticate_client(client).await?;
        let text = if application.connection.is_public() {
            Err(InvalidClient.because("a public client cannot introspect tokens"))
        } else {
            client.form.required("token")
        };
        let text = self.record_if_refused(&application, client.network, text.map_err(Into::into)).await?;

        let inactive = || Ok(json!({ "active": false }));
        let Some(token) = self.find_active_token(text).await? else {
            return inactive();
        };
        let owner = token.grant.client_id.as_str();
        if owner != application.id {
            // Record the reason for admins. The client learns only that the token is inactive.
            let refusal = InvalidToken.because("the access token belongs to another application");
            refusal.with_value(owner).record(&self.monitor, &application.id, client.network).await;
            return inactive();
        }

        Ok(token.into_introspection(self.issuer()))
    }

    /// Looks up a valid access token. Returns `None` if the token is invalid, expired or revoked, or its application no
    /// longer admits the account.
    async fn find_active_token(&self, text: &str) -> Result<Option<ActiveToken>> {
        let Some(token) = Token::parse(TokenKind::Access, text, &self.identity.backend.lookup) else { return Ok(None) };
        let Some(LoadedGrant { user, grant, .. }) = self.grants.load(token.user, token.grant).await? else {
            return Ok(None);
        };

        let now = self.identity.now();
        let hash = token.hash();
        let Some(mut stored) = grant.access_tokens.iter().find(|it| it.hash == hash && it.is_live(now)).cloned() else {
            return Ok(None);
        };

        let catalog = self.registry.current().await?;
        if !grant.is_valid(token.user, &user, &catalog, &self.identity.backend.settings, now)? {
            return Ok(None);
        }

        let Some(application) = catalog.client(&grant.client_id)? else { return Ok(None) };
        stored.scopes.retain(|scope| grant.may_have(*scope, &application));
        let claims = claims::about(token.user, &user, &catalog, &grant.client_id, &stored.scopes)?;
        let expires_at = stored.expiry_for(&user);
        Ok(Some(ActiveToken { grant, stored, expires_at, claims }))
    }

    /// Revokes an access token, or a refresh token with all tokens of its grant. A token that is invalid or belongs to
    /// another client is ignored (RFC 7009 §2.2).
    ///
    /// # Errors
    /// Fails if the client is not authenticated, or `token` is missing.
    pub async fn revoke(&self, client: ClientCredentials<'_>) -> Result<()> {
        let application = self.authenticate_client(client).await?;
        let text = client.form.required("token")?;
        let parse = |kind| Token::parse(kind, text, &self.identity.backend.lookup);
        let Some(token) = parse(TokenKind::Refresh).or_else(|| parse(TokenKind::Access)) else { return Ok(()) };
        let revoked = self.grants.update(token.user, token.grant, |grant| {
            if grant.client_id == application.id {
                match token.kind {
                    TokenKind::Refresh => grant.revoke_tokens(),
                    _ => grant.access_tokens.retain(|stored| stored.hash != token.hash()),
                }
            }
        });
        Ok(revoked.await?)
    }

    /// Accepts the client id and secret in the header, in the form, or in both if they agree (RFC 6749 §2.3.1).
    async fn authenticate_client(&self, client: ClientCredentials<'_>) -> Result<Arc<OpenIdApplication>> {
        let form_id = client.form.optional("client_id")?;
        let form_secret = client.form.optional("client_secret")?;
        let basic_id = client.basic.map(|(id, _)| form_decode(id));
        let id = match (basic_id.as_ref().map(|id| id.expose().as_str()), form_id) {
            (Some(basic), Some(form)) if basic != form => {
                return Err(InvalidRequest.because("client_id differs from the Authorization header").into());
            }
            (basic, form) => basic.or(form).unwrap_or_default(),
        };

        let application = self.registry.find_client(id).await?;
        let application = application.ok_or_else(|| InvalidClient.because("client_id is missing or not registered"))?;
        self.monitor.note_request(&application.id);

        // Accept the secret in the header both with and without form encoding, because not every client encodes it.
        let basic_secret = client.basic.map(|(_, secret)| secret).filter(|secret| !secret.is_empty());
        let is_basic_right = |secret| {
            application.connection.has_secret(secret) || application.connection.has_secret(form_decode(secret).expose())
        };
        let has_secret = basic_secret.is_some() || form_secret.is_some();
        let are_right = basic_secret.is_none_or(is_basic_right)
            && form_secret.is_none_or(|secret| application.connection.has_secret(secret));

        let result = match (application.connection.is_public(), has_secret) {
            (true, true) => Err("a public client has no secret"),
            (false, false) => Err("the client secret is missing"),
            (false, true) if !are_right => Err("the client secret is wrong"),
            _ => Ok(()),
        };
        let result = result.map_err(|description| InvalidClient.because(description).into());
        self.record_if_refused(&application, client.network, result).await?;

        if let Some(secret) = basic_secret.or(form_secret) {
            self.registry.note_secret_use(&application.id, secret.as_bytes()).await;
        }
        Ok(application)
    }
}

fn form_decode(text: &str) -> Secret<String> {
    Secret::new(percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned())
}
