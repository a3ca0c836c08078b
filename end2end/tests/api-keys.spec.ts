// API keys: requested by email, activated for a secret that is shown once, rotated, disabled.
import { expect, test } from "../fixtures/test.ts";
import { ADA, type Visitor } from "../pages/visitor.ts";
import type { Pair } from "../pages/clients.ts";
import { texts } from "../pages/texts.ts";
import { COOLDOWN_SECONDS } from "../fixtures/clock.ts";

const SECRET = /^[A-Za-z0-9+/]{43}=$/;

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with scripts" : "without scripts", { tag: javaScriptEnabled ? [] : "@slow" }, () => {
    test.use({ javaScriptEnabled });

    test("API key issued to a verified email address works until it is disabled", async ({ visitor }) => {
      const { overview, clients, clientSecret, disableClient, page } = visitor;
      await overview.open();
      await overview.followLink("API keys");
      await clients.expectHeading("API keys");
      await clients.requestCode(ADA);
      await clients.type(await visitor.readCode());
      await clients.expectMessage("Email address confirmed.");
      await clients.press("Email me a key");
      await clients.expectMessage("We sent you a key.");
      const key = await visitor.readKey();
      await clients.activate(key);
      await clientSecret.expectHeading("Save your API secret");
      await clientSecret.expectMessage("This secret is shown only once.");
      const pair = await clientSecret.pair();
      expect(pair.key).toBe(key);
      expect(pair.secret).toMatch(SECRET);
      await expect(clientSecret.example).toContainText(`x-mfa-apikey: ${key}`);
      expect(await apiStatus(visitor, pair)).toBe(200);

      await clientSecret.confirmSaved();
      await clients.expectState(key, "active");
      await expect(clients.row(key)).toContainText("0 users with an authenticator app, 0 with a security key, no failed attempts");
      await clients.reload();
      const matchingResponses = visitor.monitor.responses.filter(({ body }) => body.includes(pair.secret));
      expect(matchingResponses.map(({ url, method }) => `${method} ${new URL(url).pathname}`)).toEqual(["POST /forms/clients/activate"]);

      await clients.startDisabling(key);
      await disableClient.expectHeading(`Disable key ${key.slice(0, 8)}…`);
      await expect(page.getByText("You can’t undo this.")).toBeVisible();
      await disableClient.confirm();
      await clients.expectMessage("The key was disabled.");
      await clients.expectState(key, "disabled");
      expect(await apiStatus(visitor, pair)).toBe(401);
    });

    test("API key can be disabled with its secret, without email verification", async ({ visitor, newVisitor }) => {
      await visitor.signInByEmail();
      const pair = await visitor.createApiKey();
      const { clients, disableBySecret, page } = await newVisitor({ javaScriptEnabled });
      await clients.open();
      await clients.followLink("Disable a key");
      await disableBySecret.disable({ ...pair, secret: `${"A".repeat(43)}=` });
      await disableBySecret.expectMessage("The key or the secret is wrong.");
      await expect(page.getByLabel("API key")).toHaveValue(pair.key);
      await expect(page.getByLabel("API secret")).toHaveValue("");
      await disableBySecret.disable(pair);
      await clients.expectMessage("The key was disabled.");
      expect(await apiStatus(visitor, pair)).toBe(401);
    });

    test("existing user must sign in and is then redirected to their API keys", async ({ visitor, newVisitor, portal }) => {
      await visitor.signInByEmail();
      const { key } = await visitor.createApiKey();
      const other = await newVisitor({ javaScriptEnabled });
      await other.confirmAddress();
      await other.clients.open();
      await other.clients.expectHeading("Sign in to manage these keys");
      await expect(other.clients.rows).toHaveCount(0);
      await other.clients.navigate(() => other.page.getByRole("main").getByRole("link", { name: "Sign in" }).click());
      // The confirmation code started the 30-second resend cooldown.
      portal.clock.advance(COOLDOWN_SECONDS);
      await other.signIn.requestCode(ADA);
      await other.signIn.expectHeading(texts.enterEmailCode);
      await other.signIn.type(await other.readCode());
      await other.clients.expectHeading("API keys");
      await other.clients.expectState(key, "secret not saved");
    });
  });
}

test("unsaved secret can be replaced from the list of keys", { tag: "@slow" }, async ({ visitor }) => {
  const { clients, clientSecret } = visitor;
  await visitor.signInByEmail();
  const first = await visitor.createApiKey();
  await clients.open();
  await clients.expectState(first.key, "secret not saved");
  await clients.press("Create new secret");
  expect((await clientSecret.pair()).secret).not.toBe(first.secret);
  await clientSecret.confirmSaved();
  await clients.expectMessage("Your API key is ready.");
  await clients.expectState(first.key, "active");
});

test("copy button puts the secret on the clipboard", { tag: "@slow" }, async ({ visitor }) => {
  const { rotateClient, page } = visitor;
  await visitor.signInByEmail();
  const pair = await visitor.createApiKey();
  await page.getByRole("button", { name: "Copy secret" }).click();
  await expect(page.getByRole("status").filter({ hasText: "Copied." })).toHaveCount(1);
  await rotateClient.open();
  const field = page.getByLabel("Old API secret");
  await field.focus();
  await page.keyboard.press("ControlOrMeta+v");
  await expect(field).toHaveValue(pair.secret);
  await expect(field).toHaveAttribute("type", "password");
});

test("rotating an API key migrates its users, and the old key gets 401", async ({ visitor, portal }) => {
  await visitor.page.clock.install();
  const { clients, rotateClient, page } = visitor;
  await visitor.signInByEmail();
  const old = await visitor.createApiKey();
  expect(await apiStatus(visitor, old)).toBe(200);
  await clients.open();
  await clients.press("Email me a key");
  await clients.expectMessage("a moment ago");
  portal.clock.advance(COOLDOWN_SECONDS);
  await visitor.page.clock.fastForward(COOLDOWN_SECONDS * 1000);
  await clients.expectMessage("You can request another one now.");
  await clients.press("Email me a key");
  await clients.activate(await visitor.readKey());
  const fresh = await visitor.clientSecret.pair();
  await rotateClient.open();
  await rotateClient.rotate(old, old);
  await rotateClient.expectMessage("You can’t replace this key with the other one.");
  await rotateClient.rotate(old, fresh);
  await rotateClient.expectHeading("Your key was replaced");
  await expect(page.locator(".facts")).toContainText("1 user moved, none left");
  await clients.open();
  await clients.expectState(old.key, "replaced");
  await clients.expectState(fresh.key, "active");
  expect(await apiStatus(visitor, old)).toBe(401);
  expect(await apiStatus(visitor, fresh)).toBe(200);
});

/** Returns the status of an API call with this key and secret. */
async function apiStatus({ page }: Visitor, { key, secret }: Pair): Promise<number> {
  const headers = { "x-mfa-apikey": key, "x-mfa-apisecret": secret };
  const response = await page.request.post("/api/v1/mfa/totp", { headers, data: {} });
  return response.status();
}
