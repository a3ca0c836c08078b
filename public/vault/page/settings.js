// @ts-check
/** The settings of an open vault, except for replacing its secret. */
import { showError } from "./actions.js";
import { confirm } from "./confirm.js";
import { copyOf, input, onPress, query, showOnly } from "./dom.js";
import * as exporting from "./export.js";
import { linkPasskey } from "./link.js";
import { currentToken } from "./lock.js";
import { notify, text } from "./messages.js";
import * as offline from "./offline.js";
import * as passkey from "./passkey.js";
import * as remembered from "./remembered.js";
import { vault, withUnlock, withVault } from "./session.js";
import { showSecret } from "./sheet.js";

/** @typedef {import("../vault.js").Vault} Vault */
/** @typedef {import("./passkey.js").Passkey} Passkey */

const passkeys = query(HTMLElement, "[data-passkeys]");

/** Returns the readable entries in the format of `open2fa`. @param {Vault} open */
export const oldEntriesOf = ({ entries }) => entries.filter(({ format, error }) => format === "old" && !error);

/** @param {Vault} open */
export async function render(open) {
  query(HTMLElement, "[data-old]").hidden = oldEntriesOf(open).length === 0;
  await renderOffline();
}

/** Shows whether offline use is on, and whether the browser has agreed to keep the copy. */
export async function renderOffline() {
  const [isOn, isPersistent] = await Promise.all([offline.isOn(), offline.isPersistent()]);
  input("offline").checked = isOn;
  showOnly(document, "data-if-storage", isOn ? (isPersistent ? "persistent" : "temporary") : "none");
}

/** Asks the browser to keep the offline copy. A browser that has refused may agree once the page is used more. */
export const keepOfflineCopy = () => offline.requestPersistence().then(renderOffline);

/** Loads and shows the passkeys of the account. */
export async function renderPasskeys() {
  const keys = await passkey.accountPasskeys().catch(() => undefined);
  if (!vault) return;

  const hadFocus = passkeys.contains(document.activeElement);
  const state = keys === undefined ? "unknown" : keys === null ? "signed-out" : keys.length > 0 ? "some" : "none";
  showOnly(document, "data-if-passkeys", state);
  passkeys.replaceChildren(...(keys ?? []).map(rowOf));
  if (hadFocus) query(HTMLElement, "#passkeys-heading").focus();
}

export function clear() {
  passkeys.replaceChildren();
}

/** @param {Passkey} key */
function rowOf(key) {
  const row = copyOf("template[data-passkey-row]");
  const name = key.name ?? "";
  query(HTMLElement, "[data-name]", row).textContent = name;
  showOnly(row, "data-if-linked", linkOf(key));

  for (const [press, act] of Object.entries({ "use-passkey": use, "stop-using": stopUsing })) {
    const button = query(HTMLElement, `[data-press="${press}"]`, row);
    button.setAttribute("aria-label", text(press, { name }));
    button.addEventListener("click", () => act(key));
  }
  return row;
}

/** Says which vault a passkey unlocks. This browser knows that only if it has used the passkey. @param {Passkey} key */
function linkOf(key) {
  if (!key.wrapped_vault_id) return "no";
  const fingerprint = remembered.vaultOf(key);
  if (!fingerprint) return "unknown";
  return fingerprint === vault?.identity.fingerprint ? "here" : "elsewhere";
}

/**
 * Links a passkey to the vault, after the user has unlocked it again. Without that step, somebody at an unattended
 * vault could link a passkey of their own and open the vault later.
 * @param {Passkey} key
 */
function use(key) {
  return withUnlock(async (open) => {
    if (await linkPasskey([key], open.uuid).finally(renderPasskeys)) notify("passkey-added");
  });
}

/**
 * Unlinks a passkey from the vault. The user has to confirm with the secret, not with a passkey, so that nobody removes
 * their last way of opening the vault.
 * @param {Passkey} key
 */
async function stopUsing(key) {
  if (!(await confirm("stop-using", key.name))) return;
  await withUnlock(async () => {
    await passkey.removeLink(key).finally(renderPasskeys);
    notify("passkey-removed");
  }, "secret-only");
}

/** @param {Vault} open */
async function turnOfflineOn(open) {
  const token = currentToken();
  await offline.turnOn(open);
  // Remember the linked passkeys, so that they work offline. Somebody without an account has none, and opens the copy
  // with the vault's secret.
  const keys = await passkey.linkedPasskeys().catch(() => null);
  if (keys) passkey.remember(keys, token);
  notify("offline-on");
  void keepOfflineCopy();
}

/** @param {Vault} open */
async function turnOfflineOff(open) {
  const detail = (await offline.hasOtherCopies(open)) ? text("other-copies") : "";
  if (!(await offline.isAllOnServer(open)) && !(await confirm("discard", detail))) return;

  await offline.turnOff();
  notify("offline-off");
}

/** @param {Vault} open */
async function convertAll(open) {
  const old = oldEntriesOf(open);
  await open.convert(old);
  notify("converted", { n: old.length });
}

// This markup is the same for everybody, so it has no return address. The page's own sign-in link has one.
const { search } = new URL(query(HTMLElement, "[data-sign-in]").dataset.signIn ?? "", location.href);
for (const link of query(HTMLElement, ".vault-passkeys").querySelectorAll("a")) link.search = search;

onPress("reveal-secret", () => withUnlock((open) => void showSecret(open.uuid).catch(showError)));
onPress("show-export", exporting.open);
onPress("convert-all", () => withVault(convertAll));
input("offline").addEventListener("change", () => withVault(input("offline").checked ? turnOfflineOn : turnOfflineOff));
