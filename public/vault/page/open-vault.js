// @ts-check
/** Opens and closes a vault, and connects its list to its dialogs. */
import { ApiError, Ended, InputError } from "../error.js";
import { Server } from "../server.js";
import { Vault } from "../vault.js";
import { detach, run, waitForRunning } from "./actions.js";
import * as add from "./add.js";
import { expectVault, focusCard, likelyCard, noteDeleted, showCard } from "./cards.js";
import { confirm } from "./confirm.js";
import { closeDialogs, dialog, input, onPress, onSubmit, query, show } from "./dom.js";
import { ignoreDoubleClicks } from "./double-click.js";
import * as draft from "./draft.js";
import { openMenu } from "./entry-menu.js";
import { erase } from "./erase.js";
import { clearCodes } from "./export.js";
import { loadIcons } from "./icons.js";
import * as importing from "./import-entries.js";
import { List } from "./list.js";
import * as lock from "./lock.js";
import { clearMessages, notify, span, text } from "./messages.js";
import * as offline from "./offline.js";
import * as order from "./order.js";
import { explainEnding, offerToRemoveOthers } from "./remnants.js";
import { chooseNewSecret, finishReplacement } from "./replace-secret.js";
import * as search from "./search.js";
import { clearSecret } from "./secret-form.js";
import { check, events, setVault, vault, withUnlock, withVault } from "./session.js";
import * as settings from "./settings.js";
import { Sidebar, isShare } from "./sidebar.js";
import * as status from "./status.js";
import * as trash from "./trash.js";

/**
 * @typedef {import("./row.js").Row} Row
 * @typedef {"new" | "typed" | "stored"} Source where a secret came from. A `stored` secret is from a passkey or a
 * reloaded tab. Only the vault of a `new` secret is expected to be unknown to the server.
 */

/**
 * The device's clock may be wrong by this many seconds before the page corrects it and warns the user. With a larger
 * error, services may refuse the codes.
 */
const MAX_SKEW = 5;

/** Shows why the vault was locked, if there is anything to explain. */
let explainLock = () => {};
/** The entries that the page shows. @type {Vault["all"] | null} */
let rendered = null;
/** The message that says how the device's clock is wrong, if it is. @type {string | null} */
let clockMessage = null;

const list = new List({ copy, press, menu: openMenu }, clock);
const sidebar = new Sidebar(list, onPlaceChosen);

/**
 * Returns how many seconds the device's clock is ahead of the server's (negative if it is behind). Returns 0 if the
 * difference is small enough to ignore.
 */
function skew() {
  return vault && Math.abs(vault.offset) > MAX_SKEW + vault.uncertainty ? -vault.offset : 0;
}

/** Returns the seconds since the epoch, corrected by the portal's clock if this device's is wrong. */
function clock() {
  return Date.now() / 1000 - skew();
}

/** Updates the page to the current state of the vault. */
function render() {
  if (vault?.ending && !vault.isRemnant) return closeEnded(new Ended(vault.ending, vault.identity.fingerprint));
  if (!vault) {
    wipe();
    return explainLock();
  }

  rendered = vault.all;
  status.render(vault);
  sidebar.render(vault);
  list.refresh();
  trash.render(sidebar.place === "trash" ? vault.trashed : [], openMenu);
  void settings.render(vault);
}

/** Shows the outcome of a check with the server. Most checks find no change, and then leave the list alone. */
function onCheck() {
  if (vault?.all === rendered) {
    status.render(vault);
    void settings.renderOffline();
  } else render();
  warnAboutClock();
}

/** Warns when the device's clock turns out to be wrong, and takes the warning back once the clock is right. */
function warnAboutClock() {
  const before = clockMessage;
  clockMessage = skew() === 0 ? null : skew() > 0 ? "clock-ahead" : "clock-behind";
  if (clockMessage === before) return;
  if (clockMessage) notify(clockMessage, { span: span(Math.abs(skew()), Math.round) });
  else document.querySelector(`[data-message="${before}"]`)?.remove();
}

function onPlaceChosen() {
  render();
  if (sidebar.place === "settings") void settings.renderPasskeys();
}

