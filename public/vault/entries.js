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
 * @typedef {object} Entry a decrypted entry. It is immutable: a new revision is a new object with the same `key`
 * @property {string} key identifies the entry for as long as the tab is open
 * @property {"own" | "old"} format Postern's own format, or the old format of `open2fa`
 * @property {string} blob the encrypted entry, as the server stores it
 * @property {string | null} name the name on the server, for an entry in the old format
 * @property {Item | null} item the decrypted content, or `null` if it cannot be read
 * @property {Otp | null} otp the same as `item` if that generates codes, and `null` for a quorum's share
 * @property {string | null} error an InputError's code: `shape`, `changed`, `content`, or `superseded` (there is a later revision)
 * @property {number} rev the revision number, which is 0 in the old format
 * @property {string} id empty in the old format
 * @property {number} [trashedOn] the day on which it was moved to the trash, in days since 1970
 * @property {Record<string, unknown>} [unknown] properties that a later version of Postern has written
 * @property {import("./sealed.js").Marker | import("./sealed.js").Notice} [special] set in place of an item if the
 * entry says something about the vault itself
 */

/**
 * Returns whether an entry is in the trash. An unreadable entry never is.
 * @param {Entry} entry
 */
export const isTrashed = ({ item, trashedOn }) => item !== null && trashedOn !== undefined;

/** Decrypts entries and caches the results. */
export class Reader {
  #identity;
  /** @type {Map<string, Promise<Entry>>} by blob and name */
  #cache = new Map();
  /**
   * The `key` that was assigned to each entry. An entry is looked up by its ID, or by its blob if it is in the old
   * format, so that it keeps the same `key` when it is edited.
   * @type {Map<string, string>}
   */
  #keys = new Map();

  /** @param {Identity} identity */
  constructor(identity) {
    this.#identity = identity;
  }

  /**
   * Decrypts several states of a vault, such as the server's and the offline copy. Returns the entries of each state in
   * their order, those of `open2fa` first.
   * @param {Record<"own" | "old", Stored[]>[]} states
   */
  async read(states) {
    const before = this.#cache;
    this.#cache = new Map();
    const open = (/** @type {"own" | "old"} */ format) => (/** @type {Stored} */ item) => {
      const cacheKey = `${format} ${item.enc_secret} ${item.name}`;
      const entry =
        this.#cache.get(cacheKey) ?? before.get(cacheKey) ?? (format === "own" ? this.#own(item) : this.#old(item));
      this.#cache.set(cacheKey, entry);
      return entry;
    };
    const opened = states.map(({ own, old }) => Promise.all([...old.map(open("old")), ...own.map(open("own"))]));
    return (await Promise.all(opened)).map((entries) => this.#markStale(entries));
  }

  /**
   * Marks an entry as superseded if the list has a later revision of it, or if it is a duplicate. An honest server only
   * has the latest revision of each entry, so this exposes a server that replays old ones.
   * @param {Entry[]} entries
   */
  #markStale(entries) {
    const revs = new Map();
    for (const { id, rev } of entries) revs.set(id, Math.max(rev, revs.get(id) ?? 0));
    const seen = new Set();
    return entries.map((entry) => {
      if (!entry.id || (entry.rev === revs.get(entry.id) && !seen.has(entry.id))) {
        seen.add(entry.id);
        return entry;
      }
      return { ...entry, key: this.#key(`blob ${entry.blob}`), item: null, otp: null, error: "superseded" };
    });
  }

  /** @param {Stored} kept @returns {Promise<Entry>} */
  async #own({ enc_secret: blob }) {
    const base = { format: /** @type {const} */ ("own"), blob, name: null };
    try {
      const { v: _, id, rev, trashedOn, unknown, ...item } = await open(this.#identity.own, blob);
      const entry = { ...base, key: this.#key(`own ${id}`), error: null, rev, id, trashedOn, unknown };
      if (item.type === "replacement" || item.type === "notice")
        return { ...entry, item: null, otp: null, special: item };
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
export function compare(a, b) {
  if (!a.item || !b.item) return Number(!a.item) - Number(!b.item);
  return COLLATOR.compare(a.item.issuer, b.item.issuer) || COLLATOR.compare(a.item.account, b.item.account);
}
