// @ts-check
/**
 * Replaces the secret of a vault.
 *
 * A vault's IDs and keys are derived from its secret, so every entry has to move to a new vault. That takes several
 * requests, and the tab may be closed after any of them.
 *
 * The first request therefore stores a *marker* in the new vault: a special entry that holds the old secret. Any page
 * that unlocks the new vault and finds the marker moves whatever has not been moved yet. So either the new secret
 * unlocks nothing and the old vault is untouched, or the new secret leads to all entries. The new secret is never
 * stored in the old vault.
 *
 * One request deletes the originals and leaves the notice that locks other devices. It fails if another device has
 * changed the old vault since the entries were copied, and the move then starts again with that change.
 */
import { Contents } from "./contents.js";
import { ApiError } from "./error.js";
import { identify } from "./identity.js";
import { combine } from "./merge.js";
import { same } from "./otp.js";
import { isReadable } from "./sameness.js";

/**
 * @typedef {import("./contents.js").Draft} Draft
 * @typedef {import("./entries.js").Entry} Entry
 * @typedef {Entry & { item: import("./otp.js").Item }} Readable
 * @typedef {import("./server.js").Server} Server
 * @typedef {import("./vault.js").Vault} Vault
 */

/**
 * Begins a replacement by storing the marker in the new vault. Does nothing if an earlier attempt has already stored
 * it. Throws ApiError if the request fails.
 * @param {Vault} vault the vault of the new secret
 * @param {string} oldSecret
 */
export function beginReplacement(vault, oldSecret) {
  return vault.withContents(async (contents) => {
    if (!contents.marker) await contents.commit("own", { put: [{ item: { type: "replacement", secret: oldSecret } }] });
  });
}

/**
 * Moves the entries of the old vault into the new one. It copies them, checks that the server has kept the copies, and
 * then deletes the originals. If it throws ApiError, it is safe to call again.
 * @param {Vault} vault the vault of the new secret
 * @param {Server} server
 * @returns {Promise<{ previous: string, left: readonly Entry[], isOvertaken: boolean } | null>} `previous`: the old
 * secret. `left`: the entries that cannot be read, or that somebody has tampered with. `isOvertaken`: whether another
 * device has deleted the old vault or moved it elsewhere first. `null` if there is no marker.
 */
export function moveEntries(vault, server) {
  return vault.withContents(async (target) => {
    const { marker } = target;
    if (marker?.special?.type !== "replacement") return null;

    const previous = marker.special.secret;
    const successor = vault.identity.fingerprint;
    const source = new Contents(await identify(previous), server);
    await source.load();
    if (source.ending && source.ending.successor !== successor) return { previous, left: [], isOvertaken: true };

    const originals = source.oldestFirst.filter(isReadable);
    const put = draftsFor(originals, target.entries);
    const additions = put.own.filter(({ key }) => !key);
    // In a full vault, the last entry does not fit because the marker uses up a slot. It has to wait for that slot.
    const overflow = additions.length === target.roomIn("own") + 1 ? additions.at(-1) : undefined;
    await target.commit("own", { put: put.own.filter((draft) => draft !== overflow) });
    await target.commit("old", { put: put.old });

    const removeCopied = async () => {
      await target.load();
      if (target.missing.length > 0) throw new ApiError("down");
      const copies = byMatchKey(target.entries);
      const isCopied = (/** @type {Readable} */ entry) =>
        copies.get(matchKeyOf(entry))?.item.secret === entry.item.secret;
      const copied = (/** @type {string} */ format) =>
        source.entries.filter(isReadable).filter((entry) => entry.format === format && isCopied(entry));

      if (source.ending) await source.commit("own", { remove: copied("own") });
      else await source.end({ type: "notice", event: "replaced", successor }, copied("own"), copied("old").length > 0);
      await source.commit("old", { remove: copied("old") });
    };
    await removeCopied();
    if (overflow) {
      await target.commit("own", { put: [overflow], remove: [marker] });
      await removeCopied();
    }
    return { previous, left: source.entries, isOvertaken: false };
  });
}

/**
 * Deletes the marker. Call this only after the user has seen which entries were left behind.
 * @param {Vault} vault
 */
export function endReplacement(vault) {
  return vault.withContents((contents) => contents.commit("own", { remove: contents.marker ? [contents.marker] : [] }));
}

/**
 * Returns what the new vault still needs of the originals, for each format.
 * @param {Readable[]} originals
 * @param {readonly Entry[]} entries of the new vault
 */
function draftsFor(originals, entries) {
  const copies = byMatchKey(entries);
  /** @type {Record<"own" | "old", Draft[]>} */
  const drafts = { own: [], old: [] };
  for (const original of originals) {
    const { item, format, name, id, rev, trashedOn, unknown } = original;
    const copy = copies.get(matchKeyOf(original));
    if (!copy) drafts[format].push({ item, name, id, rev, trashedOn, unknown });
    else if (format === "own" && copy.item.secret === item.secret) drafts.own.push(...catchUp(copy, original));
  }
  return drafts;
}

/**
 * Brings a copy up to date if another device has changed the original since it was copied. The copy keeps its key, and
 * also its note, because somebody who has the old secret can still tamper with the originals. The later revision decides
 * about the tags.
 * @param {Readable} copy
 * @param {Readable} original
 * @returns {Draft[]} nothing if the copy is up to date
 */
function catchUp(copy, original) {
  const [newer, older] = original.rev > copy.rev ? [original, copy] : [copy, original];
  const item = combine(newer.item, newer.rev > older.rev ? { ...older.item, tags: [] } : older.item);
  if (same(item, copy.item) && newer.trashedOn === copy.trashedOn) return [];
  return [{ ...copy, item, rev: Math.max(original.rev, copy.rev + 1), trashedOn: newer.trashedOn }];
}

/**
 * Returns the key that pairs an entry with its copy in the new vault. This is the entry's ID, or its secret in the
 * format of `open2fa`. Editing an entry changes neither.
 * @param {Readable} entry
 */
const matchKeyOf = ({ format, id, item }) => (format === "own" ? id : item.secret);

/** @param {readonly Entry[]} entries */
const byMatchKey = (entries) => new Map(entries.filter(isReadable).map((entry) => [matchKeyOf(entry), entry]));
