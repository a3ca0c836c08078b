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
 * Returns the known entries that the server lacks, or of which it has only an older revision.
 * @param {Entry[]} known what this device has shown or copied before, possibly in several revisions
 * @param {Entry[]} stored what the server has now
 * @param {{ includesTrash: boolean }} options whether the server seems to have lost entries, so that those in the trash
 * were probably not deleted on purpose either
 */
export function findMissing(known, stored, { includesTrash }) {
  const revisions = new Map(stored.map(({ key, rev }) => [key, rev]));
  /** @type {Map<string, Entry>} */
  const newer = new Map();
  for (const entry of known) {
    const latest = newer.get(entry.key)?.rev ?? revisions.get(entry.key) ?? -1;
    if (entry.item && entry.rev > latest) newer.set(entry.key, entry);
  }
  if (newer.size === 0) return [];

  const twins = groupByKey(stored);
  // The server may have the same entry under another ID, if somebody has converted it or has imported a backup.
  const isStoredAnew = (/** @type {Entry} */ { item, format }) =>
    item && twins.get(item.secret)?.some((twin) => format === "old" || differences(twin.item, item).length === 0);

  return [...newer.values()].filter(
    (entry) => revisions.has(entry.key) || ((includesTrash || !isTrashed(entry)) && !isStoredAnew(entry)),
  );
}
