import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { texts } from "./texts.ts";

export class Phone extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/phone");
  }

  get entries() {
    return this.page.getByRole("list", { name: "Entries" }).getByRole("listitem");
  }

  async scan() {
    await this.press(texts.scanTotp);
  }

  async scanToken() {
    await this.press(texts.scanHotp);
  }

  async shownCode(): Promise<string> {
    return this.entries.first().locator(".digits").innerText();
  }

  /** The entry of the counter-based token. */
  get token() {
    return this.entries.filter({ hasText: "HOTP" });
  }

  async hotpCode(): Promise<string> {
    return this.token.locator(".digits").innerText();
  }

  /** Returns the code after pressing the token `times` times. */
  async pressToken(times = 1): Promise<string> {
    await this.open();
    for (let press = 0; press < times; press++) {
      await this.navigate(() => this.token.getByRole("button", { name: /^Create the next code/ }).click());
    }
    return this.hotpCode();
  }
}
