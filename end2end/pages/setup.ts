import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { t } from "./i18n.ts";

/** The three steps behind the link that `postern setup-link` prints. */
export class SetupPage extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/setup");
  }

  get name() {
    return this.page.getByLabel(t("Your name"));
  }

  get address() {
    return this.page.getByLabel(t("Your email address"));
  }

  get currentStep() {
    return this.page.locator('[aria-current="step"]');
  }

  async enterDetails(name: string, address: string) {
    await this.name.fill(name);
    await this.address.fill(address);
    await this.press("Continue");
  }

  /** Registers the authenticator that is plugged in. */
  async addPasskey() {
    await this.press("Add a passkey");
  }

  async confirmSaved() {
    await this.press("I’ve saved them");
  }

  /**
   * Goes through all steps, and ends on the console's overview. An authenticator that stores passkeys and verifies its user
   * must be plugged in, such as `KINDS["this device"]`.
   */
  async complete(link: string, name: string, address: string) {
    await this.openLink(link);
    await this.enterDetails(name, address);
    await this.addPasskey();
    await this.confirmSaved();
  }
}
