// @ts-check
/** The encodings of bytes in exports. */
import { InputError } from "../error.js";

/** Throws InputError `damaged` if it is not padded base64 (RFC 4648, section 4). @param {unknown} text */
export function fromBase64(text) {
  try {
    return Uint8Array.from(atob(String(text)), (char) => char.charCodeAt(0));
  } catch {
    throw new InputError("damaged");
  }
}

/** Throws InputError `damaged` if it is not hexadecimal. @param {unknown} text */
export function fromHex(text) {
  const hex = String(text);
  if (!/^(?:[\da-f]{2})+$/iu.test(hex)) throw new InputError("damaged");
  return Uint8Array.from(hex.match(/../gu) ?? [], (pair) => Number.parseInt(pair, 16));
}

/** @param {...Uint8Array} parts */
export function concat(...parts) {
  const bytes = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let i = 0;
  for (const part of parts) {
    bytes.set(part, i);
    i += part.length;
  }
  return bytes;
}
