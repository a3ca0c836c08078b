// @ts-check
/** Lets a passkey of the account unlock a vault. */
import { Server } from "../server.js";
import { Vault } from "../vault.js";
import { abandonRequest, run } from "./actions.js";
import { confirm } from "./confirm.js";
import { closed, dialog, query } from "./dom.js";
import { currentToken, isTokenGone } from "./lock.js";
import { clearMessages, notify } from "./messages.js";
import { accountPasskeys, readLink, writeLink } from "./passkey.js";

/**
 * Asks for one of the passkeys, and lets it unlock the vault. Returns `false` if the user prefers to keep it for the
 * vault that it unlocks now.
 * @param {import("./passkey.js").Passkey[]} keys
 * @param {string} secret
 */
export async function linkPasskey(keys, secret) {
  const link = await readLink(keys);
  const isFree = link.wrapped === null || link.uuid === secret || (link.uuid !== null && (await isEmpty(link.uuid)));
  if (!isFree && !(await confirm("relink"))) return false;

  await writeLink(link, secret);
  return true;
}

/** Nothing is lost with an empty vault, such as that of a replaced secret. @param {string} secret */
const isEmpty = async (secret) => (await Vault.open(secret, new Server())).isNew;

/** Returns the passkeys that `offerPasskey` can offer. */
export const passkeysToOffer = () => accountPasskeys().catch(() => null);

/**
 * Offers to unlock a vault with a passkey from now on, if the user is signed in and has one.
 * @param {string} secret
 * @param {Promise<import("./passkey.js").Passkey[] | null>} [offered] must have been requested directly after the user
 * showed that they have the secret. A passer-by could otherwise add a passkey of their own in between.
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
    });
  clearMessages();
  modal.showModal();

  const answer = await closed(modal);
  button.onclick = null;
  abandonRequest();
  if (answer === "linked") notify("passkey-added");
}
