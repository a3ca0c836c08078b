// @ts-check
/**
 * While the vault is locked, the page shows one of three cards: `begin` for newcomers, `secret` for typing the vault's
 * secret, or `passkey` for unlocking with a passkey.
 */
import { query, show, showOnly } from "./dom.js";
import { hasPasskey } from "./remembered.js";
import { local } from "./storage.js";

/**
 * The name of a flag in local storage, which records that a vault has been unlocked in this browser. It is `false` if
 * that vault has since been deleted, and reveals nothing else.
 */
const USED = "used";

/** @param {boolean} isUsed whether the page should expect somebody who has a vault */
export function expectVault(isUsed) {
  if (isUsed) local.write(USED, true);
  else local.remove(USED);
}

/** Keeps the page from saying that the vault is locked, although a passkey may still be linked to it. */
export function noteDeleted() {
  local.write(USED, false);
}

/**
 * Chooses the card to show first. It is `passkey` if this browser remembers a passkey, `secret` if a vault has been
 * used here or the page is offline, and otherwise `begin`.
 */
export function likelyCard() {
  if (local.read(USED) === false) return "begin";
  if (hasPasskey()) return "passkey";
  return local.read(USED) || document.querySelector("[data-is-offline]") ? "secret" : "begin";
}

/** @param {string} card */
export function showCard(card) {
  showOnly(document, "data-if-passkey", hasPasskey() ? "yes" : "no");
  show(card);
  void mentionOfflineCopy();
}

/** Returns whether this browser keeps an offline copy of any vault. */
export async function hasOfflineCopy() {
  try {
    // Offline use is off unless the page is cached, and then its module need not be loaded.
    if ((await caches.keys()).length === 0) return false;
    const { copies } = await import("./offline.js");
    return (await copies.fingerprints()).length > 0;
  } catch {
    // A browser that blocks storage refuses to say.
    return false;
  }
}

/** Says on the locked page whether this browser keeps an offline copy. */
export async function mentionOfflineCopy() {
  const hasCopy = await hasOfflineCopy();
  for (const card of document.querySelectorAll(".vault-card"))
    showOnly(card, "data-if-offline", hasCopy ? "yes" : "no");
}

/** Moves the focus to the field or the main button of the card that is shown. */
export function focusCard() {
  query(HTMLElement, ".vault-card:not([hidden]) :is(.input, .filled)").focus();
}
