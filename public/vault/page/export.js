// @ts-check
/** The dialog that exports entries: as an encrypted file, as QR codes, or as plain text. The trash is left out. */
import { InputError } from "../error.js";
import { splitName } from "../old.js";
import { format, formatAnnotated } from "../otpauth.js";
import { closeSignal, copyOf, dialog, input, onPress, onSubmit, query, show, showOnly } from "./dom.js";
import { drawInto } from "./drawing.js";
import { erase } from "./erase.js";
import { clearMessages, notify } from "./messages.js";
import { events, vault, withUnlock, withVault } from "./session.js";
import { isShare } from "./sidebar.js";

/** @typedef {import("../vault.js").Vault} Vault */

/**
 * The minimum length of the file's password, in characters (NIST SP 800-63B-4, 3.1.1.2). It is long because whoever has
 * the file can guess passwords offline.
 */
const MIN_PASSWORD = 15;

/** The number of QR codes that are drawn before the page gets to handle other events. */
const BATCH = 10;

const modal = dialog("export");
const out = query(HTMLElement, "#out");
const codes = query(HTMLElement, "[data-codes]");

/** Returns what an export contains. An entry of `open2fa` has its service and its account in one name. @param {Vault} open */
const itemsOf = ({ entries }) =>
  entries.flatMap(({ item, otp, format }) => (otp && format === "old" ? splitName(otp) : (item ?? [])));

/** @param {Vault} open */
const otpsOf = (open) => itemsOf(open).filter((item) => item.type !== "share");

const chosenFormat = () => query(HTMLInputElement, ":checked", modal).value;

/** Says what becomes of quorum shares, if the vault has any. */
function mentionShares() {
  query(HTMLElement, "[data-if-exporting-shares]", modal).hidden = !vault?.entries.some(isShare);
}

export function open() {
  input("export-encrypted").checked = true;
  showFormat();
  mentionShares();
  clearMessages();
  modal.showModal();
}

function showFormat() {
  out.replaceChildren();
  query(HTMLElement, "[data-out]").hidden = true;
  showOnly(modal, "data-format", chosenFormat());
}

function submit() {
  const password = input("export-password").value;
  if (chosenFormat() === "codes") void withUnlock(showCodes);
  else if (chosenFormat() === "text") void withUnlock(showText);
  else if ([...password].length < MIN_PASSWORD) throw new InputError("short-password");
  else void withUnlock((open) => download(open, password));
}

/**
 * Downloads the encrypted export. It is the only export that includes quorum shares, because no other app can use them.
 * @param {Vault} open
 * @param {string} password
 */
async function download(open, password) {
  notify("encrypting");
  const { encrypt } = await import("../age.js");
  const lines = itemsOf(open).map((item) => `${formatAnnotated(item)}\n`);
  const file = await encrypt(lines.join(""), { password, signal: closeSignal(modal) });

  const link = query(HTMLAnchorElement, "[data-encrypted-file]");
  link.href = URL.createObjectURL(new Blob([file]));
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1000);
  modal.close();
  notify("encrypted");
}

/** @param {Vault} open */
function showText(open) {
  for (const otp of otpsOf(open)) {
    const line = Object.assign(document.createElement("code"), { textContent: formatAnnotated(otp) });
    line.dataset.line = "";
    out.append(line);
  }
  showOnly(modal, "data-format", "shown");
  query(HTMLElement, "[data-out]").hidden = false;
  out.focus();
}

/** Shows a QR code for each entry, to scan or print. Stops when the page shows something else. @param {Vault} open */
async function showCodes(open) {
  modal.close();
  show("codes");
  query(HTMLElement, "#codes-heading").focus();

  for (const [index, otp] of otpsOf(open).entries()) {
    const copy = copyOf("template[data-code-of]");
    query(HTMLElement, "[data-name]", copy).textContent = otp.issuer || otp.account;
    query(HTMLElement, "[data-account]", copy).textContent = otp.issuer ? otp.account : "";
    await drawInto(query(SVGSVGElement, "svg", copy), format(otp));
    if (index % BATCH === 0) await new Promise((resolve) => setTimeout(resolve));
    if (query(HTMLElement, "main").dataset.shown !== "codes") return;
    codes.append(copy);
  }
}

/** Removes the QR codes from the page. */
export function clearCodes() {
  codes.replaceChildren();
}

events.addEventListener("check", mentionShares);
onSubmit("export", () => withVault(submit));
for (const choice of modal.querySelectorAll("[type=radio]")) choice.addEventListener("change", showFormat);
onPress("back", () => {
  clearCodes();
  show("open");
  query(HTMLElement, '[data-press="show-export"]').focus();
});
modal.addEventListener("close", () => {
  out.replaceChildren();
  erase(input("export-password"));
});
