// @ts-check
/** Links a passkey of the account to a vault, so that the passkey unlocks it. */
import { Ended } from "../error.js";
import { Server } from "../server.js";
import { Vault } from "../vault.js";
import { abandonRequest, run } from "./actions.js";
import { confirm } from "./confirm.js";
import { closed, dialog, query } from "./dom.js";
import { currentToken, isTokenGone } from "./lock.js";
import { clearMessages, notify } from "./messages.js";
import { accountPasskeys, readLink, writeLink } from "./passkey.js";

/**
 * Prompts for one of the passkeys, and links it to the vault. If the passkey already unlocks another vault that has
 * not ended, the user must confirm the change. Returns `false` if they decline.
 * @param {import("./passkey.js").Passkey[]} keys
 * @param {string} secret
 */
export async function linkPasskey(keys, secret) {
  const link = await readLink(keys);
  const isFree = link.wrapped === null || link.uuid === secret || (link.uuid !== null && (await hasEnded(link.uuid)));
  if (!isFree && !(await confirm("relink"))) return false;

  await writeLink(link, secret);
  return true;
}

/** Returns whether a vault was deleted, or its secret replaced. @param {string} secret */
const hasEnded = (secret) =>
  Vault.open(secret, new Server()).then(
    () => false,
    (error) => error instanceof Ended,
  );

/** Fetches the account's passkeys for `offerPasskey`. Returns `null` if the request fails. */
export const passkeysToOffer = () => accountPasskeys().catch(() => null);

/**
 * Offers to unlock a vault with a passkey from now on, if the user is signed in and has one.
 * @param {string} secret
 * @param {Promise<import("./passkey.js").Passkey[] | null>} [offered] the passkeys to offer. Request them directly after
 * the user has entered the secret. Otherwise somebody at the unattended browser could add a passkey of their own in
 * between.
 */
export async function offerPasskey(secret, offered = passkeysToOffer()) {
  const token = currentToken();
  const keys = await offered;
  if (!keys?.length || isTokenGone(token)) return;

  const modal = dialog("offer");
  const button = query(HTMLElement, '[data-press="link"]', modal);
  button.onclick = () =>
    run(async () => {
      if (await linkPasskey(keys, secret)) modal.close("linked");
    }, button);
  clearMessages();
  modal.showModal();

  const answer = await closed(modal);
  button.onclick = null;
  abandonRequest();
  if (answer === "linked") notify("passkey-added");
}
