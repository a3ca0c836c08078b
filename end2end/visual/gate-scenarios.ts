// Scenarios for the forward auth pages.
import { type Browser, type BrowserContext, type Route, expect } from "@playwright/test";
import { FormClient } from "../fixtures/form-client.ts";
import type { Postern } from "../fixtures/postern.ts";
import type { MailServer } from "../fixtures/mail.ts";
import { Monitor } from "../fixtures/monitor.ts";
import { Visitor } from "../pages/visitor.ts";
import type { Checkpoint } from "./scenarios.ts";
import { language, t } from "../pages/i18n.ts";

export const RULES = `
[[rule]]
hosts = "calendar.postern.localhost"
paths = "/admin"
level = 2
who = "everyone"

[[rule]]
hosts = "board.postern.localhost"
level = 1
who = ["bob@example.org", "group:board"]

[[rule]]
hosts = ["calendar.postern.localhost", "*.apps.postern.localhost"]
level = 1
who = "everyone"

[[rule]]
hosts = "files.postern.localhost"
paths = "/public"
allow = "public"
`;

export async function appPasswordScenario(visitor: Visitor, checkpoint: Checkpoint) {
  const { account, appPassword } = visitor;
  await visitor.signInByEmail();
  await visitor.enrolTotp();
  await appPassword.open();
  await checkpoint("app-password-new");
  await appPassword.create("Calendar");
  await checkpoint("app-password-no-application");
  await appPassword.create("x".repeat(41), "calendar.postern.localhost", "*.apps.postern.localhost");
  await checkpoint("app-password-bad-name");
  await appPassword.create("Calendar on a phone with a long name");
  await checkpoint("app-password-created");
  await account.open();
  await account.show("Security");
  await checkpoint("security-app-password");
  const forms = new FormClient(visitor.page, visitor.monitor.origin);
  for (let count = 2; count <= 20; count++) {
    const fields = { name: `Program ${count}`, host: "calendar.postern.localhost" };
    await forms.submit(await forms.get(appPassword.path), "/forms/account/app-password", fields);
  }
  await appPassword.open();
  await appPassword.create("Program 21", "calendar.postern.localhost");
  await expect(visitor.page.locator(".note.refused")).toBeVisible();
  await checkpoint("app-password-too-many");
}

/** Simulates a forward auth reverse proxy and its applications. */
export class Proxy {
  passesCookies = true;
  /** Whether the gate cookie is deleted before each request, as if the browser had rejected it. */
  losesCookie = false;
  /** Whether the exchange for a gate cookie gets an empty response, so that the browser does not navigate. */
  isEmpty = false;

  constructor(
    private readonly context: BrowserContext,
    private readonly portal: Postern,
  ) {}

