// The whole walkthrough with only the demo's own tools, as a new user of the program does it.
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with scripts" : "without scripts", () => {
    test.use({ javaScriptEnabled });

    test("three doors are passed with outbox and demo authenticator alone", async ({ visitor }) => {
      const { overview, emailCode, outbox, phone, totp, hotp } = visitor;
      await overview.open();
      await expect(visitor.page.getByRole("complementary", { name: "Demo" })).toContainText(texts.demo);
      await expect(overview.door("Email code")).toContainText("Next step");
      await expect(overview.door("Authenticator app")).toContainText(texts.notSetUp);
      await overview.isAt(0, "no email address confirmed yet");

      await overview.leadsOnTo(texts.toEmailCode);
      await emailCode.askFor("ada@example.org");
      await expect(emailCode.heading).toHaveText(texts.enterEmailCode);
      await emailCode.followLink("outbox");
      await expect(outbox.letters).toHaveCount(1);
      const mailed = await outbox.newestCode();
      await outbox.followLink(texts.backToEmailCode);
      await emailCode.type(mailed);
      await emailCode.says(texts.accepted);
      await emailCode.hasHeading(texts.addressConfirmed);
      await expect(visitor.page.getByText("ada@example.org", { exact: true })).toBeVisible();

      await emailCode.followLink(texts.toTotp);
      await totp.choose();
      await totp.followLink(texts.toPhone);
      await phone.scan();
      await phone.says("Scanned.");
      const shown = await phone.shownCode();
      await phone.followLink(texts.backToTotp);
      await totp.type(shown);
      await totp.says(texts.accepted);
      await totp.isPaired();

      await totp.followLink(texts.toHotp);
      await hotp.choose();
      await hotp.followLink(texts.toPhone);
      await phone.scanToken();
      const first = await phone.tokenCode();
      await phone.followLink(texts.backToHotp);
      await hotp.type(first);
      await hotp.says(texts.accepted);
      await hotp.isPaired();
      await hotp.expects(1);

      await overview.open();
      await expect(overview.door("Security key")).toContainText("Next step");
      await expect(overview.door("Email code")).toContainText(/Verified at \d\d:\d\d/);
      await expect(overview.door("Authenticator app")).toContainText(/Verified at \d\d:\d\d/);
      await expect(overview.door("Counter token")).toContainText(/Verified at \d\d:\d\d/);
      await overview.isAt(2, "email and a code, or a trusted browser");
    });
  });
}

test("the outbox shows a session its own letters only", async ({ visitor, newVisitor }) => {
  await visitor.asksForCode();
  await visitor.totp.open();
  await visitor.totp.choose();
  await visitor.phone.open();
  await visitor.phone.scan();
  await expect(visitor.phone.entries).toHaveCount(1);
  const other = await newVisitor();
  await other.outbox.open();
  await expect(other.outbox.letters).toHaveCount(0);
  await other.phone.open();
  await expect(other.phone.entries).toHaveCount(0);
});

test.describe("with a mail server", () => {
  test.use({ letters: "mail server" });

  test("there is no outbox, no demo authenticator and no banner", async ({ visitor }) => {
    for (const path of ["/outbox", "/phone"]) {
      const nowhere = visitor.at(path);
      await nowhere.open();
      expect(visitor.watch.document(visitor.page).status).toBe(404);
      await nowhere.hasHeading(texts.notFound);
    }
    await visitor.overview.open();
    await expect(visitor.page.getByRole("complementary", { name: "Demo" })).toHaveCount(0);
    await expect(visitor.page.getByRole("link", { name: /outbox|authenticator$/i })).toHaveCount(0);
  });
});
