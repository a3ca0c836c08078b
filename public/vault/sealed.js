// @ts-check
/**
 * Encrypts and decrypts entries in Postern's own format, `v2`. The server can neither read them nor change them without
 * being noticed. An encrypted entry is called a *blob*.
 */
import * as base64url from "./base64url.js";
import { InputError } from "./error.js";
import * as gcm from "./gcm.js";
import { checkItem } from "./otp.js";

/**
 * @typedef {import("./identity.js").ListKey} ListKey
 * @typedef {import("./otp.js").Item} Item
 * @typedef {{ type: "replacement", secret: string }} Marker says that entries are still to be moved here from the vault
 * with this secret (see `replacement.js`)
 * @typedef {{ type: "notice", event: (typeof EVENTS)[number], successor?: string, deleted?: string }} Notice says what
 * has become of entries that the vault no longer has. `successor` is the fingerprint of the vault to which they have
 * moved, and `deleted` names those that were deleted permanently (see `deletions.js`).
 *
 * @typedef {object} Header
 * @property {2} v
 * @property {string} id
 * @property {number} rev starts at 1, and increases with each change
 * @property {number} [trashedOn] the day on which the entry was moved to the trash, in days since 1970
 * @property {Record<string, unknown>} [unknown] the members that a later version has written, which must not be lost
 *
 * @typedef {(Item | Marker | Notice) & Header} Entry
 */

const ENCODER = new TextEncoder();
const DECODER = new TextDecoder();

const EVENTS = /** @type {const} */ (["emptied", "deleted", "replaced"]);

const PREFIX = "v2.";
/** The size of the smallest possible blob in bytes: a nonce and an authentication tag. */
const MIN_BYTES = 28;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/u;

/**
 * The maximum length of a blob on the server, in characters. `MAX_JSON` is the most bytes of JSON that fit into such a
 * blob.
 */
const MAX_BLOB = 4096;
const MAX_JSON = Math.floor(((MAX_BLOB - PREFIX.length) * 3) / 4) - MIN_BYTES;

/**
 * The longest possible values of the properties that can change without the user editing the note. `fits` uses them, so
 * that an entry with a long note can still be pinned, counted up or trashed later.
 *
 * No real entry needs all the digits of `rev`, and the spare ones leave room for the day on which the entry is trashed.
 * That property has the short name `del`, so that it fits into those digits even beside the longest note.
 */
const LONGEST = { id: "0".repeat(36), rev: Number.MAX_SAFE_INTEGER, counter: Number.MAX_SAFE_INTEGER, pinned: true };

/** The properties of an entry that `checkItem` knows. Any others are preserved in `unknown`. */
const ITEM_MEMBERS = "type issuer account secret algorithm digits period counter note pinned tags".split(" ");

/**
 * Returns whether an entry is small enough to store. It must leave room for being pinned or trashed later, and for its
 * counter to grow.
 * @param {Item | Entry} item
 */
export function fits(item) {
  return encode({ ...item, ...LONGEST, v: 2, trashedOn: undefined }).length <= MAX_JSON;
}

/**
 * Encrypts an entry. Throws InputError `long-note` if the entry is too large to store.
 * @param {ListKey} own
 * @param {Entry} entry
 * @returns {Promise<string>} the blob
 */
export async function seal(own, entry) {
  const plain = encode(entry);
  if (!fits(entry) || plain.length > MAX_JSON) throw new InputError("long-note");
  return PREFIX + base64url.encode(await gcm.seal(own.key, plain, aad(own)));
}

/**
 * Decrypts a blob. Throws one of these InputErrors:
 * - `shape` if the text is not a `v2` blob;
 * - `changed` if authentication fails, because the blob is damaged, was tampered with or is from another vault;
 * - `content` if the blob decrypts, but this version does not accept the entry in it.
 * @param {ListKey} own
 * @param {string} blob
 * @returns {Promise<Entry>}
 */
export async function open(own, blob) {
  const bytes = blob.startsWith(PREFIX) ? base64url.decode(blob.slice(PREFIX.length)) : null;
  if (!bytes || bytes.length < MIN_BYTES) throw new InputError("shape");
  const plain = await gcm.open(own.key, bytes, aad(own));
  if (!plain) throw new InputError("changed");
  return read(DECODER.decode(plain));
}

/**
 * Returns the associated data for AES-GCM, which is the list's ID. A blob therefore cannot be decrypted as part of
 * another list.
 * @param {ListKey} own
 */
function aad(own) {
  return ENCODER.encode(own.id);
}

/** Returns an entry as JSON in UTF-8. @param {Header & import("./otp.js").Fields & Partial<Omit<Notice, "type">>} entry */
function encode(entry) {
  const { id, rev, type, issuer, account, secret, algorithm, digits, note, pinned, tags, trashedOn, unknown } = entry;
  const factor = type === "hotp" ? { counter: entry.counter } : { period: entry.period };
  const item = { type, issuer, account, secret, algorithm, digits, ...factor, note, pinned, tags };
  const notice = { event: entry.event, successor: entry.successor, deleted: entry.deleted };
  return ENCODER.encode(JSON.stringify({ v: 2, id, rev, ...item, ...notice, del: trashedOn, ...unknown }));
}

/**
 * @param {string} json
 * @returns {Entry}
 */
function read(json) {
  try {
    const { v, id, rev, del, ...fields } = JSON.parse(json);
    if (v !== 2 || !UUID.test(id) || !Number.isSafeInteger(rev) || rev < 1) throw new InputError("content");
    if (fields.type === "replacement" && UUID.test(fields.secret))
      return { v, id, rev, type: "replacement", secret: fields.secret };
    if (fields.type === "notice" && EVENTS.includes(fields.event)) {
      const { event, successor, deleted } = fields;
      return { v, id, rev, type: "notice", event, successor, ...(typeof deleted === "string" && { deleted }) };
    }

    /** @type {Entry} */
    const entry = { v, id, rev, ...checkItem(fields) };
    const unknown = Object.entries(fields).filter(([name]) => !ITEM_MEMBERS.includes(name));
    if (unknown.length > 0) entry.unknown = Object.fromEntries(unknown);
    if (Number.isSafeInteger(del)) entry.trashedOn = del;
    return entry;
  } catch {
    throw new InputError("content");
  }
}
