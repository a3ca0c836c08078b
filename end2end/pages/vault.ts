// The vault: locked, just created, or open; its list, its trash, its settings and their dialogs.
import { type Locator, type Page, expect } from "@playwright/test";
import type { Monitor } from "../fixtures/monitor.ts";
import { BasePage } from "./base-page.ts";
import type { TotpApp } from "../fixtures/authenticator.ts";
import { t } from "./i18n.ts";

export interface EntryInput {
  key: string;
  issuer?: string;
  account?: string;
  tags?: string;
  type?: "totp" | "hotp";
  algorithm?: "SHA1" | "SHA256" | "SHA512";
  digits?: number;
  period?: number;
  counter?: number;
  old?: boolean;
}

export class VaultPage extends BasePage {
  readonly message: Locator;
  /** The notices that stay while the page shows a copy, or entries that the server lacks. */
  readonly notices: Locator;
  readonly rows: Locator;
  readonly trashRows: Locator;
  readonly dialog: Locator;
  readonly idField: Locator;
  /** The ID of a vault that was just created. */
  readonly newId: Locator;
  readonly unlockDialog: Locator;
  /** The secret that was last created or entered. */
  secret = "";

  constructor(page: Page, monitor: Monitor) {
    super(page, monitor, "/vault");
    this.message = page.locator("[data-says] .note:visible");
    this.notices = page.locator(".vault-notices");
    this.rows = page.locator("li.vault-row:visible");
    this.trashRows = page.locator("li.vault-trashed:visible");
    this.dialog = page.getByRole("dialog");
    this.idField = page.getByRole("textbox", { name: t("Vault secret") });
    this.unlockDialog = page.getByRole("dialog", { name: t("Confirm it’s you") });
    this.newId = page.getByRole("group", { name: t("Vault secret") });
  }

  row(name: string): Locator {
    return this.page.locator("li.vault-row").filter({ has: this.page.locator("[data-name]", { hasText: name }) });
  }

  /** Returns the code as it is typed, without the space. */
  async code(name: string): Promise<string> {
    const button = this.row(name).locator("[data-code]");
    // Codes are computed only for visible rows.
    await this.row(name).scrollIntoViewIfNeeded();
    await expect(button).toBeVisible();
    // `textContent`, because `innerText` is empty for rows that are not painted yet.
    return ((await button.textContent()) ?? "").replace(/\s/gu, "");
  }

  /**
   * Waits until an entry shows the app's current code. This retries, because a time step may end between reading the
   * entry and computing the code.
   */
  async expectCode(name: string, app: TotpApp) {
    await expect(async () => expect(await this.code(name)).toBe(app.now())).toPass();
  }

  /** Clicks a button that does not navigate. */
  async clickButton(name: string | RegExp, within: Page | Locator = this.page) {
    await within.getByRole("button", { name: t(name), exact: true }).click();
  }

  async expectStatus(...parts: (string | RegExp)[]) {
    for (const part of parts) await expect(this.message).toContainText(t(part));
  }

  /**
   * Runs an action whose first write reaches the server, but whose response is lost. With `staysAway`, the requests
   * after it do not reach the server either.
   */
  async withLostResponse(action: () => Promise<void>, { staysAway = false } = {}) {
    this.monitor.allowLostResponses();
    const pattern = "**/api/v1/vault/totps";
    let isLost = false;
    await this.page.route(pattern, async (route) => {
      if (isLost) return staysAway ? route.abort() : route.continue();
      if (route.request().method() === "GET") return route.continue();
      isLost = true;
      await route.fetch();
      await route.abort();
    });
    await action();
    await this.page.unroute(pattern);
  }

  /**
   * Follows the links between the vault's cards until it reaches the card for creating a vault (`begin`) or for
   * entering a secret (`secret`).
   */
  private async showCard(card: "begin" | "secret") {
    const shown = this.page.locator(".vault-card:visible");
    await expect(shown).toBeVisible();
    while ((await shown.getAttribute("data-stage")) !== card) {
      const isSecretCard = (await shown.getAttribute("data-stage")) === "secret";
      await shown.locator(`[data-press="show-${isSecretCard ? "begin" : "secret"}"]`).click();
    }
  }

