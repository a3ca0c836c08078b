// Page objects for listing, creating, activating, rotating and disabling API keys.
import { type Locator, type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { texts } from "./texts.ts";
import { t } from "./i18n.ts";

export interface Pair {
  key: string;
  secret: string;
}

export class ApiKeys extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/api-keys");
  }

  get address() {
    return this.page.getByLabel(t("Email address"));
  }

  get code() {
    return this.page.getByLabel(t(texts.emailCode));
  }

  get key() {
    return this.page.getByLabel(t("Key from the email"));
  }

  get rows() {
    return this.page.locator(".items > li");
  }

  /** Returns the row of a key. */
  row(key: string): Locator {
    return this.rows.filter({ hasText: key });
  }

  async requestCode(address: string) {
    await this.address.fill(address);
    await this.press("Send code");
  }

  async type(code: string) {
    await this.submitCode(this.code, code);
  }

  async create(name: string) {
    await this.page.getByLabel(t("Name of a new key")).fill(name);
    await this.press("Create key");
  }

  async activate(key: string) {
    await this.key.fill(key);
    await this.press("Activate and show secret");
  }

  async expectState(key: string, state: string) {
    await expect(this.row(key).locator(".pill")).toHaveText(state);
  }

  /** Opens the page that confirms the change. */
  async startDisabling(key: string) {
    const row = this.row(key);
    await row.locator("summary").click();
    await this.navigate(() => row.getByRole("link", { name: t(/^Disable:/) }).click());
  }
}

/** This page has no path of its own: it is the response to the form that creates or activates a key. */
export class ApiSecret extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/forms/api-keys/activate");
  }

  get secret() {
    return this.page.locator("#api-secret");
  }

  get key() {
    return this.page.locator("#api-key");
  }

  get calls() {
    return this.page.locator("pre");
  }

  async pair(): Promise<Pair> {
    return { key: await this.key.innerText(), secret: await this.secret.innerText() };
  }

  async confirmSaved() {
    await this.press("I’ve saved it");
  }
}

export class DisableApiKey extends BasePage {
  get code() {
    return this.page.getByLabel(t(texts.emailCode));
  }

  async confirm() {
    await this.press("Disable key permanently");
  }
}

export class DisableBySecret extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/api-keys/disable-by-secret");
  }

  async disable({ key, secret }: Pair) {
    await this.page.getByLabel(t("API key")).fill(key);
    await this.page.getByLabel(t("API secret")).fill(secret);
    await this.press("Disable key permanently");
  }
}

export class RotateApiKey extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/api-keys/rotate");
  }

  async rotate(old: Pair, fresh: Pair) {
    await this.page.getByLabel(t("Old API key")).fill(old.key);
    await this.page.getByLabel(t("Old API secret")).fill(old.secret);
    await this.page.getByLabel(t("New API key")).fill(fresh.key);
    await this.page.getByLabel(t("New API secret")).fill(fresh.secret);
    await this.press("Rotate key");
  }
}
