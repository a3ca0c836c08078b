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

test.describe("on a narrow phone in French", () => {
  test.use({ viewport: { width: 320, height: 640 }, hasTouch: true, isMobile: true, locale: "fr" });

  test("header stays in one row, and no word or part of an address is split", async ({ page, portal }) => {
    /** Returns the number of lines that a text takes inside an element. */
    const lines = (selector: string, text: string) =>
      page.locator(selector).evaluate((element, text) => {
        const nodes = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
        while (nodes.nextNode() && !nodes.currentNode.textContent?.includes(text));
        const start = nodes.currentNode.textContent?.indexOf(text) ?? 0;
        const range = new Range();
        range.setStart(nodes.currentNode, start);
        range.setEnd(nodes.currentNode, start + text.length);
        return range.getClientRects().length;
      }, text);

    await page.goto(`${portal.origin}/email-code`);
    await page.getByRole("textbox").fill("augusta.lovelace@analytical.engines.example.org");
    await page.keyboard.press("Enter");
    await page.locator(".demo-panel button").click();
    await expect(page.locator(".diagram")).toBeVisible();
    for (const part of ["augusta", "lovelace", "analytical", "engines", "example"]) {
      expect.soft(await lines(".diagram", part), part).toBe(1);
    }

    await page.goto(`${portal.origin}/totp`);
    expect.soft(await lines(".rail-door[aria-current]", "authentification")).toBe(1);
    expect.soft((await page.locator(".header").boundingBox())?.height).toBeLessThan(80);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  });
});
