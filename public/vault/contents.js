// @ts-check
/**
 * This device's view of a vault on the server, and the one way to change that vault.
 *
 * A vault has two lists on the server. `own` has the entries in Postern's format, and `old` has those in the format of
 * the `open2fa` command-line tool. A *blob* is one encrypted entry, as the server stores it.
 *
 * A vault without entries holds a *notice* that says why: it is empty, it was deleted, or its secret was replaced. So
 * if the server has nothing at all for a vault that this device knows, the server has lost it. A vault with entries holds
 * a notice too, once one of them has been deleted permanently.
 */
import { withDeletions, withoutDeleted } from "./deletions.js";
import { Reader, compare } from "./entries.js";
import { ApiError } from "./error.js";
import { newUuid } from "./identity.js";
import { findMissing } from "./missing.js";
import { combine } from "./merge.js";
import { nameOf, sealOld } from "./old.js";
import { seal } from "./sealed.js";
import { NO_LIST } from "./server.js";

/**
 * @typedef {import("./entries.js").Entry} Entry
 * @typedef {import("./identity.js").Identity} Identity
 * @typedef {import("./otp.js").Item} Item
 * @typedef {import("./sealed.js").Marker} Marker
 * @typedef {import("./sealed.js").Notice} Notice
 * @typedef {import("./server.js").List} List
 * @typedef {import("./server.js").Stored} Stored
 * @typedef {import("./server.js").Server} Server
 * @typedef {"own" | "old"} Format
 * @typedef {import("./copies.js").Copy} Copy
 * @typedef {{ read: (identity: Identity) => Promise<Copy | null | undefined>, write: typeof import("./copies.js").write }} Copies
 * `read` returns `undefined` while offline use is off
 * @typedef {Partial<Omit<Entry, "item">> & { item: Item | Marker | Notice }} Draft an entry to store. It replaces the
 * server's entry with the same `key`, if there is one.
 */

/** The maximum number of entries in each list of a vault, including those in the trash. */
export const MAX_ENTRIES = 1000;

/** How often the offline copy of an unchanged vault is written again, so that it says a recent time. */
const COPY_INTERVAL_MS = 5 * 60_000;

/** Another device has changed the vault since it was loaded, so nothing was stored. */
export class Outdated extends Error {}

export class Contents {
  #identity;
  #server;
  #reader;
  #copies;
  /** @type {Record<Format, List>} */
  #lists = { own: NO_LIST, old: NO_LIST };
  /** The decrypted `#lists`, in their order. @type {Entry[]} */
  #stored = [];
  #updatedAt = -Infinity;
  /** The entries that were in the offline copy when this tab last read or wrote it. @type {Set<string>} */
  #copied = new Set();

  /** All entries, including the trashed and the missing ones, the oldest first. @type {readonly Entry[]} */
  oldestFirst = [];
  /** The same entries, sorted by issuer and then by account. @type {readonly Entry[]} */
  entries = [];
  /** The entries that this device has, but the server no longer does (see `missing.js`). @type {readonly Entry[]} */
  missing = [];
  /** Says that the vault was deleted, or that its secret was replaced. @type {Notice | undefined} */
  ending;
  /** When the server last confirmed this view, in milliseconds since the epoch. @type {number | undefined} */
  checkedAt;

  /** @param {Identity} identity @param {Server} server @param {Copies | null} [copies] */
  constructor(identity, server, copies = null) {
    this.#identity = identity;
    this.#server = server;
    this.#copies = copies;
    this.#reader = new Reader(identity);
  }

  /** The special entry that marks an unfinished replacement of the vault's secret (see `replacement.js`). */
  get marker() {
    return this.#stored.find(({ special }) => special?.type === "replacement");
  }