/** @param {string} secret @param {Source} source @param {lock.Since} since */
export async function open(secret, source, since) {
  const copiesBefore = await offline.copies.fingerprints();
  const loaded = await load(secret);
  if (!loaded) return;
  if (source === "new") await loaded.create();
  else if (loaded.isNew) return askAboutUnknownVault(secret, source === "typed" ? "nothing-stored" : "emptied");

  await enter(loaded, since);
  if (source !== "new" && !loaded.isReplacing) offerToRemoveOthers(copiesBefore, loaded);
}

/** Loads a vault. If it has ended, this says so and returns `null`. @param {string} secret */
async function load(secret) {
  try {
    return await Vault.open(secret, new Server(), offline.copies);
  } catch (error) {
    if (!(error instanceof Ended)) throw error;
    lock.lockTab();
    await explainEnding(error, enterNow);
    return null;
  }
}

/** @param {Vault} loaded */
const enterNow = (loaded) => enter(loaded, { token: lock.currentToken() });

/**
 * Warns that the server knows no such vault, and offers to create it anyway. The secret may have leaked and been
 * replaced, because the notice that says so can be deleted like any other entry.
 * @param {string} secret
 * @param {string} message
 */
function askAboutUnknownVault(secret, message) {
  lock.lockTab();
  const token = lock.currentToken();
  async function useAnyway() {
    const loaded = await load(secret);
    if (!loaded) return;
    // This button stays on the locked page, where anybody could press it after the owner has added entries.
    if (!loaded.isNew) throw new InputError("vault-locked");
    await loaded.create();
    await enter(loaded, { token });
  }
  notify(message, {}, { name: "use-anyway", then: () => run(useAnyway) });
}

/** @param {Vault} loaded @param {lock.Since} since */
async function enter(loaded, since) {
  clearSecret("open");
  // Refuse to open the vault if the user has signed out meanwhile.
  if (lock.isTokenGone(since.token)) throw new InputError("vault-locked");

  const unfinished = await draft.take(loaded);
  await lock.watch(loaded.uuid, since, close);
  expectVault(true);

  setVault(loaded);
  // A new vault is opened from the card that shows its secret. Close that card first, or the messages below would
  // appear in it.
  dialog("sheet").close("saved");
  clearMessages();
  show("open");
  list.open(loaded);
  render();
  query(HTMLElement, "main").focus({ preventScroll: true });
  // Load the icons after the first codes are shown. If they never arrive, the entries keep their initial letters.
  requestAnimationFrame(() => setTimeout(() => loadIcons().then(redraw, () => {})));

  void settings.keepOfflineCopy();
  warnAboutClock();
  if (unfinished) draft.restore(unfinished, loaded);
  if (loaded.isReplacing && !loaded.isCopy)
    void waitForRunning().then(() => finishReplacement(loaded, { offersPasskey: !since.lastUse }));
}

function redraw() {
  list.redraw();
  if (vault && sidebar.place === "trash") render();
}

/**
 * Locks the vault and shows the locked page. Unsaved input in an open dialog is kept as an encrypted draft.
 * @param {() => void} [explain]
 */
function close(explain) {
  if (!vault) return;
  const hasDraft = draft.save(vault);
  explainLock = explain ?? (() => hasDraft && notify("draft-kept"));
  setVault(null);
  lock.stopWatching();
  detach();
  wipe();

  showCard(likelyCard());
  focusCard();
  explainLock();
}

/** @param {Ended} ended */
function closeEnded(ended) {
  lock.lockTab();
  close(() => void explainEnding(ended, enterNow));
}

/** Removes everything about the vault from the page. */
function wipe() {
  closeDialogs();
  // The dialogs clear their contents on `close`. Dispatch that event now, because browsers may delay it for as long as
  // the tab is hidden.
  for (const el of document.querySelectorAll("dialog")) el.dispatchEvent(new Event("close"));
  list.close();
  sidebar.clear();
  trash.render([], openMenu);
  settings.clear();
  status.render(null);
  [rendered, clockMessage] = [null, null];
  clearCodes();
  erase(input("search"));
  for (const el of document.querySelectorAll("[data-announcement], [data-counted], #others-heading"))
    el.replaceChildren();
  clearMessages();
}

/** @param {Row} row */
async function copy(row) {
  const code = vault && (await row.currentCode(vault, clock()));
  if (!code || !vault) return;
  try {
    await navigator.clipboard.writeText(code);
    if (vault) row.showFeedback("copied");
  } catch {
    if (vault) row.showFeedback("not-copied");
  }
}

