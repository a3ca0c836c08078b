// The whole walkthrough with only the demo's own tools, as a new user of the program does it.
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with scripts" : "without scripts", () => {
    test.use({ javaScriptEnabled });

    test("three factors can be verified with the demo outbox and authenticator", async ({ visitor }) => {
      const { overview, emailCode, outbox, phone, totp, hotp } = visitor;
      await overview.open();
      await expect(visitor.page.getByRole("complementary", { name: "Demo" })).toContainText(texts.demo);
      await expect(overview.method("Email code")).toContainText("Next step");
      await expect(overview.method("Authenticator app")).toContainText(texts.notSetUp);
      await overview.expectLevel(0, "no email address confirmed yet");

      await overview.continueTo(texts.toEmailCode);
      await emailCode.requestCode("ada@example.org");
      await expect(emailCode.heading).toHaveText(texts.enterEmailCode);
      await emailCode.followLink("outbox");
      await expect(outbox.emails).toHaveCount(1);
      const emailedCode = await outbox.newestCode();
      await outbox.followLink(texts.backToEmailCode);
      await emailCode.type(emailedCode);
      await emailCode.expectMessage(texts.accepted);
      await emailCode.expectHeading(texts.addressConfirmed);
      await expect(visitor.page.getByText("ada@example.org", { exact: true })).toBeVisible();

      await emailCode.followLink(texts.toTotp);
      await totp.choose();
      await totp.followLink(texts.toPhone);
      await phone.scan();
      await phone.expectMessage("Scanned.");
      const appCode = await phone.shownCode();
      await phone.followLink(texts.backToTotp);
      await totp.type(appCode);
      await totp.expectMessage(texts.accepted);
      await totp.expectEnrolled();

      await totp.followLink(texts.toHotp);
      await hotp.choose();
      await hotp.followLink(texts.toPhone);
      await phone.scanToken();
      const first = await phone.hotpCode();
      await phone.followLink(texts.backToHotp);
      await hotp.type(first);
      await hotp.expectMessage(texts.accepted);
      await hotp.expectEnrolled();
      await hotp.expectCounter(1);

      await overview.open();
      await expect(overview.method("Security key")).toContainText("Next step");
      await expect(overview.method("Email code")).toContainText(/Verified at \d\d:\d\d/);
      await expect(overview.method("Authenticator app")).toContainText(/Verified at \d\d:\d\d/);
      await expect(overview.method("Counter token")).toContainText(/Verified at \d\d:\d\d/);
      await overview.expectLevel(2, "email and a code, or a trusted browser");
    });
  });
}

test("outbox and the demo authenticator show nothing from other sessions", async ({ visitor, newVisitor }) => {
  await visitor.requestEmailCode();
  await visitor.totp.open();
  await visitor.totp.choose();
  await visitor.phone.open();
  await visitor.phone.scan();
  await expect(visitor.phone.entries).toHaveCount(1);
  const other = await newVisitor();
  await other.outbox.open();
  await expect(other.outbox.emails).toHaveCount(0);
  await other.phone.open();
  await expect(other.phone.entries).toHaveCount(0);
});

test.describe("with a mail server", () => {
  test.use({ mailDelivery: "mail server" });

  test("demo pages return 404 and the banner is hidden", async ({ visitor }) => {
    for (const path of ["/outbox", "/phone"]) {
      const nowhere = visitor.at(path);
      await nowhere.open();
      expect(visitor.monitor.document(visitor.page).status).toBe(404);
      await nowhere.expectHeading(texts.notFound);
    }
    await visitor.overview.open();
    await expect(visitor.page.getByRole("complementary", { name: "Demo" })).toHaveCount(0);
    await expect(visitor.page.getByRole("link", { name: /outbox|authenticator$/i })).toHaveCount(0);
  });
});
