// @ts-check
/** The dialogs that replace a vault's secret. `../replacement.js` explains why they can be interrupted at any step. */
import { InputError } from "../error.js";
import { identify, newUuid } from "../identity.js";
import { beginReplacement, endReplacement, moveEntries } from "../replacement.js";
import { Server } from "../server.js";
import { Vault } from "../vault.js";
import { confirm } from "./confirm.js";
import { closed, dialog, onPress, query, showOnly } from "./dom.js";
import { offerPasskey, passkeysToOffer } from "./link.js";
import { clearMessages, notify } from "./messages.js";
import * as offline from "./offline.js";
import { nameOf } from "./row.js";
import { clearSecret, onSecret } from "./secret-form.js";
import { check, vault, withVault } from "./session.js";
import { oldEntriesOf, renderPasskeys } from "./settings.js";
import { showSecret } from "./sheet.js";
import { isShare } from "./sidebar.js";
import { askAgain } from "./unlock.js";

const enterDialog = dialog("enter-new-secret");
const moveDialog = dialog("move");

/**
 * The handler for the text that the user submits in the dialog that asks for the new secret.
 * @type {((text: string) => Promise<void>) | null}
 */
let onEntered = null;

/**
 * Creates a new secret, and has the user save it and enter it again. Returns the vault of the new secret, before any
 * entry has moved there. Returns `null` if the user cancels.
 * @param {Vault} current
 * @returns {Promise<Vault | null>}
 */
export async function chooseNewSecret(current) {
  void check();
  const question = dialog("replace");
  query(HTMLElement, "[data-with-shares]", question).hidden = !current.all.some(isShare);
  query(HTMLElement, "[data-with-open2fa]", question).hidden = oldEntriesOf(current).length === 0;
  if (!(await confirm("replace")) || !(await askAgain(current.uuid))) return null;

  const secret = newUuid();
  while (vault === current && (await showSecret(secret))) {
    const next = await askForNewSecret(current, secret);
    if (next !== "show-again") return next;
  }
  return null;
}

/**
 * Makes the user enter the new secret once, and then begins the replacement. This proves that they have saved the
 * secret, which matters because no passkey unlocks the new vault yet.
 * @param {Vault} current
 * @param {string} secret
 */
async function askForNewSecret(current, secret) {
  /** @type {{ vault: Vault | null }} */
  const begun = { vault: null };
  onEntered = async (text) => {
    if ((await identify(text)).uuid !== secret) throw new InputError("not-new-secret");
    notify("opening");
    // Check that no other device has replaced the secret first. The entries would then be under that device's new
    // secret, and could not be moved to this one.
    void check();
    await current.refresh();
    if (current.missing.length > 0) throw new InputError("missing-first");
    const next = await Vault.open(secret, new Server(), offline.copies);
    if (!enterDialog.open) return;
    await beginReplacement(next, current.uuid);
    begun.vault = next;
    enterDialog.close();
  };

  clearSecret("enter-new-secret");
  clearMessages();
  enterDialog.showModal();
  query(HTMLElement, ".input", enterDialog).focus();
  const answer = await closed(enterDialog);
  onEntered = null;
  clearSecret("enter-new-secret");
  return answer === "show-again" ? answer : begun.vault;
}

/**
 * Moves the entries from the old vault into the open one, and reports any that were left behind. This also resumes an
 * interrupted replacement.
 * @param {Vault} open
 * @param {{ offersPasskey: boolean }} options whether the user has only just entered the new secret
 */
export async function finishReplacement(open, { offersPasskey }) {
  const offered = offersPasskey ? passkeysToOffer() : null;
  let isMoved = false;
  do {
    showOnly(moveDialog, "data-state", "moving");
    moveDialog.showModal();
    await withVault(async () => {
      await moveAndReport(open);
      isMoved = true;
    });
    if (vault !== open) return;

    // Show the result, and reopen the dialog for it if the user closed it while the entries were moving.
    showOnly(moveDialog, "data-state", isMoved ? "moved" : "failed");
    if (!moveDialog.open) moveDialog.showModal();
    query(HTMLElement, "[data-state]:not([hidden]) .button", moveDialog).focus();
  } while ((await closed(moveDialog)) === "again");

  query(HTMLElement, "[data-left-names]").replaceChildren();
  if (vault !== open) return;
  if (!isMoved) {
    const retry = () => finishReplacement(open, { offersPasskey: false });
    return notify("not-replaced", {}, { name: "retry", then: retry });
  }

  await withVault(() => endReplacement(open));
  if (vault === open && offered) await offerPasskey(open.uuid, offered);
  await renderPasskeys();
}

/** @param {Vault} open */
async function moveAndReport(open) {
  const { previous, left = [], isOvertaken } = (await moveEntries(open, new Server())) ?? {};
  const remnant = previous ? await Vault.openRemnant(previous, new Server(), offline.copies) : null;
  const keys = new Set(open.all.map(({ item }) => item?.secret));
  if (remnant?.entries.every(({ item }) => !item || keys.has(item.secret)))
    await offline.copies.remove(remnant.identity.fingerprint);

  const names = left.map((entry) => Object.assign(document.createElement("li"), { textContent: nameOf(entry) }));
  query(HTMLElement, "[data-left-names]").replaceChildren(...names);
  showOnly(moveDialog, "data-if-left", isOvertaken ? "overtaken" : left.length > 0 ? "yes" : "no");
}

onSecret("enter-new-secret", async (text) => onEntered?.(text));
onPress("show-new-secret-again", () => enterDialog.close("show-again"));
onPress("move-again", () => moveDialog.close("again"));
