// An application with a service worker and an API on a second host, behind real proxies with the files of deploy/gate.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type Page, test as base, expect } from "@playwright/test";
import { chromium } from "../../fixtures/browser.ts";
import { DOMAIN, Machine } from "../../fixtures/machine.ts";
import { MailServer } from "../../fixtures/mail.ts";
import { Monitor } from "../../fixtures/monitor.ts";
import { Postern } from "../../fixtures/postern.ts";
import { freePort } from "../../fixtures/process.ts";
import { Caddy, Nginx } from "../../fixtures/reverse-proxy.ts";
import { SignIn } from "../../pages/sign-in.ts";
import { ADA } from "../../pages/visitor.ts";

/** A domain on another site than the portal. */
const ELSEWHERE = "elsewhere.localhost";
const HOSTS = [DOMAIN, ELSEWHERE].flatMap((domain) => [`notes.${domain}`, `api.${domain}`]);

/** Answers every page load outside /api/ from its cache, as Workbox's `navigateFallback` does. */
const WORKER = `
  addEventListener("install", (event) => event.waitUntil(caches.open("shell").then((cache) => cache.add("/"))));
  addEventListener("fetch", (event) => {
    const { mode, url } = event.request;
    if (mode === "navigate" && !new URL(url).pathname.startsWith("/api/")) event.respondWith(caches.match("/"));
  });`;

/** RFC 6455, section 1.3. */
const WEBSOCKET_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

function createApplication() {
  const server = createServer(({ url, headers }, response) => {
    response
      .setHeader("access-control-allow-origin", headers.origin ?? "*")
      .setHeader("access-control-allow-credentials", "true");
    if (url === "/worker.js") response.setHeader("content-type", "text/javascript").end(WORKER);
    else if (url === "/api/me") response.end(headers["remote-email"]);
    else if (url === "/api/login") response.writeHead(302, { location: "/" }).end();
    else response.setHeader("content-type", "text/html").end("<h1>Notes</h1>");
  });
  return server.on("upgrade", ({ headers }, socket) => {
    const accept = createHash("sha1")
      .update(headers["sec-websocket-key"] + WEBSOCKET_GUID)
      .digest("base64");
    socket.end(
      `HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`,
    );
  });
}

function gateFile(name: string, portal: string): string {
  return readFileSync(new URL(`../../../deploy/gate/${name}`, import.meta.url), "utf8").replaceAll(
    "127.0.0.1:3000",
    portal,
  );
}

function nginxConfiguration({ tls }: Machine, portal: string, application: string): string {
  const server = (host: string) =>
    `listen 443 ssl; server_name ${host}; ssl_certificate ${tls.chain}; ssl_certificate_key ${tls.key};`;
  const location = `location / { ${gateFile("nginx-location.conf", portal)} proxy_pass http://${application}; }`;
  return `${gateFile("nginx-http.conf", portal)}
    server { ${server(`mfa.${DOMAIN}`)} location / { proxy_set_header Host $http_host; proxy_pass http://${portal}; } }
    server { ${server(HOSTS.join(" "))} ${gateFile("nginx-server.conf", portal)} ${location} }`;
}

function caddyConfiguration({ tls }: Machine, portal: string, application: string): string {
  return `${gateFile("Caddyfile", portal)}
    mfa.${DOMAIN} {
      reverse_proxy ${portal}
    }
    ${HOSTS.join(", ")} {
      tls ${tls.chain} ${tls.key}
      import postern-gate
      reverse_proxy ${application}
    }`;
}

class Notes {
  constructor(
    readonly portal: Postern,
    readonly mail: MailServer,
    private readonly port: number,
  ) {}

  url(host: string, path = "/"): string {
    return `https://${host}:${this.port}${path}`;
  }

  /** Registers the application on two hosts of a domain. */
  add(domain: string) {
    this.portal.apps(
      "add",
      "Notes",
      "--who",
      "everyone",
      "--host",
      `notes.${domain}`,
      "--host",
      `api.${domain}`,
      "--level",
      "1",
    );
  }

  async signIn(page: Page, url: string) {
    await page.goto(url);
    const signIn = new SignIn(page, new Monitor(new URL(page.url()).origin));
    await signIn.address.fill(ADA);
    await signIn.address.press("Enter");
    await signIn.code.fill(await this.mail.code(ADA));
    await signIn.code.press("Enter");
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("Notes");
  }

  /** Signs in, installs the worker, and signs in again after the session has timed out. */
  async returnAfterAnHour(page: Page, host: string) {
    await this.signIn(page, this.url(host));
    await page.evaluate(() =>
      navigator.serviceWorker
        .register("/worker.js")
        .then(() => navigator.serviceWorker.ready)
        .then(() => {}),
    );
    this.portal.clock.advance(62 * 60);
    expect(await whoIsSignedIn(page, "/api/me")).toBe("nobody");
    await this.signIn(page, this.url(host, "/api/login"));
  }

  get refusals(): string {
    return JSON.stringify(this.portal.apps("show", "Notes").refusals);
  }
}

