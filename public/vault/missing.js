// @ts-check
/**
 * Finds the entries that this device has, but the server no longer does.
 *
 * Suppose that Ada's laptop has an offline copy with an entry for GitHub, and the server no longer lists that entry.
 * She may have deleted it on her phone. But the server may also have been restored from an older backup, or a thief may
 * have emptied the vault. The laptop cannot tell, and may have the last copy of the key, so it keeps the entry until
 * Ada decides. It lets an entry go by itself only if it has seen the entry in the trash.
 */
import { isTrashed } from "./entries.js";
import { differences, groupByKey } from "./sameness.js";

/** @typedef {import("./entries.js").Entry} Entry */

/**
 * Returns the known entries that the server lacks, or of which it lacks a change.
 * @param {Entry[]} known what this device has shown or copied before, possibly in several revisions
 * @param {Entry[]} stored what the server has now
 * @param {boolean} isLost whether the server is already known to have lost entries. Those in the trash were then probably
 * not deleted on purpose either.
 */
export function findMissing(known, stored, isLost) {
  const onServer = new Map(stored.map((entry) => [entry.key, entry]));
  /** @type {Map<string, Entry>} */
  const newer = new Map();
  for (const entry of known)
    if (entry.item && isAhead(entry, newer.get(entry.key) ?? onServer.get(entry.key))) newer.set(entry.key, entry);
  if (newer.size === 0) return [];

  const twins = groupByKey(stored);
  // The server may have the same entry under another ID, if somebody has converted it or has imported a backup.
  const isStoredAnew = (/** @type {Entry} */ { item, format }) =>
    item && twins.get(item.secret)?.some((twin) => format === "old" || differences(twin.item, item).length === 0);

  const absent = [...newer.values()].filter((entry) => onServer.has(entry.key) || !isStoredAnew(entry));
  const wasPurged = (/** @type {Entry} */ entry) => isTrashed(entry) && !onServer.has(entry.key);
  return !isLost && absent.every(wasPurged) ? [] : absent;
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
