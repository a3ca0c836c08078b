//! The claims about a person and their authentication.

use std::collections::BTreeSet;

use postern_applications::{Catalog, CustomClaim, Scope, Scopes};
use postern_core::engine::InternalError;
use postern_core::factor::{email_code, passkey};
use postern_core::model::{FactorId, FactorLevel, Proof, Timestamp, User, UserId};
use postern_core::rules::level::Level;
use postern_identity::accounts::address_of;
use postern_identity::sessions::SessionState;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

const ACR_PREFIX: &str = "urn:postern:level:";

/// The members of an ID token or a userinfo response.
pub type Claims = Map<String, Value>;

/// Returns the `acr` value of a level.
pub fn acr(level: u8) -> String {
    format!("{ACR_PREFIX}{level}")
}

/// Returns the claims about an account that a client gets with these scopes (OpenID Connect Core §5.4).
pub(super) fn about(
    id: UserId,
    user: &User,
    catalog: &Catalog,
    client_id: &str,
    scopes: &Scopes,
) -> Result<Claims, InternalError> {
    let mut claims = Claims::new();
    let mut add = |name: &str, value: Value| claims.insert(name.to_owned(), value);
    add("sub", json!(id));

    let Some(account) = &user.account else { return Ok(claims) };
    if scopes.contains(&Scope::Profile) {
        add("name", json!(account.name()));
        add("preferred_username", json!(account.user_name));
    }

    if scopes.contains(&Scope::Email)
        && let Some(address) = address_of(user)?
    {
        add("email", json!(address.normalized()));
        // An address that an admin has set is unverified until its first email code.
        let is_verified = user.find_by_kind(&email_code::KIND).is_some_and(|email| email.last_used_at.is_some());
        add("email_verified", json!(is_verified));
    }

    let Some(application) = catalog.find(client_id) else { return Ok(claims) };
    let groups = catalog.groups().names(&account.organisation.groups);
    let custom = CustomClaim::for_member(&application.claims, &groups);

    // If the application has an explicit list of groups, send them even without the `groups` scope. Otherwise a former
    // administrator of the application could remove that scope from the request, and the application would never learn
    // that they have lost the role. Custom claims need no scope for the same reason.
    if scopes.contains(&Scope::Groups) || !application.sent_groups.is_all() {
        add("groups", json!(application.sent_names(groups)));
    }
    claims.extend(custom);
    Ok(claims)
}

/// How a session was authenticated when an application was granted access. A refresh does not change it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Authentication {
    /// The level of the session. For a native program, it is limited to the level of a recently verified factor.
    pub level: Level,
    /// The level that `acr` names, which the session meets.
    pub reported_level: u8,
    /// `auth_time`: when a factor that supports the reported level was last verified.
    pub at: Timestamp,
    /// `amr` (RFC 8176 §2).
    pub methods: BTreeSet<String>,
    /// The factors that the session has verified, including those verified after the grant was issued. Removing any of
    /// them ends the grant.
    pub factors: Vec<FactorId>,
}

impl Authentication {
    /// Returns whether a second factor was verified, and counted.
    pub fn has_second_factor(&self) -> bool {
        self.level.number() >= 2 && self.methods.contains("mfa")
    }

    /// Describes how the session was authenticated. `required_level` is the level that the session was checked for,
    /// which is at least `reported_level`.
    pub fn new(state: &SessionState, reported_level: u8, required_level: u8) -> Result<Self, InternalError> {
        let user = state.user();
        let mut methods = Vec::new();
        let proofs = user.proofs(state.session.handle);

        for proof in proofs {
            let key = user.factor(proof.factor).filter(|factor| factor.kind == passkey::KIND);
            match key.map(|key| passkey::State::read(&key.state)).transpose()? {
                // Report no method for a passkey that is not approved. A phisher could have added it, so applications
                // must not treat it as a phishing-resistant key.
                Some(_) if proof.level < FactorLevel::Passkey => {}
                Some(key) => methods.push(if key.backup_eligible { "swk" } else { "hwk" }),
                None => methods.push("otp"),
            }
        }

        let has_email = proofs.iter().any(|proof| proof.level == FactorLevel::Mail);
        if proofs.iter().any(|proof| proof.is_passkey_sign_in || (has_email && proof.level > FactorLevel::Mail)) {
            methods.push("mfa");
        }

        let factor_level = FactorLevel::from_number(required_level);
        let latest = proofs.iter().max_by_key(|proof: &&Proof| (proof.level >= factor_level, proof.at));
        Ok(Self {
            level: state.level,
            reported_level,
            at: latest.map_or(state.session.started_at, |proof| proof.at),
            methods: methods.into_iter().map(str::to_owned).collect(),
            factors: proofs.iter().map(|proof| proof.factor).collect(),
        })
    }
}
