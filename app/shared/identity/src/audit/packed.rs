//! The stored form of an event: positional MessagePack with binary ids.
//!
//! Events are hashed, so no upgrade can rewrite them, and this module reads every form that was ever stored. Events
//! from before 0.2.0 have no `application_id`, and those from before 0.3.0 have no `values`. Before 0.3.0, the chain of
//! `Class::Changes` also took the events of `Class::SelfService`.

use data_encoding::HEXLOWER;
use postern_core::engine::InternalError;
use postern_core::model::{EmailAddress, FactorKind, Timestamp};
use serde::{Deserialize, Serialize};
use serde_bytes::{ByteArray, ByteBuf};

use super::event::{Action, Actor, ActorKind, ActorToken, AuditEvent, AuditSubject};
use super::value::AuditValue;

/// An encoded event. The exact bytes that were hashed are stored and never encoded again, so hashes stay valid when the
/// format gains fields.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub(super) struct PackedEvent(ByteBuf);

/// The fields of a stored event. They are encoded by position, so their order must not change. Add a new field at the
/// end, with `#[serde(default)]`.
#[derive(Serialize, Deserialize)]
struct Fields {
    id: ByteArray<16>,
    /// The event's time minus the time in its id, in milliseconds. This is nearly always 0.
    time_offset: i64,
    action: Action,
    actor_kind: ActorKind,
    actor_id: Option<ByteArray<16>>,
    actor_name: Option<String>,
    actor_token: Option<(ByteArray<16>, String)>,
    /// Whether the event is about its own actor. `subject` is then left empty to save space.
    is_about_actor: bool,
    subject: Option<(ByteArray<16>, String)>,
    application: Option<String>,
    factor: Option<FactorKind>,
    level: Option<u8>,
    network: Option<String>,
    request_id: Option<ByteArray<8>>,
    address: Option<EmailAddress>,
    detail: Option<String>,
    count: u32,
    #[serde(default)]
    application_id: Option<ApplicationId>,
    #[serde(default)]
    values: Vec<AuditValue>,
}

/// The id of an application. Ids that Postern generates are hexadecimal, and are stored as bytes to halve their size.
#[derive(Serialize, Deserialize)]
enum ApplicationId {
    #[serde(rename = "b")]
    Bytes(ByteArray<16>),
    #[serde(rename = "t")]
    Text(String),
}

impl From<String> for ApplicationId {
    fn from(id: String) -> Self {
        decode_hex(&id).map_or(Self::Text(id), Self::Bytes)
    }
}

impl From<ApplicationId> for String {
    fn from(id: ApplicationId) -> Self {
        match id {
            ApplicationId::Bytes(bytes) => HEXLOWER.encode(&bytes.into_array()),
            ApplicationId::Text(text) => text,
        }
    }
}

impl PackedEvent {
    /// Encodes an event. Fails if the event's id or request id is malformed.
    pub fn new(event: AuditEvent) -> Result<Self, InternalError> {
        let actor = event.actor;
        let id = decode_hex(&event.id)?;
        let is_actor =
            |subject: &AuditSubject| actor.id == Some(subject.id) && actor.name.as_ref() == Some(&subject.user_name);
        let is_about_actor = event.subject.as_ref().is_some_and(is_actor);
        let subject = event.subject.filter(|_| !is_about_actor);

        let fields = Fields {
            id,
            time_offset: event.at.as_millis().wrapping_sub(millis_of(id)),
            action: event.action,
            actor_kind: actor.kind,
            actor_id: actor.id.map(|id| ByteArray::new(*id.as_bytes())),
            actor_name: actor.name,
            actor_token: actor.token.map(|token| (ByteArray::new(*token.id.as_bytes()), token.name)),
            is_about_actor,
            subject: subject.map(|subject| (ByteArray::new(*subject.id.as_bytes()), subject.user_name)),
            application: event.application,
            factor: event.factor,
            level: event.level,
            network: event.network,
            request_id: event.request_id.as_deref().map(decode_hex).transpose()?,
            address: event.address,
            detail: event.detail,
            count: event.count,
            application_id: event.application_id.map(ApplicationId::from),
            values: event.values,
        };
        rmp_serde::to_vec(&fields).map(|bytes| Self(bytes.into())).map_err(|_| unsupported_format())
    }

