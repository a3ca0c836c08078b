// The mail server or the store fails during a journey, and recovers.
import { App } from "../fixtures/authenticator.ts";
import { expect, test } from "../fixtures/test.ts";
import type { BasePage } from "../pages/base-page.ts";
import type { Visitor } from "../pages/visitor.ts";
import { texts } from "../pages/texts.ts";

test.describe("a mail server", () => {
  test.use({ letters: "mail server" });

  test("that is away changes no answer, and the letter arrives when it is back", { tag: "@redis" }, async ({ visitor, mail, portal }) => {
    const { emailCode } = visitor;
    await mail?.stop();
    await emailCode.open();
    await emailCode.address.fill("ada@example.org");
    await emailCode.arrives(() => emailCode.page.getByRole("button", { name: "Send code" }).click());
    await emailCode.hasHeading(texts.enterEmailCode);
    await expect.poll(async () => (await state(visitor)).mail).toBe("down");

    await mail?.comeBack();
    // Skips the back-off before the next delivery attempt.
    portal.clock.advance(10);
    await expect.poll(() => mail?.letters.length).toBe(1);
    await emailCode.type(mail?.to("ada@example.org")?.subject?.match(/\d{6}/)?.[0] ?? "");
    await emailCode.says(texts.accepted);
    await expect.poll(async () => (await state(visitor)).mail).toBe("up");
    expect(mail?.letters).toHaveLength(1);
  });
});

for (const [how, leave, back] of [["dies", "die", "comeBack"], ["says nothing", "freeze", "thaw"]] as const) {
  test(`a store that ${how} is told, nothing is accepted, and all goes on after its return`, { tag: "@redis-only" }, async ({ visitor, redis }) => {
    const { totp, overview, page } = visitor;
    await totp.open();
    await totp.choose();
    const app = new App(await totp.key());

    await redis?.[leave]();
    await totp.type(app.now());
    await isAway(totp);
    await overview.arrives(() => page.goto("/"));
    await isAway(overview);
    expect((await page.request.get("/readyz")).status()).toBe(503);
    expect((await page.request.get("/healthz")).status()).toBe(200);

    await redis?.[back]();
    await expect.poll(async () => (await page.request.get("/readyz")).status(), { timeout: 60_000, intervals: [100] }).toBe(200);
    await overview.followLink("Try again");
    await overview.isAt(0, "no email address confirmed yet");
    await totp.open();
    await totp.hasHeading(texts.connectTotp);
    await totp.type(app.now());
    await totp.isPaired();
  });
}

async function isAway(leaf: BasePage) {
  await leaf.hasHeading(texts.unavailable);
  const { status, headers } = leaf.watch.document(leaf.page);
  expect(status).toBe(503);
  expect(Number(headers["retry-after"])).toBeGreaterThan(0);
}

async function state(visitor: Visitor): Promise<{ store: string; mail: string }> {
  return (await visitor.page.request.get("/readyz")).json();
}
