// Follows the guides from the package to a protected application, with the commands that they print and the proxy
// configuration that the console shows.
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { type Server, createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type APIRequestContext, type Browser, type Page, test as base, expect } from "@playwright/test";
import { TotpApp } from "../../fixtures/authenticator.ts";
import { extract } from "../../fixtures/form-client.ts";
import { codeBlocks, commands } from "../../fixtures/guides.ts";
import "../../fixtures/localhost.ts";
import { DOMAIN, Machine } from "../../fixtures/machine.ts";
import { MailServer } from "../../fixtures/mail.ts";
import { Monitor } from "../../fixtures/monitor.ts";
import { freePort } from "../../fixtures/process.ts";
import { Caddy, Nginx, type ReverseProxy } from "../../fixtures/reverse-proxy.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { toolPath } from "../../fixtures/tools.ts";
import { AddMethod } from "../../pages/add-method.ts";
import { BasePage } from "../../pages/base-page.ts";
import { t } from "../../pages/i18n.ts";
import { SetupPage } from "../../pages/setup.ts";
import { SignIn } from "../../pages/sign-in.ts";
import { texts } from "../../pages/texts.ts";
import { ADA } from "../../pages/visitor.ts";

const INSTALL = "operate/install.md";
const BEHIND_PROXY = "operate/https.md";
const PORTAL = `mfa.${DOMAIN}`;
const WIKI = `wiki.${DOMAIN}`;
const NOTES = `notes.${DOMAIN}`;
const NO_LOGIN = "";

const PROXIES = [
  { title: "Debian's nginx", Kind: Nginx, program: () => "/usr/sbin/nginx" },
  { title: "Debian's Caddy", Kind: Caddy, program: () => "/usr/bin/caddy" },
  { title: "current Caddy", Kind: Caddy, program: () => toolPath("caddy") },
];

/** An application without a sign-in of its own. Its page shows its name and the identity headers. */
class Application {
  readonly requestedHosts: string[] = [];
  private readonly server: Server;

  constructor(
    readonly name: string,
    readonly host: string,
  ) {
    this.server = createServer(({ headers }, response) => {
      this.requestedHosts.push(new URL(`https://${headers.host}`).hostname);
      response.setHeader("content-type", "text/html");
      response.end(`<h1>${name}: ${headers["remote-email"]} at level ${headers["remote-level"]}</h1>`);
    });
  }

