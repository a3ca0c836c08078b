// @ts-check
/**
 * Keeps the second half of a double click from pressing a button. By then, the first half may have put something else
 * under the pointer: a question that nobody has read yet, or the next entry's button.
 */

/** Two taps are a double tap if they are this close, in milliseconds and in pixels. */
const DOUBLE_TAP_MS = 400;
const DOUBLE_TAP_DISTANCE = 24;

/** @type {PointerEvent | null} */
let lastTap = null;
let isDoubleTap = false;

/** Detects double taps, because not every phone counts them in the `detail` of a click. @param {PointerEvent} event */
function onPointerDown(event) {
  const tap = event.pointerType === "touch" ? event : null;
  isDoubleTap =
    tap !== null &&
    lastTap !== null &&
    tap.timeStamp - lastTap.timeStamp < DOUBLE_TAP_MS &&
    Math.hypot(tap.clientX - lastTap.clientX, tap.clientY - lastTap.clientY) < DOUBLE_TAP_DISTANCE;
  lastTap = tap;
}

/** @param {MouseEvent} event */
function onClick(event) {
  // A click from the keyboard has the `detail` 0. A button that only shows or hides something may be pressed quickly.
  const isSecond = event.detail > 1 || (event.detail === 1 && isDoubleTap);
  const button = event.target instanceof Element && event.target.closest("button:not([aria-pressed], [aria-expanded])");
  if (!isSecond || !button) return;
  event.preventDefault();
  event.stopPropagation();
}

export function ignoreDoubleClicks() {
  document.addEventListener("pointerdown", onPointerDown, { capture: true, passive: true });
  document.addEventListener("click", onClick, { capture: true });
}
