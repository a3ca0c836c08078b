//! The user record. Factors and sessions share one record, so that a single compare-and-set can both consume a code and
//! mark the session as verified.

use serde::{Deserialize, Serialize};

use super::{
    Account, ActionCounts, AdminToken, ApiKeyId, BrowserName, DeviceHandle, FactorId, FactorKind, FactorLevel,
    FactorRecord, HashedSessionId, Issuer, OpenedApplications, PendingInvitation, Role, RoleGrant, Session,
    SessionContext, SessionHandle, SessionKind, SubjectId, Timestamp,
};

/// A successful factor verification in a session. Used to compute access levels and step-up requirements.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof {
    /// The id of the verified factor.
    pub factor: FactorId,
    /// The factor's assurance level.
    #[serde(rename = "strength")]
    pub level: FactorLevel,
    /// The verification time.
    pub at: Timestamp,
    /// Whether this was a passkey-only sign-in, where user verification (PIN or biometrics) is the second factor.
    pub is_passkey_sign_in: bool,
    /// How many times the session has [signed out newer devices](crate::assurance::count_sign_out) on the strength of
    /// this verification. The number is limited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sign_outs: Option<u8>,
    /// Whether the ordinary timeouts have passed since, in a session that [stays signed in](Stay).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_remembered: bool,
    /// For a passkey in a session that stays signed in, when the [ordinary period](crate::assurance::new_proof) began
    /// within which it counts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub period_start: Option<Timestamp>,
}

impl Proof {
    /// Creates a verification record with `is_passkey_sign_in` unset.
    pub const fn new(factor: FactorId, level: FactorLevel, at: Timestamp) -> Self {
        Self { factor, level, at, is_passkey_sign_in: false, sign_outs: None, is_remembered: false, period_start: None }
    }

    /// Returns the level that the verification counts for now. A remembered passkey counts as a code.
    pub fn current_level(&self) -> FactorLevel {
        if self.is_remembered { self.level.min(FactorLevel::Code) } else { self.level }
    }
}

/// A session's entry in the user record. It never contains the cookie's session id.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SessionEntry {
    /// Identifies the session.
    pub handle: SessionHandle,
    /// The latest verification of each factor in this session.
    pub proofs: Vec<Proof>,
    /// Sign-in details. `None` for anonymous sessions.
    pub origin: Option<SessionOrigin>,
}

impl SessionEntry {
    /// Returns the session's [`SessionOrigin::recovery_issuer`].
    pub fn recovery_issuer(&self) -> Option<Issuer> {
        self.origin.as_ref()?.recovery_issuer.as_deref().copied()
    }

    /// Returns whether the session is signed in on this device.
    pub fn is_on(&self, device: DeviceHandle) -> bool {
        self.origin.as_ref().is_some_and(|origin| origin.device == device)
    }
}

/// Sign-in and last-use details, shown in the account's list of devices.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionOrigin {
    /// When the sign-in took place.
    pub at: Timestamp,
    /// When the session was last used, to the minute.
    pub seen_at: Timestamp,
    /// The browser and operating system.
    pub browser: BrowserName,
    /// The network from which the session was last used.
    pub network: String,
    /// Set if the owner chose to stay signed in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stay: Option<Stay>,
    /// Whether the sign-in redeemed a recovery link.
    pub is_recovery: bool,
    /// Who issued the recovery link that the sign-in redeemed. This is kept until the session adds a second factor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recovery_issuer: Option<Box<Issuer>>,
    /// The applications that the session has opened.
    pub opened: OpenedApplications,
    /// The browser that the session is signed in on. The session's OpenID Connect grants belong to this device.
    pub device: DeviceHandle,
    /// A counter that is incremented whenever the session gains privileges. Each session id is issued for one
    /// generation, and ids of earlier generations are invalid.
    ///
    /// The session gets a new id just after it gains privileges. The counter ensures that a stolen copy of the old
    /// cookie cannot use the new privileges in the moment before that.
    pub generation: u32,
    /// The hashed session id of the current generation. Forward auth never sees the session cookie, and uses this to
    /// extend the lifetime of the session's record.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<HashedSessionId>,
    /// The generation at sign-in, or at the last time that this session ended all other sessions. Gate cookies from
    /// earlier generations are invalid.
    pub first_generation: u32,
    /// How often the session has verified factors within the current hour, for rate limiting. All other actions are
    /// counted for the account as a whole.
    #[serde(default, skip_serializing_if = "ActionCounts::is_empty")]
    pub actions: ActionCounts,
}

