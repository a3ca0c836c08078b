// @ts-check
/** Prepares the pixels of a picture for reading QR codes. */

/** @typedef {{ data: Uint8ClampedArray, width: number, height: number }} Pixels RGBA, row by row */

/**
 * The maximum number of pixels along the longer side. Larger photos are scaled down, because more pixels do not help.
 */
const MAX_SIDE = 2400;

/** Reads the pixels in a browser. @param {ImageBitmap} bitmap @returns {Pixels} */
export function pixelsOf(bitmap) {
  const scale = Math.min(1, MAX_SIDE / Math.max(bitmap.width, bitmap.height));
  const width = Math.max(1, Math.round(bitmap.width * scale));
  const height = Math.max(1, Math.round(bitmap.height * scale));
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (!context) throw new Error("no canvas");
  context.imageSmoothingQuality = "high";
  context.drawImage(bitmap, 0, 0, width, height);
  return context.getImageData(0, 0, width, height);
}

/** Composites the image onto a white background. @param {Pixels} picture @returns {Pixels} */
export function onWhite({ data, width, height }) {
  const out = new Uint8ClampedArray(data);
  for (let i = 0; i < out.length; i += 4) {
    const alpha = (out[i + 3] ?? 255) / 255;
    if (alpha === 1) continue;
    for (let channel = i; channel < i + 3; channel += 1) out[channel] = 255 + ((out[channel] ?? 255) - 255) * alpha;
    out[i + 3] = 255;
  }
  return { data: out, width, height };
}

/** Replaces each pixel by a square of `scale` pixels. @param {Pixels} picture @param {number} scale @returns {Pixels} */
export function upscale({ data, width, height }, scale) {
  const out = { data: new Uint8ClampedArray(width * scale * height * scale * 4), width: width * scale, height: height * scale };
  const [from, to] = [words(data), words(out.data)];
  for (let y = 0; y < out.height; y += 1) {
    const row = Math.floor(y / scale) * width;
    for (let x = 0; x < out.width; x += 1) to[y * out.width + x] = from[row + Math.floor(x / scale)] ?? 0;
  }
  return out;
}

/** Returns one number per pixel. @param {Uint8ClampedArray} data */
function words(data) {
  return new Uint32Array(data.buffer, data.byteOffset, data.length / 4);
}
