// The demo, opened at an address other than its configured origin: through a forwarded port, or from another machine on
// the network.
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import { LAN_HOST } from "../../fixtures/browser.ts";
import { Monitor } from "../../fixtures/monitor.ts";
import { SecurityKey } from "../../fixtures/security-key.ts";
import { type Page, expect, test } from "../../fixtures/test.ts";
import { Visitor } from "../../pages/visitor.ts";

test(
  "passkey, outbox and sample applications work through a forwarded port",
  { tag: "@both-stores" },
  async ({ browser, portal }) => {
    const forwarder = createServer((socket) =>
      pipeline(socket, connect(Number(new URL(portal.origin).port), "127.0.0.1"), socket, () => {}),
    );
    await once(forwarder.listen(0, "127.0.0.1").unref(), "listening");
    const origin = `http://localhost:${(forwarder.address() as AddressInfo).port}`;
    const page = await browser.newPage({ baseURL: origin });
    const origins = requestedOrigins(page);

    await useSampleApplications(page);

    await SecurityKey.plugIn(page);
    await page.goto("/passkeys");
    await page.getByRole("button", { name: "Create a passkey" }).click();
    await page.getByRole("button", { name: "Try it now" }).click();
    await expect(page.getByRole("heading", { name: "Your passkey works" })).toBeVisible();

    const visitor = new Visitor(page, new Monitor(origin));
    await visitor.confirmAddress();
    await visitor.apiKeys.open();
    await visitor.apiKeys.press("Email me a key");
    await visitor.readKey();
    await page.goto("/outbox");
    await expect(page.getByRole("link", { name: origin })).toBeVisible();

    expect([...origins]).toEqual([origin]);
    await page.close();
    forwarder.close();
  },
);

test("shared demo needs its link, and then works over plain http", async ({ browser, portal }) => {
  const link = await portal.restartAsSharedDemo();
  link.hostname = LAN_HOST;
  const page = await browser.newPage({ baseURL: link.origin });
  const origins = requestedOrigins(page);

  expect((await page.goto("/"))?.status()).toBe(403);
  await expect(page.getByRole("heading")).toHaveText("Open this demo with its link");
  await page.goto(link.href);
  await expect(page.getByRole("button", { name: "Sign in as an employee" })).toBeVisible();
  await expect(page).toHaveURL("/");

  await useSampleApplications(page);

  await page.goto("/passkeys");
  await expect(page.getByText("Browsers allow no passkeys at this address.")).toBeVisible();
  await expect(page.getByRole("button", { name: "Create a passkey" })).toBeHidden();
  await page.getByRole("button", { name: "Use the demo key" }).click();
  await expect(page.getByRole("heading", { name: "Your passkey works" })).toBeVisible();
  await expect(page.getByText("The demo key is simulated, so its private key is on the server.")).toBeVisible();
  await expect(page.getByText("The site you visit")).toHaveCount(0);

  await page.goto("/vault");
  await expect(page.getByText("The vault needs https.")).toBeVisible();
  await page.goto("/quorum/split");
  await expect(page.getByText("This page needs https.")).toBeVisible();

  expect([...origins]).toEqual([link.origin]);
  await page.close();
});

test("without JavaScript, a shared demo asks for its link, and no URL has the token", async ({ browser, portal }) => {
  const link = await portal.restartAsSharedDemo();
  const page = await browser.newPage({ javaScriptEnabled: false });
  const urls: string[] = [];
  page.on("request", (request) => urls.push(request.url().split("#")[0] ?? ""));

  await page.goto(link.href);
  await page.getByLabel("Link").fill(link.href);
  await page.getByRole("button", { name: "Open link" }).click();

  await expect(page.getByRole("button", { name: "Sign in as an employee" })).toBeVisible();
  expect(urls.join()).not.toContain(link.href.split("=")[1]);
  await page.close();
});

/**
 * Collects the origins of all requests. In a test the configured origin is reachable too, so a request that wrongly
 * went there would not fail.
 */
function requestedOrigins(page: Page): Set<string> {
  const origins = new Set<string>();
  page.on("request", (request) => origins.add(new URL(request.url()).origin));
  return origins;
}

/** Opens one application directly and one after a step-up, and signs out there. */
async function useSampleApplications(page: Page) {
  await page.goto("/");
  await page.getByRole("button", { name: "Sign in as an employee" }).click();
  await page.locator("a.tile").filter({ hasText: "Wiki" }).click();
  await page.getByRole("link", { name: "Open Payroll" }).click();
  await page.getByRole("button", { name: "Use the demo key" }).click();
  await page.getByText("What the ID token says").click();
  await page.getByRole("link", { name: "Sign out" }).click();
  await expect(page.getByRole("link", { name: /^Sign in/ })).toBeVisible();
}
