// Signing in and managing methods: every call to Postern is in this file.
import { randomUUID } from "node:crypto";
import { domainToASCII } from "node:url";
import { Customer, customers } from "./customers.mjs";
import { Refusal } from "./errors.mjs";
import { mfa } from "./postern.mjs";
import { DAY, SESSION_ENDED } from "./sessions.mjs";
import { ORIGIN } from "./settings.mjs";

/** Both calls of a ceremony send these. The PUT repeats `userVerification`, so that it refuses every answer without a PIN. */
const PASSKEY_OPTIONS = { rpId: new URL(ORIGIN).hostname, rpOrigin: ORIGIN, userVerification: "required" };
const MAX_ADDRESS_LENGTH = 254;
const MAX_BROWSERS = 20;

/** The actions at each step of signing in. A session can call only those of its own step. */
export const ACTIONS = {
  "signed-out": {
    async "/email/send"({ body, browser, session, clientIp }) {
      // The uuid is saved before the call, so that the emailed code works even if Postern's reply is lost.
      const email = normaliseAddress(String(body.email));
      if (session.emailCode?.email !== email) session.emailCode = { email, uuid: randomUUID() };
      await sendCode(browser, session.emailCode, clientIp);
    },

    async "/passkey/challenge"({ browser, session }) {
      const { publicKey } = await mfa("POST", "/webauthn/login", { ...PASSKEY_OPTIONS, discoverable: true });
      browser.moveTo("signed-out", { challenge: publicKey.challenge, emailCode: session.emailCode });
      return { publicKey };
    },

    async "/passkey/verify"({ body, browser, session }) {
      // The challenge comes from the session, so that an answer works only in the browser that asked for it.
      const { challenge } = session;
      if (!challenge) throw new Refusal(403, SESSION_ENDED);
      const login = await mfa("PUT", "/webauthn/login", {
        ...PASSKEY_OPTIONS,
        discoverable: true,
        challenge,
        credential: body,
      });

      const customer = [...customers.values()].find(({ uuid }) => uuid === login.userUuid);
      signInWithPasskey(browser, customer, login);
    },
  },

  "email-code": {
    async "/email/resend"({ browser, session, clientIp }) {
      await sendCode(browser, session.emailCode, clientIp);
      return { notice: "Your code is on its way. We send at most one email every 30 seconds." };
    },

    "/email/change"({ browser, session }) {
      browser.moveTo("signed-out", { emailCode: session.emailCode });
    },

    async "/email/verify"({ body, browser, session }) {
      const { email } = await mfa("POST", `/email-code/${session.emailCode.uuid}/validate`, { code: body.code });
      if (!customers.has(email)) customers.set(email, new Customer(email));

      const customer = customers.get(email);
      if (customer.hasSecondFactor) browser.moveTo("second-factor", { customer });
      else signIn(browser, customer);
    },
  },

  "second-factor": {
    async "/totp/verify"({ body, browser, customer }) {
      await mfa("POST", `/totp/${customer.totpUuid}/validate`, { code: body.code });
      signIn(browser, customer);
    },

    async "/passkey/challenge"({ customer }) {
      const { publicKey } = await mfa("POST", "/webauthn/login", { ...PASSKEY_OPTIONS, userUuid: customer.uuid });
      return { publicKey };
    },

    async "/passkey/verify"({ body, browser, customer }) {
      const login = await mfa("PUT", "/webauthn/login", {
        ...PASSKEY_OPTIONS,
        userUuid: customer.uuid,
        credential: body,
      });
      signInWithPasskey(browser, customer, login);
    },

    "/recovery-code/verify"({ body, browser, customer }) {
      if (!customer.useRecoveryCode(String(body.code)))
        throw new Refusal(400, "That recovery code is wrong or already used.");
      signIn(browser, customer);
      return { notice: "If you have lost a device, remove its method now." };
    },
  },

  "signed-in": {
    async "/account/totp/begin"({ session, customer }) {
      if (customer.totpUuid) throw new Refusal(409, "You already have an authenticator app.");
      const { uuid, imageUrl, totpKey } = await mfa("POST", "/totp", { issuer: "Shop", label: customer.email });
      session.pendingTotpUuid = uuid;
      return { imageUrl, totpKey };
    },

    async "/account/totp/finish"({ body, browser, session, customer }) {
      // The first correct code confirms the secret. Do not require it at sign-in before that.
      const uuid = session.pendingTotpUuid;
      await mfa("POST", `/totp/${uuid}/validate`, { code: body.code });
      endOtherSessions(browser, customer);
      customer.totpUuid = uuid;
      return firstRecoveryCodes(customer);
    },

    async "/account/totp/remove"({ browser, customer }) {
      await removeTotp(customer);
      endOtherSessions(browser, customer);
    },

    async "/account/passkey/begin"({ customer }) {
      // A passkey from an unfinished registration would keep its device from registering again.
      if (!customer.hasPasskey) await removePasskeys(customer);
      const { publicKey } = await mfa("POST", "/webauthn/register", {
        ...PASSKEY_OPTIONS,
        rpDisplayName: "Shop",
        userUuid: customer.uuid,
        username: customer.email,
        // A passkey needs this and `userVerification` to sign in alone.
        residentKey: "required",
      });
      return { publicKey };
    },

    async "/account/passkey/finish"({ body, browser, customer }) {
      const passkey = await mfa("PUT", "/webauthn/register", {
        ...PASSKEY_OPTIONS,
        userUuid: customer.uuid,
        credential: body,
      });
      endOtherSessions(browser, customer);
      customer.passkeys.add(passkey.key_handle_hash);
      return firstRecoveryCodes(customer);
    },

    async "/account/passkey/remove"({ browser, customer }) {
      await removePasskeys(customer);
      endOtherSessions(browser, customer);
    },

    "/account/recovery-codes"({ browser, customer }) {
      if (!customer.hasSecondFactor) throw new Refusal(409, "Add a passkey or an authenticator app first.");
      endOtherSessions(browser, customer);
      return { recoveryCodes: customer.replaceRecoveryCodes() };
    },

    async "/account/delete"({ browser, customer }) {
      // Postern's records go first, because only the shop's record has their uuids.
      await removeTotp(customer);
      await removePasskeys(customer);
      customers.delete(customer.email);

      browser.signOutElsewhere(customer);
      browser.moveTo("signed-out");
      return { notice: "Your account has been deleted." };
    },
  },
};

