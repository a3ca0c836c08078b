import { type Locator, type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { t } from "./i18n.ts";

type Part = "Factors" | "Recovery codes" | "Devices" | "App passwords" | "Activity" | "Your data";

export class Account extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/account");
  }

  part(name: Part): Locator {
    return this.page.getByRole("region", { name: t(name), exact: true });
  }

  get factors() {
    return this.part("Factors").locator("li.row");
  }

  factor(name: string) {
    return this.factors.filter({ has: this.page.getByRole("heading", { name: t(name), exact: true }) });
  }

  /** The devices of the account, the current one first. */
  get devices() {
    return this.part("Devices").getByRole("listitem");
  }

  get events() {
    return this.part("Activity").getByRole("listitem");
  }

  get offer() {
    return this.page.locator(".offer");
  }

  fact(name: string) {
    return this.page.locator(".facts div").filter({ has: this.page.getByText(name, { exact: true }) }).locator("dd");
  }

  async expectAddress(address: string) {
    await this.expectHeading("Your account");
    await expect(this.fact("Email address")).toHaveText(address);
  }

  async expectLevel(level: number, meaning: string) {
    await expect(this.fact("This session")).toContainText(`Level ${level} of 3: ${meaning}.`);
  }

  async rename(name: string, to: string) {
    const row = this.factor(name);
    if (!(await row.getByLabel(t("New name")).isVisible())) await row.locator("summary").click();
    await this.fillUnrestricted(row.getByLabel(t("New name")), to);
    await this.navigate(() => row.getByRole("button", { name: t(/^Save name/) }).click());
  }

  /** Opens the page that confirms the removal. */
  async startRemoval(name: string) {
    const row = this.factor(name);
    await row.locator("summary").click();
    await this.navigate(() => row.getByRole("link", { name: `${t("Remove factor")}: ${t(name)}` }).click());
  }

  async renewCodes() {
    const button = this.page.getByRole("button", { name: t("Show 10 new codes") });
    if (!(await button.isVisible())) await this.part("Recovery codes").locator("summary").click();
    await this.navigate(() => button.click());
  }

  async signOutDevice(nth: number) {
    await this.navigate(() => this.devices.nth(nth).getByRole("button", { name: t(/^Sign out/) }).click());
  }

  /** On a phone the button is in the menu. */
  async signOut() {
    const button = this.page.getByRole("button", { name: t("Sign out") });
    if ((await button.count()) === 0) await this.expand("Menu");
    await this.navigate(() => button.first().click());
  }
}
