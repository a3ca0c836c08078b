// @ts-check
/**
 * The passkeys that this browser remembers, so that they can open a vault without signing in. Each is stored with its
 * encrypted vault secret and, once this browser has used it, with the fingerprint of its vault.
 */
import { local } from "./storage.js";

/** @typedef {import("./passkey.js").Passkey} Passkey */

const NAME = "passkeys";

/** @returns {Passkey[]} */
export const read = () => local.read(NAME) ?? [];

/** @param {Passkey[]} keys */
export const add = (keys) => write([...read().filter((key) => !includes(keys, key)), ...keys]);

/**
 * Updates the remembered passkeys from the account's list. A passkey is forgotten if it was removed from the account or
 * no longer unlocks a vault.
 * @param {Passkey[]} accountPasskeys
 */
export const reconcile = (accountPasskeys) =>
  write(accountPasskeys.filter((key) => key.wrapped_vault_id && includes(read(), key)));

export const clear = () => write([]);

/** Returns the fingerprint of the vault that a passkey unlocks, unless its link has changed since. @param {Passkey} key */
export const vaultOf = ({ wrapped_vault_id }) => read().find((key) => key.wrapped_vault_id === wrapped_vault_id)?.vault;

/** @param {Passkey[]} keys @param {Passkey} key */
const includes = (keys, key) => keys.some(({ credential_id }) => credential_id === key.credential_id);

/** @param {Passkey[]} keys */
function write(keys) {
  // Leave out the passkeys' names. They are personal, and need not stay in the browser after the session ends.
  const nameless = keys.map(({ name: _, ...key }) => ({ vault: vaultOf(key), ...key }));
  if (keys.length > 0) local.write(NAME, nameless);
  else local.remove(NAME);
}

/** Returns whether this browser or the signed-in account has a passkey that unlocks a vault. */
export const hasPasskey = () => read().length > 0 || document.querySelector("[data-account-has-passkey]") !== null;