  get address(): string {
    return `127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  /** What the page shows to the administrator, who has signed in with a passkey. */
  get greeting(): string {
    return `${this.name}: ${ADA} at level 3`;
  }

  async serve(use: (application: Application) => Promise<void>) {
    await once(this.server.listen(0, "127.0.0.1"), "listening");
    await use(this);
    this.server.close();
  }
}

interface Fixtures {
  machine: Machine;
  mail: MailServer;
  wiki: Application;
  notes: Application;
}

const withMachine = base.extend<Fixtures>({
  machine: async ({}, use) => {
    const machine = new Machine();
    await use(machine);
    await machine.stop();
  },
  mail: async ({}, use) => {
    const mail = await MailServer.start();
    await use(mail);
    await mail.stop();
  },
  wiki: ({}, use) => new Application("Wiki", WIKI).serve(use),
  notes: ({}, use) => new Application("Notes", NOTES).serve(use),
});

withMachine.use({ ignoreHTTPSErrors: true });

/** Installs Postern for a company, and returns the set-up link. `tls` are the last answers to `postern init`. */
function install(machine: Machine, mail: MailServer, origin: string, tls: string[]): Promise<string> {
  const defaultSender = "";
  return installWith(machine, origin, [
    "Example",
    DOMAIN,
    `it@${DOMAIN}`,
    origin,
    new URL(mail.url).host,
    NO_LOGIN,
    defaultSender,
    ...tls,
  ]);
}

/** Installs Postern behind a proxy with the guide's configuration, and returns the set-up link. */
async function installBehind(proxy: ReverseProxy, machine: Machine, mail: MailServer): Promise<string> {
  // The default port may be in use.
  const address = `127.0.0.1:${await freePort()}`;
  machine.variables.POSTERN_ADDRESS = address;
  const link = await install(machine, mail, `https://${PORTAL}:${proxy.ports.https}`, ["proxy"]);
  const [portalBlock] = codeBlocks(BEHIND_PROXY, `Steps for ${proxy.name}`, proxy.language);
  await proxy.paste(portalBlock.replaceAll("mfa.example.org", PORTAL).replace("127.0.0.1:3000", address));
  return link;
}

/** Runs the commands of the installation guide, and returns the set-up link. */
async function installWith(machine: Machine, origin: string, answers: string[]): Promise<string> {
  const steps = commands(INSTALL, "Install the package");
  expect(steps.length, steps.join("\n")).toBeLessThanOrEqual(4);
  let output = "";
  for (const command of steps) output = await machine.run(command, command.endsWith(" init") ? answers : []);
  const link = output.split(/\s+/).find((word) => word.startsWith(`${origin}/`));
  if (!link) throw new Error(`the last command printed no link:\n${output}`);
  return link;
}

async function becomeAdministrator(page: Page, link: string) {
  await SecurityKey.plugIn(page, KINDS["this device"]);
  await new SetupPage(page, new Monitor(new URL(link).origin)).complete(link, "Ada Lovelace", ADA);
  expect(new URL(page.url()).pathname).toBe("/admin");
}

/** Adds an application in the console, which then shows its Connection tab. */
async function addApplication(page: Page, origin: string, application: Application) {
  const main = page.getByRole("main");
  await page.goto(`${origin}/admin`);
  await page
    .getByRole("navigation")
    .getByRole("link", { name: /^Applications/ })
    .click();
  await main.getByRole("link", { name: "Add application" }).first().click();
  await main.getByRole("link", { name: "Reverse proxy" }).click();
  await main.getByLabel("Name").fill(application.name);
  await main.getByLabel("Hosts").fill(application.host);
  await main.getByRole("checkbox", { name: "Everyone with an account" }).check();
  await main.getByRole("button", { name: "Add application" }).click();
  await page.getByRole("button", { name: t(texts.useKey) }).click();
  await expect(main).toContainText(`${application.name} was added.`);
}

/** Copies the configuration from the Connection tab into the proxy, with the application's own address. */
async function pasteConfiguration(page: Page, proxy: ReverseProxy, application: Application) {
  await page.getByRole("link", { name: proxy.name, exact: true }).click();
  await page.waitForURL(/proxy=/);
  const [block = "", shared] = await page.locator(".proxy-files code").allInnerTexts();
  if (shared) proxy.saveOnce("postern-gate", shared);
  await proxy.paste(block.replace("127.0.0.1:8080", application.address));
}

function pageUrl(proxy: ReverseProxy, application: Application): string {
  return `https://${application.host}:${proxy.ports.https}/page?a=b`;
}

async function expectToOpen(page: Page, proxy: ReverseProxy, application: Application, fragment = "") {
  const url = pageUrl(proxy, application) + fragment;
  await page.goto(url, { waitUntil: "commit" });
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(application.greeting);
  expect(page.url()).toBe(url);
}

/**
 * Opens the first application. The set-up link did not verify the administrator's address, so this needs an email code
 * once.
 */
async function openFirstApplication(page: Page, mail: MailServer, proxy: ReverseProxy, application: Application) {
  await page.goto(pageUrl(proxy, application));
  await page.getByRole("button", { name: "Send code" }).click();
  await page.getByLabel(texts.emailCode).fill(await mail.code(ADA));
  await page.getByLabel(texts.emailCode).press("Enter");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(application.greeting);
  expect(page.url()).toBe(pageUrl(proxy, application));
}

/**
 * Checks that the first application cannot be opened with forged headers or with the host name of a second application.
 * Then protects the second application too.
 */
async function expectProtection(
  page: Page,
  stranger: APIRequestContext,
  origin: string,
  proxy: ReverseProxy,
  wiki: Application,
  notes: Application,
) {
  const url = pageUrl(proxy, wiki);
  const forged = { "remote-email": "root@example.org", "remote-level": "1" };
  expect((await stranger.get(url, { headers: forged })).status()).toBe(401);
  expect(await (await page.request.get(url, { headers: forged })).text()).toContain(wiki.greeting);
  const plain = await stranger.get(`http://${WIKI}:${proxy.ports.http}/page`, { maxRedirects: 0 });
  expect(plain.headers().location).toMatch(/^https:\/\/wiki\.postern\.localhost(:\d+)?\/page$/);

  // Forward auth now allows this host, while the proxy does not know it yet.
  await addApplication(page, origin, notes);
  const misdirected = await page.request.get(url, { headers: { host: NOTES } });
  expect(await misdirected.text(), "the proxy itself refuses").not.toContain("urn:postern");
  expect(wiki.requestedHosts).not.toContain(NOTES);

  await pasteConfiguration(page, proxy, notes);
  const cookie = (await page.context().cookies(url)).map(({ name, value }) => `${name}=${value}`).join("; ");
  expect((await stranger.get(url, { headers: { cookie } })).status()).toBe(200);
  expect((await stranger.get(pageUrl(proxy, notes), { headers: { cookie } })).status(), "a cookie opens one host").toBe(
    401,
  );

  // Tabs that open at once race for the new host's cookie.
  const tabs = await Promise.all([1, 2, 3].map(() => page.context().newPage()));
  await Promise.all(tabs.map((tab, number) => expectToOpen(tab, proxy, notes, `#tab-${number}`)));
  await expectToOpen(page, proxy, wiki);
}

/** Opens a URL in a new browser, verifies an email address there, and returns the page that follows. */
async function verifyEmail(browser: Browser, mail: MailServer, url: string, address: string): Promise<Page> {
  const { page, signIn } = await requestCode(browser, url, address);
  await signIn.type(await mail.code(address));
  return page;
}

async function requestCode(browser: Browser, url: string, address: string): Promise<{ page: Page; signIn: SignIn }> {
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  await page.goto(url);
  const signIn = new SignIn(page, new Monitor(new URL(page.url()).origin));
  await signIn.requestCode(address);
  return { page, signIn };
}

for (const { title, Kind, program } of PROXIES) {
  const test = withMachine.extend<{ reverseProxy: ReverseProxy }>({
    reverseProxy: async ({ machine }, use) => {
      const proxy = new Kind(program(), machine, { https: await freePort(), http: await freePort() });
      await use(proxy);
      await proxy.stop();
    },
  });

  test(
    `the guides lead to protected applications with Postern behind ${title}`,
    { tag: "@slow" },
    async ({ browser, page, request, machine, mail, reverseProxy: proxy, wiki, notes }) => {
      const origin = `https://${PORTAL}:${proxy.ports.https}`;
      await becomeAdministrator(page, await installBehind(proxy, machine, mail));
      await addApplication(page, origin, wiki);
      await pasteConfiguration(page, proxy, wiki);
      await openFirstApplication(page, mail, proxy, wiki);
      await expectProtection(page, request, origin, proxy, wiki, notes);

      for (const endpoint of ["auth-request", "forward-auth"]) {
        const response = await request.get(`${origin}/api/v1/${endpoint}`);
        expect(response.status()).toBe(403);
        expect(await response.text(), "the proxy itself refuses").not.toContain("urn:postern");
      }
      await requestCode(browser, pageUrl(proxy, wiki), `eve@${DOMAIN}`);
      const withoutPasskey = await verifyEmail(browser, mail, pageUrl(proxy, wiki), ADA);
      expect((await withoutPasskey.request.get(pageUrl(proxy, wiki))).status(), "an email code is not enough").toBe(
        401,
      );
      expect(mail.to(`eve@${DOMAIN}`), "a stranger gets no code").toBeUndefined();
      await expect
        .poll(() => readdirSync(machine.path("/var/lib/postern/backups")))
        .toContainEqual(expect.stringMatching(/\.backup$/));
    },
  );

  test(
    `the guides lead to applications behind ${title} when Postern terminates TLS`,
    { tag: "@slow" },
    async ({ page, request, machine, mail, reverseProxy: proxy, wiki, notes }) => {
      const origin = `https://${PORTAL}:${await freePort()}`;
      const proxyAddress = "127.0.0.1";
      const link = await install(machine, mail, origin, ["files", machine.tls.chain, machine.tls.key, proxyAddress]);
      await becomeAdministrator(page, link);
      await addApplication(page, origin, wiki);
      await pasteConfiguration(page, proxy, wiki);

      await openFirstApplication(page, mail, proxy, wiki);

      await expectProtection(page, request, origin, proxy, wiki, notes);
    },
  );
}

const withNginx = withMachine.extend<{ nginx: Nginx }>({
  nginx: async ({ machine }, use) => {
    const nginx = new Nginx("/usr/sbin/nginx", machine, { https: await freePort(), http: await freePort() });
    await use(nginx);
    await nginx.stop();
  },
});

for (const javaScriptEnabled of [true, false]) {
  withNginx(
    `nginx's access log gets no ticket of any link, ${javaScriptEnabled ? "with" : "without"} JavaScript`,
    { tag: "@slow" },
    async ({ browser, machine, mail, nginx }) => {
      const ben = `ben@${DOMAIN}`;
      const links: string[] = [];
      const openInNewBrowser = async (text: string, heading: string | RegExp) => {
        const link = extract(text, /(https:\S+ticket=[\w-]+)/);
        const page = await browser.newPage({ ignoreHTTPSErrors: true, javaScriptEnabled });
        const view = new BasePage(page, new Monitor(new URL(link).origin), link);
        await view.open();
        await view.press("Deutsch");
        await view.press("English");
        await view.reload();
        await view.expectHeading(heading);
        links.push(link);
        return view;
      };

      await openInNewBrowser(await installBehind(nginx, machine, mail), "Create the first administrator");

      await machine.run(`sudo postern-admin accounts invite ${ben}`);
      const { text: invitation = "" } = await mail.read(ben, /invited/);
      // The first browser stands for a mail scanner, which must not use the link up.
      await openInNewBrowser(invitation, /^Welcome/);
      const invited = await openInNewBrowser(invitation, /^Welcome/);
      await invited.press("Accept invitation");
      const addMethod = new AddMethod(invited.page, invited.monitor);
      await addMethod.chooseApp();
      await addMethod.type(new TotpApp(await addMethod.key()).now());
      await openInNewBrowser(invitation, "This invitation was accepted");

      const report = await openInNewBrowser((await mail.read(ben, /Welcome/)).text ?? "", "Was this you?");
      await report.press("This wasn’t me");
      await report.expectHeading("Everyone has been signed out");

      const printed = await machine.run(`sudo postern-admin accounts recovery-link ${ben}`);
      await (await openInNewBrowser(printed, "Recover your account")).press("Send code");

      await nginx.stop();
      expect(nginx.accessLog).toContain("GET /invitation");
      for (const link of links) expect(nginx.accessLog).not.toContain(link.split("ticket=")[1]);
    },
  );
}

withMachine(
  "a family without a domain gets from the package to a relative's user name in an application",
  { tag: "@slow" },
  async ({ browser, page, request, machine, mail, wiki }) => {
    const origin = `http://localhost:${await freePort()}`;
    const link = await installWith(machine, origin, [
      "Berg",
      "gmail.com",
      "Jonas",
      origin,
      new URL(mail.url).host,
      NO_LOGIN,
      "berg@gmail.com",
    ]);
    await SecurityKey.plugIn(page, KINDS["this device"]);
    await new SetupPage(page, new Monitor(origin)).complete(link, "Jonas Berg", "jonas@gmail.com");
    const redirect_uri = `http://${wiki.address}/callback`;
    const { client_id, client_secret } = JSON.parse(
      await machine.run(`sudo postern-admin apps add Wiki --who everyone --redirect-uri ${redirect_uri} --json`),
    );

    await page.goto(`${origin}/admin/people/invite`);
    await page.getByLabel("Email addresses").fill("Mia Berg <mimi09@gmx.de>");
    await page.getByRole("button", { name: "Send invitation" }).click();
    await expect(page.getByLabel("User name for")).toHaveValue("mia.berg");
    await page.getByRole("button", { name: "Send invitation" }).click();
    await page.getByRole("button", { name: t(texts.useKey) }).click();

    const mia = await browser.newPage();
    await SecurityKey.plugIn(mia, KINDS["a synced passkey"]);
    const { text } = await mail.read("mimi09@gmx.de", /invited/);
    await mia.goto(extract(text ?? "", /(\S+\/invitation#\S+)/));
    await mia.getByRole("button", { name: "Accept invitation" }).click();
    await mia.getByRole("button", { name: "Add a passkey" }).click();
    await mia.getByRole("button", { name: "I’ve saved them" }).click();

    const provider = await (await request.get(`${origin}/.well-known/openid-configuration`)).json();
    await mia.goto(
      `${provider.authorization_endpoint}?${new URLSearchParams({ client_id, redirect_uri, response_type: "code", scope: "openid profile" })}`,
    );
    await mia.waitForURL(`${redirect_uri}?*`);
    const form = {
      grant_type: "authorization_code",
      code: extract(mia.url(), /code=([^&]+)/),
      redirect_uri,
      client_id,
      client_secret,
    };
    const { access_token } = await (await request.post(provider.token_endpoint, { form })).json();
    const claims = await request.get(provider.userinfo_endpoint, {
      headers: { authorization: `Bearer ${access_token}` },
    });
    expect(await claims.json()).toMatchObject({ preferred_username: "mia.berg" });
  },
);
