// @ts-check
/**
 * Locks the vault when it is idle or the user signs out, and keeps it open across a reload until then.
 *
 * A tab that was closed, discarded or left for another page cannot delete its storage. So it stores the vault secret
 * encrypted, with a key of two random halves that the browser itself deletes: a cookie, which expires with the idle
 * timeout, and a token in local storage, which signing out clears. An open tab locks when that token is gone.
 */
import * as base64url from "../base64url.js";
import { IDLE_TIMEOUT_MS, hasTimedOut, now } from "../idle.js";
import { unwrap, wrap } from "../wrapping.js";
import { cookie, local, session } from "./storage.js";

/** @typedef {import("../idle.js").Instant} Instant */
/** @typedef {{ token: string | null, lastUse?: Instant }} Since `lastUse` is set after a reload, which does not count as use */

/** The events that count as use. Assistive technology may send only `click` and `input`. */
const ACTIVITY = ["pointerdown", "click", "keydown", "input", "wheel"];

/** Browsers need not send an event when a sign-out clears the storage, or when the device wakes. */
const POLL_MS = 1000;

/** Writing a cookie blocks the page, so not every keystroke does. After a reload, the vault may lock this much earlier. */
const STORE_INTERVAL_MS = 30_000;

let watching = new AbortController();

const randomHalf = () => base64url.encode(crypto.getRandomValues(new Uint8Array(32)));

/** @param {string | null} token @param {string | null} cookieHalf */
const keyOf = (token, cookieHalf) => new TextEncoder().encode(`${token}.${cookieHalf}`);

/** Returns what this tab has stored about the vault that was open in it, or `null` if that has locked. */
export async function resume() {
  const usedAt = { ...now(), wall: session.read("used") ?? 0 };
  const wrapped = base64url.decode(session.read("secret") ?? "") ?? new Uint8Array();
  const secret = hasTimedOut(usedAt, now()) ? null : await unwrap(keyOf(local.read("token"), cookie.read()), wrapped);

  if (secret) return { secret, usedAt, isEmpty: session.read("empty") === true };
  lockTab();
  return null;
}

/** Returns the token, or `null` without storage. Call it before a vault loads, to notice a sign-out meanwhile. @returns {string | null} */
export function currentToken() {
  if (!local.read("token")) local.write("token", randomHalf());
  return local.read("token");
}

/** Returns whether the user has signed out or locked all tabs since the token was read. @param {string | null} token */
export const isTokenGone = (token) => local.read("token") !== token;

/**
 * Stores the secret of a vault that is being opened, and calls `onLock` when it must lock.
 * @param {string} secret
 * @param {Since} since
 * @param {() => void} onLock
 */
export async function watch(secret, { token, lastUse }, onLock) {
  const cookieHalf = cookie.read() ?? randomHalf();
  session.write("secret", base64url.encode(await wrap(keyOf(token, cookieHalf), secret)));

  let usedAt = lastUse ?? now();
  let storedAt = usedAt;
  if (!lastUse) storeUse();

  function storeUse() {
    storedAt = usedAt;
    session.write("used", usedAt.wall);
    cookie.write(cookieHalf, IDLE_TIMEOUT_MS / 1000);
  }

  function lockIfDue() {
    if (!isTokenGone(token) && !hasTimedOut(usedAt, now())) return false;
    lockTab();
    onLock();
    return true;
  }

  /** The first input after sleep can arrive before the timer. @param {Event} event */
  function onActivity(event) {
    if (lockIfDue()) return event.stopImmediatePropagation();

    usedAt = now();
    if (Math.abs(usedAt.wall - storedAt.wall) >= STORE_INTERVAL_MS) storeUse();
  }

  stopWatching();
  watching = new AbortController();
  const options = { signal: watching.signal, capture: true, passive: true };
  for (const type of ACTIVITY) addEventListener(type, onActivity, options);
  for (const type of ["visibilitychange", "storage"]) addEventListener(type, lockIfDue, options);

  const timer = setInterval(lockIfDue, POLL_MS);
  watching.signal.addEventListener("abort", () => clearInterval(timer));
}

/** Notes whether the open vault is empty, so that this is no surprise after a reload. @param {boolean} isEmpty */
export function noteEmpty(isEmpty) {
  if (isEmpty) session.write("empty", true);
  else session.remove("empty");
}

export function stopWatching() {
  watching.abort();
}

/** Deletes this tab's stored secret. */
export function lockTab() {
  for (const name of ["secret", "used", "empty"]) session.remove(name);
}

/** Also deletes the key to the stored secrets of other tabs, which makes them lock. */
export function lockAllTabs() {
  lockTab();
  local.remove("token");
  cookie.write("", 0);
}
