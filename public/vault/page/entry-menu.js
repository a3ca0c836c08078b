// @ts-check
/** The menu behind an entry's three dots, and the actions in it. */
import { isTrashed } from "../entries.js";
import { Conflict } from "../error.js";
import { format } from "../otpauth.js";
import { dialog, query, showOnly } from "./dom.js";
import { drawInto } from "./drawing.js";
import * as edit from "./edit.js";
import { nameOf } from "./row.js";
import { vault, withUnlock, withVault } from "./session.js";
import { deletePermanently, moveToTrash } from "./trash.js";

/** @typedef {import("../vault.js").Entry} Entry */

/** The space between the menu and its button or the window's edge, in pixels. */
const GAP = 4;

const menu = dialog("menu");
const qrDialog = dialog("qr");

/**
 * The items of the menu. Each has two functions: `has` says whether to show the item for an entry, and `act` performs
 * it. The user must unlock the vault again to see a key or a note, because notes often hold recovery codes.
 * @type {Record<string, [has: (entry: Entry) => unknown, act: (entry: Entry) => unknown]>}
 */
const ITEMS = {
  edit: [isListed, (entry) => edit.open(entry)],
  pin: [(entry) => isListed(entry) && entry.format === "own" && !entry.item?.pinned, (entry) => pin(entry, true)],
  unpin: [(entry) => isListed(entry) && entry.item?.pinned, (entry) => pin(entry, false)],
  note: [(entry) => isListed(entry) && entry.item?.note, (entry) => reveal(entry, edit.openAtNote)],
  qr: [isListed, (entry) => reveal(entry, showQrCode)],
  trash: [isListed, moveToTrash],
  // An unreadable entry is deleted directly. It cannot go to the trash, because the day of deletion is stored inside
  // the encrypted entry.
  delete: [(entry) => !isListed(entry), deletePermanently],
};

/** Returns whether an entry can be read, and is not in the trash. @param {Entry} entry */
function isListed(entry) {
  return entry.item !== null && !isTrashed(entry);
}

/** @param {Entry} entry @param {boolean} pinned */
const pin = (entry, pinned) => withVault((open) => open.pin(entry, pinned));

/** Shows something secret of the entry's latest revision. @param {Entry} entry @param {(latest: Entry) => unknown} show */
function reveal({ key }, show) {
  return withUnlock(({ entries }) => {
    const latest = entries.find((entry) => entry.key === key);
    if (!latest) throw new Conflict(true);
    return show(latest);
  });
}

/** @param {Entry} entry @param {HTMLElement} opener */
export function openMenu(entry, opener) {
  for (const [name, [has, act]] of Object.entries(ITEMS)) {
    const button = query(HTMLElement, `[data-item="${name}"]`, menu);
    button.hidden = !has(entry);
    button.onclick = () => {
      menu.close();
      act(entry);
    };
  }

  menu.setAttribute("aria-label", opener.getAttribute("aria-label") ?? "");
  menu.showModal();
  place(opener);
  onresize = () => place(opener);
}

/** Puts the menu below its button, or above it if there is no room. @param {HTMLElement} opener */
function place(opener) {
  const { top, bottom, right } = opener.getBoundingClientRect();
  const fitsBelow = bottom + menu.offsetHeight + 2 * GAP <= innerHeight;
  menu.style.top = `${fitsBelow ? bottom + GAP : Math.max(GAP, top - menu.offsetHeight - GAP)}px`;
  menu.style.left = `${Math.max(GAP, right - menu.offsetWidth)}px`;
}

/** Shows the key of an entry, or its share of a quorum. @param {Entry} entry */
async function showQrCode(entry) {
  const { item } = entry;
  if (!item) return;
  await drawInto(query(SVGSVGElement, "svg.qr", qrDialog), item.type === "share" ? item.secret : format(item));
  if (!vault) return;

  query(HTMLElement, "h2", qrDialog).textContent = nameOf(entry);
  query(HTMLElement, "#entry-key").textContent = item.secret;
  showOnly(qrDialog, "data-shows", item.type === "share" ? "share" : "key");
  qrDialog.showModal();
}

qrDialog.addEventListener("close", () => {
  for (const el of qrDialog.querySelectorAll("h2, svg.qr, #entry-key")) el.replaceChildren();
});

menu.addEventListener("close", () => {
  if (menu.open) return;
  onresize = null;
  menu.removeAttribute("aria-label");
  for (const button of menu.querySelectorAll("button")) button.onclick = null;
});

// Close the menu on a click outside it. Such a click hits the backdrop, and has the dialog itself as its target.
menu.addEventListener("click", ({ target }) => target === menu && menu.close());

menu.addEventListener("keydown", (event) => {
  const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!direction) return;
  event.preventDefault();
  const buttons = [...menu.querySelectorAll("button")].filter(({ hidden }) => !hidden);
  const position = buttons.findIndex((button) => button === document.activeElement);
  buttons.at((position + direction) % buttons.length)?.focus();
});
