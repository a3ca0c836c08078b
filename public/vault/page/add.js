// @ts-check
/** The dialog for a new entry. Its key or share is typed, pasted, or read from a picture or with the camera. */
import { InputError } from "../error.js";
import { planMerge } from "../merge.js";
import { isMigration, isUri, parse } from "../otpauth.js";
import { annotate, differences } from "../sameness.js";
import { closeSignal, dialog, input, onPress, query } from "./dom.js";
import { erase } from "./erase.js";
import * as fields from "./fields.js";
import * as importing from "./import-entries.js";
import { clearMessages, notify } from "./messages.js";
import { accepted, textIn } from "./picture.js";
import { Questions } from "./questions.js";
import { nameOf } from "./row.js";
import { withVault } from "./session.js";

/** @typedef {import("../otp.js").Item} Item */

/** The public test key of RFC 6238 Appendix B. */
const SAMPLE = "otpauth://totp/Example:ada@example.org?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Example";

/**
 * Returns whether a text looks like a quorum share. A setup key has no dollar sign, and every share has two.
 * @param {string} text
 */
const isMeantAsShare = (text) => !isUri(text) && /[$\uff04\ufe69]/u.test(text);

const modal = dialog("add");
const questions = new Questions(modal);

/** The link or the share from which the form was last filled in. @type {Item | null} */
export let filledFrom = null;

/** Stands for one use of the dialog, in which a second submission is a double click. */
let opening = {};

export function open() {
  if (modal.open) return;
  clearMessages();
  modal.showModal();
  input("add-key").focus();
}

/** Continues with a form that was filled in from this link or share before the vault locked. @param {Item | null} item */
export function resume(item) {
  filledFrom = item;
}

/** If the key field now contains a complete link or share, fills in the other fields from it. */
async function onKeyChange() {
  const key = input("add-key").value;
  if (isMigration(key)) return withVault(() => importAll(key));
  if (!isUri(key) && !isMeantAsShare(key)) return useOwnSettings(key);

  // Ignore errors here. They are reported when the form is submitted.
  const item = await readKey(key).catch(() => null);
  if (item && input("add-key").value === key) fill(item);
}

/** Keeps a key that replaces a link from inheriting the link's settings, which are out of sight. @param {string} key */
function useOwnSettings(key) {
  fields.useCodeSettings("add");
  if (!filledFrom || key.trim() === filledFrom.secret) return;
  fields.fill("add", { ...typedNames({ issuer: "", account: "" }), ...fields.readAnnotations("add") });
  filledFrom = null;
}

/** Reads a link or a share. @param {string} text @returns {Promise<Item>} */
async function readKey(text) {
  if (isUri(text)) return parse(text);

  const { read } = await import("../../quorum/share.js");
  const share = await read(text);
  if (!share) throw new InputError("share");
  return { type: "share", issuer: share.purpose, account: "", secret: share.line };
}

/**
 * Returns the entry that the user has entered in the form.
 * @returns {Promise<Item>}
 */
async function readForm() {
  const key = input("add-key").value.trim();
  if (key === "") throw new InputError("missing");
  if (isUri(key) || isMeantAsShare(key)) return withTyped(await readKey(key));

  // The field fires no `change` for a key that was typed before the vault locked.
  useOwnSettings(key);
  return fields.read("add", key);
}

/** Returns the names that the user has typed, and otherwise these. @param {{ issuer: string, account: string }} names */
function typedNames(names) {
  const typed = (/** @type {"issuer" | "account"} */ field) => {
    const { value } = input(`add-${field}`);
    return (value !== filledFrom?.[field] && value.trim()) || names[field];
  };
  return { issuer: typed("issuer"), account: typed("account") };
}

/**
 * Gives an entry that was read from a link or a share the names, note, pin and tags that were typed into the form.
 * @param {Item} item
 */
const withTyped = (item) => annotate({ ...item, ...typedNames(item) }, fields.readAnnotations("add"));

/**
 * Adds the entry in the form to the vault. If the vault has its key already, but differently, the form asks first.
 * @param {(entry: import("../vault.js").Entry) => void} onAdded
 */
export function submit(onAdded) {
  // Read the form now, because the user may close the dialog while earlier changes are still being saved.
  const reading = Promise.allSettled([readForm()]);
  const old = input("add-old").checked && !input("add-old").closest("[hidden]");
  const [{ answers }, closing] = [questions, closeSignal(modal)];

  return withVault(async (vault) => {
    const [read] = await reading;
    if (read.status === "rejected") throw read.reason;
    const item = read.value;
    const { added, restored, updated } = await vault.add([item], { old, answers }).catch((error) => {
      if (error instanceof InputError && error.code === "differs" && !closing.aborted) {
        questions.show(planMerge([item], vault.all).questions);
        questions.focus();
      }
      throw error;
    });

    const twins = vault.entries.filter((entry) => entry.item?.secret === item.secret);
    const entry = added[0] ?? twins.find((it) => it.item && differences(it.item, item).length === 0) ?? twins[0];
    if (!closing.aborted) modal.close();
    if (!entry) return;
    onAdded(entry);
    const addedMessage = item.type === "share" ? "added-share" : "added";
    notify(added[0] ? addedMessage : restored ? "restored" : updated ? "changed" : "known", { name: nameOf(entry) });
  }, opening);
}

function clear() {
  erase(input("add-key"));
  input("add-picture").value = "";
  input("add-old").checked = false;
  query(HTMLDetailsElement, "details", modal).open = false;
  fields.clear("add");
  questions.show([]);
  filledFrom = null;
  opening = {};
}

/** @param {Blob} picture */
export async function readImage(picture) {
  open();
  await readCode(await textIn(picture));
}

/** Reads the QR code that the camera sees. */
async function scan() {
  const camera = await import("./camera.js");
  const text = await camera.scan();
  if (text !== null) await readCode(accepted(text));
}

/** @param {string | null} text */
async function readCode(text) {
  // The dialog may have been closed, or the vault locked, while the code was being read.
  if (text === null || !modal.open) return;
  if (isMigration(text)) return importAll(text);
  const item = await readKey(text);
  fill(item);
  notify(item.type === "share" ? "read-share" : "read");
  input("add-key").focus();
}

/** @param {Item} item */
function fill(item) {
  input("add-key").value = item.secret;
  fields.fill("add", withTyped(item));
  filledFrom = item;
  questions.show([]);
}

/** Opens the import dialog for an export of Google Authenticator. @param {string} link */
async function importAll(link) {
  importing.open();
  await importing.readLinks([link]);
}

fields.watch("add");
modal.addEventListener("close", clear);
// An answer was given for the entry as it was then.
modal.addEventListener("input", ({ target }) => {
  if (target instanceof Element && !target.closest("[data-questions]")) questions.show([]);
});
onPress("scan-key", () => withVault(scan));
onPress("sample-key", () => {
  fill(parse(SAMPLE));
  input("add-key").focus();
});
// Listen for `change` instead of `input`, so that the text is complete when it is read.
input("add-key").addEventListener("change", onKeyChange);
input("add-picture").addEventListener("change", () => {
  const [picture] = input("add-picture").files ?? [];
  if (picture) void withVault(() => readImage(picture));
});
