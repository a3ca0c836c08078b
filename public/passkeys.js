// @ts-check
/**
 * Tells the browser's password managers which passkeys the account has, and under which name, so that they offer no
 * others (WebAuthn Level 3, 5.1.10). The page names them in `template[data-passkeys]`. Browsers that do not support
 * this, and errors, change nothing.
 */

/** @typedef {(details: Record<string, unknown>) => Promise<void>} Signal */

/**
 * @param {DOMStringMap} state the account's credential ids with spaces between (`passkeys`), its `user.id` (`user`) and its address
 * @param {string} rpId
 * @param {{ signalAllAcceptedCredentials?: Signal, signalCurrentUserDetails?: Signal } | undefined} browser
 */
export async function signal(state, rpId, browser) {
  const { user: userId, name = "", passkeys = "" } = state;
  const allAcceptedCredentialIds = passkeys.split(" ").filter(Boolean);
  try {
    await browser?.signalAllAcceptedCredentials?.({ rpId, userId, allAcceptedCredentialIds });
    await browser?.signalCurrentUserDetails?.({ rpId, userId, name, displayName: name });
  } catch {
    // The browser rejects a mismatched RP ID, such as on a test host.
  }
}

if (typeof document !== "undefined") {
  const root = /** @type {HTMLElement | null} */ (document.querySelector("template[data-passkeys]"));
  if (root) void signal(root.dataset, location.hostname, /** @type {any} */ (window).PublicKeyCredential);
}
