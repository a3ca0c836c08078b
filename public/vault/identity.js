// @ts-check
/**
 * The identity of a vault. The vault's secret is a UUID, which the server never sees. From it, this module derives an
 * ID (the "user hash") and an encryption key for each of the vault's two lists.
 */
import * as base58 from "./base58.js";
import * as base64url from "./base64url.js";
import { InputError } from "./error.js";
import { hkdf } from "./hmac.js";

/**
 * The id of a list on the server, and the key to its entries. The key cannot be exported.
 * @typedef {{ id: string, key: CryptoKey }} ListKey
 * @typedef {{ uuid: string, own: ListKey, old: ListKey, fingerprint: string }} Identity `own`: for our `v2` entries;
 * `old`: for those of `open2fa`; `fingerprint`: names the vault, but gives no access to it, unlike the IDs of its lists
 */

/**
 * The version of the UUIDs that Postern creates (RFC 9562, 5.8). Their last four digits are a checksum of the others,
 * so that a mistyped UUID is refused instead of opening an empty vault. The UUIDs of `open2fa` have version 4 and no
 * checksum.
 */
const VERSION = "8";

/** The position of the checksum, in hex digits. */
const CHECKSUM_AT = 28;

/** Creates a UUID with 106 random bits from the browser's secure generator. */
export function newUuid() {
  const digits = crypto.randomUUID().replaceAll("-", "");
  const checked = `${digits.slice(0, 12)}${VERSION}${digits.slice(13, CHECKSUM_AT)}`;
  return dashed(checked + checksum(checked));
}

/**
 * Computes the checksum of a UUID's hex digits: their value modulo the largest 16-bit prime. It detects any single
 * wrong digit, and any swap of two digits.
 * @param {string} hex
 */
function checksum(hex) {
  return (BigInt(`0x${hex}`) % 65521n).toString(16).padStart(4, "0");
}

/** @param {string} hex */
function dashed(hex) {
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/u, "$1-$2-$3-$4-$5");
}

/**
 * Derives a vault's IDs and keys from its secret UUID. The UUID may be in upper case, lack its dashes, or have braces,
 * spaces or the prefix `urn:uuid:`. Throws InputError `uuid` if the text is not a UUID, or `mistyped` if its checksum
 * is wrong.
 * @param {string} text
 * @returns {Promise<Identity>}
 */
export async function identify(text) {
  const hex = text
    .replace(/[\s\p{Cf}\p{Pd}]+/gu, "")
    .toLowerCase()
    .replace(/^urn:uuid:/u, "")
    .replace(/[{}]/gu, "");
  if (!/^[\da-f]{32}$/u.test(hex)) throw new InputError("uuid", "uuid");
  if (hex[12] === VERSION && checksum(hex.slice(0, CHECKSUM_AT)) !== hex.slice(CHECKSUM_AT))
    throw new InputError("mistyped", "uuid");
  const bytes = Uint8Array.from(hex.match(/../gu) ?? [], (pair) => Number.parseInt(pair, 16));
  const [own, old] = await Promise.all([deriveV2(bytes), deriveLegacy(bytes)]);
  const fingerprint = base64url.encode(await hkdf(new TextEncoder().encode(own.id), "postern vault copy", 16));
  return { uuid: dashed(hex), own, old, fingerprint };
}

/** @param {Uint8Array<ArrayBuffer>} bytes of the UUID */
async function deriveV2(bytes) {
  const id = await hkdf(bytes, "postern vault v2 id", 16);
  const key = await hkdf(bytes, "postern vault v2 key", 32);
  return { id: base58.encode(id), key: await aesKey(key, "AES-GCM") };
}

/**
 * Derives the ID and the key of the vault's `open2fa` list, in the same way as `O2FAUUID` in `open2fa` 1.4.6.
 * @param {Uint8Array<ArrayBuffer>} bytes
 */
async function deriveLegacy(bytes) {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return { id: base58.encode(digest.subarray(0, 16)), key: await aesKey(digest.slice(16), "AES-CBC") };
}

/**
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @param {"AES-GCM" | "AES-CBC"} name
 */
function aesKey(bytes, name) {
  return crypto.subtle.importKey("raw", bytes, name, false, ["encrypt", "decrypt"]);
}
