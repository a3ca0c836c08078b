import { type Page, expect } from "@playwright/test";
import { type Setting, USUAL } from "../fixtures/authenticator.ts";
import type { Watch } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { texts } from "./texts.ts";

export class Totp extends BasePage {
  constructor(page: Page, watch: Watch) {
    super(page, watch, "/totp");
  }

  get code() {
    return this.page.getByLabel("Code from the app");
  }

  get qr() {
    return this.page.getByRole("img", { name: /^QR code/ });
  }

  get shownKey() {
    return this.page.locator("#key");
  }

  /** Accepts the default settings, or sets others under "Advanced". */
  async choose(setting: Setting = USUAL) {
    if (setting !== USUAL) {
      const { algorithm, digits, period } = setting;
      if (!(await this.page.getByLabel("Seconds between codes").isVisible())) await this.unfold("Advanced");
      await this.page.getByLabel(algorithm, { exact: true }).check({ force: true });
      await this.page.getByLabel(String(digits), { exact: true }).check({ force: true });
      await this.page.getByLabel("Seconds between codes").fill(String(period));
    }
    await this.press(texts.showQr);
  }

  /** Shows the QR code for another app of an account. */
  async addAnother(name: string) {
    await this.open();
    await this.unfold("Add another app");
    await this.fillWhatever(this.page.getByLabel("Name of the app"), name);
    await this.press(texts.showQr);
  }

  /** Returns the key in the form in which a person would type it. */
  async key(): Promise<string> {
    return ((await this.shownKey.textContent()) ?? "").trim();
  }

  async link(): Promise<string> {
    return (await this.page.getByRole("link", { name: "Open in an app" }).getAttribute("href")) ?? "";
  }

  async type(code: string) {
    await this.submitCode(this.code, code, /^(Confirm|Verify)$/);
  }

  async startOver() {
    await this.unfold("Change settings or start over");
    await this.press("Start over");
  }

  async rename(name: string) {
    if (!(await this.page.getByLabel("New name").isVisible())) await this.unfold(texts.rename);
    await this.fillWhatever(this.page.getByLabel("New name"), name);
    await this.press("Save name");
  }

  async remove() {
    await this.unfold("Remove");
    await this.press("Remove authenticator app");
  }

  async isPaired() {
    await expect(this.heading).toHaveText("Your authenticator app is set up");
  }

  fact(name: string) {
    return this.page.locator(".facts div").filter({ has: this.page.getByText(name, { exact: true }) }).locator("dd");
  }
}
