// Tests the shop in docs/examples/shop, and shows how to test an application that uses Postern. Nothing is mocked:
//
// - `portal` is a Postern process with an empty data folder, so tests share no rate limits (fixtures/postern.ts).
// - `mail` is the SMTP server in its POSTERN_SMTP_URL, from which the test reads the codes (fixtures/mail.ts).
// - `TotpApp` computes codes from the setup key, and `SecurityKey` is Chromium's virtual authenticator.
// - `portal.clock` skips the 30 seconds between two emails to one address. It needs a debug build.
import { resolve } from "node:path";
import { TotpApp } from "../../fixtures/authenticator.ts";
import { COOLDOWN_SECONDS } from "../../fixtures/clock.ts";
import { Program, freePort } from "../../fixtures/process.ts";
import { SecurityKey } from "../../fixtures/security-key.ts";
import { type Page, test as base, expect } from "../../fixtures/test.ts";

const ADA = "ada@example.org";
const SIGNED_IN = `Signed in as ${ADA}`;

interface Shop {
  /** Opens the shop in a new browser. */
  open(): Promise<Page>;
  /** Requests a code for Ada, and enters it. */
  verifyEmail(page: Page): Promise<void>;
}

const test = base.extend<{ shop: Shop }>({
  mailDelivery: "mail server",

  shop: async ({ portal, mail, browser }, use, { config }) => {
    const { key = "", secret = "" } = portal.apiKeys("create", "ops@shop.example");
    portal.apiKeys("allow-email", key, "--name", "Shop", "--per-day", "100");
    const settings = { MFA_URL: portal.origin, MFA_API_KEY: key, MFA_API_SECRET: secret, PORT: String(await freePort()) };
    const script = resolve(config.rootDir, "../../docs/examples/shop/server.mjs");
    const server = await Program.start(process.execPath, [script], settings, /The shop is at/);

    const pages: Page[] = [];
    await use({
      async open() {
        const page = await browser.newPage();
        pages.push(page);
        await page.goto(`http://localhost:${settings.PORT}`);
        return page;
      },
      async verifyEmail(page) {
        portal.clock.advance(COOLDOWN_SECONDS);
        await submit(page, "Email address", ADA);
        await expect(heading(page)).toHaveText("Check your email");
        await submit(page, "Code from the email", await mail!.code(ADA));
      },
    });
    for (const page of pages) await page.close();
    await server.stop();
  },
});

const heading = (page: Page) => page.getByRole("heading", { level: 2 });
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

async function submit(page: Page, name: string, value: string) {
  const field = page.getByRole("textbox", { name });
  await field.fill(value);
  await page.locator("form", { has: field }).getByRole("button").click();
}

/** Sends a request that the page would not send, and returns its status. */
async function post(page: Page, path: string, data = {}, headers = {}): Promise<number> {
  const { origin } = new URL(page.url());
  const response = await page.request.post(origin + path, { data, headers: { origin, ...headers } });
  return response.status();
}

test("shop signs a customer in by email code, and then also asks for their passkey", async ({ shop }) => {
  const ada = await shop.open();
  await SecurityKey.plugIn(ada);
  await shop.verifyEmail(ada);
  await expect(heading(ada)).toHaveText(SIGNED_IN);
  await press(ada, "Add a passkey");
  await expect(ada.getByText("Your passkey is set up.")).toBeVisible();

  await press(ada, "Sign out");
  await shop.verifyEmail(ada);
  await press(ada, "Use a passkey");
  await expect(heading(ada)).toHaveText(SIGNED_IN);
});

test("shop keeps a reader of the mailbox out once the customer has an authenticator app", { tag: "@slow" }, async ({ shop }) => {
  const [ada, intruder] = [await shop.open(), await shop.open()];
  await shop.verifyEmail(intruder);
  await expect(heading(intruder)).toHaveText(SIGNED_IN);

  await shop.verifyEmail(ada);
  await press(ada, "Add an authenticator app");
  const app = new TotpApp(await ada.getByRole("code").innerText());
  const firstCode = app.ahead(2 * COOLDOWN_SECONDS);
  await submit(ada, "Code from your app", firstCode);
  await expect(ada.getByText("Your authenticator app is set up.")).toBeVisible();

  // The intruder's session has ended, and a new one can neither replay Ada's code nor add a factor.
  await intruder.reload();
  await shop.verifyEmail(intruder);
  await submit(intruder, "Code from your app", firstCode);
  await expect(intruder.getByRole("alert")).toContainText("wrong or already used");
  expect(await post(intruder, "/enrol/totp/begin")).toBe(403);
  expect(await post(intruder, "/enrol/passkey/begin")).toBe(403);

  // A cookie that was copied before the second factor is worthless after it.
  await press(ada, "Sign out");
  await shop.verifyEmail(ada);
  await expect(heading(ada)).toHaveText("Use your second factor");
  await intruder.context().addCookies(await ada.context().cookies());
  await submit(ada, "Code from your app", app.ahead(4 * COOLDOWN_SECONDS));
  await expect(heading(ada)).toHaveText(SIGNED_IN);
  await intruder.reload();
  await expect(heading(intruder)).toHaveText("Sign in or sign up");
});

test("stranger at the shop's form runs out of guesses and emails, and the customer still signs in", { tag: "@slow" }, async ({ shop, portal, mail }) => {
  const [ada, stranger] = [await shop.open(), await shop.open()];
  await shop.verifyEmail(ada);
  await press(ada, "Sign out");
  expect(await post(ada, "/email/send", { email: ADA }, { origin: "https://evil.example" })).toBe(403);
  expect(await post(stranger, "/email/send", { email: "ada@" })).toBe(400);

  // Five wrong guesses void a code. Ada's first email and these four use up the network's hourly limit for her address.
  for (let emails = 0; emails < 4; emails++) {
    portal.clock.advance(COOLDOWN_SECONDS);
    await submit(stranger, "Email address", ADA);
    await expect(heading(stranger)).toHaveText("Check your email");
    const code = await mail!.code(ADA);
    const wrongCode = (code.startsWith("0") ? "1" : "0") + code.slice(1);
    for (let guesses = 0; guesses < 5; guesses++) await post(stranger, "/email/verify", { code: wrongCode });
    await submit(stranger, "Code from the email", code);
    await expect(stranger.getByRole("alert")).toContainText("no longer works");
    await press(stranger, "Start again");
  }

  portal.clock.advance(COOLDOWN_SECONDS);
  await submit(stranger, "Email address", ADA);
  await expect(stranger.getByRole("alert")).toContainText(/Try again in \d+ minutes/);
  const forgedHeaders = { cookie: "shop-browser=forged", "x-forwarded-for": "192.0.2.1" };
  expect(await post(stranger, "/email/send", { email: ADA, knownBrowser: true, clientIp: "192.0.2.1" }, forgedHeaders)).toBe(429);

  await shop.verifyEmail(ada);
  await expect(heading(ada)).toHaveText(SIGNED_IN);
});
