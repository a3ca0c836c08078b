// @ts-check
/**
 * Fills in a field from a QR code, which is read from the camera or from a picture. The readers are loaded on demand.
 */
import { InputError } from "../vault/error.js";
import { onPress, query } from "../vault/page/dom.js";

/** @param {HTMLDialogElement} modal */
function offer(modal) {
  const field = query(HTMLTextAreaElement, "textarea", modal.closest(".field") ?? modal);
  const file = query(HTMLInputElement, "input", modal);
  const video = query(HTMLVideoElement, "video", modal);
  const status = query(HTMLElement, "[role=status]", modal);

  /** @param {string} text */
  function fill(text) {
    modal.close();
    field.value = text;
    field.dispatchEvent(new Event("input", { bubbles: true }));
    field.focus();
  }

  async function readPicture() {
    const picture = file.files?.[0];
    if (!picture) return;
    // Clear the file input. Otherwise choosing the same picture again would not fire `change`.
    file.value = "";
    status.textContent = "";

    const { readFile } = await import("../qr/qr.js");
    const text = await readFile(picture);
    if (text === null) status.textContent = modal.getAttribute("data-no-code");
    else fill(text);
  }

  async function readCamera() {
    status.textContent = "";
    video.hidden = false;
    modal.showModal();

    try {
      const { scanIn } = await import("../vault/page/camera.js");
      const text = await scanIn(modal);
      if (text !== null) fill(text);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      video.hidden = true;
      status.textContent = modal.getAttribute("data-no-camera");
    }
  }

  /** @param {unknown} error a bug, or a module that could not be loaded */
  function showFailure(error) {
    status.textContent = modal.getAttribute("data-failed");
    reportError(error);
  }

  file.addEventListener("change", () => readPicture().catch(showFailure));
  onPress("scan", () => readCamera().catch(showFailure));
  onPress("cancel-scan", () => modal.close());
  query(HTMLElement, '[data-press="scan"]').hidden = false;
}

const modal = document.querySelector('dialog[data-dialog="scan"]');
if (modal instanceof HTMLDialogElement) offer(modal);
