// API keys: requested by email, activated for a secret that is shown once, rotated, disabled.
import { expect, test } from "../fixtures/test.ts";
import { ADA, type Visitor } from "../pages/visitor.ts";
import type { Pair } from "../pages/clients.ts";
import { texts } from "../pages/texts.ts";
import { COOLDOWN_SECONDS } from "../fixtures/clock.ts";

const SECRET = /^[A-Za-z0-9+/]{43}=$/;

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with scripts" : "without scripts", () => {
    test.use({ javaScriptEnabled });

    test("a visitor finds the page, proves an address, and gets a key that works until it is disabled", async ({ visitor }) => {
      const { overview, clients, clientSecret, disableClient, page } = visitor;
      await overview.open();
      await overview.followLink("API");
      await clients.hasHeading("API keys");
      await clients.askFor(ADA);
      await clients.type(await visitor.readsCode(clients));
      await clients.says("Email address confirmed.");
      await clients.press("Email me a key");
      await clients.says("We sent you a key.");
      const key = await visitor.readsKey();
      await clients.activate(key);
      await clientSecret.hasHeading("Save your API secret");
      await clientSecret.says("This secret is shown only once.");
      const pair = await clientSecret.pair();
      expect(pair.key).toBe(key);
      expect(pair.secret).toMatch(SECRET);
      await expect(clientSecret.example).toContainText(`x-mfa-apikey: ${key}`);
      expect(await calls(visitor, pair)).toBe(200);

      await clientSecret.hasBeenKept();
      await clients.isIn(key, "active");
      await expect(clients.row(key)).toContainText("0 users with an authenticator app, 0 with a security key, no failed attempts");
      await clients.reload();
      const showing = visitor.watch.answers.filter(({ body }) => body.includes(pair.secret));
      expect(showing.map(({ url, method }) => `${method} ${new URL(url).pathname}`)).toEqual(["POST /forms/clients/activate"]);

      await clients.disables(key);
      await disableClient.hasHeading(`Disable key ${key.slice(0, 8)}…`);
      await expect(page.getByText("You can’t undo this.")).toBeVisible();
      await disableClient.confirm();
      await clients.says("The key was disabled.");
      await clients.isIn(key, "disabled");
      expect(await calls(visitor, pair)).toBe(401);
    });

    test("whoever has key and secret disables it, with no address proved", async ({ visitor, newVisitor }) => {
      await visitor.signsIn();
      const pair = await visitor.getsKey();
      const { clients, disableBySecret, page } = await newVisitor({ javaScriptEnabled });
      await clients.open();
      await clients.followLink("Disable a key");
      await disableBySecret.disable({ ...pair, secret: `${"A".repeat(43)}=` });
      await disableBySecret.says("The key or the secret is wrong.");
      await expect(page.getByLabel("API key")).toHaveValue(pair.key);
      await expect(page.getByLabel("API secret")).toHaveValue("");
      await disableBySecret.disable(pair);
      await clients.says("The key was disabled.");
      expect(await calls(visitor, pair)).toBe(401);
    });

    test("who has an account signs in and is back where the keys are", async ({ visitor, newVisitor, portal }) => {
      await visitor.signsIn();
      const { key } = await visitor.getsKey();
      const other = await newVisitor({ javaScriptEnabled });
      await other.provesAddress();
      await other.clients.open();
      await other.clients.hasHeading("Sign in to manage these keys");
      await expect(other.clients.rows).toHaveCount(0);
      await other.clients.arrives(() => other.page.getByRole("main").getByRole("button", { name: "Sign in" }).click());
      // The code that proved the address was sent moments ago, and the next one can be requested after half a minute.
      portal.clock.advance(COOLDOWN_SECONDS);
      await other.signIn.askFor(ADA);
      await other.signIn.hasHeading(texts.enterEmailCode);
      await other.signIn.type(await other.readsCode(other.signIn));
      await other.clients.hasHeading("API keys");
      await other.clients.isIn(key, "secret not saved");
    });
  });
}

test("a secret that was not saved is replaced from the list of keys", async ({ visitor }) => {
  const { clients, clientSecret } = visitor;
  await visitor.signsIn();
  const first = await visitor.getsKey();
  await clients.open();
  await clients.isIn(first.key, "secret not saved");
  await clients.press("Create new secret");
  expect((await clientSecret.pair()).secret).not.toBe(first.secret);
  await clientSecret.hasBeenKept();
  await clients.says("Your API key is ready.");
  await clients.isIn(first.key, "active");
});

test("secret and key are copied, and the page says so", async ({ visitor }) => {
  const { rotateClient, page } = visitor;
  await visitor.signsIn();
  const pair = await visitor.getsKey();
  await page.getByRole("button", { name: "Copy secret" }).click();
  await expect(page.getByRole("status").filter({ hasText: "Copied." })).toHaveCount(1);
  await rotateClient.open();
  const field = page.getByLabel("Old API secret");
  await field.focus();
  await page.keyboard.press("ControlOrMeta+v");
  await expect(field).toHaveValue(pair.secret);
  await expect(field).toHaveAttribute("type", "password");
});

test("a key moves to another, and the old one opens nothing from then on", async ({ visitor, portal }) => {
  await visitor.page.clock.install();
  const { clients, rotateClient, page } = visitor;
  await visitor.signsIn();
  const old = await visitor.getsKey();
  expect(await calls(visitor, old)).toBe(200);
  await clients.open();
  await clients.press("Email me a key");
  await clients.says("a moment ago");
  portal.clock.advance(COOLDOWN_SECONDS);
  await visitor.page.clock.fastForward(COOLDOWN_SECONDS * 1000);
  await clients.says("You can request another one now.");
  await clients.press("Email me a key");
  await clients.activate(await visitor.readsKey());
  const fresh = await visitor.clientSecret.pair();
  await rotateClient.open();
  await rotateClient.rotate(old, old);
  await rotateClient.says("You can’t replace this key with the other one.");
  await rotateClient.rotate(old, fresh);
  await rotateClient.hasHeading("Your key was replaced");
  await expect(page.locator(".facts")).toContainText("1 user moved, none left");
  await clients.open();
  await clients.isIn(old.key, "replaced");
  await clients.isIn(fresh.key, "active");
  expect(await calls(visitor, old)).toBe(401);
  expect(await calls(visitor, fresh)).toBe(200);
});

/** Returns the status of an API call with this key and secret. */
async function calls({ page }: Visitor, { key, secret }: Pair): Promise<number> {
  const headers = { "x-mfa-apikey": key, "x-mfa-apisecret": secret };
  const answer = await page.request.post("/api/v1/mfa/totp", { headers, data: {} });
  return answer.status();
}
