// The mail server or the store fails during a test, and recovers.
import { TotpApp } from "../fixtures/authenticator.ts";
import { expect, test } from "../fixtures/test.ts";
import type { BasePage } from "../pages/base-page.ts";
import type { Visitor } from "../pages/visitor.ts";
import { texts } from "../pages/texts.ts";

test.describe("mail server", () => {
  test.use({ mailDelivery: "mail server" });

  test("outage does not change the response, and the email arrives after recovery", { tag: "@redis" }, async ({ visitor, mail, portal }) => {
    const { emailCode } = visitor;
    await mail?.stop();
    await emailCode.open();
    await emailCode.address.fill("ada@example.org");
    await emailCode.navigate(() => emailCode.page.getByRole("button", { name: "Send code" }).click());
    await emailCode.expectHeading(texts.enterEmailCode);
    await expect.poll(async () => (await state(visitor)).mail).toBe("down");

    await mail?.restart();
    // Skips the back-off before the next delivery attempt.
    portal.clock.advance(10);
    await expect.poll(() => mail?.emails.length).toBe(1);
    await emailCode.type(mail?.to("ada@example.org")?.subject?.match(/\d{6}/)?.[0] ?? "");
    await emailCode.expectMessage(texts.accepted);
    await expect.poll(async () => (await state(visitor)).mail).toBe("up");
    expect(mail?.emails).toHaveLength(1);
  });
});

for (const [failure, fail, recover] of [["crashes", "kill", "restart"], ["hangs", "freeze", "resume"]] as const) {
  test(`when Redis ${failure}, requests get 503 and the session continues after recovery`, { tag: "@redis-only" }, async ({ visitor, redis }) => {
    const { totp, overview, page } = visitor;
    await totp.open();
    await totp.choose();
    const app = new TotpApp(await totp.key());

    await redis?.[fail]();
    await totp.type(app.now());
    await expectUnavailable(totp);
    await overview.navigate(() => page.goto("/"));
    await expectUnavailable(overview);
    expect((await page.request.get("/readyz")).status()).toBe(503);
    expect((await page.request.get("/healthz")).status()).toBe(200);

    await redis?.[recover]();
    await expect.poll(async () => (await page.request.get("/readyz")).status(), { timeout: 60_000, intervals: [100] }).toBe(200);
    await overview.followLink("Try again");
    await overview.expectNotBegun();
    await totp.open();
    await totp.expectHeading(texts.connectTotp);
    await totp.type(app.now());
    await totp.expectEnrolled();
  });
}

async function expectUnavailable(pageObject: BasePage) {
  await pageObject.expectHeading(texts.unavailable);
  const { status, headers } = pageObject.monitor.document(pageObject.page);
  expect(status).toBe(503);
  expect(Number(headers["retry-after"])).toBeGreaterThan(0);
}

async function state(visitor: Visitor): Promise<{ store: string; mail: string }> {
  return (await visitor.page.request.get("/readyz")).json();
}
