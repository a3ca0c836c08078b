// @ts-check
/** Shows validation errors using the page's templates. */
import { InputError } from "../vault/error.js";
import { notify } from "../vault/page/messages.js";

/** @param {unknown} error */
export function showError(error) {
  if (error instanceof InputError) return notify(error.code);
  notify("failed");
  // An unexpected error is a bug, or a module that could not be loaded.
  reportError(error);
}
