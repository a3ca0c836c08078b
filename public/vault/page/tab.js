// @ts-check
/**
 * Keeps the vault's ID in session storage. If the browser does not allow that, reloading the page closes the vault. A
 * new ID is not stored before the user has saved it; until then, the browser asks before it leaves the page.
 */

const NAME = "postern-vault";

/** @template T @param {() => T} fn @returns {T | null} `null` if there is no storage */
function tryStorage(fn) {
  try {
    return fn();
  } catch {
    return null;
  }
}

/** @param {string} uuid */
export const save = (uuid) => tryStorage(() => sessionStorage.setItem(NAME, uuid));

export const load = () => tryStorage(() => sessionStorage.getItem(NAME));

export const clear = () => tryStorage(() => sessionStorage.removeItem(NAME));

/** @param {boolean} enabled whether the browser asks before it leaves the page @param {WindowEventHandlers} [tab] */
export function askBeforeLeaving(enabled, tab = window) {
  tab.onbeforeunload = enabled ? () => true : null;
}
