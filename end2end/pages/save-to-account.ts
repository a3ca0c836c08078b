import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { Challenge } from "./challenge.ts";
import { t } from "./i18n.ts";

export class SaveToAccount extends Challenge {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/account/keep");
  }

  get ticks() {
    return this.page.getByRole("group", { name: t("Second factors to save") }).getByRole("checkbox");
  }

  tick(name: string | RegExp) {
    return this.page.getByRole("checkbox", { name: t(name) });
  }

  async save() {
    await this.press("Create account");
  }
}
