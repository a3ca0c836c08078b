import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";

export class SaveToAccount extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/account/keep");
  }

  get ticks() {
    return this.page.getByRole("group", { name: "Second factors to save" }).getByRole("checkbox");
  }

  tick(name: string | RegExp) {
    return this.page.getByRole("checkbox", { name });
  }

  async keep() {
    await this.press("Create account");
  }
}
