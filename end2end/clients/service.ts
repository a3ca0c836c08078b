// An example service that uses all three methods of the MFA API through openapi-fetch. generated-clients.spec.ts runs
// it, and acts as its user.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import createClient from "openapi-fetch";
import type { paths } from "./generated/postern.js";

const [baseUrl, key, secret] = process.argv.slice(2);
const client = createClient<paths>({ baseUrl, headers: { "x-mfa-apikey": key, "x-mfa-apisecret": secret } });
const answers = createInterface(process.stdin)[Symbol.asyncIterator]();
const email = "ada@example.org";

async function askUser(action: string, input: unknown) {
  console.log(JSON.stringify({ action, input }));
  const { value } = await answers.next();
  assert(value, "the user has left");
  return JSON.parse(value);
}

function ok<Data>({ data, error }: { data?: Data; error?: { detail: string } }): Data {
  assert(data, error?.detail);
  return data;
}

async function emailCode() {
  const uuid = randomUUID();
  const send = () => client.POST("/api/v1/mfa/email-code", { body: { email, uuid } });
  const sent = ok(await send());
  assert.deepEqual(ok(await send()), sent);

  const { delivery } = ok(await client.GET("/api/v1/mfa/email-code/{uuid}", { params: { path: { uuid } } }));
  assert(delivery === "queued" || delivery === "sent", delivery);

  const { emails } = ok(await client.GET("/api/v1/mfa/outbox", { params: { query: { email } } }));
  assert.equal(emails.length, 1);
  const { code } = emails[0];
  const validate = () =>
    client.POST("/api/v1/mfa/email-code/{uuid}/validate", { params: { path: { uuid } }, body: { code } });

  assert.equal(ok(await validate()).email, email);
  assert.equal((await validate()).error?.status, 404);
}

async function totp() {
  const { uuid, otpAuthUrl } = ok(await client.POST("/api/v1/mfa/totp", { body: { label: email } }));
  const code = await askUser("scan", otpAuthUrl);
  ok(await client.POST("/api/v1/mfa/totp/{uuid}/validate", { params: { path: { uuid } }, body: { code } }));
}

async function passkey() {
  const register = "/api/v1/mfa/webauthn/register";
  const login = "/api/v1/mfa/webauthn/login";
  const party = { rpId: "shop.example", rpOrigin: "https://shop.example" };

  // The options must fit the types of the browser's API.
  const creation = ok(await client.POST(register, { body: { ...party, username: email } }));
  const creationOptions: PublicKeyCredentialCreationOptionsJSON = creation.publicKey;
  const user = { ...party, userUuid: creation.uuid };
  ok(await client.PUT(register, { body: { ...user, credential: await askUser("createPasskey", creationOptions) } }));

  const requestOptions: PublicKeyCredentialRequestOptionsJSON = ok(await client.POST(login, { body: user })).publicKey;
  const used = ok(
    await client.PUT(login, { body: { ...user, credential: await askUser("usePasskey", requestOptions) } }),
  );

  const header = { "x-mfa-UserUUID": creation.uuid };
  const { credentials } = ok(await client.GET("/api/v1/mfa/webauthn/credentials", { params: { header } }));
  assert.equal(credentials[0].credentialId, used.credentialId);

  const anybody = { ...party, discoverable: true };
  const { publicKey } = ok(await client.POST(login, { body: { ...anybody, clientIp: "192.0.2.1" } }));
  const credential = await askUser("usePasskey", publicKey);
  const found = ok(await client.PUT(login, { body: { ...anybody, challenge: publicKey.challenge, credential } }));
  assert.equal(found.userUuid, creation.uuid);
  assert.equal(found.userVerified, true);
}

await emailCode();
await totp();
await passkey();
process.stdin.destroy();
