// The whole walkthrough with all four factors, to the overview afterwards, and back to the start.
import { TotpApp, scan, hotpCode } from "../../fixtures/authenticator.ts";
import { SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import type { Visitor } from "../../pages/visitor.ts";
import { texts } from "../../pages/texts.ts";
import { CODE_CLICKS, KEY_CLICKS, clickThrough } from "../../pages/walkthrough.ts";

test("demo walkthrough reaches level 3 in 10 clicks and can be restarted", async ({ visitor }) => {
  const { overview, securityKeys: keys } = visitor;
  const clicks = [...CODE_CLICKS, ...KEY_CLICKS];
  expect(clicks).toHaveLength(10);
  await SecurityKey.plugIn(visitor.page);
  await overview.open();
  await clickThrough(visitor, clicks);
  await keys.expectMessage("works.");
  await overview.open();
  await isComplete(visitor);
  await expect(visitor.page.getByRole("button", { name: "Sign in as an employee" })).toBeVisible();
  await overview.followLink("Install Postern");
  await overview.expectHeading("Install Postern");
  await overview.open();
  await expectRestart(visitor);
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
  for (const method of METHODS) await expect(overview.protection.getByRole("rowheader", { name: method })).toBeVisible();
}

/** Deletes the session, and checks that nothing of it is left. */
async function expectRestart({ overview, totp, page }: Visitor) {
  const sessionId = async () => (await page.context().cookies()).find(({ name }) => name === "postern")?.value;
  const before = await sessionId();
  await overview.startOver();
  await overview.expectHeading(texts.walkthrough);
  await overview.expectNotBegun();
  for (const method of METHODS) await expect(overview.method(method)).not.toContainText("Verified");
  await expect(overview.protection).toHaveCount(0);
  expect(await sessionId()).not.toBe(before);
  await totp.open();
  await totp.choose();
}
