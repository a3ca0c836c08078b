// @ts-check
/**
 * Submits a form as soon as its code is complete: `data-digits` on the field is the number of digits. The checkbox
 * in `data-auto-submit` switches this off for this browser, on every page.
 */

const SETTING = "submit-codes";

/**
 * Returns whether a text is a complete code. Like the server, ignores white space, dashes and invisible characters, and
 * accepts digits of every script.
 * @param {string} text
 * @param {number} digits
 */
export function isComplete(text, digits) {
  const code = text.replace(/[\s\p{Pd}\p{Cf}\u2212]/gu, "");
  return /^\p{Nd}+$/u.test(code) && [...code].length === digits;
}

/**
 * Returns the code in a text, if there is exactly one. Among other words, a code is one number or two halves.
 * @param {string} text
 * @param {number} digits
 */
export function findCode(text, digits) {
  if (isComplete(text, digits)) return text;

  const half = String.raw`\p{Nd}{${digits / 2}}`;
  const number = new RegExp(String.raw`(?<![\p{Nd}a-z])${half}(?:[\s\p{Pd}]?${half})+(?![\p{Nd}a-z])`, "giu");
  const codes = new Set(text.match(number)?.filter((match) => isComplete(match, digits)));
  return codes.size === 1 ? [...codes][0] : undefined;
}

/** Reads the setting. If storage is disabled, the setting applies only to this page. */
function isEnabled() {
  try {
    return localStorage.getItem(SETTING) !== "off";
  } catch {
    return true;
  }
}

/** @param {boolean} enabled */
function remember(enabled) {
  try {
    localStorage.setItem(SETTING, enabled ? "on" : "off");
  } catch {
    // Storage is disabled; see `isEnabled`.
  }
}

/**
 * @param {HTMLInputElement} field
 * @param {HTMLInputElement | null | undefined} box the checkbox, if this page has one
 */
function watch(field, box) {
  const button = /** @type {HTMLElement | null | undefined} */ (field.form?.querySelector("[type=submit]"));
  const digits = Number(field.getAttribute("data-digits"));
  const description = field.getAttribute("aria-describedby") ?? "";
  const isOn = () => box?.checked ?? isEnabled();

  const describe = () => field.setAttribute("aria-describedby", isOn() ? `${description} ${field.id}-auto-submit` : description);
  describe();
  box?.addEventListener("change", describe);

  field.addEventListener("input", () => {
    const code = findCode(field.value, digits);
    if (!code) return;

    field.value = code;
    if (isOn()) button?.click();
  });
}

function start() {
  const option = document.querySelector("[data-auto-submit]");
  const box = option?.querySelector("input");
  if (option && box) {
    box.checked = isEnabled();
    box.addEventListener("change", () => remember(box.checked));
    option.removeAttribute("hidden");
  }

  for (const field of document.querySelectorAll("input[data-digits]")) watch(/** @type {HTMLInputElement} */ (field), box);
}

if (typeof document !== "undefined") start();
