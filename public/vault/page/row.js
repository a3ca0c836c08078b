// @ts-check
/** A row of the list, which shows one entry. */
import { step } from "../code.js";
import { copyOf, query } from "./dom.js";
import { drawIcon } from "./icons.js";
import { text } from "./messages.js";

/** @typedef {import("../vault.js").Entry} Entry */
/** @typedef {import("../vault.js").Vault} Vault */
/** @typedef {{ copy: (row: Row) => void, press: (row: Row) => void, menu: (entry: Entry, button: HTMLElement) => void }} Actions */

/** The period of nearly all entries, in seconds. They share one countdown. */
export const USUAL_PERIOD = 30;

/** For how many seconds before a code expires the next code is shown as well. */
const PREVIEW_SECS = 5;

/** How many entries a notice names. */
const MAX_NAMES = 5;

/** How long a row says that its code was copied, or that it was not. */
const FEEDBACK_MS = { copied: 2000, "not-copied": 6000 };

/**
 * Splits a code into two halves with a no-break space. Steam's five-letter codes are not split.
 * @param {string} code
 */
export function grouped(code) {
  if (code.length < 6) return code;
  const half = Math.ceil(code.length / 2);
  return `${code.slice(0, half)}\u00a0${code.slice(half)}`;
}

/** @param {Entry} entry */
export function nameOf({ item, error }) {
  if (error) return text("broken");
  return item?.issuer || item?.account || text(item?.type === "share" ? "share" : "no-name");
}

/** Names the first few of these entries, and counts the others. @param {readonly Entry[]} entries */
export function listNames(entries) {
  const slots = { names: entries.slice(0, MAX_NAMES).map(nameOf).join(", "), n: entries.length - MAX_NAMES };
  return slots.n > 0 ? text("more-names", slots) : slots.names;
}

/**
 * Fills in the icon, the name and the account of a row in the main list or in the trash.
 * @param {ParentNode} row
 * @param {Entry} entry
 */
export function fillLabel(row, entry) {
  const { item, error } = entry;
  const name = nameOf(entry);
  // Only the prefix tells a share from the one that has replaced it.
  const prefix = item?.type === "share" && item.secret.split("$")[0];
  const account = [item?.issuer && item.account, prefix].filter(Boolean).join(" · ");

  drawIcon(query(HTMLElement, "[data-icon]", row), name);
  query(HTMLElement, "[data-name]", row).textContent = name;
  query(HTMLElement, "[data-account]", row).textContent = error ? text(`error-${error}`) : account;
  query(HTMLElement, "[data-more]", row).setAttribute("aria-label", text("more", { name }));
}

/**
 * Updates a countdown ring to show the fraction of the period that is left.
 * @param {Element} ring
 * @param {number} left
 * @param {number} period in seconds
 */
export function drawRing(ring, left, period) {
  ring.querySelector(".ring-left")?.setAttribute("stroke-dashoffset", String(Math.round(100 * (1 - left / period))));
}

export class Row {
  /** The code that is shown. @type {string | null} */
  code = null;
  /**
   * The TOTP time step or the HOTP counter of the code that is shown.
   * @type {number | null}
   */
  #step = null;
  #next = "";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #feedbackTimer;

  /** @param {Entry} entry @param {Actions} actions */
  constructor(entry, actions) {
    this.entry = entry;
    this.element = query(HTMLLIElement, "li", copyOf("template[data-row]"));
    this.#find("code").addEventListener("click", () => actions.copy(this));
    this.#find("next-press").addEventListener("click", () => actions.press(this));
    this.#find("more").addEventListener("click", () => actions.menu(this.entry, this.#find("more")));
    this.update(entry);
  }

  get name() {
    return nameOf(this.entry);
  }

  /** The link in a quorum share's row that leads to requesting a code. */
  get requestLink() {
    return query(HTMLAnchorElement, "[data-request]", this.element);
  }

