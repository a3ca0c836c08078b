import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { t } from "./i18n.ts";

/** This page has no path of its own: it is the response to the form that creates the codes. */
export class RecoveryCodes extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/forms/account/recovery-codes");
  }

  get list() {
    return this.page.getByRole("list", { name: t("Codes") }).getByRole("listitem");
  }

  async codes(): Promise<string[]> {
    return (await this.list.allInnerTexts()).map((code) => code.trim());
  }

  async confirmSaved() {
    await this.press("I’ve saved them");
  }
}
