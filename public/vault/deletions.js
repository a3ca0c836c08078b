// @ts-check
/**
 * The record of permanently deleted entries, from which other devices learn that the server has not merely lost them.
 *
 * The record is part of the vault's notice with the event `emptied`, because a page of an earlier version hides that
 * notice, whereas it would list a new kind of entry as damaged. Such a page may drop the record, and so does a vault that
 * needs the place for an entry. Other devices then keep the deleted entries, and ask about them.
 */

/**
 * @typedef {import("./entries.js").Entry} Entry
 * @typedef {import("./sealed.js").Notice} Notice
 */

/** How many characters of an entry's ID are recorded. They are 32 random bits. */
const ID_LENGTH = 8;

/** How many deletions fit into a notice. The oldest ones make way. */
const MAX_DELETIONS = 300;

/**
 * Returns a notice that records the deletion of these entries too. Entries in the format of `open2fa` have no ID, and
 * are not recorded.
 * @param {Notice | undefined} notice
 * @param {readonly Entry[]} entries
 * @returns {Notice}
 */
export function withDeletions(notice, entries) {
  const ids = [...idsIn(notice), ...entries.flatMap(({ id }) => id.slice(0, ID_LENGTH) || [])];
  return { type: "notice", event: "emptied", deleted: ids.slice(-MAX_DELETIONS).join(" ") };
}

/**
 * Returns the entries whose deletion a notice does not record.
 * @param {readonly Entry[]} entries
 * @param {Notice | undefined} notice
 */
export function withoutDeleted(entries, notice) {
  const ids = new Set(idsIn(notice));
  return entries.filter(({ id }) => !ids.has(id.slice(0, ID_LENGTH)));
}

/** @param {Notice | undefined} notice @returns {string[]} */
const idsIn = (notice) => (notice?.deleted ? notice.deleted.split(" ") : []);
