//! Reads the MFA API's user records from before Postern 0.1.0. They are encrypted with an API secret, so no upgrade can
//! rewrite them. A record gets today's form when it is next written.
//!
//! Their factors lack today's `provenance`, and their subject may have `moved` in place of `transfer`. Records of every
//! release decode as a [`User`], and never get here.

use serde::Deserialize;

use super::{
    FactorId, FactorKind, FactorRecord, FactorState, Subject, SubjectId, Timestamp, TransferState, User, secret,
};

#[derive(Deserialize)]
struct OldUser {
    factors: Vec<OldFactor>,
    subject: OldSubject,
}

#[derive(Deserialize)]
struct OldFactor {
    id: FactorId,
    kind: FactorKind,
    name: String,
    added_at: Timestamp,
    confirmed_at: Option<Timestamp>,
    last_used_at: Option<Timestamp>,
    #[serde(with = "secret::bytes")]
    state: FactorState,
}

/// Unknown fields are refused, so that a damaged record in today's form cannot lose them here.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OldSubject {
    id: SubjectId,
    #[serde(alias = "transfer")]
    moved: Option<Moved>,
}

#[derive(Deserialize)]
enum Moved {
    #[serde(alias = "Leaving")]
    Away,
    /// A rotation has finished moving the user here.
    From {},
    Removed,
}

/// Decodes a decrypted record. Returns `None` unless it has the old form.
pub fn decode(plaintext: &[u8]) -> Option<User> {
    let OldUser { factors, subject } = rmp_serde::from_slice(plaintext).ok()?;
    let factors = factors.into_iter().map(|old| FactorRecord {
        confirmed_at: old.confirmed_at,
        last_used_at: old.last_used_at,
        ..FactorRecord::confirmed(old.id, old.kind, old.name, old.state, old.added_at)
    });
    let transfer = match subject.moved {
        Some(Moved::Away) => Some(TransferState::Leaving),
        Some(Moved::Removed) => Some(TransferState::Removed),
        Some(Moved::From {}) | None => None,
    };

    let subject = Subject { id: subject.id, transfer, former_keys: Vec::new() };
    Some(User { factors: factors.collect(), subject: Some(Box::new(subject)), ..User::default() })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn encode(factors: &[Value], field: &str, moved: &Value) -> Vec<u8> {
        let subject = json!({ "id": "ec7c2e16-5028-432f-8af2-a79a64cf3bc1", field: moved });
        let user = json!({ "factors": factors, "sessions": [], "account": null, "subject": subject });
        rmp_serde::to_vec_named(&user).expect("MessagePack")
    }

    #[test]
    fn factor_without_provenance_is_read() {
        let factor = json!({
            "id": FactorId::from([1; 16]), "kind": "totp", "name": "", "added_at": 1, "confirmed_at": 2,
            "last_used_at": 3, "state": [7],
        });

        let user = decode(&encode(&[factor], "moved", &Value::Null)).expect("an old record");

        let factor = &user.factors[0];
        let times = [Some(factor.added_at), factor.confirmed_at, factor.last_used_at];
        assert_eq!(times, [1, 2, 3].map(|millis| Some(Timestamp::from_millis(millis))));
        assert_eq!(factor.state.expose(), &[7]);
    }

    #[test]
    fn state_of_a_rotation_is_kept() {
        for (moved, transfer) in [
            (json!("Away"), Some(TransferState::Leaving)),
            (json!("Removed"), Some(TransferState::Removed)),
            (json!({ "From": { "slot": "a", "name": "b" } }), None),
        ] {
            let stored = encode(&[], "moved", &moved);

            assert!(rmp_serde::from_slice::<User>(&stored).is_err(), "{moved}");
            assert_eq!(decode(&stored).and_then(|user| user.subject).expect("a subject").transfer, transfer);
        }
    }

    #[test]
    fn damaged_record_in_the_current_form_is_refused() {
        assert!(decode(&encode(&[], "transfer", &json!("Unknown"))).is_none());
    }
}
