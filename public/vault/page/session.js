// @ts-check
/** The vault that is open in this tab, and the two ways in which the page acts on it. Its keys are only in memory. */
import { ApiError, InputError } from "../error.js";
import { run, showError } from "./actions.js";
import { notify } from "./messages.js";
import { askAgain } from "./unlock.js";

/** @typedef {import("../vault.js").Vault} Vault */

/** The open vault, or `null` while it is locked. @type {Vault | null} */
export let vault = null;

/** Fires `change` after each action, also if the vault has locked meanwhile. */
export const events = new EventTarget();

/** @param {Vault | null} open */
export function setVault(open) {
  vault = open;
}

/** Runs an action on the vault, and shows its error. @param {(open: Vault) => unknown} fn */
export function withVault(fn) {
  return run(async () => {
    try {
      if (vault) await fn(vault);
    } catch (error) {
      if (error instanceof ApiError && error.kind === "unconfirmed") offerReload();
      // `open-vault.js` explains an emptied vault.
      else if (!(error instanceof InputError && error.code === "emptied")) showError(error);
    }
    events.dispatchEvent(new Event("change"));
  });
}

/**
 * Runs an action that gives away or destroys keys, once the user has unlocked the vault again.
 * @param {(open: Vault) => unknown} fn
 * @param {import("./unlock.js").Purpose} [purpose]
 */
export async function withUnlock(fn, purpose) {
  const asked = vault;
  if (asked && (await askAgain(asked.uuid, purpose)) && vault === asked) await withVault(fn);
}

function offerReload() {
  const reload = async (/** @type {Vault} */ open) => {
    await open.reload();
    notify("reloaded");
  };
  notify("unconfirmed", {}, { name: "reload", then: () => withVault(reload) });
}
