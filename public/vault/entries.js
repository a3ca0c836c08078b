// @ts-check
/**
 * Decrypts both lists of a vault. An entry that cannot be decrypted is still listed, and does not affect the others.
 */
import { InputError } from "./error.js";
import { fromOld, openOld } from "./old.js";
import { open } from "./sealed.js";

/**
 * @typedef {import("./identity.js").Identity} Identity
 * @typedef {import("./otp.js").Item} Item
 * @typedef {import("./otp.js").Otp} Otp
 * @typedef {import("./server.js").Stored} Stored
 *
 * @typedef {object} Entry is immutable: another revision is another object with the same key
 * @property {string} key stable as long as the tab is open
 * @property {"own" | "old"} format
 * @property {string} blob the sealed entry on the server
 * @property {string | null} name the name on the server, for an old entry
 * @property {Item | null} item `null` if it cannot be read
 * @property {Otp | null} otp the item if it gives codes, and so `null` for a quorum's share
 * @property {string | null} error an InputError's code: `shape`, `changed`, `content`, or `superseded` (there is a later revision)
 * @property {number} rev 0 for an old entry
 * @property {string} id empty for an old entry
 * @property {number} [trashedOn] the day on which it was moved to the trash, in days since 1970
 * @property {Record<string, unknown>} [unknown] the members that a later version has written
 * @property {string} [previousSecret] only on the marker of a replaced secret, which has no item
 */

/** Returns whether an entry is in the trash. One that cannot be read never is. @param {Entry} entry */
export const isTrashed = ({ item, trashedOn }) => item !== null && trashedOn !== undefined;

/** Decrypts entries and caches the results. */
export class Reader {
  #identity;
  /** @type {Map<string, Promise<Entry>>} by blob and name */
  #cache = new Map();
  /** @type {Map<string, string>} from what stays the same to a key */
  #keys = new Map();
  /** @type {Map<string, number>} the last revision by id */
  #revs = new Map();

  /** @param {Identity} identity */
  constructor(identity) {
    this.#identity = identity;
  }

  /**
   * Returns all entries in the order in which they are shown.
   * @param {Stored[]} own
   * @param {Stored[]} old
   */
  async read(own, old) {
    this.#cache = new Map([
      ...own.map((item) => this.#open("own", item)),
      ...old.map((item) => this.#open("old", item)),
    ]);
    return this.#markStale(await Promise.all(this.#cache.values())).sort(compare);
  }

  /**
   * Keeps only the latest revision of each entry that this tab has ever seen, and marks others as superseded. An honest
   * server has only one revision of each entry.
   * @param {Entry[]} entries
   */
  #markStale(entries) {
    for (const { id, rev } of entries) this.#revs.set(id, Math.max(rev, this.#revs.get(id) ?? 0));
    const seen = new Set();
    return entries.map((entry) => {
      if (!entry.id || (entry.rev === this.#revs.get(entry.id) && !seen.has(entry.id))) {
        seen.add(entry.id);
        return entry;
      }
      return { ...entry, key: this.#key(`blob ${entry.blob}`), item: null, otp: null, error: "superseded" };
    });
  }

  /** @param {"own" | "old"} format @param {Stored} item @returns {[mark: string, Promise<Entry>]} */
  #open(format, item) {
    const cacheKey = `${format} ${item.enc_secret} ${item.name}`;
    return [cacheKey, this.#cache.get(cacheKey) ?? (format === "own" ? this.#own(item) : this.#old(item))];
  }

  /** @param {Stored} kept @returns {Promise<Entry>} */
  async #own({ enc_secret: blob }) {
    const base = { format: /** @type {const} */ ("own"), blob, name: null };
    try {
      const { v: _, id, rev, trashedOn, unknown, ...item } = await open(this.#identity.own, blob);
      const entry = { ...base, key: this.#key(`own ${id}`), error: null, rev, id, trashedOn, unknown };
      if (item.type === "replacement") return { ...entry, item: null, otp: null, previousSecret: item.secret };
      return { ...entry, item, otp: item.type === "share" ? null : item };
    } catch (error) {
      return { ...base, key: this.#key(`blob ${blob}`), ...broken(error) };
    }
  }

  /** @param {Stored} kept @returns {Promise<Entry>} */
  async #old({ enc_secret: blob, name }) {
    const base = { key: this.#key(`old ${blob}`), format: /** @type {const} */ ("old"), blob, name };
    try {
      const otp = fromOld(await openOld(this.#identity.old, blob), name ?? "");
      return { ...base, item: otp, otp, error: null, rev: 0, id: "" };
    } catch (error) {
      return { ...base, ...broken(error) };
    }
  }

  /** @param {string} id */
  #key(id) {
    const key = this.#keys.get(id) ?? `entry-${this.#keys.size + 1}`;
    this.#keys.set(id, key);
    return key;
  }
}

/** @param {unknown} error */
function broken(error) {
  if (!(error instanceof InputError)) throw error;
  return { item: null, otp: null, error: error.code, rev: 0, id: "" };
}

const COLLATOR = new Intl.Collator(undefined, { sensitivity: "accent", numeric: true });

/** Sorts by issuer, then by account; unreadable entries come last. @param {Entry} a @param {Entry} b */
function compare(a, b) {
  if (!a.item || !b.item) return Number(!a.item) - Number(!b.item);
  return COLLATOR.compare(a.item.issuer, b.item.issuer) || COLLATOR.compare(a.item.account, b.item.account);
}
