// Quorums: the page that splits a secret, the one that requests a code, and the one where custodians agree.
import { type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import { t } from "./i18n.ts";

export interface ShareOptions {
  key: string;
  custodians: number;
  needed: number;
  names?: string[];
}

export class Quorum extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/quorum/split");
  }

  get key() {
    return this.page.getByLabel(t("Two-factor secret"));
  }

  get names() {
    return this.page.getByLabel(t("Names of the people"));
  }

  get code() {
    return this.page.locator(".digits");
  }

  get cards() {
    return this.page.getByRole("article");
  }

  async type({ key, custodians, needed, names = [] }: ShareOptions) {
    await this.key.fill(key);
    await this.page.getByLabel(t("Number of people")).fill(String(custodians));
    await this.page.getByLabel(t("Approvals needed")).fill(String(needed));
    await this.names.fill(names.join("\n"));
  }

  /** Presses "Check the secret". With scripts, neither this nor creating the shares loads a new page. */
  async check() {
    await this.page.getByRole("button", { name: t("Check the secret") }).click();
  }

  /** Chooses a name on the page with the shares, and asks to keep that share in a vault. */
  async keep(name: string) {
    await this.page.getByLabel(t("Your name")).selectOption({ label: name });
    await this.page.getByRole("button", { name: t("Keep my share in my vault") }).click();
  }

  /** Creates the shares and returns them in their order. Stays on their page. */
  async deal(): Promise<string[]> {
    await this.page.getByRole("button", { name: t("Create shares") }).click();
    await this.expectHeading("Give each person their share");
    await this.monitor.settled();
    return (await this.cards.locator("code").allTextContents()).map((share) => share.trim());
  }
}

export class QuorumRequest extends BasePage {
  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/quorum/ask");
  }

  get share() {
    return this.page.getByLabel(t("Your share"), { exact: true });
  }

  async ask(share: string, reason = "", duration = "1 hour") {
    await this.share.fill(share);
    await this.page.getByLabel(t("Reason")).fill(reason);
    await this.page.getByLabel(t(duration), { exact: true }).check();
    await this.press("Make the request");
  }
}

/** The page of one quorum session, for the requester or a custodian. */
export class QuorumSessionPage extends BasePage {
  constructor(page: Page, monitor: Monitor, path: string) {
    super(page, monitor, path);
  }

  get share() {
    return this.page.getByLabel(t("Your share"), { exact: true });
  }

  get agreed() {
    return this.page.locator("#live").getByRole("status");
  }

  get code() {
    return this.page.locator(".digits");
  }

  get people() {
    return this.page.locator("#live").getByRole("listitem");
  }

  get link() {
    return this.page.getByRole("group", { name: t("Link for the others") });
  }

  get tek() {
    return this.page.getByRole("group", { name: t("Public key of this request") });
  }

  async approve(share: string) {
    await this.share.fill(share);
    await this.press(/^Approve$/);
  }

  /** Sends a share that is encrypted with the request's key. Its section must be expanded. */
  async approveEncrypted(file: string) {
    await this.page.getByLabel(t("Result of the command")).fill(file);
    await this.press(/^Approve$/);
  }

  async shownCode(): Promise<string> {
    return (await this.code.innerText()).replace(/\s/gu, "");
  }

  async expectClosed(heading: string) {
    await this.expectHeading(heading);
    await expect(this.code).toHaveCount(0);
  }
}
