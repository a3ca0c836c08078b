// @ts-check
/** Runs the user's actions, and shows their errors. */
import { Conflict, ApiError, InputError } from "../error.js";
import { clearMessages, messageKey, notify, span } from "./messages.js";
import { abandonRequest } from "./security-key.js";

/** The action in progress. @type {Promise<void> | null} */
let running = null;

/**
 * Runs an action, and ignores others meanwhile. One that waits for a passkey gives way, because the answer may never come.
 * @param {() => unknown} fn
 */
export async function run(fn) {
  if (abandonRequest()) await running;
  if (running) return;
  running = perform(fn).finally(() => (running = null));
  await running;
}

/** @param {() => unknown} fn */
async function perform(fn) {
  clearMessages();
  try {
    await fn();
  } catch (error) {
    showError(error);
  }
}

/** @param {unknown} error */
export function showError(error) {
  if (error instanceof InputError && error.code === "step-up") return notify("step-up", {}, { name: "step-up" });
  if (error instanceof InputError) return notify(messageKey(error.code), error.slots);
  if (error instanceof Conflict) return notify("conflict");
  if (error instanceof ApiError) return notify(error.kind === "refused" ? "failed" : error.kind, { span: span(error.wait ?? 60) });
  notify("failed");
  // An unexpected error is a bug.
  reportError(error);
}