  get #notice() {
    return this.#stored.find(({ special }) => special?.type === "notice");
  }

  /** What the vault's notice says, if it has one. */
  get #told() {
    const special = this.#notice?.special;
    return special?.type === "notice" ? special : undefined;
  }

  /** Whether neither the server nor this device has anything of this vault. */
  get isUnknown() {
    return this.#stored.length + this.entries.length === 0;
  }

  /** Returns how many more entries fit into a list. @param {Format} format */
  roomIn(format) {
    return MAX_ENTRIES - this.#lists[format].items.length + (format === "own" && this.#notice ? 1 : 0);
  }

  /** Returns the latest known revision of an entry. @param {Entry} entry */
  current(entry) {
    return this.entries.find(({ key }) => key === entry.key);
  }

  /**
   * Brings the view up to date. This is cheap if nothing has changed.
   * @param {number} [patience] how many seconds to wait for the server to answer
   */
  async load(patience) {
    const fetch = (/** @type {Format} */ format) =>
      this.#server.list(this.#identity[format].id, this.#lists[format], patience);
    const [own, old] = await Promise.all([fetch("own"), fetch("old")]).catch(async (error) => {
      // Another tab may have learnt that the vault has ended while the server still answered.
      this.ending ??= (await this.#peekAtCopy())?.ending;
      throw error;
    });

    this.checkedAt = Date.now();
    const isSame = own === this.#lists.own && old === this.#lists.old;
    const isDue = Math.abs(this.checkedAt - this.#updatedAt) >= COPY_INTERVAL_MS;
    if (!isSame || isDue || (await this.#hasCopyChanged())) await this.#update({ own, old });
  }

  /** Reads the offline copy. If that fails, `#update` reports it. */
  #peekAtCopy() {
    return this.#copies?.read(this.#identity).catch(() => undefined);
  }

  /** Returns whether another tab has changed the entries of the offline copy, which all tabs share. */
  async #hasCopyChanged() {
    const copy = await this.#peekAtCopy();
    if (!copy) return false;
    const blobs = blobsIn(copy);
    return blobs.size !== this.#copied.size || [...blobs].some((blob) => !this.#copied.has(blob));
  }

  /** Shows the offline copy in place of the server's vault. @param {Copy} copy */
  async loadCopy(copy) {
    const [entries = []] = await this.#reader.read([copy]);
    this.#show(entries);
    this.#copied = blobsIn(copy);
    this.ending = copy.ending;
    this.checkedAt = copy.checkedAt;
  }

  /** Writes the offline copy now, because offline use has just been turned on. */
  writeCopy() {
    return this.#update(this.#lists);
  }

  /** Gives up entries that the server no longer has. @param {readonly Entry[]} entries */
  forget(entries) {
    return this.#update(this.#lists, entries);
  }

  /**
   * Makes all of these changes to one list, or none of them. Throws Outdated if another device has changed the list
   * since it was loaded, and ApiError `unconfirmed` if it is unknown whether the changes were stored.
   * @param {Format} format
   * @param {{ put?: Draft[], remove?: readonly Entry[], notice?: Notice }} changes
   */
  async commit(format, { put = [], remove = [], notice }) {
    const list = this.#lists[format];
    const positions = new Map(this.#stored.filter((it) => it.format === format).map(({ key }, at) => [key, at]));
    const positionOf = (/** @type {{ key?: string } | undefined} */ entry) => positions.get(entry?.key ?? "");
    const removed = remove.flatMap((entry) => positionOf(entry) ?? []);

    const isEmptied = format === "own" && put.length === 0 && removed.length > 0 && removed.length === positions.size;
    notice ??= isEmptied ? { type: "notice", event: "emptied" } : undefined;
    const added = put.filter((draft) => positionOf(draft) === undefined).length;
    const keepsNotice = Boolean(this.#told?.deleted) && positions.size - removed.length + added <= MAX_ENTRIES;
    const outdatedNotice = notice || (put.length > 0 && !keepsNotice) ? positionOf(this.#notice) : undefined;
    if (outdatedNotice !== undefined) removed.push(outdatedNotice);

    /** @type {import("./server.js").Changes} */
    const changes = { replace: [], remove: removed, add: [] };
    const drafts = [...put.map((draft) => this.#withServersChanges(draft)), ...(notice ? [{ item: notice }] : [])];
    for (const [index, entry] of (await Promise.all(drafts.map((draft) => this.#seal(format, draft)))).entries()) {
      const position = positionOf(put[index]);
      if (position === undefined) changes.add.push(entry);
      else changes.replace.push({ position, entry });
    }

    const isDeletion = notice?.deleted !== undefined;
    if (drafts.length + removed.length > 0)
      await this.#update(await this.#send(format, list, changes, isDeletion), remove);
    else if (remove.length > 0) await this.forget(remove);
  }

  /**
   * Deletes entries of the list `own` permanently, and records that for other devices.
   * @param {readonly Entry[]} entries
   */
  async delete(entries) {
    if (entries.length === 0) return;
    // An entry that only this device has frees no place for the notice, and must not recreate a list that was lost.
    const isStored = entries.some(({ key }) => this.#stored.some((it) => it.key === key));
    const canRecord = isStored || (this.#lists.own !== NO_LIST && this.roomIn("own") > 0);
    await this.commit("own", { remove: entries, notice: canRecord ? withDeletions(this.#told, entries) : undefined });
  }

  /**
   * If a draft is of an entry whose latest change the server has lost, another device may have changed the server's older
   * revision since. That change must not be overwritten.
   * @param {Draft} draft
   * @returns {Draft}
   */
  #withServersChanges(draft) {
    const isSame = (/** @type {Entry} */ { key }) => key === draft.key;
    const stored = this.missing.some(isSame) ? this.#stored.find(isSame) : undefined;
    if (!stored?.item || !("issuer" in draft.item)) return draft;
    return { ...draft, item: combine(draft.item, stored.item), rev: Math.max(draft.rev ?? 0, stored.rev + 1) };
  }

  /**
   * Removes entries of the list `own`, and leaves the notice that the vault has ended.
   *
   * If all entries are in the format of `open2fa`, the notice needs a new list, which the server may refuse. That must
   * not keep anybody from deleting such a vault, or from replacing its leaked secret.
   * @param {Notice} notice
   * @param {readonly Entry[]} remove
   * @param {boolean} usesOpen2fa
   */
  async end(notice, remove, usesOpen2fa) {
    await this.commit("own", { remove, notice }).catch((error) => {
      const isRefused = error instanceof ApiError && error.kind !== "unconfirmed";
      if (!(isRefused && usesOpen2fa && this.#lists.own === NO_LIST)) throw error;
    });
  }

  /**
   * Sends changes to the server, and returns the new lists. If no clear response arrives, it loads the vault to see
   * whether they were stored.
   * @param {Format} format
   * @param {List} before
   * @param {import("./server.js").Changes} changes
   * @param {boolean} isRepeatable whether the changes can safely be tried again if another device has interfered
   */
  async #send(format, before, changes, isRepeatable) {
    try {
      const after = await this.#server.change(this.#identity[format].id, before, changes);
      if (!after) throw new Outdated();
      return { ...this.#lists, [format]: after };
    } catch (error) {
      if (!(error instanceof ApiError && (error.kind === "offline" || error.kind === "down"))) throw error;
    }

    const after = await this.#server.list(this.#identity[format].id, before).catch(() => before);
    const names = new Map(after.items.map(({ enc_secret, name }) => [enc_secret, name]));
    const sent = [...changes.add, ...changes.replace.map(({ entry }) => entry)];
    const isStored =
      after !== before &&
      sent.every(({ enc_secret, name }) => names.get(enc_secret) === name) &&
      !changes.remove.some((position) => names.has(before.items[position]?.enc_secret ?? ""));
    if (!isStored) throw isRepeatable && after !== before ? new Outdated() : new ApiError("unconfirmed");
    return { ...this.#lists, [format]: after };
  }

  /**
   * Shows the server's lists together with the entries that only this device still has, and writes the offline copy.
   * @param {Record<Format, List>} lists
   * @param {readonly Entry[]} [givenUp] entries that this device has deleted, and which are therefore not missing
   */
  async #update(lists, givenUp = []) {
    // A full or damaged disk must not block the vault, so only report an error. Never overwrite a copy unread.
    const copy = await this.#copies?.read(this.#identity).catch((error) => void reportError(error));

    const onServer = { own: lists.own.items, old: lists.old.items };
    const [stored = [], copied = []] = await this.#reader.read(copy ? [onServer, copy] : [onServer]);
    [this.#lists, this.#stored, this.#updatedAt] = [lists, stored, Date.now()];
    const entries = stored.filter(({ special }) => !special);

    this.ending = stored.length === 0 ? copy?.ending : endingOf(this.#told, entries);
    if (this.ending) {
      this.missing = [];
      this.#show(entries);
      if (copy) await this.#storeCopy({ ...copy, ending: this.ending });
      return;
    }

    const dropped = new Set(givenUp.map(({ key }) => key));
    // The copy decides about all that has been in it, because another tab may have given an entry up since.
    if (!copy) this.#copied.clear();
    const onlyInTab = this.oldestFirst.filter(({ blob }) => !this.#copied.has(blob));
    const known = [...onlyInTab, ...copied].filter(({ key }) => !dropped.has(key));
    this.missing = withoutDeleted(findMissing(known, entries), this.#told);
    const newer = new Set(this.missing.map(({ key }) => key));
    this.#show([...entries.filter(({ key }) => !newer.has(key)), ...this.missing]);

    if (copy === undefined || (this.isUnknown && !copy)) return;
    const blobsOf = (/** @type {Format} */ format) =>
      this.oldestFirst.flatMap((it) => (it.format === format ? { enc_secret: it.blob, name: it.name } : []));
    await this.#storeCopy({ own: blobsOf("own"), old: blobsOf("old"), checkedAt: this.checkedAt });
  }

  /** @param {Copy} copy */
  async #storeCopy(copy) {
    try {
      await this.#copies?.write(this.#identity, copy);
      this.#copied = blobsIn(copy);
    } catch (error) {
      reportError(error);
    }
  }

  /** @param {Entry[]} oldestFirst */
  #show(oldestFirst) {
    this.oldestFirst = oldestFirst.filter(({ special }) => !special);
    this.entries = [...this.oldestFirst].sort(compare);
  }

  /** @param {Format} format @param {Draft} draft @returns {Promise<Stored>} */
  async #seal(format, { item, id, rev, trashedOn, unknown, blob, name }) {
    const { own, old } = this.#identity;
    if (format === "old" && item.type === "totp")
      return { enc_secret: blob ?? (await sealOld(old, item.secret)), name: name === undefined ? nameOf(item) : name };
    const header = { id: id || newUuid(), rev: rev || 1, trashedOn, unknown };
    return { enc_secret: await seal(own, { v: 2, ...item, ...header }), name: null };
  }
}

/** @param {Copy} copy */
const blobsIn = ({ own, old }) => new Set([...own, ...old].map(({ enc_secret }) => enc_secret));

/**
 * Returns a vault's notice if it ends the vault. A deleted vault lives again once `open2fa` uploads entries to it,
 * because that program knows no notices.
 * @param {Notice | undefined} notice
 * @param {Entry[]} entries
 */
function endingOf(notice, entries) {
  return notice?.event === "replaced" || (notice?.event === "deleted" && entries.length === 0) ? notice : undefined;
}
