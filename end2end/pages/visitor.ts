// A person with a browser, and the pages that they can open. The methods here set up a state over HTTP and load
// only the last page; tests of these steps themselves use the page objects.
import { type APIResponse, type Page, expect } from "@playwright/test";
import { TotpApp, hotpCode } from "../fixtures/authenticator.ts";
import { FormClient, extract } from "../fixtures/form-client.ts";
import type { MailServer } from "../fixtures/mail.ts";
import type { Monitor } from "../fixtures/monitor.ts";
import { Account } from "./account.ts";
import { AddMethod } from "./add-method.ts";
import { Admin } from "./admin.ts";
import { AppPassword } from "./app-password.ts";
import { ChangeAddress, DeleteAccount, EndSessions, RemoveFactor } from "./account-actions.ts";
import { Challenge } from "./challenge.ts";
import { ApiSecret, ApiKeys, DisableBySecret, DisableApiKey, type Pair, RotateApiKey } from "./api-keys.ts";
import { EmailCode } from "./email-code.ts";
import { Hotp } from "./hotp.ts";
import { SaveToAccount } from "./save-to-account.ts";
import { BasePage } from "./base-page.ts";
import { Outbox } from "./outbox.ts";
import { Overview } from "./overview.ts";
import { Phone } from "./phone.ts";
import { QuorumRequest, Quorum } from "./quorum.ts";
import { RecoveryCodes } from "./recovery-codes.ts";
import { Results } from "./results.ts";
import { Passkeys } from "./passkeys.ts";
import { SetupPage } from "./setup.ts";
import { SignIn } from "./sign-in.ts";
import { Totp } from "./totp.ts";
import { VaultPage } from "./vault.ts";

export const ADA = "ada@example.org";

const CARDS = { totp: "/account/add/app", hotp: "/account/add/token" };

export class Visitor {
  readonly overview: Overview;
  readonly results: Results;
  readonly emailCode: EmailCode;
  readonly totp: Totp;
  readonly hotp: Hotp;
  readonly passkeys: Passkeys;
  readonly outbox: Outbox;
  readonly phone: Phone;

  readonly signIn: SignIn;
  readonly stepUp: Challenge;
  readonly account: Account;
  readonly addMethod: AddMethod;
  readonly saveToAccount: SaveToAccount;
  readonly recoveryCodes: RecoveryCodes;
  readonly removeFactor: RemoveFactor;
  readonly endSessions: EndSessions;
  readonly changeAddress: ChangeAddress;
  readonly deleteAccount: DeleteAccount;
  readonly appPassword: AppPassword;

  readonly admin: Admin;
  readonly setup: SetupPage;

  readonly apiKeys: ApiKeys;
  readonly apiSecret: ApiSecret;
  readonly disableApiKey: DisableApiKey;
  readonly disableBySecret: DisableBySecret;
  readonly rotateApiKey: RotateApiKey;

  readonly vault: VaultPage;
  readonly quorum: Quorum;
  readonly quorumRequest: QuorumRequest;

  /** The recovery codes that were created with the account's first second factor. */
  firstCodes: string[] = [];

  protected readonly forms: FormClient;

  /** Reads emails at a mail server if there is one, else in the demo's outbox. */
  constructor(
    readonly page: Page,
    readonly monitor: Monitor,
    readonly mail?: MailServer,
  ) {
    this.forms = new FormClient(page, monitor.origin);
    this.overview = new Overview(page, monitor);
    this.results = new Results(page, monitor);
    this.emailCode = new EmailCode(page, monitor);
    this.totp = new Totp(page, monitor);
    this.hotp = new Hotp(page, monitor);
    this.passkeys = new Passkeys(page, monitor);
    this.outbox = new Outbox(page, monitor);
    this.phone = new Phone(page, monitor);
    this.signIn = new SignIn(page, monitor);
    this.stepUp = new Challenge(page, monitor, "/step-up");
    this.account = new Account(page, monitor);
    this.addMethod = new AddMethod(page, monitor);
    this.saveToAccount = new SaveToAccount(page, monitor);
    this.recoveryCodes = new RecoveryCodes(page, monitor);
    this.removeFactor = new RemoveFactor(page, monitor, "/account/remove");
    this.endSessions = new EndSessions(page, monitor);
    this.changeAddress = new ChangeAddress(page, monitor);
    this.deleteAccount = new DeleteAccount(page, monitor);
    this.appPassword = new AppPassword(page, monitor);
    this.admin = new Admin(page, monitor);
    this.setup = new SetupPage(page, monitor);
    this.apiKeys = new ApiKeys(page, monitor);
    this.apiSecret = new ApiSecret(page, monitor);
    this.disableApiKey = new DisableApiKey(page, monitor, "/api-keys/disable");
    this.disableBySecret = new DisableBySecret(page, monitor);
    this.rotateApiKey = new RotateApiKey(page, monitor);
    this.vault = new VaultPage(page, monitor);
    this.quorum = new Quorum(page, monitor);
    this.quorumRequest = new QuorumRequest(page, monitor);
  }

