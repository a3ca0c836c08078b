// @ts-check
/** The one rule for whether two entries are the same. It covers all that affects a code, or that a person can see. */
import { nameOf } from "./old.js";
import { checkItem } from "./otp.js";

/**
 * @typedef {import("./entries.js").Entry} Entry
 * @typedef {import("./otp.js").Item} Item
 * @typedef {"name" | (typeof SETTINGS)[number] | (typeof ANNOTATIONS)[number]} Aspect
 */

const SETTINGS = /** @type {const} */ (["type", "algorithm", "digits", "period", "counter"]);

/** The aspects in which two entries can be combined without losing anything of either. */
export const ANNOTATIONS = /** @type {const} */ (["note", "tags", "pinned"]);

/**
 * Returns the aspects in which `item` says something else than `known`, which has the same key. The two are the same
 * entry if there are none. An item that merely lacks a name, a note, a tag or the pin says nothing else.
 * @param {Item} known
 * @param {Item} item
 * @returns {Aspect[]}
 */
export function differences(known, item) {
  // Apps divide a name into service and account in different ways, and `open2fa` does not divide it at all.
  const [knownName, name] = [known, item].map((it) => nameOf(it).replace(/ ?: ?/gu, ":"));
  /** @type {import("./otp.js").Fields[]} */
  const [before = {}, given = {}] = [known, item];
  const combined = annotate(known, item);

  return [
    ...(name && name !== knownName ? /** @type {const} */ (["name"]) : []),
    ...SETTINGS.filter((aspect) => aspect in before && aspect in given && before[aspect] !== given[aspect]),
    ...ANNOTATIONS.filter((aspect) => String(combined[aspect]) !== String(known[aspect])),
  ];
}

/**
 * Groups the readable entries by their setup key. Only entries with the same key can be the same.
 * @param {readonly Entry[]} entries
 */
export function groupByKey(entries) {
  /** @type {Map<string, (Entry & { item: Item })[]>} */
  const groups = new Map();
  for (const entry of entries) {
    if (!isReadable(entry)) continue;
    const group = groups.get(entry.item.secret) ?? [];
    group.push(entry);
    groups.set(entry.item.secret, group);
  }
  return groups;
}

/** @param {Entry} entry @returns {entry is Entry & { item: Item }} */
export const isReadable = (entry) => entry.item !== null;

/**
 * Returns `target` with the note, the pin and the tags of `source` added to its own.
 * @template {Item} T
 * @param {T} target
 * @param {import("./otp.js").Annotations} source
 */
export function annotate(target, source) {
  const note = joinNotes(target.note, source.note);
  const pinned = target.pinned || source.pinned;
  return /** @type {T} */ (checkItem({ ...target, note, pinned, tags: [target.tags, source.tags] }));
}

/** Joins two notes with a blank line. If one already contains the other as whole lines, returns only the longer one. */
export function joinNotes(first = "", second = "") {
  const has = (/** @type {string} */ whole, /** @type {string} */ part) =>
    part === "" || `\n${whole}\n`.includes(`\n${part}\n`);
  if (has(first, second)) return first;
  if (has(second, first)) return second;
  return `${first}\n\n${second}`;
}