/** Returns one spelling for each mailbox. */
function normaliseAddress(input) {
  if (input.length > MAX_ADDRESS_LENGTH) throw new Refusal(400, "That email address is too long.");
  return input
    .trim()
    .toLowerCase()
    .replace(/[^@]*$/, (domain) => domainToASCII(domain));
}

/** Sends a code. Postern repeats the code for the same uuid, so an email that arrives late still works. */
async function sendCode(browser, { email, uuid }, clientIp) {
  // This browser then has its own rate limit, so strangers who ask for codes cannot lock the customer out.
  const knownBrowser = customers.get(email)?.browserIds.includes(browser.cookie("browser")) ?? false;
  console.info(`The code for ${JSON.stringify(email)} has the uuid ${uuid}`);
  await mfa("POST", "/email-code", { email, uuid, clientIp, knownBrowser });
  browser.moveTo("email-code", { emailCode: { email, uuid } });
}

/** Postern also has the passkey of a registration that the shop did not finish, such as one in a thief's ended session. */
function signInWithPasskey(browser, customer, login) {
  if (!customer?.passkeys.has(login.key_handle_hash))
    throw new Refusal(400, "No account has that passkey. Use another method.");
  signIn(browser, customer);
}

function signIn(browser, customer) {
  browser.moveTo("signed-in", { customer, signedInAt: Date.now() });
  rememberBrowser(browser, customer);
}

/** Marks the browser with a random cookie that outlasts the session. */
function rememberBrowser(browser, customer) {
  const newId = randomUUID();
  const otherIds = customer.browserIds.filter((id) => id !== browser.cookie("browser"));
  customer.browserIds = [newId, ...otherIds].slice(0, MAX_BROWSERS);
  browser.setCookie("browser", newId, 365 * DAY);
}

/** Ends the sessions that began before a change of methods, such as the one on a lost phone. */
function endOtherSessions(browser, customer) {
  browser.moveTo("signed-in", { customer, signedInAt: browser.session.signedInAt });
  browser.signOutElsewhere(customer);

  customer.browserIds = [];
  rememberBrowser(browser, customer);
}

function firstRecoveryCodes(customer) {
  if (customer.recoveryCodeHashes.size > 0) return {};
  return { recoveryCodes: customer.replaceRecoveryCodes() };
}

async function removeTotp(customer) {
  if (!customer.totpUuid) return;
  try {
    await mfa("DELETE", `/totp/${customer.totpUuid}`);
  } catch (error) {
    // An earlier call, whose reply was lost, may have removed it.
    if (error.type !== "urn:postern:not-enrolled") throw error;
  }

  customer.totpUuid = null;
  if (!customer.hasSecondFactor) customer.recoveryCodeHashes.clear();
}

async function removePasskeys(customer) {
  await mfa("DELETE", "/webauthn/user", undefined, { "x-mfa-UserUUID": customer.uuid });

  customer.passkeys.clear();
  if (!customer.hasSecondFactor) customer.recoveryCodeHashes.clear();
}
