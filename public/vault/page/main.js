// @ts-check
/** The entry point of the vault page. It handles the locked page, and loads `open-vault.js` to open a vault. */
import { run, waitForDetached } from "./actions.js";
import { expectVault, focusCard, hasOfflineCopy, likelyCard, mentionOfflineCopy, showCard } from "./cards.js";
import { onPress, query, show } from "./dom.js";
import { loadMarkup } from "./markup.js";
import { clearMessages, notify } from "./messages.js";
import * as remembered from "./remembered.js";
import { onSecret } from "./secret-form.js";
import * as storage from "./storage.js";

/**
 * Loads the markup and the modules that an open vault needs. They make up most of the page's size, so they are loaded
 * on demand to keep the locked page fast.
 */
const loadOpenVault = () => loadMarkup().then(() => import("./open-vault.js"));
const loadPasskey = () => import("./passkey.js");
const loadLock = () => import("./lock.js");

/** Only the page of somebody who is signed in has this form. */
const signOutForm = document.querySelector('form[action="/forms/sign-out"]');

/** @param {string} secret @param {import("./open-vault.js").Source} source @param {import("./lock.js").Since} [since] */
async function open(secret, source, since) {
  notify("opening");
  since ??= { token: (await loadLock()).currentToken() };
  // Wait for any action that was still running when the last vault locked, so that it cannot show its outcome in this
  // vault.
  const [openVault] = await Promise.all([loadOpenVault(), waitForDetached()]);
  await openVault.open(secret, source, since);
}

/**
 * Opens the vault with a passkey. If nobody is signed in and this browser remembers no passkey, it goes to the sign-in
 * page, which leads back here.
 */
async function openWithPasskey() {
  const [{ linkedPasskeys, secretOf }, lock] = await Promise.all([loadPasskey(), loadLock()]);
  const token = lock.currentToken();
  const keys = await linkedPasskeys();
  if (keys) await open(await secretOf(keys, token), "stored", { token });
  else location.assign(query(HTMLElement, "[data-sign-in]").dataset.signIn ?? "");
}

/**
 * Forgets the passkeys that this browser remembers, and deletes any offline copies. An offline copy may be the last
 * copy of a vault, so the user is asked first.
 */
async function removeFromBrowser() {
  const offline = await import("./offline.js");
  if (await offline.isOn()) {
    await loadMarkup();
    const { confirm } = await import("./confirm.js");
    if (!(await confirm("remove-copy"))) return;
    await offline.turnOff();
  }

  remembered.clear();
  expectVault(false);
  switchTo(likelyCard());
  notify("removed");
}

/**
 * Holds back the form that signs out while this browser may keep offline copies, because signing out deletes them.
 * @param {HTMLFormElement} form
 */
function askBeforeSignOut(form) {
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const ask = () => loadOpenVault().then(({ confirmSignOut }) => confirmSignOut());
    // Signing out must work even if the question cannot be loaded.
    if (!(await hasOfflineCopy()) || (await ask().catch(() => true))) form.submit();
  });
}

/** Forgets remembered passkeys that the account no longer has. This can only be checked while the user is signed in. */
async function forgetRemovedPasskeys() {
  if (!signOutForm || remembered.read().length === 0) return;

  await (await loadPasskey()).accountPasskeys();
  if (!remembered.hasPasskey() && query(HTMLElement, "main").dataset.shown === "passkey") showCard(likelyCard());
}

/** Opens the vault that was open before a reload, unless it has locked since. */
async function resume() {
  if (!storage.session.read("secret")) return;
  const lock = await loadLock();
  const stored = await lock.resume();
  if (!stored) return;
  try {
    await open(stored.secret, "stored", { token: lock.currentToken(), lastUse: stored.usedAt });
  } catch (error) {
    // The page now looks locked, so the next reload must not open the vault.
    lock.lockTab();
    throw error;
  }
}

/**
 * Creates a vault. It shows the new secret, and opens the vault once the user has saved that secret. The idle timeout
 * does not run while the secret is shown.
 */
async function create() {
  await loadOpenVault();
  const [{ newUuid }, { showSecret }] = await Promise.all([import("../identity.js"), import("./sheet.js")]);
  const secret = newUuid();

  show("sheet");
  void showSecret(secret, { isInPlace: true, onSaved: () => open(secret, "new") }).then(async (isSaved) => {
    if (!isSaved) return switchTo("begin");
    const { offerPasskey } = await import("./link.js");
    await offerPasskey(secret);
  });
}

/** @param {string} card */
function switchTo(card) {
  clearMessages();
  showCard(card);
  focusCard();
}

function start() {
  if (!globalThis.crypto?.subtle) {
    show("unavailable");
    return notify(isSecureContext ? "unsupported" : "insecure");
  }
  showCard(likelyCard());

  onSecret("open", (secret) => open(secret, "typed"));
  onPress("open-with-passkey", () => run(openWithPasskey));
  onPress("remove-from-browser", () => run(removeFromBrowser));
  onPress("create", () => run(create));
  for (const card of ["begin", "secret", "passkey"]) onPress(`show-${card}`, () => switchTo(card));

  // Preload the markup and the modules while the user types or answers a passkey prompt. If that fails, `open` reports
  // it later.
  const preload = () => loadOpenVault().catch(() => {});
  for (const card of document.querySelectorAll(".vault-card")) {
    card.addEventListener("focusin", preload);
    // Also listen for clicks, because Safari does not focus a button that is pressed.
    card.addEventListener("click", preload);
  }

  // Ignore a failure, such as being offline. The browser then keeps its remembered passkeys until the next check.
  forgetRemovedPasskeys().catch(() => {});

  if (signOutForm instanceof HTMLFormElement) askBeforeSignOut(signOutForm);
  // Another tab may have stored or deleted a copy.
  document.addEventListener("visibilitychange", mentionOfflineCopy);

  addEventListener("pageshow", ({ persisted }) => persisted && run(resume));
  void run(resume);
}

start();
