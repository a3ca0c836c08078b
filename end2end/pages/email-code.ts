import type { Page } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { texts } from "./texts.ts";
import { t } from "./i18n.ts";

export class EmailCode extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/email-code");
  }

  get address() {
    return this.page.getByLabel(t("Email address"));
  }

  get code() {
    return this.page.getByLabel(t(texts.emailCode));
  }

  async requestCode(address: string) {
    await this.address.fill(address);
    await this.press("Send code");
  }

  async type(code: string) {
    await this.submitCode(this.code, code);
  }

  async resend() {
    await this.expand(texts.codeHelp);
    await this.press("Send a new code");
  }

  async useAnotherAddress() {
    await this.press("Change email address");
  }
}
