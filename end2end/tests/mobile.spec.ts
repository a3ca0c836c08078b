// On a phone the browser is suspended while its owner reads email, and may even have been closed.
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";

test.describe("a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("the code page survives sleep, a reload and a restored tab", async ({ visitor }) => {
    const { emailCode, page } = visitor;
    const code = await visitor.asksForCode();
    await emailCode.code.fill(code.slice(0, 3));
    const browser = await page.context().newCDPSession(page);
    await browser.send("Page.setWebLifecycleState", { state: "frozen" });
    await browser.send("Page.setWebLifecycleState", { state: "active" });
    await expect(emailCode.code).toHaveValue(code.slice(0, 3));
    await emailCode.reload();
    await emailCode.hasHeading(texts.enterEmailCode);
    await page.close();

    const restored = await visitor.inAnotherTab();
    await restored.emailCode.open();
    await expect(restored.emailCode.heading).toHaveText(texts.enterEmailCode);
    await expect(restored.page.getByText("ada@example.org")).toBeVisible();
    await restored.emailCode.type(code);
    await restored.emailCode.says(texts.accepted);
  });

  test("the link in the letter leads back to where the code is typed", async ({ visitor }) => {
    const { emailCode, outbox, page } = visitor;
    await emailCode.open();
    await emailCode.askFor("ada@example.org");
    await outbox.open();
    await outbox.arrives(() => outbox.letters.getByRole("link").click());
    await expect(page).toHaveURL(/\/email-code$/);
    await emailCode.hasHeading(texts.enterEmailCode);
  });
});

test.describe("in Kolkata", () => {
  test.use({ timezoneId: "Asia/Kolkata" });

  test("times are the viewer's", async ({ visitor }) => {
    await visitor.provesAddress();
    const time = visitor.emailCode.page.locator("dd time");
    const at = new Date((await time.getAttribute("datetime")) ?? "");
    const there = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit", timeZone: "Asia/Kolkata" });
    await expect(time).toHaveText(there.format(at));
    await expect(time).toHaveAttribute("title", /^\d\d:\d\d\sUTC$/);
  });
});

test.describe("without scripts", () => {
  test.use({ timezoneId: "Asia/Kolkata", javaScriptEnabled: false });

  test("times are in UTC and say so", async ({ visitor }) => {
    await visitor.provesAddress();
    const time = visitor.emailCode.page.locator("dd time");
    const at = (await time.getAttribute("datetime")) ?? "";
    await expect(time).toHaveText(new RegExp(`^${at.slice(11, 16)}\\sUTC$`));
  });
});
