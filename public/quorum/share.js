// @ts-check
/**
 * The format of shares, which matches `app/portal/quorum/src/share.rs` and `shared_secret.rs`. A share is one line,
 * `PREFIX$INDEX$DATA`. The shares from one split form a *group*.
 */
import * as base32 from "../vault/base32.js";
import * as base64url from "../vault/base64url.js";
import { split } from "./shamir.js";

/**
 * @typedef {import("./secret.js").Secret} Secret
 *
 * @typedef {object} Share
 * @property {string} line the share without any text around it
 * @property {string} purpose what the secret is for, or an empty text
 * @property {Uint8Array<ArrayBuffer>} header what all shares of one split have in common
 * @property {Uint8Array<ArrayBuffer>} group the id of its group
 * @property {Uint8Array<ArrayBuffer>} bytes its own bytes
 */

const VERSION = 1;
const VERSION_WITH_PURPOSE = 2;

/**
 * The TOTP algorithms. The secret that is split stores its algorithm as a number: 1 for SHA1, 2 for SHA256, 3 for
 * SHA512.
 */
const ALGORITHMS = ["SHA1", "SHA256", "SHA512"];

/** The length in bytes of a share's head: version, group ID, threshold, size, index and commitment. */
const HEAD = 52;
const CHECKSUM = 4;

/** The offset of the share's index within the head. */
const INDEX_AT = 19;

/** The maximum length of a share's `DATA` part, in characters. `read` ignores anything beyond it. */
const MAX_LENGTH = 612;

const utf8 = new TextEncoder();

/** @param {number} length */
const randomBytes = (length) => crypto.getRandomValues(new Uint8Array(length));

/** @param {(Uint8Array | number[])[]} parts */
const concat = (...parts) => Uint8Array.from(parts.flatMap((part) => [...part]));

/** @param {Uint8Array<ArrayBuffer>} bytes */
const sha256 = async (bytes) => new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));

/**
 * Splits a secret into shares.
 * @param {Secret} secret
 * @param {{ threshold: number, size: number, purpose?: string }} group the purpose has at most 255 bytes
 * @param {import("./shamir.js").Random} [random]
 * @returns {Promise<{ prefix: string, shares: string[] }>} the prefix of all shares, and a line for each
 */
export async function deal(
  { key, algorithm, digits, period },
  { threshold, size, purpose = "" },
  random = randomBytes,
) {
  const id = random(16);
  const salt = random(16);
  const payload = concat(salt, [ALGORITHMS.indexOf(algorithm) + 1, digits, period], key);
  const commitment = await sha256(concat(utf8.encode("postern quorum v1"), payload));
  const prefix = base32.encode(id.subarray(0, 5));
  const text = utf8.encode(purpose);
  const [version, purposeField] = purpose ? [VERSION_WITH_PURPOSE, [text.length, ...text]] : [VERSION, []];
  const line = async (/** @type {Uint8Array} */ bytes, /** @type {number} */ i) => {
    const body = concat([version], id, [threshold, size, i + 1], commitment, purposeField, bytes);
    return `${prefix}$${i + 1}$${base64url.encode(concat(body, await checksum(prefix, body)))}`;
  };
  return { prefix, shares: await Promise.all(split(payload, { threshold, size }, random).map(line)) };
}

/** @param {string} prefix @param {Uint8Array} body */
async function checksum(prefix, body) {
  return (await sha256(concat(utf8.encode(prefix), body))).subarray(0, CHECKSUM);
}

/**
 * Finds a share in pasted text, in which it may be wrapped, quoted or surrounded by other text. Returns `null` if there
 * is no share, or if it is damaged.
 * @param {string} text
 * @returns {Promise<Share | null>}
 */
export async function read(text) {
  const plain = text
    .replace(/[\s\p{Cf}\p{Pi}\p{Pf}"'`\\>\u201a\u201e\uff02]+/gu, "")
    .replace(/\p{Nd}/gu, asciiDigit)
    .replace(/[\p{Pd}\u2212]/gu, "-")
    .replace(/[\uff04\ufe69]/gu, "$");
  for (const [, typedPrefix = "", index = "", data = ""] of plain.matchAll(/([a-z2-7]{8})\$(\d{1,3})\$([\w-]+)/giu)) {
    const prefix = typedPrefix.toUpperCase();
    // The text after the share may use the same characters as the share. Try every length until the checksum matches.
    for (let length = Math.min(data.length, MAX_LENGTH); length > 0; length--) {
      const bytes = base64url.decode(data.slice(0, length));
      if (!bytes || bytes.length <= HEAD + CHECKSUM) continue;
      const body = bytes.slice(0, -CHECKSUM);
      const sum = bytes.slice(-CHECKSUM);
      const expected = await checksum(prefix, body);
      if (sum.every((byte, i) => byte === expected[i]) && isConsistent(prefix, index, body))
        return shareOf(prefix, data.slice(0, length), body);
    }
  }
  return null;
}

/** Returns the ASCII digit for a digit of any script. Unicode lists them in runs from 0 to 9. @param {string} digit */
function asciiDigit(digit) {
  const code = digit.codePointAt(0) ?? 0;
  let first = code;
  while (/\p{Nd}/u.test(String.fromCodePoint(first - 1))) first -= 1;
  return String((code - first) % 10);
}

/**
 * Returns whether this version can read a share, and whether its parts agree with each other.
 * @param {string} prefix
 * @param {string} typedIndex
 * @param {Uint8Array} body
 */
function isConsistent(prefix, typedIndex, body) {
  const [threshold = 0, size = 0, index = 0] = body.subarray(INDEX_AT - 2);
  const isKnown = body[0] === VERSION || body[0] === VERSION_WITH_PURPOSE;
  const isInRange = index >= 1 && index <= size && threshold >= 2 && threshold <= size;
  return isKnown && isInRange && typedIndex === String(index) && prefix === base32.encode(body.subarray(1, 6));
}

/** @param {string} prefix @param {string} data @param {Uint8Array<ArrayBuffer>} body the bytes of `data` without its checksum @returns {Share} */
function shareOf(prefix, data, body) {
  const end = HEAD + (body[0] === VERSION_WITH_PURPOSE ? 1 + (body[HEAD] ?? 0) : 0);
  return {
    line: `${prefix}$${body[INDEX_AT]}$${data}`,
    purpose: new TextDecoder().decode(body.slice(HEAD + 1, end)),
    header: concat(body.slice(0, INDEX_AT), body.slice(INDEX_AT + 1, end)),
    group: body.slice(1, 17),
    bytes: body.slice(end),
  };
}

/**
 * Returns the fingerprint of a share's group, which is a slice of the share's text. The audit log uses it to identify
 * the group (`Group::fingerprint`).
 * @param {string} line
 */
export const fingerprintOf = (line) => line.split("$")[2]?.slice(28, 52) ?? "";

/**
 * Returns the ID under which the portal knows a share's set (`Group::set_id`).
 * @param {Share} share
 */
export const setIdOf = ({ header }) => base64url.encode(header.slice(INDEX_AT, INDEX_AT + 16));

/**
 * Returns the hash of a share's group. A quorum request uses this hash to say which group's shares it needs. The result
 * matches `Group::hash` in `app/portal/quorum/src/share.rs`.
 * @param {Share} share
 */
export async function groupHashOf({ header }) {
  return base64url.encode(await sha256(concat(utf8.encode("postern quorum group v1"), header)));
}
