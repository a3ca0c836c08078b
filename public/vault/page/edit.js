// @ts-check
/** The dialog in which one entry is edited, or converted from the format of `open2fa`. */
import { Conflict, InputError } from "../error.js";
import { rebase } from "../rebase.js";
import { annotate, joinNotes } from "../sameness.js";
import { showError } from "./actions.js";
import { closeSignal, dialog, input, onPress, onSubmit, query } from "./dom.js";
import * as fields from "./fields.js";
import { clearMessages, notify } from "./messages.js";
import { nameOf } from "./row.js";
import { withUnlock, withVault } from "./session.js";

/** @typedef {import("../vault.js").Entry} Entry */
/** @typedef {import("../vault.js").Vault} Vault */

const modal = dialog("entry");

/** The entry that is being edited, as it was when the dialog opened. @type {Entry | null} */
export let entry = null;

/**
 * Whether the note may be shown. Notes often hold recovery codes, so the user has to unlock the vault again to see one,
 * as they do to see a key.
 */
export let isNoteUnlocked = false;

/** Whether the user has been told that the entry no longer exists, so that saving adds it again. */
let isGone = false;

/**
 * Returns the entry's note if it is hidden from the user, and otherwise "". While the note is hidden, the form's note
 * field holds only the text that the user adds.
 */
const concealedNote = () => (isNoteUnlocked ? "" : (entry?.item?.note ?? ""));

/**
 * Returns an entry's type with its counter or period, as a text that can be compared. These settings decide which code
 * the entry shows at a given time.
 * @param {import("../otp.js").Item} item
 */
function timingOf(item) {
  if (item.type === "share") return item.type;
  return `${item.type} ${item.type === "hotp" ? item.counter : item.period}`;
}

/** @param {Entry} edited */
export function open(edited, showsNote = false) {
  isNoteUnlocked = showsNote;
  show(edited);
  clearMessages();
  modal.showModal();
  input(edited.format === "old" ? "edit-account" : "edit-issuer").focus();
}

/** Opens the dialog with the entry's note in it. The user must have unlocked the vault again. @param {Entry} edited */
export function openAtNote(edited) {
  open(edited, true);
  fields.noteField("edit").focus();
}

/** @param {Entry} edited @param {Entry["item"]} [item] what the form shows */
function show(edited, item = edited.item) {
  entry = edited;
  const { format } = edited;
  query(HTMLElement, "#entry-heading").textContent = nameOf(edited);
  fields.fill("edit", concealedNote() ? { ...item, note: "" } : { ...item });

  // An entry of open2fa has only a name.
  for (const el of modal.querySelectorAll("[data-not-old]")) el.toggleAttribute("hidden", format === "old");
  query(HTMLElement, "[data-of-old]", modal).hidden = format !== "old";
  renderNote();
}

function renderNote() {
  const isConcealed = concealedNote() !== "";
  const isInUse = fields.noteField("edit").value !== "";
  query(HTMLElement, "[data-show-note]", modal).hidden = !isConcealed;
  fields
    .noteField("edit")
    .closest(".field")
    ?.toggleAttribute("hidden", (isConcealed && !isInUse) || entry?.format === "old");
}

/** @param {Vault} vault */
function revealNote(vault) {
  catchUp(vault);
  const note = fields.noteField("edit");
  note.value = joinNotes(concealedNote(), note.value);
  isNoteUnlocked = true;
  renderNote();
  note.focus();
}

/** @param {string} secret */
const readForm = (secret) => annotate(fields.read("edit", secret), { note: concealedNote() });

async function submit() {
  const before = entry;
  if (!before?.item) return;
  // Read the form now, because the user may close the dialog while earlier changes are still being saved.
  const [edited, closing, wasGone] = [readForm(before.item.secret), closeSignal(modal), isGone];

  const save = async (/** @type {Vault} */ vault) => {
    try {
      await (wasGone ? vault.add([edited]) : vault.change(before, edited));
    } catch (error) {
      if (!(error instanceof Conflict) || closing.aborted) throw error;
      catchUp(vault);
      isGone = !vault.all.some(({ key }) => key === entry?.key);
      throw new InputError(error.gone ? "edit-deleted" : "edit-conflict");
    }
    if (!closing.aborted) modal.close();
    notify("changed", { name: nameOf({ ...before, item: edited }) });
  };

  // Ask the user to unlock again before changing the type, counter or period. Otherwise somebody at an unattended vault
  // could change them to read future codes.
  await (timingOf(edited) === timingOf(before.item) ? withVault(save, before) : withUnlock(save));
}

/** Brings the form up to the entry's latest revision, and keeps all that the user has typed. @param {Vault} vault */
function catchUp({ all }) {
  const latest = all.find(({ key }) => key === entry?.key);
  if (!entry?.item || !latest?.item || latest === entry) return;

  const { item } = rebase(entry.item, readForm(entry.item.secret), latest.item);
  const typedNote = fields.noteField("edit").value;
  show(latest, item);
  if (concealedNote()) fields.noteField("edit").value = typedNote;
  renderNote();
}

/** @param {Vault} vault */
async function convert(vault) {
  if (!entry) return;
  await vault.convert([entry]);
  modal.close();
  notify("converted", { n: 1 });
}

/** Removes everything about the entry from the page. */
function clear() {
  [entry, isGone] = [null, false];
  query(HTMLElement, "#entry-heading").textContent = "";
  fields.clear("edit");
  query(HTMLElement, "[data-says]", modal).replaceChildren();
}

fields.watch("edit");
onSubmit("change", () => submit().catch(showError));
onPress("convert", () => withVault(convert));
onPress("show-note", () => withUnlock(revealNote));
modal.addEventListener("close", clear);
