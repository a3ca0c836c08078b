// @ts-check
/** The card that shows a vault's secret, to copy, download or print. */
import { run } from "./actions.js";
import { closed, dialog, query } from "./dom.js";
import { drawInto } from "./drawing.js";
import { clearMessages } from "./messages.js";
import { askBeforeLeaving } from "./tab.js";

/**
 * Shows a secret, and returns `true` once the user says that it is saved. Afterwards the secret is not in the page.
 * @param {string} secret
 * @param {object} [options]
 * @param {boolean} [options.isInPlace] whether the card is the page's content, and so cannot be closed in another way
 * @param {() => Promise<void>} [options.onSaved] runs before the card closes, and throws to keep it open
 */
export async function showSecret(secret, { isInPlace = false, onSaved } = {}) {
  const card = dialog("sheet");
  const text = query(HTMLElement, "#vault-secret");
  const picture = query(SVGSVGElement, "svg.qr", card);
  query(HTMLElement, '[data-press="saved"]', card).onclick = () =>
    run(async () => {
      await onSaved?.();
      card.close("saved");
    }, card);

  clearMessages();
  text.textContent = secret;
  card.classList.toggle("in-place", isInPlace);
  if (isInPlace) card.show();
  else card.showModal();
  if (isInPlace) askBeforeLeaving(true);

  const drawing = drawInto(picture, secret).catch(reportError);
  const answer = await closed(card);
  if (isInPlace) askBeforeLeaving(false);
  text.textContent = "";
  await drawing;
  picture.replaceChildren();
  return answer === "saved";
}
