// @ts-check
/** Timeouts that keep running while the computer sleeps, such as the one after which an unused vault locks. */

/**
 * A reading of two clocks, in milliseconds. The wall clock can be set back, and the monotonic one may stop during sleep.
 * @typedef {{ wall: number, monotonic: number }} Instant
 */

export const IDLE_TIMEOUT_MS = 15 * 60_000;

/** How far time synchronisation may set the wall clock back without locking the vault. */
const MAX_CORRECTION_MS = 60_000;

/** @returns {Instant} */
export const now = () => ({ wall: Date.now(), monotonic: performance.now() });

/** Returns whether the timeout has passed on either clock, or the wall clock was set back. @param {Instant} usedAt @param {Instant} at */
export function hasTimedOut(usedAt, at) {
  const wall = at.wall - usedAt.wall;
  const monotonic = at.monotonic - usedAt.monotonic;
  return Math.max(wall, monotonic) >= IDLE_TIMEOUT_MS || wall < monotonic - MAX_CORRECTION_MS;
}

/**
 * Calls `fn` once `ms` milliseconds have passed. Unlike `setTimeout`, this counts the time that the computer sleeps.
 * @param {number} ms
 * @param {() => void} fn
 * @returns {() => void} cancels the call
 */
export function after(ms, fn) {
  const start = now();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  function poll() {
    const { wall, monotonic } = now();
    const left = ms - Math.max(wall - start.wall, monotonic - start.monotonic);
    if (left > 0) timer = setTimeout(poll, Math.min(left, 1000));
    else fn();
  }
  poll();
  return () => clearTimeout(timer);
}
