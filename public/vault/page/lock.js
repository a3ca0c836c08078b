// @ts-check
/**
 * Locks the vault when it is idle or the user signs out. Until then, keeps it open across reloads.
 *
 * To survive a reload, a tab keeps the vault's secret in session storage. But a tab that was closed, discarded or left
 * for another page cannot delete that storage. So the secret is encrypted with a key made of two random halves, each of
 * which the browser deletes by itself:
 *
 * - a cookie, which expires with the idle timeout;
 * - the *token*, a value in local storage, which signing out clears.
 *
 * An open tab locks when it sees that the token is gone.
 */
import * as base64url from "../base64url.js";
import { IDLE_TIMEOUT_MS, hasTimedOut, now } from "../idle.js";
import { unwrap, wrap } from "../wrapping.js";
import { cookie, local, session } from "./storage.js";

/** @typedef {import("../idle.js").Instant} Instant */
/**
 * @typedef {{ token: string | null, lastUse?: Instant }} Since the state from before a vault began to load. `lastUse`
 * is set after a reload, because reloading does not count as using the vault.
 */

/** The events that count as use. Assistive technology may send only `click` and `input`. */
const ACTIVITY = ["pointerdown", "click", "keydown", "input", "wheel"];

/**
 * How often to check whether the vault must lock. Polling is needed because browsers may send no event when a sign-out
 * clears the storage, or when the device wakes.
 */
const POLL_MS = 1000;

/**
 * How often the time of last use is stored. Writing a cookie blocks the page, so it is not done on every keystroke.
 * After a reload, the vault may therefore lock up to this much too early.
 */
const STORE_INTERVAL_MS = 30_000;

let watching = new AbortController();

const randomHalf = () => base64url.encode(crypto.getRandomValues(new Uint8Array(32)));

/** @param {string | null} token @param {string | null} cookieHalf */
const keyOf = (token, cookieHalf) => new TextEncoder().encode(`${token}.${cookieHalf}`);

/**
 * Returns the secret and the state of the vault that was open in this tab before a reload, or `null` if that vault has
 * locked since.
 */
export async function resume() {
  const usedAt = { ...now(), wall: session.read("used") ?? 0 };
  const wrapped = base64url.decode(session.read("secret") ?? "") ?? new Uint8Array();
  const secret = hasTimedOut(usedAt, now()) ? null : await unwrap(keyOf(local.read("token"), cookie.read()), wrapped);

  if (secret) return { secret, usedAt };
  lockTab();
  return null;
}

/**
 * Returns the token, creating it if needed, or `null` if storage is unavailable. Call this before loading a vault, so
 * that `isTokenGone` can detect a sign-out during the load.
 * @returns {string | null}
 */
export function currentToken() {
  if (!local.read("token")) local.write("token", randomHalf());
  return local.read("token");
}

/**
 * Returns whether the token has been deleted or replaced since `currentToken` returned it. That happens when the user
 * signs out or locks all tabs.
 * @param {string | null} token
 */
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

  /**
   * Restarts the idle timeout when the user does something. It first checks whether the timeout has already passed,
   * because after the device has slept, the first input can arrive before the timer fires.
   * @param {Event} event
   */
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

export function stopWatching() {
  watching.abort();
}

/** Deletes this tab's stored secret. */
export function lockTab() {
  for (const name of ["secret", "used"]) session.remove(name);
}

/** Locks this tab, and deletes the key that encrypts the stored secrets of other tabs, which makes them lock too. */
export function lockAllTabs() {
  lockTab();
  local.remove("token");
  cookie.write("", 0);
}
