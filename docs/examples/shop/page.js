// The browser's part. It talks only to the shop's server, never to Postern.
const element = (id) => document.getElementById(id);

async function post(path, body = {}) {
  const response = await fetch(path, { method: "POST", body: JSON.stringify(body) });
  const result = await response.json();
  if (!response.ok) throw new Error(result.message);
  return result;
}

/** Replaces `toJSON()`, which fails for the credentials of some password managers. */
function serialize({ id, type, response }) {
  const base64 = (bytes) => btoa(String.fromCharCode(...new Uint8Array(bytes)));
  const base64url = (bytes) => base64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  const names = response.attestationObject ? ["attestationObject"] : ["authenticatorData", "signature"];
  const fields = ["clientDataJSON", ...names].map((name) => [name, base64url(response[name])]);
  return { id, rawId: id, type, response: Object.fromEntries(fields) };
}

/** What each form does, by its id. */
const actions = {
  "send-email": (fields) => post("/email/send", fields),
  "verify-email": (fields) => post("/email/verify", fields),
  "verify-totp": (fields) => post("/totp/verify", fields),
  async "verify-passkey"() {
    const publicKey = PublicKeyCredential.parseRequestOptionsFromJSON((await post("/passkey/challenge")).publicKey);
    await post("/passkey/verify", serialize(await navigator.credentials.get({ publicKey })));
  },
  async "add-totp"() {
    const { imageUrl, totpKey } = await post("/enrol/totp/begin");
    element("qr-code").src = imageUrl;
    element("setup-key").textContent = totpKey;
    element("confirm-totp").hidden = false;
  },
  "confirm-totp": (fields) => post("/enrol/totp/finish", fields),
  async "add-passkey"() {
    element("confirm-totp").hidden = true;
    const publicKey = PublicKeyCredential.parseCreationOptionsFromJSON((await post("/enrol/passkey/begin")).publicKey);
    await post("/enrol/passkey/finish", serialize(await navigator.credentials.create({ publicKey })));
  },
  "sign-out": () => post("/sign-out"),
};

async function render() {
  const { step, email, hasTotp, hasPasskey } = await post("/session");
  for (const section of document.querySelectorAll("section")) section.hidden = section.id !== step;
  for (const span of document.querySelectorAll(".email")) span.textContent = email;
  for (const id of ["verify-totp", "has-totp"]) element(id).hidden = !hasTotp;
  for (const id of ["verify-passkey", "has-passkey"]) element(id).hidden = !hasPasskey;
  element("add-totp").hidden = hasTotp;

  if (step !== "signed-in" || hasTotp) {
    // Leaves no secret in the page for the next person at this computer.
    element("confirm-totp").hidden = true;
    element("qr-code").removeAttribute("src");
    element("setup-key").textContent = "";
  }
  element(step).querySelector("input").focus();
}

const PASSKEY_ERRORS = { NotAllowedError: "No passkey answered. Try again.", InvalidStateError: "You have already added that passkey." };
const showError = ({ name, message }) => (element("error").textContent = PASSKEY_ERRORS[name] ?? message);

document.addEventListener("submit", async (event) => {
  const { target: form, submitter: button } = event;
  event.preventDefault();
  element("error").textContent = "";

  button.disabled = true;
  await actions[form.id](Object.fromEntries(new FormData(form))).then(() => form.reset(), showError);
  await render().catch(showError);
  button.disabled = false;
});
render().catch(showError);
