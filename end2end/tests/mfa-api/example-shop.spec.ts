// The example application in docs/examples/shop, with an API key from `postern api-keys create`.
import { resolve } from "node:path";
import { TotpApp } from "../../fixtures/authenticator.ts";
import { Program, freePort } from "../../fixtures/process.ts";
import { SecurityKey } from "../../fixtures/security-key.ts";
import { type Page, test as base, expect } from "../../fixtures/test.ts";

// The shop gets its own browser context, because the monitor checks every response for the portal's headers.
const test = base.extend<{ shop: Page }>({
  shop: async ({ portal, browser }, use, { config }) => {
    const { key = "", secret = "" } = portal.apiKeys("create", "ops@shop.example");
    const settings = { MFA_URL: portal.origin, MFA_API_KEY: key, MFA_API_SECRET: secret, PORT: String(await freePort()) };
    const script = resolve(config.rootDir, "../../docs/examples/shop/server.mjs");
    const server = await Program.start(process.execPath, [script], settings, /The shop is at/);
    const page = await browser.newPage();
    await page.goto(`http://localhost:${settings.PORT}`);
    await use(page);
    await page.close();
    await server.stop();
  },
});

const press = (shop: Page, name: string) => shop.getByRole("button", { name, exact: true }).click();
const expectHeading = (shop: Page, text: string) => expect(shop.getByRole("heading", { level: 2 })).toHaveText(text);

async function signIn(shop: Page) {
  await shop.getByRole("textbox", { name: "User name" }).fill("José");
  await press(shop, "Sign in");
}

async function submitCode(shop: Page, code: string, button: string) {
  await shop.getByRole("textbox", { name: "Code" }).fill(code);
  await press(shop, button);
}

test("example shop enrols an authenticator app and accepts each code once", { tag: "@slow" }, async ({ shop }) => {
  await signIn(shop);
  await press(shop, "Add an authenticator app");
  await expect(shop.getByRole("img", { name: "QR code" })).toBeVisible();
  const app = new TotpApp(await shop.getByRole("code").innerText());
  const firstCode = app.now();
  await submitCode(shop, firstCode, "Confirm");
  await expect(shop.getByText("Your authenticator app is set up.")).toBeVisible();

  await press(shop, "Sign out");
  await signIn(shop);
  await submitCode(shop, firstCode, "Verify");
  await expect(shop.getByRole("alert")).toContainText("already used");
  await expectHeading(shop, "Verify your identity");
  const enrol = () => fetch("/enrol/key/begin", { method: "POST", body: "{}" }).then(({ status }) => status);
  expect(await shop.evaluate(enrol)).toBe(403);
  await submitCode(shop, app.next(), "Verify");
  await expectHeading(shop, "Signed in as José");
});

test("example shop registers, verifies, lists and removes a security key", async ({ shop }) => {
  await SecurityKey.plugIn(shop);
  const keys = shop.getByRole("combobox", { name: "Your security keys" });
  await signIn(shop);
  await press(shop, "Add a security key");
  await expect(keys.getByRole("option")).toHaveCount(1);

  await press(shop, "Sign out");
  await signIn(shop);
  await expectHeading(shop, "Verify your identity");
  await press(shop, "Use a security key");
  await expectHeading(shop, "Signed in as José");
  await press(shop, "Remove");
  await expect(keys).toBeHidden();
});
