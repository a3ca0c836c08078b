import type { Page } from "@playwright/test";
import type { Watch } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";

export class Keep extends BasePage {
  constructor(page: Page, watch: Watch) {
    super(page, watch, "/account/keep");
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
