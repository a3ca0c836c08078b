import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { t } from "./i18n.ts";

/** The page that creates an app password, and the page that shows it. */
export class AppPassword extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/account/app-password");
  }

  async create(name: string, ...hosts: string[]) {
    await this.fillUnrestricted(this.page.getByLabel(t("Name")), name);
    for (const host of hosts) await this.page.getByLabel(host, { exact: true }).check();
    await this.press("Create app password");
  }

  get value() {
    return this.page.getByRole("group", { name: t("App password") });
  }
}
