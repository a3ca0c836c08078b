// @ts-check
/**
 * An open vault with all its actions. This module is independent of the page.
 *
 * Every action that changes the vault waits for its turn, loads what other devices have changed, and is then stored
 * whole or not at all. It throws Ended if the vault was deleted or its secret replaced, and ApiError if a request fails.
 */
import { Codes, step } from "./code.js";
import { Contents, Outdated } from "./contents.js";
import { isTrashed } from "./entries.js";
import { Conflict, ApiError, Ended, InputError } from "./error.js";
import { identify } from "./identity.js";
import { planMerge } from "./merge.js";
import { fitsOld, nameOf, splitName } from "./old.js";
import { check, checkItem, same } from "./otp.js";
import { rebase } from "./rebase.js";
import { isReadable } from "./sameness.js";

/**
 * @typedef {import("./contents.js").Copies} Copies
 * @typedef {import("./entries.js").Entry} Entry
 * @typedef {import("./identity.js").Identity} Identity
 * @typedef {import("./merge.js").Choice} Choice
 * @typedef {import("./otp.js").Item} Item
 * @typedef {import("./otp.js").Otp} Otp
 * @typedef {import("./server.js").Server} Server
 */

/** The maximum number of attempts to change the vault. An attempt fails if another device changes the vault first. */
const MAX_TRIES = 20;

/** How many seconds to wait for the server's answer if there is a copy to show instead. */
const PATIENCE = 5;

export class Vault {
  #server;
  #contents;
  #codes = new Codes();
  /** The action that was queued last. @type {Promise<unknown>} */
  #last = Promise.resolve();

  /** Whether the server did not answer the last check, so that the entries are a copy from the time `checkedAt`. */
  isCopy = false;
  /** Whether this is the offline copy of a vault that has ended. It can be read, but not changed. */
  isRemnant = false;
  /** Whether this tab has deleted the vault, and not another device. */
  isDeletedHere = false;

  /**
   * Loads and decrypts the vault with this secret. If the server does not answer, it opens this device's offline copy,
   * if there is one. Throws InputError `uuid` or `mistyped` for an invalid secret, Ended, or ApiError.
   * @param {string} uuid
   * @param {Server} server
   * @param {Copies | null} [copies] if this device stores copies
   */
  static async open(uuid, server, copies = null) {
    const vault = new Vault(await identify(uuid), server, copies);
    const copy = await copies?.read(vault.identity).catch((error) => reportError(error));
    try {
      await vault.#check(copy ? PATIENCE : undefined);
    } catch (error) {
      if (!copy || !vault.isCopy) throw error;
      await vault.#contents.loadCopy(copy);
      vault.#refuseIfEnded();
    }
    return vault;
  }

  /**
   * Opens the offline copy of a vault that has ended. Returns `null` if there is none.
   * @param {string} uuid
   * @param {Server} server
   * @param {Copies} copies
   */
  static async openRemnant(uuid, server, copies) {
    const vault = new Vault(await identify(uuid), server);
    const copy = await copies.read(vault.identity);
    if (!copy) return null;
    await vault.#contents.loadCopy(copy);
    return Object.assign(vault, { isCopy: true, isRemnant: true });
  }

  /** @param {Identity} identity @param {Server} server @param {Copies | null} [copies] */
  constructor(identity, server, copies = null) {
    this.identity = identity;
    this.#server = server;
    this.#contents = new Contents(identity, server, copies);
  }

  get uuid() {
    return this.identity.uuid;
  }

  /** All entries, including those in the trash. This is the same array for as long as nothing changes. */
  get all() {
    return this.#contents.entries;
  }

  /** The entries outside the trash, sorted by issuer and then by account. Unreadable entries come last. */
  get entries() {
    return this.all.filter((entry) => !isTrashed(entry));
  }

  /** The entries in the trash, the most recently trashed first. */
  get trashed() {
    return this.all.filter(isTrashed).sort((a, b) => (b.trashedOn ?? 0) - (a.trashedOn ?? 0));
  }

  /** The entries outside the trash, the newest first. */
  get newestFirst() {
    return this.#contents.oldestFirst.filter((entry) => !isTrashed(entry)).reverse();
  }

  /** The entries that this device still has, but the server does not. Changing one of them uploads it. */
  get missing() {
    return this.#contents.missing;
  }

  /** Says that the vault was deleted, or that its secret was replaced. */
  get ending() {
    return this.#contents.ending;
  }

