import { type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { Challenge } from "./challenge.ts";
import { texts } from "./texts.ts";
import { t } from "./i18n.ts";

/** The second step of a sign-in. Declines the passkey that is offered after an account's first sign-in by code. */
class SecondStep extends Challenge {
  override async type(code: string) {
    await this.typeOnly(code);
    if (new URL(this.page.url()).pathname === "/account/passkey") await this.followLink("Not now");
  }

  /** Enters a code and stays on the page that follows. */
  async typeOnly(code: string) {
    await super.type(code);
  }
}

export class SignIn extends BasePage {
  readonly second: SecondStep;

  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/sign-in");
    this.second = new SecondStep(page, monitor, "/sign-in");
  }

  /** Answers the list of methods that a recovery shows. */
  async keepAllMethods() {
    await this.page.getByLabel("I added all of these and still have them").check();
    await this.press("Recover account");
  }

  get address() {
    return this.page.getByLabel(t("Email address"));
  }

  get code() {
    return this.page.getByLabel(t(texts.emailCode));
  }

  async requestCode(address: string) {
    await this.address.fill(address);
    await this.press("Email me a code");
  }

  get passkey() {
    return this.page.getByRole("button", { name: t("Sign in with a passkey") });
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

  /** Cancels the sign-in at the second factor. */
  async startOver() {
    await this.press("Not you?");
  }

  async expectSecondFactor() {
    await expect(this.heading).toHaveText(t("Confirm with a second method"));
  }
}
