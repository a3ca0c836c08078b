// @ts-check
/**
 * Holds the vault that is open in this tab, whose keys exist only in memory, and keeps it up to date. The page acts on
 * it through `withVault`, or through `withUnlock` if the user has to unlock it again first.
 */
import { Ended } from "../error.js";
import { run, showError, waitForRunning } from "./actions.js";
import { askAgain } from "./unlock.js";

/** @typedef {import("../vault.js").Vault} Vault */

/** How often a tab that is in front checks for changes from other devices. */
const CHECK_INTERVAL_MS = 10_000;

/** The open vault, or `null` while it is locked. @type {Vault | null} */
export let vault = null;

/**
 * Fires a `change` event after each `withVault` action, even if the vault locked while the action was running, and a
 * `check` event after each check for changes from other devices.
 */
export const events = new EventTarget();

let checkedAt = 0;
let isChecking = false;

/** @param {Vault | null} open */
export function setVault(open) {
  vault = open;
  checkedAt = Date.now();
}

/**
 * Queues an action on the open vault. If the action throws, the error is shown to the user.
 * @param {(open: Vault) => unknown} fn
 * @param {unknown} [key] see `run`
 */
export function withVault(fn, key = fn) {
  const open = vault;
  return run(async () => {
    try {
      if (open) await fn(open);
    } catch (error) {
      // `open-vault.js` locks a vault that has ended, and explains that itself.
      if (!(error instanceof Ended)) showError(error);
    }
    events.dispatchEvent(new Event("change"));
  }, key);
}

/**
 * Runs an action that reveals or destroys keys. The user first has to unlock the vault again, and the vault is brought
 * up to date.
 * @param {(open: Vault) => unknown} fn
 * @param {import("./unlock.js").Purpose} [purpose]
 */
export async function withUnlock(fn, purpose) {
  const asked = vault;
  // Check before the user answers too, so that nobody is kept looking for a secret that has been replaced.
  void check();
  if (!asked || !(await askAgain(asked.uuid, purpose)) || vault !== asked) return;

  await withVault(async () => {
    await asked.refresh();
    events.dispatchEvent(new Event("check"));
    if (vault === asked) await fn(asked);
  });
}

/** Checks in the background whether another device has changed the vault, and whether the server still answers. */
export async function check() {
  const open = vault;
  if (!open || isChecking || document.hidden) return;

  isChecking = true;
  await open.refresh().catch((error) => error instanceof Ended || reportError(error));
  [isChecking, checkedAt] = [false, Date.now()];
  // An action can wait for the user indefinitely, for example at the camera. That must not keep an ended vault open.
  if (!open.ending || open.isRemnant || open.isDeletedHere) await waitForRunning();
  if (vault === open) events.dispatchEvent(new Event("check"));
}

// Go by the wall clock, so that a check also follows at once when the device wakes, or when somebody sets its clock.
setInterval(() => Math.abs(Date.now() - checkedAt) >= CHECK_INTERVAL_MS && check(), 1000);
document.addEventListener("visibilitychange", check);
for (const type of ["online", "offline"]) addEventListener(type, check);
