// Pages for single actions, which the security and profile pages link to.
import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { texts } from "./texts.ts";
import { t } from "./i18n.ts";

export class RemoveFactor extends BasePage {
  async confirm() {
    await this.press("Remove method");
  }
}

export class EndSessions extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/account/sessions");
  }

  async confirm() {
    await this.press("Sign out other devices");
  }
}

export class ChangeAddress extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/account/address");
  }

  get address() {
    return this.page.getByLabel(t("New email address"));
  }

  async requestCode(address: string) {
    await this.address.fill(address);
    await this.press("Send code");
  }

  async type(code: string) {
    await this.submitCode(this.page.getByLabel(t(texts.emailCode)), code);
  }
}

export class DeleteAccount extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/account/delete");
  }

  async type(address: string) {
    await this.page.getByLabel(t(/^Enter .* to confirm$/)).fill(address);
    await this.press("Delete account");
  }
}
