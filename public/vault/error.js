// @ts-check
/** The errors of a vault. They carry only codes, because the translated texts are in the page. */

/** An error in input that was typed, scanned or loaded. */
export class InputError extends Error {
  /**
   * @param {string} code
   * @param {string | null} [field] the field in which it was typed
   * @param {Record<string, string>} [slots] the values for the placeholders of its text
   */
  constructor(code, field = null, slots = {}) {
    super(code);
    this.name = "InputError";
    this.code = code;
    this.field = field;
    this.slots = slots;
  }
}

/**
 * A request to the server failed. The kind `unconfirmed` means that a write got no clear response, so it may or may not
 * have taken effect.
 * @typedef {"offline" | "busy" | "full" | "account-required" | "down" | "refused" | "unconfirmed"} Kind
 */
export class ApiError extends Error {
  /**
   * @param {Kind} kind
   * @param {{ wait?: number | null, type?: string | null, detail?: string | null }} [told] what the server said. For
   * `busy`, `wait` is in seconds. For `refused`, `type` (`urn:postern:…`) and `detail` describe the problem.
   */
  constructor(kind, { wait = null, type = null, detail = null } = {}) {
    super(detail ?? kind);
    this.name = "ApiError";
    this.kind = kind;
    this.wait = wait;
    this.type = type;
    this.detail = detail;
  }
}

/** The vault was deleted, or its secret was replaced. */
export class Ended extends Error {
  /** @param {import("./sealed.js").Notice} notice @param {string} fingerprint of the vault */
  constructor({ event }, fingerprint) {
    super(event);
    this.name = "Ended";
    this.event = event;
    this.fingerprint = fingerprint;
  }
}

/** Another device changed the entry first. The vault has been reloaded since. */
export class Conflict extends Error {
  /** @param {boolean} gone whether the entry was removed */
  constructor(gone) {
    super(gone ? "gone" : "changed");
    this.name = "Conflict";
    this.gone = gone;
  }
}
