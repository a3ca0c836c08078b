// The whole walkthrough with all four factors, to its results, and back to the start.
import type { Locator } from "@playwright/test";
import { TotpApp, scan, hotpCode } from "../../fixtures/authenticator.ts";
import { SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import type { Visitor } from "../../pages/visitor.ts";
import { texts } from "../../pages/texts.ts";
import { CODE_CLICKS, DEMO_KEY_CLICK, KEY_CLICKS, RESULTS_CLICK, clickThrough } from "../../pages/walkthrough.ts";

test.use({ viewport: { width: 1280, height: 800 } });

async function expectWithoutScrolling(target: Locator) {
  const box = await target.boundingBox();
  expect(box && box.y + box.height).toBeLessThanOrEqual(800);
}

test("demo walkthrough reaches level 3 in 10 clicks and can be restarted", { tag: "@redis" }, async ({ visitor }) => {
  const { overview, results } = visitor;
  const clicks = [...CODE_CLICKS, ...KEY_CLICKS];
  expect(clicks).toHaveLength(10);
  await SecurityKey.plugIn(visitor.page);
  await overview.open();

  await clickThrough(visitor, [...clicks, RESULTS_CLICK], expectWithoutScrolling);

  await results.expectHeading("You tried 4 of 4 methods");
  await expect(results.session).toContainText("The passkey’s public key");
  await overview.open();
  await isComplete(visitor);
  await expectRestart(visitor);
});

test.describe("without a device or scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("demo walkthrough takes 9 clicks, and its results lead to every attack", { tag: ["@redis", "@slow"] }, async ({ visitor }) => {
    const { overview, results } = visitor;
    const clicks = [...CODE_CLICKS, DEMO_KEY_CLICK];
    expect(clicks).toHaveLength(9);
    await overview.open();

    await clickThrough(visitor, [...clicks, RESULTS_CLICK], expectWithoutScrolling);
    await results.expectHeading("You tried 4 of 4 methods");

    for (const [attack, button] of [["Replay", "Send it again"], ["Phishing", "Try it through a fake site"]] as const) {
      for (const cell of await results.cells(attack).all()) {
        await results.followLink("Try it", cell);
        await results.press(button);
        await clickThrough(visitor, [RESULTS_CLICK]);
      }
    }
    await expect(results.cells("Replay")).toContainText(["refused", "refused", "refused", "refused"]);
    await expect(results.cells("Phishing")).toContainText(["worked", "worked", "worked", "refused"]);
  });
});

test("an older tab and Back keep the progress", { tag: "@slow" }, async ({ visitor }) => {
  const { overview, results, page } = visitor;
  await overview.open();
  await clickThrough(visitor, CODE_CLICKS.slice(0, 3));
  const olderTab = await page.context().newPage();
  await olderTab.goto(page.url());
  await clickThrough(visitor, CODE_CLICKS.slice(3));

  await olderTab.getByRole("button", { name: texts.toTotp }).click();
  await expect(olderTab.getByRole("link", { name: texts.toPasskey })).toBeVisible();
  await page.goBack();
  await page.goBack();
  await expect(page.getByRole("link", { name: texts.toPasskey })).toBeVisible();

  await results.open();
  await results.expectHeading("You tried 3 of 4 methods");
});

test("the steps and the time come before the form on a phone", { tag: "@slow" }, async ({ visitor: { emailCode, page } }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await emailCode.open();

  const main = await page.getByRole("main").boundingBox();
  for (const part of [page.getByRole("navigation", { name: "Methods" }), page.getByRole("progressbar")]) {
    expect((await part.boundingBox())?.y).toBeLessThan(main?.y ?? 0);
  }
});

test.describe("with external programs", () => {
  test.use({ mailDelivery: "mail server" });

  test("walkthrough with SMTP, zbarimg, oathtool and a U2F key reaches level 3 and can be restarted", { tag: "@redis" }, async ({ visitor, mail }) => {
    const { overview, emailCode, totp, hotp, securityKeys: keys, page } = visitor;
    await SecurityKey.plugIn(page, { protocol: "u2f" });
    await overview.open();
    await expect(page.getByRole("complementary", { name: "Demo" })).toHaveCount(0);
    await overview.start();
    await emailCode.requestCode("ada@example.org");
    await expect.poll(() => mail?.emails.length).toBe(1);
    await emailCode.type(mail?.to("ada@example.org")?.subject?.match(/\d{6}/)?.[0] ?? "");

    await emailCode.press(texts.toTotp);
    const app = TotpApp.fromUri(scan(await page.screenshot({ fullPage: true })));
    await totp.type(app.now());

    await totp.press(texts.toHotp);
    const scanned = new URL(scan(await page.screenshot({ fullPage: true })));
    expect(scanned.searchParams.get("counter")).toBe("0");
    await hotp.type(hotpCode(scanned.searchParams.get("secret") ?? "", 0));

    await hotp.followLink(texts.toPasskey);
    await keys.register();
    await keys.verify();
    await overview.open();
    await isComplete(visitor);
    await expectRestart(visitor);
  });
});

const METHODS = ["Email code", "Authenticator app", "Hardware token", "Passkey"] as const;

async function isComplete({ overview }: Visitor) {
  await overview.expectHeading(texts.allPassed);
  for (const method of METHODS) await expect(overview.method(method)).toContainText(/Verified at \d\d:\d\d/);
  await expect(overview.page.getByRole("region", { name: "Your session" })).toContainText("Level 3 of 3");
}

/** Deletes the session, and checks that nothing of it is left. */
async function expectRestart({ overview, totp, page }: Visitor) {
  const sessionId = async () => (await page.context().cookies()).find(({ name }) => name === "postern")?.value;
  const before = await sessionId();
  await overview.startOver();
  await overview.expectHeading(texts.walkthrough);
  await overview.expectNotBegun();
  for (const method of METHODS) await expect(overview.method(method)).not.toContainText("Verified");
  expect(await sessionId()).not.toBe(before);
  await totp.open();
  await totp.choose();
}
