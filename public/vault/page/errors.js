// @ts-check
/** Maps errors to the page's messages. */
import { Conflict, ApiError, InputError } from "../error.js";
import { notify, span } from "./messages.js";

/** Error codes that share a message. @type {Record<string, string>} */
const ALIASES = { issuer: "too-long", account: "too-long", algorithm: "setting", digits: "setting", period: "setting", counter: "setting" };

/** Returns an error's message key. @param {string} code */
export const messageKey = (code) => ALIASES[code] ?? code;

/** @param {unknown} error */
export function showError(error) {
  if (error instanceof InputError) return notify(messageKey(error.code), error.slots);
  if (error instanceof Conflict) return notify("conflict");
  if (error instanceof ApiError) return notify(error.kind === "refused" ? "failed" : error.kind, { span: span(error.wait ?? 60) });
  notify("failed");
  // An unexpected error is a bug.
  reportError(error);
}
