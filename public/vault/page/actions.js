// @ts-check
/** Runs the user's actions, and shows their errors. */
import { Conflict, ApiError, Ended, InputError } from "../error.js";
import { clearMessages, keepMessage, messageKey, notify, span } from "./messages.js";

/** The action that was queued last. */
let last = Promise.resolve();

/** The keys of the action in progress and of those that wait for it. @type {unknown[]} */
let queued = [];

/** The last of the actions that were still queued when the vault locked. */
let detached = Promise.resolve();

/** Aborts the request that waits for a passkey. @type {AbortController | null} */
let pending = null;

/** Stops waiting for a passkey. Returns whether a passkey request was pending. */
export function abandonRequest() {
  pending?.abort();
  return pending !== null;
}

/**
 * Waits for a passkey request, and throws as soon as `abandonRequest` is called.
 * @template T
 * @param {(signal: AbortSignal) => Promise<T>} request
 */
export async function abandonable(request) {
  pending = new AbortController();
  const { signal } = pending;
  const abandoned = new Promise((_, reject) => signal.addEventListener("abort", reject));
  try {
    return await Promise.race([request(signal), abandoned]);
  } finally {
    pending = null;
  }
}

/**
 * Runs an action after the earlier ones. If the action in progress is only waiting for a passkey, it is abandoned in
 * favour of the new one, because that answer may never come.
 * @param {() => unknown} fn
 * @param {unknown} [key] identifies the action. It is ignored while one with the same key is queued, so that a double
 * click acts once.
 */
export function run(fn, key = fn) {
  const hasAbandoned = abandonRequest();
  if (queued.includes(key) && !hasAbandoned) return last;

  const queue = queued;
  const isFirst = queue.push(key) === 1;
  last = last.then(async () => {
    if (isFirst || hasAbandoned) clearMessages();
    try {
      await fn();
    } catch (error) {
      showError(error);
    }
    queue.shift();
  });
  return last;
}

/** Lets the queued actions finish in the background, so that they no longer hold up new ones. */
export function detach() {
  abandonRequest();
  if (queued.length > 0) detached = last;
  [last, queued] = [Promise.resolve(), []];
}

/** Waits until the actions that are queued now have finished. */
export const waitForRunning = () => last;

/** Waits until the actions that `detach` last moved to the background have finished. */
export const waitForDetached = () => detached;

/** @param {unknown} error */
export function showError(error) {
  describe(error);
  // The message of the next action must not hide that this one has failed.
  if (queued.length > 1) keepMessage();
}

/** @param {unknown} error */
function describe(error) {
  if (error instanceof InputError && error.code === "closed") return clearMessages();
  if (error instanceof InputError && error.code === "step-up") return notify("step-up", {}, { name: "step-up" });
  if (error instanceof ApiError && error.kind === "account-required")
    return notify(error.kind, {}, { name: "sign-in" });
  if (error instanceof InputError) return notify(messageKey(error.code), error.slots);
  if (error instanceof Conflict) return notify(error.gone ? "gone" : "conflict");
  if (error instanceof Ended) return notify(`ended-${error.event}`);
  if (error instanceof ApiError)
    return notify(error.kind === "refused" ? "failed" : error.kind, { span: span(error.wait ?? 60) });
  notify("failed");
  // An unexpected error is a bug.
  reportError(error);
}