  async start() {
    await this.context.route(/^https:\/\/[\w-]+\.postern\.localhost\//, (route) => this.response(route));
  }

  private async response(route: Route) {
    const { host, pathname, search } = new URL(route.request().url());
    const isExchange = pathname.startsWith("/postern-gate/pass/");
    if (isExchange && this.isEmpty) return route.fulfill({ status: 204 });
    if (this.losesCookie) await this.context.clearCookies({ name: "__Host-postern-gate" });
    const { referer } = route.request().headers();
    const cookies = this.passesCookies ? await this.context.cookies(route.request().url()) : [];
    const headers = {
      accept: "text/html",
      ...(referer && { referer, "sec-fetch-site": new URL(referer).host === host ? "same-origin" : "same-site" }),
      "accept-language": language(),
      cookie: cookies.map(({ name, value }) => `${name}=${value}`).join("; "),
      "x-forwarded-for": "192.0.2.1",
      "x-forwarded-method": route.request().method(),
      "x-forwarded-proto": "https",
      "x-forwarded-host": host,
      "x-forwarded-uri": pathname + search,
    };
    const url = `${this.portal.origin.replace("mfa.postern.localhost", "127.0.0.1")}/api/v1/forward-auth`;
    const response = await route.fetch({ url, method: "GET", postData: "", headers, maxRedirects: 0 });
    if (isExchange) {
      // Playwright does not route the request that follows a redirect. Like a redirect, the script keeps the fragment.
      const { location, "content-security-policy": _policy, "content-length": _length, ...others } = response.headers();
      const body = `<script>location.replace(${JSON.stringify(location)} + location.hash)</script>
        <noscript><meta http-equiv="refresh" content="0; url=${location}"></noscript>`;
      return route.fulfill({ contentType: "text/html", headers: others, body });
    }
    if (response.status() !== 200) return route.fulfill({ response });
    const form = `<form method="post" action="/save"><input name="text" aria-label="Text"><button>Save</button></form>`;
    const body = `<h1>Hello ${response.headers()["remote-email"]}</h1><p>${route.request().postData() ?? ""}</p>${form}`;
    return route.fulfill({ contentType: "text/html", body });
  }
}

/**
 * Covers the sign-in redirect from an application, and its error pages. `checkpointFor` is given the scenario's
 * browser, and returns the checkpoint function for it.
 */
export async function applicationScenario(
  browser: Browser,
  portal: Postern,
  mail: MailServer | undefined,
  checkpointFor: (visitor: Visitor) => Checkpoint,
) {
  const context = await browser.newContext({ baseURL: portal.origin, ignoreHTTPSErrors: true });
  const proxy = new Proxy(context, portal);
  await proxy.start();
  // Unlike the portal's other pages, these pages have their own style, because they also appear on the hosts of
  // applications.
  const visitor = new Visitor(await context.newPage(), new Monitor(portal.origin), mail);
  const page = visitor.page;
  const checkpoint = checkpointFor(visitor);
  const expectPage = async (url: string, heading: string | RegExp, state: string) => {
    await page.goto(`https://${url}`);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(t(heading));
    await checkpoint(state);
  };

  await expectPage("other.postern.localhost/", "This page is not available", "gate-no-rule");
  await expectPage("files.postern.localhost/public//x", "This page is not available", "gate-ambiguous-path");
  await expectPage("calendar.postern.localhost/week", /Sign in/, "gate-sign-in");
  await visitor.signIn.requestCode("ada@example.org");
  await visitor.signIn.type(await visitor.readCode());

  const heading = page.getByRole("heading", { level: 1 });
  await expect(heading).toHaveText("Hello ada@example.org");
  expect(page.url()).toBe("https://calendar.postern.localhost/week");
  proxy.losesCookie = true;
  await page.getByRole("button", { name: "Save" }).click();
  await expect(heading).toHaveText(t("Your form was not sent"));
  await checkpoint("gate-form-not-sent");
  await expectPage("calendar.postern.localhost/", /does not recognise you/, "gate-cookie-refused");
  proxy.losesCookie = false;
  // The next attempt issues the cookie again.
  proxy.isEmpty = true;
  // The page starts to leave before it has loaded, so there is no load event.
  const exchange = page.waitForResponse(
    (response) => response.status() === 204 && response.request().isNavigationRequest(),
  );
  await page.goto("https://calendar.postern.localhost/", { waitUntil: "commit" });
  await exchange;
  await expect(heading).toHaveText(t("You are signed in"));
  await checkpoint("gate-opening");
  proxy.isEmpty = false;
  await page.getByRole("link", { name: t(/calendar/) }).click();
  await expect(heading).toHaveText("Hello ada@example.org");

  await expectPage("calendar.postern.localhost/admin", "Add a passkey", "gate-needs-factor");
  await expectPage("board.postern.localhost/", /do not have access/, "gate-not-allowed");
  proxy.passesCookies = false;
  await expectPage("calendar.postern.localhost/", /does not recognise you/, "gate-cookie-not-passed-on");
  await page.goto("/sign-out");
  await checkpoint("sign-out");
  await page.goto("/gate?ticket=old");
  await checkpoint("gate-expired");
  await context.close();
}