  /** Returns another page by its path. */
  at(path: string): BasePage {
    return new BasePage(this.page, this.monitor, path);
  }

  /** Opens another tab for the same person. */
  async newTab(): Promise<Visitor> {
    return new Visitor(await this.page.context().newPage(), this.monitor, this.mail);
  }

  /** Requests a code and returns it. Opens the page where the code is entered. */
  async requestEmailCode(address = ADA): Promise<string> {
    const code = await this.sendCode("/email-code", address);
    await this.emailCode.open();
    return code;
  }

  /** Returns the newest code sent to an address. */
  readCode(address = ADA): Promise<string> {
    return this.mail?.code(address) ?? this.readOutbox(/^(\d{6}|\d{8})$/m);
  }

  /** Returns the newest API key in the outbox. */
  readKey(): Promise<string> {
    return this.readOutbox(/^([0-9a-f]{40})$/m);
  }

  async confirmAddress(address = ADA) {
    await this.verifyEmail("/email-code", address);
  }

  /** Signs in by email. Stops at the second-factor challenge, if any. */
  async signInByEmail(address = ADA) {
    await this.verifyEmail("/sign-in", address);
  }

  /** Creates an API key for the account that is signed in. Stays on the page with the secret. */
  async createApiKey(): Promise<Pair> {
    await this.apiKeys.open();
    await this.apiKeys.create("Shop");
    return this.apiSecret.pair();
  }

  /** Enrols an app. Ends on the home page if there is an account. */
  async enrolTotp(): Promise<TotpApp> {
    return new TotpApp(await this.enrol("totp", (key) => new TotpApp(key).now()));
  }

  /** Enrols a token with the code for counter 0. Returns its key. */
  enrolHotp(): Promise<string> {
    return this.enrol("hotp", (key) => hotpCode(key, 0));
  }

  /** Adds the key that is plugged in to the account, under its default name. Ends on the home page. */
  async addKey() {
    await this.addMethod.open();
    await this.addMethod.addPasskey();
    const codes = await this.recoveryCodes.codes();
    if (codes.length === 0) return;
    this.firstCodes = codes;
    await this.recoveryCodes.confirmSaved();
  }

  /**
   * Enrols an app or a token, and returns its key. An account uses the forms for adding a sign-in method, and a visitor
   * uses those of the walkthrough.
   */
  private async enrol(kind: keyof typeof CARDS, firstCode: (key: string) => string): Promise<string> {
    const isAccount = (await this.page.request.get(CARDS[kind], { maxRedirects: 0 })).ok();
    const path = isAccount ? CARDS[kind] : `/${kind}`;
    const forms = isAccount ? `/forms/account/${kind}` : `/forms/${kind}`;
    await this.forms.submit(await this.forms.get(path), `${forms}/begin`);
    const html = await this.forms.get(path);
    const key = extract(html, /\?secret=([A-Z2-7]+)/);
    const response = await this.forms.submit(html, `${forms}/check`, { code: firstCode(key) });
    if (response.ok()) {
      // The response to an account's first second factor is the page with its recovery codes.
      const sheet = await response.text();
      this.firstCodes = extract(sheet, /<ol[^>]*codes(.*?)<\/ol>/s).match(/(\w{4}-){4}\w{4}/g) ?? [];
      expect(this.firstCodes).toHaveLength(10);
      await this.forms.submit(sheet, "/forms/account/keep-codes");
      await this.account.open();
    } else {
      await this.followRedirect(response);
    }
    return key;
  }

  private async sendCode(path: string, address: string): Promise<string> {
    await this.forms.submit(await this.forms.get(path), `/forms${path}/send`, { address });
    return this.readCode(address);
  }

  private async verifyEmail(path: string, address: string) {
    const code = await this.sendCode(path, address);
    await this.followRedirect(await this.forms.submit(await this.forms.get(path), `/forms${path}/check`, { code }));
  }

  private async followRedirect(response: APIResponse) {
    expect(response.status()).toBe(303);
    await this.at(response.headers().location ?? "").open();
  }

  /**
   * Waits until the newest email in the outbox matches a pattern, and returns the match. Emails are queued, so they
   * arrive with a delay.
   */
  private async readOutbox(pattern: RegExp): Promise<string> {
    let found = "";
    await expect(async () => {
      const newest = extract(await this.forms.get("/outbox"), /<article(.*?)<\/article>/s);
      found = extract(newest.replace(/<[^>]*>/g, "\n"), pattern);
    }).toPass({ intervals: [20, 100] });
    return found;
  }
}
