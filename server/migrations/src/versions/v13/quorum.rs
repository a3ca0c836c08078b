//! Makes the quorum's drills and new shares stay until they are deleted.

use anyhow::Result;
use postern_core::port::{Content, Key, StoredValue};
use rmpv::Value;

use crate::data::Data;
use crate::value::Fields as _;

/// Removes the expiry from drills, and from the sessions that have replaced a set of shares and so hold the new ones.
/// Those sessions forget who asked and why, which was kept only for the audit event.
pub fn keep_drills_and_new_shares(data: &Data<'_>) -> Result<()> {
    for retired in data.select(|key| key.name() == "quorum-retired") {
        let Some(id) = data.read(&retired?) else { continue };
        let key = Key::new(id.as_str().unwrap_or_default(), "quorum");
        let Some(mut session) = data.get(&key)? else { continue };
        session.set("requester", Value::Nil);
        session.set("reason", "");
        data.put(&key, &session, None)?;
    }

    for drill in data.select(|key| key.name() == "quorum-drill") {
        if let StoredValue { key, content: Content::Record(record, Some(_)) } = drill? {
            data.insert(&key, &Content::Record(record, None))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::{expiry, with_empty_data};
    use crate::value::object;

    #[test]
    fn drills_and_new_shares_stay_even_if_they_have_just_expired() {
        with_empty_data(|data| {
            let session =
                |requester: Value, reason: &str| object([("requester", requester), ("reason", reason.into())]);
            let stored = session("ada@example.org".into(), "Ben leaves");
            let keys = [("request", "quorum-drill"), ("replacement", "quorum"), ("request", "quorum")];
            let keys = keys.map(|(slot, name)| Key::new(slot, name));
            for key in &keys {
                data.put(key, &stored, Some(data.now())).expect("a database");
            }
            data.put(&Key::new("set", "quorum-retired"), &"replacement".into(), None).expect("a database");

            keep_drills_and_new_shares(data).expect("a database");

            let kept = keys.map(|key| data.stored(&key).expect("a database").expect("a record"));
            assert_eq!(kept.each_ref().map(|value| expiry(&value.content)), [None, None, Some(data.now())]);
            let contents = kept.map(|value| data.read(&value).expect("a readable record"));
            assert_eq!(contents, [stored.clone(), session(Value::Nil, ""), stored]);
        });
    }
}