function whoIsSignedIn(page: Page, url: string): Promise<string> {
  return page.evaluate(async (url) => {
    const response = await fetch(url, { credentials: "include" }).catch(() => undefined);
    return response?.ok ? response.text() : "nobody";
  }, url);
}

function opensWebSocket(page: Page, url: string): Promise<boolean> {
  return page.evaluate((url) => {
    const socket = new WebSocket(url.replace("https:", "wss:"));
    return new Promise<boolean>((resolve) => {
      socket.onopen = () => resolve(true);
      socket.onerror = () => resolve(false);
    });
  }, url);
}

// A service worker needs a certificate that the whole browser accepts.
base.use({
  launchOptions: { ...chromium.launchOptions, args: [...chromium.launchOptions.args, "--ignore-certificate-errors"] },
});

for (const [Kind, program, configure] of [
  [Nginx, "/usr/sbin/nginx", nginxConfiguration],
  [Caddy, "/usr/bin/caddy", caddyConfiguration],
] as const) {
  const test = base.extend<{ notes: Notes }>({
    notes: async ({}, use) => {
      const machine = new Machine();
      const mail = await MailServer.start();
      const proxy = new Kind(program, machine, { https: await freePort(), http: await freePort() });
      const portal = await Postern.start({
        POSTERN_PUBLIC_ORIGIN: `https://mfa.${DOMAIN}:${proxy.ports.https}`,
        POSTERN_TRUSTED_PROXIES: "127.0.0.1",
        POSTERN_SIGN_UP: "open",
        POSTERN_SMTP_URL: mail.url,
        POSTERN_MAIL_FROM: "mfa@example.org",
      });
      const application = createApplication().listen(0, "127.0.0.1");
      await once(application, "listening");
      const address = `127.0.0.1:${(application.address() as AddressInfo).port}`;
      await proxy.paste(configure(machine, `127.0.0.1:${new URL(portal.origin).port}`, address));

      await use(new Notes(portal, mail, proxy.ports.https));

      application.close();
      await Promise.all([proxy.stop(), portal.stop(), mail.stop()]);
      await machine.stop();
    },
  });

  test.describe(`behind ${Kind.name}`, { tag: "@slow" }, () => {
    test("one sign-in passes the service worker, and gives each host its own cookie", async ({
      page,
      context,
      notes,
    }) => {
      notes.add(DOMAIN);
      await notes.returnAfterAnHour(page, `notes.${DOMAIN}`);

      expect(page.url()).toBe(notes.url(`notes.${DOMAIN}`));
      expect(await whoIsSignedIn(page, "/api/me")).toBe(ADA);
      expect(await whoIsSignedIn(page, notes.url(`api.${DOMAIN}`, "/api/me"))).toBe(ADA);
      expect(await opensWebSocket(page, notes.url(`api.${DOMAIN}`, "/api/socket"))).toBe(true);
      const cookies = (await context.cookies()).filter(({ name }) => name.endsWith("-postern-gate"));
      expect(cookies.map(({ domain }) => domain).sort()).toEqual([`api.${DOMAIN}`, `notes.${DOMAIN}`]);
    });

    test("on another site than the portal, the refusals name the cures", async ({ page, notes }) => {
      notes.add(ELSEWHERE);
      await notes.returnAfterAnHour(page, `notes.${ELSEWHERE}`);

      expect(await whoIsSignedIn(page, "/api/me")).toBe("nobody");
      expect(await opensWebSocket(page, notes.url(`api.${ELSEWHERE}`, "/api/socket"))).toBe(false);
      expect(notes.refusals).toMatch(/service worker.*\/postern-gate\/pass\//);
      expect(notes.refusals).toContain("gate.cookie_domains");
    });

    test("a frame shows another application that was never opened", async ({ page, notes }) => {
      notes.portal.apps("add", "Notes", "--who", "everyone", "--host", `notes.${DOMAIN}`, "--level", "1");
      notes.portal.apps("add", "API", "--who", "everyone", "--host", `api.${DOMAIN}`, "--level", "1");
      await notes.signIn(page, notes.url(`notes.${DOMAIN}`));

      await page.setContent(`<iframe src="${notes.url(`api.${DOMAIN}`, "/api/me")}"></iframe>`);

      await expect(page.frameLocator("iframe").locator("body")).toHaveText(ADA);
    });

    test("without JavaScript, a redirect fetches the cookie", async ({ browser, notes }) => {
      notes.add(DOMAIN);
      const page = await browser.newPage({ javaScriptEnabled: false });
      await page.goto(notes.url(`notes.${DOMAIN}`, "/api/me"));
      const signIn = new SignIn(page, new Monitor(new URL(page.url()).origin));
      await signIn.address.fill(ADA);
      await signIn.address.press("Enter");
      await signIn.code.fill(await notes.mail.code(ADA));
      await signIn.code.press("Enter");

      await expect(page.locator("body")).toHaveText(ADA);
      await page.close();
    });
  });
}
