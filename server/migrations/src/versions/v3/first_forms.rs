//! The records of store version 1 that version 3 converted only when they were first used.

use anyhow::Result;
use data_encoding::BASE64URL_NOPAD;
use postern_core::port::{Content, Key, StoredValue};
use rmpv::Value;

use crate::data::Data;
use crate::value::object;

/// The slot that held all vaults. Each had an index, `vault/{slot}`, and a record for each entry below it.
const VAULTS: &str = "vaults";

/// The most bytes of entries that a page of a vault holds.
const PAGE_BYTES: usize = 64 << 10;

pub fn migrate(data: &Data<'_>) -> Result<()> {
    move_vaults(data)?;
    split_usage(data)
}

/// Gives each vault a slot of its own.
fn move_vaults(data: &Data<'_>) -> Result<()> {
    for stored in data.select(|key| vault_slot(key).is_some()) {
        let stored = stored?;
        let (Some(slot), Some(Value::Array(index))) = (vault_slot(&stored.key), data.read(&stored)) else { continue };

        let mut entries = Vec::new();
        let mut usage = 0;
        for item in &index {
            let hash = BASE64URL_NOPAD.encode(item[0].as_slice().unwrap_or_default());
            let key = Key::new(VAULTS, format_args!("vault/{slot}/{hash}"));
            if let Some(entry) = data.get(&key)? {
                entries.push(entry);
                usage += item[1].as_u64().unwrap_or_default();
                data.remove(&key)?;
            }
        }
        data.remove(&stored.key)?;

        // Version 3 may have been interrupted after it wrote the new vault, which its owner may have changed since.
        if !entries.is_empty() && data.stored(&Key::new(slot, "vault"))?.is_none() {
            put_vault(data, slot, entries, usage)?;
        }
    }
    Ok(())
}

/// Returns the new slot of a vault, if `key` is that of its index.
fn vault_slot(key: &Key) -> Option<&str> {
    key.name().strip_prefix("vault/").filter(|slot| key.slot() == VAULTS && !slot.contains('/'))
}

fn put_vault(data: &Data<'_>, slot: &str, entries: Vec<Value>, usage: u64) -> Result<()> {
    let mut pages = split_into_pages(entries);
    let inline = if pages.len() == 1 { pages.remove(0) } else { Vec::new() };
    let mut numbers = Vec::new();
    for (number, page) in (0_u64..).zip(pages) {
        data.put(&Key::new(slot, format_args!("vault/{number:016x}")), &Value::Array(page), None)?;
        numbers.push(number.into());
    }
    let vault = object([
        ("opened_at", data.now().as_millis().into()),
        ("weight", usage.into()),
        ("entries", Value::Array(inline)),
        ("pages", Value::Array(numbers)),
    ]);
    data.put(&Key::new(slot, "vault"), &vault, None)
}

fn split_into_pages(entries: Vec<Value>) -> Vec<Vec<Value>> {
    const ENCODING_OVERHEAD: usize = 32;

    let mut pages: Vec<Vec<Value>> = Vec::new();
    let mut room = 0;
    for entry in entries {
        let length = |field: &str| entry[field].as_str().map_or(0, str::len);
        let bytes = ENCODING_OVERHEAD + length("enc_secret") + length("name");
        match pages.last_mut() {
            Some(page) if bytes <= room => page.push(entry),
            _ => {
                pages.push(vec![entry]);
                room = PAGE_BYTES;
            }
        }
        room = room.saturating_sub(bytes);
    }
    pages
}

/// Turns the record with an API key's usage into three counters, to which version 3 may have added already.
fn split_usage(data: &Data<'_>) -> Result<()> {
    let counted = data.table();
    for stored in data.select(|key| key.name().starts_with("usage/")) {
        if let StoredValue { key, content: Content::Sum(count) } = stored? {
            counted.insert(&key.to_string(), &count)?;
        }
    }
    for stored in data.select(|key| key.name() == "usage") {
        let stored = stored?;
        let Some(usage) = data.read(&stored) else { continue };
        for counter in ["totp", "keys", "failures"] {
            let key = Key::new(stored.key.slot(), format_args!("usage/{counter}"));
            let count: u64 = counted.get(&key.to_string())?.unwrap_or_default();
            data.insert(&key, &Content::Sum(count + usage[counter].as_u64().unwrap_or_default()))?;
        }
        data.remove(&stored.key)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::with_empty_data;

    /// Writes a vault in the first layout, and returns its entries.
    fn put_old_vault(data: &Data<'_>, count: u8) -> Vec<Value> {
        let entry = |number: u8| object([("enc_secret", format!("{number:04}").repeat(1000).into())]);
        for number in 0..count {
            let key = Key::new(VAULTS, format_args!("vault/ada/{}", BASE64URL_NOPAD.encode(&[number; 16])));
            data.put(&key, &entry(number), None).expect("an entry");
        }
        let index = (0..count).map(|number| Value::Array(vec![vec![number; 16].into(), 4352.into()]));
        data.put(&Key::new(VAULTS, "vault/ada"), &index.collect(), None).expect("an index");
        (0..count).map(entry).collect()
    }

    fn get(data: &Data<'_>, name: &str) -> Value {
        data.get(&Key::new("ada", name)).expect("a database").expect("a record")
    }

    #[test]
    fn large_vault_is_split_into_pages_in_order() {
        with_empty_data(|data| {
            let entries = put_old_vault(data, 20);
            migrate(data).expect("a migration");

            let vault = get(data, "vault");
            assert_eq!(vault["pages"], Value::from_iter([0, 1]));
            assert_eq!(vault["weight"], Value::from(20 * 4352));
            assert_eq!(get(data, "vault/0000000000000000"), entries[..16].iter().cloned().collect());
            assert_eq!(get(data, "vault/0000000000000001"), entries[16..].iter().cloned().collect());
            assert_eq!(data.select(|key| key.slot() == VAULTS).count(), 0);
        });
    }

    #[test]
    fn interrupted_conversion_does_not_bring_deleted_entries_back() {
        with_empty_data(|data| {
            let entries = put_old_vault(data, 2);
            put_vault(data, "ada", entries[..1].to_vec(), 4352).expect("a vault");
            migrate(data).expect("a migration");
            assert_eq!(get(data, "vault")["entries"], Value::Array(entries[..1].to_vec()));
        });
    }

    #[test]
    fn usage_record_is_added_to_later_counts() {
        with_empty_data(|data| {
            let counter = Key::new("key", "usage/totp");
            data.put(&Key::new("key", "usage"), &object([("totp", 2.into())]), None).expect("a record");
            data.insert(&counter, &Content::Sum(1)).expect("a counter");
            migrate(data).expect("a migration");
            let stored = data.select(|key| *key == counter).next().expect("a counter").expect("a database");
            assert_eq!(stored.content, Content::Sum(3));
        });
    }
}
