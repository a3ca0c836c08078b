//! MessagePack without a schema, for records whose fields were renamed.

use std::fmt;

use serde::de::{MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_bytes::ByteBuf;

/// A MessagePack value of the types that records use.
#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum Value {
    Nil,
    Bool(bool),
    Unsigned(u64),
    Signed(i64),
    Text(String),
    Bytes(ByteBuf),
    List(Vec<Self>),
    Map(Fields),
}

/// The entries of a map, in their order.
pub(super) struct Fields(Vec<(Value, Value)>);

impl Value {
    /// Returns the value of a field, if this is a map that has it.
    pub fn field(&mut self, name: &str) -> Option<&mut Self> {
        self.entry(name).map(|(_, value)| value)
    }

    /// Renames a field, if this is a map that has it.
    pub fn rename(&mut self, old: &str, new: &str) {
        if let Some((name, _)) = self.entry(old) {
            *name = Self::Text(new.to_owned());
        }
    }

    fn entry(&mut self, name: &str) -> Option<&mut (Self, Self)> {
        let Self::Map(Fields(entries)) = self else { return None };
        entries.iter_mut().find(|(key, _)| matches!(key, Self::Text(text) if text == name))
    }
}

impl Serialize for Fields {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, value)| (key, value)))
    }
}

/// Not derived, because an untagged enum would read bytes that happen to be UTF-8 as text.
impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ValueVisitor)
    }
}

struct ValueVisitor;

impl<'de> Visitor<'de> for ValueVisitor {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a MessagePack value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Nil)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(Value::Bool(value))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(Value::Unsigned(value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(Value::Signed(value))
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(Value::Text(value.to_owned()))
    }

    fn visit_bytes<E>(self, value: &[u8]) -> Result<Value, E> {
        Ok(Value::Bytes(ByteBuf::from(value)))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut access: A) -> Result<Value, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = access.next_element()? {
            items.push(item);
        }
        Ok(Value::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Value, A::Error> {
        let mut entries = Vec::new();
        while let Some(entry) = access.next_entry()? {
            entries.push(entry);
        }
        Ok(Value::Map(Fields(entries)))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn renaming_a_field_changes_no_other_byte() {
        let encode = |name: &str| {
            let contents =
                ("old", ByteBuf::from("old"), -1, u64::MAX, None::<bool>, true, BTreeMap::from([("old", 1)]));
            rmp_serde::to_vec_named(&BTreeMap::from([(name, contents)])).expect("MessagePack")
        };
        let mut value: Value = rmp_serde::from_slice(&encode("old")).expect("a value");
        value.rename("old", "new");
        assert_eq!(rmp_serde::to_vec_named(&value).expect("MessagePack"), encode("new"));
    }
}