impl SessionOrigin {
    /// Returns [when an ordinary timeout last passed](Stay::lapsed_at), if the session has outlived one.
    pub fn lapsed_at(&self) -> Option<Timestamp> {
        self.stay?.lapsed_at
    }
}

/// What a session keeps if its owner chose "Stay signed in". It outlives the ordinary timeouts, which only
/// [weaken it](crate::rules::SessionTimeouts::remember).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stay {
    /// When the session ends. Nothing extends this.
    pub until: Timestamp,
    /// When an ordinary timeout last passed. Gate cookies from before then have lapsed.
    pub lapsed_at: Option<Timestamp>,
}

/// The user record of an anonymous visitor, an account or an MFA API user.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct User {
    /// The non-suspended factors, oldest first.
    pub factors: Vec<FactorRecord>,
    /// The user's sessions. Always empty for MFA API users.
    pub sessions: Vec<SessionEntry>,
    /// Account data, if the user has an account.
    pub account: Option<Account>,
    /// Set if the user belongs to an API key.
    pub subject: Option<Box<Subject>>,
    /// The [generation](Session::generation) of the session id that a visitor got after verifying an email address.
    /// Older session ids may not use that address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address_generation: Option<u32>,
}

/// Data specific to an API key's user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)] // Leaves a record in another form to `old_api_users`.
pub struct Subject {
    /// The user id exposed to the service.
    pub id: SubjectId,
    /// Set while an API key rotation is migrating this record.
    pub transfer: Option<TransferState>,
    /// The API keys that the user belonged to before rotations moved it, each with the time of the move, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former_keys: Vec<(ApiKeyId, Timestamp)>,
}

impl Subject {
    /// Returns whether a rotation has moved the user away from this API key.
    pub fn has_left(&self, api_key: ApiKeyId) -> bool {
        self.former_keys.iter().any(|(former, _)| *former == api_key)
    }
}

/// A user record's migration state during API key rotation. Ensures that at least one copy exists and only one is
/// writable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferState {
    /// The record is read-only and about to be copied to the new API key.
    Leaving,
    /// A tombstone for a user deleted during the rotation, so that an in-flight copy cannot restore the user.
    Removed,
}

impl User {
    /// The size limit of a stored visitor or account. It has room for 20 passkeys of 3 KiB, 20 removed passkeys of 1
    /// KiB, 50 sessions with a proof of each factor, 20 devices, 20 app passwords of 7 KiB, and 49 failures over RADIUS
    /// at each of 1,000 applications.
    pub const MAX_BYTES: usize = 860 * 1024;

    /// Creates an MFA API user with no factors.
    pub fn new_subject(id: SubjectId) -> Self {
        Self { subject: Some(Box::new(Subject { id, transfer: None, former_keys: Vec::new() })), ..Self::default() }
    }

    /// Returns the migration state if an API key rotation is moving this record.
    pub fn transfer(&self) -> Option<&TransferState> {
        self.subject.as_ref()?.transfer.as_ref()
    }

    /// Returns the [`sign_in_epoch`](Account::sign_in_epoch), or `None` if the user has no account.
    pub fn sign_in_epoch(&self) -> Option<u64> {
        self.account.as_ref().map(|account| account.sign_in_epoch)
    }

