// @ts-check
/**
 * Reads exports of Google Authenticator: `otpauth-migration://offline?data=…`, the base64 of a protocol buffer
 * (`MigrationPayload`). An export with many entries has several parts, each in its own QR code.
 */
import * as base32 from "./base32.js";
import { InputError } from "./error.js";
import { namesOfLabel } from "./label.js";

/**
 * @typedef {import("./otp.js").Fields} Fields
 * @typedef {number | Uint8Array} Value
 * @typedef {{ entries: Fields[], id: number, index: number, size: number }} Part one QR code of an export. `entries`
 * still have to be validated by `check`. `id` identifies the export, `index` counts from 0, and `size` is the number of
 * parts.
 */

// Google's export stores the algorithm, the digits and the type as numbers, which index these lists. 0 means "not
// specified". The format cannot express a period, or codes of 7 digits.
const ALGORITHMS = ["SHA1", "SHA1", "SHA256", "SHA512", "MD5"];
const DIGITS = [6, 6, 8];
const TYPES = ["totp", "hotp", "totp"];

/**
 * Parses one QR code of a Google Authenticator export. Throws InputError `migration` if the URI is not a valid export.
 * @param {string} uri
 * @returns {Part}
 */
export function parseExport(uri) {
  const data = new URLSearchParams(uri.trim().replace(/^[^?]*\??/u, "")).get("data") ?? "";
  const payload = fields(bytesOf(data));
  const entries = payload.filter(([number]) => number === 1);
  if (entries.length === 0) throw new InputError("migration");
  const byTag = new Map(payload);
  const [size, index, id] = [byTag.get(3) ?? 1, byTag.get(4) ?? 0, byTag.get(5) ?? 0].map(Number);
  return { entries: entries.map(([, entry]) => fieldsOf(entry)), id: id ?? 0, index: index ?? 0, size: size ?? 1 };
}

/** @param {Value} entry an `OtpParameters` @returns {Fields} */
function fieldsOf(entry) {
  if (typeof entry === "number") throw new InputError("migration");
  const found = new Map(fields(entry));
  return {
    type: TYPES[Number(found.get(6) ?? 0)] ?? "unknown",
    ...namesOfLabel(text(found.get(2)).split(":"), text(found.get(3))),
    secret: base32.encode(bytes(found.get(1))),
    algorithm: ALGORITHMS[Number(found.get(4) ?? 0)] ?? "unknown",
    digits: DIGITS[Number(found.get(5) ?? 0)] ?? "unknown",
    // Add 1, because Google Authenticator stores the last used counter and the vault stores the next.
    counter: Number(found.get(7) ?? 0) + 1,
  };
}

/** @param {string} data base64, in which a `+` may have become a space */
function bytesOf(data) {
  try {
    return Uint8Array.from(atob(data.replace(/ /gu, "+").replace(/-/gu, "+").replace(/_/gu, "/")), (char) =>
      char.charCodeAt(0),
    );
  } catch {
    throw new InputError("migration");
  }
}

/** @param {Value | undefined} value */
function bytes(value) {
  return value instanceof Uint8Array ? value : new Uint8Array();
}

/** @param {Value | undefined} value */
function text(value) {
  return new TextDecoder().decode(bytes(value));
}

/**
 * Parses a protocol buffer message into pairs of field number and value. Only numbers (wire type 0) and bytes (wire
 * type 2) are supported, because Google's export uses nothing else.
 * @param {Uint8Array} message
 * @returns {[number: number, value: Value][]}
 */
function fields(message) {
  /** @type {[number, Value][]} */
  const found = [];
  for (let i = 0; i < message.length;) {
    const tag = varint(message, i);
    const value = varint(message, tag.end);
    const number = Math.floor(tag.value / 8);
    const wire = tag.value % 8;
    const end = wire === 2 ? value.end + value.value : value.end;
    if ((wire !== 0 && wire !== 2) || end > message.length) throw new InputError("migration");
    found.push([number, wire === 2 ? message.subarray(value.end, end) : value.value]);
    i = end;
  }
  return found;
}

/** @param {Uint8Array} message @param {number} from */
function varint(message, from) {
  let value = 0;
  for (let i = from; i < from + 10; i += 1) {
    const byte = message[i];
    if (byte === undefined) break;
    value += (byte & 0x7f) * 2 ** (7 * (i - from));
    if (byte < 0x80) return { value, end: i + 1 };
  }
  throw new InputError("migration");
}
