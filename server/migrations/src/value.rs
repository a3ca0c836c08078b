//! Reads and changes untyped MessagePack values, in which a struct is a map from field names to values.

use rmpv::Value;

/// Builds a struct.
pub fn object<'a>(fields: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
    Value::Map(fields.into_iter().map(|(name, value)| (name.into(), value)).collect())
}

/// Access to the fields of a struct and the items of a list. A value of another type has none, and stays unchanged.
/// To read a field, use `value["name"]`, which is nil if the field is missing.
pub trait Fields {
    /// Returns a field, unless it is missing or nil.
    fn field(&mut self, name: &str) -> Option<&mut Value>;

    /// Adds or replaces a field.
    fn set(&mut self, name: &str, value: impl Into<Value>);

    /// Adds a field if it is missing.
    fn set_default(&mut self, name: &str, value: impl Into<Value>);

    /// Removes a field, and returns its value, which is nil if it was missing.
    fn take(&mut self, name: &str) -> Value;

    /// Renames a field if it is there.
    fn rename(&mut self, from: &str, to: &str);

    /// Returns the items of the list in a field.
    fn items(&mut self, name: &str) -> &mut [Value];
}

fn entry<'a>(value: &'a mut Value, name: &str) -> Option<&'a mut (Value, Value)> {
    let Value::Map(fields) = value else { return None };
    fields.iter_mut().find(|(key, _)| key.as_str() == Some(name))
}

impl Fields for Value {
    fn field(&mut self, name: &str) -> Option<&mut Value> {
        entry(self, name).map(|(_, value)| value).filter(|value| !value.is_nil())
    }

    fn set(&mut self, name: &str, value: impl Into<Value>) {
        match entry(self, name) {
            Some((_, present)) => *present = value.into(),
            None => self.set_default(name, value),
        }
    }

    fn set_default(&mut self, name: &str, value: impl Into<Value>) {
        if entry(self, name).is_none()
            && let Self::Map(fields) = self
        {
            fields.push((name.into(), value.into()));
        }
    }

    fn take(&mut self, name: &str) -> Value {
        let Self::Map(fields) = self else { return Self::Nil };
        let position = fields.iter().position(|(key, _)| key.as_str() == Some(name));
        position.map_or(Self::Nil, |position| fields.remove(position).1)
    }

    fn rename(&mut self, from: &str, to: &str) {
        if let Some((key, _)) = entry(self, from) {
            *key = to.into();
        }
    }

    fn items(&mut self, name: &str) -> &mut [Value] {
        match self.field(name) {
            Some(Self::Array(items)) => items,
            _ => &mut [],
        }
    }
}
