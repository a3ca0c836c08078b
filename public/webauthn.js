// @ts-check
/**
 * Connects forms to passkeys.
 *
 * A form with `data-ceremony` has a hidden field `answer` for the passkey's response. When the form is submitted, this
 * module fetches the WebAuthn options from the portal (`data-options`), passes them to the browser, fills in the field
 * and submits the form. Errors are shown in `[data-says]`, using the page's own texts (`template[data-when]`).
 */

/** @typedef {{ type: PublicKeyCredentialType, id: string, transports?: AuthenticatorTransport[] }} Descriptor */

/**
 * Encodes bytes as unpadded base64url.
 * @param {ArrayBuffer | ArrayBufferView} bytes
 */
export function encode(bytes) {
  const view = ArrayBuffer.isView(bytes)
    ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength)
    : new Uint8Array(bytes);
  let text = "";
  for (const byte of view) text += String.fromCharCode(byte);
  return btoa(text).replace(/\+/gu, "-").replace(/\//gu, "_").replace(/=+$/u, "");
}

/** @param {string} text unpadded base64url */
export function decode(text) {
  const plain = atob(text.replace(/-/gu, "+").replace(/_/gu, "/"));
  return Uint8Array.from(plain, (char) => char.charCodeAt(0));
}

/**
 * Converts PublicKeyCredentialCreationOptionsJSON or PublicKeyCredentialRequestOptionsJSON into the form that browsers
 * need. Some browsers do not support `parse…FromJSON` yet.
 * @param {any} json
 */
export function options(json) {
  const decodeIds = (/** @type {Descriptor[]} */ list) => list.map((item) => ({ ...item, id: decode(item.id) }));
  const result = { ...json, challenge: decode(json.challenge) };
  if (json.user) result.user = { ...json.user, id: decode(json.user.id) };
  if (json.excludeCredentials) result.excludeCredentials = decodeIds(json.excludeCredentials);
  if (json.allowCredentials) result.allowCredentials = decodeIds(json.allowCredentials);
  return result;
}

/**
 * Changes registration options so that they do not ask for a discoverable credential. This is for security keys that
 * cannot store one. Some browsers refuse those keys even if a discoverable credential is only preferred.
 * @param {any} publicKey
 */
export function withoutPasskey(publicKey) {
  return { ...publicKey, authenticatorSelection: { ...publicKey.authenticatorSelection, residentKey: "discouraged" } };
}

/**
 * Changes registration options so that the browser shows a QR code for a phone or tablet, instead of creating the
 * passkey on this device. `authenticatorAttachment` is set for browsers that ignore hints (WebAuthn Level 3, 5.8.8).
 * @param {any} publicKey
 */
export function onAnotherDevice(publicKey) {
  const authenticatorSelection = { ...publicKey.authenticatorSelection, authenticatorAttachment: "cross-platform" };
  return { ...publicKey, authenticatorSelection, hints: ["hybrid"] };
}

/**
 * Restricts sign-in options to the credential with this ID. If `allowCredentials` does not list it, the options are
 * returned unchanged.
 * @param {any} publicKey
 * @param {string | undefined} id unpadded base64url
 */
export function withCredential(publicKey, id) {
  const credential = publicKey.allowCredentials?.find((/** @type {any} */ item) => encode(item.id) === id);
  return credential ? { ...publicKey, allowCredentials: [credential] } : publicKey;
}

/**
 * Adds the PRF extension to registration options, so that the passkey can later unlock a vault. Some security keys
 * support PRF only if it was requested at registration.
 * @param {any} publicKey
 */
export function withPrf(publicKey) {
  return { ...publicKey, extensions: { ...publicKey.extensions, credProps: true, prf: {} } };
}

/**
 * Reads an optional part of a credential, or returns `undefined`. Password managers imitate the browser's credential
 * object, and a part that they do not implement is either missing or throws "Illegal invocation".
 * @param {() => any} read
 */
