import { type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { t } from "./i18n.ts";

type Method = "Email code" | "Authenticator app" | "Hardware token" | "Security key";

/** The page of the walkthrough. */
export class Overview extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/try");
  }

  method(name: Method) {
    return this.page.getByRole("list", { name: t("Methods") }).getByRole("listitem").filter({ has: this.page.getByRole("heading", { name: t(name) }) });
  }

  async expectLevel(level: number, meaning: string) {
    await expect(this.page.getByRole("region", { name: t("Your session") })).toContainText(`Level ${level} of 3: ${meaning}.`);
  }

  async continueTo(name: string) {
    await this.followLink(name);
  }

  get protection() {
    return this.page.getByRole("region", { name: t("Compare the methods") });
  }

  async startOver() {
    await this.expand("Start over");
    await this.press("Delete and start over");
  }

  /** Confirms the deletion if something was set up in the session. */
  async endSession() {
    const fold = this.page.locator("summary").filter({ hasText: t("End this session") });
    if ((await fold.count()) === 0) return this.press("End this session");
    await fold.click();
    await this.press("Delete and end");
  }
}
