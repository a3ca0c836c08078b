import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { t } from "./i18n.ts";
import { FormClient } from "../fixtures/form-client.ts";

export class Phone extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/phone");
  }

  get entries() {
    return this.page.getByRole("list", { name: t("Entries") }).getByRole("listitem");
  }

  /** The HOTP token's entry. */
  get token() {
    return this.entries.filter({ hasText: "HOTP" });
  }

  async hotpCode(): Promise<string> {
    return this.token.locator(".digits").innerText();
  }

  /** Returns the code after pressing the token `times` times. Only the last press is made in the browser. */
  async pressToken(times = 1): Promise<string> {
    const forms = new FormClient(this.page, this.monitor.origin);
    for (let press = 1; press < times; press++) await forms.submit(await forms.get(this.path), "/forms/phone/press");
    await this.open();
    await this.navigate(() => this.token.getByRole("button", { name: t(/^Create the next code/) }).click());
    return this.hotpCode();
  }
}
