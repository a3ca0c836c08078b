// A shop that signs its customers in by email code, and then offers TOTP and passkeys: see ../../explore/add-sign-in.md.
//
// To stay short, it keeps everything in memory. A real shop also lets customers remove a method, and recover from losing one.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { domainToASCII } from "node:url";

const { MFA_URL = "http://localhost:3000", MFA_API_KEY, MFA_API_SECRET, MFA_DEMO_TOKEN } = process.env;
const { PORT = "4000", ORIGIN = `http://localhost:${PORT}`, TRUST_PROXY } = process.env;
if (!MFA_API_KEY || !MFA_API_SECRET) throw new Error("Set MFA_API_KEY and MFA_API_SECRET: see `postern api-keys create`");

const HEADERS = { "x-mfa-apikey": MFA_API_KEY, "x-mfa-apisecret": MFA_API_SECRET, "content-type": "application/json" };
// Only a shared demo needs this.
if (MFA_DEMO_TOKEN) HEADERS.cookie = `postern-demo-token=${MFA_DEMO_TOKEN}`;

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const MAX_BODY_BYTES = 64 * 1024;

/** By address: `{ email, browsers, totpUuid, passkeyUuid, hasPasskey }`. Postern stores the secrets and public keys. */
const customers = new Map();
/** By cookie: `{ step, startedAt }`, and what that step needs. */
const sessions = new Map();

/** An error that the customer may read. All others are only logged. */
const refusal = (status, message) => Object.assign(new Error(message), { status });

/** Messages for the problems that a customer can act on. */
const MESSAGES = {
  "urn:postern:not-an-address": "Enter an email address, such as ada@example.org.",
  "urn:postern:not-a-code": "Enter all the digits of the code.",
  "urn:postern:wrong": "That code is wrong or already used. Try again.",
  "urn:postern:no-code": "That code no longer works. Start again to get a new one.",
  "urn:postern:key-refused": "That passkey was not accepted. Try again.",
  "urn:postern:daily-limit": "The shop cannot send more emails today. Try again tomorrow.",
};

/** Calls Postern, and throws unless it succeeds. The API secret never leaves this server. */
async function mfa(method, path, body) {
  const options = { method, headers: HEADERS, body: JSON.stringify(body), signal: AbortSignal.timeout(10_000) };
  const response = await fetch(`${MFA_URL}/api/v1/mfa${path}`, options);
  const result = await response.json();
  if (response.ok) return result;

  console.warn(`Postern answered ${response.status}: ${result.detail}`);
  if (MESSAGES[result.type]) throw refusal(400, MESSAGES[result.type]);
  if (response.status === 429) {
    const minutes = Math.ceil(response.headers.get("retry-after") / 60);
    throw refusal(429, `Too many attempts. Try again in ${minutes > 1 ? `${minutes} minutes` : "a minute"}.`);
  }
  throw new Error(result.type);
}

const ceremony = (customer) => ({ rpId: new URL(ORIGIN).hostname, rpOrigin: ORIGIN, userUuid: customer.passkeyUuid });

/** The actions at each step of signing in. A session can call only those of its own step. */
const STEPS = {
  "signed-out": {
    async "/email/send"({ body, cookies, clientIp }) {
      // One spelling for each mailbox.
      const email = String(body.email).trim().toLowerCase().replace(/[^@]*$/, (domain) => domainToASCII(domain));
      // This browser then has its own rate limit, so strangers who ask for codes cannot lock the customer out.
      const knownBrowser = customers.get(email)?.browsers.has(cookies.get("browser")) ?? false;
      const { uuid } = await mfa("POST", "/email-code", { email, clientIp, knownBrowser });
      startSession(cookies, { step: "email-code", sentTo: email, codeUuid: uuid });
    },
  },

  "email-code": {
    async "/email/verify"({ body, cookies, session }) {
      const { email } = await mfa("POST", `/email-code/${session.codeUuid}/validate`, { code: body.code });
      if (!customers.has(email)) customers.set(email, { email, browsers: new Set(), passkeyUuid: randomUUID() });

      const customer = customers.get(email);
      if (customer.totpUuid || customer.hasPasskey) startSession(cookies, { step: "second-factor", customer });
      else signIn(cookies, customer);
    },
  },

  "second-factor": {
    async "/totp/verify"({ body, cookies, customer }) {
      await mfa("POST", `/totp/${customer.totpUuid}/validate`, { code: body.code });
      signIn(cookies, customer);
    },
    "/passkey/challenge": ({ customer }) => mfa("POST", "/webauthn/login", ceremony(customer)),
    async "/passkey/verify"({ body, cookies, customer }) {
      await mfa("PUT", "/webauthn/login", { ...ceremony(customer), credential: body });
      signIn(cookies, customer);
    },
  },

  "signed-in": {
    async "/enrol/totp/begin"({ session, customer }) {
      if (customer.totpUuid) throw refusal(409, "You already have an authenticator app.");
      const { uuid, imageUrl, totpKey } = await mfa("POST", "/totp", { issuer: "Shop", label: customer.email });
      session.pendingTotpUuid = uuid;
      return { imageUrl, totpKey };
    },
    async "/enrol/totp/finish"({ body, cookies, session: { pendingTotpUuid }, customer }) {
      // The first correct code confirms the secret. Do not require it at sign-in before that.
      await mfa("POST", `/totp/${pendingTotpUuid}/validate`, { code: body.code });
      customer.totpUuid = pendingTotpUuid;
      signOutElsewhere(cookies, customer);
    },
    "/enrol/passkey/begin": ({ customer }) =>
      mfa("POST", "/webauthn/register", { ...ceremony(customer), rpDisplayName: "Shop", username: customer.email }),
    async "/enrol/passkey/finish"({ body, cookies, customer }) {
      await mfa("PUT", "/webauthn/register", { ...ceremony(customer), credential: body });
      customer.hasPasskey = true;
      signOutElsewhere(cookies, customer);
    },
  },
};

