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
  "sign-in": (fields) => post("/sign-in", fields),
  "sign-out": () => post("/sign-out"),
  async "add-totp"() {
    const { imageUrl, totpKey } = await post("/enrol/totp/begin");
    element("qr-code").src = imageUrl;
    element("setup-key").textContent = totpKey;
    element("confirm-totp").hidden = false;
  },
  "confirm-totp": (fields) => post("/enrol/totp/finish", fields),
  "verify-totp": (fields) => post("/verify/totp", fields),
  async "add-key"() {
    const publicKey = PublicKeyCredential.parseCreationOptionsFromJSON((await post("/enrol/key/begin")).publicKey);
    await post("/enrol/key/finish", serialize(await navigator.credentials.create({ publicKey })));
  },
  async "verify-key"() {
    const publicKey = PublicKeyCredential.parseRequestOptionsFromJSON((await post("/verify/key/begin")).publicKey);
    await post("/verify/key/finish", serialize(await navigator.credentials.get({ publicKey })));
  },
  "remove-key": (fields) => post("/enrol/key/remove", fields),
};

async function render() {
  const { name, isSignedIn, hasTotp, keys = [] } = await post("/session");
  const isVisible = {
    "sign-in": !name,
    "sign-out": name,
    "second-factor": name && !isSignedIn,
    "verify-totp": hasTotp,
    "verify-key": keys.length,
    account: isSignedIn,
    "has-totp": hasTotp,
    "add-totp": !hasTotp,
    "remove-key": keys.length,
  };
  for (const [id, visible] of Object.entries(isVisible)) element(id).hidden = !visible;
  if (!isSignedIn || hasTotp) element("confirm-totp").hidden = true;
  element("name").textContent = name;
  const option = (key) => new Option(`Added ${new Date(key.createdAt).toLocaleString()}`, key.key_handle_hash);
  element("keys").replaceChildren(...keys.map(option));
}

const showError = ({ message }) => (element("error").textContent = message);

document.addEventListener("submit", (event) => {
  event.preventDefault();
  const form = event.target;
  element("error").textContent = "";
  actions[form.id](Object.fromEntries(new FormData(form))).then(render).catch(showError);
  form.reset();
});
render().catch(showError);
