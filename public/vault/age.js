// @ts-check
/**
 * Files of age that are encrypted with a password: version 1 of the format (c2sp.org/age) with the recipient type
 * `scrypt`. Loaded on demand.
 */
import { InputError } from "./error.js";
import { hkdf, hmac } from "./hmac.js";
import { fromBase64, concat } from "./imports/encodings.js";
import { scrypt } from "./imports/password.js";
import { chacha20poly1305 } from "./vendor/ciphers/chacha.js";

/**
 * @typedef {import("./hmac.js").Bytes} Bytes
 * @typedef {import("./imports/password.js").Unlock} Unlock
 */

/** The base-2 logarithm of scrypt's N, as the `age` program chooses it. */
const LOG_N = 18;

/** Maximum chunk size and authentication tag size, in bytes. */
const CHUNK = 64 << 10;
const TAG = 16;

/** Groups: what is authenticated, with salt, logarithm of N, and encrypted file key; then its MAC. */
const HEADER = /^(age-encryption\.org\/v1\n-> scrypt ([A-Za-z\d+/]{22}) ([1-9]\d?)\n([A-Za-z\d+/]{43})\n---) ([A-Za-z\d+/]{43})\n/u;

/** The maximum header length. */
const MAX_HEADER = 200;

/** @param {string} text @param {Unlock} unlock @returns {Promise<Bytes>} */
export async function encrypt(text, unlock) {
  const fileKey = random();
  const salt = random();
  const nonce = random();
  const wrapped = chacha20poly1305(await wrappingKey(unlock, salt, LOG_N), new Uint8Array(12)).encrypt(fileKey);
  const header = `age-encryption.org/v1\n-> scrypt ${base64(salt)} ${LOG_N}\n${base64(wrapped)}\n---`;
  const head = utf8(`${header} ${base64(await macOf(fileKey, header))}\n`);
  return concat(head, nonce, mapChunks("encrypt", await hkdf(fileKey, "payload", 32, nonce), utf8(text), CHUNK));
}

/**
 * Throws InputError `locked`, `password`, `costly` or `damaged`.
 * @param {Bytes} file
 * @param {Unlock} [unlock]
 */
export async function decrypt(file, unlock) {
  const match = HEADER.exec(String.fromCharCode(...file.subarray(0, MAX_HEADER)));
  if (!match) throw new InputError("damaged");
  const [head, header = "", salt, work, wrapped, mac = ""] = match;
  const key = await wrappingKey(unlock, fromBase64(salt), Number(work));
  const fileKey = tryDecrypt("password", () => chacha20poly1305(key, new Uint8Array(12)).decrypt(fromBase64(wrapped)));
  if (base64(await macOf(fileKey, header)) !== mac) throw new InputError("damaged");
  const nonce = file.slice(head.length, head.length + 16);
  const content = file.subarray(head.length + 16);
  const payloadKey = await hkdf(fileKey, "payload", 32, nonce);
  return new TextDecoder().decode(tryDecrypt("damaged", () => mapChunks("decrypt", payloadKey, content, CHUNK + TAG)));
}

/** @param {Unlock | undefined} unlock @param {Bytes} salt @param {number} work */
function wrappingKey(unlock, salt, work) {
  return scrypt(unlock, concat(utf8("age-encryption.org/v1/scrypt"), salt), { N: 2 ** work, r: 8, p: 1 });
}

/** @param {Bytes} fileKey @param {string} header */
async function macOf(fileKey, header) {
  return hmac(await hkdf(fileKey, "header", 32), utf8(header));
}

/**
 * Encrypts or decrypts the content chunk by chunk. The nonce is the number of the chunk and whether it is the last one.
 * @param {"encrypt" | "decrypt"} mode
 * @param {Bytes} key
 * @param {Bytes} content
 * @param {number} size of a chunk
 */
function mapChunks(mode, key, content, size) {
  const count = Math.max(1, Math.ceil(content.length / size));
  const chunks = [...Array(count).keys()].map((index) => {
    const nonce = new DataView(new ArrayBuffer(12));
    nonce.setUint32(7, index);
    nonce.setUint8(11, index === count - 1 ? 1 : 0);
    const chunk = content.subarray(index * size, (index + 1) * size);
    return chacha20poly1305(key, new Uint8Array(nonce.buffer))[mode](chunk);
  });
  return concat(...chunks);
}

/** The library throws if the data does not authenticate. @param {string} code @param {() => Uint8Array} decrypt */
function tryDecrypt(code, decrypt) {
  try {
    return new Uint8Array(decrypt());
  } catch {
    throw new InputError(code);
  }
}

function random() {
  return crypto.getRandomValues(new Uint8Array(16));
}

/** Base64 without padding. @param {Uint8Array} bytes */
function base64(bytes) {
  return btoa(String.fromCharCode(...bytes)).replace(/=+$/u, "");
}

/** @param {string} text */
function utf8(text) {
  return new TextEncoder().encode(text);
}
