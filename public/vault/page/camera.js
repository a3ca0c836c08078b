// @ts-check
/** Reads a QR code with the camera. Loaded on demand. */
import { readFrame } from "../../qr/qr.js";
import { InputError } from "../error.js";
import { dialog, query } from "./dom.js";

/** Returns the text of the first code that the camera sees, or `null` if the dialog was closed before. */
export async function scan() {
  const stream = await openCamera();
  const video = query(HTMLVideoElement, "[data-camera]");
  const modal = dialog("camera");
  modal.showModal();
  try {
    video.srcObject = stream;
    await video.play();
    while (modal.open) {
      const text = await readFrame(video);
      if (text !== null) return text;
      await new Promise(requestAnimationFrame);
    }
    return null;
  } finally {
    for (const track of stream.getTracks()) track.stop();
    video.srcObject = null;
    modal.close();
  }
}

/** The camera on the back of a phone, if there are several. */
async function openCamera() {
  try {
    return await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: { ideal: 1280 } } });
  } catch {
    throw new InputError("no-camera");
  }
}
