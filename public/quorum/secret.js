// @ts-check
/** The secret that is split: a TOTP key with its settings. */
import * as base32 from "../vault/base32.js";
import { InputError } from "../vault/error.js";
import { check, fieldsOf, isUri } from "../vault/otpauth.js";

/**
 * A TOTP key and its settings. `period` is the number of seconds for which a code is valid.
 * @typedef {{ key: Uint8Array, algorithm: import("../vault/otp.js").Algorithm, digits: number, period: number }} Secret
 */

/**
 * Reads a setup key or an `otpauth:` URI, with the limits of `app/portal/quorum/src/shared_secret.rs`. Throws an InputError that names
 * what is wrong: `scheme`, `migration`, `type`, `counter`, `secret`, `length`, `algorithm`, `digits`, `period`, `issuer`,
 * `account`.
 * @param {string} text
 * @returns {Secret}
 */
export function readSecret(text) {
  const otp = check(isUri(text) ? fieldsOf(text) : { secret: text });
  if (otp.type === "hotp") throw new InputError("counter");
  const { type, secret, algorithm, digits, period } = otp;
  if (type === "steam") throw new InputError("type");
  if (digits > 8) throw new InputError("digits");
  const key = base32.decode(secret) ?? new Uint8Array();
  if (key.length < 10 || key.length > 128) throw new InputError("length");
  if (period < 15 || period > 255) throw new InputError("period");
  return { key, algorithm, digits, period };
}