/** Gets the next code of an HOTP entry, and copies it. @param {Row} row */
function press(row) {
  // Answer at once if the server is known to be away. The check finds out whether it is back for the next press.
  if (vault?.isCopy && !vault.isRemnant) {
    void check();
    return notify("counter-offline");
  }
  return withVault(async (open) => {
    const { code, counter } = await open.press(row.entry).catch((error) => {
      throw error instanceof ApiError && error.kind === "offline" ? new InputError("counter-offline") : error;
    });
    row.showCode(code, counter);
    await copy(row);
  }, row);
}

/**
 * Handles Enter in the search field, which acts on the first match. Usually this copies the row's code, which an HOTP
 * entry may have to generate first. For a quorum share, it opens the page that requests a code.
 * @param {Row} row
 */
function choose(row) {
  if (isShare(row.entry)) return row.requestLink.click();
  return row.entry.otp?.type === "hotp" && row.code === null ? press(row) : copy(row);
}

/** @param {import("../vault.js").Entry} entry */
function showAdded(entry) {
  showAllEntries();
  list.reveal(entry);
}

/** @param {Vault} open */
async function importNext(open) {
  const n = await importing.submit(open);
  if (n === null) return;
  showAllEntries();
  notify(n > 0 ? "imported" : "nothing-new", { n });
}

function showAllEntries() {
  sidebar.show("all");
  list.refresh();
}

async function replaceSecret() {
  const current = vault;
  if (current?.isReplacing) return finishReplacement(current, { offersPasskey: false });
  if (current?.isRemnant) return notify("remnant");
  if (current?.missing.length) return notify("missing-first");
  const next = current && (await chooseNewSecret(current));
  if (!next || vault !== current) return;

  // Other tabs of this browser must not go on using the old secret.
  lock.lockAllTabs();
  close();
  await run(() => enterNow(next));
}

async function deleteVault() {
  const current = vault;
  if (current?.isReplacing) return finishReplacement(current, { offersPasskey: false });
  // Load the vault first, so that the confirmation also counts the entries that other devices have added.
  await withVault((open) => open.withContents(async () => void askAndDelete(open)), deleteVault);
}

/**
 * Asks for confirmation, and deletes the vault. Nothing is deleted that the confirmation has not counted.
 * @param {Vault} open
 */
async function askAndDelete(open) {
  const { all } = open;
  const shares = all.filter(isShare).length;
  const counts = { "losing-entries": all.length - shares, "losing-shares": shares };
  const losses = Object.entries(counts).flatMap(([key, n]) => (n > 0 ? text(key, { n }) : []));
  if (vault !== open || !(await confirm("delete-vault", losses.join(" ") || text("losing-nothing")))) return;

  await withUnlock(async () => {
    await open.destroy(all);
    await offline.copies.remove(open.identity.fingerprint);
    lock.lockAllTabs();
    noteDeleted();
    close(() => {
      showCard("begin");
      notify("vault-deleted");
    });
  });
}

/** Returns whether to go on with signing out, which deletes the offline copies. Asks if one of them may be the last. */
export async function confirmSignOut() {
  return (await offline.isAllOnServer(vault).catch(() => false)) || confirm("sign-out");
}

/** Reads a picture that is pasted anywhere on the page. @param {ClipboardEvent} event */
function onPaste(event) {
  const picture = [...(event.clipboardData?.files ?? [])].find(({ type }) => type.startsWith("image/"));
  if (!picture || !vault) return;
  event.preventDefault();
  void withVault(() => (importing.isOpen() ? importing.readFiles([picture]) : add.readImage(picture)));
}

events.addEventListener("change", render);
events.addEventListener("check", onCheck);
onSubmit("add", () => add.submit(showAdded));
onSubmit("import-entries", () => withVault(importNext));
onPress("show-add", add.open);
onPress("show-import", importing.open);
onPress("replace-secret", replaceSecret);
onPress("delete-vault", deleteVault);
onPress("lock", () => {
  lock.lockAllTabs();
  close();
});
ignoreDoubleClicks();
search.start(list, choose);
order.start(list);
document.addEventListener("paste", onPaste);
// Lock the vault when the page enters the back/forward cache, where no timer runs that could lock it later.
addEventListener("pagehide", ({ persisted }) => persisted && close());