function optional(read) {
  try {
    return read() ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * Converts a browser's answer into RegistrationResponseJSON or AuthenticationResponseJSON.
 * @param {any} credential
 */
export function serialize(credential) {
  // Some browser extensions return neither a credential nor an error when the user closes their window. Treat that as a
  // cancellation.
  if (!credential?.response) throw new DOMException("The ceremony gave nothing.", "NotAllowedError");
  const { response } = credential;
  const credProps = optional(() => credential.getClientExtensionResults().credProps);
  const result = {
    id: credential.id,
    rawId: encode(credential.rawId),
    type: credential.type,
    authenticatorAttachment: optional(() => credential.authenticatorAttachment),
    // Send only `credProps`. The other extension results can contain the PRF output, which the server must never see.
    clientExtensionResults: credProps ? { credProps } : {},
    response: { clientDataJSON: encode(response.clientDataJSON) },
  };
  /** @type {Record<string, unknown>} */
  const fields = result.response;
  if (response.attestationObject) {
    fields.attestationObject = encode(response.attestationObject);
    fields.transports = optional(() => response.getTransports()) ?? [];
  } else {
    fields.authenticatorData = encode(response.authenticatorData);
    fields.signature = encode(response.signature);
    fields.userHandle = optional(() => encode(response.userHandle)) || null;
  }
  return result;
}

/** The portal refused the request for options. */
export class HttpError extends Error {
  /** @param {number} status */
  constructor(status) {
    super(`status ${status}`);
    this.status = status;
  }
}

/** The portal could not be reached, or its response cannot be read. */
export class NetworkError extends Error {}

/**
 * Returns the key of the message for an error, or `null` if the page has to be reloaded so that the server can explain
 * the error.
 * @param {unknown} error
 */
export function messageKey(error) {
  if (error instanceof HttpError) {
    if (error.status === 429) return "often";
    return error.status < 500 ? null : "away";
  }
  if (error instanceof NetworkError) return "away";
  // Extensions that replace the browser's dialog throw a TypeError when the user closes their window.
  if (error instanceof TypeError) return "cancelled";
  switch (/** @type {any} */ (error)?.name) {
    case "NotAllowedError":
    case "AbortError":
    case "TimeoutError":
      return "cancelled";
    case "InvalidStateError":
      return "already";
    case "ConstraintError":
      return "pin";
    case "SecurityError":
      return "elsewhere";
    case "NotSupportedError":
      return "unsupported";
    default:
      return "failed";
  }
}

/**
 * @param {string} path
 * @param {string} [name] the name of a new key
 */
async function fetchOptions(path, name) {
  const headers = { accept: "application/json", "content-type": "application/json" };
  const body = JSON.stringify({ name });
  const response = await tryNetwork(() => fetch(path, { method: "POST", headers, body }));
  if (!response.ok) throw new HttpError(response.status);
  return tryNetwork(async () => options((await response.json()).publicKey));
}

/**
 * Runs `fn`, and rethrows any error as a `NetworkError`.
 * @template T
 * @param {() => Promise<T>} fn
 */
export async function tryNetwork(fn) {
  try {
    return await fn();
  } catch (error) {
    throw new NetworkError("no answer", { cause: error });
  }
}

/** Challenge refresh interval for passkey autofill, in milliseconds. */
const RENEW_MS = 4 * 60 * 1000;

/** Tells the browser's password managers to delete the removed passkey that the page names (WebAuthn Level 3, 5.1.10). */
function forgetRemoved() {
  const credentialId = document.querySelector("template[data-removed-passkey]")?.getAttribute("data-removed-passkey");
  if (!credentialId) return;
  const browser = /** @type {any} */ (PublicKeyCredential);
  void browser.signalUnknownCredential?.({ rpId: location.hostname, credentialId })?.catch(() => {});
}

function start() {
  const root = document.querySelector("[data-says]");
  const forms = /** @type {NodeListOf<HTMLFormElement>} */ (document.querySelectorAll("form[data-ceremony]"));
  /** Aborts passkey autofill. @type {AbortController | undefined} */
  let autofill;
  /**
   * Aborts the passkey prompt that the user last started with a button.
   * @type {AbortController | undefined}
   */
  let request;
  /**
   * Whether a request to the portal is under way. Button presses are ignored meanwhile, because a second challenge
   * would replace the first.
   */
  let isWaitingForPortal = false;
  /** Whether the page was loaded with an error message, other than one about a mistyped address. */
  const wasRefused = Boolean(root?.querySelector('[role="alert"]')) && !document.querySelector('[aria-invalid="true"]');

  /** @param {string} key */
  function notify(key) {
    const template = document.querySelector(`template[data-when="${key}"]`);
    if (root && template instanceof HTMLTemplateElement) root.replaceChildren(template.content.cloneNode(true));
  }

  /** @param {HTMLFormElement} form @param {any} publicKey @param {AbortSignal} signal */
  function create(form, publicKey, signal) {
    const plain = /** @type {HTMLInputElement | null} */ (form.querySelector("[data-without-passkey] input"))?.checked;
    const located = "hybrid" in form.dataset ? onAnotherDevice(publicKey) : publicKey;
    return navigator.credentials.create({ publicKey: withPrf(plain ? withoutPasskey(located) : located), signal });
  }

  /**
   * Runs the WebAuthn ceremony of a form. Any earlier request is abandoned, because a password manager whose window was
   * closed may never answer it.
   * @param {HTMLFormElement} form
   */
  async function ceremony(form) {
    const name = /** @type {HTMLInputElement | null} */ (form.elements.namedItem("name"))?.value.trim() || undefined;
    const isCreate = form.dataset.ceremony === "create";
    autofill?.abort();
    request?.abort();
    request = new AbortController();
    const { signal } = request;

    isWaitingForPortal = true;
    notify("waiting");
    try {
      const publicKey = withCredential(await fetchOptions(form.dataset.options ?? "", name), form.dataset.credential);
      isWaitingForPortal = false;
      const credential = await (isCreate
        ? create(form, publicKey, signal)
        : navigator.credentials.get({ publicKey, signal }));
      if (!signal.aborted) send(form, credential);
    } catch (error) {
      if (signal.aborted) return;
      // A 403 means that the user must verify another factor first (a step-up). Submit the form without a passkey's
      // response, so that the server shows which factor is needed.
      if (error instanceof HttpError && error.status === 403) return form.submit();
      const key = messageKey(error);
      if (key === null) return location.reload();
      isWaitingForPortal = false;
      if (isCreate && key === "cancelled") {
        notify("cancelled-new");
        form.querySelector("[data-without-passkey]")?.removeAttribute("hidden");
      } else {
        notify(key);
      }
      form.querySelector("button")?.focus();
      void startAutofill();
    }
  }

  /** @param {HTMLFormElement} form @param {any} credential */
  function send(form, credential) {
    const field = /** @type {HTMLInputElement} */ (form.elements.namedItem("answer"));
    field.value = JSON.stringify(serialize(credential));
    isWaitingForPortal = true;
    // The sign-in page has one box for both of its forms.
    const stay = /** @type {HTMLInputElement | null} */ (form.elements.namedItem("stay"));
    if (stay) stay.value = document.querySelector("[name=stay]:checked") ? "yes" : "";
    form.submit();
  }

  /**
   * Offers passkeys in the browser's autofill menu (conditional UI), until the user starts a passkey prompt with a
   * button. Errors are not shown, because the user did not ask for autofill.
   */
  async function startAutofill() {
    // Do not start autofill after a refusal. An authenticator that answers without asking would send the refused
    // passkey again, in an endless loop.
    if (wasRefused) return;
    const form = /** @type {HTMLFormElement | null} */ (document.querySelector("form[data-offered]"));
    if (!form || !(await PublicKeyCredential.isConditionalMediationAvailable?.())) return;
    autofill?.abort();
    const current = new AbortController();
    autofill = current;
    try {
      const publicKey = await fetchOptions(form.dataset.options ?? "");
      if (current.signal.aborted) return;
      const credential = await navigator.credentials.get({
        mediation: "conditional",
        publicKey,
        signal: current.signal,
      });
      if (!current.signal.aborted) send(form, credential);
    } catch {
      // Ignore the error, because the button on the page still works.
    }
  }

  if (!window.PublicKeyCredential) notify("no-passkeys");
  if (forms.length === 0) return;
  if (!window.PublicKeyCredential)
    return document.querySelector("form[data-offered]") ? undefined : notify("unsupported");
  forgetRemoved();
  for (const form of forms) {
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      if (!isWaitingForPortal) void ceremony(form);
    });
    form.hidden = false;
  }
  void startAutofill();
  // Renew the autofill's challenge before it expires after 5 minutes. A hidden tab renews it when it becomes visible.
  let offeredAt = Date.now();
  const renew = () => {
    if (document.hidden || Date.now() - offeredAt < RENEW_MS) return;
    offeredAt = Date.now();
    // Do not interrupt a ceremony that the user has started.
    if (!autofill?.signal.aborted) void startAutofill();
  };
  setInterval(renew, RENEW_MS);
  document.addEventListener("visibilitychange", renew);
  // Reload a page that comes from the back/forward cache, because its state is stale.
  addEventListener("pageshow", (event) => {
    if (event.persisted) location.reload();
  });
}

if (typeof document !== "undefined") start();
