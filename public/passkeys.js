// @ts-check
/**
 * Tells the browser's password managers which passkeys were removed from the account, and the name of the account
 * (WebAuthn Level 3, 5.1.10). The page has both in `template[data-removed-passkeys]`. Browsers that do not support
 * this, and errors, change nothing.
 *
 * `signalAllAcceptedCredentials` is not used. It deletes every passkey that is not listed, and after a restore the
 * account lacks those that are newer than the backup.
 */

/** @typedef {(details: Record<string, unknown>) => Promise<void>} Signal */

/**
 * @param {DOMStringMap} state credential ids with spaces between (`removedPasskeys`), the account's `user.id` (`user`) and its address
 * @param {string} rpId
 * @param {{ signalUnknownCredential?: Signal, signalCurrentUserDetails?: Signal } | undefined} browser
 */
export async function signal(state, rpId, browser) {
  const { user: userId, name = "", removedPasskeys = "" } = state;
  try {
    for (const credentialId of removedPasskeys.split(" ").filter(Boolean)) {
      await browser?.signalUnknownCredential?.({ rpId, credentialId });
    }
    await browser?.signalCurrentUserDetails?.({ rpId, userId, name, displayName: name });
  } catch {
    // The browser rejects a mismatched RP ID, such as on a test host.
  }
}

if (typeof document !== "undefined") {
  const root = /** @type {HTMLElement | null} */ (document.querySelector("template[data-removed-passkeys]"));
  if (root) void signal(root.dataset, location.hostname, /** @type {any} */ (window).PublicKeyCredential);
}
