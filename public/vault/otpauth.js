// @ts-check
/**
 * Reads and writes `otpauth:` URIs. The format is the de-facto standard of Google Authenticator's wiki, "Key Uri
 * Format". Reading tolerates common deviations; writing gives the same result as the portal's own pages.
 */
import { InputError } from "./error.js";
import { namesOfLabel } from "./label.js";
import { SHARE, annotations, check, withoutInvisible } from "./otp.js";

export { check };

/** @typedef {import("./otp.js").Fields} Fields */
/** @typedef {import("./otp.js").Otp} Otp */

/** Matches an `otpauth:` URI. The capture groups are the type, the label and the query. */
const URI = /^otpauth:\/\/([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/isu;

/**
 * Matches the fragment of a URI. A `#` only counts as its start if no parameter follows, because some apps leave `#`
 * unencoded in names.
 */
const FRAGMENT = /#[^#?&]*$/u;

/**
 * Matches a text from its first visible character to its last, in order to trim it. The usual way, a pattern that
 * matches the trailing spaces, would take quadratic time.
 */
const TRIMMED = /[^\s\p{Cf}](?:.*[^\s\p{Cf}])?/su;

/** Matches Steam's own scheme, as Bitwarden writes it. The capture group is the key. */
const STEAM = /^steam:\/\/([^?]*?)\/?(?:\?|$)/iu;

/**
 * Parses and validates an `otpauth:` URI. Throws an InputError that names the first invalid part: `scheme`, `type`,
 * `secret`, `algorithm`, `digits`, `period`, `counter`, `issuer` or `account`. An export of Google Authenticator throws
 * `migration`, because it can hold several entries and must be read by `imports/links.js`.
 * @param {string} uri
 * @returns {Otp}
 */
export function parse(uri) {
  return check(fieldsOf(uri));
}

/**
 * Splits a URI into the fields of an entry, which `check` must still validate. Throws InputError `scheme`, `migration`
 * or `secret`.
 * @param {string} uri
 * @returns {Fields}
 */
export function fieldsOf(uri) {
  const text = clean(uri).replace(FRAGMENT, "");
  if (isMigration(text)) throw new InputError("migration");
  const steam = STEAM.exec(text);
  if (steam) return { type: "steam", issuer: "Steam", secret: decode(steam[1] ?? "") };
  const found = URI.exec(text);
  // Refuse two links in one text, because the settings of the second would be applied to the key of the first.
  if (!found || /.otpauth:\/\//isu.test(text)) throw new InputError("scheme");
  const [, type = "", label = "", query = ""] = found;
  if (isQuotedPrintable(query)) throw new InputError("secret");
  const params = parameters(query);
  const { issuer, account } = namesOfLabel(split(label), params.get("issuer") ?? "");
  const counter = params.get("counter") || "0";
  const display = displayOf(params.get("codedisplay"));
  return {
    ...Object.fromEntries(params),
    type: typeOf(type, issuer, params),
    issuer,
    account,
    counter,
    ...annotations(display ?? {}),
  };
}

/**
 * Reads the parameter `codeDisplay`, a JSON object in which Ente Auth keeps the note, the pin, tags and more.
 * @param {unknown} [parameter]
 * @returns {Record<string, unknown> | null} `null` if it is damaged
 */
export function displayOf(parameter = "{}") {
  try {
    const display = JSON.parse(String(parameter));
    return typeof (display.note ?? "") === "string" ? { ...display, pinned: display.pinned === true } : null;
  } catch {
    return null;
  }
}

/**
 * Returns the type of an entry, and detects Steam entries. Apps mark those in different ways: with the type `steam`,
 * with `encoder=steam`, with a parameter named `steam`, or only with the issuer "Steam".
 * @param {string} type
 * @param {string} issuer
 * @param {Map<string, string>} params
 */
function typeOf(type, issuer, params) {
  const encoder = params.get("encoder")?.toLowerCase();
  if (encoder) return encoder === "steam" ? "steam" : "unknown";
  const isSteam =
    params.has("steam") || (issuer.toLowerCase() === "steam" && ["", "5"].includes(params.get("digits") ?? ""));
  return isSteam && type.toLowerCase() === "totp" ? "steam" : type || "none";
}

/**
 * Returns whether a query was copied from the raw source of an email. There, `=` is written as `=3D` (RFC 2045 §6.7),
 * and `3D` would be read as the start of the key. A real key can also start with `3D`, so a second sign is needed:
 * another `=3D` or, if there is no other parameter, a key that has a usual length without those two characters.
 * @param {string} query
 */
function isQuotedPrintable(query) {
  const key = /secret=3D(\w*)/u.exec(query)?.[1];
  const others = query.replaceAll("secret=3D", "");
  return key !== undefined && (others.includes("=3D") || (!others.includes("=") && key.length % 16 === 0));
}

/**
 * Removes line breaks, tabs and invisible characters, which a valid URI never has. Mail programs add line breaks when
 * they wrap long lines.
 * @param {string} text
 */
function clean(text) {
  return withoutInvisible(text.replace(/\p{Cc}+/gu, "")).trim();
}

/** Returns whether a URI is an export of Google Authenticator. @param {string} uri */
export function isMigration(uri) {
  return /^otpauth-migration:/iu.test(clean(uri));
}

/**
 * Returns whether a text starts with `otpauth:`, `otpauth-migration:` or `steam:`, as opposed to being a bare key.
 * @param {string} text
 */
export function isUri(text) {
  return /^(?:otpauth(?:-migration)?|steam):/iu.test(clean(text));
}

/**
 * Parses the query of a URI, and keeps the first value of each parameter. `+` is read as a space, as in forms, and
 * `&amp;` as `&`, as in a page's source. If the first parameter's name contains `?`, the label must have had an
 * unencoded `?`. The query is then ambiguous, and the result is empty.
 * @param {string} query
 * @returns {Map<string, string>}
 */
function parameters(query) {
  const found = new Map();
  for (const [name, value] of new URLSearchParams(`?${query.replace(/&amp;/giu, "&")}`)) {
    const key = name.trim().toLowerCase();
    if (found.size === 0 && key.includes("?")) break;
    if (!found.has(key)) found.set(key, TRIMMED.exec(value)?.[0] ?? "");
  }
  return found;
}

/**
 * Splits a label at the first colon or, if there is none, at the first encoded colon.
 * @param {string} label `issuer:account` or `account`, percent-encoded
 */
function split(label) {
  const colon = /:/u.exec(label) ?? /%3a/iu.exec(label);
  return (colon ? [label.slice(0, colon.index), label.slice(colon.index + colon[0].length)] : [label]).map(decode);
}

/** @param {string} text */
function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * Writes a URI as `app/shared/core/src/factor/otpauth.rs` does: a literal colon between issuer and account, `%20` for a space,
 * and all parameters. Steam's codes are marked in both ways that apps read: by the type and by the encoder. An account
 * with a colon but no issuer gets an empty issuer, so that it is not read back as issuer and account.
 * @param {Otp} otp
 */
export function format(otp) {
  const issuer = encode(otp.issuer);
  const account = encode(otp.account);
  const label = issuer || otp.account.includes(":") ? `${issuer}:${account}` : account;
  const named = issuer ? `&issuer=${issuer}` : "";
  const factor = otp.type === "hotp" ? `counter=${otp.counter}` : `period=${otp.period}`;
  const encoder = otp.type === "steam" ? "&encoder=steam" : "";
  const { type, secret, algorithm, digits } = otp;
  const settings = `algorithm=${algorithm}&digits=${digits}&${factor}${encoder}`;
  return `otpauth://${type}/${label}?secret=${secret}${named}&${settings}`;
}

/**
 * Writes an entry as one line of an export, with its note, pin and tags as Ente Auth writes them. The line can be too
 * long for a QR code. A quorum's share has no URI, so its line is the share itself, followed by the same parameters.
 * @param {import("./otp.js").Item} item
 */
export function formatAnnotated(item) {
  const { secret, issuer, account } = item;
  const line = item.type === "share" ? `${secret}?issuer=${encode(issuer)}&account=${encode(account)}` : format(item);
  const display = JSON.stringify(annotations(item));
  return display === "{}" ? line : `${line}&codeDisplay=${encode(display)}`;
}

/** Reads a share as `formatAnnotated` writes it, or returns `null` for any other line. @param {string} line @returns {Fields | null} */
export function fieldsOfShare(line) {
  const [secret = "", query = ""] = clean(line).split("?");
  if (!SHARE.test(secret)) return null;

  const params = parameters(query);
  return {
    ...Object.fromEntries(params),
    type: "share",
    secret,
    ...annotations(displayOf(params.get("codedisplay")) ?? {}),
  };
}

/** Encodes everything except `@` and the unreserved characters of RFC 3986. @param {string} text */
function encode(text) {
  const strict = (/** @type {string} */ char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`;
  return encodeURIComponent(text)
    .replace(/[!'()*]/gu, strict)
    .replace(/%40/gu, "@");
}
