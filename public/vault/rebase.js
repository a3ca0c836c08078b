// @ts-check
/** Applies somebody's edit to an entry that another device has changed since they began to edit it. */
import { checkItem } from "./otp.js";
import { joinNotes } from "./sameness.js";

/** @typedef {import("./otp.js").Fields} Fields */

/**
 * Returns `latest` with the fields in which `edited` differs from `base`. If the other device has changed one of those
 * fields too, `hasClash` is true, and the item has the edited value, or both notes.
 * @param {Fields & { note?: string }} base the entry when the edit began
 * @param {Fields & { note?: string }} edited
 * @param {Fields & { note?: string }} latest
 */
export function rebase(base, edited, latest) {
  const fields = /** @type {(keyof Fields)[]} */ (Object.keys({ ...base, ...edited }));
  const differ = (/** @type {Fields} */ one, /** @type {Fields} */ other) => (/** @type {keyof Fields} */ field) =>
    JSON.stringify(one[field]) !== JSON.stringify(other[field]);
  const changed = fields.filter(differ(base, edited));
  const clashes = changed.filter(differ(base, latest)).filter(differ(edited, latest));

  const item = { ...latest, ...Object.fromEntries(changed.map((field) => [field, edited[field]])) };
  if (clashes.includes("note")) item.note = joinNotes(latest.note, edited.note);
  return { item: checkItem(item), hasClash: clashes.length > 0 };
}
