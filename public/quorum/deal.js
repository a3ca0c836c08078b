// @ts-check
/**
 * Splits a TOTP key into shares in the browser, so that the server never sees the key. The key and the shares exist
 * only in memory.
 *
 * The form is posted to the server instead if this script has not run, or if the shares are to be encrypted. The page
 * says which of the two will happen. Other modules are loaded on demand.
 */
import { InputError } from "../vault/error.js";
import { copyOf, query } from "../vault/page/dom.js";
import { clearMessages, interpolate } from "../vault/page/messages.js";
import { showError, warnIfInsecure } from "./errors.js";

/** @typedef {import("../vault/page/messages.js").Slots} Slots */

const area = query(HTMLElement, '[data-stage="deal"]');
const form = query(HTMLFormElement, "form", area);
const notice = query(HTMLElement, "[data-by-browser]", form);

/** The milliseconds to add to the device's clock to get the server's time. */
const offsetMs = Number(area.dataset.now) * 1000 - Date.now();

/** @param {string} name */
const field = (name) => String(new FormData(form).get(name) ?? "").trim();

const isForPortal = () => field("ages") !== "";

function updateNotice() {
  const text = (isForPortal() ? notice.dataset.byPortal : notice.dataset.byBrowser) ?? "";
  if (notice.textContent !== text) notice.textContent = text;
}

/** Shows the key's current code, so that the user can compare it with the one that they expect. */
async function previewCode() {
  const [{ readSecret }, { step, totp }, base32, { after }] = await Promise.all([
    import("./secret.js"),
    import("../vault/code.js"),
    import("../vault/base32.js"),
    import("../vault/idle.js"),
  ]);
  const { key, ...settings } = readSecret(field("key"));
  const otp = /** @type {import("../vault/otp.js").Totp} */ ({ type: "totp", secret: base32.encode(key), ...settings });
  const now = (Date.now() + offsetMs) / 1000;
  const code = await totp(otp, now);
  const copy = copyOf("template[data-code]");
  const half = Math.ceil(code.length / 2);
  query(HTMLElement, ".digits", copy).textContent = `${code.slice(0, half)}\u00a0${code.slice(half)}`;
  const expired = query(HTMLElement, "[data-expired]", copy);
  query(HTMLElement, "[data-checked]", form).replaceChildren(copy);
  after(step(otp, now).left * 1000, () => (expired.hidden = false));
}

/**
 * True while shares are being created. Without this flag, a double click would create a second set of shares that
 * replaces the first.
 */
let isSplitting = false;

async function splitOnce() {
  if (isSplitting) return;
  isSplitting = true;
  try {
    await split();
  } finally {
    isSplitting = false;
  }
}

async function split() {
  const [{ readSecret }, { deal }, { readLabel }] = await Promise.all([
    import("./secret.js"),
    import("./share.js"),
    import("./label.js"),
  ]);
  const [size, threshold] = [field("size"), field("threshold")].map((text) => (/^\d+$/u.test(text) ? Number(text) : 0));
  const secret = readSecret(field("key"));
  if (!size || !threshold || threshold < 2 || threshold > size || size > 255) throw new InputError("numbers");
  if (size > Number(area.dataset.most)) throw new InputError("too-many");
  const lines = query(HTMLTextAreaElement, "[name=names]", form).value.trimEnd().split("\n");
  const names = lines.map((line) => readLabel(line, "names"));
  if (names.length > size) throw new InputError("names");
  const purpose = readLabel(field("purpose"), "purpose");
  const { prefix, shares } = await deal(secret, { threshold, size, purpose });
  await show({ prefix, threshold, size, purpose: purpose || prefix }, names, shares);
}

/**
 * Shows the new shares, and removes the form with the key from the page.
 * @param {Slots} group
 * @param {string[]} names
 * @param {string[]} shares
 */
async function show(group, names, shares) {
  const [{ drawInto }, { fingerprintOf, read }, { publicKeyOf }, handout] = await Promise.all([
    import("../vault/page/drawing.js"),
    import("./share.js"),
    import("./drill-key.js"),
    import("./handout.js"),
  ]);
  const { unnamed = "" } = query(HTMLTemplateElement, "template[data-shares]").dataset;
  const people = shares.map((share, i) => {
    const index = i + 1;
    return {
      ...group,
      index,
      share,
      fingerprint: fingerprintOf(share),
      name: names[i] || interpolate(unnamed, { index }),
    };
  });
  const custodians = shares.map(async (line, i) => {
    const share = await read(line);
    return `${share && (await publicKeyOf(share))} ${names[i] ?? ""}`;
  });

  const page = copyOf("template[data-shares]");
  query(SVGCircleElement, ".wedge circle", page).setAttribute("pathLength", String(group.size));
  // Copy the blank rows before filling in the page, so that each text is filled in only once. A name may contain
  // braces, which a second pass would take for a placeholder.
  const lists = [...page.querySelectorAll('article, option:not([value=""])')].map((blank) => {
    return { blank, copies: people.map((person) => fill(blank.cloneNode(true), person)) };
  });
  fill(page, { ...group, custodians: (await Promise.all(custodians)).join("\n") });
  for (const { blank, copies } of lists) blank.replaceWith(...copies);
  const pictures = /** @type {NodeListOf<SVGSVGElement>} */ (page.querySelectorAll("svg.qr"));
  await Promise.all([...pictures].map((picture, i) => drawInto(picture, shares[i] ?? "")));

  const main = query(HTMLElement, "main");
  main.replaceChildren(page);
  main.focus();
  scrollTo(0, 0);
  handout.start();
}

/** Substitutes `{name}` placeholders in text and attributes. @param {Node} root @param {Slots} slots */
function fill(root, slots) {
  const nodes = document.createTreeWalker(root, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
  for (let node = /** @type {Node | null} */ (root); node; node = nodes.nextNode()) {
    if (node instanceof Text) node.data = interpolate(node.data, slots);
    if (node instanceof Element)
      for (const attribute of node.attributes) attribute.value = interpolate(attribute.value, slots);
  }
  return root;
}

form.addEventListener("input", updateNotice);
query(HTMLElement, "[name=key]", form).addEventListener("input", () => {
  query(HTMLElement, "[data-checked]", form).replaceChildren();
});
form.addEventListener("submit", (event) => {
  const isCheck = event.submitter?.getAttribute("name") === "check";
  if (!isCheck && isForPortal()) return;
  event.preventDefault();
  clearMessages();
  (isCheck ? previewCode() : splitOnce()).catch(showError);
});
updateNotice();
warnIfInsecure();
