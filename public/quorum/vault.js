// @ts-check
/**
 * Reads a quorum share from a vault, or stores one there. Each use asks for the passkey or the vault's secret and
 * stores neither, so the vault does not stay unlocked. Import this module only after `loadMarkup` has run.
 */
import { newUuid } from "../vault/identity.js";
import { after } from "../vault/idle.js";
import { run } from "../vault/page/actions.js";
import { expectVault } from "../vault/page/cards.js";
import { closed, dialog, onPress, query } from "../vault/page/dom.js";
import { offerPasskey } from "../vault/page/link.js";
import { clearMessages, interpolate, notify } from "../vault/page/messages.js";
import { showSecret } from "../vault/page/sheet.js";
import { ask, secretFromPasskey } from "../vault/page/unlock.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { groupHashOf, read } from "./share.js";

/** @typedef {import("../vault/otp.js").Share & { id: string }} VaultShare a share, with the id of its entry */

/**
 * How long the dialog for choosing a share stays open, in milliseconds. It closes by itself because anybody who finds
 * it open could use any of the shares.
 */
const CHOICE_MS = 60_000;

/** How many of a vault's entries are named, so that its owner can recognise it. */
const MAX_NAMES = 5;

/** @param {string} secret */
const open = (secret) => Vault.open(secret, new Server());

/**
 * Shows the dialog that unlocks a vault.
 * @param {"use-share" | "keep-share"} purpose
 * @returns {Promise<Vault | "create" | null>} `null` if the user has left the dialog
 */
async function askForVault(purpose) {
  let vault = null;
  const answer = await ask(purpose, async (secret) => (vault = await open(secret)));
  if (answer === "create") return answer;
  return answer === "unlocked" ? vault : null;
}

/**
 * Unlocks a vault in order to read a share from it. Returns `null` if the user has cancelled, or has been shown an
 * error.
 * @param {boolean} promptsForPasskey whether to ask for the passkey at once, rather than in a dialog
 */
export async function unlockForShare(promptsForPasskey) {
  /** @type {unknown} */
  let vault;
  if (promptsForPasskey) {
    await run(async () => {
      vault = await open(await secretFromPasskey());
      clearMessages();
    });
  } else vault = await askForVault("use-share");
  return vault instanceof Vault ? vault : null;
}

/**
 * Returns the valid quorum shares in a vault.
 * @param {Vault} vault
 * @param {string} [groupHash] if given, only shares of the group with this hash are returned, whatever their names are
 * @returns {Promise<VaultShare[]>}
 */
export async function sharesOf(vault, groupHash) {
  const matching = [];
  for (const { id, item } of vault.entries) {
    if (item?.type !== "share") continue;
    const share = await read(item.secret);
    if (share && (groupHash === undefined || (await groupHashOf(share)) === groupHash)) matching.push({ ...item, id });
  }
  return matching;
}

/**
 * Chooses which share to send. If there is only one share, or `entryId` selects one, it is returned at once. Otherwise
 * a dialog asks the user, and the result is `undefined` if they choose none.
 * @param {VaultShare[]} shares
 * @param {string} entryId the ID of the vault entry from which the user came, or an empty string
 */
export async function chooseShare(shares, entryId) {
  const candidates = entryId === "" ? shares : shares.filter(({ id }) => id === entryId);
  if (candidates.length === 1) return candidates[0]?.secret;

  const modal = dialog("choose-share");
  const buttons = shares.map(({ issuer, account, secret }, position) => {
    const [prefix = "", index = ""] = secret.split("$");
    const button = Object.assign(document.createElement("button"), { type: "button", className: "button outlined" });
    const number = interpolate(modal.dataset.share ?? "", { index });
    button.textContent = [issuer, account, number, prefix].filter(Boolean).join(" · ");
    button.addEventListener("click", () => modal.close(String(position)));
    return button;
  });
  const list = query(HTMLElement, "[data-choices]", modal);
  list.replaceChildren(...buttons);
  modal.showModal();

  const cancel = after(CHOICE_MS, () => modal.close());
  const answer = await closed(modal);
  cancel();
  list.replaceChildren();
  return answer === "" ? undefined : shares[Number(answer)]?.secret;
}

/**
 * Puts a share into a vault that the user unlocks or creates.
 * @param {string} line the share
 * @param {string} name whose share it is
 * @param {() => void} onKept
 */
export async function keepShare(line, name, onKept) {
  const issuer = (await read(line))?.purpose ?? "";
  const store = async (/** @type {Vault} */ vault) => {
    await vault.add([{ type: "share", issuer, account: name, secret: line }]);
    expectVault(true);
  };

  const vault = await askForVault("keep-share");
  if (vault === null) return;
  if (vault === "create") {
    const secret = newUuid();
    if (!(await showSecret(secret, { onSaved: async () => store(await open(secret)) }))) return;
    await offerPasskey(secret);
    return onKept();
  }

  const finish = async () => (await confirmVault(vault)) && run(() => store(vault).then(onKept));
  // Ask before using a vault that the server does not know. Its secret may have leaked and been replaced, in which case
  // the share would not be safe there.
  if (vault.isNew) notify("emptied", {}, { name: "use-anyway", then: finish });
  else await finish();
}

/**
 * Shows enough of a vault to recognise it, and returns whether the user wants the share in it. A passkey may open a vault
 * whose secret other people know, and they could then use the share.
 * @param {Vault} vault
 */
async function confirmVault({ entries }) {
  const box = query(HTMLElement, "[data-keep-confirm]");
  const names = query(HTMLElement, "[data-keep-entries]", box);
  const all = entries.flatMap(({ item }) => item?.issuer || item?.account || []);
  names.textContent = [...all.slice(0, MAX_NAMES), ...(all.length > MAX_NAMES ? ["…"] : [])].join(", ");
  names.parentElement?.toggleAttribute("hidden", entries.length === 0);
  query(HTMLElement, "[data-keep-empty]", box).hidden = entries.length > 0;

  clearMessages();
  box.hidden = false;
  box.focus();
  let cancel = () => {};
  const isConfirmed = await new Promise((resolve) => {
    query(HTMLElement, "[data-keep-yes]", box).onclick = () => resolve(true);
    query(HTMLElement, "[data-keep-no]", box).onclick = () => resolve(false);
    cancel = after(CHOICE_MS, () => resolve(false));
  });
  cancel();
  box.hidden = true;
  names.textContent = "";
  return isConfirmed;
}

onPress("cancel-choice", () => dialog("choose-share").close());
