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

/** Two thirds of the page's modules, which need not delay its first screen. */
const loadOpenVault = () => import("./open-vault.js");

/** @type {typeof import("./open-vault.js").open} */
async function open(id, isKnown) {
  notify("opening");
  const openVault = await loadOpenVault();
  await openVault.open(id, isKnown);
}

/** Reads a vault secret from the QR code on its sheet. */
async function scanId() {
  const { scan } = await import("./camera.js");
  const id = await scan();
  if (id === null) return;
  input("typed-id").value = id;
  await open(id, false);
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

/** Opens the new vault and removes its ID from the page. */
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
  onPress("scan-id", () => run(scanId));
  onPress("open-with-key", () => run(async () => open(await securityKey.vaultId(), true)));
  onPress("make", () => run(create));
  onPress("saved", () => run(onSaved));
  // The modules arrive while the user types, or answers a passkey's prompt. Safari gives a pressed button no focus.
  for (const type of ["focusin", "click"]) tasks.addEventListener(type, loadOpenVault, { once: true });

  const storedId = tab.load();
  if (storedId) void run(() => open(storedId, true));
}

start();
