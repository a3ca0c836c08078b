// @ts-check
/** The import preview: the number of entries, and the rejected ones with reasons. */
import { query } from "./dom.js";
import { interpolate, messageKey, textOf } from "./messages.js";

/** @typedef {import("../imports/outcome.js").Refusal} Refusal */

const area = () => query(HTMLElement, "[data-found]");

/** @param {string} app @param {import("../imports/outcome.js").Outcome} outcome */
export function showFound(app, { otps, refusals, isLinksOnly }) {
  const heading = query(HTMLElement, "[data-app]", area());
  heading.textContent = app || (heading.dataset.app ?? "");
  const found = query(HTMLElement, "[data-found-count]", area());
  found.textContent = interpolate(found.dataset.foundCount ?? "", { n: otps.length });
  const refused = query(HTMLElement, "[data-refused-count]", area());
  refused.textContent = interpolate(refused.dataset.refusedCount ?? "", { n: refusals.length });
  refused.hidden = refusals.length === 0;
  query(HTMLElement, "[data-refused]", area()).replaceChildren(...refusals.map(lineOf));
  query(HTMLElement, "[data-links-only]", area()).hidden = !isLinksOnly;
  area().hidden = false;
}

export function hideFound() {
  area().hidden = true;
  for (const el of area().querySelectorAll("[data-app], [data-refused]")) el.replaceChildren();
}

/** @param {Refusal} refusal */
function lineOf({ name, place, code }) {
  const line = document.createElement("li");
  const strong = document.createElement("strong");
  strong.textContent = name || interpolate(query(HTMLElement, "[data-refused]").dataset.refused ?? "", { n: place });
  line.append(strong, ` ${textOf(messageKey(code))}`);
  return line;
}
