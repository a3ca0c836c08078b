// @ts-check
/**
 * Runs the countdowns on a page. The server states how many seconds were left when it rendered the page, so it does not
 * matter if the viewer's clock is wrong. All texts come from the page.
 *
 * A countdown element has these attributes:
 * - `data-left`: the number of seconds left.
 * - `data-forms`: the texts for one second, several seconds, one minute and several minutes, separated by `|`.
 * - `data-over`: the text to show at the end.
 * - `data-again`: if present, the countdown restarts with this number of seconds.
 * - `data-reload`: if present, the page reloads at the end.
 *
 * Its descendant with `data-n` shows the remaining time. A `progress[data-drain]` bar empties as the time passes.
 */

/**
 * Formats a time span. Up to 90 seconds, it is given in seconds. Longer spans are given in minutes, rounded up.
 * @param {number} secs
 * @param {string[]} forms for one second, several seconds, one minute, several minutes
 */
export function span(secs, forms) {
  const long = secs > 90;
  const n = long ? Math.ceil(secs / 60) : secs;
  const form = forms[(long ? 2 : 0) + (n === 1 ? 0 : 1)] ?? "";
  return form.replace("{n}", String(n));
}

/**
 * Returns the whole seconds left, and whether the time is over.
 * @param {number} left the seconds that were left at the beginning
 * @param {number} elapsed the seconds that have passed since then
 * @param {number} [period] if the countdown restarts, the length of each further round in seconds
 */
export function remaining(left, elapsed, period) {
  const rest = left - elapsed;
  if (rest > 0) return { secs: Math.ceil(rest), over: false };
  if (!period) return { secs: 0, over: true };
  return { secs: Math.ceil(period - (-rest % period)), over: false };
}

function start() {
  const [startMs, startDate] = [performance.now(), Date.now()];
  // The monotonic clock may stop while the computer sleeps, and the wall clock can be set back.
  const elapsedMs = () => Math.max(performance.now() - startMs, Date.now() - startDate);
  // Do not reload the page once a form has been submitted, because that would cancel the submission.
  let submitted = false;
  document.addEventListener("submit", () => (submitted = true));
  const ticking = new Set(document.querySelectorAll("[data-left]"));
  const bars = [...document.querySelectorAll("progress[data-drain]")].map((bar) => ({
    bar,
    full: Number(bar.getAttribute("value")),
  }));

  function tick() {
    const elapsed = elapsedMs() / 1000;
    for (const { bar, full } of bars) bar.setAttribute("value", String(Math.max(0, Math.round(full - elapsed))));
    for (const element of ticking) show(element, elapsed);
    if (ticking.size > 0) setTimeout(tick, 1000 - (elapsedMs() % 1000));
  }

  /** @param {Element} element @param {number} elapsed */
  function show(element, elapsed) {
    const left = Math.max(1, Number(element.getAttribute("data-left")));
    const period = Number(element.getAttribute("data-again") ?? 0);
    const { secs, over } = remaining(left, elapsed, period);
    if (!over) {
      const n = element.querySelector("[data-n]");
      const text = span(secs, (element.getAttribute("data-forms") ?? "").split("|"));
      if (n && n.textContent !== text) n.textContent = text;
      return;
    }
    ticking.delete(element);
    element.textContent = element.getAttribute("data-over");
    if (element.hasAttribute("data-reload") && !submitted) location.reload();
  }

  tick();
}

if (typeof document !== "undefined") start();