  /** When the server last confirmed the entries, in milliseconds since the epoch. An old copy may not say. */
  get checkedAt() {
    return this.#contents.checkedAt;
  }

  /**
   * Whether a replacement of the secret is unfinished, so that some entries may still be in the vault of the old
   * secret.
   */
  get isReplacing() {
    return this.#contents.marker !== undefined;
  }

  /** Whether the server has nothing under this secret, and this device has no entries either. */
  get isNew() {
    return !this.isCopy && this.#contents.isUnknown;
  }

  /** How many more entries the vault can hold. */
  get room() {
    return this.#contents.roomIn("own");
  }

  /** The seconds to add to the device's clock to get the server's time. */
  get offset() {
    return this.#server.offset;
  }

  /** The maximum error of `offset`, in seconds. */
  get uncertainty() {
    return this.#server.uncertainty;
  }

  /** Writes the offline copy for the first time. From then on, it follows each change. */
  writeCopy() {
    return this.withContents((contents) => contents.writeCopy());
  }

  /**
   * Loads the changes from other devices, or sets `isCopy` if the server does not answer. Entries that still exist keep
   * their `key`. Call this before showing or exporting a key. Throws Ended.
   */
  refresh() {
    return this.#enqueue(async () => {
      if (this.isRemnant) return;
      await this.#check(PATIENCE).catch((error) => {
        if (!(error instanceof ApiError)) throw error;
      });
    });
  }

  /**
   * Runs an action on the vault's latest contents. If another device changes the vault before `fn` has stored its
   * changes, `fn` runs again.
   * @template T
   * @param {(contents: Contents) => Promise<T>} fn
   * @param {number} [patience] how many seconds to wait for the server. It is short if the server has already failed.
   * @returns {Promise<T>}
   */
  withContents(fn, patience = this.isCopy ? PATIENCE : undefined) {
    return this.#enqueue(async () => {
      if (this.isRemnant) throw new InputError("remnant");
      for (let tries = 0; tries < MAX_TRIES; tries += 1) {
        await this.#check(patience);
        try {
          return await fn(this.#contents);
        } catch (error) {
          if (!(error instanceof Outdated)) throw error;
        }
      }
      throw new Conflict(false);
    });
  }

  /** Creates the vault on the server, unless it exists. Other devices can then tell it from a mistyped secret. */
  create() {
    return this.withContents(async (contents) => {
      if (contents.isUnknown) await contents.commit("own", { notice: { type: "notice", event: "emptied" } });
    });
  }

  /**
   * Adds entries as `planMerge` says, in the format of `open2fa` if `old` is set. If `answers` are given, they must
   * answer every question of the plan. Otherwise this throws InputError `differs`, and the person has to be asked again.
   *
   * Throws InputError `old` if `open2fa` cannot represent an item, `long-note` or `long-tags` if a note or a tag would
   * be lost, and `no-room` if the entries do not all fit.
   * @param {Item[]} items
   * @param {{ old?: boolean, answers?: ReadonlyMap<string, Choice> }} [how]
   * @returns {Promise<{ added: Entry[], restored: number, updated: number }>} `updated`: how many entries outside the
   * trash have changed
   */
  add(items, { old = false, answers } = {}) {
    return this.withContents(async () => {
      if (old && !items.every(fitsOld)) throw new InputError("old");
      const plan = planMerge(items, this.all, answers);
      if (answers && plan.questions.some(({ id }) => !answers.has(id))) throw new InputError("differs");

      // The format of `open2fa` encrypts a key always in the same way, so its list cannot hold a key twice.
      const isAdded = (/** @type {Entry} */ { item }) => plan.fresh.some(({ secret }) => secret === item?.secret);
      const twin = old && this.all.find((entry) => entry.format === "old" && isAdded(entry));
      if (twin) throw new InputError("known", null, { name: twin.name ?? "" });
      return this.#merge(plan, old ? "old" : "own");
    });
  }

  /**
   * Applies an edit to an entry, and keeps what other devices have changed in other fields. In the format of `open2fa`,
   * only the name can change. Editing an entry in the trash restores it.
   *
   * Throws Conflict if another device has meanwhile changed the same field, or has deleted the entry or moved it to the
   * trash. Throws InputError `old` or `long-note`.
   * @param {Entry} entry as it was when the edit began
   * @param {Item} edited
   * @returns {Promise<Entry>}
   */
  change(entry, edited) {
    return this.withContents(async (contents) => {
      const now = isTrashed(entry) ? this.#current(entry) : this.#listed(entry);
      const { item, hasClash } = rebase(entry.item ?? {}, checkItem(edited), now.item);
      if (hasClash) throw new Conflict(false);

      if (now.format === "own") await this.#revise(now, item);
      else if (!fitsOld(item) || item.secret !== now.item.secret) throw new InputError("old");
      else await contents.commit("old", { put: [{ ...now, item, name: nameOf(item) }] });
      return this.#current(entry);
    });
  }

  /** Pins or unpins an entry in our own format. @param {Entry} entry @param {boolean} pinned */
  pin(entry, pinned) {
    return this.withContents(() => {
      const now = this.#listed(entry);
      return this.#revise(now, checkItem({ ...now.item, pinned }));
    });
  }

  /**
   * Moves an entry to the trash, and returns the trashed entry. The format of `open2fa` cannot store the day of
   * deletion, so such an entry is converted first. Throws Conflict if the entry no longer exists.
   * @param {Entry} entry
   * @param {number} day today, in days since 1970
   * @returns {Promise<Entry>}
   */
  trash(entry, day) {
    return this.withContents(async (contents) => {
      const now = this.#current(entry);
      if (now.format === "own" || !now.otp) {
        await this.#revise(now, now.item, now.trashedOn ?? day);
        return this.#current(entry);
      }

      const converted = splitName(now.otp);
      // Add the converted entry only if it is not in the trash yet. An interrupted earlier attempt may have added it.
      const isConverted = (/** @type {Entry} */ { item }) => item !== null && same(item, converted);
      if (!this.trashed.some(isConverted)) await contents.commit("own", { put: [{ item: converted, trashedOn: day }] });
      await contents.commit("old", { remove: [now] });
      return this.trashed.find(isConverted) ?? entry;
    });
  }

  /** Takes an entry out of the trash. Throws Conflict if it is gone. @param {Entry} entry */
  restore(entry) {
    return this.withContents(() => {
      const now = this.#current(entry);
      return this.#revise(now, now.item);
    });
  }

  /**
   * Deletes entries permanently. Throws Conflict, and deletes none of them, if another device has changed or restored
   * one of them meanwhile.
   * @param {readonly Entry[]} entries
   */
  remove(entries) {
    return this.withContents(async (contents) => {
      const blobs = new Map(entries.map(({ key, blob }) => [key, blob]));
      const remaining = () => this.all.filter(({ key }) => blobs.has(key));
      if (remaining().some(({ key, blob }) => blob !== blobs.get(key))) throw new Conflict(false);

      await contents.commit("old", { remove: inFormat("old", remaining()) });
      await contents.delete(inFormat("own", remaining()));
      if (remaining().length > 0) throw new Conflict(false);
    });
  }

  /**
   * Deletes the whole vault, and leaves a notice for other devices. Throws InputError `not-deleted` if the vault has
   * entries that the person has not been told about.
   * @param {readonly Entry[]} counted
   */
  destroy(counted) {
    return this.withContents(async (contents) => {
      const keys = new Set(counted.map(({ key }) => key));
      if (this.all.some(({ key }) => !keys.has(key))) throw new InputError("not-deleted");
      const old = inFormat("old", this.all);
      await contents.end({ type: "notice", event: "deleted" }, inFormat("own", this.all), old.length > 0);
      this.isDeletedHere = true;
      await contents.commit("old", { remove: old });
    });
  }

  /** Uploads the entries that the server no longer has, and returns their number. */
  upload() {
    return this.withContents(async (contents) => {
      const { length } = this.missing;
      for (const format of /** @type {const} */ (["own", "old"]))
        await contents.commit(format, { put: inFormat(format, this.missing).filter(isReadable) });
      return length;
    });
  }

  /** Removes entries that the server no longer has from this device too. @param {readonly Entry[]} entries */
  forget(entries) {
    return this.withContents((contents) => contents.forget(entries));
  }

  /**
   * Returns the next HOTP code. First increments the counter on the server, so that no two devices use the same one.
   * Throws Conflict if the entry was removed.
   * @param {Entry} entry
   * @returns {Promise<{ code: string, counter: number }>}
   */
  press(entry) {
    return this.withContents(async (contents) => {
      // Upload a missing entry first, because the server may have a higher counter for it.
      if (this.missing.includes(this.#listed(entry))) await contents.commit("own", { put: [this.#listed(entry)] });
      const now = this.#listed(entry);
      const otp = now.item;
      if (otp.type !== "hotp") throw new InputError("type");
      await this.#revise(now, check({ ...otp, counter: otp.counter + 1 }));
      return { code: await this.#codes.at(otp, otp.counter), counter: otp.counter };
    }, PATIENCE);
  }

  /**
   * Converts entries from the format of `open2fa` into Postern's own. It adds the new entries before it deletes the old
   * ones.
   * @param {Entry[]} entries
   * @returns {Promise<Entry[]>} the new entries
   */
  convert(entries) {
    return this.withContents(async (contents) => {
      const keys = new Set(entries.map(({ key }) => key));
      const old = inFormat("old", this.all).filter(({ key, otp }) => otp && keys.has(key));
      const otps = old.flatMap(({ otp }) => (otp ? splitName(otp) : []));
      const { added } = await this.#merge(planMerge(otps, inFormat("own", this.all)), "own");
      await contents.commit("old", { remove: old });
      return added;
    });
  }

  /**
   * Returns the codes of a TOTP entry. Cheap enough to be called every second.
   * @param {Entry} entry
   * @param {number} seconds since the epoch
   * @returns {Promise<{ code: string, next: string, left: number }>} `left` is the number of seconds until `next`
   */
  async codeOf({ otp }, seconds) {
    if (!otp || otp.type === "hotp") throw new InputError("type");
    const { counter, left } = step(otp, seconds);
    const [code, next] = await Promise.all([this.#codes.at(otp, counter), this.#codes.at(otp, counter + 1)]);
    return { code, next, left };
  }

  /**
   * Runs `fn` after all earlier actions, so that none sees the intermediate state of another.
   * @template T
   * @param {() => Promise<T>} fn
   */
  #enqueue(fn) {
    const action = this.#last.then(fn);
    this.#last = action.catch(() => {});
    return action;
  }

  /** Loads the server's vault. Throws Ended or ApiError. @param {number} [patience] in seconds */
  async #check(patience) {
    try {
      await this.#contents.load(patience);
      this.isCopy = false;
    } catch (error) {
      this.isCopy ||= error instanceof ApiError;
      throw error;
    } finally {
      this.#refuseIfEnded();
    }
  }

  #refuseIfEnded() {
    if (this.ending) throw new Ended(this.ending, this.identity.fingerprint);
  }

  /** @param {import("./merge.js").Plan} plan @param {"own" | "old"} format that of new entries */
  async #merge({ fresh, updates, known, losses }, format) {
    if (losses[0]) throw new InputError(losses[0].kind);
    const room = this.#contents.roomIn(format);
    if (fresh.length > room) throw new InputError("no-room", null, { room: String(room) });

    const before = new Set(this.all.map(({ key }) => key));
    const uploads = inFormat("own", this.missing).filter((entry) => known.includes(entry) && !updates.has(entry));
    const changed = [...uploads.filter(isReadable), ...[...updates].map(([entry, item]) => revision(entry, item))];
    const drafts = fresh.map((item) => ({ item }));
    await this.#contents.commit("own", { put: format === "own" ? [...changed, ...drafts] : changed });
    if (format === "old") await this.#contents.commit("old", { put: drafts });

    const restored = [...updates.keys()].filter(isTrashed).length;
    return { added: this.all.filter(({ key }) => !before.has(key)), restored, updated: changed.length - restored };
  }

  /**
   * Stores the next revision of an entry in our own format, unless the server already has exactly that.
   * @param {Entry & { item: Item }} entry
   * @param {Item} item
   * @param {number} [trashedOn]
   */
  async #revise(entry, item, trashedOn) {
    const isStored = same(entry.item, item) && entry.trashedOn === trashedOn && !this.missing.includes(entry);
    if (!isStored) await this.#contents.commit("own", { put: [revision(entry, item, trashedOn)] });
  }

  /** Returns the latest revision of an entry, or throws Conflict if it is gone. @param {Entry} entry */
  #current(entry) {
    const now = this.#contents.current(entry);
    if (!now) throw new Conflict(true);
    if (!isReadable(now)) throw new InputError("type");
    return now;
  }

  /** Like `#current`, but an entry in the trash counts as gone. @param {Entry} entry */
  #listed(entry) {
    const now = this.#current(entry);
    if (isTrashed(now)) throw new Conflict(true);
    return now;
  }
}

/** @param {Entry} entry @param {Item} item @param {number} [trashedOn] */
const revision = (entry, item, trashedOn) => ({ ...entry, item, rev: entry.rev + 1, trashedOn });

/** @param {"own" | "old"} format @param {readonly Entry[]} entries */
const inFormat = (format, entries) => entries.filter((entry) => entry.format === format);
