// On a phone the browser is suspended while its owner reads email, and may even have been closed.
import { expect, test } from "../../fixtures/test.ts";
import { texts } from "../../pages/texts.ts";

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("code page keeps working after suspension, reload and tab restore", { tag: "@slow" }, async ({ visitor }) => {
    const { emailCode, page } = visitor;
    const code = await visitor.requestEmailCode();
    await emailCode.code.fill(code.slice(0, 3));
    const browser = await page.context().newCDPSession(page);
    await browser.send("Page.setWebLifecycleState", { state: "frozen" });
    await browser.send("Page.setWebLifecycleState", { state: "active" });
    await expect(emailCode.code).toHaveValue(code.slice(0, 3));
    await emailCode.reload();
    await emailCode.expectHeading(texts.checkDemoInbox);
    await page.close();

    const restored = await visitor.newTab();
    await restored.emailCode.open();
    await expect(restored.emailCode.heading).toHaveText(texts.checkDemoInbox);
    await expect(restored.page.getByText("ada@example.org")).toBeVisible();
    await restored.emailCode.type(code);
    await restored.emailCode.expectHeading(texts.addressConfirmed);
  });
});