    /// Returns whether an admin or the directory has disabled the account.
    pub fn is_disabled(&self) -> bool {
        self.account.as_ref().is_some_and(|account| account.disabled_since().is_some())
    }

    /// Returns the account's [end date](Account::ends_at).
    pub fn ends_at(&self) -> Option<Timestamp> {
        self.account.as_ref()?.ends_at
    }

    /// Returns whether the account's end date has passed.
    pub fn has_ended(&self, now: Timestamp) -> bool {
        now.has_reached(self.ends_at())
    }

    /// Returns whether the account must be refused, because it is disabled or its end date has passed. An end date
    /// takes effect at once, even before the background job has marked the account as disabled.
    pub fn is_disabled_or_ended(&self, now: Timestamp) -> bool {
        self.is_disabled() || self.has_ended(now)
    }

    /// Returns the invitation of an account that has never signed in.
    pub fn invitation(&self) -> Option<&PendingInvitation> {
        self.account.as_ref()?.invitation.as_ref()
    }

    /// Returns the issuers of the invitation or recovery link that the account used to sign in. The result is empty
    /// once the account has added a second factor.
    pub fn enrolment_issuers(&self) -> impl Iterator<Item = Issuer> {
        let invitation = self.account.iter().filter_map(|account| account.accepted_invitation.as_deref().copied());
        invitation
            .flat_map(PendingInvitation::issuers)
            .chain(self.sessions.iter().filter_map(SessionEntry::recovery_issuer))
    }

    /// Returns whether this is an account that has never signed in.
    pub fn is_invited(&self) -> bool {
        self.invitation().is_some()
    }

    /// Returns whether this is an account whose [enrolment window](super::EnrolmentWindow) has closed.
    pub fn is_enrolment_window_closed(&self, now: Timestamp) -> bool {
        self.account.as_ref().is_some_and(|account| !account.enrolment_window.is_open(now))
    }

    /// Returns whether a usable passkey is waiting for approval.
    pub fn has_waiting_passkey(&self) -> bool {
        self.factors.iter().any(|factor| factor.provenance.needs_approval)
    }

    /// Returns whether the account has the role of an administrator, and is enabled.
    pub fn is_administrator(&self) -> bool {
        !self.is_disabled() && self.role().is_some_and(|grant| grant.role == Role::Administrator)
    }

    /// Returns the account's role.
    pub fn role(&self) -> Option<&RoleGrant> {
        self.account.as_ref()?.organisation.role.as_ref()
    }

    /// Returns the account's tokens for the admin API, including expired ones.
    pub fn admin_tokens(&self) -> &[AdminToken] {
        self.role().map_or(&[], |grant| &grant.tokens)
    }

    /// Returns whether the user has shown that they can read the mailbox of their current address. This is `false` for
    /// an account that is only invited. It is also `false` if an admin has set the address and no email code has been
    /// verified since.
    pub fn has_proved_address(&self) -> bool {
        !self.is_invited() && self.find_by_kind(&FactorKind::EMAIL).is_some_and(|email| email.last_used_at.is_some())
    }

    /// Corrects the time of the last email code to `now` if it lies in the future, which happens after the clock was
    /// ahead. Returns whether the time was corrected.
    pub fn correct_email_code_time(&mut self, now: Timestamp) -> bool {
        let verified_at = self.find_by_kind_mut(&FactorKind::EMAIL).and_then(|email| email.last_used_at.as_mut());
        let Some(verified_at) = verified_at.filter(|at| at.is_ahead_of(now)) else { return false };

        *verified_at = now;
        true
    }

    /// Returns the factor with this id.
    pub fn factor(&self, id: FactorId) -> Option<&FactorRecord> {
        self.factors.iter().find(|factor| factor.id == id)
    }

    /// Returns the suspended factors.
    pub fn suspended(&self) -> impl Iterator<Item = &FactorRecord> {
        self.account.iter().flat_map(|account| &account.suspended)
    }

