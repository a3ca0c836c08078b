// @ts-check
/** Decodes an import file and detects its type. */

/**
 * @typedef {object} Content
 * @property {Uint8Array<ArrayBuffer>} bytes
 * @property {string} text as UTF-8, without a byte order mark
 * @property {any} json `undefined` if invalid
 */

/**
 * Magic bytes of binary file types, as Latin-1.
 * @type {[kind: "pdf" | "heic" | "picture", mark: RegExp][]}
 */
const KINDS = [
  ["pdf", /^%PDF-/u],
  ["heic", /^.{4}ftyp(?:hei[cmsx]|hev[cmsx]|mif1|msf1)/su],
  ["picture", /^(?:\x89PNG|\xff\xd8\xff|GIF8|BM|RIFF.{4}WEBP|.{4}ftypavif)/su],
];

/** @param {Uint8Array<ArrayBuffer>} bytes @returns {Content} */
export function contentOf(bytes) {
  return { ...contentOfText(new TextDecoder().decode(bytes)), bytes };
}

/** @param {string} text that was pasted @returns {Content} */
export function contentOfText(text) {
  return { bytes: new Uint8Array(), text, json: jsonOf(text) };
}

/**
 * Returns `undefined` if the text is not JSON. Drops members with the names of methods, so that every object can be
 * converted to text.
 * @param {string} text
 * @returns {any}
 */
export function jsonOf(text) {
  try {
    return JSON.parse(text, (key, value) => (key in Object.prototype ? undefined : value));
  } catch {
    return undefined;
  }
}

/** Returns `null` for an unknown file type. @param {Uint8Array} bytes */
export function kindOf(bytes) {
  const start = String.fromCharCode(...bytes.subarray(0, 16));
  return KINDS.find(([, mark]) => mark.test(start))?.[0] ?? null;
}
