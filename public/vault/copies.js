// @ts-check
/**
 * Offline copies of vaults, which are kept in IndexedDB on this device. A copy has both of the vault's lists, encrypted
 * with the vault's key. Each copy is stored under the vault's fingerprint, because its ID is secret.
 */
import * as gcm from "./gcm.js";

/**
 * @typedef {import("./identity.js").Identity} Identity
 * @typedef {import("./server.js").Stored} Stored
 *
 * @typedef {object} Copy
 * @property {Stored[]} own
 * @property {Stored[]} old
 * @property {number} [checkedAt] when the server last confirmed the entries, in milliseconds since the epoch
 * @property {import("./sealed.js").Notice} [ending] set once this device has learnt that the vault has ended
 */

const DATABASE = "postern-vault";
const VERSION = 2;
const STORE = "copies";
const AAD = new TextEncoder().encode("postern vault copy");

/** @param {Identity} identity @param {Copy} copy */
export async function write({ own, fingerprint }, copy) {
  const sealed = await gcm.seal(own.key, new TextEncoder().encode(JSON.stringify(copy)), AAD);
  await run("readwrite", (store) => store.put(sealed, fingerprint));
}

/** Returns `null` if there is no copy of the vault. @param {Identity} identity @returns {Promise<Copy | null>} */
export async function read({ own, fingerprint }) {
  const sealed = await run("readonly", (store) => store.get(fingerprint));
  const plain = sealed && (await gcm.open(own.key, sealed, AAD));
  return plain ? JSON.parse(new TextDecoder().decode(plain)) : null;
}

/** Returns the fingerprints of the vaults that have a copy. @returns {Promise<string[]>} */
export const fingerprints = () => run("readonly", (store) => store.getAllKeys());

/** Deletes the copy of one vault. @param {string} fingerprint */
export const remove = (fingerprint) => run("readwrite", (store) => store.delete(fingerprint));

/** Deletes the offline copies of all vaults on this device. */
export const clear = () => settled(indexedDB.deleteDatabase(DATABASE));

/**
 * Runs one request in a transaction of its own.
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => IDBRequest} fn
 * @returns {Promise<any>}
 */
async function run(mode, fn) {
  const opening = indexedDB.open(DATABASE, VERSION);
  opening.onupgradeneeded = ({ oldVersion }) => upgrade(opening, oldVersion);
  const database = await settled(opening);
  try {
    return await settled(fn(database.transaction(STORE, mode).objectStore(STORE)));
  } finally {
    database.close();
  }
}

/** @param {IDBOpenDBRequest} opening @param {number} oldVersion 0 for a new database */
function upgrade({ result: database, transaction }, oldVersion) {
  if (oldVersion === 0) database.createObjectStore(STORE);
  // In version 1 of the database, this record holds passkeys with their wrapped vault secrets.
  if (oldVersion === 1) transaction?.objectStore(STORE).delete("keys");
}

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
function settled(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