/** Gives each step a new session ID, so that a planted or copied cookie gains nothing from it. */
function startSession(cookies, session, lifetime = 10 * MINUTE) {
  const id = randomUUID();
  sessions.delete(cookies.get("session"));
  sessions.set(id, { ...session, startedAt: Date.now() });
  setTimeout(() => sessions.delete(id), lifetime);
  cookies.set("session", id, lifetime);
}

/** Completes a sign-in, and marks the browser with a random cookie that outlasts the session. */
function signIn(cookies, customer) {
  startSession(cookies, { step: "signed-in", customer }, DAY);

  const browser = randomUUID();
  customer.browsers.delete(cookies.get("browser"));
  customer.browsers.add(browser);
  cookies.set("browser", browser, 365 * DAY);
}

/** Ends the sessions that began without the customer's new factor. */
function signOutElsewhere(cookies, customer) {
  for (const [id, session] of sessions) if (session.customer === customer) sessions.delete(id);
  customer.browsers.clear();
  signIn(cookies, customer);
}

function cookieJar(request, response) {
  // Other hosts of the domain cannot set a cookie that begins with `__Host-`.
  const [prefix, secure] = ORIGIN.startsWith("https:") ? ["__Host-shop-", "; Secure"] : ["shop-", ""];
  const attributes = `Path=/; HttpOnly; SameSite=Strict${secure}`;
  return {
    get: (name) => request.headers.cookie?.match(`(?:^|; )${prefix}${name}=([\\w-]+)`)?.[1],
    set: (name, value, lifetime) => response.appendHeader("set-cookie", `${prefix}${name}=${value}; Max-Age=${lifetime / 1000}; ${attributes}`),
  };
}

/** Set TRUST_PROXY=true behind a reverse proxy that appends to X-Forwarded-For. A client can forge all entries but the last. */
function clientIp({ headers, socket }) {
  return TRUST_PROXY === "true" ? headers["x-forwarded-for"].split(",").at(-1).trim() : socket.remoteAddress;
}

async function handle(request, cookies) {
  const { method, url, headers } = request;
  // This check stops cross-site request forgery (CSRF).
  if (method !== "POST" || headers.origin !== ORIGIN) throw refusal(403, `Open the shop at ${ORIGIN}.`);
  if (!(Number(headers["content-length"]) <= MAX_BODY_BYTES)) throw refusal(413, "The request is too large.");
  const body = await json(request);

  const session = sessions.get(cookies.get("session")) ?? { step: "signed-out" };
  const { step, startedAt, sentTo, customer } = session;
  if (url === "/sign-out") return sessions.delete(cookies.get("session"));
  if (url === "/session") {
    return { step, email: customer?.email ?? sentTo, hasTotp: Boolean(customer?.totpUuid), hasPasskey: customer?.hasPasskey };
  }

  const action = STEPS[step][url];
  if (!action) throw refusal(403, "Your session has ended or changed. Continue from here.");
  if (url.startsWith("/enrol/") && Date.now() - startedAt > 10 * MINUTE) throw refusal(403, "To add a method, sign out and sign in again.");
  return action({ body, cookies, session, customer, clientIp: clientIp(request) });
}

createServer(async (request, response) => {
  response.setHeader("content-security-policy", "default-src 'self'; img-src data:; frame-ancestors 'none'");
  if (request.method === "GET") {
    const [file, type] = request.url === "/page.js" ? ["page.js", "text/javascript"] : ["index.html", "text/html"];
    return response.setHeader("content-type", type).end(readFileSync(new URL(file, import.meta.url)));
  }

  const result = await handle(request, cookieJar(request, response)).catch((error) => {
    if (!error.status) console.error(error);
    response.statusCode = error.status ?? 500;
    return { message: error.status ? error.message : "The shop could not complete that. Try again later." };
  });
  response.setHeader("content-type", "application/json").end(JSON.stringify(result ?? {}));
}).listen(Number(PORT), "127.0.0.1", () => console.log(`The shop is at ${ORIGIN}`));