    /// Decodes the event. Returns `None` if it is damaged or its format is unknown.
    pub fn unpack(&self) -> Option<AuditEvent> {
        let fields: Fields = rmp_serde::from_slice(self.as_bytes()).ok()?;
        let actor = Actor {
            kind: fields.actor_kind,
            id: fields.actor_id.map(|id| id.into_array().into()),
            name: fields.actor_name,
            token: fields.actor_token.map(|(id, name)| ActorToken { id: id.into_array().into(), name }),
        };
        let subject = if fields.is_about_actor {
            actor.id.zip(actor.name.clone()).map(|(id, user_name)| AuditSubject { id, user_name })
        } else {
            fields.subject.map(|(id, user_name)| AuditSubject { id: id.into_array().into(), user_name })
        };

        Some(AuditEvent {
            id: HEXLOWER.encode(&fields.id.into_array()),
            at: Timestamp::from_millis(millis_of(fields.id).wrapping_add(fields.time_offset)),
            action: fields.action,
            actor,
            subject,
            application: fields.application,
            application_id: fields.application_id.map(String::from),
            factor: fields.factor,
            level: fields.level,
            network: fields.network,
            request_id: fields.request_id.map(|id| HEXLOWER.encode(&id.into_array())),
            address: fields.address,
            detail: fields.detail,
            count: fields.count,
            values: fields.values,
        })
    }

    /// Returns the MessagePack encoding.
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }
}

/// Returns the time at the start of an id, in milliseconds since the Unix epoch.
fn millis_of(id: ByteArray<16>) -> i64 {
    id.into_array().into_iter().take(6).fold(0, |millis, byte| (millis << 8) | i64::from(byte))
}

fn decode_hex<const N: usize>(text: &str) -> Result<ByteArray<N>, InternalError> {
    let bytes = HEXLOWER.decode(text.as_bytes()).map_err(|_| unsupported_format())?;
    <[u8; N]>::try_from(bytes).map(ByteArray::new).map_err(|_| unsupported_format())
}

fn unsupported_format() -> InternalError {
    InternalError::Unreadable { name: "audit event".to_owned(), reason: "unsupported event format".to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_field_survives_packing() {
        let bare = AuditEvent::sample(Action::SignInFailed, 1);
        let full = AuditEvent {
            at: Timestamp::from_millis(-5),
            actor: Actor {
                kind: ActorKind::AdminToken,
                id: Some([1; 16].into()),
                name: Some("ada".to_owned()),
                token: Some(ActorToken { id: [2; 16].into(), name: "Reports".to_owned() }),
            },
            subject: Some(AuditSubject { id: [3; 16].into(), user_name: "bob".to_owned() }),
            application: Some("wiki".to_owned()),
            application_id: Some("3f".repeat(16)),
            factor: Some(FactorKind::new("totp")),
            level: Some(2),
            network: Some("192.0.2.7".to_owned()),
            request_id: Some("00000000000000ff".to_owned()),
            address: Some("Bob@example.org".parse().expect("an address")),
            detail: Some("staff".to_owned()),
            count: 7,
            values: vec![AuditValue::change("level", Some("2"), Some("3"))],
            ..bare.clone()
        };
        let subject = Some(AuditSubject { id: [1; 16].into(), user_name: "ada".to_owned() });
        let about_actor = AuditEvent { subject, ..full.clone() };
        let declared = AuditEvent { application_id: Some("3F".repeat(16)), ..full.clone() };

        for event in [bare, full, about_actor, declared] {
            assert_eq!(PackedEvent::new(event.clone()).expect("a valid event").unpack(), Some(event));
        }
    }

    #[test]
    fn event_without_the_newest_fields_is_read() {
        let event = AuditEvent::sample(Action::SignedIn, 1);
        let packed = PackedEvent::new(event.clone()).expect("a valid event");

        // The array's length is its third byte, and each of its last two fields takes one byte when it is empty.
        for missing in [1, 2] {
            let mut bytes = packed.as_bytes().to_vec();
            bytes[2] -= missing;
            bytes.truncate(bytes.len() - usize::from(missing));

            assert_eq!(PackedEvent(bytes.into()).unpack().as_ref(), Some(&event));
        }
    }
}
