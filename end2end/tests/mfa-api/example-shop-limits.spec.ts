// Tests the shop in docs/examples/shop where its own tests cannot: with a real portal's rate limits, and as time passes.
import { resolve } from "node:path";
import { COOLDOWN_SECONDS } from "../../fixtures/clock.ts";
import { Program, freePort } from "../../fixtures/process.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { type Page, test as base, expect } from "../../fixtures/test.ts";

const ADA = "ada@example.org";
const SIGNED_IN = `Signed in as ${ADA}`;

interface Shop {
  /** Opens the shop in a new browser. */
  open(): Promise<Page>;
  /** Requests a code for Ada, and enters it. */
  verifyEmail(page: Page): Promise<void>;
  /** The headers with which the shop calls the MFA API. */
  credentials: Record<string, string>;
}

const test = base.extend<{ shop: Shop }>({
  mailDelivery: "mail server",

  shop: async ({ portal, mail, browser }, use, { config }) => {
    const { key = "", secret = "" } = portal.apiKeys("create", "ops@shop.example");
    portal.apiKeys("allow-email", key, "--name", "Shop", "--per-day", "100");
    const settings = {
      MFA_URL: portal.origin,
      MFA_API_KEY: key,
      MFA_API_SECRET: secret,
      PORT: String(await freePort()),
    };
    const script = resolve(config.rootDir, "../../docs/examples/shop/server.mjs");
    const server = await Program.start(process.execPath, [script], settings, /The shop is at/);

    const pages: Page[] = [];
    await use({
      credentials: { "x-mfa-apikey": key, "x-mfa-apisecret": secret },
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

test("code of a late email works after the shop has sent another", { tag: "@slow" }, async ({ shop, portal, mail }) => {
  const ada = await shop.open();
  await submit(ada, "Email address", ADA);
  const firstCode = await mail!.code(ADA);

  portal.clock.advance(COOLDOWN_SECONDS + 1);
  await press(ada, "Send again");
  await expect(ada.getByRole("status")).toContainText("on its way");
  expect(await mail!.code(ADA)).toBe(firstCode);

  await submit(ada, "Code from the email", firstCode);
  await expect(heading(ada)).toHaveText(SIGNED_IN);
});

test("shop renews the challenge of its autofill, until a passkey is refused", { tag: "@slow" }, async ({ shop }) => {
  const ada = await shop.open();
  const url = ada.url();
  await ada.goto("about:blank");
  const { credentials, clock } = ada.context();
  await credentials.install();
  await clock.install();
  const firstChallenge = ada.waitForResponse("**/passkey/challenge");
  await ada.goto(url);
  await firstChallenge;

  const secondChallenge = ada.waitForResponse("**/passkey/challenge");
  await clock.fastForward("04:00");
  await secondChallenge;

  await credentials.create("localhost");
  await ada.reload();
  await expect(ada.getByRole("alert")).toContainText("passkey was not accepted");

  // The page sends its requests one at a time, so if it had renewed the passkey challenge, that request would come
  // before the one for the email.
  const nextRequest = ada.waitForRequest(/passkey|email/);
  await clock.fastForward("04:00");
  await submit(ada, "Email address", ADA);
  expect((await nextRequest).url()).toContain("/email/send");
});

test(
  "stranger at the shop's form runs out of guesses and emails, and the customer still signs in",
  { tag: "@slow" },
  async ({ shop, portal, mail }) => {
    const [ada, stranger] = [await shop.open(), await shop.open()];
    await shop.verifyEmail(ada);
    await press(ada, "Sign out");
    expect(await post(ada, "/email/send", { email: ADA }, { origin: "https://evil.example" })).toBe(403);
    expect(await post(stranger, "/email/send", { email: "ada@" })).toBe(400);

    // Five wrong guesses invalidate a code. Ada's first email and these four use up the network's hourly limit for her
    // address.
    for (let emails = 0; emails < 4; emails++) {
      portal.clock.advance(COOLDOWN_SECONDS);
      await submit(stranger, "Email address", ADA);
      await expect(heading(stranger)).toHaveText("Check your email");
      const code = await mail!.code(ADA);
      const wrongCode = (code.startsWith("0") ? "1" : "0") + code.slice(1);
      for (let guesses = 0; guesses < 5; guesses++) await post(stranger, "/email/verify", { code: wrongCode });
      await submit(stranger, "Code from the email", code);
      await expect(stranger.getByRole("alert")).toContainText("no longer works");
      await press(stranger, "Change email address");
    }

    portal.clock.advance(COOLDOWN_SECONDS);
    await submit(stranger, "Email address", ADA);
    await expect(stranger.getByRole("alert")).toContainText(/Try again in \d+ minutes/);
    const forgedHeaders = { cookie: "shop-browser=forged", "x-forwarded-for": "192.0.2.1" };
    expect(
      await post(stranger, "/email/send", { email: ADA, knownBrowser: true, clientIp: "192.0.2.1" }, forgedHeaders),
    ).toBe(429);

    await shop.verifyEmail(ada);
    await expect(heading(ada)).toHaveText(SIGNED_IN);
  },
);

test("shop refuses the answer to a challenge that asked for no PIN", { tag: "@slow" }, async ({ shop, portal }) => {
  const ada = await shop.open();
  await SecurityKey.plugIn(ada, KINDS["a USB key with a PIN"]);
  await shop.verifyEmail(ada);
  await press(ada, "Add a passkey");
  await expect(ada.getByText("Your passkey is set up.")).toBeVisible();

  // Another part of the service signs Ada in, which reveals her uuid, and then gets a challenge that needs no PIN.
  const login = async (method: string, fields: object) => {
    const data = { rpId: "localhost", rpOrigin: new URL(ada.url()).origin, ...fields };
    const options = { method, data, headers: shop.credentials, failOnStatusCode: true };
    return (await ada.request.fetch(`${portal.origin}/api/v1/mfa/webauthn/login`, options)).json();
  };
  const { publicKey } = await login("POST", { discoverable: true });
  const credential = await ada.evaluate(async (json) => {
    const answer = await navigator.credentials.get({
      publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(json),
    });
    return (answer as PublicKeyCredential).toJSON();
  }, publicKey);
  const { userUuid } = await login("PUT", { discoverable: true, challenge: publicKey.challenge, credential });
  const withoutPin = await login("POST", { userUuid, userVerification: "discouraged" });

  await press(ada, "Sign out");
  await shop.verifyEmail(ada);
  await ada.route("**/passkey/challenge", (route) => route.fulfill({ json: withoutPin }));
  await press(ada, "Use a passkey");

  await expect(ada.getByRole("alert")).toContainText("passkey was not accepted");
});
