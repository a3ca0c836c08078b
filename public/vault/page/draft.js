// @ts-check
/**
 * Preserves the unsaved input (the *draft*) of a dialog that was open when the vault locked. The draft is encrypted
 * with the vault's key and kept in the tab's session storage until that vault is opened again, so it survives a visit
 * to the sign-in page.
 */
import * as base64url from "../base64url.js";
import * as gcm from "../gcm.js";
import { IDLE_TIMEOUT_MS, after } from "../idle.js";
import * as add from "./add.js";
import { dialog, query } from "./dom.js";
import * as edit from "./edit.js";
import { currentToken, isTokenGone } from "./lock.js";
import { notify } from "./messages.js";
import { session } from "./storage.js";

/**
 * @typedef {import("../vault.js").Entry} Entry
 * @typedef {import("../otp.js").Item} Item
 * @typedef {import("../vault.js").Vault} Vault
 * @typedef {{ name: string, values: Record<string, string | boolean>, entry: Entry | null, isNoteUnlocked: boolean, hadFile: boolean, filledFrom?: Item | null }} Draft
 *   `name` is that of the dialog, and `values` has its fields by id
 */

const DIALOGS = ["add", "entry", "import"];
const FIELDS = 'input[id]:not([type=file], [id$="password"]), select[id], textarea';
const AAD = new TextEncoder().encode("postern vault draft");

/**
 * The encrypted drafts, at most one for each vault. They are also kept here in memory, because signing out may clear
 * the storage.
 * @type {string[]}
 */
let drafts = session.read("drafts") ?? [];
let saving = Promise.resolve();

/**
 * The draft of a vault whose secret was replaced. This tab cannot encrypt it for the new secret, so it waits in memory,
 * until the idle timeout has passed or the user signs out.
 * @type {{ successor: string, draft: Draft, token: string | null } | null}
 */
let inherited = null;

/**
 * Saves the input of the open dialog, and returns whether a dialog was open. The fields are read synchronously, so the
 * caller can clear them straight afterwards.
 * @param {Vault} vault
 */
export function save(vault) {
  const name = DIALOGS.find((name) => dialog(name).open);
  if (!name) return false;

  const successor = vault.ending?.successor;
  if (successor) {
    inherited = { successor, draft: read(name), token: currentToken() };
    after(IDLE_TIMEOUT_MS, () => (inherited = null));
  } else {
    // If the draft cannot be saved, only report the error, because the vault must still lock.
    saving = encrypt(vault, read(name)).then((sealed) => store([...drafts, sealed]), reportError);
  }
  return true;
}

/** @param {string} name @returns {Draft} */
function read(name) {
  const { entry, isNoteUnlocked } = edit;
  const values = fieldsOf(name).map((field) => [field.id, field.type === "checkbox" ? field.checked : field.value]);
  const hadFile = query(HTMLElement, '[data-step="choose"]').hasAttribute("hidden");
  return { name, values: Object.fromEntries(values), entry, isNoteUnlocked, hadFile, filledFrom: add.filledFrom };
}

/** @param {Vault} vault @param {Draft} draft */
async function encrypt({ identity }, draft) {
  return base64url.encode(await gcm.seal(identity.own.key, new TextEncoder().encode(JSON.stringify(draft)), AAD));
}

/** Removes the vault's draft, and returns it. @param {Vault} vault @returns {Promise<Draft | null>} */
export async function take(vault) {
  forgetIfSignedOut();
  const heir = inherited?.successor === vault.identity.fingerprint ? inherited : null;
  if (heir) {
    inherited = null;
    return heir.draft;
  }

  const found = await find(vault);
  if (!found) return null;

  store(drafts.filter((sealed) => sealed !== found.sealed));
  return JSON.parse(new TextDecoder().decode(found.plain));
}

/**
 * Reopens the dialog of a draft, and fills in the saved input.
 * @param {Draft} draft
 * @param {Vault} vault
 */
export function restore({ name, values, entry, isNoteUnlocked, hadFile, filledFrom = null }, vault) {
  // Reopen the revision that the user was editing, not the latest. If another device has changed the entry since,
  // saving then keeps that change.
  if (entry) edit.open({ ...entry, key: currentKey(vault, entry) }, isNoteUnlocked);
  else dialog(name).showModal();
  add.resume(filledFrom);

  for (const field of fieldsOf(name)) {
    const value = values[field.id];
    if (typeof value === "boolean") field.checked = value;
    if (typeof value === "string") field.value = value;
    if (field.matches("select")) field.dispatchEvent(new Event("change"));
  }
  if (hadFile) notify("choose-again");
}

/**
 * Returns the `key` that an entry has now. Entries get new keys each time the vault is opened.
 * @param {Vault} vault
 * @param {Entry} entry
 */
function currentKey({ all }, { id, blob }) {
  return all.find((entry) => (id ? entry.id === id && entry.item : entry.blob === blob))?.key ?? "deleted";
}

/** @param {string} name */
const fieldsOf = (name) => /** @type {HTMLInputElement[]} */ ([...dialog(name).querySelectorAll(FIELDS)]);

/** @param {Vault} vault */
async function find({ identity }) {
  await saving;
  for (const sealed of drafts) {
    const plain = await gcm.open(identity.own.key, base64url.decode(sealed) ?? new Uint8Array(), AAD);
    if (plain) return { sealed, plain };
  }
  return null;
}

function forgetIfSignedOut() {
  if (inherited && isTokenGone(inherited.token)) inherited = null;
}

/** @param {string[]} all */
function store(all) {
  drafts = all;
  if (all.length > 0) session.write("drafts", all);
  else session.remove("drafts");
}

for (const type of ["storage", "visibilitychange"]) addEventListener(type, forgetIfSignedOut, { capture: true });
addEventListener("pagehide", () => store(drafts));
