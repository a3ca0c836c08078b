//! The times since which unused accounts and vaults are deleted.

use anyhow::Result;

use crate::data::Data;

/// Starts both periods again. Version 14 did not store their length, so it cannot tell whether the settings were
/// shortened together with the upgrade, and deleting late is the safe error.
pub fn migrate(data: &Data<'_>) -> Result<()> {
    data.remove_all(|key| key.name() == "unused-began")
}

#[cfg(test)]
mod tests {
    use postern_core::port::Key;

    use super::*;
    use crate::data::with_empty_data;

    #[test]
    fn periods_for_unused_accounts_and_vaults_start_again() {
        with_empty_data(|data| {
            let keys = [Key::new("vaults", "unused-began"), Key::new(Key::identity_slot("people"), "unused-began")];
            for key in &keys {
                data.put(key, &1.into(), None).expect("a record");
            }

            migrate(data).expect("a migration");

            assert!(keys.iter().all(|key| data.get(key).expect("a store").is_none()));
        });
    }
}
