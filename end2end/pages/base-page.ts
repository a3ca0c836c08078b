// The common parts of all pages: navigation, messages and buttons.
import { type Locator, type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { t } from "./i18n.ts";

export class BasePage {
  readonly heading: Locator;
  /** The flash message. */
  readonly note: Locator;

  constructor(
    readonly page: Page,
    readonly monitor: Monitor,
    readonly path: string,
  ) {
    this.heading = page.getByRole("heading", { level: 1 });
    this.note = page.locator(".note");
  }

  async open() {
    if (this.path.includes("ticket=")) await this.openLink(this.path);
    else await this.navigate(() => this.page.goto(this.path));
  }

  /** Opens a link with a secret ticket. The page's script posts it, and a browser without JavaScript pastes it. */
  async openLink(link: string) {
    const { page } = this;
    const hasScripts = await page.evaluate(() => matchMedia("(scripting: enabled)").matches);
    await page.goto(link, { waitUntil: "commit" });
    if (!hasScripts) {
      await page.locator("input[name=link]").fill(link);
      await page.locator("input[name=link]").press("Enter");
    }
    await page.waitForURL(({ href, search }) => search !== "" && !href.includes("ticket="));
    await this.monitor.settled();
  }

  async reload() {
    await this.navigate(() => this.page.reload());
  }

  async back() {
    await this.navigate(() => this.page.goBack());
  }

  async press(name: string | RegExp) {
    await this.navigate(() => this.page.getByRole("button", { name: t(name) }).click());
  }

  protected async submitCode(field: Locator, code: string) {
    await field.fill(code);
    await this.press(/^(Confirm|Verify)$/);
  }

  async followLink(name: string | RegExp, within: Page | Locator = this.page) {
    await this.navigate(() => within.getByRole("link", { name: t(name), exact: true }).click());
  }

  async expand(summary: string | RegExp) {
    await this.page
      .locator("summary")
      .filter({ hasText: t(summary) })
      .click();
  }

  /** Opens the collapsed `<details>` element with this summary, if the page has one. */
  async reveal(summary: string) {
    const closed = this.page.locator("details:not([open]) > summary").filter({ hasText: t(summary) });
    if (await closed.isVisible()) await closed.click();
  }

  /** Fills in a field, bypassing its length limit. */
  async fillUnrestricted(field: Locator, text: string) {
    await field.evaluate((input) => input.removeAttribute("maxlength"));
    await field.fill(text);
  }

  async expectMessage(...parts: (string | RegExp)[]) {
    for (const part of parts) await expect(this.note).toContainText(t(part));
  }

  async expectHeading(heading: string | RegExp) {
    await expect(this.heading).toHaveText(t(heading));
  }

  /** Runs an action that leads to another page, and waits until that page is loaded and its response was read. */
  async navigate(leave: () => Promise<unknown>) {
    const loaded = this.page.waitForEvent("load");
    await leave();
    await loaded;
    await this.monitor.settled();
  }
}
