// @ts-check
/**
 * The vault's page, until a vault is open. The vault secret never leaves this tab. It is in the session storage until
 * the vault or the tab is closed, so that the vault stays open when the page is reloaded.
 */
import { run } from "./actions.js";
import { input, onPress, onSubmit, query, show } from "./dom.js";
import { notify } from "./messages.js";
import * as securityKey from "./security-key.js";
import * as tab from "./tab.js";

/** Most of the page's modules, which need not delay its first screen. */
const loadOpenVault = () => import("./open-vault.js");

/** @type {typeof import("./open-vault.js").open} */
async function open(secret, isKnown) {
  notify("opening");
  const openVault = await loadOpenVault();
  await openVault.open(secret, isKnown);
}

/** Reads a vault secret from the QR code on its sheet. */
async function scanSecret() {
  const { scan } = await import("./camera.js");
  const secret = await scan();
  if (secret === null) return;
  input("typed-id").value = secret;
  await open(secret, false);
}

async function create() {
  const [{ newUuid }, { drawInto }] = await Promise.all([import("../identity.js"), import("./drawing.js")]);
  const uuid = newUuid();
  await drawInto(query(SVGSVGElement, "[data-id-qr]"), uuid);
  query(HTMLElement, "#vault-id").textContent = uuid;
  tab.askBeforeLeaving(true);
  show("made");
  query(HTMLElement, "main").focus({ preventScroll: true });
}

/** Opens the new vault and removes its secret from the page. */
async function onSaved() {
  tab.askBeforeLeaving(false);
  const el = query(HTMLElement, "#vault-id");
  await open(el.textContent ?? "", true);
  el.textContent = "";
  query(SVGSVGElement, "[data-id-qr]").replaceChildren();
}

function start() {
  const tasks = query(HTMLElement, ".tasks");
  show("closed");
  if (!globalThis.crypto?.subtle) {
    tasks.remove();
    return notify(isSecureContext ? "unsupported" : "insecure");
  }

  onSubmit("open", () => run(() => open(input("typed-id").value, false)));
  onPress("scan-id", () => run(scanSecret));
  onPress("open-with-key", () => run(async () => open(await securityKey.vaultId(), true)));
  onPress("make", () => run(create));
  onPress("saved", () => run(onSaved));

  // The modules arrive while the user types, or answers a passkey's prompt. `open` reports a failure.
  const preload = () => loadOpenVault().catch(() => {});
  tasks.addEventListener("focusin", preload);
  // Safari gives a pressed button no focus.
  tasks.addEventListener("click", preload);

  const storedSecret = tab.load();
  if (storedSecret) void run(() => open(storedSecret, true));
}

start();
