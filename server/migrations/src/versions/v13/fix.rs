//! The changes that [`forms`](super::forms) can describe.

use anyhow::Result;
use rmpv::Value;

use crate::value::{Fields as _, object};

/// Each entry has the path of some structs, the name of a field in them, and what happens to that field. A path is a
/// list of field and variant names with dots between them, in which `*` stands for every item of a list or a map. A
/// path that leads nowhere changes nothing.
pub type Fixes = &'static [(&'static str, &'static str, Fix)];

#[derive(Clone, Copy)]
pub enum Fix {
    /// Gives the field this value, written as JSON, if it is missing or nil.
    Fill(&'static str),
    /// Replaces the first text with the second.
    Replace(&'static str, &'static str),
    /// Makes the field a struct, and moves these neighbouring fields into it.
    Gather(&'static [&'static str]),
    Remove,
}

/// Applies the fixes in their order.
pub fn apply(fixes: Fixes, value: &mut Value) -> Result<()> {
    fixes.iter().try_for_each(|(path, name, fix)| fix.apply_below(value, path, name))
}

impl Fix {
    fn apply_below(self, value: &mut Value, path: &str, name: &str) -> Result<()> {
        let (first, rest) = path.split_once('.').unwrap_or((path, ""));
        let descend = |child: &mut Value| self.apply_below(child, rest, name);
        match (first, value) {
            ("", parent) => self.apply_to(parent, name),
            ("*", Value::Array(items)) => items.iter_mut().try_for_each(descend),
            ("*", Value::Map(entries)) => entries.iter_mut().map(|(_, item)| item).try_for_each(descend),
            (field, parent) => parent.field(field).map_or(Ok(()), descend),
        }
    }

    fn apply_to(self, parent: &mut Value, name: &str) -> Result<()> {
        match self {
            Self::Fill(json) if parent[name].is_nil() => parent.set(name, serde_json::from_str::<Value>(json)?),
            Self::Replace(old, new) if parent[name].as_str() == Some(old) => parent.set(name, new),
            Self::Gather(names) if parent[name].is_nil() => {
                let fields = names.iter().map(|name| (*name, parent.take(name)));
                let gathered = object(fields.filter(|(_, value)| !value.is_nil()));
                parent.set(name, gathered);
            }
            Self::Remove => drop(parent.take(name)),
            Self::Fill(_) | Self::Replace(..) | Self::Gather(_) => {}
        }
        Ok(())
    }
}