    /// Returns all factors, including suspended ones.
    pub fn all_factors(&self) -> impl Iterator<Item = &FactorRecord> {
        self.factors.iter().chain(self.suspended())
    }

    /// Like [`factor`](Self::factor), but also finds suspended factors.
    pub fn any_factor(&self, id: FactorId) -> Option<&FactorRecord> {
        self.all_factors().find(|factor| factor.id == id)
    }

    /// Returns the first factor of `kind`. Intended for kinds limited to one per user.
    pub fn find_by_kind(&self, kind: &FactorKind) -> Option<&FactorRecord> {
        self.factors.iter().find(|factor| factor.kind == *kind)
    }

    /// The mutable form of [`find_by_kind`](Self::find_by_kind).
    pub fn find_by_kind_mut(&mut self, kind: &FactorKind) -> Option<&mut FactorRecord> {
        self.factors.iter_mut().find(|factor| factor.kind == *kind)
    }

    /// Returns whether the session belongs to this user. An account's session is valid only while its handle is in
    /// the account's record; a visitor's session ends when the visitor becomes an account.
    pub fn has_session(&self, session: &Session) -> bool {
        match (session.kind, &self.account) {
            (SessionKind::Visitor, None) => true,
            (SessionKind::Account, Some(_)) => self.session_origin(session.handle).is_some(),
            _ => false,
        }
    }

    /// Returns the session with this handle.
    pub fn session(&self, handle: SessionHandle) -> Option<&SessionEntry> {
        self.sessions.iter().find(|session| session.handle == handle)
    }

    /// Returns the session's sign-in details, or `None` if it is not signed in.
    pub fn session_origin(&self, handle: SessionHandle) -> Option<&SessionOrigin> {
        self.session(handle)?.origin.as_ref()
    }

    /// The mutable form of [`session_origin`](Self::session_origin).
    pub fn session_origin_mut(&mut self, handle: SessionHandle) -> Option<&mut SessionOrigin> {
        self.sessions.iter_mut().find(|session| session.handle == handle)?.origin.as_mut()
    }

    /// Returns a session's [generation](SessionOrigin::generation), or 0 if it is not signed in.
    pub fn generation(&self, handle: SessionHandle) -> u32 {
        self.session_origin(handle).map_or(0, |origin| origin.generation)
    }

    /// Starts a new generation of a signed-in session, which invalidates the session ids that were issued for it so
    /// far.
    pub fn advance_generation(&mut self, handle: SessionHandle) {
        if let Some(origin) = self.session_origin_mut(handle) {
            origin.generation += 1;
        }
    }

    /// Ties a visitor's newly verified address to the session id that is about to be issued, so that the current id
    /// cannot use the address. Returns the generation of the new id.
    pub fn advance_address_generation(&mut self, context: &SessionContext) -> u32 {
        let latest = self.address_generation.unwrap_or_default().max(context.generation());
        *self.address_generation.insert(latest + 1)
    }

    /// Returns whether a visitor's address was verified after the session id in `context` was issued. Such an id must
    /// not use the address, because it may come from a stolen copy of the cookie that has not been replaced yet.
    pub fn is_address_newer_than(&self, context: &SessionContext) -> bool {
        self.account.is_none() && self.address_generation > Some(context.generation())
    }

    /// Saves the new id that the session in `context` is about to get. Does nothing unless the session's generation has
    /// just been advanced.
    pub fn record_next_id(&mut self, context: &SessionContext) {
        if let Some(origin) = self.session_origin_mut(context.session.handle)
            && origin.generation > context.generation()
        {
            origin.id = context.rotation.next_id();
        }
    }

