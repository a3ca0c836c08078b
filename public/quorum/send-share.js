// @ts-check
/**
 * Lets a custodian send their share from their vault, instead of pasting it into the form's field. The share goes
 * straight into the submitted data, and never appears on the page. The markup is in
 * `app/portal/quorum/src/pages/holder.rs`.
 */
import { onPress, query, showOnly } from "../vault/page/dom.js";
import { loadMarkup } from "../vault/page/markup.js";
import { clearMessages, notify } from "../vault/page/messages.js";
import { hasPasskey } from "../vault/page/remembered.js";
import { showError } from "./errors.js";

const loadVault = () => loadMarkup().then(() => import("./vault.js"));

/** @param {"field" | "vault"} stage */
function showStage(stage) {
  clearMessages();
  showOnly(document, "data-stage", stage);
}

/** @param {HTMLElement} area the part of the form with the vault's button */
function offer(area) {
  const form = /** @type {HTMLFormElement} */ (area.closest("form"));
  const field = query(HTMLTextAreaElement, "textarea[name=share]", form);
  // If the user followed a link from a share in their vault, the URL's fragment is the ID of that vault entry.
  const entryId = location.hash.slice(1);

  /** @param {boolean} promptsForPasskey whether to ask for the passkey at once, rather than in a dialog */
  async function send(promptsForPasskey) {
    const { chooseShare, sharesOf, unlockForShare } = await loadVault();
    const vault = await unlockForShare(promptsForPasskey);
    if (!vault) return;

    const { groupHash, prefix = "" } = area.dataset;
    const shares = (await sharesOf(vault, groupHash)).filter(({ secret }) => secret.startsWith(prefix));
    if (shares.length === 0) {
      showStage("field");
      field.focus();
      return notify("no-share");
    }
    const share = await chooseShare(shares, entryId);
    if (share) submitWith(share);
  }

  /** @param {string} share */
  function submitWith(share) {
    const setShare = (/** @type {FormDataEvent} */ { formData }) => {
      formData.set("share", share);
      formData.set("from_vault", "1");
    };
    form.addEventListener("formdata", setShare, { once: true });
    form.requestSubmit();
  }

  onPress("send-from-vault", () => send(hasPasskey()).catch(showError));
  onPress("use-vault", () => send(false).catch(showError));
  onPress("use-field", () => {
    showStage("field");
    field.focus();
  });
  // Pressing Enter in another field activates the form's submit button, even while that button is hidden. Treat it as a
  // request to send from the vault.
  form.addEventListener("submit", (event) => {
    if (area.hidden || !event.submitter) return;
    event.preventDefault();
    send(hasPasskey()).catch(showError);
  });

  const isFieldInUse = field.value !== "" || field.hasAttribute("aria-invalid");
  const prefersVault = (hasPasskey() || entryId !== "") && !isFieldInUse;
  showOnly(area, "data-if-passkey", hasPasskey() ? "yes" : "no");
  showOnly(document, "data-stage", prefersVault ? "vault" : "field");
  // Load the modules now, because Safari allows a passkey prompt only just after a click. If loading fails, `send`
  // reports that later.
  if (prefersVault) loadVault().catch(() => {});
}

const area = document.querySelector('section[data-stage="vault"]');
if (area instanceof HTMLElement && isSecureContext) offer(area);
