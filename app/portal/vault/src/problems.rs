//! The vault API's error responses (RFC 9457 problem types). Also lists which ones each route can return, for OpenAPI.

use postern_web::api::problem_kind::{ACCOUNT_REQUIRED, BAD_SETTING};
use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    NO_VAULT: NOT_FOUND "no-vault" "Vault not found" "There is no vault for this user hash, or the vault is empty.";
    ENTRY_GONE: CONFLICT "entry-gone" "Entry not found" "The entry to replace does not exist.";
    VAULT_CHANGED: CONFLICT "vault-changed" "Vault has changed"
        "The vault no longer has this version. List its entries again, and repeat the change.";
    TOO_MANY_ENTRIES: CONFLICT "too-many-entries" "Too many entries" "A vault can have up to 1,000 entries.";
    TOO_MANY_VAULTS: TOO_MANY_REQUESTS "too-many-vaults" "Too many new vaults"
        "This network has reached its limit of 10 new vaults an hour. Try again later." retryable;
    VAULT_GROWTH: TOO_MANY_REQUESTS "vault-growth" "Vault upload limit reached"
        "This network has reached its limit of 16 MiB of vault writes a day. Try again later." retryable;
    VAULTS_FULL: INSUFFICIENT_STORAGE "vaults-full" "Storage quota exceeded" "The storage for all vaults is full.";
}

refusal_sets! {
    VaultRoute: BAD_SETTING;
    VaultRead: NO_VAULT;
    VaultWrite: ACCOUNT_REQUIRED, TOO_MANY_ENTRIES, TOO_MANY_VAULTS, VAULT_GROWTH, VAULTS_FULL;
    VaultChange: VAULT_CHANGED, ENTRY_GONE;
    VaultRemove: VAULT_GROWTH;
    VaultReplace: ENTRY_GONE, VAULT_GROWTH, VAULTS_FULL;
}
