// @ts-check
/** Shows status messages from the page's templates. */
import { activeArea, copyOf, query } from "./dom.js";

/** @typedef {Record<string, string | number>} Slots the values for the names in braces; `n` selects the singular or plural */
/** @typedef {{ name: string, then?: (() => void) | (() => void)[] }} Action buttons or a link below the text */

/** How long a success message is shown, in milliseconds. */
const SHOW_MS = 10_000;

/**
 * Maps error codes that have no message of their own to the key of a shared message.
 * @type {Record<string, string>}
 */
const ALIASES = {
  issuer: "too-long",
  account: "too-long",
  algorithm: "setting",
  digits: "setting",
  period: "setting",
  counter: "setting",
  "long-tags": "long-note",
};

/** Returns an error's message key. @param {string} code */
export const messageKey = (code) => ALIASES[code] ?? code;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/**
 * @param {string} text
 * @param {Slots} slots
 */
export function interpolate(text, slots) {
  return text.replace(/\{(\w+)\}/gu, (match, name) => String(slots[name] ?? match));
}

/**
 * Returns a time span as text: up to 90 seconds in seconds, longer ones in minutes.
 * @param {number} secs
 * @param {(n: number) => number} [round] a time to wait is rounded up
 */
export function span(secs, round = Math.ceil) {
  const forms = query(HTMLTemplateElement, "template[data-forms]").dataset.forms?.split("|") ?? [];
  const long = secs > 90;
  const n = round(long ? secs / 60 : secs);
  return interpolate(forms[(long ? 2 : 0) + (n === 1 ? 0 : 1)] ?? "", { n });
}

/**
 * Returns the selector of a message's template. If `slots.n` is 1, the singular template is preferred.
 * @param {string} attribute
 * @param {string} key
 * @param {Slots} slots
 */
function selectorOf(attribute, key, slots) {
  const selectors = [...(slots.n === 1 ? [`${key}-one`] : []), key].map((name) => `template[${attribute}="${name}"]`);
  return selectors.find((selector) => document.querySelector(selector));
}

/**
 * Returns the translated text that the page provides for `key`, with its placeholders filled in.
 * @param {string} key
 * @param {Slots} [slots]
 */
export function text(key, slots = {}) {
  const { content } = query(HTMLTemplateElement, selectorOf("data-text", key, slots) ?? `[data-text="${key}"]`);
  return interpolate(content.textContent ?? "", slots);
}

/**
 * Returns a status message as plain text, with its paragraphs joined into one line.
 * @param {string} key
 */
export function textOf(key) {
  const selector = selectorOf("data-when", key, {});
  const sentences = selector ? copyOf(selector).querySelectorAll("p") : [];
  return [...sentences].map(({ textContent }) => textContent).join(" ");
}

/**
 * @param {string} key
 * @param {Slots} [slots]
 * @param {Action} [action]
 */
export function notify(key, slots = {}, action) {
  const note = copyOf(selectorOf("data-when", key, slots) ?? 'template[data-when="failed"]');
  for (const p of note.querySelectorAll("p")) p.textContent = interpolate(p.textContent ?? "", slots);
  if (action) {
    const controls = copyOf(`template[data-act="${action.name}"]`);
    for (const [index, then] of [action.then ?? []].flat().entries())
      controls.querySelectorAll("button")[index]?.addEventListener("click", then, { once: true });
    note.firstElementChild?.append(controls);
  }
  note.firstElementChild?.setAttribute("data-message", key);
  const kept = [...document.querySelectorAll(`[data-kept]:not([data-message="${key}"])`)];
  clearMessages();
  // Messages disappear by themselves only in the open vault. On the locked page they stay, because the vault may have
  // locked while nobody was looking.
  const autoHide =
    !action &&
    kept.length === 0 &&
    activeArea().matches('[data-stage="open"]') &&
    note.querySelector('[role="status"]');
  query(HTMLElement, "[data-says]", activeArea()).replaceChildren(...kept, note);
  if (autoHide) timer = setTimeout(clearMessages, SHOW_MS);
  mark(key);
}

/** Makes the message that is shown stay beside later ones, until `clearMessages`. */
export function keepMessage() {
  for (const note of document.querySelectorAll("[data-message]")) note.setAttribute("data-kept", "");
}

/** Marks and focuses the field that a message is about. @param {string} key */
function mark(key) {
  const fields = /** @type {NodeListOf<HTMLElement>} */ (activeArea().querySelectorAll(`[data-errors~="${key}"]`));
  const field = [...fields].find((el) => !el.closest("[hidden]"));
  if (!field) return;
  field.closest("details")?.setAttribute("open", "");
  field.setAttribute("aria-invalid", "true");
  field.focus();
}

export function clearMessages() {
  clearTimeout(timer);
  for (const el of document.querySelectorAll("[data-says]")) el.replaceChildren();
  for (const el of document.querySelectorAll("[data-errors]")) el.removeAttribute("aria-invalid");
}
