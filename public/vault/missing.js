// @ts-check
/**
 * Finds the entries that this device has, but the server no longer does.
 *
 * Suppose that Ada's laptop has an offline copy with an entry for GitHub, and the server no longer lists that entry. If
 * she has deleted it on her phone, the vault says so (see `deletions.js`). Otherwise the server has lost it, for example
 * in a restore. The laptop may then have the last copy of the key, so it keeps the entry until Ada decides.
 */
import { differences, groupByKey } from "./sameness.js";

/** @typedef {import("./entries.js").Entry} Entry */

/**
 * Returns the known entries that the server lacks, or of which it lacks a change.
 * @param {Entry[]} known what this device has shown or copied before, possibly in several revisions
 * @param {Entry[]} stored what the server has now
 */
export function findMissing(known, stored) {
  const onServer = new Map(stored.map((entry) => [entry.key, entry]));
  /** @type {Map<string, Entry>} */
  const newer = new Map();
  for (const entry of known)
    if (entry.item && isAhead(entry, newer.get(entry.key) ?? onServer.get(entry.key))) newer.set(entry.key, entry);
  if (newer.size === 0) return [];

  // A revision that this device is about to replace cannot stand in for another entry.
  const twins = groupByKey(stored.filter(({ key }) => !newer.has(key)));
  // The server may have the same entry under another ID, if somebody has converted it or has imported a backup.
  const isStoredAnew = (/** @type {Entry} */ { item, format }) =>
    item && twins.get(item.secret)?.some((twin) => format === "old" || differences(twin.item, item).length === 0);

  return [...newer.values()].filter((entry) => onServer.has(entry.key) || !isStoredAnew(entry));
}

/**
 * Returns whether a revision has a change that another lacks. Two revisions can have the same number, if a device has
 * changed the entry again after the server went back to a backup.
 * @param {Entry} entry
 * @param {Entry} [other]
 */
function isAhead({ rev, blob, item, format }, other) {
  if (other?.rev !== rev) return rev > (other?.rev ?? -1);
  return format === "own" && blob !== other.blob && item && other.item && differences(other.item, item).length > 0;
}
