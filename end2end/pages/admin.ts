// The admin console.
import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";

type Fields = Record<string, string | { file: string }>;

export class Admin extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/admin");
  }

  /** The rows of all tables on the page. */
  get rows() {
    return this.page.locator("main tbody tr");
  }

  /** The secret that the page shows once. */
  get secret() {
    return this.page.locator("#secret");
  }

  async go(path: string) {
    await this.navigate(() => this.page.goto(this.path + path));
  }

  /** Submits the form that posts to `/forms/admin/{action}`. */
  async submit(action: string, fields: Fields = {}) {
    await this.submitForm(`form[action^="/forms/admin/${action}"]`, fields);
  }

  /** Changes the account whose page is open. */
  async change(operation: string, fields: Fields = {}) {
    await this.submitForm(`form:has([name="operation"][value="${operation}"])`, fields);
  }

  /** Submits the page's search form. */
  async filter(fields: Fields) {
    await this.submitForm('main form[method="get"]', fields);
  }

  /** Fields are found by name, so that the scenarios run in every language. */
  private async submitForm(selector: string, fields: Fields) {
    const form = this.page.locator(selector).first();
    if (!(await form.isVisible())) await this.page.locator("details").filter({ has: form }).locator("summary").first().click();
    for (const [name, value] of Object.entries(fields)) {
      const field = form.locator(`[name="${name}"]`);
      if (typeof value !== "string") await field.setInputFiles({ name: "file", mimeType: "text/plain", buffer: Buffer.from(value.file) });
      else if (await field.evaluate((element) => element instanceof HTMLSelectElement)) await field.selectOption(value);
      else await field.fill(value);
    }
    await this.navigate(() => form.locator('button[type="submit"]').click());
  }
}
