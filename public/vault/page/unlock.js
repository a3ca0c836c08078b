// @ts-check
/**
 * The dialog that asks for a vault's passkey or secret. An open vault shows it before a sensitive step, and the
 * quorum's pages show it to read or store a share.
 */
import { InputError } from "../error.js";
import { identify } from "../identity.js";
import { abandonRequest, run } from "./actions.js";
import { closed, dialog, onPress, query, showOnly } from "./dom.js";
import { currentToken } from "./lock.js";
import { clearMessages } from "./messages.js";
import { linkedPasskeys, secretOf } from "./passkey.js";
import * as remembered from "./remembered.js";
import { clearSecret, onSecret } from "./secret-form.js";

/**
 * The reason for showing the dialog, which decides its text and buttons. With `secret-only`, the user cannot use a
 * passkey. With `keep-share`, they can also create a new vault.
 * @typedef {"confirm" | "secret-only" | "use-share" | "keep-share" | "remnant"} Purpose
 * @typedef {(secret: string, isFromPasskey: boolean) => unknown} Accept throws to show an error and keep the dialog open
 */

const modal = dialog("unlock");
const passkeyOption = query(HTMLElement, "[data-with-passkey]", modal);

/**
 * The callback that receives the secret from the open dialog, or `null` while the dialog is closed.
 * @type {Accept | null}
 */
let accept = null;

/**
 * Shows the dialog until `onSecret` has accepted a secret, or the user leaves.
 * @param {Purpose} purpose
 * @param {Accept} onSecret
 * @returns {Promise<string>} `unlocked`, `create` if the user wants a new vault, or an empty text
 */
export async function ask(purpose, onSecret) {
  accept = onSecret;
  clearMessages();
  // Clear the field, because the browser may have autofilled it when the page loaded.
  clearSecret("unlock");
  showOnly(modal, "data-purpose", purpose);
  offerPasskey(purpose !== "secret-only" && remembered.hasPasskey());
  // The account may have a linked passkey that this page does not know about. Ask the server in the background, without
  // delaying the dialog.
  if (purpose !== "secret-only" && passkeyOption.hidden) void findPasskey(onSecret);
  modal.showModal();
  query(HTMLElement, passkeyOption.hidden ? ".input" : "[data-with-passkey] button", modal).focus();

  const answer = await closed(modal);
  accept = null;
  clearSecret("unlock");
  abandonRequest();
  return answer;
}

/**
 * Asks the user to unlock the vault again, and returns whether they did so with the `expected` secret.
 * @param {string} expected
 * @param {Purpose} [purpose]
 */
export async function askAgain(expected, purpose = "confirm") {
  const answer = await ask(purpose, (secret, isFromPasskey) => {
    if (secret !== expected) throw new InputError(isFromPasskey ? "other-passkey" : "other-secret");
  });
  return answer === "unlocked";
}

/** @param {boolean} isOffered */
function offerPasskey(isOffered) {
  passkeyOption.hidden = !isOffered;
  query(HTMLElement, "button", passkeyOption).className = "button filled";
  query(HTMLElement, "[type=submit]", modal).className = isOffered ? "button outlined" : "button filled";
}

/** @param {Accept} asker */
async function findPasskey(asker) {
  const keys = await linkedPasskeys().catch(() => null);
  if (accept === asker && keys?.length) offerPasskey(true);
}

/** @param {Promise<string>} secret @param {boolean} isFromPasskey */
async function submit(secret, isFromPasskey) {
  const asker = accept;
  const given = await secret;
  // Ignore the secret if the dialog was closed or reopened while waiting for it. The user gave it for an earlier
  // action, so it must not confirm a different one.
  if (!asker || accept !== asker) return;
  await asker(given, isFromPasskey);
  if (accept === asker) modal.close("unlocked");
}

/** Asks for a passkey, and returns the secret of its vault. */
export async function secretFromPasskey() {
  const token = currentToken();
  return secretOf((await linkedPasskeys()) ?? [], token);
}

onSecret("unlock", (text) =>
  submit(
    identify(text).then(({ uuid }) => uuid),
    false,
  ),
);
onPress("unlock-with-passkey", () => run(() => submit(secretFromPasskey(), true), modal));
onPress("create-instead", () => modal.close("create"));
