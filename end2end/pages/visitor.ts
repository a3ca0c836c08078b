// A person with a browser, and the pages that they can open.
import type { Page } from "@playwright/test";
import { TotpApp, hotpCode } from "../fixtures/authenticator.ts";
import type { MailServer } from "../fixtures/mail.ts";
import type { Monitor } from "../fixtures/monitor.ts";
import { Account } from "./account.ts";
import { AppPassword } from "./app-password.ts";
import { ChangeAddress, DeleteAccount, EndSessions, RemoveFactor } from "./account-actions.ts";
import { Challenge } from "./challenge.ts";
import { ClientSecret, Clients, DisableBySecret, DisableClient, type Pair, RotateClient } from "./clients.ts";
import { EmailCode } from "./email-code.ts";
import { Hotp } from "./hotp.ts";
import { SaveToAccount } from "./save-to-account.ts";
import { BasePage } from "./base-page.ts";
import { Outbox } from "./outbox.ts";
import { Overview } from "./overview.ts";
import { Phone } from "./phone.ts";
import { QuorumRequest, Quorum } from "./quorum.ts";
import { RecoveryCodes } from "./recovery-codes.ts";
import { SecurityKeys } from "./security-keys.ts";
import { SignIn } from "./sign-in.ts";
import { Totp } from "./totp.ts";
import { VaultPage } from "./vault.ts";

export const ADA = "ada@example.org";

export class Visitor {
  readonly overview: Overview;
  readonly emailCode: EmailCode;
  readonly totp: Totp;
  readonly hotp: Hotp;
  readonly securityKeys: SecurityKeys;
  readonly outbox: Outbox;
  readonly phone: Phone;

  readonly signIn: SignIn;
  readonly stepUp: Challenge;
  readonly account: Account;
  readonly keep: SaveToAccount;
  readonly recoveryCodes: RecoveryCodes;
  readonly removeFactor: RemoveFactor;
  readonly endSessions: EndSessions;
  readonly changeAddress: ChangeAddress;
  readonly deleteAccount: DeleteAccount;
  readonly appPassword: AppPassword;

  readonly clients: Clients;
  readonly clientSecret: ClientSecret;
  readonly disableClient: DisableClient;
  readonly disableBySecret: DisableBySecret;
  readonly rotateClient: RotateClient;

  readonly vault: VaultPage;
  readonly quorum: Quorum;
  readonly quorumRequest: QuorumRequest;

  /** The recovery codes that were created with the account's first second factor. */
  firstCodes: string[] = [];

  /** Reads emails at a mail server if there is one, else in the demo's outbox. */
  constructor(readonly page: Page, readonly monitor: Monitor, readonly mail?: MailServer) {
    this.overview = new Overview(page, monitor);
    this.emailCode = new EmailCode(page, monitor);
    this.totp = new Totp(page, monitor);
    this.hotp = new Hotp(page, monitor);
    this.securityKeys = new SecurityKeys(page, monitor);
    this.outbox = new Outbox(page, monitor);
    this.phone = new Phone(page, monitor);
    this.signIn = new SignIn(page, monitor);
    this.stepUp = new Challenge(page, monitor, "/step-up");
    this.account = new Account(page, monitor);
    this.keep = new SaveToAccount(page, monitor);
    this.recoveryCodes = new RecoveryCodes(page, monitor);
    this.removeFactor = new RemoveFactor(page, monitor, "/account/remove");
    this.endSessions = new EndSessions(page, monitor);
    this.changeAddress = new ChangeAddress(page, monitor);
    this.deleteAccount = new DeleteAccount(page, monitor);
    this.appPassword = new AppPassword(page, monitor);
    this.clients = new Clients(page, monitor);
    this.clientSecret = new ClientSecret(page, monitor);
    this.disableClient = new DisableClient(page, monitor, "/clients/disable");
    this.disableBySecret = new DisableBySecret(page, monitor);
    this.rotateClient = new RotateClient(page, monitor);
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

  /** Requests a code and returns it. Stays on the page where the code is entered. */
  async requestEmailCode(address = ADA): Promise<string> {
    await this.emailCode.open();
    await this.emailCode.requestCode(address);
    return this.readCode(this.emailCode, address);
  }

  /** Returns the newest code sent to an address, and opens the page that it is for. */
  async readCode(page: BasePage = this.emailCode, address = ADA): Promise<string> {
    if (this.mail) return this.mail.code(address);
    await this.outbox.open();
    const code = await this.outbox.newestCode();
    await page.open();
    return code;
  }

  async confirmAddress(address?: string) {
    const code = await this.requestEmailCode(address);
    await this.emailCode.type(code);
  }

  /** Signs in by email: to an account without a second factor, or up to the request for one. */
  async signInByEmail(address = ADA) {
    await this.signIn.open();
    await this.signIn.requestCode(address);
    await this.signIn.type(await this.readCode(this.signIn, address));
  }

  /** Returns the newest API key in the outbox, and opens the page that activates it. */
  async readKey(): Promise<string> {
    await this.outbox.open();
    const key = await this.outbox.newestKey();
    await this.clients.open();
    return key;
  }

  /** Creates an API key and activates it. Stays on the page with the secret. */
  async createApiKey(): Promise<Pair> {
    await this.clients.open();
    await this.clients.press("Email me a key");
    await this.clients.activate(await this.readKey());
    return this.clientSecret.pair();
  }

  /** Pairs an app whose codes are computed by oathtool. Ends on the account page if there is an account. */
  async enrolTotp(): Promise<TotpApp> {
    await this.totp.open();
    await this.totp.choose();
    const app = new TotpApp(await this.totp.key());
    await this.totp.type(app.now());
    await this.saveFirstCodes();
    return app;
  }

  /** Pairs a token by its first code, which is spent then. Returns the key for oathtool. */
  async enrolHotp(): Promise<string> {
    await this.hotp.open();
    await this.hotp.choose();
    const key = await this.hotp.key();
    await this.hotp.type(hotpCode(key, 0));
    await this.saveFirstCodes();
    return key;
  }

  private async saveFirstCodes() {
    if ((await this.recoveryCodes.list.count()) === 0) return;
    this.firstCodes = await this.recoveryCodes.codes();
    await this.recoveryCodes.confirmSaved();
  }
}
