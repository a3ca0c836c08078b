// @ts-check
/**
 * Answers a drill (a check that a custodian still holds their share). The script signs the drill's challenge and sends
 * only the signature. The share is in a form that cannot be sent.
 */
import { InputError } from "../vault/error.js";
import { query } from "../vault/page/dom.js";
import { clearMessages } from "../vault/page/messages.js";
import { showError, warnIfInsecure } from "./errors.js";

const area = query(HTMLElement, "[data-drill]");
const shareForm = query(HTMLFormElement, 'form[method="dialog"]', area);
const answerForm = query(HTMLFormElement, 'form[method="post"]', area);

/** Returns the name of the message that says why `text` is not a share. @param {string} text */
function errorFor(text) {
  if (text.includes("BEGIN AGE ENCRYPTED FILE")) return "encrypted";
  return text.includes("$") ? "share" : "empty";
}

/** @param {string} text */
async function answer(text) {
  const [{ read, setIdOf }, { publicKeyOf, sign }] = await Promise.all([
    import("./share.js"),
    import("./drill-key.js"),
  ]);
  const { drill = "", challenge = "" } = area.dataset;
  const share = await read(text);
  if (!share) throw new InputError(errorFor(text));
  const fields = {
    public_key: await publicKeyOf(share),
    signature: await sign(share, drill, challenge),
    share_set: setIdOf(share),
  };
  for (const [name, value] of Object.entries(fields))
    query(HTMLInputElement, `[name="${name}"]`, answerForm).value = value;
  answerForm.submit();
}

shareForm.addEventListener("submit", (event) => {
  event.preventDefault();
  clearMessages();
  // The portal's note is about the previous answer.
  document.querySelector(".note")?.remove();
  // A share from a vault is only in the form's data, and not in its field.
  answer(String(new FormData(shareForm).get("share"))).catch(showError);
});
area.hidden = false;
// Collapse the instructions for answering on the command line. They are only needed in browsers without scripts, and
// for shares that are kept on another machine.
document.querySelector("main details")?.removeAttribute("open");
warnIfInsecure();
