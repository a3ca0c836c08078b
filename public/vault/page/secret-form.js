// @ts-check
/**
 * The forms that ask for the vault's secret. It is typed, filled in by a password manager, or scanned from its printed
 * QR code.
 */
import { IDLE_TIMEOUT_MS, after } from "../idle.js";
import { run } from "./actions.js";
import { onSubmit, query } from "./dom.js";
import { erase } from "./erase.js";
import { loadMarkup } from "./markup.js";

/** @param {string} name */
const formOf = (name) => query(HTMLFormElement, `form[data-do="${name}"]`);

/** @param {string} name */
const fieldOf = (name) => query(HTMLInputElement, ".input", formOf(name));

/** @param {string} name */
const toggleOf = (name) => query(HTMLButtonElement, "[aria-pressed]", formOf(name));

/** @param {string} name the name of the form @param {(secret: string) => Promise<void>} fn */
export function onSecret(name, fn) {
  const field = fieldOf(name);
  let cancelClearing = () => {};

  /**
   * Clears the field after the idle timeout. If a secret fails to open a vault, it stays in the field so that the user
   * can correct it, but it must not stay there indefinitely.
   */
  function clearLater() {
    cancelClearing();
    cancelClearing = after(IDLE_TIMEOUT_MS, () => clearSecret(name));
  }

  async function scanSecret() {
    const [{ scan }] = await Promise.all([import("./camera.js"), loadMarkup()]);
    const secret = await scan();
    if (secret === null) return;
    field.value = secret;
    clearLater();
    await fn(secret);
  }

  onSubmit(name, () => {
    const typed = field.value;
    // An earlier action that unlocks the vault clears the field, and this secret is then no longer needed.
    void run(() => (typed !== "" && field.value === "") || fn(typed), field);
  });
  query(HTMLElement, '[data-press="scan-id"]', formOf(name)).addEventListener("click", () => run(scanSecret));
  toggleOf(name).addEventListener("click", () => setVisible(name, field.type === "password"));
  field.addEventListener("input", clearLater);
  addEventListener("pagehide", () => clearSecret(name));
}

/** @param {string} name the name of the form */
export function clearSecret(name) {
  formOf(name).reset();
  erase(fieldOf(name));
  setVisible(name, false);
}

/** @param {string} name @param {boolean} isVisible */
function setVisible(name, isVisible) {
  fieldOf(name).type = isVisible ? "text" : "password";
  toggleOf(name).setAttribute("aria-pressed", String(isVisible));
}
