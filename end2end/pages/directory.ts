// The directory's page in the admin console.
import { type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { texts } from "./texts.ts";

export class Directory extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/admin/directory");
  }

  get main() {
    return this.page.getByRole("main");
  }

  testConnection() {
    return this.run("Test connection");
  }

  preview() {
    return this.run("Preview");
  }

  runNow() {
    return this.run("Run now");
  }

  /** Presses a button that starts a run, and waits for its end. Until then, the page reloads itself and has no buttons. */
  async run(button: string) {
    await this.press(button);
    // A run that changes accounts asks for the administrator's passkey.
    if (await this.page.locator(".action-summary").count()) await this.press(texts.useKey);
    await expect(this.main.getByRole("button", { name: "Run now" })).toBeVisible();
  }
}