  /** Selects "Create a vault", and returns the secret that the page then shows. */
  async beginCreating(): Promise<string> {
    await this.showCard("begin");
    await this.clickButton("Create a vault");
    return this.readSecret();
  }

  /** Returns the secret on the card that shows one. */
  async readSecret(): Promise<string> {
    await expect(this.newId).toHaveText(/\w/u);
    return this.newId.innerText();
  }

  /**
   * Creates a vault from the locked page, and returns its secret. If the account has a passkey, the page offers to
   * unlock the vault with it, and `offer` gives the answer.
   */
  async create(offer?: "accept" | "decline"): Promise<string> {
    this.secret = await this.beginCreating();
    await this.clickButton("I’ve saved it");
    await this.expectOpen();
    if (offer === "accept") await this.acceptPasskeyOffer();
    if (offer === "decline") await this.clickButton("Not now");
    return this.secret;
  }

  async typeSecret(secret: string) {
    await this.showCard("secret");
    await this.idField.fill(secret);
  }

  async openWith(secret: string) {
    this.secret = secret;
    await this.typeSecret(secret);
    await this.clickButton("Unlock");
  }

  /** Answers the dialog that precedes showing, exporting or deleting keys. */
  async unlockAgain(secret = this.secret) {
    await this.unlockDialog.getByRole("textbox").fill(secret);
    await this.clickButton("Unlock", this.unlockDialog);
  }

  async showNote() {
    await this.clickButton("Show note");
    await this.unlockAgain();
    await expect(this.dialog.getByLabel(t("Note"))).toBeFocused();
  }

  /** Lets a passkey of the account unlock the vault, from the settings. */
  async linkPasskey(position = 0) {
    await this.goTo("settings");
    await this.page.locator('[data-press="use-passkey"]').nth(position).click();
    await this.unlockAgain();
    await expect(this.unlockDialog).toBeHidden();
  }

  /** Accepts the offer to unlock the vault with a passkey, which appears after a new secret is created. */
  async acceptPasskeyOffer() {
    await this.clickButton("Use my passkey");
    await this.expectStatus("This passkey now unlocks your vault.");
  }

  /** Waits until an entry says, in its row and to screen readers, that its code was copied. */
  async expectCopied(name: string) {
    await expect(this.page.locator('[data-feedback="copied"]').filter({ hasText: name })).toContainText(t("Copied"));
    await expect(this.page.locator("[data-announcement]")).toContainText(name);
  }

  /** Keeps the page from noticing other devices by itself, as if it had last checked just before they acted. */
  async stopBackgroundChecks() {
    await this.page.evaluate(() => Object.defineProperty(document, "hidden", { value: true, configurable: true }));
  }

  async resumeBackgroundChecks() {
    await this.page.evaluate(() => {
      Reflect.deleteProperty(document, "hidden");
      document.dispatchEvent(new Event("visibilitychange"));
    });
  }

  async expectLocked() {
    await expect(this.page.locator(".vault-card:visible")).toBeVisible();
    await expect(this.page.locator("li.vault-row")).toHaveCount(0);
  }

  async expectOpen() {
    await expect(this.page.locator('[data-stage="open"]')).toBeVisible();
  }

  /** Selects a button of the sidebar, which is in a menu on a phone. */
  private async useSidebar(selector: string) {
    await this.expectOpen();
    const button = this.page.locator(`.vault-side ${selector}`);
    if (!(await button.isVisible())) await this.page.locator(".vault-side [aria-expanded]").click();
    await button.click();
  }

  /** Opens an item of the sidebar. For a tag, pass `tag:` followed by the tag's name in lower case. */
  async goTo(place: "all" | "shares" | "trash" | "settings" | `tag:${string}`) {
    await this.useSidebar(`[data-place="${place}"]`);
  }

  async lock() {
    await this.useSidebar('[data-press="lock"]');
  }

  /** Selects a button in the settings. */
  async setting(name: "Import" | "Export" | "Show secret" | "Replace secret" | "Convert all" | "Delete vault") {
    await this.goTo("settings");
    await this.clickButton(name);
  }

