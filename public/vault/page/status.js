// @ts-check
/** The notices that stay for as long as the page shows something else than the server's vault. */
import { confirm } from "./confirm.js";
import { onPress, query, showOnly } from "./dom.js";
import { notify, text } from "./messages.js";
import { isOn } from "./offline.js";
import { listNames } from "./row.js";
import { vault, withUnlock, withVault } from "./session.js";
import { askBeforeLeaving } from "./tab.js";

/** @typedef {import("../vault.js").Vault} Vault */

const missingNotice = query(HTMLElement, "[data-missing]");

/** @param {Vault | null} open `null` removes the notices */
export function render(open) {
  const sentences = open?.isCopy ? describeCopy(open) : "";
  for (const notice of document.querySelectorAll("[data-copy-notice]")) setText(notice, sentences);

  const missing = open?.missing ?? [];
  missingNotice.hidden = missing.length === 0;
  setText(query(HTMLElement, "[data-count]", missingNotice), open ? text("missing", { n: missing.length }) : "");
  setText(query(HTMLElement, "[data-names]", missingNotice), listNames(missing));
  if (missing.length > 0) void isOn().then(warnIfOnlyInTab);
  else askBeforeLeaving(false);
}

/** Without an offline copy, the missing entries exist only in this tab's memory. @param {boolean} hasCopy */
function warnIfOnlyInTab(hasCopy) {
  showOnly(missingNotice, "data-if-offline", hasCopy ? "yes" : "no");
  askBeforeLeaving(!hasCopy && !missingNotice.hidden);
}

/** Leaves an unchanged text alone, or screen readers would read it out again. @param {Element} el @param {string} next */
function setText(el, next) {
  if (el.textContent !== next) el.textContent = next;
}

/** Says why the page shows a copy, and of when. @param {Vault} open */
function describeCopy({ ending, checkedAt }) {
  const { lang } = document.documentElement;
  const format = new Intl.DateTimeFormat(lang === "en" ? "en-GB" : lang, { dateStyle: "long", timeStyle: "short" });
  const age = checkedAt === undefined ? text("copy-undated") : text("copy-from", { time: format.format(checkedAt) });
  return `${text(ending?.event ?? "unreachable")} ${age}`;
}

/** @param {Vault} open */
async function upload(open) {
  notify("uploaded", { n: await open.upload() });
}

async function discard() {
  const entries = vault?.missing ?? [];
  if (!(await confirm("discard", listNames(entries)))) return;
  await withUnlock(async (open) => {
    await open.forget(entries);
    notify("deleted", { n: entries.length });
  });
}

onPress("upload-missing", () => withVault(upload));
onPress("discard-missing", discard);