  /** @param {string} name */
  #find(name) {
    return query(HTMLElement, `[data-${name}]`, this.element);
  }

  /**
   * Returns the code that is valid now. A row that has been off screen may still be showing an older code.
   * @param {Vault} vault
   * @param {number} seconds since the epoch
   */
  async currentCode(vault, seconds) {
    if (!this.entry.otp || this.entry.otp.type === "hotp") return this.code;
    return (await vault.codeOf(this.entry, seconds)).code;
  }

  /**
   * Updates the row to a new revision of its entry. If a TOTP entry has changed, its code is discarded and computed
   * again on the next tick. An HOTP code stays on screen for as long as it is the entry's latest.
   * @param {Entry} entry
   */
  update(entry) {
    const { item, otp, error, format } = entry;
    if (entry.blob !== this.entry.blob && !this.#showsLatestHotpOf(entry)) {
      [this.code, this.#step, this.#next] = [null, null, ""];
      for (const name of ["digits", "next-code"]) this.#find(name).textContent = "";
    }
    this.entry = entry;

    fillLabel(this.element, entry);
    this.element.classList.toggle("broken", Boolean(error));
    const isShown = {
      badge: format === "old",
      pinned: item?.pinned,
      "has-note": item?.note,
      code: this.code,
      "next-press": otp?.type === "hotp",
      request: item?.type === "share",
      ring: otp && otp.type !== "hotp" && otp.period !== USUAL_PERIOD,
    };
    for (const [name, value] of Object.entries(isShown)) this.#find(name).hidden = !value;

    if (otp?.type === "hotp") this.#find("next-press").setAttribute("aria-label", text("press", { name: this.name }));
    // Put the entry's ID into the link's fragment. The quorum's request page uses it to find this share, once the user
    // has unlocked the vault there.
    const [path] = (this.requestLink.getAttribute("href") ?? "").split("#");
    if (item?.type === "share") this.requestLink.setAttribute("href", `${path}#${entry.id}`);
  }

  /** @param {Entry} entry */
  #showsLatestHotpOf({ otp }) {
    const before = this.entry.otp;
    if (otp?.type !== "hotp" || before?.type !== "hotp") return false;
    return otp.counter - 1 === this.#step && otp.algorithm === before.algorithm && otp.digits === before.digits;
  }

  /** @param {string} code @param {number} counter its HOTP counter or its TOTP time step */
  showCode(code, counter) {
    [this.code, this.#step] = [code, counter];
    this.#find("digits").textContent = grouped(code);
    this.#find("code").hidden = false;
    this.#find("code").setAttribute("aria-label", text("copy-code", { code: grouped(code), name: this.name }));
  }

  /** Says in the row, and to screen readers, whether the code was copied. @param {keyof typeof FEEDBACK_MS} outcome */
  showFeedback(outcome) {
    const announcement = query(HTMLElement, "[data-announcement]");
    this.element.dataset.feedback = outcome;
    announcement.textContent = text(outcome, { name: this.name });

    clearTimeout(this.#feedbackTimer);
    this.#feedbackTimer = setTimeout(() => {
      delete this.element.dataset.feedback;
      announcement.textContent = "";
    }, FEEDBACK_MS[outcome]);
  }

  /**
   * Updates the row's TOTP code and countdown. The list calls this once a second while the row is visible.
   * @param {Vault} vault
   * @param {number} seconds since the epoch
   */
  async tick(vault, seconds) {
    const { entry } = this;
    if (!entry.otp || entry.otp.type === "hotp") return;
    const now = step(entry.otp, seconds);
    if (now.counter !== this.#step) {
      this.#step = now.counter;
      const { code, next } = await vault.codeOf(entry, seconds);
      // Discard the code if the entry was edited or the next time step began while the code was being computed.
      if (this.#step !== now.counter || this.entry.blob !== entry.blob) return;
      this.#next = text("next", { code: grouped(next) });
      this.showCode(code, now.counter);
    }

    if (entry.otp.period !== USUAL_PERIOD) {
      drawRing(this.#find("ring"), now.left, entry.otp.period);
      this.#find("seconds").textContent = text("seconds", { n: Math.ceil(now.left) });
    }
    const preview = now.left <= PREVIEW_SECS ? this.#next : "";
    if (this.#find("next-code").textContent !== preview) this.#find("next-code").textContent = preview;
  }
}
