import { type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { texts } from "./texts.ts";
import { t } from "./i18n.ts";

const REGISTER = texts.registerKey;
const VERIFY = /^(Try it now|Verify with a key)$/;

export class SecurityKeys extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/security-keys");
  }

  get name() {
    return this.page.getByLabel(t("Name of the key"));
  }

  get withoutPasskey() {
    return this.page.getByLabel(t(/^Use this key without a PIN/));
  }

  get keys() {
    return this.page.getByRole("list", { name: t("Registered keys") }).getByRole("listitem");
  }

  /** Registers the key that is plugged in. */
  async register(name?: string) {
    await this.expandRegistration();
    if (name !== undefined) await this.fillUnrestricted(this.name, name);
    await this.press(REGISTER);
  }

  async verify() {
    await this.press(VERIFY);
  }

  /** Tries to register a key that the browser refuses, which leaves the page open. */
  async attemptRegistration() {
    await this.expandRegistration();
    await this.page.getByRole("button", { name: t(REGISTER) }).click();
    await expect(this.note).not.toContainText(t("Your browser is asking for the key."));
  }

  async attemptVerification() {
    await this.page.getByRole("button", { name: t(VERIFY) }).click();
    await expect(this.note).not.toContainText(t("Your browser is asking for the key."));
  }

  async rename(key: string, name: string) {
    const card = this.keys.filter({ has: this.page.getByRole("heading", { name: key, exact: true }) });
    if (!(await card.getByLabel(t("New name")).isVisible())) await card.locator("summary", { hasText: t(texts.rename) }).click();
    await this.fillUnrestricted(card.getByLabel(t("New name")), name);
    await this.navigate(() => card.getByRole("button", { name: t(/^Save name/) }).click());
  }

  async remove(key: string) {
    const card = this.keys.filter({ has: this.page.getByRole("heading", { name: key, exact: true }) });
    await card.locator("summary", { hasText: t("Remove") }).click();
    await this.navigate(() => card.getByRole("button", { name: t(/^Remove key/) }).click());
  }

  fact(name: string) {
    return this.page.locator(".facts div").filter({ has: this.page.getByText(name, { exact: true }) }).locator("dd");
  }

  private async expandRegistration() {
    if (!(await this.name.isVisible())) await this.expand("Register another key");
  }
}
