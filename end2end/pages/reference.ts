// The API reference: collapsible operations, each with a request form.
import { type Locator, type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { t } from "./i18n.ts";

export class Reference extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/api/docs");
  }

  get operations() {
    return this.page.locator("details.operation");
  }

  async expandOperation(summary: string): Promise<Locator> {
    const operation = this.operations.filter({ has: this.page.getByRole("heading", { name: summary, exact: true }) });
    await operation.locator("summary").first().click();
    return operation;
  }

  /** Sends the request with its prefilled values, and returns the response. */
  async sendRequest(summary: string): Promise<string> {
    const operation = await this.expandOperation(summary);
    await operation.locator("summary").filter({ hasText: t("Try it") }).click();
    await operation.getByRole("button", { name: t("Send request") }).click();
    const response = operation.getByRole("status");
    await expect(response).toContainText(/\d{3}/);
    return response.innerText();
  }
}
