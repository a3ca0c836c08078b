// The tabs and browsers of `vault-model.js`.
import { Server } from "../vault/server.js";
import { FakeCopies, FakeVaultServer } from "./fake-server.js";

/** What the tabs of one browser share. */
export class Browser {
  isOnline = true;
  /** For each secret, the entries that one of the tabs has last loaded, and that nobody has given up since. */
  held = new Map();
  /** The secrets that this browser knows to have ended. */
  ended = new Set();

  /** @param {boolean} keepsCopies */
  constructor(keepsCopies) {
    this.copies = keepsCopies ? new FakeCopies() : null;
  }
}

export class Tab {
  /** The open vault, or `null` while it is locked. */
  vault = null;
  secret = "";
  /** The entries that this tab last showed. */
  shown = [];
  /**
   * The open dialog, with the `name` of the action that submits it and all that it was opened with.
   * @type {{ name: string, secret: string } | null}
   */
  dialog = null;

  /** @param {Map<string, unknown[]>} lists the server's @param {Browser} browser */
  constructor(lists, browser) {
    this.browser = browser;
    this.network = Object.assign(new FakeVaultServer(), { lists });
    this.server = new Server((...request) => (this.isOnline ? this.network.fetch(...request) : Promise.reject()));
  }

  get isOnline() {
    return this.browser.isOnline;
  }

  get copies() {
    return this.browser.copies;
  }

  get held() {
    return this.browser.held;
  }

  get ended() {
    return this.browser.ended;
  }

  /** Locks the vault. As on the page, only the dialog that edits an entry is kept. */
  lock() {
    this.vault = null;
    if (this.dialog?.name !== "edit") this.dialog = null;
    if (!this.copies) this.held.clear();
  }

  /** @param {{ id: string }[]} entries */
  giveUp(entries) {
    const kept = this.held.get(this.secret).filter(({ id }) => !entries.some((entry) => entry.id === id));
    this.held.set(this.secret, kept);
  }
}