  async useOffline(enabled: boolean) {
    await this.goTo("settings");
    await this.page.getByRole("switch", { name: t("Use offline on this device") }).setChecked(enabled);
  }

  async orderBy(order: string) {
    await this.page.locator("#order").selectOption(order);
  }

  /** Selects an item in the menu of an entry. */
  async choose(name: string, item: string) {
    const row = this.page.locator(":is(.vault-row, .vault-trashed):visible");
    await row
      .filter({ has: this.page.locator("[data-name]", { hasText: name }) })
      .locator("[data-more]")
      .click();
    await this.clickButton(item, this.dialog);
  }

  /**
   * Goes through the dialogs that replace the vault's secret, until the new secret has to be entered. Returns the new
   * secret.
   */
  async chooseNewSecret(): Promise<string> {
    await this.setting("Replace secret");
    await this.clickButton("Get a new secret");
    await this.unlockAgain();
    const secret = await this.readSecret();
    await this.clickButton("I’ve saved it");
    await this.page.locator("#new-secret").fill(secret);
    return secret;
  }

  /** Replaces the vault's secret, and returns the new one. */
  async replaceSecret(): Promise<string> {
    this.secret = await this.chooseNewSecret();
    await this.clickButton("Replace secret", this.dialog);
    await this.clickButton("Done");
    return this.secret;
  }

  async deleteVault() {
    await this.setting("Delete vault");
    await this.clickButton("Delete vault", this.dialog);
    await this.unlockAgain();
    await this.expectStatus("Your vault was deleted.");
  }

  /** Opens the dialog for a new entry. */
  async openAddDialog(): Promise<Locator> {
    if (await this.dialog.isVisible()) return this.dialog;
    if (!(await this.page.locator("#search").isVisible())) await this.goTo("all");
    await this.clickButton("Add entry");
    return this.dialog;
  }

  async add({ key, issuer, account, tags, type, algorithm, digits, period, counter, old }: EntryInput) {
    const form = await this.openAddDialog();
    await form.getByLabel(t("Setup key")).fill(key);
    if (issuer !== undefined) await form.getByLabel(t("Service")).fill(issuer);
    if (account !== undefined) await form.getByLabel(t("Account")).fill(account);
    if (tags !== undefined) await form.getByLabel(t("Tags")).fill(tags);
    const other = { type, algorithm, digits, period, counter, old };
    const settings = form.locator("details");
    if (Object.values(other).some((item) => item !== undefined) && (await settings.getAttribute("open")) === null) {
      await settings.locator("summary").click();
    }
    if (type) await form.getByLabel(t("Type of code")).selectOption(type);
    if (algorithm) await form.getByLabel(t("Algorithm")).selectOption(algorithm);
    if (digits) await form.getByLabel(t("Digits")).selectOption(String(digits));
    if (period !== undefined) await form.getByLabel(t("Seconds for each code")).fill(String(period));
    if (counter !== undefined) await form.getByLabel(t("Counter")).fill(String(counter));
    if (old) await form.getByLabel(t("Save it for the open2fa program")).check();
    await this.clickButton("Add", form);
  }

  async edit(name: string) {
    await this.choose(name, "Edit");
    await expect(this.page.locator('[data-dialog="entry"]')).toBeVisible();
  }

  /** Selects the button of the import dialog, whose label counts the entries. */
  async submitImport() {
    await this.page.locator("#import-entries").click();
  }

  async importLinks(lines: string) {
    await this.setting("Import");
    await this.dialog.getByLabel(t("otpauth links")).fill(lines);
    await this.submitImport();
  }

  /** Chooses a format in the export dialog, and submits the form. */
  async beginExport(format: "codes" | "text") {
    await this.setting("Export");
    await this.page.locator(`#export-${format}`).check();
    await this.dialog.locator("[type=submit]").click();
  }

  /** Returns the exported lines. */
  async exportLinks(): Promise<string[]> {
    await this.beginExport("text");
    await this.unlockAgain();
    await expect(this.page.locator("#out")).toBeFocused();
    return this.page.locator("#out [data-line]").allInnerTexts();
  }

  /** Closes the dialog. */
  async closeDialog() {
    await this.clickButton("Close", this.dialog);
    await expect(this.dialog).toBeHidden();
  }
}
