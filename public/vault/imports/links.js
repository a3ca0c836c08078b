// @ts-check
/**
 * Lists with one `otpauth:` URI per line, as many apps export them. Empty lines and those that start with `#` are
 * skipped. A link of Google Authenticator's export is replaced by its entries.
 */
import { InputError } from "../error.js";
import { parseExport } from "../migration.js";
import { fieldsOf, isMigration } from "../otpauth.js";
import { MAX_ENTRIES, collect } from "./outcome.js";

/**
 * @typedef {import("../migration.js").Part} Part
 * @typedef {import("../otp.js").Fields} Fields
 * @typedef {{ place: number, fields: Fields | InputError }} Item
 */

/** The page supplies a translated name. */
export const name = "";

/** Excludes line breaks from white space, to avoid quadratic time on many empty lines. */
const LINK = /^[\p{Zs}\p{Cf}\t\v\f\x85]*(?:otpauth(?:-migration)?|steam):/imu;

/** @param {{ text: string }} file */
export function recognises({ text }) {
  return LINK.test(text);
}

/** @param {{ text: string }} file */
export function read({ text }) {
  return readWith(text, (fields) => fields);
}

/**
 * @param {string} text
 * @param {(fields: Fields) => import("./outcome.js").Candidate} adapt applies an app's own rules; gets all parameters
 * of a link, with names in lower case
 * @returns {import("./outcome.js").Outcome}
 */
export function readWith(text, adapt) {
  /** @type {Item[]} */
  const items = [];
  /** @type {Part[]} */
  const parts = [];
  for (const [index, line] of text.split(/\r\n|\r|\n/u).entries()) {
    if (items.length > MAX_ENTRIES) break;
    if (line.trim() === "" || line.trimStart().startsWith("#")) continue;
    const place = index + 1;
    const found = tryParse(() => (isMigration(line) ? parseExport(line) : fieldsOf(line)));
    if (!("entries" in found)) items.push({ place, fields: found });
    else {
      parts.push(found);
      items.push(...found.entries.map((fields) => ({ place, fields })));
    }
  }
  return { ...collect(items, (item) => adapt(unwrap(item)), ({ place }) => place), parts: incomplete(parts) };
}

/** @param {Item} item */
function unwrap({ fields }) {
  if (fields instanceof InputError) throw fields;
  return fields;
}

/** Returns the first export of which parts are missing. @param {Part[]} parts */
function incomplete(parts) {
  for (const { id, size } of parts) {
    const read = new Set(parts.filter((part) => part.id === id).map(({ index }) => index)).size;
    if (read < size) return { read, all: size };
  }
  return null;
}

/** @template T @param {() => T} fn @returns {T | InputError} */
function tryParse(fn) {
  try {
    return fn();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}
