// @ts-check
/** The vault's page, until a vault is open. */
import { run, waitForDetached } from "./actions.js";
import { expectVault, focusCard, likelyCard, showCard } from "./cards.js";
import { onPress, query, show } from "./dom.js";
import { loadMarkup } from "./markup.js";
import { clearMessages, notify } from "./messages.js";
import * as remembered from "./remembered.js";
import { onSecret } from "./secret-form.js";
import * as storage from "./storage.js";

/** Most of the page's markup and modules, which need not delay its first screen. */
const loadOpenVault = () => loadMarkup().then(() => import("./open-vault.js"));
const loadPasskey = () => import("./passkey.js");
const loadLock = () => import("./lock.js");

/** @param {string} secret @param {import("./open-vault.js").Source} source @param {import("./lock.js").Since} [since] */
async function open(secret, source, since) {
  notify("opening");
  since ??= { token: (await loadLock()).currentToken() };
  // An action from before the lock must not show its outcome in this vault.
  const [openVault] = await Promise.all([loadOpenVault(), waitForDetached()]);
  await openVault.open(secret, source, since);
}

/** A browser that knows no passkey any more goes to the sign-in page, which leads back here. */
async function openWithPasskey() {
  const [{ linkedPasskeys, secretOf }, lock] = await Promise.all([loadPasskey(), loadLock()]);
  const token = lock.currentToken();
  const keys = await linkedPasskeys();
  if (keys) await open(await secretOf(keys, token), "stored", { token });
  else location.assign(query(HTMLElement, "[data-sign-in]").dataset.signIn ?? "");
}

/** Forgets the passkeys of this browser. An offline copy may be the last copy of a vault, so the page asks first. */
async function removeFromBrowser() {
  const offline = await import("./offline.js");
  if (await offline.store()) {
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

/** Forgets the passkeys that the account no longer has. Only a session can tell. */
async function forgetRemovedPasskeys() {
  const hasSession = document.querySelector('form[action="/forms/sign-out"]');
  if (!hasSession || remembered.read().length === 0) return;

  await (await loadPasskey()).accountPasskeys();
  if (!remembered.hasPasskey() && query(HTMLElement, "main").dataset.shown === "passkey") showCard(likelyCard());
}

/** Opens the vault that was open before a reload, unless it has locked since. */
async function resume() {
  if (!storage.session.read("secret")) return;
  const lock = await loadLock();
  const stored = await lock.resume();
  if (!stored) return;
  await open(stored.secret, stored.isEmpty ? "new" : "stored", { token: lock.currentToken(), lastUse: stored.usedAt });
}

/** Shows a new secret, and opens its vault. Nothing locks until the user has saved the secret. */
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

  // The markup and the modules arrive while the user types, or answers a passkey's prompt. `open` reports a failure.
  const preload = () => loadOpenVault().catch(() => {});
  for (const card of document.querySelectorAll(".vault-card")) {
    card.addEventListener("focusin", preload);
    // Safari gives a pressed button no focus.
    card.addEventListener("click", preload);
  }

  // Without a network, the remembered passkeys stay.
  forgetRemovedPasskeys().catch(() => {});

  addEventListener("pageshow", ({ persisted }) => persisted && run(resume));
  void run(resume);
}

start();