    /// Ends all sessions except `actor`.
    ///
    /// This also starts a new [generation](SessionOrigin::generation) of `actor`. That invalidates any stolen copy of
    /// its cookie, and the gate cookies that were obtained with such a copy. The caller must therefore give `actor` a
    /// new session id.
    pub fn end_other_sessions(&mut self, actor: SessionHandle) {
        self.sessions.retain(|session| session.handle == actor);
        if let Some(origin) = self.session_origin_mut(actor) {
            origin.generation += 1;
            origin.first_generation = origin.generation;
        }
    }

    /// Returns when the session last verified a factor.
    pub fn last_proof_at(&self, handle: SessionHandle) -> Option<Timestamp> {
        self.proofs(handle).iter().map(|proof| proof.at).max()
    }

    /// Returns the session's factor verifications, or an empty slice if the session is unknown.
    pub fn proofs(&self, handle: SessionHandle) -> &[Proof] {
        self.session(handle).map_or(&[], |session| &session.proofs)
    }

    /// Records a factor verification, replacing any earlier one for that factor but preserving `is_passkey_sign_in`.
    pub fn record_proof(&mut self, handle: SessionHandle, mut proof: Proof) {
        let session = match self.sessions.iter().position(|session| session.handle == handle) {
            Some(at) => &mut self.sessions[at],
            None => self.sessions.push_mut(SessionEntry { handle, proofs: Vec::new(), origin: None }),
        };
        proof.is_passkey_sign_in |=
            session.proofs.iter().any(|earlier| earlier.factor == proof.factor && earlier.is_passkey_sign_in);
        session.proofs.retain(|earlier| earlier.factor != proof.factor);
        session.proofs.push(proof);
    }

    /// Copies a hardware token's current state from its factor to the record of its assignment, so that used codes stay
    /// invalid even if the factor is removed. Does nothing for other factors.
    pub fn save_token_state(&mut self, id: FactorId) {
        let mut tokens = self.account.iter_mut().flat_map(|account| &mut account.organisation.hardware_tokens);
        if let Some(token) = tokens.find(|token| token.factor == id)
            && let Some(factor) = self.factors.iter().find(|factor| factor.id == id)
        {
            token.last_state = factor.state.clone();
        }
    }

    /// Returns the applications that a signed-in session has opened.
    pub fn opened_applications(&mut self, handle: SessionHandle) -> Option<&mut OpenedApplications> {
        Some(&mut self.session_origin_mut(handle)?.opened)
    }

    /// Removes a factor and its verifications, and revokes every session that used it, except `actor`.
    pub fn remove(&mut self, id: FactorId, actor: Option<SessionHandle>) {
        self.factors.retain(|factor| factor.id != id);
        let used_factor = |session: &SessionEntry| session.proofs.iter().any(|proof| proof.factor == id);
        self.sessions.retain(|session| Some(session.handle) == actor || !used_factor(session));
        for session in &mut self.sessions {
            session.proofs.retain(|proof| proof.factor != id);
        }
    }

    /// Returns whether a device has been signed out, and its grants are not deleted yet.
    pub fn is_signed_out(&self, device: DeviceHandle) -> bool {
        self.account.as_ref().is_some_and(|account| account.organisation.signed_out_devices.contains(&device))
    }

    /// Ends the sessions and the OpenID Connect grants of a device.
    pub fn sign_out_device(&mut self, device: DeviceHandle) {
        self.sessions.retain(|session| !session.is_on(device));
        if let Some(account) = &mut self.account {
            account.end_grants_of(device);
        }
    }

    /// Signs a device out from elsewhere. It may be in other hands, so its next sign-in counts as that of a new browser.
    pub fn revoke_device(&mut self, device: DeviceHandle) {
        self.sign_out_device(device);
        if let Some(account) = &mut self.account {
            account.forget_browser_of(device);
        }
    }

    /// Adds a session, replacing the one with the same handle.
    pub fn add_session(&mut self, entry: SessionEntry) {
        self.sessions.retain(|session| session.handle != entry.handle);
        self.sessions.push(entry);
    }
}
