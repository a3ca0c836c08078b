// @ts-check
/**
 * Offline use. A service worker caches the page, and each vault that is opened in this browser gets an encrypted local
 * copy. Both are deleted when the user turns offline use off. They are also deleted at sign-out, through a response
 * header from the portal.
 */
import { InputError } from "../error.js";

/** @typedef {import("../vault.js").Vault} Vault */

const loadCopies = () => import("../copies.js");

const SCOPE = "/vault";

/** Returns whether offline use is on. Another tab can turn it on or off at any time, or sign out. */
export const isOn = async () => (await registration()) !== undefined;

/** Returns the store of offline copies, or `undefined` while offline use is off. */
const store = async () => ((await isOn()) ? loadCopies() : undefined);

/** The offline copies. While offline use is off, there are none, and none is written. */
export const copies = {
  /** @type {import("../contents.js").Copies["read"]} */
  read: async (identity) => (await store())?.read(identity),
  /** @type {import("../contents.js").Copies["write"]} */
  write: async (identity, copy) => (await store())?.write(identity, copy),
  remove: async (/** @type {string} */ fingerprint) => (await store())?.remove(fingerprint),
  fingerprints: async () => (await (await store())?.fingerprints().catch((error) => reportError(error))) ?? [],
};

/**
 * Returns the service worker's registration, if there is one. Some browsers have no service workers, or none in private
 * windows.
 */
async function registration() {
  const found = await navigator.serviceWorker?.getRegistration(SCOPE).catch(() => undefined);

  // At sign-out, Safari deletes the worker's cache but keeps the worker. Unregister such a worker, so that offline use
  // is not on for the next person who uses this browser.
  if (found?.active && (await caches.keys()).length === 0) return void (await found.unregister());
  return found;
}

/**
 * Stores the page and a copy of the vault. Throws InputError `no-offline` unless both are really stored.
 * @param {Vault} vault
 */
export async function turnOn(vault) {
  if (!navigator.serviceWorker) throw new InputError("no-offline");
  const wasOn = await isOn();
  try {
    // The browser revives a worker that this page has unregistered, but not its cache. A new URL makes it install the
    // worker again. Until then, an empty cache keeps `registration` from taking the worker for a leftover.
    await caches.open("installing");
    const { installing, waiting, active } = await navigator.serviceWorker
      .register(`/vault-worker.js?${Date.now()}`, { scope: SCOPE })
      .catch(() => {
        throw new InputError("no-offline");
      });
    const worker = installing ?? waiting ?? active;
    if (worker) await activated(worker);
    await vault.writeCopy();
    if (!(await copies.read(vault.identity))) throw new InputError("no-offline");
  } catch (error) {
    if (!wasOn) await turnOff();
    throw error;
  }
}

/** Returns whether the browser has promised not to delete the copies by itself (Storage Standard §5). */
export const isPersistent = async () => (await navigator.storage?.persisted?.().catch(() => false)) ?? false;

/** Asks the browser for that promise, if offline use is on. Firefox asks the user, so this may never finish. */
export async function requestPersistence() {
  if (await isOn()) await navigator.storage?.persist?.().catch(() => false);
}

/**
 * Returns whether the server is known to have all that the offline copies hold.
 * @param {Vault | null} open `null` while the vault is locked, when nothing is known about the copies
 */
export async function isAllOnServer(open) {
  if (!open) return false;
  await open.refresh();
  return !open.isCopy && open.missing.length === 0 && !(await hasOtherCopies(open));
}

/** @param {Vault} open */
export const hasOtherCopies = async ({ identity }) =>
  (await copies.fingerprints()).some((fingerprint) => fingerprint !== identity.fingerprint);

/** Deletes the stored page and the copies of all vaults. */
export async function turnOff() {
  await (await registration())?.unregister();
  await (await loadCopies()).clear();
  for (const name of await caches.keys()) await caches.delete(name);
}

/** Waits until the worker has stored the page. @param {ServiceWorker} worker @returns {Promise<void>} */
function activated(worker) {
  return new Promise((resolve, reject) => {
    const check = () => {
      if (worker.state === "activated") resolve();
      if (worker.state === "redundant") reject(new InputError("no-offline"));
    };
    worker.addEventListener("statechange", check);
    check();
  });
}
